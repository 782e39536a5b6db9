#include "tools/cli/report/explanation/breach.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace odradek::cli {

namespace {

Breach::Place place_of(std::string const& partition)
{
    return partition.empty()             ? Breach::Place::elsewhere
           : partition.starts_with("__") ? Breach::Place::internal_topic
                                         : Breach::Place::topic;
}

// Counts depend on how much the clients do, and times do not.
bool is_about(std::optional<kafka::Quantity> const& one,
              std::optional<kafka::Quantity> const& other)
{
    if (!one || !other)
        return one.has_value() == other.has_value();
    return one->unit != kafka::Quantity::Unit::duration ||
           (one->value / 2 <= other->value && other->value / 2 <= one->value);
}

}  // namespace

bool Breach::is_like(Breach const& other) const
{
    return kind == other.kind && name == other.name && place == other.place &&
           expected == other.expected && is_about(measured, other.measured);
}

std::vector<Breach> breaches(RunRecord const& record)
{
    std::vector<Breach> all;
    kafka::RunResult const& result = record.result;
    bool const was_caught = !result.inconclusive_because.empty();
    for (Complaint& complaint : complaints_of(record)) {
        Breach::Place const place = place_of(complaint.partition);
        if (was_caught)
            complaint.time = result.end;
        all.push_back(
            {std::move(complaint), was_caught ? Breach::Kind::law : Breach::Kind::verdict, place});
    }
    std::stable_sort(all.begin(), all.end(),
                     [](Breach const& a, Breach const& b) { return a.time < b.time; });
    if (record.outcome == Outcome::broken) {
        Complaint bug;
        // Behind the first line stand the seed and the moment.
        bug.name = record.error.substr(0, record.error.find('\n'));
        bug.what = record.error;
        bug.time = result.end;
        all.push_back({std::move(bug), Breach::Kind::bug, Breach::Place::elsewhere});
    }
    return all;
}

std::optional<Breach> choose_breach(std::vector<Breach> all, std::string const& wanted,
                                    std::vector<std::string> const& names)
{
    if (wanted.empty())
        std::erase_if(all, [&](Breach const& one) {
            return one.expected && std::find(names.begin(), names.end(), one.name) == names.end();
        });
    std::vector<Complaint> const complaints(all.begin(), all.end());
    std::optional<std::size_t> const chosen = choose_complaint(complaints, names, wanted);
    return chosen ? std::optional{std::move(all[*chosen])} : std::nullopt;
}

std::optional<kafka::shrink::Spot> spot_of(Breach const& breach, RunRecord const& record)
{
    for (kafka::PartitionResult const& one : record.result.partitions) {
        bool const is_there = one.name == breach.partition || one.name == breach.lacking_in;
        if (!is_there || one.name.starts_with("__"))
            continue;
        std::size_t const dash = one.name.rfind('-');
        kafka::shrink::Spot spot;
        spot.topic = one.name.substr(0, dash);
        std::from_chars(one.name.data() + dash + 1, one.name.data() + one.name.size(),
                        spot.partition);
        for (kafka::BrokerId const id : one.controller.replicas)
            spot.replicas.push_back(id.value);
        return spot;
    }
    return std::nullopt;
}

}  // namespace odradek::cli
