// Copies orders to invoices at least once, with KafkaJS.
const { Kafka, Partitioners, logLevel } = require('kafkajs');

async function main() {
  const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',');
  const kafka = new Kafka({ brokers, logLevel: logLevel.WARN });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({
    groupId: 'relay',
    sessionTimeout: 10000,
    maxWaitTimeInMs: 1000,
  });
  process.once('SIGTERM', async () => {
    await consumer.disconnect();
    await producer.disconnect();
    process.exit(); // In KafkaJS 2.2.4, disconnect() does not stop a consumer that is joining.
  });
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({
    eachMessage: ({ message: { key, value } }) =>
      producer.send({ topic: 'invoices', messages: [{ key, value }] }),
  });
}

main();
