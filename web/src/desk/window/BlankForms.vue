<script setup lang="ts">
import { computed } from 'vue'
import { t as roundWords } from '../../care/round/words'
import { t as careWords } from '../../care/words'
import Letterhead from '../../district/Letterhead.vue'
import { t } from './words'

// Blank paper versions of the on-screen forms, one per page.

const tickBoxes = (choices: object): string =>
  Object.values(choices)
    .map(each => `□ ${each}`)
    .join('　')
const forms = computed(() => [
  { title: t.title, lines: [t.address, tickBoxes(t.kinds), t.text] },
  {
    title: t.visit,
    lines: [
      t.address,
      tickBoxes(roundWords.metHow),
      roundWords.heard,
      `${roundWords.speaker}　${tickBoxes([roundWords.confidential])}`,
      roundWords.promise,
      roundWords.promiseBy,
    ],
  },
  {
    title: roundWords.authorisation,
    note: roundWords.authorise('＿＿＿＿', '＿＿＿＿'),
    lines: [
      t.address,
      roundWords.matter,
      roundWords.scope,
      roundWords.until,
      roundWords.originals,
      roundWords.copies,
      tickBoxes([roundWords.returned]),
    ],
  },
  {
    title: careWords.agree,
    note: `${t.byPhone} ${careWords.rescue}`,
    lines: [
      careWords.elder,
      ...careWords.neighbours,
      `${careWords.days}　${tickBoxes(careWords.weekdays)}`,
      careWords.hour,
      careWords.sign,
      careWords.kin,
    ],
  },
  {
    title: careWords.volunteers,
    lines: [
      t.address,
      careWords.teams,
      tickBoxes([careWords.join, careWords.quit, careWords.signUp]),
      ...careWords.columns,
    ],
  },
])
</script>

<template>
  <section v-for="form in forms" :key="form.title" class="blank">
    <Letterhead />
    <h1>{{ form.title }}</h1>
    <p>{{ form.note }}</p>
    <ul>
      <li v-for="line in [...form.lines, t.signature]" :key="line">{{ line }}</li>
    </ul>
  </section>
</template>

<style scoped>
li {
  height: 21mm;
  padding-top: 2mm;
  border-bottom: 1px solid;
  font-size: 13pt;
}
</style>
