/**
 * Tests real processes under real faults: clients work while processes are killed or paused, networks are partitioned
 * and lose packets, disks fail, clocks go wrong and other clients misbehave. The history is then checked for
 * linearizability, and the replicas are compared. {@code FaultTestBase} is the base class, {@code Network} and {@code
 * IsolatedMachines} provide the machines, and {@code RecordedLoad} the clients.
 */
package io.ringkv.integration.faults;
