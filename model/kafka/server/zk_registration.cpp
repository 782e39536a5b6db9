#include "model/kafka/server/zk_registration.h"

#include <string>
#include <utility>

#include "model/base/words/kafka_server.h"
#include "model/kafka/server/zk_requests.h"

namespace odradek::kafka {

namespace {

// The retry delay if the broker ID is in use. Unlike Kafka, whose process exits and is restarted by
// its supervisor.
constexpr Duration registration_retry_delay{5'000'000'000};

}  // namespace

void ZkRegistration::begin(Env const& env, BrokerIdZNode node, zookeeper::Client& client, Out& out)
{
    node_ = std::move(node);
    task_ = {};
    resume(env, client, out);
}

std::optional<BrokerEpoch> ZkRegistration::on_zookeeper(Env const& env,
                                                        zookeeper::Client::Event const& event,
                                                        zookeeper::Client& client, Out& out)
{
    if (node_ && task_.on_event(env, client, event, out))
        return resume(env, client, out);
    return std::nullopt;
}

void ZkRegistration::on_timer(Env const& env, zookeeper::Client& client, Out& out)
{
    if (node_)
        resume(env, client, out);
}

std::optional<BrokerEpoch> ZkRegistration::resume(Env const& env, zookeeper::Client& client,
                                                  Out& out)
{
    std::optional<BrokerEpoch> epoch;
    try {
        bool const done = task_.run(env, client, out, [&](zookeeper::ResumableTask& task) {
            epoch = create(task, client.session(), out);
        });
        if (!done)
            return std::nullopt;
    } catch (zk::SessionExpired const&) {
        task_ = {};  // Registration is retried in the next session.
        return std::nullopt;
    }
    if (epoch) {
        previous_session_ = client.session();
        node_.reset();
    } else {
        found_id_taken_ = true;
        out.note(words::BrokerIdTaken{node_->broker, registration_retry_delay});
        out.arm(retry_timer, registration_retry_delay);
    }
    return epoch;
}

std::optional<BrokerEpoch> ZkRegistration::create(zookeeper::ResumableTask& task,
                                                  zookeeper::SessionId session, Out& out) const
{
    std::string const path = BrokerIdZNode::path(node_->broker);
    for (;;) {
        // The data is set in a second operation, so the znode's version is never 0.
        zookeeper::ClientResponse const& created = zk::call(
            task,
            zk::Request{zk::Operation{.verb = zk::OpCode::create, .path = path, .ephemeral = true},
                        zk::set_data(path, znode(BrokerIdZNode(*node_))).front()});
        if (created.code == zk::Code::ok)
            return BrokerEpoch{created.results.back().stat.czxid};
        zookeeper::ClientResponse const& found = zk::call(task, zk::get_data(path));
        if (found.code != zk::Code::ok)
            continue;  // The znode was deleted in the meantime.
        zookeeper::Stat const& stat = found.results.front().stat;
        bool const is_previous =
            stat.owner == previous_session_ && previous_session_ != zookeeper::no_session;
        if (stat.owner == session || (is_previous && !replaces_previous_))
            return BrokerEpoch{stat.czxid};
        if (!is_previous)
            return std::nullopt;
        if (task.is_new())
            out.note(words::ServerStep::former_session);
        zk::call(task, zk::remove(path));
    }
}

}  // namespace odradek::kafka
