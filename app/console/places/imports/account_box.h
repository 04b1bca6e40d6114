// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses an account by a part of its holder, number or bank. The field's text determines the choice, so text that matches no item chooses
// nothing.
#pragma once
#include <QComboBox>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::imports {

class AccountBox : public QComboBox {
    Q_OBJECT
  public:
    AccountBox(const QString& name, QWidget* parent);
    // Appends the accounts in order, each with its index in `accounts` as item data.
    void addAccounts(const feed::Context& context, const std::vector<view::AccountRow>& accounts);
    bool unfinished() const { return currentText() != itemText(currentIndex()); }

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    int meant() const;
};

}  // namespace indoubt::console::imports
