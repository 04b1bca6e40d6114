// SPDX-License-Identifier: GPL-3.0-or-later
// Does something at once, and again at most so often: for words that a person reads while thousands of events a second pour in. What was
// asked for last is always done.
#pragma once
#include <QTimer>
#include <functional>
#include <utility>

namespace indoubt::console::widgets {

class Seldom {
  public:
    Seldom(int everyMs, std::function<void()> what) : m_what(std::move(what)) {
        m_rest.setSingleShot(true);
        m_rest.setInterval(everyMs);
        m_rest.callOnTimeout([this] {
            if (std::exchange(m_again, false)) ask();
        });
    }
    void ask() {
        if (m_rest.isActive()) {
            m_again = true;
            return;
        }
        m_rest.start();
        m_what();
    }

  private:
    std::function<void()> m_what;
    QTimer m_rest;
    bool m_again = false;
};

}  // namespace indoubt::console::widgets
