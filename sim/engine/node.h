// What a process is given (Env) and what it may ask for (Out). A process is a state machine:
// (state, now, one input) -> state', wishes. It holds no clock, no thread, no dice and no pointer
// to another process. Wishes are data; the engine carries them out, in the order written, after the
// handler has returned.
//
// Choices at run time are made with env.below (keyed by who asks and how often before, so that they
// move no other choice), delays with out.arm. Nothing else decides.
//
// A process type offers these handlers (all of them take Env const& and Out&):
//     on_start(env, out)                         a new incarnation begins
//     on_connected(env, peer, out)               a connection asked for is open
//     on_disconnected(env, peer, reason, out)    ... or is not, or is no more
//     on_request(env, request, message, out)     answer once with reply or finish
//     on_response(env, peer, correlation, message, out)
//     on_timer(env, timer, out)
//     on_flushed(env, file, out)                 a flush asked for with notice is durable
//     on_disk_error(env, file, error, out)       what depended on it was dropped: see Outbox
//     on_shutdown(env, out)                      asked to stop in order; ends with out.exit()
// and, if it reads from the device:
//     on_read(env, file, out)                    what was asked for has come
// and, if it or its peers park requests (sim/network/network.h):
//     on_parked(env, peer, correlation, out)     the server has parked a request of ours
//     on_unparked(env, request, round, out)      a request we parked is real again, and how far
//     on_unparked(env, peer, round, out)         the same, as the client learns it
// What is under way then must be named: out.answer_under_way, out.request_under_way.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/containers/ref.h"
#include "sim/disk/disk.h"
#include "sim/id.h"
#include "sim/network/connection.h"
#include "sim/random/chance.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::sim {

class Network;

// A timer of one process: what it is for, and of which instance (a peer, a partition). Arming it
// again moves it; a timer fires once.
struct Timer {
    std::uint16_t kind{0};
    std::uint32_t index{0};

    auto operator<=>(Timer const&) const = default;
};

// What a handler may read of the world.
struct Env {
    NodeId self;
    std::uint32_t incarnation{0};  // 1 for the first life of the process.
    Instant now;                   // The host's monotonic clock: drifts, may freeze, never steps.
    Instant wall;  // The host's wall clock: offset and steps too. For record timestamps.
    Chance* chance{nullptr};
    Disk* disk{nullptr};
    Network* network{nullptr};
    std::uint64_t disturbances{0};  // How often something has disturbed the world so far.
    Instant world;                  // For the network alone.
    bool drifts{false};             // The host's clock has a rate of its own, or stands still.
    // So long its machine's threads have worked for the connection of the request that is handed
    // over, since they were last asked.
    Duration worked{};
    bool reckons{true};  // False: what it could work out for many at once it does one by one.

    // Whether the connection that the request came over is still open at this process's end.
    bool is_open(RequestId request) const;
    // Opens or closes the port of this process, at once; see Network::set_listening().
    void set_listening(bool is_listening, std::uint32_t other_port = 0) const;
    // Whether a request may be parked now, as far as the world is concerned.
    bool may_park(RequestId request) const;
    // How far a request is that is parked, or was until this instant: one of a client, or one's own
    // that its server has parked.
    std::optional<ParkedRound> parked(RequestId request) const;
    std::optional<ParkedRound> parked(Peer server) const;
    // One decision of this process, keyed by (seed, site, process, ordinal): uniform in [0, n).
    std::uint64_t below(Site site, std::uint64_t n) const
    {
        return chance->below(site, self.value, n);
    }
    // Uniform in [low, high].
    Duration between(Site site, Duration low, Duration high) const
    {
        return {low.ns + static_cast<std::int64_t>(
                             below(site, static_cast<std::uint64_t>(high.ns - low.ns) + 1))};
    }

    // The file of that path on the process's own disk; made empty if there is none.
    FileId open(std::string_view path) const { return disk->open(path); }
    // What the page cache holds of it.
    LongList<Extent> const& read(FileId file) const { return disk->extents(file); }
};

