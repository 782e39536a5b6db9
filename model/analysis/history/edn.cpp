#include "model/analysis/history/edn.h"

#include "model/analysis/history/malformed.h"

namespace odradek::kafka::history {

namespace {

constexpr int deepest_form = 100;

bool is_blank(char c) { return static_cast<unsigned char>(c) <= ' ' || c == ','; }

bool is_number(std::string_view word)
{
    std::size_t const first = word.starts_with('-') || word.starts_with('+') ? 1 : 0;
    return word.size() > first && word[first] >= '0' && word[first] <= '9' &&
           word.find_first_not_of("0123456789.eE+-") == word.npos;
}

// 5N and 0.5M are exact.
std::string_view without_suffix(std::string_view word)
{
    bool const exact = !word.empty() && (word.back() == 'N' || word.back() == 'M');
    return word.substr(0, word.size() - (exact ? 1 : 0));
}

class Translator {
public:
    explicit Translator(std::string_view text) : text_(text) {}

    std::string translate()
    {
        value(0);
        if (next(0) != '\0')
            throw Malformed{at_, "unexpected text after the end of the operation",
                            "write one operation per line"};
        return std::move(json_);
    }

private:
    // Skips blanks, and values that #_ discards.
    char next(int depth)
    {
        while (at_ < text_.size()) {
            if (is_blank(text_[at_])) {
                ++at_;
            } else if (text_.substr(at_).starts_with("#_")) {
                at_ += 2;
                std::size_t const kept = json_.size();
                value(depth + 1);
                json_.resize(kept);
            } else {
                return text_[at_];
            }
        }
        return '\0';
    }

    [[noreturn]] void fail_at_end() const
    {
        throw Malformed{text_.size(), "the line ends in the middle of the operation", {}, true};
    }

    void value(int depth)
    {
        if (depth > deepest_form)
            throw Malformed{at_, "lists or maps are nested more than 100 levels deep"};
        switch (next(depth)) {
        case '\0':
            fail_at_end();
        case '{':
            map(depth);
            break;
        case '[':
            list(']', depth);
            break;
        case '(':
            list(')', depth);
            break;
        case '#':
            tagged(depth);
            break;
        case '"':
            text();
            break;
        case '}':
        case ']':
        case ')':
            throw Malformed{at_,
                            std::string("found a ") + text_[at_] + " where a value was expected"};
        default:
            scalar(word());
        }
    }

    void list(char end, int depth)
    {
        ++at_;
        json_ += '[';
        for (bool first = true; next(depth) != end; first = false) {
            json_ += first ? "" : ",";
            value(depth + 1);
        }
        ++at_;
        json_ += ']';
    }

    void map(int depth)
    {
        ++at_;
        json_ += '{';
        for (bool first = true; next(depth) != '}'; first = false) {
            json_ += first ? "" : ",";
            // JSON's names are texts: 5 becomes "5", and anything that is more its own notation.
            std::size_t const begin = json_.size();
            value(depth + 1);
            if (json_[begin] != '"') {
                std::string name = "\"";
                for (char const c : json_.substr(begin))
                    name += c == '"' || c == '\\' ? '\'' : c;
                json_.replace(begin, json_.npos, name + '"');
            }
            json_ += ':';
            value(depth + 1);
        }
        ++at_;
        json_ += '}';
    }

    // #{1 2}, #"regex", ##Inf, #jepsen.history.Op{...}
    void tagged(int depth)
    {
        ++at_;
        char const sign = at_ < text_.size() ? text_[at_] : '\0';
        if (sign == '{') {
            list('}', depth);
        } else if (sign == '"') {
            text();
        } else if (sign == '#') {
            ++at_;
            scalar(word());
        } else {
            word();
            value(depth + 1);
        }
    }

    void text()
    {
        std::size_t const begin = at_++;
        while (at_ < text_.size() && text_[at_] != '"')
            at_ += text_[at_] == '\\' ? 2 : 1;
        if (at_ >= text_.size())
            fail_at_end();
        ++at_;
        json_ += text_.substr(begin, at_ - begin);
    }

    std::string_view word()
    {
        std::size_t const begin = at_;
        at_ += at_ < text_.size() && text_[at_] == '\\' ? 2 : 0;  // \a, \newline
        while (at_ < text_.size() && !is_blank(text_[at_]) &&
               std::string_view{"{}[]()\""}.find(text_[at_]) == std::string_view::npos)
            ++at_;
        at_ = std::min(at_, text_.size());
        return text_.substr(begin, at_ - begin);
    }

    void scalar(std::string_view word)
    {
        if (word == "nil") {
            json_ += "null";
        } else if (word == "true" || word == "false") {
            json_ += word;
        } else if (std::string_view const digits = without_suffix(word); is_number(digits)) {
            json_ += digits.substr(digits.front() == '+' ? 1 : 0);
        } else {
            word.remove_prefix(word.starts_with(':') || word.starts_with('\\') ? 1 : 0);
            json_ += '"';
            for (char const c : word)
                json_ += c == '\\' ? '/' : c;
            json_ += '"';
        }
    }

    std::string_view text_;
    std::size_t at_{0};
    std::string json_;
};

}  // namespace

bool is_edn(std::string_view line)
{
    std::size_t const begin = line.find_first_not_of(" \t");
    if (begin == line.npos)
        return false;
    line.remove_prefix(begin);
    if (line.front() == '#')
        return true;
    std::size_t const name = line.find_first_not_of(" \t", 1);
    return line.front() == '{' && name != line.npos && line[name] == ':';
}

std::string json_of_edn(std::string_view line) { return Translator(line).translate(); }

}  // namespace odradek::kafka::history
