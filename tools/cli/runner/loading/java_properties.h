// Files of properties as Java reads them: Latin-1, a backslash at the end of a line goes on in the
// next one, and \n, \u00e9 and the like stand for characters. Source: java.util.Properties.load.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace odradek::cli {

// Names and values in UTF-8, in order. UserError (65) for a \u without its four digits; `file` is
// for that.
std::vector<std::pair<std::string, std::string>> read_java_properties(std::string_view bytes,
                                                                      std::string const& file);

}  // namespace odradek::cli
