<script setup lang="ts">
import { t } from '../../care/round/words'
import { t as careWords } from '../../care/words'
import Letterhead from '../../district/Letterhead.vue'
import { canPrint } from '../../lib/capabilities'
import PrintOut from '../../print/PrintOut.vue'
import { formatFullDate } from '../../time/format'
import { words } from '../../words/words'
import { splitLines, type Terms } from './errand'

/** A button that prints an errand's letter of authorisation (授权委托书). */
defineProps<{ terms: Terms; agent: string; address: string }>()
const BLANK = '＿＿＿＿'
</script>

<template>
  <PrintOut :label="t.printIt">
    <section class="paper">
      <Letterhead />
      <h1>{{ t.authorisation }}</h1>
      <p>{{ t.authorise(agent || BLANK, terms.deputy || BLANK) }}</p>
      <p>{{ t.matter }}{{ words.colon }}{{ terms.about || BLANK }}</p>
      <p>{{ t.scope }}{{ words.colon }}{{ terms.scope || BLANK }}</p>
      <p>{{ t.until }}{{ words.colon }}{{ terms.until ? formatFullDate(terms.until) : BLANK }}</p>
      <p v-for="original in splitLines(terms.originals)" :key="original">
        {{ t.originals }}{{ words.colon }}{{ original }}
      </p>
      <p>{{ t.principal }}{{ words.colon }}{{ address || BLANK }}</p>
      <p class="sign">{{ t.signature }}＿＿＿＿＿＿　{{ t.signedOn }}＿＿＿＿＿＿</p>
    </section>
  </PrintOut>
  <p v-if="!canPrint" class="soft">{{ careWords.printInBrowser }}</p>
</template>

<style scoped>
.sign {
  margin-top: 3em;
}
</style>
