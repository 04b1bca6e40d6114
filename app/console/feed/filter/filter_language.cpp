// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/filter/filter_language.h"

#include <QCoreApplication>

#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::feed {

namespace {

// The language counts bytes of UTF-8, the field counts characters.
int characters(const std::string& text, std::size_t bytes) { return static_cast<int>(QString::fromUtf8(text.data(), static_cast<qsizetype>(std::min(bytes, text.size()))).size()); }

QString nounOf(const QString& field) {
    const auto tr = [](const char* text) { return QCoreApplication::translate("indoubt::console::feed", text); };
    if (field.isEmpty()) return tr("fields");
    if (field == QLatin1String("kind")) return tr("kinds");
    if (field == QLatin1String("node")) return tr("nodes");
    if (field == QLatin1String("state")) return tr("states");
    if (field == QLatin1String("message")) return tr("messages");
    if (field == QLatin1String("record")) return tr("records");
    return tr("values");
}

class Language : public widgets::FilterLanguage {
  public:
    Language(const Context& context, view::Scope scope) : m_context(context), m_scope(scope) {}

    widgets::FilterVerdict check(const QString& text) const override {
        widgets::FilterVerdict verdict;
        const std::string utf8 = text.toStdString();
        view::Filter filter;
        view::FilterError error;
        verdict.ok = view::Filter::parse(utf8, filter, error, m_scope);
        if (!verdict.ok) {
            verdict.errorFrom = characters(utf8, error.at);
            verdict.errorLength = std::max(1, characters(utf8, error.at + error.length) - verdict.errorFrom);
            verdict.message = localized(error.message);
        } else {
            verdict.remark = localized(filter.hint());
        }
        for (const auto& chip : view::filter_chips(utf8)) {
            const int from = characters(utf8, chip.from);
            verdict.terms.push_back({from, characters(utf8, chip.to) - from});
        }
        return verdict;
    }

    widgets::CompletionList complete(const QString& text, int cursor) const override {
        const std::string utf8 = text.toStdString();
        const auto completion = view::complete_filter(utf8, text.left(cursor).toUtf8().size(), &m_context.feed->view(), m_scope);
        widgets::CompletionList list;
        const int from = characters(utf8, completion.from);
        list.replaces = {from, characters(utf8, completion.to) - from};
        list.subject = localized(completion.title);
        list.hint = localized(completion.hint);
        // What was typed narrows the list: said beside how many there are in all.
        const std::string open = utf8.substr(0, completion.from) + utf8.substr(std::min(completion.to, utf8.size()));
        list.all = static_cast<int>(std::max(view::complete_filter(open, completion.from, &m_context.feed->view(), m_scope).candidates.size(), completion.candidates.size()));
        list.noun = nounOf(qs(completion.field));
        for (const auto& candidate : completion.candidates) list.items.push_back({exact(candidate.text), {}, localized(candidate.description), -1});
        return list;
    }

  private:
    Context m_context;
    view::Scope m_scope;
};

}  // namespace

std::unique_ptr<widgets::FilterLanguage> paymentFilterLanguage(const Context& context, view::Scope scope) { return std::make_unique<Language>(context, scope); }

PaymentFilter compilePaymentFilter(const QString& text, const Context& context, view::Scope scope) {
    PaymentFilter compiled;
    view::FilterError error;
    compiled.ok = view::Filter::parse(text.toStdString(), compiled.filter, error, scope);
    if (!compiled.ok) {
        compiled.error = localized(error.message);
        return compiled;
    }
    if (compiled.filter.empty()) return compiled;
    compiled.matches = [filter = compiled.filter, zone = clockOf(context.session->zone()), actor = context.session->actor(), watched = context.session->watched()](const view::View& view, const view::Transaction& transaction, std::int64_t nowHlc) {
        view::FilterContext about;
        about.view = &view;
        about.now_hlc = nowHlc;
        about.zone = zone;
        about.actor = actor;
        about.watched = watched.get();
        return filter.matches(transaction, about);
    };
    return compiled;
}

}  // namespace indoubt::console::feed
