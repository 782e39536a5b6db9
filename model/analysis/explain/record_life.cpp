#include "model/analysis/explain/record_life.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/each_fact.h"
#include "model/base/observations/any.h"
#include "model/base/record_bytes/control_record.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"
#include "model/cluster/process.h"

namespace odradek::kafka::explain {

namespace {

// The place of a record in a batch; nothing when it is not there, or not there any more.
std::optional<std::int32_t> place_in(RecordBatch const& batch, RecordId record)
{
    if (!batch.from_producer() || batch.control || batch.client != record.client ||
        record.number < batch.first_number)
        return std::nullopt;
    for (std::int32_t place = 0; place < batch.record_count; ++place)
        if (batch.record(place) == record)
            return place;
    return std::nullopt;
}

// Fills the field {it} or {record} of a format string. Newer releases of fmt refuse to mix named
// and automatic fields.
std::string with_record_name(std::string text, std::string_view it, std::string_view record)
{
    bool const has_pronoun = text.find("{it}") != std::string::npos;
    std::string_view const field = has_pronoun ? "{it}" : "{record}";
    std::string escaped;
    for (char const c : has_pronoun ? it : record)
        escaped.append(c == '{' || c == '}' ? 2 : 1, c);
    if (std::size_t const at = text.find(field); at != std::string::npos)
        text.replace(at, field.size(), escaped);
    return text;
}

class Life {
public:
    Life(Cluster& cluster, RecordId record) : cluster_(cluster)
    {
        life_.record = record;
    }

    RecordLife tell()
    {
        for_each_event(cluster_, [this] {
            if (cluster_.engine().last().to_process)
                for (Observation const& fact : cluster_.engine().observations())
                    visit(*this, fact);
        });
        life_.name = record_name();
        std::string where;
        for (auto const& [broker, offset] : holders_)
            where += (where.empty() ? "" : ", ") + broker_name(broker);
        life_.end = !partition_     ? "it was never written"
                    : where.empty() ? "it is no longer on any replica"
                                    : fmt::format("it is in {} at offset {}, on {}", name(),
                                                  holders_.begin()->second.value, where);
        if (!remote_copies_.empty())
            life_.end += where.empty() ? ", but remote storage has it" : ", and in remote storage";
        return std::move(life_);
    }

