// SPDX-License-Identifier: GPL-3.0-or-later
// ctest: timeout=180
// More causes than the Desk has room for: each leads to its payments as one selection, from the Desk and from Watch, by mouse and by keys.
#include <QMenu>
#include <QPushButton>
#include <algorithm>
#include <set>

#include "console/support/menu_click.h"
#include "console/support/story_support.h"
#include "feed/text/cause_words.h"
#include "support/live_cluster.h"
#include "support/test_main.h"

using namespace indoubt;

namespace {

// Two payments have a forced outcome, three wait for B, and four wait for C.
bool three_causes(tests::ConsoleUnderTest& console) {
    auto& client = console.client();
    for (const char* reference : {"FORCED-1", "FORCED-2"}) {
        if (!client.add_fault("crash before force COMMIT at T", "Ana").ok()) return false;
        const auto paid = client.submit(tests::story_payment(reference), std::nullopt, client::Wait::none);
        const auto in_doubt = [](const view::Transaction& t) {
            return t.branches.size() == 3 && std::ranges::all_of(t.branches, [](const auto& one) { return one.in_doubt(); });
        };
        if (!paid.ok() || !console.until(paid->xid, in_doubt)) return false;
        client::OrderRequest force;
        force.xid = paid->xid;
        force.action = client::Action::force_commit;  // against the decision, so that the case stays open
        force.branch = base::NodeId::of("A");
        force.actor = "Ana";
        force.reason = "the customer waits";
        force.idempotency_key = reference;
        if (!client.order(force).ok() || !client.node(base::NodeId::of("T"), client::NodeAction::restart, "Ana").ok()) return false;
        if (!console.until(
                paid->xid, [](const view::Transaction& t) { return !t.open(); }, 20'000))
            return false;
    }
    const auto pay = [&client](const std::string& to, int count) {
        if (!client.add_fault("drop COMMIT from T to " + to + " always", "Ana").ok()) return false;
        for (int i = 0; i < count; ++i) {
            auto payment = tests::story_payment("TO-" + to + std::to_string(i), 100, 10);
            std::erase_if(payment.legs, [&](const auto& leg) { return leg.node.name() == (to == "B" ? "C" : "B"); });
            payment.legs.back().amount.minor = 100;
            payment.creditor.account = payment.legs.back().account;
            if (!client.submit(payment, std::nullopt, client::Wait::decided).ok()) return false;
        }
        return true;
    };
    const auto all_there = [&] {
        std::multiset<std::size_t> sizes;
        for (const auto& cause : console.feed().newestCauses()) sizes.insert(cause.payments.size());
        return sizes == std::multiset<std::size_t>{2, 3, 4};
    };
    return pay("B", 3) && pay("C", 4) && QTest::qWaitFor(all_there, tests::wait_limit_ms);
}

QString reported_text(tests::ConsoleUnderTest& console) {
    QString causes;
    for (const auto& cause : console.feed().newestCauses())
        causes += QStringLiteral("%1: %2 payments\n").arg(console::feed::keyOf(cause)).arg(cause.payments.size());
    return causes;
}

}  // namespace

class ShellCausesTest : public QObject {
    Q_OBJECT
  private slots:
    void every_cause_leads_to_its_payments_together() {
        tests::ConsoleUnderTest console(false);
        QVERIFY(console.untilLive());
        QVERIFY2(three_causes(console), qPrintable(reported_text(console)));
        const auto causes = console.feed().newestCauses();
        const auto together = [&](const view::Cause& cause) {
            const QString wanted = QStringLiteral("%1 payments").arg(cause.payments.size());
            return QTest::qWaitFor([&] { return console.text(QStringLiteral("manyTitle")) == wanted; }, tests::wait_limit_ms);
        };
        const auto choose = [](const QString& key, bool keys) {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            if (!menu || menu->objectName() != QStringLiteral("causesMenu")) return false;
            auto* entry = menu->findChild<QAction*>(QStringLiteral("causesMenu.") + key);
            if (!entry) return false;
            for (int step = 0; keys && step < 10 && menu->activeAction() != entry; ++step) QTest::keyClick(menu, Qt::Key_Down);
            if (keys)
                QTest::keyClick(menu, Qt::Key_Return);
            else
                tests::clickMenuEntry(menu, entry);
            return true;
        };
        console.go(2);
        for (const auto& cause : causes)
            for (const bool keys : {true, false}) {
                const QString key = console::feed::keyOf(cause);
                QWidget* part = nullptr;
                if (cause.kind == view::Cause::Kind::damage) {  // Its row would repeat that of its queue.
                    QVERIFY(!console.find<QWidget>(QStringLiteral("deskCause.") + key));
                    continue;
                }
                QTRY_VERIFY2((part = console.find<QWidget>(QStringLiteral("deskCause.") + key)), qPrintable(key));
                part->setFocus(Qt::TabFocusReason);
                if (keys)
                    QTest::keyClick(part, Qt::Key_Return);
                else
                    QTest::mouseClick(part, Qt::LeftButton, {}, QPoint(5, 5));
                QVERIFY2(together(cause), qPrintable(key + u' ' + console.text(QStringLiteral("manyTitle"))));
            }
        for (const auto& cause : causes) {
            console.go(1);
            const QString key = console::feed::keyOf(cause);
            QPushButton* button = nullptr;
            if (auto* row = console.find<QAbstractButton>(QStringLiteral("causeRow.") + key)) QTest::mouseClick(row, Qt::LeftButton);
            QTRY_VERIFY((button = console.find<QPushButton>(QStringLiteral("together.") + key)));
            if (&cause == &causes.front()) {
                console.shoot(QStringLiteral("watch-causes"));
                QVERIFY2(tests::cutTexts(console.window()).isEmpty(), qPrintable(tests::cutTexts(console.window()).join(u'\n')));
                QTest::mouseClick(button, Qt::LeftButton);
            } else {
                button->setFocus(Qt::TabFocusReason);
                QTest::keyClick(button, Qt::Key_Return);
            }
            QVERIFY2(together(cause), qPrintable(key));
        }
        console.shoot(QStringLiteral("desk-causes"));
        // By its name, from anywhere.
        console.go(5);
        console.context().navigator->run(QStringLiteral("desk.cause"));
        QVERIFY(choose(console::feed::keyOf(causes.back()), true));
        QVERIFY(together(causes.back()));
    }
};

INDOUBT_TEST(ShellCausesTest);
#include "shell_causes_test.moc"
