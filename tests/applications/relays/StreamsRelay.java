import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;

/**
 * Copies orders to invoices exactly once, with Kafka Streams. Each order passes through a RocksDB
 * store of the latest order of each customer.
 */
final class StreamsRelay {
    public static void main(String[] arguments) {
        var builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
            .groupByKey()
            .reduce((previous, latest) -> latest)
            .toStream()
            .to("invoices");
        var streams = new KafkaStreams(builder.build(), new StreamsConfig(Map.ofEntries(
            Map.entry("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS")),
            Map.entry("application.id", "relay"),
            Map.entry("processing.guarantee", "exactly_once_v2"),
            Map.entry("replication.factor", 3),
            Map.entry("session.timeout.ms", 10000),
            Map.entry("poll.ms", 500),
            Map.entry("commit.interval.ms", 1000),
            Map.entry("state.dir", System.getenv("TMPDIR") + "/state"),
            // A cache would merge consecutive orders of a customer.
            Map.entry("statestore.cache.max.bytes", 0),
            Map.entry("default.key.serde", Serdes.StringSerde.class),
            Map.entry("default.value.serde", Serdes.StringSerde.class))));
        streams.setUncaughtExceptionHandler(error ->
            StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
