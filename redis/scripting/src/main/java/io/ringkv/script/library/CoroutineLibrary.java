package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Coroutine;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Native;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.util.Arrays;
import java.util.Locale;

/** The {@code coroutine} library. */
public final class CoroutineLibrary {
    private static final int COROUTINE_BYTES = 150;

    private CoroutineLibrary() {}

    public static Table make(Library library) {
        return library.add("create", call -> Call.result(create(call)))
                .add("resume", CoroutineLibrary::resume)
                .add("running", call -> Call.result(Call.orNil(call.machine().running())))
                .add("status", call -> Call.result(status(coroutine(call))))
                .add("wrap", CoroutineLibrary::wrap)
                .add("yield", call -> {
                    throw call.machine().yieldException(call.arguments());
                })
                .table();
    }

    private static Coroutine create(Call call) {
        Coroutine created = call.machine().coroutine(call.get(1));
        if (created == null) {
            throw call.argumentError(1, "Lua function expected");
        }
        call.memory().charge(COROUTINE_BYTES);
        return created;
    }

    private static Coroutine coroutine(Call call) {
        if (call.get(1) instanceof Coroutine coroutine) {
            return coroutine;
        }
        throw call.argumentError(1, "coroutine expected");
    }

    private static Text status(Coroutine coroutine) {
        return Text.of(coroutine.state().name().toLowerCase(Locale.ROOT));
    }

    private static Object[] resume(Call call) {
        Coroutine coroutine = coroutine(call);
        Object[] arguments = Arrays.copyOfRange(call.arguments(), 1, call.count());
        Object[] results;
        try {
            results = resumeChecked(call, coroutine, arguments);
        } catch (LuaError e) {
            return Call.result(false, e.value());
        }
        Object[] all = new Object[results.length + 1];
        all[0] = true;
        System.arraycopy(results, 0, all, 1, results.length);
        return all;
    }

    private static Object[] resumeChecked(Call call, Coroutine coroutine, Object[] arguments) {
        if (coroutine.state() != Coroutine.State.SUSPENDED) {
            throw new LuaError("cannot resume " + status(coroutine) + " coroutine");
        }
        return call.machine().resume(coroutine, arguments);
    }

    private static Object[] wrap(Call call) {
        Coroutine coroutine = create(call);
        return Call.result(new Native(
                call.memory(), resumeCall -> resumeWrapped(resumeCall, coroutine), coroutine));
    }

    /** Resumes a wrapped coroutine. An error propagates to the resumer, prefixed with the resumer's source position. */
    private static Object[] resumeWrapped(Call call, Coroutine coroutine) {
        try {
            return resumeChecked(call, coroutine, call.arguments());
        } catch (LuaError e) {
            Text text = Values.asText(e.value());
            throw text == null ? e : new LuaError(Text.of(call.where(1) + text));
        }
    }
}
