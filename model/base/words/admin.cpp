#include "model/base/words/admin.h"

#include <string>

#include <fmt/format.h>

#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(AdminAsksAgain const& is, sim::Who const& /*who*/)
{
    char const* how = "";
    switch (is.how) {
    case AdminAsksAgain::How::all_of_it:
        how = "retrying";
        break;
    case AdminAsksAgain::How::same_broker:
        how = "retrying on the same broker";
        break;
    case AdminAsksAgain::How::look_up_broker:
        how = "looking up the broker again";
        break;
    case AdminAsksAgain::How::look_up_coordinator:
        how = "looking up the coordinator again";
        break;
    }
    return {fmt::format("{}: {}, {} in {}", is.what, to_string(is.error), how, brief(is.in))};
}

sim::Note words_of(AdminAnswered const& is, sim::Who const& /*who*/)
{
    std::string const text = fmt::format("{}: {}", is.what, to_string(is.error));
    return {is.message.empty() ? text : fmt::format("{} ({})", text, is.message)};
}

sim::Note words_of(ReassignmentListed const& is, sim::Who const& /*who*/)
{
    return {fmt::format("partition {} of topic {}: replicas {}, adding {}, removing {}",
                        is.partition.partition, is.partition.topic.value, ids(is.replicas),
                        ids(is.adding), ids(is.removing))};
}

sim::Note words_of(OffsetTold const& is, sim::Who const& /*who*/)
{
    return {fmt::format("{}: {}", name(is.partition),
                        is.error == Error::none ? fmt::format("offset {}", is.offset.value)
                                                : to_string(is.error))};
}

}  // namespace odradek::kafka::words
