<script setup lang="ts">
import { computed } from 'vue'
import { t as round } from '../../care/round/words'
import { t as care } from '../../care/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { t } from './words'

/** Blank forms, one a page, which ask what the screens ask. */
const ticks = (choices: object): string =>
  Object.values(choices)
    .map(each => `□ ${each}`)
    .join('　')
const forms = computed(() => [
  { title: t.title, lines: [t.address, ticks(t.kinds), t.text] },
  {
    title: t.visit,
    lines: [
      t.address,
      ticks(round.metHow),
      round.heard,
      `${round.speaker}　${ticks([round.confidential])}`,
      round.promise,
      round.promiseBy,
    ],
  },
  {
    title: round.authorisation,
    note: round.authorise('＿＿＿＿', '＿＿＿＿'),
    lines: [t.address, round.matter, round.scope, round.until, round.originals, round.copies, ticks([round.returned])],
  },
  {
    title: care.agree,
    note: `${t.byPhone} ${care.rescue}`,
    lines: [care.elder, ...care.neighbours, `${care.days}　${ticks(care.weekdays)}`, care.hour, care.sign, care.kin],
  },
  {
    title: care.volunteers,
    lines: [t.address, care.teams, ticks([care.join, care.quit, care.signUp]), ...care.columns],
  },
])
</script>

<template>
  <Teleport to="body">
    <section v-for="each in forms" :key="each.title" class="blank">
      <Letterhead />
      <h1>{{ each.title }}</h1>
      <p>{{ each.note }}</p>
      <ul><li v-for="line in [...each.lines, t.signature]" :key="line">{{ line }}</li></ul>
    </section>
  </Teleport>
</template>

<style scoped>
.blank {
  display: none;
}
@media print {
  .blank {
    display: block;
    padding: 10mm;
    color: black;
    font-size: 13pt;
  }
  .blank + .blank {
    break-before: page;
  }
  h1 {
    margin-bottom: 6mm;
    text-align: center;
  }
  li {
    height: 23mm;
    padding-top: 2mm;
    border-bottom: 1px solid;
  }
}
</style>
