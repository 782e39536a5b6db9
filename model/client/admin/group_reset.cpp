#include "model/client/admin/group_reset.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"

namespace odradek::kafka {

GroupReset::GroupReset(std::string group, NewOffsets to, std::vector<Partition> partitions,
                       bool execute, std::int64_t now_ms)
    : group_(std::move(group)),
      to_(to),
      partitions_(std::move(partitions)),
      all_(partitions_.empty()),
      given_(!all_ && partitions_.front().offset.has_value()),
      execute_(execute),
      now_ms_(now_ms)
{
}

bool GroupReset::needs(Step step) const
{
    using Kind = NewOffsets::Kind;
    bool const ranged = given_ || to_.kind == Kind::offset || to_.kind == Kind::shift_by;
    switch (step) {
    case Step::committed:
        return all_ || to_.kind == Kind::current || to_.kind == Kind::shift_by;
    case Step::starts:
        return ranged || to_.kind == Kind::earliest;
    case Step::times:
        return !given_ && (to_.kind == Kind::time || to_.kind == Kind::ago);
    case Step::ends:  // Where nothing else is known, too.
        return given_ || to_.kind != Kind::earliest;
    case Step::commit:
        return execute_;
    case Step::describe:
    case Step::done:
        return true;
    }
    return true;
}

// That step, or the first behind it that there is reason for.
void GroupReset::go_to(Step step)
{
    for (step_ = step; step_ != Step::done;
         step_ = static_cast<Step>(static_cast<int>(step_) + 1)) {
        if (step_ == Step::commit)
            settle();
        if (step_ == Step::done)
            return;
        if (needs(step_) && (step_ <= Step::committed || !partitions_.empty()))
            return;
    }
}

ShareGroupAdminRequest GroupReset::share_request() const
{
    if (step_ == Step::describe)
        return {ShareAdminOperation::describe, group_};
    if (step_ == Step::committed)
        return {ShareAdminOperation::describe_offsets, group_, {}, true};
    ShareGroupAdminRequest request{ShareAdminOperation::alter_offsets, group_};
    for (Partition const& one : partitions_)
        request.offsets.push_back({one.topic, one.id.partition, Offset{*one.offset}});
    return request;
}

// Share requests identify topics by name, so partitions that are added here have no topic ID.
void GroupReset::take_share_offsets(ShareGroupAdminResponse const& response)
{
    for (ShareGroupOffset const& one : response.offsets) {
        if (all_)
            partitions_.push_back({one.topic, {{}, one.partition}});
        for (Partition& known : partitions_)
            if (known.id.partition == one.partition && known.topic == one.topic &&
                one.start != no_offset)
                known.committed = one.start.value;
    }
}

std::optional<AdminRequest> GroupReset::next() const
{
    if (share_ && (step_ <= Step::committed || step_ == Step::commit))
        return AdminRequest(GroupOrder{group_, share_request()});
    auto const offsets_at = [this](std::int64_t timestamp) {
        ListOffsetsOrder order;
        for (Partition const& one : partitions_)
            order.partitions.push_back({one.topic, one.id.partition, timestamp});
        return AdminRequest(BrokerOrder(std::move(order)));
    };
    switch (step_) {
    case Step::describe:
        return AdminRequest(GroupOrder{group_, DescribeGroupsRequest{group_}});
    case Step::committed: {
        OffsetFetchRequest fetch;
        fetch.group = group_;
        fetch.all = true;
        return AdminRequest(GroupOrder{group_, std::move(fetch)});
    }
    case Step::starts:
        return offsets_at(earliest_timestamp);
    case Step::ends:
        return offsets_at(latest_timestamp);
    case Step::times: {
        std::int64_t const time =
            to_.kind == NewOffsets::Kind::ago ? now_ms_ - to_.value : to_.value;
        // What is below 0 would mean something else, and nothing is from before the clock began.
        return offsets_at(std::max<std::int64_t>(time, 0));
    }
    case Step::commit: {
        OffsetCommitRequest commit;
        commit.group = group_;
        for (Partition const& one : partitions_)
            commit.partitions.push_back({one.id, Offset{*one.offset}, no_epoch, {}});
        return AdminRequest(GroupOrder{group_, std::move(commit)});
    }
    case Step::done:
        break;
    }
    return std::nullopt;
}

void GroupReset::take(AdminResult const& result, NameOf name_of, void const* names)
{
    auto const stop = [this](std::string why) {
        refusal_ = std::move(why);
        partitions_.clear();
        step_ = Step::done;
    };
    if (result.error != Error::none && step_ != Step::describe)
        return stop(fmt::format("{}: {}", result.what, to_string(result.error)));
    if (share_ && step_ <= Step::committed) {
        if (result.error != Error::none && result.error != Error::group_id_not_found)
            return stop(fmt::format("{}: {}", result.what, to_string(result.error)));
        auto const& response = get<ShareGroupAdminResponse>(*result.group);
        if (response.description && !response.description->members.empty())
            return stop(fmt::format("Share group '{}' is not empty.", group_));
        take_share_offsets(response);
    } else if (step_ == Step::describe) {
        auto const* told = result.group ? get_if<DescribeGroupsResponse>(&*result.group) : nullptr;
        if (told == nullptr)
            return stop(fmt::format("{}: {}", result.what, to_string(result.error)));
        if (told->state != GroupState::empty && told->state != GroupState::dead)
            return stop(fmt::format("Assignments can only be reset if the group '{}' is inactive, "
                                    "but the current state is {}.",
                                    group_, kafka::name_of(told->state)));
    } else if (step_ == Step::committed) {
        for (FetchedOffset const& one : get<OffsetFetchResponse>(*result.group).partitions) {
            auto known = std::find_if(partitions_.begin(), partitions_.end(),
                                      [&](Partition const& p) { return p.id == one.partition; });
            if (known == partitions_.end() && all_)
                known = partitions_.insert(
                    partitions_.end(),
                    Partition{name_of(names, one.partition.topic), one.partition});
            if (known != partitions_.end() && one.offset != no_offset)
                known->committed = one.offset.value;
        }
    } else {
        for (std::size_t i = 0; i < result.answers.size() && i < partitions_.size(); ++i) {
            std::int64_t const offset = result.answers[i].offset.value;
            if (step_ == Step::starts)
                partitions_[i].start = offset;
            else if (step_ == Step::ends)
                partitions_[i].end = offset;
            else if (offset >= 0)
                partitions_[i].offset = offset;
        }
    }
    go_to(static_cast<Step>(static_cast<int>(step_) + 1));
}

// Which offsets it comes to.
void GroupReset::settle()
{
    using Kind = NewOffsets::Kind;
    for (Partition& one : partitions_) {
        switch (given_ ? Kind::offset : to_.kind) {
        case Kind::earliest:
            one.offset = one.start;
            break;
        case Kind::latest:
            one.offset = one.end;
            break;
        case Kind::current:
            one.offset = one.committed ? one.committed : one.end;
            break;
        case Kind::time:
        case Kind::ago:
            if (one.offset)
                break;
            warnings_.push_back(
                fmt::format("Warn: Partition {} from topic {} is empty. Falling back to latest "
                            "known offset.",
                            one.id.partition, one.topic));
            one.offset = one.end;
            break;
        case Kind::shift_by:
            if (!one.committed) {
                refusal_ = fmt::format("Cannot shift offset for partition {}-{} since there is no "
                                       "current committed offset",
                                       one.topic, one.id.partition);
                partitions_.clear();
                step_ = Step::done;
                return;
            }
            one.offset = std::clamp(*one.committed + to_.value, *one.start, *one.end);
            break;
        case Kind::offset:
            one.offset = std::clamp(one.offset.value_or(to_.value), *one.start, *one.end);
            break;
        }
    }
}

}  // namespace odradek::kafka
