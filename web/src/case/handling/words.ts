import { bilingual } from '../../words/words'

const dayIn = (locale: string, day: string): string =>
  new Date(day).toLocaleDateString(locale, { year: 'numeric', month: 'long', day: 'numeric', timeZone: 'UTC' })

const zh = {
  show: '查看上报人电话',
  name: (name: string): string => `称呼：${name}`,
  call: (phone: string): string => `拨打 ${phone}`,
  callStated: (phone: string): string => `拨打答复里留的 ${phone}`,
  recorded: '仅用于办理本工单，每次查看都有记录。',
  anonymous: '上报人没有留下电话。找不到地点时，请联系社区或区指导中心。',
  centreSays: '区指导中心的改派说明',
  wentTo: (name: string): string => `区指导中心已改派给${name}。`,
  cameBack: '区指导中心决定仍由本单位办理。',
  openNext: '打开新工单',
  reallyWithdrawDanger: '这件事可能有生命危险，撤回后不会再有人来。确定已经没有危险了吗？',
  whereExactly: '具体在哪里？',
  whereHow: '已经上报。请先保证安全，再写上或说出小区、楼号、单元或附近的标志，方便来人找到。',
  tellPlace: '告知位置',
  placeNoted: (place: string): string => `已记下位置：${place}`,
  placeUnsent: (place: string): string => `位置还没有送达：${place}。正在自动发送；情况紧急，请直接打电话。`,
  inRecording: '请听录音。',
  needsPlace: '请写几个字，或按住按钮说出位置。',
  phrases: ['还没修好', '修错地方了', '请再来看看'],
  phrasesIfBack: ['和上次一样', '比上次更严重', '请再来看看'],
  sentence: (phrase: string): string => `${phrase}。`,
  whatIsWrong: '哪里没修好？',
  needsPhrase: '请点一句现成的话，或写几个字。',
  tellChecker: '告诉网格员',
  tellCentre: '告诉区指导中心',
  neverMind: '不说了',
  answerBy: (when: string): string => `请在${when}前回答。到时没有回答，又没有别人反映，这件事就不再办理。`,
  ifUnrated: '您不评价的话，工作人员会联系您；三次联系不上，就会结案。',
  useAsPlace: '用作地点',
  placeFromAnswer: '根据补充的说明写明具体位置',
  origins: {
    conference: '联席会议决议交办。',
    hearing: '居民听证会交办。',
    small_hearing: '楼院听证商定交办。',
    assembly: '会议表决通过后交办。',
    vote: '居民表决通过后交办。',
  } as Record<string, string>,
  by: (day: string): string => `议定${dayIn('zh-CN', day)}前办完。`,
  read: '查看决议',
}

const en: typeof zh = {
  show: 'Show the reporter’s number',
  name: name => `Ask for: ${name}`,
  call: phone => `Call ${phone}`,
  callStated: phone => `Call ${phone}, given in an answer`,
  recorded: 'For this order only. Every look-up is recorded.',
  anonymous: 'The reporter left no number. If you cannot find the place, ask the community or the guidance centre.',
  centreSays: 'Why the guidance centre has sent you this order',
  wentTo: name => `The guidance centre has redirected the case to: ${name}.`,
  cameBack: 'The guidance centre has given the case back to you.',
  openNext: 'Open the new order',
  reallyWithdrawDanger: 'A life may be in danger, and nobody will come if you withdraw. Is the danger over?',
  whereExactly: 'Where exactly is it?',
  whereHow:
    'Your report has arrived. Once you are safe, name the building, the doorway or a landmark, so that help finds it.',
  tellPlace: 'Send the place',
  placeNoted: place => `Place noted: ${place}`,
  placeUnsent: place => `The place has not arrived yet: ${place}. It is being sent; if it is urgent, ring for help.`,
  inRecording: 'Please listen to the recording.',
  needsPlace: 'Write a few words, or hold the button and say where it is.',
  phrases: ['It is still not fixed', 'The wrong thing was fixed', 'Please come and look again'],
  phrasesIfBack: ['It is the same as before', 'It is worse than before', 'Please come and look again'],
  sentence: phrase => `${phrase}. `,
  whatIsWrong: 'What is still wrong?',
  needsPhrase: 'Tap one of the phrases, or write a few words.',
  tellChecker: 'Tell the grid worker',
  tellCentre: 'Tell the guidance centre',
  neverMind: 'Never mind',
  answerBy: when => `Please answer by ${when}. Otherwise the case ends, unless others have reported it too.`,
  ifUnrated: 'If you do not answer here, staff will try to reach you. After three failed attempts the case is closed.',
  useAsPlace: 'Use as the place',
  placeFromAnswer: 'The exact place was given after the report',
  origins: {
    conference: 'Decided by the joint conference.',
    hearing: 'Decided after a hearing.',
    small_hearing: 'Agreed at a small hearing in a courtyard.',
    assembly: 'Decided by an assembly of residents.',
    vote: 'Decided by a vote.',
  },
  by: day => `To be done by ${dayIn('en-GB', day)}.`,
  read: 'Read the decision',
}

/** The texts for work on a case that only some pages load: ringing the reporter, redirects, decided work, withdrawal. */
export const t = bilingual(zh, en)

/** The answer to where a danger is begins with one of these, by which a later visit knows that it was given. */
export const PLACE_LABELS = ['具体位置：', 'Exact place: '] as const
