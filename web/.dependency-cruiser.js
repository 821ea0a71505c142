/** The folders of `src`, top layer first. A module may import from its own folder and from lower layers. */
const LAYERS = [
  'app',
  'pages',
  'desk|phone',
  'signin',
  'demo',
  'case',
  'elections',
  'care|decisions',
  'steps',
  'incident',
  'place',
  'danger|map|notifications|pickers|print',
  'forms',
  'district|media',
  'ui',
  'session',
  'outbox|router',
  'api',
  'time',
  'lib|storage|words',
]

const layerRules = LAYERS.map((layer, index) => ({
  name: 'layers',
  from: { path: `^src/(${layer})/` },
  to: { path: `^src/(${LAYERS.slice(0, index + 1).join('|')})/`, pathNot: '^src/$1/' },
}))

const rules = [
  ...layerRules,
  { name: 'folder-without-layer', from: {}, to: { path: '^src/', pathNot: `^src/(${LAYERS.join('|')})/` } },
  // Within a folder, a lazily loaded page may import the table that lists it.
  { name: 'cycle', from: {}, to: { circular: true, viaOnly: { dependencyTypesNot: ['dynamic-import', 'type-only'] } } },
]

export default {
  forbidden: rules.map(rule => ({ ...rule, severity: 'error' })),
  options: { includeOnly: '^src/', exclude: 'types\\.d\\.ts$', tsPreCompilationDeps: true },
}