    template <class Other>
    void operator()(Other const& /*says nothing of records*/)
    {
    }
    void operator()(RecordsSent const& is)
    {
        if (!place_in(*is.batch, life_.record))
            return;
        add("sends {it} to {}, in a batch of {}", cluster_.names().partition(is.partition),
            is.batch->record_count);
        attribute_to_producer(*is.batch);
    }
    void operator()(RecordsAppended const& is)
    {
        if (is.batch->control && is.as_leader)
            end_transaction(is);
        std::optional<std::int32_t> const place = place_in(*is.batch, life_.record);
        if (!place)
            return;
        partition_ = is.partition;
        Offset const offset = is.batch->offset(*place);
        holders_[is.broker] = offset;
        if (is.batch->transactional)
            producer_ = is.batch->producer_id;
        bool const is_again = is_written_ && !is_acknowledged_;
        is_written_ = is_written_ || is.as_leader;
        if (is.as_leader)
            add("as leader of {}, appends {it} at offset {} in epoch {}{}", name(), offset.value,
                is.batch->leader_epoch.value,
                is_again ? fmt::format("; {} received no acknowledgement and retried",
                                       cluster_.names().client(life_.record.client))
                         : "");
        else
            add_routine("replicates {it} from the leader at offset {}", offset.value);
    }
    void operator()(HighWatermarkAdvanced const& is)
    {
        auto const holder = holders_.find(is.broker);
        if (!is.as_leader || is.partition != partition_ || holder == holders_.end() ||
            holder->second < is.from || is.to <= holder->second)
            return;
        add_routine("advances the high watermark from {} to {}: {it} is committed and can be read",
                    is.from.value, is.to.value);
    }
    void operator()(RecordsAcknowledged const& is)
    {
        if (!place_in(*is.batch, life_.record))
            return;
        is_acknowledged_ = true;
        add("receives the acknowledgement for {record} (acks={})",
            is.acks == -1 ? "all" : std::to_string(is.acks));
        attribute_to_producer(*is.batch);
    }
    void operator()(RecordsFailed const& is)
    {
        if (!place_in(*is.batch, life_.record))
            return;
        add("fails to send {it}: {}{}", to_string(is.error),
            is.definite ? "" : "; it may still have been written");
        attribute_to_producer(*is.batch);
    }
    void operator()(RecordsConsumed const& is)
    {
        for (BatchRef const& batch : is.batches) {
            std::optional<std::int32_t> const place = place_in(*batch, life_.record);
            if (place && is.from <= batch->offset(*place) && batch->offset(*place) < is.to)
                add("reads {it} at offset {} from {}", batch->offset(*place).value,
                    broker_name(is.broker));
        }
    }
    void operator()(LogTruncated const& is)
    {
        // Forward: all that was there is gone.
        if (holds(is.broker, is.partition) && (holders_[is.broker] >= is.to || is.to > is.from))
            lose(is.broker, "truncates its log from offset {} to {}, which removes {record}",
                 is.from.value, is.to.value);
    }
    void operator()(LogRecovered const& is)
    {
        bool const is_there = is_in(is.batches);
        if (holds(is.broker, is.partition) && !is_there)
            lose(is.broker, "recovers its log from disk without {record}");
        else if (is_there && !holds(is.broker, is.partition)) {
            add("recovers its log from disk and has {record} again");
            for (BatchRef const& batch : is.batches)
                if (auto const place = place_in(*batch, life_.record))
                    holders_[is.broker] = batch->offset(*place);
        }
    }
    void operator()(ReplicaMoveChanged const& is)
    {
        if (!holds(is.broker, is.partition))
            return;
        if (is.state == MoveState::recovered)
            add("replaces its log with the future log in {} at startup", is.to);
        else if (is.state == MoveState::completed && is_in(is.logs.back().batches))
            add("moves the log with {record} from {} to {}", is.from, is.to);
        else if (is.state == MoveState::completed)
            lose(is.broker, "moves its log from {} to {} without {record}", is.from, is.to);
    }
    void operator()(ReplicaDeleted const& is)
    {
        if (holds(is.broker, is.partition))
            lose(is.broker, "no longer hosts the partition and deletes its log");
    }
    void operator()(LogDirectoryFailed const& is)
    {
        if (partition_ && holds(is.broker, *partition_) &&
            std::find(is.replicas.begin(), is.replicas.end(), *partition_) != is.replicas.end())
            lose(is.broker, "can no longer serve {it}: {} has failed", is.directory);
    }
    void operator()(SegmentDeleted const& is)
    {
        if (holds(is.broker, is.partition) && holders_[is.broker] < is.to)
            lose(is.broker,
                 "deletes the segment that contains {record} (offsets {} to {}); reason: {}",
                 is.from.value, is.to.value, to_string(is.reason));
    }
    void operator()(TieredLogChanged const& is)
    {
        if (is.kind == TieredLogChanged::Kind::local_segment_deleted &&
            holds(is.broker, is.partition) && holders_[is.broker] < is.to) {
            holders_.erase(is.broker);
            add("deletes its local copy of {record} by local retention{}",
                remote_copies_.empty() ? ", although remote storage does not have it" : "");
        }
    }
    void operator()(RemoteSegmentChanged const& is)
    {
        using Change = RemoteSegmentChanged::Step;
        for (BatchRef const& batch : is.batches)
            if (auto const place = place_in(*batch, life_.record)) {
                remote_copies_[is.segment->id] = batch->offset(*place);
                add("stores {it} in a segment from {} (offsets {} to {})", broker_name(is.broker),
                    is.segment->from.value, is.segment->to.value - 1);
            }
        if (is.step == Change::expired && remote_copies_.contains(is.segment->id))
            add("decides to delete the remote segment with {record}; reason: {}",
                to_string(is.reason));
        else if (is.step == Change::removed && remote_copies_.erase(is.segment->id) != 0)
            add("deletes the segment that contains {record}");
    }
    void operator()(LogStartRaised const& is)
    {
        bool const passes_remote = is.partition == partition_ && !remote_copies_.empty() &&
                                   is.from <= remote_copies_.begin()->second &&
                                   remote_copies_.begin()->second < is.to;
        if (passes_remote || (holds(is.broker, is.partition) && holders_[is.broker] < is.to))
            lose(is.broker, "advances its log start offset to {}, past {record}: {}", is.to.value,
                 to_string(is.reason));
    }
    void operator()(LogCompacted const& is)
    {
        if (!holds(is.broker, is.partition))
            return;
        Offset const offset = holders_[is.broker];
        if (is.from <= offset && offset < is.to && !is_in(is.batches))
            lose(is.broker, "removes the record during compaction: a later record has the same "
                            "key, or its transaction was aborted");
    }

private:
    // The gateway reports the actions of an external producer during events of other processes.
    void attribute_to_producer(RecordBatch const& batch)
    {
        if (batch.external())
            life_.events.back().process = cluster_.names().client(batch.client);
    }
    // An external client has no name before its first request.
    std::string record_name() const { return cluster_.names().record(life_.record); }
    std::string name() const { return cluster_.names().partition(*partition_); }
    std::string broker_name(BrokerId id) const { return words::name(id, cluster_.engine().who()); }
    bool is_in(std::vector<BatchRef> const& batches) const
    {
        return std::any_of(batches.begin(), batches.end(), [&](BatchRef const& batch) {
            return place_in(*batch, life_.record).has_value();
        });
    }
    bool holds(BrokerId broker, TopicPartition partition) const
    {
        return partition == partition_ && holders_.count(broker) != 0;
    }
    template <class... Parts>
    void lose(BrokerId broker, char const* text, Parts const&... parts)
    {
        holders_.erase(broker);
        add(text, parts...);
        sim::Subject const here = subject(Matter::Kind::partition, name());
        for (sim::Note const& note : cluster_.engine().notes())
            if (std::find(note.about.begin(), note.about.end(), here) != note.about.end())
                life_.events.back().reasons.push_back(note.line);
    }
    void end_transaction(RecordsAppended const& marker)
    {
        if (marker.partition != partition_ || marker.batch->producer_id != producer_)
            return;
        if (EndTransactionMarker const* const end = end_marker_of(*marker.batch))
            add("writes a marker at offset {}: the transaction of {record} is {}",
                marker.batch->base_offset.value, end->committed() ? "committed" : "aborted");
        producer_ = no_producer;
    }
    // In the text {it} and {record} are the record.
    template <class... Parts>
    void add(char const* text, Parts const&... parts)
    {
        auto const with = [&](std::string_view it, std::string_view record) {
            return fmt::format(fmt::runtime(with_record_name(text, it, record)), parts...);
        };
        sim::Happening const& last = cluster_.engine().last();
        LifeEvent event;
        event.event = last.event.seq;
        event.time = cluster_.now();
        event.process = cluster_.engine().name_of_node(last.node);
        event.what = with("it", "the record");
        event.in_full = with(record_name(), record_name());
        life_.events.push_back(std::move(event));
    }
    template <class... Parts>
    void add_routine(char const* text, Parts const&... parts)
    {
        add(text, parts...);
        life_.events.back().routine = true;
    }

