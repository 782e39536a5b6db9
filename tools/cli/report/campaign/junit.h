// Writes JUnit XML. There is no specification; Jenkins' xUnit schema and GitLab accept this form.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace odradek::cli {

struct JunitCase {
    enum class Status : std::uint8_t { passed, failed, skipped };

    std::string name;
    Status status{Status::passed};
    std::string message{};             // Not written for a case that passed.
    std::string text{};                // The details of a failure, or the output of any other case.
    std::optional<std::int64_t> ns{};  // Virtual time, which is the same on every machine.
};

struct JunitSuite {
    std::string name;
    std::vector<JunitCase> cases{};
    std::string output{};
};

std::string junit_xml(std::vector<JunitSuite> const& suites);

}  // namespace odradek::cli
