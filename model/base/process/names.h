// Names a person knows things by: topics by id, clients by index, brokers by node. Filled by the
// cluster, read by stories, judges, conditions and reports.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/base/protocol/types.h"

namespace odradek::kafka {

class Names {
public:
    void add_topic(TopicId id, std::string name);
    void add_client(std::string name) { clients_.push_back(std::move(name)); }
    // Many programs can share the process of an external client, its endpoint. They get further
    // indexes during the run, which are not in the Roster.
    void mark_external(std::uint32_t endpoint) { endpoints_[endpoint] = endpoint; }
    std::uint32_t add_external_client(std::string name, std::uint32_t endpoint);

    bool is_external(std::uint32_t client) const { return endpoints_.contains(client); }
    bool has_external_clients() const { return !endpoints_.empty(); }
    std::uint32_t process_of(std::uint32_t client) const;  // An index into Roster::plans().
    bool has_client(std::string const& name) const;
    std::uint32_t client_count() const { return static_cast<std::uint32_t>(clients_.size()); }

    std::string topic(TopicId id) const;                    // "orders"
    std::string partition(TopicPartition partition) const;  // "orders-0"
    std::string client(std::uint32_t client) const;         // "payments-0"
    std::string record(RecordId record) const;              // "payments-0#41"
    // By name; the metadata topic's id when there is none of that name.
    TopicId topic_id(std::string const& name) const;
    // A name has several IDs if its topic was deleted and created again.
    std::vector<TopicId> topic_ids(std::string const& name) const;
    std::vector<std::string> const& topics() const { return topics_; }  // By id.

private:
    std::vector<std::string> topics_{metadata_topic_name};
    std::set<std::pair<std::string, TopicId>> topics_by_name_;
    std::vector<std::string> clients_;
    std::map<std::uint32_t, std::uint32_t> endpoints_;  // By external client.
};

}  // namespace odradek::kafka
