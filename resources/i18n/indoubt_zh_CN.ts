<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Audit</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>person</source>
        <translation>人员</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>look again %1</source>
        <translation>%1 再次查看</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>%1 payments, %2</source>
        <translation>%1 笔支付，%2</translation>
    </message>
    <message>
        <source>%1 payments, %2 of them listed: %3</source>
        <translation>%1 笔支付，其中列出 %2 笔：%3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>CauseFilter</name>
    <message>
        <source>1 payment waits for it, too. It is listed under what else keeps it: %1.</source>
        <translation>也有 1 笔支付在等待它，列在同时阻碍它的原因下：%1。</translation>
    </message>
    <message>
        <source>%1 payments wait for it, too. They are listed under what else keeps them: %2.</source>
        <translation>也有 %1 笔支付在等待它，列在同时阻碍它们的原因下：%2。</translation>
    </message>
</context>
<context>
    <name>Causes</name>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>%1 undetermined</source>
        <translation>%1 笔未定</translation>
    </message>
    <message>
        <source>%1 safe after one step</source>
        <translation>%1 笔再做一步即安全</translation>
    </message>
    <message>
        <source>%1 safe</source>
        <translation>%1 笔安全</translation>
    </message>
    <message>
        <source>%1 down since %2</source>
        <translation>%1 自 %2 起宕机</translation>
    </message>
    <message>
        <source>Best next step: bring %1 back.</source>
        <translation>最佳下一步：让 %1 恢复。</translation>
    </message>
    <message>
        <source>Nothing needs forcing.</source>
        <translation>无需强制任何结果。</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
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
        <source>safe after one step</source>
        <translation>再做一步即安全</translation>
    </message>
    <message>
        <source>undetermined</source>
        <translation>未定</translation>
    </message>
    <message>
        <source>damage: force against decision</source>
        <translation>差错：强制结果与决定相悖</translation>
    </message>
    <message>
        <source>nothing waits</source>
        <translation>没有支付在等待</translation>
    </message>
    <message>
        <source>new payments are turned away</source>
        <translation>新的支付被拒收</translation>
    </message>
    <message>
        <source>%1; new ones are turned away</source>
        <comment>how many payments wait</comment>
        <translation>%1；新的支付被拒收</translation>
    </message>
    <message>
        <source>nothing waits for it alone</source>
        <translation>没有支付只为它等待</translation>
    </message>
    <message>
        <source>%1, %2 at stake</source>
        <translation>%1，%2 有风险</translation>
    </message>
    <message>
        <source>1 payment waits</source>
        <translation>1 笔支付在等待</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1在等待</translation>
    </message>
    <message>
        <source>%1, %2 on hold</source>
        <translation>%1，冻结 %2</translation>
    </message>
    <message>
        <source>first due %1</source>
        <translation>最早到期 %1</translation>
    </message>
    <message>
        <source>Single payments</source>
        <translation>逐笔查看</translation>
    </message>
    <message>
        <source>%1 suspended since %2</source>
        <translation>%1 自 %2 起挂起</translation>
    </message>
    <message>
        <source>Best next step: resume %1.</source>
        <translation>最佳下一步：恢复 %1。</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>No answer from %1 since %2</source>
        <translation>%1 自 %2 起没有应答</translation>
    </message>
    <message>
        <source>Best next step: ask %1 again.</source>
        <translation>最佳下一步：再次询问 %1。</translation>
    </message>
    <message>
        <source>Ask %1 again</source>
        <translation>再次询问 %1</translation>
    </message>
    <message>
        <source>Message held since %1</source>
        <translation>自 %1 起有报文被扣住</translation>
    </message>
    <message>
        <source>Best next step: release it.</source>
        <translation>最佳下一步：放行该报文。</translation>
    </message>
    <message>
        <source>Or abort at the coordinator while it still collects.</source>
        <translation>或趁协调者仍在收集投票时在协调者处中止。</translation>
    </message>
    <message>
        <source>Heal all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>Link %1 - %2 cut since %3</source>
        <translation>链路 %1 - %2 自 %3 起切断</translation>
    </message>
    <message>
        <source>Best next step: heal the link.</source>
        <translation>最佳下一步：修复链路。</translation>
    </message>
    <message>
        <source>Waiting behind a lock since %1</source>
        <translation>自 %1 起在锁后等待</translation>
    </message>
    <message>
        <source>Best next step: settle the payment that holds it.</source>
        <translation>最佳下一步：先了结持锁的那笔支付。</translation>
    </message>
    <message>
        <source>Not delivered to %1 since %2</source>
        <translation>自 %2 起未送达 %1</translation>
    </message>
    <message>
        <source>Best next step: deliver it again.</source>
        <translation>最佳下一步：再次送达。</translation>
    </message>
    <message>
        <source>Passing it on is not forcing.</source>
        <translation>传达决定不是强制。</translation>
    </message>
    <message>
        <source>Deliver again</source>
        <translation>再次送达</translation>
    </message>
    <message>
        <source>Forced outcomes since %1</source>
        <translation>自 %1 起有强制结果</translation>
    </message>
    <message>
        <source>Best next step: compare with the coordinator, then forget.</source>
        <translation>最佳下一步：与协调者核对，然后清除。</translation>
    </message>
    <message>
        <source>Damage since %1</source>
        <translation>自 %1 起有差错</translation>
    </message>
    <message>
        <source>Best next step: compensate.</source>
        <translation>最佳下一步：补偿。</translation>
    </message>
    <message>
        <source>%1 of %2 managers are down</source>
        <translation>%2 个管理者中有 %1 个已宕机</translation>
    </message>
    <message>
        <source>%1: any one of them back is enough.</source>
        <translation>%1：其中任意一个恢复即可。</translation>
    </message>
    <message>
        <source>%1: any %2 of them back are enough.</source>
        <translation>%1：其中任意 %2 个恢复即可。</translation>
    </message>
    <message>
        <source>It did not start: %1.</source>
        <translation>它没有启动：%1。</translation>
    </message>
    <message>
        <source>%1 (%2).</source>
        <comment>what is wrong, for how long</comment>
        <translation>%1（%2）。</translation>
    </message>
    <message>
        <source>%1 slow since %2</source>
        <translation>%1 自 %2 起迟缓</translation>
    </message>
    <message>
        <source>Best next step: see what keeps %1 busy.</source>
        <translation>最佳下一步：查明 %1 为何繁忙。</translation>
    </message>
    <message>
        <source>Link %1 → %2 cut since %3</source>
        <translation>链路 %1 → %2 自 %3 起切断</translation>
    </message>
    <message>
        <source>Records of %1 lost</source>
        <translation>%1 的记录丢失</translation>
    </message>
    <message>
        <source>Best next step: settle each payment on the Desk.</source>
        <translation>最佳下一步：在处置台逐笔了结。</translation>
    </message>
    <message>
        <source>Cause not known since %1</source>
        <translation>自 %1 起原因未知</translation>
    </message>
    <message>
        <source>Payments slow since %1</source>
        <translation>自 %1 起支付变慢</translation>
    </message>
    <message>
        <source>Best next step: see how each payment stands now.</source>
        <translation>最佳下一步：查看每笔支付现在的状态。</translation>
    </message>
    <message>
        <source>Best next step: see in the timeline of a payment where its time goes.</source>
        <translation>最佳下一步：在一笔支付的时间线中查看时间花在哪里。</translation>
    </message>
    <message>
        <source>%1 since %2</source>
        <comment>an alert rule by its name, and when it began to ring</comment>
        <translation>%1，自 %2 起</translation>
    </message>
    <message>
        <source>Best next step: look at the payments that it counts.</source>
        <translation>最佳下一步：查看它所统计的支付。</translation>
    </message>
    <message>
        <source>Link %1 - %2 whole since %3</source>
        <translation>链路 %1 - %2 自 %3 起恢复</translation>
    </message>
    <message>
        <source>%1 back since %2</source>
        <translation>%1 自 %2 起恢复</translation>
    </message>
    <message>
        <source>They are tried again by themselves within seconds.</source>
        <translation>几秒内会自动重试。</translation>
    </message>
    <message>
        <source>1 is aborted when %1&apos;s time for votes runs out.</source>
        <translation>1 笔将在 %1 收集投票的时限到期时中止。</translation>
    </message>
    <message>
        <source>%1 are aborted when %2&apos;s time for votes runs out.</source>
        <translation>%1 笔将在 %2 收集投票的时限到期时中止。</translation>
    </message>
    <message>
        <source>1 is decided when %1&apos;s time for votes runs out.</source>
        <translation>1 笔将在 %1 收集投票的时限到期时作出决定。</translation>
    </message>
    <message>
        <source>%1 are decided when %2&apos;s time for votes runs out.</source>
        <translation>%1 笔将在 %2 收集投票的时限到期时作出决定。</translation>
    </message>
    <message>
        <source>1 is decided, and told again within seconds.</source>
        <translation>1 笔已决定，几秒内会再次告知。</translation>
    </message>
    <message>
        <source>%1 are decided, and told again within seconds.</source>
        <translation>%1 笔已决定，几秒内会再次告知。</translation>
    </message>
    <message>
        <source>1 also waits for %1.</source>
        <translation>1 笔还在等待 %1。</translation>
    </message>
    <message>
        <source>%1 also wait for %2.</source>
        <translation>%1 笔还在等待 %2。</translation>
    </message>
    <message>
        <source>Votes not received by %1 since %2</source>
        <translation>%1 自 %2 起未收到投票</translation>
    </message>
    <message>
        <source>Votes of %1 lost since %2</source>
        <translation>%1 的投票自 %2 起丢失</translation>
    </message>
    <message>
        <source>They end when %1&apos;s time for votes runs out.</source>
        <translation>%1 收集投票的时限到期时，这些支付即告结束。</translation>
    </message>
    <message>
        <source>Try again now</source>
        <translation>立即重试</translation>
    </message>
    <message>
        <source>Best next step: deliver what is decided.</source>
        <translation>最佳下一步：送达已有的决定。</translation>
    </message>
    <message>
        <source>An order needs no link. Then heal it.</source>
        <translation>指令不经过链路。之后再修复链路。</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>The rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>No wait behind a lock since %1</source>
        <translation>自 %1 起无锁等待</translation>
    </message>
    <message>
        <source>%1 in time again since %2</source>
        <translation>%1 自 %2 起恢复及时应答</translation>
    </message>
    <message>
        <source>Over since %1: nothing waits for %2</source>
        <translation>自 %1 起已结束：没有支付在等待 %2</translation>
    </message>
    <message>
        <source>Nothing is to be done.</source>
        <translation>无需任何操作。</translation>
    </message>
    <message>
        <source>This goes from the list at %1.</source>
        <translation>它将于 %1 从列表中移除。</translation>
    </message>
    <message>
        <source>over</source>
        <comment>all causes that are listed</comment>
        <translation>已结束</translation>
    </message>
    <message>
        <source>1 cause</source>
        <translation>1 个原因</translation>
    </message>
    <message>
        <source>%1 causes</source>
        <translation>%1 个原因</translation>
    </message>
    <message>
        <source>%1, since %2.</source>
        <comment>what is over, since when</comment>
        <translation>%1（自 %2 起）。</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>核对</translation>
    </message>
    <message>
        <source>Compensate</source>
        <translation>补偿</translation>
    </message>
    <message>
        <source>Settle</source>
        <translation>了结</translation>
    </message>
    <message>
        <source>%1 out of reach</source>
        <translation>%1 笔无法联系</translation>
    </message>
    <message>
        <source>%1 claimed</source>
        <translation>%1 笔已认领</translation>
    </message>
    <message>
        <source>one by one</source>
        <translation>逐笔处理</translation>
    </message>
    <message>
        <source>%1 one by one</source>
        <translation>%1 笔须逐笔处理</translation>
    </message>
    <message>
        <source>%1 over</source>
        <translation>%1 笔已结束</translation>
    </message>
    <message>
        <source>1 is undetermined: a person may have to decide it.</source>
        <translation>1 笔未定：可能须由人来决定。</translation>
    </message>
    <message>
        <source>%1 are undetermined: a person may have to decide them.</source>
        <translation>%1 笔未定：可能须由人来决定。</translation>
    </message>
    <message>
        <source>Until then 1 is undetermined.</source>
        <translation>在此之前有 1 笔未定。</translation>
    </message>
    <message>
        <source>Until then %1 are undetermined.</source>
        <translation>在此之前有 %1 笔未定。</translation>
    </message>
    <message>
        <source>over</source>
        <comment>a payment</comment>
        <translation>已结束</translation>
    </message>
    <message>
        <source>out of reach</source>
        <translation>无法联系</translation>
    </message>
    <message>
        <source>claimed</source>
        <translation>已认领</translation>
    </message>
    <message>
        <source>Best next step: heal all.</source>
        <translation>最佳下一步：全部修复。</translation>
    </message>
    <message>
        <source>A fault is on: %1.</source>
        <translation>有故障正在生效：%1。</translation>
    </message>
    <message>
        <source>%1, at %2</source>
        <comment>what an alert rule read, and when</comment>
        <translation>%1（%2 时）</translation>
    </message>
    <message>
        <source>1 was forced, and may turn out to be damage.</source>
        <translation>1 笔已被强制处理，可能与最终决定相矛盾。</translation>
    </message>
    <message>
        <source>%1 were forced, and may turn out to be damage.</source>
        <translation>%1 笔已被强制处理，可能与最终决定相矛盾。</translation>
    </message>
    <message>
        <source>in doubt &gt; 2 s</source>
        <translation>存疑超过 2 秒</translation>
    </message>
    <message>
        <source>in doubt &gt; 2 s, 1 gets on</source>
        <translation>存疑超过 2 秒，其中 1 笔在推进</translation>
    </message>
    <message>
        <source>in doubt &gt; 2 s, %1 get on</source>
        <translation>存疑超过 2 秒，其中 %1 笔在推进</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>payments in all, causes</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>1 payment in all</source>
        <translation>共 1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments in all</source>
        <translation>共 %1 笔支付</translation>
    </message>
    <message>
        <source>1 request to force an outcome waits for approval.</source>
        <translation>有 1 个强制结果的请求等待批准。</translation>
    </message>
    <message>
        <source>%1 requests to force an outcome wait for approval.</source>
        <translation>有 %1 个强制结果的请求等待批准。</translation>
    </message>
    <message>
        <source>Best next step: bring that server back.</source>
        <translation>最佳下一步：恢复该服务器。</translation>
    </message>
    <message>
        <source>%1 has not ended these since %2</source>
        <translation>自 %2 起 %1 没有结束这些</translation>
    </message>
    <message>
        <source>Best next step: find out how each was to end.</source>
        <translation>最佳下一步：查明每个应如何结束。</translation>
    </message>
    <message>
        <source>Decided, not carried out since %1</source>
        <translation>自 %1 起已决定而未执行</translation>
    </message>
    <message>
        <source>Best next step: deliver it to the servers.</source>
        <translation>最佳下一步：送达服务器。</translation>
    </message>
    <message>
        <source>prepared, not ended</source>
        <translation>已准备，未结束</translation>
    </message>
    <message>
        <source>A PostgreSQL subscription has prepared these since %1</source>
        <translation>PostgreSQL 订阅自 %1 起已准备这些事务</translation>
    </message>
    <message>
        <source>Leave them alone: it ends them by itself.</source>
        <translation>不要处理：它会自行结束这些事务。</translation>
    </message>
    <message>
        <source>If they stay for long, look whether the publisher answers.</source>
        <translation>如果长时间未结束，请检查发布端是否有响应。</translation>
    </message>
    <message>
        <source>Best next step: put the data right there by hand.</source>
        <translation>最佳下一步：在该服务器上手动更正数据。</translation>
    </message>
    <message>
        <source>Ended both ways since %1</source>
        <translation>自 %1 起结局相反</translation>
    </message>
    <message>
        <source>Somebody else has claimed it.</source>
        <translation>它已被他人认领。</translation>
    </message>
    <message>
        <source>Others have claimed %1 of them.</source>
        <translation>其中 %1 笔已被他人认领。</translation>
    </message>
    <message>
        <source>an unknown time</source>
        <comment>since</comment>
        <translation>未知时间</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <comment>a time</comment>
        <translation>%1 或更早</translation>
    </message>
    <message>
        <source>not known since when</source>
        <translation>起始时间未知</translation>
    </message>
</context>
<context>
    <name>CsvFile</name>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Stopped: nothing was saved.</source>
        <translation>已停止：没有保存任何内容。</translation>
    </message>
    <message>
        <source>Not saved. %1</source>
        <translation>未保存。%1</translation>
    </message>
    <message>
        <source>1 row written</source>
        <translation>已写入 1 行</translation>
    </message>
    <message>
        <source>%1 rows written</source>
        <translation>已写入 %1 行</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Saving the table</source>
        <translation>正在保存表格</translation>
    </message>
    <message>
        <source>Saved 1 row: %1</source>
        <translation>已保存 1 行：%1</translation>
    </message>
    <message>
        <source>Saved %1 rows: %2</source>
        <translation>已保存 %1 行：%2</translation>
    </message>
    <message>
        <source>Table for spreadsheets, CSV</source>
        <translation>供电子表格使用的表，CSV</translation>
    </message>
</context>
<context>
    <name>DatabaseWords</name>
    <message>
        <source>transaction, manager, server, command</source>
        <translation>事务、管理器、服务器、命令</translation>
    </message>
    <message>
        <source>transaction, manager, is:stuck</source>
        <translation>事务、管理器、is:stuck</translation>
    </message>
    <message>
        <source>Choose one at the left, or press Ctrl+K and type a part of its name.</source>
        <translation>在左侧选择一笔，或按 Ctrl+K 输入其名称的一部分。</translation>
    </message>
    <message>
        <source>Select a transaction: how it is to end, and why, stands here.</source>
        <translation>选择一笔事务：它应如何结束以及原因，都在这里。</translation>
    </message>
    <message>
        <source>made by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>transaction</source>
        <translation>事务</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>its name, its manager, how it is to end</source>
        <translation>名称、管理器、应如何结束</translation>
    </message>
    <message>
        <source>the longest prepared on top</source>
        <translation>准备最久的在最上面</translation>
    </message>
    <message>
        <source>decided, not carried out</source>
        <translation>已决定，未执行</translation>
    </message>
    <message>
        <source>ended by hand</source>
        <translation>手工结束</translation>
    </message>
    <message>
        <source>ended both ways</source>
        <translation>结局相反</translation>
    </message>
    <message>
        <source>How long</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Map of the servers</source>
        <translation>服务器图</translation>
    </message>
    <message>
        <source>Looking at your databases</source>
        <translation>正在查看您的数据库</translation>
    </message>
    <message>
        <source>Each server is asked what it has prepared. Nothing is changed there.</source>
        <translation>正在询问每台服务器有哪些已准备的事务。那里不会有任何改动。</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留。</translation>
    </message>
    <message>
        <source>What is prepared for longer than 5 s stands here. Most managers end theirs sooner.</source>
        <translation>准备超过 5 秒的事务列在这里。多数管理器会更早结束自己的事务。</translation>
    </message>
    <message>
        <source>Nothing is prepared and not ended.</source>
        <translation>没有已准备而未结束的事务。</translation>
    </message>
    <message>
        <source>Every decision has been carried out.</source>
        <translation>每个决定都已执行。</translation>
    </message>
    <message>
        <source>who may look, and who may settle</source>
        <translation>谁可以查看，谁可以了结</translation>
    </message>
    <message>
        <source>what was stuck, and who settled what</source>
        <translation>有哪些滞留，谁了结了什么</translation>
    </message>
</context>
<context>
    <name>Days</name>
    <message>
        <source>d MMMM yyyy</source>
        <comment>a date as Qt writes it: 3 January 2027</comment>
        <translation>yyyy年M月d日</translation>
    </message>
    <message>
        <source>d MMMM</source>
        <comment>a date as Qt writes it: 3 January</comment>
        <translation>M月d日</translation>
    </message>
</context>
<context>
    <name>Facts</name>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 event %2, not traced</source>
        <translation>%1 的事件 %2，未跟踪</translation>
    </message>
    <message>
        <source>Event %1, %2</source>
        <translation>事件 %1，%2</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1，在 %2</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>%1, incarnation %2</source>
        <translation>%1，第 %2 代次</translation>
    </message>
    <message>
        <source>seq %1</source>
        <translation>序号 %1</translation>
    </message>
    <message>
        <source>, record %1</source>
        <translation>，记录 %1</translation>
    </message>
    <message>
        <source>order</source>
        <translation>顺序</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>%1 %2 %3, %4&apos;s clock</source>
        <translation>%1 %2 %3，%4 的时钟</translation>
    </message>
    <message>
        <source>hybrid time</source>
        <translation>混合时间</translation>
    </message>
    <message>
        <source>%1, so %2&apos;s clock is %3 %4</source>
        <translation>%1，即 %2 的时钟%4 %3</translation>
    </message>
    <message>
        <source>ahead</source>
        <translation>快</translation>
    </message>
    <message>
        <source>behind</source>
        <translation>慢</translation>
    </message>
    <message>
        <source>cause</source>
        <translation>起因</translation>
    </message>
    <message>
        <source>causes</source>
        <translation>起因</translation>
    </message>
    <message>
        <source>xid</source>
        <translation>xid</translation>
    </message>
    <message>
        <source>%1, branch of %2</source>
        <translation>%1，%2 的分支</translation>
    </message>
    <message>
        <source>%1, at its coordinator</source>
        <translation>%1，在其协调者处</translation>
    </message>
    <message>
        <source>fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>rule %1 struck here</source>
        <translation>规则 %1 在此触发</translation>
    </message>
    <message>
        <source>peer</source>
        <translation>对端</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>updater</source>
        <translation>更新方</translation>
    </message>
    <message>
        <source>reader</source>
        <translation>只读方</translation>
    </message>
    <message>
        <source>enrolled</source>
        <translation>已登记</translation>
    </message>
    <message>
        <source>, e2e %1</source>
        <translation>，端到端 %1</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>parties</source>
        <translation>双方</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>leg</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>%1 %2 %3 %4 at %5</source>
        <translation>%1 %2 %3 %4，在 %5</translation>
    </message>
    <message>
        <source>from</source>
        <translation>出自</translation>
    </message>
    <message>
        <source>to</source>
        <translation>记入</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>附言</translation>
    </message>
    <message>
        <source>ordered by</source>
        <translation>下令人</translation>
    </message>
    <message>
        <source>order</source>
        <comment>an operator&apos;s</comment>
        <translation>指令</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>强制写盘</translation>
    </message>
    <message>
        <source>lazy: with the next group</source>
        <translation>延迟写：随下一组</translation>
    </message>
    <message>
        <source>number</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>%1 in %2&apos;s log</source>
        <translation>%2 日志中的第 %1 条</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>in words</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>key</source>
        <translation>幂等键</translation>
    </message>
    <message>
        <source>proof</source>
        <translation>证明</translation>
    </message>
    <message>
        <source>record %1 of %2</source>
        <translation>%2 的记录 %1</translation>
    </message>
    <message>
        <source>incarnation</source>
        <translation>代次</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>%1 %2 %3</source>
        <translation>%1 %2 %3</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>报文</translation>
    </message>
    <message>
        <source>%1, %2 to %3%4</source>
        <translation>%1，%2 发往 %3%4</translation>
    </message>
    <message>
        <source>, sent before</source>
        <translation>，曾发送过</translation>
    </message>
    <message>
        <source>protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>, cooperative termination</source>
        <translation>，协作终止</translation>
    </message>
    <message>
        <source>proves</source>
        <translation>证明</translation>
    </message>
    <message>
        <source>presumed</source>
        <translation>推定</translation>
    </message>
    <message>
        <source>answered from no information: unknown means abort</source>
        <translation>在没有信息的情况下应答：未知即中止</translation>
    </message>
    <message>
        <source>knows</source>
        <translation>所知</translation>
    </message>
    <message>
        <source>for</source>
        <translation>面向</translation>
    </message>
    <message>
        <source>incarnation %1 of %2</source>
        <translation>%2 的第 %1 代次</translation>
    </message>
    <message>
        <source>model</source>
        <translation>模型</translation>
    </message>
    <message>
        <source>within the model: loss</source>
        <translation>模型之内：丢失</translation>
    </message>
    <message>
        <source>within the model: delay</source>
        <translation>模型之内：延迟</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>records replayed</source>
        <translation>重放的记录</translation>
    </message>
    <message>
        <source>records</source>
        <translation>记录数</translation>
    </message>
    <message>
        <source>count</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>took</source>
        <translation>用时</translation>
    </message>
    <message>
        <source>Leads to</source>
        <translation>导致</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>forced, syncing</source>
        <translation>强制写盘，正在落盘</translation>
    </message>
    <message>
        <source>forced, from the log</source>
        <translation>强制写盘，来自日志</translation>
    </message>
    <message>
        <source>lazy</source>
        <translation>延迟写</translation>
    </message>
    <message>
        <source>1 record, %1</source>
        <translation>1 条记录，%1</translation>
    </message>
    <message>
        <source>%1 records, %2</source>
        <translation>%1 条记录，%2</translation>
    </message>
    <message>
        <source>by %1</source>
        <translation>由 %1</translation>
    </message>
    <message>
        <source>by %1: %2</source>
        <translation>由 %1：%2</translation>
    </message>
    <message>
        <source>record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>with the next group</source>
        <translation>随下一组</translation>
    </message>
    <message>
        <source>reason &quot;%1&quot;</source>
        <translation>理由“%1”</translation>
    </message>
    <message>
        <source>%1 accounts</source>
        <translation>%1 个账户</translation>
    </message>
    <message>
        <source>1 account</source>
        <translation>1 个账户</translation>
    </message>
    <message>
        <source>proves record %1 of %2</source>
        <translation>证明 %2 的记录 %1</translation>
    </message>
    <message>
        <source>for incarnation %1</source>
        <translation>面向第 %1 代次</translation>
    </message>
    <message>
        <source>sent before</source>
        <translation>曾发送过</translation>
    </message>
    <message>
        <source>balance %1</source>
        <translation>余额 %1</translation>
    </message>
    <message>
        <source>behind %1</source>
        <translation>排在 %1 之后</translation>
    </message>
    <message>
        <source>%1 records replayed</source>
        <translation>重放了 %1 条记录</translation>
    </message>
    <message>
        <source>1 record replayed</source>
        <translation>重放了 1 条记录</translation>
    </message>
    <message>
        <source>%1 events missing</source>
        <translation>缺失 %1 个事件</translation>
    </message>
    <message>
        <source>1 event missing</source>
        <translation>缺失 1 个事件</translation>
    </message>
    <message>
        <source>in doubt from the durable record on</source>
        <translation>自记录落盘起存疑</translation>
    </message>
    <message>
        <source>debits</source>
        <translation>借记</translation>
    </message>
    <message>
        <source>one at a time</source>
        <translation>一次一笔</translation>
    </message>
    <message>
        <source>wait only where money is short</source>
        <translation>仅在资金不足时等待</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 个节点</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>Not sorted by columns: events stand in causal order, each below what led to it.</source>
        <translation>不按列排序：事件按因果顺序排列，每个事件都在其起因之下。</translation>
    </message>
</context>
<context>
    <name>FaultWords</name>
    <message>
        <source>%1 crashes once %2 is on disk</source>
        <translation>%1 在 %2 落盘后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before %2 is on disk</source>
        <translation>%1 在 %2 落盘前崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after it received %2</source>
        <translation>%1 在收到 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes when %2 arrives</source>
        <translation>%1 在 %2 到达时崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after it sent %2 number %3</source>
        <translation>%1 在发出第 %3 条 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before it sends %2 number %3</source>
        <translation>%1 在发送第 %3 条 %2 前崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after it sent %2</source>
        <translation>%1 在发出 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before it sends %2</source>
        <translation>%1 在发送 %2 前崩溃</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut</source>
        <translation>%1 与 %2 之间的链路切断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路切断</translation>
    </message>
    <message>
        <source>%1 gets lost</source>
        <translation>%1 丢失</translation>
    </message>
    <message>
        <source>%1 is held back</source>
        <translation>%1 被扣住</translation>
    </message>
    <message>
        <source>%1 arrives twice</source>
        <translation>%1 重复送达</translation>
    </message>
    <message>
        <source>%1 arrives %2 s late</source>
        <translation>%1 迟到 %2 秒</translation>
    </message>
    <message>
        <source>%1 arrives %2 ms late</source>
        <translation>%1 迟到 %2 ms</translation>
    </message>
    <message>
        <source>%1, for payment %2 only</source>
        <translation>%1（仅限支付 %2）</translation>
    </message>
    <message>
        <source>any record</source>
        <translation>任一记录</translation>
    </message>
    <message>
        <source>any message</source>
        <translation>任一报文</translation>
    </message>
    <message>
        <source>message</source>
        <translation>报文</translation>
    </message>
    <message>
        <source>the next %1</source>
        <translation>下一条 %1</translation>
    </message>
    <message>
        <source>each %1</source>
        <translation>所有 %1</translation>
    </message>
    <message>
        <source>each of the next %1 %2</source>
        <translation>接下来 %1 条 %2</translation>
    </message>
    <message>
        <source>%1 from %2 to %3</source>
        <translation>%2 发往 %3 的%1</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <translation>%2 发出的%1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>发往 %2 的%1</translation>
    </message>
</context>
<context>
    <name>Filter</name>
    <message>
        <source>%1 removes most: without it %2 match.</source>
        <translation>%1 排除得最多：去掉它有 %2 项匹配。</translation>
    </message>
</context>
<context>
    <name>Glyph</name>
    <message>
        <source>active</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>preparing</source>
        <translation>准备中</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>committing</source>
        <translation>提交中</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>aborting</source>
        <translation>中止中</translation>
    </message>
    <message>
        <source>aborted</source>
        <translation>已中止</translation>
    </message>
    <message>
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>YES</source>
        <translation>YES</translation>
    </message>
    <message>
        <source>NO</source>
        <translation>NO</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>no vote yet</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>not enrolled</source>
        <translation>未参与</translation>
    </message>
    <message>
        <source>durable</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>syncing</source>
        <translation>正在落盘</translation>
    </message>
    <message>
        <source>lazy write</source>
        <translation>延迟写</translation>
    </message>
    <message>
        <source>crash</source>
        <translation>崩溃</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>held back</source>
        <translation>被扣住</translation>
    </message>
    <message>
        <source>lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>undetermined</source>
        <translation>未定</translation>
    </message>
    <message>
        <source>injected fault</source>
        <translation>注入的故障</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>watched</source>
        <translation>已关注</translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>receive</source>
        <translation>接收</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路切断</translation>
    </message>
    <message>
        <source>person</source>
        <translation>人员</translation>
    </message>
    <message>
        <source>live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监控</translation>
    </message>
    <message>
        <source>Desk</source>
        <translation>处置台</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>实验室</translation>
    </message>
    <message>
        <source>search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>pin</source>
        <translation>固定</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>open in its own window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>more</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>open</source>
        <translation>展开</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>up</source>
        <translation>向上</translation>
    </message>
    <message>
        <source>back</source>
        <translation>返回</translation>
    </message>
    <message>
        <source>first</source>
        <translation>最前</translation>
    </message>
    <message>
        <source>step back</source>
        <translation>后退一步</translation>
    </message>
    <message>
        <source>step</source>
        <translation>前进一步</translation>
    </message>
    <message>
        <source>last</source>
        <translation>最后</translation>
    </message>
    <message>
        <source>pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>resume</source>
        <translation>继续</translation>
    </message>
</context>
<context>
    <name>Invariants</name>
    <message>
        <source>Consistency</source>
        <translation>一致性</translation>
    </message>
    <message>
        <source>No branch commits where another aborts</source>
        <translation>没有分支在其他分支中止时提交</translation>
    </message>
    <message>
        <source>Stability</source>
        <translation>稳定性</translation>
    </message>
    <message>
        <source>No node decides twice differently</source>
        <translation>没有节点作出两个不同的决定</translation>
    </message>
    <message>
        <source>Commit validity</source>
        <translation>提交有效性</translation>
    </message>
    <message>
        <source>Before a COMMIT every updater has PREPARED on disk</source>
        <translation>COMMIT 之前，每个更新方的 PREPARED 都已落盘</translation>
    </message>
    <message>
        <source>Abort validity</source>
        <translation>中止有效性</translation>
    </message>
    <message>
        <source>An ABORT has a cause: a NO, a time-out, a crash, an order</source>
        <translation>ABORT 必有起因：NO、超时、崩溃或指令</translation>
    </message>
    <message>
        <source>Non-triviality</source>
        <translation>非平凡性</translation>
    </message>
    <message>
        <source>All YES and no fault means COMMIT, as quickly as the formula says</source>
        <translation>全部 YES 且无故障即 COMMIT，且与公式所示一样快</translation>
    </message>
    <message>
        <source>Log before send</source>
        <translation>先落盘后发送</translation>
    </message>
    <message>
        <source>What a message promises is on disk before it leaves</source>
        <translation>报文所承诺的内容在发出之前已落盘</translation>
    </message>
    <message>
        <source>No unilateral exit</source>
        <translation>不得单方退出</translation>
    </message>
    <message>
        <source>A prepared branch ends only when it is told, or by an order</source>
        <translation>已准备的分支只有在被告知或有指令时才了结</translation>
    </message>
    <message>
        <source>Forgetting a commit</source>
        <translation>忘记提交</translation>
    </message>
    <message>
        <source>END of a COMMIT only after the ACK of every updater</source>
        <translation>COMMIT 的 END 只在每个更新方都 ACK 之后</translation>
    </message>
    <message>
        <source>Forgetting an abort</source>
        <translation>忘记中止</translation>
    </message>
    <message>
        <source>END of an ABORT only after the ACK of every YES voter</source>
        <translation>ABORT 的 END 只在每个投 YES 者都 ACK 之后</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Locks are held from PREPARED until the decision</source>
        <translation>从 PREPARED 到决定，锁一直持有</translation>
    </message>
    <message>
        <source>Exactly once</source>
        <translation>恰好一次</translation>
    </message>
    <message>
        <source>No leg is posted twice, no payment made twice</source>
        <translation>没有分录重复入账，没有支付重复执行</translation>
    </message>
    <message>
        <source>Conservation</source>
        <translation>守恒</translation>
    </message>
    <message>
        <source>No money appears or disappears</source>
        <translation>资金不会凭空出现或消失</translation>
    </message>
    <message>
        <source>Non-blocking</source>
        <translation>非阻塞</translation>
    </message>
    <message>
        <source>3PC: nobody who is up is uncertain once anybody has committed</source>
        <translation>3PC：一旦有人提交，运行中的各方都不再不确定</translation>
    </message>
    <message>
        <source>Quorums of 3PC</source>
        <translation>3PC 的法定多数</translation>
    </message>
    <message>
        <source>Quorum 3PC and E3PC: an outcome needs its quorum</source>
        <translation>法定多数 3PC 与 E3PC：结果需要各自的法定多数</translation>
    </message>
    <message>
        <source>Paxos</source>
        <translation>Paxos</translation>
    </message>
    <message>
        <source>Each instance chooses one value; COMMIT needs all of them prepared</source>
        <translation>每个实例选定一个值；COMMIT 需要全部为“已准备”</translation>
    </message>
    <message>
        <source>Raft</source>
        <translation>Raft</translation>
    </message>
    <message>
        <source>The replicated log agrees; no decision leaves before its entry is committed</source>
        <translation>复制日志一致；条目提交之前，决定不会发出</translation>
    </message>
    <message>
        <source>Blocked label</source>
        <translation>阻塞标示</translation>
    </message>
    <message>
        <source>Shown where nobody in reach may decide; judged in simulation</source>
        <translation>在能联系到的各方都无权决定时显示；在模拟中判定</translation>
    </message>
    <message>
        <source>Heuristic accounting</source>
        <translation>启发式记账</translation>
    </message>
    <message>
        <source>A forced outcome is on disk first, and its damage on record</source>
        <translation>强制结果先落盘，其差错有记录</translation>
    </message>
    <message>
        <source>Liveness</source>
        <translation>活性</translation>
    </message>
    <message>
        <source>Healed, everything decides within a bound; judged in simulation</source>
        <translation>修复之后，一切在限定时间内作出决定；在模拟中判定</translation>
    </message>
    <message>
        <source>Determinism</source>
        <translation>确定性</translation>
    </message>
    <message>
        <source>One seed, one trace; judged in simulation</source>
        <translation>同一种子，同一轨迹；在模拟中判定</translation>
    </message>
    <message>
        <source>Parked payments</source>
        <translation>待付支付</translation>
    </message>
    <message>
        <source>A payment that waits does not begin before its day, and is not forgotten</source>
        <translation>等待中的支付不会在约定日之前开始，也不会被遗忘</translation>
    </message>
    <message>
        <source>Positions</source>
        <translation>头寸</translation>
    </message>
    <message>
        <source>Every payment between banks counts in what they owe each other</source>
        <translation>银行之间的每笔支付都计入它们彼此的欠款</translation>
    </message>
    <message>
        <source>Windows</source>
        <translation>清算场次</translation>
    </message>
    <message>
        <source>Each payment falls due in one window, and a settlement leaves nothing due</source>
        <translation>每笔支付只在一个场次到期，结算后不留待付款项</translation>
    </message>
    <message>
        <source>Money at the agent</source>
        <translation>代理行存款</translation>
    </message>
    <message>
        <source>What a bank believes to have at the agent is what lies there</source>
        <translation>银行自己记的代理行存款，与那里实际的一致</translation>
    </message>
    <message>
        <source>Follow-ups</source>
        <translation>后续付款</translation>
    </message>
    <message>
        <source>Captures, refunds and returns never take more than there was</source>
        <translation>请款、退款和退回的总额绝不超过原金额</translation>
    </message>
    <message>
        <source>Account bounds</source>
        <translation>账户界限</translation>
    </message>
    <message>
        <source>No YES leads out of an account&apos;s bounds; a closed account never moves</source>
        <translation>任何 YES 都不会越出账户的界限；已关闭的账户不再变动</translation>
    </message>
</context>
<context>
    <name>LastIncident</name>
    <message>
        <source>%1 down</source>
        <translation>%1 宕机</translation>
    </message>
    <message>
        <source>%1 suspended</source>
        <translation>%1 挂起</translation>
    </message>
    <message>
        <source>link %1 - %2 cut</source>
        <translation>链路 %1 - %2 切断</translation>
    </message>
    <message>
        <source>link %1 → %2 cut</source>
        <translation>链路 %1 → %2 切断</translation>
    </message>
    <message>
        <source>a message to %1 held</source>
        <translation>发往 %1 的报文被扣住</translation>
    </message>
    <message>
        <source>waits behind a lock at %1</source>
        <translation>在 %1 的锁后等待</translation>
    </message>
    <message>
        <source>records of %1 lost</source>
        <translation>%1 的记录丢失</translation>
    </message>
    <message>
        <source>%1 slow</source>
        <translation>%1 迟缓</translation>
    </message>
    <message>
        <source>votes lost at %1</source>
        <translation>%1 的投票丢失</translation>
    </message>
    <message>
        <source>no answer from %1</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>not delivered to %1</source>
        <translation>未送达 %1</translation>
    </message>
    <message>
        <source>not known</source>
        <comment>a cause</comment>
        <translation>原因未知</translation>
    </message>
    <message>
        <source>Last cause: %1 since %2, until %3.</source>
        <translation>上一个原因：%1（%2 至 %3）。</translation>
    </message>
    <message>
        <source>Last causes: %1, since %2, until %3.</source>
        <translation>上一次的原因：%1（%2 至 %3）。</translation>
    </message>
    <message>
        <source>%1 waited.</source>
        <translation>%1曾在等待。</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>None was aborted.</source>
        <translation>无一中止。</translation>
    </message>
    <message>
        <source>It was aborted.</source>
        <translation>该笔已中止。</translation>
    </message>
    <message>
        <source>1 of them was aborted.</source>
        <translation>其中 1 笔已中止。</translation>
    </message>
    <message>
        <source>%1 of them were aborted.</source>
        <translation>其中 %1 笔已中止。</translation>
    </message>
</context>
<context>
    <name>News</name>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
</context>
<context>
    <name>Options</name>
    <message>
        <source>Indoubt: distributed payments, live, as they commit.</source>
        <translation>Indoubt：实时查看分布式支付如何提交。</translation>
    </message>
    <message>
        <source>Shows this.</source>
        <translation>显示本说明。</translation>
    </message>
    <message>
        <source>Shows the version.</source>
        <translation>显示版本。</translation>
    </message>
    <message>
        <source>Where the bundled cluster keeps its databases.</source>
        <translation>内置集群的数据库目录。</translation>
    </message>
    <message>
        <source>Participants of the bundled cluster, 1 to 16.</source>
        <translation>内置集群的参与者数，1 到 16。</translation>
    </message>
    <message>
        <source>How the bundled cluster&apos;s payments commit, unless a payment says otherwise: 2pc-pa, paxos-commit, ... (default: as in the directory, else 2pc-pa).</source>
        <translation>内置集群的支付默认用哪种方式提交：2pc-pa、paxos-commit……（默认：与数据目录中相同，否则为 2pc-pa）。</translation>
    </message>
    <message>
        <source>In-doubt branches ask each other too.</source>
        <translation>存疑的分支也相互询问。</translation>
    </message>
    <message>
        <source>F, 0 to 2: 2F+1 managers, any F of which may fail, for a protocol that uses them (default: as in the directory, else 0).</source>
        <translation>F，0 到 2：共 2F+1 个管理者，其中任意 F 个可以失效，用于需要它们的协议（默认：按目录中的设置，否则为 0）。</translation>
    </message>
    <message>
        <source>operator starts at Watch, support at Desk, trainer at Lab.</source>
        <translation>operator 从监控开始，support 从处置台开始，trainer 从实验室开始。</translation>
    </message>
    <message>
        <source>light, dark or system.</source>
        <translation>light、dark 或 system。</translation>
    </message>
    <message>
        <source>en, zh_CN (Simplified Chinese) or system.</source>
        <translation>en、zh_CN（简体中文）或 system。</translation>
    </message>
    <message>
        <source>What the bundled cluster declares: sandbox, test, drill or production.</source>
        <translation>内置集群声明的环境：sandbox、test、drill 或 production。</translation>
    </message>
    <message>
        <source>The bundled cluster&apos;s name.</source>
        <translation>内置集群的名称。</translation>
    </message>
    <message>
        <source>Starts with the guided first payment.</source>
        <translation>从有引导的第一笔支付开始。</translation>
    </message>
    <message>
        <source>no argument is expected, but there is &apos;%1&apos;</source>
        <translation>不需要参数，却有“%1”</translation>
    </message>
    <message>
        <source>--participants takes a number from 1 to %1, not &apos;%2&apos;</source>
        <translation>--participants 应为 1 到 %1 之间的数，而不是“%2”</translation>
    </message>
    <message>
        <source>--protocol: %1</source>
        <translation>--protocol：%1</translation>
    </message>
    <message>
        <source>--protocol: &apos;%1&apos; is a counter-example for the Lab and never carries a payment</source>
        <translation>--protocol：“%1”是供实验室使用的反例，绝不承载支付</translation>
    </message>
    <message>
        <source>--faults takes a number from 0 to %1, not &apos;%2&apos;</source>
        <translation>--faults 应为 0 到 %1 之间的数，而不是“%2”</translation>
    </message>
    <message>
        <source>--role takes operator, support or trainer, not &apos;%1&apos;</source>
        <translation>--role 应为 operator、support 或 trainer，而不是“%1”</translation>
    </message>
    <message>
        <source>--theme takes light, dark or system, not &apos;%1&apos;</source>
        <translation>--theme 应为 light、dark 或 system，而不是“%1”</translation>
    </message>
    <message>
        <source>--language takes en, zh_CN or system, not &apos;%1&apos;</source>
        <translation>--language 应为 en、zh_CN 或 system，而不是“%1”</translation>
    </message>
    <message>
        <source>--environment takes sandbox, test, drill or production, not &apos;%1&apos;</source>
        <translation>--environment 应为 sandbox、test、drill 或 production，而不是“%1”</translation>
    </message>
    <message>
        <source>--connect and --data exclude each other: a running cluster has its own data</source>
        <translation>--connect 与 --data 不能同时使用：正在运行的集群有自己的数据</translation>
    </message>
    <message>
        <source>Watch a running cluster instead: HOST:PORT or unix:PATH (default: what INDOUBT_CONNECT names).</source>
        <translation>改为查看正在运行的集群：HOST:PORT 或 unix:PATH（默认：INDOUBT_CONNECT 指明的集群）。</translation>
    </message>
    <message>
        <source>Its token, readable by its owner only (default: what INDOUBT_TOKEN_FILE names).</source>
        <translation>其令牌，仅所有者可读（默认：INDOUBT_TOKEN_FILE 指明的文件）。</translation>
    </message>
    <message>
        <source>MB that the console may take, %1 or more, and a cluster of its own as much again; what is older than fits is read from disk when somebody looks at it.</source>
        <translation>控制台可占用的内存（MB），至少 %1，其自带的集群再占同样多；更早而放不下的内容，在有人查看时从磁盘读取。</translation>
    </message>
    <message>
        <source>--memory takes a number of megabytes from %1 to %2, not &apos;%3&apos;</source>
        <translation>--memory 需要 %1 到 %2 之间的兆字节数，而不是“%3”</translation>
    </message>
    <message>
        <source>Shows what is stuck in your own PostgreSQL and MariaDB servers.</source>
        <translation>显示您自己的 PostgreSQL 和 MariaDB 服务器中滞留的内容。</translation>
    </message>
</context>
<context>
    <name>Orders</name>
    <message>
        <source>No cluster answers</source>
        <translation>没有集群应答</translation>
    </message>
    <message>
        <source>No contact with the cluster</source>
        <translation>与集群没有联系</translation>
    </message>
    <message>
        <source>This is the past, read only</source>
        <translation>这是历史，只读</translation>
    </message>
</context>
<context>
    <name>Palette</name>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>More than %1; type on to narrow them</source>
        <translation>超过 %1 项；继续输入以缩小范围</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索……</translation>
    </message>
</context>
<context>
    <name>PaymentFile</name>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>not clear</source>
        <translation>不明确</translation>
    </message>
    <message>
        <source>not begun</source>
        <translation>未开始</translation>
    </message>
    <message>
        <source>paid before</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>on its day</source>
        <translation>到期日支付</translation>
    </message>
    <message>
        <source>paid now</source>
        <translation>立即支付</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>Refused: nothing moves</source>
        <translation>已拒绝：资金不动</translation>
    </message>
    <message>
        <source>Not clear yet</source>
        <translation>尚不明确</translation>
    </message>
    <message>
        <source>Suspected duplicates: not paid, unless you tick them</source>
        <translation>疑似重复：除非勾选，否则不支付</translation>
    </message>
    <message>
        <source>Not begun: stopped before</source>
        <translation>未开始：在此之前已停止</translation>
    </message>
    <message>
        <source>Paid before: not paid again</source>
        <translation>此前已支付：不再支付</translation>
    </message>
    <message>
        <source>Kept, and paid on their day</source>
        <translation>先保留，到期日支付</translation>
    </message>
    <message>
        <source>Kept until their day</source>
        <translation>保留至到期日</translation>
    </message>
    <message>
        <source>Paid now</source>
        <translation>立即支付</translation>
    </message>
    <message>
        <source>Paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>Pay %1 now, keep %2 until their day</source>
        <translation>立即支付 %1 笔，%2 笔保留至到期日</translation>
    </message>
    <message>
        <source>Pay %1 now, keep %2 until %3</source>
        <translation>立即支付 %1 笔，%2 笔保留至 %3</translation>
    </message>
    <message>
        <source>Keep %1 until their day</source>
        <translation>%1 笔保留至到期日</translation>
    </message>
    <message>
        <source>Keep %1 until %2</source>
        <translation>%1 笔保留至 %2</translation>
    </message>
    <message>
        <source>Pay %1 now</source>
        <translation>立即支付 %1 笔</translation>
    </message>
    <message>
        <source>1 suspected duplicate</source>
        <translation>1 笔疑似重复</translation>
    </message>
    <message>
        <source>%1 suspected duplicates</source>
        <translation>%1 笔疑似重复</translation>
    </message>
    <message>
        <source>Pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <comment>Pay 28 now, and 2 suspected duplicates</comment>
        <translation>%1，另加 %2</translation>
    </message>
    <message>
        <source>%1, open %2</source>
        <comment>Pay 28 now, open 2 accounts</comment>
        <translation>%1，开立%2</translation>
    </message>
    <message>
        <source>1 account</source>
        <translation> 1 个账户</translation>
    </message>
    <message>
        <source>%1 accounts</source>
        <translation> %1 个账户</translation>
    </message>
    <message>
        <source>Nothing to pay</source>
        <translation>没有可支付的</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>Pay 28 now: PRODUCTION Rhein</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>suspected</source>
        <translation>疑似重复</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>已保留</translation>
    </message>
    <message>
        <source>suspected duplicates</source>
        <translation>疑似重复</translation>
    </message>
    <message>
        <source>kept until their day</source>
        <translation>保留至到期日</translation>
    </message>
    <message>
        <source>paid on their day</source>
        <translation>到期日支付</translation>
    </message>
    <message>
        <source>Suspected duplicates: not paid</source>
        <translation>疑似重复：未支付</translation>
    </message>
    <message>
        <source>Try to pay %1</source>
        <translation>尝试支付 %1</translation>
    </message>
    <message>
        <source>%1, try %2 more</source>
        <comment>Pay 28 now, try 2 more</comment>
        <translation>%1，另尝试 %2 笔</translation>
    </message>
</context>
<context>
    <name>PaymentSource</name>
    <message>
        <source>Only the payments in the console&apos;s memory are included; others may match.</source>
        <translation>仅包含控制台内存中的支付；可能还有其他匹配项。</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>%1 waiting</source>
        <translation>%1 笔等待</translation>
    </message>
</context>
<context>
    <name>Reasons</name>
    <message>
        <source>rule %1</source>
        <translation>规则 %1</translation>
    </message>
</context>
<context>
    <name>Reports</name>
    <message>
        <source>en</source>
        <comment>the language of a page, as HTML names it</comment>
        <translation>zh-CN</translation>
    </message>
</context>
<context>
    <name>Rules</name>
    <message>
        <source>over %1 refused within %2</source>
        <translation>%2内超过 %1 被拒绝</translation>
    </message>
    <message>
        <source>over 1% took over %1 within %2</source>
        <translation>%2内超过 1% 的用时长于 %1</translation>
    </message>
    <message>
        <source>one open for over %1</source>
        <translation>有一笔未了结超过 %1</translation>
    </message>
    <message>
        <source>over %1 within %2</source>
        <translation>%2内超过 %1</translation>
    </message>
    <message>
        <source>over %1 payments within %2</source>
        <translation>%2内超过 %1 笔支付</translation>
    </message>
    <message>
        <source>Window</source>
        <translation>窗口</translation>
    </message>
    <message>
        <source>Desktop</source>
        <translation>桌面</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>Mail</source>
        <translation>邮件</translation>
    </message>
    <message>
        <source>The cluster of this window watches it, and ends with the window. One that indoubtd runs watches on.</source>
        <translation>此窗口的集群会监视，并随窗口一起结束。由 indoubtd 运行的集群会继续监视。</translation>
    </message>
    <message>
        <source>The cluster watches it, also while no window is open.</source>
        <translation>即使没有打开窗口，集群也会监视。</translation>
    </message>
</context>
<context>
    <name>Said</name>
    <message>
        <source>en</source>
        <translation>zh_CN</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>Scheduled</name>
    <message>
        <source>waits</source>
        <translation>等待中</translation>
    </message>
    <message>
        <source>begun</source>
        <comment>a payment that has waited for its day</comment>
        <translation>已开始</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>withdrawn</source>
        <translation>已撤回</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>Paid by two-phase commit, to show what it suffers from. This cluster&apos;s own protocol: %1.</source>
        <translation>以两阶段提交支付，以展示它的弱点。本集群自身的协议：%1。</translation>
    </message>
    <message>
        <source>Mara pays for a mended wheel:</source>
        <translation>Mara 支付修车轮的费用：</translation>
    </message>
    <message>
        <source>120.00 = 119.40 shop + 0.60 fee.</source>
        <translation>120.00 = 119.40 付给车行 + 0.60 手续费。</translation>
    </message>
    <message>
        <source>Pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Three YES on disk before one word of commit.</source>
        <translation>一个提交字样都还没有，三个 YES 已先落盘。</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Now a bad day.</source>
        <translation>现在是糟糕的一天。</translation>
    </message>
    <message>
        <source>Pay INV-2042, crash T after it decides, before it tells</source>
        <translation>支付 INV-2042，让 T 在决定之后、告知之前崩溃</translation>
    </message>
    <message>
        <source>Pay INV-2042</source>
        <translation>支付 INV-2042</translation>
    </message>
    <message>
        <source>Mara is on the phone.</source>
        <translation>Mara 打来电话。</translation>
    </message>
    <message>
        <source>What do you tell her?</source>
        <translation>您怎样答复她？</translation>
    </message>
    <message>
        <source>Restart T.</source>
        <translation>重启 T。</translation>
    </message>
    <message>
        <source>It had decided. Now all three know. Sums agree.</source>
        <translation>它已作出决定。现在三方都知道了。合计相符。</translation>
    </message>
    <message>
        <source>Restart T</source>
        <translation>重启 T</translation>
    </message>
    <message>
        <source>&quot;All is well, it has been paid.&quot;</source>
        <translation>“一切正常，已经付款。”</translation>
    </message>
    <message>
        <source>&quot;It did not work. Please pay again.&quot;</source>
        <translation>“没有成功，请重新支付。”</translation>
    </message>
    <message>
        <source>Not yet: no bank has booked anything. T decided, and told nobody.</source>
        <translation>还没有：没有任何银行入账。T 作了决定，却没有告诉任何人。</translation>
    </message>
    <message>
        <source>Nobody you can reach knows that. Every branch said YES; only T may have decided.</source>
        <translation>能联系到的人都不知道这一点。每个分支都答了 YES；只有 T 可能已作决定。</translation>
    </message>
    <message>
        <source>T&apos;s COMMIT is on its disk: the payment goes through when T is back, and she would pay twice.</source>
        <translation>T 的 COMMIT 已落盘：T 恢复后支付就会完成，她就会付两次款。</translation>
    </message>
    <message>
        <source>If T decided to commit, she pays twice. How long it has waited is not evidence.</source>
        <translation>如果 T 决定了提交，她就会付两次款。等了多久不是证据。</translation>
    </message>
    <message>
        <source>Right. The Desk says the same words, beside the evidence they rest on.</source>
        <translation>正确。处置台给出同样的话，旁边就是它所依据的证据。</translation>
    </message>
    <message>
        <source>A solid bar is a forced write.</source>
        <translation>实心竖条是一次强制写盘。</translation>
    </message>
</context>
<context>
    <name>TimeJump</name>
    <message>
        <source>Go to a time</source>
        <translation>转到某一时刻</translation>
    </message>
    <message>
        <source>The whole window shows that moment. 09:15, 18 Dec 09:15, 2026-12-18 09:15, or 20 min for so long ago.
The history goes back to %1.</source>
        <translation>整个窗口将显示该时刻。例如 09:15、18 Dec 09:15、2026-12-18 09:15，或用 20 min 表示多久之前。
历史可追溯到 %1。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no time. 09:15 is one, and 18 Dec 09:15.</source>
        <translation>“%1”不是时间。09:15 是，18 Dec 09:15 也是。</translation>
    </message>
</context>
<context>
    <name>Timeline</name>
    <message>
        <source>%1 again</source>
        <translation>%1（再次）</translation>
    </message>
    <message>
        <source>1 more lane above</source>
        <translation>上方还有 1 条泳道</translation>
    </message>
    <message>
        <source>%1 more lanes above</source>
        <translation>上方还有 %1 条泳道</translation>
    </message>
    <message>
        <source>1 more lane below</source>
        <translation>下方还有 1 条泳道</translation>
    </message>
    <message>
        <source>%1 more lanes below</source>
        <translation>下方还有 %1 条泳道</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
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
        <source>suspended %1</source>
        <translation>挂起 %1</translation>
    </message>
    <message>
        <source>%1 down %2</source>
        <translation>%1 宕机 %2</translation>
    </message>
    <message>
        <source>COMMIT</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source>ABORT</source>
        <translation>ABORT</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有应答</translation>
    </message>
    <message>
        <source>YES</source>
        <translation>YES</translation>
    </message>
    <message>
        <source>NO</source>
        <translation>NO</translation>
    </message>
    <message>
        <source>READ</source>
        <translation>READ</translation>
    </message>
    <message>
        <source>clock %1 behind</source>
        <translation>时钟慢 %1</translation>
    </message>
    <message>
        <source>clock %1 ahead</source>
        <translation>时钟快 %1</translation>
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
        <source>two-phase commit</source>
        <translation>两阶段提交</translation>
    </message>
    <message>
        <source>, cooperative termination</source>
        <translation>，协作终止</translation>
    </message>
    <message>
        <source>, cooperative termination off</source>
        <translation>，协作终止已关闭</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>自 %1</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>keeps the decisions</source>
        <translation>保存决定</translation>
    </message>
    <message>
        <source>has committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>has rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>has it prepared</source>
        <translation>已准备</translation>
    </message>
</context>
<context>
    <name>VoteTime</name>
    <message>
        <source>The coordinator gives up by itself when its time for votes runs out, and aborts.</source>
        <translation>收集投票的时限到期时，协调者会自行放弃并中止。</translation>
    </message>
    <message>
        <source>The coordinator gives up by itself %1 after a payment began, and aborts it.</source>
        <translation>支付开始 %1 后，协调者会自行放弃并将其中止。</translation>
    </message>
</context>
<context>
    <name>Wording</name>
    <message>
        <source>contradictory</source>
        <translation>自相矛盾</translation>
    </message>
    <message>
        <source>d MMM</source>
        <comment>a date as Qt writes it: 21 Nov</comment>
        <translation>M月d日</translation>
    </message>
    <message>
        <source>d MMM yyyy</source>
        <comment>a date as Qt writes it</comment>
        <translation>yyyy年M月d日</translation>
    </message>
    <message>
        <source>%1 local</source>
        <translation>%1 本地</translation>
    </message>
    <message>
        <source>past %1</source>
        <translation>已过 %1</translation>
    </message>
    <message>
        <source>%1, in %2 min</source>
        <translation>%1，还有 %2 分钟</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>历时 %1</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>not seen yet</source>
        <translation>尚未见到</translation>
    </message>
    <message>
        <source>.</source>
        <comment>ends a sentence</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>%1, compensated</source>
        <translation>%1，已补偿</translation>
    </message>
    <message>
        <source>forced both ways</source>
        <translation>双向强制</translation>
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
        <source>ended after %1</source>
        <translation>历时 %1 结束</translation>
    </message>
    <message>
        <source>decided</source>
        <translation>已决定</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk</name>
    <message>
        <source>Start %1 first: no branch that waits for this is up.</source>
        <translation>请先启动 %1：等待此决定的分支都未运行。</translation>
    </message>
    <message>
        <source>COMMIT</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source>ABORT</source>
        <translation>ABORT</translation>
    </message>
    <message>
        <source>Deliver %1 to 1 branch</source>
        <translation>把 %1 送达 1 个分支</translation>
    </message>
    <message>
        <source>ROLLBACK</source>
        <translation>ROLLBACK</translation>
    </message>
    <message>
        <source>Deliver %1 to %2 branches</source>
        <translation>把 %1 送达 %2 个分支</translation>
    </message>
    <message>
        <source>Undetermined</source>
        <translation>未定</translation>
    </message>
    <message>
        <source>Nobody we can reach knows, and both endings are possible. Every branch that answers said YES; only %1 may have decided. &lt;b&gt;How long it has waited is not evidence.&lt;/b&gt;</source>
        <translation>能联系到的各方都不知情，两种结局都有可能。每个应答的分支都答了 YES；只有 %1 可能已作决定。&lt;b&gt;等了多久不是证据。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>Ask %1 now</source>
        <translation>立即询问 %1</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Read %1&apos;s log</source>
        <translation>读取 %1 的日志</translation>
    </message>
    <message>
        <source>Tell me when %1 answers</source>
        <translation>%1 应答时通知我</translation>
    </message>
    <message>
        <source>What was forced is an operator&apos;s choice, no knowledge of the decision. </source>
        <translation>被强制的结果出自操作员的选择，并不说明决定为何。</translation>
    </message>
    <message>
        <source>Every branch in reach is prepared: it may neither commit nor roll back alone. </source>
        <translation>能联系到的每个分支都已准备：既不得自行提交，也不得自行回滚。</translation>
    </message>
    <message>
        <source>%1 decides COMMIT only after all YES, so it may have; it may as well have gone down before. No record in reach excludes either.</source>
        <translation>%1 只有在全部 YES 之后才决定 COMMIT，所以可能已作决定；也同样可能在此之前就宕机了。能取得的记录排除不了任何一种。</translation>
    </message>
    <message>
        <source> &lt;b&gt;%1 at stake.&lt;/b&gt;</source>
        <translation>&lt;b&gt;%1 有风险。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>%1 was forced at %2 against it: damage, recorded as soon as the decision reaches it.</source>
        <translation>有人在 %2 强制了 %1，与此相悖：这是差错，决定一到达该分支就会记录在案。</translation>
    </message>
    <message>
        <source> and </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The other branches cannot end any other way: passing it on to them is not forcing.</source>
        <translation>其余分支不可能有别的结局：把决定传达给它们不是强制。</translation>
    </message>
    <message>
        <source>This payment cannot end any other way. &lt;b&gt;Passing it on is not forcing.&lt;/b&gt;</source>
        <translation>这笔支付不可能有别的结局。&lt;b&gt;传达决定不是强制。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>A decision on disk is never taken back. Whoever asks the coordinator will be told the same.</source>
        <translation>已落盘的决定绝不收回。无论谁询问协调者，得到的答复都相同。</translation>
    </message>
    <message>
        <source>Without a decision on disk, or with a refusal there, the coordinator can only answer ABORT: presumed abort.</source>
        <translation>没有已落盘的决定，或已有落盘的拒绝，协调者就只能答复 ABORT：推定中止。</translation>
    </message>
    <message>
        <source>Show the record</source>
        <translation>显示该记录</translation>
    </message>
    <message>
        <source>Safe after one step</source>
        <translation>再做一步即安全</translation>
    </message>
    <message>
        <source>Abort at %1</source>
        <translation>在 %1 处中止</translation>
    </message>
    <message>
        <source>If %1 comes back without a decision, it rolls back as well.</source>
        <translation>如果 %1 恢复后没有决定，它同样会回滚。</translation>
    </message>
    <message>
        <source>No step is safe that can end the payment the other way.</source>
        <translation>凡是可能让支付以另一种方式结束的步骤，都不安全。</translation>
    </message>
    <message>
        <source>Tell me when it is settled</source>
        <translation>了结时通知我</translation>
    </message>
    <message>
        <source>Ask %1 to refuse</source>
        <translation>请 %1 拒绝</translation>
    </message>
    <message>
        <source>As long as one vote is missing and its branch refuses first, COMMIT can never be decided: it needs every YES.</source>
        <translation>只要还缺一票而该分支先行拒绝，就绝不可能决定 COMMIT：提交需要全部 YES。</translation>
    </message>
    <message>
        <source>The decision and every branch agree; readings of different times may be put together, for durable facts do not change.</source>
        <translation>决定与每个分支一致；不同时刻读到的内容可以合在一起看，因为已落盘的事实不会改变。</translation>
    </message>
    <message>
        <source>The decision is on disk and so is what was forced against it: neither is ever taken back. What one branch did is not what the others did.</source>
        <translation>决定已落盘，与之相悖的强制结果也已落盘：两者都绝不收回。有一个分支的做法与其他分支不同。</translation>
    </message>
    <message>
        <source>Damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>The decision is %1.</source>
        <translation>决定是 %1。</translation>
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
        <source>What was forced agrees with the decision: no damage. %1</source>
        <translation>被强制的结果与决定一致：没有差错。%1</translation>
    </message>
    <message>
        <source>Forget it when it has been compared.</source>
        <translation>核对之后请清除。</translation>
    </message>
    <message>
        <source>Every branch says committed. Nothing is left to do.</source>
        <translation>每个分支都报告已提交。无需再做什么。</translation>
    </message>
    <message>
        <source>No branch has booked anything. Nothing is on hold for this payment.</source>
        <translation>没有分支入账。这笔支付没有冻结款项。</translation>
    </message>
    <message>
        <source>Reason: %1.</source>
        <translation>理由：%1。</translation>
    </message>
    <message>
        <source>Forget the forced branch at %1</source>
        <translation>清除 %1 处被强制的分支</translation>
    </message>
    <message>
        <source>%1 has not heard the decision of %2 yet: forgetting now could hide damage.</source>
        <translation>%1 尚未得知 %2 的决定：现在清除可能掩盖差错。</translation>
    </message>
    <message>
        <source>%1 ask %2 again by themselves</source>
        <translation>%1 会自行再次询问 %2</translation>
    </message>
    <message>
        <source>%1 asks %2 again by itself</source>
        <translation>%1 会自行再次询问 %2</translation>
    </message>
    <message>
        <source>asked %1 so far, last</source>
        <translation>至今询问 %1，最近</translation>
    </message>
    <message>
        <source>once</source>
        <translation>1 次</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1 次</translation>
    </message>
    <message>
        <source>now</source>
        <translation>刚刚</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>%1 tells all as soon as it is back</source>
        <translation>%1 一恢复就会告知所有分支</translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>%1, record %2</source>
        <translation>%1，记录 %2</translation>
    </message>
    <message>
        <source>never</source>
        <translation>从未</translation>
    </message>
    <message>
        <source>cannot end any other way</source>
        <translation>不可能有别的结局</translation>
    </message>
    <message>
        <source>none: presumed abort</source>
        <translation>无：推定中止</translation>
    </message>
    <message>
        <source>every branch rolls back</source>
        <translation>每个分支都回滚</translation>
    </message>
    <message>
        <source>collects votes</source>
        <translation>正在收集投票</translation>
    </message>
    <message>
        <source>no decision</source>
        <translation>没有决定</translation>
    </message>
    <message>
        <source>may still decide either way</source>
        <translation>两种决定仍都可能</translation>
    </message>
    <message>
        <source>has ended it</source>
        <translation>已了结</translation>
    </message>
    <message>
        <source>END</source>
        <translation>END</translation>
    </message>
    <message>
        <source>every branch knows</source>
        <translation>每个分支都已知道</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有应答</translation>
    </message>
    <message>
        <source>not readable now</source>
        <translation>现在无法读取</translation>
    </message>
    <message>
        <source>may have decided</source>
        <translation>可能已作决定</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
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
        <source>HEURISTIC</source>
        <translation>HEURISTIC</translation>
    </message>
    <message>
        <source>PREPARED</source>
        <translation>PREPARED</translation>
    </message>
    <message>
        <source>committed</source>
        <translation>已提交</translation>
    </message>
    <message>
        <source>proves the decision</source>
        <translation>证明了决定</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已拒绝</translation>
    </message>
    <message>
        <source>REFUSED</source>
        <translation>REFUSED</translation>
    </message>
    <message>
        <source>REFUSED: %1</source>
        <translation>REFUSED：%1</translation>
    </message>
    <message>
        <source>no commit is possible</source>
        <translation>不可能提交</translation>
    </message>
    <message>
        <source>REFUSED, not on disk yet</source>
        <translation>REFUSED，尚未落盘</translation>
    </message>
    <message>
        <source>settles it once it is on disk</source>
        <translation>一旦落盘即成定局</translation>
    </message>
    <message>
        <source>may be lost with the node</source>
        <translation>可能随节点丢失</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>none needed</source>
        <translation>不需要</translation>
    </message>
    <message>
        <source>out of it</source>
        <translation>已退出</translation>
    </message>
    <message>
        <source>waits for a lock</source>
        <translation>等待锁</translation>
    </message>
    <message>
        <source>has not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Sum of the legs</source>
        <translation>分录合计</translation>
    </message>
    <message>
        <source>not booked</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>Nothing moved</source>
        <translation>没有资金变动</translation>
    </message>
    <message>
        <source>xid</source>
        <translation>xid</translation>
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
        <source>remark</source>
        <translation>附言</translation>
    </message>
    <message>
        <source>idempotency key</source>
        <translation>幂等键</translation>
    </message>
    <message>
        <source>made by</source>
        <translation>经办人</translation>
    </message>
    <message>
        <source>record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>refused: %1</source>
        <translation>已拒绝：%1</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>1 payment wants the lock on %1</source>
        <translation>1 笔支付等待 %1 的锁</translation>
    </message>
    <message>
        <source>%1 payments want the lock on %2</source>
        <translation>%1 笔支付等待 %2 的锁</translation>
    </message>
    <message>
        <source>lock since %1</source>
        <translation>自 %1 起加锁</translation>
    </message>
    <message>
        <source>1 payment waits</source>
        <translation>1 笔支付在等待</translation>
    </message>
    <message>
        <source>%1 payments wait</source>
        <translation>%1 笔支付在等待</translation>
    </message>
    <message>
        <source>fee %1</source>
        <translation>手续费 %1</translation>
    </message>
    <message>
        <source>check %1</source>
        <translation>核查 %1</translation>
    </message>
    <message>
        <source>xid %1</source>
        <translation>xid %1</translation>
    </message>
    <message>
        <source>e2e %1</source>
        <translation>端到端 %1</translation>
    </message>
    <message>
        <source>all agree, %1</source>
        <translation>全部一致，%1</translation>
    </message>
    <message>
        <source>Ended both ways</source>
        <translation>结局不一</translation>
    </message>
    <message>
        <source>If COMMIT is to stand:</source>
        <translation>如以 COMMIT 为准：</translation>
    </message>
    <message>
        <source>If ROLLBACK is to stand:</source>
        <translation>如以 ROLLBACK 为准：</translation>
    </message>
    <message>
        <source>A branch that has ended takes no order: whoever keeps the accounts has to put them right.</source>
        <translation>已结束的分支不再接受指令：须由管理账户的人更正。</translation>
    </message>
    <message>
        <source>1 branch</source>
        <translation>1 个分支</translation>
    </message>
    <message>
        <source>%1 branches</source>
        <translation>%1 个分支</translation>
    </message>
    <message>
        <source>damage at %1</source>
        <translation>%1有差错</translation>
    </message>
    <message>
        <source>Sum of the three legs</source>
        <translation>三笔分录合计</translation>
    </message>
    <message>
        <source>all agree, difference %1</source>
        <translation>全部一致，差额 %1</translation>
    </message>
    <message>
        <source>%1 rolled back against it: the sums agree and the payment is wrong at %2; damage cases open in your name</source>
        <translation>%1 已反向回滚：合计相符，但该支付在%2上有误；将以您的名义立差错案</translation>
    </message>
    <message>
        <source>%1 committed against it: the sums agree and the payment is wrong at %2; damage cases open in your name</source>
        <translation>%1 已反向提交：合计相符，但该支付在%2上有误；将以您的名义立差错案</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1、%2</translation>
    </message>
    <message>
        <source>%1 is credited</source>
        <translation>%1 已入账</translation>
    </message>
    <message>
        <source>%1 are credited</source>
        <translation>%1 已入账</translation>
    </message>
    <message>
        <source>%1 is debited</source>
        <translation>%1 已扣款</translation>
    </message>
    <message>
        <source>%1 are debited</source>
        <translation>%1 已扣款</translation>
    </message>
    <message>
        <source>%1 is not credited</source>
        <translation>%1 未入账</translation>
    </message>
    <message>
        <source>%1 are not credited</source>
        <translation>%1 未入账</translation>
    </message>
    <message>
        <source>%1 is not debited</source>
        <translation>%1 未扣款</translation>
    </message>
    <message>
        <source>%1 are not debited</source>
        <translation>%1 未扣款</translation>
    </message>
    <message>
        <source>%1 and %2: %3; a damage case opens in your name</source>
        <translation>%1，而 %2：%3；将以您的名义立差错案</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1: %2 is taken from %3, and its hold ends.</source>
        <translation>%1：从 %3 扣除 %2，并解除冻结。</translation>
    </message>
    <message>
        <source>%1: %2 is credited to %3.</source>
        <translation>%1：将 %2 记入 %3。</translation>
    </message>
    <message>
        <source>%1: the hold of %2 on %3 is released, nothing is taken.</source>
        <translation>%1：解除 %3 上 %2 的冻结，不扣款。</translation>
    </message>
    <message>
        <source>%1: %2 is not credited to %3.</source>
        <translation>%1：%2 不记入 %3。</translation>
    </message>
    <message>
        <source>%1 stays in doubt and will follow %2.</source>
        <translation>%1 仍然存疑，将遵从 %2。</translation>
    </message>
    <message>
        <source>%1 stay in doubt and will follow %2.</source>
        <translation>%1 仍然存疑，将遵从 %2。</translation>
    </message>
    <message>
        <source>Forced before: %1.</source>
        <translation>此前已强制：%1。</translation>
    </message>
    <message>
        <source>Done and checked: %1 of %2 branches say %3</source>
        <translation>已完成并核对：%2 个分支中有 %1 个%3</translation>
    </message>
    <message>
        <source>Done and checked: no branch has booked anything</source>
        <translation>已完成并核对：没有分支入账</translation>
    </message>
    <message>
        <source>Done and checked: the only branch says %1</source>
        <translation>已完成并核对：唯一的分支%1</translation>
    </message>
    <message>
        <source>, hold released</source>
        <translation>，冻结已解除</translation>
    </message>
    <message>
        <source>, but %1 still on hold</source>
        <translation>，但 %1 仍被冻结</translation>
    </message>
    <message>
        <source>, sums agree.</source>
        <translation>，合计相符。</translation>
    </message>
    <message>
        <source>, but the legs differ by %1.</source>
        <translation>，但分录相差 %1。</translation>
    </message>
    <message>
        <source>Carried out; checking the branches: %1 of %2.</source>
        <translation>已执行；正在核对各分支：%1 / %2。</translation>
    </message>
    <message>
        <source>%1 of %2.</source>
        <translation>%1 / %2。</translation>
    </message>
    <message>
        <source>%1 did not answer; the case stays open until it does.</source>
        <translation>%1 没有应答；在其应答之前，本案保持未结。</translation>
    </message>
    <message>
        <source>%1 has not followed yet; the case stays open.</source>
        <translation>%1 尚未跟上；本案保持未结。</translation>
    </message>
    <message>
        <source>Carried out; waiting for the record of %1.</source>
        <translation>已执行；正在等待 %1 的记录。</translation>
    </message>
    <message>
        <source>Done and checked: %1 holds %2 on disk (record %3)</source>
        <translation>已完成并核对：%1 的 %2 已落盘（记录 %3）</translation>
    </message>
    <message>
        <source>HEURISTIC COMMIT</source>
        <translation>HEURISTIC COMMIT</translation>
    </message>
    <message>
        <source>HEURISTIC ROLLBACK</source>
        <translation>HEURISTIC ROLLBACK</translation>
    </message>
    <message>
        <source>, hold released.</source>
        <translation>，冻结已解除。</translation>
    </message>
    <message>
        <source>, hold not released.</source>
        <translation>，冻结未解除。</translation>
    </message>
    <message>
        <source>It contradicts the decision: damage.</source>
        <translation>它与决定相悖：差错。</translation>
    </message>
    <message>
        <source>The decision of %1 is still unknown; the case stays open until they are compared.</source>
        <translation>%1 的决定仍然未知；在核对之前，本案保持未结。</translation>
    </message>
    <message>
        <source>Done and checked: %1 has forgotten it. The orders stay in the log.</source>
        <translation>已完成并核对：%1 已将其清除。相关指令保留在日志中。</translation>
    </message>
    <message>
        <source>Carried out; waiting for the record.</source>
        <translation>已执行；正在等待记录。</translation>
    </message>
    <message>
        <source>Done and checked: %1 has refused, on disk. No commit is possible any more.</source>
        <translation>已完成并核对：%1 已拒绝，并已落盘。不再可能提交。</translation>
    </message>
    <message>
        <source>%1 had voted YES meanwhile. Nothing has changed; look again.</source>
        <translation>%1 在此期间已投 YES。一切不变；请再看一次。</translation>
    </message>
    <message>
        <source>%1 was asked and has not decided yet. Nothing has changed.</source>
        <translation>已询问 %1，它尚未决定。一切不变。</translation>
    </message>
    <message>
        <source>%1 was asked and did not answer. Nothing has changed; nothing was forced.</source>
        <translation>已询问 %1，它没有应答。一切不变；没有任何强制。</translation>
    </message>
    <message>
        <source>Asked; waiting for an answer.</source>
        <translation>已询问；正在等待应答。</translation>
    </message>
    <message>
        <source>Written down.</source>
        <translation>已记录。</translation>
    </message>
    <message>
        <source>Forced both ways</source>
        <translation>被强制为两种结局</translation>
    </message>
    <message>
        <source>%1 has booked %2.</source>
        <translation>%1 已入账 %2。</translation>
    </message>
    <message>
        <source>%1 has not booked %2.</source>
        <translation>%1 未入账 %2。</translation>
    </message>
    <message>
        <source>Whoever decides what stands says so in a terminal, for each branch that did the other: indoubtctl tx resolve. What it did is damage then, and can be compensated here.</source>
        <translation>由人决定以哪种结局为准，并在终端中对每个做法相反的分支说明：indoubtctl tx resolve。该分支所做的随即成为差错，可在此补偿。</translation>
    </message>
    <message>
        <source>A coordinator without a record proves an abort only if its log is whole. What its customer was told may say how it was decided.</source>
        <translation>只有日志完整时，协调者没有记录才能证明已中止。告诉客户的内容或许能说明当时的决定。</translation>
    </message>
    <message>
        <source>a person&apos;s decision, the same at every branch</source>
        <translation>由人作出决定，每个分支都一样</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>记录已丢失</translation>
    </message>
    <message>
        <source>will never know</source>
        <translation>再也无法得知</translation>
    </message>
    <message>
        <source>Ask again now</source>
        <translation>立即再次询问</translation>
    </message>
    <message>
        <source>With this protocol %1 does not decide alone: a majority does. Those out of reach may be one, and may have ended it either way.</source>
        <translation>在此协议中 %1 不单独决定，而由多数决定。联系不到的各方可能构成多数，并可能已以任一方式了结。</translation>
    </message>
    <message>
        <source>It cannot be undone, only compensated, once the decision is there.</source>
        <translation>无法撤销，只能在决定到达之后补偿。</translation>
    </message>
    <message>
        <source>With this protocol a majority decides, also without %1. Two majorities always share a member, so they never end it differently.</source>
        <translation>在此协议中由多数决定，没有 %1 也可以。任意两个多数总有共同成员，因此绝不会有不同的了结。</translation>
    </message>
    <message>
        <source>%1 has %2.</source>
        <translation>%1 %2。</translation>
    </message>
    <message>
        <source>Damage compensated</source>
        <translation>差错已补偿</translation>
    </message>
    <message>
        <source>What was forced contradicted the decision, with %1 at stake. Every account now says what was decided.</source>
        <translation>被强制的结果曾与决定相悖，%1 有风险。现在每个账户都与决定一致。</translation>
    </message>
    <message>
        <source>By %1: %2.</source>
        <translation>由 %1：%2。</translation>
    </message>
    <message>
        <source>A forced outcome contradicts the decision. %1 at stake.</source>
        <translation>有强制结果与决定相悖。%1 有风险。</translation>
    </message>
    <message>
        <source>It cannot be undone, only compensated: by booking there what was decided.</source>
        <translation>无法撤销，只能补偿：在那里按决定入账。</translation>
    </message>
    <message>
        <source>Compensate at %1...</source>
        <translation>在 %1 补偿……</translation>
    </message>
    <message>
        <source>cannot tell</source>
        <translation>无法判断</translation>
    </message>
    <message>
        <source>does not decide alone</source>
        <translation>不单独决定</translation>
    </message>
    <message>
        <source>pain.002 status</source>
        <translation>pain.002 状态</translation>
    </message>
    <message>
        <source>%1 has not booked it; the damage there stays open.</source>
        <translation>%1 没有入账；那里的差错仍未了结。</translation>
    </message>
    <message>
        <source>It was forgotten and can no longer be compensated here. Whether it was made good elsewhere is not known here.</source>
        <translation>它已被清除，在这里不能再补偿。是否已在别处纠正，这里并不知道。</translation>
    </message>
    <message>
        <source>%1 at stake</source>
        <translation>涉及 %1</translation>
    </message>
    <message>
        <source>What was forced is all that there is. Forgetting it takes it off the lists; the log keeps it.</source>
        <translation>被强制的结果就是全部。清除会将其从列表中移除；日志会保留它。</translation>
    </message>
    <message>
        <source>Also open for this customer:</source>
        <translation>该客户还有未了结的支付：</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 笔</translation>
    </message>
    <message>
        <source>Over</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Out of reach</source>
        <translation>无法联系</translation>
    </message>
    <message>
        <source>Claimed</source>
        <translation>已认领</translation>
    </message>
    <message>
        <source>One by one</source>
        <translation>须单独查看</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Commit %1</source>
        <translation>提交 %1 笔</translation>
    </message>
    <message>
        <source>Roll back %1</source>
        <translation>回滚 %1 笔</translation>
    </message>
    <message>
        <source>Ask %1 to refuse %2</source>
        <translation>请 %1 拒绝 %2 笔</translation>
    </message>
    <message>
        <source>Ask again about %1</source>
        <translation>就 %1 笔再次询问</translation>
    </message>
    <message>
        <source>%1 of %2 done.</source>
        <translation>%2 笔中已完成 %1 笔。</translation>
    </message>
    <message>
        <source>There was nothing to do.</source>
        <translation>没有需要处理的支付。</translation>
    </message>
    <message>
        <source>%1 left out: %2</source>
        <translation>%1 笔未处理：%2</translation>
    </message>
    <message>
        <source>Only the cluster&apos;s logs still know them.</source>
        <translation>只有集群的日志还记录着它们。</translation>
    </message>
    <message>
        <source>signed off by %1: %2</source>
        <translation>由 %1 签字确认：%2</translation>
    </message>
    <message>
        <source>the request has lapsed</source>
        <translation>请求已失效</translation>
    </message>
    <message>
        <source>Not carried out. %1</source>
        <translation>没有执行。%1</translation>
    </message>
    <message>
        <source>Both endings are possible. &lt;b&gt;How long it has waited is not evidence.&lt;/b&gt;</source>
        <translation>两种结局都有可能。&lt;b&gt;等了多久不是证据。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>Look again %1.</source>
        <translation>%1 再次查看。</translation>
    </message>
    <message>
        <source>Abort %1 at the coordinator</source>
        <translation>在协调者处中止 %1 笔</translation>
    </message>
    <message>
        <source>1 had ended before.</source>
        <translation>1 笔此前已结束。</translation>
    </message>
    <message>
        <source>%1 had ended before.</source>
        <translation>%1 笔此前已结束。</translation>
    </message>
    <message>
        <source>No COMMIT as the accounts stand: it needs the YES of %1, where the account has too little money.</source>
        <translation>按现在的账户余额无法 COMMIT：它需要 %1 的 YES，而那里的账户资金不足。</translation>
    </message>
    <message>
        <source>COMMIT still needs the YES of %1: a refusal there means ROLLBACK.</source>
        <translation>COMMIT 还需要 %1 的 YES：那里若拒绝，就会 ROLLBACK。</translation>
    </message>
    <message>
        <source>needs the YES of %1</source>
        <translation>需要 %1 的 YES</translation>
    </message>
    <message>
        <source>%1 cannot say YES</source>
        <translation>%1 无法答 YES</translation>
    </message>
    <message>
        <source>1 had ended by itself: aborted.</source>
        <translation>1 笔已自行结束：已中止。</translation>
    </message>
    <message>
        <source>%1 had ended by themselves: aborted.</source>
        <translation>%1 笔已自行结束：已中止。</translation>
    </message>
    <message>
        <source>1 had ended by itself: committed.</source>
        <translation>1 笔已自行结束：已提交。</translation>
    </message>
    <message>
        <source>%1 had ended by themselves: committed.</source>
        <translation>%1 笔已自行结束：已提交。</translation>
    </message>
    <message>
        <source>ended by itself</source>
        <translation>已自行结束</translation>
    </message>
    <message>
        <source>What was forced at %1 is damage if it was decided the other way.</source>
        <translation>如果决定与之相反，在 %1 被强制的结果就是差错。</translation>
    </message>
    <message>
        <source>COMMIT at %1</source>
        <translation>在 %1 COMMIT</translation>
    </message>
    <message>
        <source>ROLLBACK at %1</source>
        <translation>在 %1 ROLLBACK</translation>
    </message>
    <message>
        <source>Nothing can be done about all of them together.</source>
        <translation>无法对它们一并处理。</translation>
    </message>
    <message>
        <source>Each of them has had its order. The evidence says what is still under way.</source>
        <translation>每一笔都已收到指令。证据中写明哪些仍在进行。</translation>
    </message>
    <message>
        <source>1 is over.</source>
        <translation>1 笔已结束。</translation>
    </message>
    <message>
        <source>%1 are over.</source>
        <translation>%1 笔已结束。</translation>
    </message>
    <message>
        <source>1 has had its order.</source>
        <translation>1 笔已收到指令。</translation>
    </message>
    <message>
        <source>%1 have had their order.</source>
        <translation>%1 笔已收到指令。</translation>
    </message>
    <message>
        <source>1 is left out, with the reason beside it.</source>
        <translation>1 笔不在其中，原因列在旁边。</translation>
    </message>
    <message>
        <source>%1 are left out, with the reason beside it.</source>
        <translation>%1 笔不在其中，原因列在旁边。</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Resume %1 first: no branch that waits for this can hear it.</source>
        <translation>请先恢复 %1：等待此结果的分支都听不到。</translation>
    </message>
    <message>
        <source>Done and checked: what a branch had booked is booked back</source>
        <translation>已完成并核对：分支记过的账已冲回</translation>
    </message>
    <message>
        <source>%1 was down before this payment began. So it has not voted, and without its YES nobody commits. It can be ended as soon as %2 is back.</source>
        <translation>这笔支付开始之前，%1 就已宕机，所以它没有投票；没有它的 YES，谁也不会提交。%2 一恢复，就可以了结这笔支付。</translation>
    </message>
    <message>
        <source>%1 was suspended before this payment began. So it has not voted, and without its YES nobody commits. It can be ended as soon as %2 is back.</source>
        <translation>这笔支付开始之前，%1 就已挂起，所以它没有投票；没有它的 YES，谁也不会提交。%2 一恢复，就可以了结这笔支付。</translation>
    </message>
    <message>
        <source>%1 gives up by itself, and aborts</source>
        <translation>%1 会自行放弃并中止</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>还有 %1</translation>
    </message>
    <message>
        <source>Read its decisions...</source>
        <translation>读取它的决定...</translation>
    </message>
    <message>
        <source>Commit it...</source>
        <translation>提交...</translation>
    </message>
    <message>
        <source>Roll it back...</source>
        <translation>回滚...</translation>
    </message>
    <message>
        <source>cannot be asked</source>
        <translation>无法询问</translation>
    </message>
    <message>
        <source>its log decides</source>
        <translation>以它的日志为准</translation>
    </message>
    <message>
        <source>its manager&apos;s name for it</source>
        <translation>管理器所用的名称</translation>
    </message>
    <message>
        <source>its decision is kept</source>
        <translation>决定保存于</translation>
    </message>
    <message>
        <source>prepared at %1</source>
        <translation>已在 %1 准备</translation>
    </message>
    <message>
        <source>%1 at 1 server</source>
        <translation>在 1 台服务器上 %1</translation>
    </message>
    <message>
        <source>%1 at %2 servers</source>
        <translation>在 %2 台服务器上 %1</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 没有应答。</translation>
    </message>
    <message>
        <source>It is prepared: each server keeps it, also over a restart, until somebody says how it ends. How long it has waited is not evidence.</source>
        <translation>它已准备：每台服务器都会保留它，重启后也一样，直到有人说明它如何结束。等了多久不是证据。</translation>
    </message>
    <message>
        <source>A manager writes COMMIT down before it tells any server. One that still runs may be about to.</source>
        <translation>管理器先写下 COMMIT，再告知服务器。仍在运行的管理器可能正要这样做。</translation>
    </message>
    <message>
        <source>What is decided is on disk and never taken back. All servers have to end it the same way.</source>
        <translation>已决定的内容已落盘，绝不收回。所有服务器都必须以同样的方式结束它。</translation>
    </message>
    <message>
        <source>The data at %1 is right again</source>
        <translation>%1 上的数据已更正</translation>
    </message>
    <message>
        <source>What a server has ended stays so. This list keeps it until somebody says that its data was put right.</source>
        <translation>服务器已结束的不会改变。在有人说明数据已更正之前，它一直留在此列表中。</translation>
    </message>
    <message>
        <source>Each server was asked again afterwards, and has it prepared no longer.</source>
        <translation>之后又询问了每台服务器，它已不再处于已准备状态。</translation>
    </message>
    <message>
        <source>Ended both ways, put right</source>
        <translation>结局相反，已更正</translation>
    </message>
    <message>
        <source>The decision is COMMIT, and %1 had rolled back.</source>
        <translation>决定为 COMMIT，而 %1 已回滚。</translation>
    </message>
    <message>
        <source>The decision is ROLLBACK, and %1 had committed.</source>
        <translation>决定为 ROLLBACK，而 %1 已提交。</translation>
    </message>
    <message>
        <source>Its data is right again.</source>
        <translation>其数据现已更正。</translation>
    </message>
    <message>
        <source>Written down: the data at %1 is right again.</source>
        <translation>已记录：%1 上的数据已更正。</translation>
    </message>
    <message>
        <source>No server has it prepared any longer. How it ended at %1 is what a person has said, with the reason above.</source>
        <translation>已没有服务器处于准备状态。它在 %1 如何结束，是由人说明的，理由见上。</translation>
    </message>
    <message>
        <source>most likely ROLLBACK</source>
        <translation>很可能是 ROLLBACK</translation>
    </message>
    <message>
        <source>its log</source>
        <translation>它的日志</translation>
    </message>
    <message>
        <source>reason code</source>
        <translation>原因代码</translation>
    </message>
    <message>
        <source>If an account has already spent that money, first grant it an overdraft or pay money in.</source>
        <translation>如果账户已花掉这笔钱，请先为其设置透支额度或存入资金。</translation>
    </message>
    <message>
        <source>If it has voted in the meantime, nothing changes.</source>
        <translation>如果它在此期间已经投票，则不会有任何改变。</translation>
    </message>
    <message>
        <source>Finished earlier; nothing is left to do.</source>
        <translation>此前已结束，无需处理。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::AbortDialog</name>
    <message>
        <source>Abort at the coordinator</source>
        <translation>在协调者处中止</translation>
    </message>
    <message>
        <source>The coordinator still collects votes for %1. It decides ABORT itself; every branch follows, nothing is forced and no money moves.</source>
        <translation>协调者仍在为 %1 收集投票。由它自己决定 ABORT；每个分支都会遵从，没有任何强制，也没有资金移动。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>中止</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::AdvicePane</name>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>Select a payment: its evidence, what may safely be done, and what to tell the customer stand here.</source>
        <translation>请选择一笔支付：这里显示它的证据、可以安全地做什么，以及怎样告知客户。</translation>
    </message>
    <message>
        <source>RESTS ON</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>Why this verdict</source>
        <translation>为何得出此结论</translation>
    </message>
    <message>
        <source>NEXT</source>
        <translation>接下来</translation>
    </message>
    <message>
        <source>Force an outcome...</source>
        <translation>强制结果……</translation>
    </message>
    <message>
        <source>TELL THE CUSTOMER</source>
        <translation>告知客户</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy the words for the customer</source>
        <translation>复制给客户的答复</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>已复制。</translation>
    </message>
    <message>
        <source>The past, as of %1: read only. Nothing here can be acted on.</source>
        <translation>截至 %1 的历史：只读。在这里不能执行任何操作。</translation>
    </message>
    <message>
        <source>As of %1; no cluster is connected, nothing here can be acted on.</source>
        <translation>截至 %1；没有连接集群，在这里不能执行任何操作。</translation>
    </message>
    <message>
        <source>As of %1; the cluster does not answer, nothing here can be acted on.</source>
        <translation>截至 %1；集群没有应答，在这里不能执行任何操作。</translation>
    </message>
    <message>
        <source>TO TELL THEN</source>
        <translation>当时的答复</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>读取于 %1</translation>
    </message>
    <message>
        <source>&lt;span style=&apos;color:%1&apos;&gt;Would settle it:&lt;/span&gt; %2</source>
        <translation>&lt;span style=&apos;color:%1&apos;&gt;可以定论的是：&lt;/span&gt;%2</translation>
    </message>
    <message>
        <source>Decide for one branch without the coordinator</source>
        <translation>不经协调者，替一个分支作决定</translation>
    </message>
    <message>
        <source>The outcome is proved: deliver it</source>
        <translation>结果已有证明：请送达</translation>
    </message>
    <message>
        <source>No branch within reach is prepared</source>
        <translation>能联系到的分支中没有已准备的</translation>
    </message>
    <message>
        <source>%1, record %2</source>
        <translation>%1，记录 %2</translation>
    </message>
    <message>
        <source>Not used: ages, retries, trace.</source>
        <translation>不采用：时长、重试次数、跟踪。</translation>
    </message>
    <message>
        <source>Less</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>为何</translation>
    </message>
    <message>
        <source>Show its events</source>
        <translation>显示其事件</translation>
    </message>
    <message>
        <source>Reading %1&apos;s log ...</source>
        <translation>正在读取 %1 的日志……</translation>
    </message>
    <message>
        <source>read the log of %1</source>
        <translation>读取 %1 的日志</translation>
    </message>
    <message>
        <source>%1&apos;s log cannot be read now: %2. What is on its disk nobody can tell until then.</source>
        <translation>现在无法读取 %1 的日志：%2。在此之前，谁也说不出它的磁盘上有什么。</translation>
    </message>
    <message>
        <source>%1&apos;s log, read up to record %2: </source>
        <translation>%1 的日志，已读到记录 %2：</translation>
    </message>
    <message>
        <source>it holds no decision about this payment.</source>
        <translation>其中没有关于这笔支付的决定。</translation>
    </message>
    <message>
        <source>record %1 is %2.</source>
        <translation>记录 %1 是 %2。</translation>
    </message>
    <message>
        <source>COMMIT</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source>ABORT</source>
        <translation>ABORT</translation>
    </message>
    <message>
        <source>You will be told</source>
        <translation>届时会通知您</translation>
    </message>
    <message>
        <source>%1 ...</source>
        <translation>%1……</translation>
    </message>
    <message>
        <source>Abort at the coordinator</source>
        <translation>在协调者处中止</translation>
    </message>
    <message>
        <source>Force ROLLBACK at %1...</source>
        <translation>在 %1 强制 ROLLBACK……</translation>
    </message>
    <message>
        <source>Force COMMIT at %1...</source>
        <translation>在 %1 强制 COMMIT……</translation>
    </message>
    <message>
        <source>Compensate at %1</source>
        <translation>在 %1 补偿</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>What else is open for this customer</source>
        <translation>该客户其他未了结的支付</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>Approve the request to force an outcome</source>
        <translation>批准强制结果的请求</translation>
    </message>
    <message>
        <source>Decline or withdraw the request to force an outcome</source>
        <translation>拒绝或撤回强制结果的请求</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>its outcome is known</source>
        <translation>其结果已知</translation>
    </message>
    <message>
        <source>Commit it</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Roll it back</source>
        <translation>回滚</translation>
    </message>
    <message>
        <source>Not resolved at %1 (%2).</source>
        <translation>在 %1 上未处理（%2）。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::AnswerDialog</name>
    <message>
        <source>Approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>Withdraw</source>
        <translation>撤回</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>拒绝</translation>
    </message>
    <message>
        <source>The evidence is read again before anything is forced. Your name will stand beside theirs.</source>
        <translation>强制执行前会重新读取证据。您的姓名将与对方的姓名并列。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>暂不</translation>
    </message>
    <message>
        <source>Not possible any more: another request has taken its place. Close this and read that one.</source>
        <translation>已无法执行：它已被另一个请求取代。请关闭此窗口并查看新的请求。</translation>
    </message>
    <message>
        <source>%1 has approved it already.</source>
        <translation>%1 已批准。</translation>
    </message>
    <message>
        <source>%1 has declined it already.</source>
        <translation>%1 已拒绝。</translation>
    </message>
    <message>
        <source>It has lapsed. Since then: %1.</source>
        <translation>请求已失效。此后：%1。</translation>
    </message>
    <message>
        <source>%1 has withdrawn it.</source>
        <translation>%1 已撤回请求。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CasePane</name>
    <message>
        <source>ROLLBACK</source>
        <translation>ROLLBACK</translation>
    </message>
    <message>
        <source>COMMIT</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source>No payment is selected.</source>
        <translation>没有选中支付。</translation>
    </message>
    <message>
        <source>Choose one from a queue at the left, or press Ctrl+K and type the customer&apos;s reference, the tail of an IBAN or the amount.</source>
        <translation>请从左侧队列中选择一笔，或按 Ctrl+K 并输入客户的参考号、IBAN 末几位或金额。</translation>
    </message>
    <message>
        <source>Claim</source>
        <translation>认领</translation>
    </message>
    <message>
        <source>Claimed: others see that you work on it.</source>
        <translation>已认领：其他人会看到您正在处理。</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Write a note on this payment</source>
        <translation>给这笔支付写备注</translation>
    </message>
    <message>
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>Ticket text copied.</source>
        <translation>已复制工单文本。</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>says</source>
        <translation>自述</translation>
    </message>
    <message>
        <source>record on disk</source>
        <translation>落盘记录</translation>
    </message>
    <message>
        <source>means</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>read</source>
        <translation>读取</translation>
    </message>
    <message>
        <source>Evidence per node</source>
        <translation>各节点的证据</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>leg</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>this payment</source>
        <translation>本笔支付</translation>
    </message>
    <message>
        <source>booked</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>Money of this payment</source>
        <translation>这笔支付的资金</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>Events of this payment</source>
        <translation>这笔支付的事件</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>References of this payment</source>
        <translation>这笔支付的参考信息</translation>
    </message>
    <message>
        <source>who</source>
        <translation>人员</translation>
    </message>
    <message>
        <source>order</source>
        <comment>an operator&apos;s</comment>
        <translation>指令</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Orders for this payment</source>
        <translation>对这笔支付的指令</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>durable facts only</source>
        <translation>只含已落盘的事实</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>References</source>
        <translation>参考信息</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>What to show of this payment</source>
        <translation>显示这笔支付的哪些内容</translation>
    </message>
    <message>
        <source>Read again</source>
        <translation>重新读取</translation>
    </message>
    <message>
        <source>booked balance</source>
        <translation>账面余额</translation>
    </message>
    <message>
        <source>now</source>
        <comment>a balance</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>Balances after each decision</source>
        <translation>各种决定之后的余额</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>假设</translation>
    </message>
    <message>
        <source>a preview, nothing is sent</source>
        <translation>仅为预览，不发送任何内容</translation>
    </message>
    <message>
        <source>Events %1</source>
        <translation>事件 %1</translation>
    </message>
    <message>
        <source>History %1</source>
        <translation>历史 %1</translation>
    </message>
    <message>
        <source>read again</source>
        <translation>重新读取</translation>
    </message>
    <message>
        <source>Read again: unchanged.</source>
        <translation>已重新读取：没有变化。</translation>
    </message>
    <message>
        <source>Read again: it has changed to %1.</source>
        <translation>已重新读取：已变为%1。</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>forced: %1</source>
        <translation>已强制：%1</translation>
    </message>
    <message>
        <source>due %1</source>
        <translation>到期 %1</translation>
    </message>
    <message>
        <source>%1 on hold</source>
        <translation>冻结 %1</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1 笔等待</translation>
    </message>
    <message>
        <source>1 payment waits behind it</source>
        <translation>有 1 笔支付在其后等待</translation>
    </message>
    <message>
        <source>%1 payments wait behind it</source>
        <translation>有 %1 笔支付在其后等待</translation>
    </message>
    <message>
        <source>xid %1</source>
        <translation>xid %1</translation>
    </message>
    <message>
        <source>claimed by you</source>
        <translation>由您认领</translation>
    </message>
    <message>
        <source>claimed by %1</source>
        <translation>由 %1 认领</translation>
    </message>
    <message>
        <source>Tells everybody who opens it that you work on it</source>
        <translation>让打开它的每个人都知道您正在处理</translation>
    </message>
    <message>
        <source>Claim this payment</source>
        <translation>认领这笔支付</translation>
    </message>
    <message>
        <source>Asks every node that answers for what it holds of this payment now</source>
        <translation>现在向每个应答的节点询问它对这笔支付所持有的内容</translation>
    </message>
    <message>
        <source>A remark for whoever opens the case next; it stays in the log</source>
        <translation>留给下一个打开本案的人的留言；它保留在日志中</translation>
    </message>
    <message>
        <source>The note is in the log, under History.</source>
        <translation>备注已写入日志，见“历史”。</translation>
    </message>
    <message>
        <source>Not recorded. %1</source>
        <translation>没有记录。%1</translation>
    </message>
    <message>
        <source>Wait for %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>ROLLBACK at %1</source>
        <translation>在 %1 ROLLBACK</translation>
    </message>
    <message>
        <source>COMMIT at %1</source>
        <translation>在 %1 COMMIT</translation>
    </message>
    <message>
        <source>What to preview</source>
        <translation>预览什么</translation>
    </message>
    <message>
        <source>booked balance, %1</source>
        <translation>账面余额，%1</translation>
    </message>
    <message>
        <source>then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>after COMMIT</source>
        <translation>COMMIT 之后</translation>
    </message>
    <message>
        <source>if %1 decided COMMIT</source>
        <translation>如果 %1 决定 COMMIT</translation>
    </message>
    <message>
        <source>after ROLLBACK</source>
        <translation>ROLLBACK 之后</translation>
    </message>
    <message>
        <source>if %1 decided ROLLBACK</source>
        <translation>如果 %1 决定 ROLLBACK</translation>
    </message>
    <message>
        <source>Not every account of this payment is known here; the preview is not complete.</source>
        <translation>这里并不知道这笔支付的所有账户；预览不完整。</translation>
    </message>
    <message>
        <source>No commit is possible: an account is kept in another currency and refuses its leg.</source>
        <translation>不可能提交：有一个账户使用另一币种，会拒绝其分录。</translation>
    </message>
    <message>
        <source>The outcome is proved: this is where every account will stand once all branches know.</source>
        <translation>结果已有证明：所有分支得知之后，各账户的余额即如此。</translation>
    </message>
    <message>
        <source>Waiting forces nothing more. If %1 decided %2, what was forced already contradicts it.</source>
        <translation>等待不会再强制任何事。如果 %1 决定了 %2，已强制的结果就与之矛盾。</translation>
    </message>
    <message>
        <source>Waiting forces nothing: whatever %1 decided, all branches will agree.</source>
        <translation>等待不强制任何结果：无论 %1 作了什么决定，所有分支都会一致。</translation>
    </message>
    <message>
        <source>All branches agree either way.</source>
        <translation>无论哪种情况，所有分支都一致。</translation>
    </message>
    <message>
        <source>If %1 decided COMMIT, %2.</source>
        <translation>如果 %1 决定了 COMMIT，%2。</translation>
    </message>
    <message>
        <source>If %1 decided ROLLBACK, %2.</source>
        <translation>如果 %1 决定了 ROLLBACK，%2。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>released by %1</source>
        <translation>由 %1 取消认领</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>取消认领</translation>
    </message>
    <message>
        <source>Take over</source>
        <translation>接手</translation>
    </message>
    <message>
        <source>Tells everybody who opens it that you no longer work on it</source>
        <translation>让打开它的每个人看到您不再处理它</translation>
    </message>
    <message>
        <source>Release this payment</source>
        <translation>取消认领这笔支付</translation>
    </message>
    <message>
        <source>Take this payment over</source>
        <translation>接手这笔支付</translation>
    </message>
    <message>
        <source>Released: others see that it is free.</source>
        <translation>已取消认领：其他人会看到它无人处理。</translation>
    </message>
    <message>
        <source>Not recorded. It has been released since.</source>
        <translation>未记录。它已被取消认领。</translation>
    </message>
    <message>
        <source>Not recorded. %1 has claimed it since.</source>
        <translation>未记录。%1 已认领它。</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Report of this payment</source>
        <translation>这笔支付的报告</translation>
    </message>
    <message>
        <source>All that a colleague needs to go on with it: to read, print, save or send</source>
        <translation>供同事接手所需的全部内容：可阅读、打印、保存或发送</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>nobody has claimed it</source>
        <translation>无人认领</translation>
    </message>
    <message>
        <source>you have claimed it</source>
        <translation>您已认领</translation>
    </message>
    <message>
        <source>%1 has claimed it</source>
        <translation>%1 已认领</translation>
    </message>
    <message>
        <source>look again %1</source>
        <translation>%1 再次查看</translation>
    </message>
    <message>
        <source>a remark for whoever has it next</source>
        <translation>给下一位处理人的留言</translation>
    </message>
    <message>
        <source>At the servers</source>
        <translation>服务器上</translation>
    </message>
    <message>
        <source>Read again: still %1.</source>
        <translation>已重新读取：仍为 %1。</translation>
    </message>
    <message>
        <source>decided, not carried out</source>
        <translation>已决定，未执行</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CausesBox</name>
    <message>
        <source>As of %1 nothing was stuck.</source>
        <translation>截至 %1 没有滞留。</translation>
    </message>
    <message>
        <source>Nothing was stuck.</source>
        <translation>当时没有滞留。</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留。</translation>
    </message>
    <message>
        <source>Oldest in doubt: %1.</source>
        <translation>存疑最久：%1。</translation>
    </message>
    <message>
        <source>Nothing was in doubt.</source>
        <translation>当时没有存疑。</translation>
    </message>
    <message>
        <source>Nothing is in doubt.</source>
        <translation>没有存疑。</translation>
    </message>
    <message>
        <source>%1 more causes...</source>
        <translation>另有 %1 个原因…</translation>
    </message>
    <message>
        <source>Causes: choose one to see its payments together</source>
        <translation>原因：选择一个，一并查看其支付</translation>
    </message>
    <message>
        <source>nothing waits</source>
        <translation>没有支付在等待</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a cause, and how much waits for it</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Over</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Nothing is to be done.</source>
        <translation>无需任何操作。</translation>
    </message>
    <message>
        <source>%1 causes that are over...</source>
        <translation>%1 个已结束的原因…</translation>
    </message>
    <message>
        <source>1 more cause...</source>
        <translation>另有 1 个原因…</translation>
    </message>
    <message>
        <source>others wait by now</source>
        <translation>现在有别的支付在等待</translation>
    </message>
    <message>
        <source>The line below says for what.</source>
        <translation>下面一行说明在等什么。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CompensateDialog</name>
    <message>
        <source>Compensate the damage at %1</source>
        <translation>补偿 %1 的差错</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; was decided COMMIT, and rolled back here by force. What was missed is booked now; it belongs to the same payment.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 的决定是 COMMIT，而这里被强制回滚。现在补记缺失的款项；它属于同一笔支付。</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; was decided ROLLBACK, and committed here by force. That is booked back now; it belongs to the same payment.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 的决定是 ROLLBACK，而这里被强制提交。现在将其冲回；它属于同一笔支付。</translation>
    </message>
    <message>
        <source>All of it is booked or nothing. Where the money is gone or locked the bank says so, and nothing changes.</source>
        <translation>要么全部入账，要么完全不入账。若款项已不在或被锁住，银行会说明，且一切不变。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>暂不</translation>
    </message>
    <message>
        <source>Book it</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>to book</source>
        <translation>待入账</translation>
    </message>
    <message>
        <source>then</source>
        <comment>once it is booked</comment>
        <translation>入账后</translation>
    </message>
    <message>
        <source>What is booked</source>
        <translation>入账内容</translation>
    </message>
    <message>
        <source>What is wrong has changed meanwhile. Close this and look again.</source>
        <translation>差错在此期间已有变化。请关闭此窗口再看一次。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::DeskPlace</name>
    <message>
        <source>%1 is settled: %2.</source>
        <translation>%1 已了结：%2。</translation>
    </message>
    <message>
        <source>Desk</source>
        <translation>处置台</translation>
    </message>
    <message>
        <source>Show all payments of the Desk&apos;s list together</source>
        <translation>一并显示处置台列表中的全部支付</translation>
    </message>
    <message>
        <source>one button ends what can safely be ended</source>
        <translation>一个按钮即可了结能安全了结的支付</translation>
    </message>
    <message>
        <source>Desk: list all payments of a queue</source>
        <translation>处置台：列出队列中的全部支付</translation>
    </message>
    <message>
        <source>next due on top</source>
        <translation>最先到期的在最上面</translation>
    </message>
    <message>
        <source>Desk: list mine, what I have claimed</source>
        <translation>处置台：列出我的支付（由我认领）</translation>
    </message>
    <message>
        <source>Desk: list unclaimed, what nobody works on</source>
        <translation>处置台：列出无人认领的支付</translation>
    </message>
    <message>
        <source>History of this payment</source>
        <translation>此支付的历史</translation>
    </message>
    <message>
        <source>orders and notes</source>
        <translation>指令和备注</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Show the payments of a cause together...</source>
        <translation>一并显示某个原因的支付…</translation>
    </message>
    <message>
        <source>each cause that holds up payments</source>
        <translation>每个使支付滞留的原因</translation>
    </message>
    <message>
        <source>Back to the payments that were shown together</source>
        <translation>回到一起显示的支付</translation>
    </message>
    <message>
        <source>after one of them was opened</source>
        <translation>在打开其中一笔之后</translation>
    </message>
    <message>
        <source>no payment of a selection is open</source>
        <translation>没有打开所选支付中的任何一笔</translation>
    </message>
    <message>
        <source>Back to the %1 payments together</source>
        <translation>回到这 %1 笔支付</translation>
    </message>
    <message>
        <source>%1 answers again. You waited for it because of %2.</source>
        <translation>%1 已恢复应答。您因 %2 而等待它。</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::DueField</name>
    <message>
        <source>Look at it again</source>
        <translation>再次查看</translation>
    </message>
    <message>
        <source>Nobody needs to look at it again.</source>
        <translation>无需再次查看。</translation>
    </message>
    <message>
        <source>The Desk lists it under &quot;to look at again&quot; from %1 on, until somebody has looked.</source>
        <translation>从 %1 起，处置台将它列在“待再次查看”下，直到有人看过为止。</translation>
    </message>
    <message>
        <source>14:00, 10 min, tomorrow 9:00, or none</source>
        <translation>14:00、10 分钟、明天 9:00，或 无</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ForceDialog</name>
    <message>
        <source>Force COMMIT at %1</source>
        <translation>在 %1 强制 COMMIT</translation>
    </message>
    <message>
        <source>Force ROLLBACK at %1</source>
        <translation>在 %1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>You decide without the coordinator. This cannot be undone, only compensated.</source>
        <translation>您将不经协调者作出决定。这无法撤销，只能补偿。</translation>
    </message>
    <message>
        <source>Evidence, read %1: %2.</source>
        <translation>证据，读取于 %1：%2。</translation>
    </message>
    <message>
        <source>If %1 decided rollback</source>
        <translation>如果 %1 决定了回滚</translation>
    </message>
    <message>
        <source>If %1 decided commit</source>
        <translation>如果 %1 决定了提交</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>What the customer was told</source>
        <translation>怎样告知了客户</translation>
    </message>
    <message>
        <source>Type the amount in %1 to continue</source>
        <translation>输入以 %1 计的金额以继续</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Force COMMIT</source>
        <translation>强制 COMMIT</translation>
    </message>
    <message>
        <source>Force ROLLBACK</source>
        <translation>强制 ROLLBACK</translation>
    </message>
    <message>
        <source>booked balance</source>
        <translation>账面余额</translation>
    </message>
    <message>
        <source>booked balance, %1</source>
        <translation>账面余额，%1</translation>
    </message>
    <message>
        <source>now</source>
        <comment>a balance</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>if %1 decided COMMIT</source>
        <translation>如果 %1 决定 COMMIT</translation>
    </message>
    <message>
        <source>if %1 decided ROLLBACK</source>
        <translation>如果 %1 决定 ROLLBACK</translation>
    </message>
    <message>
        <source>Balances after each decision</source>
        <translation>各种决定之后的余额</translation>
    </message>
    <message>
        <source>Not every account of this payment is known here; the table is not complete.</source>
        <translation>这里并不知道这笔支付的所有账户；该表不完整。</translation>
    </message>
    <message>
        <source>Not possible any more: this branch is no longer prepared.</source>
        <translation>已不再可能：该分支不再处于已准备状态。</translation>
    </message>
    <message>
        <source>Evidence has changed: it is now safe to commit. Close this and pass the decision on.</source>
        <translation>证据已变化：现在可以安全提交。请关闭此窗口并传达决定。</translation>
    </message>
    <message>
        <source>Evidence has changed: it is now safe to roll back. Close this and pass the decision on.</source>
        <translation>证据已变化：现在可以安全回滚。请关闭此窗口并传达决定。</translation>
    </message>
    <message>
        <source>Carrying out...</source>
        <translation>正在执行……</translation>
    </message>
    <message>
        <source>Above %1 a second person has to approve this: %2.</source>
        <translation>超过 %1 须由另一人批准：%2。</translation>
    </message>
    <message>
        <source>Ask for COMMIT</source>
        <translation>请求强制 COMMIT</translation>
    </message>
    <message>
        <source>Ask for ROLLBACK</source>
        <translation>请求强制 ROLLBACK</translation>
    </message>
    <message>
        <source>Asking for a second person&apos;s approval...</source>
        <translation>正在请第二人批准……</translation>
    </message>
    <message>
        <source>Reading who has to approve this...</source>
        <translation>正在读取须由谁批准……</translation>
    </message>
    <message>
        <source>It cannot be read who has to approve this: %1</source>
        <translation>无法读取须由谁批准：%1</translation>
    </message>
    <message>
        <source>By now nobody else has to approve this: the button forces it at once.</source>
        <translation>现在已无须他人批准：按下按钮即立即强制执行。</translation>
    </message>
    <message>
        <source>The request for %1 is made; nothing is forced yet. Who may approve it: %2. It holds until one of these facts changes: %3.</source>
        <translation>针对 %1 的请求已提出，尚未强制任何结果。可批准者：%2。以下事实之一改变前，请求有效：%3。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ForgetDialog</name>
    <message>
        <source>Forget the forced branch at %1</source>
        <translation>清除 %1 处被强制的分支</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; leaves the lists of forced outcomes here; the orders stay in the log, with this reason.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 将从这里的强制结果列表中移除；相关指令连同这条理由保留在日志中。</translation>
    </message>
    <message>
        <source>It contradicts the decision</source>
        <translation>它与决定相悖</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Keep it listed</source>
        <translation>保留在列表中</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>%1 at stake: say how it was made good</source>
        <translation>%1 有风险：请说明如何补偿</translation>
    </message>
    <message>
        <source>Once it is forgotten</source>
        <translation>一旦清除</translation>
    </message>
    <message>
        <source>it cannot be compensated here any more; this books nothing</source>
        <translation>在这里就不能再补偿；清除并不入账</translation>
    </message>
    <message>
        <source>The data at %1 is right again</source>
        <translation>%1 上的数据已更正</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; leaves the list of what has ended both ways. Who said so, and how it was put right, stays in the log.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 将从结局相反的列表中移除。由谁确认以及如何更正，会保留在日志中。</translation>
    </message>
    <message>
        <source>How it was put right</source>
        <translation>如何更正的</translation>
    </message>
    <message>
        <source>It is right again</source>
        <translation>数据已更正</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::HandOverDialog</name>
    <message>
        <source>Release</source>
        <translation>取消认领</translation>
    </message>
    <message>
        <source>Take over</source>
        <translation>接手</translation>
    </message>
    <message>
        <source>%1 has claimed &lt;b&gt;%2&lt;/b&gt;. Once you have taken it over it is yours, and %1 reads your remark there.</source>
        <translation>%1 已认领 &lt;b&gt;%2&lt;/b&gt;。接手后由您处理，%1 会在那里看到您的留言。</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>留言</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Keep it</source>
        <translation>保留认领</translation>
    </message>
    <message>
        <source>You have claimed &lt;b&gt;%1&lt;/b&gt;. Once it is released nobody works on it, and whoever opens it next reads your remark. A colleague whom that names is told at once.</source>
        <translation>您已认领 &lt;b&gt;%1&lt;/b&gt;。释放后无人处理，下一位打开的人会看到您的说明。说明中提到的同事会立即收到通知。</translation>
    </message>
    <message>
        <source>It is over, and its customer does not know yet. Once it is released nobody&apos;s list says so, unless you say when to look at it again.</source>
        <translation>它已结束，但客户还不知情。释放后，不再有任何列表提醒此事，除非您说明何时再次查看。</translation>
    </message>
    <message>
        <source>With a remark it is handed over: if it ends before somebody has claimed it, the Desk lists it under &quot;to look at again&quot;.</source>
        <translation>写了留言即为移交：若在有人认领之前它就已结束，处置台会将它列在“待再次查看”下。</translation>
    </message>
    <message>
        <source>It is over, and its customer still waits for word. Once it is released everybody&apos;s Desk lists it, until somebody has told them.</source>
        <translation>它已结束，客户仍在等待答复。释放后，每个人的处置台都会列出它，直到有人告知客户。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::InformedBox</name>
    <message>
        <source>I told the customer this</source>
        <translation>我已将此告知客户</translation>
    </message>
    <message>
        <source>writes down what the Desk says to tell them</source>
        <translation>记下处置台建议告知客户的话</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Writes these words into the log, with your name and the time</source>
        <translation>把这些话连同您的姓名和时间写入日志</translation>
    </message>
    <message>
        <source>%1 told them this at %2.</source>
        <translation>%1 已于 %2 将此告知客户。</translation>
    </message>
    <message>
        <source>%1 told them at %2: &quot;%3&quot;</source>
        <translation>%1 于 %2 告知客户：“%3”</translation>
    </message>
    <message>
        <source>Writing it down...</source>
        <translation>正在记录...</translation>
    </message>
    <message>
        <source>write down what the customer was told</source>
        <translation>记下告知客户的话</translation>
    </message>
    <message>
        <source>Written down: others see what the customer was told.</source>
        <translation>已记录：其他人能看到客户得知了什么。</translation>
    </message>
    <message>
        <source>Not written down. %1</source>
        <translation>未记录。%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ManyAction</name>
    <message>
        <source>%1...</source>
        <translation>%1...</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ManyPane</name>
    <message>
        <source>%1 without %2 older</source>
        <comment>amounts, payments</comment>
        <translation>%1（不含 %2 笔较早的）</translation>
    </message>
    <message>
        <source>Claim</source>
        <translation>认领</translation>
    </message>
    <message>
        <source>Claim these payments</source>
        <translation>认领这些支付</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Write a note on these payments</source>
        <translation>为这些支付写备注</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>判断</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>笔数</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>why</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Payments by verdict</source>
        <translation>按判断分组的支付</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>by verdict</source>
        <translation>按判断</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>Payments done</source>
        <translation>已完成的支付</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Orders under way are waited for; no other begins</source>
        <translation>等待进行中的指令完成；不再开始其他指令</translation>
    </message>
    <message>
        <source>The past is read only.</source>
        <translation>过去只能查看。</translation>
    </message>
    <message>
        <source>The cluster does not answer: nothing here can be acted on.</source>
        <translation>集群没有应答：此处无法执行任何操作。</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>Each of them can safely be ended. Nothing is forced.</source>
        <translation>每一笔都可以安全了结。不强制任何结果。</translation>
    </message>
    <message>
        <source>%1 can safely be ended, and nothing is forced.</source>
        <translation>%1 笔可以安全了结，不强制任何结果。</translation>
    </message>
    <message>
        <source>1 is left out, with the reason beside it.</source>
        <translation>1 笔不在其中，原因列在旁边。</translation>
    </message>
    <message>
        <source>%1 are left out, with the reason beside it.</source>
        <translation>%1 笔不在其中，原因列在旁边。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 of %2 ...</source>
        <translation>%2 笔中已完成 %1 笔...</translation>
    </message>
    <message>
        <source>Abort at the coordinator</source>
        <translation>在协调者处中止</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Write it down</source>
        <translation>写下</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>1 more waits: take it in</source>
        <translation>又有 1 笔在等待：一并选入</translation>
    </message>
    <message>
        <source>%1 more wait: take them in</source>
        <translation>又有 %1 笔在等待：一并选入</translation>
    </message>
    <message>
        <source>Each of them is over, and others wait by now.</source>
        <translation>每一笔都已结束；此后又有其他支付在等待。</translation>
    </message>
    <message>
        <source>Each of them is over. Nothing is left to do.</source>
        <translation>每一笔都已结束。无需再做任何事。</translation>
    </message>
    <message>
        <source>Each of them is over. Release those whose customers know.</source>
        <translation>每一笔都已结束。客户已知情的，可以取消认领。</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>取消认领</translation>
    </message>
    <message>
        <source>Release those of these payments that you have claimed</source>
        <translation>取消认领其中由您认领的支付</translation>
    </message>
    <message>
        <source>Remark</source>
        <translation>留言</translation>
    </message>
    <message>
        <source>Each payment, and what became of it</source>
        <translation>每笔支付及其结果</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Enter or a double click opens one</source>
        <translation>按 Enter 或双击打开一笔</translation>
    </message>
    <message>
        <source>None of them can be ended in this way any more.</source>
        <translation>它们都已不能以此方式结束。</translation>
    </message>
    <message>
        <source>Nothing was ordered: none of them can be ended in this way any more.</source>
        <translation>没有下达任何命令：它们都已不能以此方式结束。</translation>
    </message>
    <message>
        <source>Where the coordinator still collects votes, it decides ABORT itself; every branch follows, nothing is forced and no money moves. What has ended by then stays as it is.</source>
        <translation>凡协调者仍在收集投票的，由它自己决定 ABORT；各分支随之执行，不强制任何结果，也没有资金移动。届时已结束的保持原样。</translation>
    </message>
    <message>
        <source>No order helps them now. Best next step: bring %1 back.</source>
        <translation>现在任何指令都无济于事。最佳下一步：恢复 %1。</translation>
    </message>
    <message>
        <source>Each of them has ended by now.</source>
        <translation>它们现已全部结束。</translation>
    </message>
    <message>
        <source>several payments are chosen</source>
        <translation>已选择多笔支付</translation>
    </message>
    <message>
        <source>only one payment is chosen</source>
        <translation>只选择了一笔支付</translation>
    </message>
    <message>
        <source>an order for them is under way</source>
        <translation>针对它们的指令正在执行</translation>
    </message>
    <message>
        <source>you have claimed none of them</source>
        <translation>您没有认领其中任何一笔</translation>
    </message>
    <message>
        <source>The ticket texts of the first %1 of %2 are on the clipboard.</source>
        <translation>共 %2 笔，前 %1 笔的工单文本已复制到剪贴板。</translation>
    </message>
    <message>
        <source>The ticket texts of all %1 are on the clipboard.</source>
        <translation>全部 %1 笔的工单文本已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Copy the ticket texts of these payments</source>
        <translation>复制这些支付的工单文本</translation>
    </message>
    <message>
        <source>That was the first of two steps: they still wait for the second.</source>
        <translation>这是两步中的第一步：这些支付仍在等待第二步。</translation>
    </message>
    <message>
        <source>Nobody works on them then. Whoever opens one of them next reads this. With a remark they are handed over: what ends before somebody has claimed it stands under &quot;to look at again&quot;.</source>
        <translation>此后无人处理它们。下一个打开其中一笔的人会看到这段话。写了留言即为移交：在有人认领之前就已结束的，列在“待再次查看”下。</translation>
    </message>
    <message>
        <source>Each of them is over, and somebody is to look at them again. Claim them, or write a note once that is done.</source>
        <translation>它们均已结束，但还要有人再次查看。请认领它们，或在办完后写一条备注。</translation>
    </message>
    <message>
        <source>What is over already is in nobody&apos;s list then, unless you say when to look at it again.</source>
        <translation>已经结束的，此后不在任何列表中，除非您说明何时再次查看。</translation>
    </message>
    <message>
        <source>Customers who were told that it is not settled stay listed, for everybody, until they know more.</source>
        <translation>曾被告知尚未了结的客户会继续对所有人列出，直到他们得知结果。</translation>
    </message>
    <message>
        <source>%1 of %2 listed</source>
        <translation>已列出 %1 笔，共 %2 笔</translation>
    </message>
    <message>
        <source>The note is recorded under your name on every selected payment (%1). It cannot be removed.</source>
        <translation>备注将以你的名义记录在所选的每笔支付上（共 %1 笔），且无法删除。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::NoteDialog</name>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>On &lt;b&gt;%1&lt;/b&gt;, under the name of %2. It stays in the log and cannot be taken back.</source>
        <translation>关于 &lt;b&gt;%1&lt;/b&gt;，以 %2 的名义。它保留在日志中，无法收回。</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Write it down</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>The customer was told this</source>
        <translation>已将此告知客户</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::QueueModel</name>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>held</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>It no longer belongs here, and leaves when you choose another payment</source>
        <translation>它已不属于这里，选择其他支付后即移出</translation>
    </message>
    <message>
        <source>look at it again: %1</source>
        <translation>再次查看：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::QueuesPane</name>
    <message>
        <source>Stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>by cause</source>
        <translation>按原因</translation>
    </message>
    <message>
        <source>in doubt &gt; 2 s</source>
        <translation>存疑超过 2 秒</translation>
    </message>
    <message>
        <source>decided, not delivered</source>
        <translation>已决定，未送达</translation>
    </message>
    <message>
        <source>waiting behind a lock</source>
        <translation>在锁后等待</translation>
    </message>
    <message>
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>watched by me</source>
        <translation>我关注的</translation>
    </message>
    <message>
        <source>Filter the queue</source>
        <translation>筛选队列</translation>
    </message>
    <message>
        <source>reference, party, amount, is:stuck</source>
        <translation>参考号、双方、金额、is:stuck</translation>
    </message>
    <message>
        <source>Payments of the queue</source>
        <translation>队列中的支付</translation>
    </message>
    <message>
        <source>Nothing stood in this queue.</source>
        <translation>当时该队列中没有支付。</translation>
    </message>
    <message>
        <source>0 match. %1</source>
        <translation>0 项匹配。%1</translation>
    </message>
    <message>
        <source>No payment is in doubt for longer than 2 s.</source>
        <translation>没有支付存疑超过 2 秒。</translation>
    </message>
    <message>
        <source>1 stands under damage.</source>
        <translation>有 1 笔列在“差错”下。</translation>
    </message>
    <message>
        <source>%1 stand under damage.</source>
        <translation>有 %1 笔列在“差错”下。</translation>
    </message>
    <message>
        <source>1 stands under heuristic.</source>
        <translation>有 1 笔列在“启发式”下。</translation>
    </message>
    <message>
        <source>%1 stand under heuristic.</source>
        <translation>有 %1 笔列在“启发式”下。</translation>
    </message>
    <message>
        <source>Every decision has been delivered.</source>
        <translation>每项决定都已送达。</translation>
    </message>
    <message>
        <source>No payment waits behind a lock.</source>
        <translation>没有支付在锁后等待。</translation>
    </message>
    <message>
        <source>No forced outcome is left to compare.</source>
        <translation>没有待核对的强制结果。</translation>
    </message>
    <message>
        <source>No forced outcome contradicts a decision.</source>
        <translation>没有强制结果与决定相悖。</translation>
    </message>
    <message>
        <source>You watch no payment. &quot;Tell me&quot; in the advice of a payment puts it here.</source>
        <translation>您没有关注任何支付。在支付的建议中选“通知我”，它就会出现在这里。</translation>
    </message>
    <message>
        <source>None found yet. %1</source>
        <translation>尚未找到。%1</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>查找结果</translation>
    </message>
    <message>
        <source>in any state</source>
        <translation>任意状态</translation>
    </message>
    <message>
        <source>1 payment is stuck</source>
        <translation>1 笔支付滞留</translation>
    </message>
    <message>
        <source>%1 payments are stuck</source>
        <translation>%1 笔支付滞留</translation>
    </message>
    <message>
        <source>All</source>
        <comment>payments of the queue, or that match</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>Show all of the queue, or all that match, together</source>
        <translation>一并显示队列中的全部支付，或全部匹配的支付</translation>
    </message>
    <message>
        <source>Show all of the queue, or all that match, together: also those further down. Shift and Ctrl with a click choose some of them</source>
        <translation>一并显示队列中的全部支付，或全部匹配的支付，包括下方尚未列出的。按住 Shift 或 Ctrl 点击可选择其中一部分</translation>
    </message>
    <message>
        <source>All</source>
        <comment>payments of a queue</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>Mine</source>
        <translation>我的</translation>
    </message>
    <message>
        <source>Unclaimed</source>
        <translation>无人认领</translation>
    </message>
    <message>
        <source>Whose payments of the queue are listed</source>
        <translation>列出队列中谁的支付</translation>
    </message>
    <message>
        <source>Somebody works on each of these payments.</source>
        <translation>这些支付都已有人处理。</translation>
    </message>
    <message>
        <source>to approve</source>
        <translation>待批准</translation>
    </message>
    <message>
        <source>Nobody asks for a second person.</source>
        <translation>没有人请求第二人。</translation>
    </message>
    <message>
        <source>nothing is stuck</source>
        <translation>没有支付滞留</translation>
    </message>
    <message>
        <source>%1 of %2 are listed; &quot;All&quot; means all of them.</source>
        <translation>已列出 %2 笔中的 %1 笔；“全部”指其中每一笔。</translation>
    </message>
    <message>
        <source>No payment is to be looked at again by now.</source>
        <translation>目前没有需要再次查看的支付。</translation>
    </message>
    <message>
        <source>to look at again</source>
        <translation>待再次查看</translation>
    </message>
    <message>
        <source>past due</source>
        <translation>已过期限</translation>
    </message>
    <message>
        <source>Nothing waits for this cause any more.</source>
        <translation>已没有支付因此原因而等待。</translation>
    </message>
    <message>
        <source>No open payment is past its due time.</source>
        <translation>没有未了结的支付超过期限。</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>The other queues are empty...</source>
        <translation>其他队列为空……</translation>
    </message>
    <message>
        <source>Other queues...</source>
        <translation>其他队列……</translation>
    </message>
    <message>
        <source>1 other queue has payments...</source>
        <translation>另有 1 个队列中有支付……</translation>
    </message>
    <message>
        <source>%1 other queues have payments...</source>
        <translation>另有 %1 个队列中有支付……</translation>
    </message>
    <message>
        <source>Queues: choose one to list its payments</source>
        <translation>队列：选择一个以列出其中的支付</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a queue, and how many are in it</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>None of yours is open. Those that have ended stand below.</source>
        <translation>您认领的支付都已结束，列在下方。</translation>
    </message>
    <message>
        <source>You have claimed no payment that is still open.</source>
        <translation>您没有认领仍未结束的支付。</translation>
    </message>
    <message>
        <source>Selecting all matches...</source>
        <translation>正在选择所有匹配项…</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Each number counts the queue and the finished payments listed below it</source>
        <translation>每个数字包含队列中的支付及其下方列出的已结束支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::RequestBox</name>
    <message>
        <source>%1 or %2</source>
        <translation>%1 或 %2</translation>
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
        <source>force COMMIT at %1</source>
        <translation>在 %1 强制 COMMIT</translation>
    </message>
    <message>
        <source>force ROLLBACK at %1</source>
        <translation>在 %1 强制 ROLLBACK</translation>
    </message>
    <message>
        <source>If %1 decided COMMIT: %2.</source>
        <translation>如果 %1 决定了 COMMIT：%2。</translation>
    </message>
    <message>
        <source>Approve...</source>
        <translation>批准...</translation>
    </message>
    <message>
        <source>Decline...</source>
        <translation>拒绝...</translation>
    </message>
    <message>
        <source>the owner of the cluster</source>
        <translation>集群的所有者</translation>
    </message>
    <message>
        <source>you, as somebody else: behind your name above</source>
        <translation>您以另一身份：在上方您的姓名处切换</translation>
    </message>
    <message>
        <source>nobody yet has the right to</source>
        <translation>尚无人有此权限</translation>
    </message>
    <message>
        <source>Why: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>%1 asks to %2.</source>
        <translation>%1 请求%2。</translation>
    </message>
    <message>
        <source>%1 has declined to %2: %3</source>
        <translation>%1 拒绝了“%2”：%3</translation>
    </message>
    <message>
        <source>Not carried out. %1 asked to %2, and that has lapsed. Since %3: %4</source>
        <translation>未执行。%1 曾请求%2，该请求已失效。自 %3 起：%4</translation>
    </message>
    <message>
        <source>Withdraw...</source>
        <translation>撤回...</translation>
    </message>
    <message>
        <source>You asked for this, so someone else must approve: %1.</source>
        <translation>这是您请求的，须由其他人批准：%1。</translation>
    </message>
    <message>
        <source>If %1 decided ROLLBACK: %2.</source>
        <translation>如果 %1 决定了 ROLLBACK：%2。</translation>
    </message>
    <message>
        <source>the owner of the cluster, as somebody else</source>
        <translation>集群的所有者，以另一身份</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>nobody asks to force its outcome</source>
        <translation>无人请求强制其结果</translation>
    </message>
    <message>
        <source>you asked for this, so someone else must approve</source>
        <translation>这是您请求的，须由他人批准</translation>
    </message>
    <message>
        <source>Ticket: %1</source>
        <translation>工单：%1</translation>
    </message>
    <message>
        <source>It holds until one of these facts changes: %1</source>
        <translation>以下事实之一改变前有效：%1</translation>
    </message>
    <message>
        <source>It rested on: %1</source>
        <translation>当时的依据：%1</translation>
    </message>
    <message>
        <source>You have asked to %1. The request is made.</source>
        <translation>您请求%1。请求已提出。</translation>
    </message>
    <message>
        <source>%1 has withdrawn the request to %2.</source>
        <translation>%1 已撤回请求：%2。</translation>
    </message>
    <message>
        <source>Above %1 it takes two people.</source>
        <translation>超过 %1 需要两人。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ServersPane</name>
    <message>
        <source>What each server tells of this transaction</source>
        <translation>每台服务器对此事务的说明</translation>
    </message>
    <message>
        <source>asked at %1</source>
        <translation>询问于 %1</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>The server is being asked...</source>
        <translation>正在询问服务器...</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy %1</source>
        <translation>复制 %1</translation>
    </message>
    <message>
        <source>Copied. Do the same at every server; what you did there shows here within seconds.</source>
        <translation>已复制。请在每台服务器上照做；您在那里所做的，几秒内会显示在这里。</translation>
    </message>
    <message>
        <source>%1 What it has prepared stays prepared.</source>
        <translation>%1它已准备的事务仍保持已准备。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::SettleDialog</name>
    <message>
        <source>Commit it at every server</source>
        <translation>在每台服务器上提交</translation>
    </message>
    <message>
        <source>Roll it back at every server</source>
        <translation>在每台服务器上回滚</translation>
    </message>
    <message>
        <source>The servers carry it out at once, and it cannot be undone. If its manager decided otherwise, the data of its other databases will contradict these.</source>
        <translation>服务器会立即执行，且无法撤销。如果其管理器另有决定，它的其他数据库中的数据将与这些相矛盾。</translation>
    </message>
    <message>
        <source>Reason: how you know</source>
        <translation>理由：您如何得知</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>回滚</translation>
    </message>
    <message>
        <source>Its manager says otherwise</source>
        <translation>它的管理器另有说法</translation>
    </message>
    <message>
        <source>will keep its changes, and free its locks</source>
        <translation>将保留其更改，并释放其锁</translation>
    </message>
    <message>
        <source>will undo its changes, and free its locks</source>
        <translation>将撤销其更改，并释放其锁</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ToTellPane</name>
    <message>
        <source>Ended: tell the customer</source>
        <translation>已结束：请告知客户</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>All</source>
        <comment>payments that have ended</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>Show all that have ended together</source>
        <translation>一并显示全部已结束的支付</translation>
    </message>
    <message>
        <source>Payments that are over, and whose customers do not know yet</source>
        <translation>已结束而客户尚不知情的支付</translation>
    </message>
    <message>
        <source>Show all that have ended together, to claim or release them at once</source>
        <translation>一并显示全部已结束的支付，以便一次认领或取消认领</translation>
    </message>
    <message>
        <source>incomplete</source>
        <translation>不完整</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::WaitingPane</name>
    <message>
        <source>Waiting behind it</source>
        <translation>在其后等待</translation>
    </message>
    <message>
        <source>Payments that wait behind this one</source>
        <translation>在这笔之后等待的支付</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>debtor → creditor</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed</name>
    <message>
        <source>fields</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>kinds</source>
        <translation>种类</translation>
    </message>
    <message>
        <source>nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>states</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>报文</translation>
    </message>
    <message>
        <source>records</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>values</source>
        <translation>值</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::Feed</name>
    <message>
        <source>%1 crashed</source>
        <translation>%1 崩溃</translation>
    </message>
    <message>
        <source>%1 back</source>
        <translation>%1 恢复</translation>
    </message>
    <message>
        <source>%1 suspended</source>
        <translation>%1 挂起</translation>
    </message>
    <message>
        <source>Not known: no contact.</source>
        <translation>未知：没有联系。</translation>
    </message>
    <message>
        <source>Not known yet: still reading.</source>
        <translation>尚不可知：仍在读取。</translation>
    </message>
    <message>
        <source>The cluster does not answer.</source>
        <translation>集群没有应答。</translation>
    </message>
    <message>
        <source>The servers are being asked.</source>
        <translation>正在询问服务器。</translation>
    </message>
    <message>
        <source>Daemon stopped</source>
        <translation>守护进程停止</translation>
    </message>
    <message>
        <source>Daemon failed</source>
        <translation>守护进程异常终止</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::InvariantsBadge</name>
    <message>
        <source>%1 as far as traced</source>
        <translation>%1 项以已跟踪部分为限</translation>
    </message>
    <message>
        <source>%1 not traced</source>
        <translation>%1 项未跟踪</translation>
    </message>
    <message>
        <source>%1 not exercised</source>
        <translation>%1 项未触及</translation>
    </message>
    <message>
        <source>Broken: %1</source>
        <translation>被打破：%1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>Press to see the event that broke it.</source>
        <translation>按下可查看打破它的事件。</translation>
    </message>
    <message>
        <source>But %1.</source>
        <translation>但是：%1。</translation>
    </message>
    <message>
        <source>Press for the list.</source>
        <translation>按下可查看列表。</translation>
    </message>
    <message>
        <source>Invariant broken: %1. %2</source>
        <translation>不变量被打破：%1。%2</translation>
    </message>
    <message>
        <source>%1 invariants hold</source>
        <translation>%1 项不变量成立</translation>
    </message>
    <message>
        <source>1 invariant holds</source>
        <translation>1 项不变量成立</translation>
    </message>
    <message>
        <source>%1 invariants</source>
        <translation>%1 项不变量</translation>
    </message>
    <message>
        <source>1 invariant</source>
        <translation>1 项不变量</translation>
    </message>
    <message>
        <source>Invariants</source>
        <translation>不变量</translation>
    </message>
    <message>
        <source>Invariants: %1</source>
        <translation>不变量：%1</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>现在：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::InvariantsSheet</name>
    <message>
        <source>%1 not traced</source>
        <translation>%1 项未跟踪</translation>
    </message>
    <message>
        <source>not exercised</source>
        <translation>未触及</translation>
    </message>
    <message>
        <source>held %1 times, %2</source>
        <translation>成立 %1 次，%2</translation>
    </message>
    <message>
        <source>held once</source>
        <translation>成立一次</translation>
    </message>
    <message>
        <source>held, except: %1</source>
        <translation>成立，但：%1</translation>
    </message>
    <message>
        <source>held %1 times</source>
        <translation>成立 %1 次</translation>
    </message>
    <message>
        <source>BROKEN: %1</source>
        <translation>被打破：%1</translation>
    </message>
    <message>
        <source>Invariants</source>
        <translation>不变量</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>invariant</source>
        <translation>不变量</translation>
    </message>
    <message>
        <source>demands</source>
        <translation>要求</translation>
    </message>
    <message>
        <source>found</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Broken: %1</source>
        <translation>被打破：%1</translation>
    </message>
    <message>
        <source>%1 of %2 invariants hold, %3</source>
        <translation>%2 项不变量中有 %1 项成立，%3</translation>
    </message>
    <message>
        <source>%1 of %2 invariants holds, %3</source>
        <translation>%2 项不变量中有 %1 项成立，%3</translation>
    </message>
    <message>
        <source>Judged by what this console knows of one payment.</source>
        <translation>依据本控制台对一笔支付的了解判定。</translation>
    </message>
    <message>
        <source>Judged by what this console knows of %1 payments.</source>
        <translation>依据本控制台对 %1 笔支付的了解判定。</translation>
    </message>
    <message>
        <source>%1 more were left out: too many came at once.</source>
        <translation>另有 %1 项被略去：同时到来的太多。</translation>
    </message>
    <message>
        <source>Not exercised: nothing has happened that could break it. Not traced: messages were sampled out, nothing is said of them.</source>
        <translation>未触及：没有发生可能打破它的事。未跟踪：报文被采样略去，对其不作判断。</translation>
    </message>
    <message>
        <source>All %1 invariants hold</source>
        <translation>%1 项不变量全部成立</translation>
    </message>
    <message>
        <source>The invariants and what was found</source>
        <translation>不变量及检查结果</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::ManyOrders</name>
    <message>
        <source>%1 (%2)</source>
        <comment>a reason, for how many</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>other reasons</source>
        <translation>其他原因</translation>
    </message>
    <message>
        <source>; </source>
        <comment>between reasons</comment>
        <translation>；</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::PaymentPages</name>
    <message>
        <source>The list is not up to date. %1</source>
        <translation>列表不是最新的。%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::Session</name>
    <message>
        <source>owner</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>operator</source>
        <translation>操作员</translation>
    </message>
    <message>
        <source>support</source>
        <translation>客服</translation>
    </message>
    <message>
        <source>trainer</source>
        <translation>培训师</translation>
    </message>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>administer</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>You do not have the right to %1; the owner of the cluster gives it</source>
        <translation>您没有%1权限；由集群的所有者授予</translation>
    </message>
    <message>
        <source>You do not have the right to %1; %2 and the owner of the cluster do</source>
        <translation>您没有%1权限；%2 和集群的所有者有此权限</translation>
    </message>
    <message>
        <source>administrator</source>
        <translation>管理员</translation>
    </message>
    <message>
        <source>may approve</source>
        <translation>可批准</translation>
    </message>
    <message>
        <source>may act</source>
        <translation>可操作</translation>
    </message>
    <message>
        <source>may look</source>
        <translation>可查看</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FilePage</name>
    <message>
        <source>The status report is in %1.</source>
        <translation>状态报告已存入 %1。</translation>
    </message>
    <message>
        <source>The status report could not be saved: %1</source>
        <translation>状态报告未能保存：%1</translation>
    </message>
    <message>
        <source>Payment file</source>
        <translation>支付文件</translation>
    </message>
    <message>
        <source>Another file...</source>
        <translation>另一个文件...</translation>
    </message>
    <message>
        <source>Close this file</source>
        <translation>关闭此文件</translation>
    </message>
    <message>
        <source>Payments of the file</source>
        <translation>文件中的支付</translation>
    </message>
    <message>
        <source>Payments done</source>
        <translation>已完成的支付</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>What has begun ends; the rest is not begun</source>
        <translation>已开始的会完成；其余不再开始</translation>
    </message>
    <message>
        <source>Save the status report...</source>
        <translation>保存状态报告...</translation>
    </message>
    <message>
        <source>Pay the open payment file</source>
        <translation>支付已打开的支付文件</translation>
    </message>
    <message>
        <source>as its button says</source>
        <translation>如其按钮所示</translation>
    </message>
    <message>
        <source>no payment file is ready</source>
        <translation>没有就绪的支付文件</translation>
    </message>
    <message>
        <source>Stop paying the file</source>
        <translation>停止支付该文件</translation>
    </message>
    <message>
        <source>what has begun ends</source>
        <translation>已开始的会完成</translation>
    </message>
    <message>
        <source>no file is being paid</source>
        <translation>没有正在支付的文件</translation>
    </message>
    <message>
        <source>Save the status report of the payment file</source>
        <translation>保存支付文件的状态报告</translation>
    </message>
    <message>
        <source>there is none yet</source>
        <translation>还没有</translation>
    </message>
    <message>
        <source>Close the payment file</source>
        <translation>关闭支付文件</translation>
    </message>
    <message>
        <source>no payment file is open</source>
        <translation>没有打开的支付文件</translation>
    </message>
    <message>
        <source>it is being paid</source>
        <translation>正在支付</translation>
    </message>
    <message>
        <source>nothing of it is left to pay</source>
        <translation>其中没有还需支付的</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>1 more file waits</source>
        <translation>还有 1 个文件等待</translation>
    </message>
    <message>
        <source>%1 more files wait</source>
        <translation>还有 %1 个文件等待</translation>
    </message>
    <message>
        <source>No payment file is open.</source>
        <translation>没有打开的支付文件。</translation>
    </message>
    <message>
        <source>Reading %1</source>
        <translation>正在读取 %1</translation>
    </message>
    <message>
        <source>Looking up what was paid before</source>
        <translation>正在查找此前已支付的内容</translation>
    </message>
    <message>
        <source>Nothing is paid by this.</source>
        <translation>此操作不会支付任何款项。</translation>
    </message>
    <message>
        <source>Choose another file...</source>
        <translation>选择另一个文件...</translation>
    </message>
    <message>
        <source>Nothing is paid: what was paid before is not known.</source>
        <translation>没有支付任何款项：此前支付过什么尚不清楚。</translation>
    </message>
    <message>
        <source>Ask again</source>
        <translation>再次询问</translation>
    </message>
    <message>
        <source>%1 has %2, and this file takes %3 from it: what the money does not reach for will be refused.</source>
        <translation>%1 有 %2，而此文件要从中支出 %3：资金不足的部分将被拒绝。</translation>
    </message>
    <message>
        <source>So it is with 1 more account.</source>
        <translation>另有 1 个账户也是如此。</translation>
    </message>
    <message>
        <source>So it is with %1 more accounts.</source>
        <translation>另有 %1 个账户也是如此。</translation>
    </message>
    <message>
        <source>Pay the suspected duplicate, too</source>
        <translation>疑似重复的也支付</translation>
    </message>
    <message>
        <source>Pay all %1 suspected duplicates, too</source>
        <translation>%1 笔疑似重复的也全部支付</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1; what has begun ends</source>
        <translation>%1；已开始的会完成</translation>
    </message>
    <message>
        <source>Earlier payment: %1.</source>
        <translation>此前的支付：%1。</translation>
    </message>
    <message>
        <source>Earlier payment: %1, from %2.</source>
        <translation>此前的支付：%1，来自 %2。</translation>
    </message>
    <message>
        <source>Save the status report</source>
        <translation>保存状态报告</translation>
    </message>
    <message>
        <source>Status report, pain.002</source>
        <translation>状态报告，pain.002</translation>
    </message>
    <message>
        <source>And %1 more remarks.</source>
        <translation>另有 %1 条说明。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be paid. Nothing has moved.</source>
        <translation>“%1”无法支付。资金没有动。</translation>
    </message>
    <message>
        <source>Done: every row has its result.</source>
        <translation>完成：每一行都有结果。</translation>
    </message>
    <message>
        <source>Compared once more with what was paid meanwhile</source>
        <translation>正在与期间已支付的内容再次比较</translation>
    </message>
    <message>
        <source>Choose a row to read all of it.</source>
        <translation>选择一行以阅读全部内容。</translation>
    </message>
    <message>
        <source>.</source>
        <comment>ends a sentence</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>Look at what is left</source>
        <translation>查看剩余部分</translation>
    </message>
    <message>
        <source>Asks anew what would become of each row; nothing is paid twice</source>
        <translation>重新询问每一行会如何处理；不会重复支付</translation>
    </message>
    <message>
        <source>Next file</source>
        <translation>下一个文件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileQuestion</name>
    <message>
        <source>This account pays</source>
        <translation>由此账户付款</translation>
    </message>
    <message>
        <source>The account that pays</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>Who pays?</source>
        <translation>由谁付款？</translation>
    </message>
    <message>
        <source>The file does not say it. Choose the account, or type its number.</source>
        <translation>文件中没有说明。请选择账户，或输入账号。</translation>
    </message>
    <message>
        <source>Which day is %1?</source>
        <translation>%1 是哪一天？</translation>
    </message>
    <message>
        <source>How much is %1?</source>
        <translation>%1 是多少？</translation>
    </message>
    <message>
        <source>Column &quot;%1&quot;. </source>
        <translation>“%1”列。</translation>
    </message>
    <message>
        <source>Both are days, and no other row of the file tells which is meant. The answer holds for all of them.</source>
        <translation>两种读法都成立，文件中的其他行也无法说明是哪一种。您的回答适用于所有行。</translation>
    </message>
    <message>
        <source>Both are amounts, and no other row of the file tells which is meant. The answer holds for all of them.</source>
        <translation>两种金额都成立，文件中的其他行也无法说明是哪一种。您的回答适用于所有行。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileRows</name>
    <message>
        <source>what happens</source>
        <translation>处理方式</translation>
    </message>
    <message>
        <source>in the file</source>
        <translation>文件位置</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>debtor → creditor</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>creditor&apos;s account</source>
        <translation>收款方账户</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>day</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>why, remark</source>
        <translation>原因、说明</translation>
    </message>
    <message>
        <source>earlier payment</source>
        <translation>此前的支付</translation>
    </message>
    <message>
        <source>%1, waits for %2</source>
        <translation>%1，等待 %2</translation>
    </message>
    <message>
        <source>%1, withdrawn %2</source>
        <translation>%1，已于 %2 撤回</translation>
    </message>
    <message>
        <source>withdrawn by %1: %2</source>
        <translation>由 %1 撤回：%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileRun</name>
    <message>
        <source>read %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>look at %1</source>
        <translation>查看 %1</translation>
    </message>
    <message>
        <source>pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>save the status report</source>
        <translation>保存状态报告</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::NewPayeesBar</name>
    <message>
        <source>Open accounts for new payees of the payment file</source>
        <translation>为支付文件中的新收款方开立账户</translation>
    </message>
    <message>
        <source>when it is paid</source>
        <translation>在支付该文件时</translation>
    </message>
    <message>
        <source>no payee is without an account</source>
        <translation>没有缺少账户的收款方</translation>
    </message>
    <message>
        <source>Nothing is opened before you pay</source>
        <translation>支付之前不会开立任何账户</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>2 accounts at Banque du Lac</comment>
        <translation>%2 %1 个</translation>
    </message>
    <message>
        <source>, </source>
        <comment>2 at Banque du Lac, 1 at Kestrel Pay</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>Accounts that are opened when you pay, with nothing on them: %1.</source>
        <translation>支付时开立的账户（余额为零）：%1。</translation>
    </message>
    <message>
        <source>Do not open them</source>
        <translation>不开立</translation>
    </message>
    <message>
        <source>Payees without an account: %1. Payments to them are refused.</source>
        <translation>没有账户的收款方：%1。付给他们的支付会被拒绝。</translation>
    </message>
    <message>
        <source>Open 1 account</source>
        <translation>开立 1 个账户</translation>
    </message>
    <message>
        <source>Open %1 accounts</source>
        <translation>开立 %1 个账户</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::StandingTiles</name>
    <message>
        <source>paid on %1</source>
        <translation>%1 支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::ExplorePage</name>
    <message>
        <source>%1 MiB</source>
        <translation>%1 MiB</translation>
    </message>
    <message>
        <source>Explore</source>
        <translation>探索</translation>
    </message>
    <message>
        <source>every state that one payment can reach</source>
        <translation>一笔支付可能到达的每个状态</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>Pa&amp;rticipants</source>
        <translation>参与者(&amp;R)</translation>
    </message>
    <message>
        <source>Participants</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>&amp;Faults tolerated, F</source>
        <translation>可容忍的故障 F(&amp;F)</translation>
    </message>
    <message>
        <source>Faults tolerated: 2F+1 managers</source>
        <translation>可容忍的故障：2F+1 个管理者</translation>
    </message>
    <message>
        <source>&amp;Crashes</source>
        <translation>崩溃(&amp;C)</translation>
    </message>
    <message>
        <source>Crashes of all nodes together</source>
        <translation>所有节点崩溃次数合计</translation>
    </message>
    <message>
        <source>R&amp;estarts</source>
        <translation>重启(&amp;E)</translation>
    </message>
    <message>
        <source>Restarts of all nodes together</source>
        <translation>所有节点重启次数合计</translation>
    </message>
    <message>
        <source>&amp;Ballots, terms up to</source>
        <translation>轮次、任期上限(&amp;B)</translation>
    </message>
    <message>
        <source>Largest ballot or term</source>
        <translation>最大轮次或任期</translation>
    </message>
    <message>
        <source>Failure detector</source>
        <translation>故障检测器</translation>
    </message>
    <message>
        <source>none: any report, any loss</source>
        <translation>无：任何报告，任何丢失</translation>
    </message>
    <message>
        <source>perfect: and nothing is lost</source>
        <translation>完美：且没有丢失</translation>
    </message>
    <message>
        <source>&amp;Detector</source>
        <translation>检测器(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;States at most</source>
        <translation>状态数上限(&amp;S)</translation>
    </message>
    <message>
        <source>States at most, in thousands</source>
        <translation>状态数上限，以千计</translation>
    </message>
    <message>
        <source> thousand</source>
        <translation> 千</translation>
    </message>
    <message>
        <source>&amp;Memory at most</source>
        <translation>内存上限(&amp;M)</translation>
    </message>
    <message>
        <source>Memory at most, in GiB</source>
        <translation>内存上限，以 GiB 计</translation>
    </message>
    <message>
        <source> GiB</source>
        <translation> GiB</translation>
    </message>
    <message>
        <source>In-doubt branches &amp;ask each other</source>
        <translation>存疑的分支相互询问(&amp;A)</translation>
    </message>
    <message>
        <source>The last branch &amp;only reads</source>
        <translation>最后一个分支只读(&amp;O)</translation>
    </message>
    <message>
        <source>Say &amp;who is blocked where</source>
        <translation>指出谁在哪里被阻塞(&amp;W)</translation>
    </message>
    <message>
        <source>Walks everything again, several times; this part is bounded by what was found and hears no Cancel.</source>
        <translation>将全部重走几遍；这一部分受已找到的内容限制，不响应取消。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>Nothing was explored yet.</source>
        <translation>尚未探索任何内容。</translation>
    </message>
    <message>
        <source>The machines that carry live payments are run through every order of deliveries, losses, doubles, votes, time-outs, crashes and restarts within the budget. A counter-example comes with a budget in which it fails.</source>
        <translation>让承载真实支付的状态机在预算之内经历送达、丢失、重复、投票、超时、崩溃和重启的每一种顺序。反例自带一个会使其失败的预算。</translation>
    </message>
    <message>
        <source>finding</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>what</source>
        <translation>内容</translation>
    </message>
    <message>
        <source>steps, states</source>
        <translation>步数，状态数</translation>
    </message>
    <message>
        <source>Violations and who is blocked</source>
        <translation>违反项及被阻塞者</translation>
    </message>
    <message>
        <source>The way there</source>
        <translation>到达的路径</translation>
    </message>
    <message>
        <source>a shortest one, step by step</source>
        <translation>最短的一条，逐步显示</translation>
    </message>
    <message>
        <source>Open in a timeline</source>
        <translation>在时间线中打开</translation>
    </message>
    <message>
        <source>Copy scenario</source>
        <translation>复制场景</translation>
    </message>
    <message>
        <source>For a file *.scenario.textproto that indoubtctl simulate replays</source>
        <translation>用于 *.scenario.textproto 文件，可由 indoubtctl simulate 重放</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>step</source>
        <comment>on the way to what was found</comment>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Steps to the violation</source>
        <translation>到达违反项的步骤</translation>
    </message>
    <message>
        <source>Exploring ...</source>
        <translation>正在探索……</translation>
    </message>
    <message>
        <source>explore</source>
        <translation>探索</translation>
    </message>
    <message>
        <source>Cancelling</source>
        <translation>正在取消</translation>
    </message>
    <message>
        <source>Stopping after %1 states ...</source>
        <translation>将在 %1 个状态后停止……</translation>
    </message>
    <message>
        <source>%1 s: %2 states, %3 generated, %4 a second, depth %5, %6</source>
        <translation>%1 秒：%2 个状态，已生成 %3，每秒 %4，深度 %5，%6</translation>
    </message>
    <message>
        <source>%1 states, %2 generated.</source>
        <translation>%1 个状态，已生成 %2。</translation>
    </message>
    <message>
        <source>Broken: %1, after %2. %3</source>
        <translation>被打破：%1，经 %2。%3</translation>
    </message>
    <message>
        <source>No violation. Complete within this budget: %1</source>
        <translation>没有违反。在此预算内完整：%1</translation>
    </message>
    <message>
        <source>Cancelled: NOT complete. No violation so far. %1</source>
        <translation>已取消：不完整。至今没有违反。%1</translation>
    </message>
    <message>
        <source>No violation so far. NOT complete: %1. %2</source>
        <translation>至今没有违反。不完整：%1。%2</translation>
    </message>
    <message>
        <source>What should hold: %1.</source>
        <translation>应当成立的是：%1。</translation>
    </message>
    <message>
        <source>Assumed: %1</source>
        <translation>假设：%1</translation>
    </message>
    <message>
        <source>Reduced: %1</source>
        <translation>约减：%1</translation>
    </message>
    <message>
        <source>Who is blocked can be said only once all states are seen.</source>
        <translation>只有看遍所有状态，才能说出谁被阻塞。</translation>
    </message>
    <message>
        <source>%1 states in which somebody is blocked.</source>
        <translation>有 %1 个状态存在被阻塞者。</translation>
    </message>
    <message>
        <source>1 state in which somebody is blocked.</source>
        <translation>有 1 个状态存在被阻塞者。</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违反</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>%1, freed by: %2</source>
        <translation>%1，由其解除：%2</translation>
    </message>
    <message>
        <source>%1 breaks %2</source>
        <translation>%1 打破了 %2</translation>
    </message>
    <message>
        <source>%1: %2 is blocked</source>
        <translation>%1：%2 被阻塞</translation>
    </message>
    <message>
        <source>No way there was found near the beginning.</source>
        <translation>在开头附近没有找到到达那里的路径。</translation>
    </message>
    <message>
        <source>simulate</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>%1 s: first, what single nodes can do: %2 states, %3 steps</source>
        <translation>%1 秒：先确定单个节点能做什么：%2 个状态，%3 步</translation>
    </message>
    <message>
        <source>%1 s: which of %2 states of single nodes are alike</source>
        <translation>%1 秒：单个节点的 %2 个状态中哪些相同</translation>
    </message>
    <message>
        <source>%1 s: who is blocked in %2 states</source>
        <translation>%1 秒：在 %2 个状态中谁被阻塞</translation>
    </message>
    <message>
        <source>%1 more in which somebody&apos;s decision takes a ballot above the largest that is begun; whether it comes was not searched.</source>
        <translation>另有 %1 个状态，其中某个决定需要高于所开始的最大轮次；它是否到来没有搜索。</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1 步</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 步</translation>
    </message>
    <message>
        <source>Search on to a s&amp;hortest way</source>
        <translation>一直搜索到最短路径(&amp;H)</translation>
    </message>
    <message>
        <source>Likely ways to a violation are not tried first. That can take minutes.</source>
        <translation>不先尝试可能通向违反项的路径。这可能需要几分钟。</translation>
    </message>
    <message>
        <source>Found among %1 states along likely ways. A shorter way may exist.</source>
        <translation>沿可能的路径在 %1 个状态中找到。可能存在更短的路径。</translation>
    </message>
    <message>
        <source>step by step; it may not be the shortest</source>
        <translation>逐步显示；不一定是最短的一条</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::FaultsPane</name>
    <message>
        <source>So it goes under two-phase commit. This cluster&apos;s own protocol is %1: to see the day as told, choose presumed abort in New payment; to compare, pay by the cluster&apos;s own.</source>
        <translation>以上是两阶段提交下的情形。本集群自身的协议是 %1：若要看到所述的一天，请在“新建支付”中选择推定中止；若要比较，请按集群自身的协议支付。</translation>
    </message>
    <message>
        <source>Bad days</source>
        <translation>糟糕的日子</translation>
    </message>
    <message>
        <source>the next payment that comes to it meets it, once</source>
        <translation>下一笔走到这一步的支付会遇到它，一次</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>Ctrl+N: a payment that meets what is armed</source>
        <translation>Ctrl+N：一笔会遇到预设故障的支付</translation>
    </message>
    <message>
        <source>Start traffic</source>
        <translation>开始流量</translation>
    </message>
    <message>
        <source>Stop traffic</source>
        <translation>停止流量</translation>
    </message>
    <message>
        <source>A fault of your own</source>
        <translation>自定义故障</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>set in this cluster</source>
        <translation>本集群中已设置</translation>
    </message>
    <message>
        <source>set in this cluster now</source>
        <translation>本集群中现已设置</translation>
    </message>
    <message>
        <source>Take away</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Ctrl+Shift+H: takes every fault away; held messages go on</source>
        <translation>Ctrl+Shift+H：取消所有故障；被扣住的报文继续</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>struck</source>
        <translation>已触发</translation>
    </message>
    <message>
        <source>held back</source>
        <translation>被扣住</translation>
    </message>
    <message>
        <source>Faults set in this cluster</source>
        <translation>本集群中设置的故障</translation>
    </message>
    <message>
        <source>No fault is set: every message arrives.</source>
        <translation>没有设置故障：每条报文都会到达。</translation>
    </message>
    <message>
        <source>Arm a bad day above, cut a link, or compose a fault of your own. What strikes is counted here.</source>
        <translation>可在上方预设糟糕的日子、切断链路，或自行组合故障。触发次数在此统计。</translation>
    </message>
    <message>
        <source>T crashes after it decides, before it tells</source>
        <translation>T 在决定之后、告知之前崩溃</translation>
    </message>
    <message>
        <source>Three branches in doubt, money on hold, until T is back: then all commit.</source>
        <translation>三个分支存疑，款项冻结，直到 T 恢复：然后全部提交。</translation>
    </message>
    <message>
        <source>T crashes before it decides</source>
        <translation>T 在决定之前崩溃</translation>
    </message>
    <message>
        <source>Three branches in doubt; T comes back without a decision: presumed abort.</source>
        <translation>三个分支存疑；T 恢复后没有决定：推定中止。</translation>
    </message>
    <message>
        <source>B&apos;s vote is held back</source>
        <translation>B 的投票被扣住</translation>
    </message>
    <message>
        <source>T still collects: an abort at the coordinator is safe.</source>
        <translation>T 仍在收集：在协调者处中止是安全的。</translation>
    </message>
    <message>
        <source>One COMMIT is lost</source>
        <translation>丢失一条 COMMIT</translation>
    </message>
    <message>
        <source>B stays in doubt until T, which hears no ACK, sends it again.</source>
        <translation>B 保持存疑，直到收不到 ACK 的 T 再次发送。</translation>
    </message>
    <message>
        <source>A crashes right after its YES</source>
        <translation>A 刚答 YES 就崩溃</translation>
    </message>
    <message>
        <source>A comes back prepared, asks, and learns the outcome.</source>
        <translation>A 恢复后处于已准备状态，询问并得知结果。</translation>
    </message>
    <message>
        <source>Arm</source>
        <translation>预设</translation>
    </message>
    <message>
        <source>Arm: %1</source>
        <translation>预设：%1</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Message or record</source>
        <translation>报文或记录</translation>
    </message>
    <message>
        <source>From, or at</source>
        <translation>来自，或位于</translation>
    </message>
    <message>
        <source>To</source>
        <translation>发往</translation>
    </message>
    <message>
        <source>Fault rule</source>
        <translation>故障规则</translation>
    </message>
    <message>
        <source>Set</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Any rule may end with: times N, always, for XID.</source>
        <translation>任何规则的末尾都可以加：times N、always、for XID。</translation>
    </message>
    <message>
        <source>any</source>
        <translation>任意</translation>
    </message>
    <message>
        <source>set a fault</source>
        <translation>设置故障</translation>
    </message>
    <message>
        <source>Set: %1</source>
        <translation>已设置：%1</translation>
    </message>
    <message>
        <source>take a fault away</source>
        <translation>取消故障</translation>
    </message>
    <message>
        <source>Armed</source>
        <translation>已预设</translation>
    </message>
    <message>
        <source>armed</source>
        <translation>已预设</translation>
    </message>
    <message>
        <source>struck</source>
        <comment>how often</comment>
        <translation>触发次数</translation>
    </message>
    <message>
        <source>T stands for whoever leads, now %1: pay by the cluster&apos;s own protocol, %2.</source>
        <translation>T 指领导者，现在是 %1：请按集群自身的协议（%2）支付。</translation>
    </message>
    <message>
        <source>Not known yet: the cluster is asked.</source>
        <translation>尚不可知：正在询问集群。</translation>
    </message>
    <message>
        <source>Take away all</source>
        <translation>全部取消</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::LabPlace</name>
    <message>
        <source>Lab</source>
        <translation>实验室</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>破坏</translation>
    </message>
    <message>
        <source>Protocols</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>Explore</source>
        <translation>探索</translation>
    </message>
    <message>
        <source>Page of the Lab</source>
        <translation>实验室的页面</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::NodesPane</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>life</source>
        <comment>how often a node has started</comment>
        <translation>代次</translation>
    </message>
    <message>
        <source>records</source>
        <translation>记录数</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>Nodes of the cluster</source>
        <translation>集群的节点</translation>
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
        <source>Suspend</source>
        <translation>挂起</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>press one to cut it in that direction, again to mend it</source>
        <translation>按下即切断该方向，再按一次则修复</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>up</source>
        <comment>a node</comment>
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
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>acts on the live cluster</source>
        <translation>作用于运行中的集群</translation>
    </message>
    <message>
        <source>as of %1, read only</source>
        <translation>截至 %1，只读</translation>
    </message>
    <message>
        <source>choose a node</source>
        <translation>选择节点</translation>
    </message>
    <message>
        <source>from \ to</source>
        <translation>从 \ 到</translation>
    </message>
    <message>
        <source>flows</source>
        <translation>畅通</translation>
    </message>
    <message>
        <source>Link %1</source>
        <translation>链路 %1</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>切断</translation>
    </message>
    <message>
        <source>leads, term %1</source>
        <translation>领导者，任期 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::PhaseCanvas</name>
    <message>
        <source>no machine</source>
        <translation>没有状态机</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>State diagram: %1</source>
        <translation>状态图：%1</translation>
    </message>
    <message>
        <source>%1 arrows, listed in the table of arrows. %2</source>
        <translation>%1 条箭头，列于箭头表中。%2</translation>
    </message>
    <message>
        <source>%1: last known %2</source>
        <translation>%1：最后所知为 %2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::ProtocolPage</name>
    <message>
        <source>They are too many here to say who is blocked: see Explore.</source>
        <translation>此处状态太多，无法说明谁被阻塞：见“探索”。</translation>
    </message>
    <message>
        <source>Explored: two branches, %1 managers, one crash, %2 states%3.</source>
        <translation>已探索：两个分支、%1 个管理者、一次崩溃，%2 个状态%3。</translation>
    </message>
    <message>
        <source>yes, while there is no partition</source>
        <translation>是，只要没有分区</translation>
    </message>
    <message>
        <source>yes, by a majority of the branches</source>
        <translation>是，由多数分支决定</translation>
    </message>
    <message>
        <source>no: with F = 0 it is the only one</source>
        <translation>否：F = 0 时只有它一个</translation>
    </message>
    <message>
        <source>yes, with %1 of %2 managers down</source>
        <translation>是，%2 个管理者中可有 %1 个宕机</translation>
    </message>
    <message>
        <source>no: its branches wait</source>
        <translation>否：分支等待</translation>
    </message>
    <message>
        <source>Costs of all protocols side by side</source>
        <translation>所有协议的成本对照</translation>
    </message>
    <message>
        <source>ends without its coordinator</source>
        <translation>没有协调者也能结束</translation>
    </message>
    <message>
        <source>for these</source>
        <translation>按此数值</translation>
    </message>
    <message>
        <source>protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>a commit without faults: messages / delays / forced writes</source>
        <translation>无故障的提交：报文 / 时延 / 强制写</translation>
    </message>
    <message>
        <source>Beside the others</source>
        <translation>与其他协议对照</translation>
    </message>
    <message>
        <source>Commit protocol</source>
        <translation>提交协议</translation>
    </message>
    <message>
        <source>Its rules, in short</source>
        <translation>规则简述</translation>
    </message>
    <message>
        <source>What blocks it</source>
        <translation>什么使其阻塞</translation>
    </message>
    <message>
        <source>What breaks it</source>
        <translation>什么使其失效</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>Participant</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>participant</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>Costs</source>
        <translation>成本</translation>
    </message>
    <message>
        <source>messages / delays / forced writes, counted from a run beside the formula</source>
        <translation>报文 / 延迟 / 强制写盘，实际运行计数与公式并列</translation>
    </message>
    <message>
        <source>Participants</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>Faults tolerated</source>
        <translation>可容忍的故障</translation>
    </message>
    <message>
        <source>N</source>
        <translation>N</translation>
    </message>
    <message>
        <source>F</source>
        <translation>F</translation>
    </message>
    <message>
        <source>case</source>
        <translation>情形</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>实测</translation>
    </message>
    <message>
        <source>formula</source>
        <translation>公式</translation>
    </message>
    <message>
        <source>equal</source>
        <translation>相等</translation>
    </message>
    <message>
        <source>Costs, measured and by formula</source>
        <translation>成本，实测与公式</translation>
    </message>
    <message>
        <source>Arrows</source>
        <translation>箭头</translation>
    </message>
    <message>
        <source>every change of phase that was seen, and the inputs that made it</source>
        <translation>见到的每次阶段变化，以及引起它的输入</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>machine</source>
        <translation>状态机</translation>
    </message>
    <message>
        <source>from</source>
        <comment>a state</comment>
        <translation>从</translation>
    </message>
    <message>
        <source>to</source>
        <comment>a state</comment>
        <translation>到</translation>
    </message>
    <message>
        <source>by</source>
        <translation>引起者</translation>
    </message>
    <message>
        <source>Arrows of the state diagrams</source>
        <translation>状态图的箭头</translation>
    </message>
    <message>
        <source>Looking for it: two branches, one crash, one restart ...</source>
        <translation>正在查找：两个分支，一次崩溃，一次重启……</translation>
    </message>
    <message>
        <source>It rests on this: %1. %2</source>
        <translation>它基于以下假设：%1。%2</translation>
    </message>
    <message>
        <source>its machine is being run ...</source>
        <translation>正在运行其状态机……</translation>
    </message>
    <message>
        <source>drawn from its machine, run through all %1 states of small clusters</source>
        <translation>由其状态机绘出，已走遍小型集群的全部 %1 个状态</translation>
    </message>
    <message>
        <source>drawn from its machine, run through the first %1 states of small clusters</source>
        <translation>由其状态机绘出，已走过小型集群的前 %1 个状态</translation>
    </message>
    <message>
        <source>The table of costs has no row for it.</source>
        <translation>成本表中没有它的行。</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>NO</source>
        <translation>否</translation>
    </message>
    <message>
        <source>NO: %1</source>
        <translation>否：%1</translation>
    </message>
    <message>
        <source>Explored: two branches, one crash, one restart, %1 states%2.</source>
        <translation>已探索：两个分支，一次崩溃，一次重启，%1 个状态%2。</translation>
    </message>
    <message>
        <source>, all there are</source>
        <translation>，即全部</translation>
    </message>
    <message>
        <source>, not all there are</source>
        <translation>，并非全部</translation>
    </message>
    <message>
        <source>It breaks %1 there: see Explore.</source>
        <translation>它在那里打破了 %1：见“探索”。</translation>
    </message>
    <message>
        <source>Nobody is ever blocked there.</source>
        <translation>在那里从来没有人被阻塞。</translation>
    </message>
    <message>
        <source>%1 in %2, freed by %3</source>
        <translation>%1 在 %2中，由 %3 解除</translation>
    </message>
    <message>
        <source>Blocked: %1.</source>
        <translation>被阻塞：%1。</translation>
    </message>
    <message>
        <source>No payment is selected. One that runs this protocol is lit in the diagrams.</source>
        <translation>没有选中支付。运行此协议的支付会在图中点亮。</translation>
    </message>
    <message>
        <source>%1 runs %2: nothing of it is lit here.</source>
        <translation>%1 运行的是 %2：这里没有点亮任何部分。</translation>
    </message>
    <message>
        <source>Lit: where %1 stands.</source>
        <translation>已点亮：%1 所处的位置。</translation>
    </message>
    <message>
        <source>Lit: where %1 stands; %2 as last known, for no answer comes from there.</source>
        <translation>已点亮：%1 所处的位置；%2 为最后所知，因为那里没有应答。</translation>
    </message>
    <message>
        <source>Nobody is blocked there within the ballots that were searched.</source>
        <translation>在所搜索的投票轮次内，没有人在那里被阻塞。</translation>
    </message>
    <message>
        <source>1 state</source>
        <translation>1 个状态</translation>
    </message>
    <message>
        <source>%1 states</source>
        <translation>%1 个状态</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::ReplayWindow</name>
    <message>
        <source>Simulated: %1</source>
        <translation>模拟：%1</translation>
    </message>
    <message>
        <source>SIMULATED, no live payment: %1</source>
        <translation>模拟，并非真实支付：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::AuditPage</name>
    <message>
        <source>Filter of the audit</source>
        <translation>审计的筛选</translation>
    </message>
    <message>
        <source>Export...</source>
        <translation>导出...</translation>
    </message>
    <message>
        <source>All orders that match, over the whole history, as a table for spreadsheets</source>
        <translation>全部历史中所有匹配的指令，保存为电子表格可读的表格</translation>
    </message>
    <message>
        <source>Orders</source>
        <translation>指令</translation>
    </message>
    <message>
        <source>1 order</source>
        <translation>1 条指令</translation>
    </message>
    <message>
        <source>%1 orders</source>
        <translation>%1 条指令</translation>
    </message>
    <message>
        <source>the newest %1</source>
        <translation>最新的 %1 条</translation>
    </message>
    <message>
        <source>The orders cannot be listed now.</source>
        <translation>目前无法列出指令。</translation>
    </message>
    <message>
        <source>0 match.</source>
        <translation>0 条匹配。</translation>
    </message>
    <message>
        <source>Nobody has ordered anything yet.</source>
        <translation>还没有人下达过命令。</translation>
    </message>
    <message>
        <source>Whoever pays by hand or with a file, notes something on a payment, claims or settles it, restarts a node or sets a fault is listed here, with the time and the reason, for good.</source>
        <translation>谁手动或用文件付款、为支付写下备注、认领或处置支付、重启节点或设置故障，都会连同时间和理由永久列在这里。</translation>
    </message>
    <message>
        <source>Export the audit, newest first</source>
        <translation>导出审计，最新的在前</translation>
    </message>
    <message>
        <source>Open the payment</source>
        <translation>打开这笔支付</translation>
    </message>
    <message>
        <source>Its timeline; so do Enter and a double click</source>
        <translation>打开它的时间线；按 Enter 或双击也可以</translation>
    </message>
    <message>
        <source>No order is found in what can be read now.</source>
        <translation>在目前可读取的日志中没有找到指令。</translation>
    </message>
    <message>
        <source>Hide its payments</source>
        <translation>收起各笔支付</translation>
    </message>
    <message>
        <source>Show its payments</source>
        <translation>显示各笔支付</translation>
    </message>
    <message>
        <source>One press ordered this for all of them; so do Enter and a double click</source>
        <translation>一次操作对所有这些支付下达；按 Enter 或双击也可以</translation>
    </message>
    <message>
        <source>Newest actions</source>
        <translation>最新操作</translation>
    </message>
    <message>
        <source>Older actions</source>
        <translation>更早的操作</translation>
    </message>
    <message>
        <source>%1 older actions</source>
        <translation>%1 条更早的操作</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::BytesPane</name>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>两者</translation>
    </message>
    <message>
        <source>How the bytes are shown</source>
        <translation>字节的显示方式</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy the bytes</source>
        <translation>复制字节</translation>
    </message>
    <message>
        <source>%1 as recorded</source>
        <translation>%1，与记录一致</translation>
    </message>
    <message>
        <source>field %1, %2, %3 at %4</source>
        <translation>字段 %1，%2，%3，位于 %4</translation>
    </message>
    <message>
        <source>%1, field %2, %3 at %4</source>
        <translation>%1，字段 %2，%3，位于 %4</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 个字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 个字节</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::FactModel</name>
    <message>
        <source>field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::FactView</name>
    <message>
        <source>Detail of the event</source>
        <translation>事件详情</translation>
    </message>
    <message>
        <source>Choose an event: who, when, what it carried, what caused it and what it led to.</source>
        <translation>请选择一个事件：谁、何时、携带了什么、由何引起、导致了什么。</translation>
    </message>
    <message>
        <source>Apply as filter: %1</source>
        <translation>用作筛选：%1</translation>
    </message>
    <message>
        <source>Go to this event</source>
        <translation>转到该事件</translation>
    </message>
    <message>
        <source>Copy value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>Copy all</source>
        <translation>全部复制</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::HexView</name>
    <message>
        <source>Bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>The chosen event&apos;s bytes, as recorded.</source>
        <translation>所选事件的字节，与记录一致。</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 个字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 个字节</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogActions</name>
    <message>
        <source>This event belongs to no payment: there is no timeline to open.</source>
        <translation>此事件不属于任何支付：没有可打开的时间线。</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Follow the newest event</source>
        <translation>跟随最新事件</translation>
    </message>
    <message>
        <source>Stand still, in causal order</source>
        <translation>静止，按因果顺序</translation>
    </message>
    <message>
        <source>Only the chosen payment&apos;s events</source>
        <translation>只显示所选支付的事件</translation>
    </message>
    <message>
        <source>no payment is chosen</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Next trouble in the log</source>
        <translation>日志中的下一处异常</translation>
    </message>
    <message>
        <source>Previous trouble in the log</source>
        <translation>日志中的上一处异常</translation>
    </message>
    <message>
        <source>Copy this event with its detail</source>
        <translation>复制该事件及其详情</translation>
    </message>
    <message>
        <source>no event is chosen</source>
        <translation>未选择事件</translation>
    </message>
    <message>
        <source>Export the events that match</source>
        <translation>导出匹配的事件</translation>
    </message>
    <message>
        <source>Export events</source>
        <translation>导出事件</translation>
    </message>
    <message>
        <source>events</source>
        <comment>a file&apos;s name</comment>
        <translation>事件</translation>
    </message>
    <message>
        <source>Clear the log&apos;s filter</source>
        <translation>清空日志的筛选</translation>
    </message>
    <message>
        <source>it has none</source>
        <translation>没有过滤条件</translation>
    </message>
    <message>
        <source>This event was not traced.</source>
        <translation>该事件未被跟踪。</translation>
    </message>
    <message>
        <source>The filter hides this event; shown without it.</source>
        <translation>筛选隐藏了该事件；此处不经筛选显示。</translation>
    </message>
    <message>
        <source>Apply as filter: %1</source>
        <translation>用作筛选：%1</translation>
    </message>
    <message>
        <source>Leave out: not %1</source>
        <translation>排除：not %1</translation>
    </message>
    <message>
        <source>Show the payment&apos;s timeline</source>
        <translation>显示该支付的时间线</translation>
    </message>
    <message>
        <source>Only this payment</source>
        <translation>仅此支付</translation>
    </message>
    <message>
        <source>Set the time bar to just after this event</source>
        <translation>把时间条设到该事件之后</translation>
    </message>
    <message>
        <source>Copy this event</source>
        <translation>复制该事件</translation>
    </message>
    <message>
        <source>Copy &quot;%1&quot;</source>
        <translation>复制“%1”</translation>
    </message>
    <message>
        <source>Copied the first %1 of %2 events as CSV</source>
        <translation>已将 %2 个事件中的前 %1 个以 CSV 复制</translation>
    </message>
    <message>
        <source>Copied 1 event as CSV</source>
        <translation>已将 1 个事件以 CSV 复制</translation>
    </message>
    <message>
        <source>Copied %1 events as CSV</source>
        <translation>已将 %1 个事件以 CSV 复制</translation>
    </message>
    <message>
        <source>Choose an event first.</source>
        <translation>请先选择一个事件。</translation>
    </message>
    <message>
        <source>Event copied</source>
        <translation>已复制事件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogFilterBar</name>
    <message>
        <source>Filter of the log</source>
        <translation>日志的筛选</translation>
    </message>
    <message>
        <source>kind: node: ref: xid: vote: reason: since: amount:</source>
        <translation>kind: node: ref: xid: vote: reason: since: amount:</translation>
    </message>
    <message>
        <source>Name and pin</source>
        <translation>命名并固定</translation>
    </message>
    <message>
        <source>Keep this filter under a name</source>
        <translation>以一个名称保留此筛选</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选条件</translation>
    </message>
    <message>
        <source>not filtered: all events</source>
        <translation>未筛选：所有事件</translation>
    </message>
    <message>
        <source>still of %1</source>
        <translation>仍取自 %1</translation>
    </message>
    <message>
        <source>Name for &quot;%1&quot;</source>
        <translation>“%1”的名称</translation>
    </message>
    <message>
        <source>Pinned filter %1: %2</source>
        <translation>已固定的筛选 %1：%2</translation>
    </message>
    <message>
        <source>Unpin %1</source>
        <translation>取消固定 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogHistory</name>
    <message>
        <source>, reading from disk</source>
        <translation>，正在从磁盘读取</translation>
    </message>
    <message>
        <source>, %1 to %2 of %3</source>
        <translation>，%1 至 %2，历史共 %3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogModel</name>
    <message>
        <source>forced, %1</source>
        <translation>强制写盘，%1</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>hybrid time</source>
        <translation>混合时间</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>xid</source>
        <translation>xid</translation>
    </message>
    <message>
        <source>detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogPane</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>events of every node up to %1</source>
        <translation>截至 %1 每个节点的事件</translation>
    </message>
    <message>
        <source>events of every node</source>
        <translation>每个节点的事件</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>Causal order</source>
        <translation>因果顺序</translation>
    </message>
    <message>
        <source>One payment</source>
        <translation>单笔支付</translation>
    </message>
    <message>
        <source>What the log shows</source>
        <translation>日志显示什么</translation>
    </message>
    <message>
        <source>Follow: stays at the newest event. Causal order: stands still. One payment: only the selected one&apos;s events.</source>
        <translation>跟随：停在最新事件处。因果顺序：静止不动。单笔支付：只显示所选支付的事件。</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy events</source>
        <translation>复制事件</translation>
    </message>
    <message>
        <source>Copy this event</source>
        <translation>复制该事件</translation>
    </message>
    <message>
        <source>Copy up to 10,000 listed events as CSV</source>
        <translation>将列出的事件以 CSV 复制，最多 10,000 个</translation>
    </message>
    <message>
        <source>Open in its own window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Filter by this</source>
        <translation>以此筛选</translation>
    </message>
    <message>
        <source>Filter by the chosen detail</source>
        <translation>以所选详情筛选</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 event</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 of %2 events match</source>
        <translation>%2 个事件中有 %1 个匹配</translation>
    </message>
    <message>
        <source>%1 of %2 events matches</source>
        <translation>%2 个事件中有 %1 个匹配</translation>
    </message>
    <message>
        <source>, counting</source>
        <translation>，正在计数</translation>
    </message>
    <message>
        <source>, %1 older ones folded away</source>
        <translation>，%1 个较早的已折叠</translation>
    </message>
    <message>
        <source>, a further %1 of %2 were sampled out</source>
        <translation>，另有 %2 中的 %1 个被采样略去</translation>
    </message>
    <message>
        <source>, a further %1 are missing</source>
        <translation>，另有 %1 个缺失</translation>
    </message>
    <message>
        <source>No event yet.</source>
        <translation>尚无事件。</translation>
    </message>
    <message>
        <source>They come as payments flow.</source>
        <translation>有支付时就会出现。</translation>
    </message>
    <message>
        <source>0 of %1 events match.</source>
        <translation>%1 个事件中有 0 个匹配。</translation>
    </message>
    <message>
        <source>Older events</source>
        <translation>更早的事件</translation>
    </message>
    <message>
        <source>Newer events</source>
        <translation>更新的事件</translation>
    </message>
    <message>
        <source>Go to a time</source>
        <translation>转到某一时刻</translation>
    </message>
    <message>
        <source>Export all listed events...</source>
        <translation>导出所有列出的事件...</translation>
    </message>
    <message>
        <source>%1 event matches</source>
        <translation>%1 个事件匹配</translation>
    </message>
    <message>
        <source>%1 events match</source>
        <translation>%1 个事件匹配</translation>
    </message>
    <message>
        <source>the newest event that matches</source>
        <translation>最新的 1 个匹配事件</translation>
    </message>
    <message>
        <source>the newest %1 events that match</source>
        <translation>最新的 %1 个匹配事件</translation>
    </message>
    <message>
        <source>None found yet.</source>
        <translation>尚未找到。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogPlace</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Open in its own window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>Audit: who did what, when and why</source>
        <translation>审计：谁在何时因何做了什么</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>审计</translation>
    </message>
    <message>
        <source>Page of the Log</source>
        <translation>日志的页面</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogTable</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>No trouble further on.</source>
        <translation>后面没有异常。</translation>
    </message>
    <message>
        <source>No trouble before this.</source>
        <translation>此事件之前没有异常。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::OlderEvents</name>
    <message>
        <source>the logs could not be searched: %1</source>
        <translation>无法搜索日志：%1</translation>
    </message>
    <message>
        <source>looked back to %1; still searching</source>
        <translation>已查到 %1；仍在搜索</translation>
    </message>
    <message>
        <source>the newest %1 older ones are listed</source>
        <translation>已列出最近的 %1 个较早事件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::RecordTextView</name>
    <message>
        <source>Recorded fields as text</source>
        <translation>已记录字段的文本</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountBar</name>
    <message>
        <source>One debit at a time</source>
        <translation>每次一笔借记</translation>
    </message>
    <message>
        <source>Change...</source>
        <translation>更改...</translation>
    </message>
    <message>
        <source>Close...</source>
        <translation>销户...</translation>
    </message>
    <message>
        <source>Each debit waits until the one before is decided. Else it waits only where the money on hold makes the difference.</source>
        <translation>每笔借记等到前一笔有了决定。否则只有在冻结的资金影响结果时才等待。</translation>
    </message>
    <message>
        <source>It is closed for good</source>
        <translation>账户已永久关闭</translation>
    </message>
    <message>
        <source>Freeze it, or change its credit line and its limits</source>
        <translation>停用账户，或更改其信用额度和限额</translation>
    </message>
    <message>
        <source>What is left goes to another account</source>
        <translation>余额转入另一账户</translation>
    </message>
    <message>
        <source>change the account</source>
        <translation>更改账户</translation>
    </message>
    <message>
        <source>The account was not changed. %1</source>
        <translation>账户没有更改。%1</translation>
    </message>
    <message>
        <source>%1: one debit at a time.</source>
        <translation>%1：一次一笔借记。</translation>
    </message>
    <message>
        <source>%1: debits wait only where money is short.</source>
        <translation>%1：借记仅在资金不足时等待。</translation>
    </message>
    <message>
        <source>A bank&apos;s own account is never closed</source>
        <translation>银行自己的账户不会销户</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountsModel</name>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>posted</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>available</source>
        <translation>可用</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>变动时间</translation>
    </message>
    <message>
        <source>opening lost</source>
        <translation>开户余额丢失</translation>
    </message>
    <message>
        <source>%1 (opening lost)</source>
        <translation>%1（开户余额丢失）</translation>
    </message>
    <message>
        <source>any amount</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>state and bounds</source>
        <translation>状态与限额</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::Bookings</name>
    <message>
        <source>older ones cannot be read: %1</source>
        <translation>无法读取更早的入账：%1</translation>
    </message>
    <message>
        <source>reading older ones</source>
        <translation>正在读取更早的入账</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ChangeAccountDialog</name>
    <message>
        <source>%1 more</source>
        <translation>另外 %1 笔</translation>
    </message>
    <message>
        <source>Change the account of %1</source>
        <translation>更改 %1 的账户</translation>
    </message>
    <message>
        <source>%1 is there, %2 of it on hold.</source>
        <translation>账上有 %1，其中 %2 已冻结。</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>No payments out</source>
        <translation>只收不付</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>停用</translation>
    </message>
    <message>
        <source>What may happen to the account</source>
        <translation>账户可以做什么</translation>
    </message>
    <message>
        <source>Credit line</source>
        <translation>信用额度</translation>
    </message>
    <message>
        <source>Holds at most</source>
        <translation>余额上限</translation>
    </message>
    <message>
        <source>Pays at most a day</source>
        <translation>每日付款上限</translation>
    </message>
    <message>
        <source>Other names, such as a phone number</source>
        <translation>别名，例如电话号码</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Leave it as it is</source>
        <translation>保持不变</translation>
    </message>
    <message>
        <source>Change it</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Nothing goes in or out.</source>
        <translation>资金不进也不出。</translation>
    </message>
    <message>
        <source>It can be paid, and pays nobody.</source>
        <translation>可以收款，不能付款。</translation>
    </message>
    <message>
        <source>What is on hold ends as its payments are decided.</source>
        <translation>已冻结的资金按其支付的决定处理。</translation>
    </message>
    <message>
        <source>More is used than that: nothing goes out until %1 is paid back.</source>
        <translation>已用的超过此额度：还清 %1 之前不能付款。</translation>
    </message>
    <message>
        <source>%1 can still come in.</source>
        <translation>还可以收入 %1。</translation>
    </message>
    <message>
        <source>More lies there already: nothing comes in until it is less.</source>
        <translation>账上已经更多：减少之前不能收款。</translation>
    </message>
    <message>
        <source>That is how it is now.</source>
        <translation>目前就是如此。</translation>
    </message>
    <message>
        <source>Changing it...</source>
        <translation>正在更改...</translation>
    </message>
    <message>
        <source>The account of %1 is changed.</source>
        <translation>%1 的账户已更改。</translation>
    </message>
    <message>
        <source>%1 is available.</source>
        <translation>可用 %1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::CloseAccountDialog</name>
    <message>
        <source>Close the account of %1</source>
        <translation>关闭 %1 的账户</translation>
    </message>
    <message>
        <source>Nothing is left there. Closed, it takes and pays nothing for ever, and its number is never used again.</source>
        <translation>账上没有余额。关闭后永远不能收付款，账号也不再使用。</translation>
    </message>
    <message>
        <source>What is left goes to</source>
        <translation>余额转入</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Keep it</source>
        <translation>保留账户</translation>
    </message>
    <message>
        <source>Close it for ever</source>
        <translation>永久关闭</translation>
    </message>
    <message>
        <source>Under way, and awaited: %1.</source>
        <translation>正在进行，将等待其结束：%1。</translation>
    </message>
    <message>
        <source>Waits for its day, and will be refused then: %1.</source>
        <translation>待付，到期时将被拒绝：%1。</translation>
    </message>
    <message>
        <source>Choose the account that gets what is left</source>
        <translation>请选择接收余额的账户</translation>
    </message>
    <message>
        <source>Closing it...</source>
        <translation>正在关闭...</translation>
    </message>
    <message>
        <source>The account of %1 is closed.</source>
        <translation>%1 的账户已关闭。</translation>
    </message>
    <message>
        <source>The account of %1 is closed; %2 went over.</source>
        <translation>%1 的账户已关闭；%2 已转出。</translation>
    </message>
    <message>
        <source>Its %1 go to the account that you name. Then this one takes and pays nothing for ever, and its number is never used again.</source>
        <translation>其中的 %1 会转到您指定的账户。此后这个账户永远不再收付款，其账号也永不再用。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::LockPicture</name>
    <message>
        <source>Who is behind whose lock</source>
        <translation>谁在等谁的锁</translation>
    </message>
    <message>
        <source>%1 more wait</source>
        <translation>另有 %1 笔等待</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::MoneyPlace</name>
    <message>
        <source>Accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>of every participant</source>
        <translation>所有参与者</translation>
    </message>
    <message>
        <source>Show names and accounts in full</source>
        <translation>完整显示姓名和账号</translation>
    </message>
    <message>
        <source>Filter accounts</source>
        <translation>筛选账户</translation>
    </message>
    <message>
        <source>currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>posted</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>difference</source>
        <translation>差额</translation>
    </message>
    <message>
        <source>Sums</source>
        <translation>合计</translation>
    </message>
    <message>
        <source>per currency, all participants</source>
        <translation>按币种，所有参与者</translation>
    </message>
    <message>
        <source>Sums per currency</source>
        <translation>按币种合计</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>held by</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>for</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Holds and locks</source>
        <translation>冻结与锁</translation>
    </message>
    <message>
        <source>Nothing is on hold.</source>
        <translation>没有冻结。</translation>
    </message>
    <message>
        <source>A payment holds its money from the vote to the decision: milliseconds, when all is well.</source>
        <translation>支付从投票到决定期间冻结款项：一切正常时只有几毫秒。</translation>
    </message>
    <message>
        <source>booked</source>
        <translation>入账时间</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>with</source>
        <translation>对方</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>of the chosen account</source>
        <translation>所选账户</translation>
    </message>
    <message>
        <source>Account history</source>
        <translation>账户历史</translation>
    </message>
    <message>
        <source>%1 held, the oldest %2 shown; %3 wait</source>
        <translation>%1 笔冻结，显示最久的 %2 笔；%3 笔等待</translation>
    </message>
    <message>
        <source>%1 held, %2 wait</source>
        <translation>%1 笔冻结，%2 笔等待</translation>
    </message>
    <message>
        <source>No account is chosen.</source>
        <translation>没有选中账户。</translation>
    </message>
    <message>
        <source>Choose one to see every booking with its running balance.</source>
        <translation>选择一个账户，即可查看每笔入账及其余额变化。</translation>
    </message>
    <message>
        <source>before</source>
        <translation>此前</translation>
    </message>
    <message>
        <source>none seen yet</source>
        <translation>尚未见到</translation>
    </message>
    <message>
        <source>as first seen</source>
        <translation>首次见到时</translation>
    </message>
    <message>
        <source>1 booking</source>
        <translation>1 笔入账</translation>
    </message>
    <message>
        <source>%1 bookings</source>
        <translation>%1 笔入账</translation>
    </message>
    <message>
        <source>under way, not yet everywhere</source>
        <translation>在途，尚未到达所有参与者</translation>
    </message>
    <message>
        <source>sums agree</source>
        <translation>合计相符</translation>
    </message>
    <message>
        <source>sums do not agree</source>
        <translation>合计不符</translation>
    </message>
    <message>
        <source>of every participant, as of %1</source>
        <translation>所有参与者，截至 %1</translation>
    </message>
    <message>
        <source>%1, standing still under your hand</source>
        <translation>%1，在您手下保持不动</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Names and accounts are shown in full for %1.</source>
        <translation>姓名和账号对 %1 完整显示。</translation>
    </message>
    <message>
        <source>Names and accounts are masked.</source>
        <translation>姓名和账号已遮蔽。</translation>
    </message>
    <message>
        <source>show names and accounts in full</source>
        <translation>完整显示姓名和账号</translation>
    </message>
    <message>
        <source>Still masked: it could not be recorded. %1</source>
        <translation>仍然遮蔽：无法留下记录。%1</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另外 %1 笔</translation>
    </message>
    <message>
        <source>these bookings</source>
        <translation>所列入账</translation>
    </message>
    <message>
        <source>without %1, which did not start</source>
        <translation>不含未能启动的 %1</translation>
    </message>
    <message>
        <source>not judged</source>
        <translation>未核对</translation>
    </message>
    <message>
        <source>not known: openings are lost</source>
        <translation>未知：开户余额丢失</translation>
    </message>
    <message>
        <source>Parked</source>
        <translation>待付</translation>
    </message>
    <message>
        <source>Page of Money</source>
        <translation>资金的页面</translation>
    </message>
    <message>
        <source>Parked %1</source>
        <translation>待付 %1</translation>
    </message>
    <message>
        <source>Payments that wait for their day</source>
        <translation>等待到期日的支付</translation>
    </message>
    <message>
        <source>Money, Parked</source>
        <translation>资金，待付</translation>
    </message>
    <message>
        <source>Who waits behind whose lock</source>
        <translation>谁在等谁的锁</translation>
    </message>
    <message>
        <source>Money, Accounts</source>
        <translation>资金，账户</translation>
    </message>
    <message>
        <source>Holds</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>Waits</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Holds, or who waits for a lock</source>
        <translation>冻结，或谁在等锁</translation>
    </message>
    <message>
        <source>Waits %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>Export...</source>
        <translation>导出...</translation>
    </message>
    <message>
        <source>All accounts that match, as a table for spreadsheets</source>
        <translation>所有匹配的账户，作为供电子表格使用的表</translation>
    </message>
    <message>
        <source>Export accounts</source>
        <translation>导出账户</translation>
    </message>
    <message>
        <source>accounts</source>
        <comment>a file&apos;s name</comment>
        <translation>账户</translation>
    </message>
    <message>
        <source>at opening</source>
        <translation>开户时</translation>
    </message>
    <message>
        <source>the newest %1 bookings</source>
        <translation>最新的 %1 笔入账</translation>
    </message>
    <message>
        <source>Positions</source>
        <translation>头寸</translation>
    </message>
    <message>
        <source>What banks owe each other, and settling it</source>
        <translation>银行之间的欠款及其结算</translation>
    </message>
    <message>
        <source>Money, Positions</source>
        <translation>资金，头寸</translation>
    </message>
    <message>
        <source>New account...</source>
        <translation>新账户…</translation>
    </message>
    <message>
        <source>Open an account</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>for a customer, or a wallet</source>
        <translation>为客户开户，或开立钱包</translation>
    </message>
    <message>
        <source>node, account, holder, currency; held; amount&gt;100</source>
        <translation>节点、账号、户名、币种；held；amount&gt;100</translation>
    </message>
    <message>
        <source>too large to show</source>
        <translation>数额过大，无法显示</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::NettingPicture</name>
    <message>
        <source>%1 are left to be paid.</source>
        <translation>剩下 %1 要付。</translation>
    </message>
    <message>
        <source>%1 become %2</source>
        <translation>%1 变为 %2</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 至 %2：%3</translation>
    </message>
    <message>
        <source>An example: three banks, one morning</source>
        <translation>示例：三家银行，一个上午</translation>
    </message>
    <message>
        <source>what customers sent</source>
        <translation>客户汇出的款项</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>在 %1</translation>
    </message>
    <message>
        <source>what is left to pay</source>
        <translation>剩下要付的款项</translation>
    </message>
    <message>
        <source>Nothing is left to be settled.</source>
        <translation>没有待结算的款项。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::OpenAccountDialog</name>
    <message>
        <source>Open an account</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>It begins with nothing: money comes by payments, a deposit or a top-up.</source>
        <translation>开户时余额为零：资金通过付款、存款或充值进入。</translation>
    </message>
    <message>
        <source>The bank that keeps it</source>
        <translation>开户行</translation>
    </message>
    <message>
        <source>Current account</source>
        <translation>活期账户</translation>
    </message>
    <message>
        <source>Wallet</source>
        <translation>钱包</translation>
    </message>
    <message>
        <source>Kind of account</source>
        <translation>账户种类</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>账号</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有人</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Credit line</source>
        <translation>信用额度</translation>
    </message>
    <message>
        <source>Holds at most</source>
        <translation>余额上限</translation>
    </message>
    <message>
        <source>Pays at most a day</source>
        <translation>每日付款上限</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Open it</source>
        <translation>开立</translation>
    </message>
    <message>
        <source>Opening it...</source>
        <translation>正在开立…</translation>
    </message>
    <message>
        <source>The account of %1 is open.</source>
        <translation>%1 的账户已开立。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::PositionBarDelegate</name>
    <message>
        <source>cap</source>
        <translation>上限</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::PositionSteps</name>
    <message>
        <source>What each bank owed over the day</source>
        <translation>各行当日欠款的变化</translation>
    </message>
    <message>
        <source>%1 owed at most %2</source>
        <translation>%1 最多欠 %2</translation>
    </message>
    <message>
        <source>No payment between banks yet.</source>
        <translation>尚无跨行支付。</translation>
    </message>
    <message>
        <source>owes %1</source>
        <translation>欠款 %1</translation>
    </message>
    <message>
        <source>is owed %1</source>
        <translation>应收 %1</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>dotted: a window closed</source>
        <translation>点线：场次关闭</translation>
    </message>
    <message>
        <source>dashed: cap of %1</source>
        <translation>虚线：%1 的上限</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::PositionsPage</name>
    <message>
        <source>Positions</source>
        <translation>头寸</translation>
    </message>
    <message>
        <source>what banks owe each other</source>
        <translation>银行彼此的欠款</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Windows</source>
        <translation>清算场次</translation>
    </message>
    <message>
        <source>Nobody counts yet what the banks owe each other.</source>
        <translation>还没有人统计银行彼此的欠款。</translation>
    </message>
    <message>
        <source>When a customer of one bank pays a customer of another, the first bank owes the second that money. Clearing adds all of it up and sets it off, so that little is left to be paid. For that, one bank keeps an account for each of the others.</source>
        <translation>一家银行的客户付款给另一家银行的客户时，前者就欠后者这笔钱。清算把所有欠款加总并相互抵销，剩下要付的很少。为此，由一家银行替其他每家银行设一个账户。</translation>
    </message>
    <message>
        <source>Set up settlement...</source>
        <translation>设置结算...</translation>
    </message>
    <message>
        <source>Bring in money...</source>
        <translation>调入资金...</translation>
    </message>
    <message>
        <source>Cap...</source>
        <translation>上限...</translation>
    </message>
    <message>
        <source>Close the window...</source>
        <translation>关闭场次...</translation>
    </message>
    <message>
        <source>Settle...</source>
        <translation>结算...</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>owes  |  is owed</source>
        <translation>欠款  |  应收</translation>
    </message>
    <message>
        <source>owes</source>
        <translation>欠款</translation>
    </message>
    <message>
        <source>is owed</source>
        <translation>应收</translation>
    </message>
    <message>
        <source>due now</source>
        <translation>现已到期</translation>
    </message>
    <message>
        <source>can pay</source>
        <translation>可付</translation>
    </message>
    <message>
        <source>What banks owe each other</source>
        <translation>银行彼此的欠款</translation>
    </message>
    <message>
        <source>window</source>
        <translation>场次</translation>
    </message>
    <message>
        <source>fell due</source>
        <translation>到期金额</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>关闭于</translation>
    </message>
    <message>
        <source>settled</source>
        <translation>结算于</translation>
    </message>
    <message>
        <source>Closed windows</source>
        <translation>已关闭的场次</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>settlement accounts at %1</source>
        <translation>结算账户在 %1</translation>
    </message>
    <message>
        <source>due</source>
        <translation>待结算</translation>
    </message>
    <message>
        <source>Choose a bank in the list</source>
        <translation>请在列表中选择一家银行</translation>
    </message>
    <message>
        <source>Money from outside for the settlement account of the chosen bank</source>
        <translation>从外部为所选银行的结算账户调入资金</translation>
    </message>
    <message>
        <source>The most that the chosen bank may owe the others</source>
        <translation>所选银行最多可欠其他银行的金额</translation>
    </message>
    <message>
        <source>Nothing is owed that is not due already</source>
        <translation>没有尚未到期的欠款</translation>
    </message>
    <message>
        <source>Nothing is due: close the window first</source>
        <translation>没有到期款项：请先关闭场次</translation>
    </message>
    <message>
        <source>Over the day</source>
        <translation>当日变化</translation>
    </message>
    <message>
        <source>Guarantee fund...</source>
        <translation>担保基金...</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Credit line...</source>
        <translation>信用额度...</translation>
    </message>
    <message>
        <source>Repay the fund...</source>
        <translation>偿还基金...</translation>
    </message>
    <message>
        <source>lacks</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>Lets the chosen bank&apos;s settlement account go below zero, against collateral</source>
        <translation>凭抵押品允许所选银行的结算账户透支</translation>
    </message>
    <message>
        <source>It pays for a bank that cannot</source>
        <translation>它为无力支付的银行垫付</translation>
    </message>
    <message>
        <source>This bank owes the guarantee fund nothing</source>
        <translation>这家银行不欠担保基金</translation>
    </message>
    <message>
        <source>pays %1</source>
        <translation>应付 %1</translation>
    </message>
    <message>
        <source>gets %1</source>
        <translation>应收 %1</translation>
    </message>
    <message>
        <source>Filter banks</source>
        <translation>筛选银行</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>No bank fits this filter</source>
        <translation>没有符合此筛选条件的银行</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ScheduledPage</name>
    <message>
        <source>Parked</source>
        <translation>待付</translation>
    </message>
    <message>
        <source>payments that wait for their day</source>
        <translation>等待到期日的支付</translation>
    </message>
    <message>
        <source>Withdraw...</source>
        <translation>撤回...</translation>
    </message>
    <message>
        <source>Withdraw the chosen payment before its day</source>
        <translation>在到期日前撤回所选支付</translation>
    </message>
    <message>
        <source>Filter parked payments</source>
        <translation>筛选待付支付</translation>
    </message>
    <message>
        <source>Parked payments</source>
        <translation>待付支付</translation>
    </message>
    <message>
        <source>1 waits</source>
        <translation>1 笔等待</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1 笔等待</translation>
    </message>
    <message>
        <source>This filter cannot be read.</source>
        <translation>无法理解此筛选条件。</translation>
    </message>
    <message>
        <source>0 match.</source>
        <translation>0 条匹配。</translation>
    </message>
    <message>
        <source>Nothing waits for its day.</source>
        <translation>没有等待到期日的支付。</translation>
    </message>
    <message>
        <source>A payment with a day ahead is kept here, paid on that day, and can be withdrawn before: choose the day when you pay, or open a file whose payments name it.</source>
        <translation>日期在将来的支付保留在这里，到那天支付，此前可以撤回：在付款时选择日期，或打开写明日期的支付文件。</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>Withdraw %1</source>
        <translation>撤回 %1</translation>
    </message>
    <message>
        <source>%1 from %2 to %3 would be paid on %4. Withdrawn, it is not. Nothing is on hold for it.</source>
        <translation>%2 付给 %3 的 %1 将在 %4 支付。撤回后就不再支付。没有为它冻结资金。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Let it wait</source>
        <translation>让它继续等待</translation>
    </message>
    <message>
        <source>Withdraw</source>
        <translation>撤回</translation>
    </message>
    <message>
        <source>withdraw the payment</source>
        <translation>撤回支付</translation>
    </message>
    <message>
        <source>It was not withdrawn. %1</source>
        <translation>未能撤回。%1</translation>
    </message>
    <message>
        <source>%1 is withdrawn: it will not be paid.</source>
        <translation>%1 已撤回：不会支付。</translation>
    </message>
    <message>
        <source>None that waits is chosen</source>
        <translation>没有选中等待中的支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ScheduledRows</name>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>debtor → creditor</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>creditor&apos;s account</source>
        <translation>收款方账户</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>taken</source>
        <translation>受理时间</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>day</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>begun on %1</source>
        <translation>于 %1 开始</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a person, and their reason</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Waits no more</source>
        <translation>不再等待</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::SettlementActs</name>
    <message>
        <source>%1 lacks %2</source>
        <translation>%1 缺 %2</translation>
    </message>
    <message>
        <source>%1 are due, and everybody can pay.</source>
        <translation>%1 已到期，各行都有能力支付。</translation>
    </message>
    <message>
        <source>The window is open. It closes by itself at 10:00, 14:00 and 18:00; then what is owed is paid.</source>
        <translation>场次开放中。它在 10:00、14:00 和 18:00 自动关闭，随后支付欠款。</translation>
    </message>
    <message>
        <source>All is settled.</source>
        <translation>已全部结算。</translation>
    </message>
    <message>
        <source>Leave it</source>
        <translation>不做更改</translation>
    </message>
    <message>
        <source>Set up settlement</source>
        <translation>设置结算</translation>
    </message>
    <message>
        <source>One bank keeps an account for each of the others, from which they pay what they owe. It stays that bank. From now on each payment between banks also counts what they owe each other; no customer&apos;s money moves by this.</source>
        <translation>由一家银行替其他每家银行设一个账户，各行从中支付欠款。以后一直是这家银行。从现在起，银行之间的每笔支付同时计入彼此的欠款；客户的资金不因此变动。</translation>
    </message>
    <message>
        <source>The bank that keeps the accounts</source>
        <translation>设立账户的银行</translation>
    </message>
    <message>
        <source>Set it up</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Write an amount, such as 50000.00</source>
        <translation>请填写金额，例如 50000.00</translation>
    </message>
    <message>
        <source>Bring in money for %1</source>
        <translation>为 %1 调入资金</translation>
    </message>
    <message>
        <source>It comes from outside to the account that %1 has at %2, and %1 can pay with it what it owes.</source>
        <translation>资金从外部进入 %1 在 %2 的账户，%1 可用它支付欠款。</translation>
    </message>
    <message>
        <source>Bring it in</source>
        <translation>调入</translation>
    </message>
    <message>
        <source>Amount in %1</source>
        <translation>金额（%1）</translation>
    </message>
    <message>
        <source>Cap of %1</source>
        <translation>%1 的上限</translation>
    </message>
    <message>
        <source>Set the cap</source>
        <translation>设置上限</translation>
    </message>
    <message>
        <source>Close the window</source>
        <translation>关闭场次</translation>
    </message>
    <message>
        <source>What the banks owe each other now falls due: %1. What customers pay later belongs to the next window. No money moves by this.</source>
        <translation>银行目前彼此的欠款就此到期：%1。客户之后的付款属于下一场次。资金不因此变动。</translation>
    </message>
    <message>
        <source>Settle</source>
        <translation>结算</translation>
    </message>
    <message>
        <source>One payment over all banks, from and to their accounts at %1: all of it happens, or nothing.</source>
        <translation>一笔涵盖所有银行的支付，在它们于 %1 的账户之间进行：要么全部完成，要么什么也不发生。</translation>
    </message>
    <message>
        <source>gets %1</source>
        <translation>收到 %1</translation>
    </message>
    <message>
        <source>pays %1, and lacks %2</source>
        <translation>支付 %1，缺 %2</translation>
    </message>
    <message>
        <source>pays %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>As it stands the payment will be refused, and nothing moves.</source>
        <translation>照目前情况，这笔支付会被拒绝，资金不会变动。</translation>
    </message>
    <message>
        <source>settle</source>
        <translation>结算</translation>
    </message>
    <message>
        <source>%1 are not decided yet. The Timeline shows where the payment stands.</source>
        <translation>%1 尚未决定。时间线显示这笔支付的进展。</translation>
    </message>
    <message>
        <source>Nothing moved: %1</source>
        <translation>资金没有变动：%1</translation>
    </message>
    <message>
        <source>Nothing moved, for %1 cannot pay.</source>
        <translation>资金没有变动，因为 %1 无力支付。</translation>
    </message>
    <message>
        <source>Window %1 is closed: %2 are due.</source>
        <translation>场次 %1 已关闭：%2 到期。</translation>
    </message>
    <message>
        <source>Settled: %1 are paid.</source>
        <translation>已结算：支付了 %1。</translation>
    </message>
    <message>
        <source>From now on it is counted what the banks owe each other.</source>
        <translation>从现在起统计银行彼此的欠款。</translation>
    </message>
    <message>
        <source>The cap is set.</source>
        <translation>上限已设置。</translation>
    </message>
    <message>
        <source>%1 are due, and %2. Until that is there nobody is paid. Bring in money, give a credit line, or settle with the guarantee fund.</source>
        <translation>%1 已到期，而 %2。资金到位之前谁也收不到款。请调入资金、给予信用额度，或动用担保基金结算。</translation>
    </message>
    <message>
        <source>%1 owes the guarantee fund %2.</source>
        <translation>%1 欠担保基金 %2。</translation>
    </message>
    <message>
        <source>The guarantee fund holds %1.</source>
        <translation>担保基金现有 %1。</translation>
    </message>
    <message>
        <source>%1 may owe the others any amount.</source>
        <translation>%1 对其他银行的欠款不设上限。</translation>
    </message>
    <message>
        <source>%1 is stopped by the least cap, %2: it can be paid, and sends only what it is owed.</source>
        <translation>%1 已被最低上限 %2 止付：可以收款，付款不得超过应收金额。</translation>
    </message>
    <message>
        <source>%1 may owe the others %2 at most.</source>
        <translation>%1 最多可欠其他银行 %2。</translation>
    </message>
    <message>
        <source>Its settlement account stands at %1.</source>
        <translation>其结算账户余额为 %1。</translation>
    </message>
    <message>
        <source>It has a credit line of %1.</source>
        <translation>它有 %1 的信用额度。</translation>
    </message>
    <message>
        <source>That is more than it can pay.</source>
        <translation>这超过了它的支付能力。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Collateral</source>
        <translation>抵押品</translation>
    </message>
    <message>
        <source>At most %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>Credit line of %1</source>
        <translation>%1 的信用额度</translation>
    </message>
    <message>
        <source>%2 lets the settlement account of %1 go so far below zero. Name what %1 has pledged for it; the audit keeps that.</source>
        <translation>%2 允许 %1 的结算账户透支到这个金额。请写明 %1 为此提供的抵押品；审计会保留这条记录。</translation>
    </message>
    <message>
        <source>Set the credit line</source>
        <translation>设定信用额度</translation>
    </message>
    <message>
        <source>It then still lacks %1.</source>
        <translation>届时仍缺 %1。</translation>
    </message>
    <message>
        <source>It can then pay %1.</source>
        <translation>届时可付 %1。</translation>
    </message>
    <message>
        <source>Bring money into the guarantee fund</source>
        <translation>向担保基金调入资金</translation>
    </message>
    <message>
        <source>The fund pays for a bank that cannot, if you say so when you settle. That bank then owes it the money. It holds %1 at %2; what you bring comes from outside.</source>
        <translation>如果你在结算时选择动用，基金就为无力支付的银行垫付，该银行随后欠基金这笔钱。基金在 %2 现有 %1；调入的资金来自外部。</translation>
    </message>
    <message>
        <source>Repay the guarantee fund</source>
        <translation>偿还担保基金</translation>
    </message>
    <message>
        <source>%1 owes the fund %2. It pays from its settlement account, which can give %3.</source>
        <translation>%1 欠基金 %2。款项从其结算账户支付，该账户可付 %3。</translation>
    </message>
    <message>
        <source>Repay</source>
        <translation>偿还</translation>
    </message>
    <message>
        <source>A payment by which %1 would owe the others more than this is refused. What it already owes stays. 0 stops the bank; an empty field takes the cap away.</source>
        <translation>若某笔支付使 %1 欠其他银行的金额超过此数，则被拒绝。已有的欠款不变。填 0 对该行止付；留空则取消上限。</translation>
    </message>
    <message>
        <source>The guarantee fund pays %1; it holds %2</source>
        <translation>由担保基金垫付 %1；基金现有 %2</translation>
    </message>
    <message>
        <source>Everybody is paid. Whoever lacked money owes it to the fund.</source>
        <translation>各行都会收到款。资金不足的银行欠基金这笔钱。</translation>
    </message>
    <message>
        <source>The guarantee fund holds only %1.</source>
        <translation>担保基金只有 %1。</translation>
    </message>
    <message>
        <source>The guarantee fund has got %1 back.</source>
        <translation>担保基金已收回 %1。</translation>
    </message>
    <message>
        <source>The credit line is set.</source>
        <translation>信用额度已设定。</translation>
    </message>
    <message>
        <source>If the window closed now, %1 would be short of %2.</source>
        <translation>若场次现在关闭，%1 将缺 %2。</translation>
    </message>
    <message>
        <source>It owes the guarantee fund %1.</source>
        <translation>它欠担保基金 %1。</translation>
    </message>
    <message>
        <source>%1 have come in.</source>
        <translation>%1 已到账。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::WaitsModel</name>
    <message>
        <source>is voting</source>
        <translation>正在投票</translation>
    </message>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>waits for another lock</source>
        <translation>在等另一把锁</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>has it</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>let go this moment</source>
        <translation>刚刚放开</translation>
    </message>
    <message>
        <source>behind %1</source>
        <translation>排在 %1 之后</translation>
    </message>
    <message>
        <source>1 waits</source>
        <translation>1 笔等待</translation>
    </message>
    <message>
        <source>%1 wait</source>
        <translation>%1 笔等待</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <comment>why a payment keeps a lock; how many wait for it</comment>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>in line</source>
        <translation>排队</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>for</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>why</source>
        <translation>原因</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::WaitsPane</name>
    <message>
        <source>Who waits for a lock</source>
        <translation>谁在等锁</translation>
    </message>
    <message>
        <source>Who waited then is not known.</source>
        <translation>当时谁在等待，不得而知。</translation>
    </message>
    <message>
        <source>No log keeps who waits for a lock.</source>
        <translation>没有日志记录谁在等锁。</translation>
    </message>
    <message>
        <source>Nobody waits for a lock.</source>
        <translation>没有支付在等锁。</translation>
    </message>
    <message>
        <source>A payment waits while others have on hold what it needs, and is refused if that takes too long.</source>
        <translation>所需的钱被其他支付冻结时，支付会等待；等得太久就会被拒绝。</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>an account, a bank</comment>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>1 more has money on hold</source>
        <translation>另有 1 笔也冻结了款项</translation>
    </message>
    <message>
        <source>%1 more have money on hold</source>
        <translation>另有 %1 笔也冻结了款项</translation>
    </message>
    <message>
        <source>waits %1</source>
        <translation>等待 %1</translation>
    </message>
    <message>
        <source>behind %1</source>
        <translation>排在 %1 之后</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::WhoseAccounts</name>
    <message>
        <source>Customers</source>
        <translation>客户</translation>
    </message>
    <message>
        <source>Banks</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Accounts of customers, or the banks&apos; own</source>
        <translation>客户账户或银行自有账户</translation>
    </message>
    <message>
        <source>Banks keep accounts of their own for fees, cards, clearing and settlement</source>
        <translation>银行为手续费、银行卡、清算和结算设有自有账户</translation>
    </message>
    <message>
        <source>Show them</source>
        <translation>显示这些账户</translation>
    </message>
    <message>
        <source>Customers %1</source>
        <translation>客户 %1</translation>
    </message>
    <message>
        <source>Banks %1</source>
        <translation>银行 %1</translation>
    </message>
    <message>
        <source>None of the banks&apos; own accounts matches.</source>
        <translation>没有匹配的银行自有账户。</translation>
    </message>
    <message>
        <source>No customer&apos;s account matches.</source>
        <translation>没有匹配的客户账户。</translation>
    </message>
    <message>
        <source>Found among the customers&apos; accounts: %1.</source>
        <translation>在客户账户中找到 %1 个。</translation>
    </message>
    <message>
        <source>Found among the banks&apos; own accounts: %1.</source>
        <translation>在银行自有账户中找到 %1 个。</translation>
    </message>
    <message>
        <source>No account matches.</source>
        <translation>没有匹配的账户。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::plots::TimeSeriesPlot</name>
    <message>
        <source>now</source>
        <comment>where the time axis ends</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Copy as table</source>
        <translation>以表格复制</translation>
    </message>
    <message>
        <source>Show as table</source>
        <translation>以表格显示</translation>
    </message>
    <message>
        <source>nothing measured</source>
        <translation>没有测量</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ApprovalNotifier</name>
    <message>
        <source>%1 asks you to approve: %2, for %3. Why: %4</source>
        <translation>%1 请您批准：%2（%3）。理由：%4</translation>
    </message>
    <message>
        <source>%1 has approved what you asked for, for %2.</source>
        <translation>%1 批准了您对 %2 的请求。</translation>
    </message>
    <message>
        <source>%1 has approved what you asked for, for %2: %3</source>
        <translation>%1 批准了您对 %2 的请求：%3</translation>
    </message>
    <message>
        <source>%1 has declined what you asked for, for %2: %3</source>
        <translation>%1 拒绝了您对 %2 的请求：%3</translation>
    </message>
    <message>
        <source>Your request to %1, for %2, has lapsed. Since then: %3</source>
        <translation>您的请求已失效：%1（%2）。此后：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::AttachDialog</name>
    <message>
        <source>Look at your databases</source>
        <translation>查看您的数据库</translation>
    </message>
    <message>
        <source>Which PostgreSQL or MariaDB server holds transactions that nobody finishes? It is only read until you settle one.</source>
        <translation>哪台 PostgreSQL 或 MariaDB 服务器中有无人结束的事务？在您处理某个事务之前，只读取它。</translation>
    </message>
    <message>
        <source>what to call it here, such as orders</source>
        <translation>在此处的名称，例如 orders</translation>
    </message>
    <message>
        <source>production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Practise on two private servers</source>
        <translation>用两台私有服务器练习</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Asking the server...</source>
        <translation>正在询问服务器...</translation>
    </message>
    <message>
        <source>Starting two private servers with transactions that nobody finishes. This takes some seconds.</source>
        <translation>正在启动两台私有服务器，其中有无人结束的事务。需要几秒钟。</translation>
    </message>
    <message>
        <source>by its address</source>
        <translation>通过地址</translation>
    </message>
    <message>
        <source>by a service of PostgreSQL</source>
        <translation>通过 PostgreSQL 的服务名</translation>
    </message>
    <message>
        <source>by an option file of MariaDB</source>
        <translation>通过 MariaDB 的选项文件</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>none but [client]</source>
        <translation>只有 [client]</translation>
    </message>
    <message>
        <source>Reach it</source>
        <translation>连接方式</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>An option file of MariaDB</source>
        <translation>MariaDB 的选项文件</translation>
    </message>
    <message>
        <source>its name in pg_service.conf</source>
        <translation>它在 pg_service.conf 中的名称</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>Or mariadb://ana@db2. Leave out the password: it is read from ~/.pgpass or ~/.my.cnf, or you are asked for it.</source>
        <translation>或 mariadb://ana@db2。不要写密码：它会从 ~/.pgpass 或 ~/.my.cnf 读取，否则会询问您。</translation>
    </message>
    <message>
        <source>The password is read from the same file, or you are asked for it.</source>
        <translation>密码从同一文件读取，否则会询问您。</translation>
    </message>
    <message>
        <source>There are: %1.</source>
        <translation>现有：%1。</translation>
    </message>
    <message>
        <source>Attach it all the same</source>
        <translation>仍然连接</translation>
    </message>
    <message>
        <source>Where is it?</source>
        <translation>它在哪里？</translation>
    </message>
    <message>
        <source>The server does not take this password: %1</source>
        <translation>服务器不接受此密码：%1</translation>
    </message>
    <message>
        <source>%1. Type it here: this window keeps it in memory alone, and asks again when you open it the next time.</source>
        <translation>%1。请在此输入：本窗口只将其保存在内存中，下次打开时会再次询问。</translation>
    </message>
    <message>
        <source>This server is attached already, as %1. All its databases are shown there.</source>
        <translation>此服务器已以 %1 的名称连接。它的所有数据库都显示在那里。</translation>
    </message>
    <message>
        <source>It does not answer: %1</source>
        <translation>它没有应答：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::CloseGuard</name>
    <message>
        <source>Stop paying %1?</source>
        <translation>停止支付 %1？</translation>
    </message>
    <message>
        <source>Go on paying</source>
        <translation>继续支付</translation>
    </message>
    <message>
        <source>Stop and close</source>
        <translation>停止并关闭</translation>
    </message>
    <message>
        <source>%1 of %2 payments are done. What has begun ends; the rest is not begun. Open the file again to pay it: nothing is paid twice.</source>
        <translation>%2 笔支付中已完成 %1 笔。已开始的会完成；其余不再开始。重新打开文件即可支付其余部分：不会重复支付。</translation>
    </message>
    <message>
        <source>What has begun ends.</source>
        <translation>已开始的会完成。</translation>
    </message>
    <message>
        <source>Stop in the middle?</source>
        <translation>中途停止？</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>%1 are getting their orders. What is under way is carried out; the others get none.</source>
        <translation>%1正在逐笔收到指令。进行中的会执行完；其余的不会收到。</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>Stop the cluster?</source>
        <translation>停止集群？</translation>
    </message>
    <message>
        <source>Keep the cluster running</source>
        <translation>让集群继续运行</translation>
    </message>
    <message>
        <source>Stop the cluster</source>
        <translation>停止集群</translation>
    </message>
    <message>
        <source>It runs in this window and ends with it. %1, with what is on hold and locked, until it is started again. Whoever else is connected to it loses it.</source>
        <translation>它在此窗口中运行，并随窗口一起结束。%1，连同被冻结和加锁的款项，直到它再次启动。连接到它的其他人也会失去它。</translation>
    </message>
    <message>
        <source>1 payment stays in doubt</source>
        <translation>1 笔支付仍然存疑</translation>
    </message>
    <message>
        <source>%1 payments stay in doubt</source>
        <translation>%1 笔支付仍然存疑</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterCommands</name>
    <message>
        <source>Heal all: take away every fault</source>
        <translation>全部修复：取消每个故障</translation>
    </message>
    <message>
        <source>held messages go on</source>
        <translation>被扣住的报文继续</translation>
    </message>
    <message>
        <source>heal all</source>
        <translation>全部修复</translation>
    </message>
    <message>
        <source>There was no fault.</source>
        <translation>没有故障。</translation>
    </message>
    <message>
        <source>1 fault taken away.</source>
        <translation>已取消 1 个故障。</translation>
    </message>
    <message>
        <source>%1 faults taken away.</source>
        <translation>已取消 %1 个故障。</translation>
    </message>
    <message>
        <source>Ask again: everything that is stuck</source>
        <translation>再次询问：所有滞留的支付</translation>
    </message>
    <message>
        <source>Deliver again: every decision that somebody waits for</source>
        <translation>再次送达：有人等待的每个决定</translation>
    </message>
    <message>
        <source>Still at it: %1 of %2 payments.</source>
        <translation>仍在进行：%2 笔支付中的第 %1 笔。</translation>
    </message>
    <message>
        <source>forces nothing</source>
        <translation>不强制任何结果</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Ask the coordinator again for the selected payment</source>
        <translation>就所选支付再次询问协调者</translation>
    </message>
    <message>
        <source>Abort the selected payment at the coordinator</source>
        <translation>在协调者处中止所选支付</translation>
    </message>
    <message>
        <source>safe while it collects votes</source>
        <translation>在其收集投票期间是安全的</translation>
    </message>
    <message>
        <source>it is %1</source>
        <translation>它%1</translation>
    </message>
    <message>
        <source>not in production</source>
        <translation>生产环境中不可用</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>%1 has crashed: what it had not synced is gone.</source>
        <translation>%1 已崩溃：尚未落盘的内容已丢失。</translation>
    </message>
    <message>
        <source>it is down</source>
        <translation>它已宕机</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>%1 is back and has read its log.</source>
        <translation>%1 已恢复，并已读取其日志。</translation>
    </message>
    <message>
        <source>it is up</source>
        <translation>它在运行</translation>
    </message>
    <message>
        <source>Suspend %1</source>
        <translation>挂起 %1</translation>
    </message>
    <message>
        <source>%1 is suspended.</source>
        <translation>%1 已挂起。</translation>
    </message>
    <message>
        <source>it is not up</source>
        <translation>它没有运行</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>%1 goes on.</source>
        <translation>%1 继续运行。</translation>
    </message>
    <message>
        <source>it is not suspended</source>
        <translation>它没有挂起</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留。</translation>
    </message>
    <message>
        <source>deliver again</source>
        <translation>再次送达</translation>
    </message>
    <message>
        <source>ask again</source>
        <translation>再次询问</translation>
    </message>
    <message>
        <source>Asked for %1; %2 not possible: %3</source>
        <translation>已询问 %1 笔；%2 笔不可行：%3</translation>
    </message>
    <message>
        <source>Delivered for %1; %2 not possible: %3</source>
        <translation>已送达 %1 笔；%2 笔不可行：%3</translation>
    </message>
    <message>
        <source>Asked again for 1 payment.</source>
        <translation>已就 1 笔支付再次询问。</translation>
    </message>
    <message>
        <source>Asked again for %1 payments.</source>
        <translation>已就 %1 笔支付再次询问。</translation>
    </message>
    <message>
        <source>Delivered for 1 payment.</source>
        <translation>已为 1 笔支付送达。</translation>
    </message>
    <message>
        <source>Delivered for %1 payments.</source>
        <translation>已为 %1 笔支付送达。</translation>
    </message>
    <message>
        <source>Not now: %1.</source>
        <translation>现在不行：%1。</translation>
    </message>
    <message>
        <source>Nothing waits for it any more.</source>
        <translation>已没有支付为此等待。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterConnection</name>
    <message>
        <source>Local sandbox</source>
        <translation>本地沙箱</translation>
    </message>
    <message>
        <source>A directory for the cluster&apos;s data</source>
        <translation>集群数据的目录</translation>
    </message>
    <message>
        <source>Stopping the cluster</source>
        <translation>正在停止集群</translation>
    </message>
    <message>
        <source>The nodes end in order; everything acknowledged is on disk.</source>
        <translation>各节点依次结束；所有已确认的内容都已落盘。</translation>
    </message>
    <message>
        <source>Closing</source>
        <translation>正在关闭</translation>
    </message>
    <message>
        <source>The cluster at %1 runs on.</source>
        <translation>%1 处的集群继续运行。</translation>
    </message>
    <message>
        <source>Starting the cluster</source>
        <translation>正在启动集群</translation>
    </message>
    <message>
        <source>The coordinator and its participants read their logs.</source>
        <translation>协调者及其参与者正在读取各自的日志。</translation>
    </message>
    <message>
        <source>Connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>Its environment and its nodes are known when it answers.</source>
        <translation>待其应答，即可知道它的环境和节点。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterStatus</name>
    <message>
        <source>NOT CONNECTED</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>no cluster chosen yet</source>
        <translation>尚未选择集群</translation>
    </message>
    <message>
        <source>not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>presumed abort</source>
        <translation>推定中止</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 个节点</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 个节点</translation>
    </message>
    <message>
        <source>1 server</source>
        <translation>1 台服务器</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
    <message>
        <source>no fault injection</source>
        <translation>不注入故障</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <translation>%1，截至 %2</translation>
    </message>
    <message>
        <source>still reading</source>
        <translation>仍在读取</translation>
    </message>
    <message>
        <source>no contact</source>
        <translation>没有联系</translation>
    </message>
    <message>
        <source>this view is %1 s behind the cluster</source>
        <translation>此视图比集群落后 %1 秒</translation>
    </message>
    <message>
        <source>every server answers</source>
        <translation>所有服务器都有应答</translation>
    </message>
    <message>
        <source>the node answers</source>
        <translation>该节点应答</translation>
    </message>
    <message>
        <source>all %1 nodes answer</source>
        <translation>%1 个节点全部应答</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>%1 do not answer</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>%1: known from the logs</source>
        <translation>%1：仅有日志记录</translation>
    </message>
    <message>
        <source>%1: the node answered</source>
        <translation>%1：节点有应答</translation>
    </message>
    <message>
        <source>%1: all %2 nodes answered</source>
        <translation>%1：全部 %2 个节点有应答</translation>
    </message>
    <message>
        <source>%1: %2 did not answer</source>
        <comment>a time, then nodes</comment>
        <translation>%1：%2 没有应答</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>reading</source>
        <translation>读取中</translation>
    </message>
    <message>
        <source>live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>? of %1</source>
        <translation>? / %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>The cluster no longer lets you in.</source>
        <translation>集群不再允许您进入。</translation>
    </message>
    <message>
        <source>No contact with the cluster.</source>
        <translation>与集群没有联系。</translation>
    </message>
    <message>
        <source>Nothing has been read yet.</source>
        <translation>尚未读到任何内容。</translation>
    </message>
    <message>
        <source>As of %1: what has happened since is not known, and nothing here can be acted on.</source>
        <translation>截至 %1：此后发生了什么尚不可知，在这里不能执行任何操作。</translation>
    </message>
    <message>
        <source>tries again by itself</source>
        <translation>会自行重试</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::DatabaseCommands</name>
    <message>
        <source>Other database servers are attached now.</source>
        <translation>现在连接了其他数据库服务器。</translation>
    </message>
    <message>
        <source>Show them</source>
        <translation>显示它们</translation>
    </message>
    <message>
        <source>That server belongs to another environment, which has a window of its own.</source>
        <translation>该服务器属于另一个环境，那个环境有自己的窗口。</translation>
    </message>
    <message>
        <source>Open it</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>%1 cannot be looked at without its password.</source>
        <translation>没有密码就无法查看 %1。</translation>
    </message>
    <message>
        <source>Type it</source>
        <translation>输入密码</translation>
    </message>
    <message>
        <source>only in the window of your databases</source>
        <translation>仅在数据库窗口中可用</translation>
    </message>
    <message>
        <source>Look at my databases</source>
        <translation>查看我的数据库</translation>
    </message>
    <message>
        <source>what is stuck in PostgreSQL and MariaDB, in a window of its own</source>
        <translation>PostgreSQL 和 MariaDB 中滞留的内容，在单独的窗口中</translation>
    </message>
    <message>
        <source>Read the decisions of a transaction manager</source>
        <translation>读取事务管理器的决定</translation>
    </message>
    <message>
        <source>Narayana&apos;s object store, Atomikos&apos; tmlog*.log</source>
        <translation>Narayana 的对象存储，Atomikos 的 tmlog*.log</translation>
    </message>
    <message>
        <source>Attach a database server</source>
        <translation>连接数据库服务器</translation>
    </message>
    <message>
        <source>Detach a database server</source>
        <translation>断开数据库服务器</translation>
    </message>
    <message>
        <source>nothing changes there</source>
        <translation>那里不会有任何变化</translation>
    </message>
    <message>
        <source>Show the database servers that are attached now</source>
        <translation>显示现在已连接的数据库服务器</translation>
    </message>
    <message>
        <source>this window shows them all</source>
        <translation>本窗口已全部显示</translation>
    </message>
    <message>
        <source>Type the password of a database server</source>
        <translation>输入数据库服务器的密码</translation>
    </message>
    <message>
        <source>no server waits for one</source>
        <translation>没有服务器在等待密码</translation>
    </message>
    <message>
        <source>Not now: transactions are getting their orders, and would go without.</source>
        <translation>现在不行：事务正在接收指令，否则会收不到。</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::DatabasesWindow</name>
    <message>
        <source>%1 wants a password</source>
        <translation>%1 需要密码</translation>
    </message>
    <message>
        <source>The password of %1.
It is kept in the memory of this window alone.</source>
        <translation>%1 的密码。
它只保存在本窗口的内存中。</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>暂不</translation>
    </message>
    <message>
        <source>Where does the transaction manager keep its decisions?</source>
        <translation>事务管理器把决定保存在哪里？</translation>
    </message>
    <message>
        <source>These decisions are read from now on. What is decided shows within seconds.</source>
        <translation>从现在起会读取这些决定。已决定的内容会在几秒内显示。</translation>
    </message>
    <message>
        <source>Detach a database server</source>
        <translation>断开数据库服务器</translation>
    </message>
    <message>
        <source>Which one is no longer to be looked at? Nothing changes at the server.</source>
        <translation>不再查看哪一台？服务器上不会有任何变化。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::DayField</name>
    <message>
        <source>d MMMM yyyy</source>
        <comment>a date as Qt writes it: 3 January 2027</comment>
        <translation>yyyy年M月d日</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Drill</name>
    <message>
        <source>Drill: settle a stuck payment</source>
        <translation>演练：了结一笔滞留的支付</translation>
    </message>
    <message>
        <source>T crashes with its decision untold</source>
        <translation>T 崩溃，其决定尚未告知</translation>
    </message>
    <message>
        <source>not in production</source>
        <translation>生产环境中不可用</translation>
    </message>
    <message>
        <source>it needs the accounts of the story</source>
        <translation>需要引导故事中的账户</translation>
    </message>
    <message>
        <source>drill</source>
        <translation>演练</translation>
    </message>
    <message>
        <source>%1 is on its way into trouble: T crashes with its decision on disk.</source>
        <translation>%1 即将陷入困境：T 的决定已落盘，随后崩溃。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FileDrop</name>
    <message>
        <source>Drop it here. It is shown first; nothing is paid yet.</source>
        <translation>拖放到这里。先显示内容，尚不支付。</translation>
    </message>
    <message>
        <source>Not now: %1.</source>
        <translation>现在不行：%1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FileImport</name>
    <message>
        <source>no cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>%1 is being paid; what you have opened waits until then.</source>
        <translation>正在支付 %1；您打开的文件会等到它完成。</translation>
    </message>
    <message>
        <source>%1 is done: %2 of %3 taken.</source>
        <translation>%1 已完成：%3 笔中受理了 %2 笔。</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>Open a payment file</source>
        <translation>打开支付文件</translation>
    </message>
    <message>
        <source>Payment files, pain.001 and CSV (*.xml *.csv *.txt *.tsv)</source>
        <translation>支付文件，pain.001 和 CSV (*.xml *.csv *.txt *.tsv)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FirstRun</name>
    <message>
        <source>Paying; T will crash with its decision on disk.</source>
        <translation>正在支付；T 将在决定落盘后崩溃。</translation>
    </message>
    <message>
        <source>Paying.</source>
        <translation>正在支付。</translation>
    </message>
    <message>
        <source>pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>Arming the fault.</source>
        <translation>正在预设故障。</translation>
    </message>
    <message>
        <source>arm the fault</source>
        <translation>预设故障</translation>
    </message>
    <message>
        <source>T reads its log.</source>
        <translation>T 正在读取其日志。</translation>
    </message>
    <message>
        <source>restart T</source>
        <translation>重启 T</translation>
    </message>
    <message>
        <source>Your first payment waits where you left it.</source>
        <translation>您的第一笔支付停在您离开的地方。</translation>
    </message>
    <message>
        <source>Back to the story</source>
        <translation>回到引导故事</translation>
    </message>
    <message>
        <source>The console was closed while T was down. T started again with it and read its log: INV-2042 has committed, and Mara has paid once.</source>
        <translation>控制台关闭时 T 处于宕机状态。T 随控制台重新启动并读取了日志：INV-2042 已提交，Mara 只付了一次款。</translation>
    </message>
    <message>
        <source>The story is over. Ctrl+K, &quot;first payment&quot;, tells it again.</source>
        <translation>引导故事已结束。按 Ctrl+K 并输入“第一笔支付”，即可重新讲述。</translation>
    </message>
    <message>
        <source>Had she called meanwhile: the amount is reserved, and she must not pay again until you confirm. Now: &quot;%1&quot;</source>
        <translation>如果她在此期间来电：金额已冻结，在您确认之前请勿再次付款。现在：“%1”</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::HandedTo</name>
    <message>
        <source>%1 has released %2 and names you: %3</source>
        <translation>%1 已释放 %2，并提到了您：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::KeysSheet</name>
    <message>
        <source>Keys</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>全局</translation>
    </message>
    <message>
        <source>Ctrl+K</source>
        <translation>Ctrl+K</translation>
    </message>
    <message>
        <source>Find a payment, run an action</source>
        <translation>查找支付，执行操作</translation>
    </message>
    <message>
        <source>Ctrl+1 .. 6</source>
        <translation>Ctrl+1 .. 6</translation>
    </message>
    <message>
        <source>Watch, Desk, Timeline, Log, Money, Lab</source>
        <translation>监控、处置台、时间线、日志、资金、实验室</translation>
    </message>
    <message>
        <source>Ctrl+F</source>
        <translation>Ctrl+F</translation>
    </message>
    <message>
        <source>Filter here</source>
        <translation>在此筛选</translation>
    </message>
    <message>
        <source>Ctrl+N</source>
        <translation>Ctrl+N</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>F6</source>
        <translation>F6</translation>
    </message>
    <message>
        <source>Next pane</source>
        <translation>下一个窗格</translation>
    </message>
    <message>
        <source>Alt+Left, Right</source>
        <translation>Alt+左、右</translation>
    </message>
    <message>
        <source>Selection before, after</source>
        <translation>上一个、下一个选中项</translation>
    </message>
    <message>
        <source>Ctrl+C</source>
        <translation>Ctrl+C</translation>
    </message>
    <message>
        <source>Copy the row</source>
        <translation>复制该行</translation>
    </message>
    <message>
        <source>Ctrl+Shift+C</source>
        <translation>Ctrl+Shift+C</translation>
    </message>
    <message>
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>F1</source>
        <translation>F1</translation>
    </message>
    <message>
        <source>This sheet</source>
        <translation>本表</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>F8</source>
        <translation>F8</translation>
    </message>
    <message>
        <source>Pause the view; the cluster runs on</source>
        <translation>暂停视图；集群继续运行</translation>
    </message>
    <message>
        <source>End</source>
        <translation>End</translation>
    </message>
    <message>
        <source>Back to live; in a list or a text its end</source>
        <translation>回到实时；在列表或文本中则到末尾</translation>
    </message>
    <message>
        <source>Timeline and lists, while they have focus</source>
        <translation>时间线和列表，当其拥有焦点时</translation>
    </message>
    <message>
        <source>j k</source>
        <translation>j k</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>行</translation>
    </message>
    <message>
        <source>, .</source>
        <translation>, .</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>w s</source>
        <translation>w s</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>a d</source>
        <translation>a d</translation>
    </message>
    <message>
        <source>Pan</source>
        <translation>平移</translation>
    </message>
    <message>
        <source>f</source>
        <translation>f</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>适应</translation>
    </message>
    <message>
        <source>x</source>
        <translation>x</translation>
    </message>
    <message>
        <source>Axis: folded, order, clock</source>
        <translation>坐标轴：折叠、顺序、时钟</translation>
    </message>
    <message>
        <source>m</source>
        <translation>m</translation>
    </message>
    <message>
        <source>Mark</source>
        <translation>标记</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Enter</translation>
    </message>
    <message>
        <source>Open the timeline</source>
        <translation>打开时间线</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>实验室</translation>
    </message>
    <message>
        <source>Ctrl+Shift+H</source>
        <translation>Ctrl+Shift+H</translation>
    </message>
    <message>
        <source>Single letters work while the timeline or a list has focus</source>
        <translation>时间线或列表拥有焦点时，单字母快捷键有效</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>Pay a file</source>
        <translation>支付文件</translation>
    </message>
    <message>
        <source>Desk</source>
        <translation>处置台</translation>
    </message>
    <message>
        <source>F6, Enter</source>
        <translation>F6，Enter</translation>
    </message>
    <message>
        <source>From the list: the next step of this payment</source>
        <translation>从列表出发：此支付的下一步</translation>
    </message>
    <message>
        <source>Ctrl++, Ctrl+-</source>
        <translation>Ctrl++、Ctrl+-</translation>
    </message>
    <message>
        <source>Everything larger, smaller; Ctrl+0 as usual</source>
        <translation>全部放大、缩小；Ctrl+0 恢复</translation>
    </message>
    <message>
        <source>F11</source>
        <translation>F11</translation>
    </message>
    <message>
        <source>Fill the screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Ctrl+G</source>
        <translation>Ctrl+G</translation>
    </message>
    <message>
        <source>Go to a time</source>
        <translation>转到某一时刻</translation>
    </message>
    <message>
        <source>Ctrl+Shift+K</source>
        <translation>Ctrl+Shift+K</translation>
    </message>
    <message>
        <source>Ctrl+Shift+N</source>
        <translation>Ctrl+Shift+N</translation>
    </message>
    <message>
        <source>Open what the news is about; Esc closes it</source>
        <translation>打开新消息所说的支付；Esc 关闭消息</translation>
    </message>
    <message>
        <source>Claim this payment, release it or take it over; claim all that are chosen</source>
        <translation>认领、释放或接管此支付；认领所有已选的支付</translation>
    </message>
    <message>
        <source>Ctrl+1 .. 4</source>
        <translation>Ctrl+1 .. 4</translation>
    </message>
    <message>
        <source>Watch, Desk, Timeline, Log</source>
        <translation>监控、处置台、时间线、日志</translation>
    </message>
    <message>
        <source>Take away every fault</source>
        <translation>取消所有故障</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::MainWindow</name>
    <message>
        <source>Not now: payments are getting their orders, and would go without.</source>
        <translation>现在不行：支付正在逐笔收到指令，其余的会收不到。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::NewPaymentDialog</name>
    <message>
        <source>New payment: %1 %2</source>
        <translation>新建支付：%1 %2</translation>
    </message>
    <message>
        <source>From account</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>To account</source>
        <translation>收款账户</translation>
    </message>
    <message>
        <source>Fee to account</source>
        <translation>手续费账户</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Commit protocol</source>
        <translation>提交协议</translation>
    </message>
    <message>
        <source>Pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>付款账户(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;To</source>
        <translation>收款账户(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Amount</source>
        <translation>金额(&amp;A)</translation>
    </message>
    <message>
        <source>F&amp;ee</source>
        <translation>手续费(&amp;E)</translation>
    </message>
    <message>
        <source>Fee t&amp;o</source>
        <translation>手续费账户(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Reference</source>
        <translation>参考号(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>no fee</source>
        <translation>无手续费</translation>
    </message>
    <message>
        <source>, branches ask each other</source>
        <translation>，分支相互询问</translation>
    </message>
    <message>
        <source>as the cluster: %1</source>
        <translation>与集群相同：%1</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot; is not one of the accounts. Choose one from the list.</source>
        <translation>%1：“%2”不在账户之列。请从列表中选择。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Fee</source>
        <translation>手续费</translation>
    </message>
    <message>
        <source>There is no account yet: &quot;Generate traffic&quot; in Ctrl+K opens some.</source>
        <translation>还没有账户：Ctrl+K 中的“生成流量”会开立一些。</translation>
    </message>
    <message>
        <source>Still needed: the amount.</source>
        <translation>还需要：金额。</translation>
    </message>
    <message>
        <source>Still needed: a reference, which finds the payment again.</source>
        <translation>还需要：参考号，凭它可以再次找到这笔支付。</translation>
    </message>
    <message>
        <source>%1 = %2 to the creditor + %3 fee</source>
        <translation>%1 = %2 付给收款方 + %3 手续费</translation>
    </message>
    <message>
        <source>%1 has %2 available: the participant will probably refuse.</source>
        <translation>%1 的可用余额为 %2：参与者很可能会拒绝。</translation>
    </message>
    <message>
        <source>Paying</source>
        <translation>正在支付</translation>
    </message>
    <message>
        <source>pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>such as INV-2043</source>
        <translation>例如 INV-2043</translation>
    </message>
    <message>
        <source>From a file...</source>
        <translation>从文件...</translation>
    </message>
    <message>
        <source>Many payments at once, from a pain.001 or CSV file; they are shown before they are paid</source>
        <translation>从 pain.001 或 CSV 文件一次支付多笔；支付前先显示内容</translation>
    </message>
    <message>
        <source>Pay on</source>
        <translation>支付日</translation>
    </message>
    <message>
        <source>Pay o&amp;n</source>
        <translation>支付日(&amp;N)</translation>
    </message>
    <message>
        <source>Keep until %1</source>
        <translation>保留至 %1</translation>
    </message>
    <message>
        <source>Type of payment</source>
        <translation>付款类型</translation>
    </message>
    <message>
        <source>T&amp;ype</source>
        <translation>类型(&amp;Y)</translation>
    </message>
    <message>
        <source>No fees.</source>
        <translation>无手续费。</translation>
    </message>
    <message>
        <source>Fees in all: %1.</source>
        <translation>手续费合计：%1。</translation>
    </message>
    <message>
        <source>The account of %1 is marked &quot;%2&quot;: the participant will probably refuse.</source>
        <translation>%1 的账户状态为“%2”：参与者很可能会拒绝。</translation>
    </message>
    <message>
        <source>A withdrawal comes from a wallet, and this account is none.</source>
        <translation>提现须从钱包转出，而此账户不是钱包。</translation>
    </message>
    <message>
        <source>A top-up goes to a wallet, and this account is none.</source>
        <translation>充值须转入钱包，而此账户不是钱包。</translation>
    </message>
    <message>
        <source>never, or 7d, or tomorrow 9:00</source>
        <translation>永不过期，或 7d，或 明天 9:00</translation>
    </message>
    <message>
        <source>E&amp;xpires</source>
        <translation>到期时间(&amp;X)</translation>
    </message>
    <message>
        <source>Expires: enter a time in the future, such as 7d or tomorrow 9:00.</source>
        <translation>到期时间：请输入将来的时间，例如 7d 或 明天 9:00。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::NotificationList</name>
    <message>
        <source>News for you</source>
        <translation>给你的消息</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>查看</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Notifications</name>
    <message>
        <source>Open the payment that the news is about</source>
        <translation>打开消息所说的支付</translation>
    </message>
    <message>
        <source>there is no news</source>
        <translation>没有新消息</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>另有 %1 条。</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>Show the first</source>
        <translation>查看第一条</translation>
    </message>
    <message>
        <source>Show the %1 payments</source>
        <translation>查看这 %1 笔支付</translation>
    </message>
    <message>
        <source>taken over, settled, or to be approved</source>
        <translation>已被接手、已了结或待批准</translation>
    </message>
    <message>
        <source>News for you, also what you have closed</source>
        <translation>给你的消息，包括已关闭的</translation>
    </message>
    <message>
        <source>hand-overs, take-overs, answers</source>
        <translation>交接、接手、答复</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::PaymentEntry</name>
    <message>
        <source>%1 is kept, and paid on %2.</source>
        <translation>%1 已保留，将在 %2 支付。</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>%1 was aborted.</source>
        <translation>%1 已中止。</translation>
    </message>
    <message>
        <source>%1 was aborted: %2.</source>
        <translation>%1 已中止：%2。</translation>
    </message>
    <message>
        <source>%1 is stuck.</source>
        <translation>%1 已滞留。</translation>
    </message>
    <message>
        <source>Settle it</source>
        <translation>去处理</translation>
    </message>
    <message>
        <source>%1 has committed.</source>
        <translation>%1 已提交。</translation>
    </message>
    <message>
        <source>%1 is decided: COMMIT. Not every branch has confirmed it yet.</source>
        <translation>%1 已决定：COMMIT。尚有分支未确认。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::PlaceStack</name>
    <message>
        <source>%1 is in its own window.</source>
        <translation>%1在独立窗口中。</translation>
    </message>
    <message>
        <source>Bring it back</source>
        <translation>移回此处</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ReportCommands</name>
    <message>
        <source>no cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>Report of the selected payment</source>
        <translation>所选支付的报告</translation>
    </message>
    <message>
        <source>to read, print, save or send</source>
        <translation>阅读、打印、保存或发送</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Report of an incident</source>
        <translation>事故报告</translation>
    </message>
    <message>
        <source>Report of the shift</source>
        <translation>班次报告</translation>
    </message>
    <message>
        <source>what was paid, what was wrong, who did what</source>
        <translation>支付了什么、出了什么故障、谁做了什么</translation>
    </message>
    <message>
        <source>Past incidents</source>
        <translation>历史事故</translation>
    </message>
    <message>
        <source>choose one to open its report</source>
        <translation>选择一项以打开其报告</translation>
    </message>
    <message>
        <source>for the time range of the current alert or the last incident</source>
        <translation>针对当前告警或最近一次事故的时间范围</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ReportWindow</name>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>The report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>From</source>
        <comment>a time</comment>
        <translation>自</translation>
    </message>
    <message>
        <source>until</source>
        <comment>a time</comment>
        <translation>至</translation>
    </message>
    <message>
        <source>Both ends can be dragged on the time bar, too.</source>
        <translation>两端也可在时间条上拖动。</translation>
    </message>
    <message>
        <source>Save as PDF</source>
        <translation>存为 PDF</translation>
    </message>
    <message>
        <source>Document, PDF</source>
        <translation>文档，PDF</translation>
    </message>
    <message>
        <source>Save as HTML</source>
        <translation>存为 HTML</translation>
    </message>
    <message>
        <source>Page for a browser or a mail, HTML</source>
        <translation>供浏览器或邮件使用的网页，HTML</translation>
    </message>
    <message>
        <source>Print</source>
        <translation>打印</translation>
    </message>
    <message>
        <source>Copy for a ticket</source>
        <translation>复制到工单</translation>
    </message>
    <message>
        <source>The report is on the clipboard, as plain text.</source>
        <translation>报告已以纯文本复制到剪贴板。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no time. 09:15 is one, and 18 Dec 09:15.</source>
        <translation>“%1”不是时间。09:15 是，18 Dec 09:15 也是。</translation>
    </message>
    <message>
        <source>It has to begin before it ends.</source>
        <translation>开始必须早于结束。</translation>
    </message>
    <message>
        <source>Reading what the cluster&apos;s logs have of it ...</source>
        <translation>正在读取集群日志中的相关内容……</translation>
    </message>
    <message>
        <source>report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>There is no report. %1</source>
        <translation>没有报告。%1</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>The reading was stopped.</source>
        <translation>读取已停止。</translation>
    </message>
    <message>
        <source>Read it all</source>
        <translation>全部读取</translation>
    </message>
    <message>
        <source>Past incidents</source>
        <translation>历史事故</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>持续中</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 至 %2：%3</translation>
    </message>
    <message>
        <source>Past incidents are unknown</source>
        <translation>无法获取历史事故</translation>
    </message>
    <message>
        <source>No past incidents</source>
        <translation>没有历史事故</translation>
    </message>
    <message>
        <source>Choose one to open its report</source>
        <translation>选择一项以打开其报告</translation>
    </message>
    <message>
        <source>Preparing the report ...</source>
        <translation>正在生成报告……</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StartPage</name>
    <message>
        <source>Another Indoubt runs on this data. Watch its cluster from here, or open another directory.</source>
        <translation>另一个 Indoubt 正在使用此数据。可在此查看其集群，或打开其他目录。</translation>
    </message>
    <message>
        <source>Watch the running cluster</source>
        <translation>查看正在运行的集群</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 没有应答</translation>
    </message>
    <message>
        <source>Not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>Check that the cluster runs and that the address is right, then retry.</source>
        <translation>请检查集群是否在运行、地址是否正确，然后重试。</translation>
    </message>
    <message>
        <source>The token must be the one the cluster wrote at its last start. Name its file with --token-file, or retry when it is there.</source>
        <translation>令牌必须是集群最近一次启动时写入的那一个。请用 --token-file 指明其文件，或待其就绪后重试。</translation>
    </message>
    <message>
        <source>The token can be read by its owner only: start the console as that user.</source>
        <translation>只有其所有者才能读取令牌：请以该用户启动控制台。</translation>
    </message>
    <message>
        <source>Name the token file the cluster wrote with --token-file, or retry when it is there.</source>
        <translation>请用 --token-file 指明集群写入的令牌文件，或待其就绪后重试。</translation>
    </message>
    <message>
        <source>Nothing was changed. Check the address, then retry.</source>
        <translation>没有更改任何内容。请检查地址，然后重试。</translation>
    </message>
    <message>
        <source>The cluster did not start</source>
        <translation>集群没有启动</translation>
    </message>
    <message>
        <source>Open another directory...</source>
        <translation>打开其他目录……</translation>
    </message>
    <message>
        <source>A newer Indoubt has written this data. Nothing was changed. Use that version, or open another directory.</source>
        <translation>这些数据由更新版本的 Indoubt 写入。没有更改任何内容。请使用该版本，或打开其他目录。</translation>
    </message>
    <message>
        <source>Nothing was changed. Copy %1 before anything else; a backup or the log of another node may hold what is missing.</source>
        <translation>没有更改任何内容。请先复制 %1，再做其他事；备份或其他节点的日志中可能有缺失的内容。</translation>
    </message>
    <message>
        <source>Close the program that uses the port, then retry.</source>
        <translation>请关闭占用该端口的程序，然后重试。</translation>
    </message>
    <message>
        <source>Another Indoubt runs on this data. Close it and retry, or open another directory here.</source>
        <translation>另一个 Indoubt 正在使用这些数据。请将其关闭后重试，或在这里打开其他目录。</translation>
    </message>
    <message>
        <source>Free some space and retry. Nothing that was acknowledged is lost.</source>
        <translation>请腾出一些空间后重试。已确认的内容不会丢失。</translation>
    </message>
    <message>
        <source>Check who owns %1, or open another directory.</source>
        <translation>请检查 %1 的所有者，或打开其他目录。</translation>
    </message>
    <message>
        <source>Retry, or open another directory.</source>
        <translation>请重试，或打开其他目录。</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Start another cluster</source>
        <translation>另启动一个集群</translation>
    </message>
    <message>
        <source>A cluster of yours is running</source>
        <translation>您有一个集群正在运行</translation>
    </message>
    <message>
        <source>%1 clusters of yours are running</source>
        <translation>您有 %1 个集群正在运行</translation>
    </message>
    <message>
        <source>Watch it here, or start another one beside it.</source>
        <translation>可在此查看它，或另启动一个。</translation>
    </message>
    <message>
        <source>Watch one of them here, or start another one beside them.</source>
        <translation>可在此查看其中一个，或另启动一个。</translation>
    </message>
    <message>
        <source>Another one has accounts and payments of its own. With --connect you then say which one a command in a terminal is for.</source>
        <translation>另启动的集群有自己的账户和支付。此后请用 --connect 指明终端中的命令针对哪个集群。</translation>
    </message>
    <message>
        <source>data in %1</source>
        <translation>数据位于 %1</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>Watch %1, data in %2</source>
        <translation>查看 %1，数据位于 %2</translation>
    </message>
    <message>
        <source>Start my own cluster</source>
        <translation>启动我自己的集群</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StoryCard</name>
    <message>
        <source>Your first payment</source>
        <translation>您的第一笔支付</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Close the story</source>
        <translation>关闭引导故事</translation>
    </message>
    <message>
        <source>Skip the story</source>
        <translation>跳过引导故事</translation>
    </message>
    <message>
        <source>nothing here is real money</source>
        <translation>这里没有真实资金</translation>
    </message>
    <message>
        <source>Its log knows.</source>
        <translation>它的日志知道。</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Show again, slowly</source>
        <translation>慢速重放</translation>
    </message>
    <message>
        <source>hollow: the bank is still writing</source>
        <translation>空心：银行仍在写入</translation>
    </message>
    <message>
        <source>solid: on disk, it survives a crash</source>
        <translation>实心：已落盘，崩溃也不会丢失</translation>
    </message>
    <message>
        <source>in doubt: said YES, may not decide alone</source>
        <translation>存疑：已答 YES，不得自行决定</translation>
    </message>
    <message>
        <source>Watch a morning&apos;s traffic</source>
        <translation>观察一个上午的流量</translation>
    </message>
    <message>
        <source>real generated load, up to 2,000 payments</source>
        <translation>真实生成的负载，最多 2,000 笔支付</translation>
    </message>
    <message>
        <source>Settle a stuck payment</source>
        <translation>了结一笔滞留的支付</translation>
    </message>
    <message>
        <source>a drill: T crashes untold, you settle it</source>
        <translation>演练：T 未告知便崩溃，由您了结</translation>
    </message>
    <message>
        <source>Give a lesson</source>
        <translation>上一堂课</translation>
    </message>
    <message>
        <source>in the Lab: faults and nodes to show it with</source>
        <translation>在实验室：用故障和节点来演示</translation>
    </message>
    <message>
        <source>THEN, FOUR DOORS</source>
        <translation>然后，四扇门</translation>
    </message>
    <message>
        <source>Look at my databases</source>
        <translation>查看我的数据库</translation>
    </message>
    <message>
        <source>what is stuck in PostgreSQL and MariaDB</source>
        <translation>PostgreSQL 和 MariaDB 中滞留的内容</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StoryPage</name>
    <message>
        <source>Not begun yet at this moment</source>
        <translation>此刻尚未开始</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>before and after, every account of the story</source>
        <translation>前后对比，引导故事中的每个账户</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>before</source>
        <translation>此前</translation>
    </message>
    <message>
        <source>change</source>
        <translation>变动</translation>
    </message>
    <message>
        <source>now</source>
        <comment>a balance</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>Money of the story</source>
        <translation>引导故事中的资金</translation>
    </message>
    <message>
        <source>On disk</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>forced records: when, and how long each took</source>
        <translation>强制写盘的记录：何时写入，各用多久</translation>
    </message>
    <message>
        <source>records</source>
        <translation>记录数</translation>
    </message>
    <message>
        <source>forced at</source>
        <translation>写盘时间</translation>
    </message>
    <message>
        <source>took</source>
        <translation>用时</translation>
    </message>
    <message>
        <source>Records on disk</source>
        <translation>已落盘的记录</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Events, or records on disk</source>
        <translation>事件，或已落盘的记录</translation>
    </message>
    <message>
        <source>in causal order</source>
        <translation>按因果顺序</translation>
    </message>
    <message>
        <source>messages %1  forced %2  delays %3</source>
        <translation>报文 %1  强制写盘 %2  延迟 %3</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1 held</source>
        <translation>冻结 %1</translation>
    </message>
    <message>
        <source>Sum of the legs</source>
        <translation>分录合计</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>sums agree</source>
        <translation>合计相符</translation>
    </message>
    <message>
        <source>under way</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>every account of the story</source>
        <translation>引导故事中的每个账户</translation>
    </message>
    <message>
        <source>before and after %1</source>
        <translation>%1 前后对比</translation>
    </message>
    <message>
        <source>all three on disk</source>
        <translation>三个都已落盘</translation>
    </message>
    <message>
        <source>all on disk</source>
        <translation>都已落盘</translation>
    </message>
    <message>
        <source>first word of commit</source>
        <translation>首次出现提交</translation>
    </message>
    <message>
        <source>Your first payment</source>
        <translation>您的第一笔支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::TakenOver</name>
    <message>
        <source>%1 has taken over %2 from you, without a remark.</source>
        <translation>%1 从您这里接手了 %2，未留说明。</translation>
    </message>
    <message>
        <source>%1 has taken over %2 from you: %3</source>
        <translation>%1 从您这里接手了 %2：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::TimeBarLink</name>
    <message>
        <source>The moment you looked at was folded away; this is the earliest one still known.</source>
        <translation>您查看的时刻已被折叠；这是仍然可知的最早时刻。</translation>
    </message>
    <message>
        <source>now</source>
        <comment>where the time axis ends</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>%1 s behind</source>
        <translation>落后 %1 秒</translation>
    </message>
    <message>
        <source>%1 events missing</source>
        <translation>缺失 %1 个事件</translation>
    </message>
    <message>
        <source>1 event missing</source>
        <translation>缺失 1 个事件</translation>
    </message>
    <message>
        <source>nothing sampled</source>
        <translation>未采样</translation>
    </message>
    <message>
        <source>no traces</source>
        <translation>无跟踪</translation>
    </message>
    <message>
        <source>traces sampled</source>
        <translation>跟踪已采样</translation>
    </message>
    <message>
        <source>%1 as of %2, others %3 s</source>
        <translation>%1 截至 %2，其余 %3 秒</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>Nothing read yet</source>
        <translation>尚未读到任何内容</translation>
    </message>
    <message>
        <source>As of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>+%1 events since</source>
        <translation>此后新增 %1 个事件</translation>
    </message>
    <message>
        <source>+1 event since</source>
        <translation>此后新增 1 个事件</translation>
    </message>
    <message>
        <source>all</source>
        <comment>the whole history</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>Go to a time...</source>
        <translation>转到某一时刻...</translation>
    </message>
    <message>
        <source>reading from disk</source>
        <translation>正在从磁盘读取</translation>
    </message>
    <message>
        <source>from disk: %1 to %2</source>
        <translation>来自磁盘：%1 至 %2</translation>
    </message>
    <message>
        <source>That time cannot be read from the cluster&apos;s disks. %1</source>
        <translation>无法从集群的磁盘读取该时刻。%1</translation>
    </message>
    <message>
        <source>history read up to %1</source>
        <translation>历史已读取至 %1</translation>
    </message>
    <message>
        <source>%1 as of %2</source>
        <translation>%1 截至 %2</translation>
    </message>
    <message>
        <source>%1 as of %2, %3 %4</source>
        <comment>nodes, time, nodes, time</comment>
        <translation>%1 截至 %2，%3 截至 %4</translation>
    </message>
    <message>
        <source>%1 as of %2 or later</source>
        <translation>%1 截至 %2 或更晚</translation>
    </message>
    <message>
        <source>%1: down from %2 to %3</source>
        <translation>%1：从 %2 到 %3 宕机</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Traffic</name>
    <message>
        <source>no cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>not in production</source>
        <translation>生产环境中不可用</translation>
    </message>
    <message>
        <source>Generate traffic</source>
        <translation>生成流量</translation>
    </message>
    <message>
        <source>a morning&apos;s payments, 20 a second</source>
        <translation>一个上午的支付，每秒 20 笔</translation>
    </message>
    <message>
        <source>it runs</source>
        <translation>正在运行</translation>
    </message>
    <message>
        <source>A morning&apos;s traffic: 2,000 payments</source>
        <translation>一个上午的流量：2,000 笔支付</translation>
    </message>
    <message>
        <source>40 a second</source>
        <translation>每秒 40 笔</translation>
    </message>
    <message>
        <source>Stop the traffic</source>
        <translation>停止流量</translation>
    </message>
    <message>
        <source>it does not run</source>
        <translation>没有运行</translation>
    </message>
    <message>
        <source>Traffic: twice as many payments</source>
        <translation>流量：支付数加倍</translation>
    </message>
    <message>
        <source>Traffic: half as many payments</source>
        <translation>流量：支付数减半</translation>
    </message>
    <message>
        <source>Traffic: %1</source>
        <translation>流量：%1</translation>
    </message>
    <message>
        <source>The traffic is done: %1 committed, %2 aborted.</source>
        <translation>流量已完成：%1 笔已提交，%2 笔已中止。</translation>
    </message>
    <message>
        <source>Traffic: %1 payments a second.</source>
        <translation>流量：每秒 %1 笔支付。</translation>
    </message>
    <message>
        <source>Traffic: %1. Watch says what keeps them.</source>
        <translation>流量：%1。监控会说明是什么让它们滞留。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::UserMenu</name>
    <message>
        <source>only in the sandbox, by its owner</source>
        <translation>仅限沙箱，由其所有者进行</translation>
    </message>
    <message>
        <source>Change the person to %1</source>
        <translation>更换人员为 %1</translation>
    </message>
    <message>
        <source>orders are written down under that name</source>
        <translation>指令以该姓名记录</translation>
    </message>
    <message>
        <source>that is you</source>
        <translation>就是您本人</translation>
    </message>
    <message>
        <source>Somebody else...</source>
        <translation>其他人...</translation>
    </message>
    <message>
        <source>Change the person to somebody else...</source>
        <translation>更换人员为其他人...</translation>
    </message>
    <message>
        <source>People and rights</source>
        <translation>人员与权限</translation>
    </message>
    <message>
        <source>and above which amount a forced outcome takes two</source>
        <translation>以及强制结果超过多少金额需要两人</translation>
    </message>
    <message>
        <source>no cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>Who are you?</source>
        <translation>您是谁？</translation>
    </message>
    <message>
        <source>Orders in this sandbox are written down under this name:</source>
        <translation>此沙箱中的指令将以此姓名记录：</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::UsersDialog</name>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>approve</source>
        <translation>批准</translation>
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
        <source>People and rights</source>
        <translation>人员与权限</translation>
    </message>
    <message>
        <source>person</source>
        <translation>人员</translation>
    </message>
    <message>
        <source>may</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>People and what they may do</source>
        <translation>人员及其权限</translation>
    </message>
    <message>
        <source>Everybody may look. In a terminal, &lt;b&gt;%1&lt;/b&gt; gives somebody a token of their own, and rights.</source>
        <translation>人人都可查看。在终端中，&lt;b&gt;%1&lt;/b&gt; 为某人签发其自己的令牌并授予权限。</translation>
    </message>
    <message>
        <source>Two people above</source>
        <translation>超过此金额需两人</translation>
    </message>
    <message>
        <source>no amount: one is enough</source>
        <translation>留空：一人即可</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Set the amount</source>
        <translation>设定金额</translation>
    </message>
    <message>
        <source>the owner of the cluster</source>
        <translation>集群的所有者</translation>
    </message>
    <message>
        <source>everything</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>No forced outcome needs a second person now: whoever may act forces any amount alone.</source>
        <translation>目前强制结果都不需要第二人：有操作权限的人可独自强制任何金额。</translation>
    </message>
    <message>
        <source>Now a forced outcome needs a second person above %1. In any other currency none does.</source>
        <translation>目前强制结果超过 %1 时需要第二人。其他货币则不需要。</translation>
    </message>
    <message>
        <source>That is how it is now.</source>
        <translation>目前就是如此。</translation>
    </message>
    <message>
        <source>Setting it...</source>
        <translation>正在设定……</translation>
    </message>
    <message>
        <source>A forced outcome in %1 needs no second person any more.</source>
        <translation>以 %1 计的强制结果不再需要第二人。</translation>
    </message>
    <message>
        <source>A forced outcome of more than %1 needs a second person now.</source>
        <translation>强制结果超过 %1 时现在需要第二人。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::WindowCommands</name>
    <message>
        <source>no cluster</source>
        <translation>没有集群</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>打开%1</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>Pay a file</source>
        <translation>支付文件</translation>
    </message>
    <message>
        <source>pain.001 or CSV; it is shown before it pays</source>
        <translation>pain.001 或 CSV；支付前先显示内容</translation>
    </message>
    <message>
        <source>Show the open payment file</source>
        <translation>显示已打开的支付文件</translation>
    </message>
    <message>
        <source>none is open</source>
        <translation>没有打开的文件</translation>
    </message>
    <message>
        <source>Pause the view, or go on</source>
        <translation>暂停视图，或继续</translation>
    </message>
    <message>
        <source>the cluster runs on</source>
        <translation>集群继续运行</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>回到实时</translation>
    </message>
    <message>
        <source>Go to a time</source>
        <translation>转到某一时刻</translation>
    </message>
    <message>
        <source>any, back to the first record</source>
        <translation>任意时刻，直到第一条记录</translation>
    </message>
    <message>
        <source>To the first event</source>
        <translation>到第一个事件</translation>
    </message>
    <message>
        <source>Replay this payment slowly</source>
        <translation>慢速重放此支付</translation>
    </message>
    <message>
        <source>event by event, in every place</source>
        <translation>逐个事件，在所有页面中</translation>
    </message>
    <message>
        <source>no payment is chosen</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>One event back</source>
        <translation>后退一个事件</translation>
    </message>
    <message>
        <source>One event on</source>
        <translation>前进一个事件</translation>
    </message>
    <message>
        <source>this is the newest</source>
        <translation>这已是最新的</translation>
    </message>
    <message>
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>reference, parties, amount, state, evidence</source>
        <translation>参考号、双方、金额、状态、证据</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Open this place in its own window</source>
        <translation>在独立窗口中打开此处</translation>
    </message>
    <message>
        <source>All keys</source>
        <translation>所有快捷键</translation>
    </message>
    <message>
        <source>Your first payment: show the story</source>
        <translation>您的第一笔支付：显示引导故事</translation>
    </message>
    <message>
        <source>only in the sandbox</source>
        <translation>仅在沙箱中</translation>
    </message>
    <message>
        <source>Colours: as the system</source>
        <translation>颜色：跟随系统</translation>
    </message>
    <message>
        <source>Colours: light</source>
        <translation>颜色：浅色</translation>
    </message>
    <message>
        <source>Colours: dark</source>
        <translation>颜色：深色</translation>
    </message>
    <message>
        <source>Everything larger</source>
        <translation>全部放大</translation>
    </message>
    <message>
        <source>Everything smaller</source>
        <translation>全部缩小</translation>
    </message>
    <message>
        <source>Everything in its usual size</source>
        <translation>恢复通常大小</translation>
    </message>
    <message>
        <source>Fill the screen, or leave it again</source>
        <translation>全屏，或退出全屏</translation>
    </message>
    <message>
        <source>Language: as the system</source>
        <translation>语言：跟随系统</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Times: local</source>
        <translation>时间：本地</translation>
    </message>
    <message>
        <source>Times: UTC</source>
        <translation>时间：UTC</translation>
    </message>
    <message>
        <source>Everything is drawn at %1 %.</source>
        <translation>现以 %1% 的大小显示。</translation>
    </message>
    <message>
        <source>%1 % is the limit.</source>
        <translation>%1% 已是极限。</translation>
    </message>
    <message>
        <source>The ticket text of %1 is on the clipboard.</source>
        <translation>%1 的工单文本已在剪贴板中。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Workspace</name>
    <message>
        <source>Not now: %1.</source>
        <translation>现在不行：%1。</translation>
    </message>
    <message>
        <source>Your first payment waits where you left it.</source>
        <translation>您的第一笔支付停在您离开的地方。</translation>
    </message>
    <message>
        <source>Back to the story</source>
        <translation>回到引导故事</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::CostBox</name>
    <message>
        <source>messages</source>
        <translation>报文</translation>
    </message>
    <message>
        <source>from faults</source>
        <translation>由故障引起</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>强制写盘</translation>
    </message>
    <message>
        <source>delays</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>成本：%1</translation>
    </message>
    <message>
        <source>Seen, of what the protocol needs without faults; every message that crosses nodes counts, and every forced write</source>
        <translation>所见，相对于协议在无故障时所需；计入每条跨节点的报文和每次强制写盘</translation>
    </message>
    <message>
        <source>Beyond it: %1</source>
        <translation>额外：%1</translation>
    </message>
    <message>
        <source>COST</source>
        <translation>成本</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::EventsModel</name>
    <message>
        <source>not traced</source>
        <translation>未跟踪</translation>
    </message>
    <message>
        <source>record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>record %1, %2</source>
        <translation>记录 %1，%2</translation>
    </message>
    <message>
        <source>rule %1</source>
        <translation>规则 %1</translation>
    </message>
    <message>
        <source>on disk</source>
        <translation>落盘</translation>
    </message>
    <message>
        <source>record %1, lazy</source>
        <translation>记录 %1，延迟写</translation>
    </message>
    <message>
        <source>record %1, lost</source>
        <translation>记录 %1，已丢失</translation>
    </message>
    <message>
        <source>syncing</source>
        <translation>正在落盘</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>强制写盘</translation>
    </message>
    <message>
        <source>to record %1</source>
        <translation>至记录 %1</translation>
    </message>
    <message>
        <source>up to record %1, %2</source>
        <translation>直至记录 %1，%2</translation>
    </message>
    <message>
        <source>up to record %1</source>
        <translation>直至记录 %1</translation>
    </message>
    <message>
        <source>quorum: %1</source>
        <translation>法定多数：%1</translation>
    </message>
    <message>
        <source>%1 records replayed</source>
        <translation>重放了 %1 条记录</translation>
    </message>
    <message>
        <source>1 record replayed</source>
        <translation>重放了 1 条记录</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>since begin</source>
        <translation>自开始</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>caused by</source>
        <translation>起因</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::FollowDialog</name>
    <message>
        <source>%1, %2. Of this %3 is left.</source>
        <translation>%1，%2。其中剩余 %3。</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Reason code</source>
        <translation>原因代码</translation>
    </message>
    <message>
        <source>such as AC04, or a word: closed</source>
        <translation>如 AC04，或输入词语：销户</translation>
    </message>
    <message>
        <source>No fees.</source>
        <translation>无手续费。</translation>
    </message>
    <message>
        <source>Fees in all: %1.</source>
        <translation>手续费合计：%1。</translation>
    </message>
    <message>
        <source>The legs cannot be shown: one of the accounts is not known here.</source>
        <translation>无法显示分录：这里不知道其中一个账户。</translation>
    </message>
    <message>
        <source>A reason code has four letters or digits, such as AC04.</source>
        <translation>原因代码由四个字母或数字组成，如 AC04。</translation>
    </message>
    <message>
        <source>Paying</source>
        <translation>正在支付</translation>
    </message>
    <message>
        <source>pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>The amount must be more than nothing.</source>
        <translation>金额必须大于零。</translation>
    </message>
    <message>
        <source>%1 is too much: only %2 is left of this payment.</source>
        <translation>%1 太多了：这笔支付只剩 %2。</translation>
    </message>
    <message>
        <source>The same payment had just been made. Nothing was paid a second time.</source>
        <translation>相同的支付刚刚已完成，没有重复支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::FollowUps</name>
    <message>
        <source>reserved %1</source>
        <translation>保留 %1</translation>
    </message>
    <message>
        <source>%1 can still be refunded</source>
        <translation>还可退款 %1</translation>
    </message>
    <message>
        <source>%1 can still be returned</source>
        <translation>还可退汇 %1</translation>
    </message>
    <message>
        <source>%1 stays paid</source>
        <translation>实付 %1</translation>
    </message>
    <message>
        <source>nothing stays paid</source>
        <translation>实付为零</translation>
    </message>
    <message>
        <source>Take this refund back</source>
        <translation>收回这笔退款</translation>
    </message>
    <message>
        <source>%1: that cannot follow this payment now.</source>
        <translation>%1：这笔支付现在不能这样继续。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::LegsPreview</name>
    <message>
        <source>who</source>
        <comment>of a leg</comment>
        <translation>户名</translation>
    </message>
    <message>
        <source>what</source>
        <comment>of a leg</comment>
        <translation>收付</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Who pays and who gets what</source>
        <translation>谁付多少，谁收多少</translation>
    </message>
    <message>
        <source>frees</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>pays</source>
        <translation>付出</translation>
    </message>
    <message>
        <source>gets as a fee</source>
        <translation>收取手续费</translation>
    </message>
    <message>
        <source>gets</source>
        <translation>收到</translation>
    </message>
    <message>
        <source>is only checked</source>
        <translation>仅作检查</translation>
    </message>
    <message>
        <source>Shown once the fields above are right</source>
        <translation>上方各项填写正确后显示</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::PaymentHead</name>
    <message>
        <source>No payment chosen</source>
        <translation>没有选择支付</translation>
    </message>
    <message>
        <source>%1 injected</source>
        <translation>注入 %1 个</translation>
    </message>
    <message>
        <source>xid </source>
        <translation>xid </translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::TimelineCanvas</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Event %1 of %2: %3</source>
        <translation>第 %1 / %2 个事件：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::TimelinePane</name>
    <message>
        <source>Not begun yet at this moment</source>
        <translation>此刻尚未开始</translation>
    </message>
    <message>
        <source>Pin: keep this payment</source>
        <translation>固定：保留这笔支付</translation>
    </message>
    <message>
        <source>Open in its own window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>No payment is chosen.</source>
        <translation>未选择支付。</translation>
    </message>
    <message>
        <source>Folded axis: empty stretches left out</source>
        <translation>折叠轴：省略空白区间</translation>
    </message>
    <message>
        <source>Order axis: one column for each causal step</source>
        <translation>顺序轴：每个因果步骤一列</translation>
    </message>
    <message>
        <source>Clock axis: each node&apos;s own clock</source>
        <translation>时钟轴：各节点自己的时钟</translation>
    </message>
    <message>
        <source>Fit the whole payment</source>
        <translation>适应整笔支付</translation>
    </message>
    <message>
        <source>Export the timeline</source>
        <translation>导出时间线</translation>
    </message>
    <message>
        <source>Copy the timeline as a picture</source>
        <translation>将时间线复制为图片</translation>
    </message>
    <message>
        <source>Pin the timeline to this payment, or unpin it</source>
        <translation>将时间线固定到这笔支付，或取消固定</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>in causal order</source>
        <translation>按因果顺序</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Pinned: keeps this payment</source>
        <translation>已固定：保留这笔支付</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>event %1, %2</source>
        <translation>事件 %1，%2</translation>
    </message>
    <message>
        <source>Invariants: what was judged of this payment</source>
        <translation>不变量：对这笔支付的判定</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 个字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 个字节</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Report of this payment</source>
        <translation>这笔支付的报告</translation>
    </message>
    <message>
        <source>All that a colleague needs to go on with it: to read, print, save or send</source>
        <translation>供同事接手所需的全部内容：可阅读、打印、保存或发送</translation>
    </message>
    <message>
        <source>Tell the customer</source>
        <translation>告知客户</translation>
    </message>
    <message>
        <source>Tell the customer: copy the words</source>
        <translation>告知客户：复制答复</translation>
    </message>
    <message>
        <source>Nothing is copied: this payment is not known here yet.</source>
        <translation>未复制任何内容：这里还不了解这笔支付。</translation>
    </message>
    <message>
        <source>Copied: &quot;%1&quot;</source>
        <translation>已复制：“%1”</translation>
    </message>
    <message>
        <source>This is the past, read only</source>
        <translation>这是历史，只读</translation>
    </message>
    <message>
        <source>Capture: continue this payment</source>
        <translation>请款：继续这笔支付</translation>
    </message>
    <message>
        <source>Capture a part: continue this payment</source>
        <translation>部分请款：继续这笔支付</translation>
    </message>
    <message>
        <source>Release the money: continue this payment</source>
        <translation>解除预授权：继续这笔支付</translation>
    </message>
    <message>
        <source>Refund: continue this payment</source>
        <translation>退款：继续这笔支付</translation>
    </message>
    <message>
        <source>Return: continue this payment</source>
        <translation>退汇：继续这笔支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::TimelinePanel</name>
    <message>
        <source>This payment had not begun yet. One event on, or End for now.</source>
        <translation>此支付当时尚未开始。可前进一个事件，或按 End 回到现在。</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>重放</translation>
    </message>
    <message>
        <source>Replay this payment slowly</source>
        <translation>慢速重放此支付</translation>
    </message>
    <message>
        <source>Event by event, slowly. F8 holds it and lets it go on, End goes back to now.</source>
        <translation>逐个事件慢速播放。F8 暂停或继续，End 回到现在。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>%1, from the nodes&apos; logs: without messages, crashes and faults</source>
        <translation>%1，来自节点日志：不含报文、崩溃和故障</translation>
    </message>
    <message>
        <source>%1; from before the last start only the nodes&apos; records</source>
        <translation>%1；上次启动之前的只有节点的记录</translation>
    </message>
    <message>
        <source>Choose a payment: its messages, votes, forced writes and locks stand here.</source>
        <translation>请选择一笔支付：这里显示它的报文、投票、强制写盘和锁。</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Folded</source>
        <translation>折叠</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>顺序</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>时钟</translation>
    </message>
    <message>
        <source>Axis of the timeline</source>
        <translation>时间线的坐标轴</translation>
    </message>
    <message>
        <source>Folded: to scale, empty stretches left out. Order: one column for each causal step. Clock: each node&apos;s own clock.</source>
        <translation>折叠：按比例，省略空白区间。顺序：每个因果步骤一列。时钟：各节点自己的时钟。</translation>
    </message>
    <message>
        <source>zoom</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>pan</source>
        <translation>平移</translation>
    </message>
    <message>
        <source>fit</source>
        <translation>适应</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>Zoom in about the selected event</source>
        <translation>以所选事件为中心放大</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>适应</translation>
    </message>
    <message>
        <source>Fit the whole payment</source>
        <translation>适应整笔支付</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>Export the timeline</source>
        <translation>导出时间线</translation>
    </message>
    <message>
        <source>Save as SVG, PNG, PDF or CSV...</source>
        <translation>另存为 SVG、PNG、PDF 或 CSV……</translation>
    </message>
    <message>
        <source>Copy picture</source>
        <translation>复制图片</translation>
    </message>
    <message>
        <source>Copy events as a table</source>
        <translation>以表格复制事件</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>The same as a table</source>
        <translation>以表格显示相同内容</translation>
    </message>
    <message>
        <source>Timeline of %1</source>
        <translation>%1 的时间线</translation>
    </message>
    <message>
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>, all traced</source>
        <translation>，全部已跟踪</translation>
    </message>
    <message>
        <source>, %1 messages not traced</source>
        <translation>，%1 条报文未跟踪</translation>
    </message>
    <message>
        <source>, 1 message not traced</source>
        <translation>，1 条报文未跟踪</translation>
    </message>
    <message>
        <source>      one stretch folded: %1</source>
        <translation>      折叠了一个区间：%1</translation>
    </message>
    <message>
        <source>      %1 stretches folded: %2</source>
        <translation>      折叠了%1个区间：%2</translation>
    </message>
    <message>
        <source>two</source>
        <translation>两</translation>
    </message>
    <message>
        <source>three</source>
        <translation>三</translation>
    </message>
    <message>
        <source> and </source>
        <translation>、</translation>
    </message>
    <message>
        <source>      %1 stretches folded</source>
        <translation>      折叠了 %1 个区间</translation>
    </message>
    <message>
        <source>   xid %1</source>
        <translation>   xid %1</translation>
    </message>
    <message>
        <source>   begun %1 %2</source>
        <translation>   开始于 %1 %2</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Picture, SVG</source>
        <translation>图片，SVG</translation>
    </message>
    <message>
        <source>Picture, PNG</source>
        <translation>图片，PNG</translation>
    </message>
    <message>
        <source>Document, PDF</source>
        <translation>文档，PDF</translation>
    </message>
    <message>
        <source>Table of events, CSV</source>
        <translation>事件表，CSV</translation>
    </message>
    <message>
        <source>Not saved: another payment is shown now. Export again.</source>
        <translation>没有保存：现在显示的是另一笔支付。请重新导出。</translation>
    </message>
    <message>
        <source>Picture copied</source>
        <translation>已复制图片</translation>
    </message>
    <message>
        <source>Key: x</source>
        <translation>按键：x</translation>
    </message>
    <message>
        <source>axis</source>
        <comment>what the key changes</comment>
        <translation>坐标轴</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::CausesPane</name>
    <message>
        <source>Stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>by cause</source>
        <translation>按原因</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Open the payments of the last cause</source>
        <translation>打开上一个原因的支付</translation>
    </message>
    <message>
        <source>in doubt &gt; 2 s</source>
        <translation>存疑超过 2 秒</translation>
    </message>
    <message>
        <source>decided, not delivered</source>
        <translation>已决定，未送达</translation>
    </message>
    <message>
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>damage</source>
        <translation>差错</translation>
    </message>
    <message>
        <source>past due</source>
        <translation>已过期限</translation>
    </message>
    <message>
        <source>waiting behind a lock</source>
        <translation>在锁后等待</translation>
    </message>
    <message>
        <source>by cause, as of %1</source>
        <translation>按原因，截至 %1</translation>
    </message>
    <message>
        <source>stuck after %1 ms</source>
        <translation>超过 %1 ms 即为滞留</translation>
    </message>
    <message>
        <source>Oldest in doubt: %1.</source>
        <translation>存疑最久：%1。</translation>
    </message>
    <message>
        <source>Nothing was in doubt.</source>
        <translation>当时没有存疑。</translation>
    </message>
    <message>
        <source>Nothing is in doubt.</source>
        <translation>没有存疑。</translation>
    </message>
    <message>
        <source>As of %1 nothing was stuck.</source>
        <translation>截至 %1 没有滞留。</translation>
    </message>
    <message>
        <source>Nothing was stuck.</source>
        <translation>当时没有滞留。</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留。</translation>
    </message>
    <message>
        <source>Its payments together, on the Desk</source>
        <translation>在处置台一并查看其支付</translation>
    </message>
    <message>
        <source>Over</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Nothing is to be done.</source>
        <translation>无需任何操作。</translation>
    </message>
    <message>
        <source>Nothing waits.</source>
        <translation>没有支付在等待。</translation>
    </message>
    <message>
        <source>No longer a cause</source>
        <translation>不再是原因</translation>
    </message>
    <message>
        <source>The other cards say what is left to do.</source>
        <translation>其他卡片说明还需要做什么。</translation>
    </message>
    <message>
        <source>%1 more causes</source>
        <translation>另有 %1 个原因</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ChannelsPane</name>
    <message>
        <source>Where alerts go</source>
        <translation>告警发往何处</translation>
    </message>
    <message>
        <source>a rule chooses among these</source>
        <translation>规则从中选择</translation>
    </message>
    <message>
        <source>every window, always</source>
        <translation>每个窗口，始终</translation>
    </message>
    <message>
        <source>where the cluster runs</source>
        <translation>集群所在的电脑</translation>
    </message>
    <message>
        <source>Who gets a mail</source>
        <translation>谁收到邮件</translation>
    </message>
    <message>
        <source>Address of the webhook</source>
        <translation>Webhook 的地址</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Keep: %1</source>
        <translation>保存：%1</translation>
    </message>
    <message>
        <source>Send a test</source>
        <translation>发送测试</translation>
    </message>
    <message>
        <source>Send a test: %1</source>
        <translation>发送测试：%1</translation>
    </message>
    <message>
        <source>The last alert did not reach everybody. %1</source>
        <translation>上一次告警没有送达所有人。%1</translation>
    </message>
    <message>
        <source>This is what is kept</source>
        <translation>保存的就是这个</translation>
    </message>
    <message>
        <source>It is on its way</source>
        <translation>正在发送</translation>
    </message>
    <message>
        <source>Keep the address first</source>
        <translation>请先保存地址</translation>
    </message>
    <message>
        <source>There is no address yet</source>
        <translation>还没有地址</translation>
    </message>
    <message>
        <source>keep where alerts go</source>
        <translation>保存告警发往何处</translation>
    </message>
    <message>
        <source>Nobody is told on this way.</source>
        <translation>不经此途径通知任何人。</translation>
    </message>
    <message>
        <source>Kept. A test shows whether it arrives.</source>
        <translation>已保存。发一次测试，就知道能否送达。</translation>
    </message>
    <message>
        <source>On its way ...</source>
        <translation>正在发送……</translation>
    </message>
    <message>
        <source>send a test</source>
        <translation>发送测试</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>when a test was sent, and what came of it</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: it did not arrive. %2</source>
        <translation>%1：没有送达。%2</translation>
    </message>
    <message>
        <source>This cluster was restored from a backup, and the original may run on: alerts stay in the windows until you let them out.</source>
        <translation>该集群由备份恢复而来，原集群可能仍在运行：告警只留在窗口中，直到您让它们发出。</translation>
    </message>
    <message>
        <source>Let alerts out</source>
        <translation>让告警发出</translation>
    </message>
    <message>
        <source>Let alerts out first</source>
        <translation>请先让告警发出</translation>
    </message>
    <message>
        <source>let alerts out</source>
        <translation>让告警发出</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ClusterMap</name>
    <message>
        <source>Cluster map</source>
        <translation>集群图</translation>
    </message>
    <message>
        <source>, with the coordinator %1</source>
        <translation>，以及协调者 %1</translation>
    </message>
    <message>
        <source>%1 - %2 cut</source>
        <translation>%1 - %2 已切断</translation>
    </message>
    <message>
        <source>%1 → %2 cut</source>
        <translation>%1 → %2 已切断</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ClusterPane</name>
    <message>
        <source>no fsync yet</source>
        <translation>尚无 fsync</translation>
    </message>
    <message>
        <source>fsync %1</source>
        <translation>fsync %1</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>messages/s, forced write p99</source>
        <translation>每秒报文数，强制写盘 p99</translation>
    </message>
    <message>
        <source>as of %1, forced write p99</source>
        <translation>截至 %1，强制写盘 p99</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>was down</source>
        <translation>当时宕机</translation>
    </message>
    <message>
        <source>was suspended</source>
        <translation>当时挂起</translation>
    </message>
    <message>
        <source>was up</source>
        <translation>当时在运行</translation>
    </message>
    <message>
        <source>no answer %1</source>
        <translation>没有应答 %1</translation>
    </message>
    <message>
        <source>last %1</source>
        <translation>最近 %1</translation>
    </message>
    <message>
        <source>suspended %1</source>
        <translation>挂起 %1</translation>
    </message>
    <message>
        <source>1 lock held</source>
        <translation>持有 1 把锁</translation>
    </message>
    <message>
        <source>%1 locks held</source>
        <translation>持有 %1 把锁</translation>
    </message>
    <message>
        <source>%1 begin/s</source>
        <translation>每秒 %1 笔开始</translation>
    </message>
    <message>
        <source>asks %1/s</source>
        <translation>询问 %1/秒</translation>
    </message>
    <message>
        <source>Invariant broken: %1. %2</source>
        <translation>不变量被打破：%1。%2</translation>
    </message>
    <message>
        <source>leads, term %1</source>
        <translation>领导者，任期 %1</translation>
    </message>
    <message>
        <source>follows</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>acceptor</source>
        <translation>接受者</translation>
    </message>
    <message>
        <source>stands by</source>
        <translation>待命</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>尚不可知</translation>
    </message>
    <message>
        <source>fsync ?</source>
        <translation>fsync ?</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>没有应答</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>已挂起</translation>
    </message>
    <message>
        <source>looks at them</source>
        <translation>查看它们</translation>
    </message>
    <message>
        <source>1 prepared</source>
        <translation>1 笔已准备</translation>
    </message>
    <message>
        <source>%1 prepared</source>
        <translation>%1 笔已准备</translation>
    </message>
    <message>
        <source>every second</source>
        <translation>每秒一次</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>is in reach</source>
        <translation>可以连通</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::FlowPane</name>
    <message>
        <source>Flow</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>1 min</source>
        <translation>1 分钟</translation>
    </message>
    <message>
        <source>15 min</source>
        <translation>15 分钟</translation>
    </message>
    <message>
        <source>1 h</source>
        <translation>1 小时</translation>
    </message>
    <message>
        <source>Day</source>
        <translation>1 天</translation>
    </message>
    <message>
        <source>Time shown by the charts</source>
        <translation>图表显示的时间范围</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>abort</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>时延</translation>
    </message>
    <message>
        <source>p99</source>
        <translation>p99</translation>
    </message>
    <message>
        <source>p50</source>
        <translation>p50</translation>
    </message>
    <message>
        <source>Oldest in doubt</source>
        <translation>存疑最久</translation>
    </message>
    <message>
        <source>oldest</source>
        <translation>最久</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>last %1, %2 buckets, worst value kept</source>
        <translation>最近 %1，每个区段 %2，保留最差值</translation>
    </message>
    <message>
        <source>%1 up to %2, %3 buckets, worst value kept</source>
        <translation>截至 %2 的 %1，每个区段 %3，保留最差值</translation>
    </message>
    <message>
        <source>then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>commits/s, was %1</source>
        <translation>笔提交/秒，曾为 %1</translation>
    </message>
    <message>
        <source>commits/s</source>
        <translation>笔提交/秒</translation>
    </message>
    <message>
        <source>%1 p50 of commits</source>
        <translation>%1 提交的 p50</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>ended since %1</source>
        <comment>the last commit; after: none</comment>
        <translation>自 %1 起无支付结束</translation>
    </message>
    <message>
        <source>no commits</source>
        <translation>没有提交</translation>
    </message>
    <message>
        <source>no commit yet</source>
        <translation>尚无提交</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>per s</source>
        <translation>每秒</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>尚不可知</translation>
    </message>
    <message>
        <source>not read</source>
        <comment>in a chart: the time before what is known</comment>
        <translation>未读取</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::PaymentsModel</name>
    <message>
        <source>votes</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>started</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>age</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>took, age</source>
        <translation>用时，时长</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>xid</source>
        <translation>xid</translation>
    </message>
    <message>
        <source>debtor → creditor</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>last event</source>
        <translation>最近事件</translation>
    </message>
    <message>
        <source>debtor&apos;s account</source>
        <translation>付款方账户</translation>
    </message>
    <message>
        <source>creditor&apos;s account</source>
        <translation>收款方账户</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>附言</translation>
    </message>
    <message>
        <source>protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>claimed by</source>
        <translation>认领人</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>No common cause</source>
        <translation>没有共同原因</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>waits behind</source>
        <translation>在等</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>so many of them; payments and their sum</comment>
        <translation>其中 %1 笔；共 %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Sorts by currency, then by amount</source>
        <translation>先按币种排序，再按金额排序</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::PaymentsPane</name>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Choose the columns; a head can be dragged to another place</source>
        <translation>选择列；可将列头拖到其他位置</translation>
    </message>
    <message>
        <source>Open in its own window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Filter payments</source>
        <translation>筛选支付</translation>
    </message>
    <message>
        <source>due, then (1 + waiting) × age × amount</source>
        <translation>先按到期，再按 (1 + 等待数) × 时长 × 金额</translation>
    </message>
    <message>
        <source>most urgent first, by cause</source>
        <translation>最紧急的在前，按原因</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>最新的在前</translation>
    </message>
    <message>
        <source>as of %1, %2</source>
        <translation>截至 %1，%2</translation>
    </message>
    <message>
        <source>live, %1</source>
        <translation>实时，%1</translation>
    </message>
    <message>
        <source>%1 columns, %2 shown</source>
        <translation>共 %1 列，显示 %2 列</translation>
    </message>
    <message>
        <source>%1: choose the columns</source>
        <translation>%1：选择列</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>笔支付</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>笔支付</translation>
    </message>
    <message>
        <source>No payment had begun.</source>
        <translation>当时没有支付开始。</translation>
    </message>
    <message>
        <source>No payment yet.</source>
        <translation>尚无支付。</translation>
    </message>
    <message>
        <source>Nothing was stuck.</source>
        <translation>当时没有滞留。</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留。</translation>
    </message>
    <message>
        <source>0 match.</source>
        <translation>0 项匹配。</translation>
    </message>
    <message>
        <source>Open the timeline</source>
        <translation>打开时间线</translation>
    </message>
    <message>
        <source>Open at the Desk</source>
        <translation>在处置台打开</translation>
    </message>
    <message>
        <source>Open in the Log</source>
        <translation>在日志中打开</translation>
    </message>
    <message>
        <source>Apply as filter: %1</source>
        <translation>用作筛选：%1</translation>
    </message>
    <message>
        <source>Add to the filter: %1</source>
        <translation>加入筛选：%1</translation>
    </message>
    <message>
        <source>Copy row</source>
        <translation>复制行</translation>
    </message>
    <message>
        <source>Copy xid</source>
        <translation>复制 xid</translation>
    </message>
    <message>
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>Copy table as CSV</source>
        <translation>将表格以 CSV 复制</translation>
    </message>
    <message>
        <source>Pin this filter...</source>
        <translation>固定此筛选……</translation>
    </message>
    <message>
        <source>Pin a filter</source>
        <translation>固定一个筛选</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>due&lt;1h</source>
        <translation>due&lt;1h</translation>
    </message>
    <message>
        <source>aborted</source>
        <translation>已中止</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选条件</translation>
    </message>
    <message>
        <source>New payment</source>
        <translation>新建支付</translation>
    </message>
    <message>
        <source>One, or many from a file</source>
        <translation>单笔，或从文件多笔</translation>
    </message>
    <message>
        <source>Ctrl+N makes one, Ctrl+O pays a file; &quot;Generate traffic&quot; in Ctrl+K makes many.</source>
        <translation>Ctrl+N 新建一笔，Ctrl+O 支付文件；Ctrl+K 中的“生成流量”可产生多笔。</translation>
    </message>
    <message>
        <source>Ctrl+N makes one, Ctrl+O pays a file.</source>
        <translation>Ctrl+N 新建一笔，Ctrl+O 支付文件。</translation>
    </message>
    <message>
        <source>%1, standing still under your hand</source>
        <translation>%1，在您手下保持不动</translation>
    </message>
    <message>
        <source>match</source>
        <translation>笔匹配</translation>
    </message>
    <message>
        <source>None found yet.</source>
        <translation>尚未找到。</translation>
    </message>
    <message>
        <source>Export payments</source>
        <translation>导出支付</translation>
    </message>
    <message>
        <source>Export payments, newest first</source>
        <translation>导出支付，最新的在前</translation>
    </message>
    <message>
        <source>all that match, as a table for spreadsheets</source>
        <translation>所有匹配项，作为供电子表格使用的表</translation>
    </message>
    <message>
        <source>payments</source>
        <comment>a file&apos;s name</comment>
        <translation>支付</translation>
    </message>
    <message>
        <source>Export all that match...</source>
        <translation>导出所有匹配项...</translation>
    </message>
    <message>
        <source>by %1</source>
        <translation>按%1排序</translation>
    </message>
    <message>
        <source>Go to a time...</source>
        <translation>转到某一时刻...</translation>
    </message>
    <message>
        <source>Copied 1 payment</source>
        <translation>已复制 1 笔支付</translation>
    </message>
    <message>
        <source>Copied %1 payments</source>
        <translation>已复制 %1 笔支付</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>导出</translation>
    </message>
    <message>
        <source>All that match, as a table for spreadsheets</source>
        <translation>所有匹配项，作为供电子表格使用的表</translation>
    </message>
    <message>
        <source>by duration</source>
        <translation>按用时</translation>
    </message>
    <message>
        <source>The cluster has no node of that name.</source>
        <translation>集群中没有这个名称的节点。</translation>
    </message>
    <message>
        <source>Show them</source>
        <translation>显示这些支付</translation>
    </message>
    <message>
        <source>They wait for another cause now.</source>
        <translation>它们现在因另一个原因而等待。</translation>
    </message>
    <message>
        <source>Nothing waits for this cause now.</source>
        <translation>现在没有支付为该原因等待。</translation>
    </message>
    <message>
        <source>Nothing is known to have waited for this cause then.</source>
        <translation>没有记录表明当时有支付在等待此原因。</translation>
    </message>
    <message>
        <source>No log tells who was down, and what payments waited for.</source>
        <translation>日志不记录谁曾宕机，也不记录支付在等待什么。</translation>
    </message>
    <message>
        <source>This cause had not begun.</source>
        <translation>此原因当时尚未出现。</translation>
    </message>
    <message>
        <source>This cause has not begun.</source>
        <translation>此原因尚未出现。</translation>
    </message>
    <message>
        <source>&quot;Clear&quot; shows all payments.</source>
        <translation>“清除”显示所有支付。</translation>
    </message>
    <message>
        <source>Nothing waited for this cause then.</source>
        <translation>当时没有支付在等待此原因。</translation>
    </message>
    <message>
        <source>Nothing waited for this cause any more.</source>
        <translation>当时已没有支付因此原因而等待。</translation>
    </message>
    <message>
        <source>None waits for this cause alone.</source>
        <translation>没有支付只等待此原因。</translation>
    </message>
    <message>
        <source>Nothing waits for this cause any more.</source>
        <translation>已没有支付因此原因而等待。</translation>
    </message>
    <message>
        <source>Payments may get stuck again: %1 is still set.</source>
        <translation>支付可能再次滞留：仍设置着 %1。</translation>
    </message>
    <message>
        <source>Not known: a server cannot be checked.</source>
        <translation>未知：有服务器无法检查。</translation>
    </message>
    <message>
        <source>counting…</source>
        <translation>正在计数…</translation>
    </message>
    <message>
        <source>Copied the %1 loaded payments. Export the list to get all of them.</source>
        <translation>已复制已加载的 %1 笔支付。如需全部支付，请导出列表。</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>The payments could not be listed.</source>
        <translation>无法列出支付。</translation>
    </message>
    <message>
        <source>by currency, then %1</source>
        <translation>先按币种，再按%1</translation>
    </message>
    <message>
        <source>The order is reversed: the end of the list is now at the top.</source>
        <translation>顺序已反转：列表末尾现在位于顶部。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RuleEditor</name>
    <message>
        <source>the cluster watches it, with or without a window</source>
        <translation>由集群监视，不论窗口是否打开</translation>
    </message>
    <message>
        <source>Name of the rule</source>
        <translation>规则名称</translation>
    </message>
    <message>
        <source>Many refusals</source>
        <translation>拒绝过多</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Which payments it counts</source>
        <translation>统计哪些支付</translation>
    </message>
    <message>
        <source>all, or party: account: node:</source>
        <translation>全部，或 party: account: node:</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>What is measured</source>
        <translation>衡量什么</translation>
    </message>
    <message>
        <source>refused: a share of them</source>
        <translation>拒绝：所占比例</translation>
    </message>
    <message>
        <source>took: 1 in 100 longer</source>
        <translation>用时：每 100 笔有 1 笔更长</translation>
    </message>
    <message>
        <source>open: one for longer</source>
        <translation>未了结：有一笔更久</translation>
    </message>
    <message>
        <source>amount: all together</source>
        <translation>金额：合计</translation>
    </message>
    <message>
        <source>number: so many ended</source>
        <translation>笔数：已结束的</translation>
    </message>
    <message>
        <source>Measure</source>
        <translation>衡量</translation>
    </message>
    <message>
        <source>It rings above this</source>
        <translation>超过此值即告警</translation>
    </message>
    <message>
        <source>Rings above</source>
        <translation>告警界限</translation>
    </message>
    <message>
        <source>Of payments that ended within</source>
        <translation>统计多长时间内结束的支付</translation>
    </message>
    <message>
        <source>Within</source>
        <translation>时段</translation>
    </message>
    <message>
        <source>Rings also by</source>
        <translation>另行通知</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Try on the past</source>
        <translation>用历史试验</translation>
    </message>
    <message>
        <source>Keep the rule</source>
        <translation>保存规则</translation>
    </message>
    <message>
        <source>Change a rule</source>
        <translation>修改规则</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>新规则</translation>
    </message>
    <message>
        <source>A rule keeps its name. For another name, make a new one and remove this one.</source>
        <translation>规则的名称不变。要用别的名称，请新建一条并移除这一条。</translation>
    </message>
    <message>
        <source>It is about payments that are open now</source>
        <translation>它只看现在未了结的支付</translation>
    </message>
    <message>
        <source>%1 (no address yet)</source>
        <translation>%1（还没有地址）</translation>
    </message>
    <message>
        <source>There is a rule of this name. Take another one.</source>
        <translation>已有同名规则。请换一个名称。</translation>
    </message>
    <message>
        <source>It is being tried</source>
        <translation>正在试验</translation>
    </message>
    <message>
        <source>It is being kept</source>
        <translation>正在保存</translation>
    </message>
    <message>
        <source>Still needed: a name.</source>
        <translation>还需要：名称。</translation>
    </message>
    <message>
        <source>Trial</source>
        <translation>试验</translation>
    </message>
    <message>
        <source>keep a rule</source>
        <translation>保存规则</translation>
    </message>
    <message>
        <source>watched while this window is open</source>
        <translation>此窗口打开期间监视</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RuleTrial</name>
    <message>
        <source>On the past</source>
        <translation>历史试验</translation>
    </message>
    <message>
        <source>Open that moment</source>
        <translation>打开那一刻</translation>
    </message>
    <message>
        <source>Part of the past that was looked at</source>
        <translation>已查看的历史部分</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Would have rung</source>
        <translation>本会告警于</translation>
    </message>
    <message>
        <source>For</source>
        <translation>持续</translation>
    </message>
    <message>
        <source>At worst</source>
        <translation>最严重时</translation>
    </message>
    <message>
        <source>When it would have rung</source>
        <translation>本会在何时告警</translation>
    </message>
    <message>
        <source>Stopped: nothing is known of the past.</source>
        <translation>已停止：对历史一无所知。</translation>
    </message>
    <message>
        <source>&quot;Try on the past&quot; tells when this rule would have rung in the last seven days. Nobody is rung by that.</source>
        <translation>“用历史试验”告诉您这条规则在过去七天里本会何时告警。不会因此通知任何人。</translation>
    </message>
    <message>
        <source>Looking at the past ...</source>
        <translation>正在查看历史……</translation>
    </message>
    <message>
        <source>try a rule on the past</source>
        <translation>用历史试验规则</translation>
    </message>
    <message>
        <source>It would not have rung since %1.</source>
        <translation>自 %1 起本不会告警。</translation>
    </message>
    <message>
        <source>It would have rung once since %1.</source>
        <translation>自 %1 起本会告警 1 次。</translation>
    </message>
    <message>
        <source>It would have rung %1 times since %2.</source>
        <translation>自 %2 起本会告警 %1 次。</translation>
    </message>
    <message>
        <source>It counts 1 payment of that time.</source>
        <translation>它统计了其间的 1 笔支付。</translation>
    </message>
    <message>
        <source>It counts %1 payments of that time.</source>
        <translation>它统计了其间的 %1 笔支付。</translation>
    </message>
    <message>
        <source>The last %1 are listed.</source>
        <translation>列出最后 %1 次。</translation>
    </message>
    <message>
        <source>still firing</source>
        <translation>仍在告警</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RulesPage</name>
    <message>
        <source>The rule &quot;%1&quot; is kept: %2.</source>
        <translation>规则“%1”已保存：%2。</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Remove...</source>
        <translation>移除……</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>修改</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>新规则</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Rings</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>Rings when</source>
        <translation>告警条件</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Rings also by</source>
        <translation>另行通知</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>no</source>
        <comment>a rule does not ring</comment>
        <translation>否</translation>
    </message>
    <message>
        <source>all</source>
        <comment>payments</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>as they were; the cluster does not tell</source>
        <translation>此前的情形；集群没有告知</translation>
    </message>
    <message>
        <source>what is too much, as of now</source>
        <translation>什么算过多，截至现在</translation>
    </message>
    <message>
        <source>1 rings</source>
        <translation>1 条在告警</translation>
    </message>
    <message>
        <source>%1 ring</source>
        <translation>%1 条在告警</translation>
    </message>
    <message>
        <source>No rule watches yet.</source>
        <translation>还没有规则在监视。</translation>
    </message>
    <message>
        <source>Asking the cluster ...</source>
        <translation>正在询问集群……</translation>
    </message>
    <message>
        <source>The rules are not known.</source>
        <translation>规则未知。</translation>
    </message>
    <message>
        <source>No rule is chosen</source>
        <translation>没有选中规则</translation>
    </message>
    <message>
        <source>Remove the rule &quot;%1&quot;</source>
        <translation>移除规则“%1”</translation>
    </message>
    <message>
        <source>Nobody is told any more when this happens: %1.</source>
        <translation>发生以下情况时不再通知任何人：%1。</translation>
    </message>
    <message>
        <source>It rings, and that is over then. Nobody is told any more when this happens: %1.</source>
        <translation>它正在告警，移除后即结束。发生以下情况时不再通知任何人：%1。</translation>
    </message>
    <message>
        <source>Reason, for the audit</source>
        <translation>理由，供审计</translation>
    </message>
    <message>
        <source>Keep it</source>
        <translation>保留</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>remove a rule</source>
        <translation>移除规则</translation>
    </message>
    <message>
        <source>It was not removed. %1</source>
        <translation>未能移除。%1</translation>
    </message>
    <message>
        <source>The rule &quot;%1&quot; is gone.</source>
        <translation>规则“%1”已移除。</translation>
    </message>
    <message>
        <source>Every window tells what keeps payments. A rule tells what is too much for you: a share of refusals, a time, an age, an amount or a number.</source>
        <translation>每个窗口都会说明是什么耽搁了支付。规则说明对您来说什么算过多：拒绝的比例、用时、未了结的时长、金额或笔数。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::SuggestedRules</name>
    <message>
        <source>Try on the past:</source>
        <translation>用历史试验：</translation>
    </message>
    <message>
        <source>Opens this rule, and tells when it would have rung last week</source>
        <translation>打开这条规则，并说明它在上周本会何时告警</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::WatchPlace</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>1 payment waits</source>
        <translation>1 笔支付在等待</translation>
    </message>
    <message>
        <source>%1 payments wait</source>
        <translation>%1 笔支付在等待</translation>
    </message>
    <message>
        <source>%1, %2 on hold</source>
        <translation>%1，冻结 %2</translation>
    </message>
    <message>
        <source>As of %1: %2</source>
        <translation>截至 %1：%2</translation>
    </message>
    <message>
        <source>Now: %1</source>
        <translation>现在：%1</translation>
    </message>
    <message>
        <source>raised %1</source>
        <translation>告警于 %1</translation>
    </message>
    <message>
        <source>one alert for %1, raised %2</source>
        <translation>%1的同一告警，发出于 %2</translation>
    </message>
    <message>
        <source>Also: %1.</source>
        <translation>另有：%1。</translation>
    </message>
    <message>
        <source>New payments are turned away.</source>
        <translation>新的支付被拒收。</translation>
    </message>
    <message>
        <source>Also: %1, and %2 more.</source>
        <translation>另有：%1，以及其他 %2 项。</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监控</translation>
    </message>
    <message>
        <source>No alert.</source>
        <translation>没有告警。</translation>
    </message>
    <message>
        <source>No new alert. 1 that you acknowledged still stands.</source>
        <translation>没有新告警。您确认收到的 1 个仍未结束。</translation>
    </message>
    <message>
        <source>No new alert. %1 that you acknowledged still stand.</source>
        <translation>没有新告警。您确认收到的 %1 个仍未结束。</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>Page of Watch</source>
        <translation>监控的页面</translation>
    </message>
    <message>
        <source>At %1: %2.</source>
        <translation>%1 时：%2。</translation>
    </message>
    <message>
        <source>At %1: %2, and %3 more.</source>
        <translation>%1 时：%2，另有 %3 项。</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Alert rules, and where alerts go</source>
        <translation>告警规则，以及告警发往何处</translation>
    </message>
    <message>
        <source>Watch, Rules</source>
        <translation>监控，规则</translation>
    </message>
    <message>
        <source>New rule: tell me when something is too much</source>
        <translation>新规则：有什么过多时告诉我</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets</name>
    <message>
        <source>%1 could not be written: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>the picture is too large for PNG</source>
        <translation>图片过大，无法存为 PNG</translation>
    </message>
    <message>
        <source>%1: the name must end in .svg, .png or .pdf</source>
        <translation>%1：文件名必须以 .svg、.png 或 .pdf 结尾</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::AimGuard</name>
    <message>
        <source>Nothing was ordered: this button came under the pointer after you had aimed. Click again if you mean it.</source>
        <translation>未下达任何指令：这个按钮是在你指向之后才移到指针下的。如确需执行，请再点一次。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::AlertBar</name>
    <message>
        <source>Acknowledge</source>
        <translation>确认收到</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::CommandPalette</name>
    <message>
        <source>Search and commands</source>
        <translation>搜索与命令</translation>
    </message>
    <message>
        <source>reference, IBAN tail, amount, xid, command</source>
        <translation>参考号、IBAN 末几位、金额、xid、命令</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>匹配项</translation>
    </message>
    <message>
        <source>%1 more; type on to narrow them</source>
        <translation>另有 %1 项；继续输入以缩小范围</translation>
    </message>
    <message>
        <source>Nothing is called that</source>
        <translation>没有这样的名称</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::CompletionPopup</name>
    <message>
        <source>Completions: %1</source>
        <translation>补全：%1</translation>
    </message>
    <message>
        <source>%1 of %2 %3</source>
        <translation>%2 个%3中的 %1 个</translation>
    </message>
    <message>
        <source>choose</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>take it</source>
        <translation>采用</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::DataTable</name>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message>
        <source>%1 (left out here)</source>
        <translation>%1（此处未显示）</translation>
    </message>
    <message>
        <source>All columns</source>
        <translation>所有列</translation>
    </message>
    <message>
        <source>The usual columns</source>
        <translation>常用的列</translation>
    </message>
    <message>
        <source>Widths as they were</source>
        <translation>恢复列宽</translation>
    </message>
    <message>
        <source>Order as it was</source>
        <translation>恢复顺序</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>%1 条新的</translation>
    </message>
    <message>
        <source>The list stands still while you are on it; this shows what has come since</source>
        <translation>您在列表上时它保持不动；点击显示此后的新内容</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::DialogFrame</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Still needed: %1</source>
        <translation>还需要：%1</translation>
    </message>
    <message>
        <source>Ctrl+Enter does it</source>
        <translation>按 Ctrl+Enter 执行</translation>
    </message>
    <message>
        <source>Enter and Space do not do this, so that neither does it by accident: Ctrl+Enter does, or a click.</source>
        <translation>为防误按，回车键和空格键不会执行此操作：请按 Ctrl+Enter 或点击。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::EnvironmentBand</name>
    <message>
        <source>SANDBOX</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>DRILL</source>
        <translation>演练</translation>
    </message>
    <message>
        <source>TEST</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>PRODUCTION</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>Environment: %1 %2</source>
        <translation>环境：%1 %2</translation>
    </message>
    <message>
        <source>Environment unknown: %1</source>
        <translation>环境未知：%1</translation>
    </message>
    <message>
        <source>Person: %1, %2</source>
        <translation>人员：%1，%2</translation>
    </message>
    <message>
        <source>News for you, also what you have closed</source>
        <translation>给你的消息，包括已关闭的</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::ExportDialog</name>
    <message>
        <source>%1 exists. Write over it?</source>
        <translation>%1 已存在。要覆盖它吗？</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::FaultChip</name>
    <message>
        <source>Injected fault: %1</source>
        <translation>注入的故障：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::FilterField</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Tab completes</source>
        <translation>按 Tab 补全</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::KeyHint</name>
    <message>
        <source>key %1</source>
        <translation>按键 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::Notice</name>
    <message>
        <source>Dismiss</source>
        <translation>关闭提示</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::Plate</name>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::Rail</name>
    <message>
        <source>Places</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>%1 (Ctrl+%2)</source>
        <translation>%1（Ctrl+%2）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::RowText</name>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::SearchButton</name>
    <message>
        <source>reference, IBAN tail, amount, xid, command</source>
        <translation>参考号、IBAN 末几位、金额、xid、命令</translation>
    </message>
    <message>
        <source>Search and commands</source>
        <translation>搜索与命令</translation>
    </message>
    <message>
        <source>Ctrl K</source>
        <translation>Ctrl K</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::SegmentedControl</name>
    <message>
        <source>%1 chosen</source>
        <translation>已选择%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::TableHead</name>
    <message>
        <source>Column heads</source>
        <translation>列头</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::TimeBar</name>
    <message>
        <source>Pause view</source>
        <translation>暂停视图</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>To the first event</source>
        <translation>到第一个事件</translation>
    </message>
    <message>
        <source>One event back</source>
        <translation>后退一个事件</translation>
    </message>
    <message>
        <source>One event on</source>
        <translation>前进一个事件</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>No contact</source>
        <translation>没有联系</translation>
    </message>
    <message>
        <source>PAST %1, read only</source>
        <translation>历史 %1，只读</translation>
    </message>
    <message>
        <source>PAST, read only</source>
        <translation>历史，只读</translation>
    </message>
    <message>
        <source>How much time the bar shows</source>
        <translation>时间条显示多长时间</translation>
    </message>
    <message>
        <source>The bar shows %1</source>
        <translation>时间条显示 %1</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Report of a stretch of time</source>
        <translation>一段时间的报告</translation>
    </message>
    <message>
        <source>What happened in a stretch of time. It proposes that of the alert; both ends can be dragged</source>
        <translation>一段时间内发生了什么。默认取告警的时段；两端可拖动</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::TimeStrip</name>
    <message>
        <source>Position in time</source>
        <translation>时间位置</translation>
    </message>
</context>
<context>
    <name>log</name>
    <message>
        <source>matches with the rest of the filter</source>
        <translation>与筛选的其余部分匹配</translation>
    </message>
</context>
<context>
    <name>timeline</name>
    <message>
        <source>Events of this payment in causal order</source>
        <translation>按因果顺序列出这笔支付的事件</translation>
    </message>
</context>
</TS>
