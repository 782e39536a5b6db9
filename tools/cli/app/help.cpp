#include "tools/cli/app/help.h"

#include <vector>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "tools/cli/app/option_groups.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/runner/options/command_line.h"
#include "tools/cli/runner/options/done_elsewhere.h"

namespace odradek::cli {

namespace {

constexpr std::size_t indent = 30;
constexpr std::string_view first_examples =
    "Examples:\n"
    "  odradek run first-run       # See a loss of records beside its fix.\n"
    "  odradek new > cluster.json  # Write a scenario for your cluster.\n"
    "  odradek assess checkout --only broker-crash  # Test one failure.\n\n";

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

std::string option_rows(std::vector<OptionInfo> const& options)
{
    std::string text;
    for (OptionInfo const& option : options) {
        std::string doc = option.doc;
        for (std::string const& name : option.names)
            if (name.starts_with("--") && name != option.names.front())
                doc += " Alias: " + name + ".";
        text += row(label(option), doc);
    }
    return text;
}

std::string options_of(VerbInfo const& verb)
{
    std::string text;
    for (OptionGroup const& group : group_options(verb)) {
        if (!group.title.empty())
            text += fmt::format("\n{} options:\n", group.title);
        text += option_rows(group.options);
        if (group.title.empty() && verb.takes_program)
            text += row("-- COMMAND...",
                        std::string{verb.name == "serve"
                                        ? "Command to run, with its arguments. {bootstrap} and "
                                          "{registry}"
                                        : "Program to test, with its arguments. {bootstrap}, "
                                          "{instance}, {data}, {port}, {registry} and {tls}"} +
                            " are substituted; nothing else is interpreted.");
    }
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

// The list of commands has one entry for all of these.
bool is_kafka_command(Subcommand const& verb)
{
    return std::string_view{verb.name}.starts_with("kafka-");
}

std::string verb_rows()
{
    std::string text;
    std::string_view group;
    for (Subcommand const& verb : verbs()) {
        if (group != verb.group)
            text += fmt::format("{}{}:\n", text.empty() ? "" : "\n", verb.group);
        if (!is_kafka_command(verb))
            text += row(verb.name, verb.doc);
        else if (group != verb.group)
            text += row(
                "kafka-*",
                "kafka-topics, kafka-consumer-groups and others. `odradek help kafka` lists them.");
        group = verb.group;
    }
    return text + "\n";
}

}  // namespace

std::string short_help()
{
    return fmt::format("odradek: what would Kafka do?\n\n{}{}Run `odradek help COMMAND` for "
                       "options and examples.\n",
                       first_examples, verb_rows());
}

std::string help_of(std::string_view name)
{
    if (name == "kafka" || name == "kafka-*") {
        std::string text = "Usage: odradek COMMAND [OPTION]...\n\n";
        for (Subcommand const& verb : verbs())
            if (is_kafka_command(verb))
                text += row(verb.name, verb.doc);
        return text;
    }
    std::vector<VerbInfo> const commands = describe_commands(verbs());
    std::vector<std::string_view> names;
    for (VerbInfo const& verb : commands) {
        if (verb.name == name) {
            if (name.empty())
                return fmt::format("{}\n\n{}Usage: odradek COMMAND [OPTION]...\n\n{}Options:\n{}",
                                   verb.doc, first_examples, verb_rows(), options_of(verb));
            std::string const& examples = verb.examples;
            std::string about;
            flow(about, 0, 0, verb.doc);
            return fmt::format("{}\nUsage: {}\n\n{}{}{}", about, usage_of(verb), options_of(verb),
                               examples.empty() ? "" : "\n", examples);
        }
        if (!verb.name.empty())
            names.push_back(verb.name);
    }
    std::string const instead{done_instead_of(name)};
    throw usage_error(fmt::format("unknown command \"{}\"", name),
                      instead.empty() ? kafka::did_you_mean(kafka::nearest_names(name, names))
                                      : instead);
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

Subcommand help_verb() { return {help_options, help}; }

}  // namespace odradek::cli
