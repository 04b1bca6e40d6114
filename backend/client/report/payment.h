// SPDX-License-Identifier: GPL-3.0-or-later
// The handover report of one payment: its parties, its state and since when, the advised action and why, what to tell the customer, the
// timeline, each node's log records, and the operator actions. Reports and tickets are both built from it.
#pragma once
#include "base/text.h"
#include "client/report/words.h"
#include "view/advice/at_server.h"
#include "view/advice/customer.h"
#include "view/fold/causes/why.h"
#include "view/fold/view.h"

namespace indoubt::report {

// What is known about a payment, either from a query to the cluster or from a console's live view.
struct KnownPayment {
    view::View view;                                           // the payment, its payer's other open payments, and the node states
    view::Broken broken;                                       // what currently blocks it
    std::vector<events::Event> marks;                          // node events, starting before the payment began
    client::OrderList orders;                                  // for this payment, newest first
    std::vector<Text> missing;                                 // one sentence for each item that could not be read
    std::vector<advice::ServerEvidence> server_evidence = {};  // XA only: what the database servers report
    std::vector<events::Event> events = {};                    // XA only: the transaction's events, whose records name its branches
    advice::OtherAttempts attempts = {};
};
Report of_payment(const KnownPayment& known, const view::Transaction& payment, const Reader& reader);  // pure; any thread
Report of_request(const view::PaymentStory& story, const view::View& view, const Reader& reader);      // if a request leads the payment
base::Result<Report> of_payment(client::OperatorClient& client, const base::Xid& xid,
                                const Reader& reader);  // queries the cluster; not for a GUI's thread

// The votes, the decision, what each bank did by itself, and the crashes and faults among `marks`, in no order. Operator actions are left
// out.
std::vector<Step> protocol_steps(const view::Transaction& payment, const std::vector<events::Event>& marks, const Reader& reader);

client::OrderList orders_in(const std::vector<events::Event>& events);  // each once, newest first
view::Broken broken_in(const view::View& view);

}  // namespace indoubt::report
