import { bilingual } from '../../words/words'

const zh = {
  lateBy: (late: string): string => `超期${late}`,
  dueIn: (left: string): string => `剩${left}`,
  both: (large: string, small: string): string => large + small,
  heldBy: (name: string): string => `${name}也打开了这一件`,
}

const en: typeof zh = {
  lateBy: late => `${late} overdue`,
  dueIn: left => `${left} left`,
  both: (large, small) => `${large} ${small}`,
  heldBy: name => `${name} also has this open`,
}

export const t = bilingual(zh, en)
