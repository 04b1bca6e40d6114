// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/tokens.h"

namespace indoubt::console::theme {
namespace {

constexpr QColor rgb(uint value) { return QColor((value >> 16) & 255, (value >> 8) & 255, value & 255); }

QColor withAlpha(QColor colour, double alpha) {
    colour.setAlphaF(static_cast<float>(alpha));
    return colour;
}

Tokens makeTokens(bool dark) {
    const auto pick = [dark](uint onLight, uint onDark) { return rgb(dark ? onDark : onLight); };
    Tokens t;
    t.dark = dark;
    t.surface = pick(0xFFFFFF, 0x14181D);
    t.panel = pick(0xF3F5F7, 0x1C2229);
    t.border = pick(0xD3D9E0, 0x303944);
    t.divider = pick(0xE9EDF1, 0x222931);
    t.fieldEdge = pick(0x7F8A99, 0x6D7987);
    t.buttonEdge = pick(0xB7BFC9, 0x45505D);
    t.buttonPressed = pick(0xE4E8EC, 0x2B343E);
    t.selection = pick(0xEDEBFC, 0x262340);
    t.selectionIdle = pick(0xE9ECF0, 0x262D35);
    t.rowHover = pick(0xF0F2F5, 0x1E252C);
    t.track = pick(0xDFE4E9, 0x2B343E);
    t.text = pick(0x1B2128, 0xE6EAEE);
    t.muted = pick(0x5A6472, 0x9AA5B1);
    t.faint = pick(0x8A94A0, 0x66727F);  // for bars and marks; it is too faint for text
    t.accent = pick(0x120657, 0xD9D2FF);
    t.accentHover = pick(0x2A1C80, 0xE9E4FF);
    t.accentPressed = pick(0x0A0338, 0xB9AFEE);
    t.onAccent = pick(0xFFFFFF, 0x14181D);
    t.disabled = pick(0xE4E8EC, 0x262D35);
    t.onDisabled = pick(0x98A1AC, 0x5F6B78);
    t.active = pick(0x123F8C, 0x6FA1FE);
    t.inDoubt = pick(0xA46A00, 0xF2B640);
    t.blocked = pick(0x7F1010, 0xEE3D27);
    t.committed = pick(0x0E875E, 0xA9F0DC);
    t.aborted = pick(0x6B7480, 0x90959A);
    t.heuristic = pick(0xC924CF, 0xC952B1);
    t.blockedTint = pick(0xF6ECEC, 0x2A1A1B);
    t.inDoubtTint = pick(0xFBF4E6, 0x2C271F);
    t.activeTint = pick(0xEAEFF7, 0x1D2735);
    t.lock = withAlpha(t.text, 0.45);
    return t;
}

}  // namespace

const Tokens& Tokens::light() {
    static const Tokens tokens = makeTokens(false);
    return tokens;
}

const Tokens& Tokens::darkTokens() {
    static const Tokens tokens = makeTokens(true);
    return tokens;
}

QColor Tokens::state(PaymentState state) const {
    switch (state) {
        case PaymentState::Active:
        case PaymentState::Preparing:
            return active;
        case PaymentState::InDoubt:
            return inDoubt;
        case PaymentState::Blocked:
            return blocked;
        case PaymentState::Committing:
        case PaymentState::Committed:
            return committed;
        case PaymentState::Aborting:
        case PaymentState::Aborted:
            return aborted;
        case PaymentState::Heuristic:
        case PaymentState::Damage:
            return heuristic;
    }
    return text;
}

BandColours Tokens::band(Environment environment) const {
    const auto colours = [](uint fill, uint plate, uint onPlate, uint ink, uint quiet, uint edge) {
        return BandColours{rgb(fill), rgb(plate), rgb(onPlate), rgb(ink), rgb(quiet), rgb(edge)};
    };
    // The line under a band is its fill, one step towards the plate: an edge that belongs to the band and not to the pane below.
    switch (environment) {
        case Environment::Sandbox:
            return dark ? colours(0x2B2719, 0xCDBD90, 0x14181D, 0xE6EAEE, 0xB3A985, 0x4B4328)
                        : colours(0xEFE8D6, 0x6B5B32, 0xFFFFFF, 0x1B2128, 0x5E563F, 0xD9CDAF);
        case Environment::Test:
            return dark ? colours(0x222B36, 0xA9B8CA, 0x14181D, 0xE6EAEE, 0x9FADBD, 0x3A4757)
                        : colours(0xE1E8EF, 0x46566B, 0xFFFFFF, 0x1B2128, 0x4C5867, 0xC2CEDB);
        case Environment::Drill:
            return dark ? colours(0x14292E, 0x8CC3CE, 0x14181D, 0xE6EAEE, 0x93B4BB, 0x2A4D55)
                        : colours(0xD9ECEF, 0x1F5F6B, 0xFFFFFF, 0x1B2128, 0x48656B, 0xA9CDD4);
        case Environment::Production:
            return dark ? colours(0x000000, 0xE6EAEE, 0x14181D, 0xE6EAEE, 0x9AA5B1, 0xE6EAEE)
                        : colours(0x10151B, 0xFFFFFF, 0x10151B, 0xFFFFFF, 0xAEB7C2, 0x10151B);
    }
    return {};
}

QColor Tokens::chartFill(const QColor& line) const { return withAlpha(line, 0.12); }

}  // namespace indoubt::console::theme
