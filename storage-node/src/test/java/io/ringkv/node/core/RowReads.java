package io.ringkv.node.core;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Counts what a node does with its cursors on the rows of slots. */
public final class RowReads {
    private int steps;
    private int rows;

    public int steps() {
        return steps;
    }

    /** In the log store, each of these is a read from a file. */
    public int rows() {
        return rows;
    }

    KeyValueStore of(KeyValueStore store) {
        return counting(KeyValueStore.class, store);
    }

    private <T> T counting(Class<T> type, Object target) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            steps += method.getName().equals("next") ? 1 : 0;
            rows += method.getName().equals("row") ? 1 : 0;
            try {
                Object result = method.invoke(target, arguments);
                return method.getName().equals("scan") && arguments[0] == RowSpace.DATA
                        ? counting(RowCursor.class, result)
                        : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
