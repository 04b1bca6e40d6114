// SPDX-License-Identifier: GPL-3.0-or-later
// Where the Desk offers an abort at the coordinator, it also says when the coordinator will time out by itself.
#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QtTest>

#include "client/fake_cluster.h"
#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "feed/queries/vote_time.h"
#include "places/desk/advice_pane.h"
#include "places/desk/facts_list.h"
#include "places/desk/many_pane.h"
#include "places/desk/whole_dialog.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/labels.h"

namespace indoubt::tests {

using namespace console;

class DeskGivesUpTest : public QObject {
    Q_OBJECT

    static QString wordsOf(const QWidget* part) {
        QStringList words;
        for (const auto* label : part->findChildren<QLabel*>())
            if (label->isVisibleTo(part)) words << label->text();
        return words.join(u'\n');
    }

    struct Collecting : Surroundings {
        Collecting() {
            executor->setClient(std::make_shared<FakeCluster>());
            feed::setVoteTime(*session, 12'000);
            auto made = collecting();
            payments.push_back(made->xid());
            made->fault("T", "hold YES from C to T");  // each fault holds one vote
            made->pay("INV-2043");
            payments.push_back(made->xid());
            made->passMs(1000);
            show({made->takeEvents(), made->xid(), 0});
        }
        ~Collecting() { executor->setClient(nullptr); }
        std::vector<base::Xid> payments;
    };

  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }
    void init() { QSettings().clear(); }

    void the_timeout_is_shown_for_one_payment_and_in_its_dialog() {
        Collecting at;
        desk::AdvicePane pane(at.context(), nullptr);
        pane.resize(260, 900);
        pane.show();
        QStringList next;
        for (const auto& [what, when] : pane.findChild<desk::FactsList*>(QStringLiteral("adviceNext"))->facts()) next << what + u'|' + when;
        QVERIFY2(!next.filter(QRegularExpression(QStringLiteral("^T times out and aborts\\|in 1[01] s$"))).isEmpty(),
                 qPrintable(next.join(u'\n')));
        auto* abort = pane.findChild<QPushButton*>(QStringLiteral("act.%1").arg(int(desk::Act::AbortAtCoordinator)));
        QVERIFY(abort);
        abort->click();
        const auto* dialog = pane.findChild<desk::WholeDialog*>();
        QVERIFY(dialog);
        QVERIFY2(wordsOf(dialog).contains(QStringLiteral("If votes are missing 12 s after a payment started")),
                 qPrintable(wordsOf(dialog)));
    }

    void the_timeout_is_shown_for_many_payments_and_in_their_dialog() {
        Collecting at;
        desk::ManyPane pane(at.context(), nullptr);
        pane.resize(1000, 800);
        pane.show();
        pane.setPayments(at.payments);
        QPushButton* abort = nullptr;
        QTRY_VERIFY((abort = pane.findChild<QPushButton*>(QStringLiteral("manyAct.0"))) != nullptr);
        QCOMPARE(abort->text(), QStringLiteral("Abort 2 at the coordinator..."));
        const auto says = [](const QWidget* part) {
            return wordsOf(part).contains(QStringLiteral("If votes are missing 12 s after a payment started"));
        };
        QVERIFY2(says(&pane), qPrintable(wordsOf(&pane)));
        abort->click();
        const QWidget* dialog = nullptr;
        QTRY_VERIFY((dialog = pane.findChild<QWidget*>(QStringLiteral("manyWhy"))) != nullptr);
        QVERIFY2(says(dialog), qPrintable(wordsOf(dialog)));
    }

    void an_unknown_timeout_is_not_shown() {
        Collecting at;
        feed::setVoteTime(*at.session, 0);
        QVERIFY(feed::givesUpText(*at.session).contains(QStringLiteral("when the vote timeout expires")));
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskGivesUpTest;
INDOUBT_TEST(DeskGivesUpTest);
#include "desk_gives_up_test.moc"
