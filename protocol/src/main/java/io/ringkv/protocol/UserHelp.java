package io.ringkv.protocol;

/** Help texts for the verbs that manage users. {@link VerbHelp} maps each verb to its text. */
final class UserHelp {
    static final VerbHelp AUTH = new VerbHelp(
            "AUTH [--remote] [user] password",
            "Logs in on this connection; without a name, as the user default. After --remote, the connection is treated as if it came from another machine.",
            "AUTH alice s3cret",
            "OK user=alice");

    static final VerbHelp LIST_USERS = new VerbHelp(
            "LIST_USERS [user]",
            "Lists the users with their rules.",
            "LIST_USERS alice",
            "* USER alice : on #stored:5d41402abc4b2a76 ~app:* resetchannels -@all +get\nOK users=4");

    static final VerbHelp SET_USER = new VerbHelp(
            "SET_USER user [rule ...]",
            "Creates or changes a user by the rules of Redis' ACL, from left to right.",
            "SET_USER alice on >s3cret ~app:* +@read +@write",
            "OK users=4");

    static final VerbHelp DELETE_USER = new VerbHelp(
            "DELETE_USER user ...",
            "Deletes users and closes their connections.",
            "DELETE_USER alice",
            "OK deleted=1 users=5");

    static final VerbHelp GET_USERS = new VerbHelp(
            "GET_USERS",
            "Between servers: returns the users with their password hashes.",
            "GET_USERS",
            "OK users=5 len=90\n...");

    static final VerbHelp RUN_AS = new VerbHelp(
            "RUN_AS --pos=users-version --length=n user address",
            "Runs lines with the permissions of a user whom another server's console has authenticated.",
            "RUN_AS --pos=3 --length=4 alice 10.0.0.9\nPING",
            "OK len=6\nPONG\r\n");

    private UserHelp() {}
}
