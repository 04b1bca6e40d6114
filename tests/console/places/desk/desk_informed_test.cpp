// SPDX-License-Identifier: GPL-3.0-or-later
// The Desk shows how the customer was informed once an operator has recorded it.
#include <QLabel>
#include <QPushButton>

#include "console/feed/feed_support.h"
#include "console/support/pictures.h"
#include "places/desk/advice_pane.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "view/advice/customer.h"

using namespace indoubt;
using namespace indoubt::console;

class DeskInformedTest : public QObject {
    Q_OBJECT

  private slots:
    void initTestCase() {
        theme::Theme::install(*qApp, theme::ThemeChoice::Light);
        QVERIFY(m_fed.start());
    }

    void one_click_records_how_the_customer_was_informed() {
        QVERIFY(m_fed.cluster().client().add_fault("drop COMMIT from T to B always", "Ana").ok());
        const auto paid = m_fed.cluster().client().submit(tests::story_payment("INV-7", 100, 10), std::nullopt, client::Wait::decided);
        QVERIFY(paid.ok());
        // The customer message changes until the debtor's bank has committed.
        const auto debited = [&] {
            const auto payment = m_fed.feed().view().find(paid->xid);
            return payment && payment->decision == events::Outcome::commit && payment->held_minor() == 0;
        };
        QTRY_VERIFY_WITH_TIMEOUT(debited(), 10'000);
        m_fed.selection().selectPayment(paid->xid);
        desk::AdvicePane pane(m_fed.context(), nullptr);
        pane.resize(360, 900);
        pane.show();
        connect(&m_fed.feed(), &feed::Feed::advanced, &pane, &desk::AdvicePane::refresh);
        pane.refresh();
        auto* button = pane.findChild<QPushButton*>(QStringLiteral("markCustomerInformed"));
        auto* informed = pane.findChild<QLabel*>(QStringLiteral("customerInformed"));
        QTRY_VERIFY_WITH_TIMEOUT(button->isEnabled(), 10'000);
        QVERIFY(!informed->isVisible());
        const auto words = advice::customer_words(m_fed.feed().view(), *m_fed.feed().view().find(paid->xid));
        QTest::mouseClick(button, Qt::LeftButton);
        const QString me = QString::fromStdString(m_fed.session().actor());
        QTRY_VERIFY_WITH_TIMEOUT(informed->isVisible() && informed->text().contains(me + QStringLiteral(" gave the customer this message")),
                                 10'000);
        QTRY_COMPARE(tests::cutTexts(pane), QStringList());  // the column scrolls to its new length a moment later
        tests::keepPicture(pane.grab().toImage(), QStringLiteral("told"));
        const auto shown = m_fed.cluster().client().show(paid->xid);
        QVERIFY(shown.ok() && (*shown)->order);
        QCOMPARE((*shown)->order->facts.informed, words);
    }

  private:
    tests::FedCluster m_fed;
};

INDOUBT_TEST(DeskInformedTest);
#include "desk_informed_test.moc"
