<script setup lang="ts">
import { Check } from '@lucide/vue'
import { shallowRef } from 'vue'
import { useQuery } from '../../api/query'
import { url, type Url } from '../../api/routes'
import type { AgreementView, PledgeView } from '../../api/types'
import { hasRole } from '../../session/session'
import { formatFullDate, formatDateRange } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import Tag from '../../ui/Tag.vue'
import AgreementForm from './AgreementForm.vue'
import { useStepDialog } from './stepDialog'
import { t } from './words'

// 共驻共建: the agreements between the user's community and its partner organisations.

const agreementsQuery = useQuery(() => '/agreements')
const agreements = agreementsQuery.data
/** The open form, or null. `renews` is null for a new agreement. */
const editor = shallowRef<{ renews: AgreementView | null } | null>(null)
const { openStep, sendStep } = useStepDialog()
const stateOf = ({ state, days_left }: AgreementView): string => ((days_left ?? 0) < 0 ? 'expired' : state)
const pledgeUrl = ({ agreement_id }: AgreementView, { commitment_id }: PledgeView) =>
  url('/agreements/{agreement_id}/pledges/{commitment_id}', { agreement_id, commitment_id })
const askForReason = (
  title: string,
  path: Url<'/agreements/{agreement_id}/end' | '/agreements/{agreement_id}/pledges/{commitment_id}'>,
) => openStep({ title, path, fields: [{ name: 'reason', label: t.publicReason }] })

function onSaved() {
  editor.value = null
  void agreementsQuery.refresh()
}
</script>

<template>
  <div class="stack">
    <header class="wrap apart">
      <div>
        <h2>{{ t.parts.agreements }}</h2>
        <p v-if="agreements" class="soft">{{ t.agreementsHow(agreements.kept, agreements.due) }}</p>
      </div>
      <button v-if="hasRole('clerk')" type="button" class="button main" @click="editor = { renews: null }">
        {{ t.draftAgreement }}
      </button>
    </header>
    <Listing :query="agreementsQuery" :empty="!agreements?.items.length" :empty-text="t.noAgreements">
      <ul class="stack">
        <li v-for="agreement in agreements?.items" :key="agreement.agreement_id" class="card">
          <header class="wrap apart">
            <div>
              <h3>
                {{ agreement.unit }}
                <Tag :tone="stateOf(agreement) === 'running' ? 'good' : 'wait'">
                  {{ t.agreementStates[stateOf(agreement)] }}
                </Tag>
              </h3>
              <p class="soft">
                {{
                  [
                    formatDateRange(agreement.starts_on, agreement.ends_on),
                    agreement.contact,
                    agreement.part_time_seat && t.partTime,
                    agreement.reason,
                  ]
                    .filter(Boolean)
                    .join(' · ')
                }}
              </p>
            </div>
            <div v-if="hasRole('clerk') && ['draft', 'running'].includes(agreement.state)" class="wrap">
              <button
                type="button"
                class="button plain"
                @click="askForReason(`${t.end} · ${agreement.unit}`, url('/agreements/{agreement_id}/end', agreement))"
              >
                {{ t.end }}
              </button>
              <button
                v-if="agreement.state === 'draft'"
                type="button"
                class="button"
                @click="sendStep(url('/agreements/{agreement_id}/signatures', agreement), {})"
              >
                {{ t.sign }}
              </button>
              <button v-else type="button" class="button" @click="editor = { renews: agreement }">{{ t.renew }}</button>
            </div>
          </header>
          <p v-if="agreement.days_left !== null" class="notice">{{ t.daysLeft(agreement.days_left) }}</p>
          <ul class="rows">
            <li v-for="pledge in agreement.pledges" :key="pledge.commitment_id" class="wrap apart">
              <p>
                {{ pledge.about }}
                <span class="soft">{{ formatFullDate(pledge.due_on) }}</span>
                {{ ' ' }}
                <Tag v-if="pledge.late" tone="late">{{ t.pledgeLate }}</Tag>
              </p>
              <Tag v-if="pledge.state === 'kept'" tone="good">
                <Check />
                {{ t.kept }}
              </Tag>
              <span v-else-if="pledge.reason" class="soft">{{ pledge.reason }}</span>
              <div v-else-if="hasRole('clerk') && agreement.state !== 'draft'" class="wrap">
                <button
                  type="button"
                  class="button plain"
                  @click="askForReason(pledge.about, pledgeUrl(agreement, pledge))"
                >
                  {{ t.drop }}
                </button>
                <button type="button" class="button" @click="sendStep(pledgeUrl(agreement, pledge), {})">
                  {{ t.kept }}
                </button>
              </div>
            </li>
          </ul>
        </li>
      </ul>
    </Listing>
    <Sheet :model-value="!!editor" :title="t.draftAgreement" @update:model-value="editor = null">
      <AgreementForm v-if="editor" :renews="editor.renews" @saved="onSaved" />
    </Sheet>
  </div>
</template>
