// SPDX-License-Identifier: GPL-3.0-or-later
#include "places/money/accounts_model.h"

#include <QElapsedTimer>
#include <algorithm>
#include <utility>

#include "client/api/operator_client.h"
#include "events/clearing_leg.h"
#include "feed/session/poller.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "places/money/account_bar.h"
#include "view/fold/accounts/account_choice.h"
#include "view/filter/account_words.h"
#include "view/fold/outcomes/damage.h"
#include "view/fold/text_match.h"
#include "ui/widgets/amount.h"
#include "ui/widgets/roles.h"

namespace indoubt::console::money {

using feed::qs;
using widgets::Tone;

namespace {

// What has been applied of payments that are not yet applied everywhere: money "under way". A heuristic or damaged one counts
// for as long as the view keeps it open.
CurrencySums underWay(const view::View& view) {
    CurrencySums sum;
    for (const auto& xid : view.open_transactions()) {
        const auto t = view.find(xid);
        if (!t || !t->payment) continue;
        for (const auto& leg : t->payment->legs) {
            const auto* branch = t->branch(leg.node);
            if (branch && branch->phase == view::BranchPhase::committed) sum[leg.amount.currency] += leg.signed_minor();
        }
    }
    return sum;
}

// What is known to be wrong: the opposite of what branches that were forced against the decision still have to book.
CurrencySums damaged(const view::View& view) {
    CurrencySums sum;
    for (const auto& cause : view.causes(view.last_hlc())) {
        if (cause.kind != view::Cause::Kind::damage && cause.kind != view::Cause::Kind::heuristic) continue;
        for (const auto& xid : cause.payments)
            if (const auto t = view.find(xid); t && !t->open())  // else it is under way
                for (const auto& leg : view::missing_legs(*t)) sum[leg.amount.currency] -= leg.signed_minor();
    }
    return sum;
}

// What each column puts an account in order by.
widgets::SortKey accountKey(const view::AccountRow& row, int column) {
    using M = AccountsModel;
    const auto amount = [&](std::int64_t minor) { return widgets::SortKey{row.currency.code(), minor, false}; };
    switch (column) {
        case M::Node: return {row.node.name(), 0, false};
        case M::Account: return {view::full_name(row), 0, false};
        case M::Holder: return {view::lower(row.holder), 0, row.holder.empty()};
        case M::Posted: return amount(row.posted_minor);
        case M::Held: return amount(row.held_minor);
        case M::Available: return amount(row.state == events::AccountState::open ? row.available_minor() : 0);
        case M::Settings: return {settingsText(row).toStdString(), 0, settingsText(row).isEmpty()};
        case M::Changed: return {{}, row.changed_hlc, row.changed_hlc == 0};
        default: return {row.currency.code(), 0, false};
    }
}

}  // namespace

static bool isSpecial(const view::AccountRow& row) {
    return row.kind == events::AccountKind::wallet || row.kind == events::AccountKind::loan || row.state != events::AccountState::open || row.floor_minor != 0 || row.ceiling_minor != 0 || row.day_limit_minor != 0;
}

static theme::Glyph stateSign(const view::AccountRow& row) {
    return row.state == events::AccountState::open ? theme::Glyph::None : row.state == events::AccountState::closed ? theme::Glyph::Aborted : theme::Glyph::Lock;
}

// Nothing is available of an account that pays nobody: its state stands there.
static QString availableText(const view::AccountRow& row) {
    if (row.state != events::AccountState::open) return feed::localized(base::term(events::word(row.state)));
    return events::has_floor(row.kind) ? feed::amountText(row.available_minor(), row.currency) : AccountsModel::tr("unlimited");
}

QString holderText(const view::AccountRow& row) {
    if (!row.unopened) return qs(row.holder);
    return row.holder.empty() ? AccountsModel::tr("opening record lost") : AccountsModel::tr("%1 (opening record lost)").arg(qs(row.holder));
}

AccountScan scanAccounts(const view::View& view, const QString& words, bool masked, const std::stop_token& stop, const widgets::ChosenSort& sort, Whose whose) {
    QElapsedTimer timer;
    timer.start();
    AccountScan scan;
    widgets::Sorting<AccountKey> sorting;
    const view::AccountWords wanted(words.trimmed().toStdString(), true);
    view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
        scan.sums.posted[row.currency] += row.posted_minor;
        // A hold on a clearing account is the customer's money once more.
        if (row.held_minor == 0 || row.account != events::clearing_account(row.node, row.currency)) scan.sums.held[row.currency] += row.held_minor;
        scan.sums.off[row.currency] += base::WideSum{row.posted_minor} - row.opening_minor;
        ++scan.sums.accounts;
        const bool own = row.kind > events::AccountKind::loan, listed = whose == Whose::All || own == (whose == Whose::Banks);
        scan.matching.anyOwn = scan.matching.anyOwn || own;
        scan.sums.special = scan.sums.special || (listed && isSpecial(row));
        if (row.unopened) ++scan.sums.unopened[row.currency];
        const std::string shown = masked ? events::mask_account(view::full_name(row)) : view::full_name(row);
        const bool fits = words.isEmpty() || wanted.fit(row, shown), all = fits && listed;
        if (fits) ++(own ? scan.matching.banks : scan.matching.customers);
        if (all && sort) sorting.emplace_back(accountKey(row, sort->column), AccountKey{row.node, row.account});
        else if (all) scan.keys.push_back({row.node, row.account});
        return !stop.stop_requested();
    });
    if (stop.stop_requested()) return scan;
    if (sort) widgets::putInOrder(sorting, sort->down);
    for (auto& [key, account] : sorting) scan.keys.push_back(std::move(account));
    scan.sums.underWay = underWay(view);
    for (const auto& [currency, minor] : scan.sums.underWay) scan.sums.off[currency] -= minor;
    scan.sums.damaged = damaged(view);
    scan.tookMs = timer.elapsed();
    return scan;
}

