import { expect, test } from 'vitest'
import { checkFileType } from '../src/media/wrongFile/wrongFile'

const file = (head: string) =>
  new File([Uint8Array.from(head, each => each.charCodeAt(0))], 'a.jpg', { type: 'image/jpeg' })

test.each([
  ['', '空文件'],
  ['%PDF-1.4', 'PDF'],
  ['PK\x03\x04[Content_Types].xml', 'Word'],
  ['PK\x03\x04', '压缩包'],
  ['<!DOCTYPE html>', '网页'],
  ['RIFF\0\0\0\0AVI ', '录像格式'],
  ['\0\0\0\x1cftypM4A ', '录音'],
  ['II*\0', '图片格式'],
  ['some words', '不是照片'],
])('a file that begins with %j is refused with its name and the cause', async (head, cause) => {
  expect(await checkFileType(file(head), false)).toMatch(new RegExp(`a.jpg.*${cause}`))
})

test.each([
  '\xff\xd8\xff',
  '\x89PNG\r\n',
  'RIFF\n\0\0\0WEBP',
  '\0\0\0\x18ftypheic',
  '\0\0\0\x14ftypqt  ',
  '\x1aE\xdf\xa3\x9f\nwebm',
])('a photo or video that begins with %j is kept, although this device cannot show it', async head =>
  expect(await checkFileType(file(head), false)).toBe(''),
)

test('a PDF file is kept where documents are taken', async () => {
  expect(await checkFileType(file('%PDF-1.4'), true)).toBe('')
})
