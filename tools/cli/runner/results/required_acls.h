// The output of --print-acls.
#pragma once

#include <set>
#include <string>

#include "model/cluster/result.h"

namespace odradek::cli {

// Empty unless the scenario has security.printAcls.
std::set<std::string> required_acl_commands(kafka::RunResult const& result);
std::string required_acls_text(std::set<std::string> const& commands);

}  // namespace odradek::cli
