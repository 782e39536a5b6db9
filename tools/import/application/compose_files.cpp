#include "tools/import/application/compose_files.h"

#include <algorithm>
#include <span>
#include <utility>

#include "model/base/config/values.h"
#include "tools/import/application/container_files.h"
#include "tools/import/application/deferred_variables.h"
#include "tools/import/application/secret_variables.h"
#include "tools/import/input/implicit_files.h"
#include "tools/import/input/input_error.h"
#include "tools/import/yaml/compose/compose_project.h"
#include "tools/import/yaml/compose/compose_reader.h"
#include "tools/import/yaml/field_reader.h"
#include "tools/import/yaml/yaml_parser.h"

namespace odradek::importer {

ComposeFiles::ComposeFiles(ComposeOptions const& options, Facts& facts) : facts_(facts)
{
    Words files = options.files;
    for (std::string& file : files)  // The scenario must work in another checkout.
        file = path_from(".", file);
    main = {normal_path(std::filesystem::path(files.front()).parent_path()), options.variables};
    project_name_ = kafka::lower(normal_path(absolute(main.directory)).filename().string());
    std::erase_if(project_name_, [](char c) { return c == '.' || c == ' '; });
    Environment own;
    dotenv_files =
        options.env_files.empty() ? default_env_files(main.directory) : options.env_files;
    for (std::string& file : dotenv_files)
        read_dotenv(file = path_from(".", file), options.variables, own, main.unset);
    main.variables.merge(own);
    options_.profiles = options.profiles;
    if (options.profiles.empty() && main.variables.contains("COMPOSE_PROFILES"))
        options_.profiles = split_at_any(main.variables["COMPOSE_PROFILES"], ", ");
    if (files.size() == 1 && main.variables.contains("COMPOSE_FILE")) {
        Words listed = split_at_any(main.variables["COMPOSE_FILE"], ":");
        for (std::string& file : listed)
            file = normal_path(main.directory / file);
        if (!listed.empty() && listed[0] == files[0])
            files = listed;
    } else {
        add_override_file(files);
    }
    for (std::string const& file : files)
        load(file, main, Use::merged);
    if (documents_.empty())
        refuse({files[0]}, "this is not a Compose file", "scenarios are written in JSON");
    merge();
}

void ComposeFiles::merge()
{
    options_.variables.emplace("PWD", ".");
    FieldReader const read{facts_, VariableSyntax::compose, lookup_in(options_.variables)};
    services = load_compose_project(documents_, options_, read)["services"];
    for (YamlNode const& document : std::exchange(documents_, {}))
        for (YamlNode const& service : document["services"].children)
            if (service["profiles"] && !services[service.key])
                inactive_services.push_back(service.key);
}

ComposeFiles ComposeFiles::with_real_values() const
{
    ComposeFiles copy = *this;
    copy.defers_variables_ = false;
    return copy;
}

void ComposeFiles::load(std::string const& file, ComposeScope const& context, Use use)
{
    constexpr std::size_t max_files = 100;
    auto const [known, is_new] = scopes_.emplace(file, context);
    if (scopes_.size() > max_files)
        refuse({file}, "the project has more than 100 files", "remove a cycle of includes");
    if (known->second.variables != context.variables &&
        contains_one_of(load_input(file).text, {"$"}))
        refuse({file},
               "two projects with different variables use this file, which is not supported",
               "give each project its own copy");
    options_.variables.insert(context.variables.begin(), context.variables.end());
    for (YamlNode& document :
         is_new ? parse_yaml(load_input(file), facts_) : std::vector<YamlNode>{}) {
        for (char const* const key : {"name", "include"})
            if (document[key])
                project_sections_[file].push_back(document[key]);
        for (char const* const key : {"configs", "secrets"})
            if (document[key])
                overlay_yaml(definitions[key], document[key], OverlayRule::upper_wins, facts_);
        for (YamlNode const& service : document["services"].children)
            for (std::string const& base : paths(service.at("extends.file")))
                load(base,
                     {normal_path(base + "/.."), context.variables, context.included_env_files,
                      context.unset},
                     Use::extended);
        std::erase_if(document.children, [](YamlNode const& section) {
            return section.key.starts_with("x-") || !section ||
                   equals_one_of(section.key, {"configs", "include", "name", "networks", "secrets",
                                               "version", "volumes"});
        });
        if (document && !is_compose_file(document))
            refuse({file}, "this is not a Compose file", "scenarios are written in JSON");
        if (document)
            documents_.push_back(std::move(document));
    }
    if (use == Use::extended)
        return;
    for (YamlNode const& section : std::exchange(project_sections_[file], {}))
        if (section.key == "include")
            std::ranges::for_each(section.items(), [&](YamlNode const& item) { include(item); });
        else if (context.directory == main.directory)
            project_name_ = text(section);
    if (std::ranges::count(options_.compose_order, file) == 0)
        options_.compose_order.push_back(file);
}

void ComposeFiles::include(YamlNode const& item)
{
    Words const files = paths(item["path"].otherwise(item));
    if (files.empty())
        refuse(item.origin, "this include has no path", "add one");
    ComposeScope inner = scope(item);
    inner.directory = item["project_directory"] ? host_path(item, text(item["project_directory"]))
                                                : normal_path(files[0] + "/..");
    Words const env_files =
        item["env_file"] ? paths(item["env_file"]) : default_env_files(inner.directory);
    Environment own;
    for (std::string const& file : env_files)
        read_dotenv(file, inner.variables, own, inner.unset);
    inner.variables.merge(own);
    if (inner.variables != scope(item).variables)
        inner.included_env_files.insert(inner.included_env_files.begin(), env_files.begin(),
                                        env_files.end());
    for (std::string const& file : files)
        load(file, inner, Use::merged);
}

Words ComposeFiles::paths(YamlNode const& one_or_list) const
{
    Words found;
    for (YamlNode const& item :
         one_or_list.text.empty() ? std::span{one_or_list.items()} : std::span{&one_or_list, 1})
        found.push_back(host_path(item, text(item)));
    return found;
}

ComposeScope const& ComposeFiles::scope(YamlNode const& node) const
{
    auto const found = scopes_.find(node.origin.file);
    return found == scopes_.end() ? main : found->second;
}

std::string ComposeFiles::deferred_text(YamlNode const& value, std::set<std::string>* unset) const
{
    Environment const& variables = scope(value).variables;
    auto const lookup = [&](std::string_view name) -> std::optional<std::string> {
        UnsetReferences const& indirect = scope(value).unset;
        if (auto const found = indirect.find(std::string{name});
            found != indirect.end() && unset != nullptr)
            unset->insert(found->second.begin(), found->second.end());
        if (auto const found = variables.find(std::string{name}); found != variables.end())
            return found->second.empty() || !defers_variables_ ? found->second
                                                               : deferred_variable(name);
        if (name == "COMPOSE_PROJECT_NAME")
            return project_name_;
        return name == "PWD" ? std::optional<std::string>{"."} : std::nullopt;
    };
    return interpolate(value.scalar(), VariableSyntax::compose, lookup, value.origin, unset);
}

std::string ComposeFiles::without_deferred(std::string const& text, YamlNode const& place) const
{
    return resolve_deferred(text, [&](std::string_view name) {
        auto const value = lookup_in_either(scope(place).variables, main.variables)(name);
        return value && defers_variables_ && is_secret_variable(std::string{name}, *value)
                   ? std::nullopt
                   : value;
    });
}

std::string ComposeFiles::text(YamlNode const& value) const
{
    return value.text.empty() ? "" : without_deferred(deferred_text(value), value);
}

std::filesystem::path ComposeFiles::host_path(YamlNode const& place, std::string const& path) const
{
    return normal_path(scope(place).directory / path);
}

}  // namespace odradek::importer
