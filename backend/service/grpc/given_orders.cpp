// SPDX-License-Identifier: GPL-3.0-or-later
// ListOrders: the audit log over the whole history.
#include <algorithm>
#include <chrono>
#include <iterator>
#include <limits>
#include <map>
#include <utility>

#include "base/text.h"
#include "service/convert/convert.h"
#include "service/grpc/handlers.h"
#include "service/history/past.h"
#include "service/host/page_token.h"
#include "view/audit/order_result.h"
#include "view/filter/archive_query.h"
#include "view/filter/order_filter.h"
#include "view/fold/damage.h"

namespace indoubt::operators {
namespace {

using grpc::Status;

constexpr std::size_t orders_step = 200;
constexpr auto orders_page_most = std::chrono::milliseconds(1500);  // then the page is sent, and the client continues

Text missing_words(const Host::Orders& orders) {
    Text words;
    const auto add = [&](const Text& sentence) { words = words.empty() ? sentence : msg("%1; %2", words, sentence); };
    if (!orders.unasked.empty())
        add(msg("orders in the log of %1 are missing: nobody reads it while the node is not up", names_of(orders.unasked)));
    for (const auto& behind : orders.behind)
        add(msg("the log of %1 is still being read: its orders are known up to %2", behind.node.name(),
                utc_second(behind.known_hlc).erase(16, 3)));
    if (!orders.damaged.empty()) add(msg("a record of %1 cannot be read, and may have been an order", names_of(orders.damaged)));
    return words;
}

// The payments of the orders of one page: each is looked for once.
class Payments {
  public:
    explicit Payments(Host& host) : m_host(host) {}
    view::TransactionPtr of(const Xid& xid) {
        if (xid.empty()) return nullptr;
        const auto [at, fresh] = m_known.try_emplace(xid);
        if (!fresh) return at->second;
        at->second = m_host.hub().find(xid);
        // Somebody may have written a note on a payment that is long over: then the view knows the note alone.
        if (!at->second || !at->second->payment) {
            if (auto past = past_transaction(m_host, xid, false).transaction) at->second = std::move(past);
        }
        return at->second;
    }
    // The events that the hub has, followed by those in the logs.
    std::vector<events::Event> events_of(const Xid& xid) const {
        auto events = m_host.hub().events_of(xid);
        auto past = m_host.past_payment(xid, false).events;
        events.insert(events.end(), std::make_move_iterator(past.begin()), std::make_move_iterator(past.end()));
        return events;
    }

  private:
    Host& m_host;
    std::map<Xid, view::TransactionPtr> m_known;
};

// For all rows of a payment file one order stands, and it names the file alone. A search for the content of a row finds that order:
// the newest of that person and file name before the row. An older one handed in another file.
class FileRows {
  public:
    // `page`: older orders are asked about.
    FileRows(Host& host, Payments& payments, const std::string& filter, const view::FilterContext& context, const events::Position& page)
        : m_host(host), m_payments(payments), m_context(context), m_page(page) {
        if (const auto parsed = view::Filter::parse(filter)) m_terms = view::archive_query(*parsed, context).terms;
    }
    // From the newest order on.
    bool fit(const view::GivenOrder& order, const view::OrderFilter& filter) {
        if (order.facts.action_kind != events::ActionKind::pay_file) return false;
        look();
        const auto rows = take_rows_of(order);
        return std::ranges::any_of(rows, [&](const view::TransactionPtr& row) {
            return filter.matches(
                order, [&row] { return row; }, m_context);
        });
    }

