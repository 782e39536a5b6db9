#include "model/kafka/machine/machine.h"

#include <utility>
#include <variant>

#include "model/base/messages/wire_frame.h"
#include "model/kafka/machine/broker_machine.h"
#include "model/kafka/machine/client_machine.h"

namespace odradek::kafka {

struct Machine::Parts {
    std::variant<BrokerMachine, ClientMachine> model;
};

Machine::Machine(MachineSpec const& machine, ThreadConfig const& threads, std::uint64_t seed)
    : parts_(new Parts{BrokerMachine(machine, threads, seed)})
{
}

Machine::Machine(MachineSpec const& machine, SocketConfig const& sockets, std::uint64_t seed,
                 sim::Duration send)
    : parts_(new Parts{ClientMachine(machine, sockets, seed, send)})
{
}

Machine::Machine(Machine const& other) : parts_(new Parts(*other.parts_)) {}
Machine::Machine(Machine&& other) noexcept = default;
Machine& Machine::operator=(Machine const& other)
{
    if (this != &other)
        *this = Machine(other);
    return *this;
}
Machine& Machine::operator=(Machine&& other) noexcept = default;
Machine::~Machine() = default;

Instant Machine::takes(Instant now, Arriving const& input)
{
    Arriving costed = input;
    if (input.message != nullptr)
        costed.message = &cost_equivalent_of(*input.message);
    return std::visit([&](auto& model) { return model.takes(now, costed); }, parts_->model);
}

Instant Machine::sends(Instant now, Sending const& message)
{
    Sending const costed{message.is_answer, message.peer, message.request,
                         cost_equivalent_of(message.message), message.bytes};
    return std::visit([&](auto& model) { return model.sends(now, costed); }, parts_->model);
}

void Machine::begin_life(Instant now)
{
    std::visit([&](auto& model) { model.begin_life(now); }, parts_->model);
}

void Machine::blocks(Instant now, sim::FileId /*file*/, Instant until)
{
    if (auto* const server = std::get_if<BrokerMachine>(&parts_->model))
        server->blocks(now, until);
}

void Machine::loads(Instant now, Instant until)
{
    if (auto* const server = std::get_if<BrokerMachine>(&parts_->model))
        server->loads(now, until);
}

Duration Machine::worked(sim::RequestId const& request)
{
    auto* const server = std::get_if<BrokerMachine>(&parts_->model);
    return server != nullptr ? server->worked(request) : Duration{};
}

void Machine::paused(Instant from, Instant to)
{
    std::visit([&](auto& model) { model.paused(from, to); }, parts_->model);
}

std::size_t Machine::busy(Instant now) const
{
    return std::visit([&](auto const& model) { return model.busy(now); }, parts_->model);
}

void Machine::set_competing_threads(std::size_t threads)
{
    std::visit([&](auto& model) { model.set_competing_threads(threads); }, parts_->model);
}

std::vector<sim::RequestId> Machine::set_threads(Instant now, ThreadConfig const& threads)
{
    auto* const server = std::get_if<BrokerMachine>(&parts_->model);
    return server != nullptr ? server->set_threads(now, threads) : std::vector<sim::RequestId>{};
}

void Machine::set_topic_codecs(std::map<TopicId, Codec> const& codecs)
{
    if (auto* const server = std::get_if<BrokerMachine>(&parts_->model))
        server->set_topic_codecs(codecs);
}

void Machine::keep(std::int64_t heap_bytes)
{
    if (auto* const server = std::get_if<BrokerMachine>(&parts_->model))
        server->keep(heap_bytes);
}

std::int64_t Machine::out_of_memory() const
{
    auto const* const server = std::get_if<BrokerMachine>(&parts_->model);
    return server != nullptr ? server->out_of_memory() : 0;
}

MachineUse Machine::use(Instant now) const
{
    return std::visit([&](auto const& model) { return model.use(now); }, parts_->model);
}

}  // namespace odradek::kafka
