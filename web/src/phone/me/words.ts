import { bilingual } from '../../words/words'

const zh = {
  elderModeHow: '字更大，步骤更少，可以朗读',
  language: '语言 Language',
  storage: '本机存储',
  storageSafe: '系统不会自动清理',
  storageAtRisk: '空间不足时可能被清理，没发出的内容请尽早发送',
  noOfflineStart: '这个浏览器没有网络时打不开本页；已存下的内容不会丢。',
  notificationsHow: '什么时候、用什么方式提醒您',
  ownDataHow: '系统保存了什么，谁看过',
  security: '密码和动态验证码',
  signOutWaits: (n: number): string => `还有${n}件没有发送。退出后它们留在手机里，等您再次登录。`,
  codeIsNeeded: '退出后，要凭查询码才能再看到您的上报。查询码记下了吗？',
  devices: '已登录的设备',
  thisDevice: '本机',
  unnamedDevice: '未命名的设备',
  lastUsed: (when: string): string => `上次使用：${when}`,
  signOutOf: (device: string): string => `退出登录：${device}`,
  signOutOthers: '退出其他所有设备',
}

const en: typeof zh = {
  elderModeHow: 'Larger text, fewer steps, read aloud',
  language: '语言 Language',
  storage: 'Storage on this device',
  storageSafe: 'Never cleared automatically',
  storageAtRisk: 'May be cleared when space runs out, so send what is waiting soon',
  noOfflineStart: 'This browser cannot open this page offline. What is saved stays safe.',
  notificationsHow: 'When and how to notify you',
  ownDataHow: 'What is stored, and who has seen it',
  security: 'Password and second factor',
  signOutWaits: n => `${n} not sent yet. They stay on this phone until you sign in again.`,
  codeIsNeeded: 'After signing out, you need your lookup code to see your reports. Have you noted it?',
  devices: 'Where you are signed in',
  thisDevice: 'This device',
  unnamedDevice: 'Unnamed device',
  lastUsed: when => `Last used ${when}`,
  signOutOf: device => `Sign out: ${device}`,
  signOutOthers: 'Sign out everywhere else',
}

export const t = bilingual(zh, en)
