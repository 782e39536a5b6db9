// `cluster.remoteStore`, `storage.directories`, and the actions "remote-store" and "move-replica".
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- The remote store

constexpr std::array remote_store_fields{
    field<&RemoteStoreSettings::latency>(
        "latency",
        "Latency of each operation, excluding the transfer. Unless overridden, it is 20ms."),
    field<&RemoteStoreSettings::bandwidth>(
        "bandwidth", "Throughput of each upload or download. Unless overridden, it is 100MB/s."),
    field<&RemoteStoreSettings::errors>(
        "errors", "Probability that an operation fails. Unless overridden, it is 0."),
};

constexpr std::array remote_store_step_fields{
    field<&RemoteStoreDetails::outage>("outage", "If true, every operation fails.").quiet(),
    field<&RemoteStoreDetails::stall>("stall",
                                      "If true, no operation completes until the fault ends.")
        .quiet(),
    among<&RemoteStoreDetails::is>(remote_store_shape),
    field<&RemoteStoreDetails::retriable>(
        "retriable",
        "If true, operations fail with RetriableRemoteStorageException (Kafka 4.3 or later).")
        .quiet(),
    field<&RemoteStoreDetails::operations>(
        "operations", "Operations that the fault affects. Default: all operations.")
        .words("copy fetch fetch-index delete")
        .quiet(),
};

bool check_remote_store_step(Decoder& decoder, Fields& fields, RemoteStoreDetails& details)
{
    if (!uses_tiered_storage(decoder.scenario()))
        decoder.error(fields.node(), "\"remote-store\" requires tiered storage",
                      R"(set "remote.log.storage.system.enable": true in cluster.config)");
    if (!details.outage && !details.stall && details.is == RemoteStoreSettings{} &&
        fields.is_sound())
        decoder.error(fields.node(), "this step changes nothing",
                      R"(set "outage", "stall", "errors", "latency" or "bandwidth")");
    if (details.outage && details.stall)
        decoder.error(*fields.get("stall"), R"("outage" and "stall" are mutually exclusive)",
                      "remove one of them");
    if (details.retriable && decoder.kafka() < KafkaVersion{4, 3})
        decoder.error(*fields.get("retriable"), "retriable errors require Kafka 4.3 or later",
                      "remove this field, or change run.kafka");
    if (Node const* const given = fields.get("operations");
        given != nullptr && given->kind == Node::Kind::array && given->items.empty())
        decoder.error(*given, "\"operations\" must not be empty",
                      "omit it to affect all operations");
    return true;
}

constexpr Shape remote_store_step_shape = shape<RemoteStoreDetails, check_remote_store_step>(
    "a remote-store step", remote_store_step_fields);

// -- Log directories

// The largest number of log directories on `broker`, or on any broker.
std::int32_t max_log_directory_count(Decoder& decoder, std::optional<std::int64_t> broker)
{
    ClusterSpec const& cluster = decoder.scenario().cluster;
    std::size_t maximum = 0;
    for (std::int32_t i = 0; i < cluster.brokers.count; ++i)
        if (std::int32_t const id = cluster.brokers.first_id + i; !broker || id == *broker)
            maximum = std::max(
                maximum, decoder.broker_config(cluster.config_of_broker(id))->log_dirs.size());
    return static_cast<std::int32_t>(maximum);
}

std::string directory_index_hint(std::int32_t count)
{
    return count > 1 ? fmt::format("the entries of log.dirs are numbered 0 to {}", count - 1)
                     : R"(configure several directories, as in "log.dirs": "/d0,/d1")";
}

