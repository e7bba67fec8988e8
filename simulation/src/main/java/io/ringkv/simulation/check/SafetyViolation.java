package io.ringkv.simulation.check;

/**
 * Thrown by a check that has seen the cluster break a guarantee, such as a lost write or a torn backup. A hunt counts
 * these, and not the failures of a run that merely made no progress.
 */
public final class SafetyViolation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SafetyViolation(String message) {
        super(message);
    }
}
