// SPDX-License-Identifier: GPL-3.0-or-later
// First answers of mutating calls by idempotency key, the latest ten thousand. Orders and payments also carry their keys in the
// durable log; this table spares a caller that retries after a lost answer. Only what is final is kept: what was done, and what
// was refused for good. Whoever was told that nothing is known may ask again. Thread-safe. Internal to operator.
#pragma once
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <unordered_map>

#include "base/reason_code.h"
#include "base/result.h"
#include "base/text.h"

namespace indoubt::operators {

class OnceTable {
  public:
    struct Answer {
        base::Result<std::string> reply = std::string();
        bool refused = false;  // for good, and nobody was told before: not of a call that is repeated
    };

    // `work` of the first call with this key; every later one gets its answer, or waits for it while it is at work. The key of
    // another request is refused: what was asked for must not be taken for done.
    // `is_complete` is asked after `work` has succeeded. If it says no, the answer is not kept.
    template <class Work>
    Answer run(const std::string& key, const std::string& request, const Work& work, const std::function<bool()>& is_complete = {}) {
        if (key.empty()) return first_reply(work());
        {
            std::unique_lock lock(m_mutex);
            for (;;) {
                const auto [known, fresh] = m_entries.try_emplace(key);
                if (fresh) break;
                if (known->second.request != hash(request))
                    return {base::invalid_argument(msg("idempotency_key: already used for another request; use a new key for each "
                                                       "request"), base::ReasonCode::key_reused), true};
                if (known->second.done) return known->second.answer;
                m_changed.wait(lock);
            }
            m_entries[key].request = hash(request);
        }
        base::Result<std::string> reply = work();
        {
            std::lock_guard lock(m_mutex);
            if (is_final(reply) && (!reply || !is_complete || is_complete())) {
                Entry& entry = m_entries[key];
                entry.done = true;
                entry.answer = {reply};
                m_order.push_back(key);
                if (m_order.size() > keys_max) {
                    m_entries.erase(m_order.front());
                    m_order.pop_front();
                }
            } else {
                m_entries.erase(key);
            }
        }
        m_changed.notify_all();
        return first_reply(std::move(reply));
    }

  private:
    static constexpr std::size_t keys_max = 10000;
    struct Entry {
        std::size_t request = 0;  // hash of the request
        bool done = false;        // else somebody is at work on it
        Answer answer;
    };
    static std::size_t hash(const std::string& request) { return std::hash<std::string>()(request); }
    static Answer first_reply(base::Result<std::string> reply) {
        // What may come to be known is not final, and a refusal all the same.
        const bool refused = !reply && (is_final(reply) || reply.error().code == base::ErrorCode::not_found);
        return {std::move(reply), refused};
    }
    static bool is_final(const base::Result<std::string>& reply) {
        if (reply) return true;
        switch (reply.error().code) {
            case base::ErrorCode::invalid_argument:
            case base::ErrorCode::already_exists:
            case base::ErrorCode::permission_denied:
            case base::ErrorCode::failed_precondition: return !reply.error().provisional;
            default: return false;
        }
    }
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::unordered_map<std::string, Entry> m_entries;
    std::deque<std::string> m_order;
};

}  // namespace indoubt::operators
