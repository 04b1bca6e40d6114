// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=120
// Four-eyes approval at the Desk: one operator requests a forced outcome, and another finds it in a separate queue and approves it.
#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <algorithm>

#include "base/reason_code.h"
#include "client/api/payment_calls.h"
#include "net/security/token.h"
#include "places/desk/desk_place.h"
#include "places/desk/force_dialog.h"
#include "places/desk/request_box.h"
#include "shell/startup/parts.h"
#include "support/live_cluster.h"
#include "support/test_main.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/segmented_control.h"

using namespace indoubt;
using base::NodeId;

namespace {

struct Seat {
    explicit Seat(tests::LiveCluster& cluster)
        : Seat(std::shared_ptr<client::OperatorClient>(std::shared_ptr<void>(), &cluster.client())) {}
    explicit Seat(std::shared_ptr<client::OperatorClient> with) : client(std::move(with)) {
        parts.executor.setClient(client);
        parts.feed.attach(client);
        desk.resize(1376, 800);
        desk.show();
    }
    ~Seat() { parts.feed.detach(); }
    bool ready() {
        const auto people = client->people();
        parts.people.read();  // as the window does when it has connected
        return people.ok() &&
               QTest::qWaitFor(
                   [&] { return parts.session.people() == *people && parts.feed.newest().account_count() >= 5 && !parts.feed.reading(); },
                   tests::wait_limit_ms);
    }
    bool sees(const base::Xid& xid, const std::function<bool(const view::Transaction&)>& wanted) {
        return QTest::qWaitFor(
            [&] {
                const auto payment = parts.feed.newest().find(xid);
                desk.activate();
                return payment && wanted(*payment);
            },
            tests::wait_limit_ms);
    }
    template <class Widget>
    Widget* find(const char* name) {
        return desk.findChild<Widget*>(QLatin1String(name));
    }

