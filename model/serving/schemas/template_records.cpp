#include "model/serving/schemas/template_records.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/serving/formats/json_values.h"
#include "model/serving/formats/program_text.h"
#include "sim/random/words.h"
#include "sim/storage/storage.h"

namespace odradek::kafka::serving {

namespace {

enum class Placeholders : std::uint8_t { replaced, literal };

// A sample may be real data, so a text with an invalid placeholder stays as it is. The scenario's
// reader has refused those in a template.
JsonTemplate json_template_of(Node const& node, Placeholders placeholders, std::size_t& probes)
{
    JsonTemplate pattern{node.kind, node.truth, node.text};
    if (node.kind == Node::Kind::string && placeholders == Placeholders::replaced)
        if (auto parsed = TextTemplate::parse(node.text);
            parsed.problem.empty() && !parsed.value.plain() &&
            parsed.value.count(TextTemplate::Fill::captured) == 0)
            pattern.text = std::move(parsed.value);
    probes = std::max(probes, pattern.text.probes());
    for (Node const& item : node.items)
        pattern.parts.push_back(json_template_of(item, placeholders, probes));
    for (Member const& member : node.members) {
        pattern.names.push_back(json_template_of(text_node(member.name), placeholders, probes));
        pattern.parts.push_back(json_template_of(member.value, placeholders, probes));
    }
    return pattern;
}

// Each text gets its own seed, so that equal placeholders draw different values.
Node render_json_template(JsonTemplate const& pattern, TextTemplate::Facts& facts)
{
    Node node{.kind = pattern.kind, .truth = pattern.truth};
    if (TextTemplate const& text = pattern.text; text.empty()) {
        node.text = pattern.literal;
    } else {
        facts.seed = sim::mix64(facts.seed + 1);
        text.write(facts, node.text);
        node.kind = text.numeric() ? Node::Kind::number : Node::Kind::string;
        if (text.places() == 1 && text.plain_size() == 0 &&
            text.count(TextTemplate::Fill::sender) == 0)
            mark_as_placeholder(node);
    }
    for (std::size_t i = 0; i < pattern.parts.size(); ++i) {
        Node part = render_json_template(pattern.parts[i], facts);
        if (pattern.kind == Node::Kind::array)
            node.items.push_back(std::move(part));
        else
            node.members.push_back(
                {render_json_template(pattern.names[i], facts).text, {}, std::move(part)});
    }
    return node;
}

std::optional<JsonTemplate> nullable_template(Node const& node, Placeholders placeholders,
                                              std::size_t& probes)
{
    if (node.kind == Node::Kind::null)
        return std::nullopt;
    return json_template_of(node, placeholders, probes);
}

RecordPattern pattern_of_template(RecordTemplate const& record)
{
    RecordPattern pattern;
    auto const convert = [&](std::optional<TextTemplate> const& text, std::string const& json) {
        return nullable_template(!json.empty() ? parse_json_value(json, "the template")
                                 : text        ? text_node(text->text())
                                               : Node{},
                                 Placeholders::replaced, pattern.probes);
    };
    pattern.key = convert(record.key, record.key_encoding.json);
    pattern.value = convert(record.value, record.value_encoding.json);
    for (auto const& [name, text] : record.headers)
        pattern.headers.emplace_back(name, convert(text, ""));
    return pattern;
}

RecordPattern pattern_of_sample(RecordPattern pattern, SampleRecord const& sample,
                                Placeholders placeholders)
{
    auto const convert = [&](SamplePart const& part) {
        return part.bytes ? JsonTemplate{.literal = *part.bytes, .is_encoded = true}
                          : nullable_template(part.json, placeholders, pattern.probes);
    };
    pattern.place = sample.place;
    pattern.value = convert(sample.value);
    if (auto key = convert(sample.key)) {
        if (pattern.key)
            throw FormatError(sample.place +
                              " has a key, and so has the template; remove one of them");
        pattern.key = std::move(key);
    }
    for (auto const& [name, value] : sample.headers)
        pattern.headers.emplace_back(name, convert(value));
    return pattern;
}

class TemplateRecords final : public RecordSource {
public:
    TemplateRecords(std::shared_ptr<std::vector<RecordPattern> const> patterns, PartEncoder key,
                    PartEncoder value)
        : patterns_(std::move(patterns)), key_(std::move(key)), value_(std::move(value))
    {
        for (RecordPattern const& pattern : *patterns_)
            has_mixed_keys_ |= pattern.key.has_value() != patterns_->front().key.has_value();
    }

