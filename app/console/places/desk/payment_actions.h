// SPDX-License-Identifier: GPL-3.0-or-later
// The actions on the selected payment as a whole: release, reject, cancel, answer a request, and mark as fraud or as good. Each has a
// button while it applies, and a command. GUI thread.
#pragma once
#include <QWidget>
#include <array>
#include <cstdint>
#include <optional>

#include "feed/stream/place.h"
#include "view/queries/payment_story.h"

class QPushButton;

namespace indoubt::console::desk {

class PaymentActions : public QWidget {
    Q_OBJECT
  public:
    PaymentActions(const feed::Context& context, QWidget* parent);
    QWidget* marks() const { return m_marks; }  // the links that mark fraud; the caller places them
    void refresh();

  private:
    enum Action : std::uint8_t { Release, Reject, Cancel, MarkFraud, MarkGood, Approve, Decline };
    static constexpr std::size_t action_count = 7;

    view::TransactionPtr payment() const;
    std::optional<view::OpenRequest> request() const;  // the oldest one that is open
    bool applies(Action action) const;
    QString whyNot(Action action) const;
    void confirm(Action action);
    QString effectOf(Action action) const;
    void send(Action action, const view::Transaction& row, const QString& reason, const QString& ticket);

    feed::Context m_context;
    QWidget* m_marks = nullptr;
    std::array<QPushButton*, action_count> m_buttons = {};
};

}  // namespace indoubt::console::desk
