import { bilingual } from '../../words/words'

const zh = {
  values: {
    accused_role: { dispatcher: '调度员', inspector: '督查员', hotline: '热线接线员', archivist: '档案员' },
    answer: { adopted: '采纳', partly: '部分采纳', no: '不采纳' },
    mode: { open: '记名', secret: '无记名' },
    roll_kind: { adults: '成年居民', households: '每户一票', owners: '业主' },
    channel: {
      app: '手机',
      web: '网页',
      counter: '窗口',
      hotline: '热线',
      phone: '电话',
      door: '上门',
      court: '人民法院',
      arbitration: '仲裁机构',
      discipline_inspection: '纪检监察机关',
      petition_office: '信访部门',
      hotline_12345: '12345热线',
      legal_aid: '法律援助',
    },
    contact: { phone: '电话', door: '上门', app: '消息', hotline: '热线转告', no_answer: '电话未接通' },
    reason: {
      in_court: '已进入诉讼',
      in_arbitration: '已进入仲裁',
      discipline: '属纪检监察',
      petition_under_way: '信访事项办理中',
      other_district: '不属本区',
      not_public: '不属公共管理事项',
      season: '季节',
      court: '诉讼',
      hearing: '听证',
      budget: '预算',
      third_party: '第三方',
    },
  } as Record<string, Record<string, string>>,
}

const en: typeof zh = {
  values: {
    accused_role: {
      dispatcher: 'Dispatchers',
      inspector: 'Inspectors',
      hotline: 'The hotline',
      archivist: 'Archivists',
    },
    answer: { adopted: 'Adopted', partly: 'Partly adopted', no: 'Not adopted' },
    mode: { open: 'Open', secret: 'Secret' },
    roll_kind: { adults: 'Adult residents', households: 'Households, one ballot each', owners: 'Owners' },
    channel: {
      app: 'App',
      web: 'Web page',
      counter: 'Counter',
      hotline: 'Hotline',
      phone: 'Phone',
      door: 'Visit',
      court: 'Court',
      arbitration: 'Arbitration',
      discipline_inspection: 'Discipline inspection',
      petition_office: 'Petition office',
      hotline_12345: 'Hotline 12345',
      legal_aid: 'Legal aid',
    },
    contact: {
      phone: 'By phone',
      door: 'In person',
      app: 'By message',
      hotline: 'Through the hotline',
      no_answer: 'Rang, no answer',
    },
    reason: {
      in_court: 'Already in court',
      in_arbitration: 'Already in arbitration',
      discipline: 'For discipline inspection',
      petition_under_way: 'Petition under way',
      other_district: 'Another district',
      not_public: 'Not a public matter',
      season: 'Season',
      court: 'Lawsuit',
      hearing: 'Hearing',
      budget: 'Budget',
      third_party: 'Third party',
    },
  },
}

/** The labels of the steps' choices. A case shows them without loading the words of every form. */
export const t = bilingual(zh, en)
