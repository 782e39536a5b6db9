#include "tests/support/tidy.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

namespace odradek::tidy {

namespace {

bool starts_with_any(std::string_view text, std::vector<std::string_view> const& prefixes)
{
    return std::any_of(prefixes.begin(), prefixes.end(),
                       [&](std::string_view prefix) { return text.starts_with(prefix); });
}

void find(Findings& findings, Source const& source, int line, std::string what)
{
    findings.push_back({source.path, line, std::move(what)});
}

// What a folder's sources include, parsed once. Nobody includes it by name.
bool is_precompiled(Source const& source)
{
    return source.path.find("/precompiled/") != std::string::npos;
}

std::string top_folder(std::string_view path)
{
    std::size_t const slash = path.find('/');
    return std::string{path.substr(0, slash == std::string_view::npos ? 0 : slash)};
}

// ---- Packages ----------------------------------------------------------------------------------

struct Home {
    std::string_view include;               // What an include of the package starts with.
    std::vector<std::string_view> sources;  // Where it may be included; "" is everywhere.
    bool in_headers;
    std::string_view right;
};

constexpr std::string_view web_server_lives = "use Beast only for HTTP, as in tools/cli/host/http/";
constexpr std::string_view formats_live = "use model/serving/formats/format.h";
constexpr std::string_view codecs_live =
    "the codecs of record batches live in model/base/record_bytes/codec_*.cpp";

std::vector<Home> const& homes()
{
    static std::vector<Home> const all = {
        // First match decides, so the exception stands before its rule.
        {"fmt/ranges.h", {""}, false, "fmt/ranges.h is heavy: include it in a .cpp"},
        {"fmt/chrono.h", {"tools/"}, false, "there is no calendar in a run; chrono is for tools"},
        {"fmt/core.h", {}, false, "it lacks fmt::format since fmt 12.2; include <fmt/format.h>"},
        {"fmt/", {""}, true, ""},
        {"nlohmann/json_fwd.hpp",
         {"model/scenario", "model/base/config", "model/report", "tools/", "tests/"},
         true,
         "JSON lives in model/scenario*, model/base/config*, model/report* and tools"},
        {"nlohmann/",
         {"model/scenario", "model/base/config", "model/report", "model/serving/formats/",
          "model/analysis/history/json_tokens.cpp",
          "model/serving/application/flows/id_location.cpp", "tools/", "tests/"},
         false,
         "JSON lives in the .cpp of model/scenario*, model/base/config*, model/report* and "
         "in tools; a header takes nlohmann/json_fwd.hpp"},
        {"CLI/", {"tools/"}, true, "the command line lives in tools"},
        {"doctest/",
         {"tests/", "tools/integrations/examples/"},
         false,
         "doctest lives in the .cpp of tests"},
        {"boost/graph/",
         {"model/analysis/explain/", "model/analysis/history/"},
         false,
         "Boost.Graph lives in the .cpp of model/analysis/explain and model/analysis/history"},
        {"boost/asio/",
         {"tools/cli/commands/course/local_server.cpp", "tools/real/host/line_reader.cpp",
          "tools/real/relay/relays.cpp", "tools/real/relay/tcp_relay",
          "tools/real/relay/relay_socket", "tools/cli/host/http/",
          "tools/serve/transport/"},
         true,
         "Asio is slow to compile: use it only inside the servers, the relays and LineReader"},
        {"boost/beast/",
         {"tools/cli/host/http/", "model/serving/streams/http_re"},
         false,
         web_server_lives},
        {"boost/nowide/",
         {"sim/trace/one_line.cpp", "model/base/text/utf8.cpp"},
         false,
         "use model/base/text/utf8.h"},
        {"boost/", {}, false, "of Boost we use Graph, Nowide, Asio and the web server only"},
        {"openssl/", {"tools/serve/security/"}, true, "keep cryptography at the edge"},
        {"seccomp.h", {"tools/programs/supervisor/host/call_filter"}, false, "use call_filter.h"},
        {"yaml-cpp/",
         {"tools/import/yaml/yaml_parser"},
         false,
         "use tools/import/yaml/yaml_node.h"},
        {"bson/",
         {"tools/programs/services/bson"},
         false,
         "use tools/programs/services/bson.h"},
        {"librdkafka/",
         {"tools/import/live/"},
         true,
         "use tools/import/live/live_reader.h"},
        {"md4c.h",
         {"tools/cli/commands/course/markdown"},
         false,
         "Markdown is read in tools/cli/commands/course"},
        {"zlib.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"snappy.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"lz4.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"lz4hc.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"lz4frame.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"zstd.h", {"model/base/record_bytes/codec_"}, false, codecs_live},
        {"re2/",
         {"model/base/text/name_pattern", "model/serving/formats/json_schema_strings",
          "tools/import/input/pattern"},
         false,
         "use model/base/text/name_pattern.h or tools/import/input/pattern.h"},
        {"benchmark/", {"tools/bench"}, false, "Google Benchmark lives in tools/bench*"},
        {"ns3/", {"tools/bench/ns3_phold"}, false, "ns-3 is only measured, in tools/bench"},
        {"pcre2.h", {"model/serving/formats/backtracking_pattern"}, false, formats_live},
        {"avro.h", {"model/serving/formats/avro_"}, true, formats_live},
        {"google/protobuf/", {"model/serving/formats/protobuf_"}, true, formats_live},
        {"absl/log/", {"model/serving/formats/protobuf_library.h"}, true, formats_live},
        {"absl/strings/", {"model/serving/formats/protobuf_library.h"}, true, formats_live},
        {"xxhash.h", {"sim/"}, false, "the digest is made in sim"},
        {"unistd.h", {"tools/", "tests/", "sim/storage/posix"}, false, "the system is for tools"},
        {"sys/", {"tools/", "tests/", "sim/storage/posix"}, false, "the system is for tools"},
        {"fcntl.h", {"tools/", "tests/", "sim/storage/posix"}, false, "the system is for tools"},
        {"poll.h", {"tools/", "tests/", "sim/storage/posix"}, false, "the system is for tools"},
        {"fnmatch.h", {"tools/"}, false, "the system is for tools"},
        {"glob.h", {"tools/"}, false, "the system is for tools"},
        {"arpa/",
         {"tools/real/", "tools/programs/services/mongodb_client"},
         false,
         "sockets are for real clusters and programs"},
        {"netinet/",
         {"tools/real/", "tools/programs/run/loopback",
          "tools/programs/services/mongodb_client", "tests/real/loopback"},
         false,
         "sockets are for real clusters and programs"},
        {"spawn.h",
         {"tools/cli/commands/course/browser"},
         false,
         "a browser is opened in tools/cli/commands/course/browser.cpp"},
        {"stdint.h", {"sim/backend_plugin.h"}, true, "only the C interface is C; <cstdint>"},
        {"stddef.h", {"sim/backend_plugin.h"}, true, "only the C interface is C; <cstddef>"},
        {"lmdb.h", {"sim/backends/"}, false, "LMDB lives in the example of a storage backend"},
        {"sqlite3.h", {"sim/backends/"}, false, "only an example of a storage plugin uses it"},
        {"rocksdb/", {"tests/durability/"}, false, "only a test of storage plugins uses it"},
        {"odradek/",
         {"tests/library/", "tools/bench/", "tools/integrations/examples/",
          "tools/library/odradek/"},
         true,
         "the installed header is for who installs it"},
        {"rapidcheck.h", {"tools/integrations/examples/"}, false, "only an example uses it"},
        {"mimalloc.h",
         {"tools/cli/host/large_pages", "tools/cli/host/block_cache"},
         false,
         "it takes the place of malloc, unnamed"},
        {"editline/",
         {"tools/cli/output/typed_line"},
         false,
         "lines are typed in tools/cli/output/typed_line.cpp"},
        {"termios.h",
         {"tools/cli/output/typed_line"},
         false,
         "lines are typed in tools/cli/output/typed_line.cpp"},
        {"dlfcn.h", {"tools/", "sim/"}, false, "plug-ins are loaded in a .cpp of sim or tools"},
    };
    return all;
}

// Standard headers that bring what a run must not have.
std::map<std::string, std::string> const& banned_standard_headers()
{
    static std::map<std::string, std::string> const banned = {
        {"chrono", "time is sim::Instant and sim::Duration"},
        {"ctime", "time is sim::Instant and sim::Duration"},
        {"random", "chance is drawn from sim's keyed dice"},
        {"thread", "a run has one thread; many runs are the tools' business"},
        {"mutex", "a run has one thread; many runs are the tools' business"},
        {"atomic", "a run has one thread; many runs are the tools' business"},
        {"future", "a run has one thread; many runs are the tools' business"},
        {"iostream", "stdout belongs to tools; say it in a note"},
        {"locale", "a run knows no locale"},
        {"cmath", "libm differs between machines; decide in integers"},
    };
    return banned;
}

// ---- Banned calls ------------------------------------------------------------------------------

struct Ban {
    std::vector<std::string_view> words;
    std::vector<std::string_view> folders;  // Where it is banned.
    std::vector<std::string_view> except;   // Files that may, by the start of their path.
    std::string_view right;
};

std::vector<Ban> const& bans()
{
    static std::vector<std::string_view> const all = {"sim/", "model/", "tools/", "tests/"};
    static std::vector<std::string_view> const run = {"sim/", "model/"};
    static std::vector<Ban> const list = {
        {{"system_clock", "high_resolution_clock", "gettimeofday", "localtime", "gmtime"},
         all,
         {"tools/serve/cluster/recorded_cluster.cpp"},  // The start date is a recorded input.
         "nothing here may know the date; a run's time is sim::Instant"},
        {{"steady_clock", "clock_gettime"},
         all,
         {"tools/",                                // They report how long a run took.
          "tests/supervisor/supervisor_test.cpp"},  // It tests that the clock can be read.
         "a run's time is sim::Instant; only tools measure wall time"},
        {{"random_device"},
         all,
         {"tools/"},  // `--seed random` asks the system once, and prints the answer.
         "chance is drawn from sim's keyed dice"},
        {{"rand", "srand", "drand48", "mt19937", "mt19937_64", "minstd_rand",
          "default_random_engine", "uniform_int_distribution", "uniform_real_distribution",
          "normal_distribution", "lognormal_distribution", "exponential_distribution",
          "bernoulli_distribution", "discrete_distribution", "poisson_distribution",
          "geometric_distribution", "random_shuffle", "std::shuffle", "std::sample"},
         all,
         {},
         "its answers differ between standard libraries; draw from sim's dice and distributions"},
        {{"std::hash"}, all, {}, "it differs between standard libraries; order by value"},
        {{"thread_local"},
         all,
         {"tools/cli/host/block_cache",       // The allocator's, of which no run can tell.
          "model/causes/setting_trials.cpp",  // A cache by scenario, which changes no result.
          "model/cluster/outcome/control_run.cpp",  // The same.
          "tools/assess/explore/search/trial.cpp",  // Only differences of its counter are used.
          "tools/programs/supervisor/host/processor",  // A cache of the processor's constants.
          "tools/programs/supervisor/host/shared_traps",  // It mirrors a setting of the thread.
          "model/base/switches/hits.cpp"},  // A run only writes hits, and cannot read them.
         "two engines may live in one process; pass what is needed"},
        {{"sleep", "usleep", "nanosleep", "sleep_for", "sleep_until"},
         all,
         {"tools/serve/transport/event_loop.cpp",  // It paces a served cluster in real time.
          "tools/programs/services/mongodb_client",  // A program, which has virtual time.
          "tools/cli/commands/serve/wrapped_suite.cpp",  // It waits for a real command's teardown.
          "tools/cli/host/child_process.cpp",  // It waits for a real process.
          "tools/import/live/record_rates.cpp"},   // It samples a real cluster.
         "nothing waits for wall time; arm a timer in virtual time"},
        {{"float", "double"},
         run,
         {"model/report",                        // Decimals for a reader, after the run.
          "model/serving/formats/avro_",         // Avro's types, which are only converted.
          "model/client/producer/perf_report"},  // Kafka's own summary of a performance test.
         "floats differ between machines; use integers, or a ratio of integers"},
        {{"getenv", "setlocale"}, run, {}, "a run reads no environment; pass an option"},
        {{"printf", "fprintf", "vprintf", "puts", "putchar", "fputs", "std::cout", "std::cerr",
          "std::clog", "fmt::print"},
         run,
         {},
         "stdout and stderr belong to tools; return the text or say it in a note"},
        {{"reinterpret_cast<std::uintptr_t>", "std::less<void*>"},
         run,
         {},
         "an address differs from run to run; order by id"},
    };
    return list;
}

// `std::map<Node*, ...>` and its like: walked in the order of addresses.
bool is_ordered_by_pointer(std::string_view line)
{
    for (std::string_view container : {"std::map<", "std::set<", "std::multimap<"}) {
        std::size_t const at = line.find(container);
        if (at == std::string_view::npos)
            continue;
        std::size_t const key = at + container.size();
        std::size_t const end = line.find_first_of(",<>", key);
        std::string_view const type =
            line.substr(key, end == std::string_view::npos ? end : end - key);
        if (type.find('*') != std::string_view::npos)
            return true;
    }
    return false;
}

// These libraries are not thread-safe, and Avro has floating-point types.
bool wraps_format_library(Source const& source)
{
    return starts_with_any(source.path, {"model/serving/formats/avro_library",
                                         "model/serving/formats/avro_values",
                                         "model/serving/formats/json_schema_format"});
}

// `static int runs = 0;`: what one engine leaves there, the next one finds.
bool is_mutable_static(std::string_view line)
{
    std::size_t const at = find_word(line, "static");
    if (at == std::string_view::npos || has_word(line, "const") || has_word(line, "constexpr"))
        return false;
    std::size_t const end = line.find_first_of("=;{(", at);
    return end != std::string_view::npos && line[end] != '(';
}

}  // namespace

std::string Finding::text() const { return path + ":" + std::to_string(line) + ": " + what; }

void check_package_homes(Source const& source, Findings& findings)
{
    for (Include const& include : includes_of(source)) {
        if (include.quoted)
            continue;
        if (include.path.find_first_of("/.") == std::string::npos) {
            auto const banned = banned_standard_headers().find(include.path);
            if (banned != banned_standard_headers().end() && !wraps_format_library(source) &&
                (source.is_in("sim") || source.is_in("model")))
                find(findings, source, include.line,
                     "<" + include.path + "> in " + top_folder(source.path) + "; " +
                         banned->second);
            continue;
        }
        // Process control is built on the kernel's interface, so its headers need the system's.
        if (starts_with_any(source.path,
                            {"tools/programs/supervisor/", "tools/programs/run/guard",
                             "tools/durability/", "tests/durability/",
                             "tools/cli/host/child_process"}) &&
            starts_with_any(include.path,
                            {"sys/", "linux/", "arpa/", "netinet/", "dirent.h", "elf.h", "grp.h",
                             "ifaddrs.h", "sched.h", "asm/", "cpuid.h"}))
            continue;
        // The starter's draft is a JSON document, and only the starter's files include it.
        if (source.path == "tools/import/application/scenario_draft.h" &&
            include.path == "nlohmann/json.hpp")
            continue;
        auto const home = std::find_if(homes().begin(), homes().end(), [&](Home const& each) {
            return include.path.starts_with(each.include);
        });
        if (home == homes().end())
            find(findings, source, include.line,
                 "<" + include.path +
                     "> belongs to no package we know; name its home in tests/support/tidy.cpp");
        else if (!starts_with_any(source.path, home->sources) ||
                 (source.is_header() && !is_precompiled(source) && !home->in_headers))
            find(findings, source, include.line,
                 "<" + include.path + "> is not at home here; " + std::string{home->right});
    }
}

void check_banned_calls(Source const& source, Findings& findings)
{
    bool const in_run = source.is_in("sim") || source.is_in("model");
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        std::string const& line = source.code[i];
        int const number = static_cast<int>(i + 1);
        if (line.starts_with("#include"))
            continue;
        for (Ban const& ban : bans()) {
            if (!starts_with_any(source.path, ban.folders) ||
                starts_with_any(source.path, ban.except))
                continue;
            for (std::string_view word : ban.words) {
                if (has_word(line, word))
                    find(findings, source, number,
                         std::string{word} + " in " + top_folder(source.path) + "; " +
                             std::string{ban.right});
            }
        }
        if (in_run && is_ordered_by_pointer(line))
            find(findings, source, number,
                 "a container ordered by address, which differs from run to run; order by id");
        // main() sets the password hooks once, before any engine exists.
        if (in_run && !wraps_format_library(source) && is_mutable_static(line) &&
            !has_word(line, "PasswordHooks"))
            find(findings, source, number,
                 "a static that changes; two engines may live in one process, so pass it");
    }
}

// model/kafka/log and model/base/record are exempt: they store a batch either as bytes or as a
// description.
void check_client_origin(Source const& source, Findings& findings)
{
    static std::vector<std::string_view> const servers = {
        "model/base/assignors/",   "model/kafka/broker/",      "model/kafka/controller/",
        "model/kafka/coordinator/", "model/kafka/group/",       "model/kafka/kraft/",
        "model/base/messages/",     "model/kafka/metadata/",    "model/kafka/zk/migration/",
        "model/kafka/replica/",     "model/kafka/server/",      "model/kafka/share/",
        "model/kafka/tiered/",      "model/kafka/transaction/", "model/kafka/zk/zk_controller/",
        "model/kafka/zk/zookeeper/"};
    // A frame goes to the wire layer, which translates it for the roles.
    if (!starts_with_any(source.path, servers) || source.path == "model/base/messages/wire_frame.h")
        return;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        std::string const& line =
            source.code[i].starts_with("#include") ? source.lines[i] : source.code[i];
        for (std::string_view const name : {"external", "External", "synthetic", "is_simulated",
                                            "simulated_client", "real_client", "from_wire"})
            if (line.find(name) != std::string::npos)
                find(findings, source, static_cast<int>(i + 1),
                     std::string{name} + " in a server role or message; follow Kafka for every "
                                         "client, and put limits in model/serving/wire");
    }
}

