<script setup lang="ts">
import { computed, inject, ref } from 'vue'
import type { GroupCount, Outlines, Overview } from '../../api/types'
import { drawn, placeForName, WIDTH, type Label } from '../../map/shapes'
import { wide, navigate } from '../../router/router'
import { inChinese } from '../../words/words'
import { casesNow, WITHOUT_CONTROLS } from './details'
import { textOf, useCounts } from './grids'
import { hideOverlaps } from './labels'
import { number, shortName } from './overview'
import { t } from './words'

/**
 * The district as a drawing of its own outlines: nothing is asked of anybody else. A tone says how much is open in a grid,
 * and a red number how much is late. The list beside it says the same to those who do not see or click it.
 */
const props = defineProps<{ overview: Overview; outlines: Outlines; named?: string[] }>()
/** A narrower grid has no room for a number that nobody has to act on. */
const LEAST_ROOM = 25
/** The size of characters on a wall and at a desk, in a drawing as wide as it is there. */
const CHARACTER = { wall: 37, desk: 22 }
const LATIN_IS_NARROWER = 0.52
const NAME_GAP = 6
/** In characters, with the padding of the red number. */
const LATE_HALF_HEIGHT = 0.7
const isFixed = inject(WITHOUT_CONTROLS, false)
/** Elsewhere only what is late has a number, and nothing a name. */
const hasRoom = !isFixed && wide.matches

const drawing = computed(() => drawn(props.outlines))
/** A district may have outlines of its communities alone. */
const isByGrid = computed(() => drawing.value.grids.length > 0)
const { countOf, toneOf } = useCounts(() => (isByGrid.value ? props.overview.grids : props.overview.communities))
const shapes = computed(() =>
  (isByGrid.value ? drawing.value.grids : drawing.value.communities)
    .map(shape => ({ shape, count: countOf(shape.code) }))
    // The edges of those that are drawn last are whole.
    .sort((one, other) => Math.sign(one.count.late) - Math.sign(other.count.late)),
)
const numbers = computed(() =>
  shapes.value.filter(({ shape, count }) => count.late || (hasRoom && count.open && shape.room > LEAST_ROOM)),
)
/** A text, so that names are placed again only when other grids are late. */
const lateCodes = computed(() => shapes.value.flatMap(({ shape, count }) => (count.late ? [shape.code] : [])).join())
/** A name makes room for other names and for what is late; at a desk it also avoids any number that may come. */
const names = computed(() => {
  const taken = isFixed ? [] : drawing.value.grids.map(({ at }) => at)
  const high = CHARACTER[isFixed ? 'wall' : 'desk']
  const late = new Set(lateCodes.value.split(','))
  const labels = drawing.value.grids
    .filter(({ code }) => late.has(code))
    .map(({ at }): Label => ({ at, half: [high, high * LATE_HALF_HEIGHT] }))
  const shown =
    isByGrid.value && wide.matches
      ? drawing.value.communities.filter(({ code }) => props.named?.includes(code) ?? true)
      : []
  return shown.map(shape => {
    const name = shortName(shape.code)
    const width = name.length * high * (inChinese() ? 1 : LATIN_IS_NARROWER)
    const half: Label['half'] = [width / 2, high / 2]
    const at = placeForName(shape, half, taken, labels)
    labels.push({ at, half: [half[0] + NAME_GAP, half[1] + NAME_GAP] })
    return { code: shape.code, name, at }
  })
})
const map = ref<HTMLElement>()
hideOverlaps(map, 'span.late', ['span.name', 'span.open'])
const sum = (name: 'open' | 'late') => number(shapes.value.reduce((all, { count }) => all + count[name], 0))

const placeOf = ({ at: [x, y] }: { at: readonly [number, number] }) => ({
  left: `${(100 * x) / WIDTH}%`,
  top: `${(100 * y) / drawing.value.height}%`,
})
function open(count: GroupCount) {
  if (isFixed || !count.open) return
  const due = count.late ? 'late' : undefined
  navigate(casesNow({ [isByGrid.value ? 'grid' : 'community']: count.group, due }))
}
</script>

<template>
  <div ref="map" class="district" :class="{ fixed: isFixed }" :style="{ '--shape': WIDTH / drawing.height }">
    <svg :viewBox="`0 0 ${WIDTH} ${drawing.height}`" role="img" :aria-label="t.mapOf(sum('open'), sum('late'))">
      <path v-for="{ shape, count } in shapes" :key="shape.code" :d="shape.path" :data-tone="toneOf(count)" :class="{ late: count.late }" @click="open(count)"><title>{{ textOf(count) }}</title></path>
      <path v-for="shape in isByGrid ? drawing.communities : []" :key="shape.code" :d="shape.path" class="border" />
    </svg>
    <div aria-hidden="true">
      <span v-for="each in names" :key="each.code" class="name" :style="placeOf(each)">{{ each.name }}</span>
      <span v-for="{ shape, count } in numbers" :key="shape.code" :class="count.late ? 'late' : 'open'" :style="placeOf(shape)">{{ count.late || count.open }}</span>
    </div>
  </div>
</template>

<style scoped>
.district {
  position: relative;
  width: min(100%, var(--most-high, 30rem) * var(--shape));
  margin: 0 auto;
}
svg {
  display: block;
  width: 100%;
  overflow: visible;
}
path {
  fill: var(--sunk);
  stroke: var(--paper);
  stroke-width: 2;
}
.district:not(.fixed) path {
  cursor: pointer;
}
path:hover {
  stroke: var(--ink);
}
[data-tone='1'] {
  fill: var(--map-1);
}
[data-tone='2'] {
  fill: var(--map-2);
}
[data-tone='3'] {
  fill: var(--map-3);
}
[data-tone='4'] {
  fill: var(--map-4);
}
path.late {
  stroke: var(--seal);
}
.border {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2.5;
  pointer-events: none;
}
span {
  position: absolute;
  color: var(--ink);
  font-size: var(--size-s);
  font-variant-numeric: tabular-nums;
  line-height: 1;
  white-space: nowrap;
  pointer-events: none;
  transform: translate(-50%, -50%);
}
.name {
  color: var(--ink-soft);
  text-shadow: 0 0 3px var(--paper), 0 0 3px var(--paper), 0 0 3px var(--paper);
}
.fixed .name {
  color: var(--ink);
  font-weight: 700;
}
span.late {
  padding: 0.1em 0.25em;
  border-radius: 1em;
  background: var(--seal-pale);
  color: var(--seal);
  font-weight: 700;
}
</style>
