#include "tools/cli/runner/results/required_acls.h"

#include "sim/trace/one_line.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

std::set<std::string> required_acl_commands(kafka::RunResult const& result)
{
    std::set<std::string> commands;
    if (!result.external || !result.external->required_acls)
        return commands;
    for (std::vector<std::string> const& arguments : *result.external->required_acls) {
        std::string command =
            R"(kafka-acls --bootstrap-server "$BOOTSTRAP" --command-config "$ADMIN_CONFIG" --add)";
        for (std::string const& argument : arguments)
            command += " " + shell_word(argument);
        commands.insert(sim::one_line(std::move(command)));
    }
    return commands;
}

std::string required_acls_text(std::set<std::string> const& commands)
{
    std::string text =
        commands.empty() ? "\nThe clients needed no ACL.\n" : "\nThe clients needed these ACLs:\n";
    for (std::string const& command : commands)
        text += command + "\n";
    return text;
}

}  // namespace odradek::cli
