// Fuzzes the text parsers for crashes and hangs: scenarios, overrides, histories and name patterns.
// The first byte selects the parser, and the rest is its input. Like read_bytes.cpp, it runs under
// libFuzzer or on the saved corpus (tests/fuzz/texts).
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "model/analysis/history/reader.h"
#include "model/base/text/name_pattern.h"
#include "model/scenario/reader.h"

using namespace odradek::kafka;

namespace {

// The result must not depend on how the input is split into chunks.
void read_history(std::string_view text)
{
    history::History in_pieces;
    history::Reader reader("x", in_pieces);
    for (std::string_view rest = text; !rest.empty();) {
        std::size_t const size = std::min<std::size_t>(rest.size(), 7);
        if (!reader.read(rest.substr(0, size)))
            break;
        rest.remove_prefix(size);
    }
    reader.end();
    history::History at_once;
    history::Reader in_any_order("x", at_once);
    in_any_order.read_in_any_order(text);
    bool const differs = !reader.is_out_of_order() && reader.good() && in_any_order.good() &&
                         in_pieces.size() != at_once.size();
    if (differs)
        std::abort();
}

void read_as_scenario(std::string_view text, ReadOptions const& options)
{
    ReadResult const read = read_scenario(text, "x", options);
    std::string const said = render(read.diagnostics);
    if (said.find('\x1b') != std::string::npos || said.find("\u202e") != std::string::npos)
        std::abort();
}

// Clients and brokers may accept different patterns, but must agree on their meaning.
void read_pattern(std::string_view text)
{
    NamePattern const of_client(text, NamePattern::ReadBy::client);
    NamePattern const of_broker(text);
    for (std::string_view const name : {text, std::string_view{"orders-1"}, std::string_view{}})
        if (of_client.problem().empty() && of_client.matches(name) != of_broker.matches(name))
            std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size)
{
    if (size == 0)
        return 0;
    std::string_view const text(reinterpret_cast<char const*>(data) + 1, size - 1);
    ReadOptions options;
    if (data[0] == 'p') {
        read_pattern(text);
        return 0;
    }
    switch (data[0] % 4) {
    case 0:
        read_as_scenario(text, {});
        break;
    case 1:
        options.of_saved_run = true;
        read_as_scenario(text, options);
        break;
    case 2:
        read_history(text);
        break;
    default:
        options.set = {std::string{text}};
        read_as_scenario(R"({"version":1,"name":"x","cluster":{"brokers":{"count":3}},)"
                         R"("topics":{"t":{"replicationFactor":3}}})",
                         options);
    }
    return 0;
}
