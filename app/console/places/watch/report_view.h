// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the report of a payment, an incident or a shift on a white page in every theme. It can be saved as PDF or HTML, printed, or copied.
// The time range can be typed here or dragged on the time bar. Each change queries the service again.
#pragma once
#include <QTimer>
#include <optional>
#include <stop_token>

#include "client/report/incident.h"
#include "feed/stream/place.h"
#include "places/watch/report_toolbar.h"
#include "ui/widgets/alert_bar.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/paper.h"

class QLineEdit;

namespace indoubt::console::watch {

enum class ReportOf : std::uint8_t { Payment, ForPayer, ForPayee, Incident, Shift };

class ReportView : public widgets::Surface {
    Q_OBJECT
  public:
    ReportView(const feed::Context& context, QWidget* parent);
    ~ReportView() override;
    void showPayment(const base::Xid& xid, ReportOf of = ReportOf::Payment);  // or one of its confirmations
    void showSpan(ReportOf of, report::Span span);
    void setSpan(report::Span span) { showSpan(m_of, span); }
    const std::optional<report::Report>& report() const { return m_report; }  // empty while it is being built, or after a failure
    void saveAs(const QString& path);                                         // as PDF or HTML, by its extension
    ReportToolbar* toolbar() const { return m_toolbar; }
    QList<QWidget*> regions() const { return {m_range, m_page}; }

  signals:
    void spanShown(std::int64_t fromHlc, std::int64_t untilHlc);  // both 0: it is hidden, or about a payment

  protected:
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override { emit spanShown(0, 0); }

  private:
    QLineEdit* addTimeField(const char* name, const QString& label);
    QString moment(std::int64_t hlc) const;
    void make();
    void take(const base::Result<report::Report>& made);
    void wait(const QString& words);      // in place of the report
    void showStop(const QString& label);  // An empty label hides the button.
    void readSpan();
    bool isOfPayment() const { return m_of < ReportOf::Incident; }
    void print();

    feed::Context m_context;
    ReportOf m_of = ReportOf::Payment;
    base::Xid m_xid;
    report::Span m_span;
    std::optional<report::Report> m_report;
    bool m_making = false;
    std::stop_source m_stop;
    QTimer m_slow;  // A report that takes a while can be stopped.
    ReportToolbar* m_toolbar;
    QWidget* m_range;
    widgets::SegmentedControl* m_reader;  // of a payment
    QLineEdit *m_from = nullptr, *m_until = nullptr;
    QPushButton* m_stopButton = nullptr;
    widgets::Paper* m_page;
    widgets::Notice* m_notice;  // A report's window covers the main window's notice.
};

}  // namespace indoubt::console::watch
