// JSON Schema records. Templates are validated. Reading requires only well-formed JSON, as
// Confluent's Java deserializer does by default.
#include <algorithm>
#include <map>
#include <mutex>

#include <fmt/format.h>

#include "model/serving/formats/json_schema_validator.h"
#include "model/serving/formats/json_values.h"

namespace odradek::kafka::serving {

namespace {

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
        JsonSchemaValidator const& schema = validator();
        Node adapted = value;
        // A template placeholder, such as {key}, can be a string or a number. If it causes an
        // error, the other type is tried. If that does not help, the error about its own type is
        // the useful one.
        std::map<std::string, std::string> earlier;
        for (auto errors = schema.validate(adapted); !errors.empty();
             errors = schema.validate(adapted)) {
            auto const flexible = std::ranges::find_if(errors, [&](JsonMismatch const& error) {
                Node const* const part = value_at(adapted, error.pointer);
                return part != nullptr && placeholder_number(*part);
            });
            if (JsonMismatch const& first = errors.front(); flexible == errors.end())
                throw FormatError(earlier.try_emplace(first.pointer, first.problem).first->second,
                                  first.pointer);
            earlier.try_emplace(flexible->pointer, flexible->problem);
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

    std::vector<UncheckedRule> unchecked_rules() const override
    {
        return validator().unchecked_rules();
    }

private:
    // Builds the validator on first use, because only record templates need it.
    JsonSchemaValidator const& validator() const
    {
        std::scoped_lock const lock(mutex_);
        if (!validator_)
            validator_ = std::make_unique<JsonSchemaValidator const>(files_);
        return *validator_;
    }

    std::vector<SchemaFile> files_;
    std::string text_;
    std::string identity_;
    mutable std::mutex mutex_;  // Guards the first assignment of validator_.
    mutable std::unique_ptr<JsonSchemaValidator const> validator_;
};

}  // namespace

RecordSchemaRef compile_json_schema(std::vector<SchemaFile> const& files)
{
    return std::make_shared<JsonSchemaFormat const>(files);
}

std::vector<std::string> json_schema_references(SchemaFile const& file)
{
    JsonSchemaDocument const document(file);
    std::vector<std::string> names;
    for (auto const& reference : document.references())
        if (!reference.file.empty() && std::ranges::count(names, reference.file) == 0)
            names.push_back(reference.file);
    return names;
}

}  // namespace odradek::kafka::serving
