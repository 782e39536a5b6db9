#include "model/kafka/zk/migration/metadata_copy.h"

namespace odradek::kafka {

namespace {

constexpr std::size_t min_batch = 200;  // zookeeper.metadata.migration.min.batch.size

}  // namespace

void MetadataCopy::begin()
{
    phase_ = Phase::begun;
    ready_batch_ = {BeginTransactionRecord{"ZK Migration"}};
}

void MetadataCopy::fill(std::vector<Records> const& read, ZkMigrationStateRecord last)
{
    phase_ = Phase::read;
    Records batch;
    for (Records const& group : read) {
        batch.insert(batch.end(), group.begin(), group.end());
        if (batch.size() >= min_batch)
            batches_.push_back(std::exchange(batch, {}));
    }
    if (!batch.empty())
        batches_.push_back(std::move(batch));
    batches_.push_back({last, EndTransactionRecord{}});
}

void MetadataCopy::release_next_batch()
{
    ready_batch_ = std::move(batches_.front());
    batches_.pop_front();
}

bool MetadataCopy::on_committed(Offset end)
{
    if (!appended_ || end < *appended_)
        return false;
    appended_.reset();
    if (is_read() && batches_.empty())
        phase_ = Phase::ended;
    return true;
}

}  // namespace odradek::kafka
