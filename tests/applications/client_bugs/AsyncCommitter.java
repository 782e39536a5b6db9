import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads an assigned partition with commitAsync, and fails if no commit succeeds for 20 s. */
final class AsyncCommitter {
    private static Instant lastCommit;

    public static void main(String[] arguments) {
        var consumer = new KafkaConsumer<>(Map.of(
            "bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
            "group.id", "reader", "auto.offset.reset", "earliest", "enable.auto.commit", false),
            new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition("orders", 0)));
        lastCommit = Instant.now();
        while (Instant.now().isBefore(lastCommit.plusSeconds(20))) {
            for (var order : consumer.poll(Duration.ofSeconds(1))) {
                System.out.println("read " + order.value().replaceAll("\\D", ""));
            }
            consumer.commitAsync((offsets, error) -> {
                if (error == null) {
                    lastCommit = Instant.now();
                }
            });
        }
        throw new IllegalStateException("no commit has succeeded for 20 s");
    }
}
