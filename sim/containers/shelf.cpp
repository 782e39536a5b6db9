#include "sim/containers/shelf.h"

#include <utility>

namespace odradek::sim {

namespace {

class BytesInMemory final : public ShelvedBytes {
public:
    explicit BytesInMemory(std::string bytes) : bytes_(std::move(bytes)) {}
    std::string bytes() const override { return bytes_; }

private:
    std::string bytes_;
};

}  // namespace

Ref<ShelvedBytes> shelve(std::string const& bytes)
{
    if (shelving.put != nullptr)
        if (Ref<ShelvedBytes> put = shelving.put(bytes))
            return put;
    return share<BytesInMemory>(bytes);
}

}  // namespace odradek::sim
