import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Executes one sequence with Kafka's Java clients. simulated.py has the same structure. */
final class Interpreter {
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(120);
    private static final Duration POLL = Duration.ofMillis(100);

    private final String servers;
    private final Admin admin;
    private final Runnable crash;
    private final JsonNode sequence;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private final Map<String, KafkaConsumer<String, String>> consumers = new HashMap<>();
    private final Map<String, IsolationLevel> isolation = new HashMap<>();
    private final Map<String, ConsumerGroupMetadata> metadata = new HashMap<>();
    private final Map<String, Future<?>> latestFuture = new HashMap<>();
    private final List<Map<String, Object>> results = new ArrayList<>();

    Interpreter(String servers, Admin admin, Runnable crash, JsonNode sequence) {
        this.servers = servers;
        this.admin = admin;
        this.crash = crash;
        this.sequence = sequence;
    }

    /** Returns one result for each step. */
    List<Map<String, Object>> run() throws Exception {
        for (JsonNode step : sequence.get("steps")) {
            Map<String, Object> result = new TreeMap<>();
            results.add(result);
            try {
                execute(step, step.get("call").asText(), step.path("client").asText());
            } catch (RuntimeException error) {
                put("thrown", nameOf(error));
            }
        }
        for (var result : results) {
            if (result.get("future") instanceof Future<?> future) {
                result.put("future", future.isDone() ? outcomeOf(future) : "pending");
            }
        }
        return results;
    }

    private void execute(JsonNode step, String call, String name) throws Exception {
        switch (call) {
            case "producer" -> producers.put(name, new KafkaProducer<>(
                config(step), new StringSerializer(), new StringSerializer()));
            case "consumer" -> {
                consumers.put(name, new KafkaConsumer<>(
                    config(step), new StringDeserializer(), new StringDeserializer()));
                isolation.put(name, IsolationLevel.valueOf(
                    step.get("config").get("isolation.level").asText().toUpperCase()));
            }
            case "get" -> put("value", outcomeOf(latestFuture.get(name)));
            case "read" -> read(step);
            case "await_markers" -> await(() -> hasSettled(step));
            case "await_recovery" -> await(this::hasRecovered);
            case "crash" -> crash.run();
            case "sleep" -> Thread.sleep(step.get("ms").asLong());
            default -> {
                if (producers.containsKey(name)) {
                    callProducer(step, call, name);
                } else {
                    callConsumer(step, call, name);
                }
            }
        }
    }

    // Applications can no longer construct group metadata without a warning.
    @SuppressWarnings("removal")
    private void callProducer(JsonNode step, String call, String name) {
        var producer = producers.get(name);
        switch (call) {
            case "send" -> keep(name, producer.send(recordOf(step)));
            case "flush" -> producer.flush();
            case "init_transactions" -> producer.initTransactions();
            case "begin_transaction" -> producer.beginTransaction();
            case "commit_transaction" -> producer.commitTransaction();
            case "abort_transaction" -> producer.abortTransaction();
            case "send_offsets_to_transaction" -> producer.sendOffsetsToTransaction(
                offsets(step.has("offsets") ? step.get("offsets")
                    : Driver.JSON.valueToTree(positions(step.get("positions_of").asText()))),
                step.has("group") ? new ConsumerGroupMetadata(step.get("group").asText())
                    : metadata.get(step.get("metadata_of").asText()));
            case "close" -> producer.close();
            default -> throw new AssertionError(call);
        }
    }

