// SPDX-License-Identifier: GPL-3.0-or-later
#include "view/filter/order_filter.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "events/display_text.h"
#include "events/notes.h"
#include "events/order_record.h"
#include "events/reconciliation.h"
#include "events/xid_reference.h"
#include "view/filter/filter_node.h"
#include "view/fold/accounts/account_line.h"

namespace indoubt::view {

namespace {

bool order_says(const FilterNode& term, const GivenOrder& order) {
    return std::ranges::any_of(term.values, [&](const FilterValue& value) {
        if (!order.xid.empty() && events::is_short_form(value.needle.text(), order.xid)) return true;
        const std::string xid = order.xid.empty() ? std::string() : order.xid.short_text();
        for (const std::string* text : {&order.actor, &order.ticket, &order.payment, &order.account, &xid})
            if (value.needle.within(*text)) return true;
        for (const Text* text : {&order.action, &order.reason, &order.outcome})
            if (value.needle.within(text->english()) || value.needle.within(events::display_text(*text))) return true;
        return false;
    });
}

bool is_mine(const FilterNode& term, const GivenOrder& order, const FilterContext& context) {
    return !context.actor.empty() && order.actor == context.actor && names_choice(term, FilterIs::mine);
}

// Applied to a payment, this term would instead test whether the payment was rejected.
bool asks_refused(const FilterNode& term) { return term.field == FilterField::is && names_choice(term, FilterIs::refused); }
FilterNode without_refused(FilterNode term) {
    for (FilterValue& value : term.values) value.bits &= ~(std::uint64_t{1} << static_cast<std::size_t>(FilterIs::refused));
    std::erase_if(term.values, [](const FilterValue& value) { return value.bits == 0; });
    return term;
}

// A manually submitted payment. Its record names the user.
GivenOrder given_payment(const events::Event& event, const events::Record& record) {
    GivenOrder order{event.node, event.lsn, event.hlc, msg("pay"), record.payment->by, {}, {}, event.xid, {}, {}, {}};
    order.facts = {.kind = events::NoteKind::action, .action_kind = events::ActionKind::pay};
    order.payment = events::best_reference(*record.payment);
    if (record.parking) order.outcome = msg("kept until %1", record.parking->due);
    if (record.parking && record.parking->reason == events::ParkingReason::review) order.outcome = msg("held for review");
    if (record.parking && record.parking->reason == events::ParkingReason::risk) order.outcome = msg("rejected by the risk rules");
    return order;
}

// In a bulk action, the key of each payment's action ends with its XID.
std::string press_of(const events::OperatorNote& note, const base::Xid& xid) {
    const std::string end = "/" + xid.text(), &key = note.idempotency_key;
    return !xid.empty() && key.ends_with(end) ? key.substr(0, key.size() - end.size()) : std::string();
}

void add_text_terms(const FilterNodePtr& node, std::vector<FilterNodePtr>& terms) {
    constexpr std::array texts{FilterField::words,   FilterField::ref,   FilterField::e2e, FilterField::uetr,    FilterField::file,
                               FilterField::account, FilterField::party, FilterField::bic, FilterField::follows, FilterField::meta};
    if (!node || node->op == FilterNode::Op::none_of) return;
    if (node->op == FilterNode::Op::term && std::ranges::find(texts, node->field) != texts.end()) terms.push_back(node);
    for (const FilterNodePtr& child : node->children) add_text_terms(child, terms);
}

class OrderJudge {
  public:
    OrderJudge(const GivenOrder& order, const OrderFilter::Payment& payment, const FilterContext& context)
        : m_order(order), m_payment(payment), m_context(context) {}

