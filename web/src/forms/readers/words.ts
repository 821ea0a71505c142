import { bilingual } from '../../words/words'

const zh = {
  readBy: (who: string): string => `谁能看到：${who}。`,
  readers: {
    department: '只有本单位的同事',
    centre: '只有区级工作人员',
    order: '区级工作人员和有关部门，不含上报人',
    staff: '本案的工作人员，不含上报人和部门',
    handlers: '本案的工作人员和承办单位，不含上报人',
    reporter: '上报人和办理此事的人',
    parties: '当事各方和办理此事的人',
    merged: '并入本案的上报人和办理此事的人',
    public: '所有人',
  },
}

const en: typeof zh = {
  readBy: who => `Who can read this: ${who}.`,
  readers: {
    department: 'only your colleagues',
    centre: 'only district staff',
    order: 'district staff and the departments concerned, not the reporter',
    staff: 'the case’s staff, not the reporter or departments',
    handlers: 'the case’s staff and departments, not the reporter',
    reporter: 'the reporter and those who handle the case',
    parties: 'every party and those who handle the case',
    merged: 'the reporters of merged cases and those who handle the case',
    public: 'anybody',
  },
}

export const t = bilingual(zh, en)
