// SPDX-License-Identifier: GPL-3.0-or-later
// A request without a key of its own gets a new one, so repeating it would pay again. Its key is therefore noted in the user's state
// folder until the outcome has been shown. The note has only the cluster, the key and a digest of the request. It is locked while its
// owner lives, so that equal requests can run side by side. The calls block; one thread.
#pragma once
#include <filesystem>
#include <optional>
#include <string>

#include "base/doubt.h"
#include "client/api/replies.h"
#include "client/api/settlement_calls.h"

namespace indoubt::client {

// What makes two requests the same payment.
std::string request_text(const events::Payment& payment);
std::string request_text(const SettleOrder& order);
// False only if the error proves that the request has had no effect.
bool may_have_taken_effect(const base::Error& error);

class KeyNote {
  public:
    explicit KeyNote(std::string_view request);
    KeyNote(const KeyNote&) = delete;
    KeyNote& operator=(const KeyNote&) = delete;
    ~KeyNote() { release(); }  // The note stays.

    // The key of an equal request whose outcome was never shown, unless that has failed or is over five days old. Its payment has the key
    // behind `prefix`.
    base::Result<std::optional<std::string>> unfinished(OperatorClient& client, const std::string& prefix = {});
    base::Result<> write(const std::string& key);  // Call unfinished() first. It replaces the note that this object has written before.
    void remove(const std::string& key);

  private:
    std::filesystem::path path_for(const std::string& key) const;
    void release();

    std::string m_digest, m_cluster, m_key;
    int m_file = -1;
};

base::Doubt unfinished_request(const std::string& key);

// The service puts this before the key of an action that moves money. It is empty for the others, which a repetition cannot double.
std::string key_prefix_of(SettleAction action);

}  // namespace indoubt::client
