#include "model/kafka/group/consumer_group.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/rules/consumer_groups.h"

namespace odradek::kafka {

namespace {

bool knows(ConsumerGroupMember const& member, std::string const& protocol)
{
    return std::any_of(member.wants.classic->protocols.begin(),
                       member.wants.classic->protocols.end(),
                       [&protocol](GroupProtocol const& known) { return known.name == protocol; });
}

template <class Map>
std::string first_difference(char const* what, Map const& here, Map const& there)
{
    for (auto const& [key, value] : here) {
        auto const at = there.find(key);
        if (at == there.end())
            return fmt::format("the log has no {} entry for {}", what, key);
        if (!(at->second == value))
            return fmt::format("the log has a different {} entry for {}", what, key);
    }
    for (auto const& [key, value] : there)
        if (here.count(key) == 0)
            return fmt::format("only the log has the {} entry for {}", what, key);
    return {};
}

}  // namespace

// ConsumerGroup.maybeUpdateGroupState
GroupState ConsumerGroup::state() const
{
    if (members_.empty())
        return GroupState::empty;
    if (epoch_ > assignment_epoch_)
        return GroupState::assigning;
    bool const settled = std::all_of(members_.begin(), members_.end(), [this](auto const& entry) {
        return entry.second.has.reached(assignment_epoch_);
    });
    return settled ? GroupState::stable : GroupState::reconciling;
}

ConsumerGroupMember const* ConsumerGroup::member(std::string const& id) const
{
    auto const at = members_.find(id);
    return at == members_.end() ? nullptr : &at->second;
}

ConsumerGroupMember const* ConsumerGroup::static_member(std::string const& instance) const
{
    auto const at = static_members_.find(instance);
    return instance.empty() || at == static_members_.end() ? nullptr : member(at->second);
}

Partitions const& ConsumerGroup::target(std::string const& member) const
{
    static Partitions const nothing;
    auto const at = targets_.find(member);
    return at == targets_.end() ? nothing : at->second;
}

std::int32_t ConsumerGroup::owner_epoch(TopicPartition partition) const
{
    auto const at = owner_epochs_.find(partition);
    return at == owner_epochs_.end() ? -1 : at->second;
}

bool ConsumerGroup::subscribes_to(std::string const& topic) const
{
    auto const has = [&topic](std::vector<std::string> const& topics) {
        return std::binary_search(topics.begin(), topics.end(), topic);
    };
    return std::any_of(members_.begin(), members_.end(),
                       [&has](auto const& entry) { return has(entry.second.wants.topics); }) ||
           std::any_of(regexes_.begin(), regexes_.end(),
                       [&has](auto const& entry) { return has(entry.second.topics); });
}

std::size_t ConsumerGroup::subscribers(std::string const& regex) const
{
    return static_cast<std::size_t>(
        std::count_if(members_.begin(), members_.end(), [&regex](auto const& entry) {
            return entry.second.wants.topic_regex == regex;
        }));
}

std::size_t ConsumerGroup::classic_members() const
{
    return static_cast<std::size_t>(
        std::count_if(members_.begin(), members_.end(),
                      [](auto const& entry) { return entry.second.wants.classic.has_value(); }));
}

bool ConsumerGroup::supports(std::string const& type,
                             std::vector<GroupProtocol> const& protocols) const
{
    if (type != consumer_protocol_type)
        return false;
    return std::any_of(protocols.begin(), protocols.end(), [this](GroupProtocol const& wanted) {
        return std::all_of(members_.begin(), members_.end(), [&wanted](auto const& entry) {
            return !entry.second.wants.classic || knows(entry.second, wanted.name);
        });
    });
}

bool ConsumerGroup::waits_for_others(ConsumerGroupMember const& member) const
{
    Partitions const& wanted = target(member.id);
    return member.has.state == MemberState::unreleased_partitions &&
           std::any_of(wanted.begin(), wanted.end(), [&](TopicPartition partition) {
               return !std::binary_search(member.has.assigned.begin(), member.has.assigned.end(),
                                          partition) &&
                      owner_epoch(partition) != -1;
           });
}

// ConsumerGroup.validateOffsetCommit
Error ConsumerGroup::validate_commit(Commit const& commit, ProtocolSwitches const& switches) const
{
    if (!switches[rule::commit_needs_member_epoch])
        return Error::none;
    if (commit.generation < 0 && members_.empty())
        return Error::none;  // Somebody keeps only offsets here.
    // Before KIP-447 producers said nothing of members.
    if (commit.transactional && commit.generation == no_generation && commit.member.empty() &&
        commit.instance.empty())
        return Error::none;
    if (!commit.knows_member_epochs)
        if (auto const* const known = member(commit.member); known && !known->wants.classic)
            return Error::unsupported_version;
    Error const refused = validate_fetch(commit.member, commit.generation);
    bool const of_other_epoch =
        refused == Error::stale_member_epoch || refused == Error::illegal_generation;
    // KIP-1251: what it sent before it heard of its new epoch counts where it goes on.
    bool const counts =
        of_other_epoch && switches[rule::older_commit_of_owned] &&
        std::all_of(commit.partitions.begin(), commit.partitions.end(),
                    [&](OffsetCommitPartition const& wanted) {
                        return has_had(commit.member, wanted.partition, commit.generation);
                    });
    return counts ? Error::none : refused;
}

bool ConsumerGroup::is_expired(OldOffset const& offset, ProtocolSwitches const& /*switches*/) const
{
    return !subscribes_to(offset.topic) && offset.has_expired(offset.committed_at);
}

Error ConsumerGroup::validate_fetch(std::string const& id, std::int32_t epoch) const
{
    ConsumerGroupMember const* const known = member(id);
    if (known == nullptr)
        return Error::unknown_member_id;
    if (epoch == known->has.epoch)
        return Error::none;
    return known->wants.classic ? Error::illegal_generation : Error::stale_member_epoch;
}

// ConsumerGroup.createAssignmentEpochValidator
bool ConsumerGroup::has_had(std::string const& id, TopicPartition partition,
                            std::int32_t since) const
{
    ConsumerGroupMember const* const known = member(id);
    if (known == nullptr || since > known->has.epoch)
        return false;
    MemberProgress const& has = known->has;
    auto const given = has.given_in.find(partition);
    return (std::binary_search(has.assigned.begin(), has.assigned.end(), partition) ||
            std::binary_search(has.revoking.begin(), has.revoking.end(), partition)) &&
           since >= (given == has.given_in.end() ? has.epoch : given->second);
}

ConsumerGroupDescribeResponse ConsumerGroup::describe(std::string const& default_assignor) const
{
    ConsumerGroupDescribeResponse response;
    response.group = id();
    response.state = state();
    response.group_epoch = epoch_;
    response.assignment_epoch = assignment_epoch_;
    response.assignor = preferred_assignor();
    if (response.assignor.empty())
        response.assignor = default_assignor;
    for (auto const& [id, one] : members_)
        response.members.push_back({id, one.wants.instance, one.wants.rack, one.has.epoch,
                                    one.wants.client_id, one.wants.host, one.wants.topics,
                                    one.wants.topic_regex, one.has.assigned, target(id),
                                    one.wants.classic.has_value()});
    return response;
}

// Of equal votes the first by name, where Kafka has its hash map decide.
std::string ConsumerGroup::preferred_assignor(std::string const& without,
                                              std::string const& vote) const
{
    std::map<std::string, std::size_t> votes;
    for (auto const& [id, one] : members_)
        if (id != without && !one.wants.assignor.empty())
            ++votes[one.wants.assignor];
    if (!vote.empty())
        ++votes[vote];
    auto const most =
        std::max_element(votes.begin(), votes.end(),
                         [](auto const& a, auto const& b) { return a.second < b.second; });
    return most == votes.end() ? std::string{} : most->first;
}

// -- What records say ---------------------------------------------------------------------------
void ConsumerGroup::set_target(std::string const& id, Partitions partitions)
{
    targets_[id] = std::move(partitions);
}

void ConsumerGroup::set_subscription(std::string const& id, MemberSubscription wants)
{
    ConsumerGroupMember& one = members_[id];
    one.id = id;
    if (!wants.instance.empty())
        static_members_[wants.instance] = id;
    one.wants = std::move(wants);
}

void ConsumerGroup::set_progress(std::string const& id, MemberProgress has)
{
    ConsumerGroupMember& one = members_[id];
    one.id = id;
    release(one.has);
    one.has = std::move(has);
    own(one.has);
}

void ConsumerGroup::forget_progress(std::string const& id)
{
    auto const at = members_.find(id);
    if (at == members_.end())
        return;
    release(at->second.has);
    at->second.has = {leave_group_epoch, leave_group_epoch, MemberState::stable, {}, {}};
}

void ConsumerGroup::forget_member(std::string const& id)
{
    auto const at = members_.find(id);
    if (at == members_.end())
        return;
    release(at->second.has);
    auto const instance = static_members_.find(at->second.wants.instance);
    if (instance != static_members_.end() && instance->second == id)
        static_members_.erase(instance);
    members_.erase(at);
    deadlines.erase(id);
    last_commits_.erase(id);
}

void ConsumerGroup::set_regex(std::string const& regex, ResolvedRegex means)
{
    regexes_[regex] = std::move(means);
}

void ConsumerGroup::own(MemberProgress const& has)
{
    for (Partitions const* const list : {&has.assigned, &has.revoking})
        for (TopicPartition const partition : *list)
            owner_epochs_[partition] = has.epoch;
}

// What somebody else has got in the meantime stays theirs.
void ConsumerGroup::release(MemberProgress const& has)
{
    for (Partitions const* const list : {&has.assigned, &has.revoking})
        for (TopicPartition const partition : *list) {
            auto const at = owner_epochs_.find(partition);
            if (at != owner_epochs_.end() && at->second == has.epoch)
                owner_epochs_.erase(at);
        }
}

std::string ConsumerGroup::difference(ConsumerGroup const& from_log) const
{
    if (epoch_ != from_log.epoch_ || assignment_epoch_ != from_log.assignment_epoch_)
        return fmt::format(
            "its group and assignment epochs are {} and {}, but {} and {} in the log", epoch_,
            assignment_epoch_, from_log.epoch_, from_log.assignment_epoch_);
    std::string what = first_difference("member", members_, from_log.members_);
    if (what.empty())
        what = first_difference("target", targets_, from_log.targets_);
    if (what.empty())
        what = first_difference("topic", topics_, from_log.topics_);
    if (what.empty())
        what = first_difference("expression", regexes_, from_log.regexes_);
    return what;
}

Instant ConsumerGroup::Deadlines::first() const
{
    return std::min({session, rebalance, join, sync});
}

}  // namespace odradek::kafka
