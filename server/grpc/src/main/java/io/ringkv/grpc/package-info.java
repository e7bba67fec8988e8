/** A gRPC gateway: a separate process that serves a cluster's keys, as a client of that cluster. */
@NullMarked
package io.ringkv.grpc;

import org.jspecify.annotations.NullMarked;