AccountsModel::AccountsModel(const feed::Context& context, QObject* parent) : SortedModel(parent), m_context(context) { m_columns = describe(); }

void AccountsModel::setFilter(const QString& words) {
    m_filter = words.trimmed();
    begin();
    refresh();
}

void AccountsModel::setWhose(Whose whose) {
    m_whose = whose;
    begin();
    if (m_since.isValid()) refresh();  // else nobody has looked at it yet
}

void AccountsModel::setNarrow(bool narrow) {
    if (std::exchange(m_narrow, narrow) != narrow) repaint();
}

void AccountsModel::setSort(const widgets::ChosenSort& sort) {
    markSort(sort);
    begin();
    refresh();
}

// Another question: what is looked for now is not wanted any more.
void AccountsModel::begin() {
    m_pauseMs = 0;
    m_asked = true;
    m_scan.request_stop();
    m_scanning = m_again = false;
}

void AccountsModel::setHeld(bool held) {
    m_held = held;
    if (held || m_next.empty()) return;
    show(std::exchange(m_next, {}));
    emit scanned();
}

void AccountsModel::show(std::vector<AccountKey> keys) {
    beginResetModel();
    m_keys = std::move(keys);
    endResetModel();
    m_next.clear();
    emit waiting(0);
}

void AccountsModel::refresh() {
    if (m_context.feed->pastHlc() != m_moment) begin();
    m_moment = m_context.feed->pastHlc();
    if (m_scanning) {
        m_again = true;
        return;
    }
    if (m_since.isValid() && m_since.elapsed() < m_pauseMs) return;
    m_scanning = true;
    auto look = [view = m_context.feed->view(), words = m_filter, masked = !m_context.session->unmasked(), sort = m_sort, whose = m_whose](const std::stop_token& stop, const auto& tell) {
        AccountScan scan = scanAccounts(view, words, masked, stop, sort, whose);
        if (!stop.stop_requested()) tell(std::move(scan));
    };
    m_scan = m_context.executor->scan<AccountScan>(this, std::move(look), [this](const AccountScan& scan) { take(scan); });
}

feed::CsvTable AccountsModel::asTable() const {
    const auto rows = [view = m_context.feed->view(), words = m_filter, look = feed::csvLook(m_context), sort = m_sort, whose = m_whose](
                          client::OperatorClient*, const std::stop_token& stop, const feed::CsvTable::Add& add) -> base::Result<QString> {
        for (const AccountKey& key : scanAccounts(view, words, look.masked, stop, sort, whose).keys)
            if (const auto row = view.account(key.node, key.account); row && !stop.stop_requested()) add(view::account_cells(*row, look));
        return QString();
    };
    return {view::account_heads(), rows};
}

void AccountsModel::take(const AccountScan& scan) {
    m_scanning = false;
    m_since.start();
    m_pauseMs = std::clamp<qint64>(scan.tookMs * 20, 900, feed::Poller::pauseMostMs);
    m_sums = scan.sums;
    m_matching = scan.matching;
    // What was half applied when the console began to watch cannot be told from a loss: it is the zero line. What was forced against a decision can.
    if (!m_based && m_sums.accounts > 0) {
        m_based = true;
        m_baseline = m_sums.off;
        for (const auto& [currency, minor] : m_sums.damaged) m_baseline[currency] -= minor;
    }
    for (auto& [currency, off] : m_sums.off) {
        const auto base = m_baseline.find(currency);
        if (base != m_baseline.end()) off -= base->second;
    }
    const bool stays = m_held && !m_asked && !m_keys.empty();
    if (!m_again) m_asked = false;
    if (scan.keys == m_keys) {
        m_next.clear();
        repaintAll();
    } else if (stays) {
        m_next = scan.keys;
        emit waiting(std::max(0, static_cast<int>(m_next.size()) - static_cast<int>(m_keys.size())));
        repaintAll();
    } else {
        show(scan.keys);
    }
    emit scanned();
    if (std::exchange(m_again, false)) refresh();
}

