import { bilingual } from '../../words/words'

const zh = {
  complaint: '投诉工作人员',
  how: '社区、网格员和被投诉的单位都看不到这件投诉，由区里核实后答复。',
  who: '投诉的是谁',
  local: '网格员、社区或部门的人员',
  roles: { dispatcher: '区指导中心调度员', inspector: '督查员', hotline: '热线接线员', archivist: '档案员' },
}

const en: typeof zh = {
  complaint: 'Complain about staff',
  how: 'Neither the community, the grid worker nor the accused body sees it. The district looks into it and answers.',
  who: 'Who is it about?',
  local: 'A grid worker, or staff of a community or department',
  roles: { dispatcher: 'A dispatcher', inspector: 'An inspector', hotline: 'The hotline', archivist: 'An archivist' },
}

/** The texts of a complaint about staff in a report form. */
export const t = bilingual(zh, en)
