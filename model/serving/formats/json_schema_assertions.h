// The keywords of JSON Schema that test a value without a subschema or a pattern.
#pragma once

#include <string>

#include "model/scenario/json.h"

namespace odradek::kafka::serving {

// `keyword` is a member of `schema`. The result is empty if the value satisfies it, and for other
// keywords. Throws a FormatError if the keyword's argument is invalid.
std::string json_assertion_problem(Node const& schema, Member const& keyword, Node const& value);

// Returns the keyword's argument. Throws a FormatError if it has another kind.
Node const& json_schema_argument(Member const& keyword, Node::Kind kind);

}  // namespace odradek::kafka::serving
