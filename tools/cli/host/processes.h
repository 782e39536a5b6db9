// A pool of worker processes, each a copy of this one. The death of a worker is reported as the
// result of its order, and a new worker takes its place.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "tools/cli/host/child_process.h"

namespace odradek::cli {

// A temporary file that disappears when it is closed. Returns its descriptor, or -1.
int nameless_file();
std::string end_of_file(int descriptor);  // Its last 64 KiB.

class Processes {
public:
    // An order and an answer are one line each. A worker calls `work` for one order at a time.
    using Work = std::function<std::string(std::string const& order)>;

    struct Done {
        std::string order;
        std::string answer;
        // If the worker ended without an answer: describe_end(), and the end of its stderr.
        std::string death{};
        std::string last_words{};
        bool is_partial{false};  // From send_partial(): the order is still in progress.
    };

    Processes(unsigned count, Work work);
    ~Processes();  // Kills the workers.
    Processes(Processes const&) = delete;
    Processes& operator=(Processes const&) = delete;

    bool has_room() const;  // For another order.
    bool at_work() const;
    std::vector<std::string> orders() const;  // The orders in progress.
    void give(std::string order);
    // Waits for an answer, a death, a signal or the timeout.
    std::vector<Done> wait(int milliseconds);
    // Sends an intermediate response from within `work`.
    static void send_partial(std::string const& line);

private:
    struct Worker {
        sim::Descriptor orders{};
        sim::Descriptor answers{};
        sim::Descriptor errors{};  // A nameless file.
        ChildProcess process{};
        std::string order{};
        std::string answer{};  // The part that has arrived.
        bool busy{false};
    };

    void start(Worker& worker);
    int serve(Pipe& orders, Pipe& answers);
    static bool read_answer(Worker& worker);  // Returns false if the worker has ended.
    static Done reap(Worker& worker);

    Work work_;
    std::vector<Worker> workers_;
    void (*on_broken_pipe_)(int);  // The previous handler, which the destructor restores.
};

}  // namespace odradek::cli
