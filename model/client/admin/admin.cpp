#include "model/client/admin/admin.h"

#include <algorithm>
#include <type_traits>

#include "model/base/messages/any.h"
#include "model/base/observations/clients.h"
#include "model/base/words/admin.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site admin_retry_site("admin.retry-backoff");

NetworkClient::Config network_config(Admin::Config const& config)
{
    return {.channel = Channel::admin,
            .reconnect_backoff = config.reconnect_backoff,
            .reconnect_backoff_max = config.reconnect_backoff_max,
            .request_timeout = config.request_timeout,
            .max_in_flight = 1};
}

// What was asked for, in words.
struct Describe {
    std::string operator()(CreateTopicsRequest const& request) const
    {
        return TopicOperation{TopicOperation::Kind::creation, request.name}.label();
    }
    std::string operator()(ElectLeadersRequest const& request) const
    {
        return request.unclean ? "unclean leader election" : "preferred leader election";
    }
    std::string operator()(DeleteTopicsRequest const& request) const
    {
        return TopicOperation{TopicOperation::Kind::deletion, request.name}.label();
    }
    std::string operator()(CreatePartitionsRequest const& request) const
    {
        return fmt::format("{} partitions for topic {}", request.count, request.name);
    }
    std::string operator()(IncrementalAlterConfigsRequest const& request) const
    {
        std::string text = "configure";
        if (request.resources.size() > 3)
            return fmt::format("configure {} topics and brokers", request.resources.size());
        for (AlterConfigsResource const& resource : request.resources)
            text += " " + (resource.resource == "broker " ? "all brokers" : resource.resource);
        return text;
    }
    std::string operator()(AlterClientQuotasRequest const& request) const
    {
        std::string text = "quotas of";
        for (AlterConfigsResource const& entity : request.entries)
            text += " " + entity.resource;
        return text;
    }
    std::string operator()(AlterPartitionReassignmentsRequest const& request) const
    {
        return fmt::format("reassign {} partitions", request.partitions.size());
    }
    std::string operator()(ListPartitionReassignmentsRequest const&) const
    {
        return "list reassignments";
    }
    std::string operator()(UpdateFeaturesRequest const& request) const
    {
        std::string text = "update features";
        for (FeatureUpdate const& update : request.updates)
            text += fmt::format(" {}={}", update.feature, update.max_version_level);
        return text;
    }
    std::string operator()(UnregisterBrokerRequest const& request) const
    {
        return fmt::format("unregister broker {}", request.broker.value);
    }
    std::string operator()(AddRaftVoterRequest const& request) const
    {
        return fmt::format("add controller {}", request.voter.id.value);
    }
    std::string operator()(RemoveRaftVoterRequest const& request) const
    {
        return fmt::format("remove controller {}", request.voter.id.value);
    }
    std::string operator()(AbortTransaction const& request) const
    {
        return fmt::format("abort a transaction of producer {}", request.marker.producer_id.value);
    }
    std::string operator()(BrokerOrder const& order) const { return describe(order); }
    std::string operator()(GroupOrder const& order) const { return describe(order); }
};

// What an answer says: its first error decides. An error that says that it is done already is a
// success when an attempt of ours went without an answer: that one has most likely done it. Unlike
// Kafka, which reports the exception and leaves it to the caller to guess.
struct ReadAnswer {
    Message const& answer;
    bool maybe_done{false};
    AdminResult result{};

