import { bilingual } from '../../words/words'

const zh = {
  community: '社区',
  building: '楼栋',
  doorway: '单元',
  household: '户',
  choosePlace: '请选择',
}

const en: typeof zh = {
  community: 'Community',
  building: 'Building',
  doorway: 'Doorway',
  household: 'Household',
  choosePlace: 'Choose',
}

export const t = bilingual(zh, en)
