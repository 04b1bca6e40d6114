// SPDX-License-Identifier: GPL-3.0-or-later
// The model of holds, histories and sums: a CellsModel whose lines name their payment, node and account, and may wait for the hand.
#pragma once
#include <vector>

#include "base/ids.h"
#include "base/money.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::money {

using widgets::Cell;
Cell amountCell(std::int64_t minor, base::Currency currency, bool sign = false);

struct Line : widgets::CellRow {
    base::Xid xid;  // selected with the line
    base::NodeId node;
    std::string account;
};

class ListModel : public widgets::CellsModel {
    Q_OBJECT
  public:
    using CellsModel::CellsModel;
    void setLines(std::vector<Line> lines);
    // The same for a live table: under a hand its lines keep their places, and what is new waits until it has gone.
    void setLines(std::vector<Line> lines, widgets::DataTable* table);
    const Line* line(int row) const;

  private:
    std::vector<Line> m_lines;
};

}  // namespace indoubt::console::money
