#include "model/kafka/controller/controller.h"

#include "model/base/switches/rules/changes.h"
#include "model/base/words/controller.h"
#include "model/kafka/metadata/supported_features.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

// How many batches keep the image they led to: brokers that are at most so far behind share it.
constexpr std::size_t remembered_max = 1024;

}  // namespace

Controller::Controller(BrokerId id, ControllerConfig config, KafkaVersion version,
                       ControllerOptions options, ProtocolSwitches switches)
    : id_(id),
      config_(config),
      version_(version),
      switches_(switches),
      options_(std::move(options)),
      sessions_(config.broker_session_timeout, switches[rule::session_of_each_life])
{
}

// QuorumController.claim: from now on this node decides, on the ground of everything committed
// before its epoch. What the quorum appended behind that is told next.
void Controller::on_claimed(Env const& env, Epoch epoch, MetadataImage const& committed, Out& out)
{
    ENSURE(!active_, "only an inactive controller is activated");
    epoch_ = epoch;
    active_ = true;
    session_beat_ = env.now + session_check_interval();
    committed_ = committed;
    image_ = committed;
    out.note(
        words::ControllerActive{epoch_, image_.brokers().size(), config_.broker_session_timeout});
    sessions_.clear();
    for (BrokerRegistration const& broker : image_.brokers()) {
        sessions_.touch(broker.id, broker.epoch, broker.fenced, no_offset, env.now);
        if (!broker.fenced)
            sessions_.heard_from(broker.id, broker.epoch, env.now);
    }
    arm_session_check(env, out);
    arm_no_op(out);
    arm_elections(out);
    if ((image_.features().empty() && !options_.features.empty()) || image_.in_transaction() ||
        completes_migration())
        out.arm(bootstrap_timer, {0});
}

// QuorumController.renounce: back to what is committed. A successor may yet commit some of what was
// decided here; who asked for it has to ask again.
void Controller::on_resigned(Env const&, Out& out)
{
    ENSURE(active_, "only an active controller resigns");
    out.note(words::ControllerResigned{epoch_, committed_.end_offset(), image_.end_offset(),
                                       deferred_.size()});
    active_ = false;
    epoch_ = no_epoch;
    image_ = {};
    appended_.clear();
    sessions_.clear();
    for (Deferred& deferred : std::exchange(deferred_, {}))
        out.reply(deferred.request, std::move(deferred.refusal));
    cancel_timers(out);
}

namespace {

// FeatureControlManager.replay: what a controller cannot apply ends it.
bool lacks_a_feature(KafkaVersion version, MetadataImage const& committed, Out& out)
{
    for (SupportedFeature const& supported : supported_features(version)) {
        std::int16_t const level = committed.feature(supported.name);
        if (level == 0 || (supported.min <= level && level <= supported.max))
            continue;
        out.note_exit_reason(
            words::FeatureTooNew{supported.name, level, supported.min, supported.max});
        return true;
    }
    return false;
}

}  // namespace

void Controller::on_committed(Env const&, MetadataImage const& committed, Out& out)
{
    if (committed.features() != committed_.features() && lacks_a_feature(version_, committed, out))
        out.exit();
    committed_ = committed;
    while (!deferred_.empty() && deferred_.front().end <= committed_.end_offset()) {
        out.reply(deferred_.front().request, std::move(deferred_.front().response));
        deferred_.pop_front();
    }
}

Offset Controller::take_over(Env const& env, std::vector<MetadataRecord> copied, Out& out)
{
    ENSURE(active_ && is_pre_migration(), "metadata is copied once, before any other change");
    return append(env, std::move(copied), out);
}

void Controller::on_appended_by_quorum(BatchRef const& batch)
{
    ENSURE(active_, "only the active controller appends records");
    apply_decided(batch);
}

Offset Controller::append(Env const& env, std::vector<MetadataRecord> records, Out& out)
{
    BatchRef const batch =
        make_metadata_batch(std::move(records), env.wall)->stamped(image_.end_offset(), epoch_);
    apply_decided(batch);
    appended_.push_back(batch);
    arm_elections(out);
    return batch->end_offset();
}

// A record that cannot be applied is fatal (KAFKA-14275): MetadataImage::apply breaks a law then.
void Controller::apply_decided(BatchRef const& batch)
{
    image_.apply(*batch);
    image_.remember_in(*batch);
    remembered_.push_back(batch);
    if (remembered_.size() > remembered_max) {
        MetadataImage::forget_in(*remembered_.front());
        remembered_.pop_front();
    }
}

void Controller::reply_when_committed(RequestId request, Offset end, Message response, Out& out)
{
    if (end <= committed_.end_offset())
        out.reply(request, std::move(response));
    else
        deferred_.push_back({end, request, std::move(response), std::move(refusal_)});
}

}  // namespace odradek::kafka
