// A Kafka consumer, and the application that uses it. Outside any group: assign() of partitions of
// its topics, positions by auto.offset.reset or by seek(). In a group (consumer_coordinator.h): the
// partitions that the group gives it, positions by what the group has committed. Source:
// org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer.
//
// reader_turn.h           | what it asks brokers
// positions.h             | the partitions that it has, and where it reads each
// fetch_request_manager.h | what it fetches, and gives out by poll()
// polled_work.h           | what its application does with that
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/messages/groups/offset_commit.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/client/consumer/fetch_request_manager.h"
#include "model/client/consumer/polled_work.h"
#include "model/client/consumer/positions.h"
#include "model/client/consumer/reader_turn.h"
#include "model/client/consumer_activity.h"
#include "model/client/membership/consumer_coordinator.h"
#include "model/client/metadata.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Reader {
public:
    // Reads from `start` to `stop` (never() for a reader without end) by the process's own clock.
    Reader(std::uint32_t client, std::string name, ConsumerConfig config, ReaderWorkload workload,
           Instant start, Instant stop, std::vector<NodeId> bootstrap,
           ProtocolSwitches const& switches = {}, ManualShare share = {});

    // A new consumer instance; without a group nothing of an earlier life is known, so that every
    // partition starts by auto.offset.reset again.
    void on_start(Env const& env, Out& out);
    void on_channel(Env const& env, ChannelEvent const& event, Out& out);
    void on_timer(Env const& env, Timer which, Out& out);
    void on_shutdown(Env const& env, Out& out);
    void on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out);
    void on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out);

    // -- For an application in the same process (client/transformer.h) that works on what poll()
    // gives out, instead of only taking its time.
    void serve() { served_ = true; }
    // The records of the last poll() whose processing time has passed since the last call.
    std::vector<GivenOut> take_processed();
    // True while the last poll() has further records to process.
    bool is_processing() const { return stage_ == Stage::processing; }
    // Abandons those records. The application must then call done(), rewind() or close().
    void stop_processing();
    // It is done: commits, when its pattern says so, and polls again.
    void done(Env const& env, Out& out);
    // It counts for nothing: seek() to what is committed, and poll() from there.
    void rewind(Env const& env, Out& out);
    void close(Env const& env, words::StopReason why, Out& out);

    // -- For a scripted application (client/scripted/), which makes every call: reader_calls.cpp.
    void serve_script();
    void use_topic(Env const& env, std::string const& topic, Out& out);
    void subscribe(Env const& env, std::vector<std::string> topics, Out& out);
    bool unsubscribe(Env const& env, bool is_late, Out& out);  // True when it has ended.
    // resume_work() must follow these three.
    void assign(Env const& env, std::vector<TopicPartition> partitions, Out& out);
    void seek(Env const& env, TopicPartition partition, SeekTo to, Out& out);
    void set_paused(TopicPartition id, bool paused) { positions_.change(id)->paused = paused; }
    void resume_work(Env const& env, Out& out) { run(env, out); }
    void begin_poll(Env const& env, Duration timeout, Out& out);
    bool is_in_poll() const { return stage_ == Stage::polling; }
    // Returns the records, or nothing if the call has entered the listener instead.
    std::optional<std::vector<GivenOut>> end_poll(Env const& env, Out& out);
    // The exception that has ended poll() or position(); empty if there is none.
    std::string_view take_exception() { return std::exchange(script_->exception, {}); }
    // Whether it determines the missing positions outside poll() too.
    void find_positions(Env const& env, bool is_needed, Out& out);
    // The default offsets are the positions. commits() then has the result of these two.
    void commit(Env const& env, std::optional<std::vector<OffsetCommitPartition>> offsets,
                std::optional<std::uint64_t> asynchronous_call, Out& out);
    void look_up_committed(Env const& env, std::vector<TopicPartition> partitions, Out& out);
    CommitRequestManager& commits() { return group_->commits(); }
    bool is_closing() const { return stage_ >= Stage::closing; }
    bool has_failed() const { return group_ && group_->failed(); }
    struct ListenerCall {
        RebalanceCallback callback{};
        std::vector<TopicPartition> partitions;

        bool operator==(ListenerCall const&) const = default;
    };
    void set_listener(bool has_listener) { script_->has_listener = has_listener; }
    // Invokes the listener. Returns true once it has ended, or if there is none.
    bool notify(RebalanceCallback callback, std::vector<TopicPartition> const& partitions);
    bool is_in_listener() const { return script_ && script_->listener; }
    ListenerCall const& listener() const { return *script_->listener; }
    void end_listener(Env const& env, bool throws, Out& out);

    // -- What its application does besides
    // So long it works on each poll from here on, or on each record.
    void set_processing(std::optional<DurationSpec> const& processing, bool per_record)
    {
        work_.set_processing(processing, per_record);
    }
    // pause() or resume() of all that it has, and will be given.
    void set_paused(Env const& env, bool paused, Out& out);
    // The topic was deleted, so metadata requests may auto-create it.
    void allow_creation(std::string const& topic);
    void seek(Env const& env, std::string const& topic, std::optional<std::int32_t> partition,
              SeekTo to, Out& out);

    ReaderStatistics const& statistics() const { return statistics_; }
    std::string const& name() const { return name_; }
    // The next offset that poll() gives out of a partition; nothing while it is not known.
    std::optional<Offset> position(TopicPartition partition) const;
    bool finished() const { return stage_ == Stage::finished; }
    bool paused() const { return positions_.paused(); }
    ConsumerConfig const& config() const { return config_; }
    // Null: it is in no group.
    ConsumerCoordinator const* group() const { return group_ ? &*group_ : nullptr; }

    // -- For the account of delays
    ConsumerActivity activity(Instant now) const;
    bool is_poll_held() const { return call_.waits; }  // By a request to the group's coordinator.
    NetworkClient const& network() const { return network_; }
    Metadata const& metadata() const { return metadata_; }
    Positions const& positions() const { return positions_; }
    FetchRequestManager const& fetcher() const { return fetcher_; }
    PolledWork const& work() const { return work_; }

