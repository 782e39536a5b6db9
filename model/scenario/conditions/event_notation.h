// The notation of the rows in server_events.cpp and client_events.cpp. A field is read from its
// observation by a member pointer or a function, so a row that names a missing field does not
// compile.
#pragma once

#include <algorithm>
#include <concepts>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/observations/any.h"
#include "model/scenario/conditions/event_table.h"

namespace odradek::kafka::event_notation {

using Rows = std::vector<EventRow>;

inline constexpr unsigned real = EventRow::on_real_kafka;
inline constexpr unsigned leadership = EventRow::of_leadership;
inline constexpr unsigned reaction = EventRow::of_reaction;
inline constexpr unsigned reads = EventRow::of_input_topic;
inline constexpr unsigned writes = EventRow::of_output_topic;

Rows server_events();
Rows client_events();

using Choices = std::vector<EventField::Choice>;

template <class Value>
bool equals(Value const& value, WantedValue const& wanted)
{
    if constexpr (std::integral<Value>)
        return wanted.number == static_cast<std::int64_t>(value);
    else if constexpr (std::convertible_to<Value, std::string_view>)
        return std::string_view{value} == wanted.text;
    else if constexpr (std::is_enum_v<Value>)
        return to_string(value) == wanted.text;
    else
        return wanted.number == value.value;
}

// The text that equals() accepts for the value.
template <class Value>
std::string field_text(Value const& value)
{
    if constexpr (std::integral<Value>)
        return std::to_string(static_cast<std::int64_t>(value));
    else if constexpr (std::convertible_to<Value, std::string_view>)
        return std::string{std::string_view{value}};
    else if constexpr (std::is_enum_v<Value>)
        return std::string{to_string(value)};
    else
        return std::to_string(value.value);
}

using Texts = std::vector<std::string>;

inline bool is_topic_named(TopicId id, std::string const& name, Names const& names)
{
    return id.value < names.topics().size() && names.topics()[id.value] == name;
}

inline TopicPartition partition_in(TopicPartition partition) { return partition; }
inline TopicPartition partition_in(CommitOffset const& offset) { return offset.partition; }

// The names of the values of an enum, up to `last`.
template <class Enum>
Choices choices_up_to(Enum last)
{
    Choices choices;
    for (int value = 0; value <= static_cast<int>(last); ++value)
        choices.push_back({std::string{to_string(static_cast<Enum>(value))}});
    return choices;
}

// Builds the row of an event whose observations have the type `Observed`.
template <class Observed>
class Event {
public:
    Event(std::string_view name, std::string_view doc, Need need = Need::nothing,
          unsigned traits = 0)
        : row_{name, doc, need, traits, Observation::kind(sim::kind_id<Observed>).index}
    {
    }

    // NOLINTNEXTLINE(google-explicit-constructor): the table is a list of builders.
    operator EventRow() { return std::move(row_); }

    template <auto predicate>
    Event& only()
    {
        row_.is_meant = [](Observation const& observation) {
            return static_cast<bool>(std::invoke(predicate, get<Observed>(observation)));
        };
        return *this;
    }

    // Selects the observations whose member has this value.
    template <auto member, auto value>
    Event& only()
    {
        row_.is_meant = [](Observation const& observation) {
            return get<Observed>(observation).*member == value;
        };
        return *this;
    }

    // A field whose `test` takes the observation, the wanted value and the names.
    template <auto test>
    Event& tested(std::string_view name, std::string_view doc, Domain domain)
    {
        row_.fields.push_back(
            {name, doc, domain,
             [](Observation const& observation, WantedValue const& wanted, Names const& names) {
                 return test(get<Observed>(observation), wanted, names);
             }});
        return *this;
    }

    // Lets `match` use the field that was added last. `read` takes the observation and the names.
    template <auto read>
    Event& with_values()
    {
        row_.fields.back().values = [](Observation const& observation, Names const& names) {
            return read(get<Observed>(observation), names);
        };
        return *this;
    }

    template <auto read>
    Event& field(std::string_view name, std::string_view doc, Domain domain = Domain::number)
    {
        return tested<has_value<read>>(name, doc, domain).template with_values<value_of<read>>();
    }

    template <auto read>
    Event& choice(std::string_view name, std::string_view doc, Choices choices)
    {
        field<read>(name, doc, Domain::choice);
        row_.fields.back().choices = std::move(choices);
        return *this;
    }

