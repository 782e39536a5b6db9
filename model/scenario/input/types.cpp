// The common value types of a scenario file, each with its reader, writer and schema.
#include <algorithm>
#include <limits>
#include <set>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/selector.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

template <auto Parse>
bool read_by(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto value = (decoder.*Parse)(node);
    if (value)
        *static_cast<typename decltype(value)::value_type*>(into) = std::move(*value);
    return value.has_value();
}

template <class T, auto Text>
Node write_text(FieldRow const&, void const* from)
{
    return text_node(Text(*static_cast<T const*>(from)));
}

Node write_string(FieldRow const& field, void const* from)
{
    auto const& text = *static_cast<std::string const*>(from);
    return text.empty() && field.hint == nullptr ? Node{} : text_node(text);
}

template <class T>
bool read_integer(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto const value =
        decoder.integer(node, std::max<std::int64_t>(field.least, std::numeric_limits<T>::min()),
                        std::min<std::int64_t>(field.most, std::numeric_limits<T>::max()));
    if (value)
        *static_cast<T*>(into) = static_cast<T>(*value);
    return value.has_value();
}

template <class T>
Node write_integer(FieldRow const&, void const* from)
{
    return number_node(*static_cast<T const*>(from));
}

Node write_truth(FieldRow const&, void const* from)
{
    return truth_node(*static_cast<bool const*>(from));
}

// The target is a bool or a scenario enum, both of which occupy one byte.
bool read_choice(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto const index = decoder.choice(node, names_of_choice(field));
    if (index)
        *static_cast<unsigned char*>(into) = static_cast<unsigned char>(*index);
    return index.has_value();
}

Node write_choice(FieldRow const& field, void const* from)
{
    std::string_view const name = name_of_choice(field, from);
    return name.empty() ? Node{} : text_node(std::string{name});
}

bool read_yes_or_no(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto const index = decoder.choice(node, names_of_choice(field));
    if (index)
        *static_cast<bool*>(into) = *index == 0;
    return index.has_value();
}

Node write_yes_or_no(FieldRow const& field, void const* from)
{
    return text_node(std::string{names_of_choice(field)[*static_cast<bool const*>(from) ? 0 : 1]});
}

bool read_thousandths(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    constexpr std::int64_t scale = 1'000;
    auto const value = decoder.decimal(node, scale);
    if (!value)
        return false;
    if (*value < field.least || *value > field.most) {
        decoder.error(node,
                      fmt::format("{} {} is not between {} and {}", field.name, node.text,
                                  scaled_text(field.least, scale), scaled_text(field.most, scale)));
        return false;
    }
    *static_cast<std::int64_t*>(into) = *value;
    return true;
}

