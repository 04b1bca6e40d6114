// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/camt/statement_reader.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "base/limits.h"
#include "events/likeness.h"
#include "payments/camt/entry_details.h"
#include "payments/files/text.h"
#include "payments/files/xml.h"

namespace indoubt::camt {
namespace {

using base::Result;
using pugi::xml_node;
using statements::Entry;
using statements::Statement;
using workload::Xml;

std::string excerpt(std::string_view text) { return workload::fitted(text, 40); }

std::string day_after(const std::string& day) { return events::date_text(events::day_of(day).value_or(0) + 1); }

// Reads one Stmt element.
class StatementReader {
  public:
    StatementReader(const Xml& xml, xml_node node, base::Currency currency)
        : m_xml(xml),
          m_node(node),
          m_owner{statements::PartyAccount(account_id(Xml::child(node, "Acct"))),
                  statements::PartyName(text_at(node, {"Acct", "Ownr", "Nm"}))} {
        m_read.statement.currency = currency;
    }

    Result<BankStatement> read() {
        Statement& statement = m_read.statement;
        statement.id = workload::fitted(text_at(m_node, {"Id"}), base::limits::text_bytes_max);
        statement.account = account_id(Xml::child(m_node, "Acct"));
        const xml_node opening = balance({"OPBD", "PRCD", "ITBD"}, {}), closing = balance({"CLBD", "ITBD"}, opening);
        if (!opening) return error(m_node, msg("the statement has no opening balance (OPBD or PRCD)"));
        if (!closing) return error(m_node, msg("the statement has no closing balance (CLBD)"));
        for (const auto& [node, minor, day] : {std::tuple(opening, &statement.opening_minor, &statement.first_day),
                                               std::tuple(closing, &statement.closing_minor, &statement.last_day)}) {
            const auto amount = signed_amount(node, Xml::child(node, "Amt"));
            if (!amount) return amount.error();
            const auto date = date_in(Xml::child(node, "Dt"), node);
            if (!date) return date.error();
            *minor = *amount;
            *day = *date;
        }
        for (const xml_node entry : Xml::children(m_node, "Ntry"))
            if (auto added = add_entry(entry); !added) return added.error();
        if (auto valid = check_totals(closing); !valid) return valid.error();
        set_period();
        return std::move(m_read);
    }

  private:
    base::Error error(xml_node node, const Text& what) const { return workload::error_at(m_xml.line(node), what); }

    // The pages of a long statement have interim balances (ITBD).
    xml_node balance(Path codes, xml_node except) const {
        const auto all = Xml::children(m_node, "Bal");
        for (const std::string_view code : codes)
            for (const xml_node node : all)
                if (node != except &&
                    Xml::text(first_of(node, {{"Tp", "CdOrPrtry", "Cd"}, {"Tp", "CdOrPrtry", "Prtry"}, {"Tp", "Cd"}})) == code)
                    return node;
        return {};
    }

    Result<std::string> date_in(xml_node choice, xml_node owner) const {
        const std::string text = Xml::text(first_of(choice, {{"Dt"}, {"DtTm"}}));
        if (auto date = workload::parse_date(text); date && events::day_of(*date)) return std::move(*date);
        return error(choice ? choice : owner,
                     msg("%1 needs a date such as 2026-11-20, but has \"%2\"", Xml::local_name(owner), excerpt(text)));
    }

    // CdtDbtInd gives the direction of a reversal too, so RvslInd does not change the sign.
    Result<std::int64_t> signed_amount(xml_node owner, xml_node amount) const {
        if (!amount) return error(owner, msg("%1 has no amount (Amt)", Xml::local_name(owner)));
        const base::Currency currency = m_read.statement.currency;
        const std::string code = workload::collapse(amount.attribute("Ccy").value()), direction = text_at(owner, {"CdtDbtInd"});
        if (!code.empty() && code != currency.code())
            return error(amount, msg("the amount is in %1, but the account is in %2", excerpt(code), currency.code()));
        if (direction != "CRDT" && direction != "DBIT")
            return error(owner, msg("CdtDbtInd must be CRDT or DBIT, but is \"%1\"", excerpt(direction)));
        std::string text = Xml::text(amount);
        // Some banks pad to five decimals, or repeat the sign of a debit.
        if (const auto point = text.find('.'); point != std::string::npos) text.resize(std::max(text.find_last_not_of('0'), point) + 1);
        if (text == ".") text = "0";
        if (direction == "DBIT" && text.starts_with('-')) text.erase(0, 1);
        const auto parsed = base::parse_amount(text, currency);
        if (!parsed) return error(amount, parsed.error().message);
        return direction == "DBIT" ? -parsed->minor : parsed->minor;
    }

