// What the verbs take that are done to nodes, links, disks and clocks.
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/details.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- Nodes

constexpr std::array heal_fields{field<&HealDetails::step>(
    "step", "Only what this step did; without it, all partitions and links.")};
constexpr Shape heal_shape = shape<HealDetails>("a heal step", heal_fields);

constexpr std::array power_loss_fields{
    field<&PowerLossDetails::model>("powerLoss",
                                    "What is left of what was not flushed, if not as the disk "
                                    "has it.")
        .words("keep-all lose-unsynced lose-random-unsynced torn-tail"),
};
constexpr Shape power_loss_shape = shape<PowerLossDetails>("a power-loss step", power_loss_fields);

// Of a server that changes its version, with the configuration that it has.
bool read_other_kafka(Decoder& decoder, Node const& node, FieldRow const&, void* into)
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
                                  fmt::format("cluster.config does not suit Kafka {}: {}",
                                              to_string(*version), problem.message),
                                  problem.about_key ? "leave it out" : problem.suggestion);
    *static_cast<KafkaVersion*>(into) = *version;
    return true;
}

constexpr FieldType other_kafka{read_other_kafka,
                                [](FieldRow const&, void const* from) {
                                    return text_node(
                                        to_string(*static_cast<KafkaVersion const*>(from)));
                                },
                                "#kafkaVersion"};

constexpr std::array restart_fields{
    field<&CleanRestartDetails::down>(
        "down", "From the end of a server's process to the start of the next."),
    field<&CleanRestartDetails::kafka>("kafka", "The version that it has from then on.")
        .as(other_kafka),
};
constexpr Shape clean_restart_shape =
    shape<CleanRestartDetails>("a clean-restart step", restart_fields);
constexpr Shape rolling_restart_shape =
    shape<CleanRestartDetails>("a rolling-restart step", restart_fields);

// -- Links

constexpr std::array link_step_fields{among<&LinkDetails::is>(link_shape)};

bool check_link_step(Decoder& decoder, Fields& fields, LinkDetails&)
{
    refuse_no_change(decoder, fields, "a link step", "a latency, bandwidth, loss or reset");
    return true;
}

constexpr Shape link_step_shape = shape<LinkDetails, check_link_step>("a link", link_step_fields)
                                      .schema(R"({"minProperties": 1})");

// -- Disks

constexpr std::array disk_step_fields{
    field<&DiskDetails::is, &DiskSettings::read>("read", "How long a read takes."),
    field<&DiskDetails::is, &DiskSettings::write>("write",
                                                  "How long a write into the page cache takes."),
    field<&DiskDetails::is, &DiskSettings::fsync>("fsync", "How long a flush takes."),
    field<&DiskDetails::is, &DiskSettings::bandwidth>("bandwidth",
                                                      "Of all that is written and read."),
    field<&DiskDetails::stall>("stall", "Nothing is done until the step ends."),
    field<&DiskDetails::fsync_errors>("fsyncErrors", "Share of flushes that fail with EIO."),
    field<&DiskDetails::read_errors>("readErrors", "Share of reads that fail with EIO."),
    field<&DiskDetails::write_errors>(
        "writeErrors", "Share of writes that fail with EIO, and of which nothing is written."),
    field<&DiskDetails::fsync_lies>(
        "fsyncLies", "Share of flushes that say they are done, and of which nothing is durable."),
    field<&DiskDetails::lose_new_files>(
        "loseNewFiles", "A power loss takes new files whose directory nobody has flushed."),
    field<&DiskDetails::files>("files", "Errors and lies are of files whose names end so."),
};

bool check_disk_step(Decoder& decoder, Fields& fields, DiskDetails& details)
{
    fields.refuse("capacity", "a disk does not shrink during a run", "use a \"disk-full\" step");
    fields.refuse("powerLoss", "what a power loss keeps is not changed by a disk step",
                  "say it in storage, or in the power-loss step's \"with\"");
    fields.refuse("bitRot", "how much rots is no matter of a step",
                  "say it in storage, or use a \"disk-corrupt\" step");
    Node const* const files = fields.get("files");
    if (files != nullptr &&
        (details.is != DiskSettings{} || details.stall || details.lose_new_files))
        decoder.error(*files, "only errors and lies can be of some files",
                      "how fast a disk is, a stall and lost names are another step");
    refuse_no_change(decoder, fields, "a disk step",
                     "a read, write, fsync, bandwidth, stall, errors or lies");
    return true;
}

