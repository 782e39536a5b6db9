// A process that deletes znodes and exits, like an operator with zookeeper-shell.
#pragma once

#include <string>
#include <tuple>
#include <vector>

#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/client.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::zookeeper {

class Shell {
public:
    Shell(Client::Config config, std::vector<std::string> paths);

    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    void on_shutdown(Env const& env, Out& out);

    std::tuple<Client const*> parts() const { return {&client_}; }

private:
    void resume(Env const& env, Out& out);
    void process_events(Env const& env, Out& out);

    Client client_;
    std::vector<std::string> paths_;
    ResumableTask task_;
    bool is_done_{false};
};

}  // namespace odradek::zookeeper
