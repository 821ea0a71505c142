<script setup lang="ts">
import { t } from '../../care/round/words'
import { Letterhead } from '../../district/lazyLetterhead'
import { formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { linesOf, type Terms } from './errand'

/** 授权委托书, as it is printed. */
defineProps<{ terms: Terms; agent: string; address: string }>()
const BLANK = '＿＿＿＿'
</script>

<template>
  <section class="paper">
    <Letterhead />
    <h1>{{ t.authorisation }}</h1>
    <p>{{ t.authorise(agent || BLANK, terms.deputy || BLANK) }}</p>
    <p>{{ t.matter }}{{ words.colon }}{{ terms.about || BLANK }}</p>
    <p>{{ t.scope }}{{ words.colon }}{{ terms.scope || BLANK }}</p>
    <p>{{ t.until }}{{ words.colon }}{{ terms.until ? formatFullDate(terms.until) : BLANK }}</p>
    <p v-for="each in linesOf(terms.originals)" :key="each">{{ t.originals }}{{ words.colon }}{{ each }}</p>
    <p>{{ t.principal }}{{ words.colon }}{{ address || BLANK }}</p>
    <p class="sign">{{ t.signature }}＿＿＿＿＿＿　{{ t.signedOn }}＿＿＿＿＿＿</p>
  </section>
</template>

<style scoped>
.paper {
  display: none;
}
@media print {
  .paper {
    display: grid;
    gap: 1.5em;
    font-size: 14pt;
  }
  h1 {
    text-align: center;
  }
  .sign {
    margin-top: 3em;
  }
}
</style>
