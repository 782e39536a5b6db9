// The `application` section of a scenario file.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

bool is_pointer_location(std::string_view location, std::string_view prefix)
{
    return location.starts_with(prefix) && pointer_steps(location.substr(prefix.size() - 1));
}

bool is_id_location(std::string_view id)
{
    id = without_id_pattern(id);
    return id == "key" || id == "value" || (id.starts_with("header:") && id != "header:") ||
           is_pointer_location(id, "json:/") || is_pointer_location(id, "key:/");
}

// Only the call's number may decide the text.
bool is_template_location(std::string_view id)
{
    using Fill = TextTemplate::Fill;
    TextTemplate::Parsed const parsed = TextTemplate::parse(id);
    return id.starts_with("template:") && parsed.problem.empty() && !parsed.value.plain() &&
           parsed.value.count(Fill::id) + parsed.value.count(Fill::uuid) == parsed.value.places();
}

bool is_call_location(Workload const* caller, std::string const& id)
{
    if (caller != nullptr && caller->http() != nullptr)
        for (HttpStep const& step : caller->http()->steps)
            for (auto const& [name, location] : step.captures)
                if (id == "captured:" + name)
                    return true;
    std::string_view const place = without_id_pattern(id);
    return id == "uuid" || (place == id && is_template_location(id)) ||
           is_pointer_location(place, "response:/") || place == "response:value" ||
           (place.starts_with("response:header:") && !place.ends_with(':'));
}

constexpr char const* id_locations =
    R"(use "key", "value", "header:NAME", "json:/POINTER" or "key:/POINTER")";

bool read_flow_filter(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (!decoder.is_object(node, "filter"))
        return false;
    for (Member const& member : node.members) {
        auto& values = (*static_cast<FlowEndpoint::Filter*>(into))[member.name];
        bool const is_list = member.value.kind == Node::Kind::array;
        if (!is_id_location(member.name))
            decoder.key_error(member, fmt::format("invalid location \"{}\"", member.name),
                              id_locations);
        else if (is_list && member.value.items.empty())
            decoder.error(member.value, "no item can match an empty list", "add a value");
        for (Node const& value :
             is_list ? std::span{member.value.items} : std::span{&member.value, 1})
            values.push_back(decoder.scalar_text(value).value_or(""));
    }
    return true;
}

Node write_flow_filter(FieldRow const&, void const* from)
{
    Node json;
    for (auto const& [location, values] : *static_cast<FlowEndpoint::Filter const*>(from)) {
        Node& list = member_named(json, location) = array_node();
        for (std::string const& value : values)
            list.items.push_back(text_node(value));
    }
    return json;
}

constexpr FieldType flow_filter_type{read_flow_filter, write_flow_filter,
                                     R"({"type": "object", "additionalProperties": {"oneOf": [
    {"$ref": "#/definitions/scalar"},
    {"type": "array", "minItems": 1, "items": {"$ref": "#/definitions/scalar"}}]}})"};

constexpr std::array flow_endpoint_fields{
    field<&FlowEndpoint::topic>("topic", "Topic whose records are the items.")
        .as(types::used_topic),
    field<&FlowEndpoint::id>(
        "id",
        "Location of the ID in a record or call: \"key\", \"value\", \"header:NAME\", "
        "\"json:/POINTER\" for a value that is JSON or has a schema, or \"key:/POINTER\" "
        "for such a key. A call's key is its {id}, and "
        "\"response:/POINTER\", \"response:value\" and \"response:header:NAME\" read its response. "
        "Append a pattern for an ID within text, as in \"value|order {id}\". "
        "A call also has \"uuid\", \"captured:NAME\" and a template of its {id}, as in "
        "\"template:ORD-{id:0000}\".")
        .quiet(),
    field<&FlowEndpoint::line>("line", "Pattern of the line that a program prints for each item, "
                                       "such as \"billed {id}\". It can also contain {key}."),
    field<&FlowEndpoint::http>("http", "HTTP workload whose calls are the inputs. A 2xx response "
                                       "requires an output, and any other outcome permits one."),
    field<&FlowEndpoint::query>("query",
                                "SQL query or Redis command that lists the IDs. It runs several "
                                "times after `run.duration`. Needs --allow-programs."),
    field<&FlowEndpoint::service>("service", "Database for `query`. Default: the only one."),
    field<&FlowEndpoint::command>(
        "command",
        "Shell command that prints one ID per line, instead of `query`. Needs --allow-programs."),
    field<&FlowEndpoint::filter>(
        "filter", "Required value, or list of values, by location, such as { \"json:/state\": "
                  "\"paid\" }. Other records and calls are not items.")
        .as(flow_filter_type),
};

