import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The program's side of the protocol in ../README.md, and the clients' settings. */
final class Program {
    final String bootstrap;
    final String topic;
    private final Scanner input = new Scanner(System.in, UTF_8);
    private String[] words;

    Program(String[] arguments) {
        bootstrap = arguments[0];
        topic = arguments[1];
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
    }

    private Map<String, Object> withConnection(Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        String mechanism = System.getenv("SASL_MECHANISM");
        if (mechanism != null) {
            config.putAll(Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", mechanism,
                "sasl.jaas.config", String.format(
                    "org.apache.kafka.common.security.%s required username='%s' password='%s';",
                    mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
                    System.getenv("SASL_USER"), System.getenv("SASL_PASSWORD")),
                "ssl.truststore.location", System.getenv("TLS_TRUST_STORE"),
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", System.getenv("TLS_CLIENT")));
        }
        return config;
    }

    Map<String, Object> producerConfig(String codec) {
        return withConnection(Map.of(
            "compression.type", codec,
            "key.serializer", StringSerializer.class,
            "value.serializer", StringSerializer.class));
    }

    Map<String, Object> consumerConfig(String protocol) {
        return withConnection(Map.of(
            "group.id", topic,
            "group.protocol", protocol,
            "auto.offset.reset", "earliest",
            "enable.auto.commit", false,
            "isolation.level", "read_committed",
            "key.deserializer", StringDeserializer.class,
            "value.deserializer", StringDeserializer.class));
    }

    /** Acknowledges the current command and reads the next one. */
    boolean next() {
        if (words != null) {
            System.out.println("done");
        }
        words = input.hasNextLine() ? input.nextLine().split("[ :]") : null;
        return words != null;
    }

    String command() {
        return words[0];
    }

    /** Sends the command's records and waits for their acknowledgements. */
    void send(String destination, Function<ProducerRecord<String, String>, Future<?>> sender)
            throws Exception {
        List<Future<?>> results = new ArrayList<>();
        for (int i = 2; i < words.length; i += 2) {
            var record = new ProducerRecord<>(destination, words[i], words[i + 1]);
            record.headers().add("origin", words[1].getBytes(UTF_8));
            results.add(sender.apply(record));
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    Map<TopicPartition, OffsetAndMetadata> offsets() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int i = 1; i < words.length; i += 2) {
            offsets.put(new TopicPartition(topic, Integer.parseInt(words[i])),
                new OffsetAndMetadata(Long.parseLong(words[i + 1])));
        }
        return offsets;
    }

    static void report(ConsumerRecord<String, String> record) {
        System.out.println(record.partition() + " " + record.offset() + " " + record.key() + " "
            + record.value() + " "
            + new String(record.headers().lastHeader("origin").value(), UTF_8));
    }
}
