// The fields common to all `workloads` of a scenario file. Each type has its own source file.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/base/versions/missing_features.h"
#include "model/scenario/decoder.h"
#include "model/scenario/schema.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- The types

constexpr std::array<std::string_view, 10> workload_types{
    "producer", "reader",      "consumer-group", "transform",         "external",
    "program",  "share-group", "http",           "scripted-producer", "scripted-consumer"};
constexpr std::array<Shape const*, 10> workload_shapes{
    &producer_shape,          &reader_shape,           &group_shape,       &transform_shape,
    &external_shape,          &program_shape,          &share_group_shape, &http_shape,
    &scripted_producer_shape, &scripted_consumer_shape};

// Indexes into the two arrays above.
namespace workload_index {
constexpr std::size_t producer = 0;
constexpr std::size_t reader = 1;
constexpr std::size_t consumer_group = 2;
constexpr std::size_t transform = 3;
constexpr std::size_t external = 4;
constexpr std::size_t program = 5;
constexpr std::size_t share_group = 6;
constexpr std::size_t http = 7;
constexpr std::size_t scripted_producer = 8;
constexpr std::size_t scripted_consumer = 9;
}  // namespace workload_index

bool has_members(std::size_t type)
{
    return type == workload_index::consumer_group || type == workload_index::transform ||
           type == workload_index::share_group;
}

std::size_t type_index(Workload const& workload)
{
    if (workload.is_scripted)
        return std::holds_alternative<ProducerWorkload>(workload.is)
                   ? workload_index::scripted_producer
                   : workload_index::scripted_consumer;
    if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is))
        return reader->share   ? workload_index::share_group
               : reader->group ? workload_index::consumer_group
                               : workload_index::reader;
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return workload.http() != nullptr ? workload_index::http
               : workload.is_program()    ? workload_index::program
                                          : workload_index::external;
    return std::holds_alternative<ProducerWorkload>(workload.is) ? workload_index::producer
                                                                 : workload_index::transform;
}

void* make_workload(Workload& workload, std::size_t type)
{
    workload.is_scripted = type >= workload_index::scripted_producer;
    if (type == workload_index::producer || type == workload_index::scripted_producer)
        return &workload.is.emplace<ProducerWorkload>();
    if (type == workload_index::transform)
        return &workload.is.emplace<TransformWorkload>();
    if (type == workload_index::external || type == workload_index::program)
        return &workload.is.emplace<ExternalWorkload>();
    if (type == workload_index::http)
        return &workload.is.emplace<ExternalWorkload>().http.emplace();
    auto& reader = workload.is.emplace<ReaderWorkload>();
    if (type == workload_index::consumer_group)
        reader.group.emplace();
    if (type == workload_index::share_group)
        reader.share.emplace();
    return &reader;
}

// -- Common fields

constexpr FieldType type_name{
    [](Decoder&, Node const&, FieldRow const&, void*) { return true; },  // See read_type().
    [](FieldRow const&, void const* from) {
        std::size_t const type = type_index(*static_cast<Workload const*>(from));
        return text_node(std::string{workload_types[type]});
    },
    "true"};

