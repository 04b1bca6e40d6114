// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/job_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QWindow>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/file_columns.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::feed {

JobDialog::JobDialog(const Context& context, const char* name, const QString& title, Scope scope, QWidget* parent)
    : DialogFrame(context.session->environment(), scope == Scope::OpenCluster ? context.session->cluster() : QString(), title, parent),
      m_context(context),
      m_fields(new QWidget(this)),
      m_form(theme::tight<QFormLayout>(m_fields, 8)),
      m_progress(new QProgressBar(this)),
      m_resultRow(new QWidget(this)),
      m_resultGlyph(new widgets::GlyphLabel(theme::Glyph::Check)),
      m_result(widgets::wrappedLabel("job.result", theme::TextRole::Body, widgets::Ink::Text, this)) {
    setObjectName(QLatin1String(name));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
    m_form->setHorizontalSpacing(16);
    body()->addWidget(m_fields);
    m_progress->setObjectName("job.progress");
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->hide();
    body()->addWidget(m_progress);
    m_result->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* row = theme::tight<QHBoxLayout>(m_resultRow, 8);
    row->addWidget(m_resultGlyph, 0, Qt::AlignTop);
    row->addWidget(m_result, 1);
    m_resultRow->hide();
    body()->addWidget(m_resultRow);
    connect(&m_poll, &QTimer::timeout, this, [this] {
        if (m_job->records > 0 && !m_job->stop.stop_requested()) setBusy(true, tr("%1 %2 records").arg(m_what, countText(m_job->records)));
    });
}

JobDialog::~JobDialog() {
    if (m_job) m_job->stop.request_stop();
}

void JobDialog::reject() {
    if (!m_job) return DialogFrame::reject();
    m_job->stop.request_stop();
    setBusy(true, tr("Cancelling..."));
}

void JobDialog::placeRow(const char* name, const QString& label, QWidget* field, QWidget* row) {
    field->setObjectName(objectName() + u'.' + QLatin1String(name));
    field->setAccessibleName(label);
    m_form->addRow(label, row);
}

QLineEdit* JobDialog::addLine(const char* name, const QString& label, const QString& hint) {
    auto* field = addRow(name, label, new QLineEdit);
    field->setPlaceholderText(hint);
    return field;
}

QLineEdit* JobDialog::addPath(const char* name, const QString& label, Path kind) {
    auto* row = new QWidget;
    auto* field = new QLineEdit(row);
    auto* browse = widgets::secondaryButton(tr("Browse..."), row);
    browse->setAccessibleName(tr("Browse: %1").arg(label));
    browse->setAutoDefault(false);
    auto* line = theme::tight<QHBoxLayout>(row, 8);
    line->addWidget(field, 1);
    line->addWidget(browse);
    placeRow(name, label, field, row);
    connect(browse, &QPushButton::clicked, this, [this, field, label, kind] {
        auto* dialog = new QFileDialog(this, label, exact(typedPath(field)));
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(kind == Path::Directory ? QFileDialog::Directory
                            : kind == Path::File    ? QFileDialog::ExistingFile
                                                    : QFileDialog::AnyFile);
        widgets::widenColumns(*dialog);
        connect(dialog, &QFileDialog::fileSelected, field, &QLineEdit::setText);
        dialog->open();
    });
    return field;
}

std::string JobDialog::typed(const QLineEdit* field) { return field->text().trimmed().toStdString(); }

std::string JobDialog::typedPath(const QLineEdit* field) {
    const std::string path = typed(field);
    return path.starts_with("~/") ? QDir::homePath().toStdString() + path.substr(1) : path;
}

void JobDialog::setRowVisible(QWidget* field, bool visible) {
    m_form->setRowVisible(field->parentWidget() == m_fields ? field : field->parentWidget(), visible);
    fitHeight();
}

std::shared_ptr<Job> JobDialog::begin(const QString& what) {
    m_what = what;
    m_focus = focusWidget();
    safeButton()->setFocus();
    m_fields->setEnabled(false);
    m_resultRow->hide();
    m_progress->show();
    setBusy(true, what);
    fitHeight();
    m_poll.start(200);
    return m_job = std::make_shared<Job>();
}

bool JobDialog::end(const base::Error* error) {
    const bool cancelled = std::exchange(m_job, nullptr)->stop.stop_requested();
    m_poll.stop();
    m_fields->setEnabled(true);
    m_progress->hide();
    setBusy(false);
    if (m_focus) m_focus->setFocus(Qt::TabFocusReason);
    if (error) showResult(cancelled ? tr("Cancelled.") : errorText(*error), true);
    fitHeight();
    return error == nullptr;
}

void JobDialog::showResult(const QString& text, bool problem) {
    m_resultGlyph->setGlyph(problem ? theme::Glyph::Damage : theme::Glyph::Check);
    m_result->setText(text);
    m_resultRow->setVisible(!text.isEmpty());
    fitHeight();
}

void JobDialog::fitHeight() {
    if (!isVisible()) return;
    m_form->activate();
    layout()->invalidate();
    layout()->activate();
    resize(width(), layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(width()) : sizeHint().height());
    if (!windowHandle()->isExposed()) return;  // The window manager has not placed it yet.
    if (const int below = frameGeometry().bottom() - screen()->availableGeometry().bottom(); below > 0)
        move(x(), std::max(screen()->availableGeometry().top(), y() - below));
}

// The buttons were created before the fields, but follow them.
void JobDialog::showEvent(QShowEvent* event) {
    QList<QWidget*> order;
    for (QWidget* next = nextInFocusChain(); next != this; next = next->nextInFocusChain())
        if (m_fields->isAncestorOf(next) && (next->focusPolicy() & Qt::TabFocus) && !next->focusProxy() && next->window() == this)
            order << next;
    // A result is about the input that it was given.
    for (const QLineEdit* field : m_fields->findChildren<QLineEdit*>())
        connect(field, &QLineEdit::textEdited, m_resultRow, [this] {
            if (m_resultRow->isVisible()) showResult({});
        });
    if (!order.isEmpty()) setTabOrder(order.last(), actButton());
    setTabOrder(actButton(), safeButton());
    DialogFrame::showEvent(event);
}

}  // namespace indoubt::console::feed
