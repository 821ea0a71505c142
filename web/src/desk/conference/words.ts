import { bilingual } from '../../words/words'

const zh = {
  title: '联席会议',
  waiting: '等待上会',
  items: (n: number): string => `${n}件`,
  none: '没有等待上会的案件。上报人第三次不满意时，案件会出现在这里。',
  why: '上报人三次不满意的案件，由会议决定由谁办理、何时办完，或不再办理。',
  convene: '召开会议',
  conveneHow: '等待上会的案件自动列入议程。',
  held: (day: string): string => `${day}召开`,
  decided: (done: number, all: number): string => `已决议${done}/${all}`,
  attendance: '登记到会',
  present: (present: number, members: number): string => `到会${present}/${members}`,
  noQuorum: '到会未过半数，不能决议',
  escalated: (when: string): string => `${when}提交`,
  adopt: '交部门办理',
  decline: '不再办理',
  adopted: (who: string, day: string): string => `${who}办理，${day}前办完`,
  declined: '不再办理',
  others: '其他决议',
  certify: '登记其他决议',
  seeCase: '查看案件',
  hide: '收起',
}

const en: typeof zh = {
  title: 'Joint conference',
  waiting: 'Waiting for a meeting',
  items: n => (n === 1 ? '1 case' : `${n} cases`),
  none: 'No case waits for a meeting. Cases come here when their reporter is dissatisfied for the third time.',
  why: 'The meeting decides who does the work and by when, or that nothing more is done.',
  convene: 'Convene a meeting',
  conveneHow: 'The waiting cases come on its agenda.',
  held: day => `Held on ${day}`,
  decided: (done, all) => `${done}/${all} decided`,
  attendance: 'Record attendance',
  present: (present, members) => `${present}/${members} present`,
  noQuorum: 'Half of the members or fewer are present: nothing can be decided',
  escalated: when => `Submitted ${when}`,
  adopt: 'Give it to a department',
  decline: 'End it',
  adopted: (who, day) => `${who}, by ${day}`,
  declined: 'Nothing more is done',
  others: 'Other resolutions',
  certify: 'Record another resolution',
  seeCase: 'Show the case',
  hide: 'Hide',
}

/** The texts of the joint conference. */
export const t = bilingual(zh, en)
