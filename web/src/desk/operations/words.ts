import type { Name } from '../../api/types'
import { bilingual, inChinese } from '../../words/words'

const zh = {
  title: '运行',
  well: '一切正常',
  wrong: (n: number): string => `${n}件事需要处理`,
  early: (n: number): string => `${n}件事要留意`,
  asOf: (time: string): string => `${time}的情况，自动更新`,
  old: (time: string): string => `这是${time}的情况，现在读不到新的。`,
  urgencies: { urgent: '紧急', open: '待处理', early: '留意' },
  since: (time: string, long: string): string => (long ? `${time}起，已${long}` : `${time}起`),
  atLeast: (time: string): string => `${time}以前就开始了`,
  whatToDo: '怎么办',
  runbook: '处置手册',
  runbookOf: (title: string): string => `处置手册：${title}`,

  // Why there is nothing new
  away: {
    database:
      '数据库没有响应，所以查不了谁已登录。居民和工作人员现在什么都存不了。它会自动重启；仍不恢复时，在服务器上运行 ./qiaotou doctor。',
    gateway: '网页和接口没有响应。它会自动重启；仍不恢复时，在服务器上运行 ./qiaotou status。',
  },

  departments: '部门软件',
  connected: (n: number): string => `${n}个部门已连接`,
  unconnected: (n: number): string => `${n}个部门未连接，也没有工单在等`,
  inBrowser: (n: number): string => `${n}个部门还没有连接过软件，在浏览器里办理`,
  department: '部门',
  inQueue: '等待接收',
  reader: '软件',
  reads: '已连接',
  readsNothing: (time: string): string => `${time}起未连接`,

  processes: '程序',
  process: '程序',
  state: '状态',
  up: '正常',
  down: '没有响应',
  failing: {
    database: '连不上数据库',
    broker: '连不上消息总线',
    http: '网页打不开',
    messages: '不接收消息',
    queues: '队列停了',
  } as Record<string, string>,
  running: '运行自',
  version: '版本',

  messages: '程序之间的消息',
  queued: '排队',
  unsent: '待发送',
  waiting: '等前一条',
  parked: '搁置',

  parkedMessages: '搁置的消息',
  parkedHow: '程序处理不了的消息。先查明原因并修复，再重新处理；每次重新处理都会留下记录。',
  waitFor: (n: number): string => (n ? `后面还有${n}条在等` : ''),
  obstacles: {
    sender: '不能重新处理：请部门重新发送，再在服务器上用 ./qiaotou parked skip 放弃这一条。',
    fork: '不能重新处理：请比较两条消息，再在服务器上用 ./qiaotou parked skip 放弃这一条。',
    unknown: '不能重新处理：它不是本系统发出的。请查看后在服务器上用 ./qiaotou parked skip 放弃。',
  } as Record<string, string>,
  replay: '重新处理',
  because: '修复了什么',
  becauseHow: '会和您的账号一起记录下来，不能更改。',
  asked: '已交给程序重新处理，几秒后可以看到结果。',
  silent: (services: string): string => `${services}没有响应，它们的消息不在这里。`,
  and: '、',

  undelivered: '没有送到的通知',
  undeliveredHow: '最近7天的短信、微信、邮件。必须通知到的，已改用下一个渠道。',
  texts: '消息用语预览',
  textKinds: {
    urgent: '立即发出，夜里也发',
    mandatory: '一定发出',
    optional: '本人可以不收',
    stays: '只在桥头里显示',
  } as Record<string, string>,
  channels: { wecom: '企业微信', wechat: '微信', sms: '短信', email: '邮件', webhook: '其他渠道' } as Record<
    string,
    string
  >,
  outcomes: { waiting: '还会再试', unknown: '不知是否送到', failed: '没有送到', expired: '过期未发' } as Record<
    string,
    string
  >,
  times: (n: number): string => `${n}条`,
  lastCase: (number: string): string => `最近一条：${number}`,
  trial: '发一条测试消息',
  trialChannel: '渠道',
  trialPhone: '手机号',
  trialAddress: '邮箱',
  trialSend: '发送',
  trialToSelf: '发给您本人关联的账号。',
  trialCode: '用验证码模板发送，验证码是000000。',
  trialOutcomes: {
    accepted: '对方已接收，请看看是否收到。',
    waiting: '对方暂时不接收。',
    unknown: '不知道是否已发出。',
    failed: '对方拒绝了。',
  } as Record<string, string>,
  vendors: {
    'isv.SMS_SIGNATURE_ILLEGAL': '签名还没有通过审核',
    'isv.SMS_TEMPLATE_ILLEGAL': '模板还没有通过审核',
    errcode_47003: '模板有字段没填或格式不对',
    errcode_40037: '没有这个模板',
    smtp_535: '邮箱的用户名或密码不对',
    'isv.AMOUNT_NOT_ENOUGH': '余额不足',
    'isv.MOBILE_NUMBER_ILLEGAL': '号码不对',
    'isv.BUSINESS_LIMIT_CONTROL': '发得太多',
    MOBILE_NOT_ON_SERVICE: '停机或空号',
    errcode_43004: '没有关注公众号',
    errcode_45009: '今天的次数用完了',
    invaliduser: '企业微信里没有这个人',
    no_answer: '对方没有回答',
    interrupted: '发送时程序中断',
    not_configured: '这个渠道没有设置',
    smtp_550: '没有这个邮箱',
    errcode_40164: '服务器地址不在 IP 白名单里',
    not_accepted_in_time: '一分钟内没有发出',
  } as Record<string, string>,

  caseMessages: '一个案件的消息',
  caseHow: '案件经过了哪些程序，什么时候，试了几次。全部处理完一天以后，消息会删除。',
  number: '案件编号',
  look: '查看',
  noMessages: '没有这个案件的消息：已全部处理完，一天以前就删除了。',
  unknownCase: '没有这个编号的案件。',
  notSent: '还没有发出',
  toDepartment: (name: string): string => `放进了${name}的队列`,
  progress: {
    underway: '还没有收到',
    applied: '已处理',
    waiting: '在等前一条',
    parked: '已搁置',
    skipped: '已放弃',
  } as Record<string, string>,
  after: (what: string, seconds: string): string => `${seconds}秒后${what}`,
  tries: (n: number): string => (n > 1 ? `试了${n}次` : ''),

  storage: '存储和备份',
  backup: '上次备份',
  noBackup: '没有记录',
  certificate: '网站证书有效期至',
  free: (gb: string): string => `剩余${gb} GB`,

  alerts: '全部检查项',
  alertsHow: '系统一直在检查这些项目。',
  fires: '正在告警',
  quiet: '没有告警',
}

