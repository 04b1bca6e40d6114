// SPDX-License-Identifier: GPL-3.0-or-later
// Desk: queues of what needs a person, the payment, advice and actions. Start page of support.
#pragma once
#include <memory>
#include <set>

#include "feed/stream/place.h"

class QPushButton;
class QSplitter;
class QStackedWidget;

namespace indoubt::console::desk {

class AdvicePane;
class ManyPane;
class PaymentPage;
class QueuesPane;
class WorkList;

class DeskPlace : public feed::Place {
    Q_OBJECT
  public:
    explicit DeskPlace(const feed::Context& context, QWidget* parent = nullptr);
    QString id() const override { return QStringLiteral("desk"); }
    QString title() const override { return tr("Desk"); }
    void activate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    QList<QWidget*> regions() const override;
    QWidget* nextStep() const override;
    // Payments that are shown together, and what became of them: the Desk that comes after this one goes on with them.
    struct Together;
    std::shared_ptr<const Together> together() const;  // null: one is shown, or none
    void goOnWith(const Together& together);

  protected:
    bool focusNextPrevChild(bool next) override;

  private:
    void refresh();
    void addList(WorkList* list);
    void addCommand(feed::Command command);  // It first brings the Desk to the front.
    void tellWhoWaits();
    void tellWhoAnswers(const feed::Watched& watched);
    void showWayBack();
    void selectSomething();
    bool showsMany() const;

    QueuesPane* m_queues;
    PaymentPage* m_page;
    AdvicePane* m_advice;
    ManyPane* m_many;
    QList<WorkList*> m_workLists;
    QPushButton* m_back;  // to the selection out of which one payment was opened
    QString m_backSearch;  // the search that the selection was made in
    QStackedWidget* m_shown;  // one payment, or many
    QSplitter* m_columns;
    base::Xid m_proposed;  // the payment that the Desk last selected by itself
    std::set<base::Xid> m_away;  // watched payments whose coordinator did not answer when last looked at
};

}  // namespace indoubt::console::desk
