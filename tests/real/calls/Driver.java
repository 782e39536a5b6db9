import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs many sequences on one cluster. The first line of stdin has the job, and each line of stdout
 * the results of one sequence. Sequences with a crash share it: when all of them wait for it and
 * the others have ended, this prints "crash", and the caller answers when the broker is dead, and
 * again when it is back.
 */
public final class Driver {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final int AT_ONCE = 12;
    private static volatile boolean isBrokerDown;

    private Driver() {}

    static boolean isBrokerDown() {
        return isBrokerDown;
    }

    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        JsonNode job = JSON.readTree(input.readLine());
        String servers = job.get("servers").asText();
        Admin admin = Admin.create(Map.of("bootstrap.servers", servers,
            "default.api.timeout.ms", 300_000, "reconnect.backoff.max.ms", 200));
        prepare(admin, job);

        var slots = new Semaphore(AT_ONCE);
        var quiet = new CountDownLatch(job.get("sequences").size());
        var killed = new CompletableFuture<Void>();
        List<Thread> threads = new ArrayList<>();
        for (JsonNode sequence : job.get("sequences")) {
            Runnable pause = () -> {
                slots.release();
                quiet.countDown();
            };
            var interpreter = new Interpreter(servers, admin, () -> {
                pause.run();
                killed.join();
            }, sequence);
            slots.acquire();
            threads.add(Thread.ofPlatform().start(() -> {
                try {
                    System.out.println(JSON.writeValueAsString(
                        Map.of("number", sequence.get("number"), "results", interpreter.run())));
                } catch (Exception error) {
                    throw new IllegalStateException("sequence " + sequence.get("number"), error);
                }
                pause.run();
            }));
        }
        quiet.await();
        if (job.get("crash").asBoolean()) {
            Thread.sleep(job.get("quietMs").asLong());
            isBrokerDown = true;
            System.out.println("\"crash\"");
            input.readLine();
            killed.complete(null);
            input.readLine();
            isBrokerDown = false;
        }
        for (Thread thread : threads) {
            thread.join();
        }
        Runtime.getRuntime().halt(0);
    }

    /** Creates the topics, including the internal ones, and waits for their leaders. */
    private static void prepare(Admin admin, JsonNode job) throws Exception {
        while (admin.describeCluster().nodes().get().size() < job.get("brokers").asInt()) {
            Thread.sleep(100);
        }
        Map<String, String> config = new HashMap<>();
        job.get("topicConfig").forEachEntry((key, value) -> config.put(key, value.asText()));
        List<NewTopic> topics = new ArrayList<>();
        Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
        for (JsonNode sequence : job.get("sequences")) {
            sequence.get("topics").forEachEntry((name, assignment) -> {
                Map<Integer, List<Integer>> replicas = new HashMap<>();
                for (JsonNode ids : assignment) {
                    partitions.put(new TopicPartition(name, replicas.size()), OffsetSpec.latest());
                    replicas.put(replicas.size(), ids.valueStream().map(JsonNode::asInt).toList());
                }
                topics.add(new NewTopic(name, replicas).configs(config));
            });
        }
        var group = admin.listConsumerGroupOffsets("first").all();
        var transaction = admin.fenceProducers(List.of("first")).all();
        admin.createTopics(topics).all().get();
        group.get();
        transaction.get();
        admin.listOffsets(partitions).all().get();
    }
}
