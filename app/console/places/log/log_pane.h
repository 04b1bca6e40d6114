// SPDX-License-Identifier: GPL-3.0-or-later
// The Log place: every event of every node, filtered, with detail and bytes in step. Follows the tail only while it is already
// at the end; letters `e` `E` go to the next and previous trouble, `,` `.` to the neighbours of the same payment.
#pragma once
#include <QElapsedTimer>
#include <optional>
#include <stop_token>

#include "feed/actions/csv_file.h"
#include "feed/stream/place.h"
#include "places/log/log_filter.h"
#include "ui/widgets/column_sort.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/seldom.h"

class QHBoxLayout;
class QPushButton;
class QSplitter;

namespace indoubt::console::feed {
class FilterHint;
}

namespace indoubt::console::log {

class EventInspector;
class LogModel;
class OlderEvents;

enum class LogMode { Follow, Causal, OnePayment };

class LogPane : public feed::Place {
    Q_OBJECT
  public:
    explicit LogPane(const feed::Context& context, QWidget* parent = nullptr);
    ~LogPane() override;
    QString id() const override { return QStringLiteral("log"); }
    QString title() const override { return tr("Log"); }
    void activate() override;
    void deactivate() override;
    bool focusFilter() override;
    void setFilter(const QString& filter) override;
    // Keeps the filter under a name, as a chip beside the field; an empty filter under a name takes it away.
    void keepFilter(const QString& name, const QString& filter);
    QList<QWidget*> regions() const override;

    widgets::PaneHead* head() const { return m_head; }
    QString filterText() const;
    LogMode mode() const { return m_mode; }
    void setMode(LogMode mode);
    LogModel* model() const { return m_model; }
    widgets::DataTable* table() const { return m_table; }
    EventInspector* inspector() const { return m_inspector; }
    bool counting() const { return m_filter->running(); }
    // Adds a term to the filter: "node:B".
    void applyAsFilter(const QString& term, bool negated = false);
    bool nextTrouble(int direction);  // false: none in that direction
    bool nextOfPayment(int direction);
    feed::CsvTable asTable() const;   // all events that match, over the whole history
    void copyListed();                // the first 10,000 of the list, as a table
    // Before the first line, or behind the last one of a stretch of the past: the whole console goes there, and the line under the eye stays.
    void readOn(int direction);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void build();
    void buildHead();
    QWidget* buildList();
    QWidget* buildDetail();
    QWidget* buildFilterRow();
    void feedAdvanced(const feed::FeedDelta& delta);
    void refilter(bool again = false);  // again: the same question, asked by the clock and not by a person
    void filterNew();
    void part(const FilterPart& part);
    void replace(const FilterPart& part);
    void showCounts();
    void addReading();
    void askPast(bool again);  // for what the filter finds there
    void showPast();
    void lookBack();         // the list goes on above its first line as far as somebody looks
    void scrolled();
    void addSorting();
    void sortBy(int column);  // a click on its head
    void sortAgain();
    void putInOrder();
    void showInOrder(std::vector<view::RowId> ids);
    bool standAgain();       // at the line that was read before another stretch came
    QString rangeText() const;  // "09:02 to 09:14 of 3 d"; empty: everything is here
    void showEvent(const QModelIndex& index);
    void showEventOf(view::RowId id);
    void goTo(const events::EventRef& event);
    void selectRow(int row);
    void showChosen();
    void followSelection();
    void cellMenu(const QModelIndex& index, QPoint at);
    void copyEvent();
    QString wholeFilter() const;
    FilterJob job(std::size_t from) const;
    void registerCommands();
    void pinFilter();
    void showPins();

    LogMode m_mode = LogMode::Follow;
    std::unique_ptr<widgets::FilterLanguage> m_language;
    LogFilter* m_filter;
    feed::FilterHint* m_hint;
    OlderEvents* m_past;
    std::int64_t m_pastState = 0;  // as of which it was asked; 0: now
    LogModel* m_model;
    widgets::DataTable* m_table = nullptr;
    widgets::FilterField* m_field = nullptr;
    widgets::SegmentedControl* m_modes = nullptr;
    widgets::PaneHead *m_head = nullptr, *m_detailHead = nullptr;
    widgets::TextLabel* m_counts = nullptr;
    QHBoxLayout* m_pins = nullptr;
    QPushButton *m_clear = nullptr, *m_pin = nullptr, *m_older = nullptr, *m_newer = nullptr;
    widgets::EmptyState* m_empty = nullptr;
    EventInspector* m_inspector = nullptr;
    QSplitter *m_rows = nullptr, *m_columns = nullptr;
    QString m_text;  // the valid filter in force
    view::Filter m_compiled;
    std::size_t m_scanned = 0;  // places the filter has looked at
    view::RowId m_scannedLast = view::no_row;  // the event in the last of them, which late ones push on
    bool m_late = false;        // some went in before it: they are looked for when there is time
    bool m_again = false;       // nobody asked for the whole answer that is under way
    std::optional<events::Position> m_read;  // the line under the eye while another stretch comes
    QElapsedTimer m_wholeSince; // when all was last looked through
    qint64 m_wholeMs = 0;       // and how long that took
    widgets::ChosenSort m_sort;
    std::stop_source m_sorting;
    QElapsedTimer m_sortedSince;
    qint64 m_sortedMs = 0;
    bool m_isSorting = false, m_othersMatch = false;  // since the last sort began
    widgets::Seldom m_countsNow{150, [this] { showCounts(); }};  // the words are laid out anew each time
    bool m_active = true, m_stale = false, m_selecting = false, m_quiet = false;
};

}  // namespace indoubt::console::log
