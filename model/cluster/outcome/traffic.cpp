#include "model/cluster/outcome/traffic.h"

#include <algorithm>
#include <vector>

#include "model/base/text/name_pattern.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

bool sends_after(Workload const& workload, sim::Instant time)
{
    return std::holds_alternative<ProducerWorkload>(workload.is) && workload.stop &&
           sim::Instant{} + *workload.stop > time;
}

static bool reads_topic(Workload const& workload, std::string const& topic)
{
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    return reader != nullptr && !reader->topic_pattern.empty()
               ? NamePattern(reader->topic_pattern).matches(topic)
               : std::ranges::contains(declared_inputs(workload), topic);
}

bool feeds(Workload const& source, Workload const& target, Scenario const& scenario)
{
    std::vector<Workload const*> reached{&source};
    for (std::size_t i = 0; i < reached.size(); ++i)
        for (std::string const& topic : declared_outputs(*reached[i]))
            for (Workload const& reader : scenario.workloads)
                if (reads_topic(reader, topic) && !std::ranges::contains(reached, &reader))
                    reached.push_back(&reader);
    return std::ranges::contains(reached, target.name, &Workload::name);
}

}  // namespace odradek::kafka
