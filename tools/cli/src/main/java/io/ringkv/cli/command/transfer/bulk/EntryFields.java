package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.transfer.content.FileErrors;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.runtime.text.WhiteSpace;

import java.io.IOException;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Interprets an entry's fields other than key and value. Exports of other tools have fields that change an entry's
 * meaning: these are applied or rejected. Any other field is ignored with one warning.
 */
final class EntryFields {
    static final String IGNORE = "--ignore-fields";

    private static final int WARNINGS_MAX = 20;

    private static final Pattern EXPIRY =
            Pattern.compile("(?i)p?ttl.*|.*ttl|time.?to.?live|p?expir.*|until.*|[ep]x(at)?");
    private static final Pattern NO_EXPIRY = Pattern.compile("(?i)-1|0|null");
    private static final Pattern DATABASE = Pattern.compile("(?i)db|database");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern OTHER_TYPE =
            Pattern.compile("(?i)hash|list|z?set|sortedset|stream|ReJSON-RL");
    /** The last four are Redis object encodings, which say nothing about the file's encoding. */
    private static final Pattern PLAIN = Pattern.compile("(?i)utf-?8|text|string|raw|embstr|int");
    /** Events written by kv follow that have no value to write. */
    private static final Pattern NON_WRITE_EVENT = Pattern.compile("(?i)deleted|gap|collection");

    private final int database;
    private final List<String> ignored;
    private final Consumer<String> warn;
    private final Set<String> warnedFields = new HashSet<>();

    private String untilMs = "";
    private boolean keyEncoded;
    private boolean valueEncoded;

    /**
     * @param database the target database
     * @param ignored the names of the fields that the user wants ignored
     */
    EntryFields(int database, List<String> ignored, Consumer<String> warn) {
        this.database = database;
        this.ignored = ignored.stream().map(EntryFields::normalized).toList();
        this.warn = warn;
    }

    static String normalized(String name) {
        return WhiteSpace.strip(name).toLowerCase(Locale.ROOT);
    }

    /** Adds a field of the entry that is being read. An empty field counts as absent. */
    void add(String name, String text) throws IOException {
        if (text.isBlank()) {
            return;
        }
        String field = name.toLowerCase(Locale.ROOT);
        if (!ignored.contains(field)
                && !apply(field, text.strip())
                && warnedFields.size() < WARNINGS_MAX
                && warnedFields.add(field)) {
            warn.accept("the field " + FileErrors.excerpt(name) + " is ignored");
        }
    }

    /** Returns whether the field is understood. */
    private boolean apply(String field, String text) throws IOException {
        switch (field) {
            case EntryWriter.UNTIL -> {
                // pandas writes a column with empty cells as decimals.
                untilMs = text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
                require(
                        !untilMs.isEmpty() && Option.UNTIL.kind().accepts(untilMs),
                        field,
                        text,
                        "not milliseconds since 1970; correct it");
            }
            case EntryWriter.ENCODING -> {
                keyEncoded = text.equalsIgnoreCase(EntryWriter.BASE64);
                valueEncoded |= keyEncoded;
                require(
                        keyEncoded || PLAIN.matcher(text).matches(),
                        field,
                        text,
                        "which is unknown; write b64 if key and value are both in Base64");
            }
            case "base64" -> {
                require(
                        text.matches("(?i)true|false"),
                        field,
                        text,
                        "neither true nor false; correct it");
                valueEncoded |= text.equalsIgnoreCase("true");
            }
            default -> {
                rejectUnsupported(field, text);
                return false;
            }
        }
        return true;
    }

    private void rejectUnsupported(String field, String text) throws IOException {
        if (field.equals("type")) {
            require(
                    !OTHER_TYPE.matcher(text).matches(),
                    field,
                    text,
                    "but only a string has a value; write collections as kv export does");
        } else if (field.equals("event")) {
            require(
                    !NON_WRITE_EVENT.matcher(text).matches(),
                    field,
                    text,
                    "but kv load only writes keys; remove such entries");
        } else if (DATABASE.matcher(field).matches() && NUMBER.matcher(text).matches()) {
            require(
                    Integer.parseInt(text) == database,
                    field,
                    text,
                    "but the keys go to database " + database
                            + "; load each database from a file of its own with --database");
        } else if (EXPIRY.matcher(field).matches()) {
            // Tools disagree on the unit, and on whether the time is relative or absolute.
            require(
                    NO_EXPIRY.matcher(text).matches(),
                    field,
                    text,
                    "but the key would never expire; write the expiry as " + EntryWriter.UNTIL
                            + " in milliseconds since 1970");
        }
    }

    private static void require(boolean holds, String field, String text, String problem)
            throws IOException {
        if (!holds) {
            throw new IOException(FileErrors.excerpt(field) + " is " + FileErrors.excerpt(text)
                    + ", " + problem + ", or add " + IGNORE + "=" + FileErrors.excerpt(field));
        }
    }

    /** Completes the entry, and returns the request that writes it. */
    Request put(byte[] key, byte[] value) throws IOException {
        Request.Builder put =
                putOf(keyEncoded ? fromBase64(key) : key, valueEncoded ? fromBase64(value) : value);
        if (!untilMs.isEmpty()) {
            put.option(Option.UNTIL, untilMs);
        }
        untilMs = "";
        keyEncoded = false;
        valueEncoded = false;
        return put.build();
    }

    /**
     * Completes an entry that is a part of a collection.
     *
     * @param partFields its type, number and whether more follow, as far as they are given
     */
    CollectionPart part(byte[] key, Map<String, String> partFields, List<List<byte[]>> commands)
            throws IOException {
        ValueType type = ValueType.named(partFields.getOrDefault(EntryWriter.TYPE, ""));
        String number = partFields.getOrDefault(EntryWriter.PART, "1");
        String more = partFields.getOrDefault(EntryWriter.MORE, "false");
        if (type == null
                || !number.matches("[1-9][0-9]{0,17}")
                || !more.matches("true|false")
                || valueEncoded) {
            throw new IOException(
                    "a collection needs the \"type\" hash, list, set, zset or stream, and no encoding;"
                            + " \"part\" counts from 1, and \"more\" is true or false");
        }
        long expiryMs = untilMs.isEmpty() ? Row.NEVER : Math.max(1, Long.parseLong(untilMs));
        untilMs = "";
        try {
            return new CollectionPart(
                    key, type, expiryMs, Long.parseLong(number), more.equals("true"), commands);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static Request.Builder putOf(byte[] key, byte[] value) throws IOException {
        if (value.length > Limits.VALUE_BYTES_CEILING) {
            throw FileErrors.tooLong();
        }
        return Request.builder(Verb.PUT).argument(key).value(value);
    }

    static byte[] fromBase64(byte[] text) throws IOException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("a key or value that is marked as Base64 is not in Base64", e);
        }
    }
}
