// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/lessons_page.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/lab/play_lesson.h"
#include "ui/theme/metrics.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/file_columns.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::lab {

namespace {

// The catalog of the console translates this text to its own name, such as "zh_CN".
std::string lessonLanguage() { return QCoreApplication::translate("Said", "en").toStdString(); }

}  // namespace

LessonsPage::LessonsPage(const feed::Context& context, QWidget* parent) : Surface(parent), m_context(context) {
    setObjectName(QStringLiteral("lessonsPage"));
    auto* lines = theme::tight<QVBoxLayout>(this);
    m_head = new widgets::PaneHead(tr("Course"), this);
    m_head->setRemark(tr("each lesson runs on its own simulated cluster"));
    auto* file = widgets::secondaryButton(tr("Open file..."), m_head, true);
    file->setObjectName(QStringLiteral("lessons.file"));
    file->setToolTip(tr("Open a lesson or scenario file"));
    auto* selected = widgets::secondaryButton(tr("Open lesson"), m_head, true);
    selected->setObjectName(QStringLiteral("lessons.open"));
    m_head->addRight(selected);
    m_head->addRight(file);
    lines->addWidget(m_head);

    m_problem = widgets::wrappedLabel("lessons.problem", theme::TextRole::Strong, widgets::Ink::Text, this);
    m_problem->setContentsMargins(12, 8, 12, 8);
    m_problem->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_problem->hide();
    lines->addWidget(m_problem);

    m_model = new widgets::CellsModel({{"number", tr("#"), 40, Qt::AlignRight},
                                       {"title", tr("lesson"), 272},
                                       {"summary", tr("summary"), -1},
                                       {"protocol", tr("protocol"), 150},
                                       {"minutes", tr("minutes"), 72, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("lessons.list", tr("Lessons"), m_model, this);
    new widgets::WrappingDelegate(m_table, {m_table->columnOf("summary")});
    setFocusProxy(m_table);
    lines->addWidget(m_table, 1);

    connect(file, &QPushButton::clicked, this, &LessonsPage::chooseFile);
    connect(selected, &QPushButton::clicked, this, &LessonsPage::openSelected);
    connect(m_table, &widgets::DataTable::rowActivated, this, &LessonsPage::openSelected);
}

void LessonsPage::activate() {
    if (m_names.empty()) listCourse();
}

QList<QWidget*> LessonsPage::regions() const { return {m_table}; }

void LessonsPage::listCourse() {
    QList<widgets::CellRow> rows;
    unsigned minutes = 0;
    for (const auto& lesson : lessons::course(lessonLanguage())) {
        m_names.push_back(lesson.name);
        minutes += lesson.minutes;
        rows << widgets::CellRow{{{QString::number(m_names.size())},
                                  {feed::qs(lesson.title)},
                                  {feed::qs(lesson.summary), widgets::Tone::Muted},
                                  {feed::qs(lesson.scenario.setup.protocol.name), widgets::Tone::Mono},
                                  {lesson.minutes > 0 ? QString::number(lesson.minutes) : QString()}}};
    }
    m_model->setRows(rows);
    m_head->setRight(tr("%1 minutes in total").arg(minutes));
    m_table->setCurrentIndex(m_model->index(0, 0));
}

void LessonsPage::openSelected() {
    if (const int row = m_table->currentIndex().row(); row >= 0) open(m_names[static_cast<std::size_t>(row)]);
}

void LessonsPage::chooseFile() {
    const QString key = QStringLiteral("lessons/folder");
    auto* dialog = new QFileDialog(this, tr("Open a lesson or scenario file"), QSettings().value(key).toString());
    dialog->setObjectName(QStringLiteral("lessonFileDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Lessons and scenarios (*.textproto)"), tr("All files (*)")});
    widgets::widenColumns(*dialog);
    connect(dialog, &QFileDialog::fileSelected, this, [this, key](const QString& path) {
        QSettings().setValue(key, QFileInfo(path).absolutePath());
        open(QFile::encodeName(path).toStdString());
    });
    dialog->open();
}

// An error stays on the page, because the user needs its line and column while editing the file.
void LessonsPage::open(const std::string& nameOrPath) {
    m_problem->hide();
    playLesson(
        m_context, this, [nameOrPath, language = lessonLanguage()] { return lessons::open_lesson(nameOrPath, language); },
        [this](const base::Error& error) {
            m_problem->setText(tr("Cannot open the lesson: %1").arg(feed::localized(error.message)));
            m_problem->show();
        });
}

}  // namespace indoubt::console::lab
