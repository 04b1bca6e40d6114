// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/admin/removal_report.h"

#include <utility>

#include "cli/common/render.h"
#include "cli/payments/business_commands.h"

namespace indoubt::cli {

RemovalReport::RemovalReport(client::OperatorClient& client, client::Submitter removed)
    : m_client(client), m_removed(std::move(removed)), m_left(client::left_payments(client, m_removed)) {}

void RemovalReport::print(Context& context, Json document, const std::string& sentence) {
    if (auto latest = client::left_payments(m_client, m_removed)) m_left = std::move(latest);
    if (!m_left) {
        context.message("It is unknown which payments are left scheduled or held: " + m_left.error().message.english());
        document["left"] = Json();
        return context.json ? context.print(document) : say("{}\n", sentence);
    }
    const bool continues = m_removed.kind == client::Submitter::Kind::user;
    context.message(missing_coverage(m_left->coverage));
    context.message(m_left->missing);
    document["left"] = {{"payments", list_of(m_left->payments)},
                        {"continues", continues},
                        {"missing", m_left->missing},
                        {"coverage", to_json(m_left->coverage)}};
    if (context.json) return context.print(document);
    say("{}\n", sentence);
    if (m_left->payments.empty()) return;
    if (continues)
        say("Their scheduled payments and standing orders continue, and their held payments can still be released:\n");
    else
        say("Its held and scheduled payments end unpaid when they are released or fall due:\n");
    print_scheduled_table(m_left->payments);
    say("To end one now, use `indoubtctl scheduled cancel`.\n");
}

}  // namespace indoubt::cli
