// SPDX-License-Identifier: GPL-3.0-or-later
// One payment, so that a colleague can take over: who pays whom, where it stands and since when, what to do about it and why, what to
// tell the customer, what happened, what each node has on disk, and who did what. A report and a ticket come from here alike.
#pragma once
#include "base/text.h"
#include "client/report/words.h"
#include "view/advice/at_server.h"
#include "view/advice/customer.h"
#include "view/fold/causes/why.h"

namespace indoubt::report {

// What is known of a payment, whoever has read it: the cluster was asked, or a console has followed it.
struct KnownPayment {
    view::View view;                                           // it, what else its payer has open, and how the nodes are
    view::Broken broken;                                       // what stands in its way now
    std::vector<events::Event> marks;                          // what befell the nodes, from before its begin
    client::OrderList orders;                                  // for this payment, newest first
    std::vector<Text> missing;                                 // a sentence each: what could not be read
    std::vector<advice::ServerEvidence> server_evidence = {};  // where databases are shown: what their servers tell
    std::vector<events::Event> events = {};                    // ...and its own events, whose records name its branches there
    advice::OtherAttempts attempts = {};
};
Report of_payment(const KnownPayment& known, const view::Transaction& payment, const Reader& reader);  // pure; any thread
base::Result<Report> of_payment(client::OperatorClient& client, const base::Xid& xid,
                                const Reader& reader);  // asks; not for a GUI's thread

client::OrderList orders_in(const std::vector<events::Event>& events);  // each once, newest first
view::Broken broken_in(const view::View& view);

}  // namespace indoubt::report
