#include "model/causes/setting_incidents.h"

#include <fmt/format.h>

#include "model/base/observations/groups.h"
#include "model/causes/invariant_sets.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::explain {

namespace {

Cause offset_reset_cause()
{
    return {Cause::Kind::setting, "offset-reset",
            "A consumer without a valid offset starts where auto.offset.reset says, and skips all "
            "earlier records. Only \"earliest\" skips no record that is still in the log."};
}

Cause short_retention_cause()
{
    return {Cause::Kind::setting, "retention-too-short",
            "Retention deletes records whether or not a group has read them. retention.ms and "
            "retention.bytes must cover the longest outage or lag of the consumers."};
}

Cause offsets_retention_cause()
{
    return {Cause::Kind::setting, "offsets-retention-too-short",
            "The offsets of an empty group expire after offsets.retention.minutes, and "
            "auto.offset.reset then chooses its position."};
}

}  // namespace

void SettingIncidents::see(check::Fact const& fact)
{
    progress_.see(fact);
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        group_of_client_[assigned->client] = assigned->group;
    } else if (auto const* input = get_if<RecordsTransformed>(&fact.is)) {
        pipeline_inputs_.emplace(input->group, input->partition);
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        on_reset(fact.time, *reset);
    } else if (auto const* error = get_if<ClientError>(&fact.is)) {
        on_fatal_error(fact.time, *error);
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        clients_of_id_[ready->transactional_id].insert(ready->client);
        id_of_producer_[ready->producer_id] = ready->transactional_id;
        fencings_.emplace_back(fact.time, ready->transactional_id);
    } else if (auto const* end = get_if<EndRefused>(&fact.is)) {
        fencings_.emplace_back(fact.time, end->transactional_id);
    } else if (auto const* batch = get_if<BatchRefused>(&fact.is)) {
        fencings_.emplace_back(fact.time, id_of_producer_[batch->producer_id]);
    }
}

void SettingIncidents::on_reset(sim::Instant time, OffsetReset const& reset)
{
    if (reset.to == Offset{0})
        return;
    auto const log = progress_.log_start(reset.partition);
    bool const only_removed = reset.to.value <= log.removed_to;
    Incident incident{.cause = only_removed && reset.to.value > log.deleted_to
                                   ? short_retention_cause()
                                   : offset_reset_cause(),
                      .evidence = fmt::format("{} was reset to offset {} of {} at {} ({})",
                                              names_.client(reset.client), reset.to.value,
                                              names_.partition(reset.partition), to_string(time),
                                              to_string(reset.reason)),
                      .time = time,
                      .invariants = "reset-skips-nothing",
                      .partition = reset.partition,
                      .until = time};
    evidence_.incidents.push_back(incident);
    // A pipeline can also skip the input of an aborted attempt, which only its final output shows.
    if (only_removed || reset.reason == words::ResetReason::seeks_there ||
        !pipeline_inputs_.contains({group_of_client_[reset.client], reset.partition}))
        return;
    incident.invariants = "lost-processing";
    incident.until = sim::Instant::never();
    evidence_.blame_setting("__consumer_offsets", incident);
    evidence_.incidents.push_back(std::move(incident));
}

void SettingIncidents::on_fatal_error(sim::Instant time, ClientError const& error)
{
    if (!error.fatal || group_of_client_[error.client].empty() ||
        !lists_name(
            "OffsetOutOfRangeException LogTruncationException NoOffsetForPartitionException",
            error.name))
        return;
    evidence_.incidents.push_back(
        {.cause = Cause{Cause::Kind::setting, "offset-reset-none",
                        "With auto.offset.reset=none, poll() throws if the consumer has no valid "
                        "offset, and the application stops."},
         .evidence = fmt::format("{} failed with {} at {}", names_.client(error.client), error.name,
                                 to_string(time)),
         .time = time,
         .invariants = std::string{broken_by_dead_member},
         .group = group_of_client_[error.client]});
}

void SettingIncidents::explain_skip(std::string const& group, TopicPartition id,
                                    check::GroupProgress::Skip const& skip)
{
    using check::SkipReason;
    if (!skip.unintended || skip.reason == SkipReason::early_commit ||
        skip.reason == SkipReason::log_diverged || skip.to <= skip.deletion_requested_to)
        return;
    if (Incident const* const loss = evidence_.first_loss("__consumer_offsets");
        skip.reason == SkipReason::lost_commit && loss != nullptr && loss->time <= skip.at.time)
        return;  // That incident explains the skip.
    Cause cause = skip.commit_expired ? offsets_retention_cause() : offset_reset_cause();
    if (skip.reason == SkipReason::retention)
        cause = short_retention_cause();
    evidence_.incidents.push_back(
        {.cause = std::move(cause),
         .evidence = fmt::format("a reset moved group {} past {} of {} at {}", group,
                                 check::offsets_text(skip.from, skip.to), names_.partition(id),
                                 to_string(skip.at.time)),
         .time = skip.at.time,
         .invariants = "lost-processing",
         .partition = id,
         .until = skip.at.time});
}

void SettingIncidents::explain_group(std::string const& name,
                                     check::GroupProgress::Group const& group)
{
    for (auto const& [id, partition] : group.partitions) {
        bool drops_input = pipeline_inputs_.contains({name, id});
        for (auto const& skip : partition.skips) {
            explain_skip(name, id, skip);
            drops_input |= skip.reason == check::SkipReason::early_commit;
        }
        if (group.at_most_once && drops_input)
            evidence_.incidents.push_back(
                {.cause = Cause{Cause::Kind::setting, "commit-before-processing",
                                "With \"pattern\": \"at-most-once\", a member commits before it "
                                "processes the records. They are lost if the member, its commit or "
                                "its output fails."},
                 .evidence = fmt::format("group {} commits each poll before processing it", name),
                 .time = {},
                 .invariants = "lost-processing",
                 .group = name});
        if (partition.read_undecided)
            evidence_.incidents.push_back(
                {.cause = Cause{Cause::Kind::setting, "read-uncommitted",
                                "With isolation.level=read_uncommitted, the default, a consumer "
                                "also receives the records of aborted transactions."},
                 .evidence = fmt::format("group {} read transactions with read_uncommitted", name),
                 .time = {},
                 .invariants = "G1a",
                 .group = name});
    }
}

void SettingIncidents::explain_shared_ids()
{
    for (auto const& [time, id] : fencings_)
        if (auto const& clients = clients_of_id_[id]; clients.size() > 1)
            evidence_.incidents.push_back(
                {.cause =
                     Cause{
                         Cause::Kind::setting, "shared-transactional-id",
                         "Producers with the same transactional.id fence each other, and their "
                         "open transactions are aborted. Each running instance needs its own ID."},
                 .evidence = fmt::format("{} and {} both initialized the transactional ID {}",
                                         names_.client(*clients.begin()),
                                         names_.client(*clients.rbegin()), id),
                 .time = time,
                 .invariants = "fenced-is-told fenced-for-a-reason",
                 .until = time});
}

void SettingIncidents::finish()
{
    progress_.groups().for_each([&](check::ReaderName const& name, auto const& group) {
        explain_group(name.group, group);
    });
    explain_shared_ids();
}

}  // namespace odradek::kafka::explain
