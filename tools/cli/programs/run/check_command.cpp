#include "tools/cli/programs/run/check_command.h"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/host/whole_file.h"
#include "tools/cli/programs/run/guarded_process.h"

namespace odradek::cli {

kafka::ExternalInput run_check_command(supervisor::Launch launch, std::string const& log_path,
                                       std::atomic<bool> const& interrupted)
{
    constexpr std::chrono::minutes timeout{5};
    constexpr std::size_t logged_bytes = std::size_t{4} << 20;
    constexpr std::size_t reported_bytes = 2000;
    auto const deadline = std::chrono::steady_clock::now() + timeout;
    GuardedProcess process(std::move(launch));
    std::string output;
    std::uint64_t omitted_bytes = 0;
    std::optional<int> status;
    while (!status && !interrupted && std::chrono::steady_clock::now() < deadline) {
        process.wait_for_output_or_exit(100);
        status = process.exit_status();
        for (OutputStream const stream : output_streams)
            output += process.read(stream);
        if (output.size() > 2 * logged_bytes) {
            output.erase(0, logged_bytes);
            omitted_bytes += logged_bytes;
        }
    }
    if (omitted_bytes != 0)
        output.insert(0, fmt::format("odradek: the first {} bytes are omitted\n", omitted_bytes));
    if (!status && !interrupted)
        output += fmt::format("\nodradek: the check timed out after {} minutes\n", timeout.count());
    write_file(log_path, output);
    return {.kind = kafka::ExternalInput::Kind::check_result,
            .bytes = output.substr(output.size() - std::min(output.size(), reported_bytes)),
            .status = status.value_or(-SIGKILL)};
}

}  // namespace odradek::cli
