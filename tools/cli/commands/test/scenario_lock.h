// Reserves the run folders of one scenario, so that concurrent tests cannot mix their files.
#pragma once

#include <string>

namespace odradek::cli {

class ScenarioLock {
public:
    // Creates the directory. Throws a UserError (74) if that fails, or another test is using it.
    explicit ScenarioLock(std::string const& directory);
    ~ScenarioLock();
    ScenarioLock(ScenarioLock const&) = delete;
    ScenarioLock& operator=(ScenarioLock const&) = delete;

private:
    int descriptor_{-1};
};

}  // namespace odradek::cli
