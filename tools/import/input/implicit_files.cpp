#include "tools/import/input/implicit_files.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "tools/import/application/container_files.h"
#include "tools/import/clients/client_reader.h"
#include "tools/import/input/env_files.h"
#include "tools/import/input/env_reader.h"
#include "tools/import/input/formats.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/yaml/compose/compose_project.h"
#include "tools/import/yaml/compose/compose_reader.h"
#include "tools/import/yaml/yaml_parser.h"

namespace odradek::importer {

namespace {

// A file that another one includes or extends is not the project's own.
Words main_compose_files(std::span<InputFile const> inputs)
{
    Words files;
    std::vector<YamlNode> references;
    for (InputFile const& file : inputs) {
        if (!has_yaml_file_name(file.name) || has_spring_file_name(file.name))
            continue;
        Facts unused;
        for (YamlNode const& document : parse_yaml(file, unused)) {
            if (!is_compose_file(document))
                continue;
            if (!std::ranges::contains(files, file.name))
                files.push_back(file.name);
            for (YamlNode const& item : document["include"].children)
                references.push_back(item["path"].otherwise(item));
            for (YamlNode const& service : document["services"].children)
                references.push_back(service.at("extends.file"));
        }
    }
    std::erase_if(files, [&](std::string const& name) {
        return std::ranges::any_of(references, [&](YamlNode const& path) {
            return path.origin.file != name && refers_to_input(path.origin, path.text, name);
        });
    });
    return files;
}

constexpr std::string_view unresolved_reason = "it depends on an unresolved variable";

// A variable of Compose itself, from --var or else from the project's env files. If it cannot be
// expanded, it is as written and has the `unresolved_reason`.
std::optional<Setting> compose_variable(std::string const& name,
                                        std::span<InputFile const> env_files,
                                        std::span<InputFile const> others,
                                        ReadOptions const& options)
{
    if (auto const value = lookup_in(options.variables)(name))
        return Setting{{*value, Origin{"--var"}}, name};
    Settings entries;
    for (InputFile const& file : env_files)
        if (Settings const own = parse_env_file(file.text, {file.name, 1});
            supplies_project_variables(file, others) ||
            std::ranges::contains(own, name, &Setting::key))
            entries.append_range(own);
    auto const last = std::ranges::find_last(entries, name, &Setting::key);
    if (last.empty())
        return std::nullopt;
    auto const defined = define_variables(entries, options.variables, options.variables);
    if (defined.contains(name))
        return defined.at(name);
    last.front().reason = unresolved_reason;
    return last.front();
}

// A bare NAME takes its value from Compose's environment, so it defines nothing in the file.
void blank_bare_names(InputFile& file, std::span<InputFile const> others, Facts& facts)
{
    std::vector<std::string_view> lines = kafka::split(file.text, '\n');
    for (Setting const& setting : parse_env_file(file.text, {file.name, 1}, BareNames::keep)) {
        if (setting.reason != inherited_variable)
            continue;
        lines.at(static_cast<std::size_t>(setting.origin.line - 1)) = "";
        if (setting.key.starts_with("KAFKA_") && is_service_env_file(file, others))
            facts.notes.push_back({setting.origin, doubts_all("write NAME=VALUE"),
                                   printable_key(setting.key),
                                   "it has no value, and the process environment is not read"});
    }
    file.text = fmt::to_string(fmt::join(lines, "\n"));
}

}  // namespace

// Compose pairs any of its default names with any override file.
void add_override_file(Words& files)
{
    std::filesystem::path const first = files.front();
    Words stems{first.stem().string()};
    if (equals_one_of(stems[0], {"compose", "docker-compose"}))
        stems = {"compose", "docker-compose"};
    for (std::string const& stem : stems)
        for (char const* const end : {".override.yml", ".override.yaml"})
            if (auto const file = first.parent_path() / (stem + end);
                files.size() == 1 && is_present(file))
                files.push_back(file);
}

Words default_env_files(std::filesystem::path const& directory)
{
    std::string const file = normal_path(directory / ".env");
    return is_present(file) && !is_folder(file) ? Words{file} : Words{};
}

bool is_among_files(std::string const& path, std::span<std::string const> names)
{
    return std::ranges::any_of(names, [&](std::string const& name) {
        std::error_code missing;
        return std::filesystem::equivalent(path, name, missing);
    });
}

std::optional<InputFile> load_implicit_file(std::string const& path, ReadOptions const& options)
{
    static Pattern const content(R"((?m)^[\t\x20]*[^\s#!-])");
    InputFile file = load_input(path, options.contents);
    return content.occurs_in(file.text) ? std::optional{std::move(file)} : std::nullopt;
}

Words add_compose_files(std::vector<InputFile>& env_files, std::vector<InputFile>& others,
                        ReadOptions const& options, Facts& facts)
{
    Words files = main_compose_files(others);
    if (files.empty())
        return options.profiles;
    Words given;
    for (auto const* const inputs : {&env_files, &others})
        std::ranges::transform(*inputs, std::back_inserter(given), &InputFile::name);

    // Like --env-file, a given file replaces .env, unless it is the env_file of a service.
    std::filesystem::path const directory = std::filesystem::path{files.front()}.parent_path();
    for (std::string const& path : default_env_files(directory)) {
        if (is_among_files(path, given))
            continue;
        if (!std::ranges::all_of(env_files,
                                 [&](auto& file) { return is_service_env_file(file, others); }))
            report_skipped_env_file(path, env_files, others, options, facts);
        else if (auto file = load_implicit_file(path, options))
            blank_bare_names(env_files.emplace_back(std::move(*file)), others, facts);
    }

    if (auto const listed = compose_variable("COMPOSE_FILE", env_files, others, options)) {
        for (std::string const& name : split_at_any(listed->value, ":"))
            if (!is_among_files(directory / name, given))
                facts.notes.push_back(
                    {listed->origin, doubts_all(), listed->key, unread_file_message(name)});
    } else if (files.size() == 1) {
        add_override_file(files);
        if (!is_among_files(files.back(), given))
            if (auto file = load_implicit_file(files.back(), options))
                others.push_back(std::move(*file));
    }
    auto const profiles = compose_variable("COMPOSE_PROFILES", env_files, others, options);
    if (profiles && options.profiles.empty() && profiles->reason == unresolved_reason)
        facts.notes.push_back({profiles->origin, doubts_all("select the profiles with --profile"),
                               profiles->key, profiles->reason});
    return profiles && options.profiles.empty() ? split_at_any(profiles->value, ", ")
                                                : options.profiles;
}

}  // namespace odradek::importer
