// SPDX-License-Identifier: GPL-3.0-or-later
// The XA window's list with 10,000 transactions, on a simulated server that the test can change, pause and disconnect.
#include <QApplication>
#include <QClipboard>
#include <QDateTime>
#include <QHeaderView>
#include <QScrollBar>
#include <QTemporaryDir>
#include <atomic>
#include <map>
#include <mutex>

#include "places/xa/pages.h"
#include "support/test_main.h"
#include "xa_window/window_support.h"

using namespace indoubt;
using tests::Field;
using tests::XaUser;

namespace {

struct SimulatedState {
    std::mutex mutex;
    std::map<int, databases::Branch> prepared;  // by transaction number
    std::atomic<bool> down = false, denies = false, forgets = false, paused = false, waiting = false;
};

class SimulatedServer : public databases::Server {
  public:
    explicit SimulatedServer(SimulatedState& state) : m_state(state) {}
    const databases::About& about() const override { return m_about; }
    base::Result<databases::Look> look() override {
        if (m_state.down) return base::Error{base::ErrorCode::unavailable, base::verbatim("connection refused")};
        if (m_state.denies) return base::Error{base::ErrorCode::permission_denied, base::verbatim("access denied")};
        const std::scoped_lock lock(m_state.mutex);
        databases::Look look{.now_ms = QDateTime::currentMSecsSinceEpoch(), .branches = {}};
        for (const auto& [number, branch] : m_state.prepared) look.branches.push_back(branch);
        return look;
    }
    base::Result<databases::Held> held(const databases::Branch&) override { return databases::Held(); }
    std::optional<Text> refuses(const databases::Branch&) override { return {}; }
    databases::Settled settle(const databases::Branch& branch, databases::Resolution resolution) override {
        m_state.waiting = true;
        m_state.paused.wait(true);
        const std::scoped_lock lock(m_state.mutex);
        m_state.prepared.erase(static_cast<int>(branch.transaction));
        return {databases::Settled::End::done, resolution};
    }
    databases::Settled ended(const databases::Branch&) override {
        if (m_state.forgets) return {databases::Settled::End::before};
        return {databases::Settled::End::before, databases::Resolution::commit};
    }
    std::string command(const databases::Branch& branch, databases::Resolution) const override { return branch.listed; }

  private:
    SimulatedState& m_state;
    databases::About m_about{databases::Engine::postgresql, "15.1", "1", {}, "1"};
};

}  // namespace

class XaListTest : public QObject {
    Q_OBJECT
    static constexpr int count = 10'000;
    QTemporaryDir m_directory;
    SimulatedState m_state;
    console::feed::Session m_session;
    std::unique_ptr<console::xa::Monitor> m_monitor;
    std::unique_ptr<console::xa::Pages> m_pages;
    XaUser m_user{};

    QTableView* table() const { return m_user.visible<QTableView>("xa.table"); }
    QStringList selected() const {
        QStringList names;
        for (const auto& index : table()->selectionModel()->selectedRows(Field::GlobalId)) names << index.data().toString();
        names.sort();
        return names;
    }
    void finish(int number) {
        const std::scoped_lock lock(m_state.mutex);
        m_state.prepared.erase(number);
    }

  private slots:
    void initTestCase() {
        qputenv("INDOUBT_DATABASES", m_directory.filePath("databases.json").toUtf8());
        QVERIFY(tests::attachServer({"orders", "postgresql://simulated/orders"}));
        const auto start = QDateTime::currentMSecsSinceEpoch() - 3'600'000;
        for (int number = 1; number <= count; ++number) {
            const std::string gid = "job-" + std::to_string(number);
            m_state.prepared[number] = {gid,   databases::maker_of_gid(gid), "shop",
                                        "app", start + 10 * number,          static_cast<std::uint64_t>(number)};
        }
        const auto connectTo = [this](const databases::Opening&) -> base::Result<std::unique_ptr<databases::Server>> {
            return std::unique_ptr<databases::Server>(new SimulatedServer(m_state));
        };
        m_monitor =
            std::make_unique<console::xa::Monitor>(m_session, [connectTo] { return recovery::Recovery::open({.open = connectTo}); });
        m_pages = std::make_unique<console::xa::Pages>(*m_monitor, nullptr);
        m_pages->resize(1280, 720);
        m_pages->show();
        m_user = {m_pages.get()};
        EVENTUALLY(m_user.rows() == count);
    }
    void cleanup() {
        m_state.paused = false;
        m_state.paused.notify_all();
    }

