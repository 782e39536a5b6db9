// The partitions that a consumer has, and where it reads each: by auto.offset.reset or as its
// application says (ListOffsets), and whether the log is still what it was up to there
// (OffsetsForLeaderEpoch, KIP-320). Source: org.apache.kafka.clients.consumer.internals.
// {SubscriptionState, OffsetFetcher, OffsetFetcherUtils}.
#pragma once

#include <cstdint>
#include <vector>

#include "model/client/consumer/reader_turn.h"

namespace odradek::kafka {

class Positions {
public:
    // `validates`: with each new leader (KIP-320).
    explicit Positions(bool validates) : validates_(validates) {}

    void forget() { change_all().clear(); }

    // By topic id and number, ascending.
    std::vector<AssignedPartition> const& all() const { return partitions_; }
    AssignedPartition const* find(TopicPartition partition) const;
    using Place = std::uint32_t;  // In all().
    Place place_of(AssignedPartition const& mine) const
    {
        return static_cast<Place>(&mine - partitions_.data());
    }
    // Nobody has to be asked where any of them is read.
    bool all_known() const;
    // Those whose committed offset is not known yet.
    std::vector<TopicPartition> initializing() const;
    // When the next one that waits may be asked for again; never(): none waits.
    Instant next_retry(Instant now) const;

    // Another one whenever anything of a partition may be, but for what advance() does. So who has
    // asked to change one does it before he asks anything else.
    std::uint64_t changes() const { return changes_; }
    AssignedPartition& change(AssignedPartition const& mine)
    {
        return change_all()[place_of(mine)];
    }
    // Null: it is none of them.
    AssignedPartition* change(TopicPartition partition);
    std::vector<AssignedPartition>& change_all()
    {
        ++changes_;
        return partitions_;
    }
    // Records were given out; `behind_record` is unknown if there was none among them.
    void advance(Place place, Offset to, Epoch epoch, Offset behind_record);
    // Not there yet.
    AssignedPartition& add(TopicPartition partition);
    // These and no others: what stays keeps its position.
    void assign(Instant now, std::vector<TopicPartition> const& partitions);
    // By the application: all that it has, and will be given.
    void set_paused(bool paused);
    bool paused() const { return paused_; }

    // Metadata may say that others lead, and that a topic is another one of the same name: of that
    // it reads on from the offset where it was.
    void follow_topics(ReaderTurn const& at);
    void look_at_leaders(ReaderTurn const& at);
    void meet_leader(ReaderTurn const& at, TopicPartition partition);
    // That one is not read from any more, until a leader says so again.
    void forget_replica(BrokerId replica);
    void seek(ReaderTurn const& at, AssignedPartition& mine, std::int64_t to);
    // At what its group has committed.
    void go_on_at(ReaderTurn const& at, AssignedPartition& mine, Offset offset, Epoch epoch);

    // By auto.offset.reset; false: that is none, and poll() throws.
    [[nodiscard]] bool await_reset(ReaderTurn const& at, AssignedPartition& partition,
                                   words::ResetReason reason);
    // Of whoever has no position by now: nobody else knows one.
    [[nodiscard]] bool reset_missing(ReaderTurn const& at);

    // Asks the leaders where to begin, and where the epochs ended of which it has read.
    void send_list_offsets(ReaderTurn const& at);
    void send_epochs(ReaderTurn const& at);
    void on_list_offsets(ReaderTurn const& at, asked::ListOffsets const& asked,
                         ListOffsetsResponse const& response);
    // False: poll() throws.
    [[nodiscard]] bool on_epochs(ReaderTurn const& at, asked::EpochEnds const& asked,
                                 OffsetsForLeaderEpochResponse const& response);
    // There is no answer.
    void retry_later(ReaderTurn const& at, std::vector<TopicPartition> const& partitions);
    static void wait_before_retry(ReaderTurn const& at, AssignedPartition& partition);

private:
    bool on_epoch_end(ReaderTurn const& at, AssignedPartition& mine, EpochEndOffset const& answer);

    bool validates_;
    bool paused_{false};
    std::vector<AssignedPartition> partitions_;
    std::uint64_t changes_{1};
    // What every poll() asks, as of so many changes.
    template <class Value>
    struct Remembered {
        std::uint64_t changes{0};
        Value value{};
    };
    mutable Remembered<bool> all_known_;
    mutable Remembered<Instant> next_retry_;
};

}  // namespace odradek::kafka
