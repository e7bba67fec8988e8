package io.ringkv.script.library;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Text;

import java.util.List;

/** The cjson settings that a script can change. Each script starts with the defaults. */
public final class JsonOptions {
    private static final List<String> SWITCH = List.of("off", "on");
    private static final List<String> INVALID_NUMBERS = List.of("off", "on", "null");
    private static final int PRECISION = 14;

    boolean convertsSparse;
    int sparseRatio;
    int sparseSafe;
    int encodeDepthMax;
    int decodeDepthMax;
    int precision;
    /** How to encode NaN and infinity: 0 to raise an error, 1 to write them, 2 to write null. */
    int invalidNumbers;

    boolean decodesInvalidNumbers;
    private boolean keepsBuffer;

    public void reset() {
        convertsSparse = false;
        sparseRatio = 2;
        sparseSafe = 10;
        encodeDepthMax = 1000;
        decodeDepthMax = 1000;
        precision = PRECISION;
        invalidNumbers = 0;
        decodesInvalidNumbers = true;
        keepsBuffer = true;
    }

    void addTo(Library library) {
        library.add("encode_sparse_array", call -> {
                    checkArgumentCount(call, 3);
                    convertsSparse = choice(call, SWITCH, convertsSparse ? 1 : 0) == 1;
                    sparseRatio = integer(call, 2, sparseRatio, 0, Integer.MAX_VALUE);
                    sparseSafe = integer(call, 3, sparseSafe, 0, Integer.MAX_VALUE);
                    return Call.result(convertsSparse, (double) sparseRatio, (double) sparseSafe);
                })
                .add("encode_max_depth", call -> {
                    checkArgumentCount(call, 1);
                    encodeDepthMax = integer(call, 1, encodeDepthMax, 1, Integer.MAX_VALUE);
                    return Call.result((double) encodeDepthMax);
                })
                .add("decode_max_depth", call -> {
                    checkArgumentCount(call, 1);
                    decodeDepthMax = integer(call, 1, decodeDepthMax, 1, Integer.MAX_VALUE);
                    return Call.result((double) decodeDepthMax);
                })
                .add("encode_number_precision", call -> {
                    checkArgumentCount(call, 1);
                    precision = integer(call, 1, precision, 1, PRECISION);
                    return Call.result((double) precision);
                })
                .add("encode_keep_buffer", call -> {
                    checkArgumentCount(call, 1);
                    keepsBuffer = choice(call, SWITCH, keepsBuffer ? 1 : 0) == 1;
                    return Call.result(keepsBuffer);
                })
                .add("encode_invalid_numbers", call -> {
                    checkArgumentCount(call, 1);
                    invalidNumbers = choice(call, INVALID_NUMBERS, invalidNumbers);
                    return Call.result(
                            invalidNumbers == 2 ? Text.of("null") : (Object) (invalidNumbers == 1));
                })
                .add("decode_invalid_numbers", call -> {
                    checkArgumentCount(call, 1);
                    decodesInvalidNumbers =
                            choice(call, SWITCH, decodesInvalidNumbers ? 1 : 0) == 1;
                    return Call.result(decodesInvalidNumbers);
                });
    }

    private static void checkArgumentCount(Call call, int countMax) {
        if (call.count() > countMax) {
            throw call.argumentError(countMax + 1, "found too many arguments");
        }
    }

    private static int integer(Call call, int index, int otherwise, int min, int max) {
        if (!call.has(index)) {
            return otherwise;
        }
        int value = call.integer(index);
        if (value < min || value > max) {
            throw call.argumentError(1, "expected integer between " + min + " and " + max);
        }
        return value;
    }

    private static int choice(Call call, List<String> names, int otherwise) {
        if (!call.has(1)) {
            return otherwise;
        }
        if (call.get(1) instanceof Boolean truth) {
            return truth ? 1 : 0;
        }
        String name = call.text(1).toString();
        if (!names.contains(name)) {
            throw call.argumentError(1, "invalid option '" + name + "'");
        }
        return names.indexOf(name);
    }
}
