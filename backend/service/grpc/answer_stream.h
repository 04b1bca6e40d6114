// SPDX-License-Identifier: GPL-3.0-or-later
// A call whose whole response is built on a worker, and then sent message by message.
#pragma once
#include <grpcpp/grpcpp.h>

#include <atomic>
#include <deque>
#include <functional>
#include <utility>

#include "net/transport/status.h"
#include "service/host/worker.h"

namespace indoubt::operators {

template <class Reply>
class AnswerStream : public grpc::ServerWriteReactor<Reply> {
  public:
    void OnWriteDone(bool ok) override {
        if (!ok)
            this->Finish(grpc::Status::CANCELLED);
        else
            send();
    }
    void OnCancel() override { m_gone = true; }
    void OnDone() override { delete this; }

  protected:
    // Call this last in a constructor, because `answer` may run at once. `answer` fills m_replies and ends with send() or Finish().
    void answer_on(Worker& worker, std::function<void()> answer) {
        if (!worker.run(std::move(answer))) this->Finish(transport::to_status(cluster_stopping()));
    }
    void send() {
        if (m_replies.empty()) return this->Finish(grpc::Status::OK);
        m_sent = std::move(m_replies.front());
        m_replies.pop_front();
        this->StartWrite(&m_sent);
    }

    std::atomic<bool> m_gone{false};  // the call was cancelled
    std::deque<Reply> m_replies;

  private:
    Reply m_sent;
};

}  // namespace indoubt::operators
