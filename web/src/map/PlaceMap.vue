<script setup lang="ts">
import type { GeoJsonObject } from 'geojson'
import L from 'leaflet'
import 'leaflet/dist/leaflet.css'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import type { PlaceView, Point } from '../api/types'
import { isOffered, places } from '../session/session'
import { nameOf, words } from '../words/words'
import { addPlaceLabels, escapeHtml } from './placeLabels'
import { isWithin } from './shapes'
import { pairOf, pointOf, readMapSource, type MapSource, type Mark } from './source'
import { addTiles } from './tiles'

/** Circles with a radius of `metres` `around` facilities. `tooFar` has the codes of the buildings outside them. */
interface Reach {
  metres: number
  around: Point[]
  tooFar: string[]
}

/**
 * An interactive map of the district that shows a `point` or `marks`. With `chooses`, the user picks a point by moving
 * the map under a fixed pin. `known` supplies the places for visitors who are not signed in.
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
const STREET_ZOOM = 17
const MAX_ZOOM = 19
const MARK_PX = 40
/** What a map shows of a district that has neither outlines nor positions. */
const CHINA_BOUNDS: L.LatLngTuple[] = [
  [18, 73],
  [54, 136],
]

const mapElement = ref<HTMLElement>()
const error = ref('')
let map: L.Map | undefined
let followProps: (() => void) | undefined
let redrawMarks: (() => void) | undefined
const currentPlaces = () => (props.known ?? places.value).filter(isOffered)

onMounted(async () => {
  try {
    const source = await readMapSource()
    if (!source.tiles.tiles && !source.outlines.features.length) error.value = words.noMap
    else if (mapElement.value) map = createMap(mapElement.value, source)
  } catch {
    error.value = words.noMapNow
  }
})
onUnmounted(() => map?.remove())
// Compare by value, so that a refresh does not move the map.
watch([() => props.point && pairOf(props.point).join(), () => !props.chooses && props.grid], () => followProps?.())

watch(
  () => JSON.stringify(props.marks),
  () => redrawMarks?.(),
)

function createMap(element: HTMLElement, { outlines, tiles, onMap, stored }: MapSource): L.Map {
  const toLatLng = (point: Point) => L.latLng(onMap(pairOf(point)).reverse() as [number, number])
  const leaflet = L.map(element, { maxZoom: MAX_ZOOM, zoomControl: false, attributionControl: !!tiles.credit })
  L.control.zoom({ zoomInTitle: words.closer, zoomOutTitle: words.farther }).addTo(leaflet)
  leaflet.attributionControl?.setPrefix(false).addAttribution(escapeHtml(tiles.credit))

  const outlinesByCode = new Map<string | null | undefined, L.Polygon>()
  const outlineLayer = L.geoJSON(outlines as GeoJsonObject, {
    coordsToLatLng: ([longitude, latitude]) => toLatLng(pointOf([longitude!, latitude!])),
    interactive: false,
    style: feature => ({ className: feature!.properties.tier }),
    onEachFeature: (feature, layer) => outlinesByCode.set(feature.properties.code, layer as L.Polygon),
  })
  if (props.chooses) leaflet.on('moveend', emitCentre)
  fitView()

  addTiles(leaflet, tiles, MAX_ZOOM)
  outlineLayer.addTo(leaflet)
  for (const each of props.reach?.around ?? [])
    L.circle(toLatLng(each), { radius: props.reach!.metres, className: 'meant', interactive: false }).addTo(leaflet)
  const locatedPlaces = currentPlaces().filter(place => place.longitude_deg != null && place.latitude_deg != null)
  for (const place of locatedPlaces.filter(({ code }) => props.reach?.tooFar.includes(code)))
    L.circleMarker(toLatLng(place as Point), { radius: 4, className: 'outside', interactive: false }).addTo(leaflet)
  addPlaceLabels(
    leaflet,
    locatedPlaces.map(place => ({ name: nameOf(place), tier: place.tier, position: toLatLng(place as Point) })),
  )

  const pin = L.marker([0, 0], {
    icon: L.divIcon({ className: 'pin', iconSize: [32, 44], iconAnchor: [16, 44] }),
    interactive: false,
    keyboard: false,
  })
  highlightPlace()
  followProps = () => {
    if (props.point || !props.chooses) fitView()
    highlightPlace()
  }
  const markLayer = L.layerGroup().addTo(leaflet)
  redrawMarks = drawMarks
  leaflet.on('zoomend', drawMarks)
  drawMarks()
  return leaflet

  /** Show the point, or else the marks, the grid or the whole district. */
  function fitView() {
    if (props.point) return leaflet.setView(toLatLng(props.point), STREET_ZOOM, { animate: false })
    if (props.marks?.length) {
      const bounds = L.latLngBounds(props.marks.map(each => toLatLng(each.point)))
      return leaflet.fitBounds(bounds, { maxZoom: STREET_ZOOM, padding: [MARK_PX, MARK_PX] })
    }
    const area = outlinesByCode.get(props.grid) ?? outlineLayer
    return leaflet.fitBounds(outlines.features.length ? area.getBounds() : boundsOfPlaces(), { animate: false })
  }

  function highlightPlace() {
    for (const [code, outline] of outlinesByCode) outline.getElement()?.classList.toggle('meant', code === props.grid)
    if (props.point && !props.chooses) pin.setLatLng(toLatLng(props.point)).addTo(leaflet)
    else pin.remove()
  }

  /** Overlapping marks are clustered. Clicking a cluster zooms in. */
  function drawMarks() {
    markLayer.clearLayers()
    const groups: Mark[][] = []
    const pixel = (each: Mark) => leaflet.project(toLatLng(each.point))
    for (const each of props.marks ?? []) {
      const near = groups.find(([first]) => pixel(first!).distanceTo(pixel(each)) < MARK_PX * Math.SQRT2)
      if (near) near.push(each)
      else groups.push([each])
    }
    for (const group of groups) {
      const count = group.reduce((sum, each) => sum + each.count, 0)
      const icon = L.divIcon({ html: `${count}`, className: 'mark', iconSize: [MARK_PX, MARK_PX] })
      const choose = () =>
        group.length > 1 && leaflet.getZoom() < MAX_ZOOM
          ? leaflet.setView(toLatLng(group[0]!.point), leaflet.getZoom() + 2)
          : emit('chosen', group[0]!.code)
      L.marker(toLatLng(group[0]!.point), { icon, title: group.map(each => each.label).join('\n') })
        .on('click', choose)
        .on('keypress', ({ originalEvent }) => /^(Enter| )$/.test(originalEvent.key) && choose())
        .addTo(markLayer)
    }
  }

  function boundsOfPlaces() {
    const spots = currentPlaces().filter(each => each.longitude_deg != null)
    return L.latLngBounds(spots.length ? spots.map(each => toLatLng(each as Point)) : CHINA_BOUNDS)
  }

  function emitCentre() {
    const { lng, lat } = leaflet.getCenter()
    const here = stored([lng, lat])
    const gridOutline = outlines.features.find(
      ({ properties, geometry }) => properties.tier === 'grid' && isWithin(here, geometry.coordinates),
    )
    emit('moved', pointOf(here), gridOutline?.properties.code ?? null)
  }
}
</script>

<template>
  <p v-if="error" class="soft" role="status">{{ error }}</p>
  <div v-else class="frame">
    <div ref="mapElement" class="map" role="group" :aria-label="chooses ? words.mapHow : words.onMap" />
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
  text-shadow:
    0 0 2px var(--paper),
    0 0 2px var(--paper),
    0 0 2px var(--paper);
}
.map :deep(.place)::before {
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
