#include "tools/cli/runner/options/command_line.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string_view>
#include <utility>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/input/passwords.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/options/done_elsewhere.h"

namespace odradek::cli {

namespace {

// The program as CLI11 knows it, and what is to be done of each verb.
class Line {
public:
    explicit Line(std::vector<Subcommand> const& verbs, std::string const& behind_verb = {})
    {
        app.name("odradek");
        app.description("What would Kafka do? A deterministic simulator of Apache Kafka clusters.");
        app.set_help_flag();
        Options options(app);
        options.flag("-h,--help", typed.help, "Show this help, or the help of a command.");
        options.flag("--version", typed.version, "Show the version and the build.");
        app.require_subcommand(0, 1);
        app.allow_extras();
        for (Subcommand const& verb : verbs) {
            CLI::App* const known = app.add_subcommand(verb.name, verb.doc);
            known->allow_extras();  // We say ourselves what is not known: CLI11 lists it backwards.
            Options behind(*known, behind_verb);
            deeds[verb.name] = verb.declare(behind);
            program_commands[verb.name] = behind.program_command();
            behind.flag("-h,--help", typed.help, "Show this help.");
        }
    }

    CLI::App app;
    Command typed;
    std::map<std::string, Subcommand::Deed> deeds;
    std::map<std::string, std::vector<std::string>*> program_commands;  // Null for most verbs.
};

OptionInfo info_of(CLI::Option const& option)
{
    OptionInfo info;
    for (std::string const& name : option.get_lnames())
        info.names.push_back("--" + name);
    for (std::string const& name : option.get_snames())
        info.names.push_back("-" + name);
    info.positional = option.get_positional();
    if (option.get_items_expected_max() != 0)
        info.value = option.get_type_name();
    if (info.positional)
        info.names = {info.value};
    info.doc = option.get_description();
    info.repeats = option.get_items_expected_max() > 1 ||
                   option.get_multi_option_policy() == CLI::MultiOptionPolicy::TakeAll;
    return info;
}

VerbInfo info_of(CLI::App const& app, std::string name)
{
    VerbInfo info{std::move(name), app.get_description(), {}};
    for (CLI::Option const* option : app.get_options())
        info.options.push_back(info_of(*option));
    return info;
}

// What is left over is a misspelt option, a misspelt verb, or one word too many.
void refuse_extras(CLI::App const& app, std::string const& verb)
{
    std::vector<std::string> const extras = app.remaining();
    if (extras.empty())
        return;
    auto const is_option = [](std::string const& text) {
        return text.size() > 1 && text[0] == '-';
    };
    if (verb.empty() && !is_option(extras.front())) {
        if (std::string_view const instead = done_instead_of(extras.front()); !instead.empty())
            throw usage_error(fmt::format("unknown command \"{}\"", extras.front()),
                              std::string(instead));
        std::vector<std::string> names;
        for (CLI::App const* each : app.get_subcommands({}))
            names.push_back(each->get_name());
        throw usage_error(fmt::format("unknown command \"{}\"", extras.front()),
                          kafka::did_you_mean(
                              kafka::nearest_names(extras.front(), {names.begin(), names.end()})));
    }
    auto const first_option = std::find_if(extras.begin(), extras.end(), is_option);
    VerbInfo const info = info_of(app, verb);
    if (first_option != extras.end()) {
        std::string const typed = first_option->substr(0, first_option->find('='));
        if (std::string_view const instead = done_instead_of(verb, typed); !instead.empty())
            throw usage_error(fmt::format("{} does not support {}", verb, typed),
                              std::string(instead));
        std::vector<std::string_view> known;
        for (OptionInfo const& option : info.options)
            for (std::string const& name : option.names)
                if (name.starts_with("--"))
                    known.push_back(std::string_view{name}.substr(2));
        std::string const bare = typed.substr(std::min(typed.size(), typed.find_first_not_of('-')));
        std::vector<std::string> near;
        for (std::string_view name : kafka::nearest_names(bare, known))
            near.push_back("--" + std::string{name});
        throw usage_error(fmt::format("unknown option {}", typed),
                          kafka::did_you_mean({near.begin(), near.end()}));
    }
    throw usage_error(fmt::format("unexpected argument \"{}\"", extras.front()));
}

// CLI11's complaints begin with the option's name; the rest is in its words, not in ours.
UserError in_our_words(CLI::ParseError const& error, int argc, char const* const* argv)
{
    std::string const text = error.what();
    std::string const option = text.substr(0, text.find(':'));
    std::size_t const flag = text.find(" was given a disallowed flag override");
    if (flag != std::string::npos)
        return usage_error(
            fmt::format("{}{} takes no value", flag == 1 ? "-" : "--", text.substr(0, flag)));
    if (error.get_name() == "ArgumentMismatch" && option.starts_with("-")) {
        auto const times = std::count_if(argv, argv + argc, [&](std::string_view argument) {
            return argument == option || argument.starts_with(option + "=");
        });
        return usage_error(times > 1 ? fmt::format("{} is given {} times", option, times)
                                     : fmt::format("{} needs a value", option));
    }
    return usage_error(text);
}

// Whether a word is an operand, such as FILE, although the option could take it as a value.
bool is_operand_after(CLI::Option const& option, std::string const& word)
{
    std::string const type = option.get_type_name();
    std::error_code ignored;
    return (type.find('=') != std::string::npos && word.find('=') == std::string::npos) ||
           (type.starts_with('/') && word.find_first_of("/[") != 0) ||
           (word.ends_with(".json") && std::filesystem::is_regular_file(word, ignored));
}

// CLI11 gives a repeatable option all words up to the next option. `--set /a=1 /b=2` relies on
// that, but `--set /a=1 FILE` needs a "--" before FILE, which only ends the list of values.
void end_value_lists(CLI::App const& verb, std::vector<char const*>& words)
{
    if (verb.get_options([](CLI::Option const* each) { return each->get_positional(); }).empty())
        return;
    CLI::Option const* option = nullptr;
    for (std::size_t i = 1; i < words.size(); ++i) {
        std::string const word = words[i];
        if (word.size() > 1 && word[0] == '-') {
            std::size_t const equals = word.find('=');
            option = verb.get_option_no_throw(word.substr(0, equals));
            if (option && option->get_items_expected_min() > 0 && equals >= word.size() - 1)
                ++i;  // The required value.
        } else if (option && option->get_allow_extra_args() && is_operand_after(*option, word)) {
            words.insert(words.begin() + static_cast<std::ptrdiff_t>(i), "--");
            option = nullptr;
        }
    }
}

// These options are printed in repeat commands and saved with runs.
void mask_setting_arguments(std::vector<std::string>& words)
{
    for (std::size_t i = 1; i < words.size() && words[i] != "--"; ++i)
        for (std::string const option : {"--set", "--set-left", "--set-right", "--try", "--then"})
            if (words[i - 1] == option)
                words[i] = kafka::mask_setting(words[i]);
            else if (words[i].starts_with(option + "="))
                words[i] = option + "=" + kafka::mask_setting(words[i].substr(option.size() + 1));
}

}  // namespace

Command parse_command(int argc, char const* const* given, std::vector<Subcommand> const& verbs)
{
    // A link to the program with the name of one of Kafka's tools is that verb, and verbs may be
    // called as Kafka calls them, "kafka-topics.sh".
    std::vector<std::string> words(given, given + argc);
    std::string const name = argc > 0 ? without_sh(words.front()) : std::string{};
    if (name.starts_with("kafka-") && name.find('/') == std::string::npos)
        words.insert(words.begin() + 1, name);
    for (std::size_t i = 1; i < std::min<std::size_t>(words.size(), 3); ++i)
        if (i == 1 || words[1] == "help")
            words[i] = without_sh(words[i]);
    auto const named =
        std::find_if(words.begin() + std::min(argc, 1), words.end(), [](std::string const& word) {
            return !word.starts_with('-') && word != "help";
        });
    for (Subcommand const& verb : verbs)
        if (named != words.end() && *named == verb.name && verb.prepare != nullptr)
            verb.prepare();
    mask_setting_arguments(words);
    std::vector<char const*> pointers;
    for (std::string const& word : words)
        pointers.push_back(word.c_str());
    char const* const* const argv = pointers.data();
    argc = static_cast<int>(pointers.size());

    std::string behind;
    for (int i = 2; i < argc; ++i)
        behind += (i == 2 ? "" : " ") + kafka::mask_passwords(argv[i]);
    Line line(verbs, behind);
    if (auto* const program = named == words.end() ? nullptr : line.program_commands[*named]) {
        auto const separator = std::find(named, words.end(), "--");
        argc = static_cast<int>(separator - words.begin());
        if (separator != words.end())
            program->assign(separator + 1, words.end());
    }
    std::vector<char const*> separated(argv, argv + argc);
    if (named != words.end() && line.deeds.contains(*named))
        end_value_lists(*line.app.get_subcommand(*named), separated);
    try {
        line.app.parse(static_cast<int>(separated.size()), separated.data());
    } catch (CLI::ParseError const& error) {
        throw in_our_words(error, argc, argv);
    }
    refuse_extras(line.app, {});
    for (CLI::App const* verb : line.app.get_subcommands()) {
        refuse_extras(*verb, verb->get_name());
        line.typed.verb = verb->get_name();
        line.typed.perform = line.deeds.at(line.typed.verb);
    }
    return std::move(line.typed);
}

std::vector<VerbInfo> describe_commands(std::vector<Subcommand> const& verbs)
{
    Line const line(verbs);
    std::vector<VerbInfo> commands{info_of(line.app, {})};
    for (Subcommand const& verb : verbs) {
        commands.push_back(info_of(*line.app.get_subcommand(verb.name), verb.name));
        commands.back().takes_program = line.program_commands.at(verb.name) != nullptr;
        commands.back().examples = verb.examples;
    }
    return commands;
}

}  // namespace odradek::cli
