// SPDX-License-Identifier: GPL-3.0-or-later
// The selected account's settings, and the buttons that open the dialogs to change them.
#pragma once
#include <QWidget>
#include <optional>

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::money {

class AccountBar : public QWidget {
    Q_OBJECT
  public:
    AccountBar(const feed::Context& context, QWidget* parent);
    void show(const std::optional<view::AccountRow>& row);  // none: there is nothing to change
    QList<QPushButton*> buttons() const { return {m_freeze, m_change, m_close}; }

  private:
    template <class Dialog>
    QPushButton* addButton(const char* name, const QString& text);
    QString whyNotChange() const;
    QString whyNotFreeze() const;

    feed::Context m_context;
    std::optional<view::AccountRow> m_row;
    widgets::ElidedLabel* m_words;
    QPushButton *m_freeze, *m_change, *m_close;
};

// "frozen; credit line 500.00 EUR"; empty if all settings are the defaults.
QString settingsText(const view::AccountRow& row);

}  // namespace indoubt::console::money
