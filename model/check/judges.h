// All judges of a run, behind one door.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/check/groups/delivery.h"
#include "model/check/history.h"
#include "model/check/records/account.h"
#include "model/check/records/record_account.h"

namespace odradek::kafka::history {
class History;
}

namespace odradek::kafka::check {

class Ledger;
class PartitionAccount;
class Verdicts;

// A value: copied with the cluster, a copy judges on independently.
class Judges {
public:
    struct Options {
        bool all{true};
        // If not all: names of laws and anomalies. Else of those that are judged on request.
        std::vector<std::string> only;
        std::vector<std::string> skip;
        bool reassignment_needs_all_targets{false};  // See RegistrationLaws.
        bool has_programs{false};
        bool spreads_keys{false};  // A producer may send one key to several partitions.
    };

    Judges();  // Every law.
    explicit Judges(Options options);
    Judges(Judges const&);
    Judges(Judges&&) noexcept;
    Judges& operator=(Judges) noexcept;
    ~Judges();

    // A step that was added during the run upgrades to a version with KAFKA-19975.
    void relax_reassignments();

    // One fact, at the moment it is stated. `names` must know what the fact mentions.
    void see(Fact const& fact, Names const& names);
    // The run is over and the cluster had its time to become well.
    void finish(ClusterEnd const& end, Names const& names);

    // What clients do and are told is kept from here on, for history().
    void keep_history();
    // All of it as operations, and somebody who reads everything in the end, which is `end`.
    history::History history(ClusterEnd const& end, Names const& names) const;

    // What producers were told is written and is to be read, batch by batch; when all is judged.
    using Written = std::function<void(TopicPartition partition, Offset base,
                                       RecordBatch const& batch, bool compacted)>;
    void for_each_written(Written const& visit) const;
    // After finish(); it does not depend on the options.
    RecordAccount const& account() const;
    SendOutcomes const& send_outcomes() const;
    // Completes the members' own count with the group's output and its skipped records.
    Delivery delivery(std::string const& group, Delivery by_members) const;
    // Nothing: the group has external members.
    std::optional<GroupAccount> account(std::string const& group,
                                        std::set<TopicPartition> const& partitions) const;

    Verdicts& verdicts();  // For checkers in other components.
    Ledger& ledger();
    PartitionAccount& account_of(TopicPartition partition);
    std::vector<Violation> const& violations() const;
    // Of laws that are judged on request, and nobody has asked for.
    std::vector<Violation> const& asides() const;
    // Every law with how often it was exercised and violated.
    std::vector<sim::Property> properties() const;

private:
    struct Bench;
    std::unique_ptr<Bench> bench_;
};

}  // namespace odradek::kafka::check
