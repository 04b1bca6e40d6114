// SPDX-License-Identifier: GPL-3.0-or-later
// Search at the Desk: scrolling reaches every match, the matches are counted, and "All" selects all of them.
#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QScrollBar>
#include <QSettings>
#include <QSignalSpy>

#include "console/support/delivered_history.h"
#include "console/support/painted_text.h"
#include "feed/text/wording.h"
#include "places/desk/queues_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

using namespace indoubt;
using console::desk::QueueModel;
using console::desk::QueuesPane;

class DeskFoundTest : public QObject {
    Q_OBJECT
    static constexpr std::uint64_t reported = 300, shown = 1500;  // payments that only the logs know, and that the console holds

    void setUp() {
        QSettings().clear();
        m_cluster = std::make_shared<tests::DeliveredHistory>(reported);
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(m_cluster);
        m_script = {};
        m_script.wait_ns(3600'000'000'000);
        for (std::uint64_t i = reported + 1; i <= reported + shown; ++i)
            m_script.commit(m_script.xid(i), m_script.payment("NEW-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        tell();
        QTRY_COMPARE_WITH_TIMEOUT(m_parts->feed.view().size(), std::size_t{shown}, 30'000);
    }
    void tell() {
        auto ofPayments = m_script.log;  // The cluster has started already, and another start would undo its payments.
        std::erase_if(ofPayments, [](const events::Event& event) { return event.xid.empty(); });
        m_cluster->fold(ofPayments);
        m_parts->feed.inject(std::exchange(m_script.log, {}));
    }
    std::vector<base::Xid> leaveInDoubt(std::uint64_t first, std::uint64_t count) {
        std::vector<base::Xid> xids;
        for (std::uint64_t i = first; i < first + count; ++i) {
            xids.push_back(m_script.xid(i));
            m_doubted[i] = m_script.payment("OLD-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i));
            m_script.all_yes(xids.back(), m_doubted[i]);
        }
        m_script.wait_ns(10'000'000'000);
        m_script.commit(m_script.xid(90'000 + first), m_script.payment("LATER", 900'000));
        tell();
        return xids;
    }
    void settle(const std::vector<base::Xid>& xids) {
        for (const auto& xid : xids) {
            m_script.decide_commit(xid);
            m_script.all_committed(xid, m_doubted[xid.counter], false);
        }
        tell();
    }
    struct Desk : QueuesPane {
        explicit Desk(const console::feed::Context& context) : QueuesPane(context, nullptr) {
            resize(360, 800);
            show();
            connect(this, &QueuesPane::manyChosen, this, [this](const std::vector<base::Xid>& payments) { chosen = payments; });
        }
        // As a window of its own, the pane would otherwise be hidden by ~QWidget, and run its slots after its members are destroyed.
        ~Desk() override { hide(); }
        QString words(const char* name) const { return findChild<console::widgets::TextLabel*>(QLatin1String(name))->text(); }
        std::vector<base::Xid> chosen;
    };

  private slots:
    void initTestCase() { console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light); }
    void init() { setUp(); }
    void cleanup() { m_parts.reset(); }

    void scrolling_on_reaches_the_first_payment_of_the_logs() {
        QueueModel model(m_parts->context, nullptr);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        model.setFilter(QStringLiteral("amount>1"));
        QTRY_COMPARE(model.matching(), std::size_t{reported + shown});
        QVERIFY(model.rowCount() < static_cast<int>(shown));
        QTRY_COMPARE_WITH_TIMEOUT((model.showTo(model.rowCount() - 1), model.rowCount()), static_cast<int>(reported + shown), 60'000);
        for (int row = 0; row < model.rowCount(); ++row)
            QCOMPARE(model.xidAt(row).counter, reported + shown - static_cast<std::uint64_t>(row));
        QCOMPARE(model.index(model.rowCount() - 1, QueueModel::Reference).data().toString(), QStringLiteral("OLD-1"));
    }

    void sorting_by_a_column_covers_all_matches() {
        QueueModel model(m_parts->context, nullptr);
        const auto first = [&] { return model.index(0, QueueModel::Reference).data().toString(); };
        model.setFilter(QStringLiteral("amount>1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        QTRY_COMPARE(first(), QStringLiteral("OLD-1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, true});
        QTRY_COMPARE(first(), QStringLiteral("NEW-%1").arg(reported + shown));
        model.setSort(console::widgets::ColumnSort{QueueModel::Reference, true});
        QTRY_COMPARE(first(), QStringLiteral("OLD-99"));
    }

    // The list is frozen under the pointer. Rows appended below move no existing row.
    void a_frozen_list_still_loads_rows_below() {
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(QStringLiteral("amount>1"));
        QTRY_VERIFY(model.settled());
        const base::Xid first = model.xidAt(0);
        model.setHeld(true);
        const int before = model.rowCount();
        model.showTo(before - 1);
        QTRY_VERIFY(model.rowCount() > before);
        QCOMPARE(model.pending(), 0);
        leaveInDoubt(reported + shown + 1, 2);
        model.showTo(0);
        QTRY_COMPARE_WITH_TIMEOUT(model.pending(), 3, 30'000);
        QCOMPARE(model.xidAt(0), first);
    }

    void all_means_all_that_match() {
        Desk pane(m_parts->context);
        pane.setFilter(QStringLiteral("amount>1"));
        QTRY_VERIFY2(pane.words("deskFound").contains(QStringLiteral(" of 1,800. ")), qPrintable(pane.words("deskFound")));
        pane.chooseAll();
        QTRY_COMPARE_WITH_TIMEOUT(pane.chosen.size(), std::size_t{reported + shown}, 30'000);
        for (std::size_t i = 0; i < pane.chosen.size(); ++i) QCOMPARE(pane.chosen[i].counter, std::uint64_t{reported + shown - i});
    }

    void a_selection_that_breaks_off_selects_nothing() {
        Desk pane(m_parts->context);
        const QSignalSpy said(&m_parts->navigator, &console::feed::Navigator::noticeRequested);
        m_cluster->breaks_exports = true;
        pane.setFilter(QStringLiteral("amount>1"));
        pane.chooseAll();
        QTRY_COMPARE(said.size(), 1);
        QVERIFY(pane.chosen.empty());
    }

    void only_an_exact_answer_says_that_nothing_matches() {
        Desk pane(m_parts->context);
        m_cluster->rebuilt_percent = 40;
        pane.setFilter(QStringLiteral("ref:ABSENT"));
        QCOMPARE(pane.words("deskQueueEmpty"), QStringLiteral("Searching..."));
        QTRY_COMPARE(pane.words("deskQueueEmpty"),
                     QStringLiteral("No results yet. This result is incomplete: the history is being rebuilt from the logs (40% done)."));
        m_cluster->rebuilt_percent = 100;
        QTRY_COMPARE_WITH_TIMEOUT(pane.words("deskQueueEmpty"), QStringLiteral("No results."), 30'000);
    }

    // Another customer's payment must not stay open beside the result.
    void a_single_match_is_opened() {
        Desk pane(m_parts->context);
        const auto& open = [this]() -> const base::Xid& { return m_parts->selection.xid(); };
        m_parts->selection.selectPayment(m_script.xid(reported + 1));
        pane.setFilter(QStringLiteral("ref:NEW-777"));
        QTRY_COMPARE(open(), m_script.xid(777));
        QCOMPARE(pane.table()->currentIndex().row(), 0);
        pane.setFilter(QStringLiteral("ref:OLD-7"));  // OLD-70 to OLD-79, too
        QTRY_VERIFY(pane.model()->settled() && pane.model()->belonging() > 1);
        QVERIFY(open().empty());  // its advice must not stay beside other customers' payments
        m_parts->selection.selectPayment(m_script.xid(780));
        pane.setFilter(QStringLiteral("ref:NEW-78"));
        QTRY_VERIFY(pane.model()->settled() && pane.model()->belonging() > 1);
        QCOMPARE(open(), m_script.xid(780));  // it is one of the results
        // A payment that was selected before the answer arrived stays selected.
        pane.setFilter(QStringLiteral("ref:NEW-778"));
        m_parts->selection.selectPayment(m_script.xid(reported + 2));
        QTRY_VERIFY(pane.model()->settled());
        QCOMPARE(open(), m_script.xid(reported + 2));
    }

    void a_result_shows_state_date_parties_and_amount() {
        Desk pane(m_parts->context);
        pane.setFilter(QStringLiteral("ref:NEW-777"));
        QTRY_COMPARE(pane.model()->rowCount(), 1);
        const auto payment = m_parts->feed.view().find(m_script.xid(777));
        const QString date = console::feed::datedText(payment->begun_hlc, m_parts->session.zone(), console::feed::Precision::Minutes);
        const QModelIndex row = pane.model()->index(0, QueueModel::OnHold);
        QCOMPARE(row.data(QueueModel::DateRole).toString(), date);
        QCOMPARE(row.data().toString(), QStringLiteral("17.77 EUR"));
        const auto paints = [&](QString words) {
            QString painted;
            for (const auto& one : tests::paintedTexts(pane)) painted += one.text;
            return painted.remove(u' ').contains(words.remove(u' '));
        };
        QTRY_VERIFY(paints(QStringLiteral("paid")) && paints(QString::fromStdString(payment->payment->creditor.name)));
        QTRY_COMPARE(tests::spoiltTexts(pane), QStringList());
        QVERIFY(!pane.table()->horizontalScrollBar()->isVisible());
    }

    void selected_rows_are_copied_with_their_full_ids() {
        Desk pane(m_parts->context);
        pane.setFilter(QStringLiteral("ref:NEW-78"));
        QTRY_COMPARE(pane.model()->rowCount(), 10);
        pane.table()->selectAll();
        QTest::keyClick(pane.table(), Qt::Key_C, Qt::ControlModifier);
        const QStringList lines = QGuiApplication::clipboard()->text().split(u'\n');
        QCOMPARE(lines.size(), 10);
        QVERIFY2(lines.first().startsWith(QStringLiteral("NEW-789\t17.89 EUR\tpaid\t")), qPrintable(lines.first()));
        QCOMPARE(lines.last().section(u'\t', -1), QString::fromStdString(m_script.xid(780).text()));
    }

    // The results of an action belong to the selection, so payments neither leave nor join it.
    void a_selection_stays_while_the_matches_change() {
        Desk pane(m_parts->context);
        const auto xids = leaveInDoubt(reported + shown + 1, 30);
        pane.setFilter(QStringLiteral("is:stuck"));
        pane.chooseAll();
        QTRY_COMPARE(pane.chosen.size(), std::size_t{30});
        const std::vector<base::Xid> before = pane.chosen;
        settle(xids);
        leaveInDoubt(reported + shown + 101, 2);
        QTRY_COMPARE_WITH_TIMEOUT(pane.model()->matching(), std::size_t{2}, 30'000);
        QCOMPARE(pane.chosen, before);
    }

    // Otherwise actions would apply to payments that the list does not show.
    void the_selection_of_one_search_does_not_carry_over_to_the_next() {
        Desk pane(m_parts->context);
        leaveInDoubt(reported + shown + 1, 30);
        pane.setFilter(QStringLiteral("is:stuck"));
        pane.chooseAll();
        QTRY_COMPARE(pane.chosen.size(), std::size_t{30});
        pane.chooseAll();  // its answer arrives after the next search has begun
        pane.setFilter(QStringLiteral("amount<10.06"));
        QVERIFY(pane.chosen.empty());
        QTRY_VERIFY(pane.model()->settled() && pane.model()->rowCount() == 5);
        QVERIFY(pane.chosen.empty());
        // The same holds for a queue that lists another user's payments.
        pane.setFilter({});
        QTRY_COMPARE((pane.refresh(), pane.model()->rowCount()), 30);
        pane.chooseAll();
        QCOMPARE(pane.chosen.size(), std::size_t{30});
        pane.setWhose(console::desk::Whose::Mine);
        QCOMPARE(pane.model()->belonging(), 0);
        QVERIFY(pane.chosen.empty());
    }

    void payments_that_no_longer_match_are_neither_counted_nor_selected() {
        Desk pane(m_parts->context);
        const auto xids = leaveInDoubt(reported + shown + 1, 30);
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE(pane.model()->matching(), std::size_t{30});
        settle({xids.begin(), xids.begin() + 10});
        pane.chooseAll();  // before the list has been refreshed
        QTRY_COMPARE(pane.chosen, std::vector(xids.rbegin(), xids.rend() - 10));
        QTRY_COMPARE_WITH_TIMEOUT(pane.model()->matching(), std::size_t{20}, 30'000);
    }

    void a_list_that_was_hidden_catches_up() {
        Desk pane(m_parts->context);
        const auto xids = leaveInDoubt(reported + shown + 1, 5);
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE(pane.model()->matching(), std::size_t{5});
        pane.hide();
        settle(xids);
        QTRY_VERIFY(m_parts->feed.view().find(xids.back()) && !m_parts->feed.view().find(xids.back())->open());
        pane.show();
        QTRY_COMPARE_WITH_TIMEOUT(pane.model()->matching(), std::size_t{0}, 30'000);
    }

  private:
    tests::Script m_script;
    std::map<std::uint64_t, events::PaymentPtr> m_doubted;
    std::shared_ptr<tests::DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(DeskFoundTest);
#include "desk_found_test.moc"
