// Collects the inputs or the outputs of a flow (see flow_checker.h): records, printed lines, HTTP
// calls or database rows.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/external/setup.h"
#include "model/base/process/message.h"
#include "model/check/replication/ledger.h"
#include "model/scenario/sections/application.h"
#include "model/serving/application/flows/http_call.h"
#include "model/serving/application/flows/id_location.h"
#include "model/serving/application/flows/line_pattern.h"
#include "model/serving/application/flows/partition_history.h"
#include "model/serving/observer/observer_context.h"
#include "model/serving/schemas/record_decoder.h"

namespace odradek::kafka::serving {

class ItemStream {
public:
    static constexpr std::size_t max_items = 1'000'000;

    // A program's latest attempt to produce a record.
    struct Send {
        check::Moment at;
        std::uint32_t client{0};
        std::optional<Error> response{};
    };

    ItemStream(FlowEndpoint const& endpoint, RecordDecoder decoder, ProgramRules rules);

    void observe(ObserverContext const& context, Observation const& observation);
    void on_line(ObserverContext const& context, std::string_view line);
    void on_call(HttpCall const& call);
    // Replaces the rows. Each counts as written when it was first seen, but the rows of the first
    // result count as written at `drain_start`.
    void on_query_result(ObserverContext const& context, sim::Instant drain_start,
                         std::int32_t status, std::string_view output);
    void on_sent(ObserverContext const& context, RecordBatch const& batch);
    void on_response(ObserverContext const& context, Message const& request,
                     Message const& response);

    FlowEndpoint const& endpoint() const { return endpoint_; }
    bool is(FlowEndpoint::Kind kind) const { return endpoint_.kind() == kind; }
    bool is_topic() const { return is(FlowEndpoint::Kind::record); }
    bool is_query() const { return is(FlowEndpoint::Kind::row); }
    bool has_declared_schema() const { return decoder_.has_declared_schema(); }
    std::string query_name() const;  // "db", or "the output of `COMMAND`"
    sim::Instant last_query() const { return last_query_.value_or(sim::Instant{}); }
    // Not empty if the query has not run, or its last run failed.
    std::string const& query_problem() const { return query_problem_; }
    std::vector<FlowItem> const& items() const { return items_; }  // In the order of writing.
    std::map<std::string, std::vector<std::size_t>> const& by_id() const { return by_id_; }
    std::vector<FlowItem const*> with_id(std::string const& id) const;
    FlowItem const* first_committed(std::string const& id) const;  // Or null.
    Send const* last_send(std::string const& id) const;            // Or null.
    bool had_row(std::string const& id) const { return earlier_rows_.contains(id); }
    bool is_full() const { return items_.size() >= max_items; }
    // The number of leader elections and query results. Only these can undo a commit, an abort or a
    // loss.
    std::uint64_t revision() const { return revision_; }
    // The likely reason why no item has an ID.
    std::string why_empty() const;

private:
    void add(FlowItem item);
    bool passes_filter(RecordInFile const& record);
    void add_record(ObserverContext const& context, RecordsAppended const& appended,
                    RecordInFile record);
    void on_appended(ObserverContext const& context, RecordsAppended const& appended);
    // Null unless the observation has this type and concerns this topic.
    template <class Event>
    Event const* of_topic(Observation const& observation) const
    {
        auto const* const event = get_if<Event>(&observation);
        return event != nullptr && topics_.contains(event->partition.topic) ? event : nullptr;
    }

    FlowEndpoint endpoint_;
    bool has_escaped_rows_;
    RecordDecoder decoder_;
    IdLocation location_;
    LinePattern pattern_;
    std::vector<std::pair<IdLocation, std::vector<std::string>>> filter_;
    std::vector<FlowItem> items_;
    std::map<std::string, std::vector<std::size_t>> by_id_;
    std::set<TopicId> topics_;  // Several, if the topic was created again.
    std::map<TopicPartition, PartitionHistory> partitions_;
    std::uint64_t revision_{0};
    std::map<std::string, check::BatchIdentity> sent_ids_;
    std::map<check::BatchIdentity, Send> sends_;
    std::string unmatched_line_;
    std::string filtered_sample_;
    std::set<std::string> earlier_rows_;  // The IDs in any query result before the last.
    std::string query_problem_;
    std::optional<sim::Instant> last_query_;  // The time of the last successful query.
};

}  // namespace odradek::kafka::serving
