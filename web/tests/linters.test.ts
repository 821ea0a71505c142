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
])('ESLint answers %s with %j', { timeout }, async (script, rules) => {
  const [result] = await eslint.lintText(component(script), { filePath: FILE })
  const broken = result!.messages.map(({ ruleId }) => ruleId)
  expect(broken).toEqual(rules.length ? expect.arrayContaining(rules) : [])
})

test.each([
  ['p { display: flex; gap: 1rem; }', false],
  ['p:has(b) { color: red; }', true],
  ['p { color: color-mix(in srgb, red, blue); }', true],
  ['p { height: 100dvh; }', true],
])('Stylelint refuses %s: %s', { timeout }, async (style, isRefused) => {
  expect((await stylelint.lint({ code: component('', style), codeFilename: FILE })).errored).toBe(isRefused)
})

test('ESLint refuses a raw form', { timeout }, async () => {
  const [result] = await eslint.lintText('<template><form /></template>\n', { filePath: FILE })
  expect(result!.messages.map(({ ruleId }) => ruleId)).toEqual(['vue/no-restricted-html-elements'])
})
