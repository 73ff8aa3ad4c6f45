// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/Theme.h"

// The palettes. Any two term fills also differ for people who lack one type of cone; a test checks that.

namespace scene {

static constexpr Color kDarkInk = rgb(0x101418);
static constexpr Color kLightInk = rgb(0xFFFFFF);

static constexpr std::array<Color, kTermColors> kFills{rgb(0x6A93EE), rgb(0xF79B02), rgb(0x4DE3A3), rgb(0x7B43CB),
                                                       rgb(0x057868), rgb(0x7D9150), rgb(0xEDC1F4), rgb(0x7D4D01),
                                                       rgb(0x47558A), rgb(0xBCEA38), rgb(0x7FB6AC), rgb(0xAD77B0)};
static constexpr std::array<Color, kTermColors> kInks{kDarkInk, kDarkInk,  kDarkInk,  kLightInk, kLightInk, kDarkInk,
                                                      kDarkInk, kLightInk, kLightInk, kDarkInk,  kDarkInk,  kDarkInk};
static constexpr std::array<Color, kTermColors> kLinesOnLight{
    rgb(0x718FE1), rgb(0xDD7B03), rgb(0x45A75A), rgb(0x734ED6), rgb(0x286758), rgb(0x6F8F5B),
    rgb(0xBA80BF), rgb(0x824F0A), rgb(0x606490), rgb(0x7AA10B), rgb(0x749B91), rgb(0x9B70B3)};
static constexpr std::array<Color, kTermColors> kLinesOnDark{
    rgb(0x6A93EE), rgb(0xF79B02), rgb(0x4DE3A3), rgb(0x7B43CB), rgb(0x057868), rgb(0x7D9150),
    rgb(0xEDC1F4), rgb(0x865913), rgb(0x546192), rgb(0xBCEA38), rgb(0x7FB6AC), rgb(0xAD77B0)};

static std::array<TermColors, kTermColors> termColors(const std::array<Color, kTermColors>& lines) {
    std::array<TermColors, kTermColors> colors;
    for (std::size_t i = 0; i < kTermColors; ++i)
        colors[i] = {kFills[i], kInks[i], lines[i]};
    return colors;
}

static Theme lightTheme() {
    Theme theme;
    theme.kind = ThemeKind::light;
    theme.window = rgb(0xEEF0F3);
    theme.panel = rgb(0xFAFBFC);
    theme.stage = rgb(0xFFFFFF);
    theme.shade = rgb(0xECEFF2);
    theme.ink = rgb(0x1B1F24);
    theme.soft = rgb(0x5C6670);
    theme.faint = rgb(0xC9D0D7);
    theme.line = rgb(0xDDE2E7);
    theme.track = rgb(0xE6EAEE);
    theme.danger = rgb(0xC4262E);
    theme.accent = rgb(0x0A62D0);
    theme.accentInk = rgb(0xFFFFFF);
    theme.terms = termColors(kLinesOnLight);
    theme.noTerm = {rgb(0xE6EAEE), kDarkInk, rgb(0x8A949E)};
    return theme;
}

static Theme darkTheme() {
    Theme theme;
    theme.kind = ThemeKind::dark;
    theme.window = rgb(0x15181C);
    theme.panel = rgb(0x1C2025);
    theme.stage = rgb(0x101317);
    theme.shade = rgb(0x1D2126);
    theme.ink = rgb(0xE9EDF1);
    theme.soft = rgb(0x9AA5B0);
    theme.faint = rgb(0x3A424B);
    theme.line = rgb(0x2A3037);
    theme.track = rgb(0x262C33);
    theme.danger = rgb(0xFF6B6B);
    theme.accent = rgb(0x6FB1FF);
    theme.accentInk = rgb(0x06172B);
    theme.terms = termColors(kLinesOnDark);
    theme.noTerm = {rgb(0x3A424B), kLightInk, rgb(0x77828D)};
    return theme;
}

static Theme highContrast(Theme theme, ThemeKind kind, Color ground, Color ink) {
    theme.kind = kind;
    theme.window = theme.panel = theme.stage = ground;
    theme.ink = theme.soft = theme.faint = ink;
    theme.shade = blended(faded(ink, 0.14), ground);
    theme.line = theme.track = blended(faded(ink, 0.5), ground);
    theme.noTerm = {ground, ink, ink};
    theme.minimumLine = 3;
    theme.outlined = true;
    return theme;
}

/// Each term has its own grey, which distinguishes it from its neighbours and by which `hatched` finds its pattern.
static Theme paperTheme() {
    constexpr Color white = rgb(0xFFFFFF);
    constexpr Color black = rgb(0x000000);
    Theme theme;
    theme.kind = ThemeKind::paper;
    theme.window = theme.panel = theme.stage = white;
    theme.shade = rgb(0xEFEFEF);
    theme.ink = theme.danger = theme.accent = black;
    theme.soft = rgb(0x555555);
    theme.faint = rgb(0x9A9A9A);
    theme.line = rgb(0xB8B8B8);
    theme.track = rgb(0xDDDDDD);
    theme.accentInk = white;
    theme.terms = {{{rgb(0xD6D6D6), black, black},
                    {rgb(0x5E5E5E), white, black},
                    {rgb(0xFAFAFA), black, black},
                    {rgb(0xAEAEAE), black, black},
                    {rgb(0x2B2B2B), white, black},
                    {rgb(0x8E8E8E), black, black},
                    {rgb(0xE4E4E4), black, black},
                    {rgb(0xA0A0A0), black, black},
                    {rgb(0xEDEDED), black, black},
                    {rgb(0xC2C2C2), black, black},
                    {rgb(0xF4F4F4), black, black},
                    {rgb(0xB0B0B0), black, black}}};
    theme.noTerm = {white, black, black};
    theme.weight = 0.55;
    theme.minimumLine = 0.8;
    theme.outlined = true;
    return theme;
}

const TermColors& Theme::term(std::uint64_t number) const {
    return number == 0 ? noTerm : terms[(number - 1) % kTermColors];
}

Theme makeTheme(ThemeKind kind) {
    switch (kind) {
    case ThemeKind::light:
        return lightTheme();
    case ThemeKind::dark:
        return darkTheme();
    case ThemeKind::highContrastLight:
        return highContrast(lightTheme(), kind, rgb(0xFFFFFF), rgb(0x000000));
    case ThemeKind::paper:
        return paperTheme();
    case ThemeKind::highContrastDark:
        break;
    }
    return highContrast(darkTheme(), ThemeKind::highContrastDark, rgb(0x000000), rgb(0xFFFFFF));
}

Theme presented(Theme theme) {
    // The weakest mix of ink and background that is still visible on a projector.
    Color quiet = theme.ink;
    for (int percent = 5; percent < 100; percent += 1) {
        quiet = blended(faded(theme.ink, percent / 100.0), theme.stage);
        if (contrast(quiet, theme.stage) >= 3.05)
            break;
    }
    for (Color* color : {&theme.faint, &theme.line, &theme.track}) {
        if (contrast(*color, theme.stage) < 3)
            *color = quiet;
    }
    return theme;
}

} // namespace scene
