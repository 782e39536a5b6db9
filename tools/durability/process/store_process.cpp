#include "tools/durability/process/store_process.h"

#include <cerrno>
#include <csignal>
#include <utility>

#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/storage/storage.h"
#include "tools/cli/host/processes.h"
#include "tools/durability/process/store_server.h"
#include "tools/durability/process/store_tracer.h"

namespace odradek::durability {

StoreProcess::StoreProcess(std::string const& backend, Use use, ObservedDisk& disk)
    : use_(use),
      disk_(disk),
      mailbox_(cli::nameless_file()),
      errors_(use == Use::test ? cli::nameless_file() : -1)
{
    try {
        start();
        std::optional<Message> const loaded = exchange({Command::load}, backend);
        std::string const library = backend.substr(backend.find(':') + 1);
        if (!loaded)
            throw sim::StorageError(library, "cannot be loaded: " + crash_);
        if (loaded->header.is_refused)
            throw sim::StorageError(library, loaded->path, loaded->bytes);
        name_ = loaded->bytes;
        is_reopenable_ = loaded->header.number != 0;
    } catch (...) {
        end_process();
        throw;
    }
}

StoreProcess::~StoreProcess() { end_process(); }

void StoreProcess::start()
{
    std::string const option(store_server_option);
#if ODRADEK_VIRTUAL_TIME
    StoreTracer::prepare();
#endif
    static_assert(mailbox_descriptor == cli::ChildSetup::extra_number);
    cli::ChildSetup const setup{.group = cli::ChildSetup::Group::own,
                                .errors = errors_ ? errors_.number() : cli::ChildSetup::inherited,
                                .extra = mailbox_.number(),
                                .is_signal_safe = use_ == Use::run};
    // Unlike ChildProcess::execute(), this keeps ignoring the signals that a worker ignores.
    auto const serve = [&] {
        if (use_ == Use::test)
            serve_store();
        ::execl("/proc/self/exe", "odradek", option.c_str(), nullptr);
        return 1;
    };
    cli::ChildProcess::Started started =
        mailbox_ ? cli::ChildProcess::fork(setup, serve) : std::unexpected(errno);
    if (!started)
        throw sim::StorageError("the plugin's process",
                                "cannot be started: " + sim::error_text(started.error()));
    process_ = std::move(*started);
    // The process reports whether it is traced, and then whether it has its filter.
    auto const agrees = [&](bool resumes) {
        return await_stop(resumes) && receive_message(mailbox_.number()).header.number != 0;
    };
    [[maybe_unused]] bool const is_traced = agrees(false);
#if ODRADEK_VIRTUAL_TIME
    if (is_traced)
        tracer_ = std::make_unique<StoreTracer>(process_.pid(), disk_);
#endif
    if (!agrees(true))
        disk_.set_obstacle("ptrace or seccomp is not available here");
}

// Returns false if the process has ended.
bool StoreProcess::await_stop(bool resumes)
{
    if (!process_)
        return false;
    int status = SIGKILL;
    if (!tracer_) {
        if (resumes)
            ::kill(process_.pid(), SIGCONT);
        while (::waitpid(process_.pid(), &status, WUNTRACED) < 0 && errno == EINTR) {
        }
    }
#if ODRADEK_VIRTUAL_TIME
    if (tracer_)
        status = tracer_->run_until_stop();
#endif
    if (WIFSTOPPED(status))
        return true;
    end_process();
    has_hung_ = WIFSIGNALED(status) && WTERMSIG(status) == SIGALRM;
    std::string const output = cli::end_of_file(errors_.number());
    crash_ = has_hung_ ? fmt::format("the plugin did not return within {} s", time_limit_s)
                       : fmt::format("the plugin's process {}{}{}", cli::describe_end(status),
                                     output.empty() ? "" : ": ", output);
    return false;
}

std::optional<Message> StoreProcess::exchange(MessageHeader header, std::string_view path,
                                              std::string_view bytes)
{
    header.time_limit_s = use_ == Use::test ? time_limit_s : 0;
    send_message(mailbox_.number(), header, path, bytes);
    return await_stop(true) ? std::optional{receive_message(mailbox_.number())} : std::nullopt;
}

std::optional<std::string> StoreProcess::open(std::uint32_t flags, Mode mode)
{
    std::optional<Message> const response = exchange(
        {.command = mode == Mode::create ? Command::open : Command::reopen, .number = flags},
        disk_.directory());
    if (!response)
        return "cannot be opened, because " + crash_;
    return response->header.is_refused ? std::optional{response->path} : std::nullopt;
}

void StoreProcess::close() { exchange({Command::close}); }

sim::StoreResponse StoreProcess::call(sim::StoreRequest const& request)
{
    std::optional<Message> response = exchange({.function = request.function,
                                                .host = request.file.host,
                                                .file = request.file.file,
                                                .number = request.number,
                                                .offset = request.offset},
                                               request.file.path, request.bytes);
    if (!response)
        return {1, crash_};
    if (response->header.is_refused)
        return {1, response->path};
    return {response->header.number, std::move(response->bytes)};
}

void StoreProcess::run_background_threads()
{
#if ODRADEK_VIRTUAL_TIME
    if (tracer_)
        tracer_->run_background_threads();
#endif
}

bool StoreProcess::is_known_to_have_one_thread() const
{
    return tracer_ && tracer_->has_one_thread();
}

void StoreProcess::kill()
{
    end_process();
    disk_.compare_with_directory();
}

void StoreProcess::end_process()
{
    process_.kill();
    tracer_.reset();
}

}  // namespace odradek::durability
