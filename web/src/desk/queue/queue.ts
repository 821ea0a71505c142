import { computed, nextTick, onMounted, ref, watch, type Ref } from 'vue'
import { useChoice } from '../../router/choice'
import { useKeys, type Key } from '../../ui/keys'
import { t } from './words'

/** One thing that waits: what it is, where, since when, until when. */
export interface Line {
  key: string
  title: string
  note: string
  due?: { text: string; isLate: boolean } | null
  /** What it waits for, where a list has several. */
  waits?: string
  /** Somebody's life may be in danger. */
  isDanger?: boolean | undefined
}

export interface Queue {
  chosen: Ref<string>
  /** What is selected for a step that is taken for many at once. */
  picked: Ref<string[]>
  /** What has just been done, for a moment. */
  notice: Ref<string>
  /** The step whose form is open. It closes with the thing that it is about. */
  step: Ref<string>
  choose: (key: string) => void
  pick: (key: string) => void
  /** Open what follows: the open one has been done. */
  advance: () => void
  /** Close what is open whenever the search or the filter changes, so that no button is left for something unlisted. */
  follow: (criteria: () => unknown) => void
}

const NOTICE_MS = 8000
const wide = matchMedia('(min-width: 60rem)')

/** Work through a list by keyboard. `J` and `K` move, `X` selects where `canPick`, and a page adds its own keys. */
export function useQueue(lines: () => Line[], further: Key[] = [], canPick = false): Queue {
  const { chosen, choose } = useChoice()
  const keys = computed(() => lines().map(({ key }) => key))
  const picked = ref<string[]>([])
  const notice = ref('')
  const step = ref('')
  watch(chosen, () => (step.value = ''), { flush: 'sync' })
  let timer: ReturnType<typeof setTimeout> | undefined
  watch(notice, text => {
    clearTimeout(timer)
    if (text) timer = setTimeout(() => (notice.value = ''), NOTICE_MS)
  })

  /** Moving through a list is no step that Back returns from. */
  function open(key: string | undefined): void {
    history.replaceState(null, '', `${location.pathname}${key ? `#${key}` : ''}`)
    chosen.value = key ?? ''
    void nextTick(() => document.querySelector('.queue [aria-current=true]')?.scrollIntoView({ block: 'nearest' }))
  }

  function move(by: number): void {
    const at = keys.value.indexOf(chosen.value)
    const to = at < 0 ? 0 : Math.min(Math.max(at + by, 0), keys.value.length - 1)
    if (keys.value[to]) open(keys.value[to])
  }

  function pick(key: string): void {
    picked.value = picked.value.includes(key) ? picked.value.filter(each => each !== key) : [...picked.value, key]
  }

  function advance(): void {
    const at = keys.value.indexOf(chosen.value)
    open(wide.matches ? (keys.value[at + 1] ?? keys.value[at - 1]) : '')
  }

  /** The list of before stays on the screen until the new one has come, and its first line may have opened again. */
  let isNarrowed = false
  function follow(criteria: () => unknown): void {
    watch(
      () => JSON.stringify(criteria()),
      () => {
        isNarrowed = true
        picked.value = []
        open(undefined)
      },
    )
  }

  const openFirst = (): void => void (wide.matches && !chosen.value && keys.value[0] && open(keys.value[0]))
  watch(keys, here => {
    picked.value = picked.value.filter(each => here.includes(each))
    if (isNarrowed && !here.includes(chosen.value)) open(undefined)
    openFirst()
  })
  onMounted(openFirst)
  useKeys([
    ...further,
    { keys: ['j', 'arrowdown'], name: () => t.next, does: () => move(1) },
    { keys: ['k', 'arrowup'], name: () => t.previous, does: () => move(-1) },
    ...(canPick ? [{ keys: ['x'], name: () => t.pickIt, does: () => chosen.value && pick(chosen.value) }] : []),
  ] as Key[])
  return { chosen, picked, notice, step, choose, pick, advance, follow }
}
