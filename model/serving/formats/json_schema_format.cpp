// JSON Schema records. Templates are validated as draft 7. Reading requires only well-formed JSON,
// as Confluent's Java deserializer does by default.
#include <algorithm>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#define VALIJSON_USE_EXCEPTIONS 1  // Otherwise an invalid schema aborts the process.

#include <fmt/format.h>
#include <nlohmann/json.hpp>

// With g++ 15, std::optional asks whether the adapter's types convert to JSON while their iterators
// are incomplete, which is an error. This declares that no type of Valijson does. Names cannot be
// used, because later releases turn these types into templates.
namespace valijson::adapters {
template <class Type>
void belongs_to_valijson(Type*);  // Found only by argument-dependent lookup.
}
template <class Type>
concept ValijsonType = requires(Type* pointer)
{
    belongs_to_valijson(pointer);
};
template <ValijsonType Type>
struct nlohmann::adl_serializer<Type, void> {
};

#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include "model/serving/formats/format.h"
#include "model/serving/formats/json_values.h"
#include "model/serving/programs/program_text.h"

namespace odradek::kafka::wire {

namespace {

// std::regex recurses for each character.
constexpr std::size_t max_matched_text_bytes = 2000;

bool is_one_of_words(std::string_view words, std::string const& word)
{
    return words.find(" " + word + " ") != std::string_view::npos;
}

// Visits a schema and its subschemas, but not property names or data such as "const".
void visit_subschemas(Node& schema, std::function<void(Node&)> const& visit)
{
    if (schema.kind == Node::Kind::object)
        visit(schema);
    for (Node& item : schema.items)
        visit_subschemas(item, visit);
    for (auto& [keyword, place, value] : schema.members)
        if (is_one_of_words(" properties patternProperties definitions $defs dependencies ",
                            keyword))
            for (Member& named : value.members)
                visit_subschemas(named.value, visit);
        else if (!is_one_of_words(" const default enum examples ", keyword))
            visit_subschemas(value, visit);
}

// Empty for a reference within the document.
std::string referenced_document(Node const& document, std::string const& reference)
{
    std::string const name = reference.substr(0, reference.find('#'));
    std::string const own = json_member_text(document, "$id");
    return name == own.substr(0, own.find('#')) ? "" : name;
}

// The validator would recurse without end, or too deeply, on references that consume no input.
void check_reference_chains(Node const& bundle, Node const& schema, std::size_t depth,
                            std::size_t& steps)
{
    constexpr std::size_t max_steps = 1'000'000;
    if (depth > max_value_depth || ++steps > max_steps)
        throw FormatError("its $ref chains are circular, or too long");
    for (Node const& item : schema.items)
        check_reference_chains(bundle, item, depth, steps);
    for (auto const& [keyword, place, value] : schema.members)
        if (keyword == "$ref" && value.kind == Node::Kind::string) {
            Node const* const target = value_at(bundle, value.text.substr(1));
            if (target == nullptr)
                throw FormatError(
                    fmt::format("the $ref to \"{}\" has no target",
                                printable_line(value.text.substr(value.text.rfind('/') + 1), 200)));
            check_reference_chains(bundle, *target, depth + 1, steps);
        } else if (is_one_of_words(" allOf anyOf oneOf not if then else ", keyword)) {
            check_reference_chains(bundle, value, depth + 1, steps);
        } else if (keyword == "dependencies") {
            for (Member const& dependency : value.members)
                check_reference_chains(bundle, dependency.value, depth + 1, steps);
        }
}

bool has_long_text(Node const& value)
{
    return value.text.size() > max_matched_text_bytes ||
           std::ranges::any_of(value.items, has_long_text) ||
           std::ranges::any_of(value.members, [](Member const& member) {
               return member.name.size() > max_matched_text_bytes || has_long_text(member.value);
           });
}

class JsonSchemaFormat final : public RecordSchema {
public:
    explicit JsonSchemaFormat(std::vector<SchemaFile> const& files) : files_(files)
    {
        Node document = parse_json_value(files.back().text, files.back().name);
        if (document.kind != Node::Kind::object && document.kind != Node::Kind::boolean)
            throw FormatError(fmt::format("{} must be an object, not {}", files.back().name,
                                          kind_name(document.kind)));
        text_ = to_json_text(document);
        sort_json_members(document);
        identity_ = to_json_text(document);
    }

    std::string encode(Node const& value, MessageIndexes const&) const override
    {
        prepare_validator();
        if (has_patterns_ && has_long_text(value))
            throw FormatLimitError(
                fmt::format("a schema with a pattern or format limits strings to {} bytes",
                            max_matched_text_bytes));
        Node adapted = value;
        // A placeholder that causes an error gets its other type. If that does not help, the error
        // about its own type is the useful one.
        std::map<std::string, FormatError> earlier;
        for (auto errors = validate(adapted); !errors.empty(); errors = validate(adapted)) {
            auto const flexible = std::ranges::find_if(errors, [&](FormatError const& error) {
                Node const* const part = value_at(adapted, error.pointer);
                return part != nullptr && placeholder_number(*part);
            });
            if (flexible == errors.end())
                throw FormatError(
                    earlier.try_emplace(errors.front().pointer, errors.front()).first->second);
            earlier.try_emplace(flexible->pointer, *flexible);
            Node& part = const_cast<Node&>(*value_at(adapted, flexible->pointer));
            part = part.kind == Node::Kind::number ? text_node(part.text)
                                                   : number_node(*placeholder_number(part));
        }
        return to_json_text(adapted);
    }

