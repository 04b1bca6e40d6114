// SPDX-License-Identifier: GPL-3.0-or-later
// The Lab's first page. It lists the built-in course by topic, and opens a lesson or a scenario file in a lesson window.
#pragma once
#include <functional>
#include <string>

#include "feed/stream/place.h"
#include "lessons/course/lesson.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

namespace indoubt::console::lab {

class LessonsPage : public feed::Page {
    Q_OBJECT
  public:
    LessonsPage(const feed::Context& context, QWidget* parent);
    void activate() override;
    void open(const std::string& nameOrPath);
    QList<QWidget*> regions() const override;

  private:
    void listCourse();
    void openSelected();
    void chooseFile();
    void chooseBlankStepper();
    void exportCourse();
    void showClassroom();
    void play(const std::function<base::Result<lessons::Lesson>()>& read);
    void showMessage(const QString& message);

    feed::Context m_context;
    widgets::PaneHead* m_head;
    widgets::TextLabel* m_message;
    widgets::CellsModel* m_model;
    widgets::DataTable* m_table;
};

}  // namespace indoubt::console::lab
