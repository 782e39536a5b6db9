#include "model/kafka/log/meta_properties.h"

#include <fmt/format.h>

#include "sim/trace/digest.h"

namespace odradek::kafka {

std::string MetaPropertiesFile::text() const
{
    return fmt::format("node.id={}\ndirectory.id={}\nversion=1\ncluster.id={}\n", node.value,
                       to_string(id), cluster);
}

DirectoryId derive_uuid(std::uint64_t seed, std::string_view label, std::uint64_t number)
{
    sim::Digest digest;
    digest.add(label);
    digest.add(seed);
    digest.add(number);
    for (;;) {
        digest.add(std::uint64_t{1});
        DirectoryId const id{(digest.high() & 0xffffffffffff0fff) | 0x4000,
                             (digest.low() & 0x3fffffffffffffff) | 0x8000000000000000};
        if (to_string(id).front() != '-')
            return id;
    }
}

std::string cluster_id_text(std::uint64_t seed)
{
    return to_string(derive_uuid(seed, "cluster id", 0));
}

DirectoryId new_directory_id(std::string_view cluster, sim::NodeId node, std::uint32_t incarnation,
                             std::uint32_t place)
{
    return derive_uuid(node.value, cluster, std::uint64_t{incarnation} << 32 | place);
}

}  // namespace odradek::kafka
