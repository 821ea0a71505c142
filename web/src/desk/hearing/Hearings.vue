<script setup lang="ts">
import { computed } from 'vue'
import { readList } from '../../api/answers'
import { url } from '../../api/routes'
import { account } from '../../shell/session'
import Listing from '../../ui/Listing.vue'
import { useChoice } from '../choice'
import { t as ofDecisions } from '../decisions/words'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import AtWindow from './AtWindow.vue'
import { dayAndTime, t } from './words'

/** The community's hearings, for those who come to the window about one. */
const { chosen, choose } = useChoice()
const hearings = readList(url('/hearings', { community: account.value?.community }))
const rows = computed(() =>
  (hearings.answer.value?.items ?? []).map(each => ({
    key: each.hearing_id,
    name: each.title,
    hint: dayAndTime(each.held_at!),
    state: ofDecisions.hearingStates[each.state] ?? '',
  })),
)
</script>

<template>
  <Panes :title="ofDecisions.hearing" :chosen="!!chosen" @back="choose('')">
    <template #list>
      <Listing :reading="hearings" :empty="!rows.length" :nothing="t.nothing"><Rows v-if="rows.length" :rows="rows" :chosen="chosen" @choose="choose" /></Listing>
    </template>
    <AtWindow v-if="chosen" :key="chosen" :hearing-id="chosen" />
    <p v-else class="aside">{{ ofDecisions.choose }}</p>
  </Panes>
</template>
