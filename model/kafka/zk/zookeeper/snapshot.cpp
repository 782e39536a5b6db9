#include "model/kafka/zk/zookeeper/snapshot.h"

#include <string_view>

#include "model/base/messages/zk/jute.h"

namespace odradek::zookeeper {

namespace {

constexpr std::int64_t open_acl_id = 1;  // The ID of the only ACL, world:anyone.

void write_node(JuteText& jute, std::string const& path, Znode const& node)
{
    jute.text(path);
    jute.contents(node.data);
    jute.number(path.empty() ? std::int64_t{-1} : open_acl_id);
    jute.number(node.stat.czxid);
    jute.number(node.stat.mzxid);
    jute.number(std::int64_t{0});  // ctime and mtime are not modelled.
    jute.number(std::int64_t{0});
    jute.number(node.stat.version);
    jute.number(node.stat.cversion);
    jute.number(std::int32_t{0});
    jute.number(node.stat.owner);
    jute.number(node.children_zxid);
    for (auto const& [name, child] : node.children)
        write_node(jute, path + "/" + name, *child);
}

constexpr std::uint64_t node_bytes = 4 + 4 + 8 + 60;
// The header, session count, ACLs, and trailer with its checksum.
constexpr std::uint64_t frame_bytes = 16 + 4 + (4 + 8 + 4 + 4 + 4 + 5 + 4 + 6) + 5 + 8 + 5;

}  // namespace

std::uint64_t Snapshot::size() const
{
    return frame_bytes + tree_.sessions().size() * 12 + (tree_.size() + 1) * node_bytes +
           tree_.bytes();
}

void Snapshot::write_to(std::string& bytes) const
{
    std::size_t const begin = bytes.size();
    JuteText jute(bytes);
    bytes += "ZKSN";
    jute.number(std::int32_t{2});
    jute.number(std::int64_t{-1});
    jute.number(static_cast<std::int32_t>(tree_.sessions().size()));
    for (auto const& [id, session] : tree_.sessions()) {
        jute.number(id);
        jute.number(static_cast<std::int32_t>(session.timeout.ms()));
    }
    jute.number(std::int32_t{1});
    jute.number(open_acl_id);
    jute.number(std::int32_t{1});
    jute.number(std::int32_t{31});
    jute.text("world");
    jute.text("anyone");
    write_node(jute, "", *tree_.find("/"));
    jute.text("/");
    jute.number(jute_checksum(std::string_view(bytes).substr(begin)));
    jute.text("/");
}

}  // namespace odradek::zookeeper
