<script setup lang="ts">
import type { GeoJsonObject } from 'geojson'
import L from 'leaflet'
import 'leaflet/dist/leaflet.css'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import type { PlaceView, Point } from '../api/types'
import { isOffered, places } from '../session/session'
import { nameOf, words } from '../words/words'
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
/** Labels would overlap when zoomed out further. */
const MIN_LABEL_ZOOM = 16
const MAX_ZOOM = 19
const MARK_PX = 40
/** The approximate size of a label, used to skip overlapping ones. */
const LABEL_DEGREES = { wide: 0.0014, high: 0.0002 }
/** What a map shows of a district that has neither outlines nor positions. */
const CHINA_BOUNDS: L.LatLngTuple[] = [
  [18, 73],
  [54, 136],
]

const mapElement = ref<HTMLElement>()
const error = ref('')
let map: L.Map | undefined
let centreOn: ((point: Point) => void) | undefined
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
watch(
  () => props.point && pairOf(props.point).join(),
  () => props.point && centreOn?.(props.point),
)

watch(
  () => JSON.stringify(props.marks),
  () => redrawMarks?.(),
)

function createMap(element: HTMLElement, { outlines, tiles, onMap, stored }: MapSource): L.Map {
  const toLatLng = (point: Point) => L.latLng(onMap(pairOf(point)).reverse() as [number, number])
  const leaflet = L.map(element, { maxZoom: MAX_ZOOM, zoomControl: false, attributionControl: !!tiles.credit })
  L.control.zoom({ zoomInTitle: words.closer, zoomOutTitle: words.farther }).addTo(leaflet)
  leaflet.attributionControl?.setPrefix(false).addAttribution(escapeHtml(tiles.credit))

  // The class `meant` highlights an area.
  const outlineLayer = L.geoJSON(outlines as GeoJsonObject, {
    coordsToLatLng: ([longitude, latitude]) => toLatLng(pointOf([longitude!, latitude!])),
    interactive: false,
    style: feature => ({
      className: `${feature!.properties.tier} ${feature!.properties.code === props.grid ? 'meant' : ''}`,
    }),
  })
  const selectedOutline = outlineLayer
    .getLayers()
    .find(each => String((each as L.Path).options.className).endsWith('meant')) as L.Polygon | undefined
  leaflet.on('zoomend', () => element.classList.toggle('far', leaflet.getZoom() < MIN_LABEL_ZOOM))
  if (props.chooses) leaflet.on('moveend', emitCentre)
  centreOn = point => void leaflet.setView(toLatLng(point), STREET_ZOOM)
  if (props.point) centreOn(props.point)
  else if (props.marks?.length)
    leaflet.fitBounds(L.latLngBounds(props.marks.map(each => toLatLng(each.point))), {
      maxZoom: STREET_ZOOM,
      padding: [MARK_PX, MARK_PX],
    })
  else leaflet.fitBounds(outlines.features.length ? (selectedOutline ?? outlineLayer).getBounds() : boundsOfPlaces())

  addTiles(leaflet, tiles, MAX_ZOOM)
  outlineLayer.addTo(leaflet)
  for (const each of props.reach?.around ?? [])
    L.circle(toLatLng(each), { radius: props.reach!.metres, className: 'meant', interactive: false }).addTo(leaflet)
  const labelledSpots: L.LatLng[] = []
  // Tiers are in reverse alphabetical order, so buildings are the last to get a label.
  for (const place of currentPlaces().sort((one, other) => other.tier.localeCompare(one.tier))) {
    if (place.longitude_deg == null || place.latitude_deg == null) continue
    const spot = toLatLng(place as Point)
    if (props.reach?.tooFar.includes(place.code))
      L.circleMarker(spot, { radius: 4, className: 'outside', interactive: false }).addTo(leaflet)
    const isBuilding = place.tier === 'building'
    const marker = L.circleMarker(spot, {
      radius: isBuilding ? 4 : 0,
      className: `spot ${place.tier}`,
      interactive: false,
    })
    const overlapsLabel = labelledSpots.some(
      other =>
        Math.abs(other.lat - spot.lat) < LABEL_DEGREES.high && Math.abs(other.lng - spot.lng) < LABEL_DEGREES.wide,
    )
    if (!overlapsLabel) {
      labelledSpots.push(spot)
      marker.bindTooltip(escapeHtml(nameOf(place)), {
        permanent: true,
        direction: isBuilding ? 'right' : 'center',
        className: 'place',
      })
    }
    marker.addTo(leaflet)
  }

  if (props.point && !props.chooses)
    L.marker(toLatLng(props.point), {
      icon: L.divIcon({ className: 'pin', iconSize: [32, 44], iconAnchor: [16, 44] }),
      interactive: false,
      keyboard: false,
    }).addTo(leaflet)
  const markLayer = L.layerGroup().addTo(leaflet)
  redrawMarks = drawMarks
  leaflet.on('zoomend', drawMarks)
  drawMarks()
  return leaflet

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

/** Leaflet treats strings as HTML. */
const escapeHtml = (text: string) => text.replace(/[&<>]/g, each => `&#${each.charCodeAt(0)};`)
</script>

<template>
  <p v-if="error" class="soft" role="status">{{ error }}</p>
  <div v-else class="frame">
    <div ref="mapElement" class="map far" role="group" :aria-label="chooses ? words.mapHow : words.onMap" />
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
