// A process of an optional feature: the remote store or a share consumer. It has no disk. Like a
// client, it keeps its state when it is restarted, and on_start() resets the volatile part.
#pragma once

#include <memory>

#include "model/base/process/out.h"
#include "sim/containers/cloned.h"

namespace odradek::kafka {

struct ChannelEvent;

class ExtensionProcess {
public:
    virtual ~ExtensionProcess() = default;
    virtual std::unique_ptr<ExtensionProcess> clone() const = 0;

    virtual void on_start(Env const& env, Out& out) = 0;
    virtual void on_request(Env const& /*env*/, RequestId request, Message const& /*message*/,
                            Out& out)
    {
        out.hang_up(request);
    }
    virtual void on_channel(Env const& /*env*/, ChannelEvent const& /*event*/, Out& /*out*/) {}
    virtual void on_timer(Env const& env, Timer timer, Out& out) = 0;
    virtual void on_shutdown(Env const& /*env*/, Out& out) { out.exit(); }
};

// Holds an ExtensionProcess as a value.
struct ExtensionHost {
    sim::Cloned<ExtensionProcess> process;

    void on_start(Env const& env, Out& out) { process->on_start(env, out); }
    void on_request(Env const& env, RequestId request, Message const& message, Out& out)
    {
        process->on_request(env, request, message, out);
    }
    void on_channel(Env const& env, ChannelEvent const& event, Out& out)
    {
        process->on_channel(env, event, out);
    }
    void on_timer(Env const& env, Timer timer, Out& out) { process->on_timer(env, timer, out); }
    void on_shutdown(Env const& env, Out& out) { process->on_shutdown(env, out); }
};

}  // namespace odradek::kafka
