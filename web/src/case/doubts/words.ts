import { bilingual } from '../../words/words'

const zh = {
  photoReused: '部门提交的照片中，有一张在本案或别的案件里用过。请以实际情况为准，不要只看照片。',
  timeClaimed: (done: string, received: string): string =>
    `部门填报${done}已办完，但结果${received}才送到。区指导中心认可之前，按超期计算。`,
  ratedForYou: '这个评价是工作人员替您登记的。',
  mayCorrect: '如果不是您的意思，归档前可以修改。',
}

const en: typeof zh = {
  photoReused:
    'One of the department’s photos has been used before, in this case or another. Do not rely on the photos.',
  timeClaimed: (done, received) =>
    `The department says it was done ${done}, but the result arrived ${received}. It is overdue unless the guidance centre accepts that time.`,
  ratedForYou: 'A member of staff entered this rating for you. ',
  mayCorrect: 'If it is not what you think, you can change it until the case is archived.',
}

export const t = bilingual(zh, en)
