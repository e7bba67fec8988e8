package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;

/** The Lua virtual machine: calls, errors with source positions, and the limits on instructions, depth and memory. */
public final class Machine {
    private static final int STEPS_PER_CHECK = 5_000;
    private static final int NESTED_MAX = 199;
    static final int CALL_STEPS = 10;
    private static final int BYTES_PER_STEP = 16;
    private static final int DEPTH_MAX = 19_998;

    /** Converts a caught error to results. */
    @FunctionalInterface
    public interface Handler {
        Object[] handle(LuaError error);
    }

    private final Memory memory;
    private final Operations operations;
    private final Interpreter interpreter;
    private BooleanSupplier shouldAbort = () -> false;
    private int stepsUntilCheck = STEPS_PER_CHECK;
    private int nestingDepth;
    private @Nullable Frame frame;
    private @Nullable Coroutine running;

    public Machine(Memory memory) {
        this.memory = memory;
        operations = new Operations(this);
        interpreter = new Interpreter(this, operations);
    }

    public Memory memory() {
        return memory;
    }

    public Operations operations() {
        return operations;
    }

    /** Compiles a source to a function that sees these globals. */
    public Function load(byte[] source, String chunk, Table globals) {
        memory.charge(source.length * 20L);
        Code code = Compiler.compile(source, chunk, this::work);
        return new Closure(memory.nextId(), code, new Upvalue[] {new Upvalue(globals)});
    }

    /** Adopts a script that another machine has loaded and no longer uses. */
    public Function adopt(Function loaded, Table globals) {
        Code code = ((Closure) loaded).code;
        return new Closure(memory.nextId(), code, new Upvalue[] {new Upvalue(globals)});
    }

    /** Resets the machine for one compilation or run, with the given abort check. */
    public void begin(BooleanSupplier abortCheck) {
        shouldAbort = abortCheck;
        stepsUntilCheck = STEPS_PER_CHECK;
        nestingDepth = 0;
        running = null;
        setFrame(null);
    }

    /** Releases the references held since {@link #begin}. */
    public void release() {
        shouldAbort = () -> false;
        setFrame(null);
    }

    /** Calls any callable value from Java code. */
    public Object[] call(Object called, Object... arguments) {
        if (nestingDepth >= NESTED_MAX) {
            throw error("C stack overflow");
        }
        work(CALL_STEPS + arguments.length);
        nestingDepth++;
        boolean library = memory.inLibrary();
        long libraryBytes = memory.libraryBytes();
        try {
            if (called instanceof Native function) {
                return callLibrary(function, arguments, !library);
            }
            if (called instanceof Closure function) {
                memory.enter(false, libraryBytes);
                return interpreter.run(enter(function, arguments, true));
            }
            return call(operations.callable(called), Values.prepend(called, arguments));
        } finally {
            memory.enter(library, libraryBytes);
            nestingDepth--;
        }
    }

    /**
     * Calls a function, and catches its errors.
     *
     * @param succeeded the flag prepended to the results; false when calling an error handler
     */
    public Object[] callProtected(
            Handler handler, boolean succeeded, Object called, Object... arguments) {
        Frame caller = frame;
        try {
            return Values.prepend(succeeded, call(called, arguments));
        } catch (LuaError e) {
            unwind(caller);
            return handler.handle(e);
        }
    }

    /** Creates a coroutine; null if the function is not a Lua function. */
    public @Nullable Coroutine coroutine(Object function) {
        return function instanceof Closure closure ? new Coroutine(memory.nextId(), closure) : null;
    }

    /** Returns the running coroutine; null for the main script. */
    public @Nullable Coroutine running() {
        return running;
    }