    // The transactions of a batch entry. Empty unless their amounts add up to it.
    std::vector<Entry> parts_of(xml_node node, const Entry& total, const std::vector<xml_node>& transactions) const {
        std::vector<Entry> parts;
        std::int64_t sum = 0;
        Booking booking = booking_of(node);
        booking.description.clear();  // It may name the counterparties of other parts.
        for (const xml_node details : transactions) {
            const auto amount = signed_amount(Xml::child(details, "CdtDbtInd") ? details : node,
                                              first_of(details, {{"Amt"}, {"AmtDtls", "TxAmt", "Amt"}, {"AmtDtls", "InstdAmt", "Amt"}}));
            if (!amount || !base::add_minor(sum, *amount)) return {};
            Entry part{.day = total.day, .minor = *amount, .batch = total.batch};
            read_details(details, booking, m_owner, part);
            if (part.batch.empty()) part.batch = total.day + "/" + std::to_string(m_booked);
            parts.push_back(std::move(part));
        }
        if (sum != total.minor) parts.clear();
        return parts;
    }

    Result<> add_entry(xml_node node) {
        const std::string status = Xml::text(first_of(node, {{"Sts", "Cd"}, {"Sts", "Prtry"}, {"Sts"}}));
        if (status == "PDNG" || status == "INFO" || status == "FUTR") {
            ++m_read.unbooked;
            return base::Ok{};
        }
        if (!status.empty() && status != "BOOK") return error(node, msg("the entry has the unknown status \"%1\"", excerpt(status)));
        ++m_booked;
        const auto amount = signed_amount(node, Xml::child(node, "Amt"));
        if (!amount) return amount.error();
        const xml_node date = first_of(node, {{"BookgDt"}, {"ValDt"}});
        const auto day = date ? date_in(date, node) : m_read.statement.last_day;
        if (!day) return day.error();
        Entry entry{.day = *day, .minor = *amount, .batch = text_at(node, {"NtryDtls", "Btch", "PmtInfId"})};
        std::vector<xml_node> transactions = Xml::children(node, "TxDtls");  // version 1
        for (const xml_node group : Xml::children(node, "NtryDtls"))
            std::ranges::copy(Xml::children(group, "TxDtls"), std::back_inserter(transactions));
        std::vector<Entry> parts;
        if (transactions.size() > 1) parts = parts_of(node, entry, transactions);
        if (parts.empty()) {
            read_details(transactions.size() == 1 ? transactions.front() : xml_node(), booking_of(node), m_owner, entry);
            parts.push_back(std::move(entry));
        }
        std::ranges::move(parts, std::back_inserter(m_read.statement.entries));
        return base::Ok{};
    }

    Result<> check_totals(xml_node closing) const {
        const Statement& statement = m_read.statement;
        std::int64_t sum = statement.opening_minor;
        for (const Entry& entry : statement.entries)
            if (!base::add_minor(sum, entry.minor)) return error(m_node, msg("the sum of the entries is too large"));
        if (sum != statement.closing_minor)
            return error(closing, msg("the opening balance and the booked entries add up to %1, but the closing balance is %2",
                                      base::text({sum, statement.currency}), base::text({statement.closing_minor, statement.currency})));
        return base::Ok{};
    }

    // Many banks date the opening balance, or the start of the period, at the end of the previous statement.
    void set_period() {
        Statement& statement = m_read.statement;
        const std::string from = text_at(m_node, {"FrToDt", "FrDtTm"});
        if (const auto day = workload::parse_date(from))
            statement.first_day = from.size() > day->size() && from.substr(day->size(), 3) >= "T12" ? day_after(*day) : *day;
        else if (!statement.first_day.ends_with("-01") || day_after(statement.first_day) == statement.last_day || !balance({"OPBD"}, {}))
            statement.first_day = day_after(statement.first_day);
        statement.first_day = std::min(statement.first_day, statement.last_day);
        for (Entry& entry : statement.entries) {
            // Extending a stated period would turn the ledger's other postings of that day into differences.
            if (!from.empty()) entry.day = std::max(entry.day, statement.first_day);
            statement.first_day = std::min(statement.first_day, entry.day);
            statement.last_day = std::max(statement.last_day, entry.day);
        }
    }

