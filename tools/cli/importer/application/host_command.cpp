#include "tools/cli/importer/application/host_command.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

namespace {

// Finds a command that compiles or installs. It would do so in every seed, without a network.
std::optional<Captures> find_build_step(std::string_view command)
{
    static Pattern const step(
        R"(\b(?:(?:go|cargo|dotnet)\s+(?:run|build|publish|watch)|mvnw?|gradlew?|sbt|tsc|make)"
        R"(|nest\s+(?:start|build)|(?:npm|pnpm|yarn)\s+(?:ci|install|(?:run\s+)?build\S*))"
        R"(|(?:pip3?|poetry|bundle)\s+install|uv\s+sync|CompileDaemon|air|reflex)(?:\s|$))");
    return step.find(command);
}

bool is_installed(std::string const& name)
{
    char const* const search = std::getenv("PATH");
    return std::ranges::any_of(split_at_any(search != nullptr ? search : "", ":"),
                               [&](auto const& folder) { return is_present(folder + "/" + name); });
}

std::string path_from_directory(std::filesystem::path const& file,
                                std::filesystem::path const& directory)
{
    return normal_path(absolute(file)).lexically_proximate(normal_path(absolute(directory)));
}

class CommandTranslator {
public:
    CommandTranslator(ContainerFiles const& files, Origin const& origin)
        : files_(files), origin_(origin)
    {
        result_.directory = working_directory();
        result_.variables = files.image().variables;
        words_ = files.image().entrypoint;
        std::ranges::copy(files.image().command, std::back_inserter(words_));
    }

    HostCommand translate()
    {
        for (int wrappers = 0; wrappers < 8 && !words_.empty() && unwrap();)
            ++wrappers;
        remove_reloader();
        std::string const line = fmt::format("{}", fmt::join(words_, " "));
        if (auto const step = find_build_step(line))
            need(fmt::format("its command builds it (`{}`); build it once, and name the result",
                             trim((*step)[0])));
        if (!words_.empty())
            words_[0] = executable(words_[0]);
        for (std::size_t i = 1; i < words_.size(); ++i)
            words_[i] = argument(words_[i]);
        for (char const* const name : {"HOME", "JAVA_HOME", "PATH", "VIRTUAL_ENV"})
            result_.variables.erase(name);  // The host's values apply.
        for (auto& [name, value] : result_.variables)
            if (value.starts_with('/') && value != "/" && !contains_one_of(name, {"PREFIX", "URL"}))
                value = existing(value).value_or(value);
        if (package().contains("dependencies") && !is_present(result_.directory / "node_modules") &&
            !is_present(files_.context / "node_modules") && !is_present("node_modules"))
            need_file({result_.directory / "node_modules"});
        return std::move(result_);
    }

private:
    // An image that receives only some files of the sources runs in the sources' folder.
    std::filesystem::path working_directory() const
    {
        if (auto const file = files_.find("package.json"); file && is_present(file->path))
            return normal_path(file->path.parent_path());
        if (auto const folder = files_.find("."); folder && is_folder(folder->path))
            return folder->path;
        return files_.context;
    }

    nlohmann::json package() const
    {
        std::filesystem::path const file = result_.directory / "package.json";
        bool const is_node =
            contains_one_of(files_.image().base_image, {"node"}) && is_present(file);
        return nlohmann::json::parse(is_node ? load_input(file).text : "{}", nullptr, false);
    }

    // Removes one wrapping shell, package manager or init process. These cost time and swallow
    // SIGTERM.
    bool unwrap()
    {
        static Pattern const assignment(R"((\w+)=(.*))");
        static Pattern const waiter(R"(tini|dumb-init|wait-for.*)");
        std::string const name = std::filesystem::path(words_[0]).filename();
        auto const dashes = std::ranges::find(words_, "--");
        if (auto const parts = assignment.match(words_[0])) {
            result_.variables[std::string{(*parts)[1]}] = (*parts)[2];
            words_.erase(words_.begin());
        } else if (waiter.matches(name) && dashes != words_.end()) {
            words_.erase(words_.begin(), dashes + 1);
        } else if (equals_one_of(name, {"exec", "tini", "dumb-init", "cross-env"})) {
            words_.erase(words_.begin());
        } else if (equals_one_of(name, {"poetry", "uv", "pipenv", "pdm"}) && words_.size() > 2 &&
                   words_[1] == "run" && !words_[2].starts_with('-')) {
            words_.erase(words_.begin(), words_.begin() + 2);
            if (words_[0].ends_with(".py"))
                words_.insert(words_.begin(), "python");
        } else if (equals_one_of(name, {"sh", "bash", "ash"}) && words_.size() > 2 &&
                   words_[1] == "-c") {
            return use_simple_script(words_[2]);
        } else {
            return equals_one_of(name, {"npm", "yarn", "pnpm"}) && use_package_script();
        }
        return true;
    }

