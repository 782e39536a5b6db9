#include "tools/cli/report/explanation/program_trace.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/chronicle.h"
#include "model/analysis/explain/deed_words.h"
#include "model/analysis/explain/planned_end.h"
#include "model/analysis/view/nodes.h"
#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/base/observations/wire.h"
#include "model/base/text/utf8.h"
#include "model/base/words/group.h"
#include "model/cluster/faults/request_faults.h"
#include "model/cluster/situation.h"
#include "tools/cli/report/explanation/decoded_records.h"
#include "tools/cli/report/explanation/id_follower.h"

namespace odradek::cli {

namespace {

class ProgramTracer {
public:
    ProgramTracer(kafka::Cluster const& cluster, kafka::Finding const& violation, bool full)
        : cluster_(cluster),
          records_(cluster),
          follower_(cluster, violation.item_id, full ? 600 : 12),
          times_(decisive_times(evidence_times(violation),
                                kafka::explain::planned_settle(cluster.scenario()))),
          scale_(full ? 50 : 1),
          shows_polling_(
              full ||
              kafka::lists_name("group-stuck request-storm commit-past-unfetched", violation.name))
    {
    }

    void on_program_event(kafka::ProgramEvent const& event)
    {
        using Kind = kafka::ProgramEvent::Kind;
        follower_.on_program_event(event);
        if (event.kind == Kind::stdout_line || event.kind == Kind::stderr_line)
            add("output", instance(event.client),
                (event.kind == Kind::stdout_line ? "stdout: " : "stderr: ") + event.text);
        else
            add(event.kind == Kind::http_call ? "call" : "lifecycle", instance(event.client),
                event.text);
    }

    void on_observation(kafka::check::Fact const& observed)
    {
        auto const partition = [&](auto const* event) {
            return cluster_.names().partition(event->partition);
        };
        follower_.on_observation(observed);
        for (DecodedRecords::Line const& line : records_.appended(observed.is))
            if (line.writer < cluster_.clients().size())
                add("record", instance(line.writer), line.text());
        if (auto const* const request = get_if<kafka::ExternalRequest>(&observed.is)) {
            if (!request->responded)
                on_request(*request, *observed.process);
        } else if (auto const* const served = get_if<kafka::ServiceRequest>(&observed.is)) {
            on_service_request(*served, *observed.process);
        } else if (auto const* const written = get_if<kafka::RecordsAcknowledged>(&observed.is)) {
            if (written->base_offset != kafka::no_offset)
                add_request(written->client,
                            fmt::format("write to {} is acknowledged at offset {}",
                                        partition(written), written->base_offset.value));
        } else if (auto const* const error = get_if<kafka::ProduceError>(&observed.is)) {
            add_request(error->client, fmt::format("write to {} fails with {}", partition(error),
                                                   to_string(error->error)));
        } else if (auto const* const commit = get_if<kafka::OffsetCommitted>(&observed.is)) {
            add("group", *observed.process,
                fmt::format("group {} commits offset {} of {}{}", commit->group,
                            commit->offset.value, partition(commit),
                            commit->transactional ? " in a transaction" : ""));
        } else if (auto const* const group = get_if<kafka::GroupStateChanged>(&observed.is)) {
            add("group", *observed.process,
                fmt::format("group {} becomes {}{}", group->group, name_of(group->to),
                            group->reason.empty()
                                ? ""
                                : ": " + kafka::words::group_reason_text(group->reason)));
        }
    }

    // The gateway notes dropped requests and responses at the instance's node.
    void on_story_event(sim::StoryEvent const& event)
    {
        if (!event.node.empty() && !kafka::explain::is_program_event(event) &&
            cluster_.last().to_process &&
            kafka::view::client(cluster_, cluster_.last().node).is_external)
            for (std::string const& note : event.notes)
                add("lifecycle", event.node, note);
    }

    ProgramTrace finish()
    {
        offer_trigger();
        for (kafka::Deed applied : effective_actions(cluster_)) {
            sim::Instant const end =
                applied.undone.value_or(applied.action.lasts ? cluster_.heal_time() : applied.at);
            if (applied.action.lasts)
                applied.action.lasts = kafka::DurationSpec::constant(end - applied.at);
            offer({"fault", applied.at, "", kafka::explain::words_of(applied, cluster_)}, end);
        }
        offer({"lifecycle", cluster_.heal_time(), "", "all faults are healed"},
              cluster_.heal_time());
        std::map<std::uint64_t, Entry> kept;
        for (auto const& [kind, entries] : by_kind_)
            kept.merge(entries.by_position());
        ProgramTrace trace{{}, offered_ - kept.size(), follower_.trail()};
        for (auto& [position, entry] : kept)
            trace.entries.push_back(std::move(entry));
        // A fault follows the request that triggered it, and precedes its effect on an instance.
        auto const order = [](Entry const& entry) {
            return std::pair{entry.time, entry.process.empty()       ? 1
                                         : entry.kind == "lifecycle" ? 2
                                                                     : 0};
        };
        std::stable_sort(trace.entries.begin(), trace.entries.end(),
                         [&](Entry const& a, Entry const& b) { return order(a) < order(b); });
        return trace;
    }

private:
    using Entry = ProgramTrace::Entry;

