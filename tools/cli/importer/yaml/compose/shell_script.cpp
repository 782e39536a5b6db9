#include "tools/cli/importer/yaml/compose/shell_script.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/compose/resolved_service.h"
#include "tools/cli/importer/yaml/compose/shell_syntax.h"

namespace odradek::importer {

namespace {

using ShellBlock = std::span<ShellStatement const>;

std::string joined_words(Words const& words) { return fmt::format("{}", fmt::join(words, " ")); }

// The statements up to the keyword that closes the loop or braces at the start of `block`.
ShellBlock leading_shell_block(ShellBlock block)
{
    int depth = 0;
    for (std::size_t i = 0; i < block.size(); ++i) {
        std::string const& word = block[i].words[0];
        if (equals_one_of(word, {"{", "do"}))
            ++depth;
        else if (equals_one_of(word, {"}", "done"}) && --depth <= 0)
            return block.first(i + 1);
    }
    return block;
}

// The name, a plus sign, and an array without its closing parenthesis or a single value.
std::optional<Captures> shell_assignment(std::string const& word)
{
    static Pattern const assignment(R"((?s)([A-Za-z_]\w*)(\+?)=(?:(\(.*)\)|(.*)))");
    return assignment.match(word);
}

bool is_shell_file(std::string const& file)
{
    static Pattern const interpreter(R"(#!.*\b(?:ba|da|a|z|k)?sh\b)");
    std::string start(80, '\n');
    std::ifstream(file, std::ios::binary).read(start.data(), std::ssize(start));
    return start.starts_with("#!") ? interpreter.starts(start) : file.ends_with(".sh");
}

class ScriptReader {
public:
    explicit ScriptReader(YamlNode const& service) : service_(service)
    {
        for (YamlNode const& variable : service["environment"].children)
            initial_.variables[variable.key] = {variable.text};
        initial_.variables["IFS"] = {" \t\n"};
        initial_.directory = "/" / std::filesystem::path{service["working_dir"].text};
    }

    // `start` is the origin of a command in the Compose file.
    void read(Origin const& start, Words words)
    {
        shell_ = initial_;
        origin_ = {start.file, start.line};
        run_command(std::move(words), {});
    }

    std::vector<ScriptCommand> commands;

private:
    struct Function {
        std::vector<ShellStatement> body;
        std::string file;
    };
    struct Shell {
        std::map<std::string, Words> variables;  // Only an array has several words.
        std::map<std::string, Function> functions;
        Words arguments;  // From $1.
        std::filesystem::path directory;
        std::string file;  // Empty for a script in the Compose file.
    };

    static Words unknown() { return {std::string{unknown_script_text}}; }

    void charge(std::size_t bytes)
    {
        constexpr std::size_t step = 256;
        if ((work_ += bytes + step) > std::size_t{32} << 20U || depth_ > 32)
            refuse(origin_, "the script has too many steps or levels", "simplify it");
    }

    Shell copy_of_shell()
    {
        for (auto const& [name, value] : shell_.variables)
            charge(joined_words(value).size());
        return shell_;
    }

    std::optional<Words> value_of(std::string const& name) const
    {
        if (name == "@" || name == "*")
            return shell_.arguments;
        if (name.size() == 1 && name[0] >= '1' && name[0] <= '9') {
            auto const index = static_cast<std::size_t>(name[0] - '1');
            return Words{index < shell_.arguments.size() ? shell_.arguments[index] : ""};
        }
        service_["environment"][name].reported = true;
        auto const found = shell_.variables.find(name);
        return found == shell_.variables.end() ? std::nullopt : std::optional{found->second};
    }

