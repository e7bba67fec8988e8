package io.ringkv.redis.session;

import io.ringkv.protocol.Reply;

/** The settings of one client connection, such as its name, its protocol version and its selected database. */
public final class ClientState {
    private final long id;
    private final String address;
    private final boolean clusterMode;
    private String name = "";
    private String library = "";
    private String libraryVersion = "";
    private boolean resp3;
    private boolean readOnly;
    private int database;
    private int lastWriteReplicas;

    /**
     * @param id the connection's number, unique in its process
     * @param clusterMode whether the client treats this node as one of a Redis Cluster, and follows {@code MOVED}
     */
    public ClientState(long id, String address, boolean clusterMode) {
        this.id = id;
        this.address = address;
        this.clusterMode = clusterMode;
    }

    public long id() {
        return id;
    }

    public boolean clusterMode() {
        return clusterMode;
    }

    public String name() {
        return name;
    }

    public void name(String newName) {
        name = newName;
    }

    public void library(String newLibrary) {
        library = newLibrary;
    }

    public void libraryVersion(String version) {
        libraryVersion = version;
    }

    public boolean resp3() {
        return resp3;
    }

    public void resp3(boolean enabled) {
        resp3 = enabled;
    }

    /** Whether the client has sent {@code READONLY}, and so accepts stale reads from replicas. */
    boolean readOnly() {
        return readOnly;
    }

    public void readOnly(boolean enabled) {
        readOnly = enabled;
    }

    public int database() {
        return database;
    }

    public void database(int selected) {
        database = selected;
    }

    public void reset() {
        database = 0;
        name = "";
        resp3 = false;
        readOnly = false;
    }

    /** Remembers the acknowledgements of a write, for {@code WAIT}. The field reads like {@code 2/3}, and counts the primary. */
    public void recordAcks(Reply reply) {
        String acks = reply.field("acks");
        if (acks != null) {
            lastWriteReplicas = Math.max(0, acks.charAt(0) - '1');
        }
    }

    /** Returns how many replicas besides the primary had the client's last write when it was acknowledged. */
    public int lastWriteReplicas() {
        return lastWriteReplicas;
    }

    /** Returns the reply to {@code CLIENT INFO}. */
    public String info(String user) {
        return "id=" + id + " addr=" + address + " name=" + name + " db=" + database + " resp="
                + (resp3 ? 3 : 2) + " lib-name=" + library + " lib-ver=" + libraryVersion + " user="
                + user + "\n";
    }
}
