// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: label=bench timeout=3000 serial
// Audits a million commits while one client pays. The million are written directly into a real log and a real journal.
#include <future>

#include "accounts/sql/clients.h"
#include "cluster/branch_records.h"
#include "cluster/node/guarded_accounts.h"
#include "support/test_main.h"
#include "xa/server_kinds.h"

using namespace indoubt;
using namespace indoubt::tests;

namespace {

std::int64_t wall_ns() { return QDateTime::currentMSecsSinceEpoch() * 1'000'000; }

// Takes the place of a node's core.
class AuditedParticipant {
  public:
    AuditedParticipant(const std::string& file, const std::string& address)
        : m_log(std::move(storage::SqliteLog::open(file, {}, {}).value().log)) {
        m_payment->amount = {1, base::Currency::of("EUR")};
        m_payment->legs = {{branch_ids.node, events::LegKind::credit, "alice", m_payment->amount}};
        cluster::StoreCheck::expect_new_store(file).value();
        const auto answered = [this](const ports::AccountsAnswer& answer) {
            std::exchange(m_answer, {}).set_value(!answer.failed && answer.refusal == events::Refusal::none);
        };
        m_accounts =
            cluster::GuardedAccounts::open(
                {.address = address, .ids = branch_ids, .answered = answered, .waiting = {}}, cluster::GuardedAccounts::Access::full,
                *m_log, m_status,
                [this](const std::string& line) { m_waited = m_waited || line.find("being audited") != std::string::npos; }, wall_ns)
                .value();
    }
    bool call(const ports::AccountsCall& call) {
        auto answer = m_answer.get_future();
        m_accounts->call(call);
        return answer.get();
    }
    bool pay(const base::Xid& xid) {
        if (!call({ports::AccountsMethod::prepare, xid, m_payment}) || !call({ports::AccountsMethod::commit, xid})) return false;
        log_commit(xid);
        return true;
    }
    void log_commit(const base::Xid& xid) {
        m_log->append(std::make_shared<events::Event>(branch_record(++m_lsn, wall_ns(), xid, events::Outcome::none, m_payment)), false);
        m_log->append(std::make_shared<events::Event>(branch_record(++m_lsn, wall_ns(), xid, events::Outcome::commit)), true);
    }
    bool has_waited_for_audit() const { return m_waited; }
    bool is_indexed() const { return m_log->catch_up(1000) && m_log->stats().indexed_lsn == m_lsn; }
    std::future<events::StoreReport> compare() {
        const auto report = std::make_shared<std::promise<events::StoreReport>>();
        m_accounts->serve({}, [report](const auto& found) { report->set_value(found.value()); });
        return report->get_future();
    }

  private:
    std::unique_ptr<storage::SqliteLog> m_log;
    std::uint64_t m_lsn = 0;
    std::shared_ptr<events::Payment> m_payment = std::make_shared<events::Payment>();
    std::promise<bool> m_answer;
    cluster::StoreStatus m_status;
    std::atomic<bool> m_waited = false;
    std::unique_ptr<cluster::GuardedAccounts> m_accounts;
};

}  // namespace

class AuditBenchTest : public QObject {
    Q_OBJECT

  private slots:
    void a_million_commits_data() {
        QTest::addColumn<QString>("kind");
        for (const ServerKind& kind : server_kinds()) QTest::newRow(kind.name.c_str()) << QString::fromStdString(kind.name);
    }
    void a_million_commits() {
        QFETCH(QString, kind);
        const ServerKind& chosen = server_kind(kind.toStdString());
        if (!chosen.installed()) QSKIP(chosen.missing().c_str());
        const auto server =
            chosen.start({chosen.engine == databases::Engine::postgresql ? "--shared_buffers=128MB" : "--innodb-buffer-pool-size=256M"})
                .value();
        QString address = server->uri().c_str();
        Administrator(address).run("CREATE DATABASE audited");
        address.replace(QRegularExpression(R"(/\w*\?)"), "/audited?");
        const QTemporaryDir directory;
        AuditedParticipant participant(directory.filePath("B.db").toStdString(), address.toStdString());
        QVERIFY(participant.call({}));
        Administrator admin(address);
        admin.run_example("accounts.sql");
        QStringList ids;
        for (int count = 0; count < 1'000'000; ++count) {
            const base::Xid xid = new_xid();
            participant.log_commit(xid);
            ids << branch_ids.id(xid).c_str();
            if (ids.size() % 10'000 == 0)
                admin.run("INSERT INTO indoubt_journal (branch) VALUES ('" + ids.last(10'000).join("'), ('") + "')");
        }
        QTRY_VERIFY(participant.is_indexed());

        QElapsedTimer timer;
        timer.start();
        auto compared = participant.compare();
        int paid = 0;
        for (; compared.wait_for(std::chrono::seconds(0)) != std::future_status::ready; ++paid) QVERIFY(participant.pay(new_xid()));
        const events::StoreReport report = compared.get();
        qInfo("audited %lld commits in %.1f s, beside %d payments", static_cast<long long>(report.audited),
              static_cast<double>(timer.elapsed()) / 1000, paid);
        QVERIFY2(report.state == events::StoreState::in_step && report.audited >= 1'000'000, report.text.c_str());
        QCOMPARE(admin.balances(), QString("%1 100000").arg(100'000 + paid));

        if (chosen.engine == databases::Engine::postgresql) {
            QVERIFY(participant.call({}));
            QVERIFY(participant.pay(new_xid()));
            server->kill();
            QVERIFY(server->restart().ok());
            timer.restart();
            while (!participant.pay(new_xid())) {  // A node calls Recover one second after a failure.
                QThread::sleep(1);
                participant.call({});
            }
            QVERIFY2(!participant.has_waited_for_audit(), "the participant has waited for the whole audit");
            qInfo("committed %.1f s after a restart of the server", static_cast<double>(timer.elapsed()) / 1000);
        }

        Administrator(address).run("DELETE FROM indoubt_journal WHERE branch = '" + ids[1234] + "'");
        const auto entries = participant.compare().get().entries;
        QCOMPARE(entries.size(), 1U);
        QCOMPARE(entries[0].id, ids[1234].toStdString());
    }
};

INDOUBT_TEST(AuditBenchTest);
#include "audit_bench_test.moc"
