import { computed, nextTick, onMounted, ref, watch, type Ref } from 'vue'
import { useChoice } from '../../router/choice'
import type { Certainty } from '../../ui/danger/certainty'
import { useKeys, type Shortcut } from '../../ui/keys'
import { t } from './words'

export interface QueueRow {
  key: string
  title: string
  note: string
  due?: { text: string; isLate: boolean } | null
  /** A highlighted label, such as "unsigned". */
  status?: string
  /** Set for a danger to life. */
  certainty?: Certainty | undefined
}

export interface QueueState {
  selectedKey: Ref<string>
  /** The rows ticked for a bulk action. */
  checkedKeys: Ref<string[]>
  /** A confirmation that disappears after a few seconds. */
  notice: Ref<string>
  choose: (key: string) => void
  toggleChecked: (key: string) => void
  /** Select the next row, after the current one has been dealt with. */
  advance: () => void
  /** Clear the selection when the search or filter changes, so that nobody acts on an item that is no longer listed. */
  resetOnChange: (criteria: () => unknown) => void
}

const NOTICE_MS = 8000
const wideScreen = matchMedia('(min-width: 60rem)')

/** A queue's selection and shortcuts: `J` and `K` move, and `X` ticks a row if `canPick`. */
export function useQueue(rows: () => QueueRow[], { canPick = false } = {}): QueueState {
  const { chosen: selectedKey, choose } = useChoice()
  const keys = computed(() => rows().map(({ key }) => key))
  const checkedKeys = ref<string[]>([])
  const notice = ref('')
  let timer: ReturnType<typeof setTimeout> | undefined
  watch(notice, text => {
    clearTimeout(timer)
    if (text) timer = setTimeout(() => (notice.value = ''), NOTICE_MS)
  })

  /** Select a row and scroll to it. Unlike `choose`, this adds no history entry. */
  function select(key: string | undefined): void {
    history.replaceState(null, '', `${location.pathname}${key ? `#${key}` : ''}`)
    selectedKey.value = key ?? ''
    void nextTick(() => document.querySelector('.queue [aria-current=true]')?.scrollIntoView({ block: 'nearest' }))
  }

  function moveSelection(offset: number): void {
    const index = keys.value.indexOf(selectedKey.value)
    const nextIndex = index < 0 ? 0 : Math.min(Math.max(index + offset, 0), keys.value.length - 1)
    if (keys.value[nextIndex]) select(keys.value[nextIndex])
  }

  function toggleChecked(key: string): void {
    checkedKeys.value = checkedKeys.value.includes(key)
      ? checkedKeys.value.filter(each => each !== key)
      : [...checkedKeys.value, key]
  }

  function advance(): void {
    const index = keys.value.indexOf(selectedKey.value)
    select(wideScreen.matches ? (keys.value[index + 1] ?? keys.value[index - 1]) : '')
  }

  /** The old rows remain until the new ones load, so one of them may have been selected again meanwhile. */
  let hasFilterChanged = false
  function resetOnChange(criteria: () => unknown): void {
    watch(
      () => JSON.stringify(criteria()),
      () => {
        hasFilterChanged = true
        checkedKeys.value = []
        select(undefined)
      },
    )
  }

  function selectFirst(): void {
    if (wideScreen.matches && !selectedKey.value && keys.value[0]) select(keys.value[0])
  }
  watch(keys, listedKeys => {
    checkedKeys.value = checkedKeys.value.filter(each => listedKeys.includes(each))
    if (hasFilterChanged && !listedKeys.includes(selectedKey.value)) select(undefined)
    selectFirst()
  })
  onMounted(selectFirst)
  useKeys([
    { keys: ['j', 'arrowdown'], name: () => t.next, handler: () => moveSelection(1) },
    { keys: ['k', 'arrowup'], name: () => t.previous, handler: () => moveSelection(-1) },
    ...(canPick
      ? [{ keys: ['x'], name: () => t.pickIt, handler: () => selectedKey.value && toggleChecked(selectedKey.value) }]
      : []),
  ] as Shortcut[])
  return { selectedKey, checkedKeys, notice, choose, toggleChecked, advance, resetOnChange }
}
