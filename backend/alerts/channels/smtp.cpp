// SPDX-License-Identifier: GPL-3.0-or-later
#include <unistd.h>

#include <cctype>
#include <climits>
#include <ctime>
#include <random>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "alerts/rules/smtp_server.h"
#include "base/percent.h"
#include "base/text.h"

namespace indoubt::channels {
namespace {

std::size_t upload_mail(char* buffer, std::size_t size, std::size_t count, void* source) {
    auto& rest = *static_cast<std::string_view*>(source);
    const std::size_t copied = rest.copy(buffer, size * count);
    rest.remove_prefix(copied);
    return copied;
}

// Keeps the server's last error reply. libcurl passes SMTP replies to the header callback.
std::size_t keep_rejection(char* data, std::size_t size, std::size_t count, void* target) {
    constexpr std::size_t reply_bytes_max = 200;
    const std::string_view line(data, size * count);
    if (!line.starts_with('4') && !line.starts_with('5')) return line.size();
    auto& rejection = *static_cast<std::string*>(target);
    rejection = line.substr(0, reply_bytes_max);
    std::erase_if(rejection, [](unsigned char c) { return c < ' ' || c > '~'; });
    return line.size();
}

std::string local_host_name() {
    char name[HOST_NAME_MAX + 1] = {};
    const bool known = ::gethostname(name, HOST_NAME_MAX) == 0 && std::isalnum(static_cast<unsigned char>(name[0]));
    return known ? name : "localhost";
}

}  // namespace

Attempt send_smtp(const rules::ChannelSettings& settings, const Message& message, const std::atomic<bool>& stop) {
    const auto server = rules::read_smtp_url(settings.smtp);
    if (!server) return {server.error()};
    const std::string host = local_host_name(), from = settings.mail_from.empty() ? "indoubt@" + host : settings.mail_from;
    const std::string url = server->scheme + server->address + "/" + host;  // The path is the name for EHLO.
    const std::string text = origin_headers(std::time(nullptr), std::random_device()(), host) + as_mail(message, settings.mail, from);
    std::string_view rest = text;
    std::string rejection;

    Transfer transfer(url, "smtp,smtps", stop);
    if (!server->user.empty()) {
        transfer.set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_ALL));
        transfer.set(CURLOPT_USERNAME, base::percent_decoded(server->user).c_str());
        transfer.set(CURLOPT_PASSWORD, base::percent_decoded(server->password).c_str());
    } else if (!is_loopback_url(url)) {  // A local server usually has a self-signed certificate.
        transfer.set(CURLOPT_USE_SSL, static_cast<long>(CURLUSESSL_TRY));
    }
    transfer.set(CURLOPT_MAIL_FROM, from.c_str());
    for (const std::string& address : settings.mail) transfer.append(CURLOPT_MAIL_RCPT, address);
    transfer.set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);  // One closed mailbox must not keep an alert from the other recipients.
    transfer.set(CURLOPT_UPLOAD, 1L);
    transfer.set(CURLOPT_READFUNCTION, &upload_mail);
    transfer.set(CURLOPT_READDATA, &rest);
    transfer.set(CURLOPT_HEADERFUNCTION, &keep_rejection);
    transfer.set(CURLOPT_HEADERDATA, &rejection);
    transfer.set(CURLOPT_FORBID_REUSE, 1L);  // QUIT is then part of the transfer, so the timeout covers it.
    transfer.set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(answer_most_s));

    const CURLcode done = transfer.perform();
    if (done == CURLE_OK && rejection.empty()) return {base::Ok{}};
    if (done == CURLE_OK)
        return {base::Ok{}, {}, msg("mail: %1 accepted the message, but possibly not for every recipient: %2", server->address, rejection)};
    if (done == CURLE_ABORTED_BY_CALLBACK) return {base::unavailable(msg("mail: the cluster is stopping"))};
    if (done == CURLE_USE_SSL_FAILED)
        return {base::unavailable(msg("mail: %1 does not offer STARTTLS, and a password is sent only over TLS", server->address))};
    return {base::unavailable(
        msg("mail: cannot send through %1: %2", server->address, rejection.empty() ? curl_easy_strerror(done) : rejection))};
}

}  // namespace indoubt::channels
