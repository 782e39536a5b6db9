#include "model/serving/error_paths/sql_session.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/config/values.h"

namespace odradek::kafka::serving {

namespace {

bool is_sql_name_character(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '.' || c == '"' ||
           c == '`';
}

// The names in lower case, and the characters ( ; = and comma. String literals and comments are
// left out.
std::vector<std::string> sql_words(std::string_view statements)
{
    std::string const text = lower(statements);
    std::vector<std::string> words;
    for (std::string_view rest = text; !rest.empty();) {
        auto length = static_cast<std::size_t>(
            std::ranges::find_if_not(rest, is_sql_name_character) - rest.begin());
        if (length != 0) {
            std::erase_if(words.emplace_back(rest.substr(0, length)),
                          [](char c) { return c == '"' || c == '`'; });
        } else if (rest.starts_with('\'')) {
            for (length = 1; length < rest.size() && rest[length] != '\''; ++length)
                length += rest[length] == '\\' ? 1U : 0U;
            ++length;
        } else if (rest.starts_with("--") || rest.starts_with("/*")) {
            length = rest.find(rest.starts_with("--") ? "\n" : "*/");
        } else if (std::string_view{"(;=,"}.find(rest.front()) != std::string_view::npos) {
            words.emplace_back(1, rest.front());
        }
        rest.remove_prefix(std::clamp<std::size_t>(length, 1, rest.size()));
    }
    return words;
}

// Each name once, so that the number of rows or list elements makes no difference.
std::string statement_form(std::span<std::string const> words)
{
    std::string text;
    std::set<std::string_view> seen;
    for (std::string const& word : words)
        if (!word.empty() && (word.front() == '_' || word.front() >= 'a') &&
            !lists_name("true false null default", word) && seen.insert(word).second)
            text += (text.empty() ? "" : " ") + word;
    return text;
}

std::optional<ProgramOperation> sql_operation(std::span<std::string const> words)
{
    using Kind = ProgramOperation::Kind;
    auto const named = [&](std::string verb, std::size_t from, Kind kind) {
        while (from < words.size() && lists_name("into from only ignore", words[from]))
            ++from;
        std::string const table = from < words.size() ? words[from] : "";
        for (char& letter : verb)
            letter = static_cast<char>(letter - 'a' + 'A');
        bool const is_catalog =
            table.starts_with("pg_") || table.starts_with("information_schema.") ||
            lists_name("version current_schema current_setting set_config database", table);
        return is_catalog ? std::nullopt
                          : std::optional<ProgramOperation>{
                                {verb + " " + table.substr(table.rfind('.') + 1), kind}};
    };
    if (lists_name("insert update delete replace merge call copy truncate", words.front()))
        return named(words.front(), 1, Kind::write);
    if (!lists_name("select with (", words.front()))
        return {};
    for (std::size_t i = 1; i < words.size(); ++i)
        if (lists_name("insert update delete", words[i]) && !lists_name("for key", words[i - 1]))
            return named(words[i], i + 1, Kind::write);
    // A function can write.
    auto const is_function = [&](std::size_t i) {
        return i + 1 < words.size() && words[i + 1] == "(";
    };
    for (std::size_t i = 1; i + 1 < words.size(); ++i)
        if (words[i] == "from" && words[i + 1] != "(")
            return named("select", i + 1, is_function(i + 1) ? Kind::write : Kind::read);
    if (is_function(1))
        return named("select", 1, words[1] == "nextval" ? Kind::read : Kind::write);
    return {};
}

}  // namespace

void SqlSession::execute(std::string_view statements, ProgramOperations& found)
{
    std::vector<std::string> const words = sql_words(statements);
    for (auto begin = words.begin(); begin != words.end();) {
        auto const end = std::find(begin, words.end(), ";");
        if (begin != end)
            execute_one({begin, end}, found);
        begin = end == words.end() ? end : end + 1;
    }
}

void SqlSession::end_transaction(ProgramOperations& found)
{
    is_in_transaction_ = false;
    if (auto const first = std::exchange(first_write_, {}))
        found.push_back({.name = "COMMIT of " + first->name,
                         .kind = ProgramOperation::Kind::write,
                         .form = first->form,
                         .sql_transaction = transactions_});
}

void SqlSession::execute_one(std::span<std::string const> words, ProgramOperations& found)
{
    std::string const& verb = words.front();
    if (verb == "begin" || verb == "start") {
        is_in_transaction_ = true;
    } else if (verb == "commit" || verb == "end") {
        end_transaction(found);
    } else if (verb == "rollback" && std::ranges::count(words, "to") == 0) {
        first_write_.reset();
        is_in_transaction_ = false;
    } else if (verb == "set" && words.size() > 3 && words[1].ends_with("autocommit")) {
        has_autocommit_ = !lists_name("0 off false", words[3]);
        if (has_autocommit_)
            end_transaction(found);
    } else if (std::optional<ProgramOperation> operation = sql_operation(words)) {
        if (operation->kind == ProgramOperation::Kind::write)
            operation->form = statement_form(words);
        if (operation->kind == ProgramOperation::Kind::write &&
            (is_in_transaction_ || !has_autocommit_)) {
            operation->kind = ProgramOperation::Kind::uncommitted_write;
            operation->sql_transaction = first_write_ ? transactions_ : ++transactions_;
            first_write_ = first_write_.value_or(*operation);
        }
        found.push_back(*std::move(operation));
    }
}

}  // namespace odradek::kafka::serving
