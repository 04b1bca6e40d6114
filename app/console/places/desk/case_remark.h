// SPDX-License-Identifier: GPL-3.0-or-later
// Shows in full the latest remark of a release, take-over, claim or note, and the latest note if that is older. A short remark follows the
// chips in the payment's header without moving anything. A longer one gets its own lines. GUI thread.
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
    // `head` has a fixed height without the remark, and `chips` ends with a stretch. Chips that do not fit there move to the start of
    // `below`.
    CaseRemark(QWidget* head, QBoxLayout* lines, QBoxLayout* chips, QBoxLayout* below);
    void show(const view::Transaction& payment, const std::vector<events::Event>& events);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void place();
    void placeChips(int width);

    QWidget* m_head;
    QBoxLayout *m_lines, *m_chips, *m_below;
    QList<QWidget*> m_all;  // the chips in reading order
    int m_plainHeight;
    QString m_remark;
};

}  // namespace indoubt::console::desk
