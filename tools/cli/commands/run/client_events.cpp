// `run --client-events FILE`: what the clients did and were told, one JSON object per line. The
// events come straight from the observations, so a program that reads them is independent of the
// checkers. README.md in this folder describes the format.
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/record_bytes/control_record.h"
#include "model/cluster/cluster.h"
#include "tools/cli/runner/runs/entry_points.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

namespace {

class ClientEventWriter {
public:
    explicit ClientEventWriter(kafka::Cluster const& cluster)
        : cluster_(cluster), names_(cluster.names()), incarnations_(cluster.clients().size())
    {
    }

    void see(kafka::check::Fact const& fact)
    {
        now_ = fact.time;
        see_exits();
        see_producers(fact.is);
        see_consumers(fact.is);
        see_cluster(fact.is);
    }

    // Reads the leader's log, or every replica's if the partition is offline.
    std::string finish(kafka::check::ClusterEnd const& end, kafka::RunResult const& result)
    {
        now_ = end.time;
        see_exits();
        for (std::uint32_t client = 0; client < result.clients.size(); ++client)
            write("total", client,
                  fmt::format(R"("sent":{})", result.clients[client].records_sent));
        for (kafka::check::PartitionEnd const& partition : end.partitions) {
            kafka::TopicPartition const id = partition.partition;
            if (kafka::is_system_topic(names_.topic(id.topic)))
                continue;
            if (auto const* const leader = end.replica(id, partition.leader)) {
                write_log(*leader, leader->high_watermark);
                continue;
            }
            for (auto [replica, last] = end.replicas_of(id); replica != last; ++replica)
                write_log(*replica, kafka::no_offset);
            for (auto [log, last] = end.unloaded.equal_range(id); log != last; ++log)
                write_log(log->second, kafka::no_offset);
        }
        return std::move(text_);
    }

private:
    static std::string quoted(std::string_view text)
    {
        std::string json = "\"";
        for (char const c : text)
            if (auto const code = static_cast<unsigned char>(c);
                code < ' ' || c == '"' || c == '\\')
                json += fmt::format("\\u{:04x}", unsigned{code});
            else
                json += c;
        return json + '"';
    }

    void write(std::string_view event, std::string const& fields)
    {
        text_ += fmt::format("{{\"event\":\"{}\",\"time\":{},{}}}\n", event, now_.ns, fields);
    }
    void write(std::string_view event, std::uint32_t client, std::string const& fields)
    {
        write(event, fmt::format(R"("client":{}{}{})", quoted(names_.client(client)),
                                 fields.empty() ? "" : ",", fields));
    }
    std::string partition_field(kafka::TopicPartition id) const
    {
        return fmt::format(R"("partition":[{},{},{}])", quoted(names_.topic(id.topic)),
                           id.topic.value, id.partition);
    }
    template <class Event>
    void write_for(std::string_view name, Event const& event, std::string const& fields)
    {
        write(name, event.client, partition_field(event.partition) + "," + fields);
    }

    // Each record as [name, offset], for the offsets [from, to).
    std::string records_of(std::vector<kafka::BatchRef> const& batches, kafka::Offset from,
                           kafka::Offset to = kafka::Offset{INT64_MAX}) const
    {
        std::vector<std::string> records;
        for (kafka::BatchRef const& batch : batches)
            for (std::int32_t i = 0; batch->from_producer() && i < batch->record_count; ++i)
                if (batch->offset(i) >= from && batch->offset(i) < to)
                    records.push_back(fmt::format("[{},{}]",
                                                  quoted(names_.record(batch->record(i))),
                                                  batch->offset(i).value));
        return fmt::format(R"("records":[{}])", fmt::join(records, ","));
    }

    // Each record as [name, key, whether it is a tombstone].
    std::string contents_of(kafka::RecordBatch const& batch) const
    {
        std::vector<std::string> records;
        for (std::int32_t i = 0; i < batch.record_count; ++i) {
            auto const key = batch.key(i);
            records.push_back(fmt::format("[{},{},{}]", quoted(names_.record(batch.record(i))),
                                          key ? std::to_string(*key) : "null", batch.tombstone(i)));
        }
        return fmt::format(R"("transactional":{},"records":[{}])", batch.transactional,
                           fmt::join(records, ","));
    }

    // A killed process reports nothing.
    void see_exits()
    {
        for (std::uint32_t client = 0; client < incarnations_.size(); ++client) {
            auto const node = cluster_.clients()[client];
            std::uint32_t const current = cluster_.running(node) ? cluster_.incarnation(node) : 0;
            if (std::uint32_t const last = std::exchange(incarnations_[client], current);
                last != 0 && last != current)
                write("exited", client, "");
        }
    }

    void see_producers(kafka::Observation const& is)
    {
        if (auto const* sent = get_if<kafka::RecordsSent>(&is))
            write_for("send", *sent, contents_of(*sent->batch));
        else if (auto const* ack = get_if<kafka::RecordsAcknowledged>(&is))
            write_for(
                "acknowledged", *ack,
                fmt::format(R"("offset":{},{})", ack->base_offset.value, contents_of(*ack->batch)));
        else if (auto const* failed = get_if<kafka::RecordsFailed>(&is))
            write_for(
                "failed", *failed,
                fmt::format(R"("definite":{},{})", failed->definite, contents_of(*failed->batch)));
        else if (auto const* began = get_if<kafka::TransactionBegan>(&is))
            write("begin", began->client, "");
        else if (auto const* ended = get_if<kafka::TransactionEnded>(&is))
            write("end", ended->client,
                  fmt::format(R"("outcome":"{}")", to_string(ended->outcome)));
        else if (auto const* output = get_if<kafka::RecordsTransformed>(&is))
            write_for("transform", *output,
                      fmt::format(R"("firstOutput":{},{})", output->first_number,
                                  records_of(output->batches, output->from, output->to)));
    }

