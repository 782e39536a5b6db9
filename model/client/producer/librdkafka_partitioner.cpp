#include "model/client/producer/librdkafka_partitioner.h"

#include <algorithm>

#include "model/base/protocol/murmur2.h"

namespace odradek::kafka {

namespace {

std::uint32_t crc32_of_key(std::string const& key)
{
    std::uint32_t crc = ~0U;
    for (char const byte : key) {
        crc ^= static_cast<unsigned char>(byte);
        for (int bit = 0; bit < 8; ++bit)
            crc = (crc >> 1) ^ ((crc & 1U) * 0xedb88320U);
    }
    return ~crc;
}

// The absolute value of the signed hash, for compatibility with Sarama.
std::uint32_t fnv1a_of_key(std::string const& key)
{
    std::uint32_t hash = 0x811c9dc5U;
    for (char const byte : key)
        hash = (hash ^ static_cast<unsigned char>(byte)) * 0x01000193U;
    return std::min(hash, 0U - hash);
}

}  // namespace

std::int32_t LibrdkafkaPartitioner::partition(Env const& env, PartitionerSpec const& spec,
                                              std::optional<std::string> const& key,
                                              std::int32_t partitions,
                                              std::vector<std::int32_t> const& available,
                                              Instant at)
{
    using Name = PartitionerSpec::Name;
    auto const count = static_cast<std::uint32_t>(partitions);
    bool const has_key = key && !(key->empty() && spec.name == Name::consistent_random);
    auto const hashes = [&](Name always, Name with_key) {
        return spec.name == always || (spec.name == with_key && has_key);
    };
    if (hashes(Name::consistent, Name::consistent_random))
        return static_cast<std::int32_t>(crc32_of_key(key.value_or("")) % count);
    if (hashes(Name::murmur2, Name::murmur2_random))
        return (murmur2(key.value_or("")) & 0x7fffffff) % partitions;
    if (hashes(Name::fnv1a, Name::fnv1a_random))
        return static_cast<std::int32_t>(fnv1a_of_key(key.value_or("")) % count);

    auto const has_leader = [&](std::int32_t partition) {
        return std::find(available.begin(), available.end(), partition) != available.end();
    };
    if (!has_key && has_leader(sticky_) && at - sticky_since_ < spec.sticky_linger)
        return sticky_;
    static constexpr sim::Site site("producer.librdkafka-partition");
    auto drawn = static_cast<std::int32_t>(env.below(site, count));
    if (!has_leader(drawn))  // The second draw is final, even if it has no leader either.
        drawn = static_cast<std::int32_t>(env.below(site, count));
    if (!has_key) {
        sticky_ = drawn;
        sticky_since_ = at;
    }
    return drawn;
}

}  // namespace odradek::kafka
