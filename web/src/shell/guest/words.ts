import { bilingual } from '../../words/words'

const zh = {
  whyPhone: '留下手机号，办理人员可以联系您，您也能随时查看进展。不用事先登记。',
  confirm: '确认并提交',
  withoutPhone: '不留手机号，直接提交',
  again: '再试一次',
  yourCode: '您的查询码',
  keepCode: '请截图保存。换了手机或浏览器，凭它也能查看进展。不要发给别人。',
  leaveNumber: '想让办理人员给您打电话，请打开那件事，点“补充说明”，写上“联系电话”和号码。',
  copyLink: '复制查询链接',
  copied: '已复制。',
  notRegistered: '您的手机号不在居民名册上。',
  limits: '您可以反映问题、查看进展。要参加议事和投票，请到社区服务中心登记。',
  follow: '查看办理进展',
  code: '查询码',
  whereIsCode: '没留手机号的上报，提交后会显示查询码。',
  signsOut: '查询后会退出现在的账号。',
  replaces: '查询别的查询码后，这部手机上现有的记录就不再显示，请先记下它们的编号和查询码。',
  open: '查询',
}

const en: typeof zh = {
  whyPhone: 'With your number, those who handle this can ring you, and you can follow it. You need not be registered.',
  confirm: 'Confirm and send',
  withoutPhone: 'Send without a number',
  again: 'Try again',
  yourCode: 'Your lookup code',
  keepCode: 'Take a screenshot. The code opens your reports on any phone, so do not pass it on.',
  leaveNumber: 'To be rung, open the report and add the words “contact number” with your number.',
  copyLink: 'Copy the private link',
  copied: 'Copied.',
  notRegistered: 'Your number is not on the register of residents. ',
  limits:
    'You can report and follow your reports. To take part in decisions, register at the community service centre.',
  follow: 'Follow a report',
  code: 'Lookup code',
  whereIsCode: 'A report without a phone number gets its code when it is sent.',
  signsOut: 'This signs you out of your present account.',
  replaces: 'Another code replaces the records on this phone. Note their numbers and lookup code first.',
  open: 'Look it up',
}

/** The texts for people who are not on the register. */
export const t = bilingual(zh, en)