    /**
     * Starts or resumes a suspended coroutine. Returns what it yields or returns, and throws the error that kills it.
     */
    public Object[] resume(Coroutine next, Object[] arguments) {
        if (nestingDepth >= NESTED_MAX) {
            throw error("C stack overflow");
        }
        Coroutine resumer = running;
        Frame outer = frame;
        boolean library = memory.inLibrary();
        long libraryBytes = memory.libraryBytes();
        if (resumer != null) {
            resumer.state = Coroutine.State.NORMAL;
        }
        nestingDepth++;
        next.nestingDepth = nestingDepth;
        next.state = Coroutine.State.RUNNING;
        running = next;
        memory.enter(false, libraryBytes);
        memory.addRoot(outer);
        try {
            Object[] results = runCoroutine(next, arguments);
            next.state = Coroutine.State.DEAD;
            return results;
        } catch (Yield yield) {
            next.suspendedFrame = frame;
            next.state = Coroutine.State.SUSPENDED;
            return yield.values;
        } catch (LuaError e) {
            unwind(null);
            next.state = Coroutine.State.DEAD;
            throw e;
        } finally {
            nestingDepth--;
            running = resumer;
            if (resumer != null) {
                resumer.state = Coroutine.State.RUNNING;
            }
            memory.removeRoot();
            setFrame(outer);
            memory.enter(library, libraryBytes);
        }
    }

    private Object[] runCoroutine(Coroutine next, Object[] arguments) {
        Frame suspended = next.suspendedFrame;
        next.suspendedFrame = null;
        setFrame(suspended);
        return suspended == null
                ? interpreter.run(enter(next.function, arguments, true))
                : interpreter.resume(suspended, arguments);
    }

    /** Returns the exception to throw in order to yield these values, or an error if yielding is not possible here. */
    public RuntimeException yieldException(Object[] values) {
        return running == null || nestingDepth != running.nestingDepth
                ? new LuaError("attempt to yield across metamethod/C-call boundary")
                : new Yield(values);
    }

    /** Unwinds the frames after an error, up to the frame that catches it. */
    private void unwind(@Nullable Frame caller) {
        for (Frame each = frame; each != null && each != caller; each = each.caller) {
            each.close(0);
        }
        setFrame(caller);
    }

    Object[] callLibrary(Native function, Object[] arguments, boolean byScript) {
        boolean library = memory.inLibrary();
        long libraryBytes = memory.libraryBytes();
        memory.enter(true, libraryBytes);
        try {
            return function.body.call(new Call(this, arguments, byScript));
        } finally {
            memory.enter(library, libraryBytes);
        }
    }

    Frame enter(Closure function, Object[] arguments, boolean calledByLibrary) {
        if (frame != null && frame.depth >= DEPTH_MAX) {
            throw error("stack overflow");
        }
        Frame newFrame = new Frame(function, arguments, frame, calledByLibrary);
        setFrame(newFrame);
        memory.charge(Memory.size(newFrame));
        if (function.code.needsArgTable) {
            newFrame.setArgTable(memory);
        }
        return newFrame;
    }

    /** Charges the work of a library function, in proportion to the length of its string arguments. */
    void chargeStringWork(Object[] arguments) {
        long bytes = 0;
        for (Object argument : arguments) {
            bytes += argument instanceof Text text ? text.length() : 0;
        }
        work(bytes / BYTES_PER_STEP);
    }

    /** Charges the work of comparing two strings. */
    void chargeStringWork(Text one, Text other) {
        work(Math.min(one.length(), other.length()) / (4 * BYTES_PER_STEP));
    }

    void setFrame(@Nullable Frame running) {
        frame = running;
        memory.setFrame(running);
    }

    @Nullable
    Frame frame() {
        return frame;
    }

    /** Charges steps of work. Polls the abort check periodically, and throws {@link Stop} if it is set. */
    public void work(long steps) {
        long left = steps;
        while (left >= stepsUntilCheck) {
            left -= stepsUntilCheck;
            stepsUntilCheck = STEPS_PER_CHECK;
            if (shouldAbort.getAsBoolean()) {
                throw new Stop();
            }
        }
        stepsUntilCheck -= (int) left;
    }

    /** Returns the current source name and line, for the message of an uncaught error. */
    public String location() {
        return frame == null ? "@user_script:0" : frame.code.source + ":" + frame.line();
    }

    /** Returns an error prefixed with the current source position. */
    public LuaError error(String message) {
        return new LuaError(memory.inLibrary() ? message : where(frame) + message);
    }

    static String where(@Nullable Frame location) {
        return location == null ? "" : location.code.chunk + ":" + location.line() + ": ";
    }
}
