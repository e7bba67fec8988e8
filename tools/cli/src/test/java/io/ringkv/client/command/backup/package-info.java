@NullMarked
package io.ringkv.client.command.backup;

import org.jspecify.annotations.NullMarked;
