// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/ManualWindow.h"

#include "widgets/controls/Setup.h"

#include <QAbstractTextDocumentLayout>
#include <QDesktopServices>
#include <QFile>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QShortcut>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>

namespace raftarium {

/// The pages for users, in reading order. The others are reached by links.
static constexpr std::array kManualPages{"window",       "paper",         "lessons",    "lectures", "exercises",
                                         "search",       "disasters",     "exports",    "pages",    "files",
                                         "command-line", "your-own-raft", "your-log",   "mappings", "installing",
                                         "systems",      "compatibility", "performance"};

static QString manualText(const QUrl& page) {
    QFile file(u':' + page.path());
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? QString::fromUtf8(file.readAll()) : QString();
}

class ManualWindow::Browser : public QTextBrowser {
public:
    [[nodiscard]] const QUrl& page() const { return page_; }

    /// Qt gives headings no anchors, and neither them nor tables any room.
    void open(const QUrl& page) {
        static const QRegularExpression punctuation(QStringLiteral("[^\\w -]"));
        page_ = page;
        // Otherwise Qt lays out a whole table again for each word that it reads into it.
        document()->setLayoutEnabled(false);
        if (page.path().endsWith(QStringLiteral(".md")))
            setMarkdown(manualText(page));
        else
            setPlainText(manualText(page));
        document()->setDocumentMargin(16);
        for (QTextFrame* frame : document()->rootFrame()->childFrames()) {
            if (auto* table = qobject_cast<QTextTable*>(frame)) {
                QTextTableFormat format = table->format();
                format.setCellPadding(4);
                format.setCellSpacing(0);
                table->setFormat(format);
            }
        }
        QTextBlock wanted;
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            if (format.headingLevel() < 2)
                continue;
            format.setTopMargin(fontMetrics().height());
            QTextCursor(block).setBlockFormat(format);
            if (block.text().toLower().remove(punctuation).replace(u' ', u'-') == page.fragment())
                wanted = block;
        }
        document()->setLayoutEnabled(true);
        if (wanted.isValid() && !document()->size().isEmpty())
            verticalScrollBar()->setValue(
                static_cast<int>(document()->documentLayout()->blockBoundingRect(wanted).top()));
    }

    QVariant loadResource(int /*type*/, const QUrl& name) override {
        QImage image(u':' + page_.resolved(name).path());
        if (image.isNull())
            return {};
        image = image.scaledToWidth(
            static_cast<int>(std::min(image.width(), std::max(200, width() - 70)) * devicePixelRatioF()),
            Qt::SmoothTransformation);
        image.setDevicePixelRatio(devicePixelRatioF());
        return image;
    }

private:
    QUrl page_;
};

ManualWindow::ManualWindow(QWidget* parent)
    : QDialog(parent)
    , contents_(named("manualContents", new QListWidget))
    , browser_(named("manualPage", new Browser)) {
    setObjectName(QStringLiteral("manual"));
    setWindowTitle(tr("Manual"));
    for (const char* name : kManualPages) {
        const QUrl page(QStringLiteral("qrc:/manual/docs/%1.md").arg(QLatin1String(name)));
        (new QListWidgetItem(manualText(page).section(u'\n', 0, 0).mid(2).remove(u'`'), contents_))
            ->setData(Qt::UserRole, page);
    }
    contents_->setAccessibleName(tr("Contents"));
    contents_->setWordWrap(true);
    contents_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    browser_->setAccessibleName(tr("Manual"));
    browser_->setOpenLinks(false);
    auto* search = named("manualSearch", new QLineEdit);
    search->setPlaceholderText(tr("Find on this page"));
    search->setAccessibleName(search->placeholderText());
    auto* side = makeColumn(nullptr, {}, 8);
    auto* next = new QPushButton(tr("Find next"));
    next->setDefault(true);
    auto* notFound = makeParagraph("manualNotFound", tr("Not found on this page."));
    addWidgets(*side, {search, next, notFound, contents_});
    notFound->hide();
    auto* row = makeRow(this, {10, 10, 10, 10}, 10);
    row->addLayout(side, 1);
    row->addWidget(browser_, 4);
    resize(QSize(1200, 900).boundedTo(parent->size() * 0.95));

    connect(contents_, &QListWidget::currentItemChanged, this,
            [this](const QListWidgetItem* item) { browser_->open(item->data(Qt::UserRole).toUrl()); });
    connect(browser_, &QTextBrowser::anchorClicked, this, &ManualWindow::follow);
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, search, qOverload<>(&QWidget::setFocus));
    connect(search, &QLineEdit::textChanged, notFound, &QWidget::hide);
    connect(browser_, &QTextBrowser::textChanged, notFound, &QWidget::hide);
    connect(next, &QPushButton::clicked, this, [this, search, notFound] {
        if (browser_->find(search->text()))
            return;
        browser_->moveCursor(QTextCursor::Start);
        notFound->setVisible(!browser_->find(search->text()));
    });
}

void ManualWindow::bringUp() {
    show();
    raise();
    activateWindow();
    // Only now is the width for pictures known.
    if (browser_->page().isEmpty())
        contents_->setCurrentRow(0);
}

void ManualWindow::follow(const QUrl& link) {
    const QUrl page = browser_->page().resolved(link);
    if (page.scheme() != QLatin1String("qrc")) {
        QDesktopServices::openUrl(page);
        return;
    }
    const QSignalBlocker quiet(contents_);
    contents_->setCurrentRow(-1);
    for (int row = 0; row < contents_->count(); ++row) {
        if (contents_->item(row)->data(Qt::UserRole).toUrl().path() == page.path())
            contents_->setCurrentRow(row);
    }
    browser_->open(page);
}

} // namespace raftarium
