#include "model/scenario/checks/check_scaling.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/scenario/decoder.h"

namespace odradek::kafka {

namespace {

void check_spare_brokers(Decoder& decoder, Node const& spare)
{
    Scenario const& scenario = decoder.scenario();
    ClusterSpec const& cluster = scenario.cluster;
    for (std::int32_t const id : cluster.brokers.spare)
        if (cluster.controllers.combined &&
            id - cluster.brokers.first_id < cluster.controllers.count)
            decoder.error(spare, fmt::format("broker {} is also a controller", id),
                          "a spare broker must not be one of the combined controllers");
    for (Topic const& topic : scenario.topics)
        for (auto const& [partition, replicas] : topic.assignment)
            for (std::int32_t const id : replicas)
                if (cluster.brokers.is_spare(id))
                    return decoder.error(
                        spare,
                        fmt::format("broker {} is spare, but {}-{} is assigned to it", id,
                                    topic.name, partition),
                        R"(move the partition there in the "partitions" of the add-broker step)");
}

void check_added_brokers(Decoder& decoder, Step const& step, Node const& at)
{
    Scenario const& scenario = decoder.scenario();
    ClusterSpec::Brokers const& brokers = scenario.cluster.brokers;
    if (std::ranges::any_of(scenario.timeline, [](Step const& other) {
            return other.action.verb == Verb::decommission;
        }))
        return;  // A removed broker can be added again.
    if (brokers.spare.empty())
        return decoder.error(at, "there is no spare broker to add",
                             fmt::format(R"(in cluster.brokers, set "count": {} and "spare": [{}])",
                                         brokers.count + 1, brokers.first_id + brokers.count));
    for (SelectorTerm const& term : step.action.target.terms)
        if (term.kind == SelectorKind::broker && !term.negated && term.first &&
            term.first == term.last && !brokers.is_spare(*term.first))
            decoder.error(at,
                          fmt::format("broker {} is in the cluster from the start", *term.first),
                          "list it in cluster.brokers.spare");
}

}  // namespace

void check_scaling(Decoder& decoder, Node const& root)
{
    Scenario const& scenario = decoder.scenario();
    Node const* const spare = value_at(root, "/cluster/brokers/spare");
    if (spare != nullptr)
        check_spare_brokers(decoder, *spare);
    bool const scales = !scenario.cluster.brokers.spare.empty() ||
                        std::ranges::any_of(scenario.timeline, [](Step const& step) {
                            return std::holds_alternative<ScalingDetails>(step.action.with);
                        });
    for (Step const& step : scenario.timeline) {
        Node const* const action = value_at(root, step.source.pointer + "/do");
        Node const& at = action != nullptr ? *action : root;
        if (step.action.verb == Verb::add_broker)
            check_added_brokers(decoder, step, at);
        else if (step.action.verb == Verb::migrate && scales)
            decoder.not_simulated(
                at, "a migration of a cluster that adds or removes brokers is not simulated",
                "use separate scenarios");
    }
}

}  // namespace odradek::kafka
