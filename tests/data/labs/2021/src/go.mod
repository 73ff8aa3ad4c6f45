// SPDX-License-Identifier: GPL-3.0-or-later

module 6.824

go 1.15
