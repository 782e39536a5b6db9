// Histories made by a log that is right have nothing wrong with them; one thing put wrong is found.
#include <map>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "sim/random/chance.h"
#include "tests/model/check/history/told.h"

namespace odradek::kafka::history::test {

namespace {

constexpr sim::Site site("history");
constexpr int keys = 3;

// What clients do to logs that keep every promise. A message is written and read in the moment in
// which its operation completes.
class Clients {
public:
    explicit Clients(std::uint64_t seed) : chance_(seed) {}

    std::string play(int operations)
    {
        for (int i = 0; i < operations; ++i)
            act(below(4));
        for (auto const& [process, operation] : open_)
            complete(process, operation);
        open_.clear();
        // Jepsen's final polls: somebody reads everything.
        std::string all = "9 ok poll";
        for (int key = 0; key < keys; ++key)
            for (std::size_t at = 0; at < logs_[key].size(); ++at)
                all += " " + logs_[key][at];
        return events_ + all + "\n";
    }

private:
    enum class Does { sends, polls, both };

    int below(int n) { return static_cast<int>(chance_.below(site, 0, static_cast<unsigned>(n))); }

    void act(int process)
    {
        auto const open = open_.find(process);
        if (open != open_.end()) {
            complete(process, open->second);
            open_.erase(open);
            return;
        }
        open_[process] = static_cast<Does>(below(3));
        events_ += std::to_string(process) + " invoke\n";
    }

    void complete(int process, Does does)
    {
        // fail, info, or ok, mostly; nobody knows whether an info has happened.
        int const fate = below(10);
        bool const happens = fate != 0 && (fate != 1 || below(2) == 0);
        std::string steps;
        if (does != Does::sends)
            steps += poll(process, fate > 1);
        if (does != Does::polls)
            steps += send(happens, fate);
        events_ += std::to_string(process) +
                   (fate == 0   ? " fail"
                    : fate == 1 ? " info"
                                : " ok") +
                   steps + "\n";
    }

    std::string poll(int process, bool moves_on)
    {
        std::string text = " poll";
        for (int key = 0; key < keys; ++key) {
            std::size_t& position = positions_[{process, key}];
            std::size_t const end = std::min(logs_[key].size(), position + below(4));
            for (std::size_t at = position; at < end; ++at)
                text += " " + logs_[key][at];
            position = moves_on ? end : position;
        }
        return text;
    }

    std::string send(bool happens, int fate)
    {
        std::string text = " send";
        for (int i = 0; i <= below(3); ++i) {
            int const key = below(keys);
            std::string const name(1, static_cast<char>('x' + key));
            std::string const value = "=" + std::to_string(++values_);
            offsets_[key] += 1 + below(2);  // Markers and the like leave holes.
            std::string const place = name + "@" + std::to_string(offsets_[key]) + value;
            if (happens)
                logs_[key].push_back(place);
            text += " " + (fate > 1 && below(4) != 0 ? place : name + value);
        }
        return text;
    }

    sim::Chance chance_;
    std::string events_;
    std::map<int, Does> open_;                              // By process.
    std::map<std::pair<int, int>, std::size_t> positions_;  // By process and key.
    std::vector<std::string> logs_[keys];                   // "x@7=12"
    int offsets_[keys]{};
    int values_{0};
};

// Without what Kafka allows.
std::string wrong_in(std::string const& events)
{
    History const history = told(events);
    std::string text;
    for (Kind const kind : find_anomalies(history, {}).kinds())
        if (!is_allowed(kind, {}))
            text += std::string{to_string(kind)} + " ";
    return text;
}

}  // namespace

TEST_CASE("clients of logs that keep every promise leave a history without an error")
{
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        CAPTURE(seed);
        CHECK(wrong_in(Clients(seed).play(60)) == "");
    }
}

TEST_CASE("one thing that goes wrong in a good history is found")
{
    struct Row {
        char const* kind;
        char const* more;
    };
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        CAPTURE(seed);
        std::string const good = Clients(seed).play(60);
        for (Row const& row : {
                 Row{"lost-write ", "8 ok send x@900=a x@901=b\n9 ok poll x@901=b"},
                 Row{"unseen ", "8 ok send x@900=a"},
                 Row{"G1a ", "8 fail send x=a\n9 ok poll x@900=a"},
                 Row{"phantom-read ", "9 ok poll x@900=a"},
                 Row{"precommitted-read ", "8 ok send x@900=a poll x@900=a"},
                 Row{"inconsistent-offsets ",
                     "8 ok send x@900=a x@900=b\n9 ok poll x@900=a x@900=b"},
                 Row{"duplicate ", "8 ok send x@900=a\n9 ok poll x@900=a x@901=a"},
                 Row{"int-nonmonotonic-send ",
                     "8 ok send x@901=a x@900=b\n9 ok poll x@900=b x@901=a"},
                 Row{"nonmonotonic-send ",
                     "8 ok send x@901=a\n8 ok send x@900=b\n9 ok poll x@900=b x@901=a"},
                 Row{"int-nonmonotonic-poll ", "8 ok send x@900=a\n9 ok poll x@900=a x@900=a"},
                 Row{"int-poll-skip ",
                     "8 ok send x@900=a x@901=b x@902=c\n9 ok poll x@900=a x@902=c poll\n"
                     "7 ok poll x@901=b"},
                 Row{"nonmonotonic-poll ",
                     "8 ok send x@900=a\n9 ok poll x@900=a\n9 ok poll x@900=a"},
                 Row{"poll-skip ",
                     "8 ok send x@900=a x@901=b\n9 ok poll x@901=b\n7 ok poll x@900=a"},
                 Row{"G1c ", "7 invoke\n8 invoke\n7 ok send x@900=a poll y@900=b\n"
                             "8 ok send y@900=b poll x@900=a"},
                 Row{"G1c-realtime ", "9 ok poll x@900=a\n8 ok send x@900=a"},
             }) {
            CAPTURE(row.kind);
            CHECK((" " + wrong_in(good + row.more)).find(" " + std::string{row.kind}) !=
                  std::string::npos);
        }
    }
}

}  // namespace odradek::kafka::history::test
