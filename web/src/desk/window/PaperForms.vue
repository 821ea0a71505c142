<script setup lang="ts">
import { computed } from 'vue'
import { said as care } from '../../phone/care/words'
import { said as round } from '../../phone/round/words'
import { said } from './words'

/** Blank forms, one a page, which ask what the screens ask. */
const ticks = (choices: object): string => Object.values(choices).map(each => `□ ${each}`).join('　')
const forms = computed(() => [
  { title: said.title, lines: [said.address, ticks(said.kinds), said.text] },
  { title: said.visit, lines: [said.address, ticks(round.metHow), round.heard, `${round.speaker}　${ticks([round.confidential])}`, round.promise, round.promiseBy] },
  { title: round.authorisation, note: round.authorise('＿＿＿＿', '＿＿＿＿'), lines: [said.address, round.matter, round.scope, round.until, round.originals, round.copies, ticks([round.returned])] },
  { title: care.agree, note: `${said.byPhone} ${care.rescue}`, lines: [care.elder, ...care.neighbours, `${care.days}　${ticks(care.weekdays)}`, care.hour, care.sign, care.kin] },
  { title: care.volunteers, lines: [said.address, care.teams, ticks([care.join, care.quit, care.signUp]), ...care.columns] },
])
</script>

<template>
  <Teleport to="body">
    <section v-for="each in forms" :key="each.title" class="blank">
      <h1>{{ each.title }}</h1>
      <p>{{ each.note }}</p>
      <ul><li v-for="line in [...each.lines, said.signature]" :key="line">{{ line }}</li></ul>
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
