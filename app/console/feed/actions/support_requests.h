// SPDX-License-Identifier: GPL-3.0-or-later
// Requests for a cancellation, a return or a refund by a user who may not carry them out, and their answers. Each result is reported for
// as long as `parent` exists. GUI thread.
#pragma once
#include <string>

#include "feed/stream/place.h"
#include "view/queries/payment_story.h"

namespace indoubt::console::feed {

QString whyNoRequest(const Context& context);  // empty if the user may make a request
void requestApproval(const Context& context, const events::SupportRequest& asked, const std::string& reason, const std::string& ticket,
                     QWidget* parent);

bool isOwnRequest(const Session& session, const view::GivenOrder& request);
QString requestText(const view::GivenOrder& request);  // "Sam requests approval to cancel the payment. Reason: fraud"
QString whyNoAnswerTo(const Context& context, const view::GivenOrder& request, bool approves);
void askToAnswer(const Context& context, const view::OpenRequest& request, bool approves, QWidget* parent);

}  // namespace indoubt::console::feed
