package io.ringkv.cli.bench;

/**
 * The mix of requests in a run.
 *
 * @param readPercent the percentage of reads
 * @param options text protocol options for each request, such as {@code --level=one}; may be empty
 */
public record RequestMix(int readPercent, Values values, String options) {}
