package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Values;

/**
 * table.sort with the exact steps of ltablib.c, since they determine the order of equal values, and the result of an
 * inconsistent comparator.
 */
final class Sort {
    private final Call call;
    private final Table table;
    private final Object comparator;

    private Sort(Call call) {
        this.call = call;
        table = call.table(1);
        comparator = call.has(2) ? call.function(2) : NIL;
    }

    static Object[] sort(Call call) {
        Sort sort = new Sort(call);
        int length = sort.table.length();
        if (length > 1) {
            call.machine().operations().checkWritable(sort.table);
        }
        sort.sort(1, length);
        return Call.nothing();
    }

    private void sort(int first, int last) {
        int low = first;
        int high = last;
        while (low < high) {
            putInOrder(low, high);
            if (high - low == 1) {
                return;
            }
            int middle = (int) (((long) low + high) / 2);
            if (!putInOrder(low, middle)) {
                putInOrder(middle, high);
            }
            if (high - low == 2) {
                return;
            }
            int pivotIndex = partition(low, high, middle);
            if (pivotIndex - low < high - pivotIndex) {
                sort(low, pivotIndex - 1);
                low = pivotIndex + 1;
            } else {
                sort(pivotIndex + 1, high);
                high = pivotIndex - 1;
            }
        }
    }

    /** Partitions a range around a pivot, and returns the pivot's final index. */
    private int partition(int low, int high, int middle) {
        Object pivot = get(middle);
        swap(middle, high - 1);
        int i = low;
        int j = high - 1;
        while (true) {
            while (less(get(++i), pivot)) {
                check(i <= high);
            }
            while (less(pivot, get(--j))) {
                check(j >= low);
            }
            if (j < i) {
                swap(high - 1, i);
                return i;
            }
            swap(i, j);
        }
    }

    private void check(boolean inRange) {
        if (!inRange) {
            throw call.error("invalid order function for sorting");
        }
    }

    private boolean putInOrder(int low, int high) {
        boolean swaps = less(get(high), get(low));
        if (swaps) {
            swap(low, high);
        }
        return swaps;
    }

    private Object get(int index) {
        return table.get((double) index);
    }

    private void swap(int left, int right) {
        Object value = get(left);
        table.set(left, get(right));
        table.set(right, value);
    }

    private boolean less(Object left, Object right) {
        call.machine().work(1);
        return comparator == NIL
                ? call.machine().operations().less(left, right)
                : Values.isTrue(Values.first(call.machine().call(comparator, left, right)));
    }
}
