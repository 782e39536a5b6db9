#include "tools/assess/explore/output/text.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/words/listed.h"
#include "model/scenario/extensions.h"
#include "sim/trace/one_line.h"
#include "tools/assess/explore/space/features.h"
#include "tools/assess/findings/finding_folder.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/results/cause_summary.h"
#include "tools/cli/runner/results/result_text.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

std::string wrapped_item(std::string const& lead, std::string const& text)
{
    return paragraph(lead, lead.size(), sim::one_line(text));
}

std::string bullet_section(std::string const& title, std::vector<std::string> const& items)
{
    std::string text = items.empty() ? "" : "\n" + title + "\n";
    for (std::string const& item : items)
        text += wrapped_item("  - ", item);
    return text;
}

std::string abridged_topics(std::set<std::string> const& topics)
{
    constexpr std::size_t shown = 5;
    return kafka::words::listed(std::vector<std::string>(topics.begin(), topics.end()), shown,
                                ", ");
}

bool ignores_partial_cut_outages(Context const& context)
{
    return !context.outage.stated && std::ranges::any_of(context.space.kinds, is_partial_cut);
}

bool has_searched_after_operations(Exploration const& all)
{
    return std::ranges::any_of(all.classes, &PartitionClass::is_after_operations);
}

// Unreported topics must not look safe.
std::vector<std::string> unfinished_topics(Exploration const& all)
{
    std::map<unsigned, std::set<std::string>> topics;
    for (std::size_t i = 0; i < all.classes.size(); ++i)
        if (all.coverage[i].faults < all.context.max_faults)
            topics[all.coverage[i].faults].insert(all.classes[i].topics.begin(),
                                                  all.classes[i].topics.end());
    std::vector<std::string> lines;
    for (auto const& [faults, names] : topics)
        lines.push_back(fmt::format("{}: may have further failures with {} or more faults",
                                    abridged_topics(names), faults + 1));
    return lines;
}

// Only replicated ones: a single replica fails with one fault.
std::set<std::string> topics_with_min_isr_1(Exploration const& all)
{
    std::set<std::string> topics;
    for (PartitionClass const& group : all.classes)
        if (group.full.replicas.size() > 1 && durability_of(group.reduced).min_isr == 1)
            topics.insert(group.topics.begin(), group.topics.end());
    for (auto const& [name, topic] : all.placement.internal)
        if (topic.partitions.front().size() > 1 && topic.min_isr == 1)
            topics.insert(name);
    return topics;
}

std::string advice_without_remedy(Finding const& finding)
{
    Category const category = category_of(finding.symptom);
    if (category == Category::invariant && !finding.symptom.attribution)
        return fmt::format("; to accept it, add {} to expect.allow", finding.symptom.name);
    if (finding.reduced.cluster.brokers.count == 1 && category != Category::invariant)
        return "; replication needs more than one broker";
    if ((category == Category::unavailability || category == Category::bound) &&
        std::ranges::any_of(finding.faults, is_partial_cut, &Fault::kind))
        return "; a partial cut blocks writes in any cluster. To exclude partial cuts, use --kinds "
               "crash,network-cut,pause,power-loss,lost-disk";
    return {};
}

std::vector<std::string> finding_cause_lines(Exploration const& all)
{
    std::vector<std::string> lines;
    for (auto const& [name, findings] : all.findings_by_cause()) {
        std::set<std::string> titles;
        for (std::size_t const i : findings)
            titles.insert(finding_title(all.findings[i]));
        if (auto const& cause = all.findings[findings.front()].symptom.attribution)
            lines.push_back(fmt::format("{}: {}", cause_title(*cause), fmt::join(titles, "; ")));
    }
    return lines;
}

std::vector<std::string> class_lines(Exploration const& all)
{
    std::vector<std::string> lines;
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        PartitionClass const& group = all.classes[i];
        lines.push_back(
            fmt::format("{} of {} ({}), represented by {}-{} on brokers {}: {}, complete up to {}",
                        counted(group.partitions, "partition"), abridged_topics(group.topics),
                        group.description(), group.full.topic, group.full.partition,
                        fmt::join(group.full.replicas, ", "), counted(all.coverage[i].runs, "run"),
                        counted(all.coverage[i].faults, "fault")));
        if (auto const wider = all.coverage[i].covered_by)
            lines.back() += "; its combinations were run on " + all.classes[*wider].full.topic;
    }
    return lines;
}

}  // namespace

