// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/partition_dialog.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QVBoxLayout>
#include <algorithm>

#include "events/event.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lessons/projector.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"

namespace indoubt::console::teaching {

PartitionDialog::PartitionDialog(const simulation::Situation& situation, QWidget* parent) : QDialog(parent) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Partition the network"));
    setMinimumWidth(440);
    m_move.kind = simulation::PlannedMove::Kind::partition;

    auto* layout = theme::padded<QVBoxLayout>(this, {16, 16, 16, 16}, 10);
    auto* request = projectorLabel("partition.request", projectorFont(), this);
    request->setText(tr("Select the nodes to cut off from the others."));
    layout->addWidget(request);
    auto* confirm = projectorButton("partition.confirm", tr("Cut off"), this);
    for (const simulation::NodeSituation& node : situation.nodes) {
        const QString title = feed::localized(events::stored_name(node.title));
        auto* box = new QCheckBox(widgets::buttonText(feed::qs(node.node.name()) + QStringLiteral("  ") + title), this);
        box->setObjectName(QStringLiteral("partition.") + feed::qs(node.node.name()));
        box->setFont(projectorFont());
        connect(box, &QCheckBox::toggled, this, [this, confirm, id = node.node, nodes = situation.nodes.size()](bool checked) {
            std::erase(m_move.side, id);
            if (checked) m_move.side.insert(std::ranges::lower_bound(m_move.side, id), id);
            confirm->setEnabled(!m_move.side.empty() && m_move.side.size() < nodes);
        });
        layout->addWidget(box);
    }
    auto* cancel = projectorButton("partition.cancel", tr("Cancel"), this);
    theme::setButtonKind(confirm, theme::ButtonKind::Primary);
    confirm->setDefault(true);
    confirm->setEnabled(false);
    setTabOrder(cancel, confirm);
    auto* buttons = theme::tight<QHBoxLayout>(nullptr, 8);
    buttons->addStretch();
    buttons->addWidget(cancel);
    buttons->addWidget(confirm);
    layout->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(confirm, &QPushButton::clicked, this, &QDialog::accept);
    connect(this, &QDialog::accepted, this, [this] { emit chosen(m_move); });
}

}  // namespace indoubt::console::teaching