    void a_narrow_list_keeps_the_global_ids() {
        m_pages->resize(1100, 720);
        EVENTUALLY(table()->isColumnHidden(Field::GlobalId) || table()->isColumnHidden(Field::Manager));
        const bool hidden = table()->isColumnHidden(Field::GlobalId);
        m_pages->resize(1280, 720);
        QVERIFY(!hidden);
    }

    void the_selection_follows_its_transactions() {
        table()->selectRow(5000);
        QTest::keyClick(table(), Qt::Key_Down, Qt::ShiftModifier);
        const QStringList two{"job-5001", "job-5002"};
        QCOMPARE(selected(), two);
        const int scrolled = table()->verticalScrollBar()->value();
        QVERIFY(scrolled > 0);
        finish(1);
        EVENTUALLY(m_user.rows() == count - 1);
        QCOMPARE(selected(), two);
        QCOMPARE(table()->verticalScrollBar()->value(), scrolled);

        emit table()->horizontalHeader()->sectionClicked(Field::Age);
        EVENTUALLY(table()->model()->index(0, Field::GlobalId).data() == "job-10000");
        QCOMPARE(selected(), two);
        QTest::keyClick(table(), Qt::Key_C, Qt::ControlModifier);
        const QStringList copied = QApplication::clipboard()->text().split('\n');
        QVERIFY2(copied.size() == 2 && copied[0].endsWith("job-5002"), qPrintable(copied.join('\n')));

        finish(5001);
        finish(5002);
        EVENTUALLY(m_user.rows() == count - 3);
        QCOMPARE(selected(), QStringList());
        QVERIFY(!m_user.enabled("xa.resolveSelected"));
    }

    void an_invalid_filter_does_not_resolve_the_previous_rows() {
        QVERIFY(m_user.enabled("xa.resolveAll"));
        m_user.type("xa.filter", "age>soon");
        QVERIFY(!m_user.enabled("xa.resolveAll"));
        QVERIFY(m_user.filter("", count - 3));
    }

    void an_unreachable_server_is_stated_and_its_transactions_stay() {
        m_state.down = true;
        EVENTUALLY(m_user.text("xa.problems").contains("at orders are unknown: unreachable. Connection refused"));
        QCOMPARE(m_user.rows(), count - 3);
        m_state.down = false;
        EVENTUALLY(!m_user.visible("xa.problems"));
    }

    void a_missing_privilege_is_not_called_unreachable() {
        m_state.denies = true;
        EVENTUALLY(m_user.text("xa.problems").contains("Access denied"));
        const QString problems = m_user.text("xa.problems");
        m_state.denies = false;
        EVENTUALLY(!m_user.visible("xa.problems"));
        QVERIFY2(problems.contains("unknown: privilege required."), qPrintable(problems));
    }

    void a_stopped_request_accounts_for_every_transaction() {
        QVERIFY(m_user.press("xa.resolveAll"));
        m_user.choose(XaUser::RollBack);
        m_user.type("resolve.reason", "the jobs were abandoned");
        m_state.paused = true;
        QVERIFY(m_user.press("dialog.act"));
        EVENTUALLY(m_state.waiting);
        QVERIFY(m_user.press("dialog.safe"));
        QVERIFY(m_user.visible("xa.resolveDialog"));
        cleanup();
        EVENTUALLY(m_user.text("resolve.summary").contains("not resolved"));
        const QStringList outcomes = m_user.column(2, "resolve.table");
        const auto left = static_cast<qsizetype>(m_state.prepared.size());
        QVERIFY(left > 0 && left < count - 3);
        QCOMPARE(outcomes.count("not resolved"), left);
        QCOMPARE(outcomes.count("rolled back"), count - 3 - left);
    }

    void a_transaction_that_ended_unseen_is_not_advised_like_a_prepared_one() {
        QVERIFY(m_user.press("dialog.safe"));
        const int last = m_state.prepared.rbegin()->first;
        QVERIFY(m_user.filter(QStringLiteral("ref:job-%1").arg(last), 1));
        m_state.forgets = true;
        finish(last);
        EVENTUALLY(m_user.column(Field::Advice) == QStringList{"outcome unknown"});
    }
};

INDOUBT_TEST(XaListTest);
#include "xa_list_test.moc"
