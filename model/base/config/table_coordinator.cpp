// Keys of brokers that concern groups, transactions, share groups, streams groups, quotas and
// tiered storage. Facts: GroupCoordinatorConfig, TransactionLogConfig,
// TransactionStateManagerConfig, ProducerStateManagerConfig, ShareGroupConfig,
// ShareCoordinatorConfig, QuotaConfig, RemoteLogManagerConfig; KIP-1030 for 4.0.
#include "model/base/config/table.h"

namespace odradek::kafka {

std::string_view coordinator_key_table()
{
    return R"table(
group.initial.rebalance.delay.ms B int 3000 sim
    How long the coordinator of an empty group waits for more members.
group.min.session.timeout.ms B int 6000 sim
    The shortest session timeout a member can request.
group.max.session.timeout.ms B int 1800000 sim
    The longest session timeout a member can request.
group.max.size B int 2147483647 >=1 sim
    How many members a group may have.
group.coordinator.rebalance.protocols B list classic,4.0:classic|consumer,4.1:classic|consumer|streams {classic,consumer,share,streams+4.1} sim
    The enabled rebalance protocols: classic, consumer (KIP-848).
group.coordinator.append.linger.ms B int 10,4.0:5,4.2:-1 >=0,4.2:>=-1 sim
    How long the coordinator accumulates records before it writes them.
    ! as in Kafka, 3.9 uses it only if group.coordinator.rebalance.protocols includes consumer
group.coordinator.threads B int 1,4.0:4 >=1 none
    The number of group coordinator threads.
group.coordinator.background.threads B int 2 >=1 none +4.3
    The number of threads that resolve subscription patterns and compute assignments.
group.coordinator.cached.buffer.max.bytes B int 1048588 >=524288 none +4.3 dynamic
    The largest buffer that the coordinator keeps for the next write.
group.coordinator.new.enable B bool false,4.0:true refuse x4.1 internal
    Whether the new group coordinator (KIP-848) is used.
group.consumer.session.timeout.ms B int 45000 >=1 sim
    Session timeout of members under KIP-848.
group.consumer.min.session.timeout.ms B int 45000 >=1 sim
    The minimum value of consumer.session.timeout.ms that a group can configure.
group.consumer.max.session.timeout.ms B int 60000 >=1 sim
    The maximum value of consumer.session.timeout.ms that a group can configure.
group.consumer.heartbeat.interval.ms B int 5000 >=1 sim
    Heartbeat interval of members under KIP-848.
group.consumer.min.heartbeat.interval.ms B int 5000 >=1 sim
    The minimum value of consumer.heartbeat.interval.ms that a group can configure.
group.consumer.max.heartbeat.interval.ms B int 15000 >=1 sim
    The maximum value of consumer.heartbeat.interval.ms that a group can configure.
group.consumer.max.size B int 2147483647 >=1 sim
    How many members a group may have under KIP-848.
group.consumer.assignors B list org.apache.kafka.coordinator.group.assignor.UniformAssignor|org.apache.kafka.coordinator.group.assignor.RangeAssignor,4.0:uniform|range sim
    The server-side assignors; the first is the default.
group.consumer.migration.policy B enum disabled,4.0:bidirectional ~{bidirectional,upgrade,downgrade,disabled} sim internal<4.0
    Whether groups move between the classic protocol and KIP-848.
group.consumer.regex.refresh.interval.ms B int 600000 >=10000 sim +4.1 internal
    How often subscription patterns are re-evaluated.
group.consumer.assignment.interval.ms B int 1000 >=0 sim +4.3 dynamic
    The minimum interval between assignments for a group (KIP-1263).
group.consumer.min.assignment.interval.ms B int 0 >=0 sim +4.3
    The minimum value of consumer.assignment.interval.ms that a group can configure.
group.consumer.max.assignment.interval.ms B int 15000 >=0 sim +4.3
    The maximum value of consumer.assignment.interval.ms that a group can configure.
group.consumer.assignor.offload.enable B bool true none +4.4 internal dynamic
    Whether assignments are computed on a background thread.
group.share.enable B bool false sim x4.3 internal
    Whether share groups are served (KIP-932).
group.share.session.timeout.ms B int 45000 >=1 sim
    Session timeout of share group members.
group.share.min.session.timeout.ms B int 45000 >=1 sim
    The minimum value of share.session.timeout.ms that a group can configure.
group.share.max.session.timeout.ms B int 60000 >=1 sim
    The maximum value of share.session.timeout.ms that a group can configure.
group.share.heartbeat.interval.ms B int 5000 >=1 sim
    Heartbeat interval of share group members.
group.share.min.heartbeat.interval.ms B int 5000 >=1 sim
    The minimum value of share.heartbeat.interval.ms that a group can configure.
group.share.max.heartbeat.interval.ms B int 15000 >=1 sim
    The maximum value of share.heartbeat.interval.ms that a group can configure.
group.share.max.size B short,4.0:int 200 10..1000,4.0:1..1000 sim
    How many members a share group may have.
group.share.assignment.interval.ms B int 1000 >=0 sim +4.3 dynamic
    The minimum interval between assignments for a share group.
group.share.min.assignment.interval.ms B int 0 >=0 sim +4.3
    The minimum value of share.assignment.interval.ms that a group can configure.
group.share.max.assignment.interval.ms B int 15000 >=0 sim +4.3
    The maximum value of share.assignment.interval.ms that a group can configure.
group.share.assignor.offload.enable B bool true none +4.4 internal dynamic
    Whether assignments are computed on a background thread.
group.share.initialize.retry.interval.ms B int 30000 >=1 sim +4.2 internal
    How long the coordinator waits before it retries initializing a share group's state.
errors.deadletterqueue.auto.create.topics.enable B bool false sim +4.4 dynamic
    Whether dead-letter topics are created automatically.
errors.deadletterqueue.topic.name.prefix B string dlq. sim +4.4 dynamic
    The required name prefix for the dead-letter topics of share groups (KIP-1191).
group.share.dlq.manager.class.name B string org.apache.kafka.server.share.dlq.DefaultShareGroupDLQManager refuse +4.4 internal
    The class that writes undeliverable records to a dead-letter topic.
group.share.max.groups B short 10 1..100 refuse x4.1
    How many share groups a cluster may have.
group.share.max.share.sessions B int 2000 >=1 sim +4.1
    How many share sessions a broker caches.
group.share.assignors B list simple sim only{simple,org.apache.kafka.coordinator.group.assignor.SimpleAssignor} +4.1
    Assignors of share groups.
group.share.delivery.count.limit B int 5 2..10 sim
    The maximum number of delivery attempts for a record in a share group.
group.share.min.delivery.count.limit B int 2 2..5 sim +4.3
    The minimum value of share.delivery.count.limit that a group can configure.
group.share.max.delivery.count.limit B int 10 5..25 sim +4.3
    The maximum value of share.delivery.count.limit that a group can configure.
group.share.partition.max.record.locks B int 200,4.1:2000 100..10000 sim
    The maximum number of in-flight records per share partition.
group.share.min.partition.max.record.locks B int 100 100..2000 sim +4.3
    The minimum value of share.partition.max.record.locks that a group can configure.
group.share.max.partition.max.record.locks B int 4000 2000..10000 sim +4.3
    The maximum value of share.partition.max.record.locks that a group can configure.
group.share.record.lock.duration.ms B int 30000 1000..60000,4.0:1000..3600000 sim
    How long a delivered record is locked.
group.share.min.record.lock.duration.ms B int 15000 1000..30000 sim
    The minimum value of share.record.lock.duration.ms that a group can configure.
group.share.max.record.lock.duration.ms B int 60000 30000..3600000 sim
    The maximum value of share.record.lock.duration.ms that a group can configure.
group.share.persister.class.name B string org.apache.kafka.server.share.persister.DefaultStatePersister refuse +4.0 internal
    The class that stores share groups' state.
share.fetch.purgatory.purge.interval.requests B int 1000 none +4.0
    The interval, in requests, for purging completed share fetches from the purgatory.
share.coordinator.state.topic.num.partitions B int 50 >=1 sim +4.0
    The number of partitions of __share_group_state.
share.coordinator.state.topic.replication.factor B short 3 >=1 sim +4.0
    Replication factor of __share_group_state.
share.coordinator.state.topic.min.isr B short 2 >=1 sim +4.0
    min.insync.replicas of __share_group_state.
share.coordinator.state.topic.segment.bytes B int 104857600 >=1 sim +4.0
    Segment size of __share_group_state.
share.coordinator.state.topic.compression.codec B int 0 refuse +4.0
    The compression codec of __share_group_state.
share.coordinator.threads B int 1 >=1 none +4.0
    The number of share coordinator threads.
share.coordinator.snapshot.update.records.per.snapshot B int 500 >=0,4.3:0..500 sim +4.0
    The number of updates between snapshots of a share group's state.
share.coordinator.write.timeout.ms B int 5000 >=1 sim +4.0
    How long a write of the share coordinator may take.
share.coordinator.load.buffer.size B int 5242880 >=1 none +4.0
    The buffer size for loading share groups' state.
share.coordinator.append.linger.ms B int 10,4.1:5,4.2:-1 >=0,4.2:>=-1 sim +4.0
    How long the share coordinator accumulates records.
share.fetch.max.fetch.records B int 2147483647 refuse +4.0 x4.1 internal
    The maximum number of records per share fetch.
share.coordinator.state.topic.prune.interval.ms B int 300000 >=1 sim +4.0 internal
    How often obsolete records are deleted from __share_group_state.
share.coordinator.cached.buffer.max.bytes B int 1048588 >=524288 none +4.3 dynamic
    The largest buffer that the share coordinator keeps for the next write.
share.coordinator.cold.partition.snapshot.interval.ms B int 300000 >=1 sim +4.1 internal
    How often the coordinator takes snapshots of idle share partitions.
group.streams.session.timeout.ms B int 45000 >=1 refuse +4.1
    Session timeout of streams group members (KIP-1071).
group.streams.min.session.timeout.ms B int 45000 >=1 refuse +4.1
    The minimum value of streams.session.timeout.ms that a group can configure.
group.streams.max.session.timeout.ms B int 60000 >=1 refuse +4.1
    The maximum value of streams.session.timeout.ms that a group can configure.
group.streams.heartbeat.interval.ms B int 5000 >=1 refuse +4.1
    Heartbeat interval of streams group members.
group.streams.min.heartbeat.interval.ms B int 5000 >=1 refuse +4.1
    The minimum value of streams.heartbeat.interval.ms that a group can configure.
group.streams.max.heartbeat.interval.ms B int 15000 >=1 refuse +4.1
    The maximum value of streams.heartbeat.interval.ms that a group can configure.
group.streams.max.size B int 2147483647 >=1 refuse +4.1
    How many members a streams group may have.
group.streams.num.standby.replicas B int 0 >=0 refuse +4.1
    The number of standby replicas per task.
group.streams.max.standby.replicas B int 2 >=0 refuse +4.1
    The maximum value of streams.num.standby.replicas that a group can configure.
group.streams.initial.rebalance.delay.ms B int 3000 >=0 refuse +4.2
    How long the coordinator of an empty streams group waits for more members.
group.streams.assignment.interval.ms B int 1000 >=0 refuse +4.3 dynamic
    The minimum interval between assignments for a streams group.
group.streams.min.assignment.interval.ms B int 0 >=0 refuse +4.3
    The minimum value of streams.assignment.interval.ms that a group can configure.
group.streams.max.assignment.interval.ms B int 15000 >=0 refuse +4.3
    The maximum value of streams.assignment.interval.ms that a group can configure.
group.streams.assignor.offload.enable B bool true none +4.4 internal dynamic
    Whether assignments are computed on a background thread.
group.streams.num.warmup.replicas B int 2 >=0 refuse +4.4 internal
    The maximum number of concurrent warm-up replicas.
group.streams.max.warmup.replicas B int 20 >=0 refuse +4.4 internal
    The maximum value of streams.num.warmup.replicas that a group can configure.
group.streams.acceptable.recovery.lag B long 10000 >=0 refuse +4.4 internal
    The maximum lag at which a replica can take over an active task.
group.streams.assignors B list sticky refuse +4.4
    The assignors for streams groups; the first is the default.
group.streams.rack.aware.assignment.tags B list "" refuse +4.4
    The client tags across which standby replicas are distributed.
group.streams.task.offset.interval.ms B int 60000 >=1 refuse +4.4 internal
    How often members report the offsets of their warm-up tasks.
group.streams.min.task.offset.interval.ms B int 15000 >=1 refuse +4.4 internal
    The minimum value of streams.task.offset.interval.ms that a group can configure.
group.streams.topology.description.plugin.class B class - refuse +4.4
    The class that stores descriptions of topologies.
offset.metadata.max.bytes B int 4096 sim
    The maximum size of the metadata in an offset commit.
offsets.load.buffer.size B int 5242880 >=1 none
    The buffer size for loading committed offsets.
offsets.commit.timeout.ms B int 5000 >=1 sim
    The timeout for replicating an offset commit.
offsets.commit.required.acks B short -1 refuse x4.0
    The acknowledgements that an offset commit requires.
offsets.retention.minutes B int 10080 >=1 sim
    How long committed offsets of an empty group are kept.
offsets.retention.check.interval.ms B long 600000 >=1 sim
    How often the coordinator checks for expired offsets.
offsets.topic.num.partitions B int 50 >=1 sim
    The number of partitions of __consumer_offsets.
offsets.topic.replication.factor B short 3 >=1 sim
    Replication factor of __consumer_offsets.
offsets.topic.segment.bytes B int 104857600 >=1 sim
    Segment size of __consumer_offsets.
offsets.topic.compression.codec B int 0 refuse
    The compression codec of __consumer_offsets.
transaction.state.log.num.partitions B int 50 >=1 sim
    The number of partitions of __transaction_state.
transaction.state.log.replication.factor B short 3 >=1 sim
    Replication factor of __transaction_state.
transaction.state.log.min.isr B int 2 >=1 sim
    min.insync.replicas of __transaction_state.
transaction.state.log.segment.bytes B int 104857600 >=1 sim
    Segment size of __transaction_state.
transaction.state.log.load.buffer.size B int 5242880 >=1 none
    The buffer size for loading transactions.
transaction.max.timeout.ms B int 900000 >=1 sim
    The longest transaction timeout a producer can request.
transactional.id.expiration.ms B int 604800000 >=1 sim
    How long an idle transactional id is retained.
transaction.abort.timed.out.transaction.cleanup.interval.ms B int 10000 >=1 sim
    How often open transactions are checked for their timeout.
transaction.remove.expired.transaction.cleanup.interval.ms B int 3600000 >=1 sim
    How often transactional ids are checked for expiration.
transaction.partition.verification.enable B bool true sim dynamic
    Whether a leader verifies a transaction with its coordinator before appending (KIP-890).
transaction.two.phase.commit.enable B bool false refuse +4.1
    Whether transactions can use two-phase commit with an external coordinator (KIP-939).
add.partitions.to.txn.retry.backoff.ms B int 20 >=1 sim +4.0
    The backoff before a broker retries adding a partition to a transaction.
add.partitions.to.txn.retry.backoff.max.ms B int 100 >=0 sim +4.0
    The total time that a broker retries adding a partition to a transaction.
producer.id.expiration.ms B int 86400000 >=1 sim dynamic
    How long a broker retains an idle producer's sequence numbers.
producer.id.expiration.check.interval.ms B int 600000 >=1 sim only{600000} internal
    How often a broker checks for expired producer ids.
quota.window.num BC int 11 >=1 sim
    The number of samples retained for client quotas.
quota.window.size.seconds BC int 1 >=1 sim
    The duration of each sample for client quotas.
producer_byte_rate Q long 9223372036854775807 sim
    The produce quota of a user or client id, in bytes per second per broker.
consumer_byte_rate Q long 9223372036854775807 sim
    The fetch quota of a user or client id, in bytes per second per broker.
request_percentage Q double 2.147483647E9 machine
    The request quota of a user or client id, as a percentage of one thread per broker.
controller_mutation_rate Q double 2.147483647E9 refuse
    How many partitions per second a user or client id can create or delete.
controller.quota.window.num BC int 11 >=1 none
    The number of samples retained for controller mutation quotas.
controller.quota.window.size.seconds BC int 1 >=1 none
    The duration of each sample for controller mutation quotas.
replication.quota.window.num B int 11 >=1 sim
    The number of samples retained for replication quotas.
replication.quota.window.size.seconds B int 1 >=1 sim
    The duration of each sample for replication quotas.
alter.log.dirs.replication.quota.window.num B int 11 >=1 sim
    The number of samples retained for the quota on moves between log directories.
alter.log.dirs.replication.quota.window.size.seconds B int 1 >=1 sim
    The duration of each sample for the quota on moves between log directories.
leader.replication.throttled.rate B long 9223372036854775807 >=0 sim dynamic
    Bytes per second that throttled leaders send.
follower.replication.throttled.rate B long 9223372036854775807 >=0 sim dynamic
    Bytes per second that throttled followers fetch.
client.quota.callback.class BC class - refuse
    The class that determines client quotas.
remote.log.storage.system.enable B bool false sim
    Whether tiered storage is enabled.
remote.log.storage.manager.class.name B string - sim
    The class that stores remote segments.
    ! every class, or none, stands for the store that cluster.remoteStore describes
remote.log.storage.manager.class.path B string - none
    The class path of the RemoteStorageManager.
remote.log.storage.manager.impl.prefix B string rsm.config. none
    The prefix of the configuration keys passed to the RemoteStorageManager.
remote.log.metadata.manager.class.name B string org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager none
    The class that stores remote segments' metadata.
remote.log.metadata.manager.class.path B string - none
    The class path of the RemoteLogMetadataManager.
remote.log.metadata.manager.impl.prefix B string rlmm.config. none
    The prefix of the configuration keys passed to the RemoteLogMetadataManager.
remote.log.metadata.manager.listener.name B string - none
    The listener that the RemoteLogMetadataManager connects to.
remote.log.metadata.custom.metadata.max.bytes B int 128 >=0 none
    The maximum size of the custom metadata of a remote segment.
remote.log.index.file.cache.total.size.bytes B long 1073741824 >=1 sim dynamic
    The size of the local cache for remote index files.
remote.log.manager.thread.pool.size B int 10,4.0:2 >=1 sim
    The size of the thread pool for tiered storage tasks.
remote.log.manager.copier.thread.pool.size B int -1,4.0:10 4.0:>=1 sim dynamic+4.0
    The number of threads that copy segments to remote storage.
remote.log.manager.expiration.thread.pool.size B int -1,4.0:10 4.0:>=1 sim dynamic+4.0
    The number of threads that delete remote segments.
remote.log.manager.follower.thread.pool.size B int 2 >=1 none +4.2 dynamic
    The number of threads that follow remote metadata.
remote.log.manager.task.interval.ms B long 30000 >=1 sim
    How often tiered storage copies and deletes segments.
remote.log.index.file.cache.ttl.ms B long 900000 >=-1 sim +4.3 internal
    How long indexes of remote segments are kept.
remote.log.manager.task.retry.backoff.ms B long 500 >=1 none internal
    The initial backoff before a tiered storage task is retried.
remote.log.manager.task.retry.backoff.max.ms B long 30000 >=1 none internal
    The maximum backoff before a tiered storage task is retried.
remote.log.manager.task.retry.jitter B double 0.2 0..0.5 none internal
    The random jitter applied to the retry backoff of tiered storage tasks.
remote.log.manager.copy.max.bytes.per.second B long 9223372036854775807 >=1 sim dynamic
    The maximum rate of copying to remote storage, in bytes per second.
remote.log.manager.copy.quota.window.num B int 11 >=1 sim
    The number of samples retained for the remote copy quota.
remote.log.manager.copy.quota.window.size.seconds B int 1 >=1 sim
    The duration of each sample for the remote copy quota.
remote.log.manager.fetch.max.bytes.per.second B long 9223372036854775807 >=1 sim dynamic
    The maximum rate of fetching from remote storage, in bytes per second.
remote.log.manager.fetch.quota.window.num B int 11 >=1 sim
    The number of samples retained for the remote fetch quota.
remote.log.manager.fetch.quota.window.size.seconds B int 1 >=1 sim
    The duration of each sample for the remote fetch quota.
remote.log.reader.threads B int 10 >=1 sim dynamic+4.0
    The number of threads that read remote segments.
remote.log.reader.max.pending.tasks B int 100 >=1 sim
    The maximum number of queued remote reads.
remote.fetch.max.wait.ms B int 500 >=1 sim dynamic
    The timeout for a fetch from remote storage.
remote.list.offsets.request.timeout.ms B long 30000 >=1 sim +4.0 dynamic
    The timeout for an offset lookup in remote storage.
rlmm.config.remote.log.metadata.topic.num.partitions B int 50 >=1 sim internal
    The number of partitions of __remote_log_metadata.
rlmm.config.remote.log.metadata.topic.replication.factor B short 3 >=1 sim internal
    The replication factor of __remote_log_metadata.
rlmm.config.remote.log.metadata.topic.min.isr B short 2 >=1 sim +4.3 internal
    min.insync.replicas of __remote_log_metadata.
rlmm.config.remote.log.metadata.topic.retention.ms B long -1 >=-1 sim internal
    retention.ms of __remote_log_metadata.
rlmm.config.remote.log.metadata.consume.wait.ms B long 120000 >=0 sim internal
    How long a broker waits to read back the remote log metadata that it has written.
rlmm.config.remote.log.metadata.initialization.retry.max.timeout.ms B long 120000 >=0 sim internal
    How long a broker tries to initialize its remote log metadata manager.
rlmm.config.remote.log.metadata.initialization.retry.interval.ms B long 100 >=0 sim internal
    The interval between attempts to initialize the remote log metadata manager.
log.local.retention.ms B long -2 >=-2 sim dynamic
    How long tiered segments are kept locally; -2 uses log.retention.ms.
log.local.retention.bytes B long -2 >=-2 sim dynamic
    How many bytes of a tiered log are kept locally; -2 uses log.retention.bytes.
log.remote.copy.lag.ms B long 0 >=-1 sim +4.4 dynamic
    The delay before a segment is copied to remote storage; -1 uses the local retention time.
log.remote.copy.lag.bytes B long -1 >=-1 sim +4.4 dynamic
    The number of bytes by which remote copying lags; -1 uses the local retention size.
)table";
}

}  // namespace odradek::kafka
