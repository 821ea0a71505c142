<script setup lang="ts">
import type { GeoJsonObject } from 'geojson'
import L from 'leaflet'
import 'leaflet/dist/leaflet.css'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import type { PlaceView, Point } from '../api/types'
import { isOffered, places } from '../session/session'
import { nameOf, words } from '../words/words'
import { isWithin } from './shapes'
import { pairOf, pointOf, readSource, type MapSource, type Mark } from './source'
import { addTiles } from './tiles'

/** Circles around facilities, and the buildings outside of them. */
interface Reach {
  metres: number
  around: Point[]
  tooFar: string[]
}

/**
 * A map that can be moved: of the district's outlines and buildings, over the tiles of its map service if it has one. It
 * shows a point; or it `chooses` one, which is always the middle, so that a finger covers nothing and arrow keys do as well.
 * With `marks` it shows all of them. `known` are the places for a reader who is not signed in.
 */
const props = defineProps<{
  point?: Point | null | undefined
  grid?: string | null | undefined
  chooses?: boolean
  reach?: Reach
  marks?: Mark[]
  known?: PlaceView[]
}>()
const emit = defineEmits<{ moved: [point: Point, grid: string | null]; chosen: [code: string] }>()
const CLOSE = 17
/** Names of grids and buildings would lie upon each other on a map of more. */
const NAMED_FROM = 16
const MOST = 19
const MARK_PX = 40
/** How many degrees a name covers on a close map: of two that would lie upon each other, one is left out. */
const NAME = { wide: 0.0014, high: 0.0002 }
/** What a map shows of a district that has neither outlines nor positions. */
const CHINA: L.LatLngTuple[] = [
  [18, 73],
  [54, 136],
]

const frame = ref<HTMLElement>()
const fault = ref('')
let map: L.Map | undefined
let show: ((point: Point) => void) | undefined
let mark: (() => void) | undefined
const offered = () => (props.known ?? places.value).filter(isOffered)

onMounted(async () => {
  try {
    const source = await readSource()
    if (!source.tiles.tiles && !source.outlines.features.length) fault.value = words.noMap
    else if (frame.value) map = drawn(frame.value, source)
  } catch {
    fault.value = words.noMapNow
  }
})
onUnmounted(() => map?.remove())
// An answer that says the same again moves nothing.
watch(
  () => props.point && pairOf(props.point).join(),
  () => props.point && show?.(props.point),
)

watch(
  () => JSON.stringify(props.marks),
  () => mark?.(),
)

function drawn(element: HTMLElement, { outlines, tiles, onMap, stored }: MapSource): L.Map {
  const at = (point: Point) => L.latLng(onMap(pairOf(point)).reverse() as [number, number])
  const leaflet = L.map(element, { maxZoom: MOST, zoomControl: false, attributionControl: !!tiles.credit })
  L.control.zoom({ zoomInTitle: words.closer, zoomOutTitle: words.farther }).addTo(leaflet)
  leaflet.attributionControl?.setPrefix(false).addAttribution(escaped(tiles.credit))

  const outlined = L.geoJSON(outlines as GeoJsonObject, {
    coordsToLatLng: ([longitude, latitude]) => at(pointOf([longitude!, latitude!])),
    interactive: false,
    style: feature => ({
      className: `${feature!.properties.tier} ${feature!.properties.code === props.grid ? 'meant' : ''}`,
    }),
  })
  const meant = outlined.getLayers().find(each => String((each as L.Path).options.className).endsWith('meant')) as
    | L.Polygon
    | undefined
  leaflet.on('zoomend', () => element.classList.toggle('far', leaflet.getZoom() < NAMED_FROM))
  if (props.chooses) leaflet.on('moveend', tell)
  show = point => void leaflet.setView(at(point), CLOSE)
  if (props.point) show(props.point)
  else if (props.marks?.length)
    leaflet.fitBounds(L.latLngBounds(props.marks.map(each => at(each.point))), {
      maxZoom: CLOSE,
      padding: [MARK_PX, MARK_PX],
    })
  else leaflet.fitBounds(outlines.features.length ? (meant ?? outlined).getBounds() : boundsOfPlaces())

  addTiles(leaflet, tiles, MOST)
  outlined.addTo(leaflet)
  for (const each of props.reach?.around ?? [])
    L.circle(at(each), { radius: props.reach!.metres, className: 'meant', interactive: false }).addTo(leaflet)
  const named: L.LatLng[] = []
  for (const place of offered().sort((one, other) => other.tier.localeCompare(one.tier))) {
    if (place.longitude_deg == null || place.latitude_deg == null) continue
    const spot = at(place as Point)
    if (props.reach?.tooFar.includes(place.code))
      L.circleMarker(spot, { radius: 4, className: 'outside', interactive: false }).addTo(leaflet)
    const isBuilding = place.tier === 'building'
    const marker = L.circleMarker(spot, {
      radius: isBuilding ? 4 : 0,
      className: `spot ${place.tier}`,
      interactive: false,
    })
    if (
      !named.some(other => Math.abs(other.lat - spot.lat) < NAME.high && Math.abs(other.lng - spot.lng) < NAME.wide)
    ) {
      named.push(spot)
      marker.bindTooltip(escaped(nameOf(place)), {
        permanent: true,
        direction: isBuilding ? 'right' : 'center',
        className: 'place',
      })
    }
    marker.addTo(leaflet)
  }

  if (props.point && !props.chooses)
    L.marker(at(props.point), {
      icon: L.divIcon({ className: 'pin', iconSize: [32, 44], iconAnchor: [16, 44] }),
      interactive: false,
      keyboard: false,
    }).addTo(leaflet)
  const marked = L.layerGroup().addTo(leaflet)
  mark = drawMarks
  leaflet.on('zoomend', drawMarks)
  drawMarks()
  return leaflet

  /** Marks that would lie upon each other become one, which comes apart when it is chosen. */
  function drawMarks() {
    marked.clearLayers()
    const groups: Mark[][] = []
    const pixel = (each: Mark) => leaflet.project(at(each.point))
    for (const each of props.marks ?? []) {
      const near = groups.find(([first]) => pixel(first!).distanceTo(pixel(each)) < MARK_PX * Math.SQRT2)
      if (near) near.push(each)
      else groups.push([each])
    }
    for (const group of groups) {
      const count = group.reduce((sum, each) => sum + each.count, 0)
      const icon = L.divIcon({ html: `${count}`, className: 'mark', iconSize: [MARK_PX, MARK_PX] })
      const choose = () =>
        group.length > 1 && leaflet.getZoom() < MOST
          ? leaflet.setView(at(group[0]!.point), leaflet.getZoom() + 2)
          : emit('chosen', group[0]!.code)
      L.marker(at(group[0]!.point), { icon, title: group.map(each => each.label).join('\n') })
        .on('click', choose)
        .on('keypress', ({ originalEvent }) => /^(Enter| )$/.test(originalEvent.key) && choose())
        .addTo(marked)
    }
  }

  function boundsOfPlaces() {
    const spots = offered().filter(each => each.longitude_deg != null)
    return L.latLngBounds(spots.length ? spots.map(each => at(each as Point)) : CHINA)
  }

  function tell() {
    const { lng, lat } = leaflet.getCenter()
    const here = stored([lng, lat])
    const within = outlines.features.find(
      ({ properties, geometry }) => properties.tier === 'grid' && isWithin(here, geometry.coordinates),
    )
    emit('moved', pointOf(here), within?.properties.code ?? null)
  }
}

