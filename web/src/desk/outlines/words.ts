import { bilingual } from '../../words/words'

const zh = {
  title: '导入边界',
  how: '向测绘单位（自然资源局）索取社区和网格的面图层，属性里写明社区名称和网格名称。请先导入社区和网格，再导入边界。',
  template: '下载模板',
  present: '下载现有边界',
  file: '边界文件',
  fileHow: 'Shapefile 的 zip 压缩包、KML、KMZ 或 GeoJSON，不超过5 MB。选好后先看地图，保存后才生效。',
  tooLarge: '文件超过5 MB。请压缩成 zip，只保留社区和网格图层，或分批导入。',
  reading: '正在读取文件…',
  source: '坐标来源',
  sources: { 'wgs-84': '测绘单位或卫星定位（CGCS2000、WGS-84）', 'gcj-02': '高德、腾讯等地图（GCJ-02）' },
  sourceHow: '选错会偏几百米。',
  meridian: '本区在哪里',
  meridianHow: '文件的坐标以米为单位，但没有注明投影带。请选择本区实际所在的位置；拿不准时，可以向测绘单位问中央经线。',
  choose: '请选择',
  choice: (where: string, meridian: number): string => `${where}（中央经线${meridian}°）`,
  near: (city: string): string => `${city}一带`,
  away: (city: string, direction: string, km: number): string => `${city}${direction}约${km}公里`,
  directions: ['以北', '东北', '以东', '东南', '以南', '西南', '以西', '西北'],
  found: (communities: number, grids: number): string =>
    `对应上${[communities && `${communities}个社区`, grids && `${grids}个网格`].filter(Boolean).join('、') || '0个网格'}`,
  lies: (where: string): string => `位置：${where}。`,
  zoom: '放大地图可以看到更多名称。',
  map: '边界预览',
  unmatched: (n: number): string => `${n}个图形没有对应上`,
  feature: (layer: string, n: string): string => `${layer}第${n}个图形`,
  whys: {
    unnamed: '没有写名称，请加上“社区名称”或“网格名称”属性',
    unknown: '不是已登记的社区或网格，请核对名称',
    ambiguous: '有几个地点都叫这个名称，请加上“社区名称”属性',
  },
  leave: '不导入这些图形，保存其余的',
  far: (name: string, km: number): string => `${name}距本区其他地点约${km}公里，不能保存。请核对文件的坐标和坐标系。`,
  allowFar: '我已核对，位置没有错（本区有飞地，或以前导入的位置有误）',
  missing: (n: number): string => `保存后还有${n}个网格没有边界`,
  onlyGrids: '社区的边界可有可无：按定位判断网格只用网格的边界。',
  save: '保存边界',
  saved: (n: number): string => (n ? `已保存${n}个边界，马上生效。` : '文件与现有边界相同，没有要改的。'),
}

const en: typeof zh = {
  title: 'Import outlines',
  how: 'Ask the survey bureau for polygon layers of communities and grids, with their names as attributes. Import the communities and grids themselves first.',
  template: 'Download a template',
  present: 'Download the current outlines',
  file: 'File of outlines',
  fileHow: 'A zipped shapefile, KML, KMZ or GeoJSON of at most 5 MB. You see a map before anything is saved.',
  tooLarge:
    'The file is larger than 5 MB. Zip it, keep only the layers of communities and grids, or import it in parts.',
  reading: 'Reading the file…',
  source: 'Source of the coordinates',
  sources: { 'wgs-84': 'A survey or satellites (CGCS2000, WGS-84)', 'gcj-02': 'Amap, Tencent or the like (GCJ-02)' },
  sourceHow: 'The wrong choice shifts everything by some hundred metres.',
  meridian: 'Where the district lies',
  meridianHow:
    'The file is in metres and does not name its zone. Choose where the district really lies; if in doubt, ask the survey bureau for the central meridian.',
  choose: 'Choose',
  choice: (where, meridian) => `${where} (central meridian ${meridian}°)`,
  near: city => `around ${city}`,
  away: (city, direction, km) => `about ${km} km ${direction} of ${city}`,
  directions: ['north', 'north-east', 'east', 'south-east', 'south', 'south-west', 'west', 'north-west'],
  found: (communities, grids) =>
    `Matched: ${[communities && `${communities} ${communities === 1 ? 'community' : 'communities'}`, grids && `${grids} ${grids === 1 ? 'grid' : 'grids'}`].filter(Boolean).join(' and ') || 'nothing'}`,
  lies: where => `Location: ${where}. `,
  zoom: 'Zoom in to see more names.',
  map: 'Preview of the outlines',
  unmatched: n => (n === 1 ? '1 feature is not matched' : `${n} features are not matched`),
  feature: (layer, n) => `${layer}feature ${n}`,
  whys: {
    unnamed: 'has no name; add that of its community or grid as an attribute',
    unknown: 'is no community or grid on record; check its name',
    ambiguous: 'is the name of several places; add that of its community as an attribute',
  },
  leave: 'Leave these out and save the rest',
  far: (name, km) =>
    `${name} lies about ${km} km from the district's other places, so the file cannot be saved. Check its coordinates and their system.`,
  allowFar: 'I have checked: the positions are right (the district has an exclave, or earlier positions were wrong)',
  missing: n => `Grids that will still have no outline: ${n}`,
  onlyGrids: 'Outlines of communities are optional: a position is placed by the outlines of grids alone.',
  save: 'Save the outlines',
  saved: n =>
    n
      ? `${n === 1 ? '1 outline is' : `${n} outlines are`} saved and in force.`
      : 'The file has the current outlines. Nothing changes.',
}

/** The texts of the page that imports outlines. */
export const t = bilingual(zh, en)
