#include "model/serving/application/flows/item_stream.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/observations/controller.h"
#include "model/base/text/text_template.h"
#include "model/scenario/input/passwords.h"
#include "model/serving/application/flows/row_text.h"
#include "model/serving/formats/program_text.h"
#include "sim/trace/digest.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t line_sample_bytes = 200;

// An ID or a key may be as large as a record.
std::string bounded_identifier(std::string const& text)
{
    constexpr std::size_t kept = 100;
    if (text.size() <= kept)
        return text;
    sim::Digest digest;
    digest.add(text);
    return text.substr(0, kept) + digest.text();
}

// An ID from which a password was removed is unknown.
std::string unless_masked(std::string const& id)
{
    return id.find(hidden_password) == std::string::npos ? id : "";
}

constexpr std::string_view response_location = "response:";
constexpr std::string_view captured_location = "captured:";
constexpr std::string_view template_location = "template:";

// Header names are in lower case, because HTTP ignores their case.
RecordInFile response_as_record(HttpCall const& call)
{
    RecordInFile record{.value = call.response};
    for (auto const& [name, value] : call.response_headers)
        record.headers.push_back({lower(name), value});
    return record;
}

// Translates a location in a response into one in response_as_record().
std::string location_in_record(std::string const& id)
{
    if (!id.starts_with(response_location))
        return id;
    std::string const rest = id.substr(response_location.size());
    std::string_view const place = without_id_pattern(rest);
    return rest.starts_with('/') ? "json:" + rest : lower(place) + rest.substr(place.size());
}

}  // namespace

ItemStream::ItemStream(FlowEndpoint const& endpoint, RecordDecoder decoder, ProgramRules rules)
    : endpoint_(endpoint),
      has_escaped_rows_(!endpoint.query.empty() && rules != ProgramRules::original),
      decoder_(std::move(decoder)),
      location_(location_in_record(endpoint.id)),
      pattern_(endpoint.line)
{
    for (auto const& [location, values] : endpoint.filter)
        filter_.emplace_back(location, values);
    if (is_query())
        query_problem_ = "has no result of its query";
}

bool ItemStream::passes_filter(RecordInFile const& record)
{
    bool const passes = std::ranges::all_of(filter_, [&](auto const& condition) {
        return std::ranges::count(condition.second, condition.first.read(record)) != 0;
    });
    if (!passes && filtered_sample_.empty())
        filtered_sample_ = record_sample(record);
    return passes;
}

void ItemStream::on_call(HttpCall const& call)
{
    bool const reads_response = endpoint_.id.starts_with(response_location);
    if (call.workload != endpoint_.http || !passes_filter(call.request) ||
        (reads_response && !call.has_succeeded()))
        return;
    RecordInFile const source = reads_response ? response_as_record(call) : call.request;
    std::string id;
    if (endpoint_.id.starts_with(template_location))
        TextTemplate(endpoint_.id.substr(template_location.size()))
            .write({.id = std::stoull(call.request.key.value_or("0"))}, id);
    else if (!endpoint_.id.starts_with(captured_location))
        id = unless_masked(endpoint_.id == "uuid" ? call.uuid : location_.read(source));
    else if (auto const value = call.captured.find(endpoint_.id.substr(captured_location.size()));
             value != call.captured.end())
        id = unless_masked(value->second);
    // In a response that is plain text, a word without a digit may belong to an error message.
    std::string outcome = call.outcome;
    if (endpoint_.id.starts_with("response:value") && id.find_first_of("0123456789") == id.npos)
        outcome +=
            fmt::format(" with the text `{}`", printable_line(call.response, line_sample_bytes));
    add({.id = id,
         .written = call.at,
         .client = *call.server,
         .sample = id.empty() ? record_sample(source) : outcome,
         .state = call.has_succeeded() ? FlowItem::State::committed : FlowItem::State::lost,
         .readable_at = call.at.time});
}

void ItemStream::on_query_result(ObserverContext const& context, sim::Instant drain_start,
                                 std::int32_t status, std::string_view output)
{
    query_problem_.clear();
    if (status != 0) {
        query_problem_ = fmt::format("cannot read its rows: the query {}: {}",
                                     exit_status_text(status), printable_line(output, 1000));
        return;
    }
    check::Moment const seen{last_query_ ? context.now : std::min(drain_start, context.now),
                             context.event};
    last_query_ = context.now;
    std::vector<FlowItem> rows;
    while (!output.empty()) {
        std::string_view row = output.substr(0, output.find('\n'));
        output.remove_prefix(std::min(row.size() + 1, output.size()));
        row.remove_prefix(std::min(row.find_first_not_of(' '), row.size()));
        row = row.substr(0, row.find_last_not_of(" \r") + 1);
        if (row.empty())
            continue;
        row = row.substr(0, row.find('\t'));
        std::string const id =
            unless_masked(has_escaped_rows_ ? unescape_row(row) : std::string{row});
        FlowItem const* const earlier = first_committed(bounded_identifier(id));
        check::Moment const written = earlier != nullptr ? earlier->written : seen;
        rows.push_back({.id = id,
                        .written = written,
                        .sample = !id.empty()   ? ""
                                  : row.empty() ? "an empty first column"
                                                : "a password",
                        .state = FlowItem::State::committed,
                        .readable_at = written.time});
    }
    std::ranges::stable_sort(rows, {}, [](FlowItem const& row) { return row.written.time; });
    for (FlowItem const& row : items_)
        earlier_rows_.insert(row.id);
    items_.clear();
    by_id_.clear();
    ++revision_;
    for (FlowItem& row : rows)
        add(std::move(row));
}

