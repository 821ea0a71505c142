import { computed, onScopeDispose, shallowReactive, shallowRef, type ComputedRef, type ShallowRef } from 'vue'
import { errorMessage } from '../../../api/action'
import type { Reading } from '../../../api/answers'
import { isFinal } from '../../../api/call'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { Entered, Slips, VoteView } from '../../../api/types'
import { uuid } from '../../../lib/uuid'
import type { Envelope } from './envelopes'
import { hashOf } from './scans'
import { unsentSlips, type UnsentSlip } from './unsent'

/** What somebody has typed for one slip. */
export interface Line {
  number: number
  typed: string
  choice: string[]
  /** The scan, or its hash once that is known. */
  scan: File | string | undefined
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
  /** Resolves once the slips that an earlier page left unsent are among the lines. */
  restored: Promise<void>
  enter: (line: Pick<Line, 'number' | 'typed' | 'choice' | 'scan' | 'resolves'>) => void
  /** Return the last slip with what was typed for it, unless it has been sent. */
  takeBack: () => Line | undefined
}

export const isUnsent = ({ state }: Line): boolean => state === 'held' || state === 'waiting'

const HELD_MS = 3000
const AGAIN_AFTER_MS = 3000

/**
 * Enter the slips of a vote: typing never waits for the system. What a closed page left unsent is sent now.
 * The named slips of an open vote are numbered by their position among `envelopes`.
 */
export function useEntering(vote: VoteView, slips: Reading<Slips>, envelopes?: readonly Envelope[]): Entering {
  const lines = shallowRef<Line[]>([])
  const unsent = unsentSlips(vote)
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

  async function bodyOf({ number, choice, scan = '' }: Line): Promise<UnsentSlip['body']> {
    const slip = envelopes ? { entitlement_id: envelopes[number - 1]!.id } : { number }
    return { ...slip, choice, scan_sha256: typeof scan === 'string' ? scan : await hashOf(scan) }
  }

  async function save(line: Line): Promise<void> {
    const body = await bodyOf(line)
    line.scan = body.scan_sha256
    // It may have been taken back or sent while its scan was read.
    if (lines.value.includes(line) && isUnsent(line))
      await unsent.save({ key: line.key, resolves: line.resolves, body })
  }

  async function restore(): Promise<void> {
    for (const { key, resolves, body } of await unsent.all()) {
      const number = body.number ?? positions.get(body.entitlement_id!)
      if (!number || lines.value.some(each => each.key === key)) continue
      const line = { key, resolves, number, choice: body.choice, scan: body.scan_sha256 }
      lines.value = [...lines.value, shallowReactive<Line>({ ...line, typed: '', state: 'waiting', why: '' })]
    }
    if (lines.value.some(({ state }) => state === 'waiting')) void send()
  }

  async function deliver(line: Line): Promise<void> {
    const { key, resolves } = line
    try {
      await api.post(
        url(resolves ? '/votes/{vote_id}/slips/resolutions' : '/votes/{vote_id}/slips', vote),
        await bodyOf(line),
        { key },
      )
      line.state = 'sent'
    } catch (error) {
      if (!isFinal(error)) throw error
      ;[line.state, line.why] = ['refused', errorMessage(error)]
    }
    void unsent.remove(key)
  }

  const warn = (event: BeforeUnloadEvent): void => {
    if (lines.value.some(isUnsent)) event.preventDefault()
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
    restored: restore(),
    enter(line) {
      release()
      lines.value = [shallowReactive<Line>({ ...line, key: uuid(), state: 'held', why: '' }), ...lines.value]
      // A scan that cannot be read now is read again when its line is sent.
      save(lines.value[0]!).catch(() => {})
      schedule(HELD_MS)
    },
    takeBack() {
      const [last, ...others] = lines.value
      if (last?.state !== 'held') return undefined
      lines.value = others
      void unsent.remove(last.key)
      return last
    },
  }
}
