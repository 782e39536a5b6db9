#include "model/kafka/zk/zookeeper/shell.h"

#include <utility>

namespace odradek::zookeeper {

Shell::Shell(Client::Config config, std::vector<std::string> paths)
    : client_(std::move(config)), paths_(std::move(paths))
{
}

void Shell::on_start(Env const& env, Out& out)
{
    task_ = {};
    is_done_ = false;
    client_.start(env, out);
    resume(env, out);
}

void Shell::resume(Env const& env, Out& out)
{
    bool const done = task_.run(env, client_, out, [&](ResumableTask& zk) {
        for (std::string const& path : paths_)
            zk.call({Operation{.verb = OpCode::remove, .path = path}});
    });
    if (done) {
        is_done_ = true;
        client_.close(env, out);
    }
}

void Shell::process_events(Env const& env, Out& out)
{
    for (auto events = client_.take_events(); !events.empty(); events = client_.take_events())
        for (Client::Event const& event : events)
            if (task_.on_event(env, client_, event, out))
                resume(env, out);
    if (is_done_ && client_.closed())
        out.exit();
}

void Shell::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    client_.on_channel(env, event, out);
    process_events(env, out);
}

void Shell::on_timer(Env const& env, Timer which, Out& out)
{
    client_.on_timer(env, which, out);
    process_events(env, out);
}

void Shell::on_shutdown(Env const& /*env*/, Out& out) { out.exit(); }

}  // namespace odradek::zookeeper
