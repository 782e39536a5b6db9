#include "tools/programs/starter/starter_search.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <future>

#include <fmt/format.h>

#include "model/serving/error_paths/cell.h"
#include "model/serving/formats/program_text.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/report/campaign/test_text.h"
#include "tools/import/yaml/field_reader.h"
#include "tools/programs/starter/discovery.h"
#include "tools/programs/starter/example_credentials.h"
#include "tools/programs/starter/example_ids.h"
#include "tools/programs/starter/fault_plan.h"
#include "tools/programs/starter/flow_verification.h"
#include "tools/programs/starter/log_excerpt.h"
#include "tools/programs/starter/own_producers.h"
#include "tools/programs/starter/partition_coverage.h"
#include "tools/programs/starter/protobuf_topics.h"
#include "tools/programs/starter/sequence_offsets.h"
#include "tools/programs/starter/skipped_writes.h"
#include "tools/programs/starter/unique_values.h"

namespace odradek::cli {

namespace {

std::string one_line_json(DraftJson const& json)
{
    return json.dump(-1, ' ', false, DraftJson::error_handler_t::replace);
}

// Describes a variant of the example for the progress line. A long example is reduced to its unique
// fields, because the line would be cut before them.
std::string variant_text(DraftJson const& example)
{
    constexpr std::size_t max_whole_bytes = 60;
    std::string whole = one_line_json(example);
    if (whole.size() <= max_whole_bytes || !example.is_structured())
        return whole;
    std::string marked;
    DraftJson const flat = example.flatten();
    for (auto const& field : flat.items())
        if (has_marks(one_line_json(field.value())))
            marked += (marked.empty() ? "a unique " : ", ") + field.key();
    return marked.empty() ? "the unchanged example" : marked;
}

void print_probe_progress(std::future<void> const& end, Watch const& watch)
{
    while (end.wait_for(std::chrono::seconds{30}) == std::future_status::timeout)
        fmt::print(stderr, "odradek: at {} s of virtual time\n", watch.virtual_ns / 1'000'000'000);
}

class FlowSearch {
public:
    FlowSearch(ScenarioDraft& draft, StarterExample example, ProgramArguments arguments,
               bool is_quiet)
        : draft_(draft),
          example_(std::move(example)),
          arguments_(std::move(arguments)),
          is_quiet_(is_quiet),
          sender_(draft.free_name(example_.requests.size() == example_.logins ? "feed" : "caller"))
    {
    }

    StarterFindings run()
    {
        // In seconds. Our choice: three times the default group.initial.rebalance.delay.ms.
        constexpr std::int64_t time_to_join_groups = 10;
        probe_until_complete("the programs", nullptr, 30);
        auto const producers = replace_own_producers(draft_, found_.probe, example_);
        warn_of_fast_producers();
        auto const credentials = remove_secrets_from_requests();
        start_ = found_.probe.last_start.ns / 1'000'000'000 + time_to_join_groups;
        if (found_.probe.has_failed_program())
            found_.obstacle =
                "A program does not stay up. Install missing packages in .venv or node_modules, "
                "give it settings with --env or another command with --program, or omit it with "
                "--without.";
        else if (!example_.topic.empty())
            follow_record();
        else if (!example_.requests.empty())
            follow_requests();
        else
            found_.obstacle =
                "There was no input. Add --request 'curl ...' or --record TOPIC=JSON.";
        keep_flows_that_hold(found_, draft_, std::bind_front(&FlowSearch::verify, this));
        if (draft_.json["workloads"].contains(sender_))
            draft_.json["workloads"][sender_]["rate"] = "1/s";
        plan_starter_faults(draft_, found_.probe, start_);
        tag_unchecked_programs(producers);
        found_.credentials = credentials;
        return std::move(found_);
    }

private:
    // Warns at once, not only in the final remarks, because later probes do not pause these
    // producers and may be slow.
    void warn_of_fast_producers()
    {
        for (std::string const& name : found_.probe.paused_producers) {
            if (!draft_.json["workloads"].contains(name))
                continue;
            std::string const text = fmt::format(
                "{} produced more than {} records before the example. If runs are slow, lower "
                "the rate with --env, or omit the source of the records with --without.",
                name, fast_producer_records);
            draft_.remark(text);
            if (!is_quiet_)
                fmt::print(stderr, "odradek: {}\n", text);
        }
    }

    void tag_unchecked_programs(std::vector<std::string> names)
    {
        for (std::string const& name : unchecked_consumers(found_.flows, found_.probe))
            names.push_back(name);
        if (std::ranges::none_of(found_.probe.programs,
                                 [](auto const& entry) { return entry.second.fetches; })) {
            if (std::ranges::none_of(found_.flows, [](ProposedFlow const& flow) {
                    return flow.json["output"].contains("topic");
                }))
                names.emplace_back("consumers");
            else  // A program that did nothing may be a consumer that cannot connect.
                for (auto const& entry : draft_.json["workloads"].items())
                    if (entry.value()["type"] == "program" &&
                        !entry.value().value("runsOnce", false) &&
                        !entry.value().contains("port") &&
                        !found_.probe.programs[entry.key()].produces)
                        names.push_back(entry.key());
            if (!found_.flows.empty())
                draft_.remark("No program consumed a record. Add a consumer with --program.");
        }
        names.insert(names.end(), found_.partial_stores.begin(), found_.partial_stores.end());
        for (FailingOperation const& operation : found_.probe.failing_operations)
            if (!operation.is_read)  // No fault can make it worse.
                names.push_back(operation.program);
        for (auto const& [name, sign] : found_.rejections)
            names.push_back(name);
        for (auto const& [program, operation] : found_.skipped_writes)
            names.push_back(kafka::ErrorPathCell{program, operation}.row_name());
        for (std::string const& name : names)
            importer::add_once(draft_.json["tags"], std::string{unchecked_tag} + name);
    }

    // Call it after the first probe, which reads the env files.
    std::map<std::string, std::string> remove_secrets_from_requests()
    {
        std::map<std::string, std::string> credentials;
        for (importer::CurlRequest& request : example_.requests)
            credentials.merge(move_secrets_to_variables(request, found_.probe.variables));
        for (auto const& [name, description] : credentials)
            arguments_.environment.push_back(name + "=" + found_.probe.variables[name]);
        return credentials;
    }

    std::string after_start(std::int64_t seconds) const
    {
        return fmt::format("{}s", start_ + seconds);
    }

    DraftJson scheduled(DraftJson workload) const
    {
        workload.update({{"rate", fmt::format("{}/s", probe_rate)}, {"start", after_start(0)}});
        return workload;
    }

    // Omits a failure that differs from an earlier one only in numbers, such as times.
    void print_failure(std::string const& program, int status,
                       std::vector<std::string> const& lines)
    {
        std::string const text =
            fmt::format("odradek: {} {}{}", program, kafka::serving::exit_status_text(status),
                        last_log_lines(lines, 6));
        std::string words = text;
        std::erase_if(words, [](char c) { return c >= '0' && c <= '9'; });
        if (printed_failures_.insert(words).second)
            fmt::print(stderr, "{}", text);
    }

    // Runs one probe. It may allow programs, because the user has permitted the draft's commands,
    // and probes add only databases and queries.
    Probe probe(std::string const& subject, DraftJson const& json, std::uint64_t seed)
    {
        if (!is_quiet_)
            fmt::print(stderr, "odradek: trying {}\n",
                       kafka::serving::printable_line(subject, 100));
        ProgramArguments permitted = arguments_;
        permitted.allow_programs = true;
        Watch watch{interrupted_flag()};
        std::future<void> printer;
        std::promise<void> end;  // Destroying it stops the printer.
        if (!is_quiet_)
            printer = std::async(std::launch::async, print_probe_progress, end.get_future(),
                                 std::cref(watch));
        ProbeOptions options{.seed = seed,
                             .pauses_fast_producers = !json["workloads"].contains(sender_),
                             .on_slow_run = slow_run_printer_};
        if (!json["application"].contains("flows"))
            options.on_failure = std::bind_front(&FlowSearch::print_failure, this);
        return run_probe(json, permitted, options, watch);
    }

    DraftJson short_draft(std::int64_t seconds) const
    {
        DraftJson json = draft_.json;
        json["run"].update({{"duration", after_start(seconds)}, {"settle", "1s"}});
        json["application"]["drain"] = "1s";
        return json;
    }

    // Repeats a probe until it finds nothing more to add to the draft. The input stops after a
    // quarter of the time, so that delayed outputs are seen too.
    void probe_until_complete(std::string const& subject, DraftJson const& input,
                              std::int64_t seconds)
    {
        constexpr int max_probes = 10;
        constexpr std::int64_t session_timeout = 45;  // The default session.timeout.ms.
        for (int count = 0; count < max_probes; ++count) {
            DraftJson json =
                short_draft(seconds + extra_wait_ + (restarted_.empty() ? 0 : session_timeout));
            if (!input.is_null())
                (json["workloads"][sender_] = scheduled(input))["stop"] = after_start(seconds / 4);
            // The example may refer to the ID that an earlier request gets first.
            if (input.contains("target") && follows_ids_)
                add_sequence_program(json, after_start(example_.requests.size() == 1 ? -2 : 2));
            for (std::string const& name : restarted_)
                json["timeline"].push_back({{"at", after_start(seconds / 8)},
                                            {"do", "bounce"},
                                            {"target", "client:" + name}});
            std::string const prefix = count != 0            ? "again, with a completed system: "
                                       : !restarted_.empty() ? "with a restart: "
                                       : extra_wait_ != 0    ? "with a longer wait: "
                                                             : "";
            try {
                found_.probe = probe(prefix + subject, json, 1);
                found_.probe.has_restarts = !restarted_.empty();
            } catch (UserError const& error) {
                if (count == 0 || !withdraw_migrations(draft_, error))
                    throw;
                continue;
            }
            if (!complete_from_probe(draft_, found_.probe, arguments_))
                return;
        }
    }

    // Probes with the request as input, and returns the successful calls.
    std::vector<ProbedCall> call(importer::CurlRequest const& request, DraftJson changes,
                                 std::int64_t seconds)
    {
        std::string const title = request.method + " " + request.path;
        draft_.json["workloads"][sender_] = scheduled(caller_.workload(changes));
        std::string const variant = changes.empty() ? "" : " with " + variant_text(changes.front());
        changes["headers"][probe_header] = "{id}";
        probe_until_complete(title + variant, caller_.workload(changes), seconds);
        std::vector<ProbedCall> calls = found_.probe.calls;
        auto const failed = std::ranges::find_if_not(calls, &ProbedCall::has_succeeded);
        found_.obstacle = calls.empty() ? title + " was not sent: " + probe_failure(found_.probe)
                          : failed == calls.end() ? ""
                          : failed->status == 0
                              ? title + " got no response."
                              : fmt::format("{} got HTTP {}: {}", title, failed->status,
                                            kafka::serving::printable_line(failed->response, 300));
        std::erase_if(calls, [](ProbedCall const& probed) { return !probed.has_succeeded(); });
        return calls;
    }

    // Probes all requests but the last, whose successors need their responses. Returns false if one
    // fails.
    bool add_requests()
    {
        for (std::size_t i = 0; i < example_.requests.size(); ++i) {
            caller_.add(example_.requests[i], i < example_.logins, draft_, found_.probe);
            if (i + 1 == example_.requests.size())
                break;
            std::vector<ProbedCall> calls = call(example_.requests[i], DraftJson::object(), 8);
            // A login form responds with a redirect.
            if (auto const& all = found_.probe.calls;
                i < example_.logins && !all.empty() && all.front().status / 100 == 3) {
                calls = all;
                found_.obstacle.clear();
            }
            if (calls.empty())
                return false;
            caller_.set_response(calls.front());
        }
        return true;
    }

    void follow_requests()
    {
        if (!add_requests())
            return;
        follows_ids_ = true;
        importer::CurlRequest const& request = example_.requests.back();
        std::optional<std::string> const& body = caller_.last_body();
        // A call's key is a counter, which the programs see only if the example has {id}.
        bool const needs_key =
            importer::contains_one_of(request.path + body.value_or(""), {"{id}"});
        std::string const noun = item_noun(request.path);
        try_variants(
            body ? marked_bodies(*body, noun) : marked_paths(caller_.last_path(), noun),
            body ? body_template(*body) : DraftJson(caller_.last_path()),
            [&](DraftJson const& marked) {
                FlowInput input{noun, {{"http", sender_}}, {}};
                call(request, {{body ? "body" : "path", marked}}, 60);
                // The members of a JSON body are fields already.
                std::string const text = marked.is_string() ? marked.get<std::string>() : "";
                std::string const texts =
                    (body ? caller_.last_path() : "") + " " +
                    (text.starts_with("{\"") || text.starts_with('[') ? "" : text);
                for (ProbedCall probed : found_.probe.calls) {
                    probed.fields.merge(probed.texts);
                    probed.fields.merge(masked_values(texts, std::stoull(probed.fields["key"])));
                    if (!needs_key)
                        probed.fields.erase("key");
                    (probed.has_succeeded() ? input.items : input.others).push_back(probed.fields);
                }
                return input;
            });
    }

    FlowInput send_records(DraftJson const& value)
    {
        std::string const& topic = example_.topic;
        DraftJson const producer{{"type", "producer"},
                                 {"topic", topic},
                                 {"template", {{"key", "7300{id}"}, {"value", value}}}};
        draft_.json["workloads"][sender_] = scheduled(producer);
        probe_until_complete(fmt::format("{} in {}", variant_text(value), topic), producer, 60);
        for (kafka::Finding const& notice :
             from_source(found_.probe.run.record.result.findings, kafka::Finding::Source::notice))
            if (notice.name == "http-calls-failed")
                draft_.remark(notice.what);
        FlowInput input{item_noun(topic), {{"topic", topic}}, {}};
        for (ProbedStore const& store : found_.probe.stores)
            if (store.service.empty() && store.name == topic && !found_.probe.has_failed_program())
                for (ItemFields const& item : store.items) {
                    bool const is_example =
                        item.contains("key") && item.at("key").starts_with("7300");
                    (is_example ? input.items : input.others).push_back(item);
                }
        return input;
    }

    // Finds the flows of an example record. A gRPC message type can also fit a JSON record, so
    // Protobuf gets only the first attempt.
    void follow_record()
    {
        draft_.add_topic(example_.topic, draft_.default_partitions);
        if (!add_requests())
            return;
        if (!example_.requests.empty()) {
            std::string const name = draft_.free_name("login");
            draft_.json["workloads"][name] = caller_.workload(DraftJson::object());
            draft_.json["application"]["startCalls"].push_back(name);
        }
        auto const values = marked_bodies(example_.record, item_noun(example_.topic));
        auto const send = std::bind_front(&FlowSearch::send_records, this);
        if (declare_protobuf_example(example_.topic, example_.record, draft_))
            try_variants({values.front()}, values.front().text, send);
        if (!found_.flows.empty())
            return;
        draft_.json["schemas"].clear();
        try_variants(values, body_template(example_.record), send);
    }

    ProposedFlows propose(FlowInput const& input)
    {
        decode_protobuf_topics(found_.probe, draft_);
        ProposedFlows proposed = propose_flows(input, found_.probe, draft_);
        if (!proposed.needs_unconsumed || !example_.topic.empty())
            return proposed;
        DraftJson json = short_draft(18);
        json["workloads"][sender_]["stop"] = after_start(15);
        json["timeline"].push_back(
            {{"at", after_start(-1)},
             {"do", "drop-request"},
             {"with", {{"api", "Fetch"}, {"count", 1000}, {"disconnect", false}}}});
        found_.probe.unconsumed = std::make_shared<Probe const>(
            probe("without fetches, to find the consumers' work", json, 1));
        return propose_flows(input, found_.probe, draft_);
    }

    // True if the new flows have the same topics, tables and states, and check as many consumers. A
    // printed line may contain the example, so its pattern can differ.
    bool checks_as_much(std::vector<ProposedFlow> const& flows, StarterFindings const& before) const
    {
        return flows.size() >= before.flows.size() && found_.obstacle == before.obstacle &&
               unchecked_consumers(flows, found_.probe).size() <=
                   unchecked_consumers(before.flows, before.probe).size() &&
               std::ranges::all_of(before.flows, [&](ProposedFlow const& flow) {
                   return flow.json["output"].contains("line") ||
                          std::ranges::count(flows, flow.store, &ProposedFlow::store) != 0;
               });
    }

    using Sender = std::function<FlowInput(DraftJson const&)>;

    // The result of probing one variant of the example.
    struct Trial {
        DraftJson example;
        DraftJson workload;
        StarterFindings found;
        std::vector<std::string> remarks;
        WriteSurvey writes;

        auto rank() const
        {
            return std::pair{!found.flows.empty() && found.rejections.empty(), found.flows.size()};
        }
    };

    Trial last_trial(DraftJson const& example, FlowInput const& input,
                     ProposedFlows const& proposed) const
    {
        return {example,
                draft_.json["workloads"][sender_],
                {found_.probe, proposed.flows, found_.obstacle, proposed.partial_stores,
                 proposed.rejections},
                proposed.remarks,
                survey_writes(found_.probe, input, example)};
    }

    // Nothing if the changed example is checked less well than that of `before`.
    std::optional<Trial> try_change(DraftJson const& example, Trial const& before,
                                    Sender const& send)
    {
        if (example == before.example)
            return std::nullopt;
        FlowInput const input = send(example);
        ProposedFlows const proposed = propose(input);
        if (!checks_as_much(proposed.flows, before.found) ||
            proposed.rejections.size() > before.found.rejections.size())
            return std::nullopt;
        return last_trial(example, input, proposed);
    }

    // Varies constant fields until every input causes the writes of the first one.
    void restore_skipped_writes(Trial& best, Sender const& send)
    {
        constexpr std::size_t max_fields = 4;
        FieldValues tried;
        for (auto const& [name, value] : deciding_fields(best.writes, best.example)) {
            if (best.writes.skipped.empty() || tried.size() == max_fields)
                break;
            if (!tried.insert(value).second)
                continue;
            auto trial = try_change(with_varied_values(best.example, {value}), best, send);
            if (!trial || !trial->writes.improves_on(best.writes))
                continue;
            draft_.remark(fmt::format("Each input gets a new {}. With a constant one, only the "
                                      "first input caused all writes.",
                                      name.empty() ? "path" : name));
            // A write that has vanished is as untested as before.
            for (auto const& write : best.writes.skipped)
                if (!trial->writes.regular.contains(write.first))
                    trial->writes.skipped.insert(write);
            best = *std::move(trial);
        }
        for (auto const& [key, bytes] : best.writes.skipped)
            best.found.skipped_writes.emplace(std::get<0>(key), std::get<1>(key));
    }

    // Probes the variants of the example, and keeps the one with the most flows, or else the
    // unchanged example. If the flows leave a consumer unchecked, it tries one more variant,
    // because the ID, such as that of a response, may reach no consumer's output.
    void try_variants(std::vector<ExampleVariant> const& variants, DraftJson const& unchanged,
                      Sender const& send)
    {
        constexpr std::int64_t slow_consumer_wait = 120;
        Trial best;
        ExampleIds ids;
        for (ExampleVariant const& variant : variants) {
            DraftJson const& marked = variant.text;
            bool const is_extra = !best.found.flows.empty() && variant.ids.empty();
            if (is_extra && marked == unchanged)
                continue;
            FlowInput input = send(marked);
            ProposedFlows proposed = propose(input);
            if (proposed.has_partial_output && extra_wait_ == 0 &&
                !unchecked_consumers(proposed.flows, found_.probe).empty()) {
                extra_wait_ = slow_consumer_wait;
                proposed = propose(input = send(marked));
                if (!proposed.has_partial_output)
                    draft_.json["application"]["drain"] = "15m";
            }
            if (!proposed.counting_consumers.empty() && restarted_.empty()) {
                restarted_ = proposed.counting_consumers;
                proposed = propose(input = send(marked));
            }
            if (!variant.ids.empty())
                ids.on_probe(variant.ids, input, found_.probe);
            if (Trial trial = last_trial(marked, input, proposed);
                trial.rank() > best.rank() || marked == unchanged)
                best = std::move(trial);
            if (is_extra ||
                (best.rank().first &&
                 unchecked_consumers(best.found.flows, best.found.probe).empty()) ||
                (marked == unchanged && input.items.empty()))
                break;
        }
        bool const follows_other_field = std::ranges::any_of(variants, [&](auto const& variant) {
            return variant.text == best.example && variant.ids.empty() && best.example != unchanged;
        });
        if (auto trial = try_change(
                with_varied_keys(best.example, best.found.flows, best.found.probe, draft_), best,
                send))
            best = *std::move(trial);
        restore_skipped_writes(best, send);
        found_ = std::move(best.found);
        draft_.json["workloads"][sender_] = best.workload;
        for (std::string const& remark : best.remarks)
            draft_.remark(remark);
        ids.review(found_.flows, follows_other_field, draft_);
        if (found_.obstacle.empty())
            found_.obstacle =
                "No topic, table or printed line has an ID of every input. Mark the example's ID "
                "with {id} or {uuid}, or write the flow yourself.";
    }

    // Tests the flows. Another seed and twice the inputs expose a match that was a coincidence.
    Probe verify(std::string const& subject, std::vector<ProposedFlow> const& flows)
    {
        DraftJson json = draft_.json;
        json["run"]["duration"] = after_start(30);
        for (ProposedFlow const& flow : flows)
            json["application"]["flows"].push_back(flow.json);
        return probe(subject, json, 2);
    }

    ScenarioDraft& draft_;
    StarterExample example_;
    ProgramArguments arguments_;
    bool is_quiet_;
    SlowRunListener slow_run_printer_{is_quiet_ ? nullptr : make_slow_run_printer()};
    std::string sender_;               // The name of the example's workload.
    std::int64_t start_{0};            // The time of the first input, in seconds.
    std::int64_t extra_wait_{0};       // For the outputs of a slow consumer, in seconds.
    std::set<std::string> restarted_;  // During the inputs of a probe.
    std::set<std::string> printed_failures_;
    bool follows_ids_{false};  // The probes have reached the last request.
    ExampleCaller caller_;
    StarterFindings found_;
};

}  // namespace

StarterFindings search_flows(ScenarioDraft& draft, StarterExample const& example,
                             ProgramArguments const& arguments, bool is_quiet)
{
    return FlowSearch(draft, example, arguments, is_quiet).run();
}

}  // namespace odradek::cli
