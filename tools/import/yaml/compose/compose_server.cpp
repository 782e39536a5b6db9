#include "tools/import/yaml/compose/compose_server.h"

#include <algorithm>
#include <utility>

#include "model/scenario/units.h"
#include "tools/import/application/container_files.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/yaml/compose/compose_project.h"
#include "tools/import/yaml/compose/properties_source.h"
#include "tools/import/yaml/deployment.h"
#include "tools/import/yaml/topic_script.h"

namespace odradek::importer {
namespace {

std::string service_command(YamlNode const& service, FieldReader const& read)
{
    return std::string{trim(command_text(service["entrypoint"], read) + " " +
                            command_text(service["command"], read))};
}

KafkaImage service_image(YamlNode const& service, FieldReader const& read)
{
    YamlNode const& field = service["image"];
    field.require_agreement();
    Expansion const reference = read.peek(field);
    KafkaImage image = identify_image(reference.text);
    if (image.version && !reference.unresolved.empty())
        read.difference(field,
                        "the variable " + reference.unresolved.front() +
                            " is not set, and is assumed not to change the Kafka version",
                        impacts::recent_version);
    else
        image = identify_image(read.text(field));
    auto const report = [&](std::string const& reason, Impact impact) {
        read.difference(field.otherwise(service).origin, "image", reason, impact);
    };
    YamlNode const& environment = service["environment"];
    if (image.family == ImageFamily::unknown &&
        !StartCommand{service_command(service, read)}.is_direct()) {
        std::string convention = "Kafka's own defaults are assumed";
        if (std::ranges::any_of(environment.children,
                                [](auto& entry) { return entry.key.starts_with("KAFKA_CFG_"); })) {
            image.family = ImageFamily::bitnami;
            convention = "it is read like Bitnami's";
        } else if (environment["KAFKA_CREATE_TOPICS"] ||
                   environment["KAFKA_ADVERTISED_HOST_NAME"]) {
            image.family = ImageFamily::wurstmeister;
            convention = "it is read like wurstmeister's";
        }
        report("the image is not known; " + convention,
               doubts_faults("import the output of `kafka-configs --describe --all` instead"));
    } else if (!image.version && !image.likely_version && !read.is_resolved()) {
        report("the tag does not name a Kafka version", impacts::recent_version);
    }
    if (contains_one_of(reference.text, {"cp-server"}))
        report("Confluent Server is simulated as Apache Kafka",
               harmless("a known extension of storage or replication is a difference of its own"));
    return image;
}

bool only_starts_kafka(std::string_view script)
{
    // Continuations, comments, and redirections that write no file.
    static Pattern const filler(R"((?m)\\\n|\n\s*--|^\s*#.*|[\d&]?>(?:&\d|\s*/dev/null))");
    std::string plain;
    for (std::string_view rest = script; auto const found = filler.consume(rest); script = rest)
        plain.append(script.substr(0, script.size() - rest.size() - found->front().size())) += ' ';
    plain += script;
    static Pattern const known(
        R"( (?:(?:\S*sh\s+-\w*c|exec|export|\w+=\$\(|["']) )*)"
        R"((?:\S*(?:kafka-storage|kafka-server-start|/docker/run)\b[^>]*)"
        R"(|(?:set(?:\s+(?:[-+]\w+|pipefail))+|sleep\s+[\d.]+[sm]?)["'\s]*)?)");
    return std::ranges::all_of(split_at_any(plain, ";&|\n"),
                               [](std::string const& command) { return known.matches(command); });
}

// The arguments `--override KEY=VALUE` of kafka-server-start.
void append_override_arguments(YamlNode const& service, Settings& settings, FieldReader const& read)
{
    VariableLookup const environment = [&](std::string_view name) {
        YamlNode const& variable = service["environment"][name];
        read.use(variable);
        // The reference may be one that Compose itself expands.
        if (!read.is_resolved() && read.lookup(name).is_unknown)
            return VariableValue::unknown();
        return container_value(variable, read);
    };
    Origin const& origin = service["command"].otherwise(service["entrypoint"]).origin;
    for (auto const& words : split_script(service_command(service, read))) {
        for (std::size_t i = 1; i < words.size(); ++i) {
            std::size_t const equals = words[i].find('=');
            if (words[i - 1] != "--override" || equals == std::string::npos)
                continue;
            std::string const key = words[i].substr(0, equals);
            Setting setting{{words[i].substr(equals + 1),
                             {origin.file, origin.line, key, Origin::Layout::command}},
                            key};
            if (resolve_setting(setting, VariableSyntax::compose, environment, read.facts))
                settings.push_back(std::move(setting));
        }
    }
}

// Parses a duration with several units, such as "1m30s".
sim::Duration compose_duration(YamlNode const& node, FieldReader const& read)
{
    using namespace sim::literals;
    std::string const text = read.text(node);
    sim::Duration total;
    for (std::string_view rest = text; !rest.empty();) {
        auto const part =
            rest.substr(0, rest.find_first_of("0123456789", rest.find_first_of("hmsun")));
        auto const duration = kafka::parse_duration(part).value;
        if (!duration || (total += *duration) > 24 * 60_min)
            refuse(node.origin, node.path + " is not a duration of at most 24h",
                   "write it like 1m30s");
        rest.remove_prefix(part.size());
    }
    return total;
}

}  // namespace

bool has_server_environment(YamlNode const& service)
{
    auto const has = [&](std::string const& name) {
        return service["environment"]["KAFKA_" + name] ||
               service["environment"]["KAFKA_CFG_" + name];
    };
    std::string const& image = service["image"].text;
    std::string const name = image.substr(image.rfind('/') + 1);
    bool const is_identified = has("BROKER_ID") || name.substr(0, name.find(':')) == "kafka";
    return has("PROCESS_ROLES") ||
           (has("ZOOKEEPER_CONNECT") &&
            (has("LISTENERS") || has("ADVERTISED_LISTENERS") || has("ADVERTISED_HOST_NAME") ||
             (is_identified && !service["command"] && !service["entrypoint"])));
}

bool runs_kafka_server(YamlNode const& service, FieldReader const& read, ServerEvidence evidence)
{
    std::string const image = read.peek(service["image"]).text;
    std::string const command = service_command(service, read);
    if (contains_one_of(command, {"kafka-server-start"}))
        return true;
    bool const configured =
        evidence == ServerEvidence::mounted_file || has_server_environment(service);
    if (contains_one_of(image.substr(image.rfind('/') + 1),
                        {"connect", "schema-registry", "-rest", "-ui", "zookeeper"}))
        return false;
    if (command.empty() || StartCommand{command}.runs_launcher())
        return configured || identify_image(image).family != ImageFamily::unknown;
    return configured &&
           !contains_one_of(command, {"kafka-topics", "kafka-console-", "kafka-configs",
                                      "kafka-storage", "sleep infinity", "tail -f"});
}

bool runs_server_from_mounted_file(YamlNode const& service, YamlNode const& services,
                                   FieldReader const& read)
{
    std::string const file = mounted_server_file(service, read);
    return !file.empty() && runs_kafka_server(service, read, ServerEvidence::mounted_file) &&
           std::ranges::none_of(services.children, [&](YamlNode const& other) {
               return runs_kafka_server(other, read) && mounted_server_file(other, read) == file;
           });
}

ComposeServer read_compose_server(YamlNode const& service, FieldReader const& read)
{
    ComposeServer server{&service, service_image(service, read)};
    ImageFamily const family = server.image.family;
    std::string remedy = "set one of them as the image expects, or import its server.properties";
    bool complete = true;
    for (YamlNode const& file : service["env_file"].items()) {
        if (!file.reported) {
            std::string const path = read.peek(file["path"].otherwise(file)).text;
            remedy = unread_file_message(path);
            complete = false;
            bool const is_absent =
                file["required"].text == "false" &&
                !is_present(std::filesystem::path{file.origin.file}.parent_path() / path);
            read.difference(file, remedy, is_absent ? impacts::as_deployed : doubts_all());
        }
    }
    StartCommand const command{service_command(service, read)};
    std::optional<std::string> const mount = read_mounted_properties(server, command, read);
    if (mount && server.settings.empty() && !read.is_resolved())
        remedy = unread_file_message(*mount);
    else if (!mount && !server.mounted_inputs.empty())
        remedy = "the server does not read its mounted properties file; correct the target path";
    if (!command.text.empty())
        read.difference(
            service["command"].otherwise(service["entrypoint"]).origin, "command",
            "the files that this start command reads or edits can contain further settings",
            only_starts_kafka(command.text)
                ? harmless("it runs only Kafka's own scripts, whose arguments are read")
                : doubts_all("move them into the environment"));
    auto const read_variables = [&] {
        Settings const declared = image_settings(family, service["environment"], read);
        // A setting in an unread env_file would make Apache's image discard its defaults.
        if (!mount && (complete || family != ImageFamily::apache))
            server.settings = image_defaults(server.image, declared, service.origin);
        server.settings.insert(server.settings.end(), declared.begin(), declared.end());
        // With a first variable, Apache's image would discard all of its own settings.
        if (!declared.empty() || (!mount && family != ImageFamily::apache))
            server.containers.emplace_back(container_in(service, {"environment"})).name_of =
                [family](std::string const& key) { return variable_of_key(key, family); };
    };
    auto const has_mode = [&] {
        return !last_value_of(server.settings, "process.roles").empty() ||
               !last_value_of(server.settings, "zookeeper.connect").empty();
    };
    // Only the image's launcher reads the variables, and Bitnami's prefers a mounted file.
    if (!command.is_direct() && !(mount && family == ImageFamily::bitnami))
        read_variables();
    append_override_arguments(service, server.settings, read);
    if (command.is_direct() && !mount) {
        Settings const stock = stock_properties(server, command, server.settings);
        server.settings.insert(server.settings.begin(), stock.begin(), stock.end());
    }
    if (command.is_direct() && !mount && !has_mode() && has_server_environment(service)) {
        read.difference(service["environment"].origin, "environment",
                        "it is assumed that the start command writes these variables into the "
                        "server's properties, because it has no other settings",
                        doubts_all("import its server.properties"));
        Settings const overrides = std::exchange(server.settings, {});
        read_variables();
        server.settings.insert(server.settings.end(), overrides.begin(), overrides.end());
    }
    drop_overridden(server.settings, read.facts);
    if (!has_mode())
        refuse(service.origin, service.path + " sets neither process.roles nor zookeeper.connect",
               remedy);
    return server;
}

SupervisorFacts read_restart_policy(YamlNode const& service, FieldReader const& read)
{
    using namespace sim::literals;
    auto docker = default_supervisor("Docker", service.origin, {100_ms, 1_min, 10_s, 10_s});
    if (YamlNode const& signal = service["stop_signal"];
        read.peek(signal).text.ends_with("KILL") || signal.text == "9")
        read.difference(signal, "simulated servers are stopped with a controlled shutdown",
                        doubts_rolling_restart("use SIGTERM"));
    if (YamlNode const& grace = service["stop_grace_period"])
        docker.termination_grace_period = {compose_duration(grace, read), grace.origin};
    YamlNode const& deploy = service.at("deploy.restart_policy");
    YamlNode const& condition = deploy ? deploy["condition"] : service["restart"];
    read.difference(contains_one_of(read.peek(condition).text, {"on-failure:"})
                        ? condition
                        : deploy["max_attempts"],
                    "the limit on the number of restarts is not simulated",
                    harmless("a server that exits by itself is a finding of its own"));
    read.difference(deploy["delay"], "Docker's default back-off is simulated instead",
                    harmless("it only moves the restart of a server that exited by itself"));
    std::string const policy = deploy && !condition ? "any" : read.text(condition);
    docker.restarts = policy.starts_with("on-failure") ||
                      equals_one_of(policy, {"always", "unless-stopped", "any"});
    if (!docker.restarts && !equals_one_of(policy, {"", "no", "none", "false"}))
        refuse(condition.origin, condition.path + " is not a restart policy",
               "write no, always, on-failure or unless-stopped");
    return docker;
}

}  // namespace odradek::importer
