#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::zookeeper {

std::vector<ClientResponse> const& ResumableTask::ask(std::vector<Request> requests)
{
    static std::vector<ClientResponse> const nothing;
    if (requests.empty())
        return nothing;
    if (next_ < responses_.size())
        return responses_[next_++];
    if (pending_.empty())
        for (Request& request : requests)
            pending_.push_back({std::move(request), std::nullopt, std::nullopt});
    throw Waiting{};
}

ClientResponse const& ResumableTask::ask(Request request)
{
    return ask(std::vector<Request>{std::move(request)}).front();
}

void ResumableTask::await(bool holds)
{
    if (next_ == responses_.size()) {
        if (!holds)
            throw Waiting{};
        responses_.emplace_back();
    }
    ++next_;
}

void ResumableTask::send(Env const& env, Client& client, Out& out)
{
    if (!client.connected())
        return;
    for (Pending& each : pending_)
        if (!each.ticket && !each.answer)
            each.ticket = client.ask(env, each.request, out);
}

bool ResumableTask::take(Env const& env, Client& client, Client::Event const& event, Out& out)
{
    if (event.kind == Client::Event::Kind::connected)
        send(env, client, out);
    if (event.kind != Client::Event::Kind::answered)
        return false;
    // Responses are normally in request order, so try the next position first.
    Pending* found = nullptr;
    for (std::size_t i = 0; i < pending_.size() && found == nullptr; ++i) {
        std::size_t const place = (expected_ + i) % pending_.size();
        if (pending_[place].ticket == event.ticket && !pending_[place].answer) {
            found = &pending_[place];
            expected_ = place + 1;
        }
    }
    if (found == nullptr)
        return false;
    if (event.response.code == Code::connection_loss) {
        found->ticket.reset();
        return false;
    }
    found->answer = event.response;
    if (++response_count_ < pending_.size())
        return false;
    response_count_ = 0;
    expected_ = 0;
    std::vector<ClientResponse>& answers = responses_.emplace_back();
    for (Pending& each : pending_)
        answers.push_back(std::move(*each.answer));
    pending_.clear();
    return true;
}

}  // namespace odradek::zookeeper
