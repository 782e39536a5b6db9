import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Uses KafkaShareConsumer and the share group calls of Admin, for share_groups.py. */
public final class WithShareGroups {
    private final Map<String, Object> config;
    private final String name;

    private WithShareGroups(String bootstrap, String name) {
        this.config = Map.of("bootstrap.servers", bootstrap);
        this.name = name;
    }

    private static void expect(Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new AssertionError("expected " + expected + ", but got " + actual);
        }
    }

    private void produce(String... values) throws Exception {
        var serializer = new StringSerializer();
        try (var producer = new KafkaProducer<>(config, serializer, serializer)) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(name, value)).get();
            }
        }
    }

    private KafkaShareConsumer<String, String> subscribe(String mode) {
        var settings = new HashMap<>(config);
        settings.putAll(Map.of("group.id", name, "share.acknowledgement.mode", mode));
        var deserializer = new StringDeserializer();
        var consumer = new KafkaShareConsumer<>(settings, deserializer, deserializer);
        consumer.subscribe(List.of(name));
        return consumer;
    }

    /** Returns each offset's last delivery count. A value names its record's acknowledgement. */
    private static String receive(
            KafkaShareConsumer<String, String> consumer, int deliveries, boolean explicit) {
        var counts = new TreeMap<Long, Short>();
        int received = 0;
        while (received < deliveries) {
            for (var record : consumer.poll(Duration.ofMillis(200))) {
                received++;
                counts.put(record.offset(), record.deliveryCount().orElseThrow());
                if (explicit) {
                    consumer.acknowledge(record, AcknowledgeType.valueOf(record.value()));
                }
            }
            consumer.commitSync().values().forEach(error -> expect(null, error.orElse(null)));
        }
        return counts.toString();
    }

    private void run(Admin admin) throws Exception {
        var partition = new TopicPartition(name, 0);
        var earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name),
                List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET)))).all().get();
        produce("ACCEPT", "RELEASE", "REJECT");
        try (var consumer = subscribe("explicit")) {
            expect("{0=1, 1=5, 2=1}", receive(consumer, 7, true));
            var group = admin.describeShareGroups(List.of(name)).all().get().get(name);
            expect(Set.of(partition),
                    group.members().iterator().next().assignment().topicPartitions());
            var offsets = admin.listShareGroupOffsets(
                    Map.of(name, new ListShareGroupOffsetsSpec())).all().get().get(name);
            expect(0L, offsets.get(partition).lag().orElseThrow());
            System.out.println("ready for a crash");
            expect((int) '\n', System.in.read());
            produce("ACCEPT");
            expect("{3=1}", receive(consumer, 1, true));
        }
        while (!admin.describeShareGroups(List.of(name)).all().get().get(name).members()
                .isEmpty()) {
            Thread.sleep(100);
        }
        admin.alterShareGroupOffsets(name, Map.of(partition, 2L)).all().get();
        try (var consumer = subscribe("implicit")) {
            expect("{2=1, 3=1}", receive(consumer, 2, false));
        }
        expect(true, isListed(admin));
        admin.deleteShareGroupOffsets(name, Set.of(name)).all().get();
        admin.deleteShareGroups(List.of(name)).all().get();
        expect(false, isListed(admin));
    }

    private boolean isListed(Admin admin) throws Exception {
        return admin.listGroups(ListGroupsOptions.forShareGroups()).valid().get().stream()
                .anyMatch(group -> group.groupId().equals(name));
    }

    public static void main(String[] args) throws Exception {
        var test = new WithShareGroups(args[0], args[1]);
        try (var admin = Admin.create(test.config)) {
            test.run(admin);
        }
    }
}