    std::string decode(std::string_view bytes, MessageIndexes const&) const override
    {
        if (std::string const problem = json_syntax_problem(bytes); !problem.empty())
            throw FormatError("it is not JSON: " + problem);
        return std::string{bytes};
    }

    std::string identity() const override { return identity_; }
    std::string registry_text(bool) const override { return text_; }

    std::vector<std::string> unchecked_keywords() const override
    {
        prepare_validator();
        return {unchecked_.begin(), unchecked_.end()};
    }

private:
    // Joins the files into one document, in which every $ref is a JSON pointer.
    Node bundle() const
    {
        Node documents = array_node();
        for (SchemaFile const& file : files_) {
            Node const original = parse_json_value(file.text, file.name);
            std::size_t const own = documents.items.size();
            visit_subschemas(documents.items.emplace_back(original), [&](Node& schema) {
                note_keywords(schema);
                leave_out(schema, "$id");
                leave_out(schema, "id");
                std::string const reference = json_member_text(schema, "$ref");
                if (schema.member("$ref") == nullptr)
                    return;
                std::string const name = referenced_document(original, reference);
                auto const target = std::ranges::find(files_, name, &SchemaFile::name);
                std::string const pointer =
                    reference.substr(std::min(reference.find('#'), reference.size() - 1) + 1);
                if (reference.empty() || (!name.empty() && target == files_.end()) ||
                    !pointer_steps(pointer))
                    throw FormatError(fmt::format("cannot resolve the $ref \"{}\"; use a file name "
                                                  "and a JSON pointer",
                                                  printable_line(reference, 200)));
                schema.member("$ref")->value = text_node(fmt::format(
                    "#/files/{}{}", name.empty() ? own : target - files_.begin(), pointer));
            });
        }
        Node const root =
            object_node({{"$ref", text_node(fmt::format("#/files/{}", files_.size() - 1))}});
        return object_node({{"allOf", array_node({root})}, {"files", std::move(documents)}});
    }

    void note_keywords(Node const& schema) const
    {
        for (Member const& member : schema.members) {
            has_patterns_ |= is_one_of_words(" pattern patternProperties format ", member.name);
            if (is_one_of_words(" prefixItems unevaluatedItems unevaluatedProperties minContains "
                                "maxContains dependentRequired dependentSchemas $dynamicRef "
                                "$recursiveRef ",
                                member.name))
                unchecked_.insert(member.name);
        }
    }

    // A registry accepts schemas that the validator cannot use, so only a template prepares it.
    void prepare_validator() const
    {
        std::scoped_lock const lock(mutex_);
        if (validator_schema_)
            return;
        Node all = bundle();
        std::size_t steps = 0;
        visit_subschemas(all, [&](Node& schema) { check_reference_chains(all, schema, 0, steps); });
        bool const is_draft_4 = text_.find("json-schema.org/draft-04") != std::string::npos;
        auto schema = std::make_unique<valijson::Schema>();
        try {
            nlohmann::json const json = nlohmann::json::parse(to_json_text(all));
            valijson::SchemaParser(is_draft_4 ? valijson::SchemaParser::kDraft4
                                              : valijson::SchemaParser::kDraft7)
                .populateSchema(valijson::adapters::NlohmannJsonAdapter(json), *schema);
        } catch (std::exception const& error) {
            throw FormatError("the schema is invalid: " + printable_line(error.what(), 300));
        }
        validator_schema_ = std::move(schema);
    }

    // The innermost errors come first.
    std::vector<FormatError> validate(Node const& value) const
    try {
        nlohmann::json const json = nlohmann::json::parse(to_json_text(value));
        valijson::ValidationResults results;
        if (valijson::Validator{}.validate(*validator_schema_,
                                           valijson::adapters::NlohmannJsonAdapter(json), &results))
            return {};
        std::vector<FormatError> errors;
        for (auto const& [context, description] : results) {
            std::string pointer;
            for (std::string const& step : context)  // "<root>", and then "[NAME]".
                if (step.starts_with('['))
                    pointer = child_pointer(pointer, step.substr(1, step.size() - 2));
            errors.emplace_back(
                printable_line(description.substr(0, description.find_last_not_of('.') + 1), 300),
                pointer);
        }
        if (errors.empty())
            errors.emplace_back("the schema rejects it");
        return errors;
    } catch (std::exception const& error) {
        throw FormatError("the schema is invalid: " + printable_line(error.what(), 300));
    }

    std::vector<SchemaFile> files_;
    std::string text_;
    std::string identity_;
    mutable std::mutex mutex_;  // Guards the first assignment of the following members.
    mutable std::unique_ptr<valijson::Schema> validator_schema_;
    mutable std::set<std::string> unchecked_;
    mutable bool has_patterns_{false};
};

}  // namespace

RecordSchemaRef compile_json_schema(std::vector<SchemaFile> const& files)
{
    return std::make_shared<JsonSchemaFormat const>(files);
}

std::vector<std::string> json_schema_references(SchemaFile const& file)
{
    Node document = parse_json_value(file.text, file.name);
    std::vector<std::string> names;
    visit_subschemas(document, [&](Node const& schema) {
        std::string const name = referenced_document(document, json_member_text(schema, "$ref"));
        if (!name.empty() && std::ranges::count(names, name) == 0)
            names.push_back(name);
    });
    return names;
}

}  // namespace odradek::kafka::wire
