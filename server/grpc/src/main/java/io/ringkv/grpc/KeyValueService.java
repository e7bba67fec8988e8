package io.ringkv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;

import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.WriteOptions;
import io.ringkv.grpc.v1.DeleteRequest;
import io.ringkv.grpc.v1.DeleteResponse;
import io.ringkv.grpc.v1.Entry;
import io.ringkv.grpc.v1.GetRequest;
import io.ringkv.grpc.v1.GetResponse;
import io.ringkv.grpc.v1.Level;
import io.ringkv.grpc.v1.PutRequest;
import io.ringkv.grpc.v1.PutResponse;
import io.ringkv.grpc.v1.RangeRequest;
import io.ringkv.grpc.v1.Ringkv;
import io.ringkv.grpc.v1.Value;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Implements {@code ringkv.v1.KeyValue}. No method blocks, so all run on the I/O threads. */
final class KeyValueService implements BindableService {
    private static final ServiceDescriptor SCHEMA =
            Ringkv.getDescriptor().findServiceByName("KeyValue");

    private final CallerClients clients;

    KeyValueService(CallerClients clients) {
        this.clients = clients;
    }

    @Override
    public ServerServiceDefinition bindService() {
        MethodDescriptor<GetRequest, GetResponse> get =
                method("Get", GetRequest.getDefaultInstance(), GetResponse.getDefaultInstance());
        MethodDescriptor<PutRequest, PutResponse> put =
                method("Put", PutRequest.getDefaultInstance(), PutResponse.getDefaultInstance());
        MethodDescriptor<DeleteRequest, DeleteResponse> delete = method(
                "Delete", DeleteRequest.getDefaultInstance(), DeleteResponse.getDefaultInstance());
        MethodDescriptor<RangeRequest, Entry> range =
                method("Range", RangeRequest.getDefaultInstance(), Entry.getDefaultInstance());
        return ServerServiceDefinition.builder(
                        io.grpc.ServiceDescriptor.newBuilder(SCHEMA.getFullName())
                                .setSchemaDescriptor(new Schema())
                                .addMethod(get)
                                .addMethod(put)
                                .addMethod(delete)
                                .addMethod(range)
                                .build())
                .addMethod(get, ServerCalls.asyncUnaryCall(this::get))
                .addMethod(put, ServerCalls.asyncUnaryCall(this::put))
                .addMethod(delete, ServerCalls.asyncUnaryCall(this::delete))
                .addMethod(range, ServerCalls.asyncServerStreamingCall(this::range))
                .build();
    }

    private static <Q extends Message, R extends Message> MethodDescriptor<Q, R> method(
            String name, Q request, R response) {
        boolean isStream = SCHEMA.findMethodByName(name).isServerStreaming();
        return MethodDescriptor.<Q, R>newBuilder()
                .setType(isStream ? MethodType.SERVER_STREAMING : MethodType.UNARY)
                .setFullMethodName(
                        MethodDescriptor.generateFullMethodName(SCHEMA.getFullName(), name))
                .setRequestMarshaller(ProtoUtils.marshaller(request))
                .setResponseMarshaller(ProtoUtils.marshaller(response))
                .build();
    }

    private void get(GetRequest request, StreamObserver<GetResponse> caller) {
        respond(
                caller,
                client -> client.database(request.getDatabase())
                        .get(
                                request.getKey().toByteArray(),
                                new ReadOptions(level(request.getLevel()), timeLeft())),
                found -> {
                    GetResponse.Builder response = GetResponse.newBuilder();
                    found.ifPresent(value -> response.setValue(value(value)));
                    return response.build();
                });
    }

    private void put(PutRequest request, StreamObserver<PutResponse> caller) {
        respond(
                caller,
                client -> client.database(request.getDatabase())
                        .put(
                                request.getKey().toByteArray(),
                                request.getData().toByteArray(),
                                options(request)),
                written -> PutResponse.newBuilder()
                        .setVersion(written.version().toString())
                        .build());
    }

    private void delete(DeleteRequest request, StreamObserver<DeleteResponse> caller) {
        respond(
                caller,
                client -> client.database(request.getDatabase())
                        .delete(request.getKey().toByteArray(), options(request)),
                deleted -> DeleteResponse.newBuilder().setDeleted(deleted).build());
    }

