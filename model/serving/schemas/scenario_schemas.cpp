#include "model/serving/schemas/scenario_schemas.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/external/setup.h"
#include "model/base/text/datetime.h"
#include "model/scenario/decoder.h"
#include "model/serving/schemas/framing.h"
#include "sim/storage/storage.h"

namespace odradek::kafka::serving {

namespace {

using SchemaIds = std::map<std::string, std::int32_t>;

// A referenced file gets the subject that serializers use: its name, or in Avro that of its type.
std::int32_t register_declared_schema(SchemaRegistry& registry, DeclaredSchema const& declared)
{
    SchemaSpec const& spec = declared.spec;
    std::vector<SchemaReference> registered;
    for (SchemaSource const& source : declared.sources) {
        std::vector<SchemaReference> references;
        references.reserve(source.references.size());
        for (std::size_t const index : source.references)
            references.push_back(registered[index]);
        bool const is_own = &source == &declared.sources.back();
        RegisteredSchemaRef schema;
        try {
            schema = registry.prepare(*spec.format, source.file, std::move(references));
        } catch (FormatError const& error) {
            if (std::string_view{error.what()}.starts_with(source.file.name))
                throw;
            throw FormatError(fmt::format("{}: {}", source.file.name, error.what()));
        }
        std::string const name =
            spec.format == SchemaFormat::avro ? schema->compiled->type_name() : source.file.name;
        std::string const& subject = is_own ? spec.subject : name;
        registered.push_back(
            {name, subject, registry.add(subject, schema, is_own ? spec.id : std::nullopt)});
    }
    return registry.subjects().at(spec.subject).at(registered.back().version).id;
}

void reserve_declared_ids(SchemaRegistry& registry, std::vector<SchemaSpec> const& specs)
{
    for (SchemaSpec const& spec : specs)
        if (spec.framing == SchemaSpec::Framing::registry)
            registry.reserve_id(spec.id.value_or(0));
}

std::pair<SchemaRegistry, SchemaIds> starting_schemas(Scenario const& scenario)
try {
    auto const own = schemas_of(scenario);
    if (!scenario.external || scenario.external->restored_schemas.empty())
        return own ? std::pair{own->registry, own->ids} : std::pair<SchemaRegistry, SchemaIds>{};
    SchemaRegistry registry = SchemaRegistry::from_json(scenario.external->restored_schemas);
    reserve_declared_ids(registry, scenario.schemas);
    SchemaIds ids;
    for (std::size_t i = 0; own && i < own->declared.size(); ++i)
        if (SchemaSpec const& spec = own->declared[i].spec;
            spec.framing == SchemaSpec::Framing::registry)
            ids[spec.name] = register_declared_schema(registry, own->declared[i]);
    return {std::move(registry), std::move(ids)};
} catch (RegistryError const& error) {
    throw sim::StorageError({}, fmt::format("in the saved schemas, {}", error.what()),
                            "remove \"id\" from the scenario's schema");
} catch (FormatError const& error) {
    throw sim::StorageError({}, fmt::format("the saved schemas are damaged: {}", error.what()),
                            "restore schemas.json from a copy");
}

PartEncoder part_encoder(ScenarioSchemas const& schemas, SchemaIds const& ids,
                         TemplateEncoding const& encoding)
{
    for (auto const& [spec, sources, schema, message] : schemas.declared) {
        if (spec.name != encoding.schema)
            continue;
        if (spec.framing == SchemaSpec::Framing::none)
            return {schema, message, "", spec.name};
        if (spec.framing == SchemaSpec::Framing::external && !spec.id)
            throw FormatError(fmt::format("the schema {} needs the \"id\" that it has in the "
                                          "external registry",
                                          spec.name));
        std::int32_t const id = spec.id ? *spec.id : ids.at(spec.name);
        return {schema, message, framing_prefix(id, message), spec.name};
    }
    return {};
}

constexpr char const* random_key_remedy =
    R"(put {key} into a string field, or give the producer a "key" with "gen": "sequence")";

// Checks one producer's template, and says where it is wrong.
class TemplateChecker {
public:
    TemplateChecker(Decoder& decoder, Workload& workload)
        : decoder_(decoder),
          workload_(workload),
          producer_(std::get<ProducerWorkload>(workload.is)),
          record_(*producer_.record_template)
    {
    }

