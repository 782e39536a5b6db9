#include "model/serving/wire/handlers/records/fetch_translation.h"

#include <algorithm>

#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/broker/broker.h"
#include "model/serving/wire/handlers/records/local_replica.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::int16_t fetch_from_followers = 11;

// The topics are copied only if they change, which is rare within a session.
class FetchTranslator {
public:
    FetchTranslator(Call const& call, kafka::FetchRequest header)
        : call_(call), fetch_(std::move(header))
    {
    }

    void resume(FetchSession const& session);
    void add(FetchRequest::FetchTopic const& topic);
    void forget(FetchRequest::ForgottenTopic const& topic);
    TranslatedFetch finish();

private:
    std::optional<TopicView> find_topic(FetchTopicKey const& key) const;
    std::optional<TopicView> find_readable_topic(TopicId id) const;
    bool add_if_known(TopicView topic, FetchPartition wanted);
    void remove_deleted_topics(FetchSession const& session);
    void add_created_partitions();

    Call const& call_;
    kafka::FetchRequest fetch_;
    sim::Ref<FetchTopics> topics_{sim::share<FetchTopics>()};
    std::map<TopicPartition, std::size_t> positions_;  // In fetch_.partitions.
};

std::optional<TopicView> FetchTranslator::find_topic(FetchTopicKey const& key) const
{
    auto const id = key.second.empty() ? call_.topic_id(key.first) : call_.topic_id(key.second);
    return id ? find_readable_topic(*id) : std::nullopt;
}

// A denied topic stays in the session like an unknown one, because an ACL may be added later.
std::optional<TopicView> FetchTranslator::find_readable_topic(TopicId id) const
{
    auto const topic = call_.image().topic(id);
    return topic && call_.authorize_topic(AclOperation::read, topic->name()) == Error::none
               ? topic
               : std::nullopt;
}

// A repeated partition replaces the earlier one and keeps its position.
bool FetchTranslator::add_if_known(TopicView topic, FetchPartition wanted)
{
    wanted.partition.topic = topic.id();
    if (call_.image().partition(wanted.partition) == nullptr)
        return false;
    if (!topics_->names.contains(topic.id()))
        sim::own(topics_).names.emplace(topic.id(), topic.name());
    auto const [position, is_new] = positions_.emplace(wanted.partition, fetch_.partitions.size());
    if (is_new)
        fetch_.partitions.push_back(wanted);
    else
        fetch_.partitions[position->second] = wanted;
    return true;
}

void FetchTranslator::resume(FetchSession const& session)
{
    topics_ = sim::Ref<FetchTopics>(static_cast<FetchTopics const*>(session.traits.get()));
    remove_deleted_topics(session);
    if (!topics_->unknown.empty())
        add_created_partitions();
}

void FetchTranslator::remove_deleted_topics(FetchSession const& session)
{
    auto const is_deleted = [&](auto const& named) { return !find_readable_topic(named.first); };
    if (std::none_of(topics_->names.begin(), topics_->names.end(), is_deleted))
        return;
    FetchTopics& topics = sim::own(topics_);
    for (SessionPartition const& part : session.parts) {
        TopicPartition const id = part.asked.partition;
        if (!part.in_use || find_readable_topic(id.topic))
            continue;
        fetch_.forgotten.push_back(id);
        FetchTopics::Unknown& unknown = topics.unknown[topics.key_of(id.topic)];
        unknown.name = topics.names[id.topic];
        unknown.partitions[id.partition] = part.asked;
    }
    std::erase_if(topics.names, is_deleted);
}

void FetchTranslator::add_created_partitions()
{
    for (auto& [key, unknown] : sim::own(topics_).unknown)
        if (auto const topic = find_topic(key)) {
            unknown.name = topic->name();
            std::erase_if(unknown.partitions,
                          [&](auto const& entry) { return add_if_known(*topic, entry.second); });
        }
}

