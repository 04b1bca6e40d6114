// SPDX-License-Identifier: GPL-3.0-or-later
// For a filter without matches, finds the term that excludes the most rows. A worker counts them, so the hint arrives asynchronously. GUI
// thread.
#pragma once
#include <QObject>
#include <QString>
#include <cstdint>
#include <stop_token>

#include "feed/filter/filter_language.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

enum class Counted : std::uint8_t { WholePayments, Payments, Events };  // what the list shows

class FilterHint : public QObject {
    Q_OBJECT
  public:
    FilterHint(const Context& context, Counted counted, QObject* parent = nullptr)
        : QObject(parent), m_context(context), m_counted(counted) {}
    ~FilterHint() override { m_scan.request_stop(); }
    // "node:B removes most: without it 3,120 match." Empty if there is no hint, or none yet. `changed` is emitted when the hint changes.
    QString of(const QString& filter);

  signals:
    void changed();

  private:
    void countPayments(const view::Filter& filter);
    void countEvents(const view::Filter& filter);
    void take(const view::FilterRemoval& most);
    Context m_context;
    const Counted m_counted;
    QString m_filter, m_words;
    std::stop_source m_scan;
};

}  // namespace indoubt::console::feed
