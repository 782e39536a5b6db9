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

constexpr sim::Duration comparison_interval{100'000'000};

// One of the two runs.
class DigestedRun {
public:
    // Also keeps the text of the observations from `text_from` on.
    DigestedRun(RunRequest const& request, bool fast_forwards, sim::Instant text_from)
        : cluster_(without_budget(*request.scenario), request.seed)
    {
        cluster_.allow_reckoning(fast_forwards);
        cluster_.listen_to_facts([this, text_from](kafka::check::Fact const& observed) {
            digest_.see(observed);
            if (observed.time >= text_from && OutcomeDigest::covers(observed.is))
                texts_.emplace(observed.time, kafka::check::digested_text(observed));
        });
    }
    DigestedRun(DigestedRun const&) = delete;
    DigestedRun& operator=(DigestedRun const&) = delete;
    ~DigestedRun() = default;

    kafka::Cluster& cluster() { return cluster_; }
    OutcomeDigest const& digest() const { return digest_; }
    std::multiset<std::pair<sim::Instant, std::string>> const& texts() const { return texts_; }

private:
    // A run without fast-forwarding needs more events. Both runs stop at the original's end time.
    static std::shared_ptr<kafka::Scenario const> without_budget(kafka::Scenario scenario)
    {
        scenario.run.max_events = std::numeric_limits<std::int64_t>::max();
        return std::make_shared<kafka::Scenario const>(std::move(scenario));
    }

    kafka::Cluster cluster_;
    OutcomeDigest digest_;
    std::multiset<std::pair<sim::Instant, std::string>> texts_;
};

// Describes the first differing observation. The digests agree at `from` and differ at `to`.
std::string first_differing_observation(RunRequest const& request, sim::Instant from,
                                        sim::Instant to)
{
    DigestedRun fast_forwarded(request, true, from);
    DigestedRun stepped(request, false, from);
    fast_forwarded.cluster().run_until(to);
    stepped.cluster().run_until(to);
    auto const [left, right] =
        std::mismatch(fast_forwarded.texts().begin(), fast_forwarded.texts().end(),
                      stepped.texts().begin(), stepped.texts().end());
    if (left == fast_forwarded.texts().end() && right == stepped.texts().end())
        return fmt::format("without fast-forwarding the outcome differed before {}, but a rerun "
                           "did not reproduce the difference\n",
                           sim::to_string(to));
    auto const line = [](DigestedRun const& run, auto at) {
        return at == run.texts().end() ? std::string("nothing") : sim::one_line(at->second);
    };
    return fmt::format(
        "fast-forwarding changes the outcome; with it:\n    {}\n  without it:\n    {}\n",
        line(fast_forwarded, left), line(stepped, right));
}

void compare_outcomes(RunRecord& record, RunRequest const& request,
                      std::atomic<bool> const& interrupted)
{
    DigestedRun fast_forwarded(request, true, sim::Instant::never());
    DigestedRun stepped(request, false, sim::Instant::never());
    for (sim::Instant from; from < record.result.end; from = from + comparison_interval) {
        if (interrupted)
            return;
        sim::Instant const to = std::min(from + comparison_interval, record.result.end);
        fast_forwarded.cluster().run_until(to);
        stepped.cluster().run_until(to);
        if (fast_forwarded.digest() != stepped.digest()) {
            record.divergence += first_differing_observation(request, from, to);
            return;
        }
    }
    record.unreckoned = {stepped.digest().text(), stepped.cluster().events_handled()};
}

}  // namespace

void check_reckoning(RunRecord& record, RunRequest const& request,
                     std::atomic<bool> const& interrupted)
{
    if (record.outcome == Outcome::broken)
        return;
    RunRecord comparison;
    keep_failure(comparison, [&] { compare_outcomes(record, request, interrupted); });
    if (comparison.outcome == Outcome::broken)
        record.divergence += fmt::format(
            "without fast-forwarding the run ended with an internal error: {}\n", comparison.error);
}

}  // namespace odradek::cli
