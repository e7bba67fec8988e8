package io.ringkv.protocol;

/** Help texts for the verbs that work on keys. {@link VerbHelp} maps each verb to its text. */
final class KeyHelp {
    private static final String READ_OPTIONS =
            " [--level=one|quorum|all] [--timeout=2s] [--epoch=n] [--trace=id]";
    private static final String WRITE_OPTIONS =
            READ_OPTIONS + " [--if=version|absent|present] [--request-id=id [--settled=n]]";

    static final VerbHelp PUT = new VerbHelp(
            "PUT" + WRITE_OPTIONS
                    + " [--ttl=30s|--until=ms|--keep-ttl] [--get] [--length=n]"
                    + " [--key-length=n] key value",
            "Stores a value under a key, and replies once enough replicas have it.",
            "PUT user:alice hello",
            "OK v=17.812 acks=2/3");

    static final VerbHelp GET = new VerbHelp(
            "GET" + READ_OPTIONS + " [--key-length=n] key",
            "Returns the newest value of a key; with --level=one, the value on the nearest replica, which may be older.",
            "GET user:alice",
            "VALUE 5 v=17.812\nhello");

    static final VerbHelp DELETE = new VerbHelp(
            "DELETE" + WRITE_OPTIONS + " [--get] [--key-length=n] key",
            "Removes a key; writes nothing if the key is absent.",
            "DELETE user:alice",
            "OK v=17.814 existed=1");

    static final VerbHelp EXISTS = new VerbHelp(
            "EXISTS" + READ_OPTIONS + " [--key-length=n] key",
            "Says whether a key has a value, without sending it.",
            "EXISTS user:alice",
            "OK v=17.812");

    static final VerbHelp EXPIRE = new VerbHelp(
            "EXPIRE" + WRITE_OPTIONS
                    + " --ttl=1h|--until=ms [--has=none|some|sooner|later] [--get] key",
            "Sets when a key expires; --has is a condition on its current expiry.",
            "EXPIRE --ttl=1h user:alice",
            "OK v=17.813 acks=2/3");

    static final VerbHelp PERSIST = new VerbHelp(
            "PERSIST" + WRITE_OPTIONS + " [--get] key",
            "Removes the expiry of a key.",
            "PERSIST user:alice",
            "OK v=17.814 acks=2/3");

    static final VerbHelp TOUCH = new VerbHelp(
            "TOUCH" + WRITE_OPTIONS + " key",
            "Marks a key as used.",
            "TOUCH user:alice",
            "OK v=17.813");

    static final VerbHelp COPY = new VerbHelp(
            "COPY" + WRITE_OPTIONS + " key to",
            "Copies the value and the expiry of a key to another key.",
            "COPY {user:1}mail {user:1}old",
            "OK v=17.815 acks=2/3");

    static final VerbHelp RENAME = new VerbHelp(
            "RENAME" + WRITE_OPTIONS + " key to",
            "Renames a key, and keeps its expiry.",
            "RENAME {user:1}new {user:1}mail",
            "OK v=17.816 acks=2/3");

    static final VerbHelp BATCH = new VerbHelp(
            "BATCH --count=n [--each] [--level=one|quorum|all] [--timeout=2s]"
                    + " [--request-id=id [--settled=n]], and n requests on the next lines",
            "Executes all requests atomically, or none of them; faster if their keys share a {tag}."
                    + " With --each, a failed request does not abort the others.",
            "BATCH --count=2\nINCR {cart:1}items\nEXPIRE --ttl=1h {cart:1}items",
            "* OK v=17.816 value=1\n* OK v=17.816\nOK acks=2/3");

    static final VerbHelp EVAL = new VerbHelp(
            "EVAL [--read-only] [--resp=2|3] [--request-id=id] --length=n key",
            "Runs a script for a Redis client; the block is its command in RESP.",
            "EVAL --length=48 {cart:1}",
            "OK acks=2/3 len=4");

    static final VerbHelp CALL = new VerbHelp(
            "CALL [--db=n] [--resp=2|3] [--request-id=id] [--length=n] command argument...",
            "Runs a Redis command; HELP CALL lists them. Most also work without CALL.",
            "CALL EXPIRE user:alice 60",
            "OK value=1");

    static final VerbHelp SCRIPT = new VerbHelp(
            "SCRIPT LOAD --length=n | SCRIPT EXISTS sha1... | SCRIPT FLUSH | SCRIPT KILL",
            "Caches scripts on all nodes, by their SHA1 digests. KILL stops long-running scripts.",
            "SCRIPT EXISTS e0e1f9fabfc9d4800c877a703b823ac0578ff8db",
            "* e0e1f9fabfc9d4800c877a703b823ac0578ff8db exists=0\nOK");

    static final VerbHelp LIBRARIES = new VerbHelp(
            "LIBRARIES DUMP | LIBRARIES DELETE name | LIBRARIES --length=n LOAD|RESTORE APPEND|REPLACE|FLUSH",
            "Reads or changes the function libraries for a Redis client; type FUNCTION instead.",
            "LIBRARIES DELETE carts",
            "OK users=2");

    static final VerbHelp SET_CONFIG = new VerbHelp(
            "SET_CONFIG name [value [name value ...]]",
            "Changes settings of the cluster, like CONFIG SET. A name alone restores its default.",
            "SET_CONFIG notify-keyspace-events Ex",
            "OK users=2");

