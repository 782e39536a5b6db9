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

#include "model/client/admin/admin_turn.h"
#include "model/client/cluster_view.h"

namespace odradek::kafka {

// Delete what is before an offset (KIP-107); -1: all that is committed.
struct DeleteRecordsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        Offset before;
    };
    std::vector<Partition> partitions;
};

// Which offset is that of a time, or of the words that stand for one (messages/list_offsets.h).
struct ListOffsetsOrder {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        std::int64_t timestamp{latest_timestamp};
    };
    std::vector<Partition> partitions;
    bool read_committed{false};
};

// What is in the log directories of these brokers.
struct DescribeLogDirsOrder {
    std::vector<BrokerId> brokers;
};

// Which groups these brokers coordinate.
struct ListGroupsOrder {
    std::vector<BrokerId> brokers;
};

// Moves replicas between the log directories of their brokers (KIP-113).
struct AlterReplicaLogDirsOrder {
    struct Replica {
        BrokerId broker;
        ReplicaLogDir move;
    };
    std::vector<Replica> replicas;
    bool awaits_replicas{false};  // Retries REPLICA_NOT_AVAILABLE, like kafka-reassign-partitions.
};

using BrokerOrder = std::variant<DeleteRecordsOrder, ListOffsetsOrder, DescribeLogDirsOrder,
                                 ListGroupsOrder, AlterReplicaLogDirsOrder>;

// What has come of it for one partition, or for one broker.
struct BrokerAnswer {
    std::string topic;
    std::int32_t partition{0};
    BrokerId broker{no_broker};  // Of what is asked of brokers; then there is no partition.
    Error error{Error::none};    // REQUEST_TIMED_OUT: no final answer in time.
    Error last{Error::none};     // ... and this was the last one that was not final.
    Offset offset{no_offset};    // The low watermark, or the offset looked for.
    std::int64_t timestamp{no_timestamp};
    Epoch leader_epoch{no_epoch};
    std::vector<DescribedLogDir> log_dirs;
    std::vector<ListedGroup> groups;

    bool operator==(BrokerAnswer const&) const = default;
};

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
    bool of_brokers() const { return kind_ >= Kind::describe_log_dirs; }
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