// Empty if the pattern is valid.
std::string_view line_pattern_problem(std::string_view line)
{
    auto const contains = [&](std::string_view part) { return line.find(part) != line.npos; };
    if (!contains("{id}"))
        return "the pattern has no {id}";
    if (line.find("{id}") != line.rfind("{id}") || line.find("{key}") != line.rfind("{key}"))
        return "the pattern repeats a placeholder";
    if (contains("{id}{key}") || contains("{key}{id}"))
        return "the pattern needs text between {id} and {key}";
    return contains("\n") || contains("\r") ? "the pattern contains a line break" : "";
}

void check_query_service(Decoder& decoder, Fields& fields, FlowEndpoint& endpoint)
{
    std::vector<std::string_view> databases;
    for (Workload const& workload : decoder.scenario().workloads)
        if (workload.service() != nullptr && workload.service()->is_database())
            databases.push_back(workload.name);
    if (endpoint.service.empty() && databases.size() == 1)
        endpoint.service = databases.front();
    if (std::ranges::count(databases, endpoint.service) == 0)
        decoder.error(
            fields.node(), R"(a query needs a "service" that has a "type")",
            databases.empty()
                ? R"(declare one in "services", or use "command")"
                : listed(databases.size() == 1 ? "the only database" : "databases", databases));
}

bool check_flow_endpoint(Decoder& decoder, Fields& fields, FlowEndpoint& endpoint)
{
    if (!fields.is_sound())
        return false;
    constexpr std::array sources{"topic", "line", "http", "query", "command"};
    auto const is_given = [&](char const* name) { return fields.get(name) != nullptr; };
    if (std::ranges::count_if(sources, is_given) != 1) {
        decoder.error(fields.node(),
                      R"(specify one of "topic", "line", "http", "query" and "command")",
                      R"(for example, { "topic": "orders" } or { "line": "billed {id}" })");
        return false;
    }
    std::string_view const source = *std::ranges::find_if(sources, is_given);
    Node const& given = *fields.get(source);
    if (source != "query")
        fields.refuse("service", R"("service" applies only to a query)", "remove it");
    if (source != "topic" && source != "http") {
        fields.refuse("id", "\"id\" applies only to a topic or to HTTP calls",
                      source == "line" ? "mark the ID in the line with {id}"
                                       : "the ID is the first column");
        fields.refuse("filter", "\"filter\" applies only to a topic or to HTTP calls",
                      "select the items in the pattern or the query");
    } else if (!is_id_location(endpoint.id) &&
               (source == "topic" ||
                !is_call_location(decoder.workload_named(endpoint.http), endpoint.id))) {
        decoder.error(*fields.get("id"), fmt::format("invalid ID location \"{}\"", endpoint.id),
                      source == "topic"
                          ? id_locations
                          : std::string{id_locations} +
                                R"(; a call also has "response:/POINTER", "response:value", )"
                                R"("response:header:NAME", "uuid", "template:TEXT" with {id} )"
                                R"(or {uuid}, and )"
                                R"("captured:NAME" for a capture in its "steps")");
    } else if (without_id_pattern(endpoint.id) != endpoint.id) {
        if (auto const problem = line_pattern_problem(endpoint.id); !problem.empty())
            decoder.error(*fields.get("id"), std::string{problem},
                          R"(for example, "value|order {id}")");
    }
    if (source == "line") {
        if (auto const problem = line_pattern_problem(endpoint.line); !problem.empty())
            decoder.error(given, std::string{problem}, "for example, \"billed {id} for {key}\"");
    } else if (source == "topic") {
        if (std::string problem = wrong_topic_name(endpoint.topic); !problem.empty())
            decoder.error(given, std::move(problem));
    } else if (source == "http") {
        if (Workload const* const caller = decoder.workload_named(endpoint.http);
            caller == nullptr || caller->http() == nullptr)
            decoder.error(given, fmt::format("unknown HTTP workload \"{}\"", endpoint.http),
                          R"(name a workload of type "http")");
    } else if (given.text.empty() || given.text.find('\0') != std::string::npos) {
        decoder.error(given, fmt::format("the {} is empty or has a NUL character", source));
    } else if (source == "query") {
        check_query_service(decoder, fields, endpoint);
    }
    return true;
}

