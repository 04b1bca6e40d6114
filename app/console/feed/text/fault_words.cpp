// SPDX-License-Identifier: GPL-3.0-or-later
#include "feed/text/fault_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace indoubt::console::feed {

namespace {

class FaultWords {
    Q_DECLARE_TR_FUNCTIONS(FaultWords)

  public:
    static QString crash(const QRegularExpressionMatch& rule) {
        const QString what = whatOf(rule), node = rule.captured(QStringLiteral("at")), index = rule.captured(QStringLiteral("index"));
        const bool after = rule.captured(QStringLiteral("when")) == QLatin1String("after");
        const QString point = rule.captured(QStringLiteral("point"));
        if (point == QLatin1String("force"))
            return (after ? tr("%1 crashes after writing %2 to disk") : tr("%1 crashes before writing %2 to disk")).arg(node, what);
        if (point == QLatin1String("receive"))
            return (after ? tr("%1 crashes after receiving %2") : tr("%1 crashes when %2 arrives")).arg(node, what);
        if (!index.isEmpty())
            return (after ? tr("%1 crashes after sending %2 number %3") : tr("%1 crashes before sending %2 number %3"))
                .arg(node, what, index);
        return (after ? tr("%1 crashes after sending %2") : tr("%1 crashes before sending %2")).arg(node, what);
    }

    static QString disk(const QRegularExpressionMatch& rule) {
        const QString node = rule.captured(QStringLiteral("at")), delay = rule.captured(QStringLiteral("delay"));
        return delay.isEmpty() ? tr("the disk of %1 is full").arg(node) : tr("each disk sync of %1 takes %2 longer").arg(node, delay);
    }

    static QString cut(const QRegularExpressionMatch& rule) {
        const QString from = rule.captured(QStringLiteral("from")), to = rule.captured(QStringLiteral("to"));
        return (rule.captured(QStringLiteral("how")) == QLatin1String("and") ? tr("the link between %1 and %2 is cut")
                                                                             : tr("the link from %1 to %2 is cut"))
            .arg(from, to);
    }

    static QString partition(const QRegularExpressionMatch& rule) {
        const auto side = [&](const QString& name) {
            return rule.captured(name).remove(QLatin1Char(' ')).replace(QLatin1Char(','), QLatin1String(", "));
        };
        return tr("a partition separates %1 from %2, and each side suspects that the other has failed")
            .arg(side(QStringLiteral("from")), side(QStringLiteral("to")));
    }

    static QString message(const QRegularExpressionMatch& rule) {
        const QString act = rule.captured(QStringLiteral("act")), which = messages(rule);
        if (act == QLatin1String("drop")) return tr("%1 is dropped").arg(which);
        if (act == QLatin1String("hold")) return tr("%1 is held").arg(which);
        if (act == QLatin1String("duplicate")) return tr("%1 is duplicated").arg(which);
        const QString unit = rule.captured(QStringLiteral("unit")), count = rule.captured(QStringLiteral("delay"));
        return (unit == QLatin1String("s") ? tr("%1 is delayed by %2 s") : tr("%1 is delayed by %2 ms")).arg(which, count);
    }

    static QString ofPayment(const QString& sentence, const QString& xid) {
        return xid.isEmpty() ? sentence : tr("%1, for payment %2 only").arg(sentence, xid);
    }

  private:
    static QString whatOf(const QRegularExpressionMatch& rule) {
        QString what = rule.captured(QStringLiteral("what"));
        if (what != QLatin1String("any")) return what;
        return rule.captured(QStringLiteral("point")) == QLatin1String("force") ? tr("any record") : tr("any message");
    }

    // "each COMMIT from T to B"
    static QString messages(const QRegularExpressionMatch& rule) {
        const QString from = rule.captured(QStringLiteral("from")), to = rule.captured(QStringLiteral("to"));
        const QString times = rule.captured(QStringLiteral("times")), what = rule.captured(QStringLiteral("what")) == QLatin1String("any")
                                                                                 ? tr("message")
                                                                                 : rule.captured(QStringLiteral("what"));
        const bool once =
            !rule.captured(QStringLiteral("act")).startsWith(QLatin1String("delay")) && rule.captured(QStringLiteral("often")).isEmpty();
        const bool one = once || rule.captured(QStringLiteral("often")) == QLatin1String("once") || times == QLatin1String("1");
        const QString which = one               ? tr("the next %1").arg(what)
                              : times.isEmpty() ? tr("each %1").arg(what)
                                                : tr("each of the next %1 %2").arg(times, what);
        if (!from.isEmpty() && !to.isEmpty()) return tr("%1 from %2 to %3").arg(which, from, to);
        if (!from.isEmpty()) return tr("%1 from %2").arg(which, from);
        return to.isEmpty() ? which : tr("%1 to %2").arg(which, to);
    }
};

}  // namespace

QString faultText(const QString& rule) {
    static const QString node = QStringLiteral("[A-Z][\\w-]*"), what = QStringLiteral("(?<what>any|[A-Z][A-Z0-9-]*(?: [A-Z][A-Z0-9-]*)?)");
    static const QString tail = QStringLiteral("(?: for (?<xid>\\S+)| (?<often>once|always|times (?<times>\\d+)))*$");
    static const QRegularExpression crash(
        QStringLiteral("^crash (?<when>before|after) (?<point>force|send|receive) %1(?: (?<index>\\d+)(?: of \\d+)?)? at (?<at>%2)%3")
            .arg(what, node, tail));
    static const QRegularExpression cut(QStringLiteral("^cut (?<from>%1) (?<how>and|to) (?<to>%1)%2").arg(node, tail));
    static const QRegularExpression partition(
        QStringLiteral("^partition (?<from>%1(?: ?, ?%1)*) from (?<to>%1(?: ?, ?%1)*)%2").arg(node, tail));
    static const QRegularExpression message(
        QStringLiteral("^(?<act>drop|hold|duplicate|delay (?<delay>\\d+)(?<unit>ms|s)) %1(?: from (?<from>%2))?(?: to (?<to>%2))?%3")
            .arg(what, node, tail));
    static const QRegularExpression disk(QStringLiteral("^(?:full disk|slow disk (?<delay>\\d+m?s)) at (?<at>%1)").arg(node));
    QString sentence;
    auto found = crash.match(rule);
    if (found.hasMatch())
        sentence = FaultWords::crash(found);
    else if (found = cut.match(rule); found.hasMatch())
        sentence = FaultWords::cut(found);
    else if (found = partition.match(rule); found.hasMatch())
        sentence = FaultWords::partition(found);
    else if (found = message.match(rule); found.hasMatch())
        sentence = FaultWords::message(found);
    else if (found = disk.match(rule); found.hasMatch())
        return FaultWords::disk(found);
    if (sentence.isEmpty()) return sentence;
    // Chinese text has spaces only next to Latin letters, and an argument may be in either script.
    static const QRegularExpression between(QStringLiteral("(?<=[\\x{4e00}-\\x{9fff}]) (?=[\\x{4e00}-\\x{9fff}])"));
    return FaultWords::ofPayment(sentence, found.captured(QStringLiteral("xid"))).remove(between);
}

}  // namespace indoubt::console::feed
