// A test fixture for a coordinator that batches its writes (CoordinatorRuntime). The test supplies
// the log, the metadata, the requests and the clock.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/kafka/coordinator/coordinator_runtime.h"
#include "tests/model/bench.h"
#include "tests/model/small_image.h"

namespace odradek::kafka::test {

template <class Kind>
struct CoordinatorBench : Bench, CoordinatorBroker {
    Kind coordinator;
    KafkaVersion release{default_version};
    BrokerConfig config = resolve_broker_config(default_version, {});
    ProtocolSwitches switches;
    SmallImage metadata;
    // Appends that replicate() has not completed yet, each with its ticket.
    std::vector<std::pair<std::uint64_t, BatchRef>> unanswered;
    std::vector<BatchRef> log;
    std::int32_t next_request{1};
    Env here;  // Backs the reference in the context that at() returns.

    CoordinatorContext at()
    {
        here = env();
        return {BrokerId{1}, release, config, switches, metadata.is, *this, here, out};
    }
    // Elects the coordinator for its only partition, and completes the load.
    void elect(Epoch epoch)
    {
        coordinator.on_election(at(), 0, epoch);
        carry_out();
        coordinator.on_timer(at(), timer(coordinator.kind().load, 0));
        carry_out();
    }

    // If set, appends fail immediately with this error.
    Error refuses{Error::none};
    Offset replicated;
    Error append(TopicPartition, BatchRef batch, Duration, std::uint64_t ticket) override
    {
        unanswered.emplace_back(ticket, batch);
        if (refuses != Error::none)
            return refuses;
        auto* stamped = new RecordBatch(*batch);
        stamped->base_offset = end({});
        log.emplace_back(stamped);
        unanswered.back().second = log.back();
        return Error::none;
    }
    Offset end(TopicPartition) const override
    {
        return log.empty() ? Offset{} : log.back()->end_offset();
    }
    Offset high_watermark(TopicPartition) const override { return replicated; }
    std::size_t in_first_segment(TopicPartition) const override { return first_segment; }
    std::size_t first_segment{1000};
    bool committed(TopicPartition) const override { return true; }
    std::vector<BatchRef> read(TopicPartition) const override { return log; }
    Instant started_at() const override { return {}; }
    std::optional<ProducerId> next_producer_id() override { return std::nullopt; }

    // Completes all pending writes with the given result.
    void replicate(Error error = Error::none)
    {
        pass(config.group_append_linger);
        while (!unanswered.empty()) {
            auto const [ticket, batch] = unanswered.front();
            unanswered.erase(unanswered.begin());
            if (error == Error::none)
                replicated = batch->end_offset();
            coordinator.on_appended(at(), ticket, error);
            carry_out();
        }
    }
    void fail_over()
    {
        coordinator.on_resignation(at(), 0);
        elect(Epoch{4});
    }
    void pass(Duration time)
    {
        Instant const end = now + time;
        while (auto const due = next_timer(end)) {
            if (timers[*due] > end)
                break;
            now = std::max(now, timers[*due]);
            timers.erase(*due);
            coordinator.on_timer(at(), *due);
            carry_out();
        }
        now = end;
    }
    std::int32_t ask(Message const& message)
    {
        RequestId request;
        request.correlation = next_request++;
        coordinator.on_request(at(), request, message);
        carry_out();
        return request.correlation;
    }
    bool answered(std::int32_t request) const { return replies.count(request) != 0; }
    template <class Response>
    Response reply(std::int32_t request)
    {
        REQUIRE(answered(request));
        return get<Response>(replies.at(request));
    }
};

}  // namespace odradek::kafka::test
