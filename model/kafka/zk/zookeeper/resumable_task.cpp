#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::zookeeper {

std::vector<ClientResponse> const& ResumableTask::call(std::vector<Request> requests)
{
    static std::vector<ClientResponse> const nothing;
    if (requests.empty())
        return nothing;
    if (next_ < responses_.size())
        return responses_[next_++];
    if (pending_.empty())
        for (Request& request : requests)
            pending_.push_back({std::move(request), std::nullopt, std::nullopt});
    throw Blocked{};
}

ClientResponse const& ResumableTask::call(Request request)
{
    return call(std::vector<Request>{std::move(request)}).front();
}

void ResumableTask::await(bool condition)
{
    if (next_ == responses_.size()) {
        if (!condition)
            throw Blocked{};
        responses_.emplace_back();
    }
    ++next_;
}

void ResumableTask::send(Env const& env, Client& client, Out& out)
{
    if (!client.connected())
        return;
    for (Pending& entry : pending_)
        if (!entry.ticket && !entry.response)
            entry.ticket = client.submit(env, entry.request, out);
}

bool ResumableTask::on_event(Env const& env, Client& client, Client::Event const& event, Out& out)
{
    if (event.kind == Client::Event::Kind::connected)
        send(env, client, out);
    if (event.kind != Client::Event::Kind::response)
        return false;
    // Responses are normally in request order, so try the next position first.
    Pending* found = nullptr;
    for (std::size_t i = 0; i < pending_.size() && found == nullptr; ++i) {
        std::size_t const index = (expected_ + i) % pending_.size();
        if (pending_[index].ticket == event.ticket && !pending_[index].response) {
            found = &pending_[index];
            expected_ = index + 1;
        }
    }
    if (found == nullptr)
        return false;
    if (event.response.code == Code::connection_loss) {
        found->ticket.reset();
        return false;
    }
    found->response = event.response;
    if (++response_count_ < pending_.size())
        return false;
    response_count_ = 0;
    expected_ = 0;
    std::vector<ClientResponse>& responses = responses_.emplace_back();
    for (Pending& entry : pending_)
        responses.push_back(std::move(*entry.response));
    pending_.clear();
    return true;
}

}  // namespace odradek::zookeeper
