#include "model/analysis/explain/repeated_work.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "model/analysis/explain/deed_words.h"
#include "model/analysis/explain/each_fact.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::explain {

namespace {

using Fact = RepeatedWork::Fact;

class RepetitionFinder {
public:
    RepetitionFinder(Cluster& cluster, std::string group)
        : cluster_(cluster), group_(std::move(group))
    {
    }

    RepeatedWork const& found() const { return found_; }

    // Reads the actions applied to clients, because a killed client emits no observation.
    void read_new_actions()
    {
        for (; actions_read_ < cluster_.deeds().size(); ++actions_read_) {
            Deed const& deed = cluster_.deeds()[actions_read_];
            for (std::string const& name : processes_of(deed, cluster_)) {
                last_action_[name] = now("{}", words_of(deed, cluster_));
                last_action_[name].deed = true;
            }
        }
    }

    void observe(Observation const& fact)
    {
        if (!found_.facts.empty())
            return;
        if (auto const* committed = get_if<OffsetCommitted>(&fact)) {
            of(committed->group, committed->partition).committed =
                now("offset {} of {} is committed", committed->offset.value,
                    partition(committed->partition));
        } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact)) {
            for (TopicPartition const id : assigned->added)
                of(assigned->group, id).assigned =
                    now("{} is assigned {} in generation {}", client(assigned->client),
                        partition(id), assigned->generation);
        } else if (auto const* revoked = get_if<PartitionsRevoked>(&fact)) {
            for (TopicPartition const id : revoked->partitions)
                of(revoked->group, id).released =
                    now("{} revokes {}", client(revoked->client), partition(id));
        } else if (auto const* lost = get_if<PartitionsLost>(&fact)) {
            for (TopicPartition const id : lost->partitions)
                of(lost->group, id).released =
                    now("{} has lost {}", client(lost->client), partition(id));
        } else if (auto const* begins = get_if<PositionFromCommitted>(&fact)) {
            of(begins->group, begins->partition).begins =
                now("{} resumes {} at the group's committed offset, {}", client(begins->client),
                    partition(begins->partition), begins->offset.value);
        } else if (auto const* done = get_if<RecordsProcessed>(&fact)) {
            processed(*done);
        }
    }

private:
    struct ProcessedRange {
        std::uint32_t client{0};
        std::int64_t from{0};
        std::int64_t to{0};
        Fact fact;
        std::optional<Fact> committed;  // The latest commit at that time.
    };
    struct Partition {
        std::vector<ProcessedRange> processed_ranges;
        std::optional<Fact> committed;
        std::optional<Fact> released;
        std::optional<Fact> assigned;
        std::optional<Fact> begins;
    };

    std::string client(std::uint32_t number) const { return cluster_.names().client(number); }
    std::string partition(TopicPartition id) const { return cluster_.names().partition(id); }
    Partition& of(std::string const& group, TopicPartition id) { return partitions_[{group, id}]; }
    template <class... Parts>
    Fact now(fmt::format_string<Parts...> text, Parts&&... parts) const
    {
        return {cluster_.last().event.seq, fmt::format(text, std::forward<Parts>(parts)...),
                cluster_.events_handled(), false, cluster_.now()};
    }

    void processed(RecordsProcessed const& current)
    {
        if (!group_.empty() && group_ != current.group)
            return;
        Partition& known = of(current.group, current.partition);
        std::string const where = partition(current.partition);
        std::string const offsets = check::offsets_text(current.from.value, current.to.value);
        Fact const fact = now("{} has processed {} of {}", client(current.client), offsets, where);
        auto const before =
            std::find_if(known.processed_ranges.rbegin(), known.processed_ranges.rend(),
                         [&](ProcessedRange const& range) {
                             return range.from < current.to.value && current.from.value < range.to;
                         });
        if (before == known.processed_ranges.rend() || current.from == current.to) {
            known.processed_ranges.push_back(
                {current.client, current.from.value, current.to.value, fact, known.committed});
            return;
        }
        found_.partition = where;
        auto const add = [&](std::optional<Fact> const& later) {
            if (later && later->when > before->fact.when)
                found_.facts.push_back(*later);
        };
        if (before->committed)
            found_.facts.push_back(*before->committed);
        found_.facts.push_back(before->fact);
        add(known.committed);
        add(known.released);
        if (auto const deed = last_action_.find(client(before->client)); deed != last_action_.end())
            add(deed->second);
        add(known.assigned);
        add(known.begins);
        std::int64_t const end = std::min(
            current.to.value, std::ranges::max(known.processed_ranges, {}, &ProcessedRange::to).to);
        found_.facts.push_back(
            now("{} has processed {} of {} again, because no later offset was committed",
                client(current.client), check::offsets_text(current.from.value, end), where));
        std::stable_sort(found_.facts.begin(), found_.facts.end(),
                         [](Fact const& a, Fact const& b) { return a.when < b.when; });
    }

    Cluster& cluster_;
    std::string group_;
    RepeatedWork found_;
    std::map<std::pair<std::string, TopicPartition>, Partition> partitions_;
    std::size_t actions_read_{0};
    std::map<std::string, Fact> last_action_;  // The latest action on each process.
};

}  // namespace

RepeatedWork first_repeated(Cluster& cluster, std::string const& group)
{
    RepetitionFinder finder(cluster, group);
    for_each_event(cluster, [&] {
        finder.read_new_actions();
        if (cluster.last().to_process)
            for (Observation const& fact : cluster.observations())
                finder.observe(fact);
    });
    return finder.found();
}

}  // namespace odradek::kafka::explain
