// `network` and `storage` of a scenario file, and the link and disk settings that other fields
// reuse.
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/selector.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- A link

constexpr std::array link_fields{
    field<&LinkSettings::latency>("latency",
                                  "One-way latency of the link. Unless overridden, it is lognormal "
                                  "with a median of 250us and a p99 of 1ms."),
    field<&LinkSettings::bandwidth>(
        "bandwidth", "Bandwidth of the link in each direction. Unless overridden, it is 10Gbit/s."),
    field<&LinkSettings::loss>(
        "loss", "Probability that a packet is lost. As in TCP, the packet is retransmitted, so the "
                "message is delayed but not dropped. Unless overridden, no packets are lost."),
    field<&LinkSettings::reset>(
        "reset",
        "Probability, per message, that the connection is reset. Unless overridden, it is 0."),
};

bool check_link(Decoder&, Fields& fields, LinkSettings&)
{
    fields.refuse("duplicate", "links cannot duplicate messages",
                  "remove this field, because TCP delivers each byte once and in order");
    return true;
}

// -- network

// Links are configured once, so their selectors must not depend on the cluster's state.
bool is_static_selector(SelectorTerm const& term)
{
    switch (term.kind) {
    case SelectorKind::broker:
    case SelectorKind::controller:
    case SelectorKind::rack:
    case SelectorKind::client:
    case SelectorKind::all:
    case SelectorKind::brokers:
    case SelectorKind::controllers:
    case SelectorKind::clients:
    case SelectorKind::programs:
    case SelectorKind::service:
    case SelectorKind::services:
    case SelectorKind::zookeeper:
    case SelectorKind::zookeepers:
        return !term.count && !term.active;
    default:
        return false;
    }
}

bool read_sides(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& rule = *static_cast<LinkRule*>(into);
    if (!decoder.is_array(node, "between"))
        return false;
    if (node.items.size() != 2) {
        decoder.error(node, fmt::format("\"between\" must contain exactly two selectors, not {}",
                                        node.items.size()));
        return false;
    }
    for (std::size_t side = 0; side < 2; ++side) {
        Selector& chosen = side == 0 ? rule.from : rule.to;
        chosen = decoder.selector(node.items[side]).value_or(Selector{});
        for (SelectorTerm const& term : chosen.terms)
            if (!is_static_selector(term))
                decoder.error(
                    node.items[side],
                    fmt::format("the selector \"{}\" can match different processes during a run",
                                to_string(term)),
                    "network.links is static, so name specific brokers, controllers, clients or "
                    "racks");
    }
    return true;
}

Node write_sides(FieldRow const& field, void const* from)
{
    auto const& rule = *static_cast<LinkRule const*>(from);
    return array_node(
        {types::selector.write(field, &rule.from), types::selector.write(field, &rule.to)});
}

constexpr FieldType sides{read_sides, write_sides,
                          R"({"type": "array", "minItems": 2, "maxItems": 2,
    "items": {"$ref": "#/definitions/selector"}})"};

constexpr std::array rule_fields{
    several("between", "Two selectors for the ends of the links, such as [\"rack:a\", \"rack:b\"].",
            sides)
        .needed("specify two selectors, such as [\"rack:a\", \"rack:b\"]"),
    field<&LinkRule::symmetric>("symmetric",
                                "Whether the settings apply in both directions. If false, they "
                                "apply only from the first side to the second."),
    field<&LinkRule::is>("is", "Link settings that override `network.default`.")
        .as(link_shape)
        .needed("for example, { \"latency\": \"2ms\" }"),
};

bool check_rule(Decoder& decoder, Fields& fields, LinkRule& rule)
{
    rule.source = decoder.source_of(fields.node());
    return true;
}

constexpr Shape rule_shape = shape<LinkRule, check_rule>("a link", rule_fields);

constexpr std::array load_balancer_fields{
    field<&LoadBalancerSpec::idle_timeout>(
        "idleTimeout", "Time without traffic after which it silently forgets a connection.")
        .needed("for example, \"4m\""),
    field<&LoadBalancerSpec::reset>("reset",
                                    "If true, a request on a forgotten connection gets a TCP "
                                    "reset. Otherwise it gets no response at all."),
};

