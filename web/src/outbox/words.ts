import { bilingual } from '../words/words'

const zh = {
  fileWaits: '未登记用户今天的上传量已到上限，这个文件没有发出，可以明天再试。上报本身不受影响。',
  fileLeftOut: '未登记用户今天的上传量已到上限，有一个文件没有发出。匿名上报本身不受影响。',
  filesGoToo: '它附带的视频等文件会一并删除。',
  forget: '从这部手机上删除',
  onThisPhone: '还在手机里',
  reallyDiscard: '删除后无法找回。确定删除吗？',
  reallyDiscardSent: '删除后无法找回。它也可能已经送达，联网后请再查看一下。确定删除吗？',
  repeated: '这件事您已经报过，正在办理。查看进展',
  sentAnonymously: (number: string): string => `匿名上报，编号${number}，不显示进展`,
}

const en: typeof zh = {
  fileWaits: "Today's upload limit for guests is reached. Your report goes without this file; try it again tomorrow.",
  fileLeftOut: "Today's upload limit for guests is reached. Your anonymous report goes without one of its files.",
  filesGoToo: 'Its videos and other files are deleted with it. ',
  forget: 'Remove from this phone',
  onThisPhone: 'Still on this phone',
  reallyDiscard: 'This cannot be undone. Delete it?',
  reallyDiscardSent: 'This cannot be undone. It may also have arrived already: check once you are online. Delete it?',
  repeated: 'You have reported this already. See its progress',
  sentAnonymously: number => `Anonymous, number ${number}; no progress is shown`,
}

/** The texts of the list of what is still on a phone. */
export const t = bilingual(zh, en)
