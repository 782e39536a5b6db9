package odradek;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.locks.LockSupport;

// Schedules a producer's records: evenly, randomly, in bursts, or as soon as send() returns. The
// schedule restarts with each incarnation and each change of rate.
final class Arrivals {
    private static final int BURST_MAX = 99;

    private final Draws draws;
    private final String kind;
    private final long limit;  // Records of all lives.
    private final long until;

    private long events;  // Every `per` ns; 0: as fast as they go.
    private long per;
    private long base;
    private long first;  // Of this schedule.
    private long next;
    private long due;
    private long burst;
    private long taken;
    private boolean stopped;
    private volatile Thread waiting;

    Arrivals(JsonNode order, long next, Draws draws) {
        this.draws = draws;
        this.next = next;
        kind = order.path("arrival").asText("steady");
        limit = order.path("records").asLong(Long.MAX_VALUE);
        until = order.path("until").asLong(Long.MAX_VALUE);
        lay(Math.max(Clock.now(), order.path("from").asLong()), order.path("rate"));
        due = drawn() ? base + gap() : base;
    }

    private boolean drawn() {
        return events > 0 && !kind.equals("steady");
    }

    private void lay(long from, JsonNode rate) {
        events = rate.path("events").asLong();
        per = rate.path("per").asLong();
        base = from;
        first = next;
    }

    // The application has begun anew: what was due meanwhile will not be sent.
    synchronized void beginAnew() {
        base = Clock.now();
        first = next;
        due = drawn() ? base + gap() : base;
    }

    synchronized void setRate(JsonNode rate) {
        lay(Clock.now(), rate);
        if (events > 0 && !drawn())
            base += per / events;
        due = drawn() ? base + gap() : base;
        LockSupport.unpark(waiting);
    }

    private long gap() {
        if (burst > 0) {
            --burst;
            return 0;
        }
        double gap = draws.exponential() * per / events;
        if (!kind.equals("bursty"))
            return (long) gap;
        // As long as its records would have taken one by one.
        burst = draws.below(BURST_MAX);
        return (long) (gap * (burst + 1));
    }

    synchronized void stop() {
        stopped = true;
        LockSupport.unpark(waiting);
    }

    synchronized boolean over() {
        return stopped || next >= limit || due >= until || Clock.now() >= until;
    }

    // Waits for the next record. False: none comes any more, or none until `latest`.
    boolean await(long latest) throws InterruptedException {
        waiting = Thread.currentThread();
        while (!over()) {
            long next = nextDue();
            if (next <= Clock.now())
                return true;
            if (latest <= Clock.now())
                return false;
            Clock.park(Math.min(next, latest));
        }
        return false;
    }

    private synchronized long nextDue() {
        return due;
    }

    // The number of the record that has come.
    synchronized long take() {
        taken = events == 0 ? Clock.now() : due;
        long number = next++;
        long count = next - first;
        if (drawn())
            due += gap();
        else
            due = events == 0 ? base : base + count / events * per + count % events * per / events;
        return number;
    }

    // When it came.
    synchronized long taken() {
        return taken;
    }
}
