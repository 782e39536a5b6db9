// The parameters of actions on nodes, links, disks and clocks.
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- Nodes

constexpr std::array heal_fields{
    field<&HealDetails::step>("step", "ID of the step whose network fault is healed. Default: all "
                                      "network partitions and link faults.")};
constexpr Shape heal_shape = shape<HealDetails>("a heal step", heal_fields);

constexpr std::array power_loss_fields{
    field<&PowerLossDetails::model>(
        "powerLoss", "Overrides the disk's `powerLoss` setting for this step. \"keep-all\" keeps "
                     "all unflushed writes; \"lose-unsynced\" loses them; \"lose-random-unsynced\" "
                     "keeps a random prefix of each file's unflushed writes; \"torn-tail\" also "
                     "leaves the last surviving append incomplete.")
        .words("keep-all lose-unsynced lose-random-unsynced torn-tail"),
};
constexpr Shape power_loss_shape = shape<PowerLossDetails>("a power-loss step", power_loss_fields);

// Reads a server's new Kafka version, and checks the existing configuration against it.
bool read_restart_version(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    std::optional<KafkaVersion> const version = decoder.kafka_version(node);
    if (!version)
        return false;
    ClusterSpec const& cluster = decoder.scenario().cluster;
    std::vector<ConfigMap const*> all{&cluster.config};
    for (auto const* const own : {&cluster.broker_config, &cluster.controller_config})
        for (auto const& [id, config] : *own)
            all.push_back(&config);
    for (ConfigMap const* const config : all)
        for (auto const& [key, value] : *config)
            for (ConfigProblem& problem :
                 check_config({Scope::broker, Scope::controller}, *version, key, value))
                if (std::string kept = value; decoder.tolerate(problem, kept) && kept == value)
                    decoder.warning(node, problem.message, problem.suggestion);
                else if (kept != value || problem.severity == Severity::error)
                    decoder.error(node,
                                  fmt::format("cluster.config is not valid for Kafka {}: {}",
                                              to_string(*version), problem.message),
                                  problem.about_key ? "remove it" : problem.suggestion);
    *static_cast<KafkaVersion*>(into) = *version;
    return true;
}

constexpr FieldType restart_version_type{
    read_restart_version,
    [](FieldRow const&, void const* from) {
        return text_node(to_string(*static_cast<KafkaVersion const*>(from)));
    },
    "#kafkaVersion"};

constexpr std::array restart_fields{
    field<&CleanRestartDetails::down>(
        "down", "Downtime of each server, from the exit of its process to its restart."),
    field<&CleanRestartDetails::kafka>("kafka",
                                       "Kafka version to upgrade or downgrade the restarted "
                                       "servers to. Default: the version does not change.")
        .as(restart_version_type),
};
constexpr Shape clean_restart_shape =
    shape<CleanRestartDetails>("a clean-restart step", restart_fields);

constexpr std::array rolling_restart_fields{
    restart_fields[0],
    restart_fields[1],
    field<&CleanRestartDetails::policy>(
        "policy", "\"in-sync\" waits until each server has rejoined every ISR. \"strimzi\" uses "
                  "the order and the readiness, min-ISR and quorum checks of the Strimzi operator.")
        .words("in-sync strimzi")
        .quiet(),
    field<&CleanRestartDetails::readiness_delay>(
        "readinessDelay", "Minimum time from a server's start until it is ready, like the "
                          "initialDelaySeconds of a readiness probe. Requires policy \"strimzi\".")
        .quiet(),
    field<&CleanRestartDetails::new_revision>(
        "newRevision", "Whether the roll changes the pods of its targets. Set it to false for a "
                       "manual rolling update, which fails at a pod in a crash loop. Requires "
                       "policy \"strimzi\".")
        .quiet(),
};

bool check_rolling_restart(Decoder& decoder, Fields& fields, CleanRestartDetails& details)
{
    for (char const* const name : {"readinessDelay", "newRevision"})
        if (Node const* const given = fields.get(name); given != nullptr &&
                                                        details.policy != RestartPolicy::strimzi &&
                                                        fields.is_sound("policy"))
            decoder.error(*given, fmt::format(R"("{}" requires "policy": "strimzi")", name),
                          "set the policy, or remove this field");
    return true;
}

