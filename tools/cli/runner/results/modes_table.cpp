#include "tools/cli/runner/results/modes_table.h"

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using kafka::AvailabilityResult;

std::string seconds_of(sim::Duration time)
{
    std::int64_t const hundredths = (time.ns + 5'000'000) / 10'000'000;
    return fmt::format("{}.{:02} s", hundredths / 100, hundredths % 100);
}

// The label of an admin request. Several topic creations, or deletions, share one label.
std::string heading_of(AvailabilityResult const& availability,
                       AvailabilityResult::Request const& request)
{
    if (auto const& operation = request.topic_operation)
        for (AvailabilityResult::Request const& other : availability.requests)
            if (other.topic_operation && other.topic_operation->kind == operation->kind &&
                other.topic_operation->topic != operation->topic)
                return fmt::format("{} topics", operation->verb());
    return sim::one_line(request.what);
}

// The maximum over all seeds.
std::string longest(std::vector<RunRecord const*> const& runs, std::string const& heading)
{
    sim::Duration maximum{};
    bool is_done = false;
    for (RunRecord const* run : runs)
        for (AvailabilityResult::Request const& entry : run->result.availability.requests)
            if (heading_of(run->result.availability, entry) == heading) {
                maximum = std::max(maximum, entry.took);
                is_done = true;
            }
    return is_done ? seconds_of(maximum) : "-";
}

// The latency from send() to acknowledgement, over all producers.
struct Sends {
    std::int64_t records{0};
    std::int64_t total_us{0};
    std::int64_t longest_us{0};

    void add(RunRecord const& run)
    {
        for (kafka::ClientResult const& client : run.result.clients) {
            auto const acknowledged = static_cast<std::int64_t>(client.records_acknowledged);
            records += acknowledged;
            total_us += acknowledged * client.latency_avg_us;
            longest_us = std::max(longest_us, client.latency_max_us);
        }
    }
    std::string mean() const
    {
        return records == 0 ? "-" : seconds_of(sim::Duration{total_us / records * 1000});
    }
    std::string longest() const
    {
        return records == 0 ? "-" : seconds_of(sim::Duration{longest_us * 1000});
    }
};

}  // namespace

std::string modes_table(Report const& report)
{
    std::vector<Variant> const& variants = report.sweep->variants;
    bool const has_both =
        std::any_of(variants.begin(), variants.end(), [&](Variant const& variant) {
            return variant.scenario->cluster.controllers.mode !=
                   variants.front().scenario->cluster.controllers.mode;
        });
    if (!has_both)
        return {};
    std::vector<std::string> requests;
    bool any_sends = false;
    for (RunRecord const& run : report.runs) {
        for (AvailabilityResult::Request const& entry : run.result.availability.requests)
            if (std::string const heading = heading_of(run.result.availability, entry);
                std::find(requests.begin(), requests.end(), heading) == requests.end())
                requests.push_back(heading);
        any_sends = any_sends || std::any_of(run.result.clients.begin(), run.result.clients.end(),
                                             [](auto const& client) { return client.producer; });
    }
    TextRows rows{{"", "no controller", "no leader"}};
    rows.front().insert(rows.front().end(), requests.begin(), requests.end());
    if (any_sends)
        rows.front().insert(rows.front().end(), {"avg latency", "max latency"});
    rows.front().emplace_back("messages");
    for (std::size_t v = 0; v < variants.size(); ++v) {
        std::vector<RunRecord const*> const runs = report.of_variant(v);
        if (runs.empty())
            continue;
        sim::Duration without_controller{};
        sim::Duration without_leader{};
        std::uint64_t messages = 0;
        Sends sends;
        for (RunRecord const* run : runs) {
            AvailabilityResult const& availability = run->result.availability;
            without_controller = std::max(without_controller, availability.without_controller);
            without_leader = std::max(without_leader, availability.without_leader);
            messages += run->result.messages;
            sends.add(*run);
        }
        std::vector<std::string>& row = rows.emplace_back(std::vector<std::string>{
            variant_text(variants[v]), seconds_of(without_controller), seconds_of(without_leader)});
        for (std::string const& request : requests)
            row.push_back(longest(runs, request));
        if (any_sends)
            row.insert(row.end(), {sends.mean(), sends.longest()});
        row.push_back(std::to_string(messages / runs.size()));
    }
    return aligned_text(rows, "lr") + "\n";
}

}  // namespace odradek::cli
