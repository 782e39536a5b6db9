// Field numbers: https://github.com/google/perfetto, protos/perfetto/trace/.
#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/report/protobuf.h"
#include "tools/cli/report/traces.h"

namespace odradek::report {

namespace {

enum class EventType : std::uint8_t { begin = 1, end = 2, instant = 3, counter = 4 };

class PerfettoTrace {
public:
    explicit PerfettoTrace(RecordedRun const& run) : run_(run) {}

    std::string write() &&
    {
        // Faults and actions get a pseudo-process.
        describe_process(fault_track(), "faults and actions");
        for (Place place = 0; place < run_.processes.size(); ++place)
            describe_process(track_of(place), run_.processes[place].name);
        add_down_times();
        add_faults();
        add_steps();
        add_messages();
        add_counters();
        // Packets with equal times keep their insertion order.
        std::stable_sort(packets_.begin(), packets_.end(),
                         [](auto const& a, auto const& b) { return a.first < b.first; });
        Protobuf trace;
        for (auto const& [time, packet] : packets_)
            trace.message(1, packet);
        return trace.bytes();
    }

private:
    using Track = std::uint64_t;

    static Track fault_track() { return 1; }
    static Track track_of(Place process) { return process + 2; }
    Track new_track() { return ++last_track_; }

    static Protobuf event(Track track, EventType type)
    {
        return Protobuf{}.number(11, track).number(9, static_cast<std::uint64_t>(type));
    }
    static Protobuf note(std::string_view name, std::string_view value)
    {
        return Protobuf{}.text(10, name).text(6, value);
    }

    void add(sim::Instant time, Protobuf const& track_event)
    {
        packets_.emplace_back(time, Protobuf{}
                                        .number(8, static_cast<std::uint64_t>(time.ns))
                                        .number(10, 1)
                                        .message(11, track_event));
    }
    void describe(Protobuf const& track)
    {
        packets_.emplace_back(sim::Instant{}, Protobuf{}.number(10, 1).message(60, track));
    }
    void describe_process(Track track, std::string const& name)
    {
        describe(Protobuf{}.number(1, track).message(3, Protobuf{}.number(1, track).text(6, name)));
    }
    // Adds a track to a process, for slices that may overlap its other events.
    Track add_track(Track process, std::string const& name)
    {
        Track const track = new_track();
        describe(Protobuf{}.number(1, track).text(2, name).number(5, process));
        return track;
    }

    void add_slice(Track track, TimeSpan const& when, std::string const& name)
    {
        add(when.from, event(track, EventType::begin).text(23, name));
        add(when.to.value_or(run_.end), event(track, EventType::end));
    }
    void add_down_times()
    {
        for (Place place = 0; place < run_.processes.size(); ++place) {
            if (run_.processes[place].down.empty())
                continue;
            Track const track = add_track(track_of(place), "down");
            for (TimeSpan const& down : run_.processes[place].down)
                add_slice(track, down, "down");
        }
    }
    void add_faults()
    {
        // Faults may overlap, so each gets its own track.
        for (RecordedFault const& fault : run_.faults)
            if (fault.when.to != fault.when.from)
                add_slice(add_track(fault_track(), fault.kind), fault.when, fault.what);
    }
    void add_steps()
    {
        std::vector<std::vector<std::uint64_t>> leads_to(run_.steps.size());
        std::vector<std::vector<std::uint64_t>> comes_from(run_.steps.size());
        std::uint64_t flow = 0;
        for (Place place = 0; place < run_.steps.size(); ++place)
            for (Place const cause : run_.steps[place].causes) {
                leads_to[cause].push_back(++flow);
                comes_from[place].push_back(flow);
            }
        for (Place place = 0; place < run_.steps.size(); ++place) {
            RecordedStep const& step = run_.steps[place];
            Protobuf instant =
                event(step.process ? track_of(*step.process) : fault_track(), EventType::instant);
            instant.text(23, step.what);
            for (std::uint64_t const to : leads_to[place])
                instant.fixed64(47, to);
            for (std::uint64_t const from : comes_from[place])
                instant.fixed64(48, from);
            if (!step.input.empty())
                instant.message(4, note("input", step.input));
            instant.message(4, note("event", std::to_string(step.event)));
            for (std::size_t i = 0; i < step.notes.size(); ++i)
                instant.message(4, note(fmt::format("note {}", i + 1), step.notes[i]));
            add(step.at, instant);
        }
    }
    // Messages between two processes may overlap or overtake each other, so they get several lanes.
    void add_messages()
    {
        std::map<std::pair<Place, Place>, std::vector<std::pair<Track, sim::Instant>>> lanes;
        for (RecordedMessage const& message : run_.messages) {
            auto& pair_lanes = lanes[{message.from, message.to}];
            auto lane = std::find_if(pair_lanes.begin(), pair_lanes.end(), [&](auto const& entry) {
                return entry.second <= message.sent;
            });
            if (lane == pair_lanes.end())
                lane = pair_lanes.insert(
                    pair_lanes.end(),
                    {add_track(track_of(message.to),
                               "messages from " + run_.processes[message.from].name),
                     {}});
            lane->second = message.received;
            add_slice(lane->first, {message.sent, message.received}, message.name);
        }
    }

    Track add_counter(std::string const& name, std::string const& unit)
    {
        Track const track = new_track();
        describe(Protobuf{}.number(1, track).text(2, name).message(8, Protobuf{}.text(6, unit)));
        return track;
    }
    void count(Track track, sim::Instant time, std::int64_t value)
    {
        add(time, event(track, EventType::counter).number(30, static_cast<std::uint64_t>(value)));
    }
    void add_counters()
    {
        for (Chart const& chart : run_.charts)
            for (Chart::Series const& series : chart.series) {
                Track const track = add_counter(chart.name + " " + series.name, chart.unit);
                for (std::size_t step = 0; step < series.values.size(); ++step)
                    if (series.values[step])
                        count(track,
                              sim::Instant{} + sim::Duration{run_.chart_step.ns *
                                                             static_cast<std::int64_t>(step)},
                              *series.values[step]);
            }
        for (RecordedPartition const& partition : run_.partitions) {
            if (partition.logs.empty())
                continue;
            Track const in_sync = add_counter(partition.name + " in sync", "replicas");
            for (auto const& change : partition.isr.changes())
                count(in_sync, change.at, static_cast<std::int64_t>(change.value.size()));
            for (RecordedLog const& log : partition.logs) {
                std::string const label =
                    fmt::format("{} on broker-{}", partition.name, log.broker);
                Track const end = add_counter(label + ": log end", "offset");
                Track const watermark = add_counter(label + ": high watermark", "offset");
                for (RecordedLog::Sample const& sample : log.samples) {
                    count(end, sample.at, sample.extent.end);
                    count(watermark, sample.at, sample.extent.watermark);
                }
            }
        }
    }

    RecordedRun const& run_;
    Track last_track_{1'000'000};
    std::vector<std::pair<sim::Instant, Protobuf>> packets_;
};

}  // namespace

std::string perfetto_trace(RecordedRun const& run) { return PerfettoTrace(run).write(); }

}  // namespace odradek::report
