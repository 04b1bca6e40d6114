// SPDX-License-Identifier: GPL-3.0-or-later
// The page for the open payment file: counts and sums, the rows with problems first, the Pay button, and then the result of each row.
#pragma once

#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QCheckBox;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace indoubt::console::imports {

class FileQuestion;
class FileRows;
class FileRun;
class IgnoredEditor;
class MappingEditor;
class StandingTiles;

class FilePage : public feed::Page {
    Q_OBJECT
  public:
    FilePage(const feed::Context& context, FileRun& run, QWidget* parent);
    QList<QWidget*> regions() const override;

  protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeHead();
    void makeTable();
    QWidget* makeFoot();
    void addCommands();
    void follow();
    void followNodes();
    std::uint64_t startsOfNodesUp() const;
    bool worthChecking() const;
    void setMapping(bool mapping);
    void showHead();
    void showMessage();
    void showFoot();
    void showRow();
    void showWarning();
    void arrange();
    void tick(int row);
    void open(int row);
    void openEarlier(std::size_t order);
    void askToPay();
    void saveReport();
    QString whyNotNow() const;
    QString noteText() const;
    feed::Context m_context;
    FileRun& m_run;
    FileRows* m_rows;
    widgets::PaneHead* m_head;
    StandingTiles* m_tiles;
    widgets::DataTable* m_table;
    QStackedWidget* m_body;
    widgets::EmptyState* m_message;
    FileQuestion* m_question;
    MappingEditor* m_editor;
    IgnoredEditor* m_ignored;
    std::uint64_t m_starts = startsOfNodesUp();  // the sum when the file was checked, or a second ago
    bool m_mapping = false;                      // the editor is shown, and nothing can be paid
    widgets::TextLabel *m_warning, *m_detail;
    widgets::ElidedLabel* m_note;
    QWidget* m_foot;
    QCheckBox* m_all;
    QProgressBar* m_progress;
    QPushButton *m_pay, *m_stop, *m_again, *m_report, *m_next, *m_map, *m_answers, *m_other, *m_close;
};

}  // namespace indoubt::console::imports
