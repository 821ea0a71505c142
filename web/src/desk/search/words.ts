import { bilingual } from '../../words/words'

const zh = {
  find: '查找来电',
  findBy: '编号、12345工单号、内容或电话',
  findHow: '热线登记的事都在这里。保密件请按编号查找。在窗口或手机上反映的事，凭完整编号可以查进展。',
  digitsRepeat: '编号的后六位每天重复，找到的可能是别人的事。请向对方要完整编号。',
  notFound: '在热线登记的事里没有找到。请换个说法，或问对方的电话、编号；不能按姓名查，保密件只能按编号查。',
  withoutNumber: '在窗口或手机上反映过，又没有编号？',
  askCentre: '社区服务中心能查到本社区的事。请替对方打电话问一下，或把号码告诉对方。',
  community: '选择事发社区',
  noCalls: '还没有登记过来电。',
}

const en: typeof zh = {
  find: 'Find a call',
  findBy: 'Number, 12345 ticket, words or phone',
  findHow:
    'All that the hotline has taken. Find a confidential case by its number. A whole number also gives the progress of a report from a window or a phone.',
  digitsRepeat: 'The last six digits repeat every day, so this may be somebody else’s case. Ask for the whole number.',
  notFound:
    'Nothing found among the hotline’s calls. Try other words, or ask for their phone or the case’s number. Names are not searched, and a confidential case is found by its number only.',
  withoutNumber: 'Reported at a window or on a phone, and lost the number?',
  askCentre: 'A service centre finds the cases of its community. Ring it for the caller, or give them its number.',
  community: 'Choose the community',
  noCalls: 'No calls have been taken yet.',
}

/** The texts of the page that finds calls. The window does not load them. */
export const t = bilingual(zh, en)