constexpr std::array workload_fields{
    several("type",
            "Type of the workload: \"producer\" sends records; \"reader\" consumes assigned "
            "partitions without a group; \"consumer-group\" consumes as a group and commits "
            "offsets; \"share-group\" consumes as a share group and acknowledges each record; "
            "\"transform\" runs a consume-transform-produce loop; \"external\" stands for "
            "real clients that connect to `odradek serve`; \"program\" is a real program that "
            "`odradek test` starts; \"http\" calls a program; \"scripted-producer\" and "
            "\"scripted-consumer\" make the calls of `call` steps.",
            type_name)
        .varies(),
    field<&Workload::count>("count", "Number of clients in the workload.").within(1, 100'000),
    field<&Workload::rack>("rack", "Rack in which the clients run. Default: no rack.")
        .as(types::used_rack),
    field<&Workload::user>("user",
                           "User principal of the clients, which determines their user quotas.")
        .quiet(),
    field<&Workload::start>("start", "Time at which the clients start."),
    field<&Workload::stop>("stop",
                           "Time at which the clients stop. By default, producers stop at the end "
                           "of `run.duration`, as scripted clients do, and other consumers "
                           "continue through the settle phase."),
    field<&Workload::on_crash>(
        "onCrash", "Behavior of a client that is killed by a step without `for`: \"restart\" "
                   "starts it again after 1 s; \"stay-dead\" leaves it down.")
        .words("restart stay-dead"),
    field<&Workload::machine>("machine",
                              "Hardware and JVM settings of each client. If omitted, the Kafka "
                              "client's own processing takes no simulated time.")
        .as(machine_shape),
};

bool check_common(Decoder& decoder, Fields& fields, Workload& workload)
{
    workload.source = decoder.source_of(fields.node());
    if (workload.stop && *workload.stop <= workload.start)
        decoder.error(*fields.get("stop"),
                      fmt::format("\"stop\" ({}) must be later than \"start\" ({})",
                                  duration_text(*workload.stop), duration_text(workload.start)));
    if (Node const* start = fields.get("start"))
        decoder.happens(workload.start, *start);
    return true;
}

// Only groups accept this alias. It is written back as "count".
constexpr std::array members_fields{
    field<&Workload::count>("members", "Number of group members. Alias for `count`.")
        .within(1, 100'000)};

bool read_bootstrap(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_array(node, "bootstrap"))
        return false;
    if (node.items.empty()) {
        decoder.error(node, "\"bootstrap\" must not be empty", "list broker IDs, such as [1, 2]");
        return false;
    }
    types::brokers.read(decoder, node, field, into);
    for (std::int32_t const id : *static_cast<std::vector<std::int32_t>*>(into))
        if (decoder.scenario().cluster.brokers.is_spare(id))
            decoder.error(node, fmt::format("broker {} is spare", id),
                          "list brokers that start with the cluster");
    return true;
}

constexpr FieldType bootstrap_brokers{
    read_bootstrap,
    [](FieldRow const& field, void const* from) {
        return static_cast<std::vector<std::int32_t> const*>(from)->empty()
                   ? Node{}
                   : types::brokers.write(field, from);
    },
    "#replicas"};

// Real clients have their own addresses.
constexpr std::array simulated_client_fields{
    field<&Workload::bootstrap>(
        "bootstrap", "IDs of the brokers in the clients' bootstrap.servers. Default: all brokers.")
        .whole(bootstrap_brokers)};

constexpr Shape simulated_client_shape = shape<Workload>("a workload", simulated_client_fields);

bool is_simulated_type(std::size_t type)
{
    return type <= workload_index::reader || has_members(type) ||
           type >= workload_index::scripted_producer;
}

constexpr Shape members_shape = shape<Workload>("a consumer group", members_fields);

// -- One workload

std::optional<std::size_t> read_type(Decoder& decoder, Node const& node)
{
    Member const* const given = node.member("type");
    if (given == nullptr) {
        decoder.error(node, "a workload needs \"type\"",
                      "use \"producer\", \"reader\", \"consumer-group\", \"share-group\", "
                      "\"transform\", \"external\", \"program\", \"http\", "
                      "\"scripted-producer\" or \"scripted-consumer\"");
        return std::nullopt;
    }
    std::string const& text = given->value.text;
    if (std::string const feature = missing_feature(text); !feature.empty()) {
        decoder.not_simulated(
            given->value,
            fmt::format("workloads of type \"{}\" are not simulated yet ({})", text, feature));
        return std::nullopt;
    }
    if (text != "admin")
        return decoder.choice(given->value, {workload_types.begin(), workload_types.end()});
    decoder.not_simulated(given->value, "workloads of type \"admin\" are not simulated yet",
                          "use \"timeline\" steps such as \"create-topic\" for admin requests");
    return std::nullopt;
}

bool read_workload(Decoder& decoder, Node const& node, Workload& workload)
{
    if (!decoder.is_object(node, "a workload"))
        return false;
    auto const type = read_type(decoder, node);
    if (!type)
        return false;
    Shape const& shape = *workload_shapes[*type];
    Fields fields{decoder, node, shape.what, Fields::Notes::ignored};
    decoder.read(fields, workload_shape, &workload);
    decoder.has_machine(workload.machine.has_value());
    if (has_members(*type))
        decoder.read(fields, members_shape, &workload);
    if (is_simulated_type(*type))
        decoder.read(fields, simulated_client_shape, &workload);
    decoder.read(fields, shape, make_workload(workload, *type));
    if (*type == workload_index::transform)
        finish_transform(decoder, fields, workload);
    return true;
}

// -- workloads

bool is_name_of_workload(std::string_view name)
{
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               c == '_' || c == '-' || c == '.';
    });
}

