// One file of a JSON Schema, with the targets of its references.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/serving/formats/format.h"

namespace odradek::kafka::serving {

// draft_2019 also covers 2020-12, whose keywords do not conflict with those of 2019-09.
enum class JsonSchemaDraft : std::uint8_t { draft_4, draft_6, draft_7, draft_2019 };

class JsonSchemaDocument {
public:
    struct Reference {
        std::string written;
        std::string file;      // Empty for this document.
        std::string resource;  // An absolute URI.
        std::string fragment;
        bool is_meta_schema{false};
    };

    explicit JsonSchemaDocument(SchemaFile const& file);
    JsonSchemaDocument(JsonSchemaDocument const&) = delete;
    JsonSchemaDocument& operator=(JsonSchemaDocument const&) = delete;

    std::string const& name() const { return name_; }
    JsonSchemaDraft draft() const { return draft_; }
    Node const& root() const { return root_; }
    std::set<std::string> const& keywords() const { return keywords_; }
    std::set<std::string> const& patterns() const { return patterns_; }
    std::vector<Reference> const& references() const { return references_; }
    // `argument` is the value of a "$ref" in root(). Null if it is within data, such as "const".
    Reference const* reference_at(Node const& argument) const;
    // The reference may be another document's. Null if it has no target.
    Node const* find(Reference const& reference) const;

private:
    void index(Node& schema, std::string base);
    std::string add_identifiers(Node const& schema, std::string base);

    std::string name_;
    Node root_;  // The text of each "$ref" is replaced by its index in references_.
    JsonSchemaDraft draft_;
    std::string root_uri_;
    std::map<std::string, Node const*> by_uri_;
    std::vector<Reference> references_;
    std::set<std::string> keywords_;
    std::set<std::string> patterns_;
};

}  // namespace odradek::kafka::serving
