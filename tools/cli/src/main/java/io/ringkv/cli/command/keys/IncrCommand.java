package io.ringkv.cli.command.keys;

import io.ringkv.model.value.DecimalNumber;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.charset.StandardCharsets;

/** {@code kv incr}: increments a counter, and prints the result with the new value. */
@Command(
        name = "incr",
        description = "Increments a number; value= in the result is the new value.",
        footer = {"", "Example: kv incr visits --by 5"})
public final class IncrCommand extends DataCommand {
    private static final byte[] ZERO = {'0'};

    @Mixin
    private WriteFlags flags = new WriteFlags();

    @Option(
            names = "--by",
            paramLabel = "N",
            description = "What to add: 5, -5 or 1.5 (default: 1). An absent key counts as 0.")
    private @Nullable String by;

    @Override
    Request request() {
        Request.Builder request = flags.apply(keyOptions().request(Verb.INCR));
        if (by != null) {
            refuseMalformed(by);
            request.option(io.ringkv.protocol.Option.BY, by);
        }
        return request.build();
    }

    private static void refuseMalformed(String given) {
        byte[] number = given.getBytes(StandardCharsets.UTF_8);
        if (!DecimalNumber.isNumber(number) || DecimalNumber.sum(ZERO, number) == null) {
            throw CommandException.usage(
                    "--by=" + given + " is not a number, or too large; write --by=5 or --by=1.5");
        }
    }
}
