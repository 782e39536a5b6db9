#include "tools/verbs.h"

namespace odradek::cli {

std::vector<Verb> verbs()
{
    return {
        run_verb(),
        new_verb(),
        sweep_verb(),
        merge_verb(),
        tune_verb(),
        risk_verb(),
        replay_verb(),
        diff_verb(),
        debug_verb(),
        shrink_verb(),
        explain_verb(),
        museum_verb(),
        examples_verb(),
        course_verb(),
        check_verb(),
        storage_verb(),
        validate_verb(),
        schema_verb(),
        configs_verb(),
        invariants_verb(),
        switches_verb(),
        kafka_topics_verb(),
        kafka_consumer_groups_verb(),
        kafka_configs_verb(),
        kafka_features_verb(),
        kafka_metadata_quorum_verb(),
        kafka_leader_election_verb(),
        kafka_reassign_partitions_verb(),
        kafka_get_offsets_verb(),
        kafka_delete_records_verb(),
        kafka_log_dirs_verb(),
        kafka_transactions_verb(),
        kafka_dump_log_verb(),
        kafka_producer_perf_test_verb(),
        kafka_consumer_perf_test_verb(),
        completions_verb(),
        help_verb(),
    };
}

}  // namespace odradek::cli
