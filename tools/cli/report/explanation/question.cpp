#include "tools/cli/report/explanation/question.h"

#include <algorithm>
#include <ranges>
#include <string>

#include <fmt/format.h>

#include "model/analysis/explain/record_life.h"
#include "model/analysis/explain/repeated_work.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/words/name.h"
#include "tools/cli/report/explanation/course.h"

namespace odradek::cli {

namespace {

using kafka::Cluster;
using kafka::subject;
using MatterKind = kafka::Matter::Kind;
using kafka::explain::Question;

void add_events(kafka::Finding const& complaint, Question& question)
{
    for (std::size_t i = 0; i < complaint.events.size(); ++i) {
        // Without words it only says that it was noticed there, and when is in the headline.
        std::string const words = complaint.has_event_per_fact() ? complaint.facts[i] : "";
        question.proof.push_back({complaint.events[i], words, words.empty()});
    }
}

void add_decisive_event(kafka::Finding const& complaint, Question& question)
{
    for (auto const& [moment, fact] : std::views::zip(complaint.evidence, complaint.facts))
        if (moment == complaint.decisive &&
            !std::ranges::contains(question.proof, moment.event, &Question::Proof::event))
            question.proof.push_back({moment.event, fact});
}

Question question_of(kafka::Finding const& complaint)
{
    Question question;
    question.text = complaint.what;
    for (std::string const* const partition : {&complaint.partition, &complaint.unreached_in})
        if (!partition->empty())
            question.about.insert(subject(MatterKind::partition, *partition));
    if (complaint.name == "controller-present")
        question.about.insert(subject(MatterKind::quorum));
    add_events(complaint, question);
    return question;
}

// External clients use topics and groups that the scenario does not declare.
void add_served_subjects(kafka::explain::Prospect const& run, Question& question)
{
    kafka::RunResult const result = Cluster(run.scenario, run.seed).run();
    for (kafka::PartitionResult const& partition : result.partitions)
        if (!kafka::is_system_partition(partition.name))
            question.about.insert(subject(MatterKind::partition, partition.name));
    for (kafka::GroupResult const& group : result.groups)
        question.about.insert(subject(MatterKind::group, group.name));
}

// A bound names no partition. Of a latency it is that of the slowest record, of repeated work the
// first in which it came to that, else it may be any.
void name_what_it_is_about(kafka::Finding const& complaint, kafka::explain::Prospect const& run,
                           Question& question)
{
    kafka::MetricBound const* const bound =
        complaint.bound ? &run.scenario->expect.metrics[*complaint.bound] : nullptr;
    if (bound != nullptr && bound->metric == "produce.ack.latency") {
        Cluster cluster(run.scenario, run.seed);
        cluster.track_delays();
        if (auto const slow = slowest_write(cluster.run())) {
            question.about.insert(subject(MatterKind::partition, slow->partition));
            question.proof = {
                {slow->event, fmt::format("{} is acknowledged {} after it was created",
                                          slow->record, kafka::words::brief(slow->total()))}};
            return;
        }
    }
    if (bound != nullptr && bound->metric == "group.records.repeated") {
        Cluster cluster(run.scenario, run.seed);
        auto const group = bound->labels.find("group");
        kafka::explain::RepeatedWork const work = kafka::explain::first_repeated(
            cluster, group == bound->labels.end() ? std::string{} : group->second);
        if (!work.partition.empty()) {
            question.about.insert(subject(MatterKind::partition, work.partition));
            for (kafka::explain::RepeatedWork::Fact const& fact : work.facts)
                if (!fact.deed)  // The chronicle has these.
                    question.proof.push_back({fact.event, fact.words});
            return;
        }
    }
    if (run.scenario->external)
        add_served_subjects(run, question);
    for (kafka::Topic const& topic : run.scenario->topics)
        for (std::int32_t i = 0; i < topic.partitions; ++i)
            question.about.insert(
                subject(MatterKind::partition, fmt::format("{}-{}", topic.name, i)));
    for (kafka::Workload const& workload : run.scenario->workloads) {
        if (auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
            reader != nullptr && reader->group)
            question.about.insert(subject(MatterKind::group, reader->group->group));
        if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is))
            question.about.insert(subject(MatterKind::group, transform->group));
    }
}

// Where a judge names records and does not say what became of them, that is what proves it.
void add_lives(kafka::Finding const& complaint, kafka::explain::Prospect const& run,
               Question& question)
{
    for (kafka::RecordId const record : complaint.records) {
        Cluster cluster(run.scenario, run.seed);
        kafka::explain::RecordLife const life = kafka::explain::life_of(cluster, record);
        // What was noticed only in the end has happened before.
        if (record == complaint.records.front() && complaint.time >= cluster.now())
            question.proof.clear();
        for (kafka::explain::LifeEvent const& event : life.events) {
            if (event.time > complaint.time || event.routine)
                continue;
            std::erase_if(question.proof,
                          [&](Question::Proof const& one) { return one.event == event.event; });
            question.proof.push_back({event.event, event.process + " " + event.in_full});
        }
    }
}

}  // namespace

Question question_about(kafka::Finding const& complaint, kafka::explain::Prospect const& run)
{
    Question question = question_of(complaint);
    if (question.proof.empty() && question.about.empty())
        name_what_it_is_about(complaint, run, question);
    else if (!complaint.has_event_per_fact())
        add_lives(complaint, run, question);
    question.to_the_end = question.proof.empty();  // Only the final state has shown it.
    add_decisive_event(complaint, question);
    return question;
}

void add_proof(kafka::Finding const& violation, Question& question)
{
    add_events(violation, question);
    add_decisive_event(violation, question);
}

}  // namespace odradek::cli
