import { computed, inject, onScopeDispose, provide, proxyRefs, ref, shallowRef, watch, type InjectionKey } from 'vue'
import { refreshAll } from '../../api/query'
import type { Todo } from '../../api/types'
import { navigate, wideScreen } from '../../router/router'
import { STEP_TAKEN } from '../../steps/taken'
import { usePause } from '../../ui/pause'
import { findOwnPage, readPlace, rememberedLimit, writePlace, type ChosenChip, type Place } from './address'
import { provideTodoCount } from './count'
import { KINDS } from './kinds'
import { PAGE_SIZE, useList, type RowSource } from './list'
import { useTicks } from './ticks'

const NOTICE_MS = 8000
/** A step reaches the other services, and so the list, within this time. */
const STEP_LAG_MS = 15_000

/** A confirmation, which disappears after a few seconds. */
export interface Notice {
  text: string
  link?: { name: string; to: string } | undefined
}

const isNamed = (todo: Todo, id: string): boolean =>
  [todo.key, todo.subject_id, todo.case_id, todo.order_id].includes(id)

function createState(source?: RowSource) {
  const ownPath = location.pathname
  const chip = ref(readPlace().chip)
  const limit = ref(rememberedLimit() ?? PAGE_SIZE)
  const list = useList(chip, limit, source)
  provideTodoCount(() => (list.query.data.value && !source?.isLoading() ? list.totalOf('all') : undefined))

  /** The open row. It stays open when it leaves the list, so that no key or typed text hits another matter. */
  const current = shallowRef<Todo>()
  /** The open row's last known position. */
  let position = 0
  const indexOf = (key: string | undefined): number => list.rows.findIndex(row => row.key === key)
  const isCurrentGone = computed(() => !!current.value && indexOf(current.value.key) < 0)
  /** The open row's latest version, if its kind has changed and its pane has not been switched yet. */
  const changedRow = computed(() =>
    list.rows.find(row => row.key === current.value?.key && row.kind !== current.value.kind),
  )
  const ticks = useTicks(
    () => list.rows,
    () => current.value,
    source?.kind,
  )
  /** The rows that the user has finished. The list still has them until the server's next response. */
  const finishedKeys = new Set<string>()
  watch(list.query.data, () => finishedKeys.clear(), { flush: 'sync' })

  const notice = shallowRef<Notice>()
  watch(notice, (_new, _old, onCleanup) => {
    const timer = setTimeout(() => (notice.value = undefined), NOTICE_MS)
    onCleanup(() => clearTimeout(timer))
  })

  /** The user's latest step in the open pane. If the row then leaves the list, it counts as finished by the user. */
  const ownStep = shallowRef<{ key: string | undefined; message: string | undefined; at: number }>()
  const noteStep = (message?: string) => (ownStep.value = { key: current.value?.key, message, at: Date.now() })

  /** The matter that the address names, until the list has loaded. */
  let wanted: (Place & { isLink: boolean }) | undefined
  let shownHash = ''
  /** While it is set, only a row of the source opens by itself. */
  const isPaused = ref(false)
  /** Shortcuts pause briefly after the pane changes by itself, since a key press may be meant for its old content. */
  const { isPaused: areKeysPaused, pause: pauseKeys } = usePause()

  function remember(how: 'pushState' | 'replaceState' = 'replaceState'): void {
    if (location.pathname !== ownPath) return
    writePlace({ chip: chip.value, kind: current.value?.kind, id: current.value?.key ?? '' }, limit.value, how)
    shownHash = location.hash
  }

  function open(key: string | undefined, how?: 'pushState'): void {
    const index = indexOf(key)
    wanted = undefined
    ownStep.value = undefined
    areKeysPaused.value = false
    isPaused.value = false
    current.value = list.rows[index]
    position = Math.max(0, index)
    remember(how)
  }

  function pause(): void {
    open(undefined)
    isPaused.value = true
  }

  /** List the rows from the open one on, and then those above it. */
  const upcoming = (): Todo[] => [...list.rows.slice(position), ...list.rows.slice(0, position)]

  function move(direction: 1 | -1): void {
    const isNextInItsPlace = direction > 0 && (isCurrentGone.value || !current.value)
    const index = isNextInItsPlace ? position : position + direction
    if (index >= list.rows.length - 1 && list.hasMore) list.more()
    if (list.rows.length) open(list.rows[Math.min(Math.max(0, index), list.rows.length - 1)]!.key)
  }

  /** Note that rows are done, the open one by default, and open the next. */
  function finish(message?: string, keys = current.value ? [current.value.key] : [], link?: Notice['link']): void {
    keys.forEach(key => finishedKeys.add(key))
    keys.forEach(key => ticks.keys.delete(key))
    if (message) notice.value = { text: message, link }
    const candidates = [...list.rows.slice(position), ...list.rows.slice(0, position).reverse()]
    if (current.value && keys.includes(current.value.key)) {
      open(wideScreen.matches ? candidates.find(row => !finishedKeys.has(row.key))?.key : undefined)
      pauseKeys()
    }
    refreshAll()
  }

  function choose(name: ChosenChip): void {
    if (name === chip.value) return
    chip.value = name
    limit.value = PAGE_SIZE
    ticks.keys.clear()
    open(undefined, 'pushState')
    settle()
  }

  function openWanted(place: NonNullable<typeof wanted>): void {
    const row = list.rows.find(each => isNamed(each, place.id))
    if (row || !place.isLink) return open(row?.key)
    const hash = location.hash
    void findOwnPage(place).then(page => wanted === place && location.hash === hash && navigate(page, 'replaceState'))
  }

  const paneOf = ({ kind }: Todo) => (kind === source?.kind ? source : KINDS[kind].pane)

  /** Show the open row's new kind. Do nothing if that would replace a pane that has unsent input. */
  function switchPane({ hasInput }: { hasInput: boolean }): void {
    if (!changedRow.value) return
    const needsOtherPane = paneOf(current.value!) !== paneOf(changedRow.value)
    if (needsOtherPane && hasInput) return
    current.value = changedRow.value
    remember()
    // After the user's own step in the same pane, the next step can follow without a pause.
    if (needsOtherPane || !ownStep.value) pauseKeys()
  }

  /** Bring the open row up to date with the list, or open the one that is due. */
  function settle(): void {
    const index = indexOf(current.value?.key)
    if (index >= 0) {
      position = index
      if (!changedRow.value) current.value = list.rows[index]
    }
    if (current.value || !list.isSettled) return
    if (wanted) openWanted(wanted)
    if (current.value || wanted || !wideScreen.matches) return
    const waiting = list.rows.filter(row => !finishedKeys.has(row.key))
    const top = isPaused.value ? undefined : waiting[0]
    const own = source?.first(waiting)
    // The list scrolls to the open row, which must not take a danger out of sight.
    const wouldHideDanger = own && top?.danger && !own.danger && !source!.isPinned(own)
    const first = own && !wouldHideDanger ? own : top
    if (first) open(first.key)
  }

  function followAddress(): void {
    const place = readPlace()
    shownHash = location.hash
    chip.value = place.chip
    limit.value = Math.max(limit.value, rememberedLimit() ?? 0)
    current.value = undefined
    isPaused.value = false
    wanted = place.id ? { ...place, isLink: !rememberedLimit() } : undefined
  }

  function onNavigation(): void {
    if (location.pathname !== ownPath || location.hash === shownHash) return
    followAddress()
    settle()
  }

  followAddress()
  watch([() => list.rows, () => list.isSettled], settle)
  watch([isCurrentGone, ownStep], ([isGone, step]) => {
    if (isGone && step && step.key === current.value?.key && Date.now() - step.at < STEP_LAG_MS) finish(step.message)
  })
  watch(limit, () => wanted || remember())
  const events = ['popstate', 'hashchange']
  events.forEach(name => addEventListener(name, onNavigation))
  onScopeDispose(() => events.forEach(name => removeEventListener(name, onNavigation)))

  return proxyRefs({
    list,
    ticks,
    chip: computed({ get: () => chip.value, set: choose }),
    current,
    isCurrentGone,
    changedRow,
    switchPane,
    areKeysPaused,
    pauseKeys,
    notice,
    open,
    move,
    finish,
    noteStep,
    upcoming,
    isPaused,
    pause,
  })
}

export type InboxState = ReturnType<typeof createState>
const INBOX: InjectionKey<InboxState> = Symbol()

/** Create the state that the list and its panes share. */
export function provideInbox(source?: RowSource): InboxState {
  const state = createState(source)
  provide(INBOX, state)
  provide(STEP_TAKEN, state.noteStep)
  return state
}

/** Return the state of the list around a component. */
export const useInbox = (): InboxState => inject(INBOX)!
