// SPDX-License-Identifier: GPL-3.0-or-later
// Submits many payments and keeps a list of them that is independent of what the cluster reports later.
#pragma once
#include <QStringList>
#include <QtTest>
#include <atomic>
#include <string>

#include "client/api/operator_client.h"
#include "support/live_cluster.h"

namespace indoubt::tests {

// Pays 0.20 EUR `count` times with the references PREFIX-1, PREFIX-2 and so on. Returns the references, or none if a payment did not
// commit.
inline QStringList submit_many(client::OperatorClient& client, const std::string& prefix, int count) {
    constexpr int at_once = 50;
    QStringList references;
    std::atomic<int> answered = 0, committed = 0;
    const auto session = client.submit_session();
    for (int i = 1; i <= count; ++i) {
        const std::string reference = prefix + "-" + std::to_string(i);
        references << QString::fromStdString(reference);
        session->submit(story_payment(reference, 20, 10), client::Wait::decided, [&](const base::Result<client::SubmitReply>& reply) {
            committed += reply.ok() && reply->outcome == events::Outcome::commit ? 1 : 0;
            ++answered;
        });
        if ((i % at_once == 0 || i == count) && !QTest::qWaitFor([&] { return answered == i; }, 60'000)) return {};
    }
    return committed == count ? references : QStringList();
}

inline QStringList sorted_texts(QStringList texts) {
    texts.sort();
    return texts;
}

}  // namespace indoubt::tests
