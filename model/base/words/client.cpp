#include "model/base/words/client.h"

#include "model/base/words/gists.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(StartsOver const& event, sim::Who const& /*node_names*/)
{
    return {(event.without_metadata == sim::Duration{}
                 ? "no known broker can be reached"
                 : "no metadata for " + brief(event.without_metadata)) +
            "; reconnects to the bootstrap servers"};
}

sim::Note words_of(CallEnded const& event, sim::Who const& /*node_names*/)
{
    bool const has_failed = !event.exception.empty();
    return with_variant(
        has_failed, {std::string(event.method) +
                     (has_failed ? " fails with " + std::string(event.exception) : " succeeds")});
}

bool is_failed_call(sim::Gist gist)
{
    return gist.fact == sim::number_of_type<CallEnded>() && gist.sense != 0;
}

}  // namespace odradek::kafka::words
