// Describes Compose services as the programs and databases of a scenario.
#include <algorithm>

#include <fmt/format.h>

#include "tools/cli/importer/application/compose_service.h"
#include "tools/cli/importer/application/host_command.h"
#include "tools/cli/importer/input/input_error.h"
#include "tools/cli/importer/input/pattern.h"

namespace odradek::importer {

namespace {

void report_unused_fields(ComposeService const& service, ScenarioDraft& draft)
{
    for (YamlNode const& field : service.node.children)
        if (!equals_one_of(field.key, {"build",   "command",    "container_name", "depends_on",
                                       "deploy",  "entrypoint", "env_file",       "environment",
                                       "expose",  "extends",    "healthcheck",    "hostname",
                                       "image",   "networks",   "ports",          "profiles",
                                       "restart", "scale",      "volumes",        "working_dir"}))
            draft.left_out["not simulated"].push_back(field.path);
    for (YamlNode const& field : service.node["deploy"].children)
        if (!equals_one_of(field.key, {"replicas", "restart_policy"}))
            draft.left_out["not simulated"].push_back(field.path);
    for (std::string const& name : service.unset_variables)
        draft.remark(fmt::format("${{{}}} is empty, because .env does not define it.", name));
    if (!service.missing.empty())
        draft.missing[service.node.key] = service.missing;
}

// Copies the database's known command-line options, and returns its port in the container. Other
// options are left out, because they may name the container's files and addresses.
std::int32_t read_server_options(ComposeService const& service, ServiceKind const& kind,
                                 DraftJson& json, ScenarioDraft& draft)
{
    static Pattern const option(R"((--?[\w-]+)(?:=(.*))?)");
    std::string port = service.setting({"PGPORT", "MYSQL_TCP_PORT"}, std::to_string(kind.port));
    Words words = service.files.image().entrypoint;
    std::ranges::copy(service.files.image().command, std::back_inserter(words));
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto const parts = option.match(words[i]);
        if (!parts)
            continue;
        std::string const name{(*parts)[1]};
        std::string const value{(*parts)[2].empty() && i + 1 < words.size() ? words[i + 1]
                                                                            : (*parts)[2]};
        if (equals_one_of(name, {"--replSet", "--requirepass"})) {
            json["arguments"].push_back(name);
            json["arguments"].push_back(value);
        } else if (equals_one_of(name, {"-p", "--port"}) && !value.starts_with('{')) {
            port = value;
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

void read_init_scripts(ComposeService const& service, DraftJson& json, ScenarioDraft& draft)
{
    bool const is_mongodb = json["type"] == "mongodb";
    bool needs_variables = is_mongodb;
    for (std::string const& file : service.files.list("/docker-entrypoint-initdb.d")) {
        if (file.ends_with(".sh") || file.ends_with(is_mongodb ? ".js" : ".sql"))
            json["schema"].push_back(file);
        else
            draft.left_out["init files of another format"].push_back(file);
        needs_variables |= file.ends_with(".sh");
    }
    for (ImageCopy const& mount : service.files.mounts)
        if (contains_one_of(mount.target.string(), {"initdb.d"}) && !is_present(mount.source))
            draft.left_out["not found"].push_back(mount.source);
    if (!needs_variables)
        return;
    for (std::string const& file : service.env_files) {
        Environment values;
        read_dotenv(file, {}, values);
        for (auto const& [name, value] : values)
            json["env"][name] = "{env:" + name + "}";
        add_once(draft.json["application"]["envFile"], file);
    }
    for (auto const& [name, value] : service.files.image().variables)
        json["env"][name] = value;
}

void read_health_check(ComposeService const& service, DraftJson& json, ScenarioDraft& draft)
{
    static Pattern const url(R"((?:http://[\w.-]+|(?:curl|wget)\s.*\b(?:localhost|127\.0\.0\.1)))"
                             R"(:([1-9]\d{1,4})(/[\w./-]*)?)");
    std::string const& check = service.files.image().health_check;
    if (auto const parts = url.find(check)) {
        json["port"] =
            parse_int32((*parts)[1], service.node.origin, "the health check's port", 1, UINT16_MAX);
        json["readyPath"] = (*parts)[2].empty() ? "/" : (*parts)[2];
    } else if (!check.empty()) {
        draft.left_out["health checks without a URL"].push_back(service.node.key);
    }
}

}  // namespace

void add_compose_database(ComposeService const& service, ServiceKind const& kind,
                          ScenarioDraft& draft)
{
    std::string_view const type = kind.type;
    DraftJson json{{"type", type}};
    if (type == "postgresql") {
        std::string const user =
            service.setting({"POSTGRES_USER", "POSTGRESQL_USERNAME"}, "postgres");
        json["database"] = service.setting({"POSTGRES_DB", "POSTGRESQL_DATABASE"}, user);
        json["user"] = user;
    } else if (type == "mariadb") {
        json["database"] = service.setting({"MARIADB_DATABASE", "MYSQL_DATABASE"}, "app");
        json["user"] = service.setting({"MARIADB_USER", "MYSQL_USER"}, "root");
        if (service.image != "mariadb")
            draft.remark(fmt::format("{} runs MariaDB instead of MySQL.", service.node.key));
    } else if (type == "mongodb") {
        json["database"] = service.setting({"MONGO_INITDB_DATABASE"}, "test");
    }
    add_service_addresses(service, read_server_options(service, kind, json, draft), json,
                          draft.json["services"]);
    read_init_scripts(service, json, draft);
    draft.json["services"][service.node.key] = json;
    report_unused_fields(service, draft);
}

void add_compose_program(ComposeService const& service, Words const& own_command,
                         ScenarioDraft& draft)
{
    YamlNode const& node = service.node;
    HostCommand const command = host_command(service.files, node.origin);
    DraftJson json{{"type", "program"},
                   {"command", own_command.empty() ? command.words : own_command}};
    if (own_command.empty() && !command.missing.empty())
        draft.missing[node.key] = command.missing;
    if (own_command.empty() && command.words.size() > 2 && command.words[1] == "-c")
        draft.remark(
            fmt::format("The script of {} runs on the host with its paths unchanged.", node.key));
    if (command.directory != ".")
        json["cwd"] = command.directory.string();
    json["envFile"] = service.env_files;
    json["env"] = command.variables;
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
    if (node["volumes"].children.size() > service.files.mounts.size())
        draft.left_out["named volumes; keep such files in {data}"].push_back(node.key);
    draft.json["workloads"][node.key] = json;
    report_unused_fields(service, draft);
}

}  // namespace odradek::importer
