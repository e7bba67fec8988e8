package io.ringkv.protocol.resp;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.access.Login;
import io.ringkv.protocol.value.WholeNumber;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** One command of a client: its arguments, and the ways to answer it. */
final class Call {
    private final List<byte[]> arguments;
    private final RespCodec codec;

    /** @param arguments the command's name first */
    Call(List<byte[]> arguments, RespCodec codec) {
        this.arguments = arguments;
        this.codec = codec;
    }

    RespClient client() {
        return codec.client();
    }

    Login login() {
        return codec.login();
    }

    Transaction transaction() {
        return codec.transaction();
    }

    /** Whether the command is part of a transaction that is about to be carried out. */
    boolean gathers() {
        return codec.gathers();
    }

    /** Returns the requests and the answers of queued commands. */
    List<Execution.Part> partsOf(List<Call> calls) {
        return codec.partsOf(calls);
    }

    /** Whether the client uses this node as one of a Redis Cluster. */
    boolean ofClusterNode() {
        return codec.ofClusterNode();
    }

    /** Returns the number of arguments, the name included. */
    int count() {
        return arguments.size();
    }

    /** Returns the bytes of all arguments, with what keeping them takes. */
    long size() {
        long size = 0;
        for (byte[] argument : arguments) {
            size += 64 + argument.length;
        }
        return size;
    }

    byte[] bytes(int i) {
        return arguments.get(i);
    }

    String text(int i) {
        return new String(arguments.get(i), StandardCharsets.UTF_8);
    }

    /** Returns an argument that is an option or a subcommand, in lower case. */
    String word(int i) {
        return text(i).toLowerCase(Locale.ROOT);
    }

    long number(int i) throws RespException {
        byte[] text = arguments.get(i);
        if (!WholeNumber.isNumber(text)) {
            throw RespException.notANumber();
        }
        return WholeNumber.parse(text);
    }

    /** Answers from the reply to one request. */
    void ask(Request.Builder request, Answer answer) throws RespException {
        codec.ask(request.build(), answer);
    }

    void ask(Request request, Answer answer) throws RespException {
        codec.ask(request, answer);
    }

    /** Answers from the replies to several requests. */
    void ask(List<Request> requests, Answer answer) throws RespException {
        codec.ask(requests, answer);
    }

    /** Whether the command may keep so many more bytes of replies until it is answered. */
    boolean mayKeep(long bytes) {
        return codec.mayKeep(bytes);
    }

    /** Sends more requests for the answer that is due. */
    void askMore(List<Request> requests) {
        codec.askMore(requests);
    }

    /** Answers without a request, after the answers to the commands before it. */
    void answer(Consumer<RespWriter> writing) {
        codec.answer(Answers.immediate(writing), false);
    }

    void ok() {
        codec.answer(Answers.OK, false);
    }
}
