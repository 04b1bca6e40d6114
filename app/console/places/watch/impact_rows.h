// SPDX-License-Identifier: GPL-3.0-or-later
// The payments that an incident has left stuck, aborted, rejected or delayed, with their amounts. A row lists its payments.
#pragma once
#include <QWidget>
#include <array>

#include "client/report/incident.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

namespace indoubt::console::watch {

class ImpactRows : public QWidget {
    Q_OBJECT
  public:
    ImpactRows(const feed::Context& context, const char* name, QWidget* parent);
    void setImpact(const summary::Impact& impact, const report::Figures& figures);  // `figures` has its range and completeness

  private:
    feed::Context m_context;
    std::array<widgets::CountRow*, 5> m_rows{};
    std::array<widgets::TextLabel*, 5> m_others{};  // each row's amounts in further currencies
    QString m_declined;                             // the filter of the last row
    summary::Span m_span;
};

}  // namespace indoubt::console::watch
