// SPDX-License-Identifier: GPL-3.0-or-later
// What a thread puts off until the end of its turn happens once, in its order, and never on another thread's account.
#include "base/turn.h"

#include <thread>

#include "support/test_main.h"

using indoubt::base::Turn;

class TurnTest : public QObject {
    Q_OBJECT
    QString m_done;
    int m_log = 0, m_client = 0;  // stand for whom a job is

    void put_off(const int& whom, char letter) {
        Turn::at_end(&whom, [this, letter] { m_done += letter; });
    }

  private slots:
    void init() { m_done.clear(); }

    void without_a_turn_it_is_done_at_once() {
        { const Turn over; }
        put_off(m_log, 'a');
        QCOMPARE(m_done, "a");
    }

    void each_is_woken_once_a_turn() {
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

    void what_a_job_puts_off_is_not_forgotten() {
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
