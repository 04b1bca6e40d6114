// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/timeline/legs_preview.h"

#include <QVBoxLayout>
#include <algorithm>

#include "events/clearing_leg.h"
#include "feed/text/wording.h"
#include "payments/types/file.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/delegates.h"

namespace indoubt::console::timeline {

using widgets::Tone;

base::Result<types::Type> readType(const client::PaymentType& type) {
    types::Book before;  // stubs for the preceding types, which the line only names
    for (const std::string& name : type.after) before.types.push_back({name});
    const auto book = types::read_types(type.line, before);
    if (!book) return book.error();
    const types::Type* found = book->find(type.name);
    if (!found) return base::not_found(base::verbatim(type.name));
    return *found;
}

std::int64_t feesOf(const events::Payment& payment) {
    std::int64_t sum = 0;
    for (const events::Leg& leg : payment.legs)
        if (leg.kind == events::LegKind::fee) sum += leg.amount.minor;
    return sum;
}

LegsPreview::LegsPreview(const feed::Context& context, QWidget* parent) : QWidget(parent), m_context(context) {
    m_model = new widgets::CellsModel(
        {{"who", tr("account", "of a leg"), -1}, {"does", tr("leg", "of a leg"), 130}, {"amount", tr("amount"), 150, Qt::AlignRight}},
        this);
    m_table = new widgets::DataTable("legsPreview", tr("Payment legs"), m_model, this);
    m_table->setStretchMinimum(120);
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    m_table->setItemDelegateForColumn(2, new widgets::AmountDelegate(m_table));
    theme::tight<QVBoxLayout>(this)->addWidget(m_table);
}

void LegsPreview::keepRoomFor(std::size_t legs) {
    constexpr std::size_t shown_most = 8;
    setFixedHeight(theme::grid::tableHead + static_cast<int>(std::min(legs, shown_most)) * theme::grid::row);
    m_table->setFocusPolicy(legs > shown_most ? Qt::StrongFocus : Qt::NoFocus);  // to scroll it
}

void LegsPreview::showLegs(const events::Payment& payment) {
    const view::View& view = m_context.feed->newest();
    QList<widgets::CellRow> rows;
    for (const events::Leg& leg : payment.legs) {
        const auto account = view.account(leg.node, leg.name());
        const QString bank = feed::nodeTitle(view, leg.node);
        widgets::Cell who{
            account && !account->holder.empty() ? feed::qs(account->holder) : feed::accountText(leg.name(), *m_context.session),
            Tone::Reference};
        who.tail = bank;
        if (events::is_own_name(leg.account)) who.text = bank, who.tail = feed::qs(leg.account);
        const bool frees = leg.kind == events::LegKind::own_out && leg.account.starts_with(types::own_account(leg.node, "reserved"));
        const QString does = frees                              ? tr("release")
                             : events::takes(leg.kind)          ? tr("debit")
                             : leg.kind == events::LegKind::fee ? tr("fee")
                             : events::gives(leg.kind)          ? tr("credit")
                                                                : tr("check only");
        widgets::Cell amount;
        if (leg.moves_money()) {
            amount.text = feed::amountText(leg.amount.minor, leg.amount.currency);
            amount.amount = feed::amountOf(leg.amount);
        }
        rows << widgets::CellRow{{who, {does}, amount}};
    }
    if (rows.empty()) rows << widgets::CellRow{{{tr("No preview yet"), Tone::Muted}, {}, {}}};
    m_model->setRows(rows);
}

}  // namespace indoubt::console::timeline
