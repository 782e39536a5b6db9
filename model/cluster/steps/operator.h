// What steps of the timeline have asked the cluster for as its operators, and what came of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/process/names.h"
#include "model/client/admin/group_reset.h"
#include "model/cluster/steps/orders.h"

namespace odradek::kafka {

class Admin;

class Operator {
public:
    // The step whose wishes are carried out from here on; the answer is the one before.
    std::optional<Asked> attribute_to(std::optional<Asked> step)
    {
        return std::exchange(step_, step);
    }
    std::optional<Asked> const& step() const { return step_; }
    // The admin has taken up what it was asked for, by that number.
    void asked(std::uint32_t request);
    // Nobody needs to be asked: Kafka's tool would say so.
    void reject(std::string why);

    // Of offsets: one after the other, each question when the last one is answered.
    void begin(GroupReset reset) { resets_.emplace_back(std::move(reset), step_); }
    auto const& resets() const { return resets_; }
    bool resets_any() const { return !resets_.empty(); }
    // The next question, if it is time for one. `over`: those that have come to their end.
    std::optional<AdminRequest> next_request(Admin const& admin, Names const& names,
                                             std::vector<GroupReset>& over);

    // How much was asked for so far and by whom; and what was refused without the admin.
    std::map<std::uint32_t, Asked> const& requests() const { return requests_; }
    std::vector<std::pair<Asked, std::string>> const& refused() const { return refused_; }
    std::size_t count() const { return requests_.size() + resets_.size(); }

private:
    std::optional<Asked> step_;
    std::map<std::uint32_t, Asked> requests_;  // By the admin's number.
    std::vector<std::pair<Asked, std::string>> refused_;
    std::deque<std::pair<GroupReset, std::optional<Asked>>> resets_;
    std::optional<std::size_t> awaited_;  // Which result of the admin the first of them waits for.
};

}  // namespace odradek::kafka
