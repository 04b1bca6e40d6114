// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/xa/log_dialog.h"

#include <QDateTime>
#include <QDir>
#include <QFileDialog>
#include <QLineEdit>
#include <QVBoxLayout>

#include "feed/text/wording.h"
#include "ui/widgets/labels.h"
#include "xa/databases/decisions.h"
#include "xa/recovery/copy_time.h"

namespace indoubt::console::xa {

LogDialog::LogDialog(Monitor& monitor, QWidget* parent)
    : DialogFrame(monitor.session().environment(), monitor.session().cluster(), tr("Add a transaction manager's log"), parent),
      m_monitor(monitor) {
    setObjectName(QStringLiteral("xa.logDialog"));
    setAttribute(Qt::WA_DeleteOnClose);
    addWords(tr("Indoubt reads the logs of Narayana, Atomikos and Bitronix in this directory and below it. It never changes them."));
    m_directory = addField(tr("Directory"));
    m_directory->setObjectName(QStringLiteral("log.directory"));
    auto* browse = widgets::secondaryButton(tr("Browse..."), this);
    body()->addWidget(browse, 0, Qt::AlignLeft);
    m_copied = addField(tr("If this is a copy from another machine: when was it copied?"), false);
    m_copied->setObjectName(QStringLiteral("log.copied"));
    m_copied->setPlaceholderText(tr("e.g. 14:05 or 2027-01-04 14:05"));
    setActButton(tr("Add log"), false);
    connect(browse, &QPushButton::clicked, this, [this] {
        if (const QString chosen = QFileDialog::getExistingDirectory(this, tr("Select the transaction manager's log directory"));
            !chosen.isEmpty())
            m_directory->setText(chosen);
    });
    for (auto* field : {m_directory, m_copied}) connect(field, &QLineEdit::textChanged, this, [this] { setBlockedWhy({}); });
    connect(this, &DialogFrame::acted, this, &LogDialog::add);
}

void LogDialog::add() {
    const QString typed = m_directory->text().trimmed(), time = m_copied->text().trimmed();
    base::Result<std::int64_t> copiedMs = std::int64_t{0};
    if (!time.isEmpty())
        copiedMs =
            recovery::read_copy_time(time.toStdString(), QDateTime::currentMSecsSinceEpoch(), feed::clockOf(m_monitor.session().zone()));
    const auto refuse = [this](const base::Error& error, QLineEdit* field) {
        setBlockedWhy(feed::errorText(error), field);
        field->setFocus();
    };
    if (!copiedMs) return refuse(copiedMs.error(), m_copied);
    const QDir directory(typed.startsWith(QLatin1String("~/")) ? QDir::home().filePath(typed.mid(2)) : typed);
    const auto job = [path = directory.absolutePath().toStdString(), copied = *copiedMs](recovery::Recovery&) -> base::Result<> {
        if (const auto logs = databases::Decisions::read(path, copied); !logs) return logs.error();
        auto attached = databases::Attached::read(databases::Attached::file());
        if (!attached) return attached.error();
        attached->add_decisions(path, copied);
        return attached->write();
    };
    setBusy(true, tr("Reading the directory..."));
    m_monitor.run(Monitor::Queue::Actions, this, job, [this, refuse](const base::Result<>& added) {
        setBusy(false);
        if (!added) return refuse(added.error(), m_directory);
        m_monitor.refresh();
        accept();
    });
}

}  // namespace indoubt::console::xa
