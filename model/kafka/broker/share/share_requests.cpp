#include "model/kafka/broker/share/share_requests.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/broker/share/group_settings.h"
#include "model/kafka/group/group_metadata.h"
#include "model/kafka/share/leader/partition_story.h"

namespace odradek::kafka::share {

namespace {

Error existence_error(MetadataImage const& image, TopicPartition partition)
{
    if (!image.topic(partition.topic))
        return Error::unknown_topic_id;
    return image.partition(partition) != nullptr ? Error::none : Error::unknown_topic_or_partition;
}

Error access_error(MetadataImage const& image, std::vector<TopicId> const& denied,
                   TopicPartition partition)
{
    return std::ranges::binary_search(denied, partition.topic) ? Error::topic_authorization_failed
                                                               : existence_error(image, partition);
}

std::optional<LeaderHint> leader_hint_for(MetadataImage const& image, TopicPartition partition,
                                          Error error)
{
    if (error != Error::not_leader_or_follower && error != Error::fenced_leader_epoch)
        return std::nullopt;
    return ImageLeaders(image).leader_of(partition);
}

}  // namespace

bool are_well_formed(std::vector<AcknowledgementBatch> const& batches, bool may_renew)
{
    AcknowledgeType const highest = may_renew ? AcknowledgeType::renew : AcknowledgeType::reject;
    Offset previous = no_offset;
    for (AcknowledgementBatch const& batch : batches) {
        std::int64_t const types = std::ssize(batch.types);
        if (batch.first_offset < previous || batch.first_offset > batch.last_offset || types == 0 ||
            (types > 1 && batch.last_offset - (types - 1) != batch.first_offset))
            return false;
        for (AcknowledgeType const type : batch.types)
            if (type < AcknowledgeType::gap || type > highest)
                return false;
        previous = batch.last_offset;
    }
    return true;
}

ShareRequests::Pending& ShareRequests::begin(ServiceContext const& at, RequestId request,
                                             ShareSessions::Key session, std::int32_t epoch)
{
    constexpr std::size_t max_member_id_length = 36;
    if (last_request_ == 0)
        at.out.watch_clients(client_disconnect_timer);
    Pending& pending = pending_[++last_request_];
    pending.number = last_request_;
    pending.request = request;
    pending.session_epoch = epoch;
    if (!has_share_groups(at.version, at.config, at.image))
        pending.error = Error::unsupported_version;
    else if (session.member.empty() || session.member.size() > max_member_id_length)
        pending.error = Error::invalid_request;
    pending.session = std::move(session);
    return pending;
}

void ShareRequests::on_fetch(ServiceContext const& at, RequestId request,
                             ShareFetchRequest const& fetch)
{
    Pending& pending = begin(at, request, {fetch.group, fetch.member_id}, fetch.session_epoch);
    pending.is_fetch = true;
    bool const has_limits = fetch.max_wait != Duration{} || fetch.min_bytes != 0 ||
                            fetch.max_bytes != 0 || fetch.max_records != 0;
    if (pending.error == Error::none && fetch.is_renew_ack && has_limits)
        pending.error = Error::invalid_request;
    if (pending.error == Error::none)
        pending.error = sessions_.on_fetch(
            request, fetch, static_cast<std::size_t>(at.config.group_share_max_share_sessions));
    if (pending.error == Error::share_session_limit_reached)
        pending.delayed_until = at.env.now + std::max(fetch.max_wait, Duration{});
    if (pending.error != Error::none)
        return;
    acknowledge(at, pending, fetch.partitions, fetch.denied_topics.value, fetch.is_renew_ack);
    if (!fetch.is_renew_ack && fetch.session_epoch != final_session_epoch)
        start_fetch(at, pending, fetch);
}

void ShareRequests::on_acknowledge(ServiceContext const& at, RequestId request,
                                   ShareAcknowledgeRequest const& message)
{
    Pending& pending =
        begin(at, request, {message.group, message.member_id}, message.session_epoch);
    if (pending.error == Error::none)
        pending.error = sessions_.advance(pending.session, message.session_epoch);
    if (pending.error == Error::none)
        acknowledge(at, pending, message.partitions, message.denied_topics.value,
                    message.is_renew_ack);
}

void ShareRequests::acknowledge(ServiceContext const& at, Pending& pending,
                                std::vector<ShareRequestPartition> const& partitions,
                                std::vector<TopicId> const& denied, bool may_renew)
{
    if (std::all_of(partitions.begin(), partitions.end(),
                    [](auto const& partition) { return partition.acknowledgements.empty(); }))
        return;
    auto const& [group, member] = pending.session;
    for (ShareRequestPartition const& requested : partitions) {
        std::optional<Error> error = access_error(at.image, denied, requested.partition);
        if (error != Error::unknown_topic_id &&
            !are_well_formed(requested.acknowledgements, may_renew))
            error = Error::invalid_request;
        if (error == Error::none && !requested.acknowledgements.empty())
            error = manager_.acknowledge(at, {group, requested.partition}, member,
                                         requested.acknowledgements, pending.number);
        pending.results[requested.partition].acknowledge_error = error.value_or(Error::none);
        if (!error)
            ++pending.pending_writes;
        else if (*error != Error::none)
            at.out.note(
                ShareRequestRefused{group, member, at.image.name_of(requested.partition), *error});
    }
}

void ShareRequests::start_fetch(ServiceContext const& at, Pending& pending, ShareFetchRequest fetch)
{
    fetch.max_bytes = at.broker.max_fetch_bytes(
        pending.request, std::min(fetch.max_bytes, at.config.fetch_max_bytes));
    fetch.min_bytes = std::min(fetch.min_bytes, fetch.max_bytes);
    bool const wants_records = fetch.max_records != 0 && fetch.max_bytes > 0;
    std::vector<DelayedShareFetch::Target> targets;
    for (TopicPartition const id : sessions_.fetch_order(pending.session, fetch.session_epoch)) {
        Error error = access_error(at.image, fetch.denied_topics.value, id);
        if (error == Error::none && wants_records) {
            error = leadership_error(at, id);
            manager_.unload_if_fenced(at, {fetch.group, id}, error);
        }
        if (error != Error::none)
            pending.results[id].error = error;
        else if (wants_records)
            targets.push_back({id, manager_.open(at, {fetch.group, id}, pending.number)});
    }
    if (targets.empty())
        return;
    pending.fetch.emplace(std::move(fetch), std::move(targets), at.env.now);
    if (pending.fetch->try_complete(at, manager_, pending.results))
        pending.fetch.reset();
}

Instant ShareRequests::poll(ServiceContext const& at, SharePartitionManager::Effects const& effects)
{
    for (auto const& done : effects.acknowledgements)
        if (auto const found = pending_.find(done.waiter); found != pending_.end()) {
            found->second.results[done.partition].acknowledge_error = done.error;
            --found->second.pending_writes;
        }
    for (auto const& failed : effects.failed_loads)
        if (auto const found = pending_.find(failed.waiter);
            found != pending_.end() && found->second.fetch)
            found->second.results[failed.partition].error = failed.error;
    Instant next = Instant::never();
    for (auto it = pending_.begin(); it != pending_.end();) {
        Pending& pending = it->second;
        if (pending.fetch && pending.fetch->needs_attempt(at.env.now, effects.woken) &&
            pending.fetch->try_complete(at, manager_, pending.results))
            pending.fetch.reset();
        if (pending.fetch) {
            next = std::min(next, pending.fetch->deadline());
        } else if (pending.delayed_until > at.env.now) {
            next = std::min(next, *pending.delayed_until);
        } else if (pending.pending_writes == 0) {
            respond(at, pending);
            it = pending_.erase(it);
            continue;
        }
        ++it;
    }
    return next;
}

void ShareRequests::respond(ServiceContext const& at, Pending& pending)
{
    auto const& [group, member] = pending.session;
    Duration lock_duration;
    if (pending.error != Error::none) {
        at.out.note(ShareRequestRefused{group, member, {}, pending.error});
    } else {
        lock_duration = group_settings(at, group).share_record_lock_duration;
        if (pending.session_epoch == final_session_epoch)
            for (TopicPartition const id : sessions_.close(pending.session))
                manager_.release_session(at, {group, id}, member);
    }
    if (!pending.is_fetch) {
        ShareAcknowledgeResponse response{pending.error, lock_duration};
        for (auto const& [id, result] : pending.results)
            response.partitions.push_back(
                {id, result.acknowledge_error,
                 leader_hint_for(at.image, id, result.acknowledge_error)});
        return at.out.reply(pending.request, std::move(response));
    }
    ShareFetchResponse response{pending.error, lock_duration};
    for (auto& [id, result] : pending.results) {
        result.partition = id;
        result.current_leader = leader_hint_for(at.image, id, result.error);
        if (!result.batches.empty() && pending.session_epoch != initial_session_epoch)
            sessions_.on_delivered(pending.session, id);
        response.partitions.push_back(std::move(result));
    }
    at.out.reply(pending.request, std::move(response));
}

void ShareRequests::on_client_disconnect(ServiceContext const& at)
{
    for (ShareSessions::Disconnected const& client : sessions_.take_disconnected(at.env)) {
        for (TopicPartition const id : client.partitions)
            manager_.release_session(at, {client.key.group, id}, client.key.member);
        if (client.was_last_of_group)
            manager_.unload_group(at, client.key.group);
    }
}

void ShareRequests::on_metadata(ServiceContext const& at, MetadataDelta const& delta)
{
    manager_.on_metadata(at, delta);
    if (delta.features && !has_share_groups(at.version, at.config, at.image)) {
        sessions_ = {};
        manager_.unload_all(at, Error::unsupported_version);
    }
}

}  // namespace odradek::kafka::share
