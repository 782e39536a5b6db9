#include "tools/import/input/variables.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/keys.h"
#include "model/base/config/values.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"
#include "tools/import/input/secrets.h"

namespace odradek::importer {

namespace {

struct VariableReference {
    std::string_view source{};     // The whole reference.
    std::string_view name{};       // Empty if the reference is not closed.
    std::string_view operation{};  // As in the shell: ":-", "+" and so on.
    std::string_view argument{};
};

// The length of "${...}" with nested braces, or 0 if it is not closed. Compose looks at one line,
// skips the character after an opening brace, and falls back on the last closing brace.
std::size_t braced_length(std::string_view text, bool is_like_compose)
{
    int depth = 0;
    std::size_t i = 1;
    for (bool is_skipped = false; i < text.size() && !(is_like_compose && text[i] == '\n'); ++i) {
        if (std::exchange(is_skipped, false))
            continue;
        if (text[i] == '{') {
            ++depth;
            is_skipped = is_like_compose;
        } else if (text[i] == '}' && --depth == 0) {
            return i + 1;
        }
    }
    return is_like_compose ? text.substr(0, i).rfind('}') + 1 : 0;
}

VariableReference braced_reference(std::string_view text, VariableSyntax syntax, bool is_exact)
{
    static Pattern const shell(R"((?s)(\w+)(:?[-+?=])(.*))");
    static Pattern const provider(R"([a-z][\w-]*:(?:.*:)?([A-Za-z_][^:]*))");
    std::size_t const length = braced_length(text, is_exact && syntax == VariableSyntax::compose);
    if (length == 0)
        return {text};
    std::string_view const source = text.substr(0, length);
    std::string_view const body = text.substr(2, length - 3);
    if (syntax != VariableSyntax::spring && body.find_first_of(":-+?=") == std::string_view::npos)
        return {source, trim(body)};
    std::size_t const colon = body.find(':');
    if (syntax == VariableSyntax::spring && colon != std::string_view::npos)
        return {source, body.substr(0, colon), "-", body.substr(colon + 1)};
    if (auto const parts = provider.match(body); parts && syntax == VariableSyntax::properties)
        return {source, (*parts)[1]};
    if (auto const parts = shell.match(body); parts && syntax != VariableSyntax::spring)
        return {source, (*parts)[1], (*parts)[2], (*parts)[3]};
    return {source, body.substr(0, colon)};
}

// Removes the filters that leave a given value as it is. Other expressions are not evaluated.
std::string_view template_variable(std::string_view expression)
{
    static Pattern const filtered(
        R"(([^\s|]+)(?: \| (?:int|string|trim|mandatory|(?:d|default)\b[^|]*))+)");
    auto const parts = filtered.match(expression);
    return parts ? (*parts)[1] : expression;
}

std::optional<VariableReference> reference_at(std::string_view text, VariableSyntax syntax,
                                              bool is_exact)
{
    static Pattern const in_template(R"((?s)^(?:\{\{|<%=)-? @?(.*?) (?:-?(?:\}\}|%>)|$))");
    static Pattern const in_compose(R"(^\$([A-Za-z_]\w*))");
    static Pattern const in_properties(R"(^\$(?:([A-Z_][A-Z0-9_]*)\b|\(([^)]*)\)?))");
    static Pattern const in_percent_signs("^%([A-Z_]{2,}[0-9]*)%");
    if (text.starts_with("${"))
        return braced_reference(text, syntax, is_exact);
    if (auto const parts = is_exact ? std::nullopt : in_template.find(text))
        return VariableReference{(*parts)[0], template_variable((*parts)[1])};
    if (auto const parts = in_percent_signs.find(text);
        parts && syntax == VariableSyntax::properties)
        return VariableReference{(*parts)[0], (*parts)[1]};
    if (syntax == VariableSyntax::spring)
        return {};
    auto const parts =
        (syntax == VariableSyntax::properties ? in_properties : in_compose).find(text);
    if (!parts)
        return {};
    return VariableReference{(*parts)[0], (*parts)[1].empty() ? parts->back() : (*parts)[1]};
}

class VariableExpander {
public:
    // With an `origin` for its errors, the expansion is exact: see interpolate().
    VariableExpander(VariableSyntax syntax, VariableLookup const& lookup,
                     Origin const* origin = nullptr)
        : syntax_(syntax), lookup_(lookup), origin_(origin)
    {
    }

