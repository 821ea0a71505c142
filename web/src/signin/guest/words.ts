import { bilingual } from '../../words/words'

const zh = {
  deletion: '删除我的信息',
  deletionHow:
    '您的手机号和消息会删除，上报里的姓名和号码会涂黑，不能恢复。此后您不能再查看这些上报。还有没办结的上报时，请先撤回或等它办结。',
  deletedName: '上报里写过的姓名（选填）',
  deleteForGood: '确认删除',
  whyPhone: '留下手机号，办理人员可以联系您，您也能随时查看进展。不用事先登记。',
  confirm: '确认并提交',
  withoutPhone: '不留手机号，直接提交',
  again: '再试一次',
  resume: '不留手机号，继续使用',
  recordsLost: '系统里找不到您之前的上报了，请重新反映一次。还没发出的上报不会丢，换新查询码后自动发送。',
  beginAnew: '换新查询码，继续',
  yourCode: '您的查询码',
  keepCode: '请截图保存。换了手机或浏览器，凭它也能查看进展。它能打开您的全部上报，包括保密的，不要发给别人。',
  leaveNumber: '想让办理人员给您打电话，请打开那件事，点“补充说明”，写上“联系电话”和号码。查进展仍要用查询码。',
  copyLink: '复制查询链接',
  copied: '已复制。',
  notRegistered: '您现在是访客。如果已经登记，退出后重新登录就是居民账号。',
  limits: '您可以反映问题、查看进展。要参加议事和投票，请到社区服务中心登记。',
  follow: '查看办理进展',
  code: '查询码',
  whereIsCode: '没留手机号的上报，提交后会显示查询码。',
  signsOut: '查询后会退出现在的账号。',
  otherRecords: '这部手机上的其他记录',
  remembered: '这部手机上的记录',
  recordsSince: (day: string, end: string) => `${day}起的记录（尾号${end}）`,
  wipe: '从这部手机上全部清除',
  wipeForGood: '清除后，要重新输入查询码才能看到这些记录，办理不受影响。确定清除吗？',
  byPhone: '上报时留了手机号',
  keptApart: '验证当时留的手机号，就能接着查看、补充和评价。已登记的居民，在这里看到的是登记前反映的事。',
  byCall: '打电话或到窗口反映的事，这里查不到。请联系当时受理的地方，或拨打热线，报案件编号查询。',
  open: '查询',
}

const en: typeof zh = {
  deletion: 'Delete my data',
  deletionHow:
    'Your phone number and messages are deleted, and your name and numbers are blacked out in your reports. You cannot undo this, or open those reports again. If one is still open, withdraw it or wait until it is settled.',
  deletedName: 'Your name, if your reports give it',
  deleteForGood: 'Delete for good',
  whyPhone: 'With your number, those who handle this can ring you, and you can follow it. You need not be registered.',
  confirm: 'Confirm and send',
  withoutPhone: 'Send without a number',
  again: 'Try again',
  resume: 'Go on without a number',
  recordsLost:
    'The system has lost your earlier reports; please report them again. Unsent ones go out under a new code.',
  beginAnew: 'Go on with a new code',
  yourCode: 'Your lookup code',
  keepCode:
    'Take a screenshot. The code opens all your reports, confidential ones too, on any phone, so do not pass it on.',
  leaveNumber:
    'To be rung, open the report and add the words “contact number” with your number. You still need the code to follow it.',
  copyLink: 'Copy the private link',
  copied: 'Copied.',
  notRegistered: 'You are signed in as a guest. If you have since registered, sign out and in again. ',
  limits:
    'You can report and follow your reports. To take part in decisions, register at the community service centre.',
  follow: 'Follow a report',
  code: 'Lookup code',
  whereIsCode: 'A report without a phone number gets its code when it is sent.',
  signsOut: 'This signs you out of your current account.',
  otherRecords: 'Other records on this phone',
  remembered: 'Records on this phone',
  recordsSince: (day, end) => `Since ${day} (code ending in ${end})`,
  wipe: 'Remove them all from this phone',
  wipeForGood: 'The reports will still be handled, but you will need their lookup codes to see them. Remove them?',
  byPhone: 'I reported with my phone number',
  keptApart: 'Confirm the number that you gave. Registered residents see here what they reported before registering.',
  byCall:
    'What you reported by calling or at a window is not shown here. Ask there, or give the hotline the case number.',
  open: 'Look it up',
}

/** The texts for people who are not on the register. */
export const t = bilingual(zh, en)
