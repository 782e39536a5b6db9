// The calls that a test makes on the scripted clients of one simulation. It turns each into a step,
// waits for its outcome, and runs the test's rebalance listeners meanwhile.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/client/scripted/scripted_client.h"
#include "tools/library/library_access.h"

namespace odradek {

class ClientCalls : public std::enable_shared_from_this<ClientCalls> {
public:
    enum class Role : std::uint8_t { producer, consumer };
    enum class Until : std::uint8_t { returned, done };

    explicit ClientCalls(LibraryAccess::State& simulation) : simulation_(&simulation) {}
    ClientCalls(ClientCalls const& other, LibraryAccess::State& simulation);

    // Adds the client if it is new. Otherwise, with a configuration, it opens a new instance.
    ClientHandle client(Role role, std::string const& name,
                        std::optional<ClientConfig> const& config, ClientLibrary library);

    // Returns the call's number.
    std::size_t call(std::string const& client, kafka::CallDetails details,
                     std::optional<RebalanceListener> listener = {});
    AnyFuture future(std::size_t number);
    bool is_done(std::size_t number) const;
    // Returns the exception, which counts as handled from then on. Until::returned has only one
    // that the call has thrown.
    std::optional<KafkaError> wait(std::size_t number, Until until);
    std::optional<KafkaError> wait(AnyFuture const& future, Until until)
    {
        return wait(future.number_, until);
    }
    // These two require a call that has succeeded.
    std::vector<ConsumerRecord> records(std::size_t number) const;
    Offsets offsets(std::size_t number) const;

    Partitions assignment(std::string const& consumer, bool only_paused) const;
    GroupMetadata group_metadata(std::string const& consumer) const;

    // True if a consumer waits for its listener. run_listeners() must follow before the next event.
    bool has_due_listener() const { return !listeners_.empty() && due_listener() != nullptr; }
    void run_listeners();
    void after_event();
    bool is_in_listener() const;
    bool empty() const { return calls_.empty(); }

private:
    struct Call {
        sim::NodeId node;
        kafka::CallId id{0};
        std::size_t addition{0};  // Its number in AppliedSteps.
    };
    struct Listener {
        sim::NodeId node;
        RebalanceListener functions;
        bool is_running{false};
        std::uint32_t incarnation{0};  // Of the process that can invoke it.
    };

    sim::NodeId node_of(std::string const& client) const;
    ClientHandle handle(std::string const& name);
    kafka::CallOutcome const* outcome(std::size_t number) const;
    void name_consumer(kafka::CallDetails& details) const;
    bool has_its_process(Listener const& listener) const;
    std::string const* due_listener() const;
    void run_listener(std::string const& name);

    LibraryAccess::State* simulation_;
    std::vector<Call> calls_;
    std::map<std::string, Listener> listeners_;  // By consumer.
};

}  // namespace odradek
