// The verbs, each made in the file that performs it. A verb prints its result on stdout and says
// how to exit; what the user got wrong is thrown as a UserError.
#pragma once

#include <vector>

#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

Verb run_verb();
Verb test_verb();
Verb serve_verb();
Verb ctl_verb();
Verb new_verb();
Verb sweep_verb();
Verb merge_verb();
Verb tune_verb();
Verb risk_verb();
Verb explore_verb();
Verb replay_verb();
Verb diff_verb();
Verb debug_verb();
Verb shrink_verb();
Verb explain_verb();
Verb museum_verb();
Verb examples_verb();
Verb course_verb();
Verb check_verb();
Verb storage_verb();
Verb validate_verb();
Verb schema_verb();
Verb configs_verb();
Verb invariants_verb();
Verb switches_verb();
Verb kafka_topics_verb();
Verb kafka_consumer_groups_verb();
Verb kafka_share_groups_verb();
Verb kafka_configs_verb();
Verb kafka_features_verb();
Verb kafka_metadata_quorum_verb();
Verb kafka_leader_election_verb();
Verb kafka_reassign_partitions_verb();
Verb kafka_get_offsets_verb();
Verb kafka_delete_records_verb();
Verb kafka_log_dirs_verb();
Verb kafka_transactions_verb();
Verb kafka_dump_log_verb();
Verb kafka_producer_perf_test_verb();
Verb kafka_consumer_perf_test_verb();
Verb completions_verb();
Verb help_verb();

// In the order of the help.
std::vector<Verb> verbs();

}  // namespace odradek::cli
