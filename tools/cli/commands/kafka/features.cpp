// `odradek kafka-features describe --run DIR`: what kafka-features.sh would print at a moment of a
// run. Facts from Kafka's FeatureCommand, BrokerFeatures and Feature.
#include <array>
#include <cstdio>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/versions/metadata_version.h"
#include "model/cluster/situation.h"
#include "model/kafka/metadata/supported_features.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct FeaturesArguments : RunFolderArguments {
    std::string action;
};

using Json = nlohmann::ordered_json;
using kafka::KafkaVersion;
using kafka::MetadataVersion;

// By name, as the tool sorts them.
constexpr std::array<std::string_view, 7> features{kafka::elr_feature,
                                                   "group.version",
                                                   kafka::kraft_version_feature,
                                                   kafka::metadata_version_feature,
                                                   "share.version",
                                                   "streams.version",
                                                   "transaction.version"};

std::string level_text(std::string_view feature, std::int16_t level)
{
    if (feature != kafka::metadata_version_feature)
        return std::to_string(level);
    std::string const name = to_string(MetadataVersion{level});
    return name == "unknown" ? fmt::format("UNKNOWN {}", level) : name;
}

// The lowest that the brokers' software can work with (MetadataVersion.MINIMUM_VERSION).
std::int16_t lowest(KafkaVersion version, std::string_view feature)
{
    if (feature != kafka::metadata_version_feature)
        return 0;
    return kafka::lowest_supported_level(version);
}

}  // namespace

static ExitCode kafka_features(FeaturesArguments const& arguments)
{
    if (arguments.action.empty())
        throw usage_error("kafka-features needs a subcommand", "use describe");
    std::string_view const action = choose(
        "kafka-features", arguments.action,
        {"describe", "upgrade", "downgrade", "disable", "version-mapping", "feature-dependencies"});
    if (action != "describe")
        throw usage_error(
            fmt::format("kafka-features {} is not simulated", action),
            "use describe, or change features with an \"update-features\" step in the scenario");
    bool const json = is_json(arguments.format);
    SavedCluster const opened = open_saved_run(arguments, "kafka-features");
    kafka::MetadataImage const& image = opened.view().image();
    std::int64_t const epoch = image.end_offset().value - 1;
    Json list = Json::array();
    for (std::string_view const feature : features) {
        std::optional<std::int16_t> const highest =
            kafka::supported_feature_level(opened.version(), feature);
        if (!highest)
            continue;
        std::int16_t const lowest_level = lowest(opened.version(), feature);
        std::int16_t const finalized =
            feature == kafka::metadata_version_feature ? image.metadata_version().level
            : feature == kafka::kraft_version_feature  ? opened.view().kraft_version()
                                                       : image.feature(feature);
        list.push_back({{"feature", feature},
                        {"supportedMinVersion", level_text(feature, lowest_level)},
                        {"supportedMaxVersion", level_text(feature, *highest)},
                        {"finalizedVersionLevel", level_text(feature, finalized)},
                        {"epoch", epoch}});
        if (!json)
            fmt::print("Feature: {}\tSupportedMinVersion: {}\tSupportedMaxVersion: {}"
                       "\tFinalizedVersionLevel: {}\tEpoch: {}\n",
                       feature, level_text(feature, lowest_level), level_text(feature, *highest),
                       level_text(feature, finalized),
                       epoch < 0 ? std::string{"-"} : std::to_string(epoch));
    }
    if (json)
        fmt::print("{}", dump({{"schema", "odradek/kafka-features/1"}, {"features", list}}));
    return ExitCode::held;
}

static void kafka_features_options(Options& options, FeaturesArguments& a)
{
    options.value("ACTION", a.action, "describe", "Choose the subcommand.");
    add_run_folder(options, a);
}

Subcommand kafka_features_verb() { return {kafka_features_options, kafka_features}; }

}  // namespace odradek::cli
