import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes exactly one invoice for each order, in transactions. Bug: it does not rewind the consumer
 * after an abort. Run with --fixed to compare.
 */
final class Accounting {
    private static void rewind(Consumer<String, String> consumer) {
        var committed = consumer.committed(consumer.assignment());
        for (var partition : consumer.assignment()) {
            if (committed.get(partition) == null) {
                consumer.seekToBeginning(List.of(partition));
            } else {
                consumer.seek(partition, committed.get(partition));
            }
        }
    }

    private static void process(Consumer<String, String> consumer,
            Producer<String, String> producer, boolean fixed) {
        producer.initTransactions();
        consumer.subscribe(List.of("orders"));
        while (true) {
            var orders = consumer.poll(Duration.ofSeconds(1));
            if (orders.isEmpty()) {
                continue;
            }
            producer.beginTransaction();
            try {
                for (var order : orders) {
                    producer.send(new ProducerRecord<>("invoices", order.key(), order.value()));
                }
                producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
                producer.commitTransaction();
            } catch (KafkaException error) {
                System.err.println("aborting: " + error);
                producer.abortTransaction(); // Throws if fenced, or if the commit may succeed.
                if (fixed) {
                    rewind(consumer);
                }
            }
        }
    }

    private static Map<String, Object> config(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        config.put("metric.reporters", ""); // Without JMX and telemetry, it starts faster.
        config.put("enable.metrics.push", false);
        return config;
    }

    public static void main(String[] arguments) throws InterruptedException {
        while (true) {
            var producer = new KafkaProducer<>(config(Map.of(
                "transactional.id", "accounting-" + System.getenv("ODRADEK_INSTANCE"),
                "request.timeout.ms", 2000, "delivery.timeout.ms", 4000)),
                new StringSerializer(), new StringSerializer());
            try (var consumer = new KafkaConsumer<>(config(Map.of(
                    "group.id", "accounting", "auto.offset.reset", "earliest",
                    "enable.auto.commit", false, "session.timeout.ms", 10000)),
                    new StringDeserializer(), new StringDeserializer())) {
                process(consumer, producer, List.of(arguments).contains("--fixed"));
            } catch (KafkaException | IllegalStateException error) {
                System.err.println("restarting from the committed offsets: " + error);
            } finally {
                producer.close(Duration.ZERO);
            }
            Thread.sleep(1000);
        }
    }
}
