<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { moment } from '../../words/time'
import Listing from '../../ui/Listing.vue'
import Actions from '../forms/Actions.vue'
import ActionForm from '../forms/ActionForm.vue'
import type { View } from '../forms/form'
import Floor from '../hearing/Floor.vue'
import Signatures from '../hearing/Signatures.vue'
import './decisions.css'
import { givenForHearing } from './defaults'
import Next from './Next.vue'
import Opinions from './Opinions.vue'
import { pathOfHearing } from './path'
import Path from './Path.vue'
import { t } from './words'

/** One hearing as a path, from its draft to the work that it has led to. */
const props = defineProps<{ hearingId: string }>()
const emit = defineEmits<{ changed: []; topic: [id: string] }>()

const found = read(() => url('/hearings/{hearing_id}/actions', { hearing_id: props.hearingId }))
const offered = found.answer
/** A draft is not public yet. */
const published = read(() => url('/hearings/{hearing_id}', { hearing_id: props.hearingId }))
const hearing = published.answer
/** Only those who run a hearing see who takes part. */
const registered = read(() => url('/hearings/{hearing_id}/registrations', { hearing_id: props.hearingId }))
const people = computed(() => registered.answer.value?.items ?? [])
const other = ref('')

const action = computed(() => offered.value?.actions.find(({ step }) => step === offered.value!.next))
const view = computed<View>(() => ({
  hearing_id: props.hearingId,
  given: action.value && givenForHearing(action.value),
}))
const others = computed<View>(() => ({
  hearing_id: props.hearingId,
  given: other.value === 'hearing.edit' ? { title: offered.value!.title, ...offered.value!.draft } : {},
  actions: offered.value?.actions
    .filter(({ step, lacks, not_before }) => step !== offered.value!.next && !lacks?.length && !not_before)
    .map(({ step }) => ({ step: `hearing.${step}` })),
}))

const readAgain = () => Promise.all([found.refresh(), published.refresh(), registered.refresh()])
async function refresh() {
  other.value = ''
  await readAgain()
  emit('changed')
}
</script>

<template>
  <Listing v-if="!offered" :reading="found" :empty="false" nothing="" />
  <article v-else class="decision">
    <header>
      <p class="soft">{{ t.hearing }} · {{ t.hearingStates[offered.state] }}</p>
      <h2>{{ offered.title }}</h2>
      <p v-if="hearing?.held_at">{{ moment(hearing.held_at) }} · {{ hearing.venue }}</p>
    </header>
    <div class="now">
      <Floor v-if="offered.state === 'open'" :hearing-id="hearingId" @changed="readAgain" />
      <Next v-if="action" :key="action.step" :action="action" :form="`hearing.${action.step}`" :view="view" @done="refresh" />
      <section v-else class="next" :aria-label="t.next"><h3>{{ t.hearingStates[offered.state] }}</h3></section>
      <p v-if="hearing && offered.state === 'registration'" class="tally"><strong>{{ hearing.registered }}</strong>/{{ hearing.seats }} {{ t.registered }}</p>
      <section v-if="offered.state === 'check_in'">
        <p v-if="hearing" class="tally"><strong>{{ hearing.present }}</strong>/{{ hearing.panel }} {{ t.present }}</p>
        <ActionForm :key="hearing?.present ?? 0" :view="{ hearing_id: hearingId }" step="hearing.check_in" is-fixed @done="refresh" />
      </section>
      <Signatures v-if="offered.state === 'closed' && offered.next === 'complete_minutes'" :hearing-id="hearingId" :people="people" @signed="refresh" />
      <Opinions v-if="hearing && (hearing.opinions.length || ['open', 'closed', 'minutes_signed'].includes(hearing.state))" :hearing="hearing" :people="people" @answered="refresh" />
      <p v-if="hearing?.led_to === 'to_assembly'"><button type="button" class="button" @click="emit('topic', hearing.topic_id)">{{ t.toTopic }}</button></p>
      <section v-if="hearing?.work.length">
        <h3>{{ t.work }}</h3>
        <ul><li v-for="each in hearing.work" :key="each.case_id"><a :href="`/cases/${each.case_id}`">{{ each.text }}</a></li></ul>
      </section>
      <details v-if="others.actions?.length">
        <summary>{{ t.others }}</summary>
        <Actions v-model="other" :view="others" @done="refresh" />
      </details>
    </div>
    <Path class="path" :stages="pathOfHearing(offered.steps)" :is-over="offered.state === 'cancelled'" />
  </article>
</template>
