import { api } from '../api/client'
import type { MapView, Outlines, Point } from '../api/types'

/** Longitude and latitude. */
type Pair = [number, number]
type Convert = (position: Pair) => Pair

/** The map service's settings, with conversions for positions, which the system stores in WGS-84. */
export interface Tiles {
  tiles: MapView
  /** From WGS-84 to the tiles' coordinates. */
  onMap: Convert
  /** From the tiles' coordinates to WGS-84. */
  stored: Convert
}
/** The outlines and tile settings that a map needs. */
export interface MapSource extends Tiles {
  outlines: Outlines
}

/** A clickable marker with a count. */
export interface Mark {
  code: string
  point: Point
  count: number
  label: string
}

const identity: Convert = position => position

/** Throws: Unreachable. */
export async function readMapSource(): Promise<MapSource> {
  const [outlines, tiles] = await Promise.all([api.get('/reference/outlines'), readTiles()])
  return { outlines, ...tiles }
}

/** Read which tiles lie under maps. Throws: Unreachable. */
export async function readTiles(): Promise<Tiles> {
  const tiles = await api.get('/reference/map')
  if (!tiles.tiles || tiles.coordinates === 'wgs-84') return { tiles, onMap: identity, stored: identity }
  const { default: gcoord } = await import('gcoord')
  const { WGS84, GCJ02 } = gcoord
  return {
    tiles,
    onMap: position => gcoord.transform(position, WGS84, GCJ02),
    stored: position => gcoord.transform(position, GCJ02, WGS84),
  }
}

export const pointOf = ([longitude_deg, latitude_deg]: Pair): Point => ({ longitude_deg, latitude_deg })
export const pairOf = ({ longitude_deg, latitude_deg }: Point): Pair => [longitude_deg, latitude_deg]
