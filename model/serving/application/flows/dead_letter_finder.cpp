#include "model/serving/application/flows/dead_letter_finder.h"

#include <algorithm>

#include "model/base/messages/fetch.h"
#include "model/base/messages/share_fetch.h"
#include "model/serving/error_paths/operation.h"

namespace odradek::kafka::serving {

DeadLetterFinder::DeadLetterFinder(Application const& application) : flows_(application.flows)
{
    for (Flow const& flow : application.flows)
        flow_topics_.insert({flow.input.topic, flow.output.topic});
}

void DeadLetterFinder::observe(ObserverContext const& context, Observation const& observation)
{
    if (flow_topics_.empty())
        return;
    records_.observe(observation, context.now);
    auto const* const appended = get_if<RecordsAppended>(&observation);
    if (appended == nullptr || !appended->as_leader || !appended->batch->external())
        return;
    std::string const& name = context.names.topic(appended->partition.topic);
    if (flow_topics_.contains(name))
        return;
    Candidate& topic = candidates_[appended->partition.topic];
    topic.name = name;
    for (auto old = topic.batches.rbegin(); old != topic.batches.rend(); ++old) {
        if (old->item.partition != appended->partition)
            continue;
        if (old->item.offset < appended->batch->base_offset)
            break;
        old->item.state = FlowItem::State::lost;  // The log was truncated.
    }
    topic.batches.push_back({{.written = {context.now, context.event},
                              .partition = appended->partition,
                              .offset = appended->batch->offset(appended->batch->record_count - 1),
                              .state = FlowItem::State::committed},
                             appended->batch});
}

void DeadLetterFinder::on_response(ObserverContext const& context, Message const& response)
{
    auto const note_reader = [&](auto const* fetched) {
        if (fetched != nullptr)
            for (auto const& part : fetched->partitions)
                candidates_[part.partition.topic].readers.insert(context.origin.client);
    };
    note_reader(get_if<kafka::FetchResponse>(&response));
    note_reader(get_if<kafka::ShareFetchResponse>(&response));
}

// The place of an input's ID in the first record that has it; empty if there is no such record.
std::string DeadLetterFinder::record_id_location(FlowEndpoint const& input) const
{
    if (!input.topic.empty())
        return input.id;
    for (Flow const& flow : flows_)
        if (flow.input == input && !flow.output.topic.empty())
            return flow.output.id;
    return {};
}

// A short ID can occur anywhere by chance, so it must have the same place as in the failed record.
FlowItem const* DeadLetterFinder::last_record(Candidate const& topic, ItemStream const& input,
                                              std::string const& id) const
{
    std::string const location = record_id_location(input.endpoint());
    auto const has_id = [&](RecordInFile const& record) {
        return !location.empty() && IdLocation{location}.read(record) == id;
    };
    Matches& matches = topic.matches[{location, id}];
    if (matches.searched < topic.batches.size())
        for (IdSearch const search(id); matches.searched < topic.batches.size();
             ++matches.searched) {
            Batch const& batch = topic.batches[matches.searched];
            if (batch.text.empty())
                batch.text = searchable_text(*batch.records);
            if (search.is_possible()
                    ? search.occurs_in(batch.text)
                    : std::ranges::any_of(producer_records(*batch.records), has_id))
                matches.batches.push_back(matches.searched);
        }
    for (auto index = matches.batches.rbegin(); index != matches.batches.rend(); ++index)
        if (FlowItem const& item = topic.batches[*index].item;
            item.is_committed() &&
            records_.select(item.partition, item.offset, Offset{item.offset.value + 1}).count != 0)
            return &item;
    return nullptr;
}

// A dead letter can also have an output, as after a lost response. But that is rare, and the first
// inputs, which precede the topic's first record, have none. If many of them have none, any share
// of the later ones may, as when a step after the output keeps failing.
bool DeadLetterFinder::is_only_for_failures(Candidate const& topic, ItemStream const& input,
                                            ItemStream const& output) const
{
    // Our choices: a topic that has none of this many successful inputs is not an ordinary output.
    // The lower number suffices if the topic also has few of the later ones.
    constexpr std::size_t first_inputs = 8;
    constexpr std::size_t many_inputs = 32;
    constexpr std::ptrdiff_t few_is_one_in = 4;
    constexpr std::size_t max_sample = 500;
    std::size_t earlier = 0;
    std::vector<std::string const*> healthy;
    for (FlowItem const& item : input.items())
        if (FlowItem const* const result = output.first_committed(item.id)) {
            healthy.push_back(&item.id);
            if (std::min(item.written.time, result->written.time) <
                topic.batches.front().item.written.time)
                ++earlier;
        }
    healthy.resize(std::min(healthy.size(), max_sample));
    auto const is_there = [&](std::string const* id) {
        return last_record(topic, input, *id) != nullptr;
    };
    std::size_t const clean =
        std::min(earlier, static_cast<std::size_t>(std::ranges::find_if(healthy, is_there) -
                                                   healthy.begin()));
    return clean >= many_inputs ||
           (clean >= first_inputs &&
            few_is_one_in * std::ranges::count_if(healthy, is_there) < std::ssize(healthy));
}

// The inputs that this topic has, and for which its readers do nothing.
FoundDeadLetters DeadLetterFinder::unprocessed_records(Candidate const& topic,
                                                       ItemStream const& input,
                                                       ProgramActivity const& programs) const
{
    std::string const own_write = produce_operation_name(topic.name);
    auto const is_further_work = [&](IdTrail::Entry const& work) {
        return topic.readers.contains(work.client) && !work.operation.empty() &&
               work.operation != own_write;
    };
    FoundDeadLetters found;
    std::size_t retried = 0;
    for (auto const& [id, indexes] : input.by_id()) {
        FlowItem const* const letter = last_record(topic, input, id);
        if (letter == nullptr)
            continue;
        IdSearch const search(id);
        if (!topic.readers.empty() &&
            (!search.is_possible() ||
             programs.trail.last_with(search, letter->written.time, is_further_work) != nullptr))
            ++retried;
        else if (topic.readers.empty() || programs.commits.commit_past(*letter).by_all_groups)
            found[id] = *letter;
    }
    // The reader of a retry topic can give up before it sends the ID, as when it cannot connect.
    return retried < found.size() ? found : FoundDeadLetters{};
}

FoundDeadLetters DeadLetterFinder::find(ItemStream const& input, ItemStream const& output,
                                        ProgramActivity const& programs,
                                        bool even_with_output) const
{
    FoundDeadLetters found;
    for (auto const& [topic_id, topic] : candidates_)
        if (!topic.batches.empty() && is_only_for_failures(topic, input, output))
            for (auto const& [id, letter] : unprocessed_records(topic, input, programs))
                if (even_with_output || output.first_committed(id) == nullptr)
                    found[id] = letter;
    return found;
}

}  // namespace odradek::kafka::serving
