#include "model/kafka/server/metadata_loader.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/controller.h"
#include "model/kafka/controller/commit_observations.h"

namespace odradek::kafka {

namespace {

bool begins_transaction(RecordBatch const& batch)
{
    std::vector<MetadataRecord> const& records = metadata_records_of(batch);
    return !records.empty() && std::holds_alternative<BeginTransactionRecord>(records.front());
}

bool begins_migration(RecordBatch const& batch)
{
    std::vector<MetadataRecord> const& records = metadata_records_of(batch);
    return std::any_of(records.begin(), records.end(), [](MetadataRecord const& record) {
        auto const* const migration = std::get_if<ZkMigrationStateRecord>(&record);
        return migration != nullptr && migration->state == ZkMigrationState::migration;
    });
}

}  // namespace

void MetadataLoader::apply(BatchRef const& batch, std::optional<Epoch> leads, Out& out)
{
    bool const in_transaction = open_ || begins_transaction(*batch);
    if (in_transaction)
        for (MetadataRecord const& record : metadata_records_of(*batch))
            in_doubt_.push_back(record);
    if (leads) {
        out.observe(MetadataCommitted{*leads, batch->base_offset, batch->end_offset()});
        tell(*batch, out);
    }
    if (in_transaction)
        return apply_in_transaction(*batch);
    if (before_)
        return image_.apply(*batch);
    if (!delta_)
        delta_.emplace().gathers = true;
    image_.apply(*batch, &*delta_);
}

void MetadataLoader::apply_in_transaction(RecordBatch const& batch)
{
    if (!open_)
        open_ = image_;
    open_->apply(batch);
    if (open_->in_transaction())
        return;
    if (!before_)
        before_ = told_;
    image_ = *std::exchange(open_, {});
    in_doubt_.clear();
}

// As long as another controller decides, what is written down here is no fact (KIP-866).
void MetadataLoader::tell(RecordBatch const& batch, Out& out) const
{
    if (image_.zk_migration() != ZkMigrationState::pre_migration) {
        for (Observation& fact : observations_of(metadata_records_of(batch), image_, min_isr_))
            out.observe(std::move(fact));
    } else if (begins_migration(batch)) {
        for (Observation& fact : observations_of(in_doubt_, image_, min_isr_))
            out.observe(std::move(fact));
        // Who was in sync stays so, though the log may not know yet that it is alive.
        for (BrokerRegistration const& broker : committed().brokers())
            out.observe(
                BrokerRegistered{broker.id, broker.epoch, broker.incarnation, broker.fenced});
    }
}

void MetadataLoader::load(MetadataImage const& snapshot)
{
    // What was applied and not told yet is in the snapshot too.
    if (!before_)
        before_ = told_;
    image_ = snapshot;
    open_.reset();
    in_doubt_.clear();
    delta_.reset();
}

std::optional<MetadataDelta> MetadataLoader::take_delta()
{
    if (before_) {
        delta_ = MetadataDelta::between(*before_, image_);
        before_.reset();
    }
    if (delta_) {
        delta_->put_in_order();
        told_ = image_;
    }
    return std::exchange(delta_, {});
}

}  // namespace odradek::kafka
