#include "tools/cli/report/explanation/decoded_records.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/observations/replicas.h"
#include "model/check/history.h"
#include "model/cluster/external/gateway.h"
#include "model/serving/application/flows/id_location.h"

namespace odradek::cli {

bool may_have_schemas(kafka::Scenario const& scenario)
{
    return !scenario.schemas.empty() || scenario.registry() != nullptr;
}

std::vector<DecodedRecords::Line> DecodedRecords::appended(kafka::Observation const& observation)
{
    auto const* const append = get_if<kafka::RecordsAppended>(&observation);
    kafka::Scenario const& scenario = cluster_.scenario();
    if (append == nullptr || !append->as_leader || !append->batch->from_producer() ||
        append->batch->control || !may_have_schemas(scenario))
        return {};
    std::string const topic{cluster_.names().topic(append->partition.topic)};
    auto const& decoder = decoders_.try_emplace(topic, scenario, topic).first->second;
    auto const* const registry = scenario.external ? cluster_.gateway().schema_registry() : nullptr;
    std::vector<Line> lines;
    std::int32_t place = 0;
    for (kafka::RecordInFile const& record : kafka::wire::producer_records(*append->batch)) {
        kafka::RecordId const id = append->batch->record(place++);
        if (auto const decoded = decoder.decode(record, registry); decoded.has_schema())
            lines.push_back(
                {id, cluster_.names().process_of(append->batch->client),
                 fmt::format("{} offset {}", cluster_.names().partition(append->partition),
                             record.offset),
                 decoded.summary(record)});
    }
    return lines;
}

std::string decoded_record(std::shared_ptr<kafka::Scenario const> const& scenario,
                           std::uint64_t seed, std::string const& record_name)
{
    if (!may_have_schemas(*scenario))
        return {};
    kafka::Cluster cluster(scenario, seed);
    DecodedRecords records(cluster);
    std::string summary;
    cluster.listen_to_facts([&](kafka::check::Fact const& fact) {
        for (DecodedRecords::Line const& line : records.appended(fact.is))
            if (cluster.names().record(line.record) == record_name)
                summary = line.summary;
    });
    while (summary.empty() && cluster.step()) {
    }
    return summary;
}

void add_decoded_record(std::shared_ptr<kafka::Scenario const> const& scenario, std::uint64_t seed,
                        Complaint& violation)
{
    // Few violations list their records, but all name them as in "shop[0]#41".
    std::string const& what = violation.what;
    std::size_t const mark = what.find('#');
    std::size_t const end = std::min(what.find_first_not_of("0123456789", mark + 1), what.size());
    if (mark == std::string::npos || end == mark + 1)
        return;
    std::size_t const begin = what.rfind(' ', mark) + 1;
    std::string const name = what.substr(begin, end - begin);
    if (std::string const text = decoded_record(scenario, seed, name); !text.empty())
        violation.what += fmt::format("; {} has {}", name, text);
}

}  // namespace odradek::cli
