#include "tools/import/input/properties.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/loading/java_properties.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"
#include "tools/import/input/variables.h"

namespace odradek::importer {

namespace {

bool ends_with_line_escape(std::string_view line)
{
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

Setting decode_property(std::string_view source, Origin const& origin)
{
    try {
        auto const decoded = cli::read_java_properties(source, origin.file);
        if (decoded.empty())
            return {{"", origin}};
        auto const& [key, value] = decoded.front();
        return {
            {std::string{trim(value)}, {origin.file, origin.line, key, Origin::Layout::property}},
            key};
    } catch (cli::UserError const& error) {
        refuse(origin, error.message, error.suggestion);
    }
}

// True if the line does not look like an intended property. Java accepts any line as a property,
// even the remainder of a value that lost its backslash.
bool is_stray_property(std::string_view source, std::string const& key, bool follows_secret)
{
    static Pattern const assignment(
        R"( (?:[\w%-]+\.[^\s=:]+ (?:=|:\s)|[^\s=:]+ = [^=\s]|spring\.))");
    static Pattern const other_form(R"( (?:[^\s=:]+ (?:=|:\s)|[\w-]+\.[^\s=:]+[\s:]+[^\s,]+ $))");
    if (!kafka::find_key(key).empty() || affects_scenario(key))
        return false;
    return printable_key(key) == hidden_key ||
           !(assignment.starts(source) || (!follows_secret && other_form.starts(source)));
}

// The remainder of a secret can also be a valid property: "word=word", or "a.b=c" directly below.
bool may_be_part_of_secret(std::string const& key, bool follows_secret)
{
    static Pattern const familiar(
        R"((?:spring|kafka|server|ssl|sasl|autopurge|admin)\..*|KAFKA_\w+|port|topics?|debug)"
        R"(|data(?:Log)?Dir|clientPort|maxClientCnxns|dynamicConfigFile)");
    return std::ranges::count(key, '.') <= (follows_secret ? 1 : 0) &&
           kafka::find_key(key).empty() && !affects_scenario(key) && !familiar.matches(key);
}

// Refuses the second half of a line that a terminal or editor wrapped.
void check_not_wrapped(Setting const& previous, Setting const& setting, bool is_stray)
{
    bool const splits_key = previous.value.empty() && affects_scenario(previous.key + setting.key);
    if (splits_key || (is_stray && affects_scenario(previous.key)))
        refuse(setting.origin,
               fmt::format("this line may be a wrapped part of {}",
                           splits_key ? previous.key + setting.key : previous.key),
               "join it with the previous line, or remove it");
}

}  // namespace

Settings parse_properties(std::string_view text, Origin const& start)
{
    static Pattern const markup(R"(```|;|//\s|\[\w+\]|\.\.\.|---|~|EOF$)");
    std::vector<std::string_view> const lines = kafka::split(text, '\n');
    Settings settings;
    std::optional<Setting> previous;  // On the line directly above.
    bool follows_secret = false;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        std::string_view const line = trim(lines[i]);
        if (line.empty() || line.front() == '#' || line.front() == '!') {
            previous.reset();
            continue;
        }
        Origin const origin{start.file, std::max(start.line, 1) + static_cast<std::int32_t>(i)};
        std::string source{lines[i]};
        while (ends_with_line_escape(lines[i]) && i + 1 < lines.size())
            source.append("\n").append(lines[++i]);
        Setting setting = decode_property(source, origin);
        bool const is_stray = is_stray_property(source, setting.key, follows_secret);
        if (previous && !markup.starts(line))
            check_not_wrapped(*previous, setting, is_stray);
        previous = setting;
        if (may_be_part_of_secret(setting.key, follows_secret))
            setting.spelling = hidden_key;
        follows_secret = is_stray || (follows_secret && setting.spelling == hidden_key) ||
                         is_secret_key(setting.key) || looks_secret(source);
        settings.push_back(is_stray ? Setting{{"", origin}, std::string{hidden_key}}
                                    : std::move(setting));
    }
    return settings;
}

Container container_after(Settings const& properties)
{
    Container container{.form = Container::Form::property};
    for (Setting const& setting : properties)  // A patch shows the line of its anchor.
        if (container.anchor.line == 0 ||
            (setting.origin.layout == Origin::Layout::property && setting.spelling != hidden_key &&
             !is_secret_key(setting.key) && !looks_secret(setting.value)))
            container.anchor = setting.origin;
    return container;
}

}  // namespace odradek::importer
