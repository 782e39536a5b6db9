import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Copies orders to invoices at least once, with the Java clients. */
final class JavaRelay {
    private static volatile boolean stopping;

    private static void relay(String servers) throws Exception {
        var producer = new KafkaProducer<>(Map.of("bootstrap.servers", servers),
            new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", servers,
            "group.id", "relay", "auto.offset.reset", "earliest", "session.timeout.ms", 10000),
            new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        while (!stopping) {
            var sends = new ArrayList<Future<?>>();
            for (var order : consumer.poll(Duration.ofSeconds(1))) {
                var invoice = new ProducerRecord<>("invoices", order.key(), order.value());
                sends.add(producer.send(invoice));
            }
            for (var send : sends) {
                send.get();
            }
        }
        // Closing commits the last poll, so it must not happen after a failed send.
        consumer.close();
        producer.close();
    }

    public static void main(String[] arguments) throws Exception {
        var stopped = new CompletableFuture<Void>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping = true;
            stopped.join();
        }));
        try {
            relay(System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        } finally {
            stopped.complete(null);
        }
    }
}