    private void callConsumer(JsonNode step, String call, String name) {
        var consumer = consumers.get(name);
        var partitions = partitions(step);
        switch (call) {
            case "subscribe" -> {
                if (step.hasNonNull("listener")) {
                    consumer.subscribe(texts(step.get("topics")),
                        new Listener(name, step.get("listener").asText()));
                } else {
                    consumer.subscribe(texts(step.get("topics")));
                }
            }
            case "unsubscribe" -> consumer.unsubscribe();
            case "assign" -> consumer.assign(partitions);
            case "poll" -> poll(name, Duration.ofMillis(step.get("ms").asLong()));
            case "commit_sync" -> {
                if (step.has("offsets")) {
                    consumer.commitSync(offsets(step.get("offsets")));
                } else {
                    consumer.commitSync();
                }
            }
            case "commit_async" -> keep(name, commitAsync(consumer, step));
            case "seek" -> consumer.seek(
                partition(step.get("partition").asText()), step.get("offset").asLong());
            case "seek_to_beginning" -> consumer.seekToBeginning(partitions);
            case "seek_to_end" -> consumer.seekToEnd(partitions);
            case "pause" -> consumer.pause(partitions);
            case "resume" -> consumer.resume(partitions);
            case "position" ->
                put("value", consumer.position(partition(step.get("partition").asText())));
            case "positions" -> put("value", positions(name));
            case "committed" -> put("value", consumer.committed(partitions).entrySet().stream()
                .filter(one -> one.getValue() != null).collect(Collectors.toMap(
                    one -> one.getKey().toString(), one -> one.getValue().offset())));
            case "assignment" -> put("value", names(consumer.assignment()));
            case "paused" -> put("value", names(consumer.paused()));
            case "group_metadata" -> metadata.put(name, consumer.groupMetadata());
            case "close" -> consumer.close();
            default -> throw new AssertionError(call);
        }
    }

    private static Future<String> commitAsync(KafkaConsumer<?, ?> consumer, JsonNode step) {
        var future = new CompletableFuture<String>();
        OffsetCommitCallback callback =
            (_, error) -> future.complete(error == null ? "ok" : nameOf(error));
        if (step.has("offsets")) {
            consumer.commitAsync(offsets(step.get("offsets")), callback);
        } else {
            consumer.commitAsync(callback);
        }
        return future;
    }

    private final class Listener implements ConsumerRebalanceListener {
        private final String name;
        private final String kind;

