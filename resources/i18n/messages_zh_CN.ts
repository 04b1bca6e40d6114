<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>backend</name>
    <message>
        <source>no cluster is connected</source>
        <translation>没有连接集群</translation>
    </message>
    <message>
        <source>suspend node %1</source>
        <translation>挂起节点 %1</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>已拒绝：%1</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 宕机</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1 µs</translation>
    </message>
    <message>
        <source>the server does not answer</source>
        <translation>服务器没有应答</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已执行</translation>
    </message>
    <message>
        <source>decided</source>
        <translation>已决定</translation>
    </message>
    <message>
        <source>rejected 1 payment</source>
        <translation>拒收 1 笔支付</translation>
    </message>
    <message>
        <source>rejected %1 payments</source>
        <translation>拒收 %1 笔支付</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 ×%2</source>
        <translation>%1 ×%2</translation>
    </message>
    <message>
        <source>choose both accounts</source>
        <translation>请选择两个账户</translation>
    </message>
    <message>
        <source>the accounts must differ</source>
        <translation>两个账户必须不同</translation>
    </message>
    <message>
        <source>both accounts must have the same currency</source>
        <translation>两个账户的币种必须相同</translation>
    </message>
    <message>
        <source>the amount must be more than nothing</source>
        <translation>金额必须大于零</translation>
    </message>
    <message>
        <source>the fee must be less than the amount</source>
        <translation>手续费必须小于金额</translation>
    </message>
    <message>
        <source>choose the account that takes the fee</source>
        <translation>请选择收取手续费的账户</translation>
    </message>
    <message>
        <source>whoever pays cannot take the fee: choose another account for it</source>
        <translation>付款方不能收取手续费：请为它选择另一个账户</translation>
    </message>
    <message>
        <source>the fee's account must have the same currency</source>
        <translation>手续费账户的币种必须相同</translation>
    </message>
    <message>
        <source>the story needs three participants with its accounts: start the sandbox with --participants 3 and an empty directory</source>
        <translation>引导故事需要三个参与者及其账户：请以 --participants 3 和空目录启动沙箱</translation>
    </message>
    <message>
        <source>%1; choose another data directory to begin the story with fresh accounts</source>
        <translation>%1；请选择另一个数据目录，以全新账户开始引导故事</translation>
    </message>
    <message>
        <source>desktop: there is no session bus (%1); the cluster has to run in the session of whoever is to see it</source>
        <translation>desktop：没有会话总线（%1）；集群必须运行在要看到它的人的会话中</translation>
    </message>
    <message>
        <source>desktop: nobody shows notifications (%1)</source>
        <translation>desktop：没有程序显示通知（%1）</translation>
    </message>
    <message>
        <source>mail: this system has no program sendmail; install a mail server, such as the package msmtp-mta</source>
        <translation>mail：本系统没有 sendmail 程序；请安装邮件服务器，例如软件包 msmtp-mta</translation>
    </message>
    <message>
        <source>mail: %1</source>
        <translation>mail：%1</translation>
    </message>
    <message>
        <source>mail: %1 cannot be started</source>
        <translation>mail：无法启动 %1</translation>
    </message>
    <message>
        <source>mail: the cluster is stopping</source>
        <translation>mail：集群正在停止</translation>
    </message>
    <message>
        <source>mail: %1 had not taken it after %2 seconds</source>
        <translation>mail：%2 秒后 %1 仍未收下</translation>
    </message>
    <message>
        <source>mail: %1 refused it with exit code %2</source>
        <translation>mail：%1 以退出码 %2 拒绝</translation>
    </message>
    <message>
        <source>mail: %1 was ended by a signal</source>
        <translation>mail：%1 被信号终止</translation>
    </message>
    <message>
        <source>mail: %1 did not read it whole</source>
        <translation>mail：%1 没有读完</translation>
    </message>
    <message>
        <source>webhook: no address is set; `indoubtctl channel set --webhook` sets one</source>
        <translation>webhook：未设置地址；可用 `indoubtctl channel set --webhook` 设置</translation>
    </message>
    <message>
        <source>mail: no address is set; `indoubtctl channel set --mail` sets some</source>
        <translation>mail：未设置地址；可用 `indoubtctl channel set --mail` 设置</translation>
    </message>
    <message>
        <source>this cluster is a restored copy, and its alerts stay in the windows; `indoubtctl channel set --enable` lets them out</source>
        <translation>此集群是恢复出的副本，其告警只在窗口中显示；`indoubtctl channel set --enable` 可启用对外通知</translation>
    </message>
    <message>
        <source>it stands in every window now, and in `indoubtctl alerts`, for some seconds</source>
        <translation>它现在显示在每个窗口和 `indoubtctl alerts` 中，持续几秒</translation>
    </message>
    <message>
        <source>the desktop has shown it</source>
        <translation>桌面已显示</translation>
    </message>
    <message>
        <source>the server at the webhook's address has taken it</source>
        <translation>webhook 地址的服务器已收下</translation>
    </message>
    <message>
        <source>this system's mail program has taken it; whether it arrives shows the mailbox</source>
        <translation>本系统的邮件程序已收下；是否送达要看邮箱</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>"%1" did not reach anybody. %2</source>
        <translation>“%1”没有送达任何人。%2</translation>
    </message>
    <message>
        <source>webhook: the library for HTTP does not start</source>
        <translation>webhook：HTTP 库无法启动</translation>
    </message>
    <message>
        <source>webhook: the cluster is stopping</source>
        <translation>webhook：集群正在停止</translation>
    </message>
    <message>
        <source>webhook: %1</source>
        <translation>webhook：%1</translation>
    </message>
    <message>
        <source>webhook: the server answered %1, which is no success</source>
        <translation>webhook：服务器回答 %1，不是成功</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Indoubt (format %2; this one reads %3); start that version</source>
        <translation>%1 由更新版本的 Indoubt 写成（格式 %2；本版本读 %3）；请启动那个版本</translation>
    </message>
    <message>
        <source>rule "%1": %2</source>
        <translation>规则“%1”：%2</translation>
    </message>
    <message>
        <source>there are %1 rules already; remove one first</source>
        <translation>已有 %1 条规则；请先移除一条</translation>
    </message>
    <message>
        <source>ring: %1</source>
        <translation>ring：%1</translation>
    </message>
    <message>
        <source>changes: "%1" is none of webhook, mail and off</source>
        <translation>changes：“%1”不是 webhook、mail 或 off</translation>
    </message>
    <message>
        <source>no payment ended within %1</source>
        <translation>%1内没有支付结束</translation>
    </message>
    <message>
        <source>%1 % of %2 payments were refused within %3</source>
        <translation>%3内 %2 笔支付中有 %1% 被拒绝</translation>
    </message>
    <message>
        <source>%1 % of %2 payments were refused within %3, %4 of them before they began</source>
        <translation>%3内 %2 笔支付中有 %1% 被拒绝，其中 %4 笔在开始前即被拒绝</translation>
    </message>
    <message>
        <source>nothing was paid within %1</source>
        <translation>%1内没有支付成功</translation>
    </message>
    <message>
        <source>%1 % of %2 payments took longer than %3 within %4</source>
        <translation>%4内 %2 笔支付中有 %1% 用时超过 %3</translation>
    </message>
    <message>
        <source>no payment is open</source>
        <translation>没有未完成的支付</translation>
    </message>
    <message>
        <source>the oldest open payment began %1 ago</source>
        <translation>最早的未完成支付始于 %1前</translation>
    </message>
    <message>
        <source>%1 in %2 payments within %3</source>
        <translation>%3内 %2 笔支付共 %1</translation>
    </message>
    <message>
        <source>%1 payments ended within %2</source>
        <translation>%2内有 %1 笔支付结束</translation>
    </message>
    <message>
        <source>a payment is open for longer than %1</source>
        <translation>有支付超过 %1 仍未完成</translation>
    </message>
    <message>
        <source>when: "%1" %2</source>
        <translation>when：“%1”%2</translation>
    </message>
    <message>
        <source>"%1" is no way to ring; there are window, desktop, webhook and mail</source>
        <translation>“%1”不是通知方式；有 window、desktop、webhook 和 mail</translation>
    </message>
    <message>
        <source>is no limit; write refused&gt;20%, took&gt;2s, age&gt;10m, amount&gt;100000 EUR or count&gt;1000</source>
        <translation>不是限值；请写 refused&gt;20%、took&gt;2s、age&gt;10m、amount&gt;100000 EUR 或 count&gt;1000</translation>
    </message>
    <message>
        <source>needs a share below 100 %: refused&gt;20%</source>
        <translation>需要低于 100% 的比例：refused&gt;20%</translation>
    </message>
    <message>
        <source>needs a time with its unit: 500ms, 2s, 10m or 1h</source>
        <translation>需要带单位的时间：500ms、2s、10m 或 1h</translation>
    </message>
    <message>
        <source>needs an amount of money: %1</source>
        <translation>需要金额：%1</translation>
    </message>
    <message>
        <source>needs a whole number: count&gt;1000</source>
        <translation>需要整数：count&gt;1000</translation>
    </message>
    <message>
        <source>name: a rule needs one, such as "many refusals"</source>
        <translation>name：规则需要名称，例如“many refusals”</translation>
    </message>
    <message>
        <source>name: has %1 bytes, at most %2 are allowed</source>
        <translation>name：有 %1 字节，最多允许 %2 字节</translation>
    </message>
    <message>
        <source>name: has to be one line of text</source>
        <translation>name：必须是一行文字</translation>
    </message>
    <message>
        <source>filter: %1</source>
        <translation>filter：%1</translation>
    </message>
    <message>
        <source>filter: asks for events, and a rule counts payments</source>
        <translation>filter：问的是事件，而规则统计的是支付</translation>
    </message>
    <message>
        <source>filter: "%1" depends on when or by whom it is asked; for how long is what a limit says: age&gt;10m</source>
        <translation>filter：“%1”取决于何时或由谁来问；多长时间由限值说明：age&gt;10m</translation>
    </message>
    <message>
        <source>filter: has more than %1 bytes</source>
        <translation>filter：超过 %1 字节</translation>
    </message>
    <message>
        <source>filter: has to be one line of text</source>
        <translation>filter：必须是一行文字</translation>
    </message>
    <message>
        <source>within: a rule looks at 10 seconds to 24 hours, not at %1 seconds</source>
        <translation>within：规则查看 10 秒到 24 小时，而不是 %1 秒</translation>
    </message>
    <message>
        <source>webhook: needs an address that begins with http:// or https://, without blanks</source>
        <translation>webhook：需要以 http:// 或 https:// 开头、不含空格的地址</translation>
    </message>
    <message>
        <source>mail: "%1" is no address; write one like ops@example.org</source>
        <translation>mail：“%1”不是地址；请写成 ops@example.org 这样</translation>
    </message>
    <message>
        <source>mail: at most 20 addresses are kept; use a list at your mail server</source>
        <translation>mail：最多保留 20 个地址；请使用邮件服务器上的列表</translation>
    </message>
    <message>
        <source>Many refusals</source>
        <translation>拒绝过多</translation>
    </message>
    <message>
        <source>Open for long</source>
        <translation>长时间未了结</translation>
    </message>
    <message>
        <source>Slow payments</source>
        <translation>支付缓慢</translation>
    </message>
    <message>
        <source>it is a number that a spreadsheet has shortened</source>
        <translation>这是被电子表格缩短的数字</translation>
    </message>
    <message>
        <source>it has %1 characters, and an IBAN of %2 has %3</source>
        <translation>它有 %1 个字符，而 %2 的 IBAN 有 %3 个</translation>
    </message>
    <message>
        <source>its check digits are wrong</source>
        <translation>校验位不对</translation>
    </message>
    <message>
        <source>cannot read %1: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>cannot open %1: %2</source>
        <translation>无法打开 %1：%2</translation>
    </message>
    <message>
        <source>%1 is larger than the limit of %2</source>
        <translation>%1 超过了 %2 的大小上限</translation>
    </message>
    <message>
        <source>%1 is a directory, not a file</source>
        <translation>%1 是目录，不是文件</translation>
    </message>
    <message>
        <source>%1 has a line longer than the limit of %2</source>
        <translation>%1 中有一行超过了 %2 的长度上限</translation>
    </message>
    <message>
        <source>the disk is full; free some space</source>
        <translation>磁盘已满；请腾出空间</translation>
    </message>
    <message>
        <source>your disk quota is used up; delete files of yours there, or ask for a larger quota</source>
        <translation>您的磁盘配额已用尽；请删除那里的文件，或申请更大的配额</translation>
    </message>
    <message>
        <source>no file of this process may become that large; start it with a higher limit (ulimit -f, or LimitFSIZE= of a service)</source>
        <translation>本进程的文件不可以这么大；请以更高的限制启动（ulimit -f，或服务的 LimitFSIZE=）</translation>
    </message>
    <message>
        <source>%1 ns</source>
        <translation>%1 ns</translation>
    </message>
    <message>
        <source>%1 us</source>
        <translation>%1 µs</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 分 %2 秒</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 小时 %2 分</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 天</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 天 %2 小时</translation>
    </message>
    <message>
        <source>a node name has 1 to 8 characters, got "%1"</source>
        <translation>节点名称有 1 到 8 个字符，而不是“%1”</translation>
    </message>
    <message>
        <source>a node name has only letters, digits and '-', got "%1"</source>
        <translation>节点名称只含字母、数字和“-”，而不是“%1”</translation>
    </message>
    <message>
        <source>an xid has 40 hexadecimal digits (32 in an older cluster), got "%1"</source>
        <translation>xid 有 40 个十六进制数字（较旧的集群为 32 个），而收到的是“%1”</translation>
    </message>
    <message>
        <source>no coordinator has issued the xid "%1"</source>
        <translation>没有协调者签发过 xid “%1”</translation>
    </message>
    <message>
        <source>%1 is no currency any more; %2 took its place</source>
        <translation>%1 已不再是货币；由 %2 取代</translation>
    </message>
    <message>
        <source>"%1" is not an ISO 4217 currency code such as EUR, JPY or KWD</source>
        <translation>“%1”不是 ISO 4217 币种代码，例如 EUR、JPY 或 KWD</translation>
    </message>
    <message>
        <source>the amount %1 is not a plain decimal number such as 120.00</source>
        <translation>金额 %1 不是像 120.00 这样的普通十进制数</translation>
    </message>
    <message>
        <source>the amount %1 has more decimals than %2 allows (%3)</source>
        <translation>金额 %1 的小数位多于 %2 所允许的（%3）</translation>
    </message>
    <message>
        <source>the amount %1 is too large</source>
        <translation>金额 %1 过大</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 和 %2</translation>
    </message>
    <message>
        <source>%1; if thousands are meant, write %2</source>
        <translation>%1；若指千位，请写 %2</translation>
    </message>
    <message>
        <source>%1 can be read in two ways: write %2 or %3</source>
        <translation>%1 有两种读法：请写 %2 或 %3</translation>
    </message>
    <message>
        <source>no cluster of this user is known at %1; is the address right? For another one, name the file with its token: --token-file or INDOUBT_TOKEN_FILE</source>
        <translation>%1 处没有该用户已知的集群；地址正确吗？若是其他集群，请用 --token-file 或 INDOUBT_TOKEN_FILE 指明其令牌文件</translation>
    </message>
    <message>
        <source>the token of %1: %2</source>
        <translation>%1 的令牌：%2</translation>
    </message>
    <message>
        <source>at %1 listens a program of another user: it is not shown the token; is your cluster still running there?</source>
        <translation>%1 处监听的是其他用户的程序：不会向它出示令牌；您的集群还在那里运行吗？</translation>
    </message>
    <message>
        <source>the program is closing</source>
        <translation>程序正在关闭</translation>
    </message>
    <message>
        <source>nobody waits for the answer any more</source>
        <translation>已没有人等待答复</translation>
    </message>
    <message>
        <source>the program closed before the answer came</source>
        <translation>答复到来之前程序已关闭</translation>
    </message>
    <message>
        <source>the answer of %1 broke off; try again</source>
        <translation>%1 的答复中断了；请重试</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 个</translation>
    </message>
    <message>
        <source>no account '%1' is known here</source>
        <translation>这里不知道账户“%1”</translation>
    </message>
    <message>
        <source>account %1 is closed already</source>
        <translation>账户 %1 已经关闭</translation>
    </message>
    <message>
        <source>%1 is the bank's own account, and is never closed: payments and settlement need it</source>
        <translation>%1 是银行自己的账户，永不销户：支付和结算都需要它</translation>
    </message>
    <message>
        <source>account %1 is frozen and cannot be closed; unfreeze it first</source>
        <translation>账户 %1 已冻结，无法关闭；请先解冻</translation>
    </message>
    <message>
        <source>account %1 is %2 below zero; that has to be paid back before it is closed</source>
        <translation>账户 %1 透支 %2；还清后才能关闭</translation>
    </message>
    <message>
        <source>account %1 cannot get its own money; name another one</source>
        <translation>账户 %1 不能接收自己的余额；请指定另一账户</translation>
    </message>
    <message>
        <source>account %1 is kept in %2, and %3 in %4</source>
        <translation>账户 %1 的币种是 %2，而 %3 的币种是 %4</translation>
    </message>
    <message>
        <source>account %1 is %2, and takes no money</source>
        <translation>账户 %1 状态为“%2”，不能收款</translation>
    </message>
    <message>
        <source>account %1 has %2; name the account that is to get it</source>
        <translation>账户 %1 还有 %2；请指定接收余额的账户</translation>
    </message>
    <message>
        <source>what is left could not be paid to %1: %2; the account is closing, and nothing else comes or goes</source>
        <translation>余额未能付给 %1：%2；账户正在关闭，没有其他收付</translation>
    </message>
    <message>
        <source>account %1 is closing, and takes and pays nothing new. %2. Close it again once that is over</source>
        <translation>账户 %1 正在关闭，不再有新的收付。%2。结束后请再次关闭</translation>
    </message>
    <message>
        <source>Under way: %1</source>
        <translation>正在进行：%1</translation>
    </message>
    <message>
        <source>the service sent something this program cannot read: %1</source>
        <translation>服务发来了本程序无法读取的内容：%1</translation>
    </message>
    <message>
        <source>no cluster answers at %1; is it running? (%2)</source>
        <translation>%1 处没有集群应答；它在运行吗？（%2）</translation>
    </message>
    <message>
        <source>the cluster at %1 went away; what was under way is answered by asking again</source>
        <translation>%1 处的集群已离开；正在进行的操作请再次询问即可得知</translation>
    </message>
    <message>
        <source>the cluster at %1 runs an older version, which cannot do this; start it with this one</source>
        <translation>%1 处的集群运行的是较旧的版本，无法做到；请用此版本启动它</translation>
    </message>
    <message>
        <source>the call to %1 could not be made, or its answer not be read: one of its texts may be no UTF-8</source>
        <translation>无法调用 %1，或无法读取其答复：其中某个文本可能不是 UTF-8</translation>
    </message>
    <message>
        <source>%1 did not answer in time; whether the call was carried out is not known</source>
        <translation>%1 没有及时应答；是否已执行尚不可知</translation>
    </message>
    <message>
        <source>the log of %1 could not be read to its end: %2</source>
        <translation>%1 的日志未能读完：%2</translation>
    </message>
    <message>
        <source>this cluster runs an older version that cannot match exactly; name the payment by its XID</source>
        <translation>此集群运行的旧版本不支持精确匹配；请用 XID 指定支付</translation>
    </message>
    <message>
        <source>this cluster runs an older version, which cannot remind anybody; leave out the time to look again, or start it with this one</source>
        <translation>此集群运行的是较旧的版本，无法提醒任何人；请不填再次查看的时间，或用此版本启动它</translation>
    </message>
    <message>
        <source>this cluster runs an older version, which cannot list orders; start it with this one</source>
        <translation>此集群运行的是较旧的版本，无法列出指令；请用此版本启动它</translation>
    </message>
    <message>
        <source>only the coordinator's service was asked</source>
        <translation>仅查询了协调者所在的服务</translation>
    </message>
    <message>
        <source>the services named with --connect belong to different clusters (%1 and %2); name those of one cluster</source>
        <translation>用 --connect 指明的服务属于不同的集群（%1 和 %2）；请指明同一个集群的服务</translation>
    </message>
    <message>
        <source>none of the %1 services that were named hosts node %2</source>
        <translation>指明的 %1 个服务都没有节点 %2</translation>
    </message>
    <message>
        <source>none of the services that were named answers</source>
        <translation>指明的服务都没有应答</translation>
    </message>
    <message>
        <source>no service that was named hosts it</source>
        <translation>指明的服务都没有它</translation>
    </message>
    <message>
        <source>'%1' fits more than one payment: %2, %3</source>
        <translation>“%1”与不止一笔支付相符：%2、%3</translation>
    </message>
    <message>
        <source>'%1' exists at %2 and %3; ask the service of one of them</source>
        <translation>“%1”在 %2 和 %3 都存在；请向其中一个的服务查询</translation>
    </message>
    <message>
        <source>the account %1 is at %2 already</source>
        <translation>账户 %1 已存在于 %2</translation>
    </message>
    <message>
        <source>the account %1 cannot be opened: %2</source>
        <translation>无法开立账户 %1：%2</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>this source cannot look up payments</source>
        <translation>此数据源不支持查找支付</translation>
    </message>
    <message>
        <source>this source cannot summarise a time range</source>
        <translation>此数据源无法汇总时间范围</translation>
    </message>
    <message>
        <source>this cluster knows no people</source>
        <translation>此集群不认识任何人员</translation>
    </message>
    <message>
        <source>the search index of the service is behind</source>
        <translation>服务的搜索索引尚未追上</translation>
    </message>
    <message>
        <source>this cluster runs an older version, which lists payments only newest first and without is:mine or is:watched</source>
        <translation>此集群运行的是旧版本，只能按从新到旧列出支付，且不支持 is:mine 和 is:watched</translation>
    </message>
    <message>
        <source>the service did not finish its search</source>
        <translation>服务未完成搜索</translation>
    </message>
    <message>
        <source>the export was interrupted</source>
        <translation>导出已中断</translation>
    </message>
    <message>
        <source>the cluster has not told all of its state</source>
        <translation>集群尚未说明其全部状态</translation>
    </message>
    <message>
        <source>the cluster has not told all of its state: %1</source>
        <translation>集群尚未说明其全部状态：%1</translation>
    </message>
    <message>
        <source>nothing was paid, and the session was closed before it was tried again</source>
        <translation>没有付款，会话在重试之前已关闭</translation>
    </message>
    <message>
        <source>%1, tried %2 times</source>
        <translation>%1，已尝试 %2 次</translation>
    </message>
    <message>
        <source>there are no alert rules here; they need a running cluster</source>
        <translation>这里没有告警规则；它们需要正在运行的集群</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有应答</translation>
    </message>
    <message>
        <source>the connection to %1 broke</source>
        <translation>与 %1 的连接已断开</translation>
    </message>
    <message>
        <source>the cluster at %1 did not say in time what was paid before</source>
        <translation>%1 处的集群没有及时说明以前付过哪些款</translation>
    </message>
    <message>
        <source>the session is being closed</source>
        <translation>会话正在关闭</translation>
    </message>
    <message>
        <source>the stream to %1 did not open</source>
        <translation>到 %1 的数据流没有打开</translation>
    </message>
    <message>
        <source>banks do not settle here; that needs a running cluster</source>
        <translation>这里没有银行结算；需要运行中的集群</translation>
    </message>
    <message>
        <source>the daemon is too old for incident and shift reports; upgrade it</source>
        <translation>守护进程版本过旧，不支持事故报告和班次报告；请升级</translation>
    </message>
    <message>
        <source>the summary cannot be read: %1 %2</source>
        <translation>无法读取汇总：%1 %2</translation>
    </message>
    <message>
        <source>there are no payment types here; they need a running cluster</source>
        <translation>这里没有支付类型；需要运行中的集群</translation>
    </message>
    <message>
        <source>%1; %2 was first: %3</source>
        <translation>%1；%2 抢先一步：%3</translation>
    </message>
    <message>
        <source>it was committed by then</source>
        <translation>届时已提交</translation>
    </message>
    <message>
        <source>it was aborted by then</source>
        <translation>届时已中止</translation>
    </message>
    <message>
        <source>it was aborted by then: %1</source>
        <translation>届时已中止：%1</translation>
    </message>
    <message>
        <source>not tried</source>
        <translation>未尝试</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>done in part</source>
        <translation>部分完成</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>changed since</source>
        <translation>此后已有变化</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>it is committed, nothing is left to do</source>
        <translation>它已提交，无需再做任何事</translation>
    </message>
    <message>
        <source>it is aborted, nothing is left to do</source>
        <translation>它已中止，无需再做任何事</translation>
    </message>
    <message>
        <source>nobody waits for an answer: no branch is in doubt, and no decision is under way</source>
        <translation>没有人在等待应答：没有存疑的分支，也没有在途的决定</translation>
    </message>
    <message>
        <source>it can be told once %1 can be reached</source>
        <translation>一旦能联系到 %1，即可通知</translation>
    </message>
    <message>
        <source>nobody has claimed it: there is nothing to release</source>
        <translation>没有人认领它：无需取消认领</translation>
    </message>
    <message>
        <source>you have claimed it already</source>
        <translation>您已认领它</translation>
    </message>
    <message>
        <source>%1 has claimed it</source>
        <translation>%1 已认领它</translation>
    </message>
    <message>
        <source>a branch of it was forced: it has to be looked at by itself</source>
        <translation>它有一个分支被强制了结果：须单独查看</translation>
    </message>
    <message>
        <source>filter: say which payments are meant, for example state:in-doubt</source>
        <translation>filter：请说明指的是哪些支付，例如 state:in-doubt</translation>
    </message>
    <message>
        <source>given up while payments were looked for</source>
        <translation>在查找支付时放弃</translation>
    </message>
    <message>
        <source>the finished payments could not be counted</source>
        <translation>无法统计已结束的支付</translation>
    </message>
    <message>
        <source>it is a full card number, which is never stored; give the account number or an alias such as card:4471</source>
        <translation>这是完整卡号，不会被保存；请提供账号或别名，例如 card:4471</translation>
    </message>
    <message>
        <source>no account has this alias</source>
        <translation>没有账户使用此别名</translation>
    </message>
    <message>
        <source>it stands for %1, which is not at the bank %2</source>
        <translation>它代表 %1，而该账户不在银行 %2</translation>
    </message>
    <message>
        <source>it looks like an IBAN, but %1; if it is none, name its bank</source>
        <translation>看起来像 IBAN，但%1；如果不是，请写明其银行</translation>
    </message>
    <message>
        <source>the file has accounts with this number at several banks (%1); name the bank here too</source>
        <translation>文件中有多家银行的账户使用此账号（%1）；请在此处也写明银行</translation>
    </message>
    <message>
        <source>%1: %2: %3</source>
        <translation>%1：%2：%3</translation>
    </message>
    <message>
        <source>the debtor's account %1</source>
        <translation>付款方账户 %1</translation>
    </message>
    <message>
        <source>the creditor's account %1</source>
        <translation>收款方账户 %1</translation>
    </message>
    <message>
        <source>it depends on other payments, and may be rejected: %1</source>
        <translation>结果取决于其他支付，可能被拒绝：%1</translation>
    </message>
    <message>
        <source>the banks' clearing accounts could not be read</source>
        <translation>无法读取各银行的清算账户</translation>
    </message>
    <message>
        <source>node %1 is not up, so the result cannot be predicted</source>
        <translation>节点 %1 未运行，无法预测结果</translation>
    </message>
    <message>
        <source>the execution time %1 may still be ahead, and payments are scheduled only by day; import the file again after that time, or remove the time to pay now</source>
        <translation>执行时间 %1 可能尚未到，而支付只能按日预约；请在该时间之后重新导入，或删除时间以立即支付</translation>
    </message>
    <message>
        <source>an equal payment is scheduled and will be paid on %1 unless you cancel it; this row is rejected: %2</source>
        <translation>已有一笔相同的预约支付，除非取消，否则将于 %1 支付；本行被拒绝：%2</translation>
    </message>
    <message>
        <source>whether the file was paid before cannot be told, so nothing was paid: %1</source>
        <translation>无法判断文件此前是否支付过，因此没有支付任何款项：%1</translation>
    </message>
    <message>
        <source>no answer (%1); importing the file again is safe</source>
        <translation>没有回应（%1）；再次导入文件是安全的</translation>
    </message>
    <message>
        <source>paid before</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>not decided yet; see `indoubtctl tx show %1`</source>
        <translation>尚未决定；请查看 `indoubtctl tx show %1`</translation>
    </message>
    <message>
        <source>paid too, though end-to-end id, parties and amount are those of %1</source>
        <translation>也会支付，尽管端到端标识、双方和金额与%1相同</translation>
    </message>
    <message>
        <source>opening accounts at %1: %2</source>
        <translation>在 %1 开立账户：%2</translation>
    </message>
    <message>
        <source>the import was stopped before; importing the file again pays it</source>
        <translation>导入在此之前已停止；再次导入文件即可支付</translation>
    </message>
    <message>
        <source>no answer for %1 s; importing the file again is safe</source>
        <translation>%1 秒没有回应；再次导入文件是安全的</translation>
    </message>
    <message>
        <source>no participant for an account without BIC; the mapping has default=refuse</source>
        <translation>没有 BIC 的账户没有对应的参与者；映射中为 default=refuse</translation>
    </message>
    <message>
        <source>no participant for BIC %1; the mapping has default=refuse</source>
        <translation>BIC %1 没有对应的参与者；映射中为 default=refuse</translation>
    </message>
    <message>
        <source>no account %1: %2 (%3)</source>
        <translation>没有账户 %1：%2（%3）</translation>
    </message>
    <message>
        <source>debtor and creditor are the same account</source>
        <translation>付款方和收款方是同一账户</translation>
    </message>
    <message>
        <source>execution date %1 is past: paid today</source>
        <translation>执行日期 %1 已过：今天支付</translation>
    </message>
    <message>
        <source>paid when its day begins, not at %1</source>
        <translation>在执行日开始时支付，而不是在 %1</translation>
    </message>
    <message>
        <source>the cluster runs an older version, which cannot tell what other files have paid, so nothing was paid: restart it with the indoubtd of this version, or import with the indoubtctl that came with it</source>
        <translation>集群运行的是旧版本，无法判断其他文件支付过什么，因此没有支付任何款项：请用此版本的 indoubtd 重新启动它，或用它自带的 indoubtctl 导入</translation>
    </message>
    <message>
        <source>"%1" is no participant; there are %2</source>
        <translation>“%1”不是参与者；现有 %2</translation>
    </message>
    <message>
        <source>mapping, line %1: %2</source>
        <translation>映射文件第 %1 行：%2</translation>
    </message>
    <message>
        <source>"%1" is not a rule; write BIC=NODE, or default=hash, default=NODE or default=refuse</source>
        <translation>“%1”不是规则；请写 BIC=NODE，或 default=hash、default=NODE、default=refuse</translation>
    </message>
    <message>
        <source>"%1" does not have the form of a BIC (8 or 11 characters)</source>
        <translation>“%1”不符合 BIC 的格式（8 或 11 个字符）</translation>
    </message>
    <message>
        <source>%1 of its payments are not decided: it sends no more until one of them is, so that a stopped cluster is not buried in payments</source>
        <translation>其中 %1 笔支付尚未决定：在有一笔得到决定之前不再发送，以免停下的集群被支付淹没</translation>
    </message>
    <message>
        <source>%1 of its payments are decided and not booked everywhere: until some are, it sends one a second at most</source>
        <translation>其中 %1 笔支付已决定但尚未在各处入账：在部分入账之前，每秒最多发送一笔</translation>
    </message>
    <message>
        <source>made by</source>
        <translation>经办人</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>prepared at</source>
        <translation>准备于</translation>
    </message>
    <message>
        <source>since</source>
        <translation>自</translation>
    </message>
    <message>
        <source>for so long</source>
        <translation>已持续</translation>
    </message>
    <message>
        <source>took</source>
        <translation>用时</translation>
    </message>
    <message>
        <source>how it is to end</source>
        <translation>应如何结束</translation>
    </message>
    <message>
        <source>why so</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>would settle it</source>
        <translation>可由此了结</translation>
    </message>
    <message>
        <source>worked on by</source>
        <translation>处理人</translation>
    </message>
    <message>
        <source>look at it again</source>
        <translation>再次查看</translation>
    </message>
    <message>
        <source>its name in this program</source>
        <translation>在本程序中的名称</translation>
    </message>
    <message>
        <source>environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Its id there</source>
        <translation>在该处的标识</translation>
    </message>
    <message>
        <source>wrote down COMMIT</source>
        <translation>记下了 COMMIT</translation>
    </message>
    <message>
        <source>wrote down COMMIT: %1</source>
        <translation>记下了 COMMIT：%1</translation>
    </message>
    <message>
        <source>wrote down ROLLBACK</source>
        <translation>记下了 ROLLBACK</translation>
    </message>
    <message>
        <source>wrote down ROLLBACK: %1</source>
        <translation>记下了 ROLLBACK：%1</translation>
    </message>
    <message>
        <source>At the servers</source>
        <translation>服务器上</translation>
    </message>
    <message>
        <source>What</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>Says</source>
        <translation>所述</translation>
    </message>
    <message>
        <source>has it prepared</source>
        <translation>已准备</translation>
    </message>
    <message>
        <source>has committed it</source>
        <translation>已提交它</translation>
    </message>
    <message>
        <source>has rolled it back</source>
        <translation>已回滚它</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>Its manager's name for it</source>
        <translation>管理器所用的名称</translation>
    </message>
    <message>
        <source>Made by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>At</source>
        <translation>位于</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现状</translation>
    </message>
    <message>
        <source>After</source>
        <translation>历时</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>另有 %1 笔。</translation>
    </message>
    <message>
        <source>Nothing is stuck now.</source>
        <translation>现在没有滞留。</translation>
    </message>
    <message>
        <source>1 transaction is stuck now.</source>
        <translation>现在有 1 笔事务滞留。</translation>
    </message>
    <message>
        <source>%1 transactions are stuck now.</source>
        <translation>现在有 %1 笔事务滞留。</translation>
    </message>
    <message>
        <source>1 was settled in this time.</source>
        <translation>此期间了结了 1 笔。</translation>
    </message>
    <message>
        <source>%1 were settled in this time.</source>
        <translation>此期间了结了 %1 笔。</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>The server %1 cannot be checked, so more transactions may be stuck there.</source>
        <translation>无法检查服务器 %1，那里可能还有滞留的事务。</translation>
    </message>
    <message>
        <source>something was wrong</source>
        <translation>有故障的时段</translation>
    </message>
    <message>
        <source>Each bar stands for %1.</source>
        <translation>每根柱代表 %1。</translation>
    </message>
    <message>
        <source>Each bar stands for %1, the last one for %2.</source>
        <translation>每根柱代表 %1，最后一根代表 %2。</translation>
    </message>
    <message>
        <source>Payments by outcome</source>
        <translation>按结果统计的支付</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>aborted</source>
        <translation>已中止</translation>
    </message>
    <message>
        <source>Committed: %1, aborted: %2, from %3 until %4.</source>
        <translation>已提交 %1 笔，已中止 %2 笔，时段 %3 至 %4。</translation>
    </message>
    <message>
        <source>1 committed payment has not been posted at all participants yet.</source>
        <translation>1 笔已提交的支付尚未在所有参与者处入账。</translation>
    </message>
    <message>
        <source>%1 committed payments have not been posted at all participants yet.</source>
        <translation>%1 笔已提交的支付尚未在所有参与者处入账。</translation>
    </message>
    <message>
        <source>How long commits took</source>
        <translation>提交用时</translation>
    </message>
    <message>
        <source>half of them at most</source>
        <translation>半数不超过</translation>
    </message>
    <message>
        <source>99 of 100 at most</source>
        <translation>99% 不超过</translation>
    </message>
    <message>
        <source>Commit latency: median %1, p99 %2.</source>
        <translation>提交延迟：中位数 %1，p99 %2。</translation>
    </message>
    <message>
        <source>The slowest commit finished at %1 and took %2.</source>
        <translation>最慢的提交于 %1 完成，耗时 %2。</translation>
    </message>
    <message>
        <source>Percentiles come from a histogram and are rounded up to two significant digits.</source>
        <translation>百分位数来自直方图，向上取整到两位有效数字。</translation>
    </message>
    <message>
        <source>an unknown amount</source>
        <translation>未知金额</translation>
    </message>
    <message>
        <source>How they stand now</source>
        <translation>现状</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付数</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>What was wrong</source>
        <translation>故障原因</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>持续中</translation>
    </message>
    <message>
        <source>And %1 more, for which fewer payments waited.</source>
        <translation>另有 %1 项，等待它们的支付较少。</translation>
    </message>
    <message>
        <source>1 payment waited for more than one of these, and counts for each.</source>
        <translation>1 笔支付等待了其中不止一项，在每一项中都计入。</translation>
    </message>
    <message>
        <source>%1 payments waited for more than one of these, and count for each.</source>
        <translation>%1 笔支付等待了其中不止一项，在每一项中都计入。</translation>
    </message>
    <message>
        <source>Some of it began earlier or went on later; only payments of this time are counted.</source>
        <translation>其中有些开始得更早或持续得更久；这里只统计这段时间内的支付。</translation>
    </message>
    <message>
        <source>The logs show no problem that lasted more than two seconds.</source>
        <translation>日志中没有持续超过两秒的问题。</translation>
    </message>
    <message>
        <source>Payments that had to wait</source>
        <translation>受影响而等待的支付</translation>
    </message>
    <message>
        <source>These took more than two seconds or were forced. Faster aborts are not included.</source>
        <translation>这些支付耗时超过两秒或被强制处理；更快中止的支付不计入。</translation>
    </message>
    <message>
        <source>One by one</source>
        <translation>逐笔</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>From</source>
        <translation>付款方</translation>
    </message>
    <message>
        <source>To</source>
        <translation>收款方</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Begun</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>%1 more are not shown. Forced payments are listed first, followed by open ones.</source>
        <translation>另有 %1 笔未显示。被强制了结的支付排在最前，其次是未了结的支付。</translation>
    </message>
    <message>
        <source>No payment took more than two seconds or was forced.</source>
        <translation>没有支付耗时超过两秒或被强制了结。</translation>
    </message>
    <message>
        <source>1 payment of %1 took more than two seconds or was forced.</source>
        <translation>1 笔金额为 %1 的支付耗时超过两秒或被强制了结。</translation>
    </message>
    <message>
        <source>%1 payments of %2 took more than two seconds or were forced.</source>
        <translation>%1 笔共 %2 的支付耗时超过两秒或被强制了结。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced against the decision: damage of %2.</source>
        <translation>1 笔支付（金额 %1）被强制了结，与决定相反：差错 %2。</translation>
    </message>
    <message>
        <source>%1 payments of %2 were forced against the decision: damage of %3.</source>
        <translation>%1 笔支付（金额 %2）被强制了结，与决定相反：差错 %3。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced against the decision; the damage has been compensated.</source>
        <translation>1 笔金额为 %1 的支付被强制了结且与决定相反；差错已补偿。</translation>
    </message>
    <message>
        <source>%1 payments of %2 were forced against the decision; the damage has been compensated.</source>
        <translation>%1 笔共 %2 的支付被强制了结且与决定相反；差错已补偿。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced; it is not yet known whether this caused damage.</source>
        <translation>1 笔金额为 %1 的支付被强制了结；尚不清楚是否造成差错。</translation>
    </message>
    <message>
        <source>%1 payments of %2 were forced; it is not yet known whether this caused damage.</source>
        <translation>%1 笔共 %2 的支付被强制了结；尚不清楚是否造成差错。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced, without damage.</source>
        <translation>1 笔支付（金额 %1）被强制了结，没有差错。</translation>
    </message>
    <message>
        <source>%1 payments of %2 were forced, without damage.</source>
        <translation>%1 笔支付（金额 %2）被强制了结，没有差错。</translation>
    </message>
    <message>
        <source>nothing was wrong</source>
        <translation>一切正常</translation>
    </message>
    <message>
        <source>1 thing was still wrong</source>
        <translation>仍有 1 项故障</translation>
    </message>
    <message>
        <source>%1 things were still wrong</source>
        <translation>仍有 %1 项故障</translation>
    </message>
    <message>
        <source>No decision to commit was made in this time.</source>
        <translation>这段时间内没有作出任何提交决定。</translation>
    </message>
    <message>
        <source>Longest time without a commit decision: %1, starting at %2.</source>
        <translation>没有提交决定的最长时段：%1，始于 %2。</translation>
    </message>
    <message>
        <source>reason unknown</source>
        <translation>原因未知</translation>
    </message>
    <message>
        <source>Payments that began in this time</source>
        <translation>此时段内开始的支付</translation>
    </message>
    <message>
        <source>not carried out: %1</source>
        <translation>未执行：%1</translation>
    </message>
    <message>
        <source>open</source>
        <translation>未了结</translation>
    </message>
    <message>
        <source>These counts and sums are lower bounds.</source>
        <translation>这些笔数和合计是下限。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>at its end</source>
        <translation>结束时</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Shift</source>
        <translation>班次</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>begun at</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>the decision is %1, and the other way was forced at %2</source>
        <translation>决定是 %1，而 %2 被强制为相反结果</translation>
    </message>
    <message>
        <source>wrong there</source>
        <translation>该处差额</translation>
    </message>
    <message>
        <source>advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>next step, which forces nothing</source>
        <translation>下一步（不强制任何结果）</translation>
    </message>
    <message>
        <source>tell the customer</source>
        <translation>告知客户</translation>
    </message>
    <message>
        <source>the customer was told</source>
        <translation>已告知客户</translation>
    </message>
    <message>
        <source>told by</source>
        <translation>告知人</translation>
    </message>
    <message>
        <source>aborted because</source>
        <translation>中止原因</translation>
    </message>
    <message>
        <source>waits because</source>
        <translation>等待原因</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>also open for this payer</source>
        <translation>该付款方另有未了结</translation>
    </message>
    <message>
        <source>payer</source>
        <translation>付款方</translation>
    </message>
    <message>
        <source>payee</source>
        <translation>收款方</translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>execution date</source>
        <translation>执行日期</translation>
    </message>
    <message>
        <source>reason code</source>
        <translation>原因代码</translation>
    </message>
    <message>
        <source>remark on it</source>
        <translation>附言</translation>
    </message>
    <message>
        <source>status in pain.002</source>
        <translation>pain.002 状态</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>was forced: %1</source>
        <translation>被强制：%1</translation>
    </message>
    <message>
        <source>was forced to COMMIT by %1</source>
        <translation>被强制 COMMIT，由 %1</translation>
    </message>
    <message>
        <source>was forced to ROLLBACK by %1</source>
        <translation>被强制 ROLLBACK，由 %1</translation>
    </message>
    <message>
        <source>was compensated by %1</source>
        <translation>已补偿，由 %1</translation>
    </message>
    <message>
        <source>said NO</source>
        <translation>答复 NO</translation>
    </message>
    <message>
        <source>said NO: %1</source>
        <translation>答复 NO：%1</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>began it</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>said YES</source>
        <translation>答复 YES</translation>
    </message>
    <message>
        <source>decided %1</source>
        <translation>决定 %1</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>Read at</source>
        <translation>读取时间</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>branch</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>never</source>
        <translation>从未</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Leg</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>Booking</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>not booked</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>booked</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>expected</source>
        <translation>预计入账</translation>
    </message>
    <message>
        <source>moves nothing</source>
        <translation>不动用资金</translation>
    </message>
    <message>
        <source>nothing is known of this payment any more: no node in reach has a record of it</source>
        <translation>已无从得知这笔支付：可联系的节点都没有它的记录</translation>
    </message>
    <message>
        <source>What befell the nodes meanwhile could not be read.</source>
        <translation>无法读取这期间各节点的遭遇。</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>as of</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>made for</source>
        <translation>报告对象</translation>
    </message>
    <message>
        <source>Account numbers are shortened.</source>
        <translation>账号已缩写。</translation>
    </message>
    <message>
        <source>from</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>until</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>What %1 alone knows since %2 is missing here: it was not reached.</source>
        <translation>此处缺少自 %2 以来仅 %1 所知的内容：当时无法联系它。</translation>
    </message>
    <message>
        <source>What %1 alone knows is missing here: it was not reached.</source>
        <translation>此处缺少仅 %1 所知的内容：当时无法联系它。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>经过</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>Only the last %1 of %2 events are shown.</source>
        <translation>仅显示 %2 个事件中的最后 %1 个。</translation>
    </message>
    <message>
        <source>Who did what</source>
        <translation>操作记录</translation>
    </message>
    <message>
        <source>Who</source>
        <translation>人员</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>What became of it</source>
        <translation>后续结果</translation>
    </message>
    <message>
        <source>%1, for %2 transactions</source>
        <translation>%1，共 %2 笔事务</translation>
    </message>
    <message>
        <source>%1, for %2 payments</source>
        <translation>%1，共 %2 笔支付</translation>
    </message>
    <message>
        <source>Older actions are not shown. The audit log lists all of them.</source>
        <translation>较早的操作未显示。审计日志列出了全部操作。</translation>
    </message>
    <message>
        <source>There are no operator actions or notes.</source>
        <translation>没有操作员操作或备注。</translation>
    </message>
    <message>
        <source>start node %1 although records are lost</source>
        <translation>尽管丢失了记录仍启动节点 %1</translation>
    </message>
    <message>
        <source>the first accounts could not be opened in time</source>
        <translation>最初的账户未能及时开立</translation>
    </message>
    <message>
        <source>the first accounts: %1</source>
        <translation>最初的账户：%1</translation>
    </message>
    <message>
        <source>%1 is a backup, and stays one; make a data directory of it: indoubtctl restore %2 --data NEW</source>
        <translation>%1 是备份，并保持为备份；请由它制作数据目录：indoubtctl restore %2 --data NEW</translation>
    </message>
    <message>
        <source>restoring %1 was not finished; empty the directory and restore it again</source>
        <translation>%1 的还原没有完成；请清空该目录并重新还原</translation>
    </message>
    <message>
        <source>the data directory's path has a line break in it or is not valid UTF-8, so that no program could be told where the cluster is; rename it, or choose another with --data</source>
        <translation>数据目录的路径含有换行符或不是有效的 UTF-8，因此无法告知任何程序集群在哪里；请重命名该目录，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>%1 is a file; the cluster needs a directory</source>
        <translation>%1 是文件；集群需要目录</translation>
    </message>
    <message>
        <source>cannot write in %1: %2, or choose another directory with --data</source>
        <translation>无法写入 %1：%2，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>cannot write in %1: %2; choose a directory of your own with --data</source>
        <translation>无法写入 %1：%2；请用 --data 选择自己的目录</translation>
    </message>
    <message>
        <source>another running cluster uses %1; stop it, or choose another directory with --data</source>
        <translation>另一个正在运行的集群使用 %1；请停止它，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>another running cluster (process %1) uses %2; stop it, or choose another directory with --data</source>
        <translation>另一个正在运行的集群（进程 %1）使用 %2；请停止它，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>cannot write in %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>the database %1 belongs to another cluster than the others of its directory, whose payments it would mix with its own; put back the file that was made here</source>
        <translation>数据库 %1 与其目录中的其他数据库不属于同一个集群，它们的支付会混在一起；请放回在此处生成的文件</translation>
    </message>
    <message>
        <source>the database %1 holds the decisions of a replicated coordinator, and branches may still ask for them; start the cluster with --protocol raft-2pc. A single payment may choose another protocol</source>
        <translation>数据库 %1 中有复制式协调者的决定，分支可能仍会询问；请以 --protocol raft-2pc 启动集群。单笔支付可以选择其他协议</translation>
    </message>
    <message>
        <source>node %1 is missing: the database %2 was made in a cluster with it, and what it held would be gone without a word; start it with --participants %3</source>
        <translation>缺少节点 %1：数据库 %2 是在含有它的集群中生成的，它所保管的一切会悄然消失；请以 --participants %3 启动</translation>
    </message>
    <message>
        <source>the database %1 was made in a cluster with the managers %2; start it with --faults %3 --colocated</source>
        <translation>数据库 %1 是在有管理者 %2 的集群中生成的；请以 --faults %3 --colocated 启动</translation>
    </message>
    <message>
        <source>the database %1 was made in a cluster with the managers %2; start it with --faults %3 and without --colocated</source>
        <translation>数据库 %1 是在有管理者 %2 的集群中生成的；请以 --faults %3 启动，且不带 --colocated</translation>
    </message>
    <message>
        <source>the database %1 belongs to the environment '%2', not '%3'; start it with --environment %4, or choose another directory</source>
        <translation>数据库 %1 属于环境“%2”，而不是“%3”；请以 --environment %4 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>data: name a directory for the cluster's files</source>
        <translation>data：请为集群的文件指定目录</translation>
    </message>
    <message>
        <source>participants: from 1 to %1</source>
        <translation>participants：从 1 到 %1</translation>
    </message>
    <message>
        <source>name: 1 to %1 bytes of UTF-8</source>
        <translation>name：1 到 %1 个 UTF-8 字节</translation>
    </message>
    <message>
        <source>environment: '%1' is not sandbox, drill, test or production</source>
        <translation>environment：“%1”不是 sandbox、drill、test 或 production</translation>
    </message>
    <message>
        <source>protocol: %1</source>
        <translation>protocol：%1</translation>
    </message>
    <message>
        <source>protocol: '%1' is a counter-example for lessons and never carries a payment</source>
        <translation>protocol：“%1”是教学用的反例，从不承载支付</translation>
    </message>
    <message>
        <source>faults: from 0 to %1</source>
        <translation>faults：从 0 到 %1</translation>
    </message>
    <message>
        <source>colocated: there are further managers only where faults are tolerated; give 1 or 2 of them</source>
        <translation>colocated：只有容许故障时才有更多管理者；请给出 1 或 2 个</translation>
    </message>
    <message>
        <source>reason: records that are gone cannot be had back afterwards; say why %1 goes on without them</source>
        <translation>reason：消失的记录以后无法找回；请说明 %1 为何在没有它们的情况下继续</translation>
    </message>
    <message>
        <source>memory: at least %1 MB</source>
        <translation>memory：至少 %1 MB</translation>
    </message>
    <message>
        <source>prepare timeout: at least 1 ms</source>
        <translation>prepare timeout：至少 1 ms</translation>
    </message>
    <message>
        <source>bench accounts: at most 10,000,000 per participant</source>
        <translation>bench accounts：每个参与者最多 10,000,000 个</translation>
    </message>
    <message>
        <source>there are %1 fault rules; clear some, then try again</source>
        <translation>已有 %1 条故障规则；请先取消一些再试</translation>
    </message>
    <message>
        <source>rule: %1</source>
        <translation>rule：%1</translation>
    </message>
    <message>
        <source>add fault: %1</source>
        <translation>添加故障：%1</translation>
    </message>
    <message>
        <source>no fault has the number %1</source>
        <translation>没有编号为 %1 的故障</translation>
    </message>
    <message>
        <source>clear fault %1</source>
        <translation>清除故障 %1</translation>
    </message>
    <message>
        <source>clear all faults</source>
        <translation>清除所有故障</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" may belong to an earlier payment, and node %2 does not answer; nothing was paid now. Retry with the same key when the node is back</source>
        <translation>idempotency_key：“%1”可能属于更早的一笔支付，而节点 %2 无响应；本次未付款。请在该节点恢复后用同一个键重试</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to a payment whose outcome is not known yet; nothing was paid now. Retry with the same key</source>
        <translation>idempotency_key：“%1”属于一笔结果尚未确定的支付；本次未付款。请用同一个键重试</translation>
    </message>
    <message>
        <source>too many payments wait for the check of their key; try again in a second</source>
        <translation>等待幂等键检查的支付过多；请一秒后重试</translation>
    </message>
    <message>
        <source>the cluster is stopping</source>
        <translation>集群正在停止</translation>
    </message>
    <message>
        <source>no manager is up</source>
        <translation>没有管理者在运行</translation>
    </message>
    <message>
        <source>node %1: %2</source>
        <translation>节点 %1：%2</translation>
    </message>
    <message>
        <source>the cluster stops</source>
        <translation>集群停止</translation>
    </message>
    <message>
        <source>node %1 is down already</source>
        <translation>节点 %1 已经宕机</translation>
    </message>
    <message>
        <source>node %1 is down; start it first</source>
        <translation>节点 %1 已宕机；请先启动它</translation>
    </message>
    <message>
        <source>stopped by %1</source>
        <translation>由 %1 停止</translation>
    </message>
    <message>
        <source>crashed by %1</source>
        <translation>由 %1 使其崩溃</translation>
    </message>
    <message>
        <source>node %1 is suspended; resume it instead</source>
        <translation>节点 %1 已挂起；请改为恢复它</translation>
    </message>
    <message>
        <source>node %1 is up already</source>
        <translation>节点 %1 已在运行</translation>
    </message>
    <message>
        <source>node %1 has been restarted already</source>
        <translation>节点 %1 已经重启</translation>
    </message>
    <message>
        <source>node %1 has been restarted already by %2</source>
        <translation>节点 %1 已由 %2 重启</translation>
    </message>
    <message>
        <source>start node %1</source>
        <translation>启动节点 %1</translation>
    </message>
    <message>
        <source>restart node %1</source>
        <translation>重启节点 %1</translation>
    </message>
    <message>
        <source>restart node %1 although records are lost</source>
        <translation>尽管记录丢失仍重启节点 %1</translation>
    </message>
    <message>
        <source>stop node %1</source>
        <translation>停止节点 %1</translation>
    </message>
    <message>
        <source>crash node %1</source>
        <translation>使节点 %1 崩溃</translation>
    </message>
    <message>
        <source>node %1 is suspended already</source>
        <translation>节点 %1 已经挂起</translation>
    </message>
    <message>
        <source>pause node %1</source>
        <translation>挂起节点 %1</translation>
    </message>
    <message>
        <source>suspended by %1</source>
        <translation>由 %1 挂起</translation>
    </message>
    <message>
        <source>node %1 went down before it could be suspended</source>
        <translation>节点 %1 在挂起之前已宕机</translation>
    </message>
    <message>
        <source>node %1 is not suspended</source>
        <translation>节点 %1 没有挂起</translation>
    </message>
    <message>
        <source>resume node %1</source>
        <translation>恢复节点 %1</translation>
    </message>
    <message>
        <source>resumed by %1</source>
        <translation>由 %1 恢复</translation>
    </message>
    <message>
        <source>node %1 went down when it was to be resumed</source>
        <translation>节点 %1 在恢复时已宕机</translation>
    </message>
    <message>
        <source>%1. To go on without what is lost: indoubtd --accept-loss NODE --reason TEXT, with every such node</source>
        <translation>%1。若要在没有所丢失内容的情况下继续：indoubtd --accept-loss NODE --reason TEXT，逐一写出每个这样的节点</translation>
    </message>
    <message>
        <source>it did not start: %1</source>
        <translation>它没有启动：%1</translation>
    </message>
    <message>
        <source>whose account %1 is stands in the log of node %2, whose indexes are not ready; try again in a minute</source>
        <translation>账户 %1 属于谁，记在节点 %2 的日志中，其索引尚未就绪；请过一分钟再试</translation>
    </message>
    <message>
        <source>%1; until then nobody can tell what its accounts have paid before</source>
        <translation>%1；在此之前无法得知其账户以往的支付</translation>
    </message>
    <message>
        <source>node %1 cannot read its record %2</source>
        <translation>节点 %1 无法读取其记录 %2</translation>
    </message>
    <message>
        <source>node %1 has read %2 of its %3 records</source>
        <translation>节点 %1 已读取其 %3 条记录中的 %2 条</translation>
    </message>
    <message>
        <source>%1 (nobody reads the file of a node that is not up)</source>
        <translation>%1（没有人读取未运行节点的文件）</translation>
    </message>
    <message>
        <source>these are databases of your own: nobody pays here</source>
        <translation>这些是您自己的数据库：这里不进行支付</translation>
    </message>
    <message>
        <source>%1 was suspended</source>
        <translation>%1 曾被挂起</translation>
    </message>
    <message>
        <source>%1 was down</source>
        <translation>%1 当时宕机</translation>
    </message>
    <message>
        <source>the managers had no leader</source>
        <translation>管理者当时没有领导者</translation>
    </message>
    <message>
        <source>%1. The other managers finish what it has begun; new payments begin with it</source>
        <translation>%1。其他管理者会完成它已开始的支付；新的支付须由它发起</translation>
    </message>
    <message>
        <source>node: %1 is a coordinator and keeps no accounts</source>
        <translation>节点：%1 是协调者，不保管账户</translation>
    </message>
    <message>
        <source>the database %1 holds the log of node %2, not of %3: its money and its votes would count twice; put back the file that was made here</source>
        <translation>数据库 %1 中是节点 %2 的日志，不是 %3 的：其资金和投票会被计算两次；请放回在此处生成的文件</translation>
    </message>
    <message>
        <source>it cannot listen: %1</source>
        <translation>它无法监听：%1</translation>
    </message>
    <message>
        <source>the program ends</source>
        <translation>程序结束</translation>
    </message>
    <message>
        <source>its log failed: %1</source>
        <translation>其日志失败：%1</translation>
    </message>
    <message>
        <source>node %1 has %2 inputs waiting; try again in a second</source>
        <translation>节点 %1 有 %2 个输入在等待；请一秒后重试</translation>
    </message>
    <message>
        <source>node %1 went down before it answered; what became of this shows when it is back</source>
        <translation>节点 %1 在应答之前宕机；结果如何，待其恢复后可见</translation>
    </message>
    <message>
        <source>node '%1' is not in this cluster; there are %2</source>
        <translation>节点“%1”不在本集群中；现有 %2</translation>
    </message>
    <message>
        <source>%1. To go on without what is lost: indoubtctl node restart %2 --accept-loss --reason TEXT</source>
        <translation>%1。如要放弃丢失的记录并继续运行：indoubtctl node restart %2 --accept-loss --reason TEXT</translation>
    </message>
    <message>
        <source>node %1 is suspended; resume it first</source>
        <translation>节点 %1 已挂起；请先恢复它</translation>
    </message>
    <message>
        <source>node %1 is down: %2</source>
        <translation>节点 %1 已宕机：%2</translation>
    </message>
    <message>
        <source>trace: '%1' is not off, sampled or all</source>
        <translation>trace：“%1”不是 off、sampled 或 all</translation>
    </message>
    <message>
        <source>older trace of this payment was overwritten</source>
        <translation>这笔支付较早的跟踪已被覆盖</translation>
    </message>
    <message>
        <source>the directory %1 holds a cluster of %2 participants; start it with --participants %3, or choose another directory</source>
        <translation>目录 %1 中是一个有 %2 个参与者的集群；请以 --participants %3 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 holds managers with nodes of their own; start it without --colocated, or choose another directory</source>
        <translation>目录 %1 中的管理者有各自的节点；请不带 --colocated 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 holds a cluster of %2 managers; start it with --faults %3, or choose another directory</source>
        <translation>目录 %1 中是一个有 %2 个管理者的集群；请以 --faults %3 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 holds a cluster of 1 manager; start it with --faults 0, or choose another directory</source>
        <translation>目录 %1 中是一个有 1 个管理者的集群；请以 --faults 0 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>colocated: each of the %1 further managers needs a participant's node</source>
        <translation>colocated：另外 %1 个管理者每个都需要一个参与者的节点</translation>
    </message>
    <message>
        <source>its records were lost; the coordinator's prove it</source>
        <translation>其记录已丢失；由协调者的记录证明</translation>
    </message>
    <message>
        <source>book again</source>
        <translation>重新入账</translation>
    </message>
    <message>
        <source>its log is empty, and the others tell of payments, accounts or orders</source>
        <translation>其日志是空的，而其他日志提到了支付、账户或指令</translation>
    </message>
    <message>
        <source>its log ends at record %1, and it had written record %2</source>
        <translation>其日志止于记录 %1，而它写过记录 %2</translation>
    </message>
    <message>
        <source>the file beside its log is gone, so nobody knows whether the log is whole</source>
        <translation>日志旁边的文件不见了，因此谁也不知道日志是否完整</translation>
    </message>
    <message>
        <source>its files were removed or exchanged</source>
        <translation>其文件已被删除或调换</translation>
    </message>
    <message>
        <source>go on without lost records</source>
        <translation>在丢失记录的情况下继续</translation>
    </message>
    <message>
        <source>the server is a replica: its primary has the branches</source>
        <translation>该服务器是副本：分支在其主库上</translation>
    </message>
    <message>
        <source>%1 is a replica now: its primary has the branches</source>
        <translation>%1 现在是副本：分支在它的主服务器上</translation>
    </message>
    <message>
        <source>the server answers again</source>
        <translation>服务器又有应答了</translation>
    </message>
    <message>
        <source>the log of %1 is still being read</source>
        <translation>仍在读取 %1 的日志</translation>
    </message>
    <message>
        <source>the server does not answer: %1</source>
        <translation>服务器没有应答：%1</translation>
    </message>
    <message>
        <source>%1 does not answer: %2</source>
        <translation>%1 没有响应：%2</translation>
    </message>
    <message>
        <source>it was settled at the server</source>
        <translation>它已在服务器上了结</translation>
    </message>
    <message>
        <source>a transaction of the same name was committed before. If this branch belongs to it, it is to end so, too</source>
        <translation>此前有一个同名事务已提交。如果此分支属于该事务，也应提交</translation>
    </message>
    <message>
        <source>a transaction of the same name was rolled back before. If this branch belongs to it, it is to end so, too</source>
        <translation>此前有一个同名事务已回滚。如果此分支属于该事务，也应回滚</translation>
    </message>
    <message>
        <source>the other branches of this transaction were committed before this one was found</source>
        <translation>发现此分支之前，该事务的其他分支已提交</translation>
    </message>
    <message>
        <source>the other branches of this transaction were rolled back before this one was found</source>
        <translation>发现此分支之前，该事务的其他分支已回滚</translation>
    </message>
    <message>
        <source>another server answers at this address now</source>
        <translation>现在由另一台服务器在此地址应答</translation>
    </message>
    <message>
        <source>%1. Look at its data there, and say how it ended</source>
        <translation>%1。请在那里查看其数据，并说明它是如何结束的</translation>
    </message>
    <message>
        <source>it was settled at the server: %1</source>
        <translation>它已在服务器上被处理：%1</translation>
    </message>
    <message>
        <source>nothing is decided yet</source>
        <translation>尚未作出任何决定</translation>
    </message>
    <message>
        <source>it has ended</source>
        <translation>它已结束</translation>
    </message>
    <message>
        <source>it could not be written down in time</source>
        <translation>未能及时写下</translation>
    </message>
    <message>
        <source>it belongs to a subscription, which settles it by itself and stops for good if somebody else does: leave it alone</source>
        <translation>它属于某个订阅，订阅会自行处理它；若由别人处理，订阅会就此停止：不要处理它</translation>
    </message>
    <message>
        <source>%1. Nothing was sent to it</source>
        <translation>%1。没有向它发送任何内容</translation>
    </message>
    <message>
        <source>%1 no longer holds a branch of it, and nobody knows how that ended. Look at its data there. Then give the order that fits the data, and it is written down as you say</source>
        <translation>%1 已不再持有它的分支，而且没有人知道该分支如何结束。请在那里查看其数据，然后下达与数据相符的指令，系统将按您所说的记录下来</translation>
    </message>
    <message>
        <source>%1 has said OK and done nothing: the branch keeps its locks and is listed again after the server's next restart. It can be settled then</source>
        <translation>%1 回答了 OK，却什么也没做：该分支仍保留其锁，并会在服务器下次重启后重新列出。届时即可了结</translation>
    </message>
    <message>
        <source>its manager has decided to commit it, and a person to roll it back, which no server is known to have done. Look at its data at every server that does not answer here</source>
        <translation>它的管理器已决定提交它，而有人决定回滚它，但尚不知有任何服务器执行了回滚。请在每台此处无应答的服务器上查看其数据</translation>
    </message>
    <message>
        <source>its manager has decided to roll it back, and no server is known to have committed it. Check its data at every server that does not answer</source>
        <translation>其事务管理器已决定回滚，且未发现有服务器提交了它。请在每台无响应的服务器上核对其数据</translation>
    </message>
    <message>
        <source>%1. It may hold a branch of this transaction</source>
        <translation>%1。该服务器上可能有此事务的分支</translation>
    </message>
    <message>
        <source>%1 has a branch that was only just found, so its manager may still be running. Try again in a few seconds</source>
        <translation>%1 上有一个刚发现的分支，其事务管理器可能仍在运行。请几秒后重试</translation>
    </message>
    <message>
        <source>it is decided otherwise: %1, by record %2 at %3</source>
        <translation>已另有决定：%1，见 %3 的记录 %2</translation>
    </message>
    <message>
        <source>%1. Look at its data there, and then give the order that fits the data</source>
        <translation>%1。请在那里查看其数据，然后下达与数据相符的指令</translation>
    </message>
    <message>
        <source>%1 had settled it before, the other way: %2</source>
        <translation>%1 此前已按相反方式处理：%2</translation>
    </message>
    <message>
        <source>%1 did not answer in time</source>
        <translation>%1 未及时响应</translation>
    </message>
    <message>
        <source>no branch was resolved: %1</source>
        <translation>未处理任何分支：%1</translation>
    </message>
    <message>
        <source>no database of the environment %1 is attached. `indoubtctl database add NAME URI` attaches one, and `indoubtctl database drill` starts two to practise on</source>
        <translation>没有连接环境 %1 的数据库。`indoubtctl database add NAME URI` 可连接一个，`indoubtctl database drill` 可启动两个供练习</translation>
    </message>
    <message>
        <source>the decision could not be written down in time; nothing was sent to a server</source>
        <translation>未能及时写下该决定；没有向任何服务器发送内容</translation>
    </message>
    <message>
        <source>commit, Gray-Lamport, co-located</source>
        <translation>提交，Gray-Lamport，同机部署</translation>
    </message>
    <message>
        <source>commit, as built</source>
        <translation>提交，按本实现</translation>
    </message>
    <message>
        <source>commit, Gray-Lamport</source>
        <translation>提交，Gray-Lamport</translation>
    </message>
    <message>
        <source>commit, without final ACKs</source>
        <translation>提交，不含最后的 ACK</translation>
    </message>
    <message>
        <source>abort, %1 NO</source>
        <translation>中止，%1 个 NO</translation>
    </message>
    <message>
        <source>commit, all read-only</source>
        <translation>提交，全部只读</translation>
    </message>
    <message>
        <source>commit, %1 read-only</source>
        <translation>提交，%1 个只读</translation>
    </message>
    <message>
        <source>the backup takes over and finds no decision</source>
        <translation>备用协调者接管，没有找到决定</translation>
    </message>
    <message>
        <source>a backup coordinator takes no orders</source>
        <translation>后备协调者不接受指令</translation>
    </message>
    <message>
        <source>counter-example: commit by majority vote</source>
        <translation>反例：按多数票提交</translation>
    </message>
    <message>
        <source>Changed: it commits once more than half said YES.</source>
        <translation>改动之处：超过半数答 YES 就提交。</translation>
    </message>
    <message>
        <source>A branch that said NO, or has not voted, is told to commit money that it never held.</source>
        <translation>答了 NO 或尚未投票的分支，被要求提交它从未冻结的款项。</translation>
    </message>
    <message>
        <source>counter-example: END before the ACKs</source>
        <translation>反例：在 ACK 之前写 END</translation>
    </message>
    <message>
        <source>Changed: END is written, and the payment forgotten, before the ACKs are in.</source>
        <translation>改动之处：ACK 尚未到齐，就写下 END 并忘记该支付。</translation>
    </message>
    <message>
        <source>A branch that missed COMMIT asks later, and nothing known means ABORT.</source>
        <translation>错过 COMMIT 的分支稍后询问，而一无所知即 ABORT。</translation>
    </message>
    <message>
        <source>counter-example: presumed commit without its forced collecting record</source>
        <translation>反例：没有强制写盘收集记录的推定提交</translation>
    </message>
    <message>
        <source>Changed: the names of the branches are not forced before PREPARE leaves.</source>
        <translation>改动之处：PREPARE 发出之前，没有把各分支的名称强制写盘。</translation>
    </message>
    <message>
        <source>The coordinator crashes before a decision, comes back with nothing, and nothing known means COMMIT.</source>
        <translation>协调者在作出决定前崩溃，恢复后一无所有，而一无所知即 COMMIT。</translation>
    </message>
    <message>
        <source>counter-example: a backup coordinator without a fence</source>
        <translation>反例：没有隔离的后备协调者</translation>
    </message>
    <message>
        <source>Changed: a backup answers for a coordinator that it takes for dead, and nothing stops that one from deciding.</source>
        <translation>改动之处：后备者替它认为已死的协调者作答，却没有什么能阻止那个协调者作出决定。</translation>
    </message>
    <message>
        <source>Both decide: the backup aborts what the coordinator commits.</source>
        <translation>两者都作出决定：后备者中止了协调者提交的支付。</translation>
    </message>
    <message>
        <source>%1 turned the PREPARE away: %2</source>
        <translation>%1 拒收 PREPARE：%2</translation>
    </message>
    <message>
        <source>%1 voted NO: %2</source>
        <translation>%1 投了 NO：%2</translation>
    </message>
    <message>
        <source>%1 voted NO</source>
        <translation>%1 投了 NO</translation>
    </message>
    <message>
        <source>leads ballot %1</source>
        <translation>主持轮次 %1</translation>
    </message>
    <message>
        <source>every instance chose prepared</source>
        <translation>每个实例都选定“已准备”</translation>
    </message>
    <message>
        <source>the instance of %1 chose aborted in ballot %2</source>
        <translation>%1 的实例在轮次 %2 选定“已中止”</translation>
    </message>
    <message>
        <source>%1 knows that it is committed</source>
        <translation>%1 得知已提交</translation>
    </message>
    <message>
        <source>%1 knows that it is aborted</source>
        <translation>%1 得知已中止</translation>
    </message>
    <message>
        <source>%1 has committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>the managers have decided COMMIT; that cannot be taken back, only compensated by a payment the other way</source>
        <translation>管理者已决定 COMMIT；无法收回，只能用一笔反向支付来补偿</translation>
    </message>
    <message>
        <source>the managers have already decided ABORT</source>
        <translation>管理者已决定 ABORT</translation>
    </message>
    <message>
        <source>every vote is in and the acceptors are deciding; what they chose can no longer be stopped. It ends by itself once %1 of %2 managers can be reached</source>
        <translation>投票已到齐，接受者正在决定；它们选定的结果无法再阻止。一旦能联系到 %2 个管理者中的 %1 个，它会自行了结</translation>
    </message>
    <message>
        <source>nothing is left to send: this manager is done with this transaction</source>
        <translation>没有可再发送的内容：该管理者已了结该事务</translation>
    </message>
    <message>
        <source>"%1" is an order for a branch, not for a manager; name the branch</source>
        <translation>“%1”是给分支的指令，不是给管理者的；请指明分支</translation>
    </message>
    <message>
        <source>the acceptor holds every vote</source>
        <translation>该接受者持有全部投票</translation>
    </message>
    <message>
        <source>the coordinator restarted before it decided: presumed abort</source>
        <translation>协调者在作出决定之前重启：推定中止</translation>
    </message>
    <message>
        <source>Each branch's vote is a consensus of its own among 2F+1 acceptors: ballot 0 belongs to the branch. The payment commits when every branch's vote was chosen as prepared.</source>
        <translation>每个分支的投票各自是 2F+1 个接受者之间的一次共识：轮次 0 属于该分支。每个分支的投票都被选定为“已准备”时，支付提交。</translation>
    </message>
    <message>
        <source>When the leader is silent another takes over with a higher ballot; where it hears of no vote at F+1 acceptors it proposes aborted. With F = 0 it is two-phase commit, message for message.</source>
        <translation>领导者没有声音时，另一个以更高的轮次接管；若它在 F+1 个接受者处都没有听到投票，就提议中止。F = 0 时，它与两阶段提交逐条报文相同。</translation>
    </message>
    <message>
        <source>More than F of the 2F+1 acceptors out of reach. With F = 0, the one coordinator.</source>
        <translation>2F+1 个接受者中有超过 F 个联系不上。F = 0 时，即唯一的协调者。</translation>
    </message>
    <message>
        <source>Crashes, losses, delays and partitions do not. An acceptor that forgets what it promised or accepted does.</source>
        <translation>崩溃、丢失、延迟和分区都不会。忘记自己承诺或接受过什么的接受者会。</translation>
    </message>
    <message>
        <source>Paxos Commit</source>
        <translation>Paxos Commit</translation>
    </message>
    <message>
        <source>The acceptors tell the leader, who tells the branches.</source>
        <translation>接受者告诉领导者，领导者再告诉各分支。</translation>
    </message>
    <message>
        <source>Faster Paxos Commit</source>
        <translation>Faster Paxos Commit</translation>
    </message>
    <message>
        <source>The acceptors tell every branch at once what they accepted: one delay less, more messages.</source>
        <translation>接受者把接受的内容同时告诉每个分支：少一次延迟，多一些报文。</translation>
    </message>
    <message>
        <source>all votes are in, and the decision is replicated in term %1</source>
        <translation>投票已到齐，决定已在任期 %1 中复制</translation>
    </message>
    <message>
        <source>%1 no longer leads: the outcome is the next leader's to tell; ask again with the same key</source>
        <translation>%1 不再领导：结果由下一个领导者告知；请用同一幂等键再次询问</translation>
    </message>
    <message>
        <source>the COMMIT is in the replicated log and waits for a majority of the managers; a decision that may be committed cannot be taken back</source>
        <translation>COMMIT 已写入复制日志，正在等待多数管理者；可能已提交的决定无法收回</translation>
    </message>
    <message>
        <source>nothing is left to send: the decision waits for a majority of the managers</source>
        <translation>没有可再发送的内容：决定正在等待多数管理者</translation>
    </message>
    <message>
        <source>leads in term %1, elected by %2</source>
        <translation>在任期 %1 中领导，由 %2 选出</translation>
    </message>
    <message>
        <source>leads no more in term %1: no majority of the managers answers</source>
        <translation>在任期 %1 中不再领导：没有多数管理者应答</translation>
    </message>
    <message>
        <source>the group that replicates decisions takes no orders; name a transaction</source>
        <translation>复制决定的组不接受指令；请指明一个事务</translation>
    </message>
    <message>
        <source>two-phase commit over a Raft-replicated coordinator</source>
        <translation>基于 Raft 复制协调者的两阶段提交</translation>
    </message>
    <message>
        <source>The decision log is a Raft group of 2F+1: a decision leaves only once a majority has it on disk. A new leader finds every decision that could have been told; one that was deposed never speaks again.</source>
        <translation>决定日志是一个 2F+1 的 Raft 组：决定只有在多数已落盘后才会发出。新的领导者能找到每一个可能已告知他人的决定；被罢免的领导者不再发声。</translation>
    </message>
    <message>
        <source>More than F of the 2F+1 replicas out of reach: then nobody can be elected, and nothing be decided. With F = 0, the one coordinator.</source>
        <translation>2F+1 个副本中有超过 F 个联系不上：此时选不出领导者，也无法作出任何决定。F = 0 时，即唯一的协调者。</translation>
    </message>
    <message>
        <source>is established in term %1: its first entry is committed, and with it all that was decided before</source>
        <translation>在任期 %1 中确立：其首个条目已提交，此前决定的一切也随之提交</translation>
    </message>
    <message>
        <source>no protocol is named "%1"; known: %2</source>
        <translation>没有名为“%1”的协议；已知的有：%2</translation>
    </message>
    <message>
        <source>%1 has committed by termination</source>
        <translation>%1 经终止协议提交</translation>
    </message>
    <message>
        <source>%1 has aborted by termination</source>
        <translation>%1 经终止协议中止</translation>
    </message>
    <message>
        <source>all acknowledged PRE-COMMIT</source>
        <translation>全部确认 PRE-COMMIT</translation>
    </message>
    <message>
        <source>a quorum acknowledged PRE-COMMIT</source>
        <translation>法定多数确认 PRE-COMMIT</translation>
    </message>
    <message>
        <source>%1 has failed before its vote came</source>
        <translation>%1 在投票到达之前失效</translation>
    </message>
    <message>
        <source>the coordinator has sent PRE-COMMIT: a termination may already be committing without it, so it can no longer abort alone</source>
        <translation>协调者已发出 PRE-COMMIT：终止协议可能已在没有它的情况下提交，因此它不能再自行中止</translation>
    </message>
    <message>
        <source>no word from %1</source>
        <translation>没有 %1 的消息</translation>
    </message>
    <message>
        <source>%1 leads the termination: %2 is reported to be down</source>
        <translation>%1 主持终止协议：据报 %2 已宕机</translation>
    </message>
    <message>
        <source>%1 leads the termination</source>
        <translation>%1 主持终止</translation>
    </message>
    <message>
        <source>%1 has aborted</source>
        <translation>%1 已中止</translation>
    </message>
    <message>
        <source>%1 has refused for good</source>
        <translation>%1 已最终拒绝</translation>
    </message>
    <message>
        <source>the termination ends in COMMIT</source>
        <translation>终止的结果是 COMMIT</translation>
    </message>
    <message>
        <source>the termination ends in ABORT</source>
        <translation>终止的结果是 ABORT</translation>
    </message>
    <message>
        <source>all sites are back, and none has decided</source>
        <translation>所有站点都已恢复，且都未作决定</translation>
    </message>
    <message>
        <source>Votes as in two-phase commit. After the last YES the coordinator first tells all to pre-commit, and commits once they have acknowledged: between "may still abort" and "has committed" lies a phase that all must pass.</source>
        <translation>投票与两阶段提交相同。收到最后一个 YES 后，协调者先通知所有人预提交，待他们确认后再提交：在“仍可能中止”与“已提交”之间，有一个所有人都必须经过的阶段。</translation>
    </message>
    <message>
        <source>When the coordinator is silent the sites elect another, which asks all where they stand. It may move them towards commit or towards abort, and finishes only with a quorum on that side.</source>
        <translation>协调者没有声音时，各站点另选一个，由它询问所有人的进展。它可以把大家推向提交或推向中止，只有在那一侧取得法定多数才能完成。</translation>
    </message>
    <message>
        <source>A group without a quorum waits: so does every group where the sites split evenly. A quorum that can talk to itself decides.</source>
        <translation>没有法定多数的一组会等待：各站点恰好对半分开时，每一组都等待。能够互通的法定多数可以决定。</translation>
    </message>
    <message>
        <source>Crashes, losses and partitions do not, and a failure detector that is wrong does not. A disk that loses what it reported as written does.</source>
        <translation>崩溃、丢失和分区都不会，故障检测器误判也不会。报告已写入却丢失数据的磁盘会。</translation>
    </message>
    <message>
        <source>three-phase commit, site failures only</source>
        <translation>三阶段提交，仅站点失效</translation>
    </message>
    <message>
        <source>failures are detected accurately; no partition; not all sites fail; links lose nothing and keep their order; what a site sent arrives before its failure is reported; a site that restarts only asks</source>
        <translation>失效检测准确；没有分区；并非所有站点都失效；链路不丢失且保持顺序；站点发出的内容先于其失效报告到达；重启的站点只询问</translation>
    </message>
    <message>
        <source>When the coordinator fails the others elect one of them, which decides by its own phase: pre-committed or committed means commit, anything before means abort.</source>
        <translation>协调者失效时，其余各方选出其中一个，由它按自己所处的阶段决定：已预提交或已提交即提交，此前的任何阶段即中止。</translation>
    </message>
    <message>
        <source>While its assumptions hold and one site stays up, nobody. After all have failed, everybody until the last to fail is back.</source>
        <translation>只要其假设成立且有一个站点在运行，就没有人被阻塞。全部失效之后，所有人都要等到最后失效的那个恢复。</translation>
    </message>
    <message>
        <source>A partition, or a report that a site is down which is not: both sides then decide by what they see, and they may see different things.</source>
        <translation>分区，或误报某站点宕机：两侧随后都按各自所见决定，而所见可能不同。</translation>
    </message>
    <message>
        <source>three-phase commit by quorum</source>
        <translation>法定多数三阶段提交</translation>
    </message>
    <message>
        <source>Who has pre-committed never turns to pre-aborted, nor back.</source>
        <translation>已预提交的绝不会转为预中止，反之亦然。</translation>
    </message>
    <message>
        <source>Unless earlier attempts have left some pre-committed and some pre-aborted: then even a quorum may have to wait.</source>
        <translation>除非先前的尝试留下了一些预提交和一些预中止：那时即使是法定多数也可能不得不等待。</translation>
    </message>
    <message>
        <source>enhanced three-phase commit</source>
        <translation>增强型三阶段提交</translation>
    </message>
    <message>
        <source>Two counters per site, of the last election and of the last attempt, let a site change its side in a later attempt: a quorum that meets again always decides, whatever earlier attempts left behind.</source>
        <translation>每个站点有两个计数器，分别记录最近一次选举和最近一次尝试，使站点可以在以后的尝试中改变方向：重新聚齐的法定多数总能作出决定，无论先前的尝试留下了什么。</translation>
    </message>
    <message>
        <source>counter-example: quorum-commit 3PC</source>
        <translation>反例：法定多数提交的 3PC</translation>
    </message>
    <message>
        <source>When the coordinator is silent the branches that hear each other decide by where they stand: pre-committed means commit, else abort.</source>
        <translation>协调者没有声音时，能互通的分支按各自的进展决定：已预提交即提交，否则中止。</translation>
    </message>
    <message>
        <source>Nobody for long: whoever hears nothing decides by itself, which is what is wrong with it.</source>
        <translation>没有人长期阻塞：听不到消息者自行决定，而问题正出在这里。</translation>
    </message>
    <message>
        <source>Changed: the coordinator commits at a majority of the acknowledgements, and those who end a payment without it need no quorum.</source>
        <translation>改动之处：协调者在收到多数确认时就提交，而在没有协调者时了结支付的各方不需要法定多数。</translation>
    </message>
    <message>
        <source>A partition: who never heard PRE-COMMIT aborts on one side, and the other side commits.</source>
        <translation>分区：从未收到 PRE-COMMIT 的一侧中止，另一侧提交。</translation>
    </message>
    <message>
        <source>all votes are READ-ONLY</source>
        <translation>全部投票为 READ-ONLY</translation>
    </message>
    <message>
        <source>the coordinator has decided COMMIT; that cannot be taken back, only compensated by a payment the other way</source>
        <translation>协调者已决定 COMMIT；无法收回，只能用一笔反向支付来补偿</translation>
    </message>
    <message>
        <source>the coordinator has already decided ABORT</source>
        <translation>协调者已决定 ABORT</translation>
    </message>
    <message>
        <source>nothing is left to send: the coordinator is done with this transaction</source>
        <translation>没有可再发送的内容：协调者已了结该事务</translation>
    </message>
    <message>
        <source>"%1" is an order for a branch, not for the coordinator; name the branch</source>
        <translation>“%1”是给分支的指令，不是给协调者的；请指明分支</translation>
    </message>
    <message>
        <source>the coordinator restarted before it decided</source>
        <translation>协调者在作出决定之前重启</translation>
    </message>
    <message>
        <source>rolled back here, but the decision is COMMIT</source>
        <translation>这里已回滚，而决定是 COMMIT</translation>
    </message>
    <message>
        <source>committed here, but the decision is ABORT</source>
        <translation>这里已提交，而决定是 ABORT</translation>
    </message>
    <message>
        <source>asked to refuse by %1</source>
        <translation>应 %1 的要求拒绝</translation>
    </message>
    <message>
        <source>asked for the outcome before it had voted</source>
        <translation>在投票之前被询问结果</translation>
    </message>
    <message>
        <source>refused before voting, so that nobody waits</source>
        <translation>在投票前拒绝，以免有人等待</translation>
    </message>
    <message>
        <source>the branch at %1 was already forced; it cannot be forced again</source>
        <translation>%1 处的分支已被强制；不能再次强制</translation>
    </message>
    <message>
        <source>only a prepared branch can be forced, and the one at %1 is %2</source>
        <translation>只有已准备的分支才能强制，而 %1 处的分支是：%2</translation>
    </message>
    <message>
        <source>the coordinator's decision is not known at %1 yet; forgetting now could hide damage. Retry when %2 answers</source>
        <translation>%1 尚不知道协调者的决定；现在清除可能掩盖差错。请待 %2 应答后重试</translation>
    </message>
    <message>
        <source>only a finished heuristic branch can be forgotten, and the one at %1 is %2</source>
        <translation>只有已了结的启发式分支才能清除，而 %1 处的分支是：%2</translation>
    </message>
    <message>
        <source>the branch at %1 is %2: it waits for no answer</source>
        <translation>%1 处的分支是：%2，它没有在等待应答</translation>
    </message>
    <message>
        <source>the branch at %1 was not forced: there is nothing to compensate</source>
        <translation>%1 的分支没有被强制：没有什么可补偿</translation>
    </message>
    <message>
        <source>the decision is not known at %1 yet: whether money is wrong there will show then</source>
        <translation>%1 还不知道决定：到时才能看出那里的钱是否有错</translation>
    </message>
    <message>
        <source>what was forced at %1 agrees with the decision: no money is wrong there</source>
        <translation>%1 处被强制的结果与决定一致：那里没有资金差错</translation>
    </message>
    <message>
        <source>the branch at %1 has voted; it can no longer refuse</source>
        <translation>%1 处的分支已投票；不能再拒绝</translation>
    </message>
    <message>
        <source>%1 changes nothing in this transaction (it may vote READ-ONLY, which leaves no record): its refusal would prove nothing. Ask a branch that moves money, or abort at the coordinator %2</source>
        <translation>%1 在该事务中不作更改（它可以投 READ-ONLY，不留记录）：它的拒绝证明不了什么。请询问一个移动资金的分支，或在协调者 %2 处中止</translation>
    </message>
    <message>
        <source>a prepared branch may not abort on its own: ask the coordinator %1, or force a ROLLBACK with a reason (heuristic)</source>
        <translation>已准备的分支不得自行中止：请询问协调者 %1，或说明理由后强制 ROLLBACK（启发式）</translation>
    </message>
    <message>
        <source>unknown order</source>
        <translation>未知的指令</translation>
    </message>
    <message>
        <source>a delivery needs the record that proves the decision, and this one names none; %1 goes on waiting</source>
        <translation>送达需要能证明决定的记录，而这次没有指明；%1 继续等待</translation>
    </message>
    <message>
        <source>a record at %1 proves nothing here: only the coordinator %2 or another branch that moves money can know the decision</source>
        <translation>%1 的记录在这里什么也证明不了：只有协调者 %2 或另一个动用资金的分支才可能知道决定</translation>
    </message>
    <message>
        <source>all votes are in</source>
        <translation>投票已到齐</translation>
    </message>
    <message>
        <source>no vote from %1 within %2</source>
        <translation>%2 内没有收到 %1 的投票</translation>
    </message>
    <message>
        <source>aborted by operator</source>
        <translation>由操作员中止</translation>
    </message>
    <message>
        <source>aborted by %1</source>
        <translation>由 %1 中止</translation>
    </message>
    <message>
        <source>aborted by %1: %2</source>
        <translation>由 %1 中止：%2</translation>
    </message>
    <message>
        <source>The coordinator asks every branch to prepare. A branch that says YES has forced its PREPARED record first, and may then no longer decide alone.</source>
        <translation>协调者要求每个分支准备。答 YES 的分支已先把 PREPARED 记录强制写盘，此后不得自行决定。</translation>
    </message>
    <message>
        <source>All YES: commit. One NO, or a time-out while votes are collected: abort. The decision to commit is on the coordinator's disk before anybody hears of it.</source>
        <translation>全部 YES：提交。收集投票期间有一个 NO 或超时：中止。提交的决定先在协调者处落盘，之后才有人得知。</translation>
    </message>
    <message>
        <source>A branch that said YES waits for as long as nobody who knows can be reached: with the coordinator down, from its vote until the coordinator is back. Asking each other helps only where one of the branches knows.</source>
        <translation>答了 YES 的分支在联系不到任何知情者时一直等待：协调者宕机时，从投票起直到协调者恢复。相互询问只有在某个分支知情时才有用。</translation>
    </message>
    <message>
        <source>Crashes, losses, delays and partitions do not. A disk that loses what it reported as written does, and so does a forced outcome that the decision contradicts.</source>
        <translation>崩溃、丢失、延迟和分区都不会。报告已写入却丢失数据的磁盘会，与决定相悖的强制结果也会。</translation>
    </message>
    <message>
        <source>Presumed abort: an abort needs no forced record and no acknowledgement. Whoever asks about a payment of which the coordinator knows nothing is told ABORT; a commit is therefore kept until every updater has acknowledged it.</source>
        <translation>推定中止：中止无需强制写盘，也无需确认。询问一笔协调者一无所知的支付，得到的答复是 ABORT；因此提交会一直保留到每个更新方都已确认。</translation>
    </message>
    <message>
        <source>Presumed commit: the names of the branches are forced before the first PREPARE. A commit needs no acknowledgement: nothing known means COMMIT. An abort of branches that voted YES is kept until they have acknowledged it.</source>
        <translation>推定提交：在第一个 PREPARE 之前先把各分支的名称强制写盘。提交无需确认：一无所知即 COMMIT。若中止涉及已投 YES 的分支，则保留到它们都已确认。</translation>
    </message>
    <message>
        <source>Explore finds a way there. Never used for payments.</source>
        <translation>“探索”会找出一条通往那里的路径。绝不用于支付。</translation>
    </message>
    <message>
        <source>two-phase commit, presumed nothing</source>
        <translation>两阶段提交，不作推定</translation>
    </message>
    <message>
        <source>Nothing is presumed: an abort too is forced, and both outcomes are kept until every branch that must hear them has acknowledged.</source>
        <translation>什么都不推定：中止也要强制写盘，两种结果都保留到每个必须得知的分支都已确认。</translation>
    </message>
    <message>
        <source>presumed abort</source>
        <translation>推定中止</translation>
    </message>
    <message>
        <source>presumed commit</source>
        <translation>推定提交</translation>
    </message>
    <message>
        <source>prepare</source>
        <translation>准备</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>再次询问</translation>
    </message>
    <message>
        <source>inquiry</source>
        <translation>询问</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>加锁</translation>
    </message>
    <message>
        <source>election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>collect</source>
        <translation>收集</translation>
    </message>
    <message>
        <source>parked payments</source>
        <translation>待付支付</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>safe to commit</source>
        <translation>可安全提交</translation>
    </message>
    <message>
        <source>safe to roll back</source>
        <translation>可安全回滚</translation>
    </message>
    <message>
        <source>safe once fenced</source>
        <translation>隔离之后即安全</translation>
    </message>
    <message>
        <source>undetermined</source>
        <translation>未定</translation>
    </message>
    <message>
        <source>settled</source>
        <translation>已了结</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>记录已丢失</translation>
    </message>
    <message>
        <source>pre-committed</source>
        <translation>已预提交</translation>
    </message>
    <message>
        <source>cannot tell</source>
        <translation>无法判断</translation>
    </message>
    <message>
        <source>no decision</source>
        <translation>没有决定</translation>
    </message>
    <message>
        <source>has not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>collects votes</source>
        <translation>正在收集投票</translation>
    </message>
    <message>
        <source>prepared</source>
        <translation>已准备</translation>
    </message>
    <message>
        <source>pre-aborted</source>
        <translation>已预中止</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>refused, not on disk yet</source>
        <translation>已拒绝，尚未落盘</translation>
    </message>
    <message>
        <source>forced COMMIT</source>
        <translation>强制 COMMIT</translation>
    </message>
    <message>
        <source>forced ROLLBACK</source>
        <translation>强制 ROLLBACK</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>active</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>preparing</source>
        <translation>准备中</translation>
    </message>
    <message>
        <source>deciding</source>
        <translation>决定中</translation>
    </message>
    <message>
        <source>committing</source>
        <translation>提交中</translation>
    </message>
    <message>
        <source>aborting</source>
        <translation>中止中</translation>
    </message>
    <message>
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>account %1 lacks %2; pay money in, then compensate again</source>
        <translation>账户 %1 还差 %2；请先存入资金，再重新补偿</translation>
    </message>
    <message>
        <source>account %1 lacks %2; grant an overdraft, then compensate again: indoubtctl account set %3 --overdraft %4 --reason TEXT</source>
        <translation>账户 %1 还差 %2；请先设置透支额度，再重新补偿：indoubtctl account set %3 --overdraft %4 --reason TEXT</translation>
    </message>
    <message>
        <source>an account needs a name</source>
        <translation>账户需要名称</translation>
    </message>
    <message>
        <source>the account name "%1" is too long</source>
        <translation>账户名称“%1”太长</translation>
    </message>
    <message>
        <source>account %1 has no currency</source>
        <translation>账户 %1 没有币种</translation>
    </message>
    <message>
        <source>account %1 cannot open with %2</source>
        <translation>账户 %1 不能以 %2 开立</translation>
    </message>
    <message>
        <source>account %1 is named twice, and not alike; name it once</source>
        <translation>账户 %1 出现两次且内容不同；请只写一次</translation>
    </message>
    <message>
        <source>account %1 is kept in %2 and cannot be opened in %3; choose another name for it</source>
        <translation>账户 %1 以 %2 记账，不能以 %3 开立；请为它选择其他名称</translation>
    </message>
    <message>
        <source>account %1 is closed for good; open another one</source>
        <translation>账户 %1 已永久关闭；请另开账户</translation>
    </message>
    <message>
        <source>account %1 has payments under way; it can be closed once they are over</source>
        <translation>账户 %1 有支付正在进行；结束后才能关闭</translation>
    </message>
    <message>
        <source>account %1 still has %2; pay that out first</source>
        <translation>账户 %1 还有 %2；请先转出</translation>
    </message>
    <message>
        <source>there is no account %1 of %2 here</source>
        <translation>这里没有 %2 的账户 %1</translation>
    </message>
    <message>
        <source>there is no account %1 here</source>
        <translation>这里没有账户 %1</translation>
    </message>
    <message>
        <source>there is no account %1 here: %2</source>
        <translation>这里没有账户 %1：%2</translation>
    </message>
    <message>
        <source>payments have named %1 as the bank of account %2; say whose it is: %3</source>
        <translation>曾有支付把 %1 写作账户 %2 的开户行；请说明它属于哪家：%3</translation>
    </message>
    <message>
        <source>account %1 is kept in %2, not in %3</source>
        <translation>账户 %1 的币种是 %2，不是 %3</translation>
    </message>
    <message>
        <source>account %1 may pay at most %2 at once, %3 is asked</source>
        <translation>账户 %1 单笔最多支付 %2，而要求 %3</translation>
    </message>
    <message>
        <source>account %1 has %2 available, %3 is asked</source>
        <translation>账户 %1 的可用余额为 %2，而要求 %3</translation>
    </message>
    <message>
        <source>account %1 is being closed</source>
        <translation>账户 %1 正在关闭</translation>
    </message>
    <message>
        <source>account %1 is closed</source>
        <translation>账户 %1 已关闭</translation>
    </message>
    <message>
        <source>account %1 may not pay at present</source>
        <translation>账户 %1 目前不能付款</translation>
    </message>
    <message>
        <source>account %1 is frozen</source>
        <translation>账户 %1 已停用</translation>
    </message>
    <message>
        <source>account %1 may hold at most %2; %3 is there or on its way, %4 would come</source>
        <translation>账户 %1 余额上限为 %2；已有或在途 %3，还会收入 %4</translation>
    </message>
    <message>
        <source>the payer's bank may owe other banks at most %1; %2 is owed or promised, %3 would come</source>
        <translation>付款行最多可欠其他银行 %1；已欠或已承诺 %2，还会增加 %3</translation>
    </message>
    <message>
        <source>account %1 may pay at most %2 a day; %3 is paid or on hold, %4 is asked</source>
        <translation>账户 %1 每日最多付款 %2；已付或已冻结 %3，而要求 %4</translation>
    </message>
    <message>
        <source>account %1 cannot hold that much</source>
        <translation>账户 %1 容纳不了这么大的金额</translation>
    </message>
    <message>
        <source>no lock within %1</source>
        <translation>%1 内没有取得锁</translation>
    </message>
    <message>
        <source>an earlier payment waits for money on hold at %1 and had no answer within %2</source>
        <translation>更早的一笔支付在 %1 等待被冻结的资金，%2 内没有结果</translation>
    </message>
    <message>
        <source>account %1 has %2 available, %3 is asked; %4 is on hold for payments that were not decided within %5</source>
        <translation>账户 %1 可用 %2，需要 %3；另有 %4 为 %5 内未决定的支付冻结</translation>
    </message>
    <message>
        <source>%1 payments already wait for %2</source>
        <translation>已有 %1 笔支付在等待 %2</translation>
    </message>
    <message>
        <source>payment %1 was forced here, and may have to be made good on this account; forget it first, then close the account</source>
        <translation>支付 %1 曾在此强制处理，可能还要在该账户补偿；请先清除，再关闭账户</translation>
    </message>
    <message>
        <source>the damage at %1 is just being written down; order it again in a moment</source>
        <translation>%1 的差错正在记录；请稍后再次下令</translation>
    </message>
    <message>
        <source>nothing was booked at %1: %2</source>
        <translation>%1 没有入账：%2</translation>
    </message>
    <message>
        <source>account %1 at %2 is locked by payment %3; nothing was booked. Order it again once that one is settled</source>
        <translation>%2 的账户 %1 被支付 %3 锁住；没有入账。请待那笔支付了结后再次下令</translation>
    </message>
    <message>
        <source>account %1 at %2 is locked by payment %3 and %4 more; nothing was booked. Order it again once they are settled</source>
        <translation>%2 的账户 %1 被支付 %3 及另外 %4 笔锁住；没有入账。请待它们了结后再次下令</translation>
    </message>
    <message>
        <source>node %1 is no coordinator; submit the payment to the coordinator</source>
        <translation>节点 %1 不是协调者；请把支付提交给协调者</translation>
    </message>
    <message>
        <source>legs: no participant is named "%1" in this cluster</source>
        <translation>legs：本集群中没有名为“%1”的参与者</translation>
    </message>
    <message>
        <source>protocol: "%1" is a counter-example for lessons and never carries a payment</source>
        <translation>protocol：“%1”是教学用的反例，从不承载支付</translation>
    </message>
    <message>
        <source>protocol: "%1" needs a cluster that was started with it: its decision log is a Raft group</source>
        <translation>协议：“%1”需要以它启动的集群：其决定日志是一个 Raft 组</translation>
    </message>
    <message>
        <source>not leader: node %1 knows of no established leader yet; ask again, or another manager</source>
        <translation>不是领导者：节点 %1 尚不知道已确立的领导者；请再次询问，或询问另一个管理者</translation>
    </message>
    <message>
        <source>not leader: submit the payment to %1, which leads in term %2</source>
        <translation>不是领导者：请把支付提交给 %1，它在任期 %2 中领导</translation>
    </message>
    <message>
        <source>node %1 has lost records, and has yet to read in the log of %2 which payments were made; ask again with the same key</source>
        <translation>节点 %1 丢失了记录，还要从 %2 的日志中读出付过哪些款；请用同一个键再问一次</translation>
    </message>
    <message>
        <source>node %1 is a spare manager; submit the payment to the coordinator %2</source>
        <translation>节点 %1 是备用管理者；请把支付提交给协调者 %2</translation>
    </message>
    <message>
        <source>this payment was made before</source>
        <translation>这笔支付此前已经完成</translation>
    </message>
    <message>
        <source>sent before the coordinator restarted</source>
        <translation>在协调者重启之前发送</translation>
    </message>
    <message>
        <source>PREPARE was meant for no incarnation: its sender had not heard from this node yet, this is %1</source>
        <translation>PREPARE 没有指明代次：其发送者尚未听到过该节点，而这里是第 %1 代次</translation>
    </message>
    <message>
        <source>PREPARE was meant for incarnation %1, this is %2</source>
        <translation>PREPARE 面向第 %1 代次，而这里是第 %2 代次</translation>
    </message>
    <message>
        <source>records of %1 were lost, and it still books again what the others' logs prove; try again in a moment</source>
        <translation>%1 的记录曾丢失，它还在把其他日志所证明的重新入账；请稍后再试</translation>
    </message>
    <message>
        <source>this transaction is over here</source>
        <translation>该事务在这里已经了结</translation>
    </message>
    <message>
        <source>its idempotency key belongs to %1</source>
        <translation>其幂等键属于 %1</translation>
    </message>
    <message>
        <source>PREPARE names no leg of this participant</source>
        <translation>PREPARE 没有列出该参与者的分录</translation>
    </message>
    <message>
        <source>node %1 has lost its records of that time: it may have said YES, and can refuse nothing any more</source>
        <translation>节点 %1 丢失了当时的记录：它可能投过 YES，不能再拒绝</translation>
    </message>
    <message>
        <source>coordinator %1 has no open transaction %2: it has ended, or never began</source>
        <translation>协调者 %1 没有未结事务 %2：它已了结，或从未开始</translation>
    </message>
    <message>
        <source>node %1 has no open branch of %2</source>
        <translation>节点 %1 没有 %2 的未结分支</translation>
    </message>
    <message>
        <source>%1 carried out at %2</source>
        <translation>%1 已在 %2 执行</translation>
    </message>
    <message>
        <source>there is no account %1 at %2</source>
        <translation>%2 没有账户 %1</translation>
    </message>
    <message>
        <source>set account</source>
        <translation>更改账户</translation>
    </message>
    <message>
        <source>this key belongs to %1, which began before the coordinator restarted and is not decided yet; ask again with the same key</source>
        <translation>这个键属于 %1，它在协调者重启之前开始，尚未决定；请用同一个键再问一次</translation>
    </message>
    <message>
        <source>their openings are gone</source>
        <translation>它们的开户记录已丢失</translation>
    </message>
    <message>
        <source>account %1 was opened again in another currency than %2</source>
        <translation>账户 %1 重新开立时的货币不是 %2</translation>
    </message>
    <message>
        <source>its records were lost, and %1</source>
        <translation>它的记录曾丢失，而且%1</translation>
    </message>
    <message>
        <source>record %1 has no content; the database is damaged</source>
        <translation>记录 %1 没有内容；数据库已损坏</translation>
    </message>
    <message>
        <source>record %1: %2</source>
        <translation>记录 %1：%2</translation>
    </message>
    <message>
        <source>a PREPARED record carries no payment; the database is damaged</source>
        <translation>一条 PREPARED 记录中没有支付；数据库已损坏</translation>
    </message>
    <message>
        <source>a PREPARED record names the account %1, which no record opened; the database is damaged</source>
        <translation>一条 PREPARED 记录提到账户 %1，而没有记录开立过它；数据库已损坏</translation>
    </message>
    <message>
        <source>a compensation names the account %1, which no record opened; the database is damaged</source>
        <translation>一次补偿提到账户 %1，而没有记录开立过它；数据库已损坏</translation>
    </message>
    <message>
        <source>the idempotency keys of a snapshot are damaged</source>
        <translation>快照中的幂等键已损坏</translation>
    </message>
    <message>
        <source>a %1 record says nothing; the database is damaged</source>
        <translation>一条 %1 记录没有内容；数据库已损坏</translation>
    </message>
    <message>
        <source>a RAFT-SNAPSHOT record says nothing; the database is damaged</source>
        <translation>一条 RAFT-SNAPSHOT 记录没有内容；数据库已损坏</translation>
    </message>
    <message>
        <source>a %1 record does not say what waits, or until when; the database is damaged</source>
        <translation>一条 %1 记录没有说明什么在等待，或等到何时；数据库已损坏</translation>
    </message>
    <message>
        <source>kept until %1, and paid on that day</source>
        <translation>保留至 %1，并在当日支付</translation>
    </message>
    <message>
        <source>it could not begin on its day, nor in the %1 days after it; submit it again if it is still to be paid</source>
        <translation>在约定日及其后 %1 天内都未能开始；如果仍要支付，请重新提交</translation>
    </message>
    <message>
        <source>the funds are insufficient; the payment stays scheduled and is retried until %1 ends</source>
        <translation>资金不足；该支付仍保持预约状态，并将重试至 %1 结束</translation>
    </message>
    <message>
        <source>node %1 does not keep payments that wait now: it does not lead; ask again</source>
        <translation>节点 %1 现在不保留待付支付：它不是领导者；请再问一次</translation>
    </message>
    <message>
        <source>no payment waits under the key "%1"</source>
        <translation>没有以键“%1”等待的支付</translation>
    </message>
    <message>
        <source>this payment waits no more: it is %1, and nothing was paid</source>
        <translation>此支付不再等待：%1，未付任何款项</translation>
    </message>
    <message>
        <source>withdrawn before</source>
        <translation>之前已撤回</translation>
    </message>
    <message>
        <source>its day has come, and it is being paid now; `indoubtctl tx abort` may still stop it</source>
        <translation>约定日已到，正在支付；也许还可以用 `indoubtctl tx abort` 阻止</translation>
    </message>
    <message>
        <source>withdraw parked</source>
        <translation>撤回待付支付</translation>
    </message>
    <message>
        <source>withdrawn</source>
        <translation>已撤回</translation>
    </message>
    <message>
        <source>%1 no longer leads: whether this was written down is the next leader's to tell; ask again with the same key</source>
        <translation>%1 不再领导：这是否已记下，要由下一任领导者告知；请用同一个键再问一次</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" was used for another payment, %2; nothing was paid now. Use a new key, or send the payment as it was</source>
        <translation>idempotency_key：“%1”已用于另一笔支付 %2；这次没有付款。请换一个新的键，或按原样发送该支付</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to another payment, which waits until %2; nothing was taken now. Use a new key, or send the payment as it was</source>
        <translation>idempotency_key：“%1”属于另一笔等到 %2 的支付；这次没有接受。请换一个新的键，或按原样发送该支付</translation>
    </message>
    <message>
        <source>first start</source>
        <translation>首次启动</translation>
    </message>
    <message>
        <source>replayed %1 records</source>
        <translation>重放了 %1 条记录</translation>
    </message>
    <message>
        <source>fault: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>it is %1</source>
        <translation>今天是 %1</translation>
    </message>
    <message>
        <source>it has no record of payment %1, which was committed on its vote</source>
        <translation>它没有支付 %1 的记录，而该支付凭其投票已提交</translation>
    </message>
    <message>
        <source>it is in doubt about payment %1, which is committed and over for the others: it would be told that it was aborted</source>
        <translation>它对支付 %1 存疑，而对其他节点来说该支付已提交并结束：它会被告知该支付已中止</translation>
    </message>
    <message>
        <source>it ends in life %1 of its node, and the others have known life %2</source>
        <translation>它止于其节点的第 %1 代，而其他节点见过第 %2 代</translation>
    </message>
    <message>
        <source>it ends at record %1, and %2 has booked on the word of record %3</source>
        <translation>它止于记录 %1，而 %2 已依据记录 %3 入账</translation>
    </message>
    <message>
        <source>fault rule: expected %1 at the end</source>
        <translation>故障规则：末尾应为%1</translation>
    </message>
    <message>
        <source>fault rule: expected %1 instead of "%2"</source>
        <translation>故障规则：应为%1，而不是“%2”</translation>
    </message>
    <message>
        <source>a node name</source>
        <translation>节点名称</translation>
    </message>
    <message>
        <source>"before" or "after"</source>
        <translation>“before”或“after”</translation>
    </message>
    <message>
        <source>"force", "send" or "receive"</source>
        <translation>“force”、“send”或“receive”</translation>
    </message>
    <message>
        <source>a record, one of %1</source>
        <translation>记录，为以下之一：%1</translation>
    </message>
    <message>
        <source>a message, one of %1</source>
        <translation>报文，为以下之一：%1</translation>
    </message>
    <message>
        <source>a time such as 200ms or 2s</source>
        <translation>时间，例如 200ms 或 2s</translation>
    </message>
    <message>
        <source>"to NODE" (one way) or "and NODE" (both ways)</source>
        <translation>“to NODE”（单向）或“and NODE”（双向）</translation>
    </message>
    <message>
        <source>fault rule: longer than %1 bytes</source>
        <translation>故障规则：超过 %1 个字节</translation>
    </message>
    <message>
        <source>"crash", "drop", "hold", "delay", "duplicate" or "cut"</source>
        <translation>“crash”、“drop”、“hold”、“delay”、“duplicate”或“cut”</translation>
    </message>
    <message>
        <source>a count, 1 or more</source>
        <translation>次数，至少为 1</translation>
    </message>
    <message>
        <source>"for XID", "once", "times N" or "always"</source>
        <translation>“for XID”、“once”、“times N”或“always”</translation>
    </message>
    <message>
        <source>account %1 is not kept in %2, so %3 had not agreed to this payment: force ROLLBACK there</source>
        <translation>账户 %1 不以 %2 记账，所以 %3 没有同意过这笔支付：请在那里强制 ROLLBACK</translation>
    </message>
    <message>
        <source>payment %1, which is in doubt at %2, names the account %3 in %4, not in %5; if it is wrong, force ROLLBACK there first</source>
        <translation>在 %2 存疑的支付 %1 以 %4 而不是 %5 指明账户 %3；如果它有错，请先在那里强制 ROLLBACK</translation>
    </message>
    <message>
        <source>%1 has lost records too: others are asked</source>
        <translation>%1 也丢失了记录：改问其他节点</translation>
    </message>
    <message>
        <source>the log of %1 was read</source>
        <translation>已读取 %1 的日志</translation>
    </message>
    <message>
        <source>only the others' legs tell what it had booked</source>
        <translation>只有其他节点的分录能说明它入过什么账</translation>
    </message>
    <message>
        <source>Scheduled payments failed</source>
        <translation>预约支付失败</translation>
    </message>
    <message>
        <source>Test of the window</source>
        <translation>窗口测试</translation>
    </message>
    <message>
        <source>it does not tell who waits</source>
        <translation>服务器未报告等待的会话</translation>
    </message>
    <message>
        <source>nobody waits for it</source>
        <translation>没有会话在等待它</translation>
    </message>
    <message>
        <source>1 session waits for it</source>
        <translation>1 个会话在等待它</translation>
    </message>
    <message>
        <source>%1 sessions wait for it</source>
        <translation>%1 个会话在等待它</translation>
    </message>
    <message>
        <source>1 table is locked, %1</source>
        <translation>已锁定 1 个表，%1</translation>
    </message>
    <message>
        <source>%1 tables are locked, %2</source>
        <translation>已锁定 %1 个表，%2</translation>
    </message>
    <message>
        <source>asked the server: %1</source>
        <translation>已查询服务器：%1</translation>
    </message>
    <message>
        <source>open accounts</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>%1 prepared</source>
        <translation>%1 已准备</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>%1 aborted</source>
        <translation>%1 已中止</translation>
    </message>
    <message>
        <source>%1 pre-committed</source>
        <translation>%1 已预提交</translation>
    </message>
    <message>
        <source>%1 forgotten</source>
        <translation>%1 已清除</translation>
    </message>
    <message>
        <source>%1 decided</source>
        <translation>已决定 %1</translation>
    </message>
    <message>
        <source>%1 forced COMMIT</source>
        <translation>%1 强制 COMMIT</translation>
    </message>
    <message>
        <source>%1 forced ROLLBACK</source>
        <translation>%1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>%1 came back</source>
        <translation>%1 恢复了运行</translation>
    </message>
    <message>
        <source>%1 went down</source>
        <translation>%1 宕机了</translation>
    </message>
    <message>
        <source>%1 suspended</source>
        <translation>%1 已挂起</translation>
    </message>
    <message>
        <source>%1 down after start %2</source>
        <translation>%1 在第 %2 次启动后宕机</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>ask to %1</source>
        <translation>请求%1</translation>
    </message>
    <message>
        <source>ask to %1 at %2</source>
        <translation>请求在 %2 %1</translation>
    </message>
    <message>
        <source>number %1 of one order for many payments, of which not all are written down: %2</source>
        <translation>同时对多笔支付下达的一条指令中的第 %1 笔，并非全部记录：%2</translation>
    </message>
    <message>
        <source>number %1 within an hour, of which not all are written down: %2</source>
        <translation>一小时内的第 %1 次，并非全部记录：%2</translation>
    </message>
    <message>
        <source>told the customer</source>
        <translation>已告知客户</translation>
    </message>
    <message>
        <source>approved by %1</source>
        <translation>由 %1 批准</translation>
    </message>
    <message>
        <source>taken over from %1</source>
        <translation>从 %1 处接手</translation>
    </message>
    <message>
        <source>released by %1</source>
        <translation>由 %1 取消认领</translation>
    </message>
    <message>
        <source>%1; it counts %2</source>
        <translation>%1；统计范围：%2</translation>
    </message>
    <message>
        <source> (%1 does not remember how it ended)</source>
        <translation>（%1 不记得它如何结束）</translation>
    </message>
    <message>
        <source>%1 / customer was told: %2</source>
        <translation>%1 / 已告知客户：%2</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>alert is over</source>
        <translation>告警已结束</translation>
    </message>
    <message>
        <source>request lapsed</source>
        <translation>请求已失效</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>withdraw request</source>
        <translation>撤回请求</translation>
    </message>
    <message>
        <source>asked again from the Desk</source>
        <translation>从处置台再次询问</translation>
    </message>
    <message>
        <source>asked again from the console</source>
        <translation>从控制台再次询问</translation>
    </message>
    <message>
        <source>asked again, all that is stuck</source>
        <translation>再次询问所有滞留的支付</translation>
    </message>
    <message>
        <source>proved decision passed on</source>
        <translation>传达已证明的决定</translation>
    </message>
    <message>
        <source>asked to refuse before voting</source>
        <translation>请其在投票前拒绝</translation>
    </message>
    <message>
        <source>names and accounts shown in full in the console</source>
        <translation>在控制台中完整显示姓名和账号</translation>
    </message>
    <message>
        <source>%1 has %2 bytes, at most %3 are allowed</source>
        <translation>%1 有 %2 个字节，最多允许 %3 个</translation>
    </message>
    <message>
        <source>leg %1</source>
        <translation>分录 %1</translation>
    </message>
    <message>
        <source>%1 names no participant</source>
        <translation>%1 没有指明参与者</translation>
    </message>
    <message>
        <source>%1 names no account</source>
        <translation>%1 没有指明账户</translation>
    </message>
    <message>
        <source>%1.account with its bank</source>
        <translation>%1.account 连同其银行</translation>
    </message>
    <message>
        <source>%1 has no currency</source>
        <translation>%1 没有币种</translation>
    </message>
    <message>
        <source>%1 has the amount %2; it must be positive</source>
        <translation>%1 的金额为 %2；必须为正数</translation>
    </message>
    <message>
        <source>the debit legs sum to more than an amount can hold</source>
        <translation>借方分录之和超出金额所能容纳的范围</translation>
    </message>
    <message>
        <source>the amount is %1, but the debit legs in its currency sum to %2</source>
        <translation>金额为 %1，但其币种的借方分录合计为 %2</translation>
    </message>
    <message>
        <source>the amount's currency %1 is none of the debit legs'</source>
        <translation>金额的币种 %1 不是任何借方分录的币种</translation>
    </message>
    <message>
        <source>the amount is %1, but no leg moves or checks it</source>
        <translation>金额为 %1，但没有分录转移或检查它</translation>
    </message>
    <message>
        <source>a payment needs at least one leg</source>
        <translation>一笔支付至少需要一个分录</translation>
    </message>
    <message>
        <source>elsewhere is set by the coordinator; put all legs into legs</source>
        <translation>elsewhere 由协调者设置；请将所有分录放入 legs</translation>
    </message>
    <message>
        <source>a payment has at most %1 legs, this one has %2</source>
        <translation>一笔支付最多有 %1 个分录，这一笔有 %2 个</translation>
    </message>
    <message>
        <source>the amount %1 is negative</source>
        <translation>金额 %1 为负数</translation>
    </message>
    <message>
        <source>the amount has no currency</source>
        <translation>金额没有币种</translation>
    </message>
    <message>
        <source>leg %1 makes the sum of the legs too large</source>
        <translation>分录 %1 使分录之和过大</translation>
    </message>
    <message>
        <source>a payment has at most %1 participants, this one has %2</source>
        <translation>一笔支付最多有 %1 个参与者，这一笔有 %2 个</translation>
    </message>
    <message>
        <source>the legs do not sum to zero: %1 is left over</source>
        <translation>分录合计不为零：剩 %1</translation>
    </message>
    <message>
        <source>records of the node that kept it were lost, and with them perhaps its withdrawal; submit it again if it is still to be paid</source>
        <translation>保存它的节点丢失了记录，其中可能有它的撤回；如果仍要支付，请重新提交</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>end-to-end id</source>
        <translation>端到端标识</translation>
    </message>
    <message>
        <source>instruction id</source>
        <translation>指令标识</translation>
    </message>
    <message>
        <source>UETR</source>
        <translation>UETR</translation>
    </message>
    <message>
        <source>message id</source>
        <translation>报文标识</translation>
    </message>
    <message>
        <source>payment information id</source>
        <translation>付款信息标识</translation>
    </message>
    <message>
        <source>file</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>durable %1</source>
        <translation>%1 已落盘</translation>
    </message>
    <message>
        <source>crash %1</source>
        <translation>崩溃：%1</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>重启：%1</translation>
    </message>
    <message>
        <source>suspend %1</source>
        <translation>挂起：%1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>恢复：%1</translation>
    </message>
    <message>
        <source>elect %1</source>
        <translation>选举：%1</translation>
    </message>
    <message>
        <source>fault-on %1</source>
        <translation>设置故障：%1</translation>
    </message>
    <message>
        <source>fault-off %1</source>
        <translation>取消故障：%1</translation>
    </message>
    <message>
        <source>ask %1</source>
        <translation>询问：%1</translation>
    </message>
    <message>
        <source>note %1</source>
        <translation>备注：%1</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <translation>%1，由 %2 执行</translation>
    </message>
    <message>
        <source>would you vote for me in term %1?</source>
        <translation>你会在任期 %1 投我一票吗？</translation>
    </message>
    <message>
        <source>would vote for it</source>
        <translation>会投它一票</translation>
    </message>
    <message>
        <source>would not vote for it</source>
        <translation>不会投它一票</translation>
    </message>
    <message>
        <source>granted in term %1</source>
        <translation>同意，任期 %1</translation>
    </message>
    <message>
        <source>denied in term %1</source>
        <translation>拒绝，任期 %1</translation>
    </message>
    <message>
        <source>committed up to %1</source>
        <translation>已提交至 %1</translation>
    </message>
    <message>
        <source>are you there?</source>
        <translation>你在吗？</translation>
    </message>
    <message>
        <source>has up to %1</source>
        <translation>已有至 %1</translation>
    </message>
    <message>
        <source>lacks what comes before, has up to %1</source>
        <translation>缺少之前的内容，已有至 %1</translation>
    </message>
    <message>
        <source>keys that were used</source>
        <translation>用过的幂等键</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>至 %1</translation>
    </message>
    <message>
        <source>keeps the keys</source>
        <translation>保留幂等键</translation>
    </message>
    <message>
        <source>votes for %1</source>
        <translation>投给 %1</translation>
    </message>
    <message>
        <source>send %1 to %2</source>
        <translation>向 %2 发送 %1</translation>
    </message>
    <message>
        <source>receive %1 from %2</source>
        <translation>收到来自 %2 的 %1</translation>
    </message>
    <message>
        <source>hold %1 from %2</source>
        <translation>扣住来自 %2 的 %1</translation>
    </message>
    <message>
        <source>release %1 from %2</source>
        <translation>放行来自 %2 的 %1</translation>
    </message>
    <message>
        <source>%1 %2 to %3</source>
        <translation>%1发往 %3 的 %2</translation>
    </message>
    <message>
        <source>%1 in term %2</source>
        <translation>%1，任期 %2</translation>
    </message>
    <message>
        <source>%1, presumed</source>
        <translation>%1，推定</translation>
    </message>
    <message>
        <source>%1, again</source>
        <translation>%1，再次</translation>
    </message>
    <message>
        <source>balance of 1 account</source>
        <translation>1 个账户的余额</translation>
    </message>
    <message>
        <source>balance of %1 accounts</source>
        <translation>%1 个账户的余额</translation>
    </message>
    <message>
        <source>%1: %2 by %3</source>
        <translation>%1：%2，由 %3 下达</translation>
    </message>
    <message>
        <source>%1 behind %2</source>
        <translation>%1，排在 %2 之后</translation>
    </message>
    <message>
        <source>%1, the decision is %2</source>
        <translation>%1，决定是 %2</translation>
    </message>
    <message>
        <source>sync of 1 record</source>
        <translation>1 条记录落盘</translation>
    </message>
    <message>
        <source>sync of %1 records</source>
        <translation>%1 条记录落盘</translation>
    </message>
    <message>
        <source>order %1 by %2</source>
        <translation>指令 %1，由 %2 下达</translation>
    </message>
    <message>
        <source>1 payment was turned away: %1</source>
        <translation>1 笔支付被拒收：%1</translation>
    </message>
    <message>
        <source>%1 payments were turned away: %2</source>
        <translation>%1 笔支付被拒收：%2</translation>
    </message>
    <message>
        <source>gap of 1 event</source>
        <translation>缺失 1 个事件</translation>
    </message>
    <message>
        <source>gap of %1 events</source>
        <translation>缺失 %1 个事件</translation>
    </message>
    <message>
        <source>gap of 1 event %1</source>
        <translation>缺失 1 个事件：%1</translation>
    </message>
    <message>
        <source>gap of %1 events %2</source>
        <translation>缺失 %1 个事件：%2</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>this program</source>
        <translation>本程序</translation>
    </message>
    <message>
        <source>Manager %1</source>
        <translation>管理者 %1</translation>
    </message>
    <message>
        <source>Participant %1</source>
        <translation>参与者 %1</translation>
    </message>
    <message>
        <source>Local sandbox</source>
        <translation>本地沙箱</translation>
    </message>
    <message>
        <source>Local %1</source>
        <translation>本地 %1</translation>
    </message>
    <message>
        <source>can you commit?</source>
        <translation>能提交吗？</translation>
    </message>
    <message>
        <source>vote YES</source>
        <translation>投 YES</translation>
    </message>
    <message>
        <source>vote NO</source>
        <translation>投 NO</translation>
    </message>
    <message>
        <source>vote READ-ONLY</source>
        <translation>投 READ-ONLY</translation>
    </message>
    <message>
        <source>the decision</source>
        <translation>决定</translation>
    </message>
    <message>
        <source>done, on disk</source>
        <translation>完成，已落盘</translation>
    </message>
    <message>
        <source>what became of it?</source>
        <translation>结果如何？</translation>
    </message>
    <message>
        <source>no decision yet</source>
        <translation>尚无决定</translation>
    </message>
    <message>
        <source>a branch asks a branch</source>
        <translation>分支询问分支</translation>
    </message>
    <message>
        <source>and is told</source>
        <translation>并得到答复</translation>
    </message>
    <message>
        <source>all said YES: get ready to commit</source>
        <translation>全部回答 YES：准备提交</translation>
    </message>
    <message>
        <source>ready to commit, on disk</source>
        <translation>已准备好提交，已落盘</translation>
    </message>
    <message>
        <source>a branch that took over asks how others stand</source>
        <translation>接管的分支询问其他分支的状态</translation>
    </message>
    <message>
        <source>a branch that took over says what to get ready for</source>
        <translation>接管的分支告知应准备什么</translation>
    </message>
    <message>
        <source>ready for it, on disk</source>
        <translation>已准备好，已落盘</translation>
    </message>
    <message>
        <source>a manager that takes over asks for promises</source>
        <translation>接管的管理者请求承诺</translation>
    </message>
    <message>
        <source>an acceptor promises, on disk</source>
        <translation>接受者作出承诺，已落盘</translation>
    </message>
    <message>
        <source>votes for an acceptor to keep</source>
        <translation>交给接受者保存的投票</translation>
    </message>
    <message>
        <source>an acceptor keeps them</source>
        <translation>接受者已保存</translation>
    </message>
    <message>
        <source>the same, told to every branch</source>
        <translation>同上，告知每个分支</translation>
    </message>
    <message>
        <source>a manager tells another the outcome</source>
        <translation>一个管理者把结果告诉另一个</translation>
    </message>
    <message>
        <source>a replica wants to lead</source>
        <translation>一个副本想当领导者</translation>
    </message>
    <message>
        <source>and is given its vote, or not</source>
        <translation>得到或得不到投票</translation>
    </message>
    <message>
        <source>entries of the replicated log</source>
        <translation>复制日志的条目</translation>
    </message>
    <message>
        <source>how far a replica has them</source>
        <translation>副本已有到哪一条</translation>
    </message>
    <message>
        <source>what the replicated log comes to</source>
        <translation>复制日志的汇总</translation>
    </message>
    <message>
        <source>a replica has it</source>
        <translation>副本已收到</translation>
    </message>
    <message>
        <source>a start of a node</source>
        <translation>节点的一次启动</translation>
    </message>
    <message>
        <source>accounts opened</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>a transaction begins</source>
        <translation>事务开始</translation>
    </message>
    <message>
        <source>a YES on disk</source>
        <translation>已落盘的 YES</translation>
    </message>
    <message>
        <source>a NO on disk</source>
        <translation>已落盘的 NO</translation>
    </message>
    <message>
        <source>COMMIT or ABORT</source>
        <translation>COMMIT 或 ABORT</translation>
    </message>
    <message>
        <source>all acknowledged</source>
        <translation>全部已确认</translation>
    </message>
    <message>
        <source>a branch forced</source>
        <translation>被强制的分支</translation>
    </message>
    <message>
        <source>a contradiction</source>
        <translation>相悖</translation>
    </message>
    <message>
        <source>a forced branch dropped</source>
        <translation>已清除的强制分支</translation>
    </message>
    <message>
        <source>an operator's order</source>
        <translation>操作员的指令</translation>
    </message>
    <message>
        <source>of a snapshot</source>
        <translation>属于快照</translation>
    </message>
    <message>
        <source>ready to commit</source>
        <translation>已准备好提交</translation>
    </message>
    <message>
        <source>ready to abort</source>
        <translation>已准备好中止</translation>
    </message>
    <message>
        <source>a branch has taken over</source>
        <translation>一个分支已接管</translation>
    </message>
    <message>
        <source>votes that an acceptor keeps</source>
        <translation>接受者保存的投票</translation>
    </message>
    <message>
        <source>what an acceptor promised</source>
        <translation>接受者的承诺</translation>
    </message>
    <message>
        <source>whom a replica voted for</source>
        <translation>副本把票投给了谁</translation>
    </message>
    <message>
        <source>settings of accounts changed</source>
        <translation>账户设置已更改</translation>
    </message>
    <message>
        <source>earlier records are gone</source>
        <translation>更早的记录已丢失</translation>
    </message>
    <message>
        <source>a payment waits for its day</source>
        <translation>支付等待其日期</translation>
    </message>
    <message>
        <source>it waits no more</source>
        <translation>不再等待</translation>
    </message>
    <message>
        <source>submit</source>
        <translation>提交申请</translation>
    </message>
    <message>
        <source>a payment comes in</source>
        <translation>收到一笔支付</translation>
    </message>
    <message>
        <source>send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>a message leaves</source>
        <translation>报文发出</translation>
    </message>
    <message>
        <source>receive</source>
        <translation>接收</translation>
    </message>
    <message>
        <source>a message arrives</source>
        <translation>报文到达</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>a message is lost</source>
        <translation>报文丢失</translation>
    </message>
    <message>
        <source>append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>a record joins the log</source>
        <translation>记录写入日志</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>a forced write returned</source>
        <translation>强制写盘已返回</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>YES, NO or read-only</source>
        <translation>YES、NO 或只读</translation>
    </message>
    <message>
        <source>decide</source>
        <translation>决定</translation>
    </message>
    <message>
        <source>the coordinator settles</source>
        <translation>协调者作出决定</translation>
    </message>
    <message>
        <source>apply</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>a branch changes its ledger</source>
        <translation>分支更改其账簿</translation>
    </message>
    <message>
        <source>undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>holds are released, nothing posted</source>
        <translation>冻结解除，没有入账</translation>
    </message>
    <message>
        <source>an account is taken</source>
        <translation>账户被锁住</translation>
    </message>
    <message>
        <source>unlock</source>
        <translation>解锁</translation>
    </message>
    <message>
        <source>an account is free again</source>
        <translation>账户重新可用</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>a branch queues behind a lock</source>
        <translation>分支在锁后排队</translation>
    </message>
    <message>
        <source>timer</source>
        <translation>定时器</translation>
    </message>
    <message>
        <source>a timer fires</source>
        <translation>定时器触发</translation>
    </message>
    <message>
        <source>crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>a node dies</source>
        <translation>节点宕机</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>a node returns</source>
        <translation>节点恢复</translation>
    </message>
    <message>
        <source>elect</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>a leader is chosen</source>
        <translation>选出领导者</translation>
    </message>
    <message>
        <source>fault-on</source>
        <translation>设置故障</translation>
    </message>
    <message>
        <source>a fault rule begins</source>
        <translation>故障规则开始</translation>
    </message>
    <message>
        <source>fault-off</source>
        <translation>取消故障</translation>
    </message>
    <message>
        <source>a fault rule ends</source>
        <translation>故障规则结束</translation>
    </message>
    <message>
        <source>order</source>
        <translation>指令</translation>
    </message>
    <message>
        <source>an operator orders</source>
        <translation>操作员下达指令</translation>
    </message>
    <message>
        <source>approval</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>a second person agrees</source>
        <translation>第二人同意</translation>
    </message>
    <message>
        <source>a branch is forced</source>
        <translation>分支被强制</translation>
    </message>
    <message>
        <source>a forced branch contradicts</source>
        <translation>被强制的分支相悖</translation>
    </message>
    <message>
        <source>forget</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>a forced branch is dropped</source>
        <translation>清除被强制的分支</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>accounts as of here</source>
        <translation>截至此处的账户</translation>
    </message>
    <message>
        <source>end</source>
        <translation>了结</translation>
    </message>
    <message>
        <source>the coordinator forgets</source>
        <translation>协调者了结并忘记</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>答复</translation>
    </message>
    <message>
        <source>the client gets its answer</source>
        <translation>客户端得到答复</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>a group of records is on disk</source>
        <translation>一组记录已落盘</translation>
    </message>
    <message>
        <source>suspend</source>
        <translation>挂起</translation>
    </message>
    <message>
        <source>a node is paused</source>
        <translation>节点被挂起</translation>
    </message>
    <message>
        <source>resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>a node goes on</source>
        <translation>节点继续运行</translation>
    </message>
    <message>
        <source>hold</source>
        <translation>扣住</translation>
    </message>
    <message>
        <source>a message is held back</source>
        <translation>报文被扣住</translation>
    </message>
    <message>
        <source>release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>a held message goes on</source>
        <translation>被扣住的报文继续</translation>
    </message>
    <message>
        <source>gap</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>events are missing</source>
        <translation>有事件缺失</translation>
    </message>
    <message>
        <source>note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>a remark</source>
        <translation>注记</translation>
    </message>
    <message>
        <source>ask</source>
        <translation>询问</translation>
    </message>
    <message>
        <source>a branch in doubt asks</source>
        <translation>存疑的分支询问</translation>
    </message>
    <message>
        <source>refuse</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>turned away before it began</source>
        <translation>在开始之前被拒收</translation>
    </message>
    <message>
        <source>insufficient funds</source>
        <translation>余额不足</translation>
    </message>
    <message>
        <source>unknown account</source>
        <translation>账户不存在</translation>
    </message>
    <message>
        <source>wrong currency</source>
        <translation>币种不符</translation>
    </message>
    <message>
        <source>over limit</source>
        <translation>超过限额</translation>
    </message>
    <message>
        <source>lock timeout</source>
        <translation>等待锁超时</translation>
    </message>
    <message>
        <source>restarted since</source>
        <translation>此后已重启</translation>
    </message>
    <message>
        <source>already finished</source>
        <translation>已经了结</translation>
    </message>
    <message>
        <source>asked to refuse</source>
        <translation>被要求拒绝</translation>
    </message>
    <message>
        <source>balance overflow</source>
        <translation>余额溢出</translation>
    </message>
    <message>
        <source>injected</source>
        <translation>注入的故障</translation>
    </message>
    <message>
        <source>timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>operator order</source>
        <translation>操作员指令</translation>
    </message>
    <message>
        <source>coordinator restart</source>
        <translation>协调者重启</translation>
    </message>
    <message>
        <source>too many waiters</source>
        <translation>等待者过多</translation>
    </message>
    <message>
        <source>not the leader</source>
        <translation>不是领导者</translation>
    </message>
    <message>
        <source>deposed</source>
        <translation>已被罢免</translation>
    </message>
    <message>
        <source>terminated</source>
        <translation>已被终止</translation>
    </message>
    <message>
        <source>suspected duplicate</source>
        <translation>疑似重复</translation>
    </message>
    <message>
        <source>bank unclear</source>
        <translation>不清楚是哪家银行</translation>
    </message>
    <message>
        <source>account closed</source>
        <translation>账户已销户</translation>
    </message>
    <message>
        <source>account frozen</source>
        <translation>账户已冻结</translation>
    </message>
    <message>
        <source>above the ceiling</source>
        <translation>超过余额上限</translation>
    </message>
    <message>
        <source>above the day's limit</source>
        <translation>超过当日限额</translation>
    </message>
    <message>
        <source>type not allowed</source>
        <translation>不允许此类交易</translation>
    </message>
    <message>
        <source>above the bank's cap</source>
        <translation>超过该银行的限额</translation>
    </message>
    <message>
        <source>beyond what is left</source>
        <translation>超过剩余金额</translation>
    </message>
    <message>
        <source>not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>started</source>
        <translation>已开始</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>debit</source>
        <translation>付款</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>收款</translation>
    </message>
    <message>
        <source>fee</source>
        <translation>手续费</translation>
    </message>
    <message>
        <source>check</source>
        <translation>核查</translation>
    </message>
    <message>
        <source>own-out</source>
        <translation>自有账户转出</translation>
    </message>
    <message>
        <source>own-in</source>
        <translation>自有账户转入</translation>
    </message>
    <message>
        <source>current</source>
        <translation>往来账户</translation>
    </message>
    <message>
        <source>wallet</source>
        <translation>钱包</translation>
    </message>
    <message>
        <source>loan</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>own</source>
        <translation>银行自有</translation>
    </message>
    <message>
        <source>outside</source>
        <translation>外部</translation>
    </message>
    <message>
        <source>settlement</source>
        <translation>清算</translation>
    </message>
    <message>
        <source>mirror</source>
        <translation>对照账</translation>
    </message>
    <message>
        <source>no payments out</source>
        <translation>不可付出</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>已冻结</translation>
    </message>
    <message>
        <source>closing</source>
        <translation>销户中</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>已销户</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>rollback</source>
        <translation>回滚</translation>
    </message>
    <message>
        <source>mixed</source>
        <translation>混合</translation>
    </message>
    <message>
        <source>hazard</source>
        <translation>不明</translation>
    </message>
    <message>
        <source>abort</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>force COMMIT</source>
        <translation>强制 COMMIT</translation>
    </message>
    <message>
        <source>force ROLLBACK</source>
        <translation>强制 ROLLBACK</translation>
    </message>
    <message>
        <source>deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>claim</source>
        <translation>认领</translation>
    </message>
    <message>
        <source>unmask</source>
        <translation>完整显示</translation>
    </message>
    <message>
        <source>release claim</source>
        <translation>取消认领</translation>
    </message>
    <message>
        <source>approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>decline</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>deliver COMMIT</source>
        <translation>送达 COMMIT</translation>
    </message>
    <message>
        <source>deliver ABORT</source>
        <translation>送达 ABORT</translation>
    </message>
    <message>
        <source>compensate</source>
        <translation>补偿</translation>
    </message>
    <message>
        <source>cannot write %1</source>
        <translation>无法写入 %1</translation>
    </message>
    <message>
        <source>cannot be sure that %1 lasts over a power cut</source>
        <translation>无法确定 %1 在断电后仍然保留</translation>
    </message>
    <message>
        <source>cannot read %1</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>%1 is not a regular file</source>
        <translation>%1 不是普通文件</translation>
    </message>
    <message>
        <source>%1 belongs to another user</source>
        <translation>%1 属于其他用户</translation>
    </message>
    <message>
        <source>%1 can be read or written by others; see that nobody has changed it, then chmod 600 it</source>
        <translation>%1 可被他人读取或写入；请确认无人改动过，然后执行 chmod 600</translation>
    </message>
    <message>
        <source>%1 can be read or written by others, so it keeps no secret; remove it and restart the cluster (chmod 600 only if nobody has read it)</source>
        <translation>%1 可被他人读取或写入，因此无法保密；请删除它并重启集群（仅当没有人读过它时才可 chmod 600）</translation>
    </message>
    <message>
        <source>cannot create a directory of its own, choose another place than %1</source>
        <translation>无法创建自己的目录，请选择 %1 以外的位置</translation>
    </message>
    <message>
        <source>cannot use %1</source>
        <translation>无法使用 %1</translation>
    </message>
    <message>
        <source>%1 is not a directory</source>
        <translation>%1 不是目录</translation>
    </message>
    <message>
        <source>the directory %1 is open to others and holds other files; name one that does not exist yet, or chmod 700 it if it is yours alone</source>
        <translation>目录 %1 对他人开放，并且含有其他文件；请指定一个尚不存在的目录，若它只属于您，也可 chmod 700</translation>
    </message>
    <message>
        <source>%1  "%2", data in %3</source>
        <translation>%1  “%2”，数据位于 %3</translation>
    </message>
    <message>
        <source>no cluster of this user is running; start the console (indoubt) or indoubtd, or name one with --connect</source>
        <translation>该用户没有正在运行的集群；请启动控制台（indoubt）或 indoubtd，或用 --connect 指明一个</translation>
    </message>
    <message>
        <source>%1 clusters of this user are running; name the one you mean with --connect ADDRESS, or for a whole shell with INDOUBT_CONNECT:</source>
        <translation>当前用户有 %1 个集群正在运行；请用 --connect ADDRESS 指定其中一个，或用 INDOUBT_CONNECT 为整个 shell 指定：</translation>
    </message>
    <message>
        <source>the system has no random numbers to make a token of</source>
        <translation>系统没有可用于生成令牌的随机数</translation>
    </message>
    <message>
        <source>the system has no random numbers to tell this cluster from others by</source>
        <translation>系统没有可用于区分此集群与其他集群的随机数</translation>
    </message>
    <message>
        <source>token: not 64 hexadecimal digits</source>
        <translation>令牌：不是 64 个十六进制数字</translation>
    </message>
    <message>
        <source>%1 does not hold a token (64 hexadecimal digits)</source>
        <translation>%1 中没有令牌（64 个十六进制数字）</translation>
    </message>
    <message>
        <source>address '%1': a socket needs an absolute path</source>
        <translation>地址“%1”：套接字需要绝对路径</translation>
    </message>
    <message>
        <source>address '%1': the path of a socket has at most %2 bytes</source>
        <translation>地址“%1”：套接字的路径最多 %2 个字节</translation>
    </message>
    <message>
        <source>address '%1': the path of a socket cannot have a comma in it, for gRPC would take it for the end</source>
        <translation>地址“%1”：套接字的路径中不能有逗号，否则 gRPC 会把它当作结尾</translation>
    </message>
    <message>
        <source>address '%1': no socket can be made in %2: %3</source>
        <translation>地址“%1”：无法在 %2 中创建套接字：%3</translation>
    </message>
    <message>
        <source>another program listens on %1</source>
        <translation>另一个程序正在 %1 监听</translation>
    </message>
    <message>
        <source>address '%1': only loopback is served (127.0.0.1, localhost or [::1])</source>
        <translation>地址“%1”：只支持回环地址（127.0.0.1、localhost 或 [::1]）</translation>
    </message>
    <message>
        <source>address '%1': needs a port from 0 to 65535</source>
        <translation>地址“%1”：需要 0 到 65535 的端口</translation>
    </message>
    <message>
        <source>port %1 is in use by another program; choose another, or 0 for any free one</source>
        <translation>端口 %1 正被其他程序使用；请选择其他端口，或用 0 表示任意空闲端口</translation>
    </message>
    <message>
        <source>node %1 cannot listen on %2: nodes meet on unix sockets only</source>
        <translation>节点 %1 无法在 %2 监听：节点只通过 unix 套接字相连</translation>
    </message>
    <message>
        <source>node %1 cannot listen on %2</source>
        <translation>节点 %1 无法在 %2 监听</translation>
    </message>
    <message>
        <source>not valid %1</source>
        <translation>不是有效的 %1</translation>
    </message>
    <message>
        <source>not valid %1 (declared %2)</source>
        <translation>不是有效的 %1（声明为 %2）</translation>
    </message>
    <message>
        <source>the file is %1 text that is broken here or cut short; save it as UTF-8</source>
        <translation>文件是 %1 文本，在此处损坏或被截断；请保存为 UTF-8</translation>
    </message>
    <message>
        <source>by its first bytes</source>
        <translation>由其最初的字节</translation>
    </message>
    <message>
        <source>the file is not text: it holds zero bytes; save it as UTF-8 text</source>
        <translation>文件不是文本：它含有零字节；请保存为 UTF-8 文本</translation>
    </message>
    <message>
        <source>the encoding "%1" is not known; save the file as UTF-8</source>
        <translation>不认识编码“%1”；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>not valid %1 (declared %2); save the file as UTF-8</source>
        <translation>不是有效的 %1（声明为 %2）；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1, though other lines are; save the whole file as UTF-8</source>
        <translation>%1，而其他行是；请将整个文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1, and in no other encoding that is tried do its letters make words; save the file as UTF-8</source>
        <translation>%1，试过的其他编码也读不出文字；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>the file holds no payment below its header</source>
        <translation>文件表头下面没有支付</translation>
    </message>
    <message>
        <source>the amount %1 has a comma in it, and needs quotes around it</source>
        <translation>金额 %1 中有逗号，需要加引号</translation>
    </message>
    <message>
        <source>%1; a field with a comma in it needs quotes around it</source>
        <translation>%1；含有逗号的字段需要用引号括起</translation>
    </message>
    <message>
        <source>has neither an account nor an amount; delete it if it is no payment</source>
        <translation>既没有账户也没有金额；如果不是支付，请删除这一行</translation>
    </message>
    <message>
        <source>"%1" is not an account</source>
        <translation>“%1”不是账户</translation>
    </message>
    <message>
        <source>a file may hold at most %1 payments; split it</source>
        <translation>一个文件最多可有 %1 笔支付；请拆分</translation>
    </message>
    <message>
        <source>has %1 field, the header has %2</source>
        <translation>有 %1 个字段，表头有 %2 个</translation>
    </message>
    <message>
        <source>has %1 fields, the header has %2</source>
        <translation>有 %1 个字段，表头有 %2 个</translation>
    </message>
    <message>
        <source>no payment: line %1, "%2"</source>
        <translation>不是支付：第 %1 行，“%2”</translation>
    </message>
    <message>
        <source>is empty</source>
        <translation>为空</translation>
    </message>
    <message>
        <source>"%1" is what a spreadsheet writes where a cell has an error or is too narrow</source>
        <translation>“%1”是电子表格在单元格出错或太窄时写的内容</translation>
    </message>
    <message>
        <source>%1 is a number that a spreadsheet has shortened; make the column text there, and export the file again</source>
        <translation>%1 是被电子表格缩短的数字；请在那里把该列设为文本，再重新导出</translation>
    </message>
    <message>
        <source>%1 is a number that a spreadsheet shows as an amount; make the column text there, and export the file again</source>
        <translation>%1 是被电子表格显示为金额的数字；请在那里把该列设为文本，再重新导出</translation>
    </message>
    <message>
        <source>has %1 bytes, at most %2 are allowed</source>
        <translation>有 %1 个字节，最多允许 %2 个</translation>
    </message>
    <message>
        <source>is %1, and "%2" is %3; delete the column that is not to be paid</source>
        <translation>是 %1，而“%2”是 %3；请删除不应支付的那一列</translation>
    </message>
    <message>
        <source>the column "%1" says "%2"; delete that if it is to be paid</source>
        <translation>列“%1”写着“%2”；如果仍要支付，请删除该内容</translation>
    </message>
    <message>
        <source>the column "%1" says "%2", and an import only makes credit transfers; if this is one, write "transfer" there</source>
        <translation>“%1”列的值是“%2”，而导入只支持转账；如果这确实是转账，请在该列填写“transfer”</translation>
    </message>
    <message>
        <source>a column was not used: %1</source>
        <translation>有一列未使用：%1</translation>
    </message>
    <message>
        <source>columns were not used: %1</source>
        <translation>有几列未使用：%1</translation>
    </message>
    <message>
        <source>an account number has only zeros from its 16th digit on; a spreadsheet may have rounded it</source>
        <translation>有一个账号从第 16 位起全是零；可能被电子表格舍入了</translation>
    </message>
    <message>
        <source>the file does not say how its letters are written; read as %1, as in "%2"</source>
        <translation>文件没有说明字符编码；按 %1 读取，例如“%2”</translation>
    </message>
    <message>
        <source>"%1" is what a spreadsheet writes where a cell has an error or is too narrow; mend it there, and export the file again</source>
        <translation>“%1”是电子表格在单元格出错或太窄时写的内容；请在那里改正，再重新导出</translation>
    </message>
    <message>
        <source>"%1" is a number that a spreadsheet has shortened; show all its digits there, and export the file again</source>
        <translation>“%1”是被电子表格缩短的数字；请在那里显示全部数字，再重新导出</translation>
    </message>
    <message>
        <source>"%1" is not an amount such as 120.00</source>
        <translation>“%1”不是像 120.00 这样的金额</translation>
    </message>
    <message>
        <source>"%1" may have a decimal mark or an abbreviation in front; write a blank between the currency and the amount</source>
        <translation>“%1”前面可能有小数点或缩写；请在币种与金额之间加一个空格</translation>
    </message>
    <message>
        <source>"%1" is negative. A list of what was booked on an account is not a list of payments to make</source>
        <translation>“%1”是负数。账户的入账清单不是待付清单</translation>
    </message>
    <message>
        <source>"%1" is not an amount such as 120.00: "%2" beside it is not one currency</source>
        <translation>“%1”不是像 120.00 这样的金额：旁边的“%2”不是单一币种</translation>
    </message>
    <message>
        <source>February %1 has %2 days</source>
        <translation>%1 年 2 月有 %2 天</translation>
    </message>
    <message>
        <source>April %1 has %2 days</source>
        <translation>%1 年 4 月有 %2 天</translation>
    </message>
    <message>
        <source>June %1 has %2 days</source>
        <translation>%1 年 6 月有 %2 天</translation>
    </message>
    <message>
        <source>September %1 has %2 days</source>
        <translation>%1 年 9 月有 %2 天</translation>
    </message>
    <message>
        <source>November %1 has %2 days</source>
        <translation>%1 年 11 月有 %2 天</translation>
    </message>
    <message>
        <source>"%1" is not a date such as 2026-11-25</source>
        <translation>“%1”不是像 2026-11-25 这样的日期</translation>
    </message>
    <message>
        <source>"%1" is no day: %2</source>
        <translation>“%1”这一天不存在：%2</translation>
    </message>
    <message>
        <source>the account that pays</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>the account that is paid</source>
        <translation>收款账户</translation>
    </message>
    <message>
        <source>the amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>the currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>the day of the payment</source>
        <translation>付款日</translation>
    </message>
    <message>
        <source>the same</source>
        <translation>同一字段</translation>
    </message>
    <message>
        <source>%1 marks a list of direct debits, which collect money; an import only makes credit transfers</source>
        <translation>%1 表明这是直接借记（代收）清单；导入只支持转账</translation>
    </message>
    <message>
        <source>the column %1</source>
        <translation>列 %1</translation>
    </message>
    <message>
        <source>the column %1 shows a list of what was booked on an account, not of payments to make; delete it if these are to be paid</source>
        <translation>列 %1 表明这是账户的入账清单，而不是待付清单；如果确实要支付，请删除该列</translation>
    </message>
    <message>
        <source>the column %1 names who pays and no column names who is paid, as in a list of direct debits; if %2 is to be paid, name it creditor_account</source>
        <translation>%1 列指定了付款方，却没有列指定收款方，像是直接借记清单；如果 %2 是收款方，请将该列命名为 creditor_account</translation>
    </message>
    <message>
        <source>the columns %1 and %2 could both be %3; delete one of them, or name the right one %4</source>
        <translation>列 %1 和 %2 都可能是%3；请删除其中一列，或将正确的一列命名为 %4</translation>
    </message>
    <message>
        <source>the column %1 is there twice</source>
        <translation>列 %1 出现了两次</translation>
    </message>
    <message>
        <source>a header line has to name at least creditor_account and amount (or IBAN, Betrag, Montant, 收款账号 and the like)</source>
        <translation>表头至少要有收款账号和金额（creditor_account、amount 等）</translation>
    </message>
    <message>
        <source>no line names the columns; %1</source>
        <translation>没有哪一行写明列名；%1</translation>
    </message>
    <message>
        <source>unknown column %1; %2</source>
        <translation>未知的列 %1；%2</translation>
    </message>
    <message>
        <source>the column %1 is missing: %2</source>
        <translation>缺少列 %1：%2</translation>
    </message>
    <message>
        <source>%1 (not understood: %2)</source>
        <translation>%1（无法识别：%2）</translation>
    </message>
    <message>
        <source>the title %1</source>
        <translation>标题 %1</translation>
    </message>
    <message>
        <source>text behind a closing quote</source>
        <translation>结束引号后面还有文字</translation>
    </message>
    <message>
        <source>has more than %1 fields, and is no row of payments</source>
        <translation>有超过 %1 个字段，不是支付行</translation>
    </message>
    <message>
        <source>a quoted field that starts here is never closed</source>
        <translation>从这里开始的引号字段没有结束</translation>
    </message>
    <message>
        <source>paid from %1, as line %2 says</source>
        <translation>由 %1 付款，如第 %2 行所写</translation>
    </message>
    <message>
        <source>the file itself says that %1 pays, and not %2; leave --from out, or correct the file</source>
        <translation>文件本身写明由 %1 付款，而不是 %2；请去掉 --from，或更正文件</translation>
    </message>
    <message>
        <source>is empty; give the account that pays with --from, or write it there</source>
        <translation>为空；请用 --from 给出付款账户，或写在那里</translation>
    </message>
    <message>
        <source>no column says whose account pays (debtor_account); give that account with --from</source>
        <translation>没有列写明谁的账户付款（debtor_account）；请用 --from 给出该账户</translation>
    </message>
    <message>
        <source>"%1" is in %2, and the column %3 says %4</source>
        <translation>“%1”是 %2，而列 %3 写的是 %4</translation>
    </message>
    <message>
        <source>no currency is named; write it into the header, as in "Amount (EUR)", or add a column "currency"</source>
        <translation>没有写明币种；请写入表头，例如“Amount (EUR)”，或添加“currency”列</translation>
    </message>
    <message>
        <source>the amount is zero</source>
        <translation>金额为零</translation>
    </message>
    <message>
        <source>"%1" is %2 or %3, and the other rows do not tell which; say it with --decimal point or --decimal comma</source>
        <translation>“%1”是 %2 或 %3，其他行也看不出是哪一个；请用 --decimal point 或 --decimal comma 说明</translation>
    </message>
    <message>
        <source>"%1" is %2 or %3, and the other rows do not tell which; say it with --dates %4 or --dates %5</source>
        <translation>“%1”是 %2 或 %3，其他行也看不出是哪一个；请用 --dates %4 或 --dates %5 说明</translation>
    </message>
    <message>
        <source>that of the country whose account pays</source>
        <translation>即付款账户所在国家的货币</translation>
    </message>
    <message>
        <source>as its columns are named in Chinese</source>
        <translation>因为列名是中文</translation>
    </message>
    <message>
        <source>the file names no currency; %1 is taken, %2</source>
        <translation>文件没有写明币种；取 %1，%2</translation>
    </message>
    <message>
        <source>correct the list, or delete this line</source>
        <translation>请更正名单，或删除这一行</translation>
    </message>
    <message>
        <source>the total is %1, and the payments above it make %2</source>
        <translation>合计为 %1，而上面的支付加起来是 %2</translation>
    </message>
    <message>
        <source>"%1" does not agree with the %2 payment above it</source>
        <translation>“%1”与上方的 %2 笔支付不符</translation>
    </message>
    <message>
        <source>"%1" does not agree with the %2 payments above it</source>
        <translation>“%1”与上方的 %2 笔支付不符</translation>
    </message>
    <message>
        <source>pain.001.001.03 to .12, the German pain.001.002.03 and pain.001.003.03, and the Swiss pain.001.001.03.ch.02</source>
        <translation>pain.001.001.03 至 .12，德国的 pain.001.002.03 和 pain.001.003.03，以及瑞士的 pain.001.001.03.ch.02</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>is &lt;%1&gt; and no ISO 20022 Document</source>
        <translation>是 &lt;%1&gt;，不是 ISO 20022 Document</translation>
    </message>
    <message>
        <source>the file holds %1 Documents; import each as a file of its own</source>
        <translation>文件中有 %1 个 Document；请将每个单独存为文件后导入</translation>
    </message>
    <message>
        <source>the Document has no namespace, which names the message and its version, such as xmlns="%1"</source>
        <translation>Document 没有说明报文及其版本的命名空间，例如 xmlns="%1"</translation>
    </message>
    <message>
        <source>the Document is not of ISO 20022: its namespace is "%1"</source>
        <translation>不是 ISO 20022 Document：其命名空间是“%1”</translation>
    </message>
    <message>
        <source>is %1, a list of direct debits, which collect money; only credit transfers can be imported</source>
        <translation>是 %1，即直接借记（代收）清单；只能导入转账</translation>
    </message>
    <message>
        <source>is %1; what can be imported is %2</source>
        <translation>是 %1；可以导入的是 %2</translation>
    </message>
    <message>
        <source>PmtInf is missing: the file holds no payment</source>
        <translation>缺少 PmtInf：文件中没有支付</translation>
    </message>
    <message>
        <source>"%1" is not a number</source>
        <translation>“%1”不是数字</translation>
    </message>
    <message>
        <source>declares %1 payments, the file holds %2; refused whole</source>
        <translation>声明有 %1 笔支付，文件中有 %2 笔；整个文件被拒绝</translation>
    </message>
    <message>
        <source>declares %1, the amounts sum to %2; refused whole</source>
        <translation>声明为 %1，金额合计为 %2；整个文件被拒绝</translation>
    </message>
    <message>
        <source>is "%1"; only credit transfers (TRF, TRA) can be paid</source>
        <translation>是“%1”；只能支付贷记转账（TRF、TRA）</translation>
    </message>
    <message>
        <source>CdtTrfTxInf is missing: the batch holds no payment</source>
        <translation>缺少 CdtTrfTxInf：该批次中没有支付</translation>
    </message>
    <message>
        <source>%1 is longer than can be kept, and ends after %2 characters</source>
        <translation>%1太长无法完整保存，在 %2 个字符后截断</translation>
    </message>
    <message>
        <source>the payer's name</source>
        <translation>付款方名称</translation>
    </message>
    <message>
        <source>the payee's name</source>
        <translation>收款方名称</translation>
    </message>
    <message>
        <source>%1 is missing: without an account nothing can be booked</source>
        <translation>缺少 %1：没有账户就无法记账</translation>
    </message>
    <message>
        <source>holds neither IBAN nor Othr/Id</source>
        <translation>既没有 IBAN 也没有 Othr/Id</translation>
    </message>
    <message>
        <source>%1 is a number that a spreadsheet has shortened; make the file anew from the whole number</source>
        <translation>%1 是被电子表格缩短的数字；请用完整的数字重新生成文件</translation>
    </message>
    <message>
        <source>"%1" does not have the form of an IBAN</source>
        <translation>“%1”不符合 IBAN 的格式</translation>
    </message>
    <message>
        <source>"%1" has neither digits nor letters</source>
        <translation>“%1”既没有数字也没有字母</translation>
    </message>
    <message>
        <source>asks for a cheque; only credit transfers can be paid</source>
        <translation>要求开具支票；只支持转账</translation>
    </message>
    <message>
        <source>the reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>EqvtAmt asks for a currency exchange, which is not done; give InstdAmt</source>
        <translation>EqvtAmt 要求货币兑换，此处不支持；请给出 InstdAmt</translation>
    </message>
    <message>
        <source>a workbook (xlsx, ods, numbers) or another zip file</source>
        <translation>工作簿（xlsx、ods、numbers）或其他 zip 文件</translation>
    </message>
    <message>
        <source>an Excel workbook (xls)</source>
        <translation>Excel 工作簿（xls）</translation>
    </message>
    <message>
        <source>a PDF document</source>
        <translation>PDF 文档</translation>
    </message>
    <message>
        <source>a text document (rtf)</source>
        <translation>文本文档（rtf）</translation>
    </message>
    <message>
        <source>%1: the file itself says that %2 pays, and not %3; leave --from out, or correct the file</source>
        <translation>%1：文件本身写明由 %2 付款，而不是 %3；请去掉 --from，或更正文件</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>文件是空的</translation>
    </message>
    <message>
        <source>the file is %1, not text; save it as CSV in the program that made it, and import that</source>
        <translation>该文件是%1，不是文本；请在生成它的程序中另存为 CSV，再导入</translation>
    </message>
    <message>
        <source>holds a control character</source>
        <translation>含有控制字符</translation>
    </message>
    <message>
        <source>has %1 characters, at most %2 are allowed</source>
        <translation>有 %1 个字符，最多允许 %2 个</translation>
    </message>
    <message>
        <source>%1. It was probably saved as %2, and has the word "%3" then: save it as UTF-8, or name that encoding in its first line</source>
        <translation>%1。文件很可能以 %2 保存，其中有“%3”一词：请另存为 UTF-8，或在第一行注明该编码</translation>
    </message>
    <message>
        <source>the file has a DOCTYPE; payment files have none, and entities of a file's own are refused</source>
        <translation>文件含有 DOCTYPE；支付文件没有它，文件自带的实体会被拒绝</translation>
    </message>
    <message>
        <source>broken XML: %1</source>
        <translation>XML 已损坏：%1</translation>
    </message>
    <message>
        <source>broken XML: %1 root elements instead of one</source>
        <translation>XML 已损坏：有 %1 个根元素而不是一个</translation>
    </message>
    <message>
        <source>broken XML: "&amp;%1;" is no character</source>
        <translation>XML 已损坏：“&amp;%1;”不是有效字符</translation>
    </message>
    <message>
        <source>broken XML: unknown entity "&amp;%1"</source>
        <translation>XML 已损坏：未知实体“&amp;%1”</translation>
    </message>
    <message>
        <source>nothing is left of the payment that it continues</source>
        <translation>它接续的支付已无余额</translation>
    </message>
    <message>
        <source>only %1 is left of the payment that it continues</source>
        <translation>它接续的支付只剩 %1</translation>
    </message>
    <message>
        <source>%1 continues a payment: say which</source>
        <translation>%1 接续一笔支付：请说明是哪一笔</translation>
    </message>
    <message>
        <source>%1: say who pays</source>
        <translation>%1：请说明付款方</translation>
    </message>
    <message>
        <source>%1: say who is paid</source>
        <translation>%1：请说明收款方</translation>
    </message>
    <message>
        <source>the payment that it continues was made in %1, not in %2</source>
        <translation>它接续的支付以 %1 支付，而不是 %2</translation>
    </message>
    <message>
        <source>%1 takes all that is left: leave out the amount</source>
        <translation>%1 取走全部余额：请不要写金额</translation>
    </message>
    <message>
        <source>a payment moves more than nothing</source>
        <translation>支付金额必须大于零</translation>
    </message>
    <message>
        <source>%1 has a sum in %2, and this payment is in %3</source>
        <translation>%1 含有以 %2 计的金额，而这笔支付以 %3 计</translation>
    </message>
    <message>
        <source>the amount is too large</source>
        <translation>金额太大</translation>
    </message>
    <message>
        <source>%1: the fees are more than %2</source>
        <translation>%1：手续费超过 %2</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>转账</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>Top up</source>
        <translation>充值</translation>
    </message>
    <message>
        <source>topped up</source>
        <translation>已充值</translation>
    </message>
    <message>
        <source>Withdraw</source>
        <translation>提现</translation>
    </message>
    <message>
        <source>withdrawn from the wallet</source>
        <translation>已从钱包提现</translation>
    </message>
    <message>
        <source>Deposit</source>
        <translation>存款</translation>
    </message>
    <message>
        <source>deposited</source>
        <translation>已存入</translation>
    </message>
    <message>
        <source>Cash</source>
        <translation>取现</translation>
    </message>
    <message>
        <source>paid out in cash</source>
        <translation>已付现金</translation>
    </message>
    <message>
        <source>Authorise a card</source>
        <translation>银行卡预授权</translation>
    </message>
    <message>
        <source>authorised</source>
        <translation>已预授权</translation>
    </message>
    <message>
        <source>Capture</source>
        <translation>请款</translation>
    </message>
    <message>
        <source>captured</source>
        <translation>已请款</translation>
    </message>
    <message>
        <source>Capture a part</source>
        <translation>部分请款</translation>
    </message>
    <message>
        <source>captured in part</source>
        <translation>已部分请款</translation>
    </message>
    <message>
        <source>Release the money</source>
        <translation>解除预授权</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已解除</translation>
    </message>
    <message>
        <source>Refund</source>
        <translation>退款</translation>
    </message>
    <message>
        <source>refunded</source>
        <translation>已退款</translation>
    </message>
    <message>
        <source>Return</source>
        <translation>退汇</translation>
    </message>
    <message>
        <source>returned</source>
        <translation>已退汇</translation>
    </message>
    <message>
        <source>Fee</source>
        <translation>收费</translation>
    </message>
    <message>
        <source>charged</source>
        <translation>已收费</translation>
    </message>
    <message>
        <source>Correct</source>
        <translation>更正</translation>
    </message>
    <message>
        <source>corrected</source>
        <translation>已更正</translation>
    </message>
    <message>
        <source>Clearing window</source>
        <translation>清算场次</translation>
    </message>
    <message>
        <source>fell due between banks</source>
        <translation>行间到期</translation>
    </message>
    <message>
        <source>Settlement between banks</source>
        <translation>行间结算</translation>
    </message>
    <message>
        <source>settled between banks</source>
        <translation>行间已结算</translation>
    </message>
    <message>
        <source>Money for settlement</source>
        <translation>结算资金</translation>
    </message>
    <message>
        <source>brought in for settlement</source>
        <translation>已调入结算资金</translation>
    </message>
    <message>
        <source>Money for the guarantee fund</source>
        <translation>担保基金注资</translation>
    </message>
    <message>
        <source>brought into the guarantee fund</source>
        <translation>已调入担保基金</translation>
    </message>
    <message>
        <source>Cover by the guarantee fund</source>
        <translation>担保基金垫付</translation>
    </message>
    <message>
        <source>paid by the guarantee fund</source>
        <translation>担保基金已垫付</translation>
    </message>
    <message>
        <source>Repayment to the guarantee fund</source>
        <translation>偿还担保基金</translation>
    </message>
    <message>
        <source>repaid to the guarantee fund</source>
        <translation>已偿还担保基金</translation>
    </message>
    <message>
        <source>wrong account number</source>
        <translation>账号有误</translation>
    </message>
    <message>
        <source>the account is closed</source>
        <translation>账户已销户</translation>
    </message>
    <message>
        <source>the account is blocked</source>
        <translation>账户已止付</translation>
    </message>
    <message>
        <source>not allowed on this account</source>
        <translation>此账户不允许该业务</translation>
    </message>
    <message>
        <source>it was paid twice</source>
        <translation>重复支付</translation>
    </message>
    <message>
        <source>wrong amount</source>
        <translation>金额有误</translation>
    </message>
    <message>
        <source>the customer asked for it</source>
        <translation>客户要求退回</translation>
    </message>
    <message>
        <source>the payer's bank recalled it</source>
        <translation>付款行要求撤销</translation>
    </message>
    <message>
        <source>the customer has died</source>
        <translation>客户已去世</translation>
    </message>
    <message>
        <source>the bank gives no reason</source>
        <translation>银行未说明原因</translation>
    </message>
    <message>
        <source>a regulation demands it</source>
        <translation>监管要求</translation>
    </message>
    <message>
        <source>%1 node %2</source>
        <translation>节点 %2：%1</translation>
    </message>
    <message>
        <source>this needs the right to %1, which %2 does not have; the owner of the cluster may do it</source>
        <translation>这需要 %1 权限，而 %2 没有；集群的所有者可以执行</translation>
    </message>
    <message>
        <source>this needs the right to %1, which %2 does not have; %3 and the owner of the cluster may do it</source>
        <translation>这需要 %1 权限，而 %2 没有；%3 和集群的所有者可以执行</translation>
    </message>
    <message>
        <source>clear faults</source>
        <translation>清除故障</translation>
    </message>
    <message>
        <source>change people</source>
        <translation>更改人员</translation>
    </message>
    <message>
        <source>pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>set rule</source>
        <translation>设置规则</translation>
    </message>
    <message>
        <source>test alerts</source>
        <translation>测试告警</translation>
    </message>
    <message>
        <source>load types</source>
        <translation>载入支付类型</translation>
    </message>
    <message>
        <source>set account: %1</source>
        <translation>更改账户：%1</translation>
    </message>
    <message>
        <source>withdraw parked: %1</source>
        <translation>撤回待付支付：%1</translation>
    </message>
    <message>
        <source>add fault</source>
        <translation>设置故障</translation>
    </message>
    <message>
        <source>remove rule</source>
        <translation>移除规则</translation>
    </message>
    <message>
        <source>remove rule: %1</source>
        <translation>移除规则：%1</translation>
    </message>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>administer</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>look</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>look only</source>
        <translation>仅查看</translation>
    </message>
    <message>
        <source>%1 has a new token, and the one before is worth nothing any more; use the file with the new one</source>
        <translation>%1 有了新令牌，原来的令牌已失效；请使用存有新令牌的文件</translation>
    </message>
    <message>
        <source>%1 was removed from the people of this cluster, and their token is worth nothing any more</source>
        <translation>%1 已被移出此集群的人员名单，其令牌已失效</translation>
    </message>
    <message>
        <source>second_above.currency: name the currency that the amount is in, such as EUR</source>
        <translation>second_above.currency：请指明金额的货币，例如 EUR</translation>
    </message>
    <message>
        <source>person.name: a person needs a name of at most %1 bytes</source>
        <translation>person.name：人员需要不超过 %1 字节的姓名</translation>
    </message>
    <message>
        <source>%1 is known here already; `indoubtctl user set` changes what they may do, and `user rotate-token` makes them a new token</source>
        <translation>用户 %1 已存在；`indoubtctl user set` 可修改其权限，`user rotate-token` 可为其生成新令牌</translation>
    </message>
    <message>
        <source>at most %1 people are kept; remove somebody first</source>
        <translation>最多保留 %1 人；请先移除某人</translation>
    </message>
    <message>
        <source>nobody here is called %1; `indoubtctl user list` names everybody</source>
        <translation>没有名为 %1 的用户；`indoubtctl user list` 可列出所有用户</translation>
    </message>
    <message>
        <source>aliases: %1 is the bank's own account, and has no other name</source>
        <translation>aliases：%1 是银行自己的账户，不能有别名</translation>
    </message>
    <message>
        <source>floor_minor: %1 is a wallet, and has no credit line; a current account can have one</source>
        <translation>floor_minor：%1 是钱包，没有信用额度；活期账户才可以有</translation>
    </message>
    <message>
        <source>state: %1 is the bank's own account and cannot be frozen</source>
        <translation>state：%1 是银行内部账户，不能冻结</translation>
    </message>
    <message>
        <source>floor_minor: %1 is the bank's own account and cannot have an overdraft or a minimum balance</source>
        <translation>floor_minor：%1 是银行内部账户，不能设置透支额度或最低余额</translation>
    </message>
    <message>
        <source>ceiling_minor: %1 is the bank's own account and cannot have a maximum balance</source>
        <translation>ceiling_minor：%1 是银行内部账户，不能设置余额上限</translation>
    </message>
    <message>
        <source>day_limit_minor: %1 is the bank's own account and cannot have a daily limit</source>
        <translation>day_limit_minor：%1 是银行内部账户，不能设置日限额</translation>
    </message>
    <message>
        <source>aliases: a full card number must not be stored; use a token or the last four digits, such as card:4471</source>
        <translation>aliases：不得保存完整卡号；请使用令牌或卡号后四位，例如 card:4471</translation>
    </message>
    <message>
        <source>account: %1, as in %2</source>
        <translation>account：%1，例如 %2</translation>
    </message>
    <message>
        <source>node: '%1' exists at %2 and %3; name one</source>
        <translation>node：“%1”在 %2 和 %3 都存在；请指明一个</translation>
    </message>
    <message>
        <source>reopen account</source>
        <translation>恢复账户</translation>
    </message>
    <message>
        <source>stop payments out of account</source>
        <translation>停止账户付款</translation>
    </message>
    <message>
        <source>freeze account</source>
        <translation>停用账户</translation>
    </message>
    <message>
        <source>begin to close account</source>
        <translation>开始关闭账户</translation>
    </message>
    <message>
        <source>close account</source>
        <translation>关闭账户</translation>
    </message>
    <message>
        <source>bank: "%1" does not have the form of a BIC (8 or 11 characters)</source>
        <translation>bank：“%1”不符合 BIC 的格式（8 或 11 个字符）</translation>
    </message>
    <message>
        <source>floor_minor: is further from zero than any balance</source>
        <translation>floor_minor：离零比任何余额都远</translation>
    </message>
    <message>
        <source>ceiling_minor: the most that may lie there, or 0 for any amount</source>
        <translation>ceiling_minor：余额上限；0 表示不限</translation>
    </message>
    <message>
        <source>day_limit_minor: the most that may go out on one day, or 0 for any amount</source>
        <translation>day_limit_minor：每日付款上限；0 表示不限</translation>
    </message>
    <message>
        <source>floor_minor: %1 have to be left, and at most %2 may lie there</source>
        <translation>floor_minor：至少须留 %1，而余额上限为 %2</translation>
    </message>
    <message>
        <source>aliases: have at most %1 bytes together</source>
        <translation>aliases：合计最多 %1 字节</translation>
    </message>
    <message>
        <source>aliases: are not valid UTF-8</source>
        <translation>aliases：不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>aliases: %1 looks like an IBAN, and would be taken for that account</source>
        <translation>aliases：%1 看起来是 IBAN，会被当作那个账户</translation>
    </message>
    <message>
        <source>kind: it is one of a bank's own accounts, whose names begin with %1/</source>
        <translation>kind：这是银行的内部账户，其名称必须以 %1/ 开头</translation>
    </message>
    <message>
        <source>limit_minor: %1 is the bank's own account and cannot have a payment limit</source>
        <translation>limit_minor：%1 是银行内部账户，不能设置单笔限额</translation>
    </message>
    <message>
        <source>account %1 is closed, so its limits cannot be changed</source>
        <translation>账户 %1 已销户，不能修改其限额</translation>
    </message>
    <message>
        <source>account %1 has open authorisations: %2; unfreeze it, capture or release them, then close it</source>
        <translation>账户 %1 还有未了结的预授权：%2；请先恢复该账户，请款或释放，再销户</translation>
    </message>
    <message>
        <source>account %1 has open authorisations: %2; capture or release them, then close it</source>
        <translation>账户 %1 还有未了结的预授权：%2；请先进行请款或释放，再销户</translation>
    </message>
    <message>
        <source>%1 is an alias of account %2, so no account can be opened under it</source>
        <translation>%1 是账户 %2 的别名，不能用它开户</translation>
    </message>
    <message>
        <source>aliases: %1 is another name of account %2 at %3 already</source>
        <translation>aliases：%1 已经是 %3 账户 %2 的别名</translation>
    </message>
    <message>
        <source>aliases: %1 is a name that is reserved for a bank's own account</source>
        <translation>aliases：%1 是为银行内部账户保留的名称</translation>
    </message>
    <message>
        <source>aliases: %1 is the number of an account at %2</source>
        <translation>aliases：%1 是 %2 上某个账户的账号</translation>
    </message>
    <message>
        <source>%1 is both an account at %2 and an alias of account %3; remove the alias, or close the other account: indoubtctl account close %4 --to %3 --reason TEXT</source>
        <translation>%1 既是 %2 上的账户，又是账户 %3 的别名；请删除该别名，或注销另一个账户：indoubtctl account close %4 --to %3 --reason TEXT</translation>
    </message>
    <message>
        <source>%1 cannot continue a payment of the type %2</source>
        <translation>%1 不能接续类型为 %2 的支付</translation>
    </message>
    <message>
        <source>the payment that it continues was not paid</source>
        <translation>它接续的支付未曾支付</translation>
    </message>
    <message>
        <source>the payment that it continues is not decided yet</source>
        <translation>它接续的支付尚未决定</translation>
    </message>
    <message>
        <source>a branch of payment %1 was rolled back by force, so it was not paid in full; compensate it first</source>
        <translation>支付 %1 的一个分支被强制回滚，因此并未全额支付；请先补偿</translation>
    </message>
    <message>
        <source>the authorisation has expired and can only be released</source>
        <translation>该预授权已过期，只能解除</translation>
    </message>
    <message>
        <source>%1 is the bank's own account: only settlement books on it; name a customer's account</source>
        <translation>%1 是银行自己的账户：只有结算才在其上记账；请指定客户的账户</translation>
    </message>
    <message>
        <source>%1 is the bank's own account: only payment types and settlement take from it</source>
        <translation>%1 是银行自己的账户：只有付款类型和结算才会从中取款</translation>
    </message>
    <message>
        <source>%1 is the bank's own account: only authorisations pay into it; name a customer's account</source>
        <translation>%1 是银行自己的账户：只有预授权才向其付款；请指定客户的账户</translation>
    </message>
    <message>
        <source>payment.type: only settlement makes payments of the type %1; leave out the type</source>
        <translation>payment.type：只有结算才发起 %1 类型的支付；请去掉类型</translation>
    </message>
    <message>
        <source>payment.legs: leave them out; the type %1 makes its own</source>
        <translation>payment.legs：请去掉分录；类型 %1 会自行生成</translation>
    </message>
    <message>
        <source>an account of the bank itself, for the first payment that needs it</source>
        <translation>银行自己的账户，用于第一笔需要它的付款</translation>
    </message>
    <message>
        <source>the bank needs the name %1 for itself, and a customer's account has it</source>
        <translation>银行自己需要名称 %1，但它已被客户的账户占用</translation>
    </message>
    <message>
        <source>node %1 has not yet opened its account %1/%2; try again</source>
        <translation>节点 %1 尚未开立账户 %1/%2；请重试</translation>
    </message>
    <message>
        <source>account: needs 1 to %1 bytes</source>
        <translation>account：长度必须为 1 至 %1 字节</translation>
    </message>
    <message>
        <source>holder: has at most %1 bytes</source>
        <translation>holder：最多 %1 字节</translation>
    </message>
    <message>
        <source>posted_minor: an opening balance is not negative</source>
        <translation>posted_minor：期初余额不能为负</translation>
    </message>
    <message>
        <source>kind: is none of this version</source>
        <translation>kind：当前版本不支持该账户类型</translation>
    </message>
    <message>
        <source>posted_minor: is more than may lie there</source>
        <translation>posted_minor：超过余额上限</translation>
    </message>
    <message>
        <source>the account %1 is at %2 already, and an IBAN is one account; pay it there</source>
        <translation>账户 %1 已在 %2，而一个 IBAN 只是一个账户；请付到那里</translation>
    </message>
    <message>
        <source>account: %1 cannot be opened: %2</source>
        <translation>account：无法开立 %1：%2</translation>
    </message>
    <message>
        <source>bank: account %1 is an IBAN, which says its bank itself</source>
        <translation>bank：账户 %1 是 IBAN，其中已经写明银行</translation>
    </message>
    <message>
        <source>bank: account %1 is at %2 for good; open one with the number %3 for %4</source>
        <translation>bank：账户 %1 永远属于 %2；请为 %4 另开一个号码为 %3 的账户</translation>
    </message>
    <message>
        <source>bank: %1 has another account with the number %2 at %3 already, %4</source>
        <translation>bank：%1 在 %3 已有另一个号码为 %2 的账户：%4</translation>
    </message>
    <message>
        <source>lines: at most %1</source>
        <translation>lines：最多 %1 行</translation>
    </message>
    <message>
        <source>node %1 has not answered; the same call again opens only what is missing</source>
        <translation>节点 %1 没有应答；再次执行只会开立缺少的账户</translation>
    </message>
    <message>
        <source>alone, bank, state, floor_minor, ceiling_minor, day_limit_minor, aliases: name what to set</source>
        <translation>alone、bank、state、floor_minor、ceiling_minor、day_limit_minor、aliases：请指明要设置的项</translation>
    </message>
    <message>
        <source>reason: say why; whoever asks about this account later is told</source>
        <translation>reason：请说明原因；以后查询该账户的人会看到</translation>
    </message>
    <message>
        <source>action: name what to do</source>
        <translation>action：请指明要做什么</translation>
    </message>
    <message>
        <source>informed: goes with a note without a comment, or as one sentence with a forced outcome</source>
        <translation>informed：只能用于不带评论的备注，或作为一句话用于强制结果</translation>
    </message>
    <message>
        <source>pay file</source>
        <translation>提交支付文件</translation>
    </message>
    <message>
        <source>look_again_ns: goes with a note, a claim or a release</source>
        <translation>look_again_ns：须与备注、认领或取消认领一起给出</translation>
    </message>
    <message>
        <source>look_again_ns: a time at which somebody should look at a payment again</source>
        <translation>look_again_ns：应再次查看某笔支付的时间</translation>
    </message>
    <message>
        <source>reason: a note needs words</source>
        <translation>备注需要有内容</translation>
    </message>
    <message>
        <source>the cluster is busy, and what is known of the payment is seconds old; repeat it in a moment</source>
        <translation>集群繁忙，对该支付的了解已是数秒之前的；请稍后重试</translation>
    </message>
    <message>
        <source>somebody else is at work on this payment; look again, and repeat it then</source>
        <translation>有其他人正在处理此支付；请重新查看，然后重试</translation>
    </message>
    <message>
        <source>nobody has asked for a forced outcome of this payment that needs a second person</source>
        <translation>没有人请求过此支付需要第二人的强制结果</translation>
    </message>
    <message>
        <source>done: written down at %1</source>
        <translation>完成：已在 %1 记录</translation>
    </message>
    <message>
        <source>force COMMIT at %1</source>
        <translation>在 %1 强制 COMMIT</translation>
    </message>
    <message>
        <source>force ROLLBACK at %1</source>
        <translation>在 %1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>the owner of the cluster</source>
        <translation>集群的所有者</translation>
    </message>
    <message>
        <source>nobody yet has the right to</source>
        <translation>尚无人有此权限</translation>
    </message>
    <message>
        <source>you under another name, to practise</source>
        <translation>您以另一姓名进行练习</translation>
    </message>
    <message>
        <source>the owner of the cluster under another name</source>
        <translation>集群所有者以另一姓名</translation>
    </message>
    <message>
        <source>%1, or %2</source>
        <translation>%1，或%2</translation>
    </message>
    <message>
        <source>who may approve it: %1</source>
        <translation>可批准者：%1</translation>
    </message>
    <message>
        <source>done: the request is withdrawn</source>
        <translation>完成：请求已撤回</translation>
    </message>
    <message>
        <source>done: declined; nothing was forced</source>
        <translation>完成：已拒绝；未强制任何结果</translation>
    </message>
    <message>
        <source>you have asked for this already, at %1; %2</source>
        <translation>您已于 %1 请求过；%2</translation>
    </message>
    <message>
        <source>%1 has asked to %2, at %3; that has to be approved or declined first</source>
        <translation>%1 已于 %3 请求 %2；须先批准或拒绝该请求</translation>
    </message>
    <message>
        <source>the request is made: a forced outcome of more than %1 needs a second person; %2. It holds until one of these facts changes: %3</source>
        <translation>请求已提出：超过 %1 的强制结果需要第二人；%2。以下事实之一改变前，请求有效：%3</translation>
    </message>
    <message>
        <source>done: it was approved</source>
        <translation>完成：已获批准</translation>
    </message>
    <message>
        <source>not carried out, and %1 has asked to %2 since</source>
        <translation>未执行，此后 %1 已请求 %2</translation>
    </message>
    <message>
        <source>the request is written down, and not known here yet; look again</source>
        <translation>请求已记录，但此处尚未获知；请重新查看</translation>
    </message>
    <message>
        <source>done: %1 has approved it</source>
        <translation>完成：%1 已批准</translation>
    </message>
    <message>
        <source>%1 has approved it, and it was not carried out; if it is still needed, it has to be asked for again</source>
        <translation>%1 已批准，但未执行；若仍需要，须重新请求</translation>
    </message>
    <message>
        <source>not carried out: %1 has withdrawn the request</source>
        <translation>未执行：%1 已撤回请求</translation>
    </message>
    <message>
        <source>not carried out: %1 has declined it: %2</source>
        <translation>未执行：%1 已拒绝：%2</translation>
    </message>
    <message>
        <source>not carried out: the request has lapsed, for since then: %1</source>
        <translation>未执行：请求已失效，因为此后：%1</translation>
    </message>
    <message>
        <source>the request is made, and nobody has answered it yet; %1</source>
        <translation>请求已提出，尚无人答复；%1</translation>
    </message>
    <message>
        <source>that was another request; %1 has asked to %2, at %3: look again</source>
        <translation>那是另一个请求；%1 已于 %3 请求%2：请重新查看</translation>
    </message>
    <message>
        <source>%1 has withdrawn it already, at %2</source>
        <translation>%1 已在 %2 撤回</translation>
    </message>
    <message>
        <source>%1 has approved it already, at %2</source>
        <translation>%1 已于 %2 批准</translation>
    </message>
    <message>
        <source>%1 has declined it already, at %2</source>
        <translation>%1 已于 %2 拒绝</translation>
    </message>
    <message>
        <source>you have asked for this, so somebody else has to approve it: %1</source>
        <translation>这是您请求的，须由其他人批准：%1</translation>
    </message>
    <message>
        <source>not carried out: the request has lapsed, for since then: %1; look again, and ask anew if it is still needed</source>
        <translation>未执行：请求已失效，因为此后：%1；请重新查看，若仍需要请重新请求</translation>
    </message>
    <message>
        <source>approved, and not carried out: %1; if it is still needed, it has to be asked for again</source>
        <translation>已批准，但未执行：%1；若仍需要，须重新请求</translation>
    </message>
    <message>
        <source>%1, as %2 had asked</source>
        <translation>%1，按 %2 的请求</translation>
    </message>
    <message>
        <source>only who may approve can decline what %1 has asked for: %2</source>
        <translation>只有可批准者才能拒绝 %1 的请求：%2</translation>
    </message>
    <message>
        <source>reason: %1 will ask; say why it is declined</source>
        <translation>reason：%1 会询问；请说明拒绝的原因</translation>
    </message>
    <message>
        <source>node %1 went down while it wrote this down, and may have it; start it, then repeat this</source>
        <translation>节点 %1 在写入此记录时宕机，可能已经写下；请先启动它，然后再重复此操作</translation>
    </message>
    <message>
        <source>idempotency_key: it belongs to another order for this payment, "%1" by %2; choose a new one per intent</source>
        <translation>idempotency_key：它属于 %2 对这笔支付的另一个指令“%1”；请为每个意图选择一个新的键</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 aborted it %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3将其中止</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 resolved it to COMMIT %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3将其强制为 COMMIT</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 resolved it to ROLLBACK %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3将其强制为 ROLLBACK</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 had it forgotten %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3将其清除</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 had it sent again %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3让其重新发送</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 had it refused %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3让其被拒绝</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 compensated it %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3已补偿</translation>
    </message>
    <message>
        <source>%1; somebody was first: %2 delivered it %3 before you</source>
        <translation>%1；有人更早：%2 比您早 %3送达</translation>
    </message>
    <message>
        <source>it is done already</source>
        <translation>已经完成</translation>
    </message>
    <message>
        <source>%1; the last order for it was "%2" by %3</source>
        <translation>%1；对它的最后一条指令是 %3 的“%2”</translation>
    </message>
    <message>
        <source>faults cannot be injected in the environment '%1'; they need a sandbox or a drill</source>
        <translation>在“%1”环境中不能注入故障；需要沙箱或演练环境</translation>
    </message>
    <message>
        <source>action: one of start, stop, crash, restart, pause, resume</source>
        <translation>action：应为 start、stop、crash、restart、pause 或 resume</translation>
    </message>
    <message>
        <source>reason: records of %1 that are gone cannot be had back afterwards; say why it goes on without them</source>
        <translation>reason：%1 丢失的记录以后再也找不回来；请说明为什么没有它们也要继续</translation>
    </message>
    <message>
        <source>idempotency_key: it belongs to another request; choose a new one per intent</source>
        <translation>idempotency_key：它属于另一个请求；请为每个意图选择一个新的键</translation>
    </message>
    <message>
        <source>node %1 is not hosted here; %2</source>
        <translation>节点 %1 不在这里；%2</translation>
    </message>
    <message>
        <source>node %1 is suspended; resume it first: %2</source>
        <translation>节点 %1 已挂起；请先恢复它：%2</translation>
    </message>
    <message>
        <source>node %1 is down; start it first: %2</source>
        <translation>节点 %1 已宕机；请先启动它：%2</translation>
    </message>
    <message>
        <source>branch %1 of the payment only checks and changes nothing: %2</source>
        <translation>该支付的分支 %1 只作核查，不作更改：%2</translation>
    </message>
    <message>
        <source>committed at %1</source>
        <translation>已于 %1 提交</translation>
    </message>
    <message>
        <source>aborted at %1</source>
        <translation>已于 %1 中止</translation>
    </message>
    <message>
        <source>branch %1 was forced to %2 and is forgotten; nothing is left to do at %1, and its node's log keeps the orders</source>
        <translation>分支 %1 已被强制 %2 并已清除；%1 处无需再做什么，相关指令保留在该节点的日志中</translation>
    </message>
    <message>
        <source>the damage at %1 is compensated already; nothing is left to do there</source>
        <translation>%1 的差错已经补偿；那里无需再做什么</translation>
    </message>
    <message>
        <source>the payment is already %1; nothing is left to do at %2</source>
        <translation>该支付%1；%2 处无需再做什么</translation>
    </message>
    <message>
        <source>branch %1 has already %2; nothing is left to do at %1</source>
        <translation>分支 %1 %2；%1 处无需再做什么</translation>
    </message>
    <message>
        <source>the payment is already %1; nothing is left to abort</source>
        <translation>该支付%1；没有可中止的</translation>
    </message>
    <message>
        <source>COMMIT is decided, by record %1 at %2: it can no longer be aborted; `tx deliver` tells it to every branch that is in doubt, and forces nothing</source>
        <translation>%2 的记录 %1 已决定 COMMIT，无法再中止；`tx deliver` 可将该决定送达所有存疑分支，不会强制任何结果</translation>
    </message>
    <message>
        <source>ABORT is decided, by record %1 at %2; `tx deliver` tells it to every branch that is in doubt, and forces nothing</source>
        <translation>%2 的记录 %1 已决定 ABORT；`tx deliver` 可将该决定送达所有存疑分支，不会强制任何结果</translation>
    </message>
    <message>
        <source>only the coordinator may abort, and only while it still collects votes; it may have decided already. If it stays away, each branch in doubt can be resolved on its own, with a reason</source>
        <translation>只有协调者可以中止，且只能在它仍收集投票时；它可能已作决定。如果它一直没有恢复，可以逐个处理存疑的分支，并说明理由</translation>
    </message>
    <message>
        <source>branch: name the one that was forced against the decision; what was decided is booked there</source>
        <translation>分支：请指明与决定相悖而被强制的那个分支；决定将在那里入账</translation>
    </message>
    <message>
        <source>reason: branch %1 was forced; to book there what was decided needs one</source>
        <translation>理由：分支 %1 曾被强制；在那里按决定入账必须说明理由</translation>
    </message>
    <message>
        <source>the order goes to the node that owns the branch</source>
        <translation>指令要发给拥有该分支的节点</translation>
    </message>
    <message>
        <source>branch: %1 has no part in payment %2</source>
        <translation>分支：%1 不参与支付 %2</translation>
    </message>
    <message>
        <source>reason: a forced outcome needs one</source>
        <translation>理由：强制结果必须说明理由</translation>
    </message>
    <message>
        <source>it holds nothing, and there is nothing to force</source>
        <translation>它没有冻结款项，无可强制</translation>
    </message>
    <message>
        <source>no branch of the payment is in doubt; there is nothing to force</source>
        <translation>该支付没有存疑的分支；无可强制</translation>
    </message>
    <message>
        <source>reason: what was forced contradicts the decision; forgetting that needs one (--reason), such as how it was made good</source>
        <translation>理由：被强制的结果与决定相悖；清除它必须说明理由，例如如何补偿</translation>
    </message>
    <message>
        <source>no branch of the payment was resolved by force and is still remembered; there is nothing to forget</source>
        <translation>该支付没有仍保留的强制分支；没有可清除的</translation>
    </message>
    <message>
        <source>its refusal would prove nothing; ask a branch that moves money, or abort at the coordinator</source>
        <translation>它的拒绝证明不了什么；请询问一个移动资金的分支，或在协调者处中止</translation>
    </message>
    <message>
        <source>every branch that moves money has voted; a refusal comes too late</source>
        <translation>每个移动资金的分支都已投票；拒绝为时已晚</translation>
    </message>
    <message>
        <source>no decision record of this payment was seen on disk; without proof this would be a forced outcome, not a delivery</source>
        <translation>未见到这笔支付已落盘的决定记录；没有证明，这就是强制结果，而不是送达</translation>
    </message>
    <message>
        <source>no branch of the payment is in doubt; the decision has arrived everywhere</source>
        <translation>该支付没有存疑的分支；决定已到达各处</translation>
    </message>
    <message>
        <source>the payment is already %1; there is nothing to retry</source>
        <translation>该支付%1；没有可重试的</translation>
    </message>
    <message>
        <source>done: %1 stands. What %2 did is damage now, and can be compensated</source>
        <translation>完成：以 %1 为准。%2 的结果现在属于差错，可以补偿</translation>
    </message>
    <message>
        <source>done: %1 aborts it</source>
        <translation>完成：%1 将其中止</translation>
    </message>
    <message>
        <source>done: forced COMMIT at %1</source>
        <translation>完成：已在 %1 强制 COMMIT</translation>
    </message>
    <message>
        <source>done: forced ROLLBACK at %1</source>
        <translation>完成：已在 %1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>done: forgotten at %1</source>
        <translation>完成：已在 %1 清除</translation>
    </message>
    <message>
        <source>done: asked or sent again at %1</source>
        <translation>完成：已在 %1 再次询问或发送</translation>
    </message>
    <message>
        <source>done: %1 has refused, on disk</source>
        <translation>完成：%1 已拒绝，并已落盘</translation>
    </message>
    <message>
        <source>done: the proved decision was delivered to %1</source>
        <translation>完成：已把证明过的决定送达 %1</translation>
    </message>
    <message>
        <source>done: %1 has booked what was decided; the damage there is compensated</source>
        <translation>完成：%1 已按决定入账；那里的差错已补偿</translation>
    </message>
    <message>
        <source>%1 has claimed it just now; to take it over, claim it again in a moment</source>
        <translation>%1 刚刚认领了它；若要接手，请稍后再次认领</translation>
    </message>
    <message>
        <source>%1 has claimed it, and releases it; to take it over, claim it</source>
        <translation>%1 已认领它，只有其本人能取消认领；若要接手，请认领它</translation>
    </message>
    <message>
        <source>look_again_ns: that time is over; name one that is ahead</source>
        <translation>look_again_ns：该时间已过；请指定将来的时间</translation>
    </message>
    <message>
        <source>the payment has finished and needs no further work; to set a reminder, claim it</source>
        <translation>该支付已结束，无需进一步处理；如需设置提醒，请先认领</translation>
    </message>
    <message>
        <source>payment: name it by its idempotency key, or by a reference</source>
        <translation>payment：请用幂等键或参考号指明它</translation>
    </message>
    <message>
        <source>'%1' fits %2 payments that wait; name one by its key: %3</source>
        <translation>“%1”与 %2 笔待付支付相符；请用键指明一笔：%3</translation>
    </message>
    <message>
        <source>no payment that waits for its day fits '%1'</source>
        <translation>没有与“%1”相符的待付支付</translation>
    </message>
    <message>
        <source>it waits no more: it was paid on its day, as %1; only a payment the other way gives the money back</source>
        <translation>它不再等待：已在到期日支付，即 %1；只有反向支付才能退回资金</translation>
    </message>
    <message>
        <source>reason: whoever waits for this money will ask; say why it is not paid</source>
        <translation>原因：等这笔钱的人会问；请说明为什么不支付</translation>
    </message>
    <message>
        <source>the order was taken and is not answered yet; look again before repeating it</source>
        <translation>指令已收到但尚未答复；重复之前请再查看</translation>
    </message>
    <message>
        <source>add person %1: %2</source>
        <translation>添加人员 %1：%2</translation>
    </message>
    <message>
        <source>set person %1: %2</source>
        <translation>设置人员 %1：%2</translation>
    </message>
    <message>
        <source>remove person %1</source>
        <translation>移除人员 %1</translation>
    </message>
    <message>
        <source>new token for %1</source>
        <translation>为 %1 生成新令牌</translation>
    </message>
    <message>
        <source>no second person for %1</source>
        <translation>%1 无需第二人</translation>
    </message>
    <message>
        <source>second person above %1</source>
        <translation>超过 %1 需第二人</translation>
    </message>
    <message>
        <source>set rule "%1": %2 within %3 s, payments: %4, ways: %5</source>
        <translation>设置规则“%1”：%2，%3 秒内，支付：%4，方式：%5</translation>
    </message>
    <message>
        <source>set where alerts go: %1</source>
        <translation>设置告警发往何处：%1</translation>
    </message>
    <message>
        <source>%1. No rule rings until %2 is mended, or moved away</source>
        <translation>%1。在 %2 修好或移走之前，没有规则会告警</translation>
    </message>
    <message>
        <source>the test is over</source>
        <translation>测试已结束</translation>
    </message>
    <message>
        <source>the alerts are still being read from the logs; try again in a moment</source>
        <translation>仍在从日志读取告警；请稍后重试</translation>
    </message>
    <message>
        <source>the alert "%1" is not firing</source>
        <translation>告警“%1”未触发</translation>
    </message>
    <message>
        <source>acknowledge alert "%1"</source>
        <translation>确认告警“%1”</translation>
    </message>
    <message>
        <source>it was acknowledged</source>
        <translation>已被确认</translation>
    </message>
    <message>
        <source>there is no such rule any more</source>
        <translation>该规则已不存在</translation>
    </message>
    <message>
        <source>no node is up that could write down who ordered it; start one first</source>
        <translation>没有在运行的节点能记下是谁下的命令；请先启动一个</translation>
    </message>
    <message>
        <source>name: "%1" is a built-in alert; choose another</source>
        <translation>name：“%1”是内置告警；请换一个名称</translation>
    </message>
    <message>
        <source>no rule is called "%1"; `indoubtctl alert-rule list` has them</source>
        <translation>没有名为“%1”的规则；`indoubtctl alert-rule list` 可列出所有规则</translation>
    </message>
    <message>
        <source>remove rule "%1"</source>
        <translation>移除规则“%1”</translation>
    </message>
    <message>
        <source>the rule was removed</source>
        <translation>规则已移除</translation>
    </message>
    <message>
        <source>"%1" tries whether alerts arrive here</source>
        <translation>“%1”在试告警能否到达这里</translation>
    </message>
    <message>
        <source>no node is up that could tell the windows</source>
        <translation>没有在运行的节点能通知各窗口</translation>
    </message>
    <message>
        <source>payments that were rejected before they began are left out, because only their number is stored: %1</source>
        <translation>未计入开始之前就被拒收的支付，因为日志只记下了笔数：%1</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>the records of payment %1 cannot all be read</source>
        <translation>无法读取支付 %1 的全部记录</translation>
    </message>
    <message>
        <source>filter: "%1" is a temporary state that the history does not store. The rule can be added, but not tried on the past</source>
        <translation>filter：“%1”是历史记录不保存的临时状态。可以添加此规则，但无法用历史数据试运行</translation>
    </message>
    <message>
        <source>the query was cancelled</source>
        <translation>查询已取消</translation>
    </message>
    <message>
        <source>%1, scheduled for %2, was not paid (%3)</source>
        <translation>%1（预约于 %2）未能支付（%3）</translation>
    </message>
    <message>
        <source>%1 payments were not paid, most recently %2, scheduled for %3 (%4)</source>
        <translation>%1 笔支付未能完成，最近一笔是 %2，预约于 %3（%4）</translation>
    </message>
    <message>
        <source>xid.counter: out of range</source>
        <translation>xid.counter：超出范围</translation>
    </message>
    <message>
        <source>the file %1, which says who may do what here, is damaged: %2. Put back a copy; or move it away, and the cluster's own token is the only one, and no forced outcome needs a second person</source>
        <translation>文件 %1 记录了此处各人的权限，现已损坏：%2。请放回副本；或将其移走，此时仅集群自身的令牌有效，且强制结果不再需要第二人批准</translation>
    </message>
    <message>
        <source>somebody has no name</source>
        <translation>有人没有姓名</translation>
    </message>
    <message>
        <source>%1 has no token</source>
        <translation>%1 没有令牌</translation>
    </message>
    <message>
        <source>"%1" is no currency</source>
        <translation>“%1”不是货币</translation>
    </message>
    <message>
        <source>a newer version of this program wrote %1; start the cluster with that one</source>
        <translation>%1 由本程序的较新版本写入；请用该版本启动集群</translation>
    </message>
    <message>
        <source>it names no version</source>
        <translation>未写明版本</translation>
    </message>
    <message>
        <source>this call carries no token; send metadata 'authorization: Bearer TOKEN' with the content of the cluster's token file</source>
        <translation>此调用没有令牌；请在元数据中发送“authorization: Bearer TOKEN”，其中 TOKEN 为集群令牌文件的内容</translation>
    </message>
    <message>
        <source>the metadata 'authorization' does not begin with 'Bearer '; send 'authorization: Bearer TOKEN' with the content of the cluster's token file</source>
        <translation>元数据“authorization”不以“Bearer ”开头；请发送“authorization: Bearer TOKEN”，其中 TOKEN 为集群令牌文件的内容</translation>
    </message>
    <message>
        <source>the token is not this cluster's; it is written anew at each start: read the token file again. If it is a person's own, they were removed or have a new one</source>
        <translation>该令牌不属于此集群；令牌在每次启动时重新写入：请重新读取令牌文件。若为个人令牌，则此人已被移除或已有新令牌</translation>
    </message>
    <message>
        <source>state: one of open, no payments out, frozen, closing, closed</source>
        <translation>state：open、no payments out、frozen、closing、closed 之一</translation>
    </message>
    <message>
        <source>change: name what to change</source>
        <translation>change：请指明要更改的内容</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be read now</source>
        <translation>现在无法读取节点 %1 的日志</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be searched now; if it is still being indexed, try again in a few seconds</source>
        <translation>现在无法搜索节点 %1 的日志；如果仍在编制索引，请几秒后重试</translation>
    </message>
    <message>
        <source>order_by: payments cannot be sorted by "%1"</source>
        <translation>order_by：无法按“%1”对支付排序</translation>
    </message>
    <message>
        <source>no event of payment %1 is kept here</source>
        <translation>这里没有保留支付 %1 的事件</translation>
    </message>
    <message>
        <source>numbers: at most %1</source>
        <translation>numbers：最多 %1 个</translation>
    </message>
    <message>
        <source>%1 (begun %2)</source>
        <translation>%1（开始于 %2）</translation>
    </message>
    <message>
        <source>'%1' fits more than one payment: %2</source>
        <translation>“%1”与不止一笔支付相符：%2</translation>
    </message>
    <message>
        <source>no payment fits '%1'</source>
        <translation>没有与“%1”相符的支付</translation>
    </message>
    <message>
        <source>no payment has exactly the XID, key or reference '%1'</source>
        <translation>没有任何支付的 XID、幂等键或参考号与“%1”完全一致</translation>
    </message>
    <message>
        <source>the search for other payments called '%1' took too long; try again, or use the XID</source>
        <translation>查找名为“%1”的其他支付耗时过长；请重试，或使用 XID</translation>
    </message>
    <message>
        <source>the history is incomplete, so other payments may also be called '%1'; use the XID</source>
        <translation>历史记录不完整，可能还有其他支付也名为“%1”；请使用 XID</translation>
    </message>
    <message>
        <source>text: name a payment by its XID, whole or short (7f3a..91c2), or by a reference that fits one payment</source>
        <translation>text：请用 XID（完整或简短，7f3a..91c2）指明支付，或用只与一笔支付相符的参考号</translation>
    </message>
    <message>
        <source>rule: name a rule, or ways, to be set</source>
        <translation>rule：请指明要设置的规则或通知方式</translation>
    </message>
    <message>
        <source>records of %1 are lost: payments that it had taken since %2 for a later day may be missing here; submit again those that were not paid</source>
        <translation>%1 丢失了记录：它自 %2 起为以后日期收下的支付可能不在此列；请重新提交其中尚未支付的</translation>
    </message>
    <message>
        <source>the operator service cannot listen on %1</source>
        <translation>操作服务无法在 %1 监听</translation>
    </message>
    <message>
        <source>set up settlement</source>
        <translation>设置结算</translation>
    </message>
    <message>
        <source>action: one of agent, fund, cap, close window, settle, credit, guarantee, repay</source>
        <translation>action：agent、fund、cap、close window、settle、credit、guarantee、repay 之一</translation>
    </message>
    <message>
        <source>reason: say why the types change; the audit keeps it</source>
        <translation>reason：请说明为什么更改类型；审计会保留</translation>
    </message>
    <message>
        <source>the cluster has stopped</source>
        <translation>集群已停止</translation>
    </message>
    <message>
        <source>%1 events were left out: this viewer fell behind; the state is told anew</source>
        <translation>略去了 %1 个事件：此查看者落后了；状态重新告知</translation>
    </message>
    <message>
        <source>%1, damage compensated</source>
        <translation>%1，差错已补偿</translation>
    </message>
    <message>
        <source>%1, with damage</source>
        <translation>%1，有差错</translation>
    </message>
    <message>
        <source>the journal cannot be opened, so earlier outages, faults and rejections are unknown and new ones are not saved: %1</source>
        <translation>无法打开运行日志，此前的停机、故障和拒绝记录未知，新的记录也不会保存：%1</translation>
    </message>
    <message>
        <source>the journal cannot be written, so recent outages, faults and rejections are missing: %1</source>
        <translation>无法写入运行日志，缺少最近的停机、故障和拒绝记录：%1</translation>
    </message>
    <message>
        <source>a part of the journal was lost, so outages, faults and rejections may be missing</source>
        <translation>部分运行日志已丢失，可能缺少停机、故障和拒绝记录</translation>
    </message>
    <message>
        <source>record %1 of node %2 is damaged and is missing here</source>
        <translation>节点 %2 的记录 %1 已损坏，在此缺失</translation>
    </message>
    <message>
        <source>records %1 to %2 of node %3 are damaged and are missing here</source>
        <translation>节点 %3 的记录 %1 至 %2 已损坏，在此缺失</translation>
    </message>
    <message>
        <source>the logs of nodes that are not up are not read: %1; what they wrote is missing here</source>
        <translation>未运行节点的日志没有读取：%1；它们写下的内容在此缺失</translation>
    </message>
    <message>
        <source>no payment %1 is known here</source>
        <translation>这里不知道支付 %1</translation>
    </message>
    <message>
        <source>not every node's log could be asked: the indexes of one are not ready</source>
        <translation>不是每个节点的日志都能查询：有节点的索引尚未就绪</translation>
    </message>
    <message>
        <source>not every node's log could be asked: %1 is not up</source>
        <translation>不是每个节点的日志都能查询：%1 没有运行</translation>
    </message>
    <message>
        <source>not every node's log could be asked: %1 are not up</source>
        <translation>不是每个节点的日志都能查询：%1 没有运行</translation>
    </message>
    <message>
        <source>it is not in memory, and %1; try again in a few seconds</source>
        <translation>它不在内存中，而且%1；请几秒后重试</translation>
    </message>
    <message>
        <source>the search of the history took too long; try again</source>
        <translation>搜索历史记录耗时过长；请重试</translation>
    </message>
    <message>
        <source>it is not in memory, and %1; this lasts until that log is repaired or restored</source>
        <translation>它不在内存中，且%1；在该日志修复或恢复之前将一直如此</translation>
    </message>
    <message>
        <source>the history cannot be written (%1)</source>
        <translation>无法写入历史记录（%1）</translation>
    </message>
    <message>
        <source>the history has not caught up with the logs yet</source>
        <translation>历史记录尚未追上日志</translation>
    </message>
    <message>
        <source>the history does not match the logs</source>
        <translation>历史记录与日志不一致</translation>
    </message>
    <message>
        <source>the service has not received the latest events yet</source>
        <translation>服务尚未收到最新事件</translation>
    </message>
    <message>
        <source>the coordinator crashed before it had anything of this payment on disk</source>
        <translation>协调者尚未将此支付的任何内容落盘就崩溃了</translation>
    </message>
    <message>
        <source>the state before these events is not known yet: the history is still being read, %1 records are left up to here</source>
        <translation>这些事件之前的状态尚不为所知：仍在读取历史，到此处还剩 %1 条记录</translation>
    </message>
    <message>
        <source>the time range ends before it starts</source>
        <translation>时间范围的结束早于开始</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be read</source>
        <translation>无法读取节点 %1 的日志</translation>
    </message>
    <message>
        <source>record %1 of node %2 cannot be read</source>
        <translation>无法读取节点 %2 的第 %1 条记录</translation>
    </message>
    <message>
        <source>%1: has %2 bytes, at most %3 are allowed</source>
        <translation>%1：有 %2 字节，最多允许 %3 字节</translation>
    </message>
    <message>
        <source>%1: is not valid UTF-8</source>
        <translation>%1：不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>actor: an order needs a name that stands for it</source>
        <translation>actor：指令需要有人署名负责</translation>
    </message>
    <message>
        <source>start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>pause</source>
        <translation>挂起</translation>
    </message>
    <message>
        <source>accept loss</source>
        <translation>接受丢失</translation>
    </message>
    <message>
        <source>node %1 took the order and has not answered; look again before repeating it</source>
        <translation>节点 %1 已接收指令但尚未应答；重复之前请先再看一次</translation>
    </message>
    <message>
        <source>have 32 digits</source>
        <translation>有 32 个数字</translation>
    </message>
    <message>
        <source>begin with %1</source>
        <translation>以 %1 开头</translation>
    </message>
    <message>
        <source>this XID belongs to another cluster: %1; those of this one %2; name the cluster that issued it with --connect</source>
        <translation>此 XID 属于其他集群：%1；本集群的 XID %2；请用 --connect 指明签发它的集群</translation>
    </message>
    <message>
        <source>node %1 has not written it down yet; look again before repeating it</source>
        <translation>节点 %1 尚未记录；重复之前请先再看一次</translation>
    </message>
    <message>
        <source>no node that could write it down is up; start one first</source>
        <translation>没有可以记录它的节点在运行；请先启动一个</translation>
    </message>
    <message>
        <source>page_token: give the next_page_token of the page before, as it was</source>
        <translation>page_token：请原样给出上一页的 next_page_token</translation>
    </message>
    <message>
        <source>the view fell behind: %1 trace events were left out</source>
        <translation>视图落后了：略去了 %1 个跟踪事件</translation>
    </message>
    <message>
        <source>payment.legs: account %1 at %2 would pay itself; name another creditor</source>
        <translation>%2 的账户 %1 会付款给自己；请指定另一个收款方</translation>
    </message>
    <message>
        <source>payment.legs: account %1 at %2 would pay the fee to itself; name another account for the fee</source>
        <translation>%2 的账户 %1 会把手续费付给自己；请为手续费指定另一个账户</translation>
    </message>
    <message>
        <source>the first payment that names its bank</source>
        <translation>第一笔指明其银行的支付</translation>
    </message>
    <message>
        <source>the banks that its payments have named</source>
        <translation>它的支付指明过的银行</translation>
    </message>
    <message>
        <source>node %1 has not yet written down whose account %2 is; try again</source>
        <translation>节点 %1 尚未记下账户 %2 是谁的；请重试</translation>
    </message>
    <message>
        <source>payment.idempotency_key: empty; choose one per payment, so that a retry cannot pay twice</source>
        <translation>payment.idempotency_key：为空；请为每笔支付选择一个键，以免重试时重复付款</translation>
    </message>
    <message>
        <source>payment.follows: name the type, and leave out the legs; they are made of what is left of the other payment</source>
        <translation>payment.follows：请写明类型，不要写分录；分录按另一笔支付的余额生成</translation>
    </message>
    <message>
        <source>payment.amount: must be more than zero; a follow-up without an amount takes all that is left</source>
        <translation>payment.amount：必须大于零；不带金额的后续支付表示全部剩余金额</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: only an authorisation that can be released may have an expiry</source>
        <translation>payment.expires_at_ns：只有可解除的预授权才能设置到期时间</translation>
    </message>
    <message>
        <source>payment.legs: only the service may mark a leg as exempt</source>
        <translation>payment.legs：只有服务端可以将分录标记为豁免</translation>
    </message>
    <message>
        <source>payment.execution_date: "%1" is no day; write it as YYYY-MM-DD, such as 2026-12-31</source>
        <translation>payment.execution_date：“%1”不是日期；请写成 YYYY-MM-DD，例如 2026-12-31</translation>
    </message>
    <message>
        <source>%1; nothing was taken now. If it is to be paid all the same, submit it with another key</source>
        <translation>%1；本次未受理。如仍需支付，请使用另一个幂等键提交</translation>
    </message>
    <message>
        <source>node %1 is not up, and whether it has the account %2 cannot be told; nothing was taken, try again when it is back</source>
        <translation>节点 %1 未运行，无法确定它是否有账户 %2；未收下任何支付，请在它恢复后重试</translation>
    </message>
    <message>
        <source>payment.legs: with a leg for what each bank owes the others there are %1, and a payment has at most %2</source>
        <translation>payment.legs：加上各行欠款的分录共有 %1 条，一笔支付最多 %2 条</translation>
    </message>
    <message>
        <source>in addition to %1 for the same account and reference, %2</source>
        <translation>另有一笔账户和参考号相同的 %1，%2</translation>
    </message>
    <message>
        <source>which waits until %1. Withdraw that one if this replaces it</source>
        <translation>预约于 %1 执行。如果本笔用于替代它，请撤回那一笔</translation>
    </message>
    <message>
        <source>paid on %1</source>
        <translation>支付于 %1</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and an execution date at most 5 days away</source>
        <translation>标识、账户和金额相同，执行日期相差不超过 5 天</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and it was due before that payment was made</source>
        <translation>标识、账户和金额相同，且在那笔支付之前就已到期</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and no execution date that tells them apart</source>
        <translation>标识、账户和金额相同，没有可区分的执行日期</translation>
    </message>
    <message>
        <source>the same row of the same file, and no execution date that tells them apart</source>
        <translation>同一文件的同一行，没有可区分的执行日期</translation>
    </message>
    <message>
        <source>the same accounts, amount and reference within 5 days</source>
        <translation>5 天内账户、金额和参考号相同</translation>
    </message>
    <message>
        <source>the same accounts and amount within 5 days, and neither ids nor a reference that tell them apart</source>
        <translation>5 天内账户和金额相同，既没有标识也没有参考号可以区分</translation>
    </message>
    <message>
        <source>the same accounts and amount within 5 days, in a file that repeats an earlier one</source>
        <translation>5 天内账户和金额相同，且文件重复了较早的文件</translation>
    </message>
    <message>
        <source>the same account numbers and amount, and only one of the two names the bank</source>
        <translation>账号和金额相同，且两者中只有一个写明了银行</translation>
    </message>
    <message>
        <source>a new try: on %1 it was not paid: %2</source>
        <translation>再次尝试：%1 未能支付：%2</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1" for %2, %3</source>
        <translation>疑似与预约于 %2 的“%1”重复，%3</translation>
    </message>
    <message>
        <source>it was taken before: kept until %1, and paid on that day</source>
        <translation>此前已收下：保留至 %1，并在当日支付</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1", which waits until %2: %3</source>
        <translation>疑似与“%1”重复，后者等待至 %2：%3</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1", which waits until %2, from %3: %4</source>
        <translation>疑似与“%1”重复，后者等待至 %2，来自 %3：%4</translation>
    </message>
    <message>
        <source>which may have been withdrawn: %1</source>
        <translation>该支付可能已被撤回：%1</translation>
    </message>
    <message>
        <source>withdrawn by %1 on %2: %3</source>
        <translation>已由 %1 于 %2 撤回：%3</translation>
    </message>
    <message>
        <source>this may be %1, which is under way and not decided yet; nothing was paid now</source>
        <translation>这可能是 %1，它正在进行且尚未决定；现在没有支付</translation>
    </message>
    <message>
        <source>suspected duplicate of %1, paid on %2: %3</source>
        <translation>疑似重复 %1，支付于 %2：%3</translation>
    </message>
    <message>
        <source>suspected duplicate of %1, paid on %2 from %3: %4</source>
        <translation>疑似重复 %1，支付于 %2，来自 %3：%4</translation>
    </message>
    <message>
        <source>there is no bank %1; the banks are %2</source>
        <translation>没有银行 %1；现有银行：%2</translation>
    </message>
    <message>
        <source>To use a new account, open it first: indoubtctl account open %1/%2 --at %1 --kind own</source>
        <translation>如需使用新账户，请先开立：indoubtctl account open %1/%2 --at %1 --kind own</translation>
    </message>
    <message>
        <source>there is no account %1/%2. %3</source>
        <translation>没有账户 %1/%2。%3</translation>
    </message>
    <message>
        <source>there is no account %1/%2; did you mean %1/%3? %4</source>
        <translation>没有账户 %1/%2；您是指 %1/%3 吗？%4</translation>
    </message>
    <message>
        <source>type %1: %2</source>
        <translation>类型 %1：%2</translation>
    </message>
    <message>
        <source>no participant has the account %1</source>
        <translation>没有参与者有账户 %1</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" was used for another payment, %2; nothing was paid now. Look at that one before you pay again under a new key</source>
        <translation>idempotency_key：“%1”已用于另一笔支付 %2；这次没有付款。用新的键再次付款之前，请先查看那一笔</translation>
    </message>
    <message>
        <source>payment.debtor.account: the type %1 has no payer; leave it out</source>
        <translation>payment.debtor.account：类型 %1 没有付款方；请不要填写</translation>
    </message>
    <message>
        <source>payment.creditor.account: the type %1 has no payee; leave it out</source>
        <translation>payment.creditor.account：类型 %1 没有收款方；请不要填写</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: an authorisation cannot have both an execution date and an expiry</source>
        <translation>payment.expires_at_ns：预授权不能同时设置执行日期和到期时间</translation>
    </message>
    <message>
        <source>a top-up goes to a wallet, and account %1 is none; make a transfer</source>
        <translation>充值只能充入钱包，而账户 %1 不是钱包；请改用转账</translation>
    </message>
    <message>
        <source>a withdrawal comes from a wallet, and account %1 is none; make a transfer</source>
        <translation>提现只能从钱包提出，而账户 %1 不是钱包；请改用转账</translation>
    </message>
    <message>
        <source>the payment types in %1 cannot be read: %2; `indoubtctl type load` with a right file mends it</source>
        <translation>无法读取 %1 中的支付类型：%2；用正确的文件执行 `indoubtctl type load` 即可修复</translation>
    </message>
    <message>
        <source>load types: %1</source>
        <translation>载入支付类型：%1</translation>
    </message>
    <message>
        <source>there is no payment type "%1"; `indoubtctl type list` has them</source>
        <translation>没有支付类型“%1”；`indoubtctl type list` 会列出全部类型</translation>
    </message>
    <message>
        <source>there is no payment type "%1"; did you mean %2?</source>
        <translation>没有支付类型“%1”；您是指 %2 吗？</translation>
    </message>
    <message>
        <source>reason_code: four letters or digits, such as AC04</source>
        <translation>reason_code：四个字母或数字，例如 AC04</translation>
    </message>
    <message>
        <source>%1 continues no payment</source>
        <translation>%1 不接续任何支付</translation>
    </message>
    <message>
        <source>the payment types have just changed; try again</source>
        <translation>支付类型刚刚更改；请重试</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: the expiry is in the past</source>
        <translation>payment.expires_at_ns：到期时间已过</translation>
    </message>
    <message>
        <source>%1: empty; %2 needs it</source>
        <translation>%1：为空；%2 需要它</translation>
    </message>
    <message>
        <source>the authorisation expired</source>
        <translation>预授权已过期</translation>
    </message>
    <message>
        <source>execution_date: a payment that continues another one is made at once; leave out the date</source>
        <translation>execution_date：后续支付会立即执行；请去掉日期</translation>
    </message>
    <message>
        <source>an earlier follow-up of this payment still waits for the coordinator; try again</source>
        <translation>此支付的上一笔后续支付仍在等待协调者；请重试</translation>
    </message>
    <message>
        <source>the service is behind with its events; try again</source>
        <translation>服务端的事件处理有延迟；请重试</translation>
    </message>
    <message>
        <source>follows: no payment has the idempotency key "%1"</source>
        <translation>follows：没有幂等键为“%1”的支付</translation>
    </message>
    <message>
        <source>somebody has continued this payment at the same moment; look at what is left of it, and try again</source>
        <translation>有人同时接续了这笔支付；请查看余额后重试</translation>
    </message>
    <message>
        <source>payment.idempotency_key: the next payment that continues this one has the key "%1"</source>
        <translation>payment.idempotency_key：接续这笔支付的下一笔，其键为“%1”</translation>
    </message>
    <message>
        <source>payment.follows: a follow-up uses the accounts of the payment that it continues, not %1</source>
        <translation>payment.follows：后续支付使用原支付的账户，而不是 %1</translation>
    </message>
    <message>
        <source>%1 takes from %2, and continues no payment that has reserved money there</source>
        <translation>%1 要从 %2 扣款，但它并未接续任何在那里冻结了资金的支付</translation>
    </message>
    <message>
        <source>amount: it must be above zero</source>
        <translation>amount：必须大于零</translation>
    </message>
    <message>
        <source>what settlement needs</source>
        <translation>结算所需</translation>
    </message>
    <message>
        <source>the banks keep their settlement accounts at %1 already, and money lies there</source>
        <translation>各行的结算账户已设在 %1，那里存有资金</translation>
    </message>
    <message>
        <source>bank: %1 keeps no accounts; name one of the participants</source>
        <translation>bank：%1 不设账户；请指定一个参与者</translation>
    </message>
    <message>
        <source>the coordinator has not answered, so it is unknown whether the settlement payment was made</source>
        <translation>协调者没有应答，无法确定这笔结算支付是否已执行</translation>
    </message>
    <message>
        <source>99 windows were closed today; the next one can be closed tomorrow</source>
        <translation>今天已关闭 99 个场次；下一个明天才能关闭</translation>
    </message>
    <message>
        <source>the log of node %1 does not tell which window is due; try again</source>
        <translation>节点 %1 的日志没有说明哪个场次到期；请重试</translation>
    </message>
    <message>
        <source>the banks lack %1 by now, and that is more than the guarantee fund was to pay; look again</source>
        <translation>各行现在缺 %1，超过了原定由担保基金垫付的金额；请重新查看</translation>
    </message>
    <message>
        <source>nobody has an account in %1</source>
        <translation>没有人持有 %1 账户</translation>
    </message>
    <message>
        <source>%1 owes the guarantee fund only %2</source>
        <translation>%1 只欠担保基金 %2</translation>
    </message>
    <message>
        <source>amount: it must not be below zero</source>
        <translation>amount：不得小于零</translation>
    </message>
    <message>
        <source>reason: name the collateral; the audit keeps it</source>
        <translation>reason：请写明抵押品；审计会保留这条记录</translation>
    </message>
    <message>
        <source>nobody has set up settlement; `settle agent` names the bank where the others keep money for it</source>
        <translation>还没有人设置结算；`settle agent` 指定其他银行存放结算资金的银行</translation>
    </message>
    <message>
        <source>put off closing the window in %1</source>
        <translation>推迟关闭 %1 的场次</translation>
    </message>
    <message>
        <source>the cluster is busy, and what is owed is not known up to now; try again</source>
        <translation>集群繁忙，目前的欠款尚不清楚；请重试</translation>
    </message>
    <message>
        <source>a window or a settlement in %1 is under way, and nobody has decided it yet; try again</source>
        <translation>%1 的一个场次或结算正在进行，尚未决定；请重试</translation>
    </message>
    <message>
        <source>what the banks owe in %1 does not sum to zero: records of a bank were lost</source>
        <translation>各行以 %1 计的欠款之和不为零：某银行的记录已丢失</translation>
    </message>
    <message>
        <source>%1. That has not held up the rest: look at the positions</source>
        <translation>%1。其余部分未受影响：请查看头寸</translation>
    </message>
    <message>
        <source>cannot write %1: %2; a node needs a directory it may write to</source>
        <translation>无法写入 %1：%2；节点需要一个可以写入的目录</translation>
    </message>
    <message>
        <source>cannot write %1: %2, and start the node again</source>
        <translation>无法写入 %1：%2，并重新启动该节点</translation>
    </message>
    <message>
        <source>cannot write %1: its directory does not exist</source>
        <translation>无法写入 %1：其目录不存在</translation>
    </message>
    <message>
        <source>cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>the database %1 is in use; stop that process first, or choose another data directory</source>
        <translation>数据库 %1 正在使用中；请先停止那个进程，或选择其他数据目录</translation>
    </message>
    <message>
        <source>the database %1 is in use by %2; stop that process first, or choose another data directory</source>
        <translation>数据库 %1 正被 %2 使用；请先停止那个进程，或选择其他数据目录</translation>
    </message>
    <message>
        <source>%1 is damaged</source>
        <translation>%1 已损坏</translation>
    </message>
    <message>
        <source>%1 is not of this cluster and version</source>
        <translation>%1 不属于此集群和版本</translation>
    </message>
    <message>
        <source>%1 was written by a newer version</source>
        <translation>%1 由较新的版本写入</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster</source>
        <translation>%1 属于另一个集群</translation>
    </message>
    <message>
        <source>%1 is damaged and was renamed to %2; earlier outages, faults and rejections are unknown</source>
        <translation>%1 已损坏，已重命名为 %2；此前的停机、故障和拒绝记录未知</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster and was renamed to %2</source>
        <translation>%1 属于另一个集群，已重命名为 %2</translation>
    </message>
    <message>
        <source>%1; nothing was changed</source>
        <translation>%1；没有作任何更改</translation>
    </message>
    <message>
        <source>the disk has lost records of %1 while they were read: it held %2 and now holds %3; do not trust this disk</source>
        <translation>读取期间磁盘丢失了 %1 的记录：原有 %2，现有 %3；请勿信任这块磁盘</translation>
    </message>
    <message>
        <source>%1; the node stops, because what the disk still holds is not known</source>
        <translation>%1；由于无法确定磁盘上还保留哪些内容，节点停止运行</translation>
    </message>
    <message>
        <source>the log %1 is closed; its node is down</source>
        <translation>日志 %1 已关闭；其节点已宕机</translation>
    </message>
    <message>
        <source>cannot make %1</source>
        <translation>无法创建 %1</translation>
    </message>
    <message>
        <source>cannot bring %1 to the disk</source>
        <translation>无法将 %1 同步到磁盘</translation>
    </message>
    <message>
        <source>cannot rename %1: %2</source>
        <translation>无法重命名 %1：%2</translation>
    </message>
    <message>
        <source>its files could not be read whole</source>
        <translation>其文件无法完整读取</translation>
    </message>
    <message>
        <source>the database %1 holds no records</source>
        <translation>数据库 %1 中没有记录</translation>
    </message>
    <message>
        <source>the late bookings of %1 are not indexed yet</source>
        <translation>%1 中较晚入账的款项尚未编入索引</translation>
    </message>
    <message>
        <source>SQLite does not say when it syncs %1</source>
        <translation>SQLite 不告知何时同步 %1</translation>
    </message>
    <message>
        <source>an operator action in %1 cannot be read</source>
        <translation>无法读取 %1 中的一条操作员操作</translation>
    </message>
    <message>
        <source>its indexes contradict its rows</source>
        <translation>索引与数据行不一致</translation>
    </message>
    <message>
        <source>a payment has a wrong checksum</source>
        <translation>某笔支付的校验和错误</translation>
    </message>
    <message>
        <source>the payment history file is damaged (%1)</source>
        <translation>支付历史文件已损坏（%1）</translation>
    </message>
    <message>
        <source>cannot use %1: %2</source>
        <translation>无法使用 %1：%2</translation>
    </message>
    <message>
        <source>it belongs to another version or cluster</source>
        <translation>文件属于其他版本或集群</translation>
    </message>
    <message>
        <source>it has been deleted</source>
        <translation>文件已被删除</translation>
    </message>
    <message>
        <source>the totals of a minute have a wrong checksum</source>
        <translation>某一分钟的汇总校验和错误</translation>
    </message>
    <message>
        <source>record %1 of %2 is damaged</source>
        <translation>%2 的记录 %1 已损坏</translation>
    </message>
    <message>
        <source>record %1 of %2 cannot be read</source>
        <translation>无法读取 %2 的记录 %1</translation>
    </message>
    <message>
        <source>it is not the record of this place</source>
        <translation>它不是此处应有的记录</translation>
    </message>
    <message>
        <source>the database %1 and the write-ahead log %1-wal beside it do not belong together: %2; %3</source>
        <translation>数据库 %1 与同目录的预写日志 %1-wal 不匹配：%2；%3</translation>
    </message>
    <message>
        <source>%1 pages are missing in the database, and the write-ahead log has at most %2</source>
        <translation>数据库缺少 %1 页，而预写日志最多有 %2 页</translation>
    </message>
    <message>
        <source>with it nothing can be read, without it %1 records</source>
        <translation>有它时什么也读不出，没有它时有 %1 条记录</translation>
    </message>
    <message>
        <source>it would take the database from record %1 back to record %2</source>
        <translation>它会使数据库从记录 %1 退回到记录 %2</translation>
    </message>
    <message>
        <source>between record %1, where the database ends, and record %2, where the log ends, some are missing</source>
        <translation>数据库止于记录 %1，日志止于记录 %2，两者之间缺少一些记录</translation>
    </message>
    <message>
        <source>its pages do not fit those of the database</source>
        <translation>其中的页与数据库的页不相配</translation>
    </message>
    <message>
        <source>cannot try on a copy whether %1 and its write-ahead log belong together: %2</source>
        <translation>无法用副本检验 %1 与其预写日志是否相配：%2</translation>
    </message>
    <message>
        <source>nothing was changed. %1, %1-wal and %1.lock belong together: move those that are here aside, and put back from one copy all that it has of them</source>
        <translation>未作任何更改。%1、%1-wal 和 %1.lock 是一组文件：请移走现有的这些文件，再从同一份副本中恢复其中所有对应的文件</translation>
    </message>
    <message>
        <source>the database %1 is missing, but this node has written records</source>
        <translation>数据库 %1 不见了，但该节点写过记录</translation>
    </message>
    <message>
        <source>the database %1 is empty, but this node has written records</source>
        <translation>数据库 %1 是空的，但该节点写过记录</translation>
    </message>
    <message>
        <source>the database %1 ends at record %2, but record %3 was durable: its write-ahead log %1-wal was removed, cut or damaged, or an old copy was put back</source>
        <translation>数据库 %1 止于记录 %2，但记录 %3 已落盘：其预写日志 %1-wal 被删除、截断或损坏，或者被换成了旧副本</translation>
    </message>
    <message>
        <source>the files of %1 are a copy that was made while the node wrote them: its log ends at record %2, and record %3 was written before the copy was done. What the logs of such a copy say of each other does not fit: a payment can be booked at one node and unknown at another. `indoubtctl backup` makes copies that fit</source>
        <translation>%1 的文件是在节点写入时复制的副本：其日志止于记录 %2，而记录 %3 在复制完成之前已写入。这种副本的各个日志互不相符：一笔支付可能在一个节点已入账，在另一个节点却不为所知。`indoubtctl backup` 制作的副本是相符的</translation>
    </message>
    <message>
        <source>the database %1 is missing or empty, and the write-ahead log %1-wal is there, with records that belong to it; %2</source>
        <translation>数据库 %1 缺失或为空，而预写日志 %1-wal 仍在，其中有属于它的记录；%2</translation>
    </message>
    <message>
        <source>%1: without it nobody can tell whether a payment was made before; %2. To go on without it: indoubtctl node restart %3 --accept-loss --reason TEXT</source>
        <translation>%1：缺少它就无法判断一笔支付是否已经支付过；%2。如要放弃它并继续运行：indoubtctl node restart %3 --accept-loss --reason TEXT</translation>
    </message>
    <message>
        <source>records %1 to %2 of %3 cannot be read</source>
        <translation>无法读取 %3 的记录 %1 至 %2</translation>
    </message>
    <message>
        <source>their block cannot be unpacked: %1</source>
        <translation>无法解压它们所在的块：%1</translation>
    </message>
    <message>
        <source>a newer version wrote it</source>
        <translation>由较新的版本写入</translation>
    </message>
    <message>
        <source>its beginning is damaged</source>
        <translation>其开头已损坏</translation>
    </message>
    <message>
        <source>its end is missing</source>
        <translation>其结尾缺失</translation>
    </message>
    <message>
        <source>its head is damaged</source>
        <translation>其头部已损坏</translation>
    </message>
    <message>
        <source>a column is missing</source>
        <translation>缺少一列</translation>
    </message>
    <message>
        <source>a record is missing</source>
        <translation>缺少一条记录</translation>
    </message>
    <message>
        <source>an xid is missing</source>
        <translation>缺少一个 XID</translation>
    </message>
    <message>
        <source>an event is missing</source>
        <translation>缺少一个事件</translation>
    </message>
    <message>
        <source>records %1 to %2 of %3 cannot be read: %4</source>
        <translation>无法读取 %3 的记录 %1 至 %2：%4</translation>
    </message>
    <message>
        <source>the checksum of their block is wrong</source>
        <translation>它们所在的块校验和错误</translation>
    </message>
    <message>
        <source>their block is empty</source>
        <translation>它们所在的块是空的</translation>
    </message>
    <message>
        <source>records %1 to %2 can be read</source>
        <translation>可以读取记录 %1 至 %2</translation>
    </message>
    <message>
        <source>the snapshot of record %1 can be read</source>
        <translation>可以读取记录 %1 的快照</translation>
    </message>
    <message>
        <source>nothing can be read</source>
        <translation>什么也读不出</translation>
    </message>
    <message>
        <source>the database %1 is damaged at record %2: %3; %4; %5</source>
        <translation>数据库 %1 在记录 %2 处损坏：%3；%4；%5</translation>
    </message>
    <message>
        <source>it is missing, the next one is %1</source>
        <translation>它不见了，下一条是 %1</translation>
    </message>
    <message>
        <source>its checksum is wrong</source>
        <translation>其校验和错误</translation>
    </message>
    <message>
        <source>a part is missing</source>
        <translation>缺少一部分</translation>
    </message>
    <message>
        <source>the database %1 is missing</source>
        <translation>数据库 %1 缺失</translation>
    </message>
    <message>
        <source>the records up to its snapshot are missing</source>
        <translation>其快照之前的记录不见了</translation>
    </message>
    <message>
        <source>cannot migrate %1: record %2 cannot be read (%3)</source>
        <translation>无法迁移 %1：无法读取记录 %2（%3）</translation>
    </message>
    <message>
        <source>it holds no record</source>
        <translation>其中没有记录</translation>
    </message>
    <message>
        <source>%1 is a database of another program; choose another data directory</source>
        <translation>%1 是其他程序的数据库；请选择其他数据目录</translation>
    </message>
    <message>
        <source>%1 has schema version %2, this program knows versions up to %3; start it with the newer version that wrote it, nothing was changed</source>
        <translation>%1 的结构版本为 %2，本程序只认识到版本 %3；请用写入它的较新版本启动，没有作任何更改</translation>
    </message>
    <message>
        <source>%1 was written by a version whose records have no checksums; start a cluster on it once, which adds them</source>
        <translation>%1 由记录没有校验和的版本写入；请用它启动一次集群，即可补上校验和</translation>
    </message>
    <message>
        <source>%1, and start the node again</source>
        <translation>%1，然后重新启动该节点</translation>
    </message>
    <message>
        <source>the disk is full; free some space and start the node again</source>
        <translation>磁盘已满；请腾出空间，然后重新启动该节点</translation>
    </message>
    <message>
        <source>the database is damaged (%1); %2</source>
        <translation>数据库已损坏（%1）；%2</translation>
    </message>
    <message>
        <source>this is no SQLite database, or its first page is damaged; %1</source>
        <translation>这不是 SQLite 数据库，或其第一页已损坏；%1</translation>
    </message>
    <message>
        <source>it cannot be written (%1); check the rights of the file and its directory</source>
        <translation>无法写入（%1）；请检查该文件及其目录的权限</translation>
    </message>
    <message>
        <source>another process uses it; stop that one first</source>
        <translation>另一个进程正在使用它；请先停止那个进程</translation>
    </message>
    <message>
        <source>the disk failed (%1, code %2); what was not reported durable may be lost</source>
        <translation>磁盘出错（%1，代码 %2）；尚未报告为已落盘的内容可能丢失</translation>
    </message>
    <message>
        <source>cannot open %1</source>
        <translation>无法打开 %1</translation>
    </message>
    <message>
        <source>cannot read the snapshot in %1</source>
        <translation>无法读取 %1 中的快照</translation>
    </message>
    <message>
        <source>cannot search %1</source>
        <translation>无法在 %1 中搜索</translation>
    </message>
    <message>
        <source>cannot write to %1</source>
        <translation>无法写入 %1</translation>
    </message>
    <message>
        <source>cannot migrate %1</source>
        <translation>无法迁移 %1</translation>
    </message>
    <message>
        <source>opening %1</source>
        <translation>打开 %1</translation>
    </message>
    <message>
        <source>reading %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>reading what was paid in %1</source>
        <translation>读取 %1 中付过哪些款</translation>
    </message>
    <message>
        <source>searching %1</source>
        <translation>搜索 %1</translation>
    </message>
    <message>
        <source>writing to %1</source>
        <translation>写入 %1</translation>
    </message>
    <message>
        <source>writing a snapshot to %1</source>
        <translation>将快照写入 %1</translation>
    </message>
    <message>
        <source>syncing %1</source>
        <translation>将 %1 同步到磁盘</translation>
    </message>
    <message>
        <source>folding the write-ahead log into %1</source>
        <translation>将预写日志并入 %1</translation>
    </message>
    <message>
        <source>indexing %1</source>
        <translation>为 %1 建立索引</translation>
    </message>
    <message>
        <source>packing %1</source>
        <translation>压缩 %1</translation>
    </message>
    <message>
        <source>the file is read-only</source>
        <translation>该文件是只读的</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>内存不足</translation>
    </message>
    <message>
        <source>the branch of %1 at %2 is blocked and not shown so, %3 ms after the start</source>
        <translation>开始后 %3 ms，%1 在 %2 的分支被阻塞，却没有这样显示</translation>
    </message>
    <message>
        <source>the branch of %1 at %2 is shown as blocked and is not, %3 ms after the start</source>
        <translation>开始后 %3 ms，%1 在 %2 的分支显示为阻塞，其实没有</translation>
    </message>
    <message>
        <source>moves, and is closed</source>
        <translation>发生变动，而账户已关闭</translation>
    </message>
    <message>
        <source>account %1 at %2 %3</source>
        <translation>%2 的账户 %1 %3</translation>
    </message>
    <message>
        <source>has a lock for %1, and is closed</source>
        <translation>为 %1 加了锁，而账户已关闭</translation>
    </message>
    <message>
        <source>has a lock for %1, and is frozen</source>
        <translation>为 %1 加了锁，而账户已停用</translation>
    </message>
    <message>
        <source>is closing, and has a lock for something else than all that is left</source>
        <translation>正在关闭，却为转出全部余额以外的事加了锁</translation>
    </message>
    <message>
        <source>would fall below its floor</source>
        <translation>会低于其下限</translation>
    </message>
    <message>
        <source>would rise above its ceiling</source>
        <translation>会超过其上限</translation>
    </message>
    <message>
        <source>is closed, and something is left there</source>
        <translation>已关闭，却还有余额</translation>
    </message>
    <message>
        <source>pays more than its limit on %1</source>
        <translation>在 %1 付款超过限额</translation>
    </message>
    <message>
        <source>%1 moves %2 at %3 that its position does not count</source>
        <translation>%1 在 %3 变动了 %2，其头寸没有计入</translation>
    </message>
    <message>
        <source>%1 has booked %2 without counting what it owes for it</source>
        <translation>%1 已将 %2 入账，却没有计入因此产生的欠款</translation>
    </message>
    <message>
        <source>%1 is made, and %2 of %3 are due all the same</source>
        <translation>%1 已完成，而 %3 仍有 %2 待付</translation>
    </message>
    <message>
        <source>%1 is not what the payments up to its cut come to, each counted once</source>
        <translation>%1 与截至其界限的各笔支付（每笔计一次）不符</translation>
    </message>
    <message>
        <source>%1 is booked at %2, and %3 does not say so</source>
        <translation>%1 已在 %2 入账，而 %3 没有体现</translation>
    </message>
    <message>
        <source>%1 changes what banks have at the agent by %2 more than what they believe</source>
        <translation>%1 使银行在代理行的存款比它们自己记的多变动了 %2</translation>
    </message>
    <message>
        <source>%1 has booked %2, and not on %3</source>
        <translation>%1 已将 %2 入账，却没有记入 %3</translation>
    </message>
    <message>
        <source>%1 continues %2, which was not paid</source>
        <translation>%1 接续的 %2 未曾支付</translation>
    </message>
    <message>
        <source>payments that continue %1 take %2, and it was %3</source>
        <translation>接续 %1 的支付共取走 %2，而它原为 %3</translation>
    </message>
    <message>
        <source>%1 has %2 minor units, and the open authorisations come to %3</source>
        <translation>%1 有 %2 个最小货币单位，而未结的预授权合计为 %3</translation>
    </message>
    <message>
        <source>the damage of %1 at %2 is compensated twice</source>
        <translation>%1 在 %2 的差错被补偿了两次</translation>
    </message>
    <message>
        <source>something is compensated that was no damage: %1 at %2</source>
        <translation>被补偿的并不是差错：%1，在 %2</translation>
    </message>
    <message>
        <source>nobody ordered the compensation of %1 at %2</source>
        <translation>没有人下令补偿 %1 在 %2 的差错</translation>
    </message>
    <message>
        <source>what was booked to compensate %1 at %2 is not what its legs owed</source>
        <translation>为补偿 %1 在 %2 的差错而入账的，不是其分录所欠的</translation>
    </message>
    <message>
        <source>%1 carries out a heuristic for %2 before its record is durable</source>
        <translation>%1 在记录落盘之前就执行了 %2 的强制结果</translation>
    </message>
    <message>
        <source>nobody ordered the heuristic of %1 at %2</source>
        <translation>没有人下令强制 %1 在 %2 的结果</translation>
    </message>
    <message>
        <source>%1 frees a lock of %2 before its heuristic is durable</source>
        <translation>%1 在强制结果落盘之前就释放了 %2 的锁</translation>
    </message>
    <message>
        <source>the damage of %1 at %2 is not on record</source>
        <translation>%1 在 %2 的差错没有记录在案</translation>
    </message>
    <message>
        <source>damage is on record for %1, but the decision agrees</source>
        <translation>%1 记有差错，但强制结果与决定相符</translation>
    </message>
    <message>
        <source>the amount at stake is not that of the legs of %1</source>
        <translation>所涉金额不是 %1 的分录的金额</translation>
    </message>
    <message>
        <source>damage without a heuristic that contradicts the decision</source>
        <translation>记有差错，却没有与决定相悖的强制结果</translation>
    </message>
    <message>
        <source>%1 prepares %2 without its locks</source>
        <translation>%1 没有取得锁就准备了 %2</translation>
    </message>
    <message>
        <source>%1 gets a lock %2 had given away</source>
        <translation>%1 取得了 %2 已经给出的锁</translation>
    </message>
    <message>
        <source>%1 has %2 on hold for %3, and only %4 is there</source>
        <translation>%1 为 %3 冻结了 %2，而账上只有 %4</translation>
    </message>
    <message>
        <source>%1 frees a lock of %2, which is prepared and undecided</source>
        <translation>%1 释放了 %2 的锁，而它已准备且尚未决定</translation>
    </message>
    <message>
        <source>a durable PREPARED</source>
        <translation>已落盘的 PREPARED</translation>
    </message>
    <message>
        <source>a durable BEGIN</source>
        <translation>已落盘的 BEGIN</translation>
    </message>
    <message>
        <source>a durable COMMIT decision</source>
        <translation>已落盘的 COMMIT 决定</translation>
    </message>
    <message>
        <source>a durable outcome of the branch</source>
        <translation>该分支已落盘的结果</translation>
    </message>
    <message>
        <source>a durable promise</source>
        <translation>已落盘的承诺</translation>
    </message>
    <message>
        <source>the durable state of the acceptor</source>
        <translation>接受者已落盘的状态</translation>
    </message>
    <message>
        <source>a durable PRE-COMMITTED</source>
        <translation>已落盘的 PRE-COMMITTED</translation>
    </message>
    <message>
        <source>a durable PRE-COMMITTED of the branch</source>
        <translation>该分支已落盘的 PRE-COMMITTED</translation>
    </message>
    <message>
        <source>a durable PRE-ABORTED of the branch</source>
        <translation>该分支已落盘的 PRE-ABORTED</translation>
    </message>
    <message>
        <source>a durable ELECTED</source>
        <translation>已落盘的 ELECTED</translation>
    </message>
    <message>
        <source>a durable refusal</source>
        <translation>已落盘的拒绝</translation>
    </message>
    <message>
        <source>a durable COMMIT of the branch</source>
        <translation>该分支已落盘的 COMMIT</translation>
    </message>
    <message>
        <source>the client of %1 hears COMMIT before the decision is durable</source>
        <translation>%1 的客户端在决定落盘之前就得知了 COMMIT</translation>
    </message>
    <message>
        <source>%1 sends %2 for %3 before %4</source>
        <translation>%1 为 %3 发送了 %2，此前却没有%4</translation>
    </message>
    <message>
        <source>%1 forgets %2 without the ACK of %3</source>
        <translation>%1 没有收到 %3 的 ACK 就清除了 %2</translation>
    </message>
    <message>
        <source>%1 is posted to an account it has no leg at at %2</source>
        <translation>%1 在 %2 记入了一个它没有分录的账户</translation>
    </message>
    <message>
        <source>%1 is posted twice at %2</source>
        <translation>%1 在 %2 入账了两次</translation>
    </message>
    <message>
        <source>the payment with the key %1 is made twice: %2 and %3</source>
        <translation>幂等键为 %1 的支付做了两次：%2 和 %3</translation>
    </message>
    <message>
        <source>%1 recovers %2 for %3, but its postings make %4</source>
        <translation>%1 为 %3 恢复出 %2，但入账合计是 %4</translation>
    </message>
    <message>
        <source>the holds of %1 do not lie inside its balance and its credit line</source>
        <translation>%1 的冻结金额超出其余额与信用额度</translation>
    </message>
    <message>
        <source>the books in %1 do not balance after this event</source>
        <translation>这个事件之后 %1 的账目不平</translation>
    </message>
    <message>
        <source>%1 moves by %2, the leg is %3</source>
        <translation>%1 变动了 %2，而分录是 %3</translation>
    </message>
    <message>
        <source>the legs of %1 leave %2</source>
        <translation>%1 的分录合计不为零，剩 %2</translation>
    </message>
    <message>
        <source>an outcome was forced against the decision, and the accounts are off by %1</source>
        <translation>有分支被强制为与决定相反的结果，账户因此相差 %1</translation>
    </message>
    <message>
        <source>%1 is committed at %2 and aborted at %3</source>
        <translation>%1 在 %2 已提交，在 %3 却已中止</translation>
    </message>
    <message>
        <source>%1 decided %2 for %3 and later %4</source>
        <translation>%1 先对 %3 决定了 %2，后来又决定了 %4</translation>
    </message>
    <message>
        <source>%1 decides %2 for %3 and then %4</source>
        <translation>%1 对 %3 决定 %2，随后又决定 %4</translation>
    </message>
    <message>
        <source>%1 is committed at %2 without a forced PREPARED of %3 in its past</source>
        <translation>%1 在 %2 已提交，此前却没有 %3 强制写盘的 PREPARED</translation>
    </message>
    <message>
        <source>%1 is aborted at %2 with no NO, timeout, crash or order before it</source>
        <translation>%1 在 %2 已中止，此前却没有 NO、超时、崩溃或指令</translation>
    </message>
    <message>
        <source>the branch of %1 aborts at %2 and nobody decided so</source>
        <translation>%1 在 %2 的分支中止了，却没有人这样决定</translation>
    </message>
    <message>
        <source>the prepared branch of %1 leaves with %2 at %3 and nobody told it to</source>
        <translation>%1 在 %3 的已准备分支以 %2 结束，却没有人告诉它</translation>
    </message>
    <message>
        <source>%1 is aborted, and every instance has chosen prepared</source>
        <translation>%1 已中止，而每个实例都选定了“已准备”</translation>
    </message>
    <message>
        <source>%1 proposes in ballot 0 for %2, whose alone it is</source>
        <translation>%1 在第 0 轮替 %2 提议，而这一轮只属于 %2</translation>
    </message>
    <message>
        <source>two values are proposed for %1 in ballot %2</source>
        <translation>第 %2 轮里为 %1 提议了两个值</translation>
    </message>
    <message>
        <source>%1 proposes prepared for %2 in ballot %3, and no acceptor had reported so</source>
        <translation>%1 在第 %3 轮为 %2 提议“已准备”，而没有接受者这样报告过</translation>
    </message>
    <message>
        <source>%1 accepts prepared for %2 in ballot 0, which it never said</source>
        <translation>%1 在第 0 轮接受了 %2 的“已准备”，而 %2 从未这样说过</translation>
    </message>
    <message>
        <source>the instance of %1 chose %2 and %3</source>
        <translation>%1 的实例既选定了%2，又选定了%3</translation>
    </message>
    <message>
        <source>%1 is committed, and the instance of %2 has not chosen prepared</source>
        <translation>%1 已提交，而 %2 的实例没有选定“已准备”</translation>
    </message>
    <message>
        <source>%1 aborts although all said YES and nothing went wrong</source>
        <translation>所有人都说了 YES，也没有出错，%1 却中止了</translation>
    </message>
    <message>
        <source>the last participant of %1 learns after %2 delays, not %3</source>
        <translation>%1 的最后一个参与者在 %2 次延迟之后才得知，而不是 %3 次</translation>
    </message>
    <message>
        <source>the branch of %1 at %2 is still in doubt</source>
        <translation>%1 在 %2 的分支仍然存疑</translation>
    </message>
    <message>
        <source>%1 never finishes %2</source>
        <translation>%1 始终没有了结 %2</translation>
    </message>
    <message>
        <source>a second run of the same seed gives another trace</source>
        <translation>同一个种子再运行一次，得到了不同的跟踪</translation>
    </message>
    <message>
        <source>election safety: %1 and %2 both lead in term %3</source>
        <translation>选举安全：%1 和 %2 在任期 %3 都当领导者</translation>
    </message>
    <message>
        <source>leader completeness: %1 leads in term %2 without the committed entry %3</source>
        <translation>领导者完整：%1 在任期 %2 当领导者，却没有已提交的条目 %3</translation>
    </message>
    <message>
        <source>leader append-only: %1 replaces entry %2 of its own log</source>
        <translation>领导者只追加：%1 替换了自己日志里的条目 %2</translation>
    </message>
    <message>
        <source>log matching: entry %1 of term %2 is another at %3</source>
        <translation>日志匹配：任期 %2 的条目 %1 在 %3 不一样</translation>
    </message>
    <message>
        <source>state machine safety: %1 replaces the committed entry %2</source>
        <translation>状态机安全：%1 替换了已提交的条目 %2</translation>
    </message>
    <message>
        <source>election safety: %1 appends in the term of %2</source>
        <translation>选举安全：%1 在 %2 的任期里追加</translation>
    </message>
    <message>
        <source>state machine safety: entry %1 was committed in another form than %2 says</source>
        <translation>状态机安全：条目 %1 提交时的内容与 %2 说的不同</translation>
    </message>
    <message>
        <source>%1 sends its Raft vote in term %2 before it is durable</source>
        <translation>%1 在任期 %2 的 Raft 选票还没有落盘就发送了</translation>
    </message>
    <message>
        <source>%1 acknowledges entry %2 before it is durable</source>
        <translation>%1 在条目 %2 落盘之前就确认了它</translation>
    </message>
    <message>
        <source>%1 tells a client COMMIT for %2 before its entry is committed</source>
        <translation>%1 在 %2 的条目提交之前就告诉了客户端 COMMIT</translation>
    </message>
    <message>
        <source>%1 tells a branch COMMIT for %2 before its entry is committed</source>
        <translation>%1 在 %2 的条目提交之前就告诉了分支 COMMIT</translation>
    </message>
    <message>
        <source>%1 sends %2 for %3 though it does not lead</source>
        <translation>%1 并非领导者，却为 %3 发出 %2</translation>
    </message>
    <message>
        <source>%1 is refused for lack of funds before its day has ended</source>
        <translation>%1 在执行日结束前就因余额不足被拒绝</translation>
    </message>
    <message>
        <source>%1 waits no more, for it was paid as %2; but that was never committed</source>
        <translation>%1 不再等待，因为已作为 %2 支付；但那笔从未提交</translation>
    </message>
    <message>
        <source>%1 begins on %2, before its day, %3</source>
        <translation>%1 在 %2 开始，早于其到期日 %3</translation>
    </message>
    <message>
        <source>%1 still waits at %2, though its day has come</source>
        <translation>%1 仍在 %2 等待，尽管已到到期日</translation>
    </message>
    <message>
        <source>%1 is committed at %2 while %3 is uncertain</source>
        <translation>%1 在 %2 已提交，而 %3 还不确定</translation>
    </message>
    <message>
        <source>%1 turns from pre-committed to pre-aborted or back in %2</source>
        <translation>%1 在 %2 里从已预提交变为已预中止，或者相反</translation>
    </message>
    <message>
        <source>LastElected does not grow at %1 in %2</source>
        <translation>%2 里 %1 的 LastElected 没有增大</translation>
    </message>
    <message>
        <source>LastAttempt passes LastElected at %1 in %2</source>
        <translation>%2 里 %1 的 LastAttempt 超过了 LastElected</translation>
    </message>
    <message>
        <source>attempt %1 of %2 has two directions</source>
        <translation>%2 的第 %1 次尝试有两个方向</translation>
    </message>
    <message>
        <source>%1 is committed at %2 and no quorum was pre-committed</source>
        <translation>%1 在 %2 已提交，却没有法定多数已预提交</translation>
    </message>
    <message>
        <source>%1 is aborted at %2 and no quorum was pre-aborted</source>
        <translation>%1 在 %2 已中止，却没有法定多数已预中止</translation>
    </message>
    <message>
        <source>the payment was not accepted</source>
        <translation>支付未被接受</translation>
    </message>
    <message>
        <source>restart of %1</source>
        <translation>%1 重启</translation>
    </message>
    <message>
        <source>more than one restart</source>
        <translation>不止一次重启</translation>
    </message>
    <message>
        <source>nothing within this budget: no restart is left</source>
        <translation>此预算内无法解除：重启次数已用完</translation>
    </message>
    <message>
        <source>log matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>stability</source>
        <translation>稳定性</translation>
    </message>
    <message>
        <source>commit validity</source>
        <translation>提交有效性</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3</source>
        <translation>%1 收到来自 %3 的 %2</translation>
    </message>
    <message>
        <source>%1: a timer runs out</source>
        <translation>%1：定时器到时</translation>
    </message>
    <message>
        <source>%1 votes %2</source>
        <translation>%1 投 %2</translation>
    </message>
    <message>
        <source>%1: what it wrote is on disk</source>
        <translation>%1：写入的内容已落盘</translation>
    </message>
    <message>
        <source>%1 crashes, and its disk had lied about the last %2 records</source>
        <translation>%1 崩溃，且其磁盘谎报了最后 %2 条记录</translation>
    </message>
    <message>
        <source>%1 crashes, %2 unsynced records had reached the disk</source>
        <translation>%1 崩溃，有 %2 条未同步的记录已到达磁盘</translation>
    </message>
    <message>
        <source>%1 restarts</source>
        <translation>%1 重启</translation>
    </message>
    <message>
        <source>%1 is told that %2 is down</source>
        <translation>%1 得知 %2 已宕机</translation>
    </message>
    <message>
        <source>an operator orders %1 to abort</source>
        <translation>操作员指令 %1 中止</translation>
    </message>
    <message>
        <source>an operator orders %1 to refuse</source>
        <translation>操作员指令 %1 拒绝</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>own vote %1</source>
        <translation>自己投 %1</translation>
    </message>
    <message>
        <source>failure report</source>
        <translation>失效报告</translation>
    </message>
    <message>
        <source>time-out (%1)</source>
        <translation>超时（%1）</translation>
    </message>
    <message>
        <source>record on disk</source>
        <translation>记录已落盘</translation>
    </message>
    <message>
        <source>one payment; votes are any of %1; votes may be late, and other timers run out once nothing is under way</source>
        <translation>一笔支付；可能的投票为 %1；投票可能过迟，其他定时器在没有消息在途时才到时</translation>
    </message>
    <message>
        <source>one payment; votes are any of %1; timers may run out at any time</source>
        <translation>一笔支付；可能的投票为 %1；定时器随时可能到时</translation>
    </message>
    <message>
        <source>the last branch only reads: where others vote YES it votes READ-ONLY</source>
        <translation>最后一个分支只读：其他分支投 YES 时它投 READ-ONLY</translation>
    </message>
    <message>
        <source>the last %1 branches only read: where others vote YES they vote READ-ONLY</source>
        <translation>最后 %1 个分支只读：其他分支投 YES 时它们投 READ-ONLY</translation>
    </message>
    <message>
        <source>a crash keeps any prefix of what was not yet synced; restarts replay the log</source>
        <translation>崩溃会保留尚未同步内容的任意前缀；重启会重放日志</translation>
    </message>
    <message>
        <source>failure reports are accurate, links lose nothing and keep order, what a site sent arrives before its failure is reported: no partition, no duplication</source>
        <translation>失效报告准确，链路不丢失且保持顺序，站点发出的内容先于其失效报告到达：没有分区，没有重复</translation>
    </message>
    <message>
        <source>messages may be lost, doubled, late and out of order, so every partition is included: what is cut off is not delivered in time</source>
        <translation>报文可能丢失、重复、迟到和乱序，因此包含每一种分区：被切断的就是没有及时送达的</translation>
    </message>
    <message>
        <source>OUTSIDE OF THE MODEL: a crash may lose a record that was reported as synced</source>
        <translation>模型之外：崩溃可能丢失已报告同步的记录</translation>
    </message>
    <message>
        <source>%1 states of single nodes are %2 that anything can tell apart, %3 messages %4 that anybody heeds</source>
        <translation>单个节点的 %1 个状态中有 %2 个可以区分，%3 条报文中有 %4 条会被理会</translation>
    </message>
    <message>
        <source>a message that its addressee will ignore for ever is dropped; what a node can say without changing counts as said</source>
        <translation>接收者永远不会理会的报文予以丢弃；节点不改变状态就能说的，视为已说</translation>
    </message>
    <message>
        <source>interchangeable: %1</source>
        <translation>可互换：%1</translation>
    </message>
    <message>
        <source>states are told apart by what every node is doing, for the sake of who is blocked</source>
        <translation>按每个节点在做什么来区分状态，以便得知谁被阻塞</translation>
    </message>
    <message>
        <source>none: every state is searched as it is</source>
        <translation>无：逐个状态按原样搜索</translation>
    </message>
    <message>
        <source>none: links that keep their order are no set of messages</source>
        <translation>无：保持顺序的链路不是报文的集合</translation>
    </message>
    <message>
        <source>none: what single nodes could ever do is too much to know beforehand, within %1 steps and half the memory</source>
        <translation>无：单个节点可能做的事太多，无法在 %1 步和一半内存之内预先得知</translation>
    </message>
    <message>
        <source>none: the reduced search has found a violation, and its way is told state by state</source>
        <translation>无：约减搜索发现了违反项，其路径逐状态给出</translation>
    </message>
    <message>
        <source>a state is what has been said to whom, with all that each node may be doing by then</source>
        <translation>一个状态即对谁说过什么，连同届时每个节点可能在做的一切</translation>
    </message>
    <message>
        <source>none: two reduced searches disagree about a violation, and its way is told state by state</source>
        <translation>无：两次简化搜索对一处违反的结果不一致，其路径逐个状态说明</translation>
    </message>
    <message>
        <source>none: a likely way leads to a violation, and its way is told state by state</source>
        <translation>无：一条可能的路径通向违反项，其路径逐状态给出</translation>
    </message>
    <message>
        <source>no ballot above %1 is begun: where somebody would go on with one and a quorum is up for it, nobody counts as blocked</source>
        <translation>不会开始高于 %1 的投票轮次：若有节点会以更高轮次继续且多数派在线，则没有人算作被阻塞</translation>
    </message>
    <message>
        <source>while a node waits for its disk, nothing overtakes a message that it has sent to itself</source>
        <translation>节点等待磁盘期间，没有任何输入会超过它发给自己的报文</translation>
    </message>
    <message>
        <source>a violation was found</source>
        <translation>发现了违反项</translation>
    </message>
    <message>
        <source>the bound of %1 states was reached</source>
        <translation>已达到 %1 个状态的上限</translation>
    </message>
    <message>
        <source>the bound of %1 MiB was reached</source>
        <translation>已达到 %1 MiB 的上限</translation>
    </message>
    <message>
        <source>a violation was found along a likely way</source>
        <translation>沿一条可能的路径发现了违反项</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>a message of one has no like with the other</source>
        <translation>其中一个的某条报文在另一个那里没有对应</translation>
    </message>
    <message>
        <source>two messages of one are a single one with the other</source>
        <translation>其中一个的两条报文在另一个那里是同一条</translation>
    </message>
    <message>
        <source>what one may say at once the other may not</source>
        <translation>一个可以立即说的，另一个不可以</translation>
    </message>
    <message>
        <source>a state of one has no like with the other</source>
        <translation>其中一个的某个状态在另一个那里没有对应</translation>
    </message>
    <message>
        <source>two states of one are a single one with the other</source>
        <translation>其中一个的两个状态在另一个那里是同一个</translation>
    </message>
    <message>
        <source>one does what the other cannot</source>
        <translation>一个能做另一个做不到的事</translation>
    </message>
    <message>
        <source>they start unlike</source>
        <translation>它们的起始状态不同</translation>
    </message>
    <message>
        <source>what is under way at the start tells them apart</source>
        <translation>起始时正在途中的报文使它们有别</translation>
    </message>
    <message>
        <source>%1 and %2 are not alike: %3</source>
        <translation>%1 和 %2 不相同：%3</translation>
    </message>
    <message>
        <source>%1: its %2 timer runs out</source>
        <translation>%1：其 %2 定时器到期</translation>
    </message>
    <message>
        <source>%1: its %2 timer runs out again</source>
        <translation>%1：其 %2 定时器再次到期</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3 again</source>
        <translation>%1 再次收到来自 %3 的 %2</translation>
    </message>
    <message>
        <source>%1: on disk now: %2</source>
        <translation>%1：现已落盘：%2</translation>
    </message>
    <message>
        <source>stops: %1 tells it what contradicts its own log</source>
        <translation>停止：%1 的消息与其自身日志矛盾</translation>
    </message>
    <message>
        <source>its disk had lied</source>
        <translation>磁盘丢失了已确认写入的记录</translation>
    </message>
    <message>
        <source>power cut</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>VACUUM keeps the dead rows of 1 transaction that began since</source>
        <translation>VACUUM 须保留此后开始的 1 笔事务的死行</translation>
    </message>
    <message>
        <source>VACUUM keeps the dead rows of %1 transactions that began since</source>
        <translation>VACUUM 须保留此后开始的 %1 笔事务的死行</translation>
    </message>
    <message>
        <source>the server keeps the undo log of all changes since</source>
        <translation>服务器须保留此后所有更改的 undo 日志</translation>
    </message>
    <message>
        <source>nothing yet</source>
        <translation>暂无</translation>
    </message>
    <message>
        <source>%1, 1 row</source>
        <translation>%1，1 行</translation>
    </message>
    <message>
        <source>%1, %2 rows</source>
        <translation>%1，%2 行</translation>
    </message>
    <message>
        <source>session %1 of %2, not known for how long: %3</source>
        <translation>%2 的会话 %1，等了多久未知：%3</translation>
    </message>
    <message>
        <source>session %1 of %2, for %3: %4</source>
        <translation>%2 的会话 %1，已等 %3：%4</translation>
    </message>
    <message>
        <source>database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>owner</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>the server does not keep when</source>
        <translation>服务器不保存时间</translation>
    </message>
    <message>
        <source>costs</source>
        <translation>代价</translation>
    </message>
    <message>
        <source>has locked</source>
        <translation>已锁定</translation>
    </message>
    <message>
        <source>waits for it</source>
        <translation>在等待它</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>still connected</source>
        <translation>仍然连接</translation>
    </message>
    <message>
        <source>not told</source>
        <translation>未说明原因</translation>
    </message>
    <message>
        <source>to commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>to roll back</source>
        <translation>回滚</translation>
    </message>
    <message>
        <source>Not completed, not cancelled. The amount is no longer reserved and has not been taken. Please do not pay again until we confirm.</source>
        <translation>尚未完成，也未取消。款项已不再冻结，也没有扣走。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed, not cancelled. The amount has been taken from the account. Please do not pay again until we confirm.</source>
        <translation>尚未完成，也未取消。款项已从账户扣除。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed, not cancelled. No amount is reserved. Please do not pay again until we confirm.</source>
        <translation>尚未完成，也未取消。没有冻结款项。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed, not cancelled. The amount may be reserved. Please do not pay again until we confirm.</source>
        <translation>尚未完成，也未取消。款项可能已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed, not cancelled. The amount is reserved. Please do not pay again until we confirm.</source>
        <translation>尚未完成，也未取消。款项已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed yet. No amount is reserved; we are settling it now. Please do not pay again until we confirm.</source>
        <translation>尚未完成。没有冻结款项，我们正在处理。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed yet. The amount may be reserved; we are settling it now. Please do not pay again until we confirm.</source>
        <translation>尚未完成。款项可能已冻结，我们正在处理。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Not completed yet. The amount is reserved; we are settling it now. Please do not pay again until we confirm.</source>
        <translation>尚未完成。款项已冻结，我们正在处理。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Another attempt went through, for %1: please do not pay again.</source>
        <translation>另一次支付尝试已成功，金额为 %1：请不要再次付款。</translation>
    </message>
    <message>
        <source>Another payment of the same amount to the same payee is not settled yet: please do not pay again until we confirm.</source>
        <translation>另一笔向同一收款方支付相同金额的付款尚未了结：在我们确认之前请不要再次支付。</translation>
    </message>
    <message>
        <source>Another attempt is still in progress: please do not pay again until we confirm.</source>
        <translation>另一次支付尝试仍在处理中：在我们确认之前请不要再次付款。</translation>
    </message>
    <message>
        <source>It is still scheduled and will be tried again: please do not pay again.</source>
        <translation>该支付仍在预约中，将会重试：请不要再次付款。</translation>
    </message>
    <message>
        <source>We cannot yet tell whether another attempt went through: please do not pay again until we confirm.</source>
        <translation>目前还无法确定是否有另一次尝试已成功：在我们确认之前请不要再次付款。</translation>
    </message>
    <message>
        <source>Your payment went through.</source>
        <translation>您的支付已成功。</translation>
    </message>
    <message>
        <source>The authorisation has expired, and the amount is no longer reserved.</source>
        <translation>预授权已过期，该金额不再冻结。</translation>
    </message>
    <message>
        <source>The shop has given the money back before taking it.</source>
        <translation>商店在扣款之前已将款项释放。</translation>
    </message>
    <message>
        <source>An amount of %1 was sent back.</source>
        <translation>已退回 %1。</translation>
    </message>
    <message>
        <source>Of that, %1 was paid once more.</source>
        <translation>其中 %1 已重新支付。</translation>
    </message>
    <message>
        <source>Your card was accepted. The shop takes the money when it delivers.</source>
        <translation>您的卡已被接受。商店发货时才会扣款。</translation>
    </message>
    <message>
        <source>Your payment of %1 was sent back in full.</source>
        <translation>您的 %1 支付已全额退回。</translation>
    </message>
    <message>
        <source>The shop has taken %1 from your card.</source>
        <translation>商户已从您的卡中扣款 %1。</translation>
    </message>
    <message>
        <source>Of that, %1 was sent back.</source>
        <translation>其中 %1 已退回。</translation>
    </message>
    <message>
        <source>The other %1 is no longer reserved.</source>
        <translation>其余 %1 已解除冻结。</translation>
    </message>
    <message>
        <source>Another %1 is still reserved.</source>
        <translation>另有 %1 仍被冻结。</translation>
    </message>
    <message>
        <source>Your payment was not carried out.</source>
        <translation>您的支付没有执行。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. You may pay again.</source>
        <translation>您的支付没有执行。您可以重新支付。</translation>
    </message>
    <message>
        <source>Your payment is going through; the booking is late.</source>
        <translation>您的支付正在进行，只是入账延迟。</translation>
    </message>
    <message>
        <source>The amount is reserved: please do not pay again.</source>
        <translation>款项已冻结：请勿重复支付。</translation>
    </message>
    <message>
        <source>Please do not pay again.</source>
        <translation>请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment will not be carried out. The amount is still reserved and is being released; please do not pay again until we confirm.</source>
        <translation>您的支付不会执行。款项仍在冻结，正在解冻；在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment will not be carried out. The amount may still be reserved; please do not pay again until we confirm.</source>
        <translation>您的支付不会执行。款项可能仍在冻结；在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. The amount is released.</source>
        <translation>您的支付没有执行。款项已解冻。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. The amount is released; you may pay again.</source>
        <translation>您的支付没有执行。款项已解冻；您可以重新支付。</translation>
    </message>
    <message>
        <source>This payment went wrong on our side. Please do not pay again until we confirm that it is put right.</source>
        <translation>这笔支付在我方出了差错。在我们确认已更正之前，请勿重复付款。</translation>
    </message>
    <message>
        <source>A booking of this payment was wrong on our side. We will confirm that it has been put right; please do not pay again until then.</source>
        <translation>这笔支付的一笔入账因我方原因有误。纠正后我们会向您确认；在此之前请不要再次支付。</translation>
    </message>
    <message>
        <source>A booking of this payment was wrong on our side and has been corrected.</source>
        <translation>这笔支付有一处入账是我方的差错，现已更正。</translation>
    </message>
    <message>
        <source>A booking of this payment is wrong on our side. We are correcting it.</source>
        <translation>这笔支付有一处入账是我方的差错。我们正在更正。</translation>
    </message>
    <message>
        <source>The payment itself was not carried out: please do not pay again until we confirm that the booking is corrected.</source>
        <translation>这笔支付本身没有执行：在我们确认入账已更正之前，请不要再次支付。</translation>
    </message>
    <message>
        <source>The payment itself counts: please do not pay again.</source>
        <translation>这笔支付本身有效：请不要再次支付。</translation>
    </message>
    <message>
        <source>the decision is kept %1</source>
        <translation>决定保存于：%1</translation>
    </message>
    <message>
        <source>the manager may settle it without you: %1</source>
        <translation>管理器可能自行了结它：%1</translation>
    </message>
    <message>
        <source>an application</source>
        <translation>某个应用程序</translation>
    </message>
    <message>
        <source>%1 has prepared it at %2 and does not end it.</source>
        <translation>%1 已在 %2 准备它，却没有结束它。</translation>
    </message>
    <message>
        <source>How was it to end?</source>
        <translation>它本应如何结束？</translation>
    </message>
    <message>
        <source>Until then its rows stay locked.</source>
        <translation>在此之前，它的行一直锁定。</translation>
    </message>
    <message>
        <source>It has to end the same way at every server.</source>
        <translation>它在每台服务器上必须以同样的方式结束。</translation>
    </message>
    <message>
        <source>Most likely: roll it back</source>
        <translation>很可能应回滚</translation>
    </message>
    <message>
        <source>Leave it alone</source>
        <translation>不要动它</translation>
    </message>
    <message>
        <source>If it stays here for long, look whether the publisher answers.</source>
        <translation>如果它长时间留在这里，请查看发布端是否有应答。</translation>
    </message>
    <message>
        <source>Commit it</source>
        <translation>提交它</translation>
    </message>
    <message>
        <source>Roll it back</source>
        <translation>回滚它</translation>
    </message>
    <message>
        <source>It cannot end any other way. At %1 it is still prepared.</source>
        <translation>它不能以其他方式结束。在 %1 上它仍处于已准备状态。</translation>
    </message>
    <message>
        <source>Ended both ways</source>
        <translation>结局相反</translation>
    </message>
    <message>
        <source>The decision is COMMIT.</source>
        <translation>决定是 COMMIT。</translation>
    </message>
    <message>
        <source>The decision is ROLLBACK.</source>
        <translation>决定是 ROLLBACK。</translation>
    </message>
    <message>
        <source>%1 has committed.</source>
        <translation>%1 已提交。</translation>
    </message>
    <message>
        <source>%1 has rolled back.</source>
        <translation>%1 已回滚。</translation>
    </message>
    <message>
        <source>No server takes that back: put the data right there by hand.</source>
        <translation>没有服务器会收回：请在那里手工更正数据。</translation>
    </message>
    <message>
        <source>Committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>Rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>Every server has committed it.</source>
        <translation>每台服务器都已提交它。</translation>
    </message>
    <message>
        <source>Every server has rolled it back.</source>
        <translation>每台服务器都已回滚它。</translation>
    </message>
    <message>
        <source>%1 does not remember how it ended: a person has looked at the data there and said so.</source>
        <translation>%1 不记得它如何结束：有人查看了那里的数据并作了说明。</translation>
    </message>
    <message>
        <source>Its locks are gone.</source>
        <translation>它的锁已释放。</translation>
    </message>
    <message>
        <source> (record %1)</source>
        <translation>（记录 %1）</translation>
    </message>
    <message>
        <source>it is over, and no branch waits to hear so; nothing is left to do</source>
        <translation>它已结束，没有分支在等待通知；无需再做任何事</translation>
    </message>
    <message>
        <source>it ended in %1, and no branch waits to hear so; nothing is left to do</source>
        <translation>它以 %1 结束，没有分支在等待通知；无需再做任何事</translation>
    </message>
    <message>
        <source>%1 has decided %2</source>
        <translation>%1 已决定 %2</translation>
    </message>
    <message>
        <source>%1 has learned the decision: %2</source>
        <translation>%1 已获知决定：%2</translation>
    </message>
    <message>
        <source>%1 has read its decision log again and holds no decision: presumed abort</source>
        <translation>%1 已重新读取决定日志，其中没有决定：推定中止</translation>
    </message>
    <message>
        <source>%1 refused, and its refusal is on disk%2: no commit is possible</source>
        <translation>%1 已拒绝，且拒绝已落盘%2：不可能再提交</translation>
    </message>
    <message>
        <source>%1 hold %2 on disk: enough of them, so nobody can choose otherwise</source>
        <translation>%1 的磁盘上有 %2：数量已足够，谁也不能另作选择</translation>
    </message>
    <message>
        <source>%1 still collects votes: an abort there is its own decision, and every branch follows it</source>
        <translation>%1 仍在收集投票：在那里中止是它自己的决定，每个分支都会遵循</translation>
    </message>
    <message>
        <source>%1 has not voted: once its refusal is on disk, no commit is possible</source>
        <translation>%1 尚未投票：一旦它的拒绝落盘，就不可能再提交</translation>
    </message>
    <message>
        <source>%1 can end it without anybody else: what enough of them accept together is final</source>
        <translation>%1 无需其他节点即可了结它：足够多的节点共同接受的结果即为最终结果</translation>
    </message>
    <message>
        <source>%1 stands for %2, and nobody can choose otherwise any more; it is final once enough others stand there too</source>
        <translation>%1 支持 %2，谁也不能再另作选择；一旦足够多的其他节点也支持，即为最终结果</translation>
    </message>
    <message>
        <source>%1 stand for %2, and nobody can choose otherwise any more; it is final once enough others stand there too</source>
        <translation>%1 支持 %2，谁也不能再另作选择；一旦足够多的其他节点也支持，即为最终结果</translation>
    </message>
    <message>
        <source>every branch that answers said YES, and only the coordinator may have decided</source>
        <translation>每个有应答的分支都投了 YES，只有协调者可能已作出决定</translation>
    </message>
    <message>
        <source>%1 has lost its records of that time, and no branch that answers knows the decision. Unless one that is away does, a person has to decide, the same way at every branch</source>
        <translation>%1 丢失了当时的记录，有应答的分支都不知道决定。除非某个不在线的分支知道，否则须由人来决定，并在每个分支上一致</translation>
    </message>
    <message>
        <source>%1 has lost its records of that time, and every branch was forced: nobody will ever know how it was decided</source>
        <translation>%1 丢失了当时的记录，而每个分支都被强制了结果：再也无人能知道当时的决定</translation>
    </message>
    <message>
        <source>%1 has lost its records of that time, and the branches were forced both ways: nobody will ever know how it was decided, and money is wrong until all say the same</source>
        <translation>%1 丢失了当时的记录，而各分支被强制为不同的结果：再也无人能知道当时的决定，在所有分支一致之前资金有误</translation>
    </message>
    <message>
        <source>%1 committed and others aborted, and nobody was forced: the protocol did not keep its promise, and money is wrong until all say the same</source>
        <translation>%1 已提交而其他分支已中止，且无人被强制：协议没有遵守其承诺，在所有分支一致之前资金有误</translation>
    </message>
    <message>
        <source>nobody in reach knows, and too few of those who decide together are there and hear each other</source>
        <translation>可联系到的节点都不知道，而共同决定的节点中在线且能互通的太少</translation>
    </message>
    <message>
        <source>%1; what was forced at %2 may be damage then</source>
        <translation>%1；那样的话，%2 处被强制的结果可能成为差错</translation>
    </message>
    <message>
        <source>%1; what was forced at %2 would be damage then</source>
        <translation>%1；那样的话，%2 处被强制的结果就成为差错</translation>
    </message>
    <message>
        <source>an answer from %1</source>
        <translation>%1 的答复</translation>
    </message>
    <message>
        <source>an answer from any of %1</source>
        <translation>%1 中任一节点的答复</translation>
    </message>
    <message>
        <source>%1, or a refusal at %2</source>
        <translation>%1，或 %2 的拒绝</translation>
    </message>
    <message>
        <source>%1, or a refusal at any of %2</source>
        <translation>%1，或 %2 中任一节点的拒绝</translation>
    </message>
    <message>
        <source>commits with damage</source>
        <translation>提交，但有差错</translation>
    </message>
    <message>
        <source>rolls back with damage</source>
        <translation>回滚，但有差错</translation>
    </message>
    <message>
        <source>waits for a second person</source>
        <translation>等待第二人</translation>
    </message>
    <message>
        <source>approved</source>
        <translation>已批准</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>lapsed</source>
        <translation>已失效</translation>
    </message>
    <message>
        <source>without effect</source>
        <translation>未起作用</translation>
    </message>
    <message>
        <source>not settled yet</source>
        <translation>尚未了结</translation>
    </message>
    <message>
        <source>not paid</source>
        <translation>未支付</translation>
    </message>
    <message>
        <source>what you work on</source>
        <translation>由您处理的</translation>
    </message>
    <message>
        <source>what nobody works on</source>
        <translation>无人处理的</translation>
    </message>
    <message>
        <source>from that time on; also 2026-11-20T09:15</source>
        <translation>自该时刻起；也可写 2026-11-20T09:15</translation>
    </message>
    <message>
        <source>from one to the other, both included</source>
        <translation>从前者到后者，包含两端</translation>
    </message>
    <message>
        <source>from one to the other</source>
        <translation>从前者到后者</translation>
    </message>
    <message>
        <source>no field is called %1:</source>
        <translation>没有名为 %1 的字段：</translation>
    </message>
    <message>
        <source>these are</source>
        <translation>现有字段如下</translation>
    </message>
    <message>
        <source>one or more, separated by commas</source>
        <translation>一个或多个，以逗号分隔</translation>
    </message>
    <message>
        <source>fields and words</source>
        <translation>字段与连接词</translation>
    </message>
    <message>
        <source>how %1 voted</source>
        <translation>%1 如何投票</translation>
    </message>
    <message>
        <source>joins terms</source>
        <translation>连接条件</translation>
    </message>
    <message>
        <source>where the payment stands</source>
        <translation>支付处于什么状态</translation>
    </message>
    <message>
        <source>since its begin; what it took, once finished</source>
        <translation>自开始以来；了结之后为其用时</translation>
    </message>
    <message>
        <source>has a branch there; an event: happened there</source>
        <translation>在该处有分支；事件：发生在该处</translation>
    </message>
    <message>
        <source>what an event is</source>
        <translation>事件的种类</translation>
    </message>
    <message>
        <source>some branch voted so</source>
        <translation>有分支这样投票</translation>
    </message>
    <message>
        <source>what the debtor pays: 100..200EUR</source>
        <translation>付款方支付的金额：100..200EUR</translation>
    </message>
    <message>
        <source>what it is paid in: EUR</source>
        <translation>以何种货币支付：EUR</translation>
    </message>
    <message>
        <source>due within, or past due</source>
        <translation>在此时限内到期，或已过期</translation>
    </message>
    <message>
        <source>any reference</source>
        <translation>任意参考信息</translation>
    </message>
    <message>
        <source>unique end-to-end transaction reference</source>
        <translation>唯一端到端交易参考号</translation>
    </message>
    <message>
        <source>the file it came in</source>
        <translation>随哪个文件而来</translation>
    </message>
    <message>
        <source>account number or its tail</source>
        <translation>账号或其末几位</translation>
    </message>
    <message>
        <source>name of debtor or creditor</source>
        <translation>付款方或收款方的名称</translation>
    </message>
    <message>
        <source>bank of debtor or creditor</source>
        <translation>付款方或收款方的银行</translation>
    </message>
    <message>
        <source>why it was refused or aborted, in words or as a report's code: AM04</source>
        <translation>为何被拒绝或中止，可用文字或报告代码：AM04</translation>
    </message>
    <message>
        <source>stuck, heuristic, damaged and the like</source>
        <translation>滞留、启发式、差错等</translation>
    </message>
    <message>
        <source>payments that wait behind its locks</source>
        <translation>在其锁后等待的支付</translation>
    </message>
    <message>
        <source>money on hold</source>
        <translation>冻结的款项</translation>
    </message>
    <message>
        <source>operator who ordered something</source>
        <translation>下达过指令的操作员</translation>
    </message>
    <message>
        <source>who works on it: me, none or a name</source>
        <translation>由谁处理：me（您）、none（无人）或姓名</translation>
    </message>
    <message>
        <source>begun at 09:00..09:15; an event: happened then</source>
        <translation>开始于 09:00..09:15；事件：发生于当时</translation>
    </message>
    <message>
        <source>begun within the last 15m, or since 09:15</source>
        <translation>在最近 15m 内，或自 09:15 起开始</translation>
    </message>
    <message>
        <source>over at 09:00..09:15</source>
        <translation>在 09:00..09:15 结束</translation>
    </message>
    <message>
        <source>what it waits for, as Watch and alerts name it: node-down.T</source>
        <translation>它在等待什么，写法同监控与 alerts：node-down.T</translation>
    </message>
    <message>
        <source>global transaction id, or how it begins</source>
        <translation>全局事务标识，或其开头</translation>
    </message>
    <message>
        <source>from begin until settled everywhere</source>
        <translation>从开始到各处了结</translation>
    </message>
    <message>
        <source>an event about such a message</source>
        <translation>关于此类报文的事件</translation>
    </message>
    <message>
        <source>an event about such a record</source>
        <translation>关于此类记录的事件</translation>
    </message>
    <message>
        <source>commit protocol</source>
        <translation>提交协议</translation>
    </message>
    <message>
        <source>who decides: a node, or narayana and the like at a database</source>
        <translation>由谁决定：一个节点，或数据库处的 narayana 等</translation>
    </message>
    <message>
        <source>transfer, card-capture, refund and the like</source>
        <translation>transfer、card-capture、refund 等</translation>
    </message>
    <message>
        <source>the payment that it continues, by its idempotency key; *: any</source>
        <translation>它接续的支付，按幂等键；*：任意</translation>
    </message>
    <message>
        <source>how this branch voted</source>
        <translation>该分支如何投票</translation>
    </message>
    <message>
        <source>submitted, nothing asked yet</source>
        <translation>已受理，尚未询问</translation>
    </message>
    <message>
        <source>votes are being collected</source>
        <translation>正在收集投票</translation>
    </message>
    <message>
        <source>a branch said YES and knows no outcome</source>
        <translation>有分支答了 YES，不知道结果</translation>
    </message>
    <message>
        <source>in doubt, and nobody can be asked</source>
        <translation>存疑，且无人可问</translation>
    </message>
    <message>
        <source>decided, not everywhere yet</source>
        <translation>已决定，尚未到达各处</translation>
    </message>
    <message>
        <source>all branches committed</source>
        <translation>所有分支都已提交</translation>
    </message>
    <message>
        <source>abort decided, not everywhere yet</source>
        <translation>已决定中止，尚未到达各处</translation>
    </message>
    <message>
        <source>nothing was paid</source>
        <translation>没有付款</translation>
    </message>
    <message>
        <source>no vote yet</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>prepared, on disk</source>
        <translation>已准备，已落盘</translation>
    </message>
    <message>
        <source>changes nothing</source>
        <translation>不作更改</translation>
    </message>
    <message>
        <source>in doubt longer than two seconds</source>
        <translation>存疑超过两秒</translation>
    </message>
    <message>
        <source>an operator forced a branch</source>
        <translation>操作员强制了一个分支</translation>
    </message>
    <message>
        <source>a forced branch contradicts the decision</source>
        <translation>被强制的分支与决定相悖</translation>
    </message>
    <message>
        <source>and what it did wrong is booked right</source>
        <translation>且其错误已更正入账</translation>
    </message>
    <message>
        <source>waits behind a lock</source>
        <translation>在锁后等待</translation>
    </message>
    <message>
        <source>not finished</source>
        <translation>尚未了结</translation>
    </message>
    <message>
        <source>committed or aborted</source>
        <translation>已提交或已中止</translation>
    </message>
    <message>
        <source>past its due time and open</source>
        <translation>已过期且未了结</translation>
    </message>
    <message>
        <source>COMMIT is decided, and a branch has not heard it</source>
        <translation>已决定 COMMIT，但有分支尚未得知</translation>
    </message>
    <message>
        <source>COMMIT or ABORT is decided, and a branch in doubt has not heard it</source>
        <translation>已决定 COMMIT 或 ABORT，但有存疑分支尚未得知</translation>
    </message>
    <message>
        <source>a forced outcome that still has to be compared and forgotten</source>
        <translation>强制的结果，仍需核对并遗忘</translation>
    </message>
    <message>
        <source>damage neither put right nor forgotten</source>
        <translation>既未更正也未清除的差错</translation>
    </message>
    <message>
        <source>somebody asks a second person to approve a forced outcome</source>
        <translation>有人请求第二人批准强制结果</translation>
    </message>
    <message>
        <source>over, and its customer waits to hear how it ended</source>
        <translation>已结束，而客户仍在等待告知结果</translation>
    </message>
    <message>
        <source>to be looked at again: its time has come, or it ended before a colleague took it</source>
        <translation>待再次查看：时间已到，或在同事认领之前就已结束</translation>
    </message>
    <message>
        <source>has a reminder, due or not</source>
        <translation>设有提醒（无论是否到期）</translation>
    </message>
    <message>
        <source>nothing was paid; in the Audit: an order that was refused</source>
        <translation>未支付；在审计中：被拒绝的指令</translation>
    </message>
    <message>
        <source>an injected fault touched it</source>
        <translation>受到注入故障的影响</translation>
    </message>
    <message>
        <source>belongs to a drill</source>
        <translation>属于演练</translation>
    </message>
    <message>
        <source>watched by you</source>
        <translation>由您关注</translation>
    </message>
    <message>
        <source>you ordered something</source>
        <translation>您下达过指令</translation>
    </message>
    <message>
        <source>¥ is JPY or CNY: write which</source>
        <translation>¥ 是 JPY 或 CNY：请写明是哪一种</translation>
    </message>
    <message>
        <source>this ')' closes nothing</source>
        <translation>这个“)”没有对应的左括号</translation>
    </message>
    <message>
        <source>too deeply nested</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>nothing stands between these parentheses</source>
        <translation>括号之间没有内容</translation>
    </message>
    <message>
        <source>this '(' is not closed</source>
        <translation>这个“(”没有闭合</translation>
    </message>
    <message>
        <source>a term is missing here</source>
        <translation>这里缺少一个条件</translation>
    </message>
    <message>
        <source>this quotation is not closed</source>
        <translation>这处引号没有闭合</translation>
    </message>
    <message>
        <source>an empty quotation finds nothing</source>
        <translation>空引号找不到任何内容</translation>
    </message>
    <message>
        <source>a field is missing before "%1", as in amount&gt;100</source>
        <translation>“%1”之前缺少字段，例如 amount&gt;100</translation>
    </message>
    <message>
        <source>a term is missing before ')'</source>
        <translation>“)”之前缺少一个条件</translation>
    </message>
    <message>
        <source>a term is missing before "%1"</source>
        <translation>“%1”之前缺少一个条件</translation>
    </message>
    <message>
        <source>a time needs its field: %1</source>
        <translation>时间需要字段：%1</translation>
    </message>
    <message>
        <source>no field is called "%1"; the fields are %2</source>
        <translation>没有名为“%1”的字段；现有字段：%2</translation>
    </message>
    <message>
        <source>no field is called "%1"; did you mean %2? The fields are %3</source>
        <translation>没有名为“%1”的字段；您是指 %2 吗？现有字段：%3</translation>
    </message>
    <message>
        <source>of a branch, only its vote can be asked: %1</source>
        <translation>对于分支，只能查询其投票：%1</translation>
    </message>
    <message>
        <source>several values are separated by commas, without parentheses</source>
        <translation>多个值用逗号分隔，不用括号</translation>
    </message>
    <message>
        <source>a value is missing after %1</source>
        <translation>%1 之后缺少值</translation>
    </message>
    <message>
        <source>filter, character %1: %2</source>
        <translation>筛选，第 %1 个字符：%2</translation>
    </message>
    <message>
        <source>amount without a currency means any</source>
        <translation>金额不带币种表示任意币种</translation>
    </message>
    <message>
        <source>%1 needs both ends of a range, as in %2</source>
        <translation>%1 的范围需要两端，例如 %2</translation>
    </message>
    <message>
        <source>%1 takes a range after ':' only, as in %2</source>
        <translation>%1 只能在“:”之后使用范围，例如 %2</translation>
    </message>
    <message>
        <source>%1 is a text; use %2</source>
        <translation>%1 是文本；请使用 %2</translation>
    </message>
    <message>
        <source>what you have claimed is claimed:me</source>
        <translation>由您认领的写作 claimed:me</translation>
    </message>
    <message>
        <source>what nobody has claimed is claimed:none</source>
        <translation>无人认领的写作 claimed:none</translation>
    </message>
    <message>
        <source>no cause is called "%1"; it is written as Watch and alerts name it, such as node-down.T</source>
        <translation>没有名为“%1”的原因；请按监控和告警中的名称书写，例如 node-down.T</translation>
    </message>
    <message>
        <source>a rule counts payments by a filter of its own: write that one, as Watch and "alert-rule list" show it</source>
        <translation>规则按自己的筛选条件统计支付：请填写该条件，即监控页和“alert-rule list”中显示的那个</translation>
    </message>
    <message>
        <source>%1 takes ':'</source>
        <translation>%1 使用“:”</translation>
    </message>
    <message>
        <source>"%1" is no state, for it goes with several: write %2</source>
        <translation>“%1”不是状态，因为它可与多种状态并存：请写 %2</translation>
    </message>
    <message>
        <source>"%1" is no %2; it is one of %3</source>
        <translation>“%1”不是有效的 %2；可用值：%3</translation>
    </message>
    <message>
        <source>no currency is called "%1"</source>
        <translation>没有名为“%1”的币种</translation>
    </message>
    <message>
        <source>a range of time is written 1s..30s, the shorter first</source>
        <translation>时间范围写作 1s..30s，较短的在前</translation>
    </message>
    <message>
        <source>a time is a number with a unit (ms, s, m, h, d), such as 30s</source>
        <translation>时间是带单位（ms、s、m、h、d）的数，例如 30s</translation>
    </message>
    <message>
        <source>%1 needs &lt; or &gt; or a range, as in %2</source>
        <translation>%1 需要 &lt;、&gt; 或范围，例如 %2</translation>
    </message>
    <message>
        <source>since: has no end; a stretch of the clock is %1</source>
        <translation>since: 没有终点；一段时间请写 %1</translation>
    </message>
    <message>
        <source>since: takes how long ago (30s, 15m) or a time (09:15, 09:15:30, 2026-11-20T09:15)</source>
        <translation>since: 使用多久以前（30s、15m）或时刻（09:15、09:15:30、2026-11-20T09:15）</translation>
    </message>
    <message>
        <source>%1 is a whole number</source>
        <translation>%1 是整数</translation>
    </message>
    <message>
        <source>one range has one currency</source>
        <translation>一个范围只有一个币种</translation>
    </message>
    <message>
        <source>a range of amounts is written 100..200, the smaller first</source>
        <translation>金额范围写作 100..200，较小的在前</translation>
    </message>
    <message>
        <source>%1 is a stretch of time or a time in another zone: write %2 or %3</source>
        <translation>%1 可能是一段时间，也可能是另一时区的时间：请写 %2 或 %3</translation>
    </message>
    <message>
        <source>a time is written 09:00, 09:00:30 or 2026-11-20T09:00, a range 09:00..09:15</source>
        <translation>时间写作 09:00、09:00:30 或 2026-11-20T09:00，范围写作 09:00..09:15</translation>
    </message>
    <message>
        <source>an amount is digits with an optional point and currency, such as 120.00EUR</source>
        <translation>金额是数字，可带小数点和币种，例如 120.00EUR</translation>
    </message>
    <message>
        <source>an amount has no minus: it is what the debtor pays</source>
        <translation>金额不带负号：它是付款方支付的数额</translation>
    </message>
    <message>
        <source>kept until %1</source>
        <translation>保留至 %1</translation>
    </message>
    <message>
        <source>several accounts</source>
        <translation>多个账户</translation>
    </message>
    <message>
        <source>accounts are filtered by words and by node, account, party, currency, amount, held, state and kind</source>
        <translation>账户可按文字以及 node、account、party、currency、amount、held、state 和 kind 筛选</translation>
    </message>
    <message>
        <source>positions are filtered by words and by node, party, currency, amount, is:open and is:stuck</source>
        <translation>头寸可按文字以及 node、party、currency、amount、is:open 和 is:stuck 筛选</translation>
    </message>
    <message>
        <source>types are filtered by words and by type, follows and account</source>
        <translation>类型可按文字以及 type、follows 和 account 筛选</translation>
    </message>
    <message>
        <source>the state of an account is open, no-payments-out, frozen, closing or closed</source>
        <translation>账户的 state 只能是 open、no-payments-out、frozen、closing 或 closed</translation>
    </message>
    <message>
        <source>the kind of an account is current, wallet, loan, own, outside, settlement or mirror</source>
        <translation>账户的 kind 只能是 current、wallet、loan、own、outside、settlement 或 mirror</translation>
    </message>
    <message>
        <source>filter: the state of a parked payment is waiting, started, refused, withdrawn or expired</source>
        <translation>筛选条件：待付支付的状态是 waiting、started、refused、withdrawn 或 expired</translation>
    </message>
    <message>
        <source>"%1" is no time to look again; write 14:00, 10 min, tomorrow 9:00, 2026-12-22T09:00 or none</source>
        <translation>“%1”不是可再次查看的时间；请写 14:00、10 分钟、明天 9:00、2026-12-22T09:00 或 无</translation>
    </message>
    <message>
        <source>"%1" is over; write a time that is ahead, such as tomorrow 9:00</source>
        <translation>“%1”已过；请写将来的时间，例如 明天 9:00</translation>
    </message>
    <message>
        <source>an amount needs its currency: %1 EUR</source>
        <translation>金额需要货币：%1 EUR</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>several accounts have the number %1 (%2); name the bank</source>
        <translation>有几个账户的号码都是 %1（%2）；请指明银行</translation>
    </message>
    <message>
        <source>BE23: several accounts have this other name (%1); name one of them by its number</source>
        <translation>BE23：多个账户都有这个别名（%1）；请用账号指明其中一个</translation>
    </message>
    <message>
        <source>credit line %1</source>
        <translation>信用额度 %1</translation>
    </message>
    <message>
        <source>keeps at least %1</source>
        <translation>至少留 %1</translation>
    </message>
    <message>
        <source>holds at most %1</source>
        <translation>余额上限 %1</translation>
    </message>
    <message>
        <source>pays at most %1 a day</source>
        <translation>每日最多付款 %1</translation>
    </message>
    <message>
        <source>one debit at a time</source>
        <translation>每次一笔借记</translation>
    </message>
    <message>
        <source>belongs to %1</source>
        <translation>属于 %1</translation>
    </message>
    <message>
        <source>also called %1</source>
        <translation>又名 %1</translation>
    </message>
    <message>
        <source>debits wait only where money is short</source>
        <translation>只有资金不足时借记才等待</translation>
    </message>
    <message>
        <source>Coordinator %1</source>
        <translation>协调者 %1</translation>
    </message>
    <message>
        <source>nothing waits behind a lock at %1 any more</source>
        <translation>%1 处不再有支付等待锁</translation>
    </message>
    <message>
        <source>nothing is in doubt any more for the records that %1 has lost</source>
        <translation>不再有支付因 %1 丢失的记录而存疑</translation>
    </message>
    <message>
        <source>nothing waits any more; for what payments waited then is not known</source>
        <translation>不再有支付在等待；当时支付在等待什么并不清楚</translation>
    </message>
    <message>
        <source>%1 answers in time again</source>
        <translation>%1 已恢复及时应答</translation>
    </message>
    <message>
        <source>nothing waits for %1 any more</source>
        <translation>不再有支付在等待 %1</translation>
    </message>
    <message>
        <source>a decision has yet to be carried out by a server</source>
        <translation>有决定尚待服务器执行</translation>
    </message>
    <message>
        <source>a PostgreSQL subscription has prepared transactions: leave them alone, it ends them by itself</source>
        <translation>PostgreSQL 订阅已准备了事务：不要处理，它会自行结束</translation>
    </message>
    <message>
        <source>%1 has prepared transactions and does not end them</source>
        <translation>%1 准备了事务却没有结束它们</translation>
    </message>
    <message>
        <source>%1 has ended a transaction against the decision</source>
        <translation>%1 结束事务的方式与决定相反</translation>
    </message>
    <message>
        <source>%1 is back, and what waited for it has yet to be tried again</source>
        <translation>%1 已恢复运行，等待它的支付尚待重试</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>%1 goes on, and what waited for it has yet to be tried again</source>
        <translation>%1 继续运行，等待它的支付尚待重试</translation>
    </message>
    <message>
        <source>%1 is suspended</source>
        <translation>%1 已挂起</translation>
    </message>
    <message>
        <source>%1 is slow: %2</source>
        <translation>%1 很慢：%2</translation>
    </message>
    <message>
        <source>%1 answers late</source>
        <translation>%1 应答迟缓</translation>
    </message>
    <message>
        <source>%1 is up but does not answer</source>
        <translation>%1 在运行，但没有应答</translation>
    </message>
    <message>
        <source>a message to %1 is held back</source>
        <translation>一条发往 %1 的报文被扣住</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is whole again, and what waited for it is not over yet</source>
        <translation>%1 与 %2 之间的链路已恢复，等待它的支付尚未了结</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut</source>
        <translation>%1 与 %2 之间的链路已切断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路已切断</translation>
    </message>
    <message>
        <source>payments wait behind a lock at %1</source>
        <translation>有支付在 %1 等待锁</translation>
    </message>
    <message>
        <source>a decision does not reach %1</source>
        <translation>有决定未能送达 %1</translation>
    </message>
    <message>
        <source>a vote has not reached %1</source>
        <translation>有投票未能送达 %1</translation>
    </message>
    <message>
        <source>a vote of %1 was lost: it answers other payments</source>
        <translation>%1 的一张投票丢失：它仍在应答其他支付</translation>
    </message>
    <message>
        <source>outcomes were forced at %1</source>
        <translation>%1 有结果被强制</translation>
    </message>
    <message>
        <source>an outcome forced at %1 contradicts the decision</source>
        <translation>%1 被强制的结果与决定相矛盾</translation>
    </message>
    <message>
        <source>%1 has lost its records of that time, and no branch that answers knows the outcome</source>
        <translation>%1 丢失了当时的记录，能答复的分支也都不知道结果</translation>
    </message>
    <message>
        <source>not known who is slow: %1</source>
        <translation>不知道是谁慢：%1</translation>
    </message>
    <message>
        <source>not known: no record tells what payments waited for then</source>
        <translation>未知：没有记录说明当时支付在等待什么</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut: both are up and cannot talk</source>
        <translation>%1 与 %2 之间的链路已切断：两者都在运行，但无法通信</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut: %2 does not hear %1</source>
        <translation>从 %1 到 %2 的链路已切断：%2 收不到 %1 的报文</translation>
    </message>
    <message>
        <source>%1 too much</source>
        <translation>多出 %1</translation>
    </message>
    <message>
        <source>%1 too little</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>lost with %1</source>
        <translation>随 %1 丢失</translation>
    </message>
    <message>
        <source>%1 has lost its records</source>
        <translation>%1 丢失了记录</translation>
    </message>
    <message>
        <source>%1 said %2</source>
        <translation>%1 答 %2</translation>
    </message>
    <message>
        <source>%1 syncing %2</source>
        <translation>%1 正在落盘 %2</translation>
    </message>
    <message>
        <source>COMMIT sent, %1 ACK</source>
        <translation>已发 COMMIT，%1 个 ACK</translation>
    </message>
    <message>
        <source>PREPARE sent, 0 of %1</source>
        <translation>已发 PREPARE，0 / %1</translation>
    </message>
    <message>
        <source>%1 asks %2</source>
        <translation>%1 询问 %2</translation>
    </message>
    <message>
        <source>%1 to %2 lost</source>
        <translation>发往 %2 的 %1 已丢失</translation>
    </message>
    <message>
        <source>%1 from %2 held back</source>
        <translation>来自 %2 的 %1 被扣住</translation>
    </message>
    <message>
        <source>submitted</source>
        <translation>已受理</translation>
    </message>
    <message>
        <source>%1 waits for %2</source>
        <translation>%1 等待 %2</translation>
    </message>
    <message>
        <source>%1 NO, %2</source>
        <translation>%1 NO，%2</translation>
    </message>
    <message>
        <source>ABORT, %1</source>
        <translation>ABORT，%1</translation>
    </message>
    <message>
        <source>refused, %1</source>
        <translation>已拒绝，%1</translation>
    </message>
    <message>
        <source>END, all read-only</source>
        <translation>END，全部只读</translation>
    </message>
    <message>
        <source>begun</source>
        <translation>已开始</translation>
    </message>
    <message>
        <source>END, %1 of %1 ACK</source>
        <translation>END，%1 / %1 个 ACK</translation>
    </message>
    <message>
        <source>END, %1 read-only</source>
        <translation>END，%1 只读</translation>
    </message>
    <message>
        <source>PRE-COMMITTED on disk</source>
        <translation>PRE-COMMITTED 已落盘</translation>
    </message>
    <message>
        <source>COMMIT on disk</source>
        <translation>COMMIT 已落盘</translation>
    </message>
    <message>
        <source>damage at %1 compensated</source>
        <translation>%1 的差错已补偿</translation>
    </message>
    <message>
        <source>%1 has booked it again</source>
        <translation>%1 已重新入账</translation>
    </message>
    <message>
        <source>%1 pre-aborted</source>
        <translation>%1 已预中止</translation>
    </message>
    <message>
        <source>%1 forced %2</source>
        <translation>%1 强制 %2</translation>
    </message>
    <message>
        <source>damage at %1</source>
        <translation>%1 有差错</translation>
    </message>
    <message>
        <source>%1 has %2 of %3</source>
        <translation>%1 已接受 %3 的 %2</translation>
    </message>
    <message>
        <source>no longer %1</source>
        <translation>不再是 %1</translation>
    </message>
    <message>
        <source>COMMIT was forced at %1, and ROLLBACK at %2</source>
        <translation>%1 处被强制 COMMIT，%2 处被强制 ROLLBACK</translation>
    </message>
    <message>
        <source>COMMIT was forced at %1</source>
        <translation>%1 处被强制 COMMIT</translation>
    </message>
    <message>
        <source>ROLLBACK was forced at %1</source>
        <translation>%1 处被强制 ROLLBACK</translation>
    </message>
    <message>
        <source>%1; %2 committed, and %3 rolled back</source>
        <translation>%1；%2 已提交，%3 已回滚</translation>
    </message>
    <message>
        <source>%1; %2 committed</source>
        <translation>%1；%2 已提交</translation>
    </message>
    <message>
        <source>%1; %2 rolled back</source>
        <translation>%1；%2 已回滚</translation>
    </message>
    <message>
        <source>PostgreSQL subscription</source>
        <translation>PostgreSQL 订阅</translation>
    </message>
    <message>
        <source>not known from here on: whether this node was up, and which faults there were</source>
        <translation>从此刻起未知：该节点是否在运行，以及有哪些故障</translation>
    </message>
    <message>
        <source>the daemon was stopped</source>
        <translation>守护进程已停止</translation>
    </message>
    <message>
        <source>the daemon ended without a clean stop</source>
        <translation>守护进程异常终止</translation>
    </message>
    <message>
        <source>payments take %1</source>
        <translation>每笔支付用时 %1</translation>
    </message>
    <message>
        <source>payments take %1, usually %2</source>
        <translation>每笔支付用时 %1，平常为 %2</translation>
    </message>
    <message>
        <source>%1; new payments are turned away</source>
        <translation>%1；新的支付被拒收</translation>
    </message>
    <message>
        <source>of trying again: %1</source>
        <translation>反复尝试 %1</translation>
    </message>
    <message>
        <source>events missing</source>
        <translation>有事件缺失</translation>
    </message>
    <message>
        <source>1 event missing</source>
        <translation>缺失 1 个事件</translation>
    </message>
    <message>
        <source>%1 events missing</source>
        <translation>缺失 %1 个事件</translation>
    </message>
    <message>
        <source>once more: %1</source>
        <translation>另有 1 次：%1</translation>
    </message>
    <message>
        <source>%1 times more: %2</source>
        <translation>另有 %1 次：%2</translation>
    </message>
    <message>
        <source>once more: %1 to %2</source>
        <translation>另有 1 次：向 %2 发送 %1</translation>
    </message>
    <message>
        <source>%1 times more: %2 to %3</source>
        <translation>另有 %1 次：向 %3 发送 %2</translation>
    </message>
    <message>
        <source>in-doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>forgotten</source>
        <translation>已清除</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>%1 has not reached it</source>
        <translation>%1 尚未送达该分支</translation>
    </message>
    <message>
        <source>%1 of %2 has not reached it</source>
        <translation>%2 的 %1 尚未送达该分支</translation>
    </message>
    <message>
        <source>%1 has lost its records of that time</source>
        <translation>%1 丢失了当时的记录</translation>
    </message>
    <message>
        <source>no answer from %1, asked %2 times</source>
        <translation>%1 没有应答，已询问 %2 次</translation>
    </message>
    <message>
        <source>no answer from %1, asked once</source>
        <translation>%1 没有应答，已询问 1 次</translation>
    </message>
    <message>
        <source>no answer from %1</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>waits for the decision of %1</source>
        <translation>等待 %1 的决定</translation>
    </message>
    <message>
        <source>no vote from %1</source>
        <translation>没有收到 %1 的投票</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is not reached</source>
        <translation>无法联系 %1</translation>
    </message>
    <message>
        <source>a participant had restarted</source>
        <translation>某参与者已重启</translation>
    </message>
    <message>
        <source>%1 heard %2</source>
        <translation>在 %1 看来，%2</translation>
    </message>
    <message>
        <source>a forced outcome contradicted the decision; the damage is compensated</source>
        <translation>强制结果曾与决定相矛盾；差错已补偿</translation>
    </message>
    <message>
        <source>a forced outcome contradicts the decision</source>
        <translation>强制结果与决定相矛盾</translation>
    </message>
    <message>
        <source>blocked at %1: no answer from %2</source>
        <translation>在 %1 阻塞：%2 没有应答</translation>
    </message>
    <message>
        <source>waits at %1 for the lock of %2</source>
        <translation>在 %1 等待 %2 的锁</translation>
    </message>
    <message>
        <source>%1 held by %2</source>
        <translation>%1，持有者为 %2</translation>
    </message>
    <message>
        <source>no answer from %1 at %2</source>
        <translation>%2 没有收到 %1 的应答</translation>
    </message>
    <message>
        <source>decided; not confirmed by all</source>
        <translation>已决定；尚未得到全部确认</translation>
    </message>
    <message>
        <source>decided; not confirmed by %1</source>
        <translation>已决定；%1 尚未确认</translation>
    </message>
    <message>
        <source>what was forced contradicted the decision; it is compensated</source>
        <translation>强制结果曾与决定相矛盾；已补偿</translation>
    </message>
    <message>
        <source>%1: %2 at stake</source>
        <translation>%1：涉及 %2</translation>
    </message>
    <message>
        <source>an operator forced %1</source>
        <translation>操作员已强制%1</translation>
    </message>
    <message>
        <source>%1; the decision agrees</source>
        <translation>%1；与决定一致</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>waits for %1, held by %2</source>
        <translation>等待 %1，持有者为 %2</translation>
    </message>
    <message>
        <source>%1, and has not voted: %2</source>
        <translation>%1，且尚未投票：%2</translation>
    </message>
    <message>
        <source>has not voted: %1</source>
        <translation>尚未投票：%1</translation>
    </message>
    <message>
        <source>has committed; %1 has not heard so</source>
        <translation>已提交；%1 尚未收到确认</translation>
    </message>
    <message>
        <source>may not decide alone</source>
        <translation>不得自行决定</translation>
    </message>
    <message>
        <source>may still refuse</source>
        <translation>仍可拒绝</translation>
    </message>
    <message>
        <source>may have voted, not known</source>
        <translation>可能已投票，未知</translation>
    </message>
    <message>
        <source>contradicts the decision</source>
        <translation>与决定相悖</translation>
    </message>
    <message>
        <source>no evidence of the decision</source>
        <translation>没有关于决定的证据</translation>
    </message>
    <message>
        <source>the history is being rebuilt from the logs (%1% done)</source>
        <translation>正在根据日志重建历史（已完成 %1%）</translation>
    </message>
    <message>
        <source>This result is incomplete: %1.</source>
        <translation>此结果不完整：%1。</translation>
    </message>
    <message>
        <source>This result is complete only up to %1: %2.</source>
        <translation>此结果仅完整到 %1：%2。</translation>
    </message>
    <message>
        <source>older events are folded into the state here</source>
        <translation>更早的事件已归入此处的状态</translation>
    </message>
    <message>
        <source>the daemon crashed or was killed</source>
        <translation>守护进程崩溃或被强制终止</translation>
    </message>
    <message>
        <source>the daemon was started</source>
        <translation>守护进程已启动</translation>
    </message>
    <message>
        <source>went down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>went down: %1</source>
        <translation>宕机：%1</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>已重启</translation>
    </message>
    <message>
        <source>was suspended</source>
        <translation>被挂起</translation>
    </message>
    <message>
        <source>was resumed</source>
        <translation>已恢复运行</translation>
    </message>
    <message>
        <source>fault begins</source>
        <translation>故障开始</translation>
    </message>
    <message>
        <source>fault begins: %1</source>
        <translation>故障开始：%1</translation>
    </message>
    <message>
        <source>fault ends</source>
        <translation>故障结束</translation>
    </message>
    <message>
        <source>fault ends: %1</source>
        <translation>故障结束：%1</translation>
    </message>
    <message>
        <source>ended both ways</source>
        <translation>结局不一</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>damage compensated</source>
        <translation>差错已补偿</translation>
    </message>
    <message>
        <source>damage of %1</source>
        <translation>差错 %1</translation>
    </message>
    <message>
        <source>decisions of %1 were delayed: the node was slow, or votes arrived late</source>
        <translation>%1 的决定被延迟：该节点响应缓慢，或投票到达较晚</translation>
    </message>
    <message>
        <source>%1 again</source>
        <translation>%1 再次</translation>
    </message>
    <message>
        <source>forced %1</source>
        <translation>强制写盘 %1</translation>
    </message>
    <message>
        <source>%1 down %2</source>
        <translation>%1 宕机 %2</translation>
    </message>
    <message>
        <source>%1 suspended %2</source>
        <translation>%1 挂起 %2</translation>
    </message>
    <message>
        <source>in doubt %1</source>
        <translation>存疑 %1</translation>
    </message>
    <message>
        <source>blocked %1</source>
        <translation>阻塞 %1</translation>
    </message>
    <message>
        <source>waiting %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>damage %1</source>
        <translation>差错 %1</translation>
    </message>
    <message>
        <source>drop %1 to %2</source>
        <translation>丢失发往 %2 的 %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>发往 %2 的 %1</translation>
    </message>
    <message>
        <source>%2 %1</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>FAULT</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>decides %1</source>
        <translation>决定 %1</translation>
    </message>
    <message>
        <source>about to decide %1</source>
        <translation>即将决定 %1</translation>
    </message>
    <message>
        <source>decides %1, %2</source>
        <translation>决定 %1，%2</translation>
    </message>
    <message>
        <source>perhaps lost</source>
        <translation>可能已丢失</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>%1 crashes</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>restart, reads record %1</source>
        <translation>重启，读取记录 %1</translation>
    </message>
    <message>
        <source>restart, knows nothing of it</source>
        <translation>重启，对此一无所知</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>继续运行</translation>
    </message>
    <message>
        <source>asks %1</source>
        <translation>询问 %1</translation>
    </message>
    <message>
        <source>answers %1</source>
        <translation>答复 %1</translation>
    </message>
    <message>
        <source>manager</source>
        <translation>管理者</translation>
    </message>
    <message>
        <source>%1 x%2</source>
        <translation>%1 x%2</translation>
    </message>
    <message>
        <source>%1's clock is %2 behind</source>
        <translation>%1 的时钟慢 %2</translation>
    </message>
    <message>
        <source>%1's clock is %2 ahead</source>
        <translation>%1 的时钟快 %2</translation>
    </message>
    <message>
        <source>this event cannot be read: %1</source>
        <translation>无法读取此事件：%1</translation>
    </message>
    <message>
        <source>is not a message: a field tag is broken</source>
        <translation>不是报文：字段标签已损坏</translation>
    </message>
    <message>
        <source>has a broken unknown field</source>
        <translation>有损坏的未知字段</translation>
    </message>
    <message>
        <source>has an unknown field of wire type %1</source>
        <translation>有线型为 %1 的未知字段</translation>
    </message>
    <message>
        <source>has the wrong wire type</source>
        <translation>线型错误</translation>
    </message>
    <message>
        <source>is cut short</source>
        <translation>被截断</translation>
    </message>
    <message>
        <source>is no node name</source>
        <translation>不是节点名称</translation>
    </message>
    <message>
        <source>is no currency code</source>
        <translation>不是币种代码</translation>
    </message>
    <message>
        <source>is not valid UTF-8</source>
        <translation>不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>does not fit in 32 bits</source>
        <translation>32 位容纳不下</translation>
    </message>
    <message>
        <source>has more than %1 entries</source>
        <translation>有超过 %1 个条目</translation>
    </message>
    <message>
        <source>has the unknown value %1; this program knows %2 to %3</source>
        <translation>有未知的值 %1；本程序认识 %2 到 %3</translation>
    </message>
    <message>
        <source>is nested too deeply</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>the bytes make no sense from offset %1 on</source>
        <translation>从偏移 %1 起字节没有意义</translation>
    </message>
    <message>
        <source>it holds a password, which would be written into a file: leave it out. PostgreSQL reads it from ~/.pgpass, MariaDB from ~/.my.cnf, or you are asked for it</source>
        <translation>其中含有密码，而密码会被写入文件：请去掉它。PostgreSQL 从 ~/.pgpass 读取密码，MariaDB 从 ~/.my.cnf 读取，否则会向您询问</translation>
    </message>
    <message>
        <source>an @ stands behind the server's name, as it does if a password holds a / or a #. Leave the password out; an @ that belongs to a name is written as an escape</source>
        <translation>服务器名之后出现了 @，密码中含有 / 或 # 时就会这样。请去掉密码；属于名称的 @ 要写成转义</translation>
    </message>
    <message>
        <source>it says %1, and PostgreSQL knows no such parameter</source>
        <translation>其中写有 %1，而 PostgreSQL 没有这个参数</translation>
    </message>
    <message>
        <source>it is no URI such as postgresql://USER@HOST:5432/DATABASE, with an escape for each @, / and percent sign of a name</source>
        <translation>它不是 postgresql://USER@HOST:5432/DATABASE 这样的 URI；名称中的每个 @、/ 和百分号都要写成转义</translation>
    </message>
    <message>
        <source>its port is no number</source>
        <translation>它的端口不是数字</translation>
    </message>
    <message>
        <source>it is no URI such as mariadb://USER@HOST:3306/DATABASE</source>
        <translation>它不是 mariadb://USER@HOST:3306/DATABASE 这样的 URI</translation>
    </message>
    <message>
        <source>it names no option file</source>
        <translation>它没有指明选项文件</translation>
    </message>
    <message>
        <source>it says %1, and Indoubt knows socket, defaults-file and group there</source>
        <translation>其中写有 %1，而 Indoubt 在此处只认识 socket、defaults-file 和 group</translation>
    </message>
    <message>
        <source>it begins with neither postgresql:// nor mariadb://</source>
        <translation>它既不以 postgresql:// 也不以 mariadb:// 开头</translation>
    </message>
    <message>
        <source>sandbox</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>drill</source>
        <translation>演练</translation>
    </message>
    <message>
        <source>test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>a server's name has 1 to 8 letters, digits and '-', got "%1"</source>
        <translation>服务器名称由 1 至 8 个字母、数字和“-”组成，收到的是“%1”</translation>
    </message>
    <message>
        <source>"%1" stands for a transaction manager here: call the server something else</source>
        <translation>“%1”在这里表示一个事务管理器：请给服务器另取名字</translation>
    </message>
    <message>
        <source>the address of %1: %2</source>
        <translation>%1 的地址：%2</translation>
    </message>
    <message>
        <source>an environment is sandbox, drill, test or production, got "%1"</source>
        <translation>环境只能是 sandbox、drill、test 或 production，收到的是“%1”</translation>
    </message>
    <message>
        <source>%1 is damaged: %2. Mend or remove it</source>
        <translation>%1 已损坏：%2。请修复或删除它</translation>
    </message>
    <message>
        <source>it holds no list of databases</source>
        <translation>其中没有数据库列表</translation>
    </message>
    <message>
        <source>a server called %1 is attached already: %2</source>
        <translation>名为 %1 的服务器已经连接：%2</translation>
    </message>
    <message>
        <source>no server called %1 is attached</source>
        <translation>没有连接名为 %1 的服务器</translation>
    </message>
    <message>
        <source>no decisions are read in %1</source>
        <translation>没有在 %1 中读取决定</translation>
    </message>
    <message>
        <source>it is a replica: what is prepared belongs to its primary, and is settled there. Attach that one, too</source>
        <translation>这是副本：已准备的事务属于它的主服务器，并在那里处理。请同时接入主服务器</translation>
    </message>
    <message>
        <source>%1 is no directory that can be read</source>
        <translation>%1 不是可以读取的目录</translation>
    </message>
    <message>
        <source>there is neither a Narayana object store nor an Atomikos log in %1</source>
        <translation>%1 中既没有 Narayana 对象存储，也没有 Atomikos 日志</translation>
    </message>
    <message>
        <source>no directory can be made in %1</source>
        <translation>无法在 %1 中创建目录</translation>
    </message>
    <message>
        <source>%1 cannot be locked</source>
        <translation>无法锁定 %1</translation>
    </message>
    <message>
        <source>in its object store, as the file AtomicAction/%1</source>
        <translation>在它的对象存储中，即文件 AtomicAction/%1</translation>
    </message>
    <message>
        <source>a missing file means ROLLBACK only if the store is this manager's own and the manager is stopped</source>
        <translation>只有当该存储确属此事务管理器且管理器已停止时，缺少文件才意味着 ROLLBACK</translation>
    </message>
    <message>
        <source>it looks every two minutes, and settles what the nodes have made that it is set up for</source>
        <translation>它每两分钟检查一次，并处理它所负责的节点创建的事务</translation>
    </message>
    <message>
        <source>in its files tmlog*.log, in the line that begins with %1</source>
        <translation>在它的文件 tmlog*.log 中，以 %1 开头的那一行</translation>
    </message>
    <message>
        <source>a missing line proves nothing by itself, because Atomikos removes terminated transactions and records older than 24 hours</source>
        <translation>缺少记录行本身不能说明问题，因为 Atomikos 会删除已结束的事务和超过 24 小时的记录</translation>
    </message>
    <message>
        <source>it looks at its start and every few minutes, and settles what bears its name</source>
        <translation>它在启动时以及每隔几分钟检查一次，并处理带有它名称的事务</translation>
    </message>
    <message>
        <source>in its files btm1.tlog and btm2.tlog</source>
        <translation>在它的文件 btm1.tlog 和 btm2.tlog 中</translation>
    </message>
    <message>
        <source>without a record there it has not decided to commit: ROLLBACK, once it is stopped or has given up</source>
        <translation>那里没有记录，说明它尚未决定提交：待它停止或放弃后 ROLLBACK</translation>
    </message>
    <message>
        <source>it looks at its start and every minute, and settles what bears its own server id</source>
        <translation>它在启动时以及每分钟检查一次，并处理带有它自己服务器标识的事务</translation>
    </message>
    <message>
        <source>in the tables global_table and branch_table of its store</source>
        <translation>在它的存储的 global_table 和 branch_table 两个表中</translation>
    </message>
    <message>
        <source>that says nothing: rows of finished transactions are deleted, so ask whoever runs the coordinator</source>
        <translation>这说明不了什么：已结束事务的行会被删除，请询问协调者的运维人员</translation>
    </message>
    <message>
        <source>in the table pg_dist_transaction of the node that began it</source>
        <translation>在发起它的节点的 pg_dist_transaction 表中</translation>
    </message>
    <message>
        <source>without a row there, and once that transaction no longer runs: ROLLBACK</source>
        <translation>那里没有该行，且该事务已不再运行：ROLLBACK</translation>
    </message>
    <message>
        <source>it looks every minute</source>
        <translation>它每分钟检查一次</translation>
    </message>
    <message>
        <source>in the table pgfdw_plus.xact_commits of the server that began it</source>
        <translation>在发起它的服务器的 pgfdw_plus.xact_commits 表中</translation>
    </message>
    <message>
        <source>that alone says nothing: look there how the transaction ended</source>
        <translation>仅凭这一点说明不了什么：请在那里查看事务如何结束</translation>
    </message>
    <message>
        <source>in the log of MSDTC on the Windows machine that began it</source>
        <translation>在发起它的 Windows 机器的 MSDTC 日志中</translation>
    </message>
    <message>
        <source>a missing record proves nothing, because Npgsql reports success to MSDTC even if its commit failed</source>
        <translation>缺少记录不能说明问题，因为 Npgsql 即使提交失败也会向 MSDTC 报告成功</translation>
    </message>
    <message>
        <source>without a record there it never decided to commit: ROLLBACK</source>
        <translation>那里没有记录，说明它从未决定提交：ROLLBACK</translation>
    </message>
    <message>
        <source>MSDTC settles it once it reaches this server again</source>
        <translation>MSDTC 再次连上此服务器后会处理它</translation>
    </message>
    <message>
        <source>in its transaction log (the directory tranlog, or a database)</source>
        <translation>在它的事务日志中（tranlog 目录，或某个数据库）</translation>
    </message>
    <message>
        <source>that is not known: ask whoever runs the application server</source>
        <translation>这一点未知：请询问应用服务器的运维人员</translation>
    </message>
    <message>
        <source>in its transaction log</source>
        <translation>在它的事务日志中</translation>
    </message>
    <message>
        <source>at the server that it was copied from</source>
        <translation>在它的复制来源服务器上</translation>
    </message>
    <message>
        <source>that says nothing</source>
        <translation>这说明不了什么</translation>
    </message>
    <message>
        <source>the subscription settles it as soon as the publisher has, and stops for good if somebody else does</source>
        <translation>发布端处理后，订阅会随即处理它；若由别人处理，订阅会就此停止</translation>
    </message>
    <message>
        <source>nowhere but in the application that made it</source>
        <translation>只在创建它的应用程序中</translation>
    </message>
    <message>
        <source>ask whoever runs the application</source>
        <translation>请询问该应用程序的运维人员</translation>
    </message>
    <message>
        <source>its manager's records contradict each other: %1</source>
        <translation>其事务管理器的记录相互矛盾：%1</translation>
    </message>
    <message>
        <source>its manager decided to commit: %1</source>
        <translation>它的管理器决定了提交：%1</translation>
    </message>
    <message>
        <source>its manager decided to roll back: %1</source>
        <translation>其事务管理器已决定回滚：%1</translation>
    </message>
    <message>
        <source>its manager has written something that is no plain decision: %1</source>
        <translation>它的管理器写下的内容不是明确的决定：%1</translation>
    </message>
    <message>
        <source>its manager's log cannot be read whole: %1</source>
        <translation>其事务管理器的日志无法完整读取：%1</translation>
    </message>
    <message>
        <source>the log has no record of it, but its manager may have purged one: %1</source>
        <translation>日志中没有它的记录，但其事务管理器可能已清理了该记录：%1</translation>
    </message>
    <message>
        <source>its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: %1</source>
        <translation>它的管理器的日志中没有决定。只有当该管理器已停止、且此日志确属于它时，这才是确定的：%1</translation>
    </message>
    <message>
        <source>the log has no record of it, but may belong to another manager: %1</source>
        <translation>日志中没有它的记录，但该日志可能属于另一个事务管理器：%1</translation>
    </message>
    <message>
        <source>nobody has read its manager's decision yet</source>
        <translation>还没有人读过它的管理器的决定</translation>
    </message>
    <message>
        <source>there is no memory for a connection</source>
        <translation>没有内存可用于建立连接</translation>
    </message>
    <message>
        <source>it is MySQL %1; Indoubt can look at PostgreSQL and MariaDB</source>
        <translation>这是 MySQL %1；Indoubt 可以查看 PostgreSQL 和 MariaDB</translation>
    </message>
    <message>
        <source>the right to see other connections is missing, and without it nobody can tell whether the server does what it says: GRANT PROCESS ON *.* TO %1</source>
        <translation>缺少查看其他连接的权限，因此无法核实服务器是否确实执行了操作：GRANT PROCESS ON *.* TO %1</translation>
    </message>
    <message>
        <source>the server answers in a way that is not known</source>
        <translation>服务器的应答方式未知</translation>
    </message>
    <message>
        <source>this server has been a replica, and nobody without the right to ask can tell whether it still is one: GRANT REPLICA MONITOR ON *.* TO %1</source>
        <translation>这台服务器曾是副本，没有查询权限就无法知道它现在是否仍是副本：GRANT REPLICA MONITOR ON *.* TO %1</translation>
    </message>
    <message>
        <source>GRANT PROCESS ON *.* TO %1 would show who waits for prepared branches</source>
        <translation>GRANT PROCESS ON *.* TO %1 可以显示谁在等待已准备的分支</translation>
    </message>
    <message>
        <source>MariaDB does not tell which branch has locked what: this is so for all that are prepared there</source>
        <translation>MariaDB 不说明哪个分支锁定了什么：以上针对那里所有已准备的分支</translation>
    </message>
    <message>
        <source>it is no longer prepared, and MariaDB does not remember how it ended</source>
        <translation>它已不再处于已准备状态，而 MariaDB 不记得它如何结束</translation>
    </message>
    <message>
        <source>connection %1 (%2 at %3) is still open and holds a prepared branch, perhaps this one: its application may settle it itself. If that has given up, end the connection: KILL %1. The branch stays prepared</source>
        <translation>连接 %1（%2，来自 %3）仍然打开，并持有一个已准备的分支，可能就是此分支：其应用程序可能会自行了结它。如果该应用程序已放弃，请结束该连接：KILL %1。分支仍保持已准备状态</translation>
    </message>
    <message>
        <source>its id cannot be read: %1</source>
        <translation>无法读取它的标识：%1</translation>
    </message>
    <message>
        <source>this server is a replica: settle the branch at its primary, or replication stops</source>
        <translation>此服务器是副本：请在其主服务器上处理该分支，否则复制会停止</translation>
    </message>
    <message>
        <source>the connection was lost before anything was sent</source>
        <translation>尚未发送任何内容，连接就断开了</translation>
    </message>
    <message>
        <source>it had changed nothing, and the server has dropped it</source>
        <translation>它没有更改任何内容，服务器已将其丢弃</translation>
    </message>
    <message>
        <source>somebody else has settled it, and MariaDB does not remember how</source>
        <translation>别人已经处理了它，而 MariaDB 不记得是如何处理的</translation>
    </message>
    <message>
        <source>the connection that prepared it is still open: its application may settle it itself</source>
        <translation>准备它的连接仍然打开：其应用程序可能会自行处理</translation>
    </message>
    <message>
        <source>the server said OK, but could not be asked whether its transaction has ended: %1</source>
        <translation>服务器答复 OK，但无法询问其事务是否已结束：%1</translation>
    </message>
    <message>
        <source>the server said OK, but it is still prepared</source>
        <translation>服务器答复 OK，但它仍处于已准备状态</translation>
    </message>
    <message>
        <source>the server said OK, and its transaction has ended</source>
        <translation>服务器回答 OK，其事务已结束</translation>
    </message>
    <message>
        <source>the server said OK, but fewer transactions have ended there than branches have gone: this one may be prepared again after the server's next restart</source>
        <translation>服务器回答 OK，但在那里结束的事务少于消失的分支：服务器下次重启后，该分支可能会再次处于已准备状态</translation>
    </message>
    <message>
        <source>the server said OK and did nothing: its locks stay, and it will be prepared again after the server's next restart. The connection that prepared it was reset; end that connection, or restart the server, and settle it then</source>
        <translation>服务器答复 OK 却什么也没做：它的锁仍在，服务器下次重启后它会再次处于已准备状态。准备它的连接曾被重置；请结束该连接或重启服务器，然后再处理</translation>
    </message>
    <message>
        <source>the server said OK and was lost before that was on its disk: it may be prepared again</source>
        <translation>服务器回答了 OK，但在写入其磁盘之前就失去了连接：该分支可能会再次处于已准备状态</translation>
    </message>
    <message>
        <source>the server said OK, but does not write its log: after a crash it would be prepared again</source>
        <translation>服务器回答了 OK，却没有写入日志：崩溃后该分支会再次处于已准备状态</translation>
    </message>
    <message>
        <source>the answer was lost (%1), and the server could not be asked again</source>
        <translation>答复已丢失（%1），且无法再次询问服务器</translation>
    </message>
    <message>
        <source>the answer was lost (%1). It is no longer prepared, and MariaDB does not remember how it ended: look at its data</source>
        <translation>答复已丢失（%1）。它已不再处于已准备状态，而 MariaDB 不记得它如何结束：请查看其数据</translation>
    </message>
    <message>
        <source>it is still prepared: %1</source>
        <translation>它仍处于已准备状态：%1</translation>
    </message>
    <message>
        <source>the answer was lost (%1), and the server may still be at it</source>
        <translation>答复已丢失（%1），服务器可能仍在处理</translation>
    </message>
    <message>
        <source>no answer within %1 seconds</source>
        <translation>%1 秒内没有答复</translation>
    </message>
    <message>
        <source>the server did not identify itself</source>
        <translation>服务器未提供身份标识</translation>
    </message>
    <message>
        <source>the connection for database %1 leads to another server or database than the one that lists the branch. Attach the server directly, not through a connection pool</source>
        <translation>数据库 %1 的连接指向的服务器或数据库与列出该分支的不一致。请直接连接服务器，不要经过连接池</translation>
    </message>
    <message>
        <source>prepared transactions are switched off here (max_prepared_transactions = 0), so none can be stuck</source>
        <translation>这里关闭了预备事务（max_prepared_transactions = 0），因此不会有事务滞留</translation>
    </message>
    <message>
        <source>PostgreSQL %1 can leave a branch that was being rolled back prepared after a crash, and then it could be committed: update to 15.20</source>
        <translation>PostgreSQL %1 崩溃后可能使正在回滚的分支仍处于已准备状态，从而可能被提交：请升级到 15.20</translation>
    </message>
    <message>
        <source>GRANT SELECT ON %1 would show how many of its rows are locked</source>
        <translation>执行 GRANT SELECT ON %1 后可查看其中有多少行被锁定</translation>
    </message>
    <message>
        <source>GRANT pg_read_all_stats TO %1 would show what other users' sessions wait with</source>
        <translation>GRANT pg_read_all_stats TO %1 可以显示其他用户的会话在执行什么</translation>
    </message>
    <message>
        <source>to settle it you need %1, or to connect as %2</source>
        <translation>要处理它，您需要 %1，或以 %2 的身份连接</translation>
    </message>
    <message>
        <source>this server is a replica: settle the branch at its primary</source>
        <translation>此服务器是副本：请在其主服务器上处理该分支</translation>
    </message>
    <message>
        <source>only %1 or a superuser may settle it: connect as one of them, or %2</source>
        <translation>只有 %1 或超级用户可以处理它：请以其中之一连接，或 %2</translation>
    </message>
    <message>
        <source>this server is a replica now: its primary knows how the branch ended</source>
        <translation>这台服务器现在是副本：它的主服务器知道该分支如何结束</translation>
    </message>
    <message>
        <source>it is still prepared</source>
        <translation>它仍处于已准备状态</translation>
    </message>
    <message>
        <source>transaction %1 is committed</source>
        <translation>事务 %1 已提交</translation>
    </message>
    <message>
        <source>transaction %1 is aborted</source>
        <translation>事务 %1 已中止</translation>
    </message>
    <message>
        <source>transaction %1 is about to end</source>
        <translation>事务 %1 即将结束</translation>
    </message>
    <message>
        <source>it is no longer prepared, and the server does not remember how transaction %1 ended</source>
        <translation>它已不再处于已准备状态，而服务器不记得事务 %1 如何结束</translation>
    </message>
    <message>
        <source>it wants a password, and that of %1 stands in no file</source>
        <translation>它要求密码，而 %1 的密码不在任何文件中</translation>
    </message>
    <message>
        <source>no port of this computer is free</source>
        <translation>此计算机没有空闲端口</translation>
    </message>
    <message>
        <source>PostgreSQL's server is not installed: apt install postgresql</source>
        <translation>未安装 PostgreSQL 服务器：apt install postgresql</translation>
    </message>
    <message>
        <source>MariaDB's server is not installed: apt install mariadb-server-core mariadb-client-core</source>
        <translation>未安装 MariaDB 服务器：apt install mariadb-server-core mariadb-client-core</translation>
    </message>
    <message>
        <source>%1 did not start: %2; it says why in %3</source>
        <translation>%1 未能启动：%2；原因见 %3</translation>
    </message>
    <message>
        <source>setpriv cannot be started: %1</source>
        <translation>无法启动 setpriv：%1</translation>
    </message>
    <message>
        <source>%1 did not end within two minutes</source>
        <translation>%1 在两分钟内没有结束</translation>
    </message>
    <message>
        <source>%1 failed: %2</source>
        <translation>%1 失败：%2</translation>
    </message>
</context>
</TS>
