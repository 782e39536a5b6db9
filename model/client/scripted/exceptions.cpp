#include "model/client/scripted/exceptions.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <string_view>
#include <utility>

#include "model/base/config/values.h"

namespace odradek::kafka {

namespace {

struct ExceptionStem {
    Error error;
    std::string_view stem;
};

// The other classes have their error's name, in camel case.
constexpr std::array irregular_exception_stems{
    ExceptionStem{Error::producer_closed, "Kafka"},
    ExceptionStem{Error::transaction_aborted, "TransactionAborted"},
    ExceptionStem{Error::unknown_server_error, "UnknownServer"},
    ExceptionStem{Error::corrupt_message, "CorruptRecord"},
    ExceptionStem{Error::request_timed_out, "Timeout"},
    ExceptionStem{Error::message_too_large, "RecordTooLarge"},
    ExceptionStem{Error::network_exception, "Network"},
    ExceptionStem{Error::invalid_topic_exception, "InvalidTopic"},
    ExceptionStem{Error::record_list_too_large, "RecordBatchTooLarge"},
    ExceptionStem{Error::out_of_order_sequence_number, "OutOfOrderSequence"},
    ExceptionStem{Error::duplicate_sequence_number, "DuplicateSequence"},
    ExceptionStem{Error::invalid_producer_id_mapping, "InvalidPidMapping"},
    ExceptionStem{Error::invalid_transaction_timeout, "InvalidTxnTimeout"},
    ExceptionStem{Error::kafka_storage_error, "KafkaStorage"},
};

}  // namespace

std::string exception_name(Error error)
{
    auto const irregular =
        std::ranges::find(irregular_exception_stems, error, &ExceptionStem::error);
    if (irregular != irregular_exception_stems.end())
        return std::string(irregular->stem) + "Exception";
    std::string name;
    for (auto const word : to_string(error) | std::views::split('_'))
        name += word.front() + lower(std::string_view(word).substr(1));
    return name + "Exception";
}

CallError exception_of(Error error)
{
    return {exception_name(error), to_string(error),
            is_retriable(error) ? CallError::Kind::retriable : CallError::Kind::other};
}

CallError client_killed()
{
    return {std::string(client_killed_name),
            "the client's process was killed, so the outcome is unknown", CallError::Kind::fatal};
}

CallError illegal_state(std::string message)
{
    return {"IllegalStateException", std::move(message)};
}

CallError call_timeout(std::string message)
{
    return {"TimeoutException", std::move(message), CallError::Kind::retriable};
}

}  // namespace odradek::kafka
