// SPDX-License-Identifier: GPL-3.0-or-later
// The share of failed requests at which the built-in alert fires, with a button to change it. GUI thread.
#pragma once
#include <QWidget>
#include <optional>

#include "feed/session/poller.h"
#include "feed/stream/place.h"
#include "ui/widgets/fwd.h"

class QPushButton;

namespace indoubt::console::watch {

class ThresholdRow : public QWidget {
    Q_OBJECT
  public:
    ThresholdRow(const feed::Context& context, QWidget* parent);
    void refresh() { m_poller.request(); }
    void showActions();

  private:
    void ask();
    void showPercent(std::optional<std::uint32_t> percent);
    void askChange();
    void change(std::uint32_t percent, const QString& reason);

    feed::Context m_context;
    std::optional<std::uint32_t> m_percent;  // empty while it is unknown
    feed::Poller m_poller{100, [this] { ask(); }};
    widgets::TextLabel* m_text;
    QPushButton* m_change;
};

}  // namespace indoubt::console::watch
