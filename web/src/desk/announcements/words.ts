import { bilingual } from '../../words/words'

const zh = {
  title: '给居民发通知',
  how: '停水、停电、封路：住在那里的人各收到一条，结束时再收到一条。',
  places: '哪些楼、网格或社区',
  text: '通知内容',
  textHow: '最要紧的写在前面：什么事，到什么时候，该怎么办。',
  danger: '有危险',
  dangerHow: '所有渠道同时立即发出，夜里也发。',
  public: '同时公开',
  publicHow: '解除以前，显示在单元门口的页面和公开网站上，没有登记的住户也能看到。请不要写姓名和门牌号。',
  isPublic: '公开',
  preview: '谁会收到',
  choose: '选好地点，这里会显示人数。',
  audience: (households: number, persons: number): string => `${households}户，${persons}人`,
  unreached: (households: number): string => `其中${households}户只有打开桥头才能看到，请网格员上门或张贴。`,
  sms: '短信里显示',
  smsChanges: {
    link: '短信里不能带网址，已换成“见详情”。',
    phone: '短信里不能带电话号码，已换成“见详情”。',
    brackets: '短信里不能用【】，已去掉。',
    length: '短信放不下全文，请把最要紧的写在前面。',
  },
  wechat: '微信里显示',
  fixedWords: {
    sms: '短信只显示模板的固定文字，不含您写的内容。',
    wechat: '微信只显示模板的固定文字，点开才能看到您写的内容。',
  },
  warningShortened: '手机上放不下全文。请核对上面是否说清了该怎么办，没说清就写短一些。',
  notBefore: (when: string): string => `现在是夜间，${when}才会发到手机上。`,
  send: (persons: number): string => (persons ? `通知${persons}人` : '发通知'),
  sent: (persons: number): string => `已通知${persons}人。`,
  earlier: '已发的通知',
  none: '还没有发过通知。',
  running: '进行中',
  over: '已结束',
  end: '通知结束',
  ending: '结束时说什么',
}

const en: typeof zh = {
  title: 'New announcement',
  how: 'No water, no power, a closed road: everybody who lives there gets one message, and one more when it is over.',
  places: 'Buildings, grids or communities',
  text: 'What to say',
  textHow: 'Begin with what matters most: what has happened, until when, and what to do.',
  danger: 'There is danger',
  dangerHow: 'It is sent at once on every channel, also at night.',
  public: 'Make it public',
  publicHow:
    'Until it ends, it is on the doorway’s page and the public site, for those on no register too. Name no person or flat.',
  isPublic: 'public',
  preview: 'Who gets it',
  choose: 'Choose places to see how many people live there.',
  audience: (households, persons) => `${households} households, ${persons} people`,
  unreached: households =>
    `${households} of the households see it only if they open Qiaotou. Ask the grid workers to knock, or to put up a notice.`,
  sms: 'A text message shows',
  smsChanges: {
    link: 'A text message cannot hold a link, so it refers to the details.',
    phone: 'A text message cannot hold a phone number, so it refers to the details.',
    brackets: 'A text message cannot hold 【】, so they are left out.',
    length: 'A text message cannot hold it all: put what matters first.',
  },
  wechat: 'WeChat shows',
  fixedWords: {
    sms: 'A text message shows only the fixed words of its template, not yours.',
    wechat: 'WeChat shows your words only to those who open the message.',
  },
  warningShortened: 'Phones cannot show it all. Check that the above still says what to do, or else shorten it.',
  notBefore: when => `It is night. Phones get it at ${when}.`,
  send: persons => (persons ? `Tell ${persons} people` : 'Announce'),
  sent: persons => `${persons} people were told.`,
  earlier: 'Announced',
  none: 'Nothing has been announced yet.',
  running: 'Ongoing',
  over: 'Over',
  end: 'Announce the end',
  ending: 'What to say at the end',
}

/** The texts of the desk for announcements. */
export const t = bilingual(zh, en)
