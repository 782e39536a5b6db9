#include "tools/cli/app/help.h"

#include <vector>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/options/command_line.h"

namespace odradek::cli {

namespace {

constexpr std::size_t indent = 30;

// `left` and, beside it from column `indent` on, `right`.
std::string row(std::string const& left, std::string_view right)
{
    std::string text = "  " + left;
    if (text.size() + 2 > indent)
        text += '\n' + std::string(indent, ' ');
    else
        text.append(indent - text.size(), ' ');
    flow(text, indent, indent, right);
    return text;
}

std::string label(OptionInfo const& option)
{
    std::string text;
    for (std::string const& name : option.names)
        if (!name.starts_with("--") && !option.positional)
            text += name + ", ";
    text += option.names.front();
    if (!option.positional && !option.value.empty())
        text += " " + option.value;
    return text;
}

std::string options_of(VerbInfo const& verb)
{
    std::string text;
    for (OptionInfo const& option : verb.options) {
        std::string doc = option.doc;
        for (std::string const& name : option.names)
            if (name.starts_with("--") && name != option.names.front())
                doc += " Alias: " + name + ".";
        text += row(label(option), doc);
    }
    if (verb.takes_program)
        text += row("-- COMMAND...", "Program to test, with its arguments. {bootstrap}, {instance} "
                                     "and {data} are substituted; nothing else is interpreted.");
    return text;
}

std::string usage_of(VerbInfo const& verb)
{
    std::string usage = "odradek " + verb.name;
    for (OptionInfo const& option : verb.options)
        if (option.positional)
            usage += verb.name == "configs" || verb.name == "course" || verb.name == "help" ||
                             verb.name == "examples" || option.value.starts_with("NAME")
                         ? fmt::format(" [{}]", option.value)
                         : " " + option.value;
    return usage + " [OPTION]..." + (verb.takes_program ? " [-- COMMAND...]" : "");
}

char const* examples_of(std::string_view verb)
{
    if (verb == "run")
        return "Examples:\n  odradek run leader-crash --story\n  odradek run leader-crash --seeds "
               "1..200 --jobs 8\n  odradek run x.json --set /run/duration=60s --out out\n\nThe "
               "result goes to stdout and everything else to stderr. The last line on stderr\nis a "
               "command that repeats the run.\nExit codes: 0 passed; 1 failed; 2 inconclusive; 3 "
               "not deterministic;\n64 usage error; 65 invalid scenario; 70 internal error; 71 out "
               "of memory;\n74 I/O error; 130 interrupted.\n";
    if (verb == "replay")
        return "Examples:\n"
               "  odradek replay out/x/latest\n"
               "  odradek replay 'odradek run x.json --seed 7' --until 20s --story\n"
               "  odradek replay out/x/latest --until 20s \\\n"
               "      --then '{\"do\":\"crash\",\"target\":\"leader:orders-0\",\"for\":\"5s\"}'\n"
               "  odradek replay out/x/latest --set /workloads/payments/config/acks=all\n"
               "\n"
               "Exit codes: 3 the replay differs from the saved run; otherwise as for `run`.\n";
    if (verb == "diff")
        return "Examples:\n"
               "  odradek diff x.json --seed 7 --seed 8\n"
               "  odradek diff x.json --set-right /run/kafka=3.9\n"
               "  odradek diff out/x/latest 'odradek run x.json --seed 7'\n"
               "\n"
               "Exit codes: 0 the runs are identical; 1 they differ; otherwise as for `run`.\n";
    if (verb == "debug")
        return "Examples:\n"
               "  odradek debug x.json --seed 7\n"
               "  printf 'run 20s\\nstep\\nwhy\\nshow orders-0\\n' | odradek debug x.json\n"
               "\n"
               "Type `help` at the prompt to list commands. Arrow keys recall earlier ones.\n";
    if (verb == "sweep")
        return "Examples:\n  odradek sweep scenarios/chaos --seeds 1..1000 --out night\n  odradek "
               "sweep x.json --set '/run/kafka=[3.9,4.4]' --seeds 50 --keep-going\n  odradek sweep "
               "chaos --seeds 100000 --time-budget 10m --report junit=sweep.xml\n  odradek sweep "
               "chaos --seeds 10000 --shard 3/8 --out shard-3\n\nA sweep reports each failure with "
               "a command that repeats it, and any `sometimes`\ncondition that no run reached. It "
               "stops at the first failure unless you pass\n--keep-going. With --out, the same "
               "command resumes an interrupted sweep; a\ndifferent sweep needs --replace to use "
               "that folder.\nExit codes are the same as for `run`. An incomplete sweep never "
               "exits with 0.\n";
    if (verb == "test")
        return "Examples:\n"
               "  odradek test chaos.json --seeds 1..50 -- python3 billing.py\n"
               "  odradek test chaos.json --instances 2 -- ./billing --brokers '{bootstrap}'\n"
               "  odradek test chaos.json --real-time --env DB_URL --check ./audit -- ./billing\n"
               "\n"
               "The program finds the cluster in KAFKA_BOOTSTRAP_SERVERS. Each failure is run\n"
               "again, and counts even if it does not repeat. Earlier results are never reused.\n"
               "Programs run with your permissions: this is not a security sandbox.\n"
               "Exit codes are the same as for `run`.\n";
    if (verb == "merge")
        return "Example:\n  odradek merge shard-1 shard-2 shard-3 --out all\n\nThe merged result "
               "is the same as if one machine had run the whole sweep. If a\nshard is missing or "
               "incomplete, the command names it, reports the available\nruns, and exits with 2 "
               "unless one of them failed.\n";
    if (verb == "museum")
        return "Examples:\n  odradek museum list\n  odradek museum run truncation-high-watermark "
               "--until-caught\n  odradek museum run --all --seeds 100\n\nAn exhibit is a scenario "
               "that reproduces a bug by changing a protocol switch,\nfeature or setting. The bug "
               "is caught when a run violates one of the exhibit's\ninvariants. With the fix, the "
               "same seeds must pass.\nExit codes: 0 the bug is caught and the fix passes; 1 the "
               "bug is missed or the\nfix fails; otherwise the same as for `run`.\n";
    if (verb == "check")
        return "Examples:\n"
               "  odradek check history.ndjson\n"
               "  odradek run leader-crash --out out && odradek check out/leader-crash/latest\n"
               "  odradek check history.ndjson --format json | jq .errors\n"
               "\n"
               "Each operation has two lines of JSON, its invocation and its completion:\n"
               "  {\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"send\",\n"
               "   \"value\":[[\"send\",\"x\",\"a\"]]}\n"
               "  {\"index\":1,\"time\":9,\"process\":0,\"type\":\"ok\",\"f\":\"send\",\n"
               "   \"value\":[[\"send\",\"x\",[7,\"a\"]]]}\n"
               "(The lines are wrapped here.) A poll is written as "
               "[\"poll\",{\"x\":[[7,\"a\"]]}].\n"
               "Exit codes: 0 valid; 1 anomalies found; 65 malformed history; 74 I/O error.\n";
    if (verb == "course")
        return "Examples:\n  odradek course\n  odradek course 3 --terminal\n\nTo write your own "
               "lesson, see course/your-own.md in share/odradek of an\ninstalled package, or in "
               "scenarios of a checkout.\n";
    if (verb == "examples")
        return "Examples:\n"
               "  odradek examples\n"
               "  odradek examples copy leader-crash\n"
               "  odradek run leader-crash --story\n";
    if (verb == "invariants")
        return "Examples:\n"
               "  odradek invariants\n"
               "  odradek invariants lost-write\n";
    if (verb == "validate")
        return "Exit codes: 0 valid, possibly with warnings; 65 invalid; 74 I/O error.\n";
    if (verb == "configs")
        return "Examples:\n"
               "  odradek configs min.insync.replicas\n"
               "  odradek configs --scope producer --kafka 3.9\n";
    if (verb == "kafka-topics")
        return "Example:\n"
               "  odradek run x.json --out out\n"
               "  odradek kafka-topics --describe --run out/x/latest --at 10.2s\n"
               "\n"
               "The command replays the saved run up to the --at time.\n";
    if (verb == "kafka-consumer-groups")
        return "Examples:\n"
               "  odradek kafka-consumer-groups --list --run out/x/latest\n"
               "  odradek kafka-consumer-groups --describe --group billing --run out/x/latest "
               "--at 30s\n"
               "  odradek kafka-consumer-groups --reset-offsets --group billing --all-topics "
               "--shift-by -10 --run out/x/latest\n";
    if (verb == "kafka-configs")
        return "Examples:\n"
               "  odradek kafka-configs --describe --topic orders --run out/x/latest\n"
               "  odradek kafka-configs --describe --group billing --all --run out/x/latest\n"
               "  odradek kafka-configs --describe --broker 1 --all --run out/x/latest\n";
    if (verb == "kafka-metadata-quorum")
        return "Examples:\n"
               "  odradek kafka-metadata-quorum describe --status --run out/x/latest\n"
               "  odradek kafka-metadata-quorum describe --replication --run out/x/latest\n";
    if (verb == "kafka-reassign-partitions")
        return "Examples:\n"
               "  odradek kafka-reassign-partitions --list --run out/x/latest --at 35s\n"
               "  odradek kafka-reassign-partitions --verify \\\n"
               "      --reassignment-json-file moves.json --run out/x/latest\n";
    if (verb == "kafka-leader-election")
        return "Example:\n"
               "  odradek kafka-leader-election --election-type preferred \\\n"
               "      --all-topic-partitions --run out/x/latest --at 35s\n"
               "\n"
               "The command replays the saved run up to the --at time, sends the request to the\n"
               "controller and waits for the response. The run folder is not modified.\n";
    if (verb == "kafka-get-offsets")
        return "Examples:\n"
               "  odradek kafka-get-offsets --topic orders --run out/x/latest --at 35s\n"
               "  odradek kafka-get-offsets --topic-partitions orders:0-2 --time earliest \\\n"
               "      --run out/x/latest\n"
               "\n"
               "The command replays the saved run up to the --at time and queries the leaders.\n"
               "Partitions without a matching offset are omitted.\n";
    if (verb == "kafka-delete-records")
        return "Example:\n"
               "  echo "
               "'{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":100}],"
               "\"version\":1}' \\\n"
               "      > offsets.json\n"
               "  odradek kafka-delete-records --offset-json-file offsets.json \\\n"
               "      --run out/x/latest --at 35s\n"
               "\n"
               "The command replays the saved run up to the --at time, sends the request to the\n"
               "leaders and waits for the responses. The run folder is not modified.\n";
    if (verb == "kafka-log-dirs")
        return "Example:\n"
               "  odradek kafka-log-dirs --describe --broker-list 1,2 --topic-list orders \\\n"
               "      --run out/x/latest --at 35s\n";
    if (verb == "completions")
        return "Examples:\n"
               "  odradek completions bash > ~/.local/share/bash-completion/completions/odradek\n"
               "  odradek completions fish > ~/.config/fish/completions/odradek.fish\n";
    return "";
}

