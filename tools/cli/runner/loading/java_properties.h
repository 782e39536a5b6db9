// Parses Java properties files, with backslash line continuations and escapes such as \n.
// Source: java.util.Properties.load.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace odradek::cli {

// As kafka::decode_text(), but a file without a byte order mark is Latin-1, as it is for Kafka.
std::string decode_java_properties(std::string_view bytes);

// Returns the names and values of UTF-8 text, in order. Throws a UserError (65) that names `file`
// if a \u lacks its four digits.
std::vector<std::pair<std::string, std::string>> read_java_properties(std::string_view text,
                                                                      std::string const& file);

}  // namespace odradek::cli
