// The parts of the JSON schema of scenario files.
#pragma once

#include <vector>

#include "model/scenario/field.h"

namespace odradek::kafka {

// An object with the fields of all these shapes.
Node schema_of(std::vector<Shape const*> const& shapes);
inline Node schema_of(Shape const& shape) { return schema_of(std::vector{&shape}); }

Node schema_of_actions();   // The fields of each action.
Node schema_of_workload();  // The fields of each workload type.
Node schema_of_service();
Node schema_of_record_schema();
Node schema_of_user();

// The schema of a Kafka configuration, generated from the key table: the keys of these scopes, with
// their values, defaults and documentation. It accepts the keys of every version; the decoder
// checks them against the scenario's version.
Node schema_of_config(std::vector<Scope> const& scopes);

// Relaxes a schema for a file that extends another as a merge patch (RFC 7396): no field is
// required, null removes a field, objects are merged, and arrays are replaced.
void allow_changes(Node& schema);

}  // namespace odradek::kafka
