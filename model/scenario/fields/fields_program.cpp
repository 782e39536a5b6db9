// Workloads of type "program", which `odradek test` starts.
#include <array>
#include <span>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/fields/program_fields.h"
#include "model/scenario/input/passwords.h"
#include "model/scenario/selector.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::int32_t max_program_instances = 100;

bool read_program_argument(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto const text = decoder.scalar_text(node);
    if (text && text->find('\0') != std::string::npos)
        decoder.error(node, "a program cannot receive a NUL character", "remove it");
    *static_cast<std::string*>(into) = text.value_or("");
    return text.has_value();
}

Node write_program_argument(FieldRow const&, void const* from)
{
    return text_node(password_hooks().hide(*static_cast<std::string const*>(from)));
}

using ProgramVariables = decltype(ExternalWorkload::environment);

bool read_program_variables(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_object(node, "env"))
        return false;
    for (Member const& member : node.members) {
        if (member.name.empty() || member.name.find_first_of("=\0", 0, 2) != std::string::npos)
            decoder.key_error(member, "invalid name of an environment variable",
                              R"(for example, "env": { "LOG_LEVEL": "debug" })");
        read_program_argument(decoder, member.value, field,
                              &(*static_cast<ProgramVariables*>(into))[member.name]);
    }
    return true;
}

Node write_program_variables(FieldRow const&, void const* from)
{
    Node json;
    for (auto const& [name, value] : *static_cast<ProgramVariables const*>(from))
        member_named(json, name) = text_node(password_hooks().hide(value));
    return json;
}

bool read_path_list(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& paths = *static_cast<std::vector<std::string>*>(into);
    for (Node const& item :
         node.kind == Node::Kind::array ? std::span{node.items} : std::span{&node, 1})
        if (item.kind != Node::Kind::string || item.text.find('\0') != std::string::npos)
            decoder.error(item, "expected a path", "give one string, or an array of strings");
        else if (!item.text.empty())
            paths.push_back(item.text);
    return true;
}

Node write_path_list(FieldRow const&, void const* from)
{
    Node json = array_node();
    for (std::string const& path : *static_cast<std::vector<std::string> const*>(from))
        json.items.push_back(text_node(path));
    return json.items.size() == 1 ? json.items.front() : json;
}

constexpr std::array image_fields{
    field<&ImageSpec::context>("context", "Folder of the sources and tools, relative to `cwd`.")
        .quiet(),
    field<&ImageSpec::directory>(
        "workdir", "Working directory in the image. Without it, the program runs in `cwd`.")
        .quiet(),
    field<&ImageSpec::copies>("copy", "Files to copy, each as SOURCE:/TARGET, by the rules of "
                                      "COPY. With the suffix `:built`, `exclude` does not apply.")
        .quiet(),
    field<&ImageSpec::excluded>("exclude", "Sources not to copy, as lines of a .dockerignore.")
        .quiet(),
    field<&ImageSpec::mounts>("mount",
                              "Files that replace those of the image, each as SOURCE:/TARGET. The "
                              "source {data}/NAME is a shared volume, and {volume} is a private "
                              "one. Both start with the image's files, unless :nocopy follows. "
                              "With :ro, the host's files are copied instead of linked.")
        .quiet(),
    field<&ImageSpec::folders>("mkdir", "Folders to create in the image.").quiet(),
    field<&ImageSpec::tools>("tools", "Folders of the host that come first in PATH.").quiet(),
};

bool check_program_image(Decoder& decoder, Fields& fields, ImageSpec& image)
{
    for (auto const& [name, entries] : {std::pair{"copy", &image.copies}, {"mount", &image.mounts}})
        for (std::string const& entry : *entries)
            if (std::size_t const colon = entry.find(":/"); colon == 0 || colon == entry.npos)
                decoder.error(*fields.get(name), "expected SOURCE:/TARGET",
                              R"(for example, "src:/app")");
    return true;
}