    void compile(ScenarioSchemas& schemas)
    try {
        PartEncoder const key = part_encoder(schemas, schemas.ids, record_.key_encoding);
        PartEncoder const value = part_encoder(schemas, schemas.ids, record_.value_encoding);
        bool const has_samples = !record_.samples.file.empty();
        if (!key.schema && !value.schema && !has_samples)
            return;
        std::vector<RecordPattern> patterns = read_record_patterns(
            record_, has_samples ? read_samples() : std::vector<SampleRecord>{});
        if (has_samples)
            adopt_samples(patterns);
        for (RecordPattern& pattern : patterns)
            if (!fits(pattern, pattern.key, key, "key") ||
                !fits(pattern, pattern.value, value, "value"))
                return;
        RecordPattern const& first = patterns.front();
        try_longer_ids(first.key, key);
        try_longer_ids(first.value, value);
        if (first.key && first.key->keeps_defaults)
            decoder_.warning(node("/key"),
                             "with a random number, the key's bytes and partition can differ from "
                             "those of a Protobuf serializer",
                             random_key_remedy);
        for (PartEncoder const* const encoder : {&key, &value})
            if (encoder->schema && (encoder == &value || first.key || record_.samples.has_keys))
                for (UncheckedRule const& rule : encoder->schema->unchecked_rules())
                    decoder_.warning(node(""),
                                     fmt::format("the template is not checked against \"{}\" in {}",
                                                 rule.text, encoder->schema_name),
                                     rule.reason);
        schemas.patterns[workload_.name] =
            std::make_shared<std::vector<RecordPattern> const>(std::move(patterns));
    } catch (FormatError const& error) {
        decoder_.error(node("/samples"), error.what());
    }

private:
    // The closest node that exists.
    Node const& node(std::string pointer) const
    {
        pointer.insert(0, workload_.source.pointer + "/template");
        while (value_at(decoder_.root(), pointer) == nullptr)
            pointer.erase(pointer.rfind('/'));
        return *value_at(decoder_.root(), pointer);
    }

    std::vector<SampleRecord> read_samples()
    {
        ScenarioFiles(decoder_.options(), decoder_.source_of(node("/samples")).file,
                      record_.samples.contents)
            .read(record_.samples.file);
        SampleRecords samples = read_sample_file(record_);
        if (!samples.ambiguity.empty())
            decoder_.warning(node("/samples"), samples.ambiguity,
                             R"(state the meaning with "sampleForm": "values" or "records")");
        return std::move(samples.records);
    }

    // Warns if an {id} with more digits does not fit the schema: the run would stop at that record.
    void try_longer_ids(std::optional<JsonTemplate> const& part, PartEncoder const& encoder) const
    {
        TextTemplate::Facts facts = first_facts();
        auto const last = static_cast<std::uint64_t>(producer_.records.value_or(1000));
        try {
            for (facts.id = 10; part && facts.id <= last; facts.id *= 10)
                encoder.encode(*part, facts);
        } catch (FormatError const& error) {
            decoder_.warning(
                node(""),
                fmt::format("the record with the ID {} {}", facts.id, encoder.describe(error)),
                R"(change the template, or limit the producer's "records")");
        }
    }

    TextTemplate::Facts first_facts() const
    {
        constexpr std::string_view zeros = "0000000000";
        return {.key = zeros.substr(0, last_key().size()),
                .sender = workload_.name,
                .time_ms = run_begins.ns / 1'000'000,
                .id = 1};
    }

    std::string last_key() const
    {
        return std::to_string(std::max<std::int64_t>(producer_.key.cardinality, 1) - 1);
    }

    void adopt_samples(std::vector<RecordPattern> const& patterns)
    {
        auto const any_uses = [&](TextTemplate::Fill fill) {
            return std::ranges::any_of(patterns, [&](RecordPattern const& pattern) {
                return (pattern.key && uses_placeholder(*pattern.key, fill)) ||
                       (pattern.value && uses_placeholder(*pattern.value, fill)) ||
                       std::ranges::any_of(pattern.headers, [&](auto const& header) {
                           return header.second && uses_placeholder(*header.second, fill);
                       });
            });
        };
        record_.samples.has_keys =
            !record_.key && std::ranges::any_of(patterns, [](auto const& pattern) {
                return pattern.key.has_value();
            });
        if (record_.samples.has_keys && producer_.key.gen != KeySpec::Gen::none)
            throw FormatError(R"(the samples have keys, so remove the producer's "key")");
        if (producer_.key.gen == KeySpec::Gen::none && any_uses(TextTemplate::Fill::key))
            throw FormatError("{key} has no value, because no keys are generated; use {key} in the "
                              "template's key");
        if (record_.samples.has_keys)  // The key's number is then that of the record.
            producer_.key = {KeySpec::Gen::sequence, std::int64_t{1} << 31};
        // Without {id}, a second round would repeat the IDs of a flow.
        if (!producer_.records && !any_uses(TextTemplate::Fill::id) &&
            !any_uses(TextTemplate::Fill::uuid))
            producer_.records = std::ssize(patterns);
    }

