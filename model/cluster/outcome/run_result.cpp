#include "model/cluster/result.h"

namespace odradek::kafka {

RunResult::RunResult() = default;
RunResult::RunResult(RunResult const& other) = default;
RunResult::RunResult(RunResult&& other) noexcept = default;
RunResult& RunResult::operator=(RunResult const& other) = default;
RunResult& RunResult::operator=(RunResult&& other) noexcept = default;
RunResult::~RunResult() = default;

std::vector<std::reference_wrapper<check::Account const>> RunResult::consumers() const
{
    std::vector<std::reference_wrapper<check::Account const>> found;
    for (check::Account const& account : accounts)
        if (account.is_consumer())
            found.emplace_back(account);
    return found;
}

check::Account const& RunResult::consumer(std::string_view name) const
{
    static check::Account const none;
    for (check::Account const& account : accounts)
        if (account.is_consumer() && account.name == name)
            return account;
    return none;
}

}  // namespace odradek::kafka
