package io.ringkv.protocol;

/**
 * The limits on how much a connection may make its peer buffer, in bytes and in counts. {@code HELLO} advertises them.
 * The codec enforces them before it allocates memory; the transport enforces the two pipeline limits.
 *
 * @param lineBytesMax one line, without its line ending
 * @param keyBytesMax one key, inline or in a block
 * @param valueBytesMax one value; a larger one, up to the ceiling, is read, discarded and rejected with TOO_LARGE
 * @param argumentsMax arguments of one request
 * @param pipelineRequestsMax requests in flight on one connection
 * @param pipelineBytesMax total size of the keys and values of these requests
 * @param transactionBytesMax the commands of one transaction
 * @param stringBytesMax the length to which partial writes, such as SETBIT, may extend a paged string
 */
public record Limits(
        int lineBytesMax,
        int keyBytesMax,
        int valueBytesMax,
        int argumentsMax,
        int pipelineRequestsMax,
        int pipelineBytesMax,
        int transactionBytesMax,
        int stringBytesMax) {
    /** The largest value that an operator may allow. A longer announced block closes the connection. */
    public static final int VALUE_BYTES_CEILING = 64 << 20;

    /** The length of a bitmap with 2^32 bits. */
    public static final int STRING_BYTES_CEILING = 512 << 20;

    /** The most keys or requests that are handled in one turn of an event loop. A larger operation takes several. */
    public static final int OPERATION_KEYS_MAX = 4096;

    /** The maximum size that one atomic operation writes or returns, unless two values of maximum size are larger. */
    public static final int OPERATION_BYTES_MAX = 16 << 20;

    /** The longest block that any server sends: the largest command, with its framing. */
    public static final int BLOCK_BYTES_CEILING = 3 << 29;

    /** The end of an error about a limit that depends on the heap. */
    public static final String RAISE_HEAP =
            "give the nodes a larger heap with -Xmx in KV_JAVA_OPTS";

    /** The end of an error about a reply that is too long. */
    public static final String READ_FEWER = "Read fewer at a time, or " + RAISE_HEAP;

    /** A line holds the bounds, the cursor and the pattern of a scan, even if each of their bytes is escaped. */
    public static final Limits DEFAULT =
            new Limits(128 << 10, 8 << 10, 1 << 20, 1024, 1024, 8 << 20);

    private static final int TRANSACTION_BYTES_CEILING = 1 << 30;
    private static final int COMMAND_ARGUMENTS_MIN = 1 << 20;

    /** The memory of a short argument, with its copies. */
    private static final int ARGUMENT_BYTES = 112;

    public Limits {
        require(lineBytesMax, Integer.MAX_VALUE >> 4, "lineBytesMax");
        require(keyBytesMax, VALUE_BYTES_CEILING, "keyBytesMax");
        require(valueBytesMax, BLOCK_BYTES_CEILING, "valueBytesMax");
        require(argumentsMax, Integer.MAX_VALUE, "argumentsMax");
        require(pipelineRequestsMax, Integer.MAX_VALUE, "pipelineRequestsMax");
        require(pipelineBytesMax, Integer.MAX_VALUE, "pipelineBytesMax");
    }

    public Limits(
            int lineBytesMax,
            int keyBytesMax,
            int valueBytesMax,
            int argumentsMax,
            int pipelineRequestsMax,
            int pipelineBytesMax) {
        this(
                lineBytesMax,
                keyBytesMax,
                valueBytesMax,
                argumentsMax,
                pipelineRequestsMax,
                pipelineBytesMax,
                OPERATION_BYTES_MAX,
                STRING_BYTES_CEILING);
    }

    /**
     * Returns a copy whose transactions are as large as the heap allows: commands, rows and replies are in memory at
     * the same time.
     */
    public Limits withTransactionsFor(long heapBytes) {
        long bytes = Math.min(heapBytes / 8 - OPERATION_BYTES_MAX, TRANSACTION_BYTES_CEILING);
        return new Limits(
                lineBytesMax,
                keyBytesMax,
                valueBytesMax,
                argumentsMax,
                pipelineRequestsMax,
                pipelineBytesMax,
                (int) Math.max(OPERATION_BYTES_MAX, bytes),
                stringBytesMax);
    }

    /**
     * Returns the limits for what another server sends. One block holds a whole command with its framing, or the records
     * of two values of the largest size.
     */
    public Limits betweenServers() {
        return withValueBytesMax(Math.max(3 * VALUE_BYTES_CEILING, transactionBytesMax / 2 * 3));
    }

    public Limits withValueBytesMax(int bytes) {
        return new Limits(
                lineBytesMax,
                keyBytesMax,
                bytes,
                argumentsMax,
                pipelineRequestsMax,
                pipelineBytesMax,
                transactionBytesMax,
                stringBytesMax);
    }

    public Limits withStringBytesMax(int bytes) {
        return new Limits(
                lineBytesMax,
                keyBytesMax,
                valueBytesMax,
                argumentsMax,
                pipelineRequestsMax,
                pipelineBytesMax,
                transactionBytesMax,
                bytes);
    }

    /** Returns a copy with another line limit. Forwarding adds options to a request, which makes its line longer. */
    public Limits withLineBytesMax(int bytes) {
        return new Limits(
                bytes,
                keyBytesMax,
                valueBytesMax,
                argumentsMax,
                pipelineRequestsMax,
                pipelineBytesMax,
                transactionBytesMax,
                stringBytesMax);
    }

    /** Returns the limit for a channel or a pattern, which leaves room for a prefix such as {@code __keyspace@0__:}. */
    public int channelBytesMax() {
        return keyBytesMax + 64;
    }

    /** Returns the longest announced block that is still read; a longer one closes the connection. */
    public int blockBytesMax() {
        return Math.max(Math.max(VALUE_BYTES_CEILING, valueBytesMax), transactionBytesMax);
    }

    /**
     * Returns the limit for all lines and blocks of one reply. It keeps an unbounded reply from exhausting a client's
     * memory.
     */
    public long replyBytesMax() {
        return (long) valueBytesMax + pipelineBytesMax;
    }

    /** Returns the maximum size of one atomic operation, which always allows two values of maximum size. */
    public long operationBytesMax() {
        return Math.max(OPERATION_BYTES_MAX, 2L * valueBytesMax);
    }

    /** Returns the limit for the arguments of one Redis command or batch, and for a reply that is not sent in chunks. */
    public long commandBytesMax() {
        return Math.max(operationBytesMax(), transactionBytesMax);
    }

    /** Returns the limit for the number of words in one Redis command. */
    public int commandArgumentsMax() {
        return Math.max(COMMAND_ARGUMENTS_MIN, transactionBytesMax / ARGUMENT_BYTES);
    }

    /** Returns the maximum total size of the pub/sub messages of an operation, which must fit into a single row. */
    public int messagesBytesMax() {
        return Math.min(transactionBytesMax, VALUE_BYTES_CEILING);
    }

    private static void require(int value, int max, String name) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(name + " must be 1 to " + max + ", not " + value);
        }
    }
}
