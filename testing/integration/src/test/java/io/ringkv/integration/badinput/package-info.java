/**
 * Tests how every command and server reports a bad command line. The commands run in the test's JVM, and start no
 * server.
 */
package io.ringkv.integration.badinput;
