// A group under the protocol of KIP-848: its coordinator assigns the partitions, and each member
// goes there at its own pace. Everything here is what records say (consumer_group_records.h); only
// deadlines are not.
//
// epoch            | rises when                                   | belongs to
// group epoch      | members, subscriptions or topics change      | the group
// assignment epoch | the target assignment is made for that epoch | the group
// member epoch     | a member has given back what it must         | each member
//
// Source: org.apache.kafka.coordinator.group.modern.ModernGroup,
// org.apache.kafka.coordinator.group.modern.consumer.{ConsumerGroup, ConsumerGroupMember}.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/messages/groups/consumer_group_describe.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/process/out.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/group_state.h"
#include "model/kafka/group/group.h"

namespace odradek::kafka {

using Partitions = std::vector<TopicPartition>;  // Ascending.

// What a member wants.
struct MemberSubscription {
    std::string instance;  // Empty: dynamic.
    std::string rack;
    std::string client_id;
    std::string host;
    std::vector<std::string> topics;  // Ascending.
    std::string topic_regex;          // Empty: none.
    Duration rebalance_timeout{};
    std::string assignor;  // Empty: whatever the group has.
    // Of a member that speaks the classic protocol.
    struct Classic {
        Duration session_timeout{};
        std::vector<GroupProtocol> protocols;

        bool operator==(Classic const&) const = default;
    };
    std::optional<Classic> classic{};

    bool operator==(MemberSubscription const&) const = default;
};

enum class MemberState : std::uint8_t {
    stable,                 // It has what it is to have.
    unrevoked_partitions,   // It has yet to give something back.
    unreleased_partitions,  // Others have yet to give back what it is to have.
};

// What it has, as far as it was told.
struct MemberProgress {
    std::int32_t epoch{0};
    std::int32_t previous_epoch{-1};  // An answer with a new epoch may have been lost.
    MemberState state{MemberState::stable};
    Partitions assigned;
    Partitions revoking;  // And what it still has to give back.
    // In which epoch it was given what it has (KIP-1251); empty: nobody asks.
    std::map<TopicPartition, std::int32_t> given_in{};

    bool operator==(MemberProgress const&) const = default;
    bool reached(std::int32_t target) const
    {
        return state == MemberState::stable && epoch == target;
    }
};

struct ConsumerGroupMember {
    std::string id;
    MemberSubscription wants;
    MemberProgress has;

    bool operator==(ConsumerGroupMember const&) const = default;
};

// A topic as the group saw it when it was assigned last.
struct SubscribedTopic {
    TopicId id;
    std::int32_t partitions{0};
    std::uint64_t racks{0};  // In which its replicas are, as one number; 0: that does not matter.

    bool operator==(SubscribedTopic const&) const = default;
};

// What a regular expression means.
struct ResolvedRegex {
    std::vector<std::string> topics;  // Ascending.
    std::int64_t version{0};          // Of the metadata.
    Instant at;                       // By the coordinator's wall clock.

    bool operator==(ResolvedRegex const&) const = default;
};

class ConsumerGroup final : public Group {
public:
    explicit ConsumerGroup(std::string group = {}) : Group(std::move(group)) {}

    // -- What it is
    std::int32_t epoch() const { return epoch_; }
    std::int32_t assignment_epoch() const { return assignment_epoch_; }
    // By the coordinator's wall clock; 0: it is not known, or nobody is assigned anything.
    Instant assigned_at() const { return assigned_at_; }
    GroupState state() const override;
    ListedGroup listed() const override { return {id(), consumer_protocol_type, state(), false}; }
    std::map<std::string, ConsumerGroupMember> const& members() const { return members_; }
    // Null: nobody.
    ConsumerGroupMember const* member(std::string const& id) const;
    ConsumerGroupMember const* static_member(std::string const& instance) const;
    Partitions const& target(std::string const& member) const;
    std::map<std::string, Partitions> const& targets() const { return targets_; }
    std::map<std::string, SubscribedTopic> const& topics() const { return topics_; }
    std::map<std::string, ResolvedRegex> const& regexes() const { return regexes_; }
    // The epoch of who has that partition or has yet to give it back; -1: nobody.
    std::int32_t owner_epoch(TopicPartition partition) const;
    bool subscribes_to(std::string const& topic) const override;
    // How many members subscribe to that expression.
    std::size_t subscribers(std::string const& regex) const;

