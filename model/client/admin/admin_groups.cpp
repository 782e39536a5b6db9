#include "model/client/admin/admin_groups.h"

#include <array>
#include <utility>

#include "model/base/words/admin.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site group_retry_site("admin.group-retry-backoff");

// What is asked, in words, and which error its answer has.
struct AboutOrder {
    Message const* answer{nullptr};

    struct Is {
        char const* what;
        Error error{Error::none};
    };
    Is operator()(DescribeGroupsRequest const&) const
    {
        return {"describe group", error_of<DescribeGroupsResponse>()};
    }
    Is operator()(DeleteGroupsRequest const&) const
    {
        return {"delete group", error_of<DeleteGroupsResponse>()};
    }
    Is operator()(OffsetFetchRequest const&) const
    {
        return {"list offsets of group", error_of<OffsetFetchResponse>()};
    }
    Is operator()(OffsetDeleteRequest const&) const
    {
        return {"delete offsets of group", error_of<OffsetDeleteResponse>()};
    }
    Is operator()(OffsetCommitRequest const&) const
    {
        return {"reset offsets of group", error_of<OffsetCommitResponse>()};
    }
    Is operator()(ShareGroupAdminRequest const& request) const
    {
        constexpr std::array names{"describe share group", "list offsets of share group",
                                   "reset offsets of share group", "delete offsets of share group"};
        Error error = error_of<ShareGroupAdminResponse>();
        if (answer != nullptr)
            for (ShareGroupOffset const& one : get<ShareGroupAdminResponse>(*answer).offsets)
                if (error == Error::none)
                    error = one.error;
        return {names[static_cast<std::size_t>(request.operation)], error};
    }

private:
    template <class Response>
    Error error_of() const
    {
        if (answer == nullptr)
            return Error::none;
        auto const& response = get<Response>(*answer);
        Error error = Error::none;
        if constexpr (requires { response.error; })
            error = response.error;
        if constexpr (requires { response.partitions; })
            for (auto const& partition : response.partitions)
                if (error == Error::none)
                    error = partition.error;
        return error;
    }
};

}  // namespace

std::string describe(GroupOrder const& order)
{
    return std::string(std::visit(AboutOrder{}, order.request).what) + " " + order.group;
}

GroupCall::GroupCall(GroupOrder order, std::vector<NodeId> bootstrap)
    : order_(std::move(order)), bootstrap_(std::move(bootstrap))
{
}

Error GroupCall::error() const
{
    return answer_ ? std::visit(AboutOrder{&*answer_}, order_.request).error
                   : Error::request_timed_out;
}

Instant GroupCall::run(AdminTurn const& at)
{
    if (under_way_ || answer_)
        return Instant::never();
    if (at.env.now < retry_at_)
        return retry_at_;
    NetworkClient& network = at.network;
    for (std::size_t i = 0; !coordinator_ && i < bootstrap_.size(); ++i) {
        NodeId const node = bootstrap_[asked_];
        if (network.open(node) || network.connecting(node) || network.can_connect(at.env, node))
            break;
        asked_ = (asked_ + 1) % bootstrap_.size();
    }
    where_ = coordinator_.value_or(bootstrap_[asked_]);
    if (!network.make_ready(at.env, where_, at.out))
        return Instant::never();
    under_way_ = true;
    if (coordinator_)
        std::visit(
            [&](auto const& request) { at.send(where_, request, asked::OfCoordinator{at.call}); },
            order_.request);
    else
        at.send(where_, FindCoordinatorRequest{CoordinatorType::group, order_.group},
                asked::WhoCoordinates{at.call});
    return Instant::never();
}

void GroupCall::on_coordinator(AdminTurn const& at, FindCoordinatorResponse const& answer)
{
    under_way_ = false;
    if (answer.error != Error::none)
        return again(at, answer.error, true);
    coordinator_ = answer.node;
}

void GroupCall::on_answer(AdminTurn const& at, Message const& answer)
{
    under_way_ = false;
    switch (Error const error = std::visit(AboutOrder{&answer}, order_.request).error) {
    case Error::coordinator_load_in_progress:
    case Error::unstable_offset_commit:
    case Error::rebalance_in_progress:
        return again(at, error, false);
    case Error::coordinator_not_available:
    case Error::not_coordinator:
        return again(at, error, true);
    default:
        answer_ = answer;
    }
}

void GroupCall::on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost)
{
    if (lost.node != where_)
        return;
    asked_ = (asked_ + 1) % bootstrap_.size();
    again(at, lost.error(), true);
}

void GroupCall::again(AdminTurn const& at, Error error, bool look_up)
{
    under_way_ = false;
    if (look_up)
        coordinator_.reset();
    retry_at_ = at.retry_at(group_retry_site, failures_++);
    using How = words::AdminAsksAgain::How;
    if (at.out.listening())
        at.out.note(words::AdminAsksAgain{describe(order_),
                                          look_up ? How::look_up_coordinator : How::same_broker,
                                          error, retry_at_ - at.env.now});
}

}  // namespace odradek::kafka
