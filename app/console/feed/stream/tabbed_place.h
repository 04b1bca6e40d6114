// SPDX-License-Identifier: GPL-3.0-or-later
// A place with a row of tabs. Every tab is always visible, and has a command that opens it.
#pragma once
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QHBoxLayout;
class QStackedWidget;

namespace indoubt::console::feed {

class TabbedPlace : public Place {
    Q_OBJECT
  public:
    QString id() const override { return m_id; }
    QString title() const override { return m_title; }
    void activate() override;
    void deactivate() override;
    bool focusFilter() override;                     // of the open page, or else of the first one
    void setFilter(const QString& filter) override;  // of the first page
    QList<QWidget*> regions() const override;

    void openPage(int tab);  // within the place
    void showPage(int tab);  // also brings the place to the front
    int page() const;
    virtual QString whyNotOpen() const { return {}; }  // if this cluster does not have the place

  protected:
    TabbedPlace(const Context& context, const QString& id, QString title, QWidget* parent);

    struct Tab {
        const char* command;
        QString label, commandText;
    };
    void addTab(const Tab& tab, Page* page);
    void addTab(const Tab& tab, std::function<Page*()> make);  // The page is made when it is first opened.
    widgets::SegmentedControl* tabs() const { return m_tabs; }
    void addBesideTabs(QWidget* control);
    void addAbovePages(QWidget* bar);

  private:
    Page* pageAt(int tab);

    QString m_id, m_title;
    widgets::SegmentedControl* m_tabs;
    QHBoxLayout* m_row;
    QStackedWidget* m_stack;
    QList<std::function<Page*()>> m_makers;
    QList<Page*> m_pages;
};

}  // namespace indoubt::console::feed
