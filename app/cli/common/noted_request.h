// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a command that moves money from paying again when it is repeated without --key (client/api/key_note.h).
#pragma once
#include "cli/common/context.h"
#include "client/api/key_note.h"

namespace indoubt::cli {

class NotedRequest {
  public:
    // `request` is equal for two commands that ask for the same payment.
    NotedRequest(Context& context, std::string_view request) : m_context(context), m_note(request) {}

    // Call this if the user has given no key. Returns false, after Context::fail(), if an equal request may have been paid.
    bool may_pay(client::OperatorClient& client, const std::string& key_prefix = {});
    void use(const std::string& key);  // before it is sent
    // As Context::take(). The note stays if the request may have had an effect.
    template <class T>
    bool take(const base::Result<T>& reply) {
        if (!reply) fail(reply.error());
        return reply.ok();
    }
    // Call this after printing. The note stays unless the outcome is known, or was not asked for.
    void end(bool is_settled);

  private:
    void fail(const base::Error& error);

    Context& m_context;
    client::KeyNote m_note;
    std::string m_key;
    bool m_is_noted = false;
};

}  // namespace indoubt::cli
