// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportOptions.h"
#include "widgets/export/dialog/ExportPresets.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QVariantMap>
#include <QWidget>

#include <vector>

class QComboBox;
class QDoubleSpinBox;

/// The fields of the export dialog.
namespace raftarium {

/// A field for each option of `exportOptionTable` that suits the purpose, named after it. Each purpose has its own
/// choices.
class ExportChoices : public QWidget {
    Q_OBJECT

public:
    /// The session and the view must outlive this object.
    ExportChoices(const Session& session, const ViewState& view, QWidget* parent = nullptr);

    /// A lesson or a lecture is exported whole, so it has fewer choices than a run.
    void setPurpose(ExportPurpose purpose, bool isRun);
    /// Which fields are shown. Slides are a deck in this sense, whatever their format.
    [[nodiscard]] ExportKind kind() const { return kindFor(purpose_); }
    /// The file's extension, without the dot.
    [[nodiscard]] QString ending() const;
    [[nodiscard]] const ExportFormat& format() const;
    /// Whether the export writes one file for each of several moments.
    [[nodiscard]] bool isSeries() const;
    /// Whether the export goes through the steps of a run.
    [[nodiscard]] bool hasSteps() const;
    /// The chosen settings, without title and source.
    [[nodiscard]] ExportSettings settings() const;
    /// What the user has chosen, as "paper/size" and "page", and nothing that was only proposed. Moments are stored by
    /// their meaning, so "the end" is still the end after the run has grown.
    [[nodiscard]] QVariantMap chosen() const;
    [[nodiscard]] static ExportPurpose purposeIn(const QVariantMap& before);
    /// Restores these choices. Those that no longer exist have no effect.
    void choose(const QVariantMap& before);
    /// Shows how many seconds the chosen video takes, unless the user has entered a length.
    void showLength(double seconds);

signals:
    void changed();

private:
    /// The names of values, each with its label.
    using Values = std::vector<std::pair<QString, QString>>;

    struct Field {
        const ExportOption* option;
        QWidget* input;
    };
    /// A choice in the fields From, To and "Opens with". A stretch that begins with an event includes it.
    struct ListedMoment {
        QString name;
        QString label;
        ExportPlace place;
        ExportPlace beginning;
    };

    QComboBox* addChoice(QLayout& row, const char* name, const QString& label);
    QWidget* addField(QLayout& row, QLayout& checks, const ExportOption& option);
    void listMoments();
    void take(const char* name, const QString& value);
    void refresh();

    [[nodiscard]] QString keyOf(const char* name) const;
    [[nodiscard]] ExportPreset formatPreset() const;
    [[nodiscard]] const ExportPreset* momentsPreset() const;
    [[nodiscard]] bool showsOneMoment() const;
    [[nodiscard]] Values valuesOf(const ExportOption& option) const;
    [[nodiscard]] QString proposalFor(const ExportOption& option) const;
    [[nodiscard]] QString valueOf(const ExportOption& option) const;
    [[nodiscard]] bool suits(const ExportOption& option) const;
    [[nodiscard]] bool isOffered(const ExportOption& option) const;
    [[nodiscard]] ExportSettings settingsFrom(bool (ExportChoices::*counts)(const ExportOption&) const) const;
    void fillStretch(ExportSettings& settings) const;

    const Session& session_;
    const ViewState& view_;
    ExportPurpose purpose_ = ExportPurpose::page;
    bool isRun_ = true;
    QComboBox* format_ = nullptr;
    QComboBox* each_ = nullptr;
    QDoubleSpinBox* length_ = nullptr;
    std::vector<Field> fields_;
    std::vector<ListedMoment> moments_;
    QVariantMap chosen_;
};

} // namespace raftarium