constexpr Shape flow_endpoint_shape =
    shape<FlowEndpoint, check_flow_endpoint>("an end of a flow", flow_endpoint_fields)
        .schema(R"({"oneOf": [ {"required": ["topic"]}, {"required": ["line"]},
            {"required": ["http"]}, {"required": ["query"]}, {"required": ["command"]} ]})");

constexpr std::array flow_fields{
    field<&Flow::name>("name",
                       "Noun for one item in messages, such as \"order\". Default: \"record\"."),
    field<&Flow::description>("description", "Text that follows the flow's totals in a result.")
        .quiet(),
    field<&Flow::input>("input", "Records, lines, calls or rows that are the items.")
        .as(flow_endpoint_shape)
        .needed(R"(for example, { "topic": "orders", "id": "json:/order" })"),
    field<&Flow::output>("output", "Records, lines or rows that show processed items.")
        .as(flow_endpoint_shape)
        .needed(R"(for example, { "line": "billed {id}" })"),
    field<&Flow::dead_letter>("deadLetter", "Place of the items that the program gives up on. They "
                                            "need no output. `id` defaults to that of the input.")
        .as(flow_endpoint_shape),
    field<&Flow::delivery>("delivery", "Number of outputs that each input must yield.")
        .words("at-least-once at-most-once exactly-once"),
    field<&Flow::in_key_order>(
        "keyOrder", "If true, inputs with the same key must yield their outputs in order."),
};

bool check_flow(Decoder& decoder, Fields& fields, Flow& flow)
{
    flow.source = decoder.source_of(fields.node());
    if (flow.name.empty())
        flow.name = "record";
    if (fields.is_sound() && flow.input == flow.output)
        decoder.error(*fields.get("output"),
                      "the output is the same as the input, so this flow checks nothing",
                      "name the topic or line that the program writes");
    if (!fields.is_sound())
        return true;
    for (char const* const name : {"output", "deadLetter"})
        if (Node const* const end = fields.get(name); end != nullptr && end->member("http"))
            decoder.error(*end, "HTTP calls can only be the input of a flow");
    if (flow.in_key_order &&
        (!flow.input.http.empty() || flow.input.kind() == FlowEndpoint::Kind::row ||
         flow.output.kind() == FlowEndpoint::Kind::row))
        decoder.error(*fields.get("keyOrder"), "HTTP calls and rows have no order",
                      "remove \"keyOrder\"");
    if (!flow.dead_letter)
        return true;
    if (!flow.dead_letter->topic.empty() && is_id_location(flow.input.id) &&
        fields.get("deadLetter")->member("id") == nullptr)
        flow.dead_letter->id = flow.input.id;
    if (flow.dead_letter == flow.input || flow.dead_letter == flow.output ||
        (!flow.input.topic.empty() && flow.dead_letter->topic == flow.input.topic))
        decoder.error(*fields.get("deadLetter"), "the dead letters are the flow's input or output",
                      "name the topic to which the program moves failed items");
    return true;
}

// The dead letters' default location is that of the input, not "key".
void keep_dead_letter_id(Flow const& flow, Node& json)
{
    if (flow.dead_letter && !flow.dead_letter->topic.empty())
        member_named(member_named(json, "deadLetter"), "id") = text_node(flow.dead_letter->id);
}

