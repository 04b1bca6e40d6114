// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/command_words.h"

#include <QStringList>
#include <algorithm>
#include <iterator>

namespace indoubt::console::shell {

namespace {

// Keywords by prefix of the command id. All matching entries apply.
struct CalledSo {
    const char *id, *words;
};
constexpr CalledSo calledSo[] = {
    {"language.", "language settings preferences 语言 设置"},
    {"language.en", "english 英文 英语"},
    {"language.zh_CN", "chinese mandarin simplified 中文 汉语"},
    {"theme.", "theme appearance colors colours settings preferences 主题 颜色 外观 设置"},
    {"theme.dark", "dark mode night 夜间 暗色"},
    {"theme.light", "light mode day 日间 亮色"},
    {"view.", "zoom font text size settings 缩放 字号 设置"},
    {"view.larger", "bigger larger zoom in 放大"},
    {"view.smaller", "smaller zoom out 缩小"},
    {"view.usual", "reset zoom 100% 重置"},
    {"view.full", "full screen fullscreen maximise maximize 全屏"},
    {"zone.", "time zone timezone clock settings 时区 设置"},
    {"person.", "user person switch change log in login sign in name 用户 登录 切换"},
    {"people.",
     "second person two people four eyes dual control approval limit amount force permissions rights users 双人 复核 四眼 审批 限额 第二人 "
     "权限"},
    {"app.preferences", "settings options 设置 选项"},
    {"cluster.open.", "recent context switch cluster 最近 切换 集群"},
    {"cluster.connect", "remote server token context 连接 远程 令牌"},
    {"cluster.new", "create banks 创建 银行"},
    {"cluster.bank", "new participant grow 新增 参与者"},
    {"backup.", "backup 备份"},
    {"statement.", "camt.053 bank reconciliation 对账"},
    {"help.manual", "help documentation docs guide 帮助 文档"},
    {"open.watch", "overview dashboard alerts 概览 告警"},
    {"open.desk", "stuck cases to do 待办 滞留"},
    {"desk.whose.1", "mine 我的"},
    {"open.money", "accounts balances 账户 余额"},
    {"open.admin", "administration settings users banks backups 管理"},
    {"open.lab", "experiments protocols 协议"},
    {"open.lab.lessons", "course class teach scenario 课程 教学 场景"},
    {"open.lab.faults", "crash cut link partition 故障 崩溃 链路"},
    {"sandbox.protocol", "change switch 切换 更换"},
    {"payment.new", "pay transfer send money standing order repeat recurring 转账 汇款 付款"},
    {"payment.file", "pay import upload open file batch 导入 上传 批量"},
    {"payment.note", "comment remark 评论 注释"},
    {"payment.informed", "customer called phone 客户 电话"},
    {"payment.rollback", "rollback abort undo stop force all branches whole 回滚 中止 强制"},
    {"payment.cancel", "stop fraud withdraw 取消 欺诈"},
    {"payment.banks", "forget dismiss damage compensate 清除 补偿"},
    {"payment.commit", "force all branches whole 提交 强制"},
    {"payment.force", "rollback roll back commit heuristic 回滚 提交"},
    {"payments.export", "download save csv excel 下载 另存 表格"},
    {"parked.withdraw", "cancel scheduled 取消 定期"},
    {"copy.ticket", "clipboard 剪贴板"},
    {"time.pause", "halt resume 暂停 继续"},
    {"time.live", "now newest 现在 最新"},
    {"time.go", "jump date history past 跳转 日期 历史"},
    {"time.replay", "play again 重放 播放"},
    {"help.keys", "help keys shortcuts hotkeys keyboard 帮助 快捷键 键盘"},
    {"story.begin", "tutorial first payment introduction help getting started 教程 入门 帮助"},
    {"cluster.settings", "share invite colleague tls background login autostart 共享 邀请 后台 登录"},
    {"app.quit", "exit close 关闭"},
    {"window.tearoff", "detach undock new window 分离 新窗口"},
    {"node.restart.", "start again recover bring back 启动 重新启动 拉起"},
    {"node.crash.", "kill power off 断电 杀死"},
    {"node.pause.", "hang"},
    {"node.resume.", "go on 继续"},
    {"fault.clear", "heal repair reconnect remove faults 修复 恢复 清除故障"},
    {"traffic.", "load generator 负载 压测"},
    {"drill.", "practise practice exercise training 练习 培训"},
    {"report.", "print pdf summary 打印 总结"},
    {"watch.rules", "alarm 警报"},
    {"watch.alerts", "acknowledge mute snooze maintenance severity 静音 维护"},
    {"watch.incidents", "outage impact postmortem history 故障 影响 事故"},
    {"watch.subscriptions", "notification channel mail webhook publish feed broker kafka rabbitmq redis 通知 邮件 发布 消息队列"},
    {"rule.new", "alarm notification threshold 通知 阈值 警报"},
    {"news.list", "hand-over handover news notices notifications messages closed earlier 交接 消息"},
    {"log.audit", "history people orders 审计 历史"},
};

// Commands that only show, write or ask something, and change at most the window's appearance. Any unlisted command counts as acting, so
// omitting a new one makes it harder to run, never easier.
constexpr const char* harmless[] = {"open.",
                                    "view.",
                                    "theme.",
                                    "language.",
                                    "zone.",
                                    "time.",
                                    "help.",
                                    "story.",
                                    "window.",
                                    "person.",
                                    "people.",
                                    "timeline.",
                                    "desk.",
                                    "log.",
                                    "money.",
                                    "news.",
                                    "report.",
                                    "watch.",
                                    "rule.",
                                    "copy.",
                                    "payments.export",
                                    "payment.new",
                                    "payment.file",
                                    "payment.note",
                                    "payment.informed",
                                    "payment.history",
                                    "payment.claim",
                                    "payment.release",
                                    "payment.take",
                                    "file.report",
                                    "file.open",
                                    "find.",
                                    "lessons.",
                                    "statement.",
                                    "books.",
                                    "admin.",
                                    "backup.",
                                    "app.preferences",
                                    "cluster.new",
                                    "cluster.connect",
                                    "cluster.directory"};

}  // namespace

bool commandActs(const QString& id) {
    return std::none_of(std::begin(harmless), std::end(harmless), [&id](const char* one) { return id.startsWith(QLatin1String(one)); });
}

QString commandWords(const QString& id) {
    QStringList words;
    for (const CalledSo& one : calledSo)
        if (id.startsWith(QLatin1String(one.id))) words << QString::fromUtf8(one.words);
    return words.join(u' ');
}

}  // namespace indoubt::console::shell