void AccountsModel::repaintAll() {
    emit headerDataChanged(Qt::Horizontal, Changed, Changed);  // it names the zone
    repaint();
}

const AccountKey* AccountsModel::keyAt(int row) const { return row < 0 || row >= rowCount() ? nullptr : &m_keys[static_cast<std::size_t>(row)]; }

int AccountsModel::rowOf(base::NodeId node, const std::string& account) const {
    const auto it = std::find(m_keys.begin(), m_keys.end(), AccountKey{node, account});
    return it == m_keys.end() ? -1 : static_cast<int>(it - m_keys.begin());
}

int AccountsModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(m_keys.size()); }

AccountsModel::Columns AccountsModel::describe() const {
    using Row = view::AccountRow;
    constexpr auto left = Qt::AlignLeft, right = Qt::AlignRight;
    const auto node = [this](const Row& row) { return feed::nodeTitle(m_context.feed->view(), row.node); };
    const auto account = [this](const Row& row) { return feed::accountText(view::full_name(row), *m_context.session); };
    const auto holder = [this](const Row& row) {
        return m_narrow && row.state != events::AccountState::open ? feed::listed({availableText(row), holderText(row)}) : holderText(row);
    };
    const auto changed = [this](const Row& row) {
        return row.changed_hlc ? feed::timeText(row.changed_hlc, m_context.session->zone(), feed::Precision::Seconds) : QString();
    };
    return {{{"node", {}, 36, left, Tone::Muted}, node},
            {{"account", tr("account"), 178, left, Tone::Mono}, account},
            {{"holder", tr("holder"), -1, left, Tone::Reference}, holder},
            {{"currency", tr("currency"), 0, left, Tone::Muted}, [](const Row& row) { return qs(row.currency.code()); }},
            {{"posted", tr("posted"), 143, right}, [](const Row& row) { return feed::amountText(row.posted_minor, row.currency); }},
            {{"held", tr("on hold"), 104, right}, [](const Row& row) { return feed::amountText(row.held_minor, row.currency); }},
            {{"available", tr("available"), 143, right}, availableText},
            {{"settings", tr("status and limits"), 150, left, Tone::Muted}, settingsText},
            {{"changed", tr("changed"), 102, right, Tone::MonoMuted}, changed}};
}

QVariant AccountsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    const QVariant head = ColumnsModel::headerData(section, orientation, role);
    if (!head.isValid() || role != Qt::DisplayRole) return head;
    const QString zone = section == Changed ? u' ' + feed::offsetText(m_context.feed->nowHlc(), m_context.session->zone()) : QString();
    return head.toString() + zone + widgets::sortArrow(m_sort, section);
}

QVariant AccountsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const AccountKey& key = m_keys[static_cast<std::size_t>(index.row())];
    const auto row = m_context.feed->view().account(key.node, key.account);
    if (!row) return role == Qt::DisplayRole && index.column() == Account ? QVariant(feed::accountText(key.account, *m_context.session)) : QVariant();
    const int column = index.column();
    switch (role) {
        case Qt::DisplayRole: return m_columns[column].text(*row);
        case Qt::TextAlignmentRole:
            if (column == Available && row->state != events::AccountState::open) return int(Qt::AlignLeft | Qt::AlignVCenter);  // beside its sign
            return widgets::alignment(m_columns[column]);
        case widgets::PlateRole: return column == Node ? QVariant(qs(row->node.name())) : QVariant();
        case widgets::GlyphRole: return column == (m_narrow ? Holder : Available) ? QVariant(int(stateSign(*row))) : QVariant();
        case widgets::AmountRole: {
            const auto amount = [&](std::int64_t minor) { return QVariant::fromValue(feed::amountOf({minor, row->currency})); };
            if (column == Posted) return amount(row->posted_minor);
            if (column == Held) return amount(row->held_minor);
            if (column == Available) return events::has_floor(row->kind) && row->state == events::AccountState::open ? amount(row->available_minor()) : QVariant();
            return {};
        }
        default: return columnData(column, role);
    }
}

}  // namespace indoubt::console::money
