// A child process. The destructor kills it, and so does the kernel if this process is killed.
#pragma once

#include <string>
#include <vector>

#include "sim/time.h"

namespace odradek::cli {

class Child {
public:
    struct Plan {
        std::vector<std::string> command;  // The program's name is looked up in PATH.
        std::string log;       // What it says is added to this file; empty: nobody reads it.
        bool piped{false};     // Its stdin and stdout are pipes to us; only stderr goes to the log.
        std::string folder{};  // Where it works; empty: where we do.
        bool outlives{false};  // Nothing that ends us ends it; its stdin is closed then.
    };

    // Starts it, in a process group of its own, so that Ctrl-C is for us alone. To be called by the
    // main thread: the kernel ends a child with the thread that started it. UserError (74) if it
    // cannot be started.
    explicit Child(Plan const& plan);
    ~Child();  // Kills it, with all that it has started.
    Child(Child&& other) noexcept;
    Child& operator=(Child&& other) noexcept;
    Child(Child const&) = delete;
    Child& operator=(Child const&) = delete;

    int pid() const { return pid_; }
    bool is_running();
    int exit_code();          // Once it has ended: its own, or 128 and the signal that ended it.
    void signal(int number);  // To it and to all that it has started.
    // Asks it to end (SIGTERM), and kills it if it still runs after `timeout`.
    void end(sim::Duration timeout);
    bool wait(sim::Duration timeout);  // Whether it has ended by then.

    // If it talks: where it hears us, and where it is heard.
    int in() const { return in_; }
    int out() const { return out_; }
    void close_in();  // It reads the end of its stdin.

private:
    void kill_and_close();

    int pid_{-1};
    bool ended_{true};
    int status_{0};
    int in_{-1};
    int out_{-1};
};

}  // namespace odradek::cli
