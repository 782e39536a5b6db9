#include "tools/import/input/env_reader.h"

#include <algorithm>
#include <utility>

#include "model/base/config/values.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

VariableLookup lookup_in_either(Environment const& first, Environment const& second)
{
    return [&first, &second](std::string_view name) -> std::optional<std::string> {
        for (Environment const* const values : {&first, &second})
            if (auto const found = values->find(std::string{name}); found != values->end())
                return found->second;
        return std::nullopt;
    };
}

// `text` is between the quotes, so a character follows each backslash.
static std::string unquoted_env_value(std::string_view text, char quote)
{
    static Pattern const octal("0[01][0-7][0-7]");
    constexpr std::string_view letters = "abfnrtv\\";
    constexpr std::string_view characters = "\a\b\f\n\r\t\v\\";
    std::string value;
    for (std::size_t i = 0; i < text.size(); ++i) {
        bool const is_escaped = text[i] == '\\';
        char const c = text[is_escaped ? ++i : i];
        bool const is_special = is_escaped && quote == '"';
        if (is_special && letters.find(c) != letters.npos) {
            value += characters[letters.find(c)];
        } else if (is_special && octal.starts(text.substr(i))) {
            value += static_cast<char>(std::stoi(std::string{text.substr(i, 4)}, nullptr, 8));
            i += 3;
        } else {
            if (is_escaped && c != quote && !(is_special && c == '$'))
                value += '\\';
            value.append(c == '$' && (is_escaped || quote == '\'') ? 2 : 1, c);
        }
    }
    return value;
}

Settings parse_env_file(std::string_view text, Origin const& start, BareNames bare_names)
{
    static Pattern const entry(
        R"re(^[\t\x20]*(?:#.*|(?:export[\t\x20]+)?([\w.\[\]-]+)[\t\x20]*(?:([=:])[\t\x20]*)re"
        R"re((?:(?:"((?:[^"\\]|\\[\s\S])*)"|'((?:[^'\\]|\\[\s\S])*)')[\t\x20]*(?:#.*)?)re"
        R"re(|([^"'\s].*))?)?)?(?:\n|$))re");
    Settings settings;
    Origin origin{start.file, std::max(start.line, 1)};
    while (!text.empty()) {
        std::optional<Captures> const found = entry.consume(text);
        if (!found)
            refuse(origin, "invalid line in a .env file", "write NAME=VALUE, and close all quotes");
        Captures const& parts = *found;
        Origin const named{origin.file, origin.line, std::string{parts[1]},
                           Origin::Layout::property};
        std::string value = unquoted_env_value(parts[3], '"') + unquoted_env_value(parts[4], '\'');
        value += trim(parts[5].substr(0, parts[5].find(" #")));
        if (!parts[2].empty())
            settings.push_back({{value, named}, named.name});
        else if (!parts[1].empty() && bare_names == BareNames::keep)
            settings.emplace_back(Setting{{"", origin}, std::string{parts[1]}}).reason =
                inherited_variable;
        else if (!parts[1].empty())
            refuse(origin, "this variable has no value, and the process environment is not read",
                   "write NAME=VALUE");
        origin.line += static_cast<std::int32_t>(std::ranges::count(parts[0], '\n'));
    }
    return settings;
}

// The format of `docker run --env-file`. The result has the form of parse_env_file().
static Settings parse_raw_env_file(InputFile const& file)
{
    static Pattern const entry(R"(\s*(?:#.*|([^\s=]+)(?:(=)(.*))?)?)");
    Settings settings;
    Origin origin{file.name};
    for (std::string_view const line : kafka::split(file.text, '\n')) {
        ++origin.line;
        auto const parts = entry.match(line);
        if (!parts)
            refuse(origin, "invalid line in a raw env file", "write NAME=VALUE without spaces");
        if ((*parts)[1].empty())
            continue;
        Setting& setting = settings.emplace_back(Setting{{"", origin}, std::string{(*parts)[1]}});
        for (char const c : (*parts)[3])
            setting.value.append(c == '$' ? 2 : 1, c);
        if ((*parts)[2].empty())
            setting.reason = inherited_variable;
    }
    return settings;
}

EnvDefiner::EnvDefiner(VariableLookup outer, Environment& values, DotenvReader reader)
    : outer_(std::move(outer)), values_(values), reader_(reader)
{
}

std::optional<Expansion> EnvDefiner::define(Setting const& entry, std::set<std::string>* unset)
{
    VariableLookup const lookup = [this](std::string_view name) {
        if (VariableValue outer = outer_(name); outer.is_defined())
            return outer;
        return unknown.contains(name) ? VariableValue::unknown()
                                      : lookup_in_either(values_, values_)(name);
    };
    Expansion value;
    if (entry.reason == inherited_variable) {
        std::optional<std::string> const inherited = lookup(entry.key);
        if (!inherited)
            return std::nullopt;
        value.text = *inherited;
    } else if (reader_ == DotenvReader::compose) {
        value.text = interpolate(entry.value, VariableSyntax::compose, lookup, entry.origin, unset);
    } else {
        value = expand_variables(entry.value, VariableSyntax::compose, lookup);
    }
    bytes_ += value.text.size();
    if (bytes_ > std::size_t{16} << 20U)
        refuse(entry.origin, "the variables expand to more than 16 MiB", "remove the unused ones");
    if (reader_ == DotenvReader::importer && !value.unresolved.empty()) {
        values_.erase(entry.key);
        unknown.insert(entry.key);
    } else {
        values_[entry.key] = value.text;
        unknown.erase(entry.key);
    }
    return value;
}

std::map<std::string, Origin> read_dotenv(std::string const& path, Environment const& outer,
                                          Environment& values, UnsetReferences& unset,
                                          DotenvReader reader)
{
    std::map<std::string, Origin> origins;
    std::set<std::string> missing;
    auto const lookup = [&](std::string_view name) {
        if (auto const found = unset.find(std::string{name}); found != unset.end())
            missing.insert(found->second.begin(), found->second.end());
        return lookup_in_either(outer, outer)(name);
    };
    EnvDefiner definer(lookup, values, reader);
    for (Setting const& entry :
         path.ends_with(raw_format_suffix)
             ? parse_raw_env_file(load_input(path.substr(0, path.rfind(':'))))
             : parse_env_file(load_input(path).text, {path, 1}, BareNames::keep)) {
        if (definer.define(entry, &missing))
            origins[entry.key] = entry.origin;
        if (!outer.contains(entry.key))
            unset[entry.key] = missing;
        missing.clear();
    }
    return origins;
}

}  // namespace odradek::importer
