// A thread that waits for ZooKeeper, as a value that can be copied at any moment. Its work is a
// function, which is run from its beginning whenever something has come that it waits for. What it
// asked before is answered from memory, and what it did once is not done again, so it reads like
// the thread that it stands for:
//
//     bool const done = task.go_on(env, client, out, [&](ResumableTask& zk) {
//         ClientResponse const found = zk.ask({get_data("/controller")});
//         ...
//         zk.once([&] { out.reply(request, response); });
//     });
//
// So it must come to the same each time: it decides by its answers, and by what it began with. What
// it changes on its way is a copy, kept when it is done, or changed by `once`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "model/kafka/zk/zookeeper/client.h"

namespace odradek::zookeeper {

class ResumableTask {
public:
    // One operation, or several of which all are done or none.
    using Request = std::vector<Operation>;

    // -- For the work -----------------------------------------------------------------------------
    // The answers, in the same order. What is lost with a connection is asked again, for as long as
    // it takes (KafkaZkClient.retryRequestsUntilConnected), so it may find itself done already.
    std::vector<ClientResponse> const& ask(std::vector<Request> requests);
    ClientResponse const& ask(Request request);
    // Goes on when that has been true.
    void await(bool holds);
    template <class Act>
    void once(Act&& act)
    {
        if (is_new())
            act();
    }
    // It has not been here before.
    bool is_new() const { return next_ == answers_.size(); }
    // Work in parts, one after the other: part(0), part(1) and so on, of which later work needs
    // only that they are done. What is done is not run again, nor even counted, so that thousands
    // of them cost no more than each alone.
    template <class Part>
    void complete_each(std::size_t count, Part&& part)
    {
        std::size_t const place = next_;
        if (place == answers_.size())
            answers_.emplace_back();
        ++next_;
        // One answer for each part that is done.
        for (std::size_t i = answers_[place].size(); i < count; ++i) {
            part(i);
            answers_.resize(place + 1);
            answers_[place].emplace_back();
            next_ = place + 1;
        }
    }

    // -- For whoever has it -----------------------------------------------------------------------
    // Runs the work as far as it gets. True: it is done, and the task is ready for another one.
    template <class Work>
    bool go_on(Env const& env, Client& client, Out& out, Work&& work)
    {
        next_ = 0;
        try {
            work(*this);
        } catch (Waiting const&) {
            send(env, client, out);
            return false;
        }
        *this = ResumableTask{};
        return true;
    }
    // One of the client's events. True: it waited for this, and is to go on.
    bool take(Env const& env, Client& client, Client::Event const& event, Out& out);
    // It waits for answers.
    bool waits_for_answers() const { return !pending_.empty(); }

private:
    struct Waiting {};
    struct Pending {
        Request request;
        std::optional<std::uint32_t> ticket;  // Nothing: to be asked, again or for the first time.
        std::optional<ClientResponse> answer;
    };
    void send(Env const& env, Client& client, Out& out);

    // Of each time that it asked; empty: of what is complete, or was awaited.
    std::vector<std::vector<ClientResponse>> answers_;
    std::vector<Pending> pending_;
    std::size_t answered_{0};  // Of the pending ones.
    std::size_t expected_{0};  // Whose answer comes next, if none is lost.
    std::size_t next_{0};
};

}  // namespace odradek::zookeeper
