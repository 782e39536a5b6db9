#include "model/check/verdicts.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace odradek::kafka::check {

std::string to_ms(sim::Duration duration)
{
    constexpr std::int64_t ms = 1'000'000;
    return to_string(duration.ns < ms ? duration : sim::Duration{duration.ns / ms * ms});
}

std::string offsets_text(std::int64_t begin, std::int64_t end)
{
    return end - begin == 1 ? fmt::format("offset {}", begin)
                            : fmt::format("offsets {}..{}", begin, end - 1);
}

Violation violation_at(Fact const& fact, TopicPartition partition, std::string what,
                       std::vector<Proof> proofs)
{
    return violation_of(partition, {fact.time, fact.event}, 1, std::move(what), std::move(proofs));
}

Violation violation_of(TopicPartition partition, Moment at, std::uint64_t count, std::string what,
                       std::vector<Proof> proofs)
{
    Violation violation =
        violation_with_life(partition, at, count, std::move(what), std::move(proofs));
    violation.events.clear();
    if (at.event != 0)
        violation.events.push_back(at.event);
    return violation;
}

Violation violation_with_life(TopicPartition partition, Moment at, std::uint64_t count,
                              std::string what, std::vector<Proof> life)
{
    Violation violation;
    violation.partition = partition;
    violation.count = count;
    violation.what = std::move(what);
    violation.time = at.time;
    // Events are numbered as they are handled, and a handler states some facts for a little later
    // (a disk that has yet to write), so time comes first.
    std::stable_sort(life.begin(), life.end(), [](Proof const& a, Proof const& b) {
        return std::pair(a.at.time, a.at.event) < std::pair(b.at.time, b.at.event);
    });
    for (Proof& proof : life) {
        if (proof.at.event == 0 && proof.at.time == sim::Instant{})
            continue;
        violation.because.push_back(fmt::format("{}  {}", to_string(proof.at.time), proof.what));
        violation.facts.push_back(std::move(proof.what));
        violation.events.push_back(proof.at.event);
        violation.evidence.push_back(proof.at);
    }
    return violation;
}

std::optional<Moment> Violation::decisive() const
{
    std::optional<Moment> last;
    for (Moment const& moment : evidence)
        if (moment.event != 0)
            last = moment;
    bool const has_own_event =
        !events.empty() && !std::ranges::contains(evidence, events.back(), &Moment::event);
    return has_own_event && (!last || last->time <= time) ? Moment{time, events.back()} : last;
}

Violation concerning(Subject subject, Violation violation, ViolationReason reason)
{
    violation.subject = std::move(subject);
    violation.reason = reason;
    return violation;
}

void Verdicts::violated(LawId law, Violation violation, std::vector<RecordId> records)
{
    violation.name = laws[law.value].name;
    violation.unit = laws[law.value].counts;
    if (!violation.subject.client && !records.empty())
        violation.subject.client = records.front().client;
    violation.records = std::move(records);
    if (wants_case(law, violation.partition))
        cases_[{laws[law.value].name, violation.partition}].push_back(violation);
    if (count_again(law, violation.partition, violation.subject, violation.count))
        return;
    seen_[law.value].violated += violation.count;
    heard(law).push_back(std::move(violation));
}

void Verdicts::property_violated(std::string name, Violation violation)
{
    auto const known = std::ranges::find_if(violations_, [&](Violation const& one) {
        // `allow` and `require` can select a topic, group or workload.
        return one.is_property && one.name == name &&
               one.partition.topic == violation.partition.topic &&
               one.subject.has_owner_of(violation.subject) &&
               one.subject.client == violation.subject.client;
    });
    if (known != violations_.end()) {
        known->count += violation.count;
        return;
    }
    violation.name = std::move(name);
    violation.is_property = true;
    violations_.push_back(std::move(violation));
}

Violation* Verdicts::find(LawId law, TopicPartition partition)
{
    for (Violation& violation : heard(law))
        if (violation.partition == partition && violation.name == laws[law.value].name)
            return &violation;
    return nullptr;
}

bool Verdicts::wants_case(LawId law, TopicPartition partition)
{
    constexpr std::size_t max_cases = 10'000;
    return itemizes_ && seen_[law.value].heard == Heard::violation &&
           cases_[{laws[law.value].name, partition}].size() < max_cases;
}

std::vector<Violation> Verdicts::cases_of(Violation const& violation) const
{
    std::vector<Violation> cases;
    if (auto const found = cases_.find({violation.name, violation.partition});
        found != cases_.end())
        for (Violation const& one : found->second)
            if (one.subject.has_owner_of(violation.subject))
                cases.push_back(one);
    if (cases.empty())
        cases.emplace_back(violation).count = 1;
    return cases;
}

bool Verdicts::violated_again(LawId law, TopicPartition partition, std::uint64_t count)
{
    return !wants_case(law, partition) && count_again(law, partition, {}, count);
}

bool Verdicts::count_again(LawId law, TopicPartition partition, Subject const& owner,
                           std::uint64_t count)
{
    if (seen_[law.value].heard == Heard::nothing) {
        seen_[law.value].violated += count;
        return true;
    }
    auto const known = std::ranges::find_if(heard(law), [&](Violation const& one) {
        return one.partition == partition && one.name == laws[law.value].name &&
               one.subject.has_owner_of(owner);
    });
    if (known == heard(law).end())
        return false;
    known->count += count;
    seen_[law.value].violated += count;
    return true;
}

void Verdicts::discard(LawId law)
{
    std::erase_if(heard(law),
                  [&](Violation const& one) { return one.name == laws[law.value].name; });
    seen_[law.value].exercised = 0;
    seen_[law.value].violated = 0;
}

std::vector<sim::Property> Verdicts::properties(bool with_programs) const
{
    std::vector<sim::Property> all;
    for (std::size_t i = 0; i < std::size(laws); ++i)
        if (laws[i].is_judged_in_runs() &&
            (!laws[i].needs_feature() ||
             (features_ & (1U << static_cast<unsigned>(laws[i].judged))) != 0) &&
            (with_programs || laws[i].judged != Law::Judged::with_programs))
            all.push_back({.name = std::string(laws[i].name),
                           .kind = laws[i].kind,
                           .law = std::string(laws[i].sentence),
                           .exercised = seen_[i].exercised,
                           .violated = seen_[i].violated});
    return all;
}

}  // namespace odradek::kafka::check