std::string category_summary(Exploration const& all, Category category)
{
    std::string const scope =
        category == Category::unavailability && ignores_partial_cut_outages(all.context)
            ? ", except partial cuts"
            : "";
    std::string unconfirmed;
    for (Finding const& finding : all.findings) {  // In ascending order of faults.
        if (category_of(finding.symptom) != category)
            continue;
        std::string const count = counted(finding.faults.size(), "fault") + scope;
        if (finding.confirmed)
            return unconfirmed.empty() ? count : count + "; " + unconfirmed;
        if (unconfirmed.empty())
            unconfirmed = "unconfirmed with " + count;
    }
    if (!unconfirmed.empty())
        return unconfirmed;
    for (auto const& [name, failure] : all.accepted)
        for (std::string const& violation : failure.violations)
            if (violation != "duplicate" &&
                category == (is_loss_invariant(violation) ? Category::loss : Category::invariant))
                return "only accepted ones found";
    if (all.faults_covered() == 0)
        return "not found, but the search is incomplete";
    return "not found with up to " + counted(all.faults_covered(), "fault") + scope +
           (all.gaps.empty() ? "" : " (see gaps)");
}

std::string finding_title(Finding const& finding)
{
    char const* note = " (allowed by the scenario)";
    if (!finding.confirmed)
        note = " (not confirmed)";
    else if (fails_search(finding.symptom))
        note = "";
    else if (category_of(finding.symptom) == Category::unavailability)
        note = " (a failure only with --outage)";
    else if (category_of(finding.symptom) == Category::failed_sends)
        note = " (a failure only with --no-failed-sends)";
    return fmt::format("{} with {}{}", name_of(category_of(finding.symptom)).title,
                       counted(finding.faults.size(), "fault"), note);
}

std::string confirmation_line(Finding const& finding)
{
    kafka::Finding const& symptom = finding.symptom;
    return sim::one_line(fmt::format("{}: {}: {}{}", finding.confirmed ? "confirmed" : "found",
                                     finding_title(finding), symptom.what,
                                     symptom.attribution ? "; cause: " + symptom.cause : ""));
}

std::string recurrence_text(Finding const& finding)
{
    if (finding.recurrence.runs != 0)
        return timings_text(finding.recurrence);
    if (finding.faults.empty())
        return "it needs no fault";
    return finding.is_searched() ? timings_text(finding.recurrence)
                                 : "not measured, because only the full scenario has shown it";
}

std::string remedy_sentence(Finding const& finding)
{
    if (!finding.remedy)
        return finding.remedies_tried ? "none found" + advice_without_remedy(finding)
                                      : "not tried before the search was stopped";
    constexpr std::array others{
        "Other combinations were not searched with it.",
        "A search of the changed class with as many faults did not find it.",
        "Another combination of as many faults still has this effect."};
    std::set<std::string> const& remaining = finding.remedy->remaining;
    std::string operations;
    for (std::string const& operation : finding.remedy->operations)
        operations += "; " + operation;
    return fmt::format("{} prevents it in these topics{}{}{}. {}", finding.remedy->change,
                       remaining.empty() ? "" : ", but the run still fails with ",
                       fmt::join(remaining, ", "), operations,
                       others[static_cast<std::size_t>(finding.remedy->others)]);
}

