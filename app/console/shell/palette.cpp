// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/palette.h"

#include <QCoreApplication>
#include <QSignalBlocker>
#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "feed/text/localized.h"
#include "feed/text/wording.h"
#include "shell/command_words.h"
#include "payments/types/type.h"
#include "payments/types/words.h"
#include "view/filter/search.h"

namespace indoubt::console::shell {

namespace {
struct Palette {
    Q_DECLARE_TR_FUNCTIONS(Palette)
};
constexpr int shown_most = 12;

// The typed words as a filter. A payment need not name the holder of an account, so a holder's name also stands for the account.
std::string paletteFilter(const view::View& view, const std::string& text, const std::stop_token& stop) {
    constexpr std::size_t holders_most = 3, name_least = 3;
    std::string filter = view::SearchQuery::as_filter(text);
    std::size_t holders = 0;
    if (const view::Needle name(text); text.size() >= name_least)
        view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
            if (row.kind != events::AccountKind::loan && name.within(row.holder) && !view::account_key(row.account).empty()) {
                filter += " or " + view::SearchQuery::as_filter(view::account_key(row.account));
                ++holders;
            }
            return holders < holders_most && !stop.stop_requested();
        });
    return filter;
}

// How many typed words are the payment's amount or a whole word of a name. One that is only the amount of a leg, such as a fee, counts against it.
int exactness(const view::Transaction& t, const QString& typed) {
    if (!t.payment) return 0;
    const QStringList names = feed::qs(t.payment->debtor.name + " " + t.payment->creditor.name).split(u' ', Qt::SkipEmptyParts);
    int score = 0;
    for (const QString& one : typed.split(u' ') + QStringList{typed}) {
        const std::string text = one.toStdString();
        const auto isAmount = [word = view::SearchWord(text)](const events::Amount& amount) {
            return !amount.currency.is_instrument() && word.minor_amounts().at(static_cast<std::size_t>(amount.currency.minor_digits())) == amount.minor;
        };
        const auto isName = [&](const QString& name) { return view::Needle(text).within(name.toStdString()) && view::Needle(name.toStdString()).within(text); };
        if (isAmount(t.payment->amount) || std::ranges::any_of(names, isName)) ++score;
        else if (std::ranges::any_of(t.payment->legs, isAmount, &events::Leg::amount)) --score;
    }
    return score;
}

}  // namespace

PaymentProvider::PaymentProvider(const feed::Context& context) : m_context(context), m_found(context, nullptr, view::Scope::payments) {
    m_found.setCounting(false);
    m_found.refreshSlowly();
    connect(&m_found, &feed::PaymentPages::changed, this, &PaymentProvider::changed);
}

QString PaymentProvider::heading() const { return Palette::tr("Payments"); }

widgets::PaletteItem PaymentProvider::itemOf(const view::Transaction& t) const {
    widgets::PaletteItem item;
    item.id = feed::qs(t.xid.text());
    item.text = feed::referenceText(t);
    // One reference may have been paid twice: when it began and the xid tell them apart.
    item.detail = QStringLiteral("%1  %2  %3  %4  %5")
                      .arg(t.payment ? feed::amountText(t.payment->amount.minor, t.payment->amount.currency) : QString(), feed::partiesText(t), feed::statusWord(t, m_context.feed->nowHlc()),
                           t.begun_hlc ? feed::timeText(t.begun_hlc, m_context.session->zone(), feed::Precision::Seconds) : QString(), t.stored ? QString() : feed::qs(t.xid.short_text()));
    if (t.payment && types::type_of(*t.payment) != types::transfer) item.detail.prepend(feed::localized(types::title(t.payment->type)) + QStringLiteral("  "));
    item.glyph = feed::statusGlyph(t, m_context.feed->nowHlc());
    return item;
}

void PaymentProvider::begin(const QString& text) {
    m_wanted = text;
    m_scan.request_stop();
    const QSignalBlocker quiet(m_found);  // the palette is in the middle of listing
    m_found.clear();
    if (text.isEmpty()) return;
    const auto look = [view = m_context.feed->view(), words = text.toStdString()](const std::stop_token& stop, const auto& tell) {
        tell(feed::exact(paletteFilter(view, words, stop)));
    };
    m_scan = m_context.executor->scan<QString>(this, look, [this](const QString& filter) { m_found.ask(filter, {}, m_wanted); });
}

QList<widgets::PaletteItem> PaymentProvider::search(const QString& query) {
    QList<widgets::PaletteItem> items;
    if (const QString text = query.simplified(); text != m_wanted) begin(text);
    if (m_wanted.isEmpty() || (hasOnlyNearMatches() && m_found.exact())) return items;
    const auto say = [&](const QString& words) {
        widgets::PaletteItem item;
        item.text = words;
        item.enabled = false;
        items << item;
    };
    std::multimap<int, view::TransactionPtr, std::greater<>> found;
    for (int row = 0; m_found.answered() && !m_found.near() && row < m_found.size(); ++row)
        if (const auto t = m_found.at(row)) found.emplace(exactness(*t, m_wanted), t);
    for (const auto& [score, t] : found)
        if (items.size() < shown_most) items << itemOf(*t);
    if (!m_found.notice().isEmpty()) say(m_found.notice());
    else if (!m_found.answered()) say(Palette::tr("Searching..."));
    else if (m_found.size() > shown_most) say(Palette::tr("More than %1 results. Keep typing to narrow the search").arg(shown_most));
    return items;
}

void PaymentProvider::choose(const QString& id) {
    const auto xid = base::Xid::parse(id.toStdString());
    if (!xid.ok()) return;
    m_context.navigator->openPayment(QStringLiteral("desk"), *xid);
}

QString NearMatchProvider::heading() const { return Palette::tr("Near matches"); }

QList<widgets::PaletteItem> NearMatchProvider::search(const QString& query) {
    if (!m_payments.hasOnlyNearMatches()) return {};
    widgets::PaletteItem item;
    item.id = query.simplified();
    item.text = Palette::tr("Show near matches on the Desk");
    item.glyph = theme::Glyph::Desk;
    return {item};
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
