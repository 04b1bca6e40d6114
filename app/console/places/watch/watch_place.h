// SPDX-License-Identifier: GPL-3.0-or-later
// Watch: what is happening, and what is wrong. The banner stands above all of its tabs.
#pragma once
#include "feed/stream/tabbed_place.h"

class QPushButton;

namespace indoubt::console::watch {

class OverviewPage;
class PaymentsPane;
class ProblemBanner;

class WatchPlace : public feed::TabbedPlace {
    Q_OBJECT
  public:
    explicit WatchPlace(const feed::Context& context, QWidget* parent = nullptr);
    void activate() override;
    PaymentsPane* payments() const;
    QString alerted();  // the key of the cause that the alert bar names now; empty: none that nobody has acknowledged

    enum Tabs : std::uint8_t { Overview, Alerts, Incidents, Reports };

  private:
    void addButtons();
    void showButtons();
    void addCommand(const char* id, const QString& text, theme::Glyph glyph, Tabs tab, const std::function<void()>& run, const std::function<QString()>& whyNot = {});
    ProblemBanner* m_banner;
    OverviewPage* m_overview;
    QPushButton *m_pay = nullptr, *m_nextSteps = nullptr;
};

}  // namespace indoubt::console::watch
