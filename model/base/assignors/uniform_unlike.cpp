// The uniform assignor for members that subscribe to different topics: what may stay stays, the
// rest goes to who has least, and then partitions move from who has most to who has least, topic by
// topic, until nothing is to be gained or sixteen rounds are over. Source:
// UniformHeterogeneousAssignmentBuilder.
#include <algorithm>
#include <map>
#include <utility>

#include "model/base/assignors/server_assignor.h"

namespace odradek::kafka {

namespace {

constexpr int max_rounds = 16;
constexpr int nobody = -1;

// The subscribers of one topic, by how much they have. From below the next to get a partition is
// found, from above the next to give one:
//
//   sizes   1 1 1 2 4 4 4 5      [ ) who gets: all that have least
//           [    )   [   )       [ ) who gives: all that have most, without those that have nothing
//                                    of the topic
class Scale {
public:
    explicit Scale(std::vector<int>& sizes) : sizes_(sizes) {}

    // How far they are apart.
    int load(std::vector<int> const& subscribers)
    {
        order_ = subscribers;
        std::sort(order_.begin(), order_.end(),
                  [this](int a, int b) { return std::pair(size(a), a) < std::pair(size(b), b); });
        low_end_ = low_next_ = 0;
        low_ = size(order_.front()) - 1;
        high_begin_ = high_end_ = count();
        high_next_ = count() - 1;
        high_ = size(order_.back()) + 1;
        return size(order_.back()) - size(order_.front());
    }
    int lightest()
    {
        if (low_next_ >= low_end_) {
            ++low_;
            while (low_end_ < count() && size(at(low_end_)) == low_)
                ++low_end_;
            low_next_ = 0;
        }
        return at(low_next_++);
    }
    // nobody: nobody has anything left to give.
    int heaviest()
    {
        if (high_next_ < high_begin_) {
            high_ =
                high_end_ <= high_begin_ && high_begin_ > 0 ? size(at(high_begin_ - 1)) : high_ - 1;
            while (high_begin_ > 0 && size(at(high_begin_ - 1)) == high_)
                --high_begin_;
            high_next_ = high_end_ - 1;
        }
        return high_next_ < 0 ? nobody : at(high_next_--);
    }
    // Whom heaviest() named last has nothing to give.
    void pass_over()
    {
        std::swap(at(high_next_ + 1), at(high_end_ - 1));
        --high_end_;
    }
    bool level() const { return high_ - low_ <= 1; }

private:
    int count() const { return static_cast<int>(order_.size()); }
    int size(int member) const { return sizes_[static_cast<std::size_t>(member)]; }
    int& at(int place) { return order_[static_cast<std::size_t>(place)]; }

    std::vector<int>& sizes_;  // By member.
    std::vector<int> order_;
    int low_end_{0};
    int low_next_{0};
    int low_{0};
    int high_begin_{0};
    int high_end_{0};
    int high_next_{0};
    int high_{0};
};

struct SharedTopic {
    TopicId id;
    std::vector<int> owners;       // By partition.
    std::vector<int> subscribers;  // Ascending.

    // Many partitions for few subscribers come first: they leave the least choice.
    bool operator<(SharedTopic const& other) const
    {
        auto const load = [](SharedTopic const& a, SharedTopic const& b) {
            return a.owners.size() * b.subscribers.size();
        };
        if (load(*this, other) != load(other, *this))
            return load(*this, other) > load(other, *this);
        return std::pair(subscribers.size(), id) < std::pair(other.subscribers.size(), other.id);
    }
};

std::vector<SharedTopic> topics_of(ServerAssignorInput const& input)
{
    std::map<TopicId, SharedTopic> known;
    for (ServerAssignorTopic const& topic : input.topics)
        known[topic.id] = {
            topic.id, std::vector<int>(static_cast<std::size_t>(topic.partitions), nobody), {}};
    for (std::size_t m = 0; m < input.members.size(); ++m) {
        ServerAssignorMember const& member = input.members[m];
        for (TopicId const topic : member.topics)
            known[topic].subscribers.push_back(static_cast<int>(m));
        for (TopicPartition const held : member.assigned)
            if (std::binary_search(member.topics.begin(), member.topics.end(), held.topic))
                known[held.topic].owners[static_cast<std::size_t>(held.partition)] =
                    static_cast<int>(m);
    }
    std::vector<SharedTopic> topics;
    for (auto& [id, topic] : known)
        if (!topic.subscribers.empty())
            topics.push_back(std::move(topic));
    std::sort(topics.begin(), topics.end());
    return topics;
}

// Moves partitions of one topic until its subscribers are level; how many.
int balance(SharedTopic& topic, Scale& scale, std::vector<int>& sizes)
{
    if (scale.load(topic.subscribers) <= 1)
        return 0;
    // What each has of it; the last goes first.
    std::vector<std::vector<std::size_t>> held(sizes.size());
    for (std::size_t p = 0; p < topic.owners.size(); ++p)
        held[static_cast<std::size_t>(topic.owners[p])].push_back(p);
    int moved = 0;
    while (!scale.level()) {
        int from = scale.heaviest();
        while (from != nobody && held[static_cast<std::size_t>(from)].empty()) {
            scale.pass_over();
            from = scale.heaviest();
        }
        if (from == nobody)
            break;
        std::vector<std::size_t>& giving = held[static_cast<std::size_t>(from)];
        std::size_t const partition = giving.back();
        giving.pop_back();
        int const to = scale.lightest();
        if (scale.level())
            break;
        topic.owners[partition] = to;
        --sizes[static_cast<std::size_t>(from)];
        ++sizes[static_cast<std::size_t>(to)];
        ++moved;
    }
    return moved;
}

// Round after round, until one has moved nothing.
void balance(std::vector<SharedTopic>& topics, Scale& scale, std::vector<int>& sizes)
{
    SharedTopic const* last = nullptr;
    for (int round = 0; round < max_rounds; ++round)
        for (SharedTopic& topic : topics) {
            if (topic.subscribers.size() < 2)
                continue;
            if (&topic == last)
                return;
            if (balance(topic, scale, sizes) > 0 || last == nullptr)
                last = &topic;
        }
}

}  // namespace

Assignment assign_uniform_unlike(ServerAssignorInput const& input)
{
    std::vector<SharedTopic> topics = topics_of(input);
    std::vector<int> sizes(input.members.size());
    for (SharedTopic const& topic : topics)
        for (int const owner : topic.owners)
            if (owner != nobody)
                ++sizes[static_cast<std::size_t>(owner)];
    Scale scale(sizes);
    for (SharedTopic& topic : topics) {
        if (std::find(topic.owners.begin(), topic.owners.end(), nobody) == topic.owners.end())
            continue;
        scale.load(topic.subscribers);
        for (int& owner : topic.owners)
            if (owner == nobody) {
                owner = scale.lightest();
                ++sizes[static_cast<std::size_t>(owner)];
            }
    }
    balance(topics, scale, sizes);
    Assignment assignment(input.members.size());
    for (SharedTopic const& topic : topics)
        for (std::size_t p = 0; p < topic.owners.size(); ++p)
            assignment[static_cast<std::size_t>(topic.owners[p])].push_back(
                {topic.id, static_cast<std::int32_t>(p)});
    for (std::vector<TopicPartition>& mine : assignment)
        std::sort(mine.begin(), mine.end());
    return assignment;
}

}  // namespace odradek::kafka
