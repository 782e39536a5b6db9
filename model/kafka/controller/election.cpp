#include "model/kafka/controller/election.h"

#include <algorithm>

#include "model/base/protocol/list_of_brokers.h"

namespace odradek::kafka {

ElectionResult elect_leader(Election election, std::vector<BrokerId> const& replicas,
                            std::vector<BrokerId> const& isr, BrokerId leader,
                            AcceptableLeader const& acceptable, Eligible const& eligible)
{
    auto const valid = [&](BrokerId broker) {
        return (contains(isr, broker) || (isr.empty() && contains(eligible.elr, broker))) &&
               acceptable(broker);
    };
    if (election == Election::preferred && !replicas.empty() && valid(replicas.front()))
        return {replicas.front(), false};
    if (leader != no_broker && valid(leader))
        return {leader, false};
    for (BrokerId const broker : replicas)
        if (valid(broker))
            return {broker, false};
    if (isr.empty() && eligible.elr.empty() && eligible.last_known != no_broker &&
        (!eligible.last_known_must_be_acceptable || acceptable(eligible.last_known)))
        return {eligible.last_known, true};
    if (election == Election::unclean)
        for (BrokerId const broker : replicas)
            if (acceptable(broker))
                return {broker, true};
    return {no_broker, false};
}

namespace {

using Standing = words::Candidate::Because;

// Why a broker cannot lead; `acceptable` knows exceptions that the image does not show.
Standing unacceptable_because(BrokerId broker, MetadataImage const& image)
{
    BrokerRegistration const* registration = image.broker(broker);
    return registration == nullptr                ? Standing::not_registered
           : registration->in_controlled_shutdown ? Standing::shutting_down
           : registration->fenced                 ? Standing::fenced
                                                  : Standing::leaving;
}

Standing chosen_because(Election election, std::vector<BrokerId> const& replicas,
                        std::vector<BrokerId> const& isr, BrokerId leader, bool alive,
                        ElectionResult result, Eligible const& eligible)
{
    if (result.unclean && isr.empty() && result.leader == eligible.last_known)
        return alive ? Standing::led_last_and_is_alive : Standing::led_last;
    if (result.unclean)
        return Standing::is_alive;
    if (result.leader == leader)
        return Standing::stays;
    if (!contains(isr, result.leader))
        return Standing::is_in_elr;
    return election == Election::preferred && result.leader == replicas.front()
               ? Standing::is_preferred
               : Standing::is_in_isr;
}

}  // namespace

words::Contest contest_of(Election election, std::vector<BrokerId> const& replicas,
                          std::vector<BrokerId> const& isr, BrokerId leader,
                          MetadataImage const& image, AcceptableLeader const& acceptable,
                          ElectionResult result, Eligible const& eligible)
{
    words::Contest contest;
    contest.has_elr = !eligible.elr.empty();
    contest.may_be_unclean = election == Election::unclean;
    bool chosen = false;
    for (BrokerId const broker : replicas) {
        Standing because = chosen ? Standing::comes_later : Standing::would_do;
        if (broker == result.leader) {
            chosen = true;
            because = chosen_because(election, replicas, isr, leader, acceptable(broker), result,
                                     eligible);
        } else if (!acceptable(broker)) {
            because = unacceptable_because(broker, image);
        } else if (!contains(isr, broker) && !(isr.empty() && contains(eligible.elr, broker))) {
            because = contest.has_elr ? Standing::not_in_isr_or_elr : Standing::not_in_isr;
        }
        contest.candidates.push_back({broker, because});
    }
    return contest;
}

}  // namespace odradek::kafka
