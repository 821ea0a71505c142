import js from '@eslint/js'
import compat from 'eslint-plugin-compat'
import esX from 'eslint-plugin-es-x'
import vue from 'eslint-plugin-vue'
import { defineConfig } from 'eslint/config'
import typescript from 'typescript-eslint'
import own from './eslint.rules.js'

/**
 * Vite rewrites new syntax for the browsers in `package.json`, but adds no library functions: of those, the ones after
 * ES2021 are refused. A linter does not know types, so names that older objects also have are left to `lib` in tsconfig.json.
 */
const REWRITTEN = /class-|top-level-await|error-cause|hashbang/
const AMBIGUOUS = /iterator-prototype|arraybuffer-prototype|prototype-at$/
const newerThanEs2021 = Object.keys(esX.configs['restrict-to-es2021'].rules).filter(
  rule => !REWRITTEN.test(rule) && !AMBIGUOUS.test(rule),
)

/** These send requests that were type-checked when they were stored, or that come from `forms.json`. */
const MAY_CALL_UNCHECKED = ['src/api/*.ts', 'src/outbox/*.ts', 'src/forms/*.ts']
/** These make identifiers: for files, imports, ballots, sign-in state, and queues that store their commands before sending. */
const MAY_MAKE_KEYS = [
  'src/media/**/*.ts',
  'src/desk/tickets/importer.ts',
  'src/signin/wechat.ts',
  'src/phone/decide/ballots.ts',
  // Offline, a later request refers to a shop or an answer that the server has not seen yet.
  'src/phone/canvass/{AnswerForm,UnlistedForm}.vue',
  'src/case/centre/triageDecisions.ts',
  'src/desk/decisions/papers/slipEntry.ts',
]
const KEY_ADVICE = 'useForm and api.post make the idempotency key.'

const uncheckedCalls = [
  { regex: '/(call|command)$', importNames: ['call', 'send', 'sendCommand'], message: 'Use api/client.ts.' },
  { regex: '/draft$', message: 'useForm keeps the draft.' },
]
const handMadeKeys = [
  { regex: '/uuid$', message: KEY_ADVICE },
  { regex: '/client$', importNames: ['postWithKey'], message: KEY_ADVICE },
]

// Many views have a field `at`, so only a call is refused.
const arrayAt = { selector: 'CallExpression > .callee[property.name="at"]', message: '.at() needs Chrome 92.' }
/** Chores that belong to one module each. */
const OWNERS_OF_CHORES = ['src/time/*.ts', 'src/print/print.ts', 'src/lib/uuid.ts', 'src/api/call.ts']
const chores = [
  { selector: 'Literal[value=/^idempotency-key$/i], [property.name="randomUUID"]', message: KEY_ADVICE },
  { selector: '[callee.name="print"], [object.name="window"][property.name="print"]', message: 'Use src/print.' },
  {
    selector: [
      '[property.name=/^(DateTimeFormat|toLocaleDateString|toLocaleTimeString)$/]',
      'Literal[value=86400000]',
      'Literal[value=3600000]',
      'TemplateElement[value.raw=/[+]08:00/]',
    ].join(),
    message: 'Use src/time.',
  },
]

const WORD_LISTS = ['src/**/words.ts', 'src/words/{zh,en}.ts']

export default defineConfig(
  { ignores: ['dist', 'src/api/types.d.ts', 'src/api/lengths.ts', 'src/api/firstLengths.ts'] },
  js.configs.recommended,
  typescript.configs.recommended,
  vue.configs['flat/essential'],
  {
    languageOptions: { parserOptions: { parser: typescript.parser } },
    rules: {
      // TypeScript reports both.
      'no-undef': 'off',
      '@typescript-eslint/no-unused-vars': 'off',
      // Components are imported by name and never registered, so none can be mistaken for an HTML element.
      'vue/multi-word-component-names': 'off',
      'vue/no-undef-components': 'error',
      'vue/no-v-html': 'error',
      // Chinese text is spaced with U+3000.
      'no-irregular-whitespace': 'off',
      eqeqeq: ['error', 'smart'],
    },
  },
  {
    files: ['src/**/*.{js,ts,vue}'],
    plugins: { compat, 'es-x': esX, own },
    settings: { 'es-x': { aggressive: true } },
    rules: {
      'compat/compat': 'error',
      ...Object.fromEntries(newerThanEs2021.map(rule => [rule, 'error'])),
      'no-restricted-syntax': ['error', arrayAt, ...chores],
      'vue/no-restricted-syntax': ['error', arrayAt, ...chores],
      // Safari has them since 16.4.
      'es-x/no-regexp-lookbehind-assertions': 'error',
      'own/no-own-limits': 'error',
      'own/no-category-codes': 'error',
    },
  },
  { files: OWNERS_OF_CHORES, rules: { 'no-restricted-syntax': ['error', arrayAt] } },
  {
    files: ['src/**/*.{ts,vue}'],
    ignores: MAY_CALL_UNCHECKED,
    rules: { 'no-restricted-imports': ['error', { patterns: [...uncheckedCalls, ...handMadeKeys] }] },
  },
  { files: MAY_MAKE_KEYS, rules: { 'no-restricted-imports': ['error', { patterns: uncheckedCalls }] } },
  {
    files: ['src/**/*.vue'],
    ignores: ['src/forms/AppForm.vue'],
    rules: { 'vue/no-restricted-html-elements': ['error', { element: 'form', message: 'Use AppForm with useForm.' }] },
  },
  { files: ['src/**/*.{ts,vue}'], ignores: [...WORD_LISTS, 'src/words/*'], rules: { 'own/no-chinese': 'error' } },
  { files: ['src/**/*.vue'], rules: { 'own/no-bare-text': 'error' } },
  { files: WORD_LISTS, rules: { 'own/glossary-terms': 'error' } },
  {
    files: ['src/desk/**/*.vue'],
    rules: {
      'own/shared-tabs': 'error',
      // Use ui/Tag.vue.
      'vue/no-restricted-class': ['error', 'tag', 'badge', 'pill'],
      'vue/no-restricted-static-attribute': ['error', { key: 'type', value: 'file', message: 'Use FileButton.' }],
    },
  },
  { files: ['src/desk/frame/Sidebar.vue'], rules: { 'own/shared-tabs': 'off', 'vue/no-restricted-class': 'off' } },
)
