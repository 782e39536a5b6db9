import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/**
 * The test program on Kafka Streams with exactly-once processing. Records reach the driver's topic
 * through a repartition topic and a state store, which changes a value that is processed twice.
 */
final class WithStreams {
    private static KafkaStreams application(Program program, String input) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream(input)
            .groupBy((key, value) -> key)
            .reduce(String::concat)
            .toStream()
            .to(program.topic);
        return new KafkaStreams(builder.build(), new StreamsConfig(Map.of(
            "bootstrap.servers", program.bootstrap,
            "application.id", program.topic + "-application",
            "processing.guarantee", "exactly_once_v2",
            "replication.factor", 3,
            "producer.compression.type", "zstd",
            "repartition.purge.interval.ms", 500,
            "state.dir", "state",
            "statestore.cache.max.bytes", 0,
            "default.key.serde", Serdes.StringSerde.class,
            "default.value.serde", Serdes.StringSerde.class)));
    }

    public static void main(String[] arguments) throws Exception {
        var program = new Program(arguments);
        String input = program.topic + "-input";
        try (var admin = Admin.create(Map.of("bootstrap.servers", program.bootstrap))) {
            admin.createTopics(List.of(new NewTopic(input, 3, (short) 3))).all().get();
        }
        try (var streams = application(program, input);
             var producer = new KafkaProducer<String, String>(program.producerConfig("none"));
             var consumer = new KafkaConsumer<String, String>(program.consumerConfig("classic"))) {
            streams.start();
            consumer.subscribe(List.of(program.topic));
            while (program.next()) {
                switch (program.command()) {
                    case "produce" -> program.send(input, producer::send);
                    case "poll" -> consumer.poll(Duration.ofSeconds(1)).forEach(Program::report);
                    case "commit-offsets" -> consumer.commitSync(program.offsets());
                    default -> throw new IllegalArgumentException(program.command());
                }
                if (!streams.state().isRunningOrRebalancing()) {
                    throw new IllegalStateException("Streams is in state " + streams.state());
                }
            }
        }
    }
}
