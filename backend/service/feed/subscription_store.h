// SPDX-License-Identifier: GPL-3.0-or-later
// Stores the subscriptions, and admits one reader to each. Thread-safe. The calls wait for disks, so make them on a worker.
// They fail while the file is unreadable. Each call reads it again, so repairing it is enough.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messaging/outbox/subscription.h"
#include "messaging/subscriptions/file.h"
#include "service/feed/feed_reader.h"

namespace indoubt::operators {

class SubscriptionStore {
  public:
    struct Entry {
        std::string name;
        subscriptions::Stored stored;
        bool connected = false;
        Text blocked = {};  // why an application's subscription waits for an operator

        std::string application_prefix() const;
    };
    // When the application with this name was added. NOT_FOUND: there is none. UNAVAILABLE: that is not known yet.
    using FindApplication = std::function<Result<std::int64_t>(const std::string& name)>;

    SubscriptionStore(Host& host, FindApplication find_application) : m_host(host), m_find_application(std::move(find_application)) {}

    Result<std::vector<Entry>> entries();  // sorted by name
    // Logs the change and then stores it. Returns the subscription after the change, or before its removal.
    Result<Entry> change(const outbox::SubscriptionChange& change, events::OperatorNote by);
    // Errors: NOT_FOUND, FAILED_PRECONDITION if it is paused or blocked, ALREADY_EXISTS if it has a reader.
    // The lease may outlive the store. INVALID_ARGUMENT: `webhook` is not that of the subscription.
    Result<FeedLease> open(const std::string& name, const std::string& user, const outbox::Webhook& webhook = {});
    // The position is durable on return. UNAVAILABLE: the reader has been replaced, and must open the subscription again.
    Result<> acknowledge(const outbox::Acknowledgement& acknowledgement);
    // Call this when the file has been replaced. It ends all streams, because their positions may have changed.
    void reload();

  private:
    struct Stream;
    struct Reader {
        // It stays valid after the stream has ended, because the client may still be delivering the last batches.
        std::uint64_t id = 0;
        std::weak_ptr<Stream> stream;
        std::set<std::string> unmasked_for;     // the users whose access to full data has been logged
        outbox::BlockingEvent blocking_before;  // as earlier readers have left it
    };

    Result<outbox::Position> records_to_skip(const outbox::SubscriptionChange& change);
    Result<> bind_application(subscriptions::Stored& stored) const;

    // These require m_mutex.
    Result<> load();
    Result<subscriptions::Stored> find(const std::string& name);
    Result<subscriptions::Stored> create(const outbox::SubscriptionChange& change);
    Result<> save(const std::string& name, const std::optional<subscriptions::Stored>& stored, bool only_position = false);
    void disconnect(const std::string& name, const base::Error& why);
    bool connected(const std::string& name) const;
    Entry entry(const std::string& name, const subscriptions::Stored& stored) const;

    Host& m_host;
    const FindApplication m_find_application;
    std::mutex m_mutex;  // held while saving, so that an acknowledgement cannot undo a change
    std::optional<subscriptions::Table> m_table;
    std::map<std::string, Reader> m_readers;
};

}  // namespace indoubt::operators
