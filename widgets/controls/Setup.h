// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>

/// Setup helpers shared by many widgets.
namespace raftarium {

/// Gives a widget the name by which style sheets and tests find it.
template <typename Widget>
Widget* named(const char* name, Widget* widget) {
    widget->setObjectName(QString::fromLatin1(name));
    return widget;
}

/// Sets a property, such as "quiet", by which the style sheet gives a widget its look.
template <typename Widget>
Widget* styled(const char* look, Widget* widget) {
    widget->setProperty(look, true);
    return widget;
}

/// Makes a label whose text can take several lines.
inline QLabel* makeParagraph(const char* name, const QString& text = {}) {
    auto* label = named(name, new QLabel(text));
    label->setWordWrap(true);
    return label;
}

/// Lets a label show markup. Whoever sets its text escapes what comes from users.
inline QLabel* withMarkup(QLabel* label) {
    label->setTextFormat(Qt::RichText);
    return label;
}

/// Makes a label whose text can be selected, and whose links can be followed.
inline QLabel* makeLinkLabel(const char* name) {
    auto* label = makeParagraph(name);
    label->setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    return label;
}

/// Makes a button with the "quietButton" look, which takes the focus by Tab but not by a click.
inline QToolButton* makeQuietButton(const char* name, const QString& text) {
    auto* button = styled("quietButton", named(name, new QToolButton));
    button->setText(text);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

/// Puts content into a frameless scroll area. By default it scrolls only vertically.
inline void putInto(QScrollArea& area, QWidget* content, Qt::ScrollBarPolicy sideways = Qt::ScrollBarAlwaysOff) {
    area.setWidgetResizable(true);
    area.setFrameShape(QFrame::NoFrame);
    area.setHorizontalScrollBarPolicy(sideways);
    area.setWidget(content);
}

/// Makes the layout of `owner`, or a nested layout if `owner` is null.
inline QHBoxLayout* makeRow(QWidget* owner, const QMargins& margins, int spacing) {
    auto* row = new QHBoxLayout(owner);
    row->setContentsMargins(margins);
    row->setSpacing(spacing);
    return row;
}

inline QVBoxLayout* makeColumn(QWidget* owner, const QMargins& margins, int spacing) {
    auto* column = new QVBoxLayout(owner);
    column->setContentsMargins(margins);
    column->setSpacing(spacing);
    return column;
}

inline void addWidgets(QBoxLayout& layout, std::initializer_list<QWidget*> widgets) {
    for (QWidget* widget : widgets)
        layout.addWidget(widget);
}

} // namespace raftarium
