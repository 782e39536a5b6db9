#include "model/base/network/fetch_session_handler.h"

#include <algorithm>

namespace odradek::kafka {

std::vector<FetchPartition>::iterator FetchSessionHandler::place_of(TopicPartition partition)
{
    std::uint8_t& hint =
        found_at_[(static_cast<std::uint32_t>(partition.partition) + 37U * partition.topic.value) %
                  found_at_.size()];
    if (hint < asked_.size() && asked_[hint].partition == partition)
        return asked_.begin() + hint;
    // Asked in ascending order, as whole sessions mostly are, the place is the next.
    if (next_ < asked_.size() && asked_[next_].partition == partition)
        return asked_.begin() + static_cast<std::ptrdiff_t>(next_);
    auto const found =
        std::partition_point(asked_.begin(), asked_.end(), [&](FetchPartition const& known) {
            return in_one_word(known.partition) < in_one_word(partition);
        });
    auto const place = static_cast<std::size_t>(found - asked_.begin());
    hint = static_cast<std::uint8_t>(place);
    return found;
}

FetchPartition const* FetchSessionHandler::asked(TopicPartition partition) const
{
    auto const place = const_cast<FetchSessionHandler*>(this)->place_of(partition);
    return place != asked_.end() && place->partition == partition ? &*place : nullptr;
}

void FetchSessionHandler::begin(FetchRequest& request)
{
    if (full()) {
        asked_.clear();
        content_ = 0;
    }
    request.session = session_;
    request.session_epoch = epoch_;
    request.session_content.sum = content_;
}

void FetchSessionHandler::ask(FetchRequest& request, FetchPartition const& wanted)
{
    auto const place = place_of(wanted.partition);
    next_ = static_cast<std::size_t>(place - asked_.begin()) + 1;
    bool const known = place != asked_.end() && place->partition == wanted.partition;
    if (known && *place == wanted)
        return;
    if (known) {
        content_ -= session_fingerprint(*place);
        *place = wanted;
    } else {
        asked_.insert(place, wanted);
    }
    content_ += session_fingerprint(wanted);
    request.session_content.sum = content_;
    request.partitions.emplace_back(wanted);
}

void FetchSessionHandler::forget(FetchRequest& request, TopicPartition partition)
{
    auto const place = place_of(partition);
    if (place == asked_.end() || place->partition != partition)
        return;
    content_ -= session_fingerprint(*place);
    asked_.erase(place);
    request.session_content.sum = content_;
    request.forgotten.push_back(partition);
}

void FetchSessionHandler::forget_others(FetchRequest& request,
                                        std::vector<TopicPartition> const& wanted)
{
    std::erase_if(asked_, [&](FetchPartition const& known) {
        if (std::binary_search(wanted.begin(), wanted.end(), known.partition))
            return false;
        content_ -= session_fingerprint(known);
        request.forgotten.push_back(known.partition);
        return true;
    });
    request.session_content.sum = content_;
}

void FetchSessionHandler::end(FetchRequest& request) const
{
    request.session = session_;
    request.session_epoch = final_session_epoch;
}

bool FetchSessionHandler::on_response(FetchResponse const& response)
{
    if (response.error != Error::none) {
        if (response.error == Error::fetch_session_id_not_found)
            session_ = no_fetch_session;
        epoch_ = initial_session_epoch;
        return false;
    }
    // Without a session, because the broker has no room for one or has closed it, all is named
    // every time.
    epoch_ =
        response.session == no_fetch_session ? initial_session_epoch : next_session_epoch(epoch_);
    session_ = response.session;
    return true;
}

void FetchSessionHandler::on_lost() { epoch_ = initial_session_epoch; }

}  // namespace odradek::kafka
