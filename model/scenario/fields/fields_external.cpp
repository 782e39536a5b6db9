// External clients in a scenario file: their workload, the faults aimed at their requests, and the
// properties that brokers report to them.
#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/scenario/decoder.h"
#include "model/scenario/fields/served_shapes.h"
#include "model/scenario/sections/details.h"
#include "model/scenario/sections/simulated_apis.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t highest_listener_port = 65535;

constexpr std::array listener_fields{
    field<&ExternalWorkload::listener, &ListenerSpec::protocol>(
        "protocol", "The clients' security.protocol. Default: by the `security` section.")
        .words("PLAINTEXT SSL SASL_PLAINTEXT SASL_SSL"),
    field<&ExternalWorkload::listener, &ListenerSpec::host>(
        "host", "Host that the brokers advertise. `--advertise` replaces it.")
        .quiet(),
    field<&ExternalWorkload::listener, &ListenerSpec::ports>(
        "ports", "Port of each broker, in the order of their IDs. `--port` replaces them.")
        .within(1, highest_listener_port)
        .quiet(),
    field<&ExternalWorkload::listener, &ListenerSpec::advertised_ports>(
        "advertisedPorts", "Port that each broker advertises, if it is mapped to one of `ports`.")
        .within(1, highest_listener_port)
        .quiet(),
    field<&ExternalWorkload::listener, &ListenerSpec::sasl>(
        "sasl", "The listener's own SASL settings. They replace `security.mechanisms` and "
                "`security.sessionLifetime`.")
        .as(listener_sasl_shape),
    field<&ExternalWorkload::listener, &ListenerSpec::tls>(
        "tls", "The listener's own TLS settings. An omitted one comes from `security.tls`.")
        .as(listener_tls_shape),
};

void check_listener(Decoder& decoder, Fields& fields, ListenerSpec const& listener)
{
    if (!fields.is_sound())
        return;
    std::int32_t const brokers = decoder.scenario().cluster.brokers.count;
    for (auto const& [name, ports] : {std::pair{"ports", &listener.ports},
                                      std::pair{"advertisedPorts", &listener.advertised_ports}})
        if (Node const* const given = fields.get(name);
            given != nullptr && std::ssize(*ports) != brokers)
            decoder.error(*given, fmt::format("\"{}\" needs one port for each broker", name),
                          fmt::format("the cluster has {}", brokers));
    if (listener.ports.empty())
        fields.refuse("advertisedPorts", R"("advertisedPorts" needs "ports")", "give both");
    else if (Member const* const count = fields.node().member("count");
             count != nullptr && count->value.text != "1")
        decoder.error(count->value, R"(several clients cannot share "ports")",
                      "declare a workload for each");
    SecurityProtocol const protocol = listener.protocol.value_or(SecurityProtocol::plaintext);
    if (!uses_sasl(protocol))
        fields.refuse("sasl", R"("sasl" needs a protocol with SASL)",
                      R"(set "protocol" to SASL_PLAINTEXT or SASL_SSL)");
    if (!uses_tls(protocol))
        fields.refuse("tls", R"("tls" needs a protocol with TLS)",
                      R"(set "protocol" to SSL or SASL_SSL)");
    constexpr std::size_t longest_host = 253;
    if (listener.host.size() > longest_host ||
        listener.host.find_first_of(" /,") != std::string::npos)
        decoder.error(*fields.get("host"), "invalid host", "use a name or an IP address");
}

bool check_external_workload(Decoder& decoder, Fields& fields, ExternalWorkload& workload)
{
    check_listener(decoder, fields, workload.listener);
    if (Member const* const machine = fields.node().member("machine"))
        decoder.key_error(*machine, "an external client has no simulated machine",
                          "remove \"machine\"");
    return true;
}

bool read_reported_config(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (!decoder.is_object(node, "config"))
        return false;
    for (Member const& member : node.members) {
        std::optional<std::string> const value = decoder.scalar_text(member.value);
        // Other keys inherit these values in another unit.
        if (value && time_unit_of(member.name) > 1 && server_synonyms(member.name).size() > 1 &&
            !std::in_range<std::int32_t>(to_number(*value).value_or(INT64_MAX)))
            decoder.error(member.value, member.name + " must be a 32-bit integer");
        else if (value)
            (*static_cast<ConfigMap*>(into))[member.name] = *value;
    }
    return true;
}

constexpr FieldType reported_config_type{
    read_reported_config,
    [](FieldRow const&, void const* from) {
        return config_node(*static_cast<ConfigMap const*>(from));
    },
    R"({"type": "object", "additionalProperties": {"type": ["string", "number", "boolean"]}})"};

constexpr std::array reported_broker_fields{
    field<&ReportedBrokerSpec::config>(
        "config", "Properties for DescribeConfigs. Those in `cluster.config` take precedence.")
        .as(reported_config_type),
    field<&ReportedBrokerSpec::log_dirs>("logDirs", "Paths of the broker's log directories.")
        .quiet(),
};

