// SPDX-License-Identifier: GPL-3.0-or-later
// The transactions of one snapshot as table rows. Texts are made only for the rows that are painted.
#pragma once
#include <memory>
#include <vector>

#include "ui/widgets/column.h"
#include "ui/widgets/column_sort.h"
#include "xa/recovery/transaction.h"

namespace indoubt::console::xa {

struct Listing {
    std::shared_ptr<const recovery::Snapshot> snapshot;
    std::vector<const recovery::Transaction*> rows;  // point into `snapshot`
    widgets::ChosenSort sort;
};
// Filters and sorts. Any thread.
base::Result<Listing> listingOf(const std::shared_ptr<const recovery::Snapshot>& snapshot, const std::string& filter,
                                widgets::ChosenSort sort);

class TransactionsModel : public widgets::ColumnsModel<> {
    Q_OBJECT
  public:
    enum Field : std::uint8_t { Id, GlobalId, Manager, Age, Servers, Advice, ClaimedBy };
    explicit TransactionsModel(QObject* parent);
    bool hasRowsOf(const Listing& listing) const;  // the same transactions in the same order
    void setListing(Listing listing);              // resets the model unless hasRowsOf()
    const Listing& listing() const { return m_listing; }
    const recovery::Transaction& at(int row) const { return *m_listing.rows.at(static_cast<std::size_t>(row)); }

    int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : static_cast<int>(m_listing.rows.size()); }
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  private:
    Listing m_listing;
};

}  // namespace indoubt::console::xa
