// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/dialogs/store_dialog.h"

#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "client/api/operator_client.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

using events::StoreState;
using feed::qs;

StoreDialog::StoreDialog(const feed::Context& context, base::NodeId node, QWidget* parent)
    : DialogFrame(context.session->environment(), context.session->cluster(),
                  tr("The store of %1").arg(feed::nodeTitle(context.feed->newest(), node)), parent),
      m_context(context),
      m_repair{node, {}},
      m_entries(new widgets::CellsModel({{"action", tr("action"), 110},
                                         {"booked", tr("booked"), 150, Qt::AlignLeft, widgets::Tone::MonoMuted},
                                         {"reference", tr("reference"), 190, Qt::AlignLeft, widgets::Tone::Reference},
                                         {"postings", tr("postings"), -1}},
                                        this)),
      m_table(new widgets::DataTable("storeEntries", tr("Payments that only one side has"), m_entries, this)),
      m_words(addWords(QString())),
      m_skip(new QPushButton(tr("Skip or book the selected payment"), this)),
      m_skipAll(new QPushButton(tr("Skip all"), this)) {
    setObjectName("storeDialog");
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(820);
    m_words->setObjectName("storeWords");
    m_table->setFixedHeight(theme::grid::tableHead + 6 * theme::grid::row + 1);
    body()->addWidget(m_table);
    m_skip->setObjectName("storeSkip");
    m_skipAll->setObjectName("storeSkipAll");
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_skip);
    buttons->addWidget(m_skipAll);
    buttons->addStretch();
    body()->addLayout(buttons);
    connect(m_skipAll, &QPushButton::clicked, this, [this] {
        for (const events::StoreEntry& entry : m_repair.preview.entries) m_repair.skipped.insert(entry.id);
        showReport();
    });
    m_reason = addField(tr("Reason"));
    m_reason->setObjectName("storeReason");
    setSafeButton(tr("Close"));
    connect(m_skip, &QPushButton::clicked, this, &StoreDialog::toggleSkipped);
    connect(m_table, &QAbstractItemView::doubleClicked, this, &StoreDialog::toggleSkipped);
    connect(this, &DialogFrame::acted, this, &StoreDialog::repair);
    showReport();
    compare();
}

void StoreDialog::compare(const QString& problem) {
    constexpr std::size_t rowsMax = 10'000;
    setBusy(true, tr("Comparing the store with the log..."));
    m_context.executor->run(
        this, {}, [node = m_repair.node](client::OperatorClient& client) { return client::compare_store(client, node, rowsMax); },
        [this, problem](const base::Result<events::StoreReport>& report) {
            setBusy(false);
            m_repair.preview = report ? *report : events::StoreReport{StoreState::unknown, report.error().message};
            m_problem = problem;
            showReport();
        });
}

QString StoreDialog::adviceText() const {
    const events::StoreReport& report = m_repair.preview;
    const QString part = report.total > report.entries.size()
                             ? u' ' + tr("The first %1 are listed.").arg(feed::countText(report.entries.size()))
                             : QString();
    switch (report.state) {
        case StoreState::behind:
            return tr("Payments with this bank abort until the store is repaired. Check the balances first, and skip the payments that "
                      "they include.") +
                   part;
        case StoreState::ahead:
            return tr("Reconcile them before you accept the store, because a retry of one of them would pay again.") + part;
        case StoreState::foreign:
            return tr("Accept it only if it is the right store after all. A branch that it lacks will count as rolled back.");
        default:
            return {};
    }
}

void StoreDialog::showReport() {
    const events::StoreReport& report = m_repair.preview;
    const bool behind = report.state == StoreState::behind, differs = report.state >= StoreState::foreign;
    QString state = feed::localized(report.text);
    if (!state.isEmpty()) state = tr("%1.").arg(state.left(1).toUpper() + state.mid(1));
    QStringList lines{QStringList{state, adviceText(), m_problem}.join(u' ').trimmed()};
    const auto time = [this](std::int64_t hlc) {
        return hlc == 0 ? tr("unknown") : feed::timeText(hlc, m_context.session->zone(), feed::Precision::Seconds);
    };
    if (!report.server.empty()) lines << tr("Server: %1").arg(qs(report.server));
    if (behind || report.state == StoreState::in_step) lines << tr("Commits looked up: %1").arg(feed::countText(report.audited));
    if (report.pruned_hlc != 0) lines << tr("Pruned or accepted up to: %1").arg(time(report.pruned_hlc));
    m_words->setText(lines.join(u'\n'));
    QList<widgets::CellRow> rows;
    qsizetype booked = 0, left = 0;
    for (const events::StoreEntry& entry : report.entries) {
        const bool skipped = m_repair.skipped.contains(entry.id);
        if (!m_repair.needs_choice(entry)) ++(skipped ? left : booked);
        QStringList postings;
        for (const events::Leg& leg : entry.payment ? entry.payment->legs : std::vector<events::Leg>())
            postings << qs(leg.name()) + u' ' + feed::amountText(leg.signed_minor(), leg.amount.currency, true);
        const QString action = !behind                        ? tr("reconcile")
                               : skipped                      ? tr("skip")
                               : m_repair.needs_choice(entry) ? tr("check first")
                                                              : tr("book again");
        rows << widgets::CellRow{{{.text = action, .tone = skipped ? widgets::Tone::Muted : widgets::Tone::Text},
                                  {time(entry.hlc)},
                                  {entry.payment ? qs(events::best_reference(*entry.payment)) : tr("unknown")},
                                  {postings.isEmpty() ? qs(entry.id) : feed::listed(postings)}},
                                 {},
                                 qs(entry.id),
                                 {qs(entry.id)}};
    }
    m_entries->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    m_skip->setVisible(behind);
    m_skipAll->setVisible(behind);
    m_reason->setEnabled(differs);
    setActButton(behind ? tr("Book %1, skip %2").arg(booked).arg(left) : tr("Accept the store"));
    actButton()->setVisible(differs);
    const auto chosen = m_repair.check_choices();
    setBlockedWhy(!chosen ? feed::errorText(chosen.error()) : differs ? m_context.session->whyNot(&view::Person::act) : QString());
}

void StoreDialog::toggleSkipped() {
    const std::string id = m_entries->keyAt(m_table->currentIndex().row()).toStdString();
    if (id.empty() || m_repair.preview.state != StoreState::behind) return;
    (m_repair.skipped.erase(id) == 0 ? m_repair.skipped : m_repair.confirmed).insert(id);
    showReport();
}

void StoreDialog::repair() {
    if (m_repair.preview.state < StoreState::foreign) return;
    m_repair.actor = m_context.session->actor();
    m_repair.reason = m_reason->text().trimmed().toStdString();
    setBusy(true, tr("Changing the store..."));
    const auto call = [asked = m_repair](client::OperatorClient& client) {
        return asked.preview.state == StoreState::behind ? client::rebook(client, asked) : client::accept_store(client, asked);
    };
    m_context.executor->run(this, windowTitle(), call, [this](const base::Result<events::StoreReport>& after) {
        compare(after ? QString() : feed::errorText(after.error()));
    });
}

}  // namespace indoubt::console::shell
