import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.support.TransactionTemplate;

/** Credits each payment once. Bug: it retries a transaction whose COMMIT may have succeeded. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class Crediting {
  private final JdbcTemplate db;
  private final TransactionTemplate transaction;
  private final boolean fixed;

  Crediting(JdbcTemplate db, TransactionTemplate transaction, ApplicationArguments arguments) {
    this.db = db;
    this.transaction = transaction;
    this.fixed = arguments.containsOption("fixed");
  }

  @KafkaListener(topics = "payments", groupId = "crediting")
  void onPayment(ConsumerRecord<String, String> record) throws InterruptedException {
    String payment = record.key();
    if (retry(() -> db.queryForList("SELECT 1 FROM processed WHERE payment = ?", payment))
        .isEmpty()) {
      retry(() -> transaction.execute(status -> credit(payment)));
    }
  }

  private int credit(String payment) {
    int added = db.update("INSERT INTO processed VALUES (?) ON CONFLICT DO NOTHING", payment);
    return fixed && added == 0 ? 0 : db.update("INSERT INTO credits VALUES (?, 995)", payment);
  }

  private static <T> T retry(Supplier<T> work) throws InterruptedException {
    while (true) {
      try {
        return work.get();
      } catch (NestedRuntimeException error) {
        System.err.println("retrying after " + error.getMessage());
        Thread.sleep(1000);
      }
    }
  }

  /** Starts the application. */
  public static void main(String[] arguments) {
    SpringApplication application = new SpringApplication(Crediting.class);
    application.setDefaultProperties(
        Map.of(
            "spring.datasource.url", "jdbc:postgresql://${PGHOST}:${PGPORT}/${PGDATABASE}",
            "spring.datasource.username", "${PGUSER}",
            "spring.datasource.hikari.maximum-pool-size", "2",
            "spring.kafka.bootstrap-servers", "${KAFKA_BOOTSTRAP_SERVERS}",
            "spring.kafka.consumer.auto-offset-reset", "earliest",
            "spring.kafka.consumer.properties.session.timeout.ms", "10000",
            "logging.level.root", "error"));
    application.run(arguments);
  }
}
