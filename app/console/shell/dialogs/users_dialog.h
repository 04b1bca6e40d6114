// SPDX-License-Identifier: GPL-3.0-or-later
// Who may do what at this cluster, and above which amount a forced outcome takes two people. Everybody reads it here; who may administer
// sets the amount, one for each currency. GUI thread.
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
    void showPeople();
    void review();
    void carryOut();
    // What is typed, as the cluster is asked for it: below 0 nobody is needed in that currency.
    base::Result<events::Amount> typed() const;

    feed::Context m_context;
    widgets::CellsModel* m_users;
    widgets::DataTable* m_table;
    widgets::TextLabel* m_limits;
    QLineEdit *m_amount, *m_currency, *m_reason;
};

}  // namespace indoubt::console::shell
