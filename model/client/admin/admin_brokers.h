// What an admin client asks of brokers instead of the controller: of each partition's leader,
// looked up by metadata, or of brokers by their ids. What fails for the moment is looked up and
// asked again, until all have their final answer or the time is over. Source:
// org.apache.kafka.clients.admin.internals.{AdminApiDriver, PartitionLeaderStrategy,
// DeleteRecordsHandler, ListOffsetsHandler, DescribeLogDirs of KafkaAdminClient}.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "model/client/admin/admin_request.h"
#include "model/client/admin/admin_turn.h"
#include "model/client/cluster_view.h"

namespace odradek::kafka {

class BrokerCall {
public:
    // `bootstrap`: brokers to ask first. `timeout`: how long a leader may wait for its followers.
    BrokerCall(std::uint32_t client, BrokerOrder const& order, std::vector<NodeId> bootstrap,
               Duration timeout);

    // Sends what can be sent. When it is to be called again, if nothing happens before.
    Instant run(AdminTurn const& at);
    void on_metadata(AdminTurn const& at, MetadataResponse const& answer);
    void on_answer(AdminTurn const& at, asked::DeleteRecords const& asked,
                   DeleteRecordsResponse const& answer);
    void on_answer(AdminTurn const& at, asked::OffsetsOfTimes const& asked,
                   ListOffsetsResponse const& answer);
    void on_answer(AdminTurn const& at, asked::DescribeLogDirs const& asked,
                   DescribeLogDirsResponse const& answer);
    void on_answer(AdminTurn const& at, asked::ListGroups const& asked,
                   ListGroupsResponse const& answer);
    void on_answer(AdminTurn const& at, asked::MoveReplicas const& asked,
                   AlterReplicaLogDirsResponse const& answer);
    void on_lookup_lost() { lookup_ = Lookup::lost; }
    void on_lost(AdminTurn const& at, std::vector<std::size_t> const& keys, Error error);
    // A connection that broke, or was never made; what was under way there is lost already.
    void on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost);
    bool done() const;
    // All that has no answer yet will have none.
    void give_up();
    std::vector<BrokerAnswer> const& answers() const { return answers_; }

private:
    enum class Stage : std::uint8_t { lookup, ask, under_way, done };
    struct Key {
        Stage stage{Stage::lookup};
        BrokerId target{no_broker};
        TopicPartition partition;  // Known once it was looked up.
        std::int64_t wanted{0};    // Offset or timestamp.
    };
    enum class Lookup : std::uint8_t { none, under_way, lost };
    bool of_brokers() const { return kind_ != Kind::delete_records && kind_ != Kind::list_offsets; }
    void add(BrokerAnswer answer, std::int64_t wanted);
    void look_up(AdminTurn const& at);
    void ask(AdminTurn const& at);
    void send(AdminTurn const& at, NodeId node, std::vector<std::size_t> keys);
    std::size_t find(TopicPartition partition) const;
    // Final, or to be tried again.
    void settle(AdminTurn const& at, std::size_t key, Error error);
    // AdminApiHandler: what an answer leaves out is a fault of the broker.
    void settle_rest(AdminTurn const& at, std::vector<std::size_t> const& keys);
    void again(AdminTurn const& at, std::size_t key, Stage from, Error error);
    void back_off(AdminTurn const& at);
    std::string name_of(std::size_t key) const;

    enum class Kind : std::uint8_t {
        delete_records,
        list_offsets,
        describe_log_dirs,
        list_groups,
        move_replicas,
    };
    std::uint32_t client_;
    Kind kind_;
    bool read_committed_{false};
    AlterReplicaLogDirsOrder moves_;
    std::vector<NodeId> bootstrap_;
    Duration timeout_;
    std::vector<Key> keys_;
    std::vector<BrokerAnswer> answers_;  // By key.
    ClusterView view_;
    Lookup lookup_{Lookup::none};
    std::size_t asked_{0};  // Which node is asked for metadata.
    Instant retry_at_;
    int failures_{0};
};

// "delete records of 3 partitions".
std::string describe(BrokerOrder const& order);

}  // namespace odradek::kafka
