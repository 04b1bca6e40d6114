<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>backend</name>
    <message>
        <source>external accounts unavailable</source>
        <translation>外部账户不可用</translation>
    </message>
    <message>
        <source>see its report</source>
        <translation>请查看其报告</translation>
    </message>
    <message>
        <source>none stuck, failed or over 2 s</source>
        <translation>没有滞留、失败或超过 2 秒的支付</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>--from must name a RabbitMQ queue, such as amqp://app@host?queue=requests</source>
        <translation>--from 必须指定 RabbitMQ 队列，例如 amqp://app@host?queue=requests</translation>
    </message>
    <message>
        <source>cannot record a dead letter in %1: %2</source>
        <translation>无法在 %1 中记录死信：%2</translation>
    </message>
    <message>
        <source>cannot write to standard output: %1</source>
        <translation>无法写入标准输出：%1</translation>
    </message>
    <message>
        <source>--secret-file applies only to a webhook</source>
        <translation>--secret-file 仅适用于 Webhook</translation>
    </message>
    <message>
        <source>--parallel and --content-type apply only to a webhook</source>
        <translation>--parallel 和 --content-type 仅适用于 Webhook</translation>
    </message>
    <message>
        <source>the broker address needs either ?exchange=NAME or ?queue=NAME</source>
        <translation>消息代理地址需要 ?exchange=NAME 或 ?queue=NAME 二者之一</translation>
    </message>
    <message>
        <source>a webhook needs --secret-file, and takes no --password-file</source>
        <translation>Webhook 需要 --secret-file，且不接受 --password-file</translation>
    </message>
    <message>
        <source>the name of a subscription is required</source>
        <translation>必须指定订阅名称</translation>
    </message>
    <message>
        <source>the change is stored, and takes effect at the next start: %1</source>
        <translation>变更已保存，将在下次启动时生效：%1</translation>
    </message>
    <message>
        <source>the folders are up to date, but the hosts do not restart: %1</source>
        <translation>文件夹已更新，但主机不会重启：%1</translation>
    </message>
    <message>
        <source>The trainer's computer does not answer. Your moves are kept in this browser.</source>
        <translation>培训师的电脑没有响应。你的操作仍保存在此浏览器中。</translation>
    </message>
    <message>
        <source>%1 already exists; choose a new file, so that no results are lost</source>
        <translation>%1 已存在；请选择一个新文件，以免丢失成绩</translation>
    </message>
    <message>
        <source>cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>not connected to a cluster</source>
        <translation>未连接到集群</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>open the review</source>
        <translation>打开复核窗口</translation>
    </message>
    <message>
        <source>open the positions</source>
        <translation>打开头寸页面</translation>
    </message>
    <message>
        <source>test the channel in Admin &gt; Integrations</source>
        <translation>在“管理 &gt; 集成”中测试该通知渠道</translation>
    </message>
    <message>
        <source>already paid</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>already failed</source>
        <translation>已失败</translation>
    </message>
    <message>
        <source>it had already been paid</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>it had already failed</source>
        <translation>此前已失败</translation>
    </message>
    <message>
        <source>it had already failed: %1</source>
        <translation>此前已失败：%1</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1 µs</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>已强制</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>Coordinator %1</source>
        <translation>协调者 %1</translation>
    </message>
    <message>
        <source>Unless they are cancelled, a repeated request or import pays them.</source>
        <translation>除非将其取消，否则重复请求或再次导入都会支付这些款项。</translation>
    </message>
    <message>
        <source>finished earlier</source>
        <translation>此前已结束</translation>
    </message>
    <message>
        <source>not covered by this action</source>
        <translation>此操作不适用</translation>
    </message>
    <message>
        <source>no payment has exactly the name %1</source>
        <translation>没有名称恰好为 %1 的支付</translation>
    </message>
    <message>
        <source>%1 payments have the name %2; use their keys or XIDs</source>
        <translation>有 %1 笔支付名为 %2；请使用其幂等键或 XID</translation>
    </message>
    <message>
        <source>a list can name at most %1 payments</source>
        <translation>一个列表最多可列出 %1 笔支付</translation>
    </message>
    <message>
        <source>the need for approval has changed; open the dialog again</source>
        <translation>审批要求已变化；请重新打开对话框</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>Source: %1</source>
        <translation>出处：%1</translation>
    </message>
    <message>
        <source>applied</source>
        <translation>已应用</translation>
    </message>
    <message>
        <source>decided</source>
        <translation>已决定</translation>
    </message>
    <message>
        <source>rejected 1 payment</source>
        <translation>拒绝了 1 笔支付</translation>
    </message>
    <message>
        <source>rejected %1 payments</source>
        <translation>拒绝了 %1 笔支付</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>As of %1.</source>
        <translation>截至 %1。</translation>
    </message>
    <message>
        <source>Commit latency by hour</source>
        <translation>每小时提交延迟</translation>
    </message>
    <message>
        <source>p99</source>
        <translation>p99</translation>
    </message>
    <message>
        <source>The logs show no problem that lasted more than two seconds.</source>
        <translation>日志中没有持续超过两秒的问题。</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>另有 %1 项。</translation>
    </message>
    <message>
        <source>Outages and delays</source>
        <translation>中断与延迟</translation>
    </message>
    <message>
        <source>the user was saved, but not the token: %1; create a new token</source>
        <translation>用户已保存，但令牌未保存：%1；请创建新令牌</translation>
    </message>
    <message>
        <source>no token is known for %1; check the address, or enter a token or its file</source>
        <translation>没有 %1 的令牌；请检查地址，或输入令牌或令牌文件</translation>
    </message>
    <message>
        <source>the request was cancelled</source>
        <translation>请求已取消</translation>
    </message>
    <message>
        <source>an invitation needs no token; leave those fields empty</source>
        <translation>邀请不需要令牌；请将这些字段留空</translation>
    </message>
    <message>
        <source>enter a name for the cluster</source>
        <translation>请输入集群名称</translation>
    </message>
    <message>
        <source>enter the name of bank %1</source>
        <translation>请输入银行 %1 的名称</translation>
    </message>
    <message>
        <source>select both accounts</source>
        <translation>请选择付款账户和收款账户</translation>
    </message>
    <message>
        <source>the accounts must differ</source>
        <translation>付款账户和收款账户不能相同</translation>
    </message>
    <message>
        <source>both accounts must have the same currency</source>
        <translation>两个账户的币种必须相同</translation>
    </message>
    <message>
        <source>the amount must be greater than zero</source>
        <translation>金额必须大于零</translation>
    </message>
    <message>
        <source>the fee must be less than the amount</source>
        <translation>手续费必须小于金额</translation>
    </message>
    <message>
        <source>select the account that receives the fee</source>
        <translation>请选择收取手续费的账户</translation>
    </message>
    <message>
        <source>the fee account must differ from the debtor's account</source>
        <translation>手续费账户不能与付款账户相同</translation>
    </message>
    <message>
        <source>the fee account must have the same currency</source>
        <translation>手续费账户的币种必须相同</translation>
    </message>
    <message>
        <source>indoubtd is not installed, or is still being built</source>
        <translation>indoubtd 未安装，或仍在构建</translation>
    </message>
    <message>
        <source>the daemon is not running</source>
        <translation>守护进程未运行</translation>
    </message>
    <message>
        <source>cannot use %1: %2</source>
        <translation>无法使用 %1：%2</translation>
    </message>
    <message>
        <source>Lost: %1</source>
        <translation>损失：%1</translation>
    </message>
    <message>
        <source>the data directory %1 no longer exists</source>
        <translation>数据目录 %1 已不存在</translation>
    </message>
    <message>
        <source>the directory %1 holds no cluster</source>
        <translation>目录 %1 中没有集群</translation>
    </message>
    <message>
        <source>the tour needs three participants and the demo accounts: start the sandbox with --participants 3 and an empty data directory</source>
        <translation>导览需要三个参与者和演示账户：请使用 --participants 3 和空的数据目录启动沙箱</translation>
    </message>
    <message>
        <source>%1; use another data directory to start the tour with new accounts</source>
        <translation>%1；请换一个数据目录，以新账户开始导览</translation>
    </message>
    <message>
        <source>--http needs a gateway, and host %1 has none</source>
        <translation>--http 需要网关，而主机 %1 没有网关</translation>
    </message>
    <message>
        <source>no database is attached in the environment %1. Attach one with `indoubtctl database add NAME URI`, or start two practice databases with `indoubtctl database drill`</source>
        <translation>环境 %1 中没有已接入的数据库。可用 `indoubtctl database add NAME URI` 接入，或用 `indoubtctl database drill` 启动两个演练数据库</translation>
    </message>
    <message>
        <source>accounts of %1: %2</source>
        <translation>%1 的账户：%2</translation>
    </message>
    <message>
        <source>the address is longer than %1 bytes</source>
        <translation>地址超过 %1 字节</translation>
    </message>
    <message>
        <source>the address is not valid UTF-8</source>
        <translation>地址不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>the address must begin with grpc://, postgresql://, mariadb:// or mysql://</source>
        <translation>地址必须以 grpc://、postgresql://、mariadb:// 或 mysql:// 开头</translation>
    </message>
    <message>
        <source>accounts: expected NODE=URI, such as B=grpc://127.0.0.1:50051</source>
        <translation>accounts：应为 NODE=URI，例如 B=grpc://127.0.0.1:50051</translation>
    </message>
    <message>
        <source>accounts: node %1 is given twice</source>
        <translation>accounts：节点 %1 被指定了两次</translation>
    </message>
    <message>
        <source>accounts: %1 is not a participant; the participants are A to %2</source>
        <translation>accounts：%1 不是参与者；参与者为 A 至 %2</translation>
    </message>
    <message>
        <source>a grpc:// address takes only the parameters ca, cert and key</source>
        <translation>grpc:// 地址只接受参数 ca、cert 和 key</translation>
    </message>
    <message>
        <source>the address has the parameter %1 twice</source>
        <translation>地址中的参数 %1 出现了两次</translation>
    </message>
    <message>
        <source>the parameter %1 must be the absolute path of a PEM file</source>
        <translation>参数 %1 必须是 PEM 文件的绝对路径</translation>
    </message>
    <message>
        <source>the parameter key requires the parameter cert</source>
        <translation>参数 key 需要与参数 cert 一起使用</translation>
    </message>
    <message>
        <source>the address of an accounts service must be grpc://HOST:PORT, with an IP address or a DNS name and a port from 1 to 65535</source>
        <translation>账户服务的地址必须是 grpc://HOST:PORT，其中主机为 IP 地址或 DNS 名称，端口为 1 至 65535</translation>
    </message>
    <message>
        <source>a grpc:// address must not contain a user or a password; use a client certificate instead</source>
        <translation>grpc:// 地址不得包含用户名或密码；请改用客户端证书</translation>
    </message>
    <message>
        <source>the outcome must be BRANCH_OUTCOME_COMMITTED or BRANCH_OUTCOME_ABORTED</source>
        <translation>结果必须是 BRANCH_OUTCOME_COMMITTED 或 BRANCH_OUTCOME_ABORTED</translation>
    </message>
    <message>
        <source>VOTE_YES must not have a reason</source>
        <translation>VOTE_YES 不得附带原因</translation>
    </message>
    <message>
        <source>the vote must be VOTE_YES or VOTE_NO</source>
        <translation>投票必须是 VOTE_YES 或 VOTE_NO</translation>
    </message>
    <message>
        <source>VOTE_NO must have a reason, such as REASON_DECLINED</source>
        <translation>VOTE_NO 必须附带原因，例如 REASON_DECLINED</translation>
    </message>
    <message>
        <source>branch %1 is listed with two different states</source>
        <translation>分支 %1 被列出了两种不同的状态</translation>
    </message>
    <message>
        <source>it is not the protobuf message that the contract defines</source>
        <translation>它不是接口约定所定义的 protobuf 消息</translation>
    </message>
    <message>
        <source>the service at %1 is busy with %2 other Prepare calls</source>
        <translation>位于 %1 的服务正忙于处理另外 %2 个 Prepare 调用</translation>
    </message>
    <message>
        <source>the service at %1 has not voted yet</source>
        <translation>位于 %1 的服务尚未投票</translation>
    </message>
    <message>
        <source>the service at %1 ended %2 without a reply</source>
        <translation>位于 %1 的服务结束了 %2，但没有应答</translation>
    </message>
    <message>
        <source>the service at %1 sent an invalid reply to %2: %3</source>
        <translation>位于 %1 的服务对 %2 返回了无效应答：%3</translation>
    </message>
    <message>
        <source>the service at %1 did not answer %2 within %3</source>
        <translation>位于 %1 的服务未在 %3 内应答 %2</translation>
    </message>
    <message>
        <source>the service at %1 does not implement indoubt.v1.Accounts/%2</source>
        <translation>位于 %1 的服务未实现 indoubt.v1.Accounts/%2</translation>
    </message>
    <message>
        <source>the service at %1 is unavailable: %2</source>
        <translation>位于 %1 的服务不可用：%2</translation>
    </message>
    <message>
        <source>the service at %1 is unavailable over TLS (if it is running, check both certificates): %2</source>
        <translation>无法通过 TLS 访问位于 %1 的服务（如果它正在运行，请检查双方的证书）：%2</translation>
    </message>
    <message>
        <source>%1 failed at %2 with gRPC status %3: %4</source>
        <translation>%1 在 %2 失败，gRPC 状态为 %3：%4</translation>
    </message>
    <message>
        <source>the database is read-only; connect to the primary or turn off %1</source>
        <translation>数据库为只读；请连接主库或关闭 %1</translation>
    </message>
    <message>
        <source>host %1: %2</source>
        <translation>主机 %1：%2</translation>
    </message>
    <message>
        <source>prepared transaction %1 holds a database lock</source>
        <translation>已准备的事务 %1 持有数据库锁</translation>
    </message>
    <message>
        <source>a prepared transaction holds a database lock</source>
        <translation>一个已准备的事务持有数据库锁</translation>
    </message>
    <message>
        <source>session %1 of user %2 holds a database lock</source>
        <translation>用户 %2 的会话 %1 持有数据库锁</translation>
    </message>
    <message>
        <source>another session holds a database lock</source>
        <translation>另一个会话持有数据库锁</translation>
    </message>
    <message>
        <source>payment %1 holds a database lock</source>
        <translation>支付 %1 持有数据库锁</translation>
    </message>
    <message>
        <source>the address names no database; expected a URI such as mysql://USER@HOST:3306/DATABASE</source>
        <translation>地址未指定数据库；应为类似 mysql://USER@HOST:3306/DATABASE 的 URI</translation>
    </message>
    <message>
        <source>MySQL 8.0.30 or MariaDB 10.5.2 or later is required, but the server has version %1</source>
        <translation>需要 MySQL 8.0.30 或 MariaDB 10.5.2 及以上版本，但服务器版本为 %1</translation>
    </message>
    <message>
        <source>database user %1 needs the global privilege %2</source>
        <translation>数据库用户 %1 需要全局权限 %2</translation>
    </message>
    <message>
        <source>the database server is a replica; connect to the primary, or run RESET REPLICA ALL if it has been promoted</source>
        <translation>该数据库服务器是副本；请连接主库，若它已被提升为主库，请执行 RESET REPLICA ALL</translation>
    </message>
    <message>
        <source>the database could lose payments in a crash; set %1</source>
        <translation>数据库崩溃时可能丢失支付；请设置 %1</translation>
    </message>
    <message>
        <source>Galera does not support XA transactions; use a server with ordinary replication</source>
        <translation>Galera 不支持 XA 事务；请使用采用普通复制的服务器</translation>
    </message>
    <message>
        <source>statement-based logging does not work at READ COMMITTED; set %1</source>
        <translation>基于语句的二进制日志不能用于 READ COMMITTED；请设置 %1</translation>
    </message>
    <message>
        <source>table %1 has no transactions, so an aborted payment would stay booked; run ALTER TABLE %1 ENGINE = InnoDB</source>
        <translation>表 %1 不支持事务，已中止的付款会保持入账；请执行 ALTER TABLE %1 ENGINE = InnoDB</translation>
    </message>
    <message>
        <source>table %1 has no transactions, and this user cannot read whether the procedures change it; run the check as their definer</source>
        <translation>表 %1 不支持事务，而此用户无法查看存储过程是否修改它；请以其定义者的身份运行检查</translation>
    </message>
    <message>
        <source>a procedure has changed a table without transactions, such as MyISAM, for the aborted branch %1; undo that change, convert the table to InnoDB and restart this node</source>
        <translation>存储过程为已中止的分支 %1 更改了不支持事务的表（如 MyISAM）；请撤销该更改，将表转换为 InnoDB，然后重启此节点</translation>
    </message>
    <message>
        <source>%1 calls are already waiting for a database connection</source>
        <translation>已有 %1 个调用在等待数据库连接</translation>
    </message>
    <message>
        <source>cannot connect to the database: too many open files</source>
        <translation>无法连接数据库：打开的文件过多</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>the database did not answer within %1</source>
        <translation>数据库未在 %1 内应答</translation>
    </message>
    <message>
        <source>the database is waiting for its synchronous standby</source>
        <translation>数据库正在等待其同步备库</translation>
    </message>
    <message>
        <source>the database has not finished %1 earlier calls, so no further connection is opened</source>
        <translation>数据库尚未完成先前的 %1 次调用，因此不再建立新连接</translation>
    </message>
    <message>
        <source>the database's locks cannot be read: %1</source>
        <translation>无法读取数据库的锁：%1</translation>
    </message>
    <message>
        <source>the PostgreSQL server is a standby; connect to the primary</source>
        <translation>该 PostgreSQL 服务器是备库；请连接主库</translation>
    </message>
    <message>
        <source>prepared transactions are disabled; set max_prepared_transactions to 200 or more and restart PostgreSQL</source>
        <translation>两阶段事务已禁用；请将 max_prepared_transactions 设为 200 或更大，并重启 PostgreSQL</translation>
    </message>
    <message>
        <source>behind a pooler, a commit might not reach the synchronous standby; set %1 for this user</source>
        <translation>使用连接池时，提交可能未到达同步备库；请为此用户设置 %1</translation>
    </message>
    <message>
        <source>the wait for the synchronous standby was cancelled</source>
        <translation>对同步备库的等待已被取消</translation>
    </message>
    <message>
        <source>%1; increase max_prepared_transactions</source>
        <translation>%1；请增大 max_prepared_transactions</translation>
    </message>
    <message>
        <source>table %1 is unlogged, so a crash would empty it; run ALTER TABLE %1 SET LOGGED</source>
        <translation>表 %1 不写预写日志，崩溃后会被清空；请运行 ALTER TABLE %1 SET LOGGED</translation>
    </message>
    <message>
        <source>%1 uses NOTIFY, which a prepared transaction cannot do, so a payment that reaches it would abort</source>
        <translation>%1 使用了 NOTIFY，而预备事务不支持它，执行到此处的支付会中止</translation>
    </message>
    <message>
        <source>an account name in a database must be UTF-8 text without NUL characters</source>
        <translation>数据库中的账户名必须是不含 NUL 字符的 UTF-8 文本</translation>
    </message>
    <message>
        <source>account %1: %2</source>
        <translation>账户 %1：%2</translation>
    </message>
    <message>
        <source>%1 is missing or not accessible to this database user, and cannot be created: %2</source>
        <translation>%1 不存在或该数据库用户无权访问，且无法创建：%2</translation>
    </message>
    <message>
        <source>the database has restarted, was replaced or has lost commits, so it must be compared with the log</source>
        <translation>数据库已重启、被替换或丢失了提交，必须先与日志比对</translation>
    </message>
    <message>
        <source>another database connection still holds branch %1; if this persists, end that connection or restart the database server</source>
        <translation>另一个数据库连接仍持有分支 %1；如果持续如此，请终止该连接或重启数据库服务器</translation>
    </message>
    <message>
        <source>invalid database address: %1</source>
        <translation>数据库地址无效：%1</translation>
    </message>
    <message>
        <source>desktop: no session bus (%1); run the cluster in the recipient's desktop session</source>
        <translation>desktop：没有会话总线（%1）；请在接收者的桌面会话中运行集群</translation>
    </message>
    <message>
        <source>desktop: no notification service is available (%1)</source>
        <translation>desktop：没有可用的通知服务（%1）</translation>
    </message>
    <message>
        <source>mail: %1 failed with exit code %2</source>
        <translation>mail：%1 执行失败，退出码 %2</translation>
    </message>
    <message>
        <source>mail: %1 was terminated by a signal</source>
        <translation>mail：%1 被信号终止</translation>
    </message>
    <message>
        <source>mail: the cluster is stopping</source>
        <translation>mail：集群正在停止</translation>
    </message>
    <message>
        <source>mail: %1 timed out after %2 seconds</source>
        <translation>mail：%1 在 %2 秒后超时</translation>
    </message>
    <message>
        <source>mail: sendmail not found; set an SMTP server with `indoubtctl channel set --smtp`, or install a mail transfer agent</source>
        <translation>邮件：未找到 sendmail；请用 `indoubtctl channel set --smtp` 设置 SMTP 服务器，或安装邮件传输代理</translation>
    </message>
    <message>
        <source>mail: %1</source>
        <translation>mail：%1</translation>
    </message>
    <message>
        <source>mail: cannot start %1</source>
        <translation>mail：无法启动 %1</translation>
    </message>
    <message>
        <source>mail: %1 did not read the complete message</source>
        <translation>mail：%1 未读取完整的邮件</translation>
    </message>
    <message>
        <source>%1. The cluster runs with NoNewPrivileges, which blocks the sendmail of Postfix and Exim; use `indoubtctl channel set --smtp smtp://localhost`</source>
        <translation>%1。集群在 NoNewPrivileges 限制下运行，Postfix 和 Exim 的 sendmail 因此无法工作；请使用 `indoubtctl channel set --smtp smtp://localhost`</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>webhook: no URL is configured; set one with `indoubtctl channel set --webhook`</source>
        <translation>webhook：未配置 URL；请用 `indoubtctl channel set --webhook` 设置</translation>
    </message>
    <message>
        <source>mail: no recipient is configured; set one with `indoubtctl channel set --mail`</source>
        <translation>mail：未配置收件人；请用 `indoubtctl channel set --mail` 设置</translation>
    </message>
    <message>
        <source>notifications are disabled because this cluster was restored from a backup; enable them with `indoubtctl channel set --enable`</source>
        <translation>此集群从备份恢复，通知已停用；请用 `indoubtctl channel set --enable` 启用</translation>
    </message>
    <message>
        <source>the test alert is shown for a few seconds in every console and in `indoubtctl alerts`</source>
        <translation>测试告警将在所有控制台和 `indoubtctl alerts` 中显示几秒</translation>
    </message>
    <message>
        <source>the desktop notification was shown</source>
        <translation>已显示桌面通知</translation>
    </message>
    <message>
        <source>the webhook accepted the notification</source>
        <translation>Webhook 已接收通知</translation>
    </message>
    <message>
        <source>the SMTP server accepted the message; check the mailbox to confirm delivery</source>
        <translation>SMTP 服务器已接受邮件；请查看邮箱确认是否送达</translation>
    </message>
    <message>
        <source>sendmail accepted the message; check the mailbox to confirm delivery</source>
        <translation>sendmail 已接收邮件；请查看邮箱确认是否送达</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message>
        <source>The notification for "%1" was not delivered. %2</source>
        <translation>“%1”的通知未送达。%2</translation>
    </message>
    <message>
        <source>mail: %1 accepted the message, but possibly not for every recipient: %2</source>
        <translation>邮件：%1 已接受邮件，但可能未接受全部收件人：%2</translation>
    </message>
    <message>
        <source>mail: %1 does not offer STARTTLS, and a password is sent only over TLS</source>
        <translation>邮件：%1 不支持 STARTTLS，而密码只通过 TLS 发送</translation>
    </message>
    <message>
        <source>mail: cannot send through %1: %2</source>
        <translation>邮件：无法通过 %1 发送：%2</translation>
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
        <source>webhook: the server returned HTTP status %1</source>
        <translation>webhook：服务器返回 HTTP 状态码 %1</translation>
    </message>
    <message>
        <source>webhook: the server returned HTTP status %1 and asked for a retry after %2 s</source>
        <translation>Webhook：服务器返回 HTTP 状态 %1，并要求 %2 秒后重试</translation>
    </message>
    <message>
        <source>cannot read %1: %2</source>
        <translation>无法读取 %1：%2</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Indoubt (format %2; this version reads format %3); use the newer version</source>
        <translation>%1 由较新版本的 Indoubt 写入（格式 %2，当前版本支持格式 %3）；请使用较新版本</translation>
    </message>
    <message>
        <source>rule "%1": %2</source>
        <translation>规则“%1”：%2</translation>
    </message>
    <message>
        <source>the threshold for failed requests must be a whole percentage from 1 to 100</source>
        <translation>请求失败率的阈值必须是 1 到 100 的整数百分比</translation>
    </message>
    <message>
        <source>the limit of %1 alert rules is reached; remove one first</source>
        <translation>告警规则已达 %1 条上限；请先移除一条</translation>
    </message>
    <message>
        <source>a forced outcome contradicts the decision</source>
        <translation>强制结果与决定不一致</translation>
    </message>
    <message>
        <source>a node is down</source>
        <translation>节点已宕机</translation>
    </message>
    <message>
        <source>a node is unreachable</source>
        <translation>节点不可达</translation>
    </message>
    <message>
        <source>a node is suspended</source>
        <translation>节点被挂起</translation>
    </message>
    <message>
        <source>a node has failed three times in quick succession</source>
        <translation>某个节点在短时间内连续故障三次</translation>
    </message>
    <message>
        <source>a bank cannot use its external accounts</source>
        <translation>银行无法使用其外部账户</translation>
    </message>
    <message>
        <source>a node is drained, restarting or joining</source>
        <translation>有节点已排空、正在重启或正在加入</translation>
    </message>
    <message>
        <source>payments are rejected because a bank is still drained</source>
        <translation>有银行仍处于排空状态，支付因此被拒绝</translation>
    </message>
    <message>
        <source>a change of the cluster file waits for a host</source>
        <translation>集群文件的变更正在等待某台主机</translation>
    </message>
    <message>
        <source>payments wait for a link that is cut</source>
        <translation>支付在等待已切断的链路</translation>
    </message>
    <message>
        <source>a node is slow or does not respond</source>
        <translation>节点缓慢或无响应</translation>
    </message>
    <message>
        <source>payments wait for a held message</source>
        <translation>支付在等待被拦截的消息</translation>
    </message>
    <message>
        <source>payments wait for locks</source>
        <translation>支付在等待锁</translation>
    </message>
    <message>
        <source>payments are in doubt because records are lost</source>
        <translation>记录丢失导致支付存疑</translation>
    </message>
    <message>
        <source>payments are slow, and no node stands out</source>
        <translation>支付缓慢，但没有节点明显异常</translation>
    </message>
    <message>
        <source>a forced outcome has not been reviewed</source>
        <translation>强制结果尚未核对</translation>
    </message>
    <message>
        <source>the share of failed requests has reached the threshold</source>
        <translation>请求失败率已达到阈值</translation>
    </message>
    <message>
        <source>a lack of funds has brought the share of failed requests to the threshold</source>
        <translation>余额不足使请求失败率达到阈值</translation>
    </message>
    <message>
        <source>no gateway is the primary</source>
        <translation>没有主网关</translation>
    </message>
    <message>
        <source>a host cannot use etcd</source>
        <translation>主机无法使用 etcd</translation>
    </message>
    <message>
        <source>an etcd member is unhealthy</source>
        <translation>etcd 的某个成员不健康</translation>
    </message>
    <message>
        <source>a host is unreachable or cannot run its nodes</source>
        <translation>主机不可达或无法运行其节点</translation>
    </message>
    <message>
        <source>two running nodes cannot connect</source>
        <translation>两个运行中的节点无法相互连接</translation>
    </message>
    <message>
        <source>a host's clock differs by more than 1 s</source>
        <translation>主机时钟相差超过 1 秒</translation>
    </message>
    <message>
        <source>the logs are over a day ahead of the machine's clock</source>
        <translation>日志时间比本机时钟快一天以上</translation>
    </message>
    <message>
        <source>a certificate expires within 30 days</source>
        <translation>证书将在 30 天内过期</translation>
    </message>
    <message>
        <source>the gateway lacks over 10,000 records of a host</source>
        <translation>网关缺少某主机的 10,000 条以上记录</translation>
    </message>
    <message>
        <source>less than the reserve is free on a disk</source>
        <translation>磁盘可用空间低于预留空间</translation>
    </message>
    <message>
        <source>the disk has not completed a write for 5 s</source>
        <translation>磁盘已有 5 秒未完成写入</translation>
    </message>
    <message>
        <source>a disk will reach its reserve soon</source>
        <translation>磁盘可用空间即将降至预留空间</translation>
    </message>
    <message>
        <source>the payment history is over 10 s behind</source>
        <translation>支付历史落后超过 10 秒</translation>
    </message>
    <message>
        <source>a file of the history cannot be written</source>
        <translation>历史记录的某个文件无法写入</translation>
    </message>
    <message>
        <source>payments are held because the risk rules lack history</source>
        <translation>风控规则缺少历史，支付被转为待审核</translation>
    </message>
    <message>
        <source>something is unproved after a loss or a restore</source>
        <translation>数据丢失或还原后有事项未经证实</translation>
    </message>
    <message>
        <source>an address reaches another machine without verified TLS</source>
        <translation>某个地址未经已验证的 TLS 连接到另一台机器</translation>
    </message>
    <message>
        <source>the daemon's option --accept-loss has accepted a loss of records</source>
        <translation>守护进程的 --accept-loss 选项接受了记录丢失</translation>
    </message>
    <message>
        <source>settlement in a currency is stopped or keeps failing</source>
        <translation>某一币种的结算已停止或持续失败</translation>
    </message>
    <message>
        <source>a notification cannot be delivered</source>
        <translation>通知无法送达</translation>
    </message>
    <message>
        <source>%1, for %2 s</source>
        <translation>%1，持续 %2 秒</translation>
    </message>
    <message>
        <source>traffic has stopped or is too low to judge, so the problem may persist</source>
        <translation>流量已停止或过低，无法判断，问题可能仍然存在</translation>
    </message>
    <message>
        <source>free some space, or enlarge the disk</source>
        <translation>释放部分空间，或扩容磁盘</translation>
    </message>
    <message>
        <source>after a drain, resume the bank on the cluster map or with `%1`</source>
        <translation>排空之后，在集群图上或用 `%1` 恢复该银行</translation>
    </message>
    <message>
        <source>check the disk</source>
        <translation>检查磁盘</translation>
    </message>
    <message>
        <source>open the review, or run `indoubtctl recovery show`</source>
        <translation>打开复核窗口，或运行 `indoubtctl recovery show`</translation>
    </message>
    <message>
        <source>open the positions, or run `indoubtctl settle positions`</source>
        <translation>请打开头寸页面，或运行 `indoubtctl settle positions`</translation>
    </message>
    <message>
        <source>run `indoubtctl cluster renew`</source>
        <translation>运行 `indoubtctl cluster renew`</translation>
    </message>
    <message>
        <source>synchronize the clocks</source>
        <translation>同步时钟</translation>
    </message>
    <message>
        <source>check the channel with `indoubtctl channel test`</source>
        <translation>使用 `indoubtctl channel test` 检查通知渠道</translation>
    </message>
    <message>
        <source>check the daemon's log and its disk</source>
        <translation>检查守护进程的日志及其磁盘</translation>
    </message>
    <message>
        <source>check the file, its permissions and the free space</source>
        <translation>检查该文件、其权限和剩余空间</translation>
    </message>
    <message>
        <source>remove the option, run `indoubtctl log verify`, and then `%1`</source>
        <translation>移除该选项，运行 `indoubtctl log verify`，然后运行 `%1`</translation>
    </message>
    <message>
        <source>restore the missing host or log, or review the held payments</source>
        <translation>请恢复缺失的主机或日志，或审核这些待审核的支付</translation>
    </message>
    <message>
        <source>look at the payments of its most frequent reason</source>
        <translation>查看最常见原因对应的支付</translation>
    </message>
    <message>
        <source>check the balances of the payers</source>
        <translation>检查付款方的余额</translation>
    </message>
    <message>
        <source>find out why the node keeps failing</source>
        <translation>查明该节点反复故障的原因</translation>
    </message>
    <message>
        <source>start the primary's host, or restore etcd, or take over</source>
        <translation>启动主网关所在的主机、恢复 etcd 或执行接管</translation>
    </message>
    <message>
        <source>run `indoubtctl cluster check`</source>
        <translation>运行 `indoubtctl cluster check`</translation>
    </message>
    <message>
        <source>no heuristic damage remains at node %1</source>
        <translation>节点 %1 已没有启发式不一致</translation>
    </message>
    <message>
        <source>node %1 is no longer down</source>
        <translation>节点 %1 已不再宕机</translation>
    </message>
    <message>
        <source>node %1 is no longer flapping</source>
        <translation>节点 %1 不再反复故障</translation>
    </message>
    <message>
        <source>node %1 is reachable again</source>
        <translation>节点 %1 已恢复可达</translation>
    </message>
    <message>
        <source>resolved for %1 (was: %2)</source>
        <translation>%1 已恢复（此前：%2）</translation>
    </message>
    <message>
        <source>notify: %1</source>
        <translation>notify：%1</translation>
    </message>
    <message>
        <source>changes: "%1" is not one of webhook, webhook_format, mail, mail_from, smtp and off</source>
        <translation>changes：“%1”不是 webhook、webhook_format、mail、mail_from、smtp 或 off</translation>
    </message>
    <message>
        <source>%1 has not been reached yet</source>
        <translation>尚未连接到 %1</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 不可达</translation>
    </message>
    <message>
        <source>%1 is unreachable, so the state of %2 is unknown</source>
        <translation>%1 不可达，因此 %2 的状态未知</translation>
    </message>
    <message>
        <source>%1 has an expired certificate; run `indoubtctl cluster renew`</source>
        <translation>%1 的证书已过期；请运行 `indoubtctl cluster renew`</translation>
    </message>
    <message>
        <source>%1 has a certificate that expires within a day; run `indoubtctl cluster renew`</source>
        <translation>%1 的证书将在一天内过期；请运行 `indoubtctl cluster renew`</translation>
    </message>
    <message>
        <source>%1 has a certificate that expires within %2 days; run `indoubtctl cluster renew`</source>
        <translation>%1 的证书将在 %2 天内过期；请运行 `indoubtctl cluster renew`</translation>
    </message>
    <message>
        <source>no gateway is the primary, so all payments are rejected</source>
        <translation>没有主网关，因此所有支付都被拒绝</translation>
    </message>
    <message>
        <source>the primary gateway %1 is unreachable, so all payments are rejected</source>
        <translation>主网关 %1 不可达，因此所有支付都被拒绝</translation>
    </message>
    <message>
        <source>%1 cannot use etcd: %2</source>
        <translation>%1 无法使用 etcd：%2</translation>
    </message>
    <message>
        <source>an etcd member is unhealthy: %1</source>
        <translation>etcd 的某个成员不健康：%1</translation>
    </message>
    <message>
        <source>no host can use etcd: %1</source>
        <translation>所有主机都无法使用 etcd：%1</translation>
    </message>
    <message>
        <source>%1 has a clock that differs from the gateway's by %2 ms</source>
        <translation>%1 的时钟与网关相差 %2 ms</translation>
    </message>
    <message>
        <source>the gateway has not copied %1 records of %2 yet</source>
        <translation>网关尚未复制 %2 的 %1 条记录</translation>
    </message>
    <message>
        <source>%1 has no link to %2: %3</source>
        <translation>%1 到 %2 的链路中断：%3</translation>
    </message>
    <message>
        <source>%1 (stuck payments: %2)</source>
        <translation>%1（滞留支付：%2 笔）</translation>
    </message>
    <message>
        <source>node %1 is restarting, and its payments are held</source>
        <translation>节点 %1 正在重启，它的支付正在等待</translation>
    </message>
    <message>
        <source>bank %1 has been added, and has not started yet</source>
        <translation>银行 %1 已添加，但尚未启动</translation>
    </message>
    <message>
        <source>bank %1 is still drained, and its payments are rejected</source>
        <translation>银行 %1 仍处于排空状态，它的支付被拒绝</translation>
    </message>
    <message>
        <source>bank %1 is drained, and its payments are held</source>
        <translation>银行 %1 已排空，它的支付正在等待</translation>
    </message>
    <message>
        <source>%1 free</source>
        <translation>可用 %1</translation>
    </message>
    <message>
        <source>%1 free, enough for less than 2 hours</source>
        <translation>可用 %1，不足以支撑 2 小时</translation>
    </message>
    <message>
        <source>%1 free, enough for about %2 hours</source>
        <translation>可用 %1，约可支撑 %2 小时</translation>
    </message>
    <message>
        <source>%1 free, enough for about %2 days</source>
        <translation>可用 %1，约可支撑 %2 天</translation>
    </message>
    <message>
        <source>the disk</source>
        <translation>磁盘</translation>
    </message>
    <message>
        <source>the disk of %1</source>
        <translation>%1 的磁盘</translation>
    </message>
    <message>
        <source>%1 has less than its reserve of %2 free, so new payments are rejected</source>
        <translation>%1的可用空间低于 %2 的预留空间，因此新支付被拒绝</translation>
    </message>
    <message>
        <source>%1 has %2; below %3, new payments will be rejected</source>
        <translation>%1%2；低于 %3 时将拒绝新支付</translation>
    </message>
    <message>
        <source>node %1 is flapping</source>
        <translation>节点 %1 反复故障</translation>
    </message>
    <message>
        <source>no payments finished within %1</source>
        <translation>%1内没有支付结束</translation>
    </message>
    <message>
        <source>%1 % of %2 payments were aborted within %3</source>
        <translation>%3内 %2 笔支付中有 %1% 已中止</translation>
    </message>
    <message>
        <source>%1 % of %2 payments were aborted or rejected within %3 (%4 rejected on submission)</source>
        <translation>%3内 %2 笔支付中有 %1% 已中止或被拒绝（%4 笔在受理时被拒绝）</translation>
    </message>
    <message>
        <source>no payments committed within %1</source>
        <translation>%1内没有支付提交</translation>
    </message>
    <message>
        <source>%1 % of %2 payments took longer than %3 within %4</source>
        <translation>%4内 %2 笔支付中有 %1% 耗时超过 %3</translation>
    </message>
    <message>
        <source>no open payments</source>
        <translation>没有进行中的支付</translation>
    </message>
    <message>
        <source>the oldest open payment started %1 ago</source>
        <translation>最早的进行中支付开始于 %1前</translation>
    </message>
    <message>
        <source>%1 in %2 payments within %3</source>
        <translation>%3内 %2 笔支付共 %1</translation>
    </message>
    <message>
        <source>%1 payments finished within %2</source>
        <translation>%2内有 %1 笔支付结束</translation>
    </message>
    <message>
        <source>a payment has been open for more than %1</source>
        <translation>有支付超过 %1 仍未结束</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 of %2 requests (%3 %) failed within a minute: %4</source>
        <translation>一分钟内 %2 个请求中有 %1 个（%3 %）失败：%4</translation>
    </message>
    <message>
        <source>requests now fail for other reasons too</source>
        <translation>请求现在也因其他原因失败</translation>
    </message>
    <message>
        <source>requests now fail mostly for lack of funds</source>
        <translation>目前请求主要因余额不足而失败</translation>
    </message>
    <message>
        <source>the share of failed requests is below the threshold again</source>
        <translation>请求失败率已回落到阈值以下</translation>
    </message>
    <message>
        <source>got no answer in time</source>
        <translation>笔未及时得到答复</translation>
    </message>
    <message>
        <source>rejected because the cluster was unavailable</source>
        <translation>笔因集群不可用被拒绝</translation>
    </message>
    <message>
        <source>rejected because of overload</source>
        <translation>笔因过载被拒绝</translation>
    </message>
    <message>
        <source>rejected as invalid</source>
        <translation>笔因请求无效被拒绝</translation>
    </message>
    <message>
        <source>named an unknown account or payment</source>
        <translation>笔指定了未知的账户或支付</translation>
    </message>
    <message>
        <source>rejected for lack of permission</source>
        <translation>笔因权限不足被拒绝</translation>
    </message>
    <message>
        <source>rejected (%1)</source>
        <translation>笔被拒绝（%1）</translation>
    </message>
    <message>
        <source>interrupted with an unknown outcome</source>
        <translation>笔被中断，结果未知</translation>
    </message>
    <message>
        <source>aborted for an unknown reason</source>
        <translation>笔中止，原因未知</translation>
    </message>
    <message>
        <source>had insufficient funds</source>
        <translation>笔余额不足</translation>
    </message>
    <message>
        <source>timed out waiting for %1</source>
        <translation>笔等待 %1 超时</translation>
    </message>
    <message>
        <source>aborted (%1)</source>
        <translation>笔中止（%1）</translation>
    </message>
    <message>
        <source>declined (%1)</source>
        <translation>笔被拒付（%1）</translation>
    </message>
    <message>
        <source>no requests were answered in the last minute</source>
        <translation>最近一分钟没有已答复的请求</translation>
    </message>
    <message>
        <source>%1 of %2 requests failed in the last minute</source>
        <translation>最近一分钟 %2 个请求中有 %1 个失败</translation>
    </message>
    <message>
        <source>%1 of %2 requests (%3 %) failed in the last minute</source>
        <translation>最近一分钟 %2 个请求中有 %1 个（%3 %）失败</translation>
    </message>
    <message>
        <source>when: "%1" %2</source>
        <translation>when：“%1”%2</translation>
    </message>
    <message>
        <source>unknown notification channel "%1"; use window, desktop, webhook or mail</source>
        <translation>未知的通知渠道“%1”；可用值为 window、desktop、webhook 和 mail</translation>
    </message>
    <message>
        <source>unknown severity "%1"; use info, warning or critical</source>
        <translation>未知的级别“%1”；请使用 info、warning 或 critical</translation>
    </message>
    <message>
        <source>is not a valid condition; examples: refused&gt;20%, took&gt;2s, age&gt;10m, amount&gt;100000 EUR, count&gt;1000</source>
        <translation>不是有效的条件；示例：refused&gt;20%、took&gt;2s、age&gt;10m、amount&gt;100000 EUR、count&gt;1000</translation>
    </message>
    <message>
        <source>requires a percentage below 100, such as refused&gt;20%</source>
        <translation>需要小于 100 的百分比，例如 refused&gt;20%</translation>
    </message>
    <message>
        <source>requires a duration with a unit, such as 500ms, 2s, 10m or 1h</source>
        <translation>需要带单位的时长，例如 500ms、2s、10m 或 1h</translation>
    </message>
    <message>
        <source>requires an amount: %1</source>
        <translation>需要金额：%1</translation>
    </message>
    <message>
        <source>requires an integer, such as count&gt;1000</source>
        <translation>需要整数，例如 count&gt;1000</translation>
    </message>
    <message>
        <source>name: a name is required, such as "High abort rate"</source>
        <translation>name：必须填写名称，例如“中止率过高”</translation>
    </message>
    <message>
        <source>name: too long (%1 bytes, maximum %2)</source>
        <translation>name：过长（%1 字节，最多 %2 字节）</translation>
    </message>
    <message>
        <source>name: must be a single line</source>
        <translation>name：必须为单行文本</translation>
    </message>
    <message>
        <source>filter: %1</source>
        <translation>filter：%1</translation>
    </message>
    <message>
        <source>filter: an alert rule matches payments, so event terms are not allowed</source>
        <translation>filter：告警规则只匹配支付，不能使用事件条件</translation>
    </message>
    <message>
        <source>filter: "%1" depends on the current time or user; to alert on a duration, use a condition such as age&gt;10m</source>
        <translation>filter：“%1”依赖当前时间或用户；如需按时长告警，请使用 age&gt;10m 这类条件</translation>
    </message>
    <message>
        <source>filter: too long (maximum %1 bytes)</source>
        <translation>filter：过长（最多 %1 字节）</translation>
    </message>
    <message>
        <source>filter: must be a single line</source>
        <translation>filter：必须为单行文本</translation>
    </message>
    <message>
        <source>within: must be between 10 seconds and 24 hours</source>
        <translation>within：必须在 10 秒到 24 小时之间</translation>
    </message>
    <message>
        <source>webhook format: "%1" is not one of json, slack and alertmanager</source>
        <translation>Webhook 格式：“%1”不是 json、slack 或 alertmanager</translation>
    </message>
    <message>
        <source>webhook: the URL is longer than 2000 bytes</source>
        <translation>webhook：URL 超过 2000 字节</translation>
    </message>
    <message>
        <source>webhook: the URL must start with http:// or https:// and contain no spaces</source>
        <translation>webhook：URL 必须以 http:// 或 https:// 开头，且不含空格</translation>
    </message>
    <message>
        <source>mail: "%1" is not a valid address; example: ops@example.org</source>
        <translation>mail：“%1”不是有效的地址；示例：ops@example.org</translation>
    </message>
    <message>
        <source>mail: at most 20 recipients are allowed; use a mailing list for more</source>
        <translation>mail：最多 20 个收件人；如需更多，请使用邮件列表</translation>
    </message>
    <message>
        <source>sender: "%1" is not a valid address; example: indoubt@example.org</source>
        <translation>发件人：“%1”不是有效地址；示例：indoubt@example.org</translation>
    </message>
    <message>
        <source>smtp: the URL must be one line of text of at most %1 bytes</source>
        <translation>SMTP：URL 必须是不超过 %1 字节的单行文本</translation>
    </message>
    <message>
        <source>smtp: the URL must start with smtp:// or smtps://; example: smtp://mail.example.org:587</source>
        <translation>SMTP：URL 必须以 smtp:// 或 smtps:// 开头；示例：smtp://mail.example.org:587</translation>
    </message>
    <message>
        <source>smtp: write the login as USER:PASSWORD@ before the host</source>
        <translation>SMTP：请在主机前以“用户:密码@”的形式填写登录信息</translation>
    </message>
    <message>
        <source>smtp: the URL must end with a host and an optional port from 1 to 65535</source>
        <translation>SMTP：URL 必须以主机和可选的端口（1 到 65535）结尾</translation>
    </message>
    <message>
        <source>High abort rate</source>
        <translation>中止率过高</translation>
    </message>
    <message>
        <source>Long-running payment</source>
        <translation>支付长时间未结束</translation>
    </message>
    <message>
        <source>Slow payments</source>
        <translation>支付耗时过长</translation>
    </message>
    <message>
        <source>a spreadsheet has shortened the number</source>
        <translation>该数字已被电子表格缩写</translation>
    </message>
    <message>
        <source>it has %1 characters, but an IBAN of %2 has %3</source>
        <translation>长度为 %1 个字符，而 %2 的 IBAN 应为 %3 个字符</translation>
    </message>
    <message>
        <source>its check digits are wrong</source>
        <translation>校验位错误</translation>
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
        <source>unknown encoding "%1"</source>
        <translation>未知的编码“%1”</translation>
    </message>
    <message>
        <source>the text is not valid %1</source>
        <translation>文本不是有效的 %1</translation>
    </message>
    <message>
        <source>%1; save the file as UTF-8</source>
        <translation>%1；请将文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>the amount is too large</source>
        <translation>金额太大</translation>
    </message>
    <message>
        <source>"%1" is not a number of at most 18 digits, such as 120.50</source>
        <translation>“%1”不是最多 18 位的数字（如 120.50）</translation>
    </message>
    <message>
        <source>%1 is ambiguous: write %2 or %3</source>
        <translation>%1 有歧义：请写 %2 或 %3</translation>
    </message>
    <message>
        <source>%1 has more decimals than %2 allows (%3), and nothing is rounded</source>
        <translation>%1 的小数位数超过 %2 允许的位数（%3），系统不做舍入</translation>
    </message>
    <message>
        <source>the disk is full; free some space</source>
        <translation>磁盘已满；请腾出空间</translation>
    </message>
    <message>
        <source>the disk quota is exceeded; delete some files or request a larger quota</source>
        <translation>已超出磁盘配额；请删除部分文件或申请更大的配额</translation>
    </message>
    <message>
        <source>the file size limit of this process is exceeded; raise it (ulimit -f, or LimitFSIZE= for a service)</source>
        <translation>已超出本进程的文件大小限制；请提高该限制（ulimit -f，或服务的 LimitFSIZE=）</translation>
    </message>
    <message>
        <source>Pay although the name differs</source>
        <translation>姓名不符，仍然支付</translation>
    </message>
    <message>
        <source>Also pay suspected duplicates</source>
        <translation>同时支付疑似重复的行</translation>
    </message>
    <message>
        <source>Also pay rows that are listed twice</source>
        <translation>同时支付重复列出的行</translation>
    </message>
    <message>
        <source>Also pay rows that look like totals</source>
        <translation>同时支付疑似合计的行</translation>
    </message>
    <message>
        <source>Read the cells as they stand</source>
        <translation>按单元格现有位置读取</translation>
    </message>
    <message>
        <source>Accept the zeros</source>
        <translation>接受这些零值</translation>
    </message>
    <message>
        <source>Read the numbers as major units</source>
        <translation>将数字按主单位读取</translation>
    </message>
    <message>
        <source>Ignore the column</source>
        <translation>忽略此列</translation>
    </message>
    <message>
        <source>Ignore the title</source>
        <translation>忽略此标题</translation>
    </message>
    <message>
        <source>Accept a price of zero</source>
        <translation>接受零价格</translation>
    </message>
    <message>
        <source>Accept the unusual price</source>
        <translation>接受异常价格</translation>
    </message>
    <message>
        <source>Pay the same amounts again</source>
        <translation>再次支付相同金额</translation>
    </message>
    <message>
        <source>Settle although the holders differ</source>
        <translation>持有人不同，仍然交收</translation>
    </message>
    <message>
        <source>Load the weaker rules</source>
        <translation>加载更宽松的规则</translation>
    </message>
    <message>
        <source>Make another payment</source>
        <translation>再支付一笔</translation>
    </message>
    <message>
        <source>Allow opposite outcomes for unrelated transactions with the same name</source>
        <translation>允许同名但无关的事务得到相反的结果</translation>
    </message>
    <message>
        <source>Also pay rows that were cancelled</source>
        <translation>同时支付已取消的行</translation>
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
        <source>a node name must have 1 to 8 characters, got "%1"</source>
        <translation>节点名称必须为 1 到 8 个字符，实际为“%1”</translation>
    </message>
    <message>
        <source>a node name may contain only letters, digits and '-', got "%1"</source>
        <translation>节点名称只能包含字母、数字和“-”，实际为“%1”</translation>
    </message>
    <message>
        <source>an XID must have 40 hexadecimal digits (32 in an older cluster), got "%1"</source>
        <translation>XID 必须为 40 位十六进制数字（旧版集群为 32 位），实际为“%1”</translation>
    </message>
    <message>
        <source>"%1" is not a valid XID</source>
        <translation>“%1”不是有效的 XID</translation>
    </message>
    <message>
        <source>"%1" is neither an ISIN nor a code of up to 11 letters, digits, full stops and hyphens</source>
        <translation>“%1”既不是 ISIN，也不是由最多 11 个字母、数字、句点和连字符组成的代码</translation>
    </message>
    <message>
        <source>the ISIN %1 has a wrong check digit</source>
        <translation>ISIN %1 的校验位有误</translation>
    </message>
    <message>
        <source>%1 looks like an ISIN that lacks a digit</source>
        <translation>%1 像是少了一位数字的 ISIN</translation>
    </message>
    <message>
        <source>%1 would be mistaken for a currency or a number; add its exchange, as in 600519.SH or AMD.US</source>
        <translation>%1 会被误认为币种或数字；请加上交易所后缀，如 600519.SH 或 AMD.US</translation>
    </message>
    <message>
        <source>an instrument can have 0 to %1 decimals</source>
        <translation>证券的小数位数必须为 0 到 %1</translation>
    </message>
    <message>
        <source>an instrument is written as its code and its decimals, such as DE0007164600:0</source>
        <translation>证券应写成代码加小数位数，如 DE0007164600:0</translation>
    </message>
    <message>
        <source>the currency %1 is obsolete and was replaced by %2</source>
        <translation>币种 %1 已停用，由 %2 取代</translation>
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
        <source>the file already exists</source>
        <translation>文件已存在</translation>
    </message>
    <message>
        <source>no program is reading from this pipe</source>
        <translation>没有程序在读取此管道</translation>
    </message>
    <message>
        <source>cannot start %1: %2</source>
        <translation>无法启动 %1：%2</translation>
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
        <source>time zone: '%1' is unknown; use a name such as Europe/Berlin or UTC, and check that the package tzdata is installed</source>
        <translation>时区：未知的 '%1'；请使用 Europe/Berlin 或 UTC 这样的名称，并确认已安装 tzdata 软件包</translation>
    </message>
    <message>
        <source>%1; if thousands are meant, write %2</source>
        <translation>%1；若指千位，请写 %2</translation>
    </message>
    <message>
        <source>a limit of 0 is ambiguous; enter "none" for no limit, or an amount above 0</source>
        <translation>限额为 0 有歧义；不设限额请输入“none”，否则请输入大于 0 的金额</translation>
    </message>
    <message>
        <source>the request was interrupted and may have taken effect; its retry failed: %1</source>
        <translation>请求被中断，可能已生效；重试失败：%1</translation>
    </message>
    <message>
        <source>the daemon at %1 has API level %2, but this client needs level %3; upgrade the daemon and restart it</source>
        <translation>%1 上的守护进程的 API 级别为 %2，但此客户端需要级别 %3；请升级守护进程并重启</translation>
    </message>
    <message>
        <source>the daemon at %1 has API level %2, but this client knows only level %3; upgrade this client</source>
        <translation>%1 上的守护进程的 API 级别为 %2，但此客户端只支持级别 %3；请升级此客户端</translation>
    </message>
    <message>
        <source>the cluster at %1 did not respond, so the request was not sent</source>
        <translation>%1 上的集群没有响应，因此请求未发送</translation>
    </message>
    <message>
        <source>the response from %1 was interrupted; try again</source>
        <translation>%1 的响应已中断；请重试</translation>
    </message>
    <message>
        <source>the program is shutting down</source>
        <translation>程序正在退出</translation>
    </message>
    <message>
        <source>the program shut down before the response arrived</source>
        <translation>程序在收到响应之前已退出</translation>
    </message>
    <message>
        <source>the daemon failed during the request; check whether it took effect before you repeat it</source>
        <translation>守护进程在处理请求时发生故障；重试前请先确认请求是否已生效</translation>
    </message>
    <message>
        <source>the gateway failed during the request; check whether it took effect before you repeat it</source>
        <translation>网关在处理请求时发生故障；重试前请确认请求是否已生效</translation>
    </message>
    <message>
        <source>cannot open the directory %1</source>
        <translation>无法打开目录 %1</translation>
    </message>
    <message>
        <source>name: must be 1 to %1 bytes of UTF-8</source>
        <translation>name：必须为 1 到 %1 字节的 UTF-8 文本</translation>
    </message>
    <message>
        <source>the path is not valid UTF-8</source>
        <translation>路径不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>a context is already named %1</source>
        <translation>已有名为 %1 的连接</translation>
    </message>
    <message>
        <source>at most %1 connections can be saved; remove one first</source>
        <translation>最多可保存 %1 个连接；请先移除一个</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Indoubt</source>
        <translation>%1 由更新版本的 Indoubt 写入</translation>
    </message>
    <message>
        <source>the saved connections in %1 cannot be read; correct or delete the file</source>
        <translation>无法读取 %1 中保存的连接；请更正或删除该文件</translation>
    </message>
    <message>
        <source>no context is named %1; `indoubtctl context list` shows them</source>
        <translation>没有名为 %1 的连接；`indoubtctl context list` 可列出所有连接</translation>
    </message>
    <message>
        <source>the cluster %1 is not running; open it in the console, or run %2</source>
        <translation>集群 %1 未运行；请在控制台中打开它，或运行 %2</translation>
    </message>
    <message>
        <source>cannot decode the response from the service: %1</source>
        <translation>无法解析服务的响应：%1</translation>
    </message>
    <message>
        <source>cannot connect to the cluster at %1; is it running? (%2)</source>
        <translation>无法连接 %1 处的集群；请确认它正在运行（%2）</translation>
    </message>
    <message>
        <source>the connection to the cluster at %1 was lost, so it is unknown whether the request took effect</source>
        <translation>与 %1 处集群的连接已中断，因此不知道请求是否已生效</translation>
    </message>
    <message>
        <source>the call to %1 failed, or its response could not be decoded; a text field may not be valid UTF-8</source>
        <translation>调用 %1 失败，或无法解析其响应；某个文本字段可能不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>the call to %1 timed out; it is unknown whether it took effect</source>
        <translation>调用 %1 超时；是否已生效未知</translation>
    </message>
    <message>
        <source>there is no owner.token beside %1; give your token with --token-file or INDOUBT_TOKEN_FILE</source>
        <translation>%1 所在目录中没有 owner.token；请用 --token-file 或 INDOUBT_TOKEN_FILE 指定令牌</translation>
    </message>
    <message>
        <source>no cluster of the current user is registered at %1; check the address, or give the token with --token-file or INDOUBT_TOKEN_FILE</source>
        <translation>当前用户在 %1 没有已登记的集群；请检查地址，或通过 --token-file 或 INDOUBT_TOKEN_FILE 提供令牌</translation>
    </message>
    <message>
        <source>cannot read the token for %1: %2</source>
        <translation>无法读取 %1 的令牌：%2</translation>
    </message>
    <message>
        <source>%1 is not a loopback address, so the token was not sent; to connect with TLS, use an invitation or add --cluster FILE</source>
        <translation>%1 不是回环地址，因此未发送令牌；如需通过 TLS 连接，请使用邀请或添加 --cluster FILE</translation>
    </message>
    <message>
        <source>the process listening at %1 belongs to another user, so the token was not sent; check that your cluster is still running there</source>
        <translation>监听 %1 的进程属于其他用户，因此未发送令牌；请检查您的集群是否仍在该地址运行</translation>
    </message>
    <message>
        <source>address '%1': with a cluster file, give a gateway as HOST:PORT</source>
        <translation>地址“%1”：使用集群文件时，请以 HOST:PORT 形式指定网关</translation>
    </message>
    <message>
        <source>the services given with --connect belong to different clusters (%1 and %2); give those of one cluster</source>
        <translation>--connect 指定的服务属于不同的集群（%1 和 %2）；请指定同一集群的服务</translation>
    </message>
    <message>
        <source>%1 serves a copy of the cluster, so it is not used for failover; give only one of the addresses</source>
        <translation>%1 提供的是集群的副本，因此不用于故障转移；请只给出其中一个地址</translation>
    </message>
    <message>
        <source>%1 accepts TLS but does not respond to gRPC</source>
        <translation>%1 接受 TLS 连接，但不响应 gRPC</translation>
    </message>
    <message>
        <source>cannot connect to a gateway: %1</source>
        <translation>无法连接到网关：%1</translation>
    </message>
    <message>
        <source>the daemon returned %1 results for %2 messages</source>
        <translation>守护进程对 %2 条消息返回了 %1 个结果</translation>
    </message>
    <message>
        <source>the outcome is unknown because the payment was interrupted, and its last attempt failed: %1</source>
        <translation>支付被中断，且最后一次尝试失败，因此结果未知：%1</translation>
    </message>
    <message>
        <source>the session is being closed</source>
        <translation>会话正在关闭</translation>
    </message>
    <message>
        <source>the event feed requires a connection to one running cluster</source>
        <translation>事件流需要连接到单个正在运行的集群</translation>
    </message>
    <message>
        <source>cannot read the whole log of %1: %2</source>
        <translation>无法完整读取 %1 的日志：%2</translation>
    </message>
    <message>
        <source>%1 keeps the register of instruments, and is not up</source>
        <translation>证券登记簿由 %1 保管，但该节点未运行</translation>
    </message>
    <message>
        <source>securities need a bank with a built-in ledger</source>
        <translation>证券需要一家使用内置账本的银行</translation>
    </message>
    <message>
        <source>an instrument needs a name</source>
        <translation>证券必须有名称</translation>
    </message>
    <message>
        <source>%1 is already registered as "%2"</source>
        <translation>%1 已登记为“%2”</translation>
    </message>
    <message>
        <source>the same request was sent before with the key %1, and its outcome was never shown, so it may be paid</source>
        <translation>相同的请求此前已用幂等键 %1 发送过，且其结果从未显示，因此可能已经支付</translation>
    </message>
    <message>
        <source>this needs the built-in ledger, but %1 is an external account</source>
        <translation>此功能需要内置账本，但 %1 是外部账户</translation>
    </message>
    <message>
        <source>account '%1' not found</source>
        <translation>未找到账户“%1”</translation>
    </message>
    <message>
        <source>account %1 already exists at %2</source>
        <translation>账户 %1 已存在于 %2</translation>
    </message>
    <message>
        <source>cannot open account %1: %2</source>
        <translation>无法开立账户 %1：%2</translation>
    </message>
    <message>
        <source>this requires a running cluster</source>
        <translation>此操作需要正在运行的集群</translation>
    </message>
    <message>
        <source>this source cannot review payments</source>
        <translation>此数据源无法审核支付</translation>
    </message>
    <message>
        <source>this source cannot take payment requests from a queue</source>
        <translation>此数据源无法从队列接收支付请求</translation>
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
        <source>this cluster does not support users</source>
        <translation>此集群不支持用户管理</translation>
    </message>
    <message>
        <source>the export was interrupted</source>
        <translation>导出已中断</translation>
    </message>
    <message>
        <source>the cluster has not sent its complete state</source>
        <translation>集群尚未发送完整状态</translation>
    </message>
    <message>
        <source>the cluster has not sent its complete state: %1</source>
        <translation>集群尚未发送完整状态：%1</translation>
    </message>
    <message>
        <source>the payment was not made: the session was closed before it could be retried</source>
        <translation>支付未执行：会话在重试之前已关闭</translation>
    </message>
    <message>
        <source>%1, after %2 attempts</source>
        <translation>%1（已尝试 %2 次）</translation>
    </message>
    <message>
        <source>risk control requires a connection to one running cluster</source>
        <translation>风控需要连接到一个正在运行的集群</translation>
    </message>
    <message>
        <source>alert rules require a running cluster</source>
        <translation>告警规则需要运行中的集群</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>the connection to %1 was lost</source>
        <translation>与 %1 的连接已断开</translation>
    </message>
    <message>
        <source>the check for earlier payments timed out at %1</source>
        <translation>在 %1 检查此前的支付时超时</translation>
    </message>
    <message>
        <source>cannot open a stream to %1</source>
        <translation>无法打开到 %1 的数据流</translation>
    </message>
    <message>
        <source>%1 is not an invitation, or it was changed; use the file as it was written</source>
        <translation>%1 不是邀请文件，或已被修改；请使用原始文件</translation>
    </message>
    <message>
        <source>an invitation needs a shared cluster; its owner can run `indoubtctl cluster share HOST:PORT`</source>
        <translation>邀请需要先共享集群；所有者可以运行 `indoubtctl cluster share HOST:PORT`</translation>
    </message>
    <message>
        <source>you cannot invite yourself; ask the cluster owner or another administrator</source>
        <translation>不能邀请自己；请联系集群所有者或其他管理员</translation>
    </message>
    <message>
        <source>the user was saved, but not the invitation: %1; replace their token to get one</source>
        <translation>用户已保存，但邀请未保存：%1；更换其令牌即可获得邀请</translation>
    </message>
    <message>
        <source>the audit log is incomplete</source>
        <translation>审计日志不完整</translation>
    </message>
    <message>
        <source>statements require a connection to one running cluster</source>
        <translation>对账单功能需要连接到一个运行中的集群</translation>
    </message>
    <message>
        <source>the account has more than %1 postings on these days, which is the limit of a statement</source>
        <translation>该账户在这些日期的记账超过 %1 笔，超出了对账单的上限</translation>
    </message>
    <message>
        <source>the store has changed while it was being listed; try again</source>
        <translation>列出期间存储已发生变化；请重试</translation>
    </message>
    <message>
        <source>nothing was booked; try again</source>
        <translation>未入账任何付款；请重试</translation>
    </message>
    <message>
        <source>the summary cannot be read: %1 %2</source>
        <translation>无法读取汇总：%1 %2</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>缺失</translation>
    </message>
    <message>
        <source>the case has been corrected or closed since the request</source>
        <translation>提出请求之后，该案件已被更正或结案</translation>
    </message>
    <message>
        <source>approved by %1</source>
        <translation>由 %1 批准</translation>
    </message>
    <message>
        <source>approved by %1, but not finished yet</source>
        <translation>已由 %1 批准，但尚未完成</translation>
    </message>
    <message>
        <source>withdrawn by %1</source>
        <translation>已由 %1 撤回</translation>
    </message>
    <message>
        <source>declined by %1</source>
        <translation>已被 %1 驳回</translation>
    </message>
    <message>
        <source>the request expired because the evidence changed: %1</source>
        <translation>证据已变化，请求已失效：%1</translation>
    </message>
    <message>
        <source>no request for approval belongs to the batch %1</source>
        <translation>没有属于批次 %1 的审批请求</translation>
    </message>
    <message>
        <source>different requests have the batch id %1; answer them one by one</source>
        <translation>不同的请求使用了批次标识 %1；请逐一处理</translation>
    </message>
    <message>
        <source>it is already paid</source>
        <translation>它已支付</translation>
    </message>
    <message>
        <source>it was interrupted</source>
        <translation>操作被中断</translation>
    </message>
    <message>
        <source>They are retried automatically within seconds.</source>
        <translation>几秒内将自动重试。</translation>
    </message>
    <message>
        <source>1 payment will fail when the vote timeout expires at %1.</source>
        <translation>%1 的投票超时后，1 笔支付将失败。</translation>
    </message>
    <message>
        <source>%1 payments will fail when the vote timeout expires at %2.</source>
        <translation>%2 的投票超时后，%1 笔支付将失败。</translation>
    </message>
    <message>
        <source>1 payment will be decided when the vote timeout expires at %1.</source>
        <translation>%1 投票超时后，将对 1 笔支付作出决定。</translation>
    </message>
    <message>
        <source>%1 payments will be decided when the vote timeout expires at %2.</source>
        <translation>%2 投票超时后，将对 %1 笔支付作出决定。</translation>
    </message>
    <message>
        <source>check the disks</source>
        <translation>检查磁盘</translation>
    </message>
    <message>
        <source>check the disk of %1</source>
        <translation>检查 %1 的磁盘</translation>
    </message>
    <message>
        <source>run `indoubtctl doctor`, because %1 cannot start as it is</source>
        <translation>运行 `indoubtctl doctor`，因为 %1 目前无法启动</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>重启：%1</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>恢复：%1</translation>
    </message>
    <message>
        <source>check host %1 and the network</source>
        <translation>检查主机 %1 和网络</translation>
    </message>
    <message>
        <source>check the service or database</source>
        <translation>检查服务或数据库</translation>
    </message>
    <message>
        <source>restore a majority of etcd's members, and the network to them</source>
        <translation>恢复 etcd 的多数成员及其网络连接</translation>
    </message>
    <message>
        <source>check %1 and the network</source>
        <translation>检查 %1 和网络</translation>
    </message>
    <message>
        <source>query %1 again</source>
        <translation>重新查询 %1</translation>
    </message>
    <message>
        <source>release the message</source>
        <translation>放行该消息</translation>
    </message>
    <message>
        <source>restore the link</source>
        <translation>恢复链路</translation>
    </message>
    <message>
        <source>resolve the payment that holds the lock</source>
        <translation>处置持有该锁的支付</translation>
    </message>
    <message>
        <source>retry the delivery</source>
        <translation>重试送达</translation>
    </message>
    <message>
        <source>close each case once its decision is known</source>
        <translation>决定已知后逐笔结案</translation>
    </message>
    <message>
        <source>close each case</source>
        <translation>逐笔结案</translation>
    </message>
    <message>
        <source>correct the data, then forget the branch</source>
        <translation>更正数据，然后清除该分支</translation>
    </message>
    <message>
        <source>close each case once the branch has received the decision</source>
        <translation>分支收到决定后逐笔结案</translation>
    </message>
    <message>
        <source>close each case as paid or unpaid</source>
        <translation>逐笔按已支付或未支付结案</translation>
    </message>
    <message>
        <source>resolve each payment on the Desk</source>
        <translation>在处置台逐笔处置</translation>
    </message>
    <message>
        <source>check the current state of each payment</source>
        <translation>查看每笔支付的当前状态</translation>
    </message>
    <message>
        <source>open a payment's timeline to find the delay</source>
        <translation>打开一笔支付的时间线，查找延迟环节</translation>
    </message>
    <message>
        <source>check the subscription and its publisher</source>
        <translation>检查该订阅及其发布程序</translation>
    </message>
    <message>
        <source>review the matching payments</source>
        <translation>查看匹配的支付</translation>
    </message>
    <message>
        <source>remove the fault</source>
        <translation>移除该故障</translation>
    </message>
    <message>
        <source>remove the %1 faults</source>
        <translation>移除这 %1 个故障</translation>
    </message>
    <message>
        <source>%1, then %2</source>
        <translation>%1，然后%2</translation>
    </message>
    <message>
        <source>No later payment has shown a recovery, so the problem may persist.</source>
        <translation>此后没有支付表明已恢复，问题可能仍然存在。</translation>
    </message>
    <message>
        <source>No action needed.</source>
        <translation>无需操作。</translation>
    </message>
    <message>
        <source>release the lock in the database</source>
        <translation>在数据库中释放该锁</translation>
    </message>
    <message>
        <source>They finish when the vote timeout expires at %1.</source>
        <translation>%1 投票超时后，这些支付将自动结束。</translation>
    </message>
    <message>
        <source>claimed by %1</source>
        <translation>已由 %1 认领</translation>
    </message>
    <message>
        <source>a request from %1 is awaiting approval</source>
        <translation>%1 的申请正在等待审批</translation>
    </message>
    <message>
        <source>no response from %1</source>
        <translation>%1 无响应</translation>
    </message>
    <message>
        <source>its amount is unknown, so the worst case cannot be shown</source>
        <translation>其金额未知，因此无法显示最坏情况</translation>
    </message>
    <message>
        <source>safe</source>
        <translation>安全</translation>
    </message>
    <message>
        <source>to be forced</source>
        <translation>将强制</translation>
    </message>
    <message>
        <source>to be corrected</source>
        <translation>将更正</translation>
    </message>
    <message>
        <source>to be kept</source>
        <translation>将保留</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>already done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Unless they are cancelled, the schedule may pay %1 of them again by itself, and their senders can repeat all.</source>
        <translation>除非将其取消，否则其中 %1 笔可能由预约自动再次支付，且发送方可以重复所有请求。</translation>
    </message>
    <message>
        <source>Worst case, if every unknown decision is %1: heuristic damage of %2.</source>
        <translation>最坏情况（所有未知的决定均为 %1）：启发式不一致 %2。</translation>
    </message>
    <message>
        <source>Correcting entries of %1 will be booked.</source>
        <translation>将记入 %1 的更正分录。</translation>
    </message>
    <message>
        <source>%1 will stay paid without a decision to commit.</source>
        <translation>%1 将在没有提交决定的情况下保持已支付。</translation>
    </message>
    <message>
        <source>%1 will stay unpaid without a decision to abort.</source>
        <translation>%1 将在没有中止决定的情况下保持未支付。</translation>
    </message>
    <message>
        <source>already finished with the result %1</source>
        <translation>已结束，结果为%1</translation>
    </message>
    <message>
        <source>the preview was cancelled</source>
        <translation>预览已取消</translation>
    </message>
    <message>
        <source>the evidence has changed since the preview; review this payment again</source>
        <translation>预览之后证据已变化；请重新复核这笔支付</translation>
    </message>
    <message>
        <source>approval is no longer required; review this payment again</source>
        <translation>已不再需要审批；请重新复核这笔支付</translation>
    </message>
    <message>
        <source>stopped because %1</source>
        <translation>已停止，因为%1</translation>
    </message>
    <message>
        <source>the intent is logged, and the cluster completes it unless the evidence changes. %1</source>
        <translation>意图已记入日志，只要证据不变，集群就会完成它。%1</translation>
    </message>
    <message>
        <source>closed as paid</source>
        <translation>已按已支付结案</translation>
    </message>
    <message>
        <source>closed as unpaid</source>
        <translation>已按未支付结案</translation>
    </message>
    <message>
        <source>forced to %1</source>
        <translation>已强制 %1</translation>
    </message>
    <message>
        <source>committed without forcing</source>
        <translation>已提交，未强制</translation>
    </message>
    <message>
        <source>rolled back without forcing</source>
        <translation>已回滚，未强制</translation>
    </message>
    <message>
        <source>no new attempt can be paid; only the forced rollback awaits approval</source>
        <translation>新的尝试不会再被支付；仅强制回滚仍待审批</translation>
    </message>
    <message>
        <source>nothing changes until another user approves it</source>
        <translation>在另一位用户批准之前不会有任何更改</translation>
    </message>
    <message>
        <source>the cluster is not responding</source>
        <translation>集群无响应</translation>
    </message>
    <message>
        <source>%1; %2 acted first: %3</source>
        <translation>%1；%2 已先行操作：%3</translation>
    </message>
    <message>
        <source>it had already committed</source>
        <translation>此前已提交</translation>
    </message>
    <message>
        <source>it had already aborted</source>
        <translation>此前已中止</translation>
    </message>
    <message>
        <source>it had already aborted: %1</source>
        <translation>此前已中止：%1</translation>
    </message>
    <message>
        <source>not attempted</source>
        <translation>未执行</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>partly done</source>
        <translation>部分完成</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>state changed</source>
        <translation>状态已变化</translation>
    </message>
    <message>
        <source>sent for approval</source>
        <translation>已提交审批</translation>
    </message>
    <message>
        <source>already committed</source>
        <translation>已提交，无需操作</translation>
    </message>
    <message>
        <source>already aborted</source>
        <translation>已中止，无需操作</translation>
    </message>
    <message>
        <source>nothing to retry: no branch is in doubt, and no decision is undelivered</source>
        <translation>无需重试：没有存疑的分支，也没有未送达的决定</translation>
    </message>
    <message>
        <source>the decision can be delivered once %1 can be reached</source>
        <translation>%1 可达后即可送达决定</translation>
    </message>
    <message>
        <source>not claimed</source>
        <translation>未被认领</translation>
    </message>
    <message>
        <source>already claimed by you</source>
        <translation>已由您认领</translation>
    </message>
    <message>
        <source>a branch was ended outside Indoubt: review this payment individually</source>
        <translation>有分支在 Indoubt 之外被结束：请单独核查这笔支付</translation>
    </message>
    <message>
        <source>a branch was forced, and the payment has not finished</source>
        <translation>有分支被强制，且支付尚未结束</translation>
    </message>
    <message>
        <source>a branch was forced, and the case has yet to be closed</source>
        <translation>有分支被强制，尚待结案</translation>
    </message>
    <message>
        <source>forced against the decision, %1</source>
        <translation>强制结果与决定 %1 相悖</translation>
    </message>
    <message>
        <source>forced in line with the decision, %1</source>
        <translation>强制结果与决定 %1 一致</translation>
    </message>
    <message>
        <source>external accounts have not confirmed the outcome; the branch retries automatically</source>
        <translation>外部账户尚未确认结果；分支会自动重试</translation>
    </message>
    <message>
        <source>filter: specify which payments, for example state:in-doubt</source>
        <translation>筛选条件：请指定支付范围，例如 state:in-doubt</translation>
    </message>
    <message>
        <source>the search for payments was cancelled</source>
        <translation>查找支付已取消</translation>
    </message>
    <message>
        <source>the finished payments could not be counted</source>
        <translation>无法统计已结束的支付</translation>
    </message>
    <message>
        <source>"%1" is not a percentage from 0 to 100 with at most four decimals, such as 4.25</source>
        <translation>“%1”不是 0 到 100 之间、最多四位小数的百分比（例如 4.25）</translation>
    </message>
    <message>
        <source>specify today or a later date as YYYY-MM-DD, such as %1</source>
        <translation>请按 YYYY-MM-DD 格式指定今天或之后的日期，例如 %1</translation>
    </message>
    <message>
        <source>the state of the loan is unknown: %1</source>
        <translation>贷款状态未知：%1</translation>
    </message>
    <message>
        <source>the state of the loan is unknown, because %1 is unreachable</source>
        <translation>%1 不可达，因此贷款状态未知</translation>
    </message>
    <message>
        <source>the balance of the account %1 is unknown</source>
        <translation>账户 %1 的余额未知</translation>
    </message>
    <message>
        <source>there is no loan "%1"; `indoubtctl loan list` shows all loans</source>
        <translation>没有贷款“%1”；`indoubtctl loan list` 可列出所有贷款</translation>
    </message>
    <message>
        <source>overdue</source>
        <translation>已逾期</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>planned</source>
        <translation>已计划</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>annual rate</source>
        <translation>年利率</translation>
    </message>
    <message>
        <source>payout date</source>
        <translation>放款日期</translation>
    </message>
    <message>
        <source>day: "%1" is not today, yesterday or a date such as 2026-11-20</source>
        <translation>日期：“%1”不是 today、yesterday 或 2026-11-20 这样的日期</translation>
    </message>
    <message>
        <source>day: %1 is in the future</source>
        <translation>日期：%1 尚未到来</translation>
    </message>
    <message>
        <source>the books would be incomplete, because %1 is down or unreachable</source>
        <translation>%1 已宕机或不可达，账簿将不完整</translation>
    </message>
    <message>
        <source>the first day, %1, is after the last day, %2</source>
        <translation>起始日 %1 晚于截止日 %2</translation>
    </message>
    <message>
        <source>Credits exceed debits by %1.</source>
        <translation>贷方比借方多 %1。</translation>
    </message>
    <message>
        <source>Debits exceed credits by %1.</source>
        <translation>借方比贷方多 %1。</translation>
    </message>
    <message>
        <source>Payment %1 had been posted by only some of its banks, or had heuristic damage.</source>
        <translation>付款 %1 当时只在部分银行入账，或存在启发式不一致。</translation>
    </message>
    <message>
        <source>Further such payments: %1.</source>
        <translation>另有 %1 笔这样的付款。</translation>
    </message>
    <message>
        <source>Debits equal credits.</source>
        <translation>借贷平衡。</translation>
    </message>
    <message>
        <source>A payment had not been posted by all of its banks, or had heuristic damage.</source>
        <translation>当时有付款尚未在所有银行入账，或存在启发式不一致。</translation>
    </message>
    <message>
        <source>External accounts are not included.</source>
        <translation>不含外部账户。</translation>
    </message>
    <message>
        <source>The day is not over.</source>
        <translation>当天尚未结束。</translation>
    </message>
    <message>
        <source>Days follow the daemon's local time.</source>
        <translation>日期以守护进程的本地时间为准。</translation>
    </message>
    <message>
        <source>The time zone is %1.</source>
        <translation>时区为 %1。</translation>
    </message>
    <message>
        <source>the journal would have more than %1 rows; choose a shorter period</source>
        <translation>日记账将超过 %1 行；请缩短期间</translation>
    </message>
    <message>
        <source>the files together exceed the limit of %1 MiB</source>
        <translation>这些文件的总大小超过 %1 MiB 的上限</translation>
    </message>
    <message>
        <source>%1, not for %2 (%3); if the bank uses another number, specify it (--bank-account)</source>
        <translation>%1，而不是 %2（%3）；如果银行使用其他账号，请指定该账号（--bank-account）</translation>
    </message>
    <message>
        <source>the statement has %1 differences, and the limit is %2; nothing was recorded. Check the account, or list them with --dry-run</source>
        <translation>对账单有 %1 处差异，上限为 %2；未记录任何内容。请检查账户，或用 --dry-run 列出差异</translation>
    </message>
    <message>
        <source>day: the account was not opened until %1</source>
        <translation>日期：该账户直到 %1 才开立</translation>
    </message>
    <message>
        <source>"%1" is not the letter, name or BIC of exactly one bank of this cluster</source>
        <translation>“%1”不能唯一对应此集群中某家银行的字母、名称或 BIC</translation>
    </message>
    <message>
        <source>the accounts of %1 are external; open the account in that service or database</source>
        <translation>%1 的账户是外部账户；请在相应的服务或数据库中开户</translation>
    </message>
    <message>
        <source>%1: must be 1 to %2 bytes</source>
        <translation>%1：须为 1 到 %2 字节</translation>
    </message>
    <message>
        <source>the opening balance must not be negative</source>
        <translation>期初余额不能为负数</translation>
    </message>
    <message>
        <source>%1: the opening balance is zero</source>
        <translation>%1：期初余额为零</translation>
    </message>
    <message>
        <source>%1 would be mistaken for an internal account of a bank</source>
        <translation>%1 会被误认为银行的内部账户</translation>
    </message>
    <message>
        <source>account %1 is listed twice</source>
        <translation>账户 %1 列出了两次</translation>
    </message>
    <message>
        <source>node %1 is not up, so the existing accounts cannot be checked</source>
        <translation>节点 %1 未运行，无法核对现有账户</translation>
    </message>
    <message>
        <source>account %1 already exists with another bank, holder or currency</source>
        <translation>账户 %1 已存在，但银行、户名或币种不同</translation>
    </message>
    <message>
        <source>the sum of the opening balances is too large</source>
        <translation>期初余额的总和过大</translation>
    </message>
    <message>
        <source>bank %1: %2. Accounts opened at other banks: %3. A second attempt opens only the missing ones</source>
        <translation>银行 %1：%2。已在其他银行开立的账户：%3。再次尝试只会开立缺少的账户</translation>
    </message>
    <message>
        <source>No account is new.</source>
        <translation>没有新账户。</translation>
    </message>
    <message>
        <source>New accounts: %1. Their opening balances total %2.</source>
        <translation>新账户：%1 个。期初余额合计 %2。</translation>
    </message>
    <message>
        <source>%1 Existing accounts, which keep their balances: %2.</source>
        <translation>%1已有账户（余额不变）：%2 个。</translation>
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
        <source>no built-in ledger has it; to open it there, specify its participant with a BIC or a mapping file</source>
        <translation>内置账本中没有该账户；如需在内置账本中开户，请用 BIC 或映射文件指定其参与者</translation>
    </message>
    <message>
        <source>it is an alias of %1, which is not at bank %2</source>
        <translation>它是 %1 的别名，而该账户不在银行 %2</translation>
    </message>
    <message>
        <source>it looks like an IBAN, but %1; if it is not an IBAN, specify its bank</source>
        <translation>看起来像 IBAN，但%1；如果不是 IBAN，请指定其银行</translation>
    </message>
    <message>
        <source>the file has accounts with this number at several banks (%1); specify the bank here too</source>
        <translation>文件中有多家银行的账户使用此账号（%1）；请在此处也指定银行</translation>
    </message>
    <message>
        <source>it may mean the alias %1; write the phone number with + and its country code</source>
        <translation>它可能是别名 %1；请在电话号码前写上 + 和国家代码</translation>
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
        <source>the accounts of %1 are external, so the result cannot be predicted</source>
        <translation>%1 使用外部账户，因此无法预测结果</translation>
    </message>
    <message>
        <source>the banks' clearing accounts could not be read</source>
        <translation>无法读取各银行的清算账户</translation>
    </message>
    <message>
        <source>depending on the earlier rows, the risk rules may hold or reject it</source>
        <translation>视前面各行的结果，风控规则可能将其转为待审核或拒绝</translation>
    </message>
    <message>
        <source>the bank does not permit this payment</source>
        <translation>银行不允许这笔支付</translation>
    </message>
    <message>
        <source>it is paid only if another user releases it</source>
        <translation>须由另一位用户放行后才会支付</translation>
    </message>
    <message>
        <source>node %1 is unreachable, so the result cannot be predicted</source>
        <translation>节点 %1 不可达，因此无法预测结果</translation>
    </message>
    <message>
        <source>node %1 is not up, so the result cannot be predicted</source>
        <translation>节点 %1 未运行，无法预测结果</translation>
    </message>
    <message>
        <source>it may not be due until %1; to schedule it, map that column to execution_date with --map</source>
        <translation>该笔支付可能到 %1 才到期；如需预约，请用 --map 将该列映射为 execution_date</translation>
    </message>
    <message>
        <source>the execution time %1 may be in the future, and payments can be scheduled only by date; import the file again after that time, or remove the time to pay now</source>
        <translation>执行时间 %1 可能尚未到，而支付只能按日期预约；请在该时间之后重新导入，或删除时间以立即支付</translation>
    </message>
    <message>
        <source>the same row of the same file, imported with another column mapping</source>
        <translation>同一文件的同一行，曾以另一种列映射导入</translation>
    </message>
    <message>
        <source>suspected duplicate: %1</source>
        <translation>疑似重复：%1</translation>
    </message>
    <message>
        <source>still scheduled for %1, although this file says not to pay it; to cancel it: %2</source>
        <translation>此文件表示不支付，但它仍预约于 %1 执行；取消命令：%2</translation>
    </message>
    <message>
        <source>cannot check whether the file was already paid, so nothing was paid: %1</source>
        <translation>无法检查该文件是否已支付，因此未支付任何款项：%1</translation>
    </message>
    <message>
        <source>no response (%1); importing the file again is safe</source>
        <translation>无响应（%1）；可以安全地重新导入该文件</translation>
    </message>
    <message>
        <source>paid before</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>not decided yet; see `%1`</source>
        <translation>尚未决定；请查看 `%1`</translation>
    </message>
    <message>
        <source>cannot open accounts at %1: %2</source>
        <translation>无法在 %1 开立账户：%2</translation>
    </message>
    <message>
        <source>the import was stopped before this row; import the file again to pay it</source>
        <translation>导入在此行之前已停止；重新导入该文件即可支付</translation>
    </message>
    <message>
        <source>no response for %1 s; importing the file again is safe</source>
        <translation>%1 秒无响应；可以安全地重新导入该文件</translation>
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
        <source>unknown participant "%1"; the participants are %2</source>
        <translation>未知参与者“%1”；可用参与者：%2</translation>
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
        <source>"%1" is not a valid BIC (8 or 11 characters)</source>
        <translation>“%1”不是有效的 BIC（8 或 11 个字符）</translation>
    </message>
    <message>
        <source>the account belongs to %1 (%2)</source>
        <translation>该账户属于 %1（%2）</translation>
    </message>
    <message>
        <source>the account belongs to %1, and %2 holds another account</source>
        <translation>该账户属于 %1，而 %2 持有另一个账户</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>time: %1 looks like a date, not like seconds since 1970; write dates as 2026-11-20 or 2026-11-20T09:15:30Z</source>
        <translation>time：%1 像是日期，而不是自 1970 年起的秒数；请将日期写成 2026-11-20 或 2026-11-20T09:15:30Z</translation>
    </message>
    <message>
        <source>%1: expected %2, but found "%3"</source>
        <translation>%1：应为%2，实际为“%3”</translation>
    </message>
    <message>
        <source>1, 0 or an empty cell</source>
        <translation>1、0 或空单元格</translation>
    </message>
    <message>
        <source>a time such as 2026-11-20T09:15:30Z, or seconds since 1970</source>
        <translation>时间（如 2026-11-20T09:15:30Z）或自 1970 年起的秒数</translation>
    </message>
    <message>
        <source>a complete account number</source>
        <translation>完整的账号</translation>
    </message>
    <message>
        <source>a currency code such as EUR</source>
        <translation>货币代码（如 EUR）</translation>
    </message>
    <message>
        <source>an amount that is not negative</source>
        <translation>非负的金额</translation>
    </message>
    <message>
        <source>it has the UETR of the payment on %1</source>
        <translation>它的 UETR 与%1的支付相同</translation>
    </message>
    <message>
        <source>it repeats the payment on %1</source>
        <translation>它与%1的支付重复</translation>
    </message>
    <message>
        <source>no mapping covers the title "%1"</source>
        <translation>没有映射涵盖标题“%1”</translation>
    </message>
    <message>
        <source>no mapping covers the column "%1"</source>
        <translation>没有映射涵盖列“%1”</translation>
    </message>
    <message>
        <source>paused: %1 payments are undecided; traffic resumes when one of them is decided</source>
        <translation>已暂停：%1 笔支付尚未决定；其中一笔得到决定后即恢复发送</translation>
    </message>
    <message>
        <source>limited to one payment a second: %1 payments are decided but not yet posted at every participant</source>
        <translation>已限速为每秒一笔：%1 笔支付已决定，但尚未在所有参与者处入账</translation>
    </message>
    <message>
        <source>generated traffic needs the built-in ledger, but every participant has external accounts</source>
        <translation>生成流量需要内置账本，但所有参与者都使用外部账户</translation>
    </message>
    <message>
        <source>indoubtd could not examine the directory: %1</source>
        <translation>indoubtd 无法检查该目录：%1</translation>
    </message>
    <message>
        <source>If your token is in another file, name it.</source>
        <translation>如果令牌在其他文件中，请指定该文件。</translation>
    </message>
    <message>
        <source>Otherwise, check the hosts.</source>
        <translation>否则，请检查各主机。</translation>
    </message>
    <message>
        <source>If the daemon was started with --hidden or --listen, name its address.</source>
        <translation>如果守护进程以 --hidden 或 --listen 启动，请指定其地址。</translation>
    </message>
    <message>
        <source>Otherwise, restart it, which creates its socket and its token again.</source>
        <translation>否则，请重启它，以重新创建其套接字和令牌。</translation>
    </message>
    <message>
        <source>a daemon runs here, but cannot be asked: %1</source>
        <translation>此处有守护进程在运行，但无法向其查询：%1</translation>
    </message>
    <message>
        <source>Otherwise, nothing can be done. The node's snapshot covers the damage, so it keeps working.</source>
        <translation>否则无法补救。节点的快照已包含无法读取的记录的内容，因此它可以继续工作。</translation>
    </message>
    <message>
        <source>the unreadable records, for statements and the audit log</source>
        <translation>对账单和审计日志所需的、无法读取的记录</translation>
    </message>
    <message>
        <source>the records from the first unreadable one on, if there is one and no other log proves them</source>
        <translation>从第一条无法读取的记录（如有）开始、且没有其他日志能证明的记录</translation>
    </message>
    <message>
        <source>Stop the node's host, and read its own log there.</source>
        <translation>请停止该节点的主机，并在那里读取节点自己的日志。</translation>
    </message>
    <message>
        <source>Force the outcome of each blocked payment, and compensate each unproved booking.</source>
        <translation>请强制决定每笔阻塞支付的结果，并补偿每笔未经证明的入账。</translation>
    </message>
    <message>
        <source>the bookings that no log proves</source>
        <translation>没有日志能证明的入账</translation>
    </message>
    <message>
        <source>the cluster's data directory %1 is not on this machine; run this command on the cluster's machine</source>
        <translation>集群的数据目录 %1 不在本机上；请在集群所在的机器上运行此命令</translation>
    </message>
    <message>
        <source>cannot create a temporary directory for the logs; check TMPDIR: %1</source>
        <translation>无法为日志创建临时目录；请检查 TMPDIR：%1</translation>
    </message>
    <message>
        <source>%1 has no logs; start the cluster there once</source>
        <translation>%1 中没有日志；请先在该目录启动一次集群</translation>
    </message>
    <message>
        <source>the logs in %1 are not intact; see `%2`, and repair them first</source>
        <translation>%1 中的日志不完整；请查看 `%2` 并先修复</translation>
    </message>
    <message>
        <source>this cluster was created by the first release and has no identity, so it cannot run on several hosts</source>
        <translation>此集群由首个版本创建，没有集群标识，因此无法在多台主机上运行</translation>
    </message>
    <message>
        <source>a cluster whose coordinators run on its banks cannot move</source>
        <translation>协调者运行在银行节点上的集群无法迁移</translation>
    </message>
    <message>
        <source>protocol: cannot be changed from %1 to %2, which keeps its decisions elsewhere</source>
        <translation>协议：无法从 %1 改为 %2，后者将决定保存在别处</translation>
    </message>
    <message>
        <source>this %1 cluster must keep its number of coordinators, which is %2, but these hosts run %3</source>
        <translation>此 %1 集群必须保持 %2 个协调者，但这些主机将运行 %3 个</translation>
    </message>
    <message>
        <source>some paxos-commit payments are still open; let them finish before you add coordinators</source>
        <translation>仍有 paxos-commit 支付未结束；请等它们结束后再添加协调者</translation>
    </message>
    <message>
        <source>the log of %1 cannot be copied</source>
        <translation>无法复制 %1 的日志</translation>
    </message>
    <message>
        <source>cannot create %1: %2</source>
        <translation>无法创建 %1：%2</translation>
    </message>
    <message>
        <source>this cluster has already moved to %1</source>
        <translation>此集群已迁移到 %1</translation>
    </message>
    <message>
        <source>a cluster is running on %1; stop it first</source>
        <translation>%1 上有集群正在运行；请先停止它</translation>
    </message>
    <message>
        <source>%1 is not the data directory of a cluster in one process, or this version has not run on it yet</source>
        <translation>%1 不是单进程集群的数据目录，或此版本尚未在其上运行过</translation>
    </message>
    <message>
        <source>the directory %1 is not empty and will not be overwritten; specify a new or empty directory</source>
        <translation>目录 %1 不是空目录，不会被覆盖；请指定新目录或空目录</translation>
    </message>
    <message>
        <source>a password needs a postgresql://, mysql:// or mariadb:// address</source>
        <translation>密码需要 postgresql://、mysql:// 或 mariadb:// 地址</translation>
    </message>
    <message>
        <source>the address already names a password file</source>
        <translation>地址中已指定密码文件</translation>
    </message>
    <message>
        <source>the password contains a line break</source>
        <translation>密码中含有换行符</translation>
    </message>
    <message>
        <source>%1 is a backup, which cannot be changed</source>
        <translation>%1 是备份，无法更改</translation>
    </message>
    <message>
        <source>%1 belongs to one host; use the directory that `indoubtctl cluster init` created</source>
        <translation>%1 属于单台主机；请使用 `indoubtctl cluster init` 创建的目录</translation>
    </message>
    <message>
        <source>%1 is not the directory of a cluster, or the cluster has not been started since its upgrade</source>
        <translation>%1 不是集群的目录，或该集群升级后尚未启动过</translation>
    </message>
    <message>
        <source>"%1" is not a day; use today, yesterday or a date such as %2</source>
        <translation>“%1”不是日期；请使用 today、yesterday 或 %2 这样的日期</translation>
    </message>
    <message>
        <source>%1 has not begun; today is %2</source>
        <translation>%1 尚未开始；今天是 %2</translation>
    </message>
    <message>
        <source>%1 is before the year 2000</source>
        <translation>%1 早于 2000 年</translation>
    </message>
    <message>
        <source>amount credited</source>
        <translation>入账金额</translation>
    </message>
    <message>
        <source>amount paid</source>
        <translation>支付金额</translation>
    </message>
    <message>
        <source>securities</source>
        <translation>证券</translation>
    </message>
    <message>
        <source>fees</source>
        <translation>手续费</translation>
    </message>
    <message>
        <source>interest included</source>
        <translation>所含利息</translation>
    </message>
    <message>
        <source>fees included</source>
        <translation>所含手续费</translation>
    </message>
    <message>
        <source>Later refunds and returns</source>
        <translation>之后的退款和退汇</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>经过</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>sent back to the payer</source>
        <translation>已退回付款方</translation>
    </message>
    <message>
        <source>paid to the payee</source>
        <translation>已付给收款方</translation>
    </message>
    <message>
        <source>%1, not confirmed</source>
        <translation>%1，未确认</translation>
    </message>
    <message>
        <source>Money was sent back later, as listed below.</source>
        <translation>之后有资金被退回，详见下表。</translation>
    </message>
    <message>
        <source>an XA transaction has no payer or payee</source>
        <translation>XA 事务没有付款方或收款方</translation>
    </message>
    <message>
        <source>only a paid payment can be confirmed</source>
        <translation>只有已支付的支付才能出具确认书</translation>
    </message>
    <message>
        <source>not every bank has booked the payment yet</source>
        <translation>尚有银行未对该支付记账</translation>
    </message>
    <message>
        <source>an outcome of the payment was forced; close its case first</source>
        <translation>该支付的结果曾被强制；请先结案</translation>
    </message>
    <message>
        <source>the payment's details are not known</source>
        <translation>该支付的详情未知</translation>
    </message>
    <message>
        <source>this payment only reserves the money; confirm its capture instead</source>
        <translation>该支付只是冻结资金；请改为确认其请款</translation>
    </message>
    <message>
        <source>this payment only releases reserved money</source>
        <translation>该支付只是释放冻结的资金</translation>
    </message>
    <message>
        <source>this payment credits no account of the payee</source>
        <translation>该支付没有记入收款方的任何账户</translation>
    </message>
    <message>
        <source>a later refund or return could be missing from the confirmation, because the payment's history is incomplete</source>
        <translation>该支付的历史不完整，确认书可能遗漏之后的退款或退汇</translation>
    </message>
    <message>
        <source>Payment confirmation for the payer</source>
        <translation>支付确认书（付款方）</translation>
    </message>
    <message>
        <source>Payment confirmation for the payee</source>
        <translation>支付确认书（收款方）</translation>
    </message>
    <message>
        <source>This payment was made, and every bank has booked it.</source>
        <translation>该支付已完成，所有银行均已记账。</translation>
    </message>
    <message>
        <source>It was made in a cluster for tests or practice.</source>
        <translation>该支付发生在用于测试或演练的集群中。</translation>
    </message>
    <message>
        <source>booked</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>payer</source>
        <translation>付款方</translation>
    </message>
    <message>
        <source>payee, as named in the payment</source>
        <translation>所填收款方</translation>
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
        <source>UETR</source>
        <translation>UETR</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>as of</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>created by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>prepared at</source>
        <translation>准备所在服务器</translation>
    </message>
    <message>
        <source>since</source>
        <translation>起始时间</translation>
    </message>
    <message>
        <source>age</source>
        <translation>已持续</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>rationale</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>needed to resolve</source>
        <translation>处置所需</translation>
    </message>
    <message>
        <source>claimed by</source>
        <translation>认领人</translation>
    </message>
    <message>
        <source>reminder</source>
        <translation>提醒</translation>
    </message>
    <message>
        <source>id in Indoubt</source>
        <translation>Indoubt 中的标识</translation>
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
        <source>Branch id</source>
        <translation>分支标识</translation>
    </message>
    <message>
        <source>logged COMMIT</source>
        <translation>已记录 COMMIT</translation>
    </message>
    <message>
        <source>logged COMMIT: %1</source>
        <translation>已记录 COMMIT：%1</translation>
    </message>
    <message>
        <source>logged ROLLBACK</source>
        <translation>已记录 ROLLBACK</translation>
    </message>
    <message>
        <source>logged ROLLBACK: %1</source>
        <translation>已记录 ROLLBACK：%1</translation>
    </message>
    <message>
        <source>Server details</source>
        <translation>服务器详情</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>属性</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>prepared</source>
        <translation>已准备</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>Global transaction id</source>
        <translation>全局事务标识</translation>
    </message>
    <message>
        <source>Created by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>No transactions are stuck now.</source>
        <translation>当前没有滞留的事务。</translation>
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
        <source>1 was resolved in this time range.</source>
        <translation>此时间范围内处置了 1 笔。</translation>
    </message>
    <message>
        <source>%1 were resolved in this time range.</source>
        <translation>此时间范围内处置了 %1 笔。</translation>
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
        <source>a daemon for XA databases has no payments and no daily report; use the shift report</source>
        <translation>用于 XA 数据库的守护进程没有支付，也没有日报；请使用班次报告</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付数</translation>
    </message>
    <message>
        <source>%1 (shadow)</source>
        <translation>%1（影子模式）</translation>
    </message>
    <message>
        <source>%1 (history unavailable)</source>
        <translation>%1（历史记录不可用）</translation>
    </message>
    <message>
        <source>Last week</source>
        <translation>上周</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>变化</translation>
    </message>
    <message>
        <source>Hour</source>
        <translation>小时</translation>
    </message>
    <message>
        <source>Median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>Longest</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>Over 2 s</source>
        <translation>超过 2 秒</translation>
    </message>
    <message>
        <source>Successful attempts per hour</source>
        <translation>每小时成功的尝试</translation>
    </message>
    <message>
        <source>%1 per hour in successful attempts</source>
        <translation>每小时成功尝试的金额（%1）</translation>
    </message>
    <message>
        <source>The peak was %1, in the hour from %2.</source>
        <translation>峰值为 %1，出现在 %2 起的一小时内。</translation>
    </message>
    <message>
        <source>Commit latency</source>
        <translation>提交延迟</translation>
    </message>
    <message>
        <source>median</source>
        <translation>中位数</translation>
    </message>
    <message>
        <source>Payments: %1, of which %2 paid (%3).</source>
        <translation>支付：%1 笔，其中 %2 笔已支付（%3）。</translation>
    </message>
    <message>
        <source>Payments: %1, of which %2 paid.</source>
        <translation>支付：%1 笔，其中 %2 笔已支付。</translation>
    </message>
    <message>
        <source>Attempts: %1 successful, %2 failed, %3 in progress.</source>
        <translation>尝试：%1 次成功，%2 次失败，%3 次进行中。</translation>
    </message>
    <message>
        <source>Dismissed attempts: %1.</source>
        <translation>未补偿即清除的尝试：%1。</translation>
    </message>
    <message>
        <source>Risk control rejected %1 and holds %2 for review.</source>
        <translation>风控拒绝了 %1 笔，另有 %2 笔待审核。</translation>
    </message>
    <message>
        <source>Open statement differences: %1.</source>
        <translation>未处理的对账差异：%1 项。</translation>
    </message>
    <message>
        <source>There are no payments from a week earlier to compare with.</source>
        <translation>上周同期没有可供比较的支付。</translation>
    </message>
    <message>
        <source>Last week is %1, up to the same time of day.</source>
        <translation>上周指 %1，统计到同一时刻。</translation>
    </message>
    <message>
        <source>Last week is %1.</source>
        <translation>上周指 %1。</translation>
    </message>
    <message>
        <source>%1 lasts %2 because of a clock change.</source>
        <translation>因时钟调整，%1 的时长为 %2。</translation>
    </message>
    <message>
        <source>No attempt was successful.</source>
        <translation>没有成功的尝试。</translation>
    </message>
    <message>
        <source>Median %1, p99 %2, longest %3; %4 over 2 s.</source>
        <translation>中位数 %1，p99 %2，最长 %3；%4 笔超过 2 秒。</translation>
    </message>
    <message>
        <source>Last week: median %1, p99 %2.</source>
        <translation>上周：中位数 %1，p99 %2。</translation>
    </message>
    <message>
        <source>Daily report</source>
        <translation>日报</translation>
    </message>
    <message>
        <source>stuck before the vote</source>
        <translation>滞留，尚未投票</translation>
    </message>
    <message>
        <source>stuck, waiting for votes</source>
        <translation>滞留，等待投票</translation>
    </message>
    <message>
        <source>stuck, waiting for the decision</source>
        <translation>滞留，等待决定</translation>
    </message>
    <message>
        <source>stuck, decision unavailable</source>
        <translation>滞留，无法获得决定</translation>
    </message>
    <message>
        <source>stuck, delivering %1</source>
        <translation>滞留，正在送达 %1</translation>
    </message>
    <message>
        <source>accepted by the rules</source>
        <translation>规则通过</translation>
    </message>
    <message>
        <source>rejected by the rules</source>
        <translation>被规则拒绝</translation>
    </message>
    <message>
        <source>held, awaiting review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>held, then released</source>
        <translation>审核后放行</translation>
    </message>
    <message>
        <source>held, then rejected</source>
        <translation>审核后被拒绝</translation>
    </message>
    <message>
        <source>held, then expired</source>
        <translation>未审核，已过期</translation>
    </message>
    <message>
        <source>held, then cancelled</source>
        <translation>未审核，已取消</translation>
    </message>
    <message>
        <source>passed, then marked as fraud</source>
        <translation>通过或放行后被标记为欺诈</translation>
    </message>
    <message>
        <source>shadow rules would hold</source>
        <translation>影子规则会转交审核</translation>
    </message>
    <message>
        <source>shadow rules would reject</source>
        <translation>影子规则会拒绝</translation>
    </message>
    <message>
        <source>history was unavailable</source>
        <translation>历史数据不可用</translation>
    </message>
    <message>
        <source>Successful, by payer's bank</source>
        <translation>成功（按付款方银行）</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Successful, by payee's bank</source>
        <translation>成功（按收款方银行）</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>尝试次数</translation>
    </message>
    <message>
        <source>Payments by state</source>
        <translation>按状态统计的支付</translation>
    </message>
    <message>
        <source>There were no payments.</source>
        <translation>没有支付。</translation>
    </message>
    <message>
        <source>Value paid</source>
        <translation>已支付金额</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Nothing was paid.</source>
        <translation>没有已支付的款项。</translation>
    </message>
    <message>
        <source>successful</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>Attempts by outcome</source>
        <translation>按结果统计的尝试</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Every retry, authorisation and release counts here, and in the tables of successful and failed attempts.</source>
        <translation>每次重试、预授权和预授权解除都计入此表，也计入成功和失败尝试的各表。</translation>
    </message>
    <message>
        <source>Successful, by currency</source>
        <translation>成功（按币种）</translation>
    </message>
    <message>
        <source>Successful, by type</source>
        <translation>成功（按类型）</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>closed as unpaid, or reason unknown</source>
        <translation>已按未支付结案，或原因未知</translation>
    </message>
    <message>
        <source>reason unknown</source>
        <translation>原因未知</translation>
    </message>
    <message>
        <source>Failed, by reason</source>
        <translation>失败（按原因）</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>No attempt failed.</source>
        <translation>没有失败的尝试。</translation>
    </message>
    <message>
        <source>Stuck now</source>
        <translation>当前滞留</translation>
    </message>
    <message>
        <source>uncorrected heuristic damage</source>
        <translation>未纠正的启发式不一致</translation>
    </message>
    <message>
        <source>No payment has been open for more than two seconds.</source>
        <translation>没有进行中超过两秒的支付。</translation>
    </message>
    <message>
        <source>The oldest began at %1.</source>
        <translation>最早的一笔开始于 %1。</translation>
    </message>
    <message>
        <source>%1 is on hold.</source>
        <translation>已冻结 %1。</translation>
    </message>
    <message>
        <source>closing of a window: %1</source>
        <translation>关闭场次：%1</translation>
    </message>
    <message>
        <source>settlement: %1</source>
        <translation>结算：%1</translation>
    </message>
    <message>
        <source>Settlement</source>
        <translation>结算</translation>
    </message>
    <message>
        <source>Payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>No window was closed or settled.</source>
        <translation>没有关闭或结算任何场次。</translation>
    </message>
    <message>
        <source>The current positions are unknown: %1.</source>
        <translation>当前头寸未知：%1。</translation>
    </message>
    <message>
        <source>Settlement is not set up.</source>
        <translation>尚未设置结算。</translation>
    </message>
    <message>
        <source>%1 is fully settled now.</source>
        <translation>%1 目前已全部结算。</translation>
    </message>
    <message>
        <source>%1 is due now, and %2 is owed in the open window.</source>
        <translation>目前到期应付 %1，当前场次另有应付 %2。</translation>
    </message>
    <message>
        <source>%1 is short of %2.</source>
        <translation>%1 缺少 %2。</translation>
    </message>
    <message>
        <source>Statement differences open now</source>
        <translation>当前未处理的对账差异</translation>
    </message>
    <message>
        <source>Open for</source>
        <translation>未处理时长</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异数</translation>
    </message>
    <message>
        <source>less than a day</source>
        <translation>不足 1 天</translation>
    </message>
    <message>
        <source>1 to 7 days</source>
        <translation>1 至 7 天</translation>
    </message>
    <message>
        <source>more than 7 days</source>
        <translation>超过 7 天</translation>
    </message>
    <message>
        <source>Differences may be missing: %1.</source>
        <translation>差异可能不完整：%1。</translation>
    </message>
    <message>
        <source>No difference is open.</source>
        <translation>没有未处理的差异。</translation>
    </message>
    <message>
        <source>Risk control</source>
        <translation>风险控制</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>No payment was assessed by risk rules.</source>
        <translation>没有经风控规则评估的支付。</translation>
    </message>
    <message>
        <source>Time until a reviewer decided: median %1, longest %2.</source>
        <translation>审核用时：中位数 %1，最长 %2。</translation>
    </message>
    <message>
        <source>Matches by risk rule</source>
        <translation>各风控规则的命中</translation>
    </message>
    <message>
        <source>Rule and result</source>
        <translation>规则与结果</translation>
    </message>
    <message>
        <source>%1 (shadow): %2</source>
        <translation>%1（影子模式）：%2</translation>
    </message>
    <message>
        <source>A payment is counted for each rule that it matched.</source>
        <translation>一笔支付会分别计入它命中的每条规则。</translation>
    </message>
    <message>
        <source>Successful, by hour</source>
        <translation>成功（按小时）</translation>
    </message>
    <message>
        <source>incident</source>
        <translation>事故时段</translation>
    </message>
    <message>
        <source>Each bar covers %1.</source>
        <translation>每根柱代表 %1。</translation>
    </message>
    <message>
        <source>Each bar covers %1; the last covers %2.</source>
        <translation>每根柱代表 %1，最后一根代表 %2。</translation>
    </message>
    <message>
        <source>Payments by outcome</source>
        <translation>按结果统计的支付</translation>
    </message>
    <message>
        <source>aborted</source>
        <translation>已中止</translation>
    </message>
    <message>
        <source>Paid: %1, failed: %2.</source>
        <translation>已支付 %1 笔，失败 %2 笔。</translation>
    </message>
    <message>
        <source>Committed: %1, aborted: %2.</source>
        <translation>已提交 %1 笔，已中止 %2 笔。</translation>
    </message>
    <message>
        <source>The chart runs from %1 until %2.</source>
        <translation>图表范围为 %1 至 %2。</translation>
    </message>
    <message>
        <source>Rejected: %1.</source>
        <translation>被拒绝：%1。</translation>
    </message>
    <message>
        <source>1 of the paid payments has not been posted at all participants yet.</source>
        <translation>已支付的款项中有 1 笔尚未在所有参与者处入账。</translation>
    </message>
    <message>
        <source>%1 of the paid payments have not been posted at all participants yet.</source>
        <translation>已支付的款项中有 %1 笔尚未在所有参与者处入账。</translation>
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
        <source>Current state</source>
        <translation>当前状态</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>持续中</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>End</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Payments delayed over 2 s or forced</source>
        <translation>延迟超过 2 秒或被强制处置的支付</translation>
    </message>
    <message>
        <source>Payments that failed within two seconds are not included.</source>
        <translation>两秒内失败的支付不计入。</translation>
    </message>
    <message>
        <source>Affected payments</source>
        <translation>受影响的支付</translation>
    </message>
    <message>
        <source>Debtor</source>
        <translation>付款方</translation>
    </message>
    <message>
        <source>Creditor</source>
        <translation>收款方</translation>
    </message>
    <message>
        <source>Some payments were retried. The impact counts each once, and the other figures count every attempt.</source>
        <translation>部分支付经过重试。影响统计中每笔支付只计一次，其他数字则计入每次尝试。</translation>
    </message>
    <message>
        <source>Only the first payments that failed without waiting are listed.</source>
        <translation>未经等待即失败的支付只列出最早的几笔。</translation>
    </message>
    <message>
        <source>%1 more are not shown. Forced payments are listed first, followed by open ones.</source>
        <translation>另有 %1 笔未显示。被强制处置的支付排在最前，其次是进行中的支付。</translation>
    </message>
    <message>
        <source>No payment took more than two seconds or was forced.</source>
        <translation>没有支付耗时超过两秒或被强制处置。</translation>
    </message>
    <message>
        <source>1 payment of %1 took more than two seconds or was forced.</source>
        <translation>1 笔支付（%1）耗时超过两秒或被强制处置。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 took more than two seconds or were forced.</source>
        <translation>%1 笔支付（合计 %2）耗时超过两秒或被强制处置。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced against the decision: heuristic damage of %2.</source>
        <translation>1 笔支付（%1）的强制结果与决定相反：启发式不一致 %2。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 were forced against the decision: heuristic damage of %3.</source>
        <translation>%1 笔支付（合计 %2）的强制结果与决定相反：启发式不一致 %3。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced against the decision; the heuristic damage has been compensated.</source>
        <translation>1 笔支付（%1）的强制结果与决定相反；启发式不一致已补偿。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 were forced against the decision; the heuristic damage has been compensated.</source>
        <translation>%1 笔支付（合计 %2）的强制结果与决定相反；启发式不一致已补偿。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced at every bank, and that outcome was kept.</source>
        <translation>1 笔支付（%1）在所有银行都被强制处理，且该结果已保留。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 were forced at every bank, and that outcome was kept.</source>
        <translation>%1 笔支付（合计 %2）在所有银行都被强制处理，且该结果已保留。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced; it is not yet known whether this caused heuristic damage.</source>
        <translation>1 笔支付（%1）被强制处置；是否造成启发式不一致尚未可知。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 were forced; it is not yet known whether this caused heuristic damage.</source>
        <translation>%1 笔支付（合计 %2）被强制处置；是否造成启发式不一致尚未可知。</translation>
    </message>
    <message>
        <source>1 payment of %1 was forced, without heuristic damage.</source>
        <translation>1 笔支付（%1）被强制处置，没有启发式不一致。</translation>
    </message>
    <message>
        <source>%1 payments totalling %2 were forced, without heuristic damage.</source>
        <translation>%1 笔支付（合计 %2）被强制处置，没有启发式不一致。</translation>
    </message>
    <message>
        <source>no ongoing problems</source>
        <translation>没有持续中的问题</translation>
    </message>
    <message>
        <source>1 ongoing problem</source>
        <translation>1 个问题仍在持续</translation>
    </message>
    <message>
        <source>%1 ongoing problems</source>
        <translation>%1 个问题仍在持续</translation>
    </message>
    <message>
        <source>No commit decision was made in this time range.</source>
        <translation>此时间范围内没有作出提交决定。</translation>
    </message>
    <message>
        <source>Longest time without a commit decision: %1, starting at %2.</source>
        <translation>没有提交决定的最长时段：%1，始于 %2。</translation>
    </message>
    <message>
        <source>Payments in this time range</source>
        <translation>此时间范围内的支付</translation>
    </message>
    <message>
        <source>Attempts started in this time range</source>
        <translation>此时间范围内开始的尝试</translation>
    </message>
    <message>
        <source>failed: %1</source>
        <translation>失败：%1</translation>
    </message>
    <message>
        <source>aborted: %1</source>
        <translation>已中止：%1</translation>
    </message>
    <message>
        <source>These counts and sums are lower bounds.</source>
        <translation>这些笔数和合计是下限。</translation>
    </message>
    <message>
        <source>Payment API: %1.</source>
        <translation>支付 API：%1。</translation>
    </message>
    <message>
        <source>Failed because of a problem: %1, totalling %2.</source>
        <translation>因故障失败：%1，合计 %2。</translation>
    </message>
    <message>
        <source>at the end</source>
        <translation>结束时</translation>
    </message>
    <message>
        <source>Cause: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 位于 %2</translation>
    </message>
    <message>
        <source>machines now</source>
        <translation>当前机器</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>故障原因</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>%1 more causes, which affected fewer payments, are not shown.</source>
        <translation>另有 %1 个影响较小的原因未显示。</translation>
    </message>
    <message>
        <source>1 payment was affected by several causes and is counted for each.</source>
        <translation>1 笔支付受多个原因影响，已分别计入。</translation>
    </message>
    <message>
        <source>%1 payments were affected by several causes and are counted for each.</source>
        <translation>%1 笔支付受多个原因影响，已分别计入。</translation>
    </message>
    <message>
        <source>A slow node or an undelivered decision counts only payments that no outage had delayed first.</source>
        <translation>节点缓慢或决定未送达这两类原因，只统计此前未因中断而延迟的支付。</translation>
    </message>
    <message>
        <source>Some causes extend beyond this time range; only payments within it are counted.</source>
        <translation>部分原因超出了此时间范围；这里只统计范围内的支付。</translation>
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
        <source>Impact</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>aborted by a failure</source>
        <translation>因故障中止</translation>
    </message>
    <message>
        <source>paid late</source>
        <translation>延迟支付</translation>
    </message>
    <message>
        <source>committed late</source>
        <translation>延迟提交</translation>
    </message>
    <message>
        <source>declined</source>
        <translation>已驳回</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>see %1</source>
        <translation>请参见 %1</translation>
    </message>
    <message>
        <source>its cluster has recorded a heuristic outcome; %1</source>
        <translation>其集群记录了启发式结果；%1</translation>
    </message>
    <message>
        <source>its cluster decided to commit: %1</source>
        <translation>其集群已决定提交：%1</translation>
    </message>
    <message>
        <source>its cluster has aborted it, but may be a copy that does not know what the original decided</source>
        <translation>其集群已中止该事务，但该集群可能是不知道原集群决定的副本</translation>
    </message>
    <message>
        <source>its cluster decided to roll back: %1</source>
        <translation>其集群已决定回滚：%1</translation>
    </message>
    <message>
        <source>its cluster has not decided yet; %1</source>
        <translation>其集群尚未作出决定；%1</translation>
    </message>
    <message>
        <source>its cluster has no record of it</source>
        <translation>其集群没有它的记录</translation>
    </message>
    <message>
        <source>two copies of its cluster are running, and they disagree</source>
        <translation>其集群有两个副本在运行，且结论不一致</translation>
    </message>
    <message>
        <source>start time</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>heuristic damage</source>
        <translation>启发式不一致</translation>
    </message>
    <message>
        <source>the decision is %1, but %2</source>
        <translation>决定为 %1，但%2</translation>
    </message>
    <message>
        <source>the decision is %1, but the opposite was forced at %2</source>
        <translation>决定是 %1，但在 %2 强制了相反的结果</translation>
    </message>
    <message>
        <source>discrepancy</source>
        <translation>差额</translation>
    </message>
    <message>
        <source>retried automatically</source>
        <translation>自动重试</translation>
    </message>
    <message>
        <source>repair</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>safe next step</source>
        <translation>安全的后续步骤</translation>
    </message>
    <message>
        <source>customer message</source>
        <translation>客户答复</translation>
    </message>
    <message>
        <source>customer informed</source>
        <translation>已告知客户</translation>
    </message>
    <message>
        <source>informed by</source>
        <translation>告知人</translation>
    </message>
    <message>
        <source>debtor</source>
        <translation>付款方</translation>
    </message>
    <message>
        <source>creditor</source>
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
        <source>remark</source>
        <translation>附言</translation>
    </message>
    <message>
        <source>metadata</source>
        <translation>元数据</translation>
    </message>
    <message>
        <source>trace context</source>
        <translation>追踪上下文</translation>
    </message>
    <message>
        <source>abort reason</source>
        <translation>中止原因</translation>
    </message>
    <message>
        <source>cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>debtor's other open payments</source>
        <translation>付款方其他进行中的支付</translation>
    </message>
    <message>
        <source>inform the customer</source>
        <translation>告知客户</translation>
    </message>
    <message>
        <source>status in pain.002</source>
        <translation>pain.002 状态</translation>
    </message>
    <message>
        <source>forced: %1</source>
        <translation>被强制处置：%1</translation>
    </message>
    <message>
        <source>COMMIT forced by %1</source>
        <translation>由 %1 强制 COMMIT</translation>
    </message>
    <message>
        <source>ROLLBACK forced by %1</source>
        <translation>由 %1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>compensated by %1</source>
        <translation>由 %1 补偿</translation>
    </message>
    <message>
        <source>voted NO</source>
        <translation>投 NO</translation>
    </message>
    <message>
        <source>voted NO: %1</source>
        <translation>投 NO：%1</translation>
    </message>
    <message>
        <source>started the payment</source>
        <translation>发起支付</translation>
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
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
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
        <source>Legs</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Leg</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>Posting</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>not posted</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>posted</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>expected</source>
        <translation>预计入账</translation>
    </message>
    <message>
        <source>no posting</source>
        <translation>无需入账</translation>
    </message>
    <message>
        <source>voted YES</source>
        <translation>投 YES</translation>
    </message>
    <message>
        <source>decided %1</source>
        <translation>决定 %1</translation>
    </message>
    <message>
        <source>submitted</source>
        <translation>已发起</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>no reachable node has a record of this payment</source>
        <translation>可达的节点均没有这笔支付的记录</translation>
    </message>
    <message>
        <source>The node events for this time range could not be read.</source>
        <translation>无法读取此时间范围内的节点事件。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>1 payment was rejected: %1</source>
        <translation>1 笔支付被拒绝：%1</translation>
    </message>
    <message>
        <source>%1 payments were rejected: %2</source>
        <translation>%1 笔支付被拒绝：%2</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>generated for</source>
        <translation>生成人</translation>
    </message>
    <message>
        <source>Account numbers are masked.</source>
        <translation>账号已脱敏。</translation>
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
        <source>%1 was unreachable, so its records since %2 are missing.</source>
        <translation>%1 不可达，因此缺少其自 %2 以来的记录。</translation>
    </message>
    <message>
        <source>%1 was unreachable, so its records are missing.</source>
        <translation>%1 不可达，因此缺少其记录。</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Only the last %1 of %2 events are shown.</source>
        <translation>仅显示 %2 个事件中的最后 %1 个。</translation>
    </message>
    <message>
        <source>Operator actions</source>
        <translation>操作记录</translation>
    </message>
    <message>
        <source>User</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>rule %1</source>
        <translation>规则 %1</translation>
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
        <source>the decision is stored %1</source>
        <translation>决定保存位置：%1</translation>
    </message>
    <message>
        <source>the transaction manager may resolve it automatically: %1</source>
        <translation>事务管理器可能自动处置该事务：%1</translation>
    </message>
    <message>
        <source>an application</source>
        <translation>某个应用程序</translation>
    </message>
    <message>
        <source>%1 prepared this transaction at %2 but has not committed or rolled it back.</source>
        <translation>%1 已在 %2 准备该事务，但尚未提交或回滚。</translation>
    </message>
    <message>
        <source>Decision unknown</source>
        <translation>决定未知</translation>
    </message>
    <message>
        <source>Its rows stay locked until it is resolved.</source>
        <translation>处置之前，相关行将一直被锁定。</translation>
    </message>
    <message>
        <source>It must have the same outcome at every server.</source>
        <translation>该事务在所有服务器上的结果必须一致。</translation>
    </message>
    <message>
        <source>Probably roll back</source>
        <translation>很可能应回滚</translation>
    </message>
    <message>
        <source>Do not resolve</source>
        <translation>请勿处置</translation>
    </message>
    <message>
        <source>If it stays prepared for long, check that the publisher is reachable.</source>
        <translation>如果长时间处于已准备状态，请检查发布端是否可达。</translation>
    </message>
    <message>
        <source>Safe to commit</source>
        <translation>可安全提交</translation>
    </message>
    <message>
        <source>Safe to roll back</source>
        <translation>可安全回滚</translation>
    </message>
    <message>
        <source>No other outcome is possible. It is still prepared at %1.</source>
        <translation>不可能有其他结果。该事务在 %1 上仍处于已准备状态。</translation>
    </message>
    <message>
        <source>Mixed outcome</source>
        <translation>分支结果不一致</translation>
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
        <source>This cannot be undone at the server: correct the data manually.</source>
        <translation>服务器无法撤销此结果：请手动更正数据。</translation>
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
        <translation>所有服务器均已提交该事务。</translation>
    </message>
    <message>
        <source>Every server has rolled it back.</source>
        <translation>所有服务器均已回滚该事务。</translation>
    </message>
    <message>
        <source>%1 has no record of the outcome: an operator confirmed it from the data.</source>
        <translation>%1 没有该事务结果的记录：操作员已根据数据确认。</translation>
    </message>
    <message>
        <source>Its locks are released.</source>
        <translation>锁已释放。</translation>
    </message>
    <message>
        <source>the trade_price is zero; leave it empty for a position from the previous day</source>
        <translation>trade_price 为零；前一日的持仓应将其留空</translation>
    </message>
    <message>
        <source>%1: only one of the prices %2 and %3 is a percentage</source>
        <translation>%1：价格 %2 和 %3 中只有一个是百分比</translation>
    </message>
    <message>
        <source>the file has prices of both %1 and %2</source>
        <translation>文件同时包含 %1 和 %2 的价格</translation>
    </message>
    <message>
        <source>the multiplier must be greater than zero</source>
        <translation>合约乘数必须大于零</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 出现了两次</translation>
    </message>
    <message>
        <source>the contract %1 has no price</source>
        <translation>合约 %1 没有价格</translation>
    </message>
    <message>
        <source>the quantity must be a whole number of contracts</source>
        <translation>数量必须是整数手</translation>
    </message>
    <message>
        <source>%1 has two positions in %2; list their net quantity once</source>
        <translation>%1 在 %2 上有两条持仓；请只列出一次净持仓</translation>
    </message>
    <message>
        <source>a margin run can have at most %1 members</source>
        <translation>一次保证金结算最多包含 %1 个会员</translation>
    </message>
    <message>
        <source>the clearing house cannot be its own member</source>
        <translation>清算所不能是自己的会员</translation>
    </message>
    <message>
        <source>account %1 is in %2, not %3</source>
        <translation>账户 %1 的币种为 %2，而非 %3</translation>
    </message>
    <message>
        <source>the amounts for %1 sum to %2 %3 instead of zero; a position is missing or wrong</source>
        <translation>%1 的盈亏合计为 %2 %3，而不是零；有持仓缺失或有误</translation>
    </message>
    <message>
        <source>%1: %2; to round it, choose a rule (--round)</source>
        <translation>%1：%2；如需舍入，请选择舍入方式（--round）</translation>
    </message>
    <message>
        <source>%1 moves from %2 to %3, which is more than %4 percent</source>
        <translation>%1 从 %2 变为 %3，涨跌幅超过 %4％</translation>
    </message>
    <message>
        <source>%1: further prices move by more than %2 percent</source>
        <translation>%1：还有价格的涨跌幅超过 %2％</translation>
    </message>
    <message>
        <source>%1: a settlement price is zero</source>
        <translation>%1：结算价为零</translation>
    </message>
    <message>
        <source>%1: the settlement price differs from the trade_price by more than %2 percent</source>
        <translation>%1：结算价与 trade_price 相差超过 %2％</translation>
    </message>
    <message>
        <source>the clearing house needs a current account in a currency</source>
        <translation>清算所需要一个以货币计价的活期账户</translation>
    </message>
    <message>
        <source>the prices are dated %1, which is in the future</source>
        <translation>价格的日期 %1 尚未到来</translation>
    </message>
    <message>
        <source>held for review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>it is accepted, but has not finished</source>
        <translation>已受理，但尚未完成</translation>
    </message>
    <message>
        <source>it is unknown what has been paid, because %1; repeat the run later</source>
        <translation>无法确定已支付的金额，因为%1；请稍后重新结算</translation>
    </message>
    <message>
        <source>it still owes margin for %1; repeat that run first</source>
        <translation>该会员仍欠 %1 的保证金；请先重新运行当日结算</translation>
    </message>
    <message>
        <source>an outcome of payment %1 was forced; close that case first</source>
        <translation>支付 %1 有被强制的结果；请先结案</translation>
    </message>
    <message>
        <source>settled</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>to collect</source>
        <translation>待收取</translation>
    </message>
    <message>
        <source>to pay</source>
        <translation>待支付</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>处理中</translation>
    </message>
    <message>
        <source>withheld</source>
        <translation>已暂扣</translation>
    </message>
    <message>
        <source>%1 The clearing house keeps %2 from rounding.</source>
        <translation>%1舍入差额 %2 归清算所。</translation>
    </message>
    <message>
        <source>%1 The clearing house pays %2 for rounding.</source>
        <translation>%1舍入差额 %2 由清算所支付。</translation>
    </message>
    <message>
        <source>%1 If the run of %2 began from the wrong prices, correct it too.</source>
        <translation>%1如果 %2 的结算以错误的价格为起点，也请一并更正。</translation>
    </message>
    <message>
        <source>The margin of %1 is settled.</source>
        <translation>%1 的保证金已结清。</translation>
    </message>
    <message>
        <source>Margin of %1: %2 to collect, %3 to pay out.</source>
        <translation>%1 的保证金：待收取 %2，待支付 %3。</translation>
    </message>
    <message>
        <source>%1 Payouts wait until the clearing house has %2 more.</source>
        <translation>%1清算所再收到 %2 后才会开始支付。</translation>
    </message>
    <message>
        <source>%1 Even after the collections, the clearing house lacks %2 for the payouts.</source>
        <translation>%1即使全部收齐，清算所仍缺 %2 才能支付。</translation>
    </message>
    <message>
        <source>%1 Of its balance, %2 is owed for other days.</source>
        <translation>%1其余额中有 %2 是其他日期的应付款。</translation>
    </message>
    <message>
        <source>%1 This day was run with other figures, so this is a correction that pays only the differences.</source>
        <translation>%1该日已按其他数据结算过，因此本次为更正，只收付差额。</translation>
    </message>
    <message>
        <source>the prices or all amounts equal those of %1; check that the prices are not an old file with a new date</source>
        <translation>价格或所有金额与 %1 的相同；请检查价格文件是否只是改了日期的旧文件</translation>
    </message>
    <message>
        <source>%1 was already run with other figures; to pay the differences, confirm it as a correction (--correct)</source>
        <translation>%1 已按其他数据结算过；如需收付差额，请确认这是一次更正（--correct）</translation>
    </message>
    <message>
        <source>it was not sent, because earlier payments got no response; repeat the command</source>
        <translation>由于之前的支付没有收到响应，此项未发送；请重新运行该命令</translation>
    </message>
    <message>
        <source>a payment that is not a trade has used the key %1, so this trade has not settled; give it another ID</source>
        <translation>一笔非证券交易的支付已使用键 %1，因此这笔交易尚未交收；请改用其他 ID</translation>
    </message>
    <message>
        <source>this ID is already settled or scheduled with other terms or another date; check that trade first</source>
        <translation>该编号已按其他条款或日期交收或排期；请先核对那笔交易</translation>
    </message>
    <message>
        <source>the holders differ: "%1" pays "%2", but "%3" delivers to "%4"</source>
        <translation>持有人不一致：“%1”向“%2”付款，但由“%3”向“%4”交付证券</translation>
    </message>
    <message>
        <source>a trade needs an ID, so that it cannot settle twice</source>
        <translation>交易必须有编号，以免重复交收</translation>
    </message>
    <message>
        <source>"%1" is not a date of the form YYYY-MM-DD</source>
        <translation>“%1”不是 YYYY-MM-DD 格式的日期</translation>
    </message>
    <message>
        <source>this ID is already settled or scheduled, and will not settle again</source>
        <translation>此编号已交收或已预约，不会再次交收</translation>
    </message>
    <message>
        <source>the settlement date %1 is in the past</source>
        <translation>交收日期 %1 已过</translation>
    </message>
    <message>
        <source>account %1 is marked "%2"</source>
        <translation>账户 %1 的状态为“%2”</translation>
    </message>
    <message>
        <source>it is unknown whether this ID was used: %1</source>
        <translation>无法确定此编号是否已被使用：%1</translation>
    </message>
    <message>
        <source>%1: the price is far from 100 percent of the face value</source>
        <translation>%1：价格与面值的 100％ 相差很大</translation>
    </message>
    <message>
        <source>only some prices of %1 are percentages</source>
        <translation>%1 的价格只有一部分是百分比</translation>
    </message>
    <message>
        <source>the seller lacks %1</source>
        <translation>卖方缺少 %1</translation>
    </message>
    <message>
        <source>the buyer lacks %1</source>
        <translation>买方缺少 %1</translation>
    </message>
    <message>
        <source>%1; it is retried until the end of the day</source>
        <translation>%1；将持续重试至当日结束</translation>
    </message>
    <message>
        <source>already settled</source>
        <translation>此前已交收</translation>
    </message>
    <message>
        <source>scheduled</source>
        <translation>已预约</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>protocol: '%1' needs etcd; create a cluster with `indoubtctl cluster init --etcd`, or try `indoubtctl cluster demo`</source>
        <translation>协议：“%1”需要 etcd；请用 `indoubtctl cluster init --etcd` 创建集群，或试用 `indoubtctl cluster demo`</translation>
    </message>
    <message>
        <source>this backup needs etcd; restore it on each host with `indoubtctl restore`</source>
        <translation>此备份需要 etcd；请在每台主机上用 `indoubtctl restore` 恢复</translation>
    </message>
    <message>
        <source>cannot write to %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>%1 is a backup, not a data directory; restore it with: %2</source>
        <translation>%1 是备份，不是数据目录；请用以下命令还原：%2</translation>
    </message>
    <message>
        <source>the cluster in %1 has moved to several hosts (%2), and would pay its scheduled payments a second time; if those hosts have never started, delete %3 to undo the move</source>
        <translation>%1 中的集群已迁移到多台主机（%2），再次启动会重复执行预约支付；如果这些主机从未启动，可删除 %3 以撤销迁移</translation>
    </message>
    <message>
        <source>the restore into %1 did not finish; empty the directory and restore again</source>
        <translation>还原到 %1 的过程未完成；请清空该目录并重新还原</translation>
    </message>
    <message>
        <source>%1 belongs to one host of a cluster on several hosts; start that host with `indoubtd --cluster FILE`, and connect with its cluster file</source>
        <translation>%1 属于多主机集群中的一台主机；请用 `indoubtd --cluster FILE` 启动该主机，并通过其集群文件连接</translation>
    </message>
    <message>
        <source>the path of the data directory contains a line break or is not valid UTF-8; rename the directory, or choose another with --data</source>
        <translation>数据目录的路径含有换行符或不是有效的 UTF-8；请重命名该目录，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>%1 is a file, not a directory</source>
        <translation>%1 是文件，不是目录</translation>
    </message>
    <message>
        <source>cannot write to %1: %2, or choose another directory with --data</source>
        <translation>无法写入 %1：%2，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>cannot write to %1: %2; choose a writable directory with --data</source>
        <translation>无法写入 %1：%2；请用 --data 选择可写的目录</translation>
    </message>
    <message>
        <source>another running cluster uses %1; stop it, or choose another directory with --data</source>
        <translation>%1 正被另一个运行中的集群使用；请停止该集群，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>another running cluster (process %1) uses %2; stop it, or choose another directory with --data</source>
        <translation>%2 正被另一个运行中的集群（进程 %1）使用；请停止该集群，或用 --data 选择其他目录</translation>
    </message>
    <message>
        <source>%1. Correct the file, or move it away and specify the cluster's options again</source>
        <translation>%1。请更正该文件，或将其移走并重新指定集群的选项</translation>
    </message>
    <message>
        <source>node %1: %2</source>
        <translation>节点 %1：%2</translation>
    </message>
    <message>
        <source>its log lacks record %1 of incarnation %2, which it has written on this machine</source>
        <translation>其日志缺少它曾在本机写入的实例 %2 的记录 %1</translation>
    </message>
    <message>
        <source>%1 has no logs, but this machine has run the production cluster "%2" there. Mount its volume, or restore a backup. To create a new cluster instead, delete %3</source>
        <translation>%1 中没有日志，但本机曾在此运行生产集群“%2”。请挂载其存储卷或还原备份。若要改为创建新集群，请删除 %3</translation>
    </message>
    <message>
        <source>%1 has the logs of another cluster than the production cluster "%2", which this machine has run there. Mount its volume. To use these logs instead, delete %3</source>
        <translation>%1 中的日志不属于本机曾在此运行的生产集群“%2”。请挂载其存储卷。如需改用这些日志，请删除 %3</translation>
    </message>
    <message>
        <source>%1 has older files than the production cluster "%2" last used there, so payments and account changes may be missing. Mount its volume. If the current files are gone, restore a backup, or continue without the later records by adding: %3</source>
        <translation>%1 中的文件早于生产集群“%2”上次在此使用的文件，因此可能缺少支付和账户变更。请挂载其存储卷。如果当前文件已丢失，请还原备份，或添加以下选项，在缺少后续记录的情况下继续运行：%3</translation>
    </message>
    <message>
        <source>the database %1 contains the log of node %2, not of %3, so its balances and votes would be counted twice; restore the original file</source>
        <translation>数据库 %1 中是节点 %2 的日志，而不是 %3 的，其余额和投票会被重复计算；请恢复原文件</translation>
    </message>
    <message>
        <source>the database %1 belongs to a different cluster than the other databases in its directory; restore the original file</source>
        <translation>数据库 %1 与同目录下的其他数据库不属于同一个集群；请恢复原文件</translation>
    </message>
    <message>
        <source>the database %1 contains decisions of a replicated coordinator that branches may still need; start the cluster with --protocol raft-2pc. Individual payments can still use another protocol</source>
        <translation>数据库 %1 中有复制式协调者的决定，分支可能仍需查询；请以 --protocol raft-2pc 启动集群。单笔支付仍可使用其他协议</translation>
    </message>
    <message>
        <source>the database %1 was created with the protocol %2, which cannot be changed to %3</source>
        <translation>数据库 %1 以协议 %2 创建，不能改为 %3</translation>
    </message>
    <message>
        <source>node %1 is missing: the database %2 belongs to a cluster that includes it, and its accounts would be lost; start the cluster with --participants %3</source>
        <translation>缺少节点 %1：数据库 %2 所属的集群包含该节点，缺少它会丢失其账户；请以 --participants %3 启动集群</translation>
    </message>
    <message>
        <source>the database %1 was created with the built-in ledger at %2, whose balances and open payments cannot move to external accounts; choose a new directory with --data</source>
        <translation>创建数据库 %1 时 %2 使用内置账本，其余额和未完成的支付无法迁移到外部账户；请用 --data 指定新目录</translation>
    </message>
    <message>
        <source>the database %1 was created with external accounts at %2, whose balances and open payments cannot move to the built-in ledger; specify their address again</source>
        <translation>创建数据库 %1 时 %2 使用外部账户，其余额和未完成的支付无法迁移到内置账本；请重新指定其地址</translation>
    </message>
    <message>
        <source>the database %1 was created with the coordinator nodes %2; start the cluster with --faults %3 --colocated</source>
        <translation>数据库 %1 创建时的协调者节点为 %2；请以 --faults %3 --colocated 启动集群</translation>
    </message>
    <message>
        <source>the database %1 was created with the coordinator nodes %2; start the cluster with --faults %3 and without --colocated</source>
        <translation>数据库 %1 创建时的协调者节点为 %2；请以 --faults %3 启动集群，且不带 --colocated</translation>
    </message>
    <message>
        <source>the database %1 belongs to the environment '%2', not '%3'; start it with --environment %4, or choose another directory</source>
        <translation>数据库 %1 属于环境“%2”，而不是“%3”；请以 --environment %4 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>data: a data directory is required</source>
        <translation>data：必须指定数据目录</translation>
    </message>
    <message>
        <source>reason: required, because %1 cannot recover the lost records afterwards</source>
        <translation>reason：必填，因为 %1 丢失的记录此后无法恢复</translation>
    </message>
    <message>
        <source>memory: must be at least %1 MB</source>
        <translation>memory：至少为 %1 MB</translation>
    </message>
    <message>
        <source>bench accounts: at most 10,000,000 per participant</source>
        <translation>bench accounts：每个参与者最多 10,000,000 个</translation>
    </message>
    <message>
        <source>--bench-accounts opens accounts with invented balances, so it cannot be used in production</source>
        <translation>--bench-accounts 会开立余额为虚构的账户，因此不能用于生产环境</translation>
    </message>
    <message>
        <source>this production cluster has demo accounts with invented balances; pay each balance out with `indoubtctl submit --type cash`, and then use `indoubtctl account close`</source>
        <translation>此生产集群含有余额为虚构的演示账户；请先用 `indoubtctl submit --type cash` 转出各账户的余额，再用 `indoubtctl account close` 销户</translation>
    </message>
    <message>
        <source>the directory %1 contains a cluster of %2 participants; start it with --participants %3, or choose another directory</source>
        <translation>目录 %1 中的集群有 %2 个参与者；请以 --participants %3 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 contains a cluster with dedicated coordinator nodes; start it without --colocated, or choose another directory</source>
        <translation>目录 %1 中的集群使用独立的协调者节点；请不带 --colocated 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 contains a cluster of %2 coordinator nodes; start it with --faults %3, or choose another directory</source>
        <translation>目录 %1 中的集群有 %2 个协调者节点；请以 --faults %3 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>the directory %1 contains a cluster of 1 coordinator node; start it with --faults 0, or choose another directory</source>
        <translation>目录 %1 中的集群只有 1 个协调者节点；请以 --faults 0 启动，或选择其他目录</translation>
    </message>
    <message>
        <source>bank %1 has not finished its branches (%2 open: %3), and it keeps draining. Resolve them and drain it again, or resume it</source>
        <translation>银行 %1 的分支尚未结束（%2 个进行中：%3），它会继续排空。请处置这些分支后再次排空，或恢复该银行</translation>
    </message>
    <message>
        <source>bank %1 is still busy, and it keeps draining. Drain it again, or resume it</source>
        <translation>银行 %1 仍然繁忙，它会继续排空。请再次排空，或恢复该银行</translation>
    </message>
    <message>
        <source>bank %1 stays drained, because it cannot use its external accounts: %2</source>
        <translation>银行 %1 无法使用其外部账户，因此保持排空状态：%2</translation>
    </message>
    <message>
        <source>they have not answered</source>
        <translation>它们没有响应</translation>
    </message>
    <message>
        <source>the limit of %1 fault rules is reached; remove some, then try again</source>
        <translation>故障规则已达 %1 条上限；请移除一些后重试</translation>
    </message>
    <message>
        <source>rule: %1</source>
        <translation>rule：%1</translation>
    </message>
    <message>
        <source>add fault: %1</source>
        <translation>注入故障：%1</translation>
    </message>
    <message>
        <source>fault %1 does not exist</source>
        <translation>故障 %1 不存在</translation>
    </message>
    <message>
        <source>clear fault %1</source>
        <translation>移除故障 %1</translation>
    </message>
    <message>
        <source>clear all faults</source>
        <translation>移除所有故障</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" may belong to an earlier payment, and node %2 is not responding; no new payment was made. Retry with the same key when the node is up again</source>
        <translation>idempotency_key：“%1”可能属于更早的一笔支付，而节点 %2 无响应；未发起新的支付。请在该节点恢复后用同一个键重试</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to a payment whose outcome is not yet known; no new payment was made. Retry with the same key</source>
        <translation>idempotency_key：“%1”属于一笔结果尚未确定的支付；未发起新的支付。请用同一个键重试</translation>
    </message>
    <message>
        <source>too many payments are waiting for the idempotency check; try again in a second</source>
        <translation>等待幂等检查的支付过多；请一秒后重试</translation>
    </message>
    <message>
        <source>the cluster is stopping</source>
        <translation>集群正在停止</translation>
    </message>
    <message>
        <source>no replica is up</source>
        <translation>没有运行中的副本</translation>
    </message>
    <message>
        <source>drain node %1</source>
        <translation>排空节点 %1</translation>
    </message>
    <message>
        <source>resume node %1</source>
        <translation>恢复节点 %1</translation>
    </message>
    <message>
        <source>node %1 is already down</source>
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
        <translation>由 %1 触发崩溃</translation>
    </message>
    <message>
        <source>node %1 is suspended; resume it instead</source>
        <translation>节点 %1 已挂起；请使用恢复操作</translation>
    </message>
    <message>
        <source>node %1 is already up</source>
        <translation>节点 %1 已在运行</translation>
    </message>
    <message>
        <source>node %1 has already been restarted</source>
        <translation>节点 %1 已经重启</translation>
    </message>
    <message>
        <source>node %1 has already been restarted by %2</source>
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
        <translation>接受记录丢失并重启节点 %1</translation>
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
        <source>node %1 is already suspended</source>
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
        <translation>节点 %1 未挂起</translation>
    </message>
    <message>
        <source>resumed by %1</source>
        <translation>由 %1 恢复</translation>
    </message>
    <message>
        <source>node %1 went down before it could be resumed</source>
        <translation>节点 %1 在恢复之前已宕机</translation>
    </message>
    <message>
        <source>this cluster runs in one process, so it has no host to kill; crash the node instead</source>
        <translation>此集群在单个进程中运行，没有可终止的主机；请改为使节点崩溃</translation>
    </message>
    <message>
        <source>%1. To continue without the lost records: indoubtd --accept-loss NODE --reason TEXT, for each affected node</source>
        <translation>%1。如要放弃丢失的记录并继续运行：indoubtd --accept-loss NODE --reason TEXT，需列出每个受影响的节点</translation>
    </message>
    <message>
        <source>the disk of %1 was nearly full</source>
        <translation>%1 的磁盘即将写满</translation>
    </message>
    <message>
        <source>the disk of node %1 is nearly full, so new payments are rejected; free some space</source>
        <translation>节点 %1 的磁盘即将写满，因此新支付被拒绝；请释放部分空间</translation>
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
        <source>%1 was unreachable</source>
        <translation>%1 不可达</translation>
    </message>
    <message>
        <source>the replicas had no leader</source>
        <translation>副本当时没有领导者</translation>
    </message>
    <message>
        <source>the schedule had no owner</source>
        <translation>计划表没有所有者</translation>
    </message>
    <message>
        <source>no coordinator could use etcd</source>
        <translation>没有协调者能使用 etcd</translation>
    </message>
    <message>
        <source>%1. The other acceptors finish its open payments, but new payments need this node</source>
        <translation>%1。其他接受者会完成其进行中的支付，但新支付需要该节点</translation>
    </message>
    <message>
        <source>this scheduled payment is only at %1, which has not copied it to the other coordinators yet; try again</source>
        <translation>此预约支付只存于 %1，尚未复制到其他协调者；请重试</translation>
    </message>
    <message>
        <source>node: %1 is a coordinator and has no accounts</source>
        <translation>node：%1 是协调者，没有账户</translation>
    </message>
    <message>
        <source>the gateway's mirrors are not up to date; try again</source>
        <translation>网关的镜像尚未更新；请重试</translation>
    </message>
    <message>
        <source>protocol: 3pc is unsafe on several hosts, because it takes an unreachable node for a crashed one; use 3pc-quorum</source>
        <translation>protocol：3pc 会把不可达的节点当作已崩溃，在多主机上不安全；请使用 3pc-quorum</translation>
    </message>
    <message>
        <source>bank %1 is being added, and has not started yet; try again later</source>
        <translation>银行 %1 正在添加，尚未启动；请稍后重试</translation>
    </message>
    <message>
        <source>a live change needs etcd; copy each host's folder, and restart the hosts one at a time</source>
        <translation>在线变更需要 etcd；请复制每台主机的文件夹，然后逐台重启主机</translation>
    </message>
    <message>
        <source>host %1 is unreachable, or has not completed the previous change</source>
        <translation>主机 %1 不可达，或尚未完成上一次变更</translation>
    </message>
    <message>
        <source>kill host %1</source>
        <translation>终止主机 %1</translation>
    </message>
    <message>
        <source>the mirror of node %1 has failed: %2</source>
        <translation>节点 %1 的镜像出错：%2</translation>
    </message>
    <message>
        <source>%1 lacks the latest change of the users or other settings; start the gateway that has it, or give the change up with --take-over</source>
        <translation>%1 缺少用户或其他设置的最新更改；请启动拥有该更改的网关，或使用 --take-over 放弃该更改</translation>
    </message>
    <message>
        <source>its host %1 is unreachable; restart it, or start another gateway with --take-over</source>
        <translation>其主机 %1 不可达；请重启它，或用 --take-over 启动另一个网关</translation>
    </message>
    <message>
        <source>its host %1 is unreachable</source>
        <translation>其主机 %1 不可达</translation>
    </message>
    <message>
        <source>its host %1 is stopping</source>
        <translation>它的主机 %1 正在停止</translation>
    </message>
    <message>
        <source>host %1 became unreachable before it responded, so the result is unknown</source>
        <translation>主机 %1 在响应前变得不可达，因此结果未知</translation>
    </message>
    <message>
        <source>its log is empty, but the other logs refer to payments, accounts or operator actions</source>
        <translation>其日志为空，但其他节点的日志中有支付、账户或操作记录</translation>
    </message>
    <message>
        <source>records are missing: its log ends at record %1, but a gateway has mirrored record %2</source>
        <translation>记录缺失：其日志止于记录 %1，但网关已镜像记录 %2</translation>
    </message>
    <message>
        <source>records are missing: its log does not contain record %1 of a gateway's mirror</source>
        <translation>记录缺失：其日志不含网关镜像中的记录 %1</translation>
    </message>
    <message>
        <source>it stopped while the gateway had no contact with its host</source>
        <translation>它在网关与其主机失去联系期间停止</translation>
    </message>
    <message>
        <source>first start</source>
        <translation>首次启动</translation>
    </message>
    <message>
        <source>it restarted while the gateway had no contact with its host</source>
        <translation>它在网关与其主机失去联系期间重启</translation>
    </message>
    <message>
        <source>cannot move the mirror %1 aside: %2</source>
        <translation>无法移走镜像 %1：%2</translation>
    </message>
    <message>
        <source>nothing was cleared, because fault %1 is on the unreachable host %2</source>
        <translation>未移除任何故障，因为故障 %1 位于不可达的主机 %2 上</translation>
    </message>
    <message>
        <source>fault %1 may still be active: %2</source>
        <translation>故障 %1 可能仍在生效：%2</translation>
    </message>
    <message>
        <source>some of its records were missed, and are being read from its logs</source>
        <translation>部分记录未收到，正在从其日志读取</translation>
    </message>
    <message>
        <source>node %1 is on host %2, which is unreachable</source>
        <translation>节点 %1 所在的主机 %2 不可达</translation>
    </message>
    <message>
        <source>its log differs from the gateway's mirror</source>
        <translation>其日志与网关的镜像不一致</translation>
    </message>
    <message>
        <source>it is starting</source>
        <translation>正在启动</translation>
    </message>
    <message>
        <source>node %1 is unreachable: %2</source>
        <translation>节点 %1 不可达：%2</translation>
    </message>
    <message>
        <source>the host's clock is %1 ahead of the other hosts; its nodes wait until the clock is corrected</source>
        <translation>该主机的时钟比其他主机快 %1；其节点将等待时钟校正</translation>
    </message>
    <message>
        <source>the host's clock is %1 behind the other hosts; its nodes wait until the clock is corrected</source>
        <translation>该主机的时钟比其他主机慢 %1；其节点将等待时钟校正</translation>
    </message>
    <message>
        <source>the host is waiting to compare its clock with another host</source>
        <translation>该主机正在等待与另一台主机比对时钟</translation>
    </message>
    <message>
        <source>node %1 cannot read its record %2</source>
        <translation>节点 %1 无法读取其记录 %2</translation>
    </message>
    <message>
        <source>its log cannot be copied: %1</source>
        <translation>无法复制其日志：%1</translation>
    </message>
    <message>
        <source>its cluster file assigns other nodes to it than the gateway's does</source>
        <translation>其集群文件分配给它的节点与网关的集群文件不同</translation>
    </message>
    <message>
        <source>the request reached its host too late and was not executed; try again</source>
        <translation>请求到达主机过晚，未被执行；请重试</translation>
    </message>
    <message>
        <source>gateway %1 is no longer the primary, so the request was not executed; try again</source>
        <translation>网关 %1 已不是主网关，请求未被执行；请重试</translation>
    </message>
    <message>
        <source>it runs an incompatible version of Indoubt</source>
        <translation>它运行的 Indoubt 版本不兼容</translation>
    </message>
    <message>
        <source>its cluster file has other banks than the gateway's; copy the current file to all hosts, and restart them</source>
        <translation>其集群文件中的银行与网关的不同；请将当前文件复制到所有主机并重启它们</translation>
    </message>
    <message>
        <source>the host is stopping</source>
        <translation>主机正在停止</translation>
    </message>
    <message>
        <source>a host can be killed only in a sandbox or a drill</source>
        <translation>只能在沙箱或演练环境中终止主机</translation>
    </message>
    <message>
        <source>to accept lost records, restart the node's host with --accept-loss %1 --reason TEXT</source>
        <translation>要接受记录丢失，请用 --accept-loss %1 --reason TEXT 重启该节点的主机</translation>
    </message>
    <message>
        <source>node %1 is down: %2</source>
        <translation>节点 %1 已宕机：%2</translation>
    </message>
    <message>
        <source>%1. Restart its host with the current files, or replace them with the newest mirror of a gateway and add --accept-loss %2 --reason TEXT</source>
        <translation>%1。请放回其最新文件后重启其主机，或用网关中最新的镜像替换这些文件，并在启动时加上 --accept-loss %2 --reason TEXT</translation>
    </message>
    <message>
        <source>its log was restored from an earlier backup than another host. Stop all hosts, and restore the same backup on each</source>
        <translation>其日志所还原的备份早于另一台主机的备份。请停止所有主机，并在每台主机上还原同一份备份</translation>
    </message>
    <message>
        <source>the loss was not accepted, because the mirror on gateway %1 has records that its log lacks. Stop both hosts, replace the node's files with gateway/%2.db* from the data directory of %1, and start with the same --accept-loss options again</source>
        <translation>未接受记录丢失，因为网关 %1 上的镜像包含其日志缺少的记录。请停止两台主机，用 %1 数据目录中的 gateway/%2.db* 替换该节点的文件，然后再次以相同的 --accept-loss 选项启动</translation>
    </message>
    <message>
        <source>the loss was not accepted, because node %1 cannot start. Keep this node's files, correct those of %1, and start with the same --accept-loss options again</source>
        <translation>未接受记录丢失，因为节点 %1 无法启动。请保留本节点的文件，更正 %1 的文件，然后再次以相同的 --accept-loss 选项启动</translation>
    </message>
    <message>
        <source>go on without lost records</source>
        <translation>放弃丢失的记录并继续运行</translation>
    </message>
    <message>
        <source>start node %1 although records are lost</source>
        <translation>接受记录丢失并启动节点 %1</translation>
    </message>
    <message>
        <source>it did not start: %1</source>
        <translation>启动失败：%1</translation>
    </message>
    <message>
        <source>its log ends at record %1, but it had written record %2</source>
        <translation>其日志止于记录 %1，但曾写入记录 %2</translation>
    </message>
    <message>
        <source>the host's clock was corrected</source>
        <translation>主机时钟已校正</translation>
    </message>
    <message>
        <source>its host was stopped</source>
        <translation>其主机已停止</translation>
    </message>
    <message>
        <source>it is new, and waits until the other hosts run the new cluster file</source>
        <translation>它是新主机，正在等待其他主机使用新的集群文件</translation>
    </message>
    <message>
        <source>its restart with the new cluster file waits until %1 runs all its nodes</source>
        <translation>它要等 %1 的所有节点都运行后，才会用新的集群文件重启</translation>
    </message>
    <message>
        <source>its restart with the new cluster file waits until %1 has restarted</source>
        <translation>它要等 %1 重启后，才会用新的集群文件重启</translation>
    </message>
    <message>
        <source>another change of the cluster file is not complete; see `indoubtctl cluster check`</source>
        <translation>集群文件的另一次变更尚未完成；请查看 `indoubtctl cluster check`</translation>
    </message>
    <message>
        <source>it cannot use the new cluster file: %1</source>
        <translation>它无法使用新的集群文件：%1</translation>
    </message>
    <message>
        <source>its log is new, copied or incomplete, so it waits until the gateways have reached all hosts</source>
        <translation>其日志是新建的、复制的或不完整的，需等待网关连上所有主机</translation>
    </message>
    <message>
        <source>it waits until the gateways have compared its log with their mirrors</source>
        <translation>正在等待网关将其日志与镜像比对</translation>
    </message>
    <message>
        <source>records are missing: its log ends at record %1, but it had reported record %2 to the other hosts</source>
        <translation>记录缺失：其日志止于记录 %1，但它曾向其他主机报告过记录 %2</translation>
    </message>
    <message>
        <source>its log was restored from an earlier backup than another host</source>
        <translation>其日志所还原的备份早于另一台主机的备份</translation>
    </message>
    <message>
        <source>its log was replaced and may lack its last records</source>
        <translation>其日志已被替换，可能缺少最后的记录</translation>
    </message>
    <message>
        <source>If the machine's date is wrong, correct it before anything else.</source>
        <translation>如果机器的日期有误，请首先更正。</translation>
    </message>
    <message>
        <source>Copy the cluster file of another host, from the directory COPY.</source>
        <translation>请从目录 COPY 复制另一台主机的集群文件。</translation>
    </message>
    <message>
        <source>Check the files of this host.</source>
        <translation>请检查此主机的文件。</translation>
    </message>
    <message>
        <source>the caller's certificate does not belong to a gateway of this cluster</source>
        <translation>调用方的证书不属于本集群的网关</translation>
    </message>
    <message>
        <source>--take-over and --metrics need a gateway, and host %1 has none</source>
        <translation>--take-over 和 --metrics 需要网关，而主机 %1 没有网关</translation>
    </message>
    <message>
        <source>accept-loss: node %1 is not on host %2</source>
        <translation>accept-loss：节点 %1 不在主机 %2 上</translation>
    </message>
    <message>
        <source>a message between hosts cannot be read: %1 %2</source>
        <translation>无法读取主机之间的消息：%1 %2</translation>
    </message>
    <message>
        <source>If the volume with the cluster's files is not mounted, mount it.</source>
        <translation>如果存放集群文件的卷尚未挂载，请挂载它。</translation>
    </message>
    <message>
        <source>If all hosts have lost their files, restore the same backup on each of them.</source>
        <translation>如果所有主机都丢失了文件，请在每台主机上恢复同一份备份。</translation>
    </message>
    <message>
        <source>If the files are gone, restore the newest backup.</source>
        <translation>如果文件已丢失，请恢复最新的备份。</translation>
    </message>
    <message>
        <source>all payments and changes since the backup</source>
        <translation>备份之后的所有支付和更改</translation>
    </message>
    <message>
        <source>Restore the backup to a new directory.</source>
        <translation>请将备份恢复到新目录。</translation>
    </message>
    <message>
        <source>Examine the hosts instead.</source>
        <translation>请改为检查各主机。</translation>
    </message>
    <message>
        <source>If only this cluster uses the directory, give it the right mode.</source>
        <translation>如果只有此集群使用该目录，请为其设置正确的权限。</translation>
    </message>
    <message>
        <source>Run this command, and the cluster, as the directory's owner.</source>
        <translation>请以目录所有者的身份运行此命令和集群。</translation>
    </message>
    <message>
        <source>Name the host's cluster file.</source>
        <translation>请指定该主机的集群文件。</translation>
    </message>
    <message>
        <source>If this cluster is meant to replace the other, delete the machine's note.</source>
        <translation>如果确实要用此集群取代另一个集群，请删除本机的记录文件。</translation>
    </message>
    <message>
        <source>If the current files are gone and you have no newer backup, accept the loss. Keep your applications stopped until you have repeated any lost freezes, closures and limits.</source>
        <translation>如果当前文件已丢失且没有更新的备份，请接受丢失。在重新设置所有丢失的冻结、销户和限额之前，请让应用保持停止。</translation>
    </message>
    <message>
        <source>all payments and changes since these files were written</source>
        <translation>这些文件写入之后的所有支付和更改</translation>
    </message>
    <message>
        <source>If no other user has changed the file, give it the right owner and mode.</source>
        <translation>如果没有其他用户改动过该文件，请为其设置正确的所有者和权限。</translation>
    </message>
    <message>
        <source>Delete other files from this file system, or enlarge it. Do not delete files in the data directory.</source>
        <translation>请删除此文件系统上的其他文件，或为其扩容。不要删除数据目录中的文件。</translation>
    </message>
    <message>
        <source>%1 was deleted, emptied or replaced</source>
        <translation>%1 已被删除、清空或替换</translation>
    </message>
    <message>
        <source>Stop the node, so that it acknowledges nothing more, and its remaining files can be examined.</source>
        <translation>请停止该节点，使其不再确认任何请求，并以便检查其剩余文件。</translation>
    </message>
    <message>
        <source>Correct the cause, and start the node.</source>
        <translation>请排除原因，然后启动节点。</translation>
    </message>
    <message>
        <source>If a newer version of Indoubt has run here, install it again, and start that.</source>
        <translation>如果此处运行过更新版本的 Indoubt，请重新安装并启动该版本。</translation>
    </message>
    <message>
        <source>%1 has lost records, and its recovery is not finished</source>
        <translation>%1 丢失了记录，且恢复尚未完成</translation>
    </message>
    <message>
        <source>Start the cluster, which then lists the remaining steps.</source>
        <translation>请启动集群，之后会列出剩余的步骤。</translation>
    </message>
    <message>
        <source>node %1 is down</source>
        <translation>节点 %1 已宕机</translation>
    </message>
    <message>
        <source>node %1 is suspended</source>
        <translation>节点 %1 已挂起</translation>
    </message>
    <message>
        <source>Start the node.</source>
        <translation>请启动节点。</translation>
    </message>
    <message>
        <source>Before you accept this item, %1.</source>
        <translation>接受此事项之前：%1。</translation>
    </message>
    <message>
        <source>the changes that you do not repeat</source>
        <translation>未重做的更改</translation>
    </message>
    <message>
        <source>%1 Cancel each listed payment that must not be paid by its KEY.</source>
        <translation>%1对于列出的每笔不应支付的款项，请用其 KEY 取消。</translation>
    </message>
    <message>
        <source>%1. Waiting: %2</source>
        <translation>%1。正在等待：%2</translation>
    </message>
    <message>
        <source>Enter the amount that each account was opened with, not its last balance. That is 0 for loans and for the bank's own accounts. Only a payment can correct a wrong amount.</source>
        <translation>请输入每个账户开户时的金额，而不是其最后的余额。贷款和银行自有账户为 0。金额输错后只能通过支付更正。</translation>
    </message>
    <message>
        <source>accounts at %1 have lost their opening balance (accounts: %2)</source>
        <translation>%1 的账户丢失了期初余额（账户数：%2）</translation>
    </message>
    <message>
        <source>%1 is still rebuilding its lost records from the other logs</source>
        <translation>%1 仍在根据其他日志重建丢失的记录</translation>
    </message>
    <message>
        <source>Keep all nodes running until it has finished.</source>
        <translation>请保持所有节点运行，直到其完成。</translation>
    </message>
    <message>
        <source>the option --accept-loss has accepted a loss of records at %1</source>
        <translation>选项 --accept-loss 已接受 %1 的记录丢失</translation>
    </message>
    <message>
        <source>Keep your applications stopped until you have repeated any lost freezes, closures and limits, and have checked the balances. Then acknowledge the alert.</source>
        <translation>在重新设置所有丢失的冻结、销户和限额并核对余额之前，请让应用保持停止。然后确认该告警。</translation>
    </message>
    <message>
        <source>Check the hosts. If one is stopped, run `indoubtctl doctor DIRECTORY` there, and then start it.</source>
        <translation>请检查各主机。如果某台已停止，请在其上运行 `indoubtctl doctor DIRECTORY`，然后启动它。</translation>
    </message>
    <message>
        <source>on host %1, %2</source>
        <translation>在主机 %1 上，%2</translation>
    </message>
    <message>
        <source>If you have the latest version in the directory COPY, which may be a backup, put it back.</source>
        <translation>如果目录 COPY（可以是备份）中有最新版本，请将其放回。</translation>
    </message>
    <message>
        <source>the accounts' ids in the event feed, so consumers must rebuild their books</source>
        <translation>事件流中的账户 ID，因此消费者必须重建账簿</translation>
    </message>
    <message>
        <source>the later changes to users, including removals, until you repeat them</source>
        <translation>之后对用户的更改（包括删除），直到重做为止</translation>
    </message>
    <message>
        <source>the changes that this version of %1 lacks, until you repeat them</source>
        <translation>此版本的 %1 所缺少的更改，直到重做为止</translation>
    </message>
    <message>
        <source>If you have the file that was loaded, load it again.</source>
        <translation>如果还有当时加载的文件，请重新加载。</translation>
    </message>
    <message>
        <source>Otherwise, accept the setting as it is.</source>
        <translation>否则，请按现状接受该设置。</translation>
    </message>
    <message>
        <source>Otherwise, start the cluster again, and then accept the setting. What depends on it waits until then.</source>
        <translation>否则，请重新启动集群，然后接受该设置。在此之前，依赖它的操作会等待。</translation>
    </message>
    <message>
        <source>%1 has changed, and the cluster has not loaded it yet</source>
        <translation>%1 已更改，集群尚未加载它</translation>
    </message>
    <message>
        <source>The cluster loads it within a few seconds.</source>
        <translation>集群会在几秒内加载它。</translation>
    </message>
    <message>
        <source>%1 is damaged, and cannot be loaded</source>
        <translation>%1 已损坏，无法加载</translation>
    </message>
    <message>
        <source>Otherwise, move the file away.</source>
        <translation>否则，请移走该文件。</translation>
    </message>
    <message>
        <source>Start the cluster with its earlier value. To change the value on purpose, give the new one instead.</source>
        <translation>请用原来的值启动集群。如果确实要更改，请改为指定新值。</translation>
    </message>
    <message>
        <source>Otherwise, move the file away. A start then takes the name, the environment and the banks from the logs.</source>
        <translation>否则，请移走该文件。启动时会从日志中获取名称、环境和银行。</translation>
    </message>
    <message>
        <source>the other stored options, such as the protocol and the timeouts, until you give them again</source>
        <translation>其他已保存的选项（如协议和超时），直到再次指定为止</translation>
    </message>
    <message>
        <source>Otherwise, start the cluster with the options that the message names.</source>
        <translation>否则，请用消息中指出的选项启动集群。</translation>
    </message>
    <message>
        <source>its files come from a copy of the cluster that has run on its own</source>
        <translation>其文件来自一个曾独立运行的集群副本</translation>
    </message>
    <message>
        <source>%1 contains no logs of a cluster that makes payments; name the data directory of indoubtd</source>
        <translation>%1 中没有支付集群的日志；请指定 indoubtd 的数据目录</translation>
    </message>
    <message>
        <source>If the date is right, accept it. Due payments then start, except those that are held for review, and what is overdue expires.</source>
        <translation>如果日期正确，请接受它。到期的支付随后开始（待审核的除外），已逾期的则过期。</translation>
    </message>
    <message>
        <source>If the date is right, start the cluster. Scheduled payments wait until you accept it.</source>
        <translation>如果日期正确，请启动集群。预约支付会等到该日期被接受为止。</translation>
    </message>
    <message>
        <source>If the date is right, acknowledge the alert. Payments are unaffected.</source>
        <translation>如果日期正确，请确认该告警。支付不受影响。</translation>
    </message>
    <message>
        <source>the true dates in the history and in statements, until the machine's clock reaches the logs</source>
        <translation>历史和对账单中的真实日期，直到机器时钟赶上日志为止</translation>
    </message>
    <message>
        <source>the bank of account %1 cannot be looked up until node %2 has indexed its log; try again in a minute</source>
        <translation>节点 %2 的日志索引完成前，无法查询账户 %1 所属的银行；请一分钟后重试</translation>
    </message>
    <message>
        <source>%1, so earlier payments from its accounts cannot be checked yet</source>
        <translation>%1，因此暂时无法检查其账户以往的支付</translation>
    </message>
    <message>
        <source>node %1 cannot read its record %2 (%3 skips it)</source>
        <translation>节点 %1 无法读取其记录 %2（%3 可跳过该记录）</translation>
    </message>
    <message>
        <source>node %1 has read %2 of its %3 records</source>
        <translation>节点 %1 已读取其 %3 条记录中的 %2 条</translation>
    </message>
    <message>
        <source>%1 (a log can be read only while its node is up)</source>
        <translation>%1（节点运行时才能读取其日志）</translation>
    </message>
    <message>
        <source>the store is being compared with the log</source>
        <translation>正在将存储与日志比对</translation>
    </message>
    <message>
        <source>this data directory is a copy, so it is not attached to the external accounts; if it replaces the original, stop the original and start indoubtd once with --attach-accounts</source>
        <translation>此数据目录是副本，因此未连接外部账户；如果要用它取代原目录，请停止原集群，并以 --attach-accounts 启动一次 indoubtd</translation>
    </message>
    <message>
        <source>cannot use its external accounts: %1</source>
        <translation>无法使用其外部账户：%1</translation>
    </message>
    <message>
        <source>this data directory is a copy, and is not attached to the external accounts yet</source>
        <translation>此数据目录是副本，尚未挂接到外部账户</translation>
    </message>
    <message>
        <source>the store differs from the log, and lacks this branch</source>
        <translation>存储与日志不一致，且没有此分支</translation>
    </message>
    <message>
        <source>the node is stopping</source>
        <translation>节点正在停止</translation>
    </message>
    <message>
        <source>%1; see %2</source>
        <translation>%1；请参见 %2</translation>
    </message>
    <message>
        <source>this data directory is a copy, and cannot know what the original decided; commit or roll back the prepared branches by hand (%1 left, including %2)</source>
        <translation>此数据目录是副本，无法得知原集群的决定；请手动提交或回滚已准备的分支（剩余 %1 个，包括 %2）</translation>
    </message>
    <message>
        <source>the log cannot yet show how the branch of %1 ended</source>
        <translation>日志暂时无法表明 %1 的分支如何结束</translation>
    </message>
    <message>
        <source>the log already has a heuristic outcome for it</source>
        <translation>日志中已有该分支的启发式结果</translation>
    </message>
    <message>
        <source>it cannot listen: %1</source>
        <translation>无法监听：%1</translation>
    </message>
    <message>
        <source>the process is exiting</source>
        <translation>进程退出</translation>
    </message>
    <message>
        <source>its log failed: %1</source>
        <translation>日志故障：%1</translation>
    </message>
    <message>
        <source>node %1 has no external accounts</source>
        <translation>节点 %1 没有外部账户</translation>
    </message>
    <message>
        <source>node %1 is overloaded (%2 inputs queued); try again in a second</source>
        <translation>节点 %1 过载（%2 个输入排队中）；请一秒后重试</translation>
    </message>
    <message>
        <source>node %1 went down before it responded; the result is unknown until it is up again</source>
        <translation>节点 %1 在响应前宕机；该节点恢复前结果未知</translation>
    </message>
    <message>
        <source>node '%1' is not in this cluster; the nodes are %2</source>
        <translation>节点“%1”不在本集群中；现有节点：%2</translation>
    </message>
    <message>
        <source>%1. To continue without the lost records: %2</source>
        <translation>%1。如要放弃丢失的记录并继续运行：%2</translation>
    </message>
    <message>
        <source>node %1 is suspended: %2</source>
        <translation>节点 %1 已挂起：%2</translation>
    </message>
    <message>
        <source>node %1 is suspended; resume it first</source>
        <translation>节点 %1 已挂起；请先恢复它</translation>
    </message>
    <message>
        <source>bank %1 was not drained: %2</source>
        <translation>银行 %1 未排空：%2</translation>
    </message>
    <message>
        <source>bank %1 stays drained, because %2 cannot be deleted: %3</source>
        <translation>银行 %1 仍处于排空状态，因为无法删除 %2：%3</translation>
    </message>
    <message>
        <source>trace: '%1' is not off, sampled or all</source>
        <translation>trace：“%1”不是 off、sampled 或 all</translation>
    </message>
    <message>
        <source>older trace of this payment was overwritten</source>
        <translation>这笔支付较早的跟踪事件已被覆盖</translation>
    </message>
    <message>
        <source>record %1 of the log cannot be read</source>
        <translation>无法读取日志记录 %1</translation>
    </message>
    <message>
        <source>both %1 and %2 act as primaries; stop the outdated one, or remove it from the address</source>
        <translation>%1 和 %2 都在充当主库；请停止过时的那台，或将其从地址中移除</translation>
    </message>
    <message>
        <source>the store at %1 is being audited, and payments resume if it has lost nothing</source>
        <translation>正在核对 %1 上的存储，如无丢失，支付将恢复</translation>
    </message>
    <message>
        <source>the index of the log is not complete yet</source>
        <translation>日志索引尚不完整</translation>
    </message>
    <message>
        <source>the log does not have the legs of %1</source>
        <translation>日志中没有 %1 的分录</translation>
    </message>
    <message>
        <source>the journal has none of the commits of the log (%1), so the store has either lost them or was pruned completely</source>
        <translation>流水表中没有日志里的任何提交（%1），因此存储要么丢失了这些提交，要么已被完全清理</translation>
    </message>
    <message>
        <source>the store has lost 1 committed payment</source>
        <translation>存储丢失了 1 笔已提交的付款</translation>
    </message>
    <message>
        <source>the store has lost %1 committed payments</source>
        <translation>存储丢失了 %1 笔已提交的付款</translation>
    </message>
    <message>
        <source>%1, but has newer ones. A balance that has changed since may already include a lost payment</source>
        <translation>%1，但包含更新的支付。此后变动过的余额可能已包含丢失的支付</translation>
    </message>
    <message>
        <source>%1 is an older copy than the server that was last used (%2), so no branch is ended there; switch back if that server still exists</source>
        <translation>%1 是比上次使用的服务器（%2）更旧的副本，因此不会在其上结束任何分支；如果那台服务器仍然存在，请切换回去</translation>
    </message>
    <message>
        <source>the store has every commit of the log, except for %1 whose loss was accepted</source>
        <translation>除已接受丢失的 %1 笔外，存储包含日志中的所有提交</translation>
    </message>
    <message>
        <source>the store has every commit of the log</source>
        <translation>存储包含日志中的全部提交</translation>
    </message>
    <message>
        <source>the service does not implement ListCommitted, so a wrong store and lost commits are not noticed</source>
        <translation>该服务未实现 ListCommitted，因此无法发现错误的存储和丢失的提交</translation>
    </message>
    <message>
        <source>this is not the store that the participant has used, so nothing is changed in it; check the address</source>
        <translation>这不是该参与者使用过的存储，因此不会更改其中的任何内容；请检查地址</translation>
    </message>
    <message>
        <source>the store has 1 payment that this copy of the cluster does not know</source>
        <translation>存储中有 1 笔此集群副本不知道的付款</translation>
    </message>
    <message>
        <source>the store has %1 payments that this copy of the cluster does not know</source>
        <translation>存储中有 %1 笔此集群副本不知道的付款</translation>
    </message>
    <message>
        <source>the store is accepted, but has no journal; restart node %1 to create its tables</source>
        <translation>已接受该存储，但其中没有流水表；请重启节点 %1 以创建各表</translation>
    </message>
    <message>
        <source>the store has changed since the preview: %1</source>
        <translation>预览之后存储已发生变化：%1</translation>
    </message>
    <message>
        <source>cannot book %1 again: %2</source>
        <translation>无法重新入账 %1：%2</translation>
    </message>
    <message>
        <source>timed out opening the initial accounts</source>
        <translation>开立初始账户超时</translation>
    </message>
    <message>
        <source>cannot open the initial accounts: %1</source>
        <translation>无法开立初始账户：%1</translation>
    </message>
    <message>
        <source>the daemon is running with --accept-loss, so a restart with the same options would accept another loss</source>
        <translation>守护进程正带着 --accept-loss 运行，因此用相同选项重启会再次接受丢失</translation>
    </message>
    <message>
        <source>Remove the option if it is in a service file, and start the cluster again without it.</source>
        <translation>如果该选项在服务文件中，请将其删除，然后不带该选项重新启动集群。</translation>
    </message>
    <message>
        <source>cluster_file: must be empty, because this cluster runs in one process</source>
        <translation>cluster_file：必须为空，因为此集群在单个进程中运行</translation>
    </message>
    <message>
        <source>node %1 is down, suspended or drained; start or resume it first</source>
        <translation>节点 %1 已宕机、挂起或排空；请先启动或恢复它</translation>
    </message>
    <message>
        <source>the cluster stops</source>
        <translation>集群停止</translation>
    </message>
    <message>
        <source>the log of node %1 changed while it was read</source>
        <translation>节点 %1 的日志在读取期间发生了变化</translation>
    </message>
    <message>
        <source>node %1 has not written its last change yet</source>
        <translation>节点 %1 尚未写入其最近的更改</translation>
    </message>
    <message>
        <source>no other node has confirmed it</source>
        <translation>没有其他节点确认</translation>
    </message>
    <message>
        <source>the log of %1 cannot be read</source>
        <translation>无法读取 %1 的日志</translation>
    </message>
    <message>
        <source>%1 has lost records too</source>
        <translation>%1 也丢失了记录</translation>
    </message>
    <message>
        <source>no other log has the last copy of them</source>
        <translation>其他日志中都没有它们的最新副本</translation>
    </message>
    <message>
        <source>they were already unproved after an earlier loss</source>
        <translation>它们在此前的一次丢失后就未经证实</translation>
    </message>
    <message>
        <source>its records were lost; the coordinator's prove it</source>
        <translation>记录已丢失；依据协调者的记录恢复</translation>
    </message>
    <message>
        <source>book again</source>
        <translation>重新入账</translation>
    </message>
    <message>
        <source>its records were lost; an operator had kept this outcome</source>
        <translation>其记录已丢失；操作员此前保留了该结果</translation>
    </message>
    <message>
        <source>the lock file of its log is missing, so the log may be incomplete</source>
        <translation>其日志的锁文件缺失，日志可能不完整</translation>
    </message>
    <message>
        <source>its files were removed or exchanged</source>
        <translation>其文件已被删除或替换</translation>
    </message>
    <message>
        <source>record %1 is empty; the database is corrupt</source>
        <translation>记录 %1 为空；数据库已损坏</translation>
    </message>
    <message>
        <source>the database %1 contains the log of node %2; restore the original file</source>
        <translation>数据库 %1 包含节点 %2 的日志；请恢复原文件</translation>
    </message>
    <message>
        <source>replayed %1 records</source>
        <translation>重放了 %1 条记录</translation>
    </message>
    <message>
        <source>the branch had moved to another server</source>
        <translation>该分支已转移到另一台服务器</translation>
    </message>
    <message>
        <source>%1. Look at its data there, and say how it ended</source>
        <translation>%1。请在该服务器上核对数据，然后记录实际结果</translation>
    </message>
    <message>
        <source>%1. If they are unrelated, use `indoubtctl branches resolve` with %2</source>
        <translation>%1。如果它们互不相关，请使用 `indoubtctl branches resolve` 并加上 %2</translation>
    </message>
    <message>
        <source>transaction %1 is not in the decision record</source>
        <translation>事务 %1 不在决定记录中</translation>
    </message>
    <message>
        <source>this action does not apply to an XA transaction. After a mixed outcome, correct the data and use `tx forget`</source>
        <translation>此操作不适用于 XA 事务。分支结果不一致时，请先更正数据，再使用 `tx forget`</translation>
    </message>
    <message>
        <source>payments cannot be submitted to attached databases</source>
        <translation>不能向已接入的数据库提交支付</translation>
    </message>
    <message>
        <source>attached databases have no accounts</source>
        <translation>已接入的数据库没有账户</translation>
    </message>
    <message>
        <source>the server answers again</source>
        <translation>服务器已恢复响应</translation>
    </message>
    <message>
        <source>the server does not answer: %1</source>
        <translation>服务器无响应：%1</translation>
    </message>
    <message>
        <source>the server is a replica: its primary has the branches</source>
        <translation>该服务器是副本：分支在其主库上</translation>
    </message>
    <message>
        <source>%1; correct this, then start the daemon again</source>
        <translation>%1；请解决此问题，然后重新启动守护进程</translation>
    </message>
    <message>
        <source>commit, Gray-Lamport, co-located</source>
        <translation>提交，Gray-Lamport，同机部署</translation>
    </message>
    <message>
        <source>commit, as built</source>
        <translation>提交，本实现</translation>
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
        <source>the backup coordinator took over and found no decision</source>
        <translation>备用协调者接管后未找到决定</translation>
    </message>
    <message>
        <source>a backup coordinator does not accept operator actions</source>
        <translation>备用协调者不接受操作请求</translation>
    </message>
    <message>
        <source>counterexample: commit by majority vote</source>
        <translation>反例：按多数票提交</translation>
    </message>
    <message>
        <source>Difference: the coordinator commits as soon as a majority has voted YES.</source>
        <translation>区别：多数分支投 YES 后，协调者即提交。</translation>
    </message>
    <message>
        <source>A branch that voted NO, or has not voted, receives COMMIT for funds that it never put on hold.</source>
        <translation>投了 NO 或尚未投票的分支收到 COMMIT，但它从未冻结相应资金。</translation>
    </message>
    <message>
        <source>counterexample: END before the ACKs</source>
        <translation>反例：在 ACK 之前写 END</translation>
    </message>
    <message>
        <source>Difference: the coordinator logs END and forgets the payment before all ACKs have arrived.</source>
        <translation>区别：协调者未收齐 ACK 就写入 END 并清除该支付。</translation>
    </message>
    <message>
        <source>A branch that missed COMMIT inquires later. The coordinator has no record and presumes ABORT.</source>
        <translation>未收到 COMMIT 的分支随后询问，协调者已无记录，于是推定为 ABORT。</translation>
    </message>
    <message>
        <source>counterexample: presumed commit without its forced collecting record</source>
        <translation>反例：不强制写入收集记录的推定提交</translation>
    </message>
    <message>
        <source>Difference: the list of branches is not forced to the log before PREPARE is sent.</source>
        <translation>区别：发送 PREPARE 之前，分支列表未强制写盘。</translation>
    </message>
    <message>
        <source>The coordinator crashes before it decides. After the restart it has no record and presumes COMMIT.</source>
        <translation>协调者在决定前崩溃，重启后没有记录，于是推定为 COMMIT。</translation>
    </message>
    <message>
        <source>counterexample: a backup coordinator without fencing</source>
        <translation>反例：没有隔离机制的备用协调者</translation>
    </message>
    <message>
        <source>Difference: a backup takes over from a coordinator that it suspects has failed, but the coordinator can still decide.</source>
        <translation>区别：备用协调者怀疑主协调者故障后即接管，但主协调者仍可作出决定。</translation>
    </message>
    <message>
        <source>Both decide: the backup aborts a payment that the coordinator commits.</source>
        <translation>两者各自决定：同一笔支付被备用协调者中止，却被主协调者提交。</translation>
    </message>
    <message>
        <source>the coordinator failed before etcd stored a decision: presumed abort</source>
        <translation>协调者在 etcd 存储决定之前失效：推定中止</translation>
    </message>
    <message>
        <source>%1 was fenced before etcd stored the decision</source>
        <translation>etcd 保存决定之前，%1 已被隔离</translation>
    </message>
    <message>
        <source>%1 no longer owns the schedule</source>
        <translation>%1 已不再是计划表的所有者</translation>
    </message>
    <message>
        <source>etcd has lost data, so the outcome is unknown</source>
        <translation>etcd 丢失了数据，因此结果未知</translation>
    </message>
    <message>
        <source>the coordinator is waiting for etcd, which may already have stored COMMIT</source>
        <translation>协调者正在等待 etcd，其中可能已经保存了 COMMIT</translation>
    </message>
    <message>
        <source>its incarnation has been used before in etcd</source>
        <translation>它的实例编号已在 etcd 中使用过</translation>
    </message>
    <message>
        <source>etcd has lost the data of its incarnation</source>
        <translation>etcd 丢失了该实例的数据</translation>
    </message>
    <message>
        <source>etcd does not hold the decisions that it confirmed; it may have been restored from a snapshot</source>
        <translation>etcd 中缺少它已确认的决定；它可能是从快照恢复的</translation>
    </message>
    <message>
        <source>another coordinator has closed its incarnation in etcd</source>
        <translation>另一个协调者已在 etcd 中关闭了它的实例</translation>
    </message>
    <message>
        <source>etcd is not responding</source>
        <translation>etcd 无响应</translation>
    </message>
    <message>
        <source>etcd is available again</source>
        <translation>etcd 已恢复可用</translation>
    </message>
    <message>
        <source>etcd has not responded yet</source>
        <translation>etcd 尚未响应</translation>
    </message>
    <message>
        <source>unknown action</source>
        <translation>未知操作</translation>
    </message>
    <message>
        <source>two-phase commit with decisions in etcd</source>
        <translation>决定存于 etcd 的两阶段提交</translation>
    </message>
    <message>
        <source>Any coordinator can accept payments. If all branches vote YES, the coordinator stores COMMIT in etcd before it sends it.</source>
        <translation>任一协调者都可以受理支付。若所有分支都投 YES，协调者先把 COMMIT 写入 etcd，再发送它。</translation>
    </message>
    <message>
        <source>To take over, another coordinator closes the failed one's incarnation in etcd, which then rejects its writes. Payments with a stored COMMIT commit, and the others abort.</source>
        <translation>接管时，另一个协调者在 etcd 中关闭故障协调者的实例，此后 etcd 拒绝它的写入。已保存 COMMIT 的支付提交，其余中止。</translation>
    </message>
    <message>
        <source>When etcd has no majority or is full, or when a branch cannot reach any coordinator.</source>
        <translation>etcd 失去多数或空间已满时，或分支无法联系任何协调者时。</translation>
    </message>
    <message>
        <source>Never restore etcd from a snapshot, because that loses decisions.</source>
        <translation>切勿从快照恢复 etcd，否则会丢失决定。</translation>
    </message>
    <message>
        <source>%1 rejected PREPARE: %2</source>
        <translation>%1 拒绝了 PREPARE：%2</translation>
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
        <translation>发起第 %1 轮表决</translation>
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
        <source>%1 reports that it is committed</source>
        <translation>%1 报告该事务已提交</translation>
    </message>
    <message>
        <source>%1 reports that it is aborted</source>
        <translation>%1 报告该事务已中止</translation>
    </message>
    <message>
        <source>%1 has committed</source>
        <translation>%1 已提交</translation>
    </message>
    <message>
        <source>the acceptors have decided COMMIT; the decision is final and can only be offset by a reverse payment</source>
        <translation>接受者已决定 COMMIT；该决定不可撤销，只能通过反向支付冲正</translation>
    </message>
    <message>
        <source>the acceptors have already decided ABORT</source>
        <translation>接受者已决定 ABORT</translation>
    </message>
    <message>
        <source>all votes are in and the acceptors are deciding, so it is too late to abort. The transaction finishes once %1 of %2 acceptors are reachable</source>
        <translation>投票已到齐，接受者正在决定，已无法中止。%2 个接受者中有 %1 个可达后，事务将自动结束</translation>
    </message>
    <message>
        <source>nothing to resend: this acceptor has finished the transaction</source>
        <translation>无需重发：该接受者已结束此事务</translation>
    </message>
    <message>
        <source>"%1" applies to a branch, not to an acceptor; specify the branch</source>
        <translation>“%1”适用于分支，不适用于接受者；请指定分支</translation>
    </message>
    <message>
        <source>the acceptor has all votes</source>
        <translation>该接受者已收到全部投票</translation>
    </message>
    <message>
        <source>the coordinator restarted before it decided: presumed abort</source>
        <translation>协调者在作出决定之前重启：推定中止</translation>
    </message>
    <message>
        <source>Each branch's vote is a separate consensus instance among 2F+1 acceptors, with ballot 0 reserved for the branch. The payment commits when every instance has chosen prepared.</source>
        <translation>每个分支的投票对应 2F+1 个接受者上的一个共识实例，第 0 轮保留给该分支。所有实例都选定“已准备”后，支付即提交。</translation>
    </message>
    <message>
        <source>If the leader stops responding, another takes over with a higher ballot. It proposes aborted for any branch whose vote it cannot find at F+1 acceptors. With F = 0, the messages are exactly those of two-phase commit.</source>
        <translation>领导者无响应时，其他节点以更高轮次接管。若在 F+1 个接受者处都查不到某分支的投票，则为其提议中止。F = 0 时，消息与两阶段提交完全相同。</translation>
    </message>
    <message>
        <source>When more than F of the 2F+1 acceptors are unreachable. With F = 0, when the coordinator is unreachable.</source>
        <translation>2F+1 个接受者中超过 F 个不可达时。F = 0 时，即协调者不可达时。</translation>
    </message>
    <message>
        <source>An acceptor that loses a promise or an accepted value. Crashes, message loss, delays and partitions are tolerated.</source>
        <translation>接受者丢失已作出的承诺或已接受的值。崩溃、消息丢失、延迟和分区均可容忍。</translation>
    </message>
    <message>
        <source>Paxos Commit</source>
        <translation>Paxos Commit</translation>
    </message>
    <message>
        <source>The acceptors report to the leader, which notifies the branches.</source>
        <translation>接受者向领导者报告，再由领导者通知各分支。</translation>
    </message>
    <message>
        <source>Faster Paxos Commit</source>
        <translation>Faster Paxos Commit</translation>
    </message>
    <message>
        <source>The acceptors report directly to every branch. This saves one message delay but takes more messages.</source>
        <translation>接受者直接向每个分支报告。这样可减少一次消息延迟，但消息数更多。</translation>
    </message>
    <message>
        <source>all votes are in, and the decision is replicated in term %1</source>
        <translation>投票已到齐，决定已在任期 %1 中复制</translation>
    </message>
    <message>
        <source>%1 is no longer the leader, so the outcome is unknown; retry with the same idempotency key</source>
        <translation>%1 已不再是领导者，结果未知；请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>COMMIT is in the replicated log and is waiting for a majority of the replicas; it may already be committed and cannot be revoked</source>
        <translation>COMMIT 已写入复制日志，正在等待多数副本确认；该决定可能已生效，无法撤销</translation>
    </message>
    <message>
        <source>nothing to resend: the decision is waiting for a majority of the replicas</source>
        <translation>无需重发：决定正在等待多数副本确认</translation>
    </message>
    <message>
        <source>a majority of the replicas is not responding</source>
        <translation>多数副本没有响应</translation>
    </message>
    <message>
        <source>is the leader in term %1, elected by %2</source>
        <translation>当选任期 %1 的领导者，投票者：%2</translation>
    </message>
    <message>
        <source>steps down in term %1: %2</source>
        <translation>在任期 %1 退位：%2</translation>
    </message>
    <message>
        <source>the Raft group does not accept operator actions; specify a transaction</source>
        <translation>Raft 组不接受操作请求；请指定事务</translation>
    </message>
    <message>
        <source>two-phase commit over a Raft-replicated coordinator</source>
        <translation>基于 Raft 复制协调者的两阶段提交</translation>
    </message>
    <message>
        <source>The decision log is a Raft group of 2F+1 replicas. A decision is sent only after a majority has it on disk. A new leader therefore has every decision that may have been sent, and a deposed leader stops sending.</source>
        <translation>决定日志由 2F+1 个副本组成的 Raft 组保存。多数副本落盘后才会发送决定。因此新领导者拥有所有可能已发出的决定，而被取代的领导者停止发送。</translation>
    </message>
    <message>
        <source>When more than F of the 2F+1 replicas are unreachable, because no leader can be elected. With F = 0, when the coordinator is unreachable.</source>
        <translation>2F+1 个副本中超过 F 个不可达时，因为无法选出领导者。F = 0 时，即协调者不可达时。</translation>
    </message>
    <message>
        <source>is established as leader in term %1: its first entry and all earlier entries are committed</source>
        <translation>已确立任期 %1 的领导者地位：其首个条目及之前的所有条目均已提交</translation>
    </message>
    <message>
        <source>unknown protocol "%1"; available protocols: %2</source>
        <translation>未知协议“%1”；可用协议：%2</translation>
    </message>
    <message>
        <source>%1 committed in the termination protocol</source>
        <translation>%1 已通过终止协议提交</translation>
    </message>
    <message>
        <source>%1 aborted in the termination protocol</source>
        <translation>%1 已通过终止协议中止</translation>
    </message>
    <message>
        <source>all acknowledged PRE-COMMIT</source>
        <translation>所有分支均已确认 PRE-COMMIT</translation>
    </message>
    <message>
        <source>a quorum acknowledged PRE-COMMIT</source>
        <translation>法定多数已确认 PRE-COMMIT</translation>
    </message>
    <message>
        <source>%1 failed before its vote arrived</source>
        <translation>%1 在其投票到达前发生故障</translation>
    </message>
    <message>
        <source>the coordinator has sent PRE-COMMIT and can no longer abort unilaterally: the termination protocol may already be committing</source>
        <translation>协调者已发送 PRE-COMMIT，不能再单方面中止：终止协议可能已在提交</translation>
    </message>
    <message>
        <source>%1 leads the termination protocol: %2 is reported down</source>
        <translation>%1 发起终止协议：收到 %2 宕机的报告</translation>
    </message>
    <message>
        <source>%1 leads the termination protocol</source>
        <translation>%1 发起终止协议</translation>
    </message>
    <message>
        <source>%1 has aborted</source>
        <translation>%1 已中止</translation>
    </message>
    <message>
        <source>%1 has logged a NO vote</source>
        <translation>%1 已记录 NO 票</translation>
    </message>
    <message>
        <source>the termination protocol decided COMMIT</source>
        <translation>终止协议决定 COMMIT</translation>
    </message>
    <message>
        <source>the termination protocol decided ABORT</source>
        <translation>终止协议决定 ABORT</translation>
    </message>
    <message>
        <source>all sites have recovered and none has a decision</source>
        <translation>所有站点均已恢复，且都没有决定</translation>
    </message>
    <message>
        <source>Voting works as in two-phase commit. After the last YES, the coordinator sends PRE-COMMIT, and it commits once the branches have acknowledged. This extra phase separates "may still abort" from "has committed".</source>
        <translation>投票过程与两阶段提交相同。收到最后一个 YES 后，协调者发送 PRE-COMMIT，待各分支确认后再提交。这一额外阶段将“仍可能中止”与“已提交”分隔开。</translation>
    </message>
    <message>
        <source>If the coordinator stops responding, the sites elect a new one, which collects their states. It moves them towards commit or abort, and decides only when a quorum has followed.</source>
        <translation>协调者无响应时，各站点选出新的协调者，由其收集各站点的状态并推动它们预提交或预中止。达到法定多数后才作出决定。</translation>
    </message>
    <message>
        <source>When a group of sites has no quorum. An even split blocks both groups. A connected quorum can decide.</source>
        <translation>一组站点不足法定多数时。站点对半分区时两组都会阻塞。相互连通的法定多数可以作出决定。</translation>
    </message>
    <message>
        <source>A disk that loses acknowledged writes. Crashes, message loss, partitions and false failure reports are tolerated.</source>
        <translation>磁盘丢失已确认的写入。崩溃、消息丢失、分区和故障误报均可容忍。</translation>
    </message>
    <message>
        <source>three-phase commit, site failures only</source>
        <translation>三阶段提交，仅容忍站点故障</translation>
    </message>
    <message>
        <source>accurate failure detection; no partitions; at least one site stays up; reliable FIFO links; a site's messages arrive before its failure is reported; a restarted site only inquires</source>
        <translation>故障检测准确；没有分区；至少一个站点保持运行；链路可靠且先进先出；站点发出的消息先于其故障报告到达；重启后的站点只发起询问</translation>
    </message>
    <message>
        <source>If the coordinator fails, the remaining sites elect a new one, which decides from its own state: commit if it is pre-committed or committed, otherwise abort.</source>
        <translation>协调者故障时，其余站点选出新的协调者，由其根据自身状态决定：已预提交或已提交则提交，否则中止。</translation>
    </message>
    <message>
        <source>Never, while the assumptions hold and one site stays up. After a total failure, all sites wait until the last one to fail has recovered.</source>
        <translation>只要假设成立且有一个站点保持运行，就不会阻塞。全部站点故障后，须等待最后故障的站点恢复。</translation>
    </message>
    <message>
        <source>A partition or a false failure report. Each side decides from its own state, and the decisions can differ.</source>
        <translation>分区或故障误报。两侧各自根据本侧状态决定，结果可能不一致。</translation>
    </message>
    <message>
        <source>quorum-based three-phase commit</source>
        <translation>基于法定多数的三阶段提交</translation>
    </message>
    <message>
        <source>A pre-committed site never becomes pre-aborted, and vice versa.</source>
        <translation>已预提交的站点不会转为预中止，反之亦然。</translation>
    </message>
    <message>
        <source>Even a quorum can block if earlier attempts left some sites pre-committed and others pre-aborted.</source>
        <translation>若先前的尝试使部分站点预提交、部分站点预中止，即使达到法定多数也可能阻塞。</translation>
    </message>
    <message>
        <source>enhanced three-phase commit</source>
        <translation>增强型三阶段提交</translation>
    </message>
    <message>
        <source>Each site keeps two counters, for the last election and the last attempt. They let a site change direction in a later attempt, so a connected quorum can always decide, regardless of earlier attempts.</source>
        <translation>每个站点维护两个计数器，分别记录最近一次选举和最近一次尝试。站点因此可在后续尝试中改变方向，无论先前的尝试如何，相互连通的法定多数总能作出决定。</translation>
    </message>
    <message>
        <source>counterexample: quorum-commit 3PC</source>
        <translation>反例：法定多数提交的 3PC</translation>
    </message>
    <message>
        <source>If the coordinator stops responding, the connected branches decide from their states: commit if one is pre-committed, otherwise abort.</source>
        <translation>协调者无响应时，相互连通的分支根据各自状态决定：有分支已预提交则提交，否则中止。</translation>
    </message>
    <message>
        <source>Only briefly: a branch that gets no response decides unilaterally, which is the flaw.</source>
        <translation>只会短暂阻塞：分支收不到响应就单方面决定，这正是缺陷所在。</translation>
    </message>
    <message>
        <source>Difference: the coordinator commits once a majority has acknowledged, but the termination protocol needs no quorum.</source>
        <translation>区别：协调者收到多数确认即提交，而终止协议不要求法定多数。</translation>
    </message>
    <message>
        <source>A partition. The side that never received PRE-COMMIT aborts, while the other side commits.</source>
        <translation>分区。未收到 PRE-COMMIT 的一侧中止，另一侧却提交。</translation>
    </message>
    <message>
        <source>all votes are READ-ONLY</source>
        <translation>全部投票为 READ-ONLY</translation>
    </message>
    <message>
        <source>the coordinator has decided COMMIT; the decision is final and can only be offset by a reverse payment</source>
        <translation>协调者已决定 COMMIT；该决定不可撤销，只能通过反向支付冲正</translation>
    </message>
    <message>
        <source>the coordinator has already decided ABORT</source>
        <translation>协调者已决定 ABORT</translation>
    </message>
    <message>
        <source>nothing to resend: the coordinator has finished this transaction</source>
        <translation>无需重发：协调者已结束此事务</translation>
    </message>
    <message>
        <source>"%1" applies to a branch, not to the coordinator; specify the branch</source>
        <translation>“%1”适用于分支，不适用于协调者；请指定分支</translation>
    </message>
    <message>
        <source>the coordinator restarted before it decided</source>
        <translation>协调者在作出决定之前重启</translation>
    </message>
    <message>
        <source>rolled back here, but the decision is COMMIT</source>
        <translation>本节点已回滚，但决定是 COMMIT</translation>
    </message>
    <message>
        <source>committed here, but the decision is ABORT</source>
        <translation>本节点已提交，但决定是 ABORT</translation>
    </message>
    <message>
        <source>asked to refuse by %1</source>
        <translation>应 %1 的要求投 NO</translation>
    </message>
    <message>
        <source>received an inquiry before it had voted</source>
        <translation>投票前收到了结果询问</translation>
    </message>
    <message>
        <source>voted NO early so that other branches do not block</source>
        <translation>提前投 NO，以免其他分支阻塞</translation>
    </message>
    <message>
        <source>the branch at %1 is waiting for its external accounts to book %2, and retries automatically</source>
        <translation>%1 上的分支正在等待外部账户执行 %2，并会自动重试</translation>
    </message>
    <message>
        <source>the branch at %1 already has a forced outcome</source>
        <translation>%1 上的分支已有强制结果</translation>
    </message>
    <message>
        <source>only a prepared branch can be forced; the branch at %1 is %2</source>
        <translation>只能对已准备的分支强制结果；%1 上的分支状态为“%2”</translation>
    </message>
    <message>
        <source>%1 has not received the coordinator's decision yet, so forgetting the branch could hide heuristic damage. Retry when %2 responds</source>
        <translation>%1 尚未收到协调者的决定，此时清除分支可能掩盖启发式不一致。请在 %2 恢复响应后重试</translation>
    </message>
    <message>
        <source>only a finished heuristic branch can be forgotten; the branch at %1 is %2</source>
        <translation>只能清除已结束的启发式分支；%1 上的分支状态为“%2”</translation>
    </message>
    <message>
        <source>the branch at %1 is %2 and is not waiting for a response</source>
        <translation>%1 上的分支状态为“%2”，并未等待响应</translation>
    </message>
    <message>
        <source>nothing to compensate: the branch at %1 has no forced outcome</source>
        <translation>无需补偿：%1 上的分支没有强制结果</translation>
    </message>
    <message>
        <source>%1 has not received the decision yet, so it is unknown whether there is heuristic damage</source>
        <translation>%1 尚未收到决定，无法确定是否存在启发式不一致</translation>
    </message>
    <message>
        <source>nothing to compensate: the forced outcome at %1 matches the decision</source>
        <translation>无需补偿：%1 上的强制结果与决定一致</translation>
    </message>
    <message>
        <source>the branch at %1 has already voted and can no longer vote NO</source>
        <translation>%1 上的分支已投票，不能再投 NO</translation>
    </message>
    <message>
        <source>%1 is read-only in this transaction. It may have voted READ-ONLY, which is not logged, so a NO vote would prove nothing. Choose a branch that moves money, or abort at the coordinator %2</source>
        <translation>%1 在该事务中只读。它可能已投 READ-ONLY（不写日志），因此投 NO 不能作为依据。请选择有资金变动的分支，或在协调者 %2 上中止</translation>
    </message>
    <message>
        <source>a prepared branch cannot abort unilaterally: abort at the coordinator %1, or force a heuristic ROLLBACK and give a reason</source>
        <translation>已准备的分支不能单方面中止：请在协调者 %1 上中止，或填写原因后强制 ROLLBACK（启发式）</translation>
    </message>
    <message>
        <source>cannot deliver a decision without the log record that proves it; %1 remains in doubt</source>
        <translation>未指定可证明该决定的日志记录，无法送达；%1 仍然存疑</translation>
    </message>
    <message>
        <source>a record at %1 is not valid evidence: only the coordinator %2 or another branch that moves money can know the decision</source>
        <translation>%1 上的记录不是有效证据：只有协调者 %2 或其他有资金变动的分支才可能知道决定</translation>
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
        <source>The coordinator asks every branch to prepare. A branch forces its PREPARED record to disk before it votes YES. After that, it cannot decide unilaterally.</source>
        <translation>协调者要求每个分支准备。分支先将 PREPARED 记录强制写盘，再投 YES，此后不能单方面决定。</translation>
    </message>
    <message>
        <source>If all branches vote YES, the coordinator commits. A NO vote or a vote timeout aborts the payment. The commit decision is on the coordinator's disk before it is sent.</source>
        <translation>所有分支都投 YES 则提交；出现 NO 或投票超时则中止。提交决定先在协调者上落盘，然后才发送。</translation>
    </message>
    <message>
        <source>When a branch has voted YES and cannot reach any node that knows the decision. If the coordinator is down, the branch waits for it to recover. Asking other branches helps only if one of them knows the outcome.</source>
        <translation>分支已投 YES，却联系不到任何知道决定的节点时。若协调者宕机，分支须等待其恢复。只有其他分支知道结果时，向其询问才有效。</translation>
    </message>
    <message>
        <source>A disk that loses acknowledged writes, or a forced outcome that contradicts the decision. Crashes, message loss, delays and partitions are tolerated.</source>
        <translation>磁盘丢失已确认的写入，或强制结果与决定相反。崩溃、消息丢失、延迟和分区均可容忍。</translation>
    </message>
    <message>
        <source>Presumed abort: an abort needs no forced write and no acknowledgement. If the coordinator has no record of a payment, it answers ABORT. It therefore keeps a commit until every updating branch has acknowledged it.</source>
        <translation>推定中止：中止无需强制写盘，也无需确认。协调者没有某笔支付的记录时答复 ABORT，因此提交记录须保留到所有更新分支都已确认。</translation>
    </message>
    <message>
        <source>Presumed commit: the list of branches is forced to disk before the first PREPARE. A commit needs no acknowledgement, because no record means COMMIT. An abort is kept until the branches that voted YES have acknowledged it.</source>
        <translation>推定提交：发送第一个 PREPARE 之前，先将分支列表强制写盘。没有记录即视为 COMMIT，因此提交无需确认。中止记录须保留到投过 YES 的分支都已确认。</translation>
    </message>
    <message>
        <source>Explore finds a counterexample. This protocol is never used for payments.</source>
        <translation>“探索”可以找到反例。此协议不会用于支付。</translation>
    </message>
    <message>
        <source>two-phase commit, presumed nothing</source>
        <translation>两阶段提交，无推定</translation>
    </message>
    <message>
        <source>Nothing is presumed: an abort is also forced to disk, and both outcomes are kept until every affected branch has acknowledged.</source>
        <translation>不作任何推定：中止同样要强制写盘，两种结果都保留到所有相关分支确认为止。</translation>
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
        <translation>重试</translation>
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
        <source>scheduled payments</source>
        <translation>预约支付</translation>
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
        <translation>隔离后安全</translation>
    </message>
    <message>
        <source>undetermined</source>
        <translation>未定</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>记录已丢失</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>pre-committed</source>
        <translation>已预提交</translation>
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
        <source>collecting votes</source>
        <translation>正在收集投票</translation>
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
        <source>voted NO, not yet on disk</source>
        <translation>已投 NO，尚未落盘</translation>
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
        <source>account %1 is short by %2; fund it, then compensate again</source>
        <translation>账户 %1 缺少 %2；请先入金，再重新补偿</translation>
    </message>
    <message>
        <source>account %1 is short by %2; grant an overdraft, then compensate again: %3</source>
        <translation>账户 %1 缺少 %2；请先设置透支额度，再重新补偿：%3</translation>
    </message>
    <message>
        <source>an account name is required</source>
        <translation>必须指定账户名称</translation>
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
        <source>invalid opening balance for account %1: %2</source>
        <translation>账户 %1 的期初余额无效：%2</translation>
    </message>
    <message>
        <source>account %1 is listed twice with different values</source>
        <translation>账户 %1 重复出现且内容不一致</translation>
    </message>
    <message>
        <source>account %1 already exists in %2 and cannot be opened in %3; choose another name</source>
        <translation>账户 %1 已存在，币种为 %2，不能再以 %3 开立；请使用其他名称</translation>
    </message>
    <message>
        <source>account %1 is permanently closed; open a new account</source>
        <translation>账户 %1 已销户；请开立新账户</translation>
    </message>
    <message>
        <source>account %1 is frozen and cannot be closed; unfreeze it first</source>
        <translation>账户 %1 已冻结，无法销户；请先解冻</translation>
    </message>
    <message>
        <source>account %1 is overdrawn by %2; repay the overdraft before closing it</source>
        <translation>账户 %1 已透支 %2；请先还清再销户</translation>
    </message>
    <message>
        <source>account %1 has payments in progress; close it after they have finished</source>
        <translation>账户 %1 有进行中的支付；请在其结束后销户</translation>
    </message>
    <message>
        <source>account %1 still has a balance of %2; pay it out first</source>
        <translation>账户 %1 仍有余额 %2；请先转出</translation>
    </message>
    <message>
        <source>%1; only an overpayment can be transferred from the account of a loan</source>
        <translation>%1；贷款账户只能转出多还的款项</translation>
    </message>
    <message>
        <source>the opening balance of %1 contradicts the surviving records of account %2: %3</source>
        <translation>期初余额 %1 与账户 %2 留存的记录矛盾：%3</translation>
    </message>
    <message>
        <source>it would have been closed with %1</source>
        <translation>该账户销户时将仍有 %1</translation>
    </message>
    <message>
        <source>its payments would have overdrawn it to %1, which its present settings do not permit</source>
        <translation>其支付会使其透支至 %1，而其当前设置不允许</translation>
    </message>
    <message>
        <source>it would hold %1, which is above its maximum balance</source>
        <translation>其余额将为 %1，超过余额上限</translation>
    </message>
    <message>
        <source>a payment of %1 was rejected for insufficient funds when it would have had %2</source>
        <translation>一笔 %1 的支付曾因余额不足被拒绝，而当时该账户本应有 %2</translation>
    </message>
    <message>
        <source>account %1 of %2 does not exist</source>
        <translation>%2 的账户 %1 不存在</translation>
    </message>
    <message>
        <source>account %1 does not exist</source>
        <translation>账户 %1 不存在</translation>
    </message>
    <message>
        <source>account %1 does not exist: %2</source>
        <translation>账户 %1 不存在：%2</translation>
    </message>
    <message>
        <source>earlier payments named %1 as the bank of account %2; set its bank: %3</source>
        <translation>此前的支付将账户 %2 的开户行写为 %1；请设置其开户行：%3</translation>
    </message>
    <message>
        <source>account %1 has a limit of %2 per payment, %3 requested</source>
        <translation>账户 %1 的单笔限额为 %2，请求金额 %3</translation>
    </message>
    <message>
        <source>account %1 has %2 available, %3 requested</source>
        <translation>账户 %1 的可用余额为 %2，请求金额 %3</translation>
    </message>
    <message>
        <source>account %1 is being closed</source>
        <translation>账户 %1 正在销户</translation>
    </message>
    <message>
        <source>account %1 is closed</source>
        <translation>账户 %1 已销户</translation>
    </message>
    <message>
        <source>the loan of account %1 is already repaid</source>
        <translation>账户 %1 的贷款已还清</translation>
    </message>
    <message>
        <source>another payment is repaying the loan of account %1; try again</source>
        <translation>另一笔付款正在偿还账户 %1 的贷款；请重试</translation>
    </message>
    <message>
        <source>account %1 is no longer being closed</source>
        <translation>账户 %1 已不在销户中</translation>
    </message>
    <message>
        <source>account %1 is frozen for outgoing payments</source>
        <translation>账户 %1 已止付</translation>
    </message>
    <message>
        <source>account %1 is frozen</source>
        <translation>账户 %1 已冻结</translation>
    </message>
    <message>
        <source>account %1 has a maximum balance of %2; %3 is posted or pending, %4 requested</source>
        <translation>账户 %1 的余额上限为 %2；已入账或在途 %3，请求金额 %4</translation>
    </message>
    <message>
        <source>the debtor's bank has a net debit cap of %1; %2 is owed or pending, %3 requested</source>
        <translation>付款行的净借记限额为 %1；已欠或在途 %2，请求金额 %3</translation>
    </message>
    <message>
        <source>account %1 has a daily limit of %2; %3 is spent or on hold, %4 requested</source>
        <translation>账户 %1 的日限额为 %2；已支出或已冻结 %3，请求金额 %4</translation>
    </message>
    <message>
        <source>the balance of account %1 would overflow</source>
        <translation>账户 %1 的余额将溢出</translation>
    </message>
    <message>
        <source>lock not acquired within %1</source>
        <translation>%1 内未获得锁</translation>
    </message>
    <message>
        <source>an earlier payment is waiting for funds on hold in account %1, which were not released within %2</source>
        <translation>更早的一笔支付正在等待账户 %1 中被冻结的资金，这些资金未在 %2 内释放</translation>
    </message>
    <message>
        <source>account %1 has %2 available, %3 requested; %4 is on hold for payments that were not decided within %5</source>
        <translation>账户 %1 的可用余额为 %2，请求金额 %3；另有 %4 被 %5 内未决定的支付冻结</translation>
    </message>
    <message>
        <source>%1 payments are already waiting for account %2</source>
        <translation>已有 %1 笔支付在等待账户 %2</translation>
    </message>
    <message>
        <source>payment %1 has a forced outcome here and may need compensation on this account; close that case first</source>
        <translation>支付 %1 在此有强制结果，可能需要在该账户上补偿；请先结案</translation>
    </message>
    <message>
        <source>the heuristic damage at %1 is still being logged; try again shortly</source>
        <translation>%1 上的启发式不一致正在写入日志；请稍后重试</translation>
    </message>
    <message>
        <source>nothing was posted at %1: %2</source>
        <translation>%1 上未入账：%2</translation>
    </message>
    <message>
        <source>account %1 at %2 is locked by payment %3; nothing was posted. Try again once that payment is resolved</source>
        <translation>%2 上的账户 %1 被支付 %3 锁定，未入账。请在该支付处置完毕后重试</translation>
    </message>
    <message>
        <source>account %1 at %2 is locked by payment %3 and %4 more; nothing was posted. Try again once they are resolved</source>
        <translation>%2 上的账户 %1 被支付 %3 及另外 %4 笔支付锁定，未入账。请在这些支付处置完毕后重试</translation>
    </message>
    <message>
        <source>node %1 is not a coordinator; submit the payment to the coordinator</source>
        <translation>节点 %1 不是协调者；请向协调者发起支付</translation>
    </message>
    <message>
        <source>legs: this cluster has no participant named "%1"</source>
        <translation>legs：本集群中没有名为“%1”的参与者</translation>
    </message>
    <message>
        <source>protocol: "%1" is a counterexample for teaching and cannot be used for payments</source>
        <translation>protocol：“%1”是教学用的反例，不能用于支付</translation>
    </message>
    <message>
        <source>protocol: "%1" keeps its decisions in etcd, so the cluster must be created with this protocol</source>
        <translation>协议：“%1”把决定保存在 etcd 中，因此集群必须以该协议创建</translation>
    </message>
    <message>
        <source>protocol: "%1" keeps its decision log in a Raft group, so the cluster must be started with this protocol</source>
        <translation>protocol：“%1”的决定日志保存在 Raft 组中，集群必须以该协议启动</translation>
    </message>
    <message>
        <source>coordinator %1 cannot start payments: %2</source>
        <translation>协调者 %1 无法发起支付：%2</translation>
    </message>
    <message>
        <source>not leader: node %1 does not know the leader yet; retry, or try another replica</source>
        <translation>不是领导者：节点 %1 尚不知道领导者是谁；请重试或改用其他副本</translation>
    </message>
    <message>
        <source>not leader: submit the payment to %1, the leader in term %2</source>
        <translation>不是领导者：请向任期 %2 的领导者 %1 发起支付</translation>
    </message>
    <message>
        <source>node %1 has lost records and has not yet recovered its committed payments from the log of %2; retry with the same idempotency key</source>
        <translation>节点 %1 丢失了记录，尚未从 %2 的日志中恢复已提交的支付；请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>node %1 is a standby acceptor; submit the payment to the coordinator %2</source>
        <translation>节点 %1 是备用接受者；请向协调者 %2 发起支付</translation>
    </message>
    <message>
        <source>this payment has already been committed</source>
        <translation>该支付此前已提交</translation>
    </message>
    <message>
        <source>the request waited too long at %1 and was not executed; try again</source>
        <translation>请求在 %1 等待过久，未被执行；请重试</translation>
    </message>
    <message>
        <source>sent before the coordinator restarted</source>
        <translation>该消息发送于协调者重启之前</translation>
    </message>
    <message>
        <source>PREPARE names no incarnation because its sender had not yet heard from this node; the current incarnation is %1</source>
        <translation>PREPARE 未指定实例，因为发送方尚未收到过本节点的消息；当前实例为 %1</translation>
    </message>
    <message>
        <source>PREPARE is addressed to incarnation %1, but the current incarnation is %2</source>
        <translation>PREPARE 的目标是实例 %1，而当前实例为 %2</translation>
    </message>
    <message>
        <source>%1 has lost records and is still restoring postings from the other nodes' logs; try again shortly</source>
        <translation>%1 丢失了记录，仍在根据其他节点的日志恢复入账；请稍后重试</translation>
    </message>
    <message>
        <source>this transaction has already finished here</source>
        <translation>该事务在本节点已结束</translation>
    </message>
    <message>
        <source>PREPARE contains no leg for this participant</source>
        <translation>PREPARE 中没有该参与者的分录</translation>
    </message>
    <message>
        <source>the opening balance of account %1 was lost; open the account again first</source>
        <translation>账户 %1 的开户余额已丢失；请先重新开户</translation>
    </message>
    <message>
        <source>node %1 has lost its records of that period: it may have voted YES, so it cannot vote NO</source>
        <translation>节点 %1 丢失了该时段的记录：它可能已投 YES，因此不能再投 NO</translation>
    </message>
    <message>
        <source>coordinator %1 has no open transaction %2: it has finished or never started</source>
        <translation>协调者 %1 上没有进行中的事务 %2：该事务已结束或从未开始</translation>
    </message>
    <message>
        <source>node %1 has no open branch of %2</source>
        <translation>节点 %1 上没有 %2 的进行中分支</translation>
    </message>
    <message>
        <source>the external accounts of %1 are still booking an earlier action; try again shortly</source>
        <translation>%1 的外部账户仍在为先前的操作入账；请稍后重试</translation>
    </message>
    <message>
        <source>%1 carried out at %2</source>
        <translation>%1 已在 %2 执行</translation>
    </message>
    <message>
        <source>account %1 does not exist at %2</source>
        <translation>%2 上不存在账户 %1</translation>
    </message>
    <message>
        <source>set account</source>
        <translation>修改账户</translation>
    </message>
    <message>
        <source>the service of %1 does not implement Book; correct the balances there, and then forget the branch</source>
        <translation>%1 的服务未实现 Book；请在该处更正余额，然后遗忘该分支</translation>
    </message>
    <message>
        <source>the external accounts of %1 have not confirmed the compensation: %2. Compensate again; it is booked at most once</source>
        <translation>%1 的外部账户尚未确认补偿：%2。请再次补偿；补偿最多入账一次</translation>
    </message>
    <message>
        <source>the external accounts still had a branch of %1, which has now ended with %2</source>
        <translation>外部账户中遗留了 %1 的分支，现已以 %2 结束</translation>
    </message>
    <message>
        <source>the external accounts of %1 have not confirmed the forced outcome, and %1 will retry until it restarts: %2</source>
        <translation>%1 的外部账户尚未确认强制结果，%1 在重启之前会持续重试：%2</translation>
    </message>
    <message>
        <source>the external accounts of %1 had already ended this branch with %2</source>
        <translation>%1 的外部账户此前已以 %2 结束该分支</translation>
    </message>
    <message>
        <source>the external accounts are available again</source>
        <translation>外部账户已恢复可用</translation>
    </message>
    <message>
        <source>the node has lost its records of that period</source>
        <translation>该节点丢失了那段时间的记录</translation>
    </message>
    <message>
        <source>the branch of %1 is left prepared in the external accounts: %2. If it stays prepared, check the payment's outcome and end the branch there</source>
        <translation>%1 的分支在外部账户中仍处于已准备状态：%2。如果持续如此，请核实支付结果并在那里结束该分支</translation>
    </message>
    <message>
        <source>its idempotency key belongs to %1</source>
        <translation>其幂等键属于 %1</translation>
    </message>
    <message>
        <source>the payment was cancelled</source>
        <translation>支付已被取消</translation>
    </message>
    <message>
        <source>an earlier attempt with its idempotency key is still in doubt here</source>
        <translation>使用同一幂等键的较早尝试在此仍然存疑</translation>
    </message>
    <message>
        <source>this idempotency key belongs to %1, whose result is not known yet; retry with the same key</source>
        <translation>该幂等键属于 %1，其结果尚不明确；请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>their opening records are lost</source>
        <translation>开户记录已丢失</translation>
    </message>
    <message>
        <source>account %1 was opened again in another currency than %2</source>
        <translation>账户 %1 重新开立时的币种不是 %2</translation>
    </message>
    <message>
        <source>its records were lost, and %1</source>
        <translation>该节点的记录已丢失，且%1</translation>
    </message>
    <message>
        <source>record %1: %2</source>
        <translation>记录 %1：%2</translation>
    </message>
    <message>
        <source>a PREPARED record contains no payment; the database is corrupt</source>
        <translation>PREPARED 记录中没有支付；数据库已损坏</translation>
    </message>
    <message>
        <source>a PREPARED record refers to account %1, which was never opened; the database is corrupt</source>
        <translation>PREPARED 记录引用了从未开立的账户 %1；数据库已损坏</translation>
    </message>
    <message>
        <source>a compensation refers to account %1, which was never opened; the database is corrupt</source>
        <translation>补偿记录引用了从未开立的账户 %1；数据库已损坏</translation>
    </message>
    <message>
        <source>the idempotency keys in a snapshot are corrupt</source>
        <translation>快照中的幂等键已损坏</translation>
    </message>
    <message>
        <source>a %1 record is empty; the database is corrupt</source>
        <translation>%1 记录为空；数据库已损坏</translation>
    </message>
    <message>
        <source>a RAFT-SNAPSHOT record is empty; the database is corrupt</source>
        <translation>RAFT-SNAPSHOT 记录为空；数据库已损坏</translation>
    </message>
    <message>
        <source>a %1 record has no payment or no execution date; the database is corrupt</source>
        <translation>%1 记录缺少支付或执行日期；数据库已损坏</translation>
    </message>
    <message>
        <source>this payment does not wait for the review of a recovery</source>
        <translation>这笔支付并未等待恢复复核</translation>
    </message>
    <message>
        <source>another decision on this payment is being logged; try again</source>
        <translation>这笔支付的另一项决定正在写入日志；请重试</translation>
    </message>
    <message>
        <source>coordinator %1 cannot change the schedule: %2</source>
        <translation>协调者 %1 无法更改计划表：%2</translation>
    </message>
    <message>
        <source>node %1 does not own the schedule, which needs a majority of the coordinators; try again</source>
        <translation>节点 %1 不是计划表的所有者，计划表需要多数协调者可用；请重试</translation>
    </message>
    <message>
        <source>this scheduled payment is being copied to the other coordinators; try again</source>
        <translation>此预约支付正在复制到其他协调者；请重试</translation>
    </message>
    <message>
        <source>%1 is no longer the leader, so it is unknown whether the request was logged; retry with the same idempotency key</source>
        <translation>%1 已不再是领导者，无法确定请求是否已写入日志；请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>scheduled for %1, and waiting for the review of a recovery</source>
        <translation>已预约于 %1，正在等待恢复复核</translation>
    </message>
    <message>
        <source>payment.execution_date: a standing order or a loan cannot start in the past</source>
        <translation>payment.execution_date：定期支付或贷款不能从过去的日期开始</translation>
    </message>
    <message>
        <source>insufficient funds; the payment stays scheduled and is retried until the end of %1</source>
        <translation>余额不足；该支付保持预约状态，将重试至 %1 日终</translation>
    </message>
    <message>
        <source>no scheduled payment has the key "%1"</source>
        <translation>没有幂等键为“%1”的预约支付</translation>
    </message>
    <message>
        <source>this payment is no longer scheduled (%1); no money was moved</source>
        <translation>该支付已不在预约状态（%1），未发生资金变动</translation>
    </message>
    <message>
        <source>already cancelled</source>
        <translation>此前已取消</translation>
    </message>
    <message>
        <source>the payment is already being executed; `indoubtctl payment cancel` may still stop it</source>
        <translation>该支付已在执行；`indoubtctl payment cancel` 也许仍能阻止它</translation>
    </message>
    <message>
        <source>withdraw parked</source>
        <translation>取消预约支付</translation>
    </message>
    <message>
        <source>scheduled for %1</source>
        <translation>已预约在 %1 执行</translation>
    </message>
    <message>
        <source>the queued request with this idempotency key was rejected; use a new key to try again</source>
        <translation>使用此幂等键的队列请求已被拒绝；请使用新的键重试</translation>
    </message>
    <message>
        <source>the first payment of this standing order was not made; `indoubtctl scheduled list` shows whether the order continues</source>
        <translation>该定期支付的第一笔未执行；`indoubtctl scheduled list` 可显示其是否继续</translation>
    </message>
    <message>
        <source>the idempotency key is in use by %1, which has not finished</source>
        <translation>该幂等键正被尚未结束的 %1 使用</translation>
    </message>
    <message>
        <source>%1 queued requests are waiting; try again when some have finished</source>
        <translation>有 %1 个队列请求正在等待；请在部分请求完成后重试</translation>
    </message>
    <message>
        <source>the payment was not released in time</source>
        <translation>支付未及时放行</translation>
    </message>
    <message>
        <source>the loan was not paid out</source>
        <translation>贷款未发放</translation>
    </message>
    <message>
        <source>it could not start on its execution date or within the next %1 days; submit it again if it is still required</source>
        <translation>在执行日期及其后 %1 天内均未能开始；如仍需支付，请重新发起</translation>
    </message>
    <message>
        <source>its application was removed, or may no longer make this payment</source>
        <translation>其应用已被移除，或已无权发起这笔支付</translation>
    </message>
    <message>
        <source>the bank no longer permits this payment</source>
        <translation>银行已不再允许此笔支付</translation>
    </message>
    <message>
        <source>the request expired before it could be paid</source>
        <translation>请求在支付前已过期</translation>
    </message>
    <message>
        <source>this payment is not held for review</source>
        <translation>这笔支付不在待审核状态</translation>
    </message>
    <message>
        <source>this payment has already ended (%1); no money was moved</source>
        <translation>这笔支付已结束（%1）；资金未发生变动</translation>
    </message>
    <message>
        <source>%1 has already released this payment</source>
        <translation>%1 已放行这笔支付</translation>
    </message>
    <message>
        <source>a payment cannot be reviewed by its submitter</source>
        <translation>支付不能由其提交人审核</translation>
    </message>
    <message>
        <source>review the clock first; `indoubtctl recovery show` says why</source>
        <translation>请先复核时钟；`indoubtctl recovery show` 会说明原因</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" was already used for a different payment, %2; no new payment was made. Check all payments with this key before you retry with a new key</source>
        <translation>idempotency_key：“%1”已用于另一笔支付 %2；未发起新的支付。换用新的幂等键重试前，请先核对使用此键的所有支付</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to an earlier request from a queue; this payment was not accepted. Use a new key</source>
        <translation>idempotency_key：“%1”属于较早的队列请求；此支付未被受理。请使用新的键</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to a different payment that was held for review; this payment was not accepted</source>
        <translation>idempotency_key：“%1”属于另一笔曾被暂扣待审的支付；本次支付未受理</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to a different payment, scheduled for %2; this payment was not accepted. Use a new key, or resend the original payment unchanged</source>
        <translation>idempotency_key：“%1”属于另一笔预约在 %2 执行的支付，本次支付未被受理。请使用新的幂等键，或原样重发原支付</translation>
    </message>
    <message>
        <source>fault: %1</source>
        <translation>故障：%1</translation>
    </message>
    <message>
        <source>it is %1</source>
        <translation>当前日期为 %1</translation>
    </message>
    <message>
        <source>it has no record of payment %1, which was committed with its vote</source>
        <translation>其中没有支付 %1 的记录，而该支付已依据其投票提交</translation>
    </message>
    <message>
        <source>it is in doubt about payment %1, which the other nodes have committed and forgotten, so an inquiry would return ABORT</source>
        <translation>其中支付 %1 仍然存疑，而其他节点已提交并清除该支付，询问将得到 ABORT</translation>
    </message>
    <message>
        <source>it ends at record %1, but another log knows of a later change to its accounts or its schedule</source>
        <translation>它止于记录 %1，但另一份日志表明其账户或预约此后有过更改</translation>
    </message>
    <message>
        <source>it ends in incarnation %1, but other nodes have seen incarnation %2</source>
        <translation>日志止于实例 %1，而其他节点已见过实例 %2</translation>
    </message>
    <message>
        <source>it ends at record %1, but %2 has posted a payment based on record %3</source>
        <translation>日志止于记录 %1，而 %2 已依据记录 %3 入账</translation>
    </message>
    <message>
        <source>protocol "%1" cannot be used with the external accounts of %2: its branches can decide by writing to their own log, but external accounts must book an outcome before it is logged</source>
        <translation>协议“%1”不能用于 %2 的外部账户：其分支可以通过写入自己的日志作出决定，而外部账户必须先入账再写日志</translation>
    </message>
    <message>
        <source>protocol "%1" cannot be used with the external accounts of %2: it does not acknowledge commits, so the coordinator would not learn whether the money was booked</source>
        <translation>协议“%1”不能用于 %2 的外部账户：它不确认提交，协调者无法得知资金是否已入账</translation>
    </message>
    <message>
        <source>this needs the built-in ledger, but the accounts of %1 are in an external service or database</source>
        <translation>此功能需要内置账本，但 %1 的账户位于外部服务或数据库中</translation>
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
        <translation>消息，为以下之一：%1</translation>
    </message>
    <message>
        <source>a time such as 200ms or 2s</source>
        <translation>时间，例如 200ms 或 2s</translation>
    </message>
    <message>
        <source>fault rule: a sync can be delayed by at most 5 s</source>
        <translation>故障规则：同步最多可延迟 5 秒</translation>
    </message>
    <message>
        <source>fault rule: a disk fault affects all payments until it is removed</source>
        <translation>故障规则：磁盘故障在移除之前会影响所有支付</translation>
    </message>
    <message>
        <source>"to NODE" (one way) or "and NODE" (both ways)</source>
        <translation>“to NODE”（单向）或“and NODE”（双向）</translation>
    </message>
    <message>
        <source>fault rule: %1 is on both sides of the partition</source>
        <translation>故障规则：%1 同时位于分区的两侧</translation>
    </message>
    <message>
        <source>fault rule: longer than %1 bytes</source>
        <translation>故障规则：超过 %1 个字节</translation>
    </message>
    <message>
        <source>"crash", "drop", "hold", "delay", "duplicate", "cut", "partition", "slow disk" or "full disk"</source>
        <translation>“crash”、“drop”、“hold”、“delay”、“duplicate”、“cut”、“partition”、“slow disk”或“full disk”</translation>
    </message>
    <message>
        <source>a count of 1 or more</source>
        <translation>不小于 1 的次数</translation>
    </message>
    <message>
        <source>"for XID", "once", "times N" or "always"</source>
        <translation>“for XID”、“once”、“times N”或“always”</translation>
    </message>
    <message>
        <source>%1 never forces %2 at %3</source>
        <translation>%1 从不在 %3 强制写入 %2</translation>
    </message>
    <message>
        <source>%1 has no %2 message</source>
        <translation>%1 没有 %2 消息</translation>
    </message>
    <message>
        <source>%1 never sends %2 from %3</source>
        <translation>%1 从不由 %3 发送 %2</translation>
    </message>
    <message>
        <source>%1 never sends %2 to %3</source>
        <translation>%1 从不向 %3 发送 %2</translation>
    </message>
    <message>
        <source>%1 never sends %2 from %3 to %4</source>
        <translation>%1 从不由 %3 向 %4 发送 %2</translation>
    </message>
    <message>
        <source>%1 has lost records, and takes no payments until its freezes and limits are restored; try again, or see `indoubtctl recovery show`</source>
        <translation>%1 丢失了记录，在其冻结和限额恢复之前不受理支付；请重试，或查看 `indoubtctl recovery show`</translation>
    </message>
    <message>
        <source>account %1 is not in %2, so %3 cannot have voted YES on this payment: force ROLLBACK there</source>
        <translation>账户 %1 的币种不是 %2，因此 %3 不可能对该支付投过 YES：请在该节点强制 ROLLBACK</translation>
    </message>
    <message>
        <source>payment %1, which is in doubt at %2, uses account %3 in %4, not %5; if the payment is wrong, force ROLLBACK there first</source>
        <translation>在 %2 上存疑的支付 %1 以 %4 而非 %5 使用账户 %3；若该支付有误，请先在该节点强制 ROLLBACK</translation>
    </message>
    <message>
        <source>%1 has also lost records; querying other nodes</source>
        <translation>%1 也丢失了记录；改为查询其他节点</translation>
    </message>
    <message>
        <source>the log of %1 was read</source>
        <translation>已读取 %1 的日志</translation>
    </message>
    <message>
        <source>its postings were derived from the other branches' legs</source>
        <translation>其入账根据其他分支的分录推导得出</translation>
    </message>
    <message>
        <source>Scheduled payments failed</source>
        <translation>预约支付失败</translation>
    </message>
    <message>
        <source>Loans in arrears</source>
        <translation>贷款逾期</translation>
    </message>
    <message>
        <source>Test of the window</source>
        <translation>测试告警</translation>
    </message>
    <message>
        <source>waiting sessions are not reported</source>
        <translation>服务器未报告等待的会话</translation>
    </message>
    <message>
        <source>no waiting sessions</source>
        <translation>没有等待的会话</translation>
    </message>
    <message>
        <source>1 waiting session</source>
        <translation>1 个会话在等待</translation>
    </message>
    <message>
        <source>%1 waiting sessions</source>
        <translation>%1 个会话在等待</translation>
    </message>
    <message>
        <source>1 locked table, %1</source>
        <translation>已锁定 1 个表，%1</translation>
    </message>
    <message>
        <source>%1 locked tables, %2</source>
        <translation>已锁定 %1 个表，%2</translation>
    </message>
    <message>
        <source>asked the server: %1</source>
        <translation>已查询服务器：%1</translation>
    </message>
    <message>
        <source>metadata has %1 entries; the maximum is %2</source>
        <translation>元数据有 %1 项；最多 %2 项</translation>
    </message>
    <message>
        <source>"%1" is not a valid metadata key; use 1 to %2 ASCII letters, digits, dots, hyphens or underscores</source>
        <translation>“%1”不是有效的元数据键；请使用 1 到 %2 个 ASCII 字母、数字、点、连字符或下划线</translation>
    </message>
    <message>
        <source>%1 is %2 bytes long; the maximum is %3</source>
        <translation>%1 长度为 %2 字节，上限为 %3</translation>
    </message>
    <message>
        <source>traceparent must have the form 00-TRACEID-PARENTID-FLAGS, with 32, 16 and 2 lower-case hexadecimal digits, and neither id may be zero</source>
        <translation>traceparent 的格式必须是 00-TRACEID-PARENTID-FLAGS，各部分分别为 32、16 和 2 位小写十六进制数字，且两个 ID 都不能为零</translation>
    </message>
    <message>
        <source>the machine's clock jumped from %1 to %2, or the cluster was stopped for that long</source>
        <translation>本机时钟从 %1 跳到了 %2，或者集群在此期间一直停止</translation>
    </message>
    <message>
        <source>the clock has been set back; check that today is %1</source>
        <translation>时钟已调回；请确认今天是 %1</translation>
    </message>
    <message>
        <source>if today is not %1, correct the clock first, or payments will be made early or expire</source>
        <translation>如果今天不是 %1，请先校正时钟，否则支付会提前执行或过期</translation>
    </message>
    <message>
        <source>the logs have reached %1, but the machine's clock shows %2; the history and statements use the later date</source>
        <translation>日志时间已到 %1，但本机时钟显示 %2；历史记录和对账单使用较晚的日期</translation>
    </message>
    <message>
        <source>if the machine's clock is wrong, correct it; otherwise acknowledge this alert, because execution dates, limits and expiries follow the machine's clock</source>
        <translation>如果本机时钟有误，请校正；否则请确认此告警，因为执行日期、限额和过期时间都以本机时钟为准</translation>
    </message>
    <message>
        <source>request approval to %1</source>
        <translation>申请%1</translation>
    </message>
    <message>
        <source>request approval to %1 at %2</source>
        <translation>申请在 %2 %1</translation>
    </message>
    <message>
        <source>request expired</source>
        <translation>审批请求已过期</translation>
    </message>
    <message>
        <source>rejected: %1</source>
        <translation>被拒绝：%1</translation>
    </message>
    <message>
        <source>alert fired</source>
        <translation>告警触发</translation>
    </message>
    <message>
        <source>alert ended</source>
        <translation>告警已结束</translation>
    </message>
    <message>
        <source>set alert rule "%1": %2 within %3 s, payments: %4, channels: %5</source>
        <translation>设置告警规则“%1”：%3 秒内 %2，支付：%4，通知渠道：%5</translation>
    </message>
    <message>
        <source>set notification channels: %1</source>
        <translation>设置通知渠道：%1</translation>
    </message>
    <message>
        <source>add user %1: %2</source>
        <translation>添加用户 %1：%2</translation>
    </message>
    <message>
        <source>update user %1: %2</source>
        <translation>修改用户 %1：%2</translation>
    </message>
    <message>
        <source>remove user %1</source>
        <translation>删除用户 %1</translation>
    </message>
    <message>
        <source>change users</source>
        <translation>修改用户</translation>
    </message>
    <message>
        <source>require approval above %1</source>
        <translation>超过 %1 须双人审批</translation>
    </message>
    <message>
        <source>require no approval for %1</source>
        <translation>%1 无须双人审批</translation>
    </message>
    <message>
        <source>import payment file</source>
        <translation>导入支付文件</translation>
    </message>
    <message>
        <source>cancel scheduled payment</source>
        <translation>取消预约支付</translation>
    </message>
    <message>
        <source>cancel scheduled payment: %1</source>
        <translation>取消预约支付：%1</translation>
    </message>
    <message>
        <source>set account to credits only</source>
        <translation>将账户设为只收不付</translation>
    </message>
    <message>
        <source>start closing account</source>
        <translation>开始销户</translation>
    </message>
    <message>
        <source>postpone closing the %1 settlement window</source>
        <translation>推迟关闭 %1 结算窗口</translation>
    </message>
    <message>
        <source>suspend node %1</source>
        <translation>挂起节点 %1</translation>
    </message>
    <message>
        <source>start node %1 with lost records</source>
        <translation>启动节点 %1（接受记录丢失）</translation>
    </message>
    <message>
        <source>restart node %1 with lost records</source>
        <translation>重启节点 %1（接受记录丢失）</translation>
    </message>
    <message>
        <source>accept loss of records</source>
        <translation>接受记录丢失</translation>
    </message>
    <message>
        <source>repost</source>
        <translation>重新入账</translation>
    </message>
    <message>
        <source>%1 / customer informed: %2</source>
        <translation>%1 / 已告知客户：%2</translation>
    </message>
    <message>
        <source>rejection %1 of a bulk action (not all are recorded): %2</source>
        <translation>批量操作中的第 %1 次拒绝（未全部记录）：%2</translation>
    </message>
    <message>
        <source>rejection %1 within an hour (not all are recorded): %2</source>
        <translation>一小时内的第 %1 次拒绝（未全部记录）：%2</translation>
    </message>
    <message>
        <source>%1; filter: %2</source>
        <translation>%1；筛选条件：%2</translation>
    </message>
    <message>
        <source>Test alert</source>
        <translation>测试告警</translation>
    </message>
    <message>
        <source> (%1 has no record of the outcome)</source>
        <translation>（%1 没有该事务结果的记录）</translation>
    </message>
    <message>
        <source>retried from the Desk</source>
        <translation>从处置台重试</translation>
    </message>
    <message>
        <source>retried from the console</source>
        <translation>从控制台重试</translation>
    </message>
    <message>
        <source>retry of all stuck payments</source>
        <translation>重试所有滞留的支付</translation>
    </message>
    <message>
        <source>delivery of the logged decision</source>
        <translation>送达已记录的决定</translation>
    </message>
    <message>
        <source>NO vote requested</source>
        <translation>要求投 NO 票</translation>
    </message>
    <message>
        <source>names and account numbers unmasked in the console</source>
        <translation>在控制台中完整显示姓名和账号</translation>
    </message>
    <message>
        <source>records lost; restored from the coordinator's log</source>
        <translation>记录丢失；已根据协调者的日志恢复</translation>
    </message>
    <message>
        <source>records lost, and %1</source>
        <translation>记录已丢失，且%1</translation>
    </message>
    <message>
        <source>account %1 was reopened in a currency other than %2</source>
        <translation>账户 %1 重新开立时的币种不是 %2</translation>
    </message>
    <message>
        <source>the branch is no longer prepared, and MariaDB does not record the outcome</source>
        <translation>该分支已不处于准备状态，且 MariaDB 不保留其结果</translation>
    </message>
    <message>
        <source>NO vote requested by %1</source>
        <translation>应 %1 的要求投 NO</translation>
    </message>
    <message>
        <source>the node's files were removed or replaced</source>
        <translation>节点的文件已被删除或替换</translation>
    </message>
    <message>
        <source>internal account, opened on first use</source>
        <translation>银行内部账户，首次使用时开立</translation>
    </message>
    <message>
        <source>bank taken from the first payment that names it</source>
        <translation>开户行取自首笔指明开户行的支付</translation>
    </message>
    <message>
        <source>banks taken from the account's payments</source>
        <translation>开户行取自该账户的支付</translation>
    </message>
    <message>
        <source>accounts required for settlement</source>
        <translation>结算所需的账户</translation>
    </message>
    <message>
        <source>resolved at the database server</source>
        <translation>已在数据库服务器上处置</translation>
    </message>
    <message>
        <source>resolved at the database server: %1</source>
        <translation>已在数据库服务器上处置：%1</translation>
    </message>
    <message>
        <source>the server is responding again</source>
        <translation>服务器已恢复响应</translation>
    </message>
    <message>
        <source>the server is not responding: %1</source>
        <translation>服务器无响应：%1</translation>
    </message>
    <message>
        <source>a different server is now at this address</source>
        <translation>该地址上现在是另一台服务器</translation>
    </message>
    <message>
        <source>%1. Check the data on that server, then record the outcome</source>
        <translation>%1。请在该服务器上核对数据，然后记录实际结果</translation>
    </message>
    <message>
        <source>a transaction with the same name was committed earlier. If this branch belongs to it, commit it too</source>
        <translation>此前有一个同名事务已提交。如果此分支属于该事务，也应提交</translation>
    </message>
    <message>
        <source>a transaction with the same name was rolled back earlier. If this branch belongs to it, roll it back too</source>
        <translation>此前有一个同名事务已回滚。如果此分支属于该事务，也应回滚</translation>
    </message>
    <message>
        <source>the transaction manager decided to commit: %1</source>
        <translation>事务管理器已决定提交：%1</translation>
    </message>
    <message>
        <source>the transaction manager decided to roll back: %1</source>
        <translation>事务管理器已决定回滚：%1</translation>
    </message>
    <message>
        <source>the transaction manager's log contains no decision. This is conclusive only if it is the right log and the transaction manager is stopped: %1</source>
        <translation>事务管理器的日志中没有决定。仅当日志无误且该事务管理器已停止时，此结论才可靠：%1</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 宕机</translation>
    </message>
    <message>
        <source>%1 is up again</source>
        <translation>%1 已恢复</translation>
    </message>
    <message>
        <source>%1 accepted %2 from %3</source>
        <translation>%1 已接受 %3 的 %2</translation>
    </message>
    <message>
        <source>record lost (%1)</source>
        <translation>记录丢失（%1）</translation>
    </message>
    <message>
        <source>credits only</source>
        <translation>只收不付</translation>
    </message>
    <message>
        <source>%1, with heuristic damage</source>
        <translation>%1，存在启发式不一致</translation>
    </message>
    <message>
        <source>overdraft limit %1</source>
        <translation>透支额度 %1</translation>
    </message>
    <message>
        <source>minimum balance %1</source>
        <translation>最低余额 %1</translation>
    </message>
    <message>
        <source>maximum balance %1</source>
        <translation>余额上限 %1</translation>
    </message>
    <message>
        <source>daily limit %1</source>
        <translation>日限额 %1</translation>
    </message>
    <message>
        <source>bank %1</source>
        <translation>开户行 %1</translation>
    </message>
    <message>
        <source>aliases %1</source>
        <translation>别名 %1</translation>
    </message>
    <message>
        <source>default settings</source>
        <translation>默认设置</translation>
    </message>
    <message>
        <source>server report: %1</source>
        <translation>服务器报告：%1</translation>
    </message>
    <message>
        <source>(retries of %1)</source>
        <translation>%1 的重试</translation>
    </message>
    <message>
        <source>node state and faults are unknown from this point</source>
        <translation>此后的节点状态和故障未知</translation>
    </message>
    <message>
        <source>cluster shutdown</source>
        <translation>集群停止</translation>
    </message>
    <message>
        <source>%1 events were dropped because this client fell behind; the state was sent again</source>
        <translation>客户端处理过慢，已丢弃 %1 个事件；状态已重新发送</translation>
    </message>
    <message>
        <source>execution date %1 has passed: paid today</source>
        <translation>执行日期 %1 已过：今日支付</translation>
    </message>
    <message>
        <source>paid at the start of the execution date, not at %1</source>
        <translation>在执行日开始时支付，而不是在 %1</translation>
    </message>
    <message>
        <source>sample traffic</source>
        <translation>示例流量</translation>
    </message>
    <message>
        <source>participant restarted</source>
        <translation>参与者已重启</translation>
    </message>
    <message>
        <source>aborted by an operator</source>
        <translation>操作员中止</translation>
    </message>
    <message>
        <source>leadership lost</source>
        <translation>已失去领导权</translation>
    </message>
    <message>
        <source>lock queue full</source>
        <translation>锁等待队列已满</translation>
    </message>
    <message>
        <source>ambiguous bank</source>
        <translation>无法确定开户行</translation>
    </message>
    <message>
        <source>maximum balance exceeded</source>
        <translation>超过余额上限</translation>
    </message>
    <message>
        <source>daily limit exceeded</source>
        <translation>超过日限额</translation>
    </message>
    <message>
        <source>debit cap exceeded</source>
        <translation>超过净借记限额</translation>
    </message>
    <message>
        <source>remaining amount exceeded</source>
        <translation>超过剩余金额</translation>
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
        <source>the amount of a loan must be from 1 to %1 minor units</source>
        <translation>贷款金额须为 1 至 %1 个最小货币单位</translation>
    </message>
    <message>
        <source>the annual rate must be from 0 to 100 percent</source>
        <translation>年利率须在百分之 0 至 100 之间</translation>
    </message>
    <message>
        <source>the term of a loan must be from 1 to %1 months</source>
        <translation>贷款期限须为 1 至 %1 个月</translation>
    </message>
    <message>
        <source>after rounding, this amount cannot be spread over %1 instalments at this rate; choose a shorter term</source>
        <translation>舍入后，该金额无法按此利率分为 %1 期；请缩短期限</translation>
    </message>
    <message>
        <source>Cancelling the loan writes off %1 of interest (%2 due, %3 accrued). The principal is still owed, but is no longer collected.</source>
        <translation>取消贷款将核销利息 %1（已到期 %2，应计 %3）。本金仍须偿还，但不再自动收取。</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1，另有 %2 个</translation>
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
        <source>approve the request to %1</source>
        <translation>批准请求：%1</translation>
    </message>
    <message>
        <source>decline the request to %1</source>
        <translation>驳回请求：%1</translation>
    </message>
    <message>
        <source>withdraw the request to %1</source>
        <translation>撤回请求：%1</translation>
    </message>
    <message>
        <source>taken over from %1</source>
        <translation>从 %1 接管</translation>
    </message>
    <message>
        <source>released by %1</source>
        <translation>由 %1 取消认领</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>已拒绝：%1</translation>
    </message>
    <message>
        <source>mark as fraud</source>
        <translation>标记为欺诈</translation>
    </message>
    <message>
        <source>mark as good</source>
        <translation>标记为正常</translation>
    </message>
    <message>
        <source>%1; it counts %2</source>
        <translation>%1；统计范围：%2</translation>
    </message>
    <message>
        <source>close as paid</source>
        <translation>按已支付结案</translation>
    </message>
    <message>
        <source>close as unpaid</source>
        <translation>按未支付结案</translation>
    </message>
    <message>
        <source>commit all branches</source>
        <translation>提交所有分支</translation>
    </message>
    <message>
        <source>roll back all branches</source>
        <translation>回滚所有分支</translation>
    </message>
    <message>
        <source>force COMMIT at all branches</source>
        <translation>在所有分支强制 COMMIT</translation>
    </message>
    <message>
        <source>force ROLLBACK at all branches</source>
        <translation>在所有分支强制 ROLLBACK</translation>
    </message>
    <message>
        <source>cancel the series of %1</source>
        <translation>取消 %1 的整个系列</translation>
    </message>
    <message>
        <source>cancel %1</source>
        <translation>取消 %1</translation>
    </message>
    <message>
        <source>pay back %1 of %2 (%3)</source>
        <translation>退还 %2 中的 %1（%3）</translation>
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
        <source>leg %1</source>
        <translation>分录 %1</translation>
    </message>
    <message>
        <source>%1 has no participant</source>
        <translation>%1 未指定参与者</translation>
    </message>
    <message>
        <source>%1 has no account</source>
        <translation>%1 未指定账户</translation>
    </message>
    <message>
        <source>%1.account, including its bank,</source>
        <translation>%1.account（含银行）</translation>
    </message>
    <message>
        <source>%1 has no currency</source>
        <translation>%1 没有币种</translation>
    </message>
    <message>
        <source>%1 is an instrument, which can only be debited and credited</source>
        <translation>%1 是证券，只能借记或贷记</translation>
    </message>
    <message>
        <source>%1 has the amount %2; it must be positive</source>
        <translation>%1 的金额为 %2；必须为正数</translation>
    </message>
    <message>
        <source>the amount of a payment that moves both money and securities must be the money</source>
        <translation>同时划转资金和证券的支付，其金额必须是资金金额</translation>
    </message>
    <message>
        <source>the sum of the debit legs is too large</source>
        <translation>借方分录之和过大</translation>
    </message>
    <message>
        <source>the amount is %1, but the debit legs in its currency sum to %2</source>
        <translation>金额为 %1，但其币种的借方分录合计为 %2</translation>
    </message>
    <message>
        <source>no debit leg is in the payment's currency, %1</source>
        <translation>没有借方分录使用支付的币种 %1</translation>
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
        <source>the field "elsewhere" is set by the coordinator; list all legs in "legs"</source>
        <translation>字段 elsewhere 由协调者设置；请在 legs 中列出所有分录</translation>
    </message>
    <message>
        <source>a payment can have at most %1 legs, but this one has %2</source>
        <translation>一笔支付最多可有 %1 个分录，当前为 %2 个</translation>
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
        <source>a payment can have at most %1 participants, but this one has %2</source>
        <translation>一笔支付最多可有 %1 个参与者，当前为 %2 个</translation>
    </message>
    <message>
        <source>the legs are not balanced: they sum to %1</source>
        <translation>分录借贷不平衡：合计为 %1</translation>
    </message>
    <message>
        <source>the node that stored it lost records, which may have included its cancellation; submit it again if it is still due</source>
        <translation>保存该支付的节点丢失了记录，其中可能包含取消记录；如仍需支付，请重新提交</translation>
    </message>
    <message>
        <source>instruction id</source>
        <translation>指令标识</translation>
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
        <source>later balances may already include %1 of these payments; check each one, and choose to book or skip it</source>
        <translation>之后的余额可能已包含其中 %1 笔支付；请逐笔核对，并选择入账或跳过</translation>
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
        <source>suspend %1</source>
        <translation>挂起：%1</translation>
    </message>
    <message>
        <source>elect %1</source>
        <translation>选举：%1</translation>
    </message>
    <message>
        <source>fault-on %1</source>
        <translation>注入故障：%1</translation>
    </message>
    <message>
        <source>fault-off %1</source>
        <translation>移除故障：%1</translation>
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
        <source>morning traffic</source>
        <translation>示例流量</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <translation>%1，操作者 %2</translation>
    </message>
    <message>
        <source>pre-vote for term %1</source>
        <translation>任期 %1 的预投票</translation>
    </message>
    <message>
        <source>pre-vote granted</source>
        <translation>同意预投票</translation>
    </message>
    <message>
        <source>pre-vote denied</source>
        <translation>拒绝预投票</translation>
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
        <source>leader probe</source>
        <translation>探测领导者</translation>
    </message>
    <message>
        <source>log matches up to %1</source>
        <translation>日志匹配至 %1</translation>
    </message>
    <message>
        <source>log mismatch, retry after %1</source>
        <translation>日志不匹配，从 %1 之后重试</translation>
    </message>
    <message>
        <source>used idempotency keys</source>
        <translation>已使用的幂等键</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>至 %1</translation>
    </message>
    <message>
        <source>idempotency keys stored</source>
        <translation>幂等键已保存</translation>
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
        <translation>暂扣来自 %2 的 %1</translation>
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
        <source>%1, batch %2</source>
        <translation>%1，批次 %2</translation>
    </message>
    <message>
        <source>%1 is missing</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>%1 is open at batch %2</source>
        <translation>%1 未关闭，最新批次为 %2</translation>
    </message>
    <message>
        <source>%1 is closed at batch %2</source>
        <translation>%1 已关闭，最后批次为 %2</translation>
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
        <translation>%1，重发</translation>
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
        <translation>%1：%2，操作者 %3</translation>
    </message>
    <message>
        <source>external accounts available</source>
        <translation>外部账户可用</translation>
    </message>
    <message>
        <source>wait for external accounts</source>
        <translation>等待外部账户</translation>
    </message>
    <message>
        <source>wait to book %1</source>
        <translation>等待执行 %1</translation>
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
        <source>%1, ended outside Indoubt</source>
        <translation>%1，在 Indoubt 之外结束</translation>
    </message>
    <message>
        <source>operator action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>Decision store</source>
        <translation>决定存储</translation>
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
        <source>request for a vote</source>
        <translation>请求投票</translation>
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
        <source>decision applied and on disk</source>
        <translation>决定已执行并落盘</translation>
    </message>
    <message>
        <source>a branch asks for the decision</source>
        <translation>分支查询决定</translation>
    </message>
    <message>
        <source>no decision yet</source>
        <translation>尚无决定</translation>
    </message>
    <message>
        <source>a branch asks another branch for the decision</source>
        <translation>分支向其他分支查询决定</translation>
    </message>
    <message>
        <source>reply to a PEER-INQUIRY</source>
        <translation>对 PEER-INQUIRY 的应答</translation>
    </message>
    <message>
        <source>all voted YES: pre-commit</source>
        <translation>全部投 YES：预提交</translation>
    </message>
    <message>
        <source>pre-commit is on disk</source>
        <translation>预提交已落盘</translation>
    </message>
    <message>
        <source>the backup coordinator requests each branch's state</source>
        <translation>备用协调者查询各分支的状态</translation>
    </message>
    <message>
        <source>the backup coordinator requests a pre-commit or pre-abort</source>
        <translation>备用协调者要求预提交或预中止</translation>
    </message>
    <message>
        <source>the requested state is on disk</source>
        <translation>所要求的状态已落盘</translation>
    </message>
    <message>
        <source>a new leader requests promises</source>
        <translation>新的领导者请求承诺</translation>
    </message>
    <message>
        <source>an acceptor's promise, on disk</source>
        <translation>接受者的承诺，已落盘</translation>
    </message>
    <message>
        <source>votes proposed to an acceptor</source>
        <translation>向接受者提议的投票</translation>
    </message>
    <message>
        <source>an acceptor has accepted the votes</source>
        <translation>接受者已接受投票</translation>
    </message>
    <message>
        <source>2B, sent to every branch</source>
        <translation>发给所有分支的 2B</translation>
    </message>
    <message>
        <source>the outcome, sent to another acceptor</source>
        <translation>发给其他接受者的结果</translation>
    </message>
    <message>
        <source>a candidate requests a vote</source>
        <translation>候选者请求投票</translation>
    </message>
    <message>
        <source>a replica grants or denies its vote</source>
        <translation>副本同意或拒绝投票</translation>
    </message>
    <message>
        <source>entries of the replicated log</source>
        <translation>复制日志的条目</translation>
    </message>
    <message>
        <source>a replica reports its log position</source>
        <translation>副本报告其日志位置</translation>
    </message>
    <message>
        <source>a snapshot of the replicated log</source>
        <translation>复制日志的快照</translation>
    </message>
    <message>
        <source>a replica acknowledges a snapshot</source>
        <translation>副本确认快照</translation>
    </message>
    <message>
        <source>a coordinator registers in etcd</source>
        <translation>协调者在 etcd 中注册</translation>
    </message>
    <message>
        <source>a batch of decisions for etcd</source>
        <translation>写入 etcd 的一批决定</translation>
    </message>
    <message>
        <source>a coordinator reads decisions</source>
        <translation>协调者读取决定</translation>
    </message>
    <message>
        <source>a coordinator is fenced</source>
        <translation>隔离一个协调者</translation>
    </message>
    <message>
        <source>finished decisions are deleted</source>
        <translation>删除已结束的决定</translation>
    </message>
    <message>
        <source>etcd answers a request</source>
        <translation>etcd 响应请求</translation>
    </message>
    <message>
        <source>a node started</source>
        <translation>节点启动</translation>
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
        <source>a YES vote</source>
        <translation>YES 投票</translation>
    </message>
    <message>
        <source>a NO vote</source>
        <translation>NO 投票</translation>
    </message>
    <message>
        <source>COMMIT or ABORT</source>
        <translation>COMMIT 或 ABORT</translation>
    </message>
    <message>
        <source>all branches acknowledged</source>
        <translation>所有分支均已确认</translation>
    </message>
    <message>
        <source>a forced outcome</source>
        <translation>强制结果</translation>
    </message>
    <message>
        <source>a forced outcome was forgotten</source>
        <translation>强制结果已清除</translation>
    </message>
    <message>
        <source>an operator action</source>
        <translation>操作员的操作</translation>
    </message>
    <message>
        <source>a finished transaction in a snapshot</source>
        <translation>快照中已结束的事务</translation>
    </message>
    <message>
        <source>a safeguard against the loss of a log or a file</source>
        <translation>防范日志或文件丢失的保护记录</translation>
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
        <source>a branch became the backup coordinator</source>
        <translation>分支成为备用协调者</translation>
    </message>
    <message>
        <source>votes accepted by an acceptor</source>
        <translation>接受者已接受的投票</translation>
    </message>
    <message>
        <source>an acceptor's promise</source>
        <translation>接受者的承诺</translation>
    </message>
    <message>
        <source>a replica's term and vote</source>
        <translation>副本的任期和投票</translation>
    </message>
    <message>
        <source>account settings changed</source>
        <translation>账户设置已更改</translation>
    </message>
    <message>
        <source>earlier records were lost</source>
        <translation>更早的记录已丢失</translation>
    </message>
    <message>
        <source>a payment was scheduled</source>
        <translation>支付已预约</translation>
    </message>
    <message>
        <source>a payment left the schedule</source>
        <translation>预约已结束</translation>
    </message>
    <message>
        <source>incarnations with data in etcd</source>
        <translation>在 etcd 中有数据的实例</translation>
    </message>
    <message>
        <source>a change in the simulated etcd</source>
        <translation>模拟 etcd 中的一次变更</translation>
    </message>
    <message>
        <source>submit</source>
        <translation>发起</translation>
    </message>
    <message>
        <source>a payment is submitted</source>
        <translation>发起支付</translation>
    </message>
    <message>
        <source>send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>a message is sent</source>
        <translation>发送消息</translation>
    </message>
    <message>
        <source>receive</source>
        <translation>接收</translation>
    </message>
    <message>
        <source>a message is received</source>
        <translation>收到消息</translation>
    </message>
    <message>
        <source>drop</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>a message is lost</source>
        <translation>消息丢失</translation>
    </message>
    <message>
        <source>append</source>
        <translation>追加</translation>
    </message>
    <message>
        <source>a record is appended to the log</source>
        <translation>向日志追加记录</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>a forced write completed</source>
        <translation>强制写盘完成</translation>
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
        <source>the coordinator decides</source>
        <translation>协调者作出决定</translation>
    </message>
    <message>
        <source>apply</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>a branch posts a leg</source>
        <translation>分支将分录入账</translation>
    </message>
    <message>
        <source>undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>holds are released without posting</source>
        <translation>解除冻结，不入账</translation>
    </message>
    <message>
        <source>an account is locked</source>
        <translation>账户被锁定</translation>
    </message>
    <message>
        <source>unlock</source>
        <translation>解锁</translation>
    </message>
    <message>
        <source>an account is unlocked</source>
        <translation>账户解除锁定</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>a branch waits for a lock</source>
        <translation>分支等待锁</translation>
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
        <source>a node crashes</source>
        <translation>节点崩溃</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>a node restarts</source>
        <translation>节点重启</translation>
    </message>
    <message>
        <source>elect</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>a leader is elected</source>
        <translation>选出领导者</translation>
    </message>
    <message>
        <source>fault-on</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>a fault is injected</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>fault-off</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>a fault is removed</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>order</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>approval</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>four-eyes approval</source>
        <translation>双人审批</translation>
    </message>
    <message>
        <source>an outcome is forced at a branch</source>
        <translation>在分支上强制结果</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>启发式不一致</translation>
    </message>
    <message>
        <source>forget</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>a forced outcome is forgotten</source>
        <translation>清除强制结果</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>account balances at this point</source>
        <translation>此时的账户余额</translation>
    </message>
    <message>
        <source>end</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>the coordinator ends the transaction</source>
        <translation>协调者结束事务</translation>
    </message>
    <message>
        <source>answer</source>
        <translation>答复</translation>
    </message>
    <message>
        <source>the client receives the result</source>
        <translation>客户端收到结果</translation>
    </message>
    <message>
        <source>sync</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>a batch of records is written to disk</source>
        <translation>一批记录落盘</translation>
    </message>
    <message>
        <source>suspend</source>
        <translation>挂起</translation>
    </message>
    <message>
        <source>resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>a node resumes</source>
        <translation>节点恢复运行</translation>
    </message>
    <message>
        <source>hold</source>
        <translation>暂扣</translation>
    </message>
    <message>
        <source>a message is held back</source>
        <translation>消息被暂扣</translation>
    </message>
    <message>
        <source>release</source>
        <translation>放行</translation>
    </message>
    <message>
        <source>a held message is released</source>
        <translation>放行被暂扣的消息</translation>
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
        <source>an informational note</source>
        <translation>提示信息</translation>
    </message>
    <message>
        <source>ask</source>
        <translation>询问</translation>
    </message>
    <message>
        <source>an in-doubt branch asks for the decision</source>
        <translation>存疑分支查询决定</translation>
    </message>
    <message>
        <source>refuse</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>a request is rejected</source>
        <translation>请求被拒绝</translation>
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
        <translation>参与者已重启</translation>
    </message>
    <message>
        <source>already finished</source>
        <translation>已结束</translation>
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
        <translation>操作员中止</translation>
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
        <translation>已失去领导权</translation>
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
        <source>external accounts error</source>
        <translation>外部账户错误</translation>
    </message>
    <message>
        <source>declined by the bank</source>
        <translation>被银行拒绝</translation>
    </message>
    <message>
        <source>not permitted</source>
        <translation>不允许</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>started</source>
        <translation>已开始</translation>
    </message>
    <message>
        <source>withdrawn</source>
        <translation>已撤回</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>debit</source>
        <translation>借记</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>贷记</translation>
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
        <translation>活期账户</translation>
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
        <translation>结算</translation>
    </message>
    <message>
        <source>mirror</source>
        <translation>镜像账户</translation>
    </message>
    <message>
        <source>open</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>no payments out</source>
        <translation>止付</translation>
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
        <translation>驳回</translation>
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
        <source>off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>on</source>
        <translation>开</translation>
    </message>
    <message>
        <source>Blank stepper</source>
        <translation>空白单步执行器</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>Participants</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>Acceptors or replicas, if the protocol has them</source>
        <translation>接受者或副本的数量（如果协议有）</translation>
    </message>
    <message>
        <source>Cooperative termination, in 2PC</source>
        <translation>协作终止（仅限 2PC）</translation>
    </message>
    <message>
        <source>Open the stepper</source>
        <translation>打开单步执行器</translation>
    </message>
    <message>
        <source>Solved from a link</source>
        <translation>通过链接解出</translation>
    </message>
    <message>
        <source>Solved</source>
        <translation>已解出</translation>
    </message>
    <message>
        <source>Open this address, or scan the QR code.</source>
        <translation>请打开此地址，或扫描二维码。</translation>
    </message>
    <message>
        <source>Join code</source>
        <translation>加入码</translation>
    </message>
    <message>
        <source>Only browsers on this computer can join.</source>
        <translation>只有这台电脑上的浏览器可以加入。</translation>
    </message>
    <message>
        <source>No student is at a question.</source>
        <translation>目前没有学生在答题。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>姓名</translation>
    </message>
    <message>
        <source>Latest run</source>
        <translation>最近的运行</translation>
    </message>
    <message>
        <source>Answers given</source>
        <translation>已答题数</translation>
    </message>
    <message>
        <source>Remove %1 and their results?</source>
        <translation>移除 %1 及其成绩？</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>A course on commit protocols</source>
        <translation>提交协议课程</translation>
    </message>
    <message>
        <source>Your name</source>
        <translation>你的姓名</translation>
    </message>
    <message>
        <source>Your trainer sees your name, your answers and your moves.</source>
        <translation>培训师可以看到你的姓名、答案和操作。</translation>
    </message>
    <message>
        <source>Join the class</source>
        <translation>加入课堂</translation>
    </message>
    <message>
        <source>Your class</source>
        <translation>你的课堂</translation>
    </message>
    <message>
        <source>Self-paced: answering reveals the answer</source>
        <translation>自主学习：作答后即显示答案</translation>
    </message>
    <message>
        <source>Export the results</source>
        <translation>导出成绩</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Students: %1</source>
        <translation>学生：%1 人</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>%1 is a solution; serve its challenge instead</source>
        <translation>%1 是一份解答；请改为提供它对应的挑战</translation>
    </message>
    <message>
        <source>two lessons have the name "%1"</source>
        <translation>有两节课都名为“%1”</translation>
    </message>
    <message>
        <source>a run in the classroom can have at most %1 moves</source>
        <translation>课堂中的一次运行最多可有 %1 步</translation>
    </message>
    <message>
        <source>this move is not possible now</source>
        <translation>现在无法执行这一步</translation>
    </message>
    <message>
        <source>a partition needs at least one node on each side</source>
        <translation>分区的每一侧至少需要一个节点</translation>
    </message>
    <message>
        <source>This class has no such lesson.</source>
        <translation>本课堂没有这节课。</translation>
    </message>
    <message>
        <source>The run cannot be opened: %1</source>
        <translation>无法打开该运行：%1</translation>
    </message>
    <message>
        <source>The run continues once the answer to this question is revealed.</source>
        <translation>本题答案公布后，运行才能继续。</translation>
    </message>
    <message>
        <source>The question is closed, so this answer does not count.</source>
        <translation>本题已结束，此次作答不计入成绩。</translation>
    </message>
    <message>
        <source>A comparison shows how the run ends, so it opens after the lesson's last answer.</source>
        <translation>对比会显示运行的结局，因此要等这节课的最后一个答案公布后才能打开。</translation>
    </message>
    <message>
        <source>Solved. Choose Next move to see how the run ends.</source>
        <translation>已解出。选择“单步”可查看运行的结局。</translation>
    </message>
    <message>
        <source>No student has answered yet. Reveal the answer to the whole class?</source>
        <translation>还没有学生作答。要向全班公布答案吗？</translation>
    </message>
    <message>
        <source>Reveal the answer</source>
        <translation>公布答案</translation>
    </message>
    <message>
        <source>Students who have answered: %1 of %2</source>
        <translation>已作答的学生：%1 人，共 %2 人</translation>
    </message>
    <message>
        <source>Too many wrong codes were entered. Try again in a minute.</source>
        <translation>加入码输错次数过多。请一分钟后再试。</translation>
    </message>
    <message>
        <source>This is not the join code of this class.</source>
        <translation>这不是本课堂的加入码。</translation>
    </message>
    <message>
        <source>Enter a name of 1 to %1 characters.</source>
        <translation>请输入 1 到 %1 个字符的姓名。</translation>
    </message>
    <message>
        <source>A student with this name has already joined. Add an initial or a number.</source>
        <translation>已有同名学生加入。请加上字母或数字以示区别。</translation>
    </message>
    <message>
        <source>The class is full. It can have %1 students.</source>
        <translation>课堂已满，最多可有 %1 名学生。</translation>
    </message>
    <message>
        <source>Keys: Page Down and Page Up turn the page, 1 to 9 answer, S makes the next move, U undoes, N selects the next node, I inspects, and C compares.</source>
        <translation>快捷键：PgDn 和 PgUp 翻页，1 到 9 作答，S 单步，U 撤销，N 选择下一个节点，I 检查节点，C 对比。</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>分享</translation>
    </message>
    <message>
        <source>This link opens your run for anyone in the class.</source>
        <translation>课堂中的任何人都可以通过此链接打开你的运行。</translation>
    </message>
    <message>
        <source>Before and after undo</source>
        <translation>撤销前后</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Save the solution</source>
        <translation>保存解答</translation>
    </message>
    <message>
        <source>Earlier and later events</source>
        <translation>更早和更晚的事件</translation>
    </message>
    <message>
        <source>Commit index</source>
        <translation>提交索引</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Select the nodes to cut off from the others.</source>
        <translation>请选择要与其他节点断开的节点。</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>断开</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>检查节点</translation>
    </message>
    <message>
        <source>Choose an answer to continue. Your first choice counts.</source>
        <translation>选择一个答案以继续。成绩以第一次选择为准。</translation>
    </message>
    <message>
        <source>Your answer was received. You can change it until the trainer reveals the correct one.</source>
        <translation>已收到你的答案。培训师公布正确答案之前，你仍可以修改。</translation>
    </message>
    <message>
        <source>Choose an answer. The lesson continues when the trainer reveals the correct one.</source>
        <translation>请选择一个答案。培训师公布正确答案后，课程继续。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Next move</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Discard your moves?</source>
        <translation>放弃你的操作？</translation>
    </message>
    <message>
        <source>Check solution</source>
        <translation>检查解答</translation>
    </message>
    <message>
        <source>Position in the run</source>
        <translation>在运行中的位置</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message>
        <source>Close comparison</source>
        <translation>关闭对比</translation>
    </message>
    <message>
        <source>the link is incomplete, or belongs to another lesson</source>
        <translation>链接不完整，或属于另一节课</translation>
    </message>
    <message>
        <source>The challenge does not allow this move: %1</source>
        <translation>本挑战不允许这一步：%1</translation>
    </message>
    <message>
        <source>The challenge allows no further move of this kind: %1</source>
        <translation>本挑战不允许再进行这类操作：%1</translation>
    </message>
    <message>
        <source>failed expectation: %1; found: %2</source>
        <translation>与预期不符：%1；实际为：%2</translation>
    </message>
    <message>
        <source>The goal is not reached when the run is played to its end.</source>
        <translation>运行到结束时，目标没有达成。</translation>
    </message>
    <message>
        <source>The failure comes too early. The goal is reached only after further moves, and not at once.</source>
        <translation>故障发生得太早。目标要再经过几步才达到，而不是立即达到。</translation>
    </message>
    <message>
        <source>After the recovery, %1 reports heuristic damage: a forced outcome contradicts the decision.</source>
        <translation>恢复之后，%1 报告了启发式不一致：强制的结果与决定相矛盾。</translation>
    </message>
    <message>
        <source>After the recovery, this invariant is violated: %1</source>
        <translation>恢复之后，以下不变量被违反：%1</translation>
    </message>
    <message>
        <source>the lesson "%1" is not a challenge</source>
        <translation>课程“%1”不是挑战</translation>
    </message>
    <message>
        <source>a run with an auditor or a saga cannot be compared with another protocol</source>
        <translation>带有审计员或 Saga 的运行不能与其他协议比较</translation>
    </message>
    <message>
        <source>the runs cannot be compared, because move %1 has no counterpart under %2: %3</source>
        <translation>无法比较这两次运行，因为第 %1 步在 %2 下没有对应的步骤：%3</translation>
    </message>
    <message>
        <source>the runs cannot be compared, because the fault "%1" never fires under %2</source>
        <translation>无法比较这两次运行，因为故障“%1”在 %2 下不会触发</translation>
    </message>
    <message>
        <source>no move has been undone</source>
        <translation>尚未撤销任何步骤</translation>
    </message>
    <message>
        <source>Before undo</source>
        <translation>撤销前</translation>
    </message>
    <message>
        <source>After undo</source>
        <translation>撤销后</translation>
    </message>
    <message>
        <source>no outcome</source>
        <translation>无结果</translation>
    </message>
    <message>
        <source>forced by an operator</source>
        <translation>由操作员强制</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>Time in doubt</source>
        <translation>存疑时长</translation>
    </message>
    <message>
        <source>until the failure is repaired</source>
        <translation>直到故障修复</translation>
    </message>
    <message>
        <source>Total of all accounts</source>
        <translation>所有账户合计</translation>
    </message>
    <message>
        <source>%1 (was %2)</source>
        <translation>%1（原为 %2）</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Forced writes</source>
        <translation>强制写盘</translation>
    </message>
    <message>
        <source>Outcome at %1</source>
        <translation>%1 的结果</translation>
    </message>
    <message>
        <source>Acceptors or replicas</source>
        <translation>接受者或副本</translation>
    </message>
    <message>
        <source>Balance of %1 at %2</source>
        <translation>%1 在 %2 的余额</translation>
    </message>
    <message>
        <source>%1, %2 on hold</source>
        <translation>%1，冻结 %2</translation>
    </message>
    <message>
        <source>there is no built-in challenge "%1" and no file %1.lesson.textproto in this directory</source>
        <translation>没有内置挑战“%1”，此目录中也没有文件 %1.lesson.textproto</translation>
    </message>
    <message>
        <source>"%1" names both a built-in lesson and a file in this directory; rename the file</source>
        <translation>“%1”既是内置课程的名称，也是此目录中文件的名称；请重命名该文件</translation>
    </message>
    <message>
        <source>the file's name says that it is a solution, but it contains none</source>
        <translation>文件名表明这是一个解答，但其中没有解答</translation>
    </message>
    <message>
        <source>there is no lesson or file named "%1"</source>
        <translation>没有名为“%1”的课程或文件</translation>
    </message>
    <message>
        <source>there is no lesson or file named "%1"; did you mean %2?</source>
        <translation>没有名为“%1”的课程或文件；是否指 %2？</translation>
    </message>
    <message>
        <source>this file is not a solution of the challenge "%1"</source>
        <translation>此文件不是挑战“%1”的解答</translation>
    </message>
    <message>
        <source>Raft logs (bold: stored on a majority)</source>
        <translation>Raft 日志（粗体：已保存在多数节点上）</translation>
    </message>
    <message>
        <source>Accepted votes (bold: stored on a majority)</source>
        <translation>已接受的投票（粗体：已保存在多数节点上）</translation>
    </message>
    <message>
        <source>term %1</source>
        <translation>任期 %1</translation>
    </message>
    <message>
        <source>ballot %1</source>
        <translation>轮次 %1</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <translation>%2 发往 %3 的%1</translation>
    </message>
    <message>
        <source>The client is no node of the cluster. It only submits payments.</source>
        <translation>客户端不是集群的节点，它只提交支付。</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>%1 的日志</translation>
    </message>
    <message>
        <source>No records</source>
        <translation>没有记录</translation>
    </message>
    <message>
        <source>%1 · forced</source>
        <translation>%1 · 已强制写盘</translation>
    </message>
    <message>
        <source>%1 · being forced</source>
        <translation>%1 · 正在强制写盘</translation>
    </message>
    <message>
        <source>%1 · not forced, on disk</source>
        <translation>%1 · 延迟写，已落盘</translation>
    </message>
    <message>
        <source>%1 · not forced, only in memory</source>
        <translation>%1 · 延迟写，仅在内存中</translation>
    </message>
    <message>
        <source>%1 is down. It will restart from this log alone.</source>
        <translation>%1 已宕机。重启时它只能依靠这份日志。</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>No locks</source>
        <translation>没有锁</translation>
    </message>
    <message>
        <source>A crash would erase</source>
        <translation>崩溃会抹掉</translation>
    </message>
    <message>
        <source>Nothing that the protocol needs</source>
        <translation>没有协议所需的任何内容</translation>
    </message>
    <message>
        <source>"%1" is missing</source>
        <translation>缺少“%1”</translation>
    </message>
    <message>
        <source>"%1" is longer than %2 bytes</source>
        <translation>“%1”超过 %2 字节</translation>
    </message>
    <message>
        <source>"%1" contains an escape sequence that is not valid UTF-8</source>
        <translation>“%1”含有不是有效 UTF-8 的转义序列</translation>
    </message>
    <message>
        <source>a translation contains only texts; remove "%1"</source>
        <translation>译文只能包含文本；请删除“%1”</translation>
    </message>
    <message>
        <source>a question needs %1 to %2 answers</source>
        <translation>一个问题需要 %1 到 %2 个答案</translation>
    </message>
    <message>
        <source>the question has no correct answer; add "correct: true" to one</source>
        <translation>该问题没有正确答案；请为其中一个加上“correct: true”</translation>
    </message>
    <message>
        <source>a page can have at most %1 expectations</source>
        <translation>一页最多可有 %1 个预期结果</translation>
    </message>
    <message>
        <source>the move must be crash, restart, partition, heal, report, drop, duplicate, vote, order or pay</source>
        <translation>操作必须是 crash、restart、partition、heal、report、drop、duplicate、vote、order 或 pay</translation>
    </message>
    <message>
        <source>the move "%1" is listed twice</source>
        <translation>操作“%1”被列出了两次</translation>
    </message>
    <message>
        <source>invalid filter: %1</source>
        <translation>筛选条件无效：%1</translation>
    </message>
    <message>
        <source>the lesson has no scenario; if this file is a translation, open the lesson that it belongs to</source>
        <translation>该课程没有场景；如果此文件是译文，请打开它所属的课程</translation>
    </message>
    <message>
        <source>in a lesson, "%1" belongs to a page</source>
        <translation>在课程中，“%1”应写在页面里</translation>
    </message>
    <message>
        <source>a file with a solution can have no other field</source>
        <translation>包含解答的文件不能有其他字段</translation>
    </message>
    <message>
        <source>a lesson needs at least one page</source>
        <translation>课程至少需要一页</translation>
    </message>
    <message>
        <source>the page id "%1" is used twice</source>
        <translation>页面标识“%1”重复</translation>
    </message>
    <message>
        <source>the lesson has no question on page "%1"</source>
        <translation>课程的页面“%1”没有问题</translation>
    </message>
    <message>
        <source>page "%1" needs a question with %2 answers, as in the lesson</source>
        <translation>页面“%1”需要一个有 %2 个答案的问题，与原课程一致</translation>
    </message>
    <message>
        <source>a lesson can have at most %1 pages and %1 moves</source>
        <translation>一节课程最多可有 %1 页和 %1 步</translation>
    </message>
    <message>
        <source>"%1" is only checked together with "%2"</source>
        <translation>“%1”只有与“%2”一起使用时才会被检查</translation>
    </message>
    <message>
        <source>"account" needs "balance" or "on_hold"</source>
        <translation>“account”需要“balance”或“on_hold”</translation>
    </message>
    <message>
        <source>"%1" describes the whole payment and cannot be combined with "node"</source>
        <translation>“%1”描述整笔支付，不能与“node”一起使用</translation>
    </message>
    <message>
        <source>the expectation checks nothing; add a field such as "outcome" or "state"</source>
        <translation>该预期没有检查任何内容；请添加“outcome”或“state”等字段</translation>
    </message>
    <message>
        <source>the lesson has no page "%1"</source>
        <translation>课程没有页面“%1”</translation>
    </message>
    <message>
        <source>the translation of page "%1" is missing</source>
        <translation>缺少页面“%1”的译文</translation>
    </message>
    <message>
        <source>unexpected violation of %1: %2</source>
        <translation>意外违反了 %1：%2</translation>
    </message>
    <message>
        <source>the fault "%1" never fired</source>
        <translation>故障“%1”从未触发</translation>
    </message>
    <message>
        <source>the run ends before an event matches "%1"</source>
        <translation>运行结束前没有事件匹配“%1”</translation>
    </message>
    <message>
        <source>no event matches "%1" within %2 moves</source>
        <translation>%2 步之内没有事件匹配“%1”</translation>
    </message>
    <message>
        <source>impossible move: %1</source>
        <translation>无法执行的步骤：%1</translation>
    </message>
    <message>
        <source>page "%1" is never reached: %2</source>
        <translation>无法到达页面“%1”：%2</translation>
    </message>
    <message>
        <source>the run does not fit this lesson</source>
        <translation>该运行与这节课不符</translation>
    </message>
    <message>
        <source>No move has been made yet.</source>
        <translation>尚未执行任何步骤。</translation>
    </message>
    <message>
        <source>the moves that set up the challenge cannot be changed</source>
        <translation>不能更改用于布置挑战的动作</translation>
    </message>
    <message>
        <source>this character is only allowed inside a text; use plain quotation marks, colons and spaces</source>
        <translation>该字符只能出现在文本内；请使用半角的引号、冒号和空格</translation>
    </message>
    <message>
        <source>the file is larger than 4 MiB</source>
        <translation>文件超过 4 MiB</translation>
    </message>
    <message>
        <source>Two-phase commit: the basics</source>
        <translation>两阶段提交基础</translation>
    </message>
    <message>
        <source>Timeouts and recovery</source>
        <translation>超时与恢复</translation>
    </message>
    <message>
        <source>Three-phase commit</source>
        <translation>三阶段提交</translation>
    </message>
    <message>
        <source>Consensus: Paxos and Raft</source>
        <translation>共识：Paxos 与 Raft</translation>
    </message>
    <message>
        <source>Locks, leases and fencing</source>
        <translation>锁、租约与隔离</translation>
    </message>
    <message>
        <source>Isolation</source>
        <translation>隔离性</translation>
    </message>
    <message>
        <source>Heuristic decisions</source>
        <translation>启发式决定</translation>
    </message>
    <message>
        <source>Sagas and separate transfers</source>
        <translation>Saga 与分步转账</translation>
    </message>
    <message>
        <source>Start with lesson 1, and take the topics in this order. If you have only one hour, take lessons 1, 2, 3, 6, 7, 8 and 9.</source>
        <translation>请从第 1 课开始，按以下顺序学习各个主题。如果只有一小时，请学习第 1、2、3、6、7、8、9 课。</translation>
    </message>
    <message>
        <source>append entry %1</source>
        <translation>追加条目 %1</translation>
    </message>
    <message>
        <source>append entries</source>
        <translation>追加多个条目</translation>
    </message>
    <message>
        <source>has entry %1</source>
        <translation>已有条目 %1</translation>
    </message>
    <message>
        <source>presumed %1</source>
        <translation>推定 %1</translation>
    </message>
    <message>
        <source>wrongly suspects %1</source>
        <translation>误判 %1 宕机</translation>
    </message>
    <message>
        <source>no heartbeat from %1</source>
        <translation>未收到 %1 的心跳</translation>
    </message>
    <message>
        <source>learns that %1 is down</source>
        <translation>得知 %1 宕机</translation>
    </message>
    <message>
        <source>sends</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>%1 (duplicate)</source>
        <translation>%1（重复）</translation>
    </message>
    <message>
        <source>waiting for the disk</source>
        <translation>等待磁盘</translation>
    </message>
    <message>
        <source>%1, not forced</source>
        <translation>%1，延迟写</translation>
    </message>
    <message>
        <source>faults removed</source>
        <translation>故障已移除</translation>
    </message>
    <message>
        <source>%1 cut off</source>
        <translation>%1 被隔离</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1 丢失</translation>
    </message>
    <message>
        <source>logs %1</source>
        <translation>%1 落盘</translation>
    </message>
    <message>
        <source>writing %1</source>
        <translation>正在写 %1</translation>
    </message>
    <message>
        <source>payment %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>votes %1</source>
        <translation>投票 %1</translation>
    </message>
    <message>
        <source>decides %1</source>
        <translation>决定 %1</translation>
    </message>
    <message>
        <source>%1 timeout</source>
        <translation>%1超时</translation>
    </message>
    <message>
        <source>crashes</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>restarts</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>pauses</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>resumes</source>
        <translation>恢复运行</translation>
    </message>
    <message>
        <source>steps down</source>
        <translation>卸任</translation>
    </message>
    <message>
        <source>takes the lead</source>
        <translation>成为领导者</translation>
    </message>
    <message>
        <source>operator: %1</source>
        <translation>操作员：%1</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>Order of the main events; a bar is a forced write</source>
        <translation>主要事件的顺序；竖条表示强制写盘</translation>
    </message>
    <message>
        <source>Order of events</source>
        <translation>事件顺序</translation>
    </message>
    <message>
        <source>Order of events, without idle repetitions</source>
        <translation>事件顺序（不含无效的重复）</translation>
    </message>
    <message>
        <source>To solve this challenge, join your trainer's classroom in a browser, or open it in the Indoubt console.</source>
        <translation>要完成此挑战，请在浏览器中加入培训师的课堂，或在 Indoubt 控制台中打开它。</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>答案</translation>
    </message>
    <message>
        <source>The same payments and failures under another protocol</source>
        <translation>相同的支付和故障，换一种协议</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>显示答案</translation>
    </message>
    <message>
        <source>%1 minutes</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>Correct.</source>
        <translation>正确。</translation>
    </message>
    <message>
        <source>Incorrect.</source>
        <translation>不正确。</translation>
    </message>
    <message>
        <source>(your answer)</source>
        <translation>（你的回答）</translation>
    </message>
    <message>
        <source>Scroll the diagram sideways to see all of it.</source>
        <translation>左右滑动可查看完整的图。</translation>
    </message>
    <message>
        <source>Total of all accounts: %1</source>
        <translation>所有账户合计：%1</translation>
    </message>
    <message>
        <source>%1 (at the start: %2)</source>
        <translation>%1（开始时：%2）</translation>
    </message>
    <message>
        <source>%1 (a payment is still in progress)</source>
        <translation>%1（有一笔支付仍在进行中）</translation>
    </message>
    <message>
        <source>%1 on hold</source>
        <translation>冻结 %1</translation>
    </message>
    <message>
        <source>Violated invariants: %1</source>
        <translation>被违反的不变量：%1</translation>
    </message>
    <message>
        <source>Message, delivered</source>
        <translation>消息：已送达</translation>
    </message>
    <message>
        <source>Message, still in transit</source>
        <translation>消息：仍在途中</translation>
    </message>
    <message>
        <source>Message, lost</source>
        <translation>消息：已丢失</translation>
    </message>
    <message>
        <source>Message, delivered again</source>
        <translation>消息：重复送达</translation>
    </message>
    <message>
        <source>Forced write: the record is on disk</source>
        <translation>强制写盘：记录已落盘</translation>
    </message>
    <message>
        <source>Forced write that has not finished</source>
        <translation>尚未完成的强制写盘</translation>
    </message>
    <message>
        <source>Write that is not forced: a crash may lose it</source>
        <translation>延迟写：崩溃时可能丢失</translation>
    </message>
    <message>
        <source>A node decides or takes the lead</source>
        <translation>节点作出决定或成为领导者</translation>
    </message>
    <message>
        <source>A node is told that another is down</source>
        <translation>节点得知另一个节点宕机</translation>
    </message>
    <message>
        <source>Operator action</source>
        <translation>操作员的操作</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>Crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>In doubt: voted YES, outcome unknown</source>
        <translation>存疑：已投 YES，结果未知</translation>
    </message>
    <message>
        <source>Blocked: only a restart or a repair can end the doubt</source>
        <translation>阻塞：只有重启或修复才能结束存疑状态</translation>
    </message>
    <message>
        <source>Network partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>The participant has committed</source>
        <translation>参与者已提交</translation>
    </message>
    <message>
        <source>The participant has aborted</source>
        <translation>参与者已中止</translation>
    </message>
    <message>
        <source>Waiting for a lock</source>
        <translation>等待锁</translation>
    </message>
    <message>
        <source>A saga's money is in transit</source>
        <translation>Saga 的资金在途</translation>
    </message>
    <message>
        <source>The node or its disk has stalled</source>
        <translation>节点或其磁盘卡住了</translation>
    </message>
    <message>
        <source>Raft entry that this replica knows to be committed</source>
        <translation>该副本已知已提交的 Raft 条目</translation>
    </message>
    <message>
        <source>Each row is one node, with its current state and balances on the left. Events run from left to right, and distances are not durations. The steps of this page are highlighted. Money on hold is reserved for a payment that has not finished.</source>
        <translation>每一行是一个节点，左侧是它当前的状态和余额。事件从左到右发生，距离不代表时长。本页的步骤突出显示。冻结的资金属于尚未结束的支付。</translation>
    </message>
    <message>
        <source>How to read the diagram</source>
        <translation>如何看图</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>Acceptor</source>
        <translation>接受者</translation>
    </message>
    <message>
        <source>Backup coordinator</source>
        <translation>备用协调者</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Candidate</source>
        <translation>候选者</translation>
    </message>
    <message>
        <source>Pre-candidate</source>
        <translation>预候选者</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>%1 earlier payments</source>
        <translation>更早的 %1 笔支付</translation>
    </message>
    <message>
        <source>forced by operator</source>
        <translation>操作员强制</translation>
    </message>
    <message>
        <source>Entry %1</source>
        <translation>条目 %1</translation>
    </message>
    <message>
        <source>a percent sign in a broker address must be followed by two hexadecimal digits</source>
        <translation>消息代理地址中的百分号后必须跟两位十六进制数字</translation>
    </message>
    <message>
        <source>a name in a broker address must be at most %1 bytes of UTF-8 without control characters</source>
        <translation>消息代理地址中的名称必须是不超过 %1 字节且不含控制字符的 UTF-8 文本</translation>
    </message>
    <message>
        <source>the broker address repeats the parameter '%1'</source>
        <translation>消息代理地址中的参数“%1”重复</translation>
    </message>
    <message>
        <source>'%1' is not a Redis database number</source>
        <translation>“%1”不是 Redis 数据库编号</translation>
    </message>
    <message>
        <source>'%1' is not a number of replicas</source>
        <translation>“%1”不是副本数量</translation>
    </message>
    <message>
        <source>the parameter '%1' must be yes or no</source>
        <translation>参数“%1”必须是 yes 或 no</translation>
    </message>
    <message>
        <source>unknown SASL mechanism '%1'; use plain, scram-sha-256 or scram-sha-512</source>
        <translation>未知的 SASL 机制“%1”；请使用 plain、scram-sha-256 或 scram-sha-512</translation>
    </message>
    <message>
        <source>the broker address needs a user name, as in USER@HOST</source>
        <translation>消息代理地址需要用户名，格式为 USER@HOST</translation>
    </message>
    <message>
        <source>unknown parameter '%1' in the broker address; supported: %2</source>
        <translation>消息代理地址中有未知参数“%1”；支持的参数：%2</translation>
    </message>
    <message>
        <source>the broker address has no host</source>
        <translation>消息代理地址缺少主机</translation>
    </message>
    <message>
        <source>a Redis address can name only one host</source>
        <translation>Redis 地址只能包含一个主机</translation>
    </message>
    <message>
        <source>expected kafka://HOST/TOPIC, with a topic of letters, digits, '.', '_' and '-'</source>
        <translation>格式应为 kafka://HOST/TOPIC，主题由字母、数字、“.”、“_”和“-”组成</translation>
    </message>
    <message>
        <source>expected redis://HOST/STREAM; to select a database, add ?db=NUMBER</source>
        <translation>格式应为 redis://HOST/STREAM；如需选择数据库，请添加 ?db=NUMBER</translation>
    </message>
    <message>
        <source>%1 must contain only the password, as one line of UTF-8</source>
        <translation>%1 只能包含密码，且为一行 UTF-8 文本</translation>
    </message>
    <message>
        <source>a broker address has at most %1 bytes</source>
        <translation>消息代理地址最多 %1 字节</translation>
    </message>
    <message>
        <source>TLS is not supported for Redis; use redis:// with a local TLS proxy, such as stunnel</source>
        <translation>不支持通过 TLS 连接 Redis；请使用 redis:// 和本地 TLS 代理，例如 stunnel</translation>
    </message>
    <message>
        <source>a broker address starts with kafka://, kafkas://, amqp://, amqps:// or redis://</source>
        <translation>消息代理地址应以 kafka://、kafkas://、amqp://、amqps:// 或 redis:// 开头</translation>
    </message>
    <message>
        <source>a broker address must not contain a password; use --password-file, and write '@' in a name as %1</source>
        <translation>消息代理地址不能包含密码；请使用 --password-file，并将名称中的“@”写作 %1</translation>
    </message>
    <message>
        <source>certificate files apply only to amqps://, kafkas:// and https:// addresses</source>
        <translation>证书文件仅适用于 amqps://、kafkas:// 和 https:// 地址</translation>
    </message>
    <message>
        <source>--cert-file and --key-file must be given together</source>
        <translation>--cert-file 和 --key-file 必须同时指定</translation>
    </message>
    <message>
        <source>the user %1 needs a password; use --password-file</source>
        <translation>用户 %1 需要密码；请使用 --password-file</translation>
    </message>
    <message>
        <source>--password-file needs a user name in the broker address, as in USER@HOST</source>
        <translation>使用 --password-file 时，消息代理地址需要用户名，格式为 USER@HOST</translation>
    </message>
    <message>
        <source>the password would cross the network unencrypted; use TLS, or add cleartext=yes to the address</source>
        <translation>密码将以明文通过网络传输；请使用 TLS，或在地址中添加 cleartext=yes</translation>
    </message>
    <message>
        <source>%1 is not a CA certificate in PEM format</source>
        <translation>%1 不是 PEM 格式的 CA 证书</translation>
    </message>
    <message>
        <source>%1 and %2 must be a certificate and its unencrypted key in PEM format</source>
        <translation>%1 和 %2 必须是 PEM 格式的证书及其未加密的私钥</translation>
    </message>
    <message>
        <source>cannot verify the certificate of %1: %2; check the host name and --ca-file</source>
        <translation>无法验证 %1 的证书：%2；请检查主机名和 --ca-file</translation>
    </message>
    <message>
        <source>cannot connect to RabbitMQ at %1; check that it is running and reachable</source>
        <translation>无法连接 %1 上的 RabbitMQ；请检查它是否正在运行且可以访问</translation>
    </message>
    <message>
        <source>the handshake with RabbitMQ at %1 failed: %2; check whether this port requires TLS or a client certificate</source>
        <translation>与 %1 上的 RabbitMQ 握手失败：%2；请检查该端口是否要求 TLS 或客户端证书</translation>
    </message>
    <message>
        <source>the connection to RabbitMQ at %1 failed: %2</source>
        <translation>与 %1 上的 RabbitMQ 的连接失败：%2</translation>
    </message>
    <message>
        <source>RabbitMQ at %1 reports: %2</source>
        <translation>%1 上的 RabbitMQ 报告：%2</translation>
    </message>
    <message>
        <source>RabbitMQ has cancelled the consumer; the queue was deleted or is unavailable</source>
        <translation>RabbitMQ 已取消该消费者；队列已被删除或不可用</translation>
    </message>
    <message>
        <source>the queue is a stream, which does not remember what was consumed; use a quorum queue</source>
        <translation>该队列是流（stream），不会记住哪些消息已被消费；请使用仲裁队列</translation>
    </message>
    <message>
        <source>RabbitMQ at %1 rejected an event; a queue is full or unavailable</source>
        <translation>%1 上的 RabbitMQ 拒绝了一个事件；某个队列已满或不可用</translation>
    </message>
    <message>
        <source>RabbitMQ at %1 blocks publishers: %2</source>
        <translation>%1 上的 RabbitMQ 阻塞了发布者：%2</translation>
    </message>
    <message>
        <source>RabbitMQ at %1 has no queue for the routing key %2; bind one to the exchange</source>
        <translation>%1 上的 RabbitMQ 没有与路由键 %2 对应的队列；请将队列绑定到交换机</translation>
    </message>
    <message>
        <source>cannot configure the Kafka client: %1</source>
        <translation>无法配置 Kafka 客户端：%1</translation>
    </message>
    <message>
        <source>cannot publish to Kafka at %1: %2</source>
        <translation>无法发布到 %1 上的 Kafka：%2</translation>
    </message>
    <message>
        <source>%1. Create the topic %2, or correct its name</source>
        <translation>%1。请创建主题 %2，或更正其名称</translation>
    </message>
    <message>
        <source>%1. If the password is right, the cause is librdkafka %2, whose SCRAM nonce newer Kafka brokers reject; use librdkafka 2.6.1 or later, or sasl=plain with kafkas://</source>
        <translation>%1。如果密码正确，原因就是 librdkafka %2：较新的 Kafka 代理会拒绝它的 SCRAM 随机数；请使用 librdkafka 2.6.1 或更高版本，或在 kafkas:// 上使用 sasl=plain</translation>
    </message>
    <message>
        <source>the reader of standard output has exited before it had read all events</source>
        <translation>标准输出的读取方在读完所有事件之前已退出</translation>
    </message>
    <message>
        <source>the reader of standard output has not read the events yet</source>
        <translation>标准输出的读取方尚未读取这些事件</translation>
    </message>
    <message>
        <source>a failover to a Redis replica can lose confirmed events; add replicas=1 to the address</source>
        <translation>故障转移到 Redis 副本时可能丢失已确认的事件；请在地址中加上 replicas=1</translation>
    </message>
    <message>
        <source>it is unknown whether Redis keeps confirmed events; permit CONFIG GET, or add durable=no to the address</source>
        <translation>无法确定 Redis 是否会保留已确认的事件；请允许 CONFIG GET，或在地址中添加 durable=no</translation>
    </message>
    <message>
        <source>Redis can lose confirmed events because %1 is '%2'; set it to '%3', or add durable=no to the address</source>
        <translation>由于 %1 为“%2”，Redis 可能丢失已确认的事件；请将其设为“%3”，或在地址中添加 durable=no</translation>
    </message>
    <message>
        <source>only %1 of %2 replicas of Redis at %3 have confirmed the events</source>
        <translation>%3 上的 Redis 只有 %1 个副本确认了事件，需要 %2 个</translation>
    </message>
    <message>
        <source>Redis at %1 did not respond within %2 seconds</source>
        <translation>%1 上的 Redis 在 %2 秒内无响应</translation>
    </message>
    <message>
        <source>the connection to Redis at %1 failed: %2</source>
        <translation>与 %1 上的 Redis 的连接失败：%2</translation>
    </message>
    <message>
        <source>Redis at %1 reports: %2</source>
        <translation>%1 上的 Redis 报告：%2</translation>
    </message>
    <message>
        <source>some events may be missing, because these logs cannot be read to the end now: %1</source>
        <translation>以下日志目前无法读到末尾，可能缺少部分事件：%1</translation>
    </message>
    <message>
        <source>publishing has resumed</source>
        <translation>发布已恢复</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>the destination has not confirmed the last events</source>
        <translation>接收方尚未确认最近的事件</translation>
    </message>
    <message>
        <source>%1 (retrying)</source>
        <translation>%1（正在重试）</translation>
    </message>
    <message>
        <source>a webhook needs a URL such as https://shop.example.com/webhook, of at most %1 bytes</source>
        <translation>Webhook 需要形如 https://shop.example.com/webhook 的 URL，最长 %1 字节</translation>
    </message>
    <message>
        <source>a webhook on another machine needs https://</source>
        <translation>其他机器上的 Webhook 必须使用 https://</translation>
    </message>
    <message>
        <source>a webhook URL must not contain a password; the signature authenticates each request</source>
        <translation>Webhook 的 URL 不得包含密码；每个请求由签名验证</translation>
    </message>
    <message>
        <source>a webhook takes 1 to %1 parallel requests</source>
        <translation>Webhook 的并行请求数为 1 至 %1</translation>
    </message>
    <message>
        <source>the content type of a webhook is %1 or %2</source>
        <translation>Webhook 的内容类型为 %1 或 %2</translation>
    </message>
    <message>
        <source>%1 must be saved as UTF-8</source>
        <translation>%1 必须以 UTF-8 编码保存</translation>
    </message>
    <message>
        <source>unknown event type "%1"; the types are %2</source>
        <translation>未知的事件类型“%1”；可用的类型有 %2</translation>
    </message>
    <message>
        <source>an application receives no events of type %1</source>
        <translation>应用不会收到 %1 类型的事件</translation>
    </message>
    <message>
        <source>the PREPARED record of payment %1 is damaged or missing</source>
        <translation>支付 %1 的 PREPARED 记录已损坏或缺失</translation>
    </message>
    <message>
        <source>the position names node %1, which this cluster does not have</source>
        <translation>位置中的节点 %1 不属于此集群</translation>
    </message>
    <message>
        <source>the logs do not contain %1: the cluster was restored, a node lost records, or the position belongs to another cluster. The last common position is %2</source>
        <translation>日志中不存在 %1：集群已从备份恢复、某个节点丢失了记录，或该位置属于另一个集群。最后的共同位置是 %2</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be read: %2</source>
        <translation>无法读取节点 %1 的日志：%2</translation>
    </message>
    <message>
        <source>a position has at most %1 bytes</source>
        <translation>位置最多 %1 字节</translation>
    </message>
    <message>
        <source>"%1" is not a position; expected NODE:INCARNATION:LSN for each node, such as A:1:812,T:2:1544</source>
        <translation>“%1”不是有效的位置；每个节点应写作 NODE:INCARNATION:LSN，例如 A:1:812,T:2:1544</translation>
    </message>
    <message>
        <source>the position names node %1 twice</source>
        <translation>位置中节点 %1 出现了两次</translation>
    </message>
    <message>
        <source>the feed cannot continue after record %1 of node %2: %3</source>
        <translation>事件流无法从节点 %2 的记录 %1 之后继续：%3</translation>
    </message>
    <message>
        <source>disconnected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>failing</source>
        <translation>出错</translation>
    </message>
    <message>
        <source>application %1</source>
        <translation>应用 %1</translation>
    </message>
    <message>
        <source>full</source>
        <translation>完整</translation>
    </message>
    <message>
        <source>masked</source>
        <translation>已脱敏</translation>
    </message>
    <message>
        <source>%1, by payment</source>
        <translation>%1，按支付分区</translation>
    </message>
    <message>
        <source>event %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>event %1 of payment %2</source>
        <translation>支付 %2 的事件 %1</translation>
    </message>
    <message>
        <source>%1 (attempt %2 was not confirmed)</source>
        <translation>%1（第 %2 次尝试未获确认）</translation>
    </message>
    <message>
        <source>%1 (HTTP status %2 at attempt %3)</source>
        <translation>%1（第 %3 次尝试返回 HTTP 状态 %2）</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>an application's subscription is masked, and needs its name</source>
        <translation>应用的订阅必须脱敏，且须有应用名称</translation>
    </message>
    <message>
        <source>a subscription name has 1 to %1 ASCII letters, digits, dots, hyphens or underscores, and begins with a letter or digit</source>
        <translation>订阅名称由 1 到 %1 个 ASCII 字母、数字、点、连字符或下划线组成，且以字母或数字开头</translation>
    </message>
    <message>
        <source>invalid JSON at byte %1</source>
        <translation>第 %1 字节处的 JSON 无效</translation>
    </message>
    <message>
        <source>etcd is full; compact and defragment it, and then run: etcdctl alarm disarm</source>
        <translation>etcd 空间已满；请先压缩并整理碎片，然后运行：etcdctl alarm disarm</translation>
    </message>
    <message>
        <source>etcd at %1 rejected a request: %2</source>
        <translation>%1 上的 etcd 拒绝了请求：%2</translation>
    </message>
    <message>
        <source>etcd has no majority or is too slow to answer; check its members at %1</source>
        <translation>etcd 未达到法定多数或响应过慢；请检查位于 %1 的成员</translation>
    </message>
    <message>
        <source>etcd is unreachable: %1</source>
        <translation>无法连接 etcd：%1</translation>
    </message>
    <message>
        <source>etcd is unreachable at %1</source>
        <translation>无法连接位于 %1 的 etcd</translation>
    </message>
    <message>
        <source>etcd reports that the data of a member is corrupt</source>
        <translation>etcd 报告某个成员的数据已损坏</translation>
    </message>
    <message>
        <source>etcd has not answered yet</source>
        <translation>etcd 尚未应答</translation>
    </message>
    <message>
        <source>%1 was not saved, because %2 is no longer the primary gateway; try again</source>
        <translation>%1 未保存，因为 %2 已不再是主网关；请重试</translation>
    </message>
    <message>
        <source>the keys under %1 in etcd are damaged</source>
        <translation>etcd 中 %1 下的键已损坏</translation>
    </message>
    <message>
        <source>etcd was restored from a snapshot or has lost data, so it may lack commit decisions and is not used; start an empty etcd, or run: %1</source>
        <translation>etcd 已从快照恢复或丢失了数据，可能缺少提交决定，因此不予使用；请启动空的 etcd，或运行：%1</translation>
    </message>
    <message>
        <source>cannot read %1</source>
        <translation>无法读取 %1</translation>
    </message>
    <message>
        <source>%1 is damaged or belongs to another host; remove it if the other hosts can use etcd</source>
        <translation>%1 已损坏或属于其他主机；如果其他主机可以正常使用 etcd，请删除该文件</translation>
    </message>
    <message>
        <source>cannot write %1</source>
        <translation>无法写入 %1</translation>
    </message>
    <message>
        <source>etcd already holds data of this cluster; use an empty etcd, or stop all hosts and run: %1</source>
        <translation>etcd 中已有此集群的数据；请使用空的 etcd，或停止所有主机后运行：%1</translation>
    </message>
    <message>
        <source>%1 has %2 bytes, but a shared file may have at most %3</source>
        <translation>%1 有 %2 字节，但共享文件最多只能有 %3 字节</translation>
    </message>
    <message>
        <source>participants: must be from 1 to %1</source>
        <translation>participants：必须在 1 到 %1 之间</translation>
    </message>
    <message>
        <source>bank %1: the next bank must be %2</source>
        <translation>银行 %1：下一家银行必须是 %2</translation>
    </message>
    <message>
        <source>bank %1 (%2) cannot be removed, because its accounts would be lost</source>
        <translation>无法移除银行 %1（%2），否则其账户会丢失</translation>
    </message>
    <message>
        <source>add the bank %1: %2 (%3), with external accounts</source>
        <translation>添加银行 %1：%2（%3），使用外部账户</translation>
    </message>
    <message>
        <source>add the bank %1: %2 (%3), with a demo account</source>
        <translation>添加银行 %1：%2（%3），含一个演示账户</translation>
    </message>
    <message>
        <source>add the bank %1: %2 (%3)</source>
        <translation>添加银行 %1：%2（%3）</translation>
    </message>
    <message>
        <source>the balances of bank %1 cannot move between the built-in ledger and external accounts</source>
        <translation>银行 %1 的余额无法在内置账本与外部账户之间迁移</translation>
    </message>
    <message>
        <source>change the bank %1 from %2 (%3) to %4 (%5)</source>
        <translation>将银行 %1 从 %2（%3）改为 %4（%5）</translation>
    </message>
    <message>
        <source>change the address of the external accounts of %1 to %2</source>
        <translation>将 %1 的外部账户地址改为 %2</translation>
    </message>
    <message>
        <source>%1: cannot be changed after the first start</source>
        <translation>%1：首次启动后无法更改</translation>
    </message>
    <message>
        <source>remove the setting %1</source>
        <translation>移除设置 %1</translation>
    </message>
    <message>
        <source>set %1 to %2</source>
        <translation>将 %1 设为 %2</translation>
    </message>
    <message>
        <source>remove the host %1</source>
        <translation>移除主机 %1</translation>
    </message>
    <message>
        <source>add the host %1 at %2</source>
        <translation>添加主机 %1，地址为 %2</translation>
    </message>
    <message>
        <source>run a gateway on %1</source>
        <translation>在 %1 上运行网关</translation>
    </message>
    <message>
        <source>remove the gateway of %1</source>
        <translation>移除 %1 的网关</translation>
    </message>
    <message>
        <source>move the host %1 from %2 to %3</source>
        <translation>将主机 %1 从 %2 迁移到 %3</translation>
    </message>
    <message>
        <source>etcd: the endpoint of %1 must move too, to %2</source>
        <translation>etcd：%1 的端点也必须改为 %2</translation>
    </message>
    <message>
        <source>move the etcd member %1; before you stop it, run: %2</source>
        <translation>迁移 etcd 成员 %1；停止它之前请运行：%2</translation>
    </message>
    <message>
        <source>run the node %1 on %2, at %3</source>
        <translation>在 %2 上运行节点 %1，地址为 %3</translation>
    </message>
    <message>
        <source>move the node %1 from %2 to %3; move its files while all hosts are stopped</source>
        <translation>将节点 %1 从 %2 迁移到 %3；请在所有主机停止后移动其文件</translation>
    </message>
    <message>
        <source>a cluster in one process has no hosts</source>
        <translation>单进程集群没有主机</translation>
    </message>
    <message>
        <source>rewrite cluster.json without its comments</source>
        <translation>重写 cluster.json，不保留其中的注释</translation>
    </message>
    <message>
        <source>a live change can only append banks and hosts; other changes need a stop of all hosts</source>
        <translation>在线变更只能追加银行和主机；其他变更需要停止所有主机</translation>
    </message>
    <message>
        <source>identity: '%1' must be 16 hexadecimal digits that are not all zero</source>
        <translation>identity：“%1”必须是 16 位十六进制数字，且不能全为零</translation>
    </message>
    <message>
        <source>the host certificate %1 is missing; use the cluster file in this host's own folder</source>
        <translation>缺少主机证书 %1；请使用本主机文件夹中的集群文件</translation>
    </message>
    <message>
        <source>the certificate at %1 names no host in the cluster file; it may belong to another cluster</source>
        <translation>%1 的证书不对应集群文件中的任何主机；它可能属于另一个集群</translation>
    </message>
    <message>
        <source>%1 is a gateway, but the certificate at %2 was not issued for one; replace it with `indoubtctl cluster renew`</source>
        <translation>%1 是网关，但 %2 的证书不是为网关签发的；请用 `indoubtctl cluster renew` 更换</translation>
    </message>
    <message>
        <source>other users can access the private key in %1; run chmod 600 on it</source>
        <translation>其他用户可以访问 %1 中的私钥；请对其运行 chmod 600</translation>
    </message>
    <message>
        <source>expected an object in braces</source>
        <translation>应为用花括号括起的对象</translation>
    </message>
    <message>
        <source>unknown key '%1'</source>
        <translation>未知的键“%1”</translation>
    </message>
    <message>
        <source>unknown key '%1'; did you mean '%2'?</source>
        <translation>未知的键“%1”；是否应为“%2”？</translation>
    </message>
    <message>
        <source>the key '%1' is missing</source>
        <translation>缺少键“%1”</translation>
    </message>
    <message>
        <source>expected a list in square brackets</source>
        <translation>应为用方括号括起的列表</translation>
    </message>
    <message>
        <source>expected a string in double quotes</source>
        <translation>应为用双引号括起的字符串</translation>
    </message>
    <message>
        <source>expected a whole number from 0 to %1, without quotes</source>
        <translation>应为 0 到 %1 的整数，不加引号</translation>
    </message>
    <message>
        <source>expected true or false, without quotes</source>
        <translation>应为 true 或 false，不加引号</translation>
    </message>
    <message>
        <source>the file must be saved as UTF-8</source>
        <translation>文件必须以 UTF-8 编码保存</translation>
    </message>
    <message>
        <source>the values are nested too deeply</source>
        <translation>值的嵌套层级过深</translation>
    </message>
    <message>
        <source>the key '%1' appears twice</source>
        <translation>键“%1”出现了两次</translation>
    </message>
    <message>
        <source>the file is not valid JSON: %1</source>
        <translation>文件不是有效的 JSON：%1</translation>
    </message>
    <message>
        <source>'%1' is not cluster, external or none</source>
        <translation>“%1”不是 cluster、external 或 none</translation>
    </message>
    <message>
        <source>each key must be the name of a participant</source>
        <translation>每个键都必须是参与者的名称</translation>
    </message>
    <message>
        <source>this release of Indoubt reads only version %1</source>
        <translation>当前的 Indoubt 只能读取版本 %1</translation>
    </message>
    <message>
        <source>it is too large</source>
        <translation>它太大了</translation>
    </message>
    <message>
        <source>environment: '%1' is not sandbox, drill, test or production</source>
        <translation>environment：“%1”不是 sandbox、drill、test 或 production</translation>
    </message>
    <message>
        <source>faults: must be from 0 to %1</source>
        <translation>faults：必须在 0 到 %1 之间</translation>
    </message>
    <message>
        <source>colocated: requires a fault-tolerant cluster; set faults to 1 or 2</source>
        <translation>colocated：仅适用于容错集群；请将 faults 设为 1 或 2</translation>
    </message>
    <message>
        <source>colocated: each of the %1 additional acceptors or replicas needs a participant node</source>
        <translation>colocated：另外 %1 个接受者或副本各需要一个参与者节点</translation>
    </message>
    <message>
        <source>prepare timeout: must be at least 1 ms</source>
        <translation>prepare timeout：至少为 1 ms</translation>
    </message>
    <message>
        <source>lock timeout: must be at least 1 ms</source>
        <translation>锁超时：至少为 1 ms</translation>
    </message>
    <message>
        <source>lock timeout: must be at most %1 ms with external accounts</source>
        <translation>锁超时：使用外部账户时最多为 %1 ms</translation>
    </message>
    <message>
        <source>protocol: %1</source>
        <translation>protocol：%1</translation>
    </message>
    <message>
        <source>protocol: '%1' is a deliberately incorrect protocol for teaching and cannot process payments</source>
        <translation>protocol：“%1”是教学用的错误协议，不能处理支付</translation>
    </message>
    <message>
        <source>bank %1: there is no such participant; the participants are A to %2</source>
        <translation>银行 %1：没有这个参与者；参与者为 A 至 %2</translation>
    </message>
    <message>
        <source>bank %1: the name must be 1 to %2 bytes of UTF-8</source>
        <translation>银行 %1：名称必须是 1 至 %2 字节的 UTF-8</translation>
    </message>
    <message>
        <source>bank %1: '%2' is not a BIC, which has 8 or 11 characters, such as COBADEFFXXX</source>
        <translation>银行 %1：'%2' 不是 BIC；BIC 有 8 或 11 个字符，如 COBADEFFXXX</translation>
    </message>
    <message>
        <source>banks %1 and %2 have the same BIC, %3</source>
        <translation>银行 %1 和 %2 的 BIC 相同：%3</translation>
    </message>
    <message>
        <source>bank: expected NODE=BIC:NAME, such as B=COBADEFFXXX:Commerzbank</source>
        <translation>银行：格式应为 NODE=BIC:NAME，如 B=COBADEFFXXX:Commerzbank</translation>
    </message>
    <message>
        <source>bank: node %1 is given twice</source>
        <translation>银行：节点 %1 指定了两次</translation>
    </message>
    <message>
        <source>gateways: must be from 1 to the number of hosts, which is %1</source>
        <translation>gateways：必须在 1 到主机数（%1）之间</translation>
    </message>
    <message>
        <source>etcd: a client certificate also requires the certificate of the CA</source>
        <translation>etcd：使用客户端证书时还需要 CA 证书</translation>
    </message>
    <message>
        <source>'%1' cannot be used as a directory</source>
        <translation>“%1”不能用作目录</translation>
    </message>
    <message>
        <source>host '%1': expected NAME=ADDRESS[:PORT], such as h1=10.0.0.1</source>
        <translation>主机“%1”：应为 NAME=ADDRESS[:PORT]，例如 h1=10.0.0.1</translation>
    </message>
    <message>
        <source>host '%1': %2</source>
        <translation>主机“%1”：%2</translation>
    </message>
    <message>
        <source>%1 is not empty; choose a new directory for the cluster</source>
        <translation>%1 不为空；请为集群选择一个新目录</translation>
    </message>
    <message>
        <source>the CA key %1 is missing; use the directory that `indoubtctl cluster init` created</source>
        <translation>缺少 CA 私钥 %1；请使用 `indoubtctl cluster init` 创建的目录</translation>
    </message>
    <message>
        <source>days: must be from 1 to %1</source>
        <translation>days：必须在 1 到 %1 之间</translation>
    </message>
    <message>
        <source>cooperative and colocated are not available on several hosts</source>
        <translation>多主机集群不支持 cooperative 和 colocated</translation>
    </message>
    <message>
        <source>owner_token_hash: must be 64 hexadecimal digits in lower case</source>
        <translation>owner_token_hash：必须是 64 位小写十六进制数字</translation>
    </message>
    <message>
        <source>protocol: 3pc is not safe on several hosts, because it cannot tell a crash from a network partition</source>
        <translation>protocol：3pc 无法区分崩溃与网络分区，在多台主机上不安全</translation>
    </message>
    <message>
        <source>protocol: etcd-2pc requires etcd</source>
        <translation>protocol：etcd-2pc 需要 etcd</translation>
    </message>
    <message>
        <source>the name must be up to 63 lower-case letters, digits and inner hyphens, and must not be a number</source>
        <translation>名称最多 63 个字符，只能包含小写字母、数字和位于中间的连字符，且不能是纯数字</translation>
    </message>
    <message>
        <source>this name is reserved; choose another one</source>
        <translation>该名称是保留名称；请另选一个</translation>
    </message>
    <message>
        <source>'%1' is not an IP address or a DNS name</source>
        <translation>“%1”不是 IP 地址或 DNS 名称</translation>
    </message>
    <message>
        <source>other hosts cannot connect to %1; give this host's own address</source>
        <translation>其他主机无法连接到 %1；请填写本主机自己的地址</translation>
    </message>
    <message>
        <source>the port must be from 1 to %1</source>
        <translation>端口必须在 1 到 %1 之间</translation>
    </message>
    <message>
        <source>it has no nodes and is not a gateway</source>
        <translation>它没有节点，也不是网关</translation>
    </message>
    <message>
        <source>the host name %1 is used twice</source>
        <translation>主机名 %1 重复</translation>
    </message>
    <message>
        <source>%1 and %2 cannot reach each other, because only one of them has a loopback address</source>
        <translation>%1 和 %2 无法互通，因为只有其中一台使用回环地址</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address and overlapping ports; %3 uses ports %4 to %5</source>
        <translation>%1 和 %2 的地址相同且端口重叠；%3 使用端口 %4 到 %5</translation>
    </message>
    <message>
        <source>hosts: there must be 1 to %1 hosts</source>
        <translation>hosts：必须有 1 到 %1 台主机</translation>
    </message>
    <message>
        <source>hosts: at least one host must be a gateway</source>
        <translation>hosts：至少要有一台主机是网关</translation>
    </message>
    <message>
        <source>host '%1': there is no node %2 when participants is %3 and faults is %4</source>
        <translation>主机“%1”：participants 为 %3 且 faults 为 %4 时，不存在节点 %2</translation>
    </message>
    <message>
        <source>node %1 is listed twice, on %2 and on %3</source>
        <translation>节点 %1 重复列出，分别在 %2 和 %3 上</translation>
    </message>
    <message>
        <source>node %1 is not listed on any host</source>
        <translation>节点 %1 未分配给任何主机</translation>
    </message>
    <message>
        <source>etcd: the endpoint '%1' must have the form HOST:PORT</source>
        <translation>etcd：端点“%1”的格式必须为 HOST:PORT</translation>
    </message>
    <message>
        <source>etcd: the endpoint %1 is not on loopback, so it requires TLS and the certificate of its CA</source>
        <translation>etcd：端点 %1 不是回环地址，因此需要 TLS 及其 CA 证书</translation>
    </message>
    <message>
        <source>the body is not a valid %1</source>
        <translation>请求体不是有效的 %1</translation>
    </message>
    <message>
        <source>Connect-Timeout-Ms must be a number of at most ten digits</source>
        <translation>Connect-Timeout-Ms 必须是最多十位的数字</translation>
    </message>
    <message>
        <source>Connect-Timeout-Ms is 0, so the request was not executed</source>
        <translation>Connect-Timeout-Ms 为 0，因此未执行该请求</translation>
    </message>
    <message>
        <source>Connect-Protocol-Version must be 1</source>
        <translation>Connect-Protocol-Version 必须为 1</translation>
    </message>
    <message>
        <source>the request has no token; send the header Authorization: Bearer TOKEN</source>
        <translation>请求没有令牌；请发送请求头 Authorization: Bearer TOKEN</translation>
    </message>
    <message>
        <source>the token contains a character that is not ASCII, such as a byte order mark</source>
        <translation>令牌含有非 ASCII 字符，例如字节顺序标记</translation>
    </message>
    <message>
        <source>the service has stopped, so it is unknown whether the request took effect</source>
        <translation>服务已停止，因此无法确定请求是否已生效</translation>
    </message>
    <message>
        <source>there is no such method; the path is /indoubt.v1.OperatorService/METHOD</source>
        <translation>没有这个方法；路径应为 /indoubt.v1.OperatorService/METHOD</translation>
    </message>
    <message>
        <source>%1 is a stream, which only gRPC serves</source>
        <translation>%1 是流式调用，只能通过 gRPC 使用</translation>
    </message>
    <message>
        <source>use POST</source>
        <translation>请使用 POST</translation>
    </message>
    <message>
        <source>send the header Content-Type: application/json</source>
        <translation>请发送请求头 Content-Type: application/json</translation>
    </message>
    <message>
        <source>too many large requests are in progress; try again</source>
        <translation>正在处理的大请求过多，请重试</translation>
    </message>
    <message>
        <source>the request did not arrive within %1 seconds</source>
        <translation>请求没有在 %1 秒内到达</translation>
    </message>
    <message>
        <source>the request timed out, so it is unknown whether it took effect</source>
        <translation>请求已超时，因此无法确定其是否已生效</translation>
    </message>
    <message>
        <source>the limit of %1 HTTP connections is reached; reuse a connection</source>
        <translation>已达到 %1 个 HTTP 连接的上限；请复用连接</translation>
    </message>
    <message>
        <source>the request is nested more than %1 levels deep</source>
        <translation>请求的嵌套超过了 %1 层</translation>
    </message>
    <message>
        <source>the field "%1" is given twice</source>
        <translation>字段“%1”出现了两次</translation>
    </message>
    <message>
        <source>the request is not valid JSON at byte %1</source>
        <translation>请求在第 %1 字节处不是有效的 JSON</translation>
    </message>
    <message>
        <source>%1 is not an amount in minor units; write an integer, such as 12000 for 120.00 EUR</source>
        <translation>%1 不是以最小货币单位表示的金额；请填写整数，例如用 12000 表示 120.00 EUR</translation>
    </message>
    <message>
        <source>the body is not a valid %1: %2</source>
        <translation>请求体不是有效的 %1：%2</translation>
    </message>
    <message>
        <source>payment.amount: must not be null; give an amount, or omit the field to use the full remaining amount</source>
        <translation>payment.amount：不得为 null；请给出金额，或省略此字段以使用全部剩余金额</translation>
    </message>
    <message>
        <source>the headers of a request can have at most %1 bytes</source>
        <translation>请求头最多为 %1 字节</translation>
    </message>
    <message>
        <source>the headers are ambiguous; send either one Content-Length or Transfer-Encoding: chunked</source>
        <translation>请求头有歧义；请只发送一个 Content-Length，或 Transfer-Encoding: chunked</translation>
    </message>
    <message>
        <source>the request is not valid HTTP/1.1: %1</source>
        <translation>请求不是有效的 HTTP/1.1：%1</translation>
    </message>
    <message>
        <source>one header of a request can have at most %1 bytes</source>
        <translation>请求的单个标头最多 %1 字节</translation>
    </message>
    <message>
        <source>the request must have one valid Host header</source>
        <translation>请求必须有且只有一个有效的 Host 头</translation>
    </message>
    <message>
        <source>a request cannot be compressed</source>
        <translation>请求不能压缩</translation>
    </message>
    <message>
        <source>the body of a request can have at most %1 bytes</source>
        <translation>请求体最多为 %1 字节</translation>
    </message>
    <message>
        <source>%1: cannot listen on %2; the address may be in use</source>
        <translation>%1：无法监听 %2；该地址可能已被占用</translation>
    </message>
    <message>
        <source>%1-tls: cannot read a private key and its certificate from %2</source>
        <translation>%1-tls：无法从 %2 读取私钥及其证书</translation>
    </message>
    <message>
        <source>%1: %2 is not a loopback address, so it needs --%1-tls</source>
        <translation>%1：%2 不是回环地址，因此需要 --%1-tls</translation>
    </message>
    <message>
        <source>cannot create a certificate for %1: %2</source>
        <translation>无法为 %1 创建证书：%2</translation>
    </message>
    <message>
        <source>the private key in %1 does not match the certificate in %2</source>
        <translation>%1 中的私钥与 %2 中的证书不匹配</translation>
    </message>
    <message>
        <source>a certificate cannot outlast its CA, which is valid until %1</source>
        <translation>证书的有效期不能超过其 CA，该 CA 的有效期至 %1</translation>
    </message>
    <message>
        <source>the directory %1 is accessible to other users and contains other files; specify a new directory, or run chmod 700 on it if only you use it</source>
        <translation>目录 %1 可被其他用户访问，且包含其他文件；请指定新目录，若仅您使用，也可对其执行 chmod 700</translation>
    </message>
    <message>
        <source>cannot sync %1 to disk</source>
        <translation>无法将 %1 同步到磁盘</translation>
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
        <source>%1 is readable or writable by other users; check that it was not modified, then run chmod 600 on it</source>
        <translation>其他用户可读取或写入 %1；请确认文件未被修改，然后对其执行 chmod 600</translation>
    </message>
    <message>
        <source>%1 is readable or writable by other users and may be compromised; remove it and restart the cluster (use chmod 600 only if no other user has read it)</source>
        <translation>其他用户可读取或写入 %1，内容可能已泄露；请删除该文件并重启集群（仅在确认无其他用户读取过时才可改用 chmod 600）</translation>
    </message>
    <message>
        <source>cannot create the directory %1</source>
        <translation>无法创建目录 %1</translation>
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
        <source>address '%1': a port from 0 to 65535 is required</source>
        <translation>地址“%1”：端口必须在 0 到 65535 之间</translation>
    </message>
    <message>
        <source>%1  "%2", data in %3</source>
        <translation>%1  “%2”，数据位于 %3</translation>
    </message>
    <message>
        <source>%1 (restored copy)</source>
        <translation>%1（恢复的副本）</translation>
    </message>
    <message>
        <source>no cluster is running for this user; start the console (indoubt) or indoubtd, or specify a cluster with --connect</source>
        <translation>当前用户没有正在运行的集群；请启动控制台（indoubt）或 indoubtd，或用 --connect 指定集群</translation>
    </message>
    <message>
        <source>a restored copy is not chosen automatically until its restore is accepted; to use it, select it with --connect ADDRESS:</source>
        <translation>恢复的副本在此次恢复被接受之前不会被自动选中；如需使用，请用 --connect ADDRESS 选择它：</translation>
    </message>
    <message>
        <source>%1 clusters are running for this user; select one with --connect ADDRESS or the INDOUBT_CONNECT environment variable:</source>
        <translation>当前用户有 %1 个集群正在运行；请用 --connect ADDRESS 或环境变量 INDOUBT_CONNECT 指定其中一个：</translation>
    </message>
    <message>
        <source>the TLS handshake with %1 failed: %2</source>
        <translation>与 %1 的 TLS 握手失败：%2</translation>
    </message>
    <message>
        <source>the certificate at %1 was not issued for %2; another host may be running at this address</source>
        <translation>%1 的证书不是为 %2 签发的；该地址上运行的可能是另一台主机</translation>
    </message>
    <message>
        <source>%1 accepts connections but does not respond</source>
        <translation>%1 接受连接，但无响应</translation>
    </message>
    <message>
        <source>%1 presented no certificate; it does not use TLS, or its certificate file is missing</source>
        <translation>%1 未提供证书；它未使用 TLS，或缺少证书文件</translation>
    </message>
    <message>
        <source>%1 rejected the certificate in %2; check the CA file and the clock there</source>
        <translation>%1 拒绝了 %2 中的证书；请检查对方的 CA 文件和时钟</translation>
    </message>
    <message>
        <source>cannot connect to %1: %2</source>
        <translation>无法连接到 %1：%2</translation>
    </message>
    <message>
        <source>cannot generate a token: the system's random number generator failed</source>
        <translation>无法生成令牌：系统随机数生成器出错</translation>
    </message>
    <message>
        <source>cannot generate a cluster identity: the system's random number generator failed</source>
        <translation>无法生成集群标识：系统随机数生成器出错</translation>
    </message>
    <message>
        <source>token: not 64 hexadecimal digits</source>
        <translation>令牌：不是 64 个十六进制数字</translation>
    </message>
    <message>
        <source>%1 does not contain a token (64 hexadecimal digits)</source>
        <translation>%1 中没有令牌（64 位十六进制数字）</translation>
    </message>
    <message>
        <source>a webhook needs a secret: whsec_ and 24 to 64 random bytes in base64. Two are allowed while you replace one</source>
        <translation>Webhook 需要密钥：whsec_ 加上 24 至 64 个随机字节的 base64 编码。更换密钥期间可同时使用两个</translation>
    </message>
    <message>
        <source>a certificate is missing: %1</source>
        <translation>缺少证书：%1</translation>
    </message>
    <message>
        <source>%1 contains no certificate in PEM format</source>
        <translation>%1 不包含 PEM 格式的证书</translation>
    </message>
    <message>
        <source>%1 contains no unencrypted private key in PEM format</source>
        <translation>%1 不包含 PEM 格式的未加密私钥</translation>
    </message>
    <message>
        <source>the certificate at %1 expired on %2; replace it with `indoubtctl cluster renew`</source>
        <translation>%1 的证书已于 %2 过期；请用 `indoubtctl cluster renew` 更换</translation>
    </message>
    <message>
        <source>the certificate at %1 is not valid before %2; check the clocks</source>
        <translation>%1 的证书在 %2 之前尚未生效；请检查时钟</translation>
    </message>
    <message>
        <source>the certificate at %1 was not issued by the CA in %2; it may belong to another cluster</source>
        <translation>%1 的证书不是由 %2 中的 CA 签发的；它可能属于另一个集群</translation>
    </message>
    <message>
        <source>the certificate at %1 is not valid: %2</source>
        <translation>%1 的证书无效：%2</translation>
    </message>
    <message>
        <source>address '%1': a socket needs an absolute path</source>
        <translation>地址“%1”：套接字需要绝对路径</translation>
    </message>
    <message>
        <source>address '%1': a socket path must not exceed %2 bytes</source>
        <translation>地址“%1”：套接字路径不能超过 %2 字节</translation>
    </message>
    <message>
        <source>address '%1': a socket path must not contain a comma, which gRPC treats as a separator</source>
        <translation>地址“%1”：套接字路径不能包含逗号，gRPC 会将其视为分隔符</translation>
    </message>
    <message>
        <source>address '%1': cannot create a socket in %2: %3</source>
        <translation>地址“%1”：无法在 %2 中创建套接字：%3</translation>
    </message>
    <message>
        <source>another program is listening on %1</source>
        <translation>另一个程序正在监听 %1</translation>
    </message>
    <message>
        <source>address '%1': only loopback addresses are supported (127.0.0.1, localhost or [::1])</source>
        <translation>地址“%1”：只支持回环地址（127.0.0.1、localhost 或 [::1]）</translation>
    </message>
    <message>
        <source>port %1 is in use by another program; choose another port, or 0 for any free port</source>
        <translation>端口 %1 已被其他程序占用；请选择其他端口，或用 0 表示任意空闲端口</translation>
    </message>
    <message>
        <source>this host cannot listen on %1</source>
        <translation>本主机无法监听 %1</translation>
    </message>
    <message>
        <source>node %1 rejected the connection: %2</source>
        <translation>节点 %1 拒绝了连接：%2</translation>
    </message>
    <message>
        <source>there is no connection to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>node %1 cannot listen on %2</source>
        <translation>节点 %1 无法在 %2 监听</translation>
    </message>
    <message>
        <source>this machine does not have that address</source>
        <translation>本机没有该地址</translation>
    </message>
    <message>
        <source>cannot listen on %1: %2</source>
        <translation>无法在 %1 上监听：%2</translation>
    </message>
    <message>
        <source>the service is starting or stopping; try again</source>
        <translation>服务正在启动或停止，请重试</translation>
    </message>
    <message>
        <source>the statement has no opening balance (OPBD or PRCD)</source>
        <translation>对账单缺少期初余额（OPBD 或 PRCD）</translation>
    </message>
    <message>
        <source>the statement has no closing balance (CLBD)</source>
        <translation>对账单缺少期末余额（CLBD）</translation>
    </message>
    <message>
        <source>%1 needs a date such as 2026-11-20, but has "%2"</source>
        <translation>%1 需要形如 2026-11-20 的日期，实际为“%2”</translation>
    </message>
    <message>
        <source>%1 has no amount (Amt)</source>
        <translation>%1 缺少金额（Amt）</translation>
    </message>
    <message>
        <source>the amount is in %1, but the account is in %2</source>
        <translation>金额的币种为 %1，但账户的币种为 %2</translation>
    </message>
    <message>
        <source>CdtDbtInd must be CRDT or DBIT, but is "%1"</source>
        <translation>CdtDbtInd 必须为 CRDT 或 DBIT，实际为“%1”</translation>
    </message>
    <message>
        <source>the entry has the unknown status "%1"</source>
        <translation>记录的状态“%1”无法识别</translation>
    </message>
    <message>
        <source>the sum of the entries is too large</source>
        <translation>记录的金额合计过大</translation>
    </message>
    <message>
        <source>the opening balance and the booked entries add up to %1, but the closing balance is %2</source>
        <translation>期初余额与已入账记录合计为 %1，但期末余额为 %2</translation>
    </message>
    <message>
        <source>the file is compressed; unpack it first</source>
        <translation>文件已压缩；请先解压</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>文件为空</translation>
    </message>
    <message>
        <source>the file is not XML; ask the bank for camt.053 instead of CSV, MT940 or PDF</source>
        <translation>文件不是 XML；请向银行索取 camt.053，而不是 CSV、MT940 或 PDF</translation>
    </message>
    <message>
        <source>the file is an intraday report (camt.052), not a statement (camt.053)</source>
        <translation>该文件是日间报告（camt.052），不是对账单（camt.053）</translation>
    </message>
    <message>
        <source>the file is a notification (camt.054), not a statement (camt.053)</source>
        <translation>该文件是借贷通知（camt.054），不是对账单（camt.053）</translation>
    </message>
    <message>
        <source>the message in the file is empty: it has no statement (Stmt)</source>
        <translation>文件中的报文为空：没有对账单（Stmt）</translation>
    </message>
    <message>
        <source>the file has no camt.053 statement (Stmt); it contains &lt;%1&gt;</source>
        <translation>文件中没有 camt.053 对账单（Stmt）；其内容为 &lt;%1&gt;</translation>
    </message>
    <message>
        <source>page %1 of the statement is missing; pass the files of all pages together</source>
        <translation>缺少对账单的第 %1 页；请同时提供所有页的文件</translation>
    </message>
    <message>
        <source>the statement names no account (Acct/Id)</source>
        <translation>对账单未指明账户（Acct/Id）</translation>
    </message>
    <message>
        <source>statement %1 appears twice</source>
        <translation>对账单 %1 出现了两次</translation>
    </message>
    <message>
        <source>statement %1 opens with %2, but the one before it closes with %3; a statement is missing or repeated</source>
        <translation>对账单 %1 的期初余额为 %2，但上一份的期末余额为 %3；有对账单缺失或重复</translation>
    </message>
    <message>
        <source>the statement has %1 entries; the limit is %2</source>
        <translation>对账单有 %1 条记录；上限为 %2</translation>
    </message>
    <message>
        <source>there are statements only for %1</source>
        <translation>只有 %1 的对账单</translation>
    </message>
    <message>
        <source>an amount has more than the 18 digits that camt.053 allows; use CSV instead</source>
        <translation>有金额超过 camt.053 允许的 18 位数字；请改用 CSV</translation>
    </message>
    <message>
        <source>%1 sum to %2 instead of zero</source>
        <translation>%1 之和为 %2，而不是零</translation>
    </message>
    <message>
        <source>the correction %1 does not say which payments it covers</source>
        <translation>更正 %1 未说明它涵盖哪些支付</translation>
    </message>
    <message>
        <source>the sum of the uncleared payments in %1 is too large</source>
        <translation>%1 未清算支付的总额过大</translation>
    </message>
    <message>
        <source>unknown field "%1"; the fields are %2</source>
        <translation>未知字段“%1”；可用字段：%2</translation>
    </message>
    <message>
        <source>"%1" is neither a column name nor a position from 1 to %2; put a numeric name in double quotes</source>
        <translation>“%1”既不是列名，也不是 1 到 %2 之间的列号；纯数字的列名请加双引号</translation>
    </message>
    <message>
        <source>%1 cannot be "%2" (allowed: %3)</source>
        <translation>%1 不能为“%2”（允许的值：%3）</translation>
    </message>
    <message>
        <source>unknown setting "%1"; the settings are units, header-line, sheet, encoding, currency, dates and decimal, and columns follow a line [columns]</source>
        <translation>未知的设置“%1”；可用的设置有 units、header-line、sheet、encoding、currency、dates 和 decimal，各列写在 [columns] 行之后</translation>
    </message>
    <message>
        <source>expected NAME = VALUE, found "%1"</source>
        <translation>应为 NAME = VALUE，实际为“%1”</translation>
    </message>
    <message>
        <source>the mapping is not valid UTF-8</source>
        <translation>映射不是有效的 UTF-8 文本</translation>
    </message>
    <message>
        <source>expected COLUMN=FIELD, found "%1"</source>
        <translation>应为 COLUMN=FIELD，实际为“%1”</translation>
    </message>
    <message>
        <source>unknown section %1; the sections are [columns], [harmless], [ignore], [pay] and [skip]</source>
        <translation>未知的节 %1；可用的节为 [columns]、[harmless]、[ignore]、[pay] 和 [skip]</translation>
    </message>
    <message>
        <source>%1 is set twice</source>
        <translation>%1 被设置了两次</translation>
    </message>
    <message>
        <source>a mapping needs the line "units = major" or "units = minor"</source>
        <translation>映射必须包含“units = major”或“units = minor”这一行</translation>
    </message>
    <message>
        <source>line %1 has a decimal point, but line %2 has a decimal comma</source>
        <translation>第 %1 行以点号作小数点，而第 %2 行以逗号作小数点</translation>
    </message>
    <message>
        <source>the file has no payments below its header</source>
        <translation>文件的表头下没有支付</translation>
    </message>
    <message>
        <source>its amount is the sum of the rows above it, so it may be a total</source>
        <translation>其金额等于上方各行之和，因此可能是合计</translation>
    </message>
    <message>
        <source>a file can contain at most %1 payments; split it</source>
        <translation>单个文件最多包含 %1 笔支付；请拆分文件</translation>
    </message>
    <message>
        <source>the mapping names the column "%1", which the file does not have</source>
        <translation>文件中没有映射所指定的列“%1”</translation>
    </message>
    <message>
        <source>its date is 0, while other rows have a date</source>
        <translation>其日期为 0，而其他行都有日期</translation>
    </message>
    <message>
        <source>the amount %1 contains a comma and must be quoted</source>
        <translation>金额 %1 含有逗号，必须加引号</translation>
    </message>
    <message>
        <source>%1; a field that contains a comma must be quoted</source>
        <translation>%1；含有逗号的字段必须加引号</translation>
    </message>
    <message>
        <source>has neither an account nor an amount; delete the line if it is not a payment</source>
        <translation>既没有账户也没有金额；若不是支付，请删除该行</translation>
    </message>
    <message>
        <source>"%1" is not an account</source>
        <translation>“%1”不是账户</translation>
    </message>
    <message>
        <source>the number of fields is %1, but line %2 has %3</source>
        <translation>字段数为 %1，但第 %2 行有 %3 个字段</translation>
    </message>
    <message>
        <source>skipped line %1, which is not a payment: "%2"</source>
        <translation>已跳过非支付行（第 %1 行）：“%2”</translation>
    </message>
    <message>
        <source>is empty</source>
        <translation>为空</translation>
    </message>
    <message>
        <source>"%1" is a spreadsheet placeholder for an error or a column that is too narrow</source>
        <translation>“%1”是电子表格在出错或列宽不足时显示的占位符</translation>
    </message>
    <message>
        <source>%1 was shortened by a spreadsheet; format the column as text and export the file again</source>
        <translation>%1 已被电子表格缩写；请将该列设为文本格式后重新导出</translation>
    </message>
    <message>
        <source>%1 was formatted as an amount by a spreadsheet; format the column as text and export the file again</source>
        <translation>%1 已被电子表格设为金额格式；请将该列设为文本格式后重新导出</translation>
    </message>
    <message>
        <source>has %1 bytes, at most %2 are allowed</source>
        <translation>有 %1 个字节，最多允许 %2 个</translation>
    </message>
    <message>
        <source>is %1, but "%2" is %3; delete the column that should not be paid</source>
        <translation>为 %1，而“%2”为 %3；请删除不应支付的列</translation>
    </message>
    <message>
        <source>an account number has only zeros from its 16th digit on; a spreadsheet may have rounded it</source>
        <translation>有一个账号从第 16 位起全是零；可能被电子表格舍入了</translation>
    </message>
    <message>
        <source>column "%1" contains "%2"; clear the cell to import this payment</source>
        <translation>“%1”列的值为“%2”；如需导入该支付，请清空该单元格</translation>
    </message>
    <message>
        <source>column "%1" contains "%2", but only credit transfers can be imported; if this is one, change the value to "transfer"</source>
        <translation>“%1”列的值为“%2”，但只能导入贷记转账；若确为转账，请将该值改为“transfer”</translation>
    </message>
    <message>
        <source>the row looks like a total of other rows; if it is a payment, enter its amount as a number, give it its own reference and remove words such as "total"</source>
        <translation>此行疑似其他行的合计；如果它是一笔支付，请直接输入金额数值，填写单独的参考号，并删除“合计”等字样</translation>
    </message>
    <message>
        <source>skipped the subtotal on line %1</source>
        <translation>已跳过第 %1 行的小计</translation>
    </message>
    <message>
        <source>skipped %1 subtotals, on lines %2</source>
        <translation>已跳过 %1 个小计，位于第 %2 行</translation>
    </message>
    <message>
        <source>amounts are read as minor units: %1 is %2</source>
        <translation>金额按最小单位读取：%1 即 %2</translation>
    </message>
    <message>
        <source>no amount has decimals; they are read as major units, not minor units: %1 is %2</source>
        <translation>所有金额均无小数；按主单位而非最小单位读取：%1 即 %2</translation>
    </message>
    <message>
        <source>ignored column: %1</source>
        <translation>已忽略的列：%1</translation>
    </message>
    <message>
        <source>ignored columns: %1</source>
        <translation>已忽略的列：%1</translation>
    </message>
    <message>
        <source>skipped the title on line %1: "%2"</source>
        <translation>已跳过第 %1 行的标题：“%2”</translation>
    </message>
    <message>
        <source>%1; save the file as UTF-8, or specify its encoding with --encoding, such as windows-1252 or gb18030</source>
        <translation>%1；请将文件另存为 UTF-8，或用 --encoding 指定其编码，例如 windows-1252 或 gb18030</translation>
    </message>
    <message>
        <source>"%1" is a spreadsheet placeholder for an error or a column that is too narrow; correct the cell and export the file again</source>
        <translation>“%1”是电子表格在出错或列宽不足时显示的占位符；请更正该单元格后重新导出</translation>
    </message>
    <message>
        <source>"%1" was shortened by a spreadsheet; format the cell to show all digits and export the file again</source>
        <translation>“%1”已被电子表格缩写；请让该单元格显示全部数字后重新导出</translation>
    </message>
    <message>
        <source>"%1" is not a valid amount (example: 120.00)</source>
        <translation>“%1”不是有效金额（示例：120.00）</translation>
    </message>
    <message>
        <source>"%1" is ambiguous: the mark before the digits may be a decimal separator or part of an abbreviation; put a space between the currency and the amount</source>
        <translation>“%1”有歧义：数字前的符号可能是小数点，也可能属于缩写；请在币种与金额之间加一个空格</translation>
    </message>
    <message>
        <source>"%1" is negative. An account statement cannot be imported as a list of payments</source>
        <translation>“%1”为负数。对账单不能作为支付清单导入</translation>
    </message>
    <message>
        <source>"%1" is not a valid amount (example: 120.00): "%2" does not identify a single currency</source>
        <translation>“%1”不是有效金额（示例：120.00）：“%2”无法确定唯一币种</translation>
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
        <source>"%1" is not a valid date (example: 2026-11-25)</source>
        <translation>“%1”不是有效日期（示例：2026-11-25）</translation>
    </message>
    <message>
        <source>"%1" is not a valid date: %2</source>
        <translation>“%1”不是有效日期：%2</translation>
    </message>
    <message>
        <source>"%1" may mean another unit, such as cents or pence</source>
        <translation>“%1”可能表示另一种单位，例如分或便士</translation>
    </message>
    <message>
        <source>the debtor's account</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>the creditor's account</source>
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
        <source>the execution date</source>
        <translation>执行日期</translation>
    </message>
    <message>
        <source>the same field</source>
        <translation>同一字段</translation>
    </message>
    <message>
        <source>%1 indicates a list of direct debits; only credit transfers can be imported</source>
        <translation>%1 表明这是直接借记（代收）清单；只能导入贷记转账</translation>
    </message>
    <message>
        <source>the column %1</source>
        <translation>列 %1</translation>
    </message>
    <message>
        <source>the column %1 indicates an account statement, not a list of payments; delete the column to import these rows</source>
        <translation>列 %1 表明这是对账单，而非支付清单；如需导入这些行，请删除该列</translation>
    </message>
    <message>
        <source>the column %1 names the debtor but no column names the creditor, as in a list of direct debits; if %2 is the creditor's account, rename it to creditor_account</source>
        <translation>列 %1 指定了付款方，但没有列指定收款方，疑似直接借记清单；若 %2 是收款账户，请将其改名为 creditor_account</translation>
    </message>
    <message>
        <source>the columns %1 and %2 could both be %3; delete one, or rename the correct one to %4</source>
        <translation>列 %1 和 %2 都可能是%3；请删除其中一列，或将正确的一列改名为 %4</translation>
    </message>
    <message>
        <source>duplicate column %1</source>
        <translation>列 %1 重复</translation>
    </message>
    <message>
        <source>the header must include at least creditor_account and amount (or equivalents such as IBAN, Betrag, Montant, 收款账号)</source>
        <translation>表头至少须包含收款账号和金额（creditor_account、amount 等）</translation>
    </message>
    <message>
        <source>no header line found in the first %1 lines; %2</source>
        <translation>前 %1 行中未找到表头行；%2</translation>
    </message>
    <message>
        <source>unknown column %1; %2</source>
        <translation>未知的列 %1；%2</translation>
    </message>
    <message>
        <source>%1 (the line has: %2)</source>
        <translation>%1（该行内容：%2）</translation>
    </message>
    <message>
        <source>the column %1 is missing: %2</source>
        <translation>缺少列 %1：%2</translation>
    </message>
    <message>
        <source>%1 (not recognised: %2)</source>
        <translation>%1（无法识别：%2）</translation>
    </message>
    <message>
        <source>the title %1</source>
        <translation>标题 %1</translation>
    </message>
    <message>
        <source>"%1" looks like a payment, but would be skipped as a header or title; correct the header line of the mapping, or delete this line</source>
        <translation>“%1”看起来是一笔支付，却会被当作表头或标题跳过；请更正映射的表头行，或删除此行</translation>
    </message>
    <message>
        <source>line %1 is read as the header: "%2"</source>
        <translation>第 %1 行按表头读取：“%2”</translation>
    </message>
    <message>
        <source>cannot be the header, because it is empty or missing</source>
        <translation>该行为空或不存在，不能作为表头</translation>
    </message>
    <message>
        <source>no column is mapped to %1 (%2)</source>
        <translation>没有列映射到 %1（%2）</translation>
    </message>
    <message>
        <source>the file has no header; line %1 is read as a payment</source>
        <translation>文件没有表头；第 %1 行按支付读取</translation>
    </message>
    <message>
        <source>otherwise, map the columns with --map</source>
        <translation>否则请用 --map 映射各列</translation>
    </message>
    <message>
        <source>"%1" gives the amounts another unit</source>
        <translation>“%1”为金额指定了其他单位</translation>
    </message>
    <message>
        <source>"%1" indicates that this list is not to be paid</source>
        <translation>“%1”表明此清单不应支付</translation>
    </message>
    <message>
        <source>"%1" names a later date, but the rows would be paid today; to schedule them, add the column execution_date</source>
        <translation>“%1”写明了较晚的日期，但这些行将在今天支付；如需预约，请添加 execution_date 列</translation>
    </message>
    <message>
        <source>"%1" is %2, but "%3" is %4 and may be the amount to pay</source>
        <translation>“%1”为 %2，但“%3”为 %4，后者可能才是应付金额</translation>
    </message>
    <message>
        <source>"%1" is %2 while other rows have no date, so this row may have been paid</source>
        <translation>“%1”为 %2，而其他行没有日期，因此此行可能已支付</translation>
    </message>
    <message>
        <source>"%1" is "%2", which is not known to mean that the row is to be paid</source>
        <translation>“%1”为“%2”，无法确定此行是否应支付</translation>
    </message>
    <message>
        <source>"%1" is "%2", which the mapping does not pay</source>
        <translation>“%1”为“%2”，按映射不予支付</translation>
    </message>
    <message>
        <source>"%1" has the new value "%2"</source>
        <translation>“%1”出现了新值“%2”</translation>
    </message>
    <message>
        <source>"%1" is empty, while other rows are approved</source>
        <translation>“%1”为空，而其他行已批准</translation>
    </message>
    <message>
        <source>several columns are named "%1"; map them by position</source>
        <translation>有多列名为“%1”；请按列号映射</translation>
    </message>
    <message>
        <source>the mapping names column %1, but the last column is %2</source>
        <translation>映射指定了第 %1 列，但最后一列是第 %2 列</translation>
    </message>
    <message>
        <source>column %1 is mapped twice</source>
        <translation>第 %1 列被映射了两次</translation>
    </message>
    <message>
        <source>several columns are mapped to %1</source>
        <translation>有多列映射到 %1</translation>
    </message>
    <message>
        <source>cannot tell whether "%1" is a payment; specify the line of the header with --header-line, or --header-line 0 if there is none</source>
        <translation>无法判断“%1”是否为支付；请用 --header-line 指定表头所在行，没有表头则用 --header-line 0</translation>
    </message>
    <message>
        <source>unexpected text after a closing quote</source>
        <translation>结束引号后有多余文本</translation>
    </message>
    <message>
        <source>has more than %1 fields</source>
        <translation>字段超过 %1 个</translation>
    </message>
    <message>
        <source>unterminated quoted field</source>
        <translation>带引号的字段缺少结束引号</translation>
    </message>
    <message>
        <source>%1 has decimals, but amounts in minor units must be whole numbers</source>
        <translation>%1 带有小数，但以最小单位表示的金额必须是整数</translation>
    </message>
    <message>
        <source>debtor account %1 taken from line %2</source>
        <translation>付款账户 %1 取自第 %2 行</translation>
    </message>
    <message>
        <source>the file specifies the debtor account %1, not %2; omit --from or correct the file</source>
        <translation>文件指定的付款账户是 %1，而非 %2；请去掉 --from 或更正文件</translation>
    </message>
    <message>
        <source>is empty; fill it in, or specify the debtor account with --from</source>
        <translation>为空；请填写，或用 --from 指定付款账户</translation>
    </message>
    <message>
        <source>the file has no debtor_account column; specify the debtor account with --from</source>
        <translation>文件中没有 debtor_account 列；请用 --from 指定付款账户</translation>
    </message>
    <message>
        <source>"%1" is in %2, but the column %3 specifies %4</source>
        <translation>“%1”的币种为 %2，而列 %3 指定的是 %4</translation>
    </message>
    <message>
        <source>no currency specified; map a column to currency, or specify it with --currency</source>
        <translation>未指定币种；请将一列映射到 currency，或用 --currency 指定</translation>
    </message>
    <message>
        <source>no currency specified; add it to the header, as in "Amount (EUR)", or add a "currency" column</source>
        <translation>未指定币种；请写入表头（如“Amount (EUR)”），或添加“currency”列</translation>
    </message>
    <message>
        <source>is in %1, but the mapping specifies %2</source>
        <translation>币种为 %1，但映射指定的是 %2</translation>
    </message>
    <message>
        <source>the amount is zero</source>
        <translation>金额为零</translation>
    </message>
    <message>
        <source>"%1" is ambiguous (%2 or %3); specify --decimal point or --decimal comma</source>
        <translation>“%1”有歧义（%2 或 %3）；请指定 --decimal point 或 --decimal comma</translation>
    </message>
    <message>
        <source>"%1" is ambiguous (%2 or %3); specify --dates %4 or --dates %5</source>
        <translation>“%1”有歧义（%2 或 %3）；请指定 --dates %4 或 --dates %5</translation>
    </message>
    <message>
        <source>based on the country of the debtor account</source>
        <translation>依据是付款账户所在国家</translation>
    </message>
    <message>
        <source>because the column names are in Chinese</source>
        <translation>因为列名为中文</translation>
    </message>
    <message>
        <source>the file specifies no currency; using %1, %2</source>
        <translation>文件未指定币种；使用 %1，%2</translation>
    </message>
    <message>
        <source>correct the list or delete this line</source>
        <translation>请更正清单或删除该行</translation>
    </message>
    <message>
        <source>the total is %1, but the payments above it add up to %2</source>
        <translation>合计为 %1，而上方各笔支付之和为 %2</translation>
    </message>
    <message>
        <source>"%1" does not match the %2 payment above it</source>
        <translation>“%1”与上方的 %2 笔支付不符</translation>
    </message>
    <message>
        <source>"%1" does not match the %2 payments above it</source>
        <translation>“%1”与上方的 %2 笔支付不符</translation>
    </message>
    <message>
        <source>Use "%1" as %2</source>
        <translation>将“%1”用作 %2</translation>
    </message>
    <message>
        <source>"%1" looks like a row of the table, but is above the header</source>
        <translation>“%1”像是表格的数据行，却位于表头之上</translation>
    </message>
    <message>
        <source>the title "%1" may change the meaning of the rows</source>
        <translation>标题“%1”可能改变各行的含义</translation>
    </message>
    <message>
        <source>%1; if it belongs to the number before it, quote that number</source>
        <translation>%1；如果它属于前一个数字，请给该数字加引号</translation>
    </message>
    <message>
        <source>the row is in %1, but the title "%2" names %3</source>
        <translation>该行的币种为 %1，而标题“%2”写的是 %3</translation>
    </message>
    <message>
        <source>pain.001.001.03 to .12, the German pain.001.002.03 and pain.001.003.03, and the Swiss pain.001.001.03.ch.02</source>
        <translation>pain.001.001.03 至 .12，德国的 pain.001.002.03 和 pain.001.003.03，以及瑞士的 pain.001.001.03.ch.02</translation>
    </message>
    <message>
        <source>is &lt;%1&gt;, not an ISO 20022 Document</source>
        <translation>是 &lt;%1&gt;，而非 ISO 20022 Document</translation>
    </message>
    <message>
        <source>the file contains %1 Documents; import each as a separate file</source>
        <translation>文件包含 %1 个 Document；请分别存为文件后导入</translation>
    </message>
    <message>
        <source>the Document has no namespace to identify the message and its version, such as xmlns="%1"</source>
        <translation>Document 缺少用于标识报文及其版本的命名空间，例如 xmlns="%1"</translation>
    </message>
    <message>
        <source>not an ISO 20022 Document: its namespace is "%1"</source>
        <translation>不是 ISO 20022 Document：其命名空间为“%1”</translation>
    </message>
    <message>
        <source>is %1, a direct debit message; only credit transfers can be imported</source>
        <translation>是直接借记（代收）报文 %1；只能导入贷记转账</translation>
    </message>
    <message>
        <source>is %1; the supported messages are %2</source>
        <translation>是 %1；支持的报文为 %2</translation>
    </message>
    <message>
        <source>PmtInf is missing: the file contains no payments</source>
        <translation>缺少 PmtInf：文件中没有支付</translation>
    </message>
    <message>
        <source>"%1" is not a number</source>
        <translation>“%1”不是数字</translation>
    </message>
    <message>
        <source>declares %1 payments, but the file contains %2; the whole file is rejected</source>
        <translation>声明了 %1 笔支付，但文件包含 %2 笔；整个文件被拒绝</translation>
    </message>
    <message>
        <source>declares %1, but the amounts add up to %2; the whole file is rejected</source>
        <translation>声明为 %1，但金额合计为 %2；整个文件被拒绝</translation>
    </message>
    <message>
        <source>is "%1"; only credit transfers (TRF, TRA) are supported</source>
        <translation>为“%1”；只支持贷记转账（TRF、TRA）</translation>
    </message>
    <message>
        <source>CdtTrfTxInf is missing: the batch contains no payments</source>
        <translation>缺少 CdtTrfTxInf：该批次中没有支付</translation>
    </message>
    <message>
        <source>%1 is too long and was truncated to %2 characters</source>
        <translation>%1过长，已截断为 %2 个字符</translation>
    </message>
    <message>
        <source>the debtor's name</source>
        <translation>付款方名称</translation>
    </message>
    <message>
        <source>the creditor's name</source>
        <translation>收款方名称</translation>
    </message>
    <message>
        <source>%1 is missing: an account is required</source>
        <translation>缺少 %1：必须指定账户</translation>
    </message>
    <message>
        <source>contains neither IBAN nor Othr/Id</source>
        <translation>既没有 IBAN 也没有 Othr/Id</translation>
    </message>
    <message>
        <source>%1 was shortened by a spreadsheet; generate the file again with the full number</source>
        <translation>%1 已被电子表格缩写；请使用完整号码重新生成文件</translation>
    </message>
    <message>
        <source>"%1" is not in IBAN format</source>
        <translation>“%1”不符合 IBAN 格式</translation>
    </message>
    <message>
        <source>"%1" has neither digits nor letters</source>
        <translation>“%1”既没有数字也没有字母</translation>
    </message>
    <message>
        <source>requests a cheque; only credit transfers are supported</source>
        <translation>要求开具支票；只支持贷记转账</translation>
    </message>
    <message>
        <source>the reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>EqvtAmt requires currency conversion, which is not supported; use InstdAmt</source>
        <translation>EqvtAmt 需要货币兑换，不受支持；请使用 InstdAmt</translation>
    </message>
    <message>
        <source>the column "%1" is used although it is hidden</source>
        <translation>列“%1”已隐藏，但仍被使用</translation>
    </message>
    <message>
        <source>cell %1 was not checked, because the file does not contain the result of its formula</source>
        <translation>未核对单元格 %1，因为文件中没有其公式的结果</translation>
    </message>
    <message>
        <source>the row is hidden or filtered out; show it to import this payment</source>
        <translation>该行已隐藏或被筛选掉；要导入这笔付款，请显示该行</translation>
    </message>
    <message>
        <source>cell %1 is struck through; remove that format to import this payment</source>
        <translation>单元格 %1 带有删除线；要导入这笔付款，请清除该格式</translation>
    </message>
    <message>
        <source>%1: the file specifies the debtor account %2, not %3; omit --from or correct the file</source>
        <translation>%1：文件指定的付款账户是 %2，而非 %3；请去掉 --from 或更正文件</translation>
    </message>
    <message>
        <source>a column mapping applies only to CSV files and workbooks, but this file is XML</source>
        <translation>列映射仅适用于 CSV 文件和工作簿，而此文件是 XML</translation>
    </message>
    <message>
        <source>the header must have one column "%1"; the required columns are %2</source>
        <translation>表头必须恰有一列“%1”；必需的列为 %2</translation>
    </message>
    <message>
        <source>the table has no header; add a line that names its columns, and map them by name</source>
        <translation>表格没有表头；请添加一行列名，并按名称映射</translation>
    </message>
    <message>
        <source>the row is hidden or filtered out; show it or delete it</source>
        <translation>该行已隐藏或被筛选掉；请显示或删除该行</translation>
    </message>
    <message>
        <source>cell %1 is struck through; remove that format or delete the row</source>
        <translation>单元格 %1 带有删除线；请去掉该格式或删除该行</translation>
    </message>
    <message>
        <source>the header is repeated; delete this line, and check that no row is repeated too</source>
        <translation>表头重复；请删除此行，并确认数据行没有重复</translation>
    </message>
    <message>
        <source>%1; quote a number that contains the separator, or remove the surplus cell</source>
        <translation>%1；请给包含分隔符的数字加引号，或删除多余的单元格</translation>
    </message>
    <message>
        <source>%1; add the missing cell, even if it is empty</source>
        <translation>%1；请补上缺少的单元格，即使它为空</translation>
    </message>
    <message>
        <source>"%1" looks like a total or a note; delete this line</source>
        <translation>“%1”像是合计或备注；请删除此行</translation>
    </message>
    <message>
        <source>%1: the value is missing</source>
        <translation>%1：缺少值</translation>
    </message>
    <message>
        <source>a file can have at most %1 rows</source>
        <translation>一个文件最多包含 %1 行</translation>
    </message>
    <message>
        <source>the file has no rows below its header</source>
        <translation>文件的表头下没有数据行</translation>
    </message>
    <message>
        <source>%1: %2 is 0, which a spreadsheet may have written for an empty cell</source>
        <translation>%1：%2 为 0，可能是电子表格把空单元格写成了 0</translation>
    </message>
    <message>
        <source>"%1" has a time of day; give only the date</source>
        <translation>“%1”包含时刻；请只填写日期</translation>
    </message>
    <message>
        <source>Read as %1</source>
        <translation>读作 %1</translation>
    </message>
    <message>
        <source>"%1" is ambiguous (%2 or %3)</source>
        <translation>“%1”有歧义（%2 或 %3）</translation>
    </message>
    <message>
        <source>Read "%1"</source>
        <translation>读取“%1”</translation>
    </message>
    <message>
        <source>read the sheet "%1"; not imported: %2</source>
        <translation>已读取工作表“%1”；未导入：%2</translation>
    </message>
    <message>
        <source>lines %1</source>
        <translation>第 %1 行</translation>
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
        <source>two cells look like the one number %1; quote it, or quote both cells</source>
        <translation>两个单元格看起来是同一个数字 %1；请为它加上引号，或为两个单元格都加上引号</translation>
    </message>
    <message>
        <source>%1, and its date is in the wrong column</source>
        <translation>%1，且其日期位于错误的列</translation>
    </message>
    <message>
        <source>the number %1 contains a comma and must be quoted</source>
        <translation>数字 %1 包含逗号，必须加引号</translation>
    </message>
    <message>
        <source>it has %1 fields, but other rows have %2</source>
        <translation>它有 %1 个字段，而其他行有 %2 个</translation>
    </message>
    <message>
        <source>%1: the number of fields is %2, but other rows have %3</source>
        <translation>%1：字段数为 %2，而其他行为 %3</translation>
    </message>
    <message>
        <source>%1: there are fewer fields than in the header, so the last columns are read as empty</source>
        <translation>%1：字段少于表头，最后几列按空值读取</translation>
    </message>
    <message>
        <source>cell %1: %2</source>
        <translation>单元格 %1：%2</translation>
    </message>
    <message>
        <source>contains the error %1; correct its formula</source>
        <translation>包含错误 %1；请更正其公式</translation>
    </message>
    <message>
        <source>the file does not contain the result of this formula; recalculate the workbook in a spreadsheet program and save it</source>
        <translation>文件中没有此公式的结果；请在电子表格程序中重新计算工作簿并保存</translation>
    </message>
    <message>
        <source>the number %1 may have been rounded, because spreadsheets keep only 15 digits; format the cell as text and enter it again</source>
        <translation>电子表格只保留 15 位数字，因此数字 %1 可能已被舍入；请将单元格设为文本格式并重新输入</translation>
    </message>
    <message>
        <source>"%1" is formatted as a date or time; correct the format and the value</source>
        <translation>“%1”是日期或时间格式；请更正格式和值</translation>
    </message>
    <message>
        <source>%1 is shown as a percentage, in thousands or with a shifted decimal point; correct the format and the value</source>
        <translation>%1 以百分比或千为单位显示，或显示时移动了小数点；请更正格式和值</translation>
    </message>
    <message>
        <source>is merged with the amount above it; unmerge the cells</source>
        <translation>与上方的金额合并；请取消合并单元格</translation>
    </message>
    <message>
        <source>the format of the cell shows "%1", which does not identify a single currency; use a plain number format and a currency column</source>
        <translation>单元格格式显示“%1”，无法据此确定唯一的币种；请使用普通数字格式和币种列</translation>
    </message>
    <message>
        <source>sheet "%1": %2</source>
        <translation>工作表“%1”：%2</translation>
    </message>
    <message>
        <source>the sheet "%1" is empty</source>
        <translation>工作表“%1”为空</translation>
    </message>
    <message>
        <source>the workbook is empty</source>
        <translation>工作簿为空</translation>
    </message>
    <message>
        <source>all sheets are empty or hidden</source>
        <translation>所有工作表均为空或已隐藏</translation>
    </message>
    <message>
        <source>the workbook has no sheet "%1"</source>
        <translation>工作簿中没有工作表“%1”</translation>
    </message>
    <message>
        <source>no sheet has a known header</source>
        <translation>所有工作表均无可识别的表头</translation>
    </message>
    <message>
        <source>several sheets may contain the table</source>
        <translation>多个工作表可能包含该表格</translation>
    </message>
    <message>
        <source>%1; use one decimal separator in the whole file</source>
        <translation>%1；整个文件只能使用一种小数点</translation>
    </message>
    <message>
        <source>"%1" is ambiguous (%2 or %3); if thousands are meant, write %4</source>
        <translation>“%1”有歧义（%2 或 %3）；如果是千位分隔符，请写成 %4</translation>
    </message>
    <message>
        <source>"%1" must not have a currency</source>
        <translation>“%1”不能带有币种</translation>
    </message>
    <message>
        <source>"%1" is in %2, not %3</source>
        <translation>“%1”的币种是 %2，而不是 %3</translation>
    </message>
    <message>
        <source>only a price can be a percentage</source>
        <translation>只有价格可以是百分比</translation>
    </message>
    <message>
        <source>"%1" may be a quote in 32nds; write it as a decimal number without an apostrophe</source>
        <translation>“%1”可能是以 1/32 为单位的报价；请写成不带撇号的小数</translation>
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
        <source>the workbook is encrypted; save a copy without a password</source>
        <translation>工作簿已加密；请另存一份不带密码的副本</translation>
    </message>
    <message>
        <source>the file is %1; save it as an Excel workbook (.xlsx) or as CSV</source>
        <translation>该文件是%1；请另存为 Excel 工作簿（.xlsx）或 CSV</translation>
    </message>
    <message>
        <source>the file is read as %1</source>
        <translation>文件按 %1 读取</translation>
    </message>
    <message>
        <source>a row can have at most %1 columns</source>
        <translation>一行最多可有 %1 列</translation>
    </message>
    <message>
        <source>contains a control character</source>
        <translation>含有控制字符</translation>
    </message>
    <message>
        <source>has %1 characters, at most %2 are allowed</source>
        <translation>有 %1 个字符，最多允许 %2 个</translation>
    </message>
    <message>
        <source>the column "%1" is not read, but its value "%2" may change the meaning of the row</source>
        <translation>列“%1”不会被读取，但其值“%2”可能改变该行的含义</translation>
    </message>
    <message>
        <source>%1; choose one with --sheet: %2</source>
        <translation>%1；请用 --sheet 选择一个：%2</translation>
    </message>
    <message>
        <source>%1; save the file as UTF-8, or declare its encoding in the first line</source>
        <translation>%1；请将文件另存为 UTF-8，或在第一行声明其编码</translation>
    </message>
    <message>
        <source>the file has a DOCTYPE; document types and custom entities are not allowed in payment files</source>
        <translation>文件含有 DOCTYPE；支付文件不允许使用文档类型声明和自定义实体</translation>
    </message>
    <message>
        <source>malformed XML: %1</source>
        <translation>XML 格式错误：%1</translation>
    </message>
    <message>
        <source>malformed XML: %1 root elements instead of one</source>
        <translation>XML 格式错误：有 %1 个根元素，应为一个</translation>
    </message>
    <message>
        <source>malformed XML: "&amp;%1;" is not a valid character</source>
        <translation>XML 格式错误：“&amp;%1;”不是有效字符</translation>
    </message>
    <message>
        <source>malformed XML: unknown entity "&amp;%1"</source>
        <translation>XML 格式错误：未知实体“&amp;%1”</translation>
    </message>
    <message>
        <source>%1 takes a number without a currency, of at most 9 digits and 6 decimals</source>
        <translation>%1 需要不带货币的数字，最多 9 位数字、6 位小数</translation>
    </message>
    <message>
        <source>%1 takes whole names, without *</source>
        <translation>%1 需要完整的名称，不能包含 *</translation>
    </message>
    <message>
        <source>hour takes a number from 0 to 23</source>
        <translation>hour 的取值为 0 到 23</translation>
    </message>
    <message>
        <source>a risk rule cannot use "%1"; compare one of these fields: %2</source>
        <translation>风控规则不能使用“%1”；请比较以下字段之一：%2</translation>
    </message>
    <message>
        <source>"%1" is not the number of one customer account; separate numbers with commas</source>
        <translation>“%1”不是单个客户账号；多个账号请用逗号分隔</translation>
    </message>
    <message>
        <source>expected a number of points from 0 to %1, but found "%2"</source>
        <translation>应为 0 到 %1 的分值，实际为“%2”</translation>
    </message>
    <message>
        <source>unexpected "%1"; a line begins with rule, block, review, reject or shadow</source>
        <translation>无法识别“%1”；每行应以 rule、block、review、reject 或 shadow 开头</translation>
    </message>
    <message>
        <source>expected a name of at most %1 bytes, such as large-amount, but found "%2"</source>
        <translation>应为不超过 %1 字节的名称（如 large-amount），实际为“%2”</translation>
    </message>
    <message>
        <source>the name "%1" is already used</source>
        <translation>名称“%1”已被使用</translation>
    </message>
    <message>
        <source>a file can have at most %1 rules and block lists</source>
        <translation>一个文件最多包含 %1 条规则和黑名单</translation>
    </message>
    <message>
        <source>the threshold "%1" is already set</source>
        <translation>阈值“%1”已设置过</translation>
    </message>
    <message>
        <source>the filter is missing; write rule NAME POINTS FILTER</source>
        <translation>缺少筛选条件；格式为 rule 名称 分值 筛选条件</translation>
    </message>
    <message>
        <source>the name or the accounts are missing; write block NAME ACCOUNT, ACCOUNT</source>
        <translation>缺少名称或账号；格式为 block 名称 账号, 账号</translation>
    </message>
    <message>
        <source>the thresholds must be from 1 to %1, and review (%2) must not be above reject (%3)</source>
        <translation>阈值必须在 1 到 %1 之间，且审核阈值（%2）不能高于拒绝阈值（%3）</translation>
    </message>
    <message>
        <source>the rules have %1 bytes; the limit is %2</source>
        <translation>规则共 %1 字节，上限为 %2</translation>
    </message>
    <message>
        <source>the rules are not valid UTF-8</source>
        <translation>规则不是有效的 UTF-8 文本</translation>
    </message>
    <message>
        <source>payments of the type %1 are not scored</source>
        <translation>类型为 %1 的支付不参与评分</translation>
    </message>
    <message>
        <source>there is no payment type "%1"</source>
        <translation>不存在支付类型“%1”</translation>
    </message>
    <message>
        <source>no known account has the name %1</source>
        <translation>没有名为 %1 的已知账户</translation>
    </message>
    <message>
        <source>no participant has the bank code %1, and no known account has the name %2</source>
        <translation>没有参与者使用银行代码 %1，也没有名为 %2 的已知账户</translation>
    </message>
    <message>
        <source>it cannot match any possible value of %1</source>
        <translation>%1 取任何可能的值都无法匹配</translation>
    </message>
    <message>
        <source>an internal account is never the payer or the payee; write account:%1</source>
        <translation>内部账户不会是付款方或收款方；请写 account:%1</translation>
    </message>
    <message>
        <source>rule %1: %2</source>
        <translation>规则 %1：%2</translation>
    </message>
    <message>
        <source>rule %1 has %2 warnings in all</source>
        <translation>规则 %1 共有 %2 条警告</translation>
    </message>
    <message>
        <source>the block list %1 would no longer be enforced</source>
        <translation>黑名单 %1 将不再生效</translation>
    </message>
    <message>
        <source>rule %1 cannot match as written: %2</source>
        <translation>规则 %1 按其写法无法命中：%2</translation>
    </message>
    <message>
        <source>no rule would be enforced any more</source>
        <translation>将不再有任何规则生效</translation>
    </message>
    <message>
        <source>the account belongs to %1, not to %2</source>
        <translation>该账户属于 %1，而不是 %2</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>match</source>
        <translation>一致</translation>
    </message>
    <message>
        <source>close match</source>
        <translation>相近</translation>
    </message>
    <message>
        <source>no match</source>
        <translation>不一致</translation>
    </message>
    <message>
        <source>only in statement</source>
        <translation>仅对账单有</translation>
    </message>
    <message>
        <source>only in ledger</source>
        <translation>仅账本有</translation>
    </message>
    <message>
        <source>different amount</source>
        <translation>金额不符</translation>
    </message>
    <message>
        <source>opening balance</source>
        <translation>期初余额</translation>
    </message>
    <message>
        <source>other account</source>
        <translation>其他账户</translation>
    </message>
    <message>
        <source>The bank paid %1, which the ledger does not name. Confirm that account with the payee.</source>
        <translation>银行向 %1 付款，而账本未记载该账户。请与收款方核实该账户。</translation>
    </message>
    <message>
        <source>The bank paid %1, but the ledger has %2. Confirm that account with the payee: resolving this accepts it from now on.</source>
        <translation>银行向 %1 付款，但账本记载的是 %2。请与收款方核实该账户：处理此差异后，该账户今后将被接受。</translation>
    </message>
    <message>
        <source>no leg debits the account of the debtor, %1</source>
        <translation>没有分录借记付款方的账户 %1</translation>
    </message>
    <message>
        <source>no leg credits the account of the creditor, %1</source>
        <translation>没有分录贷记收款方的账户 %1</translation>
    </message>
    <message>
        <source>an own-out leg takes %1 from %2, which the payment's amount does not show</source>
        <translation>一条自有账户转出分录从 %2 转出 %1，而支付金额未体现这一点</translation>
    </message>
    <message>
        <source>it belongs to a margin run, which is corrected as a whole</source>
        <translation>它属于保证金结算，只能整体更正</translation>
    </message>
    <message>
        <source>it would move the cash without the securities</source>
        <translation>它会只划转资金而不划转证券</translation>
    </message>
    <message>
        <source>it moves more than one currency</source>
        <translation>它涉及多种货币</translation>
    </message>
    <message>
        <source>it also moves money on the account %1</source>
        <translation>它还变动了账户 %1 的资金</translation>
    </message>
    <message>
        <source>a trade can only be returned in full; for a part of it, settle an opposite trade</source>
        <translation>交易只能全额退回；如需退回一部分，请交收一笔反向交易</translation>
    </message>
    <message>
        <source>the original payment has no remaining amount</source>
        <translation>原支付已无剩余金额</translation>
    </message>
    <message>
        <source>only %1 of the original payment remains</source>
        <translation>原支付仅剩 %1</translation>
    </message>
    <message>
        <source>%1 is a follow-up: specify the original payment</source>
        <translation>%1 是后续支付：请指定原支付</translation>
    </message>
    <message>
        <source>%1: a debtor is required</source>
        <translation>%1：必须指定付款方</translation>
    </message>
    <message>
        <source>%1: a creditor is required</source>
        <translation>%1：必须指定收款方</translation>
    </message>
    <message>
        <source>the original payment is in %1, not %2</source>
        <translation>原支付的币种为 %1，而非 %2</translation>
    </message>
    <message>
        <source>%1 uses the entire remaining amount: omit the amount</source>
        <translation>%1 使用全部剩余金额：请勿指定金额</translation>
    </message>
    <message>
        <source>%1: an own-out leg cannot take money from a customer's account; use a debit</source>
        <translation>%1：自有账户转出分录不能从客户账户转出资金；请使用借记</translation>
    </message>
    <message>
        <source>%1 has a fixed amount in %2, but this payment is in %3</source>
        <translation>%1 含有以 %2 计的固定金额，而该支付的币种为 %3</translation>
    </message>
    <message>
        <source>%1: the fees exceed %2</source>
        <translation>%1：手续费超过 %2</translation>
    </message>
    <message>
        <source>Transfer</source>
        <translation>转账</translation>
    </message>
    <message>
        <source>Trade</source>
        <translation>证券交易</translation>
    </message>
    <message>
        <source>Variation margin</source>
        <translation>变动保证金</translation>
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
        <source>Cash withdrawal</source>
        <translation>取现</translation>
    </message>
    <message>
        <source>paid out in cash</source>
        <translation>已付现金</translation>
    </message>
    <message>
        <source>Card authorisation</source>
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
        <source>Partial capture</source>
        <translation>部分请款</translation>
    </message>
    <message>
        <source>partially captured</source>
        <translation>已部分请款</translation>
    </message>
    <message>
        <source>Release funds</source>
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
        <source>Correction</source>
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
        <source>became due between banks</source>
        <translation>行间应付已到期</translation>
    </message>
    <message>
        <source>Interbank settlement</source>
        <translation>行间结算</translation>
    </message>
    <message>
        <source>settled between banks</source>
        <translation>行间已结算</translation>
    </message>
    <message>
        <source>Settlement funding</source>
        <translation>结算注资</translation>
    </message>
    <message>
        <source>funded for settlement</source>
        <translation>已注入结算资金</translation>
    </message>
    <message>
        <source>Guarantee fund contribution</source>
        <translation>担保基金注资</translation>
    </message>
    <message>
        <source>paid into the guarantee fund</source>
        <translation>已注入担保基金</translation>
    </message>
    <message>
        <source>Guarantee fund cover</source>
        <translation>担保基金垫付</translation>
    </message>
    <message>
        <source>paid by the guarantee fund</source>
        <translation>担保基金已垫付</translation>
    </message>
    <message>
        <source>Guarantee fund repayment</source>
        <translation>偿还担保基金</translation>
    </message>
    <message>
        <source>repaid to the guarantee fund</source>
        <translation>已偿还担保基金</translation>
    </message>
    <message>
        <source>Settlement correction</source>
        <translation>结算更正</translation>
    </message>
    <message>
        <source>corrected between banks</source>
        <translation>已在银行间更正</translation>
    </message>
    <message>
        <source>Settlement adjustment</source>
        <translation>结算调整</translation>
    </message>
    <message>
        <source>adjusted between banks</source>
        <translation>已在银行间调整</translation>
    </message>
    <message>
        <source>incorrect account number</source>
        <translation>账号有误</translation>
    </message>
    <message>
        <source>account blocked</source>
        <translation>账户已止付</translation>
    </message>
    <message>
        <source>not allowed on this account</source>
        <translation>此账户不允许该业务</translation>
    </message>
    <message>
        <source>duplicate payment</source>
        <translation>重复支付</translation>
    </message>
    <message>
        <source>wrong amount</source>
        <translation>金额有误</translation>
    </message>
    <message>
        <source>requested by the customer</source>
        <translation>客户要求退回</translation>
    </message>
    <message>
        <source>recalled by the debtor's bank</source>
        <translation>付款行要求撤销</translation>
    </message>
    <message>
        <source>customer deceased</source>
        <translation>客户已去世</translation>
    </message>
    <message>
        <source>reason not specified by the bank</source>
        <translation>银行未说明原因</translation>
    </message>
    <message>
        <source>regulatory reason</source>
        <translation>监管要求</translation>
    </message>
    <message>
        <source>%1 is not well-formed XML in UTF-8 or UTF-16</source>
        <translation>%1 不是格式正确的 UTF-8 或 UTF-16 XML</translation>
    </message>
    <message>
        <source>%1 has a DOCTYPE or several root elements</source>
        <translation>%1 含有 DOCTYPE 或多个根元素</translation>
    </message>
    <message>
        <source>the workbook is damaged: %1</source>
        <translation>工作簿已损坏：%1</translation>
    </message>
    <message>
        <source>its zip directory is missing or invalid, as after an incomplete download</source>
        <translation>其 zip 目录缺失或无效，可能是下载不完整</translation>
    </message>
    <message>
        <source>it contains %1 twice</source>
        <translation>其中 %1 出现了两次</translation>
    </message>
    <message>
        <source>the part %1 is missing</source>
        <translation>缺少部件 %1</translation>
    </message>
    <message>
        <source>the workbook unpacks to more than %1 MiB; split it</source>
        <translation>工作簿解压后超过 %1 MiB；请拆分</translation>
    </message>
    <message>
        <source>%1 unpacks to more than its declared size</source>
        <translation>%1 解压后超过其声明的大小</translation>
    </message>
    <message>
        <source>%1 has more than %2 MiB in one row or in formatting; copy the values to a new workbook</source>
        <translation>%1 的单行数据或格式信息超过 %2 MiB；请将值复制到新工作簿</translation>
    </message>
    <message>
        <source>the cells of the workbook hold more than %1 MiB; split it</source>
        <translation>工作簿的单元格内容超过 %1 MiB；请拆分</translation>
    </message>
    <message>
        <source>the row after row %1 is out of order</source>
        <translation>第 %1 行之后的行顺序有误</translation>
    </message>
    <message>
        <source>cell %1 is invalid</source>
        <translation>单元格 %1 无效</translation>
    </message>
    <message>
        <source>cell %1 is beyond the limit of %2 columns</source>
        <translation>单元格 %1 超出了 %2 列的上限</translation>
    </message>
    <message>
        <source>the file is %1; save the payments as an Excel workbook (.xlsx) or as CSV</source>
        <translation>该文件是%1；请将付款另存为 Excel 工作簿（.xlsx）或 CSV</translation>
    </message>
    <message>
        <source>an OpenDocument file (.ods)</source>
        <translation>OpenDocument 文件（.ods）</translation>
    </message>
    <message>
        <source>an Apple Numbers document</source>
        <translation>Apple Numbers 文档</translation>
    </message>
    <message>
        <source>a binary Excel workbook (.xlsb)</source>
        <translation>Excel 二进制工作簿（.xlsb）</translation>
    </message>
    <message>
        <source>a Word document</source>
        <translation>Word 文档</translation>
    </message>
    <message>
        <source>the file is a zip archive, not a workbook; unpack it first</source>
        <translation>该文件是 zip 压缩包，不是工作簿；请先解压</translation>
    </message>
    <message>
        <source>its list of sheets is invalid</source>
        <translation>其工作表列表无效</translation>
    </message>
    <message>
        <source>the workbook has more than %1 sheets</source>
        <translation>工作簿的工作表超过 %1 个</translation>
    </message>
    <message>
        <source>its cell formats are invalid</source>
        <translation>其单元格格式无效</translation>
    </message>
    <message>
        <source>pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>review payment</source>
        <translation>审核支付</translation>
    </message>
    <message>
        <source>resolve all branches</source>
        <translation>处置所有分支</translation>
    </message>
    <message>
        <source>close payment</source>
        <translation>支付结案</translation>
    </message>
    <message>
        <source>cancel payment</source>
        <translation>取消支付</translation>
    </message>
    <message>
        <source>request approval</source>
        <translation>请求审批</translation>
    </message>
    <message>
        <source>answer request</source>
        <translation>答复请求</translation>
    </message>
    <message>
        <source>mark payment</source>
        <translation>标记支付</translation>
    </message>
    <message>
        <source>close account</source>
        <translation>销户</translation>
    </message>
    <message>
        <source>pay off loan</source>
        <translation>结清贷款</translation>
    </message>
    <message>
        <source>reconcile</source>
        <translation>对账</translation>
    </message>
    <message>
        <source>resolve differences</source>
        <translation>处理差异</translation>
    </message>
    <message>
        <source>repair store</source>
        <translation>修复存储</translation>
    </message>
    <message>
        <source>apply the changed configuration</source>
        <translation>应用变更后的配置</translation>
    </message>
    <message>
        <source>add fault</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>clear faults</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>set rule</source>
        <translation>设置告警规则</translation>
    </message>
    <message>
        <source>remove rule</source>
        <translation>删除告警规则</translation>
    </message>
    <message>
        <source>change silence</source>
        <translation>更改静默</translation>
    </message>
    <message>
        <source>acknowledge alert</source>
        <translation>确认告警</translation>
    </message>
    <message>
        <source>test alerts</source>
        <translation>测试告警</translation>
    </message>
    <message>
        <source>read subscription</source>
        <translation>读取订阅</translation>
    </message>
    <message>
        <source>change subscription</source>
        <translation>修改订阅</translation>
    </message>
    <message>
        <source>change people</source>
        <translation>修改用户</translation>
    </message>
    <message>
        <source>change application</source>
        <translation>更改应用</translation>
    </message>
    <message>
        <source>share cluster</source>
        <translation>共享集群</translation>
    </message>
    <message>
        <source>invite user</source>
        <translation>邀请用户</translation>
    </message>
    <message>
        <source>accept invitation</source>
        <translation>接受邀请</translation>
    </message>
    <message>
        <source>load types</source>
        <translation>加载支付类型</translation>
    </message>
    <message>
        <source>load risk rules</source>
        <translation>加载风控规则</translation>
    </message>
    <message>
        <source>accept recovery</source>
        <translation>接受恢复结果</translation>
    </message>
    <message>
        <source>download backup</source>
        <translation>下载备份</translation>
    </message>
    <message>
        <source>application.name: must have 1 to %1 lower-case letters, digits or hyphens</source>
        <translation>application.name：必须由 1 到 %1 个小写字母、数字或连字符组成</translation>
    </message>
    <message>
        <source>application.role: specify whether it pays or collects</source>
        <translation>application.role：请指定是付款还是收款</translation>
    </message>
    <message>
        <source>application.accounts: specify 1 to %1 accounts</source>
        <translation>application.accounts：请指定 1 到 %1 个账户</translation>
    </message>
    <message>
        <source>%1: required for an application that collects</source>
        <translation>%1：收款应用必须填写</translation>
    </message>
    <message>
        <source>%1: must be a positive amount in a currency</source>
        <translation>%1：必须是带币种的正数金额</translation>
    </message>
    <message>
        <source>application.daily: must be in the same currency as the limit for one payment</source>
        <translation>application.daily：币种必须与单笔限额相同</translation>
    </message>
    <message>
        <source>application.rate: at most %1 calls a second</source>
        <translation>application.rate：每秒最多 %1 次调用</translation>
    </message>
    <message>
        <source>the application already has %1 calls in progress; try again when one has ended</source>
        <translation>应用已有 %1 个调用正在进行；请在其中一个结束后重试</translation>
    </message>
    <message>
        <source>the application already has %1 ListEvents calls in progress; try again when one has ended</source>
        <translation>应用已有 %1 个 ListEvents 调用正在进行；请在其中一个结束后重试</translation>
    </message>
    <message>
        <source>the application has exceeded its limit of %1 calls a second; try again in a second</source>
        <translation>应用已超过每秒 %1 次调用的限制；请一秒后重试</translation>
    </message>
    <message>
        <source>permission denied: only the cluster owner can do this</source>
        <translation>权限不足：只有集群所有者可以执行此操作</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
    </message>
    <message>
        <source>permission denied: %2 does not have the %1 permission; ask the cluster owner</source>
        <translation>权限不足：%2 没有“%1”权限；请联系集群所有者</translation>
    </message>
    <message>
        <source>permission denied: %2 does not have the %1 permission; ask %3 or the cluster owner</source>
        <translation>权限不足：%2 没有“%1”权限；请联系 %3 或集群所有者</translation>
    </message>
    <message>
        <source>%1. A loan requires both submit and accounts, or act</source>
        <translation>%1。贷款需要同时拥有发起和账户权限，或拥有操作权限</translation>
    </message>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>publish</source>
        <translation>发布</translation>
    </message>
    <message>
        <source>administer</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>look</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>look only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>the token of this application was revoked or rotated</source>
        <translation>此应用的令牌已被吊销或轮换</translation>
    </message>
    <message>
        <source>the token of %1 was rotated and the old one is no longer valid; use the new token file</source>
        <translation>%1 的令牌已轮换，旧令牌已失效；请使用新的令牌文件</translation>
    </message>
    <message>
        <source>user %1 was removed from this cluster, and the token is revoked</source>
        <translation>用户 %1 已从此集群移除，其令牌已吊销</translation>
    </message>
    <message>
        <source>second_above.currency: specify the currency of the amount, such as EUR</source>
        <translation>second_above.currency：请指定金额的币种，例如 EUR</translation>
    </message>
    <message>
        <source>person.name: a user name of at most %1 bytes is required</source>
        <translation>person.name：用户名必填，且不能超过 %1 字节</translation>
    </message>
    <message>
        <source>user %1 already exists; `indoubtctl user set` changes the permissions, and `user rotate-token` issues a new token</source>
        <translation>用户 %1 已存在；`indoubtctl user set` 可修改其权限，`user rotate-token` 可为其生成新令牌</translation>
    </message>
    <message>
        <source>%1 is the name of an application; choose another name</source>
        <translation>%1 是一个应用的名称；请另选名称</translation>
    </message>
    <message>
        <source>the limit of %1 users is reached; remove a user first</source>
        <translation>用户数已达 %1 个上限；请先移除一个用户</translation>
    </message>
    <message>
        <source>user %1 does not exist; `indoubtctl user list` shows all users</source>
        <translation>用户 %1 不存在；`indoubtctl user list` 可列出所有用户</translation>
    </message>
    <message>
        <source>application %1 already exists; `indoubtctl application set` changes it</source>
        <translation>应用 %1 已存在；可用 `indoubtctl application set` 修改</translation>
    </message>
    <message>
        <source>%1 is the name of a user; choose another name</source>
        <translation>%1 是一个用户的名称；请另选名称</translation>
    </message>
    <message>
        <source>the limit of %1 applications is reached; remove an application first</source>
        <translation>已达到 %1 个应用的上限；请先删除一个应用</translation>
    </message>
    <message>
        <source>application %1 does not exist; `indoubtctl application list` shows all applications</source>
        <translation>应用 %1 不存在；`indoubtctl application list` 可列出所有应用</translation>
    </message>
    <message>
        <source>aliases: %1 is an internal account and cannot have an alias</source>
        <translation>aliases：%1 是银行内部账户，不能设置别名</translation>
    </message>
    <message>
        <source>floor_minor: %1 is a wallet; only a current account can have an overdraft limit</source>
        <translation>floor_minor：%1 是钱包；只有活期账户才能设置透支额度</translation>
    </message>
    <message>
        <source>state: %1 is an internal account and cannot be frozen</source>
        <translation>state：%1 是银行内部账户，不能冻结</translation>
    </message>
    <message>
        <source>floor_minor: %1 is an internal account and cannot have an overdraft or a minimum balance</source>
        <translation>floor_minor：%1 是银行内部账户，不能设置透支额度或最低余额</translation>
    </message>
    <message>
        <source>ceiling_minor: %1 is an internal account and cannot have a maximum balance</source>
        <translation>ceiling_minor：%1 是银行内部账户，不能设置余额上限</translation>
    </message>
    <message>
        <source>limit_minor: %1 is an internal account and cannot have a payment limit</source>
        <translation>limit_minor：%1 是银行内部账户，不能设置单笔限额</translation>
    </message>
    <message>
        <source>day_limit_minor: %1 is an internal account and cannot have a daily limit</source>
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
        <source>account '%1' not found in the built-in ledger; Indoubt cannot show or change external accounts, but `account history NAME@BIC` lists its own postings to one</source>
        <translation>内置账本中没有账户 '%1'；Indoubt 无法显示或更改外部账户，但 `account history NAME@BIC` 可列出它向该账户的入账</translation>
    </message>
    <message>
        <source>node: '%1' exists at %2 and %3; specify one</source>
        <translation>node：“%1”在 %2 和 %3 都存在；请指定其中一个</translation>
    </message>
    <message>
        <source>reopen account</source>
        <translation>恢复账户</translation>
    </message>
    <message>
        <source>stop payments out of account</source>
        <translation>账户止付</translation>
    </message>
    <message>
        <source>freeze account</source>
        <translation>停用账户</translation>
    </message>
    <message>
        <source>begin to close account</source>
        <translation>开始销户</translation>
    </message>
    <message>
        <source>bank: "%1" is not a valid BIC (8 or 11 characters)</source>
        <translation>bank：“%1”不是有效的 BIC（8 或 11 个字符）</translation>
    </message>
    <message>
        <source>floor_minor: out of range</source>
        <translation>floor_minor：超出范围</translation>
    </message>
    <message>
        <source>ceiling_minor: out of range; specify a maximum balance, or 0 for no limit</source>
        <translation>ceiling_minor：超出范围；请指定余额上限，0 表示不限</translation>
    </message>
    <message>
        <source>day_limit_minor: out of range; specify a daily limit, or 0 for no limit</source>
        <translation>day_limit_minor：超出范围；请指定日限额，0 表示不限</translation>
    </message>
    <message>
        <source>floor_minor: the minimum balance of %1 exceeds the maximum balance of %2</source>
        <translation>floor_minor：最低余额 %1 高于余额上限 %2</translation>
    </message>
    <message>
        <source>aliases: must not exceed %1 bytes in total</source>
        <translation>aliases：合计不能超过 %1 字节</translation>
    </message>
    <message>
        <source>aliases: not valid UTF-8</source>
        <translation>aliases：不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>aliases: %1 looks like an IBAN and would be mistaken for that account</source>
        <translation>aliases：%1 形似 IBAN，会被误认为该 IBAN 对应的账户</translation>
    </message>
    <message>
        <source>kind: the name of an internal account must begin with %1/</source>
        <translation>kind：银行内部账户的名称必须以 %1/ 开头</translation>
    </message>
    <message>
        <source>%1 is an internal account and cannot be closed: payments and settlement need it</source>
        <translation>%1 是银行内部账户，不能销户：支付和结算需要使用它</translation>
    </message>
    <message>
        <source>account %1 is closed, so its limits cannot be changed</source>
        <translation>账户 %1 已销户，不能修改其限额</translation>
    </message>
    <message>
        <source>account %1 has open authorisations: %2; unfreeze it, capture or release them, then close it</source>
        <translation>账户 %1 还有未完成的预授权：%2；请先恢复该账户，请款或解除预授权后再销户</translation>
    </message>
    <message>
        <source>account %1 has open authorisations: %2; capture or release them, then close it</source>
        <translation>账户 %1 还有未完成的预授权：%2；请先请款或解除预授权，再销户</translation>
    </message>
    <message>
        <source>%1 is an alias of account %2 and cannot be used for a new account</source>
        <translation>%1 是账户 %2 的别名，不能用于开户</translation>
    </message>
    <message>
        <source>aliases: %1 is already an alias of account %2 at %3</source>
        <translation>aliases：%1 已经是 %3 上账户 %2 的别名</translation>
    </message>
    <message>
        <source>aliases: %1 is reserved for an internal account</source>
        <translation>aliases：%1 是为银行内部账户保留的名称</translation>
    </message>
    <message>
        <source>aliases: %1 is the number of an account at %2</source>
        <translation>aliases：%1 是 %2 上某个账户的账号</translation>
    </message>
    <message>
        <source>%1 is both an account at %2 and an alias of account %3; remove the alias, or close the other account: %4</source>
        <translation>%1 既是 %2 上的账户，又是账户 %3 的别名；请删除该别名，或注销另一个账户：%4</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be read now</source>
        <translation>现在无法读取节点 %1 的日志</translation>
    </message>
    <message>
        <source>the days must have the form YYYY-MM-DD, and the first must not be after the last</source>
        <translation>日期格式必须为 YYYY-MM-DD，且起始日不得晚于结束日</translation>
    </message>
    <message>
        <source>%1 is not a valid follow-up of a payment of type %2</source>
        <translation>%1 不能作为 %2 类型支付的后续支付</translation>
    </message>
    <message>
        <source>the original payment is not decided yet</source>
        <translation>原支付尚未决定</translation>
    </message>
    <message>
        <source>the original payment was not committed</source>
        <translation>原支付未提交</translation>
    </message>
    <message>
        <source>a branch of payment %1 was forgotten without compensation, so it was not paid in full; make a separate payment instead</source>
        <translation>支付 %1 的一个分支未经补偿即被清除，因此未全额支付；请另行发起一笔支付</translation>
    </message>
    <message>
        <source>%1 cannot undo payment %2, because %3; make a separate payment instead</source>
        <translation>%1 无法撤销支付 %2，因为%3；请另行发起一笔支付</translation>
    </message>
    <message>
        <source>the authorisation has expired and can only be released</source>
        <translation>该预授权已过期，只能解除</translation>
    </message>
    <message>
        <source>node %1 did not respond; retry the call, which opens only the missing accounts</source>
        <translation>节点 %1 无响应；请重试，重试只会开立缺少的账户</translation>
    </message>
    <message>
        <source>what settlement needs</source>
        <translation>结算所需的账户</translation>
    </message>
    <message>
        <source>the payment cannot be cleared between its banks, so it was not started: %1</source>
        <translation>这笔支付无法在银行之间清算，因此未开始：%1</translation>
    </message>
    <message>
        <source>no bank is up</source>
        <translation>没有银行在运行</translation>
    </message>
    <message>
        <source>the name %1 is reserved for an internal account, but a customer account uses it</source>
        <translation>名称 %1 是为银行内部账户保留的，但已被客户账户占用</translation>
    </message>
    <message>
        <source>the settlement agent is not up</source>
        <translation>结算代理行未运行</translation>
    </message>
    <message>
        <source>%1 is repaid by instalments; to repay it early, use `%2`</source>
        <translation>%1 按分期偿还；如需提前还款，请使用 `%2`</translation>
    </message>
    <message>
        <source>%1 is the account of a loan; only an overpayment can be transferred from it</source>
        <translation>%1 是贷款账户；只能转出多还的款项</translation>
    </message>
    <message>
        <source>%1 is an internal account and is reserved for settlement; specify a customer account</source>
        <translation>%1 是银行内部账户，仅供结算使用；请指定客户账户</translation>
    </message>
    <message>
        <source>%1 is an internal account: only payment types and settlement can debit it</source>
        <translation>%1 是银行内部账户：只有支付类型和结算可以从中扣款</translation>
    </message>
    <message>
        <source>%1 is an internal account: only authorisations can credit it; specify a customer account</source>
        <translation>%1 是银行内部账户：只有预授权可以向其入账；请指定客户账户</translation>
    </message>
    <message>
        <source>payment.type: the type %1 is reserved for settlement; omit the type</source>
        <translation>payment.type：类型 %1 仅供结算使用；请去掉类型</translation>
    </message>
    <message>
        <source>payment.legs: must be omitted, because the type %1 generates the legs</source>
        <translation>payment.legs：不能填写，类型 %1 会自动生成分录</translation>
    </message>
    <message>
        <source>the opening balance could not be compared with all surviving records yet; run `indoubtctl log verify` later</source>
        <translation>暂时无法将期初余额与全部留存记录比对；请稍后运行 `indoubtctl log verify`</translation>
    </message>
    <message>
        <source>%1; other accounts are contradicted too</source>
        <translation>%1；其他账户也存在矛盾</translation>
    </message>
    <message>
        <source>the accounts are open, but node %1 has not logged that %2</source>
        <translation>账户已开立，但节点 %1 未能记录以下问题：%2</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>correct a wrong opening balance with a payment, or enter the payments that are missing</source>
        <translation>用一笔支付更正错误的期初余额，或补录缺失的支付</translation>
    </message>
    <message>
        <source>the account already exists for the holder "%1"</source>
        <translation>该账户已存在，户名为“%1”</translation>
    </message>
    <message>
        <source>the account already exists with other settings, which it keeps</source>
        <translation>该账户已存在且设置不同，原有设置保持不变</translation>
    </message>
    <message>
        <source>the account cannot pay, because its payment limit is zero; SetAccount with limit_minor -1 removes the limit</source>
        <translation>单笔限额为零，该账户无法付款；调用 SetAccount 并将 limit_minor 设为 -1 可取消限额</translation>
    </message>
    <message>
        <source>%1 also has an account of this name, so payments must name the bank</source>
        <translation>%1 也有同名账户，因此支付必须指明银行</translation>
    </message>
    <message>
        <source>the account of the loan %1</source>
        <translation>贷款 %1 的账户</translation>
    </message>
    <message>
        <source>an account of the bank itself, for the first payment that needs it</source>
        <translation>银行内部账户，首次使用时自动开立</translation>
    </message>
    <message>
        <source>the name %1 is reserved for an internal account, but one of another kind uses it</source>
        <translation>名称 %1 保留给内部账户，但已被另一类账户使用</translation>
    </message>
    <message>
        <source>node %1 has not yet opened its account %1/%2; try again</source>
        <translation>节点 %1 尚未开立账户 %1/%2；请重试</translation>
    </message>
    <message>
        <source>the service is behind in processing events; try again</source>
        <translation>服务端的事件处理有延迟；请重试</translation>
    </message>
    <message>
        <source>account %1 holds securities, and a statement covers only money; see the account's history</source>
        <translation>账户 %1 持有的是证券，而对账单只涵盖资金；请查看账户历史</translation>
    </message>
    <message>
        <source>the log of node %1 cannot be searched now; if it is still being indexed, try again in a few seconds</source>
        <translation>现在无法搜索节点 %1 的日志；如果仍在编制索引，请几秒后重试</translation>
    </message>
    <message>
        <source>the postings in the log of node %1 do not add up to the balance of account %2</source>
        <translation>节点 %1 日志中的记账合计与账户 %2 的余额不符</translation>
    </message>
    <message>
        <source>cannot be given together with an instrument</source>
        <translation>不能与证券同时指定</translation>
    </message>
    <message>
        <source>account: must be 1 to %1 bytes</source>
        <translation>account：长度必须为 1 至 %1 字节</translation>
    </message>
    <message>
        <source>holder: must not exceed %1 bytes</source>
        <translation>holder：不能超过 %1 字节</translation>
    </message>
    <message>
        <source>posted_minor: the opening balance must not be negative</source>
        <translation>posted_minor：期初余额不能为负</translation>
    </message>
    <message>
        <source>kind: not supported by this version</source>
        <translation>kind：当前版本不支持该账户类型</translation>
    </message>
    <message>
        <source>posted_minor: exceeds the maximum balance</source>
        <translation>posted_minor：超过余额上限</translation>
    </message>
    <message>
        <source>the account %1 already exists at %2, and an IBAN must be unique</source>
        <translation>账户 %1 已存在于 %2，IBAN 不能重复</translation>
    </message>
    <message>
        <source>node %1 did not start, and may have an account with the same number or alias; start it first</source>
        <translation>节点 %1 未能启动，其中可能有账号或别名相同的账户；请先启动该节点</translation>
    </message>
    <message>
        <source>bank: %1 already has the account %2, which has no bank; set its bank first: %3</source>
        <translation>bank：%1 已有账户 %2，但未设置开户行；请先设置其开户行：%3</translation>
    </message>
    <message>
        <source>the bank of its participant</source>
        <translation>依据其参与者所属的银行</translation>
    </message>
    <message>
        <source>the banks that its payments have named</source>
        <translation>依据其支付中指明的银行</translation>
    </message>
    <message>
        <source>node %1 has not yet logged the bank of account %2; try again</source>
        <translation>节点 %1 尚未记录账户 %2 所属的银行；请重试</translation>
    </message>
    <message>
        <source>posted_minor: the opening balance of a clearing account is 0</source>
        <translation>posted_minor：清算账户的期初余额为 0</translation>
    </message>
    <message>
        <source>account: %1 cannot be opened: %2</source>
        <translation>account：无法开立 %1：%2</translation>
    </message>
    <message>
        <source>bank: account %1 is an IBAN, which already identifies its bank</source>
        <translation>bank：账户 %1 是 IBAN，已包含银行信息</translation>
    </message>
    <message>
        <source>bank: account %1 belongs to %2, which cannot be changed; open a new account with the number %3 for %4</source>
        <translation>bank：账户 %1 属于 %2，不能更改；请为 %4 另开一个账号为 %3 的账户</translation>
    </message>
    <message>
        <source>bank: %1 already has another account with the number %2 at %3: %4</source>
        <translation>bank：%1 在 %3 已有另一个账号为 %2 的账户：%4</translation>
    </message>
    <message>
        <source>lines: at most %1</source>
        <translation>lines：最多 %1 行</translation>
    </message>
    <message>
        <source>alone, bank, state, floor_minor, ceiling_minor, day_limit_minor, limit_minor, aliases: specify at least one setting</source>
        <translation>alone、bank、state、floor_minor、ceiling_minor、day_limit_minor、limit_minor、aliases：请至少指定一项设置</translation>
    </message>
    <message>
        <source>reason: required for this account change</source>
        <translation>reason：此账户变更必须填写原因</translation>
    </message>
    <message>
        <source>the transfer of the balance to %2 is held for review, so account %1 stays in the closing state. Close it again after the release, or unfreeze it to cancel the transfer</source>
        <translation>转往 %2 的余额正在等待审核，因此账户 %1 仍处于销户中。请在放行后再次销户，或解冻账户以取消转出</translation>
    </message>
    <message>
        <source>account %1 is already closed</source>
        <translation>账户 %1 已销户</translation>
    </message>
    <message>
        <source>account %1 is overdrawn by %2; repay that before closing it</source>
        <translation>账户 %1 透支 %2；请先还清再销户</translation>
    </message>
    <message>
        <source>account %1 has a minimum balance of %2; set that to 0 before closing it</source>
        <translation>账户 %1 的最低余额为 %2；销户前请先将其设为 0</translation>
    </message>
    <message>
        <source>the bank does not permit the transfer of the balance to %1</source>
        <translation>银行不允许将余额转入 %1</translation>
    </message>
    <message>
        <source>account %1 cannot receive its own balance; specify another account</source>
        <translation>账户 %1 不能接收自己的余额；请指定其他账户</translation>
    </message>
    <message>
        <source>account %1 is in %2, but %3 is in %4</source>
        <translation>账户 %1 的币种是 %2，而 %3 的币种是 %4</translation>
    </message>
    <message>
        <source>account %1 is %2 and cannot receive payments</source>
        <translation>账户 %1 状态为“%2”，不能收款</translation>
    </message>
    <message>
        <source>account %1 would exceed its maximum balance of %2</source>
        <translation>账户 %1 将超过其余额上限 %2</translation>
    </message>
    <message>
        <source>account %1 has a balance of %2; specify an account to transfer it to</source>
        <translation>账户 %1 尚有余额 %2；请指定转入账户</translation>
    </message>
    <message>
        <source>permission denied: transferring the remaining balance requires the submit permission</source>
        <translation>权限不足：转出剩余余额需要 submit 权限</translation>
    </message>
    <message>
        <source>the remaining balance could not be transferred to %1: %2; the account stays in the closing state and accepts no other payments</source>
        <translation>余额未能转入 %1：%2；账户仍处于销户中，不接受其他支付</translation>
    </message>
    <message>
        <source>account %1 is closing and accepts no new payments. %2. Close it again when those payments have finished</source>
        <translation>账户 %1 正在销户，不接受新的支付。%2。请在这些支付结束后再次销户</translation>
    </message>
    <message>
        <source>In progress: %1</source>
        <translation>进行中：%1</translation>
    </message>
    <message>
        <source>the closing of the account was abandoned</source>
        <translation>已放弃销户</translation>
    </message>
    <message>
        <source>The transfer of its balance has not finished</source>
        <translation>其余额转出尚未完成</translation>
    </message>
    <message>
        <source>the payment cannot be cancelled, because %1; nothing was done</source>
        <translation>无法取消该支付，因为%1；未执行任何操作</translation>
    </message>
    <message>
        <source>reason: required to cancel a payment</source>
        <translation>reason：取消支付时必填</translation>
    </message>
    <message>
        <source>no new attempt can be paid, even if the request is declined; %1</source>
        <translation>即使请求被驳回，新的尝试也不会再被支付；%1</translation>
    </message>
    <message>
        <source>no new attempt can be paid, but %1</source>
        <translation>新的尝试不会再被支付，但%1</translation>
    </message>
    <message>
        <source>done: the payment is cancelled, and its attempt has aborted</source>
        <translation>已完成：支付已取消，其尝试已中止</translation>
    </message>
    <message>
        <source>it is too late to cancel the payment, because its attempt %1 has paid</source>
        <translation>已来不及取消该支付，因为其尝试 %1 已完成支付</translation>
    </message>
    <message>
        <source>no new attempt can be paid, but the attempt %1 may still commit</source>
        <translation>新的尝试不会再被支付，但尝试 %1 仍可能提交</translation>
    </message>
    <message>
        <source>after_rollback: the payment is still scheduled, so say whether it is cancelled or may be tried again; nothing was done</source>
        <translation>after_rollback：该支付仍处于预约状态，请说明是取消还是允许再次尝试；未执行任何操作</translation>
    </message>
    <message>
        <source>done: the case has closed by itself</source>
        <translation>已完成：该案件已自动结案</translation>
    </message>
    <message>
        <source>%1 has already chosen to %2</source>
        <translation>%1 已选择%2</translation>
    </message>
    <message>
        <source>the branches of an XA transaction are resolved one by one</source>
        <translation>XA 事务的分支须逐个处置</translation>
    </message>
    <message>
        <source>The case has closed by itself with this result.</source>
        <translation>该案件已按此结果自动结案。</translation>
    </message>
    <message>
        <source>the case is already closed with this result</source>
        <translation>已按此结果结案</translation>
    </message>
    <message>
        <source>every branch already has this outcome</source>
        <translation>所有分支均已是该结果</translation>
    </message>
    <message>
        <source>the attempt %1 has also paid this key; close this one as unpaid</source>
        <translation>尝试 %1 也已用该幂等键完成支付；请将本次尝试按未支付结案</translation>
    </message>
    <message>
        <source>reason: required to close a case</source>
        <translation>原因：结案时必须填写</translation>
    </message>
    <message>
        <source>reason: required for a forced outcome</source>
        <translation>reason：强制结果必须填写原因</translation>
    </message>
    <message>
        <source>another action on this payment is in progress; check its state, then try again</source>
        <translation>此支付上有另一个操作正在进行；请查看其状态后重试</translation>
    </message>
    <message>
        <source>the evidence has changed, and the outcome would now have to be forced; review it again</source>
        <translation>证据已变化，现在只能强制该结果；请重新查看</translation>
    </message>
    <message>
        <source>action: required</source>
        <translation>action：必填</translation>
    </message>
    <message>
        <source>informed: allowed only in a note without a comment, or as one sentence with a forced outcome</source>
        <translation>informed：只能用于不带评论的备注，或作为一句话用于强制结果</translation>
    </message>
    <message>
        <source>pay file</source>
        <translation>提交支付文件</translation>
    </message>
    <message>
        <source>look_again_ns: allowed only with a note, a claim or a release</source>
        <translation>look_again_ns：只能与备注、认领或取消认领一起使用</translation>
    </message>
    <message>
        <source>look_again_ns: invalid reminder time</source>
        <translation>look_again_ns：提醒时间无效</translation>
    </message>
    <message>
        <source>reason: a note must not be empty</source>
        <translation>reason：备注不能为空</translation>
    </message>
    <message>
        <source>after_rollback: it must be a known value, and is allowed only with an abort or a rollback</source>
        <translation>after_rollback：必须是已知的值，且只能用于中止或回滚</translation>
    </message>
    <message>
        <source>the cluster is busy and the payment's state may be out of date; try again in a moment</source>
        <translation>集群繁忙，该支付的状态可能不是最新的；请稍后重试</translation>
    </message>
    <message>
        <source>this payment has no approval request</source>
        <translation>此支付没有审批请求</translation>
    </message>
    <message>
        <source>done: logged at %1</source>
        <translation>完成：已在 %1 记录</translation>
    </message>
    <message>
        <source>this payment has no transaction; it accepts a note, but no claim, reminder or outcome</source>
        <translation>这笔支付没有事务；可以添加备注，但不能认领、设置提醒或指定结果</translation>
    </message>
    <message>
        <source>no participant has the account %1</source>
        <translation>没有参与者有账户 %1</translation>
    </message>
    <message>
        <source>application.accounts: %1 is not a current account or a wallet</source>
        <translation>application.accounts：%1 不是活期账户或钱包</translation>
    </message>
    <message>
        <source>application.accounts: %1 is in %2, but the limits are in %3</source>
        <translation>application.accounts：%1 的币种是 %2，而限额的币种是 %3</translation>
    </message>
    <message>
        <source>it is unknown whether earlier payments have keys that begin with %1, because %2; try again, or adopt any such payments with --adopt</source>
        <translation>无法确定是否已有支付的幂等键以 %1 开头，因为%2；请重试，或用 --adopt 接管此类支付</translation>
    </message>
    <message>
        <source>earlier payments have keys that begin with %1; choose another name, or give them to this application with --adopt</source>
        <translation>已有支付的幂等键以 %1 开头；请另选名称，或用 --adopt 将这些支付交给此应用</translation>
    </message>
    <message>
        <source>remove application %1</source>
        <translation>移除应用 %1</translation>
    </message>
    <message>
        <source>new token for application %1</source>
        <translation>为应用 %1 签发新令牌</translation>
    </message>
    <message>
        <source>set application %1: %2</source>
        <translation>设置应用 %1：%2</translation>
    </message>
    <message>
        <source>add application %1 and adopt its keys: %2</source>
        <translation>添加应用 %1 并接管其幂等键：%2</translation>
    </message>
    <message>
        <source>add application %1: %2</source>
        <translation>添加应用 %1：%2</translation>
    </message>
    <message>
        <source>pays</source>
        <translation>付款</translation>
    </message>
    <message>
        <source>collects</source>
        <translation>收款</translation>
    </message>
    <message>
        <source>%1 a payment</source>
        <translation>每笔 %1</translation>
    </message>
    <message>
        <source>%1 a day</source>
        <translation>每日 %1</translation>
    </message>
    <message>
        <source>%1 calls a second</source>
        <translation>每秒 %1 次调用</translation>
    </message>
    <message>
        <source>change: required</source>
        <translation>change：必填</translation>
    </message>
    <message>
        <source>forget the forced outcome at %1</source>
        <translation>清除 %1 上的强制结果</translation>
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
        <source>the cluster owner</source>
        <translation>集群所有者</translation>
    </message>
    <message>
        <source>none (no user has the approve permission)</source>
        <translation>无（没有用户拥有批准权限）</translation>
    </message>
    <message>
        <source>you under another name (for practice)</source>
        <translation>您本人使用其他名称（仅供演练）</translation>
    </message>
    <message>
        <source>the cluster owner under another name</source>
        <translation>集群所有者使用其他名称</translation>
    </message>
    <message>
        <source>%1, or %2</source>
        <translation>%1，或%2</translation>
    </message>
    <message>
        <source>approvers: %1</source>
        <translation>审批人：%1</translation>
    </message>
    <message>
        <source>done: request declined; the case is still open</source>
        <translation>完成：请求已拒绝；尚未结案</translation>
    </message>
    <message>
        <source>done: request withdrawn</source>
        <translation>完成：请求已撤回</translation>
    </message>
    <message>
        <source>done: request declined; no outcome was forced</source>
        <translation>完成：请求已驳回；未强制任何结果</translation>
    </message>
    <message>
        <source>you already requested this at %1; %2</source>
        <translation>您已于 %1 提交此请求；%2</translation>
    </message>
    <message>
        <source>%1 requested approval to %2 at %3; that request must be approved or declined first</source>
        <translation>%1 已于 %3 提交审批请求（%2）；须先批准或驳回该请求</translation>
    </message>
    <message>
        <source>the request is made: %1 of more than %2 requires four-eyes approval; %3. The request expires if any of these facts changes: %4</source>
        <translation>审批请求已提交：金额超过 %2 时，%1需要双人审批；%3。以下任一事实变化时，请求即过期：%4</translation>
    </message>
    <message>
        <source>closing a payment</source>
        <translation>支付结案</translation>
    </message>
    <message>
        <source>forgetting a forced outcome</source>
        <translation>清除强制结果</translation>
    </message>
    <message>
        <source>done: the request was approved</source>
        <translation>完成：请求已批准</translation>
    </message>
    <message>
        <source>not carried out: superseded by a request from %1 to %2</source>
        <translation>未执行：已被 %1 的新请求（%2）取代</translation>
    </message>
    <message>
        <source>the request is logged but not visible yet; try again</source>
        <translation>请求已记录，但暂时还查询不到；请重试</translation>
    </message>
    <message>
        <source>done: approved by %1</source>
        <translation>完成：已由 %1 批准</translation>
    </message>
    <message>
        <source>approved by %1, but not carried out; submit a new request if it is still needed</source>
        <translation>已由 %1 批准，但未执行；如仍需要，请重新提交请求</translation>
    </message>
    <message>
        <source>not carried out: %1 withdrew the request</source>
        <translation>未执行：%1 已撤回请求</translation>
    </message>
    <message>
        <source>not carried out: %1 declined the request: %2</source>
        <translation>未执行：%1 已驳回请求：%2</translation>
    </message>
    <message>
        <source>not carried out: the request expired because the evidence changed: %1</source>
        <translation>未执行：证据已变化，请求已过期：%1</translation>
    </message>
    <message>
        <source>the request is made and is awaiting approval; %1</source>
        <translation>审批请求已提交，正在等待审批；%1</translation>
    </message>
    <message>
        <source>the request has changed: %1 requested approval to %2 at %3; review it again</source>
        <translation>请求已变更：%1 于 %3 提交了新请求（%2）；请重新审核</translation>
    </message>
    <message>
        <source>%1 already withdrew the request at %2</source>
        <translation>%1 已于 %2 撤回该请求</translation>
    </message>
    <message>
        <source>%1 already approved the request at %2</source>
        <translation>%1 已于 %2 批准该请求</translation>
    </message>
    <message>
        <source>%1 already declined the request at %2</source>
        <translation>%1 已于 %2 驳回该请求</translation>
    </message>
    <message>
        <source>you cannot approve your own request; approvers: %1</source>
        <translation>不能批准自己的请求；审批人：%1</translation>
    </message>
    <message>
        <source>not carried out: the request expired because the evidence changed: %1; review the payment, and submit a new request if it is still needed</source>
        <translation>未执行：证据已变化，请求已过期：%1；请重新查看该支付，如仍需要，请重新提交请求</translation>
    </message>
    <message>
        <source>approved, but not carried out: %1; submit a new request if it is still needed</source>
        <translation>已批准，但未执行：%1；如仍需要，请重新提交请求</translation>
    </message>
    <message>
        <source>%1, as requested by %2</source>
        <translation>%1（由 %2 发起）</translation>
    </message>
    <message>
        <source>only an approver can decline the request from %1; approvers: %2</source>
        <translation>只有审批人才能驳回 %1 的请求；审批人：%2</translation>
    </message>
    <message>
        <source>reason: required to decline the request from %1</source>
        <translation>reason：驳回 %1 的请求必须填写原因</translation>
    </message>
    <message>
        <source>no payment has the idempotency key "%1"</source>
        <translation>没有幂等键为“%1”的支付</translation>
    </message>
    <message>
        <source>%1, but %2; try again in a few seconds</source>
        <translation>%1，但%2；请过几秒再试</translation>
    </message>
    <message>
        <source>"%1" cannot be cancelled, because %2; nothing was done</source>
        <translation>无法取消“%1”，因为%2；未执行任何操作</translation>
    </message>
    <message>
        <source>%1 No later payment of the series will be made.</source>
        <translation>%1该系列的后续支付都不会执行。</translation>
    </message>
    <message>
        <source>%1 The later payments are not cancelled.</source>
        <translation>%1后续支付未被取消。</translation>
    </message>
    <message>
        <source>cancel %1 payments</source>
        <translation>取消 %1 笔支付</translation>
    </message>
    <message>
        <source>payments: specify between 1 and %1 idempotency keys</source>
        <translation>payments：请指定 1 到 %1 个幂等键</translation>
    </message>
    <message>
        <source>the differences cannot be read now, because %1</source>
        <translation>暂时无法读取差异，原因：%1</translation>
    </message>
    <message>
        <source>result.opened: a difference has an invalid day, amount or kind</source>
        <translation>result.opened：某项差异的日期、金额或类型无效</translation>
    </message>
    <message>
        <source>one request can have at most %1 differences</source>
        <translation>一个请求最多包含 %1 项差异</translation>
    </message>
    <message>
        <source>difference '%1' not found</source>
        <translation>未找到差异“%1”</translation>
    </message>
    <message>
        <source>statement %1 of %2: differences opened: %3, closed: %4</source>
        <translation>%2 的对账单 %1：新增差异 %3 项，关闭 %4 项</translation>
    </message>
    <message>
        <source>a difference and a reason are required</source>
        <translation>必须指定差异和原因</translation>
    </message>
    <message>
        <source>difference %1 was already closed by %2</source>
        <translation>差异 %1 已由 %2 关闭</translation>
    </message>
    <message>
        <source>resolve difference %1</source>
        <translation>处理差异 %1</translation>
    </message>
    <message>
        <source>resolve %1 differences</source>
        <translation>处理 %1 项差异</translation>
    </message>
    <message>
        <source>node %1 went down while logging this action, which may or may not be recorded; start the node, then try again</source>
        <translation>节点 %1 在记录此操作时宕机，无法确定是否已记录；请启动该节点后重试</translation>
    </message>
    <message>
        <source>node %1 is unreachable and may have logged this action; try again when it is reachable</source>
        <translation>节点 %1 不可达，且可能已记录此操作；请在其恢复可达后重试</translation>
    </message>
    <message>
        <source>idempotency_key: already used for another action on this payment, "%1" by %2; use a new key for each action</source>
        <translation>idempotency_key：已用于 %2 对这笔支付的另一个操作“%1”；每个操作请使用新的键</translation>
    </message>
    <message>
        <source>%1; %2 aborted it %3 before you</source>
        <translation>%1；%2 已比您早 %3将其中止</translation>
    </message>
    <message>
        <source>%1; %2 forced COMMIT %3 before you</source>
        <translation>%1；%2 已比您早 %3强制 COMMIT</translation>
    </message>
    <message>
        <source>%1; %2 forced ROLLBACK %3 before you</source>
        <translation>%1；%2 已比您早 %3强制 ROLLBACK</translation>
    </message>
    <message>
        <source>%1; %2 issued forget %3 before you</source>
        <translation>%1；%2 已比您早 %3将其清除</translation>
    </message>
    <message>
        <source>%1; %2 retried it %3 before you</source>
        <translation>%1；%2 已比您早 %3重试</translation>
    </message>
    <message>
        <source>%1; %2 requested a NO vote %3 before you</source>
        <translation>%1；%2 已比您早 %3要求投 NO</translation>
    </message>
    <message>
        <source>%1; %2 compensated it %3 before you</source>
        <translation>%1；%2 已比您早 %3完成补偿</translation>
    </message>
    <message>
        <source>%1; %2 delivered the decision %3 before you</source>
        <translation>%1；%2 已比您早 %3送达决定</translation>
    </message>
    <message>
        <source>%1; the last action on it was "%2" by %3</source>
        <translation>%1；最近一次操作是 %3 的“%2”</translation>
    </message>
    <message>
        <source>node %1 accepted the action but has not responded; check the result before retrying</source>
        <translation>节点 %1 已受理操作但尚未响应；重试前请先查看结果</translation>
    </message>
    <message>
        <source>%1; the evidence was incomplete: %2</source>
        <translation>%1；证据不完整：%2</translation>
    </message>
    <message>
        <source>the cluster is busy and the payment's state may be out of date</source>
        <translation>集群繁忙，这笔支付的状态可能已过时</translation>
    </message>
    <message>
        <source>the forced outcome agrees with the decision</source>
        <translation>强制结果与决定一致</translation>
    </message>
    <message>
        <source>the safe way is no longer available, and nothing was forced</source>
        <translation>安全方式已不可用，未强制任何结果</translation>
    </message>
    <message>
        <source>A step failed, and will be tried again: %1</source>
        <translation>有一步失败，将会重试：%1</translation>
    </message>
    <message>
        <source>stopped because %1; %2</source>
        <translation>已停止，因为%1；%2</translation>
    </message>
    <message>
        <source>this invitation was already used; ask for a new one, which also revokes the token that it gave</source>
        <translation>此邀请已被使用；请索取新的邀请，用此邀请换得的令牌将同时失效</translation>
    </message>
    <message>
        <source>this invitation expired on %1; ask for a new one</source>
        <translation>此邀请已于 %1 过期；请索取新的邀请</translation>
    </message>
    <message>
        <source>this invitation is not valid; its user may have been removed, or given a new token or invitation</source>
        <translation>此邀请无效；该用户可能已被移除，或已获得新的令牌或邀请</translation>
    </message>
    <message>
        <source>token: must be a new random number of 64 lower-case hexadecimal digits</source>
        <translation>token：须为新的随机数，由 64 位小写十六进制数字组成</translation>
    </message>
    <message>
        <source>the loan was cancelled, and the interest of this instalment is written off</source>
        <translation>贷款已取消，本期利息已核销</translation>
    </message>
    <message>
        <source>no loan "%1" has been paid out; `indoubtctl loan list` shows all loans</source>
        <translation>没有已发放的贷款“%1”；`indoubtctl loan list` 可列出所有贷款</translation>
    </message>
    <message>
        <source>the balance of %1 differs from the loan's schedule. If an instalment is being paid, try again; if one was forced, cancel the loan first</source>
        <translation>%1 的余额与还款计划不符。如有分期正在支付，请重试；如有分期被强制处理，请先取消贷款</translation>
    </message>
    <message>
        <source>the loan was not paid off: %1</source>
        <translation>贷款未结清：%1</translation>
    </message>
    <message>
        <source>it is not known yet whether the loan was paid off; it is safe to try again</source>
        <translation>尚不知道贷款是否已结清；可以安全地重试</translation>
    </message>
    <message>
        <source>the loan was paid off</source>
        <translation>贷款已结清</translation>
    </message>
    <message>
        <source>paying off the loan now costs %1; nothing was paid</source>
        <translation>现在结清贷款需要 %1；未支付任何款项</translation>
    </message>
    <message>
        <source>account %1 still owes %2 on the loan %3; pay the loan off first</source>
        <translation>账户 %1 在贷款 %3 上仍欠 %2；请先结清贷款</translation>
    </message>
    <message>
        <source>account %1 still owes %2 of variation margin for %3; repeat that margin run first</source>
        <translation>账户 %1 仍欠 %3 的变动保证金 %2；请先重新执行该日的保证金结算</translation>
    </message>
    <message>
        <source>faults cannot be injected in the environment '%1'; use a sandbox or drill environment</source>
        <translation>在“%1”环境中不能注入故障；请使用沙箱或演练环境</translation>
    </message>
    <message>
        <source>action: must be start, stop, crash, restart, pause, drain or resume</source>
        <translation>action：应为 start、stop、crash、restart、pause、drain 或 resume</translation>
    </message>
    <message>
        <source>node: %1 is a coordinator; only a bank can be drained</source>
        <translation>node：%1 是协调者；只有银行可以排空</translation>
    </message>
    <message>
        <source>idempotency_key: already used for another request; use a new key for each request</source>
        <translation>idempotency_key：已用于另一个请求；每个请求请使用新的键</translation>
    </message>
    <message>
        <source>node %1 is not in this cluster; %2</source>
        <translation>节点 %1 不在本集群中；%2</translation>
    </message>
    <message>
        <source>node %1 on host %2 is unreachable and may still be running: %3</source>
        <translation>主机 %2 上的节点 %1 不可达，且可能仍在运行：%3</translation>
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
        <source>branch %1 of the payment is read-only: %2</source>
        <translation>该支付的分支 %1 是只读分支：%2</translation>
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
        <source>branch %1 was forced to %2 and has been forgotten; no action is needed at %1, and the earlier actions remain in its log</source>
        <translation>分支 %1 已被强制 %2 并已清除；%1 无需任何操作，此前的操作保留在其日志中</translation>
    </message>
    <message>
        <source>the heuristic damage at %1 is already compensated; no action is needed there</source>
        <translation>%1 的启发式不一致已补偿；该节点无需任何操作</translation>
    </message>
    <message>
        <source>the payment is already %1; no action is needed at %2</source>
        <translation>该支付%1；%2 无需任何操作</translation>
    </message>
    <message>
        <source>branch %1 has already %2; no action is needed at %1</source>
        <translation>分支 %1 %2；%1 无需任何操作</translation>
    </message>
    <message>
        <source>the payment is already %1; there is nothing to abort</source>
        <translation>该支付%1；无需中止</translation>
    </message>
    <message>
        <source>the decision is COMMIT (record %1 at %2), so the payment can no longer be aborted; `tx deliver` delivers the decision to every in-doubt branch without forcing an outcome</source>
        <translation>决定为 COMMIT（%2 的记录 %1），无法再中止；`tx deliver` 可将该决定送达所有存疑分支，不会强制结果</translation>
    </message>
    <message>
        <source>the decision is already ABORT (record %1 at %2); `tx deliver` delivers it to every in-doubt branch without forcing an outcome</source>
        <translation>决定已是 ABORT（%2 的记录 %1）；`tx deliver` 可将该决定送达所有存疑分支，不会强制结果</translation>
    </message>
    <message>
        <source>only the coordinator can abort, and only while it is collecting votes; it may already have decided. If it stays unavailable, resolve each in-doubt branch separately, with a reason</source>
        <translation>只有协调者可以中止，且只能在收集投票期间；它可能已作出决定。如果它持续不可用，可逐个处置存疑分支并填写原因</translation>
    </message>
    <message>
        <source>branch: specify the branch that was forced against the decision; the compensation is booked there</source>
        <translation>branch：请指定强制结果与决定不一致的分支；补偿将在该分支入账</translation>
    </message>
    <message>
        <source>the branch at %1 was not forced: there is nothing to compensate</source>
        <translation>%1 的分支未被强制：无需补偿</translation>
    </message>
    <message>
        <source>reason: required to compensate the forced branch %1</source>
        <translation>reason：补偿被强制的分支 %1 必须填写原因</translation>
    </message>
    <message>
        <source>the action runs on the node that owns the branch</source>
        <translation>该操作须在分支所在的节点上执行</translation>
    </message>
    <message>
        <source>branch: %1 is not a participant in payment %2</source>
        <translation>branch：%1 不是支付 %2 的参与者</translation>
    </message>
    <message>
        <source>it has no funds on hold, so there is nothing to force</source>
        <translation>它没有冻结资金，无需强制结果</translation>
    </message>
    <message>
        <source>no branch of the payment is in doubt; there is nothing to force</source>
        <translation>该支付没有存疑分支；无需强制结果</translation>
    </message>
    <message>
        <source>reason: required (--reason) to forget a forced outcome that contradicts the decision; state how it was compensated, for example</source>
        <translation>reason：清除与决定不一致的强制结果必须填写原因（--reason），例如补偿方式</translation>
    </message>
    <message>
        <source>the payment has no remaining forced branch; there is nothing to forget</source>
        <translation>该支付没有尚未清除的强制分支；无需清除</translation>
    </message>
    <message>
        <source>its NO vote would not determine the outcome; choose a branch that moves money, or abort at the coordinator</source>
        <translation>它投 NO 不能确定结果；请选择有资金变动的分支，或在协调者处中止</translation>
    </message>
    <message>
        <source>every branch that moves money has already voted; it is too late for a NO vote</source>
        <translation>所有有资金变动的分支都已投票；已无法再投 NO</translation>
    </message>
    <message>
        <source>branch %1 was forced against the decision, and a delivery does not correct that; `tx compensate` does</source>
        <translation>分支 %1 的强制结果与决定相反，送达决定无法纠正；请使用 `tx compensate`</translation>
    </message>
    <message>
        <source>it may have decided, but no decision record has been received</source>
        <translation>它可能已作出决定，但尚未收到决定记录</translation>
    </message>
    <message>
        <source>no decision record for this payment was found on disk, so there is no decision to deliver</source>
        <translation>未找到这笔支付已落盘的决定记录，因此没有可送达的决定</translation>
    </message>
    <message>
        <source>no branch of the payment is in doubt; all branches have the decision</source>
        <translation>该支付没有存疑分支；所有分支都已收到决定</translation>
    </message>
    <message>
        <source>the payment is already %1; there is nothing to retry</source>
        <translation>该支付%1；无需重试</translation>
    </message>
    <message>
        <source>there is nothing to retry: no branch is in doubt, and no decision is being delivered</source>
        <translation>无需重试：没有存疑分支，也没有正在送达的决定</translation>
    </message>
    <message>
        <source>done: the outcome is %1. The result at %2 is now heuristic damage and can be compensated</source>
        <translation>完成：以 %1 为准。%2 的结果现为启发式不一致，可以补偿</translation>
    </message>
    <message>
        <source>done: aborted by %1</source>
        <translation>完成：已由 %1 中止</translation>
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
        <source>done: retried at %1</source>
        <translation>完成：已在 %1 重试</translation>
    </message>
    <message>
        <source>done: %1 has logged a NO vote</source>
        <translation>完成：%1 已投 NO 并落盘</translation>
    </message>
    <message>
        <source>done: the logged decision was delivered to %1</source>
        <translation>完成：已将日志中的决定送达 %1</translation>
    </message>
    <message>
        <source>done: compensated the heuristic damage at %1</source>
        <translation>完成：已补偿 %1 的启发式不一致</translation>
    </message>
    <message>
        <source>the approval threshold is %1 instead of %2</source>
        <translation>审批阈值是 %1 而不是 %2</translation>
    </message>
    <message>
        <source>%1 has "%2" instead of "%3"</source>
        <translation>%1 的设置是“%2”而不是“%3”</translation>
    </message>
    <message>
        <source>only the owner's token works until users are added again</source>
        <translation>在重新添加用户之前，只有所有者的令牌有效</translation>
    </message>
    <message>
        <source>the tokens of %1 work again</source>
        <translation>%1 的令牌恢复有效</translation>
    </message>
    <message>
        <source>%1; the audit log shows the removal of %2, which you must repeat</source>
        <translation>%1；审计日志显示 %2 已被移除，您必须再次移除</translation>
    </message>
    <message>
        <source>%1; the file may have a revoked token for %2, which you must rotate</source>
        <translation>%1；该文件可能含有 %2 已吊销的令牌，您必须轮换</translation>
    </message>
    <message>
        <source>%1; the audit log is incomplete, so it may lack a change or the removal of %2</source>
        <translation>%1；审计日志不完整，可能缺少对 %2 的更改或移除记录</translation>
    </message>
    <message>
        <source>payments continue without the risk rules and block lists that this file lacks</source>
        <translation>支付继续进行，但此文件缺少的风控规则和黑名单不再生效</translation>
    </message>
    <message>
        <source>payments continue without the types and fees that this file lacks</source>
        <translation>支付继续进行，但此文件缺少的类型和费用不再生效</translation>
    </message>
    <message>
        <source>the event feed continues with this key, and consumers must rebuild their books</source>
        <translation>事件流将使用此密钥继续，消费者必须重建账簿</translation>
    </message>
    <message>
        <source>scheduled payments continue, and their days begin in this time zone</source>
        <translation>预约支付继续进行，其日期按此时区计算</translation>
    </message>
    <message>
        <source>%1 stays as it is, without the changes that it lacks</source>
        <translation>%1 保持现状，缺少的更改不会恢复</translation>
    </message>
    <message>
        <source>%1 takes new payments again, without the freezes and limits that it may lack</source>
        <translation>%1 重新受理新支付，但可能缺少的冻结和限额不再生效</translation>
    </message>
    <message>
        <source>the scheduled payments continue, including any whose cancellation was lost</source>
        <translation>预约支付继续进行，包括取消记录已丢失的支付</translation>
    </message>
    <message>
        <source>the scheduled payments of the backup continue, including any that were cancelled after it</source>
        <translation>备份中的预约支付继续进行，包括备份之后已取消的支付</translation>
    </message>
    <message>
        <source>this payment continues, even if external accounts have already booked it</source>
        <translation>此支付继续进行，即使外部账户已将其入账</translation>
    </message>
    <message>
        <source>the correction is booked, and the dismissed payment no longer stops settlement</source>
        <translation>更正入账，未补偿即清除的支付不再阻止结算</translation>
    </message>
    <message>
        <source>the machine's date counts as right, so whatever is due by then is paid or expires</source>
        <translation>机器日期被视为正确，截至该日期到期的款项将被支付或过期</translation>
    </message>
    <message>
        <source>the balances stay as they are, and `indoubtctl log verify` no longer fails because of them</source>
        <translation>余额保持不变，`indoubtctl log verify` 不再因此失败</translation>
    </message>
    <message>
        <source>the payments are added to the positions or count as settled elsewhere, as you choose; the choice is final</source>
        <translation>按您的选择，这些支付将计入头寸或视为已在别处结算；该选择不可更改</translation>
    </message>
    <message>
        <source>%1; the file lacks changes that you must repeat: %2</source>
        <translation>%1；该文件缺少以下更改，必须重新执行：%2</translation>
    </message>
    <message>
        <source>%1; the file lacks %2, whom you must add again</source>
        <translation>%1；该文件缺少 %2，必须重新添加</translation>
    </message>
    <message>
        <source>%1 has lost records, and its accounts, freezes and limits may be incomplete, because %2</source>
        <translation>%1 丢失了记录，其账户、冻结和限额可能不完整，因为%2</translation>
    </message>
    <message>
        <source>new payments with %1</source>
        <translation>涉及 %1 的新支付</translation>
    </message>
    <message>
        <source>compare `indoubtctl account list` with your own records, and repeat the changes that are missing</source>
        <translation>将 `indoubtctl account list` 与您自己的记录核对，并重做缺失的更改</translation>
    </message>
    <message>
        <source>%1 has lost records, and cannot read the copies of its freezes and limits yet</source>
        <translation>%1 丢失了记录，且尚无法读取其冻结和限额的副本</translation>
    </message>
    <message>
        <source>start the nodes that are down; this item then ends by itself</source>
        <translation>启动已宕机的节点；此事项随后会自行结束</translation>
    </message>
    <message>
        <source>%1 may have lost cancellations and scheduled payments: %2</source>
        <translation>%1 可能丢失了取消操作和预约支付：%2</translation>
    </message>
    <message>
        <source>the scheduled payments that %1 still has</source>
        <translation>%1 仍保存的预约支付</translation>
    </message>
    <message>
        <source>repeat the cancellations, and submit the missing payments again</source>
        <translation>重做取消操作，并重新提交缺失的支付</translation>
    </message>
    <message>
        <source>the cluster was restored from a backup of %1, and lacks all later changes</source>
        <translation>集群已从 %1 的备份还原，缺少此后的所有更改</translation>
    </message>
    <message>
        <source>the scheduled payments of the backup</source>
        <translation>备份中的预约支付</translation>
    </message>
    <message>
        <source>repeat the cancellations, freezes and changes to users that were made since then</source>
        <translation>重做此后进行的取消、冻结和用户更改</translation>
    </message>
    <message>
        <source>this cluster is a restored copy as of %1, which lacks all later changes and pays nothing</source>
        <translation>此集群是截至 %1 的恢复副本，缺少此后的所有更改，且不执行任何支付</translation>
    </message>
    <message>
        <source>all payments, expiries and settlement</source>
        <translation>所有支付、到期处理和结算</translation>
    </message>
    <message>
        <source>stop the original permanently, and %1</source>
        <translation>永久停止原集群，并%1</translation>
    </message>
    <message>
        <source>this copy makes payments and can be chosen automatically; the scheduled payments of the backup continue, including any that were cancelled after it</source>
        <translation>此副本开始执行支付，并可被自动选中；备份中的预约支付继续执行，包括备份之后已取消的支付</translation>
    </message>
    <message>
        <source>external accounts may have booked this payment after the backup of %1</source>
        <translation>外部账户可能在 %1 的备份之后已将这笔支付入账</translation>
    </message>
    <message>
        <source>this payment</source>
        <translation>这笔支付</translation>
    </message>
    <message>
        <source>look for it in those accounts, and cancel it if it is there</source>
        <translation>在这些账户中查找它，如已入账则将其取消</translation>
    </message>
    <message>
        <source>expiries, scheduled payments, standing orders and instalments</source>
        <translation>过期处理、预约支付、定期支付和分期还款</translation>
    </message>
    <message>
        <source>today counts as %1: due payments start, except those that are held for review, and what is overdue expires</source>
        <translation>今天按 %1 计：到期的支付开始（待审核的除外），已逾期的则过期</translation>
    </message>
    <message>
        <source>put the right file back, or repeat the changes that it lacks</source>
        <translation>放回正确的文件，或重做它缺少的更改</translation>
    </message>
    <message>
        <source>payments that the risk rules apply to</source>
        <translation>适用风险规则的支付</translation>
    </message>
    <message>
        <source>put the right file back, or load it with `indoubtctl risk load`</source>
        <translation>放回正确的文件，或用 `indoubtctl risk load` 加载</translation>
    </message>
    <message>
        <source>payments that have a type</source>
        <translation>指定了类型的支付</translation>
    </message>
    <message>
        <source>put the right file back, or load it with `indoubtctl type load`</source>
        <translation>放回正确的文件，或用 `indoubtctl type load` 加载</translation>
    </message>
    <message>
        <source>every token but the owner's</source>
        <translation>所有者令牌以外的所有令牌</translation>
    </message>
    <message>
        <source>the event feed</source>
        <translation>事件流</translation>
    </message>
    <message>
        <source>put the right file back; with this one, consumers must rebuild their books</source>
        <translation>放回正确的文件；若使用当前文件，消费方必须重建账簿</translation>
    </message>
    <message>
        <source>restart the cluster with --%1 and the right value</source>
        <translation>使用 --%1 和正确的值重启集群</translation>
    </message>
    <message>
        <source>a recovery needs a review: %1 (open items: %2)</source>
        <translation>恢复情况需要复核：%1（待复核事项：%2 项）</translation>
    </message>
    <message>
        <source>%1. No alert rule can fire until %2 is repaired or removed</source>
        <translation>%1。在修复或移除 %2 之前，告警规则不会触发</translation>
    </message>
    <message>
        <source>the file restored was deleted</source>
        <translation>文件 restored 已被删除</translation>
    </message>
    <message>
        <source>reason: required to accept a recovery</source>
        <translation>reason：接受恢复结果时必须填写</translation>
    </message>
    <message>
        <source>"%1" is not an open item; `indoubtctl recovery show` lists them</source>
        <translation>“%1”不是待复核事项；`indoubtctl recovery show` 会列出这些事项</translation>
    </message>
    <message>
        <source>%1 (already accepted: %2)</source>
        <translation>%1（已接受：%2）</translation>
    </message>
    <message>
        <source>%1; start the nodes that are down</source>
        <translation>%1；请启动已宕机的节点</translation>
    </message>
    <message>
        <source>accept recovery: %1</source>
        <translation>接受恢复结果：%1</translation>
    </message>
    <message>
        <source>%1 has just claimed it; to take it over, claim it again in a moment</source>
        <translation>%1 刚刚认领了该支付；如需接管，请稍后再次认领</translation>
    </message>
    <message>
        <source>the payment is not claimed: there is nothing to release</source>
        <translation>该支付未被认领：无需取消认领</translation>
    </message>
    <message>
        <source>only %1, who claimed it, can release it; to take it over, claim it</source>
        <translation>只有认领人 %1 可以取消认领；如需接管，请认领该支付</translation>
    </message>
    <message>
        <source>look_again_ns: the reminder time must be in the future</source>
        <translation>look_again_ns：提醒时间必须晚于当前时间</translation>
    </message>
    <message>
        <source>the payment has finished and needs no further work; to set a reminder, claim it</source>
        <translation>该支付已结束，无需进一步处理；如需设置提醒，请先认领</translation>
    </message>
    <message>
        <source>payment: specify an idempotency key or a reference</source>
        <translation>payment：请指定幂等键或参考号</translation>
    </message>
    <message>
        <source>'%1' matches %2 scheduled payments; specify one by its key: %3</source>
        <translation>“%1”匹配 %2 笔预约支付；请用幂等键指定其中一笔：%3</translation>
    </message>
    <message>
        <source>no scheduled payment matches '%1'</source>
        <translation>没有与“%1”匹配的预约支付</translation>
    </message>
    <message>
        <source>the scheduled payment was already executed as %1; only a reverse payment can return the money</source>
        <translation>该预约支付已执行，即 %1；只能通过反向支付退回资金</translation>
    </message>
    <message>
        <source>it is unknown whether '%1' is also the key of another payment, because %2. Or specify the key %3</source>
        <translation>无法确定“%1”是否也是另一笔支付的键，因为%2。也可以直接指定键 %3</translation>
    </message>
    <message>
        <source>'%1' is the key of the payment %2, and the reference of the scheduled payment with the key %3; nothing was changed. If you mean the scheduled payment, specify its key</source>
        <translation>“%1”既是支付 %2 的键，也是键为 %3 的预约支付的参考号；未作任何更改。如指该预约支付，请指定它的键</translation>
    </message>
    <message>
        <source>the owner cannot review a payment that was submitted with the owner's token; ask %1</source>
        <translation>所有者不能审核用所有者令牌提交的支付；请联系 %1</translation>
    </message>
    <message>
        <source>write off the interest of the loan %1</source>
        <translation>核销贷款 %1 的利息</translation>
    </message>
    <message>
        <source>the action was accepted but has not completed yet; check the result before retrying</source>
        <translation>操作已受理但尚未完成；重试前请先查看结果</translation>
    </message>
    <message>
        <source>an outcome of its attempt %1 was forced; close that case first</source>
        <translation>其尝试 %1 的结果已被强制；请先结案</translation>
    </message>
    <message>
        <source>the loan %1 is already repaid</source>
        <translation>贷款 %1 已还清</translation>
    </message>
    <message>
        <source>cancel the loan %1</source>
        <translation>取消贷款 %1</translation>
    </message>
    <message>
        <source>the loan %1 is already cancelled</source>
        <translation>贷款 %1 已取消</translation>
    </message>
    <message>
        <source>an instalment is being collected now; cancel the loan when that attempt has finished</source>
        <translation>正在收取一期还款；请在该尝试结束后再取消贷款</translation>
    </message>
    <message>
        <source>reason: required to cancel a scheduled payment</source>
        <translation>reason：取消预约支付必须填写原因</translation>
    </message>
    <message>
        <source>%1; no later payment of the series will be made</source>
        <translation>%1；该系列的后续支付都不会执行</translation>
    </message>
    <message>
        <source>the payment is not cancelled yet. %1</source>
        <translation>该支付尚未取消。%1</translation>
    </message>
    <message>
        <source>release held payment</source>
        <translation>放行待审核支付</translation>
    </message>
    <message>
        <source>reject held payment</source>
        <translation>拒绝待审核支付</translation>
    </message>
    <message>
        <source>reason: required to release or reject a held payment</source>
        <translation>reason：放行或拒绝待审核支付时必须填写</translation>
    </message>
    <message>
        <source>a held payment with this reference was cancelled; check the new one, and release it by its key: %1</source>
        <translation>一笔具有此参考号的待审核支付已被取消；请核对新的支付，并通过其幂等键放行：%1</translation>
    </message>
    <message>
        <source>The request stops nothing: the payment can still be made until an approver has cancelled it.</source>
        <translation>该请求不会阻止任何操作：在审批人取消之前，这笔支付仍可能执行。</translation>
    </message>
    <message>
        <source>No money moves until an approver has carried out the request.</source>
        <translation>在审批人执行该请求之前，不会有资金变动。</translation>
    </message>
    <message>
        <source>the payment is already cancelled</source>
        <translation>该支付已被取消</translation>
    </message>
    <message>
        <source>the payment was already made; ask for a return or a refund instead</source>
        <translation>该支付已完成；请改为申请退汇或退款</translation>
    </message>
    <message>
        <source>request.type: only a follow-up that gives money back can be requested, such as return or refund</source>
        <translation>request.type：只能申请退还资金的后续支付，例如 return 或 refund</translation>
    </message>
    <message>
        <source>request.reason_code: it must have four letters or digits, such as AC04</source>
        <translation>request.reason_code：必须是四个字母或数字，例如 AC04</translation>
    </message>
    <message>
        <source>no payment with this idempotency key was made</source>
        <translation>没有使用此幂等键完成的支付</translation>
    </message>
    <message>
        <source>a payment of a loan cannot be paid back</source>
        <translation>贷款的支付不能退还</translation>
    </message>
    <message>
        <source>this amount cannot be paid back; %1 is left of the payment</source>
        <translation>无法退还此金额；该支付剩余 %1</translation>
    </message>
    <message>
        <source>reason: required for a request</source>
        <translation>reason：提出请求时必填</translation>
    </message>
    <message>
        <source>%1 has already asked to %2; that request must be approved or declined first</source>
        <translation>%1 已请求%2；必须先批准或驳回该请求</translation>
    </message>
    <message>
        <source>%1 was already paid back, and was not paid again.</source>
        <translation>%1 此前已退还，未重复支付。</translation>
    </message>
    <message>
        <source>%1 was paid back.</source>
        <translation>已退还 %1。</translation>
    </message>
    <message>
        <source>The payment of %1 is held for review.</source>
        <translation>%1 的支付正在等待审核。</translation>
    </message>
    <message>
        <source>nothing was paid, because another follow-up was made since the request; decline it, and make a new one if it is still needed</source>
        <translation>未支付任何款项，因为该请求提出后已有另一笔后续支付；请驳回它，如仍需要请重新申请</translation>
    </message>
    <message>
        <source>nothing was paid, and the request stays open: %1</source>
        <translation>未支付任何款项，请求仍待处理：%1</translation>
    </message>
    <message>
        <source>the result is not known yet; approve the request again, which pays only once</source>
        <translation>结果尚不确定；请再次批准该请求，它只会支付一次</translation>
    </message>
    <message>
        <source>id: required</source>
        <translation>id：必填</translation>
    </message>
    <message>
        <source>there is no such request, or it has expired</source>
        <translation>没有该请求，或它已过期</translation>
    </message>
    <message>
        <source>You have already answered this request, and nothing was done again.</source>
        <translation>您已答复过该请求，未重复执行任何操作。</translation>
    </message>
    <message>
        <source>%1 has already answered this request: %2</source>
        <translation>%1 已答复该请求：%2</translation>
    </message>
    <message>
        <source>you cannot approve your own request</source>
        <translation>您不能批准自己的请求</translation>
    </message>
    <message>
        <source>requested by %1: %2</source>
        <translation>由 %1 申请：%2</translation>
    </message>
    <message>
        <source>The request is withdrawn.</source>
        <translation>请求已撤回。</translation>
    </message>
    <message>
        <source>The request is declined.</source>
        <translation>请求已驳回。</translation>
    </message>
    <message>
        <source>%1 A follow-up that was made since the request is not undone.</source>
        <translation>%1该请求提出后进行的后续支付不会被撤销。</translation>
    </message>
    <message>
        <source>add person %1: %2</source>
        <translation>添加用户 %1：%2</translation>
    </message>
    <message>
        <source>set person %1: %2</source>
        <translation>修改用户 %1：%2</translation>
    </message>
    <message>
        <source>remove person %1</source>
        <translation>移除用户 %1</translation>
    </message>
    <message>
        <source>new token for %1</source>
        <translation>为 %1 生成新令牌</translation>
    </message>
    <message>
        <source>no second person for %1</source>
        <translation>%1 无需双人审批</translation>
    </message>
    <message>
        <source>second person above %1</source>
        <translation>超过 %1 需双人审批</translation>
    </message>
    <message>
        <source>node %1 has lost records and was started with --accept-loss, so balances and payments may be missing</source>
        <translation>节点 %1 丢失了记录并以 --accept-loss 启动，因此余额和支付可能缺失</translation>
    </message>
    <message>
        <source>reason: required to acknowledge a loss of records</source>
        <translation>reason：确认记录丢失时必须填写</translation>
    </message>
    <message>
        <source>the alert "%1" is not firing</source>
        <translation>告警“%1”未触发</translation>
    </message>
    <message>
        <source>set rule "%1": %2 within %3 s, payments: %4, ways: %5</source>
        <translation>设置告警规则“%1”：%2，%3 秒内，支付：%4，通知渠道：%5</translation>
    </message>
    <message>
        <source>%1, severity: %2</source>
        <translation>%1，级别：%2</translation>
    </message>
    <message>
        <source>set where alerts go: %1</source>
        <translation>设置通知渠道：%1</translation>
    </message>
    <message>
        <source>%1 would be too large; remove some rules or silences first</source>
        <translation>%1 将超出大小上限；请先移除部分规则或静默</translation>
    </message>
    <message>
        <source>the test has finished</source>
        <translation>测试已结束</translation>
    </message>
    <message>
        <source>the alerts are still being read from the logs; try again in a moment</source>
        <translation>仍在从日志读取告警；请稍后重试</translation>
    </message>
    <message>
        <source>acknowledge alert "%1"</source>
        <translation>确认告警“%1”</translation>
    </message>
    <message>
        <source>it was acknowledged</source>
        <translation>已确认</translation>
    </message>
    <message>
        <source>the rule no longer exists</source>
        <translation>该规则已不存在</translation>
    </message>
    <message>
        <source>no node is up to log this action; start one first</source>
        <translation>没有运行中的节点可以记录此操作；请先启动一个节点</translation>
    </message>
    <message>
        <source>name: "%1" is a built-in alert; choose another</source>
        <translation>name：“%1”是内置告警；请换一个名称</translation>
    </message>
    <message>
        <source>webhook: the login would cross the network unencrypted; use https://, or append #cleartext to the URL</source>
        <translation>webhook：登录信息将以明文通过网络传输；请使用 https://，或在 URL 末尾添加 #cleartext</translation>
    </message>
    <message>
        <source>set the threshold for failed requests to %1 %</source>
        <translation>将请求失败率的阈值设为 %1 %</translation>
    </message>
    <message>
        <source>"%1" is built in and cannot be removed; use `indoubtctl silence add` to suppress it</source>
        <translation>“%1”是内置规则，无法移除；可用 `indoubtctl silence add` 将其静默</translation>
    </message>
    <message>
        <source>alert rule "%1" does not exist; `indoubtctl alert-rule list` shows all rules</source>
        <translation>告警规则“%1”不存在；`indoubtctl alert-rule list` 可列出所有规则</translation>
    </message>
    <message>
        <source>remove rule "%1"</source>
        <translation>删除告警规则“%1”</translation>
    </message>
    <message>
        <source>the rule was removed</source>
        <translation>规则已删除</translation>
    </message>
    <message>
        <source>test notification sent by "%1"</source>
        <translation>“%1”发送的测试通知</translation>
    </message>
    <message>
        <source>no node is up to notify the consoles</source>
        <translation>没有运行中的节点可以通知控制台</translation>
    </message>
    <message>
        <source>the disk of %1 has less than 1 GB free</source>
        <translation>%1 的磁盘可用空间不足 1 GB</translation>
    </message>
    <message>
        <source>the payment history is %1 behind, so searches and reports are incomplete</source>
        <translation>支付历史落后 %1，因此搜索和报告不完整</translation>
    </message>
    <message>
        <source>the history file %1 cannot be written: %2</source>
        <translation>历史文件 %1 无法写入：%2</translation>
    </message>
    <message>
        <source>%1 does not verify the certificate of its database; add sslmode=verify-full to the address, or state another mode</source>
        <translation>%1 不验证其数据库的证书；请在地址中添加 sslmode=verify-full，或指定其他模式</translation>
    </message>
    <message>
        <source>the login of the alert webhook crosses the network unencrypted; use https://, or append #cleartext to the URL</source>
        <translation>告警 webhook 的登录信息以明文通过网络传输；请使用 https://，或在 URL 末尾添加 #cleartext</translation>
    </message>
    <message>
        <source>cannot silence "%1": the cluster has no node %2</source>
        <translation>无法静默“%1”：集群中没有节点 %2</translation>
    </message>
    <message>
        <source>a silence must last between 1 second and %1 days</source>
        <translation>静默时长必须在 1 秒到 %1 天之间</translation>
    </message>
    <message>
        <source>a silence requires a reason</source>
        <translation>静默需要填写理由</translation>
    </message>
    <message>
        <source>the limit of %1 silences is reached; remove one first</source>
        <translation>已达到 %1 条静默的上限；请先移除一条</translation>
    </message>
    <message>
        <source>silence alert "%1" for %2</source>
        <translation>将告警“%1”静默 %2</translation>
    </message>
    <message>
        <source>there is no silence for "%1"; `indoubtctl silence list` shows all silences</source>
        <translation>“%1”没有静默；`indoubtctl silence list` 可列出所有静默</translation>
    </message>
    <message>
        <source>end the silence of alert "%1"</source>
        <translation>结束告警“%1”的静默</translation>
    </message>
    <message>
        <source>the rule "%1" has one alert per subject; `indoubtctl alerts` shows their names</source>
        <translation>规则“%1”按对象分别告警；`indoubtctl alerts` 可显示各告警的名称</translation>
    </message>
    <message>
        <source>no request waits for approval</source>
        <translation>没有等待审批的请求</translation>
    </message>
    <message>
        <source>%1 asks for approval to forget a forced outcome of payment %2 (requests waiting: %3)</source>
        <translation>%1 申请清除支付 %2 的强制结果（待审批请求：%3）</translation>
    </message>
    <message>
        <source>%1 asks for approval to force %2 of payment %3 (requests waiting: %4)</source>
        <translation>%1 请求批准对支付 %3 强制执行 %2（等待中的请求：%4）</translation>
    </message>
    <message>
        <source>no instalment is overdue</source>
        <translation>没有逾期的分期还款</translation>
    </message>
    <message>
        <source>%1 has %2 overdue since %3</source>
        <translation>%1 自 %3 起逾期 %2</translation>
    </message>
    <message>
        <source>%1 loans are affected; the oldest case is %2, with %3 overdue since %4</source>
        <translation>涉及 %1 笔贷款；最早的是 %2，自 %4 起逾期 %3</translation>
    </message>
    <message>
        <source>payments that were rejected before they began are excluded, because only their count is stored: %1</source>
        <translation>未计入开始前即被拒绝的支付，因为只保存了笔数：%1</translation>
    </message>
    <message>
        <source>some records of payment %1 cannot be read</source>
        <translation>支付 %1 的部分记录无法读取</translation>
    </message>
    <message>
        <source>filter: "%1" is a temporary state that the history does not store. The rule can be added, but not tested against the history</source>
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
        <source>%1; the others include %2</source>
        <translation>%1；其余的包括 %2</translation>
    </message>
    <message>
        <source>due payments were postponed because the block lists could not be checked; see `indoubtctl risk list`</source>
        <translation>因无法核对黑名单，到期的支付已被推迟；请查看 `indoubtctl risk list`</translation>
    </message>
    <message>
        <source>the lag is %1, and delivery waits for %2</source>
        <translation>延迟为 %1，投递正在等待%2</translation>
    </message>
    <message>
        <source>the lag is %1, and no publisher is connected</source>
        <translation>延迟为 %1，且没有发布程序连接</translation>
    </message>
    <message>
        <source>the lag is %1, and the publisher has reported an error</source>
        <translation>延迟为 %1，且发布程序报告了错误</translation>
    </message>
    <message>
        <source>the lag is %1, although a publisher is connected</source>
        <translation>发布程序已连接，但延迟为 %1</translation>
    </message>
    <message>
        <source>the feed cannot continue from the stored position</source>
        <translation>事件流无法从已保存的位置继续</translation>
    </message>
    <message>
        <source>delivery has stopped at %1 until the subscription is resumed</source>
        <translation>投递已停在%1，恢复订阅后才会继续</translation>
    </message>
    <message>
        <source>%1 is unreadable, so no events are published</source>
        <translation>%1 无法读取，因此不会发布任何事件</translation>
    </message>
    <message>
        <source>the file is readable again</source>
        <translation>该文件已恢复可读</translation>
    </message>
    <message>
        <source>the lag has fallen to %1</source>
        <translation>延迟已降至 %1</translation>
    </message>
    <message>
        <source>the subscription was paused or removed</source>
        <translation>该订阅已暂停或已移除</translation>
    </message>
    <message>
        <source>a value in the request is not valid; check its type, accounts, currency, expiry, reason code or position</source>
        <translation>请求中有无效的值；请检查类型、账户、币种、到期时间、原因代码或位置</translation>
    </message>
    <message>
        <source>no payment of this application has this key</source>
        <translation>此应用没有使用该键的支付</translation>
    </message>
    <message>
        <source>the state of the payment does not permit this request</source>
        <translation>支付的当前状态不允许此请求</translation>
    </message>
    <message>
        <source>the logs do not contain this position</source>
        <translation>日志中没有此位置</translation>
    </message>
    <message>
        <source>an application can call only Submit, GetPayment, ListAccounts and ListEvents</source>
        <translation>应用只能调用 Submit、GetPayment、ListAccounts 和 ListEvents</translation>
    </message>
    <message>
        <source>the cluster cannot answer now; repeat the same request later</source>
        <translation>集群目前无法应答；请稍后重复同一请求</translation>
    </message>
    <message>
        <source>the request has failed; ask the operator of the cluster</source>
        <translation>请求失败；请联系集群的操作员</translation>
    </message>
    <message>
        <source>the idempotency key was already used for a different payment; no new payment was made</source>
        <translation>该幂等键已用于另一笔支付；未发起新的支付</translation>
    </message>
    <message>
        <source>a bank of the payment is unavailable, so the payment was not started; repeat the same request later</source>
        <translation>该支付涉及的某家银行不可用，因此支付未开始；请稍后重复同一请求</translation>
    </message>
    <message>
        <source>an operator has closed the payment with this key, and the key cannot pay again</source>
        <translation>操作员已将使用此幂等键的支付结案，该键不能再次支付</translation>
    </message>
    <message>
        <source>an operator has yet to determine the result of the payment</source>
        <translation>该支付的结果尚待操作员确定</translation>
    </message>
    <message>
        <source>the original payment is held for review; try again after it has been released</source>
        <translation>原支付待审核；请在放行后重试</translation>
    </message>
    <message>
        <source>the role or the accounts of the application do not permit this payment</source>
        <translation>应用的角色或账户不允许此支付</translation>
    </message>
    <message>
        <source>the amount exceeds the application's limit for one payment</source>
        <translation>金额超过应用的单笔限额</translation>
    </message>
    <message>
        <source>the payment would exceed the application's daily total</source>
        <translation>该支付将超过应用的每日总额</translation>
    </message>
    <message>
        <source>%1: an application cannot use this field</source>
        <translation>%1：应用不能使用此字段</translation>
    </message>
    <message>
        <source>kill the host of node %1</source>
        <translation>终止节点 %1 所在的主机</translation>
    </message>
    <message>
        <source>%1 node %2</source>
        <translation>节点 %2：%1</translation>
    </message>
    <message>
        <source>xid.counter: out of range</source>
        <translation>xid.counter：超出范围</translation>
    </message>
    <message>
        <source>the users file %1 is damaged: %2. Restore it from a copy, or remove it, which leaves only the owner token and disables four-eyes approval</source>
        <translation>用户文件 %1 已损坏：%2。请从副本恢复；或移除该文件，此后仅所有者令牌有效，且双人审批将被关闭</translation>
    </message>
    <message>
        <source>a user has no name</source>
        <translation>某个用户没有名称</translation>
    </message>
    <message>
        <source>%1 has no token</source>
        <translation>%1 没有令牌</translation>
    </message>
    <message>
        <source>"%1" is not a currency</source>
        <translation>“%1”不是有效的币种</translation>
    </message>
    <message>
        <source>%1 was written by a newer version; start the cluster with that version</source>
        <translation>%1 由较新的版本写入；请用该版本启动集群</translation>
    </message>
    <message>
        <source>the version is missing</source>
        <translation>缺少版本号</translation>
    </message>
    <message>
        <source>the event feed describes payments, and is not available for XA transactions</source>
        <translation>事件流仅描述支付，不适用于 XA 事务</translation>
    </message>
    <message>
        <source>the feed cannot compute account ids: %1; restore this file from a backup</source>
        <translation>事件流无法计算账户 ID：%1；请从备份恢复此文件</translation>
    </message>
    <message>
        <source>subscription "%1" does not exist; `indoubtctl subscription list` shows all subscriptions</source>
        <translation>订阅“%1”不存在；`indoubtctl subscription list` 可列出所有订阅</translation>
    </message>
    <message>
        <source>subscription "%1" was paused by an operator or by a restore; `%2` resumes it</source>
        <translation>订阅“%1”已被操作员暂停，或因从备份恢复而暂停；`%2` 可将其恢复</translation>
    </message>
    <message>
        <source>subscription "%1" was rewound or reopened; read it again from its stored position</source>
        <translation>订阅“%1”已重置位置或被重新打开；请从已保存的位置重新读取</translation>
    </message>
    <message>
        <source>the receiver answered with HTTP status 410 (Gone); resume the subscription to try again</source>
        <translation>接收方返回了 HTTP 状态 410（Gone）；恢复订阅即可重试</translation>
    </message>
    <message>
        <source>application %1 was removed; remove the subscription, or resume it for a new application of that name</source>
        <translation>应用 %1 已被移除；请移除该订阅，或为同名的新应用恢复该订阅</translation>
    </message>
    <message>
        <source>action: a known action is required</source>
        <translation>action：必须指定已知的操作</translation>
    </message>
    <message>
        <source>types, full and partition_by_payment can be set only when a subscription is added</source>
        <translation>types、full 和 partition_by_payment 只能在添加订阅时设置</translation>
    </message>
    <message>
        <source>an application's subscription cannot include the full data</source>
        <translation>应用的订阅不能包含完整数据</translation>
    </message>
    <message>
        <source>skipping requires the id of an event; other actions take none</source>
        <translation>跳过操作需要事件 ID；其他操作不接受事件 ID</translation>
    </message>
    <message>
        <source>adding and rewinding require either position or from_ns; other actions take neither</source>
        <translation>添加和重置位置需要 position 或 from_ns 之一；其他操作不接受这两项</translation>
    </message>
    <message>
        <source>this action takes no webhook</source>
        <translation>此操作不接受 Webhook</translation>
    </message>
    <message>
        <source>rewind subscription "%1" from %2 to %3</source>
        <translation>将订阅“%1”的位置从 %2 重置为 %3</translation>
    </message>
    <message>
        <source>remove subscription "%1" at %2</source>
        <translation>移除订阅“%1”，位置 %2</translation>
    </message>
    <message>
        <source>pause subscription "%1"</source>
        <translation>暂停订阅“%1”</translation>
    </message>
    <message>
        <source>resume subscription "%1"</source>
        <translation>恢复订阅“%1”</translation>
    </message>
    <message>
        <source>remove the webhook of subscription "%1"</source>
        <translation>移除订阅“%1”的 Webhook</translation>
    </message>
    <message>
        <source>change subscription "%1"</source>
        <translation>更改订阅“%1”</translation>
    </message>
    <message>
        <source>skip event %1 of subscription "%2"</source>
        <translation>跳过订阅“%2”的事件 %1</translation>
    </message>
    <message>
        <source>add subscription "%1" for application %2 at %3</source>
        <translation>为应用 %2 添加订阅“%1”，位置为 %3</translation>
    </message>
    <message>
        <source>add unmasked subscription "%1" at %2</source>
        <translation>添加未脱敏的订阅“%1”，位置 %2</translation>
    </message>
    <message>
        <source>add subscription "%1" at %2</source>
        <translation>添加订阅“%1”，位置 %2</translation>
    </message>
    <message>
        <source>the cluster's files were copied, moved or restored, so the webhook is not called; if they replace the original, pause and resume the subscription</source>
        <translation>集群文件曾被复制、移动或从备份恢复，因此不调用 Webhook；如果它们取代了原集群，请先暂停再恢复该订阅</translation>
    </message>
    <message>
        <source>%1. No subscription can be used until %2 is repaired or removed</source>
        <translation>%1。在修复或移除 %2 之前，所有订阅均无法使用</translation>
    </message>
    <message>
        <source>subscription "%1" already exists</source>
        <translation>订阅“%1”已存在</translation>
    </message>
    <message>
        <source>the limit of %1 subscriptions is reached; remove one first</source>
        <translation>已达到 %1 个订阅的上限；请先移除一个</translation>
    </message>
    <message>
        <source>%1 skipped events still wait for their publishers; start these, or rewind the subscriptions</source>
        <translation>仍有 %1 个已跳过的事件在等待发布程序；请启动发布程序，或移动订阅的位置</translation>
    </message>
    <message>
        <source>event %1 is not among the next undelivered events of subscription "%2"</source>
        <translation>事件 %1 不在订阅“%2”接下来待投递的事件之中</translation>
    </message>
    <message>
        <source>%1, with a webhook at %2</source>
        <translation>%1，Webhook 位于 %2</translation>
    </message>
    <message>
        <source>the cluster itself posts subscription "%1" to a webhook; add another subscription</source>
        <translation>订阅“%1”由集群自行发送到 Webhook；请另外添加一个订阅</translation>
    </message>
    <message>
        <source>subscription "%1" already has a reader; stop that one, or add another subscription</source>
        <translation>订阅“%1”已有读取方；请停止该读取方，或另外添加一个订阅</translation>
    </message>
    <message>
        <source>the position of subscription "%1" cannot be stored now: %2</source>
        <translation>目前无法保存订阅“%1”的位置：%2</translation>
    </message>
    <message>
        <source>read unmasked subscription "%1"</source>
        <translation>读取未脱敏的订阅“%1”</translation>
    </message>
    <message>
        <source>blocking_event: it requires an error, the reader and the id of an event</source>
        <translation>blocking_event：需要同时提供错误、reader 和事件 ID</translation>
    </message>
    <message>
        <source>reader: the value from ReadFeed is required with a position</source>
        <translation>reader：指定位置时必须提供 ReadFeed 返回的值</translation>
    </message>
    <message>
        <source>the call has no token; send the metadata 'authorization: Bearer TOKEN' with the content of the cluster's token file</source>
        <translation>此调用没有令牌；请在元数据中发送“authorization: Bearer TOKEN”，其中 TOKEN 为集群令牌文件的内容</translation>
    </message>
    <message>
        <source>the metadata 'authorization' does not begin with 'Bearer '; send 'authorization: Bearer TOKEN' with the content of the cluster's token file</source>
        <translation>元数据“authorization”不以“Bearer ”开头；请发送“authorization: Bearer TOKEN”，其中 TOKEN 为集群令牌文件的内容</translation>
    </message>
    <message>
        <source>only the owner token is valid now, because %1</source>
        <translation>目前只有所有者令牌有效，因为 %1</translation>
    </message>
    <message>
        <source>the token is not valid for this cluster; it may have been revoked or rotated</source>
        <translation>令牌对此集群无效；它可能已被吊销或轮换</translation>
    </message>
    <message>
        <source>the token is not valid for this cluster. The owner token changes at each start, so read the token file again. A user's token may have been revoked or rotated</source>
        <translation>该令牌对此集群无效。所有者令牌在每次启动时更换，请重新读取令牌文件。用户令牌可能已被吊销或轮换</translation>
    </message>
    <message>
        <source>state: must be open, no payments out, frozen, closing or closed</source>
        <translation>state：应为 open、no payments out、frozen、closing 或 closed</translation>
    </message>
    <message>
        <source>limit_minor: specify a limit, or -1 for no limit</source>
        <translation>limit_minor：请指定限额，或用 -1 表示不限</translation>
    </message>
    <message>
        <source>generated traffic opens accounts with invented balances, so it does not run in production</source>
        <translation>生成的流量会开立余额为虚构的账户，因此不能在生产环境中运行</translation>
    </message>
    <message>
        <source>the gateway needs %1 MB of free space in %2 to prepare a backup</source>
        <translation>网关需要 %2 中有 %1 MB 可用空间才能准备备份</translation>
    </message>
    <message>
        <source>the gateway cannot read %1</source>
        <translation>网关无法读取 %1</translation>
    </message>
    <message>
        <source>the download was interrupted</source>
        <translation>下载已中断</translation>
    </message>
    <message>
        <source>the cluster's state has not been received completely</source>
        <translation>尚未收到完整的集群状态</translation>
    </message>
    <message>
        <source>the applications are still being read; try again in a moment</source>
        <translation>仍在读取应用；请稍后重试</translation>
    </message>
    <message>
        <source>expires_at: must be an RFC 3339 time, such as 2026-12-31T18:00:00Z</source>
        <translation>expires_at：必须是 RFC 3339 时间，例如 2026-12-31T18:00:00Z</translation>
    </message>
    <message>
        <source>the message is larger than %1 bytes</source>
        <translation>消息超过 %1 字节</translation>
    </message>
    <message>
        <source>the message is not UTF-8 text</source>
        <translation>消息不是 UTF-8 文本</translation>
    </message>
    <message>
        <source>the message has no payment.idempotency_key</source>
        <translation>消息缺少 payment.idempotency_key</translation>
    </message>
    <message>
        <source>dead letter without a message id: %1</source>
        <translation>无消息 ID 的死信：%1</translation>
    </message>
    <message>
        <source>dead letter "%1": %2</source>
        <translation>死信“%1”：%2</translation>
    </message>
    <message>
        <source>messages: send at most %1 in one call</source>
        <translation>messages：每次调用最多发送 %1 条</translation>
    </message>
    <message>
        <source>the request is invalid</source>
        <translation>请求无效</translation>
    </message>
    <message>
        <source>a subscription has its own position and types, so the request must not name any</source>
        <translation>订阅自带位置和事件类型，请求中不能再指定</translation>
    </message>
    <message>
        <source>the feed already has %1 readers, which is the limit</source>
        <translation>事件流已有 %1 个读取方，已达上限</translation>
    </message>
    <message>
        <source>wait_ms: at most %1</source>
        <translation>wait_ms：最大为 %1</translation>
    </message>
    <message>
        <source>the primary gateway at %1 did not respond, so it is unknown whether the request took effect; repeat it with the same idempotency key to get its result</source>
        <translation>%1 处的主网关没有响应，因此不知道请求是否已生效；请用相同的幂等键重试以获取其结果</translation>
    </message>
    <message>
        <source>there was no primary gateway</source>
        <translation>没有主网关</translation>
    </message>
    <message>
        <source>a restart has interrupted the request, so it is unknown whether it took effect; repeat it to get its result</source>
        <translation>重启中断了该请求，因此不知道它是否已生效；请重复该请求以获取结果</translation>
    </message>
    <message>
        <source>none has been elected yet</source>
        <translation>尚未选出</translation>
    </message>
    <message>
        <source>a failover is in progress</source>
        <translation>正在进行故障转移</translation>
    </message>
    <message>
        <source>the request was rejected because there is no primary gateway: %1</source>
        <translation>没有主网关，请求被拒绝：%1</translation>
    </message>
    <message>
        <source>this gateway cannot update its users and other settings: %1</source>
        <translation>此网关无法更新用户及其他设置：%1</translation>
    </message>
    <message>
        <source>wait: %1 is not a known value</source>
        <translation>wait：%1 不是已知的值</translation>
    </message>
    <message>
        <source>an account of the payment does not exist</source>
        <translation>该支付的某个账户不存在</translation>
    </message>
    <message>
        <source>specify exactly one of idempotency_key, id, xid and text</source>
        <translation>idempotency_key、id、xid 和 text 必须且只能指定一个</translation>
    </message>
    <message>
        <source>result: specify paid or unpaid</source>
        <translation>结果：请指定 paid 或 unpaid</translation>
    </message>
    <message>
        <source>extent: it must be a known value</source>
        <translation>extent：必须是已知的值</translation>
    </message>
    <message>
        <source>order_by: payments cannot be sorted by "%1"</source>
        <translation>order_by：无法按“%1”对支付排序</translation>
    </message>
    <message>
        <source>no events of payment %1 are available</source>
        <translation>没有支付 %1 的事件</translation>
    </message>
    <message>
        <source>numbers: at most %1</source>
        <translation>numbers：最多 %1 个</translation>
    </message>
    <message>
        <source>wait until the payment history is complete; this item then ends by itself</source>
        <translation>请等待支付历史完整；届时此事项会自行结束</translation>
    </message>
    <message>
        <source>nothing changes</source>
        <translation>不会有任何变化</translation>
    </message>
    <message>
        <source>settlement in every currency</source>
        <translation>所有币种的结算</translation>
    </message>
    <message>
        <source>only a correction is settled as paid or unpaid; name its item as `indoubtctl recovery show` prints it</source>
        <translation>只有更正才能按已支付或未支付结算；请按 `indoubtctl recovery show` 的显示指定其事项</translation>
    </message>
    <message>
        <source>only uncleared payments take an answer; name their item as `indoubtctl recovery show` prints it</source>
        <translation>只有未清算的支付需要选择处理方式；请按 `indoubtctl recovery show` 的输出指明其事项</translation>
    </message>
    <message>
        <source>%1 (begun %2)</source>
        <translation>%1（开始于 %2）</translation>
    </message>
    <message>
        <source>'%1' matches more than one payment: %2</source>
        <translation>“%1”匹配多笔支付：%2</translation>
    </message>
    <message>
        <source>no payment matches '%1'</source>
        <translation>没有与“%1”匹配的支付</translation>
    </message>
    <message>
        <source>no payment has exactly the XID, key or reference '%1'</source>
        <translation>没有任何支付的 XID、幂等键或参考号与“%1”完全一致</translation>
    </message>
    <message>
        <source>the search for other payments matching '%1' timed out; try again, or use the XID</source>
        <translation>查找与“%1”匹配的其他支付超时；请重试，或使用 XID</translation>
    </message>
    <message>
        <source>the history is incomplete, so other payments may also match '%1'; use the XID</source>
        <translation>历史记录不完整，可能还有其他支付与“%1”匹配；请使用 XID</translation>
    </message>
    <message>
        <source>text: specify a full or short XID (7f3a..91c2), or a reference that matches one payment</source>
        <translation>text：请指定完整或简写的 XID（7f3a..91c2），或只匹配一笔支付的参考号</translation>
    </message>
    <message>
        <source>label: must be fraud or good</source>
        <translation>label：必须为欺诈或正常</translation>
    </message>
    <message>
        <source>rejected_key: cannot be combined with an XID</source>
        <translation>rejected_key：不能与 XID 同时使用</translation>
    </message>
    <message>
        <source>the gateways already use TLS; give each user cluster.json, ca.pem and a token</source>
        <translation>网关已使用 TLS；请为每位用户提供 cluster.json、ca.pem 和令牌</translation>
    </message>
    <message>
        <source>permission denied: changing the SMTP server of a cluster on several hosts requires the administer permission</source>
        <translation>权限不足：更改多主机集群的 SMTP 服务器需要管理权限</translation>
    </message>
    <message>
        <source>permission denied: changing the webhook of a cluster on several hosts requires the administer permission</source>
        <translation>权限不足：更改多主机集群的 Webhook 需要管理权限</translation>
    </message>
    <message>
        <source>rule: specify a rule or notification channels</source>
        <translation>rule：请指定规则或通知渠道</translation>
    </message>
    <message>
        <source>state: this list does not know how a payment ended; use state:started, or `indoubtctl payment list`</source>
        <translation>state：此列表不知道支付的结果；请使用 state:started 或 `indoubtctl payment list`</translation>
    </message>
    <message>
        <source>%1 has lost records: scheduled payments may be missing; resubmit those that were not executed</source>
        <translation>%1 丢失了记录：部分预约支付可能缺失；请重新提交尚未执行的支付</translation>
    </message>
    <message>
        <source>%1 has lost records: scheduled payments that it accepted since %2 may be missing; resubmit those that were not executed</source>
        <translation>%1 丢失了记录：它自 %2 起受理的预约支付可能缺失；请重新提交其中尚未执行的支付</translation>
    </message>
    <message>
        <source>release: specify true to release the payment, or false to reject it</source>
        <translation>release：true 表示放行支付，false 表示拒绝，必须指定其一</translation>
    </message>
    <message>
        <source>only a gateway sends backups; run `indoubtctl backup` on this cluster's machine</source>
        <translation>只有网关可以发送备份；请在此集群所在的机器上运行 `indoubtctl backup`</translation>
    </message>
    <message>
        <source>the operator service cannot listen on %1</source>
        <translation>操作服务无法监听 %1</translation>
    </message>
    <message>
        <source>set up settlement</source>
        <translation>设置结算</translation>
    </message>
    <message>
        <source>action: must be agent, fund, cap, close window, settle, credit, guarantee, repay or adjust</source>
        <translation>action：必须是 agent、fund、cap、close window、settle、credit、guarantee、repay 或 adjust</translation>
    </message>
    <message>
        <source>%1 does not contain an address; share the cluster again</source>
        <translation>%1 中没有地址；请重新共享集群</translation>
    </message>
    <message>
        <source>a daemon for databases cannot be shared</source>
        <translation>用于数据库的守护进程不能共享</translation>
    </message>
    <message>
        <source>colleagues cannot connect to %1; give this machine's name or one of its IP addresses</source>
        <translation>同事无法连接到 %1；请提供本机的主机名或某个 IP 地址</translation>
    </message>
    <message>
        <source>stop sharing</source>
        <translation>停止共享</translation>
    </message>
    <message>
        <source>sharing has stopped, but resumes at the next start unless you delete %1</source>
        <translation>共享已停止，但如果不删除 %1，下次启动时会恢复</translation>
    </message>
    <message>
        <source>sharing has stopped, but the audit log could not record it: %1</source>
        <translation>共享已停止，但未能写入审计日志：%1</translation>
    </message>
    <message>
        <source>node %1 is still comparing its store; try again later</source>
        <translation>节点 %1 仍在比较其存储；请稍后重试</translation>
    </message>
    <message>
        <source>accept store %1 as it is</source>
        <translation>按现状接受存储 %1</translation>
    </message>
    <message>
        <source>begin the repair of store %1: %2 to book, %3 to skip%4</source>
        <translation>开始修复存储 %1：补记 %2 笔，跳过 %3 笔%4</translation>
    </message>
    <message>
        <source>book, skip, accept: give either 1 to %1 ids, or a state in which the store differs</source>
        <translation>book, skip, accept：请给出 1 至 %1 个 ID，或存储不一致时所处的状态</translation>
    </message>
    <message>
        <source>confirmed: must list only ids of `book`</source>
        <translation>confirmed：只能列出 `book` 中的标识</translation>
    </message>
    <message>
        <source>reason: required to repair a store</source>
        <translation>reason：修复存储时必须填写</translation>
    </message>
    <message>
        <source>application: ADD_FOR_APPLICATION requires it, and no other action takes it</source>
        <translation>application：ADD_FOR_APPLICATION 需要此字段，其他操作不接受此字段</translation>
    </message>
    <message>
        <source>reason: skipping an event requires a reason for the audit log</source>
        <translation>reason：跳过事件须提供理由，以记入审计日志</translation>
    </message>
    <message>
        <source>reason: required to change payment types</source>
        <translation>reason：修改支付类型必须填写原因</translation>
    </message>
    <message>
        <source>the cluster has stopped</source>
        <translation>集群已停止</translation>
    </message>
    <message>
        <source>%1 events were dropped because this client fell behind; the state is told anew</source>
        <translation>客户端处理过慢，已丢弃 %1 个事件；状态已重新发送</translation>
    </message>
    <message>
        <source>%1, damage compensated</source>
        <translation>%1，启发式不一致已补偿</translation>
    </message>
    <message>
        <source>%1, with damage</source>
        <translation>%1，存在启发式不一致</translation>
    </message>
    <message>
        <source>the payment history is still being read, so earlier forced outcomes are unknown; try again shortly</source>
        <translation>仍在读取支付历史，因此尚不知道此前的强制结果；请稍后重试</translation>
    </message>
    <message>
        <source>an outcome of payment %1 was forced, and its result is pending until an operator closes the case; no new payment was made. Retry with the same idempotency key</source>
        <translation>支付 %1 有被强制的结果，在操作员结案之前其结果待定；未发起新的支付。请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>payment %1 was closed as unpaid, and its idempotency key is spent; use a new key to pay</source>
        <translation>支付 %1 已按未支付结案，其幂等键已用尽；如需支付请使用新的幂等键</translation>
    </message>
    <message>
        <source>payment %1 was dismissed without compensation, and its idempotency key is spent; check its bookings before you pay again</source>
        <translation>支付 %1 未经补偿即被清除，其幂等键已用尽；再次支付前请核对其入账记录</translation>
    </message>
    <message>
        <source>%1 keeps its forced commit</source>
        <translation>%1 保留其强制提交</translation>
    </message>
    <message>
        <source>%1 keeps its forced rollback</source>
        <translation>%1 保留其强制回滚</translation>
    </message>
    <message>
        <source>the journal cannot be opened, so earlier outages, faults and rejections are unknown and new ones are not saved: %1</source>
        <translation>无法打开运行日志，此前的停机、故障和拒绝记录未知，新的记录也不会保存：%1</translation>
    </message>
    <message>
        <source>%1; restart the daemon once that is repaired</source>
        <translation>%1；修复后请重启守护进程</translation>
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
        <source>the history has not caught up with the logs yet</source>
        <translation>历史记录尚未追上日志</translation>
    </message>
    <message>
        <source>record %1 of node %2 is damaged and was skipped</source>
        <translation>节点 %2 的记录 %1 已损坏，已跳过</translation>
    </message>
    <message>
        <source>records %1 to %2 of node %3 are damaged and were skipped</source>
        <translation>节点 %3 的记录 %1 至 %2 已损坏，已跳过</translation>
    </message>
    <message>
        <source>records are missing from node %1, which is unreachable</source>
        <translation>缺少节点 %1 的记录，该节点不可达</translation>
    </message>
    <message>
        <source>records are missing from nodes that are not up: %1</source>
        <translation>缺少以下未运行节点的记录：%1</translation>
    </message>
    <message>
        <source>payment %1 not found</source>
        <translation>未找到支付 %1</translation>
    </message>
    <message>
        <source>not all logs could be searched: host %1 is unreachable</source>
        <translation>未能搜索所有日志：主机 %1 不可达</translation>
    </message>
    <message>
        <source>not all logs could be searched: a node is still indexing its log</source>
        <translation>未能搜索全部日志：有节点仍在建立索引</translation>
    </message>
    <message>
        <source>not all logs could be searched: %1 is not up</source>
        <translation>未能搜索全部日志：%1 未运行</translation>
    </message>
    <message>
        <source>not all logs could be searched: %1 are not up</source>
        <translation>未能搜索全部日志：%1 未运行</translation>
    </message>
    <message>
        <source>the payment is not in memory, and %1; try again in a few seconds</source>
        <translation>该支付不在内存中，且%1；请几秒后重试</translation>
    </message>
    <message>
        <source>the history search timed out; try again</source>
        <translation>搜索历史记录超时；请重试</translation>
    </message>
    <message>
        <source>the payment is not in memory, and %1; repair or restore that log</source>
        <translation>该支付不在内存中，且%1；请修复或恢复该日志</translation>
    </message>
    <message>
        <source>the history cannot be written (%1)</source>
        <translation>无法写入历史记录（%1）</translation>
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
        <source>the coordinator failed or was replaced before any branch had prepared</source>
        <translation>在任何分支完成准备之前，协调者已故障或被替换</translation>
    </message>
    <message>
        <source>the state before these events is not yet known: the history is still being read (%1 records remaining)</source>
        <translation>这些事件之前的状态暂时未知：仍在读取历史记录（剩余 %1 条）</translation>
    </message>
    <message>
        <source>the time range ends before it starts</source>
        <translation>时间范围的结束早于开始</translation>
    </message>
    <message>
        <source>this idempotency key was already used for another note</source>
        <translation>该幂等键已用于另一条备注</translation>
    </message>
    <message>
        <source>%1 is damaged or outdated, and is being rebuilt from the logs</source>
        <translation>%1 已损坏或已过时，正在根据日志重建</translation>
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
        <source>no known attempt has paid "%1"</source>
        <translation>已知的尝试均未支付“%1”</translation>
    </message>
    <message>
        <source>'%1' matches more than one payment; use one of their keys: %2</source>
        <translation>“%1”匹配多笔支付；请使用其中一个幂等键：%2</translation>
    </message>
    <message>
        <source>%1: has %2 bytes; the limit is %3</source>
        <translation>%1：有 %2 字节，上限为 %3</translation>
    </message>
    <message>
        <source>%1: is not valid UTF-8</source>
        <translation>%1：不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>actor: an operator name is required</source>
        <translation>actor：必须指定操作员名称</translation>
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
        <source>kill host</source>
        <translation>终止主机</translation>
    </message>
    <message>
        <source>drain</source>
        <translation>排空</translation>
    </message>
    <message>
        <source>%1 is damaged</source>
        <translation>%1 已损坏</translation>
    </message>
    <message>
        <source>the gateway has not received the latest events of all hosts; try again</source>
        <translation>网关尚未收到所有主机的最新事件；请重试</translation>
    </message>
    <message>
        <source>%1, and this request depends on its latest records; try again when it is reachable</source>
        <translation>%1，而此请求依赖其最新记录；请在其恢复可达后重试</translation>
    </message>
    <message>
        <source>the cluster is busy and the balances may be out of date; try again</source>
        <translation>集群繁忙，余额可能不是最新的；请重试</translation>
    </message>
    <message>
        <source>payment %1 is still in progress, and the amount depends on it; try again when it has finished</source>
        <translation>支付 %1 仍在进行中，而金额取决于它；请在其结束后重试</translation>
    </message>
    <message>
        <source>the payment with this idempotency key was cancelled on %1, and nothing was paid</source>
        <translation>使用此幂等键的支付已于 %1 取消，未支付任何款项</translation>
    </message>
    <message>
        <source>have 32 digits</source>
        <translation>为 32 位</translation>
    </message>
    <message>
        <source>begin with %1</source>
        <translation>以 %1 开头</translation>
    </message>
    <message>
        <source>the XID %1 belongs to another cluster (XIDs of this cluster %2); select the cluster that issued it with --connect</source>
        <translation>XID %1 属于其他集群（本集群的 XID %2）；请用 --connect 指定签发它的集群</translation>
    </message>
    <message>
        <source>this cluster cannot restart itself; restart the program that runs it</source>
        <translation>此集群无法自行重启；请重启运行它的程序</translation>
    </message>
    <message>
        <source>node %1 has not logged the action yet; check the result before retrying</source>
        <translation>节点 %1 尚未记录该操作；重试前请先查看结果</translation>
    </message>
    <message>
        <source>page_token: pass the next_page_token of the previous page unchanged</source>
        <translation>page_token：请原样传入上一页的 next_page_token</translation>
    </message>
    <message>
        <source>this cluster is a restored copy, and pays nothing until an administrator accepts the restore; see `indoubtctl recovery show`</source>
        <translation>此集群是恢复的副本，在管理员接受此次恢复之前不执行任何支付；请查看 `indoubtctl recovery show`</translation>
    </message>
    <message>
        <source>the change is in force at %1, but would not survive the loss of its log yet: %2</source>
        <translation>更改已在 %1 生效，但若其日志丢失则尚无法保留：%2</translation>
    </message>
    <message>
        <source>%1 is "%2", but was "%3" at the last start</source>
        <translation>%1 为“%2”，而上次启动时为“%3”</translation>
    </message>
    <message>
        <source>%1 is not the version that was saved last</source>
        <translation>%1 不是最近保存的版本</translation>
    </message>
    <message>
        <source>%1 cannot be read; it must belong to the cluster's user and have mode 600</source>
        <translation>无法读取 %1；该文件必须属于运行集群的用户，且权限为 600</translation>
    </message>
    <message>
        <source>%1; see `indoubtctl recovery show`</source>
        <translation>%1；请查看 `indoubtctl recovery show`</translation>
    </message>
    <message>
        <source>nothing was changed, because the shared settings are unavailable: %1</source>
        <translation>共享设置不可用，未做任何更改：%1</translation>
    </message>
    <message>
        <source>nothing was changed, because this gateway has not loaded the latest settings yet; try again</source>
        <translation>此网关尚未加载最新设置，未做任何更改；请重试</translation>
    </message>
    <message>
        <source>the change was not confirmed, so check whether it took effect: %1</source>
        <translation>更改未得到确认，请检查是否已生效：%1</translation>
    </message>
    <message>
        <source>the view fell behind: %1 trace events were dropped</source>
        <translation>视图处理滞后：已丢弃 %1 个跟踪事件</translation>
    </message>
    <message>
        <source>account %1 at %2 is not known to belong to the bank %3; if it does, set its bank: %4</source>
        <translation>无法确认 %2 的账户 %1 属于银行 %3；如确属该行，请设置其开户行：%4</translation>
    </message>
    <message>
        <source>payment.legs: account %1 at %2 would pay itself; specify another creditor</source>
        <translation>payment.legs：%2 的账户 %1 不能向自己付款；请指定其他收款方</translation>
    </message>
    <message>
        <source>payment.legs: account %1 at %2 would pay the fee to itself; specify another fee account</source>
        <translation>payment.legs：%2 的账户 %1 不能向自己支付手续费；请指定其他手续费账户</translation>
    </message>
    <message>
        <source>payment.legs: %1; nothing was paid</source>
        <translation>payment.legs：%1；未支付任何款项</translation>
    </message>
    <message>
        <source>the authorisation expired</source>
        <translation>预授权已过期</translation>
    </message>
    <message>
        <source>no coordinator is up, so the payment was not started; try again later</source>
        <translation>没有协调者在运行，因此支付未开始；请稍后重试</translation>
    </message>
    <message>
        <source>an account of the payment cannot be checked now; try again</source>
        <translation>目前无法检查该支付的某个账户；请重试</translation>
    </message>
    <message>
        <source>payment.idempotency_key: must have 1 to %1 bytes and no slash</source>
        <translation>payment.idempotency_key：必须为 1 到 %1 字节，且不含斜杠</translation>
    </message>
    <message>
        <source>payment: a debtor's account, a creditor's account and a positive amount are required</source>
        <translation>payment：必须提供付款方账户、收款方账户和正数金额</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: must be within %1 days</source>
        <translation>payment.expires_at_ns：必须在 %1 天之内</translation>
    </message>
    <message>
        <source>payment.idempotency_key: a follow-up of an application's payment must use the numbered key, such as "%1"</source>
        <translation>payment.idempotency_key：应用支付的后续交易必须使用带编号的幂等键，例如“%1”</translation>
    </message>
    <message>
        <source>payment.idempotency_key: this key is reserved for the application %1; use another key</source>
        <translation>payment.idempotency_key：此幂等键为应用 %1 保留；请使用其他键</translation>
    </message>
    <message>
        <source>the daily total is unknown, because %1; try again</source>
        <translation>当日累计金额未知，因为%1；请重试</translation>
    </message>
    <message>
        <source>%1 was draining</source>
        <translation>%1 当时正在排空</translation>
    </message>
    <message>
        <source>%1 was unavailable</source>
        <translation>%1 当时不可用</translation>
    </message>
    <message>
        <source>node %1 is draining, so the payment was not started; try again later</source>
        <translation>节点 %1 正在排空，因此支付未开始；请稍后重试</translation>
    </message>
    <message>
        <source>bank %1 is unavailable, so the payment was not started; try again later</source>
        <translation>银行 %1 不可用，因此支付未开始；请稍后重试</translation>
    </message>
    <message>
        <source>another call with this idempotency key is waiting for node %1; repeat this one later</source>
        <translation>使用此幂等键的另一个调用正在等待节点 %1；请稍后重复本次调用</translation>
    </message>
    <message>
        <source>the cancelled payments are unknown, because %1</source>
        <translation>无法得知哪些支付已被取消，因为%1</translation>
    </message>
    <message>
        <source>the same UETR</source>
        <translation>相同的 UETR</translation>
    </message>
    <message>
        <source>the same payer and id within 5 days, with another amount or account</source>
        <translation>5 天内付款方和 ID 相同，但金额或账户不同</translation>
    </message>
    <message>
        <source>the same accounts and reference within 5 days, with another amount</source>
        <translation>5 天内账户和附言相同，但金额不同</translation>
    </message>
    <message>
        <source>the same id or reference, and that payment is still scheduled for another date</source>
        <translation>ID 或附言相同，且那笔支付仍预约于另一日期执行</translation>
    </message>
    <message>
        <source>the daily total is unknown while a bank is unreachable; try again</source>
        <translation>有银行不可达时，每日总额未知；请重试</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and execution dates at most 5 days apart</source>
        <translation>标识、账户和金额相同，执行日期相差不超过 5 天</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and it was due before that payment was made</source>
        <translation>标识、账户和金额相同，且在那笔支付之前就已到期</translation>
    </message>
    <message>
        <source>the same ids, accounts and amount, and no execution date to distinguish them</source>
        <translation>标识、账户和金额相同，没有可区分的执行日期</translation>
    </message>
    <message>
        <source>the same row of the same file, and no execution date to distinguish them</source>
        <translation>同一文件的同一行，没有可区分的执行日期</translation>
    </message>
    <message>
        <source>the same accounts, amount and reference within 5 days</source>
        <translation>5 天内账户、金额和参考号相同</translation>
    </message>
    <message>
        <source>the same accounts and amount within 5 days, and no ids or reference to distinguish them</source>
        <translation>5 天内账户和金额相同，且没有可区分的标识或参考号</translation>
    </message>
    <message>
        <source>the same accounts and amount within 5 days, in a file that repeats an earlier one</source>
        <translation>5 天内账户和金额相同，且文件重复了较早的文件</translation>
    </message>
    <message>
        <source>the same accounts and amount within 5 days, and no ids or numbered reference</source>
        <translation>5 天内账户和金额相同，且没有标识或带编号的参考号</translation>
    </message>
    <message>
        <source>the same amount, and account names that differ only in spelling</source>
        <translation>金额相同，且账户名称仅写法不同</translation>
    </message>
    <message>
        <source>the same account numbers, banks and amount, but another participant</source>
        <translation>账号、银行和金额均相同，但参与者不同</translation>
    </message>
    <message>
        <source>the same account numbers and amount, and only one of the two specifies the bank</source>
        <translation>账号和金额相同，且两者中只有一笔指定了银行</translation>
    </message>
    <message>
        <source>payment.debtor.account: must be omitted, because the type %1 has no debtor</source>
        <translation>payment.debtor.account：不能填写，类型 %1 没有付款方</translation>
    </message>
    <message>
        <source>payment.creditor.account: must be omitted, because the type %1 has no creditor</source>
        <translation>payment.creditor.account：不能填写，类型 %1 没有收款方</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: only an authorisation that can be released may have an expiry</source>
        <translation>payment.expires_at_ns：只有可解除的预授权才能设置到期时间</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: an authorisation cannot have both an execution date and an expiry</source>
        <translation>payment.expires_at_ns：预授权不能同时设置执行日期和到期时间</translation>
    </message>
    <message>
        <source>there is no payment type "%1"; `indoubtctl type list` shows all types</source>
        <translation>没有支付类型“%1”；`indoubtctl type list` 可列出所有类型</translation>
    </message>
    <message>
        <source>there is no payment type "%1"; did you mean %2?</source>
        <translation>没有支付类型“%1”；您是指 %2 吗？</translation>
    </message>
    <message>
        <source>reason_code: must be four letters or digits, such as AC04</source>
        <translation>reason_code：必须为四个字母或数字，例如 AC04</translation>
    </message>
    <message>
        <source>%1 is not a follow-up type</source>
        <translation>%1 不是后续支付类型</translation>
    </message>
    <message>
        <source>%1 is a follow-up type: specify the original payment</source>
        <translation>%1 是后续支付类型：请指定原支付</translation>
    </message>
    <message>
        <source>%1 debits %2, but does not follow a payment that reserved funds there</source>
        <translation>%1 要从 %2 扣款，但没有在该账户冻结资金的原支付</translation>
    </message>
    <message>
        <source>retry of a payment that was not paid on %1: %2</source>
        <translation>重试 %1 未成功的支付：%2</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1" for %2, %3</source>
        <translation>疑似与预约于 %2 的“%1”重复，%3</translation>
    </message>
    <message>
        <source>already accepted: scheduled for %1</source>
        <translation>此前已受理：预约于 %1 执行</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1", scheduled for %2: %3</source>
        <translation>疑似与预约于 %2 的“%1”重复：%3</translation>
    </message>
    <message>
        <source>suspected duplicate of "%1", scheduled for %2, from %3: %4</source>
        <translation>疑似与预约于 %2 的“%1”重复（来自 %3）：%4</translation>
    </message>
    <message>
        <source>which may have been cancelled: %1</source>
        <translation>该支付可能已被取消：%1</translation>
    </message>
    <message>
        <source>cancelled by %1 on %2: %3</source>
        <translation>已由 %1 于 %2 取消：%3</translation>
    </message>
    <message>
        <source>it repeats "%1" for %2, %3</source>
        <translation>它与“%1”（%2）重复，%3</translation>
    </message>
    <message>
        <source>possible duplicate of %1, which is still in progress; no new payment was made</source>
        <translation>可能与仍在进行中的 %1 重复；未发起新的支付</translation>
    </message>
    <message>
        <source>this payment was already made</source>
        <translation>这笔支付此前已完成</translation>
    </message>
    <message>
        <source>suspected duplicate of %1, paid on %2: %3</source>
        <translation>疑似与 %2 支付的 %1 重复：%3</translation>
    </message>
    <message>
        <source>suspected duplicate of %1, paid on %2 from %3: %4</source>
        <translation>疑似与 %2 支付的 %1 重复（来自 %3）：%4</translation>
    </message>
    <message>
        <source>the original payment is scheduled, and has not started yet</source>
        <translation>原支付已预约，尚未开始</translation>
    </message>
    <message>
        <source>payment.idempotency_key: the next follow-up of this payment must use the key "%1"</source>
        <translation>payment.idempotency_key：这笔支付的下一笔后续支付必须使用键“%1”</translation>
    </message>
    <message>
        <source>payment.follows: a follow-up uses the accounts of the original payment, not %1</source>
        <translation>payment.follows：后续支付使用原支付的账户，而不是 %1</translation>
    </message>
    <message>
        <source>try again when it is reachable</source>
        <translation>请在其恢复可达后重试</translation>
    </message>
    <message>
        <source>try again in a few seconds</source>
        <translation>请几秒后重试</translation>
    </message>
    <message>
        <source>%1, and may be running another follow-up of this payment; %2</source>
        <translation>%1，且可能正在执行该支付的另一笔后续支付；%2</translation>
    </message>
    <message>
        <source>execution_date: a follow-up is executed immediately; omit the date</source>
        <translation>execution_date：后续支付会立即执行；请去掉日期</translation>
    </message>
    <message>
        <source>an earlier follow-up of this payment is still waiting for the coordinator; try again</source>
        <translation>此支付的上一笔后续支付仍在等待协调者；请重试</translation>
    </message>
    <message>
        <source>follows: no payment has the idempotency key "%1"</source>
        <translation>follows：没有幂等键为“%1”的支付</translation>
    </message>
    <message>
        <source>a payment of a loan cannot have a follow-up, because the schedule would no longer repay the loan</source>
        <translation>贷款的支付不能有后续支付，否则还款计划将无法还清贷款</translation>
    </message>
    <message>
        <source>another follow-up of this payment was submitted concurrently; check the remaining amount, then try again</source>
        <translation>这笔支付同时有另一笔后续支付提交；请查看剩余金额后重试</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" belongs to a different payment of another user, %2, which has failed; no new payment was made. Use another key</source>
        <translation>idempotency_key：“%1”属于其他用户的另一笔支付 %2，该支付已失败；未发起新的支付。请使用另一个键</translation>
    </message>
    <message>
        <source>the first payment of this standing order was cancelled, but not the later ones; do not submit it again</source>
        <translation>该定期支付的第一笔已取消，但后续支付未取消；请勿再次提交</translation>
    </message>
    <message>
        <source>the account %1 cannot be compared with that of the earlier payment while %2 is down; try again</source>
        <translation>%2 宕机期间，无法将账户 %1 与较早支付的账户进行比较；请重试</translation>
    </message>
    <message>
        <source>a top-up must credit a wallet, and account %1 is not a wallet; use a transfer</source>
        <translation>充值只能充入钱包，而账户 %1 不是钱包；请改用转账</translation>
    </message>
    <message>
        <source>a withdrawal must debit a wallet, and account %1 is not a wallet; use a transfer</source>
        <translation>提现只能从钱包提出，而账户 %1 不是钱包；请改用转账</translation>
    </message>
    <message>
        <source>%1: required for the type %2</source>
        <translation>%1：类型 %2 必须填写此项</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: the expiry is in the past</source>
        <translation>payment.expires_at_ns：到期时间已过</translation>
    </message>
    <message>
        <source>payment.idempotency_key: required; use a unique key for each payment, so that a retry cannot pay twice</source>
        <translation>payment.idempotency_key：必填；请为每笔支付使用唯一的键，以免重试时重复付款</translation>
    </message>
    <message>
        <source>a loan must be in a currency; securities cannot be lent</source>
        <translation>贷款必须以货币计价；不能出借证券</translation>
    </message>
    <message>
        <source>payment.follows: specify the type and omit the legs; they are derived from the remaining amount of the original payment</source>
        <translation>payment.follows：请指定类型，不要填写分录；分录按原支付的剩余金额生成</translation>
    </message>
    <message>
        <source>payment.amount: must be greater than zero; a follow-up without an amount uses the full remaining amount</source>
        <translation>payment.amount：必须大于零；后续支付不填金额时使用全部剩余金额</translation>
    </message>
    <message>
        <source>payment.legs: only the service may mark a leg as exempt</source>
        <translation>payment.legs：只有服务端可以将分录标记为豁免</translation>
    </message>
    <message>
        <source>payment.execution_date: "%1" is not a valid date; use YYYY-MM-DD, such as 2026-12-31</source>
        <translation>payment.execution_date：“%1”不是有效的日期；请使用 YYYY-MM-DD 格式，例如 2026-12-31</translation>
    </message>
    <message>
        <source>the coordinator has not confirmed that the request is stored</source>
        <translation>协调者尚未确认请求已保存</translation>
    </message>
    <message>
        <source>payment.follows: a follow-up cannot be queued; submit it directly</source>
        <translation>payment.follows：后续交易不能通过队列提交；请直接提交</translation>
    </message>
    <message>
        <source>payment.expires_at_ns: an authorisation with an expiry cannot be queued; submit it directly</source>
        <translation>payment.expires_at_ns：带到期时间的预授权不能通过队列提交；请直接提交</translation>
    </message>
    <message>
        <source>payment.refs.file: a row of a payment file cannot be queued; import the file</source>
        <translation>payment.refs.file：支付文件中的行不能通过队列提交；请导入该文件</translation>
    </message>
    <message>
        <source>payment.legs: a payment that moves no money cannot be queued, because no event would report its outcome</source>
        <translation>payment.legs：不转移资金的支付不能通过队列提交，因为没有事件会报告其结果</translation>
    </message>
    <message>
        <source>expires_at: the request expires before its execution date</source>
        <translation>expires_at：请求在执行日期之前过期</translation>
    </message>
    <message>
        <source>an account is unknown, but it may exist at %1, which is not up</source>
        <translation>账户未知，但它可能存在于未运行的 %1</translation>
    </message>
    <message>
        <source>the risk rules in %1 cannot be read; load a valid file with `indoubtctl risk load`</source>
        <translation>无法读取 %1 中的风控规则；请用 `indoubtctl risk load` 加载有效的文件</translation>
    </message>
    <message>
        <source>the risk rules cannot assess this payment now, because %1; try again</source>
        <translation>风控规则现在无法评估这笔支付，原因：%1；请重试</translation>
    </message>
    <message>
        <source>it needs a review, with the score %1: %2</source>
        <translation>需要审核，评分为 %1：%2</translation>
    </message>
    <message>
        <source>assess the held payment %1 again</source>
        <translation>重新评估待审核的支付 %1</translation>
    </message>
    <message>
        <source>the risk rules accept it with the whole history (score %1)</source>
        <translation>历史完整后，风控规则接受了该支付（评分 %1）</translation>
    </message>
    <message>
        <source>payments are held because the risk rules lack history: %1 (payments: %2)</source>
        <translation>风控规则缺少历史，支付被转为待审核：%1（支付笔数：%2）</translation>
    </message>
    <message>
        <source>reject the payment %1 of a standing order</source>
        <translation>拒绝定期付款中的 %1</translation>
    </message>
    <message>
        <source>its score is %1: %2</source>
        <translation>其评分为 %1：%2</translation>
    </message>
    <message>
        <source>the risk rule %1 names this account as %2, and would no longer apply to it; first replace that name with %3 in the rules</source>
        <translation>风控规则 %1 以 %2 指代此账户，更改后将不再适用；请先在规则中把该名称改为 %3</translation>
    </message>
    <message>
        <source>reason: required to change the risk rules</source>
        <translation>reason：修改风控规则必须填写理由</translation>
    </message>
    <message>
        <source>another operator has changed the risk rules; read them again before you change them</source>
        <translation>另一位操作员已修改风控规则；请重新查看后再修改</translation>
    </message>
    <message>
        <source>remove the risk rules</source>
        <translation>移除风控规则</translation>
    </message>
    <message>
        <source>load risk rules (review %1, reject %2): %3</source>
        <translation>加载风控规则（审核 %1，拒绝 %2）：%3</translation>
    </message>
    <message>
        <source>risk rules do not apply to this payment; instead of a follow-up, mark the original payment</source>
        <translation>风控规则不适用于这笔支付；如果它是后续支付，请标记原支付</translation>
    </message>
    <message>
        <source>a payment that has not started can be marked only after a reviewer has rejected it</source>
        <translation>尚未开始的支付只有在被审核人拒绝后才能标记</translation>
    </message>
    <message>
        <source>only the latest %1 payments are used, which go back to %2</source>
        <translation>仅使用最近的 %1 笔支付，最早到 %2</translation>
    </message>
    <message>
        <source>the past payments are still being read</source>
        <translation>仍在读取历史支付</translation>
    </message>
    <message>
        <source>%1; this submission was not accepted. If the key has not been paid since, use another key to pay</source>
        <translation>%1；本次未受理。如果该幂等键此后未被支付，请使用另一个幂等键支付</translation>
    </message>
    <message>
        <source>%1, so the account %2 cannot be checked; the payment was not accepted</source>
        <translation>%1，因此无法检查账户 %2；该支付未被受理</translation>
    </message>
    <message>
        <source>node %1 is not up, so the account %2 cannot be checked; the payment was not accepted. Try again when the node is up</source>
        <translation>节点 %1 未运行，无法核对账户 %2；该支付未受理。请在节点恢复后重试</translation>
    </message>
    <message>
        <source>the name of a loan must have 1 to %1 ASCII letters, digits, hyphens or underscores</source>
        <translation>贷款名称须由 1 至 %1 个 ASCII 字母、数字、连字符或下划线组成</translation>
    </message>
    <message>
        <source>payment: a loan needs the type loan-pay-out, the key %1, a monthly period, the principal as its amount, and no legs or debtor</source>
        <translation>payment：贷款须使用类型 loan-pay-out、键 %1 和按月周期，金额须等于本金，且不得包含分录或付款方</translation>
    </message>
    <message>
        <source>no running participant has the account %1 in its built-in ledger, which a loan needs</source>
        <translation>运行中的参与者的内置账本中都没有账户 %1，而贷款需要此类账户</translation>
    </message>
    <message>
        <source>a loan needs an open current account or wallet, and %1 is not one</source>
        <translation>贷款需要状态正常的活期账户或钱包，%1 不符合要求</translation>
    </message>
    <message>
        <source>the account %1 is in %2, so the loan must be too</source>
        <translation>账户 %1 的币种为 %2，贷款须使用相同币种</translation>
    </message>
    <message>
        <source>the account %1 belongs to a different loan; choose another name</source>
        <translation>账户 %1 属于另一笔贷款；请另选名称</translation>
    </message>
    <message>
        <source>payment.idempotency_key: keys that end in /from-DATE/no-NUMBER are reserved for standing orders and loans</source>
        <translation>payment.idempotency_key：以 /from-DATE/no-NUMBER 结尾的键保留给定期支付和贷款</translation>
    </message>
    <message>
        <source>payment.recurrence: a queued request, a row of a file, a follow-up or an authorisation with an expiry cannot repeat</source>
        <translation>payment.recurrence：队列请求、文件中的行、后续支付和带有效期的授权不能重复执行</translation>
    </message>
    <message>
        <source>payment.recurrence.every: a period is required</source>
        <translation>payment.recurrence.every：必须指定周期</translation>
    </message>
    <message>
        <source>payment.execution_date: a standing order or a loan needs a start date, and cannot run past the year 2200</source>
        <translation>payment.execution_date：定期支付或贷款需要开始日期，且不能超过 2200 年</translation>
    </message>
    <message>
        <source>payment.legs: the payment would have %1 legs including the clearing legs; the limit is %2</source>
        <translation>payment.legs：加上清算分录后共有 %1 条分录，上限为 %2 条</translation>
    </message>
    <message>
        <source>the service is stopping, so this call was not executed; repeat it with the same key</source>
        <translation>服务正在停止，因此本次调用未执行；请用同一个键重复调用</translation>
    </message>
    <message>
        <source>the settlement date %1 is in the past; to settle the trade now, specify today's date</source>
        <translation>交收日 %1 已过；如需现在交收，请指定今天的日期</translation>
    </message>
    <message>
        <source>payment.trade: a trade cannot have legs, another type, an original payment, a recurrence, an expiry or a file</source>
        <translation>payment.trade：证券交易不能带有分录、其他类型、原支付、重复周期、到期时间或文件</translation>
    </message>
    <message>
        <source>payment.execution_date: a trade needs its settlement date</source>
        <translation>payment.execution_date：证券交易必须有交收日</translation>
    </message>
    <message>
        <source>there is no bank %1; the banks are %2</source>
        <translation>没有银行 %1；现有银行：%2</translation>
    </message>
    <message>
        <source>To use a new account, open it first: %1</source>
        <translation>如需使用新账户，请先开立：%1</translation>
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
        <source>the payment types in %1 cannot be read: %2; load a valid file with `indoubtctl type load`</source>
        <translation>无法读取 %1 中的支付类型：%2；请用 `indoubtctl type load` 加载有效的文件</translation>
    </message>
    <message>
        <source>load types: %1</source>
        <translation>加载支付类型：%1</translation>
    </message>
    <message>
        <source>settle the dismissed payment %1 as paid</source>
        <translation>将未补偿即清除的支付 %1 按已支付结算</translation>
    </message>
    <message>
        <source>settle the dismissed payment %1 as unpaid</source>
        <translation>将未补偿即清除的支付 %1 按未支付结算</translation>
    </message>
    <message>
        <source>%1 has not booked its correction, so the item stays open: %2</source>
        <translation>%1 未记入更正，因此该事项仍待处理：%2</translation>
    </message>
    <message>
        <source>the correction at %1 is not decided yet; it is safe to try again</source>
        <translation>%1 的更正尚未决定；可以安全地重试</translation>
    </message>
    <message>
        <source>%1. The correction is already booked at %2, so repeat it with the same choice</source>
        <translation>%1。更正已在 %2 入账，请以相同的选择重试</translation>
    </message>
    <message>
        <source>the payment %1 is not cleared either and has no result yet; resolve it first</source>
        <translation>支付 %1 同样未清算，且尚无结果；请先处置它</translation>
    </message>
    <message>
        <source>record uncleared payments of %1 as settled elsewhere</source>
        <translation>将 %1 的未清算支付记为已在别处结算</translation>
    </message>
    <message>
        <source>book uncleared payments of %1</source>
        <translation>补记 %1 的未清算支付</translation>
    </message>
    <message>
        <source>the answer was not booked, so the item stays open: %1</source>
        <translation>处理结果未入账，因此该事项仍待复核：%1</translation>
    </message>
    <message>
        <source>the answer is not decided yet; it is safe to try again</source>
        <translation>处理结果尚未决定；可以安全地重试</translation>
    </message>
    <message>
        <source>the payments count as settled elsewhere, and no position has changed</source>
        <translation>这些支付视为已在别处结算，头寸没有变化</translation>
    </message>
    <message>
        <source>the payments are now in the positions, and the next window settles them</source>
        <translation>这些支付已计入头寸，将在下一场次结算</translation>
    </message>
    <message>
        <source>amount: must not be zero</source>
        <translation>amount：不能为零</translation>
    </message>
    <message>
        <source>reason: required for an adjustment</source>
        <translation>reason：调整时必填</translation>
    </message>
    <message>
        <source>account: %1 is not a clearing, due-, for- or at- account</source>
        <translation>account：%1 不是 clearing、due-、for- 或 at- 账户</translation>
    </message>
    <message>
        <source>amount: the account %1 is in %2</source>
        <translation>amount：账户 %1 的币种是 %2</translation>
    </message>
    <message>
        <source>adjust %1 by %2</source>
        <translation>将 %1 调整 %2</translation>
    </message>
    <message>
        <source>the adjustment exceeds the approval threshold and is held for review; another user must release it with `%1`</source>
        <translation>该调整超过审批阈值，正在等待审核；须由另一名用户通过 `%1` 放行</translation>
    </message>
    <message>
        <source>the adjustment with this key was rejected in review; use a new key to submit it again</source>
        <translation>使用此键的调整已在审核中被拒绝；请使用新键重新提交</translation>
    </message>
    <message>
        <source>settlement in %1 keeps failing: %2</source>
        <translation>%1 的结算持续失败：%2</translation>
    </message>
    <message>
        <source>amount: must be greater than zero</source>
        <translation>amount：必须大于零</translation>
    </message>
    <message>
        <source>its payment is not decided yet</source>
        <translation>其支付尚未决定</translation>
    </message>
    <message>
        <source>the settlement accounts are already at %1 and hold funds</source>
        <translation>结算账户已设在 %1，且存有资金</translation>
    </message>
    <message>
        <source>bank: %1 has no accounts; specify a participant</source>
        <translation>bank：%1 没有账户；请指定一个参与者</translation>
    </message>
    <message>
        <source>payment %1 has changed the balances meanwhile; try again</source>
        <translation>支付 %1 在此期间改变了余额；请重试</translation>
    </message>
    <message>
        <source>the coordinator did not respond, so it is unknown whether the settlement payment was made</source>
        <translation>协调者无响应，无法确定这笔结算支付是否已执行</translation>
    </message>
    <message>
        <source>the limit of 99 windows a day is reached; the next one can be closed tomorrow</source>
        <translation>已达每天 99 个场次的上限；下一个场次明天才能关闭</translation>
    </message>
    <message>
        <source>cannot determine from the log of node %1 which window is due; try again</source>
        <translation>无法从节点 %1 的日志确定待结算的场次；请重试</translation>
    </message>
    <message>
        <source>the shortfall is now %1, which is more than the guarantee fund was asked to pay; check the positions again</source>
        <translation>资金缺口现为 %1，超过了原定由担保基金垫付的金额；请重新查看头寸</translation>
    </message>
    <message>
        <source>there are no accounts in %1</source>
        <translation>没有 %1 账户</translation>
    </message>
    <message>
        <source>%1 owes the guarantee fund only %2</source>
        <translation>%1 只欠担保基金 %2</translation>
    </message>
    <message>
        <source>amount: must not be negative</source>
        <translation>amount：不能为负</translation>
    </message>
    <message>
        <source>reason: required; describe the collateral</source>
        <translation>reason：必填；请写明抵押品</translation>
    </message>
    <message>
        <source>settlement is not set up; choose the settlement agent with `settle agent`</source>
        <translation>尚未设置结算；请用 `settle agent` 指定结算代理行</translation>
    </message>
    <message>
        <source>put off closing the window in %1</source>
        <translation>推迟关闭 %1 的场次</translation>
    </message>
    <message>
        <source>settlement in %1 waits: %2</source>
        <translation>%1 的结算正在等待：%2</translation>
    </message>
    <message>
        <source>%1. The rest was not affected: check the positions</source>
        <translation>%1。其余部分未受影响：请查看头寸</translation>
    </message>
    <message>
        <source>it is unknown whether a dismissed payment needs a correction: %1</source>
        <translation>无法确定是否有未补偿即清除的支付需要更正：%1</translation>
    </message>
    <message>
        <source>settlement in %1 is stopped: %2</source>
        <translation>%1 的结算已停止：%2</translation>
    </message>
    <message>
        <source>%1; book its correction, which `indoubtctl recovery show` previews</source>
        <translation>%1；请记入其更正，可用 `indoubtctl recovery show` 预览</translation>
    </message>
    <message>
        <source>the positions in %1 cannot be checked while %2 is not up</source>
        <translation>%2 未运行时无法检查 %1 的头寸</translation>
    </message>
    <message>
        <source>%1; find the cause, and book the difference with `indoubtctl settle adjust`</source>
        <translation>%1；请查明原因，再用 `indoubtctl settle adjust` 记入差额</translation>
    </message>
    <message>
        <source>the payment %1 (%2, %3) was dismissed, and is booked at %4 but not at %5</source>
        <translation>支付 %1（%2，%3）未补偿即被清除，已在 %4 入账，但未在 %5 入账</translation>
    </message>
    <message>
        <source>find out whether the payee has the money in the end, and choose paid or unpaid accordingly. No customer's balance changes. If a bank has already paid too much or too little, the next window settles the difference</source>
        <translation>请查明收款方最终是否收到款项，并据此选择已支付或未支付。客户余额不会改变。如果某家银行已多付或少付，下一场次会结清差额</translation>
    </message>
    <message>
        <source>settlement in %1</source>
        <translation>%1 的结算</translation>
    </message>
    <message>
        <source>the payment history cannot be read</source>
        <translation>无法读取支付历史</translation>
    </message>
    <message>
        <source>it is unknown whether every payment between banks was cleared: %1</source>
        <translation>无法确定每笔跨行支付是否都已清算：%1</translation>
    </message>
    <message>
        <source>the payment history is still being searched</source>
        <translation>仍在搜索支付历史</translation>
    </message>
    <message>
        <source>payments of %1 between banks were made after the settlement agent was named, but are in no position</source>
        <translation>指定结算代理行之后发生了 %1 的跨行支付，但未计入任何头寸</translation>
    </message>
    <message>
        <source>ask the banks whether they have settled these payments outside Indoubt. If not, book them, and the next window settles them. No customer's balance changes</source>
        <translation>请向各银行确认这些支付是否已在 Indoubt 之外结算。如果没有，请补记入账，下一场次将结算它们。客户余额不会变化</translation>
    </message>
    <message>
        <source>resolve the payment %1, which is not cleared either and has no result yet; then %2</source>
        <translation>请先处置支付 %1，它同样未清算且尚无结果；然后%2</translation>
    </message>
    <message>
        <source>%1 is a file; specify a new or empty directory</source>
        <translation>%1 是文件；请指定新目录或空目录</translation>
    </message>
    <message>
        <source>there is no backup in %1: the file %2 is missing; the backup did not finish, or this is the wrong directory</source>
        <translation>%1 中没有备份：缺少文件 %2；备份未完成，或目录不对</translation>
    </message>
    <message>
        <source>the backup is damaged: %1 has changed since it was written; use another backup</source>
        <translation>备份已损坏：%1 在写入后被更改；请使用其他备份</translation>
    </message>
    <message>
        <source>the scheduled and held payments, standing orders, loan schedules and cancellations in the missing records. Submit the payments again under their keys, except those that you have cancelled, and schedule the rest of a series under a new key</source>
        <translation>缺失记录中的预约支付、待审核支付、定期支付、还款计划和取消操作。请用原来的幂等键重新提交这些支付（已取消的除外），并用新的幂等键预约系列支付的剩余部分</translation>
    </message>
    <message>
        <source>the opening balances in the missing records, which you then enter again. If the coordinator has lost records too, the payments within this bank are lost as well</source>
        <translation>缺失记录中的期初余额，之后需要重新输入。如果协调者也丢失了记录，此银行的行内支付也会丢失</translation>
    </message>
    <message>
        <source>If you have a copy of the node's files in the directory COPY, put back the newest one. To get one from a backup, restore that to COPY, but do not start it.</source>
        <translation>如果目录 COPY 中有该节点文件的拷贝，请放回最新的一份。若要从备份获取，请将备份恢复到 COPY，但不要启动它。</translation>
    </message>
    <message>
        <source>Otherwise, use a gateway's mirrors. Stop that gateway's host, copy its directory data/gateway to MIRROR on this host, and start it again. All other hosts must be running.</source>
        <translation>否则，请使用网关的镜像。停止该网关的主机，将其目录 data/gateway 复制到此主机的 MIRROR，然后再启动它。其他所有主机都必须在运行。</translation>
    </message>
    <message>
        <source>the last records, if the mirrors lack them and no other log proves them</source>
        <translation>镜像中缺少、且没有其他日志能证明的最后几条记录</translation>
    </message>
    <message>
        <source>Otherwise, accept the loss. The node then rebuilds what the other logs prove.</source>
        <translation>否则，请接受损失。节点随后会重建其他日志能证明的内容。</translation>
    </message>
    <message>
        <source>%1 Keep your applications stopped until you have repeated any lost freezes, closures and limits.</source>
        <translation>%1在重新设置所有丢失的冻结、销户和限额之前，请让应用保持停止。</translation>
    </message>
    <message>
        <source>If the hosts were restored from different backups, stop them all, empty etcd once, and restore the same backup on each.</source>
        <translation>如果各主机是从不同的备份还原的，请停止所有主机，清空一次 etcd，然后在每台主机上还原同一个备份。</translation>
    </message>
    <message>
        <source>Otherwise, start the node as it is. It then rebuilds what the other logs prove.</source>
        <translation>否则，请按现状启动节点。它随后会重建其他日志能证明的内容。</translation>
    </message>
    <message>
        <source>cannot write %1: %2; the node needs a writable directory</source>
        <translation>无法写入 %1：%2；节点需要可写的目录</translation>
    </message>
    <message>
        <source>cannot write %1: %2, then restart the node</source>
        <translation>无法写入 %1：%2，然后重启该节点</translation>
    </message>
    <message>
        <source>cannot write %1: its directory does not exist</source>
        <translation>无法写入 %1：其目录不存在</translation>
    </message>
    <message>
        <source>the database %1 is in use; stop that process first, or choose another data directory</source>
        <translation>数据库 %1 正在使用中；请先停止占用它的进程，或选择其他数据目录</translation>
    </message>
    <message>
        <source>the database %1 is in use by %2; stop that process first, or choose another data directory</source>
        <translation>数据库 %1 正被 %2 使用；请先停止该进程，或选择其他数据目录</translation>
    </message>
    <message>
        <source>the disk has not completed a write for %1 s</source>
        <translation>磁盘已有 %1 秒未完成写入</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster or version</source>
        <translation>%1 属于其他集群或版本</translation>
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
        <source>the index %1 is damaged or outdated, and is being rebuilt</source>
        <translation>索引 %1 已损坏或已过时，正在重建</translation>
    </message>
    <message>
        <source>%1; nothing was changed</source>
        <translation>%1；未作任何更改</translation>
    </message>
    <message>
        <source>the header or the schema of the database %1 is damaged; %2</source>
        <translation>数据库 %1 的文件头或表结构已损坏；%2</translation>
    </message>
    <message>
        <source>records of %1 disappeared while they were being read: it had %2 and now has %3; the disk may be faulty</source>
        <translation>读取期间 %1 丢失了记录：原有 %2 条，现有 %3 条；磁盘可能有故障</translation>
    </message>
    <message>
        <source>the write-ahead log of %1 was truncated while the node was running</source>
        <translation>%1 的预写日志在节点运行期间被截断</translation>
    </message>
    <message>
        <source>%1; the node stops because the state of the data on disk is unknown</source>
        <translation>%1；磁盘上的数据状态未知，节点停止运行</translation>
    </message>
    <message>
        <source>the log %1 is closed; its node is down</source>
        <translation>日志 %1 已关闭；其节点已宕机</translation>
    </message>
    <message>
        <source>cannot create %1</source>
        <translation>无法创建 %1</translation>
    </message>
    <message>
        <source>cannot rename %1: %2</source>
        <translation>无法重命名 %1：%2</translation>
    </message>
    <message>
        <source>the database is damaged (%1); %2</source>
        <translation>数据库已损坏（%1）；%2</translation>
    </message>
    <message>
        <source>its files could not be read completely</source>
        <translation>其文件无法完整读取</translation>
    </message>
    <message>
        <source>the database %1 contains no records</source>
        <translation>数据库 %1 中没有记录</translation>
    </message>
    <message>
        <source>an operator action in %1 cannot be read</source>
        <translation>无法读取 %1 中的一条操作记录</translation>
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
        <source>the database %1 and its write-ahead log %1-wal do not match: %2; %3</source>
        <translation>数据库 %1 与其预写日志 %1-wal 不匹配：%2；%3</translation>
    </message>
    <message>
        <source>%1 pages are missing from the database, but the write-ahead log has at most %2</source>
        <translation>数据库缺少 %1 页，而预写日志最多只有 %2 页</translation>
    </message>
    <message>
        <source>no records are readable with the write-ahead log, and %1 without it</source>
        <translation>使用预写日志时无法读取任何记录，不使用时可读取 %1 条</translation>
    </message>
    <message>
        <source>applying it would revert the database from record %1 to record %2</source>
        <translation>应用预写日志会使数据库从记录 %1 回退到记录 %2</translation>
    </message>
    <message>
        <source>the database %1 has a malformed page</source>
        <translation>数据库 %1 中有损坏的页</translation>
    </message>
    <message>
        <source>records are missing between the end of the database (record %1) and the end of the write-ahead log (record %2)</source>
        <translation>数据库末尾（记录 %1）与预写日志末尾（记录 %2）之间缺少记录</translation>
    </message>
    <message>
        <source>its pages do not match those of the database</source>
        <translation>预写日志中的页与数据库的页不匹配</translation>
    </message>
    <message>
        <source>cannot check on a copy whether %1 matches its write-ahead log: %2</source>
        <translation>无法在副本上检查 %1 与其预写日志是否匹配：%2</translation>
    </message>
    <message>
        <source>nothing was changed. %1, %1-wal and %1.lock belong together, so if you replace them, take all from a single copy</source>
        <translation>未做任何更改。%1、%1-wal 和 %1.lock 是一个整体，如需替换，请全部取自同一份副本</translation>
    </message>
    <message>
        <source>the database %1 is missing, but this node has written records</source>
        <translation>数据库 %1 缺失，但该节点曾写入记录</translation>
    </message>
    <message>
        <source>the database %1 is empty, but this node has written records</source>
        <translation>数据库 %1 为空，但该节点曾写入记录</translation>
    </message>
    <message>
        <source>the database %1 ends at record %2, but record %3 was durable: its write-ahead log %1-wal was removed, truncated or damaged, or an old copy was restored</source>
        <translation>数据库 %1 止于记录 %2，但记录 %3 已落盘：其预写日志 %1-wal 被删除、截断或损坏，或者被换成了旧副本</translation>
    </message>
    <message>
        <source>the files of %1 were copied while the node was writing them: the log ends at record %2, but record %3 was written before the copy finished. The logs in such a copy are inconsistent: a payment can be booked at one node and unknown at another. Use `indoubtctl backup` for consistent copies</source>
        <translation>%1 的文件是在节点写入期间复制的：日志止于记录 %2，而记录 %3 在复制完成前已写入。这种副本中各节点的日志不一致：一笔支付可能在一个节点已入账，在另一个节点却没有记录。请用 `indoubtctl backup` 制作一致的副本</translation>
    </message>
    <message>
        <source>the database %1 is missing or empty, but its write-ahead log %1-wal contains records; %2</source>
        <translation>数据库 %1 缺失或为空，但其预写日志 %1-wal 中有记录；%2</translation>
    </message>
    <message>
        <source>the index %1 is not open</source>
        <translation>索引 %1 未打开</translation>
    </message>
    <message>
        <source>the table of paid idempotency keys in %1 is damaged</source>
        <translation>%1 中的已支付幂等键表已损坏</translation>
    </message>
    <message>
        <source>%1, and is being rebuilt from the log; payments wait until then</source>
        <translation>%1，正在根据日志重建；在此之前支付将等待</translation>
    </message>
    <message>
        <source>%1, so duplicate payments cannot be detected; %2. To continue without the lost data: %3</source>
        <translation>%1，因此无法检测重复支付；%2。如要放弃丢失的数据并继续运行：%3</translation>
    </message>
    <message>
        <source>record %1 of %2 is damaged</source>
        <translation>%2 的记录 %1 已损坏</translation>
    </message>
    <message>
        <source>records %1 to %2 of %3 cannot be read</source>
        <translation>无法读取 %3 的记录 %1 至 %2</translation>
    </message>
    <message>
        <source>their block cannot be unpacked: %1</source>
        <translation>无法解压所在的数据块：%1</translation>
    </message>
    <message>
        <source>it was written by a newer version</source>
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
        <source>its header is damaged</source>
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
        <source>an XID is missing</source>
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
        <translation>所在数据块的校验和错误</translation>
    </message>
    <message>
        <source>their block is empty</source>
        <translation>所在的数据块为空</translation>
    </message>
    <message>
        <source>record %1 of %2 cannot be read</source>
        <translation>无法读取 %2 的记录 %1</translation>
    </message>
    <message>
        <source>records %1 to %2 can be read</source>
        <translation>可以读取记录 %1 至 %2</translation>
    </message>
    <message>
        <source>the snapshot at record %1 can be read</source>
        <translation>可以读取记录 %1 处的快照</translation>
    </message>
    <message>
        <source>no records can be read</source>
        <translation>无法读取任何记录</translation>
    </message>
    <message>
        <source>the database %1 is damaged at record %2: %3; %4; %5</source>
        <translation>数据库 %1 在记录 %2 处损坏：%3；%4；%5</translation>
    </message>
    <message>
        <source>it is missing, and the next record is %1</source>
        <translation>该记录缺失，下一条是 %1</translation>
    </message>
    <message>
        <source>its checksum is wrong</source>
        <translation>其校验和错误</translation>
    </message>
    <message>
        <source>it is not the expected record</source>
        <translation>与预期的记录不符</translation>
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
        <translation>快照之前的记录缺失</translation>
    </message>
    <message>
        <source>cannot migrate %1: record %2 cannot be read (%3)</source>
        <translation>无法迁移 %1：无法读取记录 %2（%3）</translation>
    </message>
    <message>
        <source>it contains no record</source>
        <translation>其中没有记录</translation>
    </message>
    <message>
        <source>%1 is a database of another program; choose another data directory</source>
        <translation>%1 是其他程序的数据库；请选择其他数据目录</translation>
    </message>
    <message>
        <source>%1 has schema version %2, but this program supports versions up to %3; use the newer version that wrote it. Nothing was changed</source>
        <translation>%1 的结构版本为 %2，而本程序最高支持版本 %3；请使用写入它的较新版本。未作任何更改</translation>
    </message>
    <message>
        <source>%1 was written by a version without record checksums; start a cluster on it once to add them</source>
        <translation>%1 由不含记录校验和的旧版本写入；请用它启动一次集群以补上校验和</translation>
    </message>
    <message>
        <source>%1, then restart the node</source>
        <translation>%1，然后重启该节点</translation>
    </message>
    <message>
        <source>the disk is full; free some space, then restart the node</source>
        <translation>磁盘已满；请腾出空间，然后重启该节点</translation>
    </message>
    <message>
        <source>this is not an SQLite database, or its first page is damaged; %1</source>
        <translation>这不是 SQLite 数据库，或其第一页已损坏；%1</translation>
    </message>
    <message>
        <source>it is not writable (%1); check the permissions of the file and its directory</source>
        <translation>无法写入（%1）；请检查该文件及其目录的权限</translation>
    </message>
    <message>
        <source>it is in use by another process; stop that process first</source>
        <translation>正被另一个进程使用；请先停止该进程</translation>
    </message>
    <message>
        <source>I/O error (%1, code %2); data that was not reported as durable may be lost</source>
        <translation>I/O 错误（%1，代码 %2）；尚未确认落盘的数据可能已丢失</translation>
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
        <source>reading the index of committed payments in %1</source>
        <translation>读取 %1 中已提交支付的索引</translation>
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
        <source>checkpointing the write-ahead log into %1</source>
        <translation>将预写日志合并到 %1</translation>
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
        <source>the branch of %1 at %2 is blocked but not shown as blocked, %3 ms after the start</source>
        <translation>开始后 %3 ms，%1 在 %2 上的分支已阻塞，但未显示为阻塞</translation>
    </message>
    <message>
        <source>the branch of %1 at %2 is shown as blocked but is not, %3 ms after the start</source>
        <translation>开始后 %3 ms，%1 在 %2 上的分支显示为阻塞，但实际未阻塞</translation>
    </message>
    <message>
        <source>has a posting although it is closed</source>
        <translation>已销户，却发生入账</translation>
    </message>
    <message>
        <source>account %1 at %2 %3</source>
        <translation>%2 上的账户 %1 %3</translation>
    </message>
    <message>
        <source>is locked for %1 although it is closed</source>
        <translation>已销户，却为 %1 加锁</translation>
    </message>
    <message>
        <source>is locked for %1 although it is frozen</source>
        <translation>已冻结，却为 %1 加锁</translation>
    </message>
    <message>
        <source>is closing, but is locked for something other than paying out its balance</source>
        <translation>正在销户，却为转出全部余额以外的支付加锁</translation>
    </message>
    <message>
        <source>would fall below its minimum balance</source>
        <translation>将低于最低余额</translation>
    </message>
    <message>
        <source>would exceed its maximum balance</source>
        <translation>将超过余额上限</translation>
    </message>
    <message>
        <source>is closed but not empty</source>
        <translation>已销户，但仍有余额</translation>
    </message>
    <message>
        <source>exceeds its daily limit on %1</source>
        <translation>在 %1 超过日限额</translation>
    </message>
    <message>
        <source>%1 moves %2 at %3 that is missing from its position</source>
        <translation>%1 在 %3 上变动了 %2，但未计入头寸</translation>
    </message>
    <message>
        <source>%1 has posted %2 without recording the resulting debt</source>
        <translation>%1 已将 %2 入账，但未记录由此产生的欠款</translation>
    </message>
    <message>
        <source>%1 is committed, but %2 is still due for %3</source>
        <translation>%1 已提交，但 %3 仍有 %2 待付</translation>
    </message>
    <message>
        <source>%1 does not equal the sum of the payments up to its cut-off, each counted once</source>
        <translation>%1 不等于截止点之前各笔支付（每笔计一次）之和</translation>
    </message>
    <message>
        <source>%1 is posted at %2, but %3 does not reflect it</source>
        <translation>%1 已在 %2 入账，但 %3 未体现</translation>
    </message>
    <message>
        <source>%1 changes the banks' balances at the agent by %2 more than their own records</source>
        <translation>%1 使银行在结算代理处的余额比其自身记录多变动了 %2</translation>
    </message>
    <message>
        <source>%1 has posted %2, but not to %3</source>
        <translation>%1 已将 %2 入账，但未记入 %3</translation>
    </message>
    <message>
        <source>%1 commits %2, which etcd has not stored for an open incarnation</source>
        <translation>%1 提交了 %2，但 etcd 并未在未关闭的实例下保存它</translation>
    </message>
    <message>
        <source>%1 is a follow-up of %2, which was not committed</source>
        <translation>%1 是 %2 的后续支付，但后者未提交</translation>
    </message>
    <message>
        <source>the follow-ups of %1 total %2, but its amount was %3</source>
        <translation>%1 的后续支付合计 %2，而原金额为 %3</translation>
    </message>
    <message>
        <source>%1 has %2 minor units, but the open authorisations total %3</source>
        <translation>%1 有 %2 个最小货币单位，而未结预授权合计为 %3</translation>
    </message>
    <message>
        <source>the heuristic damage of %1 at %2 is compensated twice</source>
        <translation>%1 在 %2 上的启发式不一致被补偿了两次</translation>
    </message>
    <message>
        <source>%1 is compensated at %2 without heuristic damage</source>
        <translation>%1 在 %2 上没有启发式不一致，却被补偿</translation>
    </message>
    <message>
        <source>%1 is compensated at %2 without an operator action</source>
        <translation>%1 在 %2 上被补偿，但没有对应的操作</translation>
    </message>
    <message>
        <source>the compensation of %1 at %2 does not match its legs</source>
        <translation>%1 在 %2 上的补偿与其分录不符</translation>
    </message>
    <message>
        <source>%1 applies a forced outcome for %2 before its record is durable</source>
        <translation>%1 在记录落盘前就应用了 %2 的强制结果</translation>
    </message>
    <message>
        <source>%1 has a forced outcome at %2 without an operator action</source>
        <translation>%1 在 %2 上有强制结果，但没有对应的操作</translation>
    </message>
    <message>
        <source>%1 releases a lock of %2 before its forced outcome is durable</source>
        <translation>%1 在强制结果落盘前就释放了 %2 的锁</translation>
    </message>
    <message>
        <source>the heuristic damage of %1 at %2 is not recorded</source>
        <translation>%1 在 %2 上的启发式不一致未被记录</translation>
    </message>
    <message>
        <source>heuristic damage is recorded for %1, but the forced outcome matches the decision</source>
        <translation>%1 记录了启发式不一致，但强制结果与决定一致</translation>
    </message>
    <message>
        <source>the amount at stake does not match the legs of %1</source>
        <translation>涉及金额与 %1 的分录不符</translation>
    </message>
    <message>
        <source>heuristic damage is recorded, but no forced outcome contradicts the decision</source>
        <translation>记录了启发式不一致，但没有与决定相反的强制结果</translation>
    </message>
    <message>
        <source>Consistency</source>
        <translation>一致性</translation>
    </message>
    <message>
        <source>Stability</source>
        <translation>稳定性</translation>
    </message>
    <message>
        <source>Commit validity</source>
        <translation>提交有效性</translation>
    </message>
    <message>
        <source>Abort validity</source>
        <translation>中止有效性</translation>
    </message>
    <message>
        <source>Non-triviality</source>
        <translation>非平凡性</translation>
    </message>
    <message>
        <source>Log before send</source>
        <translation>先写日志再发送</translation>
    </message>
    <message>
        <source>No unilateral exit</source>
        <translation>不得单方退出</translation>
    </message>
    <message>
        <source>Forgetting a commit</source>
        <translation>提交后清除</translation>
    </message>
    <message>
        <source>Forgetting an abort</source>
        <translation>中止后清除</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>恰好一次</translation>
    </message>
    <message>
        <source>Conservation</source>
        <translation>守恒</translation>
    </message>
    <message>
        <source>3PC commit rule</source>
        <translation>3PC 提交规则</translation>
    </message>
    <message>
        <source>3PC quorums</source>
        <translation>3PC 多数派</translation>
    </message>
    <message>
        <source>Paxos</source>
        <translation>Paxos</translation>
    </message>
    <message>
        <source>Raft</source>
        <translation>Raft</translation>
    </message>
    <message>
        <source>Blocked label</source>
        <translation>阻塞标记</translation>
    </message>
    <message>
        <source>Heuristic accounting</source>
        <translation>启发式结果记录</translation>
    </message>
    <message>
        <source>Liveness</source>
        <translation>活性</translation>
    </message>
    <message>
        <source>Determinism</source>
        <translation>确定性</translation>
    </message>
    <message>
        <source>Scheduled payments</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>Account bounds</source>
        <translation>账户限额</translation>
    </message>
    <message>
        <source>Positions</source>
        <translation>头寸</translation>
    </message>
    <message>
        <source>Settlement windows</source>
        <translation>结算场次</translation>
    </message>
    <message>
        <source>Agent balances</source>
        <translation>代理行余额</translation>
    </message>
    <message>
        <source>Follow-ups</source>
        <translation>后续交易</translation>
    </message>
    <message>
        <source>Audit total</source>
        <translation>审计总额</translation>
    </message>
    <message>
        <source>Saga result</source>
        <translation>Saga 结果</translation>
    </message>
    <message>
        <source>Saga end</source>
        <translation>Saga 终止</translation>
    </message>
    <message>
        <source>%1 prepares %2 without its locks</source>
        <translation>%1 未获得锁就准备了 %2</translation>
    </message>
    <message>
        <source>%1 acquires a lock that %2 has already granted to another transaction</source>
        <translation>%1 获得了 %2 已授予其他事务的锁</translation>
    </message>
    <message>
        <source>%1 has %2 on hold for %3, but only %4 is available</source>
        <translation>%1 为 %3 冻结了 %2，但可用金额只有 %4</translation>
    </message>
    <message>
        <source>%1 releases a lock of %2, which is prepared and undecided</source>
        <translation>%1 释放了 %2 的锁，但该事务已准备且尚未决定</translation>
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
        <source>a durable NO vote</source>
        <translation>已落盘的 NO 票</translation>
    </message>
    <message>
        <source>a durable COMMIT of the branch</source>
        <translation>该分支已落盘的 COMMIT</translation>
    </message>
    <message>
        <source>the client of %1 receives COMMIT before the decision is durable</source>
        <translation>%1 的客户端在决定落盘前就收到了 COMMIT</translation>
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
        <source>the payment with the key %1 is booked twice: %2 and %3</source>
        <translation>幂等键为 %1 的支付入账了两次：%2 和 %3</translation>
    </message>
    <message>
        <source>%1 is posted at %2 to an account for which it has no leg</source>
        <translation>%1 在 %2 上记入了不在其分录中的账户</translation>
    </message>
    <message>
        <source>%1 is posted twice at %2</source>
        <translation>%1 在 %2 入账了两次</translation>
    </message>
    <message>
        <source>%1 recovers %2 for %3, but its postings add up to %4</source>
        <translation>%1 恢复出的 %3 余额为 %2，但入账合计为 %4</translation>
    </message>
    <message>
        <source>the holds on %1 exceed its balance plus its overdraft limit</source>
        <translation>%1 的冻结金额超过余额与透支额度之和</translation>
    </message>
    <message>
        <source>the books in %1 do not balance after this event</source>
        <translation>该事件之后 %1 账目借贷不平</translation>
    </message>
    <message>
        <source>%1 changes by %2, but the leg is %3</source>
        <translation>%1 变动了 %2，而分录为 %3</translation>
    </message>
    <message>
        <source>the legs of %1 sum to %2, not zero</source>
        <translation>%1 的分录合计为 %2，不为零</translation>
    </message>
    <message>
        <source>a forced outcome contradicts the decision, so the accounts are out of balance by %1</source>
        <translation>强制结果与决定相反，账目因此相差 %1</translation>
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
        <source>%1 is committed at %2 without a preceding forced PREPARED at %3</source>
        <translation>%1 在 %2 上已提交，但此前 %3 没有强制写盘的 PREPARED</translation>
    </message>
    <message>
        <source>%1 is aborted at %2 without a preceding NO, timeout, crash or operator action</source>
        <translation>%1 在 %2 上已中止，但此前没有 NO、超时、崩溃或人工操作</translation>
    </message>
    <message>
        <source>the branch of %1 aborts at %2 without a decision</source>
        <translation>%1 在 %2 上的分支未经决定就中止了</translation>
    </message>
    <message>
        <source>the prepared branch of %1 ends with %2 at %3 without having received a decision</source>
        <translation>%1 在 %3 上的已准备分支未收到决定就以 %2 结束</translation>
    </message>
    <message>
        <source>%1 is aborted, but every instance has chosen prepared</source>
        <translation>%1 已中止，但每个实例都选定了“已准备”</translation>
    </message>
    <message>
        <source>%1 proposes in ballot 0, which is reserved for %2</source>
        <translation>%1 在第 0 轮提议，但该轮保留给 %2</translation>
    </message>
    <message>
        <source>two values are proposed for %1 in ballot %2</source>
        <translation>第 %2 轮里为 %1 提议了两个值</translation>
    </message>
    <message>
        <source>%1 proposes prepared for %2 in ballot %3, but no acceptor reported that value</source>
        <translation>%1 在第 %3 轮为 %2 提议“已准备”，但没有接受者报告过该值</translation>
    </message>
    <message>
        <source>%1 accepts prepared for %2 in ballot 0, but that branch never proposed it</source>
        <translation>%1 在第 0 轮接受了 %2 的“已准备”，但该分支从未提议过</translation>
    </message>
    <message>
        <source>the instance of %1 chose %2 and %3</source>
        <translation>%1 的实例既选定了%2，又选定了%3</translation>
    </message>
    <message>
        <source>%1 is committed, but the instance of %2 has not chosen prepared</source>
        <translation>%1 已提交，但 %2 的实例未选定“已准备”</translation>
    </message>
    <message>
        <source>%1 aborts although all branches voted YES and no fault occurred</source>
        <translation>所有分支都投了 YES 且未发生故障，%1 却中止了</translation>
    </message>
    <message>
        <source>the last participant of %1 learns the outcome after %2 message delays instead of %3</source>
        <translation>%1 的最后一个参与者在 %2 次消息延迟后才得知结果，应为 %3 次</translation>
    </message>
    <message>
        <source>the branch of %1 at %2 is still in doubt</source>
        <translation>%1 在 %2 的分支仍然存疑</translation>
    </message>
    <message>
        <source>%1 never finishes %2</source>
        <translation>%1 始终未结束 %2</translation>
    </message>
    <message>
        <source>a second run with the same seed produces a different trace</source>
        <translation>使用同一种子再次运行，得到了不同的轨迹</translation>
    </message>
    <message>
        <source>election safety: %1 and %2 both lead in term %3</source>
        <translation>选举安全性：%1 和 %2 都是任期 %3 的领导者</translation>
    </message>
    <message>
        <source>leader completeness: %1 leads in term %2 without the committed entry %3</source>
        <translation>领导者完整性：%1 是任期 %2 的领导者，却缺少已提交的条目 %3</translation>
    </message>
    <message>
        <source>leader append-only: %1 replaces entry %2 of its own log</source>
        <translation>领导者只追加：%1 替换了自身日志中的条目 %2</translation>
    </message>
    <message>
        <source>log matching: entry %1 of term %2 differs at %3</source>
        <translation>日志匹配：任期 %2 的条目 %1 在 %3 上不一致</translation>
    </message>
    <message>
        <source>state machine safety: %1 replaces the committed entry %2</source>
        <translation>状态机安全性：%1 替换了已提交的条目 %2</translation>
    </message>
    <message>
        <source>election safety: %1 appends in the term of %2</source>
        <translation>选举安全性：%1 在 %2 的任期内追加条目</translation>
    </message>
    <message>
        <source>state machine safety: the committed entry %1 differs from the one at %2</source>
        <translation>状态机安全性：已提交的条目 %1 与 %2 上的不一致</translation>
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
        <source>%1 sends COMMIT for %2 to a client before its entry is committed</source>
        <translation>%1 在 %2 的条目提交前就向客户端发送了 COMMIT</translation>
    </message>
    <message>
        <source>%1 sends COMMIT for %2 to a branch before its entry is committed</source>
        <translation>%1 在 %2 的条目提交前就向分支发送了 COMMIT</translation>
    </message>
    <message>
        <source>%1 sends %2 for %3 although it is not the leader</source>
        <translation>%1 不是领导者，却为 %3 发送了 %2</translation>
    </message>
    <message>
        <source>the queued request %1 is stored again after its rejection</source>
        <translation>队列请求 %1 在被拒绝后再次被保存</translation>
    </message>
    <message>
        <source>the queued request %1 is both rejected and paid</source>
        <translation>队列请求 %1 既被拒绝又被支付</translation>
    </message>
    <message>
        <source>%1 fails for insufficient funds before the end of its execution date</source>
        <translation>%1 在执行日期结束前就因余额不足而失败</translation>
    </message>
    <message>
        <source>%1 is recorded as executed by %2, which was never committed</source>
        <translation>%1 被记录为已由 %2 执行，但后者从未提交</translation>
    </message>
    <message>
        <source>%1 starts although it has not been released</source>
        <translation>%1 未经放行即开始执行</translation>
    </message>
    <message>
        <source>%1 starts on %2, before its execution date %3</source>
        <translation>%1 于 %2 开始，早于执行日期 %3</translation>
    </message>
    <message>
        <source>%1 is still scheduled at %2 although its execution date has been reached</source>
        <translation>已到执行日期，%1 在 %2 上仍处于预约状态</translation>
    </message>
    <message>
        <source>%1 is committed at %2 while %3 is uncertain</source>
        <translation>%1 在 %2 上已提交，但 %3 仍处于不确定状态</translation>
    </message>
    <message>
        <source>%1 switches between pre-committed and pre-aborted in %2</source>
        <translation>%1 在 %2 中于预提交与预中止之间切换</translation>
    </message>
    <message>
        <source>LastElected does not increase at %1 in %2</source>
        <translation>%2 中 %1 的 LastElected 未递增</translation>
    </message>
    <message>
        <source>LastAttempt exceeds LastElected at %1 in %2</source>
        <translation>%2 中 %1 的 LastAttempt 超过了 LastElected</translation>
    </message>
    <message>
        <source>attempt %1 of %2 moves towards both commit and abort</source>
        <translation>%2 的第 %1 次尝试同时朝提交和中止推进</translation>
    </message>
    <message>
        <source>%1 is committed at %2 without a pre-committed quorum</source>
        <translation>%1 在 %2 上已提交，但预提交未达法定多数</translation>
    </message>
    <message>
        <source>%1 is aborted at %2 without a pre-aborted quorum</source>
        <translation>%1 在 %2 上已中止，但预中止未达法定多数</translation>
    </message>
    <message>
        <source>the simulated accounts did not respond</source>
        <translation>模拟账户没有响应</translation>
    </message>
    <message>
        <source>Start an audit</source>
        <translation>开始审计</translation>
    </message>
    <message>
        <source>The auditor submits %1, which reads every account.</source>
        <translation>审计员提交 %1，它会读取每个账户。</translation>
    </message>
    <message>
        <source>Auditor</source>
        <translation>审计员</translation>
    </message>
    <message>
        <source>%1 found a total of %2 instead of %3</source>
        <translation>%1 得到的总额是 %2，而不是 %3</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>正在读取</translation>
    </message>
    <message>
        <source>no result</source>
        <translation>没有结果</translation>
    </message>
    <message>
        <source>total %1</source>
        <translation>总额 %1</translation>
    </message>
    <message>
        <source>audit reads %1</source>
        <translation>审计读到 %1</translation>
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
        <source>nothing within this budget (no restarts left)</source>
        <translation>此预算内无法解除（重启次数已用完）</translation>
    </message>
    <message>
        <source>log matching</source>
        <translation>日志匹配</translation>
    </message>
    <message>
        <source>booked before logged</source>
        <translation>先入账后写日志</translation>
    </message>
    <message>
        <source>stability</source>
        <translation>稳定性</translation>
    </message>
    <message>
        <source>lock order</source>
        <translation>加锁顺序</translation>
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
        <source>%1: a timer expires</source>
        <translation>%1：定时器超时</translation>
    </message>
    <message>
        <source>%1 votes %2</source>
        <translation>%1 投 %2</translation>
    </message>
    <message>
        <source>%1: pending writes reach the disk</source>
        <translation>%1：待写记录落盘</translation>
    </message>
    <message>
        <source>%1 crashes and loses its last %2 synced records</source>
        <translation>%1 崩溃，并丢失最后 %2 条已同步的记录</translation>
    </message>
    <message>
        <source>%1 crashes; %2 unsynced records had reached the disk</source>
        <translation>%1 崩溃；%2 条未同步的记录已落盘</translation>
    </message>
    <message>
        <source>%1 restarts</source>
        <translation>%1 重启</translation>
    </message>
    <message>
        <source>%1 receives a report that %2 is down</source>
        <translation>%1 收到 %2 宕机的报告</translation>
    </message>
    <message>
        <source>the external accounts of %1 make move %2</source>
        <translation>%1 的外部账户执行步骤 %2</translation>
    </message>
    <message>
        <source>an operator requests an abort at %1</source>
        <translation>操作员请求 %1 中止</translation>
    </message>
    <message>
        <source>an operator requests a NO vote at %1</source>
        <translation>操作员请求 %1 投 NO</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>local vote %1</source>
        <translation>本地投票 %1</translation>
    </message>
    <message>
        <source>failure report</source>
        <translation>故障报告</translation>
    </message>
    <message>
        <source>timeout (%1)</source>
        <translation>超时（%1）</translation>
    </message>
    <message>
        <source>record on disk</source>
        <translation>记录已落盘</translation>
    </message>
    <message>
        <source>one payment; possible votes: %1; votes may be late, and other timers expire only when no message is in flight</source>
        <translation>一笔支付；可能的投票：%1；投票可能迟到，其他定时器仅在没有在途消息时超时</translation>
    </message>
    <message>
        <source>one payment; possible votes: %1; timers may expire at any time</source>
        <translation>一笔支付；可能的投票：%1；定时器可能随时超时</translation>
    </message>
    <message>
        <source>the last branch is read-only: it votes READ-ONLY instead of YES</source>
        <translation>最后一个分支只读：投 READ-ONLY 而非 YES</translation>
    </message>
    <message>
        <source>the last %1 branches are read-only: they vote READ-ONLY instead of YES</source>
        <translation>最后 %1 个分支只读：投 READ-ONLY 而非 YES</translation>
    </message>
    <message>
        <source>a crash may keep any prefix of the unsynced records; a restart replays the log</source>
        <translation>崩溃后可能保留未同步记录的任意前缀；重启时重放日志</translation>
    </message>
    <message>
        <source>failure reports are accurate, links are reliable and FIFO, and a site's messages arrive before its failure is reported; no partitions or duplicates</source>
        <translation>故障报告准确，链路可靠且先进先出，站点发出的消息先于其故障报告到达；没有分区和重复消息</translation>
    </message>
    <message>
        <source>messages may be lost, duplicated, delayed or reordered, which covers every network partition</source>
        <translation>消息可能丢失、重复、延迟或乱序，这涵盖了所有网络分区</translation>
    </message>
    <message>
        <source>OUTSIDE THE FAULT MODEL: a crash may lose a record that was reported as synced</source>
        <translation>超出故障模型：崩溃可能丢失已报告同步的记录</translation>
    </message>
    <message>
        <source>%1 node states merged into %2 equivalence classes, and %3 messages into %4</source>
        <translation>%1 个节点状态合并为 %2 个等价类，%3 条消息合并为 %4 个</translation>
    </message>
    <message>
        <source>messages that the recipient will always ignore are dropped; messages that a node can send without changing state count as sent</source>
        <translation>丢弃接收方始终会忽略的消息；节点不改变状态即可发送的消息视为已发送</translation>
    </message>
    <message>
        <source>symmetric nodes: %1</source>
        <translation>对称节点：%1</translation>
    </message>
    <message>
        <source>the state of each node is kept separately, to determine which nodes are blocked</source>
        <translation>分别保留每个节点的状态，以判定哪些节点阻塞</translation>
    </message>
    <message>
        <source>off (exact search)</source>
        <translation>关闭（精确搜索）</translation>
    </message>
    <message>
        <source>off (FIFO links)</source>
        <translation>关闭（FIFO 链路）</translation>
    </message>
    <message>
        <source>off (the node states cannot be enumerated within %1 steps and half the memory)</source>
        <translation>关闭（无法在 %1 步和一半内存之内枚举节点状态）</translation>
    </message>
    <message>
        <source>off (the reduced search found a violation, which was then traced without reduction)</source>
        <translation>关闭（约简搜索发现违反项后，改用无约简搜索生成轨迹）</translation>
    </message>
    <message>
        <source>a search state is the set of sent messages together with the possible states of each node</source>
        <translation>一个搜索状态由已发送消息的集合及各节点可能的状态组成</translation>
    </message>
    <message>
        <source>off (two reduced searches disagreed about a violation, so the search was repeated without reduction)</source>
        <translation>关闭（两次约简搜索对违反项的结论不一致，已改用无约简搜索）</translation>
    </message>
    <message>
        <source>off (a guided search found a violation, which was then traced without reduction)</source>
        <translation>关闭（引导式搜索发现违反项后，改用无约简搜索生成轨迹）</translation>
    </message>
    <message>
        <source>no ballot above %1 is started; if a node would start one and a quorum is up, no node counts as blocked</source>
        <translation>不发起高于 %1 的轮次；若有节点将发起更高轮次且法定多数在线，则不视为阻塞</translation>
    </message>
    <message>
        <source>while a node waits for its disk, no input overtakes the node's message to itself</source>
        <translation>节点等待磁盘期间，任何输入都不会先于它发给自己的消息被处理</translation>
    </message>
    <message>
        <source>%1 Bank %2 rejects it.</source>
        <translation>%1银行 %2 拒绝了它。</translation>
    </message>
    <message>
        <source>%1 Bank %2 books it.</source>
        <translation>%1银行 %2 将它入账。</translation>
    </message>
    <message>
        <source>one saga; each step is atomic, and its bank may book or reject it</source>
        <translation>一个 Saga；每一步都是原子的，其银行可以入账或拒绝</translation>
    </message>
    <message>
        <source>the queue delays, reorders and duplicates messages, but loses none; the saga may time out at any time</source>
        <translation>队列会延迟、重排和重复消息，但不会丢失；Saga 随时可能超时</translation>
    </message>
    <message>
        <source>only the saga crashes, and it always restarts</source>
        <translation>只有 Saga 会崩溃，而且它总会重启</translation>
    </message>
    <message>
        <source>a violation was found</source>
        <translation>发现违反项</translation>
    </message>
    <message>
        <source>the limit of %1 states was reached</source>
        <translation>已达到 %1 个状态的上限</translation>
    </message>
    <message>
        <source>the limit of %1 MiB was reached</source>
        <translation>已达到 %1 MiB 的上限</translation>
    </message>
    <message>
        <source>a guided search found a violation</source>
        <translation>引导式搜索发现违反项</translation>
    </message>
    <message>
        <source>a message of one has no counterpart in the other</source>
        <translation>一方的某条消息在另一方没有对应项</translation>
    </message>
    <message>
        <source>two messages of one map to the same message of the other</source>
        <translation>一方的两条消息对应另一方的同一条消息</translation>
    </message>
    <message>
        <source>one can send a set of messages that the other cannot</source>
        <translation>一方可发送的某组消息，另一方无法发送</translation>
    </message>
    <message>
        <source>a state of one has no counterpart in the other</source>
        <translation>一方的某个状态在另一方没有对应项</translation>
    </message>
    <message>
        <source>two states of one map to the same state of the other</source>
        <translation>一方的两个状态对应另一方的同一个状态</translation>
    </message>
    <message>
        <source>their transitions differ</source>
        <translation>状态转移不同</translation>
    </message>
    <message>
        <source>their initial states differ</source>
        <translation>初始状态不同</translation>
    </message>
    <message>
        <source>their initial messages differ</source>
        <translation>初始消息不同</translation>
    </message>
    <message>
        <source>%1 and %2 are not symmetric: %3</source>
        <translation>%1 与 %2 不对称：%3</translation>
    </message>
    <message>
        <source>%1: %2 timer expires</source>
        <translation>%1：%2定时器超时</translation>
    </message>
    <message>
        <source>%1: %2 timer expires again</source>
        <translation>%1：%2定时器再次超时</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3 again</source>
        <translation>%1 再次收到来自 %3 的 %2</translation>
    </message>
    <message>
        <source>%1: synced to disk: %2</source>
        <translation>%1：已落盘：%2</translation>
    </message>
    <message>
        <source>no-op</source>
        <translation>空操作</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>来自 %2 的 %1</translation>
    </message>
    <message>
        <source>The record %1, which is only a copy of the replicated decision</source>
        <translation>记录 %1（它只是已复制的决定的副本）</translation>
    </message>
    <message>
        <source>The record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>The answers so far: %1</source>
        <translation>已收到的应答：%1</translation>
    </message>
    <message>
        <source>Its role as the leader</source>
        <translation>它的领导者身份</translation>
    </message>
    <message>
        <source>%1: waiting for a lock</source>
        <translation>%1：等待锁</translation>
    </message>
    <message>
        <source>%1: %2 on hold</source>
        <translation>%1：冻结 %2</translation>
    </message>
    <message>
        <source>%1: %2 to be credited</source>
        <translation>%1：待入账 %2</translation>
    </message>
    <message>
        <source>The locks, because PREPARED is not on disk</source>
        <translation>锁（因为 PREPARED 尚未落盘）</translation>
    </message>
    <message>
        <source>pre-vote request</source>
        <translation>预投票请求</translation>
    </message>
    <message>
        <source>vote request</source>
        <translation>请求选票</translation>
    </message>
    <message>
        <source>vote granted</source>
        <translation>同意投票</translation>
    </message>
    <message>
        <source>vote denied</source>
        <translation>拒绝投票</translation>
    </message>
    <message>
        <source>append rejected</source>
        <translation>追加被拒绝</translation>
    </message>
    <message>
        <source>%1 is fenced</source>
        <translation>%1 已被隔离</translation>
    </message>
    <message>
        <source>%1 is not fenced</source>
        <translation>%1 未被隔离</translation>
    </message>
    <message>
        <source>Stored COMMIT decisions: %1</source>
        <translation>已保存的 COMMIT 决定：%1</translation>
    </message>
    <message>
        <source>State: %1</source>
        <translation>状态：%1</translation>
    </message>
    <message>
        <source>entry %1: %2</source>
        <translation>条目 %1：%2</translation>
    </message>
    <message>
        <source>The sender has no record of the payment and presumes this outcome.</source>
        <translation>发送方没有这笔支付的记录，推定为此结果。</translation>
    </message>
    <message>
        <source>The sender has sent this message before.</source>
        <translation>发送方以前发送过这条消息。</translation>
    </message>
    <message>
        <source>the client cannot make this move now</source>
        <translation>客户端现在不能执行这一步</translation>
    </message>
    <message>
        <source>this scenario has no node "%1"</source>
        <translation>此场景中没有节点“%1”</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 已宕机</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 已挂起</translation>
    </message>
    <message>
        <source>no such timer is running at %1</source>
        <translation>%1 上没有正在运行的此类定时器</translation>
    </message>
    <message>
        <source>%1 has nothing to write to disk</source>
        <translation>%1 没有需要写盘的记录</translation>
    </message>
    <message>
        <source>%1 is already running</source>
        <translation>%1 已在运行</translation>
    </message>
    <message>
        <source>a node cannot suspect itself</source>
        <translation>节点不能怀疑自己</translation>
    </message>
    <message>
        <source>there is no partition or fault to heal</source>
        <translation>没有需要恢复的分区或故障</translation>
    </message>
    <message>
        <source>the scenario has no further step</source>
        <translation>场景中没有后续步骤</translation>
    </message>
    <message>
        <source>no further payment can be added to this run</source>
        <translation>此运行不能再添加支付</translation>
    </message>
    <message>
        <source>no coordinator can accept a payment now</source>
        <translation>目前没有协调者可以受理支付</translation>
    </message>
    <message>
        <source>no such %1 is in transit from %2 to %3</source>
        <translation>没有这样一条从 %2 发往 %3 的在途 %1 消息</translation>
    </message>
    <message>
        <source>a partition separates %1 from %2</source>
        <translation>网络分区隔开了 %1 和 %2</translation>
    </message>
    <message>
        <source>%1 cannot vote READ-ONLY because the payment changes its accounts</source>
        <translation>这笔支付会改动 %1 的账户，因此它不能投 READ-ONLY</translation>
    </message>
    <message>
        <source>%1 has no vote to cast</source>
        <translation>%1 当前无需投票</translation>
    </message>
    <message>
        <source>%1 has no open branch of this payment</source>
        <translation>%1 没有这笔支付的未结分支</translation>
    </message>
    <message>
        <source>a move in the stepper</source>
        <translation>单步执行器中的一步</translation>
    </message>
    <message>
        <source>participant %1</source>
        <translation>参与者 %1</translation>
    </message>
    <message>
        <source>Replica %1</source>
        <translation>副本 %1</translation>
    </message>
    <message>
        <source>replica %1</source>
        <translation>副本 %1</translation>
    </message>
    <message>
        <source>coordinator %1</source>
        <translation>协调者 %1</translation>
    </message>
    <message>
        <source>Acceptor %1</source>
        <translation>接受者 %1</translation>
    </message>
    <message>
        <source>acceptor %1</source>
        <translation>接受者 %1</translation>
    </message>
    <message>
        <source>Backup coordinator %1</source>
        <translation>备用协调者 %1</translation>
    </message>
    <message>
        <source>backup coordinator %1</source>
        <translation>备用协调者 %1</translation>
    </message>
    <message>
        <source>Time out: request a takeover</source>
        <translation>超时：请求接管</translation>
    </message>
    <message>
        <source>%1 times out and asks the other coordinators to take over.</source>
        <translation>%1 超时，请求其他协调者接管。</translation>
    </message>
    <message>
        <source>Time out: stop waiting for votes</source>
        <translation>超时：不再等待投票</translation>
    </message>
    <message>
        <source>%1 times out while waiting for the votes.</source>
        <translation>%1 等待投票超时。</translation>
    </message>
    <message>
        <source>Time out: send again</source>
        <translation>超时：重新发送</translation>
    </message>
    <message>
        <source>%1 times out while waiting for an answer and sends its message again.</source>
        <translation>%1 等待答复超时，重新发送消息。</translation>
    </message>
    <message>
        <source>Time out: ask for the outcome</source>
        <translation>超时：询问结果</translation>
    </message>
    <message>
        <source>%1 times out and asks for the outcome.</source>
        <translation>%1 超时，开始询问结果。</translation>
    </message>
    <message>
        <source>Time out: stop waiting for the lock</source>
        <translation>超时：不再等待锁</translation>
    </message>
    <message>
        <source>%1 times out while waiting for a lock and votes NO.</source>
        <translation>%1 等待锁超时，投 NO。</translation>
    </message>
    <message>
        <source>Send a heartbeat</source>
        <translation>发送心跳</translation>
    </message>
    <message>
        <source>%1 sends a heartbeat to its followers.</source>
        <translation>%1 向跟随者发送心跳。</translation>
    </message>
    <message>
        <source>Clean up in etcd</source>
        <translation>清理 etcd</translation>
    </message>
    <message>
        <source>%1 removes its finished payments from etcd.</source>
        <translation>%1 从 etcd 中删除已结束的支付。</translation>
    </message>
    <message>
        <source>Time out: accept the votes so far</source>
        <translation>超时：接受已收到的投票</translation>
    </message>
    <message>
        <source>%1 times out and accepts the votes that it has received.</source>
        <translation>%1 超时，接受已收到的投票。</translation>
    </message>
    <message>
        <source>Time out: retry the stored requests</source>
        <translation>超时：重试已存储的请求</translation>
    </message>
    <message>
        <source>%1 tries its stored requests again.</source>
        <translation>%1 再次尝试已存储的请求。</translation>
    </message>
    <message>
        <source>Time out: take over</source>
        <translation>超时：接管</translation>
    </message>
    <message>
        <source>%1 times out and tries to finish the payment itself.</source>
        <translation>%1 超时，尝试自行完成这笔支付。</translation>
    </message>
    <message>
        <source>Time out: step down</source>
        <translation>超时：卸任</translation>
    </message>
    <message>
        <source>%1 has not heard from a majority and steps down as leader.</source>
        <translation>%1 未收到多数节点的答复，不再担任领导者。</translation>
    </message>
    <message>
        <source>Time out: start an election</source>
        <translation>超时：发起选举</translation>
    </message>
    <message>
        <source>%1 has no leader, times out and asks for pre-votes.</source>
        <translation>%1 没有领导者，超时后发起预投票。</translation>
    </message>
    <message>
        <source>Time out: look for a leader</source>
        <translation>超时：寻找领导者</translation>
    </message>
    <message>
        <source>%1 has not heard from a leader and times out.</source>
        <translation>%1 未收到领导者的消息，发生超时。</translation>
    </message>
    <message>
        <source>Operator: force a commit</source>
        <translation>操作员：强制提交</translation>
    </message>
    <message>
        <source>An operator forces %1 to commit payment %2.</source>
        <translation>操作员强制%1 提交支付 %2。</translation>
    </message>
    <message>
        <source>Operator: force a rollback</source>
        <translation>操作员：强制回滚</translation>
    </message>
    <message>
        <source>An operator forces %1 to roll back payment %2.</source>
        <translation>操作员强制%1 回滚支付 %2。</translation>
    </message>
    <message>
        <source>Operator: compensate</source>
        <translation>操作员：补偿</translation>
    </message>
    <message>
        <source>An operator tells %1 to compensate payment %2.</source>
        <translation>操作员要求%1 补偿支付 %2。</translation>
    </message>
    <message>
        <source>Operator: forget</source>
        <translation>操作员：清除</translation>
    </message>
    <message>
        <source>An operator tells %1 to forget payment %2.</source>
        <translation>操作员要求%1 清除支付 %2。</translation>
    </message>
    <message>
        <source>Operator: retry</source>
        <translation>操作员：重试</translation>
    </message>
    <message>
        <source>An operator tells %1 to retry payment %2.</source>
        <translation>操作员要求%1 重试支付 %2。</translation>
    </message>
    <message>
        <source>Operator: abort</source>
        <translation>操作员：中止</translation>
    </message>
    <message>
        <source>An operator tells %1 to abort payment %2.</source>
        <translation>操作员要求%1 中止支付 %2。</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>%1 crashes.</source>
        <translation>%1 崩溃。</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>%1 restarts and reads its log.</source>
        <translation>%1 重启并读取日志。</translation>
    </message>
    <message>
        <source>Pause %1</source>
        <translation>挂起 %1</translation>
    </message>
    <message>
        <source>%1 pauses and stops responding.</source>
        <translation>%1 挂起，不再响应。</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>%1 resumes where it paused.</source>
        <translation>%1 从挂起处恢复运行。</translation>
    </message>
    <message>
        <source>Cancel the planned faults</source>
        <translation>取消预设的故障</translation>
    </message>
    <message>
        <source>The planned faults are cancelled.</source>
        <translation>预设的故障已取消。</translation>
    </message>
    <message>
        <source>Heal the network</source>
        <translation>恢复网络</translation>
    </message>
    <message>
        <source>The network is healed, and all faults are removed.</source>
        <translation>网络已恢复，所有故障均已移除。</translation>
    </message>
    <message>
        <source>Submit payment %1</source>
        <translation>发起支付 %1</translation>
    </message>
    <message>
        <source>A client submits payment %1.</source>
        <translation>客户端发起支付 %1。</translation>
    </message>
    <message>
        <source>Add the next fault</source>
        <translation>注入下一个故障</translation>
    </message>
    <message>
        <source>A fault is added: %1.</source>
        <translation>注入故障：%1。</translation>
    </message>
    <message>
        <source>Open accounts</source>
        <translation>开户</translation>
    </message>
    <message>
        <source>%1 opens new accounts.</source>
        <translation>%1 开立新账户。</translation>
    </message>
    <message>
        <source>Duplicate %1 from %2</source>
        <translation>复制来自 %2 的 %1</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3, and a copy is still in transit.</source>
        <translation>%1 收到%3 发来的 %2，另有一份仍在途中。</translation>
    </message>
    <message>
        <source>Drop %1 from %2</source>
        <translation>丢弃来自 %2 的 %1</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 is lost.</source>
        <translation>%2 发给%3 的 %1 丢失。</translation>
    </message>
    <message>
        <source>%1 from %2 is lost because %3 is down.</source>
        <translation>%3 已宕机，%2 发来的 %1 丢失。</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3 again.</source>
        <translation>%1 再次收到%3 发来的 %2。</translation>
    </message>
    <message>
        <source>%1 receives %2 from %3.</source>
        <translation>%1 收到%3 发来的 %2。</translation>
    </message>
    <message>
        <source>%1 can post its part and starts to log PREPARED.</source>
        <translation>%1 可以记账，并开始将 PREPARED 写入日志。</translation>
    </message>
    <message>
        <source>%1 votes %2.</source>
        <translation>%1 投 %2。</translation>
    </message>
    <message>
        <source>Check the accounts and vote</source>
        <translation>检查账户并投票</translation>
    </message>
    <message>
        <source>%1 checks its accounts and votes.</source>
        <translation>%1 检查账户并投票。</translation>
    </message>
    <message>
        <source>Vote %1</source>
        <translation>投 %1</translation>
    </message>
    <message>
        <source>Write the log to disk</source>
        <translation>将日志写盘</translation>
    </message>
    <message>
        <source>%1 writes its log to disk.</source>
        <translation>%1 将日志写盘。</translation>
    </message>
    <message>
        <source>Write %1 to disk</source>
        <translation>将 %1 写盘</translation>
    </message>
    <message>
        <source>%1 writes %2 to disk.</source>
        <translation>%1 将 %2 写盘。</translation>
    </message>
    <message>
        <source>%1 crashes, and its disk loses records that were already written.</source>
        <translation>%1 崩溃，其磁盘丢失了已落盘的记录。</translation>
    </message>
    <message>
        <source>Wrongly suspect %1</source>
        <translation>误判 %1 宕机</translation>
    </message>
    <message>
        <source>%1 wrongly concludes that %2 is down.</source>
        <translation>%1 误以为%2 已宕机。</translation>
    </message>
    <message>
        <source>Time out: no heartbeat from %1</source>
        <translation>超时：未收到 %1 的心跳</translation>
    </message>
    <message>
        <source>%1 gets no heartbeat from its leader and starts its election timer.</source>
        <translation>%1 没有收到领导者的心跳，启动选举定时器。</translation>
    </message>
    <message>
        <source>Detect that %1 is down</source>
        <translation>发现 %1 宕机</translation>
    </message>
    <message>
        <source>%1 detects that %2 is down.</source>
        <translation>%1 发现%2 已宕机。</translation>
    </message>
    <message>
        <source>Partition the network</source>
        <translation>制造网络分区</translation>
    </message>
    <message>
        <source>A network partition separates %1 from the other nodes.</source>
        <translation>网络分区将%1 与其他节点隔开。</translation>
    </message>
    <message>
        <source>Payment %1: %2</source>
        <translation>支付 %1：%2</translation>
    </message>
    <message>
        <source>%1 writes %2 to disk and sends YES.</source>
        <translation>%1 将 %2 写盘并发送 YES。</translation>
    </message>
    <message>
        <source>%1 cannot vote yet and waits for a lock.</source>
        <translation>%1 暂时无法投票，正在等待锁。</translation>
    </message>
    <message>
        <source>%1 votes NO: %2.</source>
        <translation>%1 投 NO：%2。</translation>
    </message>
    <message>
        <source>%1 Then %2 crashes.</source>
        <translation>%1随后%2 崩溃。</translation>
    </message>
    <message>
        <source>A fault holds back %1 before it reaches %2.</source>
        <translation>%1 在送达%2 之前被故障暂扣。</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>正在等待锁</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>a credit or a refund is booked without the debit</source>
        <translation>没有扣款，却有贷记或退款入账</translation>
    </message>
    <message>
        <source>both the credit and the refund are booked</source>
        <translation>贷记和退款都已入账</translation>
    </message>
    <message>
        <source>the final state of the saga contradicts the bookings</source>
        <translation>Saga 的最终状态与入账记录矛盾</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>未开始</translation>
    </message>
    <message>
        <source>stranded</source>
        <translation>资金滞留</translation>
    </message>
    <message>
        <source>request %1</source>
        <translation>请求 %1</translation>
    </message>
    <message>
        <source>Deliver %1</source>
        <translation>投递 %1</translation>
    </message>
    <message>
        <source>Send %1</source>
        <translation>发送 %1</translation>
    </message>
    <message>
        <source>The saga sends its request %1 to the queue.</source>
        <translation>Saga 把请求 %1 发送到队列。</translation>
    </message>
    <message>
        <source>Start the saga</source>
        <translation>启动 Saga</translation>
    </message>
    <message>
        <source>The saga starts, and stores DEBIT as its step.</source>
        <translation>Saga 启动，并把 DEBIT 存为当前步骤。</translation>
    </message>
    <message>
        <source>Time out</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>The saga times out, takes that for a rejection, and stores REFUND as its step.</source>
        <translation>Saga 超时，把超时当作拒绝，并把 REFUND 存为当前步骤。</translation>
    </message>
    <message>
        <source>The saga times out, and prepares to send %1 again.</source>
        <translation>Saga 超时，准备再次发送 %1。</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>重复 %1</translation>
    </message>
    <message>
        <source>%1 A copy stays in the queue.</source>
        <translation>%1队列中还留有一份副本。</translation>
    </message>
    <message>
        <source>The saga crashes.</source>
        <translation>Saga 崩溃。</translation>
    </message>
    <message>
        <source>The saga restarts and reads its stored step.</source>
        <translation>Saga 重启并读取已存储的步骤。</translation>
    </message>
    <message>
        <source>stores: %1</source>
        <translation>存储：%1</translation>
    </message>
    <message>
        <source>Saga</source>
        <translation>Saga</translation>
    </message>
    <message>
        <source>Faulty saga</source>
        <translation>有缺陷的 Saga</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>步骤 %1</translation>
    </message>
    <message>
        <source>%1 in transit</source>
        <translation>%1 在途</translation>
    </message>
    <message>
        <source>the saga stays at its step %1 for ever</source>
        <translation>Saga 永远停在步骤 %1</translation>
    </message>
    <message>
        <source>Coordinator %1 receives the request %2.</source>
        <translation>协调者 %1 收到请求 %2。</translation>
    </message>
    <message>
        <source>The saga ignores an answer about %1, because that is no longer its step.</source>
        <translation>Saga 忽略关于 %1 的应答，因为那已不是它的当前步骤。</translation>
    </message>
    <message>
        <source>The saga learns that %1 has committed.</source>
        <translation>Saga 得知 %1 已提交。</translation>
    </message>
    <message>
        <source>The saga learns that %1 was rejected.</source>
        <translation>Saga 得知 %1 被拒绝。</translation>
    </message>
    <message>
        <source>fault rule: only a live cluster has disk faults</source>
        <translation>故障规则：只有实际运行的集群才有磁盘故障</translation>
    </message>
    <message>
        <source>stopped: a message from %1 contradicts its own log</source>
        <translation>已停止：来自 %1 的消息与其自身日志矛盾</translation>
    </message>
    <message>
        <source>the disk lost synced records</source>
        <translation>磁盘丢失了已同步的记录</translation>
    </message>
    <message>
        <source>power failure</source>
        <translation>断电</translation>
    </message>
    <message>
        <source>VACUUM cannot remove the dead rows of 1 later transaction</source>
        <translation>VACUUM 无法清理此后 1 个事务的死元组</translation>
    </message>
    <message>
        <source>VACUUM cannot remove the dead rows of %1 later transactions</source>
        <translation>VACUUM 无法清理此后 %1 个事务的死元组</translation>
    </message>
    <message>
        <source>the server cannot purge the undo log of later changes</source>
        <translation>服务器无法清理此后更改的 undo 日志</translation>
    </message>
    <message>
        <source>none yet</source>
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
        <source>session %1 (%2), wait time unknown: %3</source>
        <translation>会话 %1（%2），等待时长未知：%3</translation>
    </message>
    <message>
        <source>session %1 (%2), waiting for %3: %4</source>
        <translation>会话 %1（%2），已等待 %3：%4</translation>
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
        <source>time not recorded by the server</source>
        <translation>服务器未记录时间</translation>
    </message>
    <message>
        <source>impact</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>waiting sessions</source>
        <translation>等待的会话</translation>
    </message>
    <message>
        <source>still connected</source>
        <translation>仍然连接</translation>
    </message>
    <message>
        <source>not reported</source>
        <translation>未报告</translation>
    </message>
    <message>
        <source>to commit</source>
        <translation>提交命令</translation>
    </message>
    <message>
        <source>to roll back</source>
        <translation>回滚命令</translation>
    </message>
    <message>
        <source>it has no idempotency key</source>
        <translation>它没有幂等键</translation>
    </message>
    <message>
        <source>the banks still owe each other a settlement or a correction</source>
        <translation>银行之间的结算或更正义务仍然存在</translation>
    </message>
    <message>
        <source>the reserved money still belongs to the payer</source>
        <translation>被冻结的资金仍属于付款方</translation>
    </message>
    <message>
        <source>an instalment remains owed, so only the whole loan can be cancelled</source>
        <translation>分期款项仍须偿还，因此只能取消整笔贷款</translation>
    </message>
    <message>
        <source>it belongs to a standing order; choose this payment or the whole series</source>
        <translation>它属于定期支付；请选择仅此笔支付或整个系列</translation>
    </message>
    <message>
        <source>the whole standing order is held for review; cancel the series, or release it first</source>
        <translation>整个定期支付正在等待审核；请取消整个系列，或先放行</translation>
    </message>
    <message>
        <source>No new attempt is accepted, but the banks have not confirmed that yet. They do so as soon as they are reachable.</source>
        <translation>不再接受新的尝试，但银行尚未确认。银行恢复连接后会立即确认。</translation>
    </message>
    <message>
        <source>No new attempt can be paid, but the open one may still commit. It is rolled back as soon as that is safe.</source>
        <translation>新的尝试不会再被支付，但进行中的尝试仍可能提交。一旦安全，它将被回滚。</translation>
    </message>
    <message>
        <source>No new attempt can be paid. The open one was forced, so its result is final only once the decision is known.</source>
        <translation>新的尝试不会再被支付。进行中的尝试已被强制，得知决定后其结果才是最终的。</translation>
    </message>
    <message>
        <source>No new attempt can be paid. The last one was forced, so its result is final only once its case is closed.</source>
        <translation>新的尝试不会再被支付。上一次尝试已被强制，结案后其结果才是最终的。</translation>
    </message>
    <message>
        <source>No further instalment is collected. The interest is written off, and the principal is still owed.</source>
        <translation>不再收取后续分期款项。利息已核销，本金仍须偿还。</translation>
    </message>
    <message>
        <source>The loan was paid out, which cannot be undone. Its instalments are cancelled as a series.</source>
        <translation>贷款已发放，无法撤销。其分期还款可作为整个系列取消。</translation>
    </message>
    <message>
        <source>The payment due on %1 was not and will not be made. Earlier ones are not affected.</source>
        <translation>原定于 %1 的支付未执行，今后也不会执行。此前的支付不受影响。</translation>
    </message>
    <message>
        <source>Nothing was or will be paid. An amount may stay on hold until every bank has the decision.</source>
        <translation>未支付任何款项，今后也不会支付。在所有银行收到决定之前，金额可能仍被冻结。</translation>
    </message>
    <message>
        <source>Nothing was or will be paid.</source>
        <translation>未支付任何款项，今后也不会支付。</translation>
    </message>
    <message>
        <source>The instalment was collected, which cannot be undone.</source>
        <translation>该期还款已收取，无法撤销。</translation>
    </message>
    <message>
        <source>It was booked in part, and its damage was dismissed. Only a separate payment can correct that.</source>
        <translation>它已部分入账，其启发式不一致已被忽略。只能通过另一笔支付来更正。</translation>
    </message>
    <message>
        <source>It was authorised. A release or a refund gives the money back.</source>
        <translation>它已获授权。可通过解除预授权或退款退还资金。</translation>
    </message>
    <message>
        <source>It was paid. Only a return or a refund gives the money back.</source>
        <translation>它已支付。只能通过退汇或退款退还资金。</translation>
    </message>
    <message>
        <source>Unless it is cancelled, the schedule pays it again by itself.</source>
        <translation>除非将其取消，否则预约会自动再次支付。</translation>
    </message>
    <message>
        <source>Unless it is cancelled, importing its file again pays it.</source>
        <translation>除非将其取消，否则再次导入其文件就会支付。</translation>
    </message>
    <message>
        <source>Unless it is cancelled, its sender can pay it by repeating the request.</source>
        <translation>除非将其取消，否则发送方重复请求即可支付。</translation>
    </message>
    <message>
        <source>no outcome was forced, so there is no case to close</source>
        <translation>没有被强制的结果，因此无需结案</translation>
    </message>
    <message>
        <source>the decision is still unknown; start the coordinator, or resolve the branches that are in doubt</source>
        <translation>决定仍然未知；请启动协调者，或处理存疑的分支</translation>
    </message>
    <message>
        <source>its damage was forgotten without compensation; settle it with a separate payment</source>
        <translation>其不一致未经补偿即被清除；请另行发起一笔支付予以了结</translation>
    </message>
    <message>
        <source>it is already closed as unpaid</source>
        <translation>已按未支付结案</translation>
    </message>
    <message>
        <source>it is already closed as paid</source>
        <translation>已按已支付结案</translation>
    </message>
    <message>
        <source>%1 has not booked the payment, and the decision is not COMMIT; close it as unpaid</source>
        <translation>%1 尚未入账该支付，且决定不是 COMMIT；请按未支付结案</translation>
    </message>
    <message>
        <source>%1 has not rolled back the payment, and the decision is not ABORT; close it as paid</source>
        <translation>%1 尚未回滚该支付，且决定不是 ABORT；请按已支付结案</translation>
    </message>
    <message>
        <source>the branch at %1 was forgotten, so it can no longer be compensated</source>
        <translation>%1 的分支已被清除，因此无法再补偿</translation>
    </message>
    <message>
        <source>No balance changes. The forced commit is kept, and the payment counts as paid.</source>
        <translation>余额不变。保留强制提交，该支付计为已支付。</translation>
    </message>
    <message>
        <source>No balance changes. The forced rollback is kept, and the payment counts as unpaid.</source>
        <translation>余额不变。保留强制回滚，该支付计为未支付。</translation>
    </message>
    <message>
        <source>No balance changes, because the forced outcome agrees with the decision.</source>
        <translation>余额不变，因为强制结果与决定一致。</translation>
    </message>
    <message>
        <source>The missing legs are booked, and the payment counts as paid.</source>
        <translation>补记缺失的分录，该支付计为已支付。</translation>
    </message>
    <message>
        <source>The forced bookings are reversed. The payment is still scheduled, so a new attempt then pays it.</source>
        <translation>冲正强制入账的分录。该支付仍在计划中，因此随后会发起新的尝试来支付。</translation>
    </message>
    <message>
        <source>The forced bookings are reversed, and the payment counts as unpaid.</source>
        <translation>冲正强制入账的分录，该支付计为未支付。</translation>
    </message>
    <message>
        <source>not booked</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>not responding; it follows when it is back</source>
        <translation>无响应；恢复后跟进</translation>
    </message>
    <message>
        <source>in doubt; it receives the decision</source>
        <translation>存疑；将收到决定</translation>
    </message>
    <message>
        <source>will debit %1</source>
        <translation>将借记 %1</translation>
    </message>
    <message>
        <source>will credit %1</source>
        <translation>将贷记 %1</translation>
    </message>
    <message>
        <source>closed as paid; the forced commit was kept at every bank</source>
        <translation>已按已支付结案；所有银行都保留了强制提交</translation>
    </message>
    <message>
        <source>closed as unpaid; the forced rollback was kept at every bank</source>
        <translation>已按未支付结案；所有银行都保留了强制回滚</translation>
    </message>
    <message>
        <source>its damage was forgotten without compensation</source>
        <translation>其不一致未经补偿即被清除</translation>
    </message>
    <message>
        <source>the forced outcome agrees with the decision; close the case</source>
        <translation>强制结果与决定一致；请结案</translation>
    </message>
    <message>
        <source>the forced outcome agrees with the decision, so the case closes by itself once its banks are up</source>
        <translation>强制结果与决定一致，因此相关银行恢复运行后将自动结案</translation>
    </message>
    <message>
        <source>the forced rollback contradicts the decision; close the case as paid to book what is missing</source>
        <translation>强制回滚与决定相反；请按已支付结案以补记缺失的分录</translation>
    </message>
    <message>
        <source>the forced commit contradicts the decision; close the case as unpaid to reverse it</source>
        <translation>强制提交与决定相反；请按未支付结案以将其冲正</translation>
    </message>
    <message>
        <source>%1 and let the schedule pay it again</source>
        <translation>%1，随后由预约重新支付</translation>
    </message>
    <message>
        <source>%1, or as unpaid to keep it</source>
        <translation>%1，或按未支付结案以保留该结果</translation>
    </message>
    <message>
        <source>%1, or as paid to keep it</source>
        <translation>%1，或按已支付结案以保留该结果</translation>
    </message>
    <message>
        <source>Your payment is pending. The amount is no longer reserved and has not been debited. Please do not pay again until we confirm.</source>
        <translation>您的支付结果尚待确认。款项已解除冻结，且未扣款。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment is pending. The amount has been debited from your account. Please do not pay again until we confirm.</source>
        <translation>您的支付结果尚待确认。款项已从您的账户扣除。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment is pending. No amount is reserved. Please do not pay again until we confirm.</source>
        <translation>您的支付结果尚待确认。款项未被冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment is pending. The amount may be reserved. Please do not pay again until we confirm.</source>
        <translation>您的支付结果尚待确认。款项可能已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Your payment is pending. The amount is reserved. Please do not pay again until we confirm.</source>
        <translation>您的支付结果尚待确认。款项已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We are processing your payment. No amount is reserved. Please do not pay again until we confirm.</source>
        <translation>我们正在处理您的支付。款项未被冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We are processing your payment. The amount may be reserved. Please do not pay again until we confirm.</source>
        <translation>我们正在处理您的支付。款项可能已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We are processing your payment. The amount is reserved. Please do not pay again until we confirm.</source>
        <translation>我们正在处理您的支付。款项已冻结。在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Another payment of the same amount to the same payee is waiting: please check it before you pay again.</source>
        <translation>另有一笔向同一收款方支付的相同金额正在等待处理：请先核对，再决定是否重新支付。</translation>
    </message>
    <message>
        <source>The same payment was submitted again and is being checked: please do not pay again until we confirm.</source>
        <translation>同一笔支付已再次发起，正在审核：在我们确认之前，请勿再次支付。</translation>
    </message>
    <message>
        <source>It is still scheduled and will be retried: please do not pay again.</source>
        <translation>该预约支付仍然有效，稍后将重试：请勿重复支付。</translation>
    </message>
    <message>
        <source>The same payment is scheduled for %1: please do not pay again.</source>
        <translation>同一笔支付已预约在 %1 执行：请勿再次支付。</translation>
    </message>
    <message>
        <source>Another attempt, for %1, was successful: please do not pay again.</source>
        <translation>另一次支付已成功，金额为 %1：请勿重复支付。</translation>
    </message>
    <message>
        <source>Another payment of the same amount to the same payee is still pending: please do not pay again until we confirm.</source>
        <translation>另一笔收款方和金额相同的支付仍在处理中：在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Another attempt is still in progress: please do not pay again until we confirm.</source>
        <translation>另一次支付仍在处理中：在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>Another payment of the same amount was made to the same payee: please check it before you pay again.</source>
        <translation>已有一笔金额相同的支付付给同一收款方：再次支付前请先核对。</translation>
    </message>
    <message>
        <source>We cannot yet tell whether another attempt was successful: please do not pay again until we confirm.</source>
        <translation>目前尚无法确定另一次支付是否成功：在我们确认之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>The reservation lasts until the merchant charges or releases it.</source>
        <translation>款项将冻结至商户扣款或撤销预授权为止。</translation>
    </message>
    <message>
        <source>The reservation lasts until %1 at %2 UTC at the latest.</source>
        <translation>款项最迟冻结至 %1 %2（UTC）。</translation>
    </message>
    <message>
        <source>Your payment was successful.</source>
        <translation>您的支付已成功。</translation>
    </message>
    <message>
        <source>The authorisation has expired, and the amount is no longer reserved.</source>
        <translation>预授权已过期，该金额不再冻结。</translation>
    </message>
    <message>
        <source>The reserved amount of %1 has been released.</source>
        <translation>冻结的 %1 已解冻。</translation>
    </message>
    <message>
        <source>The merchant has cancelled the authorisation. You were not charged.</source>
        <translation>商户已撤销预授权，未向您扣款。</translation>
    </message>
    <message>
        <source>An amount of %1 was returned.</source>
        <translation>已退回 %1。</translation>
    </message>
    <message>
        <source>Of that, %1 was paid again.</source>
        <translation>其中 %1 已重新支付。</translation>
    </message>
    <message>
        <source>Your card payment was authorised, and the amount is reserved. You will be charged when the merchant delivers.</source>
        <translation>您的银行卡预授权已成功，款项已冻结，商户发货时才会扣款。</translation>
    </message>
    <message>
        <source>Your payment of %1 was returned in full.</source>
        <translation>您支付的 %1 已全额退回。</translation>
    </message>
    <message>
        <source>The merchant has charged %1 to your card.</source>
        <translation>商户已从您的卡中扣款 %1。</translation>
    </message>
    <message>
        <source>Of that, %1 was returned.</source>
        <translation>其中 %1 已退回。</translation>
    </message>
    <message>
        <source>Of the authorised %1, %2 is no longer reserved.</source>
        <translation>预授权的 %1 中，%2 已解除冻结。</translation>
    </message>
    <message>
        <source>Of the authorised %1, %2 is still reserved.</source>
        <translation>预授权的 %1 中，%2 仍处于冻结状态。</translation>
    </message>
    <message>
        <source>A refund of %1 was not carried out.</source>
        <translation>一笔 %1 的退款未能完成。</translation>
    </message>
    <message>
        <source>This step of your payment was not carried out. Please do not pay again.</source>
        <translation>您这笔支付的该步骤未能完成。请勿再次支付。</translation>
    </message>
    <message>
        <source>It was declined: please contact us before you try again.</source>
        <translation>该支付已被拒绝：再次尝试前请先联系我们。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. The amount is released; you may pay again.</source>
        <translation>您的支付未执行。款项已解冻，您可以重新支付。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. You may pay again.</source>
        <translation>您的支付未执行。您可以重新支付。</translation>
    </message>
    <message>
        <source>Your payment was not carried out. The amount is released.</source>
        <translation>您的支付未执行。款项已解冻。</translation>
    </message>
    <message>
        <source>Your payment was not carried out.</source>
        <translation>您的支付未执行。</translation>
    </message>
    <message>
        <source>Recent charges or refunds may not be included.</source>
        <translation>最近的扣款或退款可能尚未计入。</translation>
    </message>
    <message>
        <source>Your payment is confirmed, but its posting is delayed.</source>
        <translation>您的支付已确认，但入账有所延迟。</translation>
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
        <source>Your payment is being checked. No amount is reserved. Please do not pay again until we confirm.</source>
        <translation>您的支付正在审核，未冻结任何款项。在我们确认之前，请勿再次支付。</translation>
    </message>
    <message>
        <source>Your payment has not been carried out yet, and will be retried. Please do not pay again.</source>
        <translation>您的支付尚未执行，系统将会重试。请勿再次支付。</translation>
    </message>
    <message>
        <source>Your payment is scheduled for %1. No amount is reserved. Please do not pay again.</source>
        <translation>您的支付已预约在 %1 执行，未冻结任何款项。请勿再次支付。</translation>
    </message>
    <message>
        <source>Your payment was cancelled, and nothing was debited.</source>
        <translation>您的支付已取消，未扣除任何款项。</translation>
    </message>
    <message>
        <source>We could not accept your payment because of a technical problem. Nothing was debited.</source>
        <translation>由于技术故障，我们未能受理您的支付。未扣除任何款项。</translation>
    </message>
    <message>
        <source>You may pay again.</source>
        <translation>您可以再次支付。</translation>
    </message>
    <message>
        <source>No further instalments of your loan will be collected. The principal is still owed.</source>
        <translation>您的贷款将不再收取后续分期款项。本金仍须偿还。</translation>
    </message>
    <message>
        <source>The payment of your standing order for %1 was cancelled, and was not debited.</source>
        <translation>您原定于 %1 的定期支付已取消，未被扣款。</translation>
    </message>
    <message>
        <source>The amount may still be reserved, and is being released.</source>
        <translation>该金额可能仍被冻结，正在解除。</translation>
    </message>
    <message>
        <source>We are cancelling your payment, but cannot yet confirm that it is stopped.</source>
        <translation>我们正在取消您的支付，但尚无法确认它已停止。</translation>
    </message>
    <message>
        <source>The amount is no longer reserved and has not been debited.</source>
        <translation>该金额已解除冻结，且未被扣款。</translation>
    </message>
    <message>
        <source>The amount is reserved.</source>
        <translation>该金额已被冻结。</translation>
    </message>
    <message>
        <source>Please do not pay again until we confirm.</source>
        <translation>在我们确认之前，请勿再次支付。</translation>
    </message>
    <message>
        <source>A refund of %1 is pending.</source>
        <translation>一笔 %1 的退款正在处理中。</translation>
    </message>
    <message>
        <source>We made an error in processing this payment. Please do not pay again until we confirm that it is corrected.</source>
        <translation>我们在处理这笔支付时出现错误。在我们确认已更正之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We posted part of this payment incorrectly. Please do not pay again until we confirm that it is corrected.</source>
        <translation>这笔支付有部分入账因我方原因有误。在我们确认已更正之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We processed this payment incorrectly and have corrected it.</source>
        <translation>我们对这笔支付的处理有误，现已更正。</translation>
    </message>
    <message>
        <source>We posted part of this payment incorrectly and have corrected it.</source>
        <translation>这笔支付有部分入账因我方原因有误，现已更正。</translation>
    </message>
    <message>
        <source>We are checking this payment. Please do not pay again until we confirm its result.</source>
        <translation>我们正在核查这笔支付。在我们确认结果之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>We posted part of this payment incorrectly and are correcting it.</source>
        <translation>这笔支付有部分入账因我方原因有误，我们正在更正。</translation>
    </message>
    <message>
        <source>The payment itself is valid: please do not pay again.</source>
        <translation>这笔支付本身有效：请勿重复支付。</translation>
    </message>
    <message>
        <source>The payment itself was not carried out: please do not pay again until we confirm the correction.</source>
        <translation>这笔支付本身未执行：在我们确认已更正之前，请勿重复支付。</translation>
    </message>
    <message>
        <source>It was too late to cancel it.</source>
        <translation>已来不及取消这笔支付。</translation>
    </message>
    <message>
        <source>This concerns the trade of %1 against %2.</source>
        <translation>涉及的交易为 %1，对价 %2。</translation>
    </message>
    <message>
        <source>This payment has two amounts: %1 and %2.</source>
        <translation>这笔支付包含两个金额：%1 和 %2。</translation>
    </message>
    <message>
        <source>%1 is left with neither %2 nor %3</source>
        <translation>%1 既失去了 %2，又得不到 %3</translation>
    </message>
    <message>
        <source>the holder of %1</source>
        <translation>%1 的持有人</translation>
    </message>
    <message>
        <source>a forced outcome contradicts the decision; close the case once every bank has received the decision</source>
        <translation>强制结果与决定相矛盾；请在每家银行都收到决定后结案</translation>
    </message>
    <message>
        <source>%1 cancelled it too late.</source>
        <translation>%1 取消得太晚。</translation>
    </message>
    <message>
        <source>%1 is cancelling it.</source>
        <translation>%1 正在取消它。</translation>
    </message>
    <message>
        <source>%1 has cancelled it.</source>
        <translation>%1 已将其取消。</translation>
    </message>
    <message>
        <source>Money of this payer is still on hold for %1.</source>
        <translation>该付款方的资金仍因 %1 而被冻结。</translation>
    </message>
    <message>
        <source>The same amount was also authorised for this merchant under the key %1. Check the captures and refunds of each.</source>
        <translation>该商户还有一笔相同金额的授权，幂等键为 %1。请分别核对其请款和退款。</translation>
    </message>
    <message>
        <source>Possible duplicate: the accounts, amount and reference are the same under the key %1. If the customer meant to pay once, have the extra payment paid back.</source>
        <translation>疑似重复支付：幂等键为 %1 的支付有相同的账户、金额和参考号。如果客户只想支付一次，请退回多付的款项。</translation>
    </message>
    <message>
        <source>More than one payment of %1 was made to this payee. Please let us know if you meant to pay only once.</source>
        <translation>您向该收款方支付了不止一笔 %1。如果您只想支付一次，请告知我们。</translation>
    </message>
    <message>
        <source>The payer has paid the same amount to this payee under the key %1.</source>
        <translation>付款方已向该收款方支付相同金额，幂等键为 %1。</translation>
    </message>
    <message>
        <source>You have already made another payment of %1 to this payee. Please let us know if you meant to pay only once.</source>
        <translation>您已向该收款方支付过另一笔 %1。如果您只想支付一次，请告知我们。</translation>
    </message>
    <message>
        <source>A similar payment under the key %1 was paid back in full.</source>
        <translation>幂等键为 %1 的相似支付已全额退回。</translation>
    </message>
    <message>
        <source>Another payment of %1 to this payee was returned in full.</source>
        <translation>向该收款方支付的另一笔 %1 已全额退回。</translation>
    </message>
    <message>
        <source>A similar payment under the key %1 is not resolved yet, and may become a duplicate.</source>
        <translation>幂等键为 %1 的相似支付尚无结果，可能造成重复支付。</translation>
    </message>
    <message>
        <source>Another payment of %1 to this payee is still outstanding.</source>
        <translation>向该收款方支付的另一笔 %1 尚未完成。</translation>
    </message>
    <message>
        <source>Another refund is not resolved yet. Do not repeat it.</source>
        <translation>另一笔退款尚无结果，请勿重复退款。</translation>
    </message>
    <message>
        <source>Another refund is pending.</source>
        <translation>另一笔退款正在处理中。</translation>
    </message>
    <message>
        <source>Other refunds have paid back %1. Check what is still owed before you repeat this one.</source>
        <translation>其他退款已退回 %1。再次退款前，请先核实还应退多少。</translation>
    </message>
    <message>
        <source>An amount of %1 was returned separately.</source>
        <translation>另有 %1 已退回。</translation>
    </message>
    <message>
        <source>We cannot yet tell whether it was returned later.</source>
        <translation>我们暂时无法确定之后是否已退回。</translation>
    </message>
    <message>
        <source>The refund of %1 under the key %2 was not paid. If the money is still owed, remove the cause and submit it again.</source>
        <translation>金额为 %1、幂等键为 %2 的退款未成功。如仍需退款，请排除原因后重新发起。</translation>
    </message>
    <message>
        <source>The refund of %1 under the key %2 is not resolved yet.</source>
        <translation>金额为 %1、幂等键为 %2 的退款尚无结果。</translation>
    </message>
    <message>
        <source>The refund of %1 under the key %2 was not paid. Open it to see why.</source>
        <translation>金额为 %1、幂等键为 %2 的退款未成功。打开该退款可查看原因。</translation>
    </message>
    <message>
        <source>Duplicates and refunds have not all been checked.</source>
        <translation>重复支付和退款尚未全部核查。</translation>
    </message>
    <message>
        <source> (record %1)</source>
        <translation>（记录 %1）</translation>
    </message>
    <message>
        <source>the payment has finished at every branch; no action is needed</source>
        <translation>支付已在所有分支上结束，无需操作</translation>
    </message>
    <message>
        <source>the payment has finished with the decision %1; no action is needed</source>
        <translation>支付已结束，决定为 %1，无需操作</translation>
    </message>
    <message>
        <source>%1 has decided %2</source>
        <translation>%1 已决定 %2</translation>
    </message>
    <message>
        <source>%1 has received the decision: %2</source>
        <translation>%1 已收到决定：%2</translation>
    </message>
    <message>
        <source>%1 has recovered its log, which contains no decision: presumed abort</source>
        <translation>%1 已恢复日志，其中没有决定：推定中止</translation>
    </message>
    <message>
        <source>%1 has a NO vote on disk%2, so the payment cannot commit</source>
        <translation>%1 的 NO 投票已落盘%2，因此支付不可能提交</translation>
    </message>
    <message>
        <source>%1 have %2 on disk and form a quorum, so the outcome is final</source>
        <translation>%1 已将 %2 落盘并构成法定多数，因此结果已确定</translation>
    </message>
    <message>
        <source>%1 is still collecting votes, so it can decide to abort, and every branch will follow</source>
        <translation>%1 仍在收集投票，因此可以决定中止，所有分支都会遵从</translation>
    </message>
    <message>
        <source>%1 has not voted: once it has a NO vote on disk, the payment cannot commit</source>
        <translation>%1 尚未投票：一旦其 NO 投票落盘，支付就不可能提交</translation>
    </message>
    <message>
        <source>a quorum is reachable (%1) and can decide without the other nodes</source>
        <translation>法定多数可达（%1），无需其他节点即可作出决定</translation>
    </message>
    <message>
        <source>%1 has accepted %2, and no other outcome is possible; it becomes final once a quorum accepts it</source>
        <translation>%1 已接受 %2，不可能再有其他结果；法定多数接受后即为最终结果</translation>
    </message>
    <message>
        <source>%1 have accepted %2, and no other outcome is possible; it becomes final once a quorum accepts it</source>
        <translation>%1 均已接受 %2，不可能再有其他结果；法定多数接受后即为最终结果</translation>
    </message>
    <message>
        <source>the vote of %1 is unknown; the payment aborts unless its coordinator receives every vote and stores COMMIT</source>
        <translation>%1 的投票未知；除非协调者收到全部投票并存储 COMMIT，否则支付将中止</translation>
    </message>
    <message>
        <source>etcd may have stored COMMIT; any coordinator that can reach etcd will finish the payment</source>
        <translation>etcd 可能已保存 COMMIT；任何能连接 etcd 的协调者都会完成这笔支付</translation>
    </message>
    <message>
        <source>every reachable branch voted YES, and only the coordinator knows whether it has decided</source>
        <translation>所有可达的分支都投了 YES，只有协调者知道是否已作出决定</translation>
    </message>
    <message>
        <source>%1 has lost its records of this payment, and no reachable branch knows the decision. Unless an unreachable branch does, an operator must force the same outcome at every branch</source>
        <translation>%1 丢失了这笔支付的记录，可达的分支均不知道决定。除非某个不可达的分支知道，否则操作员必须在所有分支上强制相同的结果</translation>
    </message>
    <message>
        <source>%1 has lost its records of this payment, and every branch was forced: the decision cannot be recovered</source>
        <translation>%1 丢失了这笔支付的记录，且所有分支均已被强制：决定无法恢复</translation>
    </message>
    <message>
        <source>%1 has lost its records of this payment, and the branches were forced to different outcomes: the decision cannot be recovered, and balances are wrong until all branches agree</source>
        <translation>%1 丢失了这笔支付的记录，且各分支被强制为不同结果：决定无法恢复，在所有分支一致之前余额有误</translation>
    </message>
    <message>
        <source>%1 committed and other branches aborted, although none was forced: the protocol violated atomicity, and balances are wrong until all branches agree</source>
        <translation>%1 已提交而其他分支已中止，且没有分支被强制：协议违反了原子性，在所有分支一致之前余额有误</translation>
    </message>
    <message>
        <source>no reachable node knows the decision, and too few nodes can communicate to form a quorum</source>
        <translation>可达的节点均不知道决定，且能互相通信的节点不足法定多数</translation>
    </message>
    <message>
        <source>%1; the outcome forced at %2 may then cause heuristic damage</source>
        <translation>%1；届时在 %2 强制的结果可能造成启发式不一致</translation>
    </message>
    <message>
        <source>%1; the outcome forced at %2 would then cause heuristic damage</source>
        <translation>%1；届时在 %2 强制的结果将造成启发式不一致</translation>
    </message>
    <message>
        <source>a response from etcd to any coordinator</source>
        <translation>etcd 对任一协调者的响应</translation>
    </message>
    <message>
        <source>a response from %1</source>
        <translation>%1 的响应</translation>
    </message>
    <message>
        <source>a response from any of %1</source>
        <translation>%1 中任一节点的响应</translation>
    </message>
    <message>
        <source>%1, or a NO vote from %2</source>
        <translation>%1，或 %2 的 NO 投票</translation>
    </message>
    <message>
        <source>%1, or a NO vote from any of %2</source>
        <translation>%1，或 %2 中任一节点的 NO 投票</translation>
    </message>
    <message>
        <source>commits with heuristic damage</source>
        <translation>将提交，存在启发式不一致</translation>
    </message>
    <message>
        <source>rolls back with heuristic damage</source>
        <translation>将回滚，存在启发式不一致</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>%1 (shadow mode)</source>
        <translation>%1（影子模式）</translation>
    </message>
    <message>
        <source>%1 (%2 points)</source>
        <translation>%1（%2 分）</translation>
    </message>
    <message>
        <source>accepted by the risk rules</source>
        <translation>风控规则已通过</translation>
    </message>
    <message>
        <source>held for missing history</source>
        <translation>因缺少历史而待审核</translation>
    </message>
    <message>
        <source>rejected by the risk rules</source>
        <translation>被风控规则拒绝</translation>
    </message>
    <message>
        <source>score %1</source>
        <translation>评分 %1</translation>
    </message>
    <message>
        <source>score %1: %2</source>
        <translation>评分 %1：%2</translation>
    </message>
    <message>
        <source>rejected during an outage</source>
        <translation>服务中断期间被拒绝</translation>
    </message>
    <message>
        <source>released after review</source>
        <translation>审核后放行</translation>
    </message>
    <message>
        <source>execution date %1</source>
        <translation>执行日期 %1</translation>
    </message>
    <message>
        <source>no more attempts</source>
        <translation>不再尝试</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>original payment</source>
        <translation>原支付</translation>
    </message>
    <message>
        <source>entered by %1</source>
        <translation>由 %1 录入</translation>
    </message>
    <message>
        <source>in the file %1</source>
        <translation>来自文件 %1</translation>
    </message>
    <message>
        <source>attempt %1</source>
        <translation>第 %1 次尝试</translation>
    </message>
    <message>
        <source>cancellation</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>affected by an incident</source>
        <translation>受到事故影响</translation>
    </message>
    <message>
        <source>similar payment</source>
        <translation>相似支付</translation>
    </message>
    <message>
        <source>%1, with the key %2</source>
        <translation>%1，幂等键为 %2</translation>
    </message>
    <message>
        <source>Some risk rules could not be evaluated during an outage. When that ends, it is released automatically if they accept it. If it is still held then, a rule has matched: the audit log names it, and a reviewer must decide by %1.</source>
        <translation>部分风控规则在故障期间无法评估。故障结束后，如果规则接受该支付，它会被自动放行。如果届时仍在待审核，说明有规则命中：审计日志会列出该规则，审核人必须在 %1 之前作出决定。</translation>
    </message>
    <message>
        <source>A reviewer must release or reject it. It is due on %1, and expires on %2 unless it is released.</source>
        <translation>须由审核人放行或拒绝。执行日期为 %1；若未放行，将于 %2 过期。</translation>
    </message>
    <message>
        <source>It is retried automatically unless it is cancelled.</source>
        <translation>除非将其取消，否则会自动重试。</translation>
    </message>
    <message>
        <source>It starts automatically on %1, and can be cancelled until then.</source>
        <translation>将于 %1 自动开始，在此之前可以取消。</translation>
    </message>
    <message>
        <source>It was paid, but the records of its attempt cannot be read.</source>
        <translation>已支付，但无法读取该次尝试的记录。</translation>
    </message>
    <message>
        <source>It was never accepted, and is not retried unless its sender submits it again.</source>
        <translation>从未被受理；除非发起方再次发起，否则不会重试。</translation>
    </message>
    <message>
        <source>No money was moved, and it will not be tried again.</source>
        <translation>未发生资金变动，也不会再尝试。</translation>
    </message>
    <message>
        <source>waiting for its external accounts</source>
        <translation>正在等待其外部账户</translation>
    </message>
    <message>
        <source>has not voted, and holds nothing</source>
        <translation>尚未投票，未冻结任何款项</translation>
    </message>
    <message>
        <source>the outcome is already known to be %1</source>
        <translation>已知结果为 %1</translation>
    </message>
    <message>
        <source>the branch at %1 already has the outcome %2</source>
        <translation>%1 的分支已有结果 %2</translation>
    </message>
    <message>
        <source>%1 is not known to have voted YES, so only a part of the payment could be booked</source>
        <translation>无法确认 %1 已投 YES，因此这笔支付可能只有一部分入账</translation>
    </message>
    <message>
        <source>a quorum is reachable and will decide by itself; wait for its decision</source>
        <translation>法定多数可达，将自行决定；请等待其决定</translation>
    </message>
    <message>
        <source>Nothing is forced: %1.</source>
        <translation>不强制任何结果：%1。</translation>
    </message>
    <message>
        <source>The outcome is forced, because a node that the safe way needs is not responding. The decision cannot contradict it.</source>
        <translation>安全方式所需的节点无响应，因此将强制结果。决定不可能与之相反。</translation>
    </message>
    <message>
        <source>The decision is unknown, so the outcome is forced. If the decision turns out to be the opposite, you must correct or keep the bookings when you close the case.</source>
        <translation>决定未知，因此将强制结果。如果决定与之相反，结案时必须更正或保留这些分录。</translation>
    </message>
    <message>
        <source>%1 If a bank that is not responding follows the opposite decision, %2.</source>
        <translation>%1如果无响应的银行执行了相反的决定，%2。</translation>
    </message>
    <message>
        <source>%1 chose to %2. That has stopped: %3.</source>
        <translation>%1 已选择%2。该操作已停止：%3。</translation>
    </message>
    <message>
        <source>%1 chose to %2.</source>
        <translation>%1 已选择%2。</translation>
    </message>
    <message>
        <source>%1 chose to %2. The remaining banks follow as soon as they can.</source>
        <translation>%1 已选择%2。其余银行将尽快跟进。</translation>
    </message>
    <message>
        <source>approved</source>
        <translation>已批准</translation>
    </message>
    <message>
        <source>awaiting approval</source>
        <translation>等待审批</translation>
    </message>
    <message>
        <source>no effect</source>
        <translation>未生效</translation>
    </message>
    <message>
        <source>claimed by you</source>
        <translation>由您认领</translation>
    </message>
    <message>
        <source>from this time; also 2026-11-20T09:15</source>
        <translation>自该时间起；也可写 2026-11-20T09:15</translation>
    </message>
    <message>
        <source>an inclusive range</source>
        <translation>范围（含两端）</translation>
    </message>
    <message>
        <source>a time range</source>
        <translation>时间范围</translation>
    </message>
    <message>
        <source>unknown field %1:</source>
        <translation>未知字段 %1：</translation>
    </message>
    <message>
        <source>available fields</source>
        <translation>可用字段</translation>
    </message>
    <message>
        <source>one or more, separated by commas</source>
        <translation>一个或多个，以逗号分隔</translation>
    </message>
    <message>
        <source>fields and operators</source>
        <translation>字段与运算符</translation>
    </message>
    <message>
        <source>the vote of %1</source>
        <translation>%1 的投票</translation>
    </message>
    <message>
        <source>logical operator</source>
        <translation>逻辑运算符</translation>
    </message>
    <message>
        <source>state of the payment</source>
        <translation>支付状态</translation>
    </message>
    <message>
        <source>time since it began; once finished, its duration</source>
        <translation>已持续的时间；结束后为总耗时</translation>
    </message>
    <message>
        <source>node of a branch or an event</source>
        <translation>分支或事件所在的节点</translation>
    </message>
    <message>
        <source>kind of event</source>
        <translation>事件类型</translation>
    </message>
    <message>
        <source>vote of any branch</source>
        <translation>任一分支的投票</translation>
    </message>
    <message>
        <source>amount debited: 100..200EUR</source>
        <translation>付款金额：100..200EUR</translation>
    </message>
    <message>
        <source>currency code: EUR</source>
        <translation>币种代码：EUR</translation>
    </message>
    <message>
        <source>due within this time, or overdue</source>
        <translation>在此时长内到期，或已逾期</translation>
    </message>
    <message>
        <source>any reference</source>
        <translation>任一参考号</translation>
    </message>
    <message>
        <source>unique end-to-end transaction reference</source>
        <translation>唯一端到端交易参考号</translation>
    </message>
    <message>
        <source>name of the imported file</source>
        <translation>导入文件的名称</translation>
    </message>
    <message>
        <source>account number or its last digits</source>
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
        <source>abort reason, as text or ISO code: AM04</source>
        <translation>中止原因（文字或 ISO 代码）：AM04</translation>
    </message>
    <message>
        <source>condition, such as stuck, heuristic or damaged</source>
        <translation>状况，如 stuck、heuristic、damaged</translation>
    </message>
    <message>
        <source>number of payments waiting for its locks</source>
        <translation>等待其锁的支付笔数</translation>
    </message>
    <message>
        <source>amount on hold</source>
        <translation>冻结金额</translation>
    </message>
    <message>
        <source>operator who acted on it</source>
        <translation>执行过操作的操作员</translation>
    </message>
    <message>
        <source>who claimed it: me, none or a name</source>
        <translation>认领人：me（您）、none（未认领）或姓名</translation>
    </message>
    <message>
        <source>start time, or time of an event: 09:00..09:15</source>
        <translation>开始时间或事件时间：09:00..09:15</translation>
    </message>
    <message>
        <source>started within the last 15m, or since 09:15</source>
        <translation>最近 15m 内或 09:15 之后开始</translation>
    </message>
    <message>
        <source>finish time: 09:00..09:15</source>
        <translation>结束时间：09:00..09:15</translation>
    </message>
    <message>
        <source>cause of its wait, as shown in Watch and alerts: node-down.T</source>
        <translation>等待原因，写法同监控和告警：node-down.T</translation>
    </message>
    <message>
        <source>global transaction id or its prefix</source>
        <translation>全局事务标识或其前缀</translation>
    </message>
    <message>
        <source>duration until finished at every branch</source>
        <translation>至所有分支结束的耗时</translation>
    </message>
    <message>
        <source>events with this message type</source>
        <translation>此消息类型的事件</translation>
    </message>
    <message>
        <source>events with this record type</source>
        <translation>此记录类型的事件</translation>
    </message>
    <message>
        <source>node of the account that is debited</source>
        <translation>扣款账户所在的节点</translation>
    </message>
    <message>
        <source>node of the account that is credited</source>
        <translation>入账账户所在的节点</translation>
    </message>
    <message>
        <source>kind of abort reason, written in full: timeout</source>
        <translation>中止原因的类别，须写全称：timeout</translation>
    </message>
    <message>
        <source>name of a risk rule that matched; * for any</source>
        <translation>命中的风控规则名称；* 表示任意</translation>
    </message>
    <message>
        <source>verdict of the risk rules</source>
        <translation>风控规则的结论</translation>
    </message>
    <message>
        <source>risk score</source>
        <translation>风险评分</translation>
    </message>
    <message>
        <source>whether it was marked as fraud or as good</source>
        <translation>被标记为欺诈还是正常</translation>
    </message>
    <message>
        <source>whether it was paid, also after a forced outcome</source>
        <translation>是否已支付，强制结果之后同样适用</translation>
    </message>
    <message>
        <source>commit protocol</source>
        <translation>提交协议</translation>
    </message>
    <message>
        <source>coordinator, or XA transaction manager such as narayana</source>
        <translation>协调者，或 narayana 等 XA 事务管理器</translation>
    </message>
    <message>
        <source>payment type, such as transfer or refund</source>
        <translation>支付类型，如 transfer、refund</translation>
    </message>
    <message>
        <source>idempotency key of the original payment; * for any</source>
        <translation>原支付的幂等键；* 表示任意</translation>
    </message>
    <message>
        <source>the caller's metadata, as KEY=VALUE</source>
        <translation>调用方的元数据，格式为 KEY=VALUE</translation>
    </message>
    <message>
        <source>id of a bulk request for approval</source>
        <translation>批量审批请求的标识</translation>
    </message>
    <message>
        <source>vote of this branch</source>
        <translation>该分支的投票</translation>
    </message>
    <message>
        <source>submitted, no votes requested yet</source>
        <translation>已受理，尚未请求投票</translation>
    </message>
    <message>
        <source>votes are being collected</source>
        <translation>正在收集投票</translation>
    </message>
    <message>
        <source>a branch voted YES and awaits the decision</source>
        <translation>有分支已投 YES，正在等待决定</translation>
    </message>
    <message>
        <source>in doubt, and the decision cannot be obtained</source>
        <translation>存疑，且无法获知决定</translation>
    </message>
    <message>
        <source>COMMIT decided, not yet applied everywhere</source>
        <translation>已决定 COMMIT，尚未全部执行</translation>
    </message>
    <message>
        <source>all branches committed</source>
        <translation>所有分支都已提交</translation>
    </message>
    <message>
        <source>ABORT decided, not yet applied everywhere</source>
        <translation>已决定 ABORT，尚未全部执行</translation>
    </message>
    <message>
        <source>aborted, no money moved</source>
        <translation>已中止，未发生资金变动</translation>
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
        <source>cannot commit</source>
        <translation>无法提交</translation>
    </message>
    <message>
        <source>made no changes</source>
        <translation>未作更改</translation>
    </message>
    <message>
        <source>blocked, or open for more than two seconds</source>
        <translation>被阻塞，或超过两秒仍未完成</translation>
    </message>
    <message>
        <source>an operator forced an outcome</source>
        <translation>操作员强制了结果</translation>
    </message>
    <message>
        <source>heuristic damage was compensated</source>
        <translation>启发式不一致已补偿</translation>
    </message>
    <message>
        <source>a forced commit was kept instead of the decision</source>
        <translation>保留了强制提交，而未采用决定</translation>
    </message>
    <message>
        <source>a forced rollback was kept instead of the decision</source>
        <translation>保留了强制回滚，而未采用决定</translation>
    </message>
    <message>
        <source>not finished</source>
        <translation>尚未结束</translation>
    </message>
    <message>
        <source>committed or aborted</source>
        <translation>已提交或已中止</translation>
    </message>
    <message>
        <source>open and past its due time</source>
        <translation>已逾期且尚未结束</translation>
    </message>
    <message>
        <source>COMMIT not yet delivered to a branch</source>
        <translation>COMMIT 尚未送达某个分支</translation>
    </message>
    <message>
        <source>decision not yet delivered to an in-doubt branch</source>
        <translation>决定尚未送达某个存疑分支</translation>
    </message>
    <message>
        <source>a forced outcome is not yet reviewed and forgotten</source>
        <translation>强制结果尚待核对并清除</translation>
    </message>
    <message>
        <source>heuristic damage, neither compensated nor forgotten</source>
        <translation>启发式不一致，尚未补偿或清除</translation>
    </message>
    <message>
        <source>a forced outcome awaits approval</source>
        <translation>强制结果等待审批</translation>
    </message>
    <message>
        <source>reminder due: finished, customer not yet informed</source>
        <translation>提醒到期：已结束，尚未告知客户</translation>
    </message>
    <message>
        <source>reminder due: its time has passed</source>
        <translation>提醒到期：已到提醒时间</translation>
    </message>
    <message>
        <source>has a reminder, due or not</source>
        <translation>设有提醒（无论是否到期）</translation>
    </message>
    <message>
        <source>has a reminder that is due</source>
        <translation>有已到期的提醒</translation>
    </message>
    <message>
        <source>ended unpaid; in the audit, a rejected action</source>
        <translation>以未支付结束；在审计中指被拒绝的操作</translation>
    </message>
    <message>
        <source>affected by an injected fault</source>
        <translation>受注入的故障影响</translation>
    </message>
    <message>
        <source>closes or settles a clearing window</source>
        <translation>用于关闭或结算场次</translation>
    </message>
    <message>
        <source>part of a practice exercise</source>
        <translation>属于演练</translation>
    </message>
    <message>
        <source>watched by you</source>
        <translation>由您关注</translation>
    </message>
    <message>
        <source>you acted on it</source>
        <translation>您执行过操作</translation>
    </message>
    <message>
        <source>accepted without a review</source>
        <translation>无需审核即通过</translation>
    </message>
    <message>
        <source>released after a review</source>
        <translation>审核后放行</translation>
    </message>
    <message>
        <source>not marked</source>
        <translation>未标记</translation>
    </message>
    <message>
        <source>marked as fraud</source>
        <translation>已标记为欺诈</translation>
    </message>
    <message>
        <source>marked as good</source>
        <translation>已标记为正常</translation>
    </message>
    <message>
        <source>not decided or not started yet</source>
        <translation>尚未决定或尚未开始</translation>
    </message>
    <message>
        <source>booked at every bank, or about to be</source>
        <translation>已在或即将在每家银行入账</translation>
    </message>
    <message>
        <source>no money moved, or it was reversed</source>
        <translation>资金未转移，或已冲正</translation>
    </message>
    <message>
        <source>an outcome was forced, and the case must be closed</source>
        <translation>已强制结果，须结案</translation>
    </message>
    <message>
        <source>waiting for its execution date or a retry</source>
        <translation>等待执行日期或重试</translation>
    </message>
    <message>
        <source>rejected, or its retries have ended</source>
        <translation>被拒绝，或重试已结束</translation>
    </message>
    <message>
        <source>cancelled before it was paid</source>
        <translation>在支付前已取消</translation>
    </message>
    <message>
        <source>could not start in time</source>
        <translation>未能按时开始</translation>
    </message>
    <message>
        <source>an attempt is under way</source>
        <translation>有一次尝试正在进行</translation>
    </message>
    <message>
        <source>an attempt has been open for more than two seconds</source>
        <translation>有一次尝试已进行超过两秒</translation>
    </message>
    <message>
        <source>an outcome was forced, and the decision is unknown</source>
        <translation>已强制结果，但决定未知</translation>
    </message>
    <message>
        <source>a branch contradicts the decision</source>
        <translation>有分支与决定相反</translation>
    </message>
    <message>
        <source>its last attempt aborted, or was closed as unpaid</source>
        <translation>最后一次尝试已中止，或已按未支付结案</translation>
    </message>
    <message>
        <source>an amount is reserved</source>
        <translation>款项已冻结</translation>
    </message>
    <message>
        <source>an authorisation that was captured</source>
        <translation>已请款的预授权</translation>
    </message>
    <message>
        <source>an authorisation that was released</source>
        <translation>已解除的预授权</translation>
    </message>
    <message>
        <source>paid, and not refunded</source>
        <translation>已支付，未退款</translation>
    </message>
    <message>
        <source>paid, and partly paid back</source>
        <translation>已支付，已部分退回</translation>
    </message>
    <message>
        <source>paid, and paid back in full</source>
        <translation>已支付，已全额退回</translation>
    </message>
    <message>
        <source>scheduled or held</source>
        <translation>已排期或待审核</translation>
    </message>
    <message>
        <source>it has an attempt</source>
        <translation>已有一次尝试</translation>
    </message>
    <message>
        <source>rejected, even if it was submitted again</source>
        <translation>曾被拒绝，即使之后重新发起</translation>
    </message>
    <message>
        <source>a word of a name, perhaps misspelt</source>
        <translation>姓名中的一个词，可能有错字</translation>
    </message>
    <message>
        <source>¥ is ambiguous: write JPY or CNY</source>
        <translation>¥ 有歧义：请写 JPY 或 CNY</translation>
    </message>
    <message>
        <source>unmatched ')'</source>
        <translation>“)”没有对应的左括号</translation>
    </message>
    <message>
        <source>too deeply nested</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>empty parentheses</source>
        <translation>括号内为空</translation>
    </message>
    <message>
        <source>unmatched '('</source>
        <translation>“(”没有对应的右括号</translation>
    </message>
    <message>
        <source>a term is missing here</source>
        <translation>这里缺少一个条件</translation>
    </message>
    <message>
        <source>missing closing quote</source>
        <translation>缺少右引号</translation>
    </message>
    <message>
        <source>empty quotes</source>
        <translation>引号内为空</translation>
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
        <source>a time needs a field: %1</source>
        <translation>时间需要指定字段：%1</translation>
    </message>
    <message>
        <source>unknown field "%1"; did you mean %2? The fields are %3</source>
        <translation>未知字段“%1”；是否想输入 %2？可用字段：%3</translation>
    </message>
    <message>
        <source>the only field of a branch is vote, as in %1</source>
        <translation>分支只有 vote 字段，例如 %1</translation>
    </message>
    <message>
        <source>separate multiple values with commas, without parentheses</source>
        <translation>多个值请用逗号分隔，不加括号</translation>
    </message>
    <message>
        <source>a value is missing after %1</source>
        <translation>%1 之后缺少值</translation>
    </message>
    <message>
        <source>a rejected payment has no attempt, so only a list of payments can show it; for aborted attempts, use is:refused</source>
        <translation>被拒绝的支付没有尝试，因此只有支付列表能显示它；要查找已中止的尝试，请使用 is:refused</translation>
    </message>
    <message>
        <source>filter, character %1: %2</source>
        <translation>筛选条件第 %1 个字符：%2</translation>
    </message>
    <message>
        <source>an amount without a currency matches any currency</source>
        <translation>未指定币种的金额匹配所有币种</translation>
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
        <source>%1 is a text field; use %2</source>
        <translation>%1 是文本字段；请使用 %2</translation>
    </message>
    <message>
        <source>use claimed:me for payments that you have claimed</source>
        <translation>查找您认领的支付请使用 claimed:me</translation>
    </message>
    <message>
        <source>use claimed:none for unclaimed payments</source>
        <translation>查找未认领的支付请使用 claimed:none</translation>
    </message>
    <message>
        <source>unknown cause "%1"; use the name shown in Watch and alerts, such as node-down.T</source>
        <translation>未知原因“%1”；请使用监控和告警中显示的名称，例如 node-down.T</translation>
    </message>
    <message>
        <source>an alert rule is not a cause; use the rule's own filter, which "alert-rule list" shows</source>
        <translation>告警规则不是原因；请使用该规则的筛选条件，可通过“alert-rule list”查看</translation>
    </message>
    <message>
        <source>%1 supports only ':'</source>
        <translation>%1 只支持“:”</translation>
    </message>
    <message>
        <source>"%1" is not a state; use %2</source>
        <translation>“%1”不是状态；请使用 %2</translation>
    </message>
    <message>
        <source>"%1" is not a valid value for %2; expected one of %3</source>
        <translation>“%1”不是 %2 的有效值；可用值：%3</translation>
    </message>
    <message>
        <source>unknown currency "%1"</source>
        <translation>未知币种“%1”</translation>
    </message>
    <message>
        <source>invalid range; write the shorter duration first, as in 1s..30s</source>
        <translation>范围无效；较短的时长在前，例如 1s..30s</translation>
    </message>
    <message>
        <source>a duration is a number with a unit (ms, s, m, h, d), such as 30s</source>
        <translation>时长应为带单位（ms、s、m、h、d）的数字，例如 30s</translation>
    </message>
    <message>
        <source>%1 needs &lt; or &gt; or a range, as in %2</source>
        <translation>%1 需要 &lt;、&gt; 或范围，例如 %2</translation>
    </message>
    <message>
        <source>since: does not take a range; use %1</source>
        <translation>since: 不支持范围；请使用 %1</translation>
    </message>
    <message>
        <source>since: takes a duration (30s, 15m) or a time (09:15, 09:15:30, 2026-11-20T09:15)</source>
        <translation>since: 应为时长（30s、15m）或时间（09:15、09:15:30、2026-11-20T09:15）</translation>
    </message>
    <message>
        <source>%1 must be a whole number</source>
        <translation>%1 必须是整数</translation>
    </message>
    <message>
        <source>both ends of a range must have the same currency</source>
        <translation>范围两端的币种必须相同</translation>
    </message>
    <message>
        <source>invalid range; write the smaller amount first, as in 100..200</source>
        <translation>范围无效；较小的金额在前，例如 100..200</translation>
    </message>
    <message>
        <source>%1 could be a time range or a time with a UTC offset: write %2 or %3</source>
        <translation>%1 可能是时间范围，也可能是带时区偏移的时间：请写 %2 或 %3</translation>
    </message>
    <message>
        <source>invalid time; write 09:00, 09:00:30, 2026-11-20T09:00 or a range such as 09:00..09:15</source>
        <translation>时间无效；请写 09:00、09:00:30、2026-11-20T09:00，或 09:00..09:15 这样的范围</translation>
    </message>
    <message>
        <source>invalid amount; write a number with an optional currency, such as 120.00EUR</source>
        <translation>金额无效；请写数字，可带币种，例如 120.00EUR</translation>
    </message>
    <message>
        <source>an amount cannot be negative</source>
        <translation>金额不能为负数</translation>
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
        <source>payment released</source>
        <translation>支付已放行</translation>
    </message>
    <message>
        <source>payment rejected</source>
        <translation>支付已被拒绝</translation>
    </message>
    <message>
        <source>invalid reminder time "%1": write 14:00, 10 min, tomorrow 9:00, 2026-12-22T09:00 or none</source>
        <translation>提醒时间“%1”无效：请写 14:00、10 分钟、明天 9:00、2026-12-22T09:00 或 无</translation>
    </message>
    <message>
        <source>"%1" is in the past; write a future time, such as tomorrow 9:00</source>
        <translation>“%1”已过去；请写将来的时间，例如 明天 9:00</translation>
    </message>
    <message>
        <source>an amount needs a currency, as in %1 EUR</source>
        <translation>金额需要指定币种，例如 %1 EUR</translation>
    </message>
    <message>
        <source>several accounts have the number %1 (%2); specify the bank</source>
        <translation>多个账户的账号都是 %1（%2）；请指定银行</translation>
    </message>
    <message>
        <source>BE23: several accounts have this alias (%1); use the account number</source>
        <translation>BE23：多个账户使用此别名（%1）；请使用账号</translation>
    </message>
    <message>
        <source>account %1 exists at both %2 and %3, and the bank %4 fits either; give them different banks with `account set --node --bank`</source>
        <translation>账户 %1 同时存在于 %2 和 %3，银行 %4 与两者都匹配；请用 `account set --node --bank` 为它们指定不同的银行</translation>
    </message>
    <message>
        <source>%1@%2 for %3</source>
        <translation>%3 使用 %1@%2</translation>
    </message>
    <message>
        <source>%1. If it is an external account, add its bank: %2</source>
        <translation>%1。如果是外部账户，请加上其银行：%2</translation>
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
        <source>limit %1 per payment</source>
        <translation>单笔限额 %1</translation>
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
        <source>the external accounts of %1 have not confirmed %2: %3</source>
        <translation>%1 的外部账户尚未确认 %2：%3</translation>
    </message>
    <message>
        <source>The accounts of %1 are kept at %2, so their balances are unknown here.</source>
        <translation>%1 的账户保存在 %2，因此这里无法得知其余额。</translation>
    </message>
    <message>
        <source>waiting at %1: %2</source>
        <translation>在 %1 等待：%2</translation>
    </message>
    <message>
        <source>committed outside Indoubt</source>
        <translation>已在 Indoubt 之外提交</translation>
    </message>
    <message>
        <source>rolled back outside Indoubt</source>
        <translation>已在 Indoubt 之外回滚</translation>
    </message>
    <message>
        <source>If the balances in the external accounts of %1 are corrected by hand, forget the branch and do not compensate it.</source>
        <translation>如果已手工更正 %1 的外部账户余额，请遗忘该分支，不要再补偿。</translation>
    </message>
    <message>
        <source>the coordinator crashed before it logged this payment</source>
        <translation>协调者在将此支付写入日志之前崩溃</translation>
    </message>
    <message>
        <source>lost when %1 crashed</source>
        <translation>因 %1 崩溃而丢失</translation>
    </message>
    <message>
        <source>%1 has lost its records</source>
        <translation>%1 丢失了记录</translation>
    </message>
    <message>
        <source>%1 voted %2</source>
        <translation>%1 投 %2</translation>
    </message>
    <message>
        <source>%1 syncing %2</source>
        <translation>%1 正在将 %2 落盘</translation>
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
        <translation>%1 → %2 丢失</translation>
    </message>
    <message>
        <source>%1 from %2 held back</source>
        <translation>来自 %2 的 %1 被暂扣</translation>
    </message>
    <message>
        <source>%1 waits for %2</source>
        <translation>%1 等待 %2</translation>
    </message>
    <message>
        <source>%1 rejected the PREPARE: %2</source>
        <translation>%1 拒绝了 PREPARE：%2</translation>
    </message>
    <message>
        <source>ABORT, %1</source>
        <translation>ABORT，%1</translation>
    </message>
    <message>
        <source>rejected, %1</source>
        <translation>被拒绝，%1</translation>
    </message>
    <message>
        <source>END, all read-only</source>
        <translation>END，全部只读</translation>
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
        <source>heuristic damage at %1 compensated</source>
        <translation>%1 的启发式不一致已补偿</translation>
    </message>
    <message>
        <source>%1 reposted it</source>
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
        <source>heuristic damage at %1</source>
        <translation>%1 存在启发式不一致</translation>
    </message>
    <message>
        <source>no more payments are waiting for locks at %1</source>
        <translation>%1 上已没有等待锁的支付</translation>
    </message>
    <message>
        <source>no more payments are in doubt because of the records that %1 lost</source>
        <translation>已没有因 %1 丢失记录而存疑的支付</translation>
    </message>
    <message>
        <source>no more payments are waiting; the cause is unknown</source>
        <translation>已没有等待中的支付；原因未知</translation>
    </message>
    <message>
        <source>%1 is responding normally again</source>
        <translation>%1 已恢复正常响应</translation>
    </message>
    <message>
        <source>no more payments are waiting for %1</source>
        <translation>已没有等待 %1 的支付</translation>
    </message>
    <message>
        <source>%1 is reachable again; waiting payments have not been retried yet</source>
        <translation>%1 已恢复可达；等待中的支付尚未重试</translation>
    </message>
    <message>
        <source>%1 is unreachable on host %2</source>
        <translation>主机 %2 上的 %1 不可达</translation>
    </message>
    <message>
        <source>payments that waited for the external accounts of %1 are being retried</source>
        <translation>正在重试等待 %1 外部账户的支付</translation>
    </message>
    <message>
        <source>the external accounts of %1 are unavailable: %2</source>
        <translation>%1 的外部账户不可用：%2</translation>
    </message>
    <message>
        <source>the external accounts of %1 do not confirm outcomes</source>
        <translation>%1 的外部账户未确认结果</translation>
    </message>
    <message>
        <source>the disks are slow (%1 per sync)</source>
        <translation>磁盘缓慢（每次同步 %1）</translation>
    </message>
    <message>
        <source>%1 has a slow disk (%2 per sync)</source>
        <translation>%1 的磁盘缓慢（每次同步 %2）</translation>
    </message>
    <message>
        <source>etcd is available again; waiting payments have not been retried yet</source>
        <translation>etcd 已恢复可用；等待中的支付尚未重试</translation>
    </message>
    <message>
        <source>decisions cannot be stored in etcd</source>
        <translation>无法将决定存入 etcd</translation>
    </message>
    <message>
        <source>a server has not yet applied a decision</source>
        <translation>有服务器尚未执行决定</translation>
    </message>
    <message>
        <source>a PostgreSQL subscription has prepared transactions; do not resolve them, it will resolve them automatically</source>
        <translation>PostgreSQL 订阅有已准备的事务；请勿手动处置，订阅会自动处置</translation>
    </message>
    <message>
        <source>%1 has unresolved prepared transactions</source>
        <translation>%1 有未处置的已准备事务</translation>
    </message>
    <message>
        <source>the outcome of a transaction at %1 contradicts the decision</source>
        <translation>%1 上某个事务的结果与决定不一致</translation>
    </message>
    <message>
        <source>%1 is down because its disk is full</source>
        <translation>%1 因磁盘已满而宕机</translation>
    </message>
    <message>
        <source>%1 is up again; waiting payments have not been retried yet</source>
        <translation>%1 已恢复；等待中的支付尚未重试</translation>
    </message>
    <message>
        <source>%1 has resumed; waiting payments have not been retried yet</source>
        <translation>%1 已恢复运行；等待中的支付尚未重试</translation>
    </message>
    <message>
        <source>%1 is suspended</source>
        <translation>%1 已挂起</translation>
    </message>
    <message>
        <source>%1 is slow: %2</source>
        <translation>%1 响应缓慢：%2</translation>
    </message>
    <message>
        <source>%1 is responding slowly</source>
        <translation>%1 响应缓慢</translation>
    </message>
    <message>
        <source>%1 is up but not responding</source>
        <translation>%1 在运行，但无响应</translation>
    </message>
    <message>
        <source>a message to %1 is held back</source>
        <translation>发往 %1 的消息被暂扣</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is restored; waiting payments have not finished yet</source>
        <translation>%1 与 %2 之间的链路已恢复；等待中的支付尚未结束</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut</source>
        <translation>%1 与 %2 之间的链路已中断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路已中断</translation>
    </message>
    <message>
        <source>payments are waiting for locks at %1</source>
        <translation>有支付在 %1 等待锁</translation>
    </message>
    <message>
        <source>a decision has not reached %1</source>
        <translation>有决定未送达 %1</translation>
    </message>
    <message>
        <source>a vote has not reached %1</source>
        <translation>有投票未能送达 %1</translation>
    </message>
    <message>
        <source>a vote from %1 was lost; it is responding to other payments</source>
        <translation>%1 的一次投票丢失；该节点对其他支付响应正常</translation>
    </message>
    <message>
        <source>%1 has lost its records, and no reachable branch knows the outcome</source>
        <translation>%1 丢失了记录，可达的分支均不知道结果</translation>
    </message>
    <message>
        <source>slow node not identified: %1</source>
        <translation>未能确定缓慢的节点：%1</translation>
    </message>
    <message>
        <source>payments are waiting because of a fault: %1</source>
        <translation>支付因故障而等待：%1</translation>
    </message>
    <message>
        <source>unknown cause: the logs do not show why payments waited</source>
        <translation>原因未知：日志未记录支付等待的原因</translation>
    </message>
    <message>
        <source>%1, and the banks have no majority (%2 of %3 available)</source>
        <translation>%1，银行未达多数（%3 个中 %2 个可用）</translation>
    </message>
    <message>
        <source>%1, and the coordinators have no majority (%2 of %3 available)</source>
        <translation>%1，协调者未达多数（%3 个中 %2 个可用）</translation>
    </message>
    <message>
        <source>the outcomes at %1 contradict the decision</source>
        <translation>%1 的结果与决定不一致</translation>
    </message>
    <message>
        <source>a branch at %1 was ended outside Indoubt, against the decision</source>
        <translation>%1 上有分支在 Indoubt 之外被结束，且与决定不一致</translation>
    </message>
    <message>
        <source>branches at %1 were ended outside Indoubt</source>
        <translation>%1 上有分支在 Indoubt 之外被结束</translation>
    </message>
    <message>
        <source>a heuristic outcome at %1 contradicts the decision</source>
        <translation>%1 上的启发式结果与决定不一致</translation>
    </message>
    <message>
        <source>branches at %1 have heuristic outcomes</source>
        <translation>%1 上的分支有启发式结果</translation>
    </message>
    <message>
        <source>an outcome forced at %1 contradicts the decision</source>
        <translation>在 %1 强制的结果与决定不一致</translation>
    </message>
    <message>
        <source>outcomes were forced at %1</source>
        <translation>%1 上有被强制的结果</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut: both are up but cannot communicate</source>
        <translation>%1 与 %2 之间的链路已中断：两者都在运行，但无法通信</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut: %2 receives no messages from %1</source>
        <translation>从 %1 到 %2 的链路已中断：%2 收不到 %1 的消息</translation>
    </message>
    <message>
        <source>payments take %1</source>
        <translation>支付耗时 %1</translation>
    </message>
    <message>
        <source>payments take %1, usually %2</source>
        <translation>支付耗时 %1，通常为 %2</translation>
    </message>
    <message>
        <source>host unreachable: %1</source>
        <translation>主机不可达：%1</translation>
    </message>
    <message>
        <source>host reachable: %1</source>
        <translation>主机可达：%1</translation>
    </message>
    <message>
        <source>node %1 on host %2 has been unreachable since %3 UTC</source>
        <translation>主机 %2 上的节点 %1 自 %3 UTC 起不可达</translation>
    </message>
    <message>
        <source>%1; new payments are rejected</source>
        <translation>%1；新的支付被拒绝</translation>
    </message>
    <message>
        <source>the coordinators have no majority without %1</source>
        <translation>缺少 %1，协调者未达多数</translation>
    </message>
    <message>
        <source>%1 not yet delivered</source>
        <translation>%1 尚未送达</translation>
    </message>
    <message>
        <source>%1 from %2 not yet delivered</source>
        <translation>%2 的 %1 尚未送达</translation>
    </message>
    <message>
        <source>no response from %1 after %2 inquiries</source>
        <translation>%1 无响应，已查询 %2 次</translation>
    </message>
    <message>
        <source>no response from %1 after 1 inquiry</source>
        <translation>%1 无响应，已查询 1 次</translation>
    </message>
    <message>
        <source>waiting for the decision from %1</source>
        <translation>等待 %1 的决定</translation>
    </message>
    <message>
        <source>no vote from %1</source>
        <translation>没有收到 %1 的投票</translation>
    </message>
    <message>
        <source>a participant restarted</source>
        <translation>参与者已重启</translation>
    </message>
    <message>
        <source>%1 received %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>a forced outcome contradicted the decision and was compensated</source>
        <translation>强制结果曾与决定不一致，现已补偿</translation>
    </message>
    <message>
        <source>a branch was ended outside Indoubt, against the decision</source>
        <translation>有分支在 Indoubt 之外被结束，且与决定不一致</translation>
    </message>
    <message>
        <source>mixed outcome: %1 committed, but %2 aborted</source>
        <translation>分支结果不一致：%1 已提交，但 %2 已中止</translation>
    </message>
    <message>
        <source>blocked at %1: no response from %2</source>
        <translation>在 %1 阻塞：%2 无响应</translation>
    </message>
    <message>
        <source>waiting at %1 for the lock on %2</source>
        <translation>在 %1 等待 %2 的锁</translation>
    </message>
    <message>
        <source>%1 held by %2</source>
        <translation>%1，持有者为 %2</translation>
    </message>
    <message>
        <source>%2 has no response from %1</source>
        <translation>%2 未收到 %1 的响应</translation>
    </message>
    <message>
        <source>decided; not yet acknowledged by all branches</source>
        <translation>已决定；尚未得到所有分支的确认</translation>
    </message>
    <message>
        <source>decided; not yet acknowledged by %1</source>
        <translation>已决定；%1 尚未确认</translation>
    </message>
    <message>
        <source>the forced outcome contradicted the decision and was compensated</source>
        <translation>强制结果曾与决定不一致，现已补偿</translation>
    </message>
    <message>
        <source>the forced outcome was kept instead of the decision</source>
        <translation>保留了强制结果，而非决定</translation>
    </message>
    <message>
        <source>%1: %2 at risk</source>
        <translation>%1：风险金额 %2</translation>
    </message>
    <message>
        <source>an operator forced %1</source>
        <translation>操作员已强制%1</translation>
    </message>
    <message>
        <source>%1, which matches the decision</source>
        <translation>%1，与决定一致</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>waiting for %1, held by %2</source>
        <translation>等待 %1，持有者为 %2</translation>
    </message>
    <message>
        <source>%1 and has not voted: %2</source>
        <translation>%1，且尚未投票：%2</translation>
    </message>
    <message>
        <source>has not voted: %1</source>
        <translation>尚未投票：%1</translation>
    </message>
    <message>
        <source>committed; %1 has not received the ACK</source>
        <translation>已提交；%1 尚未收到 ACK</translation>
    </message>
    <message>
        <source>cannot decide alone</source>
        <translation>不能自行决定</translation>
    </message>
    <message>
        <source>can still vote NO</source>
        <translation>仍可投 NO</translation>
    </message>
    <message>
        <source>vote unknown</source>
        <translation>投票情况未知</translation>
    </message>
    <message>
        <source>contradicts the decision</source>
        <translation>与决定不一致</translation>
    </message>
    <message>
        <source>no evidence of the decision</source>
        <translation>没有关于决定的证据</translation>
    </message>
    <message>
        <source>forgotten</source>
        <translation>已清除</translation>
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
        <source>%1 too much</source>
        <translation>多出 %1</translation>
    </message>
    <message>
        <source>%1 too little</source>
        <translation>缺少 %1</translation>
    </message>
    <message>
        <source>%1 has %2 of %3</source>
        <translation>%1 已接受 %3 的 %2</translation>
    </message>
    <message>
        <source>%1 unreachable</source>
        <translation>%1 不可达</translation>
    </message>
    <message>
        <source>no longer %1</source>
        <translation>不再是 %1</translation>
    </message>
    <message>
        <source>%1 became unreachable</source>
        <translation>%1 变为不可达</translation>
    </message>
    <message>
        <source>COMMIT was forced at %1, and ROLLBACK at %2</source>
        <translation>在 %1 强制了 COMMIT，在 %2 强制了 ROLLBACK</translation>
    </message>
    <message>
        <source>COMMIT was forced at %1</source>
        <translation>在 %1 强制了 COMMIT</translation>
    </message>
    <message>
        <source>ROLLBACK was forced at %1</source>
        <translation>在 %1 强制了 ROLLBACK</translation>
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
        <source>1 more attempt: %1</source>
        <translation>另有 1 次尝试：%1</translation>
    </message>
    <message>
        <source>%1 more attempts: %2</source>
        <translation>另有 %1 次尝试：%2</translation>
    </message>
    <message>
        <source>1 more attempt: %1 to %2</source>
        <translation>另有 1 次尝试：向 %2 发送 %1</translation>
    </message>
    <message>
        <source>%1 more attempts: %2 to %3</source>
        <translation>另有 %1 次尝试：向 %3 发送 %2</translation>
    </message>
    <message>
        <source>in-doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>up</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>PostgreSQL subscription</source>
        <translation>PostgreSQL 订阅</translation>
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
        <translation>此结果仅在 %1 之前是完整的：%2。</translation>
    </message>
    <message>
        <source>the instrument %1 has %2 decimals, which cannot be changed</source>
        <translation>证券 %1 的小数位数为 %2，不能更改</translation>
    </message>
    <message>
        <source>"%1" is not an ISO 4217 currency code such as EUR, JPY or KWD, nor a registered instrument</source>
        <translation>“%1”不是 ISO 4217 币种代码（如 EUR、JPY 或 KWD），也不是已登记的证券</translation>
    </message>
    <message>
        <source>%1 registers an instrument, so it needs the kind outside, and the instrument's name as its holder</source>
        <translation>%1 用于登记证券，因此类型必须为 outside，持有人必须为证券名称</translation>
    </message>
    <message>
        <source>quoted</source>
        <translation>试算</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>repaid</source>
        <translation>已还清</translation>
    </message>
    <message>
        <source>an outcome of its payout was forced, and the case is not closed yet</source>
        <translation>其放款有被强制的结果，且尚未结案</translation>
    </message>
    <message>
        <source>an outcome of its last payment was forced, and the case is not closed yet</source>
        <translation>其最后一笔支付的结果被强制，且尚未结案</translation>
    </message>
    <message>
        <source>%1 was cancelled</source>
        <translation>%1 已被取消</translation>
    </message>
    <message>
        <source>%1 was closed as unpaid</source>
        <translation>%1 已按未支付结案</translation>
    </message>
    <message>
        <source>the damage of %1 was dismissed, so it counts as settled by hand; check the accounts</source>
        <translation>%1 的不一致已被忽略，因此视为已手工结清；请核对账户</translation>
    </message>
    <message>
        <source>%1 is not resolved</source>
        <translation>%1 尚未处理完毕</translation>
    </message>
    <message>
        <source>forced, decision unknown</source>
        <translation>已强制，决定未知</translation>
    </message>
    <message>
        <source>damaged</source>
        <translation>不一致</translation>
    </message>
    <message>
        <source>authorisation released</source>
        <translation>预授权已解除</translation>
    </message>
    <message>
        <source>partly refunded</source>
        <translation>部分退款</translation>
    </message>
    <message>
        <source>dismissed</source>
        <translation>未补偿即清除</translation>
    </message>
    <message>
        <source>the buyer and the seller each need a cash account and a securities account</source>
        <translation>买方和卖方各需要一个资金账户和一个证券账户</translation>
    </message>
    <message>
        <source>account %1 holds %2, so it is not a cash account</source>
        <translation>账户 %1 持有 %2，不是资金账户</translation>
    </message>
    <message>
        <source>account %1 is in %2, so it is not a securities account for "%3"</source>
        <translation>账户 %1 以 %2 计，不是“%3”的证券账户</translation>
    </message>
    <message>
        <source>the buyer and the seller must have different accounts</source>
        <translation>买方和卖方必须使用不同的账户</translation>
    </message>
    <message>
        <source>the securities accounts are swapped: %1 would both pay and deliver</source>
        <translation>证券账户填反了：%1 将既付款又交券</translation>
    </message>
    <message>
        <source>the quantity and the price must be greater than zero</source>
        <translation>数量和价格必须大于零</translation>
    </message>
    <message>
        <source>a trade needs a price or an amount that is greater than zero</source>
        <translation>交易需要大于零的价格或金额</translation>
    </message>
    <message>
        <source>quantity times price is %1, but the amount is %2</source>
        <translation>数量乘以价格为 %1，但金额为 %2</translation>
    </message>
    <message>
        <source>quantity times price: %1; specify the agreed amount too</source>
        <translation>数量乘以价格：%1；请同时指定约定的金额</translation>
    </message>
    <message>
        <source>no vote</source>
        <translation>未投票</translation>
    </message>
    <message>
        <source>arrival unknown</source>
        <translation>是否送达未知</translation>
    </message>
    <message>
        <source>not arrived</source>
        <translation>尚未送达</translation>
    </message>
    <message>
        <source>received</source>
        <translation>已送达</translation>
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
        <source>%1 slow or silent</source>
        <translation>%1 缓慢或无响应</translation>
    </message>
    <message>
        <source>payments stuck or slow</source>
        <translation>支付滞留或缓慢</translation>
    </message>
    <message>
        <source>requests failing</source>
        <translation>请求失败</translation>
    </message>
    <message>
        <source>daemon stopped</source>
        <translation>守护进程已停止</translation>
    </message>
    <message>
        <source>daemon failed</source>
        <translation>守护进程故障</translation>
    </message>
    <message>
        <source>link between %1 and %2 cut</source>
        <translation>%1 与 %2 之间的链路中断</translation>
    </message>
    <message>
        <source>accounts of %1 unavailable</source>
        <translation>%1 的账户不可用</translation>
    </message>
    <message>
        <source>%1 flapping</source>
        <translation>%1 反复故障</translation>
    </message>
    <message>
        <source>injected fault</source>
        <translation>注入的故障</translation>
    </message>
    <message>
        <source>%1 of %2 requests failed</source>
        <translation>%2 个请求中有 %1 个失败</translation>
    </message>
    <message>
        <source>%1 connections refused</source>
        <translation>%1 个连接被拒绝</translation>
    </message>
    <message>
        <source>%1 stuck</source>
        <translation>%1 笔滞留</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 笔失败</translation>
    </message>
    <message>
        <source>%1 rejected</source>
        <translation>%1 笔被拒绝</translation>
    </message>
    <message>
        <source>%1 paid late</source>
        <translation>%1 笔延迟支付</translation>
    </message>
    <message>
        <source>%1; payments: %2</source>
        <translation>%1；支付：%2</translation>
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
        <source>fault injected</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>fault injected: %1</source>
        <translation>注入故障：%1</translation>
    </message>
    <message>
        <source>fault removed</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>fault removed: %1</source>
        <translation>移除故障：%1</translation>
    </message>
    <message>
        <source>heuristic damage compensated</source>
        <translation>启发式不一致已补偿</translation>
    </message>
    <message>
        <source>heuristic damage of %1</source>
        <translation>启发式不一致 %1</translation>
    </message>
    <message>
        <source>mixed outcome</source>
        <translation>分支结果不一致</translation>
    </message>
    <message>
        <source>%1, forced outcome kept</source>
        <translation>%1，已保留强制结果</translation>
    </message>
    <message>
        <source>hours: expected at most %1 whole minutes in ascending order, starting with from_hlc</source>
        <translation>hours：应为最多 %1 个升序排列的整分钟时刻，且从 from_hlc 开始</translation>
    </message>
    <message>
        <source>decisions of %1 were delayed: the node was slow, or votes arrived late</source>
        <translation>%1 的决定被延迟：该节点响应缓慢，或投票到达较晚</translation>
    </message>
    <message>
        <source>%1 (repeat)</source>
        <translation>%1（重复）</translation>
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
        <source>heuristic damage %1</source>
        <translation>启发式不一致 %1</translation>
    </message>
    <message>
        <source>drop %1 to %2</source>
        <translation>丢弃发往 %2 的 %1</translation>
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
        <source>COMMIT stored in etcd</source>
        <translation>COMMIT 已存入 etcd</translation>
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
        <source>possibly lost</source>
        <translation>可能已丢失</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>closed as paid by %1</source>
        <translation>由 %1 按已支付结案</translation>
    </message>
    <message>
        <source>closed as unpaid by %1</source>
        <translation>由 %1 按未支付结案</translation>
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
        <source>restart, no record found</source>
        <translation>重启，未找到记录</translation>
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
        <source>replica</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>%1 #%2</source>
        <translation>%1（第 %2 次）</translation>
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
        <source>%1 has %2 bytes; the limit is %3</source>
        <translation>%1 有 %2 字节，上限为 %3</translation>
    </message>
    <message>
        <source>this event cannot be read: %1</source>
        <translation>无法读取此事件：%1</translation>
    </message>
    <message>
        <source>is not a valid message: a field tag is malformed</source>
        <translation>不是有效的消息：字段标签格式错误</translation>
    </message>
    <message>
        <source>has a malformed unknown field</source>
        <translation>含有格式错误的未知字段</translation>
    </message>
    <message>
        <source>has an unknown field of wire type %1</source>
        <translation>含有编码类型为 %1 的未知字段</translation>
    </message>
    <message>
        <source>has the wrong wire type</source>
        <translation>编码类型错误</translation>
    </message>
    <message>
        <source>is truncated</source>
        <translation>被截断</translation>
    </message>
    <message>
        <source>is not a node name</source>
        <translation>不是节点名称</translation>
    </message>
    <message>
        <source>is not a currency code</source>
        <translation>不是币种代码</translation>
    </message>
    <message>
        <source>has %1 bytes; the limit is %2</source>
        <translation>有 %1 字节，上限为 %2</translation>
    </message>
    <message>
        <source>is not valid UTF-8</source>
        <translation>不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>does not fit in 32 bits</source>
        <translation>超出 32 位范围</translation>
    </message>
    <message>
        <source>has more than %1 entries</source>
        <translation>超过 %1 个条目</translation>
    </message>
    <message>
        <source>has the unknown value %1; this program supports %2 to %3</source>
        <translation>取值 %1 未知；本程序支持 %2 到 %3</translation>
    </message>
    <message>
        <source>is nested too deeply</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>cannot decode the bytes from offset %1</source>
        <translation>无法解码从偏移量 %1 开始的字节</translation>
    </message>
    <message>
        <source>it contains a password, which would be stored in a file; remove it. The password is read from ~/.pgpass (PostgreSQL) or ~/.my.cnf (MySQL, MariaDB)</source>
        <translation>其中包含密码，该密码会被存入文件；请将其删除。密码从 ~/.pgpass（PostgreSQL）或 ~/.my.cnf（MySQL、MariaDB）读取</translation>
    </message>
    <message>
        <source>it has an @ after the host name, which can happen if a password contains / or #. Remove the password, and percent-encode any @ in a name</source>
        <translation>主机名之后出现了 @，密码含有 / 或 # 时可能如此。请去掉密码，并对名称中的 @ 进行百分号编码</translation>
    </message>
    <message>
        <source>unknown PostgreSQL parameter %1</source>
        <translation>未知的 PostgreSQL 参数 %1</translation>
    </message>
    <message>
        <source>expected a URI such as postgresql://USER@HOST:5432/DATABASE, with any @, / or percent sign in a name percent-encoded</source>
        <translation>应为 postgresql://USER@HOST:5432/DATABASE 形式的 URI，名称中的 @、/ 和百分号须进行百分号编码</translation>
    </message>
    <message>
        <source>the port is not a number</source>
        <translation>端口不是数字</translation>
    </message>
    <message>
        <source>expected a URI such as mariadb://USER@HOST:3306/DATABASE</source>
        <translation>应为 mariadb://USER@HOST:3306/DATABASE 形式的 URI</translation>
    </message>
    <message>
        <source>no option file is specified</source>
        <translation>未指定选项文件</translation>
    </message>
    <message>
        <source>unknown parameter %1; the supported parameters are socket, defaults-file, group, ssl-mode, ssl-ca, ssl-capath, ssl-cert, ssl-key, ssl-cipher and ssl-crl</source>
        <translation>未知参数 %1；支持的参数为 socket、defaults-file、group、ssl-mode、ssl-ca、ssl-capath、ssl-cert、ssl-key、ssl-cipher 和 ssl-crl</translation>
    </message>
    <message>
        <source>it must begin with postgresql://, mysql:// or mariadb://</source>
        <translation>必须以 postgresql://、mysql:// 或 mariadb:// 开头</translation>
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
        <source>a server name must have 1 to 63 letters, digits, '-', '_' or '.', got "%1"</source>
        <translation>服务器名称必须由 1 到 63 个字母、数字、“-”、“_”或“.”组成，实际为“%1”</translation>
    </message>
    <message>
        <source>invalid address for %1: %2</source>
        <translation>%1 的地址无效：%2</translation>
    </message>
    <message>
        <source>the environment must be sandbox, drill, test or production, got "%1"</source>
        <translation>环境须为 sandbox、drill、test 或 production，实际为“%1”</translation>
    </message>
    <message>
        <source>%1 is corrupt: %2. Repair or remove it</source>
        <translation>%1 已损坏：%2。请修复或删除该文件</translation>
    </message>
    <message>
        <source>it contains no list of databases</source>
        <translation>其中没有数据库列表</translation>
    </message>
    <message>
        <source>a copy of a decision log lacks its directory or its time</source>
        <translation>某个决定日志副本缺少目录或复制时间</translation>
    </message>
    <message>
        <source>a server named %1 is already attached: %2</source>
        <translation>已接入名为 %1 的服务器：%2</translation>
    </message>
    <message>
        <source>no server named %1 is attached</source>
        <translation>未接入名为 %1 的服务器</translation>
    </message>
    <message>
        <source>%1 is not a configured decision log</source>
        <translation>%1 不是已配置的决定日志</translation>
    </message>
    <message>
        <source>cannot lock %1: %2</source>
        <translation>无法锁定 %1：%2</translation>
    </message>
    <message>
        <source>the path %1 is not valid UTF-8</source>
        <translation>路径 %1 不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>%1. `%2` silences this warning</source>
        <translation>%1。运行 `%2` 可消除此警告</translation>
    </message>
    <message>
        <source>it is a replica: prepared transactions must be resolved on its primary. Attach the primary too</source>
        <translation>这是副本：已准备的事务须在主库上处置。请同时接入主库</translation>
    </message>
    <message>
        <source>it contains more than %1 files; specify the directory of the log itself</source>
        <translation>其中的文件超过 %1 个；请指定日志本身所在的目录</translation>
    </message>
    <message>
        <source>%1 is larger than %2 MiB, the limit for a transaction manager's log</source>
        <translation>%1 超过了事务管理器日志的上限 %2 MiB</translation>
    </message>
    <message>
        <source>%1 is not a readable directory</source>
        <translation>%1 不是可读目录</translation>
    </message>
    <message>
        <source>%1 contains no Narayana object store, Atomikos log or Bitronix journal</source>
        <translation>%1 中没有 Narayana 对象存储、Atomikos 日志或 Bitronix 日志</translation>
    </message>
    <message>
        <source>cannot create a directory in %1</source>
        <translation>无法在 %1 中创建目录</translation>
    </message>
    <message>
        <source>cannot lock %1</source>
        <translation>无法锁定 %1</translation>
    </message>
    <message>
        <source>its manager's log held no decision when it was copied at %1. The manager may have decided since, unless it was already stopped: %2</source>
        <translation>其事务管理器的日志在 %1 复制时没有决定。除非事务管理器当时已停止，否则它可能在此之后作出了决定：%2</translation>
    </message>
    <message>
        <source>its manager's log holds no decision. That is certain once this manager is stopped, and if this log is its own: %1</source>
        <translation>事务管理器的日志中没有决定。仅当该管理器已停止且此日志确属于它时，结论才可靠：%1</translation>
    </message>
    <message>
        <source>the log was copied at %1, and the transaction is not known to have been prepared at least a minute earlier; copy the log again: %2</source>
        <translation>日志复制于 %1，无法确认该事务至少在此一分钟前已准备；请重新复制日志：%2</translation>
    </message>
    <message>
        <source>the log holds no decision, but it was last written at %1, possibly before the transaction was prepared, so it may be an outdated copy; add it again with the time of the copy, or with "now" if it is current: %2</source>
        <translation>日志中没有决定，但它最后写入于 %1，可能早于该事务的准备时间，因此可能是过期的副本；请重新添加并指定复制时间，如果它是最新的则指定“now”：%2</translation>
    </message>
    <message>
        <source>in the transaction manager's object store, as the file AtomicAction/%1</source>
        <translation>在事务管理器的对象存储中，即文件 AtomicAction/%1</translation>
    </message>
    <message>
        <source>a missing file means ROLLBACK only if the store belongs to this transaction manager and the manager is stopped</source>
        <translation>只有该存储确属此事务管理器且管理器已停止时，文件不存在才表示 ROLLBACK</translation>
    </message>
    <message>
        <source>its recovery runs every two minutes and resolves the transactions of the nodes that it is configured for</source>
        <translation>其恢复进程每两分钟运行一次，处置所配置节点的事务</translation>
    </message>
    <message>
        <source>in the transaction manager's files tmlog*.log, in the line that begins with %1</source>
        <translation>在事务管理器的 tmlog*.log 文件中，以 %1 开头的行</translation>
    </message>
    <message>
        <source>a missing line proves nothing by itself, because Atomikos removes terminated transactions and records older than 24 hours</source>
        <translation>缺少记录行本身不能说明问题，因为 Atomikos 会删除已结束的事务和超过 24 小时的记录</translation>
    </message>
    <message>
        <source>its recovery runs at startup and every few minutes, and resolves the transactions that carry its name</source>
        <translation>其恢复进程在启动时及每隔几分钟运行一次，处置带有其名称的事务</translation>
    </message>
    <message>
        <source>in the transaction manager's files btm1.tlog and btm2.tlog</source>
        <translation>在事务管理器的 btm1.tlog 和 btm2.tlog 文件中</translation>
    </message>
    <message>
        <source>a prepare record without a decision means ROLLBACK once the manager is stopped; if there is no record at all, it may have been overwritten</source>
        <translation>事务管理器停止后，只有准备记录而没有决定即表示 ROLLBACK；如果没有任何记录，则记录可能已被覆盖</translation>
    </message>
    <message>
        <source>its recovery runs at startup and every minute, and resolves the transactions that carry its server id</source>
        <translation>其恢复进程在启动时及每分钟运行一次，处置带有其服务器 ID 的事务</translation>
    </message>
    <message>
        <source>in the tables global_table and branch_table of the coordinator's store</source>
        <translation>在协调者存储的 global_table 和 branch_table 表中</translation>
    </message>
    <message>
        <source>a missing row proves nothing, because rows of finished transactions are deleted; ask the coordinator's administrator</source>
        <translation>没有记录不能说明问题，因为已结束事务的行会被删除；请联系协调者的管理员</translation>
    </message>
    <message>
        <source>in the table pg_dist_transaction on the originating node</source>
        <translation>在发起节点的 pg_dist_transaction 表中</translation>
    </message>
    <message>
        <source>a missing row means ROLLBACK once the originating transaction is no longer running</source>
        <translation>发起事务不再运行后，没有记录即表示 ROLLBACK</translation>
    </message>
    <message>
        <source>its recovery runs every minute</source>
        <translation>其恢复进程每分钟运行一次</translation>
    </message>
    <message>
        <source>in the table pgfdw_plus.xact_commits on the originating server</source>
        <translation>在发起服务器的 pgfdw_plus.xact_commits 表中</translation>
    </message>
    <message>
        <source>a missing row proves nothing by itself; check the outcome of the transaction on that server</source>
        <translation>仅凭没有记录不能说明问题；请在该服务器上查看事务的结果</translation>
    </message>
    <message>
        <source>in the MSDTC log on the originating Windows machine</source>
        <translation>在发起事务的 Windows 主机的 MSDTC 日志中</translation>
    </message>
    <message>
        <source>a missing record proves nothing, because Npgsql reports success to MSDTC even if its commit failed</source>
        <translation>缺少记录不能说明问题，因为 Npgsql 即使提交失败也会向 MSDTC 报告成功</translation>
    </message>
    <message>
        <source>a missing record means that it never decided to commit: ROLLBACK</source>
        <translation>没有记录表示从未决定提交：ROLLBACK</translation>
    </message>
    <message>
        <source>MSDTC resolves it when it can reach this server again</source>
        <translation>MSDTC 重新连上此服务器后会处置该事务</translation>
    </message>
    <message>
        <source>in the application server's transaction log (the tranlog directory or a database)</source>
        <translation>在应用服务器的事务日志中（tranlog 目录或数据库）</translation>
    </message>
    <message>
        <source>the meaning of a missing record is unknown; ask the application server's administrator</source>
        <translation>没有记录的含义未知；请联系应用服务器的管理员</translation>
    </message>
    <message>
        <source>in the application server's transaction log</source>
        <translation>在应用服务器的事务日志中</translation>
    </message>
    <message>
        <source>on the publisher</source>
        <translation>在发布端</translation>
    </message>
    <message>
        <source>a missing record proves nothing</source>
        <translation>没有记录不能说明问题</translation>
    </message>
    <message>
        <source>the subscription resolves it as soon as the publisher does; resolving it manually stops the subscription permanently</source>
        <translation>发布端处置后，订阅会随即处置该事务；手动处置会导致订阅永久停止</translation>
    </message>
    <message>
        <source>in PgDog's write-ahead log if two_phase_commit_wal_dir is set, and otherwise only in its memory</source>
        <translation>如果设置了 two_phase_commit_wal_dir，则在 PgDog 的预写日志中，否则只在其内存中</translation>
    </message>
    <message>
        <source>a missing record proves nothing, because other shards may have committed; check their data</source>
        <translation>没有记录不能说明任何问题，因为其他分片可能已提交；请检查这些分片的数据</translation>
    </message>
    <message>
        <source>PgDog retries while it runs; after a crash, it can resolve the transaction only from its write-ahead log</source>
        <translation>PgDog 运行期间会重试；崩溃后只能依据其预写日志处理该事务</translation>
    </message>
    <message>
        <source>in the log of the payment's coordinator; run %1</source>
        <translation>在该支付的协调者日志中；请运行 %1</translation>
    </message>
    <message>
        <source>the participant resolves it as soon as it learns the decision, and records a manual resolution as a heuristic outcome</source>
        <translation>参与者得知决定后会立即处理它，并将手动处理记录为启发式结果</translation>
    </message>
    <message>
        <source>in dtm's store, as the status of the global transaction %1: submitted and succeed mean commit, aborting and failed mean rollback</source>
        <translation>在 dtm 的存储中，即全局事务 %1 的状态：submitted 和 succeed 表示提交，aborting 和 failed 表示回滚</translation>
    </message>
    <message>
        <source>a missing record proves nothing, because dtm deletes old ones</source>
        <translation>缺少记录不能说明任何问题，因为 dtm 会删除旧记录</translation>
    </message>
    <message>
        <source>dtm calls the application until it has ended the branch</source>
        <translation>dtm 会反复调用应用，直到应用结束该分支</translation>
    </message>
    <message>
        <source>in the latest completed checkpoint or savepoint of job %1</source>
        <translation>在作业 %1 最近完成的检查点或保存点中</translation>
    </message>
    <message>
        <source>a transaction that is not in the checkpoint must be rolled back, because the restored job writes its rows again</source>
        <translation>不在检查点中的事务必须回滚，因为恢复后的作业会再次写入这些行</translation>
    </message>
    <message>
        <source>a restored job commits the transactions in its checkpoint, and normally rolls back its others if the job id is unchanged</source>
        <translation>恢复后的作业会提交其检查点中的事务；如果作业 ID 未变，通常还会回滚它的其他事务</translation>
    </message>
    <message>
        <source>only in the application that created it</source>
        <translation>仅在创建该事务的应用程序中</translation>
    </message>
    <message>
        <source>ask the application's administrator</source>
        <translation>请联系该应用程序的管理员</translation>
    </message>
    <message>
        <source>only the job's checkpoint holds the decision, so restore the job if you can. A rollback loses rows that the checkpoint covers, and a commit duplicates rows that it does not cover</source>
        <translation>决定只保存在作业的检查点中，因此请尽量恢复该作业。回滚会丢失检查点已包含的行，提交会使检查点未包含的行重复</translation>
    </message>
    <message>
        <source>its cluster cannot be asked; start it, or name it with --connect</source>
        <translation>无法询问其集群；请启动该集群，或用 --connect 指定</translation>
    </message>
    <message>
        <source>the transaction manager's records contradict each other: %1</source>
        <translation>事务管理器的记录相互矛盾：%1</translation>
    </message>
    <message>
        <source>its manager decided to commit: %1</source>
        <translation>事务管理器已决定提交：%1</translation>
    </message>
    <message>
        <source>its manager decided to roll back: %1</source>
        <translation>事务管理器已决定回滚：%1</translation>
    </message>
    <message>
        <source>the transaction manager's record is not a clear decision: %1</source>
        <translation>事务管理器的记录不是明确的决定：%1</translation>
    </message>
    <message>
        <source>the transaction manager's log cannot be read completely: %1</source>
        <translation>无法完整读取事务管理器的日志：%1</translation>
    </message>
    <message>
        <source>the log has no record of it, but the transaction manager may have purged one: %1</source>
        <translation>日志中没有该事务的记录，但记录可能已被事务管理器清理：%1</translation>
    </message>
    <message>
        <source>the log has no record of it, but may belong to another transaction manager: %1</source>
        <translation>日志中没有该事务的记录，但该日志可能属于其他事务管理器：%1</translation>
    </message>
    <message>
        <source>the transaction manager's log has not been read</source>
        <translation>尚未读取事务管理器的日志</translation>
    </message>
    <message>
        <source>%1: the server is stopped, or cannot be reached at this address and port</source>
        <translation>%1：服务器已停止，或无法通过此地址和端口访问</translation>
    </message>
    <message>
        <source>cannot pass the option files to the client library through /proc/self/fd</source>
        <translation>无法通过 /proc/self/fd 将选项文件传给客户端库</translation>
    </message>
    <message>
        <source>cannot allocate a connection: out of memory</source>
        <translation>无法创建连接：内存不足</translation>
    </message>
    <message>
        <source>TLS is required, but the server does not offer it</source>
        <translation>要求使用 TLS，但服务器未提供</translation>
    </message>
    <message>
        <source>the server expects another number of parameters</source>
        <translation>服务器要求的参数个数不同</translation>
    </message>
    <message>
        <source>sessions waiting for a table metadata lock: %1. MariaDB does not report who holds these locks</source>
        <translation>正在等待表元数据锁的会话数：%1。MariaDB 不报告这些锁的持有者</translation>
    </message>
    <message>
        <source>GRANT PROCESS ON *.* TO %1 would show which sessions are waiting for prepared branches</source>
        <translation>执行 GRANT PROCESS ON *.* TO %1 后可查看哪些会话在等待已准备的分支</translation>
    </message>
    <message>
        <source>performance_schema is disabled, so the server does not report locks</source>
        <translation>performance_schema 已禁用，因此服务器不报告锁</translation>
    </message>
    <message>
        <source>the server holds %1 row locks; listing them could stall it</source>
        <translation>服务器持有 %1 个行锁；列出这些锁可能使其停顿</translation>
    </message>
    <message>
        <source>GRANT SELECT ON performance_schema.* TO %1 would show the locks and the waiting sessions</source>
        <translation>执行 GRANT SELECT ON performance_schema.* TO %1 后可显示锁和正在等待的会话</translation>
    </message>
    <message>
        <source>%1 does not report which locks belong to this branch, so this also covers other prepared branches</source>
        <translation>%1 不报告哪些锁属于此分支，因此这里也包含其他已准备的分支</translation>
    </message>
    <message>
        <source>this server is a replica: resolve the branch on its primary, otherwise replication stops</source>
        <translation>此服务器是副本：请在主库上处置该分支，否则复制会中断</translation>
    </message>
    <message>
        <source>this server is read-only: resolve the branch on the primary, or turn off read_only if this is the primary</source>
        <translation>此服务器为只读：请在主库上处置该分支；如果它就是主库，请关闭 read_only</translation>
    </message>
    <message>
        <source>this server has been a replica, and a privilege is required to check whether it still is: GRANT REPLICA MONITOR ON *.* TO %1</source>
        <translation>此服务器曾是副本，需要权限才能检查它是否仍是副本：GRANT REPLICA MONITOR ON *.* TO %1</translation>
    </message>
    <message>
        <source>a different server now responds at this address</source>
        <translation>该地址现在指向另一台服务器</translation>
    </message>
    <message>
        <source>it was prepared again just now, so its application may still resolve it</source>
        <translation>它刚刚被再次准备，因此其应用程序仍可能处置它</translation>
    </message>
    <message>
        <source>cannot parse its XID: %1</source>
        <translation>无法解析其 XID：%1</translation>
    </message>
    <message>
        <source>connection %1 (%2 at %3) is still open and holds this branch, so its application may still resolve it. If the application has given up, end the connection with KILL %1. The branch stays prepared</source>
        <translation>连接 %1（%2，来自 %3）仍未关闭并持有此分支，因此其应用程序仍可能处置它。如果应用程序已放弃，请用 KILL %1 结束该连接。分支仍保持已准备状态</translation>
    </message>
    <message>
        <source>connection %1 (%2 at %3) is still open and holds a prepared branch, possibly this one, so its application may still resolve it. If the application has given up, end the connection with KILL %1. The branch stays prepared</source>
        <translation>连接 %1（%2，来自 %3）仍处于打开状态并持有一个已准备的分支（可能就是此分支），其应用程序仍可能自行处置。若应用程序已放弃，请用 KILL %1 结束该连接。分支将保持已准备状态</translation>
    </message>
    <message>
        <source>the connection was lost before anything was sent</source>
        <translation>发送语句前连接已断开</translation>
    </message>
    <message>
        <source>the branch had made no changes, and the server has discarded it</source>
        <translation>该分支没有任何更改，服务器已将其丢弃</translation>
    </message>
    <message>
        <source>the connection that prepared it is still open, so its application may still resolve it</source>
        <translation>准备该分支的连接仍处于打开状态，其应用程序仍可能自行处置</translation>
    </message>
    <message>
        <source>the server returned OK, but the end of the transaction could not be verified: %1</source>
        <translation>服务器返回 OK，但无法核实事务是否已结束：%1</translation>
    </message>
    <message>
        <source>the server returned OK but did nothing, because the connection that prepared the branch was reset. The branch keeps its locks and will reappear as prepared after the next server restart. End that connection or restart the server, then resolve the branch</source>
        <translation>服务器返回 OK 但未执行任何操作，因为准备该分支的连接曾被重置。该分支仍持有锁，并将在服务器下次重启后重新处于已准备状态。请结束该连接或重启服务器，然后再处置</translation>
    </message>
    <message>
        <source>the server returned OK, but fewer transactions finished than branches disappeared; this branch may reappear as prepared after the next server restart</source>
        <translation>服务器返回 OK，但结束的事务数少于消失的分支数；服务器下次重启后，该分支可能重新处于已准备状态</translation>
    </message>
    <message>
        <source>the server returned OK, and the transaction has finished</source>
        <translation>服务器返回 OK，事务已结束</translation>
    </message>
    <message>
        <source>the server returned OK, but the branch is still prepared</source>
        <translation>服务器返回 OK，但该分支仍处于已准备状态</translation>
    </message>
    <message>
        <source>the server returned OK, but the connection was lost before the result was durable; the branch may reappear as prepared</source>
        <translation>服务器返回 OK，但结果落盘前连接已断开；该分支可能重新处于已准备状态</translation>
    </message>
    <message>
        <source>the server returned OK but does not flush its log; after a crash the branch would reappear as prepared</source>
        <translation>服务器返回 OK 但未刷写日志；崩溃后该分支将重新处于已准备状态</translation>
    </message>
    <message>
        <source>the response was lost (%1), and the server could not be queried again</source>
        <translation>响应丢失（%1），且无法再次查询服务器</translation>
    </message>
    <message>
        <source>the response was lost (%1). The branch is no longer prepared, and %2 does not record the outcome; check the data</source>
        <translation>响应已丢失（%1）。该分支已不再处于已准备状态，而 %2 不记录结果；请检查数据</translation>
    </message>
    <message>
        <source>it is still prepared: %1</source>
        <translation>该分支仍处于已准备状态：%1</translation>
    </message>
    <message>
        <source>the response was lost (%1), and the statement may still be running</source>
        <translation>响应丢失（%1），语句可能仍在执行</translation>
    </message>
    <message>
        <source>unexpected response from the server</source>
        <translation>服务器返回了意外的响应</translation>
    </message>
    <message>
        <source>MySQL %1 is not supported; Indoubt needs MySQL 8.0 or later</source>
        <translation>不支持 MySQL %1；Indoubt 需要 MySQL 8.0 或更高版本</translation>
    </message>
    <message>
        <source>the PROCESS privilege is required to verify that the server executes the statement: GRANT PROCESS ON *.* TO %1</source>
        <translation>需要 PROCESS 权限才能核实服务器确已执行该语句：GRANT PROCESS ON *.* TO %1</translation>
    </message>
    <message>
        <source>a privilege is required to check that this server is not a replica: GRANT REPLICATION CLIENT ON *.* TO %1</source>
        <translation>确认此服务器不是副本需要权限：GRANT REPLICATION CLIENT ON *.* TO %1</translation>
    </message>
    <message>
        <source>a privilege is required to list prepared transactions: GRANT XA_RECOVER_ADMIN ON *.* TO %1</source>
        <translation>列出已准备的事务需要权限：GRANT XA_RECOVER_ADMIN ON *.* TO %1</translation>
    </message>
    <message>
        <source>the server does not renew information_schema.innodb_trx, because another program keeps reading it</source>
        <translation>另一个程序在持续读取 information_schema.innodb_trx，因此服务器不刷新它</translation>
    </message>
    <message>
        <source>it is no longer prepared, and MySQL does not remember how it ended</source>
        <translation>它已不再处于已准备状态，而 MySQL 不记录其结果</translation>
    </message>
    <message>
        <source>it is no longer prepared, and MariaDB does not remember how it ended</source>
        <translation>该分支已不处于准备状态，且 MariaDB 不保留其结果</translation>
    </message>
    <message>
        <source>ssl-mode=VERIFY_CA requires ssl-ca</source>
        <translation>ssl-mode=VERIFY_CA 需要同时指定 ssl-ca</translation>
    </message>
    <message>
        <source>cannot read the TLS file %1</source>
        <translation>无法读取 TLS 文件 %1</translation>
    </message>
    <message>
        <source>the client library does not support ssl-mode=PREFERRED; choose another mode</source>
        <translation>客户端库不支持 ssl-mode=PREFERRED；请选择其他模式</translation>
    </message>
    <message>
        <source>%1: the option files include each other</source>
        <translation>%1：选项文件相互包含</translation>
    </message>
    <message>
        <source>no response within %1 seconds</source>
        <translation>%1 秒内无响应</translation>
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
        <source>prepared transactions are disabled on this server (max_prepared_transactions = 0), so none can be stuck</source>
        <translation>此服务器已禁用两阶段事务（max_prepared_transactions = 0），因此不会有事务滞留</translation>
    </message>
    <message>
        <source>after a crash, PostgreSQL %1 can leave a partly rolled back branch prepared, so that it could still be committed; upgrade to 15.20</source>
        <translation>PostgreSQL %1 崩溃后，正在回滚的分支可能仍处于已准备状态，从而可能被提交；请升级到 15.20</translation>
    </message>
    <message>
        <source>GRANT SELECT ON %1 would show how many of its rows are locked</source>
        <translation>执行 GRANT SELECT ON %1 后可查看其中有多少行被锁定</translation>
    </message>
    <message>
        <source>PostgreSQL cannot count the rows that a branch has inserted, or has changed in a savepoint</source>
        <translation>PostgreSQL 无法统计分支插入的行，也无法统计其在保存点内修改的行</translation>
    </message>
    <message>
        <source>GRANT pg_read_all_stats TO %1 would show the queries of other users' waiting sessions</source>
        <translation>执行 GRANT pg_read_all_stats TO %1 后可查看其他用户等待中会话的查询</translation>
    </message>
    <message>
        <source>to resolve it, run %1 or connect as %2</source>
        <translation>要处置该分支，请执行 %1，或以 %2 身份连接</translation>
    </message>
    <message>
        <source>this server is a replica: resolve the branch on its primary</source>
        <translation>此服务器是副本：请在主库上处置该分支</translation>
    </message>
    <message>
        <source>only %1 or a superuser can resolve it: connect as one of them, or run %2</source>
        <translation>只有 %1 或超级用户可以处置该分支：请以其身份连接，或执行 %2</translation>
    </message>
    <message>
        <source>this server is now a replica: check the outcome of the branch on its primary</source>
        <translation>此服务器现已成为副本：请在主库上查看该分支的结果</translation>
    </message>
    <message>
        <source>it is still prepared</source>
        <translation>该分支仍处于已准备状态</translation>
    </message>
    <message>
        <source>%1 on this server, but its synchronous standby has not confirmed that; after a failover, resolve the branch again</source>
        <translation>在此服务器上%1，但其同步备库尚未确认；故障切换后请再次处置该分支</translation>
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
        <source>transaction %1 is about to finish</source>
        <translation>事务 %1 即将结束</translation>
    </message>
    <message>
        <source>it is no longer prepared, and the server no longer has the outcome of transaction %1</source>
        <translation>该分支已不处于准备状态，且服务器已不保留事务 %1 的结果</translation>
    </message>
    <message>
        <source>ssl-mode must be DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY</source>
        <translation>ssl-mode 必须是 DISABLED、PREFERRED、REQUIRED、VERIFY_CA 或 VERIFY_IDENTITY</translation>
    </message>
    <message>
        <source>a password is required, and no password file has an entry for %1</source>
        <translation>需要密码，但密码文件中没有 %1 的条目</translation>
    </message>
    <message>
        <source>%1 did not finish within two minutes</source>
        <translation>%1 未在两分钟内结束</translation>
    </message>
    <message>
        <source>%1 failed: %2</source>
        <translation>%1 失败：%2</translation>
    </message>
    <message>
        <source>no free local port</source>
        <translation>没有空闲的本地端口</translation>
    </message>
    <message>
        <source>the PostgreSQL server is not installed: apt install postgresql</source>
        <translation>未安装 PostgreSQL 服务器：apt install postgresql</translation>
    </message>
    <message>
        <source>the MariaDB server is not installed: apt install mariadb-server-core mariadb-client-core</source>
        <translation>未安装 MariaDB 服务器：apt install mariadb-server-core mariadb-client-core</translation>
    </message>
    <message>
        <source>the MySQL server is not installed in %1</source>
        <translation>%1 中未安装 MySQL 服务器</translation>
    </message>
    <message>
        <source>%1 did not start: %2; see %3</source>
        <translation>%1 未能启动：%2；详见 %3</translation>
    </message>
    <message>
        <source>an earlier version recorded opposite decisions: %1 (%2) and %3 (%4)</source>
        <translation>早期版本记录了相反的决定：%1（%2）和 %3（%4）</translation>
    </message>
    <message>
        <source>%1 is the recorded decision (%2)</source>
        <translation>已记录的决定是 %1（%2）</translation>
    </message>
    <message>
        <source>%1, but %2</source>
        <translation>%1，但%2</translation>
    </message>
    <message>
        <source>%1 no longer has its branch, and that outcome is unknown</source>
        <translation>%1 上的分支已不存在，其结果未知</translation>
    </message>
    <message>
        <source>%1 is inaccessible: %2</source>
        <translation>%1 拒绝访问：%2</translation>
    </message>
    <message>
        <source>%1 is not responding: %2</source>
        <translation>%1 无响应：%2</translation>
    </message>
    <message>
        <source>do not resolve this branch: its subscription resolves it automatically, and stops permanently if it is resolved manually</source>
        <translation>请勿处置此分支：其所属订阅会自动处置它，手动处置会导致订阅永久停止</translation>
    </message>
    <message>
        <source>do not resolve this branch: %1</source>
        <translation>请勿处置此分支：%1</translation>
    </message>
    <message>
        <source>its outcome is not certain: %1</source>
        <translation>其结果尚不确定：%1</translation>
    </message>
    <message>
        <source>it is a payment of Indoubt, and %1</source>
        <translation>这是 Indoubt 的付款，且%1</translation>
    </message>
    <message>
        <source>no transaction manager's log confirms this outcome. Make sure that the manager is stopped or has abandoned the transaction</source>
        <translation>没有事务管理器的日志能证实此结果。请确认事务管理器已停止或已放弃该事务</translation>
    </message>
    <message>
        <source>%1 is no longer attached, so its branch is not resolved</source>
        <translation>%1 已不再接入，因此不会处置其分支</translation>
    </message>
    <message>
        <source>the transaction has no branch at %1</source>
        <translation>该事务在 %1 上没有分支</translation>
    </message>
    <message>
        <source>none of its branches is at an attached server</source>
        <translation>其分支都不在已接入的服务器上</translation>
    </message>
    <message>
        <source>%1 is now a replica: the branches are on its primary</source>
        <translation>%1 现在是副本：分支在其主库上</translation>
    </message>
    <message>
        <source>%1. No command was sent to it</source>
        <translation>%1。未向其发送任何命令</translation>
    </message>
    <message>
        <source>%1 no longer lists this branch, and has not yet reported how it ended. Try again</source>
        <translation>%1 已不再列出此分支，且尚未报告其结果。请重试</translation>
    </message>
    <message>
        <source>%1 reported success but did nothing: the branch keeps its locks and will be listed again after the server restarts. Resolve it then</source>
        <translation>%1 返回成功但并未执行：该分支仍持有锁，服务器重启后会重新列出。请届时再处置</translation>
    </message>
    <message>
        <source>%1 has a branch that was only just found, so its transaction manager may still be running. Try again in a few seconds</source>
        <translation>%1 上有一个刚发现的分支，其事务管理器可能仍在运行。请几秒后重试</translation>
    </message>
    <message>
        <source>%1 does not remember how its branch ended. This request is recorded as its outcome, so check the data on that server first</source>
        <translation>%1 没有保留其分支的结果。此请求将被记录为该分支的结果，请先检查该服务器上的数据</translation>
    </message>
    <message>
        <source>%1 no longer has this branch, and its outcome is unknown. Check the data on that server, then commit or roll back to record what you found</source>
        <translation>%1 上已没有此分支，其结果未知。请在该服务器上核对数据，然后按实际结果执行提交或回滚以作记录</translation>
    </message>
    <message>
        <source>%1. Use a separate request for this transaction</source>
        <translation>%1。请单独处置此事务</translation>
    </message>
    <message>
        <source>%1. It may hold a branch of this transaction</source>
        <translation>%1。它可能持有此事务的分支</translation>
    </message>
    <message>
        <source>%1 could not be checked, and may hold a branch of this transaction</source>
        <translation>无法检查 %1，它可能持有此事务的分支</translation>
    </message>
    <message>
        <source>this replaces the decision %1 by %2, which no server has received</source>
        <translation>这将取代 %2 所做的决定 %1，该决定尚未发送到任何服务器</translation>
    </message>
    <message>
        <source>the opposite decision is already logged: %1 (%2: %3)</source>
        <translation>已记录相反的决定：%1（%2：%3）</translation>
    </message>
    <message>
        <source>its transaction manager decided to commit it, but an operator chose to roll it back, and no server is known to have done so. Check its data on every server that is not responding</source>
        <translation>其事务管理器已决定提交，但操作员选择了回滚，且未发现有服务器执行了回滚。请在每台无响应的服务器上核对其数据</translation>
    </message>
    <message>
        <source>its transaction manager decided to roll it back, and no server is known to have committed it. Check its data on every server that is not responding</source>
        <translation>其事务管理器已决定回滚，且未发现有服务器提交了它。请在每台无响应的服务器上核对其数据</translation>
    </message>
    <message>
        <source>transaction %1 at %2 has the same name and the opposite outcome, %3. They may belong together</source>
        <translation>%2 上的事务 %1 名称相同，但结果相反（%3）。两者可能属于同一项工作</translation>
    </message>
    <message>
        <source>transaction %1 at %2 has the same name. If they belong together, they need the same outcome</source>
        <translation>%2 上的事务 %1 名称相同。如果两者属于同一项工作，结果必须一致</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 无响应</translation>
    </message>
    <message>
        <source>"%1" is not a valid time of a copy; write it like 2026-11-20 14:05, 2026-11-20T13:05:00Z, 14:05 or now</source>
        <translation>“%1”不是有效的复制时间；请写成 2026-11-20 14:05、2026-11-20T13:05:00Z、14:05 或 now</translation>
    </message>
    <message>
        <source>the time of the copy, %1, is in the future; give its date and time zone, such as +01:00</source>
        <translation>复制时间 %1 晚于当前时间；请指定日期和时区，例如 +01:00</translation>
    </message>
    <message>
        <source>the decision record %1 is not writable; check the permissions of the file and its directory</source>
        <translation>决定记录 %1 不可写；请检查该文件及其目录的权限</translation>
    </message>
    <message>
        <source>cannot write the decision record %1 because the disk is full</source>
        <translation>磁盘已满，无法写入决定记录 %1</translation>
    </message>
    <message>
        <source>the decision record %1 is locked by another process</source>
        <translation>决定记录 %1 已被另一个进程锁定</translation>
    </message>
    <message>
        <source>the decision record %1 is damaged or cannot be read. Restore it from a backup. If you remove it instead, Indoubt no longer knows the decisions that it held</source>
        <translation>决定记录 %1 已损坏或无法读取。请从备份恢复。如果将其删除，Indoubt 将丢失其中的决定</translation>
    </message>
    <message>
        <source>the decision record %1 was written by a newer version of Indoubt; upgrade this program</source>
        <translation>决定记录 %1 由更新版本的 Indoubt 写入；请升级本程序</translation>
    </message>
    <message>
        <source>only a note, a claim, a release or a repair can be added to the history</source>
        <translation>只能向历史添加备注、认领、释放或修复</translation>
    </message>
    <message>
        <source>a transaction needs at least one branch</source>
        <translation>事务至少需要一个分支</translation>
    </message>
    <message>
        <source>no transaction has the id %1</source>
        <translation>没有 ID 为 %1 的事务</translation>
    </message>
    <message>
        <source>transaction %1 has no mixed outcome to repair</source>
        <translation>事务 %1 没有需要修复的混合结果</translation>
    </message>
    <message>
        <source>no transaction can be resolved: %1</source>
        <translation>无法处置任何事务：%1</translation>
    </message>
    <message>
        <source>cannot lock the decision record %1: %2</source>
        <translation>无法锁定决定记录 %1：%2</translation>
    </message>
    <message>
        <source>another request is still resolving transactions; try again when it has finished</source>
        <translation>另一个请求仍在处置事务；请在其完成后重试</translation>
    </message>
    <message>
        <source>the request was stopped before this transaction</source>
        <translation>请求在处理此事务之前已停止</translation>
    </message>
    <message>
        <source>no prepared transaction has the id %1</source>
        <translation>没有 ID 为 %1 的已准备事务</translation>
    </message>
    <message>
        <source>another process has just changed this transaction. Try again</source>
        <translation>另一个进程刚刚更改了此事务。请重试</translation>
    </message>
    <message>
        <source>no branch was resolved: %1</source>
        <translation>未处置任何分支：%1</translation>
    </message>
    <message>
        <source>no command was sent to it</source>
        <translation>未向其发送任何命令</translation>
    </message>
    <message>
        <source>%1. Check the data on that server, then commit or roll back to record what you found</source>
        <translation>%1。请在该服务器上核对数据，然后按实际结果执行提交或回滚以作记录</translation>
    </message>
    <message>
        <source>it was resolved at the server: %1</source>
        <translation>它已在服务器上被处置：%1</translation>
    </message>
    <message>
        <source>%1 had already resolved it with the opposite outcome: %2</source>
        <translation>%1 此前已按相反结果处置：%2</translation>
    </message>
    <message>
        <source>its branch at %1 was committed</source>
        <translation>它在 %1 上的分支已提交</translation>
    </message>
    <message>
        <source>its branch at %1 was rolled back</source>
        <translation>它在 %1 上的分支已回滚</translation>
    </message>
    <message>
        <source>a transaction with the same id was committed earlier. If this branch belongs to it, commit this one too</source>
        <translation>此前已提交过 ID 相同的事务。如果此分支属于该事务，也应提交</translation>
    </message>
    <message>
        <source>a transaction with the same id was rolled back earlier. If this branch belongs to it, roll back this one too</source>
        <translation>此前已回滚过 ID 相同的事务。如果此分支属于该事务，也应回滚</translation>
    </message>
    <message>
        <source>the server lists the branch again</source>
        <translation>服务器再次列出了该分支</translation>
    </message>
    <message>
        <source>another server answers at this address now</source>
        <translation>该地址上现在是另一台服务器</translation>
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
        <source>prepared when the server last answered</source>
        <translation>服务器上次响应时为已准备</translation>
    </message>
    <message>
        <source>no longer listed, outcome unknown</source>
        <translation>已不再列出，结果未知</translation>
    </message>
    <message>
        <source>holds its locks until the server restarts</source>
        <translation>在服务器重启前一直持有锁</translation>
    </message>
    <message>
        <source>found prepared</source>
        <translation>发现已准备的分支</translation>
    </message>
    <message>
        <source>no decision in the log</source>
        <translation>日志中没有决定</translation>
    </message>
    <message>
        <source>decided: %1</source>
        <translation>已决定：%1</translation>
    </message>
    <message>
        <source>ended, outcome unknown</source>
        <translation>已结束，结果未知</translation>
    </message>
    <message>
        <source>outcome stated: %1</source>
        <translation>人工确认结果：%1</translation>
    </message>
    <message>
        <source>not resolved</source>
        <translation>未处置</translation>
    </message>
    <message>
        <source>claimed</source>
        <translation>已认领</translation>
    </message>
    <message>
        <source>claim released</source>
        <translation>已取消认领</translation>
    </message>
    <message>
        <source>marked as repaired</source>
        <translation>已标记为已修复</translation>
    </message>
    <message>
        <source>leave alone</source>
        <translation>请勿干预</translation>
    </message>
    <message>
        <source>%1, likely</source>
        <translation>%1，很可能</translation>
    </message>
    <message>
        <source>%1, certain</source>
        <translation>%1，确定</translation>
    </message>
    <message>
        <source>%1 does not start with a description of its cluster</source>
        <translation>%1 的开头没有集群描述</translation>
    </message>
    <message>
        <source>%1 ends at record %2, but it had %3 records</source>
        <translation>%1 在第 %2 条记录处结束，但它曾有 %3 条记录</translation>
    </message>
    <message>
        <source>no server's log has the branches of %1</source>
        <translation>所有服务器的日志中都没有 %1 的分支</translation>
    </message>
    <message>
        <source>the data directory %1 may hold XA decisions of an earlier version, but they cannot be taken over: %2. Repair the directory, or move it away if it holds no unfinished transaction</source>
        <translation>数据目录 %1 可能保存着早期版本的 XA 决定，但无法导入：%2。请修复该目录；如果其中没有未完成的事务，也可以将其移走</translation>
    </message>
    <message>
        <source>the payment is already being executed; `indoubtctl tx abort` may still stop it</source>
        <translation type="vanished">该支付已在执行；`indoubtctl tx abort` 或许仍可中止它</translation>
    </message>
    <message>
        <source>an outcome of its attempt %1 was forced; close that case first. To prevent a new attempt, freeze the payer's account before you close it or start the coordinator</source>
        <translation type="vanished">其尝试 %1 有被强制的结果；请先结案。若要阻止新的尝试，请在结案或启动协调者之前冻结付款方账户</translation>
    </message>
    <message>
        <source>the scheduled payment is being executed now; `indoubtctl tx abort` may still stop it</source>
        <translation type="vanished">该预约支付正在执行；`indoubtctl tx abort` 或许仍可中止</translation>
    </message>
    <message>
        <source>incident began</source>
        <translation type="vanished">事故开始</translation>
    </message>
    <message>
        <source>It is retried automatically, and can be cancelled between two attempts.</source>
        <translation type="vanished">系统会自动重试，可在两次尝试之间取消。</translation>
    </message>
    <message>
        <source>%1 This does not cancel the scheduled payment: if the decision is ABORT, a new attempt can pay it at once.</source>
        <translation type="vanished">%1这不会取消预约支付：如果决定是 ABORT，新的尝试可能立即完成支付。</translation>
    </message>
    <message>
        <source>the connection to the cluster at %1 was lost; repeat the request to get its result</source>
        <translation type="vanished">与 %1 处集群的连接已断开；请重新请求以获取结果</translation>
    </message>
    <message>
        <source>On %1, the bank paid %2 to %3, which cannot be tied to the account in the ledger. Confirm that account with the payee.</source>
        <translation type="vanished">银行于 %1 向 %3 支付了 %2，无法确认该账户就是账本中的账户。请向收款方核实该账户。</translation>
    </message>
    <message>
        <source>an identical payment is scheduled and will be paid on %1 unless you cancel it; this row is rejected: %2</source>
        <translation type="vanished">已有一笔相同的预约支付，除非取消，否则将于 %1 支付；本行被拒绝：%2</translation>
    </message>
    <message>
        <source>also paid, although its end-to-end id, parties and amount match %1</source>
        <translation type="vanished">同样支付，尽管端到端标识、收付款方和金额与%1相同</translation>
    </message>
    <message>
        <source>The price was zero</source>
        <translation type="vanished">成交价确实为零</translation>
    </message>
    <message>
        <source>not valid %1</source>
        <translation type="vanished">不是有效的 %1</translation>
    </message>
    <message>
        <source>not valid %1 (declared %2)</source>
        <translation type="vanished">不是有效的 %1（声明为 %2）</translation>
    </message>
    <message>
        <source>the file is invalid or truncated %1 text; save it as UTF-8</source>
        <translation type="vanished">文件的 %1 文本无效或被截断；请另存为 UTF-8</translation>
    </message>
    <message>
        <source>by its byte order mark</source>
        <translation type="vanished">通过字节顺序标记</translation>
    </message>
    <message>
        <source>the file is not text: it contains NUL bytes; save it as UTF-8 text</source>
        <translation type="vanished">文件不是文本：含有 NUL 字节；请另存为 UTF-8 文本</translation>
    </message>
    <message>
        <source>unknown encoding "%1"; save the file as UTF-8</source>
        <translation type="vanished">未知编码“%1”；请将文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>not valid %1 (declared %2); save the file as UTF-8</source>
        <translation type="vanished">不是有效的 %1（声明为 %2）；请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>%1, although other lines are; save the whole file as UTF-8</source>
        <translation type="vanished">%1，但其他行有效；请将整个文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>%1, and no other encoding could be detected; save the file as UTF-8</source>
        <translation type="vanished">%1，且未能识别出其他编码；请将文件另存为 UTF-8</translation>
    </message>
    <message>
        <source>unknown setting "%1"; the settings are units, header-line, sheet, currency, dates and decimal, and columns follow a line [columns]</source>
        <translation type="vanished">未知设置“%1”；可用设置为 units、header-line、sheet、currency、dates 和 decimal，各列应写在 [columns] 行之后</translation>
    </message>
    <message>
        <source>its amount is the sum of the rows above it; check that it is not a total</source>
        <translation type="vanished">其金额等于上方各行之和；请确认它不是合计行</translation>
    </message>
    <message>
        <source>these lines are read as payments, although each is the sum of the rows above it: %1</source>
        <translation type="vanished">以下各行虽等于其上方各行之和，仍按付款读取：%1</translation>
    </message>
    <message>
        <source>%1: the date 0 is read as an empty cell</source>
        <translation type="vanished">%1：日期 0 按空单元格处理</translation>
    </message>
    <message>
        <source>%1; if this is the column %2, rename it</source>
        <translation type="vanished">%1；如果这就是 %2 列，请将其改名</translation>
    </message>
    <message>
        <source>%1: the number of fields is %2, but other rows have %3; check that no cell is shifted</source>
        <translation type="vanished">%1：有 %2 个字段，而其他行有 %3 个；请确认单元格没有错位</translation>
    </message>
    <message>
        <source>%1: two cells look like one number with a thousands separator; if they are, quote it</source>
        <translation type="vanished">%1：两个单元格像是一个带千位分隔符的数字；如果是，请加引号</translation>
    </message>
    <message>
        <source>the file does not declare an encoding; read as %1, based on "%2"</source>
        <translation type="vanished">文件未声明编码；根据“%2”按 %1 读取</translation>
    </message>
    <message>
        <source>%1. The encoding is probably %2, in which the file contains the word "%3". Save it as UTF-8, or declare that encoding in the first line</source>
        <translation type="vanished">%1。编码很可能是 %2，按此编码文件中含有“%3”一词。请另存为 UTF-8，或在第一行声明该编码</translation>
    </message>
    <message>
        <source>the primary gateway at %1 did not respond, so it is unknown whether the request took effect; repeat the request to get its result</source>
        <translation type="vanished">位于 %1 的主网关未响应，请求是否生效未知；请重复该请求以获取结果</translation>
    </message>
    <message>
        <source>in addition to %1 for the same account and reference, %2</source>
        <translation type="vanished">另有一笔账户和参考号相同的 %1，%2</translation>
    </message>
    <message>
        <source>scheduled for %1. Cancel that payment if this one replaces it</source>
        <translation type="vanished">预约于 %1 执行。如果本笔用于替代它，请取消那一笔</translation>
    </message>
    <message>
        <source>paid on %1</source>
        <translation type="vanished">支付于 %1</translation>
    </message>
    <message>
        <source>quantity times price: %1; specify the agreed amount instead of the price</source>
        <translation type="vanished">数量乘以价格：%1；请填写约定的金额，而不是价格</translation>
    </message>
    <message>
        <source>the first payment that names its bank</source>
        <translation type="vanished">依据首笔指明其银行的支付</translation>
    </message>
    <message>
        <source>Payment %1 had been posted by only some of its banks.</source>
        <translation type="vanished">支付 %1 当时只在部分银行入账。</translation>
    </message>
    <message>
        <source>Deliver: %1</source>
        <translation type="vanished">投递：%1</translation>
    </message>
    <message>
        <source>Duplicate: %1</source>
        <translation type="vanished">重复：%1</translation>
    </message>
    <message>
        <source>nothing was changed. %1, %1-wal and %1.lock belong together: move the current files aside and restore the set from a single copy</source>
        <translation type="vanished">未作任何更改。%1、%1-wal 和 %1.lock 是一组文件：请移走现有文件，再从同一份副本恢复整组文件</translation>
    </message>
    <message>
        <source>Aborted by a failure: %1, totalling %2.</source>
        <translation type="vanished">因故障中止：%1，合计 %2。</translation>
    </message>
    <message>
        <source>%1 cannot store its decisions: %2</source>
        <translation type="vanished">%1 无法保存决定：%2</translation>
    </message>
    <message>
        <source>a fifth of the payments fail, and no other alert explains it</source>
        <translation type="vanished">五分之一的支付失败，且没有其他告警能够解释</translation>
    </message>
    <message>
        <source>%1 of %2 payments failed within %3 s</source>
        <translation type="vanished">%3 秒内 %2 笔支付中有 %1 笔失败</translation>
    </message>
    <message>
        <source>%1 committed late</source>
        <translation type="vanished">%1 笔延迟提交</translation>
    </message>
    <message>
        <source>settle_as: name the corrections that it applies to</source>
        <translation type="vanished">settle_as：请指明它适用于哪些更正</translation>
    </message>
    <message>
        <source>settle_as: required for a correction; choose paid or unpaid</source>
        <translation type="vanished">settle_as：更正时必填；请选择已支付或未支付</translation>
    </message>
    <message>
        <source>payment %1 has a forced outcome here and may need compensation on this account; forget it before closing the account</source>
        <translation type="vanished">支付 %1 在本节点有强制结果，可能需要在该账户上补偿；请先清除该支付，再销户</translation>
    </message>
    <message>
        <source>the message repeats the field "%1"</source>
        <translation type="vanished">消息中的字段“%1”重复</translation>
    </message>
    <message>
        <source>the message has a decimal number; write amounts in minor units, such as 1000 for 10.00 EUR</source>
        <translation type="vanished">消息中含有小数；金额请以最小货币单位表示，例如 10.00 EUR 写作 1000</translation>
    </message>
    <message>
        <source>the message is not standard JSON; check its quotes and commas</source>
        <translation type="vanished">消息不是标准 JSON；请检查引号和逗号</translation>
    </message>
    <message>
        <source>the message is not a payment request in JSON: %1</source>
        <translation type="vanished">消息不是 JSON 格式的支付请求：%1</translation>
    </message>
    <message>
        <source>action: must be agent, fund, cap, close window, settle, credit, guarantee or repay</source>
        <translation type="vanished">action：应为 agent、fund、cap、close window、settle、credit、guarantee 或 repay</translation>
    </message>
    <message>
        <source>the cluster is busy and the positions may be out of date; try again</source>
        <translation type="vanished">集群繁忙，头寸可能不是最新的；请重试</translation>
    </message>
    <message>
        <source>closing or settling a window in %1 is still in progress; try again</source>
        <translation type="vanished">%1 的场次关闭或结算仍在进行中；请重试</translation>
    </message>
    <message>
        <source>the positions in %1 do not sum to zero: a bank has lost records</source>
        <translation type="vanished">%1 的头寸之和不为零：某家银行丢失了记录</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" was already used for a different payment, %2; no money was moved. Use a new key, or resend the original payment unchanged</source>
        <translation type="vanished">idempotency_key：“%1”已用于另一笔支付 %2，本次未发生资金变动。请使用新的幂等键，或原样重发原支付</translation>
    </message>
    <message>
        <source>idempotency_key: "%1" was already used for a different payment, %2; no new payment was made. Check that payment before you retry with a new key</source>
        <translation type="vanished">idempotency_key：“%1”已用于另一笔支付 %2；未发起新的支付。换用新的键重试前，请先核对那一笔</translation>
    </message>
    <message>
        <source>the account already exists for the holder "%1", and was not changed</source>
        <translation type="vanished">该账户已存在，持有人为“%1”，未作更改</translation>
    </message>
    <message>
        <source>the account already exists with other settings, and was not changed</source>
        <translation type="vanished">该账户已存在且设置不同，未作更改</translation>
    </message>
    <message>
        <source>%1; this submission was not accepted. To pay anyway, submit it with another key</source>
        <translation type="vanished">%1；本次未受理。如仍需支付，请使用另一个幂等键提交</translation>
    </message>
    <message>
        <source>the broker has not confirmed the last events</source>
        <translation type="vanished">消息代理尚未确认最近的事件</translation>
    </message>
    <message>
        <source>certificate files apply only to amqps:// and kafkas:// addresses</source>
        <translation type="vanished">证书文件仅适用于 amqps:// 和 kafkas:// 地址</translation>
    </message>
    <message>
        <source>alone, bank, state, floor_minor, ceiling_minor, day_limit_minor, aliases: specify at least one setting</source>
        <translation type="vanished">alone、bank、state、floor_minor、ceiling_minor、day_limit_minor、aliases：请至少指定一项</translation>
    </message>
    <message>
        <source>specify either xid or text</source>
        <translation type="vanished">请指定 xid 或 text 之一</translation>
    </message>
    <message>
        <source>the store no longer matches the log, and is being compared with it</source>
        <translation type="vanished">存储与日志不再一致，正在进行比较</translation>
    </message>
    <message>
        <source>indoubt_journal does not match the log of this participant</source>
        <translation type="vanished">indoubt_journal 与该参与者的日志不一致</translation>
    </message>
    <message>
        <source>%1 is repaid by instalments; to repay it early, first cancel the scheduled payment %2</source>
        <translation type="vanished">%1 正在分期还款；如需提前还款，请先取消预约支付 %2</translation>
    </message>
    <message>
        <source>Your card payment was authorised. You will be charged when the merchant delivers.</source>
        <translation type="vanished">您的银行卡预授权已成功，商户发货时才会扣款。</translation>
    </message>
    <message>
        <source>http: cannot listen on %1; the address may be in use</source>
        <translation type="vanished">http：无法监听 %1；该地址可能已被占用</translation>
    </message>
    <message>
        <source>http-tls: cannot read a private key and its certificate from %1</source>
        <translation type="vanished">http-tls：无法从 %1 读取私钥及其证书</translation>
    </message>
    <message>
        <source>http: %1</source>
        <translation type="vanished">http：%1</translation>
    </message>
    <message>
        <source>http: %1 is not a loopback address, so it needs --http-tls</source>
        <translation type="vanished">http：%1 不是回环地址，因此需要 --http-tls</translation>
    </message>
    <message>
        <source>resolved for %1: %2</source>
        <translation type="vanished">%1 已恢复：%2</translation>
    </message>
    <message>
        <source>%1 (payments: %2)</source>
        <translation type="vanished">%1（支付：%2 笔）</translation>
    </message>
    <message>
        <source>check the load on %1</source>
        <translation type="vanished">检查 %1 的负载</translation>
    </message>
    <message>
        <source>compare with the coordinator's decision, then forget</source>
        <translation type="vanished">与协调者的决定核对，然后清除</translation>
    </message>
    <message>
        <source>%1; this stays</source>
        <translation type="vanished">%1；保持不变</translation>
    </message>
    <message>
        <source>The decision is unknown, so the outcome is forced. If the decision turns out to be the opposite, every forced branch must be compensated.</source>
        <translation type="vanished">决定未知，因此将强制结果。如果决定与之相反，每个被强制的分支都必须补偿。</translation>
    </message>
    <message>
        <source>this idempotency key belongs to %1, which started before the coordinator restarted and is not decided yet; retry with the same key</source>
        <translation type="vanished">该幂等键属于 %1，该事务始于协调者重启之前，尚未决定；请使用同一幂等键重试</translation>
    </message>
    <message>
        <source>a branch of payment %1 was forced to roll back, so it was not paid in full; compensate it first</source>
        <translation type="vanished">支付 %1 的一个分支被强制回滚，因此未全额支付；请先补偿</translation>
    </message>
    <message>
        <source>a branch of payment %1 was rolled back and then forgotten without compensation, so it was not paid in full; make a separate payment instead</source>
        <translation type="vanished">付款 %1 的一个分支已回滚，且未经补偿即被遗忘，因此未全额支付；请另行发起一笔付款</translation>
    </message>
    <message>
        <source>the request is made: a forced outcome of more than %1 requires four-eyes approval; %2. The request expires if any of these facts changes: %3</source>
        <translation type="vanished">审批请求已提交：超过 %1 的强制结果需要双人审批；%2。以下任一事实变化时，请求即过期：%3</translation>
    </message>
    <message>
        <source>the forced outcome agrees with the decision; forget the forced branches to close the case</source>
        <translation type="vanished">强制结果与决定一致；清除被强制的分支即可结案</translation>
    </message>
    <message>
        <source>the index %1 is damaged and is being rebuilt</source>
        <translation type="vanished">索引 %1 已损坏，正在重建</translation>
    </message>
    <message>
        <source>the payment with the key %1 is committed twice: %2 and %3</source>
        <translation type="vanished">幂等键为 %1 的支付提交了两次：%2 和 %3</translation>
    </message>
    <message>
        <source>its last attempt aborted</source>
        <translation type="vanished">最后一次尝试已中止</translation>
    </message>
    <message>
        <source>a member of etcd fails</source>
        <translation type="vanished">etcd 的某个成员发生故障</translation>
    </message>
    <message>
        <source>it is no longer the case that %1</source>
        <translation type="vanished">以下问题已消除：%1</translation>
    </message>
    <message>
        <source>a member of etcd fails: %1</source>
        <translation type="vanished">etcd 的某个成员发生故障：%1</translation>
    </message>
    <message>
        <source>%1 free, for less than 2 hours</source>
        <translation type="vanished">可用 %1，不足以支撑 2 小时</translation>
    </message>
    <message>
        <source>%1 free, for about %2 hours</source>
        <translation type="vanished">可用 %1，约可支撑 %2 小时</translation>
    </message>
    <message>
        <source>%1 free, for about %2 days</source>
        <translation type="vanished">可用 %1，约可支撑 %2 天</translation>
    </message>
    <message>
        <source>fault rule: a fault of a disk affects all payments until it is removed</source>
        <translation type="vanished">故障规则：磁盘故障在移除之前会影响所有支付</translation>
    </message>
    <message>
        <source>fault rule: only a live cluster has faults of a disk</source>
        <translation type="vanished">故障规则：只有实际运行的集群才有磁盘故障</translation>
    </message>
    <message>
        <source>a node has been down for %1 s</source>
        <translation type="vanished">节点已宕机 %1 秒</translation>
    </message>
    <message>
        <source>a node has been unreachable for %1 s</source>
        <translation type="vanished">节点已不可达 %1 秒</translation>
    </message>
    <message>
        <source>%1 unreachable since %2</source>
        <translation type="vanished">%1 自 %2 起不可达</translation>
    </message>
    <message>
        <source>%1 unreachable since %2; %3 is shown as of then</source>
        <translation type="vanished">%1 自 %2 起不可达；%3 显示的是当时的状态</translation>
    </message>
    <message>
        <source>%1 unreachable since %2; %3 are shown as of then</source>
        <translation type="vanished">%1 自 %2 起不可达；%3 显示的是当时的状态</translation>
    </message>
    <message>
        <source>%1 has had no link to %2 since %3: %4</source>
        <translation type="vanished">%1 到 %2 的链路自 %3 起中断：%4</translation>
    </message>
    <message>
        <source>"crash", "drop", "hold", "delay", "duplicate", "cut" or "partition"</source>
        <translation type="vanished">“crash”、“drop”、“hold”、“delay”、“duplicate”、“cut”或“partition”</translation>
    </message>
    <message>
        <source>the rule "%1" has one alert per node; `indoubtctl alerts` shows their names</source>
        <translation type="vanished">规则“%1”按节点分别告警；`indoubtctl alerts` 可显示各告警的名称</translation>
    </message>
    <message>
        <source>correct the external accounts, then forget</source>
        <translation type="vanished">更正外部账户，然后清除</translation>
    </message>
    <message>
        <source>this data directory is a copy, and waits until no branch is prepared in the external accounts</source>
        <translation type="vanished">此数据目录是副本，正在等待外部账户中所有已准备的分支结束</translation>
    </message>
    <message>
        <source>compensation needs the built-in ledger; correct the balances in the external accounts of %1, and then forget the branch</source>
        <translation type="vanished">补偿需要内置账本；请在 %1 的外部账户中更正余额，然后清除该分支</translation>
    </message>
    <message>
        <source>Correct the balances in the external accounts of %1, and then forget the branch. Compensation needs the built-in ledger.</source>
        <translation type="vanished">请在 %1 的外部账户中更正余额，然后清除该分支。补偿需要内置账本。</translation>
    </message>
    <message>
        <source>The remaining %1 is no longer reserved.</source>
        <translation type="vanished">其余 %1 已解除冻结。</translation>
    </message>
    <message>
        <source>The remaining %1 is still reserved.</source>
        <translation type="vanished">其余 %1 仍处于冻结状态。</translation>
    </message>
    <message>
        <source>cannot search %1</source>
        <translation type="vanished">无法在 %1 中搜索</translation>
    </message>
    <message>
        <source>searching %1</source>
        <translation type="vanished">搜索 %1</translation>
    </message>
    <message>
        <source>node %1 cannot listen on %2: nodes communicate over Unix sockets only</source>
        <translation type="vanished">节点 %1 无法监听 %2：节点之间只能通过 Unix 套接字通信</translation>
    </message>
    <message>
        <source>the late bookings of %1 are not indexed yet</source>
        <translation type="vanished">%1 中较晚入账的款项尚未编入索引</translation>
    </message>
    <message>
        <source>cannot monitor when SQLite syncs %1</source>
        <translation type="vanished">无法监测 SQLite 对 %1 的同步</translation>
    </message>
    <message>
        <source>indexing %1</source>
        <translation type="vanished">为 %1 建立索引</translation>
    </message>
    <message>
        <source>packing %1</source>
        <translation type="vanished">压缩 %1</translation>
    </message>
    <message>
        <source>set account: %1</source>
        <translation type="vanished">修改账户：%1</translation>
    </message>
    <message>
        <source>withdraw parked: %1</source>
        <translation type="vanished">取消预约支付：%1</translation>
    </message>
    <message>
        <source>review payment: %1</source>
        <translation type="vanished">审核支付：%1</translation>
    </message>
    <message>
        <source>remove rule: %1</source>
        <translation type="vanished">删除告警规则：%1</translation>
    </message>
    <message>
        <source>the loss was not accepted, because the mirror on gateway %1 has records that its log lacks. Stop both hosts, replace the node's files with gateway/%2.db* from the data directory of %1, and start with --accept-loss %2 again</source>
        <translation type="vanished">未接受记录丢失，因为网关 %1 上的镜像包含其日志缺少的记录。请停止两台主机，用 %1 数据目录中的 gateway/%2.db* 替换该节点的文件，然后再次以 --accept-loss %2 启动</translation>
    </message>
    <message>
        <source>the import was stopped, and nothing was paid: %1</source>
        <translation type="vanished">导入已停止，未支付任何款项：%1</translation>
    </message>
    <message>
        <source>mail: sendmail not found; install a mail transfer agent, such as the package msmtp-mta</source>
        <translation type="vanished">mail：找不到 sendmail；请安装邮件传输代理，例如 msmtp-mta 软件包</translation>
    </message>
    <message>
        <source>webhook: cannot initialise the HTTP library</source>
        <translation type="vanished">webhook：无法初始化 HTTP 库</translation>
    </message>
    <message>
        <source>changes: "%1" is not one of webhook, mail and off</source>
        <translation type="vanished">changes：“%1”不是 webhook、mail 或 off</translation>
    </message>
    <message>
        <source>accepted, then marked as fraud</source>
        <translation type="vanished">通过后被标记为欺诈</translation>
    </message>
    <message>
        <source>the file has only some pages of the statement; all pages must be in one file</source>
        <translation type="vanished">文件只包含对账单的部分页；所有页必须在同一个文件中</translation>
    </message>
    <message>
        <source>the file has statements only for %1</source>
        <translation type="vanished">文件中只有 %1 的对账单</translation>
    </message>
    <message>
        <source>a workbook (xlsx, ods, numbers) or another zip file</source>
        <translation type="vanished">工作簿（xlsx、ods、numbers）或其他 zip 文件</translation>
    </message>
    <message>
        <source>the file is %1, not text; export it as CSV and import the CSV file</source>
        <translation type="vanished">该文件是%1，不是文本；请导出为 CSV 后再导入</translation>
    </message>
    <message>
        <source>filter: the state of a scheduled payment is waiting, started, rejected, cancelled or expired</source>
        <translation type="vanished">筛选条件：预约支付的 state 只能是 waiting、started、rejected、cancelled 或 expired</translation>
    </message>
    <message>
        <source>the payment has finished with %1 at every branch; no action is needed</source>
        <translation type="vanished">支付已在所有分支上以 %1 结束，无需操作</translation>
    </message>
    <message>
        <source>it contains a password, which would be stored in a file; remove it. The password is read from ~/.pgpass (PostgreSQL) or ~/.my.cnf (MySQL, MariaDB), or you are prompted for it</source>
        <translation type="vanished">其中包含密码，该密码会被存入文件；请将其删除。密码从 ~/.pgpass（PostgreSQL）或 ~/.my.cnf（MySQL、MariaDB）读取，或提示您输入</translation>
    </message>
    <message>
        <source>%1 NO, %2</source>
        <translation type="vanished">%1 NO，%2</translation>
    </message>
    <message>
        <source>the log of %1 is still being read</source>
        <translation type="vanished">仍在读取 %1 的日志</translation>
    </message>
    <message>
        <source>it was settled at the server</source>
        <translation type="vanished">已在服务器上处置</translation>
    </message>
    <message>
        <source>a transaction of the same name was committed before. If this branch belongs to it, it is to end so, too</source>
        <translation type="vanished">此前有一个同名事务已提交。如果此分支属于该事务，也应提交</translation>
    </message>
    <message>
        <source>a transaction of the same name was rolled back before. If this branch belongs to it, it is to end so, too</source>
        <translation type="vanished">此前有一个同名事务已回滚。如果此分支属于该事务，也应回滚</translation>
    </message>
    <message>
        <source>it was settled at the server: %1</source>
        <translation type="vanished">已在服务器上处置：%1</translation>
    </message>
    <message>
        <source>no decision has been made yet</source>
        <translation type="vanished">尚未作出决定</translation>
    </message>
    <message>
        <source>the branch has finished</source>
        <translation type="vanished">该分支已结束</translation>
    </message>
    <message>
        <source>timed out writing to the log</source>
        <translation type="vanished">写入日志超时</translation>
    </message>
    <message>
        <source>the opposite decision is already logged: %1, in record %2 at %3</source>
        <translation type="vanished">已有相反的决定：%1，见 %3 的记录 %2</translation>
    </message>
    <message>
        <source>%1 did not respond in time</source>
        <translation type="vanished">%1 未及时响应</translation>
    </message>
    <message>
        <source>timed out logging the decision; no command was sent to any server</source>
        <translation type="vanished">记录决定超时；未向任何服务器发送命令</translation>
    </message>
    <message>
        <source>MySQL %1 is not supported; Indoubt supports PostgreSQL and MariaDB</source>
        <translation type="vanished">不支持 MySQL %1；Indoubt 支持 PostgreSQL 和 MariaDB</translation>
    </message>
    <message>
        <source>MariaDB does not report locks per branch, so this covers all prepared branches on the server</source>
        <translation type="vanished">MariaDB 不按分支报告锁，因此以上信息涵盖该服务器上所有已准备的分支</translation>
    </message>
    <message>
        <source>another session has resolved it, and MariaDB does not record the outcome</source>
        <translation type="vanished">其他会话已处置该分支，且 MariaDB 不保留其结果</translation>
    </message>
    <message>
        <source>the response was lost (%1). The branch is no longer prepared, and MariaDB does not record the outcome; check the data</source>
        <translation type="vanished">响应丢失（%1）。该分支已不处于准备状态，且 MariaDB 不保留其结果；请检查数据</translation>
    </message>
    <message>
        <source>a missing record means that it has not decided to commit: ROLLBACK, once it is stopped or has given up</source>
        <translation type="vanished">没有记录表示尚未决定提交：待其停止或放弃后即可 ROLLBACK</translation>
    </message>
    <message>
        <source>node %1 cannot read its record %2 (indoubtctl node restart %1 --accept-loss skips it)</source>
        <translation type="vanished">节点 %1 无法读取其记录 %2（indoubtctl node restart %1 --accept-loss 可跳过该记录）</translation>
    </message>
    <message>
        <source>%1; see indoubtctl participant compare %2</source>
        <translation type="vanished">%1；请参见 indoubtctl participant compare %2</translation>
    </message>
    <message>
        <source>%1. To continue without the lost records: indoubtctl node restart %2 --accept-loss --reason TEXT</source>
        <translation type="vanished">%1。如要放弃丢失的记录并继续运行：indoubtctl node restart %2 --accept-loss --reason TEXT</translation>
    </message>
    <message>
        <source>account %1 is short by %2; grant an overdraft, then compensate again: indoubtctl account set %3 --overdraft %4 --reason TEXT</source>
        <translation type="vanished">账户 %1 缺少 %2；请先设置透支额度，再重新补偿：indoubtctl account set %3 --overdraft %4 --reason TEXT</translation>
    </message>
    <message>
        <source>etcd was restored from a snapshot or has lost data, so it may lack commit decisions and is not used; start an empty etcd, or run: etcdctl del --prefix %1</source>
        <translation type="vanished">etcd 已从快照恢复或丢失了数据，可能缺少提交决定，因此不予使用；请启动空的 etcd，或运行：etcdctl del --prefix %1</translation>
    </message>
    <message>
        <source>%1 is both an account at %2 and an alias of account %3; remove the alias, or close the other account: indoubtctl account close %4 --to %3 --reason TEXT</source>
        <translation type="vanished">%1 既是 %2 上的账户，又是账户 %3 的别名；请删除该别名，或注销另一个账户：indoubtctl account close %4 --to %3 --reason TEXT</translation>
    </message>
    <message>
        <source>%1 is repaid by instalments; to repay it early, use `indoubtctl loan payoff %2`</source>
        <translation type="vanished">%1 按分期偿还；如需提前还款，请使用 `indoubtctl loan payoff %2`</translation>
    </message>
    <message>
        <source>subscription "%1" was paused by an operator or by a restore; `indoubtctl subscription resume %1` resumes it</source>
        <translation type="vanished">订阅“%1”已被操作员暂停，或因从备份恢复而暂停；`indoubtctl subscription resume %1` 可将其恢复</translation>
    </message>
    <message>
        <source>To use a new account, open it first: indoubtctl account open %1/%2 --at %1 --kind own</source>
        <translation type="vanished">如需使用新账户，请先开立：indoubtctl account open %1/%2 --at %1 --kind own</translation>
    </message>
    <message>
        <source>%1, so duplicate payments cannot be detected; %2. To continue without the lost data: indoubtctl node restart %3 --accept-loss --reason TEXT</source>
        <translation type="vanished">%1，因此无法检测重复支付；%2。如要放弃丢失的数据并继续运行：indoubtctl node restart %3 --accept-loss --reason TEXT</translation>
    </message>
</context>
</TS>
