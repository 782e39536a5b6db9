#include "tools/cli/commands/test/rerun_difference.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include <fmt/format.h>

#include "model/serving/formats/program_text.h"
#include "tools/cli/host/user_error.h"
#include "tools/serve/recording/recording.h"

#if ODRADEK_VIRTUAL_TIME
#include "tools/programs/supervisor/host/processor.h"
#endif

namespace odradek::cli {

namespace {

using RecordedInput = std::optional<kafka::ExternalInput>;

bool is_same_input(kafka::ExternalInput const& a, kafka::ExternalInput const& b)
{
    // The output of the scenario's check command may differ, because it runs in real time.
    return std::tie(a.kind, a.time, a.connection, a.client, a.broker, a.status, a.port) ==
               std::tie(b.kind, b.time, b.connection, b.client, b.broker, b.status, b.port) &&
           (a.bytes == b.bytes || a.kind == kafka::ExternalInput::Kind::check_result);
}

// Quotes the bytes around `position`.
std::string input_excerpt(std::string_view bytes, std::size_t position)
{
    constexpr std::size_t context_bytes = 60;
    std::size_t const begin = position - std::min(position, context_bytes);
    return fmt::format("`{}{}`", begin == 0 ? "" : "...",
                       kafka::serving::printable_line(bytes.substr(begin), 4 * context_bytes));
}

std::string describe_recorded_input(RecordedInput const& input, std::size_t position)
{
    using Kind = kafka::ExternalInput::Kind;
    if (!input)
        return "had ended";
    std::string text = "ended";
    if (input->kind == Kind::stdout_line || input->kind == Kind::stderr_line)
        text = "printed " + input_excerpt(input->bytes, position);
    else if (input->kind == Kind::frame)
        text = "sent a request with " + input_excerpt(input->bytes, position);
    else if (input->kind == Kind::open)
        text = fmt::format("connected to broker {}", input->broker.value);
    else if (input->kind == Kind::peer_certificate || input->kind == Kind::protocol_error ||
             input->kind == Kind::tls_abandoned)
        text = "ended a TLS handshake";
    else if (input->kind == Kind::stream_data)
        text = "sent another program " + input_excerpt(input->bytes, position);
    else if (input->kind == Kind::stream_open || input->kind == Kind::listening)
        text = fmt::format("{} port {}",
                           input->kind == Kind::listening ? "listened on" : "connected to",
                           input->port);
    else if (input->kind == Kind::query_result)
        text = "had a query that returned " + input_excerpt(input->bytes, position);
    else if (input->kind == Kind::close || input->is_of_stream())
        text = "closed a connection";
    else if (input->kind == Kind::program_exit)
        text = "had a program that " + kafka::serving::exit_status_text(input->status);
    else if (input->kind == Kind::check_result)
        text = "had a check command that " + kafka::serving::exit_status_text(input->status);
    return fmt::format("{} at {}", text, sim::to_string(input->time));
}

}  // namespace

std::string processor_limit_text()
{
#if ODRADEK_VIRTUAL_TIME
    if (!supervisor::processor().hides_random_instructions)
        return "; this processor cannot hide the instruction rdrand, which MongoDB and "
               "std::random_device use (/proc/cpuinfo lacks cpuid_fault)";
#endif
    return {};
}

std::string first_rerun_difference(kafka::Scenario const& scenario, std::string const& first,
                                   std::string const& second)
try {
    auto const recordings = std::pair{with_recording(scenario, first)->external->recording,
                                      with_recording(scenario, second)->external->recording};
    for (std::pair<std::uint64_t, std::uint64_t> positions;;) {
        RecordedInput const a = recordings.first->read(positions.first);
        RecordedInput const b = recordings.second->read(positions.second);
        if (!a && !b)
            return {};
        if (a && b && is_same_input(*a, *b))
            continue;
        std::size_t common = 0;
        if (a && b && a->bytes != b->bytes)
            common = static_cast<std::size_t>(std::ranges::mismatch(a->bytes, b->bytes).in1 -
                                              a->bytes.begin());
        return fmt::format("the first run {}, but the second {}{}",
                           describe_recorded_input(a, common), describe_recorded_input(b, common),
                           processor_limit_text());
    }
} catch (UserError const&) {
    return {};
}

}  // namespace odradek::cli
