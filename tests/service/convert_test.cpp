// SPDX-License-Identifier: GPL-3.0-or-later
// Clients receive everything that the service knows about a payment.
#include "client/api/convert.h"
#include "service/convert/convert.h"
#include "support/random_fields.h"
#include "support/test_main.h"
#include "view/export/fields.h"
#include "wire/encoder.h"

using namespace indoubt;

namespace {

// Finds differences between a field list and the schema that other clients read.
class AgainstSchema : public events::ByType<AgainstSchema> {
  public:
    explicit AgainstSchema(const google::protobuf::Descriptor* type) : m_type(type) {}
    void field(int number, const char* name, const auto&) { expect(number, name, false); }
    void zigzag(int number, const char* name, const auto&) { expect(number, name, true); }
    void ids(int number, const char* name, const auto&...) { expect(number, name, false); }
    std::string wrong;

  private:
    void expect(int number, const std::string& name, bool zigzag) {
        const auto* field = m_type->FindFieldByNumber(number);
        if (!field || field->name() != name || (field->type() == google::protobuf::FieldDescriptor::TYPE_SINT64) != zigzag)
            wrong += " " + m_type->name() + "." + name;
    }
    const google::protobuf::Descriptor* m_type;
};

template <class Message, class T>
std::string against_schema() {
    AgainstSchema fields(Message::descriptor());
    const T value{};
    visit_fields(fields, value);
    return fields.wrong;
}

}  // namespace

class ConvertTest : public QObject {
    Q_OBJECT

    template <class T>
    static std::string bytes_of(const T& value) {
        std::string bytes;
        {
            wire::Encoder encoder(bytes);
            encoder.body(value);
        }
        return bytes;
    }

    // As it arrives at a client.
    static base::Result<view::TransactionPtr> sent(const view::Transaction& transaction) {
        v1::Transaction message;
        operators::to_message(transaction, message);
        return client::from_message(message);
    }

    template <class Message, class T>
    static void arrives(const T& value) {
        Message message;
        operators::to_message(value, message);
        const auto shown = client::from_message(message);
        QVERIFY2(shown.ok(), shown.ok() ? "" : shown.error().message.c_str());
        QCOMPARE(bytes_of<T>(*shown), bytes_of(value));
    }

  private slots:
    void a_branch_that_is_ready_to_commit_is_shown_so() {
        view::Transaction transaction;
        transaction.xid = {base::NodeId::of("T"), 1, 7};
        transaction.pre_committed = true;
        view::Branch branch;
        branch.node = base::NodeId::of("A");
        branch.phase = view::BranchPhase::prepared;
        branch.stand = view::Branch::Stand::pre_committed;
        transaction.branches.push_back(branch);
        const auto shown = sent(transaction);
        QVERIFY2(shown.ok(), shown.ok() ? "" : shown.error().message.c_str());
        QCOMPARE((*shown)->branches.at(0).state(), std::string_view("pre-committed"));
        QVERIFY((*shown)->pre_committed);
    }

    void every_member_of_a_payment_arrives() {
        tests::RandomFields make(1);
        for (int round = 0; round < 500; ++round) {
            auto transaction = make.make<view::Transaction>();
            transaction.xid = {base::NodeId::of("T"), 1, 7};
            const auto shown = sent(transaction);
            QVERIFY2(shown.ok(), shown.ok() ? "" : shown.error().message.c_str());
            QVERIFY(bytes_of(**shown) == bytes_of(transaction));
        }
    }

    void every_member_of_accounts_orders_nodes_and_the_cluster_arrives() {
        tests::RandomFields make(2);
        for (int round = 0; round < 200; ++round) {
            arrives<v1::AccountRow>(make.make<view::AccountRow>());
            arrives<v1::NodeStatus>(make.make<view::NodeFacts>());
            arrives<v1::HostStatus>(make.make<view::HostFacts>());
            arrives<v1::ClusterInfo>(make.make<view::ClusterFacts>());
            arrives<v1::Fault>(make.make<view::FaultFacts>());
            arrives<v1::Posting>(make.make<view::Posting>());
            arrives<v1::ParkedPayment>(make.make<view::ParkedPayment>());
            arrives<v1::GivenOrder>(make.make<view::GivenOrder>());
        }
    }

    void fields_have_the_numbers_and_names_that_other_clients_read() {
        const std::string wrong = against_schema<v1::Transaction, view::Transaction>() + against_schema<v1::Branch, view::Branch>() +
                                  against_schema<v1::AcceptedVote, view::Accepted>() + against_schema<v1::AccountRow, view::AccountRow>() +
                                  against_schema<v1::NodeStatus, view::NodeFacts>() + against_schema<v1::HostStatus, view::HostFacts>() +
                                  against_schema<v1::BrokenLink, view::BrokenLink>() +
                                  against_schema<v1::ClusterInfo, view::ClusterFacts>() + against_schema<v1::Fault, view::FaultFacts>() +
                                  against_schema<v1::Posting, view::Posting>() + against_schema<v1::ParkedPayment, view::ParkedPayment>() +
                                  against_schema<v1::GivenOrder, view::GivenOrder>();
        QVERIFY2(wrong.empty(), wrong.c_str());
        QVERIFY((!against_schema<v1::Branch, view::Accepted>().empty()));
    }

    void a_single_blocker_is_read_from_its_own_field() {
        v1::Transaction message;
        message.mutable_xid()->set_coordinator("T");
        message.mutable_xid()->set_counter(7);
        auto& branch = *message.add_branches();
        branch.set_node("A");
        branch.set_phase(v1::BRANCH_PHASE_PREPARED);
        branch.mutable_waits_for()->set_coordinator("T");
        branch.mutable_waits_for()->set_counter(3);
        const auto shown = client::from_message(message);
        QVERIFY2(shown.ok(), shown.ok() ? "" : shown.error().message.c_str());
        const view::Branch& waits = (*shown)->branches.at(0);
        QCOMPARE(waits.waits_for.count, std::uint64_t(1));
        QCOMPARE(waits.waits_for.xids.at(0).counter, std::uint64_t(3));
        QCOMPARE(waits.state(), std::string_view("prepared"));
    }

    // The whole reply is rejected, because a partial payment would look complete.
    void invalid_utf8_does_not_truncate_a_payment() {
        view::Transaction transaction;
        transaction.xid = {base::NodeId::of("T"), 1, 7};
        transaction.reason = "caf\xe9";
        v1::Transaction message, received;
        operators::to_message(transaction, message);
        QVERIFY(!received.ParseFromString(message.SerializeAsString()));
    }
};

INDOUBT_TEST(ConvertTest);

#include "convert_test.moc"
