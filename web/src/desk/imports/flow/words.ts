import { bilingual } from '../../../words/words'

const zh = {
  unreadable: '文件打不开，可能已被修改或移走，请重新选择。',
  sheet: '工作表',
  chooseSheet: '请选择工作表',
  sheetHow: (count: number): string => `文件里有${count}张表，一次导入一张。导完可以在这里选下一张。`,
  unnamedSheet: (number: number): string => `第${number}张表`,
  columns: '各列怎样对应（导入后会记住）',
  unused: '（不用）',
  missing: (fields: string[]): string => `请在下面选出哪一列是“${fields.join('”和“')}”。`,
  working: '正在处理…',
  states: { queued: '正在排队', checking: '正在检查', writing: '正在导入' } as Record<string, string>,
  handled: (done: number, of: number): string => `共${of}行，已处理${done}行`,
  leave: '离开本页也会继续。',
  checkAgain: '确认并重新检查',
  tickAll: '全部勾选',
  more: (count: number): string => `另有${count}处没有列出。改好这些再选一次文件，就能看到。`,
  notes: { remark: '备注（不保存原文）', status: '人员状态（只检查，不保存）' } as Record<string, string>,
}

const en: typeof zh = {
  unreadable: 'The file cannot be opened. It may have been changed or moved: choose it again.',
  sheet: 'Sheet',
  chooseSheet: 'Choose a sheet',
  sheetHow: count => `The file has ${count} sheets. Import one, then choose the next here.`,
  unnamedSheet: number => `Table ${number}`,
  columns: 'Which column is which (remembered once you import)',
  unused: '(not used)',
  missing: fields => `Choose the column for “${fields.join('” and “')}” below.`,
  working: 'Working…',
  states: { queued: 'Waiting for its turn', checking: 'Checking', writing: 'Importing' },
  handled: (done, of) => `${done} of ${of} rows`,
  leave: 'This goes on if you leave the page.',
  checkAgain: 'Confirm and check again',
  tickAll: 'Tick all',
  more: count => `${count} more are not listed. Correct these and choose the file again to see them.`,
  notes: { remark: 'remark (its text is not stored)', status: 'status (checked, not stored)' },
}

/** The texts of the steps that all imports share. */
export const t = bilingual(zh, en)
