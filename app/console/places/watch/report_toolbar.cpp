// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/watch/report_toolbar.h"

#include "ui/theme/metrics.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::watch {

ReportToolbar::ReportToolbar(QWidget* parent)
    : QWidget(parent), m_row(theme::padded<QHBoxLayout>(this, {theme::grid::pad, 8, theme::grid::pad, 8}, 8)) {
    m_row->addStretch();
}

void ReportToolbar::add(const char* name, QWidget* control) {
    control->setObjectName(QLatin1String(name));
    m_row->insertWidget(m_left++, control);
}

QPushButton* ReportToolbar::addButton(const char* name, const QString& text, const std::function<void()>& action) {
    QPushButton* button = widgets::secondaryButton(text, this);
    connect(button, &QPushButton::clicked, this, action);
    add(name, button);
    return button;
}

void ReportToolbar::addUse(const char* name, const QString& text, const std::function<void()>& action) {
    m_uses << addButton(name, text, action);
    moveToEnd(m_uses.last());
}

void ReportToolbar::moveToEnd(QWidget* control) {
    --m_left;
    m_row->removeWidget(control);
    m_row->addWidget(control);
}

void ReportToolbar::addSave(const char* name, const QList<widgets::ExportKind>& others, const std::function<QString()>& fileName) {
    const QList<widgets::ExportKind> kinds{{tr("PDF document"), QStringLiteral("pdf")}, {tr("HTML page"), QStringLiteral("html")}};
    addUse(name, tr("Save..."), [this, kinds = kinds + others, fileName] {
        auto* dialog = new widgets::ExportDialog(tr("Save the report"), fileName(), kinds, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &widgets::ExportDialog::chosen, this, &ReportToolbar::saveChosen);
        dialog->open();
    });
}

void ReportToolbar::setUsable(bool usable) {
    for (QPushButton* button : std::as_const(m_uses)) button->setEnabled(usable);
}

void ReportToolbar::indent(int width) { setContentsMargins(width + theme::grid::cellPad, 0, 0, 0); }

}  // namespace indoubt::console::watch
