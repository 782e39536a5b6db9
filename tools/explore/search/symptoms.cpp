#include "tools/explore/search/symptoms.h"

#include <algorithm>
#include <map>
#include <optional>

#include <fmt/format.h>

#include "tools/explore/space/baseline.h"
#include "tools/text/counted.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

bool belongs_to_topics(std::string const& partition, std::set<std::string> const& topics)
{
    return topics.contains(partition.substr(0, partition.rfind('-')));
}

std::vector<Symptom> violation_symptoms(RunRecord const& run, std::set<std::string> const& topics)
{
    kafka::RunResult const& result = run.result;
    std::uint64_t lost = 0;
    std::map<bool, std::uint64_t> duplicated;  // By whether the scenario allows them.
    std::optional<Symptom> other;
    for (std::size_t i = 0; i < result.violations.size(); ++i) {
        kafka::check::Violation const& violation = result.violations[i];
        bool const counts = belongs_to_topics(run.violation_partitions[i], topics);
        if (counts && is_loss_invariant(violation.name) && result.records->lost != 0)
            lost += violation.count;
        else if (counts && violation.name == "duplicate")
            duplicated[result.expected[i]] += violation.count;
        else if (!result.expected[i] && (!other || violation.name < other->name))
            other = {Category::invariant, true, violation.name,
                     violation.name + ": " + violation.what};
    }
    std::vector<Symptom> symptoms;
    // A loss violates several other invariants, which are not findings of their own.
    if (lost != 0)
        symptoms.push_back(
            {Category::loss, true, "",
             counted(std::min(lost, result.records->lost), "acknowledged record") + " lost"});
    else if (other)
        symptoms.push_back(*other);
    for (auto const& [allowed, count] : duplicated)
        symptoms.push_back(
            {Category::duplicates, !allowed, "", counted(count, "record") + " duplicated"});
    return symptoms;
}

}  // namespace

std::vector<Symptom> symptoms_of(RunRecord const& run, std::set<std::string> const& topics,
                                 OutageLimit limit)
{
    if (!run.result.records)
        return {};
    std::vector<Symptom> symptoms = violation_symptoms(run, topics);
    bool const has_violation = std::ranges::any_of(symptoms, &Symptom::fails);
    std::string partition;
    for (auto const& each : run.result.availability.partitions)
        if (each.outages.unwritable.longest > limit.longest &&
            belongs_to_topics(each.name, topics)) {
            limit.longest = each.outages.unwritable.longest;
            partition = each.name;
        }
    if (!partition.empty())
        symptoms.push_back({Category::unavailability, limit.stated, "",
                            fmt::format("{} unavailable for acks=all writes for {}", partition,
                                        to_string(100_ms * (limit.longest / 100_ms)))});
    for (kafka::ExpectationResult const& expectation : run.result.expectations) {
        bool const is_metric = expectation.kind == kafka::ExpectationResult::Kind::metric;
        // A metric without a measurement is already listed as a gap in the coverage.
        if (!expectation.held && (is_metric ? expectation.measured.has_value() : !has_violation))
            symptoms.push_back({Category::bound, true, expectation.name,
                                expectation.name + ": " + expectation.detail});
    }
    return symptoms;
}

std::optional<Symptom> find_symptom(RunRecord const& run, Symptom const& wanted,
                                    std::set<std::string> const& topics, OutageLimit limit)
{
    for (Symptom const& symptom : symptoms_of(run, topics, limit))
        if (symptom.same_as(wanted))
            return symptom;
    auto const with_detail = [&](std::string const& detail) {
        return Symptom{wanted.category, true, wanted.name, wanted.name + ": " + detail};
    };
    for (std::size_t i = 0; i < run.result.violations.size(); ++i)
        if (run.result.violations[i].name == wanted.name && !run.result.expected[i])
            return with_detail(run.result.violations[i].what);
    for (kafka::ExpectationResult const& expectation : run.result.expectations)
        if (expectation.name == wanted.name && !expectation.held && !expectation.bound)
            return with_detail(expectation.detail);
    return {};
}

std::string inconclusive_reason(RunRecord const& run)
{
    if (run.outcome == Outcome::broken)
        return "internal error: " + run.error;
    for (kafka::Notice const& notice : run.result.notices)
        if (notice.untried && !notice.expected)
            return notice.what;
    return run.result.inconclusive_because;
}

}  // namespace odradek::cli::explore
