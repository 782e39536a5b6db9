// Dispatches the metadata quorum's requests to their handlers.
#include "model/base/messages/any.h"
#include "model/kafka/kraft/raft_client.h"

namespace odradek::kafka {

struct RaftClient::Answers {
    RaftClient& quorum;
    Env const& env;
    RequestId request;
    Out& out;

    void operator()(FetchRequest const& body) const { quorum.on_fetch(env, request, body, out); }
    void operator()(VoteRequest const& body) const { reply(quorum.on_vote(env, body, out)); }
    void operator()(BeginQuorumEpochRequest const& body) const
    {
        reply(quorum.on_begin(env, body, out));
    }
    void operator()(EndQuorumEpochRequest const& body) const
    {
        reply(quorum.on_end(env, body, out));
    }
    void operator()(FetchSnapshotRequest const& body) const
    {
        reply(quorum.on_fetch_snapshot(env, body, out));
    }
    void operator()(AddRaftVoterRequest const& body) const
    {
        quorum.on_add_voter(env, request, body, out);
    }
    void operator()(RemoveRaftVoterRequest const& body) const
    {
        quorum.on_remove_voter(env, request, body, out);
    }
    void operator()(UpdateRaftVoterRequest const& body) const
    {
        reply(quorum.on_update_voter(env, body, out));
    }
    void operator()(DescribeQuorumRequest const& /*body*/) const { reply(quorum.describe(env)); }
    void operator()(ApiVersionsRequest const& /*body*/) const
    {
        reply(ApiVersionsResponse{Error::none, 0, quorum.self_as_voter().max_kraft_version});
    }

private:
    void reply(Message response) const { out.reply(request, std::move(response)); }
};

void RaftClient::handle_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    QuorumRequests::answer(message, Answers{*this, env, request, out});
}

}  // namespace odradek::kafka
