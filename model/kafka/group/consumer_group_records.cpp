#include "model/kafka/group/consumer_group_records.h"

#include <utility>

#include "model/base/protocol/topic_uuid.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/base/record_bytes/flexible_fields.h"

namespace odradek::kafka {

namespace {

enum class Key : std::int16_t {
    group_epoch = 3,
    topics = 4,
    member = 5,
    assignment_epoch = 6,
    target = 7,
    progress = 8,
    regex = 16,
};

struct GroupEpoch {
    std::int32_t epoch{0};
};
struct GroupTopics {
    std::map<std::string, SubscribedTopic> topics;
};
struct Subscription {
    MemberSubscription wants;
    TopicNames names;
};
struct AssignmentEpoch {
    std::int32_t epoch{0};
    Instant at;
};
struct Target {
    Partitions partitions;
};

std::int32_t ms(Duration duration) { return static_cast<std::int32_t>(duration.ns / 1'000'000); }

// -- Values in bytes, without their version.
class Writer : public FieldWriter {
public:
    explicit Writer(std::string& bytes) : FieldWriter(bytes), bytes_(bytes) {}

    void nullable(std::string const& text) { text.empty() ? null() : string(text); }
    void end() { put_no_tagged_fields(bytes_); }
    // Since KIP-1251 with the epochs in which they were given.
    void partitions(Partitions const& list,
                    std::map<TopicPartition, std::int32_t> const& given_in = {})
    {
        std::vector<std::pair<TopicId, std::vector<std::int32_t>>> topics;
        for (TopicPartition const partition : list) {
            if (topics.empty() || topics.back().first != partition.topic)
                topics.emplace_back(partition.topic, std::vector<std::int32_t>{});
            topics.back().second.push_back(partition.partition);
        }
        array(topics, [&](auto const& topic) {
            uuid(uuid_of(topic.first));
            array(topic.second, [this](std::int32_t number) { int32(number); });
            TaggedFields tagged;
            if (!given_in.empty())
                tagged.add(0, [&](FieldWriter& writer) {
                    writer.array(topic.second, [&](std::int32_t number) {
                        writer.int32(given_in.at({topic.first, number}));
                    });
                });
            tagged.write_to(bytes_);
        });
    }
    void strings(std::vector<std::string> const& texts)
    {
        array(texts, [this](std::string const& text) { string(text); });
    }

    void put(GroupEpoch const& is) { int32(is.epoch); }
    void put(AssignmentEpoch const& is) { int32(is.epoch); }
    void put(Target const& is) { partitions(is.partitions); }
    void put(GroupTopics const& is)
    {
        array(is.topics, [this](auto const& topic) {
            uuid(uuid_of(topic.second.id));
            string(topic.first);
            int32(topic.second.partitions);
            array(std::vector<int>{}, [](int) {});  // PartitionMetadata: racks, before 4.0.
            end();
        });
    }
    void put(MemberProgress const& is)
    {
        int32(is.epoch);
        int32(is.previous_epoch);
        int8(static_cast<std::int8_t>(is.state));
        partitions(is.assigned, is.given_in);
        partitions(is.revoking, is.given_in);
    }
    void put(ResolvedRegex const& is)
    {
        strings(is.topics);
        int64(is.version);
        int64(is.at.ns / 1'000'000);
    }
    // The only one with a tagged field.
    void put(Subscription const& is)
    {
        nullable(is.wants.instance);
        nullable(is.wants.rack);
        string(is.wants.client_id);
        string(is.wants.host);
        strings(is.wants.topics);
        string(is.wants.topic_regex);  // Clients say that there is none with an empty one.
        int32(ms(is.wants.rebalance_timeout));
        nullable(is.wants.assignor);
    }

private:
    std::string& bytes_;
};

void put_tagged(std::string& bytes, Subscription const& is)
{
    // Without this field a member would count as a classic one that says nothing: null says that it
    // is none.
    TaggedFields tagged;
    if (!is.wants.classic)
        tagged.add(0, [](FieldWriter& writer) { writer.null(); });
    else
        tagged.add(0, [&is](FieldWriter& writer) {
            writer.int8(1);
            writer.int32(ms(is.wants.classic->session_timeout));
            writer.array(is.wants.classic->protocols, [&](GroupProtocol const& protocol) {
                writer.string(protocol.name);
                writer.string(subscription_bytes(protocol.metadata, is.names));
                writer.null();  // No tagged fields.
            });
            writer.null();
        });
    tagged.write_to(bytes);
}
void put_tagged(std::string& bytes, AssignmentEpoch const& is)
{
    TaggedFields tagged;
    if (is.at != Instant{})
        tagged.add(0, [&is](FieldWriter& writer) { writer.int64(is.at.ms()); });
    tagged.write_to(bytes);
}
void put_tagged(std::string& bytes, auto const&) { put_no_tagged_fields(bytes); }

template <class Is>
class ValueOf final : public CoordinatorValue {
public:
    explicit ValueOf(Is value) : is(std::move(value)) {}
    Is is;

