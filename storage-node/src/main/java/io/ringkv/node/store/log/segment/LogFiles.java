package io.ringkv.node.store.log.segment;

import java.io.IOException;
import java.util.List;

/** The directory of a store. It is an interface so that tests can simulate power cuts and a full disk. */
public interface LogFiles {

    /** Returns the names of all files. */
    List<String> names() throws IOException;

    /** Opens a file that exists. */
    LogFile open(String name) throws IOException;

    /** Makes a new, empty file. An old one of this name is replaced. */
    LogFile create(String name) throws IOException;

    /** Gives a file another name, and replaces the file that had it. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Returns the free space of the disk. */
    long usableBytes();

    /** Makes the names of all files durable. */
    void sync() throws IOException;
}
