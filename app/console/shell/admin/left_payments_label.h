// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the scheduled and held payments of a user or an application that is about to be removed, and says what happens to them.
#pragma once
#include "client/api/left_payments.h"
#include "feed/stream/place.h"
#include "ui/widgets/dialog_frame.h"
#include "ui/widgets/labels.h"

namespace indoubt::console::shell {

class LeftPaymentsLabel : public widgets::TextLabel {
    Q_OBJECT
  public:
    // It reads the payments in the background, and then fits the dialog's height.
    LeftPaymentsLabel(const feed::Context& context, const client::Submitter& submitter, widgets::DialogFrame* dialog);

  private:
    static QString textOf(const client::ScheduledList& left, client::Submitter::Kind kind);
    static QString lineOf(const client::ParkedPayment& stored);
};

}  // namespace indoubt::console::shell
