// SPDX-License-Identifier: GPL-3.0-or-later
// How the console takes the answer to a doubt (base/doubt.h).
#pragma once
#include <functional>

#include "client/api/key_note.h"
#include "feed/stream/place.h"

namespace indoubt::console::feed {

QString doubtButton(base::DoubtKind kind);

// Shows the evidence, and calls `answered` if the user presses the doubt's button.
void askDoubt(const Context& context, const base::Doubt& doubt, QWidget* parent, const std::function<void()>& answered);

template <class Reply>
struct Noted {
    std::string earlier;  // the key of an equal request that may have been paid. If there is one, nothing was sent.
    Reply reply = {};
};

struct NotedOrder {
    std::string request, key, prefix = {};
    std::string answered = {};  // the `earlier` key about which the user has been asked
};

// Calls `send` under a key note (client/api/key_note.h), on a worker. The note stays unless `isSettled` accepts the reply.
template <class Reply>
base::Result<Noted<Reply>> sendNoted(client::OperatorClient& client, const NotedOrder& order,
                                     const std::function<base::Result<Reply>()>& send, const std::function<bool(const Reply&)>& isSettled) {
    client::KeyNote note(order.request);
    if (!order.answered.empty()) note.remove(order.answered);
    const auto earlier = note.unfinished(client, order.prefix);
    if (!earlier) return earlier.error();
    const std::string key = earlier->value_or("");
    if (!key.empty() && key != order.key && key != order.answered) return Noted<Reply>{key};
    (void)note.write(order.key);  // Without a note, the open dialog still keeps its key.
    auto reply = send();
    if (reply ? isSettled(*reply) : key != order.key && !client::may_have_taken_effect(reply.error())) note.remove(order.key);
    if (!reply) return reply.error();
    return Noted<Reply>{{}, std::move(*reply)};
}

}  // namespace indoubt::console::feed
