#include "tools/import/application/deferred_variables.h"

#include <algorithm>

#include <fmt/format.h>

#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

constexpr char deferred_mark = '\1';  // load_input() refuses this character.

std::string deferred_variable(std::string_view name)
{
    return fmt::format("{}env:{}}}", deferred_mark, name);
}

std::string resolve_deferred(std::string_view text, VariableLookup const& lookup)
{
    static Pattern const variable(R"((?s)^(.*?)(\x01env:([^}]*)\}))");
    std::string result;
    while (auto const found = variable.consume(text))
        result.append((*found)[1]).append(lookup((*found)[3]).value_or(std::string{(*found)[2]}));
    return result.append(text);
}

std::string escape_placeholders(std::string_view text)
{
    static Pattern const placeholder(
        R"((?s)^(.*?)\{((?:bootstrap|brace|data|files|instance|port|registry|tls)\}|env:))");
    std::string result;
    while (auto const found = placeholder.consume(text)) {
        result += (*found)[1];
        result.append(result.ends_with('$') ? "{" : "{brace}").append((*found)[2]);
    }
    return result.append(text);
}

std::string scenario_value(std::string_view text, Origin const& origin)
{
    if (text.find(std::string{'$', deferred_mark}) != text.npos)
        refuse(origin, "a dollar sign directly before a variable of .env is not supported",
               "move it into the variable");
    std::string result = escape_placeholders(text);
    std::ranges::replace(result, deferred_mark, '{');
    return result;
}

}  // namespace odradek::importer
