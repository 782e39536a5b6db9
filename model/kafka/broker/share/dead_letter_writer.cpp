#include "model/kafka/broker/share/dead_letter_writer.h"

#include <algorithm>
#include <optional>
#include <string>

#include "model/base/record_bytes/batch_writer.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/broker/auto_topics.h"
#include "model/kafka/broker/share/dead_letter_batch.h"
#include "model/kafka/broker/share/group_settings.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka::share {

namespace {

sim::Ref<TopicConfig> dead_letter_topic_config(ServiceContext const& at, std::string const& topic)
{
    return resolve_topic_config(at.version, at.image.topic_configs(topic), at.config);
}

bool is_valid_dead_letter_topic(ServiceContext const& at, std::string const& topic)
{
    if (topic.empty() || topic.starts_with("__") ||
        !topic.starts_with(at.config.errors_deadletterqueue_topic_name_prefix))
        return false;
    return at.image.topic(topic)
               ? dead_letter_topic_config(at, topic)->errors_deadletterqueue_group_enable
               : at.config.errors_deadletterqueue_auto_create_topics_enable;
}

// Reads ascending offsets. A record that is no longer in the local log has no key and no value.
class OriginalRecords {
public:
    KeyAndValue at(Env const& env, Log const& log, Offset offset)
    {
        if (offset >= decoded_end_ && offset >= log.start() && offset < log.end()) {
            std::vector<BatchRef> batches;
            log.read(env, offset, log.end(), 1, true, batches);
            if (!batches.empty() && !batches.front()->control) {
                decoded_ = decode_records(*batches.front());
                decoded_end_ = batches.front()->end_offset();
            }
        }
        for (RecordInFile const& record : decoded_)
            if (record.offset == offset.value)
                return {record.key, record.value};
        return {};
    }

private:
    std::vector<RecordInFile> decoded_;
    Offset decoded_end_;
};

std::vector<RecordHeader> dead_letter_headers(MetadataImage const& image,
                                              DeadLetterWriter::Job const& job, Offset offset)
{
    TopicPartition const source = job.source.partition;
    auto const topic = image.topic(source.topic);
    return {{"__dlq.errors.topic", topic ? topic->name() : to_string(uuid_of(source.topic))},
            {"__dlq.errors.partition", std::to_string(source.partition)},
            {"__dlq.errors.offset", to_string(offset)},
            {"__dlq.errors.group", job.source.group},
            {"__dlq.errors.delivery.count", std::to_string(job.letter.records.delivery_count)},
            {"__dlq.errors.message", job.letter.rejected
                                         ? "Offset rejected by client."
                                         : "Offset delivery count exceeded the threshold."}};
}

// Adds as many of the job's remaining records as the batch can take.
void add_dead_letters(ServiceContext const& at, DeadLetterWriter::Job& job,
                      DeadLetterRecords& batch)
{
    ShareGroupConfig const config = group_settings(at, job.source.group);
    std::int64_t const max_bytes =
        dead_letter_topic_config(at, config.errors_deadletterqueue_topic_name)->max_message_bytes;
    Log const* const source = at.replicas.partitions().log(job.source.partition);
    bool const copies = config.errors_deadletterqueue_copy_record_enable && source != nullptr;
    OriginalRecords originals;
    for (Offset offset = job.letter.records.first + job.written; offset <= job.letter.records.last;
         offset += 1, ++job.in_flight) {
        KeyAndValue record = copies ? originals.at(at.env, *source, offset) : KeyAndValue{};
        if (!batch.add(std::move(record), dead_letter_headers(at.image, job, offset), max_bytes))
            return;
    }
}

}  // namespace

