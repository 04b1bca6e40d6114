<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<component type="desktop-application">
  <id>io.github.indoubt.Indoubt</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Indoubt</name>
  <summary>See distributed payments commit, and settle the ones that are stuck</summary>
  <summary xml:lang="zh-CN">观察分布式支付如何提交，并了结滞留的支付</summary>
  <description>
    <p>Indoubt runs a small cluster of payment participants and shows every message, vote, forced write, lock and decision of
    two-phase commit as it happens.</p>
    <ul>
      <li>Operators see what is stuck, grouped by cause, and what would settle it.</li>
      <li>Trainers show one payment slowly: its timeline, its votes, its locks, and what a crash at the worst moment does.</li>
      <li>Support staff find a payment by any reference the customer quotes and learn which choice is safe.</li>
    </ul>
  </description>
  <launchable type="desktop-id">indoubt.desktop</launchable>
  <provides>
    <binary>indoubt</binary>
    <binary>indoubtctl</binary>
    <binary>indoubtd</binary>
  </provides>
  <categories>
    <category>Office</category>
    <category>Finance</category>
  </categories>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.7.0" date="2027-01-09"/>
    <release version="0.6.0" date="2027-01-04"/>
    <release version="0.5.0" date="2026-12-31"/>
    <release version="0.4.0" date="2026-12-29"/>
    <release version="0.1.0" date="2026-11-20"/>
  </releases>
</component>
