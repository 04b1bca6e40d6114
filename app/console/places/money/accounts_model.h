// SPDX-License-Identifier: GPL-3.0-or-later
// All accounts of all participants. Which ones are listed is worked out on a worker; what they hold now is read when drawn.
#pragma once
#include <QElapsedTimer>
#include <stop_token>

#include "base/wide_sum.h"
#include "feed/actions/csv_file.h"
#include "feed/stream/place.h"
#include "ui/widgets/sorted_model.h"

namespace indoubt::console::money {

struct AccountKey {
    base::NodeId node;
    std::string account;
    friend bool operator==(const AccountKey&, const AccountKey&) = default;
};

using CurrencySums = std::map<base::Currency, base::WideSum>;

// The worker's answer: who matches, and whether the money adds up (see `Sums`).
struct Sums {
    CurrencySums posted, held;
    CurrencySums off;      // posted minus opening minus what is under way; 0 = agrees
    CurrencySums damaged;  // of `off`: what forced branches did against their decisions, and nobody has made good
    CurrencySums underWay; // applied at some branches of a payment and not yet at others
    std::size_t accounts = 0;
    bool special = false;  // some have a state or bounds to be told
    std::map<base::Currency, std::size_t> unopened;  // accounts of which nobody knows what they were opened with: their sums say nothing
};
enum class Whose { Customers, Banks, All };  // a bank's own: fees, clearing, settlement...
struct Matching {                            // how many of each the filter finds, whichever are listed
    std::size_t customers = 0, banks = 0;
    bool anyOwn = false;  // whatever the filter
};
struct AccountScan {
    std::vector<AccountKey> keys;
    Matching matching;
    Sums sums;
    qint64 tookMs = 0;
};
// All words must be found in node, account, holder or currency; `held` alone means: something is on hold.
QString holderText(const view::AccountRow& row);  // and that its opening is lost, if it is
// By node and number, or as `sort` says. Stopped: a part.
AccountScan scanAccounts(const view::View& view, const QString& words, bool masked, const std::stop_token& stop = {}, const widgets::ChosenSort& sort = {}, Whose whose = Whose::All);

class AccountsModel : public widgets::SortedModel<widgets::TextColumn<view::AccountRow>> {
    Q_OBJECT
  public:
    enum Column { Node, Account, Holder, Currency, Posted, Held, Available, Settings, Changed };
    AccountsModel(const feed::Context& context, QObject* parent);
    ~AccountsModel() override { m_scan.request_stop(); }
    void setFilter(const QString& words);
    void setWhose(Whose whose);
    void setNarrow(bool narrow);                      // without the column "available" a state stands before the holder
    const Matching& matching() const { return m_matching; }
    void setSort(const widgets::ChosenSort& sort);
    void setHeld(bool held);                          // rows keep their places; others wait, unless somebody asks for another filter
    bool standsStill() const { return !m_next.empty(); }  // held, and other rows or another order would be due
    void refresh();                                   // asks a worker again, at a pace the size allows
    void repaintAll();                                // values moved, rows did not
    feed::CsvTable asTable() const;                   // all that match
    const Sums& sums() const { return m_sums; }
    bool anySettings() const { return m_sums.special; }  // else a column for them says nothing
    const AccountKey* keyAt(int row) const;
    int rowOf(base::NodeId node, const std::string& account) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  signals:
    void scanned();
    void waiting(int accounts);

  private:
    Columns describe() const;
    void take(const AccountScan& scan);
    feed::Context m_context;
    void begin();
    void show(std::vector<AccountKey> keys);
    std::vector<AccountKey> m_keys, m_next;
    Sums m_sums;
    CurrencySums m_baseline;
    QString m_filter;
    Whose m_whose = Whose::All;
    Matching m_matching;
    std::stop_source m_scan;
    QElapsedTimer m_since;
    qint64 m_pauseMs = 0;
    std::int64_t m_moment = 0;
    bool m_scanning = false, m_again = false, m_based = false, m_held = false, m_asked = false, m_narrow = false;
};

}  // namespace indoubt::console::money