    // `text` is one reference to a variable, or a command substitution.
    Words substitute(std::string_view text)
    {
        static Pattern const variable(
            R"((?s)\$(?:\{(\w+|[@*])(\[[@*]\])?(?:(:?[-=?])(.*))?\}|(\w+|[@*])))");
        static Pattern const command(R"((?s)\$\((.*)\)|`(.*)`)");
        if (auto const inner = command.match(text))
            run_script(std::string{(*inner)[1]}.append((*inner)[2]), line_offset());
        auto const parts = variable.match(text);
        if (!parts)
            return unknown();
        std::optional<Words> value = value_of(std::string{(*parts)[1]}.append((*parts)[5]));
        std::string_view const operation = (*parts)[3];
        if (contains_one_of(operation, {"-", "="}) &&
            (!value || (operation[0] == ':' && joined_words(*value).empty())))
            return {joined_words(expand((*parts)[4], true))};
        if (value && value->size() > 1 && !contains_one_of(text, {"@", "*"}))
            value->resize(1);
        return value.value_or(unknown());
    }

    // The words that the shell makes of one word as it is written.
    Words expand(std::string_view text, bool is_one_word = false)
    {
        static Pattern const name(R"(^\$(?:[A-Za-z_]\w*|[\d@*#?$!]))");
        static Pattern const unsupported(R"(^(?:\{[^{}]*(?:,|\.\.)[^{}]*\}|\$'))");
        ++depth_;
        Words words;
        bool is_open = false;  // The last word can continue.
        bool is_quoted = false;
        bool has_empty_list = false;  // As in "$@", which then is no word at all.
        auto const append = [&](std::string_view part) {
            charge(part.size() * 2);
            (std::exchange(is_open, true) ? words.back() : words.emplace_back()).append(part);
        };
        while (!text.empty()) {
            char const c = text[0];
            std::size_t size =
                c == '"' || c == '(' || (is_quoted && c == '\'') ? 1 : end_of_shell_token(text, 0);
            if (auto const simple = c == '$' ? name.find(text) : std::nullopt)
                size = simple->front().size();
            std::string_view const token = text.substr(0, size);
            if (c == '"') {
                is_quoted = !is_quoted;
                append("");
            } else if (size == 1) {
                append(!is_quoted && unsupported.starts(text) ? unknown()[0] : std::string{c});
            } else if (c == '\'') {
                append(token.substr(1, size - 2));
            } else if (c == '\\' && token[1] != '\n') {
                append(is_quoted && token.find_first_of("\"$`\\", 1) != 1 ? token
                                                                          : token.substr(1));
            } else if (c != '\\') {
                Words const values = substitute(token);
                has_empty_list =
                    has_empty_list || (values.empty() && contains_one_of(token, {"@"}));
                std::string const all = joined_words(values);
                bool const splits = !is_quoted && !is_one_word;
                is_open = is_open && !(splits && all.starts_with(' '));
                Words const parts = splits
                                        ? split_at_any(all, joined_words(shell_.variables["IFS"]))
                                    : contains_one_of(token, {"@"}) ? values
                                                                    : Words{all};
                for (std::string const& part : parts) {
                    is_open = is_open && &part == parts.data();
                    append(part);
                }
            }
            text.remove_prefix(size);
        }
        --depth_;
        return has_empty_list && words == Words{""} ? Words{} : words;
    }

    Words expand_all(std::span<std::string const> written)
    {
        Words words;
        for (std::string const& word : written)
            std::ranges::move(expand(word), std::back_inserter(words));
        return words;
    }

    void assign(std::string const& word, bool is_certain)
    {
        auto const parts = shell_assignment(word);
        Words value;
        if ((*parts)[3].empty())
            value = {joined_words(expand((*parts)[4], true))};
        for (ShellStatement const& line : shell_statements((*parts)[3]))
            std::ranges::move(expand_all(line.words), std::back_inserter(value));
        shell_.variables[std::string{(*parts)[1]}] =
            is_certain && (*parts)[2].empty() ? value : unknown();
    }

    std::int32_t line_offset() const { return shell_.file.empty() ? 0 : origin_.line; }

    void run_script(std::string_view script, std::int32_t first_line)
    {
        charge(script.size());
        std::vector<ShellStatement> statements = shell_statements(script);
        for (ShellStatement& statement : statements)
            statement.line += first_line;
        Origin const origin = origin_;
        run_block(statements);
        origin_ = origin;
    }