    private static ScanOptions ofType(ScanOptions options, String name) {
        ValueType type = ValueType.named(name);
        if (type != null) {
            return options.ofType(type);
        }
        if (!name.isEmpty() && !name.equals(OptionKind.ANY_TYPE)) {
            throw new IllegalArgumentException("type " + OptionKind.TYPE.expectation());
        }
        return name.isEmpty() ? options : options.ofAnyType();
    }

    private void range(RangeRequest request, StreamObserver<Entry> caller) {
        try {
            ScanOptions options = ScanOptions.ofPrefix(request.getPrefix());
            options = request.getBackwards() ? options.reversed() : options;
            options = request.getKeysOnly() ? options : options.withValues();
            options = ofType(options, request.getType());
            RangeStream.begin(
                    clients.logIn(timeLeft())
                            .thenApply(client -> client.database(request.getDatabase())),
                    (ServerCallStreamObserver<Entry>) caller,
                    options,
                    request.getLimit());
        } catch (IllegalArgumentException e) {
            caller.onError(GrpcStatuses.status(e));
        }
    }

    private static WriteOptions options(DeleteRequest request) {
        WriteOptions options = options(request.getLevel());
        return request.hasIfVersion()
                ? options.ifVersion(version(request.getIfVersion()))
                : options;
    }

    private static WriteOptions options(Level level) {
        return WriteOptions.DEFAULT.withLevel(level(level)).withTimeout(timeLeft());
    }

    private static WriteOptions options(PutRequest request) {
        WriteOptions options = options(request.getLevel());
        if (request.hasTtlMs()) {
            options = options.timeToLive(Duration.ofMillis(request.getTtlMs()));
        } else if (request.getKeepTtl()) {
            options = options.keepTimeToLive();
        }
        if (request.getIfAbsent()) {
            return options.ifAbsent();
        }
        if (request.getIfPresent()) {
            return options.ifPresent();
        }
        return request.hasIfVersion()
                ? options.ifVersion(version(request.getIfVersion()))
                : options;
    }

    private static Version version(String text) {
        Version version = Version.parse(text);
        if (version == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a version; use one that Get or Put returned");
        }
        return version;
    }

    private static io.ringkv.client.Level level(Level level) {
        return switch (level) {
            case QUORUM -> io.ringkv.client.Level.QUORUM;
            case ONE -> io.ringkv.client.Level.ONE;
            case ALL -> io.ringkv.client.Level.ALL;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("the level is none of QUORUM, ONE and ALL");
        };
    }

    /** Returns the time left until the current call's deadline. */
    private static Duration timeLeft() {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null
                ? RingKvClient.DEFAULT_TIMEOUT
                : Duration.ofMillis(Math.max(1, deadline.timeRemaining(TimeUnit.MILLISECONDS)));
    }

    private static Value value(io.ringkv.client.Value value) {
        Value.Builder message = Value.newBuilder()
                .setData(ByteString.copyFrom(value.bytes()))
                .setVersion(value.version().toString());
        value.timeToLive().ifPresent(time -> message.setTtlMs(time.toMillis()));
        return message.build();
    }

    /** Sends the response for a result, or the error status for its failure. */
    private <T, R> void respond(
            StreamObserver<R> caller,
            Function<RingKvClient, CompletableFuture<T>> work,
            Function<T, R> response) {
        // Without a handler, responding to a cancelled call would throw.
        ((ServerCallStreamObserver<R>) caller).setOnCancelHandler(() -> {});
        // The work needs the call's context for its deadline.
        CompletableFuture<T> unused = clients.logIn(timeLeft())
                .thenComposeAsync(work, Context.current().fixedContextExecutor(Runnable::run))
                .whenComplete((result, failure) -> {
                    if (failure == null) {
                        caller.onNext(response.apply(result));
                        caller.onCompleted();
                    } else {
                        caller.onError(GrpcStatuses.status(failure));
                    }
                });
    }

    /** Supplies the schema for server reflection. */
    private static final class Schema implements ProtoServiceDescriptorSupplier {
        @Override
        public FileDescriptor getFileDescriptor() {
            return SCHEMA.getFile();
        }

        @Override
        public ServiceDescriptor getServiceDescriptor() {
            return SCHEMA;
        }
    }
}