    bool holds(const FilterNode& node) {
        switch (node.field) {
            case FilterField::by:
            case FilterField::reason: {
                Transaction bare;
                auto note = std::make_shared<events::OperatorNote>();
                note->actor = m_order.actor;
                bare.order = std::move(note);
                bare.reason = m_order.reason;
                return term_matches(node, bare, m_context);
            }
            case FilterField::at:
                return time_matches(node, m_order.hlc, m_context);
            case FilterField::since:
                return since_matches(node, m_order.hlc, m_context);
            case FilterField::node:
                return std::ranges::any_of(
                    node.values, [&](const FilterValue& value) { return value.node == m_order.node || value.node == node_of(m_order); });
            case FilterField::kind:
            case FilterField::message:
            case FilterField::record:
                return false;
            case FilterField::words:
            case FilterField::ref:
            case FilterField::account:
                if (order_says(node, m_order)) return true;
                break;
            case FilterField::is:
                if (is_mine(node, m_order, m_context)) return true;
                if (!asks_refused(node)) break;
                if (is_refused(m_order)) return true;
                if (const FilterNode rest = without_refused(node); !rest.values.empty()) return holds(rest);
                return false;
            default:
                break;
        }
        if (!m_asked) m_transaction = m_payment();
        m_asked = true;
        return m_transaction && term_matches(node, *m_transaction, m_context);
    }

  private:
    const GivenOrder& m_order;
    const OrderFilter::Payment& m_payment;
    const FilterContext& m_context;
    TransactionPtr m_transaction;
    bool m_asked = false;
};

}  // namespace

std::optional<GivenOrder> given_order(const events::Event& event) {
    const events::Record* record = event.record();
    if (!record || !events::records_action(*record)) return std::nullopt;
    if (!record->order) return given_payment(event, *record);
    const events::OperatorNote note = events::as_given(*record->order);
    GivenOrder order{event.node,  event.lsn, event.hlc, note.action, note.actor, note.reason,
                     note.ticket, event.xid, {},        {},          {},         note.look_again_ns};
    order.press = press_of(note, event.xid);
    order.facts = note.facts;
    order.facts.inferred = false;  // a row is sent with its facts, because it lacks some of the strings that they were inferred from
    if (note.facts.kind == events::NoteKind::label && event.xid.empty()) order.payment = note.evidence.english();
    if (note.facts.kind == events::NoteKind::remark && event.xid.empty())
        if (const auto request = Xid::parse(note.evidence.english())) order.xid = *request;
    if (note.facts.reconciliation) order.account = note.facts.reconciliation->account;
    order.facts.reconciliation = nullptr;  // it can be large, and ListDifferences has it
    switch (record->kind) {
        case events::RecordKind::account:
            order.facts.action_kind = events::ActionKind::open_accounts;
            if (order.action.empty()) order.action = msg("open accounts");
            if (record->accounts.size() == 1)
                order.account = record->accounts.front().name();
            else
                order.outcome = msg("several accounts");
            break;
        case events::RecordKind::account_set:
            order.account = record->text.english();
            if (!record->accounts.empty()) order.outcome = settings_words(record->accounts.front());
            break;
        case events::RecordKind::scheduled:
            if (record->payment) order.payment = events::best_reference(*record->payment);
            order.outcome = msg("payment released");
            break;
        case events::RecordKind::scheduled_over:
            order.payment = record->idempotency_key;
            order.outcome = note.facts.action_kind == events::ActionKind::reject_review ? msg("payment rejected") : msg("withdrawn");
            break;
        case events::RecordKind::lost:
            order.outcome = record->text;
            break;
        default:
            break;
    }
    return order;
}

bool is_refused(const GivenOrder& order) { return order.facts.kind == events::NoteKind::rejection; }

NodeId node_of(const GivenOrder& order) {
    const bool own = !order.xid.empty() || !order.payment.empty() || !order.account.empty() || !order.outcome.empty();
    return own ? order.node : order.facts.target;
}

base::Result<OrderFilter> OrderFilter::parse(std::string_view text) {
    auto filter = Filter::parse(text, Scope::actions);
    if (!filter) return filter.error();
    OrderFilter parsed;
    parsed.m_filter = std::move(*filter);
    return parsed;
}

Filter OrderFilter::quoted_payments() const {
    auto any = std::make_shared<FilterNode>();
    any->op = FilterNode::Op::any_of;
    add_text_terms(m_filter.root(), any->children);
    if (any->children.size() > 1) return Filter(std::move(any));
    return any->children.empty() ? Filter() : Filter(any->children.front());
}

bool OrderFilter::matches(const GivenOrder& order, const Payment& payment, const FilterContext& context) const {
    OrderJudge judge(order, payment, context);
    return m_filter.empty() || tree_holds(*m_filter.root(), [&judge](const FilterNode& term) { return judge.holds(term); });
}

}  // namespace indoubt::view
