/** Follows the session's lock, which the server enforces, and reports a person's activity. */
import { onScopeDispose, shallowRef, watch, type Ref } from 'vue'
import { callerId, isLocked } from '../../api/call'
import { api } from '../../api/client'
import { afterPageLoads } from '../../api/pageLoad'
import { refreshAll } from '../../api/query'
import type { DeskLock } from '../../api/types'
import { flushOutbox } from '../../outbox/outbox'
import { eraseCopies } from '../../session/erasure'
import { isLockDue, loadDeadline, saveDeadline } from '../../session/lockDeadline'
import type { Certainty } from '../../ui/danger/certainty'

const PATH = '/sessions/current/lock'
const INPUT_EVENTS = ['keydown', 'input', 'pointerdown', 'pointermove', 'wheel']
const CHECK_MS = 5000
const REPORT_MS = 20_000

/** Keep `isLocked` current. Return the number of waiting dangers (null if unknown) and their highest certainty. */
export function useIdleLock(): { dangers: Ref<number | null>; certainty: Ref<Certainty> } {
  const owner = callerId()
  const dangers = shallowRef<number | null>(0)
  const certainty = shallowRef<Certainty>('certain')
  let lastRequestId = 0
  let lastResponseId = 0
  let reportedAt = Date.now()

  async function follow(request: Promise<DeskLock>): Promise<void> {
    const requestId = ++lastRequestId
    const lock = await request.catch(() => null)
    if (requestId < lastResponseId || callerId() !== owner) return
    lastResponseId = requestId
    dangers.value = lock && lock.dangers
    certainty.value = lock?.only_possible ? 'possible' : 'certain'
    // Only the server unlocks.
    isLocked.value = lock ? lock.locks_in_s === 0 : isLocked.value || isLockDue(owner)
    if (!lock) return
    const { locks_in_s: leftS, idle_limit_s: idleS } = lock
    saveDeadline(owner, leftS === null ? null : { at: Date.now() + leftS * 1000, idleMs: idleS * 1000 })
  }

  const ask = () => void follow(api.get(PATH, { timeoutS: 10 }))

  function check(): void {
    if (isLocked.value || isLockDue(owner)) ask()
  }

  function reportActivity(): void {
    if (isLocked.value || Math.abs(Date.now() - reportedAt) < REPORT_MS) return
    reportedAt = Date.now()
    const deadline = loadDeadline(owner)
    if (deadline && !isLockDue(owner)) saveDeadline(owner, { ...deadline, at: Date.now() + deadline.idleMs })
    void follow(api.put(PATH))
  }

  watch(isLocked, hasLocked => {
    // Answers that are still on their way describe the state before.
    lastResponseId = ++lastRequestId
    ask()
    if (hasLocked) return void eraseCopies(owner)
    refreshAll()
    void flushOutbox()
  })

  if (isLocked.value) void eraseCopies(owner)
  // Opening a page counts as activity.
  void afterPageLoads().then(() => follow(api.put(PATH)))
  const timer = setInterval(check, CHECK_MS)
  document.addEventListener('visibilitychange', check)
  for (const name of INPUT_EVENTS) addEventListener(name, reportActivity, { capture: true, passive: true })
  onScopeDispose(() => {
    clearInterval(timer)
    document.removeEventListener('visibilitychange', check)
    for (const name of INPUT_EVENTS) removeEventListener(name, reportActivity, { capture: true })
  })
  return { dangers, certainty }
}
