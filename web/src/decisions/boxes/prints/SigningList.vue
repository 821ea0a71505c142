<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { BoxView, SigningLine, SigningList, VoteView } from '../../../api/types'
import PrintOut from '../../../print/PrintOut.vue'
import { localized } from '../../../words/words'
import { t as departureWords } from '../../departures/words'
import ElectorName from '../../electors/ElectorName.vue'
import { nameBesideHome } from '../../electors/namesakes'
import { t } from '../words'
import Signatures from './Signatures.vue'

/** Prints the signing list 签到名册 of a box. Every page names the box and the edition of the list. */
const props = defineProps<{ vote: VoteView; box: BoxView }>()
const TIMEOUT_S = 45
const list = shallowRef<SigningList>({ items: [] })
const hasMarks = computed(() => list.value.items.some(line => line.departures ?? line.has_lapsed_proxy))

const listNames = ({ names, home_zh, departures }: SigningLine): string[] =>
  names.map((name, index) => departureWords.marked(nameBesideHome(name, home_zh), departures?.[index]))

async function load(): Promise<void> {
  const address = url('/votes/{vote_id}/boxes/signing-list', props.vote)
  list.value = await api.post(address, { box: props.box.number }, { timeoutS: TIMEOUT_S })
}
</script>

<template>
  <PrintOut :label="t.printList" :prepare="load" numbered>
    <section class="signing-list">
      <h1>{{ t.listOf(vote.title) }}</h1>
      <p>
        <strong v-if="vote.roll_kind === 'households'">{{ t.onePerHousehold }}</strong>
        {{ t.howToSign }} {{ vote.online_until && !vote.destroyed_ballots ? t.onlineVotersLeftOut : '' }}
      </p>
      <p v-if="hasMarks">{{ departureWords.marksHow }}</p>
      <!-- At the end of a long list, they could stand alone on a page. -->
      <Signatures :lines="t.listSigners" />
      <table>
        <colgroup>
          <col class="number" />
          <col class="home" />
          <col />
          <col class="proxy" />
          <col class="signature" />
        </colgroup>
        <thead>
          <tr>
            <th colspan="5">
              {{ t.numbered(box.number, box.name) }} · {{ t.listed(list.items.length) }} ·
              {{ t.edition(list.edition ?? 0) }}
            </th>
          </tr>
          <tr>
            <th v-for="heading in t.listColumns" :key="heading">{{ heading }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(line, index) in list.items" :key="line.entitlement_id">
            <td>{{ index + 1 }}</td>
            <td>{{ localized({ zh: line.home_zh, en: line.home_en }) || t.livesElsewhere }}</td>
            <td>{{ t.list(listNames(line)) }}</td>
            <td>
              <ElectorName v-if="line.proxy" :name="line.proxy" />
              <strong v-else-if="line.has_lapsed_proxy">{{ departureWords.lapsed }}</strong>
            </td>
            <td></td>
          </tr>
        </tbody>
      </table>
    </section>
  </PrintOut>
</template>

<style scoped>
.signing-list h1 {
  margin: 0;
  font-size: 16pt;
}
.signing-list.signing-list > p {
  margin-bottom: 0;
  font-size: 10.5pt;
}
.signing-list table {
  margin-top: 4mm;
  font-size: 10.5pt;
  table-layout: fixed;
  line-height: 1.2;
}
.signing-list th,
.signing-list td {
  height: 8.5mm;
  padding: 0.5mm 2mm;
}
.number {
  width: 14mm;
}
.home {
  width: 54mm;
}
.proxy {
  width: 32mm;
}
.signature {
  width: 36mm;
}
</style>