enum class WishKind : std::uint8_t {
    connect,
    close,
    send,
    reply,
    tell,
    finish,
    hang_up,
    mute,
    arm,
    cancel,
    create,
    append,
    truncate,
    flush,
    replace,
    remove,
    rename,
    read,
    load,
    exit,
    close_connections,
    park,
    unpark,          // As the client.
    unpark_request,  // As the server.
    answer_under_way,
    request_under_way,
    watch_clients,
};

// A new path of a file.
class PathText final : public Blob {
public:
    explicit PathText(std::string path) : text(std::move(path)) {}
    std::uint64_t size() const override { return text.size(); }
    void write_to(std::string& bytes) const override { bytes += text; }

    std::string text;
};

// One wish; which fields count depends on the kind.
struct Wish {
    WishKind kind{};
    bool notify{false};           // flush, read: tell when it is complete
    Peer peer;                    // connect, close, send, unpark, request_under_way
    Timer timer;                  // arm, cancel, watch_clients
    FileId file;                  // disk wishes
    std::int32_t correlation{0};  // send, request_under_way
    std::uint32_t index{0};  // what is sent: into messages(); append, replace, rename: blobs();
                             // park: bytes of the answer; flush: the further flushes
    RequestId request;       // reply, tell, finish, hang_up, mute, and of parked requests
    // arm: on the process's own clock; park: how long each answer waits; mute, exit: so long
    Duration delay;
    // truncate: how many stay; read, load: bytes; park: bytes of the request
    std::uint64_t extents{0};
    std::uint64_t from{0};  // load: the first byte
};

// The wishes of one handler call. `Message` and `Observation` are the model's own variants.
template <class Message, class Observation>
class Outbox {
public:
    // -- Network
    void connect(Peer peer) { add(WishKind::connect).peer = peer; }
    void close(Peer peer) { add(WishKind::close).peer = peer; }
    // Over an open connection; a request sent over one that is not open is lost in silence.
    template <class Value = Message>
    void send(Peer peer, std::int32_t correlation, Value&& message)
    {
        Wish& wish = add(WishKind::send);
        wish.peer = peer;
        wish.correlation = correlation;
        wish.index = static_cast<std::uint32_t>(messages_.size());
        messages_.emplace_back(std::forward<Value>(message));
    }
    template <class Value = Message>
    void reply(RequestId request, Value&& message)
    {
        Wish& wish = add(WishKind::reply);
        // By its parts: as a whole it is copied through memory, and waits for itself there.
        wish.request.connection = request.connection;
        wish.request.generation = request.generation;
        wish.request.correlation = request.correlation;
        wish.request.client = request.client;
        wish.index = static_cast<std::uint32_t>(messages_.size());
        messages_.emplace_back(std::forward<Value>(message));
    }
    // The request needs no answer (acks=0): go on to the next of that connection.
    void finish(RequestId request) { add(WishKind::finish).request = request; }
    void hang_up(RequestId request) { add(WishKind::hang_up).request = request; }
    // Closes the connections of the ports that Env::set_listening() has closed. Waits for no disk.
    void close_connections() { add(WishKind::close_connections); }
    // For the rest of this incarnation, `timer` fires whenever a connection from a client may have
    // ended. Env::is_open() identifies the connection.
    void watch_clients(Timer timer) { add(WishKind::watch_clients).timer = timer; }
    // For so long from now on nothing more is read from the connection that the request came over.
    void mute(RequestId request, Duration length)
    {
        Wish& wish = add(WishKind::mute);
        wish.request = request;
        wish.delay = length;
    }
    // Out of turn, over the connection that the request came over: the answer to one that was
    // finished before, or what nobody asked for. The client takes it for the response to
    // `request.correlation`.
    void tell(RequestId request, Message message)
    {
        Wish& wish = add(WishKind::tell);
        wish.request = request;
        wish.index = static_cast<std::uint32_t>(messages_.size());
        messages_.push_back(std::move(message));
    }

