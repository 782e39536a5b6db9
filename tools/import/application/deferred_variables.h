// Defers the variables of a project's .env until a test runs.
#pragma once

#include <string>
#include <string_view>

#include "tools/import/facts.h"
#include "tools/import/input/variables.h"

namespace odradek::importer {

// Stands for a value of the project's .env, which the scenario must not contain.
std::string deferred_variable(std::string_view name);
std::string resolve_deferred(std::string_view text, VariableLookup const& lookup);
// The text for a scenario: a deferred variable becomes {env:NAME}, and text that only looks like a
// placeholder is escaped.
std::string scenario_value(std::string_view text, Origin const& origin);
std::string escape_placeholders(std::string_view text);

}  // namespace odradek::importer
