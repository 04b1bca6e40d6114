// SPDX-License-Identifier: GPL-3.0-or-later
#include <algorithm>

#include "alerts/channels/send.h"
#include "alerts/channels/transfer.h"
#include "base/strings.h"
#include "base/text.h"
#include "base/utf8.h"

namespace indoubt::channels {

namespace {

constexpr std::size_t answer_bytes_max = 200;

std::size_t keep_beginning(char* data, std::size_t size, std::size_t count, void* answer) {
    auto& kept = *static_cast<std::string*>(answer);
    if (kept.size() < 10 * answer_bytes_max) kept.append(data, size * count);
    return size * count;
}

// A server may repeat the path or the password of the URL. Secrets are taken to be longer than words such as "alerts".
Text with_answer(const Text& problem, std::string answer, const std::string& address) {
    std::string path = address.substr(std::min(address.find_first_of("/?", address.find("://") + 3), address.size()));
    if (const auto at = address.rfind('@', address.size() - path.size()); at != std::string::npos) path += '/' + address.substr(0, at);
    for (const std::string_view part : base::words_in(path, "/?&=:"))
        for (std::size_t at = 0; part.size() > 7 && (at = answer.find(part)) != std::string::npos;) answer.replace(at, part.size(), "***");
    std::ranges::replace_if(
        answer, [](unsigned char c) { return c < ' ' || c == 0x7f; }, ' ');
    answer = base::beginning(answer, answer_bytes_max);
    answer.erase(answer.find_last_not_of(' ') + 1);
    return answer.empty() || !base::valid_utf8(answer) ? problem : msg("%1: %2", problem, answer);
}

}  // namespace

Attempt post(const std::string& address, const std::string& json, const std::atomic<bool>& stop) {
    Transfer transfer(address, "http,https", stop);
    std::string answer;
    prepare_post(transfer, json, "application/json", answer);
    const CURLcode done = transfer.perform();
    return result_of_post(transfer, done, address, answer);
}

void prepare_post(Transfer& transfer, const std::string& json, const std::string& content_type, std::string& answer) {
    transfer.append(CURLOPT_HTTPHEADER, "Content-Type: " + content_type);
    transfer.set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(json.size()));
    transfer.set(CURLOPT_POSTFIELDS, json.c_str());
    transfer.set(CURLOPT_USERAGENT, "indoubt");
    answer.clear();
    transfer.set(CURLOPT_WRITEFUNCTION, &keep_beginning);
    transfer.set(CURLOPT_WRITEDATA, &answer);
}

Attempt result_of_post(const Transfer& transfer, CURLcode done, const std::string& address, const std::string& answer) {
    if (done == CURLE_ABORTED_BY_CALLBACK) return {base::unavailable(msg("webhook: the cluster is stopping"))};
    if (done != CURLE_OK) return {base::unavailable(msg("webhook: %1", curl_easy_strerror(done)))};  // The URL may hold a secret.
    const auto status = transfer.info<long>(CURLINFO_RESPONSE_CODE);
    if (status >= 200 && status <= 299) return {base::Ok{}};
    const std::chrono::seconds delay(transfer.info<curl_off_t>(CURLINFO_RETRY_AFTER));  // libcurl converts a date to seconds.
    if (delay.count() <= 0)
        return {base::unavailable(with_answer(msg("webhook: the server returned HTTP status %1", status), answer, address))};
    return {
        base::unavailable(with_answer(
            msg("webhook: the server returned HTTP status %1 and asked for a retry after %2 s", status, delay.count()), answer, address)),
        std::min(delay, retry_after_max)};
}

std::string alertmanager_url(const std::string& address) {
    const auto path = std::min(address.find_first_of("/?#", address.find("://") + 3), address.size());
    return path + 1 < address.size() ? address : address.substr(0, path) + "/api/v2/alerts";
}

}  // namespace indoubt::channels
