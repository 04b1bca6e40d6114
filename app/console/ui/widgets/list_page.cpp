// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/list_page.h"

#include <QCoreApplication>
#include <QPushButton>
#include <QVBoxLayout>

#include "ui/theme/metrics.h"
#include "ui/widgets/filter_row.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::widgets {

ListPage::ListPage(const Description& description, DataTable* table, QWidget* parent)
    : Surface(parent),
      m_field(new FilterField(this)),
      m_table(table),
      m_empty(new EmptyState(table->viewport())),
      m_layout(theme::tight<QVBoxLayout>(this)) {
    m_field->setObjectName(QLatin1String(description.filter));
    if (!description.filterTitle.isEmpty()) m_field->setAccessibleName(description.filterTitle);
    m_field->setFieldHint(description.filterHint);
    m_field->setKeyHintText(QStringLiteral("Ctrl F"));
    m_field->setLanguage(description.language);
    m_field->setResults([table] { return table; });
    m_empty->setObjectName(QLatin1String(description.empty));
    m_empty->followParent(8, 130);
    m_empty->hide();

    auto* row = new QWidget(this);
    m_filterRow = layOutFilterRow(row);
    m_filterRow->setSpacing(8);
    m_filterRow->addWidget(m_field, 3);
    auto* above = new QWidget(this);
    auto* lines = theme::tight<QVBoxLayout>(above);
    lines->addWidget(row);
    lines->addWidget(new Rule(Qt::Horizontal, false, this));
    m_layout->addWidget(above);
    m_layout->addWidget(m_table, 1);
}

QPushButton* ListPage::addExport(const char* name, const QString& tooltip, const std::function<void()>& save) {
    auto* button = withAction(secondaryButton(QCoreApplication::translate("ListPage", "Export..."), this, true), name, this, save);
    button->setToolTip(tooltip);
    m_filterRow->addWidget(button);
    return button;
}

void ListPage::moveFieldTo(PaneHead* head) {
    m_layout->itemAt(0)->widget()->hide();
    m_field->setFixedHeight(theme::grid::buttonCompact + 2);
    head->addLeft(m_field);
}

void ListPage::addAbove(QWidget* widget) { m_layout->insertWidget(m_layout->indexOf(m_table), widget); }

void ListPage::addBelow(QWidget* widget) { m_layout->addWidget(widget); }

}  // namespace indoubt::console::widgets
