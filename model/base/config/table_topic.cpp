// Keys of topics, each with the broker key that gives its default. Facts: TopicConfig, LogConfig,
// ServerTopicConfigSynonyms; KIP-1030 for what 4.0 changed.
#include "model/base/config/table.h"

namespace odradek::kafka {

std::string_view topic_key_table()
{
    return R"table(
min.insync.replicas T =min.insync.replicas
unclean.leader.election.enable T =unclean.leader.election.enable
max.message.bytes T =message.max.bytes
    The largest record batch the topic accepts.
max.decompressed.message.bytes T =max.decompressed.message.bytes
    The largest record the topic accepts, uncompressed.
flush.messages T =log.flush.interval.messages
flush.ms T long 9223372036854775807 >=0 sim =log.flush.interval.ms
    The maximum time before a record is flushed; requires log.flush.scheduler.interval.ms to be set.
segment.bytes T int 1073741824 >=14,4.1:>=1048576 sim =log.segment.bytes
    The size at which a segment is rolled.
segment.ms T long 604800000 >=1 sim =log.roll.ms
    The age at which a segment is rolled.
segment.jitter.ms T long 0 >=0 sim =log.roll.jitter.ms
    The maximum random jitter subtracted from segment.ms.
segment.index.bytes T =log.index.size.max.bytes
index.interval.bytes T =log.index.interval.bytes
retention.bytes T =log.retention.bytes
    How large a partition may grow before its oldest segments are deleted.
retention.ms T long 604800000 >=-1 sim =log.retention.ms
    How long a segment is retained before it is deleted; -1 means no limit.
cleanup.policy T =log.cleanup.policy
delete.retention.ms T =log.cleaner.delete.retention.ms
min.compaction.lag.ms T =log.cleaner.min.compaction.lag.ms
max.compaction.lag.ms T =log.cleaner.max.compaction.lag.ms
min.cleanable.dirty.ratio T =log.cleaner.min.cleanable.ratio
file.delete.delay.ms T =log.segment.delete.delay.ms
compression.type T =compression.type
compression.gzip.level T =compression.gzip.level
compression.lz4.level T =compression.lz4.level
compression.zstd.level T =compression.zstd.level
preallocate T =log.preallocate
message.format.version T =log.message.format.version
message.timestamp.type T =log.message.timestamp.type
message.timestamp.difference.max.ms T =log.message.timestamp.difference.max.ms
message.timestamp.before.max.ms T =log.message.timestamp.before.max.ms
message.timestamp.after.max.ms T =log.message.timestamp.after.max.ms
message.downconversion.enable T =log.message.downconversion.enable
leader.replication.throttled.replicas T list "" sim
    The replicas whose replication is throttled on the leader side.
follower.replication.throttled.replicas T list "" sim
    The replicas whose replication is throttled on the follower side.
remote.storage.enable T bool false sim
    Whether old segments move to remote storage.
local.retention.ms T =log.local.retention.ms
    How long tiered segments are kept locally; -2 uses retention.ms.
local.retention.bytes T =log.local.retention.bytes
    How many bytes of a tiered log are kept locally; -2 uses retention.bytes.
remote.copy.lag.ms T =log.remote.copy.lag.ms
    The delay before a segment is copied to remote storage; -1 uses local.retention.ms.
remote.copy.lag.bytes T =log.remote.copy.lag.bytes
    The number of bytes by which remote copying lags; -1 uses local.retention.bytes.
remote.log.copy.disable T bool false sim
    Whether copying to remote storage is disabled.
remote.log.delete.on.disable T bool false sim
    Whether disabling remote storage deletes the remote segments.
errors.deadletterqueue.group.enable T bool false sim +4.4
    Whether share groups can use this topic as a dead-letter queue.
)table";
}

}  // namespace odradek::kafka
