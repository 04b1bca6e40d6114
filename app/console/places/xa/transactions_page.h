// SPDX-License-Identifier: GPL-3.0-or-later
// The list of prepared transactions, with its filter and the details of the selected one.
#pragma once
#include <QWidget>

#include "places/xa/monitor.h"
#include "places/xa/transactions_model.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::xa {

class DetailPane;
class FactList;

class TransactionsPage : public QWidget, private widgets::FilterLanguage {
    Q_OBJECT
  public:
    TransactionsPage(Monitor& monitor, QWidget* parent);
    DetailPane* details() const { return m_details; }
    void focusFilter();

  signals:
    void attachRequested();

  private:
    widgets::FilterVerdict check(const QString& text) const override;
    widgets::CompletionList complete(const QString&, int) const override { return {}; }
    QWidget* makeList();
    void showSnapshot();
    void relist();
    void showListing(const Listing& listing, bool refiltered);
    void showSelection();
    void showProblems();
    void showEmptyState();
    void showActions();
    std::vector<int> selectedRows() const;
    void resolve(bool all);

    Monitor& m_monitor;
    TransactionsModel* m_model;
    widgets::FilterField* m_filter = nullptr;
    FactList* m_problems = nullptr;
    widgets::DataTable* m_table = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    widgets::ElidedLabel* m_status = nullptr;
    QPushButton *m_attach = nullptr, *m_resolveSelected = nullptr, *m_resolveAll = nullptr;
    DetailPane* m_details;
    widgets::ChosenSort m_sort;
    QString m_wantedFilter, m_shownFilter;
    bool m_listing = false, m_listAgain = false, m_restoring = false;
};

}  // namespace indoubt::console::xa
