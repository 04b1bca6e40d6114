// SPDX-License-Identifier: GPL-3.0-or-later
// What whoever had the payment before has left for the next one: the latest remark of a release, a take-over, a claim or a note,
// in full, and the latest note where that came before it.
// A short one stands behind the chips in the head of the payment and moves nothing; a longer one gets lines of its own. GUI thread.
#pragma once
#include <vector>

#include "events/event.h"
#include "ui/widgets/whole_text.h"
#include "view/fold/transaction.h"

class QBoxLayout;

namespace indoubt::console::desk {

class CaseRemark : public widgets::WholeText {
    Q_OBJECT
  public:
    // `head` has a fixed height without the remark; `chips` ends with a stretch. Chips that have no room there lead the line `below`.
    CaseRemark(QWidget* head, QBoxLayout* lines, QBoxLayout* chips, QBoxLayout* below);
    void show(const view::Transaction& payment, const std::vector<events::Event>& events);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void place();
    void placeChips(int width);

    QWidget* m_head;
    QBoxLayout *m_lines, *m_chips, *m_below;
    QList<QWidget*> m_all;  // chips, as they are read
    int m_plainHeight;
    QString m_remark;
};

}  // namespace indoubt::console::desk