std::string verb_rows()
{
    std::string text;
    std::string_view group;
    for (Verb const& verb : verbs()) {
        if (group != verb.group)
            text += fmt::format("{}{}:\n", text.empty() ? "" : "\n", verb.group);
        group = verb.group;
        text += row(verb.name, verb.doc);
    }
    return text + "\n";
}

}  // namespace

std::string short_help()
{
    return fmt::format(
        "odradek: what would Kafka do?\n\n  odradek run first-failure\n  odradek run leader-crash "
        "--seed 7 --story\n\n{}Run `odradek help COMMAND` for options and examples.\n",
        verb_rows());
}

std::string help_of(std::string_view name)
{
    std::vector<VerbInfo> const commands = describe_commands(verbs());
    std::vector<std::string_view> names;
    for (VerbInfo const& verb : commands) {
        if (verb.name == name) {
            if (name.empty())
                return fmt::format("{}\n\nUsage: odradek COMMAND [OPTION]...\n\n{}Options:\n{}",
                                   verb.doc, verb_rows(), options_of(verb));
            std::string const examples = examples_of(name);
            std::string about;
            flow(about, 0, 0, verb.doc);
            return fmt::format("{}\nUsage: {}\n\n{}{}{}", about, usage_of(verb), options_of(verb),
                               examples.empty() ? "" : "\n", examples);
        }
        if (!verb.name.empty())
            names.push_back(verb.name);
    }
    throw usage_error(fmt::format("unknown command \"{}\"", name),
                      kafka::did_you_mean(kafka::nearest_names(name, names)));
}

namespace {

struct HelpArguments {
    std::string verb;
};

}  // namespace

static ExitCode help(HelpArguments const& arguments)
{
    fmt::print("{}", help_of(arguments.verb));
    return ExitCode::held;
}

static void help_options(Options& options, HelpArguments& a)
{
    options.value("COMMAND", a.verb, "COMMAND",
                  "Command to describe. Omit it to list all commands.");
}

Verb help_verb() { return {help_options, help}; }

}  // namespace odradek::cli
