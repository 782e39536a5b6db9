// The timeline of a scenario over a real cluster: what is due is done to its processes, its network
// and its clients, as the simulator does it to simulated ones (model/cluster/performing.cpp). It
// has no thread and no clock: whoever runs the cluster says what was seen and what time it is.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "model/cluster/deed.h"
#include "model/cluster/names.h"
#include "model/cluster/result.h"
#include "model/cluster/steps/conditions.h"
#include "model/cluster/steps/restarts.h"
#include "model/cluster/steps/script.h"
#include "model/cluster/steps/settings.h"
#include "sim/engine/agenda.h"
#include "sim/random/chance.h"
#include "tools/real/servers/cast.h"
#include "tools/real/timeline/actors.h"
#include "tools/real/timeline/network_faults.h"
#include "tools/real/timeline/real_lives.h"

namespace odradek::cli {

// What the metadata log says by now. The image stays where it is.
struct Sight {
    kafka::MetadataImage const& image;
    std::function<std::optional<std::int32_t>()> controller;  // The active one's node.id.
    // Who leads the ensemble of ZooKeeper: "zk-1"; empty: nobody, or there is none.
    std::function<std::string()> ensemble_leader{[] { return std::string{}; }};
};

class Stage {
public:
    // Is told what is done and what comes of it, in lines.
    using Tell = std::function<void(std::string const& line)>;
    Stage(std::shared_ptr<kafka::Scenario const> scenario, Cast const& cast, Actors& processes,
          Relays& relays, Sight sight, Tell tell);

    // Time 0: clients begin, and so does the timeline.
    void begin();
    // A fact of the metadata, of a client or of a replica, and who stated it: steps may have waited
    // for it. `names`: as the fact has its topics and clients.
    void see(sim::Instant now, kafka::Observation const& fact, kafka::Names const& names,
             std::optional<kafka::NodeId> there);
    // Does all that is due by now.
    void go_on(sim::Instant now);
    // Nothing is due before that, unless something is seen.
    sim::Instant next() const;
    // The scenario's duration is over: nothing begins any more, and what was done is undone.
    void heal(sim::Instant now);

    // It ended, and nobody had asked it to.
    bool gave_up(kafka::NodeId server);
    std::uint64_t faults() const { return faults_; }
    // How often each `sometimes` of the scenario has become the case.
    std::vector<std::uint64_t> const& sometimes() const { return sometimes_; }
    // Topics that steps have created and deleted.
    struct TopicRequest {
        std::string what;  // "create topic orders"
        sim::Instant asked;
        sim::Instant answered;
    };
    std::vector<TopicRequest> const& requests() const { return requests_; }
    // Of steps that did not come to what the scenario wanted.
    std::vector<kafka::Notice> notices() const;

private:
    using Nodes = std::vector<kafka::NodeId>;
    using Sides = std::vector<Nodes>;
    // Events of its own, beside those of the timeline. In brackets what the payload says.
    enum class Tick : std::uint8_t { start, close_client, kill_client, restart_in_order, recheck };
    // What is to be done when the time of a step is over.
    struct StartAgain {
        kafka::NodeId node;
    };
    struct Resume {
        kafka::NodeId node;
    };
    struct Unset {
        std::uint32_t setting{0};
    };
    struct NetworkFault {
        int number{0};
    };
    struct FlushAgain {
        kafka::NodeId node;
    };
    using Undo = std::variant<StartAgain, Resume, Unset, NetworkFault, FlushAgain>;
    struct Done {
        kafka::Deed deed;
        std::vector<Undo> undo;
    };
    struct Awaited {
        std::uint32_t step{0};
        kafka::ConditionState condition;
    };

    void schedule(sim::Instant at, Tick tick, std::uint64_t payload = 0);
    void on_tick(sim::Event const& event);
    void check_conditions(std::optional<kafka::NodeId> there);
    void happens(kafka::WorldEvent const& event);
    std::optional<std::int64_t> metric(kafka::MetricCondition const& condition) const;

    // -- Steps (stage_steps.cpp)
    void perform(sim::Timeline::Due due);
    void act(kafka::Action const& action, Nodes const& targets, Sides const& sides, Done& done);
    void act_on_process(kafka::Action const& action, kafka::NodeId node, Done& done);
    void undo(sim::Timeline::Due due);
    void take_back(Done const& done);
    void crash(kafka::NodeId node);
    void start(kafka::NodeId node, std::optional<kafka::KafkaVersion> version = std::nullopt);
    void set_workload(kafka::SetWorkloadDetails const& details, bool lasts, Done& done);
    void apply_settings(std::uint32_t workload);
    void scale(kafka::NodeId node, bool wanted);
    void ask(std::uint32_t step, nlohmann::json order);

    // -- Servers restarted in order (stage_restarts.cpp)
    void restart_in_order(kafka::Action const& action, Nodes const& targets, std::uint32_t step);
    void go_on_restarting(std::size_t number);
    void restarted(std::size_t number);
    bool is_back(kafka::NodeId node);

    // -- From ZooKeeper to KRaft (stage_migration.cpp)
    void migrate(kafka::MigrationStep step, kafka::Asked by);
    bool go_on_migrating(kafka::Asked by, kafka::MigrationStep done);
    bool may_migrate(kafka::MigrationStep step);
    void migrate_server(kafka::NodeId node, kafka::MigrationStep step);

    std::shared_ptr<kafka::Scenario const> scenario_;
    Cast const& cast_;
    Actors& processes_;
    Sight sight_;
    Tell tell_;
    NetworkFaults network_;
    RealLives lives_;
    kafka::Script script_;
    kafka::Settings settings_;
    kafka::Restarts restarts_;
    std::set<kafka::NodeId> in_kraft_mode_;  // Of brokers that began with ZooKeeper.
    sim::Agenda agenda_;
    sim::Chance chance_;
    std::vector<Awaited> awaited_;                // By step.
    std::vector<kafka::ConditionState> counted_;  // Of each `sometimes`.
    std::vector<std::uint64_t> sometimes_;
    std::vector<Done> under_way_;
    std::vector<kafka::Notice> notices_;
    std::vector<kafka::Asked> unanswered_;
    std::vector<TopicRequest> requests_;
    std::vector<bool> came_;  // By step.
    std::uint64_t faults_{0};
};

}  // namespace odradek::cli
