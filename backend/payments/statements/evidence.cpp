// SPDX-License-Identifier: GPL-3.0-or-later
#include "payments/statements/evidence.h"

#include <algorithm>
#include <cstdlib>

#include "base/spelling.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "events/clearing_leg.h"

namespace indoubt::statements {
namespace {

using events::EntryKind;

constexpr std::size_t identifier_bytes = 35, reference_bytes = 140;

// The vocabularies are in the spelling of Words.
constexpr std::string_view cash_words =
    " atm cash bargeld barauszahlung bareinzahlung bargeldauszahlung bargeldbezug barabhebung geldautomat bancomat geldautomaat geldopname "
    "retrait especes prelievo cajero efectivo ";
constexpr std::string_view charge_words =
    " fee fees charges commission interest entgelt entgelte gebuhr gebuhren kontofuhrung zinsen frais interets kosten rente commissioni "
    "comision ";
constexpr std::string_view generic_words =
    " notprovided not provided nonref sepa instant online banking credit debit direct transfer payment uberweisung gutschrift lastschrift "
    "daurauftrag virement overboking bonifico transferencia ";

std::string comparable(std::string_view text, std::size_t bytes_max) {
    std::string result = base::spelled(base::beginning(text, bytes_max));
    std::erase(result, ' ');
    return result == "notprovided" || result == "nonref" ? "" : result;
}

EntryKind kind_of(std::string_view word) {
    if (is_listed(word, cash_words)) return EntryKind::cash;
    return is_listed(word, charge_words) ? EntryKind::charge : EntryKind::payment;
}

EntryKind kind_named_in(const Words& text) {
    for (const std::string_view part : text.parts())
        if (const EntryKind kind = kind_of(part); kind != EntryKind::payment) return kind;
    return EntryKind::payment;
}

bool quotes(const Item& item, const Words& phrase) {
    const auto has_phrase = [&](const Words& text) { return text.find(phrase) == Agreement::same; };
    return has_phrase(item.narrative) || std::ranges::any_of(item.remittance, has_phrase);
}

bool has_account(const Item& item, const PartyAccount& account) {
    return std::ranges::any_of(item.accounts, [&](const PartyAccount& one) { return account.compare(one) == Agreement::same; });
}

// An IBAN that the posting has neither as its counterparty nor in its reference.
bool quotes_foreign_account(const Item& stated, const Item& posted) {
    return std::ranges::any_of(stated.quoted, [&](const PartyAccount& account) {
        return !has_account(posted, account) && !quotes(posted, Words(account.number()));
    });
}

bool goes_back(const Item& item) { return item.kind == EntryKind::reversal || item.kind == EntryKind::returned; }

bool banks_differ(const Entry& stated, const Entry& posted) {
    constexpr std::size_t institution_and_country = 6;
    const std::string_view bank = std::string_view(stated.party_banks).substr(0, institution_and_country);
    return !bank.empty() && !posted.party_banks.empty() &&
           std::ranges::none_of(base::split_terminated(posted.party_banks, '\n'),
                                [&](std::string_view one) { return one.starts_with(bank); });
}

// An IBAN can end in the posting's domestic number by chance or by design, so it must be from the country of the posting's bank.
bool is_abroad(const PartyAccount& account, const PartyAccount& ours, const Entry& posted) {
    constexpr std::size_t country_in_bic = 4;
    return account.is_iban() && !ours.is_iban() &&
           std::ranges::none_of(base::split_terminated(posted.party_banks, '\n'), [&](std::string_view bic) {
               return bic.size() > country_in_bic && base::lower(bic.substr(country_in_bic, 2)) == account.number().substr(0, 2);
           });
}

Agreement compare_accounts(const Item& stated, const Item& posted) {
    if (stated.accounts.empty() || posted.accounts.empty()) return Agreement::unknown;
    const PartyAccount& account = stated.accounts.front();
    if (!has_account(posted, account)) {
        // The IBAN may have been read from a text that only repeats the reference.
        const bool repeated = account.is_iban() && posted.reference.find(account.number()) != std::string::npos &&
                              stated.narrative.letters().find(account.number()) != std::string::npos;
        return repeated ? Agreement::doubtful : account.compare(posted.accounts.front());
    }
    const auto is_tied = [&](const PartyAccount& one) {
        return account.compare(one) == Agreement::same && !is_abroad(account, one, *posted.entry);
    };
    if (std::ranges::none_of(posted.accounts, is_tied)) return Agreement::doubtful;
    if (account.is_iban() || !banks_differ(*stated.entry, *posted.entry)) return Agreement::same;
    return Agreement::different;
}

Agreement compare_names(const Item& stated, const Item& posted) {
    if (posted.name.empty()) return Agreement::unknown;
    const auto is_mentioned = [&](std::uint64_t key) { return std::ranges::find(stated.mentioned, key) != stated.mentioned.end(); };
    if (stated.name.key() == posted.name.key()) return stated.name.compare(posted.name);
    if (is_mentioned(posted.name.key()) && !stated.name.empty()) return Agreement::similar;
    if (is_mentioned(posted.name.key()))
        return (posted.name.parts().size() > 1 && !posted.name.has_unspaced_words()) || quotes(stated, posted.name.words())
                   ? Agreement::same
                   : Agreement::similar;
    if (stated.known_name) return Agreement::different;
    if (!stated.name.empty() || stated.mentioned.empty()) return stated.name.compare(posted.name);
    // The reference itself may name somebody else, as in "Tuition for Anna Berg".
    const bool explained = !posted.remittance.empty() && std::ranges::any_of(PartyName::keys_in(posted.remittance.front()), is_mentioned);
    return explained ? Agreement::unknown : Agreement::different;
}

// Short numbers occur in a bank's text by chance.
bool quotes_identifier(const Item& stated, const Item& posted) {
    constexpr std::size_t letters_min = 5;
    return posted.id_words.letters().size() >= letters_min && posted.id_words.has_number() && quotes(stated, posted.id_words);
}

// The strongest identifier that both have decides.
Agreement compare_identifiers(const Item& stated, const Item& posted) {
    const auto verdict = [](bool equal) { return equal ? Agreement::same : Agreement::different; };
    if (!stated.xid.empty() && !posted.xid.empty() && stated.entry->xid.cluster == posted.entry->xid.cluster)
        return verdict(stated.xid == posted.xid);
    if (!stated.uetr.empty() && !posted.uetr.empty()) return verdict(stated.uetr == posted.uetr);
    if (std::abs(stated.day - posted.day) > days_apart_max)
        return Agreement::different;  // Payers reuse all others, for example each month.
    if (posted.end_to_end_id.empty()) return Agreement::unknown;
    if (stated.end_to_end_id == posted.end_to_end_id) return Agreement::same;
    // A return has the id of the original payment.
    if (!stated.end_to_end_id.empty() && !stated.entry->id_from_bank && !goes_back(stated)) return Agreement::different;
    if (posted.end_to_end_id == posted.reference) return Agreement::unknown;
    return quotes_identifier(stated, posted) ? Agreement::same : Agreement::unknown;
}

// Whether all remittance information of the entry is a part of the reference.
Agreement compare_as_shortened(const Item& stated, const Words& reference) {
    Agreement worst = Agreement::same;
    for (const Words& text : stated.remittance)
        if (const Agreement one = reference.find(text); supports(one) || !text.is_cut_from(reference)) worst = std::min(worst, one);
    return worst;
}

Agreement find_in_narrative(const Item& stated, const Words& reference) {
    constexpr std::size_t letters_min = 3;
    const Agreement found = stated.narrative.find(reference), best = std::max(found, stated.id_words.find(reference));
    if (reference.letters().size() >= letters_min && supports(best)) return best;
    // A bare number may be a part of a date or an amount.
    const bool altered = found == Agreement::different && !is_digit(reference.letters().front());
    return altered || stated.narrative.renumbers(reference) || (stated.generic && stated.known_reference) ? Agreement::different
                                                                                                          : Agreement::unknown;
}

Agreement compare_references(const Item& stated, const Item& posted) {
    constexpr std::size_t distinctive_letters = 25;
    if (posted.remittance.empty()) return Agreement::unknown;
    const Words& reference = posted.remittance.front();
    const auto any = [&](const auto& holds) { return std::ranges::any_of(stated.remittance, holds); };
    Agreement found = Agreement::unknown;
    for (const Words& text : stated.remittance) found = std::max(found, text.find(reference));
    if (supports(found)) return found;
    if (posted.entry->reference.size() + 3 < reference_bytes ? !posted.reference.empty() && stated.reference == posted.reference
                                                             : any([&](const Words& text) { return reference.is_cut_from(text); }))
        return Agreement::same;
    const bool altered = any([&](const Words& text) { return text.letters() == reference.letters(); });
    const Agreement shortened = altered ? Agreement::different : compare_as_shortened(stated, reference);
    if (supports(shortened) && any([](const Words& text) { return text.has_number() || text.letters().size() >= distinctive_letters; }))
        return shortened;
    if (altered || any([&](const Words& text) { return text.renumbers(reference); })) return Agreement::different;
    if (any([&](const Words& text) { return text.abbreviates(reference); })) return Agreement::similar;
    if (found = find_in_narrative(stated, reference); found != Agreement::unknown) return found;
    const bool replaced = stated.generic || goes_back(stated) || std::ranges::all_of(stated.remittance, [&](const Words& text) {
                              return text.letters() == posted.id_words.letters();
                          });
    return supports(shortened) || replaced ? Agreement::unknown : Agreement::different;
}

// A word in the bank's text weighs less than its code.
Agreement compare_kinds(const Item& stated, const Item& posted, const Evidence& evidence) {
    if (evidence.identifier || !kinds_differ(stated, posted)) return Agreement::unknown;
    if (stated.entry->kind == EntryKind::payment) {
        if (evidence.strength() == 0) return Agreement::different;
        return evidence.party && (evidence.reference || !stated.accounts.empty()) ? Agreement::unknown : Agreement::doubtful;
    }
    // No vocabulary is complete, so a posting may also repeat the bank's whole text, such as "Account maintenance".
    const bool copied =
        evidence.reference && (stated.reference == posted.reference || stated.narrative.letters() == posted.remittance.front().letters());
    const bool plausible = stated.kind == EntryKind::cash ? copied && !posted.remittance.front().has_number()
                                                          : copied || compare_accounts(stated, posted) == Agreement::same;
    return plausible ? Agreement::doubtful : Agreement::different;
}

}  // namespace

Item item_of(const Entry& entry) {
    Item item{.entry = &entry,
              .day = events::day_of(entry.day).value_or(0),
              .minor = entry.minor,
              .xid = entry.xid.empty() ? "" : entry.xid.text(),
              .uetr = comparable(entry.uetr, reference_bytes),
              .end_to_end_id = comparable(entry.end_to_end_id, identifier_bytes),
              .reference = comparable(entry.reference, reference_bytes),
              .batch = comparable(entry.batch, identifier_bytes),
              .narrative = Words(entry.narrative),
              .kind = entry.kind,
              .internal = events::is_own_name(entry.party_account),
              .used = entry.minor == 0};
    if (!item.end_to_end_id.empty()) item.id_words = Words(entry.end_to_end_id);
    if (!item.reference.empty()) item.remittance.emplace_back(entry.reference);
    for (const std::string_view line : base::split_terminated(entry.structured, '\n')) item.remittance.emplace_back(line);
    std::erase_if(item.remittance, [](const Words& text) { return text.empty(); });
    item.generic = std::ranges::all_of(item.remittance, [](const Words& text) {
        return std::ranges::all_of(text.parts(), [](std::string_view part) { return is_listed(part, generic_words); });
    });
    if (!item.internal) item.accounts.emplace_back(entry.party_account);
    for (const std::string_view line : base::split_terminated(entry.party_aliases, '\n')) {
        (entry.party_account.empty() ? item.quoted : item.accounts).emplace_back(line);
        if (const auto colon = line.find(':'); colon != std::string_view::npos)
            item.accounts.emplace_back(line.substr(colon + 1));  // phone:+4940123
    }
    std::erase_if(item.accounts, [](const PartyAccount& account) { return account.empty(); });
    // An account without a holder is named by its number.
    if (!entry.unnamed && entry.party != entry.party_account) item.name = PartyName(entry.party);
    if (item.kind == EntryKind::payment) item.kind = kind_named_in(item.narrative);
    if (item.kind == EntryKind::payment && item.accounts.empty() && !item.remittance.empty())
        item.kind = kind_named_in(item.remittance.front());
    return item;
}

bool kinds_differ(const Item& stated, const Item& posted) {
    if ((stated.kind != EntryKind::cash && stated.kind != EntryKind::charge) || posted.internal) return false;
    const auto names_kind = [&](std::string_view word) { return kind_of(word) == stated.kind; };
    // "METRO CASH 0231" in the bank's text is the payee Metro Cash & Carry.
    if (stated.entry->kind == EntryKind::payment && std::ranges::any_of(posted.name.parts(), names_kind) &&
        std::ranges::any_of(posted.name.parts(), [&](std::string_view word) { return !names_kind(word) && quotes(stated, Words(word)); }))
        return false;
    const Words described(posted.entry->reference + " " + posted.entry->party_account);
    return (!described.empty() || !posted.name.empty()) && std::ranges::none_of(described.parts(), names_kind);
}

Agreement compare_parties(const Item& stated, const Item& posted, bool mirror) {
    Agreement result = compare_accounts(stated, posted);
    if (result == Agreement::unknown || result == Agreement::doubtful)
        if (const Agreement names = compare_names(stated, posted); names != Agreement::unknown) result = names;
    if (result == Agreement::unknown &&
        std::ranges::any_of(stated.quoted, [&](const PartyAccount& one) { return has_account(posted, one); }))
        return Agreement::same;
    const auto has_party = [](const Item& item) { return !item.accounts.empty() || !item.name.empty(); };
    if (result == Agreement::unknown && has_party(stated) && has_party(posted)) return Agreement::doubtful;
    // The posting of a mirror account names our end of the payment, and the bank names the other end.
    return mirror && result == Agreement::different ? Agreement::doubtful : result;
}

bool pays_other_account(const Item& stated, const Item& posted, bool mirror) {
    if (mirror || stated.minor >= 0 || goes_back(stated)) return false;
    const auto is_ours = [&](const PartyAccount& account) {
        return std::ranges::any_of(posted.accounts, [&](const PartyAccount& one) {
            return account.is_surely(one) && !is_abroad(account, one, *posted.entry) &&
                   (account.number() == one.number() || !banks_differ(*stated.entry, *posted.entry));
        });
    };
    if (stated.accounts.empty()) {
        const PartyAccount masked(stated.entry->party_account);
        return quotes_foreign_account(stated, posted) || (!posted.accounts.empty() && masked.hides_another(posted.accounts.front()));
    }
    const PartyAccount& account = stated.accounts.front();
    // A posting without a counterparty, such as a withdrawal, can name the account only in its reference.
    if (posted.accounts.empty()) return account.is_iban() && !quotes(posted, Words(account.number()));
    return !is_ours(account);
}

std::optional<Evidence> weigh(const Item& stated, const Item& posted, bool mirror) {
    constexpr std::size_t equal_text = 10'000;  // more than the length of any text
    const Agreement identifier = compare_identifiers(stated, posted);
    if (identifier == Agreement::different) return std::nullopt;
    const Agreement party = compare_parties(stated, posted, mirror);
    if (party == Agreement::different) return std::nullopt;
    const Agreement reference = compare_references(stated, posted);
    if (reference == Agreement::different) return std::nullopt;
    Evidence evidence{identifier == Agreement::same, supports(reference), supports(party), party == Agreement::same};
    evidence.contradicted =
        !mirror && party == Agreement::same && !stated.name.empty() && compare_names(stated, posted) == Agreement::different;
    evidence.other_account = pays_other_account(stated, posted, mirror);
    // A word such as "Rent" also occurs in the texts of other payments.
    const bool has_code = evidence.reference && posted.remittance.front().has_code();
    evidence.confirmed = evidence.confirmed || (has_code && party == Agreement::unknown);
    const bool only_a_word = evidence.reference && !evidence.confirmed && !has_code && stated.reference != posted.reference;
    const Agreement kind = compare_kinds(stated, posted, evidence);
    if (kind == Agreement::different) return std::nullopt;
    evidence.ambiguous = !evidence.identifier &&
                         (kind == Agreement::doubtful || only_a_word || evidence.contradicted || reference == Agreement::similar ||
                          (party == Agreement::similar && !evidence.reference) || (!mirror && quotes_foreign_account(stated, posted)));
    if (reference == Agreement::same) evidence.closeness = stated.reference == posted.reference ? equal_text : posted.reference.size();
    if (evidence.party && stated.name.key() == posted.name.key()) evidence.closeness += equal_text;
    if (party == Agreement::same) ++evidence.closeness;
    return evidence;
}

}  // namespace indoubt::statements
