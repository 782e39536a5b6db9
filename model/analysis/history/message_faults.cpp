#include <algorithm>
#include <map>
#include <string_view>

#include "model/analysis/history/searches.h"

namespace odradek::kafka::history {

namespace {

// Everything below the highest message that anybody has read should have been read as well. A
// message that is in the log more than once counts as read that far by its first place, and has to
// be read by its last one.
void find_lost_writes(History const& history, Evidence const& evidence, KeyId key,
                      Anomalies& anomalies)
{
    Place const* highest = nullptr;
    for (Place const& place : evidence.log(key))
        if (evidence.is_read(place.message) && evidence.first_index(place.message) == place.index)
            highest = &place;
    if (highest == nullptr)
        return;
    for (Place const& place : evidence.log(key)) {
        if (place.index > highest->index)
            return;
        OperationId const writer = evidence.writer(place.message);
        if (evidence.is_read(place.message) || history.is_dropped(place.message) ||
            writer == no_operation || evidence.last_index(place.message) != place.index ||
            !evidence.must_have_happened(writer))
            continue;
        anomalies.lost_writes.push_back({place.message, evidence.first_index(place.message),
                                         highest->index, writer,
                                         evidence.reader(highest->message)});
    }
}

// Numbers before texts, small before large.
bool is_less(std::string_view a, std::string_view b)
{
    bool const a_is_text = a.starts_with('"');
    bool const b_is_text = b.starts_with('"');
    if (a_is_text != b_is_text)
        return b_is_text;
    return !a_is_text && a.size() != b.size() ? a.size() < b.size() : a < b;
}

void find_misplaced(History const& history, Evidence const& evidence, KeyId key,
                    Anomalies& anomalies)
{
    auto const log = evidence.log(key);
    std::vector<InconsistentOffset>& found = anomalies.inconsistent_offsets;
    std::size_t const first_found = found.size();
    std::map<MessageId, std::vector<Offset>> duplicates;
    for (std::size_t at = 0; at < log.size(); ++at) {
        Place const& place = log[at];
        if (evidence.first_index(place.message) != evidence.last_index(place.message))
            duplicates[place.message].push_back(place.offset);
        if (at == 0 || log[at - 1].index != place.index)
            continue;
        if (at == 1 || log[at - 2].index != place.index)
            found.push_back({key, place.offset, place.index, {log[at - 1].message}});
        found.back().values.push_back(place.message);
    }
    for (std::size_t at = first_found; at < found.size(); ++at)
        std::sort(found[at].values.begin(), found[at].values.end(), [&](MessageId a, MessageId b) {
            return is_less(history.text(a), history.text(b));
        });
    for (auto& [message, offsets] : duplicates)
        anomalies.duplicates.push_back({message, std::move(offsets)});
}

// Nobody may see a message before its transaction is committed, not even who sent it.
void find_precommitted_reads(History const& history, OperationId id, Anomalies& anomalies)
{
    if (history.sends(id).empty() || history.polls(id).empty())
        return;
    std::vector<MessageId> sent;
    for (Touch const& send : history.sends(id))
        sent.push_back(send.message);
    std::sort(sent.begin(), sent.end());
    for (Touch const& poll : history.polls(id))
        if (std::binary_search(sent.begin(), sent.end(), poll.message)) {
            anomalies.precommitted_reads.push_back({poll.message, id, id});
            return;
        }
}

}  // namespace

void find_message_faults(History const& history, Evidence const& evidence, Anomalies& anomalies)
{
    for (KeyId key{0}; key.value < history.keys(); key = key.next()) {
        find_lost_writes(history, evidence, key, anomalies);
        find_misplaced(history, evidence, key, anomalies);
    }
    for (MessageId id{0}; id.value < history.messages(); id = id.next()) {
        if (evidence.reader(id) != no_operation && evidence.writer(id) == no_operation)
            anomalies.phantom_reads.push_back({id, no_operation, evidence.reader(id)});
        if (evidence.is_acknowledged(id) && !evidence.is_read(id) && !history.is_dropped(id))
            anomalies.unseen.push_back({id, evidence.writer(id), no_operation});
    }
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        find_precommitted_reads(history, id, anomalies);
        if (history[id].outcome != Outcome::ok)
            continue;
        for (Touch const& poll : history.polls(id))
            if (OperationId const writer = evidence.failed_writer(poll.message);
                writer != no_operation)
                anomalies.aborted_reads.push_back({poll.message, writer, id});
    }
}

}  // namespace odradek::kafka::history
