<script setup lang="ts">
import { computed } from 'vue'
import { t as round } from '../../care/round/words'
import { t as care } from '../../care/words'
import Letterhead from '../../district/Letterhead.vue'
import { t } from './words'

/** Blank paper versions of the on-screen forms, one per page. */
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
      tickBoxes(round.metHow),
      round.heard,
      `${round.speaker}　${tickBoxes([round.confidential])}`,
      round.promise,
      round.promiseBy,
    ],
  },
  {
    title: round.authorisation,
    note: round.authorise('＿＿＿＿', '＿＿＿＿'),
    lines: [
      t.address,
      round.matter,
      round.scope,
      round.until,
      round.originals,
      round.copies,
      tickBoxes([round.returned]),
    ],
  },
  {
    title: care.agree,
    note: `${t.byPhone} ${care.rescue}`,
    lines: [
      care.elder,
      ...care.neighbours,
      `${care.days}　${tickBoxes(care.weekdays)}`,
      care.hour,
      care.sign,
      care.kin,
    ],
  },
  {
    title: care.volunteers,
    lines: [t.address, care.teams, tickBoxes([care.join, care.quit, care.signUp]), ...care.columns],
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
