#include "tools/assess/verdict/round.h"

#include <algorithm>
#include <functional>
#include <span>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "tools/assess/explore/space/baseline.h"

namespace odradek::cli::assess {

namespace {

using Tier = SafeSetting::Tier;

constexpr char const* internal_error_gap = "a run met a bug in Odradek";
constexpr char const* stopped_gap = "the assessment was stopped";

// Makes one change of a setting that many places share. The runs of a reduced cluster have only one
// topic of each kind, so there all equal settings change together.
std::vector<SafeSetting> merge_repeated(std::vector<SafeSetting> const& all, bool is_reduced)
{
    constexpr std::size_t max_separate = 4;  // Our choice: each one costs runs, and a line.
    auto const kind_of = [](SafeSetting const& one) {
        return std::tuple{one.tier, one.key, one.value, one.replacement,
                          one.pointer.starts_with("/cluster/config")};
    };
    std::map<decltype(kind_of({})), std::vector<SafeSetting>> kinds;
    for (SafeSetting const& setting : all)
        kinds[kind_of(setting)].push_back(setting);
    std::vector<SafeSetting> merged;
    for (SafeSetting const& setting : all) {
        std::vector<SafeSetting>& equal = kinds[kind_of(setting)];
        if (equal.empty())
            continue;
        merged.push_back(setting);
        if (equal.size() <= (is_reduced ? 1 : max_separate) ||
            setting.pointer.starts_with("/cluster/"))
            continue;
        merged.back() = explore::merge_settings(equal);
        merged.back().place += fmt::format(" and {} more", equal.size() - 1);
        equal.clear();
    }
    return merged;
}

// A step can weaken the cluster in any way, so the control also runs without it.
std::vector<SafeSetting> candidate_changes(kafka::Scenario const& file, bool is_reduced)
{
    std::vector<SafeSetting> all = merge_repeated(explore::safe_settings(file), is_reduced);
    for (std::size_t i = 0; i < file.timeline.size(); ++i)
        if (kafka::Action const& action = file.timeline[i].action;
            explore::reconfigures_cluster(action))
            all.push_back({{.key = fmt::format("the {} step", to_string(action.verb)),
                            .place = "the timeline",
                            .pointer = fmt::format("/timeline/{}", i),
                            .apply = [i](kafka::Scenario& in) { leave_out(in.timeline[i]); }},
                           Tier::revert});
    return all;
}

Assessment& planned(Assessment& result)
{
    result.plan = make_plan(result.file, result.options);
    for (RowPlan const& row : result.plan.rows)
        result.rows.push_back({row.failure, row.skipped, row.skipped.empty() ? stopped_gap : ""});
    return result;
}

void add_to_cells(Row& row, Sample const& sample)
{
    for (std::size_t i = 0; i < columns.size(); ++i) {
        Cell& cell = row.cells.at(i);
        std::int64_t const value = sample.values.at(i);
        cell.hits += value != 0 ? 1 : 0;
        cell.least = row.runs == 0 ? value : std::min(cell.least, value);
        if (value > cell.most || (i == delay_column && !cell.example))
            cell.example = sample.scenario;
        cell.most = std::max(cell.most, value);
        cell.is_harm = cell.is_harm || sample.is_harm.at(i);
    }
    if (RunSymptom const& symptom = sample.symptom; symptom.is_own || !symptom.lines.empty()) {
        RunSymptom& worst = row.worst_symptom;
        if (row.symptom_runs + row.related_runs == 0 ||
            std::pair{symptom.is_own, symptom.size} > std::pair{worst.is_own, worst.size})
            worst = symptom;
        ++(symptom.is_own ? row.symptom_runs : row.related_runs);
    }
    ++row.runs;
}

explore::Races find_races_of(Assessment const& result, Workers const& workers)
{
    kafka::Scenario seeded = result.file;
    seeded.run.seed = result.plan.first_seed;
    explore::Races races = explore::find_races(seeded, workers.runner);
    // The search keeps one race of each cause, so an accepted topic could hide the other topics.
    for (std::size_t searched = 0; searched < races.found.size(); ++searched) {
        Harm const harm = harm_of(races.found[searched].violation);
        if (harm.subject_name().empty() ||
            !result.options.accepted.contains(harm.cause + ":" + harm.subject_name()))
            continue;
        kafka::Allow const entry{
            .topic = harm.subject_name(), .because = "--accept", .cause = harm.cause};
        if (std::ranges::count(seeded.expect.allow_causes, entry) != 0)
            continue;
        seeded.expect.allow_causes.push_back(entry);
        explore::Races more = explore::find_races(seeded, workers.runner);
        races.runs += more.runs;
        std::ranges::move(more.gaps, std::back_inserter(races.gaps));
        std::ranges::move(more.found, std::back_inserter(races.found));
    }
    return races;
}

}  // namespace

Round::Round(Assessment& result, Workers& workers)
    : result_(planned(result)),
      workers_(workers),
      settings_(candidate_changes(result.file, !result.plan.reduction.empty())),
      experiment_(result.file, add_hardware_changes(),
                  [&result, &workers](kafka::Scenario changed, int) {
                      return std::make_unique<Trials>(std::move(changed), result.plan, workers);
                  })
{
    if (result.options.scales_records)
        workers.scaling = measure_scaling(result.file, result.plan.first_seed);
    if (std::string change = scaling_text(workers.scaling); !change.empty())
        result.plan.changes.insert(result.plan.changes.begin(), std::move(change));
}

Trials& Round::trials(ChangeSet changes)
{
    std::ranges::sort(changes);
    changes.erase(std::unique(changes.begin(), changes.end()), changes.end());
    return *experiment_.outcome(changes);
}

// A control that rejected every record, because a size limit was reverted, would prove nothing.
ChangeSet const& Round::harmless_changes(Tier tier)
{
    if (harmless_.contains(tier))
        return harmless_[tier];
    ChangeSet kept = tier == Tier::usual
                         ? ChangeSet{}
                         : harmless_changes(static_cast<Tier>(static_cast<int>(tier) - 1));
    ChangeSet added = experiment_.all_changes();
    std::erase_if(added, [&](std::size_t i) { return settings_[i].tier != tier; });
    auto const does_harm = [&](ChangeSet changes) {
        changes.insert(changes.end(), kept.begin(), kept.end());
        if (!trials(changes).is_valid())
            return true;
        for (RunKey key; key.number < result_.plan.rows[0].cases.size(); ++key.number)
            if (tier != Tier::usual && !result_.plan.case_of(key).is_costly)
                for (Harm const& harm : trials(changes).sample(key).harms)
                    if (!harm.is_allowed() && !trials(kept).sample(key).has(harm))
                        return true;
        return false;
    };
    for (ChangeSet harmful; !(harmful = Experiment::smallest_cure(added, does_harm)).empty();)
        std::erase(added, harmful.back());
    kept.insert(kept.end(), added.begin(), added.end());
    return harmless_[tier] = kept;
}

std::vector<RunKey> Round::runs_of(Finding const& finding, std::size_t count) const
{
    std::vector<RunKey> runs;
    std::uint64_t const step = finding.excess ? 2 : 1;  // Only a long fault shows an excess.
    for (std::uint64_t repetition = 0; runs.size() < count && !finding.cases.empty();
         repetition += step)
        for (std::size_t const number : finding.cases)
            runs.push_back({finding.row, repetition, number});
    return runs;
}

std::size_t Round::max_runs_of(Finding const& finding) const
{
    // Our choices, to limit the time for runs of a whole large cluster, and for a finding that can
    // at most be `tuning`.
    constexpr std::size_t max_costly_runs = 12;
    constexpr std::size_t max_tolerable_runs = 25;
    if (finding.cases.empty())
        return 0;
    if (finding.excess && is_tolerable(finding.excess->measure))
        return max_tolerable_runs;
    return result_.plan.case_of({finding.row, 0, *finding.cases.begin()}).is_costly
               ? max_costly_runs
               : max_compared_runs;
}

Recurrence Round::recurrence(Finding const& finding, ChangeSet const& changes,
                             std::vector<RunKey> const& runs)
{
    Trials& changed = trials(changes);
    if (!changed.is_valid())
        return {};
    if (finding.recurrence_in)
        return race_recurrence(finding, changes, finding.recurrence.runs);
    changed.run(runs);
    Recurrence found;
    for (RunKey const& key : runs) {
        Sample const& sample = changed.sample(key);
        found.hits += finding.occurs_in(sample) ? 1U : 0U;
        found.runs += sample.counts || finding.occurs_in(sample) ? 1U : 0U;
    }
    return found;
}

Recurrence Round::race_recurrence(Finding const& race, ChangeSet const& changes, unsigned runs)
{
    if (changes.empty() && runs == race.recurrence.runs)
        return race.recurrence;
    Recurrence const found = race.recurrence_in(trials(changes).file(), runs);
    workers_.runs += found.runs;
    return found;
}

std::optional<Comparison> Round::compare_harmed_runs(Finding const& finding,
                                                     ChangeSet const& control, bool only_first)
{
    std::vector<RunKey> harmed = result_.plan.rows[finding.row].runs;
    std::erase_if(harmed,
                  [&](RunKey const& key) { return !finding.occurs_in(trials({}).sample(key)); });
    if (only_first && !harmed.empty())
        harmed.resize(1);
    if (harmed.empty() || std::ranges::any_of(harmed, [&](RunKey const& key) {
            return recurrence(finding, control, {key}).hits == 0;
        }))
        return std::nullopt;
    return Comparison{recurrence(finding, {}, harmed), recurrence(finding, control, harmed)};
}

// Searches the table's own runs, in the rows that have a single fault.
bool Round::has_cause_after_one_fault(ChangeSet const& control, Harm const& harm)
{
    auto const is_wanted = [&](Harm const& other) { return is_same(other, harm); };
    Trials& changed = trials(control);
    for (RowPlan const& row : result_.plan.rows) {
        if (!changed.is_valid() || row.failure->severity < Severity::single ||
            row.failure->severity > Severity::no_failover)
            continue;
        changed.run(row.runs);
        for (RunKey const& key : row.runs)
            if (std::ranges::any_of(changed.sample(key).harms, is_wanted))
                return true;
    }
    return false;
}

Evidence Round::evidence_of(Finding const& finding) const
{
    Harm const& harm = finding.harm;
    Severity const severity = result_.rows[finding.row].failure->severity;
    auto const names_harm = [&](std::string const& value) { return is_named_by(harm, value); };
    bool const needs_no_fault =
        (severity == Severity::none && harm.cause.empty()) || finding.needs_no_fault ||
        (severity == Severity::backlog && harm.cause.empty() && !is_own_limit(harm));
    bool const is_infrequent = !finding.recurrence.is_frequent();
    auto const is_related_failure = [&](Finding const& other) {
        return other.status == Status::fails &&
               (other.row == finding.row || severity == Severity::race ||
                (is_infrequent && is_same(other.harm, harm, kafka::Across::settings)));
    };
    return {
        .recurrence = finding.recurrence,
        .max_runs = max_runs_of(finding),
        .is_accepted =
            harm.is_allowed() || std::ranges::any_of(result_.options.accepted, names_harm),
        .is_unexplained = is_unexplained(harm),
        .is_inconclusive = harm.kind == kafka::FindingKind::inconclusive,
        .is_race = severity == Severity::race,
        .has_cause = !harm.cause.empty(),
        .is_loss = harm.kind == kafka::FindingKind::lost,
        .is_inexcusable = is_due_to_setting(harm) || needs_no_fault ||
                          (is_own_limit(harm) && severity <= Severity::single),
        .is_beside_failure = std::ranges::any_of(result_.findings, is_related_failure),
        .is_tolerable = finding.excess && is_tolerable(finding.excess->measure),
    };
}

Counts Round::counts_of(Finding& finding, ChangeSet const& hardware)
{
    auto const changes_of = [this, hardware](Control control) -> ChangeSet const& {
        if (control == Control::larger_hardware)
            return hardware;
        return harmless_changes(control == Control::usual_settings ? Tier::usual : Tier::revert);
    };
    return {
        .differs =
            [changes_of](Control control) {
                return changes_of(control).size() !=
                       (control == Control::default_tuning
                            ? changes_of(Control::usual_settings).size()
                            : 0);
            },
        .recurrence =
            [this, &finding, changes_of](std::optional<Control> control, std::size_t runs) {
                ChangeSet const changes = control ? changes_of(*control) : ChangeSet{};
                if (!finding.recurrence_in)
                    return recurrence(finding, changes, runs_of(finding, runs));
                Recurrence const found =
                    race_recurrence(finding, changes, static_cast<unsigned>(runs));
                if (!control)  // Saves the next control from measuring it again.
                    finding.recurrence = found;
                return found;
            },
        .same_runs =
            [this, &finding, changes_of](Control control, bool only_first) {
                return compare_harmed_runs(finding, changes_of(control), only_first);
            },
        .has_cause_after_one_fault =
            [this, &finding, changes_of](Control control) {
                return has_cause_after_one_fault(changes_of(control), finding.harm);
            },
        .has_all_usual_settings =
            [this] {
                return std::ssize(harmless_changes(Tier::usual)) ==
                       std::ranges::count(settings_, Tier::usual, &SafeSetting::tier);
            },
    };
}

void Round::decide(Finding& finding)
{
    Exhaustions const exhausted = exhaustions_of(finding);
    Evidence evidence = evidence_of(finding);
    evidence.is_beside_failure |= !exhausted.empty() && result_.lacks_headroom();
    // The round with the remedies repeats this comparison in full, or else decide_unfinished().
    evidence.is_brief = result_.options.finds_remedies && !evidence.is_race &&
                        !finding.is_unfinished && result_.exit_code() == ExitCode::violated &&
                        !result_.lacks_headroom();
    // After several faults, any faster catch-up lowers the risk, so that would prove no overload.
    bool const is_compared = result_.rows[finding.row].failure->severity <= Severity::restart;
    Decision const decision = assess::decide(
        evidence, counts_of(finding, larger_hardware(is_compared ? exhausted : Exhaustions{},
                                                     hardware_factors.back())));
    if (decision.is_exhaustion)
        finding.exhausted = exhausted;
    finding.is_unfinished =
        evidence.is_brief && decision.status == Status::undecided && !evidence.is_unexplained;
    finding.status = finding.is_unfinished ? Status::deferred : decision.status;
    finding.recurrence = decision.recurrence;
    finding.comparison = decision.comparison;
}

bool Round::decide_unfinished()
{
    bool has_any = false;
    for (Finding& finding : result_.findings)
        if (finding.is_unfinished) {
            decide(finding);
            decide_if_new(finding);
            has_any = true;
        }
    return has_any;
}

void Round::add_findings(RunKey const& key, Sample const& sample)
{
    std::vector<Finding>& findings = result_.findings;
    std::set<std::ptrdiff_t> counted;
    for (Harm const& harm : sample.harms) {
        auto known = std::ranges::find_if(findings, [&](Finding const& other) {
            return other.row == key.row && is_same(other.harm, harm);
        });
        if (known == findings.end())
            known = findings.insert(known, {key.row, harm, sample.scenario});
        if (sample.scenario == result_.rows[key.row].cells.front().example)
            known->example = sample.scenario;  // It lost the most records so far.
        known->needs_no_fault |= std::ranges::any_of(
            sample.harms_without_faults, [&](Harm const& other) { return is_same(other, harm); });
        if (counted.insert(known - findings.begin()).second)
            ++known->recurrence.hits;
        if (known->cases.empty() || !result_.plan.case_of(key).is_costly)
            known->cases.insert(key.number);
    }
}

void Round::run_row(std::size_t index)
{
    RowPlan const& plan = result_.plan.rows[index];
    Row& row = result_.rows[index];
    Trials& own = trials({});
    own.run(plan.runs);
    std::set<std::size_t> tested;
    std::vector<kafka::Findings const*> unreached;
    for (RunKey const& key : plan.runs) {
        Sample const& sample = own.sample(key);
        if (sample.counts) {
            add_to_cells(row, sample);
            tested.insert(key.number);
        }
        add_findings(key, sample);
        unreached.push_back(&sample.unreached);
    }
    kafka::Findings const missed = kafka::never_reached(unreached);
    row.gap = missed.empty() ? "" : missed.front().what;
    if (std::ranges::any_of(
            plan.runs, [&](RunKey const& key) { return !own.sample(key).internal_error.empty(); }))
        row.gap = internal_error_gap;
    for (std::size_t i = 0; i < plan.cases.size() && row.gap.empty(); ++i)
        if (std::string const& name = plan.cases[i].target.name; !tested.contains(i))
            row.gap = "no fault met work" + (name.empty() ? "" : " of " + name);
    if (row.gap.empty()) {
        row.gap = stopped_gap;
        uncompared_.insert(index);
    }
    std::span const found{std::ranges::find(result_.findings, index, &Finding::row),
                          result_.findings.end()};
    for (Finding& finding : found)
        finding.recurrence.runs =
            std::max(static_cast<unsigned>(row.runs), finding.recurrence.hits);
    // Those that need the fewest runs come first.
    std::ranges::stable_sort(found, std::greater{}, [](Finding const& finding) {
        return std::pair{is_due_to_setting(finding.harm), finding.recurrence.hits};
    });
    for (Finding& finding : found)
        if (fails_by_itself(evidence_of(finding)))
            decide(finding);
}

void Round::compare_row(std::size_t index)
{
    for (Finding& finding : result_.findings)
        if (finding.row == index && finding.status == Status::undecided)
            decide(finding);
    find_excesses(index);
    compare_with_reference(index);
    if (uncompared_.erase(index) != 0)
        result_.rows[index].gap.clear();
}

// The comparisons come last, because they need fewer runs once any row has failed.
void Round::run_table()
{
    std::string const phase = workers_.phase;
    for (auto const& [step, title] :
         {std::pair{&Round::run_row, "row"}, {&Round::compare_row, "comparing row"}})
        for (std::size_t i = 0; i < result_.rows.size(); ++i)
            if (!result_.plan.rows[i].runs.empty()) {
                workers_.phase = fmt::format("{}{} {} of {} ({})", phase, title, i + 1,
                                             result_.rows.size(), result_.rows[i].failure->title);
                (this->*step)(i);
            }
}

void Round::search_races()
{
    Row& row = result_.rows.back();
    if (!row.skipped.empty())
        return;
    if (result_.plan.times.session == max_session) {  // The search waits for whole sessions.
        row.gap = "the session timeout of the brokers is too long";
        return;
    }
    workers_.phase = row.failure->title;
    std::uint64_t const earlier_errors = workers_.runner->internal_error_count();
    explore::Races races = find_races_of(result_, workers_);
    throw_if_stopped(*workers_.runner);
    workers_.runs += races.runs;
    row.runs = races.runs;
    row.gap = races.gaps.empty() ? "" : races.gaps.front();
    if (workers_.runner->internal_error_count() != earlier_errors)
        row.gap = internal_error_gap;
    result_.race_reduction = races.reduction;
    for (explore::Race& race : races.found) {
        Harm const harm = harm_of(race.violation);
        // An ordinary failure has shown it, so it is no race.
        if (std::ranges::any_of(result_.findings, [&](Finding const& known) {
                return !harm.cause.empty() && known.harm.cause == harm.cause &&
                       (known.status == Status::fails ||
                        known.harm.subject_name() == harm.subject_name());
            }))
            continue;
        Finding& finding = result_.findings.emplace_back(Finding{
            result_.rows.size() - 1, harm,
            std::make_shared<kafka::Scenario const>(std::move(race.scenario)), race.recurrence});
        finding.recurrence_in = std::move(race.recurrence_in);
        decide(finding);
    }
    compare_with_reference(result_.rows.size() - 1);
}

}  // namespace odradek::cli::assess
