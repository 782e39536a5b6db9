// Workloads of type "producer".
#include <array>

#include <fmt/format.h>

#include "model/config/client_config.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"
#include "sim/random/distribution.h"

namespace odradek::kafka {

namespace {

// -- A producer's transactions

constexpr std::array transactions_fields{
    field<&TransactionsSpec::records>("records", "One ends after so many records.").from(1),
    field<&TransactionsSpec::within>("within", "Or so long after it began."),
    field<&TransactionsSpec::abort>("abort", "Share that the application aborts."),
    field<&TransactionsSpec::shared_id>("sharedId",
                                        "All clients of the workload have one transactional.id."),
};

bool check_transactions(Decoder& decoder, Fields& fields, TransactionsSpec& transactions)
{
    if (transactions.within && *transactions.within <= sim::Duration{})
        decoder.error(*fields.get("within"), "a transaction takes longer than nothing",
                      "such as \"500ms\"");
    return true;
}

constexpr Shape transactions_shape =
    shape<TransactionsSpec, check_transactions>("a producer's transactions", transactions_fields);

// -- A producer

constexpr std::array producer_fields{
    field<&ProducerWorkload::topics>("topic", "Where it sends to; a range such as \"t-[0-3]\" is "
                                              "several, in turn.")
        .whole(types::topic_range)
        .needed("the name of a topic, or a range such as \"t-[0-3]\""),
    field<&ProducerWorkload::rate>("rate", "Records of each client; \"unlimited\": as fast as the "
                                           "producer accepts them.")
        .whole(types::pace),
    field<&ProducerWorkload::arrival>("arrival", "At even distances, at random, or many at once.")
        .words("steady poisson bursty"),
    field<&ProducerWorkload::records>("records", "After so many it stops.").from(0),
    field<&ProducerWorkload::key>("key", "Keys of the records; without it they have none.")
        .as(key_shape),
    field<&ProducerWorkload::value>("value", "Values of the records.").as(value_shape),
    field<&ProducerWorkload::behind>("behind",
                                     "How much earlier than send() a record's CreateTime is."),
    field<&ProducerWorkload::processing>(
        "processingPerRecord", "How long the application works on a record before it sends it."),
    field<&ProducerWorkload::reporting_interval>(
        "reportingInterval", "How often kafka-producer-perf-test would print a line."),
    field<&ProducerWorkload::partitioner>("partitioner", "Where records go, if not as in Kafka.")
        .whole(types::partitioner),
    field<&ProducerWorkload::config>("config", "Kafka's configuration of the producer.")
        .as(types::producer_config),
    field<&ProducerWorkload::transactions>(
        "transactions", "How an application uses a producer with a transactional.id.")
        .as(transactions_shape),
};

bool check_producer(Decoder& decoder, Fields& fields, ProducerWorkload& producer)
{
    fields.refuse("topics", "a producer has one \"topic\"",
                  "a range such as \"t-[0-3]\" names several");
    if (Node const* given = fields.get("config"))
        check_producer_config(decoder, *given, producer.config);
    ProducerConfig const resolved = resolve_producer_config(decoder.kafka(), producer.config);
    Node const* const transactions = fields.get("transactions");
    if (transactions != nullptr && resolved.transactional_id.empty())
        decoder.error(*transactions, "a producer without a transactional.id has no transactions",
                      "give it one: \"config\": { \"transactional.id\": \"biller\" }");
    std::int64_t const least = producer.value.size.distribution().lowest();
    if (least <= resolved.max_request_size || producer.value.tombstones.ppb != 0)
        return true;
    Node const* const value = fields.get("value");
    decoder.warning(value == nullptr ? fields.node() : *value,
                    fmt::format("records of {} bytes exceed max.request.size ({})", least,
                                resolved.max_request_size),
                    "every send fails with RecordTooLargeException");
    return true;
}

void leave_out_transactions(ProducerWorkload const& producer, Node& json)
{
    if (!producer.config.contains("transactional.id"))
        leave_out(json, "transactions");
}

}  // namespace

Shape const producer_shape = shape<ProducerWorkload, check_producer>("a producer", producer_fields)
                                 .tidied<ProducerWorkload, leave_out_transactions>();

void check_producer_config(Decoder& decoder, Node const& given, ConfigMap const& config)
{
    decoder.tell_config_problems(given, check_producer_rules(decoder.kafka(), config));
    decoder.tell_config_problems(
        given, check_client_limits(decoder.kafka(), config, decoder.scenario().cluster.config));
}

}  // namespace odradek::kafka
