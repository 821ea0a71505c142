import { bilingual } from '../../words/words'

const zh = {
  liftConfidentiality: '取消保密',
  markConfidential: '设为保密',
  checkAsk: '现场处理好了吗？',
  passes: '处理好了',
  fails: '没有处理好',
  needsPhoto: '请先拍一张现场照片。',
  needsWhyPass: '请写明为什么仍然通过。',
  passDespite: '请先核实上面补充的情况，确实处理好了再发送。',
  whatIsLeft: '还有什么问题？',
  noPosition: '没有取得您的位置。请打开定位再发送，或在上面写明原因。',
  notThere: '位置标错了，或不在现场？',
  whyAfar: '请说明为什么离标注的位置较远。',
  whyNoPosition: '手机没有定位，请写明您在哪里核查。',
  reallyMark: '从现在起，部门、社区和网格员只能看到区指导中心转写的内容。设为保密吗？',
  reallyLift: '部门、社区和网格员将能看到原文和照片。取消保密吗？',
}

const en: typeof zh = {
  liftConfidentiality: 'Lift confidentiality',
  markConfidential: 'Mark as confidential',
  checkAsk: 'Has it been done properly?',
  passes: 'Yes, done',
  fails: 'No, not done',
  needsPhoto: 'Take a photo on site first.',
  needsWhyPass: 'Write why it still passes.',
  passDespite: 'Look into what was added above before you pass the work.',
  whatIsLeft: 'What is still wrong?',
  noPosition: 'Your position is not known. Turn on location and send it again, or give a reason above.',
  notThere: 'Wrong place on the map, or not on site?',
  whyAfar: 'Say why you are far from the marked place.',
  whyNoPosition: 'Your phone gave no position. Say where you made the check.',
  reallyMark:
    'From now on, departments, the community and the grid worker will read only the guidance centre’s version. Mark it?',
  reallyLift:
    'Departments, the community and the grid worker will see the report and its photos. Lift confidentiality?',
}

/** The texts of the check and of the confidential mark, which load with their forms. */
export const t = bilingual(zh, en)
