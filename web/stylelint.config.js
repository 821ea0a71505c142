/** A page is as usable in a browser that skips these. */
const OPTIONAL = [
  'css-overscroll-behavior',
  'text-size-adjust',
  'css-resize',
  'css-paged-media',
  'css-content-visibility',
]

/** Refuses CSS that the browsers in `package.json` lack. */
export default {
  plugins: ['stylelint-no-unsupported-browser-features'],
  overrides: [{ files: ['**/*.vue'], customSyntax: 'postcss-html' }],
  rules: {
    'plugin/no-unsupported-browser-features': [true, { ignorePartialSupport: true, ignore: OPTIONAL }],
    // What the plugin's data does not cover.
    'function-disallowed-list': ['color-mix', 'light-dark', 'oklch', 'oklab', 'lch', 'lab'],
    'selector-pseudo-class-disallowed-list': ['has', 'is', 'where'],
    'at-rule-disallowed-list': ['container', 'layer', 'scope'],
  },
}
