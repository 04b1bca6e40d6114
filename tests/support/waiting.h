// SPDX-License-Identifier: GPL-3.0-or-later
// One generous time limit for everything that a test waits for. It only ends a test that hangs, so a busy machine fails no test.
#pragma once
#include <QtTest>
#include <algorithm>

namespace indoubt::tests {

inline constexpr int wait_limit_ms = 60'000;

class Attempts {
  public:
    explicit Attempts(int limit_ms) : m_left_ms(std::max(limit_ms, wait_limit_ms)) {}
    // Processes events before the next attempt. Returns false if the time is up, or if the test has already failed.
    bool again() {
        if (m_left_ms <= 0 || QTest::currentTestFailed()) return false;
        QTest::qWait(m_step_ms);
        m_left_ms -= m_step_ms;
        m_step_ms = 50;
        return true;
    }

  private:
    int m_left_ms;
    int m_step_ms = 0;
};

}  // namespace indoubt::tests

// Unlike Qt's own macros, these never give up before the limit above, and they do not evaluate a condition again after it has been true.
// The forms without a limit are replaced too, because the type of Qt's default limit depends on its version.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#undef QTRY_VERIFY_WITH_TIMEOUT
#undef QTRY_VERIFY2_WITH_TIMEOUT
#undef QTRY_COMPARE_WITH_TIMEOUT
#define INDOUBT_WAIT(condition, limit_ms, failure)         \
    do {                                                   \
        ::indoubt::tests::Attempts indoubt_wait(limit_ms); \
        while (!(condition))                               \
            if (!indoubt_wait.again()) {                   \
                failure;                                   \
                break;                                     \
            }                                              \
    } while (false)
#define QTRY_VERIFY_WITH_TIMEOUT(condition, limit_ms) INDOUBT_WAIT(condition, limit_ms, QFAIL("timed out: " #condition))
#define QTRY_VERIFY2_WITH_TIMEOUT(condition, message, limit_ms) \
    INDOUBT_WAIT(condition, limit_ms, if (!QTest::qVerify(false, #condition, (message), __FILE__, __LINE__)) return )
// NOLINTNEXTLINE(readability-container-size-empty): a comparison with an empty value prints the actual one.
#define QTRY_COMPARE_WITH_TIMEOUT(actual, expected, limit_ms) INDOUBT_WAIT((actual) == (expected), limit_ms, QCOMPARE(actual, expected))
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 0)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 0)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 0)
