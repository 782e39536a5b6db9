// Trace notes, with which a process explains its decisions. The process emits a trace event (a
// `Fact`), which is a struct with the inputs of the decision. An overload of words_of() formats it.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/id.h"

namespace odradek::sim {

// The entity that a note concerns. The model defines the kinds.
struct Subject {
    std::uint16_t kind{0};
    std::string name;

    auto operator<=>(Subject const&) const = default;
};

// Identifies a kind of decision regardless of its names and numbers, to detect repetitions.
struct Gist {
    std::uint32_t fact{0};  // The number_of_type() of the fact, or 0.
    std::uint8_t sense{0};  // Distinguishes the meanings of one fact type.

    explicit operator bool() const { return fact != 0; }
    auto operator<=>(Gist const&) const = default;
};

struct Note {
    Note() = default;
    Note(std::string text) : line(std::move(text)) {}

    std::string line;  // The trace line: lower case, present tense, no full stop.
    // The same as a sentence for beginners. nullopt means that `line` is plain enough, and an empty
    // string that the note is redundant for them.
    std::optional<std::string> plain{};
    std::vector<Subject> about{};
    // The subject of a decision that takes effect later, when this process emits the observation.
    // It need not be repeated in `about`.
    std::optional<Subject> decides{};
    // The lengths of the prefixes that only name the subject, as in "orders-0: lead from epoch 3
    // on". Output that has already named the subject skips them.
    struct Heading {
        std::size_t line{0};
        std::size_t plain{0};
    } heading{};
    Gist gist{};
};

// Maps the numeric IDs of processes to display names.
class Who {
public:
    Who() = default;
    Who(Who const&) = default;
    Who& operator=(Who const&) = default;
    virtual ~Who() = default;

    virtual std::string process(NodeId node) const;
    // `id` is the ID that the model's own messages use.
    virtual std::string member(std::int32_t id) const;
};

// The default mapping, which names processes by their numbers.
std::shared_ptr<Who const> const& nobody_known();

template <class Fact>
concept HasWords =
    requires(Fact const& fact, Who const& node_names) { words_of(fact, node_names); };

// FNV-1a of the type's name.
template <class Type>
constexpr std::uint32_t number_of_type()
{
    std::uint32_t number = 2166136261U;
    for (char const c : std::string_view(__PRETTY_FUNCTION__))
        number = (number ^ static_cast<unsigned char>(c)) * 16777619U;
    return number;
}

// Builds a note with words_of(fact, node_names), which is found by argument-dependent lookup.
template <HasWords Fact>
Note note_of(Fact const& fact, Who const& node_names)
{
    static constexpr std::uint32_t type = number_of_type<Fact>();
    Note note = words_of(fact, node_names);
    note.gist.fact = type;
    return note;
}

// The trace level: off, decisions with their reasons, or also routine progress.
enum class Telling : std::uint8_t { nothing, decisions, everything };

}  // namespace odradek::sim
