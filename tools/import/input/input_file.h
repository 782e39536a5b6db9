// An input of `new --from`, and the options that apply to all inputs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/import/facts.h"

namespace odradek::importer {

struct InputFile {
    std::string name;  // As given on the command line, or "<stdin>".
    std::string text;  // Valid UTF-8 with "\n" line ends, without terminal escape sequences.
};

using VariableNames = std::set<std::string, std::less<>>;

struct Variables : std::map<std::string, std::string, std::less<>> {
    VariableNames unknown{};  // These are defined too, but their values cannot be computed.
    // The names whose values a reader has taken, from this map or a copy of it.
    std::shared_ptr<std::set<std::string>> used{std::make_shared<std::set<std::string>>()};
};

using FileContents = std::map<std::string, std::string>;  // The bytes of each input, by its path.

struct ReadOptions {
    Variables variables{};                // From --var. read_inputs() adds those of .env files.
    std::vector<std::string> profiles{};  // From --profile, for Spring and Compose.
    std::string client_library{};         // From --client-library: "java", "librdkafka" or empty.
    std::optional<unsigned> chart_version{};  // From --chart-version: the major number.
    // Set by read_inputs(): the .env files among the inputs, by path.
    std::map<std::string, Settings, std::less<>> env_files{};
    Settings spring_json{};  // Set by read_inputs(): the properties in SPRING_APPLICATION_JSON.
    // The Compose files to merge, of which a later one wins. If it is empty, all files must agree.
    std::vector<std::string> compose_order{};
    FileContents* contents{nullptr};  // For load_input().
};

inline constexpr char const* spring_json_origin = "--var SPRING_APPLICATION_JSON";

// Reads and decodes a file, or stdin for "-". Refuses binary data and more than 256 MiB.
// It takes the bytes from `contents` if they are there, and otherwise adds them.
InputFile load_input(std::string const& path, FileContents* contents = nullptr);

}  // namespace odradek::importer
