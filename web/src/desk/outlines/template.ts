const square = (west: number, south: number, side: number) => [
  [west, south],
  [west + side, south],
  [west + side, south + side],
  [west, south + side],
  [west, south],
]
const feature = (properties: Record<string, string>, side: number) => ({
  type: 'Feature',
  properties,
  geometry: { type: 'Polygon', coordinates: [square(116, 40, side)] },
})

/** The address of a sample for the survey bureau: a community and one of its grids. */
export const TEMPLATE = `data:application/geo+json,${encodeURIComponent(
  JSON.stringify({
    type: 'FeatureCollection',
    features: [feature({ 社区名称: '示例社区' }, 0.5), feature({ 社区名称: '示例社区', 网格名称: '第一网格' }, 0.25)],
  }),
)}`
