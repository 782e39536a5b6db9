#include "model/scenario/checks/check_labels.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/matching.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/decoder.h"
#include "model/scenario/properties/check_properties.h"

namespace odradek::kafka {

namespace {

// Labels are compared as text, so "01" selects nothing.
bool is_number_in(std::string const& text, std::int64_t first, std::int64_t count)
{
    std::optional<std::int64_t> const number = canonical_number(text);
    return number && *number >= first && *number < first + count;
}

class LabelChecker {
public:
    explicit LabelChecker(Decoder& decoder) : decoder_(decoder), scenario_(decoder.scenario())
    {
        for (Workload const& workload : scenario_.workloads)
            if (std::string group = group_id_of(workload); !group.empty())
                groups_.insert(std::move(group));
    }

    // Visits every bound and condition below the node.
    void visit(Node const& node)
    {
        Member const* const metric = node.member("metric");
        if (metric != nullptr && find_metric(metric->value.text) != nullptr)
            check_metric_labels(metric->value.text, node);
        if (Member const* const where = node.member("where"))
            check_partition(where->value);
        for (Member const& member : node.members)
            visit(member.value);
        for (Node const& item : node.items)
            visit(item);
    }

private:
    void check_metric_labels(std::string const& metric, Node const& bound);
    void check_applies(std::string const& metric, Member const& label);
    void check_name(Member const& label);
    void check_partition(Node const& labels);
    std::int32_t max_partition_count(Topic const& topic) const;

    Decoder& decoder_;
    Scenario const& scenario_;
    std::set<std::string> groups_;
};

void LabelChecker::check_metric_labels(std::string const& metric, Node const& bound)
{
    auto const has_worker = [](Workload const& workload) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        return reader != nullptr && reader->work == Work::handed_over;
    };
    if (metric == "consumer.lag" && std::ranges::any_of(scenario_.workloads, has_worker))
        decoder_.warning(bound.member("metric")->value,
                         "consumer.lag omits the records that wait for a worker thread",
                         "consumer.backlog includes them");
    if (Member const* const workload = bound.member("workload"))
        check_applies(metric, *workload);
    Member const* const labels = bound.member("labels");
    if (labels == nullptr)
        return;
    check_partition(labels->value);
    auto const& brokers = scenario_.cluster.brokers;
    for (Member const& label : labels->value.members) {
        check_applies(metric, label);
        check_name(label);
        if (label.name == "broker" && brokers.count > 0 &&
            !is_number_in(label.value.text, brokers.first_id, brokers.count))
            decoder_.error(label.value, fmt::format("broker {} does not exist", label.value.text),
                           fmt::format("broker IDs range from {} to {}", brokers.first_id,
                                       brokers.first_id + brokers.count - 1));
    }
}

void LabelChecker::check_applies(std::string const& metric, Member const& label)
{
    MetricRow const& row = metric_row(metric);
    // An unsupported label is harmless if there is only one topic or group that it could select.
    bool const selects_all =
        (label.name == "topic" && scenario_.topics.size() == 1) ||
        (groups_.size() == 1 &&
         (label.name == "group" || (label.name == "workload" && metric.starts_with("group."))));
    if (selects_all || row.has_label(label.name) ||
        find_word(known_metric_labels(), label.name) == nullptr)
        return;
    std::string const problem = fmt::format("{} cannot be restricted to a {}", metric, label.name);
    std::string const remedy = row.labels.empty()
                                   ? "remove it"
                                   : listed("its labels", {row.labels.begin(), row.labels.end()});
    // Stored files may have any label of a related metric.
    std::string const family = metric.substr(0, metric.find('.') + 1);
    if (std::ranges::any_of(metric_rows(), [&](MetricRow const& other) {
            return other.name.starts_with(family) && other.has_label(label.name);
        }))
        decoder_.doubt(label.value, problem, remedy);
    else
        decoder_.later_error(label.value, problem, remedy);
}

void LabelChecker::check_name(Member const& label)
{
    // External clients choose their own names and groups. A rejected workload has its own error.
    Member const* const declared = decoder_.root().member("workloads");
    if ((label.name != "workload" && scenario_.has_external_workload()) ||
        (declared != nullptr && declared->value.members.size() > scenario_.workloads.size()))
        return;
    std::string const& name = label.value.text;
    std::vector<std::string> known;
    if (label.name == "group")
        known.assign(groups_.begin(), groups_.end());
    else if (label.name != "workload" && label.name != "client")
        return;
    for (Workload const& workload : scenario_.workloads) {
        if (label.name == "workload")
            known.push_back(workload.name);
        for (int i = 0; label.name == "client" && i < workload.count + workload.later; ++i)
            known.push_back(fmt::format("{}[{}]", workload.name, i));
    }
    if (std::ranges::count(known, name) != 0)
        return;
    std::string hint = did_you_mean(nearest_names(name, {known.begin(), known.end()}));
    if (hint.empty())
        hint = known.empty() ? "define it in \"workloads\""
                             : fmt::format("for example, \"{}\"", known.front());
    std::string const message = fmt::format("unknown {} \"{}\"", label.name, name);
    // The metrics of such a group have no value, which fails a bound.
    if (label.name == "group" && !label.value.pointer.starts_with("/expect/never/"))
        decoder_.warning(label.value, message, hint);
    else
        decoder_.error(label.value, message, hint);
}

std::int32_t LabelChecker::max_partition_count(Topic const& topic) const
{
    std::int32_t maximum = topic.partitions;
    auto const consider = [&](auto const& step) {
        auto const& details = step.action.with;
        if (auto const* added = std::get_if<AddPartitionsDetails>(&details))
            maximum = std::max(maximum, added->topic == topic.name ? added->partitions : 0);
        else if (auto const* created = std::get_if<CreateTopicDetails>(&details))
            maximum = std::max(maximum,
                               created->topic.name == topic.name ? created->topic.partitions : 0);
        else if (std::holds_alternative<DeleteTopicDetails>(details))  // A client may recreate it.
            maximum = std::max(maximum, decoder_.broker_config()->num_partitions);
    };
    std::ranges::for_each(scenario_.timeline, consider);
    if (scenario_.chaos)
        std::ranges::for_each(scenario_.chaos->faults, consider);
    return maximum;
}

void LabelChecker::check_partition(Node const& labels)
{
    Member const* const name = labels.member("topic");
    Member const* const partition = labels.member("partition");
    Topic const* const topic = name != nullptr ? decoder_.topic_named(name->value.text) : nullptr;
    if (partition == nullptr || topic == nullptr || scenario_.has_external_workload())
        return;
    if (std::int32_t const count = max_partition_count(*topic);
        !is_number_in(partition->value.text, 0, count))
        decoder_.error(
            partition->value,
            fmt::format("partition {}-{} does not exist", topic->name, partition->value.text),
            count == 1
                ? fmt::format("{0} has one partition: {0}-0", topic->name)
                : fmt::format("the partitions are {0}-0 to {0}-{1}", topic->name, count - 1));
}

}  // namespace

void check_expectation_labels(Decoder& decoder)
{
    if (Member const* const expect = decoder.root().member("expect"))
        LabelChecker(decoder).visit(expect->value);
    check_properties(decoder);
}

}  // namespace odradek::kafka