std::string ItemStream::query_name() const
{
    return endpoint_.service.empty()
               ? fmt::format("the output of `{}`",
                             printable_line(endpoint_.command, line_sample_bytes))
               : endpoint_.service;
}

void ItemStream::add(FlowItem item)
{
    if (is_full())
        return;
    item.kind = endpoint_.kind();
    item.id = bounded_identifier(item.id);
    if (item.key)
        item.key = bounded_identifier(*item.key);
    if (!item.id.empty())
        by_id_[item.id].push_back(items_.size());
    items_.push_back(item);  // A copy has no spare capacity.
}

void ItemStream::on_line(ObserverContext const& context, std::string_view line)
{
    // An ID with a removed password is unknown. The pattern would end the ID at the asterisks that
    // mask the password, so a word replaces them.
    constexpr std::string_view stars = hidden_password;
    constexpr std::string_view word = "_removed_password_";
    bool const are_stars_masks = endpoint_.line.find(stars) == std::string::npos;
    std::string text{line};
    for (std::size_t at = 0; are_stars_masks && (at = text.find(stars, at)) != text.npos;)
        text.replace(at, stars.size(), word);
    for (LinePattern::Match& match : pattern_.find_all(text))
        add({.id = match.id.find(word) == std::string::npos ? std::move(match.id) : "",
             .key = std::move(match.key),
             .written = {context.now, context.event},
             .client = context.origin.client,
             .sample = printable_line(line, line_sample_bytes),
             .state = FlowItem::State::committed,
             .readable_at = context.now});
    if (items_.empty() && (unmatched_line_.empty() || pattern_.resembles(line)))
        unmatched_line_ = printable_line(line, line_sample_bytes);
}

// A filter must not hide a record just because it is undecodable.
void ItemStream::add_record(ObserverContext const& context, RecordsAppended const& appended,
                            RecordInFile record)
{
    DecodedRecord const decoded = decoder_.decode(record, context.registry);
    std::string const summary = decoded.has_schema() ? decoded.summary(record) : "";
    decoded.apply_to(record);
    bool const passes = passes_filter(record);
    if (!passes && decoded.problem().empty())
        return;
    std::string const id = passes ? location_.read(record) : "";
    bool const is_invalid = decoded.key.is_invalid || decoded.value.is_invalid;
    add({.id = id,
         .key = record.key,
         .written = {context.now, context.event},
         .client = context.names.process_of(appended.batch->client),
         .sample = !id.empty()                 ? ""
                   : decoded.problem().empty() ? record_sample(record)
                                               : summary,
         .partition = appended.partition,
         .offset = Offset{record.offset},
         .is_tombstone = !record.value && location_.is_in_value(),
         .decoded = summary,
         .decoding_problem = decoded.problem(),
         .is_invalid = is_invalid,
         .fails_filter = !passes && is_invalid});
}

void ItemStream::on_appended(ObserverContext const& context, RecordsAppended const& appended)
{
    RecordBatch const& batch = *appended.batch;
    PartitionHistory& history = partitions_[appended.partition];
    if (!appended.as_leader)
        return history.on_replicated(appended.broker, batch);
    std::size_t const first = items_.size();
    if (batch.from_producer() && !batch.control)
        for (RecordInFile& record : producer_records(batch))
            add_record(context, appended, std::move(record));
    history.on_leader_append({items_, context.now}, appended, first);
}

