// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/payments/request_commands.h"

#include "base/shell_command.h"
#include "cli/common/json.h"
#include "cli/common/render.h"
#include "events/notes.h"
#include "events/references.h"
#include "view/fold/written_time.h"
#include "view/queries/payment_status.h"

namespace indoubt::cli {

static Json support_request_json(const events::SupportRequest& asked) {
    return {{"id", asked.id},
            {"payment", asked.payment},
            {"type", asked.cancels() ? "cancellation" : asked.type},
            {"series", asked.series},
            {"amount_minor", asked.amount.minor},
            {"currency", asked.amount.currency.code()},
            {"follow_up_key", nullable(asked.follow_up_key)}};
}

static void print_request_reply(Context& context, const base::Result<view::RequestReply>& reply) {
    if (!context.take(reply)) return reply.error().code == base::ErrorCode::permission_denied ? context.fail_expectation() : void();
    const bool is_open = reply->request.answer == events::SupportRequest::Answer::none;
    const bool has_state = reply->state != view::CancelState::none;
    if (is_open || (has_state && reply->state != view::CancelState::cancelled)) context.fail_expectation();
    Json document = support_request_json(reply->request);
    document["result"] = has_state ? Json(view::word(reply->state)) : Json();
    document["text"] = reply->text;
    if (context.json) return context.print(document);
    say("{} {}: {}. {}\n", is_open ? "Request" : "Answered request", reply->request.id, events::wanted_text(reply->request), reply->text);
    if (is_open) say("To approve it: {}\n", base::command_text("indoubtctl tx approve --request {}", reply->request.id));
}

void request_approval(Context& context, client::OperatorClient& client, const events::SupportRequest& asked, const std::string& reason,
                      const std::string& ticket) {
    print_request_reply(context, client::request_approval(client, {asked, context.actor, reason, ticket}));
}

void answer_request(Context& context, client::OperatorClient& client, const client::RequestAnswer& answer) {
    print_request_reply(context, client::answer_request(client, answer));
}

static void list_open_requests(Context& context, client::OperatorClient& client) {
    const auto open = client::open_requests(client);
    if (!context.take(open)) return;
    Json all = Json::array();
    Table table({{"ID"},
                 {"REQUESTED"},
                 {"BY"},
                 {"ACTION"},
                 {"REFERENCE", Align::left, 24},
                 {"AMOUNT", Align::right},
                 {"STATE"},
                 {"REASON", Align::left, 50}});
    for (const view::OpenRequest& request : open->requests) {
        const events::SupportRequest& asked = request.asked();
        const std::string state(view::word(view::status_of(*request.payment, 0)));
        Json& item = all.emplace_back(support_request_json(asked));
        item.update({{"state", state},
                     {"asked_by", request.note.actor},
                     {"asked_at", view::utc_text(request.note.hlc)},
                     {"reason", request.note.reason},
                     {"ticket", request.note.ticket}});
        table.row({asked.id, local_time(request.note.hlc), request.note.actor,
                   !asked.cancels() ? asked.type
                   : asked.series   ? "cancel series"
                                    : "cancel",
                   events::best_reference(*request.payment->payment), money(asked.amount.minor, asked.amount.currency), state,
                   request.note.reason});
    }
    if (context.json) return context.print({{"requests", all}});
    if (table.empty()) return say("No request is open.\n");
    table.print();
    say("To answer one: indoubtctl tx approve --request ID, or tx decline --request ID --reason TEXT\n");
}

void add_requests_command(CLI::App& payment, Context& context) {
    payment.add_subcommand("requests", "list the open requests for a cancellation, a return or a refund")->callback([&context] {
        context.connected(list_open_requests);
    });
}

}  // namespace indoubt::cli
