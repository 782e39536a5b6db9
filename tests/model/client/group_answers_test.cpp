// Tests a group member's reaction to each coordinator error, for each request type.
// Source: AbstractCoordinator, ConsumerCoordinator, AbstractHeartbeatRequestManager,
// ConsumerHeartbeatRequestManager and CommitRequestManager, 4.1.2.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/groups.h"
#include "tests/model/client/member_bench.h"

namespace odradek::tests::group_answers_test {

using namespace odradek;
using namespace odradek::kafka;
using namespace odradek::sim::literals;

namespace {

using test::Member;
using test::orders_0;
using test::orders_1;

Member member_of(char const* protocol)
{
    Member member;
    member.group.commit = GroupSpec::Commit::synchronous;
    member.config["group.protocol"] = protocol;
    if (protocol == std::string("consumer"))
        member.config.erase("partition.assignment.strategy");
    return member;
}

template <class Request>
bool is_target(Request const&)
{
    return true;
}
// Selects the requests of a member that already has its ID or epoch.
bool is_target(JoinGroupRequest const& request) { return !request.member_id.empty(); }
bool is_target(ConsumerGroupHeartbeatRequest const& request) { return request.member_epoch > 0; }

// Whether the second request is a retry of the first.
template <class Request>
bool repeats(Request const&, Request const&)
{
    return false;
}
bool repeats(FindCoordinatorRequest const&, FindCoordinatorRequest const&) { return true; }
bool repeats(OffsetFetchRequest const&, OffsetFetchRequest const&) { return true; }
bool repeats(OffsetCommitRequest const& one, OffsetCommitRequest const& other)
{
    return one.partitions == other.partitions;
}

// Responds to the first matching request with `answer`, and describes the next few seconds.
template <class Request>
std::string reaction(Member member, Message const& answer)
{
    bool injected = false;
    member.coordinator->trouble = [&](Message const& message) -> std::optional<Message> {
        auto const* request = get_if<Request>(&message);
        if (injected || request == nullptr || !is_target(*request))
            return std::nullopt;
        injected = true;
        return answer;
    };
    test::MemberWorld w = member.world();
    w.start();
    w.run_until({9'000'000'000});
    REQUIRE(injected);
    Request const* refused = nullptr;
    bool looks_up = false;
    bool again = false;
    std::string joins;
    for (auto const& [at, message] : w.requests) {
        auto const* request = get_if<Request>(&message);
        if (refused == nullptr) {
            if (request != nullptr && is_target(*request))
                refused = request;
            continue;
        }
        // After a rejoin, an identical request need not be a retry.
        again |= joins.empty() && request != nullptr && repeats(*refused, *request);
        looks_up |= holds_alternative<FindCoordinatorRequest>(message);
        if (auto const* join = get_if<JoinGroupRequest>(&message); join != nullptr && joins.empty())
            joins = join->member_id.empty() ? "joins anew" : "joins again";
        if (auto const* beat = get_if<ConsumerGroupHeartbeatRequest>(&message))
            if (beat->member_epoch == join_group_epoch)
                joins = "joins anew";
    }
    std::string did;
    auto const add = [&did](std::string const& what) { did += (did.empty() ? "" : ", ") + what; };
    if (looks_up && !std::is_same_v<Request, FindCoordinatorRequest>)
        add("looks up");
    if (again)
        add("asks again");
    if (!joins.empty())
        add(joins);
    if (!w.all<PartitionsLost>().empty())
        add("has lost");
    if (w.client.group()->failed())
        add("throws");
    return did.empty() ? "goes on" : did;
}

// `does` is the expected reaction. "looks up": sends FindCoordinator. "joins again": keeps its
// member ID. "joins anew": resets its member ID or epoch. "has lost": loses its partitions.
struct Row {
    std::vector<Error> errors;
    std::string does;
};

template <class Request, class Answer>
void check(char const* protocol, Answer const& answer_of, std::vector<Row> const& rows)
{
    for (Row const& row : rows)
        for (Error const error : row.errors) {
            CAPTURE(protocol);
            CAPTURE(to_string(error));
            CHECK(reaction<Request>(member_of(protocol), answer_of(error)) == row.does);
        }
}

OffsetCommitResponse commit_refused(Error error)
{
    return {{{orders_0, error}, {orders_1, error}}};
}

}  // namespace

TEST_CASE("after each error of FindCoordinator a member does what Kafka's does")
{
    check<FindCoordinatorRequest>(
        "classic", [](Error error) { return FindCoordinatorResponse{error, {}, {}}; },
        {{{Error::coordinator_not_available, Error::coordinator_load_in_progress},
          "asks again, joins anew"},
         {{Error::invalid_group_id}, "throws"}});
}

TEST_CASE("after each error of JoinGroup a member does what Kafka's does")
{
    check<JoinGroupRequest>(
        "classic",
        [](Error error) {
            JoinGroupResponse response;
            response.error = error;
            response.member_id = "member-1";
            return response;
        },
        {{{Error::coordinator_load_in_progress, Error::rebalance_in_progress,
           Error::member_id_required, Error::unknown_server_error},
          "joins again"},
         {{Error::unknown_member_id}, "joins anew"},
         {{Error::coordinator_not_available, Error::not_coordinator}, "looks up, joins again"},
         {{Error::fenced_instance_id, Error::inconsistent_group_protocol,
           Error::invalid_session_timeout, Error::invalid_group_id, Error::group_max_size_reached},
          "throws"}});
}

TEST_CASE("after each error of SyncGroup a member does what Kafka's does")
{
    check<SyncGroupRequest>(
        "classic", [](Error error) { return SyncGroupResponse{error, {}}; },
        {{{Error::rebalance_in_progress, Error::illegal_generation,
           Error::coordinator_load_in_progress},
          "joins again"},
         {{Error::unknown_member_id}, "joins anew"},
         {{Error::coordinator_not_available, Error::not_coordinator}, "looks up, joins again"},
         {{Error::fenced_instance_id}, "throws"}});
}

TEST_CASE("after each error of Heartbeat a member does what Kafka's does")
{
    check<HeartbeatRequest>(
        "classic", [](Error error) { return HeartbeatResponse{error}; },
        {{{Error::coordinator_not_available, Error::not_coordinator}, "looks up"},
         {{Error::rebalance_in_progress}, "joins again"},
         {{Error::illegal_generation}, "joins again, has lost"},
         {{Error::unknown_member_id}, "joins anew, has lost"},
         {{Error::fenced_instance_id}, "throws"},
         {{Error::coordinator_load_in_progress, Error::unknown_server_error}, "goes on"}});
}

TEST_CASE("after each error of ConsumerGroupHeartbeat a member does what Kafka's does")
{
    check<ConsumerGroupHeartbeatRequest>(
        "consumer",
        [](Error error) {
            ConsumerGroupHeartbeatResponse response;
            response.error = error;
            return response;
        },
        {{{Error::coordinator_not_available, Error::not_coordinator}, "looks up"},
         {{Error::coordinator_load_in_progress}, "goes on"},
         {{Error::fenced_member_epoch, Error::unknown_member_id}, "joins anew, has lost"},
         {{Error::invalid_request, Error::group_max_size_reached, Error::unsupported_assignor,
           Error::unsupported_version, Error::unreleased_instance_id, Error::fenced_instance_id,
           Error::invalid_regular_expression, Error::unknown_server_error},
          "has lost, throws"}});
}

TEST_CASE("after each error of OffsetCommit a member does what Kafka's does")
{
    std::vector<Row> const both{
        {{Error::coordinator_load_in_progress, Error::unknown_topic_or_partition}, "asks again"},
        {{Error::coordinator_not_available, Error::not_coordinator, Error::request_timed_out},
         "looks up, asks again"},
        {{Error::offset_metadata_too_large, Error::unknown_server_error}, "goes on"}};
    check<OffsetCommitRequest>("classic", commit_refused, both);
    check<OffsetCommitRequest>("consumer", commit_refused, both);
    check<OffsetCommitRequest>("classic", commit_refused,
                               {{{Error::rebalance_in_progress}, "joins again"},
                                {{Error::illegal_generation}, "joins again, has lost"},
                                {{Error::unknown_member_id}, "joins anew, has lost"},
                                {{Error::fenced_instance_id}, "throws"}});
    // Only heartbeat responses change the membership.
    check<OffsetCommitRequest>(
        "consumer", commit_refused,
        {{{Error::unknown_member_id, Error::stale_member_epoch}, "goes on"}});
}

TEST_CASE("after each error of OffsetFetch a member does what Kafka's does")
{
    for (char const* const protocol : {"classic", "consumer"}) {
        check<OffsetFetchRequest>(
            protocol, [](Error error) { return OffsetFetchResponse{error, {}}; },
            {{{Error::coordinator_load_in_progress}, "asks again"},
             {{Error::coordinator_not_available, Error::not_coordinator}, "looks up, asks again"}});
        check<OffsetFetchRequest>(protocol,
                                  [](Error error) {
                                      return OffsetFetchResponse{Error::none,
                                                                 {{orders_0, {}, {}, {}, error}}};
                                  },
                                  {{{Error::unstable_offset_commit}, "asks again"}});
    }
}

TEST_CASE("a closing member exits regardless of the LeaveGroup error")
{
    for (Error const error : {Error::unknown_member_id, Error::not_coordinator,
                              Error::coordinator_load_in_progress, Error::unknown_server_error}) {
        CAPTURE(to_string(error));
        Member member = member_of("classic");
        member.coordinator->trouble = [&](Message const& message) -> std::optional<Message> {
            if (holds_alternative<LeaveGroupRequest>(message))
                return LeaveGroupResponse{error};
            return std::nullopt;
        };
        test::MemberWorld w = member.world();
        w.start();
        w.run_until({4'000'000'000});
        w.with([&](Env const& env, Out& out) { w.client.on_shutdown(env, out); });
        w.run_until({6'000'000'000});
        CHECK(w.exited);
        CHECK(w.requests_of<LeaveGroupRequest>() == 1);
    }
}

}  // namespace odradek::tests::group_answers_test