    std::shared_ptr<client::OperatorClient> client;
    console::shell::Parts parts;
    console::desk::DeskPlace desk{parts.context};
};

// A payment of 120.00 EUR with all branches in doubt, and an approval threshold of 100.00 EUR. Empty if the setup failed.
base::Xid in_doubt_above_the_amount(tests::LiveCluster& cluster, const std::string& reference) {
    if (!cluster.start().ok()) return {};
    auto& client = cluster.client();
    const view::UserChange second{view::UserChange::Change::second, {}, {10000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"};
    if (!client.change_users(second).ok() || !client.add_fault("crash before force COMMIT at T", "Ana Ruiz").ok()) return {};
    (void)client.submit(tests::story_payment(reference), std::nullopt, client::Wait::decided);
    const auto found = client.resolve_reference(reference);
    const auto all_in_doubt = [](const view::Transaction& t) {
        return std::all_of(t.branches.begin(), t.branches.end(), [](const auto& branch) { return branch.in_doubt(); });
    };
    return found.ok() && cluster.until(*found, all_in_doubt) ? *found : base::Xid();
}

// A client with the user's own token. Null if the setup failed.
std::shared_ptr<client::OperatorClient> add_person(tests::LiveCluster& cluster, const view::Person& person) {
    const std::string file = cluster.path() + "-" + person.name.substr(0, 3) + ".token";
    const auto token = cluster.client().change_users({view::UserChange::Change::add, person, {}, "Mara", "", person.name});
    if (!token || !security::write_token_file(file, *token).ok()) return nullptr;
    auto made = client::connect({{cluster.cluster().address(), file}});
    return made ? std::shared_ptr<client::OperatorClient>(std::move(*made)) : nullptr;
}

bool set_limit(tests::LiveCluster& cluster, std::int64_t minor) {  // negative: no threshold
    return cluster.client()
        .change_users({view::UserChange::Change::second, {}, {minor, base::Currency::of("EUR")}, "Mara", "", console::feed::newKey()})
        .ok();
}

// The dialog, filled in and open for the lifetime of this object.
struct OpenForce {
    OpenForce(Seat& seat, const base::Xid& xid) : dialog(seat.parts.context, xid, {NodeId::of("A"), events::Outcome::abort}, nullptr) {
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        dialog.findChild<QLineEdit*>(QStringLiteral("forceReason"))->setText(QStringLiteral("the customer waits"));
        dialog.findChild<QLineEdit*>(QStringLiteral("forceAmount"))->setText(QStringLiteral("120.00"));
        dialog.findChild<QComboBox*>()->setCurrentIndex(1);
    }
    QString words() const {
        QString all;
        for (const auto* label : dialog.findChildren<QLabel*>())
            if (label->isVisible()) all += label->text() + u'\n';
        return all;
    }
    console::desk::ForceDialog dialog;
};

}  // namespace

class DeskApprovalTest : public QObject {
    Q_OBJECT
  private slots:
    void init() { QSettings().clear(); }

    void a_pasted_list_is_requested_and_approved_as_one() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "INV-1");
        QVERIFY(!xid.empty());
        Seat seat(cluster);
        QVERIFY(seat.ready());
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.open(); }));
        auto* search = seat.find<QLineEdit>("deskFilter");
        auto* listed = seat.find<QTableView>("queueTable")->model();
        QSignalSpy said(seat.parts.context.navigator, &console::feed::Navigator::noticeRequested);
        QGuiApplication::clipboard()->setText(QStringLiteral("INV-1\r\nINV\r\n"));
        search->paste();
        QTRY_VERIFY_WITH_TIMEOUT(!said.isEmpty(), tests::wait_limit_ms);
        QVERIFY(said.last().first().toString().contains(QStringLiteral("exactly the name")) && search->text().isEmpty());
        QGuiApplication::clipboard()->setText(QStringLiteral(" INV-1\n") + QString::fromStdString(xid.short_text()));
        search->paste();
        QTRY_VERIFY_WITH_TIMEOUT(search->text().startsWith(QStringLiteral("ref=")) && listed->rowCount() == 1, tests::wait_limit_ms);
        search->clear();

        const client::WholeRequest rollback{.xid = xid, .may_force = true, .actor = "Ana Ruiz", .reason = "T is lost", .batch_key = "run"};
        QCOMPARE(client::resolve_whole(cluster.client(), rollback).error().reason, base::ReasonCode::approval_pending);
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* row = seat.find<QAbstractButton>("queue.batches");
        QTRY_VERIFY(row->isVisible());
        row->click();
        auto* approve = seat.find<QPushButton>("batches.approve");
        QVERIFY(approve->isVisible() && !approve->isEnabled());  // She has made the request.
        seat.parts.session.setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        QTRY_VERIFY(approve->isEnabled());
        approve->click();
        QVERIFY(seat.find<QLabel>("bulkStake")->text().contains(QStringLiteral("120.00")));
        QVERIFY(!seat.find<QPushButton>("bulkConfirm")->isEnabled());
        QTest::keyClicks(seat.find<QLineEdit>("bulkCount"), QStringLiteral("1"));
        seat.find<QPushButton>("bulkConfirm")->click();
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) {
            return t.request->ended_by == "Ben Roth" && t.heuristic == events::Heuristic::rollback;
        }));
    }

    void one_operator_requests_and_another_approves() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "TWO");
        QVERIFY(!xid.empty());
        auto& client = cluster.client();

        Seat seat(cluster);
        QVERIFY(seat.ready());
        auto* queue = seat.find<QAbstractButton>("queue.6");
        QVERIFY(queue && queue->isHidden());
        seat.parts.selection.selectPayment(xid);

        client::OrderRequest force;
        force.xid = xid;
        force.action = client::Action::force_rollback;
        force.branch = NodeId::of("A");
        seat.parts.session.sign(force, "the customer waits", "CASE-77");
        QCOMPARE(force.actor, std::string("Ana Ruiz"));
        QVERIFY(!client.order(force).ok());
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* approve = seat.find<QPushButton>("approve");
        QTRY_VERIFY(seat.find<QWidget>("requestBox")->isVisible());
        QVERIFY(queue->isHidden());      // she cannot approve her own request
        QVERIFY(!approve->isVisible());  // she asked for it herself
        const QString note = seat.find<QLabel>("requestNote")->text();
        QVERIFY2(note.startsWith(QStringLiteral("You cannot approve your own request")), qPrintable(note));

        seat.parts.session.setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        seat.desk.activate();
        QTRY_VERIFY(approve->isVisible() && approve->isEnabled());
        QTRY_VERIFY(!queue->isHidden());
        const auto* box = seat.find<console::desk::RequestBox>("requestBox");
        QCOMPARE(box->nextStep(), approve);  // the user opened the request to answer it, so no key may start T
        QVERIFY(box->hasSaferStep());        // starting T forces nothing, so it is the main button
        auto& session = seat.parts.session;
        session.setCluster(session.environment(), session.cluster(), false);
        seat.desk.activate();
        QTRY_VERIFY(!box->hasSaferStep());  // reading a log or waiting for a notification resolves nothing
        QCOMPARE(box->nextStep(), approve);
        session.setCluster(session.environment(), session.cluster(), true);
        const QString words = seat.find<QLabel>("requestWords")->text();
        QVERIFY2(words.contains(QStringLiteral("Amounts above 100.00 EUR require four-eyes approval.")), qPrintable(words));
        QVERIFY2(words.contains(QStringLiteral("the customer waits")) && words.contains(QStringLiteral("Ticket: CASE-77")) &&
                     words.contains(QStringLiteral("A in doubt")) && words.contains(QStringLiteral("T down")),
                 qPrintable(words));
        approve->click();
        auto* dialog = seat.desk.findChild<console::desk::AnswerDialog*>();
        QVERIFY(dialog);
        const auto payment = seat.parts.feed.newest().find(xid);
        QString asked;
        for (const auto* label : dialog->findChildren<QLabel*>()) asked += label->text() + u'\n';
        for (const QString& known : {QStringLiteral("120.00 EUR"), QString::fromStdString(payment->payment->debtor.name),
                                     QString::fromStdString(payment->payment->creditor.name), QStringLiteral("CASE-77")})
            QVERIFY2(!known.isEmpty() && asked.contains(known), qPrintable(known + u'\n' + asked));
        dialog->findChild<QLineEdit*>(QStringLiteral("answerReason"))->setText(QStringLiteral("I have called her"));
        auto* confirm = dialog->findChild<QPushButton*>(QStringLiteral("answerConfirm"));
        QVERIFY(confirm->isEnabled());
        QTest::mouseClick(confirm, Qt::LeftButton);
        QVERIFY(
            seat.sees(xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->heuristic == events::Heuristic::rollback; }));
        const auto forced = seat.parts.feed.newest().find(xid);
        QCOMPARE(forced->order->actor, std::string("Ana Ruiz"));
        QCOMPARE(forced->request->ended_by, std::string("Ben Roth"));
        QTRY_VERIFY(queue->isHidden());
    }
    // Ben has read "ROLLBACK at A". His approval must not apply to a later request from Ana.
    void an_approval_is_of_the_request_that_was_read_and_of_no_later_one() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "OTHER");
        QVERIFY(!xid.empty());
        const auto ana = [&](client::Action action) {
            client::OrderRequest order;
            order.xid = xid;
            order.action = action;
            if (action != events::OrderKind::decline_request) order.branch = NodeId::of("A");
            order.actor = "Ana Ruiz";
            order.reason = "the customer waits";
            order.idempotency_key = console::feed::newKey();
            return cluster.client().order(order);
        };
        QVERIFY(!ana(client::Action::force_rollback).ok());
        Seat seat(cluster);
        QVERIFY(seat.ready());
        seat.parts.session.setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        seat.parts.selection.selectPayment(xid);
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* approve = seat.find<QPushButton>("approve");
        QTRY_VERIFY(approve->isVisible() && approve->isEnabled());
        approve->click();
        auto* dialog = seat.desk.findChild<console::desk::AnswerDialog*>();
        QVERIFY(dialog);
        auto* confirm = dialog->findChild<QPushButton*>(QStringLiteral("answerConfirm"));
        QVERIFY(confirm->isEnabled());

        QVERIFY(ana(events::OrderKind::decline_request).ok());
        QVERIFY(!ana(client::Action::force_commit).ok());
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve() && t.request->commit; }));
        QTRY_VERIFY(!confirm->isEnabled());
        QStringList words;
        for (const auto* label : dialog->findChildren<QLabel*>())
            if (label->isVisible()) words << label->text();
        QVERIFY2(words.join(u'\n').contains(QStringLiteral("replaced by a newer one")), qPrintable(words.join(u'\n')));
        QVERIFY(cluster.show(xid)->branch(NodeId::of("A"))->in_doubt());

        // She withdraws it herself, which is not shown as declined.
        QVERIFY(ana(events::OrderKind::decline_request).ok());
        const auto* title = seat.find<QLabel>("requestTitle");
        QTRY_COMPARE(title->text(), QStringLiteral("Ana Ruiz withdrew the request to force COMMIT at Hafenbank."));
    }
    // She withdrew one request and made another. Once that is approved, "withdrawn" is no longer shown beside the forced outcome.
    void the_status_of_a_request_is_cleared_by_the_next() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "AGAIN");
        QVERIFY(!xid.empty());
        const auto order = [&](client::Action action, const char* actor) {
            client::OrderRequest request;
            request.xid = xid;
            request.action = action;
            if (action == client::Action::force_rollback) request.branch = NodeId::of("A");
            request.actor = actor;
            request.reason = "the customer waits";
            request.idempotency_key = console::feed::newKey();
            return cluster.client().order(request).ok();
        };
        QVERIFY(!order(client::Action::force_rollback, "Ana Ruiz"));
        Seat seat(cluster);
        QVERIFY(seat.ready());
        seat.parts.selection.selectPayment(xid);
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* withdraw = seat.find<QPushButton>("decline");
        QTRY_VERIFY(withdraw->isVisible() && withdraw->isEnabled());
        withdraw->click();
        auto* dialog = seat.desk.findChild<console::desk::AnswerDialog*>();
        QVERIFY(dialog);
        QTest::mouseClick(dialog->findChild<QPushButton*>(QStringLiteral("answerConfirm")), Qt::LeftButton);
        const auto* result = seat.find<QLabel>("adviceResult");
        QTRY_VERIFY(result->isVisible() && result->text().contains(QStringLiteral("withdrawn")));
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.request->end == view::ForceRequest::End::declined; }));
        QVERIFY(result->isVisible());

        QVERIFY(!order(client::Action::force_rollback, "Ana Ruiz"));
        QVERIFY(order(events::OrderKind::approve_request, "Ben Roth"));
        QVERIFY(
            seat.sees(xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->heuristic == events::Heuristic::rollback; }));
        QVERIFY2(!result->isVisible(), qPrintable(result->text()));
    }
    // The dialog says that it only requests approval, and from whom. The result is shown once and in full.
    void forcing_above_the_set_amount_announces_that_approval_is_requested() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        auto& client = cluster.client();
        QVERIFY(
            client.change_users({view::UserChange::Change::second, {}, {10000, base::Currency::of("EUR")}, "Ana Ruiz", "", "once"}).ok());
        QVERIFY(client.add_fault("crash before force COMMIT at T", "Ana Ruiz").ok());
        (void)client.submit(tests::story_payment("ASK"), std::nullopt, client::Wait::decided);
        const auto xid = client.resolve_reference("ASK");
        QVERIFY(xid.ok());
        Seat seat(cluster);
        QVERIFY(seat.ready());
        QVERIFY(seat.sees(*xid, [](const view::Transaction& t) {
            return std::all_of(t.branches.begin(), t.branches.end(),
                               [](const auto& branch) { return branch.phase == view::BranchPhase::prepared; });
        }));

        QSignalSpy notices(&seat.parts.navigator, &console::feed::Navigator::noticeRequested);
        console::desk::ForceDialog dialog(seat.parts.context, *xid, {NodeId::of("A"), events::Outcome::abort}, nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        const auto words = [&] {
            QString all;
            for (const auto* label : dialog.findChildren<QLabel*>())
                if (label->isVisible()) all += label->text() + u'\n';
            return all;
        };
        QVERIFY2(words().contains(QStringLiteral("require four-eyes approval. Approvers: you, after switching user")), qPrintable(words()));
        QCOMPARE(dialog.actButton()->text(), QStringLiteral("Request ROLLBACK"));
        dialog.findChild<QLineEdit*>(QStringLiteral("forceReason"))->setText(QStringLiteral("the customer waits"));
        dialog.findChild<QLineEdit*>(QStringLiteral("forceAmount"))->setText(QStringLiteral("120.00"));
        dialog.findChild<QComboBox*>()->setCurrentIndex(1);
        QTRY_VERIFY(dialog.actButton()->isEnabled());
        QTest::mouseClick(dialog.actButton(), Qt::LeftButton);
        QVERIFY2(words().contains(QStringLiteral("Requesting approval")), qPrintable(words()));  // nothing is carried out
        // The normal case, not a failure: the dialog closes, and the approvers and the request's expiry are shown.
        QTRY_VERIFY(!dialog.isVisible());
        QCOMPARE(notices.size(), 1);
        const QString notice = notices[0][0].toString();
        QVERIFY2(notice.startsWith(QStringLiteral("Approval requested for ASK")) &&
                     notice.contains(QStringLiteral("you, after switching user")) && notice.contains(QStringLiteral("A in doubt")) &&
                     notice.contains(QStringLiteral("T down")),
                 qPrintable(notice));
        QVERIFY(!notices[0][1].toBool());
        seat.parts.selection.selectPayment(*xid);
        QVERIFY(seat.sees(*xid, [](const view::Transaction& t) { return t.to_approve(); }));
        QTRY_VERIFY(seat.find<QLabel>("requestTitle")->text().contains(QStringLiteral("You requested approval")));
        QVERIFY(seat.find<QLabel>("requestWords")->text().contains(QStringLiteral("Expires if this evidence changes")));
    }
    // The console read users and thresholds when it connected, but their values at the time of forcing apply.
    void a_changed_threshold_is_known_before_an_outcome_is_forced() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "LIMIT");
        QVERIFY(!xid.empty());
        Seat seat(cluster);
        QVERIFY(seat.ready());
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.branch(NodeId::of("A"))->in_doubt(); }));
        QVERIFY(set_limit(cluster, -1));
        OpenForce open(seat, xid);
        QTRY_VERIFY(open.dialog.actButton()->isEnabled());
        QCOMPARE(open.dialog.actButton()->text(), QStringLiteral("Force ROLLBACK"));
        QVERIFY2(!open.words().contains(QStringLiteral("four-eyes approval")), qPrintable(open.words()));

        // The threshold changed again while the reason was typed. The dialog reports that and sends nothing yet.
        QVERIFY(set_limit(cluster, 10000));
        QTest::mouseClick(open.dialog.actButton(), Qt::LeftButton);
        QTRY_COMPARE(open.dialog.actButton()->text(), QStringLiteral("Request ROLLBACK"));
        QVERIFY2(open.words().contains(QStringLiteral("require four-eyes approval")), qPrintable(open.words()));
        QVERIFY(set_limit(cluster, -1));
        QTRY_VERIFY(open.dialog.actButton()->isEnabled());
        QTest::mouseClick(open.dialog.actButton(), Qt::LeftButton);
        QTRY_COMPARE(open.dialog.actButton()->text(), QStringLiteral("Force ROLLBACK"));
        QVERIFY2(open.words().contains(QStringLiteral("forced immediately")), qPrintable(open.words()));
        const auto payment = cluster.show(xid);
        QVERIFY(payment->branch(NodeId::of("A"))->in_doubt() && !payment->request);
        QTRY_VERIFY(open.dialog.actButton()->isEnabled());
        QTest::mouseClick(open.dialog.actButton(), Qt::LeftButton);
        QVERIFY(cluster.until(xid, [](const view::Transaction& t) { return !t.branch(NodeId::of("A"))->in_doubt(); }));
    }
    void a_new_approver_can_approve_without_a_restart() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "RIGHT");
        QVERIFY(!xid.empty());
        Seat seat(add_person(cluster, {"Ben Roth", true, false, false}));
        QVERIFY(seat.client && seat.ready());
        client::OrderRequest force;
        force.xid = xid;
        force.action = client::Action::force_rollback;
        force.branch = NodeId::of("A");
        force.actor = "Ana Ruiz";
        force.reason = "the customer waits";
        QVERIFY(!cluster.client().order(force).ok());
        seat.parts.selection.selectPayment(xid);
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* approve = seat.find<QPushButton>("approve");
        QTRY_VERIFY(approve->isVisible() && !approve->isEnabled());
        QVERIFY(
            cluster.client().change_users({view::UserChange::Change::set, {"Ben Roth", true, true, false}, {}, "Mara", "", "right"}).ok());
        QTRY_VERIFY_WITH_TIMEOUT(approve->isEnabled(), 30'000);
    }
    // The approver last used the "Mine" filter, and payments that await approval are not claimed.
    void the_approver_sees_the_requested_action_one_amount_and_why_it_expired() {
        tests::LiveCluster cluster;
        const base::Xid xid = in_doubt_above_the_amount(cluster, "SHOP");
        QVERIFY(!xid.empty());
        auto& client = cluster.client();
        client::OrderRequest force;
        force.xid = xid;
        force.action = client::Action::force_commit;
        force.branch = NodeId::of("B");
        force.actor = "Ana Ruiz";
        force.reason = "the shop waits";
        force.idempotency_key = "shop";
        QVERIFY(!client.order(force).ok());

        QSettings().setValue(QStringLiteral("desk/whose"), 1);
        Seat seat(cluster);
        QVERIFY(seat.ready());
        seat.parts.session.setPerson(QStringLiteral("Ben Roth"), console::feed::Role::Operator);
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return t.to_approve(); }));
        auto* queue = seat.find<QAbstractButton>("queue.6");
        QTRY_VERIFY(queue->isVisible());
        QTest::mouseClick(queue, Qt::LeftButton);
        QCOMPARE(seat.find<console::widgets::DataTable>("queueTable")->model()->rowCount(), 1);
        QCOMPARE(seat.parts.selection.xid(), xid);

        seat.find<console::widgets::SegmentedControl>("caseTab")->setCurrentIndex(2);
        const auto* choice = seat.find<console::widgets::SegmentedControl>("whatIfChoice");
        QVERIFY(choice);
        QCOMPARE(choice->label(choice->currentIndex()), QStringLiteral("Commit"));
        QVERIFY(seat.find<QComboBox>("whatIfBank")->currentText().startsWith(QStringLiteral("at B")));
        const QString wrong = seat.find<console::widgets::DataTable>("whatIfTable")->model()->index(3, 3).data().toString();
        QCOMPARE(wrong, QStringLiteral("119.40 EUR too much"));
        const QString words = seat.find<QLabel>("requestWords")->text();
        QVERIFY2(words.contains(QStringLiteral("If T decided ABORT: ") + wrong), qPrintable(words));

        QVERIFY(client.node(NodeId::of("T"), client::NodeAction::restart, "Ana Ruiz").ok());
        QVERIFY(seat.sees(xid, [](const view::Transaction& t) { return !t.open(); }));
        auto* title = seat.find<QLabel>("requestTitle");
        QTRY_VERIFY(title->isVisible() && title->text().contains(QStringLiteral("expired and was not carried out")));
        const auto* history = seat.find<console::widgets::DataTable>("historyTable")->model();
        QStringList orders;
        for (int row = 0; row < history->rowCount(); ++row)
            orders << history->index(row, 2).data().toString().section(QStringLiteral(" · "), 0, 0);
        QVERIFY2(orders.contains(QStringLiteral("Request expired")), qPrintable(orders.join(u'\n')));
    }
    void a_viewer_sees_disabled_buttons_with_the_reason() {
        tests::LiveCluster cluster;
        QVERIFY(cluster.start().ok());
        const auto paid = cluster.client().submit(tests::story_payment("LOOK"), std::nullopt, client::Wait::applied);
        QVERIFY(paid.ok());
        QVERIFY(add_person(cluster, {"Ben Roth", true, false, false}));
        Seat seat(add_person(cluster, {"Chen Li"}));
        QVERIFY(seat.client && seat.ready());
        QVERIFY(seat.sees(paid->xid, [](const view::Transaction& t) { return !t.open(); }));
        seat.parts.selection.selectPayment(paid->xid);
        QCOMPARE(seat.parts.session.actor(), std::string("Chen Li"));
        QVERIFY(!seat.parts.session.personCanBeChosen());
        auto* note = seat.find<QPushButton>("note");
        QTRY_VERIFY(!note->toolTip().isEmpty());
        QVERIFY(!note->isEnabled());
        QVERIFY2(note->toolTip().contains(QStringLiteral("act permission")) && note->toolTip().contains(QStringLiteral("Ben Roth")),
                 qPrintable(note->toolTip()));
    }
};

INDOUBT_TEST(DeskApprovalTest);
#include "desk_approval_test.moc"