    // Removes automatic reloading: a development server watches its files, and stays up when the
    // program in it has crashed.
    void remove_reloader()
    {
        static Pattern const nodemon(R"((?:npx\s)?nodemon(?:\s-L|\s--legacy-watch)?\s\S+js)");
        if (nodemon.matches(fmt::format("{}", fmt::join(words_, " "))))
            words_ = {"node", words_.back()};
        else if (words_.size() > 2 && words_[0] == "node" && words_[1] == "--watch")
            words_.erase(words_.begin() + 1);
        else if (std::ranges::count(words_, "uvicorn") != 0)
            std::erase(words_, "--reload");
        else if (std::ranges::count(words_, "runserver") != 0 &&
                 std::ranges::any_of(words_,
                                     [](auto& word) { return word.ends_with("manage.py"); }))
            words_.emplace_back("--noreload");
    }

    bool use_package_script()
    {
        nlohmann::json json = package();
        if (!json.contains("scripts") || !json["scripts"].contains(words_.back()) ||
            json["scripts"].contains("pre" + words_.back()) ||
            (words_.size() != 2 && (words_.size() != 3 || words_[1] != "run")))
            return false;
        auto const* const script = json["scripts"][words_.back()].get_ptr<std::string const*>();
        if (script != nullptr && find_build_step(*script))
            words_ = {"sh", "-c", *script};
        return script != nullptr && use_simple_script(*script);
    }

    bool use_simple_script(std::string const& script)
    {
        if (contains_one_of(trim(script), {"\n"}) ||
            split_command_line(script, origin_).needs_shell)
            return false;
        VariableLookup const lookup = lookup_in_either(result_.variables, result_.variables);
        std::string const text =
            expand_variables(script, VariableSyntax::compose, [&](std::string_view name) {
                return name.ends_with("_OPTS") ? lookup(name).value_or("") : lookup(name);
            }).text;
        if (contains_one_of(text, {"$"}))  // The variable may be in an env file.
            return false;
        words_ = split_command_line(text, origin_).words;
        return true;
    }

    std::string from_directory(std::filesystem::path const& file) const
    {
        return path_from_directory(file, result_.directory);
    }

    std::optional<std::string> existing(std::string const& path) const
    {
        auto const file = files_.find(path);
        return file && is_present(file->path) ? std::optional{from_directory(file->path)}
                                              : std::nullopt;
    }

    std::string executable(std::string const& word)
    {
        std::string name = std::filesystem::path(word).filename();
        bool const is_runtime = equals_one_of(name, {"sh", "bash", "java", "node"}) ||
                                contains_one_of(word, {"venv/", "python"});
        for (std::string const folder : {"/usr/local/bin/", "/usr/bin/", "/bin/"}) {
            auto const file = files_.find(word == name ? folder + name : word);
            if (!file || (!file->is_named && (word == name || is_runtime)))
                continue;
            if (!is_present(file->path) || is_folder(file->path))
                need_file(*file);
            return "./" + from_directory(file->path);
        }
        if (std::string tool = find_project_tool(name, result_.directory, files_.context);
            tool != name || is_installed(name))
            return tool;
        if (word != name)
            need_file({files_.context / "bin" / name, word});
        need(fmt::format("{} is not in PATH, .venv or node_modules{}", name, build_advice({})));
        return name;
    }

