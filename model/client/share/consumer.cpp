// The application thread of a share consumer: it polls, processes, commits and closes. Source:
// org.apache.kafka.clients.consumer.internals.ShareConsumerImpl.
#include <algorithm>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/process/draw_uuid.h"
#include "model/client/membership/group_turn.h"
#include "model/client/share/membership.h"
#include "model/client/share/request_manager.h"
#include "model/client/share/work.h"

namespace odradek::kafka::share_client {

namespace {

enum class Stage : std::uint8_t { polling, working, closing_sessions, leaving, closed, crashed };

// The state that a restart of the process discards.
struct Instance {
    Instance(ShareConsumer::Setup const& setup, std::string const& member_id)
        : metadata({.client = setup.client,
                    .timer = TimerKind::reader_metadata,
                    .retry_backoff = setup.config.retry_backoff,
                    .retry_backoff_max = setup.config.retry_backoff_max,
                    .max_age = setup.config.metadata_max_age,
                    .rebootstrap = setup.config.patience.rebootstraps,
                    .rebootstrap_trigger = setup.config.patience.rebootstrap_trigger,
                    .creates = setup.config.allow_auto_create_topics ? setup.config.creates
                                                                     : TopicsByAsking{}},
                   setup.workload.topics, setup.bootstrap),
          membership(setup.config, member_id),
          requests(setup, member_id)
    {
    }

    Metadata metadata;
    Membership membership;
    RequestManager requests;
    Stage stage{Stage::polling};
    RecordRanges acknowledged;  // Not yet handed to the request manager.
    std::optional<Instant> polling_since;
    Instant next_poll{Instant::never()};
    Instant close_deadline{Instant::never()};
    Instant wake_at{Instant::never()};
    bool exits{false};
};

class Consumer final : public ShareConsumer {
public:
    explicit Consumer(Setup setup)
        : setup_(std::make_shared<Setup const>(std::move(setup))), state_(*setup_, {})
    {
        work_.set_processing(setup_->workload.processing, setup_->workload.per_record);
    }
    std::unique_ptr<ExtensionProcess> clone() const override
    {
        return std::make_unique<Consumer>(*this);
    }

    void on_start(Env const& env, Out& out) override;
    void on_channel(Env const& env, ChannelEvent const& event, Out& out) override;
    void on_timer(Env const& env, Timer which, Out& out) override;
    void on_shutdown(Env const& env, Out& out) override;

    void set_processing(std::optional<DurationSpec> const& processing, bool per_record) override
    {
        work_.set_processing(processing, per_record);
    }
    std::uint64_t records() const override { return static_cast<std::uint64_t>(records_); }
    bool is_unstable() const override
    {
        return state_.stage < Stage::closing_sessions
                   ? !state_.membership.is_member()
                   : state_.membership.fatal_error() != Error::none;
    }
    ConsumerActivity activity() const override
    {
        if (state_.stage >= Stage::closing_sessions)
            return ConsumerActivity::closing;
        if (state_.stage == Stage::working)
            return ConsumerActivity::processing;
        return state_.requests.is_committing(CommitKind::synchronous) ? ConsumerActivity::committing
                                                                      : ConsumerActivity::polling;
    }
    std::vector<TopicPartition> const& assigned() const override
    {
        return state_.membership.assigned();
    }
    ConsumerConfig const& config() const override { return setup_->config; }
    Metadata const& metadata() const override { return state_.metadata; }
    NetworkClient const& network() const override { return state_.requests.network(); }
    void allow_creation(std::string const& topic) override
    {
        Setup setup = *setup_;
        setup.config.creates.allow(topic);
        setup_ = std::make_shared<Setup const>(std::move(setup));
        state_.metadata.allow_creation(topic);
    }

private:
    Context context_of(Env const& env, Out& out) { return {env, out, *setup_, state_.metadata}; }
    bool has_ended() const { return state_.stage >= Stage::closed; }
    bool must_stop(Context const& context) const
    {
        return state_.exits || retired_ || context.env.now >= setup_->stop;
    }
    void commit(Context const& context, CommitKind kind)
    {
        state_.requests.commit(context, kind, std::exchange(state_.acknowledged, {}));
    }

    void run(Context const& context);
    // These return false if the application thread is blocked.
    bool step(Context const& context);
    bool poll(Context const& context);
    bool fetch_again(Context const& context);
    bool work(Context const& context);
    bool close(Context const& context);
    void finish_poll(Context const& context);
    void finish_close(Context const& context);