    std::string bytes() const override
    {
        std::string bytes;
        put_i16(bytes, 0);
        Writer(bytes).put(is);
        put_tagged(bytes, is);
        return bytes;
    }
};

template <class Is>
Is const* value_of(CoordinatorRecord const& record)
{
    auto const* const value = dynamic_cast<ValueOf<Is> const*>(record.value.get());
    return value == nullptr ? nullptr : &value->is;
}

std::string key_of(Key kind, std::string const& group, std::string const* of = nullptr)
{
    std::string key;
    put_i16(key, static_cast<std::int16_t>(kind));
    put_i16(key, static_cast<std::int16_t>(group.size()));
    key += group;
    if (of != nullptr) {
        put_i16(key, static_cast<std::int16_t>(of->size()));
        key += *of;
    }
    return key;
}

template <class Is>
CoordinatorRecord record_of(Key kind, std::string const& group, std::string const* of, Is is)
{
    return {group, key_of(kind, group, of), sim::share<ValueOf<Is>>(std::move(is))};
}

CoordinatorRecord tombstone(Key kind, std::string const& group, std::string const* of = nullptr)
{
    return {group, key_of(kind, group, of), {}};
}

}  // namespace

CoordinatorRecord group_epoch_record(std::string const& group, std::int32_t epoch)
{
    return record_of(Key::group_epoch, group, nullptr, GroupEpoch{epoch});
}
CoordinatorRecord group_topics_record(std::string const& group,
                                      std::map<std::string, SubscribedTopic> topics)
{
    return record_of(Key::topics, group, nullptr, GroupTopics{std::move(topics)});
}
CoordinatorRecord member_record(std::string const& group, std::string const& member,
                                MemberSubscription wants, TopicNames names)
{
    return record_of(Key::member, group, &member, Subscription{std::move(wants), std::move(names)});
}
CoordinatorRecord assignment_epoch_record(std::string const& group, std::int32_t epoch, Instant at)
{
    return record_of(Key::assignment_epoch, group, nullptr, AssignmentEpoch{epoch, at});
}
CoordinatorRecord target_record(std::string const& group, std::string const& member,
                                Partitions partitions)
{
    return record_of(Key::target, group, &member, Target{std::move(partitions)});
}
CoordinatorRecord progress_record(std::string const& group, std::string const& member,
                                  MemberProgress has)
{
    return record_of(Key::progress, group, &member, std::move(has));
}
CoordinatorRecord regex_record(std::string const& group, std::string const& regex,
                               ResolvedRegex means)
{
    return record_of(Key::regex, group, &regex, std::move(means));
}
CoordinatorRecord regex_tombstone(std::string const& group, std::string const& regex)
{
    return tombstone(Key::regex, group, &regex);
}

void forget_member(std::string const& group, std::string const& member,
                   std::vector<CoordinatorRecord>& records)
{
    for (Key const kind : {Key::progress, Key::target, Key::member})
        records.push_back(tombstone(kind, group, &member));
}

std::optional<std::string> member_of(CoordinatorRecord const& record)
{
    ByteReader key(record.key);
    if (Key{key.i16()} != Key::member)
        return std::nullopt;
    key.take(static_cast<std::uint64_t>(key.i16()), "the group");
    return std::string(key.take(static_cast<std::uint64_t>(key.i16()), "the member"));
}

std::optional<std::int32_t> group_epoch_of(CoordinatorRecord const& record)
{
    auto const* const is = value_of<GroupEpoch>(record);
    return is == nullptr ? std::nullopt : std::optional(is->epoch);
}

bool ends_consumer_group(CoordinatorRecord const& record)
{
    return !record.value && Key{ByteReader(record.key).i16()} == Key::group_epoch;
}

// ConsumerGroup.createGroupTombstoneRecords
void ConsumerGroup::forget(std::vector<CoordinatorRecord>& records) const
{
    auto const forget_all = [&](Key kind) {
        for (auto const& [member, is] : members_)
            records.push_back(tombstone(kind, id(), &member));
    };
    forget_all(Key::progress);
    forget_all(Key::target);
    records.push_back(tombstone(Key::assignment_epoch, id()));
    forget_all(Key::member);
    for (auto const& [regex, means] : regexes_)
        records.push_back(regex_tombstone(id(), regex));
    records.push_back(tombstone(Key::topics, id()));
    records.push_back(tombstone(Key::group_epoch, id()));
}

// ConsumerGroup.createConsumerGroupRecords
void write_group(ConsumerGroup const& group, std::vector<CoordinatorRecord>& records)
{
    for (auto const& [id, member] : group.members())
        records.push_back(member_record(group.id(), id, member.wants));
    records.push_back(group_topics_record(group.id(), group.topics()));
    records.push_back(group_epoch_record(group.id(), group.epoch()));
    for (auto const& [id, member] : group.members())
        records.push_back(target_record(group.id(), id, group.target(id)));
    records.push_back(assignment_epoch_record(group.id(), group.epoch(), group.assigned_at()));
    for (auto const& [id, member] : group.members())
        records.push_back(progress_record(group.id(), id, member.has));
}

bool is_of_consumer_group(CoordinatorRecord const& record)
{
    ByteReader key(record.key);
    return key.i16() >= static_cast<std::int16_t>(Key::group_epoch);
}

void replay(std::map<std::string, ConsumerGroup>& groups, CoordinatorRecord const& record)
{
    ByteReader key(record.key);
    Key const kind{key.i16()};
    key.take(static_cast<std::uint64_t>(key.i16()), "the group");
    std::string const of =
        key.left() == 0 ? std::string{}
                        : std::string(key.take(static_cast<std::uint64_t>(key.i16()), "its part"));
    if (!record.value && groups.count(record.name) == 0)
        return;  // What it forgot was compacted away.
    ConsumerGroup& group = groups.try_emplace(record.name, record.name).first->second;
    switch (kind) {
    case Key::group_epoch:
        if (auto const* is = value_of<GroupEpoch>(record))
            group.set_epoch(is->epoch);
        else
            groups.erase(record.name);
        return;
    case Key::topics: {
        auto const* const is = value_of<GroupTopics>(record);
        return group.set_topics(is == nullptr ? std::map<std::string, SubscribedTopic>{}
                                              : is->topics);
    }
    case Key::member:
        if (auto const* is = value_of<Subscription>(record))
            return group.set_subscription(of, is->wants);
        return group.forget_member(of);
    case Key::assignment_epoch: {
        auto const* const is = value_of<AssignmentEpoch>(record);
        return is == nullptr ? group.set_assignment_epoch(-1)
                             : group.set_assignment_epoch(is->epoch, is->at);
    }
    case Key::target:
        if (auto const* is = value_of<Target>(record))
            return group.set_target(of, is->partitions);
        return group.forget_target(of);
    case Key::progress:
        if (auto const* is = value_of<MemberProgress>(record))
            return group.set_progress(of, *is);
        return group.forget_progress(of);
    case Key::regex:
        if (auto const* is = value_of<ResolvedRegex>(record))
            return group.set_regex(of, *is);
        return group.forget_regex(of);
    }
}

}  // namespace odradek::kafka
