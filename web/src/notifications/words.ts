import { bilingual } from '../words/words'

const zh = {
  how: '打开桥头就能看到全部消息。',
  howElse: '没打开时，重要的会另外提醒您。',
  channels: '怎么提醒',
  order: '先用排在前面的，发不到再用下一个。有危险时，所有方式同时提醒。',
  names: { wecom: '企业微信', wechat: '微信', sms: '短信', email: '电子邮件', webhook: '区里的其他渠道' } as Record<
    string,
    string
  >,
  toFront: '先用它',
  follow: '关注本区的公众号后才能收到微信提醒。关联后，在微信里打开不用再输验证码。',
  mustFollow: '已关联，但您还没有关注本区的公众号。关注之前，提醒会改用下一种方式。',
  link: '关联',
  unlink: '取消关联',
  openThere: (name: string): string => `在${name}里打开桥头，就可以关联。`,
  advice: {
    registerPhone: '现在只能在桥头里看消息。想收短信，请到社区服务中心登记手机号。',
    noTexts: '本区还没有开通短信提醒，现在只能在桥头里看消息。',
    askForEmail:
      '不打开桥头，您收不到任何提醒，夜间的紧急案件也一样。工作账号不收短信；想收电子邮件，请运维人员在您的账号上点“通知邮箱”，填上您的邮箱。',
    noEmail: '关联之前，不打开桥头就收不到提醒，夜间的紧急案件也一样。工作账号不收短信，本区也还没有接通电子邮件。',
    noneConnected:
      '不打开桥头，您收不到任何提醒，夜间的紧急案件也一样，值班时请一直开着桥头。工作账号不收短信，本区也还没有接通电子邮件、企业微信或微信；请找区里的运维人员接通。',
  },
  noAlerts: '关掉页面就收不到危险警报，怎么办？',
  allOff: '您关闭了所有提醒方式，夜间的紧急案件也通知不到您。请至少打开一种。',
  setUp: '设置提醒方式',
  what: '提醒什么',
  optional: '我的事有了进展',
  optionalHow: '处理好了、结案了、需要延期。',
  staff: {
    optional: '工作进展',
    optionalHow: '即将到期、有了答复、申请有了结果。',
    always: '新工单、工单收回或超期，以及危及生命的案件，一定会通知负责的人。',
  },
  always: '需要您答复的，和投票公告，一定会通知您。',
  daily: '一天只提醒一次',
  dailyHow: '每天下午6点，合成一条。',
  night: '晚上9点到早上7点半不打扰，有危险时除外。',
  saved: '已保存。',
}

const en: typeof zh = {
  how: 'All your messages are here.',
  howElse: ' If you miss an important one, we also send it another way.',
  channels: 'How we contact you',
  order: 'The first one is used. If it fails, the next. A danger is sent by all at once.',
  names: {
    wecom: 'WeCom',
    wechat: 'WeChat',
    sms: 'Text message',
    email: 'E-mail',
    webhook: 'Other channels of the district',
  },
  toFront: 'Use first',
  follow:
    'Messages arrive only if you follow the district’s official account. Once linked, you need no code in WeChat.',
  mustFollow: 'Linked, but you do not follow the official account yet. Until you do, we use your next channel.',
  link: 'Link',
  unlink: 'Remove the link',
  openThere: name => `Open Qiaotou in ${name} to link it.`,
  advice: {
    registerPhone:
      'You only see messages here in Qiaotou. To get text messages, have your phone number registered at the service centre.',
    noTexts: 'The district sends no text messages yet, so you only see messages here in Qiaotou.',
    askForEmail:
      "Nothing reaches you while Qiaotou is closed, not even an emergency at night. Staff accounts get no text messages. To get e-mail, ask the district's operator to enter your address under E-mail for alerts on your account.",
    noEmail:
      'Until you link it, nothing reaches you while Qiaotou is closed, not even an emergency at night. Staff accounts get no text messages, and the district has not connected e-mail.',
    noneConnected:
      'Nothing reaches you while Qiaotou is closed, not even an emergency at night, so keep it open while on duty. Staff accounts get no text messages, and the district has not connected e-mail, WeCom or WeChat. Ask its operator to do so.',
  },
  noAlerts: 'No alerts reach you with this page closed',
  allOff: 'All your channels are switched off, even for an emergency at night. Switch at least one on.',
  setUp: 'Set up notifications',
  what: 'What we tell you',
  optional: 'Progress of my reports and topics',
  optionalHow: 'Dealt with, closed, or delayed.',
  staff: {
    optional: 'Progress of my work',
    optionalHow: 'Due soon, answered, or a request decided.',
    always: 'Those responsible are always told of new, recalled and overdue orders, and of a danger to life.',
  },
  always: 'We always tell you when we need your answer, and when a vote is announced.',
  daily: 'Once a day at most',
  dailyHow: 'Everything in one message at 6 pm.',
  night: 'Nothing between 9 pm and 7:30 am, unless there is danger.',
  saved: 'Saved.',
}

export const t = bilingual(zh, en)
