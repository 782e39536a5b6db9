package odradek;

import com.fasterxml.jackson.databind.node.ObjectNode;

// Application state that survives a crash or a shutdown.
final class DurableState {
    final Draws draws;
    volatile long nextRecord;
    volatile long nextTransaction;
    volatile ObjectNode settings;  // The last that it was told; null: none.

    DurableState(String client) {
        draws = new Draws(client.hashCode());
    }
}
