#include "tools/import/input/input_file.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <memory>
#include <ranges>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/utf8.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/host/whole_file.h"
#include "tools/cli/output/plain_text.h"
#include "tools/import/input/input_error.h"
#include "tools/import/input/pattern.h"

namespace odradek::importer {

namespace {

constexpr std::size_t max_input_bytes = std::size_t{256} << 20U;

std::string without_matches(std::string_view text, Pattern const& pattern)
{
    std::string plain;
    for (char const* start = text.data(); auto const found = pattern.consume(text);
         start = text.data())
        plain.append(start, found->front().data());
    return plain.append(text);
}

// A byte of another encoding is harmless in a comment. Elsewhere, it may belong to a name or value.
void require_utf8_outside_comments(std::string const& name, std::string_view text)
{
    static Pattern const comment(R"(^\s*(?:!|//)|(?:^|\s)#)");
    std::int32_t number = 0;
    for (auto const part : text | std::views::split('\n')) {
        std::string_view const line{part};
        ++number;
        if (std::size_t const at = kafka::utf8_until(line);
            at < line.size() && !comment.occurs_in(line.substr(0, at)))
            refuse({name, number},
                   fmt::format("the byte {:#04x} is not valid UTF-8",
                               static_cast<unsigned char>(line[at])),
                   "save the file as UTF-8");
    }
}

InputFile decode_input(std::string const& name, std::string_view bytes)
{
    // Colours, window titles, bells, DOS's end-of-file mark and concatenated byte order marks.
    static Pattern const code(R"(\x1b(?:\[[0-?]*[\x20-/]*[@-~]|\][^\x07\x1b\n]*(?:\x07|\x1b\\))"
                              R"(|[()][0-B]|[=>78])|[\x07\x0f\x1a]|\xef\xbb\xbf)");
    static Pattern const control(R"([\x00-\x08\x0e-\x1f])");
    static Pattern const quoted_output("(?m)^>.*(?:Topic:|sensitive=|CURRENT-OFFSET)");
    static Pattern const quote_mark(R"((?m)^(?:>\x20?)+)");
    std::string text = without_matches(cli::plain_text(bytes), code);
    if (name.ends_with(".properties") && !kafka::has_byte_order_mark(bytes))
        text = cli::plain_text(kafka::latin1_to_utf8(text));  // As Kafka and Spring read it.
    if (auto const found = control.find(text)) {
        auto const line = std::count(text.c_str(), found->front().data(), '\n') + 1;
        refuse({name, static_cast<std::int32_t>(line)},
               "the file contains binary data or a control character",
               "provide a text file in UTF-8; unpack an archive first");
    }
    require_utf8_outside_comments(name, text);
    text = kafka::valid_utf8(text);
    return {name,
            quoted_output.occurs_in(text) ? without_matches(text, quote_mark) : std::move(text)};
}

std::string read_bounded_input(std::FILE* file, std::string const& name)
{
    std::string bytes;
    std::array<char, 1U << 16U> buffer{};
    while (file != nullptr && std::feof(file) == 0 && std::ferror(file) == 0) {
        bytes.append(buffer.data(), std::fread(buffer.data(), 1, buffer.size(), file));
        if (bytes.size() > max_input_bytes)
            refuse({name}, "the file is larger than 256 MiB", "describe fewer topics in it");
    }
    if (file == nullptr || std::ferror(file) != 0)
        throw cli::io_error(name, "cannot be read: " + std::generic_category().message(errno));
    return bytes;
}

std::string read_input_bytes(std::string const& path, std::string const& name)
{
    cli::note_input(path == "-" ? "/dev/stdin" : path);
    if (path == "-")
        return read_bounded_input(stdin, name);
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> const file(std::fopen(path.c_str(), "rb"),
                                                               &std::fclose);
    return read_bounded_input(file.get(), name);
}

}  // namespace

InputFile load_input(std::string const& path, FileContents* contents)
{
    std::string const name = path == "-" ? "<stdin>" : path;
    if (contents == nullptr)
        return decode_input(name, read_input_bytes(path, name));
    if (!contents->contains(path))
        contents->emplace(path, read_input_bytes(path, name));
    return decode_input(name, contents->at(path));
}

}  // namespace odradek::importer