    void run_loop(ShellStatement const& head, ShellBlock body)
    {
        bool const has_list = head.words.size() > 2 && head.words[2] == "in";
        static Pattern const wildcard(R"([^'"$]*[*?])");
        bool const is_known =
            has_list && std::ranges::none_of(head.words, [](std::string const& word) {
                return wildcard.starts(word);
            });
        Words const items = is_known ? expand_all(std::span{head.words}.subspan(3)) : unknown();
        for (std::string const& item : items) {
            int const is_unknown = item.find(unknown_script_text) != std::string::npos ? 1 : 0;
            shell_.variables[head.words.size() > 1 ? head.words[1] : ""] = {item};
            conditions_ += is_unknown;
            run_block(body);
            conditions_ -= is_unknown;
        }
    }

    void run_block(ShellBlock block)
    {
        ++depth_;
        int const outer_conditions = conditions_;
        int loops = 0;  // Those of `while` and `until`, whose body is conditional.
        while (!block.empty()) {
            charge(0);
            ShellStatement const& statement = block.front();
            block = block.subspan(1);
            if (!shell_.file.empty())
                origin_ = {shell_.file, statement.line};
            std::string const& word = statement.words[0];
            if (word == "for" || word == "function") {
                ShellBlock const body = leading_shell_block(block);
                block = block.subspan(body.size());
                if (word == "for")
                    run_loop(statement, body);
                else
                    shell_.functions[statement.words.back()] = {{body.begin(), body.end()},
                                                                shell_.file};
            } else if (word == "while" || word == "until") {
                ++loops;
            } else if (word == "then" || word == "case" || (word == "do" && loops > 0)) {
                ++conditions_;
            } else if (equals_one_of(word, {"elif", "fi", "esac"}) ||
                       (word == "done" && loops > 0)) {
                loops -= word == "done" ? 1 : 0;
                conditions_ = std::max(conditions_ - 1, outer_conditions);
            } else if (!equals_one_of(word, {"{", "}", "!", "if", "else", "do", "done"})) {
                run_statement(statement);
            }
        }
        conditions_ = outer_conditions;
        --depth_;
    }

    void run_statement(ShellStatement const& statement)
    {
        int const is_tested = statement.follows_test ? 1 : 0;
        conditions_ += is_tested;
        std::span<std::string const> written{statement.words};
        if (equals_one_of(written[0], {"export", "local", "declare", "readonly"}))
            written = written.subspan(written.size() > 1 && written[1].starts_with('-') ? 2 : 1);
        auto const command = std::ranges::find_if_not(
            written, [](std::string const& word) { return shell_assignment(word).has_value(); });
        // Assignments in front of a command apply only to that command.
        Words words = expand_all({command, written.end()});
        std::optional<Shell> const outer = command != written.begin() && command != written.end() &&
                                                   written.size() == statement.words.size()
                                               ? std::optional{copy_of_shell()}
                                               : std::nullopt;
        for (auto word = written.begin(); word != command; ++word)
            assign(*word, conditions_ == function_conditions_);
        run_command(std::move(words), statement);
        if (outer)
            shell_ = *outer;
        conditions_ -= is_tested;
    }

    // `words` begin with the script's path. A script that is not sourced has its own variables.
    bool run_file(Words const& words, bool is_sourced, bool needs_interpreter)
    {
        auto const file = file_in_service(service_, shell_.directory / words[0]);
        if (!file || (needs_interpreter && !is_shell_file(*file)))
            return false;
        Shell const outer = copy_of_shell();
        shell_.file = *file;
        shell_.arguments.assign(words.begin() + 1, words.end());
        run_script(load_input(*file).text, 1);
        shell_.file = outer.file;
        shell_.arguments = outer.arguments;
        if (!is_sourced)
            shell_ = outer;
        return true;
    }

    // `words` follow the name of a shell.
    bool run_shell(Words words, std::string const& input)
    {
        bool has_script = false;
        while (!words.empty() && words[0].starts_with('-')) {
            has_script = has_script ||
                         (!words[0].starts_with("--") && words[0].find('c') != std::string::npos);
            words.erase(words.begin(),
                        words.begin() + (words[0].ends_with('o') && words.size() > 1 ? 2 : 1));
        }
        if (!has_script && !words.empty())
            return run_file(words, false, false);
        Shell const outer = copy_of_shell();
        shell_.arguments.assign(words.begin() + std::min<std::ptrdiff_t>(std::ssize(words), 2),
                                words.end());
        run_script(words.empty() ? input : words[0], line_offset());
        shell_ = outer;
        // Further words are no part of the script, although the author may have meant them to be.
        return words.size() <= 1 || contains_one_of(words[0], {"$"});
    }