/** Leaflet takes HTML. */
const escaped = (text: string) => text.replace(/[&<>]/g, each => `&#${each.charCodeAt(0)};`)
</script>

<template>
  <p v-if="fault" class="soft" role="status">{{ fault }}</p>
  <div v-else class="frame">
    <div ref="frame" class="map far" role="group" :aria-label="chooses ? words.mapHow : words.onMap" />
    <i v-if="chooses" class="pin" aria-hidden="true" />
  </div>
</template>

<style scoped>
.frame {
  position: relative;
  /* Leaflet's layers stay below whatever lies over the map. */
  isolation: isolate;
}
.map {
  height: min(24rem, 50vh);
  border-radius: var(--round);
  background: var(--ground);
  font: inherit;
}
.frame > .pin {
  position: absolute;
  top: 50%;
  left: 50%;
  z-index: 1000;
  margin: -44px 0 0 -16px;
  pointer-events: none;
}
.frame :deep(.pin) {
  width: 32px;
  height: 44px;
  background: var(--seal);
  clip-path: path('M16 44C13 34 0 28 0 16A16 16 0 1 1 32 16C32 28 19 34 16 44ZM16 22A6 6 0 1 0 16 10A6 6 0 1 0 16 22Z');
}
.map :deep(.mark) {
  display: grid;
  border: 2px solid var(--paper);
  border-radius: 50%;
  background: var(--river);
  color: var(--paper);
  font-weight: 700;
  place-items: center;
}
.map :deep(path) {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1;
}
.map :deep(.community) {
  stroke-width: 2;
}
.map :deep(.meant) {
  fill: var(--river);
  fill-opacity: 0.12;
}
.map :deep(.spot) {
  stroke: none;
}
.map :deep(.building) {
  fill: var(--ink-soft);
}
.map :deep(.outside) {
  fill: var(--seal);
  fill-opacity: 1;
  stroke: none;
}
.map :deep(.place) {
  padding: 0 4px;
  border: 0;
  background: none;
  box-shadow: none;
  color: var(--ink-soft);
  font-size: var(--size-s);
  text-shadow: 0 0 2px var(--paper), 0 0 2px var(--paper), 0 0 2px var(--paper);
}
.map :deep(.place)::before {
  display: none;
}
.far :deep(.place),
.far :deep(.building) {
  display: none;
}
.map :deep(.leaflet-bar a) {
  width: var(--touch);
  height: var(--touch);
  background: var(--paper);
  color: var(--ink);
  line-height: var(--touch);
}
.map :deep(.leaflet-control-attribution) {
  background: var(--paper);
  color: var(--ink-soft);
}
:root[data-theme='dark'] .map :deep(.leaflet-tile-pane) {
  filter: invert(1) hue-rotate(180deg) brightness(0.9);
}
</style>
