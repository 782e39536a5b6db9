#include "model/kafka/coordinator/coordinator.h"

#include "model/base/observations/transactions.h"
#include "model/base/words/coordinator.h"
#include "model/kafka/coordinator/append_error.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/coordinator/legacy_coordinator.h"

namespace odradek::kafka {

// Each coordinator of a broker uses its own range of tickets.
Coordinator::Coordinator(Kind kind)
    : kind_(kind), last_ticket_(static_cast<std::uint64_t>(kind.load) << 48)
{
}

// -- Partitions ---------------------------------------------------------------------------------
void Coordinator::on_metadata(CoordinatorContext const& at,
                              std::vector<TopicPartition> const& changed)
{
    auto const topic = at.topic_id(kind_.topic);
    if (!topic)
        return;
    for (TopicPartition const id : changed) {
        if (id.topic != topic)
            continue;
        PartitionRegistration const* const registration = at.image.partition(id);
        bool const leads = registration != nullptr && registration->leader == at.self;
        CoordinatedPartition const* const known = find(id.partition);
        if (leads && (known == nullptr || known->epoch < registration->leader_epoch))
            on_election(at, id.partition, registration->leader_epoch);
        else if (!leads)
            on_resignation(at, id.partition);
    }
}

// Discards any earlier state of the partition and schedules its loading.
void Coordinator::on_election(CoordinatorContext const& at, std::int32_t partition, Epoch epoch,
                              std::optional<TopicId> topic)
{
    on_resignation(at, partition);
    CoordinatedPartition& elected = add(partition);
    elected.partition = partition;
    elected.topic = topic ? *topic : at.topic_id(kind_.topic).value_or(TopicId{});
    elected.epoch = epoch;
    // The log is loaded asynchronously, without a delay.
    at.out.arm(timer(kind_.load, static_cast<std::uint32_t>(partition)), {});
    on_elected(at, elected);
}

void Coordinator::on_resignation(CoordinatorContext const& at, std::int32_t partition)
{
    CoordinatedPartition* const known = find(partition);
    if (known == nullptr)
        return;
    on_resigning(at, *known);
    drop(partition);
}

std::pair<CoordinatedPartition*, Error> Coordinator::active(CoordinatorContext const& at,
                                                            std::string_view key)
{
    auto const partition = internal_partition_in(at.image, kind_.topic, key);
    CoordinatedPartition* const known = partition ? find(partition->partition) : nullptr;
    if (known == nullptr)
        return {nullptr, Error::not_coordinator};
    if (known->loading)
        return {nullptr, Error::coordinator_load_in_progress};
    return {known, Error::none};
}

// -- Appending ----------------------------------------------------------------------------------
Error Coordinator::write(CoordinatorContext const& at, CoordinatedPartition const& to,
                         BatchRef batch, Duration timeout, DeferredEvents then)
{
    std::uint64_t const ticket = ++last_ticket_;
    appends_.emplace(ticket, Append{to.partition, to.epoch, std::move(then)});
    return at.broker.append(to.log(), std::move(batch), timeout, ticket);
}

bool Coordinator::on_appended(CoordinatorContext const& at, std::uint64_t ticket, Error error)
{
    auto const append = appends_.extract(ticket);
    if (!append)
        return false;
    CoordinatedPartition* const known = find(append.mapped().partition);
    bool const is_current =
        known != nullptr && !known->loading && known->epoch == append.mapped().epoch;
    // The legacy coordinator's error for a timeout depends on the request.
    if (error != Error::request_timed_out || !is_legacy_coordinator(kind_, at))
        error = coordinator_error(error);
    on_written(at, append.mapped(), is_current ? known : nullptr, error);
    return true;
}

// -- Timers ---------------------------------------------------------------------------------------
void Coordinator::on_timer(CoordinatorContext const& at, Timer timer)
{
    CoordinatedPartition* const known = find(static_cast<std::int32_t>(timer.index));
    if (known == nullptr || !known->loading)
        return;  // The coordinator has resigned, or the partition is already loaded.
    replay(at, *known, at.broker.read(known->log()));
    known->loading = false;
    std::size_t const read = entries(*known);
    at.out.note(words::CoordinatorReady{.topic = kind_.topic,
                                        .partition = known->partition,
                                        .epoch = known->epoch,
                                        .entries = read,
                                        .what = kind_.entries});
    at.out.observe(CoordinatorLoaded{at.self, known->log(), known->epoch, read});
    on_loaded(at, *known);
}

}  // namespace odradek::kafka
