import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.util.backoff.FixedBackOff;

/** Copies orders to invoices at least once, with Spring Kafka. */
final class SpringRelay {
    public static void main(String[] arguments) {
        String servers = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
        var template = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer()));
        var consumers = new DefaultKafkaConsumerFactory<>(Map.of("bootstrap.servers", servers,
            "group.id", "relay", "auto.offset.reset", "earliest", "session.timeout.ms", 10000),
            new StringDeserializer(), new StringDeserializer());
        MessageListener<String, String> listener =
            order -> template.send("invoices", order.key(), order.value()).join();
        var properties = new ContainerProperties("orders");
        properties.setPollTimeout(1000);
        properties.setMessageListener(listener);
        var container = new KafkaMessageListenerContainer<>(consumers, properties);
        // The default handler skips a record after ten attempts.
        container.setCommonErrorHandler(
            new DefaultErrorHandler(new FixedBackOff(1000, FixedBackOff.UNLIMITED_ATTEMPTS)));
        Runtime.getRuntime().addShutdownHook(new Thread(container::stop));
        container.start();
    }
}
