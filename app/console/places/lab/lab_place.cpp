// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/lab_place.h"

#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include "places/lab/explore_page.h"
#include "places/lab/faults_pane.h"
#include "places/lab/lessons_page.h"
#include "places/lab/nodes_pane.h"
#include "places/lab/protocol_page.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::lab {

namespace {
constexpr int faults_height = 600;  // the fault presets take two lines each; the other pages scroll by themselves
}

LabPlace::LabPlace(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("labPlace"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    auto* head = new widgets::PaneHead(tr("Lab"), this);
    m_pages = new widgets::SegmentedControl({tr("Lessons"), tr("Faults"), tr("Protocols"), tr("Explore")}, head);
    m_pages->setObjectName(QStringLiteral("labPages"));
    m_pages->setAccessibleName(tr("Lab page"));
    head->addLeft(m_pages);
    auto* change = widgets::secondaryButton(tr("Change protocol..."), head, true);
    change->setObjectName(QStringLiteral("lab.changeProtocol"));
    change->hide();
    head->addRight(change);
    m_changeProtocol = change;
    outer->addWidget(head);
    m_stack = new QStackedWidget(this);
    outer->addWidget(m_stack, 1);
    auto* split = new QSplitter(Qt::Horizontal, this);
    split->setObjectName(QStringLiteral("labSplit"));
    split->setChildrenCollapsible(false);
    m_nodes = new NodesPane(context, split);
    m_nodes->setMinimumWidth(450);
    m_faults = new FaultsPane(context, split);
    m_faults->setMinimumWidth(440);
    split->addWidget(m_nodes);
    split->addWidget(m_faults);
    split->setSizes({520, 848});
    split->setStretchFactor(0, 2);
    split->setStretchFactor(1, 3);
    m_protocols = new ProtocolPage(context, this);
    m_explore = new ExplorePage(context, this);
    m_lessons = new LessonsPage(context, this);
    m_stack->addWidget(m_lessons);
    m_stack->addWidget(split);
    m_stack->addWidget(m_protocols);
    m_stack->addWidget(m_explore);
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, &LabPlace::pageChanged);
    connect(m_nodes, &NodesPane::ruleWanted, m_faults, &FaultsPane::addRule);
    connect(m_nodes, &NodesPane::clearWanted, m_faults, &FaultsPane::clearRule);
    connect(m_faults, &FaultsPane::changed, m_nodes, &NodesPane::setFaults);
    // The button stays enabled, so that a click on it explains why a cluster cannot be restarted.
    connect(change, &QPushButton::clicked, this, [navigator = context.navigator] { navigator->run(QStringLiteral("sandbox.protocol")); });
    addCommands();
}

void LabPlace::addCommands() {
    const auto add = [this](const char* name, const QString& text, Page page) {
        const auto run = [this, page] {
            openPage(page);
            context().navigator->open(id());
        };
        const auto whyNot = [this] {
            if (!context().session->faultsAllowed()) return tr("this cluster does not allow faults");
            return executor().hasClient() ? QString() : tr("not connected");
        };
        context().commands->add(this, {QLatin1String(name), text, title(), {}, theme::Glyph::Lab, run, whyNot});
    };
    add("open.lab.lessons", tr("Open the lessons"), Lessons);
    add("open.lab.faults", tr("Inject faults"), Faults);
}

void LabPlace::openPage(Page page) { m_pages->setCurrentIndex(page); }

void LabPlace::pageChanged() {
    m_stack->setCurrentIndex(m_pages->currentIndex());
    m_changeProtocol->setVisible(m_pages->currentIndex() == Faults);
    setProperty("leastHeight", m_pages->currentIndex() == Faults ? faults_height : 0);
    activate();
}

void LabPlace::activate() {
    switch (m_pages->currentIndex()) {
        case Lessons:
            if (!m_pages->hasFocus()) m_lessons->setFocus();
            return m_lessons->activate();
        case Protocols: return m_protocols->activate();
        case Explore: return;
        default: break;
    }
    m_nodes->refresh();
    m_faults->reload();
}

QList<QWidget*> LabPlace::regions() const {
    QList<QWidget*> regions{m_pages};
    switch (m_pages->currentIndex()) {
        case Lessons: return regions + m_lessons->regions();
        case Protocols: return regions + m_protocols->regions();
        case Explore: return regions + m_explore->regions();
        default: return regions + QList<QWidget*>{m_nodes->table(), m_faults->table()};
    }
}

}  // namespace indoubt::console::lab
