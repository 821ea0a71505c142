<script setup lang="ts">
import { shallowRef } from 'vue'
import { read } from '../../api/answers'
import { url, type Url } from '../../api/routes'
import type { AgreementView, PledgeView } from '../../api/types'
import { hasRole } from '../../session/session'
import { formatFullDate, formatDateRange } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import AgreementForm from './AgreementForm.vue'
import { useStepDialog } from './stepDialog'
import { t } from './words'

/** 共驻共建: the agreements of one's community, by the names of the units. */
const reading = read(() => '/agreements')
const found = reading.answer
const drafting = shallowRef<{ renews: AgreementView | null } | null>(null)
const { openStep, sendStep } = useStepDialog()
const pledgeUrl = ({ agreement_id }: AgreementView, { commitment_id }: PledgeView) =>
  url('/agreements/{agreement_id}/pledges/{commitment_id}', { agreement_id, commitment_id })
const withReason = (
  title: string,
  path: Url<'/agreements/{agreement_id}/end' | '/agreements/{agreement_id}/pledges/{commitment_id}'>,
) => openStep({ title, path, fields: [{ name: 'reason', label: t.publicReason }] })

function saved() {
  drafting.value = null
  void reading.refresh()
}
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <div><h2>{{ t.parts.agreements }}</h2><p v-if="found" class="soft">{{ t.agreementsHow(found.kept, found.due) }}</p></div>
      <button v-if="hasRole('clerk')" type="button" class="button main" @click="drafting = { renews: null }">{{ t.draftAgreement }}</button>
    </header>
    <Listing :reading="reading" :empty="!found?.items.length" :nothing="t.noAgreements">
      <ul class="stack">
        <li v-for="each in found?.items" :key="each.agreement_id" class="card">
          <header class="wrap apart">
            <div>
              <h3>{{ each.unit }} <span class="tag" :class="{ good: each.state === 'running' }">{{ t.agreementStates[each.state] }}</span></h3>
              <p class="soft">{{ [formatDateRange(each.starts_on, each.ends_on), each.contact, each.part_time_seat && t.partTime, each.reason].filter(Boolean).join(' · ') }}</p>
            </div>
            <div v-if="hasRole('clerk') && ['draft', 'running'].includes(each.state)" class="wrap">
              <button type="button" class="button plain" @click="withReason(`${t.end} · ${each.unit}`, url('/agreements/{agreement_id}/end', each))">{{ t.end }}</button>
              <button v-if="each.state === 'draft'" type="button" class="button" @click="sendStep(url('/agreements/{agreement_id}/signatures', each), {})">{{ t.sign }}</button>
              <button v-else type="button" class="button" @click="drafting = { renews: each }">{{ t.renew }}</button>
            </div>
          </header>
          <p v-if="each.days_left !== null" class="notice">{{ t.daysLeft(each.days_left) }}</p>
          <ul class="rows">
            <li v-for="pledge in each.pledges" :key="pledge.commitment_id" class="wrap apart">
              <p>{{ pledge.about }} <span class="soft">{{ formatFullDate(pledge.due_on) }}</span> <span v-if="pledge.late" class="tag bad">{{ t.pledgeLate }}</span></p>
              <span v-if="pledge.state === 'kept'" class="tag good">✓ {{ t.kept }}</span>
              <span v-else-if="pledge.reason" class="soft">{{ pledge.reason }}</span>
              <div v-else-if="hasRole('clerk') && each.state !== 'draft'" class="wrap">
                <button type="button" class="button plain" @click="withReason(pledge.about, pledgeUrl(each, pledge))">{{ t.drop }}</button>
                <button type="button" class="button" @click="sendStep(pledgeUrl(each, pledge), {})">{{ t.kept }}</button>
              </div>
            </li>
          </ul>
        </li>
      </ul>
    </Listing>
    <Sheet :model-value="!!drafting" :title="t.draftAgreement" @update:model-value="drafting = null">
      <AgreementForm v-if="drafting" :renews="drafting.renews" @saved="saved" />
    </Sheet>
  </div>
</template>

<style scoped>
h3 .tag {
  font-weight: 400;
}
</style>
