// The engine: takes the next event, gives it to the process it is for, carries out what the process
// wished, folds everything into the digest. The whole running world is one value: copy the engine
// and the copy runs on independently.
//
// What the processes are is the model's business. A Model names:
//     Message, Observation      variants of the model
//     Process                   one copyable state machine with the handlers of sim/engine/node.h
//     static wire_size(Message), add_to(Digest&, Message), name_of(Message), timer_name(Timer)
//     static Process reborn(Process const& blueprint, Process const& dead)
//                               what a restart begins with, apart from the disk
// and, if the work of processes takes time:
//     Machine                   see sim/engine/machine.h
// and, if it can tell a message's size and the one word that add_to() adds in one go:
//     static SizeAndFingerprint measure(Message)
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/containers/fifo.h"
#include "sim/containers/numbered.h"
#include "sim/disk/disk.h"
#include "sim/engine/agenda.h"
#include "sim/engine/budget.h"
#include "sim/engine/clock.h"
#include "sim/engine/engine_failure.h"
#include "sim/engine/happening.h"
#include "sim/engine/machine.h"
#include "sim/engine/node.h"
#include "sim/engine/timers.h"
#include "sim/engine/work.h"
#include "sim/ensure.h"
#include "sim/network/network.h"
#include "sim/random/chance.h"
#include "sim/storage/storage.h"
#include "sim/trace/digest.h"
#include "sim/trace/fingerprint.h"

namespace odradek::sim {

enum class ProcessState : std::uint8_t {
    down,  // No process; its host may be up.
    running,
    paused,  // Stopped by a fault (a long garbage collection): inputs wait.
};

template <class Model>
class Engine {
public:
    using Message = typename Model::Message;
    using Observation = typename Model::Observation;
    using Process = typename Model::Process;
    using Machine = typename MachineOf<Model>::Type;
    using Out = Outbox<Message, Observation>;

    // `wall_begins`: what wall clocks that are right show when the run begins.
    explicit Engine(std::uint64_t seed, Instant wall_begins = {})
        : chance_(seed), wall_begins_(wall_begins - Instant{})
    {
    }

    // -- Building
    // `storage` keeps the disk's durable bytes; null: the disk does, in memory.
    HostId add_host(std::string name, std::string rack, DiskQuality disk,
                    Storage* storage = nullptr)
    {
        HostId const id = network_.add_host(name, std::move(rack));
        std::unique_ptr<Backend> backend =
            storage != nullptr ? storage->backend(id, name) : nullptr;
        hosts_.add(Host{Clock{}, Disk(id, std::move(disk), std::move(backend)), 0});
        return id;
    }
    // The run is over: every host that has power is shut down in order, for whoever looks at its
    // files afterwards. Not part of the run.
    void unmount_disks()
    {
        for (Host& host : hosts_)
            if (host.power_losses == 0)
                host.disk.unmount(now());
    }
    // The process is down until start().
    NodeId add_process(HostId host, std::string name, Process process)
    {
        NodeId const id{static_cast<std::uint16_t>(nodes_.size())};
        network_.add_node(id, host);
        Process blueprint = process;
        nodes_.add(id, host, std::move(name), std::move(blueprint), std::move(process))
            .has_true_clock = hosts_[host.value].has_true_clock;
        return id;
    }
    // From its next start on its work takes time.
    void set_machine(NodeId node, Machine machine);
    // These processes, which have machines, run on the same cores.
    void share_cores(std::vector<NodeId> const& nodes);

    // From its next start on it is this program: another version, say, over the same disk.
    void install(NodeId node, Process process)
    {
        ENSURE(!running(node), "a process must be stopped before its program is replaced");
        nodes_[node.value].blueprint = std::move(process);
    }

