// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out one request, or previews it. Internal to xa/recovery.
//
// Each batch of transactions takes four steps: check, ask the servers for objections, store the decisions with a mark on every branch that
// is about to be sent one, and send. A mark is removed only if the server certainly did not execute the statement.
#pragma once
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "xa/recovery/checks.h"
#include "xa/recovery/surveyor.h"

namespace indoubt::recovery {

class Resolver {
  public:
    enum class Mode : std::uint8_t { preview, resolve };
    Resolver(Surveyor& surveyor, const Request& request, Mode mode, std::vector<base::Error> unread)
        : m_surveyor(surveyor), m_request(request), m_mode(mode), m_unread(std::move(unread)) {}

    base::Result<std::vector<Outcome>> run(const std::function<bool(std::size_t)>& progress);

  private:
    struct Delivery {
        std::string server;
        TrackedBranch branch;  // as it was before it was marked
    };
    struct Job {
        Request::Target target;
        Tracked* tracked = nullptr;  // in m_survey; null: there is no such transaction
        Plan plan = {};
        std::vector<Delivery> deliveries = {};
        bool halted = false;  // a branch may end or has ended with the opposite outcome, so no more statements are sent
        std::vector<std::string> resolved = {};
    };
    using Batch = std::vector<Job>;

    base::Result<> survey();
    Batch take_batch(std::size_t from, std::size_t size) const;
    void process(Batch& batch);
    void locate(Job& job, Record& record);
    void plan(Job& job, Record& record) const;
    void ask_servers(Batch& batch);
    void decide(Job& job, Record& record);
    void send(Batch& batch, const std::string& server);
    void note_answer(Job& job, const Delivery& delivery, const databases::Settled& answer);
    void report(const Batch& batch, std::vector<Outcome>& outcomes);

    Surveyor& m_surveyor;
    const Request& m_request;
    const Mode m_mode;
    const std::vector<base::Error> m_unread;
    Survey m_survey;
};

}  // namespace indoubt::recovery
