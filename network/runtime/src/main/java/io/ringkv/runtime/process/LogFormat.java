package io.ringkv.runtime.process;

/** The format of a server's log on standard error. */
public enum LogFormat {
    /** One human-readable line per event. */
    TEXT,
    /** One JSON document per line, for log collectors. */
    JSON
}
