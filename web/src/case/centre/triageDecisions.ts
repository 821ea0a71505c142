import { shallowReactive, watch } from 'vue'
import { callerId, isLocked, signedOut, type Problem, isFinalRefusal } from '../../api/call'
import { postWithKey } from '../../api/client'
import { refreshAll } from '../../api/query'
import { url, type Body } from '../../api/routes'
import { uuid } from '../../lib/uuid'
import { loadLocal, localKeys, saveLocal } from '../../storage/store'
import { deleteSummaryDraft } from '../voice/hearing'

/** A kind of decision, named by the end of its API path. */
export type TriageStep = 'classification' | 'merge' | 'refusal' | 'question' | 'danger/dismissal'
export type StepBody<S extends TriageStep = TriageStep> = Body<`/cases/{case_id}/${S}`>

/** A decision about one case, stored on this device until the server responds. */
export interface Decision {
  /** Its Idempotency-Key. */
  key: string
  /** Groups the decisions of one key press, which are undone together. */
  together: string
  caseId: string
  /** The case's display number. */
  number: string
  /** The version of the case that the dispatcher saw. */
  version: number
  step: TriageStep
  body: StepBody
  /** By this device's clock. */
  madeAt: number
  /** True if the decision dispatches a danger. It is then sent at once, and cannot be undone. */
  isUrgent?: boolean
}

export type NewDecision = Pick<Decision, 'caseId' | 'number' | 'version' | 'step' | 'body' | 'isUrgent'>

/** Decisions are held back this long, so that a mistake can be undone. */
export const UNDO_MS = 5000
const RETRY_MS = 5000
const MAX_IN_FLIGHT = 4

/** Pending decisions by idempotency key, oldest first. */
export const pendingDecisions = shallowReactive(new Map<string, Decision>())
/** Each case's version after its decision, used to ignore stale lists. */
export const decidedVersions = shallowReactive(new Map<string, number>())
/** Each case's version when its danger was dismissed in this tab. An undo or a refusal removes the entry. */
export const dismissedVersions = shallowReactive(new Map<string, number>())
/** Decisions that the server has refused, by case, with its reason. */
export const refusals = shallowReactive(new Map<string, { decision: Decision; problem: Problem }>())

/** When the server accepted the merge or refusal of each report. */
const endedAt = shallowReactive(new Map<string, number>())
const endsCase = ({ step }: Decision): boolean => step === 'merge' || step === 'refusal'

/** Return whether this device has merged or refused a report since a list was loaded at `readAt`. */
export const hasEndedSince = (caseId: string, readAt: number): boolean =>
  (endedAt.get(caseId) ?? 0) > readAt ||
  [...pendingDecisions.values()].some(each => each.caseId === caseId && endsCase(each))

const keysInFlight = new Set<string>()
let writesInProgress = 0
let timer: ReturnType<typeof setTimeout> | undefined

/** The decisions that can still be undone, oldest first. */
export const undoable = shallowReactive(new Set<Decision>())
/** When to retry each decision that failed because the server was unreachable or the session had ended. */
export const retryTimes = shallowReactive(new Map<string, number>())

const dueAt = ({ key, madeAt, isUrgent }: Decision): number => retryTimes.get(key) ?? madeAt + (isUrgent ? 0 : UNDO_MS)
const pendingOf = (caseId: string): Decision[] => [...pendingDecisions.values()].filter(each => each.caseId === caseId)
export const isDismissal = ({ step }: NewDecision): boolean => step === 'danger/dismissal'
const storageKey = ({ key }: Decision): string => `decision ${callerId()} ${key}`

/** Queue a decision and save it on the device. Closing the tab asks for confirmation until it is saved. */
function store(decision: Decision): void {
  pendingDecisions.set(decision.key, decision)
  writesInProgress++
  void saveLocal(storageKey(decision), decision).finally(() => writesInProgress--)
}

/** Store decisions, and send each after its undo period. */
export function enqueueDecisions(decisions: readonly NewDecision[]): void {
  const together = uuid()
  // Otherwise, trying to undo the urgent decision would undo the previous one.
  if (decisions.some(each => each.isUrgent)) undoable.clear()
  for (const each of decisions) {
    const decision = { ...each, key: uuid(), together, madeAt: Date.now() }
    refusals.delete(each.caseId)
    if (isDismissal(each)) dismissedVersions.set(each.caseId, each.version)
    if (!each.isUrgent) undoable.add(decision)
    store(decision)
  }
  sendDueDecisions()
}

