package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Estimates and limits the memory of a running script. Each allocation is charged before it is made. When the total
 * exceeds the limit, a marking pass measures the reachable values, and the total restarts from that size. The script
 * fails if that is over three quarters of the limit. So the limit always holds, and marking passes are rare.
 */
public final class Memory {
    static final long REFERENCE = 8;
    private static final long FRAME = 150;

    private final long bytesMax;
    private final Deque<Object> uncounted = new ArrayDeque<>();
    private long sum;
    /** Bytes allocated by library functions that are still running, and so not yet reachable. */
    private long unfinished;

    private boolean inLibrary;
    private int numbers;
    private int firstNumber;
    private int counts;
    private @Nullable Frame frame;
    /** The frames that wait for a coroutine, the innermost last. */
    private final List<@Nullable Frame> waiting = new ArrayList<>();

    private @Nullable Table globals;

    public Memory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    int nextNumber() {
        return ++numbers;
    }

    /** Makes every run start its object ids from the current one, so that a script's result is deterministic. */
    public void keepNumbers() {
        firstNumber = numbers;
    }

    /** Starts a run, in which only the globals are reachable. */
    public void begin(Table of) {
        numbers = firstNumber;
        globals = of;
        sum = 0;
        unfinished = 0;
        inLibrary = false;
        frame = null;
        waiting.clear();
    }

    /** Registers the frame that resumes a coroutine as a root, until {@link #release}. */
    void keep(@Nullable Frame resumer) {
        waiting.add(resumer);
    }

    void release() {
        waiting.remove(waiting.size() - 1);
    }

    void setFrame(@Nullable Frame running) {
        frame = running;
    }

    /** Returns the size of a closure with the given number of upvalues. */
    static long size(int upvalues) {
        return FRAME + upvalues * FRAME;
    }

    static long size(Frame made) {
        return FRAME + (made.registers.length + made.extra.length) * REFERENCE;
    }

    long unfinished() {
        return unfinished;
    }

    boolean inLibrary() {
        return inLibrary;
    }

    /**
     * Sets whether a library function is running, and the bytes that running library functions have allocated so far.
     */
    void enter(boolean library, long made) {
        inLibrary = library;
        unfinished = made;
    }

    /** Charges bytes that are about to be allocated. */
    public void charge(long bytes) {
        sum += bytes;
        if (inLibrary) {
            unfinished += bytes;
        }
        if (sum > bytesMax) {
            count(bytes);
        }
    }

    public void chargeText(long length) {
        charge(Text.size(length));
    }

    private void count(long added) {
        long held = unfinished + (inLibrary ? 0 : added) + reachable();
        if (held > bytesMax - bytesMax / 4) {
            throw new LuaError("not enough memory");
        }
        sum = held;
    }

    private long reachable() {
        counts++;
        long found = 0;
        if (globals != null) {
            uncounted.add(globals);
        }
        found += countFrames(frame);
        for (Frame resumer : waiting) {
            found += countFrames(resumer);
        }
        while (!uncounted.isEmpty()) {
            found += count(uncounted.pop());
        }
        return found;
    }

    private long countFrames(@Nullable Frame innermost) {
        long found = 0;
        for (Frame each = innermost; each != null; each = each.caller) {
            found += FRAME + addAll(each.registers) + addAll(each.extra);
            uncounted.add(each.function);
        }
        return found;
    }

    private long count(Object value) {
        if (value instanceof Text text && text.counted != counts) {
            text.counted = counts;
            return Text.size(text.length());
        }
        if (value instanceof Table table && table.counted != counts) {
            table.counted = counts;
            Table metatable = table.metatable();
            if (metatable != null) {
                uncounted.add(metatable);
            }
            for (int i = table.next(0); i > 0; i = table.next(i)) {
                add(table.keyAt(i));
                add(table.valueAt(i));
            }
            return table.size();
        }
        if (value instanceof Closure closure && closure.counted != counts) {
            closure.counted = counts;
            for (Upvalue each : closure.upvalues) {
                add(each.get());
            }
            return size(closure.upvalues.length) + count(closure.code);
        }
        if (value instanceof Native function && function.counted != counts) {
            function.counted = counts;
            return FRAME + addAll(function.kept);
        }
        if (value instanceof Coroutine coroutine && coroutine.counted != counts) {
            coroutine.counted = counts;
            uncounted.add(coroutine.function);
            return FRAME + countFrames(coroutine.stopped);
        }
        return 0;
    }

    private long count(Code code) {
        if (code.counted == counts) {
            return 0;
        }
        code.counted = counts;
        return code.size;
    }

    private long addAll(Object[] values) {
        for (Object each : values) {
            add(each);
        }
        return values.length * REFERENCE;
    }

    private void add(@Nullable Object value) {
        if (value instanceof Text
                || value instanceof Table
                || value instanceof Function
                || value instanceof Coroutine) {
            uncounted.push(value);
        }
    }
}
