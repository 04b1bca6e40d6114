// SPDX-License-Identifier: GPL-3.0-or-later
#include "service/grpc/user_calls.h"

#include "service/convert/convert.h"
#include "service/host/act_parts.h"
#include "service/host/operator_notes.h"

namespace indoubt::operators {

namespace {

using Change = view::UserChange::Change;
using grpc::Status;

std::string permissions_text(const view::Person& person) {
    std::string words;
    for (const auto& [may, word] :
         {std::pair(person.act, "act"), std::pair(person.approve, "approve"), std::pair(person.administer, "administer")})
        if (may) words += (words.empty() ? "" : ", ") + std::string(word);
    return words.empty() ? "look only" : words;
}

// As the audit shows it.
std::string action_of(const view::UserChange& order) {
    const std::string& name = order.person.name;
    switch (order.change) {
        case Change::add:
            return "add person " + name + ": " + permissions_text(order.person);
        case Change::set:
            return "set person " + name + ": " + permissions_text(order.person);
        case Change::remove:
            return "remove person " + name;
        case Change::token:
            return "new token for " + name;
        case Change::second:
            break;
    }
    const std::string currency = order.second_above.currency.code();
    return order.second_above.minor < 0 ? "no second person for " + currency
                                        : "second person above " + base::text(order.second_above, true);
}

}  // namespace

Status list_users(const ActionContext& action_context, const Caller& caller, v1::ListPeopleReply& reply) {
    to_message(action_context.people.seen_by(caller), reply);
    return Status::OK;
}

Status change_users(const ActionContext& action_context, const Caller&, const v1::ChangePeopleRequest& request,
                    v1::ChangePeopleReply& reply) {
    if (request.change() == v1::PEOPLE_CHANGE_UNSPECIFIED || !v1::PeopleChange_IsValid(request.change()))
        return to_status(base::invalid_argument("change: name what to change"));
    if (request.actor().empty()) return to_status(base::invalid_argument("actor: an order needs a name that stands for it"));
    view::UserChange order;
    order.change = static_cast<Change>(request.change());
    order.person = from_message(request.person());
    if (order.change == Change::second) {
        const auto currency = base::Currency::parse_any(request.second_above().currency());
        if (!currency) return to_status(base::invalid_argument("second_above.currency: " + currency.error().message));
        order.second_above = {request.second_above().minor(), *currency};
    }
    if (auto may = action_context.people.check(order); !may) return to_status(may.error());
    auto note = note_of(requester_of(request), std::string(base::beginning(action_of(order), base::limits::text_bytes_max)));
    if (!note) return to_status(note.error());
    if (auto written = write_down(action_context.host, {}, nullptr, std::move(*note)); !written) return to_status(written.error());
    auto token = action_context.people.change(order);
    if (!token) return to_status(token.error());
    reply.set_token(*token);
    return Status::OK;
}

}  // namespace indoubt::operators
