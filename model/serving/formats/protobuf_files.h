// Builds the descriptors of Protobuf files, from source text or from their serialized form.
#pragma once

#include <vector>

#include <google/protobuf/descriptor.h>

#include "model/serving/formats/format.h"

namespace odradek::kafka::serving {

// Adds the files and their built-in imports to the pool, and returns the last file. Throws a
// FormatError.
google::protobuf::FileDescriptor const& build_protobuf_files(google::protobuf::DescriptorPool& pool,
                                                             std::vector<SchemaFile> const& files);

}  // namespace odradek::kafka::serving
