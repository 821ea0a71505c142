import type { CaseView } from '../api/types'
import { t } from './words'

const CLAUSE_END = /[，。；：！？,.;:!?\n]/
const ABOUT_REPORTER =
  /[我俺](?![区市局办处方们]|中心|单位)|本人|(?:举报|上报|反映|来电)人|(?:\d|租户|住户|业主|邻居).{0,24}(?:反映|举报|投诉)|先生|女士|\b(?:I|[Mm]y|me)\b/

/** Matches a reporter giving their name. It captures two characters: a third might belong to the next word. */
const OWN_NAME =
  /(?:我叫|我姓|姓名|联系人|(?:举报|投诉|反映|来电)人|(?:我是|本人)(?:[^，。,]{0,14}(?:的|住户|居民|业主))?)[：: ]?([\u4e00-\u9fff]{2})/g
const NOT_A_NAME = /^(?:住户|居民|业主|小区|社区|这|一|在|是)/
const FLAT_NUMBER = /\d{3,4}(?![\d元块年米])/g

type Report = { [Name in 'text' | 'address' | 'answer' | 'additions' | 'household']?: CaseView[Name] | undefined }

/** Return the names and flat numbers that a report gives as its reporter's own. */
function findIdentifiers({ text, address, answer, additions = [], household }: Report): string[] {
  const fullText = [text, answer, ...additions.map(addition => addition.text)].join('\n')
  const names = [...fullText.matchAll(OWN_NAME)].map(([, name]) => name!).filter(name => !NOT_A_NAME.test(name))
  const homes = [
    address,
    household,
    ...fullText.split(CLAUSE_END).filter(clause => /我住|我家|我是|本人|家住/.test(clause)),
  ]
  return [...names, ...(homes.join(' ').match(FLAT_NUMBER) ?? [])]
}

/** Return the clauses of a text that may identify the reporter: by reference, name or flat number. */
export function findIdentifyingClauses(text: string, report: Report = {}): string[] {
  const identifiers = findIdentifiers(report)
  const clauses = text.split(CLAUSE_END).map(clause => clause.trim())
  return clauses.filter(
    clause => ABOUT_REPORTER.test(clause) || identifiers.some(identifier => clause.includes(identifier)),
  )
}

/** Create a check that warns about text that may identify a reporter. Submitting the same clauses again passes. */
export function usePrivacyWarning(): (text: string, report: Report) => string {
  let lastWarning = ''
  return (text, report) => {
    const clauses = findIdentifyingClauses(text, report)
    const isNew = clauses.length > 0 && clauses.join() !== lastWarning
    lastWarning = clauses.join()
    return isNew ? t.telltale(clauses) : ''
  }
}
