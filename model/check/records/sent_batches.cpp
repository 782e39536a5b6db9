#include "model/check/records/sent_batches.h"

#include <algorithm>
#include <utility>

#include "model/base/record/search_near.h"

namespace odradek::kafka::check {

SentBatches::Client& SentBatches::of_client(std::uint32_t client)
{
    auto const at =
        std::lower_bound(clients_.begin(), clients_.end(), client,
                         [](Client const& known, std::uint32_t c) { return known.client < c; });
    if (at != clients_.end() && at->client == client)
        return *at;
    return *clients_.insert(at, Client{client, {}, {}, 0});
}

BatchSend const* SentBatches::seek(Client& client, BatchIdentity const& identity)
{
    std::size_t const size = client.sends.size();
    for (std::size_t near = client.cursor; near < std::min(client.cursor + 2, size); ++near)
        if (BatchSend const& send = client.sends[near]; send.identity == identity) {
            client.cursor = near;
            return &send;
        }
    std::size_t const at = search_from(client.sends, client.cursor, [&](BatchSend const& send) {
        return send.identity < identity;
    });
    if (at == size || client.sends[at].identity != identity)
        return nullptr;
    client.cursor = at;
    return &client.sends[at];
}

BatchSend const* SentBatches::find(BatchIdentity const& identity)
{
    return seek(of_client(identity.client), identity);
}

BatchSend* SentBatches::change(BatchIdentity const& identity)
{
    Client& client = of_client(identity.client);
    return seek(client, identity) != nullptr ? &client.sends.change(client.cursor) : nullptr;
}

BatchSend& SentBatches::add(BatchRef const& batch, Moment at)
{
    BatchSend send;
    send.identity = BatchIdentity(*batch);
    send.batch = batch;
    send.sent = at;
    Client& client = of_client(send.identity.client);
    std::size_t const place = search_back(
        client.sends, [&](BatchSend const& known) { return known.identity < send.identity; });
    if (place != client.sends.size() && client.sends[place].identity == send.identity) {
        BatchSend& known = client.sends.change(place);
        send.place = known.place;
        partial_marks_.erase(send.identity);
        return known = std::move(send);
    }
    client.marks.insert(client.marks.begin() + static_cast<std::ptrdiff_t>(place), Marks{0});
    return client.sends.insert(place, std::move(send));
}

void SentBatches::mark(BatchIdentity const& identity, Marks with)
{
    if (Client& client = of_client(identity.client); seek(client, identity) != nullptr)
        client.marks[client.cursor] |= with;
}

void SentBatches::mark(RecordBatch const& copy, Offset from, Offset to, Marks with)
{
    if (!copy.from_producer())
        return;
    Client& client = of_client(copy.client);
    BatchSend const* const send = seek(client, BatchIdentity(copy));
    if (send == nullptr || (client.marks[client.cursor] & with) == with)
        return;
    std::int32_t const count = send->batch->record_count;
    if (from <= copy.base_offset && to >= copy.end_offset() && copy.record_count >= count) {
        client.marks[client.cursor] |= with;
        return;
    }
    std::vector<Marks>& by_record = partial_marks_[send->identity];
    by_record.resize(static_cast<std::size_t>(count));
    // The sent batch has gaps too if it was restored from a compacted log.
    for (std::int32_t place = 0, sent = 0; place < copy.record_count; ++place) {
        while (sent < count && send->batch->offset_delta(sent) < copy.offset_delta(place))
            ++sent;
        if (Offset const offset = copy.offset(place); offset >= from && offset < to && sent < count)
            by_record[static_cast<std::size_t>(sent)] |= with;
    }
    if (std::all_of(by_record.begin(), by_record.end(), [&](Marks one) { return one == with; })) {
        client.marks[client.cursor] |= with;
        partial_marks_.erase(send->identity);
    }
}

void SentBatches::let_go(std::size_t packs) const
{
    for (Client const& client : clients_)
        client.sends.let_go(packs);
}

}  // namespace odradek::kafka::check
