import { expect, test } from 'vitest'
import { abbreviates } from '../src/ui/abbreviation'

test('a department is found by its everyday abbreviation alone', () => {
  const typed = ['住建', '住建局', '建住', '城建', '住', '住.']
  expect(typed.filter(each => abbreviates(each, '住房和城乡建设局'))).toEqual(['住建', '住建局'])
})
