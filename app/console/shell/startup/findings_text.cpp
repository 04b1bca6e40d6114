// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/startup/findings_text.h"

#include <QStringList>

#include "feed/text/localized.h"
#include "feed/text/wording.h"

namespace indoubt::console::shell {

QString findingsText(const rpcs::Findings& findings, const Text& alreadyShown) {
    QStringList lines;
    for (const rpcs::Finding& finding : findings) {
        if (!lines.isEmpty()) lines << QString();
        const QString subject = feed::qs(finding.subject), problem = feed::localized(finding.problem);
        if (finding.problem != alreadyShown)
            lines << (problem.startsWith(subject + u' ') ? problem : subject + QStringLiteral(": ") + problem);
        for (const rpcs::Remedy& remedy : finding.remedies) {
            if (!lines.isEmpty()) lines << QString();
            lines << QStringLiteral("• ") + feed::localized(remedy.advice);
            for (const std::string& command : remedy.commands) lines << QStringLiteral("$ ") + feed::qs(command);
            if (!remedy.loss.empty()) lines << feed::localized(msg("Lost: %1", remedy.loss));
        }
    }
    return lines.join(u'\n');
}

}  // namespace indoubt::console::shell
