/** The contract that every metadata log must satisfy, shared by the tests here and in the simulator. */
@NullMarked
package io.ringkv.coordinator.contract;

import org.jspecify.annotations.NullMarked;
