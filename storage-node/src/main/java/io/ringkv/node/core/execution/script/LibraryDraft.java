package io.ringkv.node.core.execution.script;

import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.redis.command.ScriptSource;
import io.ringkv.script.LibraryState;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * What the functions of one evaluation have done to the variables of their libraries. An operation may be evaluated several
 * times, so this takes effect only when the caller keeps the result.
 */
public final class LibraryDraft {
    private final class Used implements LibraryState.Holder {
        final String name;
        final ScriptSource source;

        @Nullable
        LibraryState before;

        @Nullable
        LibraryState changed;

        Used(String name, ScriptSource source) {
            this.name = name;
            this.source = source;
        }

        @Override
        public @Nullable LibraryState get() {
            return changed != null ? changed : before;
        }

        @Override
        public void initialize(LibraryState first) {
            before = first;
            onLoop(() -> {
                if (states.get(name, source) == null) {
                    states.put(name, source, first);
                }
            });
        }

        @Override
        public void set(LibraryState next) {
            changed = next;
        }

        @SuppressWarnings("ReferenceEquality") // Every change creates a new instance.
        boolean isCurrent() {
            return changed == null || states.get(name, source) == before;
        }
    }

    private final LibraryStates states;
    private final Map<String, Used> used = new LinkedHashMap<>(0);
    private @Nullable Audience audience;

    LibraryDraft(LibraryStates states) {
        this.states = states;
    }

    LibraryState.Holder of(String name, ScriptSource source, Audience ofOperation) {
        audience = ofOperation;
        Used known = used.get(name);
        if (known != null && known.source.equals(source)) {
            return known;
        }
        Used library = new Used(name, source);
        onLoop(() -> library.before = states.get(name, source));
        used.put(name, library);
        return library;
    }

    private void onLoop(Runnable action) {
        Objects.requireNonNull(audience).runOnLoop(action);
    }

    public void discard() {
        if (audience != null) {
            used.clear();
            audience = null;
        }
    }

    /**
     * Returns false if another call has changed one of the changed libraries meanwhile, so that the operation must be evaluated
     * again. That can happen only in the background.
     */
    public boolean tryKeep() {
        if (audience == null) {
            return true;
        }
        boolean[] isKept = {true};
        if (used.values().stream().anyMatch(library -> library.changed != null)) {
            onLoop(() -> isKept[0] = keepIfCurrent());
        }
        discard();
        return isKept[0];
    }

    private boolean keepIfCurrent() {
        if (!used.values().stream().allMatch(Used::isCurrent)) {
            return false;
        }
        for (Used library : used.values()) {
            if (library.changed != null) {
                states.put(library.name, library.source, library.changed);
            }
        }
        return true;
    }
}
