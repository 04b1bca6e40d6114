// SPDX-License-Identifier: GPL-3.0-or-later
// For "0 match": which term of a filter removes most. Counted on a worker; the words come a moment after they are asked for. GUI thread.
#pragma once
#include <QObject>
#include <QString>
#include <cstdint>
#include <stop_token>

#include "feed/filter/filter_language.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

enum class Counted : std::uint8_t { Payments, Events };  // what the list shows

class FilterHint : public QObject {
    Q_OBJECT
  public:
    FilterHint(const Context& context, Counted counted, QObject* parent = nullptr)
        : QObject(parent), m_context(context), m_counted(counted) {}
    ~FilterHint() override { m_scan.request_stop(); }
    // "node:B removes most: without it 3,120 match." Empty: not known yet, or there is nothing to say; `changed` when that is another one.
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