constexpr Shape disk_step_shape =
    shape<DiskDetails, check_disk_step>("a disk step", disk_step_fields)
        .schema(R"({"minProperties": 1})");

constexpr std::array disk_full_fields{
    field<&DiskFullDetails::free_bytes>("free", "What is left until ENOSPC.").as(types::size),
    field<&DiskFullDetails::partial>("partial", "The append that finds it writes what has room."),
};
constexpr Shape disk_full_shape = shape<DiskFullDetails>("a disk-full step", disk_full_fields);

constexpr std::array disk_corrupt_fields{
    field<&DiskCorruptDetails::bits>("bits", "How many turn over, of all that is durable there.")
        .within(1, 1'000'000),
    field<&DiskCorruptDetails::cached>("cached",
                                       "The page cache hides them until the power is lost."),
};
constexpr Shape disk_corrupt_shape =
    shape<DiskCorruptDetails>("a disk-corrupt step", disk_corrupt_fields);

// -- Clocks

constexpr std::array clock_fields{
    field<&ClockDetails::step>("skew", "Added to the clock at once; may be negative.")
        .as(types::signed_duration),
    field<&ClockDetails::drift_ppm>("driftPpm", "How much too fast it goes, in parts per million.")
        .within(-500'000, 500'000),
    field<&ClockDetails::freeze>("freeze", "It stands still."),
};

bool check_clock_step(Decoder& decoder, Fields& fields, ClockDetails&)
{
    refuse_no_change(decoder, fields, "a clock step", "a skew, driftPpm or freeze");
    return true;
}

constexpr Shape clock_shape = shape<ClockDetails, check_clock_step>("a clock step", clock_fields)
                                  .schema(R"({"minProperties": 1})");

// -- The story

constexpr std::array note_fields{
    field<&NoteDetails::text>("text", "What the story says then.").needed("")};
constexpr Shape note_shape = shape<NoteDetails>("a note", note_fields);

constexpr std::array fault_rows{
    DetailsRow{Verb::heal, alternative<Details, HealDetails>(heal_shape)},
    DetailsRow{Verb::power_loss, alternative<Details, PowerLossDetails>(power_loss_shape)},
    DetailsRow{Verb::clean_restart, alternative<Details, CleanRestartDetails>(clean_restart_shape)},
    DetailsRow{Verb::rolling_restart,
               alternative<Details, CleanRestartDetails>(rolling_restart_shape)},
    DetailsRow{Verb::link, alternative<Details, LinkDetails>(link_step_shape),
               "such as \"with\": { \"latency\": \"400ms\" }"},
    DetailsRow{Verb::disk, alternative<Details, DiskDetails>(disk_step_shape),
               "such as \"with\": { \"fsync\": \"250ms\" }"},
    DetailsRow{Verb::disk_full, alternative<Details, DiskFullDetails>(disk_full_shape)},
    DetailsRow{Verb::disk_corrupt, alternative<Details, DiskCorruptDetails>(disk_corrupt_shape)},
    DetailsRow{Verb::clock, alternative<Details, ClockDetails>(clock_shape),
               "such as \"with\": { \"skew\": \"5s\" }"},
    DetailsRow{Verb::note, alternative<Details, NoteDetails>(note_shape),
               "such as \"with\": { \"text\": \"the rack is cut off\" }"},
};

}  // namespace

std::span<DetailsRow const> details_of_faults() { return fault_rows; }

void refuse_no_change(Decoder& decoder, Fields& fields, char const* step, char const* example)
{
    if (fields.node().members.empty())
        decoder.error(fields.node(), fmt::format("{} that changes nothing", step),
                      fmt::format("give it {}", example));
}

}  // namespace odradek::kafka
