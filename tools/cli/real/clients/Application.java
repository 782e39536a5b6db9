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
    // Also set in the background threads of its Kafka clients.
    static final InheritableThreadLocal<Application> CURRENT = new InheritableThreadLocal<>();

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

    // Requests a clean shutdown.
    void stop() {
        stopping = true;
    }

    // Emulates a crash: the application reports nothing further.
    void kill() {
        silent = true;
        stopping = true;
        thread.interrupt();
    }

    // Completes when the application has terminated.
    CompletableFuture<Void> over() {
        return over;
    }

    protected boolean dead() {
        return silent;
    }

    protected abstract void live() throws InterruptedException;

    // Receives a log message of its Kafka client, as a format string and its arguments.
    protected abstract void hear(String message, Object[] places);

    // Applies new settings. Omitted settings are unchanged.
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

    // The scenario's Kafka configuration, plus this client's connection settings and id.
    protected Map<String, Object> config(String field) {
        var config = new HashMap<String, Object>(Json.texts(order.path(field)));
        config.putAll(Main.connection(order.path("user").asText()));
        config.put("client.id", name);
        config.put("metric.reporters", "");
        return config;
    }

    // Reports a fatal error. A rejected configuration is flagged, because it is a mistake in the
    // scenario or in Odradek, not a runtime failure.
    private void giveUp(RuntimeException error) {
        Throwable cause = error.getCause() != null ? error.getCause() : error;
        say(fact("GaveUp")
                .with("why", Objects.toString(cause.getMessage(), cause.getClass().getSimpleName()))
                .with("neverBegan", error instanceof ConfigException ||
                                        cause instanceof ConfigException));
    }

    private void run() {
        CURRENT.set(this);
        try {
            Clock.sleepUntil(order.path("from").asLong());
            live();
        } catch (InterruptedException | InterruptException ended) {
            // The application was killed, or stopped with no work to finish.
        } catch (RuntimeException error) {
            ClientLog.write("ERROR", name + " stopped with an error", error);
            giveUp(error);
        } finally {
            say(fact("ClientFinished"));
            over.complete(null);
        }
    }
}
