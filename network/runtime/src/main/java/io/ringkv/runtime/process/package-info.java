/** What all server processes share: options and their validation, logging, startup, failure handling and shutdown. */
@NullMarked
package io.ringkv.runtime.process;

import org.jspecify.annotations.NullMarked;