void DeadLetterWriter::submit(ServiceContext const& at, Job job)
{
    std::string const name = group_settings(at, job.source.group).errors_deadletterqueue_topic_name;
    if (!is_valid_dead_letter_topic(at, name))
        return finish(at, std::move(job), Error::invalid_config);
    auto const topic = at.image.topic(name);
    if (!topic) {
        CreateTopicsRequest create;
        create.name = name;
        create.configs = {{"errors.deadletterqueue.group.enable", "true"},
                          {"message.timestamp.type", "CreateTime"}};
        at.auto_topics.create(at.env, std::move(create), at.out);
        return retry(at, std::move(job), Error::unknown_topic_or_partition, &Job::failed_lookups);
    }
    job.target = {topic->id(), job.source.partition.partition % topic->partition_count()};
    job.in_flight = 0;
    if (BrokerRegistration const* const leader = live_leader(at.image, job.target))
        jobs_[leader->node].push_back(std::move(job));
    else
        retry(at, std::move(job), Error::leader_not_available, &Job::failed_lookups);
}

Instant DeadLetterWriter::next_retry() const
{
    return retries_.empty() ? Instant::never() : retries_.begin()->first;
}

void DeadLetterWriter::send(ServiceContext const& at)
{
    while (next_retry() <= at.env.now)
        submit(at, std::move(retries_.extract(retries_.begin()).mapped()));
    for (auto& [node, jobs] : jobs_) {
        if (jobs.empty() || network_.in_flight(node) != 0 ||
            !network_.make_ready(at.env, node, at.out))
            continue;
        std::map<TopicPartition, DeadLetterRecords> batches;
        for (Job& job : jobs)
            add_dead_letters(at, job, batches[job.target]);
        ProduceRequest request;
        for (auto const& [target, records] : batches)
            request.partitions.push_back({target, records.to_batch(at.env.wall)});
        network_.send(at.env, node, std::move(request), 0, at.out);
    }
}

void DeadLetterWriter::on_channel(ServiceContext const& at, ChannelEvent const& event)
{
    if (event.kind != ChannelEvent::Kind::response) {
        for (auto const& lost : on_connection_event(network_, at.env, event, at.out))
            for (Job& job : std::exchange(jobs_[lost.node], {}))
                retry(at, std::move(job), Error::network_exception, &Job::failed_requests);
    } else if (network_.on_response(at.env, event.peer, event.correlation)) {
        on_response(at, event.peer.node, get<ProduceResponse>(*event.message));
    }
}

void DeadLetterWriter::on_response(ServiceContext const& at, NodeId node,
                                   ProduceResponse const& response)
{
    std::map<TopicPartition, Error> errors;
    for (ProducePartitionResponse const& partition : response.partitions)
        errors[partition.partition] = partition.error;
    for (Job& job : std::exchange(jobs_[node], {})) {
        Error const error = job.in_flight == 0 ? Error::none : errors.at(job.target);
        if (error == Error::none && job.in_flight != 0) {
            job.written += std::exchange(job.in_flight, 0);
            job.failed_requests = 0;
        }
        bool const has_more = job.letter.records.first + job.written <= job.letter.records.last;
        // Kafka retries no other error code, not even NOT_ENOUGH_REPLICAS.
        if (error == Error::not_leader_or_follower)
            retry(at, std::move(job), error, &Job::failed_requests);
        else if (error == Error::none && has_more)
            jobs_[node].push_back(std::move(job));
        else
            finish(at, std::move(job), error);
    }
}

void DeadLetterWriter::retry(ServiceContext const& at, Job job, Error error, int Job::* failures)
{
    if (std::optional<Duration> const delay = next_retry_delay(at.env, job.*failures))
        retries_.emplace(at.env.now + *delay, std::move(job));
    else
        finish(at, std::move(job), error);
}

void DeadLetterWriter::finish(ServiceContext const& at, Job job, Error error)
{
    if (error != Error::none && proposed_fix(at.switches[rule::share_dead_letters_retried])) {
        job.failed_lookups = job.failed_requests = 0;
        return retry(at, std::move(job), error, &Job::failed_requests);
    }
    job.error = error;
    results_.push_back(std::move(job));
}

}  // namespace odradek::kafka::share