    // Instead of answering it emptily now and being sent it again, and again. Only what
    // env.may_park() allows.
    void park(RequestId request, Parking parking)
    {
        Wish& wish = add(WishKind::park);
        wish.request = request;
        wish.delay = parking.wait;
        wish.extents = parking.request_bytes;
        wish.index = static_cast<std::uint32_t>(parking.answer_bytes);
    }
    // We have something new to ask a server that has parked our request; or to answer. The other
    // end is told. What is under way then (env.parked) must be named next. Waits for no disk: it
    // left when it left.
    void unpark(Peer peer) { add(WishKind::unpark).peer = peer; }
    void unpark(RequestId request) { add(WishKind::unpark_request).request = request; }
    void answer_under_way(RequestId request, Message message)
    {
        Wish& wish = add(WishKind::answer_under_way);
        wish.request = request;
        wish.index = static_cast<std::uint32_t>(messages_.size());
        messages_.push_back(std::move(message));
    }
    void request_under_way(Peer peer, std::int32_t correlation, Message message)
    {
        Wish& wish = add(WishKind::request_under_way);
        wish.peer = peer;
        wish.correlation = correlation;
        wish.index = static_cast<std::uint32_t>(messages_.size());
        messages_.push_back(std::move(message));
    }

    // -- Time
    // `delay` is measured on the process's own clock; negative counts as zero.
    void arm(Timer timer, Duration delay)
    {
        Wish& wish = add(WishKind::arm);
        wish.timer = timer;
        wish.delay = delay;
    }
    void cancel(Timer timer) { add(WishKind::cancel).timer = timer; }

    // -- Disk. Network wishes written after one of these wait until it is complete. If it fails,
    // on_disk_error follows, and of the wishes after it those for the same file and requests are
    // dropped. A response becomes the model's error response, or else a closed connection. Timers
    // wait for nothing and always count.
    // The file is there from here on, as after env.open(): for one that an earlier wish removes.
    void create(FileId file) { add(WishKind::create).file = file; }
    void append(FileId file, Ref<Blob> blob)
    {
        Wish& wish = add(WishKind::append);
        wish.file = file;
        wish.index = static_cast<std::uint32_t>(blobs_.size());
        blobs_.push_back(std::move(blob));
    }
    void truncate(FileId file, std::uint64_t extents)
    {
        Wish& wish = add(WishKind::truncate);
        wish.file = file;
        wish.extents = extents;
    }
    // fsync. With notice, on_flushed follows when it is durable. See Disk::flush().
    void flush(FileId file, bool notify = false, std::uint32_t further_flushes = 0)
    {
        Wish& wish = add(WishKind::flush);
        wish.index = further_flushes;
        wish.file = file;
        wish.notify = notify;
    }
    // So many bytes from the device, not from the page cache; on_read follows when they have come.
    // What they are, env.read(file) tells at any time: this is what it costs.
    void read(FileId file, std::uint64_t bytes)
    {
        Wish& wish = add(WishKind::read);
        wish.file = file;
        wish.extents = bytes;
        wish.notify = true;
    }
    // What is sent next has bytes `from`.. of the file in it: it leaves when those that the page
    // cache has not have come from the device. Costs nothing where the host has room for all.
    void load(FileId file, std::uint64_t from, std::uint64_t bytes)
    {
        Wish& wish = add(WishKind::load);
        wish.file = file;
        wish.from = from;
        wish.extents = bytes;
    }
    // A small file replaced whole and durably (temporary file, fsync, rename, fsync of the
    // directory).
    void replace(FileId file, Ref<Blob> blob)
    {
        Wish& wish = add(WishKind::replace);
        wish.file = file;
        wish.index = static_cast<std::uint32_t>(blobs_.size());
        blobs_.push_back(std::move(blob));
    }
    void remove(FileId file) { add(WishKind::remove).file = file; }
    // No other file may have that path.
    void rename(FileId file, std::string path)
    {
        Wish& wish = add(WishKind::rename);
        wish.file = file;
        wish.index = static_cast<std::uint32_t>(blobs_.size());
        blobs_.push_back(share<PathText>(std::move(path)));
    }

