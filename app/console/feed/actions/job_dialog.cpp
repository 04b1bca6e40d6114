// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/job_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/file_columns.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::feed {

JobDialog::JobDialog(const Context& context, const char* name, const QString& title, Scope scope, QWidget* parent)
    : DialogFrame(context.session->environment(), scope == Scope::OpenCluster ? context.session->cluster() : QString(), title, parent),
      m_context(context),
      m_fields(new QWidget(this)),
      m_form(theme::tight<QFormLayout>(m_fields, 8)),
      m_progress(new QProgressBar(this)) {
    setObjectName(QLatin1String(name));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(640);
    m_form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    body()->addWidget(m_fields);
    m_progress->setObjectName("job.progress");
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->hide();
    messages()->addWidget(m_progress);
    resultLabel()->setObjectName("job.result");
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
    row->setAccessibleName(label);
    m_form->addRow(label.isEmpty() ? row : widgets::labelled(widgets::buttonText(label), row));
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
    auto* line = theme::tight<QHBoxLayout>(row, 8);
    line->addWidget(field, 1);
    line->addWidget(browse);
    placeRow(name, label, field, row);
    connect(browse, &QPushButton::clicked, this, [this, field, label, kind] {
        auto* dialog = new QFileDialog(this, label, typed(field).empty() ? widgets::ExportDialog::startFolder() : exact(typedPath(field)));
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

// The field together with its label.
QWidget* JobDialog::rowOf(QWidget* field) const {
    while (field->parentWidget() != m_fields) field = field->parentWidget();
    return field;
}

void JobDialog::setRowVisible(QWidget* field, bool visible) {
    QWidget* const row = rowOf(field);
    if (m_form->indexOf(row) >= 0) m_form->setRowVisible(row, visible);
    row->setVisible(visible);
    field->setVisible(visible);
    fitHeight();
}

void JobDialog::putSideBySide(std::initializer_list<QWidget*> fields) {
    int first = 0;
    m_form->getWidgetPosition(rowOf(*fields.begin()), &first, nullptr);
    auto* line = new QHBoxLayout;
    line->setSpacing(12);
    for (QWidget* field : fields) {
        delete m_form->takeRow(rowOf(field)).fieldItem;
        line->addWidget(rowOf(field), 1, Qt::AlignTop);
    }
    m_form->insertRow(first, line);
}

std::shared_ptr<Job> JobDialog::begin(const QString& what) {
    m_what = what;
    m_focus = focusWidget();
    safeButton()->setFocus();
    m_fields->setEnabled(false);
    showResult({});
    m_progress->show();
    setBusy(true, what);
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
    return error == nullptr;
}

}  // namespace indoubt::console::feed
