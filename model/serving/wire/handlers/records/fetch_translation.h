// Translates a Fetch request for the replica manager, which knows partitions only by TopicId.
//
// A fetch session also contains partitions that the broker's metadata does not have (yet). They are
// stored next to the session, and each request moves partitions between the two sets if topics were
// created or deleted. Source: KafkaApis.handleFetchRequest, FetchSession.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "model/base/messages/fetch.h"
#include "model/serving/wire/broker/call.h"

namespace odradek::kafka::serving {

// Depending on the version, either the ID is zero or the name is empty.
using FetchTopicKey = std::pair<Uuid, std::string>;

// The topics of a request and of its session.
struct FetchTopics : FetchTraits {
    // A requested topic's partitions that the broker's metadata lacks.
    struct Unknown {
        std::string name;  // Empty if the broker has not known the topic during this session.
        std::map<std::int32_t, FetchPartition> partitions;
    };

    FetchTopicKey key_of(TopicId topic) const;

    std::map<TopicId, std::string> names;
    std::map<FetchTopicKey, Unknown> unknown;
};

struct TranslatedFetch {
    kafka::FetchRequest request;
    sim::Ref<FetchTopics> topics;
};
TranslatedFetch translate_fetch(Call const& call, FetchRequest const& request);

inline constexpr std::int16_t fetch_with_topic_ids = 13;

}  // namespace odradek::kafka::serving