constexpr Shape rolling_restart_shape = shape<CleanRestartDetails, check_rolling_restart>(
    "a rolling-restart step", rolling_restart_fields);

// -- Links

constexpr std::array address_fields{
    field<&AddressDetails::from>("from", "Processes that cannot reach the address.")
        .words("clients servers all"),
    field<&AddressDetails::failure>(
        "failure", "\"timeout\": nothing responds. \"refused\": nothing listens there. "
                   "\"unresolved\": the name does not resolve. The last two fail at once.")
        .words("timeout refused unresolved"),
};
constexpr Shape address_shape =
    shape<AddressDetails>("an unreachable-address step", address_fields);

constexpr std::array link_step_fields{among<&LinkDetails::is>(link_shape)};

bool check_link_step(Decoder& decoder, Fields& fields, LinkDetails&)
{
    require_some_change(decoder, fields, "a link step",
                        "\"latency\", \"bandwidth\", \"loss\" or \"reset\"");
    return true;
}

constexpr Shape link_step_shape = shape<LinkDetails, check_link_step>("a link", link_step_fields)
                                      .schema(R"({"minProperties": 1})");

// -- Disks

constexpr std::array disk_step_fields{
    field<&DiskDetails::is, &DiskSettings::read>("read",
                                                 "Latency of a disk read while the fault lasts."),
    field<&DiskDetails::is, &DiskSettings::write>(
        "write", "Latency of a write to the page cache while the fault lasts."),
    field<&DiskDetails::is, &DiskSettings::fsync>("fsync",
                                                  "Latency of an fsync while the fault lasts."),
    field<&DiskDetails::is, &DiskSettings::bandwidth>(
        "bandwidth", "Combined read and write throughput of the disk while the fault lasts, such "
                     "as \"10MB/s\"."),
    field<&DiskDetails::stall>("stall",
                               "If true, no disk operation completes until the fault ends."),
    field<&DiskDetails::fsync_errors>("fsyncErrors", "Probability that an fsync fails with EIO."),
    field<&DiskDetails::read_errors>("readErrors", "Probability that a read fails with EIO."),
    field<&DiskDetails::write_errors>(
        "writeErrors", "Probability that a write fails with EIO without writing any data."),
    field<&DiskDetails::fsync_lies>(
        "fsyncLies", "Probability that an fsync reports success without making the data durable."),
    field<&DiskDetails::lose_new_files>(
        "loseNewFiles",
        "If true, a power loss removes new files whose directory has not been flushed."),
    field<&DiskDetails::files>("files", "File name suffix, such as \".txnindex\", to which I/O "
                                        "errors and `fsyncLies` are limited. Default: all files."),
};

bool check_disk_step(Decoder& decoder, Fields& fields, DiskDetails& details)
{
    fields.refuse("capacity", "a disk step cannot change \"capacity\"", "use a \"disk-full\" step");
    fields.refuse("powerLoss", "a disk step cannot change \"powerLoss\"",
                  "set it in \"storage\", or in \"with\" of a power-loss step");
    fields.refuse("bitRot", "a disk step cannot change \"bitRot\"",
                  "set it in \"storage\", or use a \"disk-corrupt\" step");
    Node const* const files = fields.get("files");
    if (files != nullptr &&
        (details.is != DiskSettings{} || details.stall || details.lose_new_files))
        decoder.error(
            *files, "\"files\" applies only to I/O errors and \"fsyncLies\"",
            "use a separate step for latencies, \"bandwidth\", \"stall\" and \"loseNewFiles\"");
    require_some_change(decoder, fields, "a disk step",
                        "a field such as \"read\", \"write\", \"fsync\", \"bandwidth\", \"stall\", "
                        "\"writeErrors\" or \"fsyncLies\"");
    return true;
}

