#include "model/base/words/topic_names.h"

#include "model/base/words/listed.h"

namespace odradek::kafka::words {

static std::vector<std::string> names_of(Partitions const& partitions)
{
    std::vector<std::string> names;
    for (TopicPartition const id : partitions.ids)
        names.push_back(name({partitions.topics.topic_name(id.topic), id.partition}));
    return names;
}

std::string names(Partitions const& partitions)
{
    return partitions.ids.empty() ? "no partitions" : listed(names_of(partitions), SIZE_MAX, ", ");
}

std::string listed(Partitions const& partitions, std::size_t limit)
{
    return listed(names_of(partitions), limit);
}

}  // namespace odradek::kafka::words
