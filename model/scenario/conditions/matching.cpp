#include "model/scenario/conditions/matching.h"

#include <algorithm>
#include <charconv>

#include "sim/ensure.h"

namespace odradek::kafka {

std::optional<std::int64_t> canonical_number(std::string const& text)
{
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return std::to_string(number) == text ? std::optional{number} : std::nullopt;
}

EventMatcher::EventMatcher(EventCondition const& condition) : row_(find_event(condition.event))
{
    ENSURE(row_ != nullptr && row_->need != Need::unsupported, "a condition names a known event");
    std::optional<std::string> topic;
    if (auto const found = condition.where.find("topic"); found != condition.where.end())
        topic = found->second;
    for (auto const& [name, text] : condition.where)
        where_.emplace_back(row_->field(name), WantedValue{text, canonical_number(text), topic});
}

bool EventMatcher::matches(Observation const& observation, Names const& names) const
{
    return row_->occurs_in(observation) && std::ranges::all_of(where_, [&](auto const& entry) {
               auto const& [field, wanted] = entry;
               return field != nullptr && field->matches(observation, wanted, names);
           });
}

}  // namespace odradek::kafka
