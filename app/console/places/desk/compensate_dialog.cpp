// SPDX-License-Identifier: GPL-3.0-or-later
#include <QLineEdit>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "places/desk/force_dialog.h"
#include "places/desk/words.h"
#include "ui/theme/metrics.h"
#include "view/fold/outcomes/damage.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::desk {

using feed::qs;

CompensateDialog::CompensateDialog(const feed::Context& context, const base::Xid& xid, base::NodeId branch, QWidget* parent)
    : CaseDialog(context, xid, "compensate", tr("Compensate the damage at %1").arg(feed::nodeTitle(context.feed->view(), branch)), parent),
      m_branch(branch) {
    setMinimumWidth(720);
    m_owed = owed();
    const bool commit = m_payment && m_payment->decision == events::Outcome::commit;
    addWords(widgets::Markup::of(commit ? tr("The decision for <b>%1</b> is COMMIT, but this branch was forced to roll back. The "
                                             "missing entries will be posted as part of the same payment.")
                                        : tr("The decision for <b>%1</b> is ABORT, but this branch was forced to commit. Its entries "
                                             "will be reversed as part of the same payment."),
                                 m_reference));
    addBookings(m_owed);
    addWords(tr("The entries are posted atomically. If funds are insufficient or locked, the bank rejects them and nothing changes."));
    addReasonAndTicket();
    endRow();
    setButtons(tr("Cancel"), tr("Post entries"), true);
    confirmWith(m_reason, m_ticket);
    connect(context.feed, &feed::Feed::advanced, this, &CompensateDialog::review);
}

std::vector<events::Leg> CompensateDialog::owed() const {
    const auto transaction = m_context.feed->view().find(m_xid);
    auto legs = transaction ? view::owed(*transaction) : std::vector<events::Leg>{};
    std::erase_if(legs, [this](const events::Leg& leg) { return leg.node != m_branch; });
    return legs;
}

void CompensateDialog::addBookings(const std::vector<events::Leg>& owed) {
    const auto money = [](std::int64_t minor, base::Currency currency, bool sign = false) { return widgets::Cell{feed::amountText(minor, currency, sign)}; };
    QList<widgets::CellRow> rows;
    for (const auto& leg : owed) {
        const auto account = m_context.feed->view().account(leg.node, leg.name());
        const auto currency = leg.amount.currency;
        widgets::Cell name, unknown;
        name.text = account && !account->holder.empty() ? qs(account->holder) : feed::accountText(leg.account, *m_context.session);
        name.tail = feed::nodeTitle(m_context.feed->view(), leg.node);
        unknown.text = tr("unknown");
        rows << widgets::CellRow{{name, account ? money(account->posted_minor, currency) : unknown, money(leg.signed_minor(), currency, true),
                                  account ? money(account->posted_minor + leg.signed_minor(), currency) : unknown}};
    }
    auto* model = new widgets::CellsModel({{"account", tr("account"), -1},
                                           {"balance", tr("balance"), 128, Qt::AlignRight},
                                           {"to_book", tr("correction"), 128, Qt::AlignRight},
                                           {"then", tr("new balance"), 128, Qt::AlignRight}},
                                          this);
    model->setRows(rows);
    auto* table = new widgets::DataTable("compensateBookings", tr("Correcting entries"), model, this);
    table->setFocusPolicy(Qt::TabFocus);
    table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table->setFixedHeight(theme::grid::tableHead + static_cast<int>(rows.size()) * theme::grid::row + 1);
    body()->addWidget(table);
}

// Somebody else may have done it meanwhile.
void CompensateDialog::review() {
    if (owed() != m_owed) setBlockedWhy(tr("The required correction has changed. Close this dialog and review the payment."));
}

}  // namespace indoubt::console::desk
