#include "model/serving/error_paths/success_counts.h"

namespace odradek::kafka::serving {

void SuccessCounts::add(std::string const& program, std::uint32_t client,
                        ProgramOperation const& operation)
{
    using Role = ProgramOperation::TransactionRole;
    Contents& target = operation.role == Role::member ? uncommitted_[client] : contents_;
    for (std::uint64_t const content : operation.contents)
        ++target[{program, operation.name}][content];
    if (operation.role == Role::commit)
        for (auto const& [key, counts] : uncommitted_[client])
            for (auto const& [content, count] : counts)
                contents_[key][content] += count;
    if (operation.role == Role::commit || operation.role == Role::abort)
        uncommitted_.erase(client);
}

void SuccessCounts::remove(std::string const& program, std::uint32_t client,
                           ProgramOperation const& operation)
{
    Contents& target = operation.role == ProgramOperation::TransactionRole::member
                           ? uncommitted_[client]
                           : contents_;
    auto& counts = target[{program, operation.name}];
    for (std::uint64_t const content : operation.contents)
        if (auto const found = counts.find(content); found != counts.end() && --found->second == 0)
            counts.erase(found);
}

SuccessCounts::Count SuccessCounts::of(OperationKey const& key) const
{
    Count sum;
    if (auto const found = contents_.find(key); found != contents_.end())
        for (auto const& [content, count] : found->second)
            sum = {sum.total + count, sum.distinct + 1};
    if (auto const found = rows_.find(key); found != rows_.end())
        sum.rows = found->second;
    sum.has_unknown_rows = unknown_rows_.contains(key);
    return sum;
}

void SuccessCounts::clear()
{
    contents_.clear();
    rows_.clear();
    unknown_rows_.clear();
}

}  // namespace odradek::kafka::serving
