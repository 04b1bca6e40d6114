// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/account_field.h"

#include <QCompleter>

#include "feed/text/wording.h"

namespace indoubt::console::money {

AccountField::AccountField(const feed::Context& context) {
    constexpr std::size_t offeredMax = 2000;
    const view::View& view = context.feed->newest();
    QStringList labels;
    const auto offer = [&](const view::AccountRow& row) {
        QString label = QStringList{feed::qs(row.node.name()), feed::accountText(row.account, *context.session), feed::qs(row.holder)}.join(
            QStringLiteral(" · "));
        if (row.currency.is_instrument()) label += QStringLiteral(" · ") + feed::qs(row.currency.code());
        while (m_offered.contains(label)) label += u' ';  // Masked numbers can look alike.
        m_offered.insert(label, {row.account, row.node.name()});
        labels << label;
    };
    const auto selected = view.account(context.selection->node(), context.selection->account().toStdString());
    if (selected) offer(*selected);
    for (const view::AccountRow& row : view.accounts(offeredMax))
        if (!selected || row.node != selected->node || row.account != selected->account) offer(row);
    auto* completer = new QCompleter(labels, this);
    completer->setFilterMode(Qt::MatchContains);
    completer->setCaseSensitivity(Qt::CaseInsensitive);
    setCompleter(completer);
    setPlaceholderText(tr("type its number or its holder"));
    if (selected) setText(labels.first());
}

}  // namespace indoubt::console::money