    static final VerbHelp WAIT_SYNC = new VerbHelp(
            "WAIT_SYNC [--count=replicas] [--no-sync] [--timeout=duration]",
            "Waits until all acknowledged writes are on the disks of their primaries and of this many other replicas, like WAITAOF; with --no-sync, like WAIT.",
            "WAIT_SYNC --count=1",
            "OK local=1 replicas=1");

    static final VerbHelp MESSAGES = new VerbHelp(
            "MESSAGES --round=stream --pos=frame [--gap] [--resend] --length=n",
            "Carries a node's subscriptions and published messages to another node.",
            "MESSAGES --round=1 --pos=1 --length=1\nC",
            "OK");

    static final VerbHelp REPLY_CACHE = new VerbHelp(
            "REPLY_CACHE --length=n",
            "Gives a node the replies that retried requests may need, or releases them.",
            "REPLY_CACHE --length=0",
            "OK");

    static final VerbHelp INDEXES = new VerbHelp(
            "INDEXES --length=n change",
            "Changes the search indexes for a node's client; type FT.CREATE instead.",
            "INDEXES --length=9 DROP\n, 2 0   ,",
            "OK users=3");

    static final VerbHelp SEARCH = new VerbHelp(
            "SEARCH --length=n (PART | CURSOR)",
            "Asks another node for its part of a search, or for the rows of a cursor; type FT.SEARCH instead.",
            "SEARCH --length=0 PART\n",
            "ERR FATAL BAD_ARGUMENT : the block is malformed");

    static final VerbHelp CANCEL_WAIT = new VerbHelp(
            "CANCEL_WAIT --pos=waiter",
            "Removes a node's blocked client from the wait queues of a primary.",
            "CANCEL_WAIT --pos=7",
            "OK");

    static final VerbHelp TRANSACTION = new VerbHelp(
            "TRANSACTION --version=batch --length=n (LOCK | STAGE | PREPARE | VALIDATE | SYNC | COMMIT | ABORT | OUTCOME)",
            "Carries a step of the two-phase commit of cross-slot transactions between nodes.",
            "TRANSACTION --version=7.1 --length=0 ABORT\n",
            "OK");

    static final VerbHelp TRACK = new VerbHelp(
            "TRACK [--db=n] --length=n",
            "Asks a primary for an INVALIDATE push when one of the keys, a RESP array, changes.",
            "TRACK --length=11\n*1\r\n$1\r\nk\r\n",
            "OK");

    static final VerbHelp CLIENTS = new VerbHelp(
            "CLIENTS --pos=caller --length=n",
            "Runs CLIENT LIST, KILL or UNBLOCK, a RESP array, on the clients of another node.",
            "CLIENTS --pos=7 --length=26\n*2\r\n$6\r\nCLIENT\r\n$4\r\nLIST\r\n",
            "OK count=0");

    static final VerbHelp WATCH = new VerbHelp(
            "WATCH [--since=place] [--timeout=2s] key",
            "Returns the log position of the key's slot as place=. In a BATCH, --since aborts the batch if the key has changed after that position.",
            "WATCH {cart:1}items",
            "OK place=17.816");

    static final VerbHelp INCR = new VerbHelp(
            "INCR" + WRITE_OPTIONS + " [--by=n] key",
            "Increments an integer or a decimal number; an absent key counts as 0.",
            "INCR --by=5 visits",
            "OK v=17.815 value=5 acks=2/3");

    static final VerbHelp APPEND = new VerbHelp(
            "APPEND" + WRITE_OPTIONS + " [--at=byte] [--length=n] key text",
            "Writes text at the end of a value, or at a byte offset.",
            "APPEND log hello",
            "OK v=17.816 bytes=5 acks=2/3");

    static final VerbHelp MGET = new VerbHelp(
            "MGET" + READ_OPTIONS + " key...",
            "Returns the values of several keys.",
            "MGET a b",
            "* a v=17.1 len=1\n1\n* b NOT_FOUND\nOK");

    static final VerbHelp MDELETE = new VerbHelp(
            "MDELETE" + WRITE_OPTIONS + " key...",
            "Removes several keys.",
            "MDELETE a b",
            "OK existed=2");

    static final VerbHelp SCAN = new VerbHelp(
            "SCAN [--limit=n] [--cursor=c] [--values] [--reverse] [--match=pattern]"
                    + " [--type=type|any] [--own] [--packed] [prefix | --range from to]",
            "Lists keys in sorted order, by prefix or by range. The reply has a cursor if more keys remain.",
            "SCAN --limit=2 user:",
            "* KEY user:alice\n* KEY user:bob\nOK cursor=user:bob");

    static final VerbHelp COUNT = new VerbHelp(
            "COUNT [--own] [--slot=n]",
            "Counts the keys of the cluster, of the node that receives the request, or of a slot.",
            "COUNT",
            "OK keys=3");

    static final VerbHelp DELETE_ALL = new VerbHelp(
            "DELETE_ALL [--timeout=1m] [--own] [--all-databases] [prefix]",
            "Deletes all keys, or those with a prefix. Keys that are written concurrently"
                    + " may stay.",
            "DELETE_ALL session:",
            "OK deleted=2");

    private KeyHelp() {}
}