    void operator()(CreateTopicsRequest const&)
    {
        take<CreateTopicsResponse>();
        forgive(Error::topic_already_exists, "created");
    }
    void operator()(ElectLeadersRequest const&)
    {
        result.elected = get<ElectLeadersResponse>(answer);
        // A partition that has the leader it should have is no failure.
        for (ElectLeadersPartitionResponse const& partition : result.elected.partitions)
            if (partition.error != Error::election_not_needed)
                take(partition.error, {});
    }
    void operator()(DeleteTopicsRequest const&)
    {
        take<DeleteTopicsResponse>();
        forgive(Error::unknown_topic_or_partition, "deleted");
    }
    void operator()(CreatePartitionsRequest const&)
    {
        take<CreatePartitionsResponse>();
        forgive(Error::invalid_partitions, "added");
    }
    void operator()(IncrementalAlterConfigsRequest const&)
    {
        for (AlterConfigsResourceResponse const& resource :
             get<IncrementalAlterConfigsResponse>(answer).resources)
            take(resource.error, resource.message);
    }
    void operator()(AlterClientQuotasRequest const&)
    {
        for (AlterConfigsResourceResponse const& entity :
             get<AlterClientQuotasResponse>(answer).entries)
            take(entity.error, entity.message);
    }
    void operator()(AlterPartitionReassignmentsRequest const&)
    {
        auto const& response = get<AlterPartitionReassignmentsResponse>(answer);
        take(response.error, {});
        for (ReassignmentPartitionResponse const& partition : response.partitions)
            take(partition.error, partition.message);
        result.reassigned = response.partitions;
        forgive(Error::no_reassignment_in_progress, "cancelled");
    }
    void operator()(ListPartitionReassignmentsRequest const&)
    {
        auto const& response = get<ListPartitionReassignmentsResponse>(answer);
        take(response.error, {});
        result.reassigning = response.partitions;
    }
    void operator()(UpdateFeaturesRequest const&) { take<UpdateFeaturesResponse>(); }
    void operator()(UnregisterBrokerRequest const&)
    {
        take<UnregisterBrokerResponse>();
        forgive(Error::broker_id_not_registered, "unregistered");
    }
    void operator()(AddRaftVoterRequest const&)
    {
        auto const& response = get<AddRaftVoterResponse>(answer);
        take(response.error, response.error_message);
        forgive(Error::duplicate_voter, "added");
    }
    void operator()(RemoveRaftVoterRequest const&)
    {
        auto const& response = get<RemoveRaftVoterResponse>(answer);
        take(response.error, response.error_message);
        forgive(Error::voter_not_found, "removed");
    }
    void operator()(AbortTransaction const&)
    {
        for (WriteTxnMarkersResult const& marker : get<WriteTxnMarkersResponse>(answer).markers)
            for (WrittenMarker const& written : marker.partitions)
                take(written.error, {});
    }
    // They read theirs themselves.
    void operator()(BrokerOrder const&) {}
    void operator()(GroupOrder const&) {}

private:
    template <class Response>
    void take()
    {
        auto const& response = get<Response>(answer);
        take(response.error, response.message);
    }
    void take(Error error, std::string const& message)
    {
        if (result.error != Error::none)
            return;
        result.error = error;
        result.message = message;
    }
    void forgive(Error done_already, char const* what)
    {
        if (!maybe_done || result.error != done_already)
            return;
        result.error = Error::none;
        result.message = std::string(what) + " by an attempt whose response was lost";
    }
};

// What is sent for it.
struct RequestOf {
    template <class Request>
    Message operator()(Request const& request) const
    {
        return request;
    }
    Message operator()(AbortTransaction const& request) const
    {
        return WriteTxnMarkersRequest{{request.marker}};
    }
    Message operator()(BrokerOrder const&) const { return {}; }
    Message operator()(GroupOrder const&) const { return {}; }
};

}  // namespace

Admin::Admin(std::uint32_t client, std::string name, Config config, std::vector<NodeId> controllers,
             std::vector<NodeId> brokers)
    : client_(client),
      name_(std::move(name)),
      config_(config),
      controllers_(std::move(controllers)),
      brokers_(std::move(brokers)),
      network_(network_config(config))
{
    ENSURE(!controllers_.empty(), "an admin client is configured with a controller");
}

std::uint32_t Admin::ask(AdminRequest request)
{
    Call& call = calls_.emplace_back();
    call.number = next_number_++;
    call.what = std::visit(Describe{}, request);
    call.request = std::move(request);
    return call.number;
}

