import { bilingual } from '../../words/words'

const zh = {
  title: '本区信息',
  how: '区名、标志和电话会出现在登录页、公开网站、消息和打印件上。',
  name: '区名',
  nameEn: '英文区名（可以不填）',
  code: '行政区划代码',
  codeHow: '6位数字，可在民政部网站查到。案件编号以它开头，归档签名也带有它。',
  notSixDigits: '行政区划代码是6位数字，请核对。',
  codeChanges: (old: string): string => `已有的案件编号和签名仍用${old}，照常有效；以后的用新代码。`,
  phones: '对外电话',
  label: '用途',
  usualLabel: '值班电话',
  number: '号码',
  addPhone: '添加电话',
  removePhone: (label: string): string => `删除${label}`,
  remove: '删除',
  emblem: '标志（可以不传）',
  emblemHow: 'PNG、JPEG 或 WebP 图片，最好是正方形。',
  chosenEmblem: '本区的标志',
  removeEmblem: '不用标志',
  noPicture: '这个文件不是能打开的图片，请选 PNG、JPEG 或 WebP 图片。',
  save: '保存',
  saved: '已保存。',
}

const en: typeof zh = {
  title: 'The district',
  how: 'The name, emblem and phone numbers appear on the sign-in page, the public site, messages and print-outs.',
  name: 'Name in Chinese',
  nameEn: 'Name in English (optional)',
  code: 'Administrative division code',
  codeHow: 'Six digits, listed by the Ministry of Civil Affairs. Case numbers begin with it, and signatures carry it.',
  notSixDigits: 'The code has six digits. Please check it.',
  codeChanges: old => `Existing case numbers and signatures keep ${old} and stay valid. New ones get the new code.`,
  phones: 'Public phone numbers',
  label: 'Purpose',
  usualLabel: 'Duty desk',
  number: 'Number',
  addPhone: 'Add a number',
  removePhone: label => `Remove ${label}`,
  remove: 'Remove',
  emblem: 'Emblem (optional)',
  emblemHow: 'A PNG, JPEG or WebP picture, square if possible.',
  chosenEmblem: "The district's emblem",
  removeEmblem: 'Use no emblem',
  noPicture: 'This file cannot be opened as a picture. Choose a PNG, JPEG or WebP picture.',
  save: 'Save',
  saved: 'Saved.',
}

/** The texts of the form that names the district. */
export const t = bilingual(zh, en)
