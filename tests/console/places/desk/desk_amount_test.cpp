// SPDX-License-Identifier: GPL-3.0-or-later
// The amount that is typed before an outcome is forced.
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QtTest>

#include "console/places/desk/desk_cases.h"
#include "console/places/timeline/timeline_scenes.h"
#include "places/desk/force_dialog.h"
#include "support/test_main.h"
#include "ui/theme/theme.h"

namespace indoubt::tests {

using namespace console;

class DeskAmountTest : public QObject {
    Q_OBJECT
  private slots:
    void initTestCase() { theme::Theme::install(*qApp, theme::ThemeChoice::Light); }

    void the_amount_may_be_typed_as_one_writes_it_and_the_dialog_says_which() {
        auto made = undetermined();
        Surroundings fed;
        fed.show(Trace{made->takeEvents(), made->xid(), 0});
        desk::ForceDialog dialog(fed.context(), made->xid(), {base::NodeId::of("A"), events::Outcome::abort}, nullptr);
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        QCOMPARE(dialog.actButton()->accessibleDescription(), QStringLiteral("To continue, fill in \"Reason\"."));
        dialog.findChild<QLineEdit*>(QStringLiteral("forceReason"))->setText(QStringLiteral("customer waits"));
        dialog.findChild<QComboBox*>()->setCurrentIndex(1);
        auto* typed = dialog.findChild<QLineEdit*>(QStringLiteral("forceAmount"));
        typed->setText(QStringLiteral("12"));
        QVERIFY(!dialog.actButton()->isEnabled());
        QCOMPARE(dialog.actButton()->accessibleDescription(), QStringLiteral("To continue, type 120.00 in \"Confirm amount (EUR)\"."));
        for (const char* right : {"120", "120.0", "120.00", " 120.00 ", "120,00"}) {
            typed->setText(QLatin1String(right));
            QVERIFY2(dialog.actButton()->isEnabled(), right);
        }
        for (const char* wrong : {"", "1200", "120.01", "120,01", "1,20.00", "12", "-120"}) {
            typed->setText(QLatin1String(wrong));
            QVERIFY2(!dialog.actButton()->isEnabled(), wrong);
        }
    }
};

}  // namespace indoubt::tests

using indoubt::tests::DeskAmountTest;
INDOUBT_TEST(DeskAmountTest);
#include "desk_amount_test.moc"
