// SPDX-License-Identifier: GPL-3.0-or-later
// Previews the balances after each decision, if the operator waits or forces an outcome at one bank. It sends nothing. GUI thread.
#pragma once
#include <optional>
#include <vector>

#include "places/desk/case_facts.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QComboBox;

namespace indoubt::console::desk {

class WhatIfPane : public widgets::Pane {
    Q_OBJECT
  public:
    WhatIfPane(const feed::Context& context, QWidget* parent);
    void showFor(const view::TransactionPtr& payment);
    void preview(const Force& force);
    void setNarrow(bool narrow);

  private:
    void refresh();
    std::optional<Force> offerChoices(const std::vector<base::NodeId>& banks);
    QString consequence(const WhatIf& what, const std::optional<Force>& force) const;

    feed::Context m_context;
    view::TransactionPtr m_payment;
    std::int64_t m_askedHlc = 0;  // of the request for approval that is previewed; 0: none
    base::NodeId m_bank;
    std::vector<base::NodeId> m_banks;  // as listed
    QComboBox* m_bankBox;
    widgets::SegmentedControl* m_choice;
    widgets::CellsModel* m_model;
    widgets::DataTable* m_table;
    widgets::TextLabel* m_words;
    bool m_narrow = false;
};

// A narrow table has no room for the bank after an account holder's name.
QList<widgets::CellRow> withoutBanks(QList<widgets::CellRow> rows, bool narrow);

}  // namespace indoubt::console::desk
