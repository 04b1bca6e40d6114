// SPDX-License-Identifier: GPL-3.0-or-later
#include "client/api/key_note.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <chrono>
#include <cstring>

#include "base/bounded_read.h"
#include "base/encoding.h"
#include "base/hash.h"
#include "base/reason_code.h"
#include "client/api/operator_client.h"
#include "client/api/payment_calls.h"
#include "events/likeness.h"
#include "events/series.h"
#include "net/security/registry.h"
#include "view/fold/outcomes/result.h"

namespace indoubt::client {
namespace {

std::filesystem::path notes_directory() { return security::state_directory() / "unfinished"; }

bool is_note_in_use(const std::filesystem::path& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool locked = file < 0 || (::flock(file, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK);
    if (file >= 0) ::close(file);
    return locked;
}

}  // namespace

std::string request_text(const events::Payment& payment) {
    std::string text;
    for (const std::string& part :
         {payment.type, payment.follows, payment.debtor.account, payment.creditor.account, std::to_string(payment.amount.minor),
          payment.amount.currency.code(), payment.refs.reference, payment.refs.end_to_end_id, payment.refs.instruction_id,
          payment.recurrence ? std::string(events::word(payment.recurrence->every)) : payment.execution_date})
        text += part + '\n';
    for (const auto& [key, value] : payment.metadata) text.append(key).append("=").append(value) += '\n';
    return text;
}

std::string request_text(const SettleOrder& order) {
    return key_prefix_of(order.action) + order.bank.name() + '\n' + order.account + '\n' + base::text(order.amount);
}

std::string key_prefix_of(SettleAction action) {
    if (action == SettleAction::fund) return "funding/";
    if (action == SettleAction::adjust) return "adjustment/";
    return action == SettleAction::guarantee || action == SettleAction::repay ? "guarantee/" : "";
}

bool may_have_taken_effect(const base::Error& error) {
    using enum base::ErrorCode;
    if (error.reason == base::ReasonCode::bank_unavailable || error.reason == base::ReasonCode::no_primary) return false;
    return error.code == unavailable || error.code == deadline_exceeded || error.code == internal || error.code == aborted ||
           error.code == data_loss;
}

KeyNote::KeyNote(std::string_view request) : m_digest(base::hex_number(base::digest128(request).high) + '-') {}

std::filesystem::path KeyNote::path_for(const std::string& key) const {
    return notes_directory() / (m_digest + base::hex_number(base::digest128(key).high));
}

base::Result<std::optional<std::string>> KeyNote::unfinished(OperatorClient& client, const std::string& prefix) {
    constexpr std::size_t note_bytes_max = 4096;
    const auto info = client.info();
    if (!info) return info.error();
    m_cluster = std::to_string(info->shape.identity) + '\n';
    const auto oldest = std::filesystem::file_time_type::clock::now() - std::chrono::days(events::repeat_days);
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(notes_directory(), ignored)) {
        if (entry.last_write_time(ignored) < oldest) {
            std::filesystem::remove(entry.path(), ignored);
            continue;
        }
        if (!entry.path().filename().string().starts_with(m_digest) || is_note_in_use(entry.path())) continue;
        const auto note = base::read_file(entry.path(), note_bytes_max);
        if (!note || !note->starts_with(m_cluster)) continue;
        const std::string key = note->substr(m_cluster.size());
        const auto story = story_of(client, {.exact_key = prefix + key});
        if (!story || !story->payment || !view::ended_unpaid(*story->payment)) return std::optional(key);
        remove(key);
    }
    return std::optional<std::string>();
}

base::Result<> KeyNote::write(const std::string& key) {
    if (m_file >= 0) remove(m_key);
    m_key = key;
    const std::filesystem::path path = path_for(key);
    std::error_code reported_by_open;
    std::filesystem::create_directories(path.parent_path(), reported_by_open);
    m_file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    const std::string note = m_cluster + key;
    if (m_file >= 0 && ::flock(m_file, LOCK_EX | LOCK_NB) == 0 && ::write(m_file, note.data(), note.size()) == std::ssize(note) &&
        ::fsync(m_file) == 0)
        return base::Ok{};
    return base::unavailable(msg("cannot write %1: %2", path.string(), base::verbatim(std::strerror(errno))));
}

void KeyNote::remove(const std::string& key) {
    ::unlink(path_for(key).c_str());
    if (key == m_key) release();
}

void KeyNote::release() {
    if (m_file >= 0) ::close(std::exchange(m_file, -1));
}

base::Doubt unfinished_request(const std::string& key) {
    return {base::DoubtKind::unfinished_request,
            msg("the same request was sent before with the key %1, and its outcome was never shown, so it may be paid", key)};
}

}  // namespace indoubt::client
