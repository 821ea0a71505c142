<script setup lang="ts">
import { computed, inject, ref } from 'vue'
import type { GroupCount, Outlines, Overview } from '../../api/types'
import { projectDistrict, chooseLabelPosition, DRAWING_WIDTH, type Label } from '../../map/shapes'
import { wideScreen, navigate } from '../../router/router'
import { inChinese } from '../../words/words'
import { describeCounts, useCounts } from './grids'
import { hideOverlaps } from './labels'
import { currentCasesUrl, IS_WALL } from './links'
import { formatCount, shortName } from './overview'
import { t } from './words'

/**
 * An SVG map that needs no map provider. Shading shows open cases, and red numbers overdue ones.
 * `GridTable` is its accessible alternative. `named` limits which communities are labelled.
 */
const props = defineProps<{ overview: Overview; outlines: Outlines; named?: string[] }>()
/** Narrower grids show a number only for overdue cases. */
const MIN_WIDTH_FOR_COUNT = 25
/** In SVG units, at the map's usual width on each screen. */
const FONT_SIZE = { wall: 37, desk: 22 }
const LATIN_WIDTH_RATIO = 0.52
const NAME_GAP = 6
/** In em, including the red badge's padding. */
const LATE_HALF_HEIGHT = 0.7
const isWall = inject(IS_WALL, false)
/** The wall display and narrow screens show only overdue counts. */
const showsOpenCounts = !isWall && wideScreen.matches

const drawing = computed(() => projectDistrict(props.outlines))
/** A district may have outlines of its communities alone. */
const isByGrid = computed(() => drawing.value.grids.length > 0)
const { getCounts, getShade } = useCounts(() => (isByGrid.value ? props.overview.grids : props.overview.communities))
const shapes = computed(() =>
  (isByGrid.value ? drawing.value.grids : drawing.value.communities)
    .map(shape => ({ shape, count: getCounts(shape.code) }))
    // Draw overdue shapes last, so that nothing covers their red borders.
    .sort((a, b) => Math.sign(a.count.late) - Math.sign(b.count.late)),
)
const shapesWithCount = computed(() =>
  shapes.value.filter(
    ({ shape, count }) => count.late || (showsOpenCounts && count.open && shape.room > MIN_WIDTH_FOR_COUNT),
  ),
)
/** The codes of overdue shapes, joined so that labels are laid out again only when the set changes. */
const lateCodes = computed(() => shapes.value.flatMap(({ shape, count }) => (count.late ? [shape.code] : [])).join())
/** Community names, placed clear of each other, of overdue badges and, at a desk, of wherever a count may appear. */
const nameLabels = computed(() => {
  const countPositions = isWall ? [] : drawing.value.grids.map(({ at }) => at)
  const fontSize = FONT_SIZE[isWall ? 'wall' : 'desk']
  const late = new Set(lateCodes.value.split(','))
  const labels = drawing.value.grids
    .filter(({ code }) => late.has(code))
    .map(({ at }): Label => ({ at, half: [fontSize, fontSize * LATE_HALF_HEIGHT] }))
  const labelled =
    isByGrid.value && wideScreen.matches
      ? drawing.value.communities.filter(({ code }) => props.named?.includes(code) ?? true)
      : []
  return labelled.map(shape => {
    const name = shortName(shape.code)
    const width = name.length * fontSize * (inChinese() ? 1 : LATIN_WIDTH_RATIO)
    const half: Label['half'] = [width / 2, fontSize / 2]
    const at = chooseLabelPosition(shape, half, countPositions, labels)
    labels.push({ at, half: [half[0] + NAME_GAP, half[1] + NAME_GAP] })
    return { code: shape.code, name, at }
  })
})
const map = ref<HTMLElement>()
hideOverlaps(map, 'span.late', ['span.name', 'span.open'])
const formatTotal = (name: 'open' | 'late') =>
  formatCount(shapes.value.reduce((total, { count }) => total + count[name], 0))

const positionStyle = ({ at: [x, y] }: { at: readonly [number, number] }) => ({
  left: `${(100 * x) / DRAWING_WIDTH}%`,
  top: `${(100 * y) / drawing.value.height}%`,
})
function openCases(count: GroupCount) {
  if (isWall || !count.open) return
  const due = count.late ? 'late' : undefined
  navigate(currentCasesUrl({ [isByGrid.value ? 'grid' : 'community']: count.group, due }))
}
</script>

<template>
  <div ref="map" class="district" :class="{ fixed: isWall }" :style="{ '--shape': DRAWING_WIDTH / drawing.height }">
    <svg
      :viewBox="`0 0 ${DRAWING_WIDTH} ${drawing.height}`"
      role="img"
      :aria-label="t.mapOf(formatTotal('open'), formatTotal('late'))"
    >
      <path
        v-for="{ shape, count } in shapes"
        :key="shape.code"
        :d="shape.path"
        :data-tone="getShade(count)"
        :class="{ late: count.late }"
        @click="openCases(count)"
      >
        <title>{{ describeCounts(count) }}</title>
      </path>
      <path v-for="shape in isByGrid ? drawing.communities : []" :key="shape.code" :d="shape.path" class="border" />
    </svg>
    <div aria-hidden="true">
      <span v-for="label in nameLabels" :key="label.code" class="name" :style="positionStyle(label)">
        {{ label.name }}
      </span>
      <span
        v-for="{ shape, count } in shapesWithCount"
        :key="shape.code"
        :class="count.late ? 'late' : 'open'"
        :style="positionStyle(shape)"
      >
        {{ count.late || count.open }}
      </span>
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
  text-shadow:
    0 0 3px var(--paper),
    0 0 3px var(--paper),
    0 0 3px var(--paper);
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
