#include "tools/cli/output/plain_text.h"

#include <cstddef>

#include "model/base/text/utf8.h"

namespace odradek::cli {

std::string plain_text(std::string_view bytes)
{
    std::string const text = kafka::decode_text(bytes);
    std::string plain;
    plain.reserve(text.size());
    for (std::size_t i = 0; i < text.size(); ++i) {
        std::string_view const rest = std::string_view(text).substr(i);
        if (rest.starts_with("\r\n"))
            continue;
        if (rest.starts_with("\xc2\xa0")) {  // No-break space.
            plain += ' ';
            ++i;
        } else if (rest.starts_with("\xe2\x80\xaf") || rest.starts_with("\xe2\x80\x8b")) {
            plain += rest[2] == '\xaf' ? " " : "";  // Narrow no-break or zero-width space.
            i += 2;
        } else {
            plain += text[i] == '\r' ? '\n' : text[i];
        }
    }
    return plain;
}

}  // namespace odradek::cli
