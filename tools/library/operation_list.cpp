#include "tools/library/operation_list.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace odradek {

// max.poll.records can split a batch.
OperationRun OperationRun::with_records(kafka::BatchRef const& records, kafka::Offset from,
                                        kafka::Offset to) const
{
    auto const place_of = [&](kafka::Offset limit) {
        auto const places = std::views::iota(0, records->record_count);
        auto const is_before = [&](std::int32_t place) { return records->offset(place) < limit; };
        return static_cast<std::int32_t>(std::ranges::partition_point(places, is_before) -
                                         places.begin());
    };
    OperationRun run = *this;
    run.batch = records;
    run.offset = records->base_offset;
    run.first_place = place_of(from);
    run.count = records->control ? 0 : std::max(place_of(to) - run.first_place, 0);
    return run;
}

View::Operation OperationRun::operation(std::size_t index, kafka::Names const& names) const
{
    constexpr std::array kind_names{"sent",
                                    "acknowledged",
                                    "failed",
                                    "unknown",
                                    "consumed",
                                    "processed",
                                    "offset-sent",
                                    "offset-committed",
                                    "offset-aborted",
                                    "offset-unknown",
                                    "transaction-begun",
                                    "transaction-committed",
                                    "transaction-aborted",
                                    "transaction-unknown"};
    std::int32_t const place = first_place + static_cast<std::int32_t>(index);
    View::Operation result{.time = std::chrono::nanoseconds{time.ns},
                           .client = names.client(client),
                           .kind = kind_names.at(static_cast<std::size_t>(kind)),
                           .group = group};
    // A send() that throws has no partition yet.
    if (kind < OperationKind::transaction_begun && partition.partition >= 0)
        result.partition = names.partition(partition);
    if (offset != kafka::no_offset)
        result.offset = offset.value + (batch ? batch->offset_delta(place) : 0);
    if (error != kafka::Error::none)
        result.error = to_string(error);
    if (batch && batch->from_producer()) {
        result.record = names.record(batch->record(place));
        if (batch->key_bytes(place) != kafka::null_bytes)
            result.key = batch->key_text(place);
    }
    return result;
}

void OperationList::add(OperationRun run)
{
    if (run.count == 0)
        return;
    ends_.push_back(size() + static_cast<std::size_t>(run.count));
    runs_.push_back(std::move(run));
}

std::vector<View::Operation> OperationList::operations(std::size_t start,
                                                       kafka::Names const& names) const
{
    std::vector<View::Operation> all;
    for (auto i = static_cast<std::size_t>(std::ranges::upper_bound(ends_, start) - ends_.begin());
         i < runs_.size(); ++i) {
        std::size_t const begin = ends_[i] - static_cast<std::size_t>(runs_[i].count);
        for (std::size_t index = std::max(begin, start); index < ends_[i]; ++index)
            all.push_back(runs_[i].operation(index - begin, names));
    }
    return all;
}

}  // namespace odradek
