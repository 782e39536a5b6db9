// The events that conditions can name. Each row defines an event once: its meaning, the observation
// that it is, its fields with their values, and the parts of a scenario that it needs. Matching,
// validation, the schema, the manual and the result's counts all read the rows.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/catalog/vocabulary.h"
#include "model/base/observations/observation.h"
#include "model/base/process/names.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka {

// The values that a field can have.
enum class Domain : std::uint8_t {
    topic,
    internal_topic,
    partition,
    broker,
    broker_or_none,  // Also -1.
    voter,           // The node.id of a controller.
    server,          // That of a broker or a controller.
    number,
    offsets,  // "7" or "5-9"
    client,
    admin_client,
    process,
    group,
    transactional_id,
    choice,  // One of EventField::choices.
    error,
    config_key,
    feature,
    text,  // Any value, or one that the parser checks.
};

// One entry of a condition's `where`.
struct WantedValue {
    std::string text;
    std::optional<std::int64_t> number;  // If the text is one, in its canonical form.
    std::optional<std::string> topic;    // That of the same `where`.
};

struct EventField {
    struct Choice {
        std::string name;
        Need need{Need::nothing};
    };

    std::string_view name;
    std::string_view doc;
    Domain domain{};
    bool (*matches)(Observation const&, WantedValue const&, Names const&){nullptr};
    // Its value as text, or one for each partition that the event lists. Null if it has none.
    std::vector<std::string> (*values)(Observation const&, Names const&){nullptr};
    std::vector<Choice> choices{};
    Need need{Need::nothing};  // Beyond that of its event.
};

struct EventRow {
    enum Trait : std::uint8_t {
        of_request = 1 << 0,      // A client caused it, which the selector `requester` names.
        of_leadership = 1 << 1,   // It concerns a leader or an ISR, and no traffic changes it.
        on_real_kafka = 1 << 2,   // `--real` can observe it.
        of_input_topic = 1 << 3,  // Its topic is one that its workload reads.
        of_output_topic = 1 << 4,
        // It shows that a fault has taken effect, and no remedy for an invariant aims to avoid it.
        of_reaction = 1 << 5,
    };

    std::string_view name;
    std::string_view doc;
    Need need{};
    unsigned traits{0};
    std::uint32_t kind{0};                   // Observation::index() of its observations.
    bool (*is_meant)(Observation const&){};  // Selects among them. Null: all are meant.
    std::vector<EventField> fields{};

    bool has(Trait trait) const { return (traits & trait) != 0; }
    bool occurs_in(Observation const& observation) const
    {
        return observation.index() == kind && (is_meant == nullptr || is_meant(observation));
    }
    EventField const* field(std::string_view field_name) const;  // Null if it has none.
};

std::vector<EventRow> const& event_rows();
EventRow const* find_event(std::string_view name);  // Null if there is none.
bool event_has(std::string_view name, EventRow::Trait trait);

// The names, for the parser and the schema.
std::vector<Word> const& known_events();
std::vector<Word> const& known_event_fields();

}  // namespace odradek::kafka
