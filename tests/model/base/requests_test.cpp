// Tests that a request list dispatches each request to its handler.
#include <string>

#include <doctest/doctest.h>

#include "model/base/messages/list_offsets.h"
#include "model/base/messages/metadata.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/quorum/vote.h"
#include "model/base/messages/requests.h"

namespace odradek::tests::requests_test {

using namespace odradek;
using namespace odradek::kafka;

namespace {

using Elections = Requests<VoteRequest>;
using Reads = Requests<MetadataRequest, ListOffsetsRequest>;
using Everything = Requests<ProduceRequest, MetadataRequest, Elections, Reads>;

struct Answers {
    std::string& by;

    void operator()(ProduceRequest const&) const { by = "produce"; }
    void operator()(MetadataRequest const&) const { by = "metadata"; }
    void operator()(Elections, Message const& message) const
    {
        by = "elections: " + std::string(name_of(message));
    }
    void operator()(Reads, Message const& message) const
    {
        by = "reads: " + std::string(name_of(message));
    }
};

std::string answered_by(Message const& message)
{
    std::string by;
    Everything::answer(message, Answers{by});
    return by;
}

}  // namespace

TEST_CASE("requests: each goes to its own handler, or to the handler of its nested list")
{
    CHECK(answered_by(ProduceRequest{}) == "produce");
    CHECK(answered_by(VoteRequest{}) == "elections: VoteRequest");
    CHECK(answered_by(ListOffsetsRequest{}) == "reads: ListOffsetsRequest");
}

TEST_CASE("requests: one that stands in two lists is given to the first")
{
    CHECK(Reads::holds(MetadataRequest{}));
    CHECK(answered_by(MetadataRequest{}) == "metadata");
}

}  // namespace odradek::tests::requests_test
