<script setup lang="ts">
import { t as ofRound } from '../../care/round/words'
import { t as care } from '../../care/words'
import { mounted } from '../../print/sheet'
import PaperForms from './PaperForms.vue'
import { t } from './words'

/** Where paper forms are entered, and blank ones printed. */
function print() {
  // A receipt that was printed before would come out again.
  mounted.value = null
  requestAnimationFrame(() => window.print())
}
</script>

<template>
  <section class="history">
    <h3>{{ t.fromPaper }}</h3>
    <div class="wrap">
      <a class="button" href="/diary/new">{{ t.visit }}</a>
      <a class="button" href="/errands/new">{{ ofRound.authorisation }}</a>
      <a class="button" href="/watches/new">{{ care.agree }}</a>
      <a class="button" href="/volunteers">{{ care.volunteers }}</a>
      <a class="button" href="/desk/hearings">{{ t.hearings }}</a>
      <a class="button" href="/desk/questions">{{ t.answeredQuestions }}</a>
      <button type="button" class="button plain" @click="print">{{ t.printForms }}</button>
      <a class="button plain" href="/cards">{{ t.printCards }}</a>
    </div>
    <PaperForms />
  </section>
</template>
