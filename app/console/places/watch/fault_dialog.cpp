// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/fault_dialog.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>

#include "feed/text/wording.h"
#include "places/watch/fault_menu.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::watch {

FaultDialog::FaultDialog(const feed::Context& context, QWidget* parent)
    : JobDialog(context, "customFault", tr("Inject a custom fault"), Scope::OpenCluster, parent) {
    for (const view::NodeRow& node : context.feed->newest().nodes()) m_nodes << feed::qs(node.node.name());
    QStringList messages;
    for (int kind = 1; kind <= events::message_kinds; ++kind) messages << feed::qs(events::word(static_cast<events::MessageKind>(kind)));
    const auto choice = [this](const char* name, const QString& label, const QStringList& items) {
        auto* box = addRow(name, label, new QComboBox(this));
        box->addItems(items);
        connect(box, &QComboBox::currentTextChanged, this, &FaultDialog::compose);
        return box;
    };
    m_kind = choice("kind", tr("Fault"),
                    {"drop", "hold", "delay 500ms", "duplicate", "crash before send", "crash after send", "crash before receive",
                     "crash after receive", "crash before force", "crash after force", "partition", "slow disk 500ms", "full disk"});
    m_kind->setMaxVisibleItems(m_kind->count());
    m_message = choice("message", tr("Message"), messages << QStringLiteral("any"));
    m_record =
        choice("record", tr("Record"),
               {"PREPARED", "COMMIT", "PRE-COMMITTED", "ACCEPTED", "RAFT-ENTRIES", "HEURISTIC COMMIT", "HEURISTIC ROLLBACK", "ORDER"});
    m_at = choice("at", tr("Node"), m_nodes);
    m_from = choice("from", tr("From"), QStringList{tr("any")} + m_nodes);
    m_to = choice("to", tr("To"), QStringList{tr("any")} + m_nodes);
    m_rule = addLine("rule", tr("Rule"), QStringLiteral("crash after send COMMIT 1 of 3 at T"));
    m_rule->setFont(theme::font(theme::TextRole::Mono));
    m_hint = widgets::wrappedLabel("customFault.hint", theme::TextRole::Small, widgets::Ink::Muted, this);
    form()->addRow(QString(), m_hint);
    setActButton(tr("Inject"), false);
    connect(this, &DialogFrame::acted, this, &FaultDialog::inject);
    compose();
}

// The choices only write the rule, which can then be edited.
void FaultDialog::compose() {
    const QString kind = m_kind->currentText(), at = m_at->currentText();
    const bool force = kind.endsWith(QLatin1String("force")), disk = kind.contains(QLatin1String("disk")),
               partition = kind == QLatin1String("partition");
    const bool atNode = disk || partition || kind.startsWith(QLatin1String("crash"));
    setRowVisible(m_message, !force && !disk && !partition);
    setRowVisible(m_record, force);
    setRowVisible(m_at, atNode);
    setRowVisible(m_from, !atNode);
    setRowVisible(m_to, !atNode);
    QStringList others = m_nodes, words{kind};
    others.removeAll(at);
    if (!disk && !partition) words << (force ? m_record : m_message)->currentText();
    if (partition)
        words << at << QStringLiteral("from") << others.join(u',');
    else if (atNode)
        words << QStringLiteral("at") << at;
    if (!atNode && m_from->currentIndex() > 0) words << QStringLiteral("from") << m_from->currentText();
    if (!atNode && m_to->currentIndex() > 0) words << QStringLiteral("to") << m_to->currentText();
    m_rule->setText(words.join(u' '));
    m_hint->setText(disk        ? tr("It lasts until you remove it. A full disk stops the node, which then needs a restart.")
                    : partition ? tr("Unlike a cut link, a partition makes each side suspect that the other has failed.")
                                : tr("Optional suffixes: times N, always, for XID."));
}

void FaultDialog::inject() {
    const std::string rule = typed(m_rule);
    call(
        tr("inject a fault"),
        [rule, actor = context().session->actor()](client::OperatorClient& client) { return client.add_fault(rule, actor); },
        [this, rule](const client::Fault&) {
            warnIfNeverFires(context(), rule);
            accept();
        });
}

}  // namespace indoubt::console::watch
