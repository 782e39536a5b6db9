// `odradek check HISTORY.ndjson`: the judges on a history from anywhere.
#include <cerrno>
#include <cstring>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sys/stat.h>

#include <fmt/format.h>

#include "model/analysis/history/reader.h"
#include "model/base/text/utf8.h"
#include "tools/cli/commands/check/report.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/error_text.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct CheckArguments : ScenarioArguments {
    std::string sub_via;
    bool ww_deps{false};
};

using kafka::Diagnostic;
using kafka::history::History;
using kafka::history::Reader;

struct CloseInput {
    void operator()(std::FILE* file) const
    {
        if (file != stdin)
            std::fclose(file);
    }
};

// A run's folder has its history in it.
std::string file_of(std::string const& path)
{
    struct stat status {};
    bool const is_folder = stat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
    return is_folder ? path + (path.ends_with('/') ? "" : "/") + "history.ndjson" : path;
}

// A history's text, which may have to be read twice. What comes through a pipe is kept for that.
class HistoryText {
public:
    explicit HistoryText(std::string const& path)
        : path_(path), file_(path == "-" ? stdin : std::fopen(path.c_str(), "rb"))
    {
        if (!file_)
            throw io_error(path_, fmt::format("cannot be read: {}", std::strerror(errno)));
        begin_ = ftello(file_.get());
    }

    // Piece by piece, until `take` says false.
    void read(std::function<bool(std::string_view)> const& take)
    {
        std::vector<char> buffer(std::size_t{1} << 20);
        std::size_t size = 0;
        while ((size = std::fread(buffer.data(), 1, buffer.size(), file_.get())) != 0) {
            if (begin_ < 0)
                kept_.append(buffer.data(), size);
            if (!take({buffer.data(), size}))
                break;
        }
        if (std::ferror(file_.get()) != 0)
            throw io_error(path_, fmt::format("cannot be read: {}", std::strerror(errno)));
    }

    // All of it, from the beginning.
    std::string whole()
    {
        std::string text;
        bool const is_file = begin_ >= 0 && fseeko(file_.get(), begin_, SEEK_SET) == 0;
        read([&](std::string_view piece) {
            text += is_file ? piece : std::string_view{};
            return true;
        });
        return is_file ? text : std::move(kept_);
    }

private:
    std::string path_;
    std::unique_ptr<std::FILE, CloseInput> file_;
    off_t begin_{0};  // Below 0: a pipe.
    std::string kept_;
};

struct ReadHistory {
    std::vector<Diagnostic> complaints;
    bool good{false};
};

ReadHistory read_history(std::string const& path, std::string const& name, History& history)
{
    HistoryText text(path);
    Reader reader(name, history);
    // UTF-8 is read in pieces, so that a large history needs no copy in memory.
    bool is_first = true;
    bool is_utf16 = false;
    text.read([&](std::string_view piece) {
        is_utf16 = std::exchange(is_first, false) && kafka::has_utf16_mark(piece);
        return !is_utf16 && reader.read(piece);
    });
    std::string const decoded = is_utf16 ? kafka::decode_text(text.whole()) : "";
    reader.read(decoded);
    reader.end();
    if (!reader.is_out_of_order())
        return {reader.complaints(), reader.good()};
    history = History{};
    Reader sorting(name, history);
    sorting.read_in_any_order(is_utf16 ? decoded : text.whole());
    return {sorting.complaints(), sorting.good()};
}

// Who does not say how clients came to their partitions: as the history shows it.
bool has_subscribed(History const& history)
{
    for (kafka::history::Operation const& operation : history.operations())
        if (operation.function == kafka::history::Function::subscribe)
            return true;
    return false;
}

kafka::history::Expected expected_of(CheckArguments const& arguments, History const& history)
{
    kafka::history::Expected expected;
    expected.ww_deps = arguments.ww_deps;
    if (arguments.sub_via.empty()) {
        expected.subscribe = has_subscribed(history);
        return expected;
    }
    std::string_view rest = arguments.sub_via;
    while (!rest.empty()) {
        std::size_t const end = std::min(rest.find(','), rest.size());
        expected.subscribe |=
            choose("--sub-via", rest.substr(0, end), {"subscribe", "assign"}) == "subscribe";
        rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    return expected;
}

}  // namespace

static ExitCode check(CheckArguments const& arguments)
{
    bool const json = is_json(arguments.format);
    Paint const paint{shows_color(arguments.color, stdout)};
    if (arguments.files.size() != 1)
        throw usage_error("check needs exactly one history file",
                          "run `odradek check HISTORY.ndjson`, or use - for stdin");
    std::string const path = file_of(arguments.files.front());
    History history;
    expected_of(arguments, history);  // What is misspelt is said before the file is read.
    std::string const name = path == "-" ? "<stdin>" : path;
    ReadHistory const read = read_history(path, name, history);
    if (!read.good) {
        if (json)
            fmt::print("{}", errors_json(read.complaints, ExitCode::invalid));
        else
            fmt::print(stderr, "{}", kafka::render(read.complaints));
        return ExitCode::invalid;
    }
    if (!arguments.quiet)
        fmt::print(stderr, "{}", kafka::render(read.complaints));

    kafka::history::Expected const expected = expected_of(arguments, history);
    CheckedHistory const checked{name,
                                 history,
                                 expected,
                                 kafka::history::find_anomalies(history, expected),
                                 kafka::history::worst_realtime_lag(history),
                                 kafka::history::count_consumed(history)};
    if (json)
        write_json(checked, stdout);
    else
        fmt::print("{}", check_text(checked, arguments.verbose, paint));
    return checked.valid() ? ExitCode::held : ExitCode::violated;
}

static void check_options(Options& options, CheckArguments& a)
{
    options.value("HISTORY", a.files, "HISTORY",
                  "Check this history from a real or simulated cluster with Jepsen's rules for "
                  "Kafka. Give a file with one operation per line (JSON or Jepsen's history.edn), "
                  "a run folder, or - for stdin.");
    options.value(
        "--sub-via", a.sub_via, "subscribe,assign",
        "Specify how consumers obtained their partitions (default: inferred from the history). "
        "Consumers that subscribe may skip or reread records between operations.");
    options.flag(
        "--ww-deps", a.ww_deps,
        "Infer write-write dependencies from log order. Dependency cycles are then allowed.");
    options.format(a);
    options.quiet(a, "warnings");
    options.flag("-v,--verbose", a.verbose,
                 "Show every anomaly instead of only the worst examples.");
    options.color(a);
}

Subcommand check_verb()
{
    return {check_options, check,
            "Examples:\n"
            "  odradek check history.ndjson\n"
            "  odradek run leader-crash --out out && odradek check out/leader-crash/latest\n"
            "  odradek check history.ndjson --format json | jq .errors\n"
            "\n"
            "Each operation has two lines of JSON, its invocation and its completion:\n"
            "  {\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"send\",\n"
            "   \"value\":[[\"send\",\"x\",\"a\"]]}\n"
            "  {\"index\":1,\"time\":9,\"process\":0,\"type\":\"ok\",\"f\":\"send\",\n"
            "   \"value\":[[\"send\",\"x\",[7,\"a\"]]]}\n"
            "(The lines are wrapped here.) A poll is written as "
            "[\"poll\",{\"x\":[[7,\"a\"]]}].\n"
            "Exit codes: 0 valid; 1 anomalies found; 65 malformed history; 74 I/O error.\n"};
}

}  // namespace odradek::cli
