/** Advice on what to do until help comes. The server recognises the kind of danger; the client does not. */
import type { CaseView } from '../api/types'
import { words } from '../words/words'
import { t } from './words'

export type DangerKinds = CaseView['danger_kinds']
type Advice = Partial<Record<NonNullable<DangerKinds>[number], string>>

/** Return one line of advice for each kind of danger, or the advice on gas and fire if the kinds are unknown. */
export function adviceFor(kinds: DangerKinds): string {
  const advice: Advice = { ...words.firstAdvice, ...t.advice }
  const lines = kinds ? kinds.flatMap(kind => advice[kind] ?? []) : Object.values(words.firstAdvice)
  return lines.join('\n')
}
