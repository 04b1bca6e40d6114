// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of a payment file, exceptions first, grouped by status under headings with a count and a sum. During the import the order is
// fixed and only the texts change. Afterwards the rows are sorted again. Texts are built only for visible rows. Sorting by a column applies
// within each group, so exceptions stay first.
#pragma once
#include <optional>
#include <stop_token>

#include "places/imports/file_run.h"
#include "ui/widgets/sorted_model.h"

namespace indoubt::console::imports {

class FileRows : public widgets::SortedModel<widgets::TextColumn<std::size_t>> {  // the columns take the row's position in the file
    Q_OBJECT
  public:
    enum Column { State, Where, Reference, Parties, Name, Account, Amount, Day, Why, Earlier };
    FileRows(const feed::Context& context, FileRun& run, QObject* parent);

    void showOnly(std::optional<Standing> standing);
    std::optional<Standing> shownOnly() const { return m_only; }
    void setSort(const widgets::ChosenSort& sort);
    // The row's position in the file, or nothing for a heading.
    std::optional<std::size_t> orderAt(int row) const;
    std::optional<Standing> headAt(int row) const;
    QString whyText(std::size_t order) const;      // the full reason for rejection or suspicion, or another remark
    QString earlierText(std::size_t order) const;  // "INV-2042, 12 December"
    bool repeats() const { return m_repeats; }     // a row duplicates an earlier payment
    bool dated() const { return m_dated; }         // a row has an execution date

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    bool setData(const QModelIndex& index, const QVariant& value, int role) override;  // ticks a suspected duplicate
    Qt::ItemFlags flags(const QModelIndex& index) const override;

  private:
    void arrange();
    void putInOrder();
    void take(std::vector<std::int32_t> rows);
    QVariant headData(Standing standing, int column, int role) const;
    Columns describe() const;
    feed::Context m_context;
    FileRun& m_run;
    std::vector<std::int32_t> m_rows;  // positions in the file; a heading is -1 minus its Standing
    std::optional<Standing> m_only;
    std::stop_source m_sorting;
    bool m_repeats = false, m_dated = false;
};

}  // namespace indoubt::console::imports