// Unity builds and fmt 9 hide the missing include.
void check_fmt_join(Source const& source, Findings& findings)
{
    for (Include const& include : includes_of(source))
        if (include.path == "fmt/ranges.h")
            return;
    for (std::size_t i = 0; i < source.code.size(); ++i)
        if (has_word(source.code[i], "fmt::join"))
            return find(findings, source, static_cast<int>(i + 1),
                        "fmt::join without its header; include <fmt/ranges.h>");
}

void check_header_form(Source const& source, Findings& findings)
{
    if (!source.is_header() || is_precompiled(source))
        return;
    if (source.lines.empty() || !source.lines[0].starts_with("// "))
        find(findings, source, 1,
             "no opening comment; a header begins with what it is, and its source");
    if (std::find(source.lines.begin(), source.lines.end(), "#pragma once") == source.lines.end())
        find(findings, source, 1, "no #pragma once; it stands below the opening comment");
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        if (source.code[i].find("using namespace") != std::string::npos)
            find(findings, source, static_cast<int>(i + 1),
                 "using namespace in a header; write the names out");
    }
}

void check_unordered_walks(Source const& source, std::set<std::string> const& unordered,
                           Findings& findings)
{
    if (!source.is_cpp())
        return;
    for (std::size_t i = 0; i < source.code.size(); ++i) {
        std::string const& line = source.code[i];
        bool walks = false;
        std::size_t const loop = find_word(line, "for");
        std::size_t const colon = line.find(" : ");
        if (loop != std::string::npos && colon != std::string::npos && colon > loop) {
            std::string const range = line.substr(colon);
            walks = range.find("unordered_") != std::string::npos ||
                    std::any_of(unordered.begin(), unordered.end(),
                                [&](std::string const& name) { return has_word(range, name); });
        }
        for (std::string const& name : unordered) {
            std::size_t const at = find_word(line, name);
            if (at != std::string::npos &&
                (line.find(name + ".begin()", at) == at || line.find(name + ".cbegin()", at) == at))
                walks = true;
        }
        if (walks)
            find(findings, source, static_cast<int>(i + 1),
                 "walks an unordered container, whose order differs between standard libraries; "
                 "look things up in it, and walk a std::map or a sorted vector");
    }
}