void refuse_mixed_group(Decoder& decoder, Node const& node, Workload const& workload,
                        std::vector<Workload> const& workloads)
{
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    if (reader == nullptr || !reader->group || !reader->group->assigns)
        return;
    for (Workload const& other : workloads) {
        auto const* const member = std::get_if<ReaderWorkload>(&other.is);
        auto const* const transform = std::get_if<TransformWorkload>(&other.is);
        if (transform != nullptr ? transform->group == reader->group->group
                                 : member != nullptr && member->group && !member->group->assigns &&
                                       member->group->group == reader->group->group)
            return decoder.error(
                node.member(workload.name)->value,
                fmt::format(
                    "{} calls assign(), but {} subscribes with the same group ID. That is "
                    "not simulated: while a group has members, Kafka rejects the commits of "
                    "other consumers with UNKNOWN_MEMBER_ID (CommitFailedException)",
                    workload.name, other.name),
                "use separate group IDs");
    }
}

bool read_workloads(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& workloads = *static_cast<std::vector<Workload>*>(into);
    if (!decoder.is_object(node, "workloads"))
        return false;
    for (Member const& member : node.members) {
        if (!is_name_of_workload(member.name)) {
            decoder.key_error(member, fmt::format("invalid workload name \"{}\"", member.name),
                              "use letters, digits, '.', '_' and '-'");
            continue;
        }
        Workload workload;
        workload.name = member.name;
        if (read_workload(decoder, member.value, workload))
            workloads.push_back(std::move(workload));
    }
    std::sort(workloads.begin(), workloads.end(),
              [](Workload const& a, Workload const& b) { return a.name < b.name; });
    for (Workload const& workload : workloads)
        refuse_mixed_group(decoder, node, workload, workloads);
    return true;
}

Node write_workloads(FieldRow const&, void const* from)
{
    Node json = object_node();
    for (Workload const& workload : *static_cast<std::vector<Workload> const*>(from)) {
        if (workload.service() != nullptr)
            continue;
        Node& entry = member_named(json, workload.name) = write(workload_shape, &workload);
        void const* const details =
            workload.http() != nullptr
                ? workload.http()
                : std::visit([](auto const& alternative) -> void const* { return &alternative; },
                             workload.is);
        Node own = write(*workload_shapes[type_index(workload)], details);
        std::ranges::move(write(simulated_client_shape, &workload).members,
                          std::back_inserter(entry.members));
        std::move(own.members.begin(), own.members.end(), std::back_inserter(entry.members));
    }
    return json;
}

}  // namespace

Shape const workload_shape = shape<Workload, check_common>("a workload", workload_fields).notes();

namespace types {
FieldType const workloads{read_workloads, write_workloads, R"({"type": "object",
    "propertyNames": {"pattern": "^[A-Za-z0-9._-]+$"},
    "additionalProperties": {"$ref": "#/definitions/workload"}})"};
}  // namespace types

Node schema_of_workload()
{
    Node choices = array_node();
    for (std::size_t type = 0; type < workload_shapes.size(); ++type) {
        std::vector<Shape const*> shapes{&workload_shape, workload_shapes[type]};
        if (has_members(type))
            shapes.push_back(&members_shape);
        if (is_simulated_type(type))
            shapes.push_back(&simulated_client_shape);
        Node type_rule = object_node({{"const", text_node(std::string{workload_types[type]})}});
        choices.items.push_back(object_node(
            {{"if", object_node({{"properties", object_node({{"type", std::move(type_rule)}})}})},
             {"then", schema_of(shapes)}}));
    }
    Node schema = node_of(R"json({"type": "object", "required": ["type"],
        "patternProperties": {"^(x-|_)": true}, "properties": {"type": {"enum": []}}})json");
    for (std::string_view const type : workload_types)
        member_named(member_named(member_named(schema, "properties"), "type"), "enum")
            .items.push_back(text_node(std::string{type}));
    member_named(member_named(member_named(schema, "properties"), "type"), "description") =
        text_node(std::string{workload_fields.front().doc});
    member_named(schema, "allOf") = std::move(choices);
    return schema;
}

}  // namespace odradek::kafka
