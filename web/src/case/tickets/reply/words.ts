import type { ReplyWarningKind } from '../../../api/types'
import { bilingual } from '../../../words/words'

type Warnings = Record<ReplyWarningKind | 'reporter', (quoted: string) => string>

const zh = {
  title: (round: number): string => (round > 1 ? `给市平台的答复（第${round}次办理）` : '给市平台的答复'),
  warnings: {
    no_finding: () => '没有写查到了什么、做了什么。',
    promise: quoted => `只有承诺或转办，没有写做了什么：${quoted}`,
    blank: quoted => `还有没填的空：${quoted}`,
    name: quoted => `可能写出了别人的姓名：${quoted}`,
    number: quoted => `写有电话或证件号码：${quoted}。个人的请删去，单位的办公电话可以保留。`,
    reporter: quoted => `这是保密件，这些话可能暴露来电人：${quoted}`,
  } as Warnings,
  unchecked: '这个结果还没有核查。',
  changed: '上次确认后，案件有了变化，请重新确认。',
  overtaken: '您修改期间，办理结果或答复有了变化。现在是：',
  takeNew: '改用这一份',
  outdated: '办理结果有变，或同事刚确认过。请再看一遍。',
  confirm: '确认答复',
  confirmAnyway: '仍然确认',
  correct: '更正答复',
  replyEarly: '先答复办理进展',
  discard: '放弃修改',
  confirmedBy: (name: string, at: string): string => `${name} ${at} 确认`.trim(),
  earlier: (n: number): string => `以前的答复（${n}）`,
  withheld: '案件已设为保密，这份答复不再显示。',
  confirmed: (n: number): string => `已确认${n}件答复，下载的办理结果表里会带上。`,
  someOutdated: (n: number): string => `另有${n}件有了变化，请再看一遍。`,
  together: '一并核对',
  togetherTitle: '一并核对答复',
  leftOut: (n: number): string => `另有${n}件有提醒，请在待办里逐件确认。`,
  noneFit: '没有可以一并确认的答复。',
  confirmMany: (n: number): string => `确认这${n}件`,
}

const en: typeof zh = {
  title: round => (round > 1 ? `Reply to the city (round ${round})` : 'Reply to the city'),
  warnings: {
    no_finding: () => 'It does not say what was found or done.',
    promise: quoted => `It only promises or passes the matter on: ${quoted}`,
    blank: quoted => `It has blanks that are not filled in: ${quoted}`,
    name: quoted => `It may give somebody’s name: ${quoted}`,
    number: quoted => `It has a phone or identity number: ${quoted}. Take out a person’s; an office’s phone may stay.`,
    reporter: quoted => `The case is confidential, and this may give the caller away: ${quoted}`,
  },
  unchecked: 'This result has not been checked yet.',
  changed: 'The case has changed since the last confirmation. Please confirm again.',
  overtaken: 'The result or the reply changed while you were editing. It now reads:',
  takeNew: 'Use this one',
  outdated: 'The result has changed, or a colleague has just confirmed. Please read it again.',
  confirm: 'Confirm the reply',
  confirmAnyway: 'Confirm anyway',
  correct: 'Correct the reply',
  replyEarly: 'Reply with the progress',
  discard: 'Discard changes',
  confirmedBy: (name, at) => `Confirmed ${name && `by ${name}, `}${at}`,
  earlier: n => `Earlier replies (${n})`,
  withheld: 'The case has become confidential, so this reply is no longer shown.',
  confirmed: n => `${n === 1 ? 'The reply is' : `${n} replies are`} confirmed for the file of results.`,
  someOutdated: n => `${n} more changed meanwhile. Please read them again.`,
  together: 'Read all together',
  togetherTitle: 'Read the replies together',
  leftOut: n => `${n} more ${n === 1 ? 'has' : 'have'} a warning. Confirm each from the list.`,
  noneFit: 'There are no replies to confirm together.',
  confirmMany: n => `Confirm ${n}`,
}

export const t = bilingual(zh, en)
