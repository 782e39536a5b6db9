#include "model/base/words/admin.h"

#include <string>

#include <fmt/format.h>

#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(AdminAsksAgain const& event, sim::Who const& /*node_names*/)
{
    char const* action = "";
    switch (event.retry) {
    case AdminAsksAgain::How::all_of_it:
        action = "retrying";
        break;
    case AdminAsksAgain::How::same_broker:
        action = "retrying on the same broker";
        break;
    case AdminAsksAgain::How::look_up_broker:
        action = "looking up the broker again";
        break;
    case AdminAsksAgain::How::look_up_coordinator:
        action = "looking up the coordinator again";
        break;
    }
    return {fmt::format("{}: {}, {} in {}", event.operation, to_string(event.error), action,
                        brief(event.backoff))};
}

sim::Note words_of(AdminAnswered const& event, sim::Who const& /*node_names*/)
{
    std::string const text = fmt::format("{}: {}", event.operation, to_string(event.error));
    return {event.message.empty() ? text : fmt::format("{} ({})", text, event.message)};
}

sim::Note words_of(ReassignmentListed const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("partition {} of topic {}: replicas {}, adding {}, removing {}",
                        event.partition.partition, event.partition.topic.value, ids(event.replicas),
                        ids(event.adding), ids(event.removing))};
}

sim::Note words_of(OffsetTold const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("{}: {}", name(event.partition),
                        event.error == Error::none ? fmt::format("offset {}", event.offset.value)
                                                   : to_string(event.error))};
}

}  // namespace odradek::kafka::words
