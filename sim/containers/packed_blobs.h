// The delta-encoded blobs of one pack of a LongList (long_list.h). A batch appears in about twenty
// lists of files, logs and checkers. These usually contain the same batches in the same order, so
// the first list packs them and the others share the result.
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
    // Packs the blobs, or returns an existing pack of them. Blobs may be null. Returns null for an
    // empty span. `previous` is another pack of the list, whose delta base is reused, or null.
    static Ref<PackedBlobs> of(std::span<Blob const* const> blobs, PackedBlobs const* previous);

    std::size_t size() const { return count_; }

    // Reads the blobs in order.
    class Reader {
    public:
        explicit Reader(Ref<PackedBlobs> pack);
        // Reuses the previous blob's object, unless another Ref points to it.
        Blob const* next();

    private:
        Ref<PackedBlobs> pack_;
        Unpacker unpacker_;
        Ref<Blob> previous_;
        std::uint32_t place_{0};
        std::size_t kept_{0};
    };

private:
    struct Unpackable {
        std::uint32_t place{0};
        Ref<Blob> blob;
    };

    static PackedBlobs const* existing_pack(std::span<Blob const* const> blobs);
    // Links the blob to this pack, so that existing_pack() finds it. Does nothing if `kept_` holds
    // blobs, because the link could then form a reference cycle.
    void mark(Blob const& blob, std::uint32_t place) const;

    std::size_t count_{0};
    Ref<Blob> delta_base_;          // The delta base of the first packed blob.
    std::vector<Unpackable> kept_;  // The blobs that cannot be packed, in order.
    Ref<ShelvedBytes> bytes_;
    PackedObjects objects_;
};

}  // namespace odradek::sim
