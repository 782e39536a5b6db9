// Expands the variables in a value. The process environment is never read.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/import/facts.h"
#include "tools/import/input/input_file.h"

namespace odradek::importer {

// For expand_variables(), the first three also have the template forms {{ name }} and <%= name %>.
enum class VariableSyntax : std::uint8_t {
    compose,     // $A, ${A}, ${A:-x}, ${A-x}, ${A:+x}, ${A:?x}, and $$ for a dollar sign.
    properties,  // The braced forms of `compose`, $A and %AB% in upper case, $(A), and providers:
                 // ${env:A} and ${file:/path:A} both refer to the variable A.
    spring,      // ${a.b} and ${a.b:x}. The value of a variable is expanded too.
    dockerfile,  // The forms of `compose` without $$, and the quotes and escapes of a shell word.
    resolved,    // The text has its final value, so a dollar sign is literal.
};

struct Expansion {
    std::string text{};
    std::vector<std::string> unresolved{};  // Printable names.
    std::vector<std::string> defaulted{};   // Printable names of variables whose default was used.
    // `text` in the syntax of Compose, for a later expansion: a literal dollar sign is doubled.
    std::string escaped{};
};

// A variable without a value is unset, unless it `is_unknown`.
struct VariableValue : std::optional<std::string> {
    using optional::optional;
    VariableValue(std::optional<std::string> value) : optional(std::move(value)) {}

    // For a variable that is defined, but whose value cannot be computed or is secret. It selects
    // no branch of an operator such as ":-".
    static VariableValue unknown()
    {
        VariableValue value;
        value.is_unknown = true;
        return value;
    }

    bool is_defined() const { return has_value() || is_unknown; }

    bool is_unknown{false};
};

using VariableLookup = std::function<VariableValue(std::string_view name)>;

// A lookup that keeps a reference to `variables`.
VariableLookup lookup_in(Variables const& variables);

// Expands a text whose variables may be unknown. An unresolved reference remains as written, except
// that one to an unknown value loses its operator, so that no later reader takes the default. The
// work is bounded: a cyclic or excessively nested reference stays unresolved.
Expansion expand_variables(std::string_view text, VariableSyntax syntax,
                           VariableLookup const& lookup);

// Expands a text for a program, exactly as Compose or Docker does. An unset variable is empty, and
// is added to `unset` unless it has a default. Any form that is not implemented is a UserError.
std::string interpolate(std::string_view text, VariableSyntax syntax, VariableLookup const& lookup,
                        Origin const& origin, std::set<std::string>* unset = nullptr);

// Says how to resolve the first of expansion.unresolved.
std::string unresolved_remedy(Expansion const& expansion);

// Refuses `subject`, a printable key or path, because expansion.unresolved is not empty.
[[noreturn]] void refuse_unresolved(Origin const& origin, std::string_view subject,
                                    Expansion const& expansion);

// True if a key is simulated or decides the topology.
bool affects_scenario(std::string_view key);

// Expands a setting whose key is Kafka's, and sets its `reason` if a default was used. If a
// variable is unresolved, it refuses a key that is simulated or decides the topology; for any other
// key it adds a note and returns false, and the caller drops the setting. Host names may stay
// unresolved in zookeeper.connect, controller.quorum.* and listeners, as may paths in log.dirs.
bool resolve_setting(Setting& setting, VariableSyntax syntax, VariableLookup const& lookup,
                     Facts& facts);

}  // namespace odradek::importer
