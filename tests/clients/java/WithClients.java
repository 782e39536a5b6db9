import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/** The test program on Kafka's Java clients. Extra arguments: group protocol and codec. */
final class WithClients {
    public static void main(String[] arguments) throws Exception {
        var program = new Program(arguments);
        var config = program.producerConfig(arguments[3]);
        config.put("transactional.id", program.topic);
        try (var producer = new KafkaProducer<String, String>(program.producerConfig(arguments[3]));
             var transactional = new KafkaProducer<String, String>(config);
             var consumer =
                 new KafkaConsumer<String, String>(program.consumerConfig(arguments[2]))) {
            transactional.initTransactions();
            consumer.subscribe(List.of(program.topic));
            while (program.next()) {
                switch (program.command()) {
                    case "produce" -> program.send(program.topic, producer::send);
                    case "poll" -> consumer.poll(Duration.ofSeconds(1)).forEach(Program::report);
                    case "commit-offsets" -> consumer.commitSync(program.offsets());
                    case "transact" -> {
                        transactional.beginTransaction();
                        program.send(program.topic, transactional::send);
                    }
                    default -> {
                        transactional.sendOffsetsToTransaction(
                            program.offsets(), consumer.groupMetadata());
                        if (program.command().equals("commit")) {
                            transactional.commitTransaction();
                        } else {
                            transactional.abortTransaction();
                        }
                    }
                }
            }
        }
    }
}
