// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=simulation timeout=900
#include "verify/simulation/seed_batch.h"

class SeedsFirstHalfTest : public QObject {
    Q_OBJECT
    indoubt::tests::SeedBatch m_batch;

  private slots:
    void random_lives_keep_every_invariant_data() { indoubt::tests::SeedBatch::rows({1, 15000}); }
    // Guarantee: A payment commits at every participant or at none, unless an operator forces an outcome.
    // Guarantee: Crashes and repeated messages never book a payment twice.
    // Guarantee: The total per currency changes only when an account is opened with a balance, or while heuristic damage is
    // uncompensated.
    void random_lives_keep_every_invariant() { m_batch.run(); }
    void every_fault_kind_crash_point_and_invariant_was_hit() { m_batch.verify_everything_was_hit(); }
};
INDOUBT_TEST(SeedsFirstHalfTest);
#include "seeds_first_half_test.moc"
