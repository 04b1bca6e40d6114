// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/detail_pane.h"

#include <QApplication>
#include <QDateTime>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <utility>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/xa/resolve_dialog.h"
#include "places/xa/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/wrapping_row.h"

namespace indoubt::console::xa {

using recovery::Entry;

DetailPane::DetailPane(Monitor& monitor, QWidget* parent)
    : Surface(parent),
      m_monitor(monitor),
      m_facts(new FactList("xa.facts", this)),
      m_scroll(m_facts->scrolled(tr("Details of the transaction"))) {
    setMinimumWidth(420);
    auto* layout = theme::tight<QVBoxLayout>(this);
    m_head = makeHead();
    layout->addWidget(m_head);
    layout->addWidget(m_scroll, 1);
    connect(&monitor, &Monitor::changed, this, &DetailPane::reload);
    redraw();
}

QWidget* DetailPane::makeHead() {
    auto* head = new QWidget(this);
    auto* lines = theme::padded<QVBoxLayout>(nullptr, {14, 10, 14, 12}, 4);
    m_title = new widgets::ElidedLabel({}, theme::TextRole::Title, widgets::Ink::Text, head);
    m_title->setObjectName(QStringLiteral("xa.title"));
    m_title->setElide(Qt::ElideMiddle);
    m_subtitle = new widgets::ElidedLabel({}, theme::TextRole::Body, widgets::Ink::Muted, head);
    auto* buttons = new widgets::WrappingRow;
    buttons->setSpacing(8);
    const auto add = [&](QPushButton* button, const char* name, const auto& action) {
        buttons->addWidget(widgets::withAction(button, name, this, action));
        return button;
    };
    m_resolve = add(widgets::primaryButton(tr("Resolve..."), head), "xa.resolve",
                    [this] { (new ResolveDialog(m_monitor, {&*m_transaction}, this))->open(); });
    m_repaired =
        add(widgets::secondaryButton(tr("Mark as repaired..."), head), "xa.repaired", [this] { askForText(Entry::Kind::repaired); });
    m_note = add(widgets::secondaryButton(tr("Add note..."), head), "xa.note", [this] { askForText(Entry::Kind::note); });
    m_claim = add(widgets::secondaryButton({}, head), "xa.claim", [this] { toggleClaim(); });
    add(widgets::secondaryButton(tr("Save report..."), head), "xa.report", [this] { emit reportRequested(*m_transaction); });
    lines->addWidget(m_title);
    lines->addWidget(m_subtitle);
    lines->addSpacing(4);
    lines->addLayout(buttons);
    auto* layout = theme::tight<QVBoxLayout>(head);
    layout->addLayout(lines);
    layout->addWidget(new widgets::Rule(Qt::Horizontal));
    return head;
}

void DetailPane::showTransaction(const std::optional<Key>& key) {
    if (key == m_key) return;
    m_key = key;
    m_transaction.reset();
    m_notFound.reset();
    m_history.reset();
    m_locks.clear();
    m_locksReadMs = 0;
    m_scroll->verticalScrollBar()->setValue(0);
    reload();
}

void DetailPane::showEvent(QShowEvent* event) {
    Surface::showEvent(event);
    reload();
}

void DetailPane::reload() {
    if (m_key && isVisible()) {
        if (const auto* listed = m_monitor.listed(*m_key)) m_transaction = *listed;
        readRecord();
        readLocks();
    }
    redraw();
}

void DetailPane::readRecord() {
    if (!m_key || std::exchange(m_readingRecord, true)) return;
    const auto read = [key = *m_key](recovery::Recovery& recovery) {
        return std::pair(recovery.find(key.first, key.second), recovery.history(key.first));
    };
    m_monitor.run(Monitor::Queue::Record, this, read, [this, key = *m_key](const auto& record) {
        m_readingRecord = false;
        if (key != m_key) return readRecord();
        if (!m_monitor.listed(key)) {
            m_transaction = record.first ? std::optional(*record.first) : std::nullopt;
            m_notFound = record.first ? std::nullopt : std::optional(record.first.error());
        }
        m_history = record.second;
        redraw();
    });
}

// Counting locked rows is work for the server, so it is repeated less often than the list.
void DetailPane::readLocks() {
    if (QApplication::activeModalWidget()) return;  // a resolution needs the same connections
    constexpr std::int64_t interval_ms = 5000;
    if (!m_transaction || QDateTime::currentMSecsSinceEpoch() - m_locksReadMs < interval_ms || std::exchange(m_readingLocks, true)) return;
    const auto read = [branches = m_transaction->branches](recovery::Recovery& recovery) {
        Locks locks;
        for (const auto& branch : branches)
            if (branch.state == recovery::BranchState::prepared)
                locks.emplace(BranchKey(branch.server, branch.listed.listed), recovery.held(branch));
        return locks;
    };
    m_monitor.run(Monitor::Queue::Servers, this, read, [this, key = *m_key](const Locks& locks) {
        m_readingLocks = false;
        if (key != m_key) return readLocks();
        m_locks = locks;
        m_locksReadMs = QDateTime::currentMSecsSinceEpoch();
        redraw();
    });
}

void DetailPane::redraw() {
    m_head->setVisible(m_transaction.has_value());
    if (!m_transaction) {
        const QString words = !m_key       ? tr("Select a transaction to see its advice, branches and history.")
                              : m_notFound ? feed::errorText(*m_notFound)
                                           : QString();
        return m_facts->setLines({Line::remark(words)});
    }
    const recovery::Transaction& transaction = *m_transaction;
    const feed::Zone zone = m_monitor.session().zone();
    QStringList subtitle{feed::qs(transaction.id)};
    if (transaction.maker.manager != databases::Manager::unknown) subtitle << managerText(transaction.maker);
    if (transaction.since_ms != 0)
        subtitle << (transaction.since_is_bound ? tr("prepared at %1 or earlier") : tr("prepared at %1"))
                        .arg(clockText(transaction.since_ms, zone));
    m_title->setText(globalIdText(transaction));
    m_subtitle->setText(subtitle.join(QStringLiteral(" · ")));
    QList<Line> lines =
        adviceLines(transaction, zone) + branchLines(transaction, m_locks, *m_monitor.recovery(), zone) + managerLines(transaction);
    if (m_history) lines += historyLines(*m_history, transaction.use, zone);
    m_facts->setLines(lines);
    showActions();
}

void DetailPane::showActions() {
    const recovery::Transaction& transaction = *m_transaction;
    const QString readOnly = m_monitor.whyReadOnly(), finished = transaction.open() ? QString() : tr("The transaction is finished.");
    const auto allow = [&](QPushButton* button, const QString& whyNot) {
        const QString why = readOnly.isEmpty() ? whyNot : readOnly;
        if (!why.isEmpty() && button->hasFocus()) m_scroll->setFocus();
        button->setEnabled(why.isEmpty());
        button->setToolTip(why);
    };
    const bool mixed = !transaction.against().empty() && !transaction.repaired;
    const bool leaveAlone = transaction.advice.sure == databases::Judgement::Sure::leave_alone;
    allow(m_resolve, finished.isEmpty() && leaveAlone ? sentence(transaction.advice.why) : finished);
    allow(m_repaired, {});
    allow(m_note, {});
    allow(m_claim, mixed || !transaction.claimed_by.empty() ? QString() : finished);
    m_repaired->setVisible(mixed);
    m_claim->setText(transaction.claimed_by.empty()                          ? tr("Claim")
                     : transaction.claimed_by == m_monitor.session().actor() ? tr("Release")
                                                                             : tr("Take over"));
}

void DetailPane::add(const Entry& entry, QObject* receiver, const std::function<void(const base::Result<>&)>& done) {
    m_monitor.run(
        Monitor::Queue::Actions, receiver, [entry](recovery::Recovery& recovery) { return recovery.add(entry); },
        [this, done](const base::Result<>& added) {
            m_monitor.refresh();
            done(added);
        });
}

void DetailPane::toggleClaim() {
    const std::string actor = m_monitor.session().actor();
    const auto kind = m_transaction->claimed_by == actor ? Entry::Kind::released : Entry::Kind::claimed;
    add({.kind = kind, .id = m_key->first, .use = m_key->second, .by = {actor}}, this, [this](const base::Result<>& added) {
        if (!added) emit failed(feed::errorText(added.error()));
    });
}

void DetailPane::askForText(Entry::Kind kind) {
    const bool note = kind == Entry::Kind::note;
    const feed::Session& session = m_monitor.session();
    const QString action = note ? tr("Add note") : tr("Mark as repaired");
    auto* dialog = new widgets::DialogFrame(session.environment(), session.cluster(), action, this);
    dialog->setObjectName(QStringLiteral("xa.textDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    const QString id = feed::qs(m_key->first);
    if (note)
        dialog->addWords(widgets::Markup::of(tr("The note is added to the history of <b>%1</b> under your name."), id));
    else
        dialog->addWords(widgets::Markup::of(tr("<b>%1</b> will no longer be listed as a mixed outcome. Your name and the description "
                                                "of the repair are recorded."),
                                             id));
    auto* text = dialog->addField(note ? tr("Note") : tr("How it was repaired"));
    text->setObjectName(QStringLiteral("xa.text"));
    auto* ticket = dialog->addField(tr("Ticket"), false);
    dialog->setActButton(action, false);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, text, ticket, kind, key = *m_key] {
        dialog->setBusy(true);
        const recovery::Author author{m_monitor.session().actor(), base::verbatim(text->text().trimmed().toStdString()),
                                      ticket->text().trimmed().toStdString()};
        add({.kind = kind, .id = key.first, .use = key.second, .by = author}, dialog, [dialog](const base::Result<>& added) {
            if (added) return dialog->accept();
            dialog->setBusy(false);
            dialog->showResult(feed::errorText(added.error()), true);
        });
    });
    dialog->open();
}

}  // namespace indoubt::console::xa
