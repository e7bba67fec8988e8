package io.ringkv.cli.command.keys;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;

/** The options that all data commands share. With the key they form the request. */
final class KeyOptions {
    @CommandLine.Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @CommandLine.Option(
            names = "--level",
            paramLabel = "one|quorum|all",
            description = "How many replicas must agree (default: quorum). A read with one may "
                    + "return an older value; a read with all also repairs the slot's replicas.")
    private @Nullable String level;

    @CommandLine.Option(
            names = "--trace",
            paramLabel = "ID",
            description = "Servers log what they do for this request, each line with trace=ID.")
    private @Nullable String trace;

    String key() {
        return key;
    }

    Request.Builder request(Verb verb) {
        Request.Builder request = Request.builder(verb);
        set(request, Option.LEVEL, level);
        set(request, Option.TRACE, trace);
        return request.argument(key);
    }

    /** @param value null if the option is not given */
    static void set(Request.Builder request, Option option, @Nullable String value) {
        if (value == null) {
            return;
        }
        if (!option.kind().accepts(value)) {
            throw invalidValue(option, value, option.kind().expectation());
        }
        if (option == Option.REQUEST_ID && RequestId.parse(value) == null) {
            throw invalidValue(
                    option,
                    value,
                    "needs <milliseconds>-<hex>-<number>, as in the error of an earlier write");
        }
        request.option(option, value);
    }

    private static CommandException invalidValue(Option option, String value, String expectation) {
        return CommandException.usage(
                option + "=" + value + " is not valid: " + option + " " + expectation);
    }
}
