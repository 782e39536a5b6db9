#include "tools/programs/services/program_variables.h"

#include <filesystem>
#include <mutex>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/scenario/reader.h"
#include "tools/cli/host/user_error.h"
#include "tools/import/application/deferred_variables.h"
#include "tools/import/input/pattern.h"
#include "tools/programs/run/request_variables.h"
#include "tools/serve/security/env_secrets.h"

namespace odradek::cli {

static std::string fill_env_placeholders(std::string_view text, importer::Environment const& values,
                                         std::string const& workload)
{
    static importer::Pattern const placeholder(R"((?s)^(.*?)(\$?)(\{env:([\w.-]+)\}))");
    std::string filled;
    while (auto const found = placeholder.consume(text)) {
        std::string const name{(*found)[4]};
        if (!(*found)[2].empty())  // ${env:NAME} belongs to the program, as in Log4j.
            filled += (*found)[0];
        else if (values.contains(name))
            filled.append((*found)[1]).append(values.at(name));
        else
            throw usage_error(fmt::format("{} uses {{env:{}}}, which is not set", workload, name),
                              fmt::format("define it in an \"envFile\", or add --env {}", name));
    }
    return filled.append(text);
}

ProgramVariableFiles::ProgramVariableFiles(kafka::Scenario const& scenario,
                                           ProgramSettings& settings)
    : settings_(settings), saved_text_(kafka::resolved_json(scenario))
{
    for (auto const& [name, command] : settings.commands)
        saved_text_ += fmt::format(" {}", fmt::join(command.arguments, " "));
    for (auto const& script : {settings.setup, settings.check})
        if (script)
            saved_text_ += " " + script->arguments.back();
    Values unsaved;
    for (auto const& [name, value] : settings.variables) {
        settings.request_variables[request_variable_name(name)] = value;
        if (settings.unsaved_variables.contains(name) || name.starts_with(credential_prefix))
            unsaved[name] = value;
    }
    hide_secrets(importer::secrets_in(unsaved, true));
    shared_ = read(scenario.application.env_files);
    static importer::Pattern const credential(fmt::format(R"(\$\{{({}\w+)\}})", credential_prefix));
    for (std::string_view rest = saved_text_; auto const found = credential.consume(rest);)
        if (std::string const name{(*found)[1]}; !settings.request_variables.contains(name))
            throw usage_error(
                fmt::format("a request needs the credential {}, which is not set", name),
                "export it, and add --env " + name);
}

// Warns once, although each program and each probe of the starter reads the files.
static void warn_of_unset_variable(std::string const& name)
{
    static std::mutex mutex;
    static std::set<std::string> reported;
    std::scoped_lock const lock(mutex);
    if (reported.insert(name).second)
        fmt::print(stderr, "odradek: ${{{0}}} is empty in an env file; set it with --env {0}\n",
                   name);
}

ProgramVariableFiles::Values ProgramVariableFiles::read(std::vector<std::string> const& files,
                                                        importer::DotenvReader reader) const
{
    Values outer = settings_.variables;
    outer.insert(shared_.begin(), shared_.end());
    Values values;
    importer::UnsetReferences unset;
    for (std::string const& file : files)
        importer::read_dotenv(std::filesystem::path(settings_.directory) / file, outer, values,
                              unset, reader);
    for (auto const& [name, references] : unset)
        if (saved_text_.find('"' + name + "\":") ==
            saved_text_.npos)  // The scenario may replace it.
            std::ranges::for_each(references, warn_of_unset_variable);
    for (auto const& [name, value] : values)
        settings_.request_variables.emplace(request_variable_name(name), value);
    hide_secrets(importer::secrets_in(values));
    return values;
}

void ProgramVariableFiles::hide_secrets(std::vector<importer::SecretValue> const& secrets) const
{
    for (auto const& [name, value, is_common] : secrets) {
        EnvSecret secret(name, value, is_common);
        if (secret.occurs_in(saved_text_)) {
            settings_.exposed_secrets.insert(name);
            secret = EnvSecret(name, value, true);
        }
        // Masking a value that occurs in the saved scenario would break that scenario.
        if (!secret.occurs_in(saved_text_))
            add_env_secret(secret);
    }
}

void ProgramVariableFiles::apply(kafka::Workload const& workload,
                                 ProgramSettings::Command& command) const
{
    try {
        // Many programs load .env themselves. A password manager may supply it as a pipe, which
        // would block.
        auto const file = std::filesystem::path(settings_.directory) / command.directory / ".env";
        if (std::error_code ignored; is_regular_file(file, ignored))
            read({file.string()}, importer::DotenvReader::program);
    } catch (UserError const&) {  // NOLINT(bugprone-empty-catch): the scenario does not name it.
    }
    auto const& process = std::get<kafka::ExternalWorkload>(workload.is);
    Values workload_values = read(process.env_files);
    Values values = shared_;
    values.merge(read(process.project_env_files));
    values.insert(workload_values.begin(), workload_values.end());
    if (process.image)  // Its files were written for Compose, in which {port} is only text.
        for (Values* const from_files : {&values, &workload_values})
            for (auto& [name, value] : *from_files)
                value = importer::escape_placeholders(value);
    for (auto const& [name, value] : settings_.variables)
        values[name] = value;
    for (std::string& word : command.arguments)
        word = fill_env_placeholders(word, values, workload.name);
    for (auto& [name, value] : command.environment)
        value = fill_env_placeholders(value, values, workload.name);
    command.environment.insert(workload_values.begin(), workload_values.end());
}

}  // namespace odradek::cli
