package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Estimates and limits the memory of a running script. Each allocation is charged before it is made. When the total
 * exceeds what the host has reserved, a marking pass measures the reachable values, the total restarts from that size, and
 * the reservation grows to twice as much. At the limit, the script fails if over three quarters are reachable. So the limit
 * always holds, and marking passes are rare.
 */
public final class Memory {
    static final long REFERENCE_BYTES = 8;
    private static final long FRAME_BYTES = 150;

    private static final long UNRESERVED_BYTES = 512 << 10;

    private final long bytesMax;
    private final Deque<Object> markStack = new ArrayDeque<>();
    private final Map<Integer, Object> builtIns = new TreeMap<>();
    private long totalBytes;
    private long reservedBytes;
    private LongPredicate mayHold = bytes -> true;
    /** Bytes allocated by library functions that are still running, and so not yet reachable. */
    private long libraryBytes;

    private boolean inLibrary;
    private int lastId;
    private int firstId;
    private int markPass;
    private @Nullable Frame frame;
    /** The frames that wait for a coroutine, the innermost last. */
    private final List<@Nullable Frame> resumerFrames = new ArrayList<>();

    private @Nullable Table globals;

    public Memory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** @param host reserves this much in total; if it has none for the reachable values, the script is stopped */
    public void reserveFrom(LongPredicate host) {
        mayHold = host;
    }

    int nextId() {
        return ++lastId;
    }

    /**
     * Declares everything so far to be built in. Every run starts its object ids from the current one, so that a script's
     * result is deterministic.
     */
    public void freezeBaseId(Table globalsTable) {
        firstId = lastId;
        addBuiltIn(globalsTable);
    }

    private void addBuiltIn(Object value) {
        if (value instanceof Function function) {
            builtIns.put(function.id(), function);
        } else if (value instanceof Table table && builtIns.put(table.id(), table) == null) {
            addBuiltIn(Objects.requireNonNullElse(table.metatable(), table));
            for (int i = table.next(0); i > 0; i = table.next(i)) {
                addBuiltIn(table.valueAt(i));
            }
        }
    }

    boolean isBuiltIn(int id) {
        return id <= firstId;
    }

    /** All machines give a built-in value the same id. Those that the globals do not reach have no state. */
    Object builtIn(int id, Object orElse) {
        return builtIns.getOrDefault(id, orElse);
    }

    /** Starts a run, in which only the globals are reachable. */
    public void begin(Table globalsTable) {
        lastId = firstId;
        globals = globalsTable;
        totalBytes = 0;
        reservedBytes = Math.min(UNRESERVED_BYTES, bytesMax);
        libraryBytes = 0;
        inLibrary = false;
        frame = null;
        resumerFrames.clear();
    }

    /** Registers the frame that resumes a coroutine as a root, until {@link #removeRoot}. */
    void addRoot(@Nullable Frame resumer) {
        resumerFrames.add(resumer);
    }

    void removeRoot() {
        resumerFrames.remove(resumerFrames.size() - 1);
    }

    /** Replaces the globals of the current run. */
    public void setGlobals(Table globalsTable) {
        globals = globalsTable;
    }

    void setFrame(@Nullable Frame running) {
        frame = running;
    }

    /** Returns the size of a closure with the given number of upvalues. */
    static long size(int upvalues) {
        return FRAME_BYTES + upvalues * FRAME_BYTES;
    }

    static long size(Frame allocated) {
        return FRAME_BYTES
                + (allocated.registers.length + allocated.varargs.length) * REFERENCE_BYTES;
    }

    long libraryBytes() {
        return libraryBytes;
    }

    boolean inLibrary() {
        return inLibrary;
    }

    /**
     * Sets whether a library function is running, and the bytes that running library functions have allocated so far.
     */
    void enter(boolean library, long allocated) {
        inLibrary = library;
        libraryBytes = allocated;
    }

    /** Charges bytes that are about to be allocated. */
    public void charge(long bytes) {
        totalBytes += bytes;
        if (inLibrary) {
            libraryBytes += bytes;
        }
        if (totalBytes > reservedBytes) {
            count(bytes);
        }
    }

    private boolean tryReserve(long wanted) {
        long bytes = Math.max(reservedBytes, Math.min(wanted, bytesMax));
        boolean fits = mayHold.test(bytes);
        reservedBytes = fits ? bytes : reservedBytes;
        return fits;
    }

    public void chargeText(long length) {
        charge(Text.size(length));
    }

    private void count(long added) {
        long liveBytes = libraryBytes + (inLibrary ? 0 : added) + reachable();
        if (totalBytes > bytesMax && liveBytes > bytesMax - bytesMax / 4) {
            throw new LuaError(
                    "not enough memory; hold fewer values, or raise -Xmx in KV_JAVA_OPTS");
        }
        if (!tryReserve(2 * liveBytes) && !tryReserve(liveBytes + liveBytes / 3)) {
            throw new Stop();
        }
        totalBytes = liveBytes;
    }

    /** Returns the size of all values that the run can still use. */
    public long reachable() {
        markPass++;
        long found = 0;
        if (globals != null) {
            markStack.add(globals);
        }
        found += countFrames(frame);
        for (Frame resumer : resumerFrames) {
            found += countFrames(resumer);
        }
        while (!markStack.isEmpty()) {
            found += count(markStack.pop());
        }
        return found;
    }

    private long countFrames(@Nullable Frame innermost) {
        long found = 0;
        for (Frame each = innermost; each != null; each = each.caller) {
            found += FRAME_BYTES + addAll(each.registers) + addAll(each.varargs);
            markStack.add(each.function);
        }
        return found;
    }

    private long count(Object value) {
        if (value instanceof Text text && text.markedInPass != markPass) {
            text.markedInPass = markPass;
            return Text.size(text.length());
        }
        if (value instanceof Table table && table.markedInPass != markPass) {
            table.markedInPass = markPass;
            Table metatable = table.metatable();
            if (metatable != null) {
                markStack.add(metatable);
            }
            for (int i = table.next(0); i > 0; i = table.next(i)) {
                add(table.keyAt(i));
                add(table.valueAt(i));
            }
            return table.size();
        }
        if (value instanceof Closure closure && closure.markedInPass != markPass) {
            closure.markedInPass = markPass;
            for (Upvalue each : closure.upvalues) {
                add(each.get());
            }
            return size(closure.upvalues.length) + count(closure.code);
        }
        if (value instanceof Native function && function.markedInPass != markPass) {
            function.markedInPass = markPass;
            return FRAME_BYTES + addAll(function.captured);
        }
        if (value instanceof Coroutine coroutine && coroutine.markedInPass != markPass) {
            coroutine.markedInPass = markPass;
            markStack.add(coroutine.function);
            return FRAME_BYTES + countFrames(coroutine.suspendedFrame);
        }
        return 0;
    }

    private long count(Code code) {
        if (code.markedInPass == markPass) {
            return 0;
        }
        code.markedInPass = markPass;
        return code.size;
    }

    private long addAll(Object[] values) {
        for (Object each : values) {
            add(each);
        }
        return values.length * REFERENCE_BYTES;
    }

    private void add(@Nullable Object value) {
        if (value instanceof Text
                || value instanceof Table
                || value instanceof Function
                || value instanceof Coroutine) {
            markStack.push(value);
        }
    }
}
