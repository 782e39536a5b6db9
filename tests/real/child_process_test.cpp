#include "tools/cli/host/child_process.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <new>
#include <string>

#include <doctest/doctest.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/cli/host/exit_code.h"

namespace odradek::tests::child_process_test {

using namespace odradek::cli;

namespace {

// Ends with "<timeout>" if a process still holds the write end.
std::string read_to_end(Pipe& pipe)
{
    pipe.write = {};
    std::string text;
    char letter = 0;
    for (pollfd ready{pipe.read.number(), POLLIN, 0}; ::poll(&ready, 1, 20'000) == 1;) {
        if (::read(ready.fd, &letter, 1) != 1)
            return text;
        text += letter;
    }
    return text + "<timeout>";
}

ChildProcess::Started run_script(ChildSetup const& setup, std::string const& script)
{
    std::array<std::string, 3> command{"sh", "-c", script};
    return ChildProcess::execute(setup, {"sh", exec_array(command).data()});
}

auto open_descriptor_count()
{
    return std::ranges::distance(std::filesystem::directory_iterator("/proc/self/fd"));
}

}  // namespace

TEST_CASE("a child gets its descriptors in any arrangement, even if sources are targets")
{
    std::array order{0, 1, 2, 3};
    for (bool has_next = true; has_next; has_next = std::ranges::next_permutation(order).found) {
        std::array pipes{open_pipe().value(), open_pipe().value(), open_pipe().value(),
                         open_pipe().value()};
        ChildSetup const numbered{.input = pipes[0].write.number(),
                                  .output = pipes[1].write.number(),
                                  .errors = pipes[2].write.number(),
                                  .extra = pipes[3].write.number()};
        ChildSetup const permuted{
            .input = order[0], .output = order[1], .errors = order[2], .extra = order[3]};
        auto child = ChildProcess::fork(numbered, [&] {
            return run_script(permuted, "for n in 0 1 2 3; do echo $n >&$n; done").value().wait();
        });
        CHECK(child.value().wait() == 0);
        for (std::size_t i = 0; i < order.size(); ++i)
            CHECK(read_to_end(pipes[static_cast<std::size_t>(order[i])]) == fmt::format("{}\n", i));
    }
}

TEST_CASE("a program inherits neither other descriptors nor ignored signals")
{
    Pipe output = open_pipe().value();
    auto child = ChildProcess::fork({.output = output.write.number()}, [] {
        for (int const number : {3, 4, 5, 6, 99})
            ::dup2(STDOUT_FILENO, number);
        std::signal(SIGTERM, SIG_IGN);
        auto program = run_script({.input = ChildSetup::null_device}, "ls /proc/$$/fd; kill $$");
        program.value().wait();
        return program->exit_code();
    });
    CHECK(read_to_end(output) == "0\n1\n2\n");
    CHECK(describe_end(child.value().wait()) == fmt::format("exited with code {}", 128 + SIGTERM));
}

TEST_CASE("a failed start gives its errno, and leaves no descriptor")
{
    auto const before = open_descriptor_count();
    std::array<std::string, 1> command{"sh"};
    std::vector<char*> const arguments = exec_array(command);
    CHECK(ChildProcess::execute({}, {"/dev/null", arguments.data()}).error_or(0) == EACCES);
    CHECK(ChildProcess::execute({}, {"sh", arguments.data(), nullptr, "/dev/null"}).error_or(0) ==
          ENOTDIR);
    CHECK(ChildProcess::fork({.output = 999}, [] { return 0; }).error_or(0) == EBADF);
    CHECK(open_descriptor_count() == before);
}

TEST_CASE("a copy ends with its killed parent, unless it is meant to outlive it")
{
    for (bool const outlives : {false, true}) {
        Pipe input = open_pipe().value();
        Pipe output = open_pipe().value();
        auto parent = ChildProcess::fork({}, [&] {
            input.write = {};
            auto const child = ChildProcess::fork({.outlives_parent = outlives}, [&] {
                char ignored = 0;
                return static_cast<int>(::read(input.read.number(), &ignored, 1) +
                                        ::write(output.write.number(), "alive", 5));
            });
            return std::raise(SIGKILL);
        });
        CHECK(describe_end(parent.value().wait()) == "was killed by SIGKILL");
        input.write = {};
        CHECK(read_to_end(output) == (outlives ? "alive" : ""));
    }
}

TEST_CASE("a copy that destroys the object of its sibling does not kill the sibling")
{
    auto sibling = ChildProcess::fork({}, ::pause);
    auto copy = ChildProcess::fork({}, [&] {
        *sibling = {};
        return 0;
    });
    CHECK(copy.value().wait() == 0);
    CHECK(!sibling.value().wait(sim::Duration{50'000'000}));
}

TEST_CASE("an exception ends a copy, instead of reaching its parent's code")
{
    auto copy = ChildProcess::fork({}, []() -> int { throw std::bad_alloc{}; });
    copy.value().wait();
    CHECK(copy->exit_code() == static_cast<int>(ExitCode::memory));
}

TEST_CASE("a child whose status is lost does not count as successful")
{
    auto child = ChildProcess::fork({}, [] { return 1; });
    ::waitpid(child.value().pid(), nullptr, 0);
    CHECK(!child->is_running());
    CHECK(child->exit_code() != 0);
}

}  // namespace odradek::tests::child_process_test
