#include "tools/cli/host/processes.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/poll.h>
#include <unistd.h>

#include "tools/cli/host/scratch_directory.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

constexpr char partial_prefix = '+';
int worker_response_pipe = -1;  // Set only in a worker process.

UserError worker_start_error(char const* problem, int error)
{
    return io_error("<process>", fmt::format("{}: {}", problem, std::strerror(error)));
}

bool write_all(int file, std::string_view text)
{
    while (!text.empty()) {
        ssize_t const written = write(file, text.data(), text.size());
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return false;
        text.remove_prefix(static_cast<std::size_t>(written));
    }
    return true;
}

}  // namespace

int nameless_file()
{
    std::FILE* const file = std::tmpfile();
    if (file == nullptr)
        return -1;
    int const descriptor = fcntl(fileno(file), F_DUPFD_CLOEXEC, 0);
    std::fclose(file);
    return descriptor;
}

std::string end_of_file(int descriptor)
{
    constexpr off_t kept = 1 << 16;
    off_t const size = std::max<off_t>(lseek(descriptor, 0, SEEK_END), 0);
    std::string text(static_cast<std::size_t>(std::min(size, kept)), '\0');
    ssize_t const got = pread(descriptor, text.data(), text.size(), size - std::min(size, kept));
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
    return text;
}

// A write to a dead worker must fail without a signal, so that its death can be reported.
Processes::Processes(unsigned count, Work work)
    : work_(std::move(work)), workers_(count), on_broken_pipe_(std::signal(SIGPIPE, SIG_IGN))
{
}

Processes::~Processes()
{
    bool const interrupts_work = at_work();
    workers_.clear();
    if (interrupts_work)  // A killed worker cannot remove the files of its programs.
        remove_abandoned_scratch_directories("odradek-programs-");
    std::signal(SIGPIPE, on_broken_pipe_);
}

bool Processes::has_room() const { return !std::ranges::all_of(workers_, &Worker::busy); }

bool Processes::at_work() const { return std::ranges::any_of(workers_, &Worker::busy); }

std::vector<std::string> Processes::orders() const
{
    std::vector<std::string> orders;
    for (Worker const& worker : workers_)
        if (worker.busy)
            orders.push_back(worker.order);
    return orders;
}

void Processes::give(std::string order)
{
    Worker& worker = *std::ranges::find(workers_, false, &Worker::busy);
    // A worker that died while it was idle is replaced. wait() reports the death of a new one.
    if (!worker.process || !write_all(worker.orders.number(), order + "\n")) {
        start(worker);
        write_all(worker.orders.number(), order + "\n");
    }
    worker.order = std::move(order);
    worker.answer.clear();
    worker.busy = true;
}

std::vector<Processes::Done> Processes::wait(int milliseconds)
{
    std::vector<pollfd> polled;
    std::vector<Worker*> asked;
    for (Worker& worker : workers_)
        if (worker.busy) {
            polled.push_back({worker.answers.number(), POLLIN, 0});
            asked.push_back(&worker);
        }
    std::vector<Done> done;
    if (poll(polled.data(), polled.size(), milliseconds) <= 0)
        return done;
    for (std::size_t i = 0; i < asked.size(); ++i) {
        if (polled[i].revents == 0)
            continue;
        Worker& worker = *asked[i];
        if (!read_answer(worker)) {
            done.push_back(reap(worker));
            continue;
        }
        for (std::size_t end = 0; (end = worker.answer.find('\n')) != std::string::npos;) {
            worker.busy = worker.answer.starts_with(partial_prefix);
            std::size_t const begin = worker.busy ? 1 : 0;
            done.push_back({.order = worker.order,
                            .answer = worker.answer.substr(begin, end - begin),
                            .is_partial = worker.busy});
            worker.answer.erase(0, end + 1);
        }
    }
    return done;
}

void Processes::send_partial(std::string const& line)
{
    write_all(worker_response_pipe, partial_prefix + line + "\n");
}

void Processes::start(Worker& worker)
{
    worker = {};
    std::optional<Pipe> orders = open_pipe();
    std::optional<Pipe> answers = orders ? open_pipe() : std::nullopt;
    if (!orders || !answers)
        throw worker_start_error("cannot create a pipe to a worker process", errno);
    sim::Descriptor errors{nameless_file()};
    ChildProcess::Started started =
        ChildProcess::fork({.errors = errors ? errors.number() : ChildSetup::inherited},
                           [&] { return serve(*orders, *answers); });
    if (!started)
        throw worker_start_error("cannot start a worker process", started.error());
    worker = {std::move(orders->write), std::move(answers->read), std::move(errors),
              std::move(*started)};
}

int Processes::serve(Pipe& orders, Pipe& answers)
{
    // A terminal or a batch system signals all processes, but only the parent decides what happens.
    std::signal(SIGINT, SIG_IGN);
    std::signal(SIGTERM, SIG_IGN);
    // While a worker holds a copy of the parent's end of a pipe, its closing goes unnoticed.
    workers_.clear();
    orders.write = {};
    answers.read = {};
    worker_response_pipe = answers.write.number();
    std::FILE* const input = fdopen(orders.read.number(), "r");
    std::string order;
    for (int c = std::fgetc(input); c != EOF; c = std::fgetc(input)) {
        if (c != '\n') {
            order += static_cast<char>(c);
            continue;
        }
        if (!write_all(worker_response_pipe, work_(order) + "\n"))
            break;
        order.clear();
    }
    return 0;
}

bool Processes::read_answer(Worker& worker)
{
    std::array<char, 1 << 16> buffer{};
    ssize_t const size = read(worker.answers.number(), buffer.data(), buffer.size());
    if (size > 0)
        worker.answer.append(buffer.data(), static_cast<std::size_t>(size));
    return size > 0 || (size < 0 && errno == EINTR);
}

Processes::Done Processes::reap(Worker& worker)
{
    int const status = worker.process.wait();
    Done done{worker.order, {}, describe_end(status), end_of_file(worker.errors.number())};
    worker = {};
    return done;
}

}  // namespace odradek::cli