    std::string const& instance(std::uint32_t client) const
    {
        return cluster_.name(cluster_.clients()[client]);
    }

    bool is_program(std::uint32_t client) const
    {
        kafka::Situation const layout = cluster_.situation();
        return client < layout.roster.plans().size() &&
               layout.program(layout.roster.plans()[client]) != nullptr;
    }

    void add_request(std::uint32_t sender, std::string_view text)
    {
        if (std::uint32_t const client = cluster_.names().process_of(sender); is_program(client))
            add("request", instance(client), text);
    }

    void on_request(kafka::ExternalRequest const& request, std::string const& broker)
    {
        std::uint32_t const client = cluster_.names().process_of(request.client);
        if (!is_program(client))
            return;
        offer_trigger();
        Entry entry{"request", cluster_.now(), instance(client),
                    fmt::format("{} request reaches {}", request.api, broker)};
        if (shows_polling_ ||
            !kafka::lists_name("Fetch Heartbeat ConsumerGroupHeartbeat Metadata ApiVersions",
                               request.api))
            offer(std::move(entry), cluster_.now());
        else
            last_poll_ = std::move(entry);
    }

    // The first line is enough to identify an HTTP request.
    void on_service_request(kafka::ServiceRequest const& request, std::string const& server)
    {
        constexpr std::size_t longest = 100;
        std::string const text = request.text.substr(0, request.text.find(" HTTP/1."));
        if (!request.responded && !text.empty())
            add("service", server,
                fmt::format("receives from {}: {}{}", instance(request.client),
                            text.substr(0, longest), text.size() > longest ? "..." : ""));
    }

    // A polling request matters if it triggered a fault, which then follows within 1 ns.
    void offer_trigger()
    {
        std::optional<Entry> const poll = std::exchange(last_poll_, std::nullopt);
        auto const& actions = cluster_.deeds();
        for (auto applied = actions.rbegin();
             poll && applied != actions.rend() && applied->at >= poll->time; ++applied)
            if ((applied->at - poll->time).ns <= 1)
                return offer(*poll, poll->time);
    }

    void add(std::string_view kind, std::string const& process, std::string_view text)
    {
        offer({kind, cluster_.now(), process, abbreviated_line(text)}, cluster_.now());
    }

    // Each kind has its own limit, so that a verbose program cannot displace the faults.
    void offer(Entry entry, sim::Instant end)
    {
        std::size_t const limit =
            entry.kind == "output" || entry.kind == "request" || entry.kind == "service" ? 6 : 4;
        std::int64_t const distance = weighted_distance(times_, entry.time, end);
        auto& entries = by_kind_.try_emplace(entry.kind, limit * scale_).first->second;
        entries.offer(distance, offered_++, std::move(entry));
    }

    kafka::Cluster const& cluster_;
    DecodedRecords records_;
    IdFollower follower_;
    DecisiveTimes times_;
    std::size_t scale_;
    bool shows_polling_;
    std::optional<Entry> last_poll_;
    std::map<std::string_view, NearestItems<Entry>> by_kind_;
    std::uint64_t offered_{0};
};

}  // namespace

ProgramTrace trace_programs(kafka::Cluster& cluster, kafka::Finding const& violation, bool full)
{
    ProgramTracer tracer(cluster, violation, full);
    cluster.listen_to_programs(
        [&](kafka::ProgramEvent const& event) { tracer.on_program_event(event); });
    cluster.listen_to_facts(
        [&](kafka::check::Fact const& observed) { tracer.on_observation(observed); });
    cluster.listen([&](sim::StoryEvent const& event) { tracer.on_story_event(event); });
    cluster.run_until(kafka::explain::planned_settle(cluster.scenario()));
    cluster.listen({});
    cluster.listen_to_facts({});
    cluster.listen_to_programs({});
    return tracer.finish();
}

std::vector<kafka::Deed> effective_actions(kafka::Cluster const& cluster)
{
    std::vector<kafka::Deed> actions;
    std::uint32_t request_fault = 0;
    for (kafka::Deed const& applied : cluster.deeds())
        if (!std::holds_alternative<kafka::DropDetails>(applied.action.with) ||
            cluster.request_faults().has_fired(request_fault++))
            actions.push_back(applied);
    return actions;
}

std::string abbreviated_line(std::string_view line)
{
    constexpr std::size_t limit = 400;
    if (line.size() <= limit)
        return std::string{line};
    std::size_t const kept = kafka::utf8_until(line.substr(0, limit));
    return fmt::format("{} ... [{} more bytes]", line.substr(0, kept), line.size() - kept);
}

}  // namespace odradek::cli
