package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The {@code struct} library: packs values as bytes, laid out as by a C compiler on a 64-bit machine. */
public final class StructLibrary {
    private static final int RESULTS_MAX = 8_000;

    private StructLibrary() {}

    public static Table make(Library library) {
        return library.add("pack", StructLibrary::pack)
                .add("unpack", StructLibrary::unpack)
                .add("size", StructLibrary::size)
                .table();
    }

    private static Object[] pack(Call call) {
        StructFormat format = new StructFormat(call);
        Bytes packed = new Bytes(call.machine());
        int argument = 2;
        while (format.next()) {
            int padding = format.padding(packed.length());
            for (int i = 0; i < padding; i++) {
                packed.add(0);
            }
            int size = format.size();
            switch (format.option()) {
                case 'b', 'B', 'h', 'H', 'l', 'L', 'T', 'i', 'I' -> {
                    double number = call.number(argument++);
                    long value = number >= 0x1p63
                            ? Numbers.toLong(number - 0x1p63) ^ Long.MIN_VALUE
                            : Numbers.toLong(number);
                    packed.add(format.bytes(value, size));
                }
                case 'x' -> packed.add(0);
                case 'f' ->
                    packed.add(format.bytes(
                            Float.floatToIntBits((float) call.number(argument++)), size));
                case 'd' ->
                    packed.add(
                            format.bytes(Double.doubleToLongBits(call.number(argument++)), size));
                case 'c', 's' -> {
                    Text text = call.text(argument++);
                    int length = size == 0 ? text.length() : size;
                    if (text.length() < length) {
                        throw call.argumentError(argument, "string too short");
                    }
                    packed.add(text.bytes(), 0, length);
                    if (format.option() == 's') {
                        packed.add(0);
                    }
                }
                default -> format.control();
            }
        }
        return Call.result(packed.toText());
    }

    private static Object[] unpack(Call call) {
        StructFormat format = new StructFormat(call);
        Text data = call.text(2);
        long offset = call.integer(3, 1) - 1L;
        if (offset < 0) {
            throw call.argumentError(3, "offset must be 1 or greater");
        }
        List<Object> values = new ArrayList<>();
        while (format.next()) {
            offset += format.padding(offset);
            int size = format.size();
            requireData(call, size, offset, data);
            if (values.size() > RESULTS_MAX) {
                throw call.error("stack overflow (too many results)");
            }
            int start = (int) offset;
            switch (format.option()) {
                case 'b', 'h', 'l', 'i' -> values.add((double) format.signed(data, start, size));
                case 'B', 'H', 'L', 'T', 'I' ->
                    values.add(Numbers.unsigned(format.unsigned(data, start, size)));
                case 'x' -> {}
                case 'f' ->
                    values.add((double)
                            Float.intBitsToFloat((int) format.unsigned(data, start, size)));
                case 'd' -> values.add(Double.longBitsToDouble(format.unsigned(data, start, size)));
                case 'c' -> {
                    if (size == 0) {
                        size = popLength(call, values);
                        requireData(call, size, offset, data);
                    }
                    values.add(part(call, data, start, size));
                }
                case 's' -> {
                    int end = start;
                    while (end < data.length() && data.at(end) != 0) {
                        end++;
                    }
                    if (end == data.length()) {
                        throw call.error("unfinished string in data");
                    }
                    values.add(part(call, data, start, end - start));
                    size = end - start + 1;
                }
                default -> format.control();
            }
            offset += size;
        }
        values.add(offset + 1.0);
        return values.toArray();
    }

    private static void requireData(Call call, int size, long offset, Text data) {
        if (size < 0 || size > data.length() || offset > data.length() - size) {
            throw call.argumentError(2, "data string too short");
        }
    }

    private static int popLength(Call call, List<Object> values) {
        Object last = values.isEmpty() ? NIL : values.remove(values.size() - 1);
        Double length = Numbers.of(last);
        if (length == null) {
            throw call.error("format 'c0' needs a previous size");
        }
        return length < 0 || length > Integer.MAX_VALUE ? -1 : length.intValue();
    }

    private static Text part(Call call, Text data, int start, int length) {
        call.memory().chargeText(length);
        return new Text(Arrays.copyOfRange(data.bytes(), start, start + length));
    }

    private static Object[] size(Call call) {
        StructFormat format = new StructFormat(call);
        long offset = 0;
        while (format.next()) {
            offset += format.padding(offset);
            if (format.option() == 's') {
                throw call.argumentError(1, "option 's' has no fixed size");
            }
            if (format.option() == 'c' && format.size() == 0) {
                throw call.argumentError(1, "option 'c0' has no fixed size");
            }
            if (!Character.isLetterOrDigit(format.option())) {
                format.control();
            }
            offset += format.size();
        }
        return Call.result((double) offset);
    }
}
