import { bilingual } from '../../words/words'

const zh = {
  title: '党员报到',
  how: '自愿报到，随时可以结束。只有您本人、社区党委书记和您选择的单位党组织书记能看到。',
  offer: '我能做什么',
  reach: '怎么联系我，什么时间方便',
  home: '所在单位党组织',
  noHome: '不告知单位，或不在其中',
  certificate: '党员证号（可不填）',
  asVolunteer: '把服务时长记入我的志愿服务证明',
  send: '报到',
  another: '再报一项',
  states: { offered: '已报到，等社区接收', active: '社区已接收', ended: '已结束' } as Record<string, string>,
  end: '结束',
  minutes: (count: number): string => `${count}分钟`,
}

const en: typeof zh = {
  title: 'Offer help as a Party member',
  how: "It is voluntary, and you can end it at any time. Only you, your community's Party secretary and that of the organisation you choose can see it.",
  offer: 'What I can do',
  reach: 'How and when to ask me',
  home: 'My own organisation',
  noHome: 'Do not tell it, or none of these',
  certificate: 'Number of my certificate (optional)',
  asVolunteer: 'Put the hours on my certificate as a volunteer',
  send: 'Make the offer',
  another: 'Make another offer',
  states: { offered: 'Waiting for the community', active: 'Taken up', ended: 'Ended' },
  end: 'End it',
  minutes: count => `${count} min`,
}

export const t = bilingual(zh, en)
