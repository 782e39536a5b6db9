// What a process says of a decision, for who follows the story of a run.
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

// What something is said of. Which kinds there are is the model's business.
struct Subject {
    std::uint16_t kind{0};
    std::string name;

    auto operator<=>(Subject const&) const = default;
};

// Which decision it is, whatever names and numbers are in it: by it is known what is decided again.
struct Gist {
    std::uint32_t fact{0};  // The type of it; 0: there is none.
    std::uint8_t sense{0};  // Which of several things a fact of that type may say.

    explicit operator bool() const { return fact != 0; }
    auto operator<=>(Gist const&) const = default;
};

struct Note {
    Note() = default;
    Note(std::string text) : line(std::move(text)) {}

    std::string line;  // Of the story: lower case, present tense, no full stop.
    // The same in a sentence for who does not know the system yet; none: the line is plain enough.
    // Empty: to them it says nothing that is not said anyway.
    std::optional<std::string> plain{};
    std::vector<Subject> about{};
    // What is decided here and comes to pass later, when this process states it as a fact. It need
    // not stand in `about`, too.
    std::optional<Subject> decides{};
    // So many characters in front only name what it is about, as in "orders-0: lead from epoch 3
    // on": whoever has said that already begins behind them.
    struct Heading {
        std::size_t line{0};
        std::size_t plain{0};
    } heading{};
    Gist gist{};
};

// What processes are called. They know each other by numbers.
class Who {
public:
    Who() = default;
    Who(Who const&) = default;
    Who& operator=(Who const&) = default;
    virtual ~Who() = default;

    virtual std::string process(NodeId node) const;
    // By the number that it has in the model's own messages.
    virtual std::string member(std::int32_t id) const;
};

// Gives them their numbers.
std::shared_ptr<Who const> const& nobody_known();

template <class Fact>
concept HasWords = requires(Fact const& fact, Who const& who)
{
    words_of(fact, who);
};

// FNV-1a of the type's name.
template <class Type>
constexpr std::uint32_t number_of_type()
{
    std::uint32_t number = 2166136261U;
    for (char const c : std::string_view(__PRETTY_FUNCTION__))
        number = (number ^ static_cast<unsigned char>(c)) * 16777619U;
    return number;
}

// A fact in the words of words_of(fact, who), which is found beside its type.
template <HasWords Fact>
Note note_of(Fact const& fact, Who const& who)
{
    static constexpr std::uint32_t type = number_of_type<Fact>();
    Note note = words_of(fact, who);
    note.gist.fact = type;
    return note;
}

// How much is told: nothing; what was decided and why; or routine too (every high tide of a
// counter).
enum class Telling : std::uint8_t { nothing, decisions, everything };

}  // namespace odradek::sim
