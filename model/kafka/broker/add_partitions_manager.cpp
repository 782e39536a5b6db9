#include "model/kafka/broker/add_partitions_manager.h"

#include <algorithm>

namespace odradek::kafka {

AddPartitionsManager::AddPartitionsManager(Duration request_timeout)
    : sender_(Channel::add_partitions, request_timeout)
{
}

void AddPartitionsManager::answer(Question const& question, Error error)
{
    Answer& said = answers_.emplace_back();
    said.number = question.number;
    for (TopicPartition const partition : question.asked.partitions)
        said.partitions.push_back({partition, error});
}

void AddPartitionsManager::ask(Env const& env, std::uint64_t number,
                               AddPartitionsToTxnTransaction asked,
                               std::optional<NodeId> coordinator, Out& out)
{
    Question question{number, std::move(asked)};
    if (!coordinator)
        return answer(question, Error::coordinator_not_available);
    std::vector<Question>& queue = sender_.queue(*coordinator);
    // One question a transaction: the same producer asks anew when its connection broke, and a
    // newer one fences the older.
    auto const same = std::find_if(queue.begin(), queue.end(), [&](Question const& known) {
        return known.asked.transactional_id == question.asked.transactional_id;
    });
    if (same != queue.end()) {
        if (same->asked.producer_epoch > question.asked.producer_epoch)
            return answer(question, Error::invalid_producer_epoch);
        answer(*same, same->asked.producer_epoch < question.asked.producer_epoch
                          ? Error::invalid_producer_epoch
                          : Error::network_exception);
        *same = std::move(question);
    } else {
        queue.push_back(std::move(question));
    }
    send(env, out);
}

void AddPartitionsManager::send(Env const& env, Out& out)
{
    sender_.send(env, out, [](std::vector<Question> const& questions) {
        AddPartitionsToTxnRequest request;
        for (Question const& question : questions)
            request.transactions.push_back(question.asked);
        return request;
    });
}

void AddPartitionsManager::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        sender_.on_connected(env, event.peer, out);
        break;
    case ChannelEvent::Kind::disconnected:
        return lost(sender_.on_disconnected(env, event.peer, out));
    case ChannelEvent::Kind::timer:
        lost(sender_.on_timer(env, out));
        break;
    case ChannelEvent::Kind::response:
        answered(sender_.on_response(env, event.peer, event.correlation),
                 get<AddPartitionsToTxnResponse>(*event.message));
        break;
    }
    send(env, out);
}

void AddPartitionsManager::lost(std::vector<Question> const& questions)
{
    for (Question const& question : questions)
        answer(question, Error::network_exception);
}

void AddPartitionsManager::answered(std::vector<Question> const& questions,
                                    AddPartitionsToTxnResponse const& response)
{
    for (std::size_t i = 0; i < questions.size(); ++i)
        if (i < response.results.size())
            answers_.push_back({questions[i].number, response.results[i].partitions});
        else
            answer(questions[i], Error::unknown_server_error);
}

}  // namespace odradek::kafka
