// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/actions/many_orders.h"

#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

base::Result<Awaited> awaitedAmong(client::OperatorClient& client, const view::View& view, const std::vector<base::Xid>& payments) {
    std::vector<base::Xid> evicted;
    for (const auto& xid : payments)
        if (const auto payment = view.find(xid); !payment || (!payment->open() && !payment->whole_payment)) evicted.push_back(xid);
    Awaited awaited;
    if (evicted.empty()) return awaited;
    std::sort(evicted.begin(), evicted.end());
    client::PageRequest request;
    request.filter = "is:to-tell,reminder";
    const auto end = client.export_payments(request, [&](const std::vector<view::TransactionPtr>& rows) {
        for (const auto& payment : rows)
            if (std::binary_search(evicted.begin(), evicted.end(), payment->xid)) awaited.emplace(payment->xid, payment);
        return true;
    });
    if (!end) return end.error();
    return awaited;
}

view::TransactionPtr findPayment(const view::View& view, const Awaited& awaited, const base::Xid& xid) {
    const auto found = awaited.find(xid);
    return found == awaited.end() ? view.find(xid) : found->second;
}

batch::Summary summaryOf(const view::View& view, const std::vector<base::Xid>& payments, const batch::Wanted& wanted,
                         const Awaited& awaited) {
    batch::Summary summary(wanted);
    for (const auto& xid : payments) {
        if (const auto payment = findPayment(view, awaited, xid)) {
            summary.add(view, *payment);
        } else if (wanted.order == client::Action::note) {
            view::Transaction older;
            older.xid = xid;
            summary.add(view, older);
        }
    }
    return summary;
}

void ManyOrders::LeftOut::add(const Text& reason, std::size_t count) {
    payments += count;
    const auto known = std::find_if(reasons.begin(), reasons.end(), [&](const auto& one) { return one.first == reason; });
    if (known == reasons.end())
        reasons.emplace_back(reason, count);
    else
        known->second += count;
}

QString ManyOrders::LeftOut::why() const {
    constexpr qsizetype named_most = 5;  // a notice has few lines
    if (reasons.size() == 1) return localized(reasons.front().first);
    const auto with = [](const QString& reason, std::size_t count) {
        return ManyOrders::tr("%1 (%2)", "a reason, for how many").arg(reason, countText(count));
    };
    QStringList all;
    std::size_t others = 0;
    for (const auto& [reason, count] : reasons) {
        if (all.size() < named_most)
            all << with(localized(reason), count);
        else
            others += count;
    }
    if (others > 0) all << with(ManyOrders::tr("other reasons"), others);
    return all.join(ManyOrders::tr("; ", "between reasons"));
}

ManyOrders::ManyOrders(const Context& context, QObject* parent) : QObject(parent), m_context(context), m_executor(context.executor) {
    m_look.setInterval(150);
    connect(&m_look, &QTimer::timeout, this, [this] {
        countDown(over());
        emit progressed();
    });
    connect(m_executor, &Executor::ordersUnwanted, this, &ManyOrders::cancel);
}

ManyOrders::~ManyOrders() {
    cancel();
    countDown(m_all);
}

void ManyOrders::countDown(std::size_t over) {
    if (m_state && m_executor) m_executor->endOrders(over - std::exchange(m_state->counted, over));
}

void ManyOrders::cancel() {
    if (m_state) m_state->cancelled = true;
}

void ManyOrders::start(const QString& what, const batch::Wanted& wanted, std::vector<batch::Group> groups, const batch::Intent& intent) {
    if (m_state) return;
    std::vector<batch::Member> payments;
    for (const auto& group : groups)
        if (group.order) payments.insert(payments.end(), group.payments.begin(), group.payments.end());
    m_leftOut = {};
    for (const bool claimed : {true, false})  // claimed payments first, because their claimant can be contacted
        for (const auto& group : groups)
            if (!group.order && group.left != batch::Left::over && (group.left == batch::Left::claimed) == claimed)
                for (const auto& [reason, count] : group.reasons) m_leftOut.add(reason, count);
    // Starts with the console's current node states. The run then queries the cluster.
    auto work = [wanted, groups = std::move(groups), intent, view = m_context.feed->newest()](client::OperatorClient& client,
                                                                                              State& state) {
        Results results;
        batch::Surroundings nodes(view);
        for (const auto& group : groups) {
            if (!group.order) continue;
            auto outcomes = batch::run(
                client, nodes, wanted, group, intent, [&](std::size_t, const batch::Outcome&) { ++state.over; },
                [&] { return !state.cancelled; });
            for (std::size_t i = 0; i < outcomes.size(); ++i) results.push_back({group.payments[i], std::move(outcomes[i])});
        }
        return results;
    };
    launch(what, std::move(payments), std::move(work));
}

void ManyOrders::start(const QString& what, const batch::ResolutionPlan& plan, const batch::Intent& intent) {
    launch(what, plan, [plan, intent](client::OperatorClient& client, const Progress& progress, const std::function<bool()>& goOn) {
        return batch::run_resolution(client, plan, intent, progress, goOn);
    });
}

void ManyOrders::start(const QString& what, const batch::ApprovalBatch& requests, client::Action answer, const batch::Intent& intent) {
    launch(what, requests.plan,
           [requests, answer, intent](client::OperatorClient& client, const Progress& progress, const std::function<bool()>& goOn) {
               return batch::answer_batch(client, requests, answer, intent, progress, goOn);
           });
}

void ManyOrders::launch(const QString& what, const batch::ResolutionPlan& plan, const PlanRun& run) {
    if (m_state) return;
    std::vector<batch::Member> payments;
    for (const batch::PlannedPayment& planned : plan.payments) payments.push_back(planned.payment);
    m_leftOut = {};
    launch(what, std::move(payments), [plan, run](client::OperatorClient& client, State& state) {
        auto outcomes = run(
            client, [&](std::size_t, const batch::Outcome&) { ++state.over; }, [&] { return !state.cancelled; });
        Results results;
        for (std::size_t i = 0; i < outcomes.size(); ++i) results.push_back({plan.payments[i].payment, std::move(outcomes[i])});
        return results;
    });
}

void ManyOrders::launch(const QString& what, std::vector<batch::Member> payments, Work work) {
    m_state = std::make_shared<State>();
    m_results.clear();
    m_all = payments.size();
    m_look.start();
    m_context.executor->addOrders(m_all);
    auto call = [state = m_state, work = std::make_shared<const Work>(std::move(work))](client::OperatorClient& client) {
        return base::Result<Results>((*work)(client, *state));
    };
    m_context.executor->run(this, what, std::move(call), [this, payments = std::move(payments)](const base::Result<Results>& answer) {
        if (answer.ok())
            m_results = *answer;
        else  // there is no cluster to ask
            for (const auto& payment : payments) m_results.push_back({payment, {batch::End::not_tried, answer.error().message}});
        countDown(m_all);
        m_state.reset();
        m_look.stop();
        emit finished();
    });
}

}  // namespace indoubt::console::feed
