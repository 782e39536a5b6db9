// Reads the files of a scenario's schemas and samples. It copies their text into the scenario, and
// reads from that copy if the scenario has one.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "model/scenario/reader.h"
#include "model/serving/formats/format.h"

namespace odradek::kafka::serving {

// Its functions throw a FormatError.
class ScenarioFiles {
public:
    // Paths are relative to `scenario_file`.
    ScenarioFiles(ReadOptions const& options, std::string const& scenario_file,
                  FileContents& contents);

    std::string const* find(std::string const& path);  // Null if it does not exist.
    std::string const& read(std::string const& path);

private:
    ReadOptions const& options_;
    std::string directory_;
    FileContents& contents_;
    bool is_saved_;
};

struct SchemaSource {
    SchemaFile file;
    std::vector<std::size_t> references;  // Indexes of earlier sources.
};

// The schema's own file is the last.
std::vector<SchemaSource> read_schema_sources(SchemaSpec const& spec, ScenarioFiles& files);

}  // namespace odradek::kafka::serving
