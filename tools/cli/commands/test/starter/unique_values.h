// Turns a value of the user's example into a template that gives each item a value of its own.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace odradek::cli {

// True if the template has {id}, {id:MASK} or {uuid}.
bool has_marks(std::string_view text);

// Keeps the length of an ID, its words such as "order-", and the kind of character at each place.
// Nothing if that leaves too few values for a run, as in "order-1".
std::optional<std::string> marked_in_place(std::string const& id);

// Keeps the form of a number, UUID or address, but appends a counter to any other text.
std::string marked_with_counter(std::string text);

}  // namespace odradek::cli