    void expand(std::string_view text, int depth = 0)
    {
        bool const has_quotes = syntax_ == VariableSyntax::dockerfile;
        char quote = 0;
        while (!text.empty()) {
            char const c = text.front();
            std::size_t length =
                std::min(text.find_first_of(has_quotes ? "$\\\"'" : "${<%"), text.size());
            if (length > 0) {
                append_literal(text.substr(0, length));
            } else if (starts_with_escape(text, quote)) {
                append_literal(text.substr(1, 1));
                length = 2;
            } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
                quote = quote == 0 ? c : '\0';
            } else if (auto const reference =
                           quote == '\'' ? std::nullopt : reference_at(text, syntax_, is_exact())) {
                substitute(*reference, depth);
                length = reference->source.size();
            } else {
                append_literal(text.substr(0, 1));
            }
            text.remove_prefix(std::max<std::size_t>(length, 1));
        }
        if (quote != 0 && is_exact())
            refuse(*origin_, "a quote is not closed", "close it");
    }

    Expansion result;
    std::set<std::string> unset;  // Only an exact expansion has these.

private:
    static constexpr int max_depth = 16;
    static constexpr int max_references = 1000;
    static constexpr std::size_t max_inserted_bytes = 128U << 10U;  // Linux's for one variable.
    static constexpr std::size_t max_names = 10;

    bool is_exact() const { return origin_ != nullptr; }

    bool starts_with_escape(std::string_view text, char quote) const
    {
        if (syntax_ != VariableSyntax::dockerfile)
            return syntax_ == VariableSyntax::compose && text.starts_with("$$");
        return text.size() > 1 && text.front() == '\\' &&
               (quote == 0 || (quote == '"' && text.find_first_of("\"$\\", 1) == 1));
    }

    static void add_name(std::vector<std::string>& names, std::string_view reference)
    {
        std::string name = printable_key(reference);
        if (names.size() < max_names && std::ranges::find(names, name) == names.end())
            names.push_back(std::move(name));
    }

    void append_literal(std::string_view text)
    {
        static Pattern const word_character(R"(\w)");
        if (text.empty())
            return;
        result.text += text;
        // The text, which may be a secret, must not become a part of the preceding name.
        if (std::size_t const length = std::exchange(open_name_length_, 0);
            length > 0 && word_character.starts(text))
            result.escaped.insert(result.escaped.size() - length, "{") += '}';
        for (char const c : text)
            result.escaped.append(c == '$' ? 2 : 1, c);
    }

    void leave_unresolved(VariableReference const& reference)
    {
        if (!is_exact()) {
            add_name(result.unresolved, reference.name);
            result.text += reference.source;
            result.escaped += reference.source;
            open_name_length_ =
                reference.source.substr(1) == reference.name ? reference.name.size() : 0;
        } else if (reference.operation.empty()) {
            unset.insert(printable_key(reference.name));
        } else {
            refuse(*origin_,
                   "the required variable " + printable_key(reference.name) + " has no value",
                   "define it in .env, or in the file of --env-file");
        }
    }

    void substitute(VariableReference const& reference, int depth)
    {
        static Pattern const exact_form(R"((?s)\$\w+|\$\{[A-Za-z_]\w*(?::?[-+?].*)?\})");
        if (is_exact() &&
            (depth > max_depth || reference.name.empty() || !exact_form.matches(reference.source)))
            refuse(*origin_, "this form of ${...} is not supported",
                   "use ${NAME}, ${NAME:-default}, ${NAME:+text} or ${NAME:?error}");
        if (!is_exact() && (depth > max_depth || ++references_ > max_references ||
                            inserted_ > max_inserted_bytes)) {
            leave_unresolved(reference);
            return;
        }
        VariableValue value = lookup_(reference.name);
        std::string_view const operation = reference.operation;
        if (value.is_unknown && !operation.empty()) {
            std::string const plain = fmt::format("${{{}}}", reference.name);
            leave_unresolved({plain, reference.name, operation});
            return;
        }
        if (value && value->empty() && operation.starts_with(':'))
            value.reset();
        inserted_ += value ? value->size() : 0;
        if (is_exact() && inserted_ > max_inserted_bytes)
            refuse(*origin_, "the value expands to more than 128 KiB", "shorten its variables");
        if (!value && (operation.empty() || operation.ends_with('?'))) {
            leave_unresolved(reference);
        } else if (!value) {
            add_name(result.defaulted, reference.name);
            expand(operation.ends_with('+') ? "" : reference.argument, depth + 1);
        } else if (operation.ends_with('+')) {
            expand(reference.argument, depth + 1);
        } else if (syntax_ == VariableSyntax::spring) {
            expand(*value, depth + 1);
        } else {
            append_literal(*value);
        }
    }

