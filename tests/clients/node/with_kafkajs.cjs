// The test program on KafkaJS. The protocol is in ../README.md.
const { readFileSync } = require('node:fs');
const readline = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');
const { CompressionTypes, Kafka, Partitioners } = require('kafkajs');

const [bootstrap, topic] = process.argv.slice(2);
const retry = { retries: 100, maxRetryTime: 1000 };
const logCreator = () => (entry) => console.error(JSON.stringify(entry.log));
const { env } = process;
const security = env.SASL_MECHANISM && {
  sasl: { mechanism: env.SASL_MECHANISM, username: env.SASL_USER, password: env.SASL_PASSWORD },
  reauthenticationThreshold: 1000, // The default of 10 s is longer than a session.
  ssl: {
    ca: readFileSync(env.TLS_CA),
    cert: readFileSync(env.TLS_CLIENT),
    key: readFileSync(env.TLS_CLIENT),
  },
};
const kafka = new Kafka({ brokers: bootstrap.split(','), retry, logCreator, ...security });
const config = { idempotent: true, retry, createPartitioner: Partitioners.DefaultPartitioner };
const producer = kafka.producer(config);
const transactional = kafka.producer({ ...config, transactionalId: topic });
const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 500, retry });
const consumed = [];
let transaction;

// One partition per call: KafkaJS skips the retry of a partition whose new leader has already
// responded to the same call, and reports success. That loses records on a real Kafka too.
async function send(sender, [[origin], ...pairs]) {
  const messages = pairs.map(([key, value]) => ({ key, value, headers: { origin } }));
  for (const partition of [0, 1, 2]) {
    const batch = messages.filter((_, i) => i % 3 === partition).map((m) => ({ ...m, partition }));
    await sender.send({ topic, messages: batch, compression: CompressionTypes.GZIP });
  }
}

function offsets(pairs) {
  return pairs.map(([partition, offset]) => ({ topic, partition: Number(partition), offset }));
}

function sendOffsets(pairs) {
  const topics = [{ topic, partitions: offsets(pairs) }];
  return transaction.sendOffsets({ consumerGroupId: topic, topics });
}

const commands = {
  produce: (pairs) => send(producer, pairs),
  async transact(pairs) {
    transaction = await transactional.transaction();
    await send(transaction, pairs);
  },
  async poll() {
    await sleep(200);
    for (const line of consumed.splice(0)) console.log(line);
  },
  'commit-offsets': (pairs) => consumer.commitOffsets(offsets(pairs)),
  commit: (pairs) => sendOffsets(pairs).then(() => transaction.commit()),
  abort: (pairs) => sendOffsets(pairs).then(() => transaction.abort()),
};

async function main() {
  const clients = [producer, transactional, consumer];
  for (const client of clients) await client.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({
    autoCommit: false,
    async eachMessage({ partition, message: { offset, key, value, headers } }) {
      consumed.push(`${partition} ${offset} ${key} ${value} ${headers.origin}`);
    },
  });
  for await (const line of readline.createInterface({ input: process.stdin })) {
    const [command, ...words] = line.split(' ');
    await commands[command](words.map((word) => word.split(':')));
    console.log('done');
  }
  for (const client of clients) await client.disconnect();
}

main().then(() => process.exit(0));
