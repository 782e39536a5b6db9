package odradek;

import java.util.concurrent.locks.LockSupport;

// Time since time 0, as the whole run counts it: Linux has System.nanoTime() on CLOCK_MONOTONIC.
final class Clock {
    private static volatile long zero = System.nanoTime();

    private Clock() {}

    static void begin(long ns) {
        zero = ns;
    }

    static long now() {
        return System.nanoTime() - zero;
    }

    // Until then, or until somebody wakes the thread. Thread.sleep() is a millisecond late.
    static void park(long until) throws InterruptedException {
        LockSupport.parkNanos(until - now());
        if (Thread.interrupted())
            throw new InterruptedException();
    }

    static void sleepUntil(long at) throws InterruptedException {
        while (now() < at)
            park(at);
    }
}