    // -- Reading
    Instant now() const { return agenda_.now(); }
    std::size_t node_count() const { return nodes_.size(); }
    std::size_t host_count() const { return hosts_.size(); }
    std::string const& name_of_node(NodeId node) const { return nodes_[node.value].name; }
    HostId host_of(NodeId node) const { return nodes_[node.value].host; }
    // The process's state as it was when it last ran; meaningful also while it is down or paused.
    Process const& process(NodeId node) const { return nodes_[node.value].process; }
    Process& process(NodeId node) { return nodes_[node.value].process; }
    // Null: it computes in no time.
    [[gnu::always_inline]] Machine const* machine(NodeId node) const
    {
        std::uint32_t const work = nodes_[node.value].work;
        return work != no_work ? &works_[work].machine : nullptr;
    }
    [[gnu::always_inline]] Machine* machine(NodeId node)
    {
        return const_cast<Machine*>(std::as_const(*this).machine(node));
    }
    [[gnu::always_inline]] ProcessState state(NodeId node) const
    {
        return nodes_[node.value].state;
    }
    [[gnu::always_inline]] bool running(NodeId node) const
    {
        return state(node) != ProcessState::down;
    }
    std::uint32_t incarnation(NodeId node) const { return nodes_[node.value].incarnation; }
    bool has_power(HostId host) const { return hosts_[host.value].power_losses == 0; }
    Disk& disk(HostId host) { return hosts_[host.value].disk; }
    Disk const& disk(HostId host) const { return hosts_[host.value].disk; }
    Clock& clock(HostId host)
    {
        if (std::exchange(hosts_[host.value].has_true_clock, false))
            for (Node& node : nodes_)
                node.has_true_clock = node.has_true_clock && node.host != host;
        return hosts_[host.value].clock;
    }
    Clock const& clock(HostId host) const { return hosts_[host.value].clock; }
    // What processes on that host are told (Env::wall).
    Instant wall(HostId host) const { return clock(host).wall(now()) + wall_begins_; }
    Network& network() { return network_; }
    Network const& network() const { return network_; }
    Chance& chance() { return chance_; }
    Agenda& agenda() { return agenda_; }
    Digest const& digest() const { return digest_; }
    std::uint64_t events_handled() const { return events_handled_; }
    std::size_t events_pending() const { return agenda_.size(); }

    // -- Listening. Changes nothing but what is told.
    void listen(Telling telling) { out_.listen(telling); }
    void listen(bool listening) { out_.listen(listening); }
    // How processes speak of each other.
    void introduce(std::shared_ptr<Who const> who) { out_.introduce(std::move(who)); }
    Who const& who() const { return out_.who(); }
    Happening const& last() const { return last_; }
    std::string& exit_reason() { return out_.exit_reason(); }
    std::vector<Note> const& notes() { return out_.notes(); }
    std::vector<Observation> const& observations() const { return out_.observations(); }
    // The notes and observations of the last handler call, for an owner that amends them.
    Out& output() { return out_; }

    // -- Running
    Instant next_time() const { return agenda_.next_time(); }
    // Is there an event at or before `end`?
    bool has_event_until(Instant end) const
    {
        return !agenda_.empty() && agenda_.next_time() <= end;
    }
    // Handles the next event; there must be one. An event of kind fault or tick is the owner's: it
    // is only taken, and the owner acts on last().event. Throws EngineFailure when a law of ours
    // breaks.
    void step();
    // Sees a network input before its process does. The message is null for a change of a
    // connection. If it returns true for a message, it has handled that in place of the process.
    using InputFilter =
        std::function<bool(Process&, Env const&, NetworkInput const&, Message const*, Out&)>;
    void step_with_filter(InputFilter const& filter);
    // Steps as far as the budget goes; `after(*this)` is called after each event and ends the run
    // by returning false. When time is up or nothing is left, time has passed to `until`.
    template <class After>
    Stop run(Budget const& budget, After&& after)
    {
        for (std::uint64_t handled = 0;; ++handled) {
            if (!has_event_until(budget.until)) {
                if (budget.until != Instant::never() && budget.until > now())
                    advance_to(budget.until);
                return agenda_.empty() ? Stop::nothing_left : Stop::time_is_up;
            }
            if (handled == budget.events)
                return Stop::events_used_up;
            step();
            if (!after(*this))
                return Stop::told_to;
        }
    }
    Stop run(Budget const& budget)
    {
        return run(budget, [](Engine&) { return true; });
    }
    // Without it no request is parked, and processes are told so (Env::reckons).
    void allow_reckoning(bool allowed)
    {
        reckons_ = allowed;
        network_.allow_parking(allowed);
    }
    // Lets time pass without events; for the end of a run.
    void advance_to(Instant time) { agenda_.advance_to(time); }
    // Asks for an event of the owner's own (kind fault or tick).
    void schedule(Instant time, EventKind kind, std::uint8_t aux, std::uint64_t payload)
    {
        agenda_.schedule(time, kind, aux, NodeId{}, payload);
    }