    VariableSyntax syntax_;
    VariableLookup const& lookup_;
    Origin const* origin_;
    int references_{0};
    std::size_t inserted_{0};
    std::size_t open_name_length_{0};  // Of NAME, if result.escaped ends with an unresolved $NAME.
};

// True if the value is usable despite its unresolved variables. Only the IDs and the number of
// items matter in these lists. A variable must not replace a whole voter or host entry, because it
// may stand for several.
bool only_addresses_are_unresolved(std::string_view key, std::string_view value)
{
    static Pattern const voters(R"((?: \d+@[^,]+,?)+)");
    static Pattern const hosts(R"((?:[^,]+:(?:\d+|\$\{?\w+\}?|\{\{[^,]*\}\}) ,?)+(?:[/$].*)?)");
    if (key == "controller.quorum.voters")
        return voters.matches(value);
    if (key == "zookeeper.connect" || key == "controller.quorum.bootstrap.servers")
        return hosts.matches(value);
    return key.ends_with("listeners") || key.ends_with("log.dir") || key == "log.dirs";
}

}  // namespace

VariableLookup lookup_in(Variables const& variables)
{
    return [&variables](std::string_view name) -> VariableValue {
        if (variables.unknown.contains(name))
            return VariableValue::unknown();
        auto const found = variables.find(name);
        if (found == variables.end())
            return std::nullopt;
        variables.used->emplace(name);
        return found->second;
    };
}

Expansion expand_variables(std::string_view text, VariableSyntax syntax,
                           VariableLookup const& lookup)
{
    if (syntax == VariableSyntax::resolved)
        return {std::string{text}};
    VariableExpander expander(syntax, lookup);
    expander.expand(text);
    return std::move(expander.result);
}

std::string interpolate(std::string_view text, VariableSyntax syntax, VariableLookup const& lookup,
                        Origin const& origin, std::set<std::string>* unset)
{
    VariableExpander expander(syntax, lookup, &origin);
    expander.expand(text);
    if (unset != nullptr)
        unset->merge(expander.unset);
    return std::move(expander.result.text);
}

std::string unresolved_remedy(Expansion const& expansion)
{
    std::string const& first = expansion.unresolved.front();
    return first == hidden_key
               ? "replace the expression with its value"
               : fmt::format("pass --var {}=VALUE, or write the value into the file", first);
}

void refuse_unresolved(Origin const& origin, std::string_view subject, Expansion const& expansion)
{
    refuse(origin,
           fmt::format("{} depends on the unresolved variable{} {}", subject,
                       expansion.unresolved.size() == 1 ? "" : "s",
                       fmt::join(expansion.unresolved, ", ")),
           unresolved_remedy(expansion));
}

bool affects_scenario(std::string_view key)
{
    static Pattern const topology(
        R"((?:node|broker)\.id|process\.roles|broker\.rack|zookeeper\.connect|group\.id)"
        R"(|controller\.quorum\.(?:voters|bootstrap\.servers)|tickTime|(?:init|sync)Limit)"
        R"(|(?:min|max)SessionTimeout)");
    return topology.matches(key) ||
           std::ranges::any_of(kafka::find_key(key), [](kafka::ConfigKey const* row) {
               return row->fidelity == kafka::Fidelity::simulated ||
                      row->fidelity == kafka::Fidelity::with_machine;
           });
}

bool resolve_setting(Setting& setting, VariableSyntax syntax, VariableLookup const& lookup,
                     Facts& facts)
{
    Expansion expansion = expand_variables(setting.value, syntax, lookup);
    // In a password, "$WORD" is more likely a part of the secret than a variable.
    static Pattern const one_variable(R"(\$\{[\w.:/-]+\})");
    bool const is_secret =
        setting.spelling == hidden_key || is_secret_key(setting.key) || looks_secret(setting.value);
    bool const has_provider =
        setting.value.find("${env:") != std::string::npos && expansion.unresolved.empty();
    if (is_secret && !has_provider && !one_variable.matches(setting.value))
        return true;
    setting.value = expansion.text;
    if (!expansion.defaulted.empty())
        setting.reason = fmt::format("{} is not set, so its default applies",
                                     fmt::join(expansion.defaulted, ", "));
    if (expansion.unresolved.empty())
        return true;

    std::string const subject =
        printable_key(setting.spelling.empty() ? setting.key : setting.spelling);
    bool const usable = only_addresses_are_unresolved(setting.key, setting.value);
    if (!usable && affects_scenario(setting.key))
        refuse_unresolved(setting.origin, subject, expansion);
    bool const may_matter =
        !usable && std::ranges::any_of(kafka::find_key(setting.key), [](auto const* row) {
            return row->fidelity == kafka::Fidelity::not_simulated;
        });
    facts.notes.push_back(
        {setting.origin,
         may_matter ? Note::Status{doubts_all("pass it with --var")} : Note::Kind::ignored,
         usable ? "" : subject,
         fmt::format("unresolved variable {}{}", fmt::join(expansion.unresolved, ", "),
                     usable ? " in an address or path" : "")});
    return usable;
}

}  // namespace odradek::importer
