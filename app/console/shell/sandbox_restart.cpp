// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/sandbox_restart.h"

#include <QComboBox>
#include <QDir>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "engine/commit/machine.h"
#include "feed/actions/may_order.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lab/protocol_page.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

SandboxRestart::SandboxRestart(Parts& parts, const ClusterConnection& cluster, QWidget* window)
    : QObject(window), m_parts(parts), m_cluster(cluster), m_window(window) {
    parts.commands.add(this, {.id = QStringLiteral("sandbox.protocol"),
                              .text = tr("Restart the sandbox with another protocol"),
                              .detail = tr("Paxos Commit, Raft, 3PC and others"),
                              .key = {},
                              .glyph = theme::Glyph::Restart,
                              .run = [this] { ask(); },
                              .whyNot = [this] { return whyNot(); }});
}

QString SandboxRestart::whyNot() const {
    if (!m_cluster.live()) return tr("not connected");
    if (m_parts.session.environment() != theme::Environment::Sandbox) return tr("available only in the sandbox");
    if (!m_cluster.bundled()) return tr("this console did not start the cluster; restart the cluster with the --protocol option");
    if (m_parts.file.busy()) return tr("a payment file is being imported");
    if (m_parts.executor.ordersToGo() > 0) return tr("a bulk action is running");
    return feed::insideSentence(m_parts.session.whyNot(&view::Person::act));
}

QString SandboxRestart::consequences(const std::string& protocol) const {
    const Options next = m_cluster.optionsFor(protocol);
    QStringList paragraphs;
    paragraphs << tr("Each protocol has its own accounts and payments. Nothing is deleted: to see the current ones again, switch back "
                     "to %1.")
                      .arg(feed::qs(m_cluster.host()->info().shape.protocol.name));
    if (QDir(next.dataDirectory).exists())
        paragraphs << tr("The sandbox continues with the data in %1").arg(next.dataDirectory);
    else
        paragraphs << tr("The sandbox starts with new demo accounts in %1").arg(next.dataDirectory);
    if (next.faultsGiven && next.faults > 0)
        paragraphs << tr("The coordinator runs on %1 nodes, as acceptors or replicas.").arg(2 * next.faults + 1);
    paragraphs << tr(
        "Generated traffic stops, injected faults are removed, and other clients are disconnected. Scheduled payments "
        "wait until you switch back.");
    const auto counters = m_parts.feed.newest().counters(m_parts.feed.liveHlc());
    if (const auto payments = std::max({counters.stuck, counters.blocked, counters.not_delivered}); payments > 0)
        paragraphs << feed::counted(payments, tr("1 payment stays stuck until you switch back."),
                                    tr("%1 payments stay stuck until you switch back."));
    return paragraphs.join(QStringLiteral("\n\n"));
}

void SandboxRestart::ask() {
    auto* dialog = new widgets::DialogFrame(m_parts.session.environment(), m_parts.session.cluster(),
                                            tr("Restart the sandbox with another protocol"), m_window);
    dialog->setObjectName(QStringLiteral("sandboxDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setActButton(tr("Restart"), false);
    auto* choice = lab::protocolBox(dialog);
    choice->setObjectName(QStringLiteral("sandbox.choice"));
    const std::string current = m_cluster.host()->info().shape.protocol.name;
    for (const auto& protocol : commit::protocols())
        if (!protocol.payments || protocol.declared.uses_store || protocol.name == current)
            choice->removeItem(choice->findData(feed::qs(protocol.name)));
    dialog->body()->addWidget(choice);
    auto* words = widgets::wrappedLabel("sandbox.consequences", theme::TextRole::Body, widgets::Ink::Text, dialog);
    words->setTextInteractionFlags(Qt::TextSelectableByMouse);
    dialog->body()->addWidget(words);

    const auto chosen = [choice] { return choice->currentData().toString().toStdString(); };
    const auto describe = [this, dialog, words, chosen] {
        words->setText(consequences(chosen()));
        dialog->fitHeight();
    };
    describe();
    connect(choice, &QComboBox::currentIndexChanged, this, describe);
    connect(dialog, &widgets::DialogFrame::acted, this, [this, dialog, chosen] {
        dialog->accept();
        // A separate window can start an import or a bulk action while this dialog is open.
        if (const QString why = whyNot(); !why.isEmpty()) return m_parts.navigator.say(tr("Not available: %1.").arg(why), true);
        emit confirmed(chosen());
    });
    dialog->open();
    choice->setFocus();
}

}  // namespace indoubt::console::shell
