<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>AcceptRecoveryDialog</name>
    <message>
        <source>Book the correction</source>
        <translation>记入更正</translation>
    </message>
    <message>
        <source>Accept %1</source>
        <translation>接受 %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Accept the item</source>
        <translation>接受该事项</translation>
    </message>
    <message>
        <source>Accepting the item...</source>
        <translation>正在接受该事项…</translation>
    </message>
    <message>
        <source>The correction is booked.</source>
        <translation>更正已入账。</translation>
    </message>
    <message>
        <source>How the banks settle the payment</source>
        <translation>各银行如何结算这笔支付</translation>
    </message>
    <message>
        <source>Choose paid or unpaid</source>
        <translation>请选择已支付或未支付</translation>
    </message>
    <message>
        <source>The banks settle it as paid</source>
        <translation>各银行按已支付结算</translation>
    </message>
    <message>
        <source>The banks settle it as unpaid</source>
        <translation>各银行按未支付结算</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Postings of the correction</source>
        <translation>更正的分录</translation>
    </message>
    <message>
        <source>Payments that wait for this item: %1, totalling %2.</source>
        <translation>等待此事项的支付：%1 笔，合计 %2。</translation>
    </message>
    <message>
        <source>Accepted %1: %2.</source>
        <translation>已接受 %1：%2。</translation>
    </message>
    <message>
        <source>What happens to the uncleared payments</source>
        <translation>如何处理未清算的支付</translation>
    </message>
    <message>
        <source>Choose an answer</source>
        <translation>请选择处理方式</translation>
    </message>
    <message>
        <source>Book them</source>
        <translation>补记入账</translation>
    </message>
    <message>
        <source>They were settled elsewhere</source>
        <translation>已在别处结算</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>would owe</source>
        <translation>将应付</translation>
    </message>
    <message>
        <source>would be owed</source>
        <translation>将应收</translation>
    </message>
    <message>
        <source>What the banks would owe</source>
        <translation>各银行将应付的金额</translation>
    </message>
</context>
<context>
    <name>ActivityLines</name>
    <message>
        <source>no posting</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>reversal</source>
        <translation>冲正</translation>
    </message>
</context>
<context>
    <name>Audit</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>person</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>%1 payments, %2 listed: %3</source>
        <translation>%1 笔支付，已列出 %2 笔：%3</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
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
        <source>reminder %1</source>
        <translation>提醒 %1</translation>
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
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>%1 payments, %2</source>
        <translation>%1 笔支付，%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>done</source>
        <translation>完成</translation>
    </message>
</context>
<context>
    <name>CancelDialog</name>
    <message>
        <source>Cancel %1</source>
        <translation>取消 %1</translation>
    </message>
    <message>
        <source>Keep loan</source>
        <translation>保留贷款</translation>
    </message>
    <message>
        <source>Cancel loan</source>
        <translation>取消贷款</translation>
    </message>
    <message>
        <source>cancel the payment</source>
        <translation>取消支付</translation>
    </message>
    <message>
        <source>What to cancel</source>
        <translation>取消范围</translation>
    </message>
    <message>
        <source>Only this payment; the standing order continues</source>
        <translation>仅此笔支付，定期支付继续</translation>
    </message>
    <message>
        <source>The whole standing order</source>
        <translation>整个定期支付</translation>
    </message>
    <message>
        <source>All later payments of this standing order or loan are cancelled too.</source>
        <translation>该定期支付或贷款的所有后续支付也将一并取消。</translation>
    </message>
    <message>
        <source>Keep payment</source>
        <translation>保留支付</translation>
    </message>
    <message>
        <source>The payment of %1 from %2 to %3 is scheduled for %4. No money is on hold for it.</source>
        <translation>%2 向 %3 支付的 %1 预约于 %4，目前未冻结任何资金。</translation>
    </message>
    <message>
        <source>%1 from %2 to %3.</source>
        <translation>%2 向 %3 支付 %1。</translation>
    </message>
    <message>
        <source>You may not cancel this payment, so an approver is asked. Until then, it can still be paid.</source>
        <translation>您无权取消这笔支付，因此将提交审批。在获批之前，它仍可能被支付。</translation>
    </message>
    <message>
        <source>A cancellation is permanent. No schedule, repeated request or import pays this payment afterwards.</source>
        <translation>取消是永久性的。此后，预约、重复请求或导入都不会再支付这笔款项。</translation>
    </message>
    <message>
        <source>The open attempt is rolled back if that is safe. Otherwise it may still commit, and you are told so.</source>
        <translation>如果安全，进行中的尝试将被回滚；否则它仍可能提交，届时会告知您。</translation>
    </message>
    <message>
        <source>Calculating the interest...</source>
        <translation>正在计算利息…</translation>
    </message>
    <message>
        <source>Cancelling the loan writes off its interest, whose amount is unknown. %1</source>
        <translation>取消贷款将核销其利息，但金额未知。%1</translation>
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
        <source>Only this payment</source>
        <translation>仅此支付</translation>
    </message>
    <message>
        <source>The other payments of its file cannot be listed. %1</source>
        <translation>无法列出同一文件中的其他支付。%1</translation>
    </message>
    <message>
        <source>All %1 unpaid payments of %2 for %3: %4</source>
        <translation>%2 中 %3 的全部 %1 笔未付支付：%4</translation>
    </message>
    <message>
        <source>Request cancellation</source>
        <translation>申请取消</translation>
    </message>
    <message>
        <source>Cancel %1 payments</source>
        <translation>取消 %1 笔支付</translation>
    </message>
    <message>
        <source>Cancel payment</source>
        <translation>取消支付</translation>
    </message>
    <message>
        <source>%1 cancelled, %2 still cancelling, %3 too late.</source>
        <translation>%1 笔已取消，%2 笔仍在取消中，%3 笔已来不及取消。</translation>
    </message>
    <message>
        <source>%1 was cancelled and will not be paid.</source>
        <translation>%1 已取消，不会再支付。</translation>
    </message>
    <message>
        <source>It is too late to cancel %1. %2</source>
        <translation>已来不及取消 %1。%2</translation>
    </message>
    <message>
        <source>%1 is not cancelled yet. %2</source>
        <translation>%1 尚未取消。%2</translation>
    </message>
    <message>
        <source>The others may not be cancelled. %1</source>
        <translation>其余支付可能未被取消。%1</translation>
    </message>
    <message>
        <source>The cancellation was not confirmed. %1</source>
        <translation>取消未得到确认。%1</translation>
    </message>
</context>
<context>
    <name>CauseFilter</name>
    <message>
        <source>1 payment is also waiting for it, and is listed under another cause: %1.</source>
        <translation>另有 1 笔支付也受其影响，列在其他原因下：%1。</translation>
    </message>
    <message>
        <source>%1 payments are also waiting for it, and are listed under other causes: %2.</source>
        <translation>另有 %1 笔支付也受其影响，列在其他原因下：%2。</translation>
    </message>
</context>
<context>
    <name>Causes</name>
    <message>
        <source>Open subscriptions</source>
        <translation>打开订阅</translation>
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
        <source>%1 safe after one step</source>
        <translation>%1 笔再执行一步即可安全处置</translation>
    </message>
    <message>
        <source>%1 down since %2</source>
        <translation>%1 自 %2 起宕机</translation>
    </message>
    <message>
        <source>%1 safe to resolve</source>
        <translation>%1 笔可安全处置</translation>
    </message>
    <message>
        <source>%1 awaiting a response</source>
        <translation>%1 笔等待响应</translation>
    </message>
    <message>
        <source>%1 to review individually</source>
        <translation>%1 笔需逐笔处置</translation>
    </message>
    <message>
        <source>%1 finished</source>
        <translation>%1 笔已结束</translation>
    </message>
    <message>
        <source>1 payment has a forced outcome and risks heuristic damage.</source>
        <translation>1 笔支付已强制结果，可能出现启发式不一致。</translation>
    </message>
    <message>
        <source>%1 payments have forced outcomes and risk heuristic damage.</source>
        <translation>%1 笔支付已强制结果，可能出现启发式不一致。</translation>
    </message>
    <message>
        <source>Another user has claimed it.</source>
        <translation>已被其他用户认领。</translation>
    </message>
    <message>
        <source>Other users have claimed %1 of them.</source>
        <translation>其中 %1 笔已被其他用户认领。</translation>
    </message>
    <message>
        <source>Start failed: %1.</source>
        <translation>启动失败：%1。</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Votes from %1 lost since %2</source>
        <translation>%1 的投票自 %2 起丢失</translation>
    </message>
    <message>
        <source>Or abort at the coordinator while it is collecting votes.</source>
        <translation>也可在协调者收集投票期间将其中止。</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>Active fault: %1.</source>
        <translation>生效中的故障：%1。</translation>
    </message>
    <message>
        <source>Remove faults</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>1 payment is decided; delivery is retried within seconds.</source>
        <translation>1 笔支付已决定，将在几秒内重试送达。</translation>
    </message>
    <message>
        <source>%1 payments are decided; delivery is retried within seconds.</source>
        <translation>%1 笔支付已决定，将在几秒内重试送达。</translation>
    </message>
    <message>
        <source>node %1</source>
        <translation>节点 %1</translation>
    </message>
    <message>
        <source>the link between %1 and %2</source>
        <translation>%1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>the link from %1 to %2</source>
        <translation>%1 到 %2 的链路</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1，以及 %2</translation>
    </message>
    <message>
        <source>No lock waits since %1</source>
        <translation>自 %1 起无锁等待</translation>
    </message>
    <message>
        <source>%1 responsive again since %2</source>
        <translation>%1 自 %2 起响应正常</translation>
    </message>
    <message>
        <source>This entry will be removed at %1.</source>
        <translation>此条目将于 %1 移除。</translation>
    </message>
    <message>
        <source>finished</source>
        <comment>a payment</comment>
        <translation>已结束</translation>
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
        <translation>再执行一步即可安全处置</translation>
    </message>
    <message>
        <source>awaiting a response</source>
        <translation>等待响应</translation>
    </message>
    <message>
        <source>review individually</source>
        <translation>需逐笔处置</translation>
    </message>
    <message>
        <source>damage: forced outcome contradicts decision</source>
        <translation>启发式不一致：强制结果与决定相反</translation>
    </message>
    <message>
        <source>resolved</source>
        <comment>all causes that are listed</comment>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>Log records lost at %1</source>
        <translation>%1 的日志记录丢失</translation>
    </message>
    <message>
        <source>Unknown cause since %1</source>
        <translation>自 %1 起原因未知</translation>
    </message>
    <message>
        <source>%1 since %2</source>
        <comment>an alert rule by its name, and when it started firing</comment>
        <translation>%1，自 %2 起</translation>
    </message>
    <message>
        <source>List payments</source>
        <translation>查看支付</translation>
    </message>
    <message>
        <source>Open rule</source>
        <translation>打开规则</translation>
    </message>
    <message>
        <source>Link %1 - %2 restored at %3</source>
        <translation>链路 %1 - %2 已于 %3 恢复</translation>
    </message>
    <message>
        <source>%1 up again since %2</source>
        <translation>%1 已于 %2 恢复</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>立即重试</translation>
    </message>
    <message>
        <source>1 request to force an outcome is awaiting approval.</source>
        <translation>1 个强制结果的请求待审批。</translation>
    </message>
    <message>
        <source>%1 requests to force an outcome are awaiting approval.</source>
        <translation>%1 个强制结果的请求待审批。</translation>
    </message>
    <message>
        <source>1 payment also needs %1.</source>
        <translation>1 笔支付还需等待恢复：%1。</translation>
    </message>
    <message>
        <source>%1 payments also need %2.</source>
        <translation>%1 笔支付还需等待恢复：%2。</translation>
    </message>
    <message>
        <source>List</source>
        <translation>列表</translation>
    </message>
    <message>
        <source>%1, %2 on hold</source>
        <translation>%1，冻结 %2</translation>
    </message>
    <message>
        <source>%1 suspended since %2</source>
        <translation>%1 自 %2 起挂起</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Message held since %1</source>
        <translation>消息自 %1 起被暂扣</translation>
    </message>
    <message>
        <source>Link %1 - %2 cut since %3</source>
        <translation>链路 %1 - %2 自 %3 起中断</translation>
    </message>
    <message>
        <source>Not delivered to %1 since %2</source>
        <translation>自 %2 起未送达 %1</translation>
    </message>
    <message>
        <source>Forced outcomes since %1</source>
        <translation>自 %1 起有强制结果</translation>
    </message>
    <message>
        <source>%1 (%2).</source>
        <comment>what is wrong, for how long</comment>
        <translation>%1（%2）。</translation>
    </message>
    <message>
        <source>%1 slow since %2</source>
        <translation>%1 自 %2 起响应缓慢</translation>
    </message>
    <message>
        <source>Link %1 → %2 cut since %3</source>
        <translation>链路 %1 → %2 自 %3 起中断</translation>
    </message>
    <message>
        <source>Payments slow since %1</source>
        <translation>自 %1 起支付变慢</translation>
    </message>
    <message>
        <source>Votes not received by %1 since %2</source>
        <translation>%1 自 %2 起未收到投票</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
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
        <source>affected payments are listed under other causes</source>
        <translation>受影响的支付列在其他原因下</translation>
    </message>
    <message>
        <source>no payments waiting</source>
        <translation>没有等待中的支付</translation>
    </message>
    <message>
        <source>%1, %2 at risk</source>
        <translation>%1，涉及金额 %2</translation>
    </message>
    <message>
        <source>1 payment waiting</source>
        <translation>1 笔支付等待中</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1等待中</translation>
    </message>
    <message>
        <source>new payments are rejected</source>
        <translation>新支付被拒绝</translation>
    </message>
    <message>
        <source>%1; new payments are rejected</source>
        <comment>how many payments wait</comment>
        <translation>%1；新支付被拒绝</translation>
    </message>
    <message>
        <source>earliest due %1</source>
        <translation>最早到期 %1</translation>
    </message>
    <message>
        <source>%1, since %2.</source>
        <comment>what is over, since when</comment>
        <translation>%1（自 %2 起）。</translation>
    </message>
    <message>
        <source>start time unknown</source>
        <translation>开始时间未知</translation>
    </message>
    <message>
        <source>No forced outcome is needed.</source>
        <translation>无需强制结果。</translation>
    </message>
    <message>
        <source>Retry delivery</source>
        <translation>重试送达</translation>
    </message>
    <message>
        <source>%1 not responding since %2</source>
        <translation>%1 自 %2 起无响应</translation>
    </message>
    <message>
        <source>Query %1 again</source>
        <translation>重新查询 %1</translation>
    </message>
    <message>
        <source>Waiting for a lock since %1</source>
        <translation>自 %1 起等待锁</translation>
    </message>
    <message>
        <source>This does not force an outcome.</source>
        <translation>此操作不会强制结果。</translation>
    </message>
    <message>
        <source>Heuristic damage since %1</source>
        <translation>自 %1 起存在启发式不一致</translation>
    </message>
    <message>
        <source>%1 claimed</source>
        <translation>%1 笔已认领</translation>
    </message>
    <message>
        <source>claimed</source>
        <translation>已认领</translation>
    </message>
    <message>
        <source>%1, at %2</source>
        <comment>what an alert rule read, and when</comment>
        <translation>%1，时间 %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>payments in all, causes</comment>
        <translation>%1，%2</translation>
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
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 stuck, %2 to review</source>
        <translation>%1 笔滞留，%2 笔待核对</translation>
    </message>
    <message>
        <source>%1 unreachable since %2</source>
        <translation>%1 自 %2 起不可达</translation>
    </message>
    <message>
        <source>%1 may still be running.</source>
        <translation>%1 可能仍在运行。</translation>
    </message>
    <message>
        <source>%1 reachable again since %2</source>
        <translation>%1 自 %2 起恢复可达</translation>
    </message>
    <message>
        <source>%1 retrying since %2</source>
        <translation>%1 自 %2 起重试中</translation>
    </message>
    <message>
        <source>Ended outside Indoubt at %1</source>
        <translation>%1 的分支在 Indoubt 之外结束</translation>
    </message>
    <message>
        <source>damage: ended outside Indoubt</source>
        <translation>不一致：在 Indoubt 之外结束</translation>
    </message>
    <message>
        <source>%1 accounts failing since %2</source>
        <translation>%1 账户自 %2 起故障</translation>
    </message>
    <message>
        <source>%1 retries automatically.</source>
        <translation>%1 会自动重试。</translation>
    </message>
    <message>
        <source>Next step: %1.</source>
        <translation>下一步：%1。</translation>
    </message>
    <message>
        <source>Check the store...</source>
        <translation>检查存储…</translation>
    </message>
    <message>
        <source>Open alerts</source>
        <translation>打开告警</translation>
    </message>
    <message>
        <source>%1 with an unknown outcome</source>
        <translation>%1 笔结果未知</translation>
    </message>
    <message>
        <source>1 payment is stuck and may need an operator&apos;s decision.</source>
        <translation>1 笔支付滞留，可能需要操作员决定。</translation>
    </message>
    <message>
        <source>%1 payments are stuck and may need an operator&apos;s decision.</source>
        <translation>%1 笔支付滞留，可能需要操作员决定。</translation>
    </message>
    <message>
        <source>Until then, 1 payment stays stuck.</source>
        <translation>在此之前，1 笔支付仍将滞留。</translation>
    </message>
    <message>
        <source>Until then, %1 payments stay stuck.</source>
        <translation>在此之前，%1 笔支付仍将滞留。</translation>
    </message>
    <message>
        <source>Unavailable: %1. A majority needs %2 of them back.</source>
        <translation>不可用：%1。需恢复其中 %2 个才能形成多数。</translation>
    </message>
    <message>
        <source>Remove fault</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>No majority: %1</source>
        <translation>未达多数：%1</translation>
    </message>
    <message>
        <source>%1 disk full since %2</source>
        <translation>%1 自 %2 起磁盘已满</translation>
    </message>
    <message>
        <source>Disks slow since %1</source>
        <translation>磁盘自 %1 起变慢</translation>
    </message>
    <message>
        <source>%1 disk slow since %2</source>
        <translation>%1 自 %2 起磁盘变慢</translation>
    </message>
    <message>
        <source>etcd unavailable since %1</source>
        <translation>etcd 自 %1 起不可用</translation>
    </message>
    <message>
        <source>new payments with %1 fail</source>
        <translation>涉及 %1 的新支付会失败</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>Decisions can also be delivered without the link.</source>
        <translation>也可以不经该链路送达决定。</translation>
    </message>
    <message>
        <source>No payments waiting for %1 since %2</source>
        <translation>自 %2 起没有支付等待 %1</translation>
    </message>
    <message>
        <source>Insufficient funds since %1</source>
        <translation>自 %1 起余额不足</translation>
    </message>
    <message>
        <source>Requests failing since %1</source>
        <translation>自 %1 起请求失败</translation>
    </message>
    <message>
        <source>Injected fault since %1</source>
        <translation>自 %1 起存在注入的故障</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>复核</translation>
    </message>
    <message>
        <source>Show findings</source>
        <translation>显示检查结果</translation>
    </message>
</context>
<context>
    <name>ChoiceBar</name>
    <message>
        <source>Answer</source>
        <translation>回答</translation>
    </message>
    <message>
        <source>Choose an answer...</source>
        <translation>请选择一个回答…</translation>
    </message>
</context>
<context>
    <name>CountRow</name>
    <message>
        <source>%1:</source>
        <translation>%1：</translation>
    </message>
</context>
<context>
    <name>CsvFile</name>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Export cancelled. No file was saved.</source>
        <translation>已取消导出，未保存文件。</translation>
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
        <source>Exporting</source>
        <translation>正在导出</translation>
    </message>
    <message>
        <source>CSV file</source>
        <translation>CSV 文件</translation>
    </message>
    <message>
        <source>Saved 1 row: %1</source>
        <translation>已保存 1 行：%1</translation>
    </message>
    <message>
        <source>Saved %1 rows: %2</source>
        <translation>已保存 %1 行：%2</translation>
    </message>
</context>
<context>
    <name>CustomerLinks</name>
    <message>
        <source>No matching account</source>
        <translation>没有匹配的账户</translation>
    </message>
    <message>
        <source>Show the account of %1</source>
        <translation>查看 %1 的账户</translation>
    </message>
</context>
<context>
    <name>Days</name>
    <message>
        <source>d MMMM yyyy</source>
        <comment>a date as Qt writes it: 3 January 2027</comment>
        <translation>yyyy年M月d日</translation>
    </message>
</context>
<context>
    <name>Diagram</name>
    <message>
        <source>FAULT</source>
        <translation>故障</translation>
    </message>
</context>
<context>
    <name>Doubts</name>
    <message>
        <source>Nothing was done yet</source>
        <translation>尚未执行任何操作</translation>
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
        <translation>%1，实例 %2</translation>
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
        <source>position</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>hybrid time</source>
        <translation>混合逻辑时间</translation>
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
        <source>rule %1 triggered</source>
        <translation>规则 %1 已触发</translation>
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
        <translation>转出账户</translation>
    </message>
    <message>
        <source>to</source>
        <translation>转入账户</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>附言</translation>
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
        <source>heuristic</source>
        <translation>启发式</translation>
    </message>
    <message>
        <source>participants</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>operator</source>
        <translation>操作者</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>lazy: written with the next batch</source>
        <translation>延迟写盘：随下一批写入</translation>
    </message>
    <message>
        <source>description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>key</source>
        <translation>幂等键</translation>
    </message>
    <message>
        <source>proof</source>
        <translation>依据</translation>
    </message>
    <message>
        <source>record %1 of %2</source>
        <translation>%2 的记录 %1</translation>
    </message>
    <message>
        <source>incarnation</source>
        <translation>实例</translation>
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
        <source>concurrent while funds suffice</source>
        <translation>资金充足时并发</translation>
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
        <translation>消息</translation>
    </message>
    <message>
        <source>%1, %2 to %3%4</source>
        <translation>%1，%2 发往 %3%4</translation>
    </message>
    <message>
        <source>, resent</source>
        <translation>，重发</translation>
    </message>
    <message>
        <source>no record of the transaction: presumed abort</source>
        <translation>没有该事务的记录：推定中止</translation>
    </message>
    <message>
        <source>known state</source>
        <translation>已知状态</translation>
    </message>
    <message>
        <source>recipient</source>
        <translation>接收方</translation>
    </message>
    <message>
        <source>failure model</source>
        <translation>故障模型</translation>
    </message>
    <message>
        <source>message loss, tolerated</source>
        <translation>消息丢失，可容忍</translation>
    </message>
    <message>
        <source>message delay, tolerated</source>
        <translation>消息延迟，可容忍</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>with the next batch</source>
        <translation>随下一批</translation>
    </message>
    <message>
        <source>resent</source>
        <translation>重发</translation>
    </message>
    <message>
        <source>in doubt once the record is on disk</source>
        <translation>记录落盘后即存疑</translation>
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
        <source>incarnation %1 of %2</source>
        <translation>%2 的实例 %1</translation>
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
        <source>1 event</source>
        <translation>1 个事件</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>Effects</source>
        <translation>后续事件</translation>
    </message>
    <message>
        <source>Events are in causal order: each follows its causes.</source>
        <translation>事件按因果顺序排列：每个事件都在其起因之后。</translation>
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
        <translation>延迟写盘</translation>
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
        <translation>发往实例 %1</translation>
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
        <source>debits</source>
        <translation>借记</translation>
    </message>
    <message>
        <source>one at a time</source>
        <translation>一次一笔</translation>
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
        <source>XID</source>
        <translation>XID</translation>
    </message>
    <message>
        <source>kept in external accounts</source>
        <translation>保存在外部账户中</translation>
    </message>
    <message>
        <source>%1 %2, %3&apos;s clock</source>
        <translation>%1 %2，%3 的时钟</translation>
    </message>
</context>
<context>
    <name>FaultMenu</name>
    <message>
        <source>Slow down the disk of %1</source>
        <translation>使 %1 的磁盘变慢</translation>
    </message>
    <message>
        <source>Fill the disk of %1</source>
        <translation>写满 %1 的磁盘</translation>
    </message>
    <message>
        <source>Cut the link between %1 and %2</source>
        <translation>切断 %1 与 %2 之间的链路</translation>
    </message>
    <message>
        <source>Delay the messages from %1 to %2</source>
        <translation>延迟从 %1 到 %2 的消息</translation>
    </message>
    <message>
        <source>Remove the fault: %1</source>
        <translation>移除故障：%1</translation>
    </message>
    <message>
        <source>Cannot trigger: %1</source>
        <translation>无法触发：%1</translation>
    </message>
    <message>
        <source>inject a fault</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>Delay the votes of %1</source>
        <translation>延迟 %1 的投票</translation>
    </message>
    <message>
        <source>Each vote takes 12 s, until you remove the fault.</source>
        <translation>每次投票需要 12 秒，直到移除该故障。</translation>
    </message>
    <message>
        <source>Crash %1 after it decides</source>
        <translation>让 %1 在决定后崩溃</translation>
    </message>
    <message>
        <source>The branches are in doubt, with funds on hold. All commit when %1 restarts.</source>
        <translation>各分支存疑，资金被冻结。%1 重启后全部提交。</translation>
    </message>
    <message>
        <source>Crash %1 before it decides</source>
        <translation>让 %1 在决定前崩溃</translation>
    </message>
    <message>
        <source>The branches are in doubt. %1 restarts without a decision, so the payment fails.</source>
        <translation>各分支存疑。%1 重启后没有决定，因此支付失败。</translation>
    </message>
    <message>
        <source>Hold back one vote of %1</source>
        <translation>暂扣 %1 的一次投票</translation>
    </message>
    <message>
        <source>%1 is still collecting votes, so an abort at the coordinator is safe.</source>
        <translation>%1 仍在收集投票，因此在协调者处中止是安全的。</translation>
    </message>
    <message>
        <source>Lose one COMMIT to %1</source>
        <translation>丢弃一条发往 %1 的 COMMIT</translation>
    </message>
    <message>
        <source>%1 stays in doubt until %2, having received no ACK, resends it.</source>
        <translation>%1 保持存疑，直到 %2 因未收到 ACK 而重发。</translation>
    </message>
    <message>
        <source>Crash %1 after it votes YES</source>
        <translation>让 %1 在投 YES 后崩溃</translation>
    </message>
    <message>
        <source>%1 restarts with a prepared branch and asks for the outcome.</source>
        <translation>%1 重启后有一个已准备的分支，并询问结果。</translation>
    </message>
    <message>
        <source>This describes two-phase commit, but the cluster uses %1.</source>
        <translation>以上描述的是两阶段提交，而本集群使用 %1。</translation>
    </message>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>crash after %1</source>
        <translation>%1 之后崩溃</translation>
    </message>
    <message>
        <source>crash before %1</source>
        <translation>%1 之前崩溃</translation>
    </message>
    <message>
        <source>%1 dropped</source>
        <translation>丢弃 %1</translation>
    </message>
    <message>
        <source>%1 delayed %2</source>
        <translation>%1 延迟 %2</translation>
    </message>
    <message>
        <source>%1 held</source>
        <translation>暂扣 %1</translation>
    </message>
    <message>
        <source>%1 duplicated</source>
        <translation>重复 %1</translation>
    </message>
    <message>
        <source>partition</source>
        <translation>网络分区</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>磁盘缓慢</translation>
    </message>
    <message>
        <source>full disk</source>
        <translation>磁盘已满</translation>
    </message>
    <message>
        <source>remove a fault</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>Custom fault...</source>
        <translation>自定义故障…</translation>
    </message>
    <message>
        <source>The node stops, and then needs a restart.</source>
        <translation>节点将停止，之后需要重启。</translation>
    </message>
    <message>
        <source>Links</source>
        <translation>链路</translation>
    </message>
    <message>
        <source>Cut only %1 → %2</source>
        <translation>仅中断 %1 → %2</translation>
    </message>
    <message>
        <source>Click to remove the fault.</source>
        <translation>单击以移除该故障。</translation>
    </message>
    <message>
        <source>cannot trigger</source>
        <translation>无法触发</translation>
    </message>
</context>
<context>
    <name>FaultWords</name>
    <message>
        <source>%1 crashes when %2 arrives</source>
        <translation>%1 在 %2 到达时崩溃</translation>
    </message>
    <message>
        <source>the link between %1 and %2 is cut</source>
        <translation>%1 与 %2 之间的链路中断</translation>
    </message>
    <message>
        <source>the link from %1 to %2 is cut</source>
        <translation>从 %1 到 %2 的链路中断</translation>
    </message>
    <message>
        <source>%1 crashes after writing %2 to disk</source>
        <translation>%1 在 %2 写盘后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before writing %2 to disk</source>
        <translation>%1 在 %2 写盘前崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after receiving %2</source>
        <translation>%1 在收到 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after sending %2 number %3</source>
        <translation>%1 在发送第 %3 条 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before sending %2 number %3</source>
        <translation>%1 在发送第 %3 条 %2 前崩溃</translation>
    </message>
    <message>
        <source>%1 crashes after sending %2</source>
        <translation>%1 在发送 %2 后崩溃</translation>
    </message>
    <message>
        <source>%1 crashes before sending %2</source>
        <translation>%1 在发送 %2 前崩溃</translation>
    </message>
    <message>
        <source>%1 is dropped</source>
        <translation>%1 被丢弃</translation>
    </message>
    <message>
        <source>%1 is held</source>
        <translation>%1 被暂扣</translation>
    </message>
    <message>
        <source>%1 is duplicated</source>
        <translation>%1 被重复发送</translation>
    </message>
    <message>
        <source>%1 is delayed by %2 s</source>
        <translation>%1 延迟 %2 秒</translation>
    </message>
    <message>
        <source>%1 is delayed by %2 ms</source>
        <translation>%1 延迟 %2 ms</translation>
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
        <translation>任一消息</translation>
    </message>
    <message>
        <source>message</source>
        <translation>消息</translation>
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
    <message>
        <source>a partition separates %1 from %2, and each side suspects that the other has failed</source>
        <translation>网络分区将 %1 与 %2 隔开，双方都怀疑对方已发生故障</translation>
    </message>
    <message>
        <source>the disk of %1 is full</source>
        <translation>%1 的磁盘已满</translation>
    </message>
    <message>
        <source>each disk sync of %1 takes %2 longer</source>
        <translation>%1 的每次磁盘同步多用 %2</translation>
    </message>
</context>
<context>
    <name>Filter</name>
    <message>
        <source>Remove %1 to get the most matches (%2).</source>
        <translation>去掉 %1 可得到最多匹配（%2 项）。</translation>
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
        <translation>启发式不一致</translation>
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
        <source>durable</source>
        <translation>已落盘</translation>
    </message>
    <message>
        <source>syncing</source>
        <translation>正在落盘</translation>
    </message>
    <message>
        <source>lazy write</source>
        <translation>延迟写盘</translation>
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
        <source>held</source>
        <translation>已暂扣</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>open in a new window</source>
        <translation>在新窗口中打开</translation>
    </message>
    <message>
        <source>expanded</source>
        <translation>已展开</translation>
    </message>
    <message>
        <source>collapsed</source>
        <translation>已收起</translation>
    </message>
    <message>
        <source>step forward</source>
        <translation>前进一步</translation>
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
        <source>send</source>
        <translation>发送</translation>
    </message>
    <message>
        <source>receive</source>
        <translation>接收</translation>
    </message>
    <message>
        <source>link cut</source>
        <translation>链路中断</translation>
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
        <source>more</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>close</source>
        <translation>关闭</translation>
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
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Admin</source>
        <translation>管理</translation>
    </message>
</context>
<context>
    <name>Invariants</name>
    <message>
        <source>No branch commits if another aborts</source>
        <translation>不会出现部分分支提交、部分分支中止</translation>
    </message>
    <message>
        <source>A node never changes its decision</source>
        <translation>节点不会更改已作出的决定</translation>
    </message>
    <message>
        <source>Every updating participant logs PREPARED before a COMMIT</source>
        <translation>COMMIT 之前，所有更新方均已将 PREPARED 写盘</translation>
    </message>
    <message>
        <source>An ABORT requires a NO vote, timeout, crash or operator action</source>
        <translation>ABORT 必须源于 NO 投票、超时、崩溃或人工操作</translation>
    </message>
    <message>
        <source>All YES and no faults lead to COMMIT at the expected cost</source>
        <translation>全部投 YES 且无故障时，以预期开销完成 COMMIT</translation>
    </message>
    <message>
        <source>A record is on disk before the message that depends on it is sent</source>
        <translation>记录先写盘，再发送依赖它的消息</translation>
    </message>
    <message>
        <source>Only the decision or an operator can resolve a prepared branch</source>
        <translation>已准备的分支只能由决定或人工操作结束</translation>
    </message>
    <message>
        <source>END follows a COMMIT only after every updater&apos;s ACK</source>
        <translation>COMMIT 后，收到所有更新方的 ACK 才写 END</translation>
    </message>
    <message>
        <source>END follows an ABORT only after every YES voter&apos;s ACK</source>
        <translation>ABORT 后，收到所有投 YES 方的 ACK 才写 END</translation>
    </message>
    <message>
        <source>Locks are held from PREPARED until the decision</source>
        <translation>从 PREPARED 起持有锁，直到得知决定</translation>
    </message>
    <message>
        <source>No leg is posted twice and no payment is executed twice</source>
        <translation>分录不会重复入账，支付不会重复执行</translation>
    </message>
    <message>
        <source>Money is neither created nor lost</source>
        <translation>资金不会凭空增加或减少</translation>
    </message>
    <message>
        <source>3PC: once a node commits, no running node is uncertain</source>
        <translation>3PC：任一节点提交后，运行中的节点都不处于不确定状态</translation>
    </message>
    <message>
        <source>Quorum 3PC and E3PC: every outcome requires a quorum</source>
        <translation>Quorum 3PC 与 E3PC：每种结果都须获得多数派</translation>
    </message>
    <message>
        <source>Each instance chooses one value; COMMIT requires all prepared</source>
        <translation>每个实例只选定一个值；全部为已准备才能 COMMIT</translation>
    </message>
    <message>
        <source>Replica logs agree; a decision is sent only once committed</source>
        <translation>副本日志一致；日志条目提交后才发送决定</translation>
    </message>
    <message>
        <source>Shown only if no reachable node can decide (simulation only)</source>
        <translation>仅当可达节点都无法决定时才显示阻塞（仅在模拟中检查）</translation>
    </message>
    <message>
        <source>A forced outcome is logged first, and any damage is recorded</source>
        <translation>强制结果先写盘，启发式不一致均有记录</translation>
    </message>
    <message>
        <source>After recovery, all nodes decide in bounded time (simulation only)</source>
        <translation>故障移除后，所有节点在限定时间内作出决定（仅在模拟中检查）</translation>
    </message>
    <message>
        <source>The same seed gives the same trace (simulation only)</source>
        <translation>相同种子产生相同轨迹（仅在模拟中检查）</translation>
    </message>
    <message>
        <source>A scheduled payment never starts early and is never lost</source>
        <translation>预约支付不会提前执行，也不会丢失</translation>
    </message>
    <message>
        <source>No YES exceeds an account limit; closed accounts never change</source>
        <translation>YES 投票不会突破账户限额；已销户账户不再变动</translation>
    </message>
    <message>
        <source>Every interbank payment is included in the banks&apos; positions</source>
        <translation>每笔跨行支付都计入银行间头寸</translation>
    </message>
    <message>
        <source>Each payment is in one window; settlement clears all that is due</source>
        <translation>每笔支付只属于一个结算场次；结算后没有应付余额</translation>
    </message>
    <message>
        <source>A bank&apos;s record of its balance at the agent matches the agent&apos;s</source>
        <translation>银行记录的代理行存款余额与代理行账面一致</translation>
    </message>
    <message>
        <source>Captures, refunds and returns never exceed the original amount</source>
        <translation>请款、退款和退回的总额不超过原金额</translation>
    </message>
</context>
<context>
    <name>ListPage</name>
    <message>
        <source>Export...</source>
        <translation>导出…</translation>
    </message>
</context>
<context>
    <name>LoanSchedule</name>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>date</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>instalment</source>
        <translation>每期还款额</translation>
    </message>
    <message>
        <source>interest</source>
        <translation>利息</translation>
    </message>
    <message>
        <source>principal</source>
        <translation>本金</translation>
    </message>
    <message>
        <source>remaining</source>
        <translation>剩余本金</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>MoneyCommands</name>
    <message>
        <source>Export a statement...</source>
        <translation>导出对账单…</translation>
    </message>
    <message>
        <source>Reconcile a statement...</source>
        <translation>核对对账单…</translation>
    </message>
    <message>
        <source>Export the journal...</source>
        <translation>导出日记账…</translation>
    </message>
    <message>
        <source>Settle a trade...</source>
        <translation>交收证券交易…</translation>
    </message>
    <message>
        <source>Import trades...</source>
        <translation>导入证券交易…</translation>
    </message>
    <message>
        <source>Run variation margin...</source>
        <translation>结算变动保证金…</translation>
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
        <source>Indoubt: run distributed payments, watch them commit, and resolve the ones that get stuck.</source>
        <translation>Indoubt：运行分布式支付，观察其提交过程，并处置滞留的支付。</translation>
    </message>
    <message>
        <source>Show this help.</source>
        <translation>显示此帮助。</translation>
    </message>
    <message>
        <source>Show the version.</source>
        <translation>显示版本。</translation>
    </message>
    <message>
        <source>Data directory of the bundled cluster.</source>
        <translation>内置集群的数据目录。</translation>
    </message>
    <message>
        <source>Connect to a running cluster at HOST:PORT or unix:PATH (default: $INDOUBT_CONNECT).</source>
        <translation>连接到正在运行的集群：HOST:PORT 或 unix:PATH（默认：$INDOUBT_CONNECT）。</translation>
    </message>
    <message>
        <source>Token file for --connect. It must be readable only by its owner (default: $INDOUBT_TOKEN_FILE).</source>
        <translation>--connect 使用的令牌文件，必须仅所有者可读（默认：$INDOUBT_TOKEN_FILE）。</translation>
    </message>
    <message>
        <source>Number of participants in the bundled cluster, 1 to 16.</source>
        <translation>内置集群的参与者数量，1 到 16。</translation>
    </message>
    <message>
        <source>Default commit protocol of the bundled cluster: 2pc-pa, paxos-commit, ... (default: the data directory&apos;s setting, or 2pc-pa).</source>
        <translation>内置集群的默认提交协议：2pc-pa、paxos-commit 等（默认：数据目录中的设置，否则为 2pc-pa）。</translation>
    </message>
    <message>
        <source>Use cooperative termination: in-doubt branches also ask each other for the decision.</source>
        <translation>启用协作终止：存疑的分支也会相互查询决定。</translation>
    </message>
    <message>
        <source>Number of failures to tolerate, 0 to 2. Replicated protocols use 2F+1 acceptors or replicas (default: the data directory&apos;s setting, or 0).</source>
        <translation>可容忍的故障数，0 到 2。复制类协议使用 2F+1 个接受者或副本（默认：数据目录中的设置，否则为 0）。</translation>
    </message>
    <message>
        <source>Colour theme: light, dark or system.</source>
        <translation>颜色主题：light、dark 或 system。</translation>
    </message>
    <message>
        <source>Language: en, zh_CN (Simplified Chinese) or system.</source>
        <translation>语言：en、zh_CN（简体中文）或 system。</translation>
    </message>
    <message>
        <source>Start with the guided tour.</source>
        <translation>启动时打开导览。</translation>
    </message>
    <message>
        <source>Memory budget of the console in MB, at least %1. A bundled cluster gets the same amount again. Older data is read from disk on demand.</source>
        <translation>控制台的内存预算（MB），至少为 %1。内置集群另有同等预算。更早的数据按需从磁盘读取。</translation>
    </message>
    <message>
        <source>unexpected argument &apos;%1&apos;</source>
        <translation>多余的参数“%1”</translation>
    </message>
    <message>
        <source>--participants must be a number from 1 to %1, not &apos;%2&apos;</source>
        <translation>--participants 应为 1 到 %1 之间的数，而不是“%2”</translation>
    </message>
    <message>
        <source>--protocol: %1</source>
        <translation>--protocol：%1</translation>
    </message>
    <message>
        <source>--protocol: &apos;%1&apos; is a counterexample for the Lab and cannot be used for payments</source>
        <translation>--protocol：“%1”是供实验室使用的反例，不能用于支付</translation>
    </message>
    <message>
        <source>--faults must be a number from 0 to %1, not &apos;%2&apos;</source>
        <translation>--faults 应为 0 到 %1 之间的数，而不是“%2”</translation>
    </message>
    <message>
        <source>--memory must be a number of megabytes from %1 to %2, not &apos;%3&apos;</source>
        <translation>--memory 应为 %1 到 %2 之间的数（MB），而不是“%3”</translation>
    </message>
    <message>
        <source>--role must be operator, support or trainer, not &apos;%1&apos;</source>
        <translation>--role 应为 operator、support 或 trainer，而不是“%1”</translation>
    </message>
    <message>
        <source>--theme must be light, dark or system, not &apos;%1&apos;</source>
        <translation>--theme 应为 light、dark 或 system，而不是“%1”</translation>
    </message>
    <message>
        <source>--language must be en, zh_CN or system, not &apos;%1&apos;</source>
        <translation>--language 应为 en、zh_CN 或 system，而不是“%1”</translation>
    </message>
    <message>
        <source>--environment must be sandbox, test, drill or production, not &apos;%1&apos;</source>
        <translation>--environment 应为 sandbox、test、drill 或 production，而不是“%1”</translation>
    </message>
    <message>
        <source>--connect and --data cannot be used together: a running cluster has its own data directory</source>
        <translation>--connect 与 --data 不能同时使用：正在运行的集群有自己的数据目录</translation>
    </message>
    <message>
        <source>Initial view by role: operator (Watch), support (Desk) or trainer (Lab). With --databases, viewer makes the window read-only.</source>
        <translation>按角色选择初始视图：operator（监控）、support（处置台）或 trainer（实验室）。与 --databases 一起使用时，viewer 使窗口只读。</translation>
    </message>
    <message>
        <source>Show stuck transactions in your own PostgreSQL, MySQL and MariaDB servers.</source>
        <translation>显示您自己的 PostgreSQL、MySQL 和 MariaDB 服务器中滞留的事务。</translation>
    </message>
    <message>
        <source>Connect with TLS to the gateways in this cluster file (default: $INDOUBT_CLUSTER). A value that does not end in .json names the bundled cluster.</source>
        <translation>通过 TLS 连接此集群文件中的网关（默认：$INDOUBT_CLUSTER）。不以 .json 结尾的值用作内置集群的名称。</translation>
    </message>
    <message>
        <source>a cluster file cannot be used with --data or --databases</source>
        <translation>集群文件不能与 --data 或 --databases 同时使用</translation>
    </message>
    <message>
        <source>Environment of the bundled cluster: sandbox, test, drill or production (default: the data directory&apos;s setting, or sandbox).</source>
        <translation>内置集群的环境：sandbox、test、drill 或 production（默认：数据目录的设置，否则为 sandbox）。</translation>
    </message>
    <message>
        <source>An invitation to a shared cluster.</source>
        <translation>共享集群的邀请文件。</translation>
    </message>
    <message>
        <source>an invitation cannot be used with options that name another cluster</source>
        <translation>邀请不能与指定其他集群的选项同时使用</translation>
    </message>
</context>
<context>
    <name>Orders</name>
    <message>
        <source>Not connected to a cluster</source>
        <translation>未连接到集群</translation>
    </message>
    <message>
        <source>The cluster is not responding</source>
        <translation>集群无响应</translation>
    </message>
    <message>
        <source>History is read-only</source>
        <translation>历史视图为只读</translation>
    </message>
</context>
<context>
    <name>Palette</name>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>More than %1 results. Keep typing to narrow the search</source>
        <translation>结果超过 %1 项，请继续输入以缩小范围</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>Near matches</source>
        <translation>近似结果</translation>
    </message>
    <message>
        <source>Show near matches on the Desk</source>
        <translation>在处置台显示近似结果</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Showing %1 of %2 accounts.</source>
        <translation>显示 %1 个账户，共 %2 个。</translation>
    </message>
    <message>
        <source>This may be another customer&apos;s payment. Press Enter twice to open it</source>
        <translation>这可能是其他客户的支付。按两次 Enter 打开</translation>
    </message>
</context>
<context>
    <name>PartyWords</name>
    <message>
        <source>%1 reserved at %2</source>
        <translation>%1 已在 %2 冻结</translation>
    </message>
    <message>
        <source>%1 debited at %2</source>
        <translation>%1 已在 %2 扣款</translation>
    </message>
    <message>
        <source>%1 credited at %2</source>
        <translation>%1 已在 %2 入账</translation>
    </message>
    <message>
        <source>%1, state unknown at %2</source>
        <translation>%1，在 %2 的状态未知</translation>
    </message>
    <message>
        <source>%1 on hold at %2</source>
        <translation>%1 冻结于 %2</translation>
    </message>
    <message>
        <source>%1 not debited at %2</source>
        <translation>%1 未在 %2 扣款</translation>
    </message>
    <message>
        <source>%1 not credited at %2</source>
        <translation>%1 未在 %2 入账</translation>
    </message>
    <message>
        <source>%1 not yet debited at %2</source>
        <translation>%1 尚未在 %2 扣款</translation>
    </message>
    <message>
        <source>%1 not yet credited at %2</source>
        <translation>%1 尚未在 %2 入账</translation>
    </message>
    <message>
        <source>fee %1</source>
        <translation>手续费 %1</translation>
    </message>
</context>
<context>
    <name>PaymentFile</name>
    <message>
        <source>in review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>Held for review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>Paid</source>
        <translation>已支付</translation>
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
        <translation>没有待支付项</translation>
    </message>
    <message>
        <source>not paid</source>
        <translation>未支付</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Result unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>duplicate?</source>
        <translation>疑似重复</translation>
    </message>
    <message>
        <source>Suspected duplicates: paid only if you tick them</source>
        <translation>疑似重复：勾选后才会支付</translation>
    </message>
    <message>
        <source>not submitted</source>
        <translation>未发起</translation>
    </message>
    <message>
        <source>Not submitted: the import was stopped</source>
        <translation>未发起：导入已停止</translation>
    </message>
    <message>
        <source>already paid</source>
        <translation>此前已支付</translation>
    </message>
    <message>
        <source>Already paid: skipped</source>
        <translation>此前已支付：跳过</translation>
    </message>
    <message>
        <source>to schedule</source>
        <translation>待预约</translation>
    </message>
    <message>
        <source>To be scheduled for their execution date</source>
        <translation>将预约在执行日期支付</translation>
    </message>
    <message>
        <source>scheduled</source>
        <translation>已预约</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>已预约</translation>
    </message>
    <message>
        <source>to pay now</source>
        <translation>待支付</translation>
    </message>
    <message>
        <source>To be paid now</source>
        <translation>将立即支付</translation>
    </message>
    <message>
        <source>Pay %1 now, schedule %2</source>
        <translation>立即支付 %1 笔，预约 %2 笔</translation>
    </message>
    <message>
        <source>Pay %1 now, schedule %2 for %3</source>
        <translation>立即支付 %1 笔，预约 %2 笔于 %3 执行</translation>
    </message>
    <message>
        <source>Schedule %1</source>
        <translation>预约 %1 笔</translation>
    </message>
    <message>
        <source>Schedule %1 for %2</source>
        <translation>预约 %1 笔于 %2 执行</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>Pay 28 now: PRODUCTION Rhein</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>suspected duplicates</source>
        <translation>疑似重复</translation>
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
    <message>
        <source>to review</source>
        <translation>需审核</translation>
    </message>
    <message>
        <source>To be held for review by the risk rules</source>
        <translation>将被风控规则转为待审核</translation>
    </message>
    <message>
        <source>Submit %1 for review</source>
        <translation>送审 %1 笔</translation>
    </message>
    <message>
        <source>%1, submit %2 for review</source>
        <translation>%1，送审 %2 笔</translation>
    </message>
    <message>
        <source>Not paid: rejected or failed</source>
        <translation>未支付：被拒绝或失败</translation>
    </message>
</context>
<context>
    <name>PaymentSource</name>
    <message>
        <source>Only the payments in the console&apos;s memory are included; others may match.</source>
        <translation>仅包含控制台内存中的支付；可能还有其他匹配项。</translation>
    </message>
    <message>
        <source>Some rejected payments could not be loaded.</source>
        <translation>部分被拒绝的支付无法加载。</translation>
    </message>
</context>
<context>
    <name>PaymentsFile</name>
    <message>
        <source>Cannot export: the cluster is not responding.</source>
        <translation>无法导出：集群无响应。</translation>
    </message>
    <message>
        <source>Export payments</source>
        <translation>导出支付</translation>
    </message>
    <message>
        <source>payments</source>
        <comment>a file&apos;s name</comment>
        <translation>笔数</translation>
    </message>
    <message>
        <source>Export all matching payments as CSV</source>
        <translation>将所有匹配的支付导出为 CSV</translation>
    </message>
    <message>
        <source>Export...</source>
        <translation>导出…</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>%1 waiting</source>
        <translation>%1 项待处理</translation>
    </message>
</context>
<context>
    <name>Reasons</name>
    <message>
        <source>alert rule %1</source>
        <translation>告警规则 %1</translation>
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
        <source>Critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>p99 latency over %1 within %2</source>
        <translation>%2内 p99 延迟超过 %1</translation>
    </message>
    <message>
        <source>a payment open for over %1</source>
        <translation>有支付超过 %1 仍未结束</translation>
    </message>
    <message>
        <source>over %1 within %2</source>
        <translation>%2内总金额超过 %1</translation>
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
        <source>The cluster evaluates rules even when no console is open.</source>
        <translation>即使未打开控制台，集群也会评估规则。</translation>
    </message>
    <message>
        <source>over %1 failed within %2</source>
        <translation>%2 内超过 %1 失败</translation>
    </message>
    <message>
        <source>All alerts</source>
        <translation>所有告警</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Rules are evaluated only while this window is open; Admin &gt; Settings can move the cluster to the background.</source>
        <translation>规则仅在此窗口打开期间评估；可在“管理 &gt; 设置”中将集群转到后台运行。</translation>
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
    <name>SelectAll</name>
    <message>
        <source>Payments that have not started were left out; open them one at a time.</source>
        <translation>尚未开始的支付未包含在内；请逐笔打开。</translation>
    </message>
</context>
<context>
    <name>SeriesWords</name>
    <message>
        <source>loan payout</source>
        <translation>贷款发放</translation>
    </message>
    <message>
        <source>instalment %1 of %2</source>
        <translation>第 %1 期还款，共 %2 期</translation>
    </message>
    <message>
        <source>daily</source>
        <translation>每天</translation>
    </message>
    <message>
        <source>weekly</source>
        <translation>每周</translation>
    </message>
    <message>
        <source>monthly</source>
        <translation>每月</translation>
    </message>
    <message>
        <source>quarterly</source>
        <translation>每季度</translation>
    </message>
    <message>
        <source>yearly</source>
        <translation>每年</translation>
    </message>
    <message>
        <source>%1, payment %2</source>
        <translation>%1，第 %2 笔</translation>
    </message>
    <message>
        <source>%1, payment %2 of %3</source>
        <translation>%1，第 %2 笔，共 %3 笔</translation>
    </message>
</context>
<context>
    <name>SharingDialog</name>
    <message>
        <source>This disconnects all colleagues. They can connect again if you share the same address later.</source>
        <translation>这会断开所有同事的连接。如果之后在同一地址重新共享，他们可以再次连接。</translation>
    </message>
    <message>
        <source>Invited users can then connect from other machines. A host name is served on all network interfaces.</source>
        <translation>之后，受邀用户可以从其他机器连接。使用主机名时，将在所有网络接口上提供服务。</translation>
    </message>
    <message>
        <source>Shared address</source>
        <translation>共享地址</translation>
    </message>
    <message>
        <source>this machine&apos;s name or IP address, and a port</source>
        <translation>本机的主机名或 IP 地址，以及端口</translation>
    </message>
    <message>
        <source>Enter the address at which colleagues reach this machine.</source>
        <translation>请输入同事访问本机所用的地址。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
</context>
<context>
    <name>StopDaemonDialog</name>
    <message>
        <source>Stop the cluster</source>
        <translation>停止集群</translation>
    </message>
    <message>
        <source>This stops the cluster and disconnects its other clients. It makes no scheduled payments until it starts again.</source>
        <translation>此操作将停止集群，并断开其他客户端。在再次启动之前，集群不会执行计划支付。</translation>
    </message>
    <message>
        <source>Stopping the cluster</source>
        <translation>正在停止集群</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>bicycle repair</source>
        <translation>自行车修理</translation>
    </message>
    <message>
        <source>This payment uses two-phase commit to show how it can block. The cluster&apos;s default protocol is %1.</source>
        <translation>这笔支付使用两阶段提交，以演示其阻塞问题。集群的默认协议是 %1。</translation>
    </message>
    <message>
        <source>Make a payment</source>
        <translation>发起一笔支付</translation>
    </message>
    <message>
        <source>Mara pays 120.00 EUR for a bicycle repair: 119.40 to the shop and a fee of 0.60. Each of the three accounts is at a different bank.</source>
        <translation>Mara 支付 120.00 EUR 的自行车修理费：119.40 付给车行，0.60 为手续费。三个账户分属三家银行。</translation>
    </message>
    <message>
        <source>Pay</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>The payment is committed</source>
        <translation>支付已提交</translation>
    </message>
    <message>
        <source>Crash the coordinator</source>
        <translation>让协调者崩溃</translation>
    </message>
    <message>
        <source>Mara pays a second invoice. This time, T crashes after it logs COMMIT and before it notifies the banks.</source>
        <translation>Mara 支付第二张账单。这一次，T 在 COMMIT 落盘之后、通知银行之前崩溃。</translation>
    </message>
    <message>
        <source>Pay and crash T</source>
        <translation>支付并让 T 崩溃</translation>
    </message>
    <message>
        <source>The payment is in doubt</source>
        <translation>支付存疑</translation>
    </message>
    <message>
        <source>The banks voted YES and cannot decide without T, so they are blocked until it restarts. Mara calls to ask about her payment. What do you tell her?</source>
        <translation>各银行已投 YES，没有 T 就无法作出决定，因此在 T 重启前一直处于阻塞状态。Mara 来电询问支付情况，您该如何答复？</translation>
    </message>
    <message>
        <source>Restart the coordinator</source>
        <translation>重启协调者</translation>
    </message>
    <message>
        <source>T will read its log and deliver the decision to the banks.</source>
        <translation>T 将读取日志，并把决定送达各银行。</translation>
    </message>
    <message>
        <source>The payment is resolved</source>
        <translation>支付已完成</translation>
    </message>
    <message>
        <source>T found COMMIT in its log and delivered it. All three banks committed, and Mara paid the invoice exactly once.</source>
        <translation>T 在日志中找到 COMMIT 并将其送达。三家银行均已提交，这张账单只扣款一次。</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>&quot;Your payment is complete.&quot;</source>
        <translation>“您的支付已完成。”</translation>
    </message>
    <message>
        <source>&quot;Your payment failed. Please pay again.&quot;</source>
        <translation>“支付失败，请重新支付。”</translation>
    </message>
    <message>
        <source>&quot;%1&quot;</source>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>Not yet. T has decided, but no bank has received the decision or posted the payment.</source>
        <translation>还不能这样说。T 已作出决定，但银行尚未收到决定，也未入账。</translation>
    </message>
    <message>
        <source>That is not known yet. All banks voted YES, but only T knows whether it decided to commit.</source>
        <translation>目前还无法确定。所有银行都投了 YES，但只有 T 知道是否已决定提交。</translation>
    </message>
    <message>
        <source>No. T has logged COMMIT, so the payment will commit when T restarts. Mara would pay twice.</source>
        <translation>不对。T 的 COMMIT 已落盘，T 重启后支付就会提交，Mara 会重复付款。</translation>
    </message>
    <message>
        <source>No. If T decided to commit, Mara would pay twice. A long wait does not mean that the payment was aborted.</source>
        <translation>不对。如果 T 已决定提交，Mara 会重复付款。等待时间长并不代表支付已中止。</translation>
    </message>
    <message>
        <source>Correct. No bank has posted the payment yet, but T has logged COMMIT, so the outcome cannot change. Mara only has to wait. The Desk suggests this reply for you.</source>
        <translation>正确。银行尚未入账，但 T 的 COMMIT 已落盘，结果不会再改变，Mara 只需等待。处置台会自动给出这条答复建议。</translation>
    </message>
    <message>
        <source>Correct. No bank has posted the payment yet, but Mara&apos;s money is on hold and the payment can still commit. If she paid again, she could be charged twice. The Desk suggests this reply for you.</source>
        <translation>正确。银行尚未入账，但 Mara 的款项已冻结，这笔支付仍可能提交。如果再次支付，她可能被重复扣款。处置台会自动给出这条答复建议。</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Restart T</source>
        <translation>重启 T</translation>
    </message>
    <message>
        <source>The coordinator, T, sent PREPARE to ask each bank for its vote. All three banks logged YES, so T sent COMMIT. Each bank then posted its part and answered with ACK.</source>
        <translation>协调者 T 发送 PREPARE，请每家银行投票。三家银行都把 YES 写入了日志，于是 T 发送 COMMIT。随后每家银行将自己的部分入账，并回复 ACK。</translation>
    </message>
</context>
<context>
    <name>SupportRequests</name>
    <message>
        <source>request approval</source>
        <translation>请求审批</translation>
    </message>
    <message>
        <source>Approval requested. %1</source>
        <translation>已请求审批。%1</translation>
    </message>
    <message>
        <source>%1 requests approval to %2. Reason: %3</source>
        <translation>%1 请求审批：%2。原因：%3</translation>
    </message>
    <message>
        <source>You cannot approve your own request.</source>
        <translation>您不能批准自己的请求。</translation>
    </message>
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
        <translation>驳回</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Ticket: %1</source>
        <translation>工单：%1</translation>
    </message>
    <message>
        <source>It is carried out at once. Both names are recorded in the audit log.</source>
        <translation>批准后立即执行。双方的姓名都会记入审计日志。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
</context>
<context>
    <name>ThresholdDialog</name>
    <message>
        <source>Set the approval threshold</source>
        <translation>设置审批阈值</translation>
    </message>
    <message>
        <source>A second user must approve a forced outcome above this amount. Each currency has its own threshold.</source>
        <translation>超过此金额的强制结果必须由另一位用户批准。每种货币有各自的阈值。</translation>
    </message>
    <message>
        <source>Approval above</source>
        <translation>审批阈值</translation>
    </message>
    <message>
        <source>empty: no approval required</source>
        <translation>留空则无需审批</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Set threshold</source>
        <translation>设置阈值</translation>
    </message>
    <message>
        <source>This is the current setting.</source>
        <translation>与当前设置相同。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
</context>
<context>
    <name>TimeJump</name>
    <message>
        <source>Go to a time</source>
        <translation>跳转到时间点</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid time.</source>
        <translation>“%1”不是有效的时间。</translation>
    </message>
    <message>
        <source>All views will show that point in time. The history starts at %1.</source>
        <translation>所有视图都将显示该时间点的状态。历史记录始于 %1。</translation>
    </message>
    <message>
        <source>Go</source>
        <translation>跳转</translation>
    </message>
    <message>
        <source>Time, such as 09:15, 2027-01-04 09:15, or 20 min (ago)</source>
        <translation>时间，例如 09:15、2027-01-04 09:15 或 20 min（之前）</translation>
    </message>
</context>
<context>
    <name>Timeline</name>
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
        <translation>起点 %1</translation>
    </message>
    <message>
        <source>%1 (repeat)</source>
        <translation>%1（重复）</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>down</source>
        <translation>宕机</translation>
    </message>
    <message>
        <source>up</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Retry; ×3 means sent three times</source>
        <translation>重试；×3 表示共发送三次</translation>
    </message>
    <message>
        <source>Lost message</source>
        <translation>丢失的消息</translation>
    </message>
    <message>
        <source>Forced write, from its start until it is on disk</source>
        <translation>强制写盘，从开始到落盘</translation>
    </message>
    <message>
        <source>Lazy write (not forced)</source>
        <translation>延迟写盘（非强制）</translation>
    </message>
    <message>
        <source>Lock held</source>
        <translation>持有锁</translation>
    </message>
    <message>
        <source>Fold: a long wait, not to scale</source>
        <translation>折叠：长时间等待，不按比例显示</translation>
    </message>
    <message>
        <source>In doubt: voted YES, awaiting the decision</source>
        <translation>存疑：已投 YES，等待决定</translation>
    </message>
    <message>
        <source>Blocked: no reachable node knows the decision</source>
        <translation>阻塞：可达节点均不知道决定</translation>
    </message>
    <message>
        <source>Heuristic damage: contradicts the decision</source>
        <translation>启发式不一致：与决定相矛盾</translation>
    </message>
    <message>
        <source>Crash and restart</source>
        <translation>崩溃与重启</translation>
    </message>
    <message>
        <source>Node suspended</source>
        <translation>节点已挂起</translation>
    </message>
    <message>
        <source>Operator action</source>
        <translation>操作员的操作</translation>
    </message>
    <message>
        <source>acceptor</source>
        <translation>接受者</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>Heuristic outcome</source>
        <translation>启发式结果</translation>
    </message>
    <message>
        <source>Message that log records prove; its times are unknown</source>
        <translation>由日志记录证明的消息，其时间未知</translation>
    </message>
    <message>
        <source>Vote that has not reached the coordinator in time</source>
        <translation>未及时到达协调者的投票</translation>
    </message>
    <message>
        <source>Read-only vote: the bank changes nothing</source>
        <translation>只读投票：该银行不做任何更改</translation>
    </message>
</context>
<context>
    <name>VoteMark</name>
    <message>
        <source>late</source>
        <translation>迟到</translation>
    </message>
</context>
<context>
    <name>VoteTime</name>
    <message>
        <source>The coordinator aborts automatically when the vote timeout expires.</source>
        <translation>投票超时后，协调者会自动中止。</translation>
    </message>
    <message>
        <source>If votes are missing %1 after a payment started, the coordinator aborts it.</source>
        <translation>支付开始 %1 后仍未收齐投票，协调者会自动中止。</translation>
    </message>
</context>
<context>
    <name>VotesCell</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>%1, NO from %2</source>
        <translation>%1，%2 投 NO</translation>
    </message>
    <message>
        <source>%1, waiting for %2</source>
        <translation>%1，等待 %2</translation>
    </message>
    <message>
        <source>%1, none from %2</source>
        <translation>%1，缺少 %2</translation>
    </message>
    <message>
        <source>%1, not received in time</source>
        <translation>%1，未及时收到</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>尚无</translation>
    </message>
</context>
<context>
    <name>Wording</name>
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
        <source>finished after %1</source>
        <translation>历时 %1 结束</translation>
    </message>
    <message>
        <source>not yet seen</source>
        <translation>尚未收到</translation>
    </message>
    <message>
        <source>.</source>
        <comment>ends a sentence</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>Replica %1</source>
        <translation>副本 %1</translation>
    </message>
    <message>
        <source>Acceptor %1</source>
        <translation>接受者 %1</translation>
    </message>
    <message>
        <source>for %1 · %2</source>
        <translation>对价 %1 · %2</translation>
    </message>
</context>
<context>
    <name>XaDetails</name>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>session %1 of %2</source>
        <translation>%2 的会话 %1</translation>
    </message>
    <message>
        <source>for %1</source>
        <translation>已等待 %1</translation>
    </message>
    <message>
        <source>behind session %1</source>
        <translation>排在会话 %1 之后</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>来自 %1</translation>
    </message>
    <message>
        <source>1 session</source>
        <translation>1 个会话</translation>
    </message>
    <message>
        <source>%1 sessions</source>
        <translation>%1 个会话</translation>
    </message>
    <message>
        <source>1 row</source>
        <translation>1 行</translation>
    </message>
    <message>
        <source>%1 rows</source>
        <translation>%1 行</translation>
    </message>
    <message>
        <source>advisory lock %1</source>
        <translation>咨询锁 %1</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>waiting sessions</source>
        <translation>等待中的会话</translation>
    </message>
    <message>
        <source>still connected</source>
        <translation>仍在连接</translation>
    </message>
    <message>
        <source>not reported</source>
        <translation>未提供</translation>
    </message>
    <message>
        <source>%1, by %2 at %3: %4</source>
        <translation>%1，由 %2 于 %3 决定：%4</translation>
    </message>
    <message>
        <source>%1, read from the manager&apos;s log at %2</source>
        <translation>%1，于 %2 从事务管理器日志读取</translation>
    </message>
    <message>
        <source>%1, because a branch had ended that way by %2</source>
        <translation>%1，因为截至 %2 已有分支如此结束</translation>
    </message>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>The branch at %1 ended against the decision. Correct the data, and then mark the transaction as repaired.</source>
        <translation>%1 上的分支结果与决定相反。请先更正数据，再将事务标记为已修复。</translation>
    </message>
    <message>
        <source>recorded decision</source>
        <translation>已记录的决定</translation>
    </message>
    <message>
        <source>claimed by</source>
        <translation>认领人</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>undecided</source>
        <translation>尚未决定</translation>
    </message>
    <message>
        <source>same name</source>
        <translation>同名事务</translation>
    </message>
    <message>
        <source>Transactions with the same name may be parts of the same work, and then need the same outcome.</source>
        <translation>同名事务可能属于同一项工作，若是如此，它们的结果必须相同。</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>分支</translation>
    </message>
    <message>
        <source>database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>%1, owner %2</source>
        <translation>%1，所有者 %2</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>结束时间</translation>
    </message>
    <message>
        <source>to commit</source>
        <translation>提交语句</translation>
    </message>
    <message>
        <source>to roll back</source>
        <translation>回滚语句</translation>
    </message>
    <message>
        <source>impact</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>VACUUM cannot remove the dead rows of 1 later transaction</source>
        <translation>VACUUM 无法清理其后 1 笔事务产生的死行</translation>
    </message>
    <message>
        <source>VACUUM cannot remove the dead rows of %1 later transactions</source>
        <translation>VACUUM 无法清理其后 %1 笔事务产生的死行</translation>
    </message>
    <message>
        <source>reading...</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>unknown: %1</source>
        <translation>未知：%1</translation>
    </message>
    <message>
        <source>Transaction manager</source>
        <translation>事务管理器</translation>
    </message>
    <message>
        <source>global id</source>
        <translation>全局 ID</translation>
    </message>
    <message>
        <source>keeps decisions</source>
        <translation>决定保存位置</translation>
    </message>
    <message>
        <source>without a record</source>
        <translation>没有记录时</translation>
    </message>
    <message>
        <source>own recovery</source>
        <translation>自动恢复</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Nothing is recorded yet.</source>
        <translation>尚无记录。</translation>
    </message>
    <message>
        <source>%1 earlier entries are not shown.</source>
        <translation>未显示更早的 %1 条记录。</translation>
    </message>
    <message>
        <source>may block</source>
        <translation>可能阻塞</translation>
    </message>
</context>
<context>
    <name>XaOutcomes</name>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>%1 has claimed it.</source>
        <translation>%1 已认领该事务。</translation>
    </message>
    <message>
        <source>At %1.</source>
        <translation>在 %1 上执行。</translation>
    </message>
    <message>
        <source>It stays prepared at %1.</source>
        <translation>在 %1 上仍保持已准备状态。</translation>
    </message>
    <message>
        <source>%1 to commit</source>
        <translation>%1 笔将提交</translation>
    </message>
    <message>
        <source>%1 to roll back</source>
        <translation>%1 笔将回滚</translation>
    </message>
    <message>
        <source>%1 skipped</source>
        <translation>%1 笔跳过</translation>
    </message>
    <message>
        <source>1 transaction has a warning, and is listed first.</source>
        <translation>1 笔事务有警告，已列在最前。</translation>
    </message>
    <message>
        <source>%1 transactions have warnings, and are listed first.</source>
        <translation>%1 笔事务有警告，已列在最前。</translation>
    </message>
    <message>
        <source>%1 at %2.</source>
        <translation>已在 %2 上执行 %1。</translation>
    </message>
    <message>
        <source>Not resolved at %1.</source>
        <translation>在 %1 上未处置。</translation>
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
        <source>not resolved</source>
        <translation>未处置</translation>
    </message>
    <message>
        <source>partly resolved</source>
        <translation>部分处置</translation>
    </message>
    <message>
        <source>%1 committed</source>
        <translation>%1 笔已提交</translation>
    </message>
    <message>
        <source>%1 rolled back</source>
        <translation>%1 笔已回滚</translation>
    </message>
    <message>
        <source>%1 partly resolved</source>
        <translation>%1 笔部分处置</translation>
    </message>
    <message>
        <source>%1 not resolved</source>
        <translation>%1 笔未处置</translation>
    </message>
</context>
<context>
    <name>XaWording</name>
    <message>
        <source>mixed outcome</source>
        <translation>结果不一致</translation>
    </message>
    <message>
        <source>mixed outcome, repaired</source>
        <translation>结果不一致，已修复</translation>
    </message>
    <message>
        <source>conflicting decisions</source>
        <translation>决定相互冲突</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>password required</source>
        <translation>需要密码</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>replica without primary</source>
        <translation>副本，未连接主库</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>replica</source>
        <translation>副本</translation>
    </message>
    <message>
        <source>reachable</source>
        <translation>可连接</translation>
    </message>
    <message>
        <source>0 s</source>
        <translation>0 秒</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>%1 (ticket %2)</source>
        <translation>%1（工单 %2）</translation>
    </message>
    <message>
        <source>privilege required</source>
        <translation>需要权限</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk</name>
    <message>
        <source>COMMIT</source>
        <translation>COMMIT</translation>
    </message>
    <message>
        <source> &lt;b&gt;%1 at risk.&lt;/b&gt;</source>
        <translation>&lt;b&gt;风险金额 %1。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>立即重试</translation>
    </message>
    <message>
        <source>Notify me when resolved</source>
        <translation>结束时通知我</translation>
    </message>
    <message>
        <source>In this protocol a majority decides, not %1 alone. The unreachable nodes may form a majority and may have decided either way.</source>
        <translation>此协议由多数派决定，而非 %1 单独决定。不可达的节点可能构成多数派，并且可能已决定提交或中止。</translation>
    </message>
    <message>
        <source>an operator&apos;s decision, applied to every branch</source>
        <translation>由操作员作出决定，并应用于所有分支</translation>
    </message>
    <message>
        <source>A missing record proves an abort only if the coordinator&apos;s log is intact. The reply that the client received may show the decision.</source>
        <translation>只有协调者日志完好时，没有记录才能证明已中止。客户端收到的应答可能表明当时的决定。</translation>
    </message>
    <message>
        <source>Conflicting forced outcomes</source>
        <translation>强制结果相互冲突</translation>
    </message>
    <message>
        <source>%1 has posted %2.</source>
        <translation>%1 已入账 %2。</translation>
    </message>
    <message>
        <source>%1 has not posted %2.</source>
        <translation>%1 未入账 %2。</translation>
    </message>
    <message>
        <source>Mixed outcome</source>
        <translation>分支结果不一致</translation>
    </message>
    <message>
        <source>If COMMIT is correct:</source>
        <translation>如以 COMMIT 为准：</translation>
    </message>
    <message>
        <source>If ROLLBACK is correct:</source>
        <translation>如以 ROLLBACK 为准：</translation>
    </message>
    <message>
        <source>A finished branch cannot be changed. The accounts must be corrected manually.</source>
        <translation>已结束的分支无法更改，须人工更正账户。</translation>
    </message>
    <message>
        <source>If %1 recovers without a decision, it also aborts the payment.</source>
        <translation>如果 %1 恢复后没有决定记录，也会中止这笔支付。</translation>
    </message>
    <message>
        <source>A forced outcome is an operator&apos;s choice, not evidence of the decision. </source>
        <translation>强制结果是操作员的选择，不能作为决定的证据。</translation>
    </message>
    <message>
        <source>Any action that could lead to the opposite outcome is unsafe.</source>
        <translation>任何可能导致相反结果的操作都不安全。</translation>
    </message>
    <message>
        <source>If the decision differs, the outcome forced at %1 is heuristic damage.</source>
        <translation>如果决定与之相反，在 %1 强制的结果将造成启发式不一致。</translation>
    </message>
    <message>
        <source>Either outcome is possible. &lt;b&gt;Elapsed time is not evidence.&lt;/b&gt;</source>
        <translation>提交和中止都有可能。&lt;b&gt;等待时长不能作为证据。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>Either outcome is possible. Every reachable branch voted YES, and only %1 may know the decision. &lt;b&gt;Elapsed time is not evidence.&lt;/b&gt;</source>
        <translation>提交和中止都有可能。所有可达的分支都投了 YES，只有 %1 可能知道决定。&lt;b&gt;等待时长不能作为证据。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>Notify me when %1 responds</source>
        <translation>%1 恢复响应时通知我</translation>
    </message>
    <message>
        <source>%1 may have decided COMMIT after receiving every YES vote, or it may have crashed first. No available record rules out either.</source>
        <translation>%1 可能在收齐 YES 票后决定了 COMMIT，也可能在此之前已宕机。现有记录无法排除任何一种情况。</translation>
    </message>
    <message>
        <source>%1 was forced at %2, contradicting the decision. Heuristic damage is recorded when the decision is delivered there.</source>
        <translation>在 %2 强制的 %1 与决定相反。决定送达后将记录为启发式不一致。</translation>
    </message>
    <message>
        <source>A forced outcome contradicts the decision. %1 at risk.</source>
        <translation>强制结果与决定相反，风险金额 %1。</translation>
    </message>
    <message>
        <source>The branch was forgotten and can no longer be compensated here. Whether it was compensated elsewhere is unknown.</source>
        <translation>该分支已被清除，无法再在此补偿。是否已通过其他方式补偿未知。</translation>
    </message>
    <message>
        <source>It cannot be undone. Compensate it to post the correcting entries.</source>
        <translation>该结果无法撤销，请通过补偿记入更正分录。</translation>
    </message>
    <message>
        <source>If the money has already been spent, first raise the account&apos;s overdraft limit or deposit funds.</source>
        <translation>如果这笔资金已被使用，请先提高账户的透支额度或存入资金。</translation>
    </message>
    <message>
        <source>The decision can be delivered to the other branches without forcing anything.</source>
        <translation>可以向其余分支送达决定，这不属于强制结果。</translation>
    </message>
    <message>
        <source>No other outcome is possible. &lt;b&gt;Delivering the decision is not a heuristic action.&lt;/b&gt;</source>
        <translation>不可能出现其他结果。&lt;b&gt;送达决定不属于启发式操作。&lt;/b&gt;</translation>
    </message>
    <message>
        <source>A logged decision is final. The coordinator gives the same answer to every inquiry.</source>
        <translation>已写入日志的决定不可更改，协调者对每次询问的答复都相同。</translation>
    </message>
    <message>
        <source>With no logged decision, or with a logged NO vote, the coordinator can only answer ABORT (presumed abort).</source>
        <translation>日志中没有决定或已有 NO 票时，协调者只能答复 ABORT（推定中止）。</translation>
    </message>
    <message>
        <source>Resume %1 first: none of the waiting branches is reachable.</source>
        <translation>请先恢复 %1：等待决定的分支均不可达。</translation>
    </message>
    <message>
        <source>Start %1 first: none of the waiting branches is up.</source>
        <translation>请先启动 %1：等待决定的分支均未运行。</translation>
    </message>
    <message>
        <source>Show log record</source>
        <translation>查看日志记录</translation>
    </message>
    <message>
        <source>In this protocol a majority can decide without %1. Any two majorities overlap, so they cannot reach different decisions.</source>
        <translation>此协议中，多数派无需 %1 即可作出决定。任意两个多数派必有交集，因此不会作出不同的决定。</translation>
    </message>
    <message>
        <source>%1 was suspended before this payment began and has not voted. COMMIT needs its vote. The payment can be resolved as soon as %2 is up again.</source>
        <translation>%1 在这笔支付开始前已挂起，尚未投票，而 COMMIT 需要它的投票。%2 恢复后即可处置。</translation>
    </message>
    <message>
        <source>%1 went down before this payment began and has not voted. COMMIT needs its vote. The payment can be resolved as soon as %2 is up again.</source>
        <translation>%1 在这笔支付开始前已宕机，尚未投票，而 COMMIT 需要它的投票。%2 恢复后即可处置。</translation>
    </message>
    <message>
        <source>If it has voted in the meantime, the request has no effect.</source>
        <translation>如果它在此期间已投票，该请求不起作用。</translation>
    </message>
    <message>
        <source>COMMIT requires a YES vote from every branch. Once one branch has voted NO, the payment can only abort.</source>
        <translation>COMMIT 需要所有分支都投 YES。只要有一个分支投了 NO，支付就只能中止。</translation>
    </message>
    <message>
        <source>Every branch agrees with the decision. Logged records never change, so they can be compared even if read at different times.</source>
        <translation>所有分支都与决定一致。日志记录不会改变，因此不同时间读取的记录也可以相互比对。</translation>
    </message>
    <message>
        <source>The decision and the forced outcome that contradicts it are both logged and final. The branches have different outcomes.</source>
        <translation>决定和与之相反的强制结果都已写入日志，不可更改。各分支的结果不一致。</translation>
    </message>
    <message>
        <source>A forced outcome contradicted the decision, with %1 at risk. All accounts now match the decision.</source>
        <translation>强制结果曾与决定相反，涉及 %1。现在所有账户均与决定一致。</translation>
    </message>
    <message>
        <source>Heuristic damage</source>
        <translation>启发式不一致</translation>
    </message>
    <message>
        <source>ABORT</source>
        <translation>ABORT</translation>
    </message>
    <message>
        <source>%1 keep asking %2</source>
        <translation>%1 持续询问 %2</translation>
    </message>
    <message>
        <source>%1 keeps asking %2</source>
        <translation>%1 持续询问 %2</translation>
    </message>
    <message>
        <source>%1 delivers the decision on recovery</source>
        <translation>%1 恢复后送达决定</translation>
    </message>
    <message>
        <source>%1 times out and aborts</source>
        <translation>%1 超时后中止</translation>
    </message>
    <message>
        <source>Deliver %1 to 1 branch</source>
        <translation>向 1 个分支送达 %1</translation>
    </message>
    <message>
        <source>ROLLBACK</source>
        <translation>ROLLBACK</translation>
    </message>
    <message>
        <source>Deliver %1 to %2 branches</source>
        <translation>向 %2 个分支送达 %1</translation>
    </message>
    <message>
        <source>Ask %1 now</source>
        <translation>立即询问 %1</translation>
    </message>
    <message>
        <source>The forced outcome matches the decision: no damage. %1</source>
        <translation>强制结果与决定一致，未造成不一致。%1</translation>
    </message>
    <message>
        <source>Nothing was posted, and no funds are on hold for this payment.</source>
        <translation>这笔支付未入账，也没有冻结资金。</translation>
    </message>
    <message>
        <source>%1 has not received the decision from %2 yet. Forgetting now could hide heuristic damage.</source>
        <translation>%1 尚未收到 %2 的决定，现在清除可能掩盖启发式不一致。</translation>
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
        <source> and </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Safe after one step</source>
        <translation>一步操作后可安全处置</translation>
    </message>
    <message>
        <source>The decision is %1.</source>
        <translation>决定是 %1。</translation>
    </message>
    <message>
        <source>Forget the forced branch at %1</source>
        <translation>清除 %1 上的强制分支</translation>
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
        <source>none: presumed abort</source>
        <translation>无：推定中止</translation>
    </message>
    <message>
        <source>every branch rolls back</source>
        <translation>每个分支都回滚</translation>
    </message>
    <message>
        <source>no decision</source>
        <translation>没有决定</translation>
    </message>
    <message>
        <source>may have decided</source>
        <translation>可能已作决定</translation>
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
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>final</source>
        <translation>结果已确定</translation>
    </message>
    <message>
        <source>collecting votes</source>
        <translation>正在收集投票</translation>
    </message>
    <message>
        <source>may decide either way</source>
        <translation>可能提交或中止</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>unavailable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>decision unrecoverable</source>
        <translation>决定无法恢复</translation>
    </message>
    <message>
        <source>cannot decide alone</source>
        <translation>无法单独决定</translation>
    </message>
    <message>
        <source>heuristic damage</source>
        <translation>启发式不一致</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>已回滚</translation>
    </message>
    <message>
        <source>voted NO</source>
        <translation>已投 NO</translation>
    </message>
    <message>
        <source>cannot commit</source>
        <translation>无法提交</translation>
    </message>
    <message>
        <source>final once on disk</source>
        <translation>落盘后即确定</translation>
    </message>
    <message>
        <source>may be lost in a crash</source>
        <translation>可能因宕机丢失</translation>
    </message>
    <message>
        <source>not affected</source>
        <translation>不受影响</translation>
    </message>
    <message>
        <source>not posted</source>
        <translation>未入账</translation>
    </message>
    <message>
        <source>Sum of legs</source>
        <translation>分录合计</translation>
    </message>
    <message>
        <source>No funds moved</source>
        <translation>没有资金变动</translation>
    </message>
    <message>
        <source>created by</source>
        <translation>创建者</translation>
    </message>
    <message>
        <source>request expired</source>
        <translation>审批请求已过期</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>Reminder: %1.</source>
        <translation>提醒：%1。</translation>
    </message>
    <message>
        <source>1 payment is waiting for the lock on %1</source>
        <translation>1 笔支付正在等待 %1 的锁</translation>
    </message>
    <message>
        <source>%1 payments are waiting for the lock on %2</source>
        <translation>%1 笔支付正在等待 %2 的锁</translation>
    </message>
    <message>
        <source>locked since %1</source>
        <translation>自 %1 起加锁</translation>
    </message>
    <message>
        <source>1 payment is waiting</source>
        <translation>1 笔支付正在等待</translation>
    </message>
    <message>
        <source>%1 payments are waiting</source>
        <translation>%1 笔支付正在等待</translation>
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
        <source>REFUSED, not on disk yet</source>
        <translation>REFUSED，尚未落盘</translation>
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
        <source>has not voted</source>
        <translation>尚未投票</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>等待锁</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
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
        <source>record %1</source>
        <translation>记录 %1</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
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
        <translation>%1不一致</translation>
    </message>
    <message>
        <source>balanced, %1</source>
        <translation>借贷平衡，%1</translation>
    </message>
    <message>
        <source>%1 at risk</source>
        <translation>风险金额 %1</translation>
    </message>
    <message>
        <source>COMMIT is not possible at current balances: it needs a YES vote from %1, where funds are insufficient.</source>
        <translation>按当前余额无法 COMMIT：需要 %1 投 YES，但其账户余额不足。</translation>
    </message>
    <message>
        <source>COMMIT still needs a YES vote from %1. A NO vote means ROLLBACK.</source>
        <translation>COMMIT 还需要 %1 投 YES；若投 NO，则 ROLLBACK。</translation>
    </message>
    <message>
        <source>needs YES from %1</source>
        <translation>需要 %1 投 YES</translation>
    </message>
    <message>
        <source>%1 cannot vote YES</source>
        <translation>%1 无法投 YES</translation>
    </message>
    <message>
        <source>consistent, difference %1</source>
        <translation>各分支一致，差额 %1</translation>
    </message>
    <message>
        <source>%1 rolled back against the decision: the legs balance, but %2 will be recorded as heuristic damage under your name</source>
        <translation>%1 的回滚与决定相反：借贷虽然平衡，但%2将以您的名义记录为启发式不一致</translation>
    </message>
    <message>
        <source>%1 committed against the decision: the legs balance, but %2 will be recorded as heuristic damage under your name</source>
        <translation>%1 的提交与决定相反：借贷虽然平衡，但%2将以您的名义记录为启发式不一致</translation>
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
        <source>%1 and %2: %3; heuristic damage is recorded under your name</source>
        <translation>%1，而 %2：%3；将以您的名义记录启发式不一致</translation>
    </message>
    <message>
        <source>%1: %2 is debited from %3 and the hold is released.</source>
        <translation>%1：从 %3 扣款 %2，并解除冻结。</translation>
    </message>
    <message>
        <source>%1: the hold of %2 on %3 is released; nothing is debited.</source>
        <translation>%1：解除 %3 上 %2 的冻结，不扣款。</translation>
    </message>
    <message>
        <source>%1 stays in doubt and waits for %2&apos;s decision.</source>
        <translation>%1 仍然存疑，继续等待 %2 的决定。</translation>
    </message>
    <message>
        <source>%1 stay in doubt and wait for %2&apos;s decision.</source>
        <translation>%1 仍然存疑，继续等待 %2 的决定。</translation>
    </message>
    <message>
        <source>Already forced: %1.</source>
        <translation>此前已强制：%1。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1: %2 is credited to %3.</source>
        <translation>%1：将 %2 记入 %3。</translation>
    </message>
    <message>
        <source>%1: %2 is not credited to %3.</source>
        <translation>%1：%2 不记入 %3。</translation>
    </message>
    <message>
        <source>, hold released</source>
        <translation>，冻结已解除</translation>
    </message>
    <message>
        <source>Verified: the posted entries were reversed</source>
        <translation>已核实：已入账的分录已冲正</translation>
    </message>
    <message>
        <source>Verified: nothing was posted</source>
        <translation>已核实：没有分支入账</translation>
    </message>
    <message>
        <source>Verified: the only branch %1</source>
        <translation>已核实：唯一的分支%1</translation>
    </message>
    <message>
        <source>Verified: %1 of %2 branches %3</source>
        <translation>已核实：%2 个分支中有 %1 个%3</translation>
    </message>
    <message>
        <source>, but %1 is still on hold</source>
        <translation>，但 %1 仍被冻结</translation>
    </message>
    <message>
        <source>, legs balanced.</source>
        <translation>，借贷平衡。</translation>
    </message>
    <message>
        <source>, but the legs are out of balance by %1.</source>
        <translation>，但借贷相差 %1。</translation>
    </message>
    <message>
        <source>Accepted; verifying branches: %1 of %2.</source>
        <translation>已受理，正在核实各分支：%1 / %2。</translation>
    </message>
    <message>
        <source>%1 of %2 branches verified.</source>
        <translation>已核实 %1 / %2 个分支。</translation>
    </message>
    <message>
        <source>No response from %1; the payment stays open.</source>
        <translation>%1 无响应，支付尚未结束。</translation>
    </message>
    <message>
        <source>Still waiting for %1; the payment stays open.</source>
        <translation>仍在等待 %1，支付尚未结束。</translation>
    </message>
    <message>
        <source>Accepted; waiting for %1 to log it.</source>
        <translation>已受理，正在等待 %1 写入日志。</translation>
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
        <source>Verified: %1 logged %2 (record %3)</source>
        <translation>已核实：%1 已将 %2 写入日志（记录 %3）</translation>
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
        <source>This contradicts the decision: heuristic damage.</source>
        <translation>该结果与决定相反，造成启发式不一致。</translation>
    </message>
    <message>
        <source>%1&apos;s decision is still unknown; the payment stays listed until the two are compared.</source>
        <translation>%1 的决定仍然未知；在核对之前，这笔支付会留在列表中。</translation>
    </message>
    <message>
        <source>Accepted; waiting for the log record.</source>
        <translation>已受理，正在等待日志记录。</translation>
    </message>
    <message>
        <source>The correction was not posted at %1; the damage remains.</source>
        <translation>%1 未记入更正分录，不一致仍然存在。</translation>
    </message>
    <message>
        <source>Verified: %1 has forgotten the branch. The operator actions stay in the log.</source>
        <translation>已核实：%1 已清除该分支。相关操作保留在日志中。</translation>
    </message>
    <message>
        <source>Verified: %1 logged a NO vote. The payment can no longer commit.</source>
        <translation>已核实：%1 已将 NO 票写入日志，支付不可能再提交。</translation>
    </message>
    <message>
        <source>%1 had already voted YES, so nothing changed. Review the new advice.</source>
        <translation>%1 已先投了 YES，操作未生效。请查看新的建议。</translation>
    </message>
    <message>
        <source>%1 has not decided yet. Nothing changed.</source>
        <translation>%1 尚未作出决定，状态没有变化。</translation>
    </message>
    <message>
        <source>%1 did not respond. Nothing changed.</source>
        <translation>%1 无响应，状态没有变化。</translation>
    </message>
    <message>
        <source>Inquiry sent; waiting for a response.</source>
        <translation>已发送询问，正在等待响应。</translation>
    </message>
    <message>
        <source>Recorded.</source>
        <translation>已记录。</translation>
    </message>
    <message>
        <source>records lost</source>
        <translation>记录已丢失</translation>
    </message>
    <message>
        <source>%1 has %2.</source>
        <translation>%1 %2。</translation>
    </message>
    <message>
        <source>Damage compensated</source>
        <translation>不一致已补偿</translation>
    </message>
    <message>
        <source>By %1: %2.</source>
        <translation>操作人 %1：%2。</translation>
    </message>
    <message>
        <source>Compensate at %1...</source>
        <translation>在 %1 补偿…</translation>
    </message>
    <message>
        <source>pain.002 status</source>
        <translation>pain.002 状态</translation>
    </message>
    <message>
        <source>Also open for this customer:</source>
        <translation>该客户其他进行中的支付：</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 笔</translation>
    </message>
    <message>
        <source>Claimed</source>
        <translation>已认领</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Awaiting a response</source>
        <translation>等待响应</translation>
    </message>
    <message>
        <source>Needs review</source>
        <translation>需复核</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <translation>%1 笔%2</translation>
    </message>
    <message>
        <source>%2 (%1)</source>
        <translation>%2（%1 笔）</translation>
    </message>
    <message>
        <source>, </source>
        <translation>；</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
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
        <source>Ask %1 to vote NO on %2</source>
        <translation>要求 %1 对 %2 笔投 NO 票</translation>
    </message>
    <message>
        <source>Retry %1</source>
        <translation>重试 %1 笔</translation>
    </message>
    <message>
        <source>No action is needed.</source>
        <translation>无需操作。</translation>
    </message>
    <message>
        <source>Finished earlier</source>
        <translation>此前已结束</translation>
    </message>
    <message>
        <source>Finished earlier; no action is needed.</source>
        <translation>此前已结束，无需操作。</translation>
    </message>
    <message>
        <source>Older payments; details are not loaded.</source>
        <translation>较早的支付，详情未加载。</translation>
    </message>
    <message>
        <source>1 had already finished.</source>
        <translation>1 笔此前已结束。</translation>
    </message>
    <message>
        <source>%1 had already finished.</source>
        <translation>%1 笔此前已结束。</translation>
    </message>
    <message>
        <source>%1 partly done.</source>
        <translation>%1 笔部分完成。</translation>
    </message>
    <message>
        <source>%1 rejected.</source>
        <translation>%1 笔被拒绝。</translation>
    </message>
    <message>
        <source>%1 skipped because the state changed.</source>
        <translation>%1 笔因状态变化而跳过。</translation>
    </message>
    <message>
        <source>%1 with an unknown result.</source>
        <translation>%1 笔结果未知。</translation>
    </message>
    <message>
        <source>%1 not attempted.</source>
        <translation>%1 笔未执行。</translation>
    </message>
    <message>
        <source>%1 skipped: %2</source>
        <translation>跳过 %1 笔：%2</translation>
    </message>
    <message>
        <source>No bulk action applies to these payments.</source>
        <translation>没有适用于这些支付的批量操作。</translation>
    </message>
    <message>
        <source>The action was applied to all of them. The evidence shows what is still in progress.</source>
        <translation>已对全部支付执行操作。仍在进行的部分见“证据”。</translation>
    </message>
    <message>
        <source>1 has finished.</source>
        <translation>1 笔已结束。</translation>
    </message>
    <message>
        <source>%1 have finished.</source>
        <translation>%1 笔已结束。</translation>
    </message>
    <message>
        <source>The action was applied to 1.</source>
        <translation>已对 1 笔执行操作。</translation>
    </message>
    <message>
        <source>The action was applied to %1.</source>
        <translation>已对 %1 笔执行操作。</translation>
    </message>
    <message>
        <source>1 is skipped; see the table for the reason.</source>
        <translation>跳过 1 笔，原因见表格。</translation>
    </message>
    <message>
        <source>%1 are skipped; see the table for the reasons.</source>
        <translation>跳过 %1 笔，原因见表格。</translation>
    </message>
    <message>
        <source>already finished</source>
        <translation>此前已结束</translation>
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
        <source>signed off by %1: %2</source>
        <translation>由 %1 确认：%2</translation>
    </message>
    <message>
        <source>Not carried out. %1</source>
        <translation>未执行。%1</translation>
    </message>
    <message>
        <source>Abort %1 at the coordinator</source>
        <translation>由协调者中止 %1 笔</translation>
    </message>
    <message>
        <source>COMMIT at %1</source>
        <translation>在 %1 提交</translation>
    </message>
    <message>
        <source>ROLLBACK at %1</source>
        <translation>在 %1 回滚</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>in %1</source>
        <translation>%1后</translation>
    </message>
    <message>
        <source>reason code</source>
        <translation>原因代码</translation>
    </message>
    <message>
        <source>asked %1, most recently</source>
        <translation>已询问 %1，最近一次</translation>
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
        <source>XID</source>
        <translation>XID</translation>
    </message>
    <message>
        <source>The heuristic outcome contradicts the decision. The damage is recorded when the decision is delivered.</source>
        <translation>启发式结果与决定相矛盾。决定送达后将记录启发式不一致。</translation>
    </message>
    <message>
        <source>The heuristic outcome contradicts the decision. %1 at risk.</source>
        <translation>启发式结果与决定相矛盾。风险金额 %1。</translation>
    </message>
    <message>
        <source>The heuristic outcome matches the decision: no damage. %1</source>
        <translation>启发式结果与决定一致：没有不一致。%1</translation>
    </message>
    <message>
        <source>Forget the branch at %1</source>
        <translation>清除 %1 的分支</translation>
    </message>
    <message>
        <source>Waiting to be booked</source>
        <translation>等待入账</translation>
    </message>
    <message>
        <source>Check that service or database. The branch retries automatically.</source>
        <translation>请检查该服务或数据库。分支会自动重试。</translation>
    </message>
    <message>
        <source>The branch at %1 was committed outside Indoubt.</source>
        <translation>%1 的分支已在 Indoubt 之外提交。</translation>
    </message>
    <message>
        <source>The branch at %1 was rolled back outside Indoubt.</source>
        <translation>%1 的分支已在 Indoubt 之外回滚。</translation>
    </message>
    <message>
        <source>%1 retries the booking</source>
        <translation>%1 重试入账</translation>
    </message>
    <message>
        <source>ended externally</source>
        <translation>已在外部结束</translation>
    </message>
    <message>
        <source>booking %1</source>
        <translation>正在执行 %1</translation>
    </message>
    <message>
        <source>retries automatically</source>
        <translation>自动重试</translation>
    </message>
    <message>
        <source>external</source>
        <translation>外部</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>不变</translation>
    </message>
    <message>
        <source>rises by %1</source>
        <translation>增加 %1</translation>
    </message>
    <message>
        <source>falls by %1</source>
        <translation>减少 %1</translation>
    </message>
    <message>
        <source>Ask %1 to vote NO...</source>
        <translation>要求 %1 投 NO…</translation>
    </message>
    <message>
        <source>Every branch has committed. This payment needs no action.</source>
        <translation>所有分支均已提交。这笔支付无需处理。</translation>
    </message>
    <message>
        <source>It is marked as fraud.</source>
        <translation>已被标记为欺诈。</translation>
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
        <source>Closed as paid</source>
        <translation>已按已支付结案</translation>
    </message>
    <message>
        <source>Closed as unpaid</source>
        <translation>已按未支付结案</translation>
    </message>
    <message>
        <source>The forced outcome was kept at every bank, and the payment&apos;s state follows it.</source>
        <translation>所有银行都保留了强制结果，支付状态以该结果为准。</translation>
    </message>
    <message>
        <source>All banks have the same outcome, so the accounts balance.</source>
        <translation>所有银行的结果相同，因此账户是平衡的。</translation>
    </message>
    <message>
        <source>No decision exists other than the forced outcome. Closing the case removes it from the queues; it stays in the log.</source>
        <translation>除强制结果外没有其他决定。结案后它将从队列中移除，但仍保留在日志中。</translation>
    </message>
    <message>
        <source>Close as paid...</source>
        <translation>按已支付结案…</translation>
    </message>
    <message>
        <source>Close as unpaid...</source>
        <translation>按未支付结案…</translation>
    </message>
    <message>
        <source>Every branch has committed.</source>
        <translation>所有分支均已提交。</translation>
    </message>
    <message>
        <source>%1; heuristic damage is recorded under your name</source>
        <translation>%1；启发式不一致将记录在您的名下</translation>
    </message>
    <message>
        <source>Every reachable branch is in doubt and must not commit or roll back on its own. </source>
        <translation>所有可达的分支都处于存疑状态，不得自行提交或回滚。</translation>
    </message>
    <message>
        <source>Decided: %1</source>
        <translation>已决定：%1</translation>
    </message>
    <message>
        <source>Reason: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>1 had already failed.</source>
        <translation>1 笔此前已失败。</translation>
    </message>
    <message>
        <source>%1 had already failed.</source>
        <translation>%1 笔此前已失败。</translation>
    </message>
    <message>
        <source>1 had already been paid.</source>
        <translation>1 笔此前已支付。</translation>
    </message>
    <message>
        <source>%1 had already been paid.</source>
        <translation>%1 笔此前已支付。</translation>
    </message>
    <message>
        <source>Close the case with the result that the customers were told. Closing corrects the branches that contradict it.</source>
        <translation>按已告知客户的结果结案。结案会更正与该结果不符的分支。</translation>
    </message>
    <message>
        <source>It cannot be undone, but closing the case then corrects the accounts.</source>
        <translation>此操作无法撤销，但之后结案会更正账户。</translation>
    </message>
    <message>
        <source>Close the case.</source>
        <translation>请结案。</translation>
    </message>
    <message>
        <source>Deliver COMMIT</source>
        <translation>送达 COMMIT</translation>
    </message>
    <message>
        <source>Deliver ROLLBACK</source>
        <translation>送达 ROLLBACK</translation>
    </message>
    <message>
        <source>Resume the coordinator</source>
        <translation>恢复协调者</translation>
    </message>
    <message>
        <source>Restart the coordinator</source>
        <translation>重启协调者</translation>
    </message>
    <message>
        <source>%1 skipped.</source>
        <translation>%1 笔已跳过。</translation>
    </message>
    <message>
        <source>started</source>
        <translation>已开始</translation>
    </message>
    <message>
        <source>keeps no decision</source>
        <translation>未保留决定</translation>
    </message>
    <message>
        <source>Roll back...</source>
        <translation>回滚…</translation>
    </message>
    <message>
        <source>The case closes by itself.</source>
        <translation>该案件将自动结案。</translation>
    </message>
    <message>
        <source>%1 sent for approval.</source>
        <translation>%1 笔已提交审批。</translation>
    </message>
    <message>
        <source>After the rollback</source>
        <translation>回滚之后</translation>
    </message>
    <message>
        <source>Cancel permanently</source>
        <translation>永久取消</translation>
    </message>
    <message>
        <source>End only the attempt</source>
        <translation>仅结束本次尝试</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::AdvicePane</name>
    <message>
        <source>Advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>已复制。</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>Less</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>Reading %1&apos;s log ...</source>
        <translation>正在读取 %1 的日志…</translation>
    </message>
    <message>
        <source>read the log of %1</source>
        <translation>读取 %1 的日志</translation>
    </message>
    <message>
        <source>%1&apos;s log, read up to record %2: </source>
        <translation>%1 的日志，已读到记录 %2：</translation>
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
        <source>%1 ...</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>The decision is known: deliver it instead</source>
        <translation>决定已知，请直接送达</translation>
    </message>
    <message>
        <source>the payment has finished</source>
        <translation>支付已结束</translation>
    </message>
    <message>
        <source>Force ROLLBACK at %1...</source>
        <translation>在 %1 强制 ROLLBACK…</translation>
    </message>
    <message>
        <source>Force COMMIT at %1...</source>
        <translation>在 %1 强制 COMMIT…</translation>
    </message>
    <message>
        <source>Compensate at %1</source>
        <translation>在 %1 补偿</translation>
    </message>
    <message>
        <source>Explanation of the verdict</source>
        <translation>结论说明</translation>
    </message>
    <message>
        <source>Copy the customer message</source>
        <translation>复制客户答复</translation>
    </message>
    <message>
        <source>This customer&apos;s other open payments</source>
        <translation>该客户其他进行中的支付</translation>
    </message>
    <message>
        <source>As of %1. Past states are read-only.</source>
        <translation>截至 %1。历史状态为只读。</translation>
    </message>
    <message>
        <source>As of %1. Read-only: no cluster is connected.</source>
        <translation>截至 %1。未连接集群，当前为只读。</translation>
    </message>
    <message>
        <source>As of %1. Read-only: the cluster is not responding.</source>
        <translation>截至 %1。集群无响应，当前为只读。</translation>
    </message>
    <message>
        <source>updated %1</source>
        <translation>更新于 %1</translation>
    </message>
    <message>
        <source>&lt;span style=&apos;color:%1&apos;&gt;Needed to resolve:&lt;/span&gt; %2</source>
        <translation>&lt;span style=&apos;color:%1&apos;&gt;处置所需：&lt;/span&gt;%2</translation>
    </message>
    <message>
        <source>Commit or roll back one branch without the coordinator&apos;s decision</source>
        <translation>不等待协调者的决定，直接提交或回滚一个分支</translation>
    </message>
    <message>
        <source>Show events</source>
        <translation>查看事件</translation>
    </message>
    <message>
        <source>You will be notified</source>
        <translation>已设置通知</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Cannot read %1&apos;s log: %2. Whether it contains a decision is unknown.</source>
        <translation>无法读取 %1 的日志：%2。其中是否有决定尚不可知。</translation>
    </message>
    <message>
        <source>no decision found for this payment.</source>
        <translation>未找到这笔支付的决定。</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>批准</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>驳回</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>&quot;%1&quot;</source>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>The branch is waiting for its external accounts</source>
        <translation>该分支正在等待其外部账户</translation>
    </message>
    <message>
        <source>Roll back at all banks...</source>
        <translation>在所有银行回滚…</translation>
    </message>
    <message>
        <source>Commit at all banks...</source>
        <translation>在所有银行提交…</translation>
    </message>
    <message>
        <source>Roll back every branch, without forcing if there is a safe way</source>
        <translation>回滚所有分支；若有安全方式则不强制</translation>
    </message>
    <message>
        <source>Commit every branch, without forcing if there is a safe way</source>
        <translation>提交所有分支；若有安全方式则不强制</translation>
    </message>
    <message>
        <source>Ask %1 to vote NO</source>
        <translation>要求 %1 投 NO 票</translation>
    </message>
    <message>
        <source>every branch already has this outcome</source>
        <translation>所有分支均已是该结果</translation>
    </message>
    <message>
        <source>no attempt is under way</source>
        <translation>没有进行中的尝试</translation>
    </message>
    <message>
        <source>Show actions for single banks</source>
        <translation>显示针对单个银行的操作</translation>
    </message>
    <message>
        <source>No reachable branch is in doubt</source>
        <translation>没有可达的存疑分支</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>AUTOMATIC</source>
        <translation>自动进行</translation>
    </message>
    <message>
        <source>Roll back...</source>
        <translation>回滚…</translation>
    </message>
    <message>
        <source>Commit...</source>
        <translation>提交…</translation>
    </message>
    <message>
        <source>Nothing copied: this payment has not been loaded yet.</source>
        <translation>未复制：该支付尚未加载。</translation>
    </message>
    <message>
        <source>Nothing copied: the message may no longer be true.</source>
        <translation>未复制：这条消息可能已不再属实。</translation>
    </message>
    <message>
        <source>Message at the time</source>
        <translation>当时的消息</translation>
    </message>
    <message>
        <source>Tell the customer</source>
        <translation>告知客户</translation>
    </message>
    <message>
        <source>Force the outcome</source>
        <translation>强制结果</translation>
    </message>
    <message>
        <source>Close the case</source>
        <translation>结案</translation>
    </message>
    <message>
        <source>Follow up</source>
        <translation>后续操作</translation>
    </message>
    <message>
        <source>Only if %1 cannot return. This is a guess.</source>
        <translation>仅在 %1 无法恢复时使用。这只是猜测。</translation>
    </message>
    <message>
        <source>Closing brings every bank to the same result.</source>
        <translation>结案会使所有银行的结果一致。</translation>
    </message>
    <message>
        <source>It cannot be closed yet. See the next step.</source>
        <translation>暂时无法结案，请见下一步。</translation>
    </message>
    <message>
        <source>There is nothing to force or refund.</source>
        <translation>没有可强制或退款的内容。</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>为什么？</translation>
    </message>
    <message>
        <source>Each follow-up is a new payment.</source>
        <translation>每个后续操作都是一笔新的支付。</translation>
    </message>
    <message>
        <source>Force one bank...</source>
        <translation>在一家银行强制…</translation>
    </message>
    <message>
        <source>it has no forced outcome to review</source>
        <translation>它没有待核对的强制结果</translation>
    </message>
    <message>
        <source>Approve the request to force an outcome...</source>
        <translation>批准强制结果的审批请求…</translation>
    </message>
    <message>
        <source>Decline or withdraw the request to force an outcome...</source>
        <translation>驳回或撤回强制结果的审批请求…</translation>
    </message>
    <message>
        <source>Close as unpaid...</source>
        <translation>按未支付结案…</translation>
    </message>
    <message>
        <source>Close as paid...</source>
        <translation>按已支付结案…</translation>
    </message>
    <message>
        <source>what is selected on the Desk</source>
        <translation>处置台上选中的支付</translation>
    </message>
    <message>
        <source>Approval requested. Nothing changes until another user approves it.</source>
        <translation>已申请审批。在另一位用户批准之前不会有任何变化。</translation>
    </message>
    <message>
        <source>It is the next step</source>
        <translation>这是下一步操作</translation>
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
        <translation>驳回</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>This request was replaced by a newer one. Close this dialog and review it.</source>
        <translation>此请求已被新的请求取代。请关闭此对话框并查看新请求。</translation>
    </message>
    <message>
        <source>%1 has already approved this request.</source>
        <translation>%1 已批准此请求。</translation>
    </message>
    <message>
        <source>%1 has withdrawn this request.</source>
        <translation>%1 已撤回此请求。</translation>
    </message>
    <message>
        <source>%1 has already declined this request.</source>
        <translation>%1 已驳回此请求。</translation>
    </message>
    <message>
        <source>The request expired because the evidence changed: %1.</source>
        <translation>证据已变化，请求已过期：%1。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>The evidence is checked again before the request is carried out. Both names are recorded in the audit log.</source>
        <translation>执行请求前会再次核对证据。两人的姓名都会记入审计日志。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::BatchList</name>
    <message>
        <source>Bulk requests</source>
        <translation>批量请求</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>申请时间</translation>
    </message>
    <message>
        <source>by</source>
        <translation>申请人</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Show payments</source>
        <translation>查看支付</translation>
    </message>
    <message>
        <source>Decline...</source>
        <translation>驳回…</translation>
    </message>
    <message>
        <source>Approve...</source>
        <translation>批准…</translation>
    </message>
    <message>
        <source>No bulk request is awaiting approval.</source>
        <translation>没有待审批的批量请求。</translation>
    </message>
    <message>
        <source>%1 of %2 ...</source>
        <translation>%1 / %2…</translation>
    </message>
    <message>
        <source>%1 requests approval to %2.</source>
        <translation>%1 申请%2。</translation>
    </message>
    <message>
        <source>Ticket: %1</source>
        <translation>工单：%1</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>理由：%1</translation>
    </message>
    <message>
        <source>no request is selected</source>
        <translation>未选择请求</translation>
    </message>
    <message>
        <source>A bulk action is in progress.</source>
        <translation>批量操作正在进行。</translation>
    </message>
    <message>
        <source>you cannot approve your own request</source>
        <translation>不能批准自己的请求</translation>
    </message>
    <message>
        <source>Withdraw...</source>
        <translation>撤回…</translation>
    </message>
    <message>
        <source>Withdraw a bulk request</source>
        <translation>撤回批量请求</translation>
    </message>
    <message>
        <source>Decline a bulk request</source>
        <translation>驳回批量请求</translation>
    </message>
    <message>
        <source>1 payment stays as it is.</source>
        <translation>1 笔支付保持不变。</translation>
    </message>
    <message>
        <source>%1 payments stay as they are.</source>
        <translation>%1 笔支付保持不变。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Withdraw</source>
        <translation>撤回</translation>
    </message>
    <message>
        <source>Decline</source>
        <translation>驳回</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::BulkDialog</name>
    <message>
        <source>%1, if approved</source>
        <translation>%1（需审批）</translation>
    </message>
    <message>
        <source>Commit 1 payment</source>
        <translation>提交 1 笔支付</translation>
    </message>
    <message>
        <source>Commit %1 payments</source>
        <translation>提交 %1 笔支付</translation>
    </message>
    <message>
        <source>Roll back 1 payment</source>
        <translation>回滚 1 笔支付</translation>
    </message>
    <message>
        <source>Roll back %1 payments</source>
        <translation>回滚 %1 笔支付</translation>
    </message>
    <message>
        <source>Close %1 as paid</source>
        <translation>将 %1 笔按已支付结案</translation>
    </message>
    <message>
        <source>Close %1 as unpaid</source>
        <translation>将 %1 笔按未支付结案</translation>
    </message>
    <message>
        <source>Close as paid</source>
        <translation>按已支付结案</translation>
    </message>
    <message>
        <source>Close as unpaid</source>
        <translation>按未支付结案</translation>
    </message>
    <message>
        <source>Commit at all banks</source>
        <translation>在所有银行提交</translation>
    </message>
    <message>
        <source>Roll back at all banks</source>
        <translation>在所有银行回滚</translation>
    </message>
    <message>
        <source>Checking 1 payment...</source>
        <translation>正在检查 1 笔支付…</translation>
    </message>
    <message>
        <source>Checking %1 payments...</source>
        <translation>正在检查 %1 笔支付…</translation>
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
        <source>Nothing is sent until you confirm.</source>
        <translation>确认之前不会发送任何操作。</translation>
    </message>
    <message>
        <source>The preview failed, and nothing was changed.</source>
        <translation>预览失败，未作任何更改。</translation>
    </message>
    <message>
        <source>plan</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>支付笔数</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Payments by plan</source>
        <translation>按计划分组的支付</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>reason for skipping</source>
        <translation>跳过原因</translation>
    </message>
    <message>
        <source>Selected payments</source>
        <translation>所选支付</translation>
    </message>
    <message>
        <source>Already finished.</source>
        <translation>已结束。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>This applies to %1 of the %2 selected payments. Each is checked again before it is sent, and is skipped if the plan no longer holds.</source>
        <translation>此操作适用于所选 %2 笔支付中的 %1 笔。每笔在发送前都会再次检查，若计划不再成立则跳过。</translation>
    </message>
    <message>
        <source>This action applies to none of the selected payments.</source>
        <translation>此操作不适用于任何所选支付。</translation>
    </message>
    <message>
        <source>No balance changes.</source>
        <translation>余额不变。</translation>
    </message>
    <message>
        <source>Nothing is forced, so no heuristic damage is possible.</source>
        <translation>不强制任何结果，因此不会出现启发式不一致。</translation>
    </message>
    <message>
        <source>1 payment requires four-eyes approval, so it is only requested.</source>
        <translation>1 笔支付需要双人审批，因此只提交申请。</translation>
    </message>
    <message>
        <source>Approvers: %1.</source>
        <translation>审批人：%1。</translation>
    </message>
    <message>
        <source>Number of payments</source>
        <translation>支付笔数</translation>
    </message>
    <message>
        <source>Approve a bulk request</source>
        <translation>批准批量请求</translation>
    </message>
    <message>
        <source>The evidence of each payment is checked again. Both names are recorded in the audit log.</source>
        <translation>每笔支付的证据都会再次核对。两人的姓名都会记入审计日志。</translation>
    </message>
    <message>
        <source>%1 payments require four-eyes approval, so they are only requested. One approval covers all of them.</source>
        <translation>%1 笔支付需要双人审批，因此只会提出申请。一次审批即可涵盖全部。</translation>
    </message>
    <message>
        <source>Approve 1 request</source>
        <translation>批准 1 个请求</translation>
    </message>
    <message>
        <source>Approve %1 requests</source>
        <translation>批准 %1 个请求</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::BulkForceBox</name>
    <message>
        <source>Force only if the coordinator cannot return. A preview shows the worst case first.</source>
        <translation>仅在协调者无法恢复时才强制。预览会先显示最坏情况。</translation>
    </message>
    <message>
        <source>Force or close</source>
        <translation>强制或结案</translation>
    </message>
    <message>
        <source>Roll back...</source>
        <translation>回滚…</translation>
    </message>
    <message>
        <source>Commit...</source>
        <translation>提交…</translation>
    </message>
    <message>
        <source>Close as unpaid...</source>
        <translation>按未支付结案…</translation>
    </message>
    <message>
        <source>Close as paid...</source>
        <translation>按已支付结案…</translation>
    </message>
    <message>
        <source>Roll back the selected payments...</source>
        <translation>回滚所选支付…</translation>
    </message>
    <message>
        <source>Commit the selected payments...</source>
        <translation>提交所选支付…</translation>
    </message>
    <message>
        <source>Close the selected payments as unpaid...</source>
        <translation>将所选支付按未支付结案…</translation>
    </message>
    <message>
        <source>Close the selected payments as paid...</source>
        <translation>将所选支付按已支付结案…</translation>
    </message>
    <message>
        <source>None of these payments can be rolled back.</source>
        <translation>这些支付都无法回滚。</translation>
    </message>
    <message>
        <source>None of these payments can be committed.</source>
        <translation>这些支付都无法提交。</translation>
    </message>
    <message>
        <source>No case can be closed as unpaid. Closing needs a forced outcome and a known decision.</source>
        <translation>没有可按未支付结案的支付。结案需要有强制结果且决定已知。</translation>
    </message>
    <message>
        <source>No case can be closed as paid. Closing needs a forced outcome and a known decision.</source>
        <translation>没有可按已支付结案的支付。结案需要有强制结果且决定已知。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CaseControls</name>
    <message>
        <source>Claim</source>
        <translation>认领</translation>
    </message>
    <message>
        <source>Add note...</source>
        <translation>添加备注…</translation>
    </message>
    <message>
        <source>Add a note to this payment</source>
        <translation>为这笔支付添加备注</translation>
    </message>
    <message>
        <source>Add a permanent note to this payment&apos;s history</source>
        <translation>在这笔支付的历史中添加一条永久备注</translation>
    </message>
    <message>
        <source>outside Indoubt: %1</source>
        <translation>Indoubt 之外：%1</translation>
    </message>
    <message>
        <source>forced: %1</source>
        <translation>已强制：%1</translation>
    </message>
    <message>
        <source>blocks 1 payment</source>
        <translation>阻塞 1 笔支付</translation>
    </message>
    <message>
        <source>blocks %1 payments</source>
        <translation>阻塞 %1 笔支付</translation>
    </message>
    <message>
        <source>due %1</source>
        <translation>到期 %1</translation>
    </message>
    <message>
        <source>reminder: inform the customer</source>
        <translation>提醒：告知客户</translation>
    </message>
    <message>
        <source>reminder when finished</source>
        <translation>结束后提醒</translation>
    </message>
    <message>
        <source>reminder due since %1</source>
        <translation>提醒已于 %1 到期</translation>
    </message>
    <message>
        <source>reminder %1</source>
        <translation>提醒 %1</translation>
    </message>
    <message>
        <source>claimed by you</source>
        <translation>由您认领</translation>
    </message>
    <message>
        <source>released by %1</source>
        <translation>由 %1 取消认领</translation>
    </message>
    <message>
        <source>claimed by %1</source>
        <translation>由 %1 认领</translation>
    </message>
    <message>
        <source>Show other users that you are no longer working on this payment</source>
        <translation>向其他用户表明您不再处理这笔支付</translation>
    </message>
    <message>
        <source>Show other users that you are working on this payment</source>
        <translation>向其他用户表明您正在处理这笔支付</translation>
    </message>
    <message>
        <source>Claim this payment</source>
        <translation>认领这笔支付</translation>
    </message>
    <message>
        <source>Release this payment</source>
        <translation>取消认领这笔支付</translation>
    </message>
    <message>
        <source>Take over this payment</source>
        <translation>接管这笔支付</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>it is unclaimed</source>
        <translation>尚未认领</translation>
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
        <source>Payment released.</source>
        <translation>已取消认领。</translation>
    </message>
    <message>
        <source>Payment claimed.</source>
        <translation>已认领。</translation>
    </message>
    <message>
        <source>Not recorded. The payment was released in the meantime.</source>
        <translation>未记录。这笔支付在此期间已被取消认领。</translation>
    </message>
    <message>
        <source>Not recorded. %1 claimed the payment in the meantime.</source>
        <translation>未记录。%1 在此期间认领了这笔支付。</translation>
    </message>
    <message>
        <source>Note added to History.</source>
        <translation>备注已添加到“历史”。</translation>
    </message>
    <message>
        <source>Not recorded. %1</source>
        <translation>未记录。%1</translation>
    </message>
    <message>
        <source>Release...</source>
        <translation>取消认领…</translation>
    </message>
    <message>
        <source>Take over...</source>
        <translation>接管…</translation>
    </message>
    <message>
        <source>Release claim...</source>
        <translation>取消认领…</translation>
    </message>
    <message>
        <source>what is selected on the Desk</source>
        <translation>处置台上选中的支付</translation>
    </message>
    <message>
        <source>Confirmation</source>
        <translation>确认书</translation>
    </message>
    <message>
        <source>Open a page that confirms this payment to its payer or payee</source>
        <translation>打开可发给付款方或收款方的支付确认书</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CaseDialog</name>
    <message>
        <source>Confirm amount (%1)</source>
        <translation>确认金额（%1）</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::CauseRows</name>
    <message>
        <source>%1 causes...</source>
        <translation>%1 个原因…</translation>
    </message>
    <message>
        <source>%1 more causes...</source>
        <translation>另有 %1 个原因…</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>已解决</translation>
    </message>
    <message>
        <source>Causes: choose one to select its payments</source>
        <translation>原因：选择一项以选中相关支付</translation>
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
</context>
<context>
    <name>indoubt::console::desk::CompensateDialog</name>
    <message>
        <source>Compensate the damage at %1</source>
        <translation>补偿 %1 上的启发式不一致</translation>
    </message>
    <message>
        <source>The decision for &lt;b&gt;%1&lt;/b&gt; is COMMIT, but this branch was forced to roll back. The missing entries will be posted as part of the same payment.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 的决定是 COMMIT，但此分支被强制回滚。缺失的分录将补记到同一笔支付下。</translation>
    </message>
    <message>
        <source>The decision for &lt;b&gt;%1&lt;/b&gt; is ABORT, but this branch was forced to commit. Its entries will be reversed as part of the same payment.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 的决定是 ABORT，但此分支被强制提交。其分录将在同一笔支付下冲正。</translation>
    </message>
    <message>
        <source>The entries are posted atomically. If funds are insufficient or locked, the bank rejects them and nothing changes.</source>
        <translation>所有分录以原子方式入账。如果资金不足或被锁定，银行会拒绝入账，不做任何更改。</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Post entries</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>correction</source>
        <translation>更正金额</translation>
    </message>
    <message>
        <source>new balance</source>
        <translation>更正后余额</translation>
    </message>
    <message>
        <source>Correcting entries</source>
        <translation>更正分录</translation>
    </message>
    <message>
        <source>The required correction has changed. Close this dialog and review the payment.</source>
        <translation>所需的更正已发生变化。请关闭此对话框并重新查看支付。</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::DeskPlace</name>
    <message>
        <source>Desk: %1</source>
        <translation>处置台：%1</translation>
    </message>
    <message>
        <source>Desk</source>
        <translation>处置台</translation>
    </message>
    <message>
        <source>lists the causes of stuck payments</source>
        <translation>列出支付滞留的原因</translation>
    </message>
    <message>
        <source>Back to the selected payments</source>
        <translation>返回已选的支付</translation>
    </message>
    <message>
        <source>after opening one of them</source>
        <translation>用于打开其中一笔之后</translation>
    </message>
    <message>
        <source>no payment was opened from a selection</source>
        <translation>当前支付不是从多选中打开的</translation>
    </message>
    <message>
        <source>Desk: show all payments in the queue</source>
        <translation>处置台：显示队列中的全部支付</translation>
    </message>
    <message>
        <source>Desk: show my claimed payments</source>
        <translation>处置台：显示我认领的支付</translation>
    </message>
    <message>
        <source>Desk: show unclaimed payments</source>
        <translation>处置台：显示未认领的支付</translation>
    </message>
    <message>
        <source>sorted by due time</source>
        <translation>按到期时间排序</translation>
    </message>
    <message>
        <source>Back to the %1 selected payments</source>
        <translation>返回已选的 %1 笔支付</translation>
    </message>
    <message>
        <source>%1 is responding again. You are watching %2.</source>
        <translation>%1 已恢复响应。您正在关注 %2。</translation>
    </message>
    <message>
        <source>%1 has finished: %2.</source>
        <translation>%1 已结束：%2。</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
    </message>
    <message>
        <source>held for review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>Select all payments</source>
        <translation>选择全部支付</translation>
    </message>
    <message>
        <source>listed on the Desk, for a bulk action</source>
        <translation>处置台列表中的支付，用于批量操作</translation>
    </message>
    <message>
        <source>Select payments by cause</source>
        <translation>按原因选择支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::DifferenceList</name>
    <message>
        <source>The statement has an entry of %1 that the ledger lacks.</source>
        <translation>对账单中有一笔 %1 的记录，账本中没有。</translation>
    </message>
    <message>
        <source>The ledger has a posting of %1 that the statement lacks.</source>
        <translation>账本中有一笔 %1 的记账，对账单中没有。</translation>
    </message>
    <message>
        <source>The statement has %1, but the ledger has %2.</source>
        <translation>对账单金额为 %1，账本金额为 %2。</translation>
    </message>
    <message>
        <source>The statement opens with %1, but the ledger and earlier differences add up to %2.</source>
        <translation>对账单期初余额为 %1，但账本余额加上此前的差异为 %2。</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Statement differences</source>
        <translation>对账差异</translation>
    </message>
    <message>
        <source>Show payment</source>
        <translation>查看支付</translation>
    </message>
    <message>
        <source>Resolve all in statement...</source>
        <translation>处理整份对账单…</translation>
    </message>
    <message>
        <source>Resolve...</source>
        <translation>处理…</translation>
    </message>
    <message>
        <source>day</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>statement</source>
        <translation>对账单</translation>
    </message>
    <message>
        <source>ledger</source>
        <translation>账本</translation>
    </message>
    <message>
        <source>The list may be incomplete: %1</source>
        <translation>列表可能不完整：%1</translation>
    </message>
    <message>
        <source>the oldest %1 of %2</source>
        <translation>最早的 %1 项，共 %2 项</translation>
    </message>
    <message>
        <source>open now</source>
        <translation>当前未处理</translation>
    </message>
    <message>
        <source>Select a difference.</source>
        <translation>请选择一项差异。</translation>
    </message>
    <message>
        <source>Resolve all differences that were found in the same statement.</source>
        <translation>处理同一份对账单中发现的所有差异。</translation>
    </message>
    <message>
        <source>This difference does not name a payment.</source>
        <translation>此差异未关联任何支付。</translation>
    </message>
    <message>
        <source>No open differences.</source>
        <translation>没有未处理的差异。</translation>
    </message>
    <message>
        <source>A branch of this payment was forced against the decision. Reconcile again after it has been compensated.</source>
        <translation>此支付的一个分支被强制执行了与决定相反的结果。请在补偿后重新对账。</translation>
    </message>
    <message>
        <source>Reference: %1</source>
        <translation>参考号：%1</translation>
    </message>
    <message>
        <source>End-to-end id: %1</source>
        <translation>端到端标识：%1</translation>
    </message>
    <message>
        <source>Difference %1 of account %2, found in statement %3 by %4 (%5).</source>
        <translation>账户 %2 的差异 %1，由 %4 在对账单 %3 中发现（%5）。</translation>
    </message>
    <message>
        <source>Resolve difference</source>
        <translation>处理差异</translation>
    </message>
    <message>
        <source>Resolve %1 differences</source>
        <translation>处理 %1 项差异</translation>
    </message>
    <message>
        <source>They were found in statement %1 of account %2.</source>
        <translation>这些差异发现于账户 %2 的对账单 %1。</translation>
    </message>
    <message>
        <source>Resolving moves no money and cannot be undone. Your reason is recorded in the audit log.</source>
        <translation>处理差异不会转移资金，且无法撤销。理由将记入审计日志。</translation>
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
        <source>Keep open</source>
        <translation>暂不处理</translation>
    </message>
    <message>
        <source>resolve differences</source>
        <translation>处理差异</translation>
    </message>
    <message>
        <source>The resolution was recorded.</source>
        <translation>处理结果已记录。</translation>
    </message>
    <message>
        <source>Counterparty account: %1</source>
        <translation>对方账户：%1</translation>
    </message>
    <message>
        <source>Reconcile a statement...</source>
        <translation>核对对账单…</translation>
    </message>
    <message>
        <source>Reconciling a bank&apos;s statement with an account lists its differences here.</source>
        <translation>将银行对账单与账户核对后，差异会列在此处。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::DueField</name>
    <message>
        <source>Remind at</source>
        <translation>提醒时间</translation>
    </message>
    <message>
        <source>14:00, 10 min, tomorrow 9:00, or none</source>
        <translation>14:00、10 分钟、明天 9:00，或 无</translation>
    </message>
    <message>
        <source>The reminder time will be cleared.</source>
        <translation>将清除提醒时间。</translation>
    </message>
    <message>
        <source>Listed under &quot;reminders due&quot; from %1 until the next note or release.</source>
        <translation>从 %1 起列入“提醒到期”，直到添加备注或取消认领。</translation>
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
        <source>What the customer was told</source>
        <translation>已告知客户的内容</translation>
    </message>
    <message>
        <source>This is a heuristic decision, made without the coordinator. It cannot be undone, only compensated.</source>
        <translation>这是不经协调者的启发式决定，无法撤销，只能补偿。</translation>
    </message>
    <message>
        <source>Evidence as of %1: %2.</source>
        <translation>截至 %1 的证据：%2。</translation>
    </message>
    <message>
        <source>If %1 decided ABORT</source>
        <translation>如果 %1 决定了 ABORT</translation>
    </message>
    <message>
        <source>If %1 decided COMMIT</source>
        <translation>如果 %1 决定了 COMMIT</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Checking whether approval is required...</source>
        <translation>正在检查是否需要审批…</translation>
    </message>
    <message>
        <source>Cannot check whether approval is required: %1</source>
        <translation>无法检查是否需要审批：%1</translation>
    </message>
    <message>
        <source>Amounts above %1 require four-eyes approval. Approvers: %2.</source>
        <translation>金额超过 %1 需要双人审批。审批人：%2。</translation>
    </message>
    <message>
        <source>Request COMMIT</source>
        <translation>申请强制 COMMIT</translation>
    </message>
    <message>
        <source>Request ROLLBACK</source>
        <translation>申请强制 ROLLBACK</translation>
    </message>
    <message>
        <source>Approval is no longer required: the outcome will be forced immediately.</source>
        <translation>已不再需要审批：确认后将立即强制结果。</translation>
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
        <source>now</source>
        <comment>a balance</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>if %1 decided COMMIT</source>
        <translation>如果 %1 决定 COMMIT</translation>
    </message>
    <message>
        <source>if %1 decided ABORT</source>
        <translation>如果 %1 决定 ABORT</translation>
    </message>
    <message>
        <source>The table is incomplete: some accounts of this payment are unknown.</source>
        <translation>表格不完整：这笔支付的部分账户未知。</translation>
    </message>
    <message>
        <source>The evidence has changed: it is now safe to commit. Close this dialog and deliver the decision.</source>
        <translation>证据已变化：现在可以安全提交。请关闭此对话框并送达决定。</translation>
    </message>
    <message>
        <source>The evidence has changed: it is now safe to roll back. Close this dialog and deliver the decision.</source>
        <translation>证据已变化：现在可以安全回滚。请关闭此对话框并送达决定。</translation>
    </message>
    <message>
        <source>Approval requested for %1; nothing has been forced yet. Approvers: %2. The request expires if this evidence changes: %3.</source>
        <translation>已为 %1 提交审批请求，尚未强制结果。审批人：%2。以下证据变化时请求将过期：%3。</translation>
    </message>
    <message>
        <source>Requesting approval...</source>
        <translation>正在提交审批请求…</translation>
    </message>
    <message>
        <source>Forcing the outcome...</source>
        <translation>正在强制结果…</translation>
    </message>
    <message>
        <source>Balances after each decision</source>
        <translation>各种决定之后的余额</translation>
    </message>
    <message>
        <source>posted balance</source>
        <translation>已入账余额</translation>
    </message>
    <message>
        <source>posted balance, %1</source>
        <translation>已入账余额（%1）</translation>
    </message>
    <message>
        <source>Cannot force an outcome: this branch is no longer in doubt.</source>
        <translation>无法强制结果：此分支已不再存疑。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ForgetDialog</name>
    <message>
        <source>Forget the forced branch at %1</source>
        <translation>清除 %1 上的强制分支</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; will be removed from the queues of forced outcomes. The operator actions and this reason stay in the log.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 将从强制结果的队列中移除。相关操作和此理由会保留在日志中。</translation>
    </message>
    <message>
        <source>It contradicts the decision</source>
        <translation>与决定相反</translation>
    </message>
    <message>
        <source>%1 at risk: state how it was compensated</source>
        <translation>风险金额 %1：请说明补偿方式</translation>
    </message>
    <message>
        <source>it can no longer be compensated here; forgetting posts no entries</source>
        <translation>将无法再在此补偿；清除不会产生任何分录</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Forget</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Once it is forgotten</source>
        <translation>一旦清除</translation>
    </message>
    <message>
        <source>Forget the branch at %1</source>
        <translation>清除 %1 的分支</translation>
    </message>
    <message>
        <source>Before you forget it</source>
        <translation>清除之前</translation>
    </message>
    <message>
        <source>correct the external accounts; forgetting posts no entries</source>
        <translation>请先更正外部账户；清除不会产生任何分录</translation>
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
        <translation>接管</translation>
    </message>
    <message>
        <source>Release your claim on &lt;b&gt;%1&lt;/b&gt;. Your note is shown with it; colleagues you name are notified.</source>
        <translation>取消对 &lt;b&gt;%1&lt;/b&gt; 的认领。交接备注会随支付显示，其中提到的同事会收到通知。</translation>
    </message>
    <message>
        <source>%1 has claimed &lt;b&gt;%2&lt;/b&gt;. If you take it over, %1 is notified and can read your note.</source>
        <translation>%1 已认领 &lt;b&gt;%2&lt;/b&gt;。接管后，%1 会收到通知并能看到您的备注。</translation>
    </message>
    <message>
        <source>The payment has finished and the customer is waiting for the result. Its reminder stays due until the customer is informed.</source>
        <translation>支付已结束，客户仍在等待结果。在告知客户之前，提醒将保持到期状态。</translation>
    </message>
    <message>
        <source>The payment has finished, but the customer has not been informed. Releasing it clears the reminder, unless you enter a time.</source>
        <translation>支付已结束，但尚未告知客户。取消认领会清除提醒，除非您填写提醒时间。</translation>
    </message>
    <message>
        <source>If you leave a note and the payment finishes while unclaimed, a reminder becomes due.</source>
        <translation>如果填写了备注，且支付在无人认领时结束，将自动产生到期提醒。</translation>
    </message>
    <message>
        <source>Hand-over note</source>
        <translation>交接备注</translation>
    </message>
    <message>
        <source>Keep claim</source>
        <translation>保留认领</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::HistoryPane</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>what happened</source>
        <translation>经过</translation>
    </message>
    <message>
        <source>who</source>
        <translation>操作方</translation>
    </message>
    <message>
        <source>counterparty</source>
        <translation>对方</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>History of this payment</source>
        <translation>此支付的历史</translation>
    </message>
    <message>
        <source>Debtor&apos;s recent payments</source>
        <translation>付款方近期的支付</translation>
    </message>
    <message>
        <source>Other attempts and related payments have not been read yet.</source>
        <translation>尚未读取其他尝试和相关支付。</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::InformedBox</name>
    <message>
        <source>Mark customer informed</source>
        <translation>标记已告知客户</translation>
    </message>
    <message>
        <source>records the suggested customer message</source>
        <translation>记录建议的客户答复</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Log this message with your name and the current time</source>
        <translation>将此答复连同您的姓名和当前时间写入日志</translation>
    </message>
    <message>
        <source>%1 gave the customer this message at %2.</source>
        <translation>%1 已于 %2 将此答复告知客户。</translation>
    </message>
    <message>
        <source>%1 informed the customer at %2: &quot;%3&quot;</source>
        <translation>%1 于 %2 告知客户：“%3”</translation>
    </message>
    <message>
        <source>Recording...</source>
        <translation>正在记录…</translation>
    </message>
    <message>
        <source>mark the customer as informed</source>
        <translation>标记已告知客户</translation>
    </message>
    <message>
        <source>Recorded: customer informed.</source>
        <translation>已记录：已告知客户。</translation>
    </message>
    <message>
        <source>Not recorded. %1</source>
        <translation>未记录。%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ManyAction</name>
    <message>
        <source>%1...</source>
        <translation>%1…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::ManyPane</name>
    <message>
        <source>Claim</source>
        <translation>认领</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>结论</translation>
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
        <source>Payments by verdict</source>
        <translation>按结论分组的支付</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>by verdict</source>
        <translation>按结论</translation>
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
        <source>Stop</source>
        <translation>停止</translation>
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
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 of %2 ...</source>
        <translation>%1 / %2…</translation>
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
        <source>Abort at the coordinator</source>
        <translation>由协调者中止</translation>
    </message>
    <message>
        <source>Ask %1 to vote NO</source>
        <translation>要求 %1 投 NO 票</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>%1 can be resolved safely, without forcing.</source>
        <translation>%1 笔可以安全处置，无需强制结果。</translation>
    </message>
    <message>
        <source>1 is skipped; see the table for the reason.</source>
        <translation>跳过 1 笔，原因见表格。</translation>
    </message>
    <message>
        <source>%1 are skipped; see the table for the reasons.</source>
        <translation>跳过 %1 笔，原因见表格。</translation>
    </message>
    <message>
        <source>Claim the selected payments</source>
        <translation>认领已选的支付</translation>
    </message>
    <message>
        <source>Add a note to the selected payments</source>
        <translation>为已选的支付添加备注</translation>
    </message>
    <message>
        <source>Release your claims on the selected payments</source>
        <translation>取消您对已选支付的认领</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Selected payments and their results</source>
        <translation>已选的支付及其结果</translation>
    </message>
    <message>
        <source>press Enter or double-click to open</source>
        <translation>按 Enter 或双击打开</translation>
    </message>
    <message>
        <source>Bulk action progress</source>
        <translation>批量操作进度</translation>
    </message>
    <message>
        <source>Finish the actions in progress and start no more</source>
        <translation>完成进行中的操作，不再开始新的操作</translation>
    </message>
    <message>
        <source>Past states are read-only.</source>
        <translation>历史状态为只读。</translation>
    </message>
    <message>
        <source>Read-only: the cluster is not responding.</source>
        <translation>集群无响应，当前为只读。</translation>
    </message>
    <message>
        <source>Add 1 new payment</source>
        <translation>加入 1 笔新增支付</translation>
    </message>
    <message>
        <source>Add %1 new payments</source>
        <translation>加入 %1 笔新增支付</translation>
    </message>
    <message>
        <source>%1, excluding %2 older</source>
        <comment>amounts, payments</comment>
        <translation>%1（不含较早的 %2 笔）</translation>
    </message>
    <message>
        <source>All have finished. Release them once the customers are informed.</source>
        <translation>全部已结束。告知客户后即可取消认领。</translation>
    </message>
    <message>
        <source>All have finished, but some have a reminder. Claim them, or add a note when they are dealt with.</source>
        <translation>全部已结束，但部分支付有提醒。请认领，或在处理完后添加备注。</translation>
    </message>
    <message>
        <source>All have finished. Other payments are still waiting.</source>
        <translation>全部已结束。仍有其他支付在等待。</translation>
    </message>
    <message>
        <source>All have finished. No action is needed.</source>
        <translation>全部已结束，无需操作。</translation>
    </message>
    <message>
        <source>Payments are waiting for a node. Next step: bring %1 back up.</source>
        <translation>有支付正在等待节点。下一步：恢复 %1。</translation>
    </message>
    <message>
        <source>All can be resolved safely, without forcing.</source>
        <translation>全部可以安全处置，无需强制结果。</translation>
    </message>
    <message>
        <source>All have finished in the meantime.</source>
        <translation>全部支付在此期间已结束。</translation>
    </message>
    <message>
        <source>This action no longer applies to any of them.</source>
        <translation>此操作已不适用于其中任何一笔。</translation>
    </message>
    <message>
        <source>Step 1 of 2 is complete.</source>
        <translation>第 1 步已完成，共 2 步。</translation>
    </message>
    <message>
        <source>Nothing was done: this action no longer applies to any of the payments.</source>
        <translation>未执行：此操作已不适用于任何一笔支付。</translation>
    </message>
    <message>
        <source>The coordinator will decide ABORT for each payment that is still collecting votes. Nothing is forced and no money moves. Finished payments are not affected.</source>
        <translation>协调者将对仍在收集投票的支付决定 ABORT。不会强制结果，也不会发生资金变动。已结束的支付不受影响。</translation>
    </message>
    <message>
        <source>Abort</source>
        <translation>中止</translation>
    </message>
    <message>
        <source>Add note</source>
        <translation>添加备注</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Hand-over note</source>
        <translation>交接备注</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>取消认领</translation>
    </message>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
    </message>
    <message>
        <source>several payments are selected</source>
        <translation>已选择多笔支付</translation>
    </message>
    <message>
        <source>only one payment is selected</source>
        <translation>只选择了一笔支付</translation>
    </message>
    <message>
        <source>a bulk action is in progress</source>
        <translation>批量操作正在进行</translation>
    </message>
    <message>
        <source>you have claimed none of them</source>
        <translation>您没有认领其中任何一笔</translation>
    </message>
    <message>
        <source>Copied the ticket text of the first %1 of %2 payments.</source>
        <translation>已复制前 %1 笔支付的工单文本，共 %2 笔。</translation>
    </message>
    <message>
        <source>Copied the ticket text of %1 payments.</source>
        <translation>已复制 %1 笔支付的工单文本。</translation>
    </message>
    <message>
        <source>Copy ticket text of the selected payments</source>
        <translation>复制已选支付的工单文本</translation>
    </message>
    <message>
        <source>%1 of %2 listed</source>
        <translation>已列出 %1 笔，共 %2 笔</translation>
    </message>
    <message>
        <source>The hand-over note is shown with each payment. If you leave a note and a payment finishes while unclaimed, a reminder becomes due.</source>
        <translation>交接备注会随每笔支付显示。如果填写了备注，且支付在无人认领时结束，将自动产生到期提醒。</translation>
    </message>
    <message>
        <source>Releasing a finished payment clears its reminder, unless you enter a time.</source>
        <translation>对已结束的支付取消认领会清除其提醒，除非您填写提醒时间。</translation>
    </message>
    <message>
        <source>If a customer is waiting for the result, the reminder stays due until they are informed.</source>
        <translation>如果客户仍在等待结果，在告知客户之前提醒将保持到期状态。</translation>
    </message>
    <message>
        <source>The note is recorded under your name on every selected payment (%1). It cannot be removed.</source>
        <translation>备注将以您的名义记录在每笔已选支付上（共 %1 笔），且无法删除。</translation>
    </message>
    <message>
        <source>After this vote, the payments can only be aborted. It cannot be undone. Nothing is forced and no money moves.</source>
        <translation>投票后，这些支付只能中止。此操作无法撤销。不会强制任何结果，也不会转移资金。</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>The forced payments have finished. Close their cases as paid or unpaid.</source>
        <translation>被强制的支付已结束。请按已支付或未支付结案。</translation>
    </message>
    <message>
        <source>The forced payments can be closed once every bank has the decision. Until then, the customers must not pay again.</source>
        <translation>所有银行收到决定后，才能对被强制的支付结案。在此之前，客户不得再次支付。</translation>
    </message>
    <message>
        <source>A bulk action is in progress.</source>
        <translation>批量操作正在进行。</translation>
    </message>
    <message>
        <source>Nothing was done: a bulk action is in progress.</source>
        <translation>未执行任何操作：批量操作正在进行。</translation>
    </message>
    <message>
        <source>it applies to none of the selected payments</source>
        <translation>不适用于任何所选支付</translation>
    </message>
    <message>
        <source>the timeline is pinned to another payment</source>
        <translation>时间线固定在另一笔支付上</translation>
    </message>
    <message>
        <source>Add note...</source>
        <translation>添加备注…</translation>
    </message>
    <message>
        <source>Release...</source>
        <translation>取消认领…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::NoteDialog</name>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>The note is recorded on &lt;b&gt;%1&lt;/b&gt; under the name %2. It cannot be removed.</source>
        <translation>备注将以 %2 的名义记录在 &lt;b&gt;%1&lt;/b&gt; 上，且无法删除。</translation>
    </message>
    <message>
        <source>Customer informed of this</source>
        <translation>已将此内容告知客户</translation>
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
        <source>Add note</source>
        <translation>添加备注</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::PaymentActions</name>
    <message>
        <source>Release for payment...</source>
        <translation>放行并支付…</translation>
    </message>
    <message>
        <source>Reject payment...</source>
        <translation>拒绝支付…</translation>
    </message>
    <message>
        <source>Cancel payment...</source>
        <translation>取消支付…</translation>
    </message>
    <message>
        <source>Mark as fraud...</source>
        <translation>标记为欺诈…</translation>
    </message>
    <message>
        <source>Mark as good...</source>
        <translation>标记为正常…</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>it does not apply to the selected payment</source>
        <translation>不适用于所选支付</translation>
    </message>
    <message>
        <source>You submitted this payment, so another user must review it.</source>
        <translation>这笔支付由你提交，须由其他用户审核。</translation>
    </message>
    <message>
        <source>The payment starts as soon as it is due. The banks still check the funds and limits.</source>
        <translation>支付到期即开始执行。银行仍会检查资金和限额。</translation>
    </message>
    <message>
        <source>A rejection is final, and the risk rules count the payment as fraud.</source>
        <translation>拒绝后不可更改，风控规则会将这笔支付计为欺诈。</translation>
    </message>
    <message>
        <source>The risk rules count the payment as fraud from now on. No money is moved.</source>
        <translation>风控规则今后将这笔支付计为欺诈。不会发生资金变动。</translation>
    </message>
    <message>
        <source>The risk rules no longer count the payment as fraud. No money is moved.</source>
        <translation>风控规则不再将这笔支付计为欺诈。不会发生资金变动。</translation>
    </message>
    <message>
        <source>Release payment</source>
        <translation>放行支付</translation>
    </message>
    <message>
        <source>Reject payment</source>
        <translation>拒绝支付</translation>
    </message>
    <message>
        <source>Mark as fraud</source>
        <translation>标记为欺诈</translation>
    </message>
    <message>
        <source>Mark as good</source>
        <translation>标记为正常</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 from %2 to %3.</source>
        <translation>%2 向 %3 支付 %1。</translation>
    </message>
    <message>
        <source>Your decision applies to the whole standing order (%1).</source>
        <translation>你的决定适用于整个定期支付（%1）。</translation>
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
        <source>Decide later</source>
        <translation>稍后决定</translation>
    </message>
    <message>
        <source>%1 was released.</source>
        <translation>%1 已放行。</translation>
    </message>
    <message>
        <source>%1 was rejected.</source>
        <translation>%1 已被拒绝。</translation>
    </message>
    <message>
        <source>%1 was marked as fraud.</source>
        <translation>%1 已标记为欺诈。</translation>
    </message>
    <message>
        <source>%1 was marked as good.</source>
        <translation>%1 已标记为正常。</translation>
    </message>
    <message>
        <source>review the payment</source>
        <translation>审核支付</translation>
    </message>
    <message>
        <source>A release applies only to this payment of the standing order. A rejection ends the whole order.</source>
        <translation>放行只适用于定期付款中的这一笔。拒绝将终止整个定期付款。</translation>
    </message>
    <message>
        <source>Remark of the submitter: %1</source>
        <translation>提交者的备注：%1</translation>
    </message>
    <message>
        <source>Approve the request...</source>
        <translation>批准请求…</translation>
    </message>
    <message>
        <source>Decline the request...</source>
        <translation>驳回请求…</translation>
    </message>
    <message>
        <source>Request cancellation...</source>
        <translation>申请取消…</translation>
    </message>
    <message>
        <source>Withdraw the request...</source>
        <translation>撤回请求…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::PaymentPage</name>
    <message>
        <source>No payment is selected.</source>
        <translation>未选择支付。</translation>
    </message>
    <message>
        <source>Select one from the list, or press Ctrl+K and enter a reference, the last digits of an IBAN or an amount.</source>
        <translation>请从列表中选择，或按 Ctrl+K 输入参考号、IBAN 末几位或金额。</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>History of this payment</source>
        <translation>此支付的历史</translation>
    </message>
    <message>
        <source>operator actions and notes</source>
        <translation>操作和备注</translation>
    </message>
    <message>
        <source>Copy the customer message</source>
        <translation>复制客户答复</translation>
    </message>
    <message>
        <source>Capture this payment...</source>
        <translation>对此支付请款…</translation>
    </message>
    <message>
        <source>Capture part of this payment...</source>
        <translation>对此支付部分请款…</translation>
    </message>
    <message>
        <source>Release this authorisation...</source>
        <translation>解除此预授权…</translation>
    </message>
    <message>
        <source>Refund this payment...</source>
        <translation>对此支付退款…</translation>
    </message>
    <message>
        <source>Return this payment...</source>
        <translation>对此支付退汇…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::PaymentTabs</name>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>Balances</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>References</source>
        <translation>参考信息</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>Payment details</source>
        <translation>支付详情</translation>
    </message>
    <message>
        <source>Evidence per node</source>
        <translation>各节点的证据</translation>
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
        <source>record on disk</source>
        <translation>落盘记录</translation>
    </message>
    <message>
        <source>meaning</source>
        <translation>含义</translation>
    </message>
    <message>
        <source>as of</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>References of this payment</source>
        <translation>这笔支付的参考信息</translation>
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
        <source>Legs of this payment</source>
        <translation>这笔支付的分录</translation>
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
        <source>posted</source>
        <translation>已入账</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>%1 events</source>
        <translation>%1 个事件</translation>
    </message>
    <message>
        <source>Show all %1 protocol events</source>
        <translation>显示全部 %1 个协议事件</translation>
    </message>
    <message>
        <source>Read the current state of this payment again</source>
        <translation>重新读取这笔支付的当前状态</translation>
    </message>
    <message>
        <source>refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Refreshed: no change.</source>
        <translation>已刷新：没有变化。</translation>
    </message>
    <message>
        <source>Refreshed: the status is now %1.</source>
        <translation>已刷新：当前状态为%1。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::QueueModel</name>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>No longer in this queue. The row is removed when you select another payment</source>
        <translation>已不在此队列中，选择其他支付后将移除</translation>
    </message>
    <message>
        <source>reminder: inform the customer</source>
        <translation>提醒：告知客户</translation>
    </message>
    <message>
        <source>reminder: %1</source>
        <translation>提醒：%1</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>now</source>
        <comment>a reminder is due</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>Near matches cannot be selected together. Open the right payment, or correct the search.</source>
        <translation>近似结果不能批量选择。请打开正确的支付，或修改搜索内容。</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>due %1</source>
        <translation>到期 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::QueuesPane</name>
    <message>
        <source>Stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>Every decision has been delivered.</source>
        <translation>所有决定均已送达。</translation>
    </message>
    <message>
        <source>No forced outcome contradicts a decision.</source>
        <translation>没有与决定相反的强制结果。</translation>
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
        <translation>未认领</translation>
    </message>
    <message>
        <source>nothing is stuck</source>
        <translation>没有滞留的支付</translation>
    </message>
    <message>
        <source>Search payments</source>
        <translation>搜索支付</translation>
    </message>
    <message>
        <source>Select all payments in the list</source>
        <translation>选择列表中的全部支付</translation>
    </message>
    <message>
        <source>Select all payments in the list, including those not loaded yet. Shift-click or Ctrl-click to select some</source>
        <translation>选择列表中的全部支付，包括尚未加载的。按住 Shift 或 Ctrl 单击可选择部分支付</translation>
    </message>
    <message>
        <source>Payments in the queue</source>
        <translation>队列中的支付</translation>
    </message>
    <message>
        <source>Copied %1 of %2 selected payments: the others are not in the list.</source>
        <translation>已复制 %2 笔已选支付中的 %1 笔，其余不在列表中。</translation>
    </message>
    <message>
        <source>Filter the queue by owner</source>
        <translation>按认领人筛选队列</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>No payments are waiting on this cause any more.</source>
        <translation>已没有支付因此原因而等待。</translation>
    </message>
    <message>
        <source>No results yet. %1</source>
        <translation>暂无结果。%1</translation>
    </message>
    <message>
        <source>No results. %1</source>
        <translation>没有结果。%1</translation>
    </message>
    <message>
        <source>This queue was empty.</source>
        <translation>当时此队列为空。</translation>
    </message>
    <message>
        <source>None of your claimed payments needs attention.</source>
        <translation>您没有待处理的已认领支付。</translation>
    </message>
    <message>
        <source>All payments in this queue are claimed.</source>
        <translation>此队列中的支付均已被认领。</translation>
    </message>
    <message>
        <source>No payment is waiting for a lock.</source>
        <translation>没有支付在等待锁。</translation>
    </message>
    <message>
        <source>No forced outcomes to review.</source>
        <translation>没有待核对的强制结果。</translation>
    </message>
    <message>
        <source>No open payment is overdue.</source>
        <translation>没有逾期的支付。</translation>
    </message>
    <message>
        <source>No reminders are due.</source>
        <translation>没有到期的提醒。</translation>
    </message>
    <message>
        <source>No approval requests.</source>
        <translation>没有审批请求。</translation>
    </message>
    <message>
        <source>You are not watching any payments. To add one, click &quot;Notify me&quot; in its advice.</source>
        <translation>您没有关注任何支付。在支付的建议中点击“通知我”即可关注。</translation>
    </message>
    <message>
        <source>1 has heuristic damage.</source>
        <translation>1 笔存在启发式不一致。</translation>
    </message>
    <message>
        <source>%1 have heuristic damage.</source>
        <translation>%1 笔存在启发式不一致。</translation>
    </message>
    <message>
        <source>1 has a forced outcome to review.</source>
        <translation>1 笔有待核对的强制结果。</translation>
    </message>
    <message>
        <source>%1 have a forced outcome to review.</source>
        <translation>%1 笔有待核对的强制结果。</translation>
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
        <source>Selecting all matches...</source>
        <translation>正在选择所有匹配项…</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>No payments are held for review.</source>
        <translation>没有待审核的支付。</translation>
    </message>
    <message>
        <source>No payment is stuck.</source>
        <translation>没有滞留的支付。</translation>
    </message>
    <message>
        <source>Near matches</source>
        <translation>近似结果</translation>
    </message>
    <message>
        <source>Check the name and the amount with the customer.</source>
        <translation>请与客户核对姓名和金额。</translation>
    </message>
    <message>
        <source>Name, amount or reference</source>
        <translation>姓名、金额或参考号</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>全选</translation>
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
        <source>%1 as of %2</source>
        <translation>%1（截至 %2）</translation>
    </message>
    <message>
        <source>near matches are not exported; correct the search first</source>
        <translation>近似结果不会导出；请先修正搜索条件</translation>
    </message>
    <message>
        <source>Export all matching payments as CSV</source>
        <translation>将所有匹配的支付导出为 CSV</translation>
    </message>
    <message>
        <source>Showing %1 of %2. &quot;Select all&quot; includes the others.</source>
        <translation>显示 %1 笔，共 %2 笔。“全选”包含其余各笔。</translation>
    </message>
    <message>
        <source>Decided, not delivered</source>
        <translation>已决定，未送达</translation>
    </message>
    <message>
        <source>Waiting for a lock</source>
        <translation>等待锁</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>已逾期</translation>
    </message>
    <message>
        <source>Awaiting approval</source>
        <translation>待审批</translation>
    </message>
    <message>
        <source>Held for review</source>
        <translation>待审核</translation>
    </message>
    <message>
        <source>Forced, to review</source>
        <translation>已强制处理，待核对</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>启发式不一致</translation>
    </message>
    <message>
        <source>Reminders due</source>
        <translation>提醒到期</translation>
    </message>
    <message>
        <source>Watched by me</source>
        <translation>我关注的</translation>
    </message>
    <message>
        <source>Other queues</source>
        <translation>其他队列</translation>
    </message>
    <message>
        <source>%1, and 1 that has left</source>
        <translation>%1，另有 1 笔已离开队列</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::RefuseDialog</name>
    <message>
        <source>Ask %1 to vote NO</source>
        <translation>要求 %1 投 NO 票</translation>
    </message>
    <message>
        <source>With a NO vote, %1 can only abort. Nothing is forced and no money moves.</source>
        <translation>投 NO 后，%1 只能中止。不会强制任何结果，也不会发生资金变动。</translation>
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
        <source>Vote NO</source>
        <translation>投 NO</translation>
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
        <source>If %1 decided ABORT: %2.</source>
        <translation>如果 %1 决定了 ABORT：%2。</translation>
    </message>
    <message>
        <source>the cluster owner</source>
        <translation>集群所有者</translation>
    </message>
    <message>
        <source>you, after switching user in the top bar</source>
        <translation>您本人（在顶栏切换用户后）</translation>
    </message>
    <message>
        <source>the cluster owner, acting as another user</source>
        <translation>集群所有者（以其他用户身份）</translation>
    </message>
    <message>
        <source>none (no user has the approve permission)</source>
        <translation>无（没有用户具有审批权限）</translation>
    </message>
    <message>
        <source>Approve...</source>
        <translation>批准…</translation>
    </message>
    <message>
        <source>Decline...</source>
        <translation>驳回…</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>理由：%1</translation>
    </message>
    <message>
        <source>Amounts above %1 require four-eyes approval.</source>
        <translation>金额超过 %1 需要双人审批。</translation>
    </message>
    <message>
        <source>Expires if this evidence changes: %1</source>
        <translation>以下证据变化时过期：%1</translation>
    </message>
    <message>
        <source>Evidence at the time: %1</source>
        <translation>当时的证据：%1</translation>
    </message>
    <message>
        <source>You requested approval to %1.</source>
        <translation>您已申请%1，等待审批。</translation>
    </message>
    <message>
        <source>%1 requests approval to %2.</source>
        <translation>%1 申请%2。</translation>
    </message>
    <message>
        <source>%1 withdrew the request to %2.</source>
        <translation>%1 已撤回审批请求：%2。</translation>
    </message>
    <message>
        <source>%1 declined the request to %2: %3</source>
        <translation>%1 驳回了“%2”的审批请求：%3</translation>
    </message>
    <message>
        <source>%1&apos;s request to %2 expired and was not carried out. Changed at %3: %4</source>
        <translation>%1 的“%2”审批请求已过期，未执行。%3 发生的变化：%4</translation>
    </message>
    <message>
        <source>You cannot approve your own request. Approvers: %1.</source>
        <translation>不能批准自己的请求。审批人：%1。</translation>
    </message>
    <message>
        <source>it has no pending approval request</source>
        <translation>没有待处理的审批请求</translation>
    </message>
    <message>
        <source>you cannot approve your own request</source>
        <translation>不能批准自己的请求</translation>
    </message>
    <message>
        <source>Withdraw...</source>
        <translation>撤回…</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Ticket: %1</source>
        <translation>工单：%1</translation>
    </message>
    <message>
        <source>Forgetting books nothing, and the branch can then no longer be compensated.</source>
        <translation>清除不会记账，之后该分支将无法再补偿。</translation>
    </message>
    <message>
        <source>forget the forced outcome</source>
        <translation>清除强制结果</translation>
    </message>
    <message>
        <source>forget the forced outcome at %1</source>
        <translation>清除 %1 上的强制结果</translation>
    </message>
    <message>
        <source>Heuristic damage: %1.</source>
        <translation>启发式不一致：%1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::RequestList</name>
    <message>
        <source>Support requests</source>
        <translation>客服请求</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>申请时间</translation>
    </message>
    <message>
        <source>by</source>
        <translation>申请人</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Show payment</source>
        <translation>查看支付</translation>
    </message>
    <message>
        <source>Decline...</source>
        <translation>驳回…</translation>
    </message>
    <message>
        <source>Approve...</source>
        <translation>批准…</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>No request is open.</source>
        <translation>没有待处理的请求。</translation>
    </message>
    <message>
        <source>no request is selected</source>
        <translation>未选择请求</translation>
    </message>
    <message>
        <source>Withdraw...</source>
        <translation>撤回…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::SearchSummary</name>
    <message>
        <source>Open the account %1 at %2</source>
        <translation>打开 %2 的账户 %1</translation>
    </message>
    <message>
        <source>Showing %1 of %2 accounts.</source>
        <translation>显示 %1 个账户，共 %2 个。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::WaitingPane</name>
    <message>
        <source>Waiting for its locks</source>
        <translation>被其阻塞的支付</translation>
    </message>
    <message>
        <source>Payments waiting for this payment&apos;s locks</source>
        <translation>正在等待这笔支付释放锁的支付</translation>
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
    <name>indoubt::console::desk::WhatIfPane</name>
    <message>
        <source>posted balance</source>
        <translation>已入账余额</translation>
    </message>
    <message>
        <source>posted balance, %1</source>
        <translation>已入账余额（%1）</translation>
    </message>
    <message>
        <source>then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>now</source>
        <comment>a balance</comment>
        <translation>现在</translation>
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
        <source>if %1 decided ABORT</source>
        <translation>如果 %1 决定 ABORT</translation>
    </message>
    <message>
        <source>The preview is incomplete: some accounts of this payment are unknown.</source>
        <translation>预览不完整：这笔支付的部分账户未知。</translation>
    </message>
    <message>
        <source>The payment cannot commit: one of its accounts is in a different currency.</source>
        <translation>支付无法提交：其中一个账户的币种不同。</translation>
    </message>
    <message>
        <source>The outcome is known. These are the balances once every branch has applied it.</source>
        <translation>结果已确定。以上是所有分支执行后的余额。</translation>
    </message>
    <message>
        <source>The branches stay consistent in either case.</source>
        <translation>无论哪种情况，各分支都保持一致。</translation>
    </message>
    <message>
        <source>Waiting is safe: the branches stay consistent whatever %1 decided.</source>
        <translation>等待是安全的：无论 %1 如何决定，各分支都保持一致。</translation>
    </message>
    <message>
        <source>Waiting adds no risk. If %1 decided %2, the outcome already forced contradicts it.</source>
        <translation>等待不会增加风险。如果 %1 决定了 %2，已强制的结果将与之相反。</translation>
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
        <source>If %1 decided COMMIT, %2.</source>
        <translation>如果 %1 决定了 COMMIT，%2。</translation>
    </message>
    <message>
        <source>If %1 decided ABORT, %2.</source>
        <translation>如果 %1 决定了 ABORT，%2。</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>结果预览</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>回滚</translation>
    </message>
    <message>
        <source>Commit</source>
        <translation>提交</translation>
    </message>
    <message>
        <source>Balances after each decision</source>
        <translation>各种决定之后的余额</translation>
    </message>
    <message>
        <source>Action to preview</source>
        <translation>要预览的操作</translation>
    </message>
    <message>
        <source>Bank at which the outcome would be forced</source>
        <translation>要强制结果的银行</translation>
    </message>
    <message>
        <source>preview only</source>
        <translation>不执行任何操作</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>在 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::desk::WholeDialog</name>
    <message>
        <source>Commit at all banks</source>
        <translation>在所有银行提交</translation>
    </message>
    <message>
        <source>Roll back at all banks</source>
        <translation>在所有银行回滚</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>effect</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>Banks of this payment</source>
        <translation>这笔支付涉及的银行</translation>
    </message>
    <message>
        <source>If the decision is COMMIT</source>
        <translation>如果决定是 COMMIT</translation>
    </message>
    <message>
        <source>If the decision is ABORT</source>
        <translation>如果决定是 ABORT</translation>
    </message>
    <message>
        <source>every bank agrees with it</source>
        <translation>所有银行都与之一致</translation>
    </message>
    <message>
        <source>heuristic damage of %1 is recorded under your name</source>
        <translation>将以你的名义记录 %1 的启发式不一致</translation>
    </message>
    <message>
        <source>What the customer was told</source>
        <translation>已告知客户的内容</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>继续等待</translation>
    </message>
    <message>
        <source>Commit payment</source>
        <translation>提交支付</translation>
    </message>
    <message>
        <source>Roll back payment</source>
        <translation>回滚支付</translation>
    </message>
    <message>
        <source>%1 is debited</source>
        <translation>%1 已扣款</translation>
    </message>
    <message>
        <source>the hold of %1 is released</source>
        <translation>解除 %1 的冻结</translation>
    </message>
    <message>
        <source>%1 is credited</source>
        <translation>%1 已入账</translation>
    </message>
    <message>
        <source>%1 is not credited</source>
        <translation>%1 未入账</translation>
    </message>
    <message>
        <source>result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Checking whether approval is required...</source>
        <translation>正在检查是否需要审批…</translation>
    </message>
    <message>
        <source>Amounts above %1 require four-eyes approval. Approvers: %2.</source>
        <translation>金额超过 %1 需要双人审批。审批人：%2。</translation>
    </message>
    <message>
        <source>Request COMMIT</source>
        <translation>申请强制 COMMIT</translation>
    </message>
    <message>
        <source>Request ROLLBACK</source>
        <translation>申请强制 ROLLBACK</translation>
    </message>
    <message>
        <source>This is no longer possible: %1.</source>
        <translation>现已无法执行：%1。</translation>
    </message>
    <message>
        <source>The evidence has changed. Close this dialog and read the new advice.</source>
        <translation>证据已变化。请关闭此对话框并查看新的建议。</translation>
    </message>
    <message>
        <source>Requesting approval...</source>
        <translation>正在提交审批请求…</translation>
    </message>
    <message>
        <source>Resolving the branches...</source>
        <translation>正在处置各分支…</translation>
    </message>
    <message>
        <source>The result is unknown; check the payment. %1</source>
        <translation>结果未知；请查看这笔支付。%1</translation>
    </message>
    <message>
        <source>Approval requested for %1; nothing has been forced yet.</source>
        <translation>已为 %1 申请审批；尚未强制任何结果。</translation>
    </message>
    <message>
        <source>Stopped: %1.</source>
        <translation>已停止：%1。</translation>
    </message>
    <message>
        <source>Not finished. The intent is logged, and the cluster completes it unless the evidence changes.</source>
        <translation>尚未完成。操作意图已写入日志；只要证据不变，集群就会继续完成。</translation>
    </message>
    <message>
        <source>Done. The decision is still unknown, so the customer must not pay again yet.</source>
        <translation>已完成。决定仍然未知，因此客户暂时不能再次支付。</translation>
    </message>
    <message>
        <source>Done. Nothing was forced.</source>
        <translation>已完成。未强制任何结果。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Close as paid</source>
        <translation>按已支付结案</translation>
    </message>
    <message>
        <source>Close as unpaid</source>
        <translation>按未支付结案</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>no change</source>
        <translation>无变化</translation>
    </message>
    <message>
        <source>Request approval</source>
        <translation>请求审批</translation>
    </message>
    <message>
        <source>Approval requested for %1; the case is still open.</source>
        <translation>已为 %1 请求审批；尚未结案。</translation>
    </message>
    <message>
        <source>Done. The case is closed.</source>
        <translation>完成。已结案。</translation>
    </message>
    <message>
        <source>No new attempt can be paid.</source>
        <translation>新的尝试不会再被支付。</translation>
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
        <translation>消息</translation>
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
        <source>%1 suspended</source>
        <translation>%1 挂起</translation>
    </message>
    <message>
        <source>Daemon stopped</source>
        <translation>守护进程停止</translation>
    </message>
    <message>
        <source>Daemon failed</source>
        <translation>守护进程异常终止</translation>
    </message>
    <message>
        <source>%1 up again</source>
        <translation>%1 已恢复</translation>
    </message>
    <message>
        <source>Unknown: connection lost.</source>
        <translation>未知：连接已断开。</translation>
    </message>
    <message>
        <source>Loading events...</source>
        <translation>正在加载事件…</translation>
    </message>
    <message>
        <source>The cluster is not responding.</source>
        <translation>集群无响应。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::InvariantsBadge</name>
    <message>
        <source>Invariants not checked</source>
        <translation>未检查不变量</translation>
    </message>
    <message>
        <source>1 check applies</source>
        <translation>1 项检查适用</translation>
    </message>
    <message>
        <source>%1 checks apply</source>
        <translation>%1 项检查适用</translation>
    </message>
    <message>
        <source>%1 of them partly traced</source>
        <translation>其中 %1 项仅部分跟踪</translation>
    </message>
    <message>
        <source>%1 more not traced</source>
        <translation>另有 %1 项未跟踪</translation>
    </message>
    <message>
        <source>No violations (%1)</source>
        <translation>无违反项（%1）</translation>
    </message>
    <message>
        <source>Violated: %1</source>
        <translation>违反：%1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>Click to show the event that violated it.</source>
        <translation>点击查看违反该不变量的事件。</translation>
    </message>
    <message>
        <source>Click to list all invariants.</source>
        <translation>点击查看全部不变量。</translation>
    </message>
    <message>
        <source>Invariant violated: %1. %2</source>
        <translation>违反不变量：%1。%2</translation>
    </message>
    <message>
        <source>No violations</source>
        <translation>无违反项</translation>
    </message>
    <message>
        <source>(1 check applies)</source>
        <translation>（1 项检查适用）</translation>
    </message>
    <message>
        <source>(%1 checks apply)</source>
        <translation>（%1 项检查适用）</translation>
    </message>
    <message>
        <source>Exception: %1.</source>
        <translation>例外：%1。</translation>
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
        <source>passed, except: %1</source>
        <translation>通过，例外：%1</translation>
    </message>
    <message>
        <source>not applicable</source>
        <translation>不适用</translation>
    </message>
    <message>
        <source>passed %1 times, %2</source>
        <translation>通过 %1 次，%2</translation>
    </message>
    <message>
        <source>passed once</source>
        <translation>通过 1 次</translation>
    </message>
    <message>
        <source>passed %1 times</source>
        <translation>通过 %1 次</translation>
    </message>
    <message>
        <source>VIOLATED: %1</source>
        <translation>违反：%1</translation>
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
        <source>requirement</source>
        <translation>要求</translation>
    </message>
    <message>
        <source>result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Invariants and their results</source>
        <translation>不变量及检查结果</translation>
    </message>
    <message>
        <source>Violated: %1</source>
        <translation>违反：%1</translation>
    </message>
    <message>
        <source>Based on this console&apos;s events for 1 payment.</source>
        <translation>依据本控制台收到的 1 笔支付的事件。</translation>
    </message>
    <message>
        <source>Based on this console&apos;s events for %1 payments.</source>
        <translation>依据本控制台收到的 %1 笔支付的事件。</translation>
    </message>
    <message>
        <source>%1 more were skipped because of high load.</source>
        <translation>因负载过高，另有 %1 笔未检查。</translation>
    </message>
    <message>
        <source>Not applicable: no event could have violated it. Not traced: the messages needed to check it were not sampled.</source>
        <translation>不适用：没有可能违反它的事件。未跟踪：检查所需的消息未被采样。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::JobDialog</name>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>%1 %2 records</source>
        <translation>%1 %2 条记录</translation>
    </message>
    <message>
        <source>Cancelling...</source>
        <translation>正在取消…</translation>
    </message>
    <message>
        <source>Browse...</source>
        <translation>浏览…</translation>
    </message>
    <message>
        <source>Browse: %1</source>
        <translation>浏览：%1</translation>
    </message>
    <message>
        <source>Cancelled.</source>
        <translation>已取消。</translation>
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
        <source>The cluster is not responding.</source>
        <translation>集群无响应。</translation>
    </message>
    <message>
        <source>The list is out of date. %1</source>
        <translation>列表未能更新。%1</translation>
    </message>
    <message>
        <source>The cluster is slow to answer.</source>
        <translation>集群响应缓慢。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::PaymentSearch</name>
    <message>
        <source>&quot;%1&quot;</source>
        <comment>a typed word</comment>
        <translation>“%1”</translation>
    </message>
    <message>
        <source>Ignored: %1.</source>
        <translation>已忽略：%1。</translation>
    </message>
    <message>
        <source>Approximate: %1.</source>
        <translation>近似匹配：%1。</translation>
    </message>
    <message>
        <source>No exact match.</source>
        <translation>没有完全匹配的结果。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; means %2 to %3.</source>
        <translation>“%1”指 %2 至 %3。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::RequestReader</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::Session</name>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>approve</source>
        <translation>审批</translation>
    </message>
    <message>
        <source>resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>submit</source>
        <translation>发起</translation>
    </message>
    <message>
        <source>accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>administer</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>Permission denied: the %1 permission is required; the cluster owner can grant it</source>
        <translation>权限不足：需要%1权限，可由集群所有者授予</translation>
    </message>
    <message>
        <source>Permission denied: the %1 or the act permission is required; the cluster owner can grant it</source>
        <translation>权限不足：需要%1或操作权限，可由集群所有者授予</translation>
    </message>
    <message>
        <source>Permission denied: the %1 permission is required; %2 and the cluster owner have it</source>
        <translation>权限不足：需要%1权限，%2 和集群所有者拥有该权限</translation>
    </message>
    <message>
        <source>Permission denied: the %1 or the act permission is required; %2 and the cluster owner have it</source>
        <translation>权限不足：需要%1或操作权限，%2 和集群所有者拥有该权限</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::TabbedPlace</name>
    <message>
        <source>Tabs of %1</source>
        <translation>%1的标签页</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
</context>
<context>
    <name>indoubt::console::feed::Traffic</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>not available in production</source>
        <translation>生产环境中不可用</translation>
    </message>
    <message>
        <source>traffic is already running</source>
        <translation>已在生成流量</translation>
    </message>
    <message>
        <source>no traffic is running</source>
        <translation>未在生成流量</translation>
    </message>
    <message>
        <source>Generate traffic</source>
        <translation>生成流量</translation>
    </message>
    <message>
        <source>20 payments per second</source>
        <translation>每秒 20 笔支付</translation>
    </message>
    <message>
        <source>Generate 2,000 payments</source>
        <translation>生成 2,000 笔支付</translation>
    </message>
    <message>
        <source>40 payments per second</source>
        <translation>每秒 40 笔支付</translation>
    </message>
    <message>
        <source>Stop traffic</source>
        <translation>停止流量</translation>
    </message>
    <message>
        <source>Double the traffic rate</source>
        <translation>流量速率加倍</translation>
    </message>
    <message>
        <source>Halve the traffic rate</source>
        <translation>流量速率减半</translation>
    </message>
    <message>
        <source>Traffic: %1. See Watch for the cause.</source>
        <translation>流量：%1。请在监控中查看原因。</translation>
    </message>
    <message>
        <source>Traffic: %1</source>
        <translation>流量：%1</translation>
    </message>
    <message>
        <source>Traffic finished: %1 paid, %2 failed.</source>
        <translation>流量已结束：%1 笔已支付，%2 笔失败。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FilePage</name>
    <message>
        <source>the column mapping is being edited</source>
        <translation>正在编辑列映射</translation>
    </message>
    <message>
        <source>Sheet %1</source>
        <translation>工作表 %1</translation>
    </message>
    <message>
        <source>Cancel mapping</source>
        <translation>取消映射</translation>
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
        <source>Close this file</source>
        <translation>关闭此文件</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Save the status report...</source>
        <translation>保存状态报告…</translation>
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
        <source>no file is being paid</source>
        <translation>没有正在支付的文件</translation>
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
        <source>1 payment</source>
        <translation>1 笔支付</translation>
    </message>
    <message>
        <source>%1 payments</source>
        <translation>%1 笔支付</translation>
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
        <source>Choose another file...</source>
        <translation>选择另一个文件…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>The status report was saved to %1.</source>
        <translation>状态报告已保存到 %1。</translation>
    </message>
    <message>
        <source>Open another file...</source>
        <translation>打开其他文件…</translation>
    </message>
    <message>
        <source>Payments in the file</source>
        <translation>文件中的支付</translation>
    </message>
    <message>
        <source>Payments processed</source>
        <translation>已处理的支付</translation>
    </message>
    <message>
        <source>Payments in progress will finish. The others will not be submitted.</source>
        <translation>进行中的支付会继续完成，其余的不再发起。</translation>
    </message>
    <message>
        <source>Checks each row again. No payment is made twice.</source>
        <translation>重新检查每一行，不会重复支付。</translation>
    </message>
    <message>
        <source>same as the Pay button</source>
        <translation>等同于“支付”按钮</translation>
    </message>
    <message>
        <source>payments in progress will finish</source>
        <translation>进行中的支付会继续完成</translation>
    </message>
    <message>
        <source>no status report is available yet</source>
        <translation>暂无状态报告</translation>
    </message>
    <message>
        <source>the file is being paid</source>
        <translation>正在支付该文件</translation>
    </message>
    <message>
        <source>the file has no payments left to submit</source>
        <translation>文件中没有待发起的支付</translation>
    </message>
    <message>
        <source>1 more file queued</source>
        <translation>另有 1 个文件排队</translation>
    </message>
    <message>
        <source>%1 more files queued</source>
        <translation>另有 %1 个文件排队</translation>
    </message>
    <message>
        <source>Checking for earlier payments</source>
        <translation>正在检查已有的支付</translation>
    </message>
    <message>
        <source>This check makes no payments.</source>
        <translation>此检查不会发起支付。</translation>
    </message>
    <message>
        <source>Cannot import &quot;%1&quot;. No payments were made.</source>
        <translation>无法导入“%1”，未发起任何支付。</translation>
    </message>
    <message>
        <source>The check for earlier payments failed. No payments were made.</source>
        <translation>检查已有支付失败，未发起任何支付。</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>The same applies to 1 more account.</source>
        <translation>另有 1 个账户资金不足。</translation>
    </message>
    <message>
        <source>The same applies to %1 more accounts.</source>
        <translation>另有 %1 个账户资金不足。</translation>
    </message>
    <message>
        <source>Finished. Every row has a result.</source>
        <translation>已完成，每一行均有结果。</translation>
    </message>
    <message>
        <source>Checking for payments made in the meantime</source>
        <translation>正在检查此期间新增的支付</translation>
    </message>
    <message>
        <source>%1; finishing payments in progress</source>
        <translation>%1；正在完成进行中的支付</translation>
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
        <source>.</source>
        <comment>ends a sentence</comment>
        <translation>。</translation>
    </message>
    <message>
        <source>Next file</source>
        <translation>下一个文件</translation>
    </message>
    <message>
        <source>%1...</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>Pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>Ask again</source>
        <translation>重新询问</translation>
    </message>
    <message>
        <source>Rows whose payee differs from the holder of the account: %1</source>
        <translation>收款方与账户户名不一致的行：%1</translation>
    </message>
    <message>
        <source>%1 has %2, but this file debits %3. Payments that exceed the funds will fail.</source>
        <translation>%1 有 %2，但此文件要扣款 %3。超出余额的支付将失败。</translation>
    </message>
    <message>
        <source>The payments in the preview will be submitted. Once paid, a payment cannot be cancelled.</source>
        <translation>将发起预览中的支付。支付完成后无法取消。</translation>
    </message>
    <message>
        <source>Map columns</source>
        <translation>映射列</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>重新检查</translation>
    </message>
    <message>
        <source>Pay the open payment file...</source>
        <translation>支付已打开的支付文件…</translation>
    </message>
    <message>
        <source>Save the status report of the payment file...</source>
        <translation>保存支付文件的状态报告…</translation>
    </message>
    <message>
        <source>Import a pain.001, CSV or Excel file, or drop it on the window. You see a preview before anything is paid.</source>
        <translation>导入 pain.001、CSV 或 Excel 文件，或将其拖放到窗口中。付款前会先显示预览。</translation>
    </message>
    <message>
        <source>Import file...</source>
        <translation>导入文件…</translation>
    </message>
    <message>
        <source>Discards your answers for this layout, and asks about every unused column and title.</source>
        <translation>丢弃您对此版式的回答，并逐一询问未使用的列和标题。</translation>
    </message>
    <message>
        <source>Rows that this file marks as not to be paid, but that are still scheduled: %1. Open each one to cancel it.</source>
        <translation>此文件标记为不支付、但仍处于预约状态的行：%1。请逐一打开并取消。</translation>
    </message>
    <message>
        <source>%1 more notes are not shown.</source>
        <translation>另有 %1 条说明未显示。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileQuestion</name>
    <message>
        <source>Use this account</source>
        <translation>使用此账户</translation>
    </message>
    <message>
        <source>Debtor account</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>Which account pays?</source>
        <translation>从哪个账户付款？</translation>
    </message>
    <message>
        <source>The file does not name a debtor account. Select one, or type its number.</source>
        <translation>文件未指定付款账户。请选择账户或输入账号。</translation>
    </message>
    <message>
        <source>Which date is %1?</source>
        <translation>%1 表示哪个日期？</translation>
    </message>
    <message>
        <source>Which amount is %1?</source>
        <translation>%1 表示多少金额？</translation>
    </message>
    <message>
        <source>Column &quot;%1&quot;. </source>
        <translation>“%1”列。</translation>
    </message>
    <message>
        <source>The date format is ambiguous in every row of the file. Your answer applies to all rows.</source>
        <translation>无法根据文件内容确定日期格式。您的选择将应用于所有行。</translation>
    </message>
    <message>
        <source>The number format is ambiguous in every row of the file. Your answer applies to all rows.</source>
        <translation>无法根据文件内容确定数字格式。您的选择将应用于所有行。</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>编码</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>请选择…</translation>
    </message>
    <message>
        <source>Use this encoding</source>
        <translation>使用此编码</translation>
    </message>
    <message>
        <source>Which text is correct?</source>
        <translation>哪段文字是正确的？</translation>
    </message>
    <message>
        <source>The file is not in Unicode. Choose the encoding that shows its text correctly. Your answer is kept for files with the same columns.</source>
        <translation>该文件不是 Unicode 编码。请选择能正确显示其文字的编码。列相同的文件将沿用您的回答。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileRows</name>
    <message>
        <source>cancelled by %1: %2</source>
        <translation>已由 %1 取消：%2</translation>
    </message>
    <message>
        <source>%1, scheduled for %2</source>
        <translation>%1，预约于 %2 执行</translation>
    </message>
    <message>
        <source>%1, cancelled on %2</source>
        <translation>%1，已于 %2 取消</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>line</source>
        <translation>行号</translation>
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
        <source>creditor account</source>
        <translation>收款方账户</translation>
    </message>
    <message>
        <source>execution date</source>
        <translation>执行日期</translation>
    </message>
    <message>
        <source>details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>earlier payment</source>
        <translation>此前的支付</translation>
    </message>
    <message>
        <source>name check</source>
        <translation>户名核对</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::FileRun</name>
    <message>
        <source>read %1</source>
        <translation>读取 %1</translation>
    </message>
    <message>
        <source>check %1</source>
        <translation>检查 %1</translation>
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
    <name>indoubt::console::imports::IgnoredEditor</name>
    <message>
        <source>The import does not use these parts of the file. Your answers are kept for files with the same columns.</source>
        <translation>导入不会使用文件中的以下内容。你的回答会保留，并用于列相同的文件。</translation>
    </message>
    <message>
        <source>Preview payments</source>
        <translation>预览支付</translation>
    </message>
    <message>
        <source>Does any of this change what is paid?</source>
        <translation>以下内容是否影响付款？</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>请选择…</translation>
    </message>
    <message>
        <source>Pay only the ticked values</source>
        <translation>只支付勾选的值</translation>
    </message>
    <message>
        <source>Use as the amount</source>
        <translation>用作金额</translation>
    </message>
    <message>
        <source>Minor units (1250 = 12.50)</source>
        <translation>最小单位（1250 = 12.50）</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>（空）</translation>
    </message>
    <message>
        <source>(a date)</source>
        <translation>（日期）</translation>
    </message>
    <message>
        <source>(a past date)</source>
        <translation>（过去的日期）</translation>
    </message>
    <message>
        <source>Title: %1</source>
        <translation>标题：%1</translation>
    </message>
    <message>
        <source>Column: %1</source>
        <translation>列：%1</translation>
    </message>
    <message>
        <source>and more</source>
        <translation>等</translation>
    </message>
    <message>
        <source>Choose what to do with &quot;%1&quot;.</source>
        <translation>请选择如何处理“%1”。</translation>
    </message>
    <message>
        <source>Only one column can be the amount.</source>
        <translation>只能有一列作为金额。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::MappingEditor</name>
    <message>
        <source>Creditor account</source>
        <translation>收款账户</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Creditor name</source>
        <translation>收款方名称</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>Execution date</source>
        <translation>执行日期</translation>
    </message>
    <message>
        <source>End-to-end id</source>
        <translation>端到端标识</translation>
    </message>
    <message>
        <source>Creditor BIC</source>
        <translation>收款方 BIC</translation>
    </message>
    <message>
        <source>Debtor account</source>
        <translation>付款账户</translation>
    </message>
    <message>
        <source>Debtor name</source>
        <translation>付款方名称</translation>
    </message>
    <message>
        <source>Debtor BIC</source>
        <translation>付款方 BIC</translation>
    </message>
    <message>
        <source>Instruction id</source>
        <translation>指令标识</translation>
    </message>
    <message>
        <source>Message id</source>
        <translation>报文标识</translation>
    </message>
    <message>
        <source>Payment information id</source>
        <translation>付款信息标识</translation>
    </message>
    <message>
        <source>Charge bearer</source>
        <translation>费用承担方</translation>
    </message>
    <message>
        <source>Not mapped</source>
        <translation>未映射</translation>
    </message>
    <message>
        <source>Ignore</source>
        <translation>忽略</translation>
    </message>
    <message>
        <source>%1 (recognised)</source>
        <translation>%1（已识别）</translation>
    </message>
    <message>
        <source>Sheet</source>
        <translation>工作表</translation>
    </message>
    <message>
        <source>Header</source>
        <translation>表头</translation>
    </message>
    <message>
        <source>Amounts</source>
        <translation>金额单位</translation>
    </message>
    <message>
        <source>Choose...</source>
        <translation>请选择…</translation>
    </message>
    <message>
        <source>Major units (12.50)</source>
        <translation>主单位（12.50）</translation>
    </message>
    <message>
        <source>Minor units (1250 = 12.50)</source>
        <translation>最小单位（1250 = 12.50）</translation>
    </message>
    <message>
        <source>from the file</source>
        <translation>取自文件</translation>
    </message>
    <message>
        <source>Load mapping...</source>
        <translation>加载映射…</translation>
    </message>
    <message>
        <source>Save mapping...</source>
        <translation>保存映射…</translation>
    </message>
    <message>
        <source>Preview payments</source>
        <translation>预览支付</translation>
    </message>
    <message>
        <source>Choose the sheet that contains the payments.</source>
        <translation>请选择包含支付的工作表。</translation>
    </message>
    <message>
        <source>Choose what each column contains. The creditor account and the amount are required.</source>
        <translation>请选择每一列对应的字段。收款账户和金额为必选项。</translation>
    </message>
    <message>
        <source>None: the first line is a payment</source>
        <translation>无表头：第一行即为支付</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>列</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Line %1</source>
        <translation>第 %1 行</translation>
    </message>
    <message>
        <source>Field of column %1</source>
        <translation>第 %1 列的字段</translation>
    </message>
    <message>
        <source>Choose the header line, or none.</source>
        <translation>请选择表头所在行，或选择无表头。</translation>
    </message>
    <message>
        <source>Choose the unit of the amounts.</source>
        <translation>请选择金额单位。</translation>
    </message>
    <message>
        <source>Load a column mapping</source>
        <translation>加载列映射</translation>
    </message>
    <message>
        <source>Column mapping</source>
        <translation>列映射</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Save the column mapping</source>
        <translation>保存列映射</translation>
    </message>
    <message>
        <source>The mapping was saved to %1.</source>
        <translation>映射已保存到 %1。</translation>
    </message>
    <message>
        <source>The mapping could not be saved: %1</source>
        <translation>无法保存映射：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::imports::NewPayeesBar</name>
    <message>
        <source>Open accounts for new payees of the payment file</source>
        <translation>为支付文件中的新收款方开立账户</translation>
    </message>
    <message>
        <source>The accounts are opened only when you pay</source>
        <translation>支付时才会开立这些账户</translation>
    </message>
    <message>
        <source>when the file is paid</source>
        <translation>在支付该文件时</translation>
    </message>
    <message>
        <source>every payee has an account</source>
        <translation>所有收款方均已有账户</translation>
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
        <source>These accounts will be opened with a zero balance when you pay: %1.</source>
        <translation>支付时将开立以下账户（余额为零）：%1。</translation>
    </message>
    <message>
        <source>Payees without an account: %1. Payments to them will be rejected.</source>
        <translation>没有账户的收款方：%1。向其付款将被拒绝。</translation>
    </message>
    <message>
        <source>Do not open them</source>
        <translation>不开立</translation>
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
        <source>scheduled for %1</source>
        <translation>预约于 %1 执行</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::BlankStepperDialog</name>
    <message>
        <source>Blank stepper</source>
        <translation>空白单步执行器</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>P&amp;articipants</source>
        <translation>参与者(&amp;A)</translation>
    </message>
    <message>
        <source>Fa&amp;ults tolerated, F</source>
        <translation>可容忍故障数 F(&amp;U)</translation>
    </message>
    <message>
        <source>Faults tolerated, with 2F+1 acceptors or replicas</source>
        <translation>可容忍的故障数，使用 2F+1 个接受者或副本</translation>
    </message>
    <message>
        <source>&amp;Cooperative termination</source>
        <translation>协作终止(&amp;C)</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>打开</translation>
    </message>
    <message>
        <source>Step through a payment under any protocol, on a simulated cluster and without a lesson.</source>
        <translation>不使用课程，在模拟集群上按任意协议单步执行一笔支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::ClassroomWindow</name>
    <message>
        <source>&amp;Let other computers on the network join</source>
        <translation>允许网络中的其他电脑加入(&amp;L)</translation>
    </message>
    <message>
        <source>Classroom</source>
        <translation>课堂</translation>
    </message>
    <message>
        <source>Start the class</source>
        <translation>开始上课</translation>
    </message>
    <message>
        <source>Open the class page</source>
        <translation>打开课堂页面</translation>
    </message>
    <message>
        <source>No browser could be started. Open this address on this computer: %1</source>
        <translation>无法启动浏览器。请在这台电脑上打开此地址：%1</translation>
    </message>
    <message>
        <source>The classroom has stopped. %1</source>
        <translation>课堂已停止。%1</translation>
    </message>
    <message>
        <source>indoubtctl is not installed, or is still being built.</source>
        <translation>indoubtctl 未安装，或仍在构建中。</translation>
    </message>
    <message>
        <source>Students play the course in their browsers, and you see their answers. The classroom is a separate process that connects to no cluster. Its traffic is not encrypted.</source>
        <translation>学生在自己的浏览器中学习课程，你可以看到他们的答案。课堂是独立的进程，不连接任何集群。其通信未加密。</translation>
    </message>
    <message>
        <source>Join code: %1</source>
        <translation>加入码：%1</translation>
    </message>
    <message>
        <source>Only browsers on this computer can join.</source>
        <translation>只有这台电脑上的浏览器可以加入。</translation>
    </message>
    <message>
        <source>Other addresses of this computer: %1</source>
        <translation>这台电脑的其他地址：%1</translation>
    </message>
    <message>
        <source>End the class</source>
        <translation>结束课堂</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>End the class...</source>
        <translation>结束课堂…</translation>
    </message>
    <message>
        <source>Results that you have not exported from the class page will be lost.</source>
        <translation>尚未从课堂页面导出的成绩将会丢失。</translation>
    </message>
    <message>
        <source>End the class?</source>
        <translation>结束课堂？</translation>
    </message>
    <message>
        <source>Choose lesson files...</source>
        <translation>选择课程文件...</translation>
    </message>
    <message>
        <source>Use the built-in course</source>
        <translation>使用内置课程</translation>
    </message>
    <message>
        <source>7480, or any free port</source>
        <translation>7480，或任一空闲端口</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>&amp;Port</source>
        <translation>端口(&amp;P)</translation>
    </message>
    <message>
        <source>Choose the lessons of the class</source>
        <translation>选择本课堂的课程</translation>
    </message>
    <message>
        <source>Lessons and scenarios (*.textproto)</source>
        <translation>课程和场景 (*.textproto)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>The built-in course</source>
        <translation>内置课程</translation>
    </message>
    <message>
        <source>%1 files</source>
        <translation>%1 个文件</translation>
    </message>
    <message>
        <source>The class page shows the students&apos; answers. Reveal the correct one there, or in a lesson window.</source>
        <translation>课堂页面显示学生的作答。可以在那里或在课程窗口中公布正确答案。</translation>
    </message>
    <message>
        <source>The results are saved in %1</source>
        <translation>成绩保存在 %1</translation>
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
        <source>model checking for one payment</source>
        <translation>对单笔支付进行模型检查</translation>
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
        <source>Faults tolerated, with 2F+1 acceptors or replicas</source>
        <translation>可容忍的故障数，使用 2F+1 个接受者或副本</translation>
    </message>
    <message>
        <source>Total crashes across all nodes</source>
        <translation>所有节点的崩溃总次数</translation>
    </message>
    <message>
        <source>Total restarts across all nodes</source>
        <translation>所有节点的重启总次数</translation>
    </message>
    <message>
        <source>Maximum ballot or term</source>
        <translation>轮次或任期上限</translation>
    </message>
    <message>
        <source>unreliable, lossy links</source>
        <translation>不可靠，链路可丢消息</translation>
    </message>
    <message>
        <source>perfect, reliable links</source>
        <translation>完美，链路可靠</translation>
    </message>
    <message>
        <source>&amp;State limit</source>
        <translation>状态数上限(&amp;S)</translation>
    </message>
    <message>
        <source>State limit, in thousands</source>
        <translation>状态数上限（千）</translation>
    </message>
    <message>
        <source>&amp;Memory limit</source>
        <translation>内存上限(&amp;M)</translation>
    </message>
    <message>
        <source>Memory limit, in GiB</source>
        <translation>内存上限（GiB）</translation>
    </message>
    <message>
        <source>Cooper&amp;ative termination</source>
        <translation>协作终止(&amp;A)</translation>
    </message>
    <message>
        <source>Last branch is read-&amp;only</source>
        <translation>最后一个分支只读(&amp;O)</translation>
    </message>
    <message>
        <source>Skips the guided search for violations. This can take minutes.</source>
        <translation>跳过对违反项的引导式搜索，可能需要几分钟。</translation>
    </message>
    <message>
        <source>Sho&amp;w blocked nodes</source>
        <translation>显示阻塞的节点(&amp;W)</translation>
    </message>
    <message>
        <source>Makes several more passes over the explored states. This step cannot be cancelled.</source>
        <translation>对已探索的状态再遍历数次。此步骤无法取消。</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Violations and blocked nodes</source>
        <translation>违反项与阻塞的节点</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>轨迹</translation>
    </message>
    <message>
        <source>the shortest possible</source>
        <translation>已是最短</translation>
    </message>
    <message>
        <source>Save it as a *.scenario.textproto file to replay it with indoubtctl simulate</source>
        <translation>保存为 *.scenario.textproto 文件后，可用 indoubtctl simulate 重放</translation>
    </message>
    <message>
        <source>step</source>
        <comment>of a trace</comment>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Steps of the trace</source>
        <translation>轨迹的步骤</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>暂无结果。</translation>
    </message>
    <message>
        <source>%1 s: enumerating node states: %2 states, %3 steps</source>
        <translation>%1 秒：正在枚举节点状态：%2 个状态，%3 步</translation>
    </message>
    <message>
        <source>%1 s: merging equivalent states among %2 node states</source>
        <translation>%1 秒：正在合并 %2 个节点状态中的等价状态</translation>
    </message>
    <message>
        <source>%1 s: finding blocked nodes in %2 states</source>
        <translation>%1 秒：正在 %2 个状态中查找阻塞的节点</translation>
    </message>
    <message>
        <source>%1 s: %2 states, %3 generated, %4/s, depth %5, %6</source>
        <translation>%1 秒：%2 个状态，已生成 %3，每秒 %4，深度 %5，%6</translation>
    </message>
    <message>
        <source>Violated: %1, after %2. %3</source>
        <translation>违反不变量：%1，共 %2。%3</translation>
    </message>
    <message>
        <source>No violations. The search is complete within this budget: %1</source>
        <translation>无违反项。已完成此预算内的搜索：%1</translation>
    </message>
    <message>
        <source>Search cancelled and INCOMPLETE. No violations so far. %1</source>
        <translation>搜索已取消，未完成。目前无违反项。%1</translation>
    </message>
    <message>
        <source>No violations so far. The search is INCOMPLETE: %1. %2</source>
        <translation>目前无违反项。搜索未完成：%1。%2</translation>
    </message>
    <message>
        <source>Invariant: %1.</source>
        <translation>不变量：%1。</translation>
    </message>
    <message>
        <source>Found by a guided search of %1 states. A shorter trace may exist.</source>
        <translation>由引导式搜索在 %1 个状态中发现。可能存在更短的轨迹。</translation>
    </message>
    <message>
        <source>Assumption: %1</source>
        <translation>假设：%1</translation>
    </message>
    <message>
        <source>State reduction: %1</source>
        <translation>状态约简：%1</translation>
    </message>
    <message>
        <source>Blocked nodes are shown only after a complete search.</source>
        <translation>搜索完成后才能显示阻塞的节点。</translation>
    </message>
    <message>
        <source>1 state has a blocked node.</source>
        <translation>1 个状态中有节点阻塞。</translation>
    </message>
    <message>
        <source>%1 states have a blocked node.</source>
        <translation>%1 个状态中有节点阻塞。</translation>
    </message>
    <message>
        <source>In %1 more states, a decision needs a ballot above the limit, which was not searched.</source>
        <translation>另有 %1 个状态需要超过上限的轮次才能作出决定，未予搜索。</translation>
    </message>
    <message>
        <source>%1, unblocked by: %2</source>
        <translation>%1，解除条件：%2</translation>
    </message>
    <message>
        <source>%1 violates %2</source>
        <translation>%1 违反了%2</translation>
    </message>
    <message>
        <source>No short trace to this state was found.</source>
        <translation>未找到通往该状态的较短轨迹。</translation>
    </message>
    <message>
        <source>may not be the shortest</source>
        <translation>不一定最短</translation>
    </message>
    <message>
        <source>Failure detector</source>
        <translation>故障检测器</translation>
    </message>
    <message>
        <source>&amp;Detector</source>
        <translation>检测器(&amp;D)</translation>
    </message>
    <message>
        <source> GiB</source>
        <translation> GiB</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Copy scenario</source>
        <translation>复制场景</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>Exploring ...</source>
        <translation>正在探索…</translation>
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
        <translation>将在 %1 个状态后停止…</translation>
    </message>
    <message>
        <source>%1 states, %2 generated.</source>
        <translation>%1 个状态，已生成 %2。</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违反项</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>%1: %2 is blocked</source>
        <translation>%1：%2 阻塞</translation>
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
        <source>Show settings</source>
        <translation>显示设置</translation>
    </message>
    <message>
        <source>Hide settings</source>
        <translation>隐藏设置</translation>
    </message>
    <message>
        <source>Open in the stepper</source>
        <translation>在单步执行器中打开</translation>
    </message>
    <message>
        <source>The explorer runs the production state machines through every ordering of deliveries, losses, duplicates, votes, timeouts, crashes and restarts within the budget. Choose a preset and click Explore.</source>
        <translation>探索器在预算范围内，按送达、丢失、重复、投票、超时、崩溃和重启的每一种顺序运行生产环境所用的状态机。请选择一个预设，然后单击“探索”。</translation>
    </message>
    <message>
        <source>Custom settings. Selecting a deliberately broken protocol sets a budget in which it fails.</source>
        <translation>自定义设置。选择故意出错的协议时，会自动设置能使其失败的预算。</translation>
    </message>
    <message>
        <source>2PC blocks after a coordinator crash</source>
        <translation>2PC 在协调者崩溃后阻塞</translation>
    </message>
    <message>
        <source>Two participants, one crash and one restart. Atomicity holds, but a prepared participant must wait until the coordinator restarts.</source>
        <translation>两个参与者，一次崩溃，一次重启。原子性成立，但已准备的参与者必须等到协调者重启。</translation>
    </message>
    <message>
        <source>3PC does not block after a crash</source>
        <translation>3PC 在崩溃后不阻塞</translation>
    </message>
    <message>
        <source>Two participants and one crash. With reliable links and a perfect failure detector, the nodes that remain always reach a decision.</source>
        <translation>两个参与者，一次崩溃。在链路可靠且故障检测器完美时，其余节点总能作出决定。</translation>
    </message>
    <message>
        <source>3PC splits under false failure reports</source>
        <translation>故障误报使 3PC 脑裂</translation>
    </message>
    <message>
        <source>No node crashes, but a running node may be reported as down. One node then commits while another aborts.</source>
        <translation>没有节点崩溃，但运行中的节点可能被误报为宕机。于是一个节点提交，另一个节点中止。</translation>
    </message>
    <message>
        <source>Quorum 3PC does not split</source>
        <translation>法定多数 3PC 不会脑裂</translation>
    </message>
    <message>
        <source>The same false failure reports cause no violation. A participant that cannot reach a quorum blocks instead.</source>
        <translation>同样的故障误报不会违反不变量。联系不到法定多数的参与者会阻塞。</translation>
    </message>
    <message>
        <source>Paxos Commit does not block after a crash</source>
        <translation>Paxos Commit 在崩溃后不阻塞</translation>
    </message>
    <message>
        <source>Two participants, three acceptors and one crash. If the leader fails, another acceptor takes over and decides.</source>
        <translation>两个参与者，三个接受者，一次崩溃。领导者发生故障时，由另一个接受者接管并作出决定。</translation>
    </message>
    <message>
        <source>Majority voting breaks atomicity</source>
        <translation>多数表决破坏原子性</translation>
    </message>
    <message>
        <source>An unfenced backup splits the decision</source>
        <translation>未隔离的备用协调者导致决定分歧</translation>
    </message>
    <message>
        <source>A backup takes over while the coordinator is still running. Nothing stops the coordinator, so the two decide differently.</source>
        <translation>协调者仍在运行时，备用协调者就已接管。原协调者未被阻止，因此两者作出不同的决定。</translation>
    </message>
    <message>
        <source>The following pages show the trace that the explorer found, and then continue the run to its end.</source>
        <translation>接下来的页面显示探索器找到的轨迹，然后继续运行直至结束。</translation>
    </message>
    <message>
        <source>The coordinator commits as soon as two of three participants have voted YES. It does not wait for the third, which can still abort.</source>
        <translation>三个参与者中只要有两个投了 YES，协调者就提交。它不等第三个，而第三个仍可能中止。</translation>
    </message>
    <message>
        <source>extent</source>
        <translation>规模</translation>
    </message>
    <message>
        <source>depth %1, %2</source>
        <translation>深度 %1，%2</translation>
    </message>
    <message>
        <source>%1 s: %2 states, %3 generated, %4/s, %5</source>
        <translation>%1 秒：%2 个状态，已生成 %3，每秒 %4，%5</translation>
    </message>
    <message>
        <source>1 state</source>
        <translation>1 个状态</translation>
    </message>
    <message>
        <source>%1 states</source>
        <translation>%1 个状态</translation>
    </message>
    <message>
        <source>Pro&amp;tocol</source>
        <translation>协议(&amp;T)</translation>
    </message>
    <message>
        <source>Fa&amp;ults tolerated, F</source>
        <translation>可容忍故障数 F(&amp;U)</translation>
    </message>
    <message>
        <source>Crashes</source>
        <translation>崩溃次数</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>重启次数</translation>
    </message>
    <message>
        <source>Ma&amp;x. ballot or term</source>
        <translation>轮次或任期上限(&amp;X)</translation>
    </message>
    <message>
        <source>F&amp;ind the shortest trace</source>
        <translation>查找最短轨迹(&amp;I)</translation>
    </message>
    <message>
        <source>The saga</source>
        <translation>该 Saga</translation>
    </message>
    <message>
        <source>A correct saga pays or refunds</source>
        <translation>正确的 Saga 要么付款，要么退款</translation>
    </message>
    <message>
        <source>Requests and answers are delayed and duplicated, and the saga times out and crashes twice. Its final state always agrees with the bookings.</source>
        <translation>请求和应答会延迟、重复，Saga 会超时并崩溃两次。它的最终状态始终与入账记录一致。</translation>
    </message>
    <message>
        <source>A saga refunds after a timeout</source>
        <translation>Saga 在超时后退款</translation>
    </message>
    <message>
        <source>The saga takes a timeout for a rejection, and refunds the payer. The late credit is paid too.</source>
        <translation>Saga 把超时当作拒绝，给付款方退款。迟到的贷记也被支付了。</translation>
    </message>
    <message>
        <source>A saga&apos;s rejections are not final</source>
        <translation>Saga 的拒绝不是最终的</translation>
    </message>
    <message>
        <source>The saga calls Submit, so a rejection frees the key. A repeated step is then booked after the end.</source>
        <translation>Saga 调用 Submit，所以拒绝会释放幂等键。重复的步骤随后会在结束之后入账。</translation>
    </message>
    <message>
        <source>A saga has no outbox</source>
        <translation>Saga 没有发件箱</translation>
    </message>
    <message>
        <source>The saga does not send its stored step again after a restart. A crash before sending leaves it open.</source>
        <translation>Saga 重启后不会重发已存储的步骤。发送之前的一次崩溃就使它无法结束。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::LabPlace</name>
    <message>
        <source>Lab</source>
        <translation>实验室</translation>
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
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>this cluster does not allow faults</source>
        <translation>此集群不允许注入故障</translation>
    </message>
    <message>
        <source>Compare the protocols</source>
        <translation>比较各协议</translation>
    </message>
    <message>
        <source>Explore the states of a protocol</source>
        <translation>探索协议的状态</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::LessonsPage</name>
    <message>
        <source>Course</source>
        <translation>课程目录</translation>
    </message>
    <message>
        <source>each lesson runs on its own simulated cluster</source>
        <translation>每节课都在各自的模拟集群上运行</translation>
    </message>
    <message>
        <source>Open file...</source>
        <translation>打开文件…</translation>
    </message>
    <message>
        <source>Open a lesson or scenario file</source>
        <translation>打开课程或场景文件</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>summary</source>
        <translation>简介</translation>
    </message>
    <message>
        <source>protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>分钟</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Open lesson</source>
        <translation>打开课程</translation>
    </message>
    <message>
        <source>%1 minutes in total</source>
        <translation>共 %1 分钟</translation>
    </message>
    <message>
        <source>Lessons and scenarios (*.textproto)</source>
        <translation>课程和场景 (*.textproto)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Cannot open the lesson: %1</source>
        <translation>无法打开课程：%1</translation>
    </message>
    <message>
        <source>Blank stepper...</source>
        <translation>空白单步执行器…</translation>
    </message>
    <message>
        <source>Step through a payment under any protocol, without a lesson</source>
        <translation>不借助课程，在任意协议下单步执行一笔支付</translation>
    </message>
    <message>
        <source>Export course...</source>
        <translation>导出全部课程…</translation>
    </message>
    <message>
        <source>Write all lessons as one HTML file that works offline</source>
        <translation>把所有课程写入一个可离线使用的 HTML 文件</translation>
    </message>
    <message>
        <source>Blank stepper</source>
        <translation>空白单步执行器</translation>
    </message>
    <message>
        <source>Export the course as HTML</source>
        <translation>将全部课程导出为 HTML</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>网页</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Classroom...</source>
        <translation>课堂…</translation>
    </message>
    <message>
        <source>Let students play the course in their browsers</source>
        <translation>让学生在浏览器中学习课程</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::PhaseCanvas</name>
    <message>
        <source>no state</source>
        <translation>无状态</translation>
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
        <source>%1 transitions, listed in the table of transitions. %2</source>
        <translation>%1 个状态转移，详见状态转移表。%2</translation>
    </message>
    <message>
        <source>%1: last known %2</source>
        <translation>%1：最后已知状态为%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::lab::ProtocolPage</name>
    <message>
        <source>protocol</source>
        <translation>协议</translation>
    </message>
    <message>
        <source>a commit without faults: messages / delays / forced writes</source>
        <translation>无故障时的提交：消息 / 延迟 / 强制写盘</translation>
    </message>
    <message>
        <source>Commit protocol</source>
        <translation>提交协议</translation>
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
        <translation>开销</translation>
    </message>
    <message>
        <source>How it works</source>
        <translation>工作原理</translation>
    </message>
    <message>
        <source>When it blocks</source>
        <translation>何时阻塞</translation>
    </message>
    <message>
        <source>What breaks atomicity</source>
        <translation>何时破坏原子性</translation>
    </message>
    <message>
        <source>messages / delays / forced writes, measured and by formula</source>
        <translation>消息 / 延迟 / 强制写盘，实测值与公式值</translation>
    </message>
    <message>
        <source>Participants</source>
        <translation>参与者</translation>
    </message>
    <message>
        <source>Faults tolerated</source>
        <translation>可容忍故障数</translation>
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
        <source>match</source>
        <translation>是否一致</translation>
    </message>
    <message>
        <source>Comparison</source>
        <translation>协议对比</translation>
    </message>
    <message>
        <source>cost</source>
        <translation>开销</translation>
    </message>
    <message>
        <source>survives coordinator failure</source>
        <translation>协调者故障时能否结束</translation>
    </message>
    <message>
        <source>Costs of all protocols</source>
        <translation>所有协议的开销</translation>
    </message>
    <message>
        <source>Transitions</source>
        <translation>状态转移</translation>
    </message>
    <message>
        <source>every observed state change and the inputs that cause it</source>
        <translation>观察到的每种状态变化及其触发输入</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>input</source>
        <translation>输入</translation>
    </message>
    <message>
        <source>Transitions of the state diagrams</source>
        <translation>状态图中的状态转移</translation>
    </message>
    <message>
        <source>Exploring two branches, one crash, one restart ...</source>
        <translation>正在探索：两个分支、一次崩溃、一次重启…</translation>
    </message>
    <message>
        <source>Assumptions: %1. %2</source>
        <translation>假设：%1。%2</translation>
    </message>
    <message>
        <source>running the state machine ...</source>
        <translation>正在运行状态机…</translation>
    </message>
    <message>
        <source>generated from all %1 states of small clusters</source>
        <translation>根据小型集群的全部 %1 个状态生成</translation>
    </message>
    <message>
        <source>generated from the first %1 states of small clusters</source>
        <translation>根据小型集群的前 %1 个状态生成</translation>
    </message>
    <message>
        <source>no, the branches block</source>
        <translation>否，分支阻塞</translation>
    </message>
    <message>
        <source>yes, with %1 of %2 nodes down</source>
        <translation>能，%2 个节点中可有 %1 个宕机</translation>
    </message>
    <message>
        <source>no, not with F = 0</source>
        <translation>否，F = 0 时不能</translation>
    </message>
    <message>
        <source>yes, with a majority of the branches</source>
        <translation>能，需多数分支</translation>
    </message>
    <message>
        <source>yes, if there is no partition</source>
        <translation>能，前提是没有分区</translation>
    </message>
    <message>
        <source>No cost formula for this protocol.</source>
        <translation>该协议没有开销公式。</translation>
    </message>
    <message>
        <source>Explored: two branches, %1 acceptors or replicas, one crash, %2 states%3.</source>
        <translation>已探索：两个分支、%1 个接受者或副本、一次崩溃，共 %2 个状态%3。</translation>
    </message>
    <message>
        <source> (complete)</source>
        <translation>（完整）</translation>
    </message>
    <message>
        <source> (incomplete)</source>
        <translation>（不完整）</translation>
    </message>
    <message>
        <source>It violates %1; see Explore.</source>
        <translation>违反了%1；详见“探索”。</translation>
    </message>
    <message>
        <source>Too many states to list blocked nodes here; see Explore.</source>
        <translation>状态过多，无法在此列出阻塞的节点；详见“探索”。</translation>
    </message>
    <message>
        <source>No node blocks within the ballots that were searched.</source>
        <translation>在已搜索的轮次内没有节点阻塞。</translation>
    </message>
    <message>
        <source>No node blocks.</source>
        <translation>没有节点阻塞。</translation>
    </message>
    <message>
        <source>%1 in %2, unblocked by %3</source>
        <translation>%1（%2），解除条件：%3</translation>
    </message>
    <message>
        <source>Select a payment that uses this protocol to highlight its state in the diagrams.</source>
        <translation>选择一笔使用此协议的支付，即可在图中高亮其状态。</translation>
    </message>
    <message>
        <source>%1 uses %2, so nothing is highlighted.</source>
        <translation>%1 使用 %2，因此没有高亮。</translation>
    </message>
    <message>
        <source>Highlighted: the state of %1.</source>
        <translation>高亮部分：%1 的状态。</translation>
    </message>
    <message>
        <source>Highlighted: the state of %1. The last known state is shown for %2 (not responding).</source>
        <translation>高亮部分：%1 的状态。%2 无响应，显示的是最后已知状态。</translation>
    </message>
    <message>
        <source>Costs, measured and by formula</source>
        <translation>开销，实测值与公式值</translation>
    </message>
    <message>
        <source>#</source>
        <translation>#</translation>
    </message>
    <message>
        <source>from</source>
        <comment>a state</comment>
        <translation>原状态</translation>
    </message>
    <message>
        <source>to</source>
        <comment>a state</comment>
        <translation>新状态</translation>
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
        <translation>已探索：两个分支、一次崩溃、一次重启，共 %1 个状态%2。</translation>
    </message>
    <message>
        <source>Blocked: %1.</source>
        <translation>阻塞：%1。</translation>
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
    <name>indoubt::console::log::AuditPage</name>
    <message>
        <source>the newest %1</source>
        <translation>最新的 %1 项</translation>
    </message>
    <message>
        <source>Audit filter</source>
        <translation>审计筛选条件</translation>
    </message>
    <message>
        <source>Export all matching actions from the whole history as CSV</source>
        <translation>将全部历史中匹配的操作导出为 CSV</translation>
    </message>
    <message>
        <source>Open payment</source>
        <translation>打开支付</translation>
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
        <source>Operator actions</source>
        <translation>操作记录</translation>
    </message>
    <message>
        <source>Hide payments</source>
        <translation>收起支付</translation>
    </message>
    <message>
        <source>Show payments</source>
        <translation>展开支付</translation>
    </message>
    <message>
        <source>Expand or collapse this bulk action (Enter or double-click)</source>
        <translation>展开或收起此批量操作（Enter 或双击）</translation>
    </message>
    <message>
        <source>Open the payment&apos;s timeline (Enter or double-click)</source>
        <translation>打开该支付的时间线（Enter 或双击）</translation>
    </message>
    <message>
        <source>1 action</source>
        <translation>1 项操作</translation>
    </message>
    <message>
        <source>%1 actions</source>
        <translation>%1 项操作</translation>
    </message>
    <message>
        <source>%1 older actions</source>
        <translation>%1 项更早的操作</translation>
    </message>
    <message>
        <source>Cannot list operator actions.</source>
        <translation>无法列出操作记录。</translation>
    </message>
    <message>
        <source>No actions found in the available logs.</source>
        <translation>可读取的日志中没有操作记录。</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>No operator actions yet.</source>
        <translation>暂无操作记录。</translation>
    </message>
    <message>
        <source>Manual payments, imports, notes, claims, resolutions, node restarts and injected faults are recorded here permanently, with user, time and reason.</source>
        <translation>手动支付、导入、备注、认领、处置、节点重启和故障注入都会永久记录在此，包括用户、时间和理由。</translation>
    </message>
    <message>
        <source>Export the audit log</source>
        <translation>导出审计日志</translation>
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
        <source>Display format</source>
        <translation>显示格式</translation>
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
        <source>Event details</source>
        <translation>事件详情</translation>
    </message>
    <message>
        <source>Select an event to see its details, causes and effects.</source>
        <translation>选择一个事件以查看其详情、起因和后续事件。</translation>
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
        <source>1 byte</source>
        <translation>1 个字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 个字节</translation>
    </message>
    <message>
        <source>Select an event to see its recorded bytes.</source>
        <translation>选择一个事件以查看其记录的字节。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogActions</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
    </message>
    <message>
        <source>Follow the newest event</source>
        <translation>跟随最新事件</translation>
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
        <source>This event was not traced.</source>
        <translation>该事件未被跟踪。</translation>
    </message>
    <message>
        <source>Apply as filter: %1</source>
        <translation>用作筛选：%1</translation>
    </message>
    <message>
        <source>Only this payment</source>
        <translation>仅此支付</translation>
    </message>
    <message>
        <source>This event has no timeline because it is not part of a payment.</source>
        <translation>此事件不属于任何支付，因此没有时间线。</translation>
    </message>
    <message>
        <source>Stop following, keep causal order</source>
        <translation>停止跟随，保持因果顺序</translation>
    </message>
    <message>
        <source>Show only the selected payment&apos;s events</source>
        <translation>只显示所选支付的事件</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Next problem in the log</source>
        <translation>日志中的下一处异常</translation>
    </message>
    <message>
        <source>Previous problem in the log</source>
        <translation>日志中的上一处异常</translation>
    </message>
    <message>
        <source>Copy this event with its details</source>
        <translation>复制该事件及其详情</translation>
    </message>
    <message>
        <source>no event is selected</source>
        <translation>未选择事件</translation>
    </message>
    <message>
        <source>Clear the log filter</source>
        <translation>清除日志筛选条件</translation>
    </message>
    <message>
        <source>no filter is set</source>
        <translation>未设置筛选条件</translation>
    </message>
    <message>
        <source>The filter was cleared to show this event.</source>
        <translation>已清除筛选条件以显示该事件。</translation>
    </message>
    <message>
        <source>Exclude: %1</source>
        <translation>排除：%1</translation>
    </message>
    <message>
        <source>Move the time bar to this event</source>
        <translation>将时间条移到该事件</translation>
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
        <source>Select an event first.</source>
        <translation>请先选择一个事件。</translation>
    </message>
    <message>
        <source>Event copied</source>
        <translation>已复制事件</translation>
    </message>
    <message>
        <source>Only the listed events are included. To export all matches, restore the default order.</source>
        <translation>仅包含已列出的事件。要导出所有匹配项，请恢复默认排序。</translation>
    </message>
    <message>
        <source>Open the payment</source>
        <translation>打开支付</translation>
    </message>
    <message>
        <source>Export matching events...</source>
        <translation>导出匹配的事件…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogFilterBar</name>
    <message>
        <source>kind: node: ref: xid: vote: reason: since: amount:</source>
        <translation>kind: node: ref: xid: vote: reason: since: amount:</translation>
    </message>
    <message>
        <source>Log filter</source>
        <translation>日志筛选条件</translation>
    </message>
    <message>
        <source>Pin filter</source>
        <translation>固定筛选条件</translation>
    </message>
    <message>
        <source>Name and pin this filter</source>
        <translation>命名并固定此筛选条件</translation>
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
        <source>still filtered by %1</source>
        <translation>仍按 %1 筛选</translation>
    </message>
    <message>
        <source>Pinned filter %1: %2</source>
        <translation>已固定的筛选 %1：%2</translation>
    </message>
    <message>
        <source>Unpin %1</source>
        <translation>取消固定 %1</translation>
    </message>
    <message>
        <source>Pin filter...</source>
        <translation>固定筛选条件…</translation>
    </message>
    <message>
        <source>A button beside the filter field will apply &quot;%1&quot;.</source>
        <translation>筛选框旁将出现一个按钮，用于应用“%1”。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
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
        <translation>混合逻辑时间</translation>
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
        <source>detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>字节</translation>
    </message>
    <message>
        <source>XID</source>
        <translation>XID</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogPane</name>
    <message>
        <source>Log</source>
        <translation>日志</translation>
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
        <source>Detail</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Filter by this</source>
        <translation>以此筛选</translation>
    </message>
    <message>
        <source>, %1 older ones not loaded</source>
        <translation>，%1 个较早的事件未加载</translation>
    </message>
    <message>
        <source>, %1 more not sampled</source>
        <translation>，另有 %1 个未采样</translation>
    </message>
    <message>
        <source>No events yet.</source>
        <translation>暂无事件。</translation>
    </message>
    <message>
        <source>Events appear when payments are submitted.</source>
        <translation>发起支付后将显示事件。</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>暂无结果。</translation>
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
        <source>, a further %1 are missing</source>
        <translation>，另有 %1 个缺失</translation>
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
        <source>Log mode</source>
        <translation>日志模式</translation>
    </message>
    <message>
        <source>Follow: scroll to new events. Causal order: do not scroll. One payment: show only the selected payment&apos;s events.</source>
        <translation>跟随：自动滚动到最新事件。因果顺序：不自动滚动。单笔支付：只显示所选支付的事件。</translation>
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
        <translation>导出所有列出的事件…</translation>
    </message>
    <message>
        <source>Filter by the selected field</source>
        <translation>按所选字段筛选</translation>
    </message>
    <message>
        <source>the newest matching event</source>
        <translation>最新的 1 个匹配事件</translation>
    </message>
    <message>
        <source>the newest %1 matching events</source>
        <translation>最新的 %1 个匹配事件</translation>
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
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>from all nodes, up to %1</source>
        <translation>来自所有节点，截至 %1</translation>
    </message>
    <message>
        <source>from all nodes</source>
        <translation>来自所有节点</translation>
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
        <source>Audit log of operator actions</source>
        <translation>审计日志：操作记录</translation>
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
        <source>Events from all nodes</source>
        <translation>所有节点的事件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::LogTable</name>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>No later problems.</source>
        <translation>之后没有异常。</translation>
    </message>
    <message>
        <source>No earlier problems.</source>
        <translation>之前没有异常。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::log::OlderEvents</name>
    <message>
        <source>cannot search the logs: %1</source>
        <translation>无法搜索日志：%1</translation>
    </message>
    <message>
        <source>searched back to %1; still searching</source>
        <translation>已搜索至 %1；仍在搜索</translation>
    </message>
    <message>
        <source>showing the %1 most recent older events</source>
        <translation>显示最近的 %1 个较早事件</translation>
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
        <source>The account is closed</source>
        <translation>账户已销户</translation>
    </message>
    <message>
        <source>An internal account cannot be closed</source>
        <translation>内部账户不能销户</translation>
    </message>
    <message>
        <source>Close the account and transfer its balance to another account</source>
        <translation>销户并将余额转入其他账户</translation>
    </message>
    <message>
        <source>Change account...</source>
        <translation>更改账户…</translation>
    </message>
    <message>
        <source>Close account...</source>
        <translation>销户…</translation>
    </message>
    <message>
        <source>Freeze...</source>
        <translation>停用…</translation>
    </message>
    <message>
        <source>Unfreeze...</source>
        <translation>恢复…</translation>
    </message>
    <message>
        <source>An internal account cannot be frozen</source>
        <translation>内部账户不能停用</translation>
    </message>
    <message>
        <source>Allow payments from and to the account again</source>
        <translation>重新允许该账户收付款</translation>
    </message>
    <message>
        <source>Stop all payments from and to the account</source>
        <translation>停止该账户的所有收付款</translation>
    </message>
    <message>
        <source>Change the limits and aliases, or allow only credits</source>
        <translation>更改限额和别名，或设为只收不付</translation>
    </message>
    <message>
        <source>no account is selected</source>
        <translation>未选择账户</translation>
    </message>
    <message>
        <source>Freeze or unfreeze the selected account...</source>
        <translation>冻结或解冻所选账户…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountDialog</name>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>The account of %1 was updated.</source>
        <translation>%1 的账户已更新。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountField</name>
    <message>
        <source>type its number or its holder</source>
        <translation>输入账号或户名</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountPage</name>
    <message>
        <source>%1 is reserved for card payments, and was already deducted from the balance.</source>
        <translation>%1 已因银行卡预授权而冻结，并已从余额中扣除。</translation>
    </message>
    <message>
        <source>The balance is kept outside Indoubt.</source>
        <translation>余额保存在 Indoubt 之外。</translation>
    </message>
    <message>
        <source>The balance is unknown.</source>
        <translation>余额未知。</translation>
    </message>
    <message>
        <source>Balance %1, on hold %2</source>
        <translation>余额 %1，冻结 %2</translation>
    </message>
    <message>
        <source>%1, available %2</source>
        <translation>%1，可用 %2</translation>
    </message>
    <message>
        <source>Frozen. %1</source>
        <translation>账户已冻结。%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::AccountsModel</name>
    <message>
        <source>unlimited</source>
        <translation>不限</translation>
    </message>
    <message>
        <source>opening record lost</source>
        <translation>开户记录丢失</translation>
    </message>
    <message>
        <source>%1 (opening record lost)</source>
        <translation>%1（开户记录丢失）</translation>
    </message>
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
        <source>status and limits</source>
        <translation>状态与限额</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>变动时间</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ActivityPane</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>counterparty</source>
        <translation>对方</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>balance</source>
        <translation>余额</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>明细</translation>
    </message>
    <message>
        <source>Account activity</source>
        <translation>账户明细</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>opening</source>
        <translation>期初</translation>
    </message>
    <message>
        <source>at opening</source>
        <translation>开户时</translation>
    </message>
    <message>
        <source>1 posting</source>
        <translation>1 笔入账</translation>
    </message>
    <message>
        <source>%1 postings</source>
        <translation>%1 笔入账</translation>
    </message>
    <message>
        <source>latest %1 postings</source>
        <translation>最近 %1 笔入账</translation>
    </message>
    <message>
        <source>loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>statuses of the latest %1 payments</source>
        <translation>仅显示最近 %1 笔支付的状态</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::Bookings</name>
    <message>
        <source>cannot load older postings: %1</source>
        <translation>无法加载更早的入账记录：%1</translation>
    </message>
    <message>
        <source>loading older postings</source>
        <translation>正在加载更早的入账记录</translation>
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
        <source>The balance is %1, of which %2 is on hold.</source>
        <translation>余额为 %1，其中 %2 已冻结。</translation>
    </message>
    <message>
        <source>Credits only</source>
        <translation>只收不付</translation>
    </message>
    <message>
        <source>Account status</source>
        <translation>账户状态</translation>
    </message>
    <message>
        <source>Overdraft limit</source>
        <translation>透支额度</translation>
    </message>
    <message>
        <source>Maximum balance</source>
        <translation>余额上限</translation>
    </message>
    <message>
        <source>Daily limit</source>
        <translation>日限额</translation>
    </message>
    <message>
        <source>Aliases, such as a phone number</source>
        <translation>别名，例如电话号码</translation>
    </message>
    <message>
        <source>The account can neither send nor receive payments.</source>
        <translation>该账户不能收款，也不能付款。</translation>
    </message>
    <message>
        <source>The account can receive payments, but cannot send any.</source>
        <translation>该账户可以收款，不能付款。</translation>
    </message>
    <message>
        <source>Payments with money on hold will still finish.</source>
        <translation>已冻结资金的支付仍会继续完成。</translation>
    </message>
    <message>
        <source>The overdraft exceeds this limit. Debits are blocked until %1 is repaid.</source>
        <translation>当前透支已超过此额度，归还 %1 之前不能扣款。</translation>
    </message>
    <message>
        <source>The account can receive another %1.</source>
        <translation>该账户还可收款 %1。</translation>
    </message>
    <message>
        <source>The balance already exceeds this maximum, so credits are blocked.</source>
        <translation>余额已超过此上限，暂不能收款。</translation>
    </message>
    <message>
        <source>There are no changes to save.</source>
        <translation>没有需要保存的更改。</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Frozen</source>
        <translation>停用</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 is available.</source>
        <translation>可用 %1。</translation>
    </message>
    <message>
        <source>One debit at a time</source>
        <translation>逐笔扣款</translation>
    </message>
    <message>
        <source>Each debit waits for the decision on the previous one. If this is off, a debit waits only when its result depends on money that is on hold.</source>
        <translation>每笔扣款都等待前一笔的决定。关闭后，仅当扣款结果取决于冻结资金时才等待。</translation>
    </message>
    <message>
        <source>Change account</source>
        <translation>更改账户</translation>
    </message>
    <message>
        <source>Each debit waits for the decision on the previous one.</source>
        <translation>每笔扣款都会等待上一笔扣款的决定。</translation>
    </message>
    <message>
        <source>Payment limit</source>
        <translation>单笔限额</translation>
    </message>
    <message>
        <source>With a payment limit of zero, the account cannot pay. Clear the field to remove the limit.</source>
        <translation>单笔限额为零时，该账户无法付款。清空此字段即可取消限额。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::CloseAccountDialog</name>
    <message>
        <source>Close the account of %1</source>
        <translation>注销 %1 的账户</translation>
    </message>
    <message>
        <source>The balance is zero. A closed account cannot be reopened, and its number is not reused.</source>
        <translation>余额为零。销户后不能恢复，账号也不会再次使用。</translation>
    </message>
    <message>
        <source>The balance of %1 will be transferred to the account that you select. A closed account cannot be reopened, and its number is not reused.</source>
        <translation>余额 %1 将转入您选择的账户。销户后不能恢复，账号也不会再次使用。</translation>
    </message>
    <message>
        <source>Transfer the balance to</source>
        <translation>余额转入</translation>
    </message>
    <message>
        <source>Close account</source>
        <translation>销户</translation>
    </message>
    <message>
        <source>These payments in progress will finish first: %1.</source>
        <translation>将先等待以下进行中的支付结束：%1。</translation>
    </message>
    <message>
        <source>These scheduled payments will be rejected on their execution date: %1.</source>
        <translation>以下预约支付将在执行日期被拒绝：%1。</translation>
    </message>
    <message>
        <source>Select the account that receives the balance</source>
        <translation>请选择接收余额的账户</translation>
    </message>
    <message>
        <source>Closing...</source>
        <translation>正在销户…</translation>
    </message>
    <message>
        <source>The account of %1 was closed.</source>
        <translation>%1 的账户已销户。</translation>
    </message>
    <message>
        <source>The account of %1 was closed, and %2 was transferred.</source>
        <translation>%1 的账户已销户，已转出 %2。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::CommitmentsPane</name>
    <message>
        <source>loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>search the Desk for more</source>
        <translation>更多记录请在处置台搜索</translation>
    </message>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>counterparty</source>
        <translation>对方</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Holds</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>No money is on hold or reserved.</source>
        <translation>没有冻结或预授权的资金。</translation>
    </message>
    <message>
        <source>until</source>
        <translation>截至</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>No payment is scheduled or held for review.</source>
        <translation>没有预约或待审核的支付。</translation>
    </message>
    <message>
        <source>due</source>
        <translation>到期</translation>
    </message>
    <message>
        <source>Loans</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>The account has no loans.</source>
        <translation>该账户没有贷款。</translation>
    </message>
    <message>
        <source>loan</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>outstanding</source>
        <translation>未还本金</translation>
    </message>
    <message>
        <source>Holds, scheduled payments or loans</source>
        <translation>冻结、预约支付或贷款</translation>
    </message>
    <message>
        <source>the payment is decided</source>
        <translation>支付作出决定时</translation>
    </message>
    <message>
        <source>captured or released</source>
        <translation>请款或撤销时</translation>
    </message>
    <message>
        <source>may be incomplete</source>
        <translation>可能不完整</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::FirstAccountsDialog</name>
    <message>
        <source>Open two accounts</source>
        <translation>开立两个账户</translation>
    </message>
    <message>
        <source>First account</source>
        <translation>第一个账户</translation>
    </message>
    <message>
        <source>Second account</source>
        <translation>第二个账户</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Open the accounts</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>name of the holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>账号</translation>
    </message>
    <message>
        <source>An account number or an IBAN</source>
        <translation>账号或 IBAN</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>开户行</translation>
    </message>
    <message>
        <source>Each account needs a holder, a number and a bank.</source>
        <translation>每个账户都需要户名、账号和银行。</translation>
    </message>
    <message>
        <source>Opening...</source>
        <translation>正在开户…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::FreezeAccountDialog</name>
    <message>
        <source>Unfreeze the account of %1</source>
        <translation>恢复 %1 的账户</translation>
    </message>
    <message>
        <source>Freeze the account of %1</source>
        <translation>停用 %1 的账户</translation>
    </message>
    <message>
        <source>The account will be able to send and receive payments again.</source>
        <translation>该账户将可以重新付款和收款。</translation>
    </message>
    <message>
        <source>Unfreeze account</source>
        <translation>恢复账户</translation>
    </message>
    <message>
        <source>Freeze account</source>
        <translation>停用账户</translation>
    </message>
    <message>
        <source>The account will neither send nor receive payments until it is unfrozen. Payments in progress will still finish, but later card captures may fail.</source>
        <translation>解冻之前，该账户既不能付款也不能收款。进行中的支付仍会完成，但之后的银行卡请款可能失败。</translation>
    </message>
    <message>
        <source>It is not known who froze it.</source>
        <translation>不知道是谁冻结了该账户。</translation>
    </message>
    <message>
        <source>Latest changes to the account:</source>
        <translation>该账户最近的变更：</translation>
    </message>
    <message>
        <source>%1, %2, by %3: %4</source>
        <translation>%1，%2，操作人 %3：%4</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ImportAccountsDialog</name>
    <message>
        <source>Import accounts</source>
        <translation>导入账户</translation>
    </message>
    <message>
        <source>Open the accounts</source>
        <translation>开立账户</translation>
    </message>
    <message>
        <source>Opening...</source>
        <translation>正在开户…</translation>
    </message>
    <message>
        <source>Accounts opened: %1.</source>
        <translation>已开立账户：%1。</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>new account</source>
        <translation>新账户</translation>
    </message>
    <message>
        <source>holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>opening balance</source>
        <translation>期初余额</translation>
    </message>
    <message>
        <source>The file needs the columns account, holder, bank, currency and optionally balance.</source>
        <translation>文件需要 account、holder、bank、currency 各列，balance 列可选。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::InstrumentDialog</name>
    <message>
        <source>Add an instrument</source>
        <translation>添加金融工具</translation>
    </message>
    <message>
        <source>ISIN or code</source>
        <translation>ISIN 或代码</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Decimals</source>
        <translation>小数位数</translation>
    </message>
    <message>
        <source>Register</source>
        <translation>登记</translation>
    </message>
    <message>
        <source>Registering...</source>
        <translation>正在登记…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::JournalDialog</name>
    <message>
        <source>Export the journal</source>
        <translation>导出日记账</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>期间</translation>
    </message>
    <message>
        <source>Save as...</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Reading the postings...</source>
        <translation>正在读取入账记录…</translation>
    </message>
    <message>
        <source>Saved %1. Rows: %2.</source>
        <translation>已保存 %1。行数：%2。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::LoansPage</name>
    <message>
        <source>Reading the loans...</source>
        <translation>正在读取贷款…</translation>
    </message>
    <message>
        <source>loan</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>borrower</source>
        <translation>借款人</translation>
    </message>
    <message>
        <source>principal</source>
        <translation>本金</translation>
    </message>
    <message>
        <source>interest rate</source>
        <translation>利率</translation>
    </message>
    <message>
        <source>outstanding</source>
        <translation>未还本金</translation>
    </message>
    <message>
        <source>arrears</source>
        <translation>逾期金额</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Loans</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>Filter loans</source>
        <translation>筛选贷款</translation>
    </message>
    <message>
        <source>loan or borrower</source>
        <translation>贷款或借款人</translation>
    </message>
    <message>
        <source>Schedule of the selected loan</source>
        <translation>所选贷款的还款计划</translation>
    </message>
    <message>
        <source>Schedule</source>
        <comment>of a loan</comment>
        <translation>还款计划</translation>
    </message>
    <message>
        <source>Open a loan...</source>
        <translation>发放贷款…</translation>
    </message>
    <message>
        <source>Pay off...</source>
        <translation>提前结清…</translation>
    </message>
    <message>
        <source>Cancel loan...</source>
        <translation>取消贷款…</translation>
    </message>
    <message>
        <source>The list may be incomplete, because a node is unreachable or the history is behind.</source>
        <translation>有节点不可达或历史记录滞后，因此列表可能不完整。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>The loans are unknown.</source>
        <translation>贷款情况未知。</translation>
    </message>
    <message>
        <source>There are no loans.</source>
        <translation>还没有贷款。</translation>
    </message>
    <message>
        <source>A loan is paid out to an account, which repays it in monthly instalments.</source>
        <translation>贷款发放到一个账户，再由该账户按月分期偿还。</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>%1: %2 at %3 a year</source>
        <translation>%1：%2，年利率 %3</translation>
    </message>
    <message>
        <source>Select a loan</source>
        <translation>请选择一笔贷款</translation>
    </message>
    <message>
        <source>This loan is already repaid.</source>
        <translation>这笔贷款已还清。</translation>
    </message>
    <message>
        <source>Only an active or overdue loan can be cancelled here.</source>
        <translation>此处只能取消还款中或已逾期的贷款。</translation>
    </message>
    <message>
        <source>as they are now</source>
        <translation>当前状态</translation>
    </message>
    <message>
        <source>Pay off %1</source>
        <translation>结清 %1</translation>
    </message>
    <message>
        <source>The total is debited from %1 now, and no further instalment is collected.</source>
        <translation>总额将立即从 %1 扣除，此后不再收取分期还款。</translation>
    </message>
    <message>
        <source>Principal</source>
        <translation>本金</translation>
    </message>
    <message>
        <source>Interest of due instalments</source>
        <translation>已到期分期的利息</translation>
    </message>
    <message>
        <source>Interest for 1 day</source>
        <translation>1 天的利息</translation>
    </message>
    <message>
        <source>Interest for %1 days</source>
        <translation>%1 天的利息</translation>
    </message>
    <message>
        <source>Pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>pay off %1</source>
        <translation>结清 %1</translation>
    </message>
    <message>
        <source>%1 was paid off.</source>
        <translation>%1 已结清。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::LockPicture</name>
    <message>
        <source>Lock queue</source>
        <translation>锁等待队列</translation>
    </message>
    <message>
        <source>%1 more waiting</source>
        <translation>另有 %1 笔等待</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::MarginDialog</name>
    <message>
        <source>Variation margin</source>
        <translation>变动保证金</translation>
    </message>
    <message>
        <source>Clearing house</source>
        <translation>清算所</translation>
    </message>
    <message>
        <source>Futures positions</source>
        <translation>期货持仓</translation>
    </message>
    <message>
        <source>Settlement prices</source>
        <translation>结算价</translation>
    </message>
    <message>
        <source>member</source>
        <translation>会员</translation>
    </message>
    <message>
        <source>margin</source>
        <translation>保证金</translation>
    </message>
    <message>
        <source>unsettled</source>
        <translation>未结算</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Settling...</source>
        <translation>正在结算…</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Pay the correction</source>
        <translation>收付更正差额</translation>
    </message>
    <message>
        <source>Collect and pay</source>
        <translation>收取并支付</translation>
    </message>
    <message>
        <source>Rounding of each member&apos;s amount</source>
        <translation>各会员金额的舍入方式</translation>
    </message>
    <message>
        <source>None: reject amounts that are not exact</source>
        <translation>不舍入：拒绝不精确的金额</translation>
    </message>
    <message>
        <source>Half up</source>
        <translation>四舍五入</translation>
    </message>
    <message>
        <source>Half to even</source>
        <translation>四舍六入五成双</translation>
    </message>
    <message>
        <source>Down, towards zero</source>
        <translation>向零截断</translation>
    </message>
    <message>
        <source>The clearing house bears the remainder.</source>
        <translation>舍入差额由清算所承担。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::MoneyPlace</name>
    <message>
        <source>Risk</source>
        <translation>风控</translation>
    </message>
    <message>
        <source>Risk rules and backtests</source>
        <translation>风控规则与回测</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>账户</translation>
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
        <source>difference</source>
        <translation>差额</translation>
    </message>
    <message>
        <source>per currency, all participants</source>
        <translation>按币种，所有参与者</translation>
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
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>Holds and locks</source>
        <translation>冻结与锁</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Names and accounts are shown in full for %1.</source>
        <translation>已为 %1 完整显示姓名和账号。</translation>
    </message>
    <message>
        <source>Names and accounts are masked.</source>
        <translation>姓名和账号已脱敏。</translation>
    </message>
    <message>
        <source>show names and accounts in full</source>
        <translation>完整显示姓名和账号</translation>
    </message>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>Scheduled %1</source>
        <translation>预约支付 %1</translation>
    </message>
    <message>
        <source>Scheduled payments</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>Interbank positions and settlement</source>
        <translation>银行间头寸与结算</translation>
    </message>
    <message>
        <source>Lock waits</source>
        <translation>锁等待</translation>
    </message>
    <message>
        <source>all participants</source>
        <translation>所有参与者</translation>
    </message>
    <message>
        <source>Export all matching accounts as CSV</source>
        <translation>将所有匹配的账户导出为 CSV</translation>
    </message>
    <message>
        <source>in transit</source>
        <translation>在途</translation>
    </message>
    <message>
        <source>Totals</source>
        <translation>合计</translation>
    </message>
    <message>
        <source>Totals per currency</source>
        <translation>按币种合计</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另外 %1 笔</translation>
    </message>
    <message>
        <source>Names stay masked because the audit entry could not be written. %1</source>
        <translation>无法写入审计记录，姓名保持脱敏。%1</translation>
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
        <translation>锁等待</translation>
    </message>
    <message>
        <source>Waits %1</source>
        <translation>锁等待 %1</translation>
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
        <source>No money is on hold.</source>
        <translation>没有冻结的资金。</translation>
    </message>
    <message>
        <source>Money is on hold from a payment&apos;s vote until its decision, normally for milliseconds.</source>
        <translation>资金从投票起冻结到作出决定为止，通常只有几毫秒。</translation>
    </message>
    <message>
        <source>excluding %1, which did not start</source>
        <translation>不含未能启动的 %1</translation>
    </message>
    <message>
        <source>not balanced</source>
        <translation>借贷不平衡</translation>
    </message>
    <message>
        <source>partly posted</source>
        <translation>部分入账</translation>
    </message>
    <message>
        <source>balanced</source>
        <translation>借贷平衡</translation>
    </message>
    <message>
        <source>unknown: data lost</source>
        <translation>未知：数据丢失</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>未核对</translation>
    </message>
    <message>
        <source>all participants, as of %1</source>
        <translation>所有参与者，截至 %1</translation>
    </message>
    <message>
        <source>%1; row order is paused</source>
        <translation>%1；已暂停重新排序</translation>
    </message>
    <message>
        <source>Positions</source>
        <translation>头寸</translation>
    </message>
    <message>
        <source>New account...</source>
        <translation>新账户…</translation>
    </message>
    <message>
        <source>node, account, holder, currency; held; amount&gt;100</source>
        <translation>节点、账号、户名、币种；held；amount&gt;100</translation>
    </message>
    <message>
        <source>too large to show</source>
        <translation>数额过大，无法显示</translation>
    </message>
    <message>
        <source>1 lock</source>
        <translation>1 个锁</translation>
    </message>
    <message>
        <source>%1 locks</source>
        <translation>%1 个锁</translation>
    </message>
    <message>
        <source>%1 (oldest %2 shown), %3 waiting</source>
        <translation>%1（显示最早的 %2 个），%3 笔等待</translation>
    </message>
    <message>
        <source>%1, %2 waiting</source>
        <translation>%1，%2 笔等待</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>built-in ledger only</source>
        <translation>仅内置账本</translation>
    </message>
    <message>
        <source>built-in ledger, as of %1</source>
        <translation>内置账本，截至 %1</translation>
    </message>
    <message>
        <source>Postings at %1...</source>
        <translation>%1 的分录…</translation>
    </message>
    <message>
        <source>Check the store of %1...</source>
        <translation>检查 %1 的存储…</translation>
    </message>
    <message>
        <source>Show the payer</source>
        <translation>查看付款方</translation>
    </message>
    <message>
        <source>Show the payee</source>
        <translation>查看收款方</translation>
    </message>
    <message>
        <source>no payment with such an account is selected</source>
        <translation>未选择含该账户的支付</translation>
    </message>
    <message>
        <source>Show the selected account</source>
        <translation>查看所选账户</translation>
    </message>
    <message>
        <source>Payment files</source>
        <translation>支付文件</translation>
    </message>
    <message>
        <source>Loans</source>
        <translation>贷款</translation>
    </message>
    <message>
        <source>Loans and their schedules</source>
        <translation>贷款及还款计划</translation>
    </message>
    <message>
        <source>Securities</source>
        <translation>证券</translation>
    </message>
    <message>
        <source>Securities and instruments</source>
        <translation>证券与金融工具</translation>
    </message>
    <message>
        <source>Books</source>
        <translation>账簿</translation>
    </message>
    <message>
        <source>Books and totals</source>
        <translation>账簿与合计</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>试算平衡表</translation>
    </message>
    <message>
        <source>Money, Books</source>
        <translation>资金，账簿</translation>
    </message>
    <message>
        <source>Import accounts...</source>
        <translation>导入账户…</translation>
    </message>
    <message>
        <source>open a current account or a wallet</source>
        <translation>开立活期账户或钱包</translation>
    </message>
    <message>
        <source>Export a statement...</source>
        <translation>导出对账单…</translation>
    </message>
    <message>
        <source>Reconcile a statement...</source>
        <translation>核对对账单…</translation>
    </message>
    <message>
        <source>Export the journal...</source>
        <translation>导出日记账…</translation>
    </message>
    <message>
        <source>Trial balance, holds or lock waits</source>
        <translation>试算平衡表、冻结资金或锁等待</translation>
    </message>
    <message>
        <source>There are no accounts.</source>
        <translation>还没有账户。</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>A payment needs an account for its payer and one for its payee.</source>
        <translation>一笔支付需要付款方和收款方各有一个账户。</translation>
    </message>
    <message>
        <source>opening balance in doubt</source>
        <translation>期初余额存疑</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::NettingPicture</name>
    <message>
        <source>Nothing is left to settle.</source>
        <translation>没有待结算的款项。</translation>
    </message>
    <message>
        <source>%1 remains to be paid.</source>
        <translation>尚需支付 %1。</translation>
    </message>
    <message>
        <source>Netting reduces %1 to %2</source>
        <translation>轧差后由 %1 降至 %2</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 至 %2：%3</translation>
    </message>
    <message>
        <source>gross payments</source>
        <translation>支付总额</translation>
    </message>
    <message>
        <source>net amounts to pay</source>
        <translation>应付净额</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>在 %1</translation>
    </message>
    <message>
        <source>Example: netting reduces %1 to %2</source>
        <translation>示例：轧差将 %1 减少到 %2</translation>
    </message>
    <message>
        <source>The banks and amounts are invented.</source>
        <translation>银行和金额均为虚构。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::OpenAccountDialog</name>
    <message>
        <source>Current account</source>
        <translation>活期账户</translation>
    </message>
    <message>
        <source>Wallet</source>
        <translation>钱包</translation>
    </message>
    <message>
        <source>The account opens with a zero balance. Fund it with a payment, a deposit or a top-up.</source>
        <translation>开户时余额为零，可通过收款、存款或充值入金。</translation>
    </message>
    <message>
        <source>Bank</source>
        <translation>开户行</translation>
    </message>
    <message>
        <source>Account type</source>
        <translation>账户类型</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>账号</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>Overdraft limit</source>
        <translation>透支额度</translation>
    </message>
    <message>
        <source>Maximum balance</source>
        <translation>余额上限</translation>
    </message>
    <message>
        <source>Daily limit</source>
        <translation>日限额</translation>
    </message>
    <message>
        <source>Open account</source>
        <translation>开户</translation>
    </message>
    <message>
        <source>Opening...</source>
        <translation>正在开户…</translation>
    </message>
    <message>
        <source>The account of %1 was opened.</source>
        <translation>%1 的账户已开立。</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The accounts of %1 are external. Open the account in that service or database.</source>
        <translation>%1 使用外部账户。请在相应的服务或数据库中开户。</translation>
    </message>
    <message>
        <source>Currency or instrument</source>
        <translation>币种或证券</translation>
    </message>
    <message>
        <source>New account</source>
        <translation>新账户</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::OpenLoanDialog</name>
    <message>
        <source>Open a loan</source>
        <translation>发放贷款</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>in the currency of the account</source>
        <translation>以账户的币种计</translation>
    </message>
    <message>
        <source>Annual rate in %</source>
        <translation>年利率（%）</translation>
    </message>
    <message>
        <source>Months</source>
        <translation>期数（月）</translation>
    </message>
    <message>
        <source>one instalment each month</source>
        <translation>每月偿还一期</translation>
    </message>
    <message>
        <source>Payout date</source>
        <translation>放款日期</translation>
    </message>
    <message>
        <source>YYYY-MM-DD; empty for today</source>
        <translation>YYYY-MM-DD；留空表示今天</translation>
    </message>
    <message>
        <source>A loan needs a name and an account.</source>
        <translation>贷款需要名称和账户。</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查…</translation>
    </message>
    <message>
        <source>Pay out %1</source>
        <translation>放款 %1</translation>
    </message>
    <message>
        <source>Payout to %1 on %2. Scheduled interest: %3.</source>
        <translation>于 %2 向 %1 放款。计划利息：%3。</translation>
    </message>
    <message>
        <source>Opening...</source>
        <translation>正在开户…</translation>
    </message>
    <message>
        <source>The loan %1 already exists. Nothing was paid again.</source>
        <translation>贷款 %1 已存在，没有重复放款。</translation>
    </message>
    <message>
        <source>The loan %1 was accepted.</source>
        <translation>贷款 %1 已受理。</translation>
    </message>
    <message>
        <source>Loan name</source>
        <translation>贷款名称</translation>
    </message>
    <message>
        <source>a new one, such as CAR-7</source>
        <translation>新的名称，例如 CAR-7</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::PeriodField</name>
    <message>
        <source>First day</source>
        <translation>起始日</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>截止日</translation>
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
        <source>Position of each bank during the day</source>
        <translation>各银行的日间头寸</translation>
    </message>
    <message>
        <source>%1: peak debt %2</source>
        <translation>%1：欠款峰值 %2</translation>
    </message>
    <message>
        <source>No interbank payments yet.</source>
        <translation>尚无跨行支付。</translation>
    </message>
    <message>
        <source>owes %1</source>
        <translation>应付 %1</translation>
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
        <source>dotted: window closed</source>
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
        <translation>银行间应收应付</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>货币</translation>
    </message>
    <message>
        <source>Set up settlement...</source>
        <translation>设置结算…</translation>
    </message>
    <message>
        <source>Intraday positions</source>
        <translation>日间头寸</translation>
    </message>
    <message>
        <source>Settlement windows</source>
        <translation>结算场次</translation>
    </message>
    <message>
        <source>Interbank settlement is not set up.</source>
        <translation>尚未设置银行间结算。</translation>
    </message>
    <message>
        <source>When a customer pays a customer of another bank, one bank owes the other that amount. Clearing nets these debts, so that only the differences are paid. One bank, the settlement agent, keeps a settlement account for each of the others.</source>
        <translation>客户跨行付款时，付款行即欠收款行这笔款项。清算对这些欠款进行轧差，只需支付净额。由一家银行担任结算代理行，为其他各行开设结算账户。</translation>
    </message>
    <message>
        <source>Add funds...</source>
        <translation>注资…</translation>
    </message>
    <message>
        <source>Repay fund...</source>
        <translation>偿还基金…</translation>
    </message>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>owes  |  is owed</source>
        <translation>应付  |  应收</translation>
    </message>
    <message>
        <source>owes</source>
        <translation>应付</translation>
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
        <source>No bank matches this filter</source>
        <translation>没有匹配此筛选条件的银行</translation>
    </message>
    <message>
        <source>Select a bank in the list</source>
        <translation>请在列表中选择银行</translation>
    </message>
    <message>
        <source>Add external funds to the selected bank&apos;s settlement account</source>
        <translation>向所选银行的结算账户注入外部资金</translation>
    </message>
    <message>
        <source>Limit how much the selected bank may owe the other banks</source>
        <translation>限制所选银行对其他银行的欠款总额</translation>
    </message>
    <message>
        <source>Allow an overdraft on the selected bank&apos;s settlement account, against collateral</source>
        <translation>凭抵押品允许所选银行的结算账户透支</translation>
    </message>
    <message>
        <source>The fund covers a bank&apos;s shortfall at settlement</source>
        <translation>结算时由基金垫付银行的资金缺口</translation>
    </message>
    <message>
        <source>This bank owes nothing to the guarantee fund</source>
        <translation>该银行对担保基金没有欠款</translation>
    </message>
    <message>
        <source>The current window has no debts</source>
        <translation>当前场次没有欠款</translation>
    </message>
    <message>
        <source>Nothing is due. Close the window first.</source>
        <translation>没有到期款项，请先关闭场次。</translation>
    </message>
    <message>
        <source>window</source>
        <translation>场次</translation>
    </message>
    <message>
        <source>closed</source>
        <translation>关闭时间</translation>
    </message>
    <message>
        <source>settled</source>
        <translation>结算时间</translation>
    </message>
    <message>
        <source>Closed windows</source>
        <translation>已关闭的场次</translation>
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
        <source>Bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>pays %1</source>
        <translation>应付 %1</translation>
    </message>
    <message>
        <source>Filter banks</source>
        <translation>筛选银行</translation>
    </message>
    <message>
        <source>available</source>
        <translation>可用资金</translation>
    </message>
    <message>
        <source>shortfall</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>Interbank positions</source>
        <translation>银行间头寸</translation>
    </message>
    <message>
        <source>amount due</source>
        <translation>到期金额</translation>
    </message>
    <message>
        <source>receives %1</source>
        <translation>应收 %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Add to fund...</source>
        <translation>向基金注资…</translation>
    </message>
    <message>
        <source>Close settlement window...</source>
        <translation>关闭结算场次…</translation>
    </message>
    <message>
        <source>Settle debts...</source>
        <translation>结算债务…</translation>
    </message>
    <message>
        <source>Set credit line...</source>
        <translation>设定信用额度…</translation>
    </message>
    <message>
        <source>Set cap...</source>
        <translation>设置上限…</translation>
    </message>
    <message>
        <source>Book an adjustment...</source>
        <translation>记入调整…</translation>
    </message>
    <message>
        <source>Alert: %1</source>
        <translation>告警：%1</translation>
    </message>
    <message>
        <source>Settlement is stopped until the correction of a dismissed payment is booked.</source>
        <translation>结算已停止，须先记入一笔未补偿即清除的支付的更正。</translation>
    </message>
    <message>
        <source>Settlement is stopped, because %1.</source>
        <translation>结算已停止，因为%1。</translation>
    </message>
    <message>
        <source>Settlement is stopped</source>
        <translation>结算已停止</translation>
    </message>
    <message>
        <source>Review corrections</source>
        <translation>复核更正</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::PreviewedDialog</name>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>a CSV file or an Excel workbook</source>
        <translation>CSV 文件或 Excel 工作簿</translation>
    </message>
    <message>
        <source>Columns: %1</source>
        <translation>列：%1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>Choose a file.</source>
        <translation>请选择文件。</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ReconcileDialog</name>
    <message>
        <source>Reconcile a statement</source>
        <translation>核对对账单</translation>
    </message>
    <message>
        <source>Statement</source>
        <translation>对账单</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Number at the bank</source>
        <translation>银行方账号</translation>
    </message>
    <message>
        <source>only if the statement uses another number</source>
        <translation>仅在对账单使用其他账号时填写</translation>
    </message>
    <message>
        <source>difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>day</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>in the statement</source>
        <translation>对账单金额</translation>
    </message>
    <message>
        <source>in the ledger</source>
        <translation>账本金额</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>a camt.053 file</source>
        <translation>camt.053 文件</translation>
    </message>
    <message>
        <source>Reading the statement...</source>
        <translation>正在读取对账单…</translation>
    </message>
    <message>
        <source>The statement has %1 accounts. Enter the one to reconcile.</source>
        <translation>对账单包含 %1 个账户。请输入要核对的账户。</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Enter the file of the statement.</source>
        <translation>请输入对账单文件。</translation>
    </message>
    <message>
        <source>Recording the result...</source>
        <translation>正在记录结果…</translation>
    </message>
    <message>
        <source>Comparing the statement with the ledger...</source>
        <translation>正在比对对账单与账本…</translation>
    </message>
    <message>
        <source>probable match</source>
        <translation>可能匹配</translation>
    </message>
    <message>
        <source>%1 of %2 entries match. Closing balance: %3 in the statement, %4 in the ledger.</source>
        <translation>%2 个条目中有 %1 个匹配。期末余额：对账单为 %3，账本为 %4。</translation>
    </message>
    <message>
        <source>Entries that are not booked yet: %1.</source>
        <translation>尚未入账的条目：%1。</translation>
    </message>
    <message>
        <source>The account mirrors that of the statement, so the signs are reversed.</source>
        <translation>此账户是对账单账户的镜像，因此正负号相反。</translation>
    </message>
    <message>
        <source>Differences: %1 new, %2 closed, %3 open.</source>
        <translation>差异：新增 %1，关闭 %2，未处理 %3。</translation>
    </message>
    <message>
        <source>Differences: %1. Nothing is recorded yet.</source>
        <translation>差异：%1。尚未记录。</translation>
    </message>
    <message>
        <source>A statement may be missing after %1.</source>
        <translation>%1 之后可能缺少对账单。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Show the differences on the Desk</source>
        <translation>在处置台查看差异</translation>
    </message>
    <message>
        <source>Record the result</source>
        <translation>记录结果</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::RiskPage</name>
    <message>
        <source>Select a CSV file of labelled payments</source>
        <translation>选择带标签的支付 CSV 文件</translation>
    </message>
    <message>
        <source>Risk rules</source>
        <translation>风控规则</translation>
    </message>
    <message>
        <source>Load rules...</source>
        <translation>加载规则…</translation>
    </message>
    <message>
        <source>Precision</source>
        <translation>精确率</translation>
    </message>
    <message>
        <source>The share of the alerts that are labelled as fraud.</source>
        <translation>告警中被标记为欺诈的比例。</translation>
    </message>
    <message>
        <source>Recall</source>
        <translation>召回率</translation>
    </message>
    <message>
        <source>The share of the known frauds that raise an alert.</source>
        <translation>已知欺诈中触发告警的比例。</translation>
    </message>
    <message>
        <source>Recall by amount</source>
        <translation>金额召回率</translation>
    </message>
    <message>
        <source>The share of the fraudulent money that raises an alert.</source>
        <translation>欺诈金额中触发告警的比例。</translation>
    </message>
    <message>
        <source>Results by rule</source>
        <translation>各规则的结果</translation>
    </message>
    <message>
        <source>Backtest</source>
        <translation>回测</translation>
    </message>
    <message>
        <source>Test on history</source>
        <translation>用历史回测</translation>
    </message>
    <message>
        <source>Test on a file...</source>
        <translation>用文件回测…</translation>
    </message>
    <message>
        <source>The history is incomplete: %1.</source>
        <translation>历史记录不完整：%1。</translation>
    </message>
    <message>
        <source>Each rule has a name, points and a filter. Changes take effect only when you load them.</source>
        <translation>每条规则包含名称、分值和筛选条件。修改在加载后才会生效。</translation>
    </message>
    <message>
        <source>draft; none in force</source>
        <translation>草稿；尚无生效规则</translation>
    </message>
    <message>
        <source>in force</source>
        <translation>已生效</translation>
    </message>
    <message>
        <source>draft</source>
        <translation>草稿</translation>
    </message>
    <message>
        <source>Each label becomes known %1 days after its payment.</source>
        <translation>每个标签在支付 %1 天后才视为已知。</translation>
    </message>
    <message>
        <source>Testing the rules...</source>
        <translation>正在回测规则…</translation>
    </message>
    <message>
        <source>shadow rule, tested as if enforced</source>
        <translation>影子规则，按已生效回测</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 笔未知</translation>
    </message>
    <message>
        <source>The rules have changed. Test them again.</source>
        <translation>规则已修改，请重新回测。</translation>
    </message>
    <message>
        <source>There are no payments to test the rules on.</source>
        <translation>没有可用于回测的支付。</translation>
    </message>
    <message>
        <source>Payments: %1. Labelled as fraud: %2. To review: %3. Rejected: %4. Drag a threshold to compare.</source>
        <translation>支付 %1 笔，标记为欺诈 %2 笔，需审核 %3 笔，被拒绝 %4 笔。拖动阈值即可比较。</translation>
    </message>
    <message>
        <source>Load the risk rules</source>
        <translation>加载风控规则</translation>
    </message>
    <message>
        <source>No rule will be enforced, so no payment will be held for review or rejected.</source>
        <translation>没有规则会被执行，因此不会有支付被转入审核或被拒绝。</translation>
    </message>
    <message>
        <source>These rules replace those in force. New payments will be held for review from %1 points and rejected from %2.</source>
        <translation>这些规则将替换现行规则。新支付达到 %1 分时转入审核，达到 %2 分时被拒绝。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Load rules</source>
        <translation>加载规则</translation>
    </message>
    <message>
        <source>The risk rules are in force.</source>
        <translation>风控规则已生效。</translation>
    </message>
    <message>
        <source>load the risk rules</source>
        <translation>加载风控规则</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Alerts without a label: %1. If some of them are fraud, precision and recall are higher.</source>
        <translation>有 %1 条告警未标记。若其中有欺诈，精确率和召回率会更高。</translation>
    </message>
    <message>
        <source>Warning: %1.</source>
        <translation>警告：%1。</translation>
    </message>
    <message>
        <source>Further warnings: %1.</source>
        <translation>另有 %1 条警告。</translation>
    </message>
    <message>
        <source>The risk rules are in force, but parts of them cannot match. See the warnings below the rules.</source>
        <translation>风控规则已生效，但部分内容无法匹配。请查看规则下方的警告。</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Payments that would be reviewed or rejected.</source>
        <translation>将被审核或拒绝的支付。</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>points</source>
        <translation>分值</translation>
    </message>
    <message>
        <source>hits</source>
        <translation>命中</translation>
    </message>
    <message>
        <source>fraud</source>
        <translation>欺诈</translation>
    </message>
    <message>
        <source>precision</source>
        <translation>精确率</translation>
    </message>
    <message>
        <source>%1 a day</source>
        <translation>每天 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ScheduledPage</name>
    <message>
        <source>Scheduled</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>Cancel payment...</source>
        <translation>取消支付…</translation>
    </message>
    <message>
        <source>Filter scheduled payments</source>
        <translation>筛选预约支付</translation>
    </message>
    <message>
        <source>Scheduled payments</source>
        <translation>预约支付</translation>
    </message>
    <message>
        <source>1 waiting</source>
        <translation>1 笔等待中</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 笔等待中</translation>
    </message>
    <message>
        <source>The filter is not valid.</source>
        <translation>筛选条件无效。</translation>
    </message>
    <message>
        <source>No results.</source>
        <translation>没有结果。</translation>
    </message>
    <message>
        <source>No payments are scheduled.</source>
        <translation>没有预约支付。</translation>
    </message>
    <message>
        <source>To schedule a payment, give it a future execution date, or import a file with such dates. You can cancel it until that date.</source>
        <translation>为支付指定未来的执行日期，或导入带有此类日期的文件，即可预约。执行日期之前可以取消。</translation>
    </message>
    <message>
        <source>Select a payment that is still scheduled</source>
        <translation>请选择尚未执行的预约支付</translation>
    </message>
    <message>
        <source>waiting for their execution date; the Desk also finds those that have ended</source>
        <translation>等待执行日期；已结束的可在处置台搜索</translation>
    </message>
    <message>
        <source>open the scheduled payments first</source>
        <translation>请先打开预约支付</translation>
    </message>
    <message>
        <source>Cancel the scheduled payment...</source>
        <translation>取消预约支付…</translation>
    </message>
    <message>
        <source>New payment...</source>
        <translation>新建支付…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ScheduledRows</name>
    <message>
        <source>reference</source>
        <translation>参考号</translation>
    </message>
    <message>
        <source>debtor → creditor</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>creditor account</source>
        <translation>收款方账户</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>受理时间</translation>
    </message>
    <message>
        <source>execution date</source>
        <translation>执行日期</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>说明</translation>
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
        <source>status</source>
        <translation>状态</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::ScoreHistogram</name>
    <message>
        <source>Payments by risk score</source>
        <translation>按风险评分统计的支付</translation>
    </message>
    <message>
        <source>Review %1</source>
        <translation>审核 %1</translation>
    </message>
    <message>
        <source>Reject %1</source>
        <translation>拒绝 %1</translation>
    </message>
    <message>
        <source>Payments by score, logarithmic</source>
        <translation>各评分的支付笔数（对数刻度）</translation>
    </message>
    <message>
        <source>Good or unlabelled</source>
        <translation>正常或未标记</translation>
    </message>
    <message>
        <source>Fraud</source>
        <translation>欺诈</translation>
    </message>
    <message>
        <source>Score %1: %2 fraud, %3 good, %4 unlabelled</source>
        <translation>评分 %1：欺诈 %2 笔，正常 %3 笔，未标记 %4 笔</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::SecuritiesPage</name>
    <message>
        <source>code</source>
        <translation>代码</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>decimals</source>
        <translation>小数位数</translation>
    </message>
    <message>
        <source>Instruments</source>
        <translation>证券品种</translation>
    </message>
    <message>
        <source>Reading...</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Add an instrument...</source>
        <translation>添加金融工具…</translation>
    </message>
    <message>
        <source>Settle a trade...</source>
        <translation>交收证券交易…</translation>
    </message>
    <message>
        <source>Import trades...</source>
        <translation>导入证券交易…</translation>
    </message>
    <message>
        <source>Run variation margin...</source>
        <translation>结算变动保证金…</translation>
    </message>
    <message>
        <source>The instruments are unknown.</source>
        <translation>金融工具情况未知。</translation>
    </message>
    <message>
        <source>No instruments are registered.</source>
        <translation>还没有登记金融工具。</translation>
    </message>
    <message>
        <source>Add a share or a bond here before you open accounts for it and settle trades.</source>
        <translation>先在此添加股票或债券，再为其开立账户并结算交易。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::SettlementActs</name>
    <message>
        <source>Set up settlement</source>
        <translation>设置结算</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Amount in %1</source>
        <translation>金额（%1）</translation>
    </message>
    <message>
        <source>%2 allows the settlement account of %1 to be overdrawn by this amount. Enter the collateral that %1 has pledged. It is recorded in the audit trail.</source>
        <translation>%2 允许 %1 的结算账户透支至此金额。请填写 %1 提供的抵押品，该信息将记入审计记录。</translation>
    </message>
    <message>
        <source>Set credit line</source>
        <translation>设定信用额度</translation>
    </message>
    <message>
        <source>The remaining shortfall will be %1.</source>
        <translation>届时缺口仍有 %1。</translation>
    </message>
    <message>
        <source>The bank will be able to pay %1.</source>
        <translation>届时该银行可支付 %1。</translation>
    </message>
    <message>
        <source>Add to the guarantee fund</source>
        <translation>向担保基金注资</translation>
    </message>
    <message>
        <source>At settlement, you can use the fund to cover a bank&apos;s shortfall. The bank then owes that amount to the fund. The fund holds %1 at %2. The amount that you add is external money.</source>
        <translation>结算时可动用基金垫付银行的缺口，该银行随后须向基金偿还。基金在 %2 现有 %1。注入的资金来自外部。</translation>
    </message>
    <message>
        <source>%1 owes the fund %2. It repays from its settlement account, where %3 is available.</source>
        <translation>%1 欠基金 %2，将从其结算账户偿还，该账户可用 %3。</translation>
    </message>
    <message>
        <source>Cap of %1</source>
        <translation>%1 的上限</translation>
    </message>
    <message>
        <source>Close the window</source>
        <translation>关闭场次</translation>
    </message>
    <message>
        <source>Settle</source>
        <translation>结算</translation>
    </message>
    <message>
        <source>pays %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>settle</source>
        <translation>结算</translation>
    </message>
    <message>
        <source>The cap is set.</source>
        <translation>上限已设置。</translation>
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
        <source>It has a credit line of %1.</source>
        <translation>它有 %1 的信用额度。</translation>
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
        <source>Enter an amount, such as 50000.00</source>
        <translation>请输入金额，例如 50000.00</translation>
    </message>
    <message>
        <source>At most %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>Add funds for %1</source>
        <translation>为 %1 注资</translation>
    </message>
    <message>
        <source>External funds are credited to the settlement account of %1 at %2.</source>
        <translation>外部资金将记入 %1 在 %2 的结算账户。</translation>
    </message>
    <message>
        <source>Add funds</source>
        <translation>注资</translation>
    </message>
    <message>
        <source>Credit line of %1</source>
        <translation>%1 的信用额度</translation>
    </message>
    <message>
        <source>Repay the guarantee fund</source>
        <translation>偿还担保基金</translation>
    </message>
    <message>
        <source>Repay</source>
        <translation>偿还</translation>
    </message>
    <message>
        <source>The guarantee fund holds only %1.</source>
        <translation>担保基金只有 %1。</translation>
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
        <source>%1 is short of %2</source>
        <translation>%1 缺口 %2</translation>
    </message>
    <message>
        <source>%1 is due, but %2. No bank is paid until the shortfall is covered. Add funds, grant a credit line, or use the guarantee fund.</source>
        <translation>%1 已到期，但 %2。补足缺口之前无法向任何银行付款。请注资、授予信用额度或动用担保基金。</translation>
    </message>
    <message>
        <source>%1 is due, and every bank can pay.</source>
        <translation>%1 已到期，各银行资金充足。</translation>
    </message>
    <message>
        <source>The window is open. Windows close automatically at 10:00, 14:00 and 18:00, and are then settled.</source>
        <translation>场次开放中。场次在 10:00、14:00 和 18:00 自动关闭，随后结算。</translation>
    </message>
    <message>
        <source>Everything is settled.</source>
        <translation>已全部结算。</translation>
    </message>
    <message>
        <source>%1 has no cap.</source>
        <translation>%1 未设欠款上限。</translation>
    </message>
    <message>
        <source>%1 has the minimum cap of %2. It can receive payments, but can send only as much as it is owed.</source>
        <translation>%1 的上限为最低值 %2：可以收款，付款不得超过其应收金额。</translation>
    </message>
    <message>
        <source>%1 may owe the other banks at most %2.</source>
        <translation>%1 对其他银行的欠款上限为 %2。</translation>
    </message>
    <message>
        <source>Its settlement account has a balance of %1.</source>
        <translation>其结算账户余额为 %1。</translation>
    </message>
    <message>
        <source>It owes the guarantee fund %1.</source>
        <translation>它欠担保基金 %1。</translation>
    </message>
    <message>
        <source>The cap exceeds its available funds.</source>
        <translation>该上限高于其可用资金。</translation>
    </message>
    <message>
        <source>Select the settlement agent: the bank that keeps a settlement account for each of the others. It cannot be changed later. From then on, each interbank payment updates the banks&apos; positions. This step moves no customer money.</source>
        <translation>请选择结算代理行，即为其他各行开设结算账户的银行，此后不能更改。之后每笔跨行支付都会更新各行头寸。此步骤不涉及客户资金。</translation>
    </message>
    <message>
        <source>Settlement agent</source>
        <translation>结算代理行</translation>
    </message>
    <message>
        <source>Set up</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Set cap</source>
        <translation>设置上限</translation>
    </message>
    <message>
        <source>The current interbank debts of %1 become due. Later payments belong to the next window. This step moves no money.</source>
        <translation>当前银行间欠款 %1 将到期，此后的支付计入下一场次。此步骤不划转资金。</translation>
    </message>
    <message>
        <source>Settlement is one atomic payment between the banks&apos; accounts at %1.</source>
        <translation>结算是各银行在 %1 的账户之间的一笔原子支付。</translation>
    </message>
    <message>
        <source>receives %1</source>
        <translation>应收 %1</translation>
    </message>
    <message>
        <source>pays %1, shortfall %2</source>
        <translation>应付 %1，缺口 %2</translation>
    </message>
    <message>
        <source>Cover %1 from the guarantee fund, which holds %2</source>
        <translation>由担保基金垫付 %1（基金现有 %2）</translation>
    </message>
    <message>
        <source>Every bank is paid. A bank with a shortfall will owe it to the fund.</source>
        <translation>各银行都将收到款项。存在缺口的银行须向基金偿还。</translation>
    </message>
    <message>
        <source>No money was moved: %1</source>
        <translation>未划转资金：%1</translation>
    </message>
    <message>
        <source>No money was moved, because %1 cannot pay.</source>
        <translation>%1 资金不足，未划转资金。</translation>
    </message>
    <message>
        <source>%1 was repaid to the guarantee fund.</source>
        <translation>已向担保基金偿还 %1。</translation>
    </message>
    <message>
        <source>Window %1 is closed, and %2 is due.</source>
        <translation>场次 %1 已关闭，%2 到期。</translation>
    </message>
    <message>
        <source>Settled: %1 was paid.</source>
        <translation>已结算：共支付 %1。</translation>
    </message>
    <message>
        <source>%1 was added.</source>
        <translation>已注资 %1。</translation>
    </message>
    <message>
        <source>Interbank settlement is set up.</source>
        <translation>银行间结算已设置。</translation>
    </message>
    <message>
        <source>Book an adjustment</source>
        <translation>记入调整</translation>
    </message>
    <message>
        <source>The amount is added to the account that is wrong, against that bank&apos;s suspense account. It may be negative. Above the approval threshold, another user must release it.</source>
        <translation>该金额记入有误的账户，对方账户为该银行的暂记账户。金额可以为负。超过审批阈值时，须由另一名用户放行。</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Book</source>
        <translation>入账</translation>
    </message>
    <message>
        <source>The adjustment of %1 is booked.</source>
        <translation>%1 的调整已入账。</translation>
    </message>
    <message>
        <source>Choose the account that is wrong</source>
        <translation>请选择有误的账户</translation>
    </message>
    <message>
        <source>A payment fails if it would make %1 owe the other banks more than this amount. Existing debts are not affected. Enter 0 to allow no further debt, or leave the field empty to remove the cap.</source>
        <translation>如果一笔支付会使 %1 对其他银行的欠款超过此金额，该支付将失败。现有欠款不受影响。输入 0 表示不允许新增欠款，留空则取消限额。</translation>
    </message>
    <message>
        <source>With this shortfall, the settlement will fail and no money will move.</source>
        <translation>存在此缺口时，结算将失败，资金不会转移。</translation>
    </message>
    <message>
        <source>The payment of %1 is not decided yet. Open it on the Desk to see its state.</source>
        <translation>%1 的支付尚未决定。请在处置台打开它以查看状态。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::StatementDialog</name>
    <message>
        <source>Export a statement</source>
        <translation>导出对账单</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>期间</translation>
    </message>
    <message>
        <source>Save as...</source>
        <translation>另存为…</translation>
    </message>
    <message>
        <source>Enter an account.</source>
        <translation>请输入账户。</translation>
    </message>
    <message>
        <source>Reading the postings...</source>
        <translation>正在读取入账记录…</translation>
    </message>
    <message>
        <source>Saved %1. Entries: %2. Opening balance: %3. Closing balance: %4.</source>
        <translation>已保存 %1。条目：%2。期初余额：%3。期末余额：%4。</translation>
    </message>
    <message>
        <source>The day has not ended, so the statement is provisional.</source>
        <translation>当天尚未结束，因此对账单是临时的。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::TradesDialog</name>
    <message>
        <source>Import trades</source>
        <translation>导入证券交易</translation>
    </message>
    <message>
        <source>Settle a trade</source>
        <translation>交收证券交易</translation>
    </message>
    <message>
        <source>trade</source>
        <translation>交易</translation>
    </message>
    <message>
        <source>date</source>
        <translation>日期</translation>
    </message>
    <message>
        <source>buyer → seller</source>
        <translation>买方 → 卖方</translation>
    </message>
    <message>
        <source>quantity</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Trade ID</source>
        <translation>交易编号</translation>
    </message>
    <message>
        <source>the same ID never settles twice</source>
        <translation>同一编号不会重复交收</translation>
    </message>
    <message>
        <source>Settlement date</source>
        <translation>交收日</translation>
    </message>
    <message>
        <source>YYYY-MM-DD; empty for today</source>
        <translation>YYYY-MM-DD；留空表示今天</translation>
    </message>
    <message>
        <source>ISIN or code</source>
        <translation>ISIN 或代码</translation>
    </message>
    <message>
        <source>Quantity</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>Price</source>
        <translation>价格</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>instead of the price</source>
        <translation>用于代替价格</translation>
    </message>
    <message>
        <source>Buyer&apos;s cash</source>
        <translation>买方资金账户</translation>
    </message>
    <message>
        <source>Buyer&apos;s securities</source>
        <translation>买方证券账户</translation>
    </message>
    <message>
        <source>Seller&apos;s cash</source>
        <translation>卖方资金账户</translation>
    </message>
    <message>
        <source>Seller&apos;s securities</source>
        <translation>卖方证券账户</translation>
    </message>
    <message>
        <source>Settle the trade</source>
        <translation>交收这笔交易</translation>
    </message>
    <message>
        <source>Settle %1 trades</source>
        <translation>交收 %1 笔交易</translation>
    </message>
    <message>
        <source>Settling...</source>
        <translation>正在结算…</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>of one unit, or a percentage such as 99.875%</source>
        <translation>单价，或 99.875% 这样的百分比</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::TrialBalancePane</name>
    <message>
        <source>bank</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>holder</source>
        <translation>户名</translation>
    </message>
    <message>
        <source>debit balance</source>
        <translation>借方余额</translation>
    </message>
    <message>
        <source>credit balance</source>
        <translation>贷方余额</translation>
    </message>
    <message>
        <source>Save as CSV...</source>
        <translation>保存为 CSV…</translation>
    </message>
    <message>
        <source>At the end of</source>
        <translation>截至日终</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>Trial balance</source>
        <translation>试算平衡表</translation>
    </message>
    <message>
        <source>Save the trial balance</source>
        <translation>保存试算平衡表</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>There is no trial balance to save</source>
        <translation>没有可保存的试算平衡表</translation>
    </message>
    <message>
        <source>Reading the postings...</source>
        <translation>正在读取入账记录…</translation>
    </message>
    <message>
        <source>Opening balances</source>
        <translation>开户余额</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>合计</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::WaitsModel</name>
    <message>
        <source>in doubt</source>
        <translation>存疑</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>behind %1</source>
        <translation>排在 %1 之后</translation>
    </message>
    <message>
        <source>voting</source>
        <translation>投票中</translation>
    </message>
    <message>
        <source>waiting for another lock</source>
        <translation>正在等待其他锁</translation>
    </message>
    <message>
        <source>holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>just released</source>
        <translation>刚释放</translation>
    </message>
    <message>
        <source>1 waiting</source>
        <translation>1 笔等待中</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 笔等待中</translation>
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
        <source>position</source>
        <translation>排位</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::money::WaitsPane</name>
    <message>
        <source>Lock waits</source>
        <translation>锁等待</translation>
    </message>
    <message>
        <source>Lock waits at that time are unknown.</source>
        <translation>该时间点的锁等待情况未知。</translation>
    </message>
    <message>
        <source>Lock waits are not recorded in the logs.</source>
        <translation>日志不记录锁等待。</translation>
    </message>
    <message>
        <source>No payment is waiting for a lock.</source>
        <translation>没有支付在等待锁。</translation>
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
        <source>waiting for %1</source>
        <translation>已等待 %1</translation>
    </message>
    <message>
        <source>behind %1</source>
        <translation>排在 %1 之后</translation>
    </message>
    <message>
        <source>A payment waits if other payments have the funds that it needs on hold. It fails if the wait times out.</source>
        <translation>如果所需资金被其他支付冻结，支付就会等待。等待超时则支付失败。</translation>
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
        <source>Show them</source>
        <translation>显示这些账户</translation>
    </message>
    <message>
        <source>Customer accounts or internal accounts</source>
        <translation>客户账户或内部账户</translation>
    </message>
    <message>
        <source>Banks keep internal accounts for fees, cards, clearing and settlement</source>
        <translation>银行为手续费、银行卡、清算和结算设有内部账户</translation>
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
        <source>No internal account matches.</source>
        <translation>没有匹配的内部账户。</translation>
    </message>
    <message>
        <source>No customer account matches.</source>
        <translation>没有匹配的客户账户。</translation>
    </message>
    <message>
        <source>Matching customer accounts: %1.</source>
        <translation>匹配的客户账户：%1 个。</translation>
    </message>
    <message>
        <source>Matching internal accounts: %1.</source>
        <translation>匹配的内部账户：%1 个。</translation>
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
        <source>no data</source>
        <translation>无数据</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Copy as table</source>
        <translation>复制为表格</translation>
    </message>
    <message>
        <source>Show as table</source>
        <translation>以表格显示</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::AddBankDialog</name>
    <message>
        <source>Add the bank %1</source>
        <translation>添加银行 %1</translation>
    </message>
    <message>
        <source>The cluster restarts, which disconnects other clients and removes injected faults. A bank cannot be removed again.</source>
        <translation>集群将重启，其他客户端会断开连接，已注入的故障会被移除。银行添加后无法移除。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>built-in ledger</source>
        <translation>内置账本</translation>
    </message>
    <message>
        <source>For your own accounts, enter a postgresql://, mysql://, mariadb:// or grpc:// address.</source>
        <translation>如使用自己的账户，请输入 postgresql://、mysql://、mariadb:// 或 grpc:// 地址。</translation>
    </message>
    <message>
        <source>Add and restart</source>
        <translation>添加并重启</translation>
    </message>
    <message>
        <source>Changing the configuration...</source>
        <translation>正在更改配置…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::AdminPlace</name>
    <message>
        <source>Admin</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Cluster settings</source>
        <translation>集群设置</translation>
    </message>
    <message>
        <source>Banks</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Users and permissions</source>
        <translation>用户与权限</translation>
    </message>
    <message>
        <source>Integrations</source>
        <translation>集成</translation>
    </message>
    <message>
        <source>Subscriptions and notification channels</source>
        <translation>订阅和通知渠道</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Verify the logs</source>
        <translation>校验日志</translation>
    </message>
    <message>
        <source>Review the recovery</source>
        <translation>复核恢复情况</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ApplicationDialog</name>
    <message>
        <source>Add an application</source>
        <translation>添加应用</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>修改 %1</translation>
    </message>
    <message>
        <source>Create a new token for %1</source>
        <translation>为 %1 创建新令牌</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>The application&apos;s current token stops working at once.</source>
        <translation>该应用的当前令牌将立即失效。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Add the application</source>
        <translation>添加应用</translation>
    </message>
    <message>
        <source>Save the application</source>
        <translation>保存应用</translation>
    </message>
    <message>
        <source>Replace the token</source>
        <translation>更换令牌</translation>
    </message>
    <message>
        <source>Remove the application</source>
        <translation>移除应用</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>lower-case letters, digits or hyphens</source>
        <translation>小写字母、数字或连字符</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>pays from its accounts</source>
        <translation>从其账户付款</translation>
    </message>
    <message>
        <source>collects into its accounts</source>
        <translation>向其账户收款</translation>
    </message>
    <message>
        <source>It can debit any customer, up to these limits. Their consent is not checked.</source>
        <translation>它可以在这些限额内从任何客户扣款，系统不会检查客户是否同意。</translation>
    </message>
    <message>
        <source>Accounts</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>separated by commas</source>
        <translation>以逗号分隔</translation>
    </message>
    <message>
        <source>Per payment</source>
        <translation>单笔限额</translation>
    </message>
    <message>
        <source>Per day</source>
        <translation>每日限额</translation>
    </message>
    <message>
        <source>Currency</source>
        <translation>币种</translation>
    </message>
    <message>
        <source>Calls a second</source>
        <translation>每秒调用数</translation>
    </message>
    <message>
        <source>Adopt the payments and keys of an earlier application of this name</source>
        <translation>接管先前同名应用的支付和幂等键</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>无限额</translation>
    </message>
    <message>
        <source>An application that collects needs both limits.</source>
        <translation>收款应用必须设置这两项限额。</translation>
    </message>
    <message>
        <source>Enter the application&apos;s name.</source>
        <translation>请输入应用名称。</translation>
    </message>
    <message>
        <source>Enter at least one account.</source>
        <translation>请至少输入一个账户。</translation>
    </message>
    <message>
        <source>Enter a whole number of calls a second.</source>
        <translation>请输入整数的每秒调用数。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Copy the token now. It cannot be shown again.</source>
        <translation>请立即复制令牌，之后无法再次显示。</translation>
    </message>
    <message>
        <source>Copy the token</source>
        <translation>复制令牌</translation>
    </message>
    <message>
        <source>The token is on the clipboard.</source>
        <translation>令牌已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Token of %1</source>
        <translation>%1 的令牌</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ApprovalNotifier</name>
    <message>
        <source>%1 requests your approval to %2 for %3. Reason: %4</source>
        <translation>%1 请求您审批：%2（%3）。理由：%4</translation>
    </message>
    <message>
        <source>%1 approved your request for %2.</source>
        <translation>%1 批准了您关于 %2 的请求。</translation>
    </message>
    <message>
        <source>%1 approved your request for %2: %3</source>
        <translation>%1 批准了您关于 %2 的请求：%3</translation>
    </message>
    <message>
        <source>%1 declined your request for %2: %3</source>
        <translation>%1 驳回了您关于 %2 的请求：%3</translation>
    </message>
    <message>
        <source>Your request to %1 for %2 has expired because the evidence changed: %3</source>
        <translation>您的请求已过期：%1（%2）。证据已变化：%3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::BackupDialog</name>
    <message>
        <source>It has %1 records, as of %2.</source>
        <translation>其中有 %1 条记录，截至 %2。</translation>
    </message>
    <message>
        <source>The log of %1 is incomplete, because it was damaged.</source>
        <translation>%1 的日志已损坏，因此不完整。</translation>
    </message>
    <message>
        <source>The journal of outages is missing, because it was damaged.</source>
        <translation>停机记录已损坏，因此缺失。</translation>
    </message>
    <message>
        <source>Back up the cluster</source>
        <translation>备份集群</translation>
    </message>
    <message>
        <source>Payments continue meanwhile. The directory must be new or empty. External accounts are not included.</source>
        <translation>备份期间支付照常进行。目录必须是新目录或空目录。备份不包含外部账户。</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Back up</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>Enter a directory.</source>
        <translation>请输入目录。</translation>
    </message>
    <message>
        <source>Copying and verifying the logs...</source>
        <translation>正在复制并校验日志…</translation>
    </message>
    <message>
        <source>The backup is in %1.</source>
        <translation>备份位于 %1。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>All logs are intact: %1 records.</source>
        <translation>所有日志完好：共 %1 条记录。</translation>
    </message>
    <message>
        <source>The logs are damaged:</source>
        <translation>日志已损坏：</translation>
    </message>
    <message>
        <source>A loss of records was accepted at %1.</source>
        <translation>%1 曾接受记录丢失。</translation>
    </message>
    <message>
        <source>For all problems, run indoubtctl log verify.</source>
        <translation>要查看全部问题，请运行 indoubtctl log verify。</translation>
    </message>
    <message>
        <source>The built-in ledger is NOT balanced in %1.</source>
        <translation>内置账本的 %1 借贷不平衡。</translation>
    </message>
    <message>
        <source>The total in %1 cannot be checked, because records were lost.</source>
        <translation>有记录丢失，因此无法检查 %1 的总额。</translation>
    </message>
    <message>
        <source>The built-in ledger is balanced in %1.</source>
        <translation>内置账本的 %1 借贷平衡。</translation>
    </message>
    <message>
        <source>The log of %1 has no snapshot, so a restored node would load all of it into memory. Back up again later.</source>
        <translation>%1 的日志没有快照，恢复后的节点会将整个日志载入内存。请稍后重新备份。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::BackupsPage</name>
    <message>
        <source>Evidence: %1.</source>
        <translation>依据：%1。</translation>
    </message>
    <message>
        <source>Before you accept it: %1.</source>
        <translation>接受之前：%1。</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>Back up...</source>
        <translation>备份…</translation>
    </message>
    <message>
        <source>Restore as a new cluster...</source>
        <translation>恢复为新集群…</translation>
    </message>
    <message>
        <source>A backup copies the logs and settings while payments continue. External accounts are not included.</source>
        <translation>备份会复制日志和设置，期间支付照常进行。不包含外部账户。</translation>
    </message>
    <message>
        <source>Verification</source>
        <translation>校验</translation>
    </message>
    <message>
        <source>Verify the logs</source>
        <translation>校验日志</translation>
    </message>
    <message>
        <source>This reads every record, compares the nodes&apos; logs and checks the totals. It changes nothing.</source>
        <translation>此操作读取每条记录，比对各节点的日志并检查总额，不作任何更改。</translation>
    </message>
    <message>
        <source>Recovery review</source>
        <translation>恢复复核</translation>
    </message>
    <message>
        <source>what cannot be proved after a loss, a restore or a dismissal</source>
        <translation>记录丢失、恢复备份或未补偿即清除之后无法证实的事项</translation>
    </message>
    <message>
        <source>Accept the item...</source>
        <translation>接受该事项…</translation>
    </message>
    <message>
        <source>Nothing waits for a review.</source>
        <translation>没有等待复核的事项。</translation>
    </message>
    <message>
        <source>Reading the open items...</source>
        <translation>正在读取待复核事项…</translation>
    </message>
    <message>
        <source>What is unproved</source>
        <translation>未经证实的事项</translation>
    </message>
    <message>
        <source>item</source>
        <translation>事项</translation>
    </message>
    <message>
        <source>what waits</source>
        <translation>等待的内容</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>笔数</translation>
    </message>
    <message>
        <source>total</source>
        <translation>合计</translation>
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
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Verifying the logs...</source>
        <translation>正在校验日志…</translation>
    </message>
    <message>
        <source>Cancelled.</source>
        <translation>已取消。</translation>
    </message>
    <message>
        <source>Verifying the logs... %1 records</source>
        <translation>正在校验日志... %1 条记录</translation>
    </message>
    <message>
        <source>What depends on one of these items waits until you accept it.</source>
        <translation>依赖这些事项的操作将等待，直到您接受该事项。</translation>
    </message>
    <message>
        <source>correction</source>
        <translation>更正金额</translation>
    </message>
    <message>
        <source>No item is selected.</source>
        <translation>未选择事项。</translation>
    </message>
    <message>
        <source>If you accept it: %1.</source>
        <translation>接受后：%1。</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>检查结果</translation>
    </message>
    <message>
        <source>what is wrong with the cluster&apos;s files, and the next commands</source>
        <translation>集群文件的问题，以及下一步的命令</translation>
    </message>
    <message>
        <source>Examine again</source>
        <translation>重新检查</translation>
    </message>
    <message>
        <source>Examining the cluster...</source>
        <translation>正在检查集群…</translation>
    </message>
    <message>
        <source>Nothing is wrong.</source>
        <translation>未发现问题。</translation>
    </message>
    <message>
        <source>Payments of this item</source>
        <translation>此事项涉及的支付</translation>
    </message>
    <message>
        <source>date</source>
        <translation>日期</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::BanksPage</name>
    <message>
        <source>built-in ledger</source>
        <translation>内置账本</translation>
    </message>
    <message>
        <source>store unavailable</source>
        <translation>存储不可用</translation>
    </message>
    <message>
        <source>Banks</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Add a bank...</source>
        <translation>添加银行…</translation>
    </message>
    <message>
        <source>Compare the store...</source>
        <translation>比较存储…</translation>
    </message>
    <message>
        <source>Show postings...</source>
        <translation>显示分录…</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>store</source>
        <translation>存储</translation>
    </message>
    <message>
        <source>host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Select a bank with external accounts first</source>
        <translation>请先选择一家使用外部账户的银行</translation>
    </message>
    <message>
        <source>single host</source>
        <translation>单主机</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ChannelsPane</name>
    <message>
        <source>Notifications are disabled: this cluster was restored from a backup, and the original may still be running.</source>
        <translation>通知已停用：此集群从备份恢复，原集群可能仍在运行。</translation>
    </message>
    <message>
        <source>Enable notifications</source>
        <translation>启用通知</translation>
    </message>
    <message>
        <source>always, in every console</source>
        <translation>始终在所有控制台中显示</translation>
    </message>
    <message>
        <source>on the cluster&apos;s host</source>
        <translation>在集群所在主机上显示</translation>
    </message>
    <message>
        <source>SMTP server</source>
        <translation>SMTP 服务器</translation>
    </message>
    <message>
        <source>Enter smtp[s]://[USER:PASSWORD@]HOST[:PORT], or leave this empty to use sendmail.</source>
        <translation>请输入 smtp[s]://[用户:密码@]主机[:端口]，留空则使用 sendmail。</translation>
    </message>
    <message>
        <source>Sender address</source>
        <translation>发件人地址</translation>
    </message>
    <message>
        <source>Mail recipients</source>
        <translation>邮件收件人</translation>
    </message>
    <message>
        <source>Webhook URL</source>
        <translation>Webhook URL</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save: %1</source>
        <translation>保存：%1</translation>
    </message>
    <message>
        <source>Send test</source>
        <translation>发送测试</translation>
    </message>
    <message>
        <source>Send test: %1</source>
        <translation>发送测试：%1</translation>
    </message>
    <message>
        <source>Payload format</source>
        <translation>请求格式</translation>
    </message>
    <message>
        <source>Notification failed. %1</source>
        <translation>通知发送失败。%1</translation>
    </message>
    <message>
        <source>No unsaved changes</source>
        <translation>没有未保存的更改</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>正在发送</translation>
    </message>
    <message>
        <source>Save the changes first</source>
        <translation>请先保存更改</translation>
    </message>
    <message>
        <source>No address is configured</source>
        <translation>未配置地址</translation>
    </message>
    <message>
        <source>Enable notifications first</source>
        <translation>请先启用通知</translation>
    </message>
    <message>
        <source>save notification channels</source>
        <translation>保存通知渠道</translation>
    </message>
    <message>
        <source>Saved. This channel sends no notifications.</source>
        <translation>已保存。此渠道不发送通知。</translation>
    </message>
    <message>
        <source>Saved. Send a test to check delivery.</source>
        <translation>已保存。可发送测试以确认能否送达。</translation>
    </message>
    <message>
        <source>enable notifications</source>
        <translation>启用通知</translation>
    </message>
    <message>
        <source>Sending...</source>
        <translation>正在发送…</translation>
    </message>
    <message>
        <source>send a test notification</source>
        <translation>发送测试通知</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>when a test was sent, and what came of it</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1: delivery failed. %2</source>
        <translation>%1：发送失败。%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::CloseGuard</name>
    <message>
        <source>Stop and close</source>
        <translation>停止并关闭</translation>
    </message>
    <message>
        <source>Stop importing %1?</source>
        <translation>停止导入 %1？</translation>
    </message>
    <message>
        <source>Continue import</source>
        <translation>继续导入</translation>
    </message>
    <message>
        <source>%1 of %2 payments are finished. Payments in progress will finish, and no new ones will start. To pay the rest, open the file again. Nothing is paid twice.</source>
        <translation>已完成 %1 / %2 笔支付。进行中的支付会执行完毕，其余不再发起。重新打开该文件即可支付剩余部分，不会重复支付。</translation>
    </message>
    <message>
        <source>Finishing the work in progress...</source>
        <translation>正在完成进行中的操作…</translation>
    </message>
    <message>
        <source>Stop the bulk action?</source>
        <translation>停止批量操作？</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>The bulk action has %1 left. Actions in progress will finish, and the rest will be skipped.</source>
        <translation>批量操作还有 %1未处理。进行中的操作会执行完毕，其余将被跳过。</translation>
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
        <source>Stop the cluster</source>
        <translation>停止集群</translation>
    </message>
    <message>
        <source>%1 until then. Holds and locks stay in place.</source>
        <translation>在此之前，%1。冻结和锁保持不变。</translation>
    </message>
    <message>
        <source>Keep the cluster running?</source>
        <translation>让集群继续运行吗？</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>The cluster runs in this window. If you stop it, its other clients are disconnected, and it makes no scheduled payments until it starts again.</source>
        <translation>集群在此窗口中运行。如果将其停止，其他客户端会断开连接，且在再次启动前不会执行预约支付。</translation>
    </message>
    <message>
        <source>Keep it running in the background</source>
        <translation>在后台继续运行</translation>
    </message>
    <message>
        <source>1 payment stays stuck</source>
        <translation>1 笔支付将继续滞留</translation>
    </message>
    <message>
        <source>%1 payments stay stuck</source>
        <translation>%1 笔支付将继续滞留</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterCommands</name>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Crash %1</source>
        <translation>使 %1 崩溃</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>重启 %1</translation>
    </message>
    <message>
        <source>Remove all faults</source>
        <translation>移除所有故障</translation>
    </message>
    <message>
        <source>also releases held messages</source>
        <translation>同时放行被拦截的消息</translation>
    </message>
    <message>
        <source>No faults to remove.</source>
        <translation>没有可移除的故障。</translation>
    </message>
    <message>
        <source>1 fault removed.</source>
        <translation>已移除 1 个故障。</translation>
    </message>
    <message>
        <source>%1 faults removed.</source>
        <translation>已移除 %1 个故障。</translation>
    </message>
    <message>
        <source>does not force an outcome</source>
        <translation>不会强制结果</translation>
    </message>
    <message>
        <source>%1 crashed. Writes that were not on disk are lost.</source>
        <translation>%1 已崩溃，未落盘的写入已丢失。</translation>
    </message>
    <message>
        <source>the node is down</source>
        <translation>节点已宕机</translation>
    </message>
    <message>
        <source>%1 restarted and recovered from its log.</source>
        <translation>%1 已重启，并已从日志恢复。</translation>
    </message>
    <message>
        <source>the node is running</source>
        <translation>节点正在运行</translation>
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
        <source>the node is not running</source>
        <translation>节点未运行</translation>
    </message>
    <message>
        <source>%1 resumed.</source>
        <translation>%1 已恢复运行。</translation>
    </message>
    <message>
        <source>Not available: %1.</source>
        <translation>不可用：%1。</translation>
    </message>
    <message>
        <source>In progress: %1 of %2 payments.</source>
        <translation>正在处理：%1 / %2 笔支付。</translation>
    </message>
    <message>
        <source>This cause no longer affects any payments.</source>
        <translation>已没有支付受此原因影响。</translation>
    </message>
    <message>
        <source>retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>deliver decisions</source>
        <translation>送达决定</translation>
    </message>
    <message>
        <source>Retried %1; %2 not possible: %3</source>
        <translation>已重试 %1 笔；%2 笔无法执行：%3</translation>
    </message>
    <message>
        <source>Delivered %1; %2 not possible: %3</source>
        <translation>已送达 %1 笔；%2 笔无法执行：%3</translation>
    </message>
    <message>
        <source>Retried 1 payment.</source>
        <translation>已重试 1 笔支付。</translation>
    </message>
    <message>
        <source>Retried %1 payments.</source>
        <translation>已重试 %1 笔支付。</translation>
    </message>
    <message>
        <source>Delivered the decision for 1 payment.</source>
        <translation>已送达 1 笔支付的决定。</translation>
    </message>
    <message>
        <source>Delivered the decisions for %1 payments.</source>
        <translation>已送达 %1 笔支付的决定。</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>恢复 %1</translation>
    </message>
    <message>
        <source>Nothing is stuck.</source>
        <translation>没有滞留项。</translation>
    </message>
    <message>
        <source>its host is unreachable</source>
        <translation>其主机不可达</translation>
    </message>
    <message>
        <source>Kill the host of %1</source>
        <translation>终止 %1 所在的主机</translation>
    </message>
    <message>
        <source>The host of %1 was killed. Its nodes return when indoubtd is started there again.</source>
        <translation>%1 所在的主机已终止。在该主机上重新启动 indoubtd 后，其节点将恢复。</translation>
    </message>
    <message>
        <source>Compare the store of %1 with its log...</source>
        <translation>将 %1 的存储与其日志比较…</translation>
    </message>
    <message>
        <source>finds lost payments and books them again</source>
        <translation>查找丢失的付款并重新入账</translation>
    </message>
    <message>
        <source>Show the postings to an account of %1...</source>
        <translation>显示 %1 某账户的分录…</translation>
    </message>
    <message>
        <source>this cluster does not allow faults</source>
        <translation>此集群不允许注入故障</translation>
    </message>
    <message>
        <source>remove faults</source>
        <translation>移除故障</translation>
    </message>
    <message>
        <source>Retry stuck payments</source>
        <translation>重试滞留的支付</translation>
    </message>
    <message>
        <source>Deliver known decisions</source>
        <translation>送达已知的决定</translation>
    </message>
    <message>
        <source>Ask the coordinator</source>
        <translation>询问协调者</translation>
    </message>
    <message>
        <source>about the selected payment</source>
        <translation>关于所选支付</translation>
    </message>
    <message>
        <source>the node is neither suspended nor drained</source>
        <translation>该节点既未挂起也未排空</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>排空 %1</translation>
    </message>
    <message>
        <source>%1 is drained. Its new payments are held for up to 10 s, until you resume it.</source>
        <translation>%1 已排空。在恢复它之前，每笔新支付最多等待 10 秒。</translation>
    </message>
    <message>
        <source>%1 is running. A restart delays its payments.</source>
        <translation>%1 正在运行。重启会延迟它的支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterConnection</name>
    <message>
        <source>Local sandbox</source>
        <translation>本地沙箱</translation>
    </message>
    <message>
        <source>The nodes are shutting down. All acknowledged data is on disk.</source>
        <translation>各节点正在关闭，所有已确认的数据均已落盘。</translation>
    </message>
    <message>
        <source>The cluster at %1 keeps running.</source>
        <translation>位于 %1 的集群将继续运行。</translation>
    </message>
    <message>
        <source>The coordinator and the participants are reading their logs.</source>
        <translation>协调者和参与者正在读取日志。</translation>
    </message>
    <message>
        <source>Waiting for the cluster to respond.</source>
        <translation>正在等待集群响应。</translation>
    </message>
    <message>
        <source>Stopping the cluster</source>
        <translation>正在停止集群</translation>
    </message>
    <message>
        <source>Closing</source>
        <translation>正在关闭</translation>
    </message>
    <message>
        <source>Starting the cluster</source>
        <translation>正在启动集群</translation>
    </message>
    <message>
        <source>Connecting to %1</source>
        <translation>正在连接 %1</translation>
    </message>
    <message>
        <source>Moving the cluster to the background</source>
        <translation>正在将集群转到后台</translation>
    </message>
    <message>
        <source>It restarts from its logs, which takes a moment.</source>
        <translation>集群将根据日志重启，请稍候。</translation>
    </message>
    <message>
        <source>The cluster could not move to the background, and still runs in this window. %1</source>
        <translation>集群未能转到后台，仍在此窗口中运行。%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterStatus</name>
    <message>
        <source>NOT CONNECTED</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>restored copy</source>
        <translation>恢复的副本</translation>
    </message>
    <message>
        <source>fault injection off</source>
        <translation>故障注入已关闭</translation>
    </message>
    <message>
        <source>The cluster denied access:</source>
        <translation>集群拒绝访问：</translation>
    </message>
    <message>
        <source>Connection to the cluster lost.</source>
        <translation>与集群的连接已中断。</translation>
    </message>
    <message>
        <source>No data has been loaded yet.</source>
        <translation>尚未加载任何数据。</translation>
    </message>
    <message>
        <source>Showing data as of %1. Actions are disabled.</source>
        <translation>当前显示截至 %1 的数据，操作已禁用。</translation>
    </message>
    <message>
        <source>reconnecting</source>
        <translation>正在重连</translation>
    </message>
    <message>
        <source>%1, as of %2</source>
        <translation>%1，截至 %2</translation>
    </message>
    <message>
        <source>no cluster is open</source>
        <translation>未打开集群</translation>
    </message>
    <message>
        <source>dates in %1</source>
        <translation>日期按 %1</translation>
    </message>
    <message>
        <source>shared at %1</source>
        <translation>已共享：%1</translation>
    </message>
    <message>
        <source>Colleagues cannot connect:</source>
        <translation>同事无法连接：</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>回到实时</translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>Loading</source>
        <translation>正在加载</translation>
    </message>
    <message>
        <source>%1 s behind</source>
        <translation>落后 %1 秒</translation>
    </message>
    <message>
        <source>This view is behind the cluster.</source>
        <translation>此视图落后于集群。</translation>
    </message>
    <message>
        <source>full tracing</source>
        <translation>全量跟踪</translation>
    </message>
    <message>
        <source>tracing off</source>
        <translation>跟踪已关闭</translation>
    </message>
    <message>
        <source>traces sampled</source>
        <translation>采样跟踪</translation>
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
        <source>history loaded up to %1</source>
        <translation>历史已加载至 %1</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>%1, and %2 more</source>
        <translation>%1，另有 %2 个</translation>
    </message>
    <message>
        <source>Traffic %1/s</source>
        <translation>流量 %1 笔/秒</translation>
    </message>
    <message>
        <source>1 fault</source>
        <translation>1 个故障</translation>
    </message>
    <message>
        <source>%1 faults</source>
        <translation>%1 个故障</translation>
    </message>
    <message>
        <source>%1 of requests failed</source>
        <translation>%1 的请求失败</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ClusterSwitcher</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>New cluster...</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Connect to a cluster...</source>
        <translation>连接到集群…</translation>
    </message>
    <message>
        <source>Open a data directory...</source>
        <translation>打开数据目录…</translation>
    </message>
    <message>
        <source>Close the cluster</source>
        <translation>关闭集群</translation>
    </message>
    <message>
        <source>no cluster is open</source>
        <translation>未打开集群</translation>
    </message>
    <message>
        <source>Back up the cluster...</source>
        <translation>备份集群…</translation>
    </message>
    <message>
        <source>Restore a backup as a new cluster...</source>
        <translation>将备份恢复为新集群…</translation>
    </message>
    <message>
        <source>a cluster is starting or stopping</source>
        <translation>集群正在启动或停止</translation>
    </message>
    <message>
        <source>This cluster is already open in this window.</source>
        <translation>此集群已在本窗口中打开。</translation>
    </message>
    <message>
        <source>Switch to %1</source>
        <translation>切换到 %1</translation>
    </message>
    <message>
        <source>restored copy</source>
        <translation>恢复的副本</translation>
    </message>
    <message>
        <source>Select the cluster&apos;s data directory</source>
        <translation>选择集群数据目录</translation>
    </message>
    <message>
        <source>Add a bank...</source>
        <translation>添加银行…</translation>
    </message>
    <message>
        <source>a cluster has at most %1 banks</source>
        <translation>一个集群最多有 %1 家银行</translation>
    </message>
    <message>
        <source>the cluster does not run in this window; use indoubtctl cluster apply</source>
        <translation>集群不在此窗口中运行；请使用 indoubtctl cluster apply</translation>
    </message>
    <message>
        <source>Move the cluster to the background</source>
        <translation>将集群转入后台</translation>
    </message>
    <message>
        <source>the cluster does not run in this window</source>
        <translation>集群不在此窗口中运行</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ConnectDialog</name>
    <message>
        <source>Connect to a cluster</source>
        <translation>连接到集群</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Token file</source>
        <translation>令牌文件</translation>
    </message>
    <message>
        <source>Or token</source>
        <translation>或令牌</translation>
    </message>
    <message>
        <source>it is stored in a file that only you can read</source>
        <translation>令牌将保存在只有你能读取的文件中</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>保存为</translation>
    </message>
    <message>
        <source>the cluster&apos;s name</source>
        <translation>集群的名称</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Enter either a token file or a token.</source>
        <translation>令牌文件和令牌只能填写一项。</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>an invitation, a data directory, cluster.json or an address</source>
        <translation>邀请文件、数据目录、cluster.json 或地址</translation>
    </message>
    <message>
        <source>not needed for an invitation or your own cluster</source>
        <translation>使用邀请或连接自己的集群时无需填写</translation>
    </message>
    <message>
        <source>Enter an invitation, or the cluster&apos;s directory, file or address.</source>
        <translation>请输入邀请文件，或集群的目录、文件或地址。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::DatabaseReports</name>
    <message>
        <source>Reports need the background service, which is not running.</source>
        <translation>生成报告需要后台服务，但该服务未运行。</translation>
    </message>
    <message>
        <source>Creating the report...</source>
        <translation>正在生成报告…</translation>
    </message>
    <message>
        <source>Cannot create the report. %1</source>
        <translation>无法生成报告。%1</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>The service does not list this transaction yet. Try again in a few seconds.</source>
        <translation>服务尚未列出该事务，请几秒后重试。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::DatabasesWindow</name>
    <message>
        <source>The background service did not start, so this window sends no alerts and saves no reports. You can still resolve transactions.</source>
        <translation>后台服务未能启动，因此本窗口不会发送告警，也无法保存报告。您仍可处置事务。</translation>
    </message>
    <message>
        <source>The daemon at %1 has not confirmed your permissions, so this window is read-only.</source>
        <translation>%1 上的守护进程尚未确认您的权限，因此本窗口为只读。</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>Theme: system</source>
        <translation>主题：跟随系统</translation>
    </message>
    <message>
        <source>Theme: light</source>
        <translation>主题：浅色</translation>
    </message>
    <message>
        <source>Theme: dark</source>
        <translation>主题：深色</translation>
    </message>
    <message>
        <source>Language: system</source>
        <translation>语言：跟随系统</translation>
    </message>
    <message>
        <source>Time zone: local</source>
        <translation>时区：本地</translation>
    </message>
    <message>
        <source>Time zone: UTC</source>
        <translation>时区：UTC</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>That server belongs to another environment, which opens in a separate window.</source>
        <translation>该服务器属于另一个环境，需在独立窗口中打开。</translation>
    </message>
    <message>
        <source>Open window</source>
        <translation>打开窗口</translation>
    </message>
    <message>
        <source>The daemon at %1 keeps its own decision record, so this window is read-only and shows only the servers that you have attached. To resolve a transaction through that daemon, use indoubtctl tx resolve.</source>
        <translation>位于 %1 的守护进程使用自己的决定记录，因此本窗口为只读，且只显示你已连接的服务器。要通过该守护进程处理事务，请使用 indoubtctl tx resolve。</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>About Indoubt</source>
        <translation>关于 Indoubt</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Drill</name>
    <message>
        <source>Drill: resolve a stuck payment</source>
        <translation>演练：处置滞留的支付</translation>
    </message>
    <message>
        <source>the coordinator crashes before it delivers its decision</source>
        <translation>协调者在送达决定之前崩溃</translation>
    </message>
    <message>
        <source>the demo accounts are required</source>
        <translation>需要演示账户</translation>
    </message>
    <message>
        <source>drill</source>
        <translation>演练</translation>
    </message>
    <message>
        <source>%1 submitted. T will crash after it logs its decision.</source>
        <translation>已发起 %1。T 将在决定落盘后崩溃。</translation>
    </message>
    <message>
        <source>this cluster does not allow faults</source>
        <translation>此集群不允许注入故障</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FileDrop</name>
    <message>
        <source>Not available: %1.</source>
        <translation>不可用：%1。</translation>
    </message>
    <message>
        <source>Drop the file to open it. Nothing is paid yet.</source>
        <translation>松开即可打开文件。此时不会支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FileOpener</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>%1 is being imported. The new file will open when it finishes.</source>
        <translation>正在导入 %1，完成后将打开新文件。</translation>
    </message>
    <message>
        <source>Import of %1 finished: %2 of %3 accepted.</source>
        <translation>%1 导入完成：已受理 %2 / %3 笔。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Open these files one at a time. Only payment files, or only statements, can be opened together.</source>
        <translation>请逐个打开这些文件。只有全是支付文件或全是对账单时才能一起打开。</translation>
    </message>
    <message>
        <source>Open a cluster first.</source>
        <translation>请先打开集群。</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Payment files, statements, lessons and clusters (*.xml *.xlsx *.xlsm *.csv *.txt *.tsv *.053 *.textproto *.json *.invitation backup)</source>
        <translation>支付文件、对账单、课程和集群 (*.xml *.xlsx *.xlsm *.csv *.txt *.tsv *.053 *.textproto *.json *.invitation backup)</translation>
    </message>
    <message>
        <source>Open file</source>
        <translation>打开文件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FindingsView</name>
    <message>
        <source>Choose one remedy for the first problem, and replace the words in capitals.</source>
        <translation>请为第一个问题选择一种处理方法，并替换命令中的大写单词。</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>命令</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FirstRun</name>
    <message>
        <source>The tour is paused.</source>
        <translation>导览已暂停。</translation>
    </message>
    <message>
        <source>Resume the tour</source>
        <translation>继续导览</translation>
    </message>
    <message>
        <source>T is reading its log...</source>
        <translation>T 正在读取日志…</translation>
    </message>
    <message>
        <source>The console was closed while T was down, so T restarted together with the console.</source>
        <translation>关闭控制台时 T 处于宕机状态，因此 T 已随控制台一起重启。</translation>
    </message>
    <message>
        <source>While T was down, the right advice for Mara was not to pay again. You can now tell her: &quot;%1&quot;</source>
        <translation>T 宕机期间，应告知 Mara 不要重复支付。现在可以告知她：“%1”</translation>
    </message>
    <message>
        <source>To start the tour again, press Ctrl+K and type &quot;tour&quot;.</source>
        <translation>要重新开始导览，请按 Ctrl+K 并输入“导览”。</translation>
    </message>
    <message>
        <source>Paying. T will crash after it logs its decision.</source>
        <translation>正在支付。T 将在决定落盘后崩溃。</translation>
    </message>
    <message>
        <source>Paying...</source>
        <translation>正在支付…</translation>
    </message>
    <message>
        <source>pay %1</source>
        <translation>支付 %1</translation>
    </message>
    <message>
        <source>Injecting the fault...</source>
        <translation>正在注入故障…</translation>
    </message>
    <message>
        <source>inject the fault</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>restart T</source>
        <translation>重启 T</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::FirstSteps</name>
    <message>
        <source>Open accounts...</source>
        <translation>开立账户…</translation>
    </message>
    <message>
        <source>Import accounts...</source>
        <translation>导入账户…</translation>
    </message>
    <message>
        <source>&lt;b&gt;Step 1 of 3: open accounts.&lt;/b&gt; A payment needs a payer and a payee.</source>
        <translation>&lt;b&gt;第 1 步（共 3 步）：开立账户。&lt;/b&gt;支付需要付款方和收款方。</translation>
    </message>
    <message>
        <source>&lt;b&gt;Step 2 of 3: fund an account.&lt;/b&gt; A deposit books money that the bank has received.</source>
        <translation>&lt;b&gt;第 2 步（共 3 步）：存入资金。&lt;/b&gt;存款会将银行收到的资金入账。</translation>
    </message>
    <message>
        <source>Make a deposit...</source>
        <translation>存款…</translation>
    </message>
    <message>
        <source>Make a payment...</source>
        <translation>发起支付…</translation>
    </message>
    <message>
        <source>&lt;b&gt;Step 3 of 3: make the first payment.&lt;/b&gt; Afterwards, Admin can keep the cluster running in the background and invite colleagues.</source>
        <translation>&lt;b&gt;第 3 步（共 3 步）：发起第一笔支付。&lt;/b&gt;之后可在“管理”中让集群在后台运行并邀请同事。</translation>
    </message>
    <message>
        <source>from a CSV file or a workbook</source>
        <translation>从 CSV 文件或工作簿导入</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::GlossaryTips</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::HandedTo</name>
    <message>
        <source>%1 released %2 and mentioned you: %3</source>
        <translation>%1 取消认领了 %2，并提到了您：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::HostsBar</name>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Hosts:</source>
        <translation>主机：</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>Host problems</source>
        <translation>主机问题</translation>
    </message>
    <message>
        <source>%1 (since %2)</source>
        <translation>%1（自 %2 起）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::IntegrationsPage</name>
    <message>
        <source>Notification channels</source>
        <translation>通知渠道</translation>
    </message>
    <message>
        <source>selected per rule</source>
        <translation>按规则选用</translation>
    </message>
    <message>
        <source>Subscriptions</source>
        <translation>订阅</translation>
    </message>
    <message>
        <source>subscription</source>
        <translation>订阅</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>lag</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>records behind</source>
        <translation>积压记录数</translation>
    </message>
    <message>
        <source>event types</source>
        <translation>事件类型</translation>
    </message>
    <message>
        <source>data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>webhook</source>
        <translation>Webhook 地址</translation>
    </message>
    <message>
        <source>last error</source>
        <translation>最近错误</translation>
    </message>
    <message>
        <source>Select a subscription first</source>
        <translation>请先选择订阅</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>last known state; cannot refresh</source>
        <translation>最后已知状态，无法刷新</translation>
    </message>
    <message>
        <source>No subscriptions.</source>
        <translation>没有订阅。</translation>
    </message>
    <message>
        <source>A subscription sends the cluster&apos;s events to a webhook or a message broker.</source>
        <translation>订阅将集群的事件发送到 Webhook 或消息代理。</translation>
    </message>
    <message>
        <source>Cannot list the subscriptions.</source>
        <translation>无法列出订阅。</translation>
    </message>
    <message>
        <source>Subscription %1 waits for %2.</source>
        <translation>订阅 %1 正在等待%2。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::KeysSheet</name>
    <message>
        <source>Ctrl+K</source>
        <translation>Ctrl+K</translation>
    </message>
    <message>
        <source>Ctrl+F</source>
        <translation>Ctrl+F</translation>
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
        <source>Ctrl+C</source>
        <translation>Ctrl+C</translation>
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
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>F8</source>
        <translation>F8</translation>
    </message>
    <message>
        <source>End</source>
        <translation>End</translation>
    </message>
    <message>
        <source>j k</source>
        <translation>j k</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Find a payment or run a command</source>
        <translation>查找支付或执行命令</translation>
    </message>
    <message>
        <source>Filter this view</source>
        <translation>筛选当前视图</translation>
    </message>
    <message>
        <source>Copy the selected rows</source>
        <translation>复制所选行</translation>
    </message>
    <message>
        <source>Open the notification; Esc dismisses it</source>
        <translation>打开通知；按 Esc 关闭</translation>
    </message>
    <message>
        <source>Zoom in or out; Ctrl+0 resets</source>
        <translation>放大或缩小；Ctrl+0 重置</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Ctrl+Q</source>
        <translation>Ctrl+Q</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>General</source>
        <translation>通用</translation>
    </message>
    <message>
        <source>Pause the view; the cluster keeps running</source>
        <translation>暂停视图；集群继续运行</translation>
    </message>
    <message>
        <source>Back to live; in a list or text, go to the end</source>
        <translation>回到实时；在列表或文本中跳到末尾</translation>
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
        <translation>适应窗口</translation>
    </message>
    <message>
        <source>Timeline and lists (when focused)</source>
        <translation>时间线和列表（获得焦点时）</translation>
    </message>
    <message>
        <source>Next or previous row</source>
        <translation>下一行或上一行</translation>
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
        <source>Go from the list to the recommended action</source>
        <translation>从列表跳到建议的操作</translation>
    </message>
    <message>
        <source>Claim, release or take over the selection</source>
        <translation>认领、取消认领或接管所选支付</translation>
    </message>
    <message>
        <source>Ctrl+Shift+H</source>
        <translation>Ctrl+Shift+H</translation>
    </message>
    <message>
        <source>Remove all faults</source>
        <translation>移除所有故障</translation>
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
        <source>Desk</source>
        <translation>处置台</translation>
    </message>
    <message>
        <source>F6, Enter</source>
        <translation>F6，Enter</translation>
    </message>
    <message>
        <source>Ctrl++, Ctrl+-</source>
        <translation>Ctrl++、Ctrl+-</translation>
    </message>
    <message>
        <source>F11</source>
        <translation>F11</translation>
    </message>
    <message>
        <source>Ctrl+G</source>
        <translation>Ctrl+G</translation>
    </message>
    <message>
        <source>Go to a time</source>
        <translation>跳转到时间点</translation>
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
        <source>Previous or next view and payment</source>
        <translation>上一个或下一个视图和支付</translation>
    </message>
    <message>
        <source>Open a file</source>
        <translation>打开文件</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>F10</source>
        <translation>F10</translation>
    </message>
    <message>
        <source>Menu bar</source>
        <translation>菜单栏</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障注入</translation>
    </message>
    <message>
        <source>Ctrl+1 .. 7</source>
        <translation>Ctrl+1 .. 7</translation>
    </message>
    <message>
        <source>Watch, Desk, Timeline, Log, Money, Lab, Admin</source>
        <translation>监控、处置台、时间线、日志、资金、实验室、管理</translation>
    </message>
    <message>
        <source>Dialogs</source>
        <translation>对话框</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Ctrl+Enter</translation>
    </message>
    <message>
        <source>Press the highlighted button</source>
        <translation>按下高亮的按钮</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::LeftPaymentsLabel</name>
    <message>
        <source>Looking for scheduled and held payments...</source>
        <translation>正在查找预约支付和待审核的支付…</translation>
    </message>
    <message>
        <source>The scheduled and held payments are unknown: %1</source>
        <translation>预约支付和待审核的支付未知：%1</translation>
    </message>
    <message>
        <source>No payments are left scheduled or held.</source>
        <translation>没有遗留的预约支付或待审核的支付。</translation>
    </message>
    <message>
        <source>No scheduled or held payments were found.</source>
        <translation>未找到预约支付或待审核的支付。</translation>
    </message>
    <message>
        <source>The user&apos;s scheduled payments and standing orders continue, and their held payments can still be released:</source>
        <translation>该用户的预约支付和定期支付将继续执行，其待审核的支付仍可放行：</translation>
    </message>
    <message>
        <source>The application&apos;s held and scheduled payments end unpaid when they are released or fall due:</source>
        <translation>该应用的待审核支付和预约支付在放行或到期时将以未支付结束：</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 笔</translation>
    </message>
    <message>
        <source>There may be others, because a node is unavailable or has lost records.</source>
        <translation>可能还有其他支付，因为有节点不可用或丢失了记录。</translation>
    </message>
    <message>
        <source>%1: %2, held for review</source>
        <translation>%1：%2，待审核</translation>
    </message>
    <message>
        <source>%1: %2, recurring, next on %3</source>
        <translation>%1：%2，定期支付，下一笔在 %3</translation>
    </message>
    <message>
        <source>%1: %2, scheduled for %3</source>
        <translation>%1：%2，预约于 %3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::LoadTypesDialog</name>
    <message>
        <source>Load payment types</source>
        <translation>加载支付类型</translation>
    </message>
    <message>
        <source>File</source>
        <translation>文件</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>change</source>
        <translation>变动</translation>
    </message>
    <message>
        <source>legs</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>The file replaces the one that was loaded before. Existing payments keep their legs.</source>
        <translation>此文件将替换之前加载的文件。已有支付的分录保持不变。</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Choose a file of payment types.</source>
        <translation>请选择支付类型文件。</translation>
    </message>
    <message>
        <source>Reading the file...</source>
        <translation>正在读取文件…</translation>
    </message>
    <message>
        <source>added</source>
        <translation>新增</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>modified</source>
        <translation>已修改</translation>
    </message>
    <message>
        <source>previously</source>
        <translation>修改前</translation>
    </message>
    <message>
        <source>The file changes no payment type.</source>
        <translation>此文件不会更改任何支付类型。</translation>
    </message>
    <message>
        <source>Load the types</source>
        <translation>加载类型</translation>
    </message>
    <message>
        <source>Enter a reason for the audit log.</source>
        <translation>请输入理由，以记入审计日志。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>The payment types are loaded.</source>
        <translation>支付类型已加载。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::MainWindow</name>
    <message>
        <source>Cannot change the language while a bulk action is running.</source>
        <translation>批量操作进行期间无法切换语言。</translation>
    </message>
    <message>
        <source>The sandbox runs %1.</source>
        <translation>沙箱正在使用 %1。</translation>
    </message>
    <message>
        <source>Wait until the import or the bulk action has finished.</source>
        <translation>请等待导入或批量操作结束。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>搜索手册</translation>
    </message>
    <message>
        <source>Search the manual (in English)</source>
        <translation>搜索手册（英文）</translation>
    </message>
    <message>
        <source>Contents and results</source>
        <translation>目录和搜索结果</translation>
    </message>
    <message>
        <source>Page of the manual</source>
        <translation>手册页面</translation>
    </message>
    <message>
        <source>Previous page</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>No results</source>
        <translation>无结果</translation>
    </message>
    <message>
        <source>%1 more results; add a word</source>
        <translation>还有 %1 条结果；请增加关键词</translation>
    </message>
    <message>
        <source>Include internals</source>
        <translation>包含内部实现文档</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::MenuBar</name>
    <message>
        <source>Menu bar</source>
        <translation>菜单栏</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>集群(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Not available: %1.</source>
        <translation>不可用：%1。</translation>
    </message>
    <message>
        <source>Recent</source>
        <translation>最近使用</translation>
    </message>
    <message>
        <source>Go to</source>
        <translation>转到</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>缩放</translation>
    </message>
    <message>
        <source>Close as</source>
        <translation>结案为</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>&amp;Payment</source>
        <translation>支付(&amp;P)</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::NewClusterDialog</name>
    <message>
        <source>New cluster</source>
        <translation>新建集群</translation>
    </message>
    <message>
        <source>Open demo accounts with invented balances</source>
        <translation>开立余额为虚构的演示账户</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>Create and open</source>
        <translation>创建并打开</translation>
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
        <source>Time zone</source>
        <translation>时区</translation>
    </message>
    <message>
        <source>Execution dates, daily limits and statements follow this time zone</source>
        <translation>执行日期、日限额和对账单均以此时区为准</translation>
    </message>
    <message>
        <source>Commit protocol</source>
        <translation>提交协议</translation>
    </message>
    <message>
        <source>Number of banks</source>
        <translation>银行数量</translation>
    </message>
    <message>
        <source>For your own accounts, enter a postgresql://, mysql://, mariadb:// or grpc:// address.</source>
        <translation>如使用自己的账户，请输入 postgresql://、mysql://、mariadb:// 或 grpc:// 地址。</translation>
    </message>
    <message>
        <source>Banks</source>
        <translation>银行</translation>
    </message>
    <message>
        <source>Name of bank %1</source>
        <translation>银行 %1 的名称</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>BIC of bank %1</source>
        <translation>银行 %1 的 BIC</translation>
    </message>
    <message>
        <source>Accounts of bank %1</source>
        <translation>银行 %1 的账户</translation>
    </message>
    <message>
        <source>built-in ledger</source>
        <translation>内置账本</translation>
    </message>
    <message>
        <source>Test the connections</source>
        <translation>测试连接</translation>
    </message>
    <message>
        <source>All banks use the built-in ledger, so there is nothing to test.</source>
        <translation>所有银行都使用内置账本，无需测试。</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>All connections work. Nothing was changed.</source>
        <translation>所有连接均正常。未作任何更改。</translation>
    </message>
    <message>
        <source>Creating the cluster...</source>
        <translation>正在创建集群…</translation>
    </message>
    <message>
        <source>For trying things out. You can inject faults and act as any user.</source>
        <translation>用于试用。可以注入故障，并以任意用户的身份操作。</translation>
    </message>
    <message>
        <source>For testing applications. Faults cannot be injected, as in production.</source>
        <translation>用于测试应用程序。与生产环境一样，不能注入故障。</translation>
    </message>
    <message>
        <source>For real money. There are no injected faults and no demo accounts.</source>
        <translation>用于真实资金。不能注入故障，也没有演示账户。</translation>
    </message>
    <message>
        <source>%1 This choice cannot be changed later.</source>
        <translation>%1此选择以后不能更改。</translation>
    </message>
    <message>
        <source>BIC (optional)</source>
        <translation>BIC（可选）</translation>
    </message>
    <message>
        <source>Database password of bank %1</source>
        <translation>银行 %1 的数据库密码</translation>
    </message>
    <message>
        <source>password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>The password is stored in a file that only you can read</source>
        <translation>密码保存在只有你能读取的文件中</translation>
    </message>
    <message>
        <source>For training. It looks like production, but you can inject faults.</source>
        <translation>用于培训。界面与生产环境相似，但可以注入故障。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::NewPaymentDialog</name>
    <message>
        <source>Payment type</source>
        <translation>支付类型</translation>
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
        <source>Fee account</source>
        <translation>手续费账户</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>e.g. INV-2043</source>
        <translation>例如 INV-2043</translation>
    </message>
    <message>
        <source>optional, e.g. 7d or tomorrow 9:00</source>
        <translation>可选，例如 7d 或 明天 9:00</translation>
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
        <source>Executio&amp;n date</source>
        <translation>执行日期(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Protocol</source>
        <translation>协议(&amp;P)</translation>
    </message>
    <message>
        <source>Import a file...</source>
        <translation>导入文件…</translation>
    </message>
    <message>
        <source>Import payments from a pain.001, CSV or Excel file. A preview is shown first</source>
        <translation>从 pain.001、CSV 或 Excel 文件导入支付，执行前先显示预览</translation>
    </message>
    <message>
        <source>no fee</source>
        <translation>无手续费</translation>
    </message>
    <message>
        <source>Total fees: %1.</source>
        <translation>手续费合计：%1。</translation>
    </message>
    <message>
        <source>%1 has %2 available: the bank will probably vote NO.</source>
        <translation>%1 的可用余额为 %2：银行很可能投 NO。</translation>
    </message>
    <message>
        <source>Schedule for %1</source>
        <translation>预约 %1 支付</translation>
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
        <source>%1 = %2 to the creditor + %3 fee</source>
        <translation>%1 = %2 付给收款方 + %3 手续费</translation>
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
        <source>T&amp;ype</source>
        <translation>类型(&amp;Y)</translation>
    </message>
    <message>
        <source>, cooperative termination</source>
        <translation>，协作终止</translation>
    </message>
    <message>
        <source>cluster default: %1</source>
        <translation>集群默认：%1</translation>
    </message>
    <message>
        <source>The account of %1 is marked &quot;%2&quot;: the bank will probably vote NO.</source>
        <translation>%1 的账户状态为“%2”：银行很可能投 NO。</translation>
    </message>
    <message>
        <source>A withdrawal must come from a wallet account.</source>
        <translation>提现必须从钱包账户转出。</translation>
    </message>
    <message>
        <source>A top-up must go to a wallet account.</source>
        <translation>充值必须转入钱包账户。</translation>
    </message>
    <message>
        <source>%1: no account matches &quot;%2&quot;. Select one from the list.</source>
        <translation>%1：没有与“%2”匹配的账户。请从列表中选择。</translation>
    </message>
    <message>
        <source>Enter an amount.</source>
        <translation>请输入金额。</translation>
    </message>
    <message>
        <source>Enter a reference.</source>
        <translation>请输入参考号。</translation>
    </message>
    <message>
        <source>No fees.</source>
        <translation>无手续费。</translation>
    </message>
    <message>
        <source>E&amp;xpires</source>
        <translation>到期时间(&amp;X)</translation>
    </message>
    <message>
        <source>Expires: enter a time in the future, such as 7d or tomorrow 9:00.</source>
        <translation>到期时间：请输入将来的时间，例如 7d 或 明天 9:00。</translation>
    </message>
    <message>
        <source>A fee is proposed so that the armed fault is shown with three banks.</source>
        <translation>已预填手续费，以便用三家银行演示待触发的故障。</translation>
    </message>
    <message>
        <source>its name in the service or database</source>
        <translation>服务或数据库中的账户名称</translation>
    </message>
    <message>
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>&amp;Currency</source>
        <translation>币种(&amp;C)</translation>
    </message>
    <message>
        <source>%1  %2  external account</source>
        <translation>%1  %2  外部账户</translation>
    </message>
    <message>
        <source>Enter the name of the account at %1.</source>
        <translation>请输入 %1 的账户名称。</translation>
    </message>
    <message>
        <source>%1: select an account.</source>
        <translation>%1：请选择账户。</translation>
    </message>
    <message>
        <source>Repeat</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>Create the standing order</source>
        <translation>创建定期支付</translation>
    </message>
    <message>
        <source>Fund an account</source>
        <translation>存入资金</translation>
    </message>
    <message>
        <source>Make the first payment</source>
        <translation>发起第一笔支付</translation>
    </message>
    <message>
        <source>Payee&apos;s na&amp;me</source>
        <translation>收款方名称(&amp;M)</translation>
    </message>
    <message>
        <source>Not checked: the account&apos;s holder is unknown.</source>
        <translation>未核对：账户户名未知。</translation>
    </message>
    <message>
        <source>Match.</source>
        <translation>一致。</translation>
    </message>
    <message>
        <source>Close match: the account belongs to %1.</source>
        <translation>相近：该账户属于 %1。</translation>
    </message>
    <message>
        <source>No match: the account belongs to %1.</source>
        <translation>不一致：该账户属于 %1。</translation>
    </message>
    <message>
        <source>e.g. 120.00</source>
        <translation>例如 120.00</translation>
    </message>
    <message>
        <source>optional; compared with the holder</source>
        <translation>可选；将与户名核对</translation>
    </message>
    <message>
        <source>No accounts yet. Open or import some in Money.</source>
        <translation>还没有账户。请在“资金”中开立或导入。</translation>
    </message>
    <message>
        <source>To pay, press Ctrl+Enter or click the button. Enter does not pay.</source>
        <translation>按 Ctrl+Enter 或点击按钮即可支付。单按 Enter 不会支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::NotificationList</name>
    <message>
        <source>Notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>查看</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Notifications</name>
    <message>
        <source>Open the current notification</source>
        <translation>打开当前通知</translation>
    </message>
    <message>
        <source>a payment that was taken over, was resolved or needs approval</source>
        <translation>被接管、已处置或待审批的支付</translation>
    </message>
    <message>
        <source>no new notifications</source>
        <translation>没有新通知</translation>
    </message>
    <message>
        <source>Show all notifications</source>
        <translation>显示全部通知</translation>
    </message>
    <message>
        <source>hand-overs, take-overs and approvals, including dismissed ones</source>
        <translation>交接、接管和审批，包括已关闭的通知</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>另有 %1 条。</translation>
    </message>
    <message>
        <source>Show</source>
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
</context>
<context>
    <name>indoubt::console::shell::PaymentEntry</name>
    <message>
        <source>%1 is held for review.</source>
        <translation>%1 已暂扣，等待审核。</translation>
    </message>
    <message>
        <source>%1 is scheduled for %2.</source>
        <translation>%1 已预约，将于 %2 执行。</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>%1 is stuck.</source>
        <translation>%1 已滞留。</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>The decision for %1 is COMMIT. Some branches have not acknowledged it yet.</source>
        <translation>%1 的决定为 COMMIT，部分分支尚未确认。</translation>
    </message>
    <message>
        <source>%1 failed.</source>
        <translation>%1 失败。</translation>
    </message>
    <message>
        <source>%1 failed: %2.</source>
        <translation>%1 失败：%2。</translation>
    </message>
    <message>
        <source>%1 was paid.</source>
        <translation>%1 已支付。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::PlaceStack</name>
    <message>
        <source>%1 is open in a separate window.</source>
        <translation>%1已在独立窗口中打开。</translation>
    </message>
    <message>
        <source>Move back here</source>
        <translation>移回此处</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::PostingsDialog</name>
    <message>
        <source>Postings at %1</source>
        <translation>%1 的分录</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>payment</source>
        <translation>笔支付</translation>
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
        <source>Account</source>
        <translation>账户</translation>
    </message>
    <message>
        <source>Postings to this account</source>
        <translation>此账户的分录</translation>
    </message>
    <message>
        <source>The balance and the postings of other applications are unknown.</source>
        <translation>余额以及其他应用的分录未知。</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Show postings</source>
        <translation>显示分录</translation>
    </message>
    <message>
        <source>Reading the history...</source>
        <translation>正在读取历史记录…</translation>
    </message>
    <message>
        <source>compensation</source>
        <translation>补偿</translation>
    </message>
    <message>
        <source>Only the newest %1 are listed.</source>
        <translation>仅列出最新的 %1 条。</translation>
    </message>
    <message>
        <source>Recent postings may be missing.</source>
        <translation>可能缺少最近的分录。</translation>
    </message>
    <message>
        <source>Indoubt has made no postings to this account.</source>
        <translation>Indoubt 未向此账户记过分录。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::PreferencesDialog</name>
    <message>
        <source>Preferences</source>
        <translation>首选项</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>主题</translation>
    </message>
    <message>
        <source>as the system</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>Show times in</source>
        <translation>时间显示为</translation>
    </message>
    <message>
        <source>local time</source>
        <translation>本地时间</translation>
    </message>
    <message>
        <source>Enable single-letter shortcuts in the timeline and lists</source>
        <translation>在时间线和列表中启用单字母快捷键</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>About Indoubt</source>
        <translation>关于 Indoubt</translation>
    </message>
    <message>
        <source>An operations console for distributed payment transactions.</source>
        <translation>分布式支付事务的运维控制台。</translation>
    </message>
    <message>
        <source>It is free software under the GNU General Public License, version 3 or later, and comes with no warranty. It uses Qt %1.</source>
        <translation>本程序是自由软件，依据 GNU 通用公共许可证第 3 版或更高版本发布，不提供任何担保。使用 Qt %1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::RepeatField</name>
    <message>
        <source>Repeat</source>
        <translation>重复</translation>
    </message>
    <message>
        <source>only once</source>
        <translation>仅一次</translation>
    </message>
    <message>
        <source>every day</source>
        <translation>每天</translation>
    </message>
    <message>
        <source>every week</source>
        <translation>每周</translation>
    </message>
    <message>
        <source>every month</source>
        <translation>每月</translation>
    </message>
    <message>
        <source>every quarter</source>
        <translation>每季度</translation>
    </message>
    <message>
        <source>every year</source>
        <translation>每年</translation>
    </message>
    <message>
        <source>Number of payments</source>
        <translation>支付笔数</translation>
    </message>
    <message>
        <source>until it is cancelled</source>
        <translation>直到取消</translation>
    </message>
    <message>
        <source>payments in all:</source>
        <translation>总笔数：</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::ReportCommands</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Payment report</source>
        <translation>支付报告</translation>
    </message>
    <message>
        <source>for the selected payment</source>
        <translation>针对所选支付</translation>
    </message>
    <message>
        <source>Incident report</source>
        <translation>事故报告</translation>
    </message>
    <message>
        <source>for the current incident, or the last one</source>
        <translation>针对当前事故或最近一次事故</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Confirmation</source>
        <translation>确认书</translation>
    </message>
    <message>
        <source>of the selected payment, for its payer or payee</source>
        <translation>所选支付的确认书，供付款方或收款方使用</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::RestoreDialog</name>
    <message>
        <source>Restore a backup as a new cluster</source>
        <translation>将备份恢复为新集群</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>The original cluster is not changed. In the copy, notifications are off, subscriptions are paused, and external accounts are not attached.</source>
        <translation>原集群不会改变。在副本中，通知已关闭，订阅已暂停，外部账户未连接。</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Enter the directory of the backup.</source>
        <translation>请输入备份所在的目录。</translation>
    </message>
    <message>
        <source>Restoring the logs...</source>
        <translation>正在恢复日志…</translation>
    </message>
    <message>
        <source>The cluster %1 is in %2.</source>
        <translation>集群 %1 位于 %2。</translation>
    </message>
    <message>
        <source>Open the new cluster</source>
        <translation>打开新集群</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::SandboxRestart</name>
    <message>
        <source>Restart the sandbox with another protocol</source>
        <translation>用其他协议重启沙箱</translation>
    </message>
    <message>
        <source>Paxos Commit, Raft, 3PC and others</source>
        <translation>Paxos Commit、Raft、3PC 等</translation>
    </message>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>available only in the sandbox</source>
        <translation>仅在沙箱中可用</translation>
    </message>
    <message>
        <source>this console did not start the cluster; restart the cluster with the --protocol option</source>
        <translation>该集群不是由本控制台启动的；请使用 --protocol 选项重启集群</translation>
    </message>
    <message>
        <source>a payment file is being imported</source>
        <translation>正在导入支付文件</translation>
    </message>
    <message>
        <source>a bulk action is running</source>
        <translation>正在执行批量操作</translation>
    </message>
    <message>
        <source>Each protocol has its own accounts and payments. Nothing is deleted: to see the current ones again, switch back to %1.</source>
        <translation>每种协议都有各自的账户和支付。不会删除任何数据：切换回 %1 即可再次看到当前的账户和支付。</translation>
    </message>
    <message>
        <source>The sandbox continues with the data in %1</source>
        <translation>沙箱将继续使用此目录中的数据：%1</translation>
    </message>
    <message>
        <source>The sandbox starts with new demo accounts in %1</source>
        <translation>沙箱将在此目录中使用新的演示账户启动：%1</translation>
    </message>
    <message>
        <source>The coordinator runs on %1 nodes, as acceptors or replicas.</source>
        <translation>协调者以接受者或副本的形式运行在 %1 个节点上。</translation>
    </message>
    <message>
        <source>Generated traffic stops, injected faults are removed, and other clients are disconnected. Scheduled payments wait until you switch back.</source>
        <translation>生成的流量将停止，已注入的故障将被移除，其他客户端将断开连接。预约支付要等到切换回来后才会执行。</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>重启</translation>
    </message>
    <message>
        <source>Not available: %1.</source>
        <translation>不可用：%1。</translation>
    </message>
    <message>
        <source>1 payment stays stuck until you switch back.</source>
        <translation>在切换回来之前，1 笔支付将继续滞留。</translation>
    </message>
    <message>
        <source>%1 payments stay stuck until you switch back.</source>
        <translation>在切换回来之前，%1 笔支付将继续滞留。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::SettingsPage</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Move to the background</source>
        <translation>转到后台</translation>
    </message>
    <message>
        <source>Stop the cluster...</source>
        <translation>停止集群…</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>数据目录</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Start the cluster when I log in</source>
        <translation>登录时启动集群</translation>
    </message>
    <message>
        <source>Sharing</source>
        <translation>共享</translation>
    </message>
    <message>
        <source>Invite a colleague...</source>
        <translation>邀请同事…</translation>
    </message>
    <message>
        <source>An invitation needs a shared cluster</source>
        <translation>邀请需要先共享集群</translation>
    </message>
    <message>
        <source>Stop sharing</source>
        <translation>停止共享</translation>
    </message>
    <message>
        <source>Share over TLS</source>
        <translation>通过 TLS 共享</translation>
    </message>
    <message>
        <source>Share over TLS...</source>
        <translation>通过 TLS 共享…</translation>
    </message>
    <message>
        <source>Only the cluster owner can start or stop sharing.</source>
        <translation>只有集群所有者可以开启或停止共享。</translation>
    </message>
    <message>
        <source>Payment types</source>
        <translation>支付类型</translation>
    </message>
    <message>
        <source>Load payment types...</source>
        <translation>加载支付类型…</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>legs</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>runs in this window</source>
        <translation>在此窗口中运行</translation>
    </message>
    <message>
        <source>runs in the background</source>
        <translation>在后台运行</translation>
    </message>
    <message>
        <source>The gateways already use TLS. Give each user cluster.json, ca.pem and a token.</source>
        <translation>网关已使用 TLS。请为每位用户提供 cluster.json、ca.pem 和令牌。</translation>
    </message>
    <message>
        <source>Colleagues cannot connect: %1.</source>
        <translation>同事无法连接：%1。</translation>
    </message>
    <message>
        <source>Sharing is on. Users can connect to %1 over TLS.</source>
        <translation>共享已开启。用户可以通过 TLS 连接到 %1。</translation>
    </message>
    <message>
        <source>Sharing is off. Turn it on to invite colleagues on other machines.</source>
        <translation>共享已关闭。开启后即可邀请其他机器上的同事。</translation>
    </message>
    <message>
        <source>Stop sharing...</source>
        <translation>停止共享…</translation>
    </message>
    <message>
        <source>loaded</source>
        <translation>已加载</translation>
    </message>
    <message>
        <source>built in</source>
        <translation>内置</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StartPage</name>
    <message>
        <source>Not connected to %1</source>
        <translation>未连接到 %1</translation>
    </message>
    <message>
        <source>Nothing was changed. Check the address, then retry.</source>
        <translation>没有更改任何内容。请检查地址，然后重试。</translation>
    </message>
    <message>
        <source>Open another directory...</source>
        <translation>打开其他目录…</translation>
    </message>
    <message>
        <source>Close the program that uses the port, then retry.</source>
        <translation>请关闭占用该端口的程序，然后重试。</translation>
    </message>
    <message>
        <source>Start a local cluster</source>
        <translation>启动本地集群</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 无响应</translation>
    </message>
    <message>
        <source>Check that the cluster is running and that the address is correct, then retry.</source>
        <translation>请检查集群是否正在运行、地址是否正确，然后重试。</translation>
    </message>
    <message>
        <source>Only the owner of the token file can read it. Start the console as that user.</source>
        <translation>令牌文件仅其所有者可读。请以该用户身份启动控制台。</translation>
    </message>
    <message>
        <source>Specify the cluster&apos;s token file with --token-file, or retry once the file exists.</source>
        <translation>请用 --token-file 指定集群的令牌文件，或在文件生成后重试。</translation>
    </message>
    <message>
        <source>The cluster failed to start</source>
        <translation>集群启动失败</translation>
    </message>
    <message>
        <source>Another Indoubt process is using this data directory. Connect to its cluster, or open another directory.</source>
        <translation>另一个 Indoubt 进程正在使用此数据目录。请连接到它的集群，或打开其他目录。</translation>
    </message>
    <message>
        <source>This data was written by a newer version of Indoubt. Nothing was changed. Use that version, or open another directory.</source>
        <translation>这些数据由更新版本的 Indoubt 写入，未作任何更改。请使用该版本，或打开其他目录。</translation>
    </message>
    <message>
        <source>Nothing was changed. Make a copy of %1 first. A backup or another node&apos;s log may contain the missing data.</source>
        <translation>未作任何更改。请先复制 %1。备份或其他节点的日志中可能有缺失的数据。</translation>
    </message>
    <message>
        <source>Another Indoubt process is using this data directory. Close it and retry, or open another directory.</source>
        <translation>另一个 Indoubt 进程正在使用此数据目录。请将其关闭后重试，或打开其他目录。</translation>
    </message>
    <message>
        <source>Free some disk space and retry. No acknowledged data is lost.</source>
        <translation>请释放磁盘空间后重试。已确认的数据不会丢失。</translation>
    </message>
    <message>
        <source>Check the owner and permissions of %1, or open another directory.</source>
        <translation>请检查 %1 的所有者和权限，或打开其他目录。</translation>
    </message>
    <message>
        <source>Retry, or open another directory.</source>
        <translation>请重试，或打开其他目录。</translation>
    </message>
    <message>
        <source>Connect to the running cluster</source>
        <translation>连接到正在运行的集群</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>data in %1</source>
        <translation>数据位于 %1</translation>
    </message>
    <message>
        <source>You need the cluster file, its ca.pem and your token (--token-file). To test the hosts, run indoubtctl cluster check.</source>
        <translation>需要集群文件、其 ca.pem 和您的令牌（--token-file）。如需检查主机，请运行 indoubtctl cluster check。</translation>
    </message>
    <message>
        <source>Start the sandbox</source>
        <translation>启动沙箱</translation>
    </message>
    <message>
        <source>New cluster...</source>
        <translation>新建集群…</translation>
    </message>
    <message>
        <source>Connect...</source>
        <translation>连接…</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>所有集群</translation>
    </message>
    <message>
        <source>Open a data directory</source>
        <translation>打开数据目录</translation>
    </message>
    <message>
        <source>Restore a backup</source>
        <translation>恢复备份</translation>
    </message>
    <message>
        <source>XA servers</source>
        <translation>XA 服务器</translation>
    </message>
    <message>
        <source>Lessons</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>restored copy</source>
        <translation>恢复的副本</translation>
    </message>
    <message>
        <source>running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>启动</translation>
    </message>
    <message>
        <source>Remove %1 from this list; its data stays</source>
        <translation>从列表中移除 %1；其数据会保留</translation>
    </message>
    <message>
        <source>Open a cluster</source>
        <translation>打开集群</translation>
    </message>
    <message>
        <source>Each cluster has its own banks, accounts and payments.</source>
        <translation>每个集群都有自己的银行、账户和支付。</translation>
    </message>
    <message>
        <source>Ask the cluster owner for a new invitation or token. If you are the owner, specify the current token file with --token-file.</source>
        <translation>请向集群所有者索取新的邀请或令牌。如果你是所有者，请用 --token-file 指定当前的令牌文件。</translation>
    </message>
    <message>
        <source>Nothing was changed. Retry after the upgrade.</source>
        <translation>未做任何更改。请在升级后重试。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StoreDialog</name>
    <message>
        <source>The store of %1</source>
        <translation>%1 的存储</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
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
        <source>postings</source>
        <translation>分录</translation>
    </message>
    <message>
        <source>Payments that only one side has</source>
        <translation>仅一方存在的付款</translation>
    </message>
    <message>
        <source>Skip or book the selected payment</source>
        <translation>跳过或入账所选付款</translation>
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
        <source>Comparing the store with the log...</source>
        <translation>正在比较存储与日志…</translation>
    </message>
    <message>
        <source>The first %1 are listed.</source>
        <translation>仅列出前 %1 笔。</translation>
    </message>
    <message>
        <source>Reconcile them before you accept the store, because a retry of one of them would pay again.</source>
        <translation>接受该存储前请先对账，因为重试其中任何一笔都会再次付款。</translation>
    </message>
    <message>
        <source>Accept it only if it is the right store after all. A branch that it lacks will count as rolled back.</source>
        <translation>仅在确认这就是正确的存储时才接受。其中缺少的分支将视为已回滚。</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
    <message>
        <source>reconcile</source>
        <translation>对账</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>skip</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>book again</source>
        <translation>重新入账</translation>
    </message>
    <message>
        <source>Book %1, skip %2</source>
        <translation>入账 %1 笔，跳过 %2 笔</translation>
    </message>
    <message>
        <source>Accept the store</source>
        <translation>接受该存储</translation>
    </message>
    <message>
        <source>Changing the store...</source>
        <translation>正在更改存储…</translation>
    </message>
    <message>
        <source>Skip all</source>
        <translation>全部跳过</translation>
    </message>
    <message>
        <source>Payments with this bank abort until the store is repaired. Check the balances first, and skip the payments that they include.</source>
        <translation>存储修复之前，涉及此银行的支付都会中止。请先核对余额，并跳过余额中已包含的支付。</translation>
    </message>
    <message>
        <source>Server: %1</source>
        <translation>服务器：%1</translation>
    </message>
    <message>
        <source>Commits looked up: %1</source>
        <translation>已核对的提交数：%1</translation>
    </message>
    <message>
        <source>Pruned or accepted up to: %1</source>
        <translation>已清理或已接受至：%1</translation>
    </message>
    <message>
        <source>check first</source>
        <translation>需先核对</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StoryCard</name>
    <message>
        <source>Tour</source>
        <translation>导览</translation>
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
        <source>Indoubt runs payments between banks as distributed transactions, and helps you find and resolve the ones that get stuck.</source>
        <translation>Indoubt 以分布式事务执行跨行支付，并帮助您发现和处置滞留的支付。</translation>
    </message>
    <message>
        <source>Skip the tour</source>
        <translation>跳过导览</translation>
    </message>
    <message>
        <source>no real money is used</source>
        <translation>不涉及真实资金</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Enter</translation>
    </message>
    <message>
        <source>Replay slowly</source>
        <translation>慢速重放</translation>
    </message>
    <message>
        <source>Hollow bar: log write in progress</source>
        <translation>空心条：正在写日志</translation>
    </message>
    <message>
        <source>Solid bar: on disk, survives a crash</source>
        <translation>实心条：已落盘，崩溃后不会丢失</translation>
    </message>
    <message>
        <source>In doubt: voted YES, waiting for the decision</source>
        <translation>存疑：已投 YES，等待决定</translation>
    </message>
    <message>
        <source>NEXT STEPS</source>
        <translation>后续步骤</translation>
    </message>
    <message>
        <source>Practise recovery after a coordinator crash</source>
        <translation>练习协调者崩溃后的恢复</translation>
    </message>
    <message>
        <source>Step through commit protocols in the Lab</source>
        <translation>在实验室中单步学习提交协议</translation>
    </message>
    <message>
        <source>Operators: monitor live traffic</source>
        <translation>操作员：监控实时流量</translation>
    </message>
    <message>
        <source>Support: resolve a stuck payment</source>
        <translation>客服：处置滞留的支付</translation>
    </message>
    <message>
        <source>Trainers: open the lessons</source>
        <translation>培训师：打开课程</translation>
    </message>
    <message>
        <source>Your banks, accounts and colleagues</source>
        <translation>你的银行、账户和同事</translation>
    </message>
    <message>
        <source>Watch payments and inject a fault</source>
        <translation>观察支付并注入故障</translation>
    </message>
    <message>
        <source>Point at a term, such as PREPARE, to see what it means.</source>
        <translation>将指针移到术语（如 PREPARE）上可查看其含义。</translation>
    </message>
    <message>
        <source>Create your own cluster...</source>
        <translation>创建自己的集群…</translation>
    </message>
    <message>
        <source>After the tour, Watch has these under Next steps.</source>
        <translation>导览结束后，可在监控的“后续步骤”中找到这些选项。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::StoryPage</name>
    <message>
        <source>Money</source>
        <translation>资金</translation>
    </message>
    <message>
        <source>demo accounts</source>
        <translation>演示账户</translation>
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
        <translation>支付前</translation>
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
        <source>Balances of the demo accounts</source>
        <translation>演示账户的余额</translation>
    </message>
    <message>
        <source>Not started at this point in time</source>
        <translation>在该时间点尚未开始</translation>
    </message>
    <message>
        <source>%1 on hold</source>
        <translation>冻结 %1</translation>
    </message>
    <message>
        <source>balanced</source>
        <translation>借贷平衡</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>3 votes on disk</source>
        <translation>3 张投票已落盘</translation>
    </message>
    <message>
        <source>all votes on disk</source>
        <translation>所有投票已落盘</translation>
    </message>
    <message>
        <source>first COMMIT sent</source>
        <translation>发出首个 COMMIT</translation>
    </message>
    <message>
        <source>on hold</source>
        <translation>冻结</translation>
    </message>
    <message>
        <source>before and after %1</source>
        <translation>%1 前后对比</translation>
    </message>
    <message>
        <source>Your first payment</source>
        <translation>您的第一笔支付</translation>
    </message>
    <message>
        <source>Tour</source>
        <translation>导览</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>合计</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::SubscriptionDialog</name>
    <message>
        <source>Add a subscription</source>
        <translation>添加订阅</translation>
    </message>
    <message>
        <source>Move the position</source>
        <translation>移动位置</translation>
    </message>
    <message>
        <source>Pause publishing</source>
        <translation>暂停发布</translation>
    </message>
    <message>
        <source>Resume publishing</source>
        <translation>恢复发布</translation>
    </message>
    <message>
        <source>Set the webhook</source>
        <translation>设置 Webhook</translation>
    </message>
    <message>
        <source>Remove the subscription</source>
        <translation>移除订阅</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Event types</source>
        <translation>事件类型</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>数据</translation>
    </message>
    <message>
        <source>Include names and full account numbers</source>
        <translation>包含姓名和完整账号</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>分区</translation>
    </message>
    <message>
        <source>Keep a payment and its follow-ups in one partition</source>
        <translation>将一笔支付及其后续支付放在同一分区</translation>
    </message>
    <message>
        <source>Subscription</source>
        <translation>订阅</translation>
    </message>
    <message>
        <source>An earlier position publishes events again, and a later one skips events.</source>
        <translation>向前移动会再次发布事件，向后移动会跳过事件。</translation>
    </message>
    <message>
        <source>Its position is lost, and its publisher stops.</source>
        <translation>其位置将丢失，发布程序会停止。</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>位置</translation>
    </message>
    <message>
        <source>at a time</source>
        <translation>指定时间</translation>
    </message>
    <message>
        <source>at the first event</source>
        <translation>第一个事件</translation>
    </message>
    <message>
        <source>after the newest event</source>
        <translation>最新事件之后</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Webhook</source>
        <translation>Webhook</translation>
    </message>
    <message>
        <source>The cluster posts each event to a URL</source>
        <translation>由集群将每个事件发送到一个 URL</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>接收地址</translation>
    </message>
    <message>
        <source>Signing secret</source>
        <translation>签名密钥</translation>
    </message>
    <message>
        <source>Copy this new secret to the receiver, or paste the receiver&apos;s secret here. It cannot be shown again.</source>
        <translation>请将这个新密钥复制到接收方，或在此粘贴接收方的密钥。密钥之后不会再显示。</translation>
    </message>
    <message>
        <source>Enter the URL of the webhook.</source>
        <translation>请输入 Webhook 的 URL。</translation>
    </message>
    <message>
        <source>Enter a date and time in the past, such as 2026-11-20 09:15.</source>
        <translation>请输入过去的日期和时间，如 2026-11-20 09:15。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>Skip the event</source>
        <translation>跳过事件</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>The subscription gets only the events of this application&apos;s payments.</source>
        <translation>订阅只接收此应用的支付事件。</translation>
    </message>
    <message>
        <source>e.g. payment.committed</source>
        <translation>例如 payment.committed</translation>
    </message>
    <message>
        <source>Without a type, the subscription gets all of them.</source>
        <translation>不填写类型时，订阅接收所有类型的事件。</translation>
    </message>
    <message>
        <source>The destination will not receive %1. Later events are then delivered.</source>
        <translation>目标将不会收到%1。之后的事件会继续投递。</translation>
    </message>
    <message>
        <source>Requests at once</source>
        <translation>并行请求数</translation>
    </message>
    <message>
        <source>1, or %1 for an application</source>
        <translation>默认为 1，应用为 %1</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>内容类型</translation>
    </message>
    <message>
        <source>Use the type that CloudEvents SDKs expect</source>
        <translation>使用 CloudEvents SDK 所需的类型</translation>
    </message>
    <message>
        <source>Enter a number of requests from 1 to %1.</source>
        <translation>请输入 1 至 %1 之间的请求数。</translation>
    </message>
    <message>
        <source>Enter a reason for the audit log.</source>
        <translation>请输入理由，以记入审计日志。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::TakenOver</name>
    <message>
        <source>%1 took over %2 from you, without a note.</source>
        <translation>%1 接管了您认领的 %2，未留备注。</translation>
    </message>
    <message>
        <source>%1 took over %2 from you: %3</source>
        <translation>%1 接管了您认领的 %2：%3</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::TimeBarLink</name>
    <message>
        <source>now</source>
        <comment>where the time axis ends</comment>
        <translation>现在</translation>
    </message>
    <message>
        <source>loading from disk</source>
        <translation>正在从磁盘加载</translation>
    </message>
    <message>
        <source>+1 new event</source>
        <translation>新增 1 个事件</translation>
    </message>
    <message>
        <source>+%1 new events</source>
        <translation>新增 %1 个事件</translation>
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
        <translation>跳转到时间点…</translation>
    </message>
    <message>
        <source>from disk: %1 to %2</source>
        <translation>来自磁盘：%1 至 %2</translation>
    </message>
    <message>
        <source>That point in time is no longer in memory. Showing the earliest available one.</source>
        <translation>该时间点已不在内存中，现显示最早的可用时间点。</translation>
    </message>
    <message>
        <source>Cannot load that point in time from the cluster&apos;s logs. %1</source>
        <translation>无法从集群日志加载该时间点。%1</translation>
    </message>
    <message>
        <source>%1: down from %2 to %3</source>
        <translation>%1：%2 至 %3 不可用</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::UserDialog</name>
    <message>
        <source>Add a user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Permissions of %1</source>
        <translation>%1 的权限</translation>
    </message>
    <message>
        <source>Create a new token for %1</source>
        <translation>为 %1 创建新令牌</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>The user&apos;s current token stops working at once.</source>
        <translation>该用户当前的令牌会立即失效。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>as the audit log will show it</source>
        <translation>将以此名称显示在审计日志中</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Add the user</source>
        <translation>添加用户</translation>
    </message>
    <message>
        <source>Save the permissions</source>
        <translation>保存权限</translation>
    </message>
    <message>
        <source>Replace the token</source>
        <translation>更换令牌</translation>
    </message>
    <message>
        <source>Remove the user</source>
        <translation>移除用户</translation>
    </message>
    <message>
        <source>resolve: handle stuck payments and force outcomes</source>
        <translation>处置：处理滞留支付并强制结果</translation>
    </message>
    <message>
        <source>submit: make and import payments</source>
        <translation>发起：发起和导入支付</translation>
    </message>
    <message>
        <source>accounts: open, change and close accounts</source>
        <translation>账户：开立、更改和关闭账户</translation>
    </message>
    <message>
        <source>act: all of the above, and control nodes, alerts and settlement</source>
        <translation>操作：以上全部，并可控制节点、告警和结算</translation>
    </message>
    <message>
        <source>approve: approve forced outcomes, and review held payments</source>
        <translation>审批：批准强制结果，审核待审核的支付</translation>
    </message>
    <message>
        <source>administer: manage users, payment types and risk rules</source>
        <translation>管理：管理用户、支付类型和风险规则</translation>
    </message>
    <message>
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>Enter the user&apos;s name.</source>
        <translation>请输入用户名。</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存…</translation>
    </message>
    <message>
        <source>The token of %1 is in %2.</source>
        <translation>%1 的令牌位于 %2。</translation>
    </message>
    <message>
        <source>publish: read subscriptions to the event feed</source>
        <translation>发布：读取事件流的订阅</translation>
    </message>
    <message>
        <source>Give the user</source>
        <translation>交给用户</translation>
    </message>
    <message>
        <source>A token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>New file</source>
        <translation>新文件</translation>
    </message>
    <message>
        <source>An invitation, which works once, within seven days</source>
        <translation>邀请（七天内有效，仅可使用一次）</translation>
    </message>
    <message>
        <source>The invitation is in %2. Give it only to %1.</source>
        <translation>邀请已保存到 %2。请只交给 %1。</translation>
    </message>
    <message>
        <source>An invitation needs a shared cluster. Its owner can share it in Admin, Settings</source>
        <translation>邀请需要先共享集群。集群所有者可以在“管理”的“设置”中共享</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::UserMenu</name>
    <message>
        <source>available only to the owner of a sandbox</source>
        <translation>仅沙箱所有者可用</translation>
    </message>
    <message>
        <source>this is the current user</source>
        <translation>已是当前用户</translation>
    </message>
    <message>
        <source>Switch user to %1</source>
        <translation>切换用户为 %1</translation>
    </message>
    <message>
        <source>actions are logged under this name</source>
        <translation>操作将记录在此用户名下</translation>
    </message>
    <message>
        <source>Other user...</source>
        <translation>其他用户…</translation>
    </message>
    <message>
        <source>Switch to another user...</source>
        <translation>切换到其他用户…</translation>
    </message>
    <message>
        <source>Switch user</source>
        <translation>切换用户</translation>
    </message>
    <message>
        <source>Name under which your actions in this sandbox are logged</source>
        <translation>用户名（您在此沙箱中的操作将记录在其名下）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::UsersPage</name>
    <message>
        <source>act</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>submit</source>
        <translation>发起</translation>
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
        <source>approve</source>
        <translation>审批</translation>
    </message>
    <message>
        <source>administer</source>
        <translation>管理</translation>
    </message>
    <message>
        <source>view</source>
        <translation>查看</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>Add a user...</source>
        <translation>添加用户…</translation>
    </message>
    <message>
        <source>Change permissions...</source>
        <translation>更改权限…</translation>
    </message>
    <message>
        <source>Replace the token...</source>
        <translation>更换令牌…</translation>
    </message>
    <message>
        <source>Remove the user...</source>
        <translation>移除用户…</translation>
    </message>
    <message>
        <source>Users and their permissions</source>
        <translation>用户及其权限</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Four-eyes approval</source>
        <translation>双人审批</translation>
    </message>
    <message>
        <source>Set threshold...</source>
        <translation>设置阈值…</translation>
    </message>
    <message>
        <source>Select a user first</source>
        <translation>请先选择用户</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>has access</source>
        <translation>可访问</translation>
    </message>
    <message>
        <source>invitation expired</source>
        <translation>邀请已过期</translation>
    </message>
    <message>
        <source>invited</source>
        <translation>已邀请</translation>
    </message>
    <message>
        <source>expires %1</source>
        <translation>%1 过期</translation>
    </message>
    <message>
        <source>cluster owner</source>
        <translation>集群所有者</translation>
    </message>
    <message>
        <source>all</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Four-eyes approval is off: any user with the resolve or act permission can force an outcome of any amount.</source>
        <translation>未启用双人审批：拥有处置或操作权限的用户可对任意金额强制结果。</translation>
    </message>
    <message>
        <source>Forced outcomes above %1 require four-eyes approval. Other currencies require none.</source>
        <translation>金额超过 %1 的强制结果需要双人审批，其他币种无需审批。</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>Select an application first</source>
        <translation>请先选择一个应用</translation>
    </message>
    <message>
        <source>Add an application...</source>
        <translation>添加应用…</translation>
    </message>
    <message>
        <source>Change the application...</source>
        <translation>修改应用…</translation>
    </message>
    <message>
        <source>Remove the application...</source>
        <translation>移除应用…</translation>
    </message>
    <message>
        <source>application</source>
        <translation>应用</translation>
    </message>
    <message>
        <source>role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>per payment</source>
        <translation>单笔限额</translation>
    </message>
    <message>
        <source>per day</source>
        <translation>每日限额</translation>
    </message>
    <message>
        <source>calls a second</source>
        <translation>每秒调用数</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>无限额</translation>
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
        <source>last known state; cannot refresh</source>
        <translation>最后已知状态，无法刷新</translation>
    </message>
    <message>
        <source>No applications.</source>
        <translation>没有应用。</translation>
    </message>
    <message>
        <source>An application&apos;s token opens only its own accounts, such as those of a shop.</source>
        <translation>应用的令牌只能访问它自己的账户，例如某家商店的账户。</translation>
    </message>
    <message>
        <source>Cannot list the applications.</source>
        <translation>无法列出应用。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::WindowCommands</name>
    <message>
        <source>not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>打开%1</translation>
    </message>
    <message>
        <source>the cluster keeps running</source>
        <translation>集群继续运行</translation>
    </message>
    <message>
        <source>any point in the history</source>
        <translation>历史中的任意时间点</translation>
    </message>
    <message>
        <source>First event</source>
        <translation>第一个事件</translation>
    </message>
    <message>
        <source>event by event, in all views</source>
        <translation>在所有视图中逐个事件重放</translation>
    </message>
    <message>
        <source>Previous event</source>
        <translation>上一个事件</translation>
    </message>
    <message>
        <source>Next event</source>
        <translation>下一个事件</translation>
    </message>
    <message>
        <source>already at the latest event</source>
        <translation>已是最新事件</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>available only in the sandbox</source>
        <translation>仅在沙箱中可用</translation>
    </message>
    <message>
        <source>Theme: system</source>
        <translation>主题：跟随系统</translation>
    </message>
    <message>
        <source>Theme: light</source>
        <translation>主题：浅色</translation>
    </message>
    <message>
        <source>Theme: dark</source>
        <translation>主题：深色</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大界面</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小界面</translation>
    </message>
    <message>
        <source>Reset zoom</source>
        <translation>重置缩放</translation>
    </message>
    <message>
        <source>Language: system</source>
        <translation>语言：跟随系统</translation>
    </message>
    <message>
        <source>Time zone: local</source>
        <translation>时区：本地</translation>
    </message>
    <message>
        <source>Time zone: UTC</source>
        <translation>时区：UTC</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Zoom: %1%.</source>
        <translation>缩放：%1%。</translation>
    </message>
    <message>
        <source>Zoom is at its limit of %1%.</source>
        <translation>缩放已达极限：%1%。</translation>
    </message>
    <message>
        <source>Ticket text for %1 copied to the clipboard.</source>
        <translation>%1 的工单文本已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>回到实时</translation>
    </message>
    <message>
        <source>Replay this payment slowly</source>
        <translation>慢速重放此支付</translation>
    </message>
    <message>
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>reference, parties, amount, state, evidence</source>
        <translation>参考号、收付款方、金额、状态、证据</translation>
    </message>
    <message>
        <source>no payment is selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>语言</translation>
    </message>
    <message>
        <source>stuck transactions in PostgreSQL, MySQL and MariaDB, in a separate window</source>
        <translation>在单独的窗口中查看 PostgreSQL、MySQL 和 MariaDB 中滞留的事务</translation>
    </message>
    <message>
        <source>Preferences...</source>
        <translation>首选项…</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>About Indoubt</source>
        <translation>关于 Indoubt</translation>
    </message>
    <message>
        <source>the list that is shown, as CSV</source>
        <translation>将当前显示的列表导出为 CSV</translation>
    </message>
    <message>
        <source>open the list in Watch or on the Desk first</source>
        <translation>请先在监控或处置台中打开列表</translation>
    </message>
    <message>
        <source>this cluster lacks the demo accounts of the tour</source>
        <translation>此集群没有导览所需的演示账户</translation>
    </message>
    <message>
        <source>New payment...</source>
        <translation>新建支付…</translation>
    </message>
    <message>
        <source>Import file...</source>
        <translation>导入文件…</translation>
    </message>
    <message>
        <source>a payment file: pain.001, CSV or Excel</source>
        <translation>支付文件：pain.001、CSV 或 Excel</translation>
    </message>
    <message>
        <source>Export payments...</source>
        <translation>导出支付…</translation>
    </message>
    <message>
        <source>Pause or resume</source>
        <translation>暂停或继续</translation>
    </message>
    <message>
        <source>Go to time...</source>
        <translation>转到时间…</translation>
    </message>
    <message>
        <source>Separate window</source>
        <translation>独立窗口</translation>
    </message>
    <message>
        <source>for the current view</source>
        <translation>用于当前视图</translation>
    </message>
    <message>
        <source>Inspect databases</source>
        <translation>检查数据库</translation>
    </message>
    <message>
        <source>Tour</source>
        <translation>导览</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Open file...</source>
        <translation>打开文件…</translation>
    </message>
    <message>
        <source>Lessons window</source>
        <translation>课程窗口</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
</context>
<context>
    <name>indoubt::console::shell::Workspace</name>
    <message>
        <source>Not available: %1.</source>
        <translation>不可用：%1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::FigureView</name>
    <message>
        <source>Diagram of the run</source>
        <translation>运行图</translation>
    </message>
    <message>
        <source>Earlier and later events</source>
        <translation>更早和更晚的事件</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::Inspector</name>
    <message>
        <source>Inspector</source>
        <translation>检查器</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::LessonWindow</name>
    <message>
        <source>SIMULATED: %1</source>
        <translation>模拟：%1</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>对比</translation>
    </message>
    <message>
        <source>Close comparison</source>
        <translation>关闭对比</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Save as a lesson…</source>
        <translation>保存为课程…</translation>
    </message>
    <message>
        <source>Save as a scenario…</source>
        <translation>保存为场景…</translation>
    </message>
    <message>
        <source>Export the lesson as HTML</source>
        <translation>将课程导出为 HTML</translation>
    </message>
    <message>
        <source>Full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一页</translation>
    </message>
    <message>
        <source>Show answer</source>
        <translation>显示答案</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>单步</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>回到课程</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>第 %1 页，共 %2 页</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一页</translation>
    </message>
    <message>
        <source>Total %1, %2 on hold</source>
        <translation>总额 %1，冻结 %2</translation>
    </message>
    <message>
        <source>The total has changed from %1 to %2.</source>
        <translation>总额从 %1 变成了 %2。</translation>
    </message>
    <message>
        <source>Violated: %1.</source>
        <translation>违反的不变量：%1。</translation>
    </message>
    <message>
        <source>With %1 (%2)</source>
        <translation>与%1对比（%2）</translation>
    </message>
    <message>
        <source>Before and after undo</source>
        <translation>撤销前后</translation>
    </message>
    <message>
        <source>Save as a lesson</source>
        <translation>保存为课程</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>课程</translation>
    </message>
    <message>
        <source>Save as a scenario</source>
        <translation>保存为场景</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Web page</source>
        <translation>网页</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>Total %1 (was %2), %3 on hold</source>
        <translation>总额 %1（原为 %2），冻结 %3</translation>
    </message>
    <message>
        <source>Exit full screen</source>
        <translation>退出全屏</translation>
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
        <source>Solved. To hand it in, choose Save the solution from the Save menu.</source>
        <translation>解答正确。如需提交，请在“保存”菜单中选择“保存解答”。</translation>
    </message>
    <message>
        <source>Save the solution…</source>
        <translation>保存解答…</translation>
    </message>
    <message>
        <source>Next lesson</source>
        <translation>下一课</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>重新开始</translation>
    </message>
    <message>
        <source>Save the solution</source>
        <translation>保存解答</translation>
    </message>
    <message>
        <source>Solution</source>
        <translation>解答</translation>
    </message>
    <message>
        <source>Discard the moves</source>
        <translation>放弃操作</translation>
    </message>
    <message>
        <source>Export as HTML…</source>
        <translation>导出为 HTML…</translation>
    </message>
    <message>
        <source>Close the lesson?</source>
        <translation>关闭这节课？</translation>
    </message>
    <message>
        <source>Your moves are not saved.</source>
        <translation>你的操作尚未保存。</translation>
    </message>
    <message>
        <source>The class does not have this lesson, so the students do not see the answer.</source>
        <translation>课堂中没有这一课，所以学生看不到答案。</translation>
    </message>
    <message>
        <source>Show answer to all</source>
        <translation>向全班公布答案</translation>
    </message>
    <message>
        <source>A class is running, so choosing an answer reveals it to all students.</source>
        <translation>课堂正在进行，选择答案就会向所有学生公布。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::MoveBar</name>
    <message>
        <source>Partition…</source>
        <translation>分区…</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>检查节点</translation>
    </message>
    <message>
        <source>Moves of %1</source>
        <translation>%1 的动作</translation>
    </message>
    <message>
        <source>Close inspector</source>
        <translation>关闭检查器</translation>
    </message>
    <message>
        <source>The possible moves appear with the answer.</source>
        <translation>可选动作将与答案一起显示。</translation>
    </message>
    <message>
        <source>Moves of the whole cluster</source>
        <translation>整个集群的动作</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::MoveRow</name>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Drop or duplicate %1</source>
        <translation>丢弃或复制 %1</translation>
    </message>
    <message>
        <source>Deliver</source>
        <translation>送达</translation>
    </message>
    <message>
        <source>Drop</source>
        <translation>丢弃</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::PartitionDialog</name>
    <message>
        <source>Partition the network</source>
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
        <source>Each side needs at least one node.</source>
        <translation>每一侧至少需要一个节点。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::QuestionPanel</name>
    <message>
        <source>Correct: %1</source>
        <translation>正确：%1</translation>
    </message>
    <message>
        <source>Incorrect: %1</source>
        <translation>不正确：%1</translation>
    </message>
    <message>
        <source>%1 (your answer)</source>
        <translation>%1（你的回答）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::teaching::Stage</name>
    <message>
        <source>Nodes and their possible moves</source>
        <translation>节点及其可选动作</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::CostBox</name>
    <message>
        <source>messages</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>delays</source>
        <translation>消息延迟</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>开销：%1</translation>
    </message>
    <message>
        <source>Extra: %1</source>
        <translation>额外开销：%1</translation>
    </message>
    <message>
        <source>COST</source>
        <translation>开销</translation>
    </message>
    <message>
        <source>(normally %1)</source>
        <translation>（通常为 %1）</translation>
    </message>
    <message>
        <source>forced writes</source>
        <translation>强制写盘</translation>
    </message>
    <message>
        <source>Messages between nodes, forced writes and message delays. A check mark means that the count is normal for this protocol.</source>
        <translation>节点间的消息数、强制写盘次数和消息延迟数。对勾表示该数目对此协议属于正常。</translation>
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
        <translation>记录 %1，延迟写盘</translation>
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
        <translation>至记录 %1，%2</translation>
    </message>
    <message>
        <source>up to record %1</source>
        <translation>至记录 %1</translation>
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
        <source>elapsed</source>
        <translation>经过时间</translation>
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
    <message>
        <source>details</source>
        <translation>详情</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::FollowDialog</name>
    <message>
        <source>%1, %2. Remaining amount: %3.</source>
        <translation>%1，%2。剩余金额：%3。</translation>
    </message>
    <message>
        <source>Amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>Reason code</source>
        <translation>原因代码</translation>
    </message>
    <message>
        <source>a code or keyword, such as AC04 or closed</source>
        <translation>代码或关键词，如 AC04、销户</translation>
    </message>
    <message>
        <source>The amount must be greater than zero.</source>
        <translation>金额必须大于零。</translation>
    </message>
    <message>
        <source>%1 exceeds the remaining amount of %2.</source>
        <translation>%1 超过了剩余金额 %2。</translation>
    </message>
    <message>
        <source>Total fees: %1.</source>
        <translation>手续费合计：%1。</translation>
    </message>
    <message>
        <source>Cannot preview the legs: an account is unknown.</source>
        <translation>无法预览分录：存在未知账户。</translation>
    </message>
    <message>
        <source>Submitting</source>
        <translation>正在提交</translation>
    </message>
    <message>
        <source>submit the payment</source>
        <translation>提交支付</translation>
    </message>
    <message>
        <source>This payment was already submitted. No duplicate was created.</source>
        <translation>该支付此前已提交，未重复支付。</translation>
    </message>
    <message>
        <source>No fees.</source>
        <translation>无手续费。</translation>
    </message>
    <message>
        <source>A reason code has four letters or digits, such as AC04.</source>
        <translation>原因代码由四个字母或数字组成，如 AC04。</translation>
    </message>
    <message>
        <source>Reason for the approver</source>
        <translation>给审批人的原因</translation>
    </message>
    <message>
        <source>Request approval</source>
        <translation>请求审批</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::FollowUps</name>
    <message>
        <source>%1 refundable</source>
        <translation>可退款 %1</translation>
    </message>
    <message>
        <source>%1 returnable</source>
        <translation>可退汇 %1</translation>
    </message>
    <message>
        <source>net paid %1</source>
        <translation>实付 %1</translation>
    </message>
    <message>
        <source>net paid 0</source>
        <translation>实付 0</translation>
    </message>
    <message>
        <source>Reverse this refund</source>
        <translation>冲正此退款</translation>
    </message>
    <message>
        <source>%1 is not available for this payment now.</source>
        <translation>该支付当前无法执行“%1”。</translation>
    </message>
    <message>
        <source>Return payment</source>
        <translation>退汇</translation>
    </message>
    <message>
        <source>Refund payment</source>
        <translation>退款</translation>
    </message>
    <message>
        <source>Capture funds</source>
        <translation>请款</translation>
    </message>
    <message>
        <source>%1...</source>
        <translation>%1…</translation>
    </message>
    <message>
        <source>%1 reserved</source>
        <translation>已冻结 %1</translation>
    </message>
    <message>
        <source>Request return</source>
        <translation>申请退汇</translation>
    </message>
    <message>
        <source>Request refund</source>
        <translation>申请退款</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::LegsPreview</name>
    <message>
        <source>amount</source>
        <translation>金额</translation>
    </message>
    <message>
        <source>account</source>
        <comment>of a leg</comment>
        <translation>账户</translation>
    </message>
    <message>
        <source>leg</source>
        <comment>of a leg</comment>
        <translation>分录</translation>
    </message>
    <message>
        <source>Payment legs</source>
        <translation>支付分录</translation>
    </message>
    <message>
        <source>release</source>
        <translation>解冻</translation>
    </message>
    <message>
        <source>debit</source>
        <translation>借记</translation>
    </message>
    <message>
        <source>fee</source>
        <translation>手续费</translation>
    </message>
    <message>
        <source>credit</source>
        <translation>贷记</translation>
    </message>
    <message>
        <source>check only</source>
        <translation>仅校验</translation>
    </message>
    <message>
        <source>No preview yet</source>
        <translation>暂无预览</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::PaymentHead</name>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Report on this payment</source>
        <translation>这笔支付的报告</translation>
    </message>
    <message>
        <source>Open a report on this payment to read, print or save</source>
        <translation>打开这笔支付的报告，可阅读、打印或保存</translation>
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
        <source>No account was found for this party.</source>
        <translation>找不到该方的账户。</translation>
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
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Pin this payment</source>
        <translation>固定此支付</translation>
    </message>
    <message>
        <source>Open in a new window</source>
        <translation>在新窗口中打开</translation>
    </message>
    <message>
        <source>No payment is selected.</source>
        <translation>未选择支付。</translation>
    </message>
    <message>
        <source>Folded axis: collapse long waits and retries</source>
        <translation>折叠轴：折叠长时间等待和重试</translation>
    </message>
    <message>
        <source>Order axis: one column per causal step</source>
        <translation>顺序轴：每个因果步骤一列</translation>
    </message>
    <message>
        <source>Clock axis: each node&apos;s local clock</source>
        <translation>时钟轴：各节点的本地时钟</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>缩放至合适大小</translation>
    </message>
    <message>
        <source>Copy the timeline as an image</source>
        <translation>将时间线复制为图片</translation>
    </message>
    <message>
        <source>Show invariant checks for this payment</source>
        <translation>查看该支付的不变量检查</translation>
    </message>
    <message>
        <source>Pin or unpin this payment in the timeline</source>
        <translation>在时间线中固定或取消固定此支付</translation>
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
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Unpin this payment</source>
        <translation>取消固定此支付</translation>
    </message>
    <message>
        <source>Not started at this point in time</source>
        <translation>该时间点尚未开始</translation>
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
        <source>1 byte</source>
        <translation>1 字节</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 字节</translation>
    </message>
    <message>
        <source>Filter this payment&apos;s events</source>
        <translation>筛选此支付的事件</translation>
    </message>
    <message>
        <source>Follow the payment that has been open longest, or else the newest</source>
        <translation>跟随未完成时间最长的支付；若没有，则跟随最新的支付</translation>
    </message>
    <message>
        <source>Following</source>
        <translation>跟随中</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>triggered ×%1</source>
        <translation>已触发 %1 次</translation>
    </message>
    <message>
        <source>No payment selected</source>
        <translation>未选择支付</translation>
    </message>
    <message>
        <source>Export the timeline...</source>
        <translation>导出时间线…</translation>
    </message>
</context>
<context>
    <name>indoubt::console::timeline::TimelinePanel</name>
    <message>
        <source>Timeline axis</source>
        <translation>时间线坐标轴</translation>
    </message>
    <message>
        <source>Folded: to scale, with long waits and retries collapsed. Order: one column per causal step. Clock: each node&apos;s local clock.</source>
        <translation>折叠：按时间比例显示，折叠长时间等待和重试。顺序：每个因果步骤一列。时钟：各节点的本地时钟。</translation>
    </message>
    <message>
        <source>Shortcut: x</source>
        <translation>快捷键：x</translation>
    </message>
    <message>
        <source>Replay this payment slowly</source>
        <translation>慢速重放此支付</translation>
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
        <source>Export the timeline</source>
        <translation>导出时间线</translation>
    </message>
    <message>
        <source>Save as SVG, PNG, PDF or CSV...</source>
        <translation>另存为 SVG、PNG、PDF 或 CSV…</translation>
    </message>
    <message>
        <source>Zoom to fit</source>
        <translation>缩放至合适大小</translation>
    </message>
    <message>
        <source>Copy image</source>
        <translation>复制图片</translation>
    </message>
    <message>
        <source>Copy events as CSV</source>
        <translation>以 CSV 格式复制事件</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Timeline legend</source>
        <translation>时间线图例</translation>
    </message>
    <message>
        <source>This payment had not started at this point in time. Step forward, or press End to return to live.</source>
        <translation>该支付在此时间点尚未开始。可前进一个事件，或按 End 返回实时。</translation>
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
        <source>%1, from node logs (no messages, crashes or faults)</source>
        <translation>%1，来自节点日志（不含消息、崩溃和故障）</translation>
    </message>
    <message>
        <source>%1; only log records before the last cluster start</source>
        <translation>%1；集群上次启动前仅有日志记录</translation>
    </message>
    <message>
        <source>, all traced</source>
        <translation>，全部已跟踪</translation>
    </message>
    <message>
        <source>, %1 messages not traced</source>
        <translation>，%1 条消息未跟踪</translation>
    </message>
    <message>
        <source>, 1 message not traced</source>
        <translation>，1 条消息未跟踪</translation>
    </message>
    <message>
        <source>   started %1 %2</source>
        <translation>   开始于 %1 %2</translation>
    </message>
    <message>
        <source>SVG image</source>
        <translation>SVG 图片</translation>
    </message>
    <message>
        <source>PNG image</source>
        <translation>PNG 图片</translation>
    </message>
    <message>
        <source>PDF document</source>
        <translation>PDF 文档</translation>
    </message>
    <message>
        <source>Events as CSV</source>
        <translation>CSV 事件表</translation>
    </message>
    <message>
        <source>Not saved: the selected payment changed. Export again.</source>
        <translation>未保存：所选支付已变更，请重新导出。</translation>
    </message>
    <message>
        <source>Image copied</source>
        <translation>已复制图片</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>   XID %1</source>
        <translation>   XID %1</translation>
    </message>
    <message>
        <source>This payment has not been started, so it has no messages or votes.</source>
        <translation>这笔支付尚未开始，因此没有消息或投票。</translation>
    </message>
    <message>
        <source>The messages, votes, forced writes and locks of a payment appear here.</source>
        <translation>支付的消息、投票、强制写盘和锁会显示在这里。</translation>
    </message>
    <message>
        <source>%1; faint arrows are inferred from log records</source>
        <translation>%1；浅色箭头由日志记录推断</translation>
    </message>
    <message>
        <source>%1, and earlier crashes and faults are not shown</source>
        <translation>%1，更早的崩溃和故障不显示</translation>
    </message>
    <message>
        <source>Replay, zoom and export</source>
        <translation>回放、缩放和导出</translation>
    </message>
    <message>
        <source>Collapse</source>
        <translation>收起</translation>
    </message>
    <message>
        <source>Expand</source>
        <translation>展开</translation>
    </message>
    <message>
        <source>Show the history and the next step (Ctrl+2)</source>
        <translation>显示历史和下一步（Ctrl+2）</translation>
    </message>
    <message>
        <source>Show all events in the full window (Ctrl+3)</source>
        <translation>在整个窗口中显示全部事件（Ctrl+3）</translation>
    </message>
    <message>
        <source>Stop the replay</source>
        <translation>停止回放</translation>
    </message>
    <message>
        <source>Resume the replay</source>
        <translation>继续回放</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>放大界面</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>缩小界面</translation>
    </message>
    <message>
        <source>vote is late</source>
        <translation>投票延迟</translation>
    </message>
    <message>
        <source>vote awaited</source>
        <translation>等待投票</translation>
    </message>
    <message>
        <source>vote unknown</source>
        <translation>投票未知</translation>
    </message>
    <message>
        <source>no vote needed</source>
        <translation>无需投票</translation>
    </message>
    <message>
        <source>voted %1</source>
        <translation>已投 %1</translation>
    </message>
    <message>
        <source>No decision is known.</source>
        <translation>尚无已知的决定。</translation>
    </message>
    <message>
        <source>The decision is %1.</source>
        <translation>决定是 %1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::Acknowledgements</name>
    <message>
        <source>acknowledge an alert</source>
        <translation>确认告警</translation>
    </message>
    <message>
        <source>The alert is hidden only in this console. %1</source>
        <translation>该告警仅在此控制台中隐藏。%1</translation>
    </message>
    <message>
        <source>Cannot acknowledge the alert. %1</source>
        <translation>无法确认告警。%1</translation>
    </message>
    <message>
        <source>Acknowledged: %1.</source>
        <translation>已确认：%1。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::AlertDialogs</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Reason (for the audit log)</source>
        <translation>理由（记入审计日志）</translation>
    </message>
    <message>
        <source>Acknowledge &quot;%1&quot;</source>
        <translation>确认“%1”</translation>
    </message>
    <message>
        <source>Every console and the audit log will show that you are handling this alert.</source>
        <translation>其他操作员将看到你正在处理此告警，此操作会记入审计日志。</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>Add silence</source>
        <translation>添加静默</translation>
    </message>
    <message>
        <source>The alert stays visible, but sends no notifications until the silence ends.</source>
        <translation>告警仍会显示，但在静默结束前不发送通知。</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>持续时间</translation>
    </message>
    <message>
        <source>No alert is selected</source>
        <translation>未选择告警</translation>
    </message>
    <message>
        <source>End the silence of &quot;%1&quot;</source>
        <translation>结束“%1”的静默</translation>
    </message>
    <message>
        <source>If the alert is still firing, a notification will be sent.</source>
        <translation>如果告警仍在触发，将发送通知。</translation>
    </message>
    <message>
        <source>End silence</source>
        <translation>结束静默</translation>
    </message>
    <message>
        <source>No more alerts will fire for this condition: %1.</source>
        <translation>以下条件将不再触发告警：%1。</translation>
    </message>
    <message>
        <source>The firing alert will be resolved. No more alerts will fire for this condition: %1.</source>
        <translation>正在触发的告警将标记为已恢复。以下条件将不再触发告警：%1。</translation>
    </message>
    <message>
        <source>Remove the rule &quot;%1&quot;</source>
        <translation>移除规则“%1”</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>A built-in alert fires when this share of a minute&apos;s requests fails, if there were at least %1. It is only a warning if a lack of funds causes it.</source>
        <translation>一分钟内至少有 %1 个请求且失败比例达到此阈值时，触发内置告警。若由余额不足引起，则级别较低。</translation>
    </message>
    <message>
        <source>Change the threshold for failed requests</source>
        <translation>修改请求失败率的阈值</translation>
    </message>
    <message>
        <source>Change the threshold</source>
        <translation>修改阈值</translation>
    </message>
    <message>
        <source>Threshold in percent</source>
        <translation>阈值（百分比）</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::AlertsPage</name>
    <message>
        <source>Silences</source>
        <translation>静默</translation>
    </message>
    <message>
        <source>Acknowledge...</source>
        <translation>确认…</translation>
    </message>
    <message>
        <source>Add silence...</source>
        <translation>添加静默…</translation>
    </message>
    <message>
        <source>End silence...</source>
        <translation>结束静默…</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>No alert is selected</source>
        <translation>未选择告警</translation>
    </message>
    <message>
        <source>No silence is selected</source>
        <translation>未选择静默</translation>
    </message>
    <message>
        <source>Saved the rule &quot;%1&quot;: %2.</source>
        <translation>已保存规则“%1”：%2。</translation>
    </message>
    <message>
        <source>Firing alerts</source>
        <translation>触发中的告警</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>severity</source>
        <translation>级别</translation>
    </message>
    <message>
        <source>acknowledged by</source>
        <translation>确认人</translation>
    </message>
    <message>
        <source>silenced until</source>
        <translation>静默至</translation>
    </message>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>added by</source>
        <translation>添加人</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>none; a silence pauses an alert&apos;s notifications</source>
        <translation>无；静默可暂停某个告警的通知</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::AssessedWindow</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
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
    <message>
        <source>score</source>
        <translation>评分</translation>
    </message>
    <message>
        <source>rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Open review queue</source>
        <translation>打开审核队列</translation>
    </message>
    <message>
        <source>Show payment</source>
        <translation>查看支付</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The newest %1 of %2 payments</source>
        <translation>共 %2 笔支付，显示最新的 %1 笔</translation>
    </message>
    <message>
        <source>Payments: %1</source>
        <translation>支付：%1</translation>
    </message>
    <message>
        <source>Select a payment.</source>
        <translation>请选择一笔支付。</translation>
    </message>
    <message>
        <source>The risk rules held or rejected this payment.</source>
        <translation>这笔支付曾被风控规则暂扣或拒绝。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::Banner</name>
    <message>
        <source>requests failed in the last minute</source>
        <translation>个请求在最近一分钟内失败</translation>
    </message>
    <message>
        <source>of requests failed in the last minute</source>
        <translation>的请求在最近一分钟内失败</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1/%2</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>a number of requests and why they failed</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>1 connection was refused</source>
        <translation>1 个连接被拒绝</translation>
    </message>
    <message>
        <source>%1 connections were refused</source>
        <translation>%1 个连接被拒绝</translation>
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
        <source>The number of failed requests is unknown.</source>
        <translation>失败的请求数未知。</translation>
    </message>
    <message>
        <source>No requests were answered in the last minute.</source>
        <translation>最近一分钟内没有应答任何请求。</translation>
    </message>
    <message>
        <source>The only request of the last minute succeeded.</source>
        <translation>最近一分钟内唯一的请求已成功。</translation>
    </message>
    <message>
        <source>All %1 requests answered in the last minute succeeded.</source>
        <translation>最近一分钟内应答的 %1 个请求全部成功。</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>succeeded</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>60 s ago</source>
        <translation>60 秒前</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
    <message>
        <source>live figures</source>
        <comment>while the other panes show the past</comment>
        <translation>实时数据</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::CausesPane</name>
    <message>
        <source>overdue</source>
        <translation>已逾期</translation>
    </message>
    <message>
        <source>waiting for a lock</source>
        <translation>等待锁</translation>
    </message>
    <message>
        <source>No payments were stuck as of %1.</source>
        <translation>截至 %1 没有滞留支付。</translation>
    </message>
    <message>
        <source>No payments were stuck.</source>
        <translation>当时没有滞留支付。</translation>
    </message>
    <message>
        <source>No stuck payments.</source>
        <translation>没有滞留支付。</translation>
    </message>
    <message>
        <source>decided, not delivered</source>
        <translation>已决定，未送达</translation>
    </message>
    <message>
        <source>Open these payments on the Desk</source>
        <translation>在处置台中打开这些支付</translation>
    </message>
    <message>
        <source>No payments are waiting.</source>
        <translation>没有等待中的支付。</translation>
    </message>
    <message>
        <source>See the remaining causes.</source>
        <translation>请查看其余原因。</translation>
    </message>
    <message>
        <source>No longer a cause</source>
        <translation>此原因已消除</translation>
    </message>
    <message>
        <source>To review</source>
        <translation>待核对</translation>
    </message>
    <message>
        <source>Open the last incident</source>
        <translation>打开最近一次事故</translation>
    </message>
    <message>
        <source>A payment is stuck if it is blocked, or has been open for more than 2 seconds.</source>
        <translation>支付被阻塞或超过 2 秒仍未完成，即为滞留。</translation>
    </message>
    <message>
        <source>No common cause.</source>
        <translation>没有共同原因。</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>worst first</source>
        <translation>最严重的在前</translation>
    </message>
    <message>
        <source>1 request failed in the last minute</source>
        <translation>最近一分钟内 1 个请求失败</translation>
    </message>
    <message>
        <source>%1 requests failed in the last minute</source>
        <translation>最近一分钟内 %1 个请求失败</translation>
    </message>
    <message>
        <source>In the last minute: %1 %2</source>
        <comment>a number of requests and why they failed</comment>
        <translation>最近一分钟：%1 %2</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ClusterMap</name>
    <message>
        <source>Cluster map</source>
        <translation>集群图</translation>
    </message>
    <message>
        <source>%1 - %2 cut</source>
        <translation>%1 - %2 中断</translation>
    </message>
    <message>
        <source>%1 → %2 cut</source>
        <translation>%1 → %2 中断</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>%1 的操作</translation>
    </message>
    <message>
        <source>1 more fault</source>
        <translation>另有 1 个故障</translation>
    </message>
    <message>
        <source>%1 more faults</source>
        <translation>另有 %1 个故障</translation>
    </message>
    <message>
        <source>vote: %1</source>
        <translation>投票：%1</translation>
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
        <source>Invariant violated: %1. %2</source>
        <translation>违反不变量：%1。%2</translation>
    </message>
    <message>
        <source>Coordinator</source>
        <translation>协调者</translation>
    </message>
    <message>
        <source>down %1</source>
        <translation>宕机 %1</translation>
    </message>
    <message>
        <source>seen %1</source>
        <translation>最近 %1</translation>
    </message>
    <message>
        <source>leader, term %1</source>
        <translation>领导者，任期 %1</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>跟随者</translation>
    </message>
    <message>
        <source>%1 started/s</source>
        <translation>新增 %1 笔/秒</translation>
    </message>
    <message>
        <source>no etcd</source>
        <translation>etcd 不可用</translation>
    </message>
    <message>
        <source>standby</source>
        <translation>备用</translation>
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
        <source>suspended %1</source>
        <translation>挂起 %1</translation>
    </message>
    <message>
        <source>1 lock held</source>
        <translation>持有 1 个锁</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>加载中</translation>
    </message>
    <message>
        <source>%1 locks held</source>
        <translation>持有 %1 个锁</translation>
    </message>
    <message>
        <source>acceptor</source>
        <translation>接受者</translation>
    </message>
    <message>
        <source>fsync ?</source>
        <translation>fsync ?</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>accounts failing</source>
        <translation>账户故障</translation>
    </message>
    <message>
        <source>vote %1</source>
        <translation>投票 %1</translation>
    </message>
    <message>
        <source>Disk: %1</source>
        <translation>磁盘：%1</translation>
    </message>
    <message>
        <source>schedule owner</source>
        <translation>计划表所有者</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>就绪</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>关</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>流量</translation>
    </message>
    <message>
        <source>Inject fault</source>
        <translation>注入故障</translation>
    </message>
    <message>
        <source>Sample payments per second that this window generates</source>
        <translation>本窗口每秒生成的示例支付数</translation>
    </message>
    <message>
        <source>Incarnation %1, %2 log records, %3 in doubt</source>
        <translation>实例 %1，%2 条日志记录，%3 个存疑</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::DayPage</name>
    <message>
        <source>Previous day</source>
        <translation>前一天</translation>
    </message>
    <message>
        <source>Day of the report</source>
        <translation>报告日期</translation>
    </message>
    <message>
        <source>Next day</source>
        <translation>后一天</translation>
    </message>
    <message>
        <source>What the charts show</source>
        <translation>图表显示的指标</translation>
    </message>
    <message>
        <source>Number of payments</source>
        <translation>支付笔数</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>刷新</translation>
    </message>
    <message>
        <source>CSV file</source>
        <translation>CSV 文件</translation>
    </message>
    <message>
        <source>Preparing the report...</source>
        <translation>正在生成报告…</translation>
    </message>
    <message>
        <source>report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Cannot create the report. %1</source>
        <translation>无法生成报告。%1</translation>
    </message>
    <message>
        <source>Amount in %1</source>
        <translation>金额（%1）</translation>
    </message>
    <message>
        <source>Daily report %1</source>
        <translation>日报 %1</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Cluster&apos;s time zone</source>
        <translation>集群时区</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::DayTile</name>
    <message>
        <source>Payments: %1</source>
        <translation>支付：%1</translation>
    </message>
    <message>
        <source>Last week: %1</source>
        <translation>上周：%1</translation>
    </message>
    <message>
        <source>The marks show last week. Click a bar to list its payments.</source>
        <translation>刻线表示上周。点击柱条可列出对应的支付。</translation>
    </message>
    <message>
        <source>No rule matched a payment.</source>
        <translation>没有支付命中规则。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>持续中</translation>
    </message>
    <message>
        <source>Click a bar to list its payments.</source>
        <translation>点击柱形可列出对应的支付。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Each currency has its own scale.</source>
        <translation>每种货币使用各自的刻度。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::FaultDialog</name>
    <message>
        <source>Inject a custom fault</source>
        <translation>注入自定义故障</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>消息</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>记录</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>From</source>
        <translation>来源节点</translation>
    </message>
    <message>
        <source>any</source>
        <translation>任意</translation>
    </message>
    <message>
        <source>To</source>
        <translation>目标节点</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Inject</source>
        <translation>注入</translation>
    </message>
    <message>
        <source>It lasts until you remove it. A full disk stops the node, which then needs a restart.</source>
        <translation>该故障会持续到被移除为止。磁盘写满会使节点停止，之后需要重启节点。</translation>
    </message>
    <message>
        <source>Unlike a cut link, a partition makes each side suspect that the other has failed.</source>
        <translation>与链路中断不同，网络分区会使两侧都怀疑对方已发生故障。</translation>
    </message>
    <message>
        <source>Optional suffixes: times N, always, for XID.</source>
        <translation>可选后缀：times N、always、for XID。</translation>
    </message>
    <message>
        <source>inject a fault</source>
        <translation>注入故障</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::FiringAlerts</name>
    <message>
        <source>%1 firing</source>
        <translation>%1 条触发中</translation>
    </message>
    <message>
        <source>Other alerts</source>
        <translation>其他告警</translation>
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
        <source>Time shown by the charts</source>
        <translation>图表显示的时间范围</translation>
    </message>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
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
        <source>oldest</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>stuck</source>
        <translation>滞留</translation>
    </message>
    <message>
        <source>since %1</source>
        <comment>the last commit; after: none</comment>
        <translation>（自 %1 起）</translation>
    </message>
    <message>
        <source>then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>loading</source>
        <translation>加载中</translation>
    </message>
    <message>
        <source>not loaded</source>
        <comment>in a chart: the time before what is known</comment>
        <translation>未加载</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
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
        <source>24 h</source>
        <translation>24 小时</translation>
    </message>
    <message>
        <source>Outcomes</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>至 %1</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Longest wait for a decision</source>
        <translation>等待决定的最长时间</translation>
    </message>
    <message>
        <source>paid/s, was %1</source>
        <translation>笔已支付/秒，此前为 %1</translation>
    </message>
    <message>
        <source>paid/s</source>
        <translation>笔已支付/秒</translation>
    </message>
    <message>
        <source>%1 p50 of paid payments</source>
        <translation>%1，已支付的 p50</translation>
    </message>
    <message>
        <source>nothing paid</source>
        <translation>没有完成的支付</translation>
    </message>
    <message>
        <source>nothing paid yet</source>
        <translation>尚无完成的支付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ImpactRows</name>
    <message>
        <source>%1 stuck</source>
        <translation>%1 笔滞留</translation>
    </message>
    <message>
        <source>%1 rejected</source>
        <translation>%1 笔被拒绝</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <comment>payments</comment>
        <translation>%1 笔失败</translation>
    </message>
    <message>
        <source>%1 paid late</source>
        <translation>%1 笔延迟支付</translation>
    </message>
    <message>
        <source>%1 declined</source>
        <translation>%1 笔被拒付</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::IncidentsPage</name>
    <message>
        <source>Incidents</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Open the report</source>
        <translation>打开报告</translation>
    </message>
    <message>
        <source>Payments per second</source>
        <translation>每秒支付数</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Affected payments</source>
        <translation>受影响的支付</translation>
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
        <source>The incidents cannot be read.</source>
        <translation>无法读取事故。</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>持续中</translation>
    </message>
    <message>
        <source>No incidents.</source>
        <translation>没有事故。</translation>
    </message>
    <message>
        <source>Outages, slow nodes and injected faults appear here.</source>
        <translation>中断、慢节点和注入的故障会显示在这里。</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>start</source>
        <comment>the time at which an incident began</comment>
        <translation>开始</translation>
    </message>
    <message>
        <source>impact</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>incident</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>out of date</source>
        <translation>已过时</translation>
    </message>
    <message>
        <source>none stuck, failed or over 2 s</source>
        <translation>没有滞留、失败或超过 2 秒的支付</translation>
    </message>
    <message>
        <source>select it to see</source>
        <translation>选中后查看</translation>
    </message>
    <message>
        <source>paid</source>
        <translation>已支付</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>the first that waited or failed</source>
        <translation>最先等待或失败的支付</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>incident began</source>
        <translation>事故开始</translation>
    </message>
    <message>
        <source>incident ended</source>
        <translation>事故结束</translation>
    </message>
    <message>
        <source>paid/s on average, %1 in total</source>
        <translation>笔/秒（平均已支付），共 %1 笔</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::LastIncident</name>
    <message>
        <source>Impact: %1.</source>
        <translation>影响：%1。</translation>
    </message>
    <message>
        <source>Last incident, %1 to %2: %3.</source>
        <translation>最近一次事故（%1 至 %2）：%3。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::LiveTimeline</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>图表</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>跟随</translation>
    </message>
    <message>
        <source>Follow the oldest open payment, or else the newest. Selecting a payment stops this.</source>
        <translation>跟随最早的进行中支付，若没有则跟随最新的支付。选择某笔支付后停止跟随。</translation>
    </message>
    <message>
        <source>Following</source>
        <translation>跟随中</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>打开 %1</translation>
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
        <source>age</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>耗时</translation>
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
        <source>lock holder</source>
        <translation>持锁方</translation>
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
    <message>
        <source>XID</source>
        <translation>XID</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>decision</source>
        <translation>决定</translation>
    </message>
    <message>
        <source>payer → payee</source>
        <translation>付款方 → 收款方</translation>
    </message>
    <message>
        <source>Each bank&apos;s vote. Point at a cell to see whether a late vote was cast.</source>
        <translation>各银行的投票。指向单元格可查看迟到的投票是否已投出。</translation>
    </message>
    <message>
        <source>The coordinator&apos;s decision. &quot;2/3&quot; counts the banks that have acknowledged it.</source>
        <translation>协调者的决定。“2/3”表示已确认该决定的银行数。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::PaymentsPane</name>
    <message>
        <source>Payments</source>
        <translation>支付</translation>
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
        <source>Copy ticket text</source>
        <translation>复制工单文本</translation>
    </message>
    <message>
        <source>Go to time...</source>
        <translation>跳转到时间点…</translation>
    </message>
    <message>
        <source>Copy table as CSV</source>
        <translation>将表格以 CSV 复制</translation>
    </message>
    <message>
        <source>Export all matches...</source>
        <translation>导出所有匹配项…</translation>
    </message>
    <message>
        <source>Pin this filter...</source>
        <translation>固定此筛选…</translation>
    </message>
    <message>
        <source>Cannot list payments.</source>
        <translation>无法列出支付。</translation>
    </message>
    <message>
        <source>No matches yet.</source>
        <translation>暂无匹配项。</translation>
    </message>
    <message>
        <source>No payments had started.</source>
        <translation>当时尚无支付。</translation>
    </message>
    <message>
        <source>No payments yet.</source>
        <translation>尚无支付。</translation>
    </message>
    <message>
        <source>Ctrl+N creates a payment and Ctrl+O imports a file.</source>
        <translation>按 Ctrl+N 新建支付，按 Ctrl+O 导入文件。</translation>
    </message>
    <message>
        <source>No payments were stuck.</source>
        <translation>当时没有滞留支付。</translation>
    </message>
    <message>
        <source>No stuck payments.</source>
        <translation>没有滞留支付。</translation>
    </message>
    <message>
        <source>No payments are known to have been affected by this cause at that time.</source>
        <translation>没有记录表明当时有支付受此原因影响。</translation>
    </message>
    <message>
        <source>The logs do not record node outages or what payments were waiting for.</source>
        <translation>日志不记录节点宕机情况，也不记录支付等待的原因。</translation>
    </message>
    <message>
        <source>This cause had not occurred yet.</source>
        <translation>此原因当时尚未出现。</translation>
    </message>
    <message>
        <source>This cause has not occurred.</source>
        <translation>此原因尚未出现。</translation>
    </message>
    <message>
        <source>This cause no longer affected any payments.</source>
        <translation>当时已没有支付受此原因影响。</translation>
    </message>
    <message>
        <source>This cause no longer affects any payments.</source>
        <translation>已没有支付受此原因影响。</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>没有匹配项。</translation>
    </message>
    <message>
        <source>The cluster has no node with that name.</source>
        <translation>集群中没有该名称的节点。</translation>
    </message>
    <message>
        <source>No payments are affected by this cause alone.</source>
        <translation>没有仅受此原因影响的支付。</translation>
    </message>
    <message>
        <source>This cause affected no payments at that time.</source>
        <translation>当时没有支付受此原因影响。</translation>
    </message>
    <message>
        <source>This cause currently affects no payments.</source>
        <translation>当前没有支付受此原因影响。</translation>
    </message>
    <message>
        <source>These payments are now listed under another cause.</source>
        <translation>这些支付现已列在其他原因下。</translation>
    </message>
    <message>
        <source>Payments may get stuck again. Still active: %1.</source>
        <translation>支付可能再次滞留。仍在生效的故障：%1。</translation>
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
        <translation>1 小时内到期</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>清除</translation>
    </message>
    <message>
        <source>Open in a separate window</source>
        <translation>在独立窗口中打开</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选条件</translation>
    </message>
    <message>
        <source>Sort order reversed: the end of the list is now at the top.</source>
        <translation>排序已反转：列表末尾现在位于顶部。</translation>
    </message>
    <message>
        <source>Pin filter</source>
        <translation>固定筛选条件</translation>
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
        <source>Show them</source>
        <translation>显示这些支付</translation>
    </message>
    <message>
        <source>&quot;Clear&quot; shows all payments.</source>
        <translation>“清除”显示所有支付。</translation>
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
        <source>Copy XID</source>
        <translation>复制 XID</translation>
    </message>
    <message>
        <source>as of %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>out of date</source>
        <translation>已过时</translation>
    </message>
    <message>
        <source>Switch between the timeline and the charts</source>
        <translation>在时间线和图表之间切换</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Ctrl+N creates a payment and Ctrl+O imports a file. For test load, choose a rate of traffic above the map.</source>
        <translation>Ctrl+N 创建支付，Ctrl+O 导入文件。如需测试负载，请在集群图上方选择流量速率。</translation>
    </message>
    <message>
        <source>Open the payment</source>
        <translation>打开支付</translation>
    </message>
    <message>
        <source>Pin</source>
        <translation>固定</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ProblemBanner</name>
    <message>
        <source>Now: %1</source>
        <translation>现在：%1</translation>
    </message>
    <message>
        <source>Every forced outcome agrees with its decision. The cases only need to be closed.</source>
        <translation>每个强制结果都与其决定一致，只需结案即可。</translation>
    </message>
    <message>
        <source>1 payment waiting</source>
        <translation>1 笔支付等待中</translation>
    </message>
    <message>
        <source>%1 payments waiting</source>
        <translation>%1 笔支付等待中</translation>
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
        <source>New payments are rejected.</source>
        <translation>新支付被拒绝。</translation>
    </message>
    <message>
        <source>Reason: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>1 other cause</source>
        <translation>1 个原因</translation>
    </message>
    <message>
        <source>%1 other causes</source>
        <translation>%1 个原因</translation>
    </message>
    <message>
        <source>1 alert</source>
        <translation>1 条告警</translation>
    </message>
    <message>
        <source>%1 alerts</source>
        <translation>%1 条告警</translation>
    </message>
    <message>
        <source>Also: %1.</source>
        <translation>另有：%1。</translation>
    </message>
    <message>
        <source>As of %1: %2</source>
        <translation>截至 %1：%2</translation>
    </message>
    <message>
        <source>No alerts.</source>
        <translation>没有告警。</translation>
    </message>
    <message>
        <source>No new alerts. 1 acknowledged alert is still active.</source>
        <translation>没有新告警。1 条已确认的告警尚未恢复。</translation>
    </message>
    <message>
        <source>No new alerts. %1 acknowledged alerts are still active.</source>
        <translation>没有新告警。%1 条已确认的告警尚未恢复。</translation>
    </message>
    <message>
        <source>Acknowledged by %1.</source>
        <translation>确认人：%1。</translation>
    </message>
    <message>
        <source>At %1: %2.</source>
        <translation>%1 时：%2。</translation>
    </message>
    <message>
        <source>At %1: %2, and %3 more.</source>
        <translation>%1 时：%2，另有 %3 项。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ReportToolbar</name>
    <message>
        <source>PDF document</source>
        <translation>PDF 文档</translation>
    </message>
    <message>
        <source>HTML page</source>
        <translation>HTML 网页</translation>
    </message>
    <message>
        <source>Save...</source>
        <translation>保存…</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>保存报告</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ReportView</name>
    <message>
        <source>From</source>
        <comment>a time</comment>
        <translation>自</translation>
    </message>
    <message>
        <source>to</source>
        <comment>a time</comment>
        <translation>转入账户</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>The report was cancelled.</source>
        <translation>已取消生成报告。</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>复制为文本</translation>
    </message>
    <message>
        <source>Report copied to the clipboard.</source>
        <translation>报告已复制到剪贴板。</translation>
    </message>
    <message>
        <source>Print...</source>
        <translation>打印…</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>You can also drag the range on the time bar.</source>
        <translation>也可在时间条上拖动调整范围。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid time. Examples: 09:15, 2027-01-04 09:15.</source>
        <translation>“%1”不是有效的时间。示例：09:15、2027-01-04 09:15。</translation>
    </message>
    <message>
        <source>The start must be before the end.</source>
        <translation>开始时间必须早于结束时间。</translation>
    </message>
    <message>
        <source>Preparing the report...</source>
        <translation>正在生成报告…</translation>
    </message>
    <message>
        <source>report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Cannot create the report. %1</source>
        <translation>无法生成报告。%1</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>已保存 %1</translation>
    </message>
    <message>
        <source>Who reads it</source>
        <translation>阅读对象</translation>
    </message>
    <message>
        <source>Internal</source>
        <translation>内部</translation>
    </message>
    <message>
        <source>For the payer</source>
        <translation>给付款方</translation>
    </message>
    <message>
        <source>For the payee</source>
        <translation>给收款方</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::ReportsPage</name>
    <message>
        <source>Day</source>
        <translation>日报</translation>
    </message>
    <message>
        <source>Shift</source>
        <translation>班次</translation>
    </message>
    <message>
        <source>Report</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Last 8 hours</source>
        <translation>最近 8 小时</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RuleEditor</name>
    <message>
        <source>Severity</source>
        <translation>级别</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Rule name</source>
        <translation>规则名称</translation>
    </message>
    <message>
        <source>High abort rate</source>
        <translation>中止率过高</translation>
    </message>
    <message>
        <source>Payments that the rule applies to</source>
        <translation>规则适用的支付</translation>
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
        <source>Metric</source>
        <translation>指标</translation>
    </message>
    <message>
        <source>abort rate</source>
        <translation>中止率</translation>
    </message>
    <message>
        <source>p99 latency</source>
        <translation>p99 延迟</translation>
    </message>
    <message>
        <source>age of oldest open payment</source>
        <translation>进行中支付的最长时长</translation>
    </message>
    <message>
        <source>total amount</source>
        <translation>总金额</translation>
    </message>
    <message>
        <source>number of finished payments</source>
        <translation>已结束的支付笔数</translation>
    </message>
    <message>
        <source>The alert fires above this threshold</source>
        <translation>超过此阈值时触发告警</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>阈值</translation>
    </message>
    <message>
        <source>Time window for finished payments</source>
        <translation>统计已结束支付的时间窗口</translation>
    </message>
    <message>
        <source>Notify by</source>
        <translation>通知渠道</translation>
    </message>
    <message>
        <source>Test on history</source>
        <translation>历史回测</translation>
    </message>
    <message>
        <source>Save rule</source>
        <translation>保存规则</translation>
    </message>
    <message>
        <source>Edit rule</source>
        <translation>编辑规则</translation>
    </message>
    <message>
        <source>evaluated while this window is open</source>
        <translation>仅在此窗口打开期间评估</translation>
    </message>
    <message>
        <source>evaluated even when no console is open</source>
        <translation>未打开控制台时也会评估</translation>
    </message>
    <message>
        <source>Rules cannot be renamed. Create a new rule and remove this one.</source>
        <translation>规则不能重命名。请新建规则并移除此规则。</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>回测</translation>
    </message>
    <message>
        <source>This metric applies to open payments and has no time window</source>
        <translation>此指标针对进行中的支付，没有时间窗口</translation>
    </message>
    <message>
        <source>%1 (not configured)</source>
        <translation>%1（未配置）</translation>
    </message>
    <message>
        <source>A rule with this name already exists.</source>
        <translation>已存在同名规则。</translation>
    </message>
    <message>
        <source>The test is running</source>
        <translation>正在回测</translation>
    </message>
    <message>
        <source>Saving</source>
        <translation>正在保存</translation>
    </message>
    <message>
        <source>A name is required.</source>
        <translation>必须填写名称。</translation>
    </message>
    <message>
        <source>save an alert rule</source>
        <translation>保存告警规则</translation>
    </message>
    <message>
        <source>Within</source>
        <translation>时间窗口</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>新建规则</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RuleTrial</name>
    <message>
        <source>Test on history</source>
        <translation>历史回测</translation>
    </message>
    <message>
        <source>Go to that time</source>
        <translation>跳转到该时间点</translation>
    </message>
    <message>
        <source>Test progress</source>
        <translation>回测进度</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Times when the alert would have fired</source>
        <translation>告警本应触发的时间</translation>
    </message>
    <message>
        <source>Test cancelled.</source>
        <translation>已取消回测。</translation>
    </message>
    <message>
        <source>&quot;Test on history&quot; shows when this alert would have fired in the last seven days. No notifications are sent.</source>
        <translation>“历史回测”显示此告警在过去七天中本应何时触发，不会发送通知。</translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>正在回测…</translation>
    </message>
    <message>
        <source>test an alert rule on history</source>
        <translation>回测告警规则</translation>
    </message>
    <message>
        <source>Would not have fired since %1.</source>
        <translation>自 %1 起不会触发。</translation>
    </message>
    <message>
        <source>Would have fired once since %1.</source>
        <translation>自 %1 起本应触发 1 次。</translation>
    </message>
    <message>
        <source>Would have fired %1 times since %2.</source>
        <translation>自 %2 起本应触发 %1 次。</translation>
    </message>
    <message>
        <source>1 payment checked.</source>
        <translation>已检查 1 笔支付。</translation>
    </message>
    <message>
        <source>%1 payments checked.</source>
        <translation>已检查 %1 笔支付。</translation>
    </message>
    <message>
        <source>The last %1 alerts are listed.</source>
        <translation>仅列出最近 %1 次告警。</translation>
    </message>
    <message>
        <source>still firing</source>
        <translation>仍在触发</translation>
    </message>
    <message>
        <source>would have fired</source>
        <translation>触发时间</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>worst value</source>
        <translation>最差值</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::RulesPane</name>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>severity</source>
        <translation>级别</translation>
    </message>
    <message>
        <source>condition</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>firing</source>
        <translation>触发状态</translation>
    </message>
    <message>
        <source>current value</source>
        <translation>当前值</translation>
    </message>
    <message>
        <source>payments</source>
        <translation>笔数</translation>
    </message>
    <message>
        <source>notify by</source>
        <translation>通知渠道</translation>
    </message>
    <message>
        <source>Notification channels</source>
        <translation>通知渠道</translation>
    </message>
    <message>
        <source>Failed-request threshold...</source>
        <translation>失败请求阈值…</translation>
    </message>
    <message>
        <source>Remove...</source>
        <translation>移除…</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>新建规则</translation>
    </message>
    <message>
        <source>Suggested rules:</source>
        <translation>推荐规则：</translation>
    </message>
    <message>
        <source>no</source>
        <comment>the alert is not firing</comment>
        <translation>未触发</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>built-in</source>
        <translation>内置</translation>
    </message>
    <message>
        <source>built-in, after %1</source>
        <translation>内置，持续 %1 后</translation>
    </message>
    <message>
        <source>all</source>
        <comment>payments</comment>
        <translation>全部</translation>
    </message>
    <message>
        <source>out of date</source>
        <translation>已过时</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载…</translation>
    </message>
    <message>
        <source>Cannot load the rules.</source>
        <translation>无法加载规则。</translation>
    </message>
    <message>
        <source>A built-in alert fires when %1 % of the requests of a minute fail.</source>
        <translation>一分钟内失败的请求达到 %1 % 时，触发内置告警。</translation>
    </message>
    <message>
        <source>No rule is selected</source>
        <translation>未选择规则</translation>
    </message>
    <message>
        <source>A built-in rule cannot be changed, but it can be silenced</source>
        <translation>内置规则不能修改，但可以静默</translation>
    </message>
    <message>
        <source>Open this rule and test it on the last seven days</source>
        <translation>打开此规则，并用过去七天的数据回测</translation>
    </message>
    <message>
        <source>The threshold for failed requests is unknown.</source>
        <translation>请求失败率的阈值未知。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::watch::WatchPlace</name>
    <message>
        <source>Alerts and silences</source>
        <translation>告警与静默</translation>
    </message>
    <message>
        <source>New alert rule</source>
        <translation>新建告警规则</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监控</translation>
    </message>
    <message>
        <source>Daily report</source>
        <translation>日报</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>Next steps</source>
        <translation>后续步骤</translation>
    </message>
    <message>
        <source>New payment...</source>
        <translation>新建支付…</translation>
    </message>
    <message>
        <source>Create a payment, or import a payment file</source>
        <translation>新建一笔支付，或导入支付文件</translation>
    </message>
    <message>
        <source>this cluster does not allow faults</source>
        <translation>此集群不允许注入故障</translation>
    </message>
    <message>
        <source>Switch between the timeline and the charts</source>
        <translation>在时间线和图表之间切换</translation>
    </message>
    <message>
        <source>Inject fault...</source>
        <translation>注入故障…</translation>
    </message>
    <message>
        <source>Cluster overview</source>
        <translation>集群概览</translation>
    </message>
    <message>
        <source>Reports</source>
        <translation>报告</translation>
    </message>
    <message>
        <source>Alert rules</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>Past incidents</source>
        <translation>历史事故</translation>
    </message>
    <message>
        <source>Shift report</source>
        <translation>班次报告</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets</name>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>无法写入 %1：%2</translation>
    </message>
    <message>
        <source>The image is too large for PNG</source>
        <translation>图片过大，无法保存为 PNG</translation>
    </message>
    <message>
        <source>%1: the file name must end in .svg, .png or .pdf</source>
        <translation>%1：文件名必须以 .svg、.png 或 .pdf 结尾</translation>
    </message>
    <message>
        <source>No program is reading from the pipe %1</source>
        <translation>没有程序在读取管道 %1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::AimGuard</name>
    <message>
        <source>Click ignored: the button had just moved under the pointer. Click again to confirm.</source>
        <translation>已忽略此次点击：该按钮刚移动到指针下方。如需执行，请再次点击。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::AlertBar</name>
    <message>
        <source>Acknowledge</source>
        <translation>确认</translation>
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
        <source>Results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>%1 more; keep typing to narrow the results</source>
        <translation>另有 %1 项；继续输入以缩小范围</translation>
    </message>
    <message>
        <source>No results</source>
        <translation>无结果</translation>
    </message>
    <message>
        <source>Name, amount, reference, account or command</source>
        <translation>姓名、金额、参考号、账户或命令</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::CompletionPopup</name>
    <message>
        <source>%1 of %2 %3</source>
        <translation>%2 个%3中的 %1 个</translation>
    </message>
    <message>
        <source>select</source>
        <translation>选择</translation>
    </message>
    <message>
        <source>insert</source>
        <translation>插入</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>Suggestions</source>
        <translation>建议</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::DataTable</name>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message>
        <source>%1 (does not fit)</source>
        <translation>%1（空间不足）</translation>
    </message>
    <message>
        <source>Default columns</source>
        <translation>默认列</translation>
    </message>
    <message>
        <source>Reset column widths</source>
        <translation>重置列宽</translation>
    </message>
    <message>
        <source>Reset column order</source>
        <translation>重置列顺序</translation>
    </message>
    <message>
        <source>All columns</source>
        <translation>所有列</translation>
    </message>
    <message>
        <source>Updates are paused while you use the list. Click to show the new rows.</source>
        <translation>操作列表时暂停更新。点击可显示新增的行。</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>新增 %1 条</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::DialogFrame</name>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Press Ctrl+Enter to confirm</source>
        <translation>按 Ctrl+Enter 确认</translation>
    </message>
    <message>
        <source>To confirm, press Ctrl+Enter or click the button. Enter and Space are disabled to prevent accidents.</source>
        <translation>请按 Ctrl+Enter 或点击按钮确认。为防止误操作，回车键和空格键已禁用。</translation>
    </message>
    <message>
        <source>To continue, fill in &quot;%1&quot;.</source>
        <translation>请填写“%1”以继续。</translation>
    </message>
    <message>
        <source>To continue, type %1 in &quot;%2&quot;.</source>
        <translation>请在“%2”中输入 %1 以继续。</translation>
    </message>
    <message>
        <source>type %1</source>
        <translation>请输入 %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Choose</source>
        <translation>请选择</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::EnvironmentBand</name>
    <message>
        <source>Notifications, including dismissed ones</source>
        <translation>通知（含已关闭的通知）</translation>
    </message>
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
        <source>Show in Watch</source>
        <translation>在监控中显示</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>Pause view</source>
        <translation>暂停视图</translation>
    </message>
    <message>
        <source>Resume (F8)</source>
        <translation>继续（F8）</translation>
    </message>
    <message>
        <source>Pause the view, or go back in time (F8)</source>
        <translation>暂停视图或回看历史（F8）</translation>
    </message>
    <message>
        <source>User: %1</source>
        <translation>用户：%1</translation>
    </message>
    <message>
        <source>You are working as %1. Your actions are recorded under this name.</source>
        <translation>您当前的身份是 %1。您的操作将记录在此名下。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::ExportDialog</name>
    <message>
        <source>Replace the file?</source>
        <translation>是否替换文件？</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 已存在。</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>替换</translation>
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
    <name>indoubt::console::widgets::FaultTag</name>
    <message>
        <source>Remove the fault: %1</source>
        <translation>移除故障：%1</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::FilterField</name>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Tab to complete</source>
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
        <translation>关闭</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::Rail</name>
    <message>
        <source>Views</source>
        <translation>视图</translation>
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
        <source>Search and commands</source>
        <translation>搜索与命令</translation>
    </message>
    <message>
        <source>Ctrl K</source>
        <translation>Ctrl K</translation>
    </message>
    <message>
        <source>Find a payment, account or command</source>
        <translation>查找支付、账户或命令</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::TableHead</name>
    <message>
        <source>Column headers</source>
        <translation>列标题</translation>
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
        <source>First event</source>
        <translation>第一个事件</translation>
    </message>
    <message>
        <source>Previous event</source>
        <translation>上一个事件</translation>
    </message>
    <message>
        <source>Next event</source>
        <translation>下一个事件</translation>
    </message>
    <message>
        <source>Time range of the bar</source>
        <translation>时间条的时间范围</translation>
    </message>
    <message>
        <source>Time range report</source>
        <translation>时间范围报告</translation>
    </message>
    <message>
        <source>Report on a time range. Drag either end of the range to adjust it.</source>
        <translation>生成某个时间范围的报告。可拖动两端调整范围。</translation>
    </message>
    <message>
        <source>Time range: %1</source>
        <translation>时间范围：%1</translation>
    </message>
    <message>
        <source>PAST %1, read-only</source>
        <translation>历史 %1，只读</translation>
    </message>
    <message>
        <source>PAST, read-only</source>
        <translation>历史，只读</translation>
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
        <source>Report</source>
        <translation>报告</translation>
    </message>
</context>
<context>
    <name>indoubt::console::widgets::TimeStrip</name>
    <message>
        <source>Point in time</source>
        <translation>时间点</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::AttachDialog</name>
    <message>
        <source>Attach a database server</source>
        <translation>连接数据库服务器</translation>
    </message>
    <message>
        <source>Find stuck transactions on a PostgreSQL, MySQL or MariaDB server. Indoubt only reads from the server until you resolve one.</source>
        <translation>查找 PostgreSQL、MySQL 或 MariaDB 服务器上滞留的事务。在您处置事务之前，Indoubt 只从服务器读取数据。</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>PostgreSQL service</source>
        <translation>PostgreSQL 服务名</translation>
    </message>
    <message>
        <source>MySQL or MariaDB option file</source>
        <translation>MySQL 或 MariaDB 选项文件</translation>
    </message>
    <message>
        <source>Browse...</source>
        <translation>浏览…</translation>
    </message>
    <message>
        <source>default: [client] only</source>
        <translation>默认仅读取 [client]</translation>
    </message>
    <message>
        <source>display name, e.g. pg-prod-01</source>
        <translation>显示名称，例如 pg-prod-01</translation>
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
        <source>drill</source>
        <translation>演练</translation>
    </message>
    <message>
        <source>sandbox</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>Connect by</source>
        <translation>连接方式</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>组</translation>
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
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Practise on two private servers</source>
        <translation>用两台临时服务器练习</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Select an option file</source>
        <translation>选择选项文件</translation>
    </message>
    <message>
        <source>service name in pg_service.conf</source>
        <translation>pg_service.conf 中的服务名</translation>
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
        <source>Or mysql://ana@db2, or mariadb://ana@db3. Omit the password: it is read from ~/.pgpass or ~/.my.cnf, or you are prompted for it.</source>
        <translation>也可以是 mysql://ana@db2 或 mariadb://ana@db3。请勿填写密码：程序会从 ~/.pgpass 或 ~/.my.cnf 读取，或提示您输入。</translation>
    </message>
    <message>
        <source>The password is read from the same file, or you are prompted for it.</source>
        <translation>密码从同一文件读取，否则会提示输入。</translation>
    </message>
    <message>
        <source>Available: %1.</source>
        <translation>可用：%1。</translation>
    </message>
    <message>
        <source>Attach anyway</source>
        <translation>仍然连接</translation>
    </message>
    <message>
        <source>Specify the server.</source>
        <translation>请指定服务器。</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>The server rejected the password: %1</source>
        <translation>服务器拒绝了该密码：%1</translation>
    </message>
    <message>
        <source>%1. Enter the password here. It is kept in memory only, until this window closes.</source>
        <translation>%1。请在此输入密码。密码仅保存在内存中，窗口关闭后即失效。</translation>
    </message>
    <message>
        <source>This server is already attached as %1, which includes all its databases.</source>
        <translation>此服务器已连接，名称为 %1，其所有数据库均已包含在内。</translation>
    </message>
    <message>
        <source>Cannot query the server: %1</source>
        <translation>无法查询服务器：%1</translation>
    </message>
    <message>
        <source>Starting two private servers with stuck transactions. This takes a few seconds.</source>
        <translation>正在启动两台带有滞留事务的临时服务器，需要几秒钟。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::DetailPane</name>
    <message>
        <source>Details of the transaction</source>
        <translation>事务详情</translation>
    </message>
    <message>
        <source>Resolve...</source>
        <translation>处置…</translation>
    </message>
    <message>
        <source>Mark as repaired...</source>
        <translation>标记为已修复…</translation>
    </message>
    <message>
        <source>Add note...</source>
        <translation>添加备注…</translation>
    </message>
    <message>
        <source>Save report...</source>
        <translation>保存报告…</translation>
    </message>
    <message>
        <source>Select a transaction to see its advice, branches and history.</source>
        <translation>选择一笔事务以查看其建议、分支和历史。</translation>
    </message>
    <message>
        <source>prepared at %1 or earlier</source>
        <translation>于 %1 或更早准备</translation>
    </message>
    <message>
        <source>prepared at %1</source>
        <translation>于 %1 准备</translation>
    </message>
    <message>
        <source>The transaction is finished.</source>
        <translation>该事务已结束。</translation>
    </message>
    <message>
        <source>Claim</source>
        <translation>认领</translation>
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
        <source>Add note</source>
        <translation>添加备注</translation>
    </message>
    <message>
        <source>Mark as repaired</source>
        <translation>标记为已修复</translation>
    </message>
    <message>
        <source>The note is added to the history of &lt;b&gt;%1&lt;/b&gt; under your name.</source>
        <translation>备注将以您的名义添加到 &lt;b&gt;%1&lt;/b&gt; 的历史中。</translation>
    </message>
    <message>
        <source>&lt;b&gt;%1&lt;/b&gt; will no longer be listed as a mixed outcome. Your name and the description of the repair are recorded.</source>
        <translation>&lt;b&gt;%1&lt;/b&gt; 将不再列为结果不一致。您的姓名和修复说明会被记录。</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>How it was repaired</source>
        <translation>修复说明</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::FactList</name>
    <message>
        <source>Copy: %1</source>
        <translation>复制：%1</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::HistoryPage</name>
    <message>
        <source>time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>id</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>user</source>
        <translation>用户</translation>
    </message>
    <message>
        <source>reason</source>
        <translation>理由</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Load earlier entries</source>
        <translation>加载更早的记录</translation>
    </message>
    <message>
        <source>id, event, server, user, reason or ticket</source>
        <translation>ID、事件、服务器、用户、理由或工单</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>Last 8 hours...</source>
        <translation>最近 8 小时…</translation>
    </message>
    <message>
        <source>Last 24 hours...</source>
        <translation>最近 24 小时…</translation>
    </message>
    <message>
        <source>Last 7 days...</source>
        <translation>最近 7 天…</translation>
    </message>
    <message>
        <source>Last 30 days...</source>
        <translation>最近 30 天…</translation>
    </message>
    <message>
        <source>only the newest %1 entries</source>
        <translation>仅最新的 %1 条记录</translation>
    </message>
    <message>
        <source>newest first</source>
        <translation>最新在前</translation>
    </message>
    <message>
        <source>Cannot read the decision record</source>
        <translation>无法读取决定记录</translation>
    </message>
    <message>
        <source>No entry contains this text</source>
        <translation>没有包含该文本的记录</translation>
    </message>
    <message>
        <source>Nothing is recorded yet</source>
        <translation>尚无记录</translation>
    </message>
    <message>
        <source>Decisions, outcomes and notes appear here, including those made on the command line.</source>
        <translation>决定、结果和备注会显示在这里，包括通过命令行做出的。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::LogDialog</name>
    <message>
        <source>Add a transaction manager&apos;s log</source>
        <translation>添加事务管理器日志</translation>
    </message>
    <message>
        <source>Indoubt reads the logs of Narayana, Atomikos and Bitronix in this directory and below it. It never changes them.</source>
        <translation>Indoubt 会读取此目录及其子目录中 Narayana、Atomikos 和 Bitronix 的日志，绝不会修改它们。</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Browse...</source>
        <translation>浏览…</translation>
    </message>
    <message>
        <source>If this is a copy from another machine: when was it copied?</source>
        <translation>如果是从其他机器复制而来：何时复制的？</translation>
    </message>
    <message>
        <source>Add log</source>
        <translation>添加日志</translation>
    </message>
    <message>
        <source>Select the transaction manager&apos;s log directory</source>
        <translation>选择事务管理器的日志目录</translation>
    </message>
    <message>
        <source>Reading the directory...</source>
        <translation>正在读取目录…</translation>
    </message>
    <message>
        <source>e.g. 14:05 or 2027-01-04 14:05</source>
        <translation>例如 14:05 或 2027-01-04 14:05</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::Monitor</name>
    <message>
        <source>Your role is read-only.</source>
        <translation>您的角色为只读。</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::Pages</name>
    <message>
        <source>Prepared</source>
        <translation>已准备</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Open Prepared, Servers or History</source>
        <translation>打开“已准备”“服务器”或“历史”</translation>
    </message>
    <message>
        <source>Filter the list</source>
        <translation>筛选列表</translation>
    </message>
    <message>
        <source>Sort the transactions by the next column</source>
        <translation>按下一列对事务排序</translation>
    </message>
    <message>
        <source>Select several rows, or all</source>
        <translation>选择多行或全部</translation>
    </message>
    <message>
        <source>Copy the selected rows</source>
        <translation>复制所选行</translation>
    </message>
    <message>
        <source>Resolve the selected transactions</source>
        <translation>处置所选事务</translation>
    </message>
    <message>
        <source>Resolve all transactions that match the filter</source>
        <translation>处置所有符合筛选条件的事务</translation>
    </message>
    <message>
        <source>Confirm in the dialog</source>
        <translation>在对话框中确认</translation>
    </message>
    <message>
        <source>Zoom in or out</source>
        <translation>放大或缩小</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>1 server</source>
        <translation>1 台服务器</translation>
    </message>
    <message>
        <source>%1 servers</source>
        <translation>%1 台服务器</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::PasswordPrompt</name>
    <message>
        <source>Password for %1</source>
        <translation>%1 的密码</translation>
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
        <source>Enter the password for %1. It is kept in memory only.</source>
        <translation>请输入 %1 的密码。密码仅保存在内存中。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::ResolveDialog</name>
    <message>
        <source>Resolve 1 transaction</source>
        <translation>处置 1 笔事务</translation>
    </message>
    <message>
        <source>Resolve %1 transactions</source>
        <translation>处置 %1 笔事务</translation>
    </message>
    <message>
        <source>id</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>global id</source>
        <translation>全局 ID</translation>
    </message>
    <message>
        <source>outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Outcome of each transaction</source>
        <translation>每笔事务的结果</translation>
    </message>
    <message>
        <source>Remark on the current row</source>
        <translation>当前行的说明</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>This takes effect immediately and cannot be undone. If the transaction manager decided otherwise, these databases will be inconsistent with its other databases.</source>
        <translation>此操作立即生效且无法撤销。如果事务管理器的决定与此相反，这些数据库将与它的其他数据库不一致。</translation>
    </message>
    <message>
        <source>Reason (your evidence)</source>
        <translation>理由（判断依据）</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>工单</translation>
    </message>
    <message>
        <source>Number of transactions</source>
        <translation>事务笔数</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>处置</translation>
    </message>
    <message>
        <source>Stopping...</source>
        <translation>正在停止…</translation>
    </message>
    <message>
        <source>%1 of %2 finished.</source>
        <translation>已完成 %1 笔，共 %2 笔。</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>As advised</source>
        <translation>按建议</translation>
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
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>On all servers</source>
        <translation>在所有服务器上</translation>
    </message>
    <message>
        <source>Only on %1</source>
        <translation>仅在 %1 上</translation>
    </message>
    <message>
        <source>Checking the servers...</source>
        <translation>正在检查服务器…</translation>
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
        <source>Resolve %1</source>
        <translation>处置 %1 笔</translation>
    </message>
    <message>
        <source>Nothing can be resolved as advised. Without certain advice, choose Commit or Roll back.</source>
        <translation>没有可按建议处置的事务。若没有确定的建议，请选择“提交”或“回滚”。</translation>
    </message>
    <message>
        <source>Nothing can be resolved this way.</source>
        <translation>没有可按此方式处置的事务。</translation>
    </message>
    <message>
        <source>To continue in production, type the number of transactions that will be resolved: %1.</source>
        <translation>要在生产环境中继续，请输入将被处置的事务笔数：%1。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The request failed</source>
        <translation>请求失败</translation>
    </message>
    <message>
        <source>The list shows which transactions are still prepared.</source>
        <translation>列表会显示哪些事务仍处于已准备状态。</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>重新检查</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::ServersPage</name>
    <message>
        <source>name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>prepared branches</source>
        <translation>已准备的分支</translation>
    </message>
    <message>
        <source>address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>directory</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>copied at</source>
        <translation>复制时间</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Transaction manager logs</source>
        <translation>事务管理器日志</translation>
    </message>
    <message>
        <source>Problems and warnings</source>
        <translation>问题和警告</translation>
    </message>
    <message>
        <source>their decisions make the advice certain</source>
        <translation>其中的决定可使建议变为确定</translation>
    </message>
    <message>
        <source>Enter password...</source>
        <translation>输入密码…</translation>
    </message>
    <message>
        <source>Detach...</source>
        <translation>移除…</translation>
    </message>
    <message>
        <source>Attach a server...</source>
        <translation>连接服务器…</translation>
    </message>
    <message>
        <source>Stop reading</source>
        <translation>停止读取</translation>
    </message>
    <message>
        <source>Add a log...</source>
        <translation>添加日志…</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>not used</source>
        <translation>未使用</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>This is a replica. Attach its primary, where prepared transactions are listed and resolved.</source>
        <translation>这是副本。请连接其主库，已准备的事务在主库上列出和处置。</translation>
    </message>
    <message>
        <source>There are no warnings.</source>
        <translation>没有警告。</translation>
    </message>
    <message>
        <source>not a copy</source>
        <translation>原始日志</translation>
    </message>
    <message>
        <source>Detach %1</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>The server is not modified, and the recorded decisions are kept.</source>
        <translation>服务器不会被修改，已记录的决定会保留。</translation>
    </message>
    <message>
        <source>Its prepared branches keep their locks, and cannot be resolved here until you attach it again.</source>
        <translation>其已准备的分支会继续持有锁，重新连接该服务器之前无法在此处置。</translation>
    </message>
    <message>
        <source>Detach</source>
        <translation>移除</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::TransactionsModel</name>
    <message>
        <source>id</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>global id</source>
        <translation>全局 ID</translation>
    </message>
    <message>
        <source>manager</source>
        <translation>事务管理器</translation>
    </message>
    <message>
        <source>age</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>advice</source>
        <translation>建议</translation>
    </message>
    <message>
        <source>claimed by</source>
        <translation>认领人</translation>
    </message>
</context>
<context>
    <name>indoubt::console::xa::TransactionsPage</name>
    <message>
        <source>Prepared transactions</source>
        <translation>已准备的事务</translation>
    </message>
    <message>
        <source>Attach a server...</source>
        <translation>连接服务器…</translation>
    </message>
    <message>
        <source>Resolve selected...</source>
        <translation>处置所选…</translation>
    </message>
    <message>
        <source>Cannot check the servers. %1</source>
        <translation>无法检查服务器。%1</translation>
    </message>
    <message>
        <source>This list is from %1 and may be out of date.</source>
        <translation>此列表来自 %1，可能已过时。</translation>
    </message>
    <message>
        <source>The prepared transactions at %1 are unknown: %2.</source>
        <translation>%1 上已准备的事务未知：%2。</translation>
    </message>
    <message>
        <source>%1 more problems are listed under Servers.</source>
        <translation>另有 %1 个问题列在“服务器”页。</translation>
    </message>
    <message>
        <source>Checking the servers...</source>
        <translation>正在检查服务器…</translation>
    </message>
    <message>
        <source>No transaction matches the filter</source>
        <translation>没有符合筛选条件的事务</translation>
    </message>
    <message>
        <source>No server is attached</source>
        <translation>尚未连接服务器</translation>
    </message>
    <message>
        <source>Attach a PostgreSQL, MySQL or MariaDB server to see its prepared transactions.</source>
        <translation>连接 PostgreSQL、MySQL 或 MariaDB 服务器以查看其已准备的事务。</translation>
    </message>
    <message>
        <source>No prepared transactions</source>
        <translation>没有已准备的事务</translation>
    </message>
    <message>
        <source>Every server has answered. They are checked once a second.</source>
        <translation>所有服务器均已响应，每秒检查一次。</translation>
    </message>
    <message>
        <source>The list is incomplete</source>
        <translation>列表不完整</translation>
    </message>
    <message>
        <source>A server that could not be checked may hold prepared transactions.</source>
        <translation>未能检查的服务器上可能存在已准备的事务。</translation>
    </message>
    <message>
        <source>Resolve all matching...</source>
        <translation>处置所有匹配项…</translation>
    </message>
    <message>
        <source>Resolve all...</source>
        <translation>全部处置…</translation>
    </message>
    <message>
        <source>%1 of %2 match</source>
        <translation>%2 笔中有 %1 笔匹配</translation>
    </message>
    <message>
        <source>1 transaction</source>
        <translation>1 笔事务</translation>
    </message>
    <message>
        <source>%1 transactions</source>
        <translation>%1 笔事务</translation>
    </message>
    <message>
        <source>%1 selected</source>
        <translation>已选 %1 笔</translation>
    </message>
    <message>
        <source>checked at %1</source>
        <translation>检查于 %1</translation>
    </message>
</context>
<context>
    <name>log</name>
    <message>
        <source>matches with the current filter</source>
        <translation>结合当前筛选条件的匹配数</translation>
    </message>
</context>
<context>
    <name>timeline</name>
    <message>
        <source>Events of this payment in causal order</source>
        <translation>该支付的事件（按因果顺序）</translation>
    </message>
</context>
</TS>