Node write_thousandths(FieldRow const&, void const* from)
{
    return decimal_node(*static_cast<std::int64_t const*>(from), 1'000);
}

Node write_weight(FieldRow const&, void const* from)
{
    return decimal_node(static_cast<std::int64_t>(*static_cast<std::uint64_t const*>(from)),
                        1'000'000);
}

Node write_probability(FieldRow const&, void const* from)
{
    return decimal_node(static_cast<Probability const*>(from)->ppb, 1'000'000'000);
}

bool read_poll_timeout(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto const timeout = decoder.duration(node);
    if (!timeout)
        return false;
    if (*timeout < sim::Duration{1'000'000}) {
        decoder.error(node, "the poll timeout must be at least 1ms", "100ms is typical");
        return false;
    }
    *static_cast<sim::Duration*>(into) = *timeout;
    return true;
}

bool read_value_size(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    constexpr std::int64_t max_bytes = 1'000'000'000;
    auto const bytes =
        node.kind == Node::Kind::number ? decoder.integer(node, 0, max_bytes) : decoder.size(node);
    if (!bytes)
        return false;
    if (*bytes > max_bytes) {
        decoder.error(node, fmt::format("values of {} bytes are too large", *bytes),
                      "the limit is 1 GB");
        return false;
    }
    *static_cast<std::int64_t*>(into) = *bytes;
    return true;
}

bool read_pace(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& rate = *static_cast<std::optional<Rate>*>(into);
    if (node.kind != Node::Kind::string) {
        decoder.error(node, without_unit(node, "rate"),
                      "rates are strings such as \"1000/s\" or \"0.5/s\"");
        return false;
    }
    rate = node.text == "unlimited" ? std::nullopt : decoder.taken(node, parse_rate(node.text));
    return rate || node.text == "unlimited";
}

Node write_pace(FieldRow const&, void const* from)
{
    auto const& rate = *static_cast<std::optional<Rate> const*>(from);
    return text_node(rate ? rate_text(*rate) : "unlimited");
}

Node write_selector(FieldRow const&, void const* from)
{
    std::vector<SelectorTerm> const& terms = static_cast<Selector const*>(from)->terms;
    if (terms.size() == 1)
        return text_node(to_string(terms.front()));
    std::vector<Node> texts;
    for (SelectorTerm const& term : terms)
        texts.push_back(text_node(to_string(term)));
    return texts.empty() ? Node{} : array_node(std::move(texts));
}

// A number, "beginning" or "end".
bool read_seek(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& offset = static_cast<SeekTo*>(into)->offset;
    if (node.kind == Node::Kind::string) {
        auto const choice = decoder.choice(node, {"beginning", "end"});
        offset = choice == 1 ? SeekTo::end : SeekTo::beginning;
        return choice.has_value();
    }
    auto const number = decoder.integer(node, 0, std::numeric_limits<std::int64_t>::max());
    offset = number.value_or(SeekTo::beginning);
    return number.has_value();
}

Node write_seek(FieldRow const&, void const* from)
{
    std::int64_t const offset = static_cast<SeekTo const*>(from)->offset;
    return offset == SeekTo::beginning ? text_node("beginning")
           : offset == SeekTo::end     ? text_node("end")
                                       : number_node(offset);
}

// -- Kafka's configurations

template <Scope... Scopes>
bool read_config(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    *static_cast<ConfigMap*>(into) = decoder.config(node, {Scopes...});
    return true;
}

Node write_config(FieldRow const&, void const* from)
{
    return config_node(*static_cast<ConfigMap const*>(from));
}

// -- References to other parts of the file

template <void (Decoder::*Use)(std::string, Node const&)>
bool read_name(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto name = decoder.string(node);
    if (!name)
        return false;
    (decoder.*Use)(*name, node);
    *static_cast<std::string*>(into) = std::move(*name);
    return true;
}

bool read_topic_range(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& topics = *static_cast<std::vector<std::string>*>(into);
    auto const text = decoder.string(node);
    auto const names = text ? decoder.taken(node, expand_range(*text)) : std::nullopt;
    if (!names)
        return false;
    for (std::string const& name : *names) {
        if (std::string const problem = wrong_topic_name(name); !problem.empty())
            decoder.error(node, problem, "Kafka allows letters, digits, '.', '_' and '-'");
        else
            decoder.asks_for_topic(name, node);
        topics.push_back(name);
    }
    return true;
}

// Writes the names back as one range expression, which is the form that a producer accepts.
Node write_topic_range(FieldRow const&, void const* from)
{
    auto const& names = *static_cast<std::vector<std::string> const*>(from);
    if (names.empty())
        return {};
    // The names came from one range, so they share the prefix and suffix around the number.
    std::string const& first = names.front();
    std::string const& last = names.back();
    for (std::size_t begin = 0; names.size() > 1 && begin < first.size(); ++begin) {
        for (std::size_t end = begin + 1; end <= first.size(); ++end) {
            std::string const tail = first.substr(end);
            if (last.size() < begin + tail.size() + 1 ||
                !last.starts_with(first.substr(0, begin)) || !last.ends_with(tail))
                continue;
            std::string range =
                fmt::format("{}[{}-{}]{}", first.substr(0, begin), first.substr(begin, end - begin),
                            last.substr(begin, last.size() - tail.size() - begin), tail);
            if (expand_range(range).value == names)
                return text_node(std::move(range));
        }
    }
    return text_node(first);
}

bool read_topic_ranges(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_array(node, field.name))
        return false;
    for (Node const& item : node.items)
        read_topic_range(decoder, item, field, into);
    std::set<std::string> seen;
    std::erase_if(*static_cast<std::vector<std::string>*>(into),
                  [&](std::string const& name) { return !seen.insert(name).second; });
    return true;
}

Node write_strings(FieldRow const&, void const* from)
{
    std::vector<Node> texts;
    for (std::string const& name : *static_cast<std::vector<std::string> const*>(from))
        texts.push_back(text_node(name));
    return array_node(std::move(texts));
}

bool read_group_name(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& name = *static_cast<std::string*>(into);
    name = decoder.string(node).value_or("");
    if (name.empty())
        decoder.error(node, "a group ID must not be empty");
    return !name.empty();
}

bool read_broker(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto const id = decoder.small(node, 0, 1'000'000'000);
    ClusterSpec::Brokers const& brokers = decoder.scenario().cluster.brokers;
    std::int32_t const last = brokers.first_id + brokers.count - 1;
    if (id && brokers.count > 0 && (*id < brokers.first_id || *id > last)) {
        decoder.error(node, fmt::format("broker {} does not exist", *id),
                      fmt::format("broker IDs range from {} to {}", brokers.first_id, last));
        return false;
    }
    *static_cast<std::int32_t*>(into) = id.value_or(0);
    return id.has_value();
}

// The brokers of one partition: at least one, none of them twice.
bool read_brokers(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto& brokers = *static_cast<std::vector<std::int32_t>*>(into);
    if (!decoder.is_array(node, "a list of replicas"))
        return false;
    if (node.items.empty())
        decoder.error(node, "a partition needs at least one replica");
    for (Node const& item : node.items) {
        std::int32_t id = 0;
        if (!read_broker(decoder, item, field, &id))
            continue;
        if (std::find(brokers.begin(), brokers.end(), id) != brokers.end())
            decoder.error(item, fmt::format("broker {} is listed twice", id));
        else
            brokers.push_back(id);
    }
    return true;
}

Node write_brokers(FieldRow const&, void const* from)
{
    std::vector<Node> ids;
    for (std::int32_t const id : *static_cast<std::vector<std::int32_t> const*>(from))
        ids.push_back(number_node(id));
    return array_node(std::move(ids));
}

}  // namespace

std::vector<std::string_view> names_of_choice(FieldRow const& field)
{
    std::vector<std::string_view> names;
    for (std::string_view rest = field.names; !rest.empty();) {
        std::size_t const end = std::min(rest.find(' '), rest.size());
        names.push_back(rest.substr(0, end));
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return names;
}

std::string_view name_of_choice(FieldRow const& field, void const* value)
{
    auto const names = names_of_choice(field);
    std::size_t const index = *static_cast<unsigned char const*>(value);
    return index < names.size() ? names[index] : std::string_view{};
}

std::uint64_t Shape::kind_of(void const* object) const
{
    FieldRow const& kind = fields.front();
    return std::uint64_t{1} << *static_cast<unsigned char const*>(
               kind.in(const_cast<void*>(object)));  // Not modified.
}

namespace types {

FieldType const text{read_by<&Decoder::string>, write_string, R"({"type": "string"})"};
FieldType const truth{read_by<&Decoder::boolean>, write_truth, R"({"type": "boolean"})"};
FieldType const int32{read_integer<std::int32_t>, write_integer<std::int32_t>,
                      R"({"type": "integer"})"};
FieldType const int64{read_integer<std::int64_t>, write_integer<std::int64_t>,
                      R"({"type": "integer"})"};
FieldType const choice{read_choice, write_choice, "{}"};
FieldType const yes_or_no{read_yes_or_no, write_yes_or_no, "{}"};
FieldType const thousandths{read_thousandths, write_thousandths, R"({"type": "number"})"};
FieldType const share{read_by<&Decoder::weight>, write_weight,
                      R"({"type": "number", "minimum": 0})"};
FieldType const probability{read_by<&Decoder::probability>, write_probability, "#prob"};
FieldType const duration{read_by<&Decoder::duration>, write_text<sim::Duration, duration_text>,
                         "#duration"};
FieldType const signed_duration{read_by<&Decoder::signed_duration>,
                                write_text<sim::Duration, duration_text>, "#signedDuration"};
FieldType const poll_timeout{read_poll_timeout, write_text<sim::Duration, duration_text>,
                             "#duration"};
FieldType const size{read_by<&Decoder::size>, write_text<std::int64_t, size_text>, "#size"};
FieldType const value_size{read_value_size, write_integer<std::int64_t>, "#bytes"};
FieldType const bandwidth{read_by<&Decoder::bandwidth>, write_text<Bandwidth, bandwidth_text>,
                          "#bandwidth"};
FieldType const pace{read_pace, write_pace, "#rate"};
FieldType const selector{read_by<&Decoder::selector>, write_selector, "#selector"};
FieldType const seek_to{read_seek, write_seek, "#seekTo"};
FieldType const kafka_version{read_by<&Decoder::kafka_version>,
                              [](FieldRow const&, void const* from) {
                                  return text_node(
                                      to_string(*static_cast<KafkaVersion const*>(from)));
                              },
                              "#kafkaVersion"};

FieldType const server_config{read_config<Scope::broker, Scope::controller>, write_config,
                              "#serverConfig"};
FieldType const topic_config{read_config<Scope::topic>, write_config, "#topicConfig"};
FieldType const group_config{read_config<Scope::group>, write_config, "#groupConfig"};
FieldType const producer_config{read_config<Scope::producer>, write_config, "#producerConfig"};
FieldType const consumer_config{read_config<Scope::consumer>, write_config, "#consumerConfig"};

FieldType const used_topic{read_name<&Decoder::uses_topic>, write_string, R"({"type": "string"})"};
FieldType const used_workload{read_name<&Decoder::uses_workload>, write_string,
                              R"({"type": "string"})"};
FieldType const used_rack{read_name<&Decoder::uses_rack>, write_string, R"({"type": "string"})"};
FieldType const topic_range{read_topic_range, write_topic_range, R"({"type": "string"})"};
FieldType const topic_ranges{read_topic_ranges, write_strings,
                             R"({"type": "array", "minItems": 1, "items": {"type": "string"}})"};
FieldType const group_name{read_group_name, write_string, R"({"type": "string", "minLength": 1})"};
FieldType const broker{read_broker, write_integer<std::int32_t>,
                       R"({"type": "integer", "minimum": 0})"};
FieldType const brokers{read_brokers, write_brokers, "#replicas"};

}  // namespace types

}  // namespace odradek::kafka
