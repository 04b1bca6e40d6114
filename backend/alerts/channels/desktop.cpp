// SPDX-License-Identifier: GPL-3.0-or-later
#include <systemd/sd-bus.h>

#include <cstring>
#include <memory>

#include "alerts/channels/send.h"
#include "base/text.h"

namespace indoubt::channels {

namespace {

constexpr std::uint64_t desktop_most_us = 3'000'000;  // short, because a stopping cluster waits for the call

struct CloseBus {
    void operator()(sd_bus* bus) const { sd_bus_close_unref(bus); }  // no flush is needed
};

}  // namespace

base::Result<> notify_desktop(const Message& message) {
    sd_bus* opened = nullptr;
    const int error = sd_bus_open_user(&opened);
    const std::unique_ptr<sd_bus, CloseBus> bus(opened);
    if (error < 0)
        return base::failed_precondition(
            msg("desktop: no session bus (%1); run the cluster in the recipient's desktop session", std::strerror(-error)));
    sd_bus_message* made = nullptr;
    sd_bus_error said = SD_BUS_ERROR_NULL;
    int done = sd_bus_message_new_method_call(bus.get(), &made, "org.freedesktop.Notifications", "/org/freedesktop/Notifications",
                                              "org.freedesktop.Notifications", "Notify");
    const std::unique_ptr<sd_bus_message, decltype(&sd_bus_message_unref)> call(made, &sd_bus_message_unref);
    constexpr unsigned char critical = 2;
    // The arguments are the application, replaced ID, icon, title, body, actions, hints and timeout (-1: the desktop's default).
    if (done >= 0)
        done = sd_bus_message_append(made, "susssasa{sv}i", "Indoubt", 0U, "indoubt", title(message).c_str(), as_markup(message).c_str(), 0,
                                     1, "urgency", "y", static_cast<int>(message.alert.firing && !message.test ? critical : 1), -1);
    if (done >= 0) done = sd_bus_call(bus.get(), made, desktop_most_us, &said, nullptr);
    const std::string why = said.message ? said.message : done < 0 ? std::strerror(-done) : "";
    sd_bus_error_free(&said);
    if (done < 0) return base::unavailable(msg("desktop: no notification service is available (%1)", why));
    return base::Ok{};
}

}  // namespace indoubt::channels
