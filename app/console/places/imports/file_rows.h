// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of a payment file, exceptions first, each kind of them under a head that counts and sums it. While the file is paid the order
// holds and only the words change; when it is done the rows are put in order anew. Texts are made for the rows that are seen. The order of
// a column holds under each head: exceptions stay first.
#pragma once
#include <optional>
#include <stop_token>

#include "places/imports/file_run.h"
#include "ui/widgets/column.h"
#include "ui/widgets/column_sort.h"

namespace indoubt::console::imports {

class FileRows : public widgets::ColumnsModel<widgets::TextColumn<std::size_t>> {  // of the place in the file
    Q_OBJECT
  public:
    enum Column { State, Where, Reference, Parties, Account, Amount, Day, Why, Earlier };
    FileRows(const feed::Context& context, FileRun& run, QObject* parent);

    void showOnly(std::optional<Standing> standing);
    std::optional<Standing> shownOnly() const { return m_only; }
    void setSort(const widgets::ChosenSort& sort);
    const widgets::ChosenSort& sort() const { return m_sort; }
    // The row's place in the file; nothing: it is a head.
    std::optional<std::size_t> orderAt(int row) const;
    std::optional<Standing> headAt(int row) const;
    QString whyText(std::size_t order) const;      // in full: why it is refused or suspected, or what is to be said of it
    QString earlierText(std::size_t order) const;  // "INV-2042, 12 December"
    bool repeats() const { return m_repeats; }     // a payment that was made before
    bool dated() const { return m_dated; }         // a row names its day
    bool namesYears() const { return m_years; }    // a day is so far away that its year is shown

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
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
    std::vector<std::int32_t> m_rows;  // places in the file; a head is -1 minus its standing
    std::optional<Standing> m_only;
    widgets::ChosenSort m_sort;
    std::stop_source m_sorting;
    bool m_repeats = false, m_dated = false, m_years = false;
};

}  // namespace indoubt::console::imports
