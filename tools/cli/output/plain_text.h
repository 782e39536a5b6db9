// Text files as people save them: with a byte order mark, in UTF-16 as PowerShell's `>` writes it,
// with line ends of Windows, with the blanks of a web page.
#pragma once

#include <string>
#include <string_view>

namespace odradek::cli {

// The same in UTF-8, with "\n" between lines and ordinary blanks. What is no such text stays as it
// is.
std::string plain_text(std::string_view bytes);

}  // namespace odradek::cli
