// Reserves a run folder for one server, so that concurrent servers never share a recording.
#pragma once

#include <cstdint>
#include <string>

#include "model/scenario/scenario.h"

namespace odradek::cli {

class RunFolderLock {
public:
    // Tries `out`, then `out`/concurrent-2, and so on. Throws a UserError (74) on failure.
    RunFolderLock(std::string const& out, kafka::Scenario const& scenario, std::uint64_t seed);
    ~RunFolderLock();
    RunFolderLock(RunFolderLock const&) = delete;
    RunFolderLock& operator=(RunFolderLock const&) = delete;

    std::string const& out() const { return out_; }

private:
    bool try_lock(std::string const& folder);

    std::string out_;
    int descriptor_{-1};
};

}  // namespace odradek::cli
