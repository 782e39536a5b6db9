#include "tools/cli/report/explanation/id_follower.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/base/observations/wire.h"
#include "model/base/text/utf8.h"
#include "model/check/history.h"
#include "model/cluster/external/gateway.h"
#include "model/serving/application/flows/id_location.h"
#include "model/serving/formats/program_text.h"

namespace odradek::cli {

namespace {

// The ID 7 is in "order-7" and "id:7", but not in "17", "0.7", "12:7" or "$7".
bool is_whole_id(std::string_view text, std::size_t begin, std::size_t end)
{
    auto const at = [&](std::size_t i) {
        return i < text.size() ? static_cast<unsigned char>(text[i]) : 0;
    };
    auto const continues = [&](std::size_t own, std::size_t next, std::size_t further) {
        bool const is_separator = at(next) == '.' || at(next) == ':' || at(next) == '-';
        return std::isalnum(at(next)) != 0 ||
               (is_separator && std::isdigit(at(own)) != 0 && std::isdigit(at(further)) != 0);
    };
    bool const is_index = at(begin - 1) == '$' || (at(begin - 1) == '[' && at(end) == ']' &&
                                                   std::isalpha(at(begin - 2)) != 0);
    return !is_index && !continues(begin, begin - 1, begin - 2) &&
           !continues(end - 1, end, end + 1);
}

// Keeps the path and a JSON body. Headers contain credentials, and numbers that are not IDs.
std::string without_http_headers(std::string const& request)
{
    std::size_t const version = request.find(" HTTP/1.");
    std::size_t const body = std::min(request.find(" {", version), request.find(" [", version));
    return request.substr(0, version) + request.substr(std::min(body, request.size()));
}

}  // namespace

IdFollower::IdFollower(kafka::Cluster const& cluster, std::string const& id,
                       std::size_t max_entries)
    : cluster_(cluster), max_entries_(max_entries)
{
    if (id.empty())
        return;
    trail_.id = kafka::serving::printable_line(id, SIZE_MAX);
    spellings_.push_back(id);
    std::uint64_t number = 0;
    if (std::from_chars(id.data(), id.data() + id.size(), number).ptr == id.data() + id.size())
        spellings_.push_back(kafka::uuid_of_id(number));
}

std::size_t IdFollower::find_id(std::string_view text) const
{
    // In a binary protocol, a long ID may follow a length that looks like a letter.
    constexpr std::size_t unique_size = 32;
    for (std::string const& id : spellings_)
        for (std::size_t at = text.find(id); at != text.npos; at = text.find(id, at + 1))
            if (id.size() >= unique_size || is_whole_id(text, at, at + id.size()))
                return at;
    return std::string_view::npos;
}

void IdFollower::search(std::string_view kind, std::string const& process, std::string const& lead,
                        std::string_view text)
{
    constexpr std::size_t context_bytes = 100;
    std::size_t const at = find_id(text);
    if (at == std::string_view::npos)
        return;
    std::string shown{text};
    if (at > 3 * context_bytes) {
        std::size_t const head = kafka::utf8_until(text.substr(0, context_bytes));
        shown.replace(head, kafka::utf8_until(text.substr(0, at - context_bytes)) - head, " ... ");
    }
    add({kind, cluster_.now(), process, lead + abbreviated_line(shown)});
}

void IdFollower::on_program_event(kafka::ProgramEvent const& event)
{
    using Kind = kafka::ProgramEvent::Kind;
    std::string const process = cluster_.names().client(event.client);
    if (event.kind == Kind::http_call)
        search("call", process, "", event.text);
    else if (event.kind == Kind::stdout_line || event.kind == Kind::stderr_line)
        search("output", process,
               event.kind == Kind::stdout_line ? "stdout: " : "stderr: ", event.text);
}

void IdFollower::on_observation(kafka::check::Fact const& observed)
{
    if (spellings_.empty())
        return;
    if (auto const* const append = get_if<kafka::RecordsAppended>(&observed.is)) {
        if (append->as_leader && append->batch->from_producer() && !append->batch->control)
            on_appended(*append);
    } else if (auto const* const request = get_if<kafka::ServiceRequest>(&observed.is)) {
        if (!request->responded)
            search("service", *observed.process,
                   fmt::format("receives from {}: ", cluster_.names().client(request->client)),
                   without_http_headers(request->text));
    } else if (auto const* const commit = get_if<kafka::OffsetCommitted>(&observed.is)) {
        for (RecordPosition& position : records_)
            if (position.partition == commit->partition && position.offset < commit->offset.value &&
                position.passing_groups.insert(commit->group).second)
                add({"group", cluster_.now(), *observed.process,
                     fmt::format("group {} commits past {} offset {}{}", commit->group,
                                 cluster_.names().partition(position.partition), position.offset,
                                 commit->transactional ? " in a transaction" : "")});
    }
}

// In a topic of a flow, only the flow's ID field is searched. In other topics, or if that field is
// empty, the ID may be anywhere in the record.
bool IdFollower::has_id(std::string const& topic, kafka::RecordInFile const& record) const
{
    bool is_declared = false;
    for (kafka::Flow const& flow : cluster_.scenario().application.flows)
        for (kafka::FlowEndpoint const* const end : {&flow.input, &flow.output}) {
            if (end->topic != topic)
                continue;
            std::string const id = kafka::serving::IdLocation(end->id).read(record);
            if (find_id(id) != std::string_view::npos)
                return true;
            is_declared |= !id.empty();
        }
    std::string text = record.key.value_or("") + " " + record.value.value_or("");
    for (kafka::HeaderInFile const& header : record.headers)
        text += " " + header.value.value_or("");
    return !is_declared && find_id(text) != std::string_view::npos;
}

void IdFollower::on_appended(kafka::RecordsAppended const& append)
{
    kafka::Names const& names = cluster_.names();
    std::string const topic{names.topic(append.partition.topic)};
    auto const& decoder = decoders_.try_emplace(topic, cluster_.scenario(), topic).first->second;
    for (kafka::RecordInFile& record : kafka::serving::producer_records(*append.batch)) {
        decoder.decode(record, cluster_.gateway().schema_registry()).apply_to(record);
        if (!has_id(topic, record))
            continue;
        if (records_.size() < max_entries_)
            records_.push_back({append.partition, record.offset});
        add({"record", cluster_.now(), names.client(names.process_of(append.batch->client)),
             fmt::format("writes {} offset {}, with {}", names.partition(append.partition),
                         record.offset, kafka::serving::record_sample(record))});
    }
}

void IdFollower::add(ProgramTrace::Entry entry)
{
    if (entry.kind != "group")
        trail_.last_seen = entry;
    trail_.entries.push_back(std::move(entry));
    if (trail_.entries.size() > max_entries_) {
        trail_.entries.erase(trail_.entries.begin() + std::ssize(trail_.entries) / 2);
        ++trail_.omitted;
    }
}

}  // namespace odradek::cli
