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
  overrides: [
    { files: ['**/*.vue'], customSyntax: 'postcss-html' },
    {
      files: ['src/desk/**/*.vue'],
      rules: {
        // ui/layout/PageLayout.vue centres a page, and buttons have one look.
        'declaration-property-value-disallowed-list': { margin: ['0 auto'] },
        'rule-selector-property-disallowed-list': { '.button': [/^(background|border|color)/] },
      },
    },
    { files: ['src/desk/cases/FilterChips.vue'], rules: { 'rule-selector-property-disallowed-list': null } },
  ],
  rules: {
    'plugin/no-unsupported-browser-features': [true, { ignorePartialSupport: true, ignore: OPTIONAL }],
    // What the plugin's data does not cover.
    'function-disallowed-list': ['color-mix', 'light-dark', 'oklch', 'oklab', 'lch', 'lab'],
    'selector-pseudo-class-disallowed-list': ['has', 'is', 'where'],
    'at-rule-disallowed-list': ['container', 'layer', 'scope'],
  },
}
