// One run of a draft without faults, and everything that the starter can observe in it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/scenario/reader.h"
#include "tools/cli/commands/test/starter/store_writers.h"
#include "tools/cli/importer/application/scenario_draft.h"
#include "tools/cli/programs/program_choice.h"
#include "tools/cli/programs/run/slow_run_monitor.h"

namespace odradek::cli {

using importer::DraftJson;
using importer::ScenarioDraft;

// The values of a call, record or row, by their location in a flow or by their column.
using ItemFields = std::map<std::string, std::string>;

// The header that marks the calls to observe. Its value is {id}.
inline constexpr char const* probe_header = "x-odradek-probe";
inline constexpr std::int64_t probe_rate = 2;                // Inputs per second.
inline constexpr std::int64_t fast_producer_records = 1000;  // In a probe without input.

struct ProbedCall {
    unsigned status{0};
    std::string response;
    std::set<std::string> cookies;  // The names that the response sets.
    ItemFields fields;

    bool has_succeeded() const { return status / 100 == 2; }
};

// A topic or a table.
struct ProbedStore {
    std::string name;
    std::string service;  // Empty for a topic.
    std::vector<ItemFields> items;
    std::map<std::string, std::string> queries;        // By column.
    std::map<std::size_t, std::string> opaque_values;  // By item. They have no schema, and no JSON.
};

struct ProbedProgram {
    std::vector<std::string> last_lines;  // Of the start that failed, or of the last one.
    std::string failure;                  // Empty unless it did not stay up.
    std::set<std::string> servers;        // The services and programs that it connected to.
    std::vector<std::string> lines;
    std::size_t invalid_statements{0};  // Their syntax, table or column is wrong.
    std::string statement_error;        // The last one.
    bool fetches{false};  // Among the replicas of a consumer, only the first; it has all lines.
    bool is_replica{false};
    bool produces{false};
    std::set<std::string> written_topics;
};

struct Probe {
    ProgramRun run;
    std::map<std::string, std::string> variables;  // For ${NAME} in requests.
    kafka::ProgramUsage usage;
    std::map<std::string, ProbedProgram> programs;  // And services.
    // Pairs of a service and a name that it refused.
    std::set<std::pair<std::string, std::string>> unknown_users;
    std::set<std::pair<std::string, std::string>> unknown_databases;
    std::vector<ProbedCall> calls;
    std::vector<ProbedStore> stores;
    std::vector<ProbedStore> unconsumed_stores;  // From a probe without fetches, if one was needed.
    StoreWriters writers;
    std::map<std::string, std::int32_t> requested_partitions;  // In CreateTopics, by topic.
    std::vector<sim::Instant> produce_times;
    std::set<std::string> paused_producers;
    bool has_java_client{false};
    sim::Instant last_start;  // The latest time at which a program first used the network.

    bool has_failed_program() const;
};

using FieldValues = std::set<std::string>;
using ValuesByField = std::map<std::string, FieldValues>;
ValuesByField values_by_field(std::vector<ItemFields> const& items);

kafka::ReadOptions draft_read_options();
// Throws a UserError that quotes the first error.
kafka::Scenario read_draft(DraftJson const& json, std::vector<std::string> const& settings = {});

struct ProbeOptions {
    std::uint64_t seed{1};
    bool pauses_fast_producers{false};
    SlowRunListener on_slow_run{};
};

Probe run_probe(DraftJson const& json, ProgramArguments const& arguments,
                ProbeOptions const& options, Watch& watch);
void end_starter_if_interrupted();  // Throws a UserError.
std::int64_t produced_record_count(std::string const& request, kafka::Scenario const& scenario);
void read_probe_recording(Probe& probe);  // A step of run_probe().

// Adds the strings and integers of a JSON text as PREFIX/POINTER. It ignores any other text.
void add_json_fields(std::string const& prefix, std::string const& text, ItemFields& fields);

// Discarded if the text is not JSON, or is nested too deeply.
DraftJson parse_shallow_json(std::string const& text);

// The last part of a location in lower case, without punctuation: "orderid" for "json:/order_id".
std::string plain_field_name(std::string_view location);

}  // namespace odradek::cli
