// Recognizes dead letters by behaviour. A topic holds them if failed inputs arrive there, and
// healthy ones do not. It is a retry topic instead if its consumer does further work with the ID.
//
// - The topic belongs to no flow. At least eight successful inputs precede its first record, and it
//   has fewer than a quarter of all successful ones, or none of the first 32.
// - No program reads it, or its readers have committed the record without sending the ID anywhere,
//   and do so with most of its records.
// - The ID can be anywhere in the record, also in base64, if it has three characters, or five for a
//   number. A shorter ID must have the same place as in the failed record, in a topic that no
//   program reads.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/serving/application/flows/item_stream.h"
#include "model/serving/application/flows/program_activity.h"
#include "model/serving/application/progress/readable_records.h"

namespace odradek::kafka::serving {

using FoundDeadLetters = std::map<std::string, FlowItem>;  // By ID.

class DeadLetterFinder {
public:
    explicit DeadLetterFinder(Application const& application);

    void observe(ObserverContext const& context, Observation const& observation);
    void on_response(ObserverContext const& context, Message const& response);
    // For the inputs of a flow that have no output, or with `even_with_output` for all.
    FoundDeadLetters find(ItemStream const& input, ItemStream const& output,
                          ProgramActivity const& programs, bool even_with_output = false) const;

private:
    struct Batch {
        FlowItem item;  // Its last record.
        BatchRef records;
        mutable std::string text{};
    };
    struct Matches {
        std::size_t searched{0};
        std::vector<std::size_t> batches;
    };
    struct Candidate {
        std::string name;
        std::vector<Batch> batches;
        std::set<std::uint32_t> readers;
        mutable std::map<std::pair<std::string, std::string>, Matches> matches;  // By location, ID.
    };

    std::string record_id_location(FlowEndpoint const& input) const;
    FlowItem const* last_record(Candidate const& topic, ItemStream const& input,
                                std::string const& id) const;
    FoundDeadLetters unprocessed_records(Candidate const& topic, ItemStream const& input,
                                         ProgramActivity const& programs) const;
    bool is_only_for_failures(Candidate const& topic, ItemStream const& input,
                              ItemStream const& output) const;

    std::vector<Flow> flows_;
    std::set<std::string> flow_topics_;
    std::map<TopicId, Candidate> candidates_;
    ReadableRecords records_;
};

}  // namespace odradek::kafka::serving
