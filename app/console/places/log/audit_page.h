// SPDX-License-Identifier: GPL-3.0-or-later
// The Audit page of the Log view: who did what, when and why. It lists every operator action, note, claim, fault and node action in the
// history, by user, payment and time. Clicking a payment opens it.
#pragma once
#include <memory>

#include "feed/actions/csv_file.h"
#include "feed/stream/place.h"
#include "places/log/audit_list.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::log {

class AuditModel;

class AuditPage : public feed::Page {
    Q_OBJECT
  public:
    explicit AuditPage(const feed::Context& context, QWidget* parent = nullptr);
    ~AuditPage() override;
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    void exportTo(const QString& path);  // all that match, over the whole history
    QList<QWidget*> regions() const override;

  protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void addButtons(widgets::ListPage& list);
    void setUpTable();
    void showList();
    void open(int row);  // opens the row's payment or bulk action
    void showButton();
    feed::CsvTable asTable() const;
    feed::Context m_context;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    AuditModel* m_rows;
    widgets::DataTable* m_table = nullptr;
    widgets::FilterField* m_field = nullptr;
    widgets::TextLabel *m_counts = nullptr, *m_missing = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    QPushButton *m_open = nullptr, *m_export = nullptr, *m_newest = nullptr, *m_older = nullptr;
    std::pair<base::NodeId, std::uint64_t> m_chosen;  // identifies the selected record
};

}  // namespace indoubt::console::log
