/** Requests to all primaries, for the services that span slots. */
@NullMarked
package io.ringkv.node.core.service.rounds;

import org.jspecify.annotations.NullMarked;
