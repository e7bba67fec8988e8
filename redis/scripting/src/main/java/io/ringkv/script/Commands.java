package io.ringkv.script;

import java.util.List;

/** Executes the Redis commands that a script calls. */
public interface Commands {
    /** Returns the encoded reply, in RESP3 or RESP2. */
    byte[] call(List<byte[]> command, boolean resp3);

    /** Returns whether the script may call the command, as an encoded boolean or error. */
    byte[] checkPermission(List<byte[]> command);

    /** Receives a message from redis.log, with a level from 0 (debug) to 3 (warning). */
    void log(int level, String text);
}
