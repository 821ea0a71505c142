<script setup lang="ts">
import L from 'leaflet'
import 'leaflet/dist/leaflet.css'
import { onMounted, onUnmounted, ref, watch } from 'vue'
import { words } from '../words/words'
import { middleOf } from './shapes'
import { readTiles, type Tiles } from './source'
import { addTiles } from './tiles'

type Pair = [number, number]
export interface NamedOutline {
  name: string
  kind: 'unmatched' | 'community' | 'grid'
  polygons: Pair[][][]
}

/** Outlines with their names, over the tiles of a map service if there is one. Of names that collide, the earlier shows. */
const props = defineProps<{ outlines: NamedOutline[]; label: string }>()
const MAX_ZOOM = 19
const CHARACTER_PX = 14

const mapElement = ref<HTMLElement>()
let map: L.Map | undefined
let tiles: Tiles | undefined

onMounted(async () => {
  tiles = await readTiles().catch(() => undefined)
  if (mapElement.value) map = createMap(mapElement.value, tiles)
})
watch(
  () => props.outlines,
  () => {
    if (!map || !mapElement.value) return
    const centre = map.getCenter()
    const zoom = map.getZoom()
    map.remove()
    map = createMap(mapElement.value, tiles).setView(centre, zoom, { animate: false })
  },
)
onUnmounted(() => map?.remove())

function createMap(element: HTMLElement, source: Tiles | undefined): L.Map {
  const toLatLng = (position: Pair) => L.latLng([...(source?.onMap(position) ?? position)].reverse() as Pair)
  const leaflet = L.map(element, { maxZoom: MAX_ZOOM, zoomSnap: 0.25, zoomControl: false, attributionControl: false })
  L.control.zoom({ zoomInTitle: words.closer, zoomOutTitle: words.farther }).addTo(leaflet)
  L.control.scale({ imperial: false }).addTo(leaflet)
  if (source?.tiles.credit)
    L.control.attribution({ prefix: false }).addAttribution(textElement(source.tiles.credit).innerHTML).addTo(leaflet)

  const areas = L.featureGroup(
    [...props.outlines].reverse().map(({ name, kind, polygons }) =>
      L.polygon(
        polygons.map(rings => rings.map(ring => ring.map(toLatLng))),
        { className: kind },
      ).bindTooltip(textElement(name), { sticky: true }),
    ),
  )
  leaflet.fitBounds(areas.getBounds(), { padding: [CHARACTER_PX, CHARACTER_PX] })
  if (source) addTiles(leaflet, source.tiles, MAX_ZOOM)
  areas.addTo(leaflet)

  const spots = props.outlines.map(each => ({ ...each, spot: toLatLng(middleOf(each.polygons).at) }))
  const names = L.layerGroup().addTo(leaflet)
  function showNames() {
    names.clearLayers()
    const occupiedBoxes: L.Bounds[] = []
    for (const { name, kind, spot } of spots) {
      const halfSize = L.point((name.length * CHARACTER_PX) / 2, CHARACTER_PX / 2 + 1)
      const box = L.bounds(leaflet.project(spot).subtract(halfSize), leaflet.project(spot).add(halfSize))
      if (occupiedBoxes.some(other => other.intersects(box))) continue
      occupiedBoxes.push(box)
      const icon = L.divIcon({ html: textElement(name), className: `name ${kind}`, iconSize: [0, 0] })
      L.marker(spot, { icon, interactive: false, keyboard: false }).addTo(names)
    }
  }
  showNames()
  return leaflet.on('zoomend', showNames)
}

/** Leaflet treats strings as HTML, so text is passed as an element. */
const textElement = (textContent: string) => Object.assign(document.createElement('span'), { textContent })
</script>

<template>
  <div ref="mapElement" class="map" role="group" :aria-label="label" />
</template>

<style scoped>
.map {
  height: min(32rem, 65vh);
  border-radius: var(--round);
  background: var(--ground);
  font: inherit;
  isolation: isolate;
}
.map :deep(path) {
  fill: var(--river);
  fill-opacity: 0.1;
  stroke: var(--edge);
  stroke-width: 1;
}
.map :deep(path.community) {
  stroke: var(--river);
  stroke-width: 2.5;
  pointer-events: stroke;
}
.map :deep(path.unmatched) {
  fill: var(--seal);
  stroke: var(--seal);
  stroke-dasharray: 6 4;
  stroke-width: 2;
}
.map :deep(.name span) {
  position: absolute;
  color: var(--ink);
  font-size: var(--size-s);
  white-space: nowrap;
  text-shadow:
    0 0 2px var(--paper),
    0 0 2px var(--paper),
    0 0 2px var(--paper);
  transform: translate(-50%, -50%);
}
.map :deep(.community span) {
  font-weight: 700;
}
.map :deep(.unmatched span) {
  color: var(--seal);
}
.map :deep(.leaflet-bar a) {
  width: var(--touch);
  height: var(--touch);
  background: var(--paper);
  color: var(--ink);
  line-height: var(--touch);
}
</style>