std::uint32_t Admin::ask(Env const& env, AdminRequest request, Out& out)
{
    std::uint32_t const number = ask(std::move(request));
    run(env, out);
    return number;
}

void Admin::on_start(Env const& env, Out& out)
{
    network_ = NetworkClient(network_config(config_));
    requests_ = {};
    started_ = true;
    armed_ = Instant::never();
    asked_ = 0;
    for (Call& call : calls_) {
        call.begun = false;
        call.under_way = false;
        call.failures = 0;
        call.retry_at = {};
        call.of_brokers.reset();
        call.of_group.reset();
    }
    run(env, out);
}

void Admin::on_timer(Env const& env, Timer which, Out& out)
{
    switch (static_cast<TimerKind>(which.kind)) {
    case TimerKind::admin_retry:
        armed_ = Instant::never();
        return run(env, out);
    default:
        return;
    }
}

// Who is told what has come of what it has asked: the call under way, or nobody.
struct Admin::Answers {
    Admin& admin;
    AdminTurn at;

    void answered(asked::OfOne asked, Message const& answer) const
    {
        if (!is_current(asked.call))
            return;
        if (auto const* const batch = get_if<TopicBatchResponse>(&answer))
            admin.on_batch_response(at, *batch);
        else
            admin.on_answer(at, answer);
    }
    // The next controller is asked: on_disconnected().
    void lost(asked::OfOne, Error) const {}

    // -- Of brokers
    void answered(asked::WhoLeads asked, MetadataResponse const& answer) const
    {
        if (is_current(asked.call))
            brokers().on_metadata(at, answer);
    }
    void lost(asked::WhoLeads asked, Error) const
    {
        if (is_current(asked.call))
            brokers().on_lookup_lost();
    }
    template <class Asked>
    void answered(Asked const& asked, AnswerOf<Asked> const& answer) const
    {
        if (is_current(asked.call))
            brokers().on_answer(at, asked, answer);
    }
    template <class Asked>
    void lost(Asked const& asked, Error error) const
    {
        if (is_current(asked.call))
            brokers().on_lost(at, asked.keys, error);
    }

    // -- Of a group's coordinator
    void answered(asked::WhoCoordinates asked, FindCoordinatorResponse const& answer) const
    {
        if (is_current(asked.call))
            group().on_coordinator(at, answer);
    }
    void answered(asked::OfCoordinator asked, Message const& answer) const
    {
        if (is_current(asked.call))
            group().on_answer(at, answer);
    }
    // It asks another broker: on_disconnected().
    void lost(asked::WhoCoordinates, Error) const {}
    void lost(asked::OfCoordinator, Error) const {}

    void disconnected(NetworkClient::Lost const& gone) const
    {
        for (NetworkClient::Request const& request : gone.requests)
            at.requests.lose(request.cookie, gone.error(), *this);
        admin.on_disconnected(at, gone);
    }

private:
    bool is_current(std::uint32_t call) const
    {
        return !admin.calls_.empty() && admin.calls_.front().number == call;
    }
    BrokerCall& brokers() const { return *admin.calls_.front().of_brokers; }
    GroupCall& group() const { return *admin.calls_.front().of_group; }
};

AdminTurn Admin::turn(Env const& env, Out& out)
{
    return {env,
            out,
            network_,
            requests_,
            calls_.empty() ? next_number_ : calls_.front().number,
            config_.retry_backoff,
            config_.retry_backoff_max};
}

void Admin::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (event.channel() == Channel::admin &&
        requests_.on_event(network_, env, event, out, Answers{*this, turn(env, out)}))
        run(env, out);
}

