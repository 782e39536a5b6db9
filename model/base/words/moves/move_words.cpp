#include "model/base/words/moves/move_words.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::words {

namespace {

std::string move_text(MoveProgress const& event)
{
    switch (event.state) {
    case MoveState::started:
        return fmt::format("starts moving from {} to {}, and pauses retention and compaction",
                           event.from, event.to);
    case MoveState::resumed:
        return fmt::format("finds a future log, and resumes moving from {} to {}", event.from,
                           event.to);
    case MoveState::queued:
        return fmt::format("the future log in {} has caught up; tells the controller", event.to);
    case MoveState::accepted:
        return fmt::format("the controller has assigned the replica to {}", event.to);
    case MoveState::completed:
        return fmt::format("promotes the future log in {}, and deletes the log in {}", event.to,
                           event.from);
    case MoveState::recovered:
        return fmt::format(
            "promotes the future log in {} at startup, because the metadata assigns the replica "
            "there{}",
            event.to,
            event.from.empty() ? ""
                               : "; deletes the log in " + event.from + " without comparing them");
    case MoveState::cancelled:
        return fmt::format("cancels the move to {}, and deletes the future log", event.to);
    case MoveState::failed:
        break;
    }
    return fmt::format("stops moving from {} to {}, because one of them is offline", event.from,
                       event.to);
}

std::string move_text(FutureLogEvent const& event)
{
    using What = FutureLogEvent::What;
    switch (event.kind) {
    case What::truncated:
        return fmt::format("truncates the future log to offset {}", event.offset.value);
    case What::restarted:
        return fmt::format("starts the future log at offset {}", event.offset.value);
    case What::corrupt:
        return fmt::format("cannot copy the corrupt batch at offset {} to the future log",
                           event.offset.value);
    case What::fenced:
        return "stops copying to the future log after FENCED_LEADER_EPOCH";
    case What::stray:
        return "deletes a future log that belongs to no move";
    case What::duplicate:
        break;
    }
    return "has two logs, so Kafka would not start; the log that the metadata does not name is "
           "deleted, as an operator would do";
}

}  // namespace

sim::Note words_of(MoveProgress const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on(Matter::Kind::partition, event.partition, move_text(event));
    note.gist.sense = static_cast<std::uint8_t>(event.state);
    return note;
}

sim::Note words_of(MoveRejected const& event, sim::Who const& /*node_names*/)
{
    return note_on(Matter::Kind::partition, event.partition,
                   fmt::format("rejects the move to {} with {}: {}", event.to,
                               to_string(event.error), event.reason));
}

sim::Note words_of(FutureLogEvent const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on(Matter::Kind::partition, event.partition, move_text(event));
    note.gist.sense = static_cast<std::uint8_t>(event.kind);
    return note;
}

}  // namespace odradek::kafka::words
