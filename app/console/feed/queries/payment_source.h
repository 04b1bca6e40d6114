// SPDX-License-Identifier: GPL-3.0-or-later
// A payment query that can be run on a worker. The service answers it; without a service (a past point in time, a recording, a simulation)
// a copy of the shown view does. No log has the payments that were rejected during an outage, so for a past time the service adds them.
// Constructed on the GUI thread, then usable on any.
#pragma once
#include <QCoreApplication>
#include <QString>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "feed/stream/place.h"
#include "view/filter/payment_query.h"
#include "view/queries/complete_until.h"

namespace indoubt::console::feed {

class PaymentSource {
    Q_DECLARE_TR_FUNCTIONS(PaymentSource)
  public:
    // `fromView`: the view answers even if there is a service.
    PaymentSource(const Context& context, const QString& filter, view::PaymentOrder order = {}, bool fromView = false,
                  view::Scope scope = view::Scope::attempts);
    PaymentSource withFilter(std::string filter) const;
    bool local() const { return m_view.has_value(); }

    // `client` may be null if local(). A `limit` of 0 asks for the total alone.
    base::Result<client::TransactionList> page(client::OperatorClient* client, const std::string& from, std::size_t limit,
                                               const std::stop_token& stop) const;
    // Every match, as OperatorClient::export_payments() delivers them.
    base::Result<client::TransactionList> all(client::OperatorClient* client, const client::TakePayments& take,
                                              const std::stop_token& stop) const;
    // Why an answer of this source with that bound may lack payments, as a sentence. Empty: it is exact.
    QString incompleteText(const view::CompleteUntil& bound) const;

    // Runs `work(client)`, which returns a base::Result, on a worker, and `done(result)` on the GUI thread.
    template <class Work, class Done>
    void run(Executor& executor, QObject* receiver, const Work& work, Done done) const {
        if (local() && !m_rejections)
            executor.background(
                receiver, {}, [work] { return work(nullptr); }, std::move(done));
        else
            executor.run(
                receiver, {}, [work](client::OperatorClient& client) { return work(&client); }, std::move(done));
    }

  private:
    client::PageRequest request() const;
    view::FilterContext filterContext() const;
    base::Result<std::vector<view::TransactionPtr>> selectLocally(client::OperatorClient* client, const std::string& from,
                                                                  const std::stop_token& stop) const;
    void addRejections(client::OperatorClient& client, std::vector<view::TransactionPtr>& rows, const std::stop_token& stop) const;

    std::string m_filter, m_actor;
    view::PaymentOrder m_order;
    view::Scope m_scope;
    std::shared_ptr<const Watched> m_watched;
    view::Zone m_zone;
    std::int64_t m_nowHlc;
    std::optional<view::View> m_view;
    bool m_partOfHistory = false;  // m_view lacks older payments
    struct Rejections {
        std::int64_t fromHlc = 0;
        std::atomic<bool> incomplete = false;  // set by the worker
    };
    std::shared_ptr<Rejections> m_rejections;  // null: they are not requested
};

}  // namespace indoubt::console::feed
