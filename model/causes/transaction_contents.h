// Records the contents of each transaction as its application sees it, so that an incident explains
// only the violations about the data that it damaged.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/groups.h"
#include "model/causes/incidents.h"
#include "model/check/offset_ranges.h"

namespace odradek::kafka::explain {

// Incidents share it, because it can still grow after an incident.
struct TransactionContents {
    using Ref = std::shared_ptr<TransactionContents>;

    // One batch of this transaction, with the input of its records.
    Ref with_only(TopicPartition partition, BatchRef const& batch) const;
    bool is_subject_of(check::Violation const& violation) const;

    std::vector<RecordsTransformed> transformations;
    std::map<TopicPartition, check::OffsetRanges> inputs;
    std::map<TopicPartition, std::vector<BatchRef>> batches;  // As leaders appended them.
    std::set<std::pair<TopicPartition, Offset>> group_offsets;
    sim::Instant next_began{sim::Instant::never()};
};

// Limits the incident to the contents of `damaged`, which belong to the transactional ID `id`.
// `partition` is empty if all partitions are damaged.
Incident limited_to(std::string const& id, std::vector<TransactionContents::Ref> const& damaged,
                    std::optional<TopicPartition> partition, Incident incident);

// Must see each fact before the detectors that query it.
class TransactionTracker {
public:
    // The latest transaction of a transactional ID.
    struct Latest {
        std::string id;
        TransactionContents::Ref contents{std::make_shared<TransactionContents>()};
        std::optional<bool> commit_requested{};  // Empty until the application ends it.
    };

    explicit TransactionTracker(Names const& names) : names_(names) {}
    void see(check::Fact const& fact);

    Latest const& of(TransactionStateChanged const& change) const;
    // Null unless a leader appended a batch or marker of a transactional producer.
    Latest const* of(RecordsAppended const& append) const;
    // Null unless the client is simulated, and in the latest transaction of its ID.
    Latest const* of_client(std::uint32_t client) const;

private:
    TransactionContents::Ref unfinished(std::uint32_t client);
    void on_begin(sim::Instant time, TransactionBegan const& began);
    void on_append(RecordsAppended const& append);

    Names const& names_;
    std::map<std::string, Latest> latest_;
    // By client. A pipeline reports its first input before it begins the transaction.
    std::map<std::uint32_t, TransactionContents::Ref> unfinished_;
    std::map<std::uint32_t, std::string> id_of_client_;
    std::map<ProducerId, std::string> id_of_producer_;
};

}  // namespace odradek::kafka::explain
