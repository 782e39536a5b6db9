// The temporary folder of a real cluster. It is removed when the run ends or is killed. The next
// run removes any leftovers.
#pragma once

#include <optional>
#include <string>

#include "tools/cli/real/host/child.h"

namespace odradek::cli {

class ClusterFolder {
public:
    ClusterFolder();  // UserError (74) if there can be none.
    ~ClusterFolder();
    ClusterFolder(ClusterFolder const&) = delete;
    ClusterFolder& operator=(ClusterFolder const&) = delete;

    std::string const& path() const { return path_; }

private:
    std::string path_;
    int lock_{-1};                  // As long as we live.
    std::optional<Child> remover_;  // Waits for our end.
};

}  // namespace odradek::cli
