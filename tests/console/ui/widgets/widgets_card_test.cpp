// SPDX-License-Identifier: GPL-3.0-or-later
// A cause's card has a button for each safe step, in a pane of fixed width.
#include <QLayout>
#include <QPushButton>

#include "console/support/pictures.h"
#include "support/test_main.h"
#include "ui/widgets/cards.h"

using namespace indoubt;

class WidgetsCardTest : public QObject {
    Q_OBJECT
  private slots:
    void buttons_that_do_not_fit_wrap_to_the_next_line() {
        QWidget pane;
        pane.resize(700, 400);
        auto* card = new console::widgets::CauseCard(&pane);
        card->setText({console::theme::Glyph::Crash, "T down", "41 s", "312 payments", {}, {}, "Bring T back.", {}});
        for (const char* label : {"Restart T", "Heal all", "Single payments"}) card->addAction(label);
        pane.show();
        const auto lines = [&](int width) {
            card->setGeometry(0, 0, width, card->heightForWidth(width));
            card->layout()->activate();
            QSet<int> tops;
            for (const auto* button : card->actions()) tops << button->y();
            return tops.size();
        };
        QCOMPARE(lines(700), 1);
        const int low = card->height();
        QCOMPARE(lines(270), 2);
        QVERIFY(card->height() >= low + card->actions().first()->height());
        QCOMPARE(tests::cutTexts(pane), QStringList());
    }
};

INDOUBT_TEST(WidgetsCardTest);
#include "widgets_card_test.moc"
