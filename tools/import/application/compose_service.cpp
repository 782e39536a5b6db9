#include "tools/import/application/compose_service.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "tools/import/application/deferred_variables.h"
#include "tools/import/application/secret_variables.h"
#include "tools/import/application/word_splitting.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"

namespace odradek::importer {

ComposeService::ComposeService(YamlNode const& service, ComposeFiles const& files)
    : node(service), project(files), context(files.host_path(service, "."))
{
    stages.back().base_image = text(node["image"]);
    if (node["build"])
        read_dockerfile();
    ImageStage& stage = stages.back();
    image = stage.base_image.substr(stage.base_image.rfind('/') + 1);
    image.resize(std::min(image.size(), image.find_first_of(":@")));
    stage.directory = normal_path(stage.directory / text(node["working_dir"]));
    if (node["entrypoint"].kind != YamlNode::Kind::null) {
        stage.entrypoint = command_words(node["entrypoint"]);
        stage.command.clear();
    }
    if (node["command"].kind != YamlNode::Kind::null)
        stage.command = command_words(node["command"]);
    read_mounts();
    read_variables();
    read_health_check();
}

std::string ComposeService::resolved(std::string const& text) const
{
    return resolve_deferred(
        text, lookup_in_either(project.scope(node).variables, project.main.variables));
}

Words ComposeService::command_words(YamlNode const& command)
{
    if (command.kind != YamlNode::Kind::scalar) {
        Words words;
        for (YamlNode const& word : command.items())
            words.push_back(project.deferred_text(word, &unset_variables));
        return words;
    }
    std::string const deferred = project.deferred_text(command, &unset_variables);
    cli::CommandLine const real = split_compose_command(resolved(deferred), command.origin);
    if (real.needs_shell)
        remarks.push_back(
            fmt::format("{} ends at its first shell operator, as in Compose.", command.path));
    // A variable can only be deferred if its value does not affect the splitting.
    for (std::string const& line : {deferred, project.without_deferred(deferred, command)})
        if (Words words = split_compose_command(line, command.origin).words;
            std::ranges::equal(words, real.words, {}, [&](auto& word) { return resolved(word); })) {
            if (line != deferred)
                remarks.push_back(
                    fmt::format("{} has a copy of its values from .env.", command.path));
            return words;
        }
    refuse(command.origin, "a secret in this command has spaces, quotes or shell operators",
           "write the command as a list");
}

// A name without a value gets that of the project, or else is unset.
std::map<std::string, std::optional<std::string>> ComposeService::assignments(YamlNode const& map)
{
    // The typed values whose conversion load_compose_project() does not know.
    static Pattern const converted(
        R"(0o[0-7]+|0b[01]+|\d{4}-\d\d-\d\d(?:\s[\d:.]{8,}|T[\d:.]+[-+Z].*))");
    std::map<std::string, std::optional<std::string>> values;
    for (YamlNode const& entry : map.entries()) {
        if (contains_one_of(entry.key, {"$"}))
            refuse(entry.origin, "a variable in a variable's name is not supported",
                   "write the name itself");
        // Compose consults the .env of an included project only for the list form.
        ComposeScope const& scope = entry.is_from_list ? project.scope(entry) : project.main;
        if (entry.is_plain && !entry.is_from_list && converted.matches(entry.text))
            refuse(entry.origin, "Compose converts this unquoted value", "put it in quotes");
        if (entry.is_inherited)
            values[entry.key] = scope.variables.contains(entry.key)
                                    ? std::optional{deferred_variable(entry.key)}
                                    : std::nullopt;
        else if (entry.kind != YamlNode::Kind::null)
            values[entry.key] = project.deferred_text(entry, &unset_variables);
    }
    return values;
}

void ComposeService::read_dockerfile()
{
    YamlNode const& build = node["build"];
    context = project.host_path(build["context"].otherwise(build), text(build["context"]));
    Environment arguments;
    for (auto const& [name, value] : assignments(build["args"]))
        if (value)
            arguments[name] = project.without_deferred(*value, node);
    bool const is_lower_case =
        !is_present(context / "Dockerfile") && is_present(context / "dockerfile");
    char const* const default_name = is_lower_case ? "dockerfile" : "Dockerfile";  // As in Docker.
    std::string const file =
        normal_path(context / (build["dockerfile"] ? text(build["dockerfile"]) : default_name));
    if (YamlNode const& own = build["dockerfile_inline"]; own || is_present(file))
        stages = parse_dockerfile(own ? InputFile{own.path, text(own)} : load_input(file),
                                  text(build["target"]), arguments);
    else
        missing = missing_dockerfile = file + " is missing";
    std::string ignore_file = file + ".dockerignore";
    if (!is_present(ignore_file))
        ignore_file = context / ".dockerignore";
    if (is_present(ignore_file))
        for (std::string const& line : split_at_any(load_input(ignore_file).text, "\n"))
            if (!line.starts_with('#') && !trim(line).empty())
                excluded_.emplace_back(trim(line));
}

void ComposeService::read_health_check()
{
    std::string& check = stages.back().health_check;
    if (YamlNode const& test = node.at("healthcheck.test")) {
        check = text(test);
        for (YamlNode const& word : test.children)
            check += text(word) + " ";
    }
    if (kafka::lower(text(node.at("healthcheck.disable"))) == "true" || check.starts_with("NONE"))
        check.clear();
    check = expand_variables(check, VariableSyntax::compose, [&](std::string_view name) {
                return variable(name);
            }).text;
}

void ComposeService::read_mount(YamlNode const& item)
{
    using Kind = ComposeMount::Kind;
    std::set<std::string> unset;
    auto const expanded = [&](YamlNode const& value) {
        return value.text.empty()
                   ? ""
                   : project.without_deferred(project.deferred_text(value, &unset), value);
    };
    Words parts;
    for (std::string const line = expanded(item);
         std::string_view const part : kafka::split(line, ':'))
        parts.emplace_back(part);
    if (item["target"])
        parts = {expanded(item["source"]), expanded(item["target"])};
    if (parts.size() < 2)
        parts.emplace(parts.begin());
    parts.resize(3);
    auto const has_option = [&](char const* name, YamlNode const& field) {
        return std::ranges::count(split_at_any(parts[2], ","), name) != 0 ||
               equals_one_of(kafka::lower(text(field)), {"true", "yes", "y", "on"});
    };
    std::string& source = parts[0];
    if (source.starts_with("~/") && project.main.variables.contains("HOME"))
        source.replace(0, 1, project.main.variables.at("HOME"));
    std::string const target = normal_path("/./" + parts[1]);
    std::string const type = text(item["type"]);
    unset_variables.insert(unset.begin(), unset.end());
    if (type != "bind" && !contains_one_of(source, {"/"}) && !source.starts_with('.')) {
        mounts[target] = {type == "tmpfs" || has_option("nocopy", item.at("volume.nocopy"))
                              ? Kind::empty_volume
                              : Kind::volume,
                          source};
    } else if (!unset.empty() || source.empty() ||
               normal_path(source).native().find_first_not_of('/') == source.npos) {
        mounts[target] = {Kind::empty_volume};
        remarks.push_back(
            fmt::format("{} is an empty folder, because it has an unset variable or would mount /.",
                        item.path));
    } else {
        mounts[target] = {has_option("ro", item["read_only"]) ? Kind::read_only_bind : Kind::bind,
                          source.starts_with('/')
                              ? normal_path(source)
                              : path_from(context, project.host_path(item, source))};
    }
    mounts[target].origin = item.origin;
}

void ComposeService::read_mounts()
{
    for (std::string const& target : container().volumes)
        mounts[normal_path("/./" + target)] = {};
    YamlNode const& tmpfs = node["tmpfs"];
    for (YamlNode const& item :
         tmpfs.text.empty() ? std::span{tmpfs.items()} : std::span{&tmpfs, 1}) {
        std::string const line = text(item);
        mounts[normal_path("/./" + line.substr(0, line.find(':')))] = {
            ComposeMount::Kind::empty_volume};
    }
    for (YamlNode const& item : node["volumes"].items())
        read_mount(item);
    mounts.erase("/");
}

ImageLayout ComposeService::layout() const
{
    ImageLayout files = lay_out_image({context, excluded_}, stages, own_binaries);
    for (auto const& [target, mount] : mounts) {
        if (mount.is_bind()) {
            files.mounts.push_back({mount.source, target, true});
            continue;
        }
        // The host's packages stand for those that the container installs in a volume.
        for (ImageFile const& file : files.find(target))
            if (is_package_folder(context / file.source))
                files.add(file);
        files.volumes.push_back(target);
    }
    return files;
}

std::map<std::string, Origin> ComposeService::read_env_file(YamlNode const& item,
                                                            Environment const& visible,
                                                            UnsetReferences& unset)
{
    std::string const file = project.host_path(item, text(item["path"].otherwise(item)));
    if (!equals_one_of(text(item["format"]), {"", "raw"}))
        refuse(item.origin, item["format"].path + " is unknown", "write raw, or remove it");
    if (!is_present(file)) {
        if (text(item["required"]) != "false")
            missing = missing_env_file =
                file + " is missing" +
                (is_present(file + ".example") ? "; copy " + file + ".example" : "");
        return {};
    }
    std::string const name = file + std::string{item["format"] ? raw_format_suffix : ""};
    if (std::ranges::count(env_files, name) != 0)
        return {};
    return read_dotenv(env_files.emplace_back(name), visible, file_variables, unset);
}

void ComposeService::read_variables()
{
    auto const declared = assignments(node["environment"]);
    // Env files can refer to `environment`, which a test does not know when it reads them again.
    Environment visible = project.main.variables;
    for (auto const& [name, value] : declared)
        if (value)
            visible.emplace(name, resolved(*value));
    Environment& variables = stages.back().variables;
    std::map<std::string, Fact<std::string>> real;
    for (auto const& [name, value] : variables)
        real[name] = {resolved(value), node["build"].origin};
    UnsetReferences unset = project.main.unset;
    for (YamlNode const& item : node["env_file"].items())
        for (auto const& [name, origin] : read_env_file(item, visible, unset))
            real[name] = {file_variables[name], origin};
    for (auto const& [name, value] : declared)
        if (value)
            real[name] = {resolved(*value), node["environment"][name].origin};
        else
            real.erase(name);
    for (auto const& [name, value] : real)
        environment.push_back({value, name});

    Environment reread;
    UnsetReferences ignored;
    for (std::string const& file : env_files)
        read_dotenv(file, project.main.variables, reread, ignored);
    for (auto const& [name, value] : file_variables) {
        variables.erase(name);
        unset_variables.merge(unset[name]);
        if (declared.contains(name) || reread[name] == value)
            continue;
        auto const is_leaked = [&copy = value](SecretValue const& secret) {
            return copy.find(secret.value) != copy.npos;
        };
        if (is_secret_variable(name, value) ||
            std::ranges::any_of(secrets_in(visible), is_leaked) ||
            std::ranges::any_of(secrets_in(file_variables), is_leaked))
            missing = fmt::format("{} has a secret and refers to `environment`, which is not "
                                  "supported; define its parts in the env file",
                                  printable_key(name));
        else
            variables[name] = value;
    }
    for (auto const& [name, value] : declared) {
        variables.erase(name);
        if (value)
            variables[name] = *value;
        else if (file_variables.contains(name))
            missing = fmt::format("`environment` unsets {} of an env file, which is not supported; "
                                  "remove one of the two",
                                  printable_key(name));
    }
}

VariableValue ComposeService::variable(std::string_view name) const
{
    auto const value = lookup_in_either(container().variables, file_variables)(name);
    if (!value)
        return std::nullopt;
    std::string const text = project.without_deferred(*value, node);
    if (text != resolved(text) || is_secret_variable(std::string{name}, text))
        return VariableValue::unknown();
    return text;
}

std::string ComposeService::setting(std::initializer_list<char const*> names,
                                    std::string fallback) const
{
    for (char const* const name : names)
        if (std::string value = variable(name).value_or(""); !value.empty())
            return value;
    return fallback;
}

Words ComposeService::host_names() const
{
    static Pattern const valid(R"([\w.-]+)");
    Words names{node.key};
    auto const add = [&](YamlNode const& value) {
        if (std::string const name = text(value);
            valid.matches(name) && name != "localhost" && std::ranges::count(names, name) == 0)
            names.push_back(name);
    };
    add(node["hostname"]);
    add(node["container_name"]);
    for (YamlNode const& network : node["networks"].children)
        std::ranges::for_each(network["aliases"].children, add);
    return names;
}

std::map<std::uint16_t, std::uint16_t> ComposeService::ports(YamlNode const& item) const
{
    static Pattern const mapping(R"((?:.*:)?([1-9]\d*)(?:-\d+)?:(\d+)(?:-(\d+))?(?:/tcp)?)");
    auto const port = [&](std::string_view digits) {
        return static_cast<std::uint16_t>(
            parse_int32(digits, item.origin, item.path, 1, UINT16_MAX));
    };
    std::string const pair =
        item["target"] ? text(item["published"]) + ":" + text(item["target"]) : text(item);
    std::map<std::uint16_t, std::uint16_t> found;
    auto const parts = mapping.match(pair);
    if (!parts)
        return found;
    int const first = port((*parts)[2]);
    int const last = (*parts)[3].empty() ? first : port((*parts)[3]);
    for (int inner = first; inner <= last; ++inner)
        found[port(std::to_string(port((*parts)[1]) + inner - first))] =
            static_cast<std::uint16_t>(inner);
    return found;
}

std::map<std::uint16_t, std::uint16_t> ComposeService::ports() const
{
    std::map<std::uint16_t, std::uint16_t> found;
    for (YamlNode const& item : node["ports"].items())
        for (auto const& [published, inner] : ports(item))
            found[published] = inner;
    return found;
}

}  // namespace odradek::importer
