// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/postings_dialog.h"

#include <QLineEdit>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

using feed::qs;

PostingsDialog::PostingsDialog(const feed::Context& context, base::NodeId node, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(),
                  tr("Postings at %1").arg(feed::nodeTitle(context.feed->newest(), node)), parent),
      m_context(context),
      m_bic(context.feed->newest().node(node)->bic),
      m_postings(new widgets::CellsModel({{"time", tr("time"), 150, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                          {"payment", tr("payment"), 184, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                          {"reference", tr("reference"), -1, Qt::AlignLeft, widgets::Tone::Reference},
                                          {"amount", tr("amount"), 150, Qt::AlignRight}},
                                         this)),
      m_account(addField(tr("Account"))) {
    setObjectName("postingsDialog");
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(720);
    m_account->setObjectName("postingsAccount");
    auto* table = new widgets::DataTable("externalPostings", tr("Postings to this account"), m_postings, this);
    table->setFixedHeight(theme::grid::tableHead + 10 * theme::grid::row + 1);
    body()->addWidget(table);
    m_words = addWords(tr("The balance and the postings of other applications are unknown."));
    setSafeButton(tr("Close"));
    setActButton(tr("Show postings"), false);
    connect(this, &DialogFrame::acted, this, &PostingsDialog::read);
}

void PostingsDialog::read() {
    constexpr std::size_t rowsMax = 1000;
    std::string account = m_account->text().trimmed().toStdString();
    if (!account.ends_with("@" + m_bic)) account += "@" + m_bic;
    setBusy(true, tr("Reading the history..."));
    m_context.executor->run(
        this, {}, [account](client::OperatorClient& client) { return client::external_history(client, account, rowsMax); },
        [this](const base::Result<std::optional<client::ExternalHistory>>& history) {
            setBusy(false);
            showHistory(history ? history->value_or(client::ExternalHistory()) : client::ExternalHistory());
            if (!history) m_words->setText(feed::errorText(history.error()));
        });
}

void PostingsDialog::showHistory(const client::ExternalHistory& history) {
    QList<widgets::CellRow> rows;
    for (auto posting = history.postings.rbegin(); posting != history.postings.rend(); ++posting)
        rows << widgets::CellRow{{{feed::timeText(posting->hlc, m_context.session->zone(), feed::Precision::Seconds)},
                                  {qs(posting->xid.short_text())},
                                  {.text = qs(posting->reference), .tail = posting->compensates ? tr("compensation") : QString()},
                                  {feed::amountText(posting->amount.minor, posting->amount.currency, true)}}};
    m_postings->setRows(rows);
    QStringList words{tr("The balance and the postings of other applications are unknown.")};
    if (history.more) words << tr("Only the newest %1 are listed.").arg(feed::countText(rows.size()));
    if (!history.complete_until.exact())
        words << tr("Recent postings may be missing.");
    else if (rows.isEmpty())
        words << tr("Indoubt has made no postings to this account.");
    m_words->setText(words.join(u' '));
}

}  // namespace indoubt::console::shell
