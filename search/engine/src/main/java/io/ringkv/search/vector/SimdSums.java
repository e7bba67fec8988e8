package io.ringkv.search.vector;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;

/**
 * Sums with the Vector API. It is called through constant method handles, which the JIT compiler inlines, so that any JDK
 * can compile this class for Java 17.
 */
final class SimdSums {
    private static final int LANES_MIN = 4;
    private static final int LANES;

    private static final MethodHandle LOAD;
    private static final MethodHandle MULTIPLY;
    private static final MethodHandle SUBTRACT;
    private static final MethodHandle ADD;
    private static final MethodHandle ZERO;
    private static final MethodHandle TOTAL;

    static {
        try {
            Class<?> floats = api("FloatVector");
            Class<?> species = api("VectorSpecies");
            Class<?> operator = api("VectorOperators$Associative");
            Object preferred = floats.getField("SPECIES_PREFERRED").get(null);
            LANES = (Integer) species.getMethod("length").invoke(preferred);
            LOAD = erased(
                    floats.getMethod("fromArray", species, float[].class, int.class), 0, preferred);
            ZERO = erased(floats.getMethod("zero", species), 0, preferred);
            TOTAL = erased(
                    floats.getMethod("reduceLanes", operator),
                    1,
                    api("VectorOperators").getField("ADD").get(null));
            ADD = binary(floats, "add");
            MULTIPLY = binary(floats, "mul");
            SUBTRACT = binary(floats, "sub");
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the Vector API has changed", e);
        }
    }

    private SimdSums() {}

    private static Class<?> api(String name) throws ClassNotFoundException {
        return Class.forName("jdk.incubator.vector." + name);
    }

    private static MethodHandle binary(Class<?> floats, String name)
            throws ReflectiveOperationException {
        return erased(floats.getMethod(name, api("Vector")), 0);
    }

    /** Binds the constant arguments, and replaces the types of the API by Object. */
    private static MethodHandle erased(Method method, int position, Object... constants)
            throws IllegalAccessException {
        MethodHandle handle = MethodHandles.insertArguments(
                MethodHandles.lookup().unreflect(method), position, constants);
        return handle.asType(handle.type().erase());
    }

    static boolean isWideEnough() {
        return LANES >= LANES_MIN;
    }

    /** Returns the number of leading elements that the sums include. */
    static int lengthCovered(float[] vector) {
        return vector.length & -(2 * LANES);
    }

    static float dotProduct(float[] a, float[] b) {
        try {
            Object first = ZERO.invokeExact();
            Object second = ZERO.invokeExact();
            for (int i = 0, end = lengthCovered(a); i < end; i += 2 * LANES) {
                first = ADD.invokeExact(first, MULTIPLY.invokeExact(load(a, i), load(b, i)));
                second = ADD.invokeExact(
                        second, MULTIPLY.invokeExact(load(a, i + LANES), load(b, i + LANES)));
            }
            return (float) TOTAL.invokeExact(ADD.invokeExact(first, second));
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    static float squareDistance(float[] a, float[] b) {
        try {
            Object first = ZERO.invokeExact();
            Object second = ZERO.invokeExact();
            for (int i = 0, end = lengthCovered(a); i < end; i += 2 * LANES) {
                Object one = SUBTRACT.invokeExact(load(a, i), load(b, i));
                Object other = SUBTRACT.invokeExact(load(a, i + LANES), load(b, i + LANES));
                first = ADD.invokeExact(first, MULTIPLY.invokeExact(one, one));
                second = ADD.invokeExact(second, MULTIPLY.invokeExact(other, other));
            }
            return (float) TOTAL.invokeExact(ADD.invokeExact(first, second));
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object load(Object vector, int from) throws Throwable {
        return LOAD.invokeExact(vector, from);
    }
}
