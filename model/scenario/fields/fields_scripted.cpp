// Workloads of the types "scripted-producer" and "scripted-consumer". Only `call` steps make them
// work.
#include <array>

#include "model/base/config/librdkafka.h"
#include "model/base/config/values.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr char const* scripted_group_key = "group.id";

constexpr std::array scripted_producer_fields{
    field<&ProducerWorkload::config>("config", "Kafka producer configuration.")
        .as(types::producer_config),
    field<&ProducerWorkload::config>("librdkafkaConfig", librdkafka_config_doc)
        .as(types::librdkafka_producer_config)
        .varies(),
};

bool check_scripted_producer(Decoder& decoder, Fields& fields, ProducerWorkload& producer)
{
    producer.rate.reset();
    if (Node const* const given = configured_node(fields))
        check_producer_config(decoder, *given, producer.config);
    return true;
}

void tidy_scripted_producer(ProducerWorkload const& producer, Node& json)
{
    if (uses_librdkafka(producer.config))
        leave_out(json, "config");
}

// Other workloads have a field for the group, and refuse this key.
bool read_config_with_group(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    Node others = node;
    leave_out(others, scripted_group_key);
    bool const is_valid = types::consumer_config.read(decoder, others, field, into);
    if (Member const* const group = node.member(scripted_group_key))
        types::group_name.read(decoder, group->value, field,
                               &(*static_cast<ConfigMap*>(into))[scripted_group_key]);
    return is_valid;
}

constexpr FieldType config_with_group{
    read_config_with_group,
    [](FieldRow const& field, void const* from) {
        return types::consumer_config.write(field, from);
    },
    R"({"type": "object", "additionalProperties": {"$ref": "#/definitions/scalar"}})"};

constexpr std::array scripted_consumer_fields{
    field<&ReaderWorkload::config>(
        "config", "Kafka consumer configuration. Without a group.id, it can only call assign().")
        .as(config_with_group),
    field<&ReaderWorkload::config>("librdkafkaConfig", librdkafka_config_doc)
        .as(types::librdkafka_consumer_config)
        .varies(),
};

bool check_scripted_consumer(Decoder& decoder, Fields& fields, ReaderWorkload& reader)
{
    constexpr char const* commit_key = "enable.auto.commit";
    auto const group = reader.config.extract(scripted_group_key);
    Node const* const given = configured_node(fields);
    check_member_config(decoder, given != nullptr ? *given : fields.node(), reader.config);
    bool const commits = resolve_consumer_config(decoder.kafka(), reader.config).enable_auto_commit;
    if (group)
        reader.group = GroupSpec{group.mapped(),
                                 commits ? GroupSpec::Commit::automatic : GroupSpec::Commit::none};
    else if (commits && reader.config.contains(commit_key))
        decoder.error(*configured_node(fields, commit_key),
                      "a consumer without a group.id cannot commit offsets",
                      "add a group.id, or remove this key");
    return true;
}

void tidy_scripted_consumer(ReaderWorkload const& reader, Node& json)
{
    bool const is_librdkafka = uses_librdkafka(reader.config);
    if (is_librdkafka)
        leave_out(json, "config");
    if (reader.group)
        member_named(member_named(json, is_librdkafka ? "librdkafkaConfig" : "config"),
                     scripted_group_key) = text_node(reader.group->group);
}

}  // namespace

Shape const scripted_producer_shape = shape<ProducerWorkload, check_scripted_producer>(
                                          "a scripted producer", scripted_producer_fields)
                                          .tidied<ProducerWorkload, tidy_scripted_producer>();
Shape const scripted_consumer_shape =
    shape<ReaderWorkload, check_scripted_consumer>("a scripted consumer", scripted_consumer_fields)
        .tidied<ReaderWorkload, tidy_scripted_consumer>();

}  // namespace odradek::kafka
