// SPDX-License-Identifier: GPL-3.0-or-later
// Forgotten damage is attributed, at each branch, to the operator who forgot it there, regardless of later actions.
#include <QtTest>

#include "feed/text/cause_words.h"
#include "places/desk/advice_words.h"
#include "places/desk/case_facts.h"
#include "support/test_main.h"
#include "support/typed_note.h"
#include "view/script.h"

namespace indoubt::tests {

using namespace console;
using events::OrderKind;

namespace {

events::Record ordered(const base::Xid& xid, RecordKind kind, const std::string& actor, OrderKind action, const std::string& reason) {
    events::Record record;
    record.kind = kind;
    record.forced = true;
    record.xid = xid;
    record.order =
        std::make_shared<events::OperatorNote>(tests::typed({actor, reason, {}, std::string(events::word(action)), actor + reason, 0}));
    return record;
}

}  // namespace

class DeskSignedOffTest : public QObject {
    Q_OBJECT
  private slots:
    void each_branch_names_who_has_forgotten_its_damage() {
        Script s;
        const auto xid = s.xid(1);
        const auto payment = s.payment("INV-2042");
        s.all_yes(xid, payment);
        s.decide_commit(xid);
        const auto write = [&](base::NodeId node, const events::Record& record) {
            s.append(node, record);
            s.sync(node);
        };
        for (const auto node : {s.A, s.B}) {
            s.force(xid, payment, node, events::Outcome::abort);
            s.damage(xid, node, events::Outcome::commit);
        }
        write(s.A, ordered(xid, RecordKind::forget, "Ana Ruiz", OrderKind::forget, "the bank has paid"));
        write(s.B, ordered(xid, RecordKind::forget, "Ben Roth", OrderKind::forget, "the shop was paid in cash"));
        const auto signed_off = [&] {
            const view::View view = fold(s.log);
            QStringList texts;
            for (const auto& row : desk::evidenceRows(view, *view.find(xid), view.last_hlc(), feed::Session()))
                if (row.cells[4].text.startsWith(QStringLiteral("signed off"))) texts << row.cells[0].plate + u' ' + row.cells[4].text;
            return texts;
        };
        const QStringList both{QStringLiteral("A signed off by Ana Ruiz: the bank has paid"),
                               QStringLiteral("B signed off by Ben Roth: the shop was paid in cash")};
        QCOMPARE(signed_off(), both);
        write(s.A, ordered(xid, RecordKind::order, "Chen Li", OrderKind::note, "she has called"));
        QCOMPARE(signed_off(), both);
        const view::View view = fold(s.log);
        const auto t = view.find(xid);
        const QString words = desk::wordsOf(view, *t, advice::advise(view, *t), true).reason.plain();
        QVERIFY2(words.contains(QStringLiteral("By Ana Ruiz: the bank has paid. By Ben Roth: the shop was paid in cash.")),
                 qPrintable(words));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskSignedOffTest;
INDOUBT_TEST(DeskSignedOffTest);
#include "desk_signed_off_test.moc"
