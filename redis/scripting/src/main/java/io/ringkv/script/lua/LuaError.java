package io.ringkv.script.lua;

/** An error that a script may catch with pcall. Its value is most often a {@link Text}. */
@SuppressWarnings("serial")
public final class LuaError extends RuntimeException {
    private final Object value;

    public LuaError(Object value) {
        super(null, null, false, false);
        this.value = value;
    }

    public LuaError(String message) {
        this(Text.of(message));
    }

    public Object value() {
        return value;
    }

    @Override
    public String getMessage() {
        return value.toString();
    }
}
