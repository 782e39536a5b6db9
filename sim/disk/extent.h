// What files are made of: stretches of immutable content that become bytes only when somebody asks.
#pragma once

#include <cstdint>
#include <string>

#include "sim/containers/ref.h"

namespace odradek::sim {

// Why content is not what some process wrote whole.
enum class Damage : std::uint8_t {
    none,
    cut_short,  // Its append ended where the disk was full.
    rot,        // A bit has turned over since; sim/disk/damage.h.
};

class Packer;
class Unpacker;

// Immutable content of a stretch of a file; made into bytes only when asked.
class Blob : public Shared {
public:
    Blob() = default;
    Blob(Blob const& other) : Shared(other) {}
    Blob& operator=(Blob const& /*other*/)
    {
        forget_pack();
        return *this;
    }
    ~Blob() override = default;

    virtual std::uint64_t size() const = 0;  // Bytes; never changes.
    // Appends exactly size() bytes.
    virtual void write_to(std::string& bytes) const = 0;
    // Of what processes write, none.
    virtual Damage damage() const { return Damage::none; }

    // -- For long lists (packed_blobs.h); a blob that does not pack stays in memory as it is.
    virtual bool packs() const { return false; }
    virtual void prefetch_parts() const {}  // It is packed soon, and is in no cache any more.
    // Says how it differs from `before`, which is of its type and packs ...
    virtual void pack_after(Blob const& /*before*/, Packer& /*packer*/) const {}
    // A copy of that one, which nobody else has, becomes this one again.
    virtual Ref<Blob> copy() const { return {}; }
    virtual void become_next(Unpacker& /*unpacker*/) {}
    // It is no longer what was packed (own()).
    void forget_pack() { pack_ = {}; }

private:
    friend class PackedBlobs;
    // Where it was packed last, or comes from. No run can tell.
    mutable std::uint32_t place_{0};
    mutable Ref<Shared> pack_;
};

// A stretch of a file. `valid` < blob->size() when only a part survived (a torn write): the bytes
// from `valid` on are not what was written but zeros, as in blocks that were allocated and never
// written. It takes blob->size() bytes of its file all the same. `valid` is 0 for data that a
// failed flush lost. Where bits have rotted, `valid` ends before the first one, and the bytes from
// there on are the blob's own, which is then the disk's (Damage::rot).
struct Extent {
    Ref<Blob> blob;
    std::uint64_t valid{0};

    // Not what somebody wrote: whoever reads it finds that its checksum is wrong.
    bool torn() const { return valid != blob->size() || blob->damage() != Damage::none; }
    // Appends blob->size() bytes: what the file really holds here.
    void write_to(std::string& bytes) const;

    bool operator==(Extent const&) const = default;  // The same blob, not merely equal bytes.
};

}  // namespace odradek::sim