    // -- Members of the classic protocol
    std::size_t classic_members() const;
    // Does one of the assignors that all classic members know stand there?
    bool supports(std::string const& type, std::vector<GroupProtocol> const& protocols) const;
    // Is it to have something that somebody else has yet to give back?
    bool waits_for_others(ConsumerGroupMember const& member) const;

    // -- Offsets
    Error validate_commit(Commit const& commit, ProtocolSwitches const& switches) const override;
    Error validate_fetch(std::string const& member, std::int32_t epoch) const override;
    Error validate_offset_delete() const override { return Error::none; }
    Error validate_delete() const override
    {
        return members_.empty() ? Error::none : Error::non_empty_group;
    }
    std::int64_t* last_commit_of(std::string const& member) override
    {
        return &last_commits_[member];
    }
    bool is_expired(OldOffset const& offset, ProtocolSwitches const& switches) const override;
    void
    forget(std::vector<CoordinatorRecord>& records) const override;  // consumer_group_records.cpp
    // Did the member have that partition in that epoch, and has it had it since?
    bool has_had(std::string const& member, TopicPartition partition, std::int32_t since) const;

    ConsumerGroupDescribeResponse describe(std::string const& default_assignor) const;
    // Of the assignors that members ask for, the one with the most votes; empty: nobody asks. With
    // another vote instead of a member's.
    std::string preferred_assignor(std::string const& member = {},
                                   std::string const& vote = {}) const;

    // -- What records say
    void set_epoch(std::int32_t epoch) { epoch_ = epoch; }
    void set_assignment_epoch(std::int32_t epoch, Instant at = {})
    {
        assignment_epoch_ = epoch;
        assigned_at_ = at;
    }
    void set_topics(std::map<std::string, SubscribedTopic> topics) { topics_ = std::move(topics); }
    void set_target(std::string const& member, Partitions partitions);
    void forget_target(std::string const& member) { targets_.erase(member); }
    void set_subscription(std::string const& member, MemberSubscription wants);
    void set_progress(std::string const& member, MemberProgress has);
    void forget_progress(std::string const& member);
    void forget_member(std::string const& member);
    void set_regex(std::string const& regex, ResolvedRegex means);
    void forget_regex(std::string const& regex) { regexes_.erase(regex); }

    // Whether a log says the same of it. What differs, in words; empty: nothing.
    std::string difference(ConsumerGroup const& from_log) const;

    // -- Not in the log: until when a member must be heard of, and must have done what it was told.
    struct Deadlines {
        Instant session{Instant::never()};
        Instant rebalance{Instant::never()};  // It has yet to give something back
        std::int32_t rebalance_epoch{0};      // in that epoch.
        Instant join{Instant::never()};       // Of classic members.
        Instant sync{Instant::never()};

        Instant first() const;
    };
    std::map<std::string, Deadlines> deadlines;
    // Topics up to there were looked at for what members subscribe to.
    TopicId seen_topics{};
    Instant resolve_at{Instant::never()};  // Its expressions are matched with topics.
    std::vector<TopicId> hidden_topics;    // Denied to the client that triggered the matching.
    Instant look_at{Instant::never()};     // Something of it may be due.

private:
    void own(MemberProgress const& has);
    void release(MemberProgress const& has);

    std::int32_t epoch_{0};
    std::int32_t assignment_epoch_{0};
    Instant assigned_at_;
    std::map<std::string, ConsumerGroupMember> members_;
    std::map<std::string, std::string> static_members_;  // By instance.
    std::map<std::string, Partitions> targets_;
    std::map<std::string, SubscribedTopic> topics_;
    std::map<std::string, ResolvedRegex> regexes_;
    std::map<TopicPartition, std::int32_t> owner_epochs_;
    std::map<std::string, std::int64_t> last_commits_;  // By member; not in the log.
};

}  // namespace odradek::kafka
