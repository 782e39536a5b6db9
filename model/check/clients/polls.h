// What a consumer outside any group is given, poll by poll, by Jepsen's rules: nothing that lies in
// between is left out, nothing comes again. What it has sought itself, or auto.offset.reset has,
// begins anew. (jepsen.tests.kafka: poll-skip, nonmonotonic-poll, int-poll-skip,
// int-nonmonotonic-poll; in a group members take turns, and groups.h judges.)
//
// Whether something was left out only the log can tell as it is at the end: behind a leader that
// others have elected, offsets that were read may stand for other records.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/check/by_partition.h"
#include "model/check/storage/removals.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class PollLaws {
public:
    void see(Fact const& fact, Removals const& removals, Names const& names, Verdicts& verdicts);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts);

private:
    struct Reader {
        std::uint32_t client{0};
        TopicPartition partition;
    };
    // Behind the last record that was given out.
    struct Place {
        Offset offset;
        Epoch epoch{no_epoch};
    };
    // Where one record does not follow another for certain: a gap, or another leader's epoch.
    struct Joint {
        Reader reader;
        Place before;
        Offset next;
        Epoch epoch;         // Of what it was given there.
        bool within{false};  // One poll.
        Moment at;
        OffsetRanges removed{};  // The part of the gap that some replica had removed by then.
    };

    void polled(Fact const& fact, RecordsConsumed const& now, Removals const& removals,
                Names const& names, Verdicts& verdicts);
    void begin_anew(std::uint32_t client, TopicPartition partition);

    std::map<std::uint32_t, ByPartition<std::optional<Place>>> places_;  // By client.
    std::vector<Joint> joints_;
    std::set<std::uint32_t> in_groups_;
};

}  // namespace odradek::kafka::check