constexpr Shape disk_step_shape =
    shape<DiskDetails, check_disk_step>("a disk step", disk_step_fields)
        .schema(R"({"minProperties": 1})");

constexpr std::array disk_full_fields{
    field<&DiskFullDetails::free_bytes>(
        "free", "Free space left on the disk. Writes beyond it fail with ENOSPC.")
        .as(types::size),
    field<&DiskFullDetails::partial>(
        "partial",
        "If true, the append that fills the disk writes the bytes that fit before it fails."),
};
constexpr Shape disk_full_shape = shape<DiskFullDetails>("a disk-full step", disk_full_fields);

constexpr std::array disk_corrupt_fields{
    field<&DiskCorruptDetails::bits>(
        "bits", "Number of random bits to flip in the durable data of the target.")
        .within(1, 1'000'000),
    field<&DiskCorruptDetails::cached>(
        "cached", "If true, the page cache hides the corruption until the next power loss."),
};
constexpr Shape disk_corrupt_shape =
    shape<DiskCorruptDetails>("a disk-corrupt step", disk_corrupt_fields);

// -- Clocks

constexpr std::array clock_fields{
    field<&ClockDetails::step>(
        "skew", "Offset added to the clock immediately. A negative duration sets the clock back.")
        .as(types::signed_duration),
    field<&ClockDetails::drift_ppm>(
        "driftPpm", "Clock drift in parts per million. A positive value makes the clock run fast.")
        .within(-500'000, 500'000),
    field<&ClockDetails::freeze>("freeze", "If true, the clock stops advancing."),
};

bool check_clock_step(Decoder& decoder, Fields& fields, ClockDetails&)
{
    require_some_change(decoder, fields, "a clock step", "\"skew\", \"driftPpm\" or \"freeze\"");
    return true;
}

constexpr Shape clock_shape = shape<ClockDetails, check_clock_step>("a clock step", clock_fields)
                                  .schema(R"({"minProperties": 1})");

// -- The story

constexpr std::array note_fields{
    field<&NoteDetails::text>("text", "Text to print in the --story output when the step fires.")
        .needed("")};
constexpr Shape note_shape = shape<NoteDetails>("a note", note_fields);

constexpr std::array fault_rows{
    DetailsRow{Verb::heal, alternative<Details, HealDetails>(heal_shape)},
    DetailsRow{Verb::power_loss, alternative<Details, PowerLossDetails>(power_loss_shape)},
    DetailsRow{Verb::clean_restart, alternative<Details, CleanRestartDetails>(clean_restart_shape)},
    DetailsRow{Verb::rolling_restart,
               alternative<Details, CleanRestartDetails>(rolling_restart_shape)},
    DetailsRow{Verb::link, alternative<Details, LinkDetails>(link_step_shape),
               "for example, \"with\": { \"latency\": \"400ms\" }"},
    DetailsRow{Verb::disk, alternative<Details, DiskDetails>(disk_step_shape),
               "for example, \"with\": { \"fsync\": \"250ms\" }"},
    DetailsRow{Verb::unreachable_address, alternative<Details, AddressDetails>(address_shape)},
    DetailsRow{Verb::disk_full, alternative<Details, DiskFullDetails>(disk_full_shape)},
    DetailsRow{Verb::disk_corrupt, alternative<Details, DiskCorruptDetails>(disk_corrupt_shape)},
    DetailsRow{Verb::clock, alternative<Details, ClockDetails>(clock_shape),
               "for example, \"with\": { \"skew\": \"5s\" }"},
    DetailsRow{Verb::note, alternative<Details, NoteDetails>(note_shape),
               "for example, \"with\": { \"text\": \"the rack is cut off\" }"},
};

}  // namespace

std::span<DetailsRow const> details_of_faults() { return fault_rows; }

void require_some_change(Decoder& decoder, Fields& fields, char const* step, char const* example)
{
    if (fields.node().members.empty())
        decoder.error(fields.node(), fmt::format("{} must change at least one setting", step),
                      fmt::format("set {}", example));
}

}  // namespace odradek::kafka
