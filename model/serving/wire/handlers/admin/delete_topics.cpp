// DeleteTopics, by name or by ID. Source: ControllerApis.deleteTopics.
#include "model/base/messages/delete_topics.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/topic_uuid.h"
#include "model/serving/wire/handlers/admin/forwarding.h"
#include "model/serving/wire/handlers/error_messages.h"

namespace odradek::kafka::serving {

namespace {

using DeletableTopicResult = DeleteTopicsResponse::DeletableTopicResult;

// Resolves the entries of a request. A result without an error has a name and an ID, and is to be
// deleted.
class DeletionResolver {
public:
    DeletionResolver(Call const& call, DeleteTopicsRequest const& request,
                     ControllerTopics const& topics)
        : call_(call), topics_(topics)
    {
        for (std::string const& name : request.topic_names)
            add(name, {});
        for (auto const& topic : request.topics)
            add(topic.name, topic.topic_id);
        resolve_names();
        resolve_ids();
    }
    std::vector<DeletableTopicResult> take_results() { return std::move(results_); }

private:
    void add(std::optional<std::string> const& name, Uuid id)
    {
        if (topics_.error != Error::none)
            results_.push_back({name, id, topics_.error});
        else if (name && id != Uuid{})
            refuse(name, id, "You may not specify both topic name and topic id.");
        else if (name)
            ++names_[*name];
        else if (id != Uuid{})
            ++ids_[id];
        else
            refuse(name, id, "Neither topic name nor id were specified.");
    }

    void resolve_names()
    {
        constexpr Error unknown = Error::unknown_topic_or_partition;
        for (auto const& [name, count] : names_) {
            auto const found = topics_.by_name.find(name);
            if (count > 1)
                refuse(name, {}, "Duplicate topic name.");
            else if (is_denied(AclOperation::describe, name) ||
                     (found != topics_.by_name.end() && is_denied(AclOperation::remove, name)))
                deny(name, {});
            else if (found == topics_.by_name.end())
                results_.push_back({name, {}, unknown, default_message(unknown)});
            else if (Uuid const id = uuid_of(found->second.id); ids_.erase(id) != 0)
                refuse(name, id,
                       "The provided topic name maps to an ID that was already supplied.");
            else
                results_.push_back({name, id});
        }
    }

    void resolve_ids()
    {
        constexpr Error unknown = Error::unknown_topic_id;
        std::map<Uuid, std::string> names;
        for (auto const& [name, topic] : topics_.by_name)
            names[uuid_of(topic.id)] = name;
        for (auto const& [id, count] : ids_) {
            if (count > 1)
                refuse({}, id, "Duplicate topic id.");
            else if (!names.contains(id))
                results_.push_back({{}, id, unknown, default_message(unknown)});
            else if (is_denied(AclOperation::describe, names[id]))
                deny({}, id);
            else if (is_denied(AclOperation::remove, names[id]))
                deny(names[id], id);
            else
                results_.push_back({names[id], id});
        }
    }

    bool is_denied(AclOperation operation, std::string const& name) const
    {
        return !call_.is_granted_on_cluster(AclOperation::remove) &&
               call_.authorize_topic(operation, name) != Error::none;
    }

    void deny(std::optional<std::string> const& name, Uuid id)
    {
        constexpr Error denial = Error::topic_authorization_failed;
        results_.push_back({name, id, denial, default_message(denial)});
    }

    void refuse(std::optional<std::string> const& name, Uuid id, char const* message)
    {
        results_.push_back({name, id, Error::invalid_request, message});
    }

    Call const& call_;
    ControllerTopics const& topics_;
    std::map<std::string, int> names_;  // The number of occurrences in the request.
    std::map<Uuid, int> ids_;
    std::vector<DeletableTopicResult> results_;
};

void delete_resolved_topics(Call& call, DeleteTopicsRequest const& request,
                            ControllerTopics const& topics)
{
    DeleteTopicsResponse response{0, DeletionResolver(call, request, topics).take_results()};
    AdminOptions const options = admin_options(false, request.timeout_ms);
    std::vector<kafka::DeleteTopicsRequest> deletions;
    for (DeletableTopicResult& result : response.responses) {
        if (result.error_code != Error::none)
            continue;
        std::string const name = result.name.value_or("");
        if (is_internal_topic_name(name))
            report_problem(
                result,
                {Error::policy_violation,
                 fmt::format("Odradek does not simulate deleting {}; leave out internal topics.",
                             name)});
        else
            deletions.push_back({name, options, {topics.by_name.at(name).id}});
    }
    call.forward_batch(std::move(deletions), &TopicBatchRequest::deletions,
                       &TopicBatchResponse::deletions,
                       [response](Call& resumed, auto const& outcomes) mutable {
                           report_forwarded(response.responses, outcomes);
                           resumed.respond(std::move(response));
                       });
}

}  // namespace

void handle(Call& call, DeleteTopicsRequest const& request)
{
    find_controller_topics(call, request.timeout_ms, [&request](Call& resumed, auto const& topics) {
        delete_resolved_topics(resumed, request, topics);
    });
}

}  // namespace odradek::kafka::serving
