import L from 'leaflet'
import type { MapView } from '../api/types'

/** Lay the tiles of the district's map service under a map that zooms up to `maxZoom`. */
export function addTiles(map: L.Map, { tiles, labels, subdomains = [], last_zoom }: MapView, maxZoom: number): void {
  // Keys that are bound to a domain need the origin, and OpenStreetMap's rules ask for it. The path stays private.
  const options = { maxZoom, maxNativeZoom: last_zoom, subdomains, referrerPolicy: 'origin' } as const
  for (const layer of [tiles, labels]) if (layer) L.tileLayer(layer, options).addTo(map)
}
