// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the report of a payment, an incident or a shift on a white page in every theme. It can be saved as PDF or HTML, printed, or copied.
// The time range can be typed here, dragged on the time bar, or chosen from the past incidents. Each change queries the service again.
#pragma once
#include <QDialog>
#include <QTimer>
#include <optional>
#include <stop_token>
#include <vector>

#include "client/report/incident.h"
#include "feed/stream/place.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace indoubt::console::widgets {
class Notice;
class Paper;
}  // namespace indoubt::console::widgets

namespace indoubt::console::shell {

enum class ReportOf { Payment, Incident, Shift };

class ReportWindow : public QDialog {
    Q_OBJECT
  public:
    ReportWindow(const feed::Context& context, QWidget* parent);
    ~ReportWindow() override;
    void showPayment(const base::Xid& xid);
    void showSpan(ReportOf of, report::Span span);
    void offerIncidents();                                                    // opens their list as soon as it is loaded
    const std::optional<report::Report>& report() const { return m_report; }  // empty while it is being built, or after a failure
    void saveAs(const QString& path);                                         // as PDF or HTML, by its extension

  signals:
    void spanTyped(std::int64_t fromHlc, std::int64_t untilHlc);
    void incidentChosen(std::int64_t fromHlc, std::int64_t untilHlc);  // until 0: ongoing

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QWidget* makeSpan();
    QWidget* makeReading();
    QWidget* makeFoot();
    void make();
    void take(const base::Result<report::Report>& made);
    void wait(const QString& words);
    void loadIncidents();
    void showIncidents(const base::Result<summary::RangeSummary>& found);
    void stopOrGoOn();
    void showPage(const report::Report& report);
    void showReading(const QString& words, const QString& button = {});
    void readSpan();
    void save(const QString& ending, const QString& kind);
    void print();
    feed::Context m_context;
    ReportOf m_of = ReportOf::Payment;
    base::Xid m_xid;
    report::Span m_span;
    std::optional<report::Report> m_report;
    int m_asked = 0;  // counts the queries; only the last answer is used
    bool m_making = false;
    std::stop_source m_stop;
    QTimer m_slow;                               // a report that takes a while can be stopped
    std::vector<summary::Incident> m_incidents;  // as the list shows them
    QComboBox* m_incidentList = nullptr;
    bool m_offerIncidents = false;
    QWidget *m_spanRow = nullptr, *m_reading = nullptr;
    QLabel* m_looks = nullptr;
    QPushButton* m_stopButton = nullptr;
    QLineEdit *m_from = nullptr, *m_until = nullptr;
    widgets::Paper* m_page;
    widgets::Notice* m_notice;
    QList<QPushButton*> m_uses;
};

}  // namespace indoubt::console::shell
