// SPDX-License-Identifier: GPL-3.0-or-later
// The notice at the foot of the window, together with the function that its button calls.
#pragma once
#include <functional>

#include "ui/widgets/alert_bar.h"

namespace indoubt::console::shell {

class ActionNotice : public widgets::Notice {
  public:
    explicit ActionNotice(QWidget* host) : Notice(host) {
        connect(this, &Notice::actionTriggered, this, [this] {
            if (const auto act = m_act) act();  // a copy, because it may make another offer
        });
    }
    void offer(const QString& text, theme::Glyph glyph, const QString& action, std::function<void()> act) {
        m_act = std::move(act);
        say(text, glyph, action);
    }

  private:
    std::function<void()> m_act;
};

}  // namespace indoubt::console::shell
