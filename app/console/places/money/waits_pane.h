// SPDX-License-Identifier: GPL-3.0-or-later
// The lock waits on the Books page of Money, as a sortable list and as a diagram with the longest queues first.
#pragma once
#include <QWidget>
#include <optional>

#include "places/money/waits_model.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::money {

class LockPicture;
struct LockChain;
struct ChainLink;

class WaitsPane : public QWidget {
    Q_OBJECT
  public:
    WaitsPane(const feed::Context& context, QWidget* parent);
    void refresh() { m_model->refresh(); }
    widgets::DataTable* table() const { return m_table; }

  signals:
    void counted(std::size_t waiting);

  private:
    void choose(const WaitRow& row);
    void showList();
    void showPicture();
    void showEmpty();
    WaitRow rowIn(int chain, int link) const;
    LockChain chainAt(int chain) const;
    ChainLink linkIn(const view::LockQueue& queue, int link) const;
    feed::Context m_context;
    WaitsModel* m_model;
    widgets::DataTable* m_table;
    widgets::EmptyState* m_empty;
    LockPicture* m_picture;
    // The data of the diagram, which is frozen under the pointer while the list keeps updating.
    std::shared_ptr<const feed::LockWaits::Known> m_pictured;
    std::vector<const view::LockQueue*> m_chains;
    std::int64_t m_moment = 0;
    std::optional<WaitRow> m_chosen;  // its row may move or disappear
    bool m_following = false;
};

}  // namespace indoubt::console::money
