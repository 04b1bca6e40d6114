// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=nightly timeout=7200
#include "verify/simulation/seed_batch.h"

class SeedsNightlySecondTest : public QObject {
    Q_OBJECT
    indoubt::tests::SeedBatch m_batch;

  private slots:
    void random_lives_keep_every_invariant_data() { indoubt::tests::SeedBatch::rows(indoubt::tests::seeds({2000001, 250000}, 1500)); }
    void random_lives_keep_every_invariant() { m_batch.run(); }
    void every_fault_kind_crash_point_and_invariant_was_hit() {
        if (!indoubt::tests::in_gate()) m_batch.verify_everything_was_hit();  // The gate's few seeds miss the rarest cases.
    }
};
INDOUBT_TEST(SeedsNightlySecondTest);
#include "seeds_nightly_second_test.moc"