    bool has_mixed_keys() const override { return has_mixed_keys_; }

    bool omits_key(std::uint64_t number) const override
    {
        return has_mixed_keys_ && !pattern({.number = number}).key;
    }

    std::string key(TextTemplate::Facts const& facts) const override
    {
        return encode(key_, *pattern(facts).key, facts);
    }

    std::optional<std::string> value(TextTemplate::Facts const& facts) const override
    {
        auto const& value = pattern(facts).value;
        return value ? std::optional{encode(value_, *value, facts)} : std::nullopt;
    }

    std::vector<RecordHeader> headers(TextTemplate::Facts const& facts) const override
    {
        std::vector<RecordHeader> headers;
        for (auto const& [name, value] : pattern(facts).headers)
            headers.push_back(
                {name, value ? std::optional{encode({}, *value, facts)} : std::nullopt});
        return headers;
    }

private:
    RecordPattern const& pattern(TextTemplate::Facts const& facts) const
    {
        return (*patterns_)[facts.number % patterns_->size()];
    }

    // Encoding can still fail during the run, because validation cannot try every {id}.
    static std::string encode(PartEncoder const& encoder, JsonTemplate const& pattern,
                              TextTemplate::Facts const& facts)
    try {
        return encoder.encode(pattern, facts);
    } catch (FormatError const& error) {
        throw sim::StorageError(
            {}, fmt::format("{}#{} {}", facts.sender, facts.number, encoder.describe(error)),
            "change the template, or limit the producer's \"records\"");
    }

    std::shared_ptr<std::vector<RecordPattern> const> patterns_;
    PartEncoder key_;
    PartEncoder value_;
    bool has_mixed_keys_{false};
};

}  // namespace

std::vector<RecordPattern> read_record_patterns(RecordTemplate const& record,
                                                std::vector<SampleRecord> const& samples)
{
    RecordPattern const common = pattern_of_template(record);
    if (samples.empty())
        return {common};
    std::vector<RecordPattern> patterns;
    for (SampleRecord const& sample : samples)
        patterns.push_back(pattern_of_sample(common, sample,
                                             record.samples.is_literal ? Placeholders::literal
                                                                       : Placeholders::replaced));
    return patterns;
}

std::string PartEncoder::encode(JsonTemplate const& pattern, TextTemplate::Facts const& facts) const
{
    if (pattern.is_encoded)
        return pattern.literal;
    TextTemplate::Facts own = facts;
    Node const value = render_json_template(pattern, own);
    if (!schema)
        return pattern.kind == Node::Kind::string ? value.text : to_json_text(value);
    std::string bytes =
        prefix + (pattern.keeps_defaults ? schema->encode_with_defaults(value, message)
                                         : schema->encode(value, message));
    if (bytes.size() > max_encoded_bytes)
        throw FormatLimitError("it is larger than the limit of 2 MiB");
    return bytes;
}

std::string PartEncoder::describe(FormatError const& error) const
{
    return fmt::format("does not fit the schema {}: {}{}", printable_line(schema_name, 200),
                       error.pointer.empty() ? ""
                                             : "field " + printable_line(error.pointer, 200) + ": ",
                       error.what());
}

std::shared_ptr<RecordSource const>
make_record_source(std::shared_ptr<std::vector<RecordPattern> const> patterns, PartEncoder key,
                   PartEncoder value)
{
    return std::make_shared<TemplateRecords const>(std::move(patterns), std::move(key),
                                                   std::move(value));
}

bool uses_placeholder(JsonTemplate const& pattern, TextTemplate::Fill fill)
{
    auto const uses = [&](JsonTemplate const& part) { return uses_placeholder(part, fill); };
    return pattern.text.count(fill) != 0 || std::ranges::any_of(pattern.names, uses) ||
           std::ranges::any_of(pattern.parts, uses);
}

}  // namespace odradek::kafka::serving
