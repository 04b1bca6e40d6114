// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/xa/branch_filter.h"

#include <regex>

#include "view/filter/filter.h"

namespace indoubt::cli {

namespace {

// A payment has no database and no owner, but texts that a prepared transaction lacks.
std::string in_words_of_payments(const std::string& filter) {
    static const std::regex database("(^|[\\s(\\-])database(?=\\s*[:=!])"), owner("(^|[\\s(\\-])owner(?=\\s*[:=!])");
    std::string text;
    bool quoted = false;
    for (std::size_t from = 0; from <= filter.size(); quoted = !quoted) {
        const std::size_t to = std::min(filter.find('"', from), filter.size());
        const std::string part = filter.substr(from, to - from);
        text += quoted ? part : std::regex_replace(std::regex_replace(part, database, "$1file"), owner, "$1bic");
        if (to < filter.size()) text += '"';
        from = to + 1;
    }
    return text;
}

view::Transaction as_payment(const databases::Global& global) {
    view::Transaction transaction;
    const auto& maker = global.maker();
    if (const auto node = base::NodeId::parse(std::string(databases::word(maker.manager)))) transaction.xid.coordinator = *node;
    transaction.state = view::PaymentState::in_doubt;
    transaction.begun_hlc = transaction.in_doubt_hlc = global.since_ms * 1'000'000;
    auto payment = std::make_shared<events::Payment>();
    payment->refs.reference = maker.global;
    payment->debtor.name =
        std::string(databases::word(maker.manager)) + " " + std::string(databases::name(maker.manager)) + ", " + maker.instance;
    for (const auto& place : global.places) {
        payment->refs.file += place.branch.database + ' ';
        payment->debtor.bic += place.branch.owner + ' ';
        const auto node = base::NodeId::parse(place.server);
        if (!node || transaction.branch(*node)) continue;
        auto& branch = transaction.branches.emplace_back();
        branch.node = *node;
        branch.vote = view::Vote::yes;
        branch.phase = view::BranchPhase::prepared;
    }
    transaction.payment = std::move(payment);
    return transaction;
}

}  // namespace

base::Result<> keep_fitting(std::vector<databases::Global>& transactions, const std::string& filter, std::int64_t now_ns) {
    const auto parsed = view::Filter::parse(in_words_of_payments(filter));
    if (!parsed) return parsed.error();
    view::FilterContext context;
    context.now_hlc = now_ns;
    context.zone = view::local_zone;
    std::erase_if(transactions, [&](const auto& global) { return !parsed->matches(as_payment(global), context); });
    return base::Ok{};
}

}  // namespace indoubt::cli
