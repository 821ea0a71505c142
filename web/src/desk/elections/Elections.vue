<script setup lang="ts">
import { Vote } from '@lucide/vue'
import { computed, defineAsyncComponent, ref } from 'vue'
import { useCustomQuery } from '../../api/query'
import { communities, nameOfCode, readNames } from '../../district/names'
import CommitteeForm from '../../elections/committee/CommitteeForm.vue'
import { hasEnded } from '../../elections/election'
import { electionTitle, t as electionWords } from '../../elections/words'
import SelectField from '../../forms/SelectField.vue'
import PlaceOptions from '../../pickers/PlaceOptions.vue'
import { useChoice } from '../../router/choice'
import { navigate } from '../../router/router'
import { isOffered } from '../../session/session'
import { isPast } from '../../time/clock'
import { formatDate } from '../../time/format'
import Fold from '../../ui/Fold.vue'
import ItemRow from '../../ui/ItemRow.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import Tag from '../../ui/Tag.vue'
import Frame from '../Frame.vue'
import { loadOverseenElections, type OverseenElection } from './waiting'
import { t } from './words'

// Lists the elections and recalls of residents' committees, with the steps that the district has to take.

const Recalls = defineAsyncComponent(() => import('./Recalls.vue'))
const Recall = defineAsyncComponent(() => import('../decisions/Vote.vue'))
const { chosen: recallId, choose } = useChoice()

const electionsQuery = useCustomQuery(() => 'overseen-elections', { ask: loadOverseenElections })
const elections = computed(() => electionsQuery.data.value ?? [])
const isElecting = (code: string): boolean =>
  elections.value.some(({ election }) => election.community === code && !hasEnded(election))
const offered = computed(() => communities.value.filter(isOffered))
const notElecting = computed(() => offered.value.filter(({ code }) => !isElecting(code)))
const community = ref('')
const recallCommunity = ref('')
void readNames()

/** Return what waits for the district in an election; empty if nothing does. */
function describeTask({ election, unanswered }: OverseenElection): string {
  const dueAt = unanswered[0]?.due_at
  const deadline = dueAt ? (isPast(dueAt) ? t.wasDue : t.due)(formatDate(dueAt)) : ''
  if (unanswered.length) return t.toAnswer(unanswered.length) + deadline
  if (hasEnded(election)) return ''
  if (election.warnings.includes('few_presiding')) return t.fewPresiding
  return election.stage === 'decided' ? t.awaitsOffice : ''
}
</script>

<template>
  <Frame :title="t.title">
    <Recall v-if="recallId" :key="recallId" :vote-id="recallId" />
    <PageLayout v-else :heading="t.title" narrow>
      <Listing :query="electionsQuery" :empty="!elections.length" :empty-text="t.nothing">
        <ul v-if="elections.length" class="item-rows">
          <li v-for="each in elections" :key="each.election.election_id">
            <ItemRow
              :icon="Vote"
              :to="`/elections/${each.election.election_id}`"
              :title="nameOfCode(each.election.community)"
              :facts="[electionTitle(each.election), formatDate(each.election.formed_at)]"
            >
              <Tag :tone="isPast(each.unanswered[0]?.due_at) ? 'late' : describeTask(each) ? 'wait' : undefined">
                {{ describeTask(each) || electionWords.stages[each.election.stage] }}
              </Tag>
            </ItemRow>
          </li>
        </ul>
      </Listing>
      <Fold :label="t.record">
        <p>{{ t.recordHow }}</p>
        <SelectField v-model="community" :label="t.community">
          <option value="">{{ t.choose }}</option>
          <PlaceOptions :places="notElecting" />
        </SelectField>
        <CommitteeForm
          v-if="community"
          :key="community"
          :community="community"
          @done="navigate(`/elections/${$event}`)"
        />
      </Fold>
      <Fold :label="t.recalls">
        <p>{{ t.recallsHow }}</p>
        <SelectField v-model="recallCommunity" :label="t.recallCommunity">
          <option value="">{{ t.choose }}</option>
          <PlaceOptions :places="offered" />
        </SelectField>
        <Recalls v-if="recallCommunity" :key="recallCommunity" :community="recallCommunity" @open="choose" />
      </Fold>
    </PageLayout>
  </Frame>
</template>
