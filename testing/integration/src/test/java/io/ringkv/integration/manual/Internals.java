package io.ringkv.integration.manual;

import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;

/** Reads limits where they are enforced, so that no class has to publish a member only for the manual. */
final class Internals {
    private Internals() {}

    /** @param name the name of a class, without {@code io.ringkv.} */
    static Class<?> type(String name) {
        try {
            return Class.forName("io.ringkv." + name);
        } catch (ClassNotFoundException e) {
            throw new AssertionError(
                    "the manual reads a limit from " + name + ", which has moved", e);
        }
    }

    /** Returns the value of a numeric constant. */
    static long constant(String type, String name) {
        try {
            Field field = type(type).getDeclaredField(name);
            field.setAccessible(true);
            return field.getLong(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(
                    "the manual reads " + type + "." + name + ", which has moved", e);
        }
    }

    /** Calls the only method of this name. The target is an object, or the class of a static method. */
    static Object call(Object target, String name, Object... arguments) {
        Class<?> type = target instanceof Class<?> named ? named : target.getClass();
        List<Method> methods = ReflectionSupport.findMethods(
                type, method -> method.getName().equals(name), HierarchyTraversalMode.TOP_DOWN);
        if (methods.size() != 1) {
            throw new AssertionError("the manual calls " + name + " of " + type + ": " + methods);
        }
        return ReflectionSupport.invokeMethod(methods.get(0), target, arguments);
    }
}