    bool fits(RecordPattern const& pattern, std::optional<JsonTemplate>& part,
              PartEncoder const& encoder, std::string const& name) const
    {
        if (!part || !encoder.schema)
            return true;
        bool const is_sample =
            !pattern.place.empty() && (name == "value" || record_.samples.has_keys);
        std::string const subject =
            is_sample ? fmt::format("the {} in {}", name, pattern.place) : "the " + name;
        TextTemplate::Facts facts = first_facts();
        try {
            for (facts.probe = 0; facts.probe < pattern.probes; facts.probe = *facts.probe + 1)
                encoder.encode(*part, facts);
            // The encoded size must not depend on a random {key}. Protobuf omits a field that is 0,
            // so the second attempt writes default values too.
            auto const has_one_size = [&] {
                TextTemplate::Facts last = facts;
                std::string const key = last_key();
                last.key = key;
                return encoder.encode(*part, facts).size() == encoder.encode(*part, last).size();
            };
            if (!uses_placeholder(*part, TextTemplate::Fill::key) || has_one_size() ||
                producer_.key.gen == KeySpec::Gen::sequence)
                return true;
            part->keeps_defaults = true;
            if (has_one_size())
                return true;
            decoder_.error(
                node(is_sample ? "/samples" : "/" + name),
                fmt::format("the size of {} depends on {{key}}, which is random", subject),
                random_key_remedy);
        } catch (FormatError const& error) {
            decoder_.error(node(is_sample ? "/samples" : "/" + name + error.pointer),
                           subject + " " + encoder.describe(error));
        }
        return false;
    }

    Decoder& decoder_;
    Workload const& workload_;
    ProducerWorkload& producer_;
    RecordTemplate& record_;
};

// Returns false after reporting an error.
bool compile_declared_schema(Decoder& decoder, SchemaSpec& spec, ScenarioSchemas& schemas)
{
    Node const& entry = *value_at(decoder.root(), spec.source.pointer);
    Node const* place = &entry.member("file")->value;
    try {
        ScenarioFiles files(decoder.options(), decoder.source_of(*place).file, spec.contents);
        DeclaredSchema declared{spec, read_schema_sources(spec, files)};
        declared.spec.contents.clear();
        SchemaRegistry unused;
        bool const is_registered = spec.framing == SchemaSpec::Framing::registry;
        SchemaRegistry& registry = is_registered ? schemas.registry : unused;
        unused.reserve_id(spec.id.value_or(0));
        std::int32_t const id = schemas.ids[spec.name] =
            register_declared_schema(registry, declared);
        declared.schema = registry.find(id)->compiled;
        if (Member const* const message = entry.member("message"))
            place = &message->value;
        declared.message = declared.schema->find_message(spec.message);
        schemas.declared.push_back(std::move(declared));
        return true;
    } catch (FormatError const& error) {
        decoder.error(*place, error.what());
    } catch (RegistryError const& error) {
        decoder.error(entry, error.what());
    }
    return false;
}

// A misspelt subject would leave its topic's records unchecked.
void warn_of_unknown_topic(Decoder& decoder, SchemaSpec const& spec)
{
    std::string const& subject = spec.subject;
    std::string const topic = subject.substr(0, subject.rfind('-'));
    std::vector<std::string_view> topics;
    for (Topic const& declared : decoder.scenario().topics)
        topics.push_back(declared.name);
    for (Flow const& flow : decoder.scenario().application.flows)
        topics.insert(topics.end(), {flow.input.topic, flow.output.topic});
    Node const& entry = *value_at(decoder.root(), spec.source.pointer);
    if (std::ranges::count(topics, subject) != 0)
        decoder.warning(entry, fmt::format("the subject {} does not apply to that topic", subject),
                        fmt::format("name it \"{}-value\"", subject));
    else if ((subject.ends_with("-value") || subject.ends_with("-key")) && !topics.empty() &&
             std::ranges::count(topics, topic) == 0 && decoder.topic_named(topic) == nullptr)
        decoder.warning(entry, fmt::format("the scenario has no topic {}", topic),
                        "check the subject, or declare the topic");
}

}  // namespace

std::shared_ptr<RecordSource const> ScenarioSchemas::record_source(Scenario const& scenario,
                                                                   Workload const& producer) const
{
    auto const found = patterns.find(producer.name);
    if (found == patterns.end())
        return nullptr;
    RecordTemplate const& record = *std::get<ProducerWorkload>(producer.is).record_template;
    SchemaIds const current = starting_schemas(scenario).second;
    return make_record_source(found->second, part_encoder(*this, current, record.key_encoding),
                              part_encoder(*this, current, record.value_encoding));
}

void compile_scenario_schemas(Decoder& decoder)
{
    Scenario& scenario = decoder.scenario();
    auto const schemas = std::make_shared<ScenarioSchemas>();
    reserve_declared_ids(schemas->registry, scenario.schemas);
    bool are_valid = true;
    for (SchemaSpec& spec : scenario.schemas) {
        are_valid = compile_declared_schema(decoder, spec, *schemas) && are_valid;
        warn_of_unknown_topic(decoder, spec);
    }
    for (Workload& workload : scenario.workloads)
        if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
            are_valid && producer != nullptr && producer->record_template)
            TemplateChecker(decoder, workload).compile(*schemas);
    scenario.compiled_schemas = {schemas};
}

std::shared_ptr<ScenarioSchemas const> schemas_of(Scenario const& scenario)
{
    return std::static_pointer_cast<ScenarioSchemas const>(
        std::shared_ptr<CompiledSchemas const>{scenario.compiled_schemas});
}

SchemaRegistry initial_registry(Scenario const& scenario)
{
    return starting_schemas(scenario).first;
}

}  // namespace odradek::kafka::serving
