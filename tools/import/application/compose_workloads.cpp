// Describes Compose services as the programs and databases of a scenario.
#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/text/encodings.h"
#include "model/scenario/sections/registry_settings.h"
#include "tools/cli/host/whole_file.h"
#include "tools/import/application/compose_service.h"
#include "tools/import/application/container_files.h"
#include "tools/import/application/deferred_variables.h"
#include "tools/import/application/host_command.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

namespace {

void report_unused_fields(ComposeService const& service, ScenarioDraft& draft)
{
    for (YamlNode const& field : service.node.children)
        if (!equals_one_of(field.key,
                           {"build",       "command",  "container_name", "depends_on", "deploy",
                            "entrypoint",  "env_file", "environment",    "expose",     "extends",
                            "healthcheck", "hostname", "image",          "networks",   "ports",
                            "profiles",    "restart",  "scale",          "tmpfs",      "volumes",
                            "working_dir"}))
            draft.left_out["not simulated"].push_back(field.path);
    for (YamlNode const& field : service.node["deploy"].children)
        if (!equals_one_of(field.key, {"replicas", "restart_policy"}))
            draft.left_out["not simulated"].push_back(field.path);
    for (std::string const& name : service.unset_variables)
        draft.remark(fmt::format("${{{}}} is empty, because .env does not define it.", name));
    for (std::string const& remark : service.remarks)
        draft.remark(remark);
    if (!service.missing.empty())
        draft.missing[service.node.key] = service.missing;
}

// The database's command line. In a shell script, only the commands that start the server count.
Words database_command(ComposeService const& service, ScenarioDraft& draft)
{
    static Pattern const script_option("-[a-z]*c[a-z]*");
    static Pattern const command(R"re((?s)(?:"[^"]*"|'[^']*'|\\.|[^;&|()\n])+)re");
    static Pattern const server(
        R"(^\s*(?:(?:exec|then|else|env|nohup|tini|--|\w+=\S*|(?:gosu|su-exec)\s+\S+)\s+)*(?:\S*/)?)"
        R"((?:postgres|mysqld\w*|mariadbd|mongod|[\w-]+-server|\S*entrypoint\S*|run\.sh)(?:\s|$))");
    Words words = service.container().entrypoint;
    std::ranges::copy(service.container().command, std::back_inserter(words));
    auto const flag =
        std::ranges::find_if(words, [](auto& word) { return script_option.matches(word); });
    if (words.end() - flag < 2 ||
        !equals_one_of(std::filesystem::path(words[0]).filename().native(),
                       {"sh", "ash", "bash", "dash"}))
        return words;
    std::string const script = expand_variables(flag[1], VariableSyntax::compose, [&](auto name) {
                                   return service.variable(name);
                               }).text;
    words.erase(words.begin(), flag + 2);  // The script may pass its arguments on.
    for (std::string_view rest = script; auto const found = command.consume(rest);)
        if (Words const parts = split_at_any(found->front(), " \t\n\\\"'");
            server.occurs_in(found->front()))
            std::ranges::copy(parts, std::back_inserter(words));
        else if (!parts.empty())
            draft.remark(fmt::format("{} runs only its server, and no other command of its script.",
                                     service.node.key));
    return words;
}

// Copies the database's known command-line options, and returns its port in the container. Other
// options are left out, because they may name the container's files and addresses.
std::int32_t read_server_options(ComposeService const& service, ServiceKind const& kind,
                                 DraftJson& json, ScenarioDraft& draft)
{
    static Pattern const option(R"((--[\w-]+|-\w)=?(.*))");
    std::string port =
        service.setting({"PGPORT", "POSTGRESQL_PORT_NUMBER", "MYSQL_TCP_PORT", "REDIS_PORT_NUMBER"},
                        std::to_string(kind.port));
    Words const words = database_command(service, draft);
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto const parts = option.match(words[i]);
        if (!parts)
            continue;
        std::string const name{(*parts)[1]};
        std::string const value{(*parts)[2].empty() && i + 1 < words.size() ? words[i + 1]
                                                                            : (*parts)[2]};
        if (equals_one_of(name, {"--replSet", "--requirepass"}) && !value.starts_with('$')) {
            json["arguments"].push_back(name);
            json["arguments"].push_back(scenario_value(value, service.node.origin));
        } else if (name == "--port" || name == (json["type"] == "mariadb" ? "-P" : "-p") ||
                   (name == "-c" && value.starts_with("port="))) {
            port =
                service.project.without_deferred(value.substr(value.find('=') + 1), service.node);
        } else {
            draft.left_out["server options"].push_back(service.node.key + " " + name);
        }
    }
    return parse_int32(port, service.node.origin, "the port of " + service.node.path, 1,
                       UINT16_MAX);
}

// Services need distinct ports, so a second server of a kind has its usual one only as an alias.
void add_service_addresses(ComposeService const& service, std::int32_t usual, DraftJson& json,
                           DraftJson const& others)
{
    std::int32_t port = usual;
    for (auto const& [published, inner] : service.ports())
        if (inner == usual)
            port = published;
    while (std::any_of(others.begin(), others.end(),
                       [&](auto& other) { return other["port"] == port; }))
        port += 100;
    json["port"] = port;
    for (std::string const& name : service.host_names())
        if (port != usual)
            json["aliases"].push_back(fmt::format("{}:{}", name, usual));
        else if (name != service.node.key)
            json["aliases"].push_back(name);
}

// Lists the container's files if an init script may read them. Another mount can be large, as that
// of the database's own data, so a script must name it or its folder.
void add_init_files(ImageLayout const& files, DraftJson& json)
{
    static Pattern const relative(R"(dirname|BASH_SOURCE|\$\{0%|\\ir\s|\\include_relative)");
    std::string scripts;
    for (std::string const& file : files.list("/docker-entrypoint-initdb.d"))
        if (file.ends_with(".sh") || file.ends_with(".sql") || file.ends_with(".js"))
            scripts += cli::read_file(file) + "\n";
    auto const is_named = [&](std::filesystem::path const& path) {
        return path.has_relative_path() && scripts.find(path.string()) != std::string::npos;
    };
    DraftJson copies;
    bool is_needed = relative.occurs_in(scripts) || is_named("/docker-entrypoint-initdb.d");
    for (auto const* const entries : {&files.copies, &files.mounts})
        for (ImageFile const& entry : *entries)
            for (auto const& source : copied_files(files.context, entry.source)) {
                bool const is_read =
                    is_named(normal_path(entry.target)) ||
                    (!is_folder(files.context / source) && is_named(entry.target.parent_path()));
                is_needed |= is_read;
                if (is_read || entry.target.string().starts_with("/docker-entrypoint-initdb.d"))
                    add_once(copies, fmt::format("{}:{}", source.string(), entry.target.string()));
            }
    if (is_needed && !copies.empty())
        json["image"] = {{"context", files.context.string()}, {"copy", copies}};
}

void read_init_scripts(ComposeService const& service, DraftJson& json, ScenarioDraft& draft)
{
    bool const is_mongodb = json["type"] == "mongodb";
    bool needs_variables = is_mongodb;
    ImageLayout const files = service.layout();
    for (std::string const& file : files.list("/docker-entrypoint-initdb.d")) {
        if (file.ends_with(".sh") || file.ends_with(is_mongodb ? ".js" : ".sql"))
            json["schema"].push_back(file);
        else
            draft.left_out["init files of another format"].push_back(file);
        needs_variables |= file.ends_with(".sh");
    }
    for (ImageFile const& mount : files.mounts)
        if (contains_one_of(mount.target.string(), {"initdb.d"}) && !files.exists(mount))
            draft.left_out["not found"].push_back(normal_path(files.context / mount.source));
    add_init_files(files, json);
    if (!needs_variables)
        return;
    for (std::string const& file : service.env_files)
        add_once(draft.json["application"]["envFile"], file);
    for (auto const& [name, value] : service.file_variables)
        json["env"][name] = "{env:" + name + "}";
    for (auto const& [name, value] : service.container().variables)
        json["env"][name] = scenario_value(value, service.node.origin);
}

void read_health_check(ComposeService const& service, DraftJson& json, ScenarioDraft& draft)
{
    static Pattern const url(R"((?:http://[\w.-]+|(?:curl|wget)\s.*\b(?:localhost|127\.0\.0\.1)))"
                             R"(:([1-9]\d{1,4})([/?](?:[^\s"'`;|)<>&#\\]|\\?&[\w%])*)?)");
    static Pattern const unescaped(R"([^\w/.~?=&%:,+-])");
    std::string const& check = service.container().health_check;
    if (auto const parts = url.find(check)) {
        json["port"] =
            parse_int32((*parts)[1], service.node.origin, "the health check's port", 1, UINT16_MAX);
        std::string path = (*parts)[2].starts_with('/') ? "" : "/";
        for (char const c : (*parts)[2])
            if (std::string const byte{c}; c != '\\')
                path += unescaped.matches(byte) ? kafka::percent_encoded(byte) : byte;
        json["readyPath"] = path;
    } else if (!check.empty()) {
        draft.left_out["health checks without a URL"].push_back(service.node.key);
    }
}

std::string mount_entry(ComposeService const& service, std::string const& target,
                        ComposeMount mount, ScenarioDraft& draft)
{
    using Kind = ComposeMount::Kind;
    if (mount.is_bind()) {
        std::string path = normal_path(service.context / mount.source);
        if (is_present(path))
            return fmt::format("{}:{}{}", mount.source, target,
                               mount.kind == Kind::bind ? "" : ":ro");
        draft.left_out["not found"].push_back(path);
        std::ranges::replace(path, '/', '+');
        mount = {Kind::empty_volume, "bind+" + path};  // Docker would create the folder.
    }
    if (auto const inner = service.mounts.lower_bound(target + "/");
        !mount.source.empty() && inner != service.mounts.end() && path_below(target, inner->first))
        draft.remark(fmt::format("{} does not share {}, which contains another mount.",
                                 service.node.key, target));
    return fmt::format("{}:{}{}", mount.source.empty() ? "{volume}" : "{data}/" + mount.source,
                       target, mount.kind == Kind::volume ? "" : ":nocopy");
}

DraftJson image_json(ComposeService const& service, HostCommand const& command,
                     ScenarioDraft& draft)
{
    ImageLayout const& files = command.files;
    DraftJson json{{"context", files.context.string()},
                   {"workdir", service.container().directory.string()}};
    for (ImageFile const& file : files.copies)
        if (files.exists(file))
            add_once(json["copy"],
                     fmt::format("{}:{}{}", file.source.string(), file.target.string(),
                                 file.is_built ? ":built" : ""));
        else if (file.is_built && !file.is_required)
            draft.left_out["only in the image"].push_back(service.node.key + " " +
                                                          file.target.string());
    json["exclude"] = files.excluded;
    for (auto const& [target, mount] : service.mounts)
        json["mount"].push_back(mount_entry(service, target, mount, draft));
    for (std::string const& folder : files.folders)
        if (folder != service.container().directory)
            add_once(json["mkdir"], folder);
    json["tools"] = command.tools;
    return json;
}

// The fields that decide how the program starts.
DraftJson launch_json(ComposeService const& service, Words const& own_command, ScenarioDraft& draft)
{
    YamlNode const& node = service.node;
    ImageStage const& container = service.container();
    HostCommand const command = host_command(service, own_command.empty());
    DraftJson json{{"type", "program"},
                   {"command", own_command},
                   {"cwd", command.directory.string()},
                   {"image", image_json(service, command, draft)},
                   {"envFile", service.env_files},
                   {"projectEnvFile", service.project.scope(node).included_env_files},
                   {"env", DraftJson::object()}};
    for (std::string const& word : command.words)
        json["command"].push_back(scenario_value(word, node.origin));
    for (auto const& [name, value] : command.variables)
        json["env"][name] = scenario_value(value, node.origin);
    if (!own_command.empty())
        json["image"].erase("workdir");
    if (!command.missing.empty())
        draft.missing[node.key] = command.missing;
    if (!command.changes.empty())
        draft.remark(scenario_value(
            fmt::format("Changed for {}: {}.", node.key, fmt::join(command.changes, "; ")),
            node.origin));
    for (std::string const& name : container.unset_variables)
        draft.remark(
            fmt::format("${{{}}} is empty in a Dockerfile, whose base image is not read.", name));
    for (std::string const& place : container.skipped)
        if (Words& places = draft.left_out["downloads and edits of the build"];
            std::ranges::count(places, place) == 0)
            places.push_back(place);
    return json;
}

}  // namespace

void add_compose_database(ComposeService const& service, ServiceKind const& kind,
                          ScenarioDraft& draft)
{
    std::string_view const type = kind.type;
    DraftJson json{{"type", type}};
    if (type == "postgresql") {
        std::string const user = service.setting(
            {"POSTGRES_USER", "POSTGRESQL_USERNAME", "POSTGRESQL_USER"}, "postgres");
        json["database"] = service.setting({"POSTGRES_DB", "POSTGRESQL_DATABASE"}, user);
        json["user"] = user;
    } else if (type == "mariadb") {
        json["database"] = service.setting({"MARIADB_DATABASE", "MYSQL_DATABASE"}, "app");
        json["user"] = service.setting({"MARIADB_USER", "MYSQL_USER"}, "root");
        if (service.image != "mariadb")
            draft.remark(fmt::format("{} runs MariaDB instead of MySQL.", service.node.key));
    } else if (type == "mongodb") {
        json["database"] = service.setting({"MONGO_INITDB_DATABASE"}, "test");
    } else if (type == "schema-registry") {
        for (char const* const name : std::views::reverse(kafka::compatibility_variables))
            if (std::string const level = service.setting({name}, ""); !level.empty())
                json["env"][kafka::compatibility_variable] =
                    service.project.without_deferred(level, service.node);
    }
    add_service_addresses(service, read_server_options(service, kind, json, draft), json,
                          draft.json["services"]);
    read_init_scripts(service, json, draft);
    if (contains_one_of(json.dump(), {"{env:"}))
        for (std::string const& file : service.project.scope(service.node).included_env_files)
            add_once(draft.json["application"]["envFile"], file);
    draft.json["services"][service.node.key] = json;
    report_unused_fields(service, draft);
}

void add_compose_program(ComposeService const& service, Words const& own_command,
                         ScenarioDraft& draft)
{
    YamlNode const& node = service.node;
    DraftJson json = launch_json(service, own_command, draft);
    if (YamlNode const& count = node.at("deploy.replicas").otherwise(node["scale"]))
        json["count"] = parse_int32(service.text(count), count.origin, count.path, 1, 100);
    YamlNode const& policy = node.at("deploy.restart_policy");
    if (policy ? policy["condition"].text != "none"
               : !equals_one_of(service.text(node["restart"]), {"no", "false"}))
        json["onFailure"] = "restart";
    if (policy ? equals_one_of(policy["condition"].text, {"", "any"})
               : equals_one_of(service.text(node["restart"]), {"always", "unless-stopped"}))
        json["onFailure"] = "always-restart";
    if (!policy && !node["restart"])
        draft.remark("Programs without a restart policy are restarted after a failure, but not "
                     "after exit code 0. Remove \"onFailure\" to make a failure fail the test.");
    Words const names = service.host_names();
    json["aliases"] = Words(names.begin() + 1, names.end());
    read_health_check(service, json, draft);
    for (auto const& [published, inner] : service.ports())
        draft.published_ports[published] = {node.key, inner};
    draft.json["workloads"][node.key] = json;
    report_unused_fields(service, draft);
    if (!own_command.empty() && !service.missing.empty() &&
        service.missing == service.missing_dockerfile) {
        draft.missing.erase(node.key);
        draft.remark(service.missing + ", so the program lacks the variables that it sets.");
    }
}

}  // namespace odradek::importer
