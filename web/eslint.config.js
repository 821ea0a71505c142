import js from '@eslint/js'
import compat from 'eslint-plugin-compat'
import esX from 'eslint-plugin-es-x'
import vue from 'eslint-plugin-vue'
import { defineConfig } from 'eslint/config'
import typescript from 'typescript-eslint'

/**
 * Vite rewrites new syntax for the browsers in `package.json`, but adds no library functions: of those, the ones after
 * ES2021 are refused. A linter does not know types, so names that older objects also have are left to `lib` in tsconfig.json.
 */
const REWRITTEN = /class-|top-level-await|error-cause|hashbang/
const AMBIGUOUS = /iterator-prototype|arraybuffer-prototype|prototype-at$/
const newerThanEs2021 = Object.keys(esX.configs['restrict-to-es2021'].rules).filter(
  rule => !REWRITTEN.test(rule) && !AMBIGUOUS.test(rule),
)

/** These send requests that were checked when they were stored or described, or that come from `forms.json`. */
const MAY_CALL_UNCHECKED = [
  'src/api/*.ts',
  'src/outbox/{delivery,resumable}.ts',
  'src/desk/queue/step.ts',
  'src/desk/forms/ActionForm.vue',
  'src/desk/organisation/StepForm.vue',
  'src/phone/topics/steps.ts',
]

export default defineConfig(
  { ignores: ['dist', 'src/api/types.d.ts', 'src/api/lengths.ts'] },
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
      'vue/no-v-html': 'error',
      // Chinese text is spaced with U+3000.
      'no-irregular-whitespace': 'off',
      eqeqeq: ['error', 'smart'],
    },
  },
  {
    files: ['src/**/*.{js,ts,vue}'],
    plugins: { compat, 'es-x': esX },
    settings: { 'es-x': { aggressive: true } },
    rules: {
      'compat/compat': 'error',
      ...Object.fromEntries(newerThanEs2021.map(rule => [rule, 'error'])),
      // Many views have a field `at`, so only a call is refused.
      'no-restricted-syntax': [
        'error',
        { selector: 'CallExpression > .callee[property.name="at"]', message: '.at() needs Chrome 92.' },
      ],
      // Safari has them since 16.4.
      'es-x/no-regexp-lookbehind-assertions': 'error',
    },
  },
  {
    files: ['src/**/*.{ts,vue}'],
    ignores: MAY_CALL_UNCHECKED,
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              regex: '/(call|step)$',
              importNames: ['call', 'send', 'takeUnchecked'],
              message: 'Use the typed client, api/client.ts.',
            },
          ],
        },
      ],
    },
  },
)
