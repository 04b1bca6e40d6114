// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/desk/difference_list.h"

#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>
#include <span>

#include "client/api/operator_client.h"
#include "client/api/statement_calls.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cards.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/dialog_frame.h"

namespace indoubt::console::desk {
namespace {

constexpr std::size_t difference_rows_max = 1000;

}  // namespace

QString DifferenceList::differenceText(const statements::DifferenceRow& row) {
    const QString stated = feed::amountText(row.difference.statement_minor, row.currency),
                  posted = feed::amountText(row.difference.ledger_minor, row.currency);
    switch (row.difference.kind) {
        case events::DifferenceKind::only_in_statement:
            return tr("The statement has an entry of %1 that the ledger lacks.").arg(stated);
        case events::DifferenceKind::only_in_ledger:
            return tr("The ledger has a posting of %1 that the statement lacks.").arg(posted);
        case events::DifferenceKind::amount:
            return tr("The statement has %1, but the ledger has %2.").arg(stated, posted);
        case events::DifferenceKind::balance:
            return tr("The statement opens with %1, but the ledger and earlier differences add up to %2.").arg(stated, posted);
        case events::DifferenceKind::other_account:
            return feed::localized(statements::other_account_text(row.difference));
    }
    return {};
}

DifferenceList::DifferenceList(const feed::Context& context, QWidget* parent)
    : WorkList(QStringLiteral("differences"), tr("Statement differences"), theme::Glyph::Undetermined, parent),
      m_context(context),
      m_problem(tr("Loading...")) {
    setObjectName(QStringLiteral("differenceList"));
    m_head = new widgets::PaneHead(tr("Statement differences"), this);
    const auto addButton = [this](const char* name, const QString& text, auto clicked) {
        QPushButton* button = widgets::headButton(name, text, m_head);
        connect(button, &QPushButton::clicked, this, clicked);
        return button;
    };
    m_payment = addButton("differences.payment", tr("Show payment"), [this] {
        if (const auto* row = selected()) m_context.navigator->openPayment(QStringLiteral("desk"), base::Xid(row->difference.entry.xid));
    });
    m_resolveAll = addButton("differences.resolveAll", tr("Resolve all in statement..."), [this] { confirm(true); });
    m_resolve = addButton("differences.resolve", tr("Resolve..."), [this] { confirm(false); });
    m_rows = new widgets::CellsModel({{"day", tr("day"), 96},
                                      {"account", tr("account"), 210},
                                      {"kind", tr("difference"), 132},
                                      {"reference", tr("reference"), -1},
                                      {"statement", tr("statement"), 136, Qt::AlignRight},
                                      {"ledger", tr("ledger"), 136, Qt::AlignRight}},
                                     this);
    m_table = new widgets::DataTable("differenceTable", tr("Statement differences"), m_rows, this);
    m_table->setGivingWay({m_table->columnOf("kind"), m_table->columnOf("account")});
    m_table->sortByHead();
    setFocusProxy(m_table);
    m_empty = new widgets::EmptyState(m_table->viewport());
    m_empty->followParent(8, 130);
    connect(m_empty->setAction(tr("Reconcile a statement...")), &QPushButton::clicked, this,
            [this] { m_context.navigator->run(QStringLiteral("statement.reconcile")); });
    m_summary = widgets::wrappedLabel("differenceSummary", theme::TextRole::Body, widgets::Ink::Text, this);
    m_summary->setContentsMargins(12, 10, 12, 10);
    auto* outer = theme::tight<QVBoxLayout>(this);
    outer->addWidget(m_head);
    outer->addWidget(m_table, 1);
    outer->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    outer->addWidget(m_summary);
    connect(m_table, &widgets::DataTable::rowChosen, this, &DifferenceList::showSelected);
    connect(m_table, &widgets::DataTable::rowActivated, m_payment, &QPushButton::click);
    connect(context.session, &feed::Session::preferencesChanged, this, &DifferenceList::showRows);
    connect(context.feed, &feed::Feed::advanced, this, [this](const feed::FeedDelta& delta) {
        if (!delta.restarted) return;
        m_poller.restart();
        m_problem = tr("Loading...");
        m_open.clear();
        showRows();
    });
}

void DifferenceList::refresh() {
    showSelected();
    if (m_context.executor->hasClient()) m_poller.poll();
}

void DifferenceList::load() {
    m_context.executor->run(
        this, {}, [](client::OperatorClient& client) { return client.statement_calls().differences({}); },
        m_poller.call([this](const base::Result<statements::DifferenceList>& list) {
            const QString cause = list ? feed::localized(list->incomplete) : feed::errorText(list.error());
            m_problem = cause.isEmpty() ? cause : tr("The list may be incomplete: %1").arg(cause);
            if (!list || list->rows == m_open) return showSelected();
            m_open = list->rows;
            showRows();
        }));
}

void DifferenceList::showRows() {
    const auto shown = std::span(m_open).first(std::min(m_open.size(), difference_rows_max));
    QList<widgets::CellRow> rows;
    for (const statements::DifferenceRow& row : shown) {
        const events::Difference& one = row.difference;
        const auto amount = [&](std::int64_t minor, events::DifferenceKind absent) {
            return one.kind == absent ? widgets::Cell{} : widgets::Cell{.text = feed::amountText(minor, row.currency), .number = minor};
        };
        rows << widgets::CellRow{.cells = {{feed::qs(one.entry.day), widgets::Tone::MonoMuted},
                                           {feed::accountText(row.account, *m_context.session)},
                                           {feed::localized(base::term(statements::kind_name(one.kind)))},
                                           {.text = feed::qs(statements::shown_reference(one.entry)), .tail = feed::qs(one.entry.party)},
                                           amount(one.statement_minor, events::DifferenceKind::only_in_ledger),
                                           amount(one.ledger_minor, events::DifferenceKind::only_in_statement)},
                                 .key = feed::qs(one.id)};
    }
    const int before = m_table->currentIndex().row();
    const QString chosen = m_rows->keyAt(before);
    m_rows->setRows(rows);
    const int kept = m_rows->rowWith(chosen);
    if (!rows.isEmpty()) m_table->selectRow(kept >= 0 ? kept : std::clamp(before, 0, m_rows->rowCount() - 1));
    m_head->setRemark(shown.size() < m_open.size()
                          ? tr("the oldest %1 of %2").arg(feed::countText(shown.size()), feed::countText(m_open.size()))
                          : tr("open now"));
    setCount(static_cast<qint64>(m_open.size()));
    showSelected();
}

const statements::DifferenceRow* DifferenceList::selected() const {
    const auto index = static_cast<std::size_t>(m_rows->given(m_table->currentIndex().row()));
    return index < m_open.size() ? &m_open[index] : nullptr;
}

std::vector<std::string> DifferenceList::ofSameStatement(const statements::DifferenceRow& row) const {
    std::vector<std::string> ids;
    for (const statements::DifferenceRow& other : m_open)
        if (other.node == row.node && other.account == row.account && other.statement == row.statement &&
            ids.size() < statements::differences_max)
            ids.push_back(other.difference.id);
    return ids;
}

void DifferenceList::showSelected() {
    const auto* row = selected();
    const QString whyNot = row ? feed::whyNoOrder(m_context) : tr("Select a difference.");
    feed::allow(m_resolve, whyNot);
    feed::allow(m_resolveAll, whyNot, tr("Resolve all differences that were found in the same statement."));
    feed::allow(m_payment, row && !row->difference.entry.xid.empty() ? QString() : tr("This difference does not name a payment."));
    m_empty->setText(m_problem.isEmpty() ? tr("No open differences.") : m_problem,
                     tr("Reconciling a bank's statement with an account lists its differences here."));
    m_empty->setVisible(m_open.empty());
    m_summary->setVisible(row != nullptr);
    if (row) m_summary->setText((summaryOf(*row) + u'\n' + m_problem).trimmed());
}

QString DifferenceList::summaryOf(const statements::DifferenceRow& row) const {
    const events::StatementEntry& entry = row.difference.entry;
    QStringList lines{differenceText(row)};
    if (const auto payment = m_context.feed->newest().find(entry.xid); payment && payment->damage)
        lines << tr("A branch of this payment was forced against the decision. Reconcile again after it has been compensated.");
    if (!entry.party_account.empty())
        lines << tr("Counterparty account: %1").arg(feed::accountText(entry.party_account, *m_context.session));
    if (!entry.reference.empty()) lines << tr("Reference: %1").arg(feed::qs(entry.reference));
    if (!entry.end_to_end_id.empty()) lines << tr("End-to-end id: %1").arg(feed::qs(entry.end_to_end_id));
    lines << tr("Difference %1 of account %2, found in statement %3 by %4 (%5).")
                 .arg(feed::qs(row.difference.id), feed::accountText(row.account, *m_context.session), feed::qs(row.statement),
                      feed::qs(row.opened_by), feed::timeText(row.opened_hlc, m_context.session->zone(), feed::Precision::Minutes));
    return lines.join(u'\n');
}

void DifferenceList::confirm(bool wholeStatement) {
    const auto* row = selected();
    if (!row) return;
    const std::vector<std::string> ids = wholeStatement ? ofSameStatement(*row) : std::vector{row->difference.id};
    const QString heading = ids.size() == 1 ? tr("Resolve difference") : tr("Resolve %1 differences").arg(feed::countText(ids.size()));
    auto* dialog = new widgets::DialogFrame(m_context.session->environment(), m_context.session->cluster(), heading, window());
    dialog->setObjectName(QStringLiteral("differenceDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->addWords(ids.size() == 1 ? summaryOf(*row)
                                     : tr("They were found in statement %1 of account %2.")
                                           .arg(feed::qs(row->statement), feed::accountText(row->account, *m_context.session)));
    dialog->addWords(tr("Resolving moves no money and cannot be undone. Your reason is recorded in the audit log."));
    dialog->beginRow();
    auto* reason = dialog->addField(tr("Reason"));
    auto* ticket = dialog->addField(tr("Ticket"), false);
    dialog->endRow();
    dialog->setSafeButton(tr("Keep open"));
    dialog->setActButton(heading, false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, reason, ticket, ids] {
        const auto resolve = [ids, by = client::By{m_context.session->actor(), reason->text().trimmed().toStdString()},
                              number = ticket->text().trimmed().toStdString()](client::OperatorClient& client) {
            return client.statement_calls().resolve(ids, by, number);
        };
        m_context.executor->run(this, tr("resolve differences"), resolve, [this](const base::Result<>& done) {
            m_context.navigator->say(done ? tr("The resolution was recorded.") : feed::errorText(done.error()), !done);
            m_poller.restart();
            load();
        });
        dialog->accept();
        m_table->setFocus(Qt::OtherFocusReason);
    });
    dialog->open();
}

}  // namespace indoubt::console::desk
