// SPDX-License-Identifier: GPL-3.0-or-later
// Result manages the lifetime of its value by hand, so a shared pointer counts the copies that are alive.
#include "base/result.h"

#include <memory>

#include "support/test_main.h"

using namespace indoubt;

class ResultTest : public QObject {
    Q_OBJECT
    using Shared = base::Result<std::shared_ptr<int>>;
    static_assert(!std::is_copy_constructible_v<base::Result<std::unique_ptr<int>>>);

  private slots:
    void each_value_is_destroyed_once() {
        const auto value = std::make_shared<int>(7);
        {
            Shared first = value, second = base::not_found(base::verbatim("gone"));
            const Shared failed = second;
            second = first;
            QCOMPARE(value.use_count(), 3);
            first = failed;
            QCOMPARE(value.use_count(), 2);
            QCOMPARE(first.error(), failed.error());
            first = std::move(second);
            QCOMPARE(value.use_count(), 2);
            QCOMPARE(**first, 7);
        }
        QCOMPARE(value.use_count(), 1);
    }

    void a_result_can_be_assigned_a_part_of_itself() {
        Shared result = std::make_shared<int>(7);
        result = result.value();
        QCOMPARE(**result, 7);
    }
};

INDOUBT_TEST(ResultTest);
#include "result_test.moc"