        Listener(String name, String kind) {
            this.name = name;
            this.kind = kind;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (note("revoked", partitions) && kind.equals("commit")) {
                try {
                    consumers.get(name).commitSync();
                } catch (RuntimeException error) {
                    append("callbacks " + name, nameOf(error));
                }
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            if (note("assigned", partitions) && kind.equals("rewind")) {
                consumers.get(name).seekToBeginning(partitions);
            } else if (kind.equals("seek")) {
                partitions.forEach(one -> consumers.get(name).seek(one, 1));
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            note("lost", partitions);
        }

        /** The number of calls without partitions depends on timing. */
        private boolean note(String event, Collection<TopicPartition> partitions) {
            if (!partitions.isEmpty()) {
                append("callbacks " + name, List.of(event, names(partitions)));
            }
            return !partitions.isEmpty();
        }
    }

    private int poll(String name, Duration timeout) {
        var records = consumers.get(name).poll(timeout);
        for (ConsumerRecord<String, String> one : records) {
            var headers = Arrays.stream(one.headers().toArray()).map(header -> Arrays.asList(
                header.key(), header.value() == null ? null
                    : new String(header.value(), StandardCharsets.UTF_8)));
            append("records " + name + " " + one.topic() + "-" + one.partition(),
                Arrays.asList(one.offset(), one.key(), one.value(), headers.toList()));
        }
        return records.count();
    }

    private void read(JsonNode step) throws Exception {
        var names = texts(step.get("clients"));
        var partitions = partitions(step);
        var latest = partitions.stream()
            .collect(Collectors.toMap(one -> one, _ -> OffsetSpec.latest()));
        var ends = names.stream().collect(Collectors.toMap(name -> name,
            name -> admin.listOffsets(latest, new ListOffsetsOptions(isolation.get(name)))));
        var deadline = Instant.now().plus(WAIT_LIMIT);
        int count = 0;
        // A second round runs the callbacks that follow a change of the assignment.
        for (int rounds = 0; rounds < 2;) {
            for (String name : names) {
                count += poll(name, POLL);
            }
            if (step.has("limit") && count >= step.get("limit").asInt()) {
                return;
            }
            if (Instant.now().isAfter(deadline)) {
                put("stuck", true);
                return;
            }
            rounds = share(names, partitions) && areAtEnd(ends) ? rounds + 1 : 0;
        }
    }

    private boolean share(List<String> names, Set<TopicPartition> partitions) {
        var members = names.stream().map(consumers::get).toList();
        var owned = members.stream().flatMap(one -> one.assignment().stream()).toList();
        return names(owned).equals(names(partitions))
            && members.stream().noneMatch(one -> one.assignment().isEmpty())
            && (members.size() == 1 || members.stream()
                .map(one -> one.groupMetadata().generationId()).distinct().count() == 1);
    }

    private boolean areAtEnd(Map<String, ListOffsetsResult> ends) throws Exception {
        for (var entry : ends.entrySet()) {
            var consumer = consumers.get(entry.getKey());
            var end = entry.getValue().all();
            for (var one : consumer.assignment()) {
                if (!end.isDone() || consumer.position(one) != end.get().get(one).offset()
                        && !consumer.paused().contains(one)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean hasSettled(JsonNode step) throws Exception {
        String id = step.get("id").asText();
        try {
            var state = admin.describeTransactions(List.of(id)).description(id).get().state();
            return !state.name().startsWith("PREPARE")
                && !(step.get("expired").asBoolean() && state == TransactionState.ONGOING);
        } catch (ExecutionException error) {
            return error.getCause() instanceof TransactionalIdNotFoundException;
        }
    }

    /** The ISRs look complete until the crashed broker is fenced, so the driver is asked too. */
    private boolean hasRecovered() throws Exception {
        var topics = sequence.get("topics").propertyStream().map(Map.Entry::getKey).toList();
        return !Driver.isBrokerDown() && admin.describeTopics(topics).allTopicNames().get().values()
            .stream().flatMap(topic -> topic.partitions().stream())
            .allMatch(one -> one.isr().size() == one.replicas().size());
    }

    private void await(Callable<Boolean> condition) throws Exception {
        var deadline = Instant.now().plus(WAIT_LIMIT);
        while (!condition.call()) {
            if (Instant.now().isAfter(deadline)) {
                put("stuck", true);
                return;
            }
            Thread.sleep(POLL);
        }
    }

    private Map<String, Long> positions(String name) {
        var consumer = consumers.get(name);
        return consumer.assignment().stream()
            .collect(Collectors.toMap(TopicPartition::toString, consumer::position));
    }

    private void put(String key, Object value) {
        results.getLast().put(key, value);
    }

    @SuppressWarnings("unchecked")
    private void append(String key, Object value) {
        ((List<Object>) results.getLast().computeIfAbsent(key, _ -> new ArrayList<>())).add(value);
    }

    private void keep(String name, Future<?> future) {
        latestFuture.put(name, future);
        put("future", future);
    }

    private Map<String, Object> config(JsonNode step) {
        Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", servers,
            "client.id", step.get("client").asText(), "metric.reporters", "",
            "enable.metrics.push", false));
        step.get("config").forEachEntry((key, value) -> config.put(key, value.asText()));
        return config;
    }

    private static ProducerRecord<String, String> recordOf(JsonNode step) {
        var record = new ProducerRecord<>(step.get("topic").asText(),
            step.has("partition") ? step.get("partition").asInt() : null,
            step.path("key").textValue(), step.path("value").textValue());
        for (JsonNode header : step.path("headers")) {
            record.headers().add(header.get(0).asText(), header.get(1).isNull() ? null
                : header.get(1).asText().getBytes(StandardCharsets.UTF_8));
        }
        return record;
    }

    private static Object outcomeOf(Future<?> future) throws InterruptedException {
        try {
            return future.get() instanceof RecordMetadata sent
                ? List.of(sent.partition(), sent.offset()) : future.get();
        } catch (ExecutionException error) {
            return nameOf(error.getCause());
        }
    }

    private static String nameOf(Throwable error) {
        return error.getClass().getSimpleName()
            + (error.getCause() == null ? "" : "/" + error.getCause().getClass().getSimpleName());
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    private static List<String> names(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::toString).sorted().toList();
    }

    private static TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return new TopicPartition(
            name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    private static Set<TopicPartition> partitions(JsonNode step) {
        return texts(step.path("partitions")).stream().map(Interpreter::partition)
            .collect(Collectors.toSet());
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(JsonNode offsets) {
        return offsets.propertyStream().collect(Collectors.toMap(
            one -> partition(one.getKey()), one -> new OffsetAndMetadata(one.getValue().asLong())));
    }
}
