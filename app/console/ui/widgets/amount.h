// SPDX-License-Identifier: GPL-3.0-or-later
// Money on screen: integer | fraction in 32 px | currency 11 px muted, so that decimal points of JPY, EUR and KWD stand in one
// column. Values are minor units and the currency's own number of digits; nothing here converts or rounds.
#pragma once
#include <QMetaType>
#include <QString>
#include <QWidget>

#include "ui/theme/fonts.h"

class QPainter;

namespace indoubt::console::theme {
struct Tokens;
}

namespace indoubt::console::widgets {

struct Amount {
    qint64 minor = 0;
    QString currency;
    int digits = 2;          // JPY 0, EUR 2, KWD 3
    // An instrument may have a code or a fraction that is too long for the columns. It is then shown as plain text.
    bool fitsColumns() const { return currency.size() <= 3 && digits <= 4; }
    bool operator==(const Amount&) const = default;
};
QString amountNumber(const Amount& amount, bool sign = false);     // "184,000", "120.00", "−120.00"
QString amountText(const Amount& amount, bool sign = false);       // "120.00 EUR"

// Paints right-aligned in `box`; `currency` false leaves the currency's column out.
struct AmountStyle {
    bool currency = true;
    bool sign = false;
    bool zeroAsDigit = false;  // "0" alone, muted, without a currency (an empty hold)
    QColor ink;                // invalid: text
    QColor currencyInk;        // invalid: muted
};
void paintAmount(QPainter& painter, const QRectF& box, const Amount& amount, const theme::Tokens& tokens, const AmountStyle& style = {});
// Where the decimal point of a number that wide before it stands. It leaves its column only where the number would be cut.
qreal amountPoint(const QRectF& box, const QFont& font, const Amount& amount, const AmountStyle& style = {});
qreal amountWidth(const QFont& font, const Amount& amount, bool currency = true);  // with its point in the column
inline constexpr int amountCurrencyColumn = 30;  // directly after the fraction's 32; three fraction digits leave 4 px
inline constexpr int amountGap = 4;              // the least between a number and its currency
inline constexpr int amountBehind = 44;          // from the end of a number with two decimals to that of its cell

// The same as a widget. `role` gives the number's type; in a heading (Title) the currency follows at once, not in a column.
class AmountLabel : public QWidget {
    Q_OBJECT
  public:
    explicit AmountLabel(const Amount& amount = {}, theme::TextRole role = theme::TextRole::Body, QWidget* parent = nullptr);
    void setAmount(const Amount& amount);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

  protected:
    void paintEvent(QPaintEvent*) override;

  private:
    Amount m_amount;
    theme::TextRole m_role;
};

}  // namespace indoubt::console::widgets

Q_DECLARE_METATYPE(indoubt::console::widgets::Amount)
