package io.ringkv.model.request;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

/** Adds options to a request, and leaves out those that are absent. */
public record OptionWriter(Request.Builder builder) {
    public OptionWriter flag(Option option, boolean isSet) {
        if (isSet) {
            builder.option(option);
        }
        return this;
    }

    /** Leaves out a negative number. */
    public OptionWriter number(Option option, long number) {
        return number < 0 ? this : value(option, number);
    }

    /** Leaves out 0 as well. */
    public OptionWriter positive(Option option, long number) {
        return number == 0 ? this : number(option, number);
    }

    /** Leaves out null. */
    public OptionWriter value(Option option, @Nullable Object value) {
        if (value != null) {
            builder.option(option, value.toString());
        }
        return this;
    }
}