    std::shared_ptr<Setup const> setup_;
    Instance state_;
    ShareWork work_;
    std::int64_t records_{0};
    std::int64_t polls_{0};
    bool retired_{false};  // The application has closed the consumer permanently.
};

void Consumer::on_start(Env const& env, Out& out)
{
    static constexpr sim::Site site("share-consumer.member-id");
    state_ = Instance(*setup_, draw_uuid(env, site));
    Context const context = context_of(env, out);
    if (must_stop(context)) {
        state_.stage = Stage::closed;
        return;
    }
    context.report(ShareConsumerEvent::Kind::started);
    run(context);
}

void Consumer::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (has_ended())
        return;
    Context const context = context_of(env, out);
    if (event.channel() == Channel::group_coordinator)
        state_.membership.on_channel(context, event);
    else
        state_.requests.on_channel(context, event);
    run(context);
}

void Consumer::on_timer(Env const& env, Timer which, Out& out)
{
    if (has_ended())
        return;
    if (which == timer(TimerKind::reader_metadata))
        state_.metadata.on_timer();
    else
        state_.wake_at = Instant::never();
    run(context_of(env, out));
}

void Consumer::on_shutdown(Env const& env, Out& out)
{
    if (has_ended())
        return out.exit();
    state_.exits = true;
    run(context_of(env, out));
}

// Runs the background thread and the application thread in turn, until both are blocked.
void Consumer::run(Context const& context)
{
    NextOf next{context.env.now};
    do {
        if (has_ended())
            return;
        next.at = state_.membership.advance(context);
        next.consider(state_.requests.advance(context, state_.membership.assigned()));
    } while (step(context));
    if (state_.stage == Stage::working)
        next.consider(work_.next_step());
    next.consider(state_.next_poll);
    next.consider(state_.close_deadline);
    if (next.at < state_.wake_at) {
        state_.wake_at = next.at;
        context.out.arm(timer(TimerKind::reader_poll), next.at - next.now);
    }
}

bool Consumer::step(Context const& context)
{
    if (state_.requests.is_committing(CommitKind::synchronous))
        return false;
    if (state_.stage == Stage::polling)
        return poll(context);
    if (state_.stage == Stage::working)
        return work(context);
    bool const timed_out = context.env.now >= state_.close_deadline;
    if (state_.stage == Stage::closing_sessions) {
        if (state_.requests.is_committing(CommitKind::close) && !timed_out)
            return false;
        state_.membership.leave();
        state_.stage = Stage::leaving;
        return true;
    }
    if (!state_.membership.has_left() && !timed_out)
        return false;
    finish_close(context);
    return true;
}

bool Consumer::poll(Context const& context)
{
    if (must_stop(context))
        return close(context);
    if (Error const error = state_.membership.fatal_error(); error != Error::none) {
        context.out.observe(ClientError{setup_->client, "poll", to_string(error), true});
        return close(context);
    }
    bool const rejoins = state_.membership.has_left();
    state_.membership.on_poll(Instant::never());
    RecordRanges gaps;
    RecordRanges const records = state_.requests.buffer().collect(context, gaps);
    if (records.empty()) {
        state_.requests.commit(context, CommitKind::asynchronous, gaps);
        return fetch_again(context) || !gaps.empty() || rejoins;
    }
    commit(context, CommitKind::asynchronous);
    state_.acknowledged = std::move(gaps);
    state_.polling_since.reset();
    state_.next_poll = Instant::never();
    state_.membership.on_poll(context.env.now + context.config().max_poll_interval);
    ++polls_;
    for (RecordRange const& range : records) {
        records_ += range.size();
        context.report(ShareConsumerEvent::Kind::delivered, range);
    }
    work_.begin(context, records);
    state_.stage = Stage::working;
    return true;
}

// Each poll() starts fetching only once. After a response with nothing but gaps, the consumer is
// therefore idle until the call times out. Other empty polls need no event.
bool Consumer::fetch_again(Context const& context)
{
    Instant const now = context.env.now;
    Duration const timeout = setup_->workload.poll_timeout;
    if (state_.polling_since) {
        if (state_.requests.is_fetching())
            return false;
        if (state_.next_poll == Instant::never())
            state_.next_poll =
                timeout.ns == 0 ? now : now + (timeout - (now - *state_.polling_since) % timeout);
        if (now < state_.next_poll)
            return false;
    }
    state_.polling_since = now;
    state_.next_poll = Instant::never();
    state_.requests.fetch(std::exchange(state_.acknowledged, {}));
    return true;
}

bool Consumer::work(Context const& context)
{
    work_.abandon(state_.requests.take_failed_renewals());
    if (context.env.now < work_.next_step())
        return !work_.is_processing() && must_stop(context) && close(context);
    switch (work_.advance(context, state_.acknowledged)) {
    case ShareWork::Outcome::finished:
        finish_poll(context);
        break;
    case ShareWork::Outcome::waiting:
        if (context.config().share_explicit_acknowledgement)
            commit(context, CommitKind::synchronous);
        if (!work_.is_holding())
            state_.membership.on_poll(context.env.now + context.config().max_poll_interval);
        break;
    case ShareWork::Outcome::crash:
        state_.stage = Stage::crashed;
        context.out.exit();
        break;
    case ShareWork::Outcome::close:
        retired_ = true;
        return close(context);
    }
    return true;
}

void Consumer::finish_poll(Context const& context)
{
    ShareSpec const& spec = context.spec();
    state_.stage = Stage::polling;
    retired_ = (spec.records && records_ >= *spec.records) || (spec.polls && polls_ >= *spec.polls);
    bool const commits = spec.commit != ShareSpec::Commit::none;
    if (commits || !must_stop(context))
        work_.accept_implicitly(context, state_.acknowledged);
    if (commits)
        commit(context, spec.commit == ShareSpec::Commit::synchronous ? CommitKind::synchronous
                                                                      : CommitKind::asynchronous);
}

bool Consumer::close(Context const& context)
{
    constexpr Duration default_close_timeout{30'000'000'000};
    state_.stage = Stage::closing_sessions;
    state_.close_deadline =
        context.env.now + std::min(default_close_timeout, context.config().request_timeout);
    commit(context, CommitKind::close);
    return true;
}

void Consumer::finish_close(Context const& context)
{
    state_.stage = Stage::closed;
    state_.membership.disconnect(context.out);
    state_.requests.disconnect(context.out);
    context.report(ShareConsumerEvent::Kind::closed);
    context.out.observe(ClientFinished{setup_->client});
    if (state_.exits)
        context.out.exit();
}

}  // namespace

}  // namespace odradek::kafka::share_client

namespace odradek::kafka {

std::unique_ptr<ExtensionProcess> make_share_consumer(ShareConsumer::Setup setup)
{
    return std::make_unique<share_client::Consumer>(std::move(setup));
}

}  // namespace odradek::kafka
