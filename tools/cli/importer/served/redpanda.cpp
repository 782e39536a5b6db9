#include "tools/cli/importer/served/redpanda.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "tools/cli/importer/input/pattern.h"
#include "tools/cli/importer/yaml/compose/resolved_service.h"
#include "tools/cli/importer/yaml/topic_script.h"

namespace odradek::importer {

namespace {

// The addresses of an option, as NAME://HOST:PORT.
Words redpanda_addresses(std::string const& command, std::string const& option,
                         std::string const& fallback)
{
    Pattern const pattern("--" + option + R"([=\s]+["']?([^\s"']+))");
    auto const found = pattern.find(command);
    Words addresses = split_at_any(found ? std::string{(*found)[1]} : fallback, ",");
    for (std::string& address : addresses)
        if (address.find("://") == std::string::npos)
            address.insert(0, "PLAINTEXT://");
    return addresses;
}

}  // namespace

bool has_redpanda_image(YamlNode const& service, FieldReader const& read)
{
    return contains_one_of(read.peek(service["image"]).text + ":", {"/redpanda:"});
}

std::optional<RedpandaServer> read_redpanda(YamlNode const& service, FieldReader const& read,
                                            std::size_t default_id)
{
    static Pattern const start(R"((?s)^\s*$|\bstart\b)");
    static Pattern const id_option(R"(--node-id[=\s]+["']?(\d+))");
    std::string const command =
        command_text(service["entrypoint"], read) + " " + command_text(service["command"], read);
    if (!start.find(command))
        return std::nullopt;

    RedpandaServer server{{.origin = service.origin, .has_own_loopback = true}, {}};
    auto const set = [&](char const* key, std::string const& value) {
        server.node.settings.push_back({{value, service.origin}, key});
    };
    auto const id = id_option.find(command);
    set("node.id", id ? std::string{(*id)[1]} : std::to_string(default_id));
    set("process.roles", "broker,controller");
    Words const listeners = redpanda_addresses(command, "kafka-addr", "0.0.0.0:9092");
    Words protocols;
    for (std::string const& listener : listeners)
        protocols.push_back(listener.substr(0, listener.find(':')) + ":PLAINTEXT");
    set("listeners", fmt::format("{}", fmt::join(listeners, ",")));
    set("listener.security.protocol.map", fmt::format("{}", fmt::join(protocols, ",")));
    if (Words const advertised = redpanda_addresses(command, "advertise-kafka-addr", "");
        !advertised.empty())
        set("advertised.listeners", fmt::format("{}", fmt::join(advertised, ",")));
    // As in Redpanda's development mode.
    set("group.initial.rebalance.delay.ms", "0");
    for (char const* const key :
         {"offsets.topic.replication.factor", "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr"})
        set(key, "1");
    for (std::string const& address : redpanda_addresses(command, "schema-registry-addr", ":8081"))
        if (auto const port = kafka::to_number(address.substr(address.rfind(':') + 1));
            port && !server.registry_port)
            server.registry_port =
                published_service_port(service, static_cast<std::int32_t>(*port));
    return server;
}

}  // namespace odradek::importer
