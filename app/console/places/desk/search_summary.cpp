// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/search_summary.h"

#include <QVBoxLayout>

#include "feed/actions/customer_links.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::desk {

SearchSummary::SearchSummary(const feed::Context& context, const feed::PaymentSearch& search, QWidget* parent)
    : Surface(parent),
      m_context(context),
      m_search(search),
      m_words(widgets::wrappedLabel("deskSearchWords", theme::TextRole::Small, widgets::Ink::Text, this)) {
    auto* lines = theme::tight<QVBoxLayout>(this);
    for (std::size_t i = 0; i < view::FoundAccounts::rows_max; ++i) {
        auto* row = new widgets::CountRow(theme::Glyph::Person, {}, this);
        row->setObjectName(QStringLiteral("deskAccount.%1").arg(i));
        row->setCheckable(false);
        connect(row, &QAbstractButton::clicked, this, [this, i] {
            if (const auto& found = m_search.accounts().rows; i < found.size())
                feed::openCustomer(m_context, found[i].node, found[i].account);
        });
        lines->addWidget(row);
        m_accounts << row;
    }
    m_words->setContentsMargins(theme::grid::pad, 6, theme::grid::cellPad, 6);
    lines->addWidget(m_words);
    refresh();
}

void SearchSummary::refresh() {
    constexpr qsizetype number_shown = 9;
    const view::FoundAccounts& found = m_search.accounts();
    for (std::size_t i = 0; i < view::FoundAccounts::rows_max; ++i) {
        auto* row = m_accounts[static_cast<qsizetype>(i)];
        row->setVisible(i < found.rows.size());
        if (i >= found.rows.size()) continue;
        const view::AccountRow& account = found.rows[i];
        const QString number = feed::accountText(account.account, *m_context.session);
        const QString tail = number.size() > number_shown ? QStringLiteral("…") + QString(number).remove(u' ').right(4) : number;
        row->setText(account.holder.empty() ? number : feed::qs(account.holder));
        row->setShortcut({});  // An ampersand in a name is not a mnemonic.
        row->setValue(tail);
        row->setToolTip(tr("Open the account %1 at %2").arg(number, feed::nodeTitle(m_context.feed->view(), account.node)));
    }
    QStringList sentences;
    if (found.total > found.rows.size())
        sentences << tr("Showing %1 of %2 accounts.").arg(feed::countText(found.rows.size()), feed::countText(found.total));
    sentences << m_search.explanation();
    m_words->setText(sentences.join(u' ').trimmed());
    m_words->setVisible(!m_words->text().isEmpty());
}

}  // namespace indoubt::console::desk
