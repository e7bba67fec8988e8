package io.ringkv.protocol;

/**
 * The help text of a verb, for HELP on a connection and offline: its syntax, a summary, and one example with its reply.
 * Every syntax error quotes the syntax. A verb without help does not compile.
 *
 * @param syntax one line; {@code [x]} is optional, and lower-case words are placeholders
 * @param summary one line that ends with a full stop
 * @param example a line that can be typed verbatim
 * @param reply a healthy cluster's reply to the example, its lines separated by LF
 */
public record VerbHelp(String syntax, String summary, String example, String reply) {
    static VerbHelp of(Verb verb) {
        return switch (verb) {
            case HELLO ->
                help(
                        "HELLO [--client=name] [--cluster=id] [--role=client|node] [--ooo] 1",
                        "Negotiates the protocol version and returns the limits.",
                        "HELLO --client=shell 1",
                        "OK proto=1 node=n1 cluster=c1 epoch=17 session=1760000000000-5f session-ms=600000"
                                + " line=131072 key=8192 value=1048576");
            case AUTH -> UserHelp.AUTH;
            case LIST_USERS -> UserHelp.LIST_USERS;
            case SET_USER -> UserHelp.SET_USER;
            case DELETE_USER -> UserHelp.DELETE_USER;
            case GET_USERS -> UserHelp.GET_USERS;
            case PING -> help("PING", "Checks that the server responds.", "@1 PING", "@1 PONG");
            case HELP ->
                help(
                        "HELP [verb]",
                        "Lists the verbs, or explains one.",
                        "HELP GET",
                        "* GET [options] key\nOK");
            case INFO ->
                help(
                        "INFO [section]",
                        "Describes this server. INFO process shows its version, JVM, clock,"
                                + " uptime and limits; INFO latency shows the latency of recent data requests; INFO copies lists the Redis servers that follow this node.",
                        "INFO process",
                        "* version 0.6.0\n* uptime 812s\nOK section=process");
            case QUIT ->
                help(
                        "QUIT",
                        "Closes the connection once all earlier replies have been sent. EXIT does the same.",
                        "QUIT",
                        "OK");
            case SLOWLOG ->
                help(
                        "SLOWLOG [--packed] [count|RESET]",
                        "Lists the most recent slow requests on this server, newest first, or clears the list. --packed lists only those of clients, with the words of each Redis command as a RESP array.",
                        "SLOWLOG 1",
                        "* PUT user:alice at-ms=1760000000000 took-us=131072 status=OK"
                                + " from=10.0.0.7:51034\nOK slow-after-ms=100");
            case HISTORY ->
                help(
                        "HISTORY [seconds]",
                        "Lists this node's load and size in the last ten minutes, newest first.",
                        "HISTORY 3",
                        "* SAMPLE requests=5210 p99-us=815 keys-primary=1200 clients=4 heap-bytes=61865984"
                                + " disk-bytes=2097152 disk-free-bytes=78383153152 number=9 at-ms=1760000000000\nOK");
            case EVENTS ->
                help(
                        "EVENTS [seconds]",
                        "Lists this server's last 200 events, such as failovers, newest first.",
                        "EVENTS 60",
                        "* EVENT number=7 at-ms=1760000000000 : n2 registered from 10.0.0.2:5002\nOK");
            case HOT_KEYS ->
                help(
                        "HOT_KEYS [--cross-slot]",
                        "Lists the keys that this node's clients have used most in the last seconds, or the key prefixes of their cross-slot transactions.",
                        "HOT_KEYS",
                        "* KEY user:alice db=0 per-second=1800\nOK");
            case LOG_LEVEL ->
                help(
                        "LOG_LEVEL [logger] level",
                        "Sets this server's log level; accepted only from its own machine.",
                        "LOG_LEVEL io.ringkv debug",
                        "OK logger=io.ringkv old=INFO new=DEBUG");
            case GET_NODES_FOR_KEY ->
                help(
                        "GET_NODES_FOR_KEY key",
                        "Names the nodes that hold a key, its primary first.",
                        "GET_NODES_FOR_KEY user:alice",
                        "* PRIMARY n2 10.0.0.2:5002 zone=b state=UP\nOK epoch=17 slot=4489");
            case LIST_NODES ->
                help(
                        "LIST_NODES",
                        "Lists the members of the cluster and their states.",
                        "LIST_NODES",
                        "* NODE n1 10.0.0.1:5001 zone=a weight=1 state=UP slots=16384"
                                + " comes=0 goes=0 primaries=16384 store=whole\nOK epoch=17 nodes=1");
            case GET_VIEW ->
                help(
                        "GET_VIEW [--if-newer=epoch]",
                        "Returns the whole view, or nothing when it is not newer.",
                        "GET_VIEW --if-newer=17",
                        "OK epoch=17");
            case SUBSCRIBE_VIEW ->
                help(
                        "SUBSCRIBE_VIEW",
                        "Returns the view, and from now on pushes each change to it.",
                        "SUBSCRIBE_VIEW",
                        "OK epoch=17");
            case STATUS ->
                help(
                        "STATUS",
                        "Says whether the cluster is HEALTHY, DEGRADED or UNAVAILABLE, and why.",
                        "STATUS",
                        "OK health=HEALTHY epoch=17");
            case EXPLAIN ->
                help(
                        "EXPLAIN key",
                        "Explains the placement of a key: slot, ring walk, replicas.",
                        "EXPLAIN user:alice",
                        "* REPLICA n2 state=UP\nOK epoch=17 slot=4489");
            case SET_REPLICAS ->
                help(
                        "SET_REPLICAS [--plan] [--if-epoch=n] n",
                        "Sets how many replicas of each slot the cluster keeps, 1 to 7. --plan"
                                + " only shows what would move; --if-epoch makes the change"
                                + " only in the epoch of that plan.",
                        "SET_REPLICAS 3",
                        "OK epoch=18");
            case RAISE_EPOCH ->
                help(
                        "RAISE_EPOCH n",
                        "Raises the epoch to at least n, and with it all versions that are assigned from now on. kv backup restore does this.",
                        "RAISE_EPOCH 2000000000",
                        "OK epoch=2000000000");
            case DRAIN ->
                help(
                        "DRAIN [--cancel] [--plan] [--if-epoch=n] node",
                        "Moves everything off a node, so that it can be stopped. --cancel keeps"
                                + " the node; --plan only shows what would move.",
                        "DRAIN n2",
                        "OK epoch=18");
            case REMOVE_NODE ->
                help(
                        "REMOVE_NODE [--plan] [--if-epoch=n] [--force=epoch] [--data-id=id] node",
                        "Moves everything off a node, then removes it from the cluster permanently. --plan only shows what would move. --force is for a"
                                + " node that is down and never comes back: slots that lost their majority with it continue with the remaining replicas; the plan shows these slots, and the epoch to pass. --data-id removes the"
                                + " node only while it has that disk, so that a delayed request cannot remove a node that has rejoined.",
                        "REMOVE_NODE n2",
                        "OK epoch=18");
            case ACKNOWLEDGE_LOSS ->
                help(
                        "ACKNOWLEDGE_LOSS epoch",
                        "Clears the report of a possible data loss, once you have read it; STATUS"
                                + " names its epoch.",
                        "ACKNOWLEDGE_LOSS 47",
                        "OK");
            case ACCEPT_LOSS ->
                help(
                        "ACCEPT_LOSS epoch",
                        "Lets slots that have permanently lost their majority continue with the remaining replicas; STATUS names the epoch.",
                        "ACCEPT_LOSS 47",
                        "OK epoch=48 slots=16384");
            case SAFE_TO_STOP ->
                help(
                        "SAFE_TO_STOP node",
                        "Says whether every slot would be served if a node were stopped, and"
                                + " names those that would not.",
                        "SAFE_TO_STOP n2",
                        "OK safe=yes slots=0 epoch=17");
            case REBALANCE ->
                help(
                        "REBALANCE [--throttle=bytes-per-second] [--primary-region=name|none] [--colocate=auto|on|off] [--if-epoch=n] [--node=id [--weight=n] [--zone=name]]"
                                + " PLAN|START|PAUSE|RESUME|CANCEL|STATUS",
                        "Plans, starts and controls slot migration. The throttle applies"
                                + " to each node, 0 for none. Colocation gives database 0 one primary. PLAN can assume that a node restarts with another weight, or in another zone.",
                        "REBALANCE STATUS",
                        "* NODE n1 slots=16384 comes=0 goes=0 needed=16384 then=16384 primaries-then=5461\n"
                                + "OK slots=0 copies=0 bytes=0 moves=running throttle=0 colocate=auto colocated=no epoch=17");
            case LIST_COORDINATORS ->
                help(
                        "LIST_COORDINATORS",
                        "Lists the coordinators, and which of them is the leader or unreachable; roles are"
                                + " unknown without a leader.",
                        "LIST_COORDINATORS",
                        "* COORDINATOR c1 10.0.0.1:5000 role=leader\nOK leader=c1");
            case ADD_COORDINATOR ->
                help(
                        "ADD_COORDINATOR id host port [log-port]",
                        "Adds a coordinator that has been started to the group.",
                        "ADD_COORDINATOR c2 10.0.0.2 5000",
                        "OK coordinators=2");
            case REMOVE_COORDINATOR ->
                help(
                        "REMOVE_COORDINATOR id",
                        "Removes a coordinator from the group, if a majority of the others is"
                                + " available.",
                        "REMOVE_COORDINATOR c2",
                        "OK coordinators=1");
            case REGISTER_NODE ->
                help(
                        "REGISTER_NODE [--zone=name] [--weight=n] [--incarnation=n] [--data-id=id] [--epoch=n] id"
                                + " host port",
                        "Announces a storage node at its advertised address.",
                        "REGISTER_NODE --zone=a n1 10.0.0.1 5001",
                        "OK cluster=c1 store=whole epoch=17");
            case HEARTBEAT ->
                help(
                        "HEARTBEAT [--node=id] [--incarnation=n] [--epoch=n] [--sick=reason]"
                                + " [--suspects=id,id] [--unconnected=id,id] [--length=n]",
                        "Reports that a node is alive, and its condition; the reply names the"
                                + " newest epoch.",
                        "HEARTBEAT --node=n1 --incarnation=7 --epoch=17",
                        "OK epoch=17");
            case PROBE ->
                help(
                        "PROBE host port",
                        "Asks the receiver to check whether an address is reachable.",
                        "PROBE 10.0.0.2 5002",
                        "OK reachable=1");
            case ACTIVE ->
                help(
                        "ACTIVE [--epoch=n] [--length=n]",
                        "Reports terms that have become active.",
                        "ACTIVE --epoch=17 --length=0",
                        "OK");
            case HAND_OVER ->
                help(
                        "HAND_OVER --incarnation=n --length=n id",
                        "Hands off a node's primary role to in-sync replicas, for slots without requests in flight.",
                        "HAND_OVER --incarnation=7 --length=8 n1\nn2 0-512",
                        "OK epoch=18");
            case PROMOTE ->
                help(
                        "PROMOTE --incarnation=n --length=n id",
                        "Reports that the pending replica set is in sync, for slots without requests in flight.",
                        "PROMOTE --incarnation=7 --length=8 n1\n17 0-512",
                        "OK");
            case SLOT_SIZES ->
                help(
                        "SLOT_SIZES --length=n id",
                        "Reports the approximate bytes of each slot that a node is primary of.",
                        "SLOT_SIZES --length=12 n1\n4489 120000\n",
                        "OK");
            case RELEASE ->
                help(
                        "RELEASE --data-id=id --length=n id",
                        "Asks which slots a disk may drop, because the disk is in none of their replica sets.",
                        "RELEASE --data-id=d1 --length=8 n1\n17 0-512",
                        "OK len=8\n17 0-512");
            case UNREGISTER_NODE ->
                help(
                        "UNREGISTER_NODE id",
                        "Reports that a node is shutting down gracefully.",
                        "UNREGISTER_NODE n1",
                        "OK epoch=18");
            case PUT -> KeyHelp.PUT;
            case GET -> KeyHelp.GET;
            case DELETE -> KeyHelp.DELETE;
            case EXISTS -> KeyHelp.EXISTS;
            case EXPIRE -> KeyHelp.EXPIRE;
            case PERSIST -> KeyHelp.PERSIST;
            case TOUCH -> KeyHelp.TOUCH;
            case COPY -> KeyHelp.COPY;
            case RENAME -> KeyHelp.RENAME;
            case BATCH -> KeyHelp.BATCH;
            case EVAL -> KeyHelp.EVAL;
            case CALL -> KeyHelp.CALL;
            case SCRIPT -> KeyHelp.SCRIPT;
            case LIBRARIES -> KeyHelp.LIBRARIES;
            case SET_CONFIG -> KeyHelp.SET_CONFIG;
            case WAIT_SYNC -> KeyHelp.WAIT_SYNC;
            case MESSAGES -> KeyHelp.MESSAGES;
            case REPLY_CACHE -> KeyHelp.REPLY_CACHE;
            case INDEXES -> KeyHelp.INDEXES;
            case SEARCH -> KeyHelp.SEARCH;
            case CANCEL_WAIT -> KeyHelp.CANCEL_WAIT;
            case TRANSACTION -> KeyHelp.TRANSACTION;
            case TRACK -> KeyHelp.TRACK;
            case RUN_AS -> UserHelp.RUN_AS;
            case CLIENTS -> KeyHelp.CLIENTS;
            case WATCH -> KeyHelp.WATCH;
            case INCR -> KeyHelp.INCR;
            case APPEND -> KeyHelp.APPEND;
            case MGET -> KeyHelp.MGET;
            case MDELETE -> KeyHelp.MDELETE;
            case SCAN -> KeyHelp.SCAN;
            case COUNT -> KeyHelp.COUNT;
            case DELETE_ALL -> KeyHelp.DELETE_ALL;
            case STATS -> help("STATS", "Returns this node's counters.", "STATS", "* reads 12\nOK");
            case REPAIR ->
                help(
                        "REPAIR STATUS|START",
                        "Compares this node's slots with their replicas, as they are on the"
                                + " disks, and repairs differences.",
                        "REPAIR STATUS",
                        "OK state=idle sweep=3 slots=5461 checked=5461 match=10922 repaired=0"
                                + " not-comparable=0 rows=1200 seconds-since=42"
                                + " read-match=6 read-repaired=0 read-not-comparable=0");
            case BACKUP ->
                help(
                        "BACKUP BEGIN | BACKUP --pos=n [--format=n] READ id | BACKUP SAVED [at-ms] | BACKUP START|RUN [FILE] | BACKUP STATUS | BACKUP FOLLOW target | BACKUP CHANGES|KEEP|UNFOLLOW id",
                        "Takes a consistent snapshot on all nodes, for kv backup. READ then fetches the parts of each node that BEGIN lists, starting at 0, until a reply has last=1."
                                + " SAVED records a completed backup. START has the servers make one, RUN also waits for it, and STATUS shows their schedule."
                                + " FOLLOW is like BEGIN, and each CHANGES then returns later writes as commands for a target such as redis-7.4.",
                        "BACKUP BEGIN",
                        "* NODE n1 10.0.0.1:5001\nOK backup=5f1c epoch=17 at-ms=1760000000000 held-us=900");
            case FOLLOW ->
                help(
                        "FOLLOW [prefix], or FOLLOW --length=n [prefix] and a cursor as block",
                        "Streams all key changes in the cluster, from now or from a cursor, until the connection closes.",
                        "FOLLOW user:",
                        "OK\n! CURSOR len=24\n! CHANGED user:alice v=17.812 len=11");
            case REPLICATE ->
                help(
                        "REPLICATE --pos=n --count=n --length=n, or --slot=n --term=n --version=v key value",
                        "Sends records of the replication stream to a replica.",
                        "REPLICATE --pos=812 --count=0 --length=0",
                        "OK pos=812 durable=810");
            case CONFIRM ->
                help(
                        "CONFIRM --epoch=n --round=n [--mode=lease]",
                        "Asks whether the sender's terms are still valid.",
                        "CONFIRM --epoch=17 --round=4",
                        "OK round=4");
            case TAKE_OVER ->
                help(
                        "TAKE_OVER --epoch=n --length=n",
                        "Asks a replica to promise that it rejects lower terms for a set of slots.",
                        "TAKE_OVER --epoch=17 --length=0",
                        "OK epoch=17");
            case DIGEST ->
                help(
                        "DIGEST [--mode=rows|synced] --length=n",
                        "Asks for digests, to find differences. --mode=rows recomputes them"
                                + " from the disk; --mode=synced waits until everything is on"
                                + " it.",
                        "DIGEST --length=0",
                        "OK len=0");
            case FETCH_SLOT ->
                help(
                        "FETCH_SLOT --slot=n --term=n [--version=v] [--length=n]",
                        "Fetches a chunk of a slot's rows, or of the rows that are newer than a version.",
                        "FETCH_SLOT --slot=4489 --term=17",
                        "OK len=0");
            case SYNC_SLOT ->
                help(
                        "SYNC_SLOT --slot=n --term=n --length=n",
                        "Sends a chunk of a slot's rows to a replica.",
                        "SYNC_SLOT --slot=4489 --term=17 --length=0",
                        "OK");
            case SYNC_GROUP ->
                help(
                        "SYNC_GROUP --mode=fetch|begin|replay|end --term=n --version=v [--length=n]",
                        "Takes one step in the catch-up of a replica of the consistency group.",
                        "SYNC_GROUP --mode=end --term=17 --version=17.812",
                        "OK");
            case FORWARD ->
                help(
                        "FORWARD --length=n",
                        "Forwards client requests to the primary of their keys; the replies come as a push.",
                        "FORWARD --length=230",
                        "OK");
            case GOSSIP ->
                help(
                        "GOSSIP [--node=id] [--epoch=n] [--length=n]",
                        "Exchanges epochs and suspicions with a peer; without a block, shows any client this node's gossip state.",
                        "GOSSIP",
                        "* n2 addr=10.0.0.2:5002 start=8123 inc=0 epoch=17 state=alive age-ms=310\nOK node=n1"
                                + " epoch=17");
        };
    }

    private static VerbHelp help(String syntax, String summary, String example, String reply) {
        return new VerbHelp(syntax, summary, example, reply);
    }
}
