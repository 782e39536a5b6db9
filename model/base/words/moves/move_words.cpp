#include "model/base/words/moves/move_words.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::words {

namespace {

std::string move_text(MoveProgress const& is)
{
    switch (is.state) {
    case MoveState::started:
        return fmt::format("starts moving from {} to {}, and pauses retention and compaction",
                           is.from, is.to);
    case MoveState::resumed:
        return fmt::format("finds a future log, and resumes moving from {} to {}", is.from, is.to);
    case MoveState::queued:
        return fmt::format("the future log in {} has caught up; tells the controller", is.to);
    case MoveState::accepted:
        return fmt::format("the controller has assigned the replica to {}", is.to);
    case MoveState::completed:
        return fmt::format("promotes the future log in {}, and deletes the log in {}", is.to,
                           is.from);
    case MoveState::recovered:
        return fmt::format(
            "promotes the future log in {} at startup, because the metadata assigns the replica "
            "there{}",
            is.to,
            is.from.empty() ? "" : "; deletes the log in " + is.from + " without comparing them");
    case MoveState::cancelled:
        return fmt::format("cancels the move to {}, and deletes the future log", is.to);
    case MoveState::failed:
        break;
    }
    return fmt::format("stops moving from {} to {}, because one of them is offline", is.from,
                       is.to);
}

std::string move_text(FutureLogEvent const& is)
{
    using What = FutureLogEvent::What;
    switch (is.what) {
    case What::truncated:
        return fmt::format("truncates the future log to offset {}", is.offset.value);
    case What::restarted:
        return fmt::format("starts the future log at offset {}", is.offset.value);
    case What::corrupt:
        return fmt::format("cannot copy the corrupt batch at offset {} to the future log",
                           is.offset.value);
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

sim::Note words_of(MoveProgress const& is, sim::Who const& /*who*/)
{
    sim::Note note = note_on(Matter::Kind::partition, is.partition, move_text(is));
    note.gist.sense = static_cast<std::uint8_t>(is.state);
    return note;
}

sim::Note words_of(MoveRejected const& is, sim::Who const& /*who*/)
{
    return note_on(
        Matter::Kind::partition, is.partition,
        fmt::format("rejects the move to {} with {}: {}", is.to, to_string(is.error), is.reason));
}

sim::Note words_of(FutureLogEvent const& is, sim::Who const& /*who*/)
{
    sim::Note note = note_on(Matter::Kind::partition, is.partition, move_text(is));
    note.gist.sense = static_cast<std::uint8_t>(is.what);
    return note;
}

}  // namespace odradek::kafka::words
