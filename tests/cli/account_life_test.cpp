// SPDX-License-Identifier: GPL-3.0-or-later
// The lifecycle of an account from the command line: opening with limits, freezing, aliases and closing.
#include "cli/process.h"
#include "support/midnight.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AccountLifeTest : public QObject {
    Q_OBJECT
    QJsonObject shown(const QString& account) { return m_daemon->json({"account", "show", account}).json(); }
    // The reason for the rejection; empty if the payment was committed.
    QString refusal(const QString& from, const QString& to, const QString& amount) {
        const Answer paid = m_daemon->json({"submit", "--from", from, "--to", to, "--amount", amount, "--reference",
                                            QString("R-%1").arg(++m_payments), "--wait", "applied"});
        return paid.code == 0 ? QString() : paid.json().value("reason").toString() + paid.text();
    }

  private slots:
    void init() {
        avoid_utc_midnight();
        m_daemon = std::make_unique<Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        for (const auto& row : m_daemon->json({"account", "list", "--filter", "Mara"}).json().value("accounts").toArray())
            m_mara = row.toObject().value("account").toString();
        QVERIFY(!m_mara.isEmpty());
    }
    void cleanup() { m_daemon.reset(); }

    void a_wallet_enforces_its_limits_and_is_found_by_its_phone_number() {
        const Answer opened = m_daemon->ctl({"account", "open", "W-1", "--at", "B", "--holder", "Noor", "--kind", "wallet", "--max-balance",
                                             "100.00", "--daily-limit", "30.00", "--alias", "phone:+4940123"});
        QVERIFY2(opened.code == 0, opened.text());
        const QJsonObject wallet = shown("phone:+4940123");
        QCOMPARE(wallet.value("account").toString(), QString("W-1"));
        QVERIFY(wallet.value("kind") == "wallet" && wallet.value("state") == "open" && wallet.value("ceiling_minor") == 10000 &&
                wallet.value("day_limit_minor") == 3000);
        QVERIFY(refusal(m_mara, "W-1", "100.01").contains("has a maximum balance of"));
        QCOMPARE(refusal(m_mara, "W-1", "90.00"), QString());
        QVERIFY(refusal("W-1", m_mara, "30.01").contains("has a daily limit of"));
        QCOMPARE(refusal("W-1", m_mara, "20.00"), QString());
        m_daemon->kill();
        m_daemon->start();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QVERIFY2(refusal("W-1", m_mara, "10.01").contains("20.00 EUR is spent"), "what was spent today outlasts a crash");
        const QJsonArray wallets = m_daemon->json({"account", "list", "--filter", "kind:wallet"}).json().value("accounts").toArray();
        QCOMPARE(wallets.size(), 1);
        const Answer second = m_daemon->ctl({"account", "set", m_mara, "--alias", "phone:+4940123"});
        QVERIFY2(second.code == 1 && second.err.contains("an alias of account W-1"), second.text());
    }
    void a_frozen_account_is_reported_and_its_history_shows_who_froze_it_and_why() {
        const Answer silent = m_daemon->ctl({"account", "freeze", m_mara});
        QVERIFY2(silent.code == 2 && silent.err.contains("--reason"), silent.text());
        const Answer frozen = m_daemon->ctl({"--as", "ana", "account", "freeze", m_mara, "--reason", "court order 17"});
        QVERIFY2(frozen.code == 0 && frozen.out.contains("frozen"), frozen.text());
        QCOMPARE(m_daemon->json({"account", "list", "--filter", "state:frozen"}).json().value("accounts").toArray().size(), 1);
        QVERIFY(m_daemon->ctl({"account", "list"}).out.contains("frozen"));
        QCOMPARE(m_daemon->ctl({"account", "unfreeze", m_mara, "--reason", "lifted"}).code, 0);
        QJsonArray changes;
        QTRY_COMPARE_WITH_TIMEOUT((changes = m_daemon->json({"account", "history", m_mara}).json().value("changes").toArray()).size(), 2,
                                  10'000);
        QCOMPARE(changes.first().toObject().value("action").toString(), QString("freeze account"));
        QCOMPARE(changes.first().toObject().value("actor").toString(), QString("ana"));
        QCOMPARE(changes.first().toObject().value("reason").toString(), QString("court order 17"));
    }
    void a_credit_line_lets_an_account_go_below_zero() {
        QCOMPARE(m_daemon->ctl({"account", "open", "CARD", "--node", "B", "--holder", "Noor"}).code, 0);
        QVERIFY(!refusal("CARD", m_mara, "10.00").isEmpty());
        const Answer silent = m_daemon->ctl({"account", "set", "CARD", "--min-balance", "-500.00"});
        QVERIFY2(silent.code == 2 && silent.err.contains("--reason is required"), silent.text());
        const Answer set = m_daemon->ctl({"account", "set", "CARD", "--min-balance", "-500.00", "--reason", "regular income"});
        QVERIFY2(set.code == 0 && set.out.contains("overdraft limit 500.00 EUR"), set.text());
        QCOMPARE(refusal("CARD", m_mara, "10.00"), QString());
        QCOMPARE(shown("CARD").value("available_minor").toInt(), 49'000);
        const Answer closed = m_daemon->ctl({"account", "close", "CARD", "--to", m_mara, "--reason", "moved"});
        QVERIFY2(closed.code == 1 && closed.err.contains("is overdrawn by"), closed.text());
    }
    void a_closed_account_is_emptied_and_cannot_be_reopened() {
        QCOMPARE(m_daemon->ctl({"account", "open", "OLD", "--node", "B", "--holder", "Noor", "--balance", "70.00"}).code, 0);
        const Answer nobody = m_daemon->ctl({"account", "close", "OLD", "--reason", "moved"});
        QVERIFY2(nobody.code == 2 && nobody.err.contains("specify an account to transfer it to"), nobody.text());
        QCOMPARE(shown("OLD").value("state").toString(), QString("open"));
        const Answer closed = m_daemon->json({"account", "close", "OLD", "--to", m_mara, "--reason", "moved"});
        QVERIFY2(closed.code == 0 && closed.json().value("state") == "closed" && closed.json().value("moved_minor") == 7000, closed.text());
        QVERIFY(refusal(m_mara, "OLD", "1.00").contains("is closed"));
        const Answer again = m_daemon->ctl({"account", "unfreeze", "OLD", "--reason", "sorry"});
        QVERIFY2(again.code == 1 && again.err.contains("permanently closed"), again.text());
    }

  private:
    std::unique_ptr<Daemon> m_daemon;
    QString m_mara;
    int m_payments = 0;
};

INDOUBT_TEST(AccountLifeTest);
#include "account_life_test.moc"
