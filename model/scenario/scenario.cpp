#include "model/scenario/scenario.h"

#include "model/base/external/setup.h"
#include "model/base/text/datetime.h"
#include "sim/random/distribution.h"

#include <algorithm>

namespace odradek::kafka {

Scenario::Scenario() = default;
Scenario::Scenario(Scenario const& other) = default;
Scenario::Scenario(Scenario&& other) noexcept = default;
Scenario& Scenario::operator=(Scenario const& other) = default;
Scenario& Scenario::operator=(Scenario&& other) noexcept = default;
Scenario::~Scenario() = default;

sim::Instant Scenario::start_date() const { return external ? external->start_date : run_begins; }

bool Scenario::has_external_workload() const
{
    return std::any_of(workloads.begin(), workloads.end(), [](Workload const& workload) {
        return std::holds_alternative<ExternalWorkload>(workload.is);
    });
}

bool Workload::is_program() const
{
    auto const* const external = std::get_if<ExternalWorkload>(&is);
    return external != nullptr && external->is_program;
}

ServiceSpec const* Workload::service() const
{
    auto const* const external = std::get_if<ExternalWorkload>(&is);
    return external != nullptr && external->service ? &*external->service : nullptr;
}

bool Workload::is_registry() const
{
    return service() != nullptr && service()->type == ServiceSpec::Type::schema_registry;
}

HttpSpec const* Workload::http() const
{
    auto const* const external = std::get_if<ExternalWorkload>(&is);
    return external != nullptr && external->http ? &*external->http : nullptr;
}

bool Scenario::has_services() const
{
    return std::ranges::any_of(workloads, [](Workload const& workload) {
        return workload.service() != nullptr && !workload.is_registry();
    });
}

Workload const* Scenario::registry() const
{
    auto const found = std::ranges::find_if(workloads, &Workload::is_registry);
    return found != workloads.end() ? &*found : nullptr;
}

SecurityProtocol Scenario::protocol_of(ExternalWorkload const& client) const
{
    return client.listener.protocol.value_or(security.default_protocol());
}

static bool has_security_protocol(Scenario const& scenario, bool (*matches)(SecurityProtocol))
{
    return matches(scenario.security.default_protocol()) ||
           std::ranges::any_of(scenario.workloads, [&](Workload const& workload) {
               auto const* const client = std::get_if<ExternalWorkload>(&workload.is);
               return client != nullptr && matches(scenario.protocol_of(*client));
           });
}

bool Scenario::has_sasl() const { return has_security_protocol(*this, uses_sasl); }
bool Scenario::has_tls() const { return has_security_protocol(*this, uses_tls); }

TemplateBinding Scenario::template_ids(Workload const& workload, std::int32_t index) const
{
    TemplateBinding ids;
    for (Workload const& other : workloads) {
        auto const* const sender = std::get_if<ProducerWorkload>(&other.is);
        if ((sender == nullptr || !sender->record_template) && other.http() == nullptr)
            continue;
        if (&other == &workload)
            ids.first_id = 1 + ids.id_step + static_cast<std::uint32_t>(index);
        ids.id_step += static_cast<std::uint32_t>(other.count + other.later);
    }
    return ids;
}

bool Scenario::has_program_workload() const
{
    return std::any_of(workloads.begin(), workloads.end(),
                       [](Workload const& workload) { return workload.is_program(); });
}

bool AllOf::operator==(AllOf const& other) const { return of == other.of; }
bool AnyOf::operator==(AnyOf const& other) const { return of == other.of; }
bool NoneOf::operator==(NoneOf const& other) const { return of == other.of; }

std::string Exhibit::pointer() const
{
    switch (flaw) {
    case Flaw::protocol:
        return "/protocol/" + changed;
    case Flaw::feature:
        return "/cluster/features/" + changed;
    case Flaw::config:
        return (topic.empty() ? "/cluster/config/" : "/topics/" + topic + "/config/") + changed;
    case Flaw::field:
        break;
    }
    return changed;
}

LinkSettings usual_link()
{
    DurationSpec latency;
    latency.kind = DurationSpec::Kind::lognormal;
    latency.median = sim::Duration{250'000};
    latency.p99 = sim::Duration{1'000'000};
    return {.latency = latency,
            .bandwidth = Bandwidth{10'000'000'000},
            .loss = Probability{},
            .reset = Probability{}};
}

DiskSettings usual_disk()
{
    DurationSpec fsync;
    fsync.kind = DurationSpec::Kind::lognormal;
    fsync.median = sim::Duration{1'000'000};
    fsync.p99 = sim::Duration{8'000'000};
    return {.read = DurationSpec::constant(sim::Duration{100'000}),
            .write = DurationSpec::constant(sim::Duration{20'000}),
            .fsync = fsync,
            .bandwidth = Bandwidth{3'200'000'000},
            .capacity_bytes = std::nullopt,
            .power_loss = PowerLoss::lose_unsynced};
}

RemoteStoreSettings usual_remote_store()
{
    return {.latency = DurationSpec::constant(sim::Duration{20'000'000}),
            .bandwidth = Bandwidth{800'000'000},
            .errors = Probability{}};
}

std::vector<DiskSettings> Storage::of_directory(std::int32_t broker, std::int32_t directory) const
{
    std::vector<DiskSettings> settings;
    for (DirectoryDisk const& disk : directories)
        if (disk.broker.value_or(broker) == broker &&
            disk.directory.value_or(directory) == directory)
            settings.push_back(disk.is);
    return settings;
}

DurationSpec DurationSpec::constant(sim::Duration value)
{
    DurationSpec spec;
    spec.value = value;
    return spec;
}

sim::Distribution DurationSpec::distribution() const
{
    auto const shape = [this]() -> sim::Distribution {
        switch (kind) {
        case Kind::constant:
            return sim::Constant{value};
        case Kind::uniform:
            return sim::Uniform{min.value_or(value), max.value_or(value)};
        case Kind::exponential:
            return sim::Exponential{mean};
        case Kind::normal:
            return sim::Normal{mean, stddev};
        case Kind::lognormal:
            return sim::Lognormal{median, p99};
        case Kind::pareto:
            return sim::Pareto{min.value_or(value), alpha_thousandths};
        case Kind::empirical:
            return sim::Empirical{{values.begin(), values.end()}, weights};
        case Kind::mix:
            break;
        }
        sim::Mix mix;
        for (std::size_t i = 0; i < of.size(); ++i)
            mix.of.push_back({weights[i], of[i].distribution()});
        return mix;
    };
    sim::Distribution result = shape();
    bool const bounds_are_parameters = kind == Kind::uniform;
    if (min && !bounds_are_parameters && kind != Kind::pareto)
        result = result.at_least(*min);
    if (max && !bounds_are_parameters)
        result = result.at_most(*max);
    // A time is never negative, whatever the tail says.
    return result.lowest() < 0 ? result.at_least(sim::Duration{0}) : result;
}

SizeSpec SizeSpec::constant(std::int64_t bytes)
{
    SizeSpec spec;
    spec.value = bytes;
    return spec;
}

sim::Distribution SizeSpec::distribution() const
{
    sim::Distribution result = kind == Kind::constant ? sim::Distribution{sim::Constant{value}}
                               : kind == Kind::uniform
                                   ? sim::Distribution{sim::Uniform{*min, *max}}
                                   : sim::Distribution{sim::Lognormal{median, p99}};
    if (kind != Kind::uniform) {
        if (min)
            result = result.at_least(*min);
        if (max)
            result = result.at_most(*max);
    }
    return result;
}

std::string_view to_string(Statistic statistic)
{
    switch (statistic) {
    case Statistic::avg:
        return "avg";
    case Statistic::min:
        return "min";
    case Statistic::max:
        return "max";
    case Statistic::p50:
        return "p50";
    case Statistic::p95:
        return "p95";
    case Statistic::p99:
        return "p99";
    case Statistic::p999:
        return "p999";
    case Statistic::total:
        return "total";
    case Statistic::last:
        return "last";
    }
    return "";
}

namespace {

ConfigMap overlaid(ConfigMap base, std::map<std::int32_t, ConfigMap> const& nodes, std::int32_t id)
{
    auto const own = nodes.find(id);
    if (own != nodes.end()) {
        for (auto const& [key, value] : own->second)
            base[key] = value;
    }
    return base;
}

std::string rack_at(std::vector<std::string> const& racks, std::int32_t index)
{
    return racks.empty() ? "" : racks[static_cast<std::size_t>(index) % racks.size()];
}

}  // namespace

bool ClusterSpec::Brokers::is_spare(std::int32_t id) const
{
    return std::find(spare.begin(), spare.end(), id) != spare.end();
}

ConfigMap ClusterSpec::config_of_broker(std::int32_t id) const
{
    return overlaid(config, broker_config, id);
}

ConfigMap ClusterSpec::config_of_controller(std::int32_t index) const
{
    return overlaid(config, controller_config, index);
}

std::string ClusterSpec::rack_of_broker(std::int32_t id) const
{
    return rack_at(brokers.racks, id - brokers.first_id);
}

std::string ClusterSpec::rack_of_controller(std::int32_t index) const
{
    return rack_at(controllers.racks, index);
}

std::string ClusterSpec::rack_of_zookeeper(std::int32_t index) const
{
    return zookeeper ? rack_at(zookeeper->racks, index) : "";
}

static MachineSpec const* machine_at(std::optional<MachineSpec> const& all,
                                     std::map<std::int32_t, MachineSpec> const& own,
                                     std::int32_t id)
{
    auto const found = own.find(id);
    if (found != own.end())
        return &found->second;
    return all ? &*all : nullptr;
}

MachineSpec const* ClusterSpec::machine_of_broker(std::int32_t id) const
{
    return machine_at(brokers.machine, broker_machines, id);
}

MachineSpec const* ClusterSpec::machine_of_controller(std::int32_t index) const
{
    return machine_at(controllers.machine, controller_machines, index);
}

static std::string client_id_in(ConfigMap const& config, std::string const& name)
{
    auto const at = config.find("client.id");
    return at == config.end() || at->second.empty() ? name : at->second;
}

std::string Workload::producer_id() const
{
    if (auto const* const producer = std::get_if<ProducerWorkload>(&is))
        return client_id_in(producer->config, name);
    if (auto const* const transform = std::get_if<TransformWorkload>(&is))
        return client_id_in(transform->producer_config, name);
    return std::holds_alternative<ExternalWorkload>(is) ? name : consumer_id();
}

std::string Workload::consumer_id() const
{
    if (auto const* const reader = std::get_if<ReaderWorkload>(&is))
        return client_id_in(reader->config, name);
    if (auto const* const transform = std::get_if<TransformWorkload>(&is))
        return client_id_in(transform->consumer_config, name);
    return producer_id();
}

bool ClusterSpec::has_machines() const
{
    return brokers.machine || controllers.machine || !broker_machines.empty() ||
           !controller_machines.empty();
}

}  // namespace odradek::kafka
