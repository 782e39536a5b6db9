#include "tools/assess/verdict/remedies.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"

namespace odradek::cli::assess {

using namespace sim::literals;

namespace {

ChangeSet joined(ChangeSet first, ChangeSet const& second)
{
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

ChangeSet without(ChangeSet all, ChangeSet const& removed)
{
    std::erase_if(all, [&](std::size_t i) { return std::ranges::count(removed, i) != 0; });
    return all;
}

std::string rough_time(sim::Duration time)
{
    double const ms = static_cast<double>(time.ns) / 1e6;
    return time < 1_s ? fmt::format("{:.1f} ms", ms) : fmt::format("{:.1f} s", ms / 1000);
}

// Tests changes against one finding.
class CureTest {
public:
    // Any change shifts the timing, which alone can remove the harm from a run. So the test has
    // enough runs for `wanted_hits` occurrences, if the harm is that frequent.
    CureTest(Round& round, Finding const& finding, unsigned wanted_hits)
        : round_(round), finding_(finding)
    {
        std::size_t const max_runs =
            std::min<std::size_t>(round.max_runs_of(finding), runs_for_rarity);
        for (std::size_t count = wanted_hits; before_.hits < wanted_hits; count += count / 2 + 1) {
            runs_ = round.runs_of(finding, count);
            before_ = round.recurrence(finding, {}, runs_);
            if (count >= max_runs)
                break;
        }
        std::stable_partition(runs_.begin(), runs_.end(), [&](RunKey const& key) {
            return finding.occurs_in(round.trials({}).sample(key));
        });
    }

    unsigned hits() const { return before_.hits; }
    std::vector<RunKey> const& runs() const { return runs_; }

    bool cures(ChangeSet const& changes) const
    {
        // A remedy need not be better than the control.
        bool const may_recur = finding_.status == Status::fails && finding_.comparison &&
                               finding_.comparison->second.hits != 0;
        for (std::ptrdiff_t count = 1;; count *= 4) {
            Recurrence const after = round_.recurrence(
                finding_, changes,
                {runs_.begin(), runs_.begin() + std::min(count, std::ssize(runs_))});
            if (after.hits > (may_recur ? before_.hits / 2 : 0))
                return false;
            if (count >= std::ssize(runs_))
                return after.runs != 0 && 2 * after.runs >= before_.runs;
        }
    }

private:
    Round& round_;
    Finding const& finding_;
    std::vector<RunKey> runs_;  // Those with the harm come first.
    Recurrence before_;
};

class RemedySearch {
public:
    explicit RemedySearch(Round& round) : round_(round), result_(round.result()) {}

    void treat(Finding& finding)
    {
        // Our choice. If a change has no effect and only draws the timing anew, it loses all six
        // hits in at most 1 of 400 cases (e to the -6).
        constexpr unsigned decisive_hits = 6;
        if (!chosen_.empty())
            attach_to_earlier_remedy(finding);
        if (!finding.remedy && finding.status != Status::deferred)
            add_remedy(finding, CureTest(round_, finding, decisive_hits));
        if (finding.remedy && finding.status <= Status::deferred)
            finding.status = Status::fails;
    }

private:
    void attach_to_earlier_remedy(Finding& finding)
    {
        // Our choice: few, because the round with the remedies finds a harm that remains.
        constexpr unsigned max_hits = 2;
        CureTest const test(round_, finding, std::clamp(finding.recurrence.hits, 1U, max_hits));
        if (!test.cures(chosen_.back()))
            return;
        auto const first = std::ranges::find_if(
            chosen_, [&](ChangeSet const& changes) { return test.cures(changes); });
        finding.remedy = first - chosen_.begin();
    }

    // Tries the settings that the harm names, and then ever more intrusive changes.
    ChangeSet smallest_cure(Harm const& harm, ChangeSet const& excluded, SafeSetting::Tier last,
                            CureCheck const& cures)
    {
        constexpr int only_named = -1;
        auto const is_other = [&](std::size_t i) {
            return !kafka::lists_name(harm.settings, round_.settings()[i].key);
        };
        auto const candidates_of = [&](int tier) {
            ChangeSet candidates = without(
                round_.harmless_changes(tier == only_named ? SafeSetting::Tier::revert
                                                           : static_cast<SafeSetting::Tier>(tier)),
                excluded);
            if (tier == only_named)
                std::erase_if(candidates, is_other);
            std::ranges::reverse(candidates);
            std::ranges::stable_partition(candidates, is_other);
            return candidates;
        };
        ChangeSet cure = first_cure(std::views::iota(only_named, static_cast<int>(last) + 1) |
                                        std::views::transform(candidates_of),
                                    cures);
        std::ranges::sort(cure);
        return cure;
    }

    void add_remedy(Finding& finding, CureTest const& test)
    {
        ChangeSet const earlier = chosen_.empty() ? ChangeSet{} : chosen_.back();
        auto const cures = [&](ChangeSet const& changes) {
            return test.cures(joined(earlier, changes));
        };
        if (test.hits() < (is_due_to_setting(finding.harm) ? 1 : min_hits_for_remedy) || cures({}))
            return;
        ChangeSet cure;
        if (finding.exhausted.empty())
            cure = smallest_cure(finding.harm, earlier, SafeSetting::Tier::application, cures);
        // An overload gets no other remedy: one that saves bytes could cost durability.
        auto const larger = [&](std::int64_t factor) {
            return without(round_.larger_hardware(finding.exhausted, factor), earlier);
        };
        if (cure.empty())
            cure = first_cure(hardware_factors | std::views::transform(larger), cures);
        if (cure.empty())
            return;
        ChangeSet const all = joined(earlier, cure);
        Remedy remedy{settings_of(cure), {}, finding, round_.recurrence(finding, all, test.runs())};
        if (remedy.changes.front().tier == SafeSetting::Tier::revert)
            remedy.alternative =
                settings_of(smallest_cure(finding.harm, all, SafeSetting::Tier::revert, cures));
        add_prices(remedy, round_.trials(earlier), round_.trials(all), test.runs());
        finding.remedy = chosen_.size();
        chosen_.push_back(all);
        result_.remedies.push_back(std::move(remedy));
        result_.fixed = std::make_shared<kafka::Scenario const>(round_.trials(all).file());
    }

    std::vector<SafeSetting> settings_of(ChangeSet const& changes) const
    {
        std::vector<SafeSetting> settings;
        for (std::size_t const i : changes)
            settings.push_back(round_.settings()[i]);
        return settings;
    }

    static void add_prices(Remedy& remedy, Trials& before, Trials& after,
                           std::vector<RunKey> const& runs)
    {
        auto const compare = [&](char const* subject, sim::Duration least, auto measure) {
            if (sim::Duration const was = measure(before), is = measure(after);
                was > 0_s && is > was + was / 10 + least)
                remedy.prices.push_back(
                    fmt::format("{} {} instead of {}", subject, rough_time(is), rough_time(was)));
        };
        compare("a write takes", 0_s,
                [](Trials& trials) { return trials.sample({}).write_latency; });
        compare("that failure delays records by", 1_s, [&](Trials& trials) {
            trials.run(runs);
            sim::Duration longest;
            for (RunKey const& key : runs)
                longest = std::max(longest, sim::Duration{trials.sample(key).values[delay_column]});
            return longest;
        });
        for (SafeSetting const& change : remedy.changes)
            if (!change.price.empty() && std::ranges::count(remedy.prices, change.price) == 0)
                remedy.prices.push_back(change.price);
    }

    Round& round_;
    Assessment& result_;
    std::vector<ChangeSet> chosen_;  // For each remedy, its changes and all earlier ones.
};

}  // namespace

void find_remedies(Round& round)
{
    Assessment& result = round.result();
    RemedySearch search(round);
    // Harm without any fault disturbs all other rows, so it is removed first.
    for (bool const has_fault : {false, true})
        for (Finding& finding : result.findings)
            if ((finding.row != 0) == has_fault && finding.harm.name != "run-unfinished" &&
                (result.fails(finding) ||
                 (finding.status == Status::undecided && is_unexplained(finding.harm)) ||
                 (finding.status == Status::deferred && !finding.recurrence_in &&
                  !finding.is_unfinished)))
                search.treat(finding);
}

}  // namespace odradek::cli::assess
