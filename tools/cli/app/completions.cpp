// `odradek completions SHELL`: scripts made from the options themselves.
#include <algorithm>
#include <cstdio>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "tools/cli/app/help.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/command_line.h"

namespace odradek::cli {

namespace {

struct CompletionsArguments {
    std::string shell;
};

std::string in_single_quotes(std::string_view text)
{
    std::string quoted;
    for (char const c : text)
        quoted += c == '\'' ? std::string{"'\\''"} : std::string(1, c);
    return "'" + quoted + "'";
}

// Of "N|random": "N" and "random".
std::vector<std::string_view> choices_of(OptionInfo const& option)
{
    std::vector<std::string_view> choices;
    for (std::string_view rest = option.value; !rest.empty();) {
        std::size_t const end = std::min(rest.find('|'), rest.size());
        choices.push_back(rest.substr(0, end));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return choices;
}

bool takes_one_of(OptionInfo const& option, std::initializer_list<std::string_view> placeholders)
{
    std::vector<std::string_view> const choices = choices_of(option);
    return std::any_of(choices.begin(), choices.end(), [&](std::string_view choice) {
        if (choice.ends_with("..."))
            choice.remove_suffix(3);
        return std::find(placeholders.begin(), placeholders.end(), choice) != placeholders.end();
    });
}

// A run is the folder that it has left, or a scenario.
bool takes_file(OptionInfo const& option)
{
    return takes_one_of(option, {"FILE", "HISTORY", "RUN", "FOLDER"});
}
bool takes_folder(OptionInfo const& option) { return takes_one_of(option, {"DIR"}); }

// What can be typed as it stands; placeholders are in capitals.
std::string words_of(OptionInfo const& option)
{
    std::string words;
    for (std::string_view const choice : choices_of(option))
        if (std::all_of(choice.begin(), choice.end(),
                        [](char c) { return (c >= 'a' && c <= 'z') || c == '-'; }))
            words += (words.empty() ? "" : " ") + std::string{choice};
    return words;
}

std::string verb_names(std::vector<VerbInfo> const& commands)
{
    std::string names;
    for (VerbInfo const& verb : commands)
        if (!verb.name.empty())
            names += (names.empty() ? "" : " ") + verb.name;
    return names;
}

std::string option_names(VerbInfo const& verb)
{
    std::string names;
    for (OptionInfo const& option : verb.options)
        if (!option.positional)
            for (std::string const& name : option.names)
                names += (names.empty() ? "" : " ") + name;
    return names;
}

// What the positionals of the verb can be.
std::string bash_positionals(VerbInfo const& verb, std::vector<VerbInfo> const& commands)
{
    std::string all;
    for (OptionInfo const& option : verb.options) {
        if (!option.positional)
            continue;
        std::string const words =
            option.value == "COMMAND" ? verb_names(commands) : words_of(option);
        std::string const among = takes_file(option)     ? "-f"
                                  : takes_folder(option) ? "-d"
                                  : option.value == "KEY"
                                      ? "-W \"$(odradek configs 2>/dev/null | cut -d' ' -f1)\""
                                      : "-W " + in_single_quotes(words);
        all += fmt::format("{}$(compgen {} -- \"$word\")", all.empty() ? "" : " ", among);
    }
    return fmt::format("COMPREPLY=({})", all);
}

void print_bash(std::vector<VerbInfo> const& commands)
{
    fmt::print("# bash completion of odradek\n"
               "_odradek()\n{{\n"
               "    local word=${{COMP_WORDS[COMP_CWORD]}} previous=${{COMP_WORDS[COMP_CWORD-1]}}\n"
               "    local verb= i\n"
               "    for ((i = 1; i < COMP_CWORD; i++)); do\n"
               "        [[ ${{COMP_WORDS[i]}} == -* ]] || {{ verb=${{COMP_WORDS[i]}}; break; }}\n"
               "    done\n"
               "    COMPREPLY=()\n"
               "    for (( ; i < COMP_CWORD; i++)); do\n"
               "        [[ ${{COMP_WORDS[i]}} == -- ]] || continue\n"
               "        ((i + 1 < COMP_CWORD)) || COMPREPLY=($(compgen -c -- \"$word\"))\n"
               "        COMPREPLY+=($(compgen -f -- \"$word\"))\n"
               "        return\n"
               "    done\n"
               "    case $verb,$previous in\n");
    for (VerbInfo const& verb : commands)
        for (OptionInfo const& option : verb.options) {
            if (option.positional || option.value.empty())
                continue;
            std::string const words = words_of(option);
            std::string const reply =
                takes_folder(option) ? "COMPREPLY=($(compgen -d -- \"$word\"))"
                : takes_file(option) ? "COMPREPLY=($(compgen -f -- \"$word\"))"
                : words.empty()      ? ":"
                                     : fmt::format("COMPREPLY=($(compgen -W {} -- \"$word\"))",
                                                   in_single_quotes(words));
            for (std::string const& name : option.names)
                fmt::print("        {},{}) {}; return ;;\n", verb.name, name, reply);
        }
    fmt::print("    esac\n"
               "    case $verb,$word in\n");
    for (VerbInfo const& verb : commands) {
        fmt::print("        {},-*) COMPREPLY=($(compgen -W {} -- \"$word\")) ;;\n", verb.name,
                   in_single_quotes(option_names(verb)));
        if (!verb.name.empty())
            fmt::print("        {},*) {} ;;\n", verb.name, bash_positionals(verb, commands));
    }
    fmt::print("        ,*) COMPREPLY=($(compgen -W {} -- \"$word\")) ;;\n"
               "    esac\n"
               "}}\n"
               "complete -o filenames -o bashdefault -F _odradek odradek\n",
               in_single_quotes(verb_names(commands)));
}

// In zsh's _arguments, colons and brackets are syntax.
std::string zsh_doc(std::string_view doc)
{
    std::string text;
    for (char const c : doc) {
        if (c == '[' || c == ']' || c == ':')
            text += '\\';
        text += c;
    }
    return text;
}

std::string zsh_action(OptionInfo const& option, std::vector<VerbInfo> const& commands)
{
    if (takes_file(option))
        return "_files";
    if (takes_folder(option))
        return "_files -/";
    if (option.value == "COMMAND")
        return fmt::format("({})", verb_names(commands));
    if (option.value == "KEY")
        return "(${(f)\"$(odradek configs 2>/dev/null | cut -d\" \" -f1)\"})";
    std::string const words = words_of(option);
    return words.empty() ? " " : fmt::format("({})", words);
}

void print_zsh(std::vector<VerbInfo> const& commands)
{
    fmt::print("#compdef odradek\n"
               "_odradek()\n{{\n"
               "    local -a verbs\n"
               "    verbs=(\n");
    for (VerbInfo const& verb : commands)
        if (!verb.name.empty())
            fmt::print("        {}\n", in_single_quotes(verb.name + ":" + zsh_doc(verb.doc)));
    fmt::print("    )\n"
               "    if (( CURRENT == 2 )); then\n"
               "        _describe command verbs\n"
               "        return\n"
               "    fi\n"
               "    local verb=$words[2]\n"
               "    shift words\n"
               "    (( CURRENT-- ))\n"
               "    case $verb in\n");
    for (VerbInfo const& verb : commands) {
        if (verb.name.empty())
            continue;
        fmt::print("        {})\n            _arguments{}", verb.name,
                   verb.takes_program ? " -S" : "");
        int position = 0;
        for (OptionInfo const& option : verb.options) {
            if (option.positional) {
                fmt::print(" \\\n                {}",
                           in_single_quotes(fmt::format(
                               "{}:{}:{}", option.repeats ? "*" : std::to_string(++position),
                               option.value, zsh_action(option, commands))));
                continue;
            }
            for (std::string const& name : option.names) {
                std::string spec =
                    (option.repeats ? "*" : "") + name + "[" + zsh_doc(option.doc) + "]";
                if (!option.value.empty())
                    spec += ":" + zsh_doc(option.value) + ":" + zsh_action(option, commands);
                fmt::print(" \\\n                {}", in_single_quotes(spec));
            }
        }
        fmt::print("\n            ;;\n");
    }
    fmt::print("    esac\n"
               "}}\n"
               "_odradek \"$@\"\n");
}

void print_fish(std::vector<VerbInfo> const& commands)
{
    fmt::print("# fish completion of odradek\ncomplete -c odradek -f\n");
    for (VerbInfo const& verb : commands) {
        if (!verb.name.empty())
            fmt::print("complete -c odradek -n __fish_use_subcommand -a {} -d {}\n", verb.name,
                       in_single_quotes(verb.doc));
        std::string const when = verb.name.empty()
                                     ? "__fish_use_subcommand"
                                     : fmt::format("\"__fish_seen_subcommand_from {}\"", verb.name);
        for (OptionInfo const& option : verb.options) {
            std::string line = "complete -c odradek -n " + when;
            std::string const words =
                option.value == "COMMAND" ? verb_names(commands) : words_of(option);
            if (!option.positional)
                for (std::string const& name : option.names)
                    line +=
                        name.starts_with("--") ? " -l " + name.substr(2) : " -s " + name.substr(1);
            if (!option.value.empty() && !option.positional)
                line += takes_file(option) ? " -r" : " -x";
            if (takes_file(option))
                line += " -F";
            else if (takes_folder(option))
                line += " -a '(__fish_complete_directories)'";
            else if (option.value == "KEY")
                line += " -a '(odradek configs 2>/dev/null | cut -d\" \" -f1)'";
            else if (!words.empty())
                line += " -a " + in_single_quotes(words);
            fmt::print("{} -d {}\n", line, in_single_quotes(option.doc));
        }
    }
}

}  // namespace

static ExitCode completions(CompletionsArguments const& arguments)
{
    if (arguments.shell.empty())
        throw usage_error("completions needs a shell", "choose bash, zsh or fish");
    std::string_view const shell = choose("SHELL", arguments.shell, {"bash", "zsh", "fish"});
    std::vector<VerbInfo> const commands = describe_commands(verbs());
    if (shell == "bash")
        print_bash(commands);
    else if (shell == "zsh")
        print_zsh(commands);
    else
        print_fish(commands);
    return ExitCode::held;
}

static void completions_options(Options& options, CompletionsArguments& a)
{
    options.value("SHELL", a.shell, "bash|zsh|fish", "Shell to generate the script for.");
}

Subcommand completions_verb()
{
    return {completions_options, completions,
            "Examples:\n"
            "  odradek completions bash > ~/.local/share/bash-completion/completions/odradek\n"
            "  odradek completions fish > ~/.config/fish/completions/odradek.fish\n"};
}

}  // namespace odradek::cli
