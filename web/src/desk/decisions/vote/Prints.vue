<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { BoxView, VoteView } from '../../../api/types'
import PollingPlaces from '../../../decisions/notice/PollingPlaces.vue'
import VotingTimes from '../../../decisions/notice/VotingTimes.vue'
import SheetFooter from '../../../decisions/result/SheetFooter.vue'
import VoteScope from '../../../decisions/result/VoteScope.vue'
import VoteThresholds from '../../../decisions/result/VoteThresholds.vue'
import RollPrint from '../../../decisions/roll/RollPrint.vue'
import { hasOwnersProxies } from '../../../decisions/vote/proxies'
import Letterhead from '../../../district/Letterhead.vue'
import { canPrint } from '../../../lib/capabilities'
import PrintOut from '../../../print/PrintOut.vue'
import { formatDateTime } from '../../../time/format'
import { optionName } from '../papers/choices'
import { entryLabel } from '../papers/envelopes'
import { loadWholeRoll, type RollRow } from '../../../decisions/roll/rollSearch'
import { t } from './words'

/** Prints a vote's notice, roll and ballots. A non-secret vote gets a named ballot for each roll entry. */
const props = defineProps<{ vote: VoteView }>()
const MAX_SINGLE_COLUMN_OPTIONS = 10
const roll = shallowRef<RollRow[]>([])
const loadRoll = async () => void (roll.value = await loadWholeRoll(props.vote))
const boxes = shallowRef<BoxView[]>([])
const loadBoxes = async () => void (boxes.value = (await api.get(url('/votes/{vote_id}/boxes', props.vote))).items)
const isNamed = computed(() => props.vote.mode === 'open')
/** The ballots to print. A secret vote has a single unnamed one, `null`. */
const ballots = computed(() => (isNamed.value ? roll.value : [null]))
const period = computed(() => t.period(formatDateTime(props.vote.opens_at!), formatDateTime(props.vote.closes_at!)))
</script>

<template>
  <div v-if="canPrint" class="wrap">
    <PrintOut v-if="vote.opens_at" :label="t.printNotice" :prepare="vote.polls_open_at ? loadBoxes : undefined">
      <section>
        <Letterhead />
        <h1>{{ t.noticeOf(vote.title) }}</h1>
        <p v-if="vote.text !== vote.title">{{ vote.text }}</p>
        <VoteScope :vote="vote" />
        <p v-if="vote.candidates.length && vote.subject !== 'recall'">{{ t.seats(vote.seats) }}</p>
        <p v-if="vote.candidates.length">
          {{ t.candidates(vote.candidates.filter(each => !each.withdrawn).map(each => each.name)) }}
        </p>
        <template v-if="vote.polls_open_at">
          <VotingTimes :vote="vote" />
          <PollingPlaces :vote="vote" :boxes="boxes" />
        </template>
        <p v-else>{{ period }}</p>
        <p>{{ t.onRoll(vote.roll!.count ?? 0) }} {{ isNamed ? t.isNamed : t.isSecret }}</p>
        <VoteThresholds :vote="vote" />
        <SheetFooter :vote="vote">{{ vote.polls_open_at ? t.howToVoteInBoxes : t.howToVote }}</SheetFooter>
      </section>
    </PrintOut>
    <RollPrint :vote="vote" />
    <PrintOut
      v-if="vote.opens_at && !vote.polls_open_at"
      :label="t.printBallots"
      :prepare="isNamed ? loadRoll : undefined"
    >
      <section v-for="each in ballots" :key="each?.id ?? ''">
        <Letterhead />
        <h1>{{ t.ballotOf(vote.title) }}</h1>
        <p v-if="each">
          <strong>{{ entryLabel(each) }}</strong>
        </p>
        <p v-if="vote.text !== vote.title">{{ vote.text }}</p>
        <p>{{ t.tick(Math.max(1, vote.seats)) }}</p>
        <ol class="boxes" :class="{ many: vote.options.length > MAX_SINGLE_COLUMN_OPTIONS }">
          <li v-for="(option, index) in vote.options" :key="option">
            {{ t.box(index + 1, optionName(vote, option)) }}
          </li>
        </ol>
        <p v-if="each">{{ t.namedHow }} {{ hasOwnersProxies(vote) ? t.signAsProxy : '' }}</p>
        <p>{{ each ? t.signHere : t.doNotSign }}</p>
        <p>{{ period }}</p>
      </section>
    </PrintOut>
  </div>
</template>

<style scoped>
.boxes li {
  padding: 2mm 0;
  break-inside: avoid;
}
.many {
  font-size: 12pt;
  line-height: 1.2;
  columns: 3;
}
.many li {
  padding: 1.2mm 0;
}
</style>
