import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AcknowledgingConsumerAwareMessageListener;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.TransactionStatus;

/** The test program on Spring Kafka: admin, templates, transaction manager and a listener. */
final class WithSpring implements AcknowledgingConsumerAwareMessageListener<String, String> {
    private record Delivery(ConsumerRecord<String, String> record, Acknowledgment acknowledgment) {}

    private final BlockingQueue<Delivery> deliveries = new LinkedBlockingQueue<>();
    private final Map<Integer, Acknowledgment> positions = new HashMap<>();
    private volatile ConsumerGroupMetadata group;

    @Override
    public void onMessage(ConsumerRecord<String, String> record, Acknowledgment acknowledgment,
            Consumer<?, ?> consumer) {
        group = consumer.groupMetadata();
        deliveries.add(new Delivery(record, acknowledgment));
    }

    private void poll() throws InterruptedException {
        Delivery delivery = deliveries.poll(1, TimeUnit.SECONDS);
        if (delivery != null) {
            Program.report(delivery.record());
            positions.put(delivery.record().partition(), delivery.acknowledgment());
        }
    }

    private void run(Program program) throws Exception {
        var config = program.producerConfig("gzip");
        var plain = new KafkaTemplate<String, String>(new DefaultKafkaProducerFactory<>(config));
        var factory = new DefaultKafkaProducerFactory<String, String>(config);
        factory.setTransactionIdPrefix(program.topic);
        var transactional = new KafkaTemplate<>(factory);
        var manager = new KafkaTransactionManager<>(factory);
        TransactionStatus transaction = null;
        while (program.next()) {
            switch (program.command()) {
                case "produce" -> program.send(program.topic, plain::send);
                case "poll" -> poll();
                case "commit-offsets" -> positions.values().forEach(Acknowledgment::acknowledge);
                case "transact" -> {
                    transaction = manager.getTransaction(null);
                    program.send(program.topic, transactional::send);
                }
                default -> {
                    transactional.sendOffsetsToTransaction(program.offsets(), group);
                    if (program.command().equals("commit")) {
                        manager.commit(transaction);
                    } else {
                        manager.rollback(transaction);
                    }
                }
            }
        }
        factory.reset();
        plain.getProducerFactory().reset();
    }

    public static void main(String[] arguments) throws Exception {
        var program = new Program(arguments);
        new KafkaAdmin(Map.of("bootstrap.servers", program.bootstrap)).createOrModifyTopics(
            TopicBuilder.name(program.topic + "-declared").replicas(3).compact().build());
        var listener = new WithSpring();
        var properties = new ContainerProperties(program.topic);
        properties.setAckMode(ContainerProperties.AckMode.MANUAL);
        properties.setPollTimeout(200);
        properties.setMessageListener(listener);
        var container = new KafkaMessageListenerContainer<String, String>(
            new DefaultKafkaConsumerFactory<>(program.consumerConfig("classic")), properties);
        container.start();
        listener.run(program);
        container.stop();
    }
}
