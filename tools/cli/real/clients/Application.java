package odradek;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InterruptException;

// One incarnation of an application and its Kafka client, running on its own thread.
abstract class Application {
    protected final String name;
    protected final JsonNode order;
    protected final DurableState kept;
    protected volatile boolean stopping;

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean silent;

    protected Application(JsonNode order, DurableState kept) {
        this.order = order;
        this.kept = kept;
        name = order.get("client").asText();
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    void begin() {
        thread.start();
    }

    // Closed in order.
    void stop() {
        stopping = true;
    }

    // Its process is killed: nobody hears of it any more.
    void kill() {
        silent = true;
        stopping = true;
        thread.interrupt();
    }

    // When nothing of it is left.
    CompletableFuture<Void> over() {
        return over;
    }

    protected boolean dead() {
        return silent;
    }

    protected abstract void live() throws InterruptedException;

    // What its client of Kafka has written to its log, before the places are filled in.
    protected abstract void hear(String message, Object[] places);

    // New settings; what they do not speak of stays.
    protected abstract void set(JsonNode settings);

    protected void seek(JsonNode where) {}

    protected void interrupt() {
        thread.interrupt();
    }

    void say(Fact fact) {
        if (!silent)
            Output.say(fact);
    }

    Fact fact(String kind) {
        return Fact.of(kind, Clock.now(), name);
    }

    // Kafka's own keys as the scenario has them, and what makes this client this one.
    protected Map<String, Object> config(String field) {
        var config = new HashMap<String, Object>(Json.texts(order.path(field)));
        config.putAll(Main.connection(order.path("user").asText()));
        config.put("client.id", name);
        config.put("metric.reporters", "");
        return config;
    }

    // Nobody else would know why it is gone. A configuration that Kafka does not take is a mistake of
    // ours or of the scenario, not a thing that happens to clients.
    private void giveUp(RuntimeException error) {
        Throwable cause = error.getCause() != null ? error.getCause() : error;
        say(fact("GaveUp")
                .with("why", Objects.toString(cause.getMessage(), cause.getClass().getSimpleName()))
                .with("neverBegan", error instanceof ConfigException ||
                                        cause instanceof ConfigException));
    }

    private void run() {
        try {
            Clock.sleepUntil(order.path("from").asLong());
            live();
        } catch (InterruptedException | InterruptException ended) {
            // It was killed, or had nothing to finish.
        } catch (RuntimeException error) {
            ClientLog.write("ERROR", name + " stopped with an error", error);
            giveUp(error);
        } finally {
            say(fact("ClientFinished"));
            over.complete(null);
        }
    }
}
