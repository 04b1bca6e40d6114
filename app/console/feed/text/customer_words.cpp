// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/customer_words.h"

#include <QStringList>

#include "feed/text/sentences.h"
#include "view/advice/customer.h"
#include "feed/text/localized.h"
#include "view/fold/view.h"

namespace indoubt::console::feed {

advice::OtherAttempts othersOf(const Selection& selection, const base::Xid& xid) {
    if (xid != selection.xid()) return {};
    advice::OtherAttempts others = selection.story() ? advice::others_in(*selection.story()) : advice::OtherAttempts();
    others.unknown = others.unknown || selection.storyUnknown();
    return others;
}

QString customerWords(const view::View& view, const view::Transaction& transaction, const advice::OtherAttempts& others) {
    return saidToCustomer(advice::customer_words(view, transaction, others));
}

QString saidToCustomer(const std::vector<Text>& sentences) {
    QStringList all;
    for (const Text& sentence : sentences) all << localized(sentence);
    return withSentenceSpacing(all.join(u' '));
}

}  // namespace indoubt::console::feed
