// Keys of single groups, as their dynamic configuration has them, each with the broker key that
// gives its default. Facts: org.apache.kafka.coordinator.group.GroupConfig (KIP-848, KIP-932,
// KIP-1071).
#include "model/base/config/table.h"

namespace odradek::kafka {

std::string_view group_key_table()
{
    return R"table(
consumer.session.timeout.ms G =group.consumer.session.timeout.ms +4.0
    The session timeout for members of this KIP-848 group.
consumer.heartbeat.interval.ms G =group.consumer.heartbeat.interval.ms +4.0
    The heartbeat interval for members of this KIP-848 group.
consumer.assignment.interval.ms G =group.consumer.assignment.interval.ms
    The minimum interval between assignments for the group.
consumer.assignor.offload.enable G =group.consumer.assignor.offload.enable internal
    Whether assignments of the group are computed on a background thread.
share.session.timeout.ms G =group.share.session.timeout.ms +4.0
    The session timeout for members of this share group.
share.heartbeat.interval.ms G =group.share.heartbeat.interval.ms +4.0
    The heartbeat interval for members of this share group.
share.record.lock.duration.ms G int 30000 >=1000 sim +4.0 =group.share.record.lock.duration.ms
    How long a delivered record of the share group is locked.
share.auto.offset.reset G enum latest {by_duration:*,earliest,latest} sim +4.0
    Where a share group begins to read a partition.
share.isolation.level G enum read_uncommitted {read_committed,read_uncommitted} sim +4.1
    Whether the share group receives records from aborted transactions.
share.assignment.interval.ms G =group.share.assignment.interval.ms
    The minimum interval between assignments for the share group.
share.assignor.offload.enable G =group.share.assignor.offload.enable internal
    Whether assignments of the share group are computed on a background thread.
share.delivery.count.limit G int 5 >=2 sim +4.3 =group.share.delivery.count.limit
    The maximum number of delivery attempts for a record in this share group.
share.partition.max.record.locks G int 2000 >=100 sim +4.3 =group.share.partition.max.record.locks
    The maximum number of in-flight records per partition in this share group.
share.renew.acknowledge.enable G bool true sim +4.3
    Whether members of the share group can renew the lock on a record.
errors.deadletterqueue.topic.name G string "" sim +4.4
    The dead-letter topic of the share group (KIP-1191).
errors.deadletterqueue.copy.record.enable G bool false sim +4.4
    Whether the full record is copied to the dead-letter topic.
streams.session.timeout.ms G =group.streams.session.timeout.ms
    The session timeout for members of this streams group.
streams.heartbeat.interval.ms G =group.streams.heartbeat.interval.ms
    The heartbeat interval for members of this streams group.
streams.num.standby.replicas G =group.streams.num.standby.replicas
    The number of standby replicas per task in this streams group.
streams.initial.rebalance.delay.ms G =group.streams.initial.rebalance.delay.ms
    How long the empty streams group waits for more members.
streams.assignment.interval.ms G =group.streams.assignment.interval.ms
    The minimum interval between assignments for the streams group.
streams.assignor.offload.enable G =group.streams.assignor.offload.enable internal
    Whether assignments of the streams group are computed on a background thread.
streams.num.warmup.replicas G =group.streams.num.warmup.replicas internal
    The maximum number of concurrent warm-up replicas in this streams group.
streams.acceptable.recovery.lag G =group.streams.acceptable.recovery.lag internal
    The maximum lag at which a replica can take over an active task in this streams group.
streams.assignor.name G string - refuse +4.4
    Assignor of the streams group.
streams.rack.aware.assignment.tags G =group.streams.rack.aware.assignment.tags
    The client tags across which this streams group distributes standby replicas.
streams.task.offset.interval.ms G =group.streams.task.offset.interval.ms internal
    How often members of this streams group report the offsets of their warm-up tasks.
)table";
}

}  // namespace odradek::kafka
