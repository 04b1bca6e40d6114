// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/accounts/external_history.h"

#include "cli/common/json.h"
#include "cli/common/render.h"

namespace indoubt::cli {

void print_external_history(Context& context, const client::ExternalHistory& history) {
    const bool exact = history.complete_until.exact();
    if (history.more) context.message("Showing the newest " + counted(history.postings.size(), "posting") + "; --limit shows more.");
    if (!exact) context.message("The history is incomplete: recent postings may be missing.");
    if (context.json) {
        const auto posting_json = [](const view::ExternalPosting& posting) {
            return Json{{"at", posting.hlc},
                        {"xid", posting.xid.text()},
                        {"reference", posting.reference},
                        {"amount_minor", posting.amount.minor},
                        {"currency", posting.amount.currency.code()},
                        {"balance_minor", nullptr},
                        {"compensation", posting.compensates}};
        };
        return context.print({{"account", history.account},
                              {"node", history.node.name()},
                              {"external", true},
                              {"postings", list_of(history.postings, posting_json)},
                              {"complete", exact && !history.more}});
    }
    say("{}  at {}\nThe account is external. Its balance and the postings of other applications are unknown.\n", history.account,
        history.node.name());
    if (history.postings.empty()) return say("Indoubt has made no postings to it.\n");
    Table table({{"TIME"}, {"PAYMENT"}, {"REFERENCE", Align::left, 35}, {"AMOUNT", Align::right}, {""}});
    for (const view::ExternalPosting& posting : history.postings)
        table.row({local_time(posting.hlc), posting.xid.short_text(), posting.reference,
                   money(posting.amount.minor, posting.amount.currency), posting.compensates ? "compensation" : ""});
    table.print();
}

}  // namespace indoubt::cli