void check_path_words(std::string_view path, Findings& findings)
{
    static std::set<std::string> const hiding_places = {
        "util", "utils", "utilities", "common", "helper", "helpers", "misc", "core", "stuff"};
    for (std::string const& word : split(path, "/_.-")) {
        if (hiding_places.contains(word))
            findings.push_back({std::string{path}, 0,
                                "\"" + word + "\" in a name says nothing; name what is inside"});
    }
}

void check_lines(Source const& source, Findings& findings)
{
    constexpr std::ptrdiff_t columns = 100;
    std::string const unfinished = std::string{"TO"} + "DO";  // In two, or this line is a finding.
    std::string closing;  // Of a raw string we are in: a table or a JSON text keeps its own lines.
    for (std::size_t i = 0; i < source.lines.size(); ++i) {
        std::string const& line = source.lines[i];
        int const number = static_cast<int>(i + 1);
        bool is_data = !closing.empty();
        std::size_t from = 0;
        if (std::size_t const quote = line.find("R\""); closing.empty() && quote != line.npos) {
            std::size_t const opening = line.find('(', quote);
            if (opening != line.npos) {
                is_data = true;
                closing = ")" + line.substr(quote + 2, opening - quote - 2) + "\"";
                from = opening;
            }
        }
        if (!closing.empty() && line.find(closing, from) != line.npos)
            closing.clear();
        std::ptrdiff_t const length =
            std::count_if(line.begin(), line.end(), [](char c) { return (c & 0xC0) != 0x80; });
        if (length > columns && !is_data)
            find(findings, source, number,
                 std::to_string(length) + " columns; 100 is the end of a line");
        if (!line.empty() && (line.back() == ' ' || line.back() == '\r' || line.back() == '\t'))
            find(findings, source, number, "blanks at the end of the line; remove them");
        if (line.find('\t') != std::string::npos)
            find(findings, source, number, "a tab; indent with spaces, and write \\t in a literal");
        if (has_word(line, unfinished))
            find(findings, source, number,
                 unfinished + " left in; do it, or refuse the case with a clear message");
    }
}

