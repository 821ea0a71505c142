/** Checks of what stands in the head itself. */
import { hashOf } from '../hashes'
import { isObject, type Json } from '../json'
import { isElection, RULES, type Rule } from '../rules'
import type { HeadCheck } from './check'

const QUESTION_OPTIONS = 'yes,no,abstain'
const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}(?:Z|\+00:00)$/

export const vote: HeadCheck = ({ vote, rule, roll }) => {
  const law = RULES.get(String(rule.code))
  if (!law) return ['unknownRule', String(rule.code)]
  const codes = vote.candidates.map(({ code }) => code)
  const options = vote.options.join()
  if (!['secret', 'open'].includes(vote.mode)) return ['mode', vote.mode]
  if (isElection(law)) {
    const areAll = codes.length && new Set(codes).size === codes.length && vote.candidates.every(({ name }) => name)
    if (!areAll || options !== codes.join()) return ['options', options]
    if (vote.seats < 1) return ['seats', vote.seats]
  } else {
    if (options !== QUESTION_OPTIONS || codes.length) return ['options', options]
    if (vote.seats !== 1) return ['seats', vote.seats]
  }
  const wrong = [vote.opened_at, vote.closed_at].find(time => !TIME.test(time) || Number.isNaN(Date.parse(time)))
  if (wrong !== undefined) return ['time', wrong]
  if (vote.opened_at > vote.closed_at) return ['time', `${vote.opened_at} – ${vote.closed_at}`]
  const { electorates } = rule
  if (!Array.isArray(electorates) || !electorates.includes(roll.kind)) return ['electorate', roll.kind]
  return undefined
}

export const question: HeadCheck = ({ vote: { question } }) =>
  hashOf({ text: question.text, title: question.title }) === question.sha256 ? undefined : ['questionHash']

const LISTS = ['electorates', 'demand', 'valid_if', 'passes_if'] as const
const PLAIN = [
  'set',
  'subject',
  'effective_from',
  'notice_days',
  'roll_days',
  'objection_days',
  'ruling_days',
  'publication_days',
  'proxies',
] as const satisfies (keyof Rule)[]

export const rule: HeadCheck = ({ rule, rule_hash }) => {
  if (hashOf(rule) !== rule_hash) return ['ruleHash']
  const law = RULES.get(String(rule.code))
  if (!law) return ['unknownRule', String(rule.code)]
  const other =
    PLAIN.find(name => rule[name] !== law[name]) ?? LISTS.find(name => written(rule[name]) !== law[name].join())
  return other && ['otherRule', other]
}

/** Write a list as the page of the rules does, with inequalities such as `2p > n`. */
function written(list: Json | undefined): string {
  if (!Array.isArray(list)) return '?'
  return list
    .map(each => (isObject(each) ? `${term(each.left)} ${String(each.op)} ${term(each.right)}` : String(each)))
    .join()
}

const term = (side: Json | undefined): string =>
  Array.isArray(side) && side.length === 2 ? `${side[0] === 1 ? '' : String(side[0])}${String(side[1])}` : '?'
