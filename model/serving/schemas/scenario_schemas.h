// The compiled schemas and record templates of a scenario.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "model/serving/schemas/schema_files.h"
#include "model/serving/schemas/schema_registry.h"
#include "model/serving/schemas/template_records.h"

namespace odradek::kafka::serving {

struct DeclaredSchema {
    SchemaSpec spec;  // Without `contents`.
    std::vector<SchemaSource> sources;
    RecordSchemaRef schema;
    MessageIndexes message;
};

struct ScenarioSchemas final : CompiledSchemas {
    std::vector<DeclaredSchema> declared;  // In the order of Scenario::schemas.
    std::map<std::string, std::shared_ptr<std::vector<RecordPattern> const>>
        patterns;                             // By workload.
    SchemaRegistry registry;                  // At the start of a run that restores nothing.
    std::map<std::string, std::int32_t> ids;  // The IDs in `registry`, by schema name.

    std::shared_ptr<RecordSource const> record_source(Scenario const& scenario,
                                                      Workload const& producer) const override;
};

// Compiles the schemas and templates of a scenario that is being read. The reader calls it through
// the hook `schema_compiler`.
void compile_scenario_schemas(Decoder& decoder);

std::shared_ptr<ScenarioSchemas const> schemas_of(Scenario const& scenario);  // Or null.
// The restored schemas, and then the scenario's. Throws a sim::StorageError if they conflict.
SchemaRegistry initial_registry(Scenario const& scenario);

}  // namespace odradek::kafka::serving