    // -- The process itself

    // The process ends here, in order or halting; later wishes do not count. Nothing is waited for:
    // what was to leave after disk work is not sent. Who wants that, exits when it is done.
    void exit() { add(WishKind::exit); }
    // Like exit(), but the sockets stay open for `delay`, and nothing reads from them.
    void halt(Duration delay) { add(WishKind::exit).delay = delay; }

    // -- The story

    // What was decided and the facts that decided it. The words are those of words_of(fact, who),
    // which is found beside the fact's type; they are made only when somebody listens.
    template <HasWords Fact>
    void note(Fact const& fact)
    {
        constexpr std::uint32_t type = number_of_type<Fact>();
        if (tracks_coverage_)
            add_note_type(type);
        if (listening())
            notes_.push_back(note_of(fact, *who_));
    }
    // A note that says why the process exits. Its line is kept even if nobody listens.
    template <HasWords Fact>
    void note_exit_reason(Fact const& fact)
    {
        note(fact);
        exit_reason_ = note_of(fact, *who_).line;
    }
    // The same as note() for routine that happens all the time: told only to those who want
    // everything.
    template <HasWords Fact>
    void detail(Fact const& fact)
    {
        if (telling_ == Telling::everything)
            notes_.push_back(note_of(fact, *who_));
    }
    bool listening() const { return telling_ != Telling::nothing; }
    // A fact for judges, metrics and `when` conditions.
    template <class Fact = Observation>
    void observe(Fact&& fact)
    {
        observations_.emplace_back(std::forward<Fact>(fact));
    }

    // -- For the engine and for tests
    std::vector<Wish> const& wishes() const { return wishes_; }
    std::vector<Wish>& wishes() { return wishes_; }
    std::vector<Message>& messages() { return messages_; }
    std::vector<Message> const& messages() const { return messages_; }
    std::vector<Ref<Blob>>& blobs() { return blobs_; }
    std::vector<Note>& notes() { return notes_; }
    std::vector<Observation>& observations() { return observations_; }
    std::vector<Observation> const& observations() const { return observations_; }
    std::string& exit_reason() { return exit_reason_; }  // clear() leaves it to its reader.
    void listen(Telling telling) { telling_ = telling; }
    void introduce(std::shared_ptr<Who const> who) { who_ = std::move(who); }
    Who const& who() const { return *who_; }
    void listen(bool listening) { telling_ = listening ? Telling::everything : Telling::nothing; }
    // Records the type of each note, which is much cheaper than its text. The numbers depend on the
    // compiler, so they may only be compared for equality.
    void track_coverage() { tracks_coverage_ = true; }
    bool tracks_coverage() const { return tracks_coverage_; }
    std::vector<std::uint32_t> const& note_types() const { return note_types_; }
    // Keeps the capacity: in steady state nothing is allocated.
    void clear()
    {
        if (!wishes_.empty()) {  // Each message and blob is of one.
            wishes_.clear();
            messages_.clear();
            blobs_.clear();
        }
        if (!notes_.empty())
            notes_.clear();
        observations_.clear();
        note_types_.clear();
    }

private:
    [[gnu::cold, gnu::noinline]] void add_note_type(std::uint32_t type)
    {
        note_types_.push_back(type);
    }
    [[gnu::flatten]] Wish& add(WishKind kind)
    {
        Wish& wish = wishes_.emplace_back();
        wish.kind = kind;
        return wish;
    }

    std::vector<Wish> wishes_;
    std::vector<Message> messages_;
    std::vector<Ref<Blob>> blobs_;
    std::vector<Note> notes_;
    std::vector<Observation> observations_;
    std::vector<std::uint32_t> note_types_;
    Telling telling_{Telling::nothing};
    bool tracks_coverage_{false};
    std::shared_ptr<Who const> who_{nobody_known()};
    std::string exit_reason_;
};

}  // namespace odradek::sim