    // Applies to the field that was added last.
    Event& only_with(Need need)
    {
        row_.fields.back().need = need;
        return *this;
    }

    // -- The fields that many events have, from the members of the same name.
    Event& partition(Domain topics = Domain::topic)
    {
        return tested<has_topic>("topic", "", topics)
            .template with_values<topic_of>()
            .template field<partition_number>("partition", "", Domain::partition);
    }
    // The event matches if one entry of the list has both the topic and the number.
    template <auto list>
    Event& partitions()
    {
        return tested<lists_topic<list>>("topic", "", Domain::topic)
            .template with_values<topics_in<list>>()
            .template tested<lists_partition<list>>("partition", "", Domain::partition)
            .template with_values<numbers_in<list>>();
    }
    Event& broker(std::string_view doc = "")
    {
        return field<&Observed::broker>("broker", doc, Domain::broker);
    }
    Event& replica() { return partition().broker(); }
    Event& leader(std::string_view doc = "-1 if there is none")
    {
        return field<&Observed::leader>("leader", doc, Domain::broker_or_none);
    }
    Event& epoch() { return field<&Observed::leader_epoch>("epoch", "the leader epoch"); }
    Event& node(Domain domain) { return field<node_id>("broker", "its node.id", domain); }
    Event& voter() { return node(Domain::voter).template field<&Observed::epoch>("epoch", ""); }
    Event& client(Domain domain = Domain::client)
    {
        return tested<has_client>("client", "", domain).template with_values<client_of>();
    }
    Event& group() { return field<&Observed::group>("group", "", Domain::group); }
    Event& generation()
    {
        return field<&Observed::generation>("generation", "or the epoch, with KIP-848");
    }
    Event& error(std::string_view doc = "")
    {
        return field<&Observed::error>("error", doc, Domain::error);
    }
    Event& transaction()
    {
        return field<&Observed::number>("transaction", "its number in the client, from 0");
    }
    Event& transactional_id()
    {
        return field<&Observed::transactional_id>("transactionalId", "", Domain::transactional_id);
    }

private:
    template <auto read>
    static bool has_value(Observed const& event, WantedValue const& wanted, Names const& /*names*/)
    {
        return equals(std::invoke(read, event), wanted);
    }
    static bool has_topic(Observed const& event, WantedValue const& wanted, Names const& names)
    {
        return is_topic_named(event.partition.topic, wanted.text, names);
    }
    static std::int32_t partition_number(Observed const& event)
    {
        return event.partition.partition;
    }
    template <auto list>
    static bool lists_topic(Observed const& event, WantedValue const& wanted, Names const& names)
    {
        return std::ranges::any_of(event.*list, [&](auto const& entry) {
            return is_topic_named(partition_in(entry).topic, wanted.text, names);
        });
    }
    template <auto list>
    static bool lists_partition(Observed const& event, WantedValue const& wanted,
                                Names const& names)
    {
        return std::ranges::any_of(event.*list, [&](auto const& entry) {
            TopicPartition const id = partition_in(entry);
            return wanted.number == id.partition &&
                   (!wanted.topic || is_topic_named(id.topic, *wanted.topic, names));
        });
    }
    static bool has_client(Observed const& event, WantedValue const& wanted, Names const& names)
    {
        return names.client(event.client) == wanted.text;
    }
    static BrokerId node_id(Observed const& event) { return event.node.id; }

    template <auto read>
    static Texts value_of(Observed const& event, Names const& /*names*/)
    {
        return {field_text(std::invoke(read, event))};
    }
    static Texts topic_of(Observed const& event, Names const& names)
    {
        return {names.topic(event.partition.topic)};
    }
    static Texts client_of(Observed const& event, Names const& names)
    {
        return {names.client(event.client)};
    }
    template <auto list>
    static Texts topics_in(Observed const& event, Names const& names)
    {
        Texts topics;
        for (auto const& entry : event.*list)
            topics.push_back(names.topic(partition_in(entry).topic));
        return topics;
    }
    template <auto list>
    static Texts numbers_in(Observed const& event, Names const& /*names*/)
    {
        Texts numbers;
        for (auto const& entry : event.*list)
            numbers.push_back(std::to_string(partition_in(entry).partition));
        return numbers;
    }

    EventRow row_;
};

}  // namespace odradek::kafka::event_notation
