#include "tools/import/yaml/compose/compose_project.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/values.h"
#include "tools/import/input/env_reader.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"

namespace odradek::importer {
namespace {

// Returns the entry of a map, and adds an empty map under that key if there is none.
YamlNode& compose_section(YamlNode& map, std::string const& key)
{
    auto const found = std::ranges::find(map.children, key, &YamlNode::key);
    if (found != map.children.end())
        return *found;
    return map.children.emplace_back(
        YamlNode{.kind = YamlNode::Kind::map, .origin = map.origin, .key = key});
}

// Compose parses an unquoted boolean, number or date, and passes it on in Go's format.
std::optional<std::string> typed_yaml_value(YamlNode const& value)
{
    static Pattern const integer(R"([-+]?(?:0[0-7]*|[1-9]\d*|0[xX][[:xdigit:]]+))");
    static Pattern const decimal(R"([-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d\d?)?)");
    static Pattern const date(R"((\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d:\d\d)Z)?)");
    std::string number = value.text;
    std::erase(number, '_');
    if (!value.is_plain || value.is_from_list || value.text.starts_with('_'))
        return std::nullopt;
    if (equals_one_of(value.text, {"True", "TRUE", "False", "FALSE"}))
        return kafka::lower(value.text);
    if (integer.matches(number))
        return number.size() > 17 ? number : std::to_string(std::stoll(number, nullptr, 0));
    if (auto const parts = date.match(value.text))
        return fmt::format("{} {} +0000 UTC", (*parts)[1],
                           (*parts)[2].empty() ? "00:00:00" : (*parts)[2]);
    if (!decimal.matches(number))
        return std::nullopt;
    double const parsed = std::strtod(number.c_str(), nullptr);
    for (int digits = 0; std::abs(parsed) >= 1e6; ++digits)
        if (std::string text = fmt::format("{:.{}e}", parsed, digits);
            std::strtod(text.c_str(), nullptr) == parsed)
            return text;
    return fmt::format("{}", parsed);
}

void normalize_environment(YamlNode& environment)
{
    if (environment.kind == YamlNode::Kind::list || !environment) {
        for (YamlNode& item : environment.children) {
            std::size_t const equals = item.scalar().find('=');
            item.key = item.text.substr(0, equals);
            item.text.erase(0, item.key.size() + 1);
            item.is_from_list = true;
            item.origin.name = item.key;
            if (equals == std::string::npos)
                item.kind = YamlNode::Kind::null;
        }
        environment.kind = YamlNode::Kind::map;
    }
    // A variable without a value is passed through from the shell. The images read only
    // names in upper case; any other word can be a part of a password.
    for (YamlNode& variable : environment.children) {
        variable.text = typed_yaml_value(variable).value_or(variable.text);
        variable.is_inherited = variable.kind == YamlNode::Kind::null && !variable.replaces;
        if (variable.is_inherited &&
            std::ranges::none_of(variable.key, [](char c) { return c >= 'a' && c <= 'z'; })) {
            variable.kind = YamlNode::Kind::scalar;
            variable.text = "${" + variable.key + "}";
        }
    }
}

// Converts the short forms of a service's field to the long one, in which files are merged.
void normalize_service_field(YamlNode& field)
{
    using Kind = YamlNode::Kind;
    if (field.key == "environment") {
        normalize_environment(field);
    } else if (equals_one_of(field.key, {"env_file", "build"}) && field.kind == Kind::scalar) {
        YamlNode value = field;
        value.key = field.key == "build" ? "context" : "";
        field.kind = field.key == "build" ? Kind::map : Kind::list;
        field.text.clear();
        field.children.push_back(std::move(value));
    } else if (field.key == "build" && field["args"]) {
        normalize_environment(compose_section(field, "args"));
    } else if (equals_one_of(field.key, {"depends_on", "networks"}) && !field.children.empty()) {
        for (YamlNode& item : field.children) {
            if (field.kind == Kind::list)
                item.key = std::exchange(item.text, {});
            item.kind = Kind::map;
        }
        field.kind = Kind::map;
    }
}

void normalize_compose_file(YamlNode& document)
{
    // The first version of the format has the services at the top level.
    if (!document["services"] && !document["include"]) {
        document.key = "services";
        document = {.kind = YamlNode::Kind::map, .origin = document.origin, .children = {document}};
    }
    if (document["services"].entries().size() > 2000)
        refuse(document.origin, "the file has more than 2,000 services",
               "remove those that are not Kafka's");
    for (YamlNode& service : compose_section(document, "services").children) {
        if (!service)
            service.kind = YamlNode::Kind::map;
        std::ranges::for_each(service.children, normalize_service_field);
    }
    assign_paths(document);
}

class ServiceExtender {
public:
    ServiceExtender(std::vector<YamlNode> const& documents, FieldReader const& read)
        : documents_{documents}, read_{read}
    {
    }

