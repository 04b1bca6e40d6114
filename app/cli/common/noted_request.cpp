// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/noted_request.h"

#include "base/shell_command.h"
#include "base/strings.h"
#include "cli/common/doubts.h"

namespace indoubt::cli {
namespace {

std::string how_to_repeat(const std::string& key) {
    return "To get its outcome, repeat the command with " + base::command_text("--key {}", key) + "; that never pays twice.";
}

}  // namespace

bool NotedRequest::may_pay(client::OperatorClient& client, const std::string& key_prefix) {
    m_is_noted = true;
    for (;;) {
        const auto earlier = m_note.unfinished(client, key_prefix);
        if (!m_context.take(earlier)) return false;
        const std::string key = earlier->value_or("");
        if (key.empty() || key == m_key) return true;
        if (!is_answered(m_context, client::unfinished_request(key), how_to_repeat(key), {{"idempotency_key", key}})) return false;
        m_key = key;
        m_note.remove(key);
    }
}

void NotedRequest::use(const std::string& key) {
    m_key = key;
    if (!m_is_noted) return;
    if (const auto written = m_note.write(key); !written)
        m_context.message(base::capitalized(written.error().message.english()) + ". If this command is interrupted, repeat it only with " +
                          base::command_text("--key {}", key) + ".");
}

void NotedRequest::fail(const base::Error& error) {
    const bool is_unknown = client::may_have_taken_effect(error);
    m_context.fail(error, is_unknown ? Json{{"idempotency_key", m_key}} : Json::object());
    // The refusal of a retry says nothing about the first request.
    if (is_unknown || m_is_noted) end(!is_unknown);
}

void NotedRequest::end(bool is_settled) {
    const bool is_shown = std::fflush(stdout) == 0 && std::ferror(stdout) == 0;
    if (is_settled && is_shown) return m_note.remove(m_key);
    m_context.message("The payment may have been made. " + how_to_repeat(m_key));
}

}  // namespace indoubt::cli
