/** The options with which {@code kv} and the gRPC gateway connect to a cluster, and the errors and exit codes that go with them. */
@NullMarked
package io.ringkv.options;

import org.jspecify.annotations.NullMarked;
