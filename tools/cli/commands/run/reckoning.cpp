#include "tools/cli/commands/run/reckoning.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/check/outcome_digest.h"
#include "model/cluster/cluster.h"
#include "sim/trace/one_line.h"

namespace odradek::cli {

namespace {

using kafka::check::OutcomeDigest;

constexpr sim::Duration between_comparisons{100'000'000};

// One of the two runs.
class DigestedRun {
public:
    // Also keeps the text of the observations from `worded_from` on.
    DigestedRun(RunRequest const& request, bool reckons, sim::Instant worded_from)
        : cluster_(without_budget(*request.scenario), request.seed)
    {
        cluster_.allow_reckoning(reckons);
        cluster_.listen_to_facts([this, worded_from](kafka::check::Fact const& fact) {
            digest_.see(fact);
            if (fact.time >= worded_from && OutcomeDigest::covers(fact.is))
                words_.emplace(fact.time, kafka::check::digested_text(fact));
        });
    }
    DigestedRun(DigestedRun const&) = delete;
    DigestedRun& operator=(DigestedRun const&) = delete;
    ~DigestedRun() = default;

    kafka::Cluster& cluster() { return cluster_; }
    OutcomeDigest const& digest() const { return digest_; }
    std::multiset<std::pair<sim::Instant, std::string>> const& words() const { return words_; }

private:
    // A run without fast-forwarding needs more events. Both runs stop at the original's end time.
    static std::shared_ptr<kafka::Scenario const> without_budget(kafka::Scenario scenario)
    {
        scenario.run.max_events = std::numeric_limits<std::int64_t>::max();
        return std::make_shared<kafka::Scenario const>(std::move(scenario));
    }

    kafka::Cluster cluster_;
    OutcomeDigest digest_;
    std::multiset<std::pair<sim::Instant, std::string>> words_;
};

// Describes the first differing observation. The digests agree at `from` and differ at `to`.
std::string first_differing_observation(RunRequest const& request, sim::Instant from,
                                        sim::Instant to)
{
    DigestedRun reckoned(request, true, from);
    DigestedRun made(request, false, from);
    reckoned.cluster().run_until(to);
    made.cluster().run_until(to);
    auto const [one, other] = std::mismatch(reckoned.words().begin(), reckoned.words().end(),
                                            made.words().begin(), made.words().end());
    if (one == reckoned.words().end() && other == made.words().end())
        return fmt::format("without fast-forwarding the outcome differed before {}, but a rerun "
                           "did not reproduce the difference\n",
                           sim::to_string(to));
    auto const line = [](DigestedRun const& run, auto at) {
        return at == run.words().end() ? std::string("nothing") : sim::one_line(at->second);
    };
    return fmt::format(
        "fast-forwarding changes the outcome; with it:\n    {}\n  without it:\n    {}\n",
        line(reckoned, one), line(made, other));
}

void compare_outcomes(RunRecord& record, RunRequest const& request,
                      std::atomic<bool> const& interrupted)
{
    DigestedRun reckoned(request, true, sim::Instant::never());
    DigestedRun made(request, false, sim::Instant::never());
    for (sim::Instant from; from < record.result.end; from = from + between_comparisons) {
        if (interrupted)
            return;
        sim::Instant const to = std::min(from + between_comparisons, record.result.end);
        reckoned.cluster().run_until(to);
        made.cluster().run_until(to);
        if (reckoned.digest() != made.digest()) {
            record.divergence += first_differing_observation(request, from, to);
            return;
        }
    }
    record.unreckoned = {made.digest().text(), made.cluster().events_handled()};
}

}  // namespace

void check_reckoning(RunRecord& record, RunRequest const& request,
                     std::atomic<bool> const& interrupted)
{
    if (record.outcome == Outcome::broken)
        return;
    RunRecord both;
    keep_failure(both, [&] { compare_outcomes(record, request, interrupted); });
    if (both.outcome == Outcome::broken)
        record.divergence += fmt::format(
            "without fast-forwarding the run ended with an internal error: {}\n", both.error);
}

}  // namespace odradek::cli
