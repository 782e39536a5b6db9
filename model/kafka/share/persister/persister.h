// A broker's client for the share coordinators. Calls with the same coordinator, operation and
// group share a request. Each call is retried on its own, so later calls can overtake it.
// Source: PersisterStateManager.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/share_state.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/share/persister/retries.h"

namespace odradek::kafka::share {

class Persister {
public:
    enum class Caller : std::uint8_t { leader, group_coordinator };
    struct Call {
        Caller caller{};
        std::uint64_t ticket{0};
        ShareStateOperation operation{};
        std::string group;
        ShareStatePartition data;  // In a result, the response or the last error.
        int failed_lookups{0};
        int failed_requests{0};
    };
    struct Context {
        Env const& env;
        MetadataImage const& image;
        Out& out;
    };

    // Queues the call for the next send().
    void submit(Context const& at, Call call);
    // Also resubmits the calls whose backoff has ended.
    void send(Context const& at);
    void on_channel(Context const& at, ChannelEvent const& event);
    Instant next_retry() const;
    std::vector<Call> take_results() { return std::exchange(results_, {}); }

private:
    struct Request {
        bool is_lookup{false};  // FindCoordinator, for a single call.
        std::vector<Call> calls;
        bool sent{false};
    };

    void enqueue(NodeId coordinator, Call call);
    void on_response(Context const& at, Request request, Message const& response);
    void on_error(Context const& at, Call& call, int& failures, Error error);

    NetworkClient network_{inter_broker_client(Channel::share_persister)};
    std::map<NodeId, std::deque<Request>> requests_;  // Only the first can be in flight.
    std::multimap<Instant, Call> retries_;
    std::vector<Call> results_;
};

}  // namespace odradek::kafka::share
