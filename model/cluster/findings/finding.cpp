#include "model/cluster/findings/finding.h"

#include <utility>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/cluster/findings/stable_name.h"

namespace odradek::kafka {

Finding::Finding() = default;
Finding::Finding(FindingKind of_kind, Source from, std::string named, std::string text)
    : kind(of_kind), source(from), name(std::move(named)), what(std::move(text))
{
}
Finding::Finding(Finding const& other) = default;
Finding::Finding(Finding&& other) noexcept = default;
Finding& Finding::operator=(Finding const& other) = default;
Finding& Finding::operator=(Finding&& other) noexcept = default;
Finding::~Finding() = default;

std::string Finding::topic() const { return topic_of_partition(partition); }

std::string Finding::subject_name() const
{
    if (!partition.empty())
        return topic();
    return subject.group.empty() ? subject.workload : subject.group;
}

std::string Finding::sentence() const { return mechanism.empty() ? what : what + mechanism; }

FindingKey Finding::key() const
{
    return {kind,          cause.empty() ? name : "", cause, topic(),
            subject.group, subject.workload,          bound};
}

std::string stable_name(Finding const& finding)
{
    return finding.kind == FindingKind::lost ? "" : finding.name;
}

bool is_consumer_loss(Finding const& finding)
{
    return finding.kind == FindingKind::lost && !finding.is_harmless() &&
           !(finding.subject.group.empty() && finding.account.empty());
}

bool is_send_error(Finding const& finding)
{
    return finding.kind == FindingKind::failed_sends && finding.unit == "send";
}

std::string send_error_text(std::string const& name)
{
    return name == "REQUEST_TIMED_OUT" ? "a timeout" : name;
}

FindingKind kind_of_failure(std::string_view name)
{
    using enum FindingKind;
    static constexpr std::array<std::pair<FindingKind, std::string_view>, 6> names{{
        {lost, "lost-write unseen lost-processing share-record-skipped output-missing "
               "commit-past-unfetched"},
        {duplicates, "duplicate double-processing output-duplicated"},
        {aborted_reads, "G1a precommitted-read share-isolation"},
        {reordered, "nonmonotonic-send key-order output-reordered"},
        {unread, "group-owns-all group-rebalance-ends group-stuck share-group-drains "
                 "hanging-transaction groups-stable lag-zero no-hanging-transactions"},
        {failed_sends, "work-mostly-fails"},
    }};
    for (auto const& [kind, list] : names)
        if (lists_name(list, name))
            return kind;
    return guarantee;
}

}  // namespace odradek::kafka
