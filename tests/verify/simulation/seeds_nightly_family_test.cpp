// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=7200
// 22,500 random runs of each protocol that may carry a payment.
#include "verify/simulation/family_batch.h"
#include "support/test_main.h"

class SeedsNightlyFamilyTest : public QObject {
    Q_OBJECT

  private slots:
    void random_lives_keep_every_invariant_data() { indoubt::tests::family_rows(true); }
    void random_lives_keep_every_invariant() {
        QFETCH(QByteArray, protocol);
        const auto [first, count] = indoubt::tests::seeds({2'000'001, 22'500}, 100);
        indoubt::tests::run_family(protocol, first, count);
    }
};
INDOUBT_TEST(SeedsNightlyFamilyTest);
#include "seeds_nightly_family_test.moc"
