// The blobs of one pack of a long list (long_list.h), each by how it differs from the one before.
// A batch is in some twenty lists: of files, logs and judges. These mostly have the same batches in
// the same order, so the first packs them and the others take what it has made.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/containers/packing.h"
#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"
#include "sim/disk/extent.h"

namespace odradek::sim {

class PackedBlobs final : public Shared {
public:
    // Some may be null. Of none it is null. `like`: another pack of the list, if there is one.
    static Ref<PackedBlobs> of(std::span<Blob const* const> blobs, PackedBlobs const* like);

    std::size_t size() const { return count_; }

    // From the first on.
    class Reader {
    public:
        explicit Reader(Ref<PackedBlobs> pack);
        // The one before becomes this one, unless somebody has a Ref to it.
        Blob const* next();

    private:
        Ref<PackedBlobs> pack_;
        Unpacker unpacker_;
        Ref<Blob> before_;
        std::uint32_t place_{0};
        std::size_t kept_{0};
    };

private:
    struct Kept {
        std::uint32_t place{0};
        Ref<Blob> blob;
    };

    static PackedBlobs const* made_of(std::span<Blob const* const> blobs);
    // A pack that keeps blobs is named by none, or it might keep itself.
    void mark(Blob const& blob, std::uint32_t place) const;

    std::size_t count_{0};
    Ref<Blob> model_;         // The first that packs is told by how it differs from this one.
    std::vector<Kept> kept_;  // Those that do not pack, in their order.
    Ref<ShelvedBytes> bytes_;
    PackedThings things_;
};

}  // namespace odradek::sim
