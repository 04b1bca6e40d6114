// SPDX-License-Identifier: GPL-3.0-or-later
// The preview or the result of a request, as the resolve dialog shows it. Every transaction of the request has one row. Any thread.
#pragma once
#include <vector>

#include "places/xa/fact_list.h"
#include "ui/widgets/cells_model.h"
#include "xa/recovery/recovery.h"

namespace indoubt::console::xa {

struct Outcomes {
    QList<Line> summary;
    QList<widgets::CellRow> rows;  // id, global id, outcome and remark; those that need attention come first
    // Only of a preview:
    std::vector<recovery::Request::Target> accepted;
    QList<widgets::CellRow> skipped;
    std::size_t commits = 0;  // of the accepted transactions
    bool namesakeConflict = false;
    bool vanished = false;  // an accepted transaction has a branch whose outcome the request would state
};

Outcomes previewOf(const std::vector<recovery::Outcome>& outcomes, const recovery::Request& request);
Outcomes resultOf(const std::vector<recovery::Outcome>& outcomes, const QList<widgets::CellRow>& skipped);

}  // namespace indoubt::console::xa
