import { bilingual } from '../../words/words'

const zh = {
  how: '打开桥头就能看到全部消息。没打开时，重要的会另外提醒您。',
  channels: '怎么提醒',
  order: '先用排在前面的，发不到再用下一个。',
  names: { wecom: '企业微信', wechat: '微信', sms: '短信', email: '电子邮件', webhook: '区里的其他渠道' } as Record<
    string,
    string
  >,
  first: (name: string): string => `先用${name}`,
  toFront: '先用它',
  link: '关联',
  unlink: '取消关联',
  openThere: (name: string): string => `在${name}里打开桥头，就可以关联。`,
  nowhere: '现在只能在桥头里看消息。想收短信，请到社区服务中心登记手机号。',
  what: '提醒什么',
  optional: '我的事有了进展',
  optionalHow: '处理好了、结案了、需要延期。',
  always: '需要您答复的，和投票公告，一定会通知您。',
  daily: '一天只提醒一次',
  dailyHow: '每天下午6点，合成一条。',
  night: '晚上9点到早上7点半不打扰，有危险时除外。',
  saved: '已保存。',
}

const en: typeof zh = {
  how: 'All messages are in Qiaotou. If you have not opened it, we also tell you what matters in another way.',
  channels: 'How we tell you',
  order: 'The first one is used. If it fails, the next.',
  names: {
    wecom: 'WeCom',
    wechat: 'WeChat',
    sms: 'Text message',
    email: 'E-mail',
    webhook: 'Other channels of the district',
  },
  first: name => `Use ${name} first`,
  toFront: 'Use first',
  link: 'Link',
  unlink: 'Remove the link',
  openThere: name => `Open Qiaotou in ${name} to link it.`,
  nowhere:
    'You only see messages here in Qiaotou. To get text messages, have your phone number registered at the service centre.',
  what: 'What we tell you',
  optional: 'Progress of my reports',
  optionalHow: 'Dealt with, closed, or delayed.',
  always: 'We always tell you when we need your answer, and when a vote is announced.',
  daily: 'Once a day at most',
  dailyHow: 'Everything in one message at 6 pm.',
  night: 'Nothing between 9 pm and 7:30 am, unless there is danger.',
  saved: 'Saved.',
}

/** The texts of the page about notifications. */
export const t = bilingual(zh, en)
