// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/admin/admin_page.h"

#include <QVBoxLayout>

#include "ui/theme/metrics.h"

namespace indoubt::console::shell {

AdminPage::AdminPage(const feed::Context& context, const char* name, QWidget* parent)
    : Page(parent), m_context(context), m_column(theme::tight<QVBoxLayout>(this)) {
    setObjectName(QLatin1String(name));
    const auto follow = [this] {
        if (isVisible()) activate();
    };
    connect(context.feed, &feed::Feed::secondPassed, this, follow);
    connect(context.feed, &feed::Feed::timeChanged, this, follow);
    connect(context.session, &feed::Session::personChanged, this, follow);
}

void AdminPage::activate() {
    refresh();
    showButtons();
}

widgets::PaneHead* AdminPage::addHead(const QString& title) {
    if (m_column->count() > 0) m_column->addWidget(new widgets::Rule(Qt::Horizontal, false, this));
    m_column->addWidget(m_head = new widgets::PaneHead(title, this));
    return m_head;
}

QPushButton* AdminPage::addButton(const QString& name, const QString& text, const std::function<void()>& run, const WhyNot& whyNot) {
    auto* button = widgets::secondaryButton(text, m_head, true);
    button->setObjectName(name);
    m_head->addRight(button);
    m_buttons.emplaceBack(button, whyNot);
    connect(button, &QPushButton::clicked, this, [run, whyNot] {
        if (whyNot().isEmpty()) run();  // The button may be a second behind.
    });
    return button;
}

void AdminPage::addCommandButton(const char* command, const QString& text) {
    const QString id = QLatin1String(command);
    const auto run = [this, id] { m_context.navigator->run(id); };
    addButton(QStringLiteral("admin.") + id, text, run, [this, id] { return feed::whyNotRun(m_context, id); });
}

widgets::TextLabel* AdminPage::addWords(const char* name) {
    auto* label = widgets::wrappedLabel(name, theme::TextRole::Body, widgets::Ink::Text, this);
    label->setContentsMargins(theme::grid::pad, 8, theme::grid::pad, 8);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_column->addWidget(label);
    return label;
}

AdminPage::List AdminPage::addList(const char* name, const QString& title, const QList<widgets::Column>& columns) {
    auto* rows = new widgets::CellsModel(columns, this);
    auto* table = new widgets::DataTable(name, title, rows, this);
    addPart(table, 1);
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this, &AdminPage::showButtons);
    return {rows, table};
}

void AdminPage::addPart(QWidget* part, int stretch) {
    m_column->addWidget(part, stretch);
    m_regions << part;
}

void AdminPage::showButtons() {
    for (const auto& [button, whyNot] : std::as_const(m_buttons)) feed::allow(button, whyNot());
}

}  // namespace indoubt::console::shell
