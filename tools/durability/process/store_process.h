// A store in a child process, which can be killed, and whose crash is only an error. Where the
// system permits it, the process is traced, and its file calls are recorded in an ObservedDisk.
// All functions must be called by one thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/storage/plugin_store.h"
#include "tools/cli/host/child_process.h"
#include "tools/durability/disk/observed_disk.h"
#include "tools/durability/process/mailbox.h"

namespace odradek::durability {

class StoreTracer;

class StoreProcess final : public sim::PluginStore {
public:
    enum class Use : std::uint8_t {
        // The child is a copy of this process, which must have only one thread.
        // Its calls have a time limit, and its stderr appears only in crash().
        test,
        run,  // The child executes the program anew.
    };
    static constexpr std::uint32_t time_limit_s = 30;

    // Starts the process, and loads `backend`: "plugin:PATH" or "posix". Throws a StorageError.
    StoreProcess(std::string const& backend, Use use, ObservedDisk& disk);
    ~StoreProcess() override;

    // Returns the reason if the store is not open: "cannot be reopened by the backend x: ...".
    std::optional<std::string> open(std::uint32_t flags, Mode mode);

    void run_background_threads();
    void kill();  // Also compares the disk's model with its directory.
    bool is_known_to_have_one_thread() const;
    bool has_hung() const { return has_hung_; }

    std::string name() const override { return name_; }
    bool is_reopenable() const override { return is_reopenable_; }
    sim::StoreResponse call(sim::StoreRequest const& request) override;
    void close() override;
    std::string crash() const override { return crash_; }

private:
    void start();
    bool await_stop(bool resumes);
    std::optional<Message> exchange(MessageHeader header, std::string_view path = {},
                                    std::string_view bytes = {});
    void end_process();

    Use use_;
    ObservedDisk& disk_;
    sim::Descriptor mailbox_;
    sim::Descriptor errors_;
    // ChildProcess waits only for exits, so await_stop() and the tracer call waitpid() for stops.
    cli::ChildProcess process_;
    std::unique_ptr<StoreTracer> tracer_;
    std::string name_;
    bool is_reopenable_{false};
    bool has_hung_{false};
    std::string crash_;
};

}  // namespace odradek::durability
