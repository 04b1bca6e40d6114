// SPDX-License-Identifier: GPL-3.0-or-later
// The buttons that roll back, commit or close all selected payments. Each keeps its position, and is disabled while it applies to none of
// them. GUI thread.
#pragma once
#include <QWidget>
#include <array>

#include "client/batch/resolution_plan.h"
#include "ui/widgets/fwd.h"

class QBoxLayout;
class QPushButton;

namespace indoubt::console::desk {

class BulkForceBox : public QWidget {
    Q_OBJECT
  public:
    static constexpr std::array<batch::Resolution, 4> resolutions{{{false, false}, {true, false}, {false, true}, {true, true}}};
    using Applicable = std::array<bool, resolutions.size()>;
    // Which of the resolutions apply to at least one of the payments. Any thread.
    static Applicable applicableTo(const view::View& view, const std::vector<base::Xid>& payments);
    static bool offersClosing(const Applicable& applicable) { return applicable[2] || applicable[3]; }

    explicit BulkForceBox(QWidget* parent);
    void offer(const Applicable& applicable, const QString& whyOff);
    void setWide(bool wide);  // In a wide box, the buttons share one row.
    QPushButton* button(std::size_t index) const { return m_buttons.at(index); }
    QPushButton* firstEnabled() const;  // null if all are disabled

  signals:
    void chosen(batch::Resolution resolution);

  private:
    std::array<QPushButton*, resolutions.size()> m_buttons{};
    QBoxLayout* m_rows;
    widgets::TextLabel* m_caution;
};

}  // namespace indoubt::console::desk
