#include "model/kafka/transaction/add_partitions_calls.h"

#include <utility>

namespace odradek::kafka {

AddPartitionsCalls::Part AddPartitionsCalls::begin(RequestId request,
                                                   AddPartitionsToTxnRequest const& message)
{
    Call& call = calls_[++last_];
    call.request = request;
    call.left = message.transactions.size() + 1;  // One more for end().
    for (AddPartitionsToTxnTransaction const& requested : message.transactions) {
        AddPartitionsToTxnResult& result = call.results.emplace_back();
        result.transactional_id = requested.transactional_id;
        for (TopicPartition const partition : requested.partitions)
            result.partitions.push_back({partition, Error::none});
    }
    return {last_, 0};
}

void AddPartitionsCalls::end(std::uint64_t call, Out& out) { count_down(calls_.find(call), out); }

std::vector<AddedPartition>& AddPartitionsCalls::partitions(Part part)
{
    return calls_.at(part.call).results[part.index].partitions;
}

void AddPartitionsCalls::finish(Part part, Error error, Out& out)
{
    auto const call = calls_.find(part.call);
    if (call == calls_.end())
        return;
    if (error != Error::none)
        for (AddedPartition& added : call->second.results[part.index].partitions)
            added.error = error;
    count_down(call, out);
}

void AddPartitionsCalls::count_down(std::map<std::uint64_t, Call>::iterator call, Out& out)
{
    if (--call->second.left != 0)
        return;
    out.reply(call->second.request, AddPartitionsToTxnResponse{std::move(call->second.results)});
    calls_.erase(call);
}

}  // namespace odradek::kafka
