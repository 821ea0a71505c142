// @vitest-environment node
import { ESLint } from 'eslint'
import stylelint from 'stylelint'
import { expect, test } from 'vitest'

const eslint = new ESLint()
const component = (script: string, style = '') =>
  `<script setup lang="ts">\n${script}\n</script>\n<template><p /></template>\n<style>\n${style}\n</style>\n`
const FILE = 'src/desk/Example.vue'
/** The first test also loads ESLint's plugins. */
const timeout = 180_000

async function findBrokenRules(code: string, filePath: string) {
  const [result] = await eslint.lintText(code, { filePath })
  return result!.messages.map(({ ruleId }) => ruleId)
}

test.each([
  ['[2, 1].sort()', []],
  ['[2, 1].toSorted()', ['es-x/no-array-prototype-tosorted']],
  ['[1].at(-1)', ['no-restricted-syntax']],
  ['/(?<=a)b/.test("ab")', ['es-x/no-regexp-lookbehind-assertions']],
  ['structuredClone({})', ['compat/compat']],
  ["import { call } from '../api/call'", ['no-restricted-imports']],
  ["import { uuid } from '../lib/uuid'", ['no-restricted-imports']],
  ["import { postWithKey } from '../api/client'", ['no-restricted-imports']],
  ['crypto.randomUUID()', ['no-restricted-syntax']],
  ["fetch('/', { headers: { 'Idempotency-Key': '1' } })", ['no-restricted-syntax']],
  ['window.print()', ['no-restricted-syntax']],
  ['Math.abs(86_400_000)', ['no-restricted-syntax']],
  ["fault.value = 'Please try again'", ['own/no-bare-text']],
  ['alert(`还有${n}件`)', ['own/no-chinese']],
  ["alert(key === 'Enter')", []],
  ['const limit = { maxlength: 200 }', ['own/no-own-limits']],
  ['alert(text.trim().length < 10)', ['own/no-own-limits']],
  ['alert(text.trim().length >= SHORTEST)', ['own/no-own-limits']],
  ['const FEWEST_CHARACTERS = 10', ['own/no-own-limits']],
  ["alert(category === '0702')", ['own/no-category-codes']],
])('ESLint answers %s with %j', { timeout }, async (script, rules) => {
  const broken = await findBrokenRules(component(script), FILE)
  expect(broken).toEqual(rules.length ? expect.arrayContaining(rules) : [])
})

test.each([
  ['p { display: flex; gap: 1rem; }', false],
  ['p:has(b) { color: red; }', true],
  ['p { color: color-mix(in srgb, red, blue); }', true],
  ['p { height: 100dvh; }', true],
  ['p { max-width: 40rem; margin: 0 auto; }', true],
  ['.button { background: red; }', true],
])('Stylelint refuses %s: %s', { timeout }, async (style, isRefused) => {
  expect((await stylelint.lint({ code: component('', style), codeFilename: FILE })).errored).toBe(isRefused)
})

test.each([
  ['<form />', 'vue/no-restricted-html-elements'],
  ['<p>Saved</p>', 'own/no-bare-text'],
  ['<p>{{ n }}件</p>', 'own/no-bare-text'],
  ["<p>{{ ok ? 'yes' : words.no }}</p>", 'own/no-bare-text'],
  ['<img alt="photo" />', 'own/no-bare-text'],
  ['<p data-note="Not sent yet" />', 'own/no-bare-text'],
  [`<p :title="late ? '已超期' : ''" />`, 'own/no-chinese'],
  ['<textarea maxlength="2000" />', 'own/no-own-limits'],
  ['<input :minlength="isNew ? 12 : undefined" />', 'own/no-own-limits'],
  ['<p role="tablist" />', 'own/shared-tabs'],
  [`<a :aria-current="isOpen && 'page'" />`, 'own/shared-tabs'],
  ['<input type="file" />', 'vue/no-restricted-static-attribute'],
  ['<p class="pill" />', 'vue/no-restricted-class'],
])('ESLint refuses the template %s by %s', { timeout }, async (template, rule) =>
  expect(await findBrokenRules(`<template>${template}</template>\n`, FILE)).toEqual([rule]),
)

test.each([
  ['已超期', []],
  ['It came late', []],
  ['已逾期', ['own/glossary-terms']],
  ['Past due', ['own/glossary-terms']],
  ['至少10个字', ['own/no-own-limits']],
  ['At least 10 characters', ['own/no-own-limits']],
])('ESLint answers the text %s with %j', { timeout }, async (text, rules) =>
  expect(await findBrokenRules(`export const text = '${text}'\n`, 'src/desk/words.ts')).toEqual(rules),
)
