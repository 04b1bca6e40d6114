// SPDX-License-Identifier: GPL-3.0-or-later
// Jobs deferred to the end of a thread's turn run once and in order, and do not depend on another thread's turn.
#include "base/turn.h"

#include <thread>

#include "support/test_main.h"

using indoubt::base::Turn;

class TurnTest : public QObject {
    Q_OBJECT
    QString m_done;
    int m_log = 0, m_client = 0;  // their addresses identify the owner of a job

    void put_off(const int& whom, char letter) {
        Turn::at_end(&whom, [this, letter] { m_done += letter; });
    }

  private slots:
    void init() { m_done.clear(); }

    void without_a_turn_a_job_runs_immediately() {
        { const Turn over; }
        put_off(m_log, 'a');
        QCOMPARE(m_done, "a");
    }

    void each_owner_is_woken_once_per_turn() {
        {
            Turn turn;
            for (const char letter : {'a', 'b'}) put_off(m_log, letter);
            put_off(m_client, 'c');
            QCOMPARE(m_done, "");
            turn.end();
            QCOMPARE(m_done, "ac");
            put_off(m_log, 'd');
        }
        QCOMPARE(m_done, "acd");
    }

    void a_job_deferred_by_another_job_also_runs() {
        Turn turn;
        Turn::at_end(&m_log, [this] { put_off(m_log, 'a'); });
        turn.end();
        QCOMPARE(m_done, "a");
    }

    void another_thread_does_not_wait_for_this_turn() {
        const Turn turn;
        std::thread([this] { put_off(m_log, 'a'); }).join();
        QCOMPARE(m_done, "a");
    }
};

INDOUBT_TEST(TurnTest);
#include "turn_test.moc"
