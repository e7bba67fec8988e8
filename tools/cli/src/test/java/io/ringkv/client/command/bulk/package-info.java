@NullMarked
package io.ringkv.client.command.bulk;

import org.jspecify.annotations.NullMarked;
