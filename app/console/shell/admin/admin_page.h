// SPDX-License-Identifier: GPL-3.0-or-later
// A tab of Admin: a column of sections, each with a head that holds its buttons. It refreshes every second while it is visible.
#pragma once
#include "feed/actions/may_order.h"
#include "ui/widgets/cells_model.h"
#include "ui/widgets/data_table.h"
#include "ui/widgets/labels.h"

class QVBoxLayout;

namespace indoubt::console::shell {

class AdminPage : public feed::Page {
    Q_OBJECT
  public:
    void activate() override;
    QList<QWidget*> regions() const override { return m_regions; }

  protected:
    AdminPage(const feed::Context& context, const char* name, QWidget* parent);
    virtual void refresh() = 0;

    struct List {
        widgets::CellsModel* rows = nullptr;
        widgets::DataTable* table = nullptr;
        QString selected() const { return rows->keyAt(table->currentIndex().row()); }
    };
    using WhyNot = std::function<QString()>;

    // These append to the page. A button goes into the last head.
    widgets::PaneHead* addHead(const QString& title);
    QPushButton* addButton(const QString& name, const QString& text, const std::function<void()>& run, const WhyNot& whyNot);
    void addCommandButton(const char* command, const QString& text);
    widgets::TextLabel* addWords(const char* name);
    List addList(const char* name, const QString& title, const QList<widgets::Column>& columns);
    void addPart(QWidget* part, int stretch = 0);

    const feed::Context& context() const { return m_context; }
    QVBoxLayout* column() const { return m_column; }
    QString whyNotAdminister() const { return feed::whyNoOrder(m_context, &view::Person::administer); }
    void showButtons();

  private:
    feed::Context m_context;
    QVBoxLayout* m_column;
    widgets::PaneHead* m_head = nullptr;
    QList<std::pair<QPushButton*, WhyNot>> m_buttons;
    QList<QWidget*> m_regions;
};

}  // namespace indoubt::console::shell
