// SPDX-License-Identifier: GPL-3.0-or-later
// The daily report as charts, which can be saved as PDF, HTML or CSV. It is read when it is opened and on request,
// so that its bars do not move under the pointer.
#pragma once
#include <memory>
#include <stop_token>

#include "feed/stream/place.h"
#include "places/watch/report_toolbar.h"
#include "ui/widgets/labels.h"
#include "ui/widgets/pane_head.h"

class QCheckBox;
class QComboBox;
class QDateEdit;
class QScrollArea;

namespace indoubt::report {
struct DayReport;
}

namespace indoubt::console::watch {

class DayTile;

class DayPage : public widgets::Surface {
    Q_OBJECT
  public:
    DayPage(const feed::Context& context, QWidget* parent);
    ~DayPage() override;
    void refresh();
    void saveAs(const QString& path);  // as PDF, CSV or HTML, by its extension
    ReportToolbar* toolbar() const { return m_toolbar; }
    QList<QWidget*> regions() const;

  private:
    void fillToolbar();
    QWidget* makeTiles();
    void take(const base::Result<report::DayReport>& day);
    void showMessage(const QString& text);  // in place of the report
    void showCharts();

    feed::Context m_context;
    std::shared_ptr<const report::DayReport> m_day;
    std::stop_source m_stop;
    ReportToolbar* m_toolbar;
    QDateEdit* m_date = nullptr;
    QPushButton* m_next = nullptr;
    QCheckBox* m_clusterZone = nullptr;
    QComboBox* m_measure = nullptr;
    widgets::TextLabel *m_headline = nullptr, *m_notes = nullptr;
    QScrollArea* m_scroll = nullptr;
    QList<DayTile*> m_tiles;
};

}  // namespace indoubt::console::watch
