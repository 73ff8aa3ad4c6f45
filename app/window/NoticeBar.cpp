// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/NoticeBar.h"

#include "widgets/controls/Setup.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QFileInfo>
#include <QLabel>
#include <QPushButton>

namespace raftarium {

NoticeBar::NoticeBar()
    : text_(makeParagraph("noticeText"))
    , next_(named("nextNotice", new QPushButton))
    , confirm_(named("confirmNotice", new QPushButton(tr("Confirm")))) {
    styled("explained", named("notices", this));
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    text_->setFocusPolicy(Qt::NoFocus);
    confirm_->setToolTip(tr("Adds that line to the file when you save it"));
    auto* close = named("closeNotices", new QPushButton(tr("Close")));
    auto* row = makeRow(this, {12, 6, 8, 6}, 8);
    row->addWidget(text_, 1);
    for (QPushButton* button : {confirm_, next_, close}) {
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }
    connect(close, &QPushButton::clicked, this, &QWidget::hide);
    connect(next_, &QPushButton::clicked, this, [this] {
        at_ = (at_ + 1) % notices_.size();
        refresh();
    });
    connect(confirm_, &QPushButton::clicked, this, [this] {
        std::erase_if(notices_, [](const raft::FileNotice& each) { return each.isAboutUpgrade; });
        at_ = 0;
        refresh();
        emit confirmWanted();
    });
    hide();
}

void NoticeBar::setNotices(const QString& path, std::vector<raft::FileNotice> notices, bool canConfirm) {
    name_ = QFileInfo(path).fileName();
    notices_ = std::move(notices);
    canConfirm_ = canConfirm;
    at_ = 0;
    refresh();
}

void NoticeBar::refresh() {
    setVisible(!notices_.empty());
    if (notices_.empty())
        return;
    // A notice can name hundreds of lines, and the bar must leave room for the stage.
    constexpr std::size_t kMostLines = 12;
    raft::FileNotice notice = notices_[at_];
    const bool isCut = notice.lines.size() > kMostLines;
    notice.lines.resize(std::min(notice.lines.size(), kMostLines));
    raft::Error said = notice.asError();
    said.where += isCut ? ", …" : "";
    text_->setText(QStringLiteral("⚠ %1 · %2").arg(name_, withFullStop(errorText(said))));
    next_->setText(tr("Next (%1 of %2)").arg(at_ + 1).arg(notices_.size()));
    next_->setVisible(notices_.size() > 1);
    confirm_->setVisible(canConfirm_ && notice.isAboutUpgrade);
}

} // namespace raftarium
