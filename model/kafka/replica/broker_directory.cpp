#include "model/kafka/replica/broker_directory.h"

#include <algorithm>

namespace odradek::kafka {

namespace {

bool by_broker(BrokerEntry const& entry, BrokerId broker) { return entry.broker < broker; }

}  // namespace

void BrokerDirectory::put(BrokerEntry const& entry)
{
    auto const at = std::lower_bound(brokers_.begin(), brokers_.end(), entry.broker, by_broker);
    if (at != brokers_.end() && at->broker == entry.broker)
        *at = entry;
    else
        brokers_.insert(at, entry);
}

void BrokerDirectory::remove(BrokerId broker)
{
    auto const at = std::lower_bound(brokers_.begin(), brokers_.end(), broker, by_broker);
    if (at != brokers_.end() && at->broker == broker)
        brokers_.erase(at);
}

BrokerEntry const* BrokerDirectory::find(BrokerId broker) const
{
    // Ids mostly follow each other.
    auto const place = static_cast<std::size_t>(
        brokers_.empty() ? 0 : std::int64_t{broker.value} - brokers_.front().broker.value);
    if (place < brokers_.size() && brokers_[place].broker == broker)
        return &brokers_[place];
    auto const at = std::lower_bound(brokers_.begin(), brokers_.end(), broker, by_broker);
    return at != brokers_.end() && at->broker == broker ? &*at : nullptr;
}

}  // namespace odradek::kafka
