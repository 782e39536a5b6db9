// Per-reader state for checkers. A reader is a consumer group or a standalone consumer. Readers are
// numbered, so that each poll finds its state by client without comparing names.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace odradek::kafka::check {

struct ReaderName {
    std::string group;
    std::uint32_t client{0};  // Only for a standalone consumer.

    auto operator<=>(ReaderName const&) const = default;
};

// Adding a reader invalidates references to the state of the others.
template <class State>
class Readers {
public:
    // Attributes the client's later reads to the group.
    void join(std::uint32_t client, std::string const& group)
    {
        std::size_t const number = number_of({group, 0});
        reader_index_of(client) = number;
    }
    bool is_member(std::uint32_t client) const
    {
        return client < by_client_.size() && by_client_[client] != no_reader &&
               !readers_[by_client_[client]].name.group.empty();
    }

    // Creates the state on first use.
    State& of_client(std::uint32_t client) { return reader_of(client).state; }
    State& of_group(std::string const& group) { return readers_[number_of({group, 0})].state; }
    ReaderName const& name_of(std::uint32_t client) { return reader_of(client).name; }
    // Returns null for an unknown reader.
    State const* find(ReaderName const& name) const
    {
        auto const entry = numbers_.find(name);
        return entry == numbers_.end() ? nullptr : &readers_[entry->second].state;
    }

    // Calls visit(ReaderName const&, State&) in the order of names.
    template <class Visit>
    void for_each(Visit&& visit)
    {
        for (auto const& [name, number] : numbers_)
            visit(name, readers_[number].state);
    }
    template <class Visit>
    void for_each(Visit&& visit) const
    {
        for (auto const& [name, number] : numbers_)
            visit(name, readers_[number].state);
    }

private:
    static constexpr std::size_t no_reader = SIZE_MAX;
    struct Reader {
        ReaderName name;
        State state;
    };

    std::size_t number_of(ReaderName const& name)
    {
        auto const [entry, is_new] = numbers_.try_emplace(name, readers_.size());
        if (is_new)
            readers_.push_back({name, State{}});
        return entry->second;
    }
    std::size_t& reader_index_of(std::uint32_t client)
    {
        if (by_client_.size() <= client)
            by_client_.resize(client + std::size_t{1}, no_reader);
        return by_client_[client];
    }
    Reader& reader_of(std::uint32_t client)
    {
        std::size_t& number = reader_index_of(client);
        if (number == no_reader)
            number = number_of({"", client});
        return readers_[number];
    }

    std::vector<Reader> readers_;
    std::map<ReaderName, std::size_t> numbers_;
    std::vector<std::size_t> by_client_;
};

}  // namespace odradek::kafka::check
