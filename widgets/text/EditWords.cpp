// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/EditWords.h"

#include "widgets/scene/frame/BranchNames.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"

#include <QCoreApplication>

namespace raftarium {

namespace {

struct EditWriter {
    Q_DECLARE_TR_FUNCTIONS(raftarium::EditWriter)

public:
    const raft::Timeline& timeline;

    QString operator()(const raft::edit::Act& act) const { return actionWords(act.placed.action, timeline.present()); }
    QString operator()(const raft::edit::Mark& mark) const {
        const QString caption = QString::fromStdString((mark.after ? mark.after : mark.before)->caption);
        if (!mark.after)
            return tr("remove the caption “%1”").arg(caption);
        return mark.before ? tr("change a caption to “%1”").arg(caption) : tr("add the caption “%1”").arg(caption);
    }
    QString operator()(const raft::edit::NameBranch& name) const {
        return tr("rename to “%1”").arg(QString::fromStdString(name.after));
    }
    QString operator()(const raft::edit::NameServer& name) const {
        const std::string number = "S" + raft::number(name.server);
        return tr("rename to “%1”").arg(QString::fromStdString(name.after.empty() ? number : name.after));
    }
    QString operator()(const raft::edit::StartBranch& /*start*/) const { return tr("start a branch"); }
    QString operator()(const raft::edit::RemoveBranch& /*removal*/) const { return tr("remove a branch"); }
    QString operator()(const raft::edit::BringBack& /*back*/) const { return tr("restore a branch"); }
    QString operator()(const raft::edit::MakeMain& /*made*/) const { return tr("change the main branch"); }
    QString operator()(const raft::edit::Elsewhere& other) const { return sayText(other.what); }
};

} // namespace

QString branchWords(const raft::Timeline& timeline, raft::BranchId branch) {
    return QString::fromStdString(scene::branchName(timeline.tree().nameOf(branch), pictureWords()));
}

QString editWords(const raft::Edit& edit, const raft::Timeline& timeline) {
    return std::visit(EditWriter{timeline}, edit);
}

} // namespace raftarium