void ItemStream::observe(ObserverContext const& context, Observation const& observation)
{
    if (!is_topic() || is_full())
        return;
    PartitionHistory::Context const log{items_, context.now};
    if (auto const* const appended = of_topic<RecordsAppended>(observation)) {
        on_appended(context, *appended);
    } else if (auto const* const moved = of_topic<HighWatermarkAdvanced>(observation)) {
        partitions_[moved->partition].on_high_watermark(log, *moved);
    } else if (auto const* const leader = of_topic<BecameLeader>(observation)) {
        partitions_[leader->partition].on_elected(log, *leader);
        ++revision_;
    } else if (auto const* const loaded = of_topic<LogRecovered>(observation)) {
        if (!loaded->batches.empty())
            partitions_[loaded->partition].on_replicated(loaded->broker, *loaded->batches.back());
    } else if (auto const* const raised = of_topic<LogStartRaised>(observation)) {
        partitions_[raised->partition].on_deleted(log, raised->to);
    } else if (auto const* const segment = of_topic<SegmentDeleted>(observation)) {
        partitions_[segment->partition].on_deleted(log, segment->to);
    } else if (auto const* const compacted = of_topic<LogCompacted>(observation)) {
        partitions_[compacted->partition].on_compacted(log, *compacted);
    } else if (auto const* const created = get_if<TopicCreated>(&observation)) {
        if (created->name == endpoint_.topic)
            topics_.insert(created->topic);
    } else if (auto const* const deleted = get_if<TopicDeleted>(&observation)) {
        for (auto& [partition, history] : partitions_)
            if (partition.topic == deleted->topic)
                history.on_deleted(log, Offset{INT64_MAX});
    }
}

void ItemStream::on_sent(ObserverContext const& context, RecordBatch const& batch)
{
    if (sent_ids_.size() >= max_items)
        return;
    check::BatchIdentity const identity(batch);
    Send const send{{context.now, context.event}, context.origin.client};
    if (sends_.insert_or_assign(identity, send).second)
        for (RecordInFile& record : producer_records(*batch.stamped(Offset{0}, Epoch{0}))) {
            decoder_.decode(record, context.registry).apply_to(record);
            if (passes_filter(record))
                sent_ids_[bounded_identifier(location_.read(record))] = identity;
        }
}

void ItemStream::on_response(ObserverContext const& context, Message const& request,
                             Message const& response)
{
    if (auto const* const fetched = get_if<kafka::FetchResponse>(&response)) {
        for (FetchPartitionResponse const& part : fetched->partitions)
            if (auto const known = partitions_.find(part.partition); known != partitions_.end())
                for (BatchRef const& batch : part.batches)
                    known->second.on_fetched({items_, context.now}, *batch);
    } else if (auto const* const shared = get_if<kafka::ShareFetchResponse>(&response)) {
        for (ShareFetchPartitionResponse const& part : shared->partitions)
            if (auto const known = partitions_.find(part.partition); known != partitions_.end())
                for (BatchRef const& batch : part.batches)
                    known->second.on_fetched({items_, context.now}, *batch);
    } else if (auto const* const produced = get_if<kafka::ProduceResponse>(&response)) {
        std::map<TopicPartition, std::optional<Error>> errors;
        for (ProducePartitionResponse const& part : produced->partitions)
            errors[part.partition] = part.error;
        for (ProducePartition const& part : get<kafka::ProduceRequest>(request).partitions)
            if (auto const sent = sends_.find(check::BatchIdentity(*part.batch));
                sent != sends_.end())
                sent->second = {
                    {context.now, context.event}, context.origin.client, errors[part.partition]};
    }
}

std::vector<FlowItem const*> ItemStream::with_id(std::string const& id) const
{
    std::vector<FlowItem const*> found;
    if (auto const known = by_id_.find(id); known != by_id_.end())
        for (std::size_t const index : known->second)
            found.push_back(&items_[index]);
    return found;
}

FlowItem const* ItemStream::first_committed(std::string const& id) const
{
    if (auto const known = by_id_.find(id); known != by_id_.end())
        for (std::size_t const index : known->second)
            if (items_[index].is_committed())
                return &items_[index];
    return nullptr;
}

ItemStream::Send const* ItemStream::last_send(std::string const& id) const
{
    auto const known = sent_ids_.find(id);
    return known != sent_ids_.end() ? &sends_.at(known->second) : nullptr;
}

std::string ItemStream::why_empty() const
{
    if (is_query())
        return "the query returned no rows";
    if (items_.empty() && !filtered_sample_.empty())
        return "nothing passed the filter; compare it with the first item, which has " +
               filtered_sample_;
    if (is(FlowEndpoint::Kind::call))
        return items_.empty() ? endpoint_.http + " made no successful call"
                              : fmt::format("no call has an ID at `{}`; the first one has {}",
                                            printable_line(endpoint_.id, line_sample_bytes),
                                            items_.front().sample);
    if (!is_topic() && unmatched_line_.empty())
        return "the programs printed nothing; they must flush their output after each line";
    if (!is_topic())
        return fmt::format("the pattern `{}` never matched; compare it with the line `{}`",
                           printable_line(endpoint_.line, line_sample_bytes), unmatched_line_);
    if (topics_.empty())
        return fmt::format("the topic {} was never created; check its name", endpoint_.topic);
    if (items_.empty())
        return fmt::format("nothing was written to {}", endpoint_.topic);
    return fmt::format("no record of {} has an ID at `{}`; compare that location with the first "
                       "record, which has {}",
                       endpoint_.topic, printable_line(endpoint_.id, line_sample_bytes),
                       items_.front().sample);
}

}  // namespace odradek::kafka::serving
