// SPDX-License-Identifier: GPL-3.0-or-later
// The details of one transaction, open or finished, and the actions on it.
#pragma once
#include <optional>

#include "places/xa/details.h"
#include "places/xa/monitor.h"
#include "ui/widgets/fwd.h"
#include "ui/widgets/pane_head.h"

class QPushButton;
class QScrollArea;

namespace indoubt::console::xa {

class DetailPane : public widgets::Surface {
    Q_OBJECT
  public:
    DetailPane(Monitor& monitor, QWidget* parent);
    void showTransaction(const std::optional<Key>& key);
    const std::optional<Key>& key() const { return m_key; }

  signals:
    void failed(const QString& why);
    void reportRequested(const indoubt::recovery::Transaction& transaction);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    QWidget* makeHead();
    void reload();
    void readRecord();
    void readLocks();
    void redraw();
    void showActions();
    void askForText(recovery::Entry::Kind kind);
    void toggleClaim();
    void add(const recovery::Entry& entry, QObject* receiver, const std::function<void(const base::Result<>&)>& done);

    Monitor& m_monitor;
    std::optional<Key> m_key;
    std::optional<recovery::Transaction> m_transaction;
    std::optional<base::Error> m_notFound;
    std::optional<base::Result<std::vector<recovery::Entry>>> m_history;
    Locks m_locks;
    std::int64_t m_locksReadMs = 0;
    bool m_readingRecord = false, m_readingLocks = false;
    QWidget* m_head = nullptr;
    widgets::ElidedLabel *m_title = nullptr, *m_subtitle = nullptr;
    QPushButton *m_resolve = nullptr, *m_repaired = nullptr, *m_claim = nullptr, *m_note = nullptr;
    FactList* m_facts;
    QScrollArea* m_scroll;
};

}  // namespace indoubt::console::xa
