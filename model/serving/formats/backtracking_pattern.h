// Matches the patterns that RE2 cannot, such as those with lookahead or backreferences.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace odradek::kafka::serving {

using PatternSearch = std::function<bool(std::string const& text)>;

// The search throws a FormatLimitError if the expression is unreadable, or a text costs too much.
PatternSearch backtracking_search(std::string_view expression);

}  // namespace odradek::kafka::serving
