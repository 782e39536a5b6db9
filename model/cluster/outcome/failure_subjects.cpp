#include "model/cluster/outcome/failure_subjects.h"

#include <algorithm>

#include "model/scenario/scenario.h"

namespace odradek::kafka {

NamedSubject failure_subject(check::Subject const& parties, std::string const& topic,
                             RunResult const& result, Scenario const& scenario)
{
    NamedSubject subject;
    if (!parties.group.empty())
        subject = subject_of_group(parties.group, scenario);
    else if (!parties.workload.empty())
        subject = subject_of_owner(parties.workload, scenario);
    else if (parties.client && *parties.client < result.clients.size())
        subject = subject_of_clients(result.clients[*parties.client].workload, topic, scenario);
    if (!topic.empty())
        subject.topic = topic;
    return subject;
}

NamedSubject failure_subject(Finding const& finding, RunResult const& result,
                             Scenario const& scenario)
{
    if (finding.is_violation())
        return failure_subject(finding.subject, finding.topic(), result, scenario);
    if (finding.name == "topic-not-created")
        return {finding.about()};
    if (finding.shortfalls.empty()) {
        NamedSubject const owner = subject_of_owner(finding.about(), scenario);
        bool const is_client =
            std::ranges::any_of(scenario.workloads, [&](Workload const& workload) {
                return belongs_to_subject(workload, owner);
            });
        return is_client ? owner : NamedSubject{};
    }
    NamedSubject common = failure_subject(finding.shortfalls.front(), scenario);
    for (Shortfall const& place : finding.shortfalls) {
        NamedSubject const subject = failure_subject(place, scenario);
        for (auto const name :
             {&NamedSubject::topic, &NamedSubject::group, &NamedSubject::workload})
            if (common.*name != subject.*name)
                (common.*name).clear();
    }
    return common;
}

NamedSubject failure_subject(Shortfall const& place, Scenario const& scenario)
{
    NamedSubject subject = subject_of_owner(place.group, scenario);
    if (!place.partition.empty())
        subject.topic = topic_of_partition(place.partition);
    return subject;
}

}  // namespace odradek::kafka
