// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/palette.h"

#include <QCoreApplication>
#include <algorithm>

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
constexpr std::size_t shown_most = 12;
}  // namespace

PaymentProvider::PaymentProvider(const feed::Context& context) : m_context(context), m_older(context) {
    connect(&m_older, &feed::OlderPayments::changed, this, &PaymentProvider::changed);
}

QString PaymentProvider::heading() const { return Palette::tr("Payments"); }

widgets::PaletteItem PaymentProvider::itemOf(const view::Transaction& t) const {
    widgets::PaletteItem item;
    item.id = feed::qs(t.xid.text());
    item.text = feed::referenceText(t);
    // One reference may have been paid twice: when it began and the xid tell them apart.
    item.detail = QStringLiteral("%1  %2  %3  %4  %5")
                      .arg(t.payment ? feed::amountText(t.payment->amount.minor, t.payment->amount.currency) : QString(), feed::partiesText(t), feed::stateWord(t),
                           t.begun_hlc ? feed::timeText(t.begun_hlc, m_context.session->zone(), feed::Precision::Seconds) : QString(), feed::qs(t.xid.short_text()));
    if (t.payment && types::type_of(*t.payment) != types::transfer) item.detail.prepend(feed::localized(types::title(t.payment->type)) + QStringLiteral("  "));
    item.glyph = theme::stateGlyph(feed::stateOf(t));
    return item;
}

// What a person means who types this: the payments that say so, and those of accounts that are held by somebody of that name.
PaymentProvider::Found PaymentProvider::look(const view::View& view, const std::string& text, std::size_t newest, const std::stop_token& stop) {
    constexpr std::size_t asked_between = 256, holders_most = 3, name_least = 3;
    Found found;
    std::vector<view::SearchWord> held;
    const view::SearchQuery query(text);
    if (const view::Needle name(text); newest >= view.size() && text.size() >= name_least)
        view.visit_accounts({}, {}, [&](const view::AccountRow& row) {
            if (name.within(row.holder)) held.emplace_back(row.account);
            return held.size() < holders_most && !stop.stop_requested();
        });
    const std::size_t end = view.size() - std::min(newest, view.size());
    std::size_t i = view.size();
    for (; i > end && found.xids.size() <= shown_most; --i) {
        if (i % asked_between == 0 && stop.stop_requested()) return found;
        const auto& t = view.at(i - 1);
        if (query.fits(t) || std::any_of(held.begin(), held.end(), [&](const auto& account) { return account.fits(t); })) found.xids.push_back(t.xid);
    }
    found.whole = end == 0 || found.xids.size() > shown_most;
    return found;
}

void PaymentProvider::begin(const QString& text) {
    constexpr std::size_t at_once = 500;  // under a millisecond
    m_wanted = text;
    m_scan.request_stop();
    m_older.forget();
    m_here = {};
    if (text.isEmpty()) return;
    const std::string words = text.toStdString();
    m_here = look(m_context.feed->view(), words, at_once, {});
    m_here.whole = m_here.xids.size() > shown_most;
    if (m_here.whole) return;
    m_scan = m_context.executor->scan<Found>(this, [view = m_context.feed->view(), words](const std::stop_token& stop, const auto& tell) { tell(look(view, words, view.size(), stop)); },
                                             [this](const Found& found) { take(found); });
}

void PaymentProvider::take(const Found& found) {
    m_here = found;
    if (found.xids.size() <= shown_most && m_context.executor->hasClient()) {
        const std::string text = m_wanted.toStdString();
        // The filter's free text is wider than what is asked here.
        m_older.ask(feed::exact(view::SearchQuery::as_filter(text)), [query = view::SearchQuery(text)](const view::Transaction& t) { return query.fits(t); });
        m_older.want(shown_most);
    }
    emit changed();
}

QList<widgets::PaletteItem> PaymentProvider::search(const QString& query) {
    QList<widgets::PaletteItem> items;
    if (const QString text = query.simplified(); text != m_wanted) begin(text);
    if (m_wanted.isEmpty()) return items;
    const auto say = [&](const QString& words) {
        widgets::PaletteItem item;
        item.text = words;
        item.enabled = false;
        items << item;
    };
    const auto& view = m_context.feed->view();
    for (const auto& xid : m_here.xids)
        if (const auto t = view.find(xid); t && items.size() < static_cast<int>(shown_most)) items << itemOf(*t);
    for (const auto& t : m_older.found())
        if (view.index_of(t->xid) == view::View::npos && items.size() < static_cast<int>(shown_most)) items << itemOf(*t);
    if (m_here.xids.size() + m_older.found().size() > shown_most) say(Palette::tr("More than %1; type on to narrow them").arg(shown_most));
    else if (!m_here.whole) say(Palette::tr("Searching..."));
    else if (const QString words = m_older.words(); !words.isEmpty()) say(words);
    return items;
}

void PaymentProvider::choose(const QString& id) {
    const auto xid = base::Xid::parse(id.toStdString());
    if (!xid.ok()) return;
    // What needs a person wants the Desk; what is settled wants to be looked at.
    const auto t = m_context.feed->view().find(*xid);
    const bool person = t && (m_atDesk || t->stuck(m_context.feed->nowHlc()) || t->state == view::PaymentState::blocked || t->forced_open() || t->damage_open());
    m_context.navigator->openPayment(person ? QStringLiteral("desk") : QStringLiteral("timeline"), *xid);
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

QString CommandProvider::heading() const { return Palette::tr("Actions"); }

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
