// The protocol states that a search has reached, each with a run that leads to it.
#pragma once

#include <map>
#include <memory>

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::guided {

struct Path {
    std::vector<Move> moves;  // In the order of time.
    std::vector<std::weak_ptr<Cluster const>> snapshots;
};

// The point at which a run reached a state.
struct Visit {
    std::shared_ptr<Path> path;
    sim::Instant time;
    std::size_t move_count{0};
    std::size_t signal{0};
    std::uint64_t context{0};
    Focus focus;
};

// A state is a signal in a context. Signals are numbered in the order of their discovery.
class Archive {
public:
    std::size_t number_of(std::uint64_t signal_key);
    void add_run(std::vector<Visit> const& visits, Random& random);
    // Prefers states that few runs have reached or branched from. Needs at least one state.
    Visit choose(Random& random);
    std::size_t state_count() const { return state_count_; }

private:
    struct Usage {
        std::uint64_t runs{0};
        std::uint64_t last_run{0};
        std::uint64_t branches{0};

        void count(std::uint64_t run);
        std::uint64_t weight() const;
    };
    struct Entry : Usage {
        Visit visit;
    };
    struct Group : Usage {
        std::map<std::uint64_t, std::size_t> by_context;
        std::vector<Entry> entries;
    };

    std::map<std::uint64_t, std::size_t> numbers_;
    std::vector<Group> groups_;  // By signal.
    std::size_t state_count_{0};
    std::uint64_t runs_{0};
};

}  // namespace odradek::kafka::guided
