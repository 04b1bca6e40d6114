// SPDX-License-Identifier: GPL-3.0-or-later
// The two clients of a database in these tests: the adapter, and an administrator who checks its work.
#pragma once
#include <QtTest>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>

#include "accounts/sql/sql_accounts.h"
#include "support/paths.h"
#include "xa/databases/mariadb_connection.h"
#include "xa/databases/postgres_connection.h"

namespace indoubt::tests {

inline const adapter::BranchIds branch_ids{7, base::NodeId::of("B")};

inline base::Xid new_xid() {
    static std::uint64_t counter = 0;
    return {base::NodeId::of("T"), 1, ++counter, branch_ids.cluster};
}

class Caller {
  public:
    using Method = ports::AccountsMethod;

    explicit Caller(const QString& address, std::int64_t lock_timeout_ms = 60'000, std::int64_t call_timeout_ms = 90'000) {
        const auto answered = [this](const ports::AccountsAnswer& answer) {
            const std::lock_guard lock(m_mutex);
            if (m_open.erase(answer.xid) == 0) qFatal("a call was answered twice");
            m_answers[answer.xid] = answer;
            m_changed.notify_all();
        };
        const auto waiting = [this](const ports::AccountsWait& wait) {
            const std::lock_guard lock(m_mutex);
            m_waits[wait.xid] = wait;
        };
        m_accounts = sql::open({address.toStdString(), branch_ids, lock_timeout_ms, call_timeout_ms, answered, waiting}).value();
    }

    base::Xid send(const ports::AccountsCall& call) {
        {
            const std::lock_guard lock(m_mutex);
            m_open.insert(call.xid);
        }
        m_accounts->call(call);
        return call.xid;
    }
    base::Xid prepare(std::vector<events::Leg> legs) {
        auto payment = std::make_shared<events::Payment>();
        payment->legs = std::move(legs);
        payment->refs.reference = "invoice '); -- \\ 发票";
        return send({Method::prepare, new_xid(), payment});
    }
    bool is_open(const base::Xid& xid) {
        const std::lock_guard lock(m_mutex);
        return m_open.contains(xid);
    }
    ports::AccountsWait wait_of(const base::Xid& xid) {
        const std::lock_guard lock(m_mutex);
        return m_waits[xid];
    }
    // Waits for the answer. For Recover, it has a "COUNTER=STATE " for each branch.
    QString answer(const base::Xid& xid) {
        std::unique_lock lock(m_mutex);
        if (!m_changed.wait_for(lock, std::chrono::seconds(120), [&] { return !m_open.contains(xid); })) return "no answer";
        ports::AccountsAnswer& answer = m_answers.at(xid);
        if (answer.failed) return QString("failed: ") + answer.text.c_str();
        if (answer.refusal != events::Refusal::none) return (std::string(events::word(answer.refusal)) + ": " + answer.text).c_str();
        if (answer.method != Method::recover) return state(answer.outcome);
        QString list;
        std::ranges::sort(answer.branches);
        for (const auto& branch : answer.branches) list += listed(branch.xid, state(branch.outcome));
        return list;
    }
    static QString listed(const base::Xid& xid, const QString& state) { return QString("%1=%2 ").arg(xid.counter).arg(state); }
    QString commit(const base::Xid& xid) { return answer(send({Method::commit, xid})); }
    QString abort(const base::Xid& xid) { return answer(send({Method::abort, xid})); }
    QString recover(std::vector<base::Xid> expected = {}) { return answer(send({.expected = std::move(expected)})); }
    QString pay(std::vector<events::Leg> legs) {
        const base::Xid xid = prepare(std::move(legs));
        return answer(xid) == "prepared" ? commit(xid) : answer(xid);
    }

  private:
    static QString state(events::Outcome outcome) {
        return outcome == events::Outcome::none ? "prepared" : outcome == events::Outcome::commit ? "committed" : "aborted";
    }

    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::set<base::Xid> m_open;
    std::map<base::Xid, ports::AccountsAnswer> m_answers;
    std::map<base::Xid, ports::AccountsWait> m_waits;
    std::unique_ptr<ports::Accounts> m_accounts;
};

class Administrator {
  public:
    explicit Administrator(const QString& address) {
        const databases::Opening opening{address.toStdString(), 90'000};
        std::string password;
        if (address.startsWith("postgres"))
            m_postgres.emplace(databases::PostgresConnection::open(opening, {}, password).value());
        else
            m_mysql.emplace(databases::MariadbConnection::open(opening, password).value());
    }

    // Returns the first column, separated by spaces. An error fails the test.
    QString run(const QString& statement) {
        const auto rows = m_postgres ? m_postgres->pipeline({{statement.toStdString()}}) : m_mysql->ask(statement.toStdString());
        if (!QTest::qVerify(rows.ok(), qPrintable(statement), rows ? "" : rows.error().message.c_str(), __FILE__, __LINE__)) return "error";
        QStringList values;
        for (const auto& row : *rows) values << QString::fromStdString(databases::text(row, 0));
        return values.join(' ');
    }
    // Runs the block with this title in the guide.
    void run_example(const QString& title) {
        QFile guide(in_source("resources/docs/guides/own-database.md"));
        QVERIFY(guide.open(QIODevice::ReadOnly));
        QString block = QString(guide.readAll()).section("title=\"" + title + "\"\n", 1).section("```", 0, 0);
        QVERIFY(!block.isEmpty());
        const QString separator = block.startsWith("DELIMITER") ? "//\n" : block.contains("$$") ? "\n\n" : ";\n";
        for (const QString& statement : block.remove("DELIMITER ").split(separator, Qt::SkipEmptyParts)) run(statement);
    }
    QString balances() { return run("SELECT balance_minor FROM indoubt_accounts ORDER BY account"); }
    QString prepared() { return run(m_postgres ? "SELECT gid FROM pg_prepared_xacts" : "XA RECOVER"); }
    void end(const QString& verb, const std::string& branch) {
        run(QString(m_postgres ? "%1 PREPARED '%2'" : "XA %1 '%2'").arg(verb, branch.c_str()));
    }
    void prepare(const std::string& branch, const QString& statement) {
        const QString id = QString("'%1'").arg(branch.c_str());
        run(m_postgres ? "BEGIN" : "XA START " + id);
        run(statement);
        if (m_mysql) run("XA END " + id);
        run((m_postgres ? "PREPARE TRANSACTION " : "XA PREPARE ") + id);
    }

  private:
    std::optional<databases::PostgresConnection> m_postgres;
    std::optional<databases::MariadbConnection> m_mysql;
};

}  // namespace indoubt::tests
