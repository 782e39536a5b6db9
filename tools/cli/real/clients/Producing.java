package odradek;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import odradek.PendingBatches.Progress;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.FutureRecordMetadata;
import org.apache.kafka.clients.producer.internals.ProduceRequestResult;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArraySerializer;

// Wraps a KafkaProducer and reports its records and transactions.
final class Producing implements AutoCloseable {
    // Only this private field reveals a record's partition before the send completes.
    private static final Field RESULT = result();

    final KafkaProducer<byte[], byte[]> kafka;

    private final Application life;
    private final String transactionalId;
    private final int acks;
    private final Metric underWay;
    // When an attempt last ended without proof that it left nothing in the log.
    private final Map<TopicPartition, Long> doubts = new ConcurrentHashMap<>();
    private final AtomicLong failures = new AtomicLong();
    private volatile long producerId = -1;
    private volatile long producerEpoch = -1;
    private boolean committing;  // A commit request may have been sent.
    private boolean fenced;
    private ProduceRequestResult failingBatch;  // Its records fail one after the other.
    private Progress progress = Progress.UNKNOWN;

    Producing(Application life, Map<String, Object> config) {
        this.life = life;
        transactionalId = (String) config.get("transactional.id");
        String given = String.valueOf(config.getOrDefault("acks", "all"));
        acks = given.equals("all") ? -1 : Integer.parseInt(given);
        kafka = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        underWay = kafka.metrics().entrySet().stream()
                       .filter(one -> one.getKey().name().equals("requests-in-flight"))
                       .map(Map.Entry::getValue).findFirst().orElse(null);
    }

    private static Field result() {
        try {
            Field field = FutureRecordMetadata.class.getDeclaredField("result");
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException | RuntimeException unknown) {
            return null;  // The partition is then reported when the send completes.
        }
    }

    private static ProduceRequestResult resultOf(Future<?> record) {
        try {
            return record instanceof FutureRecordMetadata && RESULT != null
                       ? (ProduceRequestResult) RESULT.get(record) : null;
        } catch (IllegalAccessException unknown) {
            return null;
        }
    }

    String client() {
        return life.name;
    }

    int acks() {
        return acks;
    }

    void say(Fact fact) {
        life.say(fact);
    }

    // The number of records whose callback reported an error.
    long failures() {
        return failures.get();
    }

    void failed() {
        failures.incrementAndGet();
    }

    // Whether a failed record is certainly in no log.
    synchronized boolean isDefinite(ProduceRequestResult batch, TopicPartition partition, long sent,
                                    Exception error) {
        if (batch != failingBatch) {
            failingBatch = batch;
            progress = PendingBatches.progressOf(kafka, batch);
        }
        if (progress == Progress.NEVER_SENT)
            return true;
        if (doubts.getOrDefault(partition, Long.MIN_VALUE) >= sent)
            return false;
        if (progress == Progress.AWAITS_RETRY)
            return true;
        // The outcome of an expired record is unknown while a request is in flight.
        if (error instanceof TimeoutException)
            return progress == Progress.UNKNOWN && underWay != null &&
                   underWay.metricValue().equals(0.0);
        return Failure.isDefinite(error, acks);
    }

    void hear(String message, Object[] places) {
        if (message.startsWith("ProducerId set to ")) {
            producerId = ((Number) places[0]).longValue();
            producerEpoch = ((Number) places[1]).longValue();
            say(life.fact("ProducerIdAllocated").with("producerId", producerId)
                    .with("producerEpoch", producerEpoch));
        } else if (message.startsWith("Got error produce response") && places.length > 3) {
            // "NETWORK_EXCEPTION. Error Message: Disconnected from node 2"
            String name = String.valueOf(places[3]).split("\\.", 2)[0];
            Errors error = Errors.UNKNOWN_SERVER_ERROR;
            for (Errors one : Errors.values())
                if (one.name().equals(name))
                    error = one;
            if (!Failure.isRefusal(error, acks))
                doubts.put((TopicPartition) places[1], Clock.now());
        }
    }