    std::string argument(std::string const& word)
    {
        static Pattern const file_name(
            R"((-[\w.-]+=)?([\w./*-]*\w[\w*-]*[./][\w./*-]+|/\w+|\*\.jar))");
        static Pattern const code(R"(.*\.(?:jar|war|dll|[cm]?js|ts|py|rb|sh)|.*dist/.*)");
        auto const parts = file_name.match(word);
        if (!parts)
            return word;
        std::string const path{(*parts)[2]};
        for (char const* const extension : {"", ".js"})
            if (auto const file = existing(path + extension); file && !path.ends_with('*'))
                return std::string{(*parts)[1]} + *file;
        if (code.matches(path) && !is_present(result_.directory / path))
            need_file(files_.find(path).value_or(HostFile{result_.directory / path}));
        return word;
    }

    // A hint that quotes the Dockerfile's build command for the file, or else all of its build
    // commands.
    std::string build_advice(HostFile const& file) const
    {
        Words all;
        for (ImageStage const& stage : files_.stages)
            for (std::string command : stage.build_commands) {
                if (!find_build_step(command) || command.starts_with("chmod") ||
                    contains_one_of(command, {"apk ", "apt-get "}) ||
                    std::ranges::count(all, command) != 0)
                    continue;
                std::string const output = " " + file.built_at.string() + " ";
                if (std::size_t const at = (command + " ").find(output);
                    !file.built_at.empty() && at != std::string::npos)
                    return advice({command.replace(at, output.size() - 1,
                                                   " bin/" + file.built_at.filename().string())});
                all.push_back(command);
            }
        return advice(all);
    }

    std::string advice(Words const& commands) const
    {
        if (commands.empty())
            return {};
        return fmt::format("; its Dockerfile runs `{}`{}", fmt::join(commands, " && "),
                           files_.context == "." ? "" : " in " + files_.context.string());
    }

    void need_file(HostFile const& file)
    {
        need(fmt::format("{} is missing{}", normal_path(file.path).string(), build_advice(file)));
    }

    void need(std::string step)
    {
        if (result_.missing.empty())
            result_.missing = std::move(step);
    }

    ContainerFiles const& files_;
    Origin const& origin_;
    HostCommand result_;
    Words& words_{result_.words};
};

}  // namespace

std::string find_project_tool(std::string const& name, std::filesystem::path const& directory,
                              std::filesystem::path const& root)
{
    if (contains_one_of(name, {"/"}))
        return name;
    for (auto const& parent : {directory, root, std::filesystem::path{"."}})
        for (char const* const folder : {".venv/bin", "venv/bin", "node_modules/.bin", "bin"})
            if (is_present(parent / folder / name))
                return "./" + path_from_directory(parent / folder / name, directory);
    return name == "python" && !is_installed(name) ? "python3" : name;
}

Words with_project_path(Words words, std::filesystem::path const& directory,
                        std::filesystem::path const& root)
{
    static Pattern const shell(R"((?:.*/)?(?:ba)?sh|.*\.sh)");
    std::string folders;
    for (auto const& parent : {directory, root})
        for (char const* const folder : {".venv/bin", "venv/bin", "node_modules/.bin"})
            if (std::string const entry =
                    "$PWD/" + path_from_directory(parent / folder, directory) + ":";
                is_folder(parent / folder) && folders.find(entry) == std::string::npos)
                folders += entry;
    if (folders.empty() || words.empty() || !shell.matches(words[0]))
        return words;
    if (words.size() < 3 || words[1] != "-c")
        words.insert(words.begin(), {"sh", "-c", R"(exec "$0" "$@")"});
    words[2].insert(0, fmt::format(R"(PATH="{}$PATH"; )", folders));
    return words;
}

std::filesystem::path command_directory(Words const& command,
                                        std::vector<std::filesystem::path> const& folders)
{
    Words words = split_at_any(fmt::format("{}", fmt::join(command, " ")), " ;:'\"");
    auto const change = std::ranges::find(words, "cd");
    bool const changes_directory = words.end() - change > 1;
    if (changes_directory)
        words = {change[1]};
    return normal_path(std::ranges::max(folders, {}, [&](std::filesystem::path const& folder) {
        auto const is_there = [&](std::string const& word) {
            std::string source = word;
            std::ranges::replace(source, '.', '/');
            return (is_present(folder / word) && is_folder(folder / word) == changes_directory) ||
                   is_present(folder / (source + ".py"));
        };
        return is_folder(folder) ? std::ranges::count_if(words, is_there) : -1;
    }));
}

HostCommand host_command(ContainerFiles const& files, Origin const& origin)
{
    return CommandTranslator(files, origin).translate();
}

}  // namespace odradek::importer
