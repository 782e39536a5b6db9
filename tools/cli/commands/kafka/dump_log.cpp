// `odradek kafka-dump-log --files F,...`: what kafka-dump-log.sh would print of Kafka's files, be
// they of a real broker, of a run's posix folder, or of a run at a moment (--run DIR --at T).
#include <cstdio>

#include <fmt/format.h>

#include "tools/cli/commands/kafka/log_dump.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/verb.h"

namespace odradek::cli {

namespace {

struct DumpArguments : RunFolderArguments {
    std::string dump_files;
    bool print_data_log{false};
    bool deep_iteration{false};
    bool skip_record_metadata{false};
    bool metadata_decoder{false};
    bool offsets_decoder{false};
    bool transaction_log_decoder{false};
    bool verify_index_only{false};
    bool index_sanity_check{false};
    std::string max_bytes;
    std::string max_message_size;
    bool remote_log_decoder{false};
    bool share_state_decoder{false};
    std::string key_decoder;
    std::string value_decoder;
};

std::vector<std::string> split(std::string const& list)
{
    std::vector<std::string> parts;
    std::size_t at = 0;
    while (at <= list.size()) {
        std::size_t const comma = std::min(list.find(',', at), list.size());
        std::string part = list.substr(at, comma - at);
        while (!part.empty() && part.front() == ' ')
            part.erase(0, 1);
        if (!part.empty())
            parts.push_back(part);
        at = comma + 1;
    }
    return parts;
}

DumpWishes wishes_of(DumpArguments const& arguments)
{
    auto const refuse = [](bool asked, char const* option, char const* why) {
        if (asked)
            throw usage_error(fmt::format("kafka-dump-log {} is not simulated", option), why);
    };
    refuse(arguments.remote_log_decoder, "--remote-log-metadata-decoder",
           "the run's trace (--story) shows the states of remote segments");
    refuse(!arguments.value_decoder.empty(), "--value-decoder-class",
           "keys and values are printed as text; use --format json for the raw bytes");
    refuse(!arguments.key_decoder.empty(), "--key-decoder-class",
           "keys and values are printed as text; use --format json for the raw bytes");
    DumpWishes wishes;
    // Of several, Kafka takes the first.
    wishes.decoder = arguments.offsets_decoder           ? Decoder::consumer_offsets
                     : arguments.transaction_log_decoder ? Decoder::transaction_log
                     : arguments.metadata_decoder        ? Decoder::cluster_metadata
                     : arguments.share_state_decoder     ? Decoder::share_state
                                                         : Decoder::text;
    wishes.contents = arguments.print_data_log || wishes.decoder != Decoder::text;
    wishes.deep = arguments.deep_iteration || wishes.contents;
    wishes.skip_metadata = arguments.skip_record_metadata;
    wishes.verify_only = arguments.verify_index_only;
    wishes.sanity_only = arguments.index_sanity_check;
    if (!arguments.max_bytes.empty())
        wishes.max_bytes = read_count("--max-bytes", arguments.max_bytes);
    if (!arguments.max_message_size.empty())
        wishes.max_message_bytes = read_count("--max-message-size", arguments.max_message_size);
    return wishes;
}

}  // namespace

static ExitCode kafka_dump_log(DumpArguments const& arguments)
{
    DumpWishes const wishes = wishes_of(arguments);
    std::vector<std::string> const paths = split(arguments.dump_files);
    auto const files = open_log_files(arguments, paths);
    if (paths.empty()) {
        if (files->names().empty())
            throw usage_error("kafka-dump-log needs --files",
                              "give a comma-separated list of files");
        for (std::string const& name : files->names())
            fmt::print("{}\n", name);
        return ExitCode::held;
    }
    bool good = true;
    for (std::string const& path : paths) {
        auto const file = files->find(path);
        if (!file)
            throw io_error(
                path, files->names().empty()
                          ? "no such file"
                          : "no such file at that time in the run; omit --files to list the files");
        if (is_json(arguments.format)) {
            std::string text;
            good = dump_json(*files, *file, wishes, text) && good;
            std::fwrite(text.data(), 1, text.size(), stdout);
        } else {
            good = dump_text(*files, *file, wishes) && good;
        }
    }
    return good ? ExitCode::held : ExitCode::violated;
}

static void kafka_dump_log_options(Options& options, DumpArguments& a)
{
    options.value("--files", a.dump_files, "F,...",
                  "Dump these .log, .index, .timeindex, .txnindex, .snapshot or .checkpoint files, "
                  "which may come from a real broker. With --run, name each as BROKER/PATH, or "
                  "omit --files to list them.");
    options.flag("--print-data-log", a.print_data_log, "Also print record keys and values.");
    options.flag("--deep-iteration", a.deep_iteration,
                 "Print individual records as well as batches.");
    options.flag("--skip-record-metadata", a.skip_record_metadata,
                 "Print only the key and value of each record.");
    options.flag("--cluster-metadata-decoder", a.metadata_decoder,
                 "Decode records as cluster metadata.");
    options.flag("--offsets-decoder", a.offsets_decoder,
                 "Decode records as group metadata and offset commits from __consumer_offsets.");
    options.flag("--transaction-log-decoder", a.transaction_log_decoder,
                 "Decode records as transaction metadata from __transaction_state.");
    options.flag("--verify-index-only", a.verify_index_only,
                 "Verify indexes against the log without printing their entries.");
    options.flag("--index-sanity-check", a.index_sanity_check,
                 "Run the index sanity check that a broker performs at startup.");
    options.value("--max-bytes", a.max_bytes, "N",
                  "Read at most this many bytes of each .log file.");
    options.value("--max-message-size", a.max_message_size, "N",
                  "Set the maximum batch size, in bytes, for index verification (default: 5 MiB).");
    options.flag("--remote-log-metadata-decoder", a.remote_log_decoder,
                 "Not supported; using this option is an error.");
    options.flag("--share-group-state-decoder", a.share_state_decoder,
                 "Decode records as snapshots and updates from __share_group_state.");
    options.value("--key-decoder-class", a.key_decoder, "CLASS",
                  "Not supported; using this option is an error.");
    options.value("--value-decoder-class", a.value_decoder, "CLASS",
                  "Not supported; using this option is an error.");
    add_run_folder(options, a);
}

Subcommand kafka_dump_log_verb() { return {kafka_dump_log_options, kafka_dump_log}; }

}  // namespace odradek::cli
