// SPDX-License-Identifier: GPL-3.0-or-later
// The table of the Log. It knows the mode (whether it follows the newest event), keeps its current row and the console's selected event in
// step, and moves to the next problem or along a payment.
#pragma once
#include "places/log/log_model.h"
#include "ui/widgets/data_table.h"

namespace indoubt::console::log {

enum class LogMode { Follow, Causal, OnePayment };

class LogTable : public widgets::DataTable {
    Q_OBJECT
  public:
    LogTable(const feed::Context& context, LogModel* model, QWidget* parent);
    LogModel* events() const { return m_model; }
    LogMode mode() const { return m_mode; }
    void setMode(LogMode mode);
    bool follows() const { return m_mode == LogMode::Follow; }
    void stopFollowing();
    bool active() const { return m_active; }  // the Log is in front
    void setActive(bool active) { m_active = active; }

    int topRow() const { return rowAt(1); }
    void scrollRowToTop(int row);
    void chooseRow(int row);
    void setCurrentQuietly(int row, QItemSelectionModel::SelectionFlags flags);  // the console's selection does not change
    bool hasShownEvent() const { return m_hasShownEvent; }
    void followSelection();
    void showSelection();             // the same, but it stops following unless the user is stepping through time
    bool nextTrouble(int direction);  // false: there is none in that direction
    bool nextOfPayment(int direction);

  signals:
    void modeSet(bool filterChanged);  // the mode OnePayment is part of the filter
    void eventShown(indoubt::view::RowId id);

  protected:
    bool event(QEvent* event) override;

  private:
    void onRowChosen(const QModelIndex& index);
    view::RowId selectedId() const;

    feed::Context m_context;
    LogModel* m_model;
    LogMode m_mode = LogMode::Follow;
    bool m_active = true, m_selecting = false, m_quiet = false, m_hasShownEvent = false;
};

}  // namespace indoubt::console::log
