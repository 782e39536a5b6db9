#include "model/cluster/result.h"

namespace odradek::kafka {

RunResult::RunResult() = default;
RunResult::RunResult(RunResult const& other) = default;
RunResult::RunResult(RunResult&& other) noexcept = default;
RunResult& RunResult::operator=(RunResult const& other) = default;
RunResult& RunResult::operator=(RunResult&& other) noexcept = default;
RunResult::~RunResult() = default;

}  // namespace odradek::kafka
