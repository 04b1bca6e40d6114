// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/queries/story_reader.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "view/fold/xa.h"
#include "view/queries/payment_rows.h"
#include "view/queries/payment_status.h"

namespace indoubt::console::feed {
namespace {

// A past point in time and a recording have only their view.
std::shared_ptr<const view::PaymentStory> storyInView(const view::View& view, const base::Xid& request, std::int64_t nowHlc) {
    const view::Rows rows = view::rows_of_payments(view);
    const auto own = std::ranges::find(rows, request, [](const view::TransactionPtr& row) { return row->xid; });
    if (own == rows.end()) return nullptr;
    for (const view::PaymentGroup& group : view::payments_with_key(rows, (*own)->payment->idempotency_key)) {
        if (std::ranges::count(group.rows, *own) == 0) continue;
        auto story = std::make_shared<view::PaymentStory>();
        story->payment = group.lead;
        story->now_hlc = nowHlc;
        for (const view::TransactionPtr& row : group.rows) story->rows.push_back(*row);
        return story;
    }
    return nullptr;
}

}  // namespace

StoryReader::StoryReader(const Context& context, QObject* parent) : QObject(parent), m_context(context) {
    connect(context.selection, &Selection::paymentChanged, this, &StoryReader::restart);
    connect(context.selection, &Selection::storyOutdated, this, [this] { m_poller.replace(); });
    connect(context.feed, &Feed::secondPassed, this, [this] {  // The banks confirm a cancellation without an event of the payment.
        const auto& story = m_context.selection->story();
        if (story && view::cancel_state_of(*story->payment) == view::CancelState::cancelling) m_poller.request();
    });
    connect(context.feed, &Feed::timeChanged, this, &StoryReader::restart);
    connect(context.feed, &Feed::advanced, this, &StoryReader::look);
    restart();
}

bool StoryReader::hasCluster() const {
    const base::Xid& xid = m_context.selection->xid();
    return !xid.empty() && !view::is_xa(xid) && m_context.executor->hasClient() && !m_context.feed->isPast();
}

void StoryReader::restart() {
    const base::Xid xid = m_context.selection->xid();
    const bool asks = hasCluster();
    const auto known = m_context.selection->story();
    const bool same = asks && known && std::ranges::count(known->rows, xid, &view::Transaction::xid) > 0;
    if (!same)
        m_context.selection->setStory(
            !asks && view::is_request(xid) ? storyInView(m_context.feed->view(), xid, m_context.feed->nowHlc()) : nullptr, asks);
    m_poller.replace();
}

void StoryReader::look(const FeedDelta& delta) {
    if (!hasCluster()) return;
    const view::View& view = m_context.feed->view();
    const view::TransactionPtr own = selectedRow(m_context);
    const auto related = [&](const base::Xid& xid) {
        const view::TransactionPtr other = own && own->payment ? view.find(xid) : nullptr;
        return xid == m_context.selection->xid() ||
               (other && other->payment && (other->payment->amount == own->payment->amount || !other->payment->follows.empty()));
    };
    const bool scheduled = std::exchange(m_scheduledVersion, view.scheduled_version()) != view.scheduled_version();
    // A note on a request changes no payment of the view.
    if (delta.reset || scheduled || view::is_request(m_context.selection->xid()) || std::ranges::any_of(delta.changed, related))
        m_poller.request();
}

void StoryReader::ask() {
    if (!hasCluster()) return;
    m_context.executor->run(
        this, {}, [xid = m_context.selection->xid()](client::OperatorClient& client) { return client::story_of(client, {.xid = xid}); },
        m_poller.call([this](const base::Result<view::PaymentStory>& answer) {
            const bool incomplete = !answer || !answer->complete_until.exact();
            m_poller.setPauseLeast(incomplete ? retryMs : pauseMs);
            if (incomplete) m_poller.request();
            take(answer);
        }));
}

void StoryReader::take(const base::Result<view::PaymentStory>& answer) {
    Selection& selection = *m_context.selection;
    if (!answer) return selection.setStory(selection.story(), true);
    selection.setStory(std::make_shared<const view::PaymentStory>(*answer));
    // A request that has started has no page of its own any more.
    if (view::is_request(selection.xid())) selection.selectPayment(answer->payment->xid);
}

view::TransactionPtr selectedRow(const Context& context) {
    const base::Xid& xid = context.selection->xid();
    if (!view::is_request(xid)) return xid.empty() ? nullptr : context.feed->view().find(xid);
    const auto& story = context.selection->story();
    return story && story->payment->xid == xid ? story->payment : nullptr;
}

}  // namespace indoubt::console::feed
