import L from 'leaflet'

/** Labels would overlap when zoomed out further. */
const MIN_LABEL_ZOOM = 16
/** The approximate size of a label, used to skip overlapping ones. */
const LABEL_DEGREES = { wide: 0.0014, high: 0.0002 }
/** How far beyond its edges the map is labelled, as a fraction of its size. */
const MARGIN = 0.2

export interface PlaceLabel {
  name: string
  tier: string
  position: L.LatLng
}

/** Leaflet treats strings as HTML. */
export const escapeHtml = (text: string) => text.replace(/[&<>]/g, each => `&#${each.charCodeAt(0)};`)

const overlaps = (one: L.LatLng, other: L.LatLng): boolean =>
  Math.abs(one.lat - other.lat) < LABEL_DEGREES.high && Math.abs(one.lng - other.lng) < LABEL_DEGREES.wide

/** Draw the places that are in view, after every move. Each label forces a layout, so a whole district takes seconds. */
export function addPlaceLabels(map: L.Map, places: PlaceLabel[]): void {
  const buildingsLast = [...places].sort((one, other) => other.tier.localeCompare(one.tier))
  const layer = L.layerGroup().addTo(map)
  function redraw(): void {
    layer.clearLayers()
    if (map.getZoom() < MIN_LABEL_ZOOM) return
    const bounds = map.getBounds().pad(MARGIN)
    const labelled: L.LatLng[] = []
    for (const { name, tier, position } of buildingsLast.filter(place => bounds.contains(place.position))) {
      const isBuilding = tier === 'building'
      const marker = L.circleMarker(position, {
        radius: isBuilding ? 4 : 0,
        className: `spot ${tier}`,
        interactive: false,
      })
      if (!labelled.some(other => overlaps(other, position))) {
        labelled.push(position)
        marker.bindTooltip(escapeHtml(name), {
          permanent: true,
          direction: isBuilding ? 'right' : 'center',
          className: 'place',
        })
      }
      marker.addTo(layer)
    }
  }
  map.on('moveend', redraw)
  redraw()
}
