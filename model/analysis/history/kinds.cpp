// What the kinds of anomalies are called, mean, and when they are no errors.
#include "model/analysis/history/anomalies.h"
#include "model/base/catalog/law_table.h"

namespace odradek::kafka::history {

namespace {

struct Row {
    std::string_view name;
    std::string_view meaning;
};

// Most kinds break a law that runs are judged by, too: names and sentences stand there.
consteval Row breach_of(std::string_view name)
{
    for (Law const& law : law_table)
        if (law.name == name && !law.broken.empty())
            return {law.name, law.broken};
    throw "no invariant with this name has a violation description";
}

constexpr std::array<Row, kind_count> rows{{
    breach_of("lost-write"),
    breach_of("G1a"),
    breach_of("phantom-read"),
    breach_of("precommitted-read"),
    breach_of("inconsistent-offsets"),
    breach_of("duplicate"),
    breach_of("unseen"),
    breach_of("int-nonmonotonic-send"),
    breach_of("nonmonotonic-send"),
    breach_of("int-nonmonotonic-poll"),
    breach_of("int-poll-skip"),
    breach_of("nonmonotonic-poll"),
    breach_of("poll-skip"),
    breach_of("int-send-skip"),
    breach_of("G1c"),
    {"G1c-process", "the reads contradict the order in which a process performed its operations"},
    {"G1c-realtime", "the reads contradict the real-time order of the operations"},
    breach_of("G0"),
    {"G0-process",
     "the log order contradicts the order in which a process performed its operations"},
    {"G0-realtime", "the log order contradicts the real-time order of the operations"},
    {"empty-transaction-graph", "no operation depends on another, so the history is inconclusive"},
}};

}  // namespace

char const* to_string(Kind kind) { return rows[static_cast<std::size_t>(kind)].name.data(); }

char const* meaning(Kind kind) { return rows[static_cast<std::size_t>(kind)].meaning.data(); }

bool is_allowed(Kind kind, Expected const& expected)
{
    switch (kind) {
    case Kind::int_send_skip:
    case Kind::g0:
    case Kind::g0_process:
    case Kind::g0_realtime:
        return true;  // Kafka does not isolate writes.
    case Kind::poll_skip:
    case Kind::nonmonotonic_poll:
        return expected.subscribe;
    case Kind::g1c:
    case Kind::g1c_process:
    case Kind::g1c_realtime:
        return expected.ww_deps;
    default:
        return false;
    }
}

char const* to_string(Relation relation)
{
    switch (relation) {
    case Relation::ww:
        return "ww";
    case Relation::wr:
        return "wr";
    case Relation::process:
        return "process";
    case Relation::realtime:
        return "realtime";
    }
    return "";
}

}  // namespace odradek::kafka::history
