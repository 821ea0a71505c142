import { bilingual } from '../../words/words'

const zh = {
  title: '网格',
  find: '网格、社区或人名',
  every: '全部社区',
  onlyVacant: '只看无人负责的',
  count: (n: number): string => `${n}个网格`,
  vacant: (n: number): string => `${n}个无人负责`,
  nothing: '没有符合条件的网格。',
  grid: '网格',
  inCharge: '负责人',
  standIn: '代管',
  nobody: '无人负责',
  future: (day: string): string => `${day}起`,
  until: (day: string): string => `至${day}`,
  period: (from: string, until: string): string => `${from}至${until}`,
  always: '长期',

  // Standing in
  arrange: '安排代管',
  arrangeFor: (grid: string): string => `安排代管：${grid}`,
  arrangeHow: '负责人不在时，由另一位网格员同时照看这个网格。到期自动结束，本人的网格不受影响。',
  who: '由谁代管',
  choose: '请选择',
  first: '第一天',
  last: '最后一天',
  save: '保存',
  end: '结束代管',
  reallyEnd: (name: string): string => `现在结束${name}的代管？`,
  arranged: (name: string, grid: string): string => `已安排${name}代管${grid}。`,
}

const en: typeof zh = {
  title: 'Grids',
  find: 'Grid, community or name',
  every: 'Every community',
  onlyVacant: 'Unstaffed grids only',
  count: n => (n === 1 ? '1 grid' : `${n} grids`),
  vacant: n => `${n} without anybody`,
  nothing: 'No grid matches.',
  grid: 'Grid',
  inCharge: 'In charge',
  standIn: 'Standing in',
  nobody: 'Nobody in charge',
  future: day => `from ${day}`,
  until: day => `until ${day}`,
  period: (from, until) => `${from} to ${until}`,
  always: 'no end date',

  arrange: 'Arrange cover',
  arrangeFor: grid => `Arrange cover: ${grid}`,
  arrangeHow:
    'While the grid worker is away, a colleague looks after this grid beside their own. It ends by itself on the last day.',
  who: 'Who stands in',
  choose: 'Choose',
  first: 'First day',
  last: 'Last day',
  save: 'Save',
  end: 'End cover',
  reallyEnd: name => `End the cover by ${name} now?`,
  arranged: (name, grid) => `${name} stands in for ${grid}.`,
}

/** The texts of the page of grids. */
export const t = bilingual(zh, en)
