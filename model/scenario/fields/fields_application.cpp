// The `application` section of a scenario file.
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"

namespace odradek::kafka {

namespace {

constexpr std::array flow_endpoint_fields{
    field<&FlowEndpoint::topic>("topic", "Topic whose records are the items.")
        .as(types::used_topic),
    field<&FlowEndpoint::id>("id", "Location of the ID in a record of `topic`: \"key\", \"value\", "
                                   "\"header:NAME\", or \"json:/POINTER\" for a JSON value.")
        .quiet(),
    field<&FlowEndpoint::line>("line", "Pattern of the line that a program prints for each item, "
                                       "such as \"billed {id}\". It can also contain {key}."),
};

bool is_id_location(std::string_view id)
{
    return id == "key" || id == "value" || (id.starts_with("header:") && id != "header:") ||
           (id.starts_with("json:/") && pointer_steps(id.substr(id.find('/'))));
}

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

bool check_flow_endpoint(Decoder& decoder, Fields& fields, FlowEndpoint& endpoint)
{
    if (!fields.is_sound())
        return false;
    Node const* const topic = fields.get("topic");
    Node const* const line = fields.get("line");
    if ((topic == nullptr) == (line == nullptr)) {
        decoder.error(fields.node(), R"(specify either "topic" or "line")",
                      R"(for example, { "topic": "orders" } or { "line": "billed {id}" })");
        return false;
    }
    if (line != nullptr) {
        fields.refuse("id", "\"id\" applies only to a topic", "mark the ID in the line with {id}");
        if (auto const problem = line_pattern_problem(endpoint.line); !problem.empty())
            decoder.error(*line, std::string{problem}, "for example, \"billed {id} for {key}\"");
        return true;
    }
    if (std::string problem = wrong_topic_name(endpoint.topic); !problem.empty())
        decoder.error(*topic, std::move(problem));
    if (!is_id_location(endpoint.id))
        decoder.error(*fields.get("id"), fmt::format("invalid ID location \"{}\"", endpoint.id),
                      R"(use "key", "value", "header:NAME" or "json:/POINTER")");
    return true;
}

constexpr Shape flow_endpoint_shape =
    shape<FlowEndpoint, check_flow_endpoint>("an end of a flow", flow_endpoint_fields)
        .schema(R"({"oneOf": [ {"required": ["topic"]}, {"required": ["line"]} ]})");

constexpr std::array flow_fields{
    field<&Flow::name>("name",
                       "Noun for one item in messages, such as \"order\". Default: \"record\"."),
    field<&Flow::input>("input", "Topic or printed line from which the items come.")
        .as(flow_endpoint_shape)
        .needed(R"(for example, { "topic": "orders", "id": "json:/order" })"),
    field<&Flow::output>("output", "Topic or printed line that shows a processed item.")
        .as(flow_endpoint_shape)
        .needed(R"(for example, { "line": "billed {id}" })"),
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
    return true;
}

constexpr Shape flow_shape = shape<Flow, check_flow>("a flow", flow_fields).notes();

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
};

bool check_application(Decoder& decoder, Fields& fields, Application& application)
{
    check_program_timeout(decoder, fields, "drain", application.drain);
    return true;
}

}  // namespace

Shape const application_shape =
    shape<Application, check_application>("application", application_fields);

}  // namespace odradek::kafka