bool check_reported_broker(Decoder& decoder, Fields& fields, ReportedBrokerSpec&)
{
    ClusterSpec const& cluster = decoder.scenario().cluster;
    if (std::ssize(cluster.reported) > cluster.brokers.count)
        decoder.warning(fields.node(), "\"reported\" has more entries than there are brokers",
                        "remove this one");
    return true;
}

bool read_cluster_id(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    constexpr std::size_t longest_id = 255;
    std::optional<std::string> const id = decoder.string(node);
    if (id && (id->empty() || id->size() > longest_id ||
               std::ranges::any_of(*id, [](char c) { return c <= ' ' || c > '~'; })))
        decoder.error(node, "invalid cluster ID", "use the output of `kafka-storage random-uuid`");
    *static_cast<std::string*>(into) = id.value_or("");
    return id.has_value();
}

constexpr FieldType served_api_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto const name = decoder.word(node, known_apis(), "API");
        *static_cast<std::string*>(into) = name.value_or("");
        return name.has_value();
    },
    name_node, "#api"};

constexpr std::array drop_fields{
    field<&DropDetails::api>("api", "Name of the Kafka API, such as \"Produce\" or \"EndTxn\". "
                                    "Omit it for requests to a service or program.")
        .as(served_api_type)
        .quiet(),
    field<&DropDetails::contains>(
        "contains", "Match only requests to a service or program that contain this text, in any "
                    "case, such as \"COMMIT\".")
        .quiet(),
    field<&DropDetails::client_id>("clientId",
                                   "Match only requests with this client.id. That of a simulated "
                                   "client defaults to the name of its workload.")
        .quiet(),
    field<&DropDetails::topic>("topic", "Match only Produce requests that contain this topic.")
        .quiet(),
    field<&DropDetails::skip>("skip", "Number of matching requests to let through first.").from(0),
    field<&DropDetails::count>("count", "Number of matching requests to affect.").from(1),
    field<&DropDetails::disconnect>(
        "disconnect", "If true, the connection is closed. If false, it stays open and silent until "
                      "the client times out."),
};

void check_simulated_api(Decoder& decoder, Node const& node, std::string const& api)
{
    if (!decoder.scenario().has_external_workload() && !decoder.options().real_clients &&
        !std::ranges::contains(simulated_apis, api))
        decoder.error(node, fmt::format("simulated clients send no {} requests", api),
                      fmt::format("they send {}", fmt::join(simulated_apis, ", ")));
}

bool check_drop(Decoder& decoder, Fields& fields, DropDetails& details)
{
    if (Node const* const api = fields.get("api")) {
        if (fields.is_sound("api"))
            check_simulated_api(decoder, *api, details.api);
        fields.refuse("contains", R"("contains" cannot be combined with "api")",
                      "it selects requests to a service, not to a broker");
    } else if (!decoder.scenario().has_services() && decoder.scenario().registry() == nullptr &&
               (details.contains.empty() || !decoder.scenario().has_program_workload())) {
        fields.need("api", "for example, \"EndTxn\"");
        return true;
    } else {
        for (char const* const name : {"clientId", "topic"})
            fields.refuse(name, fmt::format("\"{}\" needs \"api\"", name),
                          R"(for a service, use "contains")");
        return true;
    }
    if (Node const* const topic = fields.get("topic");
        topic != nullptr && fields.is_sound("api") && details.api != "Produce")
        decoder.error(*topic, fmt::format("\"topic\" cannot select {} requests", details.api),
                      "it applies only to Produce; use \"clientId\" or \"target\"");
    return true;
}

constexpr Shape drop_shape = shape<DropDetails, check_drop>("a request fault", drop_fields);

constexpr std::array drop_rows{
    DetailsRow{Verb::drop_request, alternative<Details, DropDetails>(drop_shape),
               R"(for example, "with": { "api": "OffsetCommit" })"},
    DetailsRow{Verb::drop_response, alternative<Details, DropDetails>(drop_shape),
               R"(for example, "with": { "api": "EndTxn" })"},
};

}  // namespace

Shape const external_shape =
    shape<ExternalWorkload, check_external_workload>("an external workload", listener_fields);

Shape const reported_broker_shape =
    shape<ReportedBrokerSpec, check_reported_broker>("a broker's report", reported_broker_fields)
        .notes();
FieldType const cluster_id_type{read_cluster_id, name_node, R"({"type": "string"})"};

std::span<DetailsRow const> details_of_requests() { return drop_rows; }

void add_serve_defaults(Node& root)
{
    auto const by_default = [&](std::string const& pointer, Node value) {
        value.place = root.place;
        if (value_at(root, pointer) == nullptr)
            put_value(root, pointer, std::move(value));
    };
    by_default("/name", text_node("serve"));
    by_default("/run/duration", text_node(duration_text(open_ended_duration)));
    by_default("/run/maxEvents", number_node(std::numeric_limits<std::int64_t>::max()));
    if (Member const* const workloads = root.member("workloads"))
        for (Member const& workload : workloads->value.members)
            if (Member const* const type = workload.value.member("type");
                type != nullptr && type->value.text == "external")
                return;
    std::string pointer = "/workloads/external";
    while (value_at(root, pointer) != nullptr)
        pointer += "-client";
    by_default(pointer + "/type", text_node("external"));
}

}  // namespace odradek::kafka
