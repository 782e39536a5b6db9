import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The clients of real_cluster.py, all with Kafka's default settings. KafkaHost calls main() once
 * for each command, with its name and its parameters as JSON.
 */
public final class Transfers {
    private static final String TOPIC = "orders";
    private static final Map<String, Object> CONFIG = Map.of("bootstrap.servers", "127.0.0.1:9010");
    private static final Admin ADMIN = Admin.create(CONFIG);
    private static final AtomicLong WRITTEN = new AtomicLong();
    private static final AtomicLong FAILED = new AtomicLong();
    private static final AtomicLong READ = new AtomicLong();
    private static final AtomicLong SLOWEST_NS = new AtomicLong();
    private static final AtomicLong LATEST_DUE_NS = new AtomicLong();
    private static final List<TopicPartition> PARTITIONS = new ArrayList<>();

    private Transfers() {}

    public static void main(String[] arguments) throws Exception {
        var json = new ObjectMapper();
        JsonNode with = json.readTree(arguments[1]);
        switch (arguments[0]) {
            case "create" -> create(with);
            case "store" -> store(with.get("records").asInt(), with.get("size").asInt());
            case "write" -> write(with.get("intervalNs").asLong(), with.get("size").asInt(),
                with.get("transactionRecords").asInt());
            case "read" -> new Thread(Transfers::read).start();
            case "config" -> configure(with);
            case "reassign" -> reassign(with.get("partitions"));
            case "state" -> System.out.print(json.writeValueAsString(state()));
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static List<Integer> brokers(JsonNode list) {
        List<Integer> ids = new ArrayList<>();
        list.forEach(id -> ids.add(id.asInt()));
        return ids;
    }

    private static void create(JsonNode topic) throws Exception {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        topic.get("assignment").properties().forEach(
            one -> assignment.put(Integer.valueOf(one.getKey()), brokers(one.getValue())));
        Map<String, String> config = new HashMap<>();
        topic.path("config").properties().forEach(
            one -> config.put(one.getKey(), one.getValue().asText()));
        ADMIN.createTopics(List.of(new NewTopic(TOPIC, assignment).configs(config))).all().get();
        assignment.keySet().forEach(number -> PARTITIONS.add(new TopicPartition(TOPIC, number)));
    }

    private static byte[] randomBytes(int size) {
        byte[] value = new byte[size];
        new Random(1).nextBytes(value);
        return value;
    }

    private static KafkaProducer<byte[], byte[]> producer(boolean transactional) {
        Map<String, Object> config = new HashMap<>(CONFIG);
        if (transactional) {
            config.put("transactional.id", "shop");
        }
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static void count(Exception error) {
        (error == null ? WRITTEN : FAILED).incrementAndGet();
    }

    /** Writes that many records to each partition, as fast as possible. */
    private static void store(int records, int size) {
        byte[] value = randomBytes(size);
        try (var producer = producer(false)) {
            for (int i = 0; i < records * PARTITIONS.size(); i++) {
                producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS.size(), null, value),
                    (metadata, error) -> count(error));
            }
        }
    }

    /** A write's delay counts from its due time, because a commit blocks the later writes. */
    private static void write(long intervalNs, int size, int transactionRecords) {
        byte[] value = randomBytes(size);
        boolean transactional = transactionRecords > 0;
        var producer = producer(transactional);
        if (transactional) {
            producer.initTransactions();
        }
        long start = System.nanoTime();
        var sent = new AtomicLong();
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> {
            long number = sent.getAndIncrement();
            if (transactional && number % transactionRecords == 0) {
                if (number > 0) {
                    producer.commitTransaction();
                }
                producer.beginTransaction();
            }
            long due = start + number * intervalNs;
            producer.send(new ProducerRecord<>(TOPIC, value), (metadata, error) -> {
                count(error);
                LATEST_DUE_NS.set(due);
                SLOWEST_NS.accumulateAndGet(System.nanoTime() - due, Math::max);
            });
        }, 0, intervalNs, TimeUnit.NANOSECONDS);
    }

    private static void read() {
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaConsumer<>(CONFIG, bytes, bytes)) {
            consumer.assign(PARTITIONS);
            consumer.seekToBeginning(PARTITIONS);
            while (true) {
                READ.addAndGet(consumer.poll(Duration.ofSeconds(1)).count());
            }
        }
    }

    private static void configure(JsonNode with) throws Exception {
        var resource = with.has("topic") ? new ConfigResource(ConfigResource.Type.TOPIC, TOPIC)
            : new ConfigResource(ConfigResource.Type.BROKER, with.get("broker").asText());
        List<AlterConfigOp> changes = with.get("set").properties().stream()
            .map(one -> new ConfigEntry(one.getKey(), one.getValue().asText()))
            .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET)).toList();
        ADMIN.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
    }

    private static void reassign(JsonNode partitions) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
        partitions.forEach(one -> plan.put(new TopicPartition(TOPIC, one.get("partition").asInt()),
            Optional.of(new NewPartitionReassignment(brokers(one.get("replicas"))))));
        ADMIN.alterPartitionReassignments(plan).all().get();
    }

    private static Map<String, Number> state() throws Exception {
        int missing = PARTITIONS.isEmpty() ? 0
            : ADMIN.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC).partitions()
                .stream().mapToInt(one -> one.replicas().size() - one.isr().size()).sum();
        return Map.of("brokers", ADMIN.describeCluster().nodes().get().size(),
            "moving", ADMIN.listPartitionReassignments().reassignments().get().size(),
            "outOfSync", missing, "written", WRITTEN.get(), "failed", FAILED.get(),
            "read", READ.get(), "slowestNs", SLOWEST_NS.get(),
            "behindNs", System.nanoTime() - LATEST_DUE_NS.get());
    }
}
