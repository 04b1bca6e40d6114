// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/stream/tabbed_place.h"

#include <QBoxLayout>
#include <QStackedWidget>

#include "ui/theme/metrics.h"
#include "ui/widgets/pane_head.h"
#include "ui/widgets/segmented_control.h"

namespace indoubt::console::feed {

TabbedPlace::TabbedPlace(const Context& context, const QString& id, QString title, QWidget* parent)
    : Place(context, parent),
      m_id(id),
      m_title(std::move(title)),
      m_tabs(new widgets::SegmentedControl({}, this)),
      m_row(theme::padded<QHBoxLayout>(new widgets::Surface(this), {theme::grid::cellPad, 3, theme::grid::cellPad, 3}, 8)),
      m_stack(new QStackedWidget(this)) {
    setObjectName(id + QStringLiteral("Place"));
    m_tabs->setObjectName(id + QStringLiteral("Pages"));
    m_tabs->setAccessibleName(tr("Tabs of %1").arg(m_title));
    m_row->addWidget(m_tabs);
    m_row->addStretch();
    auto* column = theme::tight<QVBoxLayout>(this);
    column->addWidget(m_row->parentWidget());
    column->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    column->addWidget(m_stack, 1);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        if (m_pages.size() == 1) return;  // The first tab has just been added.
        deactivate();
        m_stack->setCurrentWidget(pageAt(tab));
        const bool byKey = m_tabs->hasFocus();
        if (isVisible()) activate();
        if (byKey) m_tabs->setFocus();  // The arrow keys go on to the next tab.
    });
}

void TabbedPlace::addTab(const Tab& tab, Page* page) {
    m_stack->addWidget(page);
    addTab(tab, [page] { return page; });
}

void TabbedPlace::addTab(const Tab& tab, std::function<Page*()> make) {
    const int index = m_tabs->count();
    m_makers << std::move(make);
    m_pages << nullptr;
    if (index == 0) pageAt(0);
    m_tabs->setLabel(m_tabs->addTab({}), tab.label);
    const auto show = [this, index] { showPage(index); };
    const auto whyNot = [this] { return executor().hasClient() ? whyNotOpen() : tr("not connected"); };
    context().commands->add(this, {QLatin1String(tab.command), tab.commandText, m_title, {}, theme::Glyph::None, show, whyNot});
}

void TabbedPlace::addBesideTabs(QWidget* control) { m_row->addWidget(control); }

void TabbedPlace::addAbovePages(QWidget* bar) { qobject_cast<QBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_stack), bar); }

Page* TabbedPlace::pageAt(int tab) {
    if (!m_pages[tab]) {
        m_pages[tab] = m_makers[tab]();
        if (m_stack->indexOf(m_pages[tab]) < 0) m_stack->addWidget(m_pages[tab]);
    }
    return m_pages[tab];
}

int TabbedPlace::page() const { return m_tabs->currentIndex(); }

void TabbedPlace::openPage(int tab) { m_tabs->setCurrentIndex(tab); }

void TabbedPlace::showPage(int tab) {
    context().navigator->open(m_id);
    openPage(tab);
}

void TabbedPlace::activate() { pageAt(page())->activate(); }

void TabbedPlace::deactivate() { dynamic_cast<Page&>(*m_stack->currentWidget()).deactivate(); }

bool TabbedPlace::focusFilter() {
    if (pageAt(page())->focusFilter()) return true;
    if (!pageAt(0)->focusFilter()) return false;
    openPage(0);
    return pageAt(0)->focusFilter();
}

void TabbedPlace::setFilter(const QString& filter) {
    openPage(0);
    pageAt(0)->setFilter(filter);
}

QList<QWidget*> TabbedPlace::regions() const { return QList<QWidget*>{m_tabs} + m_pages[page()]->regions(); }

}  // namespace indoubt::console::feed
