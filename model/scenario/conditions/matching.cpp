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

std::vector<Labels> EventMatcher::keys(Observation const& observation, Names const& names,
                                       std::vector<std::string> const& fields) const
{
    // One value applies to every key. Otherwise, the values are those of the listed partitions.
    std::vector<Labels> keys(1);
    for (std::string const& name : fields) {
        std::vector<std::string> const values = row_->field(name)->values(observation, names);
        if (values.size() != 1 && keys.size() == 1)
            keys.assign(values.size(), Labels{keys.front()});
        for (std::size_t i = 0; i < keys.size(); ++i)
            keys[i][name] = values.at(values.size() == 1 ? 0 : i);
    }
    if (keys.size() <= 1)
        return keys;
    std::vector<bool> is_selected(keys.size(), true);
    for (auto const& [field, wanted] : where_)
        if (field->values != nullptr)
            if (auto const values = field->values(observation, names); values.size() > 1)
                for (std::size_t i = 0; i < keys.size(); ++i)
                    is_selected[i] = is_selected[i] && values.at(i) == wanted.text;
    std::vector<Labels> selected;
    for (std::size_t i = 0; i < keys.size(); ++i)
        if (is_selected[i])
            selected.push_back(std::move(keys[i]));
    return selected;
}

}  // namespace odradek::kafka
