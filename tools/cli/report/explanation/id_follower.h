// Follows one ID through the calls, statements, records and printed lines of a replay.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/observations/replicas.h"
#include "model/serving/schemas/record_decoder.h"
#include "tools/cli/report/explanation/program_trace.h"

namespace odradek::cli {

class IdFollower {
public:
    IdFollower(kafka::Cluster const& cluster, std::string const& id, std::size_t max_entries);

    void on_program_event(kafka::ProgramEvent const& event);
    void on_observation(kafka::check::Fact const& observed);
    ProgramTrace::Trail const& trail() const { return trail_; }

private:
    struct RecordPosition {
        kafka::TopicPartition partition;
        std::int64_t offset{0};
        // The groups that have committed an offset beyond this record.
        std::set<std::string> passing_groups{};
    };

    std::size_t find_id(std::string_view text) const;
    bool has_id(std::string const& topic, kafka::RecordInFile const& record) const;
    void search(std::string_view kind, std::string const& process, std::string const& lead,
                std::string_view text);
    void on_appended(kafka::RecordsAppended const& append);
    void add(ProgramTrace::Entry entry);

    kafka::Cluster const& cluster_;
    std::vector<std::string> spellings_;  // The ID, and the {uuid} of a number.
    std::size_t max_entries_;
    std::map<std::string, kafka::serving::RecordDecoder> decoders_;  // By topic.
    std::vector<RecordPosition> records_;
    ProgramTrace::Trail trail_;
};

}  // namespace odradek::cli
