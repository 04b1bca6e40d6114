// SPDX-License-Identifier: GPL-3.0-or-later
// What has left the console's view is asked of the logs: no more than somebody sees, one question at a time, and the list says how far it
// has looked.
#include <QSignalSpy>

#include "console/support/delivered_history.h"
#include "feed/queries/older_payments.h"
#include "shell/startup/parts.h"
#include "support/test_main.h"

using namespace indoubt;
using console::feed::OlderPayments;
using tests::DeliveredHistory;

class FeedOlderTest : public QObject {
    Q_OBJECT
  private slots:
    void init() {
        m_cluster = std::make_shared<DeliveredHistory>(300);
        m_parts = std::make_unique<console::shell::Parts>();
        m_parts->executor.setClient(m_cluster);
        m_older = std::make_unique<OlderPayments>(m_parts->context);
    }
    void cleanup() {
        m_older.reset();
        m_parts.reset();
    }

    void it_asks_for_a_few_rows_more_than_are_seen_and_goes_on_when_more_are_wanted() {
        m_older->ask({});
        QCOMPARE(m_cluster->asked, 0);  // nobody has looked there yet
        m_older->want(30);
        QTRY_VERIFY(m_older->found().size() >= 30 && !m_older->searching());
        QVERIFY(m_older->found().size() < 60);
        QVERIFY(!m_older->whole());
        m_older->want(10'000);
        QTRY_VERIFY(m_older->whole());
        QCOMPARE(m_older->found().size(), std::size_t{300});
        for (std::size_t i = 0; i < 300; ++i) QCOMPARE(m_older->found()[i]->xid.counter, 300 - i);
        QCOMPARE(m_cluster->most_at_once, 1);
        QVERIFY(m_older->words().isEmpty());
    }

    void a_rare_payment_is_looked_for_until_the_history_ends_and_the_way_there_is_told() {
        m_cluster->looked_at_most = 50;
        QStringList delivered;
        connect(m_older.get(), &OlderPayments::changed, this, [&] { delivered << m_older->words(); });
        m_older->ask(QStringLiteral("ref:OLD-7"), [](const view::Transaction& t) { return t.payment->refs.reference == "OLD-7"; });
        m_older->want(20);
        QTRY_VERIFY(m_older->whole());
        QCOMPARE(m_older->found().size(), std::size_t{1});
        QVERIFY(m_older->find(m_older->found().front()->xid));
        QVERIFY2(delivered.join(u'\n').contains(QStringLiteral("looked back to")), qPrintable(delivered.join(u'\n')));
        QVERIFY(delivered.last().isEmpty());
    }

    void another_letter_gives_up_the_question_before() {
        m_cluster->slow = true;
        m_older->ask(QStringLiteral("OLD-1"));
        m_older->want(20);
        QTRY_COMPARE(m_cluster->asked, 1);
        m_cluster->slow = false;
        m_older->ask(QStringLiteral("OLD-12"));
        m_older->want(20);
        QTRY_COMPARE(m_cluster->given_up, 1);
        QTRY_VERIFY(m_older->whole());
        QCOMPARE(m_older->found().size(), std::size_t{11});  // 12 and 120 to 129
        m_older->forget();
        QVERIFY(m_older->found().empty() && !m_older->asked());
    }

    // It went on saying that T is not up, minutes after it was.
    void a_log_that_could_not_be_asked_is_asked_again_once_it_can() {
        m_cluster->one_is_down = true;
        m_older->ask({});
        m_older->want(30);
        QTRY_VERIFY(m_older->words().contains(QStringLiteral("T is not up")));
        QVERIFY(m_older->lacksLog());
        QTRY_VERIFY(!m_older->searching());
        const std::size_t found = m_older->found().size();
        m_cluster->one_is_down = false;
        QTRY_VERIFY_WITH_TIMEOUT(m_older->words().isEmpty(), 10'000);
        QVERIFY(m_older->found().size() >= found);  // none is listed twice, and none goes
        for (std::size_t i = 0; i < found; ++i) QCOMPARE(m_older->found()[i]->xid.counter, 300 - i);
    }

    void what_is_still_being_indexed_is_said_and_found_a_moment_later() {
        m_cluster->indexed_hlc = tests::Script::epoch;
        m_older->ask(QStringLiteral("ref:NEW"));
        m_older->want(20);
        QTRY_VERIFY(m_older->words().contains(QStringLiteral("still being indexed")));
        QVERIFY(!m_older->whole());  // "0 match" would be a claim about what cannot be found yet
        m_cluster->indexed_hlc = 0;
        QTRY_VERIFY_WITH_TIMEOUT(m_older->whole(), 15000);
        QVERIFY(m_older->words().isEmpty());
    }

    void what_is_indexed_late_takes_its_place_among_those_found() {
        m_cluster->indexed_hlc = m_cluster->begun_hlc(200);
        m_older->ask({});
        m_older->want(40);
        QTRY_VERIFY(m_older->found().size() >= 40);
        QCOMPARE(m_older->found().front()->xid.counter, std::uint64_t{200});
        QVERIFY(m_older->words().contains(QStringLiteral("still being indexed")));
        QSignalSpy growing(m_older.get(), &OlderPayments::growing);
        m_cluster->indexed_hlc = 0;
        QTRY_VERIFY_WITH_TIMEOUT(m_older->words().isEmpty() && !m_older->searching(), 15000);
        const auto& found = m_older->found();
        for (std::size_t i = 0; i < found.size(); ++i) QCOMPARE(found[i]->xid.counter, 300 - i);
        QCOMPARE(growing.first(), (QVariantList{0, 100}));
    }

    // The console saw the last one of them leave, and not those between.
    void asked_again_it_keeps_what_it_has_and_finds_all_that_came_between() {
        m_cluster->looked_at_most = 50;
        m_cluster->left_hlc = m_cluster->begun_hlc(200);
        m_older->ask({});
        m_older->want(150);
        QTRY_VERIFY(m_older->found().size() >= 150 && !m_older->searching());
        QSignalSpy cleared(m_older.get(), &OlderPayments::cleared);
        m_cluster->left_hlc = 0;
        m_older->add(m_cluster->payment(300));
        m_older->askAgain({}, m_cluster->begun_hlc(201));
        QTRY_VERIFY(!m_older->searching());
        QCOMPARE(cleared.size(), 0);
        const auto& found = m_older->found();
        QVERIFY(found.size() >= 250);
        for (std::size_t i = 0; i < found.size(); ++i) QCOMPARE(found[i]->xid.counter, 300 - i);
    }

    void what_was_let_go_counts_once_however_often_it_is_found() {
        m_cluster->indexed_hlc = m_cluster->begun_hlc(300);
        m_older->setMost(100);
        m_older->ask({});
        m_older->wantAll();
        QTRY_COMPARE(m_older->found().size(), std::size_t{300});
        std::unordered_set<base::Xid, base::IdHash> surplus;
        for (std::size_t i = 100; i < 300; ++i) surplus.insert(m_older->found()[i]->xid);
        m_older->letGo(surplus);
        QCOMPARE(m_older->gone(), std::size_t{200});
        m_cluster->indexed_hlc = 0;
        QTRY_COMPARE_WITH_TIMEOUT(m_older->found().size(), std::size_t{300}, 15'000);  // what was indexed meanwhile may be among them
        m_older->letGo(surplus);
        QCOMPARE(m_older->gone(), std::size_t{200});
    }

  private:
    std::shared_ptr<DeliveredHistory> m_cluster;
    std::unique_ptr<console::shell::Parts> m_parts;
    std::unique_ptr<OlderPayments> m_older;
};

INDOUBT_TEST(FeedOlderTest);
#include "feed_older_test.moc"
