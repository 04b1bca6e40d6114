// SPDX-License-Identifier: GPL-3.0-or-later
// What stands above the results of the Desk's search: the accounts that it found, and how its words were read.
#pragma once
#include <QList>
#include <vector>

#include "feed/queries/payment_search.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::desk {

class SearchSummary : public widgets::Surface {
    Q_OBJECT
  public:
    SearchSummary(const feed::Context& context, const feed::PaymentSearch& search, QWidget* parent);
    void refresh();

  private:
    feed::Context m_context;
    const feed::PaymentSearch& m_search;
    QList<widgets::CountRow*> m_accounts;
    widgets::TextLabel* m_words;
};

}  // namespace indoubt::console::desk
