#include "model/scenario/conditions/event_table.h"

#include <algorithm>

#include "model/scenario/conditions/event_notation.h"

namespace odradek::kafka {

EventField const* EventRow::field(std::string_view field_name) const
{
    auto const found = std::ranges::find(fields, field_name, &EventField::name);
    return found == fields.end() ? nullptr : &*found;
}

std::vector<EventRow> const& event_rows()
{
    static std::vector<EventRow> const rows = [] {
        std::vector<EventRow> all = event_notation::server_events();
        all.append_range(event_notation::client_events());
        return all;
    }();
    return rows;
}

EventRow const* find_event(std::string_view name)
{
    auto const found = std::ranges::find(event_rows(), name, &EventRow::name);
    return found == event_rows().end() ? nullptr : &*found;
}

bool event_has(std::string_view name, EventRow::Trait trait)
{
    EventRow const* const row = find_event(name);
    return row != nullptr && row->has(trait);
}

std::vector<Word> const& known_events()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all;
        for (EventRow const& row : event_rows())
            all.push_back({row.name, row.doc, row.need != Need::unsupported});
        return all;
    }();
    return words;
}

std::vector<Word> const& known_event_fields()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all;
        for (EventRow const& row : event_rows())
            for (EventField const& field : row.fields)
                if (find_word(all, field.name) == nullptr)
                    all.push_back({field.name, field.doc});
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