Shape const program_image_shape = shape<ImageSpec, check_program_image>("an image", image_fields);

constexpr std::array program_fields{
    field<&ExternalWorkload::command>("command",
                                      "Program and its arguments, used only with --allow-programs. "
                                      "{bootstrap}, {instance}, {port} and {data} are "
                                      "replaced.")
        .as(types::program_argument)
        .quiet(),
    field<&ExternalWorkload::environment>(
        "env", "Environment variables of the program, used only with --allow-programs.")
        .as(types::program_variables),
    field<&ExternalWorkload::port>(
        "port", "Port for HTTP workloads. Instance n gets port + n in PORT and {port}.")
        .within(1, UINT16_MAX),
    field<&ExternalWorkload::stop_timeout>(
        "stopTimeout", "Time from SIGTERM to SIGKILL when an instance is stopped."),
    field<&ExternalWorkload::restart>(
        "onFailure", "Behavior when an instance fails by itself: \"fail\" violates "
                     "`program-failed`; \"restart\" starts it again; \"always-restart\" "
                     "also does so after exit code 0.")
        .words("fail restart always-restart"),
    directory_field,
    field<&ExternalWorkload::image>("image",
                                    "Files of the program's container, which each instance gets in "
                                    "a tree of its own. Needs --allow-programs.")
        .as(program_image_shape),
    env_file_field,
    field<&ExternalWorkload::project_env_files>(
        "projectEnvFile", "Further files for this program's {env:NAME}, as of an included Compose "
                          "project. `application.envFile` overrides them.")
        .whole(types::path_list)
        .quiet(),
    aliases_field,
    dependencies_field,
    ready_path_field,
    field<&ExternalWorkload::runs_once>("runsOnce",
                                        "If true, it is a job such as a migration: `dependsOn` "
                                        "waits for its exit, and the selector `programs` omits it.")
        .quiet(),
    field<&ExternalWorkload::standbys>(
        "standbys",
        "Number of instances that may serve no calls, because they wait for a failover.")
        .within(0, max_program_instances - 1)
        .quiet(),
};

bool check_program_workload(Decoder& decoder, Fields& fields, ExternalWorkload& program)
{
    program.is_program = true;
    fields.refuse("machine", "a program has no simulated machine", "remove \"machine\"");
    fields.refuse("config", "a program configures its own Kafka clients",
                  R"(pass settings in "command" or "env")");
    if (Node const* const command = fields.get("command");
        command != nullptr && fields.is_sound("command") &&
        (program.command.empty() || program.command.front().empty()))
        decoder.error(*command, "the command names no program",
                      R"(for example, ["python3", "billing.py"])");
    check_program_timeout(decoder, fields, "stopTimeout", program.stop_timeout);
    return true;
}

// The first selector below `node` that refers to the default program workload, or null.
Node const* find_program_selector(Node const& node, bool app_is_free, bool is_selector = false)
{
    if (is_selector && node.kind == Node::Kind::string) {
        SelectorTerm const term = parse_selector_term(node.text).value.value_or(SelectorTerm{});
        bool const is_app = app_is_free && term.kind == SelectorKind::client && term.name == "app";
        return is_app || term.kind == SelectorKind::programs ? &node : nullptr;
    }
    for (Node const& item : node.items)
        if (Node const* const found = find_program_selector(item, app_is_free, is_selector))
            return found;
    for (auto const& [name, place, value] : node.members) {
        bool const selects = name == "target" || name == "between";
        if (selects || name == "timeline" || name == "chaos" || name == "faults" ||
            name == "network" || name == "links")
            if (Node const* const found = find_program_selector(value, app_is_free, selects))
                return found;
    }
    return nullptr;
}

// `serve` can run the built-in registry too, so it implies no program.
bool has_only_registry(Node const& services)
{
    Node const* const type =
        services.members.size() == 1 ? value_at(services.members[0].value, "/type") : nullptr;
    return type != nullptr && type->text == "schema-registry";
}

