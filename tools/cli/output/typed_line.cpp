#include "tools/cli/output/typed_line.h"

#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <memory>

#include <fmt/format.h>

#include "tools/cli/host/signals.h"

#if __has_include(<editline/readline.h>)
#include <cerrno>
#include <csignal>
#include <cstring>
#include <set>

#include <editline/readline.h>
#include <sys/select.h>
#include <termios.h>
#include <unistd.h>
#endif

namespace odradek::cli {

namespace {

#if __has_include(<editline/readline.h>)

// The next byte that is typed, or -1 after an interrupt. One that comes just before a read() would
// not end it, so it is let through only while we wait.
int next_key(std::FILE* terminal)
{
    sigset_t interrupts;
    sigemptyset(&interrupts);
    sigaddset(&interrupts, SIGINT);
    sigaddset(&interrupts, SIGTERM);
    sigset_t before;
    pthread_sigmask(SIG_BLOCK, &interrupts, &before);
    int const from = fileno(terminal);
    int key = -1;
    while (!interrupted_flag()) {
        fd_set ready;
        FD_ZERO(&ready);
        FD_SET(from, &ready);
        if (pselect(from + 1, &ready, nullptr, nullptr, nullptr, &before) < 0 && errno == EINTR)
            continue;
        unsigned char byte = 0;
        key = read(from, &byte, 1) == 1 ? byte : -1;
        break;
    }
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
    return key;
}

// The callbacks of libedit have no parameter for these.
Completer const* current_completer = nullptr;
std::set<std::string> unreported_matches;

char* next_match(char const* /*word*/, int /*state*/)
{
    return unreported_matches.empty()
               ? nullptr
               : ::strdup(unreported_matches.extract(unreported_matches.begin()).value().c_str());
}

char** matches_of_word(char const* word, int start, int /*end*/)
{
    rl_attempted_completion_over = 1;  // No file names.
    for (std::string& known :
         (*current_completer)({rl_line_buffer, static_cast<std::size_t>(start)}))
        if (known.starts_with(word))
            unreported_matches.insert(std::move(known));
    return rl_completion_matches(word, next_match);
}

std::optional<std::string> read_line(std::string const& prompt, Completer const& completer)
{
    current_completer = &completer;
    rl_attempted_completion_function = matches_of_word;
    // A bundled libedit does not know where this system describes its terminals.
    ::setenv("TERMINFO_DIRS", "/etc/terminfo:/lib/terminfo:/usr/share/terminfo:", 0);
    rl_getc_function = next_key;
    std::unique_ptr<char, decltype(&std::free)> const line(readline(prompt.c_str()), std::free);
    // A terminal forgets what was typed before Ctrl-C; so do we for an interrupt that was sent.
    if (interrupted_flag())
        tcflush(STDIN_FILENO, TCIFLUSH);
    if (line == nullptr)
        return std::nullopt;
    if (*line != '\0')
        add_history(line.get());
    return std::string{line.get()};
}

#else

std::optional<std::string> read_line(std::string const& prompt, Completer const& /*completer*/)
{
    fmt::print("{}", prompt);
    std::fflush(stdout);
    std::string line;
    if (std::getline(std::cin, line))
        return line;
    std::clearerr(stdin);
    std::cin.clear();
    return std::nullopt;
}

#endif

}  // namespace

std::optional<std::string> typed_line(std::string const& prompt, Completer const& completer)
{
    for (;;) {
        forget_interrupt();
        std::optional<std::string> line = read_line(prompt, completer);
        if (!interrupted_flag())
            return line;
        fmt::print("\n");
    }
}

}  // namespace odradek::cli
