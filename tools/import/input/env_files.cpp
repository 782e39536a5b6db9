#include "tools/import/input/env_files.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "tools/import/input/env_reader.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/yaml/compose/compose_project.h"

namespace odradek::importer {

namespace {

// Spring finds ${kafka.group-id} in KAFKA_GROUP_ID, so names are compared in one spelling.
std::string dotted_variable_name(std::string_view name)
{
    std::string dotted = kafka::lower(name);
    std::ranges::replace_if(dotted, [](char c) { return c == '_' || c == '-'; }, '.');
    return dotted;
}

// Finds the names in references, and those that Compose passes through without a value.
void add_referenced_names(std::span<InputFile const> files, std::set<std::string>& names)
{
    static Pattern const reference(
        R"((?m)(?:\$[{(]?|\{\{-? |<%= @?)((\w+)[\w.-]*)(?::(?:[^\s{}$]*:)?([\w.-]+)\})?)"
        R"(|^[\x20-]+([A-Z]\w+):?$)");
    for (InputFile const& file : files)
        for (std::string_view rest = file.text; auto const found = reference.consume(rest);)
            for (std::string_view const name : std::span(*found).subspan(1))
                names.insert(dotted_variable_name(name));
}

enum class Definition : std::uint8_t { effective, overridden, unknown };

Note note_on_variable(Setting const& setting, bool referenced, Definition state, bool is_of_compose)
{
    static Pattern const kafka_setting(
        R"((?:spring\.)?kafka\.(?:cfg\.|producer\.|consumer\.)?(.*))");
    std::string const subject = printable_key(setting.key);
    if (referenced && state == Definition::effective)
        return {setting.origin, Note::Kind::used, subject, "defines a variable"};
    std::string const dotted = dotted_variable_name(setting.key);
    if (referenced && state == Definition::unknown && dotted.starts_with("spring."))
        return {setting.origin, doubts_all("pass it with --var"), subject,
                "it overrides Spring's files, but depends on an unresolved variable"};
    if (referenced)
        return {setting.origin, Note::Kind::ignored, subject,
                "overridden, or depends on an unresolved variable"};
    auto const key = kafka_setting.match(dotted);
    bool const may_matter = (key && affects_scenario((*key)[1])) ||
                            dotted == "spring.application.json" ||
                            setting.value.find("spring.kafka.") != std::string::npos;
    Impact const impact = is_of_compose && !dotted.starts_with("spring.")
                              ? impacts::as_deployed
                              : doubts_all("import the file that uses it, or pass it with --var");
    return {setting.origin, may_matter ? Note::Status{impact} : Note::Kind::ignored,
            dotted.find('.') == std::string::npos ? std::string{hidden_key} : subject,
            "no input refers to this variable"};
}

// Compose itself reads the .env beside its file. A service's env_file defines no variable for it.
bool is_env_file_of_project(InputFile const& file, std::span<InputFile const> others)
{
    return std::ranges::any_of(others, [&](InputFile const& other) {
        return contains_one_of(other.text, {"services"}) &&
               refers_to_input({other.name}, ".env", file.name);
    });
}

// True if a Compose file has no default for the variable.
bool is_required_variable(std::string const& name, std::span<InputFile const> others)
{
    static Pattern const reference(R"(\$(?:\$|\{(\w+)(?:\}|:?\?)|(\w+)))");
    for (InputFile const& file : others)
        if (contains_one_of(file.text, {"env_file"}))
            for (std::string_view rest = file.text; auto const found = reference.consume(rest);)
                if ((*found)[1] == name || (*found)[2] == name)
                    return true;
    return false;
}

struct CollectedVariables {
    // A variable that is unknown in one place is unknown, whatever its value in another.
    void add_to(Variables& variables) const
    {
        for (auto const& [name, setting] : known)
            variables.emplace(name, setting.value);
        variables.unknown.insert(unknown.begin(), unknown.end());
        std::erase_if(variables,
                      [&](auto& entry) { return variables.unknown.contains(entry.first); });
    }

    std::map<std::string, Setting> known;
    VariableNames unknown;
};

// Collects the referenced variables of env files, and refuses files that disagree.
struct EnvFileCollector {
    // The order of the files is not known, so a variable of one is unknown in the others.
    CollectedVariables collect(std::span<InputFile const* const> files, Variables const& outer)
    {
        CollectedVariables result;
        for (InputFile const* const file : files) {
            VariableNames elsewhere;
            for (InputFile const* const other : files)
                if (other != file)
                    for (Setting const& setting : options.env_files.at(other->name))
                        elsewhere.insert(setting.key);
            add_file(*file, outer, std::move(elsewhere), result);
        }
        std::erase_if(result.known,
                      [&](auto& entry) { return result.unknown.contains(entry.first); });
        return result;
    }

