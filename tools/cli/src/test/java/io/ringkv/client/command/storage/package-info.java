@NullMarked
package io.ringkv.client.command.storage;

import org.jspecify.annotations.NullMarked;
