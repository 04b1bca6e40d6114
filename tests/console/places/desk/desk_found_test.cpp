// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody looks for at the Desk: the list reaches all of it as they scroll, says how many match, and "All" means all.
#include <QAbstractItemModelTester>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>

#include "console/support/delivered_history.h"
#include "feed/filter/filter_language.h"
#include "places/desk/queues_pane.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/filter_field.h"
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
    void tell() { m_parts->feed.inject(std::exchange(m_script.log, {})); }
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
    console::desk::QueueModel::Predicate all() const {
        return console::feed::compilePaymentFilter(QStringLiteral("amount>1"), m_parts->context).matches;
    }

  private slots:
    void initTestCase() { console::theme::Theme::install(*qApp, console::theme::ThemeChoice::Light); }
    void init() { setUp(); }
    void cleanup() { m_parts.reset(); }

    void scrolling_on_reaches_the_first_payment_of_the_logs() {
        QueueModel model(m_parts->context, nullptr);
        QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        model.setFilter(all(), QStringLiteral("amount>1"));
        QTRY_COMPARE(model.matching(), std::size_t{shown});
        QVERIFY(model.rowCount() < static_cast<int>(shown) && !model.settled());
        QCOMPARE(m_cluster->asked.load(), 0);  // nobody has looked so far down
        while (!model.settled()) {
            const int rows = model.rowCount();
            model.showTo(rows - 1);
            QTRY_VERIFY(model.rowCount() > rows || model.settled());
        }
        QTRY_COMPARE(model.rowCount(), static_cast<int>(reported + shown));
        for (int row = 0; row < model.rowCount(); row += 50)
            QCOMPARE(model.xidAt(row).counter, reported + shown - static_cast<std::uint64_t>(row));
        QCOMPARE(model.index(model.rowCount() - 1, QueueModel::Reference).data().toString(), QStringLiteral("OLD-1"));
    }

    void the_first_of_a_column_is_the_first_of_all() {
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(all(), QStringLiteral("amount>1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        QTRY_COMPARE(model.index(0, QueueModel::Reference).data().toString(), QStringLiteral("OLD-1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, true});
        QTRY_COMPARE(model.index(0, QueueModel::Reference).data().toString(), QStringLiteral("NEW-%1").arg(reported + shown));
    }

    // However long the history is: of the older ones only the first of the order are held.
    void the_first_of_a_column_are_the_first_of_all_also_where_not_all_can_be_held() {
        QueueModel model(m_parts->context, nullptr);
        model.setOlderMost(50);
        m_cluster->looked_at_most = 30;
        model.setFilter(all(), QStringLiteral("amount>1"));
        const auto reference = [&](int row) { return model.index(row, QueueModel::Reference).data().toString(); };
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        QTRY_VERIFY_WITH_TIMEOUT(model.settled() && model.older().gone() == reported - 50, 60'000);
        for (int row = 0; row < 50; ++row) QTRY_COMPARE(reference(row), QStringLiteral("OLD-%1").arg(row + 1));
        QCOMPARE(reference(50), QStringLiteral("NEW-%1").arg(reported + 1));
        QVERIFY2(model.older().words().contains(QStringLiteral("the first 50 in this order")), qPrintable(model.older().words()));
        // Another order needs others of them.
        model.setSort(console::widgets::ColumnSort{QueueModel::Reference, true});
        QTRY_VERIFY_WITH_TIMEOUT(model.settled() && model.older().gone() == reported - 50, 60'000);
        QTRY_COMPARE(reference(0), QStringLiteral("OLD-99"));
        QCOMPARE(reference(1), QStringLiteral("OLD-98"));
        model.setSort({});
        QTRY_COMPARE(reference(0), QStringLiteral("NEW-%1").arg(reported + shown));
        QVERIFY(!model.settled());
    }

    void what_leaves_the_console_keeps_its_place_in_a_column() {
        constexpr std::uint64_t later = 600;
        m_parts->feed.setMemory(0);  // the least: some 1,800 payments
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(all(), QStringLiteral("amount>1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        QTRY_VERIFY(model.settled() && model.matching() == reported + shown);
        for (std::uint64_t i = reported + shown + 1; i <= reported + shown + later; ++i)
            m_script.commit(m_script.xid(i), m_script.payment("NEW-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        tell();
        const base::Xid first = m_script.xid(reported + 1);
        QTRY_VERIFY_WITH_TIMEOUT(!m_parts->feed.view().find(first), 60'000);
        QTRY_COMPARE_WITH_TIMEOUT((model.refresh(), model.matching()), std::size_t{reported + shown + later}, 30'000);
        QTRY_VERIFY(model.settled());
        QTRY_COMPARE(model.rowOf(first), static_cast<int>(reported));
    }

    // So many come at once that others may have come and left unseen: the logs are asked again, and answer late.
    void no_row_of_a_column_goes_away_while_the_logs_are_asked_again() {
        m_parts->feed.setMemory(0);  // the least: some 1,800 payments
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(all(), QStringLiteral("amount>1"));
        model.setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        QTRY_VERIFY(model.settled() && model.matching() == reported + shown);
        const auto listed = [&] {
            std::vector<std::uint64_t> numbers;
            for (int row = 0; row < 400; ++row) numbers.push_back(model.xidAt(row).counter);
            return numbers;
        };
        const auto before = listed();
        QCOMPARE(before.front(), std::uint64_t{1});
        int changes = 0;
        connect(&model, &QueueModel::refreshed, this, [&] { changes += listed() != before; });
        m_cluster->slow = true;
        const int asked = m_cluster->asked;
        constexpr std::uint64_t later = 5000;
        for (std::uint64_t i = reported + shown + 1; i <= reported + shown + later; ++i)
            m_script.commit(m_script.xid(i), m_script.payment("NEW-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        tell();
        QTRY_VERIFY_WITH_TIMEOUT(!m_parts->feed.view().find(m_script.xid(reported + shown)), 60'000);
        QTRY_VERIFY_WITH_TIMEOUT((model.refresh(), m_cluster->asked > asked), 60'000);
        m_cluster->slow = false;
        QTRY_VERIFY_WITH_TIMEOUT((model.refresh(), model.settled()), 60'000);
        QCOMPARE(changes, 0);
        QVERIFY(listed() == before);
    }

    void nor_does_one_of_a_list_without_an_order() {
        m_parts->feed.setMemory(0);  // the least: some 1,800 payments
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(all(), QStringLiteral("amount>1"));
        QTRY_COMPARE(model.matching(), std::size_t{shown});
        QTRY_VERIFY((model.showTo(model.rowCount() - 1), model.settled()));
        const auto lost = [&] {
            int rows = 0;
            for (std::uint64_t i = 1; i <= reported; ++i) rows += model.rowOf(m_script.xid(i)) < 0;
            return rows;
        };
        QTRY_COMPARE(lost(), 0);
        int most = 0;
        connect(&model, &QueueModel::refreshed, this, [&] { most = std::max(most, lost()); });
        m_cluster->slow = true;
        const int asked = m_cluster->asked;
        for (std::uint64_t i = reported + shown + 1; i <= reported + shown + 5000; ++i)
            m_script.commit(m_script.xid(i), m_script.payment("NEW-" + std::to_string(i), 1000 + static_cast<std::int64_t>(i)));
        tell();
        QTRY_VERIFY_WITH_TIMEOUT(!m_parts->feed.view().find(m_script.xid(reported + shown)), 60'000);
        QTRY_VERIFY_WITH_TIMEOUT((model.refresh(), m_cluster->asked > asked || most > 0), 60'000);
        m_cluster->slow = false;
        QTRY_VERIFY_WITH_TIMEOUT((model.refresh(), !model.older().searching()), 60'000);
        QCOMPARE(most, 0);
        // Nor while somebody comes back to it.
        m_cluster->slow = true;
        model.setShown(false);
        model.setShown(true);
        model.refresh();
        m_cluster->slow = false;
        QTRY_VERIFY_WITH_TIMEOUT((model.refresh(), !model.older().searching()), 60'000);
        QCOMPARE(most, 0);
    }

    void all_says_how_many_it_means_where_not_all_can_be_held() {
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        std::vector<base::Xid> chosen;
        connect(&pane, &QueuesPane::manyChosen, this, [&](const std::vector<base::Xid>& payments) { chosen = payments; });
        QueueModel* model = pane.model();
        model->setOlderMost(50);
        pane.setFilter(QStringLiteral("amount>1"));
        model->setSort(console::widgets::ColumnSort{QueueModel::OnHold, false});
        const auto* words = pane.findChild<console::widgets::TextLabel*>(QStringLiteral("deskFound"));
        const auto says = [&] {
            return (pane.refresh(), words->text()).contains(QStringLiteral("of 1,800 are listed; \"All\" means 1,550 of them."));
        };
        QTRY_VERIFY2_WITH_TIMEOUT(says(), qPrintable(words->text()), 60'000);
        pane.chooseAll();
        QTRY_COMPARE(chosen.size(), std::size_t{1550});
    }

    // A hand on the list holds its rows; what follows below moves none.
    void a_held_list_goes_on_below() {
        QueueModel model(m_parts->context, nullptr);
        model.setFilter(all(), QStringLiteral("amount>1"));
        QTRY_COMPARE(model.matching(), std::size_t{shown});
        const base::Xid first = model.xidAt(0);
        model.setHeld(true);
        const int before = model.rowCount();
        model.showTo(before - 1);
        QTRY_VERIFY(model.rowCount() > before);
        QCOMPARE(model.xidAt(0), first);
        QCOMPARE(model.pending(), 0);
    }

    void all_means_all_that_match() {
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        std::vector<base::Xid> chosen;
        connect(&pane, &QueuesPane::manyChosen, this, [&](const std::vector<base::Xid>& payments) { chosen = payments; });
        pane.setFilter(QStringLiteral("amount>1"));
        QTRY_COMPARE(pane.model()->matching(), std::size_t{shown});
        const auto* words = pane.findChild<console::widgets::TextLabel*>(QStringLiteral("deskFound"));
        QTRY_VERIFY2(words->isVisible() && words->text().contains(QStringLiteral("1,000 of 1,500")), qPrintable(words->text()));
        const auto* button = pane.findChild<QPushButton*>(QStringLiteral("deskAll"));
        QVERIFY(button->toolTip().contains(QStringLiteral("all that match")));
        pane.chooseAll();
        QVERIFY(chosen.size() >= shown);
        QTRY_COMPARE(chosen.size(), std::size_t{reported + shown});
    }

    // Another customer's payment stayed open beside it, until Enter was pressed twice.
    void the_only_one_that_is_found_is_opened() {
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        const auto& open = [this]() -> const base::Xid& { return m_parts->selection.xid(); };
        m_parts->selection.selectPayment(m_script.xid(reported + 1));
        pane.setFilter(QStringLiteral("ref:NEW-777"));
        QTRY_COMPARE((pane.refresh(), open()), m_script.xid(777));
        QCOMPARE(pane.table()->currentIndex().row(), 0);
        pane.setFilter(QStringLiteral("ref:OLD-7"));  // OLD-70 to OLD-79, too
        QTRY_VERIFY((pane.refresh(), pane.model()->settled() && pane.model()->belonging() > 1));
        QCOMPARE(open(), m_script.xid(777));
        // Whoever has chosen another one by the time that the logs have answered keeps that.
        m_cluster->slow = true;
        pane.setFilter(QStringLiteral("ref:NEW-778"));
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{1});
        QVERIFY(!pane.model()->settled());
        m_parts->selection.selectPayment(m_script.xid(reported + 2));
        m_cluster->slow = false;
        QTRY_VERIFY((pane.refresh(), pane.model()->settled()));
        QCOMPARE(open(), m_script.xid(reported + 2));
    }

    // Whoever gives an order for all of them reads its results for those, whatever has ended meanwhile.
    void those_that_an_order_was_given_for_stay_chosen() {
        constexpr std::uint64_t stuck = 30, over = 10;
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        std::vector<base::Xid> chosen;
        connect(&pane, &QueuesPane::manyChosen, this, [&](const std::vector<base::Xid>& payments) { chosen = payments; });
        const auto xids = leaveInDoubt(reported + shown + 1, stuck);
        m_cluster->slow = true;
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{stuck});
        pane.chooseAll();
        QVERIFY(!pane.model()->settled());
        const std::vector<base::Xid> before = chosen;
        QCOMPARE(before.size(), std::size_t{stuck});
        pane.keepMany();
        settle({xids.begin(), xids.begin() + over});
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{stuck - over});
        m_cluster->slow = false;
        QTRY_VERIFY((pane.refresh(), pane.model()->settled()));
        QCOMPARE(chosen, before);
    }

    // Else orders would go to payments that the list does not show.
    void all_of_one_search_are_not_mixed_with_those_of_the_next() {
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        std::vector<base::Xid> chosen;
        connect(&pane, &QueuesPane::manyChosen, this, [&](const std::vector<base::Xid>& payments) { chosen = payments; });
        leaveInDoubt(reported + shown + 1, 30);
        m_cluster->slow = true;
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{30});
        pane.chooseAll();
        QCOMPARE(chosen.size(), std::size_t{30});
        pane.setFilter(QStringLiteral("amount<10.06"));
        QVERIFY(chosen.empty());
        m_cluster->slow = false;
        QTRY_VERIFY((pane.refresh(), pane.model()->settled() && pane.model()->rowCount() == 5));
        QVERIFY(chosen.empty());
        // Nor those of a queue, where another's payments are listed.
        pane.setFilter({});
        QTRY_COMPARE((pane.refresh(), pane.model()->rowCount()), 30);
        pane.chooseAll();
        QCOMPARE(chosen.size(), std::size_t{30});
        pane.setWhose(console::desk::Whose::Mine);
        QCOMPARE(pane.model()->belonging(), 0);
        QVERIFY(chosen.empty());
    }

    // Minutes later another one gets stuck. Nobody has chosen that.
    void all_of_those_that_have_ended_means_none_that_come_later() {
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        std::vector<base::Xid> chosen;
        connect(&pane, &QueuesPane::manyChosen, this, [&](const std::vector<base::Xid>& payments) { chosen = payments; });
        const auto xids = leaveInDoubt(reported + shown + 1, 30);
        m_cluster->slow = true;
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{30});
        pane.chooseAll();
        QVERIFY(chosen.size() == 30 && !pane.model()->settled());
        settle(xids);
        QTRY_VERIFY(pane.model()->everything().empty());
        m_cluster->slow = false;
        QTRY_VERIFY_WITH_TIMEOUT((pane.refresh(), pane.model()->settled()), 30'000);
        QVERIFY(chosen.empty());
        leaveInDoubt(reported + shown + 101, 2);
        QTRY_COMPARE_WITH_TIMEOUT((pane.refresh(), pane.model()->matching()), std::size_t{2}, 30'000);
        QVERIFY(chosen.empty());
    }

    void what_matches_no_longer_is_neither_counted_nor_chosen() {
        constexpr std::uint64_t stuck = 30;
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        const auto xids = leaveInDoubt(reported + shown + 1, stuck);
        pane.setFilter(QStringLiteral("is:stuck"));
        QTRY_COMPARE((pane.refresh(), pane.model()->matching()), std::size_t{stuck});
        QTRY_VERIFY(pane.model()->looked());
        QCOMPARE(pane.model()->everything().size(), std::size_t{stuck});
        settle(xids);
        QTRY_VERIFY(!m_parts->feed.view().find(xids.back())->open());
        QCOMPARE(pane.model()->everything().size(), std::size_t{0});  // at once: the next click may claim them
        QTRY_COMPARE_WITH_TIMEOUT((pane.refresh(), pane.model()->matching()), std::size_t{0}, 30'000);
    }

    // Who returns reads how it ended, and not how it stood when they left.
    void what_ended_and_left_while_the_desk_was_hidden_comes_from_the_logs() {
        m_parts->feed.setMemory(0);  // the least: some 1,800 payments
        QueuesPane pane(m_parts->context, nullptr);
        pane.resize(360, 800);
        pane.show();
        const auto xids = leaveInDoubt(1, 5);
        QTRY_VERIFY(m_parts->feed.view().find(xids.back()));  // else the logs are asked for them right away
        pane.setFilter(QStringLiteral("amount<10.06"));
        QTRY_VERIFY((pane.refresh(), pane.model()->looked() && pane.model()->rowCount() == 5));
        const auto states = [&] {
            QStringList words;
            for (const auto& xid : xids) words << pane.model()->index(pane.model()->rowOf(xid), QueueModel::State).data().toString();
            words.removeDuplicates();
            return words.join(u' ');
        };
        QTRY_COMPARE(states(), QStringLiteral("in doubt"));
        pane.hide();
        settle(xids);
        for (std::uint64_t i = 100'000; i < 102'500; ++i) m_script.commit(m_script.xid(i), m_script.payment("NEXT", 900'000));
        tell();
        QTRY_VERIFY_WITH_TIMEOUT(!m_parts->feed.view().find(xids.back()), 60'000);
        pane.show();
        pane.refresh();
        QVERIFY(!states().contains(QStringLiteral("in doubt")));
        QTRY_COMPARE_WITH_TIMEOUT((pane.refresh(), states()), QStringLiteral("committed"), 30'000);
        QCOMPARE(pane.model()->rowCount(), 5);
    }

  private:
    tests::Script m_script;
    std::map<std::uint64_t, events::PaymentPtr> m_doubted;
    std::shared_ptr<tests::DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
};

INDOUBT_TEST(DeskFoundTest);
#include "desk_found_test.moc"