bool read_directory_name(Decoder& decoder, Member const& member, DirectoryDisk& disk)
{
    auto const parts = split(member.name, '/');
    auto const read_part = [](std::string_view text, std::optional<std::int32_t>& into) {
        if (auto const number = to_number(text); number >= 0 && number <= INT32_MAX)
            into = static_cast<std::int32_t>(*number);
        return into ? std::to_string(*into) == text : text == "*";
    };
    if (parts.size() != 2 || !read_part(parts[0], disk.broker) ||
        !read_part(parts[1], disk.directory)) {
        decoder.key_error(
            member, fmt::format("invalid log directory \"{}\"", member.name),
            R"(write the broker ID and the index in log.dirs: "2/0", "*/1" or "*/*")");
        return false;
    }
    if (decoder.scenario().cluster.brokers.count == 0)  // Already reported.
        return true;
    std::int32_t const count = max_log_directory_count(decoder, disk.broker);
    if (count == 0)
        decoder.key_error(member, fmt::format("broker {} does not exist", parts[0]));
    else if (count == 1 || disk.directory >= count)
        decoder.key_error(member,
                          count == 1 ? "separate disks require several log directories"
                                     : fmt::format("log directory {} does not exist", member.name),
                          directory_index_hint(count));
    return true;
}

bool read_directory_disks(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& all = *static_cast<std::vector<DirectoryDisk>*>(into);
    if (!decoder.is_object(node, "storage.directories"))
        return false;
    for (Member const& member : node.members) {
        DirectoryDisk disk;
        if (!read_directory_name(decoder, member, disk) ||
            !decoder.read(member.value, disk_shape, &disk.is))
            continue;
        if (disk.is.power_loss || disk.is.bit_rot)
            decoder.error(member.value,
                          R"("powerLoss" and "bitRot" apply to all disks of a broker)",
                          "set them in storage.default or storage.nodes");
        all.push_back(std::move(disk));
    }
    std::stable_sort(all.begin(), all.end(), [](DirectoryDisk const& a, DirectoryDisk const& b) {
        return a.broker != b.broker ? a.broker < b.broker : a.directory < b.directory;
    });
    return true;
}

Node write_directory_disks(FieldRow const&, void const* from)
{
    auto const part = [](std::optional<std::int32_t> number) {
        return number ? std::to_string(*number) : "*";
    };
    Node json;
    for (DirectoryDisk const& disk : *static_cast<std::vector<DirectoryDisk> const*>(from))
        member_named(json, part(disk.broker) + "/" + part(disk.directory)) =
            write(disk_shape, &disk.is);
    return json;
}

constexpr std::array move_replica_fields{
    field<&MoveReplicaDetails::topic>("topic", "Topic of the replica. Default: any topic.")
        .as(types::used_topic),
    field<&MoveReplicaDetails::partition>("partition",
                                          "Partition of `topic`. Default: any partition.")
        .within(0, 1'000'000),
    field<&MoveReplicaDetails::broker>("broker", "ID of the replica's broker. Default: any broker.")
        .as(types::broker),
    field<&MoveReplicaDetails::from>(
        "from",
        "Index in log.dirs of a directory from which all matching replicas are moved. By default, "
        "one matching replica is chosen at random.")
        .within(0, 1'000'000),
    field<&MoveReplicaDetails::directory>(
        "directory",
        "Index in log.dirs of the destination. Default: another directory, chosen at random.")
        .within(0, 1'000'000),
};

bool check_move_replica(Decoder& decoder, Fields& fields, MoveReplicaDetails& details)
{
    if (details.partition && fields.get("topic") == nullptr)
        decoder.error(*fields.get("partition"), "\"partition\" requires a topic", "add \"topic\"");
    std::int32_t const count = max_log_directory_count(decoder, details.broker);
    if (count == 1)
        decoder.error(fields.node(), "\"move-replica\" requires several log directories",
                      directory_index_hint(count));
    for (auto const& [name, index] :
         {std::pair{"from", details.from}, std::pair{"directory", details.directory}})
        if (count > 1 && index >= count)
            decoder.error(*fields.get(name), fmt::format("log directory {} does not exist", *index),
                          directory_index_hint(count));
    if (details.from && details.from == details.directory)
        decoder.error(*fields.get("directory"), R"("from" and "directory" must differ)");
    return true;
}

constexpr Shape move_replica_shape =
    shape<MoveReplicaDetails, check_move_replica>("a move-replica step", move_replica_fields);

constexpr std::array storage_rows{
    DetailsRow{Verb::remote_store,
               alternative<Details, RemoteStoreDetails>(remote_store_step_shape),
               R"(for example, "with": { "outage": true })"},
    DetailsRow{Verb::move_replica, alternative<Details, MoveReplicaDetails>(move_replica_shape)},
};

}  // namespace

Shape const remote_store_shape =
    shape<RemoteStoreSettings>("cluster.remoteStore", remote_store_fields);

namespace types {
FieldType const directory_disks{read_directory_disks, write_directory_disks, R"({"type": "object",
    "propertyNames": {"pattern": "^([0-9]+|[*])/([0-9]+|[*])$"},
    "additionalProperties": {"$ref": "#/definitions/disk"}})"};
}  // namespace types

std::span<DetailsRow const> details_of_storage() { return storage_rows; }

}  // namespace odradek::kafka