    const Xml& m_xml;
    xml_node m_node;
    AccountOwner m_owner;
    BankStatement m_read;
    std::size_t m_booked = 0;
};

Result<> check_format(std::string_view bytes) {
    const std::string_view head = bytes.substr(0, 1024);
    if (head.starts_with("PK\x03\x04") || head.starts_with("\x1f\x8b"))
        return base::invalid_argument(msg("the file is compressed; unpack it first"));
    if (bytes.empty()) return base::invalid_argument(msg("the file is empty"));
    if (head.starts_with("%PDF") || bytes.find('<') == std::string_view::npos)
        return base::invalid_argument(msg("the file is not XML; ask the bank for camt.053 instead of CSV, MT940 or PDF"));
    return base::Ok{};
}

// Messages may be wrapped in envelopes.
void find_statements(xml_node node, int depth, std::vector<xml_node>& found) {
    if (Xml::local_name(node).starts_with("BkToCstmrStmt"))
        std::ranges::copy(Xml::children(node, "Stmt"), std::back_inserter(found));
    else if (depth > 0)
        for (const xml_node child : node.children()) find_statements(child, depth - 1, found);
}

base::Error not_a_statement(xml_node root) {
    const xml_node message = root.find_child([](xml_node node) { return node.type() == pugi::node_element; });
    const std::string_view name = Xml::local_name(message && Xml::local_name(root) == "Document" ? message : root);
    if (name.starts_with("BkToCstmrAcctRpt"))
        return base::invalid_argument(msg("the file is an intraday report (camt.052), not a statement (camt.053)"));
    if (name.starts_with("BkToCstmrDbtCdtNtfctn"))
        return base::invalid_argument(msg("the file is a notification (camt.054), not a statement (camt.053)"));
    if (name.starts_with("BkToCstmrStmt") || (!message && name == "Document"))
        return base::invalid_argument(msg("the message in the file is empty: it has no statement (Stmt)"));
    return base::invalid_argument(msg("the file has no camt.053 statement (Stmt); it contains <%1>", excerpt(name)));
}

// Zero if the element is absent or is not a number.
std::uint64_t number_at(xml_node parent, std::string_view name) {
    const std::string text = text_at(parent, {name});
    std::uint64_t number = 0;
    return std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc() ? number : 0;
}

// Finds a missing page, which would make the ledger's other postings of that day look like differences.
class PageCounts {
  public:
    void add(xml_node paging) {
        const std::uint64_t number = number_at(paging, "PgNb");
        const std::string is_last = text_at(paging, {"LastPgInd"});
        ++m_pages[number].present;
        if (is_last == "false" || is_last == "0") ++m_pages[number + 1].announced;
    }

    Result<> check() const {
        for (const auto& [number, count] : m_pages)
            if (count.present < count.announced || (number > 1 && count.present > count.announced))
                return base::invalid_argument(msg("page %1 of the statement is missing; pass the files of all pages together",
                                                  count.present < count.announced ? number : number - 1));
        return base::Ok{};
    }

