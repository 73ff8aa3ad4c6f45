// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/linux/DesktopPortal.h"
#include "tests/Needs.h"
#include "tests/Waiting.h"

#include <QDBusMessage>
#include <QDBusVirtualObject>
#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

#include <map>

// The desktop's dark or light setting, on a bus that only this test uses.

namespace raftarium {

namespace {

/// The settings of a desktop portal.
class Portal : public QDBusVirtualObject {
public:
    explicit Portal(const QString& address) : bus_(QDBusConnection::connectToBus(address, QStringLiteral("portal"))) {}
    ~Portal() override { QDBusConnection::disconnectFromBus(QStringLiteral("portal")); }

    bool isThere() {
        return bus_.registerVirtualObject(QStringLiteral("/org/freedesktop/portal/desktop"), this) &&
               bus_.registerService(QStringLiteral("org.freedesktop.portal.Desktop"));
    }
    /// Sets the value that the portal returns from now on.
    void set(const QString& key, const QVariant& value) { values_[key] = value; }
    /// The same, and broadcasts the change.
    void change(const QString& key, const QVariant& value) {
        set(key, value);
        QDBusMessage signal = QDBusMessage::createSignal(QStringLiteral("/org/freedesktop/portal/desktop"),
                                                         QStringLiteral("org.freedesktop.portal.Settings"),
                                                         QStringLiteral("SettingChanged"));
        signal << QStringLiteral("org.freedesktop.appearance") << key << QVariant::fromValue(QDBusVariant(value));
        bus_.send(signal);
    }

    [[nodiscard]] QString introspect(const QString& /*path*/) const override { return {}; }
    bool handleMessage(const QDBusMessage& message, const QDBusConnection& connection) override {
        const auto found = values_.find(message.arguments().value(1).toString());
        if (found == values_.end())
            return false;
        // The real portal wraps a variant in a variant.
        const QDBusVariant inner(found->second);
        return connection.send(message.createReply(QVariant::fromValue(QDBusVariant(QVariant::fromValue(inner)))));
    }

private:
    QDBusConnection bus_;
    std::map<QString, QVariant> values_;
};

class SystemLookTest : public testing::Test {
protected:
    void SetUp() override {
        SKIP_WITHOUT("dbus-daemon");
        address_ = QStringLiteral("unix:path=") + folder_.filePath(QStringLiteral("bus"));
        daemon_.start(QStringLiteral("dbus-daemon"), {QStringLiteral("--session"), QStringLiteral("--nofork"),
                                                      QStringLiteral("--address=") + address_});
        ASSERT_TRUE(tests::eventually([this] { return QFile::exists(folder_.filePath(QStringLiteral("bus"))); }));
    }
    void TearDown() override {
        QDBusConnection::disconnectFromBus(QStringLiteral("look"));
        daemon_.terminate();
        daemon_.waitForFinished();
    }
    [[nodiscard]] QDBusConnection bus() const {
        return QDBusConnection::connectToBus(address_, QStringLiteral("look"));
    }

    QTemporaryDir folder_;
    QString address_;
    QProcess daemon_;
};

} // namespace

TEST_F(SystemLookTest, DarkAndLightAreFollowedWhileTheProgramRuns) {
    Portal portal(address_);
    portal.set(QStringLiteral("color-scheme"), 1U);
    ASSERT_TRUE(portal.isThere());
    SystemLook look;
    const DesktopPortal watching(bus(), look);
    ASSERT_TRUE(tests::eventually([&look] { return look.dark(); })) << "as it is at the beginning";
    portal.change(QStringLiteral("color-scheme"), 2U);
    ASSERT_TRUE(tests::eventually([&look] { return !look.dark(); }));
    portal.change(QStringLiteral("color-scheme"), 1U);
    ASSERT_TRUE(tests::eventually([&look] { return look.dark(); }));
    portal.change(QStringLiteral("color-scheme"), 0U);
    EXPECT_TRUE(tests::eventually([&look] { return !look.dark(); })) << "GNOME's light is no preference";
    portal.change(QStringLiteral("contrast"), 1U);
    EXPECT_TRUE(tests::eventually([&look] { return look.highContrast(); }));
}

} // namespace raftarium