    // Returns false if send() throws, in which case later calls would also throw.
    boolean send(ProducerRecord<byte[], byte[]> record, long number, long due) {
        var sent = new Sent(this, record.topic(), number, due);
        try {
            sent.joined(resultOf(kafka.send(record, sent)));
            return true;
        } catch (KafkaException | IllegalStateException error) {
            sent.onCompletion(null, error);
            return false;
        }
    }

    // -- Transactions
    // Returns false if the producer is unusable.
    boolean initialize() {
        while (!life.stopping)
            try {
                kafka.initTransactions();
                say(life.fact("TransactionalProducerReady").with("transactionalId", transactionalId)
                        .with("producerId", producerId).with("producerEpoch", producerEpoch));
                return true;
            } catch (TimeoutException again) {
                reportTimeout("initTransactions");  // Another call resumes the initialization.
            } catch (KafkaException error) {
                ClientLog.write("ERROR", life.name + " has no producer id", error);
                return false;
            }
        return false;
    }

    // Returns false if the producer has become unusable.
    boolean begin(long number) {
        try {
            kafka.beginTransaction();
        } catch (KafkaException error) {
            ClientLog.write("WARN",
                            life.name + " cannot begin a transaction: " + error.getMessage(),
                            null);
            fenced = isFenced(Failure.of(error));
            return false;
        }
        committing = false;
        say(life.fact("TransactionBegan").with("number", number)
                .with("transactionalId", transactionalId));
        return true;
    }

    enum Outcome { COMMITTED, ABORTED, FATAL }

    // Whether another producer has taken over the transactional.id.
    boolean fenced() {
        return fenced;
    }

    private static boolean isFenced(Errors error) {
        return error == Errors.PRODUCER_FENCED || error == Errors.INVALID_PRODUCER_EPOCH;
    }

    // Aborts the transaction if the commit fails. If the producer is fenced or the abort fails, the
    // caller needs a new producer.
    Outcome end(long number, boolean commit) {
        for (boolean said = false;;) {
            committing |= commit;
            if (!said && !commit)
                reportAbortableError();
            if (!said)
                say(life.fact("TransactionEnding").with("number", number).with("commit", commit));
            said = true;
            try {
                if (commit)
                    kafka.commitTransaction();
                else
                    kafka.abortTransaction();
                ended(number, commit ? "committed" : "aborted", Errors.NONE);
                return commit ? Outcome.COMMITTED : Outcome.ABORTED;
            } catch (TimeoutException again) {
                reportTimeout(commit ? "commitTransaction" : "abortTransaction");
                if (life.dead())
                    return Outcome.FATAL;
            } catch (KafkaException | IllegalStateException error) {
                Errors why = Failure.of(error);
                if (!commit || why == Errors.PRODUCER_FENCED) {
                    // As in Jepsen, INVALID_TXN_STATE means that the transaction did not commit.
                    boolean maybe = committing && why != Errors.INVALID_TXN_STATE;
                    ended(number, maybe ? "unknown" : "aborted", why);
                    fenced = isFenced(why);
                    return Outcome.FATAL;
                }
                commit = false;
                said = false;
            }
        }
    }

    // A call also throws the timeout of an expired batch, which is reported with the abort.
    void reportTimeout(String call) {
        if (abortableError() == null)
            reportError(call, "TimeoutException");
    }

    private void reportAbortableError() {
        Throwable error = abortableError();
        if (error != null)
            reportError("transaction", Failure.name(error));
    }

    private void reportError(String call, String error) {
        say(life.fact("ClientError").with("call", call).with("name", error));
    }

    // The error that forces an abort, or null. Exceptions do not tell it from a fatal error.
    private Throwable abortableError() {
        try {
            Object manager = PendingBatches.field(kafka, "transactionManager");
            String state = PendingBatches.field(manager, "currentState").toString();
            return state.equals("ABORTABLE_ERROR")
                       ? (Throwable) PendingBatches.field(manager, "lastError") : null;
        } catch (ReflectiveOperationException otherRelease) {
            return null;
        }
    }

    private void ended(long number, String outcome, Errors error) {
        say(life.fact("TransactionEnded").with("number", number).with("outcome", outcome)
                .with("error", error.name()));
    }

    // Does not wait for pending records.
    @Override
    public void close() {
        kafka.close(Duration.ZERO);
    }
}
