// Tests that a server dispatches each request to the right role.
#include <doctest/doctest.h>

#include "model/base/messages/fetch.h"
#include "model/base/messages/metadata.h"
#include "model/kafka/server/kafka_raft_server.h"
#include "tests/model/bench.h"

namespace odradek::tests::server_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

// A dedicated controller on node 0, which is the only voter.
struct ControllerAlone : test::Bench {
    ControllerAlone()
        : server(RaftClient(raft()),
                 Controller(BrokerId{3000}, resolve_controller_config({4, 0}, {}), {4, 0}),
                 std::nullopt)
    {
        server.on_start(env(), out);
        carry_out();
        for (std::size_t i = 0; i < flushes.size(); ++i) {
            server.on_flushed(env(), flushes[i], out);
            carry_out();
        }
    }
    static RaftConfig raft()
    {
        RaftConfig config;
        config.self = {BrokerId{3000}, DirectoryId{1, 1}};
        config.voter_capable = true;
        config.voters = {{config.self, NodeId{0}, 0, 1}};
        return config;
    }
    // Returns the correlation ID.
    std::int32_t ask(Message const& message)
    {
        RequestId request;
        request.correlation = ++correlation;
        server.on_request(env(), request, message, out);
        carry_out();
        return correlation;
    }

    KafkaRaftServer server;
    std::int32_t correlation{0};
};

FetchRequest fetch(TopicPartition partition)
{
    FetchRequest request;
    request.max_wait = {};
    request.partitions.emplace_back().partition = partition;
    return request;
}

}  // namespace

TEST_CASE("server: a controller closes the connection on a request meant for a broker")
{
    ControllerAlone node;
    std::int32_t const request = node.ask(MetadataRequest{});
    CHECK(node.hung_up == std::vector<std::int32_t>{request});
    CHECK(node.replies.empty());
}

TEST_CASE("server: a fetch of the metadata log is for the quorum, any other for the broker")
{
    ControllerAlone node;
    CHECK(node.replies.contains(node.ask(fetch({metadata_topic, 0}))));
    CHECK(node.hung_up.empty());
    std::int32_t const request = node.ask(fetch({TopicId{1}, 0}));
    CHECK(node.hung_up == std::vector<std::int32_t>{request});
}

}  // namespace odradek::tests::server_test
