// The arguments and common steps of kafka-consumer-groups and kafka-share-groups.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "model/client/admin/group_reset.h"
#include "tools/cli/commands/kafka/saved_cluster.h"
#include "tools/cli/host/exit_code.h"

namespace odradek::cli {

struct ConsumerGroupsArguments : RunFolderArguments {
    bool list{false};
    std::string regex_to_validate;
    std::string timeout{"10000"};
    bool describe{false};
    std::vector<std::string> groups;
    bool all_groups{false};
    bool offsets{false};
    bool members{false};
    std::vector<std::string> states;  // With --list.
    bool type{false};
    bool delete_groups{false};
    bool delete_offsets{false};
    bool reset_offsets{false};
    std::vector<std::string> group_topics;  // "orders", "orders:0,1"
    bool all_topics{false};
    bool to_earliest{false};
    bool to_latest{false};
    bool to_current{false};
    std::string to_offset;
    std::string to_datetime;
    std::string by_duration;
    std::string shift_by;
    std::string from_file;
    bool dry_run{false};
    bool execute{false};
    bool export_offsets{false};
};

void kafka_share_groups_options(Options& options, ConsumerGroupsArguments& a);
void check_share_arguments(ConsumerGroupsArguments const& a);
// The states of --state in lower case; empty for all.
std::set<std::string> wanted_share_states(ConsumerGroupsArguments const& arguments);

// --reset-offsets, --delete and --delete-offsets.
ExitCode change_consumer_groups(ConsumerGroupsArguments const& arguments);
kafka::GroupReset reset_share_group(kafka::Cluster& cluster,
                                    ConsumerGroupsArguments const& arguments);

// Sends an admin request, and runs the cluster until its result arrives. Unlike ask(), it waits
// longer than the admin client's timeout, and throws if there is no result.
kafka::AdminResult const& answer_of(kafka::Cluster& cluster, kafka::AdminRequest request);
std::vector<kafka::BrokerAnswer> list_groups(kafka::Cluster& cluster);  // From each live broker.

}  // namespace odradek::cli
