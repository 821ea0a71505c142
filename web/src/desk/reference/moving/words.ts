import { bilingual } from '../../../words/words'

const zh = {
  move: '调整所属网格',
  belongsTo: (building: string, grid: string): string => `“${building}”现在属于${grid}。`,
  community: '划入的社区',
  grid: '划入的网格',
  whatFollows: '从这一天起，楼里的居民、走访和守望等关怀事项、未结案件都随楼转入新网格，并通知新的网格员。',
  confirm: '确认调整',
  moved: (building: string, day: string, grid: string): string => `“${building}”自${day}起属于${grid}。`,
  planned: (day: string, grid: string): string => `${day}起划入${grid}`,
}

const en: typeof zh = {
  move: 'Move to another grid',
  belongsTo: (building, grid) => `“${building}” now belongs to ${grid}.`,
  community: 'New community',
  grid: 'New grid',
  whatFollows:
    'On that day its residents, their visits, watches and other care, and its open cases go along, and the new grid worker is told.',
  confirm: 'Move the building',
  moved: (building, day, grid) => `“${building}” belongs to ${grid} from ${day}.`,
  planned: (day, grid) => `moves to ${grid} on ${day}`,
}

/** The texts for moving a building. They load with the list of buildings. */
export const t = bilingual(zh, en)