// A connection that broke, or was never made: ask the next controller.
void Admin::on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost)
{
    if (!calls_.empty() && calls_.front().of_brokers)
        return calls_.front().of_brokers->on_disconnected(at, lost);
    if (!calls_.empty() && calls_.front().of_group)
        return calls_.front().of_group->on_disconnected(at, lost);
    next_controller();
    if (calls_.empty() || lost.requests.empty() || !calls_.front().under_way)
        return;
    mark_batch_as_maybe_done();
    retry(at, lost.error());
}

void Admin::mark_batch_as_maybe_done()
{
    for (std::size_t i = 0; i < calls_.front().batch_size; ++i)
        calls_[i].maybe_done = true;
}

// A few topics are created one by one, as with kafka-topics. Many come from a tool that batches.
std::optional<TopicBatchRequest> Admin::batch_of_creations() const
{
    constexpr std::size_t min_size = 17;
    constexpr std::size_t max_size = 100;
    if (!config_.batches_creations || calls_.size() < min_size)
        return std::nullopt;
    TopicBatchRequest batch;
    std::int64_t partitions = 0;
    for (Call const& call : calls_) {
        auto const* const creation = std::get_if<CreateTopicsRequest>(&call.request);
        if (creation == nullptr || batch.creations.size() == max_size ||
            (partitions += requested_partitions(*creation, 1)) > 10'000)
            break;
        batch.creations.push_back(*creation);
    }
    return batch.creations.size() > 1 ? std::optional{std::move(batch)} : std::nullopt;
}

void Admin::on_batch_response(AdminTurn const& at, TopicBatchResponse const& response)
{
    if (response.error != Error::none) {  // The controller may have resigned after a part of it.
        mark_batch_as_maybe_done();
        return on_answer(at, CreateTopicsResponse{response.error, {}});
    }
    for (std::size_t i = 0; i < response.creations.size(); ++i) {
        std::size_t const waiting = calls_.size();
        on_answer(at, response.creations[i]);
        if (calls_.size() == waiting) {  // It is retried, and so are those behind it.
            for (std::size_t later = i + 1; later < response.creations.size(); ++later)
                calls_[later - i].maybe_done |= response.creations[later].error == Error::none;
            return;
        }
    }
}

void Admin::on_answer(AdminTurn const& at, Message const& message)
{
    Call& call = calls_.front();
    call.under_way = false;
    ReadAnswer read{message, call.maybe_done};
    std::visit(read, call.request);
    Error const error = read.result.error;
    // The quorum's own requests are for its leader, the others for the active controller.
    bool const elsewhere = error == Error::not_controller || error == Error::not_leader_or_follower;
    if (elsewhere)
        next_controller();
    bool const is_creation = std::holds_alternative<CreateTopicsRequest>(call.request);
    if (elsewhere || (is_creation && is_retriable(error)))
        retry(at, error);
    else
        finish(at, std::move(read.result));
}

void Admin::on_shutdown(Env const&, Out& out)
{
    network_.close_all(out);
    started_ = false;
    out.exit();
}

// -- Calls --------------------------------------------------------------------------------------
void Admin::retry(AdminTurn const& at, Error error)
{
    Call& call = calls_.front();
    call.under_way = false;
    call.retry_at = at.retry_at(admin_retry_site, call.failures++);
    at.out.note(words::AdminAsksAgain{call.what, words::AdminAsksAgain::How::all_of_it, error,
                                      call.retry_at - at.env.now});
}

void Admin::finish(AdminTurn const& at, AdminResult result)
{
    Call const& call = calls_.front();
    at.out.note(words::AdminAnswered{call.what, result.error, result.message});
    for (OngoingReassignment const& moving : result.reassigning)
        at.out.note(words::ReassignmentListed{moving.partition, moving.replicas, moving.adding,
                                              moving.removing});
    for (BrokerAnswer const& answer : result.answers)
        if (answer.broker == no_broker)
            at.out.note(
                words::OffsetTold{{answer.topic, answer.partition}, answer.error, answer.offset});
    result.request = call.number;
    result.what = call.what;
    if (auto const* creation = std::get_if<CreateTopicsRequest>(&call.request))
        result.topic_operation = {TopicOperation::Kind::creation, creation->name};
    else if (auto const* deletion = std::get_if<DeleteTopicsRequest>(&call.request))
        result.topic_operation = {TopicOperation::Kind::deletion, deletion->name};
    result.at = at.env.now;
    results_.push_back(std::move(result));
    calls_.pop_front();
    if (calls_.empty())
        at.out.observe(ClientFinished{client_});
}

// Whatever has its answer, or none in time, is over.
void Admin::settle(AdminTurn const& at)
{
    while (!calls_.empty()) {
        Call& call = calls_.front();
        if (!call.begun) {
            call.begun = true;
            call.deadline = at.env.now + config_.default_api_timeout;
        }
        bool const late = at.env.now >= call.deadline;
        AdminResult result;
        if (auto const* order = std::get_if<BrokerOrder>(&call.request)) {
            if (!call.of_brokers)
                call.of_brokers.emplace(client_, *order, brokers_, config_.default_api_timeout);
            if (late)
                call.of_brokers->give_up();
            if (!call.of_brokers->done())
                return;
            result.answers = call.of_brokers->answers();
            for (BrokerAnswer const& answer : result.answers)
                if (result.error == Error::none)
                    result.error = answer.error;
        } else if (auto const* of_group = std::get_if<GroupOrder>(&call.request)) {
            if (!call.of_group)
                call.of_group.emplace(*of_group, brokers_);
            if (!call.of_group->done() && !late)
                return;
            result.error = call.of_group->error();
            if (call.of_group->done())
                result.group = call.of_group->answer();
        } else if (!call.under_way && late) {
            result.error = Error::request_timed_out;
            result.message = "no final response within default.api.timeout.ms";
        } else {
            return;
        }
        finish(at, std::move(result));
    }
}

// Of the controller, or of one leader.
void Admin::ask(AdminTurn const& at, Call& call)
{
    auto const* of_leader = std::get_if<AbortTransaction>(&call.request);
    // A controller whose connection is in backoff is not waited for while another may be asked.
    for (std::size_t i = 0; of_leader == nullptr && i < controllers_.size(); ++i) {
        NodeId const node = controllers_[asked_];
        if (network_.open(node) || network_.connecting(node) || network_.can_connect(at.env, node))
            break;
        next_controller();
    }
    NodeId const node = of_leader != nullptr ? of_leader->leader : controllers_[asked_];
    if (!network_.make_ready(at.env, node, at.out))
        return;
    call.under_way = true;
    std::optional<TopicBatchRequest> batch = batch_of_creations();
    call.batch_size = batch ? batch->creations.size() : 1;
    at.send(node, batch ? Message{*std::move(batch)} : std::visit(RequestOf{}, call.request),
            asked::OfOne{call.number});
}

// Does what can be done for the first call.
void Admin::run(Env const& env, Out& out)
{
    if (!started_)
        return;
    settle(turn(env, out));
    if (calls_.empty())
        return arm(env, Instant::never(), out);
    Call& call = calls_.front();
    AdminTurn const at = turn(env, out);
    Instant next = call.deadline;
    if (call.of_brokers)
        next = std::min(next, call.of_brokers->run(at));
    else if (call.of_group)
        next = std::min(next, call.of_group->run(at));
    else if (!call.under_way && env.now >= call.retry_at)
        ask(at, call);
    else if (!call.under_way)
        next = std::min(next, call.retry_at);
    // A request under way is bounded by request.timeout.ms, in the network client.
    arm(env, call.under_way ? Instant::never() : next, out);
}

void Admin::arm(Env const& env, Instant when, Out& out)
{
    if (when == armed_)
        return;
    armed_ = when;
    if (when == Instant::never())
        out.cancel(timer(TimerKind::admin_retry));
    else
        out.arm(timer(TimerKind::admin_retry), when - env.now);
}

}  // namespace odradek::kafka