void FetchTranslator::add(FetchRequest::FetchTopic const& topic)
{
    FetchTopicKey const key{topic.topic_id, topic.topic};
    auto const known = find_topic(key);
    FetchTopics::Unknown* unknown = nullptr;
    for (auto const& requested : topic.partitions) {
        FetchPartition const wanted{
            .partition = {{}, requested.partition},
            .current_leader_epoch = std::max(Epoch{requested.current_leader_epoch}, no_epoch),
            .fetch_offset = Offset{requested.fetch_offset},
            .last_fetched_epoch = std::max(Epoch{requested.last_fetched_epoch}, no_epoch),
            .max_bytes = requested.partition_max_bytes,
            .high_watermark = {}};
        if (known && add_if_known(*known, wanted))
            continue;
        if (unknown == nullptr)
            unknown = &sim::own(topics_).unknown[key];
        unknown->partitions[requested.partition] = wanted;
        if (known) {
            unknown->name = known->name();
            // With ZooKeeper, the partitions of a deleted topic can disappear one by one.
            fetch_.forgotten.push_back({known->id(), requested.partition});
        }
    }
}

void FetchTranslator::forget(FetchRequest::ForgottenTopic const& topic)
{
    FetchTopicKey const key{topic.topic_id, topic.topic};
    if (auto const known = find_topic(key))
        for (std::int32_t const index : topic.partitions)
            fetch_.forgotten.push_back({known->id(), index});
    if (!topics_->unknown.contains(key))
        return;
    auto& partitions = sim::own(topics_).unknown[key].partitions;
    for (std::int32_t const index : topic.partitions)
        partitions.erase(index);
}

TranslatedFetch FetchTranslator::finish()
{
    bool const uses_topic_ids = call_.version() >= fetch_with_topic_ids;
    bool const leader_only = call_.version() < fetch_from_followers;
    if (!topics_->unknown.empty() || topics_->uses_topic_ids != uses_topic_ids ||
        topics_->leader_only != leader_only) {
        FetchTopics& topics = sim::own(topics_);
        std::erase_if(topics.unknown,
                      [](auto const& entry) { return entry.second.partitions.empty(); });
        topics.has_unknown_partitions = !topics.unknown.empty();
        topics.uses_topic_ids = uses_topic_ids;
        topics.leader_only = leader_only;
    }
    fetch_.traits.value = topics_;
    fetch_.session_content.sum = SessionContent::unreported;
    return {std::move(fetch_), std::move(topics_)};
}

// The sessions of followers and simulated consumers do not exist for an external client.
FetchSession const* external_fetch_session(Call const& call, std::int32_t id)
{
    FetchSessions const& sessions = call.broker().replicas().sessions();
    FetchSessions::Index const index = sessions.index_of(id);
    return index != FetchSessions::none && sessions.at(index).traits ? &sessions.at(index)
                                                                     : nullptr;
}

}  // namespace

FetchTopicKey FetchTopics::key_of(TopicId topic) const
{
    if (uses_topic_ids)
        return {uuid_of(topic), {}};
    auto const named = names.find(topic);
    return {{}, named != names.end() ? named->second : std::string{}};
}

TranslatedFetch translate_fetch(Call const& call, FetchRequest const& request)
{
    FetchSession const* const session = external_fetch_session(call, request.session_id);
    kafka::FetchRequest header;
    header.max_wait = client_timeout(request.max_wait_ms);
    header.max_bytes = request.max_bytes;
    header.min_bytes = std::min(request.min_bytes, request.max_bytes);
    header.read_committed = request.isolation_level == read_committed_level;
    header.session = session != nullptr ? session->id : no_fetch_session;
    header.session_epoch = request.session_epoch;
    header.rack = request.rack_id;
    FetchTranslator translator(call, std::move(header));
    bool const incremental = session != nullptr && request.session_epoch > initial_session_epoch;
    if (incremental)
        translator.resume(*session);
    for (auto const& topic : request.topics)
        translator.add(topic);
    if (incremental)
        for (auto const& topic : request.forgotten_topics_data)
            translator.forget(topic);
    return translator.finish();
}

}  // namespace odradek::kafka::serving
