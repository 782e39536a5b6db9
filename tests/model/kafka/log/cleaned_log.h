// A compacted log over a real disk, and a cleaning that goes on step by step until it ends or the
// process dies.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/observations/replicas.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/log/cleaning.h"
#include "tests/model/kafka/log/log_shelf.h"
#include "tests/model/keyed_batch.h"

namespace odradek::kafka::test {

inline TopicConfig compacted(std::int64_t segment_bytes = 400)
{
    TopicConfig topic = topic_config();
    topic.cleanup_policy = {true, false};
    topic.segment_bytes = segment_bytes;
    topic.delete_retention = seconds(100);
    topic.index_interval_bytes = 100;
    return topic;
}

struct Cleaned {
    Shelf shelf;
    TopicConfig topic;
    // So many wishes are carried out; then the process dies. Nothing: all.
    std::optional<std::size_t> budget;
    std::size_t carried{0};
    std::vector<LogCompacted> facts;
    std::uint64_t next_number{0};

    explicit Cleaned(TopicConfig const& config = compacted()) : topic(config)
    {
        shelf.log = shelf.open(topic);
        shelf.settle();
    }
    void append(KeyedSpec const& spec)
    {
        auto const done = shelf.log.append_as_leader(shelf.env, *keyed(spec, next_number), Epoch{0},
                                                     topic, seconds(86'400), shelf.out);
        REQUIRE(done.error == Error::none);
        shelf.settle();
        shelf.log.set_high_watermark(shelf.log.end());
    }
    // Its transaction ends here.
    void end(ProducerId producer, bool committed, std::int16_t epoch = 0)
    {
        auto const marker =
            make_end_transaction_batch(producer, epoch, committed, 0, shelf.env.wall);
        auto const done =
            shelf.log.append_as_leader(shelf.env, *marker, Epoch{0}, topic, seconds(86'400),
                                       shelf.out, {.kind = AppendOrigin::Kind::coordinator});
        REQUIRE(done.error == Error::none);
        shelf.settle();
        shelf.log.set_high_watermark(shelf.log.end());
    }
    // The active segment is closed: another begins.
    void close_segment()
    {
        std::size_t const before = shelf.log.segments().size();
        while (shelf.log.segments().size() == before)
            append({.keys = {999}});
        shelf.log.flush_rolled(shelf.env, shelf.out);
        shelf.settle();
        shelf.tell_flushed();
        shelf.flush();
    }
    bool carry_out()
    {
        Out all = std::move(shelf.out);
        shelf.out = Out{};
        for (Observation& fact : all.observations())
            if (auto* compacted = get_if<LogCompacted>(&fact))
                facts.push_back(std::move(*compacted));
        for (sim::Wish const& wish : all.wishes()) {
            if (wish.kind == sim::WishKind::arm)
                continue;
            if (budget && carried == *budget)
                return false;
            ++carried;
            switch (wish.kind) {
            case sim::WishKind::append:
                shelf.out.append(wish.file, all.blobs()[wish.index]);
                break;
            case sim::WishKind::rename:
                shelf.out.rename(wish.file,
                                 static_cast<sim::PathText const&>(*all.blobs()[wish.index]).text);
                break;
            case sim::WishKind::create:
                shelf.out.create(wish.file);
                break;
            case sim::WishKind::truncate:
                shelf.out.truncate(wish.file, wish.extents);
                break;
            case sim::WishKind::flush:
                shelf.out.flush(wish.file);
                break;
            case sim::WishKind::remove:
                shelf.out.remove(wish.file);
                break;
            default:
                break;
            }
            shelf.settle();
            shelf.env.now = shelf.env.now + milliseconds(1);
        }
        return true;
    }
    Cleanable look(ProtocolSwitches const& switches = {}) const
    {
        return cleanable(shelf.log, topic, shelf.env.wall, switches);
    }
    Cleaning begin(std::int64_t map_bytes = 24'000, CleaningRules const& rules = {}) const
    {
        return {orders_0, shelf.log, look(), {map_bytes, {9, 10}, 150}, shelf.env.wall, rules};
    }
    // How it ended; nothing: the process died.
    std::optional<Cleaning::Step::Kind> go_on(Cleaning& cleaning)
    {
        using Kind = Cleaning::Step::Kind;
        for (;;) {
            auto const step = cleaning.go_on(shelf.env, BrokerId{1}, shelf.log, topic, shelf.out);
            if (!carry_out())
                return std::nullopt;
            shelf.env.now = shelf.env.now + step.pause;
            if (step.kind != Kind::again && step.kind != Kind::read && step.kind != Kind::flush &&
                step.kind != Kind::pause)
                return step.kind;
        }
    }
    Cleaning clean(std::int64_t map_bytes = 24'000, CleaningRules const& rules = {})
    {
        Cleaning cleaning = begin(map_bytes, rules);
        CHECK(go_on(cleaning) == Cleaning::Step::Kind::complete);
        shelf.log.set_cleaned_to(cleaning.cleaned_to());
        return cleaning;
    }
    std::string disagreement() const
    {
        std::uint64_t compared = 0;
        return shelf.log.disagreement(compared);
    }
};

}  // namespace odradek::kafka::test
