#include "model/client/transformer.h"

#include <utility>

#include "model/base/observations/groups.h"
#include "model/base/process/owners.h"
#include "model/base/record_bytes/batch_writer.h"

namespace odradek::kafka {

namespace {

constexpr sim::Site transformer_abort_site("transformer.abort");
constexpr Duration restart_delay{1'000'000'000};

// Appends the value sizes of the records in the range; null_bytes for a tombstone.
void add_value_sizes(RecordBatch const& batch, Offset from, Offset to,
                     std::vector<std::int32_t>& sizes)
{
    std::vector<RecordInFile> const decoded =
        batch.synthetic() ? std::vector<RecordInFile>{} : decode_records(batch);
    for (std::int32_t place = 0; place < batch.record_count; ++place) {
        if (batch.offset(place) < from || batch.offset(place) >= to)
            continue;
        if (batch.synthetic())
            sizes.push_back(batch.value_bytes(place));
        else if (auto const& value = decoded.at(static_cast<std::size_t>(place)).value)
            sizes.push_back(static_cast<std::int32_t>(value->size()));
        else
            sizes.push_back(null_bytes);
    }
}

}  // namespace

Transformer::Transformer(Plan plan, Reader consumer, Producer producer)
    : plan_(plan), consumer_(std::move(consumer)), producer_(std::move(producer))
{
    consumer_.serve();
    producer_.serve(Channel::producer);
}

void Transformer::on_start(Env const& env, Out& out)
{
    step_ = Step::initializing;
    restarts_ = false;
    producer_.on_start(env, out);
    go_on(env, out);
}

// -- Inputs -------------------------------------------------------------------------------------
void Transformer::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (owner_of(event.channel()) == Owner::producer)
        producer_.on_channel(env, event, out);
    else
        consumer_.on_channel(env, event, out);
    go_on(env, out);
}

void Transformer::on_timer(Env const& env, Timer which, Out& out)
{
    switch (owner_of(which)) {
    case Owner::application:
        return on_start(env, out);
    case Owner::producer:
        producer_.on_timer(env, which, out);
        break;
    default:
        consumer_.on_timer(env, which, out);
    }
    go_on(env, out);
}

// The application finishes its current poll, which includes the flush or the transaction's end.
// The consumer then closes instead of polling again, and ends the process.
void Transformer::on_shutdown(Env const& env, Out& out)
{
    if (step_ == Step::initializing)
        return out.exit();  // The consumer has not started.
    consumer_.on_shutdown(env, out);
    go_on(env, out);
}

void Transformer::set_paused(Env const& env, bool paused, Out& out)
{
    paused_ = paused;
    if (step_ == Step::initializing)
        return;
    consumer_.set_paused(env, paused, out);
    go_on(env, out);
}

// -- The application's loop ---------------------------------------------------------------------
void Transformer::go_on(Env const& env, Out& out)
{
    while (step(env, out)) {
    }
}

bool Transformer::step(Env const& env, Out& out)
{
    Step const before = step_;
    if (producer_.failed() && step_ != Step::closing && step_ != Step::closed) {
        give_up(env, out);
        return true;
    }
    switch (step_) {
    case Step::initializing:
        if (!producer_.ready())
            return false;
        step_ = Step::polling;
        consumer_.on_start(env, out);
        consumer_.set_paused(env, paused_, out);
        break;
    case Step::polling:
        if (!transform(env, out) && consumer_.finished()) {
            producer_.close(out);
            step_ = Step::closed;
        }
        break;
    case Step::sending:
        if (producer_.must_abort()) {
            consumer_.stop_processing();
            producer_.end_transaction(env, false, out);
            step_ = Step::ending;
        } else if (!producer_.busy()) {
            if (transform(env, out))
                return true;
            if (!consumer_.is_processing())
                send_offsets(env, out);
        }
        break;
    case Step::sending_offsets:
        if (producer_.must_abort() || producer_.call_timed_out() || !producer_.busy())
            end(env, out);
        break;
    case Step::ending:
        if (producer_.must_abort())
            producer_.end_transaction(env, false, out);  // The commit has failed.
        else if (!producer_.in_transaction() && producer_.ready())
            ended(env, out);
        break;
    case Step::flushing:
        if (producer_.busy())
            return false;
        step_ = Step::polling;
        if (producer_.failures() == failures_ ||
            plan_.pattern == TransformWorkload::Pattern::at_most_once) {
            consumer_.done(env, out);
        } else {
            out.note(words::ConsumerRemark::goes_back_to_committed);
            consumer_.rewind(env, out);
        }
        break;
    case Step::closing:
        if (!consumer_.finished())
            return false;
        step_ = Step::closed;
        if (restarts_)
            out.arm(timer(TimerKind::application), restart_delay);
        break;
    case Step::closed:
        return false;
    }
    return step_ != before;
}

// A record for each record.
bool Transformer::transform(Env const& env, Out& out)
{
    std::vector<GivenOut> const processed = consumer_.take_processed();
    if (processed.empty())
        return false;
    bool const is_new_poll = std::exchange(step_, Step::sending) == Step::polling;
    std::vector<std::uint64_t> keys;
    std::vector<std::int32_t> sizes;
    std::uint64_t const first = producer_.next_number();
    if (is_new_poll) {
        offsets_.clear();
        failures_ = producer_.failures();
    } else if (offsets_.back().partition == processed.front().partition) {
        offsets_.pop_back();
    }
    for (GivenOut const& given : processed) {
        out.observe(RecordsTransformed{plan_.client, consumer_.group()->group(), given.partition,
                                       given.from, given.to, given.batches, first + keys.size(),
                                       transactional()});
        offsets_.push_back({given.partition, given.to, given.epoch, {}});
        for (BatchRef const& batch : given.batches)
            for (std::int32_t place = 0; place < batch->record_count; ++place)
                if (Offset const offset = batch->offset(place);
                    offset >= given.from && offset < given.to)
                    keys.push_back(batch->key(place).value_or(0));
        if (plan_.keeps_size)
            for (BatchRef const& batch : given.batches)
                add_value_sizes(*batch, given.from, given.to, sizes);
    }
    if (is_new_poll && transactional())
        producer_.begin_transaction(env, out);
    producer_.send(env, keys, sizes, out);
    return true;
}

void Transformer::send_offsets(Env const& env, Out& out)
{
    if (!transactional()) {
        step_ = Step::flushing;
        producer_.flush(env, out);
        return;
    }
    step_ = Step::sending_offsets;
    producer_.send_offsets(env, consumer_.group()->group_metadata(), offsets_, out);
}

// sendOffsetsToTransaction() has returned, or thrown.
void Transformer::end(Env const& env, Out& out)
{
    bool commit = !producer_.must_abort() && !producer_.call_timed_out();
    if (commit) {
        OffsetsInTransaction sent{plan_.client,
                                  producer_.transaction(),
                                  consumer_.group()->group(),
                                  consumer_.group()->group_metadata().generation,
                                  {}};
        for (OffsetCommitPartition const& offset : offsets_)
            sent.offsets.push_back({offset.partition, offset.offset});
        out.observe(std::move(sent));
        commit = plan_.abort.ppb == 0 || env.below(transformer_abort_site, 1'000'000'000) >=
                                             static_cast<std::uint64_t>(plan_.abort.ppb);
    }
    step_ = Step::ending;
    producer_.end_transaction(env, commit, out);
}

void Transformer::ended(Env const& env, Out& out)
{
    step_ = Step::polling;
    if (producer_.last_outcome() == TransactionOutcome::committed || !plan_.rewinds)
        consumer_.done(env, out);
    else
        consumer_.rewind(env, out);
}

void Transformer::give_up(Env const& env, Out& out)
{
    out.note(words::ConsumerRemark::begins_anew);
    step_ = Step::closing;
    restarts_ = true;
    producer_.close(out);
    consumer_.close(env, words::StopReason::begins_anew, out);
}

}  // namespace odradek::kafka
