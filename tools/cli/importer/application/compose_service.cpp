#include "tools/cli/importer/application/compose_service.h"

#include <algorithm>

#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/topic_script.h"

namespace odradek::importer {

ComposeService::ComposeService(YamlNode const& service, FieldReader const& read,
                               Environment const& dotenv)
    : node(service), files{host_path(service, ".")}, read_(read), dotenv_(dotenv)
{
    files.stages.back().base_image = text(node["image"]);
    if (node["build"])
        read_dockerfile();
    ImageStage& stage = files.stages.back();
    image = stage.base_image.substr(stage.base_image.rfind('/') + 1);
    image.resize(std::min(image.size(), image.find_first_of(":@")));
    stage.directory = normal_path(stage.directory / text(node["working_dir"]));
    if (node["entrypoint"].kind != YamlNode::Kind::null) {
        stage.entrypoint = command_words(node["entrypoint"]);
        stage.command.clear();
    }
    if (node["command"])
        stage.command = command_words(node["command"]);
    if (node["healthcheck"])
        stage.health_check = command_text(node.at("healthcheck.test"), read);
    read_mounts();
    read_variables();
}

std::string ComposeService::with_placeholders(YamlNode const& value)
{
    auto const expand = [&](std::vector<std::string> const& empty) {
        return expand_variables(value.scalar(), VariableSyntax::compose,
                                [&](std::string_view view) -> std::optional<std::string> {
                                    std::string const name{view};
                                    if (dotenv_.contains(name))
                                        return dotenv_.at(name).empty() ? "" : "{env:" + name + "}";
                                    if (std::ranges::count(empty, name) == 0 ||
                                        contains_one_of(value.text, {"{{"}))
                                        return std::nullopt;
                                    unset_variables.insert(name);
                                    return "";
                                });
    };
    return expand(expand({}).unresolved).text;
}

Words ComposeService::command_words(YamlNode const& command)
{
    if (command.kind == YamlNode::Kind::scalar)
        return split_command_line(with_placeholders(command), command.origin).words;
    Words words;
    for (YamlNode const& word : command.items())
        words.push_back(with_placeholders(word));
    return words;
}

void ComposeService::read_dockerfile()
{
    YamlNode const& build = node["build"];
    files.context = host_path(build, text(build["context"].otherwise(build)));
    Environment arguments;
    for (YamlNode const& argument : build["args"].children) {
        std::string const pair =
            (argument.key.empty() ? "" : argument.key + "=") + with_placeholders(argument);
        if (std::size_t const equals = pair.find('='); equals != std::string::npos)
            arguments[pair.substr(0, equals)] = pair.substr(equals + 1);
    }
    std::string const file = normal_path(
        files.context / (build["dockerfile"] ? text(build["dockerfile"]) : "Dockerfile"));
    if (YamlNode const& inline_dockerfile = build["dockerfile_inline"];
        inline_dockerfile || is_present(file))
        files.stages =
            parse_dockerfile(inline_dockerfile ? InputFile{inline_dockerfile.path,
                                                           with_placeholders(inline_dockerfile)}
                                               : load_input(file),
                             text(build["target"]), arguments);
    else
        missing = file + " is missing";
}

void ComposeService::read_mounts()
{
    for (YamlNode const& mount : node["volumes"].items()) {
        Words parts = split_at_any(text(mount), ":");
        if (mount["target"])
            parts = {text(mount["source"]), text(mount["target"])};
        if (parts.size() >= 2 && (contains_one_of(parts[0], {"/"}) || parts[0].starts_with('.')))
            files.mounts.push_back({{}, host_path(mount, parts[0]), normal_path(parts[1])});
    }
}

void ComposeService::read_variables()
{
    for (YamlNode const& item : node["env_file"].items()) {
        std::string const file = host_path(item, text(item["path"].otherwise(item)));
        if (is_present(file))
            read_dotenv(env_files.emplace_back(file), dotenv_, file_variables_);
        else if (item["required"].text != "false")
            missing = file + " is missing" +
                      (is_present(file + ".example") ? "; copy " + file + ".example" : "");
    }
    Environment& variables = files.stages.back().variables;
    std::erase_if(variables,
                  [&](auto const& entry) { return file_variables_.contains(entry.first); });
    for (YamlNode const& variable : node["environment"].entries())
        variables[variable.key] = with_placeholders(variable);
}

std::string ComposeService::setting(std::initializer_list<char const*> names,
                                    std::string fallback) const
{
    for (char const* const name : names) {
        YamlNode const& declared = node["environment"][name];
        std::string value =
            declared
                ? text(declared)
                : lookup_in_either(file_variables_, files.image().variables)(name).value_or("");
        if (!value.empty() && !contains_one_of(value, {"$", "{"}) &&
            !is_secret_variable(name, value))
            return value;
    }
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

std::map<std::uint16_t, std::uint16_t> ComposeService::ports() const
{
    static Pattern const mapping(R"((?:.*:)?([1-9]\d*)(?:-\d+)?:(\d+)(?:-\d+)?(?:/tcp)?)");
    std::map<std::uint16_t, std::uint16_t> found;
    for (YamlNode const& item : node["ports"].items()) {
        auto const port = [&](std::string_view digits) {
            return static_cast<std::uint16_t>(
                parse_int32(digits, item.origin, item.path, 1, UINT16_MAX));
        };
        std::string const pair =
            item["target"] ? text(item["published"]) + ":" + text(item["target"]) : text(item);
        if (auto const parts = mapping.match(pair))
            found[port((*parts)[1])] = port((*parts)[2]);
    }
    return found;
}

std::filesystem::path host_path(YamlNode const& place, std::string const& path)
{
    return normal_path(std::filesystem::path(place.origin.file).parent_path() / path);
}

}  // namespace odradek::importer
