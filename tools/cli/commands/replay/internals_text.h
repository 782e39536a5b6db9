// The state that `show` prints although a View leaves it out, because a property could not rely on
// it: the activity of processes, their files, and the messages between them.
#pragma once

#include <string>

#include "tools/library/view_source.h"

namespace odradek::cli {

// A function with a name as its argument returns an empty text if there is no such thing.
std::string processes_text(ViewSource const& source);
std::string clients_text(ViewSource const& source);
std::string process_text(ViewSource const& source, std::string const& name);
std::string segment_counts_text(ViewSource const& source);
std::string segments_text(ViewSource const& source, std::string const& partition);
std::string quorum_text(ViewSource const& source);
std::string disks_text(ViewSource const& source);
std::string messages_text(ViewSource const& source, std::string const& node);  // Empty: of all.

}  // namespace odradek::cli