  private:
    struct Count {
        std::size_t present = 0, announced = 0;
    };
    std::map<std::uint64_t, Count> m_pages;
};

struct StatementPart {
    BankStatement bank;
    std::uint64_t page = 0;
    std::pair<std::uint64_t, std::uint64_t> file_order;  // the sequence number and page with which its file begins
};

struct FileContents {
    std::vector<StatementPart> parts;
    std::set<Text> other_accounts;
    PageCounts statement_pages, message_pages;  // Some pages of a message may hold only other accounts.
    bool uses_message_pages = false;
};

Result<> add_file(std::string_view bytes, base::Currency currency, const std::function<bool(const std::string&)>& wanted,
                  FileContents& contents) {
    constexpr int envelopes_max = 6;
    constexpr std::size_t accounts_named_max = 10;
    if (auto known = check_format(bytes); !known) return known.error();
    Xml xml;
    if (auto loaded = xml.load(bytes); !loaded) return loaded.error();
    std::vector<xml_node> nodes;
    find_statements(xml.root(), envelopes_max, nodes);
    if (nodes.empty()) return not_a_statement(xml.root());
    xml_node message, message_paging;
    std::optional<std::pair<std::uint64_t, std::uint64_t>> order;
    for (const xml_node node : nodes) {
        if (message != node.parent()) {
            message = node.parent();
            message_paging = Xml::path(message, {"GrpHdr", "MsgPgntn"});
            contents.message_pages.add(message_paging);
        }
        const std::string account = account_id(Xml::child(node, "Acct"));
        if (account.empty()) return workload::error_at(xml.line(node), msg("the statement names no account (Acct/Id)"));
        const std::string code = workload::collapse(Xml::path(node, {"Bal", "Amt"}).attribute("Ccy").value());
        if (!wanted(account) || (!code.empty() && code != currency.code())) {
            if (contents.other_accounts.size() < accounts_named_max)
                contents.other_accounts.insert(base::verbatim(excerpt(account) + " (" + excerpt(code) + ")"));
            continue;
        }
        auto part = StatementReader(xml, node, currency).read();
        if (!part) return part.error();
        const xml_node paging = Xml::child(node, "StmtPgntn");
        contents.statement_pages.add(paging);
        if (!paging && message_paging) contents.uses_message_pages = true;
        const std::uint64_t page = number_at(paging ? paging : message_paging, "PgNb");
        if (!order) order.emplace(number_at(node, "ElctrncSeqNb"), page);
        contents.parts.push_back({std::move(*part), page, *order});
    }
    return base::Ok{};
}

// The balances do not reveal a repeated statement whose entries add up to zero.
Result<> check_repeats(const std::vector<StatementPart>& parts) {
    std::set<std::tuple<std::string, std::string, std::uint64_t, std::int64_t, std::int64_t, std::size_t>> seen;
    for (const StatementPart& part : parts) {
        const Statement& one = part.bank.statement;
        if (!seen.emplace(one.id, one.last_day, part.page, one.opening_minor, one.closing_minor, one.entries.size()).second)
            return base::invalid_argument(msg("statement %1 appears twice", one.id));
    }
    return base::Ok{};
}

Result<BankStatement> join_statements(std::vector<StatementPart> parts) {
    std::ranges::stable_sort(parts, {}, [](const StatementPart& part) { return std::tie(part.bank.statement.last_day, part.file_order); });
    BankStatement all = std::move(parts.front().bank);
    Statement& joined = all.statement;
    for (std::size_t i = 1; i < parts.size(); ++i) {
        Statement& next = parts[i].bank.statement;
        if (next.opening_minor != joined.closing_minor)
            return base::invalid_argument(
                msg("statement %1 opens with %2, but the one before it closes with %3; a statement is missing or repeated", next.id,
                    base::text({next.opening_minor, next.currency}), base::text({joined.closing_minor, next.currency})));
        joined.first_day = std::min(joined.first_day, next.first_day);
        joined.last_day = next.last_day;
        joined.closing_minor = next.closing_minor;
        std::ranges::move(next.entries, std::back_inserter(joined.entries));
        all.unbooked += parts[i].bank.unbooked;
    }
    if (joined.entries.size() > statements::entries_max)
        return base::invalid_argument(msg("the statement has %1 entries; the limit is %2", joined.entries.size(), statements::entries_max));
    return all;
}

}  // namespace

Result<BankStatement> read_statement(const std::vector<StatementFile>& files, base::Currency currency,
                                     const std::function<bool(const std::string&)>& wanted) {
    FileContents contents;
    for (const StatementFile& file : files)
        if (auto added = add_file(file.bytes, currency, wanted, contents); !added)
            return base::invalid_argument(msg("%1: %2", file.name, added.error().message));
    if (contents.parts.empty())
        return base::not_found(
            msg("there are statements only for %1", base::join_and({contents.other_accounts.begin(), contents.other_accounts.end()})));
    if (auto unique = check_repeats(contents.parts); !unique) return unique.error();
    if (auto complete = contents.statement_pages.check(); !complete) return complete.error();
    if (auto complete = contents.message_pages.check(); !complete && contents.uses_message_pages) return complete.error();
    return join_statements(std::move(contents.parts));
}

}  // namespace indoubt::camt
