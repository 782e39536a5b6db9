#include "tools/import/application/dockerfile.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "model/base/config/values.h"
#include "tools/import/application/word_splitting.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/yaml/field_reader.h"

namespace odradek::importer {

namespace {

// Joins continued lines, and skips comments and here-documents. A key is a keyword in lower case.
Settings dockerfile_instructions(InputFile const& file)
{
    constexpr std::size_t max_instructions = 1000;
    static Pattern const here_document(R"(\s<<-?["']?([A-Za-z_]\w*))");
    static Pattern const other_escape("(?i)# escape = `");
    Settings instructions;
    bool is_continued = false;
    std::string_view terminator;
    Origin origin{file.name, 0};
    for (std::string_view line : kafka::split(file.text, '\n')) {
        ++origin.line;
        std::string_view const indent = line.substr(0, line.find_first_not_of(" \t"));
        line = trim(line);
        if (instructions.empty() && other_escape.matches(line))
            refuse(origin, "the escape directive is not supported", "use backslashes");
        if (!terminator.empty() && !is_continued) {
            terminator = line == terminator ? "" : terminator;
            continue;
        }
        if (line.empty() || line.starts_with('#'))
            continue;
        if (!is_continued) {
            std::string_view const keyword = line.substr(0, line.find_first_of(" \t\\["));
            instructions.push_back({{"", origin}, kafka::lower(keyword)});
            line.remove_prefix(keyword.size());
        }
        if (instructions.size() > max_instructions)
            refuse(origin, "the file has more than 1,000 instructions",
                   "check that it is a Dockerfile");
        if (auto const found = here_document.find(line))
            terminator = (*found)[1];
        is_continued = line.ends_with('\\');
        std::string& value = instructions.back().value;
        value.append(value.empty() ? "" : indent)
            .append(line.substr(0, line.size() - (is_continued ? 1 : 0)));
    }
    return instructions;
}

std::optional<Words> exec_form(std::string_view text)
{
    auto const json = nlohmann::json::parse(text, nullptr, false);
    if (!json.is_array() ||
        !std::all_of(json.begin(), json.end(), [](auto& word) { return word.is_string(); }))
        return std::nullopt;
    return json.get<Words>();
}

class DockerfileReader {
public:
    DockerfileReader(std::vector<ImageStage>& stages, Environment const& given)
        : stages_(stages), given_(given)
    {
    }

    void read(Setting const& instruction)
    {
        static Pattern const flag(R"(^--([\w-]+)(?:=(\S*))?\s+)");
        origin_ = instruction.origin;
        is_global_ = stages_.empty() || instruction.key == "from";
        std::string_view text = trim(instruction.value);
        Environment flags;
        while (auto const found = flag.consume(text))
            flags.emplace((*found)[1], (*found)[2]);
        if (instruction.key == "from")
            begin_stage(words(text));
        else if (instruction.key == "arg")
            declare_arguments(text);
        else if (stages_.empty())
            refuse(origin_, "this instruction precedes FROM", "begin the file with FROM");
        else if (instruction.key == "copy" || instruction.key == "add")
            add_copies(instruction.key, words(text), flags);
        else
            change_stage(instruction.key, std::string{text});
    }

private:
    using Kind = ImageStep::Kind;

    std::optional<std::string> value_of(std::string_view name) const
    {
        if (is_global_)
            return lookup_in_either(global_, global_)(name);
        static Environment const usual{{"GOPATH", "/go"}, {"PATH", default_image_path}};
        auto const value =
            lookup_in_either(stages_.back().variables, stages_.back().arguments)(name);
        return value ? value : lookup_in_either(usual, usual)(name);
    }

    std::string expand(std::string_view text, std::set<std::string>* unset = nullptr) const
    {
        return interpolate(text, VariableSyntax::dockerfile, lookup_, origin_, unset);
    }

    Words words(std::string_view text) const
    {
        Words result = exec_form(text).value_or(split_dockerfile_words(text));
        if (result.empty())
            refuse(origin_, "this instruction has no argument", "add one");
        for (std::string& word : result)
            word = expand(word);
        return result;
    }

    void declare_arguments(std::string_view text)
    {
        Environment& arguments = is_global_ ? global_ : stages_.back().arguments;
        for (std::string const& word : words(text)) {
            std::string const name = word.substr(0, word.find('='));
            if (word != name && !given_.contains(name))
                arguments[name] = word.substr(name.size() + 1);
            else if (auto const value = lookup_in_either(given_, global_)(name))
                arguments[name] = *value;
        }
    }

    // All values of one instruction see the earlier state.
    void set_variables(std::string_view text)
    {
        static Pattern const old_form(R"(([^\s=]+)\s+(.*))");
        ImageStage& stage = stages_.back();
        Words pairs = split_dockerfile_words(text);
        if (auto const parts = old_form.match(text))
            pairs = {std::string{(*parts)[1]}.append("=").append((*parts)[2])};
        for (std::string& pair : pairs)
            pair = expand(pair, &stage.unset_variables);
        for (std::string const& pair : pairs) {
            std::size_t const equals = pair.find('=');
            if (equals == 0 || equals == pair.npos)
                refuse(origin_, "ENV needs a name and a value", "write NAME=VALUE");
            stage.variables[pair.substr(0, equals)] = pair.substr(equals + 1);
        }
    }

    std::optional<std::size_t> stage_named(std::string const& name) const
    {
        for (std::size_t i = 0; i < stages_.size() && !name.empty(); ++i)
            if (stages_[i].name == kafka::lower(name) || std::to_string(i) == name)
                return i;
        return std::nullopt;
    }

    void begin_stage(Words const& words)
    {
        auto const base = stage_named(words[0]);
        ImageStage stage = base ? stages_[*base] : ImageStage{};
        if (!base)
            stage.base_image = words[0];
        if (!base && contains_one_of(words[0], {"golang"}))
            stage.directory = "/go";
        stage.base_stage = base;
        stage.steps.clear();
        stage.name = words.size() == 3 ? kafka::lower(words[2]) : "";
        stages_.push_back(std::move(stage));
        has_own_command_ = false;
        removed_.clear();
    }

    void add_copies(std::string const& keyword, Words const& words, Environment flags)
    {
        static Pattern const archive(R"(.*\.(?:tar(?:\.\w+)?|tgz))");
        ImageStage& stage = stages_.back();
        auto const from = stage_named(expand(flags["from"]));
        for (std::size_t i = 0; i + 1 < words.size(); ++i) {
            auto const source = normal_path("/" + words[i]);
            if ((!from && !flags["from"].empty()) || contains_one_of(words[i], {"://"}))
                stage.skipped.push_back(place_of(origin_));
            else if (flags.contains("parents") || flags.contains("exclude") ||
                     words[i].starts_with("<<") || (keyword == "add" && archive.matches(words[i])))
                stage.unsupported.push_back(place_of(origin_));
            else
                stage.steps.push_back({Kind::copy,
                                       from ? source : normal_path(source.relative_path()),
                                       (stage.directory / words.back()).lexically_normal(), from});
        }
    }

    void add_build_commands(std::string const& script)
    {
        static Pattern const command(R"re((?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^;&|()])+)re");
        static Pattern const edit(R"(\bsed\s+-i|\b(?:echo|printf|cat|envsubst)\b[^;&|]*>|<<)");
        ImageStage& stage = stages_.back();
        std::string text;
        for (std::string const& word : exec_form(script).value_or(split_dockerfile_words(script)))
            text.append(text.empty() ? "" : " ").append(word);
        text = expand_variables(text, VariableSyntax::compose, lookup_).text;
        stage.build_commands.push_back(text);
        if (edit.occurs_in(text))
            stage.skipped.push_back(place_of(origin_));
        std::filesystem::path directory = stage.directory;
        for (std::string_view rest = text; auto const found = command.consume(rest);)
            add_build_step(trim(found->front()), directory);
    }

    void add_build_step(std::string_view command, std::filesystem::path& directory)
    {
        static Pattern const binary(
            R"re((.*\bgo\sbuild\b.*?\s-o[\s=]"?)([^\s"]*[^\s"/.])("?(?:\s.*)?))re");
        static Pattern const unpack(
            R"((?:-Djarmode=.*-jar|^jar\s-?xv?f|^unzip(?:\s-\w+)*)\s(\S+\.jar))");
        static Pattern const environment(R"(\b(?:venv|virtualenv)\s(?:-\S+\s)*(/\S+)$)");
        static Pattern const node(R"(\b(?:npm|npx|pnpm|yarn|bun|tsc)\b)");
        std::vector<ImageStep>& steps = stages_.back().steps;
        auto const path = [&](std::string_view word) { return normal_path(directory / word); };
        Words words = split_at_any(command, " \"'");
        std::erase_if(words, [](std::string const& word) { return word.starts_with('-'); });
        if (auto const parts = binary.match(command))
            steps.push_back({Kind::binary,
                             directory,
                             path((*parts)[2]),
                             {},
                             std::string{(*parts)[1]}.append((*parts)[3]),
                             (*parts)[1].size()});
        else if (auto const jar = unpack.find(command))
            steps.push_back({Kind::unpack, path((*jar)[1])});
        else if (auto const folder = environment.find(command); folder && words[0] != "cp")
            steps.push_back({Kind::virtual_environment, {}, path((*folder)[1])});
        else if (node.occurs_in(command))
            steps.push_back({Kind::node_build});
        else if (words.size() > 1 && !contains_one_of(command, {"$", "`", ">"}))
            add_file_command(command, words, directory);
    }

    // `words` has no options.
    void add_file_command(std::string_view command, Words words, std::filesystem::path& directory)
    {
        static Pattern const target_option(
            R"re(\s(?:-[a-zA-Z]*t\s|--target-directory[=\s])["']?([^\s"']+))re");
        static Pattern const exact_target(R"(\s(?:-[a-zA-Z]*T|--no-target-directory))");
        std::vector<ImageStep>& steps = stages_.back().steps;
        std::string const tool = words[0];
        words.erase(words.begin());
        std::filesystem::path target;
        if (equals_one_of(tool, {"cp", "mv", "ln"})) {
            auto const option = target_option.find(command);
            std::string const name{option ? (*option)[1] : std::string_view{words.back()}};
            std::erase(words, name);
            target =
                (directory / (option || words.size() > 1 ? name + "/" : name)).lexically_normal();
        }
        for (std::string const& word : words) {
            std::filesystem::path const path = normal_path(directory / word);
            if (tool == "cd") {
                directory = path;
            } else if (tool == "mkdir") {
                steps.push_back({Kind::folder, {}, path});
                removed_.erase(path);
            } else if (!target.empty()) {
                bool const copies_contents = removed_.erase(normal_path(target)) != 0 ||
                                             word == "." || word.ends_with("/.") ||
                                             exact_target.occurs_in(command);
                steps.push_back({copies_contents ? Kind::copy : Kind::shell_copy, path, target,
                                 stages_.size() - 1});
            }
            if (tool == "rm" || tool == "mv")
                removed_.insert(path);
        }
    }