    void run_function(Function const function, Words arguments)
    {
        std::swap(shell_.arguments, arguments);
        std::string const file = std::exchange(shell_.file, function.file);
        int const outer_conditions = std::exchange(function_conditions_, conditions_);
        run_block(function.body);
        function_conditions_ = outer_conditions;
        shell_.file = file;
        shell_.arguments = std::move(arguments);
    }

    void run_command(Words words, ShellStatement const& statement)
    {
        while (!words.empty() && equals_one_of(words[0], {"exec", "command", "nohup", "time"}))
            words.erase(words.begin());
        if (words.empty())
            return;
        std::string const name = words[0].substr(words[0].rfind('/') + 1);
        Words const rest(words.begin() + 1, words.end());
        if (shell_.functions.contains(words[0]))
            return run_function(shell_.functions.at(words[0]), rest);
        if (name == "eval")
            return run_script(joined_words(rest), line_offset());
        if (name == "cd" && !rest.empty())
            shell_.directory /= rest[0];
        if (name == "shift" && !shell_.arguments.empty())
            shell_.arguments = rest.empty()
                                   ? Words(shell_.arguments.begin() + 1, shell_.arguments.end())
                                   : unknown();
        if (name == "read" || name == "unset")
            for (std::string const& variable : rest)
                shell_.variables[variable] = unknown();
        bool const is_shell = equals_one_of(name, {"sh", "bash", "ash", "dash", "zsh"});
        if (is_shell                          ? run_shell(rest, statement.here_document)
            : name == "." || name == "source" ? !rest.empty() && run_file(rest, true, false)
                                              : name != words[0] && run_file(words, false, true))
            return;
        if (is_shell)  // None of its words is a command that runs.
            words = {joined_words(words)};
        if (!statement.here_document.empty())
            words.push_back(statement.here_document);
        bool const prints =
            equals_one_of(name, {"echo", "printf", "cat"}) && !statement.writes_file;
        commands.push_back({origin_, std::move(words), conditions_ > 0, prints});
    }

    YamlNode const& service_;
    Shell initial_;
    Shell shell_;
    Origin origin_;
    int conditions_{0};           // The number of open conditions.
    int function_conditions_{0};  // The same, at the call of the current function.
    int depth_{0};
    std::size_t work_{0};
};

// A list is executed directly, and a string by the shell.
Words hook_command_words(YamlNode const& command)
{
    Words words;
    for (YamlNode const& word : command.children)
        words.push_back(word.text);
    if (!words.empty() && words[0] == "CMD")
        words.erase(words.begin());
    if (!words.empty() && words[0] == "CMD-SHELL")
        return {"sh", "-c", words.back()};
    return command.text.empty() ? words : Words{"sh", "-c", command.text};
}

}  // namespace

std::string ScriptCommand::text() const { return joined_words(words); }

Words::const_iterator ScriptCommand::find_tool(std::string const& name) const
{
    return std::ranges::find_if(words, [&](std::string const& word) {
        return !contains_one_of(word, {" "}) &&
               (word.ends_with(name) || word.ends_with(name + ".sh"));
    });
}

std::vector<ScriptCommand> service_commands(YamlNode const& service)
{
    ScriptReader reader(service);
    Words words = hook_command_words(service["entrypoint"]);
    std::ranges::move(hook_command_words(service["command"]), std::back_inserter(words));
    reader.read(service["command"].otherwise(service["entrypoint"]).origin, std::move(words));
    YamlNode const& check = service.at("healthcheck.test");
    reader.read(check.origin, hook_command_words(check));
    for (YamlNode const& hook : service["post_start"].children)
        reader.read(hook.origin, hook_command_words(hook["command"]));
    return std::move(reader.commands);
}

}  // namespace odradek::importer
