// The client agrees with the server, the public site and the manual, and its two languages with each other.
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { PAGES } from '../src/app/otherPages'
import { FIRST_PAGES } from '../src/app/routes'
import { MAX_DISTANCE_M } from '../src/case/steps/checkPosition'
import { t as caseWords } from '../src/case/words'
import { SECTIONS } from '../src/desk/desks'
import { t as operationsWords } from '../src/desk/operations/words'
import { figureWords } from '../src/district/figures/words'
import forms from '../src/steps/forms.json'
import { t as valueWords } from '../src/steps/values/words'
import { t as stepWords } from '../src/steps/words'
import { en } from '../src/words/en'
import { SENTENCES } from '../src/words/stored'
import { setLanguage, words } from '../src/words/words'
import { zh } from '../src/words/zh'
import { askPython } from './python'

const wordLists = vi.hoisted((): [object, object][] => [])
vi.mock(import('../src/words/words'), async importOriginal => {
  const original = await importOriginal()
  function bilingual<List extends object>(chinese: List, english: List): List {
    wordLists.push([chinese, english])
    return original.bilingual(chinese, english)
  }
  return { ...original, bilingual }
})
import.meta.glob('../src/**/words.ts', { eager: true })
wordLists.push([zh, en])

type Text = Record<'zh' | 'en', string>
const server = askPython<{
  figures: Record<string, Record<'name' | 'formula' | 'counts', Text>>
  texts: Record<string, Text>
  states: Record<string, Text>
  glossaryOfFigures: string
  recordedSteps: string[]
  healthChecks: string[]
  reachM: number
  storedSentences: string[]
  screensOfManual: string[]
  labelsOfManual: string[]
}>('shared')

/** Return the texts of a word list by their paths. A function stands for all that it can say. */
const flatten = (list: unknown, path = ''): [string, string][] =>
  list && typeof list === 'object'
    ? Object.entries(list).flatMap(([key, value]) => flatten(value, path ? `${path}.${key}` : key))
    : [[path, String(list)]]
const pathsOf = (list: object) => flatten(list).map(([path]) => path)
const inLanguage = (texts: Record<string, Text>, language: keyof Text) =>
  Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, text[language]]))
const desks = Object.values(SECTIONS).flatMap(section => section.map(({ to }) => to))

describe.each(['zh', 'en'] as const)('in %s', language => {
  beforeEach(() => setLanguage(language === 'zh' ? 'zh-CN' : 'en'))

  test.each(['completion', 'on_time', 'overall_satisfaction', 'resolution', 'response', 'rework'] as const)(
    'the rate %s has the same words on the public site',
    rate =>
      expect(inLanguage(server.figures[rate]!, language)).toEqual({
        name: figureWords.names[rate],
        formula: figureWords.definitions[rate],
        counts: figureWords.counts[rate]('{part}', '{all}'),
      }),
  )

  test('counts, rests and the states of a case have the same names on the public site', () => {
    const site = inLanguage(server.texts, language)
    expect(site.valid_reports).toContain(figureWords.names.reported)
    expect(site.valid_reports).toContain(figureWords.names.ordinary)
    for (const [scope, name] of Object.entries(figureWords.rest)) expect(site[`rest_${scope}`]).toBe(name)
    expect(words.states).toEqual(inLanguage(server.states, language))
  })

  test('each figure has a name of its own, which the glossary has', () => {
    const site = Object.entries(server.figures).map(([figure, { name }]) => [figure, name[language]])
    const names = Object.values({ ...Object.fromEntries(site), ...figureWords.names })
    expect(names).toEqual([...new Set(names)])
    const { glossaryOfFigures: glossary } = server
    expect(Object.values(figureWords.names).filter(name => !glossary.includes(name.toLowerCase()))).toEqual([])
  })
})

test('both languages have the same texts', () => {
  expect(wordLists.length).toBeGreaterThan(100)
  for (const [chinese, english] of wordLists) expect(pathsOf(english).sort()).toEqual(pathsOf(chinese).sort())
})

test('each generated form, its fields and their choices have names', () => {
  const named = new Set([...pathsOf(stepWords), ...pathsOf(valueWords)])
  const all = forms as Record<string, { fields: { name: string; values?: unknown[] }[] }>
  const needed = Object.entries(all).flatMap(([step, { fields }]) => [
    `steps.${step}`,
    ...fields.flatMap(({ name, values = [] }) => [
      named.has(`fields.${step}.${name}`) ? `fields.${step}.${name}` : `fields.${name}`,
      ...values.map(value => `values.${name.split('.')[0]}.${value}`),
    ]),
  ])
  expect(needed.filter(path => !named.has(path))).toEqual([])
})

test('each step in the story of a case has a name', () =>
  expect(server.recordedSteps.filter(step => !(step in caseWords.deeds))).toEqual([]))

test('no failing health check is shown by its code', () =>
  expect(server.healthChecks.filter(check => !operationsWords.failing[check])).toEqual([]))

test('the form of a check has the reach that intake enforces', () => expect(MAX_DISTANCE_M).toBe(server.reachM))

test('the client lists exactly the sentences that the services store in two languages', () =>
  expect(new Set(SENTENCES)).toEqual(new Set(server.storedSentences)))

test('the manual has a section for each screen', () =>
  expect(new Set([...server.screensOfManual, '/desk/:id', '/cockpit/:id'])).toEqual(
    new Set([...Object.keys({ ...FIRST_PAGES, ...PAGES }), ...desks]),
  ))

test('each label that the manual quotes is on a screen', () => {
  const shown = flatten([wordLists, SENTENCES]).join('\n')
  expect(server.labelsOfManual.length).toBeGreaterThan(300)
  expect(server.labelsOfManual.filter(label => !shown.includes(label))).toEqual([])
})
