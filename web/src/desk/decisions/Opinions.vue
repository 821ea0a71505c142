<script setup lang="ts">
import { computed, ref } from 'vue'
import type { HearingView, RegistrationView } from '../../api/types'
import { isOpenTo } from '../../decisions/actions'
import ActionForm from '../../steps/ActionForm.vue'
import { t as valueWords } from '../../steps/values/words'
import { t as stepWords } from '../../steps/words'
import { t as hearingWords } from './hearing/words'
import { t } from '../../decisions/words'

/** Lists a hearing's opinions and their answers. Both can be edited until the report is published. */
const props = defineProps<{ hearing: HearingView; people: RegistrationView[] }>()
const emit = defineEmits<{ answered: [] }>()
const ANSWER_STEP = 'hearing.answer_opinion'
const RECORD_STEP = 'hearing.record_opinion'
const CORRECT_STEP = 'hearing.correct_opinion'
const isEditable = computed(() => isOpenTo(props.hearing, 'record_opinion'))
const seatOptions = computed(() =>
  props.people
    .filter(({ present }) => present)
    .sort((a, b) => a.seat! - b.seat!)
    .map(({ registration_id: id, seat, name }) => ({ id, name: [t.seat(seat!), name].filter(Boolean).join(' ') })),
)
/** Which form is open: an opinion's id (to answer it), `CORRECT_STEP` plus that id, or `RECORD_STEP`. */
const openFormKey = ref('')
/** A new opinion is attributed to the latest speaker by default. */
const newOpinionDefaults = computed(() => {
  const latestSpeech = props.hearing.speeches
    .filter(({ started_at: at }) => at)
    .sort((a, b) => b.started_at!.localeCompare(a.started_at!))[0]
  return { registration_id: props.people.find(({ seat }) => seat === latestSpeech?.seat)?.registration_id ?? '' }
})

function onSaved() {
  openFormKey.value = ''
  emit('answered')
}
</script>

<template>
  <section class="stack" v-if="hearing.opinions.length || isEditable">
    <h3 class="subheading">{{ t.opinions }}</h3>
    <ul class="ruled-list">
      <li v-for="each in hearing.opinions" :key="each.opinion_id">
        <p>
          <span class="soft">{{ hearingWords.opinionOf(each.seat, !!each.after_signing) }}</span>
          <span>{{ hearingWords.wording(each.text, each.earlier) }}</span>
        </p>
        <p v-if="each.answer">{{ valueWords.values.answer![each.answer] }} · {{ each.reason }}</p>
        <ActionForm
          v-if="openFormKey === each.opinion_id"
          :view="{ hearing_id: hearing.hearing_id, opinion_id: each.opinion_id }"
          :step="ANSWER_STEP"
          @done="onSaved"
          @cancel="openFormKey = ''"
        />
        <ActionForm
          v-else-if="openFormKey === CORRECT_STEP + each.opinion_id"
          :view="{ hearing_id: hearing.hearing_id, opinion_id: each.opinion_id, given: { text: each.text } }"
          :step="CORRECT_STEP"
          @done="onSaved"
          @cancel="openFormKey = ''"
        />
        <div v-else-if="isEditable" class="wrap">
          <button
            v-if="isOpenTo(hearing, 'answer_opinion')"
            type="button"
            class="button"
            @click="openFormKey = each.opinion_id"
          >
            {{ each.answer ? hearingWords.changeAnswer : stepWords.steps[ANSWER_STEP] }}
          </button>
          <button type="button" class="button plain" @click="openFormKey = CORRECT_STEP + each.opinion_id">
            {{ stepWords.steps[CORRECT_STEP] }}
          </button>
        </div>
      </li>
    </ul>
    <template v-if="isEditable">
      <ActionForm
        v-if="openFormKey === RECORD_STEP"
        :view="{ hearing_id: hearing.hearing_id, seats: seatOptions, given: newOpinionDefaults }"
        :step="RECORD_STEP"
        @done="onSaved"
        @cancel="openFormKey = ''"
      />
      <div v-else>
        <button type="button" class="button" @click="openFormKey = RECORD_STEP">
          {{ stepWords.steps[RECORD_STEP] }}
        </button>
      </div>
    </template>
  </section>
</template>
