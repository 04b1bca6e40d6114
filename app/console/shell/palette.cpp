// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/palette.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>
#include <vector>

#include "feed/actions/customer_links.h"
#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/command_words.h"
#include "payments/types/type.h"
#include "payments/types/words.h"

namespace indoubt::console::shell {

namespace {
struct Palette {
    Q_DECLARE_TR_FUNCTIONS(Palette)
};
constexpr int shown_most = 12;

constexpr QLatin1String desk_link("desk:");  // in the id of an item, before the search

widgets::PaletteItem paletteRemark(const QString& words) {
    widgets::PaletteItem item;
    item.text = words;
    item.enabled = false;
    return item;
}

}  // namespace

PaymentProvider::PaymentProvider(const feed::Context& context) : m_context(context), m_found(context, nullptr) {
    m_found.pages().setCounting(false);
    connect(&m_found, &feed::PaymentSearch::changed, this, &PaymentProvider::changed);
}

QString PaymentProvider::heading() const { return Palette::tr("Payments"); }

widgets::PaletteItem PaymentProvider::itemOf(const view::Transaction& t) const {
    widgets::PaletteItem item;
    item.id = feed::qs(t.xid.text());
    item.text = feed::referenceText(t);
    // One reference may have been paid twice: when it began and the xid tell them apart.
    item.detail = QStringLiteral("%1  %2  %3  %4  %5")
                      .arg(t.payment ? feed::amountText(t.payment->amount.minor, t.payment->amount.currency) : QString(), feed::partiesText(t), feed::statusWord(t, m_context.feed->nowHlc()),
                           t.begun_hlc ? feed::datedText(t.begun_hlc, m_context.session->zone()) : QString(), t.stored ? QString() : feed::qs(t.xid.short_text()));
    if (t.payment && types::type_of(*t.payment) != types::transfer) item.detail.prepend(feed::localized(types::title(t.payment->type)) + QStringLiteral("  "));
    item.glyph = feed::statusGlyph(t, m_context.feed->nowHlc());
    return item;
}

const feed::PaymentSearch& PaymentProvider::found(const QString& query) {
    if (const QString text = query.simplified(); std::exchange(m_wanted, text) != text) m_found.ask(text);
    return m_found;
}

QList<widgets::PaletteItem> PaymentProvider::results() const {
    QList<widgets::PaletteItem> items;
    const std::vector<base::Xid> results = m_found.results();
    for (const base::Xid& xid : results)
        if (const auto payment = m_found.find(xid); payment && items.size() < shown_most) items << itemOf(*payment);
    if (!items.isEmpty()) items.front().uncertain = !m_found.firstIsCertain();
    if (!m_found.notice().isEmpty()) items << paletteRemark(m_found.notice());
    else if (m_found.searching()) items << paletteRemark(Palette::tr("Searching..."));
    else if (std::ssize(results) > shown_most) items << paletteRemark(Palette::tr("More than %1 results. Keep typing to narrow the search").arg(shown_most));
    if (!items.isEmpty() && items.front().uncertain && !m_found.searching() && !m_found.near())
        items << paletteRemark(Palette::tr("This may be another customer's payment. Press Enter twice to open it"));
    if (const QString words = m_found.explanation(); !words.isEmpty()) items.prepend(paletteRemark(words));
    return items;
}

QList<widgets::PaletteItem> PaymentProvider::search(const QString& query) { return found(query).near() ? QList<widgets::PaletteItem>() : results(); }

void PaymentProvider::choose(const QString& id) {
    const auto xid = base::Xid::parse(id.toStdString());
    if (!xid.ok()) return;
    m_context.navigator->openPayment(QStringLiteral("desk"), *xid);
}

QString AccountProvider::heading() const { return Palette::tr("Accounts"); }

QList<widgets::PaletteItem> AccountProvider::search(const QString& query) {
    const view::FoundAccounts& found = m_payments.found(query).accounts();
    QList<widgets::PaletteItem> items;
    if (!found.rows.empty()) m_listed.clear();  // Closing the palette ends the search before an item is chosen.
    for (const view::AccountRow& account : found.rows) {
        const QString number = feed::accountText(account.account, *m_context.session);
        widgets::PaletteItem item;
        item.id = feed::exact(account.node.name() + ' ' + account.account);
        item.text = account.holder.empty() ? number : feed::qs(account.holder);
        item.detail = QStringLiteral("%1  %2  %3").arg(number, feed::qs(account.currency.code()), feed::nodeTitle(m_context.feed->view(), account.node));
        item.glyph = theme::Glyph::Person;
        item.yields = !found.by_number;
        m_listed.insert(item.id, account);
        items << item;
    }
    if (found.total > found.rows.size())
        items << paletteRemark(Palette::tr("Showing %1 of %2 accounts.").arg(feed::countText(found.rows.size()), feed::countText(found.total)));
    return items;
}

void AccountProvider::choose(const QString& id) {
    if (const auto account = m_listed.constFind(id); account != m_listed.constEnd()) feed::openCustomer(m_context, account->node, account->account);
}

QString NearMatchProvider::heading() const { return Palette::tr("Near matches"); }

QList<widgets::PaletteItem> NearMatchProvider::search(const QString& query) {
    if (!m_payments.found(query).near()) return {};
    widgets::PaletteItem item;
    item.id = desk_link + query.simplified();
    item.text = Palette::tr("Show near matches on the Desk");
    item.glyph = theme::Glyph::Desk;
    QList<widgets::PaletteItem> items = m_payments.results();
    items.prepend(item);
    for (auto& one : items) one.yields = true;  // An account that matches exactly comes first.
    return items;
}

void NearMatchProvider::choose(const QString& id) {
    if (id.startsWith(desk_link)) return m_context.navigator->openFiltered(QStringLiteral("desk"), id.mid(desk_link.size()));
    m_payments.choose(id);
}

CommandProvider::CommandProvider(const feed::Context& context) : m_context(context) {
    using Known = std::shared_ptr<const feed::OtherLanguage>;
    context.executor->scan<Known>(this, [](const std::stop_token&, const auto& tell) { tell(feed::OtherLanguage::ofConsole()); },
                                  [this](const Known& known) {
                                      m_otherLanguage = known;
                                      emit changed();
                                  });
}

QString CommandProvider::inOtherLanguage(const QString& text) {
    if (!m_otherLanguage) return {};
    const auto known = m_otherNames.constFind(text);
    return known != m_otherNames.constEnd() ? *known : *m_otherNames.insert(text, m_otherLanguage->of(text));
}

QString CommandProvider::heading() const { return Palette::tr("Commands"); }

QList<widgets::PaletteItem> CommandProvider::search(const QString& query) {
    QList<widgets::PaletteItem> items;
    auto commands = m_context.commands->list();
    // Unasked, what one does comes before how a diagram is drawn.
    if (query.trimmed().isEmpty()) std::stable_partition(commands.begin(), commands.end(), [](const auto& command) { return !command.id.startsWith(QLatin1String("timeline.")); });
    for (const auto& command : commands) {
        widgets::PaletteItem item;
        item.id = command.id;
        item.text = command.text;
        item.detail = command.detail;
        item.key = command.key;
        item.glyph = command.glyph;
        item.why = command.whyNot ? command.whyNot() : QString();
        item.enabled = item.why.isEmpty();
        if (!item.enabled && query.trimmed().isEmpty()) continue;
        item.acts = commandActs(command.id);
        if (!query.trimmed().isEmpty()) {
            item.also = inOtherLanguage(command.text);
            item.said = command.text + u' ' + item.also + u' ' + commandWords(command.id);
        }
        items << item;
    }
    return items;
}

void CommandProvider::choose(const QString& id) { m_context.commands->run(id); }

}  // namespace indoubt::console::shell
