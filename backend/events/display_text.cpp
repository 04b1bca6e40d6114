// SPDX-License-Identifier: GPL-3.0-or-later
#include "events/display_text.h"

#include <initializer_list>

namespace indoubt::events {

namespace {

constexpr DisplayWording reworded_actions[] = {
    {"ask to %1", translatable("request approval to %1")},
    {"ask to %1 at %2", translatable("request approval to %1 at %2")},
    {"request lapsed", translatable("request expired")},
    {"refused: %1", translatable("rejected: %1")},
    {"alert", translatable("alert fired")},
    {"alert is over", translatable("alert ended")},
    {"set rule \"%1\": %2 within %3 s, payments: %4, ways: %5",
     translatable("set alert rule \"%1\": %2 within %3 s, payments: %4, channels: %5")},
    {"set where alerts go: %1", translatable("set notification channels: %1")},
    {"add person %1: %2", translatable("add user %1: %2")},
    {"set person %1: %2", translatable("update user %1: %2")},
    {"remove person %1", translatable("remove user %1")},
    {"change people", translatable("change users")},
    {"second person above %1", translatable("require approval above %1")},
    {"no second person for %1", translatable("require no approval for %1")},
    {"pay file", translatable("import payment file")},
    {"withdraw parked", translatable("cancel scheduled payment")},
    {"withdraw parked: %1", translatable("cancel scheduled payment: %1")},
    {"stop payments out of account", translatable("set account to credits only")},
    {"begin to close account", translatable("start closing account")},
    {"put off closing the window in %1", translatable("postpone closing the %1 settlement window")},
    {"pause node %1", translatable("suspend node %1")},
    {"start node %1 although records are lost", translatable("start node %1 with lost records")},
    {"restart node %1 although records are lost", translatable("restart node %1 with lost records")},
    {"go on without lost records", translatable("accept loss of records")},
    {"book again", translatable("repost")},
};

constexpr DisplayWording reworded_details[] = {
    // Reasons and evidence of operator notes
    {"told the customer", translatable("customer informed")},
    {"%1 / customer was told: %2", translatable("%1 / customer informed: %2")},
    {"number %1 of one order for many payments, of which not all are written down: %2",
     translatable("rejection %1 of a bulk action (not all are recorded): %2")},
    {"number %1 within an hour, of which not all are written down: %2",
     translatable("rejection %1 within an hour (not all are recorded): %2")},
    {"%1; it counts\u00a0%2", translatable("%1; filter: %2")},
    {"Test of the window", translatable("Test alert")},
    {"look only", translatable("read-only")},
    {" (%1 does not remember how it ended)", translatable(" (%1 has no record of the outcome)")},
    {"asked again from the Desk", translatable("retried from the Desk")},
    {"asked again from the console", translatable("retried from the console")},
    {"asked again, all that is stuck", translatable("retry of all stuck payments")},
    {"proved decision passed on", translatable("delivery of the logged decision")},
    {"asked to refuse before voting", translatable("NO vote requested")},
    {"names and accounts shown in full in the console", translatable("names and account numbers unmasked in the console")},
    {"its records were lost; the coordinator's prove it", translatable("records lost; restored from the coordinator's log")},
    {"its records were lost, and %1", translatable("records lost, and %1")},
    {"account %1 was opened again in another currency than %2", translatable("account %1 was reopened in a currency other than %2")},
    {"it is no longer prepared, and MariaDB does not remember how it ended",
     translatable("the branch is no longer prepared, and MariaDB does not record the outcome")},
    {"asked to refuse by %1", translatable("NO vote requested by %1")},
    {"its files were removed or exchanged", translatable("the node's files were removed or replaced")},
    {"an account of the bank itself, for the first payment that needs it", translatable("internal account, opened on first use")},
    {"the first payment that names its bank", translatable("bank taken from the first payment that names it")},
    {"the banks that its payments have named", translatable("banks taken from the account's payments")},
    {"what settlement needs", translatable("accounts required for settlement")},
    {"it was settled at the server", translatable("resolved at the database server")},
    {"it was settled at the server: %1", translatable("resolved at the database server: %1")},
    {"the server answers again", translatable("the server is responding again")},
    {"the server does not answer: %1", translatable("the server is not responding: %1")},
    {"another server answers at this address now", translatable("a different server is now at this address")},
    {"%1. Look at its data there, and say how it ended", translatable("%1. Check the data on that server, then record the outcome")},
    {"a transaction of the same name was committed before. If this branch belongs to it, it is to end so, too",
     translatable("a transaction with the same name was committed earlier. If this branch belongs to it, commit it too")},
    {"a transaction of the same name was rolled back before. If this branch belongs to it, it is to end so, too",
     translatable("a transaction with the same name was rolled back earlier. If this branch belongs to it, roll it back too")},
    {"its manager decided to commit: %1", translatable("the transaction manager decided to commit: %1")},
    {"its manager decided to roll back: %1", translatable("the transaction manager decided to roll back: %1")},
    {"its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: %1",
     translatable("the transaction manager's log contains no decision. This is conclusive only if it is the right log and the transaction "
                  "manager is stopped: %1")},
    {"%1 down after start %2", translatable("%1 down")},
    {"%1 came back", translatable("%1 is up again")},
    {"%1 has %2 of %3", translatable("%1 accepted %2 from %3")},
    {"no longer %1", translatable("record lost (%1)")},
    // Outcomes in the audit log
    {"kept until %1", translatable("scheduled for %1")},
    {"no payments out", translatable("credits only")},
    {"%1, with damage", translatable("%1, with heuristic damage")},
    {"credit line %1", translatable("overdraft limit %1")},
    {"keeps at least %1", translatable("minimum balance %1")},
    {"holds at most %1", translatable("maximum balance %1")},
    {"pays at most %1 a day", translatable("daily limit %1")},
    {"belongs to %1", translatable("bank %1")},
    {"also called %1", translatable("aliases %1")},
    {"debits wait only where money is short", translatable("default settings")},
    // Texts of events, which legacy_notes.cpp recognises by their beginning
    {"asked the server: %1", translatable("server report: %1")},
    {"of trying again: %1", translatable("(retries of %1)")},
    {"not known from here on: whether this node was up, and which faults there were",
     translatable("node state and faults are unknown from this point")},
    {"the cluster stops", translatable("cluster shutdown")},
    {"%1 events were dropped because this client fell behind; the state is told anew",
     translatable("%1 events were dropped because this client fell behind; the state was sent again")},
    // Remarks of imported payments, which are stored with the payment
    {"execution date %1 is past: paid today", translatable("execution date %1 has passed: paid today")},
    {"paid when its day begins, not at %1", translatable("paid at the start of the execution date, not at %1")},
    // The actor that opens the sample accounts
    {"morning traffic", translatable("sample traffic")},
    // The default title of a node, which the shape of a cluster stores
    {"Manager %1", translatable("Coordinator %1")},
    // Reasons for an abort, which filters, metrics and JSON output use
    {"restarted since", translatable("participant restarted")},
    {"asked to refuse", translatable("NO vote requested")},
    {"operator order", translatable("aborted by an operator")},
    {"deposed", translatable("leadership lost")},
    {"too many waiters", translatable("lock queue full")},
    {"paid before", translatable("already paid")},
    {"bank unclear", translatable("ambiguous bank")},
    {"above the ceiling", translatable("maximum balance exceeded")},
    {"above the day's limit", translatable("daily limit exceeded")},
    {"above the bank's cap", translatable("debit cap exceeded")},
    {"beyond what is left", translatable("remaining amount exceeded")},
};

class DisplayCatalog : public base::Catalog {
  public:
    std::optional<std::string> pattern(base::MessageId id, std::string_view) const override {
        return std::string(display_pattern(id).value_or(""));  // empty: only its arguments may be reworded
    }
};

}  // namespace

std::string display_text(const Text& text) { return text.ids().empty() ? text.english() : base::render(text, DisplayCatalog()); }

std::optional<std::string_view> display_pattern(base::MessageId id) {
    for (const auto table : {action_wordings(), std::span<const DisplayWording>(reworded_details)})
        for (const DisplayWording& wording : table)
            if (wording.id == id) return wording.shown;
    return std::nullopt;
}

std::span<const DisplayWording> action_wordings() { return reworded_actions; }

}  // namespace indoubt::events
