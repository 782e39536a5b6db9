// OffsetFetch. Requests before version 8 (KIP-709) are handled as a list of one group.
// Source: KafkaApis, OffsetMetadataManager.
#include "model/base/messages/groups/offset_fetch.h"

#include <map>

#include "model/kafka/metadata/image.h"
#include "model/serving/wire/handlers/groups/group_call.h"

namespace odradek::kafka::serving {

namespace {

// One group of the request. Its topics are resolved once, because the image may change while the
// coordinator's response is pending.
class GroupOffsetFetch {
public:
    using Requested = OffsetFetchRequest::OffsetFetchRequestGroup;
    using Fetched = OffsetFetchResponse::OffsetFetchResponseGroup;

    GroupOffsetFetch(Call const& call, Requested group)
        : group_(std::move(group)),
          denial_(call.authorize(AclOperation::describe, AclResource::group, group_.group_id))
    {
        if (!group_.topics)
            return;
        bool const by_id = call.version() >= 10;
        for (auto const& topic : *group_.topics) {
            auto const name = by_id ? call.topic_name(topic.topic_id) : topic.name;
            errors_.push_back(denial_ != Error::none ? denial_
                              : name ? call.authorize_topic(AclOperation::describe, *name)
                                     : Error::unknown_topic_id);
            ids_.push_back(name && errors_.back() == Error::none ? call.topic_id(*name)
                                                                 : std::nullopt);
        }
    }

    Error denial() const { return denial_; }

    kafka::OffsetFetchRequest model_request(MetadataImage const& image) const
    {
        kafka::OffsetFetchRequest fetch;
        fetch.group = group_.group_id;
        fetch.all = !group_.topics;
        // Unlike null, an empty member ID is validated, so it must differ from the default.
        std::string const member = group_.member_id.value_or("");
        if (group_.member_id || group_.member_epoch >= 0)
            fetch.member.value = {member, member.empty() ? 0 : group_.member_epoch};
        for (std::size_t i = 0; i < ids_.size(); ++i)
            for (std::int32_t const index : (*group_.topics)[i].partition_indexes)
                if (ids_[i] && image.partition({*ids_[i], index}) != nullptr)
                    fetch.partitions.push_back({*ids_[i], index});
        return fetch;
    }

    Fetched response(Call const& call, kafka::OffsetFetchResponse const& result) const
    {
        Fetched fetched{.group_id = group_.group_id, .error_code = result.error};
        // Kafka throws an exception when it looks up a null member ID.
        if (result.error == Error::unknown_member_id && !group_.member_id)
            fetched.error_code = Error::unknown_server_error;
        // Before version 2, only partitions have an error code.
        if (result.error == Error::none || call.version() < 2)
            fetched.topics = group_.topics ? requested_topics(result) : all_topics(call, result);
        return fetched;
    }

private:
    using Topics = std::vector<OffsetFetchResponse::OffsetFetchResponseTopics>;

    static OffsetFetchResponse::OffsetFetchResponsePartitions on_wire(FetchedOffset const& fetched)
    {
        return {fetched.partition.partition, fetched.offset.value, fetched.leader_epoch.value,
                fetched.metadata, fetched.error};
    }

    static Topics all_topics(Call const& call, kafka::OffsetFetchResponse const& result)
    {
        Topics topics;
        for (FetchedOffset const& fetched : result.partitions)
            if (auto const topic = call.image().topic(fetched.partition.topic);
                topic && call.permits(AclOperation::describe, AclResource::topic, topic->name())) {
                if (topics.empty() || topics.back().name != topic->name())
                    topics.push_back({topic->name(), uuid_of(topic->id())});
                topics.back().partitions.push_back(on_wire(fetched));
            }
        return topics;
    }

    Topics requested_topics(kafka::OffsetFetchResponse const& result) const
    {
        std::map<TopicPartition, FetchedOffset const*> offsets;
        for (FetchedOffset const& fetched : result.partitions)
            offsets[fetched.partition] = &fetched;
        Topics topics;
        Topics failed;
        for (std::size_t i = 0; i < ids_.size(); ++i) {
            auto const& requested = (*group_.topics)[i];
            bool const has_failed = errors_[i] != Error::none;
            Topics& list = has_failed ? failed : topics;
            list.push_back({requested.name, requested.topic_id});
            for (std::int32_t const index : requested.partition_indexes)
                if (ids_[i] && offsets.contains({*ids_[i], index}))
                    list.back().partitions.push_back(on_wire(*offsets.at({*ids_[i], index})));
                else
                    list.back().partitions.push_back(
                        {index, -1, -1, "", has_failed ? errors_[i] : result.error});
        }
        topics.insert(topics.end(), failed.begin(), failed.end());
        return topics;
    }

    Requested group_;
    Error denial_;
    std::vector<Error> errors_;  // These two have an element for each requested topic.
    std::vector<std::optional<TopicId>> ids_;
};

std::vector<GroupOffsetFetch::Requested> offset_fetch_groups(Call const& call,
                                                             OffsetFetchRequest const& request)
{
    if (call.version() >= 8)
        return request.groups;
    GroupOffsetFetch::Requested group{.group_id = request.group_id, .topics = std::nullopt};
    if (request.topics) {
        group.topics.emplace();
        for (auto const& topic : *request.topics)
            group.topics->push_back({topic.name, {}, topic.partition_indexes});
    }
    return {group};
}

void respond_with_group_offsets(Call& call, std::vector<GroupOffsetFetch> const& fetches,
                                std::vector<kafka::OffsetFetchResponse> const& results)
{
    OffsetFetchResponse response;
    auto next = results.begin();
    for (GroupOffsetFetch const& fetch : fetches)
        response.groups.push_back(fetch.response(
            call, fetch.denial() == Error::none ? *next++
                                                : kafka::OffsetFetchResponse{fetch.denial(), {}}));
    if (call.version() < 8) {
        response.error_code = response.groups.front().error_code;
        for (auto const& topic : response.groups.front().topics) {
            response.topics.push_back({topic.name});
            for (auto const& [index, offset, epoch, metadata, error] : topic.partitions)
                response.topics.back().partitions.push_back(
                    {index, offset, epoch, metadata, error});
        }
    }
    call.respond(std::move(response));
}

}  // namespace

void handle(Call& call, OffsetFetchRequest const& request)
{
    if (groups::needs_zookeeper_offsets(call))
        return;
    std::vector<GroupOffsetFetch> fetches;
    std::vector<kafka::OffsetFetchRequest> lookups;
    std::vector<std::string> group_ids;
    constexpr std::size_t harmless_entries = 10'000;  // Each can return 4 KiB of metadata.
    std::size_t entries = 0;
    for (GroupOffsetFetch::Requested& group : offset_fetch_groups(call, request)) {
        group_ids.push_back(group.group_id);
        if (fetches.emplace_back(call, std::move(group)).denial() != Error::none)
            continue;
        lookups.push_back(fetches.back().model_request(call.image()));
        lookups.back().require_stable = request.require_stable;
        entries += lookups.back().partitions.size();
        if (entries > harmless_entries &&
            groups::repeats_too_often(call, lookups.back().partitions))
            return;
    }
    if (groups::repeats_too_often(call, std::move(group_ids)))
        return;
    if (call.version() == 0)
        return respond_with_group_offsets(
            call, fetches, {kafka::OffsetFetchResponse{Error::unsupported_version, {}}});
    call.ask_each(std::move(lookups),
                  [pending = std::move(fetches)](Call& resumed, auto const& results) {
                      respond_with_group_offsets(resumed, pending, results);
                  });
}

}  // namespace odradek::kafka::serving
