import { shallowReactive, watch } from 'vue'
import { refreshAll } from '../../api/answers'
import { callerId, signedOut, type Problem, isFinal } from '../../api/call'
import { api } from '../../api/client'
import { url, type Body } from '../../api/routes'
import { uuid } from '../../lib/uuid'
import { loadLocal, localKeys, saveLocal } from '../../storage/store'

/** What can be decided about a report, as the last part of its address. */
export type Step = 'classification' | 'merge' | 'refusal' | 'question'
export type StepBody<S extends Step = Step> = Body<`/cases/{case_id}/${S}`>

/** One decision about one case. It is kept on this device until the system has answered. */
export interface Decision {
  /** Its Idempotency-Key. */
  key: string
  /** What was decided with one key press, and is undone with one. */
  together: string
  caseId: string
  number: string
  version: number
  step: Step
  body: StepBody
  /** By this device's clock. */
  madeAt: number
}

export type NewDecision = Pick<Decision, 'caseId' | 'number' | 'version' | 'step' | 'body'>

/** Nobody is told of a decision before this time has passed: a slip of the hand can be undone. */
export const UNDO_MS = 5000
const RETRY_MS = 5000
const MAX_IN_FLIGHT = 4

/** What has been decided here, and not been answered yet, oldest first. */
export const waiting = shallowReactive(new Map<string, Decision>())
/** The version of each case that a decision has led to: an older list is not believed. */
export const decidedVersions = shallowReactive(new Map<string, number>())
/** Decisions that the system has refused, by case, with its reason. */
export const refusals = shallowReactive(new Map<string, { decision: Decision; problem: Problem }>())

/** When the system accepted the merge or refusal of each report. */
const endedAt = shallowReactive(new Map<string, number>())
const endsCase = ({ step }: Decision): boolean => step === 'merge' || step === 'refusal'

/** Tell whether a report has been merged or refused here, which a list that was read at this time does not know. */
export const hasEndedSince = (caseId: string, readAt: number): boolean =>
  (endedAt.get(caseId) ?? 0) > readAt || [...waiting.values()].some(each => each.caseId === caseId && endsCase(each))

const keysInFlight = new Set<string>()
let timer: ReturnType<typeof setTimeout> | undefined

/** Those that the system did not answer: it cannot be reached, or does not know who asks. */
export const undeliveredKeys = shallowReactive(new Set<string>())

const storageKey = ({ key }: Decision): string => `decision ${callerId()} ${key}`

/** Keep decisions, and send them once they can no longer be undone. */
export function enqueueDecisions(made: readonly NewDecision[]): void {
  const together = uuid()
  for (const each of made) {
    const decision = { ...each, key: uuid(), together, madeAt: Date.now() }
    refusals.delete(each.caseId)
    waiting.set(decision.key, decision)
    void saveLocal(storageKey(decision), decision)
  }
  scheduleSend(UNDO_MS)
}

/** Take the last decision back, if it has not been sent; return the cases that it was about. */
export function undo(): string[] {
  const last = [...waiting.values()].filter(({ key }) => !keysInFlight.has(key)).pop()
  if (!last) return []
  const taken = [...waiting.values()].filter(({ together, key }) => together === last.together && !keysInFlight.has(key))
  taken.forEach(dequeue)
  return taken.map(({ caseId }) => caseId)
}

/** Go on with what another page, or an earlier one, has left behind. */
export async function resume(): Promise<void> {
  const kept = await Promise.all((await localKeys(`decision ${callerId()} `)).map(name => loadLocal<Decision>(name)))
  for (const each of kept.sort((a, b) => (a?.madeAt ?? 0) - (b?.madeAt ?? 0))) if (each) waiting.set(each.key, each)
  send()
}

function dequeue(decision: Decision): void {
  waiting.delete(decision.key)
  undeliveredKeys.delete(decision.key)
  void saveLocal(storageKey(decision), undefined)
}

function scheduleSend(inMs: number): void {
  clearTimeout(timer)
  if (waiting.size) timer = setTimeout(send, inMs)
}

/** Send what is due; `now` does not wait for those that could still be undone. */
export function send(now = false): void {
  if (signedOut.value) return
  const due = [...waiting.values()].filter(
    each => !keysInFlight.has(each.key) && (now || Date.now() - each.madeAt >= UNDO_MS),
  )
  for (const each of due.slice(0, MAX_IN_FLIGHT - keysInFlight.size)) void deliver(each)
  const next = [...waiting.values()].find(({ key }) => !keysInFlight.has(key))
  if (next) scheduleSend(undeliveredKeys.size ? RETRY_MS : Math.max(0, next.madeAt + UNDO_MS - Date.now()))
}

async function deliver(decision: Decision): Promise<void> {
  const { key, caseId, version, step, body } = decision
  keysInFlight.add(key)
  try {
    const receipt = await api.post(url(`/cases/{case_id}/${step}`, { case_id: caseId }), body, {
      key,
      headers: { 'If-Match': `"v${version}"` },
    })
    decidedVersions.set(caseId, receipt.version)
    if (endsCase(decision)) endedAt.set(caseId, Date.now())
    dequeue(decision)
  } catch (problem) {
    if (isFinal(problem)) {
      refusals.set(caseId, { decision, problem })
      dequeue(decision)
      refreshAll()
    } else undeliveredKeys.add(key)
  } finally {
    keysInFlight.delete(key)
  }
  if (undeliveredKeys.size) scheduleSend(RETRY_MS)
  else send()
}

addEventListener('online', () => send())
watch(signedOut, hasEnded => hasEnded || send())
// Whoever closes the page has decided.
document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && send(true))
