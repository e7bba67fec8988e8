package io.ringkv.transport;

import io.netty.util.internal.PlatformDependent;

/** Netty's events for the JDK's flight recorder, whose registration takes a tenth of a server's start. */
public final class FlightRecorderEvents {
    /** Shading renames this property with Netty, so an application's own Netty does not read it. */
    private static final String PROPERTY = "io.netty.jfr.enabled";

    private FlightRecorderEvents() {}

    /** Turns the events off. Returns false if Netty was in use before, because it reads the setting only once. */
    public static boolean disable() {
        System.setProperty(PROPERTY, "false");
        try {
            return !PlatformDependent.isJfrEnabled();
        } finally {
            System.clearProperty(PROPERTY);
        }
    }
}
