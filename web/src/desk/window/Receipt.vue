<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { district } from '../../district/district'
import { Letterhead } from '../../district/lazyLetterhead'
import PrintOut from '../../print/PrintOut.vue'
import { account } from '../../session/session'
import { formatFullDateTime } from '../../time/format'
import { localized } from '../../words/words'
import type { Taken } from './matter'
import { t } from './words'

/** 受理回执: what somebody takes home. It names nobody, and says nothing of a confidential matter. */
defineProps<{ taken: Taken }>()
const code = account.value?.community
const offices = code ? read(() => url('/offices/{code}', { code }), { isPushed: true }).answer : null
</script>

<template>
  <PrintOut :label="t.printReceipt">
    <section>
      <Letterhead />
      <h1>{{ t.receipt }}</h1>
      <table>
        <tbody>
          <tr v-if="taken.case"><th scope="row">{{ t.number }}</th><td><strong>{{ taken.case.number }}</strong></td></tr>
          <tr><th scope="row">{{ t.takenAt }}</th><td>{{ formatFullDateTime(taken.at) }}</td></tr>
          <tr v-if="offices"><th scope="row">{{ t.window }}</th><td>{{ localized(offices.centre.name) }} {{ offices.centre.number }}</td></tr>
          <tr><th scope="row">{{ t.kind }}</th><td>{{ t.kinds[taken.kind] }}</td></tr>
          <tr v-if="taken.where && !taken.isSecret"><th scope="row">{{ t.where }}</th><td>{{ taken.where }}</td></tr>
        </tbody>
      </table>
      <p v-if="taken.isSecret || taken.text">{{ taken.isSecret ? t.secretOnPaper : t.said(taken.text) }}</p>
      <p v-if="taken.answer">{{ t.answered(taken.answer) }}</p>
      <p v-if="taken.case">{{ taken.isSecret ? t.howToAskSecret : t.howToAsk }}</p>
      <p v-if="taken.case && district?.phones.length">{{ t.ring(district.phones.map(each => [each.label, each.number].join(' '))) }}</p>
    </section>
  </PrintOut>
</template>

<style scoped>
th {
  width: 36mm;
}
</style>
