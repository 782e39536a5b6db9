// `odradek kafka-delete-records --offset-json-file FILE --run DIR --at TIME`: what would come of it
// if an operator deleted records at a moment of a run. The run is repeated up to there, the
// partitions' leaders are asked, and it goes on until they have answered; the folder stays as it
// is. Facts from Kafka's DeleteRecordsCommand.
#include <cstdio>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/cli/commands/kafka/reassignment_json.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct DeletionArguments : RunFolderArguments {
    std::string offset_file;
};

using Json = nlohmann::ordered_json;

Json deleted_json(kafka::BrokerAnswer const& answer)
{
    return {{"topic", answer.topic},
            {"partition", answer.partition},
            {"error", to_string(answer.error)},
            {"lowWatermark", answer.offset.value}};
}

}  // namespace

static ExitCode kafka_delete_records(DeletionArguments const& arguments)
{
    if (arguments.offset_file.empty())
        throw usage_error("kafka-delete-records needs --offset-json-file FILE",
                          "example contents: "
                          "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":100}],"
                          "\"version\":1}");
    bool const json = is_json(arguments.format);
    kafka::DeleteRecordsOrder order;
    order.partitions = parse_deletion(read_text_file(arguments.offset_file));
    SavedCluster const opened = replay_to_change(arguments, "kafka-delete-records");
    if (!json)
        fmt::print("Executing records delete operation\n");
    std::vector<kafka::BrokerAnswer> answers;
    if (!order.partitions.empty())
        answers = ask_brokers(*opened.cluster, std::move(order));
    if (json) {
        Json list = Json::array();
        for (kafka::BrokerAnswer const& answer : answers)
            list.push_back(deleted_json(answer));
        fmt::print("{}", dump({{"schema", "odradek/kafka-delete-records/1"},
                               {"answeredAtNs", opened.cluster->now().ns},
                               {"partitions", list}}));
        return ExitCode::held;
    }
    fmt::print("Records delete operation completed:\n");
    for (kafka::BrokerAnswer const& answer : answers)
        if (answer.error == kafka::Error::none)
            fmt::print("partition: {}-{}\tlow_watermark: {}\n", answer.topic, answer.partition,
                       answer.offset.value);
        else
            fmt::print("partition: {}-{}\terror: {}\n", answer.topic, answer.partition,
                       exception_text(answer));
    say_unchanged("delete-records");
    return ExitCode::held;
}

static void kafka_delete_records_options(Options& options, DeletionArguments& a)
{
    options.value("--offset-json-file", a.offset_file, "FILE",
                  "Read the first offset to keep in each partition from this file, in Kafka's JSON "
                  "format (-1 means the high watermark). The saved run is not modified.");
    add_run_folder(options, a);
}

Subcommand kafka_delete_records_verb()
{
    return {kafka_delete_records_options, kafka_delete_records,
            "Example:\n"
            "  echo "
            "'{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":100}],"
            "\"version\":1}' \\\n"
            "      > offsets.json\n"
            "  odradek kafka-delete-records --offset-json-file offsets.json \\\n"
            "      --run out/x/latest --at 35s\n"
            "\n"
            "The command replays the saved run up to the --at time, sends the request to the\n"
            "leaders and waits for the responses. The run folder is not modified.\n"};
}

}  // namespace odradek::cli
