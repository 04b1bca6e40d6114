// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/customer_words.h"

#include <QStringList>

#include "feed/text/sentences.h"
#include "view/advice/customer.h"
#include "feed/text/localized.h"

namespace indoubt::console::feed {

QString customerWords(const view::View& view, const view::Transaction& transaction) {
    return saidToCustomer(advice::customer_words(view, transaction));
}

QString saidToCustomer(const std::vector<Text>& sentences) {
    QStringList all;
    for (const Text& sentence : sentences) all << localized(sentence);
    return withSentenceSpacing(all.join(u' '));
}

}  // namespace indoubt::console::feed