void check_is_listed(std::string_view path, std::vector<Source> const& builds, Findings& findings)
{
    for (Source const& build : builds) {
        std::string const folder = build.path.substr(0, build.path.rfind('/') + 1);
        for (std::string const& line : build.lines) {
            std::size_t open = line.find('\'');
            while (open != std::string::npos) {
                std::size_t const close = line.find('\'', open + 1);
                if (close == std::string::npos)
                    break;
                std::string listed = line.substr(open + 1, close - open - 1);
                while (listed.starts_with("../"))  // To the root, and down from there.
                    listed.erase(0, 3);
                if (listed == path || folder + listed == path)
                    return;
                open = line.find('\'', close + 1);
            }
        }
    }
    findings.push_back(
        {std::string{path}, 0,
         "no meson.build lists this file; list it in its folder's, or drop it"});
}

std::set<std::string> pointed_at(std::string_view line)
{
    std::set<std::string> targets;
    auto const add_between = [&](std::string_view open, char close) {
        for (std::size_t at = line.find(open); at != std::string_view::npos;) {
            std::size_t const start = at + open.size();
            std::size_t const end = line.find(close, start);
            if (end == std::string_view::npos)
                return;
            targets.emplace(line.substr(start, end - start));
            at = line.find(open, end + 1);
        }
    };
    add_between("](", ')');
    std::erase_if(targets, [](std::string const& target) {
        return target.find("://") != std::string::npos || target.starts_with('#');
    });
    std::set<std::string> const links = std::exchange(targets, {});
    add_between("`", '`');
    std::erase_if(targets, [](std::string const& target) {
        bool const is_ours = starts_with_any(
            target, {"sim/", "model/", "tools/", "tests/", "scenarios/", "subprojects/"});
        return !is_ours || target.find_first_of("*<{ ") != std::string::npos;
    });
    targets.insert(links.begin(), links.end());
    return targets;
}

}  // namespace odradek::tidy