    Words command_of(std::string const& text) const
    {
        Words with_shell = stages_.back().shell;
        with_shell.push_back(text);
        return exec_form(text).value_or(with_shell);
    }

    void change_stage(std::string const& keyword, std::string const& text)
    {
        ImageStage& stage = stages_.back();
        if (keyword == "workdir") {
            stage.directory = normal_path(stage.directory / expand(text));
            stage.steps.push_back({Kind::folder, {}, stage.directory});
        } else if (keyword == "env") {
            set_variables(text);
        } else if (keyword == "run") {
            add_build_commands(text);
        } else if (keyword == "volume") {
            std::ranges::copy(words(text), std::back_inserter(stage.volumes));
        } else if (keyword == "shell") {
            stage.shell = words(text);
        } else if (keyword == "healthcheck") {
            stage.health_check = text;
        } else if (keyword == "cmd") {
            stage.command = command_of(text);
            has_own_command_ = true;
        } else if (keyword == "entrypoint") {
            stage.entrypoint = command_of(text);
            if (!has_own_command_)
                stage.command.clear();
        }
    }

    std::vector<ImageStage>& stages_;
    Environment const& given_;
    Environment global_;  // The arguments before the first stage.
    VariableLookup lookup_{[this](std::string_view name) { return value_of(name); }};
    bool is_global_{true};
    Origin origin_;
    std::set<std::filesystem::path> removed_;  // By this stage. A copy to one of them replaces it.
    bool has_own_command_{false};
};

}  // namespace

std::vector<ImageStage> parse_dockerfile(InputFile const& file, std::string const& target,
                                         Environment const& build_arguments)
{
    std::vector<ImageStage> stages;
    DockerfileReader reader(stages, build_arguments);
    for (Setting const& instruction : dockerfile_instructions(file))
        reader.read(instruction);
    while (!target.empty() && !stages.empty() && stages.back().name != kafka::lower(target))
        stages.pop_back();
    if (stages.empty())
        refuse({file.name}, "it has no stage" + (target.empty() ? "" : " " + printable_key(target)),
               "check its FROM lines");
    return stages;
}

}  // namespace odradek::importer
