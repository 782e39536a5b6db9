// A trace event for test processes. Its text is formatted only if tracing is enabled.
#pragma once

#include <tuple>

#include <fmt/format.h>

#include "sim/trace/note.h"

namespace odradek::test {

template <class... Parts>
struct Remark {
    explicit Remark(fmt::format_string<Parts const&...> text, Parts const&... about)
        : format(text), parts(about...)
    {
    }

    fmt::format_string<Parts const&...> format;
    std::tuple<Parts const&...> parts;
};

template <class... Parts>
sim::Note words_of(Remark<Parts...> const& is, sim::Who const& /*who*/)
{
    return std::apply([&](Parts const&... parts) { return fmt::format(is.format, parts...); },
                      is.parts);
}

}  // namespace odradek::test