/** Cancel the last unsent group of decisions, and return its case ids. */
export function undo(): string[] {
  const last = [...undoable].pop()
  const group = [...undoable].filter(({ together }) => together === last!.together)
  group.forEach(cancel)
  return group.map(({ caseId }) => caseId)
}

/** Cancel the dismissal of a case's danger, if the server has not answered it yet. */
export const cancelDismissal = (caseId: string): void => pendingOf(caseId).filter(isDismissal).forEach(cancel)

/** Load and send the decisions that another tab or an earlier visit stored. */
export async function resumeDecisions(): Promise<void> {
  const stored = await Promise.all((await localKeys(`decision ${callerId()} `)).map(name => loadLocal<Decision>(name)))
  for (const each of stored.sort((a, b) => (a?.madeAt ?? 0) - (b?.madeAt ?? 0)))
    if (each && !pendingDecisions.has(each.key)) pendingDecisions.set(each.key, each)
  sendDueDecisions()
}

function dequeue(decision: Decision): void {
  pendingDecisions.delete(decision.key)
  undoable.delete(decision)
  retryTimes.delete(decision.key)
  void saveLocal(storageKey(decision), undefined)
}

/** Drop a decision that was undone or refused. If it dismissed a danger, that danger's alarm comes back. */
function cancel(decision: Decision): void {
  if (isDismissal(decision)) dismissedVersions.delete(decision.caseId)
  dequeue(decision)
}

/** Send the decisions that are due, or all of them `immediately`, and set the timer for the next. */
export function sendDueDecisions(immediately = false): void {
  clearTimeout(timer)
  if (signedOut.value || isLocked.value) return
  const now = Date.now()
  // The decisions about one case are sent in turn.
  const waiting = [...pendingDecisions.values()].filter(
    each => !keysInFlight.has(each.key) && pendingOf(each.caseId)[0] === each,
  )
  for (const each of waiting) {
    const maySendNow = each.isUrgent || keysInFlight.size < MAX_IN_FLIGHT
    if (immediately || (dueAt(each) <= now && maySendNow)) void deliver(each)
  }
  const later = waiting.map(dueAt).filter(at => at > now)
  if (later.length) timer = setTimeout(() => sendDueDecisions(), Math.min(...later) - now)
}

async function deliver(decision: Decision): Promise<void> {
  const { key, caseId, version, step, body } = decision
  keysInFlight.add(key)
  undoable.delete(decision)
  try {
    const receipt = await postWithKey(url(`/cases/{case_id}/${step}`, { case_id: caseId }), body, {
      key,
      headers: { 'If-Match': `"v${version}"` },
      keepalive: true,
    })
    if (isDismissal(decision)) {
      // A dismissal raises the case's version, so later decisions that are queued for the case need the new one.
      for (const each of pendingOf(caseId).filter(each => each !== decision && each.version === version))
        store(Object.assign(each, { version: receipt.version }))
      refreshAll()
    } else decidedVersions.set(caseId, receipt.version)
    if ('heard' in body) void deleteSummaryDraft(caseId)
    if (endsCase(decision)) endedAt.set(caseId, Date.now())
    dequeue(decision)
  } catch (problem) {
    if (isFinalRefusal(problem)) {
      refusals.set(caseId, { decision, problem })
      cancel(decision)
      refreshAll()
    } else if (pendingDecisions.has(key)) retryTimes.set(key, Date.now() + RETRY_MS)
  } finally {
    keysInFlight.delete(key)
  }
  sendDueDecisions()
}

function retryNow(): void {
  for (const key of retryTimes.keys()) retryTimes.set(key, 0)
  sendDueDecisions()
}

addEventListener('online', retryNow)
watch([signedOut, isLocked], retryNow)
// Without a network, only the stored copy outlives the tab.
addEventListener('beforeunload', event => writesInProgress > 0 && event.preventDefault())
// The page may be closing, so skip the undo period.
addEventListener('pagehide', () => sendDueDecisions(true))
document.addEventListener('visibilitychange', () => {
  if (document.visibilityState === 'hidden') sendDueDecisions(true)
})
