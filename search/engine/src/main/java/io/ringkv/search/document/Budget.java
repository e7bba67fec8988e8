package io.ringkv.search.document;

/** Limits the time and the memory of some work. Both methods throw an unchecked exception if it has to stop. */
public interface Budget {
    Budget UNLIMITED = new Budget() {
        @Override
        public void spend(long steps) {}

        @Override
        public void reserve(long bytes) {}
    };

    /** A step takes about 0.1 microseconds. */
    void spend(long steps);

    /** Accounts for memory that is held until the work ends. */
    void reserve(long bytes);
}
