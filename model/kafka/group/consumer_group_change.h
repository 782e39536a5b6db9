// What one request changes of a group of KIP-848: a member comes or says something new, the group's
// epoch rises, partitions are assigned anew, the member goes on towards what it is to have. Only
// records are made here; the group changes when they are in the log. Source: GroupMetadataManager
// (consumerGroupHeartbeat, classicGroupJoinToConsumerGroup, consumerGroupFenceMembers).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/kafka/coordinator/coordinator_context.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/group/consumer_group.h"
#include "model/kafka/group/group_records.h"

namespace odradek::kafka {

class ConsumerGroupChange {
public:
    // `group` stays as it is and outlives this.
    ConsumerGroupChange(CoordinatorContext const& at, ConsumerGroup const& group);

    // -- One member, step by step
    struct Asking {
        std::string id;
        std::string_view client;  // What its client is called.
        std::string instance;     // Empty: dynamic.
        std::int32_t epoch{0};
        std::optional<Partitions> owned;
        bool joins{false};
        bool classic{false};  // By JoinGroup: it says nothing of epochs.
    };
    // Who it is: a member, or, when it joins, a new one. Not none: it may not speak.
    Error identify(Asking const& asking);
    // What it wants from here on.
    Error subscribe(MemberSubscription wants, TopicNames names = {});
    // When the group has a newer epoch than its assignment: who is to have what.
    void assign();
    // How far the member may go.
    void reconcile(std::optional<Partitions> const& owned);

    // -- Members who go
    void remove(std::set<std::string> const& members);
    // What its expressions stand for now.
    void resolve(std::map<std::string, ResolvedRegex> means);

    std::vector<CoordinatorRecord> records;
    // The member as it was, and as the records leave it.
    ConsumerGroupMember before;
    ConsumerGroupMember now;
    std::string replaced;   // The former id of a static member that is back.
    std::int32_t epoch{0};  // Of the group.
    bool subscription_changed{false};
    // Its expressions are to be matched with the topics there are.
    bool wants_regexes_resolved{false};
    // Facts, once the records are in the log.
    std::vector<Observation> facts;

private:
    Error identify_static(Asking const& asking);
    Error check_epoch(ConsumerGroupMember const& member, Asking const& asking) const;
    Error look_at_regex();
    // Topics by name that members subscribe to, and whether all do so alike. Without those, and
    // with `now`.
    struct Wanted {
        std::map<std::string, SubscribedTopic> topics;
        bool alike{true};
    };
    Wanted wanted(std::set<std::string> const& without, bool with_now) const;
    std::vector<std::string> topics_of(MemberSubscription const& wants) const;
    void see_topics(Wanted seen);

    CoordinatorContext const& at_;
    ConsumerGroup const& group_;
    std::map<std::string, ResolvedRegex> regexes_;  // As the records leave them.
    std::map<std::string, SubscribedTopic> topics_;
    bool alike_{true};
    Partitions target_;
    std::int32_t target_epoch_{0};
};

}  // namespace odradek::kafka
