#include "model/serving/wire/handlers/groups/consumer_protocol.h"

#include <set>
#include <utility>

#include "model/base/protocol/assignor_name.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/byte_reader.h"
#include "model/kafka/group/group_records.h"
#include "model/serving/wire/codec/codec.h"

namespace odradek::kafka::serving::groups {

namespace {

class ConsumerProtocolReader : public ByteReader {
public:
    using ByteReader::ByteReader;

    std::int32_t version() { return non_negative(i16()); }
    std::string_view user_data() { return nullable(i32()); }
    std::string_view rack() { return nullable(i16()); }

    std::vector<std::string> topics()
    {
        std::set<std::string_view> names;
        for (std::int32_t i = count(); i > 0 && good(); --i)
            names.insert(name());
        return {names.begin(), names.end()};
    }

    // Sorted, without duplicates and without partitions that the image does not have.
    std::vector<TopicPartition> partitions(MetadataImage const& image)
    {
        std::set<TopicPartition> known;
        for (std::int32_t i = count(); i > 0 && good(); --i) {
            auto const topic = image.topic(name());
            for (std::int32_t j = count(); j > 0 && good(); --j) {
                std::int32_t const index = i32();
                if (topic && image.partition({topic->id(), index}) != nullptr)
                    known.insert({topic->id(), index});
            }
        }
        if (!good())
            return {};
        return {known.begin(), known.end()};
    }

private:
    std::int32_t non_negative(std::int32_t value)
    {
        if (value < 0)
            fail("a version or length is negative");
        return value;
    }
    std::int32_t count()
    {
        std::int32_t const value = non_negative(i32());
        if (value > max_request_elements)
            fail("an array is too long");
        return value;
    }
    std::string_view nullable(std::int32_t size)
    {
        return size < 0 ? std::string_view{} : take(static_cast<std::uint64_t>(size), "a field");
    }
    std::string_view name() { return nullable(non_negative(i16())); }
};

// The sticky assignors keep a member's previous partitions or its generation in the user data.
void read_sticky_user_data(MetadataImage const& image, std::string_view protocol,
                           std::string_view user_data, ConsumerSubscription& subscription)
{
    ConsumerProtocolReader reader(user_data);
    auto const assignor = assignor_of(protocol);
    if (assignor == AssignorName::sticky) {
        subscription.owned = reader.partitions(image);
    } else if (assignor != AssignorName::cooperative_sticky || subscription.generation >= 0) {
        return;
    } else if (reader.left() > sizeof subscription.generation) {
        reader.partitions(image);  // Clients other than Java's use one format for both assignors.
    }
    if (std::int32_t const generation = reader.i32(); reader.good())
        subscription.generation = generation;
}

// Removes the partitions of unknown topics, and returns the names of the other topics.
TopicNames keep_named_partitions(MetadataImage const& image,
                                 std::vector<TopicPartition>& partitions)
{
    std::erase_if(partitions, [&image](TopicPartition id) { return !image.topic(id.topic); });
    TopicNames names;
    for (TopicPartition const id : partitions)
        if (names.empty() || names.back().first != id.topic)
            names.emplace_back(id.topic, image.topic(id.topic)->name());
    return names;
}

ProtocolBytes& keep_unparsed_bytes(OriginalBytes& field, std::string const& bytes)
{
    ProtocolBytes& original = sim::own(field.value);
    original.data = bytes;
    original.parsed = ProtocolBytes::Parsed::nothing;
    return original;
}

}  // namespace

ConsumerSubscription decode_subscription(MetadataImage const& image, std::string_view protocol_type,
                                         std::string_view protocol, std::string const& bytes)
{
    ConsumerSubscription subscription;
    ProtocolBytes& original = keep_unparsed_bytes(subscription.original, bytes);
    if (protocol_type != consumer_protocol_type)
        return subscription;
    ConsumerProtocolReader reader(bytes);
    std::int32_t const version = reader.version();
    std::vector<std::string> topics = reader.topics();
    std::string_view const user_data = reader.user_data();
    if (!reader.good())
        return subscription;
    subscription.topics = std::move(topics);
    if (version >= 1)
        subscription.owned = reader.partitions(image);
    if (version >= 2)
        subscription.generation = reader.i32();
    if (version >= 3)
        subscription.rack = reader.rack();
    original.parsed =
        reader.good() ? ProtocolBytes::Parsed::everything : ProtocolBytes::Parsed::version_0_fields;
    original.has_user_data = !user_data.empty();
    original.has_owned_partitions = !subscription.owned.empty();
    if (original.has_user_data)
        read_sticky_user_data(image, protocol, user_data, subscription);
    return subscription;
}

MemberAssignment decode_assignment(MetadataImage const& image, std::string_view protocol_type,
                                   std::string const& member_id, std::string const& bytes)
{
    MemberAssignment assignment{member_id, {}};
    ProtocolBytes& original = keep_unparsed_bytes(assignment.original, bytes);
    ConsumerProtocolReader reader(bytes);
    reader.version();
    std::vector<TopicPartition> partitions = reader.partitions(image);
    std::string_view const user_data = reader.user_data();
    if (protocol_type == consumer_protocol_type && reader.good()) {
        assignment.partitions = std::move(partitions);
        original.parsed = ProtocolBytes::Parsed::everything;
        original.has_user_data = !user_data.empty();
    }
    return assignment;
}

std::string encode_subscription(MetadataImage const& image, std::string_view protocol,
                                ConsumerSubscription subscription)
{
    TopicNames const names = keep_named_partitions(image, subscription.owned);
    std::optional<std::string> user_data;
    auto const assignor = assignor_of(protocol);
    if (assignor == AssignorName::sticky || assignor == AssignorName::cooperative_sticky) {
        user_data.emplace();
        if (assignor == AssignorName::sticky)
            put_consumer_partitions(*user_data, std::exchange(subscription.owned, {}), names);
        put_i32(*user_data, subscription.generation);
    }
    return subscription_bytes(subscription, names, user_data);
}

std::string encode_assignment(MetadataImage const& image, std::vector<TopicPartition> partitions,
                              OriginalBytes const& original)
{
    if (original.value)
        return original.value->data;
    if (partitions.empty())
        return {};
    TopicNames const names = keep_named_partitions(image, partitions);
    return assignment_bytes(partitions, names, consumer_protocol_version);
}

}  // namespace odradek::kafka::serving::groups
