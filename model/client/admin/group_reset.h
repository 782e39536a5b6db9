// kafka-consumer-groups --reset-offsets, step by step: is the group without members, what has it
// committed, which offsets does that come to, and, if it is meant, commits them. Whoever has an
// admin client asks what next() says and gives the result to take(). Source:
// org.apache.kafka.tools.consumer.group.ConsumerGroupCommand (resetOffsets, prepareOffsetsToReset,
// checkOffsetsRange).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/client/admin/admin_request.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

class GroupReset {
public:
    struct Partition {
        std::string topic;
        TopicPartition id;
        std::optional<std::int64_t> offset{};  // The new one; before: as a file says it.
        std::optional<std::int64_t> committed{};
        std::optional<std::int64_t> start{};
        std::optional<std::int64_t> end{};
    };

    // `partitions`: none for all that the group has committed. `execute`: else it only tells.
    GroupReset(std::string group, NewOffsets to, std::vector<Partition> partitions, bool execute,
               std::int64_t now_ms);

    // Uses the requests of kafka-share-groups instead. Call it before next().
    void for_share_group() { share_ = true; }

    // Nothing: it is over.
    std::optional<AdminRequest> next() const;
    // Names a topic's id; for what the group has committed.
    using NameOf = std::string (*)(void const* of, TopicId id);
    void take(AdminResult const& result, NameOf name_of, void const* names);

    std::string const& group() const { return group_; }
    std::vector<Partition> const& partitions() const { return partitions_; }
    // As the tool prints them: why nothing is reset; and what it came across.
    std::string const& refusal() const { return refusal_; }
    std::vector<std::string> const& warnings() const { return warnings_; }

private:
    enum class Step : std::uint8_t { describe, committed, starts, ends, times, commit, done };

    void go_to(Step step);
    bool needs(Step step) const;
    void settle();
    ShareGroupAdminRequest share_request() const;
    void take_share_offsets(ShareGroupAdminResponse const& response);

    std::string group_;
    NewOffsets to_;
    std::vector<Partition> partitions_;
    bool all_{false};
    bool given_{false};  // A file says the offsets.
    bool execute_{false};
    bool share_{false};
    std::int64_t now_ms_{0};
    Step step_{Step::describe};
    std::string refusal_;
    std::vector<std::string> warnings_;
};

}  // namespace odradek::kafka
