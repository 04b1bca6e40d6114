// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lessons/partition_dialog.h"

#include <QCheckBox>
#include <QVBoxLayout>
#include <algorithm>

#include "events/event.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lessons/projector.h"

namespace indoubt::console::teaching {

PartitionDialog::PartitionDialog(const simulation::Situation& situation, QWidget* parent)
    : DialogFrame(tr("Partition the network"), parent) {
    setAttribute(Qt::WA_DeleteOnClose);
    m_move.kind = simulation::PlannedMove::Kind::partition;
    addWords(tr("Select the nodes to cut off from the others."));
    const QString oneSided = tr("Each side needs at least one node.");
    for (const simulation::NodeSituation& node : situation.nodes) {
        const QString title = feed::localized(events::stored_name(node.title));
        auto* box = new QCheckBox(widgets::buttonText(feed::qs(node.node.name()) + QStringLiteral("  ") + title), this);
        box->setObjectName(QStringLiteral("partition.") + feed::qs(node.node.name()));
        connect(box, &QCheckBox::toggled, this, [this, oneSided, id = node.node, nodes = situation.nodes.size()](bool checked) {
            std::erase(m_move.side, id);
            if (checked) m_move.side.insert(std::ranges::lower_bound(m_move.side, id), id);
            setBlockedWhy(m_move.side.empty() || m_move.side.size() == nodes ? oneSided : QString());
        });
        body()->addWidget(box);
    }
    setFirstFocus(findChild<QCheckBox*>());
    setActButton(tr("Cut off"), false);
    actButton()->setObjectName(QStringLiteral("partition.confirm"));
    setBlockedWhy(oneSided);
    for (QWidget* part : findChildren<QWidget*>())
        part->setFont(projectorFont(part->font().weight() > QFont::Medium));  // The class reads it too.
    connect(this, &DialogFrame::acted, this, &QDialog::accept);
    connect(this, &QDialog::accepted, this, [this] { emit chosen(m_move); });
}

}  // namespace indoubt::console::teaching
