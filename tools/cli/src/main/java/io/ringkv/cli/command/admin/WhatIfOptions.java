package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/**
 * The weight or the zone that {@code kv rebalance plan} assumes for one node, as if the node had been restarted with
 * it.
 */
final class WhatIfOptions {
    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "With plan: assume that this node restarts with another weight or zone.")
    private String node = "";

    @Option(
            names = "--weight",
            paramLabel = "N",
            description = "The weight to assume, which is the node's share of the data.")
    private @Nullable Integer weight;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The zone to assume, or REGION/ZONE.")
    private @Nullable String zone;

    boolean isGiven() {
        return !node.isEmpty() || weight != null || zone != null;
    }

    void addTo(Request.Builder plan) {
        if (node.isEmpty()) {
            throw CommandException.usage("--weight and --zone need a node; add --node=n2");
        }
        Bounds.node(node);
        if (weight == null && zone == null) {
            throw CommandException.usage(
                    "--node=" + node + " needs a weight or a zone; add --weight=2 or --zone=b");
        }
        plan.option(io.ringkv.protocol.Option.NODE, node);
        if (weight != null) {
            Bounds.number("--weight", weight, 1, 100);
            plan.option(io.ringkv.protocol.Option.WEIGHT, weight);
        }
        if (zone != null) {
            Bounds.text(
                    "--zone",
                    zone,
                    "[A-Za-z0-9._:/=-]{0,128}",
                    "a name of letters, digits and . _ : / = -");
            plan.option(io.ringkv.protocol.Option.ZONE, zone);
        }
    }
}