    // -- What can be done to processes and hosts
    void start(NodeId node);
    // The process is gone at once; the page cache stays.
    void crash(NodeId node);
    // Asks it to stop in order; it exits by itself.
    void shut_down(NodeId node) { schedule_process(node, ProcessEvent::shutdown); }
    void pause(NodeId node);
    void resume(NodeId node);
    // Every process of the host is gone and the page cache with it. Counted: the host has power
    // again when power_on() was called as often.
    std::vector<LostBytes> lose_power(HostId host, std::optional<PowerLoss> model = {});
    // The host is up; its processes are down until started.
    void power_on(HostId host);
    // Timers measure by the host's clock: call after changing it.
    void clock_changed(HostId host);
    // Ends a disk fault; what waited for a stalled disk goes on.
    void remove_disk_fault(HostId host, std::uint32_t fault);
    // Calls a handler of a running process outside its own events, as `what` in the story. False:
    // the process is down, paused or about to start, and was not called.
    template <class Handler>
    bool call(NodeId node, std::string_view what, Handler&& handler)
    {
        begin_output();
        Node& n = nodes_[node.value];
        if (n.state != ProcessState::running || !n.has_begun)
            return false;
        try {
            note_input(node, [&] { return std::string(what); });
            digest_.add(std::uint64_t{node.value} << 8 | called);
            Env const env = env_of(n);
            handler(n.process, env, out_);
            carry_out(n);
        } catch (BrokenLaw const& law) {
            fail(law);
        }
        return true;
    }

    // Whoever is about to disturb the world (a fault, or the end of one: links, processes, hosts,
    // clocks) says so first: what is parked is unparked, both ends are told while everything is as
    // it was. `told(node)` is called after each handler.
    void disturb(std::function<void(NodeId)> const& told);

    // -- For tests and the end of a run

    // ENSUREs that every message is in one place only: free, on the network, or waiting for a
    // paused process. Takes time in proportion to what is under way.
    void check_messages() const;
    // Messages on the network or waiting for a paused process.
    Message const& message(std::uint32_t handle) const { return messages_[handle]; }
    std::size_t messages_under_way() const { return messages_.size() - free_count_; }

private:
    enum class ProcessEvent : std::uint8_t { start, shutdown, backlog, worked, halted };
    static constexpr bool has_machines = !std::is_same_v<Machine, NoMachine>;
    static constexpr bool measures = requires(Message const& message) { Model::measure(message); };
    static constexpr std::uint32_t no_work = UINT32_MAX;
    static constexpr std::uint64_t called = 0xff;  // In the digest, instead of a kind of input.

    // An input for a process; kept while the process is paused.
    struct Input {
        enum class Kind : std::uint8_t {
            start,
            network,
            timer,
            flushed,
            disk_error,
            shutdown,
            read,
        } kind{};
        NetworkInput network;
        std::uint32_t timer{0};
        FileId file;
        DiskError error{};

        bool is_message() const
        {
            return kind == Kind::network && (network.kind == NetworkInput::Kind::request ||
                                             network.kind == NetworkInput::Kind::response);
        }
    };
    // Each event looks at another one: what all of them need comes first.
    struct alignas(64) Node {
        Node(NodeId number, HostId on, std::string known_as, Process initially, Process at_first)
            : id(number),
              host(on),
              process(std::move(at_first)),
              blueprint(std::move(initially)),
              name(std::move(known_as))
        {
        }