constexpr Shape flow_shape =
    shape<Flow, check_flow>("a flow", flow_fields).notes().tidied<Flow, keep_dead_letter_id>();

constexpr std::array error_path_fields{
    field<&ErrorPathSpec::is_enabled>(
        "enabled", "If true, faults are aimed at each operation of the programs, one after the "
                   "other. `odradek test --error-paths` sets it."),
    field<&ErrorPathSpec::limit>("limit", "Maximum time for which an operation keeps failing."),
    field<&ErrorPathSpec::only>("only", "Cells to test, as PROGRAM[:OPERATION[:FAULT]], where * "
                                        "matches any part. Default: all.")
        .quiet(),
    field<&ErrorPathSpec::accepted>(
        "accept", "Cells that need not pass, and are not tested; or unchecked:PROGRAM.")
        .quiet(),
    field<&ErrorPathSpec::tested>("tested", "Cells that earlier runs of the command have tested.")
        .quiet(),
};

bool check_error_paths(Decoder& decoder, Fields& fields, ErrorPathSpec& spec)
{
    check_program_timeout(decoder, fields, "limit", spec.limit);
    return true;
}

constexpr Shape error_path_shape =
    shape<ErrorPathSpec, check_error_paths>("the error paths", error_path_fields);

constexpr std::array application_fields{
    field<&Application::drain>("drain", "Maximum time that the programs get to catch up after "
                                        "`run.duration`, with all faults healed."),
    field<&Application::max_repeated_requests>(
        "maxRepeatedRequests", "Number of requests without progress, per second, instance and API, "
                               "above which `request-storm` is violated.")
        .within(1, 1'000'000'000),
    field<&Application::flows>("flows", "Pairs of inputs and outputs. Each input must yield an "
                                        "output with the same ID.")
        .as(flow_shape),
    field<&Application::finds_dead_letters>(
        "findDeadLetters", "If true, an input needs no output if its ID ends up in a topic that "
                           "failed inputs reach, and healthy ones do not.")
        .quiet(),
    field<&Application::start_calls>(
        "startCalls", "HTTP workloads that send no inputs, but one call after each start of an "
                      "instance of their target. A failed call is repeated.")
        .quiet(),
    field<&Application::error_paths>("errorPaths", "Settings of `odradek test --error-paths`.")
        .as(error_path_shape)
        .quiet(),
    field<&Application::broker_aliases>(
        "brokerAliases", "Further bootstrap addresses in virtual time, each as HOST or HOST:PORT. "
                         "Usual ones, such as kafka:29092, need no entry.")
        .as(types::host_alias)
        .quiet(),
    field<&Application::env_files>("envFile", "File of variables for {env:NAME} in `command` and "
                                              "`env`, or a list of them. Needs --allow-programs.")
        .whole(types::path_list)
        .quiet(),
};

bool check_application(Decoder& decoder, Fields& fields, Application& application)
{
    check_program_timeout(decoder, fields, "drain", application.drain);
    for (std::string const& name : application.start_calls)
        if (Workload const* const caller = decoder.workload_named(name);
            caller == nullptr || caller->http() == nullptr ||
            std::ranges::any_of(application.flows,
                                [&](Flow const& flow) { return flow.input.http == name; }))
            decoder.error(*fields.get("startCalls"),
                          fmt::format("\"{}\" cannot be a start call", name),
                          R"(name a workload of type "http" that is not the input of a flow)");
    return true;
}

}  // namespace

std::string_view without_id_pattern(std::string_view location)
{
    std::size_t const bar = location.find('|');
    return location.find("{id}", bar) == location.npos ? location : location.substr(0, bar);
}

std::vector<FlowEndpoint> Application::queries() const
{
    std::vector<FlowEndpoint> found;
    for (Flow const& flow : flows)
        for (FlowEndpoint const& end :
             {flow.input, flow.output, flow.dead_letter.value_or(flow.input)})
            if (end.kind() == FlowEndpoint::Kind::row && std::ranges::count(found, end) == 0)
                found.push_back(end);
    return found;
}

Shape const application_shape =
    shape<Application, check_application>("application", application_fields);

}  // namespace odradek::kafka
