// SPDX-License-Identifier: GPL-3.0-or-later
// PAYMENTS: the live list with its filter line, pinned filters and the cell menu.
#pragma once
#include <QTimer>
#include <QWidget>

#include "feed/actions/csv_file.h"
#include "feed/filter/filter_hint.h"
#include "feed/queries/payments_begun.h"
#include "places/watch/payments_model.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/seldom.h"

class QPushButton;

namespace indoubt::console::watch {

class PaymentsPane : public QWidget {
    Q_OBJECT
  public:
    explicit PaymentsPane(const feed::Context& context, QWidget* parent = nullptr);
    ~PaymentsPane() override;
    void setFilter(const QString& filter);
    QString filter() const;
    void focusFilter();
    feed::CsvTable asTable() const;  // all that match, over the whole history
    widgets::DataTable* table() const { return m_table; }
    PaymentsModel* model() const { return m_model; }

  signals:
    void tearOffRequested();
    void timelineToggled();

  protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

  private:
    void makeHead(widgets::ListPage& list);
    void fitHead();
    void makeTable();
    void connectTable();
    void applyFilter(const QString& text);
    void showCounts();
    void showEmpty();
    void noteListed();
    bool showListedNow();
    QString whatMayFollow() const;
    void showRemark();
    void arrange();
    void letters();
    void followSelection(bool scroll);
    void showMenu(const QModelIndex& index, QPoint pos);
    void sortBy(int column);
    void exportAll();
    void copyListed();
    void addPinned(const QString& name, const QString& filter);
    void loadPinned();
    void showWaiting();
    void lookOn();
    void stayWhereRead(int first, int rows);
    QString cellFilter(const QModelIndex& index) const;

    feed::Context m_context;
    PaymentsModel* m_model;
    feed::PaymentsBegun* m_begun;
    widgets::PaneHead* m_head;
    widgets::FilterField* m_field;
    widgets::DataTable* m_table;
    widgets::TextLabel *m_count, *m_notice;
    feed::FilterHint* m_hint;
    QTimer m_noticeLater;
    widgets::EmptyState* m_empty;
    QPushButton *m_clear, *m_listedNow;
    QList<widgets::Chip*> m_chips;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    QString m_filter;
    std::vector<base::Xid> m_listed;  // those that waited for the cause that the filter names, when some did
    widgets::Seldom m_countsNow{150, [this] { showCounts(); }};
    bool m_selecting = false;
    int m_above = 0;  // came in above what is being read
};

}  // namespace indoubt::console::watch
