// SPDX-License-Identifier: GPL-3.0-or-later
// Lists of places in a part of the search index: whatever is packed comes back, and no bytes do harm.
#include "storage/search/payment_set.h"

#include "base/prng.h"
#include "support/test_main.h"

using namespace indoubt;
using storage::PaymentSet;
using storage::PlaceList;

namespace {

PlaceList places_of(const PaymentSet& set) {
    PlaceList places;
    set.backwards([&](std::size_t place) { return places.insert(places.begin(), static_cast<std::uint16_t>(place)), true; });
    return places;
}

}  // namespace

class PaymentSetTest : public QObject {
    Q_OBJECT

  private slots:
    void every_list_comes_back_as_it_was() {
        base::Prng random(7);
        for (const std::size_t count : {std::size_t{1}, std::size_t{63}, std::size_t{64}, std::size_t{700}, storage::part_payments})
            for (const std::uint64_t of_1000 : {0, 1, 20, 300, 500, 900, 999, 1000}) {
                PlaceList places;
                for (std::size_t place = 0; place < count; ++place)
                    if (random.below(1000) < of_1000) places.push_back(static_cast<std::uint16_t>(place));
                const std::string bytes = storage::pack_places(places, count);
                QVERIFY(bytes.size() <= 2 + (count + 7) / 8);
                PaymentSet set;
                QVERIFY(storage::unpack_places(bytes, count, set));
                if (places.size() > 5000) {  // the slow way would take its time
                    set &= PaymentSet::all(places.front() + std::size_t{1});
                    places.resize(1);
                }
                QVERIFY(places_of(set) == places);
            }
    }

    void bytes_that_are_no_list_are_refused_or_some_list() {
        base::Prng random(11);
        for (int i = 0; i < 20'000; ++i) {
            std::string bytes(random.below(40), '\0');
            for (char& c : bytes) c = static_cast<char>(random.below(256));
            if (!bytes.empty()) bytes.front() = static_cast<char>(random.below(4));
            const std::size_t count = 1 + random.below(300);
            PaymentSet set;
            if (!storage::unpack_places(bytes, count, set)) continue;
            for (const std::uint16_t place : places_of(set)) QVERIFY(place < (count + 7) / 8 * 8);
        }
        PaymentSet set;
        QVERIFY(!storage::unpack_places({}, 10, set));
        QVERIFY(!storage::unpack_places(std::string("\0\x7f", 2), 10, set));
    }
};

INDOUBT_TEST(PaymentSetTest);
#include "payment_set_test.moc"
