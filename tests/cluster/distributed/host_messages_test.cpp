// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/distributed/messages/messages.h"
#include "support/test_main.h"

using namespace indoubt;

class HostMessagesTest : public QObject {
    Q_OBJECT
    template <class Request>
    static Request sent(Request request) {
        const cluster::GatewayMessage message{.calls = {{7, base::NodeId::of("A"), cluster::NodeRequest(std::move(request))}}};
        const auto received = cluster::decode_message<cluster::GatewayMessage>(cluster::encode_message(message));
        return std::get<Request>(std::get<cluster::NodeRequest>(received->calls.at(0).body));
    }

  private slots:
    // An empty list of aliases removes them, and a limit of zero is a limit.
    void settings_distinguish_absent_from_empty() {
        const std::vector<events::AccountSettings> all{
            {}, {.alone = false, .aliases = ""}, {.bank = "HAFBDEH0", .floor_minor = -5000, .ceiling_minor = 0}};
        for (const auto& settings : all) QVERIFY(sent(runtime::SetAccount{0, "A-1", settings}).settings == settings);
    }

    void an_action_keeps_its_proof() {
        const base::NodeId coordinator = base::NodeId::of("T2");
        const runtime::OperatorOrder order{
            0, {coordinator, 2, 9, 5}, events::OrderKind::deliver, nullptr, 12, coordinator, {}, {coordinator, 2, 40}, 99};
        const auto received = sent(order);
        QVERIFY(received.xid == order.xid && received.kind == order.kind);
        QVERIFY(received.proof_lsn == 12 && received.proof_node == coordinator && received.proof_event == order.proof_event &&
                received.proof_hlc == 99);
    }
};

INDOUBT_TEST(HostMessagesTest);
#include "host_messages_test.moc"
