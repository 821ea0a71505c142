import { computed, onScopeDispose, shallowReactive, shallowRef, type ComputedRef, type ShallowRef } from 'vue'
import type { Reading } from '../../api/answers'
import { explain } from '../../api/attempt'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { Entered, Slips } from '../../api/types'
import { isFinal } from '../../outbox/delivery'
import { uuid } from '../../outbox/ids'
import type { Envelope } from './envelopes'
import { hashOf } from './scans'

/** What somebody has typed for one slip. */
export interface Line {
  number: number
  typed: string
  choice: string[]
  scan: File | undefined
  /** Set where two entries differ and this one decides. */
  resolves: boolean
  key: string
  /** `held` is the last one: it can be taken back. */
  state: 'held' | 'waiting' | 'sent' | 'refused'
  why: string
}

export interface Entering {
  /** The latest first. */
  lines: ShallowRef<Line[]>
  /** The numbers of the slips that the reader can enter now. */
  open: ComputedRef<number[]>
  /** The slips that two others have read differently, with what they have entered. */
  differing: ComputedRef<{ number: number; entries: Entered[] }[]>
  enter: (line: Pick<Line, 'number' | 'typed' | 'choice' | 'scan' | 'resolves'>) => void
  /** Return the last slip with what was typed for it, unless it has been sent. */
  takeBack: () => Line | undefined
}

const HELD_MS = 3000
const AGAIN_AFTER_MS = 3000

/**
 * Enter the slips of a vote: typing never waits for the system. What was not sent when the page closes is asked for again.
 * The named slips of an open vote are numbered by their position among `envelopes`.
 */
export function useEntering(voteId: string, slips: Reading<Slips>, envelopes?: readonly Envelope[]): Entering {
  const lines = shallowRef<Line[]>([])
  let timer = 0
  let isSending = false

  const typed = computed(
    () => new Set(lines.value.filter(({ state }) => state !== 'refused').map(({ number }) => number)),
  )
  const positions = new Map(envelopes?.map(({ id }, index) => [id, index + 1]))
  const known = computed(
    () => new Map(slips.answer.value?.items.map(each => [each.number ?? positions.get(each.entitlement_id!), each])),
  )
  const open = computed(() =>
    Array.from({ length: envelopes?.length ?? slips.answer.value?.handed_in ?? 0 }, (_, index) => index + 1).filter(
      number => {
        const slip = known.value.get(number)
        return !typed.value.has(number) && (!slip || (slip.stage === 'entered_once' && !slip.mine))
      },
    ),
  )
  const differing = computed(() =>
    [...known.value].flatMap(([number, { stage, mine, entries }]) =>
      number && stage === 'disputed' && !mine && !typed.value.has(number) ? [{ number, entries }] : [],
    ),
  )

  const schedule = (ms: number): void => {
    clearTimeout(timer)
    timer = setTimeout(release, ms)
  }

  function release(): void {
    for (const line of lines.value) if (line.state === 'held') line.state = 'waiting'
    void send()
  }

  async function send(): Promise<void> {
    if (isSending) return
    isSending = true
    const next = () => [...lines.value].reverse().find(({ state }) => state === 'waiting')
    try {
      do {
        for (let line = next(); line; line = next()) await deliver(line)
        await slips.refresh()
        // A slip may have been released during the refresh.
      } while (next())
    } catch {
      schedule(AGAIN_AFTER_MS)
    } finally {
      isSending = false
    }
  }

  async function deliver(line: Line): Promise<void> {
    const { number, choice, key, resolves, scan } = line
    const slip = envelopes ? { entitlement_id: envelopes[number - 1]!.id } : { number }
    try {
      await api.post(
        url(resolves ? '/votes/{vote_id}/slips/resolutions' : '/votes/{vote_id}/slips', { vote_id: voteId }),
        { key, body: { ...slip, choice, scan_sha256: scan ? await hashOf(scan) : '' } },
      )
      line.state = 'sent'
    } catch (error) {
      if (!isFinal(error)) throw error
      ;[line.state, line.why] = ['refused', explain(error)]
    }
  }

  const warn = (event: BeforeUnloadEvent): void => {
    if (lines.value.some(({ state }) => state === 'held' || state === 'waiting')) event.preventDefault()
  }
  addEventListener('beforeunload', warn)
  onScopeDispose(() => {
    removeEventListener('beforeunload', warn)
    clearTimeout(timer)
    release()
  })

  return {
    lines,
    open,
    differing,
    enter(line) {
      release()
      lines.value = [shallowReactive<Line>({ ...line, key: uuid(), state: 'held', why: '' }), ...lines.value]
      schedule(HELD_MS)
    },
    takeBack() {
      const [last, ...others] = lines.value
      if (last?.state !== 'held') return undefined
      lines.value = others
      return last
    },
  }
}
