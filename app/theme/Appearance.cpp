// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Appearance.h"

#include "widgets/paint/PictureFont.h"
#include "widgets/paint/PicturePainter.h"

#include <QApplication>
#include <QFile>
#include <QPalette>
#include <QRegularExpression>
#include <QStyleFactory>

#include <cmath>

// The style sheet is a resource with @names, which are replaced by the theme's colours and text sizes.

namespace raftarium {

/// The text size of the window at a scale of 1, in logical pixels.
static constexpr double kTextSize = 13;

static scene::ThemeKind themeFor(ThemeChoice choice, const SystemLook& system) {
    using scene::ThemeKind;
    const bool isSystem = choice == ThemeChoice::system;
    const bool isDark =
        isSystem ? system.dark() : choice == ThemeChoice::dark || choice == ThemeChoice::highContrastDark;
    const bool hasContrast = isSystem
                                 ? system.highContrast()
                                 : choice == ThemeChoice::highContrastLight || choice == ThemeChoice::highContrastDark;
    if (hasContrast)
        return isDark ? ThemeKind::highContrastDark : ThemeKind::highContrastLight;
    return isDark ? ThemeKind::dark : ThemeKind::light;
}

static bool isHighContrast(const scene::Theme& theme) {
    return theme.kind == scene::ThemeKind::highContrastLight || theme.kind == scene::ThemeKind::highContrastDark;
}

/// The text colour of disabled controls: fainter than `soft`, but still readable.
static scene::Color disabledInk(const scene::Theme& theme) {
    return isHighContrast(theme) ? theme.soft : scene::blended(scene::faded(theme.soft, 0.72), theme.panel);
}

static QPalette paletteOf(const scene::Theme& theme) {
    QPalette palette;
    const auto set = [&](QPalette::ColorRole role, scene::Color color) { palette.setColor(role, toQColor(color)); };
    set(QPalette::Window, theme.window);
    set(QPalette::WindowText, theme.ink);
    set(QPalette::Base, theme.stage);
    set(QPalette::AlternateBase, theme.panel);
    set(QPalette::Text, theme.ink);
    set(QPalette::PlaceholderText, theme.soft);
    set(QPalette::Button, theme.panel);
    set(QPalette::ButtonText, theme.ink);
    set(QPalette::BrightText, theme.danger);
    set(QPalette::ToolTipBase, theme.panel);
    set(QPalette::ToolTipText, theme.ink);
    set(QPalette::Link, theme.accent);
    set(QPalette::LinkVisited, theme.accent);
    set(QPalette::Highlight, theme.accent);
    set(QPalette::HighlightedText, theme.accentInk);
    for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
        palette.setColor(QPalette::Disabled, role, toQColor(disabledInk(theme)));
    return palette;
}

static QString styleSheet(const scene::Theme& theme, double scale) {
    QFile file(QStringLiteral(":/themes/window.qss"));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QString sheet = QString::fromUtf8(file.readAll());
    // Replace whole names only: "@line" must not match in "@lineage".
    const auto put = [&sheet](const char* name, const QString& value) {
        sheet.replace(QRegularExpression(QLatin1String(name) + QStringLiteral("(?![A-Za-z])")), value);
    };
    const auto color = [&put](const char* name, scene::Color value) { put(name, toQColor(value).name()); };
    color("@window", theme.window);
    color("@panel", theme.panel);
    color("@stage", theme.stage);
    color("@ink", theme.ink);
    color("@soft", theme.soft);
    color("@faint", theme.faint);
    color("@line", isHighContrast(theme) ? theme.ink : theme.line);
    color("@track", theme.track);
    color("@danger", theme.danger);
    color("@onAccent", theme.accentInk);
    color("@accent", theme.accent);
    color("@disabled", disabledInk(theme));
    color("@controlEdge", isHighContrast(theme) ? theme.ink : theme.noTerm.line);
    color("@marked", scene::blended(scene::faded(theme.accent, 0.14), theme.panel));
    put("@edge", isHighContrast(theme) ? QStringLiteral("2px") : QStringLiteral("1px"));
    // High-contrast themes have no muted colours, so a dashed edge marks disabled controls.
    put("@closed", QLatin1String(isHighContrast(theme) ? "dashed" : "solid"));
    const auto pixels = [scale](double size) { return QStringLiteral("%1px").arg(std::lround(size * scale)); };
    put("@clockText", pixels(19));
    put("@largeText", pixels(15));
    put("@lessonText", pixels(14));
    put("@chipText", pixels(12.5));
    put("@row", pixels(28));
    put("@tick", QLatin1String(scene::luminance(theme.accentInk) > 0.5 ? "light" : "dark"));
    return sheet;
}

Appearance::Appearance(ViewState& view, QObject* parent) : QObject(parent), view_(view) {
    // The style sheet covers every control; Fusion draws the rest the same way on all desktops.
    QApplication::setStyle(QStyleFactory::create(QStringLiteral("Fusion")));
    connect(&system_, &SystemLook::changed, this, &Appearance::followSystem);
    connect(&view, &ViewState::optionsChanged, this, [this, scale = 0.0]() mutable {
        if (scale == view_.options().textScale)
            return;
        scale = view_.options().textScale;
        applyLook();
    });
    followSystem();
}

void Appearance::choose(ThemeChoice choice) {
    choice_ = choice;
    followSystem();
}

void Appearance::followSystem() {
    view_.setReducedMotion(system_.reducedMotion());
    view_.setTheme(scene::makeTheme(themeFor(choice_, system_)));
    applyLook();
}

void Appearance::applyLook() {
    const scene::Theme& theme = view_.theme();
    const double scale = view_.options().textScale;
    const QPalette palette = paletteOf(theme);
    const QFont font = widgetFont({kTextSize * scale, scene::Weight::regular});
    const QString sheet = styleSheet(theme, scale);
    // Qt restyles every widget even if the sheet is unchanged, which takes as long as creating the window.
    if (palette == QApplication::palette() && font == QApplication::font() && sheet == qApp->styleSheet())
        return;
    QApplication::setPalette(palette);
    QApplication::setFont(font);
    qApp->setStyleSheet(sheet);
    // The first sheet brings back the fonts that Windows and macOS have for menus, lists and buttons.
    QApplication::setFont(font);
}

} // namespace raftarium
