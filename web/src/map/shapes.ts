import type { Outline, Outlines } from '../api/types'

/** Longitude and latitude, or x and y on a drawing. */
type Pair = [number, number]
/** An outer ring, followed by its holes. */
type Polygon = Pair[][]

/** An outline on a drawing of a district. */
export interface Shape {
  code: string
  path: string
  /** A point inside the shape, where its count is drawn. */
  at: Pair
  /** The shape's width at that point. */
  room: number
  polygons: Polygon[]
}
export interface Drawing {
  /** Its height; all are equally wide. */
  height: number
  grids: Shape[]
  communities: Shape[]
}

export const DRAWING_WIDTH = 1000
/** The positions tried for a label, as fractions of a shape's width and height. */
const CANDIDATE_FRACTIONS = [
  0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45, 0.5, 0.55, 0.6, 0.65, 0.7, 0.75, 0.8, 0.85, 0.9,
]

const isCommunity = ({ properties }: Outline) => properties.tier === 'community'
const edgesOf = (ring: Pair[]) => ring.slice(1).map((to, n) => [ring[n]!, to] as const)

/** Return the x values, ascending, at which the horizontal line at `y` crosses a polygon's edges, holes included. */
const crossings = (polygon: Polygon, y: number): number[] =>
  polygon
    .flatMap(edgesOf)
    .flatMap(([from, to]) =>
      from[1] > y !== to[1] > y ? [from[0] + ((y - from[1]) / (to[1] - from[1])) * (to[0] - from[0])] : [],
    )
    .sort((one, other) => one - other)

/** Return whether a point lies within any of the polygons. */
export const isWithin = ([x, y]: Pair, polygons: Polygon[]): boolean =>
  polygons.some(polygon => crossings(polygon, y).filter(each => each < x).length % 2 === 1)

function boundingBox(polygons: Polygon[]) {
  const points = polygons.flat(2)
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)]
  return { minX: Math.min(...xs), maxX: Math.max(...xs), minY: Math.min(...ys), maxY: Math.max(...ys) }
}

/** Return a point inside a shape: the middle of its widest span at half its height. `room` is that span's width. */
export function middleOf(polygons: Polygon[]): { at: Pair; room: number } {
  const { minY, maxY } = boundingBox(polygons)
  const y = (minY + maxY) / 2
  const crossed = polygons.flatMap(polygon => crossings(polygon, y))
  const spans = crossed.filter((_, n) => n % 2 === 0).map((from, n) => ({ from, to: crossed[2 * n + 1]! }))
  const { from, to } = spans.reduce((one, other) => (other.to - other.from > one.to - one.from ? other : one), {
    from: 0,
    to: 0,
  })
  return { at: [(from + to) / 2, y] as Pair, room: to - from }
}

/** A text on a drawing: its middle, and half its width and height. */
export interface Label {
  at: Pair
  half: Pair
}

/** Choose a label position that avoids other labels and, where possible, the counts and the shape's edge. */
export function chooseLabelPosition({ polygons }: Shape, half: Pair, countPositions: Pair[], labels: Label[]): Pair {
  const { minX, maxX, minY, maxY } = boundingBox(polygons)
  const middle: Pair = [(minX + maxX) / 2, (minY + maxY) / 2]
  const [halfWidth, halfHeight] = half
  const nearbyCounts = countPositions.filter(
    ([x, y]) => x > minX - halfWidth && x < maxX + halfWidth && y > minY - halfHeight && y < maxY + halfHeight,
  )
  const coveredCounts = ([x, y]: Pair) =>
    nearbyCounts.filter(
      other => Math.abs(other[0] - x) < halfWidth + halfHeight && Math.abs(other[1] - y) < 2 * halfHeight,
    ).length
  const collides = ([x, y]: Pair) =>
    labels.some(
      ({ at, half: other }) =>
        Math.abs(at[0] - x) < halfWidth + other[0] && Math.abs(at[1] - y) < halfHeight + other[1],
    )
  const cornersOutside = ([x, y]: Pair) =>
    [-1, 0, 1]
      .flatMap(across => [-1, 1].map((down): Pair => [x + across * halfWidth, y + down * halfHeight]))
      .filter(corner => !isWithin(corner, polygons)).length
  const distanceFromMiddle = ([x, y]: Pair) => Math.hypot(x - middle[0], y - middle[1]) / (maxX - minX + maxY - minY)
  const candidates = CANDIDATE_FRACTIONS.flatMap(down =>
    CANDIDATE_FRACTIONS.map((along): Pair => [minX + along * (maxX - minX), minY + down * (maxY - minY)]),
  )
  const free = candidates.filter(point => !collides(point) && isWithin(point, polygons))
  const costs = (free.length ? free : candidates).map(point => ({
    point,
    cost: 2 * coveredCounts(point) + cornersOutside(point) + distanceFromMiddle(point),
  }))
  return costs.reduce((one, other) => (other.cost < one.cost ? other : one)).point
}

/** Project a district's outlines to SVG paths. At this scale the Earth can be treated as flat. */
export function projectDistrict({ features }: Outlines): Drawing {
  const { minX, maxX, minY, maxY } = boundingBox(features.flatMap(({ geometry }) => geometry.coordinates))
  const longitudeScale = Math.cos(((minY + maxY) / 2) * (Math.PI / 180))
  const scale = DRAWING_WIDTH / ((maxX - minX) * longitudeScale)
  const height = (maxY - minY) * scale
  const project = ([longitude, latitude]: Pair): Pair => [
    (longitude - minX) * longitudeScale * scale,
    (maxY - latitude) * scale,
  ]

  const shapeOf = (feature: Outline): Shape => {
    const polygons = feature.geometry.coordinates.map(polygon => polygon.map(ring => ring.map(project)))
    const path = polygons
      .flat()
      .map(ring => `M${ring.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}Z`)
      .join('')
    return { code: feature.properties.code, path, polygons, ...middleOf(polygons) }
  }
  return {
    height,
    grids: features.filter(each => !isCommunity(each)).map(shapeOf),
    communities: features.filter(isCommunity).map(shapeOf),
  }
}
