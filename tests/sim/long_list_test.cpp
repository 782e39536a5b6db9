#include "sim/containers/long_list.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "sim/random/words.h"
#include "tests/support/short_packs.h"

namespace odradek::tests::long_list_test {

using sim::LongList;
using sim::Ref;
using test::ShortPacks;

// A blob that counts its live instances. Odd-numbered blobs cannot be packed.
class Numbered final : public sim::Blob {
public:
    static inline std::size_t alive = 0;
    static inline std::size_t packed = 0;

    explicit Numbered(std::int64_t is = 0) : number(is) { ++alive; }
    Numbered(Numbered const& other) : Blob(other), number(other.number) { ++alive; }
    Numbered& operator=(Numbered const&) = delete;
    ~Numbered() override { --alive; }

    std::uint64_t size() const override { return 1; }
    void write_to(std::string& bytes) const override { bytes += '.'; }
    bool packs() const override { return number % 2 == 0; }
    void pack_after(Blob const& before, sim::Packer& packer) const override
    {
        ++packed;
        packer.difference(number, static_cast<Numbered const&>(before).number);
    }
    Ref<Blob> copy() const override { return sim::share<Numbered>(number); }
    void become_next(sim::Unpacker& unpacker) override { number = unpacker.sum(number); }

    std::int64_t number;
};

struct Item {
    std::int64_t wide{0};
    std::uint16_t narrow{0};
    Ref<Numbered> blob;

    bool operator==(Item const& other) const
    {
        return wide == other.wide && narrow == other.narrow &&
               (blob && other.blob ? blob->number == other.blob->number : blob == other.blob);
    }
};
DESCRIBE(Item, wide, narrow, blob)

// Numbers of every length and of both signs.
Item drawn_item(sim::Words& words)
{
    auto const number = [&] {
        auto const whole = static_cast<std::int64_t>(words.next());
        return whole >> words.below(64);
    };
    Item item{number(), static_cast<std::uint16_t>(words.next()), {}};
    if (words.below(8) != 0)
        item.blob = sim::share<Numbered>(number());
    return item;
}

LongList<Item> even_numbers(std::int64_t count)
{
    LongList<Item> list;
    for (std::int64_t i = 0; i < count; ++i)
        list.push_back({i, 0, sim::share<Numbered>(2 * i)});
    return list;
}

void change_both(sim::Words& words, LongList<Item>& list, std::vector<Item>& plain)
{
    std::size_t const place = words.below(plain.size() + 1);
    std::size_t const behind =
        place + words.below(std::min<std::size_t>(plain.size() - place, 9) + 1);
    auto const at = [&](std::size_t i) { return plain.begin() + static_cast<std::ptrdiff_t>(i); };
    Item const item = drawn_item(words);
    switch (words.below(100)) {
    case 0:
        CHECK(list.split(place) == LongList<Item>(std::vector<Item>(at(place), plain.end())));
        plain.resize(place);
        break;
    case 1:
    case 2:
        list.replace(place, behind, {item});
        plain.insert(plain.erase(at(place), at(behind)), item);
        break;
    case 3:
    case 4:
        list.insert(place, item);
        plain.insert(at(place), item);
        break;
    default:
        if (place != plain.size() && words.below(3) == 0)
            list.change(place) = plain[place] = item;
        list.push_back(item);
        plain.push_back(item);
    }
    list.let_go(words.below(4));
}

TEST_CASE("a long list holds what a vector does, whatever is done to both")
{
    ShortPacks const short_packs;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        CAPTURE(seed);
        sim::Words words(seed);
        LongList<Item> list;
        std::vector<Item> plain;
        std::size_t most_put_away = 0;
        for (int step = 0; step < 400; ++step) {
            change_both(words, list, plain);
            most_put_away = std::max(most_put_away, list.put_away());
            REQUIRE(list.size() == plain.size());
            REQUIRE(list.empty() == plain.empty());
            std::vector<Item> walked;
            for (Item const& item : list.one_by_one())
                walked.push_back(item);
            REQUIRE(walked == plain);
            if (plain.empty())
                continue;
            std::size_t const place = words.below(plain.size());
            REQUIRE(list.one_by_one()[place] == plain[place]);
            REQUIRE(list[place] == plain[place]);
            REQUIRE(list.back() == plain.back());
        }
        CHECK(most_put_away > 40);
    }
}

TEST_CASE("a long list keeps few items in memory after iteration, and after let_go()")
{
    ShortPacks const short_packs;
    LongList<Item> const list = even_numbers(1000);
    CHECK(Numbered::alive < 12);
    for (Item const& item : list.one_by_one())
        REQUIRE(item.blob->number == 2 * item.wide);
    CHECK(Numbered::alive < 12);
    for (Item const& item : list)
        REQUIRE(item.blob->number == 2 * item.wide);
    CHECK(Numbered::alive >= 1000);
    list.let_go(1);
    CHECK(Numbered::alive < 16);
}

TEST_CASE("loaded items are spilled again when the list grows")
{
    ShortPacks const short_packs;
    LongList<Item> list = even_numbers(1000);
    CHECK(list == even_numbers(1000));
    for (int i = 0; i < 12; ++i)
        list.push_back({});
    CHECK(Numbered::alive < 12);
}

