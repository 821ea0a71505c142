import { bilingual } from '../../words/words'

const zh = {
  update: '发布进展',
  end: '结束事件',
  correct: '更正处置结果',
  text: '告诉居民的话',
  textHint: '所有人都能看到，请不要写个人信息。时间请填在下一栏。',
  estimate: '预计恢复时间',
  estimateHint: '还不确定可以不填。时间有变会通知居民；工单的办理时限不变。',
  result: '处置结果',
  resultHint: '所有人都能看到。结束后会逐户询问是否恢复，没恢复的单独派单。',
  textStays: (text: string) => `只改时间的，沿用上一条：“${text}”`,
  rollCallLeft: (unreached: number, inNeed: number) =>
    `重点人员还有${unreached}人未确认平安，另有${inNeed}人需要帮助。事件结束后，排查仍要继续。`,
  noRollCall: '还没有发起重点人员排查。',
  rollCallUnknown: '暂时读不到重点人员排查情况。',
  stillCutOff:
    '还有楼栋没恢复？请在处置结果里写明，结束后由调度员点“登记事件或计划检修”，为这些楼栋另行登记。结束的事件不能重开。',
  post: '发布',
  endAndAsk: '结束并逐户询问',
  completed: '工单已办结。请结束事件，逐户确认是否恢复。',
  endsLater: '主办单位办结工单后，可以结束事件。',
}

const en: typeof zh = {
  update: 'Post an update',
  end: 'End the incident',
  correct: 'Correct the result',
  text: 'What residents are told',
  textHint: 'Anybody can read it, so name no person. Put the time in the next field.',
  estimate: 'Expected to be over at',
  estimateHint: 'Leave it empty if unknown. Residents are told when it changes; the order’s limit stays.',
  result: 'The result',
  resultHint: 'Anybody can read it. Each household is then asked, and gets its own order if it is not fixed.',
  textStays: text => `If you change only the time, the last text stays: “${text}”`,
  rollCallLeft: (unreached, inNeed) =>
    `People with care needs: ${unreached} not reached, ${inNeed} in need of help. The roll call goes on after the end.`,
  noRollCall: 'No roll call of people with care needs has been started.',
  rollCallUnknown: 'The roll call is unavailable at the moment.',
  stillCutOff:
    'Is a building still cut off? Say so in the result; the dispatcher then enters a new incident for it. An ended incident cannot be reopened.',
  post: 'Post',
  endAndAsk: 'End and ask each household',
  completed: 'The order is completed. End the incident, so that each household is asked.',
  endsLater: 'The incident can be ended once its order is completed.',
}

/** The texts of an incident’s updates. */
export const t = bilingual(zh, en)
