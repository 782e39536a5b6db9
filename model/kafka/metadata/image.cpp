#include "model/kafka/metadata/image.h"

#include "model/base/protocol/client_quota_entity.h"
#include "model/kafka/metadata/image_state.h"
#include "sim/ensure.h"

namespace odradek::kafka {

using sim::Ref;

// -- Topics -----------------------------------------------------------------------------------

TopicId TopicView::id() const { return topic_->id; }
std::string const& TopicView::name() const { return topic_->name; }
std::int32_t TopicView::partition_count() const { return topic_->count; }

PartitionRegistration const& TopicView::partition(std::int32_t index) const
{
    return topic_->at(index);
}

// -- The image --------------------------------------------------------------------------------

MetadataImage::MetadataImage() = default;
MetadataImage::MetadataImage(MetadataImage const& other) = default;
MetadataImage::MetadataImage(MetadataImage&& other) noexcept = default;
MetadataImage::~MetadataImage() = default;

MetadataImage& MetadataImage::operator=(MetadataImage other) noexcept
{
    std::swap(state_, other.state_);
    return *this;
}

void MetadataImage::apply(RecordBatch const& batch, MetadataDelta* delta)
{
    ENSURE(batch.base_offset == end_offset(), "the metadata log is applied without gaps");
    MetadataRecords const& contents = metadata_contents_of(batch);
    if (delta != nullptr)
        delta->add(batch);
    if (delta != nullptr && state_)
        for (std::uint32_t const place : contents.others)
            if (auto const* cleared = std::get_if<ClearElrRecord>(&contents.records[place]))
                for (TopicPartition const partition : state_->with_elr(*cleared))
                    delta->add(partition);
    sim::Digest history = state_ ? state_->history : sim::Digest{};
    history.add(static_cast<std::uint64_t>(batch.base_offset.value));
    history.add(static_cast<std::uint64_t>(batch.leader_epoch.value));
    history.add(contents.digest.low());
    history.add(contents.digest.high());
    if (contents.applied) {
        auto const* known = static_cast<MetadataState const*>(contents.applied.get());
        if (known->history == history) {
            state_ = Ref<MetadataState>(known);
            return;
        }
    }
    // What nobody else can see goes on from batch to batch; what others see stays as it is.
    if (!state_ || !state_.sole())
        state_ = Ref<MetadataState>(state_ ? new MetadataState(*state_) : new MetadataState);
    auto* next = const_cast<MetadataState*>(state_.get());
    next->fold(batch);
    next->history = history;
}

void MetadataImage::remember_in(RecordBatch const& batch) const
{
    ENSURE(batch.end_offset() == end_offset(), "an image is cached in the batch that produced it");
    metadata_contents_of(batch).applied = state_;
}

void MetadataImage::forget_in(RecordBatch const& batch)
{
    metadata_contents_of(batch).applied = {};
}

Offset MetadataImage::end_offset() const { return state_ ? state_->end : Offset{0}; }
Epoch MetadataImage::last_epoch() const { return state_ ? state_->last_epoch : no_epoch; }

BrokerList MetadataImage::brokers() const
{
    return state_ && state_->brokers ? BrokerList(state_->brokers->list) : BrokerList();
}

BrokerRegistration const* MetadataImage::broker(BrokerId id) const
{
    if (!state_ || !state_->brokers)
        return nullptr;
    auto const at = state_->brokers->place_of(id);
    return at != state_->brokers->list.end() && (*at)->registration.id == id ? &(*at)->registration
                                                                             : nullptr;
}

bool MetadataImage::is_active(BrokerId id) const
{
    BrokerRegistration const* registration = broker(id);
    return registration != nullptr && registration->active();
}

std::vector<TopicView> MetadataImage::topics() const
{
    std::vector<TopicView> views;
    if (state_)
        state_->topics.for_each([&](TopicState const& topic) { views.emplace_back(&topic); });
    return views;
}

static std::optional<TopicView> view_of_topic(TopicState const* topic)
{
    return topic != nullptr ? std::optional{TopicView(topic)} : std::nullopt;
}

std::optional<TopicView> MetadataImage::topic(TopicId id) const
{
    return view_of_topic(state_ ? state_->topics.find(id) : nullptr);
}

std::optional<TopicView> MetadataImage::topic(std::string_view name) const
{
    return view_of_topic(state_ ? state_->topics.find(name) : nullptr);
}

std::optional<TopicView> MetadataImage::colliding_topic(std::string_view name) const
{
    return view_of_topic(state_ ? state_->topics.find_colliding(name) : nullptr);
}

std::int64_t MetadataImage::partition_count() const
{
    return state_ ? state_->topics.partition_count() : 0;
}

ZkMigrationState MetadataImage::zk_migration() const
{
    return state_ ? state_->zk_migration : ZkMigrationState::none;
}
bool MetadataImage::in_transaction() const { return state_ && state_->before_transaction; }
TopicId MetadataImage::next_topic_id() const { return state_ ? state_->next_topic : TopicId{1}; }

PartitionRegistration const* MetadataImage::partition(TopicPartition partition) const
{
    std::optional<TopicView> const owner = topic(partition.topic);
    if (!owner || partition.partition < 0 || partition.partition >= owner->partition_count())
        return nullptr;
    PartitionRegistration const& found = owner->partition(partition.partition);
    return found.replicas.empty() ? nullptr : &found;  // A gap: image_update.cpp.
}

std::string MetadataImage::name_of(TopicPartition partition) const
{
    std::optional<TopicView> const owner = topic(partition.topic);
    return owner ? fmt::format("{}-{}", owner->name(), partition.partition)
                 : fmt::format("topic {}-{}", partition.topic.value, partition.partition);
}

namespace {

PartitionSet const no_partitions;

MetadataState::BrokerPartitions const* partitions_of(MetadataState const* state, BrokerId broker)
{
    if (state == nullptr || !state->index)
        return nullptr;
    auto const at = state->index->place_of(broker);
    return at != state->index->brokers.end() && (*at)->broker == broker ? at->get() : nullptr;
}

}  // namespace

PartitionSet const& MetadataImage::replicas_of(BrokerId broker) const
{
    MetadataState::BrokerPartitions const* const found = partitions_of(state_.get(), broker);
    return found != nullptr ? found->replicas : no_partitions;
}

std::int32_t MetadataImage::leaderships(BrokerId broker) const
{
    MetadataState::BrokerPartitions const* const found = partitions_of(state_.get(), broker);
    return found != nullptr ? found->leads : 0;
}

PartitionSet const& MetadataImage::leaderless() const
{
    return state_ && state_->index ? state_->index->leaderless : no_partitions;
}

PartitionSet const& MetadataImage::imbalanced() const
{
    return state_ && state_->index ? state_->index->imbalanced : no_partitions;
}

PartitionSet const& MetadataImage::reassigning() const
{
    return state_ && state_->index ? state_->index->reassigning : no_partitions;
}

std::map<std::string, std::int16_t, std::less<>> const& MetadataImage::features() const
{
    static std::map<std::string, std::int16_t, std::less<>> const none;
    return state_ && state_->features ? state_->features->levels : none;
}

std::int16_t MetadataImage::feature(std::string_view name) const
{
    auto const at = features().find(name);
    return at != features().end() ? at->second : std::int16_t{0};
}

MetadataVersion MetadataImage::metadata_version() const
{
    return {feature(metadata_version_feature)};
}

ConfigMap const& MetadataImage::configs(std::string const& resource) const
{
    static ConfigMap const none;
    ConfigMap const* const found = state_ ? state_->configs.find(resource) : nullptr;
    return found != nullptr ? *found : none;
}

ConfigMap const& MetadataImage::topic_configs(std::string_view topic) const
{
    return configs(topic_resource(topic));
}

std::vector<std::string> MetadataImage::configured_resources(std::string_view prefix) const
{
    std::vector<std::string> resources;
    if (state_)
        state_->configs.for_each_with_prefix(prefix, [&](std::string const& resource, auto const&) {
            resources.push_back(resource);
        });
    return resources;
}

std::vector<std::string> MetadataImage::configured_groups() const
{
    static constexpr std::string_view prefix = "group ";
    std::vector<std::string> groups = configured_resources(prefix);
    for (std::string& group : groups)
        group.erase(0, prefix.size());
    return groups;
}

std::vector<std::string> MetadataImage::configured_quotas() const
{
    std::vector<std::string> entities;
    if (state_)
        state_->configs.for_each_with_prefix("", [&](std::string const& resource, auto const&) {
            if (is_quota_resource(resource))
                entities.push_back(resource);
        });
    return entities;
}

ProducerId MetadataImage::next_producer_id() const
{
    return state_ ? state_->next_producer : ProducerId{0};
}

bool MetadataImage::same_as(MetadataImage const& other) const
{
    if (!state_ || !other.state_)
        return !state_ && !other.state_;
    return state_->history == other.state_->history;
}

}  // namespace odradek::kafka