    Cluster& cluster_;
    RecordLife life_;
    bool is_written_{false};
    bool is_acknowledged_{false};
    std::optional<TopicPartition> partition_;
    std::map<BrokerId, Offset> holders_;  // Who has it, and where.
    std::map<RemoteSegmentId, Offset> remote_copies_;
    ProducerId producer_{no_producer};    // Of its transaction, while that is open.
};

}  // namespace

std::vector<RecordId> records_at(Cluster& cluster, std::string const& partition, Offset offset)
{
    std::vector<RecordId> found;
    for_each_fact(cluster, [&](Observation const& fact) {
        auto const* const appended = get_if<RecordsAppended>(&fact);
        if (appended == nullptr || appended->batch->control || !appended->batch->from_producer() ||
            offset < appended->batch->base_offset || offset >= appended->batch->end_offset() ||
            cluster.names().partition(appended->partition) != partition)
            return;
        for (std::int32_t place = 0; place < appended->batch->record_count; ++place)
            if (RecordId const record = appended->batch->record(place);
                appended->batch->offset(place) == offset &&
                std::find(found.begin(), found.end(), record) == found.end())
                found.push_back(record);
    });
    return found;
}

std::optional<RecordId> find_sent_record(Cluster& cluster, std::string const& client,
                                         std::uint64_t number)
{
    std::optional<RecordId> found;
    for_each_fact(cluster, [&](Observation const& fact) {
        auto const* const sent = get_if<RecordsSent>(&fact);
        if (!found && sent != nullptr && cluster.names().client(sent->client) == client &&
            place_in(*sent->batch, {sent->client, number}))
            found = RecordId{sent->client, number};
    });
    return found;
}

RecordLife life_of(Cluster& cluster, RecordId record) { return Life(cluster, record).tell(); }

}  // namespace odradek::kafka::explain