bool check_load_balancer(Decoder& decoder, Fields& fields, LoadBalancerSpec& balancer)
{
    if (Node const* const timeout = fields.get("idleTimeout");
        timeout != nullptr && fields.is_sound() &&
        balancer.idle_timeout < sim::Duration{1'000'000'000})
        decoder.error(*timeout, "the idle timeout must be at least 1s");
    return true;
}

constexpr Shape load_balancer_shape =
    shape<LoadBalancerSpec, check_load_balancer>("a load balancer", load_balancer_fields);

constexpr std::array network_fields{
    field<&Network::by_default>("default", "Default settings for all network links.")
        .as(link_shape),
    field<&Network::links>("links", "Overrides for specific links. If several entries match a "
                                    "link, the last one takes precedence.")
        .as(rule_shape),
    field<&Network::load_balancer>("loadBalancer",
                                   "Load balancer or NAT between the clients and the brokers.")
        .as(load_balancer_shape),
};

// -- A disk

constexpr std::array disk_fields{
    field<&DiskSettings::read>("read", "Latency of a disk read. Default: 100us."),
    field<&DiskSettings::write>("write", "Latency of a write to the page cache. Default: 20us."),
    field<&DiskSettings::fsync>(
        "fsync", "Latency of an fsync. Default: lognormal with a median of 1ms and a p99 of 8ms."),
    field<&DiskSettings::bandwidth>(
        "bandwidth", "Combined read and write throughput of the disk. Default: 400MB/s."),
    field<&DiskSettings::capacity_bytes>(
        "capacity", "Capacity of the disk, such as \"10GiB\". Default: unlimited.")
        .as(types::size),
    field<&DiskSettings::power_loss>(
        "powerLoss", "Effect of a power loss on writes that have not reached the disk. "
                     "\"keep-all\" keeps them; \"lose-unsynced\" (the default) loses them; "
                     "\"lose-random-unsynced\" keeps a random prefix of each file's writes; "
                     "\"torn-tail\" also leaves the last surviving append incomplete.")
        .words("keep-all lose-unsynced lose-random-unsynced torn-tail"),
    field<&DiskSettings::bit_rot>("bitRot",
                                  "Probability that an extent has a flipped bit when it is read "
                                  "from disk again after a power loss. Default: 0."),
};

// -- storage

bool read_backend(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& backend = *static_cast<std::string*>(into);
    auto const name = decoder.string(node);
    if (!name)
        return false;
    if (*name == "memory" || *name == "sim")
        backend = "memory";
    else if (*name == "posix" || *name == "file")
        backend = "posix";
    else if (name->starts_with("plugin:") && name->size() > 7)
        backend = *name;
    else
        decoder.error(node, fmt::format("unknown storage backend \"{}\"", *name),
                      "use \"memory\", \"posix\" or \"plugin:PATH/TO/LIB.so\"");
    return true;
}

constexpr FieldType backend_type{read_backend, name_node,
                                 R"({"anyOf": [ {"enum": ["memory", "sim", "posix", "file"]},
    {"type": "string", "pattern": "^plugin:."} ]})"};

bool read_disks(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& storage = *static_cast<Storage*>(into);
    if (!decoder.is_object(node, "storage.nodes"))
        return false;
    for (Member const& member : node.members)
        if (auto const name = decoder.node_name(member)) {
            auto& disks = name->kind == SelectorKind::broker       ? storage.brokers
                          : name->kind == SelectorKind::controller ? storage.controllers
                                                                   : storage.zookeepers;
            decoder.read(member.value, disk_shape, &disks[name->id]);
        }
    return true;
}

Node write_disks(FieldRow const&, void const* from)
{
    auto const& storage = *static_cast<Storage const*>(from);
    Node json = object_node();
    for (auto const& [id, disk] : storage.brokers)
        member_named(json, fmt::format("broker:{}", id)) = write(disk_shape, &disk);
    for (auto const& [index, disk] : storage.controllers)
        member_named(json, fmt::format("controller:{}", index)) = write(disk_shape, &disk);
    for (auto const& [index, disk] : storage.zookeepers)
        member_named(json, fmt::format("zk:{}", index)) = write(disk_shape, &disk);
    return json;
}

constexpr FieldType disks{read_disks, write_disks, R"({"type": "object",
    "propertyNames": {"pattern": "^(broker|controller|zk):[0-9]+$"},
    "additionalProperties": {"$ref": "#/definitions/disk"}})"};

constexpr std::array storage_fields{
    field<&Storage::backend>(
        "backend",
        "Storage backend for the contents of the simulated disks: \"memory\" (alias \"sim\"), "
        "\"posix\" for real files (alias \"file\"), or \"plugin:PATH\" for a shared library.")
        .as(backend_type),
    field<&Storage::by_default>("default", "Default settings for all disks.").as(disk_shape),
    several("nodes",
            "Overrides of `storage.default` for individual nodes, keyed by node, such as "
            "\"broker:2\", \"controller:0\" or \"zk:0\".",
            disks),
    field<&Storage::directories>(
        "directories",
        "Log directories that have their own disk, keyed by broker ID and index in log.dirs, such "
        "as \"2/0\", \"*/1\" or \"*/*\". The settings override those of the broker's disk, which "
        "holds the other directories.")
        .whole(types::directory_disks),
};

}  // namespace

Shape const link_shape = shape<LinkSettings, check_link>("a link", link_fields);
Shape const network_shape = shape<Network>("network", network_fields);
Shape const disk_shape = shape<DiskSettings>("a disk", disk_fields);
Shape const storage_shape = shape<Storage>("storage", storage_fields);

}  // namespace odradek::kafka