private:
    // What the application does: polls; works on what it got, here or elsewhere; waits for
    // commitSync, before its work or behind it; or closes the consumer, which leaves its group
    // first and ends its fetch sessions then.
    enum class Stage : std::uint8_t {
        polling,
        processing,
        handed_over,
        committing,
        committing_first,
        closing,
        ending_sessions,
        finished,
    };
    // When its application does something, by the process's own clock.
    struct Active {
        Instant from;
        Instant until;
    };
    // The state of a scripted application's calls.
    struct ScriptState {
        bool has_listener{false};
        std::optional<ListenerCall> listener;   // It is running.
        std::optional<ListenerCall> announced;  // It has returned, but the partitions remain.
        bool needs_positions{false};
        std::vector<TopicPartition> lookup;  // The argument of committed().
        std::string_view exception;
    };
    class Group;
    friend class Group;
    struct Answers;

    // -- reader.cpp: lives, and the end of every handler
    ReaderTurn turn(Env const& env, Out& out)
    {
        return {env,       out,       client_,    config_,     network_,
                requests_, metadata_, positions_, statistics_, fetcher_};
    }
    void run(Env const& env, Out& out);
    void assign(ReaderTurn const& at);
    void update_metadata(Env const& env, Out& out);
    void unpark_changed_fetches(Env const& env, Out& out);
    void stop(Env const& env, words::StopReason why, Out& out);
    bool stopped() const { return stage_ >= Stage::ending_sessions; }
    void end_sessions(Env const& env, Out& out);
    void finish(Out& out);
    void arm_wake(Env const& env, Out& out);
    void wake_at(Env const& env, Instant when, Out& out);
    // -- reader_calls.cpp
    void leave_poll();
    void throw_from_poll(Env const& env, Out& out);
    bool needs_positions() const { return script_ && script_->needs_positions; }
    void fetch_offsets_for_script(ConsumerCoordinator::Call const& at);
    // -- reader_group.cpp: what is different in a group
    void poll_group(Env const& env, Out& out);
    bool call_waits(ConsumerCoordinator::Call const& at);
    void after_poll(ConsumerCoordinator::Call const& at);
    void go_on(ConsumerCoordinator::Call const& at);
    void finish_handed(ConsumerCoordinator::Call const& at);
    void commit(ConsumerCoordinator::Call const& at, std::vector<OffsetCommitPartition> offsets);
    void commit_behind(ConsumerCoordinator::Call const& at);
    void drop_work();
    bool throws(ConsumerCoordinator::Call const& at);
    Offset offset_to_commit(Offset position, Offset behind_record) const;
    void begin_close(ConsumerCoordinator::Call const& at, words::StopReason why);
    std::vector<OffsetCommitPartition> consumed() const;

    std::uint32_t client_;
    std::string name_;
    ConsumerConfig config_;
    ReaderWorkload workload_;
    Active active_;
    std::vector<NodeId> bootstrap_;
    Metadata::Config metadata_config_;
    ReaderStatistics statistics_;
    bool has_thrown_{false};  // See GroupSpec::throws_at.
    // One life.
    NetworkClient network_;
    ReaderRequests requests_;
    Metadata metadata_;
    Positions positions_;
    FetchRequestManager fetcher_;
    PolledWork work_;
    std::optional<ConsumerCoordinator> group_;
    std::uint64_t metadata_seen_{0};
    Stage stage_{Stage::polling};
    bool served_{false};  // Its application is elsewhere.
    std::optional<ScriptState> script_;
    bool exits_{false};   // The process, once the consumer is closed.
    bool restarts_{false};  // The application, once the consumer is closed.
    words::StopReason stop_reason_{};
    Instant close_until_{Instant::never()};
    Instant busy_until_;  // The application processes what the last poll returned.
    struct PollCall {
        Instant ends{Instant::never()};  // Never: none is under way.
        bool waits{false};               // For something else than records.
    };
    PollCall call_;
    Instant wake_armed_{Instant::never()};
};

}  // namespace odradek::kafka
