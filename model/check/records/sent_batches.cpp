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
    for (std::size_t nearby = client.cursor; nearby < std::min(client.cursor + 2, size); ++nearby)
        if (BatchSend const& send = client.sends[nearby]; send.identity == identity) {
            client.cursor = nearby;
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
    std::size_t const index = search_back(
        client.sends, [&](BatchSend const& known) { return known.identity < send.identity; });
    if (index != client.sends.size() && client.sends[index].identity == send.identity) {
        BatchSend& known = client.sends.change(index);
        send.place = known.place;
        partial_marks_.erase(send.identity);
        return known = std::move(send);
    }
    client.marks.insert(client.marks.begin() + static_cast<std::ptrdiff_t>(index), Marks{0});
    return client.sends.insert(index, std::move(send));
}

void SentBatches::mark(BatchIdentity const& identity, Marks added)
{
    if (Client& client = of_client(identity.client); seek(client, identity) != nullptr)
        client.marks[client.cursor] |= added;
}

void SentBatches::mark(RecordBatch const& copy, Offset from, Offset to, Marks added)
{
    if (!copy.from_producer())
        return;
    Client& client = of_client(copy.client);
    BatchSend const* const send = seek(client, BatchIdentity(copy));
    if (send == nullptr || (client.marks[client.cursor] & added) == added)
        return;
    std::int32_t const count = send->batch->record_count;
    if (from <= copy.base_offset && to >= copy.end_offset() && copy.record_count >= count) {
        client.marks[client.cursor] |= added;
        return;
    }
    std::vector<Marks>& by_record = partial_marks_[send->identity];
    by_record.resize(static_cast<std::size_t>(count));
    // The sent batch has gaps too if it was restored from a compacted log.
    for (std::int32_t index = 0, sent = 0; index < copy.record_count; ++index) {
        while (sent < count && send->batch->offset_delta(sent) < copy.offset_delta(index))
            ++sent;
        if (Offset const offset = copy.offset(index); offset >= from && offset < to && sent < count)
            by_record[static_cast<std::size_t>(sent)] |= added;
    }
    if (std::all_of(by_record.begin(), by_record.end(),
                    [&](Marks record_marks) { return record_marks == added; })) {
        client.marks[client.cursor] |= added;
        partial_marks_.erase(send->identity);
    }
}

void SentBatches::let_go(std::size_t packs) const
{
    for (Client const& client : clients_)
        client.sends.let_go(packs);
}

}  // namespace odradek::kafka::check
