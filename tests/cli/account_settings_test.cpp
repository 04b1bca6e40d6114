// SPDX-License-Identifier: GPL-3.0-or-later
// Settings of an account from the command line.
#include "cli/process.h"
#include "support/test_main.h"

using namespace indoubt::tests;

class AccountSettingsTest : public QObject {
    Q_OBJECT
  private slots:
    void init() {
        m_daemon = std::make_unique<Daemon>();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        m_mara.clear();
        for (const auto& row : m_daemon->json({"account", "list", "--filter", "Mara"}).json().value("accounts").toArray())
            m_mara = row.toObject().value("account").toString();
        QVERIFY(!m_mara.isEmpty());
    }
    void cleanup() { m_daemon.reset(); }

    void one_debit_at_a_time_is_off_by_default_and_persists() {
        const auto alone = [&] { return m_daemon->json({"account", "show", m_mara}).json().value("alone"); };
        QCOMPARE(alone(), QJsonValue(false));
        const Answer set = m_daemon->json(
            {"--as", "ana", "account", "set", m_mara, "--serial-debits", "on", "--reason", "a lesson", "--ticket", "CASE-3"});
        QVERIFY2(set.code == 0 && set.json().value("alone").toBool() && !set.json().value("coverage").toArray().isEmpty(), set.text());
        QCOMPARE(alone(), QJsonValue(true));
        QVERIFY(m_daemon->ctl({"account", "show", m_mara}).out.contains("one debit at a time"));
        m_daemon->kill();
        m_daemon->start();
        QVERIFY2(m_daemon->up(), qPrintable(m_daemon->problem()));
        QCOMPARE(alone(), QJsonValue(true));
        const QString log = m_daemon->json({"events", "--since", "1", "--node", "A"}).out;
        QVERIFY2(log.contains("ACCOUNT-SET") && log.contains("a lesson") && log.contains("CASE-3") && log.contains("ana"), qPrintable(log));
        const Answer off = m_daemon->ctl({"account", "set", m_mara, "--serial-debits", "off"});
        QVERIFY2(off.code == 0 && off.out.contains("debits wait only if funds are insufficient"), off.text());
        QCOMPARE(alone(), QJsonValue(false));
    }
    void invalid_settings_are_reported() {
        const Answer nobody = m_daemon->ctl({"account", "set", "NOBODY", "--serial-debits", "on"});
        QVERIFY2(nobody.code == 2 && nobody.err.contains("account 'NOBODY' not found"), nobody.text());
        const Answer nothing = m_daemon->ctl({"account", "set", m_mara});
        QVERIFY2(nothing.code == 2 && nothing.err.contains("--serial-debits on"), nothing.text());
        QCOMPARE(m_daemon->ctl({"account", "set", m_mara, "--serial-debits", "maybe"}).code, 2);
    }

  private:
    std::unique_ptr<Daemon> m_daemon;
    QString m_mara;
};

INDOUBT_TEST(AccountSettingsTest);
#include "account_settings_test.moc"
