import type { CaseView } from '../../api/types'
import type { View } from '../forms/form'

/** Return a case for its forms: a correction begins with the version that departments read now. */
export function withRedaction(view: CaseView): View {
  const { redaction } = view
  return redaction
    ? { ...view, given: { text: redaction.text, with_place: !!redaction.place, with_files: !!redaction.files?.length } }
    : view
}

const CLAUSE_END = /[，。；：！？,.;:!?\n]/
const ABOUT_REPORTER =
  /[我俺](?![区市局办处方们]|中心|单位)|本人|(?:举报|上报|反映|来电)人|(?:\d|租户|住户|业主|邻居).{0,24}(?:反映|举报|投诉)|先生|女士|\b(?:I|[Mm]y|me)\b/

/** Return the clauses of a redaction that seem to speak of its reporter, as pasted ones do. */
export const telltales = (text: string): string[] =>
  text
    .split(CLAUSE_END)
    .map(each => each.trim())
    .filter(each => ABOUT_REPORTER.test(each))