const en: typeof zh = {
  title: 'Operation',
  well: 'Everything is working',
  wrong: n => (n === 1 ? '1 thing needs you' : `${n} things need you`),
  early: n => (n === 1 ? '1 thing to watch' : `${n} things to watch`),
  asOf: time => `As of ${time}, updated automatically`,
  old: time => `This is from ${time}; nothing newer can be read now.`,
  urgencies: { urgent: 'Urgent', open: 'To do', early: 'Watch' },
  since: (time, long) => (long ? `since ${time}, for ${long}` : `since ${time}`),
  atLeast: time => `since before ${time}`,
  whatToDo: 'What to do',
  runbook: 'Runbook',
  runbookOf: title => `Runbook: ${title}`,

  away: {
    database:
      'The database does not answer, so nobody’s sign-in can be checked. Nothing can be stored now. It is restarted by itself; if it stays away, run ./qiaotou doctor on the server.',
    gateway:
      'The web pages and the API do not answer. They are restarted by themselves; if they stay away, run ./qiaotou status on the server.',
  },

  departments: 'Departments’ software',
  inBrowser: n => `Departments that have never connected software, and work in the browser: ${n}`,
  connected: n => (n === 1 ? '1 department is connected' : `${n} departments are connected`),
  unconnected: n =>
    n === 1
      ? '1 department is not connected, and no order waits for it'
      : `${n} departments are not connected, and no order waits for them`,
  department: 'Department',
  inQueue: 'Waiting',
  reader: 'Software',
  reads: 'connected',
  readsNothing: time => `not connected since ${time}`,

  processes: 'Processes',
  process: 'Process',
  state: 'State',
  up: 'OK',
  down: 'does not answer',
  failing: {
    database: 'cannot reach the database',
    broker: 'cannot reach the message bus',
    http: 'pages do not open',
    messages: 'takes no messages',
    queues: 'queues have stopped',
  },
  running: 'Running since',
  version: 'Version',

  messages: 'Messages between processes',
  queued: 'Queued',
  unsent: 'To be sent',
  waiting: 'For an earlier one',
  parked: 'Parked',

  parkedMessages: 'Parked messages',
  parkedHow:
    'No process could handle these. Repair the cause first, then have them handled again; each time is recorded.',
  waitFor: n => (n ? `${n} more wait behind it` : ''),
  obstacles: {
    sender:
      'It cannot be handled again: have the department send it again, then give this one up on the server with ./qiaotou parked skip.',
    fork: 'It cannot be handled again: compare both messages, then give this one up on the server with ./qiaotou parked skip.',
    unknown:
      'It cannot be handled again, since this system has not sent it. Look at it, then give it up on the server with ./qiaotou parked skip.',
  },
  replay: 'Handle again',
  because: 'What was repaired',
  becauseHow: 'It is recorded with your account and cannot be changed.',
  asked: 'It is being handled again; the result is here in a few seconds.',
  silent: services => `No answer, so their messages are missing here: ${services}`,
  and: ', ',

  undelivered: 'Notifications that did not arrive',
  undeliveredHow:
    'Text messages, WeChat and e-mails of the last 7 days. What people must know was sent by their next channel.',
  texts: 'The texts of all messages',
  textKinds: {
    urgent: 'At once, also at night',
    mandatory: 'Always sent',
    optional: 'Can be declined',
    stays: 'Only in Qiaotou',
  },
  channels: { wecom: 'WeCom', wechat: 'WeChat', sms: 'Text message', email: 'E-mail', webhook: 'Other channels' },
  outcomes: {
    waiting: 'will be tried again',
    unknown: 'may have arrived',
    failed: 'did not arrive',
    expired: 'not sent in time',
  },
  times: n => `${n}`,
  lastCase: number => `latest: ${number}`,
  trial: 'Send a test message',
  trialChannel: 'Channel',
  trialPhone: 'Phone number',
  trialAddress: 'E-mail address',
  trialSend: 'Send',
  trialToSelf: 'It goes to the account that you have linked.',
  trialCode: 'It uses the template for codes, with the code 000000.',
  trialOutcomes: {
    accepted: 'Accepted. Check that it has arrived.',
    waiting: 'Not accepted for now.',
    unknown: 'It may or may not have been sent.',
    failed: 'Refused.',
  },
  vendors: {
    'isv.SMS_SIGNATURE_ILLEGAL': 'the signature is not approved',
    'isv.SMS_TEMPLATE_ILLEGAL': 'the template is not approved',
    errcode_47003: 'a field of the template is empty or malformed',
    errcode_40037: 'no such template',
    smtp_535: 'wrong user or password for the mail server',
    'isv.AMOUNT_NOT_ENOUGH': 'the credit is used up',
    'isv.MOBILE_NUMBER_ILLEGAL': 'wrong number',
    'isv.BUSINESS_LIMIT_CONTROL': 'too many',
    MOBILE_NOT_ON_SERVICE: 'number not in service',
    errcode_43004: 'does not follow the official account',
    errcode_45009: 'no more today',
    invaliduser: 'not in WeCom',
    no_answer: 'no answer came',
    interrupted: 'interrupted while sending',
    not_configured: 'this channel is not set up',
    smtp_550: 'no such mailbox',
    errcode_40164: 'the server’s address is not allowed',
    not_accepted_in_time: 'not accepted within a minute',
  },

  caseMessages: 'Messages of one case',
  caseHow:
    'Which processes a case went through, when, and in how many tries. Messages are deleted a day after all have handled them.',
  number: 'Case number',
  look: 'Show',
  noMessages: 'There are none: all were handled, and deleted a day later.',
  unknownCase: 'No case has this number.',
  notSent: 'not sent yet',
  toDepartment: name => `put in the queue of ${name}`,
  progress: {
    underway: 'not received yet',
    applied: 'handled',
    waiting: 'waits for an earlier one',
    parked: 'parked',
    skipped: 'given up',
  },
  after: (what, seconds) => `${what} after ${seconds} s`,
  tries: n => (n > 1 ? `${n} tries` : ''),

  storage: 'Storage and backup',
  backup: 'Last backup',
  noBackup: 'none on record',
  certificate: 'The website’s certificate ends on',
  free: gb => `${gb} GB free`,

  alerts: 'All checks',
  alertsHow: 'These are checked all the time.',
  fires: 'fires now',
  quiet: 'no alert',
}

/** What the system says in both languages, in the reader's. */
export const spoken = ({ zh: chinese, en: english }: Name): string => (inChinese() ? chinese : english)

/** The texts of the page of operators. What an alert says comes from the system. */
export const t = bilingual(zh, en)