TEST_CASE("changing a copy of a long list leaves the original intact")
{
    ShortPacks const short_packs;
    LongList<Item> const list = even_numbers(100);
    LongList<Item> copy = list;
    copy.change(3).wide = -1;
    copy.let_go(0);
    copy.truncate(50);
    CHECK(copy[3].wide == -1);
    CHECK(list == even_numbers(100));
}

namespace {

using Blobs = std::vector<Ref<Numbered>>;

Blobs even_blobs(std::int64_t count)
{
    Blobs blobs;
    for (std::int64_t i = 0; i < count; ++i)
        blobs.push_back(sim::share<Numbered>(2 * i));
    return blobs;
}

LongList<Ref<Numbered>> list_of(Blobs const& blobs)
{
    LongList<Ref<Numbered>> list;
    for (Ref<Numbered> const& blob : blobs)
        list.push_back(blob);
    return list;
}

bool holds(LongList<Ref<Numbered>> const& list, Blobs const& blobs)
{
    return std::equal(list.begin(), list.end(), blobs.begin(), blobs.end(),
                      [](auto const& a, auto const& b) { return a->number == b->number; });
}

}  // namespace

TEST_CASE("blobs that several long lists have in the same order are packed once")
{
    ShortPacks const short_packs;
    Blobs const blobs = even_blobs(100);
    LongList<Ref<Numbered>> const first = list_of(blobs);
    Numbered::packed = 0;
    LongList<Item> second;
    LongList<Ref<Numbered>> third;
    for (Ref<Numbered> const& blob : blobs)
        second.push_back({blob->number, 0, blob});
    for (Item const& item : second.one_by_one()) {
        REQUIRE(item.blob->number == item.wide);
        third.push_back(item.blob);
    }
    CHECK(Numbered::packed == 0);
    CHECK(first.packed_alike(third) == first.put_away());
    CHECK(first.put_away() > 80);
    CHECK(holds(third, blobs));
}

TEST_CASE("long lists share packs only up to their first different blob")
{
    ShortPacks const short_packs;
    Blobs blobs = even_blobs(100);
    LongList<Ref<Numbered>> const first = list_of(blobs);
    SUBCASE("another one") { blobs[41] = sim::share<Numbered>(1000); }
    SUBCASE("two in each other's place") { std::swap(blobs[41], blobs[42]); }
    SUBCASE("one of the same place in another pack") { blobs[41] = blobs[45]; }
    SUBCASE("one that was changed") { sim::own(blobs[41]).number = 1000; }
    LongList<Ref<Numbered>> const second = list_of(blobs);
    CHECK(first.packed_alike(second) == 40);
    CHECK(holds(second, blobs));
    CHECK(holds(first, even_blobs(100)));
}

TEST_CASE("changing a spilled item ends the sharing of its pack")
{
    ShortPacks const short_packs;
    LongList<Ref<Numbered>> const first = list_of(even_blobs(100));
    LongList<Ref<Numbered>> second = first;
    second.change(41) = sim::share<Numbered>(1000);
    CHECK(first.packed_alike(second) == 40);
    second.let_go(0);
    CHECK(first.packed_alike(second) == 40);
}

TEST_CASE("a list is a copy of one with the same items, and of none that differs in any")
{
    ShortPacks const short_packs;
    auto const pushed = [](std::vector<Item> const& items) {
        LongList<Item> list;
        for (Item const& item : items)
            list.push_back(item);
        return list;
    };
    std::vector<Item> items;
    for (Ref<Numbered> const& blob : even_blobs(30))
        items.push_back({blob->number, 0, blob});
    LongList<Item> const first = pushed(items);
    REQUIRE(first.put_away() > 20);
    CHECK(pushed(items).is_copy_of(first));
    for (std::size_t at = 0; at < items.size(); ++at) {
        CAPTURE(at);
        std::vector<Item> others = items;
        others[at].narrow = 1;
        CHECK_FALSE(pushed(others).is_copy_of(first));
        others[at] = {items[at].wide, 0, sim::share<Numbered>(1000)};
        CHECK_FALSE(pushed(others).is_copy_of(first));
        others.resize(at);
        CHECK_FALSE(pushed(others).is_copy_of(first));
        LongList<Item> changed = first;
        changed.change(at).narrow = 1;
        CHECK_FALSE(changed.is_copy_of(first));
        CHECK_FALSE(first.is_copy_of(changed));
    }
}

TEST_CASE("blobs_of() builds a list without packing the blobs again")
{
    ShortPacks const short_packs;
    LongList<Item> const items = even_numbers(100);
    Numbered::packed = 0;
    LongList<Ref<Numbered>> blobs = LongList<Ref<Numbered>>::blobs_of(items, &Item::blob);
    CHECK(Numbered::packed == 0);
    CHECK(blobs.put_away() == items.put_away());
    for (std::int64_t i = 100; i < 130; ++i)
        blobs.push_back(sim::share<Numbered>(2 * i));
    CHECK(holds(blobs, even_blobs(130)));
    CHECK(items == even_numbers(100));
}

TEST_CASE("blobs_of() returns the current blob of a changed, spilled item")
{
    ShortPacks const short_packs;
    LongList<Item> items = even_numbers(100);
    Blobs blobs = even_blobs(100);
    items.change(41).blob = blobs[41] = sim::share<Numbered>(1000);
    CHECK(holds(LongList<Ref<Numbered>>::blobs_of(items, &Item::blob), blobs));
}

}  // namespace odradek::tests::long_list_test