        // It is handed an input the moment that comes.
        bool is_ready() const
        {
            return state == ProcessState::running && work == no_work && !backlog_is_due;
        }

        NodeId id;
        HostId host;
        ProcessState state{ProcessState::down};
        bool has_begun{false};       // This incarnation has been given its start.
        bool backlog_is_due{false};  // An event that takes from the backlog is in the agenda.
        bool has_true_clock{true};   // As its host says.
        bool has_sockets{false};     // It is down, but its sockets are still open.
        std::uint32_t incarnation{0};
        std::uint32_t work{no_work};  // Into works_, if it has a machine.
        Timers timers;
        Process process;
        Fifo<Input> backlog;  // While the process runs it is empty, or due.
        Process blueprint;
        std::string name;
        std::optional<Timer> client_watch;  // Outbox::watch_clients()
    };
    struct alignas(64) Host {
        Clock clock;
        Disk disk;
        int power_losses{0};
        bool has_true_clock{true};  // Not handed out to be changed: it has the world's time.
    };
    // Something that goes on when the disk does: an operation on a stalled disk, or what a process
    // may not send before. Wishes of one handler call are next to each other.
    struct Stalled {
        NodeId node;
        std::uint64_t call{0};  // The handler call it belongs to.
        std::uint32_t held{0};  // The operation's number; 0: not an operation.
        Wish wish;
        std::optional<Message> message;
    };

