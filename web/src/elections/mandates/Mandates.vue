<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { FoundElector, VoteView } from '../../api/types'
import { isOpenTo } from '../../decisions/actions'
import { t as departureWords } from '../../decisions/departures/words'
import ElectorPicker from '../../decisions/electors/ElectorPicker.vue'
import Letterhead from '../../district/Letterhead.vue'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import PrintOut from '../../print/PrintOut.vue'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { hashFile } from '../../media/hash'
import '../../decisions/decisions.css'
import { nameOf } from '../../words/words'
import MandateDeadline from './MandateDeadline.vue'
import { acceptsMandates } from './mandates'
import { t } from './words'

/** Lists, records and revokes written proxy mandates (委托投票). */
const props = defineProps<{ vote: VoteView }>()
const emit = defineEmits<{ changed: [] }>()

/** The absent elector gives the mandate; its holder votes for them. */
const SIDES = ['giver', 'holder'] as const
const mandatesQuery = useQuery(() => url('/votes/{vote_id}/mandates', { vote_id: props.vote.vote_id }))
/** An owner can appoint somebody who is not on the roll, and the form speaks of owners. */
const isOfOwners = computed(() => props.vote.roll_kind === 'owners')
const wording = computed(() => (isOfOwners.value ? t.ofOwners : t))
const canRecord = computed(() => acceptsMandates(props.vote))
/** An election always has ballot boxes, also before they are planned. */
const hasBoxes = computed(() => !!(props.vote.election_id ?? props.vote.polls_open_at))
// No draft: the electors' names were revealed for this form only.
const form = useForm({
  draft: false,
  initial: { giver: null as FoundElector | null, holder: null as FoundElector | null },
})
const picked = form.values
/** Published names are unique among a community's electors. */
const isHolderCandidate = computed(() => props.vote.candidates.some(({ name }) => name === picked.holder?.name))
const homeOf = (elector: FoundElector | null): string =>
  elector ? nameOf({ name_zh: elector.home_zh, name_en: elector.home_en }) : ''
const scanInput = ref<HTMLInputElement>()
const revoking = useAction()

async function refresh() {
  await mandatesQuery.refresh()
  emit('changed')
}

async function recordMandate() {
  const { giver, holder } = picked
  if (!giver || !holder) throw new Error(t.pickBoth)
  const file = scanInput.value!.files?.[0]
  await form.post(url('/votes/{vote_id}/mandates', props.vote), {
    giver: giver.person_id,
    holder: holder.person_id,
    giver_name: giver.name,
    holder_name: holder.name,
    ...(file && { sha256: await hashFile(file) }),
  })
  form.reset()
  scanInput.value!.value = ''
  await refresh()
}

async function revoke({ person_id, name }: FoundElector) {
  if (!confirm(t.reallyRevoke(name))) return
  await revoking.run(async () => {
    await api.post(url('/votes/{vote_id}/mandates/revocations', props.vote), { giver: person_id })
    await refresh()
  })
}
</script>

<template>
  <section class="stack" :aria-label="t.mandates">
    <MandateDeadline :vote="vote" />
    <ul v-if="mandatesQuery.data.value?.items.length" class="ruled-list">
      <li v-for="({ giver, holder, has_lapsed }, index) in mandatesQuery.data.value.items" :key="index">
        {{ t.mandate(giver, holder) }}
        <strong v-if="has_lapsed">{{ departureWords.lapsed }}</strong>
      </li>
    </ul>
    <p v-else class="soft">{{ t.noMandates }}</p>
    <p v-if="hasBoxes">{{ t.whereToVote }}</p>
    <AppForm v-if="canRecord" :form="form" :action="recordMandate" :submit-label="t.give" secondary>
      <p class="soft">{{ wording.mandateHow }}</p>
      <template v-for="side in SIDES" :key="side">
        <p v-if="picked[side]" class="wrap">
          <span>{{ wording.sides[side] }}</span>
          <strong>{{ picked[side].name }}</strong>
          <span class="soft">{{ homeOf(picked[side]) }}</span>
          <button type="button" class="button plain at-end" @click="picked[side] = null">{{ t.pickAgain }}</button>
        </p>
        <ElectorPicker
          :community="vote.community"
          v-else
          :roll-id="vote.roll!.roll_id"
          :label="wording.sides[side]"
          :takes-others="isOfOwners && side === 'holder'"
          @picked="picked[side] = $event"
        />
      </template>
      <p v-if="isHolderCandidate" class="caution" role="status">{{ t.isCandidate(picked.holder!.name) }}</p>
      <FormField v-slot="{ control }" :label="t.scan"><input ref="scanInput" type="file" v-bind="control" /></FormField>
      <template #buttons>
        <PrintOut v-if="!isHolderCandidate" :label="t.printMandate">
          <section>
            <Letterhead />
            <h1>{{ t.mandateForm }}</h1>
            <p>{{ wording.mandateText(vote.title) }}</p>
            <table>
              <thead>
                <tr>
                  <td />
                  <th v-for="each in t.mandateColumns" :key="each">{{ each }}</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="side in SIDES" :key="side" class="signed">
                  <th>{{ wording.sides[side] }}</th>
                  <td>{{ picked[side]?.name }}</td>
                  <td>{{ homeOf(picked[side]) }}</td>
                  <td />
                </tr>
              </tbody>
            </table>
            <p v-if="hasBoxes">{{ t.whereToVote }}</p>
            <MandateDeadline :vote="vote" />
            <p>{{ wording.mandateRules }}</p>
          </section>
        </PrintOut>
      </template>
    </AppForm>
    <ErrorMessage :error="revoking.error" />
    <ElectorPicker
      :community="vote.community"
      v-if="mandatesQuery.data.value?.items.length && isOpenTo(vote, 'revoke_mandate')"
      :roll-id="vote.roll!.roll_id"
      :label="t.revoke"
      @picked="revoke"
    />
  </section>
</template>

<style scoped>
.signed td {
  width: 28%;
  height: 20mm;
}
</style>
