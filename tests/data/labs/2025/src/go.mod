// SPDX-License-Identifier: GPL-3.0-or-later

module 6.5840

go 1.19
