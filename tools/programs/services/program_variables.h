// Reads the env files of a scenario at each start of a test, so that their values are never saved.
#pragma once

#include <map>
#include <string>

#include "model/scenario/scenario.h"
#include "tools/import/application/secret_variables.h"
#include "tools/programs/program_run.h"

namespace odradek::cli {

// From its construction on, logs and recordings hide the secrets in the files that it reads, and
// ProgramSettings::unsaved_variables. It also fills in ProgramSettings::request_variables and
// exposed_secrets.
class ProgramVariableFiles {
public:
    ProgramVariableFiles(kafka::Scenario const& scenario, ProgramSettings& settings);

    // Adds the variables of the workload's `envFile`, and fills each {env:NAME}. Throws a UserError
    // if a file or variable is missing.
    void apply(kafka::Workload const& workload, ProgramSettings::Command& command) const;

private:
    using Values = std::map<std::string, std::string>;

    Values read(std::vector<std::string> const& files,
                importer::DotenvReader reader = importer::DotenvReader::compose) const;
    void hide_secrets(std::vector<importer::SecretValue> const& secrets) const;

    ProgramSettings& settings_;
    std::string saved_text_;  // A value that occurs here is saved anyway.
    Values shared_;           // The variables for all programs.
};

}  // namespace odradek::cli
