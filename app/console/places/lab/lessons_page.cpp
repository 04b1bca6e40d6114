// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/lab/lessons_page.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QPointer>
#include <QSettings>
#include <QVBoxLayout>

#include "base/output_file.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "lessons/course/topics.h"
#include "lessons/figure/html_export.h"
#include "places/lab/blank_stepper_dialog.h"
#include "places/lab/classroom_window.h"
#include "places/lab/play_lesson.h"
#include "ui/theme/metrics.h"
#include "ui/theme/style.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/export_dialog.h"
#include "ui/widgets/file_columns.h"
#include "ui/widgets/wrapping_delegate.h"

namespace indoubt::console::lab {

namespace {

// The catalog of the console translates this text to its own name, such as "zh_CN".
std::string lessonLanguage() { return QCoreApplication::translate("Said", "en").toStdString(); }

}  // namespace

LessonsPage::LessonsPage(const feed::Context& context, QWidget* parent) : Page(parent), m_context(context) {
    setObjectName(QStringLiteral("lessonsPage"));
    auto* lines = theme::tight<QVBoxLayout>(this);
    m_head = new widgets::PaneHead(tr("Course"), this);
    m_head->setRemark(tr("each lesson runs on its own simulated cluster"));
    const auto addButton = [this](const char* name, const QString& text, const QString& tip, void (LessonsPage::*act)()) {
        auto* button = widgets::headButton(name, text, m_head);
        button->setToolTip(tip);
        connect(button, &QPushButton::clicked, this, act);
        return button;
    };
    theme::setButtonKind(addButton("lessons.open", tr("Open lesson"), {}, &LessonsPage::openSelected), theme::ButtonKind::Primary);
    addButton("lessons.file", tr("Open file..."), tr("Open a lesson or scenario file"), &LessonsPage::chooseFile);
    addButton("lessons.blank", tr("Blank stepper..."), tr("Step through a payment under any protocol, without a lesson"),
              &LessonsPage::chooseBlankStepper);
    addButton("lessons.export", tr("Export course..."), tr("Write all lessons as one HTML file that works offline"),
              &LessonsPage::exportCourse);
    addButton("lessons.classroom", tr("Classroom..."), tr("Let students play the course in their browsers"), &LessonsPage::showClassroom);
    lines->addWidget(m_head);

    m_message = widgets::wrappedLabel("lessons.problem", theme::TextRole::Strong, widgets::Ink::Text, this);
    m_message->setContentsMargins(12, 8, 12, 8);
    m_message->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_message->hide();
    lines->addWidget(m_message);
    auto* advice = widgets::wrappedLabel("lessons.path", theme::TextRole::Body, widgets::Ink::Text, this);
    advice->setContentsMargins(12, 8, 12, 8);
    advice->setText(feed::localized(lessons::path_advice()));
    lines->addWidget(advice);

    m_model = new widgets::CellsModel({{"number", tr("#"), 40, Qt::AlignRight},
                                       {"title", tr("lesson"), 272},
                                       {"summary", tr("summary"), -1},
                                       {"protocol", tr("protocol"), 150},
                                       {"minutes", tr("minutes"), 72, Qt::AlignRight}},
                                      this);
    m_table = new widgets::DataTable("lessons.list", tr("Lessons"), m_model, this);
    new widgets::WrappingDelegate(m_table, {m_table->columnOf("summary")});
    m_table->setGivingWay({m_table->columnOf("protocol")});
    setFocusProxy(m_table);
    lines->addWidget(m_table, 1);
    connect(m_table, &widgets::DataTable::rowActivated, this, &LessonsPage::openSelected);
}

void LessonsPage::activate() {
    setFocus();
    if (m_model->rowCount() == 0) listCourse();
}

QList<QWidget*> LessonsPage::regions() const { return {m_table}; }

// The key of a row is the lesson that it opens, which for a topic is its first one.
void LessonsPage::listCourse() {
    using widgets::Tone;
    const std::vector<lessons::Lesson> course = lessons::course(lessonLanguage());
    QList<widgets::CellRow> rows;
    unsigned minutes = 0;
    for (const lessons::Topic& topic : lessons::by_topic(course)) {
        minutes += topic.minutes;
        rows << widgets::CellRow{{{}, {feed::localized(topic.title), Tone::Strong}, {}, {}, {feed::countText(topic.minutes), Tone::Strong}},
                                 widgets::RowTint::Sum,
                                 feed::exact(topic.lessons.front()->name)};
        for (const lessons::Lesson* lesson : topic.lessons)
            rows << widgets::CellRow{{{QString::number(lesson->number), Tone::Muted},
                                      {feed::qs(lesson->title)},
                                      {feed::qs(lesson->summary), Tone::Muted},
                                      {feed::qs(lesson->scenario.setup.protocol.name), Tone::Mono},
                                      {feed::countText(lesson->minutes)}},
                                     widgets::RowTint::None,
                                     feed::exact(lesson->name)};
    }
    m_model->setRows(rows);
    m_head->setRight(tr("%1 minutes in total").arg(minutes));
    m_table->setCurrentIndex(m_model->index(1, 0));
}

void LessonsPage::openSelected() {
    if (const int row = m_table->currentIndex().row(); row >= 0) open(m_model->keyAt(row).toStdString());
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

void LessonsPage::chooseBlankStepper() {
    auto* dialog = new BlankStepperDialog(this);
    connect(
        dialog, &BlankStepperDialog::chosen, this, [this](const events::ProtocolChoice& protocol, unsigned participants, unsigned faults) {
            play([=, title = tr("Blank stepper").toStdString()] { return lessons::blank_lesson(protocol, participants, faults, title); });
        });
    dialog->open();
}

void LessonsPage::exportCourse() {
    auto* dialog = new widgets::ExportDialog(tr("Export the course as HTML"), QStringLiteral("course"),
                                             {{tr("Web page"), QStringLiteral("html")}}, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &widgets::ExportDialog::chosen, this, [this](const QString& path) {
        const auto write = [file = path.toStdString(), language = lessonLanguage(),
                            catalog = std::shared_ptr(feed::messageCatalog())]() -> base::Result<> {
            const auto html = lessons::course_html(lessons::course(language), catalog.get());
            return html ? base::write_output(file, *html, {.interactive = true, .is_public = true}) : html.error();
        };
        m_context.executor->background(this, {}, write, [this, name = QDir::toNativeSeparators(path)](const base::Result<>& saved) {
            showMessage(saved ? tr("Saved %1").arg(name) : tr("Cannot write %1: %2").arg(name, feed::localized(saved.error().message)));
        });
    });
    dialog->open();
}

// The window has no parent, so that the class goes on when the Lab is rebuilt for another language or another sandbox.
void LessonsPage::showClassroom() {
    static QPointer<ClassroomWindow> classroom;
    if (!classroom) {
        classroom = new ClassroomWindow;
        connect(m_context.session, &QObject::destroyed, classroom, [] { delete classroom; });
    }
    classroom->show();
    classroom->activateWindow();
}

void LessonsPage::open(const std::string& nameOrPath) {
    play([nameOrPath, language = lessonLanguage()] { return lessons::open_lesson(nameOrPath, language); });
}

// An error stays on the page, because the user needs its line and column while editing the file.
void LessonsPage::play(const std::function<base::Result<lessons::Lesson>()>& read) {
    m_message->hide();
    playLesson(m_context, this, read,
               [this](const base::Error& error) { showMessage(tr("Cannot open the lesson: %1").arg(feed::localized(error.message))); });
}

void LessonsPage::showMessage(const QString& message) {
    m_message->setText(message);
    m_message->show();
}

}  // namespace indoubt::console::lab
