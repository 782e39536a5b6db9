// The records of a template that has a schema or a file of samples. model/serving implements it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/base/record/record_shape.h"

namespace odradek::kafka {

// The results depend only on `facts`, the values for the placeholders of one record. Clusters on
// several threads may share a source. Its functions throw a sim::StorageError if a record does not
// fit its schema.
class RecordSource {
public:
    virtual ~RecordSource() = default;
    virtual std::string key(TextTemplate::Facts const& facts) const = 0;
    virtual std::optional<std::string> value(TextTemplate::Facts const& facts) const = 0;
    virtual std::vector<RecordHeader> headers(TextTemplate::Facts const& facts) const = 0;
    // Some samples may have a key, and others none. key() is not called for the latter. `number` is
    // the record's number, as in `facts`.
    virtual bool has_mixed_keys() const = 0;
    virtual bool omits_key(std::uint64_t number) const = 0;
};

}  // namespace odradek::kafka