// The "type" values of the workloads of that type.
std::vector<Node*> workload_type_nodes(Node& root, std::string_view type)
{
    std::vector<Node*> found;
    if (Member* const workloads = root.member("workloads"))
        for (Member& workload : workloads->value.members)
            if (Member* const given = workload.value.member("type");
                given != nullptr && given->value.text == type)
                found.push_back(&given->value);
    return found;
}

}  // namespace

namespace types {
FieldType const path_list{
    read_path_list, write_path_list,
    R"({"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]})"};
FieldType const program_argument{read_program_argument, write_program_argument, "#scalar"};
FieldType const program_variables{read_program_variables, write_program_variables,
                                  R"({"type": "object", "propertyNames": {"pattern": "^[^=]+$"},
    "additionalProperties": {"$ref": "#/definitions/scalar"}})"};
}  // namespace types

Shape const program_shape =
    shape<ExternalWorkload, check_program_workload>("a program", program_fields);

void check_program_timeout(Decoder& decoder, Fields& fields, std::string_view name,
                           sim::Duration timeout)
{
    constexpr sim::Duration one_day{86'400'000'000'000};
    if (timeout <= sim::Duration{} || timeout > one_day)
        decoder.error(*fields.get(name),
                      fmt::format("\"{}\" must be greater than zero and at most 1d", name),
                      "for example, \"30s\"");
}

void add_program_defaults(Node& root, bool with_programs)
{
    // The part of the file that implies a program workload, or null.
    Node const* reason = with_programs ? &root : value_at(root, "/application");
    if (Node const* const services = value_at(root, "/services");
        reason == nullptr && services != nullptr && !has_only_registry(*services))
        reason = services;
    if (reason == nullptr)
        reason = find_program_selector(root, value_at(root, "/workloads/app/type") == nullptr);
    bool const is_declared = !workload_type_nodes(root, "program").empty();
    if (reason == nullptr && !is_declared)
        return;
    Place const place = reason == nullptr ? root.place : reason->place;
    auto const put_text = [&](std::string const& pointer, char const* text) {
        Node value = text_node(text);
        value.place = place;
        put_value(root, pointer, std::move(value));
    };
    if (root.member("name") == nullptr)
        put_text("/name", "test");
    if (is_declared)
        return;
    if (auto const types = workload_type_nodes(root, "external"); with_programs && !types.empty()) {
        for (Node* const type : types)
            type->text = "program";
        return;
    }
    std::string pointer = "/workloads/app";
    while (value_at(root, pointer + "/type") != nullptr ||
           value_at(root, "/services" + pointer.substr(pointer.rfind('/'))) != nullptr)
        pointer += "-program";
    put_text(pointer + "/type", "program");
}

void Decoder::check_programs()
{
    check_services();
    if (!scenario_.has_program_workload())
        return;
    for (Workload const& workload : scenario_.workloads) {
        if (!std::holds_alternative<ExternalWorkload>(workload.is) || workload.http() != nullptr ||
            workload.service() != nullptr)
            continue;
        auto const at = [&](char const* field) -> Node const& {
            Node const* const node = value_at(root_, workload.source.pointer + field);
            return node == nullptr ? root_ : *node;
        };
        if (options_.served && workload.is_program())
            error(
                at("/type"),
                fmt::format("`odradek serve` cannot start the program workload {}", workload.name),
                "use `odradek test`");
        else if (!options_.served && !workload.is_program())
            error(at("/type"),
                  fmt::format("the external workload {} cannot be combined with programs",
                              workload.name),
                  "change its type to \"program\", and use `odradek test`");
        else if (workload.is_program() && workload.count > max_program_instances)
            error(at("/count"),
                  fmt::format("a program can have at most {} instances", max_program_instances));
    }
}

}  // namespace odradek::kafka
