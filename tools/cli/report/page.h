// The page in which a report is read: built from page/ (see README.md), and carried along by the
// program.
#pragma once

#include <string>
#include <string_view>

#include "tools/cli/report/report_data.h"

namespace odradek::report {

// page.html, as it is before anything is put in. Written by tools/scripts/embed_page.py.
std::string_view empty_page();

// One file of HTML that needs nothing else.
std::string report_page(ReportData const& data);

// As it stands in an element; bytes that are no UTF-8 are replaced.
std::string html_text(std::string_view text);
// JSON as it stands in a <script>: whatever texts it holds, none of them ends it.
std::string json_in_script(std::string_view json);

}  // namespace odradek::report
