// An event condition, resolved once against the table of events.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/conditions/event_table.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

// Values are compared as text, so "007" is no number.
std::optional<std::int64_t> canonical_number(std::string const& text);

class EventMatcher {
public:
    // A condition that names a field which its event lacks matches nothing.
    explicit EventMatcher(EventCondition const& condition);

    bool matches(Observation const& observation, Names const& names) const;
    // The values of these fields in an observation that matches. An event that lists partitions
    // has one key for each that the condition selects.
    std::vector<Labels> keys(Observation const& observation, Names const& names,
                             std::vector<std::string> const& fields) const;
    // Observation::index() of the observations that can match.
    std::uint32_t kind() const { return row_->kind; }

private:
    EventRow const* row_;
    std::vector<std::pair<EventField const*, WantedValue>> where_;
};

}  // namespace odradek::kafka
