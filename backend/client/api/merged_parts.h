// SPDX-License-Identifier: GPL-3.0-or-later
// What a client of several services is made of beside its calls. Internal to client.
#pragma once
#include <iterator>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "client/api/operator_client.h"

namespace indoubt::client {

// Of two services' pictures of a payment, the one that knows more of it: the decision first, then events seen.
inline bool better(const view::Transaction& a, const view::Transaction& b) {
    if ((a.decision != events::Outcome::none) != (b.decision != events::Outcome::none)) return a.decision != events::Outcome::none;
    if (a.whole_payment != b.whole_payment) return a.whole_payment;
    return a.events > b.events;
}

template <class T>
void append(std::vector<T>& to, std::vector<T>&& more) {
    to.insert(to.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
}

// Of one or more answers; past.h has those of the history.
ClusterInfo merged(std::vector<ClusterInfo>&& parts);
TransactionList merged_page(std::vector<TransactionList>&& parts, const PageRequest& request);  // each payment is listed once
OrderReply merged(std::vector<OrderReply>&& parts);  // only the texts: what one service has missed is another's to do
OrderList merged(std::vector<OrderList>&& parts);    // the caller adds `complete_until`
AccountList merged(std::vector<AccountList>&& parts);

// One sink for the streams of several services. It is not called from two threads at once, and what it has is whole when each service has
// delivered its state, except for those that cannot be waited for: they do not answer, or are older and do not say.
class Several : public Subscription {
  public:
    Several(EventSink& sink, const std::vector<std::unique_ptr<OperatorClient>>& services, std::uint64_t tail)
        : m_sink(sink), m_waiting(services.size()) {
        for (std::size_t i = 0; i < services.size(); ++i) m_ends.push_back(std::make_unique<End>(*this));
        for (std::size_t i = 0; i < services.size(); ++i) m_parts.push_back(services[i]->watch(*m_ends[i], tail));
    }

  private:
    class End : public EventSink {
      public:
        explicit End(Several& all) : m_all(all) {}
        void events(std::vector<events::Event>&& batch) override {
            std::lock_guard lock(m_all.m_mutex);
            if (!m_says) wait(false);
            m_all.m_sink.events(std::move(batch));
        }
        void connection(const Text& text) override {
            std::lock_guard lock(m_all.m_mutex);
            m_all.m_sink.connection(text);
            if (!text.empty()) m_says = false;
            if (!m_says) wait(false);
        }
        void whole(bool all) override {
            std::lock_guard lock(m_all.m_mutex);
            m_says = true;
            if (!all && std::exchange(m_all.m_whole, false)) m_all.m_sink.whole(false);
            wait(!all);
        }

      private:
        void wait(bool waits) {
            if (waits && !m_waits) ++m_all.m_waiting;
            if (!waits && m_waits) --m_all.m_waiting;
            m_waits = waits;
            if (m_all.m_waiting == 0 && !std::exchange(m_all.m_whole, true)) m_all.m_sink.whole(true);
        }
        Several& m_all;
        bool m_waits = true;  // this service has not delivered its whole state yet
        bool m_says = false;  // it signals when its state is complete; older ones do not
    };

    std::mutex m_mutex;  // all of these; they outlive the parts
    EventSink& m_sink;
    std::size_t m_waiting;
    bool m_whole = true;  // as last reported to the sink
    std::vector<std::unique_ptr<End>> m_ends;
    std::vector<std::unique_ptr<Subscription>> m_parts;
};

class Nowhere : public SubmitSession {
  public:
    explicit Nowhere(base::Error error) : m_error(std::move(error)) {}
    void submit(const events::Payment&, Wait, Done done) override { done(m_error); }
    Result<std::vector<Result<SubmitReply>>> compare(const std::vector<events::Payment>&) override { return m_error; }
    void allow_duplicates() override {}

  private:
    base::Error m_error;
};

}  // namespace indoubt::client
