// The application thread of a scripted producer or consumer. It makes the calls of `call` steps one
// after the other, and keeps their outcomes. A subclass has the rules of each method.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/client/cluster_view.h"
#include "model/client/consumer/fetch_request_manager.h"
#include "model/client/scripted/exceptions.h"
#include "model/scenario/sections/calls.h"

namespace odradek::kafka {

// The step's number, and which of its firings made the call.
using CallId = std::uint64_t;
constexpr CallId call_id(std::uint32_t step, std::uint32_t occurrence)
{
    return CallId{step} << 32 | occurrence;
}
constexpr std::uint32_t step_of_call(CallId id) { return static_cast<std::uint32_t>(id >> 32); }

struct ClientCall {
    CallId id{0};
    CallDetails details;
};

struct CallOutcome {
    CallMethod method{};
    bool has_returned{false};
    bool is_done{false};  // Later than the return for send() and commitAsync().
    std::optional<CallError> error{};
    bool is_thrown{false};  // Otherwise only its future has the error.
    // An application must look at this error. It need not for an asynchronous commit, or for a
    // send whose transaction reports it.
    bool is_error_essential{true};
    std::vector<GivenOut> records{};     // Of poll().
    std::vector<NamedOffset> offsets{};  // Of send(), position() and committed().
};

class ScriptedClient {
public:
    explicit ScriptedClient(std::uint32_t client) : client_(client) {}
    ScriptedClient(ScriptedClient const&) = default;
    ScriptedClient& operator=(ScriptedClient const&) = default;
    virtual ~ScriptedClient() = default;

    // Creates a new instance of the Kafka client. Unfinished calls fail with client_killed().
    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    // Finishes the calls that it has, without waiting in poll(), and closes the client.
    void on_shutdown(Env const& env, Out& out);

    void call(Env const& env, ClientCall call, Out& out);
    std::map<CallId, CallOutcome> const& outcomes() const { return outcomes_; }

protected:
    // A call that has begun, and has not returned.
    struct Active : ClientCall {
        Instant began;
        Instant deadline{Instant::never()};  // advance() is called at this time too.
        int stage{0};                        // For the subclass; 0 at first.
    };
    struct Turn {
        Env const& env;
        Out& out;
        Active& call;
        CallOutcome& outcome;

        bool is_late() const { return env.now >= call.deadline; }
    };
    enum class Progress : std::uint8_t { waits, returned };

    virtual void open(Env const& env, Out& out) = 0;
    virtual void pass_channel(Env const& env, ChannelEvent const& event, Out& out) = 0;
    virtual void pass_timer(Env const& env, Timer which, Out& out) = 0;
    // Completes the calls that have returned before their result.
    virtual void collect(Env const& env, Out& out) = 0;
    // Continues a call other than open() on an open client.
    virtual Progress advance(Turn const& turn) = 0;
    virtual bool is_in_listener() const { return false; }
    virtual void abandon_listener(Env const& /*env*/, Out& /*out*/) {}

    // The call returns with its result, or throws.
    Progress succeed(Turn const& turn);
    Progress fail(Turn const& turn, CallError error);
    // The same for an error that the Kafka client has not reported as an observation.
    Progress refuse(Turn const& turn, CallError error);
    CallOutcome& complete(CallId id, std::optional<CallError> error, Out& out);

    std::uint32_t client() const { return client_; }
    bool is_exiting() const { return is_exiting_; }

    // Nothing while the metadata lacks the partition.
    static std::optional<TopicPartition> resolve(NamedPartition const& named,
                                                 ClusterView const& view);
    static std::optional<std::vector<OffsetCommitPartition>>
    resolve(std::vector<NamedOffset> const& offsets, ClusterView const& view);

private:
    // The calls of the main program, or of the rebalance listener that interrupts one of them.
    struct Caller {
        std::deque<ClientCall> queue;
        std::optional<Active> active;
    };
    static constexpr CallId final_close = UINT64_MAX;

    void run(Env const& env, Out& out);
    Progress dispatch(Turn const& turn);
    void arm_deadline(Env const& env, Out& out);

    std::uint32_t client_;
    std::map<CallId, CallOutcome> outcomes_;
    // -- One life of the process.
    Caller program_;
    Caller listener_;
    bool is_closed_{false};
    bool is_used_{false};  // The current instance has had a call.
    bool is_exiting_{false};
    Instant armed_{Instant::never()};
};

}  // namespace odradek::kafka
