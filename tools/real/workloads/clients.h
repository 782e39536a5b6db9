// The clients of a scenario on a real cluster: Kafka's own, from Java, all in one process, with an
// admin client beside them. They are told what to do and say what they did in lines of JSON
// (tools/real/clients/README.md). What stands in an order: client_orders.h.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "sim/time.h"
#include "tools/real/host/child.h"

namespace odradek::cli {

struct KafkaHome;
class RealClock;

class Clients {
public:
    // Compiles the Java program first, where this Kafka has not seen it yet. `bootstrap`: as Kafka
    // writes it, the doors of all brokers; `folder`: where its log goes. `apart`: clients with a
    // process of their own, because they will stand still. The admin can be asked at once; it
    // creates the topics.
    Clients(KafkaHome const& home, std::string const& bootstrap, std::string const& folder,
            std::vector<std::string> const& apart = {});
    // Whatever still runs is killed.
    ~Clients();
    Clients(Clients const&) = delete;
    Clients& operator=(Clients const&) = delete;

    // Time 0 is set. Before it no client is started.
    void begin(RealClock const& clock);
    // Gives the order a number and writes it; does not wait.
    std::int64_t order(nlohmann::json order);
    // Readable when there is something to hear.
    int out() const { return heard_from_; }
    // What was said since: facts, and answers to orders. Does not wait. Each client's facts come in
    // order; those of several may be a little late.
    std::vector<nlohmann::json> heard();
    // Waits for the answer; what is said meanwhile is kept for heard(). No answer in that time
    // counts as REQUEST_TIMED_OUT.
    nlohmann::json ask(nlohmann::json order, sim::Duration patience);
    // Waits until all is here that was said before, for heard(): they speak faster than we read
    // when there are many records.
    void catch_up(sim::Duration patience);
    // One of those apart stands still, as in a long garbage collection, and goes on.
    void pause(std::string const& client);
    void resume(std::string const& client);
    bool is_running();
    // The end of its log, for who must say why it is gone.
    std::string last_words() const;

private:
    struct Process {
        Child child;
        std::string rest;  // Of a line that has yet to come.
    };
    Process& process_of(nlohmann::json const& order);
    void write(Process& to, nlohmann::json const& order);
    void listen(sim::Duration patience);

    std::string log_;
    std::vector<Process> processes_;            // The first has the admin.
    std::map<std::string, std::size_t> apart_;  // Which of them is whose.
    std::vector<nlohmann::json> kept_;
    std::int64_t last_order_{0};
    int heard_from_{-1};
};

}  // namespace odradek::cli
