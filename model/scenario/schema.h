// The parts of the JSON schema of scenario files.
#pragma once

#include <vector>

#include "model/scenario/field.h"

namespace odradek::kafka {

// An object with the fields of all these shapes.
Node schema_of(std::vector<Shape const*> const& shapes);
inline Node schema_of(Shape const& shape) { return schema_of(std::vector{&shape}); }

Node schema_of_actions();   // What each verb wants.
Node schema_of_workload();  // What each type has.
Node schema_of_service();
Node schema_of_record_schema();
Node schema_of_user();

// Of a map of Kafka keys, made from the table of keys: which exist in these scopes, their values,
// defaults and documentation. Wide enough for every version; the decoder knows the one that runs.
Node schema_of_config(std::vector<Scope> const& scopes);

// A file that extends another says only what it changes (RFC 7396): nothing is required, null
// removes, objects are merged, arrays replaced.
void allow_changes(Node& schema);

}  // namespace odradek::kafka
