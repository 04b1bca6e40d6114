// SPDX-License-Identifier: GPL-3.0-or-later
// What is special about the chosen account, and the switches and buttons that change it. They show what is known: they move once the order
// is on record.
#pragma once
#include <QWidget>
#include <optional>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QCheckBox;
class QPushButton;

namespace indoubt::console::money {

class AccountBar : public QWidget {
    Q_OBJECT
  public:
    AccountBar(const feed::Context& context, QWidget* parent);
    void show(const std::optional<view::AccountRow>& row);  // none: there is nothing to change

  private:
    void order(const events::AccountSettings& settings);
    void showAgain();
    void change();
    void close();

    feed::Context m_context;
    std::optional<view::AccountRow> m_row;
    QCheckBox* m_alone;
    widgets::ElidedLabel* m_words;
    QPushButton *m_change, *m_close;
    bool m_setting = false;  // an order is on its way
};

// "frozen; credit line 500.00 EUR"; empty: nothing is special.
QString settingsText(const view::AccountRow& row);

}  // namespace indoubt::console::money