    void see_consumers(kafka::Observation const& is)
    {
        auto const position = [&](auto const& event, kafka::Offset to, std::string_view reason) {
            write_for("position", event, fmt::format(R"("to":{},"reason":"{}")", to.value, reason));
        };
        auto const each = [&](std::string_view name, std::uint32_t client, auto const& partitions) {
            for (kafka::TopicPartition const id : partitions)
                write(name, client, partition_field(id));
        };
        if (auto const* poll = get_if<kafka::RecordsConsumed>(&is))
            write_for("poll", *poll,
                      fmt::format(R"("from":{},"to":{},{})", poll->from.value, poll->to.value,
                                  records_of(poll->batches, poll->from, poll->to)));
        else if (auto const* work = get_if<kafka::RecordsProcessed>(&is))
            write_for("processed", *work,
                      fmt::format(R"("from":{},"to":{})", work->from.value, work->to.value));
        else if (auto const* reset = get_if<kafka::OffsetReset>(&is))
            position(*reset, reset->to, to_string(reset->reason));
        else if (auto const* resumed = get_if<kafka::PositionFromCommitted>(&is))
            position(*resumed, resumed->offset, "committed");
        else if (auto const* moved = get_if<kafka::PositionMoved>(&is))
            write_for(moved->truncated ? "truncation" : "seek", *moved,
                      fmt::format(R"("from":{},"to":{})", moved->from.value, moved->to.value));
        else if (auto const* assigned = get_if<kafka::PartitionsAssigned>(&is))
            each("assigned", assigned->client, assigned->added);
        else if (auto const* revoked = get_if<kafka::PartitionsRevoked>(&is))
            each("revoked", revoked->client, revoked->partitions);
        else if (auto const* lost = get_if<kafka::PartitionsLost>(&is))
            each("revoked", lost->client, lost->partitions);
        else if (auto const* error = get_if<kafka::ClientError>(&is))
            write("error", error->client,
                  fmt::format(R"("call":{},"name":{})", quoted(error->call), quoted(error->name)));
        else if (auto const* finished = get_if<kafka::ClientFinished>(&is))
            write("closed", finished->client, "");
    }

    // The changes that an admin client can see.
    void see_cluster(kafka::Observation const& is)
    {
        if (auto const* commit = get_if<kafka::OffsetCommitted>(&is))
            write("commit",
                  fmt::format(R"("group":{},{},"to":{},"member":{})", quoted(commit->group),
                              partition_field(commit->partition), commit->offset.value,
                              !commit->member.empty() || commit->transactional));
        else if (auto const* deleted = get_if<kafka::OffsetDeleted>(&is))
            write("delete-offset", fmt::format(R"("group":{},{})", quoted(deleted->group),
                                               partition_field(deleted->partition)));
        else if (auto const* request = get_if<kafka::DeletionAsked>(&is))
            write_for("delete-records", *request, fmt::format(R"("to":{})", request->offset.value));
        else if (auto const* topic = get_if<kafka::TopicDeleted>(&is))
            write("delete-topic", fmt::format(R"("topic":{})", topic->topic.value));
        else if (auto const* change = get_if<kafka::PartitionChanged>(&is))
            write("partition", partition_field(change->partition));
    }

    void write_log(kafka::check::ReplicaEnd const& log, kafka::Offset high_watermark)
    {
        std::vector<std::string> batches;
        for (kafka::BatchRef const& batch : log.batches.one_by_one()) {
            auto const* const marker = batch->control ? end_marker_of(*batch) : nullptr;
            std::string_view kind = batch->transactional ? "transactional" : "plain";
            if (batch->control || batch->damaged)
                kind = marker == nullptr ? "unusable" : marker->committed() ? "commit" : "abort";
            batches.push_back(fmt::format(R"({{"kind":"{}","producer":{},"end":{},{}}})", kind,
                                          batch->producer_id.value, batch->end_offset().value,
                                          records_of({batch}, log.log_start)));
        }
        write("log", fmt::format(R"({},"start":{},"highWatermark":{},"batches":[{}])",
                                 partition_field(log.partition), log.log_start.value,
                                 high_watermark.value, fmt::join(batches, ",")));
    }

    kafka::Cluster const& cluster_;
    kafka::Names const& names_;
    std::vector<std::uint32_t> incarnations_;  // By client; 0 while it is down.
    sim::Instant now_;
    std::string text_;
};

}  // namespace

std::string client_events(RunRequest const& request)
{
    kafka::Cluster cluster(request.scenario, request.seed);
    ClientEventWriter writer(cluster);
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) { writer.see(fact); });
    kafka::RunResult const result = cluster.run();
    return writer.finish(cluster.state(), result);
}

}  // namespace odradek::cli
