// SPDX-License-Identifier: GPL-3.0-or-later
// The Log and its two pages: Events, from every node, and Audit, the operator actions.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QStackedWidget;

namespace indoubt::console::log {

class AuditPage;
class LogPane;

class LogPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit LogPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("log"); }
    QString title() const override { return tr("Log"); }
    void activate() override;
    void deactivate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;  // of the events
    QList<QWidget*> regions() const override;

    enum Page { Events, Audit };
    void openPage(Page page);
    AuditPage* audit() const { return m_audit; }

  private:
    void addPages(widgets::PaneHead* head);  // adds the same page selector to each page's header
    QStackedWidget* m_stack;
    QList<widgets::SegmentedControl*> m_pages;
    LogPane* m_events;
    AuditPage* m_audit;
    bool m_active = false;
};

}  // namespace indoubt::console::log