std::string finding_text(Exploration const& all, Finding const& finding)
{
    auto const command = [&](char const* lead, std::string const& file) {
        return file.empty() ? "" : lead + repeat_command(file, all.run_options) + "\n";
    };
    std::string text;
    std::size_t number = 0;
    for (Fault const& fault : finding.confirmed ? finding.faults : finding.reduced_faults)
        text +=
            wrapped_item(fmt::format("  {}. ", ++number),
                         fmt::format("{}: {}", to_string(1_ms * (fault.at - sim::Instant{}).ms()),
                                     fault_text(fault)));
    text += wrapped_item("  result:   ",
                         finding.symptom.what +
                             (finding.confirmed
                                  ? " (full scenario)"
                                  : fmt::format(" (reduced scenario only; {} on the full one)",
                                                counted(finding.attempts, "attempt"))));
    text += wrapped_item("  recurs:   ", recurrence_text(finding));
    if (finding.confirmed && finding.full.run.seed != all.baseline.scenario.run.seed)
        text += fmt::format("  seed:     {}; these faults do not fail with every seed\n",
                            finding.full.run.seed);
    if (auto const& cause = finding.symptom.attribution) {
        text += wrapped_item("  cause:    ",
                             cause_title(*cause) + ". " + cause_description(cause->cause));
        if (std::string const others = other_causes_text(*cause); !others.empty())
            text += wrapped_item("            ", others);
        if (fails_search(finding.symptom) && can_be_allowed(cause->cause))
            text += "  allow:    " + allow_text(*cause) + "\n";
    }
    auto const on_real_kafka = [&](std::string const& file, kafka::Scenario const& scenario) {
        return file.empty() || !fails_search(finding.symptom)
                   ? ""
                   : real_kafka_line("  on Kafka: ", repeat_command(file, all.run_options),
                                     scenario);
    };
    if (!finding.is_searched())
        return text + command("  repeat:   ", finding.file) +
               on_real_kafka(finding.file, finding.full.scenario);
    PartitionClass const& origin = all.classes[finding.origin];
    text += wrapped_item("  aimed at: ", fmt::format("{}-{} ({})", origin.full.topic,
                                                     origin.full.partition, origin.description()));
    bool const is_complete = !finding.symptom.partition.empty() ||
                             all.faults_covered() >= finding.faults.size() ||
                             finding.classes.size() == all.classes.size();
    text += wrapped_item("  at risk:  ", (is_complete ? "" : "at least ") +
                                             counted(all.partitions_of(finding), "partition") +
                                             " of " + abridged_topics(all.topics_of(finding)));
    text += command("  repeat:   ", finding.file) + command("  reduced:  ", finding.reduced_file);
    text += on_real_kafka(finding.reduced_file, finding.reduced);
    if (finding.confirmed)
        text += wrapped_item("  remedy:   ", remedy_sentence(finding));
    return finding.remedy ? text + command("            ", finding.remedy->file) : text;
}

std::vector<std::string> accepted_lines(Exploration const& all)
{
    std::vector<std::string> lines;
    for (auto const& [name, failure] : all.accepted)
        lines.push_back(fmt::format("{}: {}", failure.cause ? cause_title(*failure.cause) : name,
                                    counted(failure.runs, "run")));
    return lines;
}

