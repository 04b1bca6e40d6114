// SPDX-License-Identifier: GPL-3.0-or-later
// The index of the fold against a plain map, while it grows from one shard to thousands, shrinks and is copied.
#include <map>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "support/test_main.h"
#include "view/fold/tables/cow.h"

using indoubt::base::Prng;
using indoubt::view::CowIndex;

namespace {

using PlainIndex = std::map<std::uint64_t, std::uint64_t>;  // value -> hash

// Maps several values to the same hash.
std::uint64_t shared_hash(std::uint64_t value) { return (value / 3 + 1) * 0x9e3779b97f4a7c15; }

bool holds_the_same(const CowIndex& index, const PlainIndex& plain, std::uint64_t values) {
    for (std::uint64_t value = 0; value < values; ++value) {
        const bool found = index.find(shared_hash(value), [value](std::uint64_t other) { return other == value; }) != CowIndex::none;
        if (found != plain.contains(value)) return false;
    }
    return true;
}

}  // namespace

class CowIndexTest : public QObject {
    Q_OBJECT
  private slots:
    void it_finds_what_a_plain_map_finds() {
        Prng random(7);
        constexpr std::uint64_t values = 3000;
        CowIndex index;
        PlainIndex plain;
        std::vector<std::pair<CowIndex, PlainIndex>> copies;
        for (int step = 0; step < 12'000; ++step) {
            const std::uint64_t value = random.below(step < 2000 ? 600 : values);
            const std::uint64_t hash = shared_hash(value);
            if (plain.contains(value)) {
                index.erase(hash, value);
                plain.erase(value);
            } else {
                index.insert(hash, value);
                plain[value] = hash;
            }
            if (step % 1500 == 700) copies.emplace_back(index, plain);
        }
        QVERIFY(plain.size() > 1000);
        QVERIFY(holds_the_same(index, plain, values));
        for (const auto& [copy, then] : copies) QVERIFY(holds_the_same(copy, then, values));
    }
};

INDOUBT_TEST(CowIndexTest);
#include "cow_index_test.moc"
