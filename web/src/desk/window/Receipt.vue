<script setup lang="ts">
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { district } from '../../district/district'
import Letterhead from '../../district/Letterhead.vue'
import PrintOut from '../../print/PrintOut.vue'
import { account } from '../../session/session'
import { formatFullDateTime } from '../../time/format'
import { localized } from '../../words/words'
import type { MatterReceipt } from './matter'
import { t } from './words'

/** Prints the visitor's receipt (受理回执). It omits names, and the details of a confidential matter. */
defineProps<{ receipt: MatterReceipt }>()
const communityCode = account.value?.community
const offices = communityCode
  ? useQuery(() => url('/offices/{code}', { code: communityCode }), { skipRefreshAll: true }).data
  : null
</script>

<template>
  <PrintOut :label="t.printReceipt">
    <section>
      <Letterhead />
      <h1>{{ t.receipt }}</h1>
      <table>
        <tbody>
          <tr v-if="receipt.case">
            <th scope="row">{{ t.number }}</th>
            <td>
              <strong>{{ receipt.case.number }}</strong>
            </td>
          </tr>
          <tr>
            <th scope="row">{{ t.takenAt }}</th>
            <td>{{ formatFullDateTime(receipt.at) }}</td>
          </tr>
          <tr v-if="offices">
            <th scope="row">{{ t.window }}</th>
            <td>{{ localized(offices.centre.name) }} {{ offices.centre.number }}</td>
          </tr>
          <tr>
            <th scope="row">{{ t.kind }}</th>
            <td>{{ t.kinds[receipt.kind] }}</td>
          </tr>
          <tr v-if="receipt.where && !receipt.isSecret">
            <th scope="row">{{ t.where }}</th>
            <td>{{ receipt.where }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="receipt.isSecret || receipt.text">{{ receipt.isSecret ? t.secretOnPaper : t.said(receipt.text) }}</p>
      <p v-if="receipt.answer">{{ t.answered(receipt.answer) }}</p>
      <p v-if="receipt.case">{{ receipt.isSecret ? t.howToAskSecret : t.howToAsk }}</p>
      <p v-if="receipt.case && district?.phones.length">
        {{ t.ring(district.phones.map(each => [each.label, each.number].join(' '))) }}
      </p>
    </section>
  </PrintOut>
</template>

<style scoped>
th {
  width: 36mm;
}
</style>