std::vector<std::string> covered(Exploration const& all)
{
    FaultSpace const& space = all.context.space;
    Coverage total;
    std::size_t partitions = 0;
    for (std::size_t i = 0; i < all.classes.size(); ++i) {
        total.runs += all.coverage[i].runs;
        total.pruned += all.coverage[i].pruned;
        partitions += all.classes[i].is_after_operations ? 0 : all.classes[i].partitions;
    }
    std::vector<std::string> kinds;
    for (FaultKind const kind : space.kinds)
        kinds.push_back(is_long(kind) ? fmt::format("{} ({})", name_of(kind),
                                                    to_string(space.partial_cut_duration))
                                      : std::string{name_of(kind)});
    std::vector<std::string> items{
        fmt::format("{} in {}, each searched as one partition with little traffic",
                    counted(partitions, "partition"), counted(all.classes.size(), "class")),
        fmt::format("all combinations of up to {}: {} in total, and {} skipped as equivalent",
                    counted(all.faults_covered(), "fault"), counted(total.runs, "run"),
                    total.pruned),
        fmt::format("faults of a replica, a controller or a rack, lasting {}: {}",
                    to_string(space.duration), fmt::join(kinds, ", ")),
        "faults that begin together, or just after an acknowledgement, ISR change or election",
        "write outages longer than " + to_string(all.context.outage.longest)};
    std::int32_t searched_brokers = 0;
    for (PartitionClass const& group : all.classes)
        searched_brokers =
            std::max(searched_brokers, group.reduced.scenario.cluster.brokers.initial_count());
    if (std::int32_t const brokers = all.baseline.scenario.cluster.brokers.initial_count();
        searched_brokers != 0 && searched_brokers < brokers)
        items.front() += fmt::format(", on {} of the {} brokers", searched_brokers, brokers);
    if (has_searched_after_operations(all))
        items.emplace_back("the cluster before and after the timeline's operations");
    if (space.duration > brief_fault && std::ranges::any_of(space.kinds, destroys_data))
        items.push_back(
            fmt::format("brokers that restart {} after losing data", to_string(brief_fault)));
    if (space.duration > shortest_fault && !std::ranges::all_of(space.kinds, is_long))
        items.push_back(fmt::format("single faults that last {} and {}", to_string(shortest_fault),
                                    to_string(space.longest_duration)));
    if (all.race_runs != 0)
        items.push_back("faults that are aimed at their own detection or at the end of another: " +
                        counted(all.race_runs, "timing"));
    if (std::ranges::any_of(all.findings, &Finding::is_searched))
        items.push_back("random seeds and timings of each finding, with little traffic: " +
                        random_timing_text());
    bool const targets_coordinators = std::ranges::any_of(space.kinds, [](FaultKind kind) {
        return !is_partial_cut(kind) && !hits_consumer(kind) && kind != FaultKind::store_outage &&
               kind != FaultKind::failed_directory;
    });
    if (!targets_coordinators)
        return items;
    if (kafka::uses_tiered_storage(all.baseline.scenario))
        items.emplace_back("faults of the leader of the remote log metadata");
    if (kafka::uses_share_groups(all.baseline.scenario))
        items.emplace_back("faults of a share group's coordinators, and faults after a delivery");
    return items;
}

std::vector<std::string> not_covered(Exploration const& all)
{
    std::vector<std::string> items = unfinished_topics(all);
    if (auto const weak = topics_with_min_isr_1(all); !weak.empty() && all.context.max_faults == 1)
        items.push_back(fmt::format("min.insync.replicas=1 in {}: it loses records with two "
                                    "faults; use --faults 2",
                                    abridged_topics(weak)));
    items.push_back(
        fmt::format("lost disks on a majority of the metadata quorum ({}), which can lose data "
                    "whatever the topic settings are",
                    counted(all.context.space.quorum_majority(), "server")));
    kafka::Scenario const& scenario = all.baseline.scenario;
    if (all.race_runs == 0 && all.exit_code() != ExitCode::held &&
        std::ranges::any_of(all.context.space.kinds, destroys_data))
        items.emplace_back("races at the end of a fault, which are searched last");
    bool const has_roles =
        kafka::uses_tiered_storage(scenario) || kafka::uses_share_groups(scenario);
    items.push_back(
        fmt::format("other seeds, timings and loads; faults of {}clients; "
                    "faults aimed at {}coordinators and well-replicated internal topics",
                    kafka::uses_share_groups(scenario) ? "other " : "", has_roles ? "other " : ""));
    if (!operation_steps(all.baseline.original).empty())
        items.push_back(fmt::format("faults during or {} the timeline's operations",
                                    has_searched_after_operations(all) ? "between" : "after"));
    if (all.context.max_faults > 1 && all.context.space.prune)
        items.emplace_back("combinations that begin while clients start, or at a segment roll");
    if (std::ranges::count(all.context.space.kinds, FaultKind::power_loss) != 0 &&
        !std::ranges::all_of(all.classes, rolls_during_search, &PartitionClass::reduced))
        items.emplace_back("a power loss at the moment when a large segment rolls, which can lose "
                           "records (known Kafka bug recovery-stops-at-a-gap)");
    for (std::string const& item : features_not_covered(scenario))
        items.push_back(item);
    if (ignores_partial_cut_outages(all.context))
        items.emplace_back("unavailability during a partial cut (replication-cut, response-cut): "
                           "one blocks writes in any cluster; --outage counts it");
    for (kafka::Workload const& workload : scenario.workloads)
        if (std::holds_alternative<kafka::TransformWorkload>(workload.is))
            items.push_back(fmt::format("crashes and rebalances of {}: it runs with one member",
                                        workload.name));
    std::set<std::string> unwritten;
    for (auto const& [topic, partitions] : all.placement.topics)
        if (!has_producer(scenario, topic))
            unwritten.insert(topic);
    if (!unwritten.empty())
        items.push_back(fmt::format(
            "the real producers of {}: the scenario has none, so Kafka's defaults are assumed",
            abridged_topics(unwritten)));
    if (!scenario.expect.all_invariants || !scenario.expect.skip.empty())
        items.emplace_back("invariants that the scenario disables");
    if (!all.baseline.changes.empty())
        items.push_back(
            fmt::format("the file as written: {}", fmt::join(all.baseline.changes, "; ")));
    return items;
}

