// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Notes on a payment appear in the Desk's History, also after the cluster and the console have restarted.
#include <QSettings>
#include <QTableView>

#include "events/notes.h"
#include "feed/text/localized.h"
#include "places/desk/desk_place.h"
#include "places/desk/payment_history.h"
#include "shell/startup/language.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// The history as a new console shows it: who, where, what and why. The time is omitted, because the record is written slightly after the
// action is accepted.
QStringList historyOf(tests::LiveCluster& cluster, const base::Xid& xid) {
    console::shell::Parts parts;
    console::desk::DeskPlace desk(parts.context);
    parts.feed.attach(std::shared_ptr<client::OperatorClient>(std::shared_ptr<void>(), &cluster.client()));
    const auto detach = qScopeGuard([&] { parts.feed.detach(); });
    if (!QTest::qWaitFor([&] { return parts.feed.newest().account_count() >= 5 && !parts.feed.reading(); }, tests::wait_limit_ms))
        return {"never read"};
    parts.feed.wantTrace(xid);  // as opening the payment does
    desk.show();
    parts.selection.selectPayment(xid);
    const auto* table = desk.findChild<QTableView*>(QStringLiteral("historyTable"));
    QStringList rows;
    (void)QTest::qWaitFor(
        [&] {
            desk.activate();
            rows.clear();
            for (int row = 0; row < table->model()->rowCount(); ++row) {
                QStringList cells;
                for (int column = 1; column < table->model()->columnCount(); ++column)
                    cells << table->model()->index(row, column).data().toString();
                if (cells.contains(QStringLiteral("Ben Okafor"))) rows << cells.join(u'|');
            }
            return rows.size() >= 2;
        },
        tests::wait_limit_ms);
    return rows;
}

}  // namespace

class DeskHistoryTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { QSettings().clear(); }

    void a_note_is_there_before_and_after_a_restart_data() {
        QTest::addColumn<int>("replayLimit");
        QTest::newRow("told again") << 100'000;
        QTest::newRow("only on disk") << 0;
    }
    void a_note_is_there_before_and_after_a_restart() {
        QFETCH(int, replayLimit);
        tests::LiveCluster cluster;
        auto options = cluster.options();
        options.retold_events_max = static_cast<std::size_t>(replayLimit);
        QVERIFY(cluster.start(options).ok());
        const auto paid = cluster.client().submit(tests::story_payment("NOTED"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        client::OrderRequest note;
        note.xid = paid->xid;
        note.actor = "Ben Okafor";
        for (const auto& [action, reason] : {std::pair{client::Action::note, "customer called twice"}, {client::Action::claim, ""}}) {
            note.action = action;
            note.reason = reason;
            note.idempotency_key = std::string("once ") + reason;
            QVERIFY(cluster.client().order(note).ok());
        }
        const QStringList before = historyOf(cluster, paid->xid);
        QCOMPARE(before.size(), 2);
        QVERIFY2(before.front().contains(QStringLiteral("Ben Okafor")) && before.front().contains(QStringLiteral("customer called twice")),
                 qPrintable(before.front()));
        cluster.stop();
        QVERIFY(cluster.start(options).ok());
        QCOMPARE(historyOf(cluster, paid->xid), before);
    }

    // The node reports the action and then its record. The request itself has the expiry time and the requester.
    void an_expired_request_is_one_line() {
        console::shell::Parts parts;
        view::ForceRequest request;
        request.asked_by = "Ana Ruiz";
        request.asked_hlc = 100;
        request.changed = "C forced COMMIT";
        request.changed_hlc = 200;
        std::vector<events::Event> reported;
        const auto tell = [&](const events::OperatorNote& order) {
            auto note = std::make_shared<const events::OperatorNote>(order);
            events::Event event;
            event.node = base::NodeId::of("A");
            event.hlc = 300 + static_cast<std::int64_t>(reported.size());
            event.kind = events::EventKind::order;
            events::Note given;
            given.order = note;
            event.payload = std::make_shared<const events::Note>(given);
            reported.push_back(event);
            events::Record record;
            record.kind = events::RecordKind::order;
            record.order = note;
            event.kind = events::EventKind::append;
            event.payload = std::make_shared<const events::Record>(record);
            reported.push_back(event);
        };
        tell(events::with_facts({}, {.kind = events::NoteKind::expiry, .expiry = {request.asked_hlc, request.changed}}));
        const auto rows = console::desk::actionEntries(reported, parts.session, &request);
        QCOMPARE(rows.size(), 1U);
        QCOMPARE(rows.front().who, QStringLiteral("Ana Ruiz"));
        tell(events::with_facts(
            // an earlier request, whose expiry is shown nowhere else
            {}, {.kind = events::NoteKind::expiry, .expiry = {50, "T is up again"}}));
        QCOMPARE(console::desk::actionEntries(reported, parts.session, &request).size(), 2U);
        request.end = view::ForceRequest::End::declined;  // withdrawn since, so only this line shows that it had expired
        QCOMPARE(console::desk::actionEntries(reported, parts.session, &request).size(), 2U);
    }
    void why_it_expired_is_shown_in_chinese_too() {
        console::shell::speak(console::shell::Language::Chinese);
        const auto english = qScopeGuard([] { console::shell::speak(console::shell::Language::English); });
        events::Event event;
        event.node = base::NodeId::of("A");
        event.kind = events::EventKind::order;
        events::Note given;
        given.order = std::make_shared<const events::OperatorNote>(
            events::with_facts({}, {.kind = events::NoteKind::expiry, .expiry = {50, msg("%1 came back", "T")}}));
        event.payload = std::make_shared<const events::Note>(given);
        const console::shell::Parts parts;
        const auto rows = console::desk::actionEntries({event}, parts.session, nullptr);
        QCOMPARE(rows.front().who, QStringLiteral("集群"));
        QCOMPARE(rows.front().detail, QStringLiteral("T 已恢复"));
        QCOMPARE(console::feed::localized(msg("%1 went down", "C")), QStringLiteral("C 宕机了"));
        QCOMPARE(console::feed::localized(msg("%1 was suspended", "C")), QStringLiteral("C 曾被挂起"));
        QCOMPARE(console::feed::localized(msg("%1 came back", "T")), QStringLiteral("T 已恢复"));
    }

    void the_reason_for_a_rejection_is_in_the_wide_column() {
        events::Event event;
        event.kind = events::EventKind::refuse;
        events::Note rejection;
        rejection.text = base::verbatim("the branch is not prepared");
        rejection.order = std::make_shared<const events::OperatorNote>(events::OperatorNote{"Ana", "deadline", "", "forget", "", 0});
        event.payload = std::make_shared<const events::Note>(rejection);
        const console::shell::Parts parts;
        const auto rows = console::desk::actionEntries({event}, parts.session, nullptr);
        QCOMPARE(rows.size(), 1U);
        QCOMPARE(rows.front().what, QStringLiteral("rejected"));
        QCOMPARE(rows.front().detail, QStringLiteral("The branch is not prepared. deadline"));
    }
};

INDOUBT_TEST(DeskHistoryTest);
#include "desk_history_test.moc"
