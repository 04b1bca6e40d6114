// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the cluster's users, their permissions and the four-eyes approval threshold for forced outcomes. Every user can read it, and an
// administrator changes the users and the threshold of each currency. GUI thread.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::widgets {
class CellsModel;
class DataTable;
}  // namespace indoubt::console::widgets

namespace indoubt::console::shell {

class UsersDialog : public widgets::DialogFrame {
    Q_OBJECT
  public:
    UsersDialog(const feed::Context& context, QWidget* parent);

  private:
    void addUserButtons();
    const view::Person* selectedUser() const;  // null for the cluster owner
    void showPeople();
    void review();
    void carryOut();
    // The input as it is sent to the cluster. A negative amount disables approval for that currency.
    base::Result<events::Amount> typed() const;

    feed::Context m_context;
    widgets::CellsModel* m_users;
    widgets::DataTable* m_table;
    widgets::TextLabel* m_limits;
    QList<QPushButton*> m_buttons;  // All but the first need a selected user.
    QLineEdit *m_amount, *m_currency, *m_reason;
};

}  // namespace indoubt::console::shell
