// SPDX-License-Identifier: GPL-3.0-or-later
// In a column that is too narrow, an amount's number and currency stay separate.
#include <QImage>
#include <QPainter>

#include "support/test_main.h"
#include "ui/theme/theme.h"
#include "ui/widgets/amount.h"

using namespace indoubt::console;

class WidgetsAmountTest : public QObject {
    Q_OBJECT
  private slots:
    void a_number_and_its_currency_never_touch_data() {
        QTest::addColumn<widgets::Amount>("amount");
        QTest::newRow("hundreds") << widgets::Amount{12'000, "EUR", 2};
        QTest::newRow("thousands") << widgets::Amount{100'000, "EUR", 2};
        QTest::newRow("ten thousands") << widgets::Amount{1'000'000, "EUR", 2};
        QTest::newRow("three digits") << widgets::Amount{1'000'000, "KWD", 3};
    }
    void a_number_and_its_currency_never_touch() {
        QFETCH(widgets::Amount, amount);
        QImage image(88, 24, QImage::Format_RGB32);
        image.fill(Qt::white);
        {
            QPainter painter(&image);
            painter.setFont(theme::font(theme::TextRole::Body));
            widgets::AmountStyle style;
            style.ink = Qt::black;
            style.currencyInk = Qt::red;
            widgets::paintAmount(painter, image.rect(), amount, theme::Tokens::light(), style);
        }
        int number = -1, currency = image.width();
        for (int x = 0; x < image.width(); ++x)
            for (int y = 0; y < image.height(); ++y) {
                const QColor ink = image.pixelColor(x, y);
                if (ink.red() < 160)
                    number = std::max(number, x);
                else if (ink.green() < 160)
                    currency = std::min(currency, x);
            }
        QVERIFY2(number > 0 && currency < image.width(), "both are there");
        QVERIFY2(currency - number >= 3, qPrintable(QString::number(currency - number)));
    }
};

INDOUBT_TEST(WidgetsAmountTest);
#include "widgets_amount_test.moc"
