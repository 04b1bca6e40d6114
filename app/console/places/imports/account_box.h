// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses an account by typing a part of it: its holder, its number, its bank. What is meant is what the field says: words that are no
// item choose nothing.
#pragma once
#include <QComboBox>
#include <vector>

#include "feed/stream/place.h"

namespace indoubt::console::imports {

class AccountBox : public QComboBox {
    Q_OBJECT
  public:
    AccountBox(const QString& name, QWidget* parent);
    // In their order, with their places among `accounts` as data. What was there stays in front.
    void addAccounts(const feed::Context& context, const std::vector<view::AccountRow>& accounts);
    bool unfinished() const { return currentText() != itemText(currentIndex()); }

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    int meant() const;
};

}  // namespace indoubt::console::imports