    void add_file(InputFile const& file, Variables const& outer, VariableNames elsewhere,
                  CollectedVariables& result)
    {
        Settings const& settings = options.env_files.at(file.name);
        // The Compose reader reports the settings in a service's env_file.
        bool const of_service = is_service_env_file(file, others);
        bool const is_of_compose = is_env_file_of_project(file, others);
        auto const defined =
            define_variables(settings, options.variables, outer, std::move(elsewhere));
        for (Setting const& setting : settings) {
            auto const last = defined.find(setting.key);
            Definition state = Definition::overridden;
            if (last == defined.end() && !options.variables.contains(setting.key))
                state = Definition::unknown;
            else if (last != defined.end() && last->second.origin == setting.origin)
                state = Definition::effective;
            bool const is_referenced = referenced.contains(dotted_variable_name(setting.key));
            if (!of_service)
                facts.notes.push_back(
                    note_on_variable(setting, is_referenced, state, is_of_compose));
            if (state == Definition::overridden || !is_referenced)
                continue;
            if (state == Definition::unknown) {
                result.unknown.insert(setting.key);
                continue;
            }
            if (of_service && !is_of_compose && setting.value.contains('$'))
                computed_by_services.insert(setting.key);
            Setting const& first = first_definitions.insert(*last).first->second;
            if (first.value == last->second.value)
                result.known.insert(*last);
            else if (computed_by_services.contains(setting.key))
                result.unknown.insert(setting.key);  // A service may extend the project's value.
            else
                refuse(setting.origin,
                       fmt::format("{} has a different value at {}", printable_key(setting.key),
                                   place_of(first.origin)),
                       "choose one with --var");
        }
    }

    std::span<InputFile const> others;
    std::set<std::string> const& referenced;
    ReadOptions const& options;
    Facts& facts;
    std::map<std::string, Setting> first_definitions{};
    VariableNames computed_by_services{};
};

}  // namespace

std::map<std::string, Setting> define_variables(Settings const& entries, Variables const& given,
                                                Variables const& outer, VariableNames elsewhere)
{
    Environment values;
    EnvDefiner definer(lookup_in(outer), values, DotenvReader::importer);
    definer.unknown = std::move(elsewhere);
    std::map<std::string, Setting> defined;
    for (Setting const& entry : entries)
        if (!given.contains(entry.key) && definer.define(entry))
            defined[entry.key] = entry;
    std::erase_if(defined, [&](auto const& entry) { return !values.contains(entry.first); });
    for (auto& [name, setting] : defined)
        setting.value = values[name];
    return defined;
}

bool is_service_env_file(InputFile const& file, std::span<InputFile const> others)
{
    std::string const name = file.name.substr(file.name.rfind('/') + 1);
    return std::ranges::any_of(others, [&](InputFile const& other) {
        return other.text.find(name, other.text.find("env_file")) != std::string::npos;
    });
}

bool supplies_project_variables(InputFile const& file, std::span<InputFile const> others)
{
    return !is_service_env_file(file, others) || is_env_file_of_project(file, others);
}

void report_skipped_env_file(std::string const& path, std::span<InputFile const> env_files,
                             std::span<InputFile const> others, ReadOptions const& options,
                             Facts& facts)
{
    static Pattern const definition(R"(^\s*(?:export\s+)?(\w+)\s*[=:])");
    std::set<std::string> missing;
    add_referenced_names(env_files, missing);
    add_referenced_names(others, missing);
    for (InputFile const& file : env_files)
        for (Setting const& setting : parse_env_file(file.text, {file.name, 1}, BareNames::keep))
            missing.erase(dotted_variable_name(setting.key));
    // The file is no input, so its syntax errors must not stop the import.
    std::string const text = load_input(path).text;
    Origin origin{path};
    for (std::string_view const line : kafka::split(text, '\n')) {
        ++origin.line;
        if (auto const found = definition.find(line);
            found && missing.contains(dotted_variable_name((*found)[1])) &&
            !options.variables.contains(std::string{(*found)[1]}))
            facts.notes.push_back(
                {origin, doubts_all("add this file with --from, or set the variable with --var"),
                 printable_key((*found)[1]),
                 "not applied: another env file replaces this one, but lacks the variable"});
    }
}

Variables read_env_files(std::span<InputFile const> env_files, std::span<InputFile const> others,
                         ReadOptions& options, Facts& facts)
{
    Variables of_project = options.variables;
    if (env_files.empty())
        return of_project;
    if (others.empty())
        refuse({env_files.front().name}, "a .env file only supplies variables to other files",
               "add the Compose, Spring or properties file that uses it with --from");
    std::set<std::string> referenced;
    add_referenced_names(env_files, referenced);
    add_referenced_names(others, referenced);
    EnvFileCollector collector{others, referenced, options, facts};
    std::vector<InputFile const*> project_files;
    std::vector<InputFile const*> service_files;
    for (InputFile const& file : env_files) {
        options.env_files.emplace(file.name, parse_env_file(file.text, {file.name, 1}));
        (supplies_project_variables(file, others) ? project_files : service_files).push_back(&file);
    }
    collector.collect(project_files, options.variables).add_to(of_project);
    CollectedVariables const of_services = collector.collect(service_files, of_project);
    options.variables = of_project;
    of_services.add_to(options.variables);
    for (std::string const& name : of_services.unknown)
        if (is_required_variable(name, others) && !of_project.contains(name))
            of_project.unknown.insert(name);
    for (auto const& [name, setting] : of_services.known)
        if (is_required_variable(name, others) && !of_project.unknown.contains(name) &&
            of_project.emplace(name, setting.value).second)
            facts.notes.push_back(
                {setting.origin, harmless("no other input defines this required variable"),
                 printable_key(name),
                 "it is assumed that Compose gets this file with --env-file too"});
    return of_project;
}

}  // namespace odradek::importer
