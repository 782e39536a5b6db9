#include "model/client/share/context.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::share_client {

namespace {

struct MemberNote {
    std::string const& group;
    std::string_view text;
    Error error;
};

sim::Note words_of(MemberNote const& note, sim::Who const& /*who*/)
{
    return note_on(Matter::Kind::group, note.group,
                   note.error == Error::none
                       ? std::string{note.text}
                       : fmt::format("{} ({})", note.text, to_string(note.error)));
}

struct EventNote {
    ShareConsumerEvent const& event;
    ClusterView const& view;
};

std::string event_text(ShareConsumerEvent const& event)
{
    using Kind = ShareConsumerEvent::Kind;
    std::string const offsets =
        event.first == event.last
            ? fmt::format("offset {}", event.first.value)
            : fmt::format("offsets {}..{}", event.first.value, event.last.value);
    std::string const type = to_string(static_cast<AcknowledgeType>(event.type));
    switch (event.kind) {
    case Kind::started:
        return "subscribes as a share consumer";
    case Kind::assigned:
        return "is assigned by share group " + event.group;
    case Kind::delivered:
        return fmt::format("poll() returns {} with delivery count {}", offsets,
                           event.delivery_count);
    case Kind::acknowledged:
        return fmt::format("acknowledges {} with {}", offsets, type);
    case Kind::completed:
        return event.error == Error::none
                   ? fmt::format("{} of {} succeeds", type, offsets)
                   : fmt::format("{} of {} fails with {}", type, offsets, to_string(event.error));
    case Kind::crashed:
        return fmt::format("the record at {} crashes the application", offsets);
    case Kind::closed:
        return "the share consumer is closed";
    }
    return {};
}

sim::Note words_of(EventNote const& note, sim::Who const& /*who*/)
{
    ShareConsumerEvent const& event = note.event;
    TopicPartition const id = event.partition;
    if (id.topic == metadata_topic)
        return with_variant(event.kind,
                            note_on(Matter::Kind::group, event.group, event_text(event)));
    return with_variant(event.kind,
                        note_on(Matter::Kind::partition,
                                fmt::format("{}-{}", note.view.topic_name(id.topic), id.partition),
                                event_text(event)));
}

}  // namespace

void append_range(RecordRanges& ranges, RecordRange const& range)
{
    RecordRange* const last = ranges.empty() ? nullptr : &ranges.back();
    if (last != nullptr && last->last + 1 == range.first && last->node == range.node &&
        last->partition == range.partition && last->delivery_count == range.delivery_count &&
        last->batch_epoch == range.batch_epoch && last->type == range.type)
        last->last = range.last;
    else
        ranges.push_back(range);
}

Instant Context::retry_time(int earlier_failures) const
{
    static constexpr sim::Site site("share-consumer.backoff");
    return env.now + exponential_backoff(env, site, config().retry_backoff,
                                         config().retry_backoff_max, earlier_failures);
}

void Context::report(ShareConsumerEvent::Kind kind, RecordRange const& range, Error error) const
{
    if (range.type == AcknowledgeType::gap)
        return;
    ShareConsumerEvent event{kind,
                             setup.client,
                             spec().group,
                             range.partition,
                             range.first,
                             range.last,
                             range.delivery_count,
                             static_cast<ShareConsumerEvent::Type>(range.type),
                             error,
                             range.batch_epoch};
    bool const is_routine = error == Error::none && kind != ShareConsumerEvent::Kind::crashed &&
                            (kind == ShareConsumerEvent::Kind::completed ||
                             (range.delivery_count == 1 && range.type == AcknowledgeType::accept));
    if (is_routine)
        out.detail(EventNote{event, metadata.view()});
    else
        out.note(EventNote{event, metadata.view()});
    out.observe(std::move(event));
}

void Context::trace(std::string_view text, Error error) const
{
    out.note(MemberNote{spec().group, text, error});
}

}  // namespace odradek::kafka::share_client