std::string coverage_text(Exploration const& all, Paint const& paint)
{
    return bullet_section(paint.strong("Accepted by expect.allow"), accepted_lines(all)) +
           bullet_section(paint.strong("Covered"), covered(all)) +
           bullet_section(paint.strong("Not covered"), not_covered(all)) +
           bullet_section(paint.warning("Gaps that rule out a pass"), all.gaps);
}

SearchVerdict search_verdict(Exploration const& all)
{
    std::size_t fewest = SIZE_MAX;
    for (Finding const& finding : all.findings)
        if (finding.is_failure())
            fewest = std::min(fewest, finding.faults.size());
    if (fewest != SIZE_MAX)
        return {ExitCode::violated, "the smallest failure found has " + counted(fewest, "fault")};
    if (all.exit_code() != ExitCode::held)
        return {ExitCode::inconclusive, "no confirmed failure, but the search has gaps"};
    bool const sends_fail = std::ranges::any_of(all.findings, [](Finding const& finding) {
        return finding.confirmed && category_of(finding.symptom) == Category::failed_sends;
    });
    bool const spares_quorum =
        all.context.max_faults > 1 &&
        std::ranges::count(all.context.space.kinds, FaultKind::lost_disk) != 0;
    return {ExitCode::held,
            fmt::format("no {}failure found with up to {}{}{}; this is not a proof",
                        all.accepted.empty() ? "" : "unaccepted ",
                        counted(all.faults_covered(), "fault"),
                        spares_quorum ? " that leave a majority of the metadata disks" : "",
                        sends_fail ? ", but sends fail" : "")};
}

std::string exploration_text(Exploration const& all, bool verbose, Paint const& paint)
{
    kafka::Scenario const& scenario = all.baseline.scenario;
    std::string text = fmt::format("{}  kafka {}  seed {}  up to {}\n\n",
                                   sim::one_line(scenario.name), to_string(scenario.run.kafka),
                                   *scenario.run.seed, counted(all.context.max_faults, "fault"));
    for (CategoryName const& name : categories)
        text += fmt::format("  {:<17}{}\n", name.title, category_summary(all, name.category));
    if (all.faults_covered() < all.context.max_faults)
        text += "\n" +
                wrapped_item("  ", fmt::format("The search ended early, so any topic may have "
                                               "unreported failures with {} or more faults.{}",
                                               all.faults_covered() + 1,
                                               all.context.keep_going
                                                   ? ""
                                                   : " --keep-going continues after a data loss."));
    text += bullet_section(paint.strong("Causes"), finding_cause_lines(all));
    for (Finding const& finding : all.findings)
        text += "\n" + paint.strong(finding_title(finding)) + "\n" + finding_text(all, finding);
    if (SearchCost const& cost = *all.context.cost; verbose)
        text += bullet_section(paint.strong("Classes"), class_lines(all)) +
                bullet_section(paint.strong("Cost"),
                               {fmt::format("{} with {} events, and {} events to find causes",
                                            counted(cost.runs.load(), "run"), cost.events.load(),
                                            cost.cause_events.load())});
    text += coverage_text(all, paint);
    auto const [code, sentence] = search_verdict(all);
    return fmt::format("{}\n{}  {}\n", text, painted_verdict(code, paint), sentence);
}

}  // namespace odradek::cli::explore
