// Runs the PHOLD of engine_bench.cpp on the event schedulers of ns-3, with the same processes, jobs
// and neighbours. Each move of a job has three events: send, arrival and acknowledgement. There are
// no connections, disks or digest, and random numbers are drawn in advance. Prints the lowest CPU
// time per event for each scheduler, in nanoseconds.
//     ns3_phold PROCESSES...
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <string>
#include <vector>

#include <ns3/double.h>
#include <ns3/object-factory.h>
#include <ns3/random-variable-stream.h>
#include <ns3/scheduler.h>
#include <ns3/simulator.h>

namespace {

constexpr std::uint32_t events = 1'000'000;
constexpr std::uint32_t neighbours = 8;

struct World {
    std::uint32_t processes{0};
    std::uint32_t handled{0};
    std::uint32_t drawn{0};
    std::vector<ns3::Time> hold_times;
    std::vector<ns3::Time> latencies;
    std::vector<std::uint32_t> neighbour_offsets;
} world;

std::uint32_t draw() { return world.drawn++ % 65'536; }

void send_job(std::uint32_t self);

void hold_job(std::uint32_t self)
{
    ns3::Simulator::ScheduleWithContext(self, world.hold_times[draw()], &send_job, self);
}

void on_ack(std::uint32_t) { ++world.handled; }

void on_job(std::uint32_t self, std::uint32_t from)
{
    ++world.handled;
    ns3::Simulator::ScheduleWithContext(from, world.latencies[draw()], &on_ack, from);
    hold_job(self);
}

void send_job(std::uint32_t self)
{
    if (++world.handled >= events)
        ns3::Simulator::Stop();
    std::uint32_t const to = (self + 1 + world.neighbour_offsets[draw()]) % world.processes;
    ns3::Simulator::ScheduleWithContext(to, world.latencies[draw()], &on_job, to, self);
}

double cpu_ns()
{
    timespec now{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<double>(now.tv_sec) * 1e9 + static_cast<double>(now.tv_nsec);
}

double run(std::string const& scheduler)
{
    ns3::ObjectFactory factory;
    factory.SetTypeId("ns3::" + scheduler);
    ns3::Simulator::SetScheduler(factory);
    world.handled = 0;
    for (std::uint32_t process = 0; process < world.processes; ++process)
        hold_job(process);
    double const begun = cpu_ns();
    ns3::Simulator::Run();
    double const taken = cpu_ns() - begun;
    ns3::Simulator::Destroy();
    return taken / world.handled;
}

}  // namespace

int main(int argc, char** argv)
{
    ns3::Ptr<ns3::UniformRandomVariable> const uniform =
        ns3::CreateObject<ns3::UniformRandomVariable>();
    ns3::Ptr<ns3::LogNormalRandomVariable> const latency =
        ns3::CreateObject<ns3::LogNormalRandomVariable>();
    latency->SetAttribute("Mu", ns3::DoubleValue(12.6));  // 300 us; p99 is 1.2 ms.
    latency->SetAttribute("Sigma", ns3::DoubleValue(0.6));
    for (int i = 0; i < 65'536; ++i) {
        world.hold_times.push_back(ns3::NanoSeconds(uniform->GetInteger(1'000'000, 3'000'000)));
        world.latencies.push_back(ns3::NanoSeconds(latency->GetInteger()));
        world.neighbour_offsets.push_back(uniform->GetInteger(0, neighbours - 1));
    }
    for (int i = 1; i < argc; ++i) {
        world.processes = static_cast<std::uint32_t>(std::atoi(argv[i]));
        for (char const* const scheduler :
             {"PriorityQueueScheduler", "MapScheduler", "HeapScheduler", "CalendarScheduler"}) {
            double least = run(scheduler);
            for (int turn = 1; turn < 3; ++turn)
                least = std::min(least, run(scheduler));
            std::printf("%u %s %.1f\n", world.processes, scheduler, least);
        }
    }
    return 0;
}
