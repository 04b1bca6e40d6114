// SPDX-License-Identifier: GPL-3.0-or-later
#include "lessons/classroom/join_address.h"

#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <qrencode.h>

#include <array>
#include <memory>

#include "net/security/host_port.h"

namespace indoubt::lessons {

std::vector<std::string> interface_addresses() {
    std::vector<std::string> addresses;
    ifaddrs* first = nullptr;
    if (::getifaddrs(&first) != 0) return addresses;
    for (const ifaddrs* one = first; one; one = one->ifa_next) {
        std::array<char, NI_MAXHOST> host{};
        if (!one->ifa_addr || (one->ifa_flags & (IFF_RUNNING | IFF_LOOPBACK)) != IFF_RUNNING) continue;
        const socklen_t size = one->ifa_addr->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
        if (::getnameinfo(one->ifa_addr, size, host.data(), host.size(), nullptr, 0, NI_NUMERICHOST) == 0)
            addresses.emplace_back(host.data());
    }
    ::freeifaddrs(first);
    return addresses;
}

std::vector<std::string> qr_rows(const std::string& text) {
    constexpr std::size_t margin = 4;
    const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(QRcode_encodeString8bit(text.c_str(), 0, QR_ECLEVEL_M), QRcode_free);
    if (!code) return {};
    const auto width = static_cast<std::size_t>(code->width);
    std::vector<std::string> rows(width + 2 * margin, std::string(width + 2 * margin, '0'));
    for (std::size_t i = 0; i < width * width; ++i)
        if ((code->data[i] & 1) != 0) rows[margin + i / width][margin + i % width] = '1';
    return rows;
}

JoinAddress join_address(const std::string& host, int port, const std::string& code) {
    std::vector<std::string> hosts{host};
    if (host == "0.0.0.0" || host == "::") {
        hosts = interface_addresses();
        std::erase_if(hosts, [](const std::string& address) { return address.find(':') != std::string::npos; });
        if (hosts.empty()) hosts = {"127.0.0.1"};
    }
    JoinAddress address;
    for (const std::string& one : hosts) address.urls.push_back("http://" + security::HostPort{one, port}.text() + "/");
    address.qr = qr_rows(address.urls.front() + "#code=" + code);
    address.local_only = security::is_loopback(hosts.front());
    return address;
}

}  // namespace indoubt::lessons
