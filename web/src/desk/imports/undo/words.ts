import type { UndoCounts } from '../../../api/types'
import { bilingual } from '../../../words/words'

type Totals = Record<Exclude<keyof UndoCounts, 'kept'>, (count: number) => string>

const zh = {
  title: '最近的导入',
  how: '导入有误的，30天内可以撤销。请先撤销，再导入正确的文件。',
  none: '还没有导入过文件。',
  when: '时间',
  who: '导入人',
  what: '内容',
  undoing: '撤销',
  unknown: '系统管理员',
  persons: (added: number, changed: number) => `新登记${added}人，更改${changed}人`,
  units: (count: number) => `${count}套房屋及其产权人`,
  undo: '撤销…',
  undoRest: '查看保留的记录…',
  until: (day: string) => `${day}前可撤销`,
  earlier: '更早的导入',
  states: {
    queued: (who: string) => `${who}正在撤销…`,
    done: (who: string, when: string) => `${who}已于${when}撤销。`,
    failed: (who: string, when: string) => `${who}于${when}撤销未成功，登记未变。请再试一次，或联系系统管理员。`,
  },
  preview: (when: string) => `撤销${when}的导入`,
  will: '撤销后：',
  nothing: '现在没有可以撤销的内容。',
  totals: {
    removed: count => `删除新登记的${count}人`,
    restored: count => `${count}人的资料恢复原样`,
    units: count => `删除或恢复${count}套房屋的产权登记`,
    homes: count => `删除新建的${count}户`,
    buildings: count => `删除新建的${count}栋楼`,
    vacancies: count => `恢复${count}户的空置标记`,
  } as Totals,
  separator: '；',
  signOut: '被撤销的电话不能再登录，已有的登录随即失效。撤销人和撤销时间会留在记录中。',
  repeated: '之后的文件里原样重复的人也会删除。已经导入过正确文件的，撤销后请再导入一次。',
  later: '此后还有导入。要全部恢复原样，请从最近的一次开始撤销。',
  kept: (count: number) => `${count}条记录全部或部分保留`,
  keptHow:
    '导入后有人处理过这些记录，或在这些楼栋报过事。如有错误，居民请到“居民”页中逐条更正，楼栋请在“基础数据 → 其他操作 → 楼栋”中更正。',
  record: '记录',
  why: '保留原因',
  unlisted: (count: number) => `另有${count}条未列出。`,
  reasons: {
    edited: '导入后修改过',
    later_import: '之后的导入改过，请先撤销那一次',
    moved: '导入后搬家或迁出',
    signed_in: '已有人登录过',
    visited: '有走访或关怀记录',
    on_roll: '已列入投票名册',
    owns_property: '已登记为产权人',
    phone_confirmed: '新电话已经核实',
    conflict: '原来的户主、证件号或住址已不可用',
    in_use: '其他记录用到',
  } as Record<string, string>,
  parts: { phone: '电话', facts: '关怀需求等情况', details: '其他资料' } as Record<string, string>,
  withdrawn: (parts: string[]) => `仍会撤销导入的${parts.join('、')}`,
  confirm: '撤销这次导入',
  clash: (rows: number, when: string) =>
    `有${rows}行与${when}导入的记录不一致。如果那次导入有误，请先撤销，不必逐人更正；撤销后会自动重新检查这份文件。`,
  undoClash: '撤销那次导入…',
}

const counted = (count: number, one: string, many = `${one}s`) => `${count} ${count === 1 ? one : many}`

const en: typeof zh = {
  title: 'Recent imports',
  how: 'A wrong import can be undone for 30 days. Undo it first, then import the right file.',
  none: 'No file has been imported yet.',
  when: 'When',
  who: 'By',
  what: 'What',
  undoing: 'Undoing',
  unknown: 'The operator',
  persons: (added, changed) => `${counted(added, 'person', 'people')} added, ${changed} changed`,
  units: count => `${counted(count, 'unit')} with owners`,
  undo: 'Undo…',
  undoRest: 'See what was kept…',
  until: day => `until ${day}`,
  earlier: 'Earlier imports',
  states: {
    queued: who => `${who} is undoing it…`,
    done: (who, when) => `${who} undid it, ${when}.`,
    failed: (who, when) => `${who} could not undo it, ${when}. Nothing changed. Try again, or ask the operator.`,
  },
  preview: when => `Undo the import of ${when}`,
  will: 'After undoing:',
  nothing: 'Nothing can be undone at present.',
  totals: {
    removed: count => `${counted(count, 'new person', 'new people')} removed`,
    restored: count => `${counted(count, 'record')} put back`,
    units: count => `${counted(count, 'unit')} removed or given back to the earlier owners`,
    homes: count => `${counted(count, 'new home')} removed`,
    buildings: count => `${counted(count, 'new building')} removed`,
    vacancies: count => `${counted(count, 'flat')} marked as before, empty or not`,
  },
  separator: '; ',
  signOut: 'A phone that is taken back no longer signs in, and its sessions end. Your name and the time go on record.',
  repeated: 'People whom a later file repeated unchanged are removed too. Import that file again afterwards.',
  later: 'There are later imports. To put everything back, undo the newest first.',
  kept: count => `${counted(count, 'record stays', 'records stay')}, wholly or in part`,
  keptHow:
    'Since the import, somebody has acted on these records or reported a case at these buildings. Correct a wrong person on the page of residents, and a wrong building under Reference data → Other actions → Buildings.',
  record: 'Record',
  why: 'Why it stays',
  unlisted: count => `${count} more are not listed.`,
  reasons: {
    edited: 'Edited since',
    later_import: 'Changed by a later import; undo that one first',
    moved: 'Has moved or left since',
    signed_in: 'Somebody has signed in',
    visited: 'Has a visit or a care record',
    on_roll: 'On the roll of a vote',
    owns_property: 'On record as an owner',
    phone_confirmed: 'The new phone has been confirmed',
    conflict: 'The earlier place as head, identity number or home is no longer free',
    in_use: 'Other records refer to it',
  },
  parts: { phone: 'phone', facts: 'care needs and other facts', details: 'other details' },
  withdrawn: parts => `Still taken back: ${parts.join(', ')}`,
  confirm: 'Undo this import',
  clash: (rows, when) =>
    `${counted(rows, 'row contradicts', 'rows contradict')} the import of ${when}. If that import was wrong, undo it first instead of correcting each person. This file is then checked again.`,
  undoClash: 'Undo that import…',
}

export const t = bilingual(zh, en)

/** Return a phrase for each total that is not zero. */
export const describeTotals = (counts: UndoCounts): string[] =>
  (Object.keys(t.totals) as (keyof Totals)[]).flatMap(key => (counts[key] ? [t.totals[key](counts[key])] : []))
