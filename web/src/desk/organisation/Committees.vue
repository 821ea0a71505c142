<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { refreshAll, useQuery } from '../../api/query'
import type { TermView } from '../../api/types'
import DepartureTag from '../../decisions/departures/DepartureTag.vue'
import { t as departureWords } from '../../decisions/departures/words'
import { communities, nameOfCode } from '../../district/names'
import OfficePanel from '../../elections/office/OfficePanel.vue'
import { describeDeadline, openItemCount } from '../../elections/office/term'
import { t as office } from '../../elections/office/words'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { account, hasRole, isOffered } from '../../session/session'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Fold from '../../ui/Fold.vue'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import { useBrowsedCommunity } from '../browsedCommunity'
import Appraisals from '../decisions/appraisal/Appraisals.vue'
import { t as appraisalWords } from '../decisions/appraisal/words'
import WaitingRemovals from '../decisions/assembly/WaitingRemovals.vue'
import Supervisors from './Supervisors.vue'
import { t } from './words'

// A community's elected committee, its handover and its supervisors. The district sees first what is unfinished.

const isDistrict = hasRole('dispatcher') || hasRole('inspector')
const termsQuery = useQuery(() => '/committee-terms')
const allTerms = computed(() => termsQuery.data.value?.items ?? [])
const isUnfinished = ({ is_unattended, handover }: TermView) => is_unattended || (handover && openItemCount(handover))
const unfinished = computed(() => (isDistrict ? allTerms.value.filter(isUnfinished) : []))
const departedSupervisors = computed(() => termsQuery.data.value?.departed_supervisors ?? [])
const browsed = useBrowsedCommunity()
const selectedCode = ref(account.value?.community)
const communityCode = computed({
  get: () => selectedCode.value ?? unfinished.value[0]?.community ?? browsed.value,
  set: code => (selectedCode.value = browsed.value = code),
})
const terms = computed(() => allTerms.value.filter(each => each.community === communityCode.value))
const sending = useAction()
const decide = (community: string, confirmed: boolean) =>
  sending.run(() => api.post('/committee-terms/supervisors/decision', { community, confirmed }).finally(refreshAll))
</script>

<template>
  <div class="stack committees">
    <WaitingRemovals v-if="hasRole('committee') || hasRole('clerk')" />
    <section v-for="list in termsQuery.data.value?.waiting_supervisors" :key="list.community" class="card">
      <h2>{{ nameOfCode(list.community) }}</h2>
      <p>{{ t.committees.listWaits }}</p>
      <p>{{ list.names.join(' · ') }}</p>
      <a :href="`/public/assemblies/${list.assembly_id}`" target="_blank">
        {{ t.committees.chosenOn(formatFullDate(list.chosen_on)) }}
      </a>
      <p v-if="isDistrict" class="wrap">
        <button v-if="list.may_confirm" type="button" class="button" @click="decide(list.community, true)">
          {{ t.committees.confirmList }}
        </button>
        <button type="button" class="button" @click="decide(list.community, false)">{{ office.rejectEnding }}</button>
      </p>
    </section>
    <ErrorMessage :error="sending.error" />
    <section v-if="unfinished.length" class="card">
      <h2>{{ t.committees.unfinished }}</h2>
      <ul class="rows">
        <li v-for="{ election_id, community, handover, is_unattended } in unfinished" :key="election_id" class="wrap">
          <button type="button" class="button plain" @click="communityCode = community">
            {{ nameOfCode(community) }}
          </button>
          <Tag v-if="is_unattended" tone="late">{{ t.committees.unattended }}</Tag>
          <span v-if="handover && openItemCount(handover)" :class="handover.is_overdue ? 'tag bad' : 'soft'">
            {{ office.handover }} · {{ describeDeadline(handover) }}
          </span>
        </li>
      </ul>
    </section>
    <section v-if="departedSupervisors.length" class="card">
      <h2>{{ departureWords.supervisors }}</h2>
      <ul class="rows">
        <li v-for="({ community, name, departure }, index) in departedSupervisors" :key="index" class="wrap">
          <button type="button" class="button plain" @click="communityCode = community">
            {{ nameOfCode(community) }}
          </button>
          {{ name }}
          <DepartureTag :departure="departure" />
        </li>
      </ul>
      <p class="soft">{{ departureWords.replaceSupervisors }}</p>
    </section>
    <div v-if="isDistrict" class="wrap">
      <select v-model="communityCode" class="input" :aria-label="t.community">
        <PlaceOptions :places="communities.filter(isOffered)" />
      </select>
    </div>
    <Listing :query="termsQuery" :empty="!terms.length" :empty-text="t.committees.none">
      <div class="stack">
        <OfficePanel v-for="{ election_id } in terms" :key="election_id" :election-id="election_id" />
      </div>
    </Listing>
    <Supervisors v-if="communityCode" :key="communityCode" :community="communityCode" />
    <Fold
      v-if="communityCode && hasRole('dispatcher')"
      :key="`appraisal ${communityCode}`"
      :label="appraisalWords.title"
    >
      <Appraisals :community="communityCode" />
    </Fold>
  </div>
</template>

<style scoped>
.committees {
  max-width: 52rem;
}
</style>
