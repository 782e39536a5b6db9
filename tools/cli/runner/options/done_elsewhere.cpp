#include "tools/cli/runner/options/done_elsewhere.h"

namespace odradek::cli {

namespace {

struct OtherTool {
    std::string_view name;
    std::string_view hint;
};

constexpr std::string_view running_hint =
    "`odradek run FILE` starts and stops a whole cluster, and "
    "`odradek serve` starts one for real clients";
constexpr std::string_view workloads_hint =
    "define clients under \"workloads\" in a scenario, or use `odradek kafka-producer-perf-test` "
    "or `odradek kafka-consumer-perf-test`";

constexpr std::string_view importing_hint =
    "`odradek new --from FILE` imports a cluster's files, and `odradek new --bootstrap-server "
    "HOST:PORT` a running cluster";
constexpr std::string_view generating_hint = "`odradek new` generates a scenario";

constexpr OtherTool other_tools[] = {
    {"import", importing_hint},
    {"convert", importing_hint},
    {"init", generating_hint},
    {"create", generating_hint},
    {"generate", generating_hint},
    {"simulate", running_hint},
    {"start", running_hint},
    {"up", running_hint},
    {"list", "`odradek examples` lists the built-in scenarios"},
    {"lint", "`odradek validate FILE` checks a scenario"},
    {"fuzz", "`odradek sweep FILE` runs many seeds, and `odradek explore FILE` searches faults"},
    {"minimize", "`odradek shrink` reduces a failure to a minimal scenario"},
    {"report", "`odradek run FILE --report html=PATH` writes a report"},
    {"version", "use `odradek --version`"},
    {"kafka-storage",
     "log directories are formatted automatically; `odradek run FILE --backend posix --data DIR` "
     "writes them as real files, and `odradek storage verify DIR` checks them"},
    {"kafka-metadata-shell",
     "`odradek kafka-dump-log --cluster-metadata-decoder --files FILE` prints the metadata log; "
     "kafka-topics, kafka-configs and `odradek debug` show the metadata at a given time"},
    {"kafka-server-start", running_hint},
    {"zookeeper-server-start", running_hint},
    {"kafka-server-stop", "add a step to the scenario's timeline: {\"at\": \"20s\", \"do\": "
                          "\"shutdown\", \"target\": \"broker:1\"}"},
    {"zookeeper-server-stop", running_hint},
    {"zookeeper-shell",
     "the contents of znodes cannot be shown; `odradek debug` shows the leader of the ensemble"},
    {"kafka-console-producer", workloads_hint},
    {"kafka-console-consumer", "`odradek kafka-dump-log --print-data-log` prints records; define "
                               "consumers under \"workloads\" in a scenario"},
    {"kafka-verifiable-producer", workloads_hint},
    {"kafka-verifiable-consumer", workloads_hint},
    {"kafka-e2e-latency", "`odradek run -v` reports the latency of each workload"},
    {"kafka-groups", "`odradek kafka-consumer-groups --list --type` lists groups"},
    {"kafka-cluster", "`odradek kafka-metadata-quorum describe --status` prints the cluster id"},
    {"kafka-broker-api-versions", "`odradek kafka-features describe` prints the feature levels"},
    {"kafka-replica-verification",
     "`odradek run` always compares the replicas and reports any differences"},
    {"kafka-run-class", "`odradek help` lists the Kafka tools that are available as commands"},
    {"kafka-acls", "list ACLs in a scenario's \"security\" section, or run Kafka's own tool "
                   "against `odradek serve`"},
    {"kafka-delegation-tokens", "delegation tokens are not simulated"},
    {"kafka-client-metrics", "client metrics subscriptions are not simulated"},
    {"kafka-console-share-consumer",
     "add a `share-group` workload, or run Kafka's own tool against `odradek serve`"},
    {"kafka-streams-groups", "streams groups are not simulated"},
    {"kafka-streams-application-reset",
     "`odradek kafka-consumer-groups --reset-offsets` previews an offset reset; a workload of type "
     "\"transform\" models a stream processing application"},
    {"kafka-mirror-maker", "only one cluster can be simulated at a time"},
    {"kafka-jmx", "`odradek run --format json` prints the metrics of a run"},
    {"connect-standalone", "Kafka Connect is not simulated"},
    {"connect-distributed", "Kafka Connect is not simulated"},
    {"connect-mirror-maker", "only one cluster can be simulated at a time"},
};

struct OtherOption {
    std::string_view verb;
    std::string_view option;
    std::string_view hint;
};

constexpr std::string_view topics_hint = "a saved run is read-only; define topics under \"topics\" "
                                         "in the scenario, or change them with a timeline step";

constexpr OtherOption other_options[] = {
    {"kafka-topics", "--create", topics_hint},
    {"kafka-topics", "--delete", topics_hint},
    {"kafka-topics", "--alter", topics_hint},
    {"kafka-topics", "--zookeeper", "Kafka removed this option in 3.0; use --bootstrap-server"},
    {"kafka-configs", "--alter",
     "a saved run is read-only; add a \"config\" step to the scenario's timeline instead"},
    {"kafka-transactions", "--producer-id", "identify the transaction with --start-offset"},
};

}  // namespace

std::string without_sh(std::string_view word)
{
    std::string_view name = word.substr(word.rfind('/') + 1);
    bool const is_kafka_tool = name.starts_with("kafka-") || name.starts_with("zookeeper-") ||
                               name.starts_with("connect-");
    for (std::string_view const ending : {".sh", ".bat"})
        if (name.ends_with(ending))
            name.remove_suffix(ending.size());
    return std::string(is_kafka_tool && name.find('.') == std::string_view::npos ? name : word);
}

std::string_view done_instead_of(std::string_view tool)
{
    for (OtherTool const& other : other_tools)
        if (other.name == tool)
            return other.hint;
    return {};
}

std::string_view done_instead_of(std::string_view verb, std::string_view option)
{
    for (OtherOption const& other : other_options)
        if (other.verb == verb && other.option == option)
            return other.hint;
    return {};
}

}  // namespace odradek::cli
