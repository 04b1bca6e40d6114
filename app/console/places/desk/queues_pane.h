// SPDX-License-Identifier: GPL-3.0-or-later
// The left column of the Desk: the search, the queues that have payments with their causes, and the list of the chosen one. Search
// results replace the queues.
#pragma once
#include <QHash>
#include <QWidget>

#include "feed/filter/filter_hint.h"
#include "places/desk/queue_model.h"
#include "ui/widgets/fwd.h"

class QButtonGroup;
class QPushButton;

namespace indoubt::console::desk {

class CauseRows;
class SearchSummary;
class WorkList;

class QueuesPane : public QWidget {
    Q_OBJECT
  public:
    QueuesPane(const feed::Context& context, QWidget* parent);
    ~QueuesPane() override;
    void refresh();
    void focusFilter();
    void setFilter(const QString& text);
    void openUrgent();                   // where the queue that is shown is empty: the first one that is not, unless somebody chose this one
    void choose(Queue queue);            // as a click on its row does
    void forgetChoice() { m_byHand = false; }
    void setWhose(Whose whose);          // as the switch does, which is remembered
    void chooseAll();                    // of the queue, or all that match, as one selection
    void keepMany() { m_model->stopSelecting(); }  // an order is given for just those that are chosen, and its results belong to them
    void openCause(const QString& key);  // the payments that wait for it, as one selection
    void listCauses();                   // to choose one of them
    const QString& togetherOf() const { return m_togetherOf; }  // the cause whose payments were chosen together; empty: none
    std::size_t moreWait() const;        // for that cause since then
    void goOnWith(std::vector<base::Xid> payments, const QString& togetherOf);  // as another pane showed them
    QString whyNoCause() const;          // empty: there are some
    void showTogether(std::vector<base::Xid> payments) { chooseMany(std::move(payments)); }  // one of them stays the selected one
    bool searches() const { return !m_lookedFor.isEmpty(); }
    void showOne();                      // the selected payment alone, also when it is one of many that were chosen
    void addList(WorkList* list);
    void chooseList(WorkList* list);     // null: the selected payment is shown again
    WorkList* chosenList() const { return m_chosenList; }
    widgets::DataTable* table() const { return m_table; }
    QueueModel* model() const { return m_model; }

  signals:
    // Several are selected, and are meant together; empty: one is, or none.
    void manyChosen(const std::vector<indoubt::base::Xid>& payments);
    void listChosen();

  protected:
    void resizeEvent(QResizeEvent*) override;
    void showEvent(QShowEvent*) override;
    void hideEvent(QHideEvent*) override;

  private:
    bool looksFor() const;
    void giveWay();
    void open(Queue queue);
    void list(const QString& cause);
    void chooseFirst();
    void chooseFound();
    void openOnly();
    void openFirst();
    void addQueues();
    void addQueue(Queue queue, theme::Glyph glyph, const QString& words);
    void listQueues();                   // to choose one
    void arrange();
    void showRows(const std::vector<view::Cause>& causes);  // decides which queues and causes have a row
    void markQueue();
    void showLists();
    QWidget* buildListHead();
    QWidget* buildFoot();
    void showWhose();
    QString whyEmpty() const;
    void showEmpty();
    void showFound();
    void applyFilter(const QString& text);
    void lookFor(const QString& text);
    void followSelection();
    void followRows();
    void chooseMany(std::vector<base::Xid> payments);
    bool forgetMany();
    void markOne(int row);
    void markMany();

    feed::Context m_context;
    QueueModel* m_model;
    feed::FilterHint* m_hint;
    QWidget* m_lists;                    // causes and queues
    QHash<int, CauseRows*> m_causes;     // by the queue above them
    SearchSummary* m_summary;
    widgets::TextLabel *m_empty, *m_foundWords, *m_title;
    widgets::ElidedLabel* m_count;
    QButtonGroup* m_group;
    QHash<int, widgets::CountRow*> m_rows;
    QHash<WorkList*, widgets::CountRow*> m_listRows;
    WorkList* m_chosenList = nullptr;
    QHash<int, theme::Glyph> m_glyphs;
    widgets::CountRow* m_otherQueues;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    widgets::FilterField* m_filter;
    widgets::SegmentedControl* m_whose;
    widgets::DataTable* m_table = nullptr;
    QPushButton *m_all, *m_export;
    std::vector<base::Xid> m_many;
    QString m_togetherOf;
    bool m_following = false, m_showsResults = false;
    bool m_byHand = false;               // this queue, since the Desk was opened: it may be empty
    bool m_whoseByHand = false;          // since the start: Mine may be empty
    QString m_together;                  // what this filter finds is meant together, once all of it is found
    bool m_opensOnly = false;            // this search is new: where it finds a single payment, that is meant
    bool m_enterWaits = false;           // Enter was pressed in the search before its answer arrived
    QString m_lookedFor;                 // what the list holds; empty: a queue or a cause
};

}  // namespace indoubt::console::desk