    // The services of such a file are templates, and do not run themselves.
    bool is_base_file(std::string const& name) const { return base_files_.contains(name); }

    YamlNode extend(YamlNode const& service, YamlNode const& document, std::size_t depth = 0)
    {
        YamlNode const& extends = service["extends"];
        if (!extends)
            return service;
        if (depth > ExpansionBudget::max_depth)
            refuse(extends.origin, "`extends` forms a cycle", "remove one of its links");
        YamlNode const* source = &document;
        if (extends["file"]) {
            std::string const path = read_.peek(extends["file"]).text;
            auto const found = std::ranges::find_if(documents_, [&](YamlNode const& other) {
                return refers_to_input(extends.origin, path, other.origin.file);
            });
            if (found == documents_.end()) {
                read_.difference(extends, unread_file_message(path), doubts_all());
                return service;
            }
            source = &*found;
            if (source != &document)
                base_files_.insert(source->origin.file);
        }
        YamlNode const& base =
            (*source)["services"][read_.text(extends["service"].otherwise(extends))];
        if (!base)
            refuse(extends.origin, extends.path + " names an unknown service",
                   "check its spelling");
        read_.use(extends);
        budget_.charge(base, extends.origin);
        YamlNode result = extend(base, *source, depth + 1);
        std::erase_if(result.children,
                      [](YamlNode const& field) { return field.key == "extends"; });
        overlay_yaml(result, service, OverlayRule::upper_wins, read_.facts);
        result.key = service.key;
        result.origin = service.origin;
        return result;
    }

private:
    std::vector<YamlNode> const& documents_;
    FieldReader const& read_;
    std::set<std::string> base_files_;
    ExpansionBudget budget_;
};

// The value in the syntax of a Compose file, with its unresolved references.
std::string env_file_value(Expansion const& expansion)
{
    std::string text = expansion.escaped;
    for (std::string const& name : expansion.defaulted)  // Its reader reports the assumption.
        text += name == hidden_key ? "" : "${" + name + "-}";
    return text;
}

void apply_env_files(YamlNode& service, ReadOptions const& options, ExpansionBudget& budget,
                     FieldReader const& read)
{
    YamlNode environment{YamlNode::Kind::map, service.origin, "environment"};
    // A value can refer to the project's variables, or else to those of the service.
    auto const outer = [&](std::string_view name) {
        VariableValue const value = read.lookup(name);
        return value.is_defined() ? value : container_value(service["environment"][name], read);
    };
    Environment own;
    EnvDefiner definer(outer, own, DotenvReader::importer);
    for (YamlNode const& item : service["env_file"].items()) {
        std::string const path = read.peek(item["path"].otherwise(item)).text;
        for (auto const& [name, variables] : options.env_files) {
            if (variables.empty() ||
                !refers_to_input(item.origin, path, variables.front().origin.file))
                continue;
            read.use(item);
            YamlNode file{YamlNode::Kind::map};
            std::set<std::string> names;
            auto const apply = [&] {
                assign_paths(file);
                overlay_yaml(environment, std::exchange(file, YamlNode{YamlNode::Kind::map}),
                             OverlayRule::upper_wins, read.facts);
                names.clear();
            };
            for (Setting const& variable : variables) {
                std::optional<Expansion> const value = definer.define(variable);
                if (!value)
                    continue;
                if (names.contains(variable.key))  // A later line replaces the earlier one.
                    apply();
                names.insert(variable.key);
                file.children.push_back(YamlNode{YamlNode::Kind::scalar, variable.origin,
                                                 variable.key, env_file_value(*value)});
                budget.charge(file.children.back(), item.origin);
            }
            apply();
        }
    }
    if (!environment)
        return;
    YamlNode& declared = compose_section(service, "environment");
    declared.replaces = false;
    if (declared)
        overlay_yaml(environment, declared, OverlayRule::upper_wins, read.facts);
    declared = std::move(environment);
}

// Reports the service if it is inactive.
bool is_inactive_service(YamlNode const& service, ReadOptions const& options,
                         FieldReader const& read)
{
    YamlNode const& profiles = service["profiles"];
    read.use(profiles);
    if (!profiles || std::ranges::any_of(options.profiles, [&](std::string const& name) {
            return name == "*" || std::ranges::count(profiles.items(), name, &YamlNode::text) != 0;
        }))
        return false;
    std::string const reason = "the service is left out; select its profile with --profile";
    if (contains_one_of(service["image"].text + ":",
                        {"kafka:", "kafka-native", "cp-server:", "zookeeper"}))
        read.difference(service, reason, impacts::as_deployed);
    read.ignore(service, reason);
    return true;
}

}  // namespace

YamlNode load_compose_project(std::vector<YamlNode> documents, ReadOptions const& options,
                              FieldReader const& read)
{
    std::ranges::for_each(documents, normalize_compose_file);
    ServiceExtender extender{documents, read};
    std::vector<YamlNode> extended = documents;
    for (std::size_t i = 0; i < documents.size(); ++i) {
        for (YamlNode& service : compose_section(extended[i], "services").children)
            service = extender.extend(service, documents[i]);
        for (YamlNode const& item : extended[i]["include"].items()) {
            std::string const path = read.peek(item["path"].otherwise(item)).text;
            if (std::ranges::none_of(documents, [&](auto& other) {
                    return refers_to_input(item.origin, path, other.origin.file);
                }))
                read.difference(item, unread_file_message(path), doubts_all());
            read.use(item);
        }
    }
    YamlNode project;
    YamlNode overrides;
    for (std::string const& file : options.compose_order)
        for (YamlNode const& document : extended)
            if (document.origin.file == file)
                overlay_yaml(project, document, OverlayRule::upper_wins, read.facts);
    if (!options.compose_order.empty())
        extended.clear();
    for (YamlNode& document : extended) {
        YamlNode& layer =
            contains_one_of(document.origin.file, {".override.y"}) ? overrides : project;
        if (extender.is_base_file(document.origin.file))
            read.ignore(document, "only the services that another file extends are imported");
        else
            overlay_yaml(layer, std::move(document), OverlayRule::must_agree, read.facts);
    }
    if (overrides)
        overlay_yaml(project, std::move(overrides), OverlayRule::upper_wins, read.facts);
    assign_paths(project);
    auto& services = compose_section(project, "services").children;
    std::erase_if(services,
                  [&](auto& service) { return is_inactive_service(service, options, read); });
    ExpansionBudget budget;
    for (YamlNode& service : services)
        apply_env_files(service, options, budget, read);
    assign_paths(project);
    return project;
}

VariableValue container_value(YamlNode const& variable, FieldReader const& read)
{
    if (variable.kind != YamlNode::Kind::scalar)
        return std::nullopt;
    Expansion const value = read.peek(variable);
    if (value.unresolved.empty())
        return value.text;
    return variable.is_inherited ? read.lookup(variable.key) : VariableValue::unknown();
}

bool refers_to_input(Origin const& origin, std::string const& path, std::string const& name)
{
    std::error_code error;
    auto const here = std::filesystem::current_path(error);
    return ((here / origin.file).parent_path() / path).lexically_normal() ==
           (here / name).lexically_normal();
}

std::string unread_file_message(std::string const& path)
{
    return "the file " + printable_key(path.substr(path.rfind('/') + 1)) +
           " is not read unless it is added with --from";
}

}  // namespace odradek::importer
