// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/lab_place.h"

#include <QStackedWidget>
#include <QVBoxLayout>

#include "places/lab/explore_page.h"
#include "places/lab/lessons_page.h"
#include "places/lab/protocol_page.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::lab {

LabPlace::LabPlace(const feed::Context& context, QWidget* parent) : Place(context, parent) {
    setObjectName(QStringLiteral("labPlace"));
    auto* outer = theme::tight<QVBoxLayout>(this);
    auto* head = new widgets::PaneHead(tr("Lab"), this);
    m_pages = new widgets::SegmentedControl({tr("Lessons"), tr("Protocols"), tr("Explore")}, head);
    m_pages->setObjectName(QStringLiteral("labPages"));
    m_pages->setAccessibleName(tr("Lab page"));
    head->addLeft(m_pages);
    outer->addWidget(head);
    m_stack = new QStackedWidget(this);
    outer->addWidget(m_stack, 1);
    m_protocols = new ProtocolPage(context, this);
    m_explore = new ExplorePage(context, this);
    m_lessons = new LessonsPage(context, this);
    m_stack->addWidget(m_lessons);
    m_stack->addWidget(m_protocols);
    m_stack->addWidget(m_explore);
    connect(m_pages, &widgets::SegmentedControl::currentChanged, this, &LabPlace::pageChanged);
    addCommands();
}

void LabPlace::addCommands() {
    const auto run = [this] {
        openPage(Lessons);
        context().navigator->open(id());
    };
    const auto whyNot = [this] {
        if (!context().session->faultsAllowed()) return tr("this cluster does not allow faults");
        return executor().hasClient() ? QString() : tr("not connected");
    };
    context().commands->add(this, {QStringLiteral("open.lab.lessons"), tr("Open the lessons"), title(), {}, theme::Glyph::Lab, run, whyNot});
}

void LabPlace::openPage(Page page) { m_pages->setCurrentIndex(page); }

void LabPlace::pageChanged() {
    m_stack->setCurrentIndex(m_pages->currentIndex());
    activate();
}

void LabPlace::activate() {
    switch (m_pages->currentIndex()) {
        case Lessons:
            if (!m_pages->hasFocus()) m_lessons->setFocus();
            return m_lessons->activate();
        case Protocols: return m_protocols->activate();
        default: return;
    }
}

QList<QWidget*> LabPlace::regions() const {
    QList<QWidget*> regions{m_pages};
    switch (m_pages->currentIndex()) {
        case Lessons: return regions + m_lessons->regions();
        case Protocols: return regions + m_protocols->regions();
        default: return regions + m_explore->regions();
    }
}

}  // namespace indoubt::console::lab
