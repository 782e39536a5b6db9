// Keys of server.properties: replication, logs, controller, network, metrics, ZooKeeper.
// Facts: ServerConfigs, ReplicationConfigs, KRaftConfigs, QuorumConfig, ServerLogConfigs,
// CleanerConfig, SocketServerConfigs, MetricConfigs, ZkConfigs; KIP-1030 for the defaults that 4.0
// changed.
#include "model/base/config/table.h"

namespace odradek::kafka {

std::string_view server_key_table()
{
    return R"table(
min.insync.replicas BC int 1 >=1 sim dynamic
    How many replicas must be in sync for a write with acks=all to be accepted.
default.replication.factor BC int 1 sim
    The default replication factor for new topics.
num.partitions BC int 1 >=1 sim
    The default number of partitions for new topics.
unclean.leader.election.enable BC bool false sim dynamic
    Whether a replica outside the ISR can be elected as a last resort, at the risk of data loss.
unclean.leader.election.interval.ms BC long 300000 >=1 sim internal
    How often the controller attempts unclean elections for leaderless partitions.
replica.lag.time.max.ms B long 30000 sim
    How long a follower can lag behind the leader before it is removed from the ISR.
replica.fetch.wait.max.ms B int 500 sim
    How long a leader delays a follower fetch that has less than replica.fetch.min.bytes available.
replica.fetch.min.bytes B int 1 sim
    The minimum number of bytes that a leader waits for before it responds to a follower fetch.
replica.fetch.max.bytes B int 1048576 >=0 sim
    The maximum number of bytes per partition in a follower fetch.
replica.fetch.response.max.bytes B int 10485760 >=0 sim
    The maximum total number of bytes in a follower fetch.
replica.fetch.backoff.ms B int 1000 >=0 sim
    How long a follower waits before it fetches a partition again after an error.
num.replica.fetchers B int 1 4.2:>=1 machine dynamic
    The number of fetcher threads per source broker.
replica.high.watermark.checkpoint.interval.ms B long 5000 sim
    How often the high watermarks are written to their checkpoint file.
replica.socket.timeout.ms B int 30000 sim
    How long a follower waits for the response to a fetch.
replica.socket.receive.buffer.bytes B int 65536 machine
    The socket receive buffer size for replica fetchers.
replica.selector.class B string - sim only{org.apache.kafka.common.replica.RackAwareReplicaSelector}
    The class that selects a consumer's preferred read replica (KIP-392).
auto.leader.rebalance.enable BC bool true sim
    Whether the controller automatically moves leadership back to preferred replicas.
leader.imbalance.check.interval.seconds BC long 300 >=1 sim
    How often the controller looks for leaders that are not the preferred replica.
leader.imbalance.per.broker.percentage BC int 10 sim x4.0
    The leader imbalance per broker, in percent, above which the controller rebalances leaders.
auto.create.topics.enable B bool true sim
    Whether requesting an unknown topic creates it.
    ! applies only if the scenario explicitly sets it to true; otherwise only declared topics exist
delete.topic.enable BC bool true sim only{true}
    Whether topics can be deleted.
message.max.bytes BC int 1048588 >=0 sim dynamic
    The largest record batch a broker accepts.
max.decompressed.message.bytes BC int 2147483639 1..2147483639 refuse +4.4 dynamic
    The largest record a broker accepts, uncompressed.
log.flush.interval.messages B long 9223372036854775807 >=1 sim dynamic
    How many records a log accumulates before it is flushed.
log.flush.interval.ms B long - sim dynamic
    The maximum time before a record is flushed; requires log.flush.scheduler.interval.ms to be set.
log.flush.scheduler.interval.ms B long 9223372036854775807 sim
    How often the flusher looks for logs to flush.
log.flush.offset.checkpoint.interval.ms B int 60000 >=0 sim
    How often the recovery points are written to their checkpoint file.
log.flush.start.offset.checkpoint.interval.ms B int 60000 >=0 sim
    How often the log start offsets are written to their checkpoint file.
log.initial.task.delay.ms B long 30000 >=0 sim internal
    The delay after startup before a broker begins flushing, retention and checkpointing.
log.dir B string,4.2:list /tmp/kafka-logs none
    Where logs are kept, if log.dirs is not set.
log.dirs B string,4.2:list - sim
    The log directories; more than one enables JBOD.
    ! the directories share one disk, unless storage.directories gives them their own
log.dir.failure.timeout.ms B long 30000 >=1 sim
    How long a broker tries to report a failed log directory to the controller before it exits.
cordoned.log.dirs B list "" sim +4.3 dynamic
    Log directories that accept no new replicas.
follower.fetch.last.tiered.offset.enable B bool false sim +4.3 dynamic
    Whether an empty follower starts fetching after the last offset in remote storage.
log.segment.bytes B int 1073741824 >=14,4.0:>=1048576 sim dynamic
    The size at which a log segment is rolled.
log.roll.ms B long - sim dynamic
    The age at which a log segment is rolled.
log.roll.hours B int 168 >=1 sim
    The age in hours at which a segment is rolled, if log.roll.ms is not set.
log.roll.jitter.ms B long - sim dynamic
    The maximum random jitter subtracted from log.roll.ms.
log.roll.jitter.hours B int 0 >=0 sim
    The maximum segment roll jitter in hours, if log.roll.jitter.ms is not set.
log.retention.ms B long - sim dynamic
    How long a segment is retained before it is deleted.
log.retention.minutes B int - sim
    The retention time in minutes, if log.retention.ms is not set.
log.retention.hours B int 168 sim
    The retention time in hours, if neither log.retention.ms nor log.retention.minutes is set.
log.retention.bytes B long -1 sim dynamic
    How large a log may grow before its oldest segments are deleted.
log.retention.check.interval.ms B long 300000 >=1 sim
    How often logs are checked for segments to delete.
log.cleanup.policy B list delete {compact,delete} sim dynamic
    Whether old segments are deleted, compacted by key, or both.
log.segment.delete.delay.ms B long 60000 >=0 sim dynamic
    The delay before the files of a deleted segment are removed from disk.
log.index.size.max.bytes B int 10485760 >=4 sim dynamic
    The maximum size of an offset index.
log.index.interval.bytes B int 4096 >=0 sim dynamic
    The number of log bytes between offset index entries.
log.preallocate B bool false none dynamic
    Whether new segment files are preallocated.
log.cleaner.enable B bool true sim
    Whether compaction runs.
log.cleaner.threads B int 1 >=0 sim dynamic
    The number of log cleaner threads.
log.cleaner.io.max.bytes.per.second B double 1.7976931348623157E308 sim dynamic
    The maximum combined read and write rate of the log cleaner, in bytes per second.
log.cleaner.dedupe.buffer.size B long 134217728 sim dynamic
    The total memory for the log cleaner's offset maps.
log.cleaner.io.buffer.size B int 524288 >=0 sim dynamic
    The total memory for the log cleaner's I/O buffers.
log.cleaner.io.buffer.load.factor B double 0.9 sim dynamic
    The maximum load factor of the log cleaner's offset map.
log.cleaner.backoff.ms B long 15000 >=0 sim dynamic
    How long the log cleaner sleeps when no log needs cleaning.
log.cleaner.min.cleanable.ratio B double 0.5 0..1 sim dynamic
    The fraction of a log that must be dirty before it is compacted.
log.cleaner.delete.retention.ms B long 86400000 >=0 sim dynamic
    How long tombstones survive compaction.
log.cleaner.min.compaction.lag.ms B long 0 >=0 sim dynamic
    The minimum time that a record stays uncompacted.
log.cleaner.max.compaction.lag.ms B long 9223372036854775807 >=1 sim dynamic
    The maximum time that a record stays ineligible for compaction.
log.message.format.version B string 3.0-IV1 refuse x4.0
    The record format on disk.
log.message.timestamp.type B enum CreateTime {CreateTime,LogAppendTime} sim dynamic
    Whether record timestamps are the producer's create time or the broker's append time.
log.message.timestamp.difference.max.ms B long 9223372036854775807 >=0 sim x4.0 dynamic
    The maximum difference between a record's timestamp and the broker's clock.
log.message.timestamp.before.max.ms B long 9223372036854775807 >=0 sim dynamic
    How far in the past a record's timestamp can be, by the broker's clock.
log.message.timestamp.after.max.ms B long 9223372036854775807,4.0:3600000 >=0 sim dynamic
    How far in the future a record's timestamp can be, by the broker's clock.
log.message.downconversion.enable B bool true refuse x4.0 dynamic
    Whether records are down-converted for consumers that need an older format.
num.recovery.threads.per.data.dir B int 1,4.0:2 >=1 sim dynamic
    The number of threads that recover logs after a crash, per directory.
num.replica.alter.log.dirs.threads B int - sim
    The number of threads that move replicas between directories.
replica.alter.log.dirs.io.max.bytes.per.second B long 9223372036854775807 >=0 sim dynamic
    The maximum rate of moving replicas between log directories, in bytes per second. Dynamic only.
    ! as in Kafka, only a dynamic value applies
compression.type BC enum producer {producer,uncompressed,gzip,snappy,lz4,zstd} sim dynamic
    The compression codec for stored records; `producer` keeps the producer's codec.
compression.gzip.level BC int -1 {-1,1,2,3,4,5,6,7,8,9} none dynamic
    The gzip compression level.
compression.lz4.level BC int 9 1..17 none dynamic
    The lz4 compression level.
compression.zstd.level BC int 3 -131072..22 none dynamic
    The zstd compression level.
fetch.max.bytes B int 57671680 >=1024 sim
    The maximum number of bytes that a broker returns per fetch response.
max.incremental.fetch.session.cache.slots B int 1000 >=0 sim
    How many incremental fetch sessions a broker caches.
fetch.purgatory.purge.interval.requests B int 1000 none
    The interval, in requests, for purging completed fetches from the purgatory.
producer.purgatory.purge.interval.requests B int 1000 none
    The interval, in requests, for purging completed produce requests from the purgatory.
delete.records.purgatory.purge.interval.requests B int 1 none
    The interval, in requests, for purging completed DeleteRecords requests from the purgatory.
max.request.partition.size.limit BC int 2000 >=1 none
    How many partitions one DescribeTopicPartitions request can include.
broker.heartbeat.interval.ms BC int 2000 sim
    How often a broker sends a heartbeat to the controller.
broker.session.timeout.ms BC int 9000 sim
    How long the controller waits for a broker's heartbeat before fencing it.
initial.broker.registration.timeout.ms B int 60000 sim
    How long a starting broker tries to register before it gives up.
controlled.shutdown.enable B bool true sim
    Whether a broker transfers its partition leaderships before it shuts down.
controlled.shutdown.max.retries B int 3 sim x4.0
    How many times a controlled shutdown is retried (ZooKeeper mode).
controlled.shutdown.retry.backoff.ms B long 5000 sim x4.0
    The backoff between controlled shutdown attempts (ZooKeeper mode).
metadata.max.idle.interval.ms C int 500 >=0 sim
    How often the active controller appends a no-op record to an idle log; 0 disables this.
metadata.log.dir B string - sim
    Where the metadata log is kept, if not in the first of log.dirs.
metadata.log.dir C string - none
    Where the metadata log is kept.
metadata.log.max.record.bytes.between.snapshots BC long 20971520 >=1 sim
    The maximum number of metadata log bytes between snapshots.
metadata.log.max.snapshot.interval.ms BC long 3600000 >=0 sim
    The maximum time between metadata snapshots.
metadata.log.segment.bytes BC int 1073741824 >=12,4.1:>=8388608 sim
    The size at which a segment of the metadata log is rolled.
metadata.log.segment.min.bytes BC int 8388608 >=12 none x4.1 internal
    The minimum allowed value of metadata.log.segment.bytes.
metadata.log.segment.ms BC long 604800000 sim
    The age at which a segment of the metadata log is rolled.
metadata.max.retention.bytes BC long 104857600 sim
    The maximum combined size of the metadata log and its snapshots.
metadata.max.retention.ms BC long 604800000 sim
    How long metadata log segments and snapshots are retained.
server.max.startup.time.ms BC long 9223372036854775807 >=0 refuse internal
    How long a server may take to start.
process.roles BC list "",4.0:- {broker,controller} refuse
    Whether the node is broker, controller or both.
    @ use cluster.controllers and cluster.brokers
node.id BC int -1,4.0:- 4.0:>=0 refuse
    The node's id.
    @ use cluster.brokers.firstId
broker.id BC int -1 refuse
    The broker's id.
    @ use cluster.brokers.firstId
broker.id.generation.enable B bool true refuse x4.0
    Whether broker ids are generated automatically (ZooKeeper mode).
reserved.broker.max.id B int 1000 >=0 refuse x4.0
    The largest broker id that can be configured manually.
broker.rack B string - refuse
    The rack of the broker.
    @ use cluster.brokers.racks
controller.listener.names BC string,4.2:list - none
    Listeners of the controller.
controller.quorum.voters BC list "" refuse
    The static voter set of the metadata quorum.
    @ use cluster.controllers
controller.quorum.bootstrap.servers BC list "" refuse
    The endpoints used to discover the metadata quorum.
    @ use cluster.controllers
controller.quorum.election.timeout.ms BC int 1000 4.1:>=0 sim
    How long a voter waits for votes before it starts another election.
controller.quorum.fetch.timeout.ms BC int 2000 4.1:>=0 sim
    How long a voter goes without a successful fetch before it becomes a candidate.
controller.quorum.election.backoff.max.ms BC int 1000 4.1:>=0 sim
    The maximum backoff after a failed election.
controller.quorum.append.linger.ms BC int 25 4.1:>=0 sim
    How long the leader accumulates records before it writes them.
controller.quorum.request.timeout.ms BC int 2000 4.1:>=0 sim
    How long a voter waits for a response.
controller.quorum.fetch.max.bytes BC int 1048576 >=1 sim +4.3
    The maximum number of bytes per fetch from the metadata log.
controller.quorum.fetch.snapshot.max.bytes BC int 1048576 >=1 sim +4.3
    The maximum number of bytes per fetch of a metadata snapshot.
controller.quorum.retry.backoff.ms BC int 20 4.1:>=0 sim
    The backoff before a voter retries a failed request.
controller.quorum.auto.join.enable BC bool false sim +4.2
    Whether a controller joins the voter set automatically (KIP-853).
controller.socket.timeout.ms BC int 30000 sim only{30000}
    How long a broker waits for the controller's response.
controller.performance.sample.period.ms C long 60000 >=100 none +4.0 internal
    How often the controller logs performance statistics.
controller.performance.always.log.threshold.ms C long 2000 >=0 none +4.0 internal
    The duration above which the controller logs an event as slow.
eligible.leader.replicas.enable BC bool false refuse x4.0
    Whether the controller tracks eligible leader replicas (KIP-966).
inter.broker.protocol.version BC string 3.9-IV0 refuse x4.0
    The version of the inter-broker protocol.
    @ use run.kafka
zookeeper.metadata.migration.enable BC bool false refuse x4.0
    Whether migration from ZooKeeper to KRaft is enabled.
zookeeper.metadata.migration.min.batch.size BC int 200 >=1 refuse x4.0 internal
    Batch size of the migration from ZooKeeper.
request.timeout.ms BC int 30000 sim
    How long a server waits for another server's response.
socket.connection.setup.timeout.ms BC long 10000 sim only{10000}
    How long a server waits for a connection to be established.
socket.connection.setup.timeout.max.ms BC long 30000 sim only{30000}
    The maximum connection setup timeout after repeated failures.
listeners BC string,4.2:list PLAINTEXT://:9092 none dynamic
    The addresses that the server listens on.
advertised.listeners BC string,4.2:list - none dynamic<4.0
    The addresses that the server advertises to clients.
listener.security.protocol.map BC string SASL_SSL:SASL_SSL|PLAINTEXT:PLAINTEXT|SSL:SSL|SASL_PLAINTEXT:SASL_PLAINTEXT none dynamic
    Security protocol of each listener.
inter.broker.listener.name BC string - none
    The listener for connections between brokers.
control.plane.listener.name B string - none x4.0
    A dedicated listener for requests from the controller.
early.start.listeners BC string,4.2:list - none
    Listeners that open before authorisation is ready.
socket.send.buffer.bytes BC int 102400 machine
    The socket send buffer size.
socket.receive.buffer.bytes BC int 102400 machine
    The socket receive buffer size.
socket.request.max.bytes BC int 104857600 >=1 refuse
    The largest request a server reads.
socket.listen.backlog.size BC int 50 >=1 machine
    How many connections may wait to be accepted.
max.connections BC int 2147483647 >=0 machine dynamic
    The maximum number of connections to a server; additional connections wait.
max.connections.per.ip BC int 2147483647 >=0 machine dynamic
    The maximum number of connections from one IP address; additional connections are closed.
max.connections.per.ip.overrides BC string "" refuse dynamic
    Per-address overrides of max.connections.per.ip.
max.connection.creation.rate BC int 2147483647 >=0 refuse dynamic
    How many connections a server accepts per second.
connections.max.idle.ms BC long 600000 sim
    How long an idle connection stays open.
connection.failed.authentication.delay.ms BC int 100 >=0 none
    The delay before a connection is closed after failed authentication.
queued.max.requests BC int 500 >=1 machine
    How many requests can be queued before the network threads stop reading.
queued.max.request.bytes BC long -1 machine
    The maximum total size of queued requests.
num.network.threads BC int 3 >=1 machine dynamic
    The number of network threads per listener.
num.io.threads BC int 8 >=1 machine dynamic
    The number of threads that process requests.
background.threads BC int 10 >=1 none dynamic
    The number of threads for background work.
create.topic.policy.class.name C class - refuse
    The policy class that validates topic creation.
alter.config.policy.class.name C class - refuse
    The policy class that validates configuration changes.
config.providers BC list "" none dynamic
    Classes that provide values of other keys.
metrics.num.samples BC int 2 >=1 none
    The number of samples retained per metric.
metrics.sample.window.ms BC long 30000 >=1 none
    The duration of each metrics sample.
metrics.recording.level BC string INFO none
    Which metrics are recorded.
metric.reporters BC list "",4.0:org.apache.kafka.common.metrics.JmxReporter none dynamic
    Classes that report metrics.
auto.include.jmx.reporter BC bool true none x4.0
    Whether metrics are reported over JMX.
kafka.metrics.reporters BC list "" none
    Classes that report Yammer metrics.
kafka.metrics.polling.interval.secs BC int 10 >=1 none
    The polling interval of the Yammer metrics reporters.
telemetry.max.bytes B int 1048576 >=1 none
    The maximum size of a client's telemetry push.
unstable.api.versions.enable BC bool false none internal
    Whether API versions under development are offered.
unstable.feature.versions.enable BC bool false none internal
    Whether feature levels under development are offered.
zookeeper.connect B string - refuse x4.0
    The ZooKeeper connection string.
zookeeper.session.timeout.ms B int 18000 sim x4.0
    How long ZooKeeper waits for a broker before its session expires.
zookeeper.connection.timeout.ms B int - refuse x4.0
    How long a broker waits for a connection to ZooKeeper.
zookeeper.max.in.flight.requests B int 10 >=1 sim x4.0
    The maximum number of unacknowledged requests to ZooKeeper.
zookeeper.set.acl B bool false none x4.0
    Whether znodes are created with secure ACLs.
zookeeper.ssl.client.enable B bool false none x4.0
    Whether ZooKeeper is reached over TLS.
zookeeper.clientCnxnSocket B string - none x4.0
    Socket class of the ZooKeeper client.
)table";
}

}  // namespace odradek::kafka
