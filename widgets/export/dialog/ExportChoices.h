// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/dialog/ExportPurposes.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QVariantMap>
#include <QWidget>

#include <optional>
#include <vector>

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;

/// The fields of the export dialog.
namespace raftarium {

/// Shows only the choices for one kind of export. The choices for other kinds are kept.
class ExportChoices : public QWidget {
    Q_OBJECT

public:
    /// The session and the view must outlive this object.
    ExportChoices(const Session& session, const ViewState& view, QWidget* parent = nullptr);

    /// A lesson or a lecture is exported whole, so it has fewer choices than a run.
    void setPurpose(ExportPurpose purpose, bool isRun);
    /// Which fields are shown. Slides are a deck in this sense, whatever their format.
    [[nodiscard]] ExportKind kind() const { return kind_; }
    /// The file's extension, without the dot.
    [[nodiscard]] QString ending() const;
    [[nodiscard]] const ExportFormat& format() const;
    /// Whether the export writes one file for each of several moments.
    [[nodiscard]] bool isSeries() const;
    /// The chosen settings, without title and source.
    [[nodiscard]] ExportSettings settings() const;
    /// The choices that differ from the usual ones, by field name. Moments are stored by their meaning, so "the end" is
    /// still the end after the run has grown.
    [[nodiscard]] QVariantMap chosen() const;
    [[nodiscard]] static ExportPurpose purposeIn(const QVariantMap& before);
    /// Restores these choices, where they still exist.
    void choose(const QVariantMap& before);
    /// Shows how many seconds the chosen video takes, unless the user has entered a length.
    void showLength(double seconds);

signals:
    void changed();

private:
    /// A choice, and the kinds of export that it applies to.
    struct Field {
        QWidget* box;
        std::vector<ExportKind> kinds;
    };

    void addField(const char* name, const QString& label, QWidget* field, const std::vector<ExportKind>& kinds);
    QComboBox* addChoice(const char* name, const QString& label, const QStringList& choices,
                         const std::vector<ExportKind>& kinds);
    QCheckBox* addCheck(const char* name, const QString& label, bool isChecked, const std::vector<ExportKind>& kinds);
    void addFields();
    void addChecks();
    [[nodiscard]] bool offersBranches() const;
    void fillMoments();
    void addKeyEvents();
    void addMoment(const QString& words, raft::EventIndex events, const QString& key, std::optional<int> longest = {});
    void applyFormat();
    void applyFigure();
    void proposeForPaper();
    [[nodiscard]] bool isFigure() const;
    void followLength();
    void applyPreset();
    void applyChoices();
    [[nodiscard]] scene::Layout chosenLayout() const;
    void fillStretch(ExportSettings& settings) const;
    void fillVideo(ExportSettings& settings) const;
    void fillPicture(ExportSettings& settings) const;

    const Session& session_;
    const ViewState& view_;
    ExportKind kind_ = ExportKind::page;
    bool isRun_ = true;
    /// Whether the format of a picture has had its first value.
    bool hasPictureFormat_ = false;
    QLayout* row_ = nullptr;
    std::vector<Field> fields_;
    QComboBox* program_ = nullptr;
    QComboBox* video_ = nullptr;
    QComboBox* frame_ = nullptr;
    QComboBox* rate_ = nullptr;
    QComboBox* picture_ = nullptr;
    QComboBox* content_ = nullptr;
    QComboBox* data_ = nullptr;
    QComboBox* each_ = nullptr;
    QComboBox* size_ = nullptr;
    QComboBox* boards_ = nullptr;
    QComboBox* videoContent_ = nullptr;
    QComboBox* preview_ = nullptr;
    QComboBox* from_ = nullptr;
    QComboBox* to_ = nullptr;
    QComboBox* pace_ = nullptr;
    QDoubleSpinBox* length_ = nullptr;
    QComboBox* layout_ = nullptr;
    QComboBox* looks_ = nullptr;
    QCheckBox* clips_ = nullptr;
    QCheckBox* notes_ = nullptr;
    QCheckBox* logs_ = nullptr;
    QCheckBox* strip_ = nullptr;
    QCheckBox* spaceTime_ = nullptr;
    QCheckBox* pauses_ = nullptr;
    QCheckBox* outlines_ = nullptr;
    QCheckBox* acts_ = nullptr;
    QCheckBox* whole_ = nullptr;
    QCheckBox* branches_ = nullptr;
    QCheckBox* legend_ = nullptr;
    /// All choices as the dialog opens without earlier ones.
    QVariantMap usual_;
};

} // namespace raftarium