  private:
    static bool quotes(const events::SearchTerms& terms) {
        return terms.op == events::SearchTerms::Op::text || std::ranges::any_of(terms.parts, quotes);
    }
    void look() {
        constexpr std::size_t rows_most = 64;
        if (std::exchange(m_looked, true) || !quotes(m_terms)) return;
        const auto until = std::chrono::steady_clock::now() + orders_page_most / 2;
        const auto found = m_host.search_past(m_terms, {}, rows_most, [until] { return std::chrono::steady_clock::now() > until; });
        for (const Xid& xid : found.xids)
            if (auto row = m_payments.of(xid); row && row->payment && !row->payment->refs.file.empty()) m_rows.push_back(std::move(row));
        leave_out_newer();
    }
    // Rows whose order stands on a page before this one.
    void leave_out_newer() {
        std::int64_t newest = 0;
        for (const auto& row : m_rows) newest = std::max(newest, row->begun_hlc);
        bool more = newest >= m_page.hlc;
        for (events::Position before{newest + 1, {}, 0, 0}; more && !m_rows.empty();) {
            const Host::Orders found = m_host.orders(before, m_page.hlc, orders_step);
            for (const auto& event : found.events) {
                before = {event.hlc, event.node, 0, 0};
                if (const auto order = view::given_order(event); order && order->facts.action_kind == events::ActionKind::pay_file)
                    take_rows_of(*order);
            }
            more = found.more;
        }
    }
    std::vector<view::TransactionPtr> take_rows_of(const view::GivenOrder& order) {
        const auto first = std::stable_partition(m_rows.begin(), m_rows.end(), [&order](const view::TransactionPtr& row) {
            const events::Payment& payment = *row->payment;
            return payment.refs.file != order.reason || payment.by != order.actor || order.hlc > row->begun_hlc;
        });
        std::vector<view::TransactionPtr> rows(first, m_rows.end());
        m_rows.erase(first, m_rows.end());
        return rows;
    }

    Host& m_host;
    Payments& m_payments;
    const view::FilterContext& m_context;
    const events::Position m_page;
    events::SearchTerms m_terms;
    std::vector<view::TransactionPtr> m_rows;
    bool m_looked = false;
};

// What was withdrawn before it began has no XID: its key names it.
void name_scheduled(Host& host, view::GivenOrder& order) {
    const auto scheduled = host.hub().with_view([&](const view::View& view) { return view.scheduled(order.payment); });
    if (scheduled && scheduled->payment()) order.payment = events::best_reference(*scheduled->payment());
}

void tell_payment(const view::Transaction& transaction, view::GivenOrder& order) {
    if (transaction.payment) {
        order.payment = events::best_reference(*transaction.payment);
        order.amount = transaction.payment->amount;
    }
    const Text state = base::term(view::word(transaction.state));
    order.outcome = !transaction.damage              ? state
                    : view::compensated(transaction) ? msg("%1, damage compensated", state)
                                                     : msg("%1, with damage", state);
}

}  // namespace

Status list_orders(Host& host, const v1::ListOrdersRequest& request, v1::ListOrdersReply& reply) {
    const auto filter = view::OrderFilter::parse(request.filter());
    if (!filter) return to_status(filter.error());
    events::Position before{request.until_hlc() != 0 ? request.until_hlc() : std::numeric_limits<std::int64_t>::max(), {}, 0, 0};
    if (!request.page_token().empty()) {
        const auto delivered = PageToken(request.page_token()).position();
        if (!delivered) return to_status(bad_page_token());
        before = *delivered;
    }
    const std::size_t limit = page_rows(request.limit());
    const view::FilterContext context = filter_context(nullptr, host.now_ns());
    Payments payments(host);
    FileRows rows(host, payments, request.filter(), context, before);
    const auto until = std::chrono::steady_clock::now() + orders_page_most;
    std::size_t delivered = 0, bytes = 0;
    bool moved = false;  // a page that comes no further would be asked for again and again
    for (;;) {
        const Host::Orders found = host.orders(before, request.from_hlc(), std::min(orders_step, limit - delivered));
        to_fields(missing_words(found), reply.mutable_missing(), reply.mutable_missing_ids());
        for (const auto& event : found.events) {
            const bool full = delivered == limit || bytes >= page_bytes_max || (moved && std::chrono::steady_clock::now() > until);
            if (full) {
                reply.set_next_page_token(PageToken::of(before));
                return Status::OK;
            }
            before = {event.hlc, event.node, 0, 0};
            moved = true;
            auto order = view::given_order(event);
            if (!order) continue;
            const auto payment = [&] { return payments.of(order->xid); };
            if (event.record()->kind == events::RecordKind::scheduled_over) name_scheduled(host, *order);
            if (!filter->matches(*order, payment, context) && !rows.fit(*order, *filter)) continue;
            const auto transaction = payment();
            order->result = view::result_of(*order, transaction, [&] { return payments.events_of(order->xid); });
            if (transaction) tell_payment(*transaction, *order);
            auto* added = reply.add_orders();
            to_message(*order, *added);
            bytes += added->ByteSizeLong();
            ++delivered;
        }
        if (!found.more) return Status::OK;
        if (delivered == limit) {
            reply.set_next_page_token(PageToken::of(before));
            return Status::OK;
        }
    }
}

}  // namespace indoubt::operators
