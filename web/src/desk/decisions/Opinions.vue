<script setup lang="ts">
import { computed, ref } from 'vue'
import type { HearingView, RegistrationView } from '../../api/types'
import ActionForm from '../../steps/ActionForm.vue'
import { t as stepWords } from '../../steps/words'
import { t as hearingWords } from './hearing/words'
import { t } from './words'

/** What was said at a hearing, seat by seat, each with its answer. Opinions are recorded, corrected and answered until the report. */
const props = defineProps<{ hearing: HearingView; people: RegistrationView[] }>()
const emit = defineEmits<{ answered: [] }>()
const ANSWER = 'hearing.answer_opinion'
const RECORD = 'hearing.record_opinion'
const CORRECT = 'hearing.correct_opinion'
const isRecorded = computed(() => ['open', 'closed', 'minutes_signed'].includes(props.hearing.state))
const seats = computed(() =>
  props.people
    .filter(({ present }) => present)
    .sort((one, other) => one.seat! - other.seat!)
    .map(({ registration_id: id, seat, name }) => ({ id, name: [t.seat(seat!), name].filter(Boolean).join(' ') })),
)
const open = ref('')
/** Most opinions are those of whoever speaks, or has just spoken. */
const given = computed(() => {
  const latest = props.hearing.speeches
    .filter(({ started_at: at }) => at)
    .sort((one, other) => other.started_at!.localeCompare(one.started_at!))[0]
  return { registration_id: props.people.find(({ seat }) => seat === latest?.seat)?.registration_id ?? '' }
})

function finish() {
  open.value = ''
  emit('answered')
}
</script>

<template>
  <section>
    <h3>{{ t.opinions }}</h3>
    <ul>
      <li v-for="each in hearing.opinions" :key="each.opinion_id">
        <p><span class="soft">{{ hearingWords.opinionOf(each.seat, !!each.after_signing) }}</span>{{ hearingWords.wording(each.text, each.earlier) }}</p>
        <p v-if="each.answer">{{ stepWords.values.answer![each.answer] }} · {{ each.reason }}</p>
        <ActionForm v-if="open === each.opinion_id" :view="{ hearing_id: hearing.hearing_id, opinion_id: each.opinion_id }" :step="ANSWER" @done="finish" @cancel="open = ''" />
        <ActionForm v-else-if="open === CORRECT + each.opinion_id" :view="{ hearing_id: hearing.hearing_id, opinion_id: each.opinion_id, given: { text: each.text } }" :step="CORRECT" @done="finish" @cancel="open = ''" />
        <div v-else-if="isRecorded" class="wrap">
          <button v-if="hearing.state === 'minutes_signed'" type="button" class="button" @click="open = each.opinion_id">{{ each.answer ? hearingWords.changeAnswer : stepWords.steps[ANSWER] }}</button>
          <button type="button" class="button plain" @click="open = CORRECT + each.opinion_id">{{ stepWords.steps[CORRECT] }}</button>
        </div>
      </li>
    </ul>
    <template v-if="isRecorded">
      <ActionForm v-if="open === RECORD" :view="{ hearing_id: hearing.hearing_id, seats, given }" :step="RECORD" @done="finish" @cancel="open = ''" />
      <button v-else type="button" class="button" @click="open = RECORD">{{ stepWords.steps[RECORD] }}</button>
    </template>
  </section>
</template>

<style scoped>
h3 {
  margin: 0 0 var(--gap-2);
  font-size: var(--size-l);
}
li {
  display: grid;
  gap: var(--gap-2);
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
</style>