    Instant monotonic(Node const& n) const
    {
        return n.has_true_clock ? now() : clock(n.host).monotonic(now());
    }
    [[gnu::always_inline]] Env env_of(Node const& n, Duration worked = {})
    {
        Host& host = hosts_[n.host.value];
        bool const is_true = n.has_true_clock;
        Instant const own = is_true ? now() : host.clock.monotonic(now());
        return {.self = n.id,
                .incarnation = n.incarnation,
                .now = own,
                .wall = (is_true ? own : host.clock.wall_at(own)) + wall_begins_,
                .chance = &chance_,
                .disk = &host.disk,
                .network = &network_,
                .disturbances = disturbances_,
                .world = now(),
                .drifts = !is_true && !host.clock.is_steady(),
                .worked = worked,
                .reckons = reckons_};
    }
    void begin_output()
    {
        out_.clear();
        last_.to_process = false;
        last_.is_message = false;
        if (!last_.what.empty())
            last_.what.clear();
    }
    template <class What>
    void note_input(NodeId node, What what)
    {
        last_.to_process = true;
        last_.node = node;
        if (out_.listening())
            say_input(what);
    }
    template <class What>
    void say_input(What what)
    {
        last_.what = what();
    }
    void schedule_process(NodeId node, ProcessEvent event)
    {
        agenda_.schedule(now(), EventKind::process, static_cast<std::uint8_t>(event), node,
                         nodes_[node.value].incarnation);
    }
    [[gnu::always_inline]] inline void on_network(Event const& event);
    void on_unusual_network(Event const& event);
    void on_process_event(Event const& event);
    [[gnu::always_inline]] inline void on_timer_event(Event const& event);
    void on_disk_event(Event const& event);
    inline void give(Node& node, Input const& input);
    void give_later(Node& node, Input const& input);
    void handle(Node& node, Input const& input);
    [[gnu::always_inline]] inline void handle_message(Node& node, NetworkInput const& input,
                                                      Duration worked);
    void handle_timer(Node& node, std::uint32_t number);
    Duration take_worked(Node const& node, RequestId request);
    void handle_connection(Node& node, Env const& env, NetworkInput const& input);
    void forget(Input const& input);
    void schedule_disk(NodeId node, Wish const& wish, std::uint32_t incarnation, Instant at,
                       DiskError error);
    [[gnu::always_inline]] void carry_out(Node& node)
    {
        ++calls_;
        if (!out_.wishes().empty())
            carry_out_wishes(node);
        free_dropped();
    }
    void carry_out_wishes(Node& node);
    void carry_out_after_disk(NodeId node, Wish wish, Instant ready, bool waits);
    [[gnu::always_inline]] inline void send(Node const& node, Wish const& wish, Message& message,
                                            Instant ready);
    bool carry_out_disk(NodeId node, Wish const& wish, Instant& ready, bool& waits);
    void carry_out_network(NodeId node, Wish const& wish, Message* message, Instant ready);
    void carry_out_parked(NodeId node, Wish const& wish);
    void stall(NodeId node, Wish const& wish, std::uint32_t held, Message* message);
    bool waits_in_line(NodeId node, Wish const& wish) const;
    static bool same_connection(Wish const& a, Wish const& b);
    static bool survives_disk_error(Wish& wish);
    [[gnu::noinline]] void on_client_gone(NodeId server);
    void forget_unread(NodeId node, Wish const& wish);
    void look_beside(Work<Machine, Input>& work);
    void work_on(NodeId node, Input const& input);
    void on_worked(NodeId node, std::uint32_t task);
    void schedule_work(NodeId node, std::uint32_t task);
    void go_on_working(NodeId node);
    Arriving<Message> arriving(NodeId node, Input const& input) const;
    void stand(NodeId node, Wish const& wish, Instant until);
    Instant leaves(Node const& node, Wish const& wish, Message const& message, std::uint64_t bytes,
                   Instant ready);
    void arm(Node& node, Timer timer, Duration delay);
    void schedule_timer(NodeId node, std::uint32_t slot);
    inline void schedule_timer(NodeId node, Timers::Slot& slot, std::uint32_t number, Instant when);
    void die(NodeId node, Duration socket_delay = {});
    void close_sockets(Node& node);
    [[noreturn]] void fail(BrokenLaw const& law) const;
    void add_free_message()
    {
        free_messages_.add();
        free_messages_[free_count_++] = static_cast<std::uint32_t>(messages_.size());
        messages_.add();
        if constexpr (measures)
            fingerprints_.add();
    }
    static SizeAndFingerprint measure(Message const& message)
    {
        if constexpr (measures)
            return Model::measure(message);
        else
            return {Model::wire_size(message), 0};
    }
    [[gnu::always_inline]] std::uint32_t keep(Message&& message, std::uint64_t fingerprint)
    {
        if (free_count_ == 0)
            add_free_message();
        std::uint32_t const handle = free_messages_[--free_count_];
        if constexpr (measures)
            fingerprints_[handle] = fingerprint;
        if constexpr (requires { message.take(message); })
            messages_[handle].take(message);
        else
            messages_[handle] = std::move(message);
        return handle;
    }
    [[gnu::always_inline]] void free_message(std::uint32_t handle)
    {
        if constexpr (requires { messages_[handle].reset(); })
            messages_[handle].reset();
        else
            messages_[handle] = Message{};
        free_messages_[free_count_++] = handle;
    }
    void free_dropped()
    {
        if (!network_.dropped().empty())
            free_all(network_.dropped());
    }
    void free_all(std::vector<std::uint32_t>& dropped)
    {
        for (std::uint32_t const handle : dropped)
            free_message(handle);
        dropped.clear();
    }

    Agenda agenda_;
    Chance chance_;
    Duration wall_begins_{};  // Since the beginning of all wall clocks.
    Network network_;
    Numbered<Host> hosts_;
    Numbered<Node> nodes_;
    std::vector<Work<Machine, Input>> works_;
    Numbered<Message> messages_;             // On their way; the network carries their index.
    Numbered<std::uint64_t> fingerprints_;   // Beside them, if the model measures.
    Numbered<std::uint32_t> free_messages_;  // Has room for all; the first free_count_ are.
    std::size_t free_count_{0};
    std::vector<Stalled> stalled_;      // In the order wished.
    std::vector<FileId> failed_files_;  // By the call that is being carried out.
    Digest digest_;
    Out out_;
    Happening last_;
    RecentEvents recent_;
    std::uint64_t events_handled_{0};
    std::uint64_t calls_{0};  // Of handlers.
    std::uint64_t disturbances_{0};
    bool reckons_{true};
    InputFilter const* filter_{nullptr};  // Only during step_with_filter().
};

}  // namespace odradek::sim
